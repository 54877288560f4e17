// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/faults/unfinished_message.h"

#include "engine/base/literals.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/warnings/late_warnings.h"

namespace millrace {

namespace {

// Returns the connector messages at which the processing of `stored` stopped.
std::vector<ConnectorMessage> unfinishedParts(const Message &stored)
{
    std::vector<ConnectorMessage> open = stored.connectorMessages;
    std::erase_if(open, [](const ConnectorMessage &part) {
        return part.status != MessageStatus::Received && part.status != MessageStatus::Pending;
    });
    if (open.empty() && !stored.connectorMessages.empty()) // It is the postprocessor.
        open.push_back(stored.connectorMessages.front());
    return open;
}

} // namespace

StorageSettings storageToFinish(const CompiledChannel &compiled, const ConnectorMessage &stored)
{
    // Recovery resumes a message that has Encoded content, and then relies on its maps too.
    const StorageMode needed = stored.encoded ? StorageMode::Production : StorageMode::Raw;
    if (compiled.storage.mode >= needed)
        return compiled.storage;
    StorageSettings storage = StorageSettings::forMode(needed);
    storage.durable = compiled.storage.durable;
    storage.storeAttachments = compiled.config.storeAttachments;
    storage.encryption = compiled.storage.encryption;
    return storage;
}

Error unfinishedError(const ProcessingContext &processing)
{
    if (processing.stop.stop_requested())
        return Error{ErrorCode::Stopped, u"the channel was halted"_s};
    return Error{ErrorCode::Io, u"a destination chain could not store its results"_s};
}

void recordInterruptedSend(ConnectorMessage &row, const Destination *destination)
{
    const bool onlyQueues = destination && destination->queue()
        && !destination->settings().sendFirst;
    if (row.status == MessageStatus::Received && !onlyQueues)
        row.sendResult = std::max(row.sendResult, SendResult::MayHaveArrived);
}

Result<void> failUnfinished(const CompiledChannel &compiled, const ConnectorMessage &message,
                            const QString &reason)
{
    WriteBatch batch(compiled.config.id, storageToFinish(compiled, message), Transaction::Finish);
    std::vector<ConnectorMessage> failing{message};
    if (message.isSource()) {
        ASSIGN_OR_RETURN(const auto stored,
                         compiled.store->openReader()->load(compiled.config.id, message.messageId));
        failing = unfinishedParts(stored);
    }

    // An earlier error explains more than `reason`, and has been counted already.
    std::erase_if(failing,
                  [](const ConnectorMessage &part) { return part.status == MessageStatus::Error; });
    for (ConnectorMessage &part : failing) {
        const MessageStatus previous = std::exchange(part.status, MessageStatus::Error);
        part.setError(ErrorKind::Processing, reason);
        if (!part.isSource()
            && previous != MessageStatus::Pending) // A send may have been under way.
            part.sendResult = std::max(part.sendResult, SendResult::MayHaveArrived);
        batch.storeErrors(part, ErrorKind::Processing);
        batch.updateStatus(part, previous);
    }

    if (message.isSource())
        batch.markProcessed(message.messageId);
    RETURN_IF_ERROR(compiled.store->commit(std::move(batch), Durability::Durable));
    for (const ConnectorMessage &part : failing) {
        logFailure(compiled, part, reason);
        publishError(compiled, part,
                     part.isSource() ? ErrorEventType::SourceConnector
                                     : ErrorEventType::DestinationConnector,
                     reason);
    }
    return {};
}

void warnIfLeftUnfinished(const CompiledChannel &compiled, MessageId id)
{
    if (!compiled.storage.enabled)
        return;
    // A lack of memory may be what has interrupted the message.
    (void)unlessOutOfMemory([&]() -> Result<void> {
        ASSIGN_OR_RETURN(const Message stored,
                         compiled.store->openReader()->load(compiled.config.id, id));
        const Diagnostic warning = diagnostic("interrupted-processing"_code);
        if (stored.processed || compiled.warningPolicy.isOff(warning))
            return {};
        compiled.lateWarnings->of(id)->add({compiled.store,
                                            compiled.storage,
                                            {compiled.config.id, id, sourceMetaDataId},
                                            warning});
        return {};
    });
}

} // namespace millrace
