// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Handles channel definitions and settings whose checksum is wrong, in a workspace that is not
/// running. The functions block, and fail like Engine::open().

#include "engine/services/engine.h"

namespace millrace {

/// Returns the names of the damaged items.
Result<QStringList> findDamagedItems(EngineOptions options);
/// Like StorageService::check(), for a workspace that cannot be opened because of such items.
Result<CheckReport> checkDamagedWorkspace(EngineOptions options);
/// Moves the damaged items to a file in the workspace folder, and returns their names. If there
/// are any, no channel is deployed at the next start.
Result<QStringList> setAsideDamagedItems(EngineOptions options);

} // namespace millrace
