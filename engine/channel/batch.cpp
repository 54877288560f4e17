// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/batch.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/faults/crash_counts.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/response_selector.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/scripts/script_splitter.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/channel/warnings/incomplete_input.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/text/base64.h"
#include "engine/text/byte_order_mark.h"

#include <QDateTime>

#include <array>

namespace millrace {

namespace {

std::unique_ptr<BatchSplitter> makeSplitter(const CompiledChannel &compiled,
                                            const RawMessage &envelope, const SplitterInput &input,
                                            const std::stop_token &halted,
                                            ConnectorMessage &unstored)
{
    if (compiled.batching->format.createSplitter)
        return compiled.batching->format.createSplitter(input);
    return std::make_unique<ScriptSplitter>(compiled, envelope, input, halted, unstored);
}

// Gives each call of another splitter its own budget.
class BudgetedSplitter final : public BatchSplitter
{
public:
    BudgetedSplitter(std::unique_ptr<BatchSplitter> splitter, const BudgetLimits &limits,
                     std::stop_token halted, std::shared_ptr<CrashCount> crashCount)
        : m_splitter(std::move(splitter)), m_limits(limits), m_halted(std::move(halted)),
          m_crashCount(std::move(crashCount))
    {}

    Result<std::optional<QByteArray>> next() override
    {
        const CrashCount::Scope work(m_crashCount, CrashCount::Scope::Work);
        Result<std::optional<QByteArray>> message = std::optional<QByteArray>();
        const auto done = withinBudget(m_limits, 0, m_halted,
                                       [&] { message = m_splitter->next(); });
        if (done)
            return message;
        Error error = done.error();
        if (error.code == ErrorCode::Timeout) // Sources would try that again and again.
            error.code = ErrorCode::Exhausted;
        return error;
    }

    void annotate(RawMessage &message) const override { m_splitter->annotate(message); }
    std::optional<DroppedInput> dropped() const override { return m_splitter->dropped(); }
    std::optional<qint64> headerLines() const override { return m_splitter->headerLines(); }

private:
    const std::unique_ptr<BatchSplitter> m_splitter;
    const BudgetLimits m_limits;
    const std::stop_token m_halted;
    const std::shared_ptr<CrashCount> m_crashCount;
};

// Copies a result for replying at the end of the batch, without its permit and callbacks.
DispatchResult answerOf(const CompiledChannel &compiled, const DispatchResult &result)
{
    DispatchResult answer;
    answer.messageId = result.messageId;
    answer.sourceStatus = result.sourceStatus;
    answer.response = result.response;
    answer.merged = result.merged;
    answer.delivered = [](const QString &) {}; // As in OIE, this delivery is not recorded.
    answer.notDelivered = [] {};
    const auto log = [channel = compiled.config.name](const Diagnostic &warning) {
        Log::warning("channel", u"The reply to a batch has a warning"_s,
                     {{"channel", channel}, {"warning", warning.text()}});
    };
    answer.warn = result.warn ? result.warn : log; // A refusal has no message.
    return answer;
}

// Reads past the messages that were accepted earlier. Returns the position of the next one.
Result<BatchPosition> skipAccepted(const CompiledChannel &compiled, BatchSplitter &splitter,
                                   const QString &inputId)
{
    BatchPosition place;
    place.inputId = inputId;
    if (inputId.isEmpty())
        return place;

    const auto stored = compiled.store->openReader()->batchPosition(compiled.config.id, inputId);
    if (!stored)
        return Error{ErrorCode::Io, stored.error().message}; // The input is not at fault.
    if (!stored->has_value())
        return place;

    const BatchPosition &last = **stored;
    for (; place.sequenceId <= last.sequenceId; ++place.sequenceId) {
        ASSIGN_OR_RETURN(const auto content, splitter.next());
        if (!content)
            break;
        place.bytes += content->size();
    }

    if (place.bytes != last.bytes) {
        forgetBatchPosition(compiled, inputId);
        return Error{
            ErrorCode::Busy,
            u"An interrupted batch now splits differently and will be read from its start"_s};
    }

    Log::warning(
        "channel", u"An interrupted batch is resumed"_s,
        {{"channel", compiled.config.name}, {"skipped", QString::number(last.sequenceId)}});
    place.firstId = last.firstId;
    return place;
}

constexpr qint64 maxHeldBytes = 128 << 20;

// Estimates the memory that a message takes until it is processed.
qint64 heldBytesOf(const RawMessage &message)
{
    return message.content.size() + 4096;
}

// A source queue answers early by itself. Without Raw content, a halt would lose what was answered.
// An attachment script must not run ahead, since it may pass values on through a shared map.
bool repliesEarly(const CompiledChannel &compiled, const StreamOptions &options)
{
    return options.earlyReply.send && compiled.sourceSettings.firstResponse
        && compiled.sourceSettings.respondAfterProcessing && compiled.storage.allowsSourceQueue()
        && compiled.config.attachmentHandler.type != "JavaScript"_L1;
}

// Passes another source on, and remembers whether it has ended.
class SkippableSource final : public ByteSource
{
public:
    SkippableSource(ByteSource &source, std::shared_ptr<CrashCount> crashCount)
        : m_source(source), m_crashCount(std::move(crashCount))
    {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        const CrashCount::Scope waitForPeer(m_crashCount, CrashCount::Scope::Pause);
        m_last = m_source.read(buffer, size);
        m_bytesRead += m_last ? *m_last : 0;
        return m_last;
    }
    qint64 bytesRead() const { return m_bytesRead; }
    bool hasFailed() const { return !m_last; }

