// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/transfer_store.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/db/statement_list.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/outcomes/handovers.h"

namespace millrace::as4 {

namespace {

std::unique_ptr<StatementList> newTransferWrite()
{
    return std::make_unique<StatementList>(u"AS4 transfer"_s);
}

} // namespace

Result<QByteArray> TransferStore::seal(const char *table, qint64 id, const QByteArray &value) const
{
    return m_codec.encode(value, RowIdentity::as4Row(QLatin1String(table), id),
                          millrace::Protection::Encryption);
}

Result<QByteArray> TransferStore::unseal(const char *table, qint64 id, const QVariant &stored) const
{
    return m_codec.decode(stored.toByteArray(), RowIdentity::as4Row(QLatin1String(table), id));
}

Result<TransferStore::Pending> TransferStore::pending() const
{
    Pending found;
    Result<void> state = visitRows(
        m_writers, u"SELECT id FROM as4_transfer WHERE expires = 0 ORDER BY id"_s, {},
        [&](const QSqlQuery &row) { found.transfers.push_back(row.value(0).toLongLong()); });
    if (state) {
        state = visitRows(
            m_writers,
            u"SELECT (SELECT max(id) FROM as4_transfer), (SELECT max(id) FROM as4_event),"
            " (SELECT max(id) FROM as4_outbox)"_s,
            {}, [&](const QSqlQuery &row) {
                found.lastTransfer = row.value(0).toLongLong();
                found.lastSerial = std::max(row.value(1).toLongLong(), row.value(2).toLongLong());
            });
    }

    if (state) {
        state = visitRows(
            m_writers,
            u"SELECT id, transfer, kind, target, created, content FROM as4_outbox ORDER BY id"_s,
            {}, [&](const QSqlQuery &row) {
                const qint64 id = row.value(0).toLongLong();
                const Result<QByteArray> content = unseal("outbox", id, row.value(5));
                if (!content) {
                    return Log::error("as4", u"A damaged signal or notification cannot be sent"_s,
                                      {{"transfer", row.value(1).toString()}});
                }
                found.outbox.push_back({OutboxItem::Kind(row.value(2).toInt()),
                                        row.value(3).toString(), *content, id,
                                        row.value(1).toLongLong(), row.value(4).toLongLong()});
            });
    }

    if (!state)
        return state.error();
    return found;
}

Result<std::vector<UndeliveredItem>> TransferStore::undelivered(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(
            u"SELECT profile, count(*) FILTER (WHERE expires = 0), count(*) FILTER (WHERE expires "
            u"<> 0)"
            " FROM as4_transfer WHERE expires IN (0, ?) AND CAST(id AS TEXT) NOT IN (%1)"
            " GROUP BY profile ORDER BY profile"_s.arg(
                HandoverWrite::resolvedReferences(Continuation::Kind::Transfer)),
            {neverExpires}));
    std::vector<UndeliveredItem> items;
    while (rows.next()) {
        items.push_back({UndeliveredStore::As4, rows.value(0).toString(),
                         rows.value(1).toLongLong(), rows.value(2).toLongLong()});
    }
    return items;
}

Result<std::vector<TransferId>> TransferStore::newestFailures(SqlConnection &connection,
                                                              const QString &profile, int limit)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(u"SELECT id FROM as4_transfer WHERE expires = ? AND profile = ?"
                         " AND CAST(id AS TEXT) NOT IN (%1) ORDER BY id DESC LIMIT ?"_s.arg(
                             HandoverWrite::resolvedReferences(Continuation::Kind::Transfer)),
                         {neverExpires, profile, limit}));
    std::vector<TransferId> ids;
    while (rows.next())
        ids.push_back(rows.value(0).toLongLong());
    return ids;
}

Result<std::set<TransferId>> TransferStore::resolved() const
{
    std::set<TransferId> ids;
    RETURN_IF_ERROR(m_writers.read([&ids](SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(
            QSqlQuery rows,
            connection.query(HandoverWrite::resolvedReferences(Continuation::Kind::Transfer)));
        while (rows.next())
            ids.insert(rows.value(0).toLongLong());
        return {};
    }));
    return ids;
}

