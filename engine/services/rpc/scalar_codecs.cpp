// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/scalar_codecs.h"

#include "engine/model/values/decimal_value.h"
#include "engine/model/values/live_object.h"
#include "engine/model/values/multi_map.h"
#include "engine/model/values/sql_date_value.h"

#include <QTimeZone>
#include <QUuid>
#include <QtEndian>

#include <limits>

namespace millrace::rpc {

namespace {

// A value that says which type it has: an object with one member.
class Tagged
{
public:
    Tagged(const QJsonValue &json, Conversion &conversion) : m_conversion(conversion)
    {
        if (const QJsonObject object = json.toObject(); object.size() == 1) {
            m_tag = object.begin().key();
            m_content = object.begin().value();
        }
    }

    // If the tag matches, assigns `make(content)` to `value`. Returns whether that has happened.
    template<typename Content, typename Target, typename Make = std::identity>
    bool read(const char *tag, Target &value, Make make = {})
    {
        Content content{};
        if (m_tag != QLatin1String(tag)
            || !Codec<Content>::decode(m_content, content, m_conversion))
            return false;
        value = Target(make(std::move(content)));
        return true;
    }

private:
    Conversion &m_conversion;
    QString m_tag;
    QJsonValue m_content;
};

template<typename T>
QJsonValue tagged(const char *tag, const T &content, Conversion &conversion)
{
    return QJsonObject{{QLatin1String(tag), Codec<T>::encode(content, conversion)}};
}

// JSON has no infinity, NaN or negative zero, so numbers of scripts travel as text.
QString doubleText(double number)
{
    return QString::number(number, 'g', std::numeric_limits<double>::max_digits10);
}

double doubleFrom(const QString &text)
{
    return text.toDouble();
}

std::optional<QByteArray> base64Member(const QJsonValue &json, QLatin1String name)
{
    const QJsonObject object = json.toObject();
    if (object.size() != 1 || !object.value(name).isString())
        return std::nullopt;
    auto bytes = QByteArray::fromBase64Encoding(object.value(name).toString().toLatin1(),
                                                QByteArray::AbortOnBase64DecodingErrors);
    return bytes ? std::optional(std::move(*bytes)) : std::nullopt;
}

// Decoders of UTF-8 drop a leading byte order mark and replace unpaired surrogates.
bool survivesUtf8(const QString &text)
{
    return !text.startsWith(QChar::ByteOrderMark) && text.isValidUtf16();
}

} // namespace

bool Conversion::fail(const QString &text)
{
    if (problem.isEmpty())
        problem = text;
    return false;
}

bool Conversion::failAt(qsizetype index)
{
    path.prepend(u"[%1]"_s.arg(index));
    return false;
}

Error Conversion::error() const
{
    return {ErrorCode::Invalid, path.isEmpty() ? problem : path + u": "_s + problem};
}

template<>
QJsonValue Codec<bool>::encode(const bool &value, Conversion &)
{
    return value;
}

template<>
bool Codec<bool>::decode(const QJsonValue &json, bool &value, Conversion &conversion)
{
    value = json.toBool();
    return json.isBool() || conversion.fail(u"expected true or false"_s);
}

template<>
QJsonValue Codec<qint64>::encode(const qint64 &value, Conversion &)
{
    return value;
}

template<>
bool Codec<qint64>::decode(const QJsonValue &json, qint64 &value, Conversion &conversion)
{
    value = json.toInteger(0);
    return value == json.toInteger(1) || conversion.fail(u"expected a 64-bit integer"_s);
}

template<>
QJsonValue Codec<int>::encode(const int &value, Conversion &)
{
    return value;
}

template<>
bool Codec<int>::decode(const QJsonValue &json, int &value, Conversion &conversion)
{
    value = json.toInt(0);
    return value == json.toInteger(1) || conversion.fail(u"expected a 32-bit integer"_s);
}

template<>
QJsonValue Codec<QString>::encode(const QString &value, Conversion &)
{
    if (survivesUtf8(value))
        return value;
    QByteArray units(2 * value.size(), Qt::Uninitialized);
    qToLittleEndian<quint16>(value.utf16(), value.size(), units.data());
    return QJsonObject{{u"utf16"_s, QString::fromLatin1(units.toBase64())}};
}

template<>
bool Codec<QString>::decode(const QJsonValue &json, QString &value, Conversion &conversion)
{
    if (json.isString()) {
        value = json.toString();
        return true;
    }
    const std::optional<QByteArray> units = base64Member(json, "utf16"_L1);
    if (!units || units->size() % 2 != 0)
        return conversion.fail(u"expected a string"_s);
    value.resize(units->size() / 2);
    qFromLittleEndian<quint16>(units->constData(), value.size(), value.data());
    return true;
}

template<>
QJsonValue Codec<QByteArray>::encode(const QByteArray &value, Conversion &)
{
    if (std::ranges::all_of(value, [](char byte) { return uchar(byte) < 0x80; }))
        return QLatin1StringView(value);
    if (const QString text = QString::fromUtf8(value); survivesUtf8(text) && text.toUtf8() == value)
        return text;
    return QJsonObject{{u"base64"_s, QString::fromLatin1(value.toBase64())}};
}

template<>
bool Codec<QByteArray>::decode(const QJsonValue &json, QByteArray &value, Conversion &conversion)
{
    std::optional<QByteArray> bytes = json.isString() ? json.toString().toUtf8()
                                                      : base64Member(json, "base64"_L1);
    if (!bytes)
        return conversion.fail(u"expected a string or Base64 bytes"_s);
    value = std::move(*bytes);
    return true;
}

template<>
QJsonValue Codec<const char *>::encode(const char *const &value, Conversion &)
{
    return QString::fromUtf8(value);
}

template<>
bool Codec<const char *>::decode(const QJsonValue &json, const char *&value, Conversion &conversion)
{
    if (!json.isString() || !conversion.references.intern)
        return conversion.fail(u"expected a key"_s);
    value = conversion.references.intern(json.toString().toUtf8());
    return true;
}

template<>
QJsonValue Codec<std::chrono::milliseconds>::encode(const std::chrono::milliseconds &value,
                                                    Conversion &)
{
    return qint64(value.count());
}

template<>
bool Codec<std::chrono::milliseconds>::decode(const QJsonValue &json,
                                              std::chrono::milliseconds &value,
                                              Conversion &conversion)
{
    // Adding more than this to a clock would overflow it.
    constexpr std::chrono::milliseconds longest = std::chrono::years(100);
    value = std::chrono::milliseconds(json.toInteger(-1));
    return (value.count() >= 0 && value <= longest)
        || conversion.fail(u"expected a number of milliseconds"_s);
}

template<>
QJsonValue Codec<QDateTime>::encode(const QDateTime &value, Conversion &)
{
    return value.isValid() ? QJsonValue(value.toMSecsSinceEpoch()) : QJsonValue();
}

template<>
bool Codec<QDateTime>::decode(const QJsonValue &json, QDateTime &value, Conversion &conversion)
{
    std::optional<qint64> time;
    const bool isValid = Codec<std::optional<qint64>>::decode(json, time, conversion);
    value = time ? QDateTime::fromMSecsSinceEpoch(*time, QTimeZone::utc()) : QDateTime();
    return isValid;
}

template<>
QJsonValue Codec<QJsonObject>::encode(const QJsonObject &value, Conversion &)
{
    return value;
}

template<>
bool Codec<QJsonObject>::decode(const QJsonValue &json, QJsonObject &value, Conversion &conversion)
{
    value = json.toObject();
    return json.isObject() || conversion.fail(u"expected an object"_s);
}

template<>
QJsonValue Codec<QVariant>::encode(const QVariant &value, Conversion &conversion)
{
    switch (value.typeId()) {
    case QMetaType::UnknownType:
    case QMetaType::Nullptr: return {};
    case QMetaType::Bool: return tagged("boolean", value.toBool(), conversion);
    case QMetaType::Int: return tagged("integer", value.toInt(), conversion);
    case QMetaType::LongLong: return tagged("long", value.toLongLong(), conversion);
    case QMetaType::ULongLong: return tagged("unsigned", qint64(value.toULongLong()), conversion);
    case QMetaType::Double: return tagged("number", doubleText(value.toDouble()), conversion);
    case QMetaType::QString: return tagged("string", value.toString(), conversion);
    case QMetaType::QByteArray: return tagged("bytes", value.toByteArray(), conversion);
    case QMetaType::QUuid: return tagged("uuid", value.toString(), conversion);
    case QMetaType::QDateTime: return tagged("date", value.toDateTime(), conversion);
    case QMetaType::QVariantList: return tagged("list", value.toList(), conversion);
    case QMetaType::QVariantMap: return tagged("map", value.toMap(), conversion);
    default: return conversion.fail(u"%1 can't be sent"_s.arg(QLatin1String(value.typeName())));
    }
}

template<>
bool Codec<QVariant>::decode(const QJsonValue &json, QVariant &value, Conversion &conversion)
{
    value = {};
    Tagged from(json, conversion);
    return json.isNull() || from.read<bool>("boolean", value) || from.read<int>("integer", value)
        || from.read<qint64>("long", value)
        || from.read<qint64>("unsigned", value, [](qint64 bits) { return quint64(bits); })
        || from.read<QString>("number", value, doubleFrom) || from.read<QString>("string", value)
        || from.read<QByteArray>("bytes", value)
        || from.read<QString>("uuid", value, [](const QString &text) { return QUuid(text); })
        || from.read<QDateTime>("date", value) || from.read<QVariantList>("list", value)
        || from.read<QVariantMap>("map", value)
        || conversion.fail(u"expected a value with its type"_s);
}

template<>
QJsonValue Codec<Value>::encode(const Value &original, Conversion &conversion)
{
    const Value &value = LiveObject::dataOf(original);
    if (value.isNull())
        return {};
    if (const auto *flag = value.get<bool>())
        return tagged("boolean", *flag, conversion);
    if (const auto *number = value.get<qint32>())
        return tagged("integer", *number, conversion);
    if (const auto *number = value.get<qint64>())
        return tagged("long", *number, conversion);
    if (const auto *number = value.get<double>())
        return tagged("number", doubleText(*number), conversion);
    if (const auto *text = value.get<QString>())
        return tagged("string", *text, conversion);
    if (const auto *bytes = value.get<QByteArray>())
        return tagged("bytes", *bytes, conversion);
    if (const auto *date = value.get<DateValue>())
        return tagged("date", date->time, conversion);
    if (const Response *response = value.response())
        return tagged("response", *response, conversion);
    if (const ValueList *list = value.list())
        return tagged("list", *list, conversion);
    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>())
        return tagged("object", **object, conversion);
    if (const MultiMap *map = MultiMap::in(value)) {
        return tagged(map->kind() == MultiMap::Kind::Headers ? "headers" : "parameters",
                      map->entries(), conversion);
    }
    if (const SqlDateValue *date = SqlDateValue::in(value))
        return tagged("sqlDate", date->literal(), conversion);
    return tagged(DecimalValue::in(value) ? "decimal" : "scriptObject", value.toText(), conversion);
}

