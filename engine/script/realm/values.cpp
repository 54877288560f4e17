// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/values.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/model/message/response.h"
#include "engine/model/values/decimal_value.h"
#include "engine/model/values/multi_map.h"
#include "engine/model/values/script_array.h"
#include "engine/model/values/script_date.h"
#include "engine/model/values/sql_date_value.h"
#include "engine/model/values/stored_object.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/js/java_box.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/outside_text.h"
#include "engine/script/realm/response_object.h"
#include "engine/script/realm/script_realm.h"

#include <QScopeGuard>

#include <algorithm>
#include <cmath>
#include <variant>
#include <vector>

namespace millrace {

namespace {

// Objects nested more deeply are replaced by their text.
constexpr int maxDepth = 100;
// Limits the size of a map value, because shared references multiply when expanded into a tree.
constexpr int maxValues = 5'000'000;

// A regular expression: stored as its source.
class PatternObject final : public ScriptObject
{
public:
    PatternObject(QString source, QString flags)
        : m_source(std::move(source)), m_flags(std::move(flags))
    {}
    QString text() const override
    {
        return QLatin1Char('/') + m_source + QLatin1Char('/') + m_flags;
    }
    const QString &source() const { return m_source; }
    const QString &flags() const { return m_flags; }

private:
    QString m_source, m_flags;
};

JSValue construct(JSContext *context, const char *className, int count, JSValueConst *arguments)
{
    const js::Owned global(context, JS_GetGlobalObject(context));
    const js::Owned constructor(context, JS_GetPropertyStr(context, global, className));
    return JS_CallConstructor(context, constructor, count, arguments);
}

// Calls the class or static method at `path` below the package java.
JSValue callJava(JSContext *context, std::vector<const char *> path,
                 const std::optional<QString> &argument = {})
{
    path.insert(path.begin(), {"Packages", "java"});
    js::Owned function(context, JS_GetGlobalObject(context));
    for (const char *name : path) {
        function = js::Owned(context, JS_GetPropertyStr(context, function, name));
        if (function.isException())
            return JS_EXCEPTION;
    }
    const js::Owned text(context, js::newString(context, argument.value_or(QString())));
    JSValueConst arguments[] = {text};
    return JS_Call(context, function, JS_UNDEFINED, argument ? 1 : 0, arguments);
}

// Returns the built-in equivalent of an object of the JVM, and any other value itself.
JSValue builtInCopy(JSContext *context, JSValueConst value)
{
    const RunControl *run = RunControl::current();
    return run && run->realm() ? run->realm()->jvm().builtInCopy(value)
                               : JS_DupValue(context, value);
}

JSValue nestedToScript(Host &host, const Value &value);

JSValue listToArray(Host &host, const ValueList &list)
{
    JSContext *context = host.context();
    js::Owned array(context, JS_NewArray(context));
    uint32_t i = 0;
    for (const Value &item : list)
        JS_DefinePropertyValueUint32(context, array, i++, nestedToScript(host, item),
                                     JS_PROP_C_W_E);
    return array.release();
}

JSValue plainObjectOf(Host &host, const Value &members)
{
    JSContext *context = host.context();
    js::Owned object(context, JS_NewObject(context));
    for (const auto &[key, item] : **members.get<std::shared_ptr<const ValueObject>>()) {
        const QByteArray name = key.toUtf8();
        const js::OwnedAtom atom(context, JS_NewAtomLen(context, name.data(), size_t(name.size())));
        JS_DefinePropertyValue(context, object, atom, nestedToScript(host, item), JS_PROP_C_W_E);
    }
    return object.release();
}

JSValue scriptObjectToScript(Host &host, const ScriptObject &object)
{
    JSContext *context = host.context();
    if (const auto *stored = dynamic_cast<const StoredObject *>(&object))
        return valueToScript(host, stored->data());
    if (const auto *date = dynamic_cast<const ScriptDate *>(&object))
        return JS_NewDate(context, date->time());
    if (const auto *pattern = dynamic_cast<const PatternObject *>(&object)) {
        const js::Owned source(context, js::newString(context, pattern->source()));
        const js::Owned flags(context, js::newString(context, pattern->flags()));
        JSValueConst arguments[] = {source, flags};
        return construct(context, "RegExp", 2, arguments);
    }
    if (dynamic_cast<const DecimalValue *>(&object))
        return callJava(context, {"math", "BigDecimal"}, object.text());
    if (const auto *date = dynamic_cast<const SqlDateValue *>(&object)) {
        const js::Owned literal(context, js::newString(context, date->literal()));
        JSValueConst arguments[] = {literal};
        return JS_Call(context, host.helper(HostHelper::JavaDate), JS_UNDEFINED, 1, arguments);
    }
    if (const auto *array = dynamic_cast<const ScriptArray *>(&object))
        return listToArray(host, *array->items().list());
    if (const auto *record = dynamic_cast<const ScriptRecord *>(&object))
        return plainObjectOf(host, record->members());

    if (const auto *map = dynamic_cast<const MultiMap *>(&object)) {
        const js::Owned entries(context, nestedToScript(host, map->entries()));
        if (entries.isException())
            return JS_EXCEPTION;
        JSValueConst arguments[] = {entries};
        const bool isHeaders = map->kind() == MultiMap::Kind::Headers;
        return construct(context, isHeaders ? "MessageHeaders" : "MessageParameters", 1, arguments);
    }

    const JSValue xml = e4x::xmlFromScriptObject(context, object);
    if (!JS_IsUndefined(xml))
        return xml;
    return newJavaBox(context, JavaKind::String, js::newString(context, object.text()));
}

// Strings and numbers inside containers are not boxed.
JSValue nestedToScript(Host &host, const Value &value)
{
    JSContext *context = host.context();
    if (const auto *v = value.get<bool>())
        return JS_NewBool(context, *v);
    if (const auto *v = value.get<double>())
        return JS_NewFloat64(context, *v);
    if (const auto *v = value.get<QString>())
        return js::newString(context, *v);
    if (const ValueList *list = value.list())
        return listToArray(host, *list);
    if (value.get<std::shared_ptr<const ValueObject>>())
        return plainObjectOf(host, value);
    return valueToScript(host, value);
}

class FromScript
{
public:
    explicit FromScript(Host &host) : m_host(host), m_context(host.context()) {}

