// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds channels by the names that the user has typed. Main thread only.

#include "app/cli/command_line.h"
#include "engine/api/engine_services.h"
#include "engine/model/workspace/workspace.h"

namespace millrace::commands {

/// Returns the group called `name`. Fails with NotFound.
Result<ChannelGroup> namedGroup(const EngineServices &services, const QString &name);
/// Returns the tag called `name`. Fails with NotFound.
Result<ChannelTag> namedTag(const EngineServices &services, const QString &name);

/// Returns whether the options can select more than one channel.
bool selectsSeveralChannels(const CommandLine &line);
/// Prints a warning that the disabled channel `name` is left out.
void warnOfDisabledChannel(const QString &name);
/// Whether a group or tag also selects its disabled channels. Skipping one prints a warning.
enum class DisabledMembers { Included, Skipped };
/// Returns each channel that a `--channel`, `--group` or `--tag` names, once. Fails with NotFound
/// for an unknown name, or if that leaves no channel.
Result<std::vector<ChannelId>> selectedChannels(const CommandLine &line,
                                                const EngineServices &services,
                                                DisabledMembers disabled);

} // namespace millrace::commands
