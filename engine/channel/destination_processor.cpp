// SPDX-License-Identifier: GPL-3.0-or-later
// The functions are in the order of the steps, which are numbered as in ARCHITECTURE.md.
#include "engine/channel/destination_processor.h"

#include "engine/base/budget.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/channel/content_removal.h"
#include "engine/channel/faults/crash_counts.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/hosting/connector_host.h"
#include "engine/channel/isolation/simulated_destination.h"
#include "engine/channel/metadata_columns.h"
#include "engine/channel/queue/credential_guard.h"
#include "engine/channel/queue/queue_correction.h"
#include "engine/channel/reprocessing/stored_content.h"
#include "engine/channel/reprocessing/takeover.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/warnings/kept_bytes_check.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel/warnings/recorded_failure.h"
#include "engine/channel/warnings/send_checks.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/datatype/delimited/delimited_properties.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/message/run_record.h"
#include "engine/model/testing/outside_call.h"

#include <QDateTime>

#include <algorithm>

namespace millrace {

namespace {

bool mayRepeat(const Response &response)
{
    return response.status != MessageStatus::Sent && response.retry != SendRetry::Never;
}

bool isBeingRepaired(const ConnectorMessage &message)
{
    return !runOf(message).takenOver.empty();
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

ReceivedInput receivedInputOf(const CompiledChannel &compiled, const ProcessingContext &processing,
                              const ConnectorMessage &message)
{
    ReceivedInput input{sourcesAtDestination(compiled, processing, message).received.first()};
    const DataTypeConfig &type = compiled.config.source.transformer.inbound;
    if (type.name != "DELIMITED"_L1)
        return input;
    if (const Result<DelimitedProperties> delimited = DelimitedProperties::from(type.properties))
        input.columnDelimiter = delimited->reading.format.columnDelimiter;
    return input;
}

QString missingContentError(const QString &content)
{
    return u"The message cannot be sent: its %1 content is missing from the database."_s.arg(
        content);
}

} // namespace

DestinationProcessor::DestinationProcessor(const CompiledChannel &compiled,
                                           Destination &destination, ConnectorMessage &message,
                                           const ProcessingContext &processing,
                                           PendingCommits &pending)
    : m_compiled(compiled), m_destination(destination), m_settings(destination.settings()),
      m_retrySettings(destination.queue() ? destination.queue()->retrySettings() : RetrySettings()),
      m_message(message), m_processing(processing), m_pending(pending),
      m_sender(compiled, destination, message, processing, [this] { return newScriptContext(); }),
      m_stored(message.status), m_storedWarnings(message.warnings),
      m_storedReasonAndRoutes(message.doubt, message.routes)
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
    if (m_sender.hasDelivered() || m_stored == MessageStatus::Pending)
        reason.prepend(u"The message was sent, but its response cannot be processed. "_s);
    m_message.responseMap.insert(responseMapKey(m_message.metaDataId),
                                 Response{MessageStatus::Error, {}, reason, reason});
    return endUnsendable(reason);
}

// In a chain

// Steps 10 to 14 in a chain. The connector message stays RECEIVED until T3a or T3b, so after a
// crash before those, recovery transforms it and sends it again.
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
    if (transformsInQueue() && !m_destination.sendsDirectly()) {
        noteServerOfUnbuilt(m_compiled, m_destination, m_message);
        return queueUnsent();
    }

    const auto verdict = transform();
    if (verdict == FilterTransformer::Verdict::Failed && isInterrupted())
        return {Outcome::Lost, std::nullopt}; // the row stays RECEIVED
    if (verdict != FilterTransformer::Verdict::Accepted)
        return endWithoutSend(verdict);

    const Result<OutgoingContent> content = buildContent();
    if (!content)
        return endRefused(content.error().message);
    if (const Result<void> allowed = checkContent(*content); !allowed)
        return endRefused(allowed.error().message);
    return m_destination.sendsDirectly() ? sendDirectly(*content) : queueUnsent();
}

