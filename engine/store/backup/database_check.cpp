// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/backup/database_check.h"

#include "engine/base/literals.h"
#include "engine/store/config/sql_configuration_store.h"
#include "engine/store/journal/log_damage.h"
#include "engine/store/load_queries.h"
#include "engine/store/schema/schema.h"

namespace millrace {

namespace {

class DatabaseChecker
{
public:
    DatabaseChecker(SqlConnection &connection, const SecretKey &key, const Spool &spool,
                    const CancellationCheck &proceed)
        : m_connection(connection), m_codec(key), m_spool(spool), m_proceed(proceed)
    {}

    Result<CheckReport> run()
    {
        Result<void> state = record(u"Database"_s, checkStructure());
        if (state)
            state = record(u"Channels"_s, checkDefinitions());
        if (state)
            state = record(u"Settings"_s, checkSettings());
        if (state)
            state = record(u"Messages"_s, checkChannels());
        if (state)
            state = record(u"Messages"_s, checkRejected());
        if (state)
            state = record(u"Broker"_s, checkBrokerMessages());
        if (state)
            state = record(u"Publisher"_s, checkDocuments());
        return state ? Result<CheckReport>(m_report) : state.error();
    }

private:
    // Adds damage to the report, ignores what has just been deleted, and returns other errors.
    template<typename T>
    Result<void> record(const QString &place, const Result<T> &outcome)
    {
        if (outcome || outcome.error().code == ErrorCode::NotFound)
            return m_proceed();
        if (outcome.error().code != ErrorCode::Corrupt)
            return outcome.error();
        m_report.addProblem(u"%1: %2"_s.arg(place, outcome.error().message));
        return m_proceed();
    }

    Result<void> checkStructure()
    {
        if (const Result<void> encoding = Schema::checkEncoding(m_connection); !encoding)
            m_report.addProblem(u"Database: "_s + encoding.error().message);
        if (!m_connection.isSqlite())
            return {};
        for (const QString &text : describeDamagedLogs(m_connection.name()))
            m_report.addProblem(u"Database: "_s + text);
        ASSIGN_OR_RETURN(QSqlQuery rows, m_connection.query(u"PRAGMA integrity_check"_s));
        while (rows.next()) {
            if (const QString text = rows.value(0).toString(); text != u"ok")
                m_report.addProblem(u"Database: "_s + text.simplified());
        }
        return {};
    }

    Result<void> checkDefinitions()
    {
        ASSIGN_OR_RETURN(QSqlQuery rows,
                         m_connection.query(u"SELECT id, name, channel FROM channel"_s));
        Result<void> state;
        while (state && rows.next()) {
            const auto row = RowIdentity::channelDefinition(rows.value(0).toString());
            state = record(u"Channel \"%1\""_s.arg(rows.value(1).toString()),
                           m_codec.decode(rows.value(2).toByteArray(), row));
        }
        return state;
    }

    Result<void> checkSettings()
    {
        ASSIGN_OR_RETURN(QSqlQuery rows,
                         m_connection.query(u"SELECT category, name FROM configuration"_s));
        Result<void> state;
        while (state && rows.next())
            state = record(u"Settings"_s,
                           selectSetting(m_connection, m_codec, rows.value(0).toString(),
                                         rows.value(1).toString()));
        return state;
    }

    Result<void> checkChannels()
    {
        ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(m_connection));
        for (const auto &[id, local] : channels) {
            const ChannelRows channel{m_connection, m_codec, id, local, {}};
            const Result<QString> name = channel.channelName();
            const QString place = u"Channel \"%1\""_s.arg(name && !name->isEmpty() ? *name : id);
            const auto visit = [&](MessageId messageId) {
                ++m_report.messages;
                return record(place + u", message %1"_s.arg(messageId),
                              checkMessage(channel, messageId));
            };
            RETURN_IF_ERROR(record(place, channel.forEachId(u"d_m"_s, u"id"_s, visit)));
        }
        return {};
    }

    Result<void> scan(const QString &sql, const SqlConnection::RowVisitor &visit)
    {
        SqlTransaction snapshot(m_connection);
        const Result<void> begun = snapshot.begin(SqlTransaction::Kind::Read);
        return begun ? m_connection.scan(sql, 16, visit) : begun;
    }