    std::optional<Value> convert(JSValueConst value, int depth)
    {
        if (++m_values > maxValues) {
            JS_ThrowRangeError(m_context, "the value is too large for a map");
            return std::nullopt;
        }
        const int before = m_values;
        std::optional<Value> result = convertByTag(value, depth);
        // The parts of a container have been charged already.
        Budget::charge(result && m_values == before ? result->memoryUse() : qint64(sizeof(Value)));
        return result;
    }

private:
    std::optional<Value> convertByTag(JSValueConst value, int depth)
    {
        switch (JS_VALUE_GET_NORM_TAG(value)) {
        case JS_TAG_NULL: return Value();
        case JS_TAG_UNDEFINED: return Value(u"undefined"_s);
        case JS_TAG_BOOL: return Value(bool(JS_VALUE_GET_BOOL(value)));
        case JS_TAG_INT: return Value(double(JS_VALUE_GET_INT(value)));
        case JS_TAG_FLOAT64: return Value(JS_VALUE_GET_FLOAT64(value));
        case JS_TAG_OBJECT: return convertObject(value, depth);
        default: return text(value);
        }
    }

    std::optional<Value> text(JSValueConst value)
    {
        QString result;
        if (!js::toQString(m_context, value, result))
            return std::nullopt;

        // A live object may have brought kept bytes from an earlier message. They end here.
        if (result.contains(QChar::ReplacementCharacter) && JS_IsString(value)) {
            QByteArray exact;
            if (!js::toUtf8(m_context, value, exact))
                return std::nullopt;
            if (hasKeptBytes(exact))
                reportLostBytes(m_context);
        }
        return Value(result);
    }

