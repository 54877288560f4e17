// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/engine_presence.h"

#include "engine/base/literals.h"

#include <QVariant>

namespace millrace::EnginePresence {

namespace {

constexpr qint64 standbyLockKey = engineLockKey + 1;
// The first half of a beat's key. The second half counts the beats.
constexpr int beatLockClass = 1835625580;

} // namespace

Result<bool> beat(SqlConnection &connection, quint32 count)
{
    const auto call = [](const QString &function, quint32 number) {
        return u", %1(%2, (%3)::int)"_s.arg(function).arg(beatLockClass).arg(qint32(number));
    };
    QString sql = u"SELECT NOT pg_try_advisory_xact_lock(%1)"_s.arg(standbyLockKey)
        + call(u"pg_advisory_lock_shared"_s, count);
    if (count > 0)
        sql += call(u"pg_advisory_unlock_shared"_s, count - 1);
    ASSIGN_OR_RETURN(QSqlQuery row, connection.query(sql));
    return row.next() && row.value(0).toBool();
}

Result<void> announceStandby(SqlConnection &connection)
{
    return connection.execute("SELECT pg_advisory_lock_shared(" + QByteArray::number(standbyLockKey)
                              + ")");
}

// pg_locks splits a key into classid and objid. objsubid is 1 for one key and 2 for a pair.
Result<Observation> observe(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(
            u"SELECT pid, objid::bigint, objsubid = 1, mode = 'ExclusiveLock' FROM pg_locks"
            " WHERE locktype = 'advisory' AND granted"
            " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
            " AND (objsubid = 1 AND classid = '%1' AND objid = '%2' OR objsubid = 2 AND classid = "
            "'%3')"
            " ORDER BY 1, 2"_s.arg(engineLockKey >> 32)
                .arg(engineLockKey & 0xffffffff)
                .arg(beatLockClass)));
    Observation seen;
    while (rows.next()) {
        seen.state += u"%1:%2 "_s.arg(rows.value(0).toString(), rows.value(1).toString());
        if (rows.value(2).toBool()) {
            seen.sessions.push_back(rows.value(0).toInt());
            seen.isStarting = seen.isStarting || rows.value(3).toBool();
        }
    }
    return seen;
}

Result<void> endSessions(SqlConnection &connection, const std::vector<int> &sessions)
{
    QByteArray sql;
    for (const int session : sessions)
        sql += "SELECT pg_terminate_backend(" + QByteArray::number(session) + ");";
    return sql.isEmpty() ? Result<void>() : connection.execute(sql);
}

} // namespace millrace::EnginePresence
