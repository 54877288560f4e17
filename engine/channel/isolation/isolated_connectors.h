// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/datatype/data_type.h"

namespace millrace {

/// Returns `type` as an isolated workspace runs it. A destination sends each message either really
/// or to a simulated receiver, and a source that would fetch messages from the site is idle. If the
/// real factory fails with Unsupported, a destination can only be simulated, and a source takes
/// only the messages that the user sends.
///
/// Its factories need a ChannelConnectorContext, and `dataTypes` must outlive them. Thread-safe.
ConnectorType isolatedConnectorType(const ConnectorType &type, const DataTypeRegistry &dataTypes);

} // namespace millrace
