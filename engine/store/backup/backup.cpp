// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/backup/backup.h"

#include "engine/base/durable_file.h"
#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"
#include "engine/db/sqlite_connection.h"
#include "engine/store/backup/compaction.h"
#include "engine/store/backup/restore_hold.h"
#include "engine/store/config/sql_configuration_store.h"
#include "engine/store/keys/key_location.h"
#include "engine/store/schema/schema.h"
#include "engine/store/schema/upgrade.h"
#include "engine/store/spool/spool.h"
#include "engine/store/spool/spool_copy.h"
#include "engine/store/statistics/totals.h"
#include "engine/store/workspace_database.h"

#include <QDir>
#include <QFile>
#include <QHash>
#include <QTemporaryDir>

#include <openssl/evp.h>

namespace millrace {

namespace {

// Not the name that a workspace uses, because opening a backup as one would change it.
constexpr QLatin1String backupFileName{"millrace-backup.db"};
constexpr QLatin1String manifestName{"SHA256SUMS"};
constexpr QLatin1String hostKeysName{"known_hosts"};

// Copies all rows between two databases of either kind, from one snapshot into one transaction.
class DatabaseCopier
{
public:
    DatabaseCopier(SqlConnection &source, SqlConnection &target, const CancellationCheck &proceed)
        : m_source(source), m_target(target), m_proceed(proceed)
    {}

    // Returns the number of messages.
    Result<qint64> run()
    {
        SqlTransaction snapshot(m_source);
        SqlTransaction transaction(m_target);
        Result<void> state = snapshot.begin(SqlTransaction::Kind::Read);
        if (state)
            state = transaction.begin();
        if (state)
            state = requireVersion(m_source, Schema::currentVersion,
                                   u"has another schema version"_s);
        if (state)
            state = requireVersion(m_target, 0, u"is not empty"_s);
        if (state)
            state = copyWorkspace();
        if (state)
            state = transaction.commit();
        return state ? Result<qint64>(m_messages) : state.error();
    }

private:
    static Result<void> requireVersion(SqlConnection &connection, int wanted,
                                       const QString &problem)
    {
        ASSIGN_OR_RETURN(const int version, Schema::storedVersion(connection));
        if (version != wanted)
            return Error{ErrorCode::Invalid, u"%1 %2"_s.arg(connection.name(), problem)};
        return {};
    }

    Result<void> copyWorkspace()
    {
        ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(m_source));
        RETURN_IF_ERROR(Schema::createWorkspaceTables(m_target, {}));
        for (const QString &table : Schema::workspaceTableNames()) {
            if (table != u"removed_channels") // They are about to be dropped.
                RETURN_IF_ERROR(copyTable(table));
        }
        for (const auto &[id, local] : channels)
            RETURN_IF_ERROR(copyChannel(id, local));

        RETURN_IF_ERROR(Totals::mergeIntoCopy(m_source, m_target));
        RETURN_IF_ERROR(RestoreHold::mark(m_target)); // In a backup, the mark has no effect.
        return clearEngineRun(m_target);
    }

    Result<void> copyChannel(const ChannelId &id, LocalChannelId local)
    {
        RETURN_IF_ERROR(Schema::createChannelTables(m_target, id));
        Result<void> state = Schema::copyMetaDataColumns(m_source, m_target, local);
        for (const QString &table : Schema::channelTableNames(local)) {
            const qint64 rowsBefore = m_rows;
            if (state)
                state = copyTable(table);
            if (table == u"d_m%1"_s.arg(local))
                m_messages += m_rows - rowsBefore;
        }
        return state;
    }

    Result<QByteArrayList> quotedColumnNames(const QString &table)
    {
        ASSIGN_OR_RETURN(QSqlQuery columns,
                         m_source.query(m_source.dialect().columnsOf.arg(table)));
        QByteArrayList names;
        while (columns.next())
            names << Schema::quoted(columns.value(0).toString());
        return names;
    }

