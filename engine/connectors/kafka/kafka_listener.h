// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Returns the descriptor of the Kafka Listener, which takes one record at a time and commits its
/// offset once the channel is done with it.
ConnectorType kafkaListenerDescriptor();

} // namespace millrace
