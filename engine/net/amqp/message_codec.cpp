// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/message_codec.h"

#include "engine/net/amqp/value_codec.h"
#include "engine/net/http_content.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>

#include <array>
#include <limits>
#include <utility>

namespace millrace::amqp {

namespace {

// In the order of the message and of their descriptors.
enum SectionKind {
    HeaderSection,
    DeliveryAnnotationsSection,
    MessageAnnotationsSection,
    PropertiesSection,
    ApplicationPropertiesSection,
    DataSection,
    SequenceSection,
    ValueSection,
    FooterSection,
    SectionKindCount,
};

constexpr quint64 firstSectionDescriptor = 0x70;
constexpr std::array<const char *, SectionKindCount> sectionSymbols = {
    "amqp:header:list",
    "amqp:delivery-annotations:map",
    "amqp:message-annotations:map",
    "amqp:properties:list",
    "amqp:application-properties:map",
    "amqp:data:binary",
    "amqp:amqp-sequence:list",
    "amqp:amqp-value:*",
    "amqp:footer:map",
};

enum HeaderField { DurableField, PriorityField, TtlField, FirstAcquirerField, DeliveryCountField };
enum PropertiesField {
    MessageIdField,
    UserIdField,
    ToField,
    SubjectField,
    ReplyToField,
    CorrelationIdField,
    ContentTypeField,
    ContentEncodingField,
    ExpiryTimeField,
    CreationTimeField,
    GroupIdField,
};

Error malformedSection(int kind)
{
    const QString name = QString::fromLatin1(sectionSymbols[kind]).section(u':', 1, 1);
    return {ErrorCode::Invalid,
            QStringLiteral("The %1 section of the message is malformed or too complex.").arg(name)};
}

Error unsupportedValue()
{
    return {ErrorCode::Invalid, QStringLiteral("A message property has a type that AMQP lacks.")};
}

std::optional<int> sectionKindOf(const EncodedValue &section)
{
    QByteArrayView rest = section.descriptor;
    const auto descriptor = takeValue(rest);
    if (!descriptor)
        return std::nullopt;
    if (descriptor->isSymbol()) {
        for (int kind = 0; kind < SectionKindCount; ++kind) {
            if (descriptor->content == QByteArrayView(sectionSymbols[kind]))
                return kind;
        }
    } else if (descriptor->code == 0x53 || descriptor->code == 0x80) {
        const quint64 code = decodeValue(*descriptor).value_or(QVariant()).toULongLong();
        if (code - firstSectionDescriptor < SectionKindCount)
            return int(code - firstSectionDescriptor);
    }
    return std::nullopt;
}

bool hasTypeOfSection(const EncodedValue &value, int kind)
{
    if (kind == ValueSection || value.isNull())
        return true;
    if (kind == DataSection)
        return value.isBinary();
    const bool isList = kind == HeaderSection || kind == PropertiesSection
        || kind == SequenceSection;
    return isList ? value.isList() : value.isMap();
}

bool isBodySection(int kind)
{
    return kind >= DataSection && kind <= ValueSection;
}

// The sections of a message, as views.
struct MessageLayout
{
    std::array<QByteArrayView, SectionKindCount> bytes; // Covers all sections of a kind.
    std::array<EncodedValue, SectionKindCount> first; // Null if there is none.