Result<void> TransferStore::commit(const Change &change, qint64 sentItem)
{
    const Record &record = change.record;
    const Result<QByteArray> encoded = record.encode();
    const Result<QByteArray> content = encoded ? seal("transfer", record.id, *encoded) : encoded;
    if (!content)
        return content.error();

    auto write = newTransferWrite();
    write->add("INSERT INTO as4_transfer VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT (id)"
               " DO UPDATE SET state = excluded.state, message_key = excluded.message_key,"
               " group_key = excluded.group_key, expires = excluded.expires,"
               " content = excluded.content",
               record.id, qint64(record.direction), qint64(record.state), record.profile,
               record.messageKey, record.groupKey, record.expires, *content);
    if (record.direction == Direction::Outbound && record.channelMessageId > 0) {
        HandoverWrite handover(*write, Continuation::Kind::Transfer, QString::number(record.id));
        const bool hasFailed = record.state == TransferState::Failed;
        if (record.isFinished() && !hasFailed) {
            handover.finish();
        } else {
            handover.begin(record.channelId, record.channelMessageId, change.submitter);
            handover.setOutcome(hasFailed ? MessageOutcome::Failed : MessageOutcome::Waiting);
        }
    }

    if (change.dropsFragments)
        write->add("DELETE FROM as4_fragment WHERE transfer = ?1", record.id);
    for (const auto &[number, fragment] : change.fragments) {
        write->add("INSERT INTO as4_fragment VALUES (?1, ?2, ?3, ?4, ?5)"
                   " ON CONFLICT (transfer, number) DO UPDATE SET state = excluded.state",
                   record.id, number, qint64(fragment.state), fragment.size, fragment.messageKey);
    }

    for (const Change::NewEvent &event : change.events) {
        ASSIGN_OR_RETURN(const QByteArray detail, seal("event", event.id, event.detail.toUtf8()));
        write->add("INSERT INTO as4_event VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, NULL)", event.id,
                   record.id, event.time, event.name, event.fragment, qint64(event.isError),
                   detail);
        if (event.envelope.isEmpty())
            continue;
        ASSIGN_OR_RETURN(const QByteArray envelope, seal("envelope", event.id, event.envelope));
        write->add("UPDATE as4_event SET envelope = ?2 WHERE id = ?1", event.id, envelope);
    }

    for (const OutboxItem &item : change.outbox) {
        ASSIGN_OR_RETURN(const QByteArray sealed, seal("outbox", item.id, item.content));
        write->add("INSERT INTO as4_outbox VALUES (?1, ?2, ?3, ?4, ?5, ?6)", item.id, item.transfer,
                   qint64(item.kind), item.target, item.created, sealed);
    }

    if (sentItem != 0)
        write->add("DELETE FROM as4_outbox WHERE id = ?1", sentItem);
    const Result<void> committed = m_writers.wait(m_writers.submit(std::move(write)));

    // Invalid would blame the message.
    if (!committed && committed.error().code == ErrorCode::Invalid)
        return Error{ErrorCode::Io, committed.error().message};
    return committed;
}

Result<void> TransferStore::removeOutboxItem(qint64 id)
{
    auto write = newTransferWrite();
    write->add("DELETE FROM as4_outbox WHERE id = ?1", id);
    return m_writers.wait(m_writers.submit(std::move(write)));
}

Result<void> TransferStore::remove(TransferId id)
{
    auto write = newTransferWrite();
    write->add("DELETE FROM as4_fragment WHERE transfer = ?1", id);
    write->add("DELETE FROM as4_event WHERE transfer = ?1", id);
    HandoverWrite(*write, Continuation::Kind::Transfer, QString::number(id))
        .abandon(MessageOutcome::Resolved);
    write->add("DELETE FROM as4_transfer WHERE id = ?1", id);
    return m_writers.wait(m_writers.submit(std::move(write)));
}

Result<std::vector<TransferId>> TransferStore::expired(Timestamp now) const
{
    std::vector<TransferId> ids;
    const Result<void> read = visitRows(
        m_writers, u"SELECT id FROM as4_transfer WHERE expires > 0 AND expires <= ? LIMIT 1000"_s,
        {now}, [&](const QSqlQuery &row) { ids.push_back(row.value(0).toLongLong()); });
    if (!read)
        return read.error();
    return ids;
}

Result<std::optional<Record>> TransferStore::find(Key key, const QVariant &value) const
{
    const QString column = key == Key::Id ? u"id"_s
        : key == Key::Message             ? u"message_key"_s
                                          : u"group_key"_s;
    qint64 id = 0;
    QVariant stored;
    const Result<void> read = visitRows(
        m_writers, u"SELECT id, content FROM as4_transfer WHERE %1 = ? LIMIT 1"_s.arg(column),
        {value}, [&](const QSqlQuery &row) {
            id = row.value(0).toLongLong();
            stored = row.value(1);
        });
    if (!read)
        return read.error();
    if (id == 0)
        return std::optional<Record>();

    const Result<QByteArray> content = unseal("transfer", id, stored);
    Result<Record> record = content ? Record::decode(*content) : content.error();
    if (!record)
        return Error{ErrorCode::Corrupt, u"Transfer %1: "_s.arg(id) + record.error().message};
    return std::optional(std::move(*record));
}

