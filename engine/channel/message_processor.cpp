// SPDX-License-Identifier: GPL-3.0-or-later
// The functions are in the order of the steps, which are numbered as in ARCHITECTURE.md.
#include "engine/channel/message_processor.h"

#include "engine/base/budget.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/base/wall_clock.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/content_removal.h"
#include "engine/channel/faults/crash_counts.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/faults/unfinished_message.h"
#include "engine/channel/metadata_columns.h"
#include "engine/channel/queue/queue_buffer.h"
#include "engine/channel/reprocessing/kept_runs.h"
#include "engine/channel/reprocessing/takeover.h"
#include "engine/channel/scripts/processing_scripts.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/channel/spi/size_limit.h"
#include "engine/channel/warnings/known_damage.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel/warnings/own_output_guard.h"
#include "engine/channel/warnings/recorded_failure.h"
#include "engine/channel/warnings/send_checks.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/message/run_record.h"
#include "engine/text/base64.h"

#include <QDateTime>
#include <QScopeGuard>

#include <algorithm>
#include <iterator>
#include <set>

namespace millrace {

namespace {

void merge(ValueMap &into, const ValueMap &from)
{
    for (auto it = from.begin(); it != from.end(); ++it)
        into.insert(it.key(), it.value());
}

bool isStreamed(const Attachment &attachment)
{
    return attachment.streamed.has_value();
}

// Tokens inside an attachment are never expanded.
bool hidesTokens(const std::vector<Attachment> &extracted, const std::vector<Attachment> &earlier)
{
    return std::ranges::any_of(earlier, [&extracted](const Attachment &attachment) {
        const QByteArray token = localAttachmentToken(attachment.id);
        return isStreamed(attachment)
            && std::ranges::any_of(extracted, [&token](const Attachment &outer) {
                   return outer.content.contains(token);
               });
    });
}

// A source that does not parse HL7 itself has not looked for a line break in a value. If a
// destination is going to, the source reports it all the same, so that the message gets one
// warning.
void warnOfLinesThatDestinationsCut(const CompiledChannel &compiled, ConnectorMessage &source)
{
    const auto isBrokenSegment = [](const Diagnostic &each) {
        return each.is("broken-segment"_code);
    };
    if (compiled.sourceFilterTransformer->parsesHl7()
        || std::ranges::any_of(source.warnings, isBrokenSegment))
        return;

    const auto parser = std::ranges::find_if(compiled.destinations, [](const auto &destination) {
        return destination->filterTransformer().parsesHl7();
    });
    if (parser == compiled.destinations.end())
        return;
    const DataType &type = (*parser)->filterTransformer().inbound();
    if (const std::optional<Diagnostic> warning = type.warningInReading(source.encoded->data))
        source.addWarning(*warning);
}

// Returns whether `row` has run a script once, which has kept the message nowhere and has not
// reached outside the engine.
bool hasOnlyAnswered(const CompiledChannel &compiled, const ConnectorMessage &row)
{
    if (row.sendAttempts != 1 || !row.response || row.response->failure != SendResult::NotSent)
        return false;
    return std::ranges::any_of(compiled.destinations,
                               [&row](const auto &each) {
                                   return each->config().metaDataId == row.metaDataId
                                       && each->properties().hasScriptPayload();
                               })
        && !mayFillGlobalValue(compiled.wording.allCode());
}

} // namespace

MessageProcessor::MessageProcessor(const CompiledChannel &compiled, WorkerPool &pool,
                                   std::stop_token stop, std::shared_ptr<CrashCount> crashCount)
    : m_compiled(compiled), m_pool(pool), m_pending(compiled, stop)
{
    m_processing.storage = compiled.storage;
    m_processing.stop = std::move(stop);
    m_processing.trail = std::make_shared<MessageTrail>(
        MessageTrail{.channelId = compiled.config.id,
                     .halted = m_processing.stop,
                     .crashCount = std::move(crashCount),
                     .defersSync = compiled.storage.durable});
    m_processing.durability = compiled.storage.durable ? Durability::Durable : Durability::Relaxed;
}

// On the way in

// Prepares what T1 stores. Nothing is committed, so after a crash the sender still has the message.
Result<void> MessageProcessor::create(RawMessage raw)
{
    m_reprocessing = raw.reprocessing;
    ASSIGN_OR_RETURN(const MessageId id, chooseId());

    m_origin = raw.origin;
    m_routing = raw.routing;
    // The messages of a batch share this result, so do not overwrite the failure of an earlier one.
    if (m_routing && m_compiled.storage.enabled && *m_routing == Routing::None)
        *m_routing = Routing::Stored;
    m_duringOutage = raw.duringOutage;
    m_chosenDestinations = raw.destinationIds;
    createContext(id, raw);
    createSource(id, raw);

    RETURN_IF_ERROR(collectAttachments(raw));
    if (raw.reprocessing && raw.form == ContentForm::Text)
        decodeKeptBytes(raw.content, m_compiled.config.source);
    m_inputError = raw.error;
    if (m_inputError.isEmpty() && raw.content.size() > m_compiled.budget.inputBytes)
        m_inputError = u"The message "_s + exceededSizeText(raw.content.size(), m_compiled.budget);
    if (!m_inputError.isEmpty())
        publishError(m_compiled, m_source, ErrorEventType::SourceConnector, m_inputError);
    RETURN_IF_ERROR(extractAttachments(raw));
    m_compiled.warningPolicy.removeSilenced(m_source.warnings);
    reportWarnings(m_compiled, m_source);

    if (!m_compiled.storage.enabled)
        return {};
    if (raw.earlierRoutes && m_origin)
        recordPredecessors(m_compiled, *raw.earlierRoutes, *m_origin, m_attachments, m_source);
    if (overwrites()) {
        RETURN_IF_ERROR(keepAttachmentIds(m_compiled, id, raw.destinationIds, m_attachments,
                                          m_source.raw->data));
        return keepReplacedRun(*m_compiled.store->openReader(), raw.destinationIds, m_source,
                               m_attachments);
    }
    if (!runOf(m_source).takenOver.empty())
        return keepContentOfFailures(*m_compiled.store->openReader(), m_source, m_attachments);
    return {};
}

Result<MessageId> MessageProcessor::chooseId() const
{
    if (overwrites())
        return m_reprocessing->messageId;
    if (!m_compiled.storage.enabled) // Nothing is stored, so no IDs are allocated.
        return MessageId(1);
    return m_compiled.store->nextMessageId(m_compiled.config.id);
}

void MessageProcessor::createContext(MessageId id, const RawMessage &raw)
{
    m_processing.messageId = id;
    m_processing.lateWarnings = m_compiled.lateWarnings->of(m_processing.messageId);
    const bool removesStoredCopy = m_compiled.storage.storeRaw
        && m_compiled.config.removeContentOnCompletion;
    if (!m_compiled.storage.durable && !removesStoredCopy)
        m_processing.outputDurability = raw.outputDurability;
    m_processing.trail = std::make_shared<MessageTrail>(MessageTrail{
        .channelId = m_compiled.config.id,
        .permitLimit = m_compiled.sourceSettings.processingThreads,
        .halted = m_processing.stop,
        .crashCount = raw.trail ? raw.trail->crashCount : m_processing.trail->crashCount,
        .previous = raw.trail,
        .defersSync = m_compiled.storage.durable});
    if (isSyncLeftToSender())
        m_pending.followOthers();
}

void MessageProcessor::createSource(MessageId id, RawMessage &raw)
{
    m_source.messageId = id;
    m_source.channelId = m_compiled.config.id;
    m_source.channelName = m_compiled.config.name;
    m_source.connectorName = u"Source"_s;
    m_source.revision = m_compiled.config.revision;
    m_source.receivedDate = wallClockTime();
    m_source.warnings = inputWarnings(raw, m_compiled.mappedTitles);
    // A reader's script or a batch script runs before the message exists, so a failed `router` call
    // is known only from its warning.
    if (std::ranges::any_of(m_source.warnings, isRoutingWarning))
        m_source.addUnconfirmedReason(UnconfirmedReason::FailedRouting);
    m_source.sourceMap = std::move(raw.sourceMap);
    m_source.run = raw.run;

    if (raw.batch) {
        m_source.sourceMap.insert(MapKey::batchId, raw.batch->firstId.value_or(id));
        m_source.sourceMap.insert(MapKey::batchSequenceId, qint32(raw.batch->sequenceId));
        m_source.sourceMap.insert(MapKey::batchComplete, raw.batch->isLast);
        if (!raw.batch->inputId.isEmpty()) {
            m_batchPosition = raw.batch;
            m_batchPosition->firstId = raw.batch->firstId.value_or(id);
        }
    }

    if (!raw.inputId.isEmpty())
        m_batchPosition = BatchPosition{.firstId = id, .inputId = raw.inputId};

    // Stored with the message, so that a destination added later never receives it.
    const std::vector<MetaDataId> set = enabledDestinationIds(m_compiled, raw.destinationIds);
    m_source.sourceMap.insert(MapKey::destinationSet, connectorList(set));
    if (raw.reprocessing)
        recordReprocessing(m_compiled, *raw.reprocessing, m_source);
}

// Gathers the attachments that exist before the handler runs: those of the source connector, and
// those of the message that is sent again.
Result<void> MessageProcessor::collectAttachments(RawMessage &raw)
{
    if (raw.reprocessing) {
        ASSIGN_OR_RETURN(m_attachments,
                         restoreAttachments(m_compiled, raw.reprocessing->messageId,
                                            m_source.sourceMap, raw.content));
        removeReplacedAttachments(runOf(m_source), m_attachments);
    }
    m_attachments.insert(m_attachments.end(), raw.attachments.begin(), raw.attachments.end());

    // ErrorCode::Busy makes the sender keep the message until the storage settings are corrected.
    if (!m_compiled.storage.storeAttachments
        && (!raw.attachments.empty() || std::ranges::any_of(m_attachments, isStreamed))) {
        return Error{
            ErrorCode::Busy,
            u"Channel \"%1\" does not store attachments, so the content of the message "
            "would be lost. Change its message storage settings."_s.arg(m_compiled.config.name)};
    }
    return {};
}

// Step 2. Runs the attachment handler; the text that it leaves becomes the Raw content. If the
// handler fails, the message is refused as in OIE. If it exceeds a limit, the message is stored as
// an error, because the sender's retries would exceed the limit too.
Result<void> MessageProcessor::extractAttachments(const RawMessage &raw)
{
    if (raw.content.size() > m_compiled.budget.inputBytes) { // It is only stored, as an error.
        m_source.raw = Content{raw.form == ContentForm::Binary ? encodeBase64(raw.content)
                                                               : raw.content,
                               m_compiled.sourceInbound->name()};
        return {};
    }

    const WorkList::Scope running(*m_compiled.work, {ChannelWork::Kind::AttachmentHandler});
    std::optional<Timings::Scope> timed;
    if (m_compiled.config.attachmentHandler.type != u"None")
        timed.emplace(*m_compiled.timings, Timings::Stage::AttachmentHandler);
    ScriptContext context = scriptContext(m_compiled, m_processing.trail, &m_source);
    allowLateWarnings(context, m_compiled, m_processing, sourceMetaDataId);
    context.maps.source = &m_source.sourceMap;

    Result<AttachmentHandler::Extracted> extracted = AttachmentHandler::Extracted{};
    auto done = withinBudget(m_compiled.budget, raw.content.size(), m_processing.stop, [&] {
        extracted = m_compiled.attachmentHandler->extract(raw, m_source, context);
    });
    if (!extracted && extracted.error().code == ErrorCode::Exhausted) {
        done = extracted.error();
        extracted = AttachmentHandler::Extracted{};
    }

    if (!done && halted()) {
        extracted = Error{ErrorCode::Stopped, done.error().message};
    } else if (!done) { // The whole message is stored, as an error.
        m_inputError = u"Attachment handler: "_s + done.error().message;
        publishError(m_compiled, m_source, ErrorEventType::AttachmentHandler, m_inputError);
        extracted->content = raw.form == ContentForm::Binary ? encodeBase64(raw.content)
                                                             : raw.content;
    }
    if (!extracted) {
        if (!halted()) {
            publishError(m_compiled, m_source, ErrorEventType::AttachmentHandler,
                         extracted.error().message);
            Log::error("channel",
                       u"A message was rejected because its attachments could not be extracted"_s,
                       {{"channel", m_compiled.config.name}, Log::reason(extracted.error())});
        }
        return extracted.error();
    }

    if (extracted->replacesStreamed) // The attachments of `raw` are at the end of the list.
        m_attachments.resize(m_attachments.size() - raw.attachments.size());
    if (hidesTokens(extracted->attachments, m_attachments))
        extracted = AttachmentHandler::Extracted{raw.content, {}};
    m_source.sourceMap.insert(extracted->sourceValues);
    m_source.raw = Content{std::move(extracted->content), m_compiled.sourceInbound->name()};
    std::move(extracted->attachments.begin(), extracted->attachments.end(),
              std::back_inserter(m_attachments));
    return {};
}

// Step 3. Commits T1: the message row, the source's connector message as RECEIVED, the source map,
// the attachments and Raw. After a crash, recovery processes the message from step 5, unless its
// input has failed: then the source is stored as ERROR.
void MessageProcessor::storeReceived(PendingCommits::Sync sync, const WhenStored &whenStored)
{
    WriteBatch batch(m_compiled.config.id, m_compiled.storage, Transaction::Receive);
    if (overwrites())
        batch.reopenMessage(m_source.messageId, m_chosenDestinations);
    else
        batch.insertMessage(
            m_source.messageId, m_source.receivedDate,
            m_reprocessing ? std::optional(m_reprocessing->messageId) : std::nullopt, m_origin);
    takeOverFailures(m_compiled, m_source, m_reprocessing, batch);

    if (m_whenReceived)
        std::exchange(m_whenReceived, {})(m_source, batch);
    batch.insertConnectorMessage(m_source);
    batch.storeQueuePlace(m_source);
    batch.storeEarlierAttempts(m_source);
    batch.storeSourceMap(m_source);
    for (Attachment &attachment : m_attachments)
        batch.storeAttachment(m_source.messageId, std::move(attachment));
    batch.storeContent(m_source, ContentType::Raw, m_source.raw->data, m_source.raw->dataType);
    storeKeptRuns(m_source, batch);

    if (!m_source.warnings.isEmpty())
        batch.storeWarnings(m_source);
    if (m_source.doubt != UnconfirmedReason::None)
        batch.updateUnconfirmedReason(m_source);
    if (!m_source.responseError.isEmpty())
        batch.storeErrors(m_source, ErrorKind::Response);
    if (!m_inputError.isEmpty()) // Recovery would send a RECEIVED message as it is.
        addSourceFailure(batch, m_inputError, {});

    // A resumed batch skips everything up to the stored position. So if recovery may be unable to
    // finish this message, its position is not stored until T4.
    if (m_batchPosition && (m_compiled.storage.messageRecovery || whenStored))
        batch.storeBatchPosition(*std::exchange(m_batchPosition, std::nullopt));
    if (whenStored)
        batch.whenCommitted([whenStored, source = m_source] { whenStored(source); });
    m_pending.submit(std::move(batch),
                     m_compiled.storage.rawDurable ? Durability::Durable : Durability::Relaxed,
                     m_duringOutage, sync);
}

// Step 4 without a source queue: the receiving thread continues at once.
Result<void> MessageProcessor::run()
{
    m_isSenderWaiting = !m_reprocessing;
    storeReceived(PendingCommits::Sync::Deferred);
    RETURN_IF_ERROR(processStored());
    if (m_finished)
        selectResponse();

    // Everything must be stored before replying.
    RETURN_IF_ERROR(isSyncLeftToSender() ? m_pending.waitUntilWritten() : m_pending.waitForAll());
    if (m_finished)
        return {};

    Log::warning(
        "channel", u"A message was not finished and remains in its last committed state"_s,
        {{"channel", m_source.channelName}, {"message", QString::number(m_source.messageId)}});
    if (!halted())
        warnIfLeftUnfinished(m_compiled, m_source.messageId);
    // Recovery may be unable to finish the message, so its sender must not discard it.
    if (!m_compiled.storage.messageRecovery && m_processing.outputDurability == Durability::Durable)
        return checkFinished();
    return {};
}

// Step 4 with a source queue. Step 19 happens here, and a queue thread continues with process().
Result<void> MessageProcessor::enqueue(const WhenStored &whenStored, QueueBuffer *queue)
{
    if (queue && !runOf(m_source).takenOver.empty())
        m_source.queuePlace = queue->reservePlaceAtEnd(m_source.messageId);
    if (responseKind(m_compiled.sourceSettings) != ResponseKind::Receipt
        && answersSender(m_compiled.sourceSettings, m_source)) {
        const Diagnostics known = m_source.warnings;
        m_source.addWarning(diagnostic("early-acknowledgment"_code));
        m_compiled.warningPolicy.removeSilenced(m_source.warnings, known);
        reportWarnings(m_compiled, m_source, known);
    }

    selectResponse(); // First, so that a failed acknowledgment is stored with the message.
    using enum PendingCommits::Sync;
    storeReceived(isSyncLeftToSender() ? Deferred : WithCommit, whenStored);
    return m_pending.waitUntilWritten();
}

void MessageProcessor::submitToQueue(const WhenStored &whenStored, PendingCommits &commits)
{
    std::swap(m_pending, commits);
    const auto swapBack = qScopeGuard([&] { std::swap(m_pending, commits); });
    storeReceived(PendingCommits::Sync::WithCommit, whenStored);
}

Result<void> MessageProcessor::process(ConnectorMessage received)
{
    m_processing.messageId = received.messageId;
    m_processing.lateWarnings = m_compiled.lateWarnings->of(m_processing.messageId);
    m_processing.storage = storageToFinish(m_compiled, received);
    m_source = std::move(received);
    m_source.revision = m_compiled.config.revision; // The destinations inherit the revision.

    MessageTrail trail = *m_processing.trail;
    trail.isFromSourceQueue = true;
    m_processing.trail = std::make_shared<MessageTrail>(std::move(trail));
    if (m_compiled.storage.durable) // The message may have been routed here, and not be synced.
        m_pending.followOthers();

    const Result<void> processed = unlessOutOfMemory([this]() -> Result<void> {
        RETURN_IF_ERROR(processStored());
        if (m_compiled.sourceSettings.respondAfterProcessing)
            storeUnsentResponse();
        return {};
    });

    // After a failure, the caller decides from the stored status whether to try again.
    RETURN_IF_ERROR(m_pending.waitUntilWritten());
    return processed ? checkFinished() : processed;
}

// The source

// Steps 5 to 18. Fails if T1 or T2 could not be committed.
Result<void> MessageProcessor::processStored()
{
    const WorkList::Scope listed(*m_compiled.work, ThreadActivity::State::BetweenStages,
                                 m_processing.messageId);
    if (m_processing.storage.storeMaps)
        editRun(m_source).inputs = m_compiled.inputs.digest();

    if (!m_source.damage.isEmpty())
        failSource(m_source.damage);
    else if (!m_source.raw)
        failSource(u"The message cannot be processed: its Raw content is missing from the "
                   "database, or the storage mode kept no raw message when it was received."_s);
    else if (m_inputError.isEmpty())
        runSourceStage();

    if (m_source.status == MessageStatus::Transformed && !halted()) {
        if (needsSourceCommitted())
            RETURN_IF_ERROR(m_pending.waitUntilWritten());
        runChains();
    }
    finish();
    reportFailureToSender();
    return {};
}

// Steps 5 to 8. Unless the stage fails, the source stays RECEIVED until T2, so after a crash its
// scripts run again.
void MessageProcessor::runSourceStage()
{
    const auto done = withinBudget(
        m_compiled.budget, m_source.raw->data.size(), m_processing.stop, [this] {
            const Diagnostics knownWarnings = m_source.warnings;
            const Value set = m_source.sourceMap.value(MapKey::destinationSet);
            noteRoutedWords(m_source);
            if (!runPreprocessor())
                return;
            if (m_source.processedRaw)
                Budget::addInput(m_source.processedRaw->data.size());
            transformSource(knownWarnings, set);
        });
    if (done)
        return;

    // T2 was not submitted. Release its content, in case the system is short of memory.
    m_chains.clear();
    m_ended.clear();
    m_source.status = MessageStatus::Received;
    m_source.processedRaw = m_source.transformed = m_source.encoded = std::nullopt;
    m_source.deferredTransformed.reset();
    m_source.connectorMap = m_source.channelMap = m_source.responseMap = ValueMap();
    if (isInterrupted())
        return;
    const QString &reason = m_abandonment.isEmpty() ? done.error().message : m_abandonment;
    publishError(m_compiled, m_source, ErrorEventType::Serializer, reason);
    failSource(reason);
}

// Step 5. Returns false if it failed (the error is stored) or was halted (nothing is stored).
bool MessageProcessor::runPreprocessor()
{
    if (!m_compiled.preprocessor.valid() && !m_compiled.globalPreprocessor.valid())
        return true;
    const WorkList::Scope running(*m_compiled.work,
                                  {ChannelWork::Kind::Preprocessor, m_processing.messageId});
    const Timings::Scope timed(*m_compiled.timings, Timings::Stage::Preprocessor);

    ConnectorMessage before = m_source;
    ScriptContext context = scriptContext(m_compiled, m_source, m_processing, m_pending);
    context.mayEditDestinationSet = true;
    context.abandonment = &m_abandonment;
    auto outcome = runPreprocessors(m_compiled, context, m_source.raw->data);
    if (!outcome.failure) {
        if (*outcome.value)
            m_source.processedRaw = Content{std::move(**outcome.value), m_source.raw->dataType};
        return true;
    }
    if (isInterrupted())
        return false;

    // As in OIE, a failed preprocessor's map changes are discarded. Its attachments are stored.
    before.run = m_source.run;
    const Diagnostics known = std::exchange(before.warnings, m_source.warnings);
    m_source = before;

    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::PreprocessorFailed);
    storeNewWarnings(batch, known); // They may explain the failure.
    addSourceFailure(batch, outcome.failure->text(u"Preprocessor"_s), outcome.failure->location);
    m_pending.submit(std::move(batch), m_processing.durability);
    return false;
}