template<>
bool Codec<Value>::decode(const QJsonValue &json, Value &value, Conversion &conversion)
{
    const auto snapshot = [](const QString &text) -> std::shared_ptr<const ScriptObject> {
        return std::make_shared<ScriptObjectSnapshot>(text);
    };

    const auto multiMap = [](MultiMap::Kind kind) {
        return std::bind_front(MultiMap::fromEntries, kind);
    };

    value = {};
    Tagged from(json, conversion);
    return json.isNull() || from.read<bool>("boolean", value) || from.read<int>("integer", value)
        || from.read<qint64>("long", value) || from.read<QString>("number", value, doubleFrom)
        || from.read<QString>("string", value) || from.read<QByteArray>("bytes", value)
        || from.read<qint64>("date", value, [](qint64 time) { return DateValue{time}; })
        || from.read<Response>("response", value) || from.read<ValueList>("list", value)
        || from.read<ValueObject>("object", value)
        || from.read<Value>("headers", value, multiMap(MultiMap::Kind::Headers))
        || from.read<Value>("parameters", value, multiMap(MultiMap::Kind::Parameters))
        || from.read<QString>("decimal", value, DecimalValue::of)
        || from.read<QString>("sqlDate", value, SqlDateValue::of)
        || from.read<QString>("scriptObject", value, snapshot)
        || conversion.fail(u"expected a value with its type"_s);
}

