// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/events/sql_event_store.h"
#include "engine/base/literals.h"

#include "engine/db/sql_connection.h"
#include "engine/db/writer_pool.h"
#include "engine/store/config/sql_configuration_store.h"
#include "engine/store/message_store.h"
#include "engine/store/search/message_matcher.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

QString attributesToText(const QMap<QString, QString> &attributes)
{
    QJsonObject object;
    for (auto it = attributes.begin(); it != attributes.end(); ++it)
        object.insert(it.key(), it.value());
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

QMap<QString, QString> attributesFromText(const QString &text)
{
    QMap<QString, QString> attributes;
    const QJsonObject object = QJsonDocument::fromJson(text.toUtf8()).object();
    for (auto it = object.begin(); it != object.end(); ++it)
        attributes.insert(it.key(), it.value().toString());
    return attributes;
}

Result<qint64> highestEventId(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(QSqlQuery query,
                     connection.query(u"SELECT coalesce(max(id), 0) FROM event"_s));
    query.next();
    return query.value(0).toLongLong();
}

Result<void> insertEvent(SqlConnection &connection, qint64 id, const ServerEvent &event,
                         const QByteArray &serverId)
{
    const Result<QSqlQuery> insert = connection.query(
        u"INSERT INTO event (id, date_created, name, event_level, outcome, "
        "attributes, user_id, ip_address, server_id)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"_s,
        {id, event.time, event.name, eventLevelName(event.level), eventOutcomeName(event.outcome),
         attributesToText(event.attributes), event.userId, event.ipAddress,
         QString::fromUtf8(serverId)});
    return insert ? Result<void>() : Result<void>(insert.error());
}

Result<void> insertEvents(SqlConnection &connection, const std::vector<ServerEvent> &events,
                          const QByteArray &serverId)
{
    SqlTransaction transaction(connection);
    RETURN_IF_ERROR(transaction.begin());
    // Another process may be choosing an ID too. On SQLite the transaction already excludes it.
    if (SqlConnection::isAddress(connection.name()))
        RETURN_IF_ERROR(connection.execute("LOCK TABLE event IN EXCLUSIVE MODE"));
    ASSIGN_OR_RETURN(const qint64 highest, highestEventId(connection));
    qint64 id = highest;
    for (const ServerEvent &event : events)
        RETURN_IF_ERROR(insertEvent(connection, ++id, event, serverId));
    return transaction.commit();
}

ServerEvent eventFromRow(const QSqlQuery &row)
{
    ServerEvent event;
    event.id = row.value(0).toLongLong();
    event.time = row.value(1).toLongLong();
    event.name = row.value(2).toString();
    event.level = eventLevelFromName(row.value(3).toString()).value_or(EventLevel::Information);
    event.outcome = row.value(4).toString() == eventOutcomeName(EventOutcome::Success)
        ? EventOutcome::Success
        : EventOutcome::Failure;
    event.attributes = attributesFromText(row.value(5).toString());
    event.userId = row.value(6).toInt();
    event.ipAddress = row.value(7).toString();
    event.serverId = row.value(8).toString();
    return event;
}

// Returns a SQL list of `least` and the more severe levels.
QString levelsFrom(EventLevel minValue)
{
    QStringList names;
    for (const EventLevel level :
         {EventLevel::Information, EventLevel::Warning, EventLevel::Error}) {
        if (level >= minValue)
            names << QLatin1Char('\'') + eventLevelName(level) + QLatin1Char('\'');
    }
    return names.join(u", "_s);
}

// Returns `text` as attributesToText() writes it.
QString storedEventText(const QString &text)
{
    const QByteArray list = QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(list.sliced(2).chopped(2));
}

Result<void> addMatchingEvents(SqlConnection &connection, const EventQuery &wanted,
                               const IdRange &ids, std::vector<ServerEvent> &found)
{
    // The unary + keeps the database from using the date index instead of the ID range.
    QString sql = u"SELECT id, date_created, name, event_level, outcome, attributes, user_id, "
                  "ip_address, server_id FROM event WHERE id >= ? AND id <= ?"
                  " AND +date_created >= ? AND event_level IN (%1)"_s.arg(levelsFrom(wanted.level));
    QVariantList values{ids.lowest, ids.highest, wanted.since};
    if (wanted.until) {
        sql += u" AND +date_created < ?"_s;
        values << *wanted.until;
    }

    if (wanted.outcome) {
        sql += u" AND outcome = ?"_s;
        values << eventOutcomeName(*wanted.outcome);
    }

    if (!wanted.text.isEmpty()) {
        sql += u" AND (lower(name) LIKE lower(?) ESCAPE '\\'"
               " OR lower(attributes) LIKE lower(?) ESCAPE '\\')"_s;
        for (const QString &text : {wanted.text, storedEventText(wanted.text)})
            values << likePattern(u"*%1*"_s.arg(text));
    }

    sql += wanted.order == EventQuery::Order::OldestFirst ? u" ORDER BY id LIMIT ?"_s
                                                          : u" ORDER BY id DESC LIMIT ?"_s;
    values << qint64(wanted.limit - std::ssize(found));
    ASSIGN_OR_RETURN(QSqlQuery rows, connection.query(sql, values));
    while (rows.next())
        found.push_back(eventFromRow(rows));
    return {};
}

} // namespace