Result<Fragments> TransferStore::fragments(TransferId id) const
{
    Fragments found;
    const Result<void> read = visitRows(
        m_writers,
        u"SELECT number, state, size, message_key FROM as4_fragment WHERE transfer = ?"_s, {id},
        [&](const QSqlQuery &row) {
            found[row.value(0).toLongLong()] = {FragmentState(row.value(1).toInt()),
                                                row.value(2).toLongLong(), row.value(3).toString()};
        });
    if (!read)
        return read.error();
    return found;
}

// Message IDs are encrypted, so the database cannot compare them.
Result<std::vector<Transfer>> TransferStore::searchTransfers(TransferQuery query) const
{
    constexpr int pageSize = 500;
    const QString wanted = std::exchange(query.messageId, {});
    const int limit = std::exchange(query.limit, pageSize);

    std::vector<Transfer> found;
    for (;;) {
        ASSIGN_OR_RETURN(const auto page, transfers(query));
        for (const Transfer &each : page) {
            if (std::ssize(found) < limit && each.messageId.contains(wanted, Qt::CaseInsensitive))
                found.push_back(each);
        }
        if (std::ssize(page) < pageSize || std::ssize(found) >= limit)
            return found;
        query.before = page.back().id;
    }
}

Result<std::vector<Transfer>> TransferStore::transfers(const TransferQuery &query) const
{
    if (!query.messageId.isEmpty())
        return searchTransfers(query);

    QString sql = u"SELECT id, content, profile FROM as4_transfer WHERE 1 = 1"_s;
    QVariantList values;
    const auto require = [&](const QString &condition, const QVariant &value) {
        sql += u" AND "_s + condition;
        values << value;
    };

    if (query.direction)
        require(u"direction = ?"_s, int(*query.direction));
    if (query.state)
        require(u"state = ?"_s, int(*query.state));
    if (!query.profile.isEmpty())
        require(u"profile = ?"_s, query.profile);
    if (query.before != 0)
        require(u"id < ?"_s, query.before);
    sql += u" ORDER BY id DESC LIMIT %1"_s.arg(std::max(query.limit, 0));
    std::vector<Transfer> found;
    const Result<void> read = visitRows(m_writers, sql, values, [&](const QSqlQuery &row) {
        const qint64 id = row.value(0).toLongLong();
        const Result<QByteArray> content = unseal("transfer", id, row.value(1));
        const Result<Transfer> transfer = content ? Record::decodeSummary(*content)
                                                  : content.error();
        found.push_back(transfer ? *transfer
                                 : Transfer{.id = id,
                                            .state = TransferState::Failed,
                                            .profile = row.value(2).toString(),
                                            .error = transfer.error().message});
    });
    if (!read)
        return read.error();
    return found;
}

Result<std::vector<Event>> TransferStore::events(TransferId id) const
{
    std::vector<Event> found;
    const Result<void> read = visitRows(
        m_writers,
        u"SELECT id, time, name, fragment, content, is_error, envelope IS NOT NULL FROM as4_event"
        " WHERE id IN (SELECT id FROM as4_event WHERE transfer = ? ORDER BY id LIMIT 100)"
        " OR id IN (SELECT id FROM as4_event WHERE transfer = ? ORDER BY id DESC LIMIT 1900)"
        " ORDER BY id"_s,
        {id, id}, [&](const QSqlQuery &row) {
            const qint64 eventId = row.value(0).toLongLong();
            const Result<QByteArray> detail = unseal("event", eventId, row.value(4));
            found.push_back({eventId, row.value(1).toLongLong(), row.value(2).toString(),
                             row.value(3).toLongLong(),
                             detail ? QString::fromUtf8(*detail) : detail.error().message,
                             row.value(5).toBool(), row.value(6).toBool()});
        });
    if (!read)
        return read.error();
    return found;
}

Result<QByteArray> TransferStore::envelope(TransferId id, qint64 eventId) const
{
    QVariant stored;
    const Result<void> read = visitRows(
        m_writers, u"SELECT envelope FROM as4_event WHERE id = ? AND transfer = ?"_s, {eventId, id},
        [&](const QSqlQuery &row) { stored = row.value(0); });
    if (!read)
        return read.error();
    if (stored.toByteArray().isEmpty())
        return Error{ErrorCode::NotFound,
                     u"Transfer %1 has no event %2 with an envelope"_s.arg(id).arg(eventId)};
    return unseal("envelope", eventId, stored);
}

} // namespace millrace::as4
