// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/workspace_database.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/db/postgres_connection.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace millrace {

namespace {

constexpr QLatin1String sqliteFileName{"millrace.db"};

QString fileOf(const QString &folder)
{
    return QDir(folder).filePath(u"database"_s);
}

// SQLite would treat a missing or empty file as a new database, and pad a partial page with zeros.
Result<QString> checkedSqliteFile(const QString &folder)
{
    constexpr int smallestPageBytes = 512;
    const QFileInfo file(QDir(folder).filePath(sqliteFileName));
    const bool hasLog = QFileInfo::exists(file.filePath() + u"-wal"_s);

    // A crash during the very first start can leave an empty file and nothing else.
    const QStringList signsOfUse{u"database"_s, u"millrace.log"_s, u"millrace.key*"_s};
    if (file.size() == 0 && !hasLog && QDir(folder).entryList(signsOfUse).isEmpty())
        return file.filePath();

    QString problem;
    if (!file.exists() && (hasLog || QFileInfo::exists(fileOf(folder))))
        problem = u"missing"_s;
    else if (file.exists()
             && (file.size() < smallestPageBytes
                 || (!hasLog && file.size() % smallestPageBytes != 0)))
        problem = u"truncated or not a database"_s;
    if (problem.isEmpty())
        return file.filePath();

    return Error{
        ErrorCode::Corrupt,
        u"%1 is %2. Restore a backup with \"millrace restore\", or use an empty folder for a new workspace."_s
            .arg(file.filePath(), problem)};
}

// Returns the recorded URI, or an empty string.
Result<QString> remembered(const QString &folder)
{
    QFile file(fileOf(folder));
    if (!file.exists())
        return QString();
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(file.fileName(), file.errorString())};
    const QString address = QString::fromUtf8(file.readAll()).trimmed();
    if (address == sqliteFileName)
        return QString();
    if (!SqlConnection::isAddress(address))
        return Error{ErrorCode::Invalid,
                     u"%1 does not hold a postgresql:// address"_s.arg(file.fileName())};
    return address;
}

} // namespace

Result<QString> workspaceDatabase(const QString &folder, const QString &requested)
{
    const Result<QString> known = remembered(folder);
    if (!known)
        return known;
    const QString file = QDir(folder).filePath(sqliteFileName);
    if (requested.isEmpty())
        return known->isEmpty() ? checkedSqliteFile(folder) : known;
    if (!SqlConnection::isAddress(requested))
        return Error{ErrorCode::Invalid,
                     u"a database is given as postgresql://user@host:port/name"_s};
    if (known->isEmpty() && (QFileInfo::exists(file) || QFileInfo::exists(fileOf(folder))))
        return Error{
            ErrorCode::Invalid,
            u"the workspace %1 already stores its messages in millrace.db; use an empty folder"_s
                .arg(folder)};
    // A service repeats the URI with which it has created the workspace.
    const QString verified = PostgresConnection::withVerifiedTls(requested);
    if (known->isEmpty() || SqlConnection::nameOf(*known) == SqlConnection::nameOf(verified))
        return verified;
    if (SqlConnection::nameOf(*known) != SqlConnection::nameOf(requested))
        return Error{ErrorCode::Invalid,
                     u"the workspace %1 already uses %2 (see its file \"database\")"_s.arg(
                         folder, SqlConnection::nameOf(*known))};
    return requested;
}

bool hasWorkspaceDatabase(const QString &folder)
{
    return QFileInfo::exists(fileOf(folder));
}

Result<void> saveWorkspaceDatabase(const QString &folder, const QString &database)
{
    if (hasWorkspaceDatabase(folder))
        return {};
    const QString name = SqlConnection::isAddress(database) ? SqlConnection::nameOf(database)
                                                            : QString(sqliteFileName);
    return writeFileAtomically(fileOf(folder), QByteArray(name.toUtf8() + '\n'),
                               FileAccess::OwnerOnly);
}

} // namespace millrace
