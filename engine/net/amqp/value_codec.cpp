// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/value_codec.h"
#include "engine/base/nesting.h"

#include <QDateTime>
#include <QStringDecoder>
#include <QTimeZone>
#include <QUuid>
#include <QtEndian>

#include <array>
#include <bit>

namespace millrace::amqp {

namespace {

constexpr int maxValueDepth = 32;
constexpr qsizetype maxValueCount = 100'000;

std::optional<QByteArrayView> takeBytes(QByteArrayView &rest, quint64 count)
{
    if (count > quint64(rest.size()))
        return std::nullopt;
    const QByteArrayView taken = rest.first(qsizetype(count));
    rest = rest.sliced(qsizetype(count));
    return taken;
}

quint64 unsignedFrom(QByteArrayView bytes)
{
    quint64 number = 0;
    for (const char byte : bytes)
        number = number << 8 | quint8(byte);
    return number;
}

qint64 signedFrom(QByteArrayView bytes)
{
    const int unusedBits = 64 - 8 * int(bytes.size());
    return qint64(unsignedFrom(bytes) << unusedBits) >> unusedBits;
}

// Reads the size or the count of a value with the format `code`.
std::optional<quint64> takeLength(QByteArrayView &rest, quint8 code)
{
    const auto bytes = takeBytes(rest, code & 0x10 ? 4 : 1);
    return bytes ? std::optional(unsignedFrom(*bytes)) : std::nullopt;
}

// The upper half of a format code gives the width (section 1.2).
std::optional<QByteArrayView> takeContent(QByteArrayView &rest, quint8 code)
{
    constexpr std::array<quint64, 6> fixedWidths = {0, 1, 2, 4, 8, 16};
    if (code < 0x40)
        return std::nullopt;
    if (code < 0xa0)
        return takeBytes(rest, fixedWidths[(code >> 4) - 4]);
    const auto size = takeLength(rest, code);
    return size ? takeBytes(rest, *size) : std::nullopt;
}

// Reads the descriptors and the format code. A descriptor cannot itself be described.
std::optional<EncodedValue> takeConstructor(QByteArrayView &rest)
{
    EncodedValue value;
    for (int depth = 0; depth < maxValueDepth && !rest.isEmpty(); ++depth) {
        value.code = quint8(rest.front());
        rest = rest.sliced(1);
        if (value.code != 0)
            return value;
        const QByteArrayView start = rest;
        if (!takeBytes(rest, 1) || !takeContent(rest, quint8(start.front())))
            return std::nullopt;
        if (depth == 0)
            value.descriptor = start.chopped(rest.size());
    }
    return std::nullopt;
}

std::optional<QVariant> decodeScalar(const EncodedValue &value)
{
    const QByteArrayView content = value.content;
    switch (value.code) {
    case 0x40: return QVariant();
    case 0x41: return QVariant(true);
    case 0x42: return QVariant(false);
    case 0x56: return QVariant(unsignedFrom(content) != 0);
    case 0x43: // uint
    case 0x52:
    case 0x70:
    case 0x50: // ubyte
    case 0x60: // ushort
        return QVariant(qint64(unsignedFrom(content)));
    case 0x44: // ulong
    case 0x53:
    case 0x80: return QVariant(unsignedFrom(content));
    case 0x51: // byte
    case 0x61: // short
    case 0x54: // int
    case 0x71:
    case 0x55: // long
    case 0x81: return QVariant(signedFrom(content));
    case 0x72: return QVariant(double(std::bit_cast<float>(quint32(unsignedFrom(content)))));
    case 0x82: return QVariant(std::bit_cast<double>(unsignedFrom(content)));
    case 0x73: {
        const auto character = char32_t(unsignedFrom(content));
        return QVariant(QString::fromUcs4(&character, 1));
    }
    case 0x83:
        return QVariant(QDateTime::fromMSecsSinceEpoch(signedFrom(content), QTimeZone::utc()));
    case 0x98: return QVariant(QUuid::fromRfc4122(content));
    case 0x74: // The decimal types have no counterpart.
    case 0x84:
    case 0x94:
    case 0xa0:
    case 0xb0: return QVariant(content.toByteArray());
    default: break;
    }

    if (value.isString() || value.isSymbol())
        return QVariant(QString::fromUtf8(content));
    return std::nullopt;
}

QVariant invalidText(QByteArrayView bytes)
{
    return QVariantMap{{QStringLiteral("invalidText"), bytes.toByteArray()}};
}

std::optional<QVariant> decodeScalarExactly(const EncodedValue &value)
{
    if (value.isString() || value.isSymbol()) {
        if (!value.content.isValidUtf8())
            return invalidText(value.content);
        QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::ConvertInitialBom);
        return QVariant(QString(decoder.decode(value.content)));
    }
    if (value.code == 0x73) { // char
        const auto character = char32_t(unsignedFrom(value.content));
        if (character > QChar::LastValidCodePoint || QChar::isSurrogate(character))
            return invalidText(value.content);
        return QVariant(QStringView(QChar::fromUcs4(character)).toString());
    }

