// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/destination_sender.h"
#include "engine/channel/processing_context.h"
#include "engine/model/message/run_record.h"

#include <optional>

namespace millrace {

/// Takes one connector message through its destination: filter, transformer, templates, send
/// and response transformer. Implements retries, queueing, statuses and commits for all connectors,
/// and leaves each attempt to DestinationSender; see docs/reference/message_processing.md.
///
/// For example, an HTTP Sender queues on failure and has a response transformer:
///
/// 1. The chain calls process() with a RECEIVED message. It is transformed, its Sent content is
///    built, and the receiver answers 503. T3a stores the message as PENDING with that response.
/// 2. The response transformer runs, and process() returns a batch. Committing it as T3b sets the
///    status to QUEUED and enqueues the message. The chain continues with the next destination.
/// 3. A queue thread calls retry() on a new instance, which sends the stored Sent content. The
///    receiver answers 200, and the message goes through PENDING to SENT, which Tq stores.
///
/// After a crash in PENDING, only the response transformer runs again.
///
/// Failures are recorded in the message's status and error texts. An instance handles one run on
/// one thread, and the constructor's arguments must outlive it.
class DestinationProcessor
{
public:
    /// The commits in `pending` are awaited before anything is sent.
    DestinationProcessor(const CompiledChannel &compiled, Destination &destination,
                         ConnectorMessage &message, const ProcessingContext &processing,
                         PendingCommits &pending);

    /// Whether the chain continues after this destination.
    enum class Outcome {
        Done, ///< The message has a final status or is QUEUED. The chain continues.
        Stop, ///< The filter or transformer failed, or the content is damaged. The chain ends.
        Lost, ///< Halted, or a commit failed. The chain ends and the row is left for recovery.
    };
    /// The result of a run.
    struct Processed
    {
        Outcome outcome = Outcome::Done;
        std::optional<WriteBatch> last; ///< The final writes, which the caller must submit.
    };
    /// Processes the message as part of a chain. A RECEIVED message is filtered, transformed, and
    /// sent or queued; if it has Sent content, only that is sent. A PENDING one is not sent again;
    /// only its response transformer runs.
    Processed process();
    /// Makes one attempt to send a QUEUED message.
    Processed retry();

private:
    enum class Stage { Chain, Queue };

    Processed runStage(Stage stage);
    Processed processInChain();
    Processed repeatSend();
    Processed sendDirectly(const OutgoingContent &content);

    Processed processInQueue();
    void forgetEarlierAttempt();
    QString whyContentIsMissing() const;
    Processed sendFromQueue(const OutgoingContent &content);

    FilterTransformer::Verdict transform();
    Result<OutgoingContent> buildContent();
    Result<void> checkContent(const OutgoingContent &content, qsizetype skipped = 0);
    void recordInputs();
    Result<OutgoingContent> restoreContent(const QByteArray &sent);
    Result<void> waitBeforeSending(const PropertyTree &properties);
    void storeSendInProgress();
    SendReport sendWithRetries(OutgoingContent content);
    SendReport sendOnce(const OutgoingContent &content);
    void rememberStateBeforeSend();
    void forgetRoutesOfAttempt();

    Processed storeResponse(SendReport sent);
    void listSimulatedCalls(const QByteArray &calls);
    void commitAsPending(WriteBatch batch);
    Processed finishPending();
    Processed finishResponse(SendReport sent, WriteBatch batch);
    FilterTransformer::Verdict transformResponse(Response &response);
    bool isLeftToTarget(const SendReport &sent) const;
    Processed storeFinalStatus(const Response &response, WriteBatch batch);
    void logOutcome(const Response &response) const;

    Processed queueUnsent();
    Processed endWithoutSend(FilterTransformer::Verdict verdict);
    Processed endUnsendable(const QString &reason);
    Processed endRefused(const QString &reason);
    Processed keepQueued(const QString &reason);

    void recordAdvice(const RetryAdvice &advice);
    void recordRetry(const ConnectorMessage &failed);
    bool hasUsedUpRefusals(const RetryAdvice &advice) const;
    void applyGiveUpRule(Response &response, const RetryAdvice &advice);

    WriteBatch newBatch() const;
    void storeBuilt(WriteBatch &batch) const;
    void storeStatus(WriteBatch &batch);
    void storeWarnings(WriteBatch &batch); ///< Also reports the new ones.
    void storeUnconfirmedReason(WriteBatch &batch);
    void enqueueWhenCommitted(WriteBatch &batch, DestinationQueue::Origin origin);
    /// Stored content that a user has chosen to send is never regenerated.
    bool regenerates() const
    {
        return m_settings.regenerateTemplate && runOf(m_message).storedSends.empty();
    }
    bool transformsInQueue() const
    {
        return m_settings.queueEnabled && regenerates() && m_settings.includeFilterTransformer;
    }
    bool halted() const { return m_processing.stop.stop_requested(); }
    /// Returns whether a failure is to be left for recovery instead of being stored.
    bool isInterrupted() const { return halted() && m_abandonment.isEmpty(); }
    ScriptContext newScriptContext();

    const CompiledChannel &m_compiled;
    Destination &m_destination;
    const DestinationSettings &m_settings;
    const RetrySettings m_retrySettings;
    ConnectorMessage &m_message;
    const ProcessingContext &m_processing;
    PendingCommits &m_pending;
    DestinationSender m_sender;
    Stage m_stage = Stage::Chain;
    MessageStatus m_stored; ///< The status in the database.
    Diagnostics m_storedWarnings;
    using ReasonAndRoutes = std::pair<UnconfirmedReason, int>;
    ReasonAndRoutes m_storedReasonAndRoutes;
    std::optional<StateBeforeSend> m_beforeSend; ///< Set by the first attempt.
    QString m_abandonment; ///< See ScriptContext::abandonment.
    bool m_isTransformed = false;
    bool m_hasNewRetry = false; ///< Whether ConnectorMessage::retried is yet to be stored.
    bool m_isBuilt = false; ///< Whether the Sent content was built.
};

} // namespace millrace