    Result<void> copyTable(const QString &table)
    {
        ASSIGN_OR_RETURN(const QByteArrayList columns, quotedColumnNames(table));
        const QByteArrayList &names = columns;
        QByteArrayList parameters;
        for (qsizetype number = 1; number <= names.size(); ++number)
            parameters << '?' + QByteArray::number(number);
        // Some tables are created with a row.
        RETURN_IF_ERROR(m_target.execute("DELETE FROM " + table.toUtf8()));
        ASSIGN_OR_RETURN(const auto insert,
                         m_target.prepare("INSERT INTO " + table.toUtf8() + " (" + names.join(',')
                                          + ") VALUES (" + parameters.join(',') + ')'));
        const int rowsPerFetch = names.contains("\"content\"") ? 16 : 1000; // Content can be large.
        return m_source.scan(
            u"SELECT %1 FROM %2"_s.arg(QString::fromUtf8(names.join(',')), table), rowsPerFetch,
            [&](const QSqlQuery &row) { return copyRow(row, int(names.size()), *insert); });
    }

    Result<void> copyRow(const QSqlQuery &row, int columnCount, SqlStatement &insert)
    {
        constexpr int rowsPerFlush = 256;
        QByteArrayList bound; // bindBytes() does not copy.
        for (int parameter = 1; parameter <= columnCount; ++parameter) {
            const QVariant value = row.value(parameter - 1);
            if (value.isNull())
                insert.bindNull(parameter);
            else if (value.typeId() == QMetaType::QByteArray)
                insert.bindBytes(parameter, bound.emplace_back(value.toByteArray()));
            else if (value.typeId() == QMetaType::QString)
                insert.bindCopy(parameter, value.toString());
            else if (value.typeId() == QMetaType::Double)
                insert.bind(parameter, value.toDouble());
            else
                insert.bind(parameter, value.toLongLong());
        }
        Result<void> state = insert.post();
        if (state && ++m_rows % rowsPerFlush == 0)
            state = m_target.flush();
        return state ? m_proceed() : state;
    }

    SqlConnection &m_source;
    SqlConnection &m_target;
    const CancellationCheck &m_proceed;
    qint64 m_rows = 0;
    qint64 m_messages = 0;
};

Result<qint64> copyDatabase(const QString &from, const QString &to,
                            const CancellationCheck &proceed)
{
    ASSIGN_OR_RETURN(const auto source, SqlConnection::open(from, DatabaseAccess::ReadOnly));
    ASSIGN_OR_RETURN(const auto target, SqlConnection::open(to, DatabaseAccess::ReadWrite));
    if (target->isSqlite()) { // A log would double the space, and a failed copy is discarded.
        RETURN_IF_ERROR(target->execute("PRAGMA journal_mode = MEMORY"));
    }
    return DatabaseCopier(*source, *target, proceed).run();
}

// SQLite copies its own file several times faster than DatabaseCopier does.
Result<qint64> snapshotDatabase(const QString &from, const QString &to,
                                const CancellationCheck &proceed)
{
    if (SqlConnection::isAddress(from))
        return copyDatabase(from, to, proceed);

    const Result<void> copied = SqliteConnection::copy(from, to, proceed);
    if (!copied && copied.error().code == ErrorCode::Corrupt) {
        // If only an index is damaged, all rows can still be saved.
        RETURN_IF_ERROR(writeFileAtomically(to, "", FileAccess::OwnerOnly));
        return copyDatabase(from, to, proceed);
    }
    RETURN_IF_ERROR(copied);

    ASSIGN_OR_RETURN(const auto copy, SqlConnection::open(to, DatabaseAccess::ReadWrite));
    RETURN_IF_ERROR(copy->execute("PRAGMA journal_mode = MEMORY"));
    RETURN_IF_ERROR(RestoreHold::mark(*copy));
    RETURN_IF_ERROR(freeAllRemovedSlices(*copy));
    RETURN_IF_ERROR(clearEngineRun(*copy));

    qint64 messages = 0;
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(*copy));
    for (const auto &[id, local] : channels) {
        ASSIGN_OR_RETURN(QSqlQuery count, copy->query(u"SELECT count(*) FROM d_m%1"_s.arg(local)));
        messages += count.next() ? count.value(0).toLongLong() : 0;
    }
    return messages;
}

// The file gets its name only when it is complete.
Result<qint64> copyDatabaseToFile(decltype(copyDatabase) &copy, const QString &from,
                                  const QString &path, const CancellationCheck &proceed)
{
    const QString partial = path + u".partial"_s;
    RETURN_IF_ERROR(writeFileAtomically(partial, "", FileAccess::OwnerOnly));
    const Result<qint64> messages = copy(from, partial, proceed);
    if (!messages)
        return messages;
    if (QFile file(partial); !file.rename(path))
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(path, file.errorString())};
    const Result<void> synced = syncFile(path);
    return synced ? messages : Result<qint64>(synced.error());
}

