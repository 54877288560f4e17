// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Labels and icons for connectors in channel lists. No operation can fail. UI thread only.

#include "engine/model/monitoring/channel_state.h"

#include <QString>

namespace millrace::ui {

class ChannelList;

/// Returns a name such as "Source" or "D2 Lab".
QString connectorName(const ConnectorSnapshot &connector);
/// Returns the name of the connector's icon.
QString connectorIcon(const ConnectorSnapshot &connector);
/// Returns a state such as "2 connected" or "Disabled".
QString connectionStateText(const ConnectorSnapshot &connector);
/// Returns whether a running connector's last attempt failed.
bool isFailing(const ConnectorSnapshot &connector);
/// Returns text such as "RIS failing" if a running channel has connectors that fail or are
/// stopped, and otherwise an empty string.
QString connectorProblemText(const ChannelSnapshot &channel);
/// Returns the connector's type and address.
QString endpointText(const ConnectorSnapshot &connector, const ChannelList &channels);
/// Returns the connector's address or target channel, or an empty string if it has none.
QString addressText(const ConnectorSnapshot &connector, const ChannelList &channels);

} // namespace millrace::ui