Result<void> SqlEventStore::appendEvents(const std::vector<ServerEvent> &events)
{
    return m_writers.write([this, &events](SqlConnection &connection) -> Result<void> {
        return insertEvents(connection, events, m_serverId);
    });
}

// A read pauses the writing of messages, so a search goes through the log in short slices.
Result<std::vector<ServerEvent>> SqlEventStore::events(const EventQuery &wanted)
{
    constexpr qint64 sliceSize = 2000;
    IdRange left;
    Result<void> state = m_writers.read([&left](SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(
            QSqlQuery row,
            connection.query(u"SELECT (SELECT min(id) FROM event), (SELECT max(id) FROM event)"_s));
        row.next();
        left = {row.value(0).toLongLong(), row.value(1).toLongLong()};
        return {};
    });

    left.lowest = std::max(left.lowest, wanted.after + 1);
    if (wanted.before)
        left.highest = std::min(left.highest, *wanted.before - 1);
    std::vector<ServerEvent> found;
    while (state && left.lowest <= left.highest && std::ssize(found) < wanted.limit) {
        IdRange slice = left;
        if (wanted.order == EventQuery::Order::OldestFirst) {
            slice.highest = std::min(left.highest, left.lowest + sliceSize - 1);
            left.lowest = slice.highest + 1;
        } else {
            slice.lowest = std::max(left.lowest, left.highest - sliceSize + 1);
            left.highest = slice.lowest - 1;
        }
        state = m_writers.read([&](SqlConnection &connection) {
            return addMatchingEvents(connection, wanted, slice, found);
        });
    }

    if (!state)
        return state.error();
    return found;
}

Result<int> SqlEventStore::pruneEvents(Timestamp before)
{
    int count = 0;
    const Result<void> pruned = m_writers.write([before, &count](
                                                    SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(
            const QSqlQuery query,
            connection.query(
                u"DELETE FROM event WHERE date_created < ? AND id < (SELECT max(id) FROM event)"_s,
                {before}));
        count = query.numRowsAffected();
        return {};
    });
    if (!pruned)
        return pruned.error();
    return count;
}

Result<void> appendEventIn(SqlConnection &connection, const ContentCodec &codec,
                           const ServerEvent &event)
{
    ASSIGN_OR_RETURN(const auto serverId,
                     selectSetting(connection, codec, u"core"_s, u"server.id"_s));
    ASSIGN_OR_RETURN(const qint64 highest, highestEventId(connection));
    return insertEvent(connection, highest + 1, event, serverId.value_or(QString()).toUtf8());
}

Result<void> appendEventTo(const QString &database, const SecretKey &key, const ServerEvent &event)
{
    ASSIGN_OR_RETURN(const auto connection,
                     SqlConnection::open(database, DatabaseAccess::ReadWrite));
    ASSIGN_OR_RETURN(const auto serverId,
                     selectSetting(*connection, ContentCodec(key), u"core"_s, u"server.id"_s));
    return insertEvents(*connection, {event}, serverId.value_or(QString()).toUtf8());
}

} // namespace millrace
