// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds the ScriptContext for each kind of channel script. A context refers to the arguments,
/// which must outlive it. The functions cannot fail and can be called from any thread.

#include "engine/channel/channel_parts.h"
#include "engine/channel/flight.h"
#include "engine/script/script_context.h"

namespace millrace {

/// Returns the context for a script that works on `message`. Its `router` waits for `pending`
/// first, because routing is an external effect.
ScriptContext scriptContext(const ChannelParts &parts, ConnectorMessage &message, const Flight &flight, PendingCommits &pending);
/// Returns the context for a source connector's script, which has no message yet.
ScriptContext readerScriptContext(const ChannelParts &parts);
/// Returns the context for the deploy and undeploy scripts.
ScriptContext scriptContext(const ChannelParts &parts);

/// Returns the global channel, global and configuration maps.
ScriptMaps sharedMaps(const ChannelParts &parts);

} // namespace millrace
