// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/script_failure.h"

#include "engine/base/literals.h"
#include "engine/script/host/host.h"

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

// Maps program lines to script lines: "(script:12:5)" becomes "(step 2 'edit', line 3)".
QString translatedStack(const QString &stack, const ScriptProgram &program,
                        SourceLocation &innermost)
{
    static const QRegularExpression frame(
        u"\\(?\\b%1:(\\d+)(?::\\d+)?\\)?"_s.arg(QLatin1String(programFileName)));
    QString result;
    qsizetype done = 0;
    auto matches = frame.globalMatch(stack);
    while (matches.hasNext()) {
        const QRegularExpressionMatch match = matches.next();
        const SourceLocation location = program.locationOf(match.capturedView(1).toInt());
        if (innermost.line == 0)
            innermost = location;
        result += QStringView(stack).mid(done, match.capturedStart() - done);
        result += location.line == 0 ? u"(engine)"_s : u"(%1)"_s.arg(location.toString());
        done = match.capturedEnd();
    }
    result += QStringView(stack).mid(done);
    while (result.endsWith(QLatin1Char('\n')))
        result.chop(1);
    return result;
}

} // namespace

ScriptFailure takeFailure(JSContext *context, const ScriptProgram &program)
{
    ScriptFailure failure;
    const js::Owned exception(context, JS_GetException(context));
    if (!js::toQString(context, exception, failure.message)) {
        JS_FreeValue(context, JS_GetException(context));
        failure.message = u"The script threw something that cannot be printed"_s;
    }
    if (JS_IsError(context, exception)) {
        failure.stack = translatedStack(property(context, exception, "stack"), program,
                                        failure.location);
        if (failure.message == QLatin1String("InternalError: out of memory"))
            failure.kind = ScriptFailure::Kind::OutOfMemory;
        else if (property(context, exception, "name") == QLatin1String("SyntaxError"))
            failure.kind = ScriptFailure::Kind::SyntaxError;
    } else if (const HostRun *run = Host::of(context).run();
               run && run->thrown == ThrownValue(exception)) {
        translatedStack(run->throwStack, program, failure.location);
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
