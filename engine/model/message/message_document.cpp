// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/message_document.h"

#include "engine/base/literals.h"
#include "engine/model/diagnostics/stored_warnings.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/json_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

constexpr int documentVersion = 1;
const QString versionKey = u"millraceMessage"_s;

// Describes a content type that consists of bytes and a data type.
struct ContentRow
{
    QString key;
    std::optional<Content> ConnectorMessage::*member;
};
const ContentRow contentRows[] = {
    {u"raw"_s, &ConnectorMessage::raw},
    {u"processedRaw"_s, &ConnectorMessage::processedRaw},
    {u"transformed"_s, &ConnectorMessage::transformed},
    {u"encoded"_s, &ConnectorMessage::encoded},
    {u"sent"_s, &ConnectorMessage::sent},
    {u"responseTransformed"_s, &ConnectorMessage::responseTransformed},
};

struct ResponseRow
{
    QString key;
    std::optional<Response> ConnectorMessage::*response;
    QString ConnectorMessage::*dataType;
};
const ResponseRow responseRows[] = {
    {u"response"_s, &ConnectorMessage::response, &ConnectorMessage::responseDataType},
    {u"processedResponse"_s, &ConnectorMessage::processedResponse,
     &ConnectorMessage::processedResponseDataType},
};

struct MapRow
{
    QString key;
    ValueMap ConnectorMessage::*member;
};
const MapRow mapRows[] = {
    {u"sourceMap"_s, &ConnectorMessage::sourceMap},
    {u"connectorMap"_s, &ConnectorMessage::connectorMap},
    {u"channelMap"_s, &ConnectorMessage::channelMap},
    {u"responseMap"_s, &ConnectorMessage::responseMap},
    {u"metaData"_s, &ConnectorMessage::metaData},
};

struct TextRow
{
    QString key;
    QString ConnectorMessage::*member;
};
const TextRow textRows[] = {
    {u"connectorName"_s, &ConnectorMessage::connectorName},
    {u"processingError"_s, &ConnectorMessage::processingError},
    {u"postprocessorError"_s, &ConnectorMessage::postprocessorError},
    {u"responseError"_s, &ConnectorMessage::responseError},
};

struct DateRow
{
    QString key;
    Timestamp ConnectorMessage::*member;
};
const DateRow dateRows[] = {
    {u"receivedDate"_s, &ConnectorMessage::receivedDate},
    {u"sendDate"_s, &ConnectorMessage::sendDate},
    {u"responseDate"_s, &ConnectorMessage::responseDate},
};

QJsonObject exportedContent(const Content &content)
{
    QJsonObject object{{u"dataType"_s, content.dataType}};
    // QString::fromUtf8() would drop a byte order mark.
    if (content.data.isValidUtf8() && !content.data.startsWith(byteOrderMark))
        object.insert(u"text"_s, QString::fromUtf8(content.data));
    else
        object.insert(u"base64"_s, QString::fromLatin1(content.data.toBase64()));
    return object;
}

Content contentFromJson(const QJsonObject &object)
{
    const QString dataType = object.value(QLatin1String("dataType")).toString();
    if (const QJsonValue base64 = object.value(QLatin1String("base64")); base64.isString())
        return {QByteArray::fromBase64(base64.toString().toLatin1()), dataType};
    return {object.value(QLatin1String("text")).toString().toUtf8(), dataType};
}

QJsonObject storedObject(const QByteArray &stored)
{
    return QJsonDocument::fromJson(escapeByteOrderMarks(stored)).object();
}

QByteArray objectText(const QJsonValue &value)
{
    return QJsonDocument(value.toObject()).toJson(QJsonDocument::Compact);
}