    // Returns whether the end was reached without an error.
    bool skipRest()
    {
        for (std::array<char, 16384> skipped; m_last && *m_last > 0;)
            m_last = m_source.read(skipped.data(), qsizetype(skipped.size()));
        return m_last.ok();
    }

private:
    ByteSource &m_source;
    const std::shared_ptr<CrashCount> m_crashCount;
    Result<qsizetype> m_last = qsizetype(1);
    qint64 m_bytesRead = 0;
};

// Passes another source on, and notes what is needed to tell whether the input is complete.
class ObservedInput final : public ByteSource
{
public:
    ObservedInput(ByteSource &source, const CompiledChannel &compiled) : m_source(source)
    {
        if (checksEnvelopes(compiled))
            m_scanner.emplace();
    }

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        ASSIGN_OR_RETURN(const qsizetype length, m_source.read(buffer, size));
        if (m_start)
            m_start->append(buffer, std::min(length, maxKeptInputBytes - m_start->size()));
        if (m_scanner && length > 0)
            m_scanner->add({buffer, length});
        else if (m_scanner)
            m_envelope = std::exchange(m_scanner, std::nullopt)->finish();
        return length;
    }

    // Is empty until the end has been read.
    const EnvelopeReport &envelope() const { return m_envelope; }
    // Returns what has been read, and stops keeping it.
    QByteArray takeStart() { return std::exchange(m_start, std::nullopt).value_or(QByteArray()); }

private:
    ByteSource &m_source;
    std::optional<EnvelopeScanner> m_scanner;
    EnvelopeReport m_envelope;
    std::optional<QByteArray> m_start = QByteArray();
};

// Tells a waiting sender that its batch exceeds a limit. Without a reply, it would send the batch
// again and again, repeating the messages before the failure each time.
void refuseBatch(const CompiledChannel &compiled, const QByteArray &firstMessage,
                 SkippableSource &payload, const StreamOptions &options, const Error &error)
{
    // Only TCP limits its wait. HTTP reports the failure as a status instead.
    const auto &reply = options.earlyReply.maxWait ? options.earlyReply.send : options.reply;
    if (!reply || !sendsResponses(compiled.sourceSettings))
        return;
    // The sender reads only after it has sent the whole frame, unless that has no end.
    if (options.earlyReply.send && !payload.skipRest())
        return;
    DispatchResult refusal = answerOf(compiled, {});
    refusal.response = Response{MessageStatus::Error,
                                compiled.sourceInbound->fallbackAcknowledgement(firstMessage),
                                {},
                                error.message};
    if (!refusal.response->message.isEmpty())
        reply(refusal);
}

// Without a failure that stands for the rest, everything stored of the batch would look delivered.
void reportBrokenBatch(const CompiledChannel &compiled, const RawMessage &envelope,
                       const Error &error)
{
    if (!compiled.storage.enabled)
        return;

    RawMessage rest;
    rest.sourceMap = envelope.sourceMap;
    rest.batch = envelope.batch;
    rest.error =
        u"The batch broke off after its message %1. The rest is not stored, so it cannot be "
        "reprocessed. Unless it has arrived since, have it sent again. Then resolve this error. "
        "Sending the whole batch repeats the earlier messages.\n%2"_s.arg(
            QString::number(envelope.batch->sequenceId - 1), error.message);
    if (const auto stored = storeFailedInput(compiled, rest); !stored) {
        Log::error("channel", u"The failure of a batch could not be stored"_s,
                   {{"channel", compiled.config.name}, Log::reason(stored.error())});
    }
}

// Dispatches the messages of one batch in order, and sends its reply. A peer takes the only reply
// as a receipt for the whole batch, so it is kept until all messages are stored.
class BatchDispatcher
{
public:
    // `firstId` is that of the batch's first message, if it was accepted before an interruption.
    BatchDispatcher(const CompiledChannel &compiled, const StreamOptions &options,
                    const DispatchOne &dispatch, std::optional<MessageId> firstId)
        : m_compiled(compiled), m_options(options), m_dispatch(dispatch), m_firstId(firstId),
          m_answer(answerOf(compiled, {}))
    {
        m_answer.messageId = firstId.value_or(0);
    }