    // A message whose segments are all missing yields one row without content.
    Result<void> checkBrokerMessages()
    {
        qint64 sequence = 0;
        qint64 missingBytes = 0;
        const auto place = [&] { return u"Broker, message %1"_s.arg(sequence); };
        const auto finishMessage = [&] {
            if (missingBytes > 0)
                m_report.addProblem(place() + u": a part of the content is missing"_s);
        };

        const Result<void> scanned = scan(
            u"SELECT i.sequence, i.size, c.id, c.content"
            " FROM (SELECT DISTINCT sequence, size FROM broker_interest) i"
            " LEFT JOIN broker_content c ON c.id >= i.sequence * %1 AND c.id < (i.sequence + 1) * "
            "%1"
            " ORDER BY i.sequence"_s.arg(Schema::brokerSegmentsPerMessage),
            [&](const QSqlQuery &row) {
                const qint64 size = row.value(1).toLongLong();
                if (row.value(0).toLongLong() != sequence) {
                    finishMessage();
                    sequence = row.value(0).toLongLong();
                    missingBytes = size;
                }
                if (row.isNull(2))
                    return m_proceed();
                const qint64 segment = row.value(2).toLongLong() % Schema::brokerSegmentsPerMessage;
                const Result<QByteArray> part = m_codec.decode(
                    row.value(3).toByteArray(),
                    RowIdentity::brokerMessage(sequence, segment, size));
                missingBytes = part ? missingBytes - part->size() : 0;
                return record(place(), part);
            });
        if (scanned)
            finishMessage();
        return scanned;
    }

    Result<void> checkRejected()
    {
        // The table does not say why a batch is in it, and only PostgreSQL postpones any.
        const QString problem = m_connection.isSqlite()
            ? u"Channel %1: the database has rejected %2 changes to messages. They are tried "
              "again at each start."_s
            : u"Channel %1: %2 changes to messages have not been applied. If a lock has postponed "
              "them, they follow when it ends. If the database has rejected them, the log says "
              "so, and they are tried again at each start."_s;
        return scan(u"SELECT c.channel_id, count(*) FROM journal_rejected r, d_channels c"
                    " WHERE c.local_channel_id = r.local_channel_id GROUP BY c.channel_id"_s,
                    [&](const QSqlQuery &row) {
                        m_report.addProblem(
                            problem.arg(row.value(0).toString(), row.value(1).toString()));
                        return m_proceed();
                    });
    }

    Result<void> checkDocuments()
    {
        return scan(u"SELECT document_id, content FROM outbound_document UNION ALL"
                    " SELECT document_id, content FROM publish_audit WHERE content IS NOT NULL"_s,
                    [this](const QSqlQuery &row) {
                        const QString id = row.value(0).toString();
                        return record(
                            u"Publisher, document "_s + id,
                            m_codec.decode(row.value(1).toByteArray(), RowIdentity::document(id)));
                    });
    }

    Result<void> checkMessage(const ChannelRows &channel, MessageId id) const
    {
        ASSIGN_OR_RETURN(const Message message, LoadQueries::load(channel, id));
        if (const QString damage = message.damage(); !damage.isEmpty())
            return Error{ErrorCode::Corrupt, damage};
        for (const AttachmentInfo &info : message.attachments) {
            Result<void> checked = checkAttachment(channel, id, info.id);
            // The files vanish if the attachment is deleted or replaced while they are being read.
            if (!checked && checked.error().code == ErrorCode::Corrupt && info.isStreamed)
                checked = checkAttachment(channel, id, info.id);
            if (!checked)
                return checked;
        }
        return {};
    }

    Result<void> checkAttachment(const ChannelRows &channel, MessageId messageId,
                                 const QString &id) const
    {
        ASSIGN_OR_RETURN(const Attachment attachment,
                         LoadQueries::attachment(channel, messageId, id, m_spool));
        if (!attachment.streamed)
            return {};
        return attachment.streamed->copyTo([this](QByteArrayView) { return m_proceed(); });
    }

    SqlConnection &m_connection;
    const ContentCodec m_codec;
    const Spool &m_spool;
    const CancellationCheck &m_proceed;
    CheckReport m_report;
};

} // namespace

Result<CheckReport> checkDatabase(const QString &database, const SecretKey &key, const Spool &spool,
                                  const CancellationCheck &proceed)
{
    ASSIGN_OR_RETURN(const auto connection,
                     SqlConnection::open(database, DatabaseAccess::ReadOnly));
    return DatabaseChecker(*connection, key, spool, proceed).run();
}

} // namespace millrace
