// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/keys/row_reencryption.h"

#include "engine/base/literals.h"
#include "engine/store/journal/journal_record.h"
#include "engine/store/schema/schema.h"
#include "engine/store/search/search_index.h"

namespace millrace {

namespace {

class RowReencryption
{
public:
    RowReencryption(SqlConnection &connection, const ContentCodec &from, const ContentCodec &to)
        : m_connection(connection), m_from(from), m_to(to)
    {}

    Result<void> run()
    {
        ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(m_connection));
        addWorkspaceColumns();
        addMessagingColumns();
        for (const auto &[id, local] : channels) {
            addChannelColumns(id, local);
            RETURN_IF_ERROR(SearchIndex::clear(m_connection, local)); // The engine makes new lists.
        }
        for (const Column &column : m_columns)
            RETURN_IF_ERROR(convertColumn(column));
        const auto updated = m_connection.query(u"UPDATE schema_version SET key_id = ?"_s,
                                                {m_to.key().id()});
        return updated ? Result<void>() : updated.error();
    }

private:
    // Has the stored value, then the keys of its Column, and then the details.
    using Row = const QSqlQuery &;
    using Conversion = std::function<Result<QVariant>(Row)>;

    struct Column
    {
        QString table;
        QString name;
        QStringList keys;
        QStringList details; // What else the conversion needs. The table's alias is t.
        Conversion convert;
    };

    static qint64 number(Row row, int field) { return row.value(field).toLongLong(); }
    static QString text(Row row, int field) { return row.value(field).toString(); }

    void add(const QString &table, const QString &name, const QStringList &keys,
             const QStringList &details, const std::function<RowIdentity(Row)> &identify)
    {
        const auto convert = [this, identify](Row row) -> Result<QVariant> {
            ASSIGN_OR_RETURN(const auto stored,
                             convertValue(row.value(0).toByteArray(), identify(row)));
            return QVariant(stored);
        };
        m_columns.push_back({table, name, keys, details, convert});
    }

    void addWorkspaceColumns()
    {
        add(u"channel"_s, u"channel"_s, {u"id"_s}, {},
            [](Row row) { return RowIdentity::channelDefinition(text(row, 1)); });
        m_columns.push_back(
            {u"configuration"_s, u"value"_s, {u"category"_s, u"name"_s}, {}, [this](Row row) {
                 return convertSetting(row);
             }});
        m_columns.push_back({u"journal_rejected"_s, u"content"_s, {u"id"_s}, {}, [this](Row row) {
                                 return convertRecord(row);
                             }});
    }

    void addMessagingColumns()
    {
        add(u"broker_subscription"_s, u"selector"_s, {u"id"_s}, {},
            [](Row row) { return RowIdentity::setting(u"broker.selector"_s, text(row, 1)); });
        static constexpr qint64 segments = Schema::brokerSegmentsPerMessage;
        add(u"broker_content"_s, u"content"_s, {u"id"_s},
            {u"(SELECT max(size) FROM broker_interest WHERE sequence = t.id / %1)"_s.arg(segments)},
            [](Row row) {
                const qint64 id = number(row, 1);
                return RowIdentity::brokerMessage(id / segments, id % segments, number(row, 2));
            });

        const auto document = [](Row row) { return RowIdentity::document(text(row, 2)); };
        add(u"outbound_document"_s, u"content"_s, {u"number"_s}, {u"document_id"_s}, document);
        add(u"publish_audit"_s, u"content"_s, {u"id"_s}, {u"document_id"_s}, document);
        add(u"publish_audit"_s, u"error"_s, {u"id"_s}, {u"document_id || '/error'"_s}, document);

        const auto as4Row = [](const QString &kind) {
            return [kind](Row row) { return RowIdentity::as4Row(kind, number(row, 1)); };
        };
        add(u"as4_transfer"_s, u"content"_s, {u"id"_s}, {}, as4Row(u"transfer"_s));
        add(u"as4_event"_s, u"content"_s, {u"id"_s}, {}, as4Row(u"event"_s));
        add(u"as4_event"_s, u"envelope"_s, {u"id"_s}, {}, as4Row(u"envelope"_s));
        add(u"as4_outbox"_s, u"content"_s, {u"id"_s}, {}, as4Row(u"outbox"_s));
    }

