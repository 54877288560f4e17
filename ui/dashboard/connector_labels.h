// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Labels and icons for connectors in channel lists. No operation can fail. Thread-safe.

#include "engine/model/channel_state.h"

#include <QString>

namespace millrace::ui {

/// Returns a name such as "Source" or "D2 Lab".
QString connectorName(const ConnectorSnapshot &connector);
/// Returns the name of the connector's icon.
QString connectorIcon(const ConnectorSnapshot &connector);
/// Returns a state such as "2 connected" or "Disabled".
QString connectionStateText(const ConnectorSnapshot &connector);
/// Returns the connector's type and address.
QString endpointText(const ConnectorSnapshot &connector);

} // namespace millrace::ui
