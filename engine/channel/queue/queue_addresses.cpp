// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/queue_addresses.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/channel.h"
#include "engine/channel/reprocessing/stored_content.h"
#include "engine/channel/scripts/script_contexts.h"

namespace millrace {

namespace {

Result<std::vector<ConnectorMessage>> queuedAfter(const CompiledChannel &compiled,
                                                  const Destination &destination, MessageId after)
{
    ConnectorMessageQuery query;
    query.channelId = compiled.config.id;
    query.metaDataId = destination.config().metaDataId;
    query.after = after;
    return compiled.store->openReader()->connectorMessages(query);
}

Result<std::optional<OutgoingProperties::Readdressed>> readdressed(const CompiledChannel &compiled,
                                                                   const Destination &destination,
                                                                   const ConnectorMessage &message)
{
    if (!message.sent || !message.damage.isEmpty())
        return std::optional<OutgoingProperties::Readdressed>();
    return destination.properties().readdress(message.sent->data, {&message, sharedMaps(compiled)});
}

Result<JobOutcome> rewriteAddresses(const CompiledChannel &compiled, const Destination &destination,
                                    const std::stop_token &stop)
{
    JobOutcome outcome;
    for (MessageId last = 0; !stop.stop_requested();) {
        ASSIGN_OR_RETURN(const auto page, queuedAfter(compiled, destination, last));
        if (page.empty())
            return outcome;
        WriteBatch batch(compiled.config.id, compiled.storage, Transaction::Queued);
        for (ConnectorMessage message : page) {
            if (!message.sent || !message.damage.isEmpty())
                continue;
            const Result<bool> isChanged = updateAddress(message, destination.properties(),
                                                         sharedMaps(compiled));
            if (!isChanged) {
                outcome.addFailure(message.messageId, isChanged.error().message);
            } else if (*isChanged) {
                batch.storeContent(message, ContentType::Sent, message.sent->data);
                batch.storeRun(message);
                ++outcome.done;
            }
        }
        RETURN_IF_ERROR(compiled.store->commit(std::move(batch), Durability::Durable));
        last = page.back().messageId;
    }
    return Error{ErrorCode::Stopped, u"Readdressing was interrupted"_s};
}

} // namespace

Result<std::vector<OutdatedQueue>> findOutdatedQueues(const Channel &channel)
{
    const CompiledChannel &compiled = channel.compiled();
    std::vector<OutdatedQueue> queues;
    for (const auto &destination : compiled.destinations) {
        if (!destination->queue() || destination->settings().regenerateTemplate)
            continue;
        ASSIGN_OR_RETURN(const auto page, queuedAfter(compiled, *destination, 0));
        for (const ConnectorMessage &message : page) {
            if (const auto change = readdressed(compiled, *destination, message);
                change && *change) {
                queues.push_back({compiled.config.id, message.metaDataId,
                                  destination->config().name, (*change)->oldAddress,
                                  (*change)->newAddress});
                break;
            }
        }
    }
    return queues;
}

void warnOfRedirectedQueues(const Channel &channel)
{
    const CompiledChannel &compiled = channel.compiled();
    for (const auto &destination : compiled.destinations) {
        if (!destination->queue() || !destination->settings().regenerateTemplate)
            continue;

        const auto oldest = compiled.store->openReader()->connectorMessages(
            {.channelId = compiled.config.id,
             .metaDataId = destination->config().metaDataId,
             .limit = 1});
        if (!oldest || oldest->empty())
            continue;

        const auto change = readdressed(compiled, *destination, oldest->front());
        if (change && *change) {
            Log::warning(
                "channel",
                u"Messages that were queued for another address go to the new one, "
                "because Regenerate Template is on"_s,
                {{"channel", compiled.config.name}, {"connector", destination->config().name}});
        }
    }
}

Result<JobOutcome> readdressQueuedMessages(Channel &channel, MetaDataId metaDataId,
                                           std::stop_token stop)
{
    for (const auto &destination : channel.compiled().destinations) {
        if (destination->config().metaDataId != metaDataId || !destination->queue())
            continue;
        const bool wasStarted = destination->isStarted();
        RETURN_IF_ERROR(wasStarted ? channel.stopConnector(metaDataId) : Result<void>());
        const Result<JobOutcome> outcome = rewriteAddresses(channel.compiled(), *destination, stop);
        destination->queue()->buffer().invalidate();
        RETURN_IF_ERROR(wasStarted ? channel.startConnector(metaDataId) : Result<void>());
        return outcome;
    }
    return Error{ErrorCode::NotFound, u"There is no destination %1 with a queue"_s.arg(metaDataId)};
}

} // namespace millrace
