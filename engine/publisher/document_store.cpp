// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/publisher/document_store.h"

#include "engine/base/literals.h"
#include "engine/db/statement_list.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/outcomes/handovers.h"

namespace millrace::publisher {

namespace {

// In the order of AuditStatus.
const QStringList storedStatuses{u"VALIDATION_ERROR"_s,       u"DISCARDED_VOLATILE"_s, u"FAILED"_s,
                                 u"STATUS_TOO_MANY_TRIES"_s,  u"RESUBMITTED"_s,        u"DELETED"_s,
                                 u"DISCARDED_NO_SUBSCRIBER"_s};
constexpr qint64 maxReadBytes = 8 << 20;
constexpr qint64 entriesBetweenPrunes = 1000;
constexpr Timestamp timeBetweenPrunes = 3'600'000;

RowIdentity errorIdentity(const QString &documentId)
{
    return RowIdentity::document(documentId + u"/error"_s);
}

Result<void> addDocument(StatementList &write, const ContentCodec &codec, const Document &document)
{
    ASSIGN_OR_RETURN(
        const QByteArray content,
        codec.encode(document.encoded, RowIdentity::document(document.id), Protection::Encryption));
    write.bytes += content.size();
    write.add("INSERT INTO outbound_document (number, connection_name, document_id, document_type,"
              " recipient, publisher, is_volatile, published, size, attempts, content)"
              " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, 0, ?10) ON CONFLICT DO NOTHING",
              document.number, document.connection, document.id, document.documentType,
              document.recipient, document.publisher,
              qint64(document.storage == StorageType::Volatile), document.published, document.size,
              content);
    if (const std::optional<MessageOrigin> &origin = document.origin) {
        HandoverWrite(write, Continuation::Kind::Document, document.id)
            .begin(origin->channelId, origin->messageId, origin->metaDataId);
    }
    return {};
}

void updateSendersOutcome(StatementList &write, const AuditRecord &record)
{
    HandoverWrite handover(write, Continuation::Kind::Document, record.document.id);
    switch (record.status) {
    case AuditStatus::TooManyTries: return handover.setOutcome(MessageOutcome::Failed);
    case AuditStatus::Resubmitted: return handover.setOutcome(MessageOutcome::Waiting);
    case AuditStatus::DiscardedVolatile: return handover.abandon(MessageOutcome::Failed);
    case AuditStatus::Deleted: return handover.abandon(MessageOutcome::Resolved);
    case AuditStatus::NoSubscriber:
        if (const std::optional<MessageOrigin> &origin = record.document.origin)
            handover.begin(origin->channelId, origin->messageId, origin->metaDataId);
        return handover.abandon(MessageOutcome::Filtered);
    case AuditStatus::ValidationError:
    case AuditStatus::Failed: break;
    }
}

// Returns the condition that a parked document's message was neither reprocessed nor resolved.
QString isUnresolvedDocument()
{
    return u"document_id NOT IN (%1)"_s.arg(
        HandoverWrite::resolvedReferences(Continuation::Kind::Document));
}

Result<void> addAuditRecord(StatementList &write, const ContentCodec &codec,
                            const AuditRecord &record, Timestamp time)
{
    const Document &document = record.document;
    ASSIGN_OR_RETURN(
        const QByteArray error,
        codec.encode(record.error.toUtf8(), errorIdentity(document.id), Protection::Encryption));
    write.add("INSERT INTO publish_audit (id, time, status, document_id, number, document_type,"
              " connection_name, recipient, publisher, attempt, error)"
              " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11) ON CONFLICT DO NOTHING",
              record.id, time, storedStatuses[int(record.status)], document.id, document.number,
              document.documentType, document.connection, document.recipient, document.publisher,
              qint64(document.attempts), error);
    if (record.status == AuditStatus::TooManyTries) {
        write.add("UPDATE publish_audit SET content ="
                  " (SELECT content FROM outbound_document WHERE number = ?2)"
                  " WHERE id = ?1 AND content IS NULL",
                  record.id, document.number);
    } else if (record.status == AuditStatus::Failed) {
        write.add("UPDATE outbound_document SET attempts = ?2 WHERE number = ?1", document.number,
                  qint64(document.attempts));
    } else if (!record.content.isEmpty() || record.status == AuditStatus::NoSubscriber) {
        // Only rows with content are indexed, so discardedSince() needs at least an empty one.
        ASSIGN_OR_RETURN(const QByteArray content,
                         codec.encode(record.content, RowIdentity::document(document.id),
                                      Protection::Encryption));
        write.add("UPDATE publish_audit SET content = ?2 WHERE id = ?1", record.id, content);
    }
    return {};
}

AuditStatus statusFromColumn(const QVariant &value)
{
    return AuditStatus(std::max<qsizetype>(0, storedStatuses.indexOf(value.toString())));
}

} // namespace

Result<void> DocumentStore::load()
{
    return visitRows(m_writers,
                     u"SELECT (SELECT max(number) FROM outbound_document), max(number), max(id)"
                     " FROM publish_audit"_s,
                     {}, [this](const QSqlQuery &row) {
                         m_lastNumber = std::max(row.value(0).toLongLong(),
                                                 row.value(1).toLongLong());
                         m_lastEntry = row.value(2).toLongLong();
                     });
}

Result<void> DocumentStore::commit(StoreChanges &changes)
{
    auto write = std::make_unique<StatementList>(u"outbound document store"_s);
    for (const Document &document : changes.added)
        RETURN_IF_ERROR(addDocument(*write, m_codec, document));
    const Timestamp now = m_now();
    for (AuditRecord &record : changes.audited) {
        if (record.id == 0)
            record.id = ++m_lastEntry;
        RETURN_IF_ERROR(addAuditRecord(*write, m_codec, record, now));
        updateSendersOutcome(*write, record);
    }

    for (const qint64 number : changes.removed) {
        // A document that leaves the store without an audit record of its end was delivered.
        write->add("DELETE FROM path_entry WHERE kind = ?2 AND outcome = ?3"
                   " AND reference = (SELECT document_id FROM outbound_document WHERE number = ?1)",
                   number, qint64(Continuation::Kind::Document),
                   qint64(storedOutcome(MessageOutcome::Waiting)));
        write->add("DELETE FROM outbound_document WHERE number = ?1", number);
    }

    if (changes.clearedEntry != 0)
        write->add("UPDATE publish_audit SET content = NULL WHERE id = ?1", changes.clearedEntry);
    const Result<void> committed = m_writers.wait(m_writers.submit(std::move(write)));
    for (const AuditRecord &record : changes.audited) {
        if (committed && record.status == AuditStatus::TooManyTries && m_onFailure) {
            m_onFailure({LateFailure::Kind::ParkedDocument, record.document.connection, record.id,
                         record.error, record.document.publisher});
        }
    }

    if (m_lastEntry - m_prunedEntry >= entriesBetweenPrunes
        || now - m_prunedTime >= timeBetweenPrunes)
        (void)prune(); // A later commit tries again.
    return committed;
}

Result<void> DocumentStore::prune()
{
    m_prunedEntry = m_lastEntry.load();
    m_prunedTime = m_now();
    if (m_prunedEntry == 0)
        return {};
    auto write = std::make_unique<StatementList>(u"outbound document store"_s);
    write->durability = Durability::Relaxed;
    write->add("DELETE FROM publish_audit WHERE (id <= ?1 OR time < ?2)"
               " AND (status <> ?3 OR content IS NULL)",
               qint64(m_prunedEntry - m_retention.count),
               qint64(m_prunedTime - m_retention.age.count()),
               storedStatuses[int(AuditStatus::TooManyTries)]);
    return m_writers.wait(m_writers.submit(std::move(write)));
}

Result<void> DocumentStore::discardVolatile(const QString &reason)
{
    const Result<std::vector<Document>> documents = select(u"is_volatile = 1 ORDER BY number"_s,
                                                           {});
    if (!documents || documents->empty())
        return documents ? Result<void>() : documents.error();
    StoreChanges changes;
    for (const Document &document : *documents) {
        changes.audited.push_back({AuditStatus::DiscardedVolatile, document, reason});
        changes.removed.push_back(document.number);
    }
    return commit(changes);
}

Result<std::map<QString, DocumentStore::Backlog>> DocumentStore::backlogs()
{
    std::map<QString, Backlog> found;
    const Result<void> visited = visitRows(
        m_writers,
        u"SELECT connection_name, count(*), CAST(sum(size) AS BIGINT) FROM outbound_document"
        " GROUP BY connection_name"_s,
        {}, [&found](const QSqlQuery &row) {
            found[row.value(0).toString()] = {row.value(1).toLongLong(), row.value(2).toLongLong()};
        });
    if (!visited)
        return visited.error();
    return found;
}

Result<std::vector<DiscardedDocuments>> DocumentStore::discardedSince(SqlConnection &connection,
                                                                      Timestamp time)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(u"SELECT document_type, count(*), min(time), max(time) FROM publish_audit"
                         " WHERE status = ? AND content IS NOT NULL AND time >= ?"
                         " GROUP BY document_type ORDER BY document_type"_s,
                         {storedStatuses[int(AuditStatus::NoSubscriber)], time}));
    std::vector<DiscardedDocuments> types;
    while (rows.next()) {
        types.push_back({rows.value(0).toString(), rows.value(1).toLongLong(),
                         rows.value(2).toLongLong(), rows.value(3).toLongLong()});
    }
    return types;
}

