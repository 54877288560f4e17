// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/values/value.h"

#include "engine/base/literals.h"
#include "engine/model/message/response.h"
#include "engine/model/values/decimal_value.h"
#include "engine/model/values/live_object.h"
#include "engine/model/values/multi_map.h"
#include "engine/model/values/script_array.h"
#include "engine/model/values/sql_date_value.h"
#include "engine/model/values/stored_object.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/java/java_double.h"
#include "engine/text/json_text.h"
#include "engine/text/json_tokenizer.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <variant>

namespace millrace {

namespace {

template<typename... Handlers>
struct Overloaded : Handlers...
{
    using Handlers::operator()...;
};
template<typename... Handlers>
Overloaded(Handlers...) -> Overloaded<Handlers...>;

QString dateText(DateValue date)
{
    const QDateTime utc = QDateTime::fromMSecsSinceEpoch(date.time, Qt::UTC);
    // Milliseconds as a number, not as a fraction: 70 ms are ".70".
    return utc.toString(u"yyyy-MM-dd HH:mm:ss."_s) + QString::number(utc.time().msec())
        + QLatin1String(" UTC");
}

// Only the stored form tells empty texts from null ones.
QJsonObject responseObject(Response response)
{
    for (QString *text : {&response.statusMessage, &response.error}) {
        if (text->isEmpty())
            *text = QString();
    }
    return QJsonDocument::fromJson(escapeByteOrderMarks(response.toStored())).object();
}

// The tags of the stored form. A plain JSON string, number, boolean or null is a String, Double,
// Boolean or null.
const QLatin1String tagInteger("i"), tagLong("l"), tagBytes("b"), tagDate("d"), tagResponse("r"),
    tagList("a"), tagObject("o"), tagNumber("n"), tagHeaders("h"), tagParameters("p"),
    tagDecimal("m"), tagSqlDate("t"), tagScriptObject("s");

void appendTagged(QByteArray &out, const Value &value);

template<typename AppendContent>
void appendObjectOfOne(QByteArray &out, QLatin1String tag, const AppendContent &appendContent)
{
    out.append("{\"").append(tag.data(), tag.size()).append("\":");
    appendContent();
    out += '}';
}

Value withIntegers(const Value &value)
{
    if (const double *number = value.get<double>()) {
        const bool isInteger = std::abs(*number) <= std::numeric_limits<qint32>::max()
            && *number == std::trunc(*number);
        return isInteger ? Value(qint32(*number)) : value;
    }
    if (const ValueList *list = value.list()) {
        ValueList items = *list;
        std::ranges::transform(items, items.begin(), withIntegers);
        return items;
    }
    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>()) {
        ValueObject members = **object;
        for (auto &member : members)
            member.second = withIntegers(member.second);
        return members;
    }
    return value;
}

// Returns the content of a ScriptContainer, or the text of another live object that has nothing
// else.
std::optional<Value> contentOfScriptObject(const Value &value)
{
    const StoredObject *stored = StoredObject::in(value);
    const Value &data = stored ? stored->content() : LiveObject::dataOf(value);
    if (const ScriptContainer *container = ScriptContainer::in(data))
        return container->contentWith(container->wholeNumbers());
    if (data.get<QString>() && LiveObject::in(value))
        return data;
    return std::nullopt;
}

// Reverses contentOfScriptObject().
Value storedObjectWith(const Value &content)
{
    using Object = std::shared_ptr<const ScriptObject>;
    if (const ValueList *items = content.list())
        return StoredObject::of(Object(std::make_shared<ScriptArray>(*items)));
    if (const auto *members = content.get<std::shared_ptr<const ValueObject>>())
        return StoredObject::of(Object(std::make_shared<ScriptRecord>(**members)));
    return StoredObject::of(content);
}

void appendTagged(QByteArray &out, const Value &value)
{
    if (const std::optional<Value> content = contentOfScriptObject(value))
        return appendObjectOfOne(out, tagScriptObject, [&] { appendTagged(out, *content); });
    if (const LiveObject *object = LiveObject::in(value))
        return appendTagged(out, object->data());
    if (const MultiMap *map = MultiMap::in(value)) {
        appendObjectOfOne(out, map->kind() == MultiMap::Kind::Headers ? tagHeaders : tagParameters,
                          [&] { appendTagged(out, map->entries()); });
        return;
    }

    const auto verbatim = [&out](QLatin1String tag, const QByteArray &json) {
        appendObjectOfOne(out, tag, [&] { out += json; });
    };

    const auto text = [&out](QLatin1String tag, const QByteArray &ascii) {
        appendObjectOfOne(out, tag, [&] { appendJsonString(out, QByteArrayView(ascii)); });
    };
    if (const DecimalValue *decimal = DecimalValue::in(value))
        return text(tagDecimal, decimal->text().toLatin1());
    if (const SqlDateValue *date = SqlDateValue::in(value))
        return text(tagSqlDate, date->literal().toLatin1());

    std::visit(
        Overloaded{
            [&](std::monostate) { out += "null"; },
            [&](bool v) { out += v ? "true" : "false"; },
            [&](qint32 v) { verbatim(tagInteger, QByteArray::number(v)); },
            [&](qint64 v) { text(tagLong, QByteArray::number(v)); },
            [&](double v) {
                if (std::isfinite(v))
                    appendJsonNumber(out, v);
                else
                    text(tagNumber, javaDoubleText(v).toLatin1());
            },
            [&](const QString &v) { appendJsonString(out, QStringView(v)); },
            [&](const QByteArray &v) { text(tagBytes, v.toBase64()); },
            [&](DateValue v) { text(tagDate, QByteArray::number(v.time)); },
            [&](const std::shared_ptr<const Response> &v) { verbatim(tagResponse, v->toStored()); },
            [&](const std::shared_ptr<const ValueList> &v) {
                appendObjectOfOne(out, tagList, [&] {
                    out += '[';
                    for (size_t i = 0; i < v->size(); ++i) {
                        if (i > 0)
                            out += ',';
                        appendTagged(out, (*v)[i]);
                    }
                    out += ']';
                });
            },
            [&](const std::shared_ptr<const ValueObject> &v) {
                appendObjectOfOne(out, tagObject, [&] {
                    out += '{';
                    for (const auto &[key, item] : *v) {
                        if (&key != &v->front().first)
                            out += ',';
                        appendJsonString(out, QStringView(key));
                        out += ':';
                        appendTagged(out, item);
                    }
                    out += '}';
                });
            },
            // As in OIE, XML is stored as markup.
            [&](const auto &) { appendJsonString(out, QStringView(value.toText())); },
        },
        value.variant());
}

// QJsonObject sorts its members, so this turns those of each Java map into an array of alternating
// names and values.
QByteArray withMapsAsArrays(const QByteArray &stored)
{
    using Token = JsonTokenizer::Token;
    enum class Holds { Values, MapEntries, Tag, Other };
    QByteArray result = stored;
    if (!stored.contains("\"o\""))
        return result;

    JsonTokenizer tokens(stored);
    std::vector<Holds> open;
    QLatin1String tag;
    for (Token token; (token = tokens.next()) != Token::EndOfInput;) {
        if (token == Token::String) {
            tag = QLatin1String(tokens.content().data(), tokens.content().size());
        } else if (token == Token::Open) {
            if (open.empty() || (open.back() == Holds::Tag && tag == tagList))
                open.push_back(Holds::Values);
            else if (open.back() != Holds::Tag)
                open.push_back(open.back() == Holds::Other ? Holds::Other : Holds::Tag);
            else if (tag == tagHeaders || tag == tagParameters || tag == tagScriptObject)
                open.push_back(Holds::Tag);
            else
                open.push_back(tag == tagObject ? Holds::MapEntries : Holds::Other);
        }
        if (open.empty())
            break;
        if (open.back() == Holds::MapEntries && token != Token::String && token != Token::Literal)
            result[tokens.begin()] = token == Token::Open ? '[' : token == Token::Close ? ']' : ',';
        if (token == Token::Close)
            open.pop_back();
    }
    return result;
}

Value fromTagged(const QJsonValue &json)
{
    switch (json.type()) {
    case QJsonValue::Bool: return json.toBool();
    case QJsonValue::Double: return json.toDouble();
    case QJsonValue::String: return json.toString();
    case QJsonValue::Object: break;
    default: return {};
    }

    const QJsonObject object = json.toObject();
    if (object.size() == 1) {
        const QString tag = object.begin().key();
        const QJsonValue content = object.begin().value();
        if (tag == tagInteger)
            return qint32(content.toInt());
        if (tag == tagLong)
            return content.toString().toLongLong();
        if (tag == tagDecimal)
            return DecimalValue::of(content.toString());
        if (tag == tagSqlDate)
            return SqlDateValue::of(content.toString());
        if (tag == tagBytes)
            return QByteArray::fromBase64(content.toString().toLatin1());
        if (tag == tagDate)
            return DateValue{content.toString().toLongLong()};
        if (tag == tagNumber)
            return content.toString() == QLatin1String("NaN")     ? std::nan("")
                : content.toString().startsWith(QLatin1Char('-')) ? -HUGE_VAL
                                                                  : HUGE_VAL;
        if (tag == tagResponse) {
            const auto response = Response::fromStored(
                QJsonDocument(content.toObject()).toJson(QJsonDocument::Compact));
            if (response)
                return *response;
        }
        if (tag == tagScriptObject)
            return storedObjectWith(fromTagged(content));
        if (tag == tagHeaders)
            return MultiMap::fromEntries(MultiMap::Kind::Headers, fromTagged(content));
        if (tag == tagParameters)
            return MultiMap::fromEntries(MultiMap::Kind::Parameters, fromTagged(content));
        if (tag == tagObject) {
            ValueObject members;
            const QJsonArray flat = content.toArray();
            for (qsizetype i = 0; i + 1 < flat.size(); i += 2)
                members.emplace_back(flat[i].toString(), fromTagged(flat[i + 1]));
            return members;
        }
        if (tag == tagList) {
            ValueList items;
            for (const QJsonValue &item : content.toArray())
                items.push_back(fromTagged(item));
            return items;
        }
    }
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

// Converts a scalar as JSON.stringify() does.
QJsonValue toScriptJson(const Value &value)
{
    return std::visit(Overloaded{
                          [](std::monostate) { return QJsonValue(QJsonValue::Null); },
                          [](bool v) { return QJsonValue(v); },
                          [](qint32 v) { return QJsonValue(v); },
                          [](qint64 v) { return QJsonValue(v); },
                          [](double v) {
                              return std::isfinite(v) ? QJsonValue(v)
                                                      : QJsonValue(QJsonValue::Null);
                          },
                          [](const QString &v) { return QJsonValue(v); },
                          [&value](const auto &) { return QJsonValue(value.toText()); },
                      },
                      value.variant());
}

void appendJson(QByteArray &out, const Value &value)
{
    if (const ValueList *list = value.list()) {
        out += '[';
        for (size_t i = 0; i < list->size(); ++i) {
            if (i > 0)
                out += ',';
            appendJson(out, (*list)[i]);
        }
        out += ']';
        return;
    }

    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>()) {
        out += '{';
        bool first = true;
        for (const auto &[key, item] : **object) {
            if (!std::exchange(first, false))
                out += ',';
            appendJson(out, Value(key));
            out += ':';
            appendJson(out, item);
        }
        out += '}';
        return;
    }

    if (const DecimalValue *decimal = DecimalValue::in(value)) {
        out += decimal->text().toLatin1();
        return;
    }

    // QJsonDocument writes arrays and objects only: write an array of one and take the brackets
    // off.
    const QByteArray wrapped =
        QJsonDocument(QJsonArray{toScriptJson(value)}).toJson(QJsonDocument::Compact);
    out += wrapped.mid(1, wrapped.size() - 2);
}

} // namespace

