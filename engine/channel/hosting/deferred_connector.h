// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Creates the connectors of a channel.
///
/// A setting such as a listener's port may use a variable that the deploy script has yet to set.
/// The result is then a proxy that creates the real connector when it starts, so connectors never
/// see such variables. An unset variable or an invalid value fails that start.
///
/// The functions fail as the type's factory does, and can be called from any thread. `context` must
/// outlive the result.

#include "engine/channel/hosting/channel_connector_context.h"
#include "engine/channel/spi/connector_type.h"

namespace millrace {

class ProblemReport;

/// Creates a source, or a proxy for it.
Result<std::unique_ptr<SourceConnector>> createOrDeferSource(const ConnectorType &type,
                                                             ChannelConnectorContext &context);
/// Creates a destination, or a proxy for it.
Result<std::unique_ptr<DestinationConnector>> createOrDeferDestination(
    const ConnectorType &type, ChannelConnectorContext &context);

/// Warns of what would fail a start of the connector with the values in `maps`: a value that does
/// not suit its setting, or a missing certificate. Reports nothing if a variable has no value yet.
void reportStartFailures(const ConnectorType &type, const ChannelConnectorContext &context,
                         const ScriptMaps &maps, ProblemReport &report);

} // namespace millrace
