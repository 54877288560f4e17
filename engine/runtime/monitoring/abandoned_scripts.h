// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_pool.h"

namespace millrace {

class EventBus;

/// Returns a ScriptPoolOptions::onAbandoned that writes to the log and the event log. `events` must
/// outlive it.
decltype(ScriptPoolOptions::onAbandoned) reportAbandonedScriptsTo(EventBus &events);

/// Describes the abandoned scripts of a channel that are still running, or returns an empty string.
/// Thread-safe.
QString abandonedScriptsProblem(const ChannelId &id);

} // namespace millrace
