// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/backup/restore_hold.h"

#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/db/writer_pool.h"

namespace millrace {

Result<void> RestoreHold::mark(SqlConnection &connection)
{
    return connection.execute("CREATE TABLE IF NOT EXISTS restore_hold (unused INTEGER)");
}

Result<void> RestoreHold::load()
{
    return m_writers.read([this](SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(QSqlQuery columns,
                         connection.query(connection.dialect().columnsOf.arg(u"restore_hold"_s)));
        while (columns.next())
            m_isHeld = true;
        return {};
    });
}

Result<void> RestoreHold::check() const
{
    if (!m_isHeld)
        return {};
    return Error{ErrorCode::Stopped,
                 u"This workspace was restored from a backup, and nothing runs until it is "
                 "released in the window or with the command release"_s};
}

Result<void> RestoreHold::release()
{
    RETURN_IF_ERROR(m_writers.write([](SqlConnection &connection) {
        return connection.execute("DROP TABLE IF EXISTS restore_hold");
    }));
    m_isHeld = false;
    return {};
}

} // namespace millrace