QJsonObject connectorToJson(const ConnectorMessage &row)
{
    QJsonObject object{{u"metaDataId"_s, row.metaDataId},
                       {u"status"_s, statusName(row.status)},
                       {u"chainId"_s, row.chainId},
                       {u"orderId"_s, row.orderId},
                       {u"sendAttempts"_s, row.sendAttempts}};
    const bool isSource = row.isSource();
    if (!isSource)
        object.insert(u"sendResult"_s, sendResultName(row.sendResult));
    if (row.doubt != UnconfirmedReason::None)
        object.insert(u"doubt"_s, unconfirmedReasonName(row.doubt));
    if (row.routes > 0)
        object.insert(u"routes"_s, row.routes);
    if (!row.warnings.isEmpty()) {
        QJsonArray details;
        for (const Diagnostic &warning : row.warnings)
            details.append(warningToJson(warning));
        object.insert(u"warnings"_s, QJsonArray::fromStringList(textsOf(row.warnings)));
        object.insert(u"warningDetails"_s, details);
    }
    for (const auto &[key, member] : dateRows)
        object.insert(key, row.*member);
    for (const auto &[key, member] : textRows) {
        if (!(row.*member).isEmpty())
            object.insert(key, row.*member);
    }

    for (const auto &[key, member] : contentRows) {
        if (row.*member && (isSource || member != &ConnectorMessage::raw))
            object.insert(key, exportedContent(*(row.*member)));
    }

    for (const auto &[key, response, dataType] : responseRows) {
        if (!(row.*response))
            continue;
        object.insert(key, storedObject((row.*response)->toStored()));
        object.insert(key + u"DataType"_s, row.*dataType);
    }

    for (const auto &[key, member] : mapRows) {
        if (!(row.*member).isEmpty() && (isSource || member != &ConnectorMessage::sourceMap))
            object.insert(key, storedObject(mapToStored(row.*member)));
    }
    return object;
}

Result<ConnectorMessage> connectorFromJson(const QJsonObject &object)
{
    ConnectorMessage row;
    row.metaDataId = object.value(QLatin1String("metaDataId")).toInt(-1);
    const auto status = statusFromName(object.value(QLatin1String("status")).toString());
    if (row.metaDataId < 0 || !status)
        return Error{ErrorCode::Invalid,
                     u"a connector message has no metaDataId or no known status"_s};

    row.status = *status;
    row.chainId = object.value(QLatin1String("chainId")).toInt();
    row.orderId = object.value(QLatin1String("orderId")).toInt();
    row.sendAttempts = object.value(QLatin1String("sendAttempts")).toInt();
    if (!row.isSource()) {
        row.sendResult = sendResultFromName(object.value(QLatin1String("sendResult")).toString())
                             .value_or(assumedSendResult(row.status, row.sendAttempts));
    }

    row.doubt = unconfirmedReasonFromName(object.value(QLatin1String("doubt")).toString());
    row.routes = object.value(QLatin1String("routes")).toInt();
    for (const QJsonValue &warning : object.value(QLatin1String("warningDetails")).toArray())
        row.addWarning(warningFromJson(warning.toObject()));
    if (row.warnings.isEmpty()) { // Version 1.3 exported only the texts.
        for (const QJsonValue &text : object.value(QLatin1String("warnings")).toArray())
            row.addWarning(warningFromPlainText(text.toString()));
    }

    // An export does not include what a Channel Writer's target has made of the message.
    if (object.value(QLatin1String("sendResult")) == sendResultName(SendResult::Routed))
        row.addUnconfirmedReason(UnconfirmedReason::UnstoredTarget);
    for (const auto &[key, member] : dateRows)
        row.*member = object.value(key).toInteger();
    for (const auto &[key, member] : textRows)
        row.*member = object.value(key).toString();
    for (const auto &[key, member] : contentRows) {
        if (const QJsonValue content = object.value(key); content.isObject())
            row.*member = contentFromJson(content.toObject());
    }

    for (const auto &[key, response, dataType] : responseRows) {
        const QJsonValue stored = object.value(key);
        if (!stored.isObject())
            continue;
        Result<Response> read = Response::fromStored(objectText(stored));
        if (!read)
            return Error{
                ErrorCode::Invalid,
                u"connector %1, %2: %3"_s.arg(row.metaDataId).arg(key, read.error().message)};
        row.*response = std::move(*read);
        row.*dataType = object.value(key + u"DataType"_s).toString();
    }

    for (const auto &[key, member] : mapRows) {
        const QJsonValue stored = object.value(key);
        if (!stored.isObject())
            continue;
        Result<ValueMap> read = mapFromStored(objectText(stored));
        if (!read)
            return Error{
                ErrorCode::Invalid,
                u"connector %1, %2: %3"_s.arg(row.metaDataId).arg(key, read.error().message)};
        row.*member = std::move(*read);
    }
    return row;
}

