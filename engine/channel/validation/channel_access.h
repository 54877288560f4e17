// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel_builder.h"
#include "engine/model/workspace/import_review.h"

namespace millrace {

/// Lists what the channel's enabled connectors, its scripts, its code templates and the global
/// scripts use, sorted by kind. Runs nothing and cannot fail. Thread-safe.
///
/// The list informs the user but is no security boundary: it
/// includes code that never runs, and a script can hide what it does.
std::vector<ChannelAccess> findChannelAccesses(const ChannelConfig &config,
                                               const ChannelServices &services);

} // namespace millrace
