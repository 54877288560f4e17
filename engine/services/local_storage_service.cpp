// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_storage_service.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"
#include "engine/base/target_file.h"
#include "engine/services/request_runner.h"
#include "engine/store/backup/backup.h"
#include "engine/store/backup/backup_key.h"
#include "engine/store/backup/database_check.h"
#include "engine/store/sql_message_store.h"
#include "engine/workspace/channel_repository.h"

#include <QFileInfo>

namespace millrace {

namespace {

CancellationCheck untilCanceled(const JobControl &control)
{
    return [&control]() -> Result<void> {
        if (!control.checkpoint(0, 0))
            return Error{ErrorCode::Stopped, JobControl::reason()};
        return {};
    };
}

} // namespace

QFuture<Result<BackupReport>> LocalStorageService::backUp(const QString &folder, BackupKey key)
{
    const auto work = [this, folder, key](const JobControl &control) -> Result<BackupReport> {
        if (key == BackupKey::Unchosen)
            return Error{ErrorCode::Invalid, u"Choose whether the backup holds the key"_s};
        RETURN_IF_ERROR(checkTargetFile(folder, ExistingFile::Keep));
        RETURN_IF_ERROR(m_store.applyJournal());
        ASSIGN_OR_RETURN(
            BackupReport report,
            writeBackup(m_dataDir, m_store.database(), folder, untilCanceled(control), key));
        if (key == BackupKey::Included && !report.includesKey) {
            RETURN_IF_ERROR(addKeyToBackup(folder, m_store.key(), m_store.database()));
            report.includesKey = true;
        }
        return report;
    };
    return m_runner.job(
        u"Backup"_s,
        {u"Back up workspace"_s, {{u"path"_s, folder}, {u"key"_s, backupKeyName(key)}}}, work);
}

QFuture<Result<BackupKey>> LocalStorageService::backupKey()
{
    return m_runner.run([this] { return chosenBackupKey(m_store.configuration(), m_dataDir); });
}

QFuture<Result<void>> LocalStorageService::setBackupKey(BackupKey key)
{
    return m_runner.runAudited({u"Save backup settings"_s, {{u"key"_s, backupKeyName(key)}}},
                               [this, key] { return saveBackupKey(m_store.configuration(), key); });
}

QFuture<Result<BackupReport>> LocalStorageService::restore(const QString &backup,
                                                           const QString &folder)
{
    const auto work = [backup, folder](const JobControl &control) -> Result<BackupReport> {
        RETURN_IF_ERROR(checkTargetFile(folder, ExistingFile::Keep));
        return restoreBackup(backup, folder, {}, untilCanceled(control));
    };
    return m_runner.job(u"Restore"_s, {u"Restore backup"_s, {{u"path"_s, folder}}}, work);
}

QFuture<Result<CheckReport>> LocalStorageService::check()
{
    return m_runner.job(u"Check"_s, {u"Check workspace"_s}, [this](const JobControl &control) {
        const Result<void> applied = m_store.applyJournal();
        Result<CheckReport> report = checkDatabase(m_store.database(), m_store.key(),
                                                   m_store.spool(), untilCanceled(control));
        if (report && !applied)
            report->addProblem(u"Journal: "_s + applied.error().message);
        return report;
    });
}

QFuture<Result<QString>> LocalStorageService::keyFile()
{
    return readyFuture(Result<QString>(m_keyFile));
}

QFuture<Result<void>> LocalStorageService::exportKey(const QString &path)
{
    const auto work = [this, path]() -> Result<void> {
        if (QFileInfo::exists(path))
            return Error{ErrorCode::Invalid, u"%1 exists; choose a new file name"_s.arg(path)};
        RETURN_IF_ERROR(checkTargetFile(path, ExistingFile::Keep));
        return writeFileAtomically(path, m_store.key().toText(), FileAccess::OwnerOnly);
    };
    return m_runner.runAudited({u"Export key"_s, {{u"path"_s, path}}}, work);
}

} // namespace millrace
