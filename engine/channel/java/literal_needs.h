// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/java/java_needs.h"

namespace millrace {

struct JavaLiteral;

/// Returns what a pattern or a stylesheet in a script needs, and what is wrong with it, without
/// locations. Thread-safe.
std::vector<JavaNeed> needsOfLiteral(const JavaLiteral &literal);

} // namespace millrace