// Step 6. Runs the filter and the transformer. `receivedSet` is the destination set before any
// script.
void MessageProcessor::transformSource(const Diagnostics &knownWarnings, const Value &receivedSet)
{
    const WorkList::Scope running(*m_compiled.work,
                                  {ChannelWork::Kind::Transformer, m_processing.messageId});
    const Timings::Scope timed(*m_compiled.timings, Timings::Stage::Transformer);
    ScriptContext context = scriptContext(m_compiled, m_source, m_processing, m_pending);
    context.mayEditDestinationSet = true;
    context.abandonment = &m_abandonment;
    switch (m_compiled.sourceFilterTransformer->run(m_source, context, m_processing.storage,
                                                    *m_compiled.timings)) {
    case FilterTransformer::Verdict::Accepted: m_source.status = MessageStatus::Transformed; break;
    case FilterTransformer::Verdict::Rejected: m_source.status = MessageStatus::Filtered; break;
    case FilterTransformer::Verdict::Failed: m_source.status = MessageStatus::Error; break;
    }
    if (isInterrupted())
        return; // Discard the result; the row stays RECEIVED for recovery.

    if (m_source.status == MessageStatus::Transformed)
        warnOfLinesThatDestinationsCut(m_compiled, m_source);
    fillMetaDataColumns(m_source, m_compiled.config.metaDataColumns, sharedMaps(m_compiled));
    if (m_source.status == MessageStatus::Transformed)
        recordSourceDamage();

    keepFailureIfFiltered(m_source);
    if (m_source.status == MessageStatus::Error) {
        logFailure(m_compiled, m_source, m_source.processingError);
        // Undo the failed script's changes to the destination set, so that a repair starts from the
        // set that the message was received with.
        if (receivedSet.list())
            m_source.sourceMap.insert(MapKey::destinationSet, receivedSet);
    }
    storeSourceResult(knownWarnings);
}

