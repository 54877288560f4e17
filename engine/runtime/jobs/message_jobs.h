// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/fair_semaphore.h"
#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_jobs.h"
#include "engine/store/message_store.h"

#include <functional>
#include <stop_token>

namespace millrace {

class ChannelDeployer;
class ChannelRepository;

/// Lets a long-running job report progress and detect cancellation.
struct JobControl
{
    std::stop_token stop; ///< Requested when the user cancels the job or the engine closes.
    /// Receives the progress. `total` is zero while it is unknown.
    std::function<void(qint64 done, qint64 total)> report = [](qint64, qint64) {};
    /// Adds an attribute to the job's entry in the event log.
    std::function<void(const QString &key, const QString &value)> annotate = [](const QString &,
                                                                                const QString &) {};

    bool isStopped() const { return stop.stop_requested(); }
    /// Reports progress, which also polls for cancellation. Returns false if the job must end.
    bool checkpoint(qint64 done, qint64 total) const
    {
        report(done, total);
        return !isStopped();
    }
    /// Records in the event log how many messages the job has affected.
    void setCount(qint64 count) const { annotate(u"count"_s, QString::number(count)); }
    /// Returns the error message of a stopped job.
    static QString reason() { return u"The job was canceled, or the engine is closing"_s; }
};

/// Returns the selected message IDs in ascending order, or the reader's error. The list is
/// incomplete if the job is stopped. Adds the selection to the job's event.
Result<std::vector<MessageId>> selectMessages(MessageReader &reader,
                                              const MessageSelection &selection,
                                              const JobControl &control);

/// Resolves and deletes stored messages in bulk, and changes the queued ones.
///
/// Methods block until they finish or `control` stops them; completed work is not undone. They fail
/// with NotFound for an unknown channel, or with Io. Thread-safe.
class MessageJobs
{
public:
    /// The arguments must outlive this object.
    MessageJobs(ChannelDeployer &deployer, const ChannelRepository &repository, MessageStore &store)
        : m_deployer(deployer), m_repository(repository), m_store(store)
    {}

    /// See MessageService::resolve().
    Result<qint64> resolve(const ResolveRequest &request, const JobControl &control);
    /// See MessageService::takeOutOfQueue().
    Result<std::vector<TakenOut>> takeOutOfQueue(const TakeOutRequest &request,
                                                 const JobControl &control);
    /// Deletes messages. While the channel is running, unprocessed ones are kept.
    Result<RemovalCounts> deleteMessages(const DeleteRequest &request, const JobControl &control);
    /// Deletes all messages of a channel. If it is running, fails with Invalid or restarts it, as
    /// the request says; a failed restart is returned too.
    Result<void> deleteAll(const DeleteAllRequest &request, const JobControl &control);
    /// See MessageService::outdatedQueues().
    Result<std::vector<OutdatedQueue>> outdatedQueues(const std::vector<ChannelId> &ids);
    /// See MessageService::readdressQueue().
    Result<JobOutcome> readdressQueue(const ChannelId &id, MetaDataId destination,
                                      const JobControl &control);

private:
    Result<QueuedIds> failQueued(const ChannelId &channelId, const QueuedIds &selected,
                                 const JobControl &control);

    ChannelDeployer &m_deployer;
    const ChannelRepository &m_repository;
    MessageStore &m_store;
    FairSemaphore m_deletions{2}; ///< Limits concurrent deletions over all channels.
};

} // namespace millrace
