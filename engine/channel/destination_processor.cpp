// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/destination_processor.h"

#include "engine/base/budget.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/connector_host.h"
#include "engine/channel/content_removal.h"
#include "engine/channel/crash_counts.h"
#include "engine/channel/error_events.h"
#include "engine/channel/message_warnings.h"
#include "engine/channel/metadata_columns.h"
#include "engine/channel/queue/queue_correction.h"
#include "engine/channel/reprocessing/stored_content.h"
#include "engine/channel/reprocessing/takeover.h"
#include "engine/channel/script_contexts.h"
#include "engine/channel/send_checks.h"
#include "engine/channel/simulated_destination.h"
#include "engine/channel/spi/template_series.h"
#include "engine/channel/store_outage.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/outside_call.h"
#include "engine/model/run_record.h"

#include <QDateTime>

#include <algorithm>

namespace millrace {

namespace {

// A send can end only as SENT, ERROR or, with a queue, QUEUED. Returns the reason if the status had
// to be changed.
QString normalizeStatus(Response &response, bool queueEnabled)
{
    const bool allowed = response.status == MessageStatus::Sent
        || response.status == MessageStatus::Error || response.status == MessageStatus::Queued;
    QString reason;
    if (!allowed)
        reason = u"Invalid response status: %1. Status updated to ERROR."_s.arg(
            statusName(response.status));
    else if (response.status == MessageStatus::Queued && !queueEnabled)
        reason = u"The status is QUEUED, but queueing is off for this destination. "
                 "Status updated to ERROR."_s;
    if (!reason.isEmpty())
        response.status = MessageStatus::Error;
    return reason;
}

bool mayRepeat(const Response &response)
{
    return response.status != MessageStatus::Sent && response.retry != SendRetry::Never;
}

bool isBeingRepaired(const ConnectorMessage &message)
{
    return !runOf(message).takenOver.empty();
}

// Returns whether the attempt that has just ended may have given the receiver a second copy, which
// the user does not know of yet. `earlier` is the result of the attempts before it.
bool mayHaveDuplicated(const ConnectorMessage &message, SendResult earlier,
                       const DestinationSettings &settings)
{
    if (earlier < SendResult::MayHaveArrived)
        return false;
    if (message.sendAttempts > 1)
        return true;

    // This is the first attempt, so `earlier` stems from before reprocessing or from a crash. In
    // the first case, the user was warned before reprocessing. After a crash, any message of an
    // unordered queue may have been in flight, so a single event replaces the warnings.
    const bool isUnordered = settings.rotate
        || (settings.threadCount > 1 && !settings.threadAssignmentVariable.isEmpty());
    return !runOf(message).mayHaveArrivedAt.contains(message.metaDataId)
        && !(isUnordered && message.status == MessageStatus::Queued);
}

// Extends the summary of a failure, which is the part that the Queues pane shows.
void explainFailure(Response &response, const QString &sentence)
{
    const QString addition = (response.statusMessage.endsWith(u'.') ? u" "_s : u". "_s) + sentence;
    const qsizetype summary = response.error.indexOf(response.statusMessage);
    const qsizetype end = summary < 0
        ? -1
        : response.error.indexOf(u'\n', summary + response.statusMessage.size());
    response.error.insert(end < 0 ? response.error.size() : end, addition);
    response.statusMessage += addition;
}

Response reattachFailure(const Error &error)
{
    Response response;
    response.status = isOutage(error) ? MessageStatus::Queued : MessageStatus::Error;
    response.failure = SendResult::NotSent;
    response.statusMessage = u"Attachments can't be reattached"_s;
    response.error = response.statusMessage + u": "_s + error.message;
    return response;
}

// Returns the response for a message that is not sent because it has a warning whose level is Fail.
Response warningFailure(const Error &error)
{
    return {.status = MessageStatus::Error,
            .message = {},
            .statusMessage = error.message,
            .error = error.message,
            .retry = SendRetry::Never,
            .failure = SendResult::NotSent};
}

// Templates can draw on the maps as well as on the content.
qint64 inputBytesOf(const ConnectorMessage &message)
{
    qint64 bytes = message.response ? message.response->message.size() : 0;
    for (const auto *content : {&message.raw, &message.encoded, &message.sent})
        bytes = std::max<qint64>(bytes, *content ? (*content)->data.size() : 0);
    for (const ValueMap *map : {&message.sourceMap, &message.channelMap, &message.responseMap}) {
        for (const Value &value : *map)
            bytes += value.memoryUse();
    }
    return bytes;
}

// A scope guard that registers a destination's current stage in ChannelWork and measures its
// duration.
class TrackedStage
{
public:
    TrackedStage(const CompiledChannel &compiled, const ConnectorMessage &message,
                 ChannelWork::Kind kind, Timings::Stage stage)
        : m_listed(*compiled.work, {kind, message.messageId, message.metaDataId}),
          m_timed(*compiled.timings, stage, message.metaDataId)
    {}

private:
    const WorkList::Scope m_listed;
    const Timings::Scope m_timed;
};

QString missingContentError(const QString &content)
{
    return u"The message cannot be sent: its %1 content is missing from the database."_s.arg(
        content);
}

// Stores only the status, which is enough to keep the message from being sent again. If the
// database rejects that too, the queue waits. Otherwise it would send the whole backlog without a
// record, and send it again at each start.
DestinationQueue::Outcome storeStatusOnly(const CompiledChannel &compiled, ConnectorMessage message,
                                          const ProcessingContext &processing)
{
    message.run.reset();
    WriteBatch status(compiled.config.id, compiled.storage, Transaction::Queued);
    status.updateStatus(message, MessageStatus::Queued);
    status.updateUnconfirmedReason(message);
    removeOnCompletion(compiled.config, message.messageId, status);

    for (StoreOutage::Waiter waiter(*compiled.storeOutage);;) {
        const Result<void> stored = PendingCommits(compiled, processing.stop)
                                        .commitSeparately(status, processing.durability);
        if (stored || stored.error().code == ErrorCode::NotFound) {
            waiter.setSucceeded();
            return DestinationQueue::Outcome::Ended;
        }
        // A damaged message was not sent, so it need not hold up the others.
        if (!message.damage.isEmpty() || !waiter.pause(stored.error(), processing.stop))
            return DestinationQueue::Outcome::Failed;
    }
}

} // namespace

DestinationProcessor::DestinationProcessor(const CompiledChannel &compiled,
                                           Destination &destination, ConnectorMessage &message,
                                           const ProcessingContext &processing,
                                           PendingCommits &pending)
    : m_compiled(compiled), m_destination(destination), m_settings(destination.settings()),
      m_retrySettings(destination.queue() ? destination.queue()->retrySettings() : RetrySettings()),
      m_message(message), m_processing(processing), m_pending(pending), m_stored(message.status),
      m_storedWarnings(message.warnings), m_storedReasonAndRoutes(message.doubt, message.routes)
{}

DestinationProcessor::Processed DestinationProcessor::process()
{
    return runStage(Stage::Chain);
}

DestinationProcessor::Processed DestinationProcessor::retry()
{
    return runStage(Stage::Queue);
}

// Exceeding the budget is final even with a queue, because every attempt would exceed it.
DestinationProcessor::Processed DestinationProcessor::runStage(Stage stage)
{
    const WorkList::Scope listed(*m_compiled.work, ThreadActivity::State::BetweenStages,
                                 m_message.messageId, m_message.metaDataId);
    m_stage = stage;
    std::optional<Processed> processed;
    const auto done = withinBudget(
        m_compiled.budget, inputBytesOf(m_message), m_processing.stop,
        [&] { processed.emplace(stage == Stage::Chain ? processInChain() : processInQueue()); });

    if (done) {
        if (processed->last) {
            storeWarnings(*processed->last);
            storeUnconfirmedReason(*processed->last);
            if (m_processing.mayBeProcessed && isCompleted(m_message.status)) {
                processed->last->resolveEarlierWarnings(m_message);
                removeOnCompletion(m_compiled.config, m_message.messageId, *processed->last);
            }
        }
        return std::move(*processed);
    }

    if (isInterrupted())
        return {Outcome::Lost, std::nullopt};
    QString reason = m_abandonment.isEmpty() ? done.error().message : m_abandonment;
    if (m_wasDelivered || m_stored == MessageStatus::Pending)
        reason.prepend(u"The message was sent, but its response cannot be processed. "_s);
    m_message.responseMap.insert(responseMapKey(m_message.metaDataId),
                                 Response{MessageStatus::Error, {}, reason, reason});
    return endUnsendable(reason);
}

DestinationProcessor::Processed DestinationProcessor::processInChain()
{
    if (!m_message.damage.isEmpty()) {
        return endUnsendable(m_stored == MessageStatus::Pending
                                 ? u"The message was sent, but its response cannot be processed. "_s
                                     + m_message.damage
                                 : m_message.damage);
    }
    if (m_stored == MessageStatus::Pending)
        return finishPending();
    if (m_message.sent)
        return repeatSend();

    if (!m_message.raw)
        return endUnsendable(missingContentError(u"source's Encoded"_s));
    if (transformsInQueue() && !m_destination.sendsDirectly())
        return queueUnsent();

    const auto verdict = transform();
    if (verdict == FilterTransformer::Verdict::Failed && isInterrupted())
        return {Outcome::Lost, std::nullopt}; // the row stays RECEIVED
    if (verdict != FilterTransformer::Verdict::Accepted)
        return endWithoutSend(verdict);

    const Result<Properties> properties = build();
    if (!properties)
        return endRefused(properties.error().message);
    if (const auto allowed = m_compiled.warningPolicy.check(m_message.warnings); !allowed)
        return endRefused(allowed.error().message);
    return m_destination.sendsDirectly() ? sendDirectly(*properties) : queueUnsent();
}

// A RECEIVED message has Sent content only if it is from StoredContentSender.
DestinationProcessor::Processed DestinationProcessor::repeatSend()
{
    if (!m_destination.sendsDirectly())
        return queueUnsent();
    const Result<Properties> properties = restore(m_message.sent->data);
    return properties ? sendDirectly(*properties) : endRefused(properties.error().message);
}

DestinationProcessor::Processed DestinationProcessor::sendDirectly(const Properties &properties)
{
    if (!waitBeforeSending(*properties))
        return {Outcome::Lost, std::nullopt};

    Response response;
    {
        const Destination::DirectSend allowed(m_destination);
        if (!allowed)
            return queueUnsent();
        response = send(properties);
    }

    if (mayRepeat(response) && halted())
        return {Outcome::Lost, std::nullopt};
    return endSent(std::move(response));
}

DestinationProcessor::Processed DestinationProcessor::processInQueue()
{
    if (!m_message.damage.isEmpty())
        return endUnsendable(m_message.damage);

    // Clear the errors of earlier attempts.
    m_message.setError(ErrorKind::Processing, {});
    m_message.setError(ErrorKind::Response, {});
    m_message.responseTransformed.reset();
    m_message.processedResponse.reset();
    const bool isReasonFromSend = m_message.doubt == UnconfirmedReason::IgnoredNack
        || m_message.doubt == UnconfirmedReason::SimulatedReceiver;
    if (transformsInQueue() || isReasonFromSend)
        m_message.doubt = UnconfirmedReason::None;
    if (transformsInQueue())
        removeOutdated(m_message.warnings, WarningLifetime::Transformation);
    else if (regenerates())
        removeOutdated(m_message.warnings, WarningLifetime::Attempt);
    const qsizetype earlierWarnings = m_message.warnings.size();

    if (transformsInQueue()) {
        if (!m_message.raw)
            return endUnsendable(missingContentError(u"source's Encoded"_s));
        m_message.routes = 0;
        m_message.transformed.reset();
        m_message.deferredTransformed.reset();
        m_message.encoded.reset();

        const auto verdict = transform();
        if (verdict == FilterTransformer::Verdict::Failed && isInterrupted())
            return {Outcome::Lost, std::nullopt};
        if (verdict != FilterTransformer::Verdict::Accepted)
            return endWithoutSend(verdict);
    } else if (!m_message.sent) {
        // Millrace 1.3 could queue a reprocessed message without Sent content.
        if (!runOf(m_message).storedSends.empty())
            return endUnsendable(u"A repair was interrupted before it sent the message."_s);
        if (m_message.encoded || !m_message.raw)
            return endUnsendable(missingContentError(u"Sent"_s));
        return endUnsendable(u"Queued message has not yet been transformed, and "
                             "\"Include Filter/Transformer\" is off."_s);
    } else if (regenerates() && !m_message.encoded) {
        return endUnsendable(missingContentError(u"Encoded"_s));
    }

    // With Regenerate Template, queued messages go to the currently configured address. Apply that
    // address to stored content too, although it is not regenerated.
    if (m_settings.regenerateTemplate && !regenerates()) {
        const Result<bool> isChanged = updateAddress(m_message, m_destination.properties(),
                                                     sharedMaps(m_compiled));
        if (!isChanged)
            return endRefused(isChanged.error().message);
        m_isBuilt = *isChanged;
    }

    const Result<Properties> properties = regenerates() ? build() : restore(m_message.sent->data);
    if (!properties && properties.error().code == ErrorCode::Busy)
        return keepQueued(properties.error().message);
    if (!properties)
        return endRefused(properties.error().message);

    // Only regenerated content is checked, because stored content was checked before it was queued.
    // Earlier warnings are skipped, so that a warning about a response does not end the retries.
    if (regenerates()) {
        const Diagnostics fresh = m_message.warnings.mid(earlierWarnings);
        if (const auto allowed = m_compiled.warningPolicy.check(fresh); !allowed)
            return endRefused(allowed.error().message);
    }

    if (!waitBeforeSending(**properties))
        return {Outcome::Lost, std::nullopt};
    const ThreadName name(m_destination.threadName());
    Response response;
    {
        const TrackedStage running(m_compiled, m_message, ChannelWork::Kind::Sending,
                                   Timings::Stage::Sending);
        response = attempt(**properties);
    }
    if (mayRepeat(response) && halted())
        return {Outcome::Lost, std::nullopt};
    return endSent(std::move(response));
}

Result<void> DestinationProcessor::waitBeforeSending(const PropertyTree &properties)
{
    const DestinationConnector &connector = m_destination.connector();
    if (connector.discards(properties))
        return {};
    storeSendInProgress();
    if (!connector.onlyRoutes())
        return m_pending.waitForAll();
    RETURN_IF_ERROR(m_pending.waitUntilWritten());
    if (m_processing.trail->defersSync) // The target will not sync what it stores.
        m_pending.followOthers();
    return {};
}

// Records before a send that the message may have arrived. Suppose that the engine dies while the
// receiver accepts the message, and the receiver then refuses the retry as a duplicate. Without
// this record, the message would be given up as not delivered. The attempt's real result replaces
// the record.
void DestinationProcessor::storeSendInProgress()
{
    if (m_retrySettings.giveUpAfter == 0 || m_message.sendResult >= SendResult::MayHaveArrived)
        return;
    ConnectorMessage inProgress = m_message;
    inProgress.sendResult = SendResult::MayHaveArrived;
    WriteBatch batch = newBatch();
    batch.updateSend(inProgress);
    m_pending.submit(std::move(batch), m_processing.durability);
}

ScriptContext DestinationProcessor::newScriptContext()
{
    ScriptContext context = scriptContext(m_compiled, m_message, m_processing, m_pending);
    context.abandonment = &m_abandonment;
    return context;
}

FilterTransformer::Verdict DestinationProcessor::transform()
{
    const TrackedStage running(m_compiled, m_message, ChannelWork::Kind::Transformer,
                               Timings::Stage::Transformer);
    ScriptContext context = newScriptContext();
    const auto verdict = m_destination.filterTransformer().run(
        m_message, context, m_processing.storage, *m_compiled.timings,
        [this] { return sourcesAtDestination(m_compiled, m_processing, m_message); });
    fillMetaDataColumns(m_message, m_compiled.config.metaDataColumns, sharedMaps(m_compiled));
    m_isTransformed = true;
    return verdict;
}

// Records which configuration produced the Sent content, so that the user can be warned of later
// edits before that content is sent again.
void DestinationProcessor::recordInputs()
{
    if (!m_processing.storage.storeSent)
        return;

    RunRecord &run = editRun(m_message);
    // Reprocessing restores the maps from before the first attempt, so only those are checked.
    if (m_message.sendAttempts == 0) {
        run.hasInexactMapsAtSend |= !survivesStorage(m_message.connectorMap)
            || !survivesStorage(m_message.channelMap) || !survivesStorage(m_message.responseMap);
    }
    run.addressDigest = m_destination.properties().addressDigest();

    // With Regenerate Template, a queue can apply a new revision's template to the output of an old
    // revision's transformer. The content then matches neither revision.
    if (run.inputs != m_compiled.inputs.digest())
        run.inputs.clear();
}

// A repair that repeats the send starts from this state, and not from what the failed send has
// left.
void DestinationProcessor::rememberStateBeforeSend()
{
    if (!m_beforeSend) {
        m_beforeSend = {m_message.connectorMap, m_message.channelMap,
                        m_message.responseMap,  runOf(m_message).addedAttachments,
                        m_message.doubt,        m_message.routes};
    }
}

// Discards the count of this attempt's router calls, so that retries do not add up. The calls of
// the transformer stay counted.
void DestinationProcessor::forgetRoutesOfAttempt()
{
    m_message.doubt = m_beforeSend->doubt;
    m_message.routes = m_beforeSend->routes;
}

Result<DestinationProcessor::Properties> DestinationProcessor::build()
{
    const CrashCount::Scope work(m_processing.trail->crashCount, CrashCount::Scope::Work);
    recordInputs();

    const OutgoingProperties &outgoing = m_destination.properties();
    Diagnostics warnings;
    const Result<Properties> properties = outgoing.render({&m_message, sharedMaps(m_compiled)},
                                                          warnings, m_unsetCredentials);
    if (!properties)
        return properties;
    for (const Diagnostic &warning : std::as_const(warnings))
        m_message.addWarning(warning);
    if (m_processing.storage.storeSent && outgoing.hasVariableServer()) {
        editRun(m_message).credentialsDigest = m_compiled.inputs.digestOf(
            outgoing.credentialsIn(**properties));
    }

    const auto toSent = [&outgoing, rendered = *properties] {
        return Content{outgoing.toSent(*rendered), {}};
    };
    // The deferred function refers to the destination. A queued message may still exist after the
    // destination is destroyed, so its Sent content is built now.
    m_isBuilt = m_processing.storage.storeSent || m_settings.queueEnabled;
    if (m_isBuilt)
        m_message.sent = toSent();
    else
        m_message.deferredSent = std::make_shared<const std::function<Content()>>(toSent);
    return properties;
}

Result<DestinationProcessor::Properties> DestinationProcessor::restore(const QByteArray &sent)
{
    QStringList unsetCredentials;
    ASSIGN_OR_RETURN(PropertyTree properties,
                     m_destination.properties().fromSent(sent, {&m_message, sharedMaps(m_compiled)},
                                                         unsetCredentials));
    m_unsetCredentials = unsetCredentials;
    return std::make_shared<const PropertyTree>(std::move(properties));
}

OutgoingMessage DestinationProcessor::outgoing(const PropertyTree &properties)
{
    OutgoingMessage outgoing;
    outgoing.properties = &properties;
    outgoing.message = &m_message;
    outgoing.isStored = m_processing.storage.enabled;
    outgoing.durability = m_processing.outputDurability;
    outgoing.trail = m_processing.trail;
    outgoing.advise = [this](const RetryAdvice &advice) { m_advice = advice; };
    outgoing.noteOrigin = [this](const QString &origin) {
        if (m_compiled.execution != Execution::Preview)
            m_responseOrigin = origin;
    };
    outgoing.scriptScope = [this] {
        if (m_processing.storage.storeSent)
            editRun(m_message).sendsByScript = true;
        m_simulatedCalls.emplace();
        ScriptContext context = newScriptContext();
        context.listSimulatedCall = [this](const QByteArray &call) {
            Budget::charge(call.size());
            *m_simulatedCalls += m_simulatedCalls->isEmpty() ? call : QByteArray("\n\n" + call);
        };
        return context;
    };
    return outgoing;
}

// Sends from a chain, retrying up to the destination's Retry Count.
Response DestinationProcessor::send(Properties properties)
{
    const TrackedStage running(m_compiled, m_message, ChannelWork::Kind::Sending,
                               Timings::Stage::Sending);
    const ThreadName name(m_destination.threadName());
    for (int left = m_settings.retryCount;; --left) {
        Response response = attempt(*properties);
        const bool isLeftToQueue = response.status == MessageStatus::Queued
            && (hasUsedUpRefusals() || runOf(m_message).retryAfterMillis > 0);
        if (!mayRepeat(response) || left <= 0 || isLeftToQueue)
            return response;

        const bool isPreview = m_compiled.execution == Execution::Preview;
        const bool goesOn = isPreview ? !halted() : m_destination.waitForRetry(m_processing.stop);
        if (!goesOn)
            return response;

        ConnectorMessage failed = m_message;
        failed.status = response.status;
        failed.response = response;
        failed.setError(ErrorKind::Processing, response.error, response.errorLocation);
        recordRetry(failed);

        if (m_unsetCredentials.isEmpty())
            continue;
        if (const auto current = restore(m_destination.properties().toSent(*properties)))
            properties = *current;
    }
}

Response DestinationProcessor::sendWithAttachments(const PropertyTree &properties)
{
    // Without a queue nothing would try again, so the message waits for the database here.
    const auto readStore = [this](const auto &read) {
        return m_settings.queueEnabled ? read()
                                       : m_compiled.storeOutage->outlast(m_processing.stop, read);
    };
    m_wasSendable = false;
    Reattacher reattacher(m_compiled, m_processing.storage, m_message);
    const auto whole = readStore(
        [&] { return m_destination.withAttachments(reattacher, properties); });
    if (!whole)
        return reattachFailure(whole.error());

    // The connector invokes the callbacks below during the send. An error that they store in these
    // variables overrides the connector's response.
    Result<void> allowed;
    Result<void> reattached;
    OutgoingMessage message = outgoing(*whole ? **whole : properties);
    message.warn = [this, &allowed](const Diagnostic &warning) {
        m_message.addWarning(warning);
        if (allowed)
            allowed = m_compiled.warningPolicy.check({warning});
        return allowed;
    };
    const auto warnIfSet = [&message](const std::optional<Diagnostic> &warning) {
        return warning ? message.warn(*warning) : Result<void>();
    };
    message.reattach = [&](const QByteArray &text) -> Result<QByteArray> {
        const Reattach what = m_settings.reattachAttachments ? Reattach::Contents
                                                             : Reattach::AbsoluteTokens;
        Result<QByteArray> content = readStore(
            [&] { return reattacher.replaceTokens(text, what); });
        if (!content)
            reattached = content.error();
        RETURN_IF_ERROR(warnIfSet(reattacher.warning()));
        return content;
    };
    message.splitAtAttachments = [&reattacher](const QByteArray &text) {
        return Result<std::vector<Attachment>>(reattacher.split(text));
    };

    allowed = warnIfSet(reattacher.warning());
    for (const Diagnostic &warning :
         checkOutgoing(m_compiled, m_processing, m_destination, m_message, *message.properties))
        allowed = message.warn(warning);
    Response sent;
    if (allowed)
        sent = m_destination.connector().send(message, m_processing.stop);

    if (!allowed)
        return warningFailure(allowed.error());
    if (!reattached)
        return reattachFailure(reattached.error());
    m_wasSendable = true;
    return sent;
}

// A restart empties the global maps, where channels keep their access tokens. Until the token is
// set again, the receiver refuses even valid messages, so these stay queued.
Response DestinationProcessor::attempt(const PropertyTree &properties)
{
    m_advice = {};
    m_responseOrigin.clear();
    m_message.warnings.removeIf(
        [](const Diagnostic &each) { return each.is("unset-credential"_code); });
    const MessageStatus failed = m_settings.queueEnabled ? MessageStatus::Queued
                                                         : MessageStatus::Error;
    std::optional<Diagnostic> warning;
    if (!m_unsetCredentials.isEmpty()) {
        warning = diagnostic("unset-credential"_code, {m_unsetCredentials.first()});
        m_message.addWarning(*warning);
        if (const auto allowed = m_compiled.warningPolicy.check({*warning}); !allowed) {
            const QString &reason = allowed.error().message;
            publishError(m_compiled, m_message, ErrorEventType::DestinationConnector, reason);
            return {failed, {}, reason, reason};
        }
    }

    Response response = sendAndValidate(properties);
    const bool wasAccepted = response.status == MessageStatus::Sent
        || (m_wasDelivered && response.retry == SendRetry::Never);
    if (warning && m_wasSendable && !wasAccepted) {
        explainFailure(response, warning->text());
        response.status = failed;
        if (m_settings.queueEnabled && response.retry == SendRetry::Never)
            response.retry = SendRetry::WithBackoff;
    }
    if (response.status == MessageStatus::Queued && response.retry == SendRetry::WithBackoff)
        explainFailure(
            response, u"The peer may have the message, so the retry interval doubles each time."_s);

    const bool isOrdinaryFailure = response.status == MessageStatus::Queued
        && response.retry == SendRetry::Allowed && m_unsetCredentials.isEmpty();
    m_advice.refusesMessage &= isOrdinaryFailure && m_retrySettings.giveUpAfter > 0;
    recordAdvice();
    return response;
}

void DestinationProcessor::recordAdvice()
{
    if (m_advice.refusesMessage && runOf(m_message).refusals < INT_MAX)
        ++editRun(m_message).refusals;
    const int pause = int(
        std::min<qint64>(m_advice.retryAfter.count(), m_retrySettings.longestIntervalMillis));
    if (pause != runOf(m_message).retryAfterMillis)
        editRun(m_message).retryAfterMillis = pause;
}

// The next attempt replaces the error. This is stored with each failure, and not with the success,
// so that the count and the first time outlast a restart.
void DestinationProcessor::recordRetry(const ConnectorMessage &failed)
{
    if (!m_processing.storage.enabled)
        return;
    recordRetriedAttempt(m_message, failed);
    m_hasNewRetry = true;
}

// A message is given up only if its latest attempt was refused. So it is never given up during an
// outage, however often it was refused before.
bool DestinationProcessor::hasUsedUpRefusals() const
{
    return m_advice.refusesMessage && runOf(m_message).refusals >= m_retrySettings.giveUpAfter;
}

// Called after the response transformer, which may turn a refusal such as HTTP 409 into a success.
void DestinationProcessor::applyGiveUpRule(Response &response)
{
    if (m_retrySettings.giveUpAfter == 0)
        return;

    // The send has happened, so neither a halt nor an exhausted Budget may interrupt the following
    // writes.
    const Budget::Suspension suspension;
    GiveUpLimit &limit = m_destination.queue()->giveUpLimit();
    if (response.status == MessageStatus::Sent)
        // If the reset fails, the queue merely stops giving up on messages earlier than it should.
        (void)limit.reset(*m_compiled.store);
    if (response.status != MessageStatus::Queued || !hasUsedUpRefusals())
        return;

    // A reprocessed message is likely to be refused again, so it does not count toward the
    // GiveUpLimit. But if the limit is reached and the message has kept its queue position, it
    // stays queued like the rest of the backlog.
    const bool counts = runOf(m_message).replaces.empty();
    const bool staysQueued = counts ? !limit.admit(m_message.messageId, *m_compiled.store)
                                    : limit.isReached() && keptPlaceOf(m_message);
    if (staysQueued)
        return;

    const int refusals = runOf(m_message).refusals;
    response.status = MessageStatus::Error;
    if (response.error.isEmpty())
        response.error = response.statusMessage;
    response.error += givenUpLeadIn
        + (refusals == 1 ? u"1 refusal."_s : u"%1 refusals."_s.arg(refusals));
    if (counts && limit.isReached()) {
        Log::warning("channel", u"Three messages in a row were given up, so the queue holds"_s,
                     {{"channel", m_compiled.config.name},
                      {"connector", QString::number(m_message.metaDataId)}});
    }
}

Response DestinationProcessor::sendAndValidate(const PropertyTree &properties)
{
    const Budget::Scope budgetScope;
    rememberStateBeforeSend();
    forgetRoutesOfAttempt();
    ++m_message.sendAttempts;
    m_message.sendDate = QDateTime::currentMSecsSinceEpoch();

    // Assume that the message may arrive, in case its budget ends the send before there is a
    // result.
    const SendResult earlier = m_message.sendResult;
    m_message.sendResult = std::max(earlier, SendResult::MayHaveArrived);
    Response response = sendWithAttachments(properties);
    m_wasDelivered = response.status == MessageStatus::Sent;
    m_routing = response.routing;
    Budget::addInput(response.message.size());
    if (response.status != MessageStatus::Sent && !response.error.isEmpty() && !halted())
        publishError(m_compiled, m_message, ErrorEventType::DestinationConnector, response.error);
    if (response.check == ResponseCheck::Validate && response.status == MessageStatus::Sent)
        response = validate(std::move(response));

    // After an ignored NACK the status stays SENT, as in OIE. A NACK from another channel is not
    // evaluated, because the routed message's own outcome is more precise.
    const bool isFromChannel = m_destination.connector().onlyRoutes()
        || m_message.routes > m_beforeSend->routes;
    const std::optional<SendResult> ignored = isFromChannel
        ? std::nullopt
        : resultOfIgnoredNack(m_destination, m_message, response);
    if (ignored)
        m_message.addUnconfirmedReason(UnconfirmedReason::IgnoredNack);
    m_message.sendResult = std::max(earlier, ignored.value_or(response.sendResult()));
    m_resultBeforeDiscarding.reset();
    if (m_destination.connector().discards(properties))
        m_resultBeforeDiscarding = earlier;
    if (response.status == MessageStatus::Sent && mayHaveDuplicated(m_message, earlier, m_settings)
        && !m_resultBeforeDiscarding && !m_destination.connector().onlyReads(properties))
        m_message.addWarning(diagnostic("possible-duplicate/retry"_code));

    normalizeStatus(response, m_settings.queueEnabled);
    if (response.status == MessageStatus::Sent && hasUndecodableBytes(response.message))
        m_message.addWarning(diagnostic("damaged-response/bytes"_code));
    m_message.responseDate = QDateTime::currentMSecsSinceEpoch();
    return response;
}

Response DestinationProcessor::validate(Response response)
{
    // This takes linear time. Interrupting it would make recovery send the message again.
    const Budget::Suspension suspension;
    const CrashCount::Scope work(m_processing.trail->crashCount, CrashCount::Scope::Work);
    TemplateSeries templates({&m_message, sharedMaps(m_compiled)});
    response = m_destination.responseTransformer().inbound().validateResponse(
        std::move(response), m_message.encoded ? m_message.encoded->data : QByteArray(),
        [this](const QString &key) {
            return m_message.connectorMap.contains(key) ? m_message.connectorMap.value(key)
                                                        : m_message.channelMap.value(key);
        },
        std::bind_front(&TemplateSeries::expand, &templates));

    if (templates.error()) {
        response.status = MessageStatus::Error;
        response.statusMessage = u"The message was sent, but its response cannot be validated"_s;
        response.error = response.statusMessage + u". "_s + templates.error()->message;
        response.retry = SendRetry::Never;
        response.failure = SendResult::MayHaveArrived;
    }

    // A channel that answers with an error may have passed the message to some destinations.
    if (m_destination.connector().onlyRoutes())
        response.failure = SendResult::MayHaveArrived;
    if (response.status != MessageStatus::Sent)
        publishError(m_compiled, m_message, ErrorEventType::ResponseValidation,
                     response.error.isEmpty() ? response.statusMessage : response.error);
    return response;
}

// Queues the message without attempting to send it.
DestinationProcessor::Processed DestinationProcessor::queueUnsent()
{
    m_message.status = MessageStatus::Queued;
    m_message.responseMap.insert(
        responseMapKey(m_message.metaDataId),
        Response{MessageStatus::Queued, {}, u"Message queued successfully"_s, u""_s});

    WriteBatch batch = newBatch();
    storeBuilt(batch);
    batch.storeMaps(m_message);
    if (m_retrySettings.giveUpAfter > 0 && m_settings.sendFirst)
        batch.updateSend(m_message); // Undoes storeSendInProgress().
    storeStatus(batch);
    enqueueWhenCommitted(batch, DestinationQueue::Origin::NotTried);
    return {Outcome::Done, std::move(batch)};
}

DestinationProcessor::Processed DestinationProcessor::endWithoutSend(
    FilterTransformer::Verdict verdict)
{
    const bool rejected = verdict == FilterTransformer::Verdict::Rejected;
    m_message.status = rejected ? MessageStatus::Filtered : MessageStatus::Error;
    const QString reason = rejected
        ? u"Message has been filtered"_s
        : u"Error converting message or evaluating filter/transformer"_s;
    m_message.responseMap.insert(responseMapKey(m_message.metaDataId),
                                 Response{m_message.status, {}, reason, u""_s});

    keepFailureIfFiltered(m_message);
    if (m_message.status == MessageStatus::Error)
        logFailure(m_compiled, m_message, m_message.processingError);

    WriteBatch batch = newBatch();
    storeBuilt(batch);
    batch.storeErrors(m_message);
    batch.storeMaps(m_message);
    storeStatus(batch);
    return {rejected ? Outcome::Done : Outcome::Stop, std::move(batch)};
}

// Ends the chain too, because the next destination would inherit incomplete content and maps.
DestinationProcessor::Processed DestinationProcessor::endUnsendable(const QString &reason)
{
    m_message.status = MessageStatus::Error;
    m_message.setError(ErrorKind::Processing, reason);
    logFailure(m_compiled, m_message, reason);
    publishError(m_compiled, m_message, ErrorEventType::DestinationConnector, reason);

    WriteBatch batch = newBatch();
    batch.storeErrors(m_message);
    storeStatus(batch);
    return {Outcome::Stop, std::move(batch)};
}

// Fails the message because the connector's properties could not be prepared for it. As after a
// failed send, the chain continues.
DestinationProcessor::Processed DestinationProcessor::endRefused(const QString &reason)
{
    m_message.responseMap.insert(responseMapKey(m_message.metaDataId),
                                 Response{MessageStatus::Error, {}, reason, reason});
    std::optional<WriteBatch> batch = endUnsendable(reason).last;
    storeBuilt(*batch);
    batch->storeMaps(m_message);
    return {Outcome::Done, std::move(batch)};
}

// Records why a queued message must wait for the user. The response transformer does not run.
DestinationProcessor::Processed DestinationProcessor::keepQueued(const QString &reason)
{
    m_message.setError(ErrorKind::Processing, reason);
    ConnectorMessage failed = m_message;
    failed.sendDate = QDateTime::currentMSecsSinceEpoch();
    recordRetry(failed);
    m_compiled.host->connectionChanged(m_compiled.config.id, m_message.metaDataId,
                                       ConnectionState::Failure, reason);
    publishError(m_compiled, m_message, ErrorEventType::DestinationConnector, reason);

    WriteBatch batch = newBatch();
    batch.storeErrors(m_message);
    storeStatus(batch);
    return {Outcome::Done, std::move(batch)};
}

// Puts the calls of the last attempt into Sent, in place of those of an earlier one.
void DestinationProcessor::listSimulatedCalls()
{
    if (!m_simulatedCalls || !m_message.sent)
        return;
    if (m_simulatedCalls->isEmpty() && !m_message.sent->data.contains(simulatedCallsKey))
        return;
    Result<PropertyTree> sent = readSentContent(m_message.sent->data);
    if (!sent)
        return;

    std::erase_if(sent->children,
                  [](const PropertyTree &child) { return child.name == simulatedCallsKey; });
    if (!m_simulatedCalls->isEmpty())
        sent->set(simulatedCallsKey, *m_simulatedCalls);
    m_message.sent->data = writeProperties(*sent);
    m_isBuilt = true;
}

// Stores the Sent and Response content. If a response transformer follows, PENDING is committed
// first, so that a crash repeats only the transformer and not the send.
DestinationProcessor::Processed DestinationProcessor::endSent(Response response)
{
    m_message.response = response;
    m_message.responseDataType = m_destination.responseTransformer().inbound().name();
    listSimulatedCalls();

    WriteBatch batch = newBatch();
    storeBuilt(batch);
    storeWarnings(batch);
    storeUnconfirmedReason(batch);
    batch.updateSend(m_message);
    if (m_processing.storage.storeResponse)
        batch.storeContent(m_message, ContentType::Response,
                           withOrigin(response, m_responseOrigin).toStored(),
                           m_message.responseDataType);

    if (m_destination.responseTransformer().isActiveFor(response)) {
        m_message.status = MessageStatus::Pending;
        batch.storeMaps(m_message);
        storeStatus(batch);
        m_stored = MessageStatus::Pending;
        batch.setTransaction(m_stage == Stage::Queue ? Transaction::QueuedPending
                                                     : Transaction::Pending);
        m_pending.submit(std::move(batch), m_processing.durability);
        batch = newBatch();
    }
    return endTransformed(std::move(response), std::move(batch));
}

// Finishes a PENDING message from its stored response.
DestinationProcessor::Processed DestinationProcessor::finishPending()
{
    // The storage mode in effect when the message was sent did not keep responses.
    if (!m_message.response) {
        m_message.status = MessageStatus::Error;
        m_message.setError(
            ErrorKind::Response,
            u"The message was sent, but its response was not stored and cannot be processed."_s);
        logFailure(m_compiled, m_message, m_message.responseError);

        WriteBatch batch = newBatch();
        batch.storeErrors(m_message);
        storeStatus(batch);
        return {Outcome::Done, std::move(batch)};
    }

    rememberStateBeforeSend();
    Response response = *m_message.response;
    // Queuing may have been disabled since the message was sent.
    normalizeStatus(response, m_settings.queueEnabled);
    return endTransformed(std::move(response), newBatch());
}

// Runs the response transformer, if active, and stores the final status.
DestinationProcessor::Processed DestinationProcessor::endTransformed(Response response,
                                                                     WriteBatch batch)
{
    const FilterTransformer &transformer = m_destination.responseTransformer();
    const QString sendError = response.error;
    const bool wasAccepted = response.status == MessageStatus::Sent;
    auto verdict = FilterTransformer::Verdict::Accepted;
    if (transformer.isActiveFor(response)) {
        verdict = transformResponse(response);
        if (verdict == FilterTransformer::Verdict::Failed && isInterrupted())
            return {Outcome::Lost, std::nullopt}; // the row stays PENDING
    } else if (auto adjusted = transformer.adjustResponse(response)) {
        response.message = *adjusted;
        m_message.processedResponse = response;
        m_message.processedResponseDataType = transformer.outbound().name();
    }

    // The receiver may have confirmed the message, and the steps that would say so were skipped.
    const bool needsJudging = response.status == MessageStatus::Error
        && response.retry == SendRetry::Never && m_message.sendResult == SendResult::MayHaveArrived;
    if (needsJudging && transformer.isActive() && !transformer.isActiveFor(response)) {
        response.error +=
            u"\nThe response transformer did not run, because the response is empty and its "
            "inbound data type is not Raw."_s;
    }

    if (m_message.responseTransformed)
        batch.storeContent(m_message, ContentType::ResponseTransformed,
                           m_message.responseTransformed->data,
                           m_message.responseTransformed->dataType);
    if (m_message.processedResponse)
        batch.storeContent(m_message, ContentType::ProcessedResponse,
                           m_message.processedResponse->toStored(),
                           m_message.processedResponseDataType);

    if (verdict == FilterTransformer::Verdict::Failed) {
        // Maps and columns keep their previous values.
        m_message.setError(ErrorKind::Processing, sendError, response.errorLocation);
    } else {
        applyGiveUpRule(response);
        m_message.setError(ErrorKind::Processing, response.error,
                           response.error == sendError ? response.errorLocation : SourceLocation());
        m_message.responseMap.insert(responseMapKey(m_message.metaDataId), response);

        // A response transformer that fails the message on purpose may have found a refusal in the
        // response, or may report a problem of its own.
        if (wasAccepted && response.status != MessageStatus::Sent)
            m_message.sendResult = std::min(m_message.sendResult, SendResult::MayHaveArrived);
        if (isLeftToTarget(response))
            m_message.sendResult = SendResult::Routed;
        // The status stays SENT, as in OIE, so only the result can tell that nothing has left.
        if (m_resultBeforeDiscarding && response.status == MessageStatus::Sent) {
            m_message.sendResult = *m_resultBeforeDiscarding;
            batch.updateSend(m_message);
        }

        const QByteArray columnsBefore = mapToStored(m_message.metaData);
        fillMetaDataColumns(m_message, m_compiled.config.metaDataColumns, sharedMaps(m_compiled));
        if (mapToStored(m_message.metaData) != columnsBefore)
            batch.storeMetaData(m_message);
        batch.storeMaps(m_message);
    }

    batch.storeErrors(m_message);
    m_message.status = response.status;
    if (m_message.status == MessageStatus::Queued && m_beforeSend)
        forgetRoutesOfAttempt();
    if (m_message.status == MessageStatus::Sent
        && m_message.doubt == UnconfirmedReason::IgnoredNack)
        m_message.addWarning(diagnostic("ignored-nack"_code));

    if (m_message.status == MessageStatus::Queued)
        recordRetry(m_message);
    logOutcome(response);
    storeStatus(batch);
    if (m_message.status == MessageStatus::Queued && m_stage == Stage::Chain)
        enqueueWhenCommitted(batch, DestinationQueue::Origin::Tried);
    return {Outcome::Done, std::move(batch)};
}

// Returns whether the outcome is decided by the channel that the message was routed to. An error
// response is left to that channel only if it has stored a failure that can be reprocessed there.
bool DestinationProcessor::isLeftToTarget(const Response &response) const
{
    if (response.status == MessageStatus::Sent)
        return m_routing == Routing::Stored || m_routing == Routing::StoredFailure;
    return response.status == MessageStatus::Error && m_routing == Routing::StoredFailure
        && m_message.responseError.isEmpty();
}

// Of a message that keeps being retried, logs only the first failure and the end.
void DestinationProcessor::logOutcome(const Response &response) const
{
    QString error = m_message.responseError;
    for (const QString &text : {m_message.processingError, response.statusMessage}) {
        if (error.isEmpty())
            error = text;
    }
    if (m_message.status == MessageStatus::Error)
        logFailure(m_compiled, m_message, error);
    else if (m_message.status == MessageStatus::Queued
             && (m_stage == Stage::Chain || m_message.sendAttempts == 1))
        logQueued(m_compiled, m_message, error);
    else if (m_message.status == MessageStatus::Sent && m_stage == Stage::Queue
             && m_message.retried)
        logRecovered(m_compiled, m_message);
}

FilterTransformer::Verdict DestinationProcessor::transformResponse(Response &response)
{
    const TrackedStage running(m_compiled, m_message, ChannelWork::Kind::ResponseTransformer,
                               Timings::Stage::ResponseTransformer);
    const ConnectorMessage before = m_message; // To restore the maps if the transformer fails.
    ScriptContext context = newScriptContext();
    if (m_destination.responseTransformer().runOnResponse(m_message, response, context,
                                                          *m_compiled.timings)
        == FilterTransformer::Verdict::Failed) {
        m_message.connectorMap = before.connectorMap;
        m_message.channelMap = before.channelMap;
        m_message.responseMap = before.responseMap;
        return FilterTransformer::Verdict::Failed;
    }

    if (const QString reason = normalizeStatus(response, m_settings.queueEnabled);
        !reason.isEmpty())
        m_message.setError(ErrorKind::Response, reason);
    m_message.processedResponse = response;
    m_message.processedResponseDataType = m_destination.responseTransformer().outbound().name();
    return FilterTransformer::Verdict::Accepted;
}

WriteBatch DestinationProcessor::newBatch() const
{
    return WriteBatch(m_compiled.config.id, m_processing.storage,
                      m_stage == Stage::Queue ? Transaction::Queued : Transaction::Destination);
}

void DestinationProcessor::storeBuilt(WriteBatch &batch) const
{
    if (m_isTransformed) {
        batch.storeMetaData(m_message);
        if (m_message.transformed)
            batch.storeContent(m_message, ContentType::Transformed, m_message.transformed->data,
                               m_message.transformed->dataType);
        if (m_message.encoded)
            batch.storeContent(m_message, ContentType::Encoded, m_message.encoded->data,
                               m_message.encoded->dataType);
    }
    if (m_isBuilt)
        batch.storeContent(m_message, ContentType::Sent, m_message.sent->data);
}

// Completes the RunRecord, which is stored with the status.
void DestinationProcessor::storeStatus(WriteBatch &batch)
{
    if (m_processing.storage.storeMaps) {
        recordInexactMaps(m_message);

        const bool hasSendFailed = m_beforeSend
            && (m_message.status == MessageStatus::Error
                || m_message.status == MessageStatus::Queued);
        if (hasSendFailed && m_destination.responseTransformer().isActive()
            && !runOf(m_message).beforeSend)
            editRun(m_message).beforeSend = m_beforeSend;

        const bool endsChain = std::ranges::any_of(m_compiled.chains, [this](const Chain &chain) {
            return chain.destinations.back() == &m_destination;
        });
        if (m_message.status == MessageStatus::Queued && !endsChain && !runOf(m_message).handedOn)
            editRun(m_message).handedOn = m_message.channelMap;
    }
    if (std::exchange(m_hasNewRetry, false))
        batch.storeEarlierAttempts(m_message);
    batch.updateStatus(m_message, m_stored);
}

void DestinationProcessor::storeWarnings(WriteBatch &batch)
{
    // "Remove content on completion" keeps the warnings, so strip their confidential arguments.
    // Even a file name can identify a patient.
    if (m_compiled.config.removeContentOnCompletion)
        std::ranges::transform(m_message.warnings, m_message.warnings.begin(),
                               &Diagnostic::withoutConfidential);
    m_compiled.warningPolicy.removeSilenced(m_message.warnings, m_storedWarnings);
    if (m_message.warnings == m_storedWarnings)
        return;

    // A user may have reopened a warning since the queue has loaded the message. Storing it as
    // resolved would hide it, so all are stored as open.
    m_message.resolvedWarnings.clear();
    batch.storeWarnings(m_message);
    reportWarnings(m_compiled, m_message, std::exchange(m_storedWarnings, m_message.warnings));
}

void DestinationProcessor::storeUnconfirmedReason(WriteBatch &batch)
{
    const ReasonAndRoutes current(m_message.doubt, m_message.routes);
    if (std::exchange(m_storedReasonAndRoutes, current) != current)
        batch.updateUnconfirmedReason(m_message);
}

void DestinationProcessor::enqueueWhenCommitted(WriteBatch &batch, DestinationQueue::Origin origin)
{
    // A repaired message joins the end of the queue, unless it replaces one that was waiting. A
    // message that recovery has found PENDING already has a position there.
    if (const std::optional<QueuePlace> kept = keptPlaceOf(m_message)) {
        if (*kept != m_message.placeInQueue())
            m_message.queuePlace = kept;
        batch.storeQueuePlace(m_message);
    } else if (isBeingRepaired(m_message) && !m_message.queuePlace) {
        m_message.queuePlace = m_destination.queue()->buffer().reservePlaceAtEnd(
            m_message.messageId);
        batch.storeQueuePlace(m_message);
    }
    batch.whenCommitted([queue = m_destination.queue(), message = m_message, origin] {
        queue->add(message, origin);
    });
}

DestinationQueue::Outcome attemptQueued(const CompiledChannel &compiled, Destination &destination,
                                        ConnectorMessage &message, std::stop_token halted,
                                        std::shared_ptr<CrashCount> crashCount)
{
    ProcessingContext processing;
    processing.trail = std::make_shared<MessageTrail>(
        MessageTrail{.channelId = compiled.config.id,
                     .halted = halted,
                     .crashCount = std::move(crashCount),
                     .defersSync = compiled.storage.durable});
    processing.messageId = message.messageId;
    processing.lateWarnings = compiled.lateWarnings->of(processing.messageId);
    processing.stop = std::move(halted);
    processing.storage = compiled.storage;
    processing.mayBeProcessed = true;
    processing.durability = compiled.storage.durable ? Durability::Durable : Durability::Relaxed;

    PendingCommits pending(compiled, processing.stop);
    // One sync before the send covers both this message and the result of the previous one.
    if (compiled.storage.durable)
        pending.followOthers();

    const SendResult earlier = message.sendResult;
    auto processed =
        DestinationProcessor(compiled, destination, message, processing, pending).retry();
    const bool marksSendInProgress = destination.queue()->retrySettings().giveUpAfter > 0;
    const bool isResultOutdated = message.sendResult != earlier || marksSendInProgress;
    if (!processed.last && isResultOutdated) { // A halt has interrupted the send.
        processed.last.emplace(compiled.config.id, compiled.storage, Transaction::Queued);
        processed.last->updateSend(message);
    }
    if (processed.last)
        pending.submit(std::move(*processed.last), processing.durability);

    const auto settled = pending.waitUntilWritten();
    if (processed.outcome == DestinationProcessor::Outcome::Lost
        || (!settled && processing.stop.stop_requested()))
        return DestinationQueue::Outcome::Halted;
    if (settled)
        return message.status == MessageStatus::Queued ? DestinationQueue::Outcome::Queued
                                                       : DestinationQueue::Outcome::Ended;

    const bool isGone = settled.error().code == ErrorCode::NotFound;
    Log::write(isGone ? LogLevel::Info : LogLevel::Error, "channel",
               isGone ? u"A queued message was deleted while it was being sent"_s
                      : u"The result of a queued message could not be stored"_s,
               {{"channel", compiled.config.name},
                {"message", QString::number(processing.messageId)},
                {"connector", QString::number(message.metaDataId)},
                Log::reason(settled.error())});
    if (isGone)
        return DestinationQueue::Outcome::Gone;
    if (message.status == MessageStatus::Queued)
        return DestinationQueue::Outcome::Queued;
    return storeStatusOnly(compiled, message, processing);
}

} // namespace millrace
