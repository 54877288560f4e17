// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/message.h"
#include "engine/model/monitoring/statistics.h"
#include "engine/model/queries/message_jobs.h"
#include "engine/model/queries/message_query.h"
#include "engine/model/queries/message_reports.h"
#include "engine/model/queries/person.h"
#include "engine/model/queries/search_gap.h"
#include "engine/model/workspace/original.h"
#include "engine/model/workspace/pruner_settings.h"

#include <QFuture>
#include <QObject>

namespace millrace {

// These are in engine/model/queries/search_aids.h.
struct CompletionRequest;
struct FacetRequest;
struct SearchCompletions;
struct SearchFacets;

/// The result of sending a message to a channel.
struct SendOutcome
{
    MessageId messageId = 0;
    MessageStatus status = MessageStatus::Received; ///< The status of the source.
    std::optional<Response> response;
};

/// Sends, searches, loads, reprocesses, deletes and prunes messages.
///
/// Methods are thread-safe and do not block; see EngineServices. Reads finish in the order of the
/// calls. An unknown channel, message or attachment fails with NotFound. File paths refer to the
/// engine's machine.
///
/// Methods described as jobs report progress through their future (the maximum is zero while it is
/// unknown). Canceling the future ends the job without a result; completed work is not undone.
class MessageService : public QObject
{
    Q_OBJECT

public:
    /// Processes a message as if the source had received it, even if the channel is paused. Fails
    /// with Stopped if the channel is stopped or not deployed.
    ///
    /// If `message.reprocessing` names a stored message, this is an edited copy of it, which is
    /// planned with ReprocessRequest::Recipients::Edited. Such a copy is never split into a batch.
    /// It fails with Conflict if that plan has ReprocessPlan::waitingElsewhere.
    virtual QFuture<Result<SendOutcome>> send(const ChannelId &id, RawMessage message) = 0;

    /// Returns one page of matches, newest first.
    virtual QFuture<Result<MessagePage>> findMessages(const MessageQuery &query) = 0;
    /// Returns what a search for text cannot look into, among the messages that meet its other
    /// conditions, with at most one gap of each kind for each query. Call it after the search,
    /// which is what discovers damage. Can be canceled.
    virtual QFuture<Result<std::vector<SearchGap>>> searchGaps(
        const std::vector<MessageQuery> &queries) = 0;
    /// Returns those of the values or IDs that a search lists which none of its matches has, in
    /// their order. Each selection is one channel of that search. If the caller knows all matches
    /// there, their `ids` save a second search. Can be canceled.
    virtual QFuture<Result<QStringList>> unmatchedValues(
        const std::vector<MessageSelection> &searches) = 0;
    /// Returns a message with all stored contents and maps.
    virtual QFuture<Result<Message>> loadMessage(const ChannelId &id, MessageId messageId) = 0;
    /// Like loadMessage() for the first of `messageIds`, which must be ascending and not empty. The
    /// result goes on with the next ones, as long as they can be read and take little memory.
    virtual QFuture<Result<std::vector<Message>>> loadMessages(
        const ChannelId &id, const std::vector<MessageId> &messageIds) = 0;
    /// Returns an attachment with its content.
    virtual QFuture<Result<Attachment>> attachment(const ChannelId &id, MessageId messageId,
                                                   const QString &attachmentId) = 0;
    /// Returns up to `limit` message IDs in ascending order, starting at `since`. The event log
    /// records them as viewed, so that loading them adds no event for each.
    virtual QFuture<Result<std::vector<MessageId>>> messageIds(const ChannelId &id, MessageId since,
                                                               int limit) = 0;

    /// A job that groups the errors of all matches by cause, those with most unresolved failures
    /// first.
    virtual QFuture<Result<std::vector<ErrorGroup>>> errorGroups(
        const std::vector<MessageQuery> &queries) = 0;
    /// A job that counts the values in the fields of the matches.
    virtual QFuture<Result<FieldStatistics>> fieldStatistics(
        const FieldStatisticsRequest &request) = 0;
    /// Returns the conditions that could complete what the user has typed into a search, from the
    /// stored messages. It does not hold up other reads, and can be canceled.
    virtual QFuture<Result<SearchCompletions>> completeSearch(const CompletionRequest &request) = 0;
    /// Counts the matches of a search by outcome, by destination and by the values of some fields.
    /// It does not hold up other reads, and can be canceled.
    virtual QFuture<Result<SearchFacets>> searchFacets(const FacetRequest &request) = 0;
    /// A job that lists the people in the selected messages who match a `patient:` term of the
    /// selection's query. Those terms apply even if the selection has `ids`.
    virtual QFuture<Result<PeopleFound>> people(const std::vector<MessageSelection> &messages) = 0;