// The source does not fail for damage, because a destination may filter the message, and the others
// must keep their content so that a user can look at it.
void MessageProcessor::recordSourceDamage()
{
    Diagnostics damage = m_compiled.warningPolicy.failing(m_source.warnings, WarningReach::Message);
    // A stored message may have these two, which say only that it has such bytes. What matters is
    // whether they are used.
    damage.removeIf([](const Diagnostic &each) {
        return each.variant.isEmpty()
            && (each.is("invalid-bytes"_code) || each.is("undeclared-utf8"_code));
    });
    damage.removeIf(isRoutedWord); // Each destination looks for it in its output.
    if (!damage.isEmpty())
        editRun(m_source).sourceDamage = std::move(damage);
}

// Commits T2: the source's result, and the first connector message of each chain as RECEIVED. After
// a crash, recovery starts the chains from those, and the source's scripts do not run again.
void MessageProcessor::storeSourceResult(const Diagnostics &knownWarnings)
{
    // Recovery derives the order of the chains from the list `destinationSet` in the source map.
    // Sort it, because the destinations may have been reordered while the message was in the source
    // queue.
    std::vector<MetaDataId> set = destinationSet();
    const auto placeOf = [this](MetaDataId id) {
        return std::ranges::find(m_compiled.config.destinations, id, &ConnectorConfig::metaDataId);
    };
    if (!std::ranges::is_sorted(set, {}, placeOf)) {
        std::ranges::sort(set, {}, placeOf);
        m_source.sourceMap.insert(MapKey::destinationSet, connectorList(set));
    }

    if (m_processing.storage.storeMaps && !m_source.responseMap.isEmpty())
        editRun(m_source).sourceResponses = m_source.responseMap;

    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::Source);
    storeSourceStatus(batch, knownWarnings);
    storeTransformed(batch, m_source); // Step 8.
    batch.storeErrors(m_source, ErrorKind::Processing);

    if (m_source.status == MessageStatus::Transformed) {
        beginChains(set);
        for (const ChainRun &run : m_chains)
            storeAsReceived(batch, run.messages.front());
        m_ended = keepFailuresOpen(m_compiled, m_source, set, batch);
    } else if (m_source.status == MessageStatus::Filtered) {
        m_ended = keepFailuresOpen(m_compiled, m_source, {}, batch);
    }
    m_pending.submit(std::move(batch), m_processing.durability);
}

