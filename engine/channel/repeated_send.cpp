// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/repeated_send.h"

#include "engine/base/check.h"
#include "engine/base/wall_clock.h"
#include "engine/channel/destination_processor.h"
#include "engine/model/repair_records.h"

namespace millrace {

namespace {

// Only the knowledge that the receiver may have the message outlasts an attempt.
void clearFailedAttempt(ConnectorMessage &row)
{
    row.receivedDate = wallClockTime();
    row.sendAttempts = 0;
    row.sendDate = row.responseDate = 0;
    if (row.sendResult < SendResult::MayHaveArrived)
        row.sendResult = SendResult::NotSent;
    row.response = row.processedResponse = std::nullopt;
    row.responseTransformed.reset();
    row.setError(ErrorKind::Processing, {});
    row.setError(ErrorKind::Response, {});
}

Result<void> repeatInQueue(const CompiledChannel &compiled, const Destination &destination,
                           ConnectorMessage row, WriteBatch batch, const std::stop_token &halted)
{
    const std::shared_ptr<DestinationQueue> queue = destination.queue();
    row.status = MessageStatus::Queued;
    row.queuePlace = queue->buffer().reservePlaceAtEnd(row.messageId);
    batch.storeQueuePlace(row);
    batch.storeErrors(row);
    batch.updateSend(row);
    batch.updateStatus(row, MessageStatus::Error);
    batch.whenCommitted([queue, row] { queue->add(row, DestinationQueue::Origin::NotTried); });
    PendingCommits pending(compiled, halted);
    pending.submit(std::move(batch), Durability::Durable);
    return pending.waitForAll();
}

// The failure stays open during the send, as one that may have arrived. After a crash it is then
// true as it is stored, and recovery has nothing to do.
Result<void> repeatDirectly(const CompiledChannel &compiled, Destination &destination,
                            ConnectorMessage row, WriteBatch batch, const std::stop_token &halted)
{
    ConnectorMessage begun = row;
    begun.sendAttempts = 1;
    begun.sendResult = std::max(row.sendResult, SendResult::MayHaveArrived);
    begun.setError(ErrorKind::Processing,
                   u"A repair has begun to send the message again, and its result is not known."_s);
    batch.storeErrors(begun);
    batch.updateSend(begun);
    PendingCommits pending(compiled, halted);
    pending.submit(std::move(batch), Durability::Durable);
    RETURN_IF_ERROR(pending.waitUntilWritten());

    ProcessingContext processing;
    processing.messageId = row.messageId;
    processing.lateWarnings = compiled.lateWarnings->of(processing.messageId);
    processing.storage = compiled.storage;
    processing.trail = std::make_shared<MessageTrail>(
        MessageTrail{.channelId = compiled.config.id,
                     .permitLimit = compiled.sourceSettings.processingThreads,
                     .halted = halted,
                     .defersSync = compiled.storage.durable});
    processing.stop = halted;
    processing.mayBeProcessed = true;
    auto processed = DestinationProcessor(compiled, destination, row, processing, pending).repeat();
    if (processed.last) {
        processed.last->updateSend(row); // Also if nothing was sent.
        pending.submit(std::move(*processed.last), processing.durability);
    }
    RETURN_IF_ERROR(pending.waitForAll());
    if (processed.outcome == DestinationProcessor::Outcome::Lost)
        return Error{ErrorCode::Stopped, u"Channel \"%1\" was halted"_s.arg(compiled.config.name)};
    return {};
}

} // namespace

Result<void> repeatSend(const CompiledChannel &compiled, RepeatedSend repair,
                        const std::stop_token &halted)
{
    std::vector<ConnectorMessage> &rows = repair.message.connectorMessages;
    ConnectorMessage &source = rows.front();
    for (const MetaDataId id : repair.destinations) {
        const auto row = std::ranges::find(rows, id, &ConnectorMessage::metaDataId);
        MILLRACE_CHECK(row != rows.end() && isOpenFailure(*row) && row->sent);
        const auto destination = std::ranges::find(
            compiled.destinations, id, [](const auto &each) { return each->config().metaDataId; });
        if (destination == compiled.destinations.end() || row->basis != compiled.basis.current()) {
            return Error{ErrorCode::Stopped,
                         u"Channel \"%1\" or what it uses has changed since the plan was made, so "
                         "the scripts would have to run again"_s.arg(compiled.config.name)};
        }
        source.earlierAttempts.push_back(attemptOf(*row));
        clearFailedAttempt(*row);
        row->sourceMap = source.sourceMap;

        WriteBatch batch(compiled.config.id, compiled.storage, Transaction::Destination);
        batch.renewConnectorMessage(*row);
        batch.storeEarlierAttempts(source);
        if (source.sourceMap.contains(MapKey::earlierFailures)) // A queue reads them from there.
            batch.storeSourceMap(source);
        if (!repair.copies.empty())
            batch.resolveFailures({source.messageId, repair.copies, {sourceMetaDataId, id}, false});
        // A job that is interrupted before this comes back for the other destinations.
        if (id == repair.destinations.back() && !repair.inputId.isEmpty())
            batch.storeBatchPosition({.firstId = source.messageId, .inputId = repair.inputId});
        RETURN_IF_ERROR(
            (*destination)->queue()
                ? repeatInQueue(compiled, **destination, *row, std::move(batch), halted)
                : repeatDirectly(compiled, **destination, *row, std::move(batch), halted));
    }
    return {};
}

} // namespace millrace
