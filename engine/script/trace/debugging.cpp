// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/debugging.h"

#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/run_control.h"
#include "engine/script/realm/script_failure.h"
#include "engine/script/trace/tracing.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace millrace {

namespace {

// Asks the Inspector of probes.js, which answers in JSON.
class InspectedScript final : public PausedScript
{
public:
    InspectedScript(Host &host, JSValueConst inspector, std::vector<DebugFrame> stack)
        : m_host(host), m_inspector(inspector), m_stack(std::move(stack))
    {}

    std::vector<DebugFrame> stack() override { return m_stack; }
    PreviewResult resultSoFar() override { return traceOf(m_host)->result(); }

    Result<DebugValue> evaluate(int frame, const QString &expression,
                                std::chrono::milliseconds timeout) override
    {
        if (frame < 0 || size_t(frame) >= m_stack.size())
            return Error{ErrorCode::NotFound, u"The call stack has no frame %1"_s.arg(frame)};
        ASSIGN_OR_RETURN(const auto answer, ask("evaluate", frame, expression, timeout));
        return valueOf(answer.array());
    }

    Result<std::vector<DebugValue>> children(int reference,
                                             std::chrono::milliseconds timeout) override
    {
        ASSIGN_OR_RETURN(const auto answer, ask("children", reference, {}, timeout));
        if (!answer.isArray())
            return Error{ErrorCode::NotFound, u"The value belongs to an earlier pause"_s};
        std::vector<DebugValue> values;
        for (const QJsonValue child : answer.array())
            values.push_back(valueOf(child.toArray()));
        return values;
    }

private:
    static DebugValue valueOf(const QJsonArray &fields)
    {
        return {fields[0].toString(), fields[1].toString(), shortenedToLine(fields[2].toString()),
                fields[3].toInt()};
    }

    Result<QJsonDocument> ask(const char *method, int number, const QString &text,
                              std::chrono::milliseconds timeout)
    {
        JSContext *context = m_host.context();
        RunControl::current()->restart(timeout);
        // Inspecting must not change how the run ends.
        const std::optional<ScriptFailure> unsupported = RunControl::current()->unsupportedCall();
        const js::Owned argument(context, js::newString(context, text));
        JSValueConst arguments[] = {JS_NewInt32(context, number), argument};
        const js::Owned answer(
            context, JS_Invoke(context, m_inspector, js::OwnedAtom(context, method), 2, arguments));
        RunControl::current()->setUnsupportedCall(unsupported);
        QByteArray json;
        if (!answer.isException() && js::toUtf8(context, answer, json))
            return QJsonDocument::fromJson(json);
        const ScriptFailure failure = takeFailure(context, ScriptProgram());
        if (!RunControl::current()->interruption())
            return Error{ErrorCode::Script, failure.message};
        e4x::resetE4xFailure(context);
        return Error{ErrorCode::Script, u"The expression needed too much time or memory"_s};
    }

