// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/transfer_store.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <set>

namespace millrace::as4 {

/// Work for any thread. It takes the table's lock itself.
using Job = std::function<void(const std::stop_token &)>;
using Jobs = std::vector<Job>;

/// The unfinished transfers and the outbox. Memory changes only after the store has, and files are
/// deleted only after that.
///
/// Callers copy a record into a Change, edit it, and commit it together with its events and outbox
/// items. A failed commit thus leaves the table as it was, and a crash leaves at worst files that
/// nothing needs. An unfinished transfer is in exactly one lane, which gives the order within its
/// profile. Slow work runs as a job without the lock, and keeps its transfer's files until it ends.
///
/// Its lock guards all state of the Msh. Hold it while calling any method but lock(), and never
/// during a request, a delivery, or while a message is hashed or compressed. Methods fail like
/// those of TransferStore.
class TransferTable
{
public:
    using Lock = std::unique_lock<std::mutex>;
    struct Active
    {
        Record record;
        Fragments fragments = {};
        Timestamp postponedUntil = 0; ///< After a local failure.
    };
    /// The transfers of one profile, oldest first.
    using Lane = std::map<TransferId, Active *>;
    using OutboxLane = std::pair<OutboxItem::Kind, QString>;

    /// `options` must outlive this object.
    explicit TransferTable(const MshOptions &options)
        : m_options(options), m_store(options.writers, options.codec)
    {}

    Lock lock() { return Lock(m_mutex); }
    /// Returns after the next wake(), or after `longest`. Also returns at once if there has been a
    /// wake() since the last call.
    void waitForChange(Lock &lock, std::chrono::milliseconds longest, const std::stop_token &stop);
    void wake();
    const TransferStore &store() const { return m_store; }

    Result<void> load();
    /// Returns a record that has an ID but is not stored yet.
    Record newRecord(Direction direction, const QString &profile);
    /// Returns a number that is higher than any in a stored record.
    qint64 nextSerial() { return ++m_lastSerial; }
    /// Stores the change, deletes the first item of `sent`, and then the files that are not needed
    /// any more. Pointers to the transfer are invalid if it is finished.
    Result<void> commit(Change change, const std::optional<OutboxLane> &sent = {});
    /// Deletes a finished transfer.
    Result<void> remove(TransferId id);
    /// Deletes the files that the transfer does not need, unless it has a job.
    void removeUnusedFiles(TransferId id);

    /// Returns null unless the transfer is unfinished.
    Active *active(TransferId id);
    const std::map<QString, Lane> &lanes(Direction direction) { return m_lanes[direction]; }
    /// Also finds finished transfers.
    Result<std::optional<Record>> find(TransferStore::Key key, const QVariant &value);
    /// Like find(), but also fails with NotFound.
    Result<Record> get(TransferId id);

    /// Returns a job that counts in jobCount() until it has run. If `work` fails, that is recorded
    /// and the transfer is postponed.
    Job newJob(TransferId id, std::function<Result<void>(const std::stop_token &)> work);
    size_t jobCount(TransferId id) const { return m_busy.count(id); }
    /// Returns whether the transfer has no job and is not postponed.
    bool isIdle(const Active &transfer) const;

    const std::map<OutboxLane, std::deque<OutboxItem>> &outbox() const { return m_outbox; }
    /// Deletes the first item.
    Result<void> dropOutboxItem(const OutboxLane &lane);
    bool isEmpty() const { return m_active.empty() && m_outbox.empty(); }

private:
    Active &activate(const Record &record);
    void deactivate(const Record &record);
    void popOutbox(const OutboxLane &lane);
    void removeUnusedFiles(const Record &record);
    void postpone(TransferId id, const Error &error);

    const MshOptions &m_options;
    TransferStore m_store;
    std::mutex m_mutex;
    std::condition_variable_any m_changed;
    bool m_hasChanged = false;
    std::map<TransferId, Active> m_active;
    std::map<Direction, std::map<QString, Lane>> m_lanes;
    std::map<OutboxLane, std::deque<OutboxItem>> m_outbox;
    std::multiset<TransferId> m_busy;
    TransferId m_lastTransfer = 0;
    qint64 m_lastSerial = 0;
};

} // namespace millrace::as4
