// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/message_xml.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/values/decimal_value.h"
#include "engine/model/values/multi_map.h"
#include "engine/model/values/sql_date_value.h"

#include <QDateTime>
#include <QIODevice>
#include <QRegularExpression>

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
Value exportedValue(const PropertyTree &tree);

constexpr char headersClass[] = "com.mirth.connect.userutil.MessageHeaders";
constexpr char parametersClass[] = "com.mirth.connect.userutil.MessageParameters";

// The headers are in a map that serializes itself: some numbers, and then each name and its list.
Value exportedMultiMap(const PropertyTree &tree, MultiMap::Kind kind)
{
    const std::vector<PropertyTree> &delegate = childrenOf(tree, "delegate");
    const std::vector<PropertyTree> &fields = tree.find("delegate/unserializable-parents")
        ? delegate.back().children
        : delegate;
    MultiMap::Pairs pairs;
    const auto add = [&pairs](const PropertyTree &name, const PropertyTree &values) {
        for (const PropertyTree &value :
             values.child("a") ? values.child("a")->children : values.children)
            pairs.emplace_back(name.text, value.text);
    };
    for (size_t at = 0; at < fields.size(); ++at) {
        if (fields[at].name == "entry" && fields[at].children.size() == 2)
            add(fields[at].children[0], fields[at].children[1]);
        else if (fields[at].name == "string" && at + 1 < fields.size())
            add(fields[at], fields[at + 1]);
    }
    return MultiMap::fromPairs(kind, pairs);
}

// Parses a time such as "2026-01-02 03:04:05.6 UTC", in which 6 is a number of milliseconds.
Value exportedDate(const QString &text)
{
    const QDateTime time = QDateTime::fromString(text.left(19).replace(u' ', u'T') + u'Z',
                                                 Qt::ISODate);
    const int millis = text.mid(20).section(u' ', 0, 0).toInt();
    return time.isValid() ? Value(DateValue{time.toMSecsSinceEpoch() + millis}) : Value(text);
}

