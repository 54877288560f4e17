// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

namespace millrace {

/// Returns a copy of `map` through which no script can reach an object of the original. Objects
/// become their data, and XML its text. Cannot fail. Thread-safe.
ValueMap unsharedData(const ValueMap &map);
/// Like unsharedData(), for one value.
Value unsharedValue(const Value &value);

} // namespace millrace
