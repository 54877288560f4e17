// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/late_failure.h"
#include "engine/model/messaging/publisher.h"

#include <QVariantList>

#include <atomic>
#include <chrono>
#include <functional>
#include <map>

namespace millrace {
class ContentCodec;
class SqlConnection;
class WriterPool;
} // namespace millrace

namespace millrace::publisher {

/// A document on its way to a broker. A plain value.
struct Document : StoredDocument
{
    QString connection = {};
    QString publisher = {};
    /// The AMQP message, so that later changes to the type do not affect it. Empty if the stored
    /// message is damaged.
    QByteArray encoded = {};
    std::optional<MessageOrigin> origin = {}; ///< Known only while it is first published.
};

/// An entry for the audit log. A plain value.
struct AuditRecord
{
    AuditStatus status;
    Document document;
    QString error = {};
    QByteArray content = {}; ///< Kept for viewing, if not empty.
    qint64 id = 0; ///< Set by DocumentStore::commit().
};

/// The changes of one transaction. A plain value.
struct StoreChanges
{
    std::vector<Document> added = {};
    /// A Failed record also stores the document's attempts. A TooManyTries record takes over its
    /// stored message.
    std::vector<AuditRecord> audited = {};
    std::vector<qint64> removed = {}; ///< Numbers of documents.
    qint64 clearedEntry = 0; ///< An audit entry whose content is removed.
};

/// How long audit entries are kept, except for those that hold the only copy of a document.
struct AuditRetention
{
    std::chrono::milliseconds age = std::chrono::days(30);
    qint64 count = 100'000;
};

/// The outbound stores of all connections and the audit log, in the workspace database. Content and
/// error texts are encrypted.
///
/// Thread-safe. Calls block, and can fail with Io, Busy or Corrupt. Reads briefly pause all writes.
class DocumentStore
{
public:
    struct Backlog
    {
        qint64 documents = 0;
        qint64 bytes = 0;
    };

    /// The references must outlive this object.
    DocumentStore(WriterPool &writers, const ContentCodec &codec, std::function<Timestamp()> now,
                  AuditRetention retention, LateFailureSink onFailure = {})
        : m_writers(writers), m_codec(codec), m_now(std::move(now)), m_retention(retention),
          m_onFailure(std::move(onFailure))
    {}

    /// Continues the numbering. Call it first.
    Result<void> load();
    qint64 takeNumber() { return ++m_lastNumber; }
    qint64 lastNumber() const { return m_lastNumber; }

    /// Applies `changes` durably, sharing the transaction with concurrent writes. The same object
    /// can be committed again after an error, even if the first commit took effect.
    Result<void> commit(StoreChanges &changes);
    /// Removes the volatile documents, and records that.
    Result<void> discardVolatile(const QString &reason);
    /// Applies the retention. commit() also does so from time to time.
    Result<void> prune();

    /// Returns what is stored, by connection.
    Result<std::map<QString, Backlog>> backlogs();
    /// Counts the stored and the parked documents of each connection. Does not pause the writers.
    static Result<std::vector<UndeliveredItem>> undelivered(SqlConnection &connection);
    /// Counts the documents of each type that have found no subscriber since `time`. Does not pause
    /// the writers.
    static Result<std::vector<DiscardedDocuments>> discardedSince(SqlConnection &connection,
                                                                  Timestamp time);
    /// Lists documents with numbers above `after`, without their messages.
    Result<std::vector<Document>> list(const QString &connection, qint64 after, int limit);
    /// Returns up to `limit` documents with numbers in (`after`, `last`] with their messages. It
    /// stops after a few megabytes.
    Result<std::vector<Document>> read(const QString &connection, qint64 after, qint64 last,
                                       int limit);

    Result<std::vector<AuditEntry>> auditLog(const AuditQuery &query);
    /// Returns an entry without its error. Fails with NotFound unless it has content. A parked
    /// document has its message in `document.encoded`, which is empty if it is damaged.
    Result<AuditRecord> auditRecordWithContent(qint64 entryId);
    /// Returns the entries that hold a parked document of `documentType`, or of any type if that is
    /// empty, in the order in which the documents were first published.
    Result<std::vector<qint64>> parkedEntries(const QString &documentType);

private:
    Result<std::vector<Document>> select(const QString &condition, const QVariantList &values);

    WriterPool &m_writers;
    const ContentCodec &m_codec;
    const std::function<Timestamp()> m_now;
    const AuditRetention m_retention;
    const LateFailureSink m_onFailure;
    std::atomic<qint64> m_lastNumber = 0;
    std::atomic<qint64> m_lastEntry = 0;
    std::atomic<qint64> m_prunedEntry = 0;
    std::atomic<Timestamp> m_prunedTime = 0;
};

} // namespace millrace::publisher
