// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/channel_problem.h"
#include "engine/model/code_template.h"

namespace millrace {

/// Returns a warning for each Mapper that replaces the value of an earlier Mapper in the same list
/// of steps, unless a step between them or one of `templates` may read that value. Thread-safe.
std::vector<ChannelProblem> checkOverwrittenVariables(const ChannelConfig &config,
                                                      const std::vector<CodeTemplate> &templates);

} // namespace millrace
