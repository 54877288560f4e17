// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds and maps the Windows paths in a channel. The functions can be called from any thread.

#include "engine/channel/spi/connector_registry.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace {

/// Returns an error for each connector setting in use with a Windows path that `paths` lacks.
/// Paths that come from variables are checked when they are used.
std::vector<ChannelProblem> checkConnectorPaths(const ChannelConfig &config,
                                                const ConnectorRegistry &connectors,
                                                const PathMap &paths);

/// Returns a warning for each script that has a Windows path as its file that `files` lacks, or one
/// in a string that `strings` lacks.
std::vector<ChannelProblem> checkScriptPaths(const ChannelConfig &config,
                                             const ConnectorRegistry &connectors,
                                             const PathMap &files, const PathMap &strings);

} // namespace millrace
