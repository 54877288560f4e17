// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/budget.h"
#include "engine/connectors/kafka/kafka_client.h"

#include <map>
#include <set>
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
    BudgetLimits limits = {};
    qint64 maxValueBytes = limits.inputBytes; ///< A larger record comes without its value.
};

/// A member of a consumer group. It hands partitions over only in handOver(), and a rebalance waits
/// for that for up to a day. Use it from one thread.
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

    /// The consumer has joined the group, and reads from these positions.
    struct Assigned
    {
        Positions partitions;
    };
    /// The group takes all partitions back. Commit what is finished, and call handOver().
    struct Revoked
    {};
    /// A partition has no more records before this position. Aborted records and the markers of
    /// transactions have offsets too.
    struct End
    {
        Position next;
    };
    /// The consumer can reach the cluster again.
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
    using Event = std::variant<Assigned, Revoked, Record, End, Connected, Unreachable, Gaps>;
    using Events = std::vector<Event>;

    /// Waits up to `timeout` for an event, and returns those that are there. After a failure, the
    /// consumer must be replaced, because it might go on behind records that it could not read.
    Result<Events> poll(std::chrono::milliseconds timeout);
    /// Gives up the partitions after Revoked. Fails with Io.
    Result<void> handOver();
    /// Fetches nothing more from these partitions, and goes on with the others. Fails with Io.
    Result<void> pauseOnly(const std::set<Partition> &partitions);
    /// Returns whether Kafka has the offset `position`. Fails with Io.
    Result<bool> has(const Position &position);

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
    Result<void> take(const rd_kafka_message_t &message);
    Result<void> skipUnpackable(const rd_kafka_message_t &message);
    Result<void> seekToNext(const Positions &partitions);
    Result<Gaps> findGaps(const Position &refused);
    void checkConnection();

    Subscription &m_subscription;
    Positions m_positions; ///< The assigned partitions, with the offsets that are committed.
    std::map<Partition, qint64> m_next; ///< The offsets behind those that poll() has returned.
    std::set<Partition> m_paused;
    Events m_events; ///< Those that poll() is about to return.
    Result<void> m_failure; ///< Comes after them.
    std::chrono::steady_clock::time_point m_lastCommit;
    bool m_isRevoked = false; ///< Until handOver().
    bool m_isClosing = false;
    Client m_client;
};

} // namespace millrace::kafka