// Rows can only be copied between databases of the current schema, so a copy is migrated first.
Result<qint64> copyMigrated(const QString &from, const QString &to, const SecretKey &key,
                            const QString &workspace, const CancellationCheck &proceed)
{
    const QTemporaryDir folder(QDir(workspace).filePath(u"migration-XXXXXX"_s));
    if (!folder.isValid())
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(workspace, folder.errorString())};
    const QString copy = folder.filePath(backupFileName);
    RETURN_IF_ERROR(snapshotDatabase(from, copy, proceed));
    {
        ASSIGN_OR_RETURN(const auto opened, SqlConnection::open(copy, DatabaseAccess::ReadWrite));
        RETURN_IF_ERROR(upgradeDatabase({*opened, ContentCodec(key), workspace}));
    }
    return copyDatabase(copy, to, proceed);
}

Result<void> copyKeyFiles(const QDir &from, const QDir &to, BackupKey key)
{
    for (const QLatin1String name :
         {KeyLocation::defaultFileName, KeyLocation::keyringMarkerName, hostKeysName}) {
        QFile file(from.filePath(name));
        const bool isKeptElsewhere = name != hostKeysName && !file.symLinkTarget().isEmpty();
        const bool isLeftOut = name == KeyLocation::defaultFileName && key != BackupKey::Included;
        if (!file.exists() || isKeptElsewhere || isLeftOut)
            continue;
        if (!file.open(QIODevice::ReadOnly))
            return Error{ErrorCode::Io, u"%1: %2"_s.arg(file.fileName(), file.errorString())};
        RETURN_IF_ERROR(
            writeFileAtomically(to.filePath(name), file.readAll(), FileAccess::OwnerOnly));
    }
    return {};
}

// Returns nothing if the file cannot be read. OpenSSL is several times faster than Qt here.
QByteArray sha256OfFile(QFile &file)
{
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                          EVP_MD_CTX_free);
    if (!context || !EVP_DigestInit(context.get(), EVP_sha256()))
        return {};

    QByteArray buffer(1 << 18, Qt::Uninitialized);
    while (const qint64 size = file.read(buffer.data(), buffer.size())) {
        if (size < 0 || !EVP_DigestUpdate(context.get(), buffer.constData(), size_t(size)))
            return {};
    }

    unsigned length = 0;
    EVP_DigestFinal(context.get(), reinterpret_cast<uchar *>(buffer.data()), &length);
    return buffer.first(length);
}

// Uses the format of sha256sum. The key file is left out, so that it can be stored elsewhere.
Result<QByteArray> manifestOf(const QDir &backup)
{
    QByteArray manifest;
    QStringList names{backupFileName};
    if (backup.exists(hostKeysName))
        names << hostKeysName;
    names += spoolFiles(backup);
    QHash<QByteArray, QByteArray> checksums; // A file may have thousands of links.
    for (const QString &name : std::as_const(names)) {
        QFile file(backup.filePath(name));
        const auto failure = [&file] {
            return Error{ErrorCode::Io, u"%1: %2"_s.arg(file.fileName(), file.errorString())};
        };
        if (!file.open(QIODevice::ReadOnly))
            return failure();
        QByteArray &checksum = checksums[fileIdentity(file.fileName())];
        if (checksum.isEmpty())
            checksum = sha256OfFile(file).toHex();
        if (checksum.isEmpty())
            return failure();
        manifest += checksum + "  " + QFile::encodeName(name) + '\n';
    }
    return manifest;
}

Result<void> verifyBackup(const QDir &backup)
{
    QFile file(backup.filePath(manifestName));
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Corrupt,
                     u"%1 is not a complete backup: %2: %3"_s.arg(backup.path(), manifestName,
                                                                  file.errorString())};
    ASSIGN_OR_RETURN(const QByteArray manifest, manifestOf(backup));
    if (file.read(manifest.size() + 1) != manifest)
        return Error{ErrorCode::Corrupt,
                     u"The backup %1 is damaged: its checksum does not match"_s.arg(backup.path())};
    return {};
}

