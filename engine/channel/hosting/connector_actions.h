// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_registry.h"

namespace millrace {

/// Runs a connector's action with the variables in `maps` and the channel's class path `jvm`, and
/// waits for it. Fails with NotFound if the action is not available, with Invalid for an empty
/// answer or a setting that cannot be honored, or with the action's error. Runs no script. Can be
/// called from any thread.
Result<ActionOutcome> runConnectorAction(const ChannelConfig &channel, const ActionCall &call,
                                         const ConnectorRegistry &connectors,
                                         const ScriptMaps &maps,
                                         const std::optional<ClassPath> &jvm, std::stop_token stop);

} // namespace millrace
