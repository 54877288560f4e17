// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/natives.h"

#include "engine/base/log.h"
#include "engine/base/wall_clock.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/host/access.h"
#include "engine/script/host/attachment_natives.h"
#include "engine/script/host/raw_messages.h"
#include "engine/script/host/script_endpoints.h"
#include "engine/script/host/unsupported_calls.h"
#include "engine/script/js/java_box.h"
#include "engine/script/js/native_function.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/map_object.h"
#include "engine/script/realm/message_object.h"
#include "engine/script/realm/response_object.h"
#include "engine/script/realm/run_control.h"
#include "engine/script/realm/script_failure.h"
#include "engine/script/realm/script_program.h"
#include "engine/script/realm/script_realm.h"
#include "engine/script/realm/unshared_data.h"
#include "engine/script/realm/values.h"
#include "engine/script/trace/tracing.h"
#include "engine/text/xml/xml_escaping.h"

#include <QUuid>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <thread>

namespace millrace {

namespace {

JSValue isXml(JSContext *, JSValueConst, int argc, JSValueConst *argv)
{
    return argc > 0 && e4x::isXmlValue(argv[0]) ? JS_TRUE : JS_FALSE;
}

JSValue isJava(JSContext *, JSValueConst, int argc, JSValueConst *argv)
{
    JavaKind kind;
    JSValueConst primitive;
    return argc > 0 && javaBox(argv[0], kind, primitive) ? JS_TRUE : JS_FALSE;
}

JSValue kindOfJava(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    constexpr const char *names[] = {"String", "Double", "Integer", "Long", "Boolean"};
    JavaKind kind;
    JSValueConst primitive;
    return argc > 0 && javaBox(argv[0], kind, primitive)
        ? JS_NewAtomString(context, names[int(kind)])
        : JS_UNDEFINED;
}

template<JavaKind kind>
JSValue box(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    return newJavaBox(context, kind, argc > 0 ? JS_DupValue(context, argv[0]) : JS_UNDEFINED);
}

JSValue javaNumberText(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    double number = 0;
    if (argc > 0 && JS_ToFloat64(context, &number, argv[0]) < 0)
        return JS_EXCEPTION;
    return js::newString(context, Value(number).toText());
}

JSValue log(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const HostRun *run = Host::of(context).run();
    int32_t level = 0;
    QString text;
    if (argc < 2 || !run || JS_ToInt32(context, &level, argv[0]) < 0
        || !js::toQString(context, argv[1], text))
        return JS_EXCEPTION;
    if (traceLogEntry(Host::of(context), LogLevel(level), text))
        return JS_UNDEFINED;
    const ScriptContext &c = *run->context;
    Log::write(LogLevel(level), "script", text,
               {{"channel", c.channelName},
                {"logger", QString::fromLatin1(run->loggerName)},
                {"message",
                 c.connectorMessage ? QString::number(c.connectorMessage->messageId)
                     : c.message    ? QString::number(c.message->messageId)
                                    : QString()},
                {"connector", c.connectorMessage ? c.connectorMessage->connectorName : QString()}});
    return JS_UNDEFINED;
}

JSValue loggerName(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const HostRun *run = Host::of(context).run();
    return JS_NewString(context, run ? run->loggerName : "");
}

JSValue uuid(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const QByteArray text = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
    if (ScriptTrace *trace = traceOf(Host::of(context)))
        trace->calls().addChangingValue(text);
    return js::newUtf8(context, text);
}

JSValue currentTime(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewInt64(context, wallClockTime());
}

bool runHasUniqueTime(JSContext *context)
{
    const HostRun *run = Host::of(context).run();
    return run && run->context->uniqueTime;
}

JSValue hasUniqueTime(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewBool(context, runHasUniqueTime(context));
}

// uniqueTime(): for any time whose milliseconds the script can see. See ScriptContext::uniqueTime.
JSValue uniqueTime(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewInt64(
        context, runHasUniqueTime(context) ? runContext(context)->uniqueTime() : wallClockTime());
}

JSValue skipsFileWrites(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewBool(context, skipsWrites(context, SideEffect::Files));
}

// escapeXml(text, characters) replaces the given ASCII characters with XML references.
JSValue escapeXml(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    QByteArray text;
    QByteArray characters;
    if (!js::toUtf8(context, argv[0], text) || !js::toUtf8(context, argv[1], characters))
        return JS_EXCEPTION;
    return js::newUtf8(context, XmlEscaper(characters.constData()).escaped(text));
}

JSValue isBytes(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    return JS_NewBool(context, argc > 0 && bytesFromScript(context, argv[0]).has_value());
}

// part(name): the function of a file that is loaded on demand.
JSValue part(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    QByteArray name;
    if (argc < 1 || !js::toUtf8(context, argv[0], name))
        return JS_EXCEPTION;
    return Host::of(context).loadPart(name);
}

JSValue environment(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    QString name;
    if (argc < 1 || !js::toQString(context, argv[0], name))
        return JS_EXCEPTION;
    return readVariable(context, name);
}

// Sleeps in short intervals so that a stop or timeout can interrupt it.
JSValue sleep(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    double millis = 0;
    if (argc < 1 || JS_ToFloat64(context, &millis, argv[0]) < 0)
        return JS_EXCEPTION;
    const std::chrono::microseconds duration(
        qint64(std::clamp(std::isnan(millis) ? 0 : millis, 0.0, 1e12) * 1000));
    const auto end = std::chrono::steady_clock::now() + duration;
    if (const std::shared_ptr<SimulatedClock> clock = ClockScope::clock())
        clock->advance(std::chrono::ceil<std::chrono::milliseconds>(duration));

    // A real peer may need the pause, whereas a simulated one has nothing to wait for.
    ScriptTrace *trace = traceOf(Host::of(context));
    if (trace && !trace->calls().hasRealEffects() && !RunControl::shouldStop())
        return JS_UNDEFINED;

    const bool isStopped = withRealmUnlocked([&] {
        while (std::chrono::steady_clock::now() < end) {
            if (RunControl::shouldStop())
                return true;
            std::this_thread::sleep_until(
                std::min(end, std::chrono::steady_clock::now() + RunControl::pollInterval));
        }
        return false;
    });
    return isStopped ? JS_ThrowInternalError(context, "interrupted") : JS_UNDEFINED;
}

JSValue isSharedMapObject(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    return JS_NewBool(context, argc > 0 && isSharedMap(argv[0]));
}

// scriptPlace(line of the program): [name of the step or script, line in it].
JSValue scriptPlace(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    int32_t line = 0;
    if (argc < 1 || JS_ToInt32(context, &line, argv[0]) < 0)
        return JS_EXCEPTION;
    const HostRun *run = Host::of(context).run();
    const SourceLocation place = run && run->program ? run->program->locationOf(line)
                                                     : SourceLocation();
    const JSValue array = JS_NewArray(context);
    JS_DefinePropertyValueUint32(context, array, 0, js::newString(context, place.label()),
                                 JS_PROP_C_W_E);
    JS_DefinePropertyValueUint32(context, array, 1, JS_NewInt32(context, place.line),
                                 JS_PROP_C_W_E);
    return array;
}

// noteThrow(value): records the stack and returns the value. Only Error objects carry a stack.
JSValue noteThrow(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const JSValue value = argc > 0 ? JS_DupValue(context, argv[0]) : JS_UNDEFINED;
    HostRun *run = Host::of(context).run();
    if (JS_IsError(context, value))
        noteThrownError(context, value);
    if (!run || JS_IsError(context, value))
        return value;
    run->thrown = ThrownValue(value);
    JS_ThrowInternalError(context, "here");
    const js::Owned here(context, JS_GetException(context));
    const js::Owned stack(context, JS_GetPropertyStr(context, here, "stack"));
    run->throwStack.clear();
    if (stack.isException() || !js::toQString(context, stack, run->throwStack))
        JS_FreeValue(context, JS_GetException(context));
    return value;
}

// explainError(value): see explainError() in script_failure.h.
JSValue explainCaught(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    if (const HostRun *run = Host::of(context).run(); run && run->program && argc > 0)
        explainError(context, argv[0], *run->program);
    return JS_UNDEFINED;
}

// isCalledByUser(): whether user code called the running function, directly or through standard
// ones.
JSValue isCalledByUser(JSContext *context, JSValueConst, int, JSValueConst *)
{
    constexpr int maxLevel = 8;
    FrameOwner owner = FrameOwner::Native;
    for (int level = 1; owner == FrameOwner::Native && level <= maxLevel; ++level)
        owner = frameOwner(context, level);
    return JS_NewBool(context, owner == FrameOwner::User);
}

// isCalledDirectlyByUser(): likewise, without a standard function in between.
JSValue isCalledDirectlyByUser(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewBool(context, frameOwner(context, 1) == FrameOwner::User);
}

// isFirstReport(problem): see ScriptProgram::isFirstReport().
JSValue isFirstReport(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const HostRun *run = Host::of(context).run();
    QByteArray problem;
    if (!js::toUtf8(context, argv[0], problem))
        return JS_EXCEPTION;
    return JS_NewBool(context, run && run->program && run->program->isFirstReport(problem));
}

// invalidateRealm(): keeps later runs out of this realm.
JSValue invalidateRealm(JSContext *, JSValueConst, int, JSValueConst *)
{
    RunControl::current()->realm()->invalidate();
    return JS_UNDEFINED;
}

// Returns the metadata ID of the named destination, or -1.
JSValue destinationId(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptContext *c = runContext(context);
    QString name;
    if (!c || argc < 1 || !js::toQString(context, argv[0], name))
        return JS_EXCEPTION;
    for (const DestinationName &destination : c->destinations) {
        if (destination.name == name)
            return JS_NewInt32(context, destination.metaDataId);
    }
    const bool isDisabled = c->isDestination && c->isDestination(name);
    return JS_NewInt32(context, isDisabled ? -2 : -1);
}

JSValue destinationSet(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const ScriptContext *c = runContext(context);
    if (!c)
        return JS_EXCEPTION;
    const JSValue array = JS_NewArray(context);
    const Value value = c->maps.source ? c->maps.source->value(MapKey::destinationSet) : Value();
    uint32_t index = 0;
    if (const ValueList *list = value.list()) {
        for (const Value &item : *list) {
            if (const auto number = integerOfValue(item))
                JS_DefinePropertyValueUint32(context, array, index++, JS_NewInt64(context, *number),
                                             JS_PROP_C_W_E);
        }
    }
    return array;
}

JSValue setDestinationSet(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    ScriptContext *c = runContext(context);
    if (!c || argc < 1)
        return JS_EXCEPTION;
    if (!c->mayEditDestinationSet || !c->maps.source)
        return JS_ThrowTypeError(context, "the destination set cannot be changed here");

    const js::Owned lengthValue(context, JS_GetPropertyStr(context, argv[0], "length"));
    int64_t length = 0;
    if (JS_ToInt64(context, &length, lengthValue) < 0)
        return JS_EXCEPTION;
    if (length > int64_t(c->destinations.size())) // Also bounds sparse arrays.
        return JS_ThrowRangeError(
            context, "the destination set has more entries than the channel has destinations");

    ValueList kept;
    for (int64_t i = 0; i < length; ++i) {
        const js::Owned item(context, JS_GetPropertyUint32(context, argv[0], uint32_t(i)));
        int32_t id = 0;
        if (JS_ToInt32(context, &id, item) < 0)
            return JS_EXCEPTION;
        kept.emplace_back(qint32(id));
    }

    c->maps.source->insert(MapKey::destinationSet, Value(std::move(kept)));
    return JS_UNDEFINED;
}

// A call of `router`.
struct RouterCall
{
    QString channel;
    bool isById = false;
    RawMessage message;