Value::Value(Response v) : m_v(std::make_shared<const Response>(std::move(v))) {}

const Response *Value::response() const
{
    const auto *pointer = LiveObject::dataOf(*this).get<std::shared_ptr<const Response>>();
    return pointer ? pointer->get() : nullptr;
}

const ValueList *Value::list() const
{
    const auto *pointer = get<std::shared_ptr<const ValueList>>();
    return pointer ? pointer->get() : nullptr;
}

QString Value::toText() const
{
    return std::visit(Overloaded{
                          [](std::monostate) { return u"null"_s; },
                          [](bool v) { return v ? u"true"_s : u"false"_s; },
                          [](qint32 v) { return QString::number(v); },
                          [](qint64 v) { return QString::number(v); },
                          [](double v) { return javaDoubleText(v); },
                          [](const QString &v) { return v; },
                          [](const QByteArray &v) { return QString::fromLatin1(v.toBase64()); },
                          [](DateValue v) { return dateText(v); },
                          [](const std::shared_ptr<const Response> &v) {
                              return stringWithByteOrderMark(v->message);
                          },
                          [](const std::shared_ptr<const ScriptObject> &v) { return v->text(); },
                          [this](const auto &) {
                              QByteArray json;
                              appendJson(json, *this);
                              return QString::fromUtf8(json);
                          },
                      },
                      m_v);
}

