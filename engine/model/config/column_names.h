// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/diagnostics/diagnostic.h"

namespace millrace {

/// Returns why the message store cannot have `columns`, if it cannot. `maxNameBytes` is the
/// database's limit for a name in UTF-8, or 0 if it has none. Thread-safe.
std::optional<Diagnostic> columnNameProblem(const std::vector<MetaDataColumn> &columns,
                                            int maxNameBytes);

} // namespace millrace