    if (value.code == 0x83) { // timestamp
        constexpr qint64 startOfYear1 = -62'135'596'800'000;
        constexpr qint64 startOfYear10000 = 253'402'300'800'000;
        const qint64 time = signedFrom(value.content);
        if (time < startOfYear1 || time >= startOfYear10000)
            return QVariant(time);
    }
    return decodeScalar(value);
}

QVariant mapFrom(const QVariantList &keysAndValues, Decoding decoding)
{
    QVariantMap map;
    bool hasTextKeys = true;
    for (qsizetype i = 0; i < keysAndValues.size(); i += 2) {
        const QVariant &key = keysAndValues[i];
        hasTextKeys &= key.typeId() == QMetaType::QByteArray
            ? key.toString().toUtf8() == key.toByteArray()
            : key.canConvert<QString>();
        map.insert(key.toString(), keysAndValues[i + 1]);
    }
    if (decoding == Decoding::KeepTypes || (hasTextKeys && 2 * map.size() == keysAndValues.size()))
        return map;
    QVariantList pairs;
    for (qsizetype i = 0; i < keysAndValues.size(); i += 2)
        pairs.append(QVariant(keysAndValues.mid(i, 2)));
    return pairs;
}

std::optional<QVariant> decodeNested(const EncodedValue &value, Decoding decoding, int depth,
                                     qsizetype &budget)
{
    if (value.code < 0xc0 && !value.isList())
        return decoding == Decoding::KeepContent ? decodeScalarExactly(value) : decodeScalar(value);
    const auto items = itemsOf(value);
    if (!items || isNestedTooDeeply(depth + 1, maxValueDepth))
        return std::nullopt;
    budget -= qsizetype(items->size());
    if (budget < 0)
        return std::nullopt;
    QVariantList list;
    for (const EncodedValue &item : *items) {
        const auto decoded = decodeNested(item, decoding, depth + 1, budget);
        if (!decoded)
            return std::nullopt;
        list.append(*decoded);
    }
    return value.isMap() ? mapFrom(list, decoding) : QVariant(list);
}

template<typename Number>
QByteArray fixedWidth(quint8 code, Number number)
{
    QByteArray bytes(1 + sizeof(Number), char(code));
    qToBigEndian(number, bytes.data() + 1);
    return bytes;
}

QByteArray variableWidth(quint8 shortCode, QByteArrayView content)
{
    QByteArray bytes = content.size() < 256 ? fixedWidth(shortCode, quint8(content.size()))
                                            : fixedWidth(shortCode | 0x10, quint32(content.size()));
    return bytes.append(content);
}

QByteArray compound(quint8 shortCode, const QByteArrayList &items)
{
    const QByteArray content = items.join();
    if (content.size() < 255)
        return fixedWidth(shortCode, quint8(content.size() + 1)) + char(items.size()) + content;
    return fixedWidth(shortCode | 0x10, quint32(content.size() + 4))
        + fixedWidth(0, quint32(items.size())).sliced(1) + content;
}

std::optional<QByteArrayList> encodeEach(const QVariantList &values)
{
    QByteArrayList items;
    for (const QVariant &value : values) {
        const auto item = encodeValue(value);
        if (!item)
            return std::nullopt;
        items.append(*item);
    }
    return items;
}

} // namespace

std::optional<EncodedValue> takeValue(QByteArrayView &rest)
{
    const QByteArrayView start = rest;
    auto value = takeConstructor(rest);
    const auto content = value ? takeContent(rest, value->code) : std::nullopt;
    if (!value || !content)
        return std::nullopt;
    value->content = *content;
    value->bytes = start.chopped(rest.size());
    return value;
}