Result<std::vector<UndeliveredItem>> DocumentStore::undelivered(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(
            u"SELECT connection_name, max(waiting), max(parked) FROM ("
            "SELECT connection_name, count(*) AS waiting, 0 AS parked FROM outbound_document"
            " GROUP BY connection_name UNION ALL SELECT connection_name, 0, count(*) FROM "
            "publish_audit"
            " WHERE status = ? AND content IS NOT NULL AND %1 GROUP BY connection_name"
            ") AS counts GROUP BY connection_name ORDER BY connection_name"_s.arg(
                isUnresolvedDocument()),
            {storedStatuses[int(AuditStatus::TooManyTries)]}));
    std::vector<UndeliveredItem> items;
    while (rows.next()) {
        items.push_back({UndeliveredStore::OutboundStore, rows.value(0).toString(),
                         rows.value(1).toLongLong(), rows.value(2).toLongLong()});
    }
    return items;
}

Result<std::vector<Document>> DocumentStore::select(const QString &condition,
                                                    const QVariantList &values)
{
    std::vector<Document> found;
    const Result<void> visited = visitRows(
        m_writers,
        u"SELECT number, document_id, document_type, recipient, is_volatile, published, size,"
        " attempts, connection_name, publisher FROM outbound_document WHERE "_s
            + condition,
        values, [&found](const QSqlQuery &row) {
            found.push_back(
                {{row.value(0).toLongLong(), row.value(1).toString(), row.value(2).toString(),
                  row.value(3).toString(),
                  row.value(4).toInt() ? StorageType::Volatile : StorageType::Guaranteed,
                  row.value(5).toLongLong(), row.value(6).toLongLong(), row.value(7).toInt()},
                 row.value(8).toString(),
                 row.value(9).toString()});
        });
    if (!visited)
        return visited.error();
    return found;
}