// Locks the empty folder `to`, copies the key files and calls `fill`, which counts the messages.
Result<BackupReport> fillEmptyFolder(const QDir &from, const QDir &to, BackupKey key,
                                     const std::function<Result<qint64>()> &fill)
{
    if (!to.isEmpty())
        return Error{ErrorCode::Invalid,
                     u"%1 is not empty; choose a new or empty folder"_s.arg(to.path())};
    RETURN_IF_ERROR(createFolders(to.path(), FileAccess::OwnerOnly));
    const auto lock = FolderLock::take(to.path());
    if (!lock)
        return lock.error();
    const Result<void> keys = copyKeyFiles(from, to, key);
    const Result<qint64> messages = keys ? fill() : Result<qint64>(keys.error());
    if (messages)
        return BackupReport{*messages, to.exists(KeyLocation::defaultFileName)};
    for (const QString &name :
         to.entryList({u"millrace*"_s, u"database"_s, QString(hostKeysName)}, QDir::Files))
        QFile::remove(to.filePath(name));
    QDir(to.filePath(QLatin1String(Spool::folderName))).removeRecursively();
    return messages.error();
}

} // namespace

Result<BackupReport> writeBackup(const QString &workspace, const QString &database,
                                 const QString &backup, const CancellationCheck &proceed,
                                 BackupKey key)
{
    const QDir folder(backup);
    auto report = fillEmptyFolder(QDir(workspace), folder, key, [&]() -> Result<qint64> {
        // Taken first, so that all files that the snapshot refers to are still there.
        ASSIGN_OR_RETURN(std::shared_ptr<void> lock, lockSpool(QDir(workspace), proceed));
        // A key rotation may have held the lock since the key was copied.
        RETURN_IF_ERROR(copyKeyFiles(QDir(workspace), folder, key));
        const Result<qint64> messages = copyDatabaseToFile(
            snapshotDatabase, database, folder.filePath(backupFileName), proceed);
        if (!messages)
            return messages;
        RETURN_IF_ERROR(copySpool(QDir(workspace), folder, proceed));
        lock.reset();
        ASSIGN_OR_RETURN(const QByteArray manifest, manifestOf(folder));
        const Result<void> written = writeFileAtomically(folder.filePath(manifestName), manifest,
                                                         FileAccess::OwnerOnly);
        return written ? messages : Result<qint64>(written.error());
    });

    if (report)
        QFile::remove(folder.filePath(u"millrace.lock"_s));
    return report;
}

Result<BackupReport> restoreBackup(
    const QString &backup, const QString &workspace, const QString &database,
    const CancellationCheck &proceed,
    const std::function<Result<SecretKey>(const QString &id)> &findKey)
{
    const QDir folder(backup);
    RETURN_IF_ERROR(verifyBackup(folder));
    const QString source = folder.filePath(backupFileName);
    ASSIGN_OR_RETURN(const auto saved, SqlConnection::open(source, DatabaseAccess::ReadOnly));
    ASSIGN_OR_RETURN(const int version, Schema::storedVersion(*saved));
    ASSIGN_OR_RETURN(const QString keyId, Schema::storedKeyId(*saved));
    const Result<SecretKey> key = findKey ? findKey(keyId) : KeyLocation{backup}.find(keyId);
    const bool isCurrent = version == Schema::currentVersion;
    const bool isMigratedNow = !isCurrent && !database.isEmpty();
    if (findKey || isMigratedNow)
        RETURN_IF_ERROR(key);

    return fillEmptyFolder(folder, QDir(workspace), BackupKey::Included, [&]() -> Result<qint64> {
        ASSIGN_OR_RETURN(const QString target, workspaceDatabase(workspace, database));
        // Recorded first, so that an interrupted restore is reported as a missing database.
        RETURN_IF_ERROR(saveWorkspaceDatabase(workspace, target));
        RETURN_IF_ERROR(copySpool(folder, QDir(workspace), proceed));
        if (isMigratedNow)
            return copyMigrated(source, target, *key, workspace, proceed);
        if (!database.isEmpty())
            return copyDatabase(source, target, proceed);
        // A file keeps its schema, and is migrated like any workspace when it is opened.
        return copyDatabaseToFile(isCurrent ? copyDatabase : snapshotDatabase, source, target,
                                  proceed);
    });
}

} // namespace millrace
