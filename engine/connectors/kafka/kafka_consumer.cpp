// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_consumer.h"

#include "engine/base/literals.h"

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

Record recordOf(const rd_kafka_message_t &message)
{
    Record record{positionOf(message)};
    record.value = copyOf(message.payload, message.len);
    if (message.key)
        record.key = copyOf(message.key, message.key_len);

    rd_kafka_headers_t *headers = nullptr;
    if (const rd_kafka_resp_err_t code = rd_kafka_message_headers(&message, &headers)) {
        record.hasUnreadableHeaders = code != RD_KAFKA_RESP_ERR__NOENT;
        return record;
    }
    const char *name = nullptr;
    const void *value = nullptr;
    size_t size = 0;
    for (size_t i = 0; !rd_kafka_header_get_all(headers, i, &name, &value, &size); ++i)
        record.headers.emplace_back(name, copyOf(value, size));
    return record;
}

} // namespace

Consumer::~Consumer()
{
    m_isClosing = true;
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

Result<Consumer::Event> Consumer::poll()
{
    constexpr int pollMillis = 100;
    const Owned<rd_kafka_message_t> message(rd_kafka_consumer_poll(m_client.handle(), pollMillis),
                                            rd_kafka_message_destroy);
    if (m_assignment && !*m_assignment)
        return m_assignment->error();
    if (message)
        return eventOf(*message);
    if (std::exchange(m_assignment, std::nullopt))
        return Event(Connected());
    return checkConnection();
}

Result<void> Consumer::commit(const Positions &next)
{
    // The broker checks this too, by the generation of the group. That stays the old one until the
    // next poll().
    const Error lost{ErrorCode::Conflict, u"The group has given the partitions to others"_s};
    if (rd_kafka_assignment_lost(m_client.handle()))
        return lost;

    switch (const auto code = rd_kafka_commit(m_client.handle(), listOf(next).get(), 0)) {
    case RD_KAFKA_RESP_ERR_NO_ERROR:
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
    self.m_positions.clear();
    if (code == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS && !self.m_isClosing) {
        self.m_assignment = self.assign(positionsOf(*partitions));
        if (*self.m_assignment)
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

Result<Consumer::Event> Consumer::eventOf(const rd_kafka_message_t &message)
{
    if (!message.err)
        return Event(recordOf(message));
    if (message.err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
        // Aborted records and the markers of transactions have offsets too. If the position stayed
        // before them, their expiry would look like a loss. Nothing else depends on this commit.
        const Position end = positionOf(message);
        if (const Position *position = assigned(end); position && position->offset < end.offset)
            (void)commit({end});
        return Event(Idle());
    }
    if (message.err == RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET && message.rkt) {
        ASSIGN_OR_RETURN(Gaps gaps, findGaps(positionOf(message)));
        return Event(std::move(gaps));
    }
    return Error{ErrorCode::Io, QString::fromUtf8(rd_kafka_message_errstr(&message))};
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
Consumer::Event Consumer::checkConnection()
{
    if (!m_client.hasConnectionError())
        return Idle();
    Result<Positions> answer = readCommitted({{m_subscription.topics.value(0)}});
    if (answer)
        answer = m_client.offsetsAt(Client::Edge::End, m_positions, queryTimeout);
    if (!answer)
        return Unreachable{answer.error().message};
    m_client.forgetConnectionError();
    return Connected();
}

} // namespace millrace::kafka