template<>
QJsonValue Codec<Blob>::encode(const Blob &value, Conversion &conversion)
{
    if (!conversion.references.encodeBlob)
        return conversion.fail(u"streamed content can't be sent to an engine"_s);
    return QJsonArray{conversion.references.encodeBlob(value), value.size()};
}

template<>
bool Codec<Blob>::decode(const QJsonValue &json, Blob &value, Conversion &conversion)
{
    if (!conversion.references.decodeBlob)
        return conversion.fail(u"streamed content can't be sent to an engine"_s);
    QString handle;
    qint64 size = 0;
    if (!decodeAll(json, conversion, handle, size) || size < 0)
        return conversion.fail(u"expected a handle and a size"_s);
    value = conversion.references.decodeBlob(handle, size);
    return true;
}

template<>
QJsonValue Codec<SideEffects>::encode(const SideEffects &value, Conversion &)
{
    return QJsonArray::fromStringList(sideEffectNames(value));
}

template<>
bool Codec<SideEffects>::decode(const QJsonValue &json, SideEffects &value, Conversion &conversion)
{
    QStringList names;
    if (!Codec<QStringList>::decode(json, names, conversion))
        return false;
    value = {};
    for (const QString &name : std::as_const(names)) {
        const std::optional<SideEffect> effect = sideEffectFromName(name);
        if (!effect)
            return conversion.fail(u"unknown side effect"_s);
        value |= *effect;
    }
    return true;
}