    std::optional<MessageId> firstId() const { return m_firstId; }
    qint64 heldBytes() const { return m_heldBytes; }

    void hold(RawMessage message)
    {
        m_heldBytes += heldBytesOf(m_held.emplace_back(std::move(message)));
    }

    // Returns how much may stay undispatched, to be queued at the end so that the reply is early.
    qint64 bytesToHoldBack() const
    {
        const bool isReplyWaiting = m_reply ? m_reply->response.has_value()
                                            : m_answer.messageId != 0;
        return isReplyWaiting && repliesEarly(m_compiled, m_options) ? maxHeldBytes : 0;
    }

    // Dispatches the oldest messages until at most `bytes` are held.
    Result<void> dispatchDownTo(qint64 bytes)
    {
        for (; m_heldBytes > bytes; m_held.pop_front()) {
            m_heldBytes -= heldBytesOf(m_held.front());
            RETURN_IF_ERROR(dispatchOne(std::move(m_held.front())));
        }
        return {};
    }

    // Queues the messages that are still held, and sends the reply.
    Result<DispatchResult> finish(const QueueRest &queueRest)
    {
        if (!m_held.empty()) {
            if (const Result<void> stored = queueRest(std::move(m_held)); !stored)
                return fail(stored.error());
            m_options.earlyReply.send(m_reply ? *m_reply : m_answer);
        } else if (m_reply) {
            m_options.reply(*m_reply);
        }
        return std::move(m_answer);
    }

    // Records that the reply is not sent, and returns `error`.
    Error fail(const Error &error)
    {
        if (m_reply && m_reply->response)
            m_reply->notDelivered();
        return error;
    }

private:
    Result<void> dispatchOne(RawMessage message)
    {
        const bool isLast = message.batch->isLast;
        ASSIGN_OR_RETURN(auto result, m_dispatch(std::move(message)));
        if (m_options.onDispatched)
            m_options.onDispatched(result);
        const bool hasErrorResponse = result.response
            && result.response->status == MessageStatus::Error;
        if (hasErrorResponse && m_options.onErrorResponse)
            m_options.onErrorResponse();

        const bool isFirst = !m_firstId;
        if (isFirst)
            m_firstId = result.messageId;

        const bool answersBatch = m_compiled.sourceSettings.firstResponse ? isFirst : isLast;
        if (answersBatch && m_options.reply) {
            if (!isLast)
                result.permit.release(); // The next message needs it.
            m_reply.emplace(std::move(result));
            return {};
        }

        if (result.response)
            result.notDelivered();
        if (answersBatch)
            m_answer = answerOf(m_compiled, result);
        return {};
    }

    const CompiledChannel &m_compiled;
    const StreamOptions &m_options;
    const DispatchOne &m_dispatch;
    std::optional<MessageId> m_firstId;
    DispatchResult m_answer; // What runBatch() returns.
    std::optional<DispatchResult> m_reply; // What is passed to StreamOptions::reply instead.
    std::deque<RawMessage> m_held;
    qint64 m_heldBytes = 0;
};

// Turns the output of a splitter into messages with their positions, warnings and errors. It stays
// one message ahead, because a message has to know whether it is the last.
class BatchMessageReader
{
public:
    // A batch script adds its warnings to `scriptWarnings` while `splitter` runs.
    BatchMessageReader(BudgetedSplitter &splitter, Diagnostics &scriptWarnings,
                       RawMessage &envelope, const StreamOptions &options)
        : m_splitter(splitter), m_scriptWarnings(scriptWarnings), m_envelope(envelope),
          m_options(options), m_inputWarnings(envelope.warnings), m_inputError(envelope.error),
          m_next(splitter.next())
    {}