Result<std::vector<Document>> DocumentStore::list(const QString &connection, qint64 after,
                                                  int limit)
{
    return select(u"connection_name = ? AND number > ? ORDER BY number LIMIT ?"_s,
                  {connection, after, std::max(limit, 0)});
}

Result<std::vector<Document>> DocumentStore::read(const QString &connection, qint64 after,
                                                  qint64 last, int limit)
{
    Result<std::vector<Document>> listed = list(connection, after, limit);
    if (!listed)
        return listed;

    std::vector<Document> &documents = *listed;
    size_t count = 0;
    for (qint64 bytes = 0;
         count < documents.size() && documents[count].number <= last && bytes < maxReadBytes;)
        bytes += documents[count++].size;
    documents.resize(count);
    if (documents.empty())
        return listed;

    std::map<qint64, QByteArray> contents;
    const Result<void> visited = visitRows(
        m_writers,
        u"SELECT number, content FROM outbound_document"
        " WHERE connection_name = ? AND number > ? AND number <= ?"_s,
        {connection, after, documents.back().number}, [&contents](const QSqlQuery &row) {
            contents[row.value(0).toLongLong()] = row.value(1).toByteArray();
        });
    if (!visited)
        return visited.error();

    std::erase_if(documents, [&](const Document &each) { return !contents.contains(each.number); });
    for (Document &document : documents) {
        const auto encoded = m_codec.decode(contents[document.number],
                                            RowIdentity::document(document.id));
        document.encoded = encoded ? *encoded : QByteArray();
    }
    return listed;
}

