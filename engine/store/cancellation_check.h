// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <functional>

namespace millrace {

/// Is called often during a backup, restore or check. An error cancels the work and is returned
/// from it.
using CancellationCheck = std::function<Result<void>()>;

} // namespace millrace
