// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Short, translated descriptions of a connector's settings for the outline and the destination
/// table. The functions cannot fail. UI thread only.

#include "engine/model/config/channel_config.h"
#include "engine/model/config/connector_type_info.h"

namespace millrace::ui {

class ChannelList;

/// Returns the summary that the connector's type gives, such as "lab.test:6660", or an empty string
/// if the type has none or is not in `types`.
QString endpointText(const std::vector<ConnectorTypeInfo> &types, const ConnectorConfig &connector,
                     const ChannelList &channels);
/// Returns when the destination queues messages: never, on failure or always.
QString queueText(const ConnectorConfig &connector);
/// Returns the condition of the enabled rules, such as "MSH-9.1 is ORU", or a dash if there is
/// none.
QString filterText(const ConnectorConfig &connector, const ChannelConfig &channel);
/// Returns a text such as "2 rules", or a dash for 0.
/// Returns a text such as "1 step", or a dash for 0.
QString stepCountText(int count);
/// Returns the one-based chain number of each destination, including disabled ones.
std::vector<int> chainNumbers(const ChannelConfig &channel);

} // namespace millrace::ui