    // Returns false with a pending exception. `response` stays unset if the channel gives none.
    bool send(JSContext *context, std::optional<Response> &response)
    {
        const ScriptContext *c = runContext(context);
        if (c && !c->router)
            JS_ThrowTypeError(context, "messages cannot be routed from here");
        if (!c || !c->router || !checkNoUnsupportedCall(context))
            return false;
        response = withRealmUnlocked(
            [&] { return c->router(channel, isById, std::move(message)); });
        if (!response || response->status != MessageStatus::Error
            || !Host::of(context).shouldStop())
            return true;
        JS_ThrowInternalError(context, "interrupted");
        return false;
    }

    // The rest is for previews.

    OutsideCall outsideCall() const { return {OutsideCall::Kind::Route, channel, message.content}; }

    std::optional<CallAnswer> answer(JSContext *context, std::optional<int> listed) const
    {
        const auto make = [context, copy = *this]() mutable -> std::optional<CallAnswer> {
            std::optional<Response> response;
            if (!copy.send(context, response))
                return std::nullopt;
            if (!response)
                return CallAnswer{.status = u"none"_s};
            return CallAnswer{.error = response->error,
                              .status = statusName(response->status),
                              .statusMessage = response->statusMessage,
                              .body = response->message};
        };
        return answerCall(context, SideEffect::Channels, outsideCall(), make, listed);
    }

