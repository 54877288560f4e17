// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/keys/key_rotation.h"

#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"
#include "engine/store/backup/database_check.h"
#include "engine/store/journal/log_damage.h"
#include "engine/store/keys/archive_keys.h"
#include "engine/store/keys/file_reencryption.h"
#include "engine/store/keys/row_reencryption.h"
#include "engine/store/schema/schema.h"
#include "engine/store/spool/spool_copy.h"
#include "engine/store/sql_message_store.h"

#include <QDateTime>

#include <unistd.h>

namespace millrace {

namespace {

// Opening the store would create one. Without its own folder, the spool would be left behind.
Result<void> checkWorkspaceExists(const QString &database, const QDir &workspace)
{
    if (SqlConnection::isAddress(database) ? workspace.exists(u"database"_s)
                                           : QFileInfo::exists(database))
        return {};
    return Error{ErrorCode::NotFound, u"%1 is not a workspace"_s.arg(workspace.path())};
}

// The engine could not read the files that another user writes. Its lock file tells who it is.
Result<void> checkRotatingUser(const QDir &workspace)
{
    const QFileInfo lock(workspace.filePath(u"millrace.lock"_s));
    if (!lock.exists() || lock.ownerId() == ::geteuid())
        return {};
    return Error{ErrorCode::Invalid,
                 u"Rotate the key as the engine's user, who owns %1"_s.arg(lock.filePath())};
}

// Backups would go on including the key in the workspace folder, although it opens nothing.
Result<void> checkSingleKeyFile(const KeyLocation &location)
{
    const QFileInfo inFolder(QDir(location.folder).filePath(KeyLocation::defaultFileName));
    if (location.file.isEmpty() || !inFolder.exists() || inFolder == QFileInfo(location.file))
        return {};
    return Error{ErrorCode::Invalid,
                 u"%1 would keep the old key. Remove it, or rotate without --key-file."_s.arg(
                     inFolder.filePath())};
}

// A standby's folder need not share the engine's spool, which would then stay under the old key.
Result<void> checkSpoolIsHere(SqlConnection &connection, const QString &database,
                              const QDir &workspace, const SecretKey &key)
{
    if (connection.isSqlite())
        return {};
    const auto refusal = [](const QString &reason) {
        return Error{ErrorCode::Corrupt,
                     u"The key was not changed. Rotating it needs intact data, and the folder "
                     "that has the engine's spool: %1"_s.arg(reason)};
    };
    const Spool spool(workspace.filePath(QLatin1String(Spool::folderName)), key);
    const auto report = checkDatabase(database, key, spool, [] { return Result<void>(); });
    if (!report)
        return report.error();
    if (!report->problems.isEmpty())
        return refusal(report->problems.front());

    // Unfinished transfers have no expiry yet, and failed ones keep their payloads forever.
    ASSIGN_OR_RETURN(QSqlQuery transfers,
                     connection.query(u"SELECT id FROM as4_transfer WHERE expires IN (0, %1)"_s.arg(
                         std::numeric_limits<Timestamp>::max())));
    while (transfers.next()) {
        const QString id = transfers.value(0).toString();
        if (spool.list(u"as4/"_s + id).isEmpty())
            return refusal(
                u"AS4 transfer %1 has no files here. If no other spool has them, finish or remove it first"_s
                    .arg(id));
    }
    return {};
}

// Opening the store upgrades it, and applies the journal and what an earlier rotation has left.
Result<SecretKey> keyAfterRecovery(const SqlStoreOptions &options)
{
    ASSIGN_OR_RETURN(const auto store, SqlMessageStore::open(options));
    // The copy of a damaged log cannot be converted.
    if (const QStringList damage = describeDamagedLogs(options.database); !damage.isEmpty())
        return Error{ErrorCode::Corrupt, damage.front()};
    return store->key();
}

Result<void> freeRemovedChannels(SqlConnection &connection)
{
    constexpr int messagesPerSlice = 1000;
    Result<bool> more = true;
    while (more && *more)
        more = Schema::freeRemovedSlice(connection, messagesPerSlice);
    return more ? Result<void>() : more.error();
}

Result<void> commitNewKey(SqlConnection &connection, const KeyLocation &location,
                          const SecretKey &old, const SecretKey &next)
{
    const ContentCodec codec(next);
    Result<void> state = freeRemovedChannels(connection);
    SqlTransaction transaction(connection);
    if (state)
        state = transaction.begin();
    if (state)
        state = reencryptRows(connection, ContentCodec(old), codec);
    if (state)
        state = ArchiveKeys::retire(connection, codec, old);
    if (state)
        state = stageReencryptedFiles(location.folder, old, next);
    if (state)
        state = location.add(old, next);
    if (state) // A commit that reports a failure may still have happened, so the files stay.
        return transaction.commit();
    discardStagedFiles(location.folder);
    return Error{state.error().code, u"The key was not changed: %1"_s.arg(state.error().message)};
}

// Rewrites the tables, because their unused space can still hold the replaced values.
Result<void> purgeReplacedRows(SqlConnection &connection)
{
    if (connection.isSqlite()) {
        const Result<void> purged = connection.execute(
            "PRAGMA wal_checkpoint(TRUNCATE); PRAGMA temp_store = FILE; VACUUM");
        connection.truncateLog();
        return purged;
    }
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(connection));
    QStringList tables = Schema::workspaceTableNames();
    for (const auto &[id, local] : channels)
        tables += Schema::channelTableNames(local);
    return connection.execute("VACUUM FULL " + tables.join(u',').toUtf8());
}

Result<RotatedKey> replaceKey(const QString &database, const KeyLocation &location,
                              const SecretKey &old)
{
    const auto noBackup = lockSpool(location.folder, [] { return Result<void>(); });
    if (!noBackup)
        return noBackup.error();
    ASSIGN_OR_RETURN(const auto opened, SqlConnection::open(database, DatabaseAccess::ReadWrite));
    SqlConnection &connection = *opened;
    RETURN_IF_ERROR(connection.lock(SqlConnection::EngineLock::Exclusive));
    RETURN_IF_ERROR(checkSpoolIsHere(connection, database, location.folder, old));
    ASSIGN_OR_RETURN(const QString oldKeyFile, location.saveCopy(old));
    const SecretKey next = SecretKey::generate();
    RETURN_IF_ERROR(commitNewKey(connection, location, old, next));

    Result<void> state = adoptStagedFiles(location.folder, next);
    if (state)
        state = location.keepOnly(next);
    if (state)
        state = purgeReplacedRows(connection);
    if (state)
        return RotatedKey{next.id(), oldKeyFile};
    return Error{
        state.error().code,
        u"The key was changed, but data under the old one may remain. Rotate it again: %1"_s.arg(
            state.error().message)};
}

// Also proves that the workspace opens with the key as it was stored.
Result<void> recordRotation(const SqlStoreOptions &options)
{
    ASSIGN_OR_RETURN(const auto store, SqlMessageStore::open(options));
    ServerEvent event;
    event.time = QDateTime::currentMSecsSinceEpoch();
    event.name = u"Rotate key"_s;
    event.attributes.insert(u"fingerprint"_s, store->key().id());
    const auto appended = store->eventStore().appendEvents({event});
    return appended ? Result<void>() : appended.error();
}

} // namespace