    bool hasNext() const { return m_next && *m_next; }
    QByteArray nextContent() const { return hasNext() ? **m_next : QByteArray(); }
    // Returns the error that keeps the next message from being read, or null.
    const Error *error() const { return m_next ? nullptr : &m_next.error(); }

    // Returns the next message, and advances the position in the envelope. Requires hasNext().
    RawMessage take()
    {
        m_envelope.content = std::move(**m_next);
        m_envelope.error = m_inputError;
        m_envelope.warnings = m_inputWarnings + std::exchange(m_scriptWarnings, {});
        m_inputWarnings.removeIf(isRoutingWarning); // A failed call is counted once.
        m_splitter.annotate(m_envelope);

        m_next = m_splitter.next();
        if (!hasNext()) // That run of the script has no message of its own.
            m_envelope.warnings += m_scriptWarnings;
        if (m_options.decoding)
            m_options.decoding->complete(m_envelope);

        // A failed batch is incomplete, so the message before the failure is not marked as last.
        BatchPosition &position = *m_envelope.batch;
        position.isLast = !hasNext() && !error();
        position.bytes += m_envelope.content.size();
        if (position.isLast && m_options.errorAtEnd) {
            if (const QString errorAtEnd = m_options.errorAtEnd(); !errorAtEnd.isEmpty())
                m_envelope.error = errorAtEnd;
        }

        RawMessage message = m_envelope;
        ++position.sequenceId;
        return message;
    }

private:
    BudgetedSplitter &m_splitter;
    Diagnostics &m_scriptWarnings;
    RawMessage &m_envelope;
    const StreamOptions &m_options;
    Diagnostics m_inputWarnings;
    const QString m_inputError;
    Result<std::optional<QByteArray>> m_next;
};

Result<void> checkCanBeSplit(const RawMessage &envelope)
{
    if (envelope.form == ContentForm::Binary)
        return Error{ErrorCode::Invalid,
                     u"Binary data cannot be split into messages (Process Batch is on)"_s};
    if (!envelope.attachments.empty())
        return Error{ErrorCode::Invalid,
                     u"A message with attachments cannot be split (Process Batch is on)"_s};
    return {};
}

// The responses to the messages before an interruption are not known when the batch is resumed.
void warnOfSkippedResponses(const CompiledChannel &compiled, const StreamOptions &options,
                            const BatchPosition &start)
{
    if (!start.firstId || !options.onErrorResponse || !sendsResponses(compiled.sourceSettings))
        return;
    Log::warning("channel",
                 u"The error in response action ignores the messages before the interruption"_s,
                 {{"channel", compiled.config.name},
                  {"message", QString::number(*start.firstId)},
                  {"count", QString::number(start.sequenceId - 1)}});
}

// A batch script may have left out the segment that is cut off, and then its messages are whole.
bool endsInCutSegment(const RawMessage &message, const EnvelopeReport &envelope)
{
    return message.batch->isLast && !envelope.cutSegment.isEmpty()
        && message.content.contains(envelope.cutSegment);
}

// Returns what has become no message. `unsplit` is the input if it has given none at all.
std::optional<DroppedInput> findDroppedInput(const BatchSplitter &splitter,
                                             const QByteArray &unsplit)
{
    if (!unsplit.isEmpty() && hasMoreThanHeader(unsplit, splitter.headerLines()))
        return DroppedInput{diagnostic("no-message"_code), unsplit};
    return splitter.dropped();
}

// An error lets the source keep its input, which matters only if none of that has been stored.
Result<void> recordDroppedInput(const CompiledChannel &compiled, const ValueMap &sourceMap,
                                const DroppedInput &dropped)
{
    RawMessage input;
    input.content = dropped.content;
    input.sourceMap = sourceMap;
    const Result<void> stored = recordInputFailure(compiled, std::move(input), dropped.cause);
    if (stored)
        return {};
    Log::error("channel", u"The failure of a batch could not be stored"_s,
               {{"channel", compiled.config.name},
                {"warning", dropped.cause.text()},
                Log::reason(stored.error())});
    return Error{ErrorCode::Io, stored.error().message}; // The input is not at fault.
}

// Returns whether the source will offer its input again after `error`.
bool willBeReadAgain(const SkippableSource &input, const StreamOptions &options, const Error &error)
{
    const bool isRetried = input.hasFailed() && options.willReadAgain && options.willReadAgain();
    return isRetried || error.code == ErrorCode::Stopped;
}

// Counts the messages up to the first error. Returns 0 if a script splits the batch.
int countSplitMessages(const CompiledChannel &compiled, const QByteArray &text)
{
    if (!compiled.batching->format.createSplitter)
        return 0;

    MemorySource payload(text);
    BudgetedSplitter splitter(compiled.batching->format.createSplitter({payload}), compiled.budget,
                              {}, {});
    int count = 0;
    for (auto message = splitter.next(); message && *message; message = splitter.next())
        ++count;
    return count;
}

qsizetype countFilledLines(QByteArray text)
{
    return std::ranges::count_if(text.replace('\r', '\n').split('\n'),
                                 [](const QByteArray &line) { return !line.trimmed().isEmpty(); });
}

} // namespace

