// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/scripts/script_reference.h"

#include <optional>

namespace millrace {

/// Returns the first syntax error in `script`, without running it. Returns std::nullopt if there is
/// none, or if no runtime could be allocated. The script is a function body, so it may use
/// `return`, and may contain E4X.
///
/// Thread-safe. Typically takes a few milliseconds.
std::optional<ScriptProblem> checkScript(const QString &script);

} // namespace millrace
