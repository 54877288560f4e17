// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/messaging/publisher.h"
#include "engine/model/workspace/original.h"

#include <QFuture>

namespace millrace {

/// Publishes documents, and administers their types, outbound stores and audit log. Changes and
/// views of content are recorded in the event log.
///
/// Methods fail with NotFound for an unknown name or number. They are thread-safe and do not block;
/// see EngineServices. There are no signals, so clients poll status().
class PublisherService
{
public:
    virtual ~PublisherService() = default;

    /// Finishes once the broker or the outbound store has the document. Fails with Invalid, naming
    /// the path, if it is not valid; with Stopped if it is volatile and the broker is unavailable;
    /// or with Busy if the store stays full.
    virtual QFuture<Result<publisher::Receipt>> publish(
        const publisher::PublishRequest &request) = 0;
    /// Checks a document against a type that need not be saved. Fails with Invalid.
    virtual QFuture<Result<void>> validate(const publisher::DocumentType &type,
                                           const QByteArray &content) = 0;

    /// Returns the types, sorted by name.
    virtual QFuture<Result<std::vector<publisher::DocumentType>>> documentTypes() = 0;
    /// Adds or replaces a type. Fails with Invalid, naming the place in a bad schema.
    virtual QFuture<Result<void>> saveDocumentType(
        const publisher::DocumentType &type, const Original<publisher::DocumentType> &original) = 0;
    virtual QFuture<Result<void>> removeDocumentType(
        const QString &name, const Original<publisher::DocumentType> &original) = 0;

    /// Returns the connections, the local one first.
    virtual QFuture<Result<std::vector<publisher::Connection>>> connections() = 0;
    /// Adds or replaces a connection. Fails with Invalid.
    virtual QFuture<Result<void>> saveConnection(
        const publisher::Connection &connection,
        const Original<publisher::Connection> &original) = 0;
    /// Fails with Busy while a type uses the connection or its store has documents.
    virtual QFuture<Result<void>> removeConnection(
        const QString &name, const Original<publisher::Connection> &original) = 0;
    /// Returns the state of each connection.
    virtual QFuture<Result<std::vector<publisher::ConnectionStatus>>> status() = 0;

    /// Lists up to `limit` documents whose numbers follow `after`, in the order of publication.
    virtual QFuture<Result<std::vector<publisher::StoredDocument>>> storedDocuments(
        const QString &connection, qint64 after, int limit) = 0;
    virtual QFuture<Result<QByteArray>> storedContent(const QString &connection, qint64 number) = 0;

    virtual QFuture<Result<std::vector<publisher::AuditEntry>>> auditLog(
        const publisher::AuditQuery &query) = 0;
    virtual QFuture<Result<QByteArray>> auditContent(qint64 entryId) = 0;
    /// Publishes the document of an entry again, with the same ID, behind all others.
    virtual QFuture<Result<publisher::Receipt>> resubmit(qint64 entryId) = 0;
    /// Resubmits the parked documents of a type, or of all if `documentType` is empty, in the order
    /// of publication. Returns their number. It stops at the first failure, whose entry the error
    /// names, so that no document overtakes that one.
    virtual QFuture<Result<qint64>> resubmitAll(const QString &documentType) = 0;
    /// Deletes the document of an entry, and records that.
    virtual QFuture<Result<void>> deleteAudited(qint64 entryId) = 0;
};

/// The methods of PublisherService that work over a socket; see EngineServices.
#define MILLRACE_PUBLISHER_SERVICE_METHODS(X)                                                      \
    X(publish, 1, Nothing)                                                                         \
    X(validate, 2, Nothing)                                                                        \
    X(documentTypes, 0, Nothing)                                                                   \
    X(saveDocumentType, 2, Nothing)                                                                \
    X(removeDocumentType, 2, Nothing)                                                              \
    X(connections, 0, Nothing)                                                                     \
    X(saveConnection, 2, Nothing)                                                                  \
    X(removeConnection, 2, Nothing)                                                                \
    X(status, 0, Nothing)                                                                          \
    X(storedDocuments, 3, Nothing)                                                                 \
    X(storedContent, 2, Nothing)                                                                   \
    X(auditLog, 1, Nothing)                                                                        \
    X(auditContent, 1, Nothing)                                                                    \
    X(resubmit, 1, Nothing)                                                                        \
    X(resubmitAll, 1, Nothing)                                                                     \
    X(deleteAudited, 1, Nothing)

} // namespace millrace
