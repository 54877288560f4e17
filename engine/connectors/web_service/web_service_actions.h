// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Adds Get Operations, Test Connection and Generate Envelope to the Web Service Sender.
void addWebServiceActions(ConnectorType &type);

} // namespace millrace
