// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_registry.h"
#include "engine/model/errors/channel_problem.h"

#include <stop_token>

namespace millrace {

/// Opens and closes a TCP connection to the peer of each destination, and returns a warning for
/// each one that is unreachable. Addresses that depend on the message are skipped.
///
/// Blocks for up to three seconds plus name resolution, or until `stop` is requested. Do not call
/// it on the UI thread.
std::vector<ChannelProblem> checkDestinations(const ChannelConfig &config,
                                              const ConnectorRegistry &connectors,
                                              std::stop_token stop);

} // namespace millrace