std::optional<AddedRecords> findAddedRecords(const CompiledChannel &compiled,
                                             const QByteArray &original, const QByteArray &edited)
{
    if (!compiled.batching || edited == original)
        return std::nullopt;

    // A stored message has no header, so both counts can be too low by the same records.
    const int messages = countSplitMessages(compiled, edited);
    const bool hasMore = messages > 0 ? messages > countSplitMessages(compiled, original)
                                      : countFilledLines(edited) > countFilledLines(original);
    if (!hasMore)
        return std::nullopt;

    const PropertyTree &settings = compiled.config.source.transformer.inbound.properties;
    return AddedRecords{messages, settings.trimmed("batchProperties/batchSkipRecords").toInt() > 0};
}

Result<DispatchResult> runBatch(const CompiledChannel &compiled, RawMessage envelope,
                                ByteSource &payload, const StreamOptions &options,
                                const std::stop_token &halted, const DispatchOne &dispatch,
                                const QueueRest &queueRest,
                                const std::shared_ptr<CrashCount> &crashCount)
{
    RETURN_IF_ERROR(checkCanBeSplit(envelope));

    // Left in the envelope, the ID would make all messages but the first count as repeats.
    const QString inputId = options.inputId.isEmpty() ? envelope.inputId : options.inputId;
    envelope.inputId.clear();

    SkippableSource input(payload, crashCount);
    ByteOrderMarkFilter withoutMark(input);
    ObservedInput text(withoutMark, compiled);
    ConnectorMessage unstored; // Receives the warnings of a batch script.
    // Up to the default limit, a message that is too large is stored, and the batch goes on.
    const qint64 engineLimit = std::max(compiled.budget.inputBytes, BudgetLimits().inputBytes);
    const SplitterInput limited{
        text, options.origin, options.maxMessageBytes > 0 ? options.maxMessageBytes : engineLimit};
    BudgetedSplitter splitter(makeSplitter(compiled, envelope, limited, halted, unstored),
                              compiled.budget, halted, crashCount);

    ASSIGN_OR_RETURN(const BatchPosition start, skipAccepted(compiled, splitter, inputId));
    envelope.batch = start;
    unstored.warnings.clear(); // The skipped messages were stored with theirs.
    warnOfSkippedResponses(compiled, options, start);

    const ValueMap sourceMap = envelope.sourceMap; // Without the entries of single messages.
    BatchDispatcher dispatcher(compiled, options, dispatch, start.firstId);
    BatchMessageReader reader(splitter, unstored.warnings, envelope, options);
    const QByteArray firstMessage = reader.nextContent();
    QByteArray unsplit = text.takeStart();
    if (reader.hasNext() || start.firstId)
        unsplit.clear();
    bool hasCutMessage = false;
    while (reader.hasNext()) {
        RawMessage message = reader.take();
        hasCutMessage = endsInCutSegment(message, text.envelope());
        if (hasCutMessage)
            message.warnings += cutOffWarning(text.envelope());
        dispatcher.hold(std::move(message));
        if (options.onSplit)
            options.onSplit(dispatcher.heldBytes() + reader.nextContent().size());

        // A failed batch gets no early reply, so nothing may be left to be queued with it.
        const qint64 heldBack = reader.error() ? 0 : dispatcher.bytesToHoldBack();
        if (const Result<void> dispatched = dispatcher.dispatchDownTo(heldBack); !dispatched)
            return dispatcher.fail(dispatched.error());
        envelope.batch->firstId = dispatcher.firstId();
    }

    // A broker offers a malformed batch again and again, without getting any further.
    const bool hasNewMessages = envelope.batch->sequenceId > start.sequenceId;
    if (reader.error()) {
        std::optional<Error> error = *reader.error();
        if (options.maxMessageBytes == 0 && error->message == limited.tooLong().message) {
            error = Error{
                ErrorCode::Exhausted,
                u"A message of the batch exceeds the Message size limit "
                "(messageSizeMegabytes) of %1 MB"_s.arg(compiled.budget.inputBytes >> 20)};
        }
        const bool willResume = willBeReadAgain(input, options, *error) && !inputId.isEmpty();
        if (hasNewMessages && !willResume)
            reportBrokenBatch(compiled, envelope, *error);
        if (error->code == ErrorCode::Exhausted)
            refuseBatch(compiled, firstMessage, input, options, *error);
        return dispatcher.fail(*error);
    }

    const bool isRepeat = start.firstId && !hasNewMessages;
    std::optional<DroppedInput> dropped = findDroppedInput(splitter, unsplit);
    if (!dropped && !hasCutMessage && !text.envelope().cutSegment.isEmpty())
        dropped = DroppedInput{cutOffWarning(text.envelope()), {}};
    if (dropped && !isRepeat) {
        const Result<void> stored = recordDroppedInput(compiled, sourceMap, *dropped);
        if (!stored && !hasNewMessages)
            return stored.error();
    }
    if (!isRepeat)
        recordWrongCounts(compiled, sourceMap, text.envelope());
    return dispatcher.finish(queueRest);
}