    std::optional<Value> convertObject(JSValueConst value, int depth)
    {
        JavaKind kind;
        JSValueConst primitive;
        if (javaBox(value, kind, primitive))
            return convertBox(kind, primitive);
        if (const Response *response = currentResponseOf(m_context, value))
            return Value(*response);
        if (e4x::isXmlValue(value))
            return Value(e4x::xmlToScriptObject(m_context, value));
        if (depth >= maxDepth || JS_IsFunction(m_context, value) || statusOf(value))
            return text(value);

        void *const object = JS_VALUE_GET_PTR(value);
        const js::Owned builtIn(m_context, builtInCopy(m_context, value));
        value = builtIn;
        const int isArray = builtIn.isException() ? -1 : JS_IsArray(m_context, value);
        if (isArray < 0)
            return std::nullopt;
        if (std::find(m_path.begin(), m_path.end(), object) != m_path.end())
            return Value(u"[object Object]"_s); // A cycle.

        m_path.push_back(object);
        std::optional<Value> result = isArray ? convertArray(value, depth)
                                              : convertSpecial(value, depth);
        if (!result && !isArray && !JS_HasException(m_context))
            result = convertPlain(value, depth);
        m_path.pop_back();
        return result;
    }

    std::optional<Value> convertBox(JavaKind kind, JSValueConst primitive)
    {
        double number = 0;
        switch (kind) {
        case JavaKind::String: return text(primitive);
        case JavaKind::Boolean: return Value(bool(JS_VALUE_GET_BOOL(primitive)));
        case JavaKind::Double:
        case JavaKind::Integer:
        case JavaKind::Long:
            JS_ToFloat64(m_context, &number, primitive);
            if (kind == JavaKind::Integer)
                return Value(qint32(number));
            return kind == JavaKind::Long ? Value(qint64(number)) : Value(number);
        }
        return Value();
    }

    // Converts dates, regular expressions and Java maps. Primitive wrappers and errors become text.
    std::optional<Value> convertSpecial(JSValueConst value, int depth)
    {
        const QString kind = kindOf(value);
        if (kind == QLatin1String("Date"))
            return convertDate(value);
        if (kind == QLatin1String("RegExp"))
            return convertPattern(value);
        if (kind == QLatin1String("Text"))
            return text(value);
        if (kind == QLatin1String("Decimal"))
            return convertText(value, DecimalValue::of);
        if (kind == QLatin1String("SqlDate")) {
            const js::OwnedAtom method(m_context, "literal_");
            const js::Owned literal(m_context, JS_Invoke(m_context, value, method, 0, nullptr));
            return literal.isException() ? std::nullopt : convertText(literal, SqlDateValue::of);
        }
        if (kind == QLatin1String("JavaMap"))
            return convertJavaMap(value);
        if (kind == QLatin1String("Headers"))
            return convertMultiMap(value, MultiMap::Kind::Headers);
        if (kind == QLatin1String("Parameters"))
            return convertMultiMap(value, MultiMap::Kind::Parameters);
        if (kind == QLatin1String("JavaBytes"))
            return convertBytes(value, depth);
        if (kind == QLatin1String("JavaArray"))
            return convertArray(value, depth);
        if (kind == QLatin1String("JavaSet")) {
            const js::OwnedAtom toArray(m_context, "toArray");
            const js::Owned items(m_context, JS_Invoke(m_context, value, toArray, 0, nullptr));
            return items.isException() ? std::nullopt
                                       : convertArray(items, std::max(depth, 1)); // a list
        }

        if (kind == QLatin1String("JavaDate")) {
            JSValueConst arguments[] = {value};
            const js::Owned inner(
                m_context,
                JS_Call(m_context, m_host.helper(HostHelper::Unwrap), JS_UNDEFINED, 1, arguments));
            double time = 0;
            if (inner.isException() || JS_ToFloat64(m_context, &time, inner) < 0)
                return std::nullopt;
            return Value(DateValue{Timestamp(time)});
        }
        return std::nullopt;
    }

