// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/queries/message_jobs.h"
#include "engine/model/rules/attention_rules.h"

#include <mutex>

namespace millrace {

class SqlMessageStore;

/// One message in the fixed list of a job.
struct ReprocessItem
{
    MessageId messageId = 0;
    MessageId original = 0; ///< See ReprocessStep::original.
    std::vector<MetaDataId> destinations = {}; ///< A repair may add only their followers.
    size_t request = 0; ///< An index into StoredJob::requests.
    Timestamp received = 0; ///< That of the original. Not stored.
    MessageId firstId = 0; ///< See ReprocessStep::firstId. Not stored.
};

/// A ReprocessJob as it is stored, without its list and the messages that it has made.
struct StoredJob
{
    qint64 id = 0;
    /// Stays Running if the engine crashes, or if the end of a run cannot be saved.
    ReprocessJob::State state = ReprocessJob::State::Paused;
    QString reason = {};
    QString user = {}; ///< Who has started the last run.
    Timestamp created = 0;
    Timestamp updated = 0;
    /// A search can name a patient, so only the channel and the choices are stored.
    std::vector<ReprocessRequest> requests = {};
    QStringList destinationNames = {};
    qint64 total = 0;
    qint64 position = 0; ///< The index of the next item, as of the last save.
    int run = 0; ///< Counts the starts.
    /// The ID of the newest job at the last save. The jobs up to that one existed while this one
    /// was sending.
    qint64 newestJob = 0;
    /// What has become of the items, by index. It lacks those that were still waiting when they
    /// were last read, and those of a run that has crashed.
    std::map<qint64, ReprocessResult> results = {};
    bool hasAllResults = false; ///< Whether `results` has every item that has had its turn.

    const ChannelId &channelOf(size_t request) const
    {
        return requests[request].messages.query.channelId;
    }
    /// Returns each channel once, in the order of the requests.
    std::vector<ChannelId> channelIds() const;
    bool repairs() const { return requests.front().isRepair(); } ///< Repairs come first.
    bool resends() const { return !std::ranges::all_of(requests, &ReprocessRequest::isRepair); }
};

/// The message that a job has made of an item.
struct ItemResult
{
    ChannelId channelId;
    MessageId messageId = 0;
    int run = 0; ///< See StoredJob::run.
};
/// The latest result of each item that has one, by its index.
using ItemResults = std::map<qint64, ItemResult>;

/// Stores reprocessing jobs in the workspace's database.
///
/// A job and its list are settings. Its progress is not saved separately: each message is
/// dispatched with an inputId(), which the channel commits together with that message. So a crash
/// cannot make the two disagree.
///
/// Methods block, and can fail with Io, Busy or Corrupt. Thread-safe, except that calls of add()
/// and save() must not overlap.
class ReprocessJobStore
{
public:
    /// add() removes the oldest jobs beyond this number, the finished ones first.
    static constexpr size_t maxJobs = 100;

    /// `store` must outlive this object.
    explicit ReprocessJobStore(SqlMessageStore &store) : m_store(store) {}

    /// Stores a new job, and sets its ID.
    Result<void> add(StoredJob &job, const std::vector<ReprocessItem> &items);
    /// Stores a change, and sets `updated` and `newestJob` if the job has been `Active`.
    enum class Activity { Active, Idle };
    Result<void> save(StoredJob &job, Activity activity);

    /// Returns those of the jobs passed to save() or noteState() that wait for a user. Reads
    /// nothing, so it works while the database does not.
    std::vector<PausedJob> pausedJobs() const;
    /// Updates pausedJobs() with the state of `job`.
    void noteState(const StoredJob &job);

    /// Returns all jobs, newest first. Damaged ones are left out.
    Result<std::vector<StoredJob>> jobs() const;
    /// Fails with NotFound if there is no such job.
    Result<StoredJob> job(qint64 id) const;
    Result<std::vector<ReprocessItem>> items(const StoredJob &job) const;
    Result<ItemResults> results(const StoredJob &job) const;

    /// Returns the RawMessage::inputId for an item in the job's current run.
    static QString inputId(const StoredJob &job, qint64 index);
    /// Returns the index of the next item, which is past StoredJob::position for a job that was
    /// saved as Running.
    static qint64 position(const StoredJob &job, const ItemResults &results);

private:
    Result<qint64> newestId() const;
    Result<void> removeResults(const StoredJob &job);
    Result<void> removeOldJobs();

    SqlMessageStore &m_store;
    mutable std::mutex m_pausedMutex;
    std::map<qint64, PausedJob> m_paused; ///< By ID. Guarded by m_pausedMutex.
};

} // namespace millrace