// Step 7: the status, warnings and maps. The metadata columns are stored with the content.
void MessageProcessor::storeSourceStatus(WriteBatch &batch, const Diagnostics &knownWarnings)
{
    batch.updateStatus(m_source, MessageStatus::Received);
    storeNewWarnings(batch, knownWarnings);
    batch.storeMaps(m_source);
    if (m_processing.storage.storeMaps)
        batch.storeSourceMap(m_source); // The destination set may have changed.
}

// Ends the message with an error before its transformer runs.
void MessageProcessor::failSource(const QString &error)
{
    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::PreprocessorFailed);
    addSourceFailure(batch, error, {});
    m_pending.submit(std::move(batch), m_processing.durability);
}

void MessageProcessor::addSourceFailure(WriteBatch &batch, const QString &error,
                                        const SourceLocation &location)
{
    const MessageStatus previous = std::exchange(m_source.status, MessageStatus::Error);
    m_source.setError(ErrorKind::Processing, error, location);
    logFailure(m_compiled, m_source, error);
    batch.storeErrors(m_source, ErrorKind::Processing);
    batch.updateStatus(m_source, previous);
}

// The destinations

// Step 9. Adds a run, with its first connector message, for each chain that has a destination in
// `set`.
void MessageProcessor::beginChains(const std::vector<MetaDataId> &set)
{
    for (const Chain &chain : m_compiled.chains) {
        ChainRun run;
        for (Destination *destination : chain.destinations) {
            if (std::ranges::count(set, destination->position().metaDataId) > 0)
                run.destinations.push_back(destination);
        }
        if (run.destinations.empty())
            continue;
        run.messages.push_back(nextConnectorMessage(m_source, m_source, *run.destinations.front()));
        m_chains.push_back(std::move(run));
    }
}