    std::optional<Value> convertText(JSValueConst value, Value (*make)(QString))
    {
        const std::optional<Value> printed = text(value);
        return printed ? std::optional(make(printed->toText())) : std::nullopt;
    }

    std::optional<Value> convertJavaMap(JSValueConst value)
    {
        const js::OwnedAtom flat(m_context, "flat");
        // A flat array of alternating keys and values.
        const js::Owned entries(m_context, JS_Invoke(m_context, value, flat, 0, nullptr));
        const std::optional<Value> list = entries.isException() ? std::nullopt
                                                                : convertArray(entries, 1);
        if (!list)
            return std::nullopt;
        ValueObject object;
        for (size_t i = 0; i + 1 < list->list()->size(); i += 2)
            object.emplace_back((*list->list())[i].toText(), (*list->list())[i + 1]);
        return Value(std::move(object));
    }

    std::optional<Value> convertMultiMap(JSValueConst value, MultiMap::Kind kind)
    {
        const std::optional<Value> entries = convertJavaMap(value);
        return entries ? std::optional(MultiMap::fromEntries(kind, *entries)) : std::nullopt;
    }

    std::optional<Value> convertDate(JSValueConst value)
    {
        double time = 0;
        if (JS_ToFloat64(m_context, &time, value) < 0)
            return std::nullopt;
        QString iso = u"Invalid Date"_s;
        if (!std::isnan(time)) {
            const js::OwnedAtom toIso(m_context, "toISOString");
            const js::Owned isoText(m_context, JS_Invoke(m_context, value, toIso, 0, nullptr));
            if (isoText.isException() || !js::toQString(m_context, isoText, iso))
                return std::nullopt;
        }
        return Value(std::shared_ptr<const ScriptObject>(std::make_shared<ScriptDate>(time, iso)));
    }

    std::optional<Value> convertPattern(JSValueConst value)
    {
        QString source, flags;
        const js::Owned sourceText(m_context, JS_GetPropertyStr(m_context, value, "source"));
        const js::Owned flagsText(m_context, JS_GetPropertyStr(m_context, value, "flags"));
        if (!js::toQString(m_context, sourceText, source)
            || !js::toQString(m_context, flagsText, flags))
            return std::nullopt;
        return Value(
            std::shared_ptr<const ScriptObject>(std::make_shared<PatternObject>(source, flags)));
    }

    std::optional<Value> convertArray(JSValueConst value, int depth)
    {
        const js::Owned lengthValue(m_context, JS_GetPropertyStr(m_context, value, "length"));
        int64_t length = 0;
        if (lengthValue.isException() || JS_ToInt64(m_context, &length, lengthValue) < 0)
            return std::nullopt;

        // Holes count too: a[1e9] = 1 creates an array of that length.
        if (length > maxValues - m_values) {
            JS_ThrowRangeError(m_context, "the value is too large for a map");
            return std::nullopt;
        }

        ValueList list;
        for (int64_t i = 0; i < length; ++i) {
            const js::Owned item(m_context, JS_GetPropertyUint32(m_context, value, uint32_t(i)));
            if (item.isException())
                return std::nullopt;
            if (JS_IsUndefined(item) || JS_IsFunction(m_context, item)) {
                ++m_values;
                list.emplace_back(); // Null, as in JSON.
                continue;
            }
            std::optional<Value> converted = convert(item, depth + 1);
            if (!converted)
                return std::nullopt;
            list.push_back(std::move(*converted));
        }

        // A nested array becomes part of its parent's JSON. At the top level, arrays and Java lists
        // differ.
        const QString kind = depth > 0 ? QString() : kindOf(value);
        if (depth > 0 || kind == QLatin1String("JavaList"))
            return Value(std::move(list));

        return Value(std::shared_ptr<const ScriptObject>(
            std::make_shared<ScriptArray>(std::move(list), wholeNumbers())));
    }

