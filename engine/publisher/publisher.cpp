// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/publisher/publisher.h"

#include "engine/base/literals.h"
#include "engine/net/amqp/message_codec.h"
#include "engine/store/sql_message_store.h"

#include <QUuid>

namespace millrace::publisher {

namespace {

// The publisher of an invalid document still has it, so the log need not keep a large one.
constexpr qsizetype maxAuditedInvalidBytes = 64 << 10;

Result<void> checkRequest(const Catalog::CompiledType &type, const PublishRequest &request)
{
    if (!request.recipient.isEmpty())
        RETURN_IF_ERROR(checkName(u"A recipient"_s, request.recipient));
    return type.validate(request.content);
}

Result<QByteArray> encodeDocument(const DocumentType &type, const Document &document,
                                  const QByteArray &content)
{
    AmqpMessage message;
    message.header.isDurable = type.storage == StorageType::Guaranteed;
    message.header.timeToLive = type.timeToLive * 1000;
    message.messageId = document.id;
    message.subject = type.name;
    message.contentType = type.format == Format::Xml ? u"application/xml"_s
        : type.format == Format::Json                ? u"application/json"_s
                                                     : u"text/plain"_s;
    message.creationTime = document.published;
    message.properties = {{u"x-doc-type"_s, type.name}, {u"x-doc-version"_s, qint64(type.version)}};
    message.bodyKind = AmqpMessage::BodyKind::Text;
    message.body = content;
    return amqp::encodeMessage(message);
}

Error damagedDocument()
{
    return {ErrorCode::Corrupt, u"The stored document is damaged"_s};
}

Result<AmqpMessage> decodeDocument(const Document &document)
{
    return document.encoded.isEmpty() ? damagedDocument() : amqp::decodeMessage(document.encoded);
}

Result<QByteArray> contentOf(const Document &document)
{
    const Result<AmqpMessage> message = decodeDocument(document);
    return message ? Result<QByteArray>(message->body) : message.error();
}

} // namespace

Publisher::Publisher(SqlMessageStore &database, PublisherOptions options)
    : m_options(std::move(options)), m_catalog(database.configuration()),
      m_store(database.writers(), database.codec(), m_options.now, m_options.retention,
              m_options.onFailure)
{}

Result<void> Publisher::load()
{
    return m_catalog.load();
}

Result<void> Publisher::start(PreviousRun previousRun)
{
    RETURN_IF_ERROR(m_store.load());
    // The engine must also start on a full disk, and neither of these protects a document.
    if (previousRun == PreviousRun::Crashed)
        (void)m_store.discardVolatile(u"The engine ended without an orderly shutdown"_s);
    (void)m_store.prune();
    ASSIGN_OR_RETURN(auto backlogs, m_store.backlogs());
    const std::lock_guard lock(m_mutex);
    for (const Connection &connection : m_catalog.connections()) {
        auto &each = m_dispatchers[connection.name];
        each = std::make_shared<Dispatcher>(connection, backlogs[connection.name], m_store,
                                            m_options);
        each->resume();
    }
    m_isStarted = true;
    return {};
}

void Publisher::stop()
{
    for (const Connection &connection : m_catalog.connections()) {
        if (const auto found = dispatcher(connection.name))
            (*found)->stop();
    }
}

Result<std::shared_ptr<Dispatcher>> Publisher::dispatcher(const QString &connection) const
{
    if (!m_isStarted)
        return Error{ErrorCode::Io, u"The workspace is open for reading only"_s};
    const std::lock_guard lock(m_mutex);
    const auto found = m_dispatchers.find(connection);
    if (found == m_dispatchers.end())
        return Error{ErrorCode::NotFound, u"There is no connection named %1"_s.arg(connection)};
    return found->second;
}

Result<Receipt> Publisher::publish(const PublishRequest &request, const Cancellation &cancellation)
{
    ASSIGN_OR_RETURN(const auto compiled, m_catalog.type(request.documentType));
    const DocumentType &type = compiled->type;
    ASSIGN_OR_RETURN(const auto target, dispatcher(type.connection));
    Document document{{.id = QUuid::createUuid().toString(QUuid::WithoutBraces),
                       .documentType = type.name,
                       .storage = type.storage,
                       .published = m_options.now(),
                       .size = request.content.size()},
                      type.connection,
                      request.publisher};
    if (const Result<void> valid = checkRequest(*compiled, request); !valid) {
        StoreChanges changes{
            .audited = {
                {AuditStatus::ValidationError, document, valid.error().message,
                 document.size <= maxAuditedInvalidBytes ? request.content : QByteArray()}}};
        (void)m_store.commit(changes); // The validation error matters more to the publisher.
        return valid.error();
    }

    document.recipient = request.recipient;
    document.origin = request.origin;
    ASSIGN_OR_RETURN(const QByteArray encoded, encodeDocument(type, document, request.content));
    document.encoded = encoded;
    return target->publish(std::move(document), cancellation);
}

Result<void> Publisher::validate(const PublishRequest &request) const
{
    const auto compiled = m_catalog.type(request.documentType);
    return compiled ? checkRequest(**compiled, request) : compiled.error();
}

bool Publisher::isExternal(const QString &documentType) const
{
    const auto compiled = m_catalog.type(documentType);
    return compiled && (*compiled)->type.connection != localConnection;
}

Result<void> Publisher::saveDocumentType(const DocumentType &type)
{
    {
        const std::lock_guard changing(m_settingsMutex);
        RETURN_IF_ERROR(m_catalog.saveType(type));
    }
    if (m_options.onTypeSaved)
        m_options.onTypeSaved();
    return {};
}

Result<void> Publisher::removeDocumentType(const QString &name)
{
    const std::lock_guard changing(m_settingsMutex);
    return m_catalog.removeType(name);
}

std::vector<Connection> Publisher::connections() const
{
    std::vector<Connection> all = m_catalog.connections();
    for (Connection &connection : all)
        connection.password.reset();
    return all;
}

Result<void> Publisher::saveConnection(const Connection &connection)
{
    const std::lock_guard changing(m_settingsMutex);
    ASSIGN_OR_RETURN(const Connection saved, m_catalog.saveConnection(connection));
    if (const auto existing = dispatcher(saved.name)) {
        (*existing)->configure(saved);
        return {};
    }
    const std::lock_guard lock(m_mutex);
    m_dispatchers[saved.name] = std::make_shared<Dispatcher>(saved, DocumentStore::Backlog(),
                                                             m_store, m_options);
    return {};
}

Result<void> Publisher::removeConnection(const QString &name)
{
    const std::lock_guard changing(m_settingsMutex);
    RETURN_IF_ERROR(m_catalog.checkRemovable(name));
    ASSIGN_OR_RETURN(const auto removed, dispatcher(name));
    if (const Result<void> retired = removed->retire(
            [&] { return m_catalog.removeConnection(name); });
        !retired)
        return retired;
    const std::lock_guard lock(m_mutex);
    m_dispatchers.erase(name);
    return {};
}

Result<std::vector<ConnectionStatus>> Publisher::status()
{
    auto backlogs = m_isStarted ? std::map<QString, DocumentStore::Backlog>() : m_store.backlogs();
    if (!backlogs)
        return backlogs.error();
    std::vector<ConnectionStatus> all;
    for (const Connection &connection : m_catalog.connections()) {
        const auto running = dispatcher(connection.name);
        const DocumentStore::Backlog backlog = (*backlogs)[connection.name];
        all.push_back(running ? (*running)->status()
                              : ConnectionStatus{connection.name, DispatcherState::Idle,
                                                 backlog.documents, backlog.bytes});
    }
    return all;
}

Result<std::vector<StoredDocument>> Publisher::storedDocuments(const QString &connection,
                                                               qint64 after, int limit)
{
    const std::vector<Connection> known = m_catalog.connections();
    if (std::ranges::find(known, connection, &Connection::name) == known.end())
        return Error{ErrorCode::NotFound, u"There is no connection named %1"_s.arg(connection)};
    ASSIGN_OR_RETURN(const auto documents, m_store.list(connection, after, limit));
    return std::vector<StoredDocument>(documents.begin(), documents.end());
}

Result<QByteArray> Publisher::storedContent(const QString &connection, qint64 number)
{
    ASSIGN_OR_RETURN(const auto documents, m_store.read(connection, number - 1, number, 1));
    if (documents.empty())
        return Error{ErrorCode::NotFound,
                     u"Document %1 is not in the outbound store"_s.arg(number)};
    return contentOf(documents.front());
}

Result<std::vector<AuditEntry>> Publisher::auditLog(const AuditQuery &query)
{
    return m_store.auditLog(query);
}

Result<QByteArray> Publisher::auditContent(qint64 entryId)
{
    ASSIGN_OR_RETURN(const AuditRecord record, m_store.auditRecordWithContent(entryId));
    return record.content.isEmpty() ? contentOf(record.document) : record.content;
}

Result<Receipt> Publisher::resubmit(qint64 entryId, const Cancellation &cancellation)
{
    const std::lock_guard changing(m_auditMutex);
    ASSIGN_OR_RETURN(const AuditRecord record, m_store.auditRecordWithContent(entryId));
    if (record.status != AuditStatus::TooManyTries) {
        return Error{ErrorCode::Invalid,
                     u"Only a document with STATUS_TOO_MANY_TRIES can be resubmitted"_s};
    }
    Document document = record.document;
    ASSIGN_OR_RETURN(const AmqpMessage message, decodeDocument(document));
    ASSIGN_OR_RETURN(const auto target, dispatcher(document.connection));
    document.storage = message.header.isDurable ? StorageType::Guaranteed : StorageType::Volatile;
    document.published = m_options.now();
    document.size = message.body.size();
    return target->resubmit(std::move(document), entryId, cancellation);
}

Result<qint64> Publisher::resubmitAll(const QString &documentType, const Cancellation &cancellation)
{
    ASSIGN_OR_RETURN(const std::vector<qint64> entries, m_store.parkedEntries(documentType));
    qint64 count = 0;
    for (const qint64 entry : entries) {
        const Result<Receipt> receipt = cancellation.isRequested()
            ? Error{ErrorCode::Stopped, u"Publishing was interrupted"_s}
            : resubmit(entry, cancellation);
        if (!receipt) {
            return Error{receipt.error().code,
                         u"Resubmitted %1 of %2 documents, and stopped at entry %3: %4"_s.arg(count)
                             .arg(entries.size())
                             .arg(entry)
                             .arg(receipt.error().message)};
        }
        ++count;
    }
    return count;
}

Result<void> Publisher::deleteAudited(qint64 entryId)
{
    const std::lock_guard changing(m_auditMutex);
    ASSIGN_OR_RETURN(const AuditRecord record, m_store.auditRecordWithContent(entryId));
    StoreChanges changes{.audited = {{AuditStatus::Deleted, record.document}},
                         .clearedEntry = entryId};
    return m_store.commit(changes);
}

} // namespace millrace::publisher
