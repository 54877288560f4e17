// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Owning handles and string conversions for QuickJS values. Use only on the thread that holds the
/// runtime. The `new` functions return an owned value, or JS_EXCEPTION if memory runs out.

#include "engine/text/kept_bytes.h"

#include <QByteArray>
#include <QString>

#include <optional>
#include <utility>

#include <quickjs/quickjs.h>

namespace millrace::js {

/// Owns a JSValue and frees it on destruction. Move-only.
class Owned
{
public:
    Owned(JSContext *context, JSValue value) : m_context(context), m_value(value) {}
    Owned(Owned &&other) noexcept
        : m_context(other.m_context), m_value(std::exchange(other.m_value, JS_UNDEFINED))
    {}
    Owned &operator=(Owned &&other) noexcept
    {
        std::swap(m_context, other.m_context);
        std::swap(m_value, other.m_value);
        return *this;
    }
    Owned(const Owned &) = delete;
    Owned &operator=(const Owned &) = delete;
    ~Owned() { JS_FreeValue(m_context, m_value); }

    operator JSValue() const { return m_value; }
    JSValue get() const { return m_value; }
    JSValue release() { return std::exchange(m_value, JS_UNDEFINED); }
    bool isException() const { return JS_IsException(m_value); }

private:
    JSContext *m_context;
    JSValue m_value;
};

/// Owns a JSAtom and frees it on destruction.
class OwnedAtom
{
public:
    OwnedAtom(JSContext *context, const char *name)
        : m_context(context), m_atom(JS_NewAtom(context, name))
    {}
    OwnedAtom(JSContext *context, JSAtom atom) : m_context(context), m_atom(atom) {}
    OwnedAtom(const OwnedAtom &) = delete;
    OwnedAtom &operator=(const OwnedAtom &) = delete;
    ~OwnedAtom() { JS_FreeAtom(m_context, m_atom); }
    operator JSAtom() const { return m_atom; }

private:
    JSContext *m_context;
    JSAtom m_atom;
};

/// Creates the string for a `text` that has kept bytes, which is damage to the running script's
/// message. In the script of a destination, it throws instead.
JSValue newTextWithKeptBytes(JSContext *context, QByteArrayView text);

/// Creates the string for a long `text` quickly. Returns nothing if it cannot, as for one that is
/// not ASCII.
std::optional<JSValue> newLongAscii(JSContext *context, QByteArrayView text);

inline JSValue newUtf8(JSContext *context, QByteArrayView utf8)
{
    constexpr qsizetype longText = 2048;
    if (const auto string = utf8.size() >= longText ? newLongAscii(context, utf8) : std::nullopt)
        return *string;
    if (hasKeptBytes(utf8))
        return newTextWithKeptBytes(context, utf8);
    return JS_NewStringLen(context, utf8.data(), size_t(utf8.size()));
}
inline JSValue newString(JSContext *context, const QString &text)
{
    const QByteArray utf8 = text.toUtf8();
    return JS_NewStringLen(context, utf8.constData(), size_t(utf8.size()));
}

/// Creates an array and takes ownership of `items`.
inline JSValue newArray(JSContext *context, std::initializer_list<JSValue> items)
{
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const JSValue item : items)
        JS_DefinePropertyValueUint32(context, array, index++, item, JS_PROP_C_W_E);
    return array;
}

/// Stores `String(value)` in `text`. Returns false with a pending exception if the conversion
/// throws.
inline bool toUtf8(JSContext *context, JSValueConst value, QByteArray &text)
{
    size_t length = 0;
    const char *chars = JS_ToCStringLen(context, &length, value);
    if (!chars)
        return false;
    text = QByteArray(chars, qsizetype(length));
    JS_FreeCString(context, chars);
    return true;
}
/// Like toUtf8(), but produces a QString.
inline bool toQString(JSContext *context, JSValueConst value, QString &text)
{
    size_t length = 0;
    const char *chars = JS_ToCStringLen(context, &length, value);
    if (!chars)
        return false;
    text = QString::fromUtf8(chars, qsizetype(length));
    if (QByteArrayView(chars, qsizetype(length)).startsWith("\xEF\xBB\xBF")) // Qt has dropped it.
        text.prepend(QChar(QChar::ByteOrderMark));
    JS_FreeCString(context, chars);
    return true;
}
inline QString atomText(JSContext *context, JSAtom atom)
{
    const char *chars = JS_AtomToCString(context, atom);
    const QString text = QString::fromUtf8(chars);
    JS_FreeCString(context, chars);
    return text;
}

/// A property accessor. QuickJS passes `magic` so that one function can serve several properties.
using MagicGetter = JSValue (*)(JSContext *, JSValueConst self, int magic);
using MagicSetter = JSValue (*)(JSContext *, JSValueConst self, JSValueConst value, int magic);

inline JSValue newGetter(JSContext *context, MagicGetter function, const char *name, int magic)
{
    JSCFunctionType type;
    type.getter_magic = function;
    return JS_NewCFunction2(context, type.generic, name, 0, JS_CFUNC_getter_magic, magic);
}
inline JSValue newSetter(JSContext *context, MagicSetter function, const char *name, int magic)
{
    JSCFunctionType type;
    type.setter_magic = function;
    return JS_NewCFunction2(context, type.generic, name, 1, JS_CFUNC_setter_magic, magic);
}

} // namespace millrace::js