// XStream writes a java.sql.Timestamp in UTC, whereas a script sees it in local time.
Value exportedSqlTimestamp(const QString &text)
{
    const QDateTime time = QDateTime::fromString(text.left(19).replace(u' ', u'T') + u'Z',
                                                 Qt::ISODate);
    return time.isValid()
        ? SqlDateValue::of(time.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss"_s) + text.mid(19))
        : Value(text);
}

Value exportedValue(const PropertyTree &tree)
{
    const QByteArray &type = tree.name;
    if (type == "null")
        return {};
    if (type == "boolean")
        return Value(tree.text == "true");
    if (type == "int" || type == "short" || type == "byte")
        return Value(tree.text.toInt());
    if (type == "long")
        return Value(qint64(tree.text.toLongLong()));
    if (type == "double" || type == "float")
        return Value(tree.text.toDouble());
    if (type == "big-decimal")
        return DecimalValue::of(QString::fromUtf8(tree.text));
    if (type == "date")
        return exportedDate(trimmedText(tree));
    if (type == "sql-timestamp")
        return exportedSqlTimestamp(trimmedText(tree));
    if (type == "sql-date" || type == "sql-time")
        return SqlDateValue::of(trimmedText(tree));
    if (type == headersClass)
        return exportedMultiMap(tree, MultiMap::Kind::Headers);
    if (type == parametersClass)
        return exportedMultiMap(tree, MultiMap::Kind::Parameters);
    if (type == "byte-array")
        return Value(QByteArray::fromBase64(tree.text));
    if (type == "gregorian-calendar")
        return Value(DateValue{tree.number("time", 0)});
    if (const auto status = statusFromName(tree.trimmed("status")); status && type == "response")
        return Value(exportedResponse(tree, *status));
    if (type.endsWith("map"))
        return Value(exportedMembers(tree.children));

    const PropertyTree *array = type == "java.util.Arrays_-ArrayList" ? tree.child("a") : nullptr;
    if (array || type.endsWith("list") || type.endsWith("set") || type.endsWith("-array")) {
        ValueList items;
        for (const PropertyTree &item : (array ? *array : tree).children)
            items.push_back(exportedValue(item));
        return Value(std::move(items));
    }
    if (const PropertyTree *wrapped = tree.child("delegate"); wrapped && wrapped->child("entry"))
        return Value(exportedMembers(wrapped->children));
    if (const PropertyTree *wrapped = tree.child("delegate");
        wrapped && type.endsWith("ListBuilder"))
        return exportedValue({"list", {}, {}, wrapped->children});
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

PropertyTree numberElement(const QByteArray &name, qint64 number)
{
    return element(name, QByteArray::number(number));
}

PropertyTree calendarElement(const QByteArray &name, Timestamp time)
{
    return {name, {}, {}, {numberElement("time", time), element("timezone", "UTC")}};
}

PropertyTree responseElement(const Response &response)
{
    return {"response",
            {},
            {},
            {element("status", statusName(response.status).toLatin1()),
             element("message", response.message), element("error", response.error.toUtf8()),
             element("statusMessage", response.statusMessage.toUtf8())}};
}

PropertyTree valueElement(const Value &value);

PropertyTree mapElement(const QByteArray &name, const ValueObject &members)
{
    PropertyTree map = element(name);
    for (const auto &[key, value] : members)
        map.children.push_back(
            {"entry", {}, {}, {element("string", key.toUtf8()), valueElement(value)}});
    return map;
}

// What has no counterpart in Java becomes its text, as OIE stores the objects of scripts.
PropertyTree valueElement(const Value &value)
{
    using Members = std::shared_ptr<const ValueObject>;
    if (value.isNull())
        return element("null");
    if (const DateValue *date = value.get<DateValue>())
        return element("date",
                       QDateTime::fromMSecsSinceEpoch(date->time)
                           .toUTC()
                           .toString(u"yyyy-MM-dd HH:mm:ss.zzz' UTC'"_s)
                           .toLatin1());
    if (const Response *response = value.response())
        return responseElement(*response);
    if (const Members *members = value.get<Members>())
        return mapElement("linked-hash-map", **members);

    if (const MultiMap *map = MultiMap::in(value)) {
        return {map->kind() == MultiMap::Kind::Headers ? QByteArray(headersClass)
                                                       : QByteArray(parametersClass),
                {},
                {},
                {mapElement("delegate", **map->entries().get<Members>())}};
    }

    if (const ValueList *items = value.list()) {
        PropertyTree list = element("list");
        std::ranges::transform(*items, std::back_inserter(list.children), valueElement);
        return list;
    }

    const char *type = value.get<bool>() ? "boolean"
        : value.get<qint32>()            ? "int"
        : value.get<qint64>()            ? "long"
        : value.get<double>()            ? "double"
        : value.get<QByteArray>()        ? "byte-array"
                                         : "string";
    return element(type, value.toText().toUtf8());
}

ValueObject membersOfMap(const ValueMap &map)
{
    return {map.keyValueBegin(), map.keyValueEnd()};
}

void addContentElements(PropertyTree &tree, const ConnectorMessage &row)
{
    const auto add = [&](const char *name, const char *type,
                         const std::optional<Content> &content) {
        if (!content)
            return;
        tree.children.push_back(
            {name,
             {},
             {},
             {element("encrypted", "false"), element("channelId", row.channelId.toUtf8()),
              numberElement("messageId", row.messageId),
              numberElement("metaDataId", row.metaDataId), element("contentType", type),
              element("content", content->data)}});
        if (!content->dataType.isEmpty())
            tree.children.back().set("dataType", content->dataType.toUtf8());
    };

    const auto ofResponse = [](const std::optional<Response> &response, const QString &dataType) {
        return response ? std::optional(Content{
                              writeProperties(responseElement(*response)).trimmed(), dataType})
                        : std::nullopt;
    };

    add("raw", "RAW", row.raw);
    add("processedRaw", "PROCESSED_RAW", row.processedRaw);
    add("transformed", "TRANSFORMED", row.transformed);
    add("encoded", "ENCODED", row.encoded);
    add("sent", "SENT", row.sent);
    add("response", "RESPONSE", ofResponse(row.response, row.responseDataType));
    add("responseTransformed", "RESPONSE_TRANSFORMED", row.responseTransformed);
    add("processedResponse", "PROCESSED_RESPONSE",
        ofResponse(row.processedResponse, row.processedResponseDataType));
}

PropertyTree connectorElement(const ConnectorMessage &row)
{
    PropertyTree tree{"connectorMessage",
                      {},
                      {},
                      {numberElement("messageId", row.messageId),
                       numberElement("metaDataId", row.metaDataId),
                       element("channelId", row.channelId.toUtf8()),
                       element("connectorName", row.connectorName.toUtf8()),
                       calendarElement("receivedDate", row.receivedDate),
                       element("status", statusName(row.status).toLatin1())}};
    addContentElements(tree, row);
    const std::pair<const char *, const ValueMap *> maps[] = {
        {"sourceMapContent", &row.sourceMap},
        {"connectorMapContent", &row.connectorMap},
        {"channelMapContent", &row.channelMap},
        {"responseMapContent", &row.responseMap}};
    for (const auto &[name, map] : maps) {
        PropertyTree content = mapElement("content", membersOfMap(*map));
        setAttribute(content, "class", "map");
        tree.children.push_back({name, {}, {}, {element("encrypted", "false"), content}});
    }

    const ValueObject metaData = membersOfMap(row.metaData);
    PropertyTree columns = mapElement("metaDataMap", metaData);
    auto entry = columns.children.begin();
    for (const auto &[name, value] : metaData) { // OIE expects these classes in its columns.
        PropertyTree &written = (entry++)->children.back();
        if (const DateValue *date = value.get<DateValue>())
            written = calendarElement("gregorian-calendar", date->time);
        else if (written.name == "double")
            written.name = "big-decimal";
    }

    tree.children.push_back(std::move(columns));
    const std::pair<QByteArray, QString> errors[] = {
        {"processingErrorContent", row.processingError},
        {"postProcessorErrorContent", row.postprocessorError},
        {"responseErrorContent", row.responseError}};
    for (const auto &[name, text] : errors) {
        tree.set(QByteArray(name + "/encrypted"), "false");
        if (!text.isEmpty())
            tree.set(QByteArray(name + "/content"), text.toUtf8());
    }

    tree.children.insert(tree.children.end(),
                         {numberElement("errorCode", row.errorCode()),
                          numberElement("sendAttempts", row.sendAttempts),
                          numberElement("chainId", row.chainId),
                          numberElement("orderId", row.orderId)});
    if (row.sendDate != 0)
        tree.children.push_back(calendarElement("sendDate", row.sendDate));
    if (row.responseDate != 0)
        tree.children.push_back(calendarElement("responseDate", row.responseDate));
    return tree;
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
    document.serverId = root.trimmed("serverId").left(36); // The size of its column.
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

    if (const PropertyTree *list = root.child("attachments")) {
        ASSIGN_OR_RETURN(document.attachments, attachmentsFromXml(*list));
    }
    return document;
}

Result<std::vector<Attachment>> attachmentsFromXml(const PropertyTree &list)
{
    std::vector<Attachment> attachments;
    for (const PropertyTree &attachment : list.children) {
        const auto bytes = QByteArray::fromBase64Encoding(
            attachment.value("content").simplified().replace(" ", ""),
            QByteArray::AbortOnBase64DecodingErrors);
        if (!bytes || attachment.flag("encrypt", false))
            return invalid(u"an attachment is damaged, or encrypted with OIE's key"_s);
        attachments.push_back({attachment.trimmed("id"), attachment.trimmed("type"), *bytes});
    }
    return attachments;
}

bool isUnknownJavaObject(const Value &value)
{
    static const QRegularExpression object(uR"(^<([a-z]\w*(?:[.-][\w-]+)+)[ >].*</\1>\n\z)"_s,
                                           QRegularExpression::DotMatchesEverythingOption);
    const QString *text = value.get<QString>();
    return text && object.match(*text).hasMatch();
}

bool isAtMessageList(QIODevice &file)
{
    static const QRegularExpression list(uR"(^\s*(?:<\?xml[^>]*>\s*)?<list\s*/?>)"_s);
    return list.match(QString::fromLatin1(file.peek(200))).hasMatch();
}

// Content is escaped, so the tags can be counted without parsing. A response has a <message> too.
std::vector<ListedMessage> findListedMessages(QIODevice &file)
{
    std::vector<ListedMessage> messages;
    int depth = 0;
    while (!file.atEnd()) {
        const qint64 start = file.pos();
        const QByteArray line = file.readLine();
        if (line.isEmpty())
            break;
        for (qsizetype at = line.indexOf('<'); at >= 0; at = line.indexOf('<', at + 1)) {
            const QByteArrayView rest = QByteArrayView(line).sliced(at);
            if (rest.startsWith("<message>") && depth++ == 0) {
                messages.push_back({0, start + at, file.size() - start - at});
            } else if (depth > 0 && rest.startsWith("</message>") && --depth == 0) {
                messages.back().size = start + at + qint64(qstrlen("</message>"))
                    - messages.back().offset;
            } else if (depth == 1 && messages.back().id == 0 && rest.startsWith("<messageId>")) {
                messages.back().id = line.mid(at + qsizetype(qstrlen("<messageId>")), 20)
                                         .split('<')
                                         .first()
                                         .toLongLong();
            }
        }
    }

    std::ranges::stable_sort(messages, {}, &ListedMessage::id);
    return messages;
}

QByteArray messageToXml(const MessageDocument &document)
{
    const Message &message = document.message;
    PropertyTree root{"message",
                      {},
                      {},
                      {numberElement("messageId", message.messageId),
                       element("channelId", message.channelId.toUtf8()),
                       calendarElement("receivedDate", message.receivedDate),
                       element("processed", flagText(message.processed))}};
    if (message.originalId)
        root.children.push_back(numberElement("originalId", *message.originalId));
    if (message.importId)
        root.children.push_back(numberElement("importId", *message.importId));
    for (const Attachment &attachment : document.attachments) {
        ensureElement(root, "attachments")
            .children.push_back(
                {"attachment",
                 {},
                 {},
                 {element("id", attachment.id.toUtf8()),
                  element("content", attachment.content.toBase64()),
                  element("type", attachment.type.toUtf8()), element("encrypt", "false")}});
    }

    PropertyTree rows{"connectorMessages", {{"class", "linked-hash-map"}}, {}, {}};
    for (const ConnectorMessage &row : message.connectorMessages)
        rows.children.push_back(
            {"entry", {}, {}, {numberElement("int", row.metaDataId), connectorElement(row)}});
    root.children.push_back(std::move(rows));
    return writeProperties(root);
}

} // namespace millrace