    // Nested byte arrays become lists of numbers, as in JSON.
    Value convertBytes(JSValueConst value, int depth)
    {
        const QByteArray bytes = bytesFromScript(m_context, value).value_or(QByteArray());
        if (depth == 0)
            return bytes;
        const Budget::Scope scope;
        Budget::charge(bytes.size() * qint64(sizeof(Value)));
        ValueList numbers;
        for (const char byte : bytes)
            numbers.emplace_back(double(qint8(byte)));
        return numbers;
    }

    // Asks runtime.js to classify an object. Returns an empty string if that throws.
    QString kindOf(JSValueConst value)
    {
        JSValueConst arguments[] = {value};
        const js::Owned kindName(
            m_context,
            JS_Call(m_context, m_host.helper(HostHelper::KindOf), JS_UNDEFINED, 1, arguments));
        QString kind;
        return !kindName.isException() && js::toQString(m_context, kindName, kind) ? kind
                                                                                   : QString();
    }

    std::optional<Value> convertPlain(JSValueConst value, int depth)
    {
        JSPropertyEnum *names = nullptr;
        uint32_t count = 0;
        if (JS_GetOwnPropertyNames(m_context, &names, &count, value,
                                   JS_GPN_STRING_MASK | JS_GPN_ENUM_ONLY)
            < 0)
            return std::nullopt;

        const auto freeNames = qScopeGuard([&] {
            for (uint32_t i = 0; i < count; ++i)
                JS_FreeAtom(m_context, names[i].atom);
            js_free(m_context, names);
        });

        ValueObject object;
        for (uint32_t i = 0; i < count; ++i) {
            const js::Owned item(m_context, JS_GetProperty(m_context, value, names[i].atom));
            if (item.isException())
                return std::nullopt;
            if (JS_IsUndefined(item) || JS_IsFunction(m_context, item))
                continue;
            std::optional<Value> converted = convert(item, depth + 1);
            if (!converted)
                return std::nullopt;
            object.emplace_back(js::atomText(m_context, names[i].atom), std::move(*converted));
            Budget::charge(2 * object.back().first.size());
        }

        if (depth > 0)
            return Value(std::move(object)); // Part of its parent's JSON.
        return Value(std::shared_ptr<const ScriptObject>(
            std::make_shared<ScriptRecord>(std::move(object), wholeNumbers())));
    }

    WholeNumbers wholeNumbers() const
    {
        const HostRun *run = m_host.run();
        return run && run->hasReadJson ? WholeNumbers::Integers : WholeNumbers::Doubles;
    }

    Host &m_host;
    JSContext *m_context;
    std::vector<void *> m_path; // The ancestors of the current object.
    int m_values = 0;
};

struct ToScript
{
    Host &host;
    JSContext *context = host.context();