    static Response responseIn(const CallAnswer &answer)
    {
        return {statusFromName(answer.status).value_or(MessageStatus::Sent), answer.body,
                answer.statusMessage, answer.error};
    }
};

// Most scripts ignore the response, or read only its status. For them, routing is a write like any
// other, which needs no recording and is skipped even while the preview records. So the call waits
// until more of its response is used.
JSValue routeInPreview(JSContext *context, RouterCall call)
{
    CallSession &calls = traceOf(Host::of(context))->calls();
    const bool records = calls.records(SideEffect::Channels);
    if (!skipsWrites(context, SideEffect::Channels)
        || (!records && calls.has(call.outsideCall()))) {
        const std::optional<CallAnswer> answer = call.answer(context, std::nullopt);
        return !answer ? JS_EXCEPTION
            : answer->status == u"none"
            ? JS_NULL
            : newResponseObject(context, RouterCall::responseIn(*answer));
    }

    const auto listed = listSkippedWrite(context, call.outsideCall());
    const std::optional<MessageStatus> status = calls.routedStatus(call.channel, call.isById);
    if (!status)
        return JS_NULL;

    call.message.sourceMap = unsharedData(call.message.sourceMap);
    const auto fetch = [call, records, listed, isReported = false](
                           JSContext *user, ResponseUse use) mutable -> std::optional<Response> {
        if (use == ResponseUse::Passed && !records) {
            if (!std::exchange(isReported, true))
                reportAssumedAnswer(user, SideEffect::Channels, call.outsideCall());
            return std::nullopt;
        }
        const std::optional<CallAnswer> answer = call.answer(user, listed);
        if (!answer && use == ResponseUse::Passed) // The run has to stop anyway.
            JS_FreeValue(user, JS_GetException(user));
        return answer ? std::optional(RouterCall::responseIn(*answer)) : std::nullopt;
    };

    return newDeferredResponse(context, {*status, {}, u"Skipped in a preview"_s, {}}, fetch);
}

// route(byId, channel, parts of a RawMessage): hands a message to another channel and waits for its
// response.
JSValue route(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptContext *c = runContext(context);
    QString channel;
    if (!c || argc < 3 || !js::toQString(context, argv[1], channel))
        return JS_EXCEPTION;
    if (!c->router)
        return JS_ThrowTypeError(context, "messages cannot be routed from here");
    std::optional<RawMessage> message = rawMessageFromParts(Host::of(context), argv[2]);
    if (!message)
        return JS_EXCEPTION;
    RouterCall call{channel, JS_ToBool(context, argv[0]) == 1, std::move(*message)};
    if (interceptsCalls(context, SideEffect::Channels))
        return routeInPreview(context, std::move(call));
    std::optional<Response> response;
    if (!call.send(context, response))
        return JS_EXCEPTION;
    if (!response)
        return JS_NULL;
    if (response->status != MessageStatus::Error)
        return newResponseObject(context, *response);
    return newWatchedResponse(context, *response, [channel](JSContext *user) {
        const HostRun *run = Host::of(user).run();
        if (run && run->context->noteRoutingErrorRead)
            run->context->noteRoutingErrorRead(channel);
    });
}

// alert(text): publishes an error event that can trigger alerts.
JSValue alert(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptContext *c = runContext(context);
    QString text;
    if (!c || argc < 1 || !js::toQString(context, argv[0], text))
        return JS_EXCEPTION;
    if (!traceLogEntry(Host::of(context), LogLevel::Warning, u"Alert: "_s + text))
        c->reportError(ErrorEventType::UserDefinedTransformer, text);
    return JS_UNDEFINED;
}

// nextStep(): notes the time between two steps.
JSValue nextStep(JSContext *context, JSValueConst, int, JSValueConst *)
{
    HostRun *run = Host::of(context).run();
    if (run && run->stepStarts.size() < run->stepStarts.capacity())
        run->stepStarts.push_back(std::chrono::steady_clock::now());
    return JS_UNDEFINED;
}

// warn(code, ...arguments): stores a warning with the message, or logs it if there is none.
JSValue warn(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptContext *c = runContext(context);
    QByteArray code;
    if (!c || argc < 1 || !js::toUtf8(context, argv[0], code))
        return JS_EXCEPTION;

    Diagnostic warning = diagnosticNamed(code);
    for (int i = 1; i < argc; ++i) {
        if (!js::toQString(context, argv[i], warning.arguments.emplace_back()))
            return JS_EXCEPTION;
    }
    if (c->warn)
        c->warn(warning);
    return JS_UNDEFINED;
}

// hasReadJson(): see HostRun::hasReadJson.
JSValue hasReadJson(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const HostRun *run = Host::of(context).run();
    return JS_NewBool(context, run && run->hasReadJson);
}

// parsedJson(text): see ScriptContext::parsedJson.
JSValue parsedJson(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    HostRun *run = Host::of(context).run();
    if (run)
        run->hasReadJson = true;
    if (argc < 1 || !run || !run->context || !run->context->parsedJson)
        return JS_UNDEFINED;
    QByteArray json;
    if (!js::toUtf8(context, argv[0], json))
        return JS_EXCEPTION;
    run->context->parsedJson(json);
    return JS_UNDEFINED;
}

const std::vector<NativeFunction> functions = {
    {"hasReadJson", hasReadJson, 0},
    {"parsedJson", parsedJson, 1},
    {"isXml", isXml, 1},
    {"isJava", isJava, 1},
    {"kindOfJava", kindOfJava, 1},
    {"javaString", box<JavaKind::String>, 1},
    {"javaDouble", box<JavaKind::Double>, 1},
    {"javaInteger", box<JavaKind::Integer>, 1},
    {"javaLong", box<JavaKind::Long>, 1},
    {"javaBoolean", box<JavaKind::Boolean>, 1},
    {"javaNumberText", javaNumberText, 1},
    {"log", log, 2},
    {"loggerName", loggerName, 0},
    {"uuid", uuid, 0},
    {"currentTime", currentTime, 0},
    {"hasUniqueTime", hasUniqueTime, 0},
    {"uniqueTime", uniqueTime, 0},
    {"skipsFileWrites", skipsFileWrites, 0},
    {"isBytes", isBytes, 1},
    {"escapeXml", escapeXml, 2},
    {"part", part, 1},
    {"environment", environment, 1},
    {"sleep", sleep, 1},
    {"destinationId", destinationId, 1},
    {"destinationSet", destinationSet, 0},
    {"setDestinationSet", setDestinationSet, 1},
    {"route", route, 3},
    {"alert", alert, 1},
    {"warn", warn, 1},
    {"nextStep", nextStep, 0},
    {"isSharedMap", isSharedMapObject, 1},
    {"explainError", explainCaught, 1},
    {"isCalledByUser", isCalledByUser, 0},
    {"isFirstReport", isFirstReport, 1},
    {"isCalledDirectlyByUser", isCalledDirectlyByUser, 0},
    {"invalidateRealm", invalidateRealm, 0},
    {"scriptPlace", scriptPlace, 1},
};

} // namespace

void addNativeFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native, functions);
    // QuickJS records a stack at once only for a function that has a frame of its own.
    JS_SetPropertyStr(context, native, "noteThrow",
                      JS_NewCFunction(context, js::guarded<noteThrow>, "noteThrow", 1));
    addAttachmentFunctions(context, native);
    addCheckedCallFunctions(context, native);
    addObjectFunctions(context, native);
    addCodecFunctions(context, native);
    addJsonFunctions(context, native);
    addMailFunctions(context, native);
    addMessagePrototypes(context, native);
    addReplaceFunctions(context, native);
    addXmlFunctions(context, native);
    addServiceFunctions(context, native);
    addDatabaseFunctions(context, native);
    addUnsupportedCallFunctions(context, native);
}

} // namespace millrace
