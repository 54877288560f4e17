// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The documents, settings and state of the publisher, as plain values. See
/// docs/reference/publisher.md.

#include "engine/base/ids.h"
#include "engine/model/message/message_origin.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace millrace::publisher {

/// The name of the connection to the embedded broker, which always exists.
inline constexpr QLatin1String localConnection{"local"};

/// Whether a document is kept while the broker is unavailable, and stored by the broker.
enum class StorageType { Guaranteed, Volatile };

/// The format of documents, and so the language of their schema.
enum class Format { Text, Xml, Json };

/// A kind of document that can be published, to the topic "doc.<name>".
struct DocumentType
{
    QString name;
    Format format = Format::Xml;
    QByteArray schema = {}; ///< XSD or JSON Schema. If empty, documents must only be well-formed.
    StorageType storage = StorageType::Guaranteed;
    qint64 timeToLive = 0; ///< In seconds, from when the broker accepts a document. 0 is unlimited.
    QString connection = localConnection;
    int version = 0; ///< Set on saving. It rises whenever the format or the schema changes.

    bool operator==(const DocumentType &) const = default;
};

/// A broker to publish to. Each has an outbound document store of its own.
struct Connection
{
    QString name;
    QString url = {}; ///< amqp:// or amqps://. Empty for the embedded broker.
    QString user = {};
    /// Never returned by the service. When saving, nothing means that it is unchanged.
    std::optional<QString> password = {};
    QString trustedCertificate = {}; ///< An alias in the certificate store; optional.
    qint64 storeCapacity = 500'000; ///< In documents.
    int batchSize = 25;
    int passwordVersion = 0; ///< Set by the service, for an Original. Not stored.

    bool operator==(const Connection &) const = default;
};

struct PublishRequest
{
    QString documentType;
    QByteArray content;
    /// If set, the document is delivered to the queue "client.<recipient>" instead of the topic.
    QString recipient = {};
    QString publisher = {}; ///< For the audit log, such as "Orders / Destination 1".
    /// The message whose outcome depends on the document until a broker has it.
    std::optional<MessageOrigin> origin = {};
};

/// The result of publishing.
struct Receipt
{
    enum class Route { Broker, OutboundStore };

    QString id; ///< A UUID, which is the message ID in every attempt.
    qint64 number = 0; ///< The position in the order of publication.
    Route route = Route::Broker;
    bool isDiscarded = false; ///< The embedded broker has accepted it, but found no subscriber.
};

/// Where a connection sends new documents.
enum class DispatcherState {
    Idle, ///< Nothing has been published, so it has not connected.
    Direct, ///< To the broker.
    Offline, ///< To the outbound store, if they are guaranteed.
    Draining, ///< To the outbound store, behind those that it is sending.
};

struct ConnectionStatus
{
    QString name;
    DispatcherState state = DispatcherState::Idle;
    qint64 storedDocuments = 0;
    qint64 storedBytes = 0;
    qint64 sent = 0; ///< Accepted by the broker since the engine started.
    int blockedPublishers = 0; ///< Waiting because the store is full.
    QString lastError = {};
};

/// A document in an outbound store.
struct StoredDocument
{
    qint64 number = 0;
    QString id;
    QString documentType;
    QString recipient = {};
    StorageType storage = StorageType::Guaranteed;
    Timestamp published = 0;
    qint64 size = 0;
    int attempts = 0;
};

enum class AuditStatus {
    ValidationError,
    DiscardedVolatile,
    Failed, ///< An attempt met a transient error.
    TooManyTries, ///< Shown as STATUS_TOO_MANY_TRIES. The document has left the store.
    Resubmitted,
    Deleted,
    NoSubscriber, ///< Shown as DISCARDED_NO_SUBSCRIBER. Only the embedded broker reports it.
};

struct AuditEntry
{
    qint64 id = 0;
    Timestamp time = 0;
    AuditStatus status = AuditStatus::Failed;
    QString documentId;
    qint64 number = 0;
    QString documentType;
    QString connection;
    QString publisher = {};
    int attempt = 0;
    QString error = {};
    bool hasContent = false;
    bool canResubmit = false; ///< The entry holds the only copy of its document.
};

/// Selects audit entries, newest first.
struct AuditQuery
{
    std::optional<AuditStatus> status = {};
    QString documentType = {};
    qint64 before = 0; ///< An AuditEntry::id, or 0 for the newest entries.
    int limit = 100;
};

} // namespace millrace::publisher
