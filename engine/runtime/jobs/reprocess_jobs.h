// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/dispatch_result.h"
#include "engine/runtime/jobs/reprocess_selection.h"

#include <atomic>
#include <chrono>
#include <mutex>

namespace millrace {

class ChannelCompiler;
class ChannelRepository;
class DeploymentRegistry;
class EventBus;
class MessageRouter;
class PreviewRunner;

/// Plans, runs and resumes repairs and resends. See docs/reference/repairing.md.
///
/// A repair sends nothing twice because it decides each message from what is stored at that moment.
/// A resend repeats deliveries on purpose, so it relies on the lists and results of the jobs.
///
/// Methods block until they finish or `control` stops them; completed work is not undone. They fail
/// with NotFound for an unknown channel, or with the errors of the store. Thread-safe.
class ReprocessJobs
{
public:
    /// The name of the event that each run leaves.
    static QString eventName() { return u"Reprocess messages"_s; }

    /// The arguments must outlive this object.
    ReprocessJobs(const ChannelRepository &channels, const DeploymentRegistry &deployments,
                  const ChannelCompiler &compiler, MessageRouter &router,
                  const PreviewRunner &previews, SqlMessageStore &store);

    /// See MessageService::planReprocess().
    Result<std::vector<ReprocessPlan>> plan(const std::vector<ReprocessRequest> &requests,
                                            const JobControl &control);
    /// Stores a job and runs it, unless there is nothing to do.
    Result<JobOutcome> start(const std::vector<ReprocessRequest> &requests,
                             const JobControl &control);
    /// Reprocesses the remaining messages of a job one at a time, recording those that fail. Pauses
    /// if a channel stops, and fails with Stopped if that happens before the first message. See
    /// MessageService::resumeReprocessing() for further errors.
    Result<JobOutcome> run(qint64 id, std::optional<ReprocessWay> way, const JobControl &control,
                           ReprocessRequest::Extent extent = ReprocessRequest::Extent::AllMessages);
    /// See MessageService::cancelReprocessing().
    Result<void> cancel(qint64 id);
    /// Sends an edited copy of the message that `edited.reprocessing` names; see
    /// MessageService::send(). No job is stored, because that would have to keep the content.
    Result<DispatchResult> sendEdited(const ChannelId &id, RawMessage edited);
    /// See MessageService::reprocessJobs().
    Result<std::vector<ReprocessJob>> list(const std::vector<ChannelId> &channels, int maxFinished,
                                           const std::stop_token &stop);

    /// Returns the jobs that wait for a user to resume or cancel them. Does not block.
    std::vector<PausedJob> pausedJobs() const { return m_jobs.pausedJobs(); }

    /// Takes up the jobs that an earlier engine has left unfinished. Gives each run that a crash
    /// has ended its event, and a warning in the log. Call it before the first run. A failure is
    /// logged.
    void recover(EventBus &events);
    /// Makes the runs that are stopped from now on count as interrupted instead of canceled.
    void close() { m_isClosing = true; }

private:
    class Run;
    struct RunningJob
    {
        SendSet sends; ///< What the run set out to send.
        bool isCanceled = false;
    };

    Result<ReprocessPlanner> plannerFor(MessageReader &reader,
                                        const ReprocessRequest &request) const;
    /// Fails with Conflict unless each channel still has the version that was `planned`.
    Result<void> checkVersions(const ChannelVersions &planned, MessageReader &reader) const;
    Result<std::vector<ReprocessSelection>> select(const std::vector<ReprocessRequest> &requests,
                                                   MessageReader &reader,
                                                   const JobControl &control);
    Result<ReprocessPreview> preview(ReprocessRequest request, const std::vector<MessageId> &ids,
                                     std::chrono::milliseconds time, MessageReader &reader,
                                     const JobControl &control) const;
    /// Completes the plan of an edited copy.
    Result<void> checkForAddedRecords(const ReprocessRequest &request, MessageReader &reader,
                                      ReprocessSelection &selection) const;
    /// Returns what a new job must not repeat automatically.
    Result<SendSet> unfinishedSends(const std::vector<ReprocessRequest> &requests);
    /// Returns what the running jobs are sending, and what those that are `wanted` have sent.
    /// Requires m_jobsMutex.
    Result<SendSet> sendsOfJobs(const std::function<bool(const StoredJob &)> &wanted) const;
    /// Like sendsOfJobs(), for the other jobs that have run since `job` was made.
    Result<SendSet> sendsSince(const StoredJob &job) const;
    /// Marks the jobs as finished whose rest others have done. `finished` is the list of the job
    /// that has just ended. Requires m_jobsMutex.
    Result<void> finishSuperseded(const SendSet &finished);
    /// Stores the results that the jobs have reached since they ran, before another run can replace
    /// them. Requires m_jobsMutex.
    Result<void> keepResults(MessageReader &reader);
    /// Stores a new job without what other resends have sent, unless they had finished in `before`.
    /// Returns the number of its items, and stores nothing if that is zero.
    Result<qint64> add(StoredJob &job, std::vector<ReprocessItem> items,
                       const std::vector<StoredJob> &before);
    FairSemaphore &turnOf(const ChannelId &id);

    const ChannelRepository &m_channels;
    const DeploymentRegistry &m_deployments;
    const ChannelCompiler &m_compiler;
    MessageRouter &m_router;
    const PreviewRunner &m_previews;
    MessageStore &m_messages;
    ReprocessJobStore m_jobs;
    std::atomic<bool> m_isClosing = false;
    std::mutex m_jobsMutex; ///< Held while a job is added, begun or ended, which reads and writes.
    std::map<qint64, RunningJob> m_running; ///< Guarded by m_jobsMutex.
    std::mutex m_turnsMutex;
    std::map<ChannelId, FairSemaphore> m_turns; ///< Guarded by m_turnsMutex.
};

} // namespace millrace
