// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/workspace_database.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace millrace {

namespace {

QString fileOf(const QString &folder)
{
    return QDir(folder).filePath(u"database"_s);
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
    const QString file = QDir(folder).filePath(u"millrace.db"_s);
    if (requested.isEmpty())
        return known->isEmpty() ? file : *known;
    if (!SqlConnection::isAddress(requested))
        return Error{ErrorCode::Invalid,
                     u"a database is given as postgresql://user@host:port/name"_s};
    if (known->isEmpty() && QFileInfo::exists(file))
        return Error{
            ErrorCode::Invalid,
            u"the workspace %1 already stores its messages in millrace.db; use an empty folder"_s
                .arg(folder)};
    if (!known->isEmpty() && SqlConnection::nameOf(*known) != SqlConnection::nameOf(requested))
        return Error{ErrorCode::Invalid,
                     u"the workspace %1 already uses %2 (see its file \"database\")"_s.arg(
                         folder, SqlConnection::nameOf(*known))};
    return requested;
}

Result<void> saveWorkspaceDatabase(const QString &folder, const QString &database)
{
    if (!SqlConnection::isAddress(database) || QFileInfo::exists(fileOf(folder)))
        return {};
    const QByteArray line = SqlConnection::nameOf(database).toUtf8() + '\n';
    return writeFileAtomically(fileOf(folder), line, FileAccess::OwnerOnly);
}

} // namespace millrace