// Returns whether the source's commits must be complete before the chains start. A send waits for
// them anyway, so only two cases need this:
// 1. A script will run. It must not act on a message that is then refused because its commit fails,
//    nor crash the process before the message is stored.
// 2. There is a Channel Writer. If it has no target, it skips the usual wait for the commits, but
//    still reads the attachments from the store.
bool MessageProcessor::needsSourceCommitted() const
{
    return m_compiled.postprocessor.valid() || m_compiled.globalPostprocessor.valid()
        || std::ranges::any_of(m_compiled.destinations, [](const auto &destination) {
               return destination->filterTransformer().isActive()
                   || destination->responseTransformer().isActive()
                   || destination->connector().onlyRoutes();
           });
}

// Steps 10 to 15; see runChain(). Runs the last chain on this thread and the others on the pool,
// then waits for all of them.
void MessageProcessor::runChains()
{
    if (m_source.raw)
        m_processing.received = m_source.raw->data;

    if (m_chains.empty())
        return;

    std::vector<PendingCommits> pending(m_chains.size(), m_pending);
    std::vector<std::future<void>> running;
    for (size_t i = 0; i + 1 < m_chains.size(); ++i) {
        if (m_compiled.execution == Execution::Preview) {
            runChain(m_compiled, m_source, m_chains[i], m_processing, pending[i]);
            continue;
        }
        auto started = m_pool.run([this, &run = m_chains[i], &mine = pending[i], number = i + 1] {
            const ThreadName name(
                u"Destination Chain Thread %1 on %2"_s.arg(number).arg(m_compiled.threadSuffix));
            runChain(m_compiled, m_source, run, m_processing, mine);
        });
        if (started.valid())
            running.push_back(std::move(started));
        else
            m_chains[i].complete = false; // The pool is shutting down; treat it as a halt.
    }

    runChain(m_compiled, m_source, m_chains.back(), m_processing, pending.back());
    for (std::future<void> &chain : running)
        chain.wait();
    for (const PendingCommits &chain : pending)
        m_pending.add(chain);
}