qint64 Value::memoryUse() const
{
    qint64 bytes = sizeof(Value);
    if (const auto *text = get<QString>()) {
        bytes += 2 * text->size();
    } else if (const auto *data = get<QByteArray>()) {
        bytes += data->size();
    } else if (const Response *reply = response()) {
        bytes += reply->message.size() + 2 * (reply->statusMessage.size() + reply->error.size());
    } else if (const ValueList *items = list()) {
        for (const Value &item : *items)
            bytes += item.memoryUse();
    } else if (const auto *members = get<std::shared_ptr<const ValueObject>>()) {
        for (const auto &[key, member] : **members)
            bytes += entryMemoryUse(key, member);
    } else if (const auto *object = get<std::shared_ptr<const ScriptObject>>()) {
        bytes += (*object)->memoryUse();
    }
    return bytes;
}

const ScriptContainer *ScriptContainer::in(const Value &value)
{
    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    return object ? dynamic_cast<const ScriptContainer *>(object->get()) : nullptr;
}

Value ScriptContainer::contentWith(WholeNumbers wholeNumbers) const
{
    return wholeNumbers == WholeNumbers::Integers ? withIntegers(m_content) : m_content;
}

qint64 entryMemoryUse(const QString &key, const Value &value)
{
    constexpr qint64 overhead = 96; // The node and the headers of its allocations.
    return overhead + 2 * key.size() + value.memoryUse();
}

