// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/message_router.h"

#include "engine/channel/error_events.h"
#include "engine/services/channel_repository.h"
#include "engine/services/connection_log.h"
#include "engine/services/deployment_registry.h"

namespace millrace {

Error MessageRouter::unavailable(const ChannelId &id) const
{
    const auto config = m_repository.find(id);
    return config ? notDeployed(config->name) : noSuchChannel(id);
}

Result<DispatchResult> MessageRouter::dispatch(const ChannelId &id, RawMessage raw,
                                               Channel::Admission admission)
{
    if (const auto channel = m_deployments.channel(id))
        return channel->dispatchPayload(std::move(raw), admission);
    return unavailable(id);
}

Result<DispatchResult> MessageRouter::reprocess(const ChannelId &id, RawMessage raw)
{
    if (const auto channel = m_deployments.channel(id))
        return channel->dispatch(std::move(raw), Channel::Admission::Forced);
    return unavailable(id);
}

Result<std::optional<Response>> MessageRouter::routeMessage(const ChannelId &target,
                                                            RawMessage message)
{
    auto result = dispatch(target, std::move(message), Channel::Admission::Normal);
    if (!result)
        return result.error();
    result->delivered({}); // Returning the response counts as delivering it.
    return result->response;
}

ChannelId MessageRouter::channelIdByName(const QString &name) const
{
    return m_repository.idByName(name);
}

void MessageRouter::sourceFailed(const ChannelId &channelId, const QString &error)
{
    if (const auto channel = m_deployments.channel(channelId))
        publishSourceError(channel->parts(), error);
}

void MessageRouter::connectionChanged(const ChannelId &channelId, MetaDataId metaDataId,
                                      ConnectionState state, const QString &text)
{
    if (const auto config = m_repository.find(channelId))
        m_connections.record(*config, metaDataId, state, text);
}

} // namespace millrace