    /// Returns what reprocess() would do for each request, followed by a plan for each other
    /// channel in which it would repair a failure. Changes nothing, and can be canceled.
    virtual QFuture<Result<std::vector<ReprocessPlan>>> planReprocess(
        const std::vector<ReprocessRequest> &requests) = 0;
    /// A job that resolves or reopens failures, and returns how many messages it has changed. Fails
    /// with Invalid if the note is missing. Waiting messages stay in their queues.
    virtual QFuture<Result<qint64>> resolve(const ResolveRequest &request) = 0;
    /// A job that takes messages out of their destinations' queues, after any send that is under
    /// way has ended. The result has an entry for each queue that had one of them.
    virtual QFuture<Result<std::vector<TakenOut>>> takeOutOfQueue(
        const TakeOutRequest &request) = 0;
    /// A job that reprocesses messages in the order of their originals, and is stored as a
    /// ReprocessJob. Fails with Stopped like send(), or like checkClock(). Fails with Invalid if a
    /// way must be chosen or a server confirmed, and with Conflict if it was planned for another
    /// version.
    virtual QFuture<Result<JobOutcome>> reprocess(const ReprocessRequest &request) = 0;
    /// Like reprocess(), with several requests. The messages of different channels go
    /// in the order in which their originals were received. One stopped channel ends the job.
    virtual QFuture<Result<JobOutcome>> reprocessChannels(
        const std::vector<ReprocessRequest> &requests) = 0;
    /// Like reprocess(), for the rest of a stored job. Fails with NotFound, with Busy if the job is
    /// running, and with Invalid if it has finished, or if `way` is set and the job has another.
    virtual QFuture<Result<JobOutcome>> resumeReprocessing(qint64 jobId,
                                                           std::optional<ReprocessWay> way) = 0;
    /// Makes a running job end after its current message, whoever has started it. Does not wait for
    /// that. A paused or interrupted job is canceled at once. Fails with NotFound, or with Invalid
    /// if the job has finished or is canceled already.
    virtual QFuture<Result<void>> cancelReprocessing(qint64 jobId) = 0;
    /// Returns the stored jobs of `channels`, or of all if that is empty, newest first. Finished
    /// ones after the first `maxFinished` are left out. Reads all their results; can be canceled.
    virtual QFuture<Result<std::vector<ReprocessJob>>> reprocessJobs(
        const std::vector<ChannelId> &channels, int maxFinished) = 0;
    /// A job that deletes messages and returns how many were affected. While the channel is
    /// running, messages that are still being processed are kept.
    virtual QFuture<Result<qint64>> deleteMessages(const DeleteRequest &request) = 0;
    /// Fails with Invalid if the channel is running and the request does not allow a restart.
    virtual QFuture<Result<void>> deleteAllMessages(const DeleteAllRequest &request) = 0;
    /// A job that writes messages to files.
    virtual QFuture<Result<ExportOutcome>> exportMessages(const ExportRequest &request) = 0;
    /// A job that stores exported messages without processing them, and skips those that it has
    /// stored before. Fails with Invalid if the channel's storage is disabled, or with Busy during
    /// another import. `files` may include folders and archives; `password` is for ZIP files.
    virtual QFuture<Result<JobOutcome>> importMessages(const ChannelId &id,
                                                       const QStringList &files,
                                                       const QString &password = {}) = 0;
    /// Returns the queues of deployed channels whose messages still have a former address.
    virtual QFuture<Result<std::vector<OutdatedQueue>>> outdatedQueues(
        const std::vector<ChannelId> &ids) = 0;
    /// A job that gives a destination's queued messages its current address. Fails with Stopped if
    /// the channel is not deployed.
    virtual QFuture<Result<JobOutcome>> readdressQueue(const ChannelId &id,
                                                       MetaDataId destination) = 0;
    /// Resets the selected counters.
    virtual QFuture<Result<void>> clearStatistics(const ClearStatisticsRequest &request) = 0;

    /// Returns the settings of the Data Pruner.
    virtual QFuture<Result<PrunerSettings>> prunerSettings() = 0;
    /// Saves the settings of the Data Pruner. Fails with Invalid, naming the setting.
    virtual QFuture<Result<void>> setPrunerSettings(const PrunerSettings &settings,
                                                    const Original<PrunerSettings> &original) = 0;
    /// Runs the Data Pruner now. Fails with Busy if it is already running.
    virtual QFuture<Result<std::vector<PruneReport>>> prune() = 0;
    /// Ends the current run of the Data Pruner, if any.
    virtual void haltPruner() = 0;

Q_SIGNALS:
    /// Emitted for the channels whose message counts changed.
    void messagesChanged(const QStringList &channelIds);
};

/// The methods of MessageService that work over a socket; see EngineServices.
#define MILLRACE_MESSAGE_SERVICE_METHODS(X)                                                        \
    X(send, 2, Status)                                                                             \
    X(findMessages, 1, Nothing)                                                                    \
    X(loadMessage, 2, Nothing)                                                                     \
    X(loadMessages, 2, Nothing)                                                                    \
    X(attachment, 3, Nothing)                                                                      \
    X(messageIds, 3, Nothing)                                                                      \
    X(errorGroups, 1, Nothing)                                                                     \
    X(fieldStatistics, 1, Nothing)                                                                 \
    X(completeSearch, 1, Nothing)                                                                  \
    X(searchFacets, 1, Nothing)                                                                    \
    X(people, 1, Nothing)                                                                          \
    X(planReprocess, 1, Nothing)                                                                   \
    X(takeOutOfQueue, 1, Status)                                                                   \
    X(resolve, 1, Status)                                                                          \
    X(reprocess, 1, Status)                                                                        \
    X(resumeReprocessing, 2, Status)                                                               \
    X(cancelReprocessing, 1, Nothing)                                                              \
    X(reprocessJobs, 2, Nothing)                                                                   \
    X(unmatchedValues, 1, Nothing)                                                                 \
    X(searchGaps, 1, Nothing)                                                                      \
    X(reprocessChannels, 1, Status)                                                                \
    X(deleteMessages, 1, Status)                                                                   \
    X(deleteAllMessages, 1, Status)                                                                \
    X(exportMessages, 1, Nothing)                                                                  \
    X(importMessages, 3, Status)                                                                   \
    X(outdatedQueues, 1, Nothing)                                                                  \
    X(readdressQueue, 2, Status)                                                                   \
    X(clearStatistics, 1, Status)                                                                  \
    X(prunerSettings, 0, Nothing)                                                                  \
    X(setPrunerSettings, 2, Nothing)                                                               \
    X(prune, 0, Status)                                                                            \
    X(haltPruner, 0, Nothing)

} // namespace millrace
