// SPDX-License-Identifier: GPL-3.0-or-later
// For each object, QuickJS's JSON.stringify() builds an array of keys, searches a stack that is an
// array too, and makes a new string for each key and value. Plain data needs none of that.
#include "engine/script/host/natives.h"
#include "engine/script/js/native_function.h"
#include "engine/script/native_guard.h"

#include <QScopeGuard>

#include <algorithm>
#include <cmath>
#include <span>
#include <string>
#include <unordered_map>

namespace millrace {

namespace {

// The data of the function that replaces JSON.stringify().
struct Stringifier
{
    enum Index { Standard, AnyObject, AnyArray, Count };
};

// Writes objects, arrays and primitives as JSON.stringify() does. It gives up on whatever could run
// a script's code, such as a getter, toJSON() or a proxy, so the standard function can start anew.
class PlainJsonWriter
{
public:
    PlainJsonWriter(JSContext *context, JSValueConst anyObject, JSValueConst anyArray)
        : m_context(context), m_objectClass(JS_GetClassID(anyObject)),
          m_arrayClass(JS_GetClassID(anyArray)),
          m_objectPrototype(context, JS_GetPrototype(context, anyObject)),
          m_arrayPrototype(context, JS_GetPrototype(context, anyArray)),
          m_toJson(context, "toJSON"), m_length(context, "length")
    {}

    // Returns undefined if it has given up.
    JSValue write(JSValueConst value)
    {
        const bool hasStandardPrototypes = lacksToJson(m_objectPrototype)
            && isPlain(m_arrayPrototype, m_objectPrototype);
        if (hasStandardPrototypes && append(value, 0))
            return js::newUtf8(m_context, QByteArrayView(m_text));
        return JS_HasException(m_context) ? JS_EXCEPTION : JS_UNDEFINED;
    }

private:
    // Beyond these, the standard function finds cycles and applies the limits of the script's heap.
    static constexpr int maxDepth = 32;
    static constexpr size_t maxSize = 16 << 20;

    bool lacksToJson(JSValueConst object) const
    {
        return JS_GetOwnProperty(m_context, nullptr, object, m_toJson) == 0;
    }

    bool isPlain(JSValueConst object, JSValueConst prototype) const
    {
        const js::Owned actual(m_context, JS_GetPrototype(m_context, object));
        return JS_SameValue(m_context, actual, prototype) != 0 && lacksToJson(object);
    }

    // Returns nothing for an accessor, or for a hole in an array.
    std::optional<js::Owned> ownValue(JSValueConst object, JSAtom key) const
    {
        JSPropertyDescriptor found;
        if (JS_GetOwnProperty(m_context, &found, object, key) != 1)
            return std::nullopt;
        JS_FreeValue(m_context, found.getter);
        JS_FreeValue(m_context, found.setter);
        js::Owned value(m_context, found.value);
        if ((found.flags & JS_PROP_GETSET) != 0)
            return std::nullopt;
        return value;
    }

    bool append(JSValueConst value, int depth)
    {
        Budget::spend(1);
        switch (JS_VALUE_GET_NORM_TAG(value)) {
        case JS_TAG_UNDEFINED:
        case JS_TAG_NULL: m_text += "null"; return true;
        case JS_TAG_BOOL: m_text += JS_VALUE_GET_BOOL(value) != 0 ? "true" : "false"; return true;
        case JS_TAG_INT: m_text += std::to_string(JS_VALUE_GET_INT(value)); return true;
        case JS_TAG_FLOAT64:
            return std::isfinite(JS_VALUE_GET_FLOAT64(value)) ? appendText(value)
                                                              : append(JS_NULL, depth);
        case JS_TAG_OBJECT: break;
        default: return JS_IsString(value) != 0 && appendString(value);
        }
        if (depth == maxDepth || m_text.size() > maxSize)
            return false;
        if (JS_GetClassID(value) == m_arrayClass)
            return isPlain(value, m_arrayPrototype) && appendArray(value, depth + 1);
        return JS_GetClassID(value) == m_objectClass && isPlain(value, m_objectPrototype)
            && appendObject(value, depth + 1);
    }

    bool appendText(JSValueConst primitive)
    {
        size_t length = 0;
        const char *const text = JS_ToCStringLen(m_context, &length, primitive);
        const auto freeText = qScopeGuard([&] { JS_FreeCString(m_context, text); });
        if (text == nullptr || m_text.size() + length > maxSize)
            return false;
        m_text.append(text, length);
        return true;
    }

