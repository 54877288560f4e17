// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/script_failure.h"

#include "engine/base/literals.h"
#include "engine/script/e4x/lexer.h"
#include "engine/script/near_miss.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/rhino_messages.h"
#include "engine/script/script_reference.h"

#include <QRegularExpression>

namespace millrace {

namespace {

QString property(JSContext *context, JSValueConst object, const char *name)
{
    const js::Owned value(context, JS_GetPropertyStr(context, object, name));
    QString text;
    if (value.isException() || JS_IsUndefined(value) || !js::toQString(context, value, text))
        JS_FreeValue(context, JS_GetException(context));
    return text;
}

const QRegularExpression &programFrame()
{
    static const QRegularExpression frame(
        u"\\(?\\b%1:(\\d+)(?::(\\d+))?\\)?"_s.arg(QLatin1String(programFileName)));
    return frame;
}

// Returns the position of the innermost frame that is in the user's code.
SourcePosition positionInStack(const QString &stack, const ScriptProgram &program)
{
    const QRegularExpressionMatch match = programFrame().match(stack);
    return program.positionOf(match.capturedView(1).toInt(), match.capturedView(2).toInt());
}

// Keeps the ends of a long expression, on one line.
QString shortened(const QString &expression)
{
    const QString text = expression.simplified();
    return text.size() <= 80 ? text : text.first(38) + u"..."_s + text.last(39);
}

// A call of something that is not a function.
struct FailedCall
{
    QString object; // As written in the script. Empty unless the call is object.name().
    QString name;
    qsizetype position = 0; // Of the name.

