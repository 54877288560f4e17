// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts the rows of a Database Reader's scripts. Use only on the thread that holds the runtime.

#include "engine/script/realm/host.h"

namespace millrace {

/// Converts a result set or a list of maps. Returns nullopt with a pending exception for anything
/// else, except that null and undefined have no rows.
std::optional<ScriptRows> scriptRowsFromResult(Host &host, JSValueConst result);
/// Defines `resultMap` and `results`, if `rows` has them. Returns false with a pending exception.
bool defineRowVariables(Host &host, const ProcessedRows &rows);

} // namespace millrace
