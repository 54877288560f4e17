// SPDX-License-Identifier: GPL-3.0-or-later
// Exposes JavaRegex to java.lang.String and java.util.regex.
#include "engine/script/java/java_natives.h"
#include "engine/script/java/native_arguments.h"
#include "engine/text/java_regex.h"

namespace millrace {

namespace {

// Returns nullopt with a pending exception if the pattern is invalid.
std::optional<JavaRegex> regexArgument(JSContext *context, const NativeArguments &arguments,
                                       int index)
{
    const auto pattern = arguments.text(index);
    if (!pattern)
        return std::nullopt;
    const Result<JavaRegex> regex = JavaRegex::compile(*pattern);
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

// Matches the arguments (text, pattern, from, "find" | "start" | "whole"). Returns nullopt with a
// pending exception on failure.
std::optional<QRegularExpressionMatch> matchArguments(JSContext *context,
                                                      const NativeArguments &arguments)
{
    const auto text = arguments.text(0);
    const auto regex = text ? regexArgument(context, arguments, 1) : std::nullopt;
    const auto from = regex ? arguments.number(2) : std::nullopt;
    const auto mode = from ? arguments.utf8(3) : std::nullopt;
    if (!mode)
        return std::nullopt;
    using Anchor = JavaRegex::Anchor;
    const Anchor anchor = *mode == "find" ? Anchor::None
        : *mode == "start"                ? Anchor::Start
                                          : Anchor::Both;
    const Result<QRegularExpressionMatch> match = regex->match(*text, anchor, qsizetype(*from));
    if (match)
        return *match;
    throwRegexError(context, match.error());
    return std::nullopt;
}

// regexFind(text, pattern, from, mode): the [start, end] of each group, or null.
JSValue regexFind(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto match = matchArguments(context, NativeArguments(context, argc, argv));
    if (!match)
        return JS_EXCEPTION;
    if (!match->hasMatch())
        return JS_NULL;
    const JSValue groups = JS_NewArray(context);
    for (int i = 0; i <= match->regularExpression().captureCount(); ++i) {
        const JSValue group = js::newArray(context,
                                           {JS_NewInt64(context, match->capturedStart(i)),
                                            JS_NewInt64(context, match->capturedEnd(i))});
        JS_DefinePropertyValueUint32(context, groups, uint32_t(i), group, JS_PROP_C_W_E);
    }
    return groups;
}

// regexExpand(text, pattern, from, mode, replacement): the replacement for that match.
JSValue regexExpand(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto match = matchArguments(context, arguments);
    const auto replacement = match ? arguments.text(4) : std::nullopt;
    if (!replacement)
        return JS_EXCEPTION;
    const Result<QString> result = JavaRegex::expand(*replacement, *match);
    return result ? js::newString(context, *result) : throwRegexError(context, result.error());
}

// regexGroups(pattern): the number of capturing groups.
JSValue regexGroups(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto regex = regexArgument(context, NativeArguments(context, argc, argv), 0);
    return regex ? JS_NewInt32(context, regex->expression().captureCount()) : JS_EXCEPTION;
}

// regexGroup(pattern, name): the number of the named group, or -1.
JSValue regexGroup(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto regex = regexArgument(context, arguments, 0);
    const auto name = regex ? arguments.text(1) : std::nullopt;
    if (!name)
        return JS_EXCEPTION;
    return JS_NewInt64(context, regex->expression().namedCaptureGroups().indexOf(*name, 1));
}

} // namespace

void addRegexNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"regexMatches", regexMatches, 2},
                {"regexReplace", regexReplace, 4},
                {"regexSplit", regexSplit, 3},
                {"regexFind", regexFind, 4},
                {"regexExpand", regexExpand, 5},
                {"regexGroups", regexGroups, 1},
                {"regexGroup", regexGroup, 2}});
}

} // namespace millrace
