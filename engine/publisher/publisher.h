// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/publisher/catalog.h"
#include "engine/publisher/dispatcher.h"

namespace millrace {
class SqlMessageStore;
}

namespace millrace::publisher {

/// Validates documents and passes them to the dispatchers of their connections. See
/// docs/reference/publisher.md.
///
/// Thread-safe. The methods block; PublisherService documents them and their errors.
class Publisher
{
public:
    enum class PreviousRun { Orderly, Crashed };

    /// `database` must outlive this object.
    Publisher(SqlMessageStore &database, PublisherOptions options);

    /// Reads the settings. Call it first. Without start(), the publisher can only be inspected.
    Result<void> load();
    /// Starts to drain the stores that have documents. After a crash, volatile ones are discarded.
    Result<void> start(PreviousRun previousRun);
    /// Disconnects from all brokers for good. Call it from one thread.
    void stop();

    Result<Receipt> publish(const PublishRequest &request, const Cancellation &cancellation = {});
    /// Checks a request as publish() does, without any effect.
    Result<void> validate(const PublishRequest &request) const;
    /// Returns whether the type exists and its documents go to a broker other than the embedded
    /// one.
    bool isExternal(const QString &documentType) const;

    std::vector<DocumentType> documentTypes() const { return m_catalog.types(); }
    Result<void> saveDocumentType(const DocumentType &type);
    Result<void> removeDocumentType(const QString &name);

    std::vector<Connection> connections() const;
    Result<void> saveConnection(const Connection &connection);
    Result<void> removeConnection(const QString &name);
    Result<std::vector<ConnectionStatus>> status();

    Result<std::vector<StoredDocument>> storedDocuments(const QString &connection, qint64 after,
                                                        int limit);
    Result<QByteArray> storedContent(const QString &connection, qint64 number);

    Result<std::vector<AuditEntry>> auditLog(const AuditQuery &query);
    Result<QByteArray> auditContent(qint64 entryId);
    Result<Receipt> resubmit(qint64 entryId, const Cancellation &cancellation = {});
    Result<qint64> resubmitAll(const QString &documentType, const Cancellation &cancellation = {});
    Result<void> deleteAudited(qint64 entryId);

private:
    Result<std::shared_ptr<Dispatcher>> dispatcher(const QString &connection) const;

    const PublisherOptions m_options;
    Catalog m_catalog;
    DocumentStore m_store;
    std::atomic<bool> m_isStarted = false;
    std::mutex m_settingsMutex; // Serializes changes to the catalog.
    std::mutex m_auditMutex; // Keeps an entry from being resubmitted or deleted twice.
    mutable std::mutex m_mutex;
    std::map<QString, std::shared_ptr<Dispatcher>> m_dispatchers; // Guarded by m_mutex.
};

} // namespace millrace::publisher