    void addChannelColumns(const ChannelId &id, LocalChannelId local)
    {
        add(u"d_mc%1"_s.arg(local), u"content"_s,
            {u"message_id"_s, u"metadata_id"_s, u"content_type"_s}, {u"data_type"_s},
            [id](Row row) {
                return RowIdentity::content(id, number(row, 1), MetaDataId(number(row, 2)),
                                            ContentType(number(row, 3)), text(row, 4));
            });
        add(u"d_mcm%1"_s.arg(local), u"millrace_encrypted"_s, {u"message_id"_s, u"metadata_id"_s},
            {}, [id](Row row) {
                return RowIdentity::metaData(id, number(row, 1), MetaDataId(number(row, 2)));
            });
        const QString segmentCount =
            u"(SELECT count(*) FROM d_ma%1 WHERE message_id = t.message_id AND id = t.id)"_s.arg(
                local);
        add(u"d_ma%1"_s.arg(local), u"content"_s, {u"message_id"_s, u"id"_s, u"segment_id"_s},
            {u"type"_s, segmentCount}, [id](Row row) {
                return RowIdentity::attachment(id, number(row, 1), text(row, 2), text(row, 4),
                                               number(row, 3), number(row, 5));
            });
    }

    Result<QByteArray> convertValue(const QByteArray &stored, const RowIdentity &row) const
    {
        return m_from.reencrypt(stored, row, m_to);
    }

    Result<QVariant> convertSetting(Row row) const
    {
        ASSIGN_OR_RETURN(const auto stored,
                         convertValue(QByteArray::fromBase64(row.value(0).toByteArray()),
                                      RowIdentity::setting(text(row, 1), text(row, 2))));
        return QVariant(QString::fromLatin1(stored.toBase64()));
    }

    Result<QVariant> convertRecord(Row row) const
    {
        ASSIGN_OR_RETURN(WriteBatch batch, batchFromRecord(row.value(0).toByteArray()));
        for (WriteBatch::Operation &operation : batch.operations()) {
            if (auto *columns = std::get_if<WriteBatch::StoreEncryptedMetaData>(&operation)) {
                ASSIGN_OR_RETURN(
                    columns->stored,
                    convertValue(columns->stored,
                                 RowIdentity::metaData(batch.channelId(), columns->messageId,
                                                       columns->metaDataId)));
            }
            auto *part = std::get_if<WriteBatch::StoreContent>(&operation);
            if (!part || !part->isEncoded)
                continue;
            ASSIGN_OR_RETURN(
                const auto stored,
                convertValue(part->content,
                             RowIdentity::content(batch.channelId(), part->messageId,
                                                  part->metaDataId, part->type, part->dataType)));
            part->content = stored;
        }
        return QVariant(batchToRecord(batch));
    }

    static Error rowError(const Column &column, Row row, const Error &cause)
    {
        QString place = u"table "_s + column.table;
        for (int key = 0; key < column.keys.size(); ++key)
            place += u", %1 %2"_s.arg(column.keys[key], text(row, key + 1));
        return {cause.code, u"%1: %2"_s.arg(place, cause.message)};
    }

    // The updates change no key, so the scan visits each row once.
    Result<void> convertColumn(const Column &column)
    {
        constexpr int rowsPerFetch = 16;
        const QString select = u"SELECT %1, %2 FROM %3 t WHERE %1 IS NOT NULL"_s.arg(
            column.name, (column.keys + column.details).join(u", "_s), column.table);
        const QString update = u"UPDATE %1 SET %2 = ? WHERE %3 = ?"_s.arg(
            column.table, column.name, column.keys.join(u" = ? AND "_s));
        return m_connection.scan(select, rowsPerFetch, [&](Row row) -> Result<void> {
            const Result<QVariant> converted = column.convert(row);
            if (!converted)
                return rowError(column, row, converted.error());
            if (*converted == row.value(0))
                return {};
            QVariantList values{*converted};
            for (int key = 1; key <= column.keys.size(); ++key)
                values += row.value(key);
            const auto updated = m_connection.query(update, values);
            if (updated && updated->numRowsAffected() != 1)
                return rowError(column, row, {ErrorCode::Corrupt, u"the row can't be replaced"_s});
            return updated ? Result<void>() : updated.error();
        });
    }

    SqlConnection &m_connection;
    const ContentCodec &m_from;
    const ContentCodec &m_to;
    std::vector<Column> m_columns;
};

} // namespace

Result<void> reencryptRows(SqlConnection &connection, const ContentCodec &from,
                           const ContentCodec &to)
{
    return RowReencryption(connection, from, to).run();
}

} // namespace millrace