std::optional<MessageId> idFromJson(const QJsonValue &value)
{
    return value.isDouble() ? std::optional<MessageId>(value.toInteger()) : std::nullopt;
}

} // namespace

QByteArray messageToDocument(const MessageDocument &document)
{
    const Message &message = document.message;
    QJsonArray connectors;
    for (const ConnectorMessage &row : message.connectorMessages)
        connectors.append(connectorToJson(row));
    QJsonObject object{{versionKey, documentVersion},
                       {u"channelId"_s, message.channelId},
                       {u"messageId"_s, message.messageId},
                       {u"processed"_s, message.processed},
                       {u"receivedDate"_s, message.receivedDate},
                       {u"connectorMessages"_s, connectors}};
    if (message.originalId)
        object.insert(u"originalId"_s, *message.originalId);
    if (message.importId)
        object.insert(u"importId"_s, *message.importId);
    QJsonArray attachments;
    for (const Attachment &attachment : document.attachments) {
        attachments.append(
            QJsonObject{{u"id"_s, attachment.id},
                        {u"type"_s, attachment.type},
                        {u"base64"_s, QString::fromLatin1(attachment.content.toBase64())}});
    }

    if (!attachments.isEmpty())
        object.insert(u"attachments"_s, attachments);
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

Result<MessageDocument> messageFromDocument(const QByteArray &line)
{
    QJsonParseError parseError;
    const QJsonObject object =
        QJsonDocument::fromJson(escapeByteOrderMarks(line), &parseError).object();
    if (parseError.error != QJsonParseError::NoError)
        return Error{
            ErrorCode::Invalid,
            u"not a message: %1 at byte %2"_s.arg(parseError.errorString()).arg(parseError.offset)};

    const int version = object.value(versionKey).toInt();
    if (version < 1)
        return Error{ErrorCode::Invalid, u"not a message: there is no %1"_s.arg(versionKey)};
    if (version > documentVersion)
        return Error{ErrorCode::Newer,
                     u"the message was written by a newer version of Millrace "
                     "(format %1; this version supports %2)"_s.arg(version)
                         .arg(documentVersion)};

    MessageDocument document;
    Message &message = document.message;
    message.channelId = object.value(QLatin1String("channelId")).toString();
    message.messageId = object.value(QLatin1String("messageId")).toInteger();
    message.processed = object.value(QLatin1String("processed")).toBool();
    message.receivedDate = object.value(QLatin1String("receivedDate")).toInteger();
    message.originalId = idFromJson(object.value(QLatin1String("originalId")));
    message.importId = idFromJson(object.value(QLatin1String("importId")));
    for (const QJsonValue &value : object.value(QLatin1String("connectorMessages")).toArray()) {
        ASSIGN_OR_RETURN(ConnectorMessage row, connectorFromJson(value.toObject()));
        row.messageId = message.messageId;
        row.channelId = message.channelId;
        message.connectorMessages.push_back(std::move(row));
    }

    if (message.connectorMessages.empty() || !message.connectorMessages.front().isSource())
        return Error{ErrorCode::Invalid, u"the message has no source connector message"_s};
    for (const QJsonValue &value : object.value(QLatin1String("attachments")).toArray()) {
        const QJsonObject attachment = value.toObject();
        document.attachments.push_back(
            {attachment.value(QLatin1String("id")).toString(),
             attachment.value(QLatin1String("type")).toString(),
             QByteArray::fromBase64(
                 attachment.value(QLatin1String("base64")).toString().toLatin1())});
    }
    return document;
}

} // namespace millrace
