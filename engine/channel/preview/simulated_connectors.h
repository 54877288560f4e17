// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/isolation/simulated_destination.h"
#include "engine/channel/spi/connector_registry.h"
#include "engine/datatype/data_type.h"
#include "engine/model/testing/preview.h"

namespace millrace {

/// The replies of the simulated peers of a channel's destinations.
struct SimulatedReplies
{
    std::map<MetaDataId, SimulatedReply> chosen;
    /// These take precedence, except at a destination that really runs.
    std::map<MetaDataId, RecordedReply> recorded = {};
    /// If set, it gets the rendered settings of each message that a destination sends.
    std::function<void(const PropertyTree &)> onSend = {};
};

/// Returns substitutes for the connector types of `channel`, including those that `real` lacks. The
/// source receives nothing. A destination renders its settings as the real one does, sends nothing,
/// and answers as `replies` says at that time.
///
/// `dataTypes` and `replies` must outlive the connectors. Cannot fail. Thread-safe.
ConnectorRegistry simulatedConnectors(const ChannelConfig &channel, const ConnectorRegistry &real,
                                      const DataTypeRegistry &dataTypes,
                                      const SimulatedReplies &replies);

} // namespace millrace
