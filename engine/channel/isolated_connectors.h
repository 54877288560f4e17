// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/datatype/data_type.h"

namespace millrace {

/// Returns `type` as an isolated workspace runs it. A destination sends each message either really
/// or to a simulated receiver, and a source that would fetch messages from the site is idle.
///
/// Its factories need a ChannelConnectorContext, and `dataTypes` must outlive them. Thread-safe.
ConnectorType isolatedConnectorType(const ConnectorType &type, const DataTypeRegistry &dataTypes);

/// Returns the type that stands for a connector which Millrace lacks. Such a source takes only the
/// messages that the user sends, and such a destination is always simulated. Otherwise like the
/// above.
ConnectorType standInConnectorType(const ConnectorConfig &connector,
                                   const DataTypeRegistry &dataTypes);

} // namespace millrace
