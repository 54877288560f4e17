// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/storage_service.h"

namespace millrace {

class RequestRunner;
class SqlMessageStore;

/// Implements StorageService for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalStorageService final : public StorageService
{
public:
    /// `runner` and `store` must outlive this object. `keyFile` is the result of keyFile().
    LocalStorageService(RequestRunner &runner, SqlMessageStore &store, QString dataDir,
                        QString keyFile)
        : m_runner(runner), m_store(store), m_dataDir(std::move(dataDir)),
          m_keyFile(std::move(keyFile))
    {}

    QFuture<Result<BackupReport>> backUp(const QString &folder, BackupKey key) override;
    QFuture<Result<BackupKey>> backupKey() override;
    QFuture<Result<void>> setBackupKey(BackupKey key) override;
    QFuture<Result<BackupReport>> restore(const QString &backup, const QString &folder) override;
    QFuture<Result<CheckReport>> check() override;
    QFuture<Result<QString>> keyFile() override;
    QFuture<Result<void>> exportKey(const QString &path) override;

private:
    RequestRunner &m_runner;
    SqlMessageStore &m_store;
    const QString m_dataDir;
    const QString m_keyFile;
};

} // namespace millrace
