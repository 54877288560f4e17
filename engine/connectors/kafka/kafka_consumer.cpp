// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/kafka_consumer.h"

#include "engine/base/literals.h"

#include <QSet>

#include <span>

namespace millrace::kafka {

namespace {

constexpr int queryMillis = 5000;

Owned<rd_kafka_topic_partition_list_t> newPartitionList()
{
    return {rd_kafka_topic_partition_list_new(1), rd_kafka_topic_partition_list_destroy};
}

std::span<rd_kafka_topic_partition_t> itemsOf(rd_kafka_topic_partition_list_t &list)
{
    return {list.elems, size_t(list.cnt)};
}

QByteArray copyOf(const void *bytes, size_t size)
{
    return {static_cast<const char *>(bytes), qsizetype(size)};
}

Record recordOf(const rd_kafka_message_t &message)
{
    Record record{
        {QString::fromUtf8(rd_kafka_topic_name(message.rkt)), message.partition, message.offset}};
    record.value = copyOf(message.payload, message.len);
    if (message.key)
        record.key = copyOf(message.key, message.key_len);

    rd_kafka_headers_t *headers = nullptr;
    if (rd_kafka_message_headers(&message, &headers) != RD_KAFKA_RESP_ERR_NO_ERROR)
        return record;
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

Result<void> Consumer::open(const ClientSettings &settings, const Subscription &subscription)
{
    m_start = subscription.start;
    const Properties properties{
        {"group.id", subscription.group.toUtf8()},
        {"client.id", subscription.memberName},
        {"enable.auto.commit", "false"},
        {"enable.auto.offset.store", "false"},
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
    const auto topics = newPartitionList();
    for (const QString &topic : subscription.topics)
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

Result<void> Consumer::commit(const std::vector<Position> &next)
{
    // The broker checks this too, by the generation of the group. That stays the old one until the
    // next poll().
    const Error lost{ErrorCode::Conflict, u"The group has given the partitions to others"_s};
    if (rd_kafka_assignment_lost(m_client.handle()))
        return lost;

    const auto offsets = newPartitionList();
    for (const Position &each : next) {
        rd_kafka_topic_partition_list_add(offsets.get(), qPrintable(each.topic), each.partition)
            ->offset = each.offset;
    }
    switch (const rd_kafka_resp_err_t code = rd_kafka_commit(m_client.handle(), offsets.get(), 0)) {
    case RD_KAFKA_RESP_ERR_NO_ERROR: return {};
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
    if (code != RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS || self.m_isClosing) {
        rd_kafka_assign(handle, nullptr);
        return;
    }
    self.m_assignment = self.findPositions(*partitions);
    const rd_kafka_resp_err_t failed = rd_kafka_assign(handle,
                                                       *self.m_assignment ? partitions : nullptr);
    if (failed && *self.m_assignment)
        self.m_assignment = self.m_client.error(failed);
}

// A starting position is committed at once. Otherwise the next owner of the partition would start
// at a later "newest" record, and nobody would notice if the oldest ones were deleted unread.
Result<void> Consumer::findPositions(PartitionList &partitions)
{
    RETURN_IF_ERROR(readCommitted(partitions));
    QSet<QByteArray> knownTopics;
    for (const rd_kafka_topic_partition_t &each : itemsOf(partitions)) {
        if (each.offset >= 0)
            knownTopics.insert(each.topic);
    }

    std::vector<Position> starts;
    for (rd_kafka_topic_partition_t &each : itemsOf(partitions)) {
        if (each.offset >= 0)
            continue;
        // A partition that was added to a topic has only records that are new to the group.
        const bool isNewGroup = !knownTopics.contains(each.topic);
        ASSIGN_OR_RETURN(const Range range, rangeOf(each));
        each.offset = isNewGroup && m_start == Subscription::Start::Newest ? range.end
                                                                           : range.oldest;
        starts.push_back({QString::fromUtf8(each.topic), each.partition, each.offset});
    }
    if (!starts.empty())
        RETURN_IF_ERROR(commit(starts));
    m_start = Subscription::Start::Oldest;
    return {};
}

Result<void> Consumer::readCommitted(PartitionList &partitions)
{
    if (partitions.cnt == 0)
        return {};
    if (const auto code = rd_kafka_committed(m_client.handle(), &partitions, queryMillis))
        return m_client.error(code);
    for (const rd_kafka_topic_partition_t &each : itemsOf(partitions)) {
        if (each.err)
            return m_client.error(each.err);
    }
    return {};
}

Result<Consumer::Range> Consumer::rangeOf(const rd_kafka_topic_partition_t &partition)
{
    Range range;
    if (const auto code = rd_kafka_query_watermark_offsets(m_client.handle(), partition.topic,
                                                           partition.partition, &range.oldest,
                                                           &range.end, queryMillis))
        return m_client.error(code);
    return range;
}

Result<Consumer::Event> Consumer::eventOf(const rd_kafka_message_t &message)
{
    if (!message.err)
        return Event(recordOf(message));
    if (message.err == RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET && message.rkt) {
        ASSIGN_OR_RETURN(Gaps gaps, findGaps(message));
        return Event(std::move(gaps));
    }
    return Error{ErrorCode::Io, QString::fromUtf8(rd_kafka_message_errstr(&message))};
}

// Records expire in all partitions at about the same time, and each new consumer costs a rebalance.
Result<Consumer::Gaps> Consumer::findGaps(const rd_kafka_message_t &error)
{
    PartitionList *assigned = nullptr;
    if (const rd_kafka_resp_err_t code = rd_kafka_assignment(m_client.handle(), &assigned))
        return m_client.error(code);
    const Owned<PartitionList> partitions(assigned, rd_kafka_topic_partition_list_destroy);
    RETURN_IF_ERROR(readCommitted(*partitions));

    Gaps gaps;
    for (const rd_kafka_topic_partition_t &each : itemsOf(*partitions)) {
        ASSIGN_OR_RETURN(const Range range, rangeOf(each));
        const bool isReported = each.partition == error.partition
            && qstrcmp(each.topic, rd_kafka_topic_name(error.rkt)) == 0;
        if (isReported || each.offset < range.oldest)
            gaps.push_back(
                {{QString::fromUtf8(each.topic), each.partition, each.offset}, range.oldest});
    }
    return gaps;
}

// The failure of one broker is no failure of the cluster, and librdkafka reports no recovery.
Consumer::Event Consumer::checkConnection()
{
    if (!m_client.hasConnectionError())
        return Idle();
    if (const auto answer = m_client.metadata({}, std::chrono::seconds(2)); !answer)
        return Unreachable{answer.error().message};
    m_client.forgetConnectionError();
    return Connected();
}

} // namespace millrace::kafka