std::optional<std::vector<EncodedValue>> itemsOf(const EncodedValue &value)
{
    std::vector<EncodedValue> items;
    if (value.isNull() || value.code == 0x45)
        return items;

    const bool isArray = value.code == 0xe0 || value.code == 0xf0;
    if (!isArray && !value.isList() && !value.isMap())
        return std::nullopt;

    QByteArrayView rest = value.content;
    const auto count = takeLength(rest, value.code);
    if (!count || *count > maxValueCount || (value.isMap() && *count % 2 != 0))
        return std::nullopt;

    EncodedValue element;
    if (isArray) {
        if (const auto constructor = takeConstructor(rest))
            element = *constructor;
        else if (*count > 0)
            return std::nullopt;
    }

    items.reserve(std::min(size_t(*count), size_t(rest.size())));
    for (quint64 i = 0; i < *count; ++i) {
        std::optional<EncodedValue> item;
        if (!isArray)
            item = takeValue(rest);
        else if (const auto content = takeContent(rest, element.code))
            item = EncodedValue{*content, element.descriptor, element.code, *content};
        if (!item)
            return std::nullopt;
        items.push_back(*item);
    }

    if (!rest.isEmpty())
        return std::nullopt;
    return items;
}

std::optional<QVariant> decodeValue(const EncodedValue &value, Decoding decoding)
{
    qsizetype budget = maxValueCount;
    return decodeNested(value, decoding, 0, budget);
}

std::optional<QByteArray> encodeValue(const QVariant &value)
{
    switch (value.typeId()) {
    case QMetaType::UnknownType:
    case QMetaType::Nullptr: return encodeNull();
    case QMetaType::Bool: return encodeBool(value.toBool());
    case QMetaType::Int: return fixedWidth(0x71, qint32(value.toInt()));
    case QMetaType::UInt:
    case QMetaType::Long:
    case QMetaType::LongLong: return fixedWidth(0x81, value.toLongLong());
    case QMetaType::ULong:
    case QMetaType::ULongLong: return fixedWidth(0x80, value.toULongLong());
    case QMetaType::Float:
    case QMetaType::Double: return fixedWidth(0x82, std::bit_cast<quint64>(value.toDouble()));
    case QMetaType::QString: return encodeString(value.toString().toUtf8());
    case QMetaType::QByteArray: return encodeBinary(value.toByteArray());
    case QMetaType::QUuid: return char(0x98) + value.toUuid().toRfc4122();
    case QMetaType::QDateTime: return encodeTimestamp(value.toDateTime().toMSecsSinceEpoch());
    case QMetaType::QStringList:
    case QMetaType::QVariantList: {
        const auto items = encodeEach(value.toList());
        return items ? std::optional(encodeList(*items)) : std::nullopt;
    }
    case QMetaType::QVariantMap: {
        const QVariantMap map = value.toMap();
        QVariantList keysAndValues;
        for (auto it = map.begin(); it != map.end(); ++it)
            keysAndValues << it.key() << it.value();
        const auto items = encodeEach(keysAndValues);
        return items ? std::optional(encodeMap(*items)) : std::nullopt;
    }
    default: return std::nullopt;
    }
}

QByteArray encodeNull()
{
    return QByteArrayLiteral("\x40");
}

QByteArray encodeBool(bool value)
{
    return value ? QByteArrayLiteral("\x41") : QByteArrayLiteral("\x42");
}

QByteArray encodeUnsignedByte(quint8 value)
{
    return fixedWidth(0x50, value);
}

QByteArray encodeUnsignedInt(quint32 value)
{
    return fixedWidth(0x70, value);
}

QByteArray encodeTimestamp(qint64 milliseconds)
{
    return fixedWidth(0x83, milliseconds);
}

QByteArray encodeBinary(QByteArrayView bytes)
{
    return variableWidth(0xa0, bytes);
}

QByteArray encodeString(QByteArrayView utf8)
{
    return variableWidth(0xa1, utf8);
}

QByteArray encodeSymbol(QByteArrayView ascii)
{
    return variableWidth(0xa3, ascii);
}

QByteArray encodeList(const QByteArrayList &encodedItems)
{
    return compound(0xc0, encodedItems);
}

QByteArray encodeMap(const QByteArrayList &encodedKeysAndValues)
{
    return compound(0xc1, encodedKeysAndValues);
}

} // namespace millrace::amqp
