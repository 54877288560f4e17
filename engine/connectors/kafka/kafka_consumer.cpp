// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_consumer.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/size_limit.h"

#include <algorithm>
#include <span>

namespace millrace::kafka {

namespace {

constexpr std::chrono::milliseconds queryTimeout{5000};

bool hasOffset(const Position &position)
{
    return position.offset >= 0;
}

QByteArray copyOf(const void *bytes, size_t size)
{
    return {static_cast<const char *>(bytes), qsizetype(size)};
}

Position positionOf(const rd_kafka_message_t &message)
{
    return {QString::fromUtf8(rd_kafka_topic_name(message.rkt)), message.partition, message.offset};
}

Record recordOf(const rd_kafka_message_t &message, const Subscription &subscription)
{
    Record record{positionOf(message)};
    record.isValueNull = !message.payload;
    if (qint64(message.len) > subscription.maxValueBytes)
        record.damage = u"The record's value "_s
            + exceededSizeText(qint64(message.len), subscription.limits);
    else
        record.value = copyOf(message.payload, message.len);
    if (message.key)
        record.key = copyOf(message.key, message.key_len);

    rd_kafka_headers_t *headers = nullptr;
    if (const rd_kafka_resp_err_t code = rd_kafka_message_headers(&message, &headers)) {
        if (code != RD_KAFKA_RESP_ERR__NOENT && record.damage.isEmpty())
            record.damage = u"The record's headers cannot be read."_s;
        return record;
    }
    const char *name = nullptr;
    const void *value = nullptr;
    size_t size = 0;
    for (size_t i = 0; !rd_kafka_header_get_all(headers, i, &name, &value, &size); ++i)
        record.headers.emplace_back(name, copyOf(value, size));
    return record;
}

// What librdkafka receives or unpacks at once. It can report a record that is too large only if
// that has arrived, so a lower limit of size does not lower this.
qint64 unpackedBytes(const BudgetLimits &limits)
{
    constexpr qint64 envelopeBytes = 1 << 20;
    return std::max(limits.inputBytes, BudgetLimits().inputBytes) + envelopeBytes;
}

} // namespace

Consumer::~Consumer()
{
    m_isClosing = true;
    if (m_isRevoked)
        (void)handOver();
    if (m_client.handle())
        rd_kafka_consumer_close(m_client.handle());
    m_client.close();
}

Result<void> Consumer::open(const ClientSettings &settings)
{
    const Properties properties{
        {"group.id", m_subscription.group.toUtf8()},
        {"client.id", m_subscription.memberName},
        {"enable.auto.commit", "false"},
        {"enable.auto.offset.store", "false"},
        {"enable.partition.eof", "true"},
        {"auto.offset.reset", "error"},
        {"isolation.level", "read_committed"},
        {"check.crcs", "true"},
        // With the cooperative strategy, a commit during a rebalance can cost the assignment.
        {"partition.assignment.strategy", "roundrobin,range"},
        {"session.timeout.ms", "10000"},
        {"heartbeat.interval.ms", "1000"},
        {"max.poll.interval.ms", "86400000"}, // The most that librdkafka allows.
        // A fetch must arrive within socket.timeout.ms, also over a slow link.
        {"fetch.max.bytes", "1000000"},
        {"max.partition.fetch.bytes", "250000"},
        // A partition that is resumed waits for the fetch of the idle ones.
        {"fetch.wait.max.ms", "100"},
        {"receive.message.max.bytes", QByteArray::number(unpackedBytes(m_subscription.limits))},
        {"queued.max.messages.kbytes", "16384"}};
    RETURN_IF_ERROR(
        m_client.open(RD_KAFKA_CONSUMER, settings, properties, this, [](rd_kafka_conf_t *conf) {
            rd_kafka_conf_set_rebalance_cb(conf, &Consumer::rebalance);
        }));

    rd_kafka_poll_set_consumer(m_client.handle());
    const auto topics = listOf({});
    for (const QString &topic : std::as_const(m_subscription.topics))
        rd_kafka_topic_partition_list_add(topics.get(), qPrintable(topic), RD_KAFKA_PARTITION_UA);
    if (const rd_kafka_resp_err_t code = rd_kafka_subscribe(m_client.handle(), topics.get()))
        return m_client.error(code);
    return {};
}

Result<Consumer::Events> Consumer::poll(std::chrono::milliseconds timeout)
{
    constexpr size_t maxEvents = 1000;
    constexpr size_t maxBytes = 1 << 20;
    for (size_t bytes = 0;
         m_failure && !m_isRevoked && m_events.size() < maxEvents && bytes < maxBytes;) {
        const Owned<rd_kafka_message_t> message(
            rd_kafka_consumer_poll(m_client.handle(), int(std::exchange(timeout, {}).count())),
            rd_kafka_message_destroy);
        if (!message || !m_failure || m_isRevoked)
            break;
        m_failure = take(*message);
        bytes += message->len;
        if (!m_events.empty() && std::holds_alternative<Gaps>(m_events.back()))
            break;
    }

    if (m_events.empty()) {
        RETURN_IF_ERROR(m_failure);
        checkConnection();
    }
    return std::exchange(m_events, {});
}

Result<void> Consumer::handOver()
{
    // librdkafka would remember the pause until the partition comes back.
    Positions paused;
    for (const auto &[topic, number] : std::exchange(m_paused, {}))
        paused.push_back({topic, number});
    rd_kafka_resume_partitions(m_client.handle(), listOf(paused).get());

    m_isRevoked = false;
    m_positions.clear();
    m_next.clear();
    if (const auto code = rd_kafka_assign(m_client.handle(), nullptr))
        return m_client.error(code);
    return {};
}

Result<void> Consumer::pauseOnly(const std::set<Partition> &partitions)
{
    Positions pausing;
    Positions resuming;
    for (const Position &each : m_positions) {
        const bool pauses = partitions.contains(each.place());
        if (pauses != m_paused.contains(each.place()))
            (pauses ? pausing : resuming).push_back(each);
    }

    m_paused = partitions;
    if (const auto code = rd_kafka_pause_partitions(m_client.handle(), listOf(pausing).get()))
        return m_client.error(code);
    // A pause discards what was fetched, and the library's own idea of the next offset may be old.
    RETURN_IF_ERROR(seekToNext(resuming));
    if (const auto code = rd_kafka_resume_partitions(m_client.handle(), listOf(resuming).get()))
        return m_client.error(code);
    return {};
}

Result<void> Consumer::seekToNext(const Positions &partitions)
{
    if (partitions.empty())
        return {};
    Positions next = partitions;
    for (Position &each : next)
        each.offset = m_next.at(each.place());

    const auto list = listOf(next);
    const Owned<rd_kafka_error_t> error(
        rd_kafka_seek_partitions(m_client.handle(), list.get(), int(queryTimeout.count())),
        rd_kafka_error_destroy);
    if (error)
        return m_client.error(rd_kafka_error_code(error.get()));
    for (const rd_kafka_topic_partition_t &each : std::span(list->elems, size_t(list->cnt))) {
        if (each.err)
            return m_client.error(each.err);
    }
    return {};
}

Result<bool> Consumer::has(const Position &position)
{
    using enum Client::Edge;
    ASSIGN_OR_RETURN(const Positions oldest, m_client.offsetsAt(Oldest, {position}, queryTimeout));
    ASSIGN_OR_RETURN(const Positions end, m_client.offsetsAt(End, {position}, queryTimeout));
    return oldest.front().offset <= position.offset && position.offset < end.front().offset;
}

Result<void> Consumer::commit(const Positions &next)
{
    // The broker checks this too, by the generation of the group. That stays the old one until
    // handOver().
    const Error lost{ErrorCode::Conflict, u"The group has given the partitions to others"_s};
    if (rd_kafka_assignment_lost(m_client.handle()))
        return lost;

    switch (const auto code = rd_kafka_commit(m_client.handle(), listOf(next).get(), 0)) {
    case RD_KAFKA_RESP_ERR_NO_ERROR:
        m_lastCommit = std::chrono::steady_clock::now();
        for (const Position &each : next) {
            if (Position *position = assigned(each))
                *position = each;
        }
        return {};
    case RD_KAFKA_RESP_ERR__ASSIGNMENT_LOST:
    case RD_KAFKA_RESP_ERR__FATAL:
    case RD_KAFKA_RESP_ERR_ILLEGAL_GENERATION:
    case RD_KAFKA_RESP_ERR_REBALANCE_IN_PROGRESS:
    case RD_KAFKA_RESP_ERR_UNKNOWN_MEMBER_ID:
    case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART: return lost;
    default: return m_client.error(code);
    }
}

void Consumer::rebalance(rd_kafka_t *handle, rd_kafka_resp_err_t code, PartitionList *partitions,
                         void *opaque)
{
    Consumer &self = *static_cast<Consumer *>(Client::ownerOf(opaque));
    rd_kafka_yield(handle);
    if (!self.m_isClosing && code != RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS) {
        self.m_isRevoked = true;
        self.m_events.emplace_back(Revoked());
        return;
    }
    if (!self.m_isClosing) {
        self.m_failure = self.assign(positionsOf(*partitions));
        if (self.m_failure)
            return;
    }
    rd_kafka_assign(handle, nullptr);
}

// A starting position is committed at once. Otherwise nobody would notice if the oldest records
// were deleted unread.
Result<void> Consumer::assign(const Positions &partitions)
{
    if (m_subscription.start == Subscription::Start::Newest) {
        for (const QString &topic : std::as_const(m_subscription.topics))
            RETURN_IF_ERROR(startAtEndIfNew(topic));
        m_subscription.start = Subscription::Start::Oldest;
    }

    ASSIGN_OR_RETURN(m_positions, readCommitted(partitions));
    Positions unread = m_positions;
    std::erase_if(unread, hasOffset);
    if (!unread.empty()) {
        ASSIGN_OR_RETURN(unread, m_client.offsetsAt(Client::Edge::Oldest, unread, queryTimeout));
        RETURN_IF_ERROR(commit(unread));
    }
    if (const auto code = rd_kafka_assign(m_client.handle(), listOf(m_positions).get()))
        return m_client.error(code);

    for (const Position &each : m_positions)
        m_next[each.place()] = each.offset;
    m_events.emplace_back(Assigned{m_positions});
    return {};
}

// One commit starts the partitions of all members. So a partition that has no position while others
// have one was added later, and all its records are new to the group.
Result<void> Consumer::startAtEndIfNew(const QString &topic)
{
    ASSIGN_OR_RETURN(const Positions all, m_client.partitionsOf(topic, queryTimeout));
    // The ends come first, so that none is later than the start that another member commits.
    const Result<Positions> ends = m_client.offsetsAt(Client::Edge::End, all, queryTimeout);
    ASSIGN_OR_RETURN(const Positions committed, readCommitted(all));
    if (std::ranges::any_of(committed, hasOffset))
        return {};
    RETURN_IF_ERROR(ends);
    return commit(*ends);
}

Result<Positions> Consumer::readCommitted(const Positions &partitions)
{
    if (partitions.empty())
        return partitions;
    const auto list = listOf(partitions);
    if (const auto code = rd_kafka_committed(m_client.handle(), list.get(), queryTimeout.count()))
        return m_client.error(code);
    for (const rd_kafka_topic_partition_t &each : std::span(list->elems, size_t(list->cnt))) {
        if (each.err)
            return m_client.error(each.err);
    }
    return positionsOf(*list);
}

Position *Consumer::assigned(const Position &partition)
{
    const auto found = std::ranges::find_if(m_positions, [&](const Position &each) {
        return each.partition == partition.partition && each.topic == partition.topic;
    });
    return found == m_positions.end() ? nullptr : &*found;
}

Result<void> Consumer::take(const rd_kafka_message_t &message)
{
    const Position position = message.rkt ? positionOf(message) : Position();
    const auto next = m_next.find(position.place());
    const auto failure = [&message] {
        return Error{ErrorCode::Io, QString::fromUtf8(rd_kafka_message_errstr(&message))};
    };
    const bool isEnd = message.err == RD_KAFKA_RESP_ERR__PARTITION_EOF;
    if (next == m_next.end())
        return message.err && !isEnd ? failure() : Result<void>();

    switch (message.err) {
    case RD_KAFKA_RESP_ERR_NO_ERROR:
        next->second = position.offset + 1;
        m_events.emplace_back(recordOf(message, m_subscription));
        return {};
    case RD_KAFKA_RESP_ERR__PARTITION_EOF:
        if (position.offset > next->second)
            m_events.emplace_back(
                End{{position.topic, position.partition, next->second = position.offset}});
        return {};
    case RD_KAFKA_RESP_ERR__BAD_COMPRESSION: return skipUnpackable(message);
    case RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET: {
        ASSIGN_OR_RETURN(Gaps gaps, findGaps(position));
        m_events.emplace_back(std::move(gaps));
        return {};
    }
    default: return failure();
    }
}

// The checksum was right, so another attempt would fail too. The error has the first offset of the
// records that were compressed together, and not their number. So it comes again for each of them.
Result<void> Consumer::skipUnpackable(const rd_kafka_message_t &message)
{
    Record record{positionOf(message)};
    qint64 &next = m_next.at(record.position.place());
    record.position.offset = std::max(record.position.offset, next);
    next = record.position.offset + 1;
    record.damage = u"The record cannot be decompressed. It is damaged, or it exceeds %1 MB with "
                    u"those that were "
                    "compressed with it; see the Message size limit (messageSizeMegabytes)."_s.arg(
                        unpackedBytes(m_subscription.limits) >> 20);
    m_events.emplace_back(record);
    return seekToNext({record.position});
}

// Records expire in all partitions at about the same time, and each new consumer costs a rebalance.
Result<Consumer::Gaps> Consumer::findGaps(const Position &refused)
{
    using enum Client::Edge;
    ASSIGN_OR_RETURN(const Positions oldest, m_client.offsetsAt(Oldest, m_positions, queryTimeout));
    ASSIGN_OR_RETURN(const Positions end, m_client.offsetsAt(End, {refused}, queryTimeout));
    Gaps gaps;
    for (size_t i = 0; i < m_positions.size(); ++i) {
        const Position &each = m_positions[i];
        const bool isBeyondEnd = &each == assigned(refused) && each.offset > end[0].offset;
        if (isBeyondEnd || each.offset < oldest[i].offset)
            gaps.push_back({each, oldest[i].offset});
    }
    if (!gaps.empty())
        return gaps;
    return Error{ErrorCode::Io,
                 u"Kafka has refused %1, but has it now, so the listener continues there. If the "
                 "partition was cut short meanwhile, records before it may be unread."_s.arg(
                     refused.text())};
}

// Only the brokers that this consumer needs count, and librdkafka reports no recovery. The first
// server may well answer, while the addresses that it advertises cannot be reached.
void Consumer::checkConnection()
{
    // The questions can take seconds, in which the partitions that work could not commit.
    const bool isWorking = std::chrono::steady_clock::now() - m_lastCommit
        < std::chrono::seconds(1);
    if (!m_client.hasConnectionError() || isWorking)
        return;
    Result<Positions> answer = readCommitted({{m_subscription.topics.value(0)}});
    if (answer)
        answer = m_client.offsetsAt(Client::Edge::End, m_positions, queryTimeout);
    if (!answer) {
        m_events.emplace_back(Unreachable{answer.error().message});
        return;
    }
    m_client.forgetConnectionError();
    m_events.emplace_back(Connected());
}

} // namespace millrace::kafka