    bool appendString(JSValueConst string)
    {
        const size_t start = m_text.size();
        m_text += '"';
        if (!appendText(string))
            return false;
        const auto mayNeedEscape = [](uchar c) {
            return c < ' ' || c == '"' || c == '\\' || c == 0xed; // 0xed starts each surrogate.
        };
        if (std::ranges::none_of(std::string_view(m_text).substr(start + 1), mayNeedEscape)) {
            m_text += '"';
            return true;
        }
        m_text.resize(start);
        const js::Owned quoted(m_context,
                               JS_JSONStringify(m_context, string, JS_UNDEFINED, JS_UNDEFINED));
        return !quoted.isException() && appendText(quoted);
    }

    bool appendKey(JSAtom key)
    {
        const size_t start = m_text.size();
        if (const auto known = m_keys.find(key); known != m_keys.end()) {
            m_text.append(m_text, known->second.first, known->second.second);
            return m_text.size() <= maxSize;
        }
        const js::Owned name(m_context, JS_AtomToString(m_context, key));
        if (name.isException() || !appendString(name))
            return false;
        m_text += ':';
        m_keys.try_emplace(key, start, m_text.size() - start);
        return true;
    }

    bool appendArray(JSValueConst array, int depth)
    {
        const js::Owned length(m_context, JS_GetProperty(m_context, array, m_length));
        if (JS_VALUE_GET_TAG(length.get()) != JS_TAG_INT)
            return false;
        m_text += '[';
        for (int i = 0; i < JS_VALUE_GET_INT(length.get()); ++i) {
            if (i > 0)
                m_text += ',';
            const js::OwnedAtom index(m_context, JS_NewAtomUInt32(m_context, uint32_t(i)));
            const std::optional<js::Owned> item = ownValue(array, index);
            if (!item || !append(*item, depth))
                return false;
        }
        m_text += ']';
        return true;
    }

    bool appendObject(JSValueConst object, int depth)
    {
        JSPropertyEnum *table = nullptr;
        uint32_t count = 0;
        if (JS_GetOwnPropertyNames(m_context, &table, &count, object,
                                   JS_GPN_STRING_MASK | JS_GPN_ENUM_ONLY)
            < 0)
            return false;
        const std::span keys(table, count);
        const auto freeKeys = qScopeGuard([&] {
            for (const JSPropertyEnum &key : keys)
                JS_FreeAtom(m_context, key.atom);
            js_free(m_context, table);
        });

        m_text += '{';
        const size_t start = m_text.size();
        for (const JSPropertyEnum &key : keys) {
            const std::optional<js::Owned> value = ownValue(object, key.atom);
            if (!value)
                return false;
            if (JS_IsUndefined(*value) != 0)
                continue;
            if (m_text.size() > start)
                m_text += ',';
            if (!appendKey(key.atom) || !append(*value, depth))
                return false;
        }
        m_text += '}';
        return true;
    }

    JSContext *const m_context;
    const JSClassID m_objectClass;
    const JSClassID m_arrayClass;
    const js::Owned m_objectPrototype;
    const js::Owned m_arrayPrototype;
    const js::OwnedAtom m_toJson;
    const js::OwnedAtom m_length;
    std::string m_text;
    // Where each key was first written, and its size. The objects keep the atoms alive.
    std::unordered_map<JSAtom, std::pair<size_t, size_t>> m_keys;
};

JSValue plainJsonOf(JSContext *context, JSValueConst value, JSValue *data)
{
    return PlainJsonWriter(context, data[Stringifier::AnyObject], data[Stringifier::AnyArray])
        .write(value);
}

// Not guarded as a whole, because the standard function may run the user's functions.
JSValue stringifyJson(JSContext *context, JSValueConst self, int argc, JSValueConst *argv, int,
                      JSValue *data)
{
    const auto isAbsent = [](JSValueConst value) {
        return JS_IsUndefined(value) != 0 || JS_IsNull(value) != 0;
    };
    if (JS_IsObject(argv[0]) != 0 && isAbsent(argv[1]) && isAbsent(argv[2])) {
        const JSValue result = js::guarded<plainJsonOf>(context, argv[0], data);
        if (JS_IsUndefined(result) == 0)
            return result;
    }
    return JS_Call(context, data[Stringifier::Standard], self, argc, argv);
}

// plainStringifier(standard, {}, []): a faster JSON.stringify().
JSValue plainStringifier(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const JSValue function = JS_NewCFunctionData(context, stringifyJson, 3, 0, Stringifier::Count,
                                                 argv);
    if (JS_IsException(function) == 0) {
        JS_DefinePropertyValueStr(context, function, "name", JS_NewString(context, "stringify"),
                                  JS_PROP_CONFIGURABLE);
    }
    return function;
}

} // namespace

void addJsonFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native, {{"plainStringifier", plainStringifier, Stringifier::Count}});
}

} // namespace millrace