QByteArray mapToStored(const ValueMap &map)
{
    QByteArray out;
    out.reserve(240);
    out += '{';
    for (auto it = map.begin(); it != map.end(); ++it) {
        if (it != map.begin())
            out += ',';
        appendJsonString(out, QStringView(it.key()));
        out += ':';
        appendTagged(out, it.value());
    }
    return out += '}';
}

Result<ValueMap> mapFromStored(const QByteArray &stored)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(
        escapeByteOrderMarks(withMapsAsArrays(stored)), &error);
    if (!document.isObject())
        return Error{ErrorCode::Corrupt,
                     u"A stored map can't be read: %1 at byte %2"_s.arg(error.errorString())
                         .arg(error.offset)};
    ValueMap map;
    const QJsonObject object = document.object();
    for (auto it = object.begin(); it != object.end(); ++it)
        map.insert(it.key(), fromTagged(it.value()));
    return map;
}

QJsonValue valueToPlainJson(const Value &value)
{
    if (const LiveObject *object = LiveObject::in(value))
        return valueToPlainJson(object->data());
    if (const MultiMap *map = MultiMap::in(value))
        return valueToPlainJson(map->entries());
    if (const Response *response = value.response())
        return responseObject(*response);
    if (const ValueList *list = value.list()) {
        QJsonArray items;
        for (const Value &item : *list)
            items.append(valueToPlainJson(item));
        return items;
    }
    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>()) {
        QJsonObject members;
        for (const auto &[key, item] : **object)
            members.insert(key, valueToPlainJson(item));
        return members;
    }
    if (const auto *number = value.get<double>(); number && !std::isfinite(*number))
        return javaDoubleText(*number);

    if (const DecimalValue *decimal = DecimalValue::in(value)) {
        const QString digits = decimal->text();
        if (std::ranges::count_if(digits, [](QChar c) { return c.isDigit(); }) <= DBL_DIG
            && std::isfinite(digits.toDouble()))
            return digits.toDouble();
    }
    return toScriptJson(value);
}

} // namespace millrace
