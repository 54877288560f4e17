// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_registry.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace {

/// Returns an error for each secret that a channel from plain files uses but the workspace does not
/// have. Disabled destinations and settings without effect are left out. Thread-safe.
std::vector<ChannelProblem> checkMissingSecrets(const ChannelConfig &channel,
                                                const ConnectorRegistry &connectors);

} // namespace millrace
