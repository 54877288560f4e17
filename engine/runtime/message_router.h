// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel.h"
#include "engine/channel/hosting/connector_host.h"

namespace millrace {

class ChannelRepository;
class ChannelTransitions;
class ConnectionLog;
class DeploymentRecord;
class DeploymentRegistry;

/// Delivers messages to deployed channels by ID, and is the ConnectorHost of all connectors.
///
/// Calls block until the message is processed. routeMessage() also waits for a channel that is
/// about to start, and returns as soon as the sender is halted; see docs/internals/threading.md.
/// Delivery fails with NotFound for an unknown channel, Stopped if it is not deployed, or the
/// channel's own error. Thread-safe.
class MessageRouter final : public ConnectorHost
{
public:
    /// The arguments must outlive this object.
    MessageRouter(const ChannelRepository &repository, const DeploymentRegistry &deployments,
                  const DeploymentRecord &record, const ChannelTransitions &transitions,
                  WaitGraph &waits, ConnectionLog &connections)
        : m_repository(repository), m_deployments(deployments), m_record(record),
          m_transitions(transitions), m_waits(waits), m_connections(connections)
    {}

    /// Delivers a new message, which the channel may split into a batch.
    Result<DispatchResult> dispatch(const ChannelId &id, RawMessage raw,
                                    Channel::Admission admission);
    /// Delivers a stored message again, without splitting it and even if the channel is paused.
    Result<DispatchResult> reprocess(const ChannelId &id, RawMessage raw);
    /// See Channel::sendStoredContent().
    Result<void> sendStoredContent(const ChannelId &id, const Message &message,
                                   const QString &inputId);

    Result<std::optional<Response>> routeMessage(const ChannelId &target,
                                                 RawMessage message) override;
    /// Finds a deployed channel by the name of its deployed version, and any other by its saved
    /// name. Saving a new name therefore changes nothing until the channel is deployed.
    ChannelId channelIdByName(const QString &name) const override;
    void sourceFailed(const ChannelId &channelId, const QString &error) override;
    void connectionChanged(const ChannelId &channelId, MetaDataId metaDataId, ConnectionState state,
                           const QString &text) override;
    void reportBadFrame(const ChannelId &channelId, MetaDataId metaDataId, const QString &text,
                        const ByteExcerpt &bytes) override;

private:
    using Reply = Result<std::optional<Response>>;
    /// A channel that stays open for one payload.
    struct Entrance
    {
        std::shared_ptr<Channel> channel;
        std::shared_ptr<Channel::ActiveDispatch> dispatch;
    };

    std::shared_ptr<const ChannelConfig> activeConfig(const ChannelId &id) const;
    Error unavailable(const ChannelId &id) const;
    Result<Entrance> tryEnter(const ChannelId &id, Channel::Admission admission) const;
    Result<Entrance> enter(const ChannelId &id, const MessageTrail *sender);
    Reply deliver(const ChannelId &target, RawMessage message);
    Reply deliverUnlessHalted(const ChannelId &target, RawMessage message);

    const ChannelRepository &m_repository;
    const DeploymentRegistry &m_deployments;
    const DeploymentRecord &m_record;
    const ChannelTransitions &m_transitions;
    WaitGraph &m_waits;
    ConnectionLog &m_connections;
    WorkerPool m_pool; ///< Declared last because its threads use the other members.
};

} // namespace millrace
