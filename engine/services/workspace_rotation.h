// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/engine.h"
#include "engine/store/key_rotation.h"

namespace millrace {

/// Calls rotateKey() for the workspace that Engine::open() would open with `options`.
Result<RotatedKey> rotateWorkspaceKey(const EngineOptions &options);

} // namespace millrace