Result<DispatchResult> findEarlierDispatch(const CompiledChannel &compiled, const QString &inputId)
{
    const auto stored = compiled.store->openReader()->batchPosition(compiled.config.id, inputId);
    if (!stored)
        return Error{ErrorCode::Io, stored.error().message}; // The input is not at fault.
    DispatchResult earlier;
    earlier.messageId = *stored ? (*stored)->firstId.value_or(0) : 0;
    return answerOf(compiled, earlier);
}

Result<ConnectorMessage> storeFailedInput(const CompiledChannel &compiled, const RawMessage &input)
{
    ConnectorMessage failed;
    ASSIGN_OR_RETURN(failed.messageId, compiled.store->nextMessageId(compiled.config.id));
    failed.channelId = compiled.config.id;
    failed.channelName = compiled.config.name;
    failed.connectorName = u"Source"_s;
    failed.revision = compiled.config.revision;
    failed.receivedDate = QDateTime::currentMSecsSinceEpoch();
    failed.sourceMap = input.sourceMap;
    if (input.batch) {
        failed.sourceMap.insert(MapKey::batchId, input.batch->firstId.value_or(failed.messageId));
        failed.sourceMap.insert(MapKey::batchSequenceId, qint32(input.batch->sequenceId));
        failed.sourceMap.insert(MapKey::batchComplete, false);
    }

    WriteBatch batch(compiled.config.id, compiled.storage, Transaction::Receive);
    batch.insertMessage(failed.messageId, failed.receivedDate, std::nullopt, std::nullopt);
    batch.insertConnectorMessage(failed);
    batch.storeSourceMap(failed);
    if (!input.content.isEmpty()) {
        const bool isBinary = input.form == ContentForm::Binary;
        batch.storeContent(failed, ContentType::Raw,
                           isBinary ? encodeBase64(input.content) : input.content,
                           compiled.sourceInbound->name());
    }

    const MessageStatus previous = std::exchange(failed.status, MessageStatus::Error);
    failed.setError(ErrorKind::Processing, input.error);
    batch.storeErrors(failed, ErrorKind::Processing);
    batch.updateStatus(failed, previous);
    batch.markProcessed(failed.messageId);
    RETURN_IF_ERROR(compiled.store->commit(std::move(batch), Durability::Durable));
    return failed;
}

void forgetBatchPosition(const CompiledChannel &compiled, const QString &inputId)
{
    WriteBatch batch(compiled.config.id, StorageSettings{});
    batch.removeBatchPosition(inputId);
    if (const auto removed = compiled.store->commit(std::move(batch), Durability::Relaxed);
        !removed) {
        Log::warning("channel", u"The position in a finished batch could not be deleted"_s,
                     {{"channel", compiled.config.name}, Log::reason(removed.error())});
    }
}

} // namespace millrace