template<>
QJsonValue Codec<DeferredContent>::encode(const DeferredContent &value, Conversion &conversion)
{
    return value ? Codec<Content>::encode((*value)(), conversion) : QJsonValue();
}

template<>
bool Codec<DeferredContent>::decode(const QJsonValue &json, DeferredContent &value,
                                    Conversion &conversion)
{
    value = nullptr;
    if (json.isNull())
        return true;
    Content content;
    const bool isValid = Codec<Content>::decode(json, content, conversion);
    value = std::make_shared<std::function<Content()>>([content] { return content; });
    return isValid;
}

namespace {

void appendTree(const PropertyTree &tree, QJsonArray &array, Conversion &conversion)
{
    const auto append = [&](const QByteArray &bytes) {
        array.append(Codec<QByteArray>::encode(bytes, conversion));
    };
    append(tree.name);
    append(tree.text);
    array.append(qint64(tree.attributes.size()));
    for (const auto &[name, value] : tree.attributes) {
        append(name);
        append(value);
    }
    array.append(qint64(tree.children.size()));
    for (const PropertyTree &child : tree.children)
        appendTree(child, array, conversion);
}

// The inverse of appendTree().
class TreeReader
{
public:
    TreeReader(const QJsonArray &array, Conversion &conversion)
        : m_array(array), m_conversion(conversion)
    {}

    bool readAll(PropertyTree &tree)
    {
        const bool isValid = read(tree, 0)
            && (m_next == m_array.size() || m_conversion.fail(u"expected the end of the tree"_s));
        return isValid || m_conversion.failAt(m_next - 1);
    }

private:
    bool read(PropertyTree &tree, int depth)
    {
        constexpr int maxDepth = 500; // Beyond that of any file, and within the stack.
        if (depth > maxDepth)
            return m_conversion.fail(u"elements are nested deeper than %1"_s.arg(maxDepth));
        const auto readAttribute = [this](auto &each) {
            return read(each.first) && read(each.second);
        };
        const auto readChild = [this, depth](PropertyTree &each) { return read(each, depth + 1); };
        return read(tree.name) && read(tree.text) && readList(tree.attributes, readAttribute)
            && readList(tree.children, readChild);
    }