    QString message() const
    {
        return object.isEmpty() ? u"%1 is not a function."_s.arg(name)
                                : u"Cannot find function %1 in object %2."_s.arg(name, object);
    }
};

std::optional<FailedCall> failedCall(JSContext *context, JSValueConst error,
                                     const ScriptProgram &program)
{
    const QString message = property(context, error, "message");
    if (!message.contains(QLatin1String("function")))
        return std::nullopt;
    // An error from further in, as in list.map(undefined), is not about the script's call.
    const QString stack = property(context, error, "stack");
    const SourcePosition position = positionInStack(stack.section(u'\n', 0, 0), program);
    if (!position.map || !position.map->calls.contains(position.offset))
        return std::nullopt;
    const e4x::SourceMap &map = *position.map;
    const e4x::SourceMap::Callee callee = map.calls.value(position.offset);
    const FailedCall call{shortened(map.maskedText(callee.start, callee.objectEnd)),
                          shortened(map.maskedText(callee.nameStart, callee.end)),
                          callee.nameStart};
    if (call.name == property(context, error, "name")) // The script created the error here.
        return std::nullopt;
    // The second form is that of XML values, the third that of an error that was caught before.
    const bool matches = message == QLatin1String("not a function")
        || message == call.name + QLatin1String(" is not a function") || message == call.message();
    return matches ? std::optional(call) : std::nullopt;
}

// The `.name` or `[key]` at which a script failed.
struct FailedAccess
{
    QString key; // In quotes, or in brackets as written if it is not a literal.
    bool isCalled = false;
};

std::optional<FailedAccess> accessAt(const SourcePosition &position)
{
    if (!position.map)
        return std::nullopt;

    e4x::Lexer lexer(position.map->source);
    try {
        const e4x::Token open = lexer.next(position.offset);
        const e4x::Token key = lexer.next(open.end);
        e4x::Token last = key;
        if (!open.is("[") && !(open.is(".") && key.kind == e4x::TokenKind::Name))
            return std::nullopt;
        for (int depth = open.is("[") ? 1 + key.is("[") : 0; depth > 0;) {
            last = lexer.next(last.end);
            if (last.kind == e4x::TokenKind::End)
                return std::nullopt;
            depth += int(last.is("[")) - int(last.is("]"));
        }
        const bool isString = key.kind == e4x::TokenKind::String;
        const bool isLiteral = open.is(".")
            || ((isString || key.kind == e4x::TokenKind::Number)
                && lexer.next(key.end).start == last.start);
        return FailedAccess{
            isLiteral
                ? u'"' + position.map->maskedText(key.start + isString, key.end - isString) + u'"'
                : shortened(position.map->maskedText(open.start, last.end)),
            lexer.next(last.end).is("(")};
    } catch (const e4x::ScriptSyntaxError &) { // The key has a regular expression or XML.
        return std::nullopt;
    }
}

// Returns the message of `error`, in Rhino's words if it is about a missing variable, object or
// function.
QString explainedMessage(JSContext *context, JSValueConst error, const ScriptProgram &program)
{
    static const QRegularExpression variable(u"^'(.+)' is not defined$"_s);
    static const QRegularExpression access(
        u"^cannot (read|set) property (?:'(.*)' )?of (undefined|null|undefined or null)$"_s);
    if (const std::optional<FailedCall> call = failedCall(context, error, program))
        return call->message();

    QString message = property(context, error, "message");
    if (message == QLatin1String("value has no property")) // From a[key] += value.
        message = u"cannot read property of undefined or null"_s;
    if (const QRegularExpressionMatch match = variable.match(message); match.hasMatch())
        return u"\"%1\" is not defined."_s.arg(match.captured(1));

    const QRegularExpressionMatch match = access.match(message);
    if (!match.hasMatch())
        return message;

    const bool isRead = match.capturedView(1) == u"read";
    const QString frame = property(context, error, "stack").section(u'\n', 0, 0);
    // The position of an assignment is that of its value.
    FailedAccess failed = accessAt(isRead ? positionInStack(frame, program) : SourcePosition())
                              .value_or(FailedAccess());
    if (const QString key = u'"' + match.captured(2) + u'"'; match.hasCaptured(2))
        failed = {key, failed.isCalled && failed.key == key};
    const QString form = !isRead ? u"Cannot set property %1 of %2"_s
        : failed.isCalled        ? u"Cannot call method %1 of %2"_s
                                 : u"Cannot read property %1 from %2"_s;
    return form.arg(failed.key, match.captured(3)).simplified();
}

// Returns the flags of the own property "message", or nullopt if there is none.
std::optional<int> messageFlags(JSContext *context, JSValueConst error)
{
    JSPropertyDescriptor descriptor;
    if (JS_GetOwnProperty(context, &descriptor, error, js::OwnedAtom(context, "message")) != 1)
        return std::nullopt;
    for (const JSValue value : {descriptor.value, descriptor.getter, descriptor.setter})
        JS_FreeValue(context, value);
    return descriptor.flags;
}

// Returns whether `error` comes from the engine, and no script has caught or thrown it yet.
bool isUnseenError(JSContext *context, JSValueConst error)
{
    return JS_IsError(context, error)
        && !(messageFlags(context, error).value_or(JS_PROP_ENUMERABLE) & JS_PROP_ENUMERABLE);
}

void setErrorText(JSContext *context, JSValueConst error, const char *name, const QString &text)
{
    JS_DefinePropertyValueStr(context, error, name, js::newString(context, text), JS_PROP_C_W_E);
}

// Lists the properties, including inherited ones, of an object such as `java.lang.Math`. The list
// is empty unless `path` leads from a global variable to an object.
QStringList propertyNames(JSContext *context, const QString &path)
{
    js::Owned object(context, JS_GetGlobalObject(context));
    for (const QString &name : path.split(u'.', Qt::SkipEmptyParts)) {
        if (JS_IsObject(object))
            object = js::Owned(context, JS_GetPropertyStr(context, object, name.toUtf8().data()));
    }
    QStringList names;
    constexpr int maxPrototypes = 20; // A proxy can invent any number.
    for (int depth = 0; depth < maxPrototypes && JS_IsObject(object); ++depth) {
        JSPropertyEnum *own = nullptr;
        uint32_t count = 0;
        if (JS_GetOwnPropertyNames(context, &own, &count, object, JS_GPN_STRING_MASK) < 0)
            break;
        for (uint32_t i = 0; i < count; ++i)
            names << js::atomText(context, js::OwnedAtom(context, own[i].atom));
        js_free(context, own);
        object = js::Owned(context, JS_GetPrototype(context, object));
    }
    JS_FreeValue(context, JS_GetException(context));
    return names;
}

QStringList wordsIn(const e4x::SourceMap &map)
{
    static const QRegularExpression separator(u"[^\\w$]+"_s);
    return map.maskedText(0, map.source.size()).split(separator, Qt::SkipEmptyParts);
}

QString suggestedVariable(JSContext *context, const QString &name, const e4x::SourceMap &map)
{
    return nearMiss(name, propertyNames(context, {}) + wordsIn(map));
}

QString suggestedFunction(JSContext *context, const FailedCall &call, const e4x::SourceMap &map)
{
    if (call.object.isEmpty())
        return {}; // The variable exists, or there would have been a ReferenceError.
    QStringList names = propertyNames(context, call.object);
    const bool isKnown = !names.isEmpty();
    if (!isKnown) { // A local value is gone by now, so consider the common types.
        for (const ScriptMember &member : scriptMembers())
            names << member.name;
        for (const char *type : {"String", "Array", "Date", "Number"})
            names += propertyNames(context, QLatin1String(type) + u".prototype"_s);
    }
    if (names.contains(call.name))
        return {};
    return nearMiss(call.name, isKnown ? names : names + wordsIn(map));
}

// Shows the position, its line, and a caret below it. Of a long line only the nearby part is shown.
QString excerpt(const SourcePosition &position)
{
    constexpr qsizetype reach = 80; // Characters on each side.
    const QByteArray &source = position.map->source;
    const qsizetype start = QByteArrayView(source).first(position.offset).lastIndexOf('\n') + 1;
    const qsizetype newline = source.indexOf('\n', position.offset);
    QString before = position.map->maskedText(start, position.offset).right(reach);
    QString after = position.map->maskedText(position.offset, newline < 0 ? source.size() : newline)
                        .left(reach);
    for (QString *text : {&before, &after})
        text->replace(u'\t', u' ').replace(u'\r', u' ');
    while (before.startsWith(u' '))
        before.remove(0, 1);
    return u"    line %1, column %2:\n        "_s.arg(e4x::lineOf(source, position.offset))
               .arg(e4x::columnOf(source, position.offset))
        + (before + after).trimmed() + u'\n' + QString(8 + before.size(), u' ') + u'^';
}

// Maps program lines to script lines: "(script:12:5)" becomes "(step 2 'edit', line 3)". Frames
// that are not in the user's scripts are left out.
QString translatedStack(const QString &stack, const ScriptProgram &program,
                        SourceLocation &innermost)
{
    QStringList frames;
    for (QString frame : stack.split(u'\n')) {
        const QRegularExpressionMatch match = programFrame().match(frame);
        const SourceLocation location = program.locationOf(match.capturedView(1).toInt());
        if (!match.hasMatch() || location.line == 0)
            continue;
        if (innermost.line == 0)
            innermost = location;
        frames << frame.replace(match.capturedStart(), match.capturedLength(),
                                u"(%1)"_s.arg(location.toString()));
    }
    return frames.join(u'\n');
}

// The user does not see the step with the functions of a mapping table, so what those throw belongs
// to the row that has called them. See authoring/mapping/functions_step.cpp.
QString withoutMappingFunctions(const QString &stack, const ScriptProgram &program)
{
    QStringList frames = stack.split(u'\n');
    frames.removeIf([&program](const QString &frame) {
        return locationInStack(frame, program).name == u"Mapping functions";
    });
    return frames.join(u'\n');
}

// Adds the stack, the source line and a suggestion to the failure that `error` describes.
void describeError(JSContext *context, JSValueConst error, const ScriptProgram &program,
                   ScriptFailure &failure)
{
    static const QRegularExpression undefinedName(
        u"^ReferenceError: \"(.+)\" is not defined\\.$"_s);
    const QString stack = property(context, error, "stack");
    failure.stack = translatedStack(stack, program, failure.location);
    SourcePosition position = positionInStack(stack, program);
    if (!position.map)
        return;

    QString suggestion;
    if (const std::optional<FailedCall> call = failedCall(context, error, program)) {
        position.offset = call->position;
        failure.location.line = e4x::lineOf(position.map->source, position.offset);
        suggestion = suggestedFunction(context, *call, *position.map);
    } else if (const auto match = undefinedName.match(failure.message); match.hasMatch()) {
        suggestion = suggestedVariable(context, match.captured(1), *position.map);
    }

    if (!suggestion.isEmpty())
        failure.message += (failure.message.endsWith(u'.') ? u" "_s : u". "_s)
            + u"Did you mean %1?"_s.arg(suggestion);
    if (!position.isGenerated)
        failure.stack.prepend(excerpt(position) + u'\n');
}

} // namespace

SourceLocation locationInStack(const QString &stack, const ScriptProgram &program)
{
    return program.locationOf(programFrame().match(stack).capturedView(1).toInt());
}

QString currentStack(JSContext *context)
{
    const js::Owned stack(
        context,
        JS_Call(context, Host::of(context).helper(HostHelper::Stack), JS_UNDEFINED, 0, nullptr));
    QString text;
    if (stack.isException() || !js::toQString(context, stack, text))
        JS_FreeValue(context, JS_GetException(context));
    return text;
}

FrameOwner frameOwner(JSContext *context, int level)
{
    const js::OwnedAtom file(context, JS_GetScriptOrModuleName(context, level));
    if (file == JS_ATOM_NULL)
        return FrameOwner::Native;
    return js::atomText(context, file).endsWith(u".js") ? FrameOwner::Runtime : FrameOwner::User;
}

void explainError(JSContext *context, JSValueConst error, const ScriptProgram &program)
{
    if (!isUnseenError(context, error))
        return;
    setErrorText(context, error, "message",
                 rhinoMessage(explainedMessage(context, error, program)));
    const SourceLocation place = locationInStack(property(context, error, "stack"), program);
    setErrorText(context, error, "fileName", place.label());
    JS_DefinePropertyValueStr(context, error, "lineNumber", JS_NewInt32(context, place.line),
                              JS_PROP_C_W_E);
}

void noteThrownError(JSContext *context, JSValueConst error)
{
    if (isUnseenError(context, error))
        JS_DefineProperty(context, error, js::OwnedAtom(context, "message"), JS_UNDEFINED,
                          JS_UNDEFINED, JS_UNDEFINED, JS_PROP_HAS_ENUMERABLE | JS_PROP_ENUMERABLE);
}

ScriptFailure takeFailure(JSContext *context, const ScriptProgram &program)
{
    ScriptFailure failure;
    const js::Owned exception(context, JS_GetException(context));
    // Not rhinoMessage(), whose texts lack details such as the position in malformed XML.
    if (isUnseenError(context, exception))
        setErrorText(context, exception, "message", explainedMessage(context, exception, program));
    if (!js::toQString(context, exception, failure.message)) {
        JS_FreeValue(context, JS_GetException(context));
        failure.message = u"The script threw something that cannot be printed"_s;
    }

    if (JS_IsError(context, exception)) {
        describeError(context, exception, program, failure);
        if (failure.message == QLatin1String("InternalError: out of memory"))
            failure.kind = ScriptFailure::Kind::OutOfMemory;
        else if (property(context, exception, "name") == QLatin1String("SyntaxError"))
            failure.kind = ScriptFailure::Kind::SyntaxError;
    } else if (const HostRun *run = Host::of(context).run();
               run && run->thrown == ThrownValue(exception)) {
        const QString stack = withoutMappingFunctions(run->throwStack, program);
        translatedStack(stack, program, failure.location);
        if (const SourcePosition position = positionInStack(stack, program);
            position.map && !position.isGenerated && stack == run->throwStack)
            failure.stack = excerpt(position);
    }
    return failure;
}

QString ScriptFailure::text(const QString &type) const
{
    QString text = type + QLatin1String(" error");
    if (const QString source = where(); !source.isEmpty())
        text += QLatin1String("\nERROR SOURCE:\t") + source;
    text += QLatin1String("\nERROR MESSAGE:\t") + message;
    if (!stack.isEmpty())
        text += QLatin1Char('\n') + stack;
    return text;
}

} // namespace millrace
