// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/model/workspace/storage_reports.h"

#include <QFuture>

namespace millrace {

/// Backs up, restores and checks a workspace, including its messages, and manages its search
/// indexes. See docs/reference/backup.md.
///
/// Methods are thread-safe and do not block; see EngineServices. Channels keep running. Paths are
/// on the engine's machine, and each call is recorded in the event log. Canceling the future of a
/// backup, restore or check ends it.
class StorageService
{
public:
    virtual ~StorageService() = default;

    /// Writes a backup. Fails with Invalid if `key` is Unchosen or `folder` is neither new nor
    /// empty, or with Corrupt.
    virtual QFuture<Result<BackupReport>> backUp(const QString &folder, BackupKey key) = 0;
    /// Returns what the user has chosen for the backups of this workspace.
    virtual QFuture<Result<BackupKey>> backupKey() = 0;
    /// Remembers the user's choice. Fails with Io.
    virtual QFuture<Result<void>> setBackupKey(BackupKey key) = 0;
    /// Creates another workspace in `folder` from `backup`. Fails like backUp().
    virtual QFuture<Result<BackupReport>> restore(const QString &backup, const QString &folder) = 0;
    /// Verifies all stored data. Damage is listed in the report and is not a failure.
    virtual QFuture<Result<CheckReport>> check() = 0;
    /// Returns the path of the file that has the workspace key, or an empty string if the key is in
    /// the desktop's keyring.
    virtual QFuture<Result<QString>> keyFile() = 0;
    /// Writes the workspace key to a private file. Fails with Invalid if the file exists, since it
    /// could be the only copy of another key.
    virtual QFuture<Result<void>> exportKey(const QString &path) = 0;
};

/// The methods of StorageService that work over a socket; see EngineServices.
#define MILLRACE_STORAGE_SERVICE_METHODS(X)                                                        \
    X(backUp, 2, Nothing)                                                                          \
    X(backupKey, 0, Nothing)                                                                       \
    X(setBackupKey, 1, Nothing)                                                                    \
    X(restore, 2, Nothing)                                                                         \
    X(check, 0, Nothing)                                                                           \
    X(keyFile, 0, Nothing)                                                                         \
    X(exportKey, 1, Nothing)

} // namespace millrace
