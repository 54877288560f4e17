// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Returns the descriptor of the Kafka Sender, which writes each message as one record and waits
/// until all in-sync replicas have it.
ConnectorType kafkaSenderDescriptor();

} // namespace millrace
