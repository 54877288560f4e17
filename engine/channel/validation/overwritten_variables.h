// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace {

/// Returns a warning for each Mapper that replaces the value of an earlier Mapper in the same list
/// of steps, unless a step between them or one of `templates` may read that value. Thread-safe.
std::vector<ChannelProblem> checkOverwrittenVariables(const ChannelConfig &config,
                                                      const std::vector<CodeTemplate> &templates);

} // namespace millrace
