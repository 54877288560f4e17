// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel.h"
#include "engine/channel/connector_host.h"

namespace millrace {

class ChannelRepository;
class ConnectionLog;
class DeploymentRegistry;

/// Delivers messages to deployed channels by ID, and is the ConnectorHost of all connectors.
///
/// Messages are processed on the calling thread, without a lock held. Delivery fails with NotFound
/// for an unknown channel, Stopped if it is not deployed, or the channel's own error. Thread-safe.
class MessageRouter final : public ConnectorHost
{
public:
    /// The arguments must outlive this object.
    MessageRouter(const ChannelRepository &repository, const DeploymentRegistry &deployments,
                  ConnectionLog &connections)
        : m_repository(repository), m_deployments(deployments), m_connections(connections)
    {}

    /// Delivers a new message, which the channel may split into a batch.
    Result<DispatchResult> dispatch(const ChannelId &id, RawMessage raw,
                                    Channel::Admission admission);
    /// Delivers a stored message again, without splitting it and even if the channel is paused.
    Result<DispatchResult> reprocess(const ChannelId &id, RawMessage raw);

    Result<std::optional<Response>> routeMessage(const ChannelId &target,
                                                 RawMessage message) override;
    ChannelId channelIdByName(const QString &name) const override;
    void sourceFailed(const ChannelId &channelId, const QString &error) override;
    void connectionChanged(const ChannelId &channelId, MetaDataId metaDataId, ConnectionState state,
                           const QString &text) override;

private:
    Error unavailable(const ChannelId &id) const;

    const ChannelRepository &m_repository;
    const DeploymentRegistry &m_deployments;
    ConnectionLog &m_connections;
};

} // namespace millrace
