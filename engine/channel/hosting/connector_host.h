// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/message.h"
#include "engine/model/monitoring/channel_state.h"

#include <optional>

namespace millrace {

/// The part of the engine that a channel calls on behalf of its connectors and scripts, to reach
/// other channels and the connection log. It must be thread-safe and outlive the channel.
class ConnectorHost
{
public:
    virtual ~ConnectorHost() = default;

    /// Sends `message` through channel `target` and waits for its response. Fails with NotFound
    /// (not deployed), Stopped, Busy (waiting would deadlock) or the store's error.
    virtual Result<std::optional<Response>> routeMessage(const ChannelId &target,
                                                         RawMessage message) = 0;
    /// Returns the ID of the channel with this name, or an empty ID if there is none.
    virtual ChannelId channelIdByName(const QString & /*name*/) const { return {}; }
    /// Raises an error event about a channel's source connector. Does not block.
    virtual void sourceFailed(const ChannelId &, const QString & /*error*/) {}
    /// Records a connector's connection state for the dashboard and the connection log.
    virtual void connectionChanged(const ChannelId &channelId, MetaDataId metaDataId,
                                   ConnectionState state, const QString &text) = 0;
    /// Records a failure together with the received bytes that it is about.
    virtual void reportBadFrame(const ChannelId &channelId, MetaDataId metaDataId,
                                const QString &text, const ByteExcerpt & /*bytes*/)
    {
        connectionChanged(channelId, metaDataId, ConnectionState::Failure, text);
    }
};

} // namespace millrace
