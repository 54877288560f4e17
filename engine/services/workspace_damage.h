// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Handles what keeps a workspace from being opened: a missing key, and channel definitions and
/// settings whose checksum is wrong. The functions block, and fail like Engine::open().

#include "engine/services/engine.h"

namespace millrace {

/// Returns whether the workspace exists, but its key is missing or wrong.
bool lacksKey(const EngineOptions &options);
/// Copies the key from `keyFile` to where the workspace finds it without EngineOptions::keyFile.
/// Fails with Invalid, and changes nothing, if the file does not have the key of this workspace.
Result<void> installKey(const EngineOptions &options, const QString &keyFile);

/// Returns the names of the damaged items.
Result<QStringList> findDamagedItems(EngineOptions options);
/// Like StorageService::check(), for a workspace that cannot be opened because of such items.
Result<CheckReport> checkDamagedWorkspace(EngineOptions options);
/// Moves the damaged items to a file in the workspace folder, and returns their names. If there
/// are any, no channel is deployed at the next start.
Result<QStringList> setAsideDamagedItems(EngineOptions options);

} // namespace millrace
