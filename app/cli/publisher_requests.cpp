// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/publisher_requests.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"

#include <QJsonArray>

namespace millrace {

namespace {

QJsonValue publisherJson(const QByteArray &content)
{
    return QString::fromLatin1(content.toBase64());
}

QJsonValue publisherJson(qint64 count)
{
    return QJsonObject{{u"done"_s, count}};
}

QJsonValue publisherJson(const publisher::Receipt &receipt)
{
    const bool isStored = receipt.route == publisher::Receipt::Route::OutboundStore;
    return QJsonObject{{u"id"_s, receipt.id},
                       {u"number"_s, receipt.number},
                       {u"route"_s, isStored ? u"outbound-store"_s : u"broker"_s}};
}

QJsonValue publisherJson(const publisher::DocumentType &type)
{
    return QJsonObject{{u"name"_s, type.name},
                       {u"format"_s, documentFormatNames().at(int(type.format))},
                       {u"schema"_s, QString::fromUtf8(type.schema)},
                       {u"storage"_s, storageTypeNames().at(int(type.storage))},
                       {u"timeToLive"_s, type.timeToLive},
                       {u"connection"_s, type.connection},
                       {u"version"_s, type.version}};
}

QJsonValue publisherJson(const publisher::Connection &connection)
{
    return QJsonObject{{u"name"_s, connection.name},
                       {u"url"_s, connection.url},
                       {u"user"_s, connection.user},
                       {u"trustedCertificate"_s, connection.trustedCertificate},
                       {u"storeCapacity"_s, connection.storeCapacity},
                       {u"batchSize"_s, connection.batchSize}};
}

QJsonValue publisherJson(const publisher::ConnectionStatus &status)
{
    const QStringList states{u"IDLE"_s, u"DIRECT"_s, u"OFFLINE"_s, u"DRAINING"_s};
    return QJsonObject{{u"name"_s, status.name},
                       {u"state"_s, states[int(status.state)]},
                       {u"storedDocuments"_s, status.storedDocuments},
                       {u"storedBytes"_s, status.storedBytes},
                       {u"sent"_s, status.sent},
                       {u"blockedPublishers"_s, status.blockedPublishers},
                       {u"lastError"_s, status.lastError}};
}

QJsonValue publisherJson(const publisher::StoredDocument &document)
{
    return QJsonObject{{u"number"_s, document.number},
                       {u"id"_s, document.id},
                       {u"type"_s, document.documentType},
                       {u"recipient"_s, document.recipient},
                       {u"storage"_s, storageTypeNames().at(int(document.storage))},
                       {u"published"_s, document.published},
                       {u"size"_s, document.size},
                       {u"attempts"_s, document.attempts}};
}

QJsonValue publisherJson(const publisher::AuditEntry &entry)
{
    return QJsonObject{{u"entry"_s, entry.id},
                       {u"time"_s, entry.time},
                       {u"status"_s, auditStatusNames().at(int(entry.status))},
                       {u"id"_s, entry.documentId},
                       {u"number"_s, entry.number},
                       {u"type"_s, entry.documentType},
                       {u"connection"_s, entry.connection},
                       {u"publisher"_s, entry.publisher},
                       {u"attempt"_s, entry.attempt},
                       {u"error"_s, entry.error},
                       {u"hasContent"_s, entry.hasContent},
                       {u"canResubmit"_s, entry.canResubmit}};
}

template<typename T>
QJsonValue publisherJson(const std::vector<T> &items)
{
    QJsonArray array;
    for (const T &item : items)
        array.append(publisherJson(item));
    return array;
}

publisher::DocumentType requestedType(const QJsonObject &request)
{
    publisher::DocumentType type{request[u"name"].toString()};
    if (request.contains(u"format"))
        type.format = publisher::Format(
            documentFormatNames().indexOf(request[u"format"].toString()));
    if (request[u"storage"].toString() == u"volatile")
        type.storage = publisher::StorageType::Volatile;
    type.schema = request[u"schema"].toString().toUtf8();
    type.timeToLive = request[u"timeToLive"].toInteger();
    type.connection = request[u"connection"].toString(type.connection);
    return type;
}

publisher::Connection requestedConnection(const QJsonObject &request)
{
    publisher::Connection connection{request[u"name"].toString(), request[u"url"].toString(),
                                     request[u"user"].toString()};
    if (request.contains(u"password"))
        connection.password = request[u"password"].toString();
    connection.trustedCertificate = request[u"trustedCertificate"].toString();
    connection.storeCapacity = request[u"storeCapacity"].toInteger(connection.storeCapacity);
    connection.batchSize = request[u"batchSize"].toInt(connection.batchSize);
    return connection;
}

publisher::AuditQuery requestedAuditQuery(const QJsonObject &request)
{
    publisher::AuditQuery query{.documentType = request[u"type"].toString(),
                                .before = request[u"before"].toInteger()};
    if (request.contains(u"status")) {
        query.status = publisher::AuditStatus(
            auditStatusNames().indexOf(request[u"status"].toString()));
    }
    query.limit = request[u"limit"].toInt(query.limit);
    return query;
}

} // namespace

QStringList documentFormatNames()
{
    return {u"text"_s, u"xml"_s, u"json"_s};
}

QStringList storageTypeNames()
{
    return {u"guaranteed"_s, u"volatile"_s};
}

QStringList auditStatusNames()
{
    return {u"VALIDATION_ERROR"_s,      u"DISCARDED_VOLATILE"_s, u"FAILED"_s,
            u"STATUS_TOO_MANY_TRIES"_s, u"RESUBMITTED"_s,        u"DELETED"_s};
}

void runPublisherRequest(PublisherService &service, const QJsonObject &request, QObject *context,
                         const std::function<void(const Result<QJsonValue> &)> &reply)
{
    const auto answer = [&]<typename T>(const QFuture<Result<T>> &future) {
        whenReady(context, future, [reply](const Result<T> &result) {
            if (!result)
                reply(result.error());
            else if constexpr (std::is_void_v<T>)
                reply(QJsonValue());
            else
                reply(publisherJson(*result));
        });
    };
    const QString action = request[u"command"].toString().section(u'-', 1);
    const QString name = request[u"name"].toString();
    const qint64 entry = request[u"entry"].toInteger();
    if (action == u"publish") {
        answer(service.publish({request[u"type"].toString(),
                                QByteArray::fromBase64(request[u"content"].toString().toLatin1()),
                                request[u"recipient"].toString(), u"Command line"_s}));
    } else if (action == u"types") {
        answer(service.documentTypes());
    } else if (action == u"save-type") {
        answer(service.saveDocumentType(requestedType(request)));
    } else if (action == u"remove-type") {
        answer(service.removeDocumentType(name));
    } else if (action == u"connections") {
        answer(service.connections());
    } else if (action == u"save-connection") {
        answer(service.saveConnection(requestedConnection(request)));
    } else if (action == u"remove-connection") {
        answer(service.removeConnection(name));
    } else if (action == u"documents") {
        answer(service.storedDocuments(name, request[u"after"].toInteger(),
                                       request[u"limit"].toInt(100)));
    } else if (action == u"document") {
        answer(service.storedContent(name, request[u"number"].toInteger()));
    } else if (action == u"audit") {
        answer(service.auditLog(requestedAuditQuery(request)));
    } else if (action == u"show") {
        answer(service.auditContent(entry));
    } else if (action == u"resubmit") {
        answer(service.resubmit(entry));
    } else if (action == u"resubmit-all") {
        answer(service.resubmitAll(request[u"type"].toString()));
    } else if (action == u"delete") {
        answer(service.deleteAudited(entry));
    } else {
        answer(service.status());
    }
}

} // namespace millrace
