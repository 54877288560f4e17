// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/messaging/as4.h"

namespace millrace::ui {

/// Returns the policies that a profile can choose: those in `stored`, followed by the starting
/// policies whose names are not in use. One of those is stored with the first profile that uses it.
/// Cannot fail. Thread-safe.
std::vector<as4::Policy> offeredPolicies(const std::vector<as4::Policy> &stored);

} // namespace millrace::ui
