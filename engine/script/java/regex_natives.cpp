// SPDX-License-Identifier: GPL-3.0-or-later
// Exposes JavaRegex to java.lang.String.
#include "engine/script/host/native_arguments.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/text/java/java_regex_cache.h"

namespace millrace {

namespace {

// Returns nullopt with a pending exception if the pattern is invalid.
std::optional<JavaRegex> regexArgument(JSContext *context, const NativeArguments &arguments,
                                       int index)
{
    const auto pattern = arguments.text(index);
    if (!pattern)
        return std::nullopt;
    const Result<JavaRegex> regex = cachedJavaRegex(*pattern);
    if (regex)
        return *regex;
    throwJava(context, "java.util.regex.PatternSyntaxException",
              regex.error().message + u'\n' + *pattern);
    return std::nullopt;
}

JSValue throwRegexError(JSContext *context, const Error &error)
{
    return throwJava(context,
                     error.code == ErrorCode::NotFound ? "java.lang.IndexOutOfBoundsException"
                                                       : "java.lang.IllegalArgumentException",
                     error.message);
}

// regexMatches(text, pattern)
JSValue regexMatches(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto text = arguments.text(0);
    const auto regex = text ? regexArgument(context, arguments, 1) : std::nullopt;
    if (!regex)
        return JS_EXCEPTION;
    const Result<bool> result = regex->matches(*text);
    return result ? JS_NewBool(context, *result) : throwRegexError(context, result.error());
}

// regexReplace(text, pattern, replacement, all)
JSValue regexReplace(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto text = arguments.text(0);
    const auto regex = text ? regexArgument(context, arguments, 1) : std::nullopt;
    const auto replacement = regex ? arguments.text(2) : std::nullopt;
    if (!replacement)
        return JS_EXCEPTION;
    const auto scope = JS_ToBool(context, arguments.value(3)) ? JavaRegex::Replace::All
                                                              : JavaRegex::Replace::First;
    const Result<QString> result = regex->replace(*text, *replacement, scope);
    return result ? js::newString(context, *result) : throwRegexError(context, result.error());
}

// regexSplit(text, pattern, limit)
JSValue regexSplit(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto text = arguments.text(0);
    const auto regex = text ? regexArgument(context, arguments, 1) : std::nullopt;
    int32_t limit = 0;
    if (!regex || JS_ToInt32(context, &limit, arguments.value(2)) < 0)
        return JS_EXCEPTION;
    const Result<QStringList> parts = regex->split(*text, limit);
    if (!parts)
        return throwRegexError(context, parts.error());
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const QString &part : *parts)
        JS_DefinePropertyValueUint32(context, array, index++, js::newString(context, part),
                                     JS_PROP_C_W_E);
    return array;
}

} // namespace

void addRegexNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"regexMatches", regexMatches, 2},
                {"regexReplace", regexReplace, 4},
                {"regexSplit", regexSplit, 3}});
}

} // namespace millrace