// On the way out

// Steps 16 to 18. Commits T4: the merged response map, the processed flag and the removal of
// content. After a crash before that, or if a chain was interrupted, recovery runs the
// postprocessor.
void MessageProcessor::finish()
{
    if (!areChainsComplete() || halted())
        return;

    ConnectorMessage merged = mergedMessage();
    if (m_source.damage.isEmpty() && !runPostprocessor(merged))
        return;

    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::Finish);
    markProcessed(batch, merged);

    // In Disabled mode, `batch` is discarded, so the position in the input needs a WriteBatch of
    // its own.
    const bool storesPositionApart = m_batchPosition && !m_processing.storage.enabled;
    if (m_batchPosition && !storesPositionApart)
        batch.storeBatchPosition(*m_batchPosition);
    removeOnCompletion(m_compiled.config, m_source.messageId, batch); // Step 18.
    m_pending.submit(std::move(batch), m_processing.durability);
    if (storesPositionApart) {
        WriteBatch position(m_compiled.config.id, StorageSettings{});
        position.storeBatchPosition(*m_batchPosition);
        m_pending.submit(std::move(position), m_processing.durability);
    }

    m_finished = true;
    if (!m_processing.storage.enabled) {
        m_compiled.unstoredFailures->note(m_source);
        for (const ConnectorMessage *destination : destinationMessages())
            m_compiled.unstoredFailures->note(*destination);
    }
}

// Step 16. Returns false if it was halted. A failure is recorded in the source.
bool MessageProcessor::runPostprocessor(ConnectorMessage &merged)
{
    if (!m_compiled.postprocessor.valid() && !m_compiled.globalPostprocessor.valid())
        return true;
    const WorkList::Scope running(*m_compiled.work,
                                  {ChannelWork::Kind::Postprocessor, m_processing.messageId});
    const Timings::Scope timed(*m_compiled.timings, Timings::Stage::Postprocessor);

    const Message whole = wholeMessage();
    ScriptContext context = scriptContext(m_compiled, merged, m_processing, m_pending, &whole);
    allowLateWarnings(context, m_compiled, m_processing, sourceMetaDataId);
    context.maps.connector = nullptr;
    context.maps.channelIsReadOnly = true;
    m_abandonment.clear();
    context.abandonment = &m_abandonment;
    auto outcome = runPostprocessors(m_compiled, context);
    if (isInterrupted())
        return false;

    if (outcome.failure) {
        m_source.setError(ErrorKind::Postprocessor, outcome.failure->text(u"Postprocessor"_s),
                          outcome.failure->location);
        logFailure(m_compiled, m_source, m_source.postprocessorError);
    } else if (*outcome.value) {
        merged.responseMap.insert(MapKey::postprocessor, **outcome.value);
    }
    return true;
}

// Step 17. `merged` has the responses of all destinations, and what the postprocessor has added.
void MessageProcessor::markProcessed(WriteBatch &batch, const ConnectorMessage &merged)
{
    const bool isIntact = m_source.damage.isEmpty();
    merge(m_source.responseMap, merged.responseMap);
    m_source.run = merged.run;

    const Diagnostics known = std::exchange(m_source.warnings, merged.warnings);
    judgeReply(merged);
    storeNewWarnings(batch, known);
    if (merged.doubt != m_source.doubt || merged.routes != m_source.routes)
        batch.updateUnconfirmedReason(merged);
    if (!m_source.postprocessorError.isEmpty())
        batch.storeErrors(m_source, ErrorKind::Postprocessor);
    if (isIntact)
        batch.storeMaps(m_source);
    std::ranges::move(
        failBehindEndedChains(m_compiled, m_source, destinationMessages(), m_deleted, batch),
        std::back_inserter(m_ended));
    storeFailureOfSource(batch);
    batch.markProcessed(m_source.messageId);
    batch.resolveEarlierWarnings(m_source);
    // That reads what the first commit of the run has stored.
    if (isIntact && runOf(m_source).isInPlace() && m_pending.waitUntilWritten())
        restoreUnchanged(*m_compiled.store, m_source, destinationMessages(), m_deleted, batch);
}

