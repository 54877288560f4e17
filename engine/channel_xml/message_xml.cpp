// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/message_xml.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/credentials.h"

#include <QIODevice>

#include <algorithm>

namespace millrace {

namespace {

// OIE omits the status of a response that a script created without one.
bool hasUnknownStatus(const PropertyTree &response)
{
    return response.child("status") && !statusFromName(response.trimmed("status"));
}

// A response that names no status must not claim a delivery that its connector does not.
MessageStatus impliedResponseStatus(const ConnectorMessage &row)
{
    using enum MessageStatus;
    if (row.status == Sent || (row.isSource() && row.status == Transformed))
        return Sent;
    return row.status == Filtered || row.status == Queued ? row.status : Error;
}

Response exportedResponse(const PropertyTree &tree, MessageStatus status)
{
    Response response;
    response.status = status;
    response.message = tree.value("message");
    response.statusMessage = tree.string("statusMessage");
    response.error = tree.string("error");
    return response;
}

ValueObject exportedMembers(const std::vector<PropertyTree> &entries);

Value exportedValue(const PropertyTree &tree)
{
    const QByteArray &type = tree.name;
    if (type == "null")
        return {};
    if (type == "boolean")
        return Value(tree.text == "true");
    if (type == "int")
        return Value(tree.text.toInt());
    if (type == "long")
        return Value(qint64(tree.text.toLongLong()));
    if (type == "double")
        return Value(tree.text.toDouble());
    if (type == "byte-array")
        return Value(QByteArray::fromBase64(tree.text));
    if (type == "gregorian-calendar")
        return Value(DateValue{tree.number("time", 0)});
    if (const auto status = statusFromName(tree.trimmed("status")); status && type == "response")
        return Value(exportedResponse(tree, *status));
    if (type.endsWith("map"))
        return Value(exportedMembers(tree.children));
    if (type.endsWith("list") || type.endsWith("set") || type.endsWith("-array")) {
        ValueList items;
        for (const PropertyTree &item : tree.children)
            items.push_back(exportedValue(item));
        return Value(std::move(items));
    }
    if (const PropertyTree *wrapped = tree.child("delegate"); wrapped && wrapped->child("entry"))
        return Value(exportedMembers(wrapped->children));
    return Value(QString::fromUtf8(tree.children.empty() ? tree.text : writeProperties(tree)));
}

ValueObject exportedMembers(const std::vector<PropertyTree> &entries)
{
    ValueObject members;
    for (const PropertyTree &pair : entries) {
        if (pair.name == "m") // The field of a read-only wrapper.
            return exportedMembers(pair.children);
        if (pair.children.size() == 2)
            members.emplace_back(QString::fromUtf8(pair.children[0].text),
                                 exportedValue(pair.children[1]));
    }
    return members;
}

ValueMap exportedMap(const PropertyTree &row, QByteArrayView path)
{
    ValueMap map;
    for (const auto &[key, value] : exportedMembers(childrenOf(row, path)))
        map.insert(key, value);
    return map;
}

// OIE stores connector passwords with each message. `name` is that of the setting or header.
void maskSentSettings(PropertyTree &tree, const QByteArray &name)
{
    if (!tree.text.isEmpty() && isCredentialName(name))
        tree.text = credentialMask;
    else if (name == "host" || name == "url" || name == "wsdlUrl" || name == "locationURI")
        tree.text = maskedUrl(tree.text);
    if (tree.name == "entry" && tree.children.size() == 2) {
        maskSentSettings(tree.children[1], tree.children[0].text);
        return;
    }
    for (PropertyTree &child : tree.children)
        maskSentSettings(child, tree.name == "list" ? name : child.name);
}

Result<void> readExportedContents(const PropertyTree &tree, ConnectorMessage &row)
{
    const auto content = [&tree](const char *name) -> std::optional<Content> {
        const PropertyTree *part = tree.child(name);
        if (!part || !part->child("content"))
            return std::nullopt;
        return Content{part->value("content"), part->trimmed("dataType")};
    };
    bool isStatusUnknown = false;
    const auto response = [&](const char *name, QString &dataType) -> std::optional<Response> {
        const std::optional<Content> stored = content(name);
        if (!stored)
            return std::nullopt;
        dataType = stored->dataType;
        if (const auto parsed = readXml(stored->data);
            parsed && parsed->name == "response" && parsed->child("message")) {
            isStatusUnknown = isStatusUnknown || hasUnknownStatus(*parsed);
            const auto status = statusFromName(parsed->trimmed("status"));
            return exportedResponse(*parsed, status.value_or(impliedResponseStatus(row)));
        }
        Response plain;
        plain.status = impliedResponseStatus(row);
        plain.message = stored->data;
        return plain;
    };
    if (row.isSource())
        row.raw = content("raw");
    row.processedRaw = content("processedRaw");
    row.transformed = content("transformed");
    row.encoded = content("encoded");
    row.responseTransformed = content("responseTransformed");
    row.response = response("response", row.responseDataType);
    row.processedResponse = response("processedResponse", row.processedResponseDataType);
    if (isStatusUnknown)
        return invalid(u"a response of connector %1 has an unknown status"_s.arg(row.metaDataId));
    row.sent = content("sent");
    if (!row.sent)
        return {};
    if (Result<PropertyTree> settings = readXml(row.sent->data)) {
        maskSentSettings(*settings, settings->name);
        if (settings->flag("useScript", false)) // A database script contains its login.
            settings->set("query", credentialMask);
        row.sent->data = writeProperties(*settings);
    }
    return {};
}

Result<ConnectorMessage> exportedRow(const PropertyTree &tree)
{
    const auto status = statusFromName(tree.trimmed("status"));
    bool hasId = false;
    ConnectorMessage row;
    row.metaDataId = tree.value("metaDataId").toInt(&hasId);
    if (!hasId || row.metaDataId < 0 || !status)
        return invalid(u"a connector message has no metaDataId or no known status"_s);
    for (const PropertyTree &part : tree.children) {
        if (part.flag("encrypted", false))
            return invalid(u"the message is encrypted with OIE's key; export it unencrypted"_s);
    }
    row.status = *status;
    row.connectorName = tree.string("connectorName");
    row.chainId = tree.value("chainId").toInt();
    row.orderId = tree.value("orderId").toInt();
    row.sendAttempts = tree.value("sendAttempts").toInt();
    if (!row.isSource())
        row.sendResult = assumedSendResult(row.status, row.sendAttempts);
    row.receivedDate = tree.number("receivedDate/time", 0);
    row.sendDate = tree.number("sendDate/time", 0);
    row.responseDate = tree.number("responseDate/time", 0);
    RETURN_IF_ERROR(readExportedContents(tree, row));
    row.sourceMap = exportedMap(tree, "sourceMapContent/content");
    row.connectorMap = exportedMap(tree, "connectorMapContent/content");
    row.channelMap = exportedMap(tree, "channelMapContent/content");
    row.responseMap = exportedMap(tree, "responseMapContent/content");
    row.metaData = exportedMap(tree, "metaDataMap");
    row.processingError = tree.string("processingErrorContent/content");
    row.postprocessorError = tree.string("postProcessorErrorContent/content");
    row.responseError = tree.string("responseErrorContent/content");
    return row;
}

} // namespace

QByteArray readMessageLines(const QByteArray &firstLine, QIODevice &file)
{
    // Content is escaped and nested elements are indented, so only a message starts a line this
    // way.
    const QByteArray start = "<message>";
    QByteArray xml = firstLine;
    if (xml.startsWith("<?xml") && !xml.contains(start))
        xml += file.readLine();
    for (QByteArray next = file.peek(start.size()); !next.isEmpty() && next != start;
         next = file.peek(start.size()))
        xml += file.readLine();
    return xml;
}

Result<MessageDocument> messageFromXml(const QByteArray &xml)
{
    ASSIGN_OR_RETURN(const PropertyTree root, readXml(xml));
    if (root.name != "message")
        return invalid(u"not a message: the root element must be <message>"_s);
    MessageDocument document;
    Message &message = document.message;
    message.channelId = root.trimmed("channelId");
    message.messageId = root.number("messageId", 0);
    message.processed = root.flag("processed", false);
    message.receivedDate = root.number("receivedDate/time", 0);
    if (root.child("originalId"))
        message.originalId = root.number("originalId", 0);
    if (root.child("importId"))
        message.importId = root.number("importId", 0);
    std::vector<ConnectorMessage> &rows = message.connectorMessages;
    for (const PropertyTree &pair : childrenOf(root, "connectorMessages")) {
        Result<ConnectorMessage> row = exportedRow(pair.children.empty() ? pair
                                                                         : pair.children.back());
        if (!row)
            return row.error();
        row->messageId = message.messageId;
        row->channelId = message.channelId;
        rows.push_back(std::move(*row));
    }
    std::ranges::sort(rows, {}, &ConnectorMessage::metaDataId);
    if (rows.empty() || !rows.front().isSource())
        return invalid(u"the message has no source connector message"_s);
    if (std::ranges::adjacent_find(rows, {}, &ConnectorMessage::metaDataId) != rows.end())
        return invalid(u"two connector messages have the same metaDataId"_s);
    for (const PropertyTree &attachment : childrenOf(root, "attachments")) {
        const auto bytes = QByteArray::fromBase64Encoding(
            attachment.value("content").simplified().replace(" ", ""),
            QByteArray::AbortOnBase64DecodingErrors);
        if (!bytes || attachment.flag("encrypt", false))
            return invalid(u"an attachment is damaged, or encrypted with OIE's key"_s);
        document.attachments.push_back(
            {attachment.trimmed("id"), attachment.trimmed("type"), *bytes});
    }
    return document;
}

} // namespace millrace