Result<RotatedKey> rotateKey(const QString &database, const KeyLocation &location)
{
    RETURN_IF_ERROR(checkRotatingUser(location.folder));
    RETURN_IF_ERROR(checkWorkspaceExists(database, location.folder));
    RETURN_IF_ERROR(checkSingleKeyFile(location));
    ASSIGN_OR_RETURN(const auto lock, FolderLock::take(location.folder));
    lock->passOnAbandonment();
    const SqlStoreOptions options{database, DatabaseAccess::ReadWrite, location};
    const Result<SecretKey> old = keyAfterRecovery(options);
    const Result<RotatedKey> rotated = old ? replaceKey(database, location, *old) : old.error();
    if (const auto recorded = rotated ? recordRotation(options) : Result<void>(); !recorded)
        return Error{
            recorded.error().code,
            u"The key was changed, but no event records that: %1"_s.arg(recorded.error().message)};
    return rotated;
}

QStringList savedKeyFiles(const KeyLocation &location)
{
    const QString inFolder = QDir(location.folder).filePath(KeyLocation::defaultFileName);
    const QFileInfo key(
        QFileInfo(location.file.isEmpty() ? inFolder : location.file).canonicalFilePath());
    if (!key.exists())
        return {};
    const QStringList names{key.fileName() + u".old-*"_s, key.fileName() + u".other-*"_s};
    QStringList paths;
    for (const QFileInfo &copy : key.dir().entryInfoList(names, QDir::Files | QDir::Hidden))
        paths += copy.filePath();
    return paths;
}

} // namespace millrace