Result<std::vector<AuditEntry>> DocumentStore::auditLog(const AuditQuery &query)
{
    QString sql =
        u"SELECT id, time, status, document_id, number, document_type, connection_name,"
        " publisher, attempt, error, content IS NOT NULL FROM publish_audit WHERE id < ?"_s;
    QVariantList values{query.before > 0 ? query.before : std::numeric_limits<qint64>::max()};
    if (query.status) {
        sql += u" AND status = ?"_s;
        values << storedStatuses[int(*query.status)];
    }

    if (!query.documentType.isEmpty()) {
        sql += u" AND document_type = ?"_s;
        values << query.documentType;
    }

    values << std::max(query.limit, 0);
    std::vector<AuditEntry> found;
    const Result<void> visited = visitRows(
        m_writers, sql + u" ORDER BY id DESC LIMIT ?"_s, values, [&](const QSqlQuery &row) {
            const AuditStatus status = statusFromColumn(row.value(2));
            const QString id = row.value(3).toString();
            const auto error = m_codec.decode(row.value(9).toByteArray(), errorIdentity(id));
            const bool hasContent = row.value(10).toBool() && status != AuditStatus::NoSubscriber;
            found.push_back({row.value(0).toLongLong(), row.value(1).toLongLong(), status, id,
                             row.value(4).toLongLong(), row.value(5).toString(),
                             row.value(6).toString(), row.value(7).toString(), row.value(8).toInt(),
                             error ? QString::fromUtf8(*error) : u"The stored error is damaged"_s,
                             hasContent, hasContent && status == AuditStatus::TooManyTries});
        });
    if (!visited)
        return visited.error();
    return found;
}

Result<AuditRecord> DocumentStore::auditRecordWithContent(qint64 entryId)
{
    Result<AuditRecord> found = Error{ErrorCode::NotFound,
                                      u"There is no audit entry %1 with a document"_s.arg(entryId)};
    const Result<void> visited = visitRows(
        m_writers,
        u"SELECT status, number, document_id, document_type, recipient, connection_name, publisher,"
        " content FROM publish_audit WHERE id = ? AND content IS NOT NULL AND status <> ?"_s,
        {entryId, storedStatuses[int(AuditStatus::NoSubscriber)]}, [&](const QSqlQuery &row) {
            AuditRecord record{statusFromColumn(row.value(0)),
                               {{row.value(1).toLongLong(), row.value(2).toString(),
                                 row.value(3).toString(), row.value(4).toString()},
                                row.value(5).toString(),
                                row.value(6).toString()}};
            const auto content = m_codec.decode(row.value(7).toByteArray(),
                                                RowIdentity::document(record.document.id));
            (record.status == AuditStatus::TooManyTries ? record.document.encoded
                                                        : record.content) = content ? *content
                                                                                    : QByteArray();
            found = record;
        });
    if (!visited)
        return visited.error();
    return found;
}

Result<std::vector<qint64>> DocumentStore::parkedEntries(const QString &documentType)
{
    std::vector<qint64> found;
    // A document that was resubmitted and parked again has a new number, and keeps its ID.
    const Result<void> visited = visitRows(
        m_writers,
        u"SELECT max(CASE WHEN content IS NOT NULL THEN id END), document_type FROM publish_audit"
        " WHERE status = ? AND %1 GROUP BY document_id, document_type ORDER BY min(number)"_s.arg(
            isUnresolvedDocument()),
        {storedStatuses[int(AuditStatus::TooManyTries)]}, [&](const QSqlQuery &row) {
            if (!row.isNull(0)
                && (documentType.isEmpty() || row.value(1).toString() == documentType))
                found.push_back(row.value(0).toLongLong());
        });
    if (!visited)
        return visited.error();
    return found;
}

} // namespace millrace::publisher