    bool has(int kind) const { return !bytes[kind].isEmpty(); }
    QByteArray joined() const
    {
        qsizetype size = 0;
        for (const QByteArrayView part : bytes)
            size += part.size();
        QByteArray message;
        message.reserve(size);
        for (const QByteArrayView part : bytes)
            message.append(part);
        return message;
    }
};

Result<MessageLayout> layoutOf(QByteArrayView encoded)
{
    MessageLayout layout;
    int previous = -1;
    for (QByteArrayView rest = encoded; !rest.isEmpty();) {
        const qsizetype offset = encoded.size() - rest.size();
        const auto problem = [offset](const char *what) {
            return Error{ErrorCode::Invalid,
                         QStringLiteral("The section at byte %1 of the message is %2.")
                             .arg(offset)
                             .arg(QLatin1String(what))};
        };
        const auto section = takeValue(rest);
        if (!section)
            return problem("incomplete");
        const auto kind = sectionKindOf(*section);
        if (!kind)
            return problem("unknown");
        if (!hasTypeOfSection(*section, *kind))
            return malformedSection(*kind);
        QByteArrayView &bytes = layout.bytes[*kind];
        if (*kind == previous && (*kind == DataSection || *kind == SequenceSection)) {
            bytes = QByteArrayView(bytes.data(), bytes.size() + section->bytes.size());
        } else if (*kind <= previous || (isBodySection(*kind) && isBodySection(previous))) {
            return problem("out of order");
        } else {
            bytes = section->bytes;
            layout.first[*kind] = *section;
        }
        previous = *kind;
    }
    return layout;
}

// The fields of a list section, of which the last ones may be omitted.
std::optional<QVariantList> fieldsOf(const EncodedValue &section)
{
    const auto fields = decodeValue(section);
    return fields ? std::optional(fields->toList()) : std::nullopt;
}

Timestamp timestampFrom(const QVariant &field)
{
    const QDateTime time = field.toDateTime();
    return time.isValid() ? time.toMSecsSinceEpoch() : 0;
}

qint64 clampedToUnsignedInt(qint64 number)
{
    return std::clamp<qint64>(number, 0, std::numeric_limits<quint32>::max());
}

Result<void> readRouting(const MessageLayout &layout, AmqpMessage &message)
{
    const auto header = fieldsOf(layout.first[HeaderSection]);
    if (!header)
        return malformedSection(HeaderSection);
    message.header.isDurable = header->value(DurableField).toBool();
    if (const QVariant priority = header->value(PriorityField); priority.isValid())
        message.header.priority = std::clamp(priority.toInt(), 0, 255);
    message.header.timeToLive = clampedToUnsignedInt(header->value(TtlField).toLongLong());
    message.header.isFirstAcquirer = header->value(FirstAcquirerField).toBool();
    message.header.deliveryCount = clampedToUnsignedInt(
        header->value(DeliveryCountField).toLongLong());

    const auto fields = fieldsOf(layout.first[PropertiesSection]);
    if (!fields)
        return malformedSection(PropertiesSection);
    message.messageId = fields->value(MessageIdField);
    message.to = fields->value(ToField).toString();
    message.subject = fields->value(SubjectField).toString();
    message.replyTo = fields->value(ReplyToField).toString();
    message.correlationId = fields->value(CorrelationIdField);
    message.contentType = fields->value(ContentTypeField).toString();
    message.absoluteExpiryTime = timestampFrom(fields->value(ExpiryTimeField));
    message.creationTime = timestampFrom(fields->value(CreationTimeField));
    message.groupId = fields->value(GroupIdField).toString();
    return {};
}

AmqpMessage::BodyKind bodyKindOf(const MessageLayout &layout)
{
    const EncodedValue &value = layout.first[ValueSection];
    if (layout.has(DataSection) || value.isBinary())
        return AmqpMessage::BodyKind::Binary;
    if (value.isString())
        return AmqpMessage::BodyKind::Text;
    return layout.has(SequenceSection) || !value.isNull() ? AmqpMessage::BodyKind::Other
                                                          : AmqpMessage::BodyKind::None;
}

// Returns the charset of data that is declared as text. The types are those of the JMS mapping.
std::optional<Charset> charsetOfData(const MessageLayout &layout, const AmqpMessage &message)
{
    constexpr int jmsBytesMessage = 3;
    const HttpContentType type = HttpContentType::parse(message.contentType.toUtf8());
    const QByteArray &name = type.mimeType;
    const bool isTextual = name.startsWith("text/") || name == "application/xml"
        || name == "application/json" || name.endsWith("+xml") || name.endsWith("+json");
    if (!isTextual || !layout.has(DataSection)
        || message.annotations.value(QStringLiteral("x-opt-jms-msg-type")) == jmsBytesMessage)
        return std::nullopt;
    // Clients of AMQP 0-9-1 name the charset as the content encoding. Any other is a compression.
    const QString encoding = fieldsOf(layout.first[PropertiesSection])
                                 .value_or(QVariantList())
                                 .value(ContentEncodingField)
                                 .toString();
    const std::optional<Charset> fallback = encoding.isEmpty() ? Charset()
                                                               : Charset::find(encoding);
    const QString declared = QString::fromUtf8(type.parameters.value("charset"));
    return fallback && !declared.isEmpty() ? Charset::find(declared) : fallback;
}

// Leaves malformed text binary, which keeps its bytes.
void decodeText(const Charset &charset, AmqpMessage &message)
{
    CharsetDecoder decoder(charset);
    const QByteArray text = decoder.decode(message.body, CharsetDecoder::Chunk::Last);
    if (decoder.hasError())
        return;
    message.bodyKind = AmqpMessage::BodyKind::Text;
    message.body = text;
}

// Writes as strings what Qt would alter: it reads bytes as UTF-8, rounds the largest integers, and
// turns numbers that JSON lacks into null.
QJsonValue printable(const QVariant &value)
{
    if (value.typeId() == QMetaType::Double && qIsNaN(value.toDouble()))
        return QLatin1String("NaN");
    if (value.typeId() == QMetaType::Double && qIsInf(value.toDouble()))
        return QLatin1String(value.toDouble() > 0 ? "Infinity" : "-Infinity");
    if (value.typeId() == QMetaType::ULongLong && !std::in_range<qint64>(value.toULongLong()))
        return value.toString();
    if (value.typeId() == QMetaType::QByteArray)
        return QString::fromLatin1(value.toByteArray().toBase64());
    if (value.typeId() == QMetaType::QVariantList) {
        QJsonArray array;
        for (const QVariant &item : value.toList())
            array.append(printable(item));
        return array;
    }
    if (value.typeId() != QMetaType::QVariantMap)
        return QJsonValue::fromVariant(value);

    QVariantMap map = value.toMap();
    for (QVariant &item : map)
        item = printable(item);
    return QJsonValue::fromVariant(map);
}

Result<QByteArray> bodyOf(const MessageLayout &layout, AmqpMessage::BodyKind bodyKind)
{
    const int kind = layout.has(DataSection) ? DataSection
        : layout.has(SequenceSection)        ? SequenceSection
                                             : ValueSection;

    // A few bytes can stand for thousands of values, so printing needs a limit of its own.
    constexpr qsizetype maxPrintedSections = 64;
    qsizetype printedSections = 0;
    QByteArray body;
    QByteArrayView rest = layout.bytes[kind];
    while (const auto section = takeValue(rest)) {
        if (bodyKind != AmqpMessage::BodyKind::Other) {
            body.append(section->content);
            continue;
        }
        const auto value = decodeValue(*section, Decoding::KeepContent);
        if (!value || ++printedSections > maxPrintedSections)
            return malformedSection(kind);
        const QByteArray json =
            QJsonDocument(QJsonArray{printable(*value)}).toJson(QJsonDocument::Compact);
        body += (body.isEmpty() ? "" : "\n") + json.sliced(1).chopped(1);
    }
    return body;
}

QByteArray sectionOf(SectionKind kind, const QByteArray &value)
{
    return QByteArray("\x00\x53", 2) + char(firstSectionDescriptor + kind) + value;
}

QByteArray listSection(SectionKind kind, QByteArrayList fields)
{
    while (!fields.isEmpty() && fields.last() == encodeNull())
        fields.removeLast();
    return sectionOf(kind, encodeList(fields));
}

QByteArray headerSection(const AmqpHeader &header)
{
    const auto unlessZero = [](qint64 number) {
        return number > 0 ? encodeUnsignedInt(quint32(clampedToUnsignedInt(number))) : encodeNull();
    };
    return listSection(HeaderSection,
                       {encodeBool(header.isDurable),
                        encodeUnsignedByte(quint8(std::clamp(header.priority, 0, 255))),
                        unlessZero(header.timeToLive), encodeBool(header.isFirstAcquirer),
                        unlessZero(header.deliveryCount)});
}

// Section 3.2.4 allows four types, of which ulong is the only number.
std::optional<QByteArray> encodeId(const QVariant &id)
{
    const bool isSigned = id.typeId() == QMetaType::Int || id.typeId() == QMetaType::LongLong;
    return encodeValue(isSigned && id.toLongLong() >= 0 ? QVariant(id.toULongLong()) : id);
}

Result<QByteArray> propertiesSection(const AmqpMessage &message)
{
    const auto text = [](const QString &value, auto encode) {
        return value.isEmpty() ? encodeNull() : encode(value.toUtf8());
    };
    const auto time = [](Timestamp value) { return value ? encodeTimestamp(value) : encodeNull(); };
    const auto messageId = encodeId(message.messageId);
    const auto correlationId = encodeId(message.correlationId);
    if (!messageId || !correlationId)
        return unsupportedValue();
    return listSection(PropertiesSection,
                       {*messageId, encodeNull(), text(message.to, encodeString),
                        text(message.subject, encodeString), text(message.replyTo, encodeString),
                        *correlationId, text(message.contentType, encodeSymbol), encodeNull(),
                        time(message.absoluteExpiryTime), time(message.creationTime),
                        text(message.groupId, encodeString)});
}

// Returns no bytes if there are neither `entries` nor encoded `items` to precede them.
Result<QByteArray> mapSection(SectionKind kind, const QVariantMap &entries,
                              QByteArrayList items = {})
{
    const auto encodeKey = kind == MessageAnnotationsSection ? encodeSymbol : encodeString;
    for (auto it = entries.begin(); it != entries.end(); ++it) {
        const auto value = encodeValue(it.value());
        if (!value)
            return unsupportedValue();
        items << encodeKey(it.key().toUtf8()) << *value;
    }
    return items.isEmpty() ? QByteArray() : sectionOf(kind, encodeMap(items));
}

Result<QByteArray> bodySection(const AmqpMessage &message)
{
    if (message.body.size() > std::numeric_limits<qint32>::max())
        return Error{ErrorCode::Invalid, QStringLiteral("The message body exceeds 2 GiB.")};
    switch (message.bodyKind) {
    case AmqpMessage::BodyKind::None: return sectionOf(ValueSection, encodeNull());
    case AmqpMessage::BodyKind::Binary: return sectionOf(DataSection, encodeBinary(message.body));
    case AmqpMessage::BodyKind::Text:
        if (!message.body.isValidUtf8())
            return Error{ErrorCode::Invalid, QStringLiteral("The message text is not UTF-8.")};
        return sectionOf(ValueSection, encodeString(message.body));
    case AmqpMessage::BodyKind::Other: break;
    }
    return Error{ErrorCode::Invalid, QStringLiteral("The message body must be text or binary.")};
}

} // namespace

Result<QByteArray> encodeMessage(const AmqpMessage &message)
{
    QByteArray encoded = headerSection(message.header);
    for (const Result<QByteArray> &section :
         {mapSection(MessageAnnotationsSection, message.annotations), propertiesSection(message),
          mapSection(ApplicationPropertiesSection, message.properties), bodySection(message)}) {
        if (!section)
            return section.error();
        encoded += *section;
    }
    return encoded;
}

Result<AmqpMessage> decodeMessage(QByteArrayView encoded, Sections sections)
{
    ASSIGN_OR_RETURN(const auto layout, layoutOf(encoded));
    AmqpMessage message;
    RETURN_IF_ERROR(readRouting(layout, message));
    if (sections == Sections::Routing)
        return message;

    for (const auto &[kind, map] : {std::pair(MessageAnnotationsSection, &message.annotations),
                                    std::pair(ApplicationPropertiesSection, &message.properties)}) {
        const auto value = decodeValue(layout.first[kind]);
        if (!value)
            return malformedSection(kind);
        *map = value->toMap();
    }
    message.bodyKind = bodyKindOf(layout);
    if (sections == Sections::All) {
        ASSIGN_OR_RETURN(const auto body, bodyOf(layout, message.bodyKind));
        message.body = body;
        if (const std::optional<Charset> charset = charsetOfData(layout, message))
            decodeText(*charset, message);
    }
    return message;
}

Result<QByteArray> withHeader(QByteArrayView encoded, const AmqpHeader &header)
{
    ASSIGN_OR_RETURN(auto layout, layoutOf(encoded));
    const QByteArray section = headerSection(header);
    layout.bytes[HeaderSection] = section;
    layout.bytes[DeliveryAnnotationsSection] = {};
    return layout.joined();
}

Result<QByteArray> withProperties(QByteArrayView encoded, const QVariantMap &added,
                                  const QStringList &removed)
{
    ASSIGN_OR_RETURN(auto layout, layoutOf(encoded));
    const auto items = itemsOf(layout.first[ApplicationPropertiesSection]);
    if (!items)
        return malformedSection(ApplicationPropertiesSection);
    QByteArrayList kept;
    for (size_t i = 0; i < items->size(); i += 2) {
        const EncodedValue &key = (*items)[i];
        const QString name = QString::fromUtf8(key.content);
        if (!added.contains(name) && !removed.contains(name))
            kept << key.bytes.toByteArray() << (*items)[i + 1].bytes.toByteArray();
    }
    ASSIGN_OR_RETURN(const auto section, mapSection(ApplicationPropertiesSection, added, kept));
    layout.bytes[ApplicationPropertiesSection] = section;
    return layout.joined();
}

Result<QByteArray> withoutExpiryTime(QByteArrayView encoded)
{
    ASSIGN_OR_RETURN(auto layout, layoutOf(encoded));
    const auto items = itemsOf(layout.first[PropertiesSection]);
    if (!items)
        return malformedSection(PropertiesSection);
    if (items->size() <= ExpiryTimeField || (*items)[ExpiryTimeField].isNull())
        return encoded.toByteArray();
    QByteArrayList fields;
    for (const EncodedValue &item : *items)
        fields.append(item.bytes.toByteArray());
    fields[ExpiryTimeField] = encodeNull();
    const QByteArray section = listSection(PropertiesSection, fields);
    layout.bytes[PropertiesSection] = section;
    return layout.joined();
}

Result<QByteArray> withTextAsData(const QByteArray &encoded)
{
    ASSIGN_OR_RETURN(auto layout, layoutOf(encoded));
    if (!layout.first[ValueSection].isString())
        return encoded;

    const auto items = itemsOf(layout.first[PropertiesSection]);
    if (!items)
        return malformedSection(PropertiesSection);

    QByteArrayList fields;
    for (const EncodedValue &item : *items)
        fields.append(item.bytes.toByteArray());
    while (fields.size() <= ContentTypeField)
        fields.append(encodeNull());
    if (fields[ContentTypeField] == encodeNull())
        fields[ContentTypeField] = encodeSymbol("text/plain; charset=utf-8");
    const QByteArray properties = listSection(PropertiesSection, fields);
    const QByteArray data = sectionOf(
        DataSection, encodeBinary(layout.first[ValueSection].content.toByteArray()));
    layout.bytes[PropertiesSection] = properties;
    layout.bytes[DataSection] = data;
    layout.bytes[ValueSection] = {};
    return layout.joined();
}

Result<QByteArray> withoutBody(QByteArrayView encoded)
{
    ASSIGN_OR_RETURN(auto layout, layoutOf(encoded));
    const QByteArray section = sectionOf(ValueSection, encodeNull());
    layout.bytes[DataSection] = {};
    layout.bytes[SequenceSection] = {};
    layout.bytes[ValueSection] = section;
    return layout.joined();
}

} // namespace millrace::amqp
