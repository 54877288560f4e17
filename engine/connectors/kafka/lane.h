// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/stop_source.h"
#include "engine/connectors/kafka/record_intake.h"

#include <condition_variable>
#include <deque>
#include <thread>

namespace millrace::kafka {

/// Passes the records of one partition to the channel on a thread of its own, each after the one
/// before it is finished. With Wait for delivery, that is when it has left the queues.
///
/// Call the methods from one thread.
class Lane
{
public:
    using Clock = std::chrono::steady_clock;
    /// What the channel has of a partition's records that are not committed.
    struct Known
    {
        std::set<QString> finished = {}; ///< Their keys. They are not processed again.
        std::multimap<qint64, AwaitedInput> held = {}; ///< By offset.
    };

    /// `start` is the committed position. `intake` must outlive the lane.
    Lane(Position start, Known known, RecordIntake &intake, std::stop_token halted);
    /// Ends the thread without holding anything.
    ~Lane();
    Q_DISABLE_COPY_MOVE(Lane)

    /// Appends a record. Fails with Busy if no thread can be started.
    Result<void> add(Record record);
    /// Appends offsets up to `next` that have no records. Fails like add().
    Result<void> addEnd(qint64 next);

    /// The state at one moment.
    struct Progress
    {
        std::optional<Position> toCommit; ///< Not set if all that is finished is committed.
        qint64 bufferedBytes = 0; ///< Of the records that are not finished.
        Result<void> failure; ///< If set, the lane takes no more records.
    };
    Progress progress() const;
    /// Records that Kafka has confirmed the offset `next`.
    void confirm(qint64 next);

    /// Begins no further record. Does not block.
    void beginClosing() { m_closing.request_stop(); }
    /// Blocks until the record under way is processed. If it is not delivered by `deadline`, it is
    /// held; see DeliveryWatch.
    void close(Clock::time_point deadline);
    /// Returns Known::finished for the next lane of this partition. Call it after close().
    std::set<QString> finishedKeys() const;

private:
    struct Entry
    {
        std::optional<Record> record;
        qint64 next = 0;
    };
    struct Finished
    {
        qint64 next = 0;
        QString key;
        Clock::time_point begun;
    };

    Result<void> append(Entry entry);
    void run();
    std::optional<Entry> nextEntry();
    Result<void> take(const Entry &entry, const QString &key);
    Result<void> awaitCurrent();
    static qint64 bytesOf(const Entry &entry);

    const Position m_start;
    RecordIntake &m_intake;
    const std::stop_token m_halted;
    std::stop_source m_closing = newStopSource();
    std::stop_source m_givingUp = newStopSource(); ///< Ends the wait for a delivery.
    // While the thread runs, only it uses these.
    Known m_known;
    AwaitedInput m_current; ///< Has no messages between records.

    mutable std::mutex m_mutex; ///< Guards the members below, apart from the thread.
    std::condition_variable_any m_changed;
    std::deque<Entry> m_entries;
    qint64 m_bytes = 0;
    std::deque<Finished> m_finished; ///< Until they are committed.
    Result<void> m_failure;
    bool m_hasEnded = false;
    std::jthread m_thread;
};

} // namespace millrace::kafka