// A RECEIVED message has Sent content only if it is from StoredContentSender.
DestinationProcessor::Processed DestinationProcessor::repeatSend()
{
    if (!m_destination.sendsDirectly())
        return queueUnsent();
    const Result<OutgoingContent> content = restoreContent(m_message.sent->data);
    return content ? sendDirectly(*content) : endRefused(content.error().message);
}

DestinationProcessor::Processed DestinationProcessor::sendDirectly(const OutgoingContent &content)
{
    if (!waitBeforeSending(*content.properties))
        return {Outcome::Lost, std::nullopt};

    SendReport sent;
    {
        const Destination::DirectSend allowed(m_destination);
        if (!allowed)
            return queueUnsent();
        sent = sendWithRetries(content);
    }

    if (mayRepeat(sent.response) && halted())
        return {Outcome::Lost, std::nullopt};
    return storeResponse(std::move(sent));
}

// In a queue

// Steps 10 to 14 in a queue, as far as its settings repeat them. The connector message stays QUEUED
// until its response is stored; see attemptQueued().
DestinationProcessor::Processed DestinationProcessor::processInQueue()
{
    if (!m_message.damage.isEmpty())
        return endUnsendable(m_message.damage);

    if (!m_message.run) // See RunRecord::fromStored().
        editRun(m_message).contentCheck = ContentCheck::ChosenLevels;
    forgetEarlierAttempt();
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
    } else if (const QString reason = whyContentIsMissing(); !reason.isEmpty()) {
        return endUnsendable(reason);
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

    const Result<OutgoingContent> content = regenerates() ? buildContent()
                                                          : restoreContent(m_message.sent->data);
    if (!content && content.error().code == ErrorCode::Busy)
        return keepQueued(content.error().message);
    if (!content)
        return endRefused(content.error().message);

    // Only regenerated content is checked, because stored content was checked before it was queued.
    // Earlier warnings are skipped, so that a warning about a response does not end the retries.
    if (regenerates()) {
        if (const Result<void> allowed = checkContent(*content, earlierWarnings); !allowed)
            return endRefused(allowed.error().message);
    }

    return sendFromQueue(*content);
}

void DestinationProcessor::forgetEarlierAttempt()
{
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
}

// Returns an empty string if a queued message has what is needed to send it without transforming
// it.
QString DestinationProcessor::whyContentIsMissing() const
{
    if (m_message.sent)
        return regenerates() && !m_message.encoded ? missingContentError(u"Encoded"_s) : QString();

    if (m_message.encoded || !m_message.raw)
        return missingContentError(u"Sent"_s);
    return u"Queued message has not yet been transformed, and "
           "\"Include Filter/Transformer\" is off."_s;
}

DestinationProcessor::Processed DestinationProcessor::sendFromQueue(const OutgoingContent &content)
{
    if (!waitBeforeSending(*content.properties))
        return {Outcome::Lost, std::nullopt};

    const ThreadName name(m_destination.threadName());
    SendReport sent;
    {
        const TrackedStage running(m_compiled, m_message, ChannelWork::Kind::Sending,
                                   Timings::Stage::Sending);
        sent = sendOnce(content);
    }
    if (mayRepeat(sent.response) && halted())
        return {Outcome::Lost, std::nullopt};
    return storeResponse(std::move(sent));
}

// Transforming and sending

// Step 10. Its results are stored with those of the later steps.
FilterTransformer::Verdict DestinationProcessor::transform()
{
    const TrackedStage running(m_compiled, m_message, ChannelWork::Kind::Transformer,
                               Timings::Stage::Transformer);
    ScriptContext context = newScriptContext();
    const auto verdict = m_destination.filterTransformer().run(
        m_message, context, m_processing.storage, *m_compiled.timings);
    fillMetaDataColumns(m_message, m_compiled.config.metaDataColumns, sharedMaps(m_compiled));
    m_isTransformed = true;
    return verdict;
}