    Host &m_host;
    const JSValueConst m_inspector;
    const std::vector<DebugFrame> m_stack;
};

ScriptDebugger *debuggerOf(const Host &host)
{
    return traceOf(host) && host.run() ? traceOf(host)->options().debugger : nullptr;
}

// runNumber(): differs between the runs that use the realm.
JSValue runNumber(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewInt64(context, qint64(Host::of(context).runNumber()));
}

JSValue newReference(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewInt32(context, traceOf(Host::of(context))->newReference());
}

// shouldPause(site, number of calls in progress in this realm)
JSValue shouldPause(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const Host &host = Host::of(context);
    const SiteTable::Site *site = siteOf(host, argv[0]);
    int32_t depth = 0;
    if (!site || !debuggerOf(host) || JS_ToInt32(context, &depth, argv[1]) < 0)
        return JS_FALSE;
    // A function of another realm, which a map handed out, starts a call stack of its own.
    constexpr int visitDepth = 1 << 20;
    const ReachedStatement statement{{runningConnector(host), site->location},
                                     site->previousLine,
                                     site->probe.kind == e4x::ProbeSite::Kind::DebuggerStatement,
                                     traceOf(host)->runCount(),
                                     host.isVisited() ? visitDepth + depth : depth};
    return JS_NewBool(context, debuggerOf(host)->shouldPause(statement));
}

// variablesAt(site): the names of the local and of the top-level variables, separated by spaces.
JSValue variablesAt(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const SiteTable::Site *site = siteOf(Host::of(context), argv[0]);
    const auto [local, topLevel] = site ? SiteTable::variablesAt(*site)
                                        : std::pair<QByteArrayList, QByteArrayList>();
    return js::newArray(
        context, {js::newUtf8(context, local.join(' ')), js::newUtf8(context, topLevel.join(' '))});
}

// pause(inspector, JSON of [function name, site, reference of its variables] for each frame)
JSValue pauseScript(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    Host &host = Host::of(context);
    QByteArray json;
    if (!js::toUtf8(context, argv[1], json))
        return JS_EXCEPTION;
    std::vector<DebugFrame> stack;
    for (const QJsonValue frame : QJsonDocument::fromJson(json).array()) {
        if (const SiteTable::Site *site = siteOf(host, JS_NewInt32(context, frame[1].toInt()))) {
            stack.push_back(
                {frame[0].toString(), {runningConnector(host), site->location}, frame[2].toInt()});
        }
    }
    if (stack.empty() || !debuggerOf(host))
        return JS_UNDEFINED;
    InspectedScript script(host, argv[0], std::move(stack));
    debuggerOf(host)->pause(script);
    RunControl::current()->restart();
    return host.shouldStop() ? throwInterrupted(context) : JS_UNDEFINED;
}

// Returns how many of the frames at `sites` were in progress at `thrown`. Those after them belong
// to calls that had returned earlier in the same statement.
int framesUpTo(const Host &host, const QJsonArray &sites, const SourceLocation &thrown)
{
    int count = int(sites.size());
    int nearestLine = 0;
    for (int at = 0; at < sites.size(); ++at) {
        const SiteTable::Site *site = traceOf(host)->sites().find(sites[at].toInt());
        const SourceLocation place = site ? site->location : SourceLocation();
        if (place.kind == thrown.kind && place.index == thrown.index && place.name == thrown.name
            && place.line <= thrown.line && place.line >= nearestLine) {
            nearestLine = place.line;
            count = at + 1;
        }
    }
    return count;
}

} // namespace

void pauseAtException(Host &host, const SourceLocation &thrown)
{
    if (!debuggerOf(host) || !debuggerOf(host)->shouldPauseAtException())
        return;
    JSContext *context = host.context();
    const js::Owned probe(context, host.global("__probe"));
    const js::Owned sites(
        context, JS_Invoke(context, probe, js::OwnedAtom(context, "frameSites"), 0, nullptr));
    if (QByteArray json; !sites.isException() && js::toUtf8(context, sites, json)) {
        JSValueConst count = JS_NewInt32(
            context, framesUpTo(host, QJsonDocument::fromJson(json).array(), thrown));
        JS_FreeValue(context,
                     JS_Invoke(context, probe, js::OwnedAtom(context, "pauseInFrames"), 1, &count));
    }
    // The run has failed already, and keeps that failure.
    JS_FreeValue(context, JS_GetException(context));
}

const SiteTable::Site *siteOf(const Host &host, JSValueConst number)
{
    if (!traceOf(host) || !host.run() || JS_VALUE_GET_TAG(number) != JS_TAG_INT)
        return nullptr;
    return traceOf(host)->sites().find(JS_VALUE_GET_INT(number));
}

void addDebuggerFunctions(JSContext *context, JSValueConst natives)
{
    addNatives(context, natives,
               {{"runNumber", runNumber, 0},
                {"newReference", newReference, 0},
                {"shouldPause", shouldPause, 2},
                {"variablesAt", variablesAt, 1},
                {"pause", pauseScript, 2}});
}

} // namespace millrace
