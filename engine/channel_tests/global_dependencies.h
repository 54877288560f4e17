// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_code.h"

#include <map>
#include <set>

namespace millrace {

/// For each enabled destination, the earlier ones that set a key of a global map which it uses,
/// directly or through a destination in between.
using GlobalDependencies = std::map<MetaDataId, std::set<MetaDataId>>;

/// Finds the dependencies in scripts, the code templates that they call, and the variables of
/// settings. Computed keys and shared objects are not seen; PartialRunComparison finds their
/// effects. Unlike that, this does not depend on what the global maps contain now. Thread-safe.
GlobalDependencies globalDependenciesOf(const ChannelCode &code);

} // namespace millrace
