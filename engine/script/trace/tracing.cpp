// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/tracing.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/e4x/xml_object.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/map_object.h"
#include "engine/script/realm/response_object.h"
#include "engine/script/realm/script_failure.h"
#include "engine/script/realm/script_program.h"
#include "engine/script/realm/values.h"
#include "engine/script/trace/debugging.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QScopeGuard>

#include <limits>

namespace millrace {

namespace {

constexpr qsizetype maxSnapshotBytes = 256 << 10;

QByteArray currentMessage(Host &host)
{
    const ConnectorMessage *message = host.run()->context->connectorMessage;
    if (message && message->raw && message->raw->data.size() > maxSnapshotBytes)
        return {};
    const js::Owned outbound(host.context(), host.global("tmp"));
    const js::Owned inbound(host.context(), host.global("msg"));
    std::optional<QByteArray> text;
    if (!outbound.isException() && !inbound.isException())
        text = outgoingText(host, JS_IsUndefined(outbound) ? inbound : outbound);
    return text && text->size() <= maxSnapshotBytes ? *text : QByteArray();
}

ScriptTrace::Snapshot takeSnapshot(Host &host)
{
    const Budget::Scope scope;
    traceOf(host)->beginInspection();
    const auto inspected = qScopeGuard([&host] { traceOf(host)->endInspection(); });
    storeLiveValues(host, LiveValues::Keep);
    const ScriptMaps &maps = host.run()->context->maps;
    const auto of = [](const ValueMap *map) { return map ? *map : ValueMap(); };
    const auto entriesOf = [](const SharedMap *map) { return map ? map->entries() : ValueMap(); };
    ScriptTrace::Snapshot snapshot{{{u"connectorMap"_s, of(maps.connector)},
                                    {u"channelMap"_s, of(maps.channel)},
                                    {u"responseMap"_s, of(maps.response)},
                                    {u"globalChannelMap"_s, entriesOf(maps.globalChannel)},
                                    {u"globalMap"_s, entriesOf(maps.global)}},
                                   currentMessage(host)};
    // A message that cannot be serialized now may be repaired by a later step.
    JS_FreeValue(host.context(), JS_GetException(host.context()));
    return snapshot;
}

void endElement(Host &host, ElementOutcome::Verdict verdict)
{
    if (ScriptTrace *trace = traceOf(host); trace && trace->isInElement())
        trace->endElement(verdict, takeSnapshot(host));
}

// beginElement(site)
JSValue beginElement(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    Host &host = Host::of(context);
    if (const SiteTable::Site *site = siteOf(host, argv[0]))
        traceOf(host)->beginElement({runningConnector(host), site->location}, takeSnapshot(host));
    return JS_UNDEFINED;
}

// reachStatement(site)
JSValue reachStatement(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    Host &host = Host::of(context);
    if (siteOf(host, argv[0]))
        traceOf(host)->reach(JS_VALUE_GET_INT(argv[0]));
    return JS_UNDEFINED;
}

// countValue(site): whether the value is wanted.
JSValue countValue(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    Host &host = Host::of(context);
    return JS_NewBool(
        context,
        siteOf(host, argv[0])
            && traceOf(host)->countValue(JS_VALUE_GET_INT(argv[0]), runningConnector(host)));
}

// addValue(site, text)
JSValue addValue(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    Host &host = Host::of(context);
    QString text;
    if (!js::toQString(context, argv[1], text))
        return JS_EXCEPTION;
    if (siteOf(host, argv[0]))
        traceOf(host)->addValue(JS_VALUE_GET_INT(argv[0]), runningConnector(host), text);
    return JS_UNDEFINED;
}

// wantsParts(site)
JSValue wantsParts(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    Host &host = Host::of(context);
    return JS_NewBool(
        context,
        siteOf(host, argv[0])
            && traceOf(host)->wantsParts(JS_VALUE_GET_INT(argv[0]), runningConnector(host)));
}

// setParts(site, json), where each item of the JSON array is [type, ...path].
JSValue setParts(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    Host &host = Host::of(context);
    QByteArray json;
    if (!js::toUtf8(context, argv[1], json))
        return JS_EXCEPTION;

    std::vector<ValuePart> parts;
    for (const QJsonValue item : QJsonDocument::fromJson(json).array()) {
        const QStringList texts = item.toVariant().toStringList();
        parts.push_back({texts.mid(1), texts.value(0)});
    }
    if (siteOf(host, argv[0]))
        traceOf(host)->setParts(JS_VALUE_GET_INT(argv[0]), runningConnector(host), parts);
    return JS_UNDEFINED;
}

// `site` is where the script caused the difference, if that is not the running line.
void traceDifference(Host &host, const Diagnostic &note, const SiteTable::Site *site = nullptr)
{
    ScriptTrace *trace = traceOf(host);
    const HostRun *run = host.run();
    if (!trace || !run || !run->program || !trace->countDifference(note))
        return;
    ScriptPosition position = site ? ScriptPosition{runningConnector(host), site->location}
                                   : currentPosition(host);
    if (position.location.line == 0) // The script's input or result is being converted.
        position.location = {run->program->locationOf(std::numeric_limits<int>::max()).context};
    trace->addDifference({note, position});
}

// noteDifferenceAt(site or undefined, code, ...arguments)
JSValue noteDifferenceAt(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    QStringList texts;
    for (int i = 1; i < argc; ++i) {
        if (!js::toQString(context, argv[i], texts.emplace_back()))
            return JS_EXCEPTION;
    }

    Host &host = Host::of(context);
    traceDifference(host, diagnosticNamed(texts.value(0).toUtf8(), texts.mid(1)),
                    JS_IsUndefined(argv[0]) ? nullptr : siteOf(host, argv[0]));
    return JS_UNDEFINED;
}

template<void (ScriptTrace::*method)()>
JSValue callTrace(JSContext *context, JSValueConst, int, JSValueConst *)
{
    if (ScriptTrace *trace = traceOf(Host::of(context)))
        (trace->*method)();
    return JS_UNDEFINED;
}

// isCalledByScript(): unlike isCalledByUser(), it is false for a call through a standard function.
JSValue isCalledByScript(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewBool(context, frameOwner(context, 1) == FrameOwner::User);
}

JSValue isXmlList(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    return JS_NewBool(context, e4x::listOf(argv[0]) != nullptr);
}

JSValue isSkippedResponse(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    return JS_NewBool(context, hasPlaceholderResponse(argv[0]));
}

} // namespace

bool installProbes(Host &host, JSValueConst files)
{
    JSContext *context = host.context();
    const js::Owned natives(context, JS_NewObject(context));
    addNatives(context, natives,
               {{"beginElement", beginElement, 1},
                {"reachStatement", reachStatement, 1},
                {"countValue", countValue, 1},
                {"addValue", addValue, 2},
                {"wantsParts", wantsParts, 1},
                {"setParts", setParts, 2},
                {"noteDifferenceAt", noteDifferenceAt, 2},
                {"beginInspection", callTrace<&ScriptTrace::beginInspection>, 0},
                {"endInspection", callTrace<&ScriptTrace::endInspection>, 0},
                {"isCalledByScript", isCalledByScript, 0},
                {"isXmlList", isXmlList, 1},
                {"isSkippedResponse", isSkippedResponse, 1}});
    addDebuggerFunctions(context, natives);
    JS_SetPropertyStr(context, natives, "files", JS_DupValue(context, files));
    e4x::setDifferenceObserver(context,
                               [&host](const Diagnostic &note) { traceDifference(host, note); });
    JSValueConst arguments[] = {natives};
    const js::Owned result(
        context, JS_Call(context, host.helper(HostHelper::Probes), JS_UNDEFINED, 1, arguments));
    return !result.isException();
}

MetaDataId runningConnector(const Host &host)
{
    const ConnectorMessage *message = host.run() ? host.run()->context->connectorMessage : nullptr;
    return message ? message->metaDataId : sourceMetaDataId;
}

ScriptPosition currentPosition(Host &host)
{
    const HostRun *run = host.run();
    const QString text = currentStack(host.context());
    return {runningConnector(host),
            run && run->program ? locationInStack(text, *run->program) : SourceLocation()};
}

bool traceLogEntry(Host &host, LogLevel level, const QString &text)
{
    ScriptTrace *trace = traceOf(host);
    if (trace)
        trace->addLogEntry({level, text, currentPosition(host)});
    return trace != nullptr;
}

void traceBlockedCall(Host &host, SideEffect kind, const QString &target)
{
    if (ScriptTrace *trace = traceOf(host))
        trace->addBlockedCall({kind, target, currentPosition(host)});
}

void traceVerdict(Host &host, bool isAccepted)
{
    using Verdict = ElementOutcome::Verdict;
    endElement(host, isAccepted ? Verdict::Accepted : Verdict::Rejected);
}

void traceEnd(Host &host, ScriptFailure *failure)
{
    ScriptTrace *trace = traceOf(host);
    if (!trace)
        return;
    using Verdict = ElementOutcome::Verdict;
    if (failure && failure->kind != ScriptFailure::Kind::Threw)
        trace->endElement(Verdict::Failed, {}); // The realm cannot run anything more.
    else
        endElement(host, failure ? Verdict::Failed : Verdict::Completed);
    trace->countRun();
    if (!failure)
        return;
    if (failure->kind == ScriptFailure::Kind::TimedOut && !trace->options().timeoutError.isEmpty())
        failure->message = trace->options().timeoutError;
    trace->addError({failure->message, {runningConnector(host), failure->location}});
    if (failure->kind == ScriptFailure::Kind::Threw)
        pauseAtException(host, failure->location);
}

} // namespace millrace
