// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_registry.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace {

/// Returns warnings about connectors whose settings do not suit their data type or the attachment
/// handler. Thread-safe; cannot fail.
std::vector<ChannelProblem> checkConnectorContent(const ChannelConfig &config,
                                                  const ConnectorRegistry &connectors);

} // namespace millrace
