// SPDX-License-Identifier: GPL-3.0-or-later
// For a global replace, QuickJS starts its backtracking matcher at every character, and builds an
// array with properties for every match. Most such patterns, as in /&/g or /\r\n/g, are plain text
// and need neither.
#include "engine/script/host/natives.h"
#include "engine/script/js/native_function.h"
#include "engine/script/native_guard.h"

#include <QScopeGuard>

#include <cstring>

namespace millrace {

namespace {

// The data of the function that replaces RegExp.prototype[Symbol.replace].
struct Replacer
{
    enum Index { Standard, Exec, Prototype, Count };
};

// Beyond this, the standard function applies the limits of the script's heap.
constexpr qsizetype maxLiteralResult = 16 << 20;

// Returns the ASCII text that the source of a pattern stands for, or nothing if it has operators.
std::optional<QByteArray> literalOfPattern(QByteArrayView source)
{
    constexpr QByteArrayView operators("^$.*+?()[]{}|");
    constexpr QByteArrayView controlLetters("fnrtv"), controls("\f\n\r\t\v");
    QByteArray literal;
    for (qsizetype i = 0; i < source.size(); ++i) {
        const bool isEscaped = source[i] == '\\' && i + 1 < source.size();
        const char c = source[isEscaped ? ++i : i];
        if (uchar(c) >= 0x80 || (!isEscaped && operators.contains(c)))
            return std::nullopt;
        if (isEscaped && controlLetters.contains(c))
            literal += controls[controlLetters.indexOf(c)];
        else if (isEscaped && QChar::isLetterOrNumber(uchar(c)))
            return std::nullopt;
        else
            literal += c;
    }
    return literal.isEmpty() ? std::nullopt : std::optional(literal);
}

// Returns undefined if the standard function has to do the work.
JSValue replacedLiteral(JSContext *context, JSValueConst pattern, JSValueConst *argv, JSValue *data)
{
    const auto property = [&](const char *name) {
        return js::Owned(context, JS_GetPropertyStr(context, pattern, name));
    };
    const js::Owned prototype(context, JS_GetPrototype(context, pattern));
    if (!JS_SameValue(context, prototype, data[Replacer::Prototype]))
        return prototype.isException() ? JS_EXCEPTION : JS_UNDEFINED;
    QByteArray source, replacement, flags;
    if (const js::Owned value = property("source");
        value.isException() || !js::toUtf8(context, value, source))
        return JS_EXCEPTION;
    const std::optional<QByteArray> literal = literalOfPattern(source);
    if (!literal)
        return JS_UNDEFINED;
    if (const js::Owned value = property("flags"); value.isException()
        || !js::toUtf8(context, value, flags) || !js::toUtf8(context, argv[1], replacement))
        return JS_EXCEPTION;
    if ((flags != "g" && flags != "gm") || replacement.contains('$'))
        return JS_UNDEFINED;
    // RegExp.$1 and its like depend on another exec().
    if (const js::Owned exec = property("exec"); !JS_SameValue(context, exec, data[Replacer::Exec]))
        return exec.isException() ? JS_EXCEPTION : JS_UNDEFINED;
    if (JS_SetPropertyStr(context, pattern, "lastIndex", JS_NewInt32(context, 0)) < 0)
        return JS_EXCEPTION;

    size_t length = 0;
    const char *const text = JS_ToCStringLen(context, &length, argv[0]);
    if (!text)
        return JS_EXCEPTION;
    const auto freeText = qScopeGuard([&] { JS_FreeCString(context, text); });
    Budget::spend(qint64(length / 16));
    const char *rest = text, *const end = text + length;
    std::string result;
    while (const auto *found = static_cast<const char *>(
               memmem(rest, size_t(end - rest), literal->constData(), size_t(literal->size())))) {
        if (qsizetype(result.size() + length) + replacement.size() > maxLiteralResult)
            return JS_UNDEFINED;
        result.append(rest, found).append(replacement.constData(), size_t(replacement.size()));
        rest = found + literal->size();
    }
    if (rest == text)
        return JS_DupValue(context, argv[0]);
    result.append(rest, end);
    return JS_NewStringLen(context, result.data(), result.size());
}

// Not guarded as a whole, because the standard function may run the user's functions.
JSValue replacePattern(JSContext *context, JSValueConst self, int argc, JSValueConst *argv, int,
                       JSValue *data)
{
    if (JS_IsObject(self) && JS_IsString(argv[0]) && JS_IsString(argv[1])) {
        const JSValue result = js::guarded<replacedLiteral>(context, self, argv, data);
        if (!JS_IsUndefined(result))
            return result;
    }
    return JS_Call(context, data[Replacer::Standard], self, argc, argv);
}

// literalReplacer(standard, exec, prototype): a faster RegExp.prototype[Symbol.replace].
JSValue literalReplacer(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    return JS_NewCFunctionData(context, replacePattern, 2, 0, Replacer::Count, argv);
}

} // namespace

void addReplaceFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native, {{"literalReplacer", literalReplacer, Replacer::Count}});
}

} // namespace millrace
