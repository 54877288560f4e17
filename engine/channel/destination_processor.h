// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"
#include "engine/model/run_record.h"

#include <optional>

namespace millrace {

/// Takes one connector message through its destination: filter, transformer, templates, send,
/// response validation and response transformer. Implements retries, queueing and statuses for all
/// connectors; see docs/reference/message_processing.md.
///
/// For example, an HTTP Sender queues on failure and has a response transformer:
///
/// 1. The chain calls process() with a RECEIVED message. It is transformed, its Sent content is
///    built, and the receiver answers 503. The message is stored as PENDING with that response.
/// 2. The response transformer runs, and process() returns a batch. Committing that batch sets the
///    status to QUEUED and enqueues the message. The chain continues with the next destination.
/// 3. A queue thread calls retry() on a new instance, which sends the stored Sent content. The
///    receiver answers 200, and the message goes through PENDING to SENT.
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
    Processed processInQueue();
    Processed repeatSend();
    FilterTransformer::Verdict transform();
    using Properties = std::shared_ptr<const PropertyTree>;
    Processed sendDirectly(const Properties &properties);
    void recordInputs();
    void rememberStateBeforeSend();
    void forgetRoutesOfAttempt();
    Result<Properties> build();
    Result<Properties> restore(const QByteArray &sent); ///< Inserts the current credentials.
    Result<void> waitBeforeSending(const PropertyTree &properties);
    OutgoingMessage outgoing(const PropertyTree &properties);
    Response send(Properties properties);
    Response sendWithAttachments(const PropertyTree &properties);
    Response attempt(const PropertyTree &properties);
    Response sendAndValidate(const PropertyTree &properties);
    Response validate(Response response);
    void storeSendInProgress();
    void recordAdvice();
    void recordRetry(const ConnectorMessage &failed);
    bool hasUsedUpRefusals() const;
    void applyGiveUpRule(Response &response);
    Processed queueUnsent();
    Processed endWithoutSend(FilterTransformer::Verdict verdict);
    Processed endUnsendable(const QString &reason);
    Processed endRefused(const QString &reason);
    Processed keepQueued(const QString &reason);
    Processed endSent(Response response);
    Processed finishPending();
    Processed endTransformed(Response response, WriteBatch batch);
    FilterTransformer::Verdict transformResponse(Response &response);
    bool isLeftToTarget(const Response &response) const;
    void logOutcome(const Response &response) const;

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
    void listSimulatedCalls();

    const CompiledChannel &m_compiled;
    Destination &m_destination;
    const DestinationSettings &m_settings;
    const RetrySettings m_retrySettings;
    ConnectorMessage &m_message;
    const ProcessingContext &m_processing;
    PendingCommits &m_pending;
    Stage m_stage = Stage::Chain;
    MessageStatus m_stored; ///< The status in the database.
    Diagnostics m_storedWarnings;
    using ReasonAndRoutes = std::pair<UnconfirmedReason, int>;
    ReasonAndRoutes m_storedReasonAndRoutes;
    std::optional<StateBeforeSend> m_beforeSend; ///< Set by the first attempt.
    /// The labels of the credential settings that used an unset variable when they were last built.
    QStringList m_unsetCredentials;
    QString m_abandonment; ///< See ScriptContext::abandonment.
    bool m_isTransformed = false;
    bool m_wasSendable = false; ///< Whether the last attempt had content that may be sent.
    bool m_wasDelivered = false; ///< Whether the connector reported SENT.
    RetryAdvice m_advice; ///< Of the last attempt.
    QString m_responseOrigin; ///< Set if the response of the last attempt was simulated.
    /// Set if the last attempt has run a script. It has the calls to simulated endpoints.
    std::optional<QByteArray> m_simulatedCalls;
    Routing m_routing = Routing::None; ///< Of the last attempt.
    /// Set if the connector has discarded the message instead of sending it.
    std::optional<SendResult> m_resultBeforeDiscarding;
    bool m_hasNewRetry = false; ///< Whether ConnectorMessage::retried is yet to be stored.
    bool m_isBuilt = false; ///< Whether the Sent content was built.
};

/// Makes one attempt to send a queued message and commits the result, removing the content if that
/// completes the message. Called by queue threads. For `crashCount`, see runWithCrashLimit().
DestinationQueue::Outcome attemptQueued(const CompiledChannel &compiled, Destination &destination,
                                        ConnectorMessage &message, std::stop_token halted,
                                        std::shared_ptr<CrashCount> crashCount);

} // namespace millrace
