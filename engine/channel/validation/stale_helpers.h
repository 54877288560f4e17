// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/validation/channel_scripts.h"

namespace millrace {

/// Warns of each helper on a built-in that is defined only once, as after
/// `if (!String.prototype.pad)`, and uses a variable with data of the message. Later messages would
/// get the first one's data. The steps of a transformer must be in order. Thread-safe.
std::vector<ChannelProblem> checkStaleHelpers(const std::vector<ChannelScript> &scripts);

} // namespace millrace
