// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_pool.h"

#include <memory>
#include <optional>

namespace millrace {

class ScriptRealm;

/// Creates a realm with the user API, the Java classes and, in a preview, the probes, and enters it
/// for the calling thread's RunControl. Returns null if the memory limit is too small.
std::shared_ptr<ScriptRealm> newRealm(const ScriptLimits &limits,
                                      const std::optional<ClassPath> &jvm,
                                      const ScriptPoolOptions &options);

} // namespace millrace