// Looks at the reply of step 19 ahead of time, so that T4 stores its failure.
void MessageProcessor::judgeReply(const ConnectorMessage &merged)
{
    const SourceSettings &settings = m_compiled.sourceSettings;
    if (!m_isSenderWaiting || responseKind(settings) != ResponseKind::Content
        || !answersSender(settings, m_source))
        return;

    const std::vector<const ConnectorMessage *> destinations = destinationMessages();
    std::optional<Response> reply;
    Diagnostics found;
    const auto done = withinBudget(m_compiled.budget, m_source.raw ? m_source.raw->data.size() : 0,
                                   {}, [&] {
                                       reply = responseInMap(settings, m_source);
                                       if (reply)
                                           found = checkReply(m_compiled, m_processing, m_source,
                                                              destinations, reply->message);
                                   });
    if (!done || found.isEmpty()) // Selecting the response has the same limits, and reports them.
        return;
    for (const Diagnostic &warning : std::as_const(found))
        m_source.addWarning(warning);

    // After an error, the sender would repeat what a receiver has already.
    const auto mayHaveIt = [this](const ConnectorMessage *row) {
        const bool isReplyOnly = !*m_processing.hasScriptReachedOut
            && hasOnlyAnswered(m_compiled, *row);
        return (row->sendResult >= SendResult::MayHaveArrived && !isReplyOnly) || row->routes > 0
            || row->status == MessageStatus::Queued;
    };
    const bool isDelivered = merged.routes > 0 || *m_processing.hasScriptSent
        || std::ranges::any_of(destinations, mayHaveIt);
    const Diagnostics causes = m_compiled.warningPolicy.failing(found, WarningReach::Itself);
    if (!causes.isEmpty() && !isDelivered && !isErrorAnswer(*reply))
        m_replyError = failureText(causes);
}

// Only the stored row gets the status ERROR, so that the reply and the handling of a file stay.
void MessageProcessor::storeFailureOfSource(WriteBatch &batch)
{
    const Diagnostics causes = m_compiled.warningPolicy.failing(m_source.warnings,
                                                                WarningReach::Itself);
    if (causes.isEmpty() || m_source.status == MessageStatus::Error)
        return;

    // A repair goes to those in the set that have no row. A filter has meant none to get the
    // message, whereas a wrong name may have removed any.
    ConnectorMessage failed = m_source;
    const bool hasLostDestination = std::ranges::any_of(
        causes, [](const Diagnostic &each) { return each.is("unknown-destination-name"_code); });
    if (m_source.status == MessageStatus::Filtered)
        failed.sourceMap.insert(MapKey::destinationSet, ValueList());
    else if (hasLostDestination)
        failed.sourceMap.insert(MapKey::destinationSet,
                                connectorList(enabledDestinationIds(m_compiled)));
    batch.storeSourceMap(failed);
    storeAsFailed(m_compiled, std::move(failed), m_source.status, causes, batch);
}

void MessageProcessor::reportFailureToSender() const
{
    if (!m_routing || !m_finished)
        return;
    // Without storage, only the sender can keep a failure that storeAsFailed() has recorded.
    const auto hasFailed = [this](const ConnectorMessage *message) {
        return message->status == MessageStatus::Error
            || (!m_compiled.storage.enabled
                && !m_compiled.warningPolicy.failing(message->warnings, WarningReach::Itself)
                        .isEmpty());
    };
    if (!hasFailed(&m_source) && std::ranges::none_of(destinationMessages(), hasFailed))
        return;

    if (!m_compiled.storage.enabled)
        *m_routing = Routing::UnstoredFailure;
    else if (m_compiled.storage.storeRaw)
        *m_routing = Routing::StoredFailure;
}

// Step 19. A failure is stored with T1 if that is still to come, otherwise
// immediately.
void MessageProcessor::selectResponse()
{
    // The sender has had its reply, and the stored one must stay what it was told.
    if (runOf(m_source).isInPlace())
        return;

    const CrashCount::Scope work(m_processing.trail->crashCount, CrashCount::Scope::Work);
    Result<std::optional<Response>> selected = std::optional<Response>();
    Diagnostics warnings;
    // A halt does not interrupt this, because the sender of an accepted message should be told so.
    const auto done = withinBudget(
        m_compiled.budget, m_source.raw ? m_source.raw->data.size() : 0, {}, [&] {
            selected = millrace::selectResponse(m_compiled, m_source, destinationMessages(),
                                                mergedMessage(), warnings);
        });
    if (!done)
        selected = done.error();
    else if (!m_replyError.isEmpty())
        selected = Error{ErrorCode::Invalid, m_replyError};

    if (selected) {
        m_response = std::move(*selected);
        for (const Diagnostic &warning : std::as_const(warnings)) {
            if (m_finished)
                storeReplyWarning(warning);
            else if (!m_compiled.warningPolicy.isOff(warning))
                m_source.addWarning(warning);
        }
        return;
    }

    // Respond with an error. Otherwise the source connector would report success, or leave the
    // sender waiting.
    m_response.emplace();
    m_response->status = MessageStatus::Error;
    m_response->error = selected.error().message;
    m_response->message = m_compiled.sourceInbound->fallbackAcknowledgement(
        m_source.raw ? m_source.raw->data : QByteArray());
    m_source.setError(ErrorKind::Response, selected.error().message);
    if (!m_finished)
        return;
    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::Delivery);
    batch.storeErrors(m_source, ErrorKind::Response);
    m_pending.submit(std::move(batch), m_processing.durability);
}

// Only one message of a batch provides the reply to the sender. As in OIE, the responses of the
// others are stored too.
void MessageProcessor::storeUnsentResponse()
{
    if (!m_finished || m_source.response || !m_source.damage.isEmpty()
        || answersSender(m_compiled.sourceSettings, m_source))
        return;
    selectResponse();
    if (m_response)
        storeDelivery({});
    m_response.reset();
}

