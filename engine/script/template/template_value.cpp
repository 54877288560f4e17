// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/template/template_value.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/model/values/value.h"
#include "engine/text/java/java_date_format.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <variant>

namespace millrace {

namespace {

// Formatting a list or map stops at this size, which already exhausts TemplateLimits.
constexpr qsizetype maxComposedText = 512 << 20;

template<typename... Handlers>
struct Overloaded : Handlers...
{
    using Handlers::operator()...;
};
template<typename... Handlers>
Overloaded(Handlers...) -> Overloaded<Handlers...>;

QByteArray dateText(TemplateDate date)
{
    const auto text = formatJavaDate(u"EEE MMM dd HH:mm:ss zzz yyyy"_s, date.time);
    return text ? text->toUtf8() : QByteArray();
}

QByteArray listText(const TemplateList &list)
{
    const bool isJava = list.kind == TemplateList::Kind::Java;
    QByteArray out;
    for (const TemplateValue &item : list.items) {
        if (&item != &list.items.front())
            out += isJava ? ", " : ",";
        const QByteArray text = item.text();
        Budget::charge(text.size());
        out += text;
        if (out.size() > maxComposedText)
            break;
    }
    return isJava ? '[' + out + ']' : out;
}

QByteArray mapText(const TemplateMap &map)
{
    if (map.kind == TemplateMap::Kind::JavaScript)
        return "[object Object]";
    QByteArray out = "{";
    for (const auto &[key, value] : map.entries) {
        if (out.size() > 1)
            out += ", ";
        const QByteArray text = key.text() + '=' + value.text();
        Budget::charge(text.size());
        out += text;
        if (out.size() > maxComposedText)
            break;
    }
    return out + '}';
}

// The key includes the class name to distinguish 1 from "1".
QByteArray indexKey(const TemplateValue &key)
{
    return char('a' + key.variant().index()) + key.text();
}

// Accepts the syntax of java.math.BigDecimal: no spaces, hexadecimal or NaN.
bool isDecimal(const QByteArray &text)
{
    return !text.isEmpty() && text.size() <= 400
        && std::all_of(text.begin(), text.end(), [](char c) {
               return (c >= '0' && c <= '9') || c == '.' || c == '-' || c == '+' || c == 'e'
                   || c == 'E';
           });
}

} // namespace

TemplateList *TemplateValue::list() const
{
    const auto *pointer = get<std::shared_ptr<TemplateList>>();
    return pointer ? pointer->get() : nullptr;
}

TemplateMap *TemplateValue::map() const
{
    const auto *pointer = get<std::shared_ptr<TemplateMap>>();
    return pointer ? pointer->get() : nullptr;
}

TemplateObject *TemplateValue::object() const
{
    const auto *pointer = get<std::shared_ptr<TemplateObject>>();
    return pointer ? pointer->get() : nullptr;
}

QByteArray TemplateValue::text() const
{
    return std::visit(Overloaded{
                          [](std::monostate) { return QByteArray("null"); },
                          [](bool v) { return QByteArray(v ? "true" : "false"); },
                          [](qint32 v) { return QByteArray::number(v); },
                          [](qint64 v) { return QByteArray::number(v); },
                          [](double v) { return Value(v).toText().toLatin1(); },
                          [](const QByteArray &v) { return v; },
                          [](TemplateDate v) { return dateText(v); },
                          [](const std::shared_ptr<TemplateList> &v) { return listText(*v); },
                          [](const std::shared_ptr<TemplateMap> &v) { return mapText(*v); },
                          [](const std::shared_ptr<TemplateObject> &v) { return v->text(); },
                      },
                      m_v);
}

bool TemplateValue::isTrue() const
{
    return std::visit(Overloaded{
                          [](std::monostate) { return false; },
                          [](bool v) { return v; },
                          [](const QByteArray &v) { return !v.isEmpty(); },
                          [](TemplateDate) { return true; },
                          [](const std::shared_ptr<TemplateList> &v) { return !v->items.empty(); },
                          [](const std::shared_ptr<TemplateMap> &v) { return !v->entries.empty(); },
                          [](const std::shared_ptr<TemplateObject> &v) {
                              return v->data().isNull() || v->data().isTrue();
                          },
                          [](auto number) { return number != 0; },
                      },
                      m_v);
}

QByteArray TemplateValue::className() const
{
    return std::visit(
        Overloaded{
            [](std::monostate) { return QByteArray(); },
            [](bool) { return QByteArray("java.lang.Boolean"); },
            [](qint32) { return QByteArray("java.lang.Integer"); },
            [](qint64) { return QByteArray("java.lang.Long"); },
            [](double) { return QByteArray("java.lang.Double"); },
            [](const QByteArray &) { return QByteArray("java.lang.String"); },
            [](TemplateDate) { return QByteArray("java.util.Date"); },
            [](const std::shared_ptr<TemplateList> &) { return QByteArray("java.util.ArrayList"); },
            [](const std::shared_ptr<TemplateMap> &) {
                return QByteArray("java.util.LinkedHashMap");
            },
            [](const std::shared_ptr<TemplateObject> &v) { return v->className(); },
        },
        m_v);
}

qint64 TemplateValue::size() const
{
    if (const auto *text = get<QByteArray>())
        return text->size() / 64;
    return weight();
}

qint64 TemplateValue::weight() const
{
    qint64 sum = 1;
    if (const TemplateList *items = list()) {
        for (const TemplateValue &item : items->items)
            sum += item.weight();
    } else if (const TemplateMap *entries = map()) {
        for (const auto &[key, value] : entries->entries)
            sum += key.weight() + value.weight();
    }
    return sum;
}

std::optional<TemplateValue> TemplateValue::number() const
{
    if (isNumber())
        return *this;
    if (object())
        return object()->data().number();
    const auto *text = get<QByteArray>();
    if (!text || !isDecimal(*text))
        return std::nullopt;
    bool ok = false;
    if (const qint64 whole = text->toLongLong(&ok); ok)
        return TemplateValue(whole);
    if (const double value = text->toDouble(&ok); ok)
        return TemplateValue(value);
    return std::nullopt;
}

double TemplateValue::toDouble() const
{
    if (const auto *v = get<double>())
        return *v;
    return double(toLong());
}

qint64 TemplateValue::toLong() const
{
    if (const auto *v = get<qint32>())
        return *v;
    if (const auto *v = get<qint64>())
        return *v;
    const auto *v = get<double>();
    if (!v || std::isnan(*v))
        return 0;
    if (*v >= 0x1p63)
        return std::numeric_limits<qint64>::max();
    return *v < -0x1p63 ? std::numeric_limits<qint64>::min() : qint64(*v);
}

bool equalValues(const TemplateValue &left, const TemplateValue &right)
{
    if (left.variant().index() != right.variant().index())
        return false;
    if (const TemplateList *a = left.list()) {
        const TemplateList *b = right.list();
        return a == b
            || std::equal(a->items.begin(), a->items.end(), b->items.begin(), b->items.end(),
                          equalValues);
    }

    if (const TemplateMap *a = left.map()) {
        const TemplateMap *b = right.map();
        return a == b
            || (a->entries.size() == b->entries.size()
                && std::all_of(a->entries.begin(), a->entries.end(), [b](const auto &entry) {
                       const TemplateValue *other = b->find(entry.first);
                       return other && equalValues(entry.second, *other);
                   }));
    }

    if (const TemplateObject *a = left.object())
        return a == right.object()
            || (!a->data().isNull() && equalValues(a->data(), right.object()->data()));
    return left.text() == right.text();
}

const TemplateValue *TemplateMap::find(const TemplateValue &key) const
{
    const auto place = m_indexByKey.constFind(indexKey(key));
    return place == m_indexByKey.constEnd() ? nullptr : &entries[*place].second;
}

TemplateValue TemplateMap::put(const TemplateValue &key, TemplateValue value)
{
    const QByteArray place = indexKey(key);
    if (const auto found = m_indexByKey.constFind(place); found != m_indexByKey.constEnd())
        return std::exchange(entries[*found].second, std::move(value));
    Budget::charge(place.size() + qint64(2 * sizeof(TemplateValue)));
    TemplateValue ownKey = deepCopy(key); // The key may be this map.
    m_indexByKey.insert(place, entries.size());
    entries.emplace_back(std::move(ownKey), std::move(value));
    return {};
}

TemplateValue TemplateMap::remove(const TemplateValue &key)
{
    const auto found = m_indexByKey.constFind(indexKey(key));
    if (found == m_indexByKey.constEnd())
        return {};
    const size_t place = *found;
    TemplateValue old = std::move(entries[place].second);
    m_indexByKey.erase(found);
    entries.erase(entries.begin() + ptrdiff_t(place));
    for (size_t &other : m_indexByKey) {
        if (other > place)
            --other;
    }
    return old;
}

TemplateValue deepCopy(const TemplateValue &value)
{
    if (const TemplateList *list = value.list()) {
        auto copy = std::make_shared<TemplateList>();
        copy->kind = list->kind;
        Budget::charge(qint64(sizeof(TemplateList) + list->items.size() * sizeof(TemplateValue)));
        copy->items.reserve(list->items.size());
        for (const TemplateValue &item : list->items)
            copy->items.push_back(deepCopy(item));
        return copy;
    }
    if (const TemplateMap *map = value.map()) {
        Budget::charge(
            qint64(sizeof(TemplateMap) + 2 * map->entries.size() * sizeof(TemplateValue)));
        auto copy = std::make_shared<TemplateMap>(*map);
        for (auto &[key, item] : copy->entries)
            item = deepCopy(item);
        return copy;
    }
    return value;
}

} // namespace millrace
