// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// An endpoint that a connector's settings name.
struct ConnectorEndpoint
{
    Endpoint endpoint; ///< Its address is empty if it has a variable.
    /// Whether messages come from it or go to it over a connection that the connector makes.
    bool isPeer = false;
};

/// Returns the endpoints of a connector of `channel`, from its descriptor. `settings` may be as
/// written or as rendered. Does no I/O and cannot fail. Thread-safe.
std::vector<ConnectorEndpoint> endpointsOfConnector(const ConnectorType &type,
                                                    PropertyTree settings, const ChannelId &channel,
                                                    Isolation isolation);

} // namespace millrace