void MessageProcessor::storeReplyWarning(const Diagnostic &warning)
{
    const Diagnostics known = m_source.warnings;
    m_source.addWarning(warning);
    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::Delivery);
    storeNewWarnings(batch, known);
    if (!batch.isEmpty())
        m_pending.submit(std::move(batch), m_processing.durability);
}

// Commits T5: the response as it was delivered. After a crash before that, the sender may not have
// got it, and may send the message again.
PendingCommits MessageProcessor::storeDelivery(const Delivery &delivery)
{
    WriteBatch batch(m_compiled.config.id, m_processing.storage, Transaction::Delivery);
    if (delivery.attempted && !runOf(m_source).isInPlace()) {
        m_source.sendAttempts = 1;
        m_source.responseDate = QDateTime::currentMSecsSinceEpoch();
        batch.updateSend(m_source);
    }
    if (m_response && m_processing.storage.storeSourceResponse) {
        batch.storeContent(m_source, ContentType::Response, m_response->toStored());
        // If the message is already complete, "Remove content on completion" also applies to this
        // response.
        removeOnCompletion(m_compiled.config, m_source.messageId, batch);
    }

    // A sender that gets an error may send the message again. Raw mode stores no response, so
    // record the error here: reprocessing uses it to recognize such duplicates.
    const bool isUnstoredAnswer = delivery.attempted && m_response && m_finished && !m_reprocessing
        && m_processing.storage.mode == StorageMode::Raw;
    if (isUnstoredAnswer && isErrorAnswer(*m_response)) {
        editRun(m_source).wasAnsweredWithError = true;
        batch.storeRun(m_source);
    }

    if (!delivery.error.isEmpty()) {
        m_source.setError(ErrorKind::Response, delivery.error);
        batch.storeErrors(m_source, ErrorKind::Response);
    }
    if (!delivery.warnings.isEmpty()) {
        const Diagnostics known = m_source.warnings;
        for (const Diagnostic &warning : delivery.warnings)
            m_source.addWarning(warning);
        storeNewWarnings(batch, known);
    }
    m_pending.submit(std::move(batch), m_processing.durability);
    return m_pending;
}

// Shared by the steps

void MessageProcessor::storeNewWarnings(WriteBatch &batch, const Diagnostics &known)
{
    m_compiled.warningPolicy.removeSilenced(m_source.warnings, known);
    if (m_source.warnings == known)
        return;
    reportWarnings(m_compiled, m_source, known);
    batch.storeWarnings(m_source);
}

bool MessageProcessor::isSyncLeftToSender() const
{
    const MessageTrail *sender = m_processing.trail->previous.get();
    return sender && sender->defersSync && m_compiled.storage.durable;
}

Result<void> MessageProcessor::checkFinished() const
{
    if (m_finished)
        return {};
    return unfinishedError(m_processing);
}

std::vector<const ConnectorMessage *> MessageProcessor::destinationMessages() const
{
    std::vector<const ConnectorMessage *> messages;
    for (const ConnectorMessage &message : m_ended)
        messages.push_back(&message);
    for (const ChainRun &run : m_chains) {
        for (const ConnectorMessage &message : run.messages)
            messages.push_back(&message);
    }

    // If only some destinations are being reprocessed, recovery has loaded the others too. Omit
    // them, because their maps are outdated.
    std::erase_if(messages, [&run = runOf(m_source)](const ConnectorMessage *row) {
        return run.skips(row->metaDataId) && !run.takenOver.contains(row->metaDataId);
    });
    std::sort(messages.begin(), messages.end(),
              [](const ConnectorMessage *a, const ConnectorMessage *b) {
                  return std::pair(a->chainId, a->orderId) < std::pair(b->chainId, b->orderId);
              });
    return messages;
}

// Returns the view for the postprocessor and acknowledgment templates. Later chains override
// earlier ones.
ConnectorMessage MessageProcessor::mergedMessage() const
{
    ConnectorMessage merged = m_source;
    merged.connectorMap.clear();
    for (const SkippedDestination &skipped : runOf(m_source).skipped) {
        merge(merged.channelMap, skipped.channelMap);
        if (!m_finished)
            merge(merged.responseMap, skipped.responseMap);
    }
    for (const ConnectorMessage *message : destinationMessages()) {
        // A script may have added an attachment again under the same ID.
        for (const QString &id : runOf(*message).addedAttachments)
            editRun(merged).replacedAttachments.removeAll(id);
        merge(merged.channelMap, message->channelMap);
        // After T4, the source's map already has these entries, and merging would undo the
        // postprocessor's changes.
        if (!m_finished)
            merge(merged.responseMap, message->responseMap);
    }
    return merged;
}

Message MessageProcessor::wholeMessage() const
{
    Message message;
    message.messageId = m_source.messageId;
    message.channelId = m_source.channelId;
    message.receivedDate = m_source.receivedDate;
    message.connectorMessages.push_back(m_source);
    for (const ConnectorMessage *destination : destinationMessages())
        message.connectorMessages.push_back(*destination);
    std::sort(message.connectorMessages.begin(), message.connectorMessages.end(),
              [](const ConnectorMessage &a, const ConnectorMessage &b) {
                  return a.metaDataId < b.metaDataId;
              });
    return message;
}

std::vector<MetaDataId> MessageProcessor::destinationSet() const
{
    return destinationSetOf(m_source.sourceMap);
}

bool MessageProcessor::overwrites() const
{
    return m_reprocessing && m_reprocessing->target == Reprocessing::Target::Overwrite;
}

bool MessageProcessor::areChainsComplete() const
{
    return std::ranges::all_of(m_chains, &ChainRun::complete);
}

} // namespace millrace