// Step 11. Fills in the templates, which gives the Sent content.
Result<OutgoingContent> DestinationProcessor::buildContent()
{
    const CrashCount::Scope work(m_processing.trail->crashCount, CrashCount::Scope::Work);
    recordInputs();

    const OutgoingProperties &outgoing = m_destination.properties();
    Diagnostics warnings;
    QStringList unsetCredentials;
    std::optional<ReceivedInput> input;
    const auto readInput = [this, &input] {
        if (!input)
            input = receivedInputOf(m_compiled, m_processing, m_message);
        return *input;
    };
    const auto properties = outgoing.render({&m_message, sharedMaps(m_compiled)}, warnings,
                                            unsetCredentials, readInput);
    if (!properties)
        return properties.error();
    for (const Diagnostic &warning : std::as_const(warnings))
        m_message.addWarning(warning);
    if (m_processing.storage.storeSent && outgoing.hasVariableServer()) {
        editRun(m_message).credentialsDigest.replace(
            0, ChannelInputs::digestBytes,
            m_compiled.inputs.digestOf(outgoing.credentialsIn(**properties)));
        RETURN_IF_ERROR(
            guardConfiguredCredentials(m_compiled, m_destination, **properties, m_message));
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
    return OutgoingContent{*properties, unsetCredentials};
}

// Fails if the content is known to be damaged. The first `skipped` warnings do not count.
Result<void> DestinationProcessor::checkContent(const OutgoingContent &content, qsizetype skipped)
{
    // A channel that discards its output is often being built, and its author needs the warnings.
    for (const Diagnostic &warning :
         checkOutgoing(m_compiled, m_processing, m_destination, m_message, *content.properties))
        m_message.addWarning(warning);
    for (const Diagnostic &warning :
         checkKeptBytes(m_compiled, m_processing, m_destination, m_message, *content.properties))
        m_message.addWarning(warning);

    const RunRecord &run = runOf(m_message);
    if (m_destination.connector().discards(*content.properties))
        return m_compiled.warningPolicy.check(run.sourceDamage, run.contentCheck);
    return m_compiled.warningPolicy.check(run.sourceDamage + m_message.warnings.mid(skipped),
                                          run.contentCheck);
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

// Takes the place of step 11 for stored Sent content, into which it puts the current credentials.
Result<OutgoingContent> DestinationProcessor::restoreContent(const QByteArray &sent)
{
    QStringList unsetCredentials;
    ASSIGN_OR_RETURN(PropertyTree properties,
                     m_destination.properties().fromSent(sent, {&m_message, sharedMaps(m_compiled)},
                                                         unsetCredentials));
    RETURN_IF_ERROR(guardConfiguredCredentials(m_compiled, m_destination, properties, m_message));
    return OutgoingContent{std::make_shared<const PropertyTree>(std::move(properties)),
                           unsetCredentials};
}

// In a durable storage mode, nothing may leave the engine before the commits that lead to it are on
// disk.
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

// Step 12. Sends from a chain, retrying up to the destination's Retry Count.
SendReport DestinationProcessor::sendWithRetries(OutgoingContent content)
{
    const TrackedStage running(m_compiled, m_message, ChannelWork::Kind::Sending,
                               Timings::Stage::Sending);
    const ThreadName name(m_destination.threadName());
    std::optional<QByteArray> simulatedCalls; // Of the last attempt that has run a script.
    for (int left = m_settings.retryCount;; --left) {
        SendReport sent = sendOnce(content);
        if (!sent.simulatedCalls)
            sent.simulatedCalls = simulatedCalls;
        simulatedCalls = sent.simulatedCalls;

        const Response &response = sent.response;
        const bool isLeftToQueue = response.status == MessageStatus::Queued
            && (hasUsedUpRefusals(sent.advice) || runOf(m_message).retryAfterMillis > 0);
        if (!mayRepeat(response) || left <= 0 || isLeftToQueue)
            return sent;

        const bool isPreview = m_compiled.execution == Execution::Preview;
        const bool goesOn = isPreview ? !halted() : m_destination.waitForRetry(m_processing.stop);
        if (!goesOn)
            return sent;

        ConnectorMessage failed = m_message;
        failed.status = response.status;
        failed.response = response;
        failed.setError(ErrorKind::Processing, response.error, response.errorLocation);
        recordRetry(failed);

        if (content.unsetCredentials.isEmpty())
            continue;
        if (const auto current = restoreContent(
                m_destination.properties().toSent(*content.properties)))
            content = *current;
    }
}

SendReport DestinationProcessor::sendOnce(const OutgoingContent &content)
{
    if (std::optional<SendReport> refused = m_sender.checkCredentials(content))
        return std::move(*refused);

    rememberStateBeforeSend();
    forgetRoutesOfAttempt();
    SendReport sent = m_sender.send(content);
    sent.advice.refusesMessage &= m_retrySettings.giveUpAfter > 0;
    recordAdvice(sent.advice);
    return sent;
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
    forgetFailuresOfSend(m_message);
}

// The response

// The end of step 12: the Sent and Response content.
DestinationProcessor::Processed DestinationProcessor::storeResponse(SendReport sent)
{
    // There is no response to transform, and a response transformer must not queue it again.
    if (sent.isDamaged) {
        Processed refused = endRefused(sent.response.error);
        refused.last->updateSend(m_message);
        return refused;
    }

    const Response &response = sent.response;
    m_message.response = response;
    m_message.responseDataType = m_destination.responseTransformer().inbound().name();
    if (sent.simulatedCalls)
        listSimulatedCalls(*sent.simulatedCalls);

    WriteBatch batch = newBatch();
    storeBuilt(batch);
    storeWarnings(batch);
    storeUnconfirmedReason(batch);
    batch.updateSend(m_message);
    if (m_processing.storage.storeResponse)
        batch.storeContent(m_message, ContentType::Response,
                           withOrigin(response, sent.responseOrigin).toStored(),
                           m_message.responseDataType);

    if (m_destination.responseTransformer().isActiveFor(response)) {
        commitAsPending(std::move(batch));
        batch = newBatch();
    }
    return finishResponse(std::move(sent), std::move(batch));
}

// Puts the calls of the last attempt into Sent, in place of those of an earlier one.
void DestinationProcessor::listSimulatedCalls(const QByteArray &calls)
{
    if (!m_message.sent)
        return;
    if (calls.isEmpty() && !m_message.sent->data.contains(simulatedCallsKey))
        return;
    Result<PropertyTree> sent = readSentContent(m_message.sent->data);
    if (!sent)
        return;

    std::erase_if(sent->children,
                  [](const PropertyTree &child) { return child.name == simulatedCallsKey; });
    if (!calls.isEmpty())
        sent->set(simulatedCallsKey, calls);
    m_message.sent->data = writeProperties(*sent);
    m_isBuilt = true;
}

// Step 13. Commits T3a: the response, with the status PENDING. After a crash, recovery then repeats
// only the response transformer, and not the send.
void DestinationProcessor::commitAsPending(WriteBatch batch)
{
    m_message.status = MessageStatus::Pending;
    batch.storeMaps(m_message);
    storeStatus(batch);
    m_stored = MessageStatus::Pending;
    batch.setTransaction(m_stage == Stage::Queue ? Transaction::QueuedPending
                                                 : Transaction::Pending);
    m_pending.submit(std::move(batch), m_processing.durability);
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
    normalizeStatus(response, m_settings);
    return finishResponse({std::move(response)}, newBatch());
}

// Runs the response transformer, if it is active, and stores its results and the maps.
DestinationProcessor::Processed DestinationProcessor::finishResponse(SendReport sent,
                                                                     WriteBatch batch)
{
    Response &response = sent.response;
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
        applyGiveUpRule(response, sent.advice);
        m_message.setError(ErrorKind::Processing, response.error,
                           response.error == sendError ? response.errorLocation : SourceLocation());
        m_message.responseMap.insert(responseMapKey(m_message.metaDataId), response);

        // A response transformer that fails the message on purpose may have found a refusal in the
        // response, or may report a problem of its own.
        if (wasAccepted && response.status != MessageStatus::Sent)
            m_message.sendResult = std::min(m_message.sendResult, SendResult::MayHaveArrived);
        if (isLeftToTarget(sent))
            m_message.sendResult = SendResult::Routed;
        // The status stays SENT, as in OIE, so only the result can tell that nothing has left.
        if (sent.resultBeforeDiscarding && response.status == MessageStatus::Sent) {
            m_message.sendResult = *sent.resultBeforeDiscarding;
            batch.updateSend(m_message);
        }

        const QByteArray columnsBefore = mapToStored(m_message.metaData);
        fillMetaDataColumns(m_message, m_compiled.config.metaDataColumns, sharedMaps(m_compiled));
        if (mapToStored(m_message.metaData) != columnsBefore)
            batch.storeMetaData(m_message);
        batch.storeMaps(m_message);
    }

    return storeFinalStatus(response, std::move(batch));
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

    if (const QString reason = normalizeStatus(response, m_settings); !reason.isEmpty())
        m_message.setError(ErrorKind::Response, reason);
    m_message.processedResponse = response;
    m_message.processedResponseDataType = m_destination.responseTransformer().outbound().name();
    return FilterTransformer::Verdict::Accepted;
}

// Returns whether the outcome is decided by the channel that the message was routed to. An error
// response is left to that channel only if it has stored a failure that can be reprocessed there.
bool DestinationProcessor::isLeftToTarget(const SendReport &sent) const
{
    if (sent.response.status == MessageStatus::Sent)
        return sent.routing == Routing::Stored || sent.routing == Routing::StoredFailure;
    return sent.response.status == MessageStatus::Error && sent.routing == Routing::StoredFailure
        && m_message.responseError.isEmpty();
}

// Step 14. Completes the batch that the caller commits as T3b, or as Tq in a queue. After that
// commit, recovery leaves this destination alone, and only its queue sends a QUEUED message.
DestinationProcessor::Processed DestinationProcessor::storeFinalStatus(const Response &response,
                                                                       WriteBatch batch)
{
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

// Ending without a send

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

// Retries and giving up

void DestinationProcessor::recordAdvice(const RetryAdvice &advice)
{
    if (advice.refusesMessage && runOf(m_message).refusals < INT_MAX)
        ++editRun(m_message).refusals;
    const int pause = int(
        std::min<qint64>(advice.retryAfter.count(), m_retrySettings.longestIntervalMillis));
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
bool DestinationProcessor::hasUsedUpRefusals(const RetryAdvice &advice) const
{
    return advice.refusesMessage && runOf(m_message).refusals >= m_retrySettings.giveUpAfter;
}

// Called after the response transformer, which may turn a refusal such as HTTP 409 into a success.
void DestinationProcessor::applyGiveUpRule(Response &response, const RetryAdvice &advice)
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
    if (response.status != MessageStatus::Queued || !hasUsedUpRefusals(advice))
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

// Shared by the steps

ScriptContext DestinationProcessor::newScriptContext()
{
    ScriptContext context = scriptContext(m_compiled, m_message, m_processing, m_pending);
    context.abandonment = &m_abandonment;
    return context;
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

    const bool hasFinished = m_message.status == MessageStatus::Sent
        || m_message.status == MessageStatus::Filtered;
    const Diagnostics causes = hasFinished
        ? m_compiled.warningPolicy.failing(m_message.warnings, WarningReach::Itself)
            + m_sender.damageInScript()
        : Diagnostics();
    if (causes.isEmpty())
        batch.updateStatus(m_message, m_stored);
    else
        storeAsFailed(m_compiled, m_message, m_stored, causes, batch);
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

} // namespace millrace
