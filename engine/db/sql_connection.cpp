// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/sql_connection.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/db/postgres_connection.h"
#include "engine/db/sqlite_connection.h"

#include <QSqlDriver>
#include <QVariant>

namespace millrace {

Result<std::unique_ptr<SqlConnection>> SqlConnection::open(const QString &database,
                                                           DatabaseAccess access)
{
    return isAddress(database) ? PostgresConnection::open(database, access)
                               : SqliteConnection::open(database, access);
}

bool SqlConnection::isAddress(const QString &database)
{
    return database.startsWith(QLatin1String("postgresql://"))
        || database.startsWith(QLatin1String("postgres://"));
}

const SqlDialect &SqlConnection::dialectOf(const QString &database)
{
    return isAddress(database) ? SqlDialect::postgres() : SqlDialect::sqlite();
}

QString SqlConnection::nameOf(const QString &database)
{
    return isAddress(database) ? PostgresConnection::nameOf(database) : database;
}

SqlConnection::~SqlConnection()
{
    const QString name = m_database.connectionName();
    m_database.close();
    m_database = {}; // removeDatabase() warns about copies that are still there
    QSqlDatabase::removeDatabase(name);
}

void SqlConnection::leaveThread()
{
    m_database.driver()->moveToThread(nullptr);
}

void SqlConnection::joinThread()
{
    const QObject onThisThread;
    m_database.driver()->moveToThread(onThisThread.thread());
}

Result<QSqlQuery> SqlConnection::query(const QString &sql, const QVariantList &values)
{
    RETURN_IF_ERROR(flush());
    return fetchAll(sql, values);
}

Result<void> SqlConnection::scan(const QString &sql, int rowsPerFetch, const RowVisitor &visit)
{
    const auto visitAll = [&](QSqlQuery &rows) -> Result<void> {
        while (rows.next())
            RETURN_IF_ERROR(visit(rows));
        return rows.lastError().isValid() ? Result<void>(failure(rows.lastError()))
                                          : Result<void>();
    };
    if (!m_dialect.buffersResults) {
        QSqlQuery rows(m_database);
        rows.setForwardOnly(true);
        return rows.exec(sql) ? visitAll(rows) : Result<void>(failure(rows.lastError()));
    }
    Result<void> state = execute("DECLARE table_scan NO SCROLL CURSOR FOR " + sql.toUtf8());
    while (state) {
        ASSIGN_OR_RETURN(QSqlQuery rows, query(u"FETCH %1 FROM table_scan"_s.arg(rowsPerFetch)));
        if (rows.size() <= 0)
            return execute("CLOSE table_scan");
        state = visitAll(rows);
    }
    return state;
}

Error LockTimeout::error()
{
    return {ErrorCode::Busy,
            u"database: a table is locked by another session, such as a backup, maintenance or an "
            "open transaction"_s};
}

SqlTransaction::~SqlTransaction()
{
    if (!m_connection.inTransaction())
        return;
    if (const Result<void> rolledBack = m_connection.rollBack(); !rolledBack)
        Log::error("store", u"A transaction could not be rolled back"_s,
                   {{"reason", rolledBack.error().message}});
}

} // namespace millrace