    JSValue operator()(std::monostate) const { return JS_NULL; }
    JSValue operator()(bool v) const
    {
        return newJavaBox(context, JavaKind::Boolean, JS_NewBool(context, v));
    }
    JSValue operator()(qint32 v) const
    {
        return newJavaBox(context, JavaKind::Integer, JS_NewInt32(context, v));
    }
    JSValue operator()(qint64 v) const
    {
        return newJavaBox(context, JavaKind::Long, JS_NewInt64(context, v));
    }
    JSValue operator()(double v) const
    {
        return newJavaBox(context, JavaKind::Double, JS_NewFloat64(context, v));
    }
    JSValue operator()(const QString &v) const
    {
        return newJavaBox(context, JavaKind::String, js::newString(context, v));
    }
    JSValue operator()(const QByteArray &v) const { return bytesToScript(host, v); }
    JSValue operator()(DateValue v) const
    {
        const js::Owned time(context, JS_NewFloat64(context, double(v.time)));
        JSValueConst arguments[] = {time};
        return JS_Call(context, host.helper(HostHelper::JavaDate), JS_UNDEFINED, 1, arguments);
    }
    JSValue operator()(const std::shared_ptr<const Response> &v) const
    {
        return newResponseObject(context, *v);
    }
    JSValue operator()(const std::shared_ptr<const ValueList> &v) const
    {
        const js::Owned array(context, listToArray(host, *v));
        JSValueConst arguments[] = {array};
        return JS_Call(context, host.helper(HostHelper::JavaList), JS_UNDEFINED, 1, arguments);
    }
    JSValue operator()(const std::shared_ptr<const ValueObject> &v) const
    {
        js::Owned map(context, callJava(context, {"util", "LinkedHashMap"}));
        const js::OwnedAtom put(context, "put");
        for (auto entry = v->begin(); entry != v->end() && !map.isException(); ++entry) {
            const js::Owned key(context, js::newString(context, entry->first));
            const js::Owned item(context,
                                 entry->second.list() ? valueToScript(host, entry->second)
                                                      : nestedToScript(host, entry->second));
            JSValueConst arguments[] = {key, item};
            if (key.isException() || item.isException()
                || js::Owned(context, JS_Invoke(context, map, put, 2, arguments)).isException())
                return JS_EXCEPTION;
        }
        return map.release();
    }
    JSValue operator()(const std::shared_ptr<const ScriptObject> &v) const
    {
        return scriptObjectToScript(host, *v);
    }
};

} // namespace

std::optional<QByteArray> outgoingText(Host &host, JSValueConst value)
{
    JSContext *context = host.context();
    if (e4x::isXmlValue(value))
        return e4x::xmlToText(context, value);
    const js::Owned result(
        context, JS_Call(context, host.helper(HostHelper::Outgoing), JS_UNDEFINED, 1, &value));
    QByteArray text;
    return !result.isException() && js::toUtf8(context, result, text) ? std::optional(text)
                                                                      : std::nullopt;
}

JSValue bytesToScript(Host &host, const QByteArray &bytes)
{
    JSContext *context = host.context();
    const js::Owned buffer(
        context,
        JS_NewArrayBufferCopy(context, reinterpret_cast<const uint8_t *>(bytes.constData()),
                              size_t(bytes.size())));
    if (buffer.isException())
        return JS_EXCEPTION;
    JSValueConst arguments[] = {buffer};
    return JS_Call(context, host.helper(HostHelper::JavaBytes), JS_UNDEFINED, 1, arguments);
}

std::optional<QByteArray> bytesFromScript(JSContext *context, JSValueConst value)
{
    size_t offset = 0, length = 0, bufferSize = 0;
    const js::Owned array(context, builtInCopy(context, value));
    const js::Owned buffer(context,
                           JS_GetTypedArrayBuffer(context, array, &offset, &length, nullptr));
    const uint8_t *bytes = buffer.isException() ? nullptr
                                                : JS_GetArrayBuffer(context, &bufferSize, buffer);
    if (!bytes && JS_HasException(context)) {
        JS_FreeValue(context, JS_GetException(context)); // Not a byte[].
        return std::nullopt;
    }
    return QByteArray(reinterpret_cast<const char *>(bytes) + offset, qsizetype(length));
}

JSValue valueToScript(Host &host, const Value &value)
{
    return std::visit(ToScript{host}, value.variant());
}

std::optional<Value> valueFromScript(Host &host, JSValueConst value)
{
    try {
        const Budget::Scope scope;
        return FromScript(host).convert(value, 0);
    } catch (const std::bad_alloc &) {
        js::throwExhausted(host.context());
        return std::nullopt;
    }
}

std::optional<qint64> integerOfValue(const Value &value)
{
    if (const auto *v = value.get<qint32>())
        return *v;
    if (const auto *v = value.get<qint64>())
        return *v;
    if (const auto *v = value.get<double>())
        return qint64(*v);
    return std::nullopt;
}

bool isLiveInMap(JSValueConst value)
{
    JavaKind kind;
    JSValueConst primitive;
    return JS_IsObject(value) && !javaBox(value, kind, primitive);
}

} // namespace millrace
