// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Writes and restores backups; see docs/reference/backup.md. Stored values are copied without
/// being decoded, so only a migration needs the key.
///
/// The functions block, use their own connections and can run on any thread. The target folder must
/// be new or empty, or they fail with Invalid. After any other error (Io, Busy, Corrupt or Newer)
/// they leave it empty.

#include "engine/base/secret_key.h"
#include "engine/model/workspace/storage_reports.h"
#include "engine/store/cancellation_check.h"

namespace millrace {

/// Copies a snapshot of `database`, which belongs to the folder `workspace`, to the folder
/// `backup`. The snapshot has everything committed before the call. Writers are not blocked.
/// With Included, it copies the key file if `workspace` has one.
Result<BackupReport> writeBackup(const QString &workspace, const QString &database,
                                 const QString &backup, const CancellationCheck &proceed,
                                 BackupKey key = BackupKey::Included);

/// Verifies the folder `backup` and creates a workspace from it. `database` is the URI of an empty
/// PostgreSQL database, or empty for SQLite. The workspace is held; see RestoreHold. If `findKey`
/// fails for the fingerprint of the backup's key, nothing is written.
Result<BackupReport> restoreBackup(
    const QString &backup, const QString &workspace, const QString &database,
    const CancellationCheck &proceed,
    const std::function<Result<SecretKey>(const QString &id)> &findKey = {});

} // namespace millrace
