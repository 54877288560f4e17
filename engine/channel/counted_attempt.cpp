// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/counted_attempt.h"

#include "engine/base/literals.h"
#include "engine/channel/error_events.h"

namespace millrace {

namespace {

// Returns the connector messages at which the processing of `stored` keeps ending.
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

// Runs no script and no parser, not even the postprocessor.
Result<void> setAsideExhausted(const CompiledChannel &parts, const ConnectorMessage &message)
{
    const QString reason =
        u"The message was set aside: processing began %1 times, and each time the engine ended or "
        "had to be halted. Remove the cause, then reprocess the message."_s.arg(
            AttemptJournal::limit);
    WriteBatch batch(parts.config.id, parts.storage, Transaction::Finish);
    std::vector<ConnectorMessage> failing{message};
    if (message.isSource()) {
        const auto stored = parts.store->openReader()->load(parts.config.id, message.messageId);
        if (!stored)
            return stored.error();
        failing = unfinishedParts(*stored);
    }
    for (ConnectorMessage &part : failing) {
        const MessageStatus previous = std::exchange(part.status, MessageStatus::Error);
        part.setError(ErrorKind::Processing, reason);
        batch.storeErrors(part, ErrorKind::Processing);
        batch.updateStatus(part, previous);
    }
    if (message.isSource())
        batch.markProcessed(message.messageId);
    if (auto committed = parts.store->commit(std::move(batch), Durability::Durable); !committed)
        return committed;
    for (const ConnectorMessage &part : failing) {
        logFailure(parts, part, reason);
        publishError(parts, part,
                     part.isSource() ? ErrorEventType::SourceConnector
                                     : ErrorEventType::DestinationConnector,
                     reason);
    }
    return {};
}

} // namespace

Result<void> runCountedAttempt(const CompiledChannel &parts, const ConnectorMessage &message,
                               const std::stop_token &halted,
                               const std::function<Result<void>(std::shared_ptr<Attempt>)> &process)
{
    if (!parts.attempts || !parts.attempts->covers(message))
        return process(nullptr);
    const auto attempt = std::make_shared<Attempt>(*parts.attempts, message, halted);
    Result<void> outcome;
    try {
        outcome = attempt->isExhausted() ? setAsideExhausted(parts, message) : process(attempt);
    } catch (const std::bad_alloc &) {
        attempt->end(Error{ErrorCode::Io, u"the system is out of memory"_s});
        throw;
    }
    attempt->end(outcome);
    return outcome;
}

} // namespace millrace
