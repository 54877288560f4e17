// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Accounts for every element of a channel file: it is honored, or it gets a warning, or it
/// prevents deployment. SettingSchema::check() has the rules. The functions run no script, use no
/// files and can be called from any thread.

#include "engine/channel/spi/connector_registry.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace {

class DataTypeRegistry;

/// Checks the `<properties>` of a connector. The item of each location is the element's path.
std::vector<ChannelProblem> checkConnectorSettings(const ConnectorConfig &connector,
                                                   const ConnectorType &type);

/// Checks a whole channel, except for the properties of disabled destinations and steps. Unknown
/// connector, data and step types are left for buildChannel() to report.
std::vector<ChannelProblem> checkChannelSettings(const ChannelConfig &channel,
                                                 const ConnectorRegistry &connectors,
                                                 const DataTypeRegistry &dataTypes);

} // namespace millrace
