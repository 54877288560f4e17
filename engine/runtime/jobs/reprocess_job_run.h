// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/run_record.h"
#include "engine/runtime/jobs/reprocess_jobs.h"
#include "engine/runtime/jobs/reprocess_planner.h"

#include <deque>

namespace millrace {

/// One start of a stored job, from its position to its end or the next pause. It plans each message
/// again, sends it, and pauses the job if too many fail.
///
/// Only ReprocessJobs uses it, on the thread that has called ReprocessJobs::run().
class ReprocessJobs::Run
{
public:
    /// `owner` and `control` must outlive this object.
    Run(ReprocessJobs &owner, const JobControl &control, ReprocessRequest::Extent extent);
    ~Run();

    /// See ReprocessJobs::run(). Call it only once.
    Result<JobOutcome> execute(qint64 id, std::optional<ReprocessWay> way);

private:
    /// A message that this run has sent again.
    struct SentItem
    {
        qint64 position = 0;
        ReprocessItem item;
        MessageId messageId = 0; ///< That of the result.
        std::vector<KeptPlace> keptPlaces = {};
    };

    Result<void> prepare(qint64 id, std::optional<ReprocessWay> way);
    Result<void> checkDestinations() const;
    Result<void> begin(std::optional<ReprocessWay> way);
    /// Returns whether anything is left of `item`.
    bool subtractSendsOfOthers(ReprocessItem &item) const;

    void stop(ReprocessJob::State state, const QString &reason);
    bool isCanceled() const;
    /// Handles the item at the job's position, or ends the run.
    void step();
    void pauseIfNeeded();
    /// Returns false if the following messages would fail with `error` too.
    bool isAboutMessage(const Error &error);

    Result<void> reprocess(ReprocessItem item);
    Result<void> waitForLastResult() const;
    Result<void> waitUntilProcessed(const ChannelId &channelId, MessageId id) const;
    Result<MessageId> sendStored(const ReprocessPlanner &planner, const ReprocessStep &whole);
    QString inputId() const;
    /// Returns the message that has the result.
    Result<MessageId> process(const ChannelId &channelId, RawMessage input);

    /// Returns nothing if the message cannot be read.
    std::optional<MessageSummary> resultOf(const SentItem &sent) const;
    void judgeResults();
    void judge(const SentItem &sent, std::optional<MessageSummary> message);
    void noteFailure(const SentItem &sent, const MessageSummary &message);
    void noteSuccess();

    Result<void> end();

    ReprocessJobs &m_owner;
    const JobControl &m_control;
    const ReprocessRequest::Extent m_extent;
    const std::unique_ptr<MessageReader> m_reader;
    StoredJob m_job;
    std::vector<ReprocessItem> m_items;
    std::vector<ReprocessPlanner> m_planners; ///< By request.
    SendSet m_sentByOthers; ///< Since this job was made.
    bool m_hasBegun = false;
    ReprocessJob::State m_state = ReprocessJob::State::Running;
    JobOutcome m_outcome;
    std::vector<ReprocessItem> m_done;
    ItemResult m_lastResult;

    std::deque<SentItem> m_unjudged; ///< Their results are not counted yet.
    size_t m_failures = 0; ///< In a row, up to the last message that was judged.
    QStringList m_failedAt; ///< The connectors of those failures.
    std::optional<qint64> m_firstUnsent; ///< From here on, no message has reached a receiver.
    MessageId m_lostPlace = 0; ///< See hasLostPlace().
    qint64 m_firstUntried = 0; ///< By the earlier runs.
};

/// Gives `way` to a job that repairs and has none yet. Fails with Invalid if the job has another
/// way, or is left without one.
Result<void> setWay(StoredJob &job, std::optional<ReprocessWay> way);

/// Fails with Invalid if stored content would take credentials to `server` without the user's
/// consent.
Result<void> checkServerConfirmed(const QString &server, const ReprocessRequest &request);

/// Returns the attributes of the event of a run, which has reprocessed the items `done`.
QMap<QString, QString> runAttributes(const StoredJob &job, const std::vector<ReprocessItem> &done,
                                     const ChannelRepository &channels);

} // namespace millrace
