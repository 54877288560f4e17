// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/kafka/kafka_client.h"

#include <variant>

namespace millrace::kafka {

/// What a consumer reads. A plain value.
struct Subscription
{
    enum class Start { Oldest, Newest };

    QStringList topics;
    QString group;
    Start start = Start::Oldest; ///< For a group that has no position in a topic.
    /// Kafka assigns partitions in the order of these names, so a member that joins again under the
    /// same name gets the same ones.
    QByteArray memberName = {};
};

/// A member of a consumer group. It hands partitions over only during poll(), so a rebalance waits
/// for a caller that is busy with a record, for up to a day. Use it from one thread.
class Consumer
{
public:
    /// `subscription` must outlive the consumer. Its start becomes Oldest once the group has
    /// positions, so that a later consumer skips nothing if Kafka has forgotten them.
    explicit Consumer(Subscription &subscription) : m_subscription(subscription) {}
    /// Leaves the group without committing anything.
    ~Consumer();
    Q_DISABLE_COPY_MOVE(Consumer)

    /// Begins to join the group. Fails like Client::open().
    Result<void> open(const ClientSettings &settings);

    struct Idle
    {};
    /// The consumer has joined the group, or can reach the cluster again.
    struct Connected
    {};
    /// The group's coordinator or the leader of a partition does not answer. The consumer keeps
    /// trying.
    struct Unreachable
    {
        QString reason;
    };
    /// The group's position in a partition no longer exists.
    struct Gap
    {
        Position missing;
        qint64 oldest = 0;
    };
    /// The consumer reads no more from these partitions. Commit their oldest offsets, and then
    /// replace it.
    using Gaps = std::vector<Gap>;
    using Event = std::variant<Idle, Connected, Unreachable, Record, Gaps>;

    /// Waits briefly for an event. Commit each record before the next call. After a failure, the
    /// consumer must be replaced, because it might go on behind records that it could not read.
    Result<Event> poll();

    /// Makes `next` the group's position, and waits until Kafka confirms that. Fails with Conflict
    /// if the partition is no longer this consumer's; it must then be replaced. After Io, the call
    /// can be repeated.
    Result<void> commit(const Positions &next);

private:
    static void rebalance(rd_kafka_t *, rd_kafka_resp_err_t code, PartitionList *partitions,
                          void *opaque);
    Result<void> assign(const Positions &partitions);
    Result<void> startAtEndIfNew(const QString &topic);
    Result<Positions> readCommitted(const Positions &partitions);
    Position *assigned(const Position &partition);
    Result<Event> eventOf(const rd_kafka_message_t &message);
    Result<Gaps> findGaps(const Position &refused);
    Event checkConnection();

    Subscription &m_subscription;
    Positions m_positions; ///< The assigned partitions, with the offsets that are committed.
    std::optional<Result<void>> m_assignment; ///< The outcome of one that poll() has yet to return.
    bool m_isClosing = false;
    Client m_client;
};

} // namespace millrace::kafka
