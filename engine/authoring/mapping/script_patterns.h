// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A search reads a regular expression as PCRE2 does, and a rule or row as Rhino does. This admits
/// the patterns that mean the same in both. Thread-safe.

#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Returns the source of the RegExp that matches what `pattern` does in a search. Fails with
/// Invalid, naming the part, if it has a syntax error or uses what ECMAScript 5 reads differently.
Result<QString> scriptPatternOf(const QString &pattern);

} // namespace millrace::authoring::mapping
