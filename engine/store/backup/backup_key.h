// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Remembers whether the backups of a workspace hold its key. The functions block, can run on any
/// thread, and fail with Io, Busy or Corrupt.

#include "engine/base/result.h"
#include "engine/model/workspace/storage_reports.h"

namespace millrace {

class ConfigurationStore;
class SecretKey;

/// Returns the word for `key` in the settings and in events.
QString backupKeyName(BackupKey key);
/// Returns the user's choice for the workspace in `folder`. If saveBackupKey() has never been
/// called for it, its backups hold the key exactly if that folder does.
Result<BackupKey> chosenBackupKey(ConfigurationStore &settings, const QString &folder);
/// Stores the choice. A new workspace starts with Unchosen.
Result<void> saveBackupKey(ConfigurationStore &settings, BackupKey key);
/// Adds a key that is kept outside the workspace to the finished `backup` of `database`. Fails with
/// Invalid if the key has been rotated meanwhile.
Result<void> addKeyToBackup(const QString &backup, const SecretKey &key, const QString &database);

} // namespace millrace
