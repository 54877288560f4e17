// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/backup/compaction.h"

#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/store/schema/schema.h"

namespace millrace {

namespace {

Result<qint64> allocatedBytes(SqlConnection &connection)
{
    Result<QSqlQuery> rows = connection.query(
        connection.isSqlite()
            ? u"SELECT page_count * page_size FROM pragma_page_count, pragma_page_size"_s
            : u"SELECT pg_database_size(current_database())"_s);
    if (!rows)
        return rows.error();
    return rows->next() ? rows->value(0).toLongLong() : 0;
}

} // namespace

Result<qint64> compactDatabase(const QString &database)
{
    ASSIGN_OR_RETURN(const auto opened, SqlConnection::open(database, DatabaseAccess::ReadWrite));
    SqlConnection &connection = *opened;
    const Result<void> locked = connection.lock(SqlConnection::EngineLock::Exclusive);
    const Result<qint64> before = locked ? allocatedBytes(connection) : locked.error();
    if (!before)
        return before;
    RETURN_IF_ERROR(freeAllRemovedSlices(connection));
    // SQLite's temporary copy may not fit in memory.
    const Result<void> rewritten = connection.execute(
        connection.isSqlite() ? "PRAGMA temp_store = FILE; VACUUM" : "VACUUM FULL");
    connection.truncateLog();
    const Result<qint64> after = rewritten ? allocatedBytes(connection) : rewritten.error();
    if (!after)
        return after;
    return std::max<qint64>(*before - *after, 0);
}

Result<void> freeAllRemovedSlices(SqlConnection &connection)
{
    for (Result<bool> more = true; *more;) {
        more = Schema::freeRemovedSlice(connection, 1000);
        if (!more)
            return more.error();
    }
    return {};
}

} // namespace millrace