    bool read(QByteArray &bytes)
    {
        return Codec<QByteArray>::decode(m_array.at(m_next++), bytes, m_conversion);
    }

    template<typename T, typename Read>
    bool readList(std::vector<T> &list, Read readItem)
    {
        const qint64 count = m_array.at(m_next++).toInteger(-1);
        if (count < 0)
            return m_conversion.fail(u"expected a number of items"_s);
        list.clear();
        while (std::ssize(list) < count) {
            if (!readItem(list.emplace_back()))
                return false;
        }
        list.shrink_to_fit();
        return true;
    }

    const QJsonArray m_array;
    Conversion &m_conversion;
    qsizetype m_next = 0;
};

} // namespace

// One flat array, because a site has millions of elements, and Qt allocates for each container.
template<>
QJsonValue Codec<PropertyTree>::encode(const PropertyTree &value, Conversion &conversion)
{
    QJsonArray array;
    appendTree(value, array, conversion);
    return array;
}

template<>
bool Codec<PropertyTree>::decode(const QJsonValue &json, PropertyTree &value,
                                 Conversion &conversion)
{
    if (!json.isArray())
        return conversion.fail(u"expected an array"_s);
    return TreeReader(json.toArray(), conversion).readAll(value);
}

using SharedTree = std::shared_ptr<const PropertyTree>;

template<>
QJsonValue Codec<SharedTree>::encode(const SharedTree &value, Conversion &conversion)
{
    return value ? Codec<PropertyTree>::encode(*value, conversion) : QJsonValue();
}

template<>
bool Codec<SharedTree>::decode(const QJsonValue &json, SharedTree &value, Conversion &conversion)
{
    const auto tree = json.isNull() ? nullptr : std::make_shared<PropertyTree>();
    value = tree;
    return !tree || Codec<PropertyTree>::decode(json, *tree, conversion);
}

// Only messages that one channel routes to another have a trail.
using SharedTrail = std::shared_ptr<const MessageTrail>;

template<>
QJsonValue Codec<SharedTrail>::encode(const SharedTrail &value, Conversion &conversion)
{
    if (value)
        conversion.fail(u"a routed message can't be sent"_s);
    return {};
}

template<>
bool Codec<SharedTrail>::decode(const QJsonValue &json, SharedTrail &, Conversion &conversion)
{
    return json.isNull() || conversion.fail(u"expected null"_s);
}

// These decide which failures are closed, so they stay in the engine.
using SharedRun = std::shared_ptr<const RunRecord>;
using SharedRoutes = std::shared_ptr<EarlierRoutes>;

template<>
QJsonValue Codec<SharedRun>::encode(const SharedRun &, Conversion &)
{
    return {};
}

template<>
bool Codec<SharedRun>::decode(const QJsonValue &json, SharedRun &, Conversion &conversion)
{
    return json.isNull() || conversion.fail(u"expected null"_s);
}

template<>
QJsonValue Codec<SharedRoutes>::encode(const SharedRoutes &, Conversion &)
{
    return {};
}

template<>
bool Codec<SharedRoutes>::decode(const QJsonValue &json, SharedRoutes &, Conversion &conversion)
{
    return json.isNull() || conversion.fail(u"expected null"_s);
}

// Only a Channel Writer asks for this report.
using RoutingReport = std::shared_ptr<std::atomic<Routing>>;

template<>
QJsonValue Codec<RoutingReport>::encode(const RoutingReport &value, Conversion &conversion)
{
    if (value)
        conversion.fail(u"a routed message can't be sent"_s);
    return {};
}

template<>
bool Codec<RoutingReport>::decode(const QJsonValue &json, RoutingReport &, Conversion &conversion)
{
    return json.isNull() || conversion.fail(u"expected null"_s);
}

} // namespace millrace::rpc
