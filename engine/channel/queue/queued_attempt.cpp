// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/queued_attempt.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/content_removal.h"
#include "engine/channel/destination.h"
#include "engine/channel/destination_processor.h"
#include "engine/channel/faults/store_outage.h"

namespace millrace {

namespace {

ProcessingContext contextOfQueued(const CompiledChannel &compiled, const ConnectorMessage &message,
                                  std::stop_token halted, std::shared_ptr<CrashCount> crashCount)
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
    return processing;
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

DestinationQueue::Outcome attemptQueued(const CompiledChannel &compiled, Destination &destination,
                                        ConnectorMessage &message, std::stop_token halted,
                                        std::shared_ptr<CrashCount> crashCount)
{
    const ProcessingContext processing = contextOfQueued(compiled, message, std::move(halted),
                                                         std::move(crashCount));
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
