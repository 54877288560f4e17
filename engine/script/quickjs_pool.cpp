// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/quickjs_pool.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/model/scripts/script_text.h"
#include "engine/script/host/attachment_natives.h"
#include "engine/script/host/raw_messages.h"
#include "engine/script/host/reader_object.h"
#include "engine/script/host/result_rows.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/response_object.h"
#include "engine/script/realm/run_resources.h"
#include "engine/script/realm/script_failure.h"
#include "engine/script/realm/values.h"
#include "engine/script/realm_setup.h"
#include "engine/script/trace/tracing.h"
#include "engine/text/xml/original_value.h"

namespace millrace {

std::unique_ptr<ScriptPool> ScriptPool::create(const QString &channelName,
                                               const ScriptLimits &limits,
                                               std::vector<CodeTemplate> templates,
                                               std::optional<ClassPath> jvm,
                                               ScriptPoolOptions options)
{
    return std::make_unique<QuickJsPool>(channelName, limits, std::move(templates), std::move(jvm),
                                         std::move(options));
}

QuickJsPool::~QuickJsPool()
{
    const RunControl control(nullptr, {});
    for (const std::shared_ptr<ScriptRealm> &realm : m_idle) {
        const bool isEntered = realm->tryEnter();
        realm->retire();
        if (isEntered)
            realm->leave();
    }
}

QuickJsPool::Lease::Lease(QuickJsPool &pool)
    : m_pool(pool), m_stop(pool.m_stop), m_control(m_stop.get(), pool.m_limits.timeout)
{
    m_control.restart({}); // Creating a realm does not count against the script.
    m_realm = pool.acquireRealm();
    m_control.restart();
}

QuickJsPool::Lease::~Lease()
{
    if (!m_realm)
        return;
    // A realm that an exception left in the middle of a run cannot be reused.
    if (m_realm->host().run()) {
        m_realm->host().abandon();
        m_realm->invalidate();
    }
    const bool isReusable = m_realm->isReusable();
    if (!isReusable)
        m_realm->retire();
    m_realm->leave();
    if (isReusable)
        m_pool.addIdleRealm(std::move(m_realm));
}

std::shared_ptr<ScriptRealm> QuickJsPool::acquireRealm()
{
    // A realm is busy while another run uses one of its objects, which may take long.
    std::vector<std::shared_ptr<ScriptRealm>> busy;
    std::shared_ptr<ScriptRealm> realm;
    while ((realm = takeIdleRealm())) {
        if (!realm->tryEnter()) {
            busy.push_back(std::move(realm));
        } else if (!realm->isReusable() || realm->isCrowded()) { // A visitor may have spoiled it.
            realm->retire();
            realm->leave();
        } else {
            break;
        }
    }
    for (std::shared_ptr<ScriptRealm> &other : busy)
        addIdleRealm(std::move(other));
    return realm ? realm : newRealm(m_limits, m_jvm, m_options);
}

// A new realm takes as long as ten messages, so one is replaced only if it cannot be restored.
void QuickJsPool::restoreBuiltIns()
{
    const RunControl control(m_stop.get(), m_limits.timeout);
    const auto restore = [](ScriptRealm &realm) {
        JSContext *context = realm.context();
        const js::Owned probe(context, realm.host().global("__probe"));
        const js::Owned result(
            context,
            JS_Invoke(context, probe, js::OwnedAtom(context, "restoreBuiltIns"), 0, nullptr));
        if (result.isException())
            JS_FreeValue(context, JS_GetException(context));
        return !result.isException() && JS_ToBool(context, result) == 1;
    };

    std::shared_ptr<ScriptRealm> kept;
    while (const std::shared_ptr<ScriptRealm> realm = takeIdleRealm()) {
        const bool isEntered = realm->tryEnter();
        if (isEntered && !kept && restore(*realm))
            kept = realm;
        else
            realm->retire();
        if (isEntered)
            realm->leave();
    }
    if (kept)
        addIdleRealm(std::move(kept));
}

std::shared_ptr<ScriptRealm> QuickJsPool::takeIdleRealm()
{
    const std::lock_guard lock(m_mutex);
    if (m_idle.empty())
        return nullptr;
    std::shared_ptr<ScriptRealm> realm = std::move(m_idle.back()); // Likely in the CPU cache.
    m_idle.pop_back();
    return realm;
}

void QuickJsPool::addIdleRealm(std::shared_ptr<ScriptRealm> realm)
{
    const std::lock_guard lock(m_mutex);
    m_idle.push_back(std::move(realm));
}

const CompiledScript *QuickJsPool::find(ScriptId id) const
{
    const std::lock_guard lock(m_mutex);
    return id.valid() && size_t(id.number) < m_scripts.size() ? &m_scripts[size_t(id.number)]
                                                              : nullptr;
}

namespace {

const ScriptProgram noProgram;

ScriptFailure noRealmFailure()
{
    return {ScriptFailure::Kind::OutOfMemory, ScriptRealm::noMemoryText(), {}, {}};
}

ScriptFailure stoppedFailure()
{
    return {ScriptFailure::Kind::Stopped, u"Scripts are stopped"_s, {}, {}};
}

// Calls one function of a script, then runs pending promise jobs. Returns JS_EXCEPTION on failure.
JSValue callFunction(ScriptRealm &realm, JSValueConst functions, int index)
{
    JSContext *context = realm.context();
    const auto call = [&] {
        const JSValueConst ofRun = realm.functionsOfRun(functions);
        if (JS_IsException(ofRun))
            return js::Owned(context, JS_EXCEPTION);
        const js::Owned function(context, JS_GetPropertyUint32(context, ofRun, uint32_t(index)));
        js::Owned result(context, JS_Call(context, function, JS_UNDEFINED, 0, nullptr));
        return result.isException() || realm.finishJobs() ? std::move(result)
                                                          : js::Owned(context, JS_EXCEPTION);
    };
    return Tether::abandonable(call).release();
}

QString abandonmentText(ScriptThread::Overrun overrun)
{
    QString reason = u"The script did not react to a halt"_s;
    if (overrun == ScriptThread::Overrun::Timeout)
        reason = ScriptRealm::interruptionText(ScriptFailure::Kind::TimedOut);
    else if (overrun == ScriptThread::Overrun::ProcessorTime)
        reason = u"The script took longer than the Message time limit (messageSeconds)"_s;
    return reason + u". It could not be interrupted, and was abandoned."_s;
}

// In a preview, passes `value` to a function of trace/api_differences.js, which may leave a note.
void checkAgainstOie(ScriptRealm &realm, const char *check, JSValueConst value)
{
    if (!traceOf(realm.host()))
        return;
    JSContext *context = realm.context();
    const js::Owned probe(context, realm.host().global("__probe"));
    const js::Owned checks(context, JS_GetPropertyStr(context, probe, "checks"));
    const js::Owned result(context,
                           JS_Invoke(context, checks, js::OwnedAtom(context, check), 1, &value));
    if (result.isException()) // A note must not change the run. A halt is noticed again.
        JS_FreeValue(context, JS_GetException(context));
}

// Converts a script's result as String() does, so an element without children gives its text.
std::optional<QByteArray> resultText(JSContext *context, JSValueConst value)
{
    QByteArray text;
    return js::toUtf8(context, value, text) ? std::optional(text) : std::nullopt;
}

// Like outgoingText(), which may call the user's toJSON() or toString().
std::optional<QByteArray> outgoingResult(ScriptRealm &realm, JSValueConst value)
{
    const auto convert = [&] { return outgoingText(realm.host(), value); };
    return e4x::isXmlValue(value) ? convert() : Tether::abandonable(convert);
}

// Like resultText(), but writes an object as JSON and an empty element as markup, where OIE would
// lose their content.
std::optional<QByteArray> returnedText(ScriptRealm &realm, JSValueConst value)
{
    checkAgainstOie(realm, "returnedText", value);
    if (e4x::isXmlValue(value)) {
        std::optional<QByteArray> text = resultText(realm.context(), value);
        if (!text || !text->isEmpty())
            return text;
    }
    return outgoingResult(realm, value);
}

// OIE calls Java's toString() on the result of a postprocessor, so 1 becomes "1.0".
std::optional<QByteArray> postprocessorText(ScriptRealm &realm, JSValueConst result)
{
    if (JS_IsNumber(result)) {
        const std::optional<Value> number = valueFromScript(realm.host(), result);
        return number ? std::optional(number->toText().toUtf8()) : std::nullopt;
    }
    return e4x::isXmlValue(result) ? resultText(realm.context(), result)
                                   : returnedText(realm, result);
}

// The parser's own error would read like a mistake in the script.
JSValue jsonMessageToScript(JSContext *context, const QByteArray &message)
{
    const JSValue parsed = JS_ParseJSON(context, message.constData(), size_t(message.size()),
                                        "message");
    if (!JS_IsException(parsed))
        return parsed;

    js::Owned error(context, JS_GetException(context));
    const auto textOf = [&](const char *name) {
        QString text;
        const js::Owned value(context, JS_GetPropertyStr(context, error, name));
        return js::toQString(context, value, text) ? text : QString();
    };
    if (JS_IsError(context, error) && textOf("name") == u"SyntaxError") {
        const QString cause = textOf("message").replace(
            u"stack overflow"_s, u"it is nested too deeply. The safe limit is 1000 levels"_s);
        const QString reason = u"The message cannot be read as JSON: "_s + cause;
        JS_SetPropertyStr(context, error, "message", js::newString(context, reason));
    }
    return JS_Throw(context, error.release());
}

// The serialized message as `msg`.
JSValue messageToScript(JSContext *context, const QByteArray &message,
                        const std::shared_ptr<const XmlView> &view, MessageForm form)
{
    if (const JSValue xml = view ? e4x::xmlFromView(context, view) : JS_UNDEFINED;
        !JS_IsUndefined(xml))
        return xml;
    switch (form) {
    case MessageForm::Xml: return e4x::xmlFromText(context, message);
    case MessageForm::Json:
        if (HostRun *run = Host::of(context).run())
            run->hasReadJson = true;
        return jsonMessageToScript(context, message);
    case MessageForm::Raw: {
        const js::Owned global(context, JS_GetGlobalObject(context));
        const js::Owned constructor(context, JS_GetPropertyStr(context, global, "String"));
        const js::Owned text(context, js::newUtf8(context, message));
        JSValueConst arguments[] = {text};
        return JS_CallConstructor(context, constructor, 1, arguments);
    }
    }
    return JS_UNDEFINED;
}

std::optional<bool> passes(ScriptRealm &realm, JSValueConst result)
{
    JSContext *context = realm.context();
    JSValueConst arguments[] = {result};
    const js::Owned answer(
        context,
        JS_Call(context, realm.host().helper(HostHelper::Passes), JS_UNDEFINED, 1, arguments));
    return answer.isException() ? std::nullopt : std::optional(JS_ToBool(context, answer) == 1);
}

// A rule and the steps each start with the default namespace of the message's root: a `default xml
// namespace` is local.
void startNamespace(ScriptRealm &realm)
{
    const js::Owned message(realm.context(), realm.host().global("msg"));
    if (!message.isException())
        e4x::setDefaultNamespaceFrom(realm.context(), message);
}

// Rules joined from left to right; AND binds tighter than OR, and both stop as soon as the answer
// is known.
std::optional<bool> runRules(ScriptRealm &realm, JSValueConst functions,
                             const std::vector<RuleOperator> &operators,
                             FilterTransformerOutput &output)
{
    bool group = true; // The value of the current AND group.
    for (size_t i = 0; i < operators.size(); ++i) {
        if (i > 0 && operators[i] == RuleOperator::Or) {
            if (group)
                return true;
            group = true;
        }
        if (!group)
            continue;
        startNamespace(realm);
        const auto began = std::chrono::steady_clock::now();
        const js::Owned result(realm.context(), callFunction(realm, functions, int(i)));
        output.ruleTimes.emplace_back(i, std::chrono::steady_clock::now() - began);
        const std::optional<bool> passed = result.isException() ? std::nullopt
                                                                : passes(realm, result);
        if (!passed)
            return std::nullopt;
        traceVerdict(realm.host(), *passed);
        group = *passed;
        if (!group)
            output.failedRules.push_back(i);
    }
    return group;
}

bool runSteps(ScriptRealm &realm, JSValueConst functions, const CompiledScript &script,
              FilterTransformerOutput &output)
{
    startNamespace(realm);
    auto &starts = realm.host().run()->stepStarts;
    starts.reserve(script.stepCount);
    starts.push_back(std::chrono::steady_clock::now());
    const js::Owned result(realm.context(),
                           callFunction(realm, functions, int(script.ruleOperators.size())));
    starts.push_back(std::chrono::steady_clock::now());
    for (size_t i = 1; i < starts.size(); ++i)
        output.stepTimes.push_back(starts[i] - starts[i - 1]);
    return !result.isException();
}

bool isAbsent(JSValueConst value)
{
    return JS_IsNull(value) || JS_IsUndefined(value);
}

// Converts to a JavaScript primitive, whereas a variable map would return a Java object.
JSValue plainValue(Host &host, const Value &value)
{
    if (const bool *flag = value.get<bool>())
        return JS_NewBool(host.context(), *flag);
    if (const qint32 *number = value.get<qint32>())
        return JS_NewInt32(host.context(), *number);
    if (const QString *text = value.get<QString>())
        return js::newString(host.context(), *text);
    return valueToScript(host, value);
}

// Calls a script that may return text. The outer optional is empty on failure.
std::optional<std::optional<QByteArray>> optionalText(ScriptRealm &realm, JSValueConst functions)
{
    const js::Owned result(realm.context(), callFunction(realm, functions, 0));
    if (result.isException())
        return std::nullopt;
    if (JS_IsUndefined(result) && realm.host().run()->stage == ScriptStage::Preprocessor) {
        e4x::noteDifference(realm.context(), "oie-missing-return/preprocessor"_code);
    } else if (JS_IsUndefined(result)) {
        e4x::noteDifference(realm.context(), "oie-missing-return/script"_code);
    }
    if (isAbsent(result))
        return std::optional<QByteArray>();
    const std::optional<QByteArray> text = returnedText(realm, result);
    return text ? std::optional(text) : std::nullopt;
}

} // namespace

template<typename... Source>
Result<ScriptId, CompileError> QuickJsPool::compile(const Source &...source)
{
    // A realm takes milliseconds and megabytes, so a channel gets none until it runs a script.
    const auto inRealm = [this](const ScriptProgram &program) -> ScriptOutcome<QByteArray> {
        const Lease realm(*this);
        if (!realm)
            return {std::nullopt, noRealmFailure()};
        const QByteArray bytecode = BytecodeCompiler::compileIn(realm->context(), program.source(),
                                                                programFileName);
        if (bytecode.isEmpty())
            return {std::nullopt, realm->takeFailure(program)};
        return {bytecode, std::nullopt};
    };
    ASSIGN_OR_RETURN(auto script,
                     ScriptCompiler(m_templates, m_limits.access, m_options.trace.get(),
                                    m_limits.memoryBytes, inRealm)
                         .compile(source...));
    const std::lock_guard lock(m_mutex);
    m_scripts.push_back(std::move(script));
    return ScriptId{int(m_scripts.size()) - 1};
}

Result<ScriptId, CompileError> QuickJsPool::compileFilterTransformer(
    const FilterTransformerSource &source)
{
    const bool hasCode = std::ranges::any_of(source.rules, &ScriptElement::enabled)
        || std::ranges::any_of(source.steps, &ScriptElement::enabled);
    return hasCode ? compile(source) : ScriptId();
}

Result<ScriptId, CompileError> QuickJsPool::compileScript(const QString &name,
                                                          const QString &script,
                                                          CodeContext context)
{
    return isEmptyScript(script) ? ScriptId() : compile(name, script, context);
}

// Scripts that neither a message nor a peer starts, such as a JavaScript Reader's, are limited only
// by the script timeout.
std::chrono::milliseconds QuickJsPool::processorTimeOf(ScriptStage stage) const
{
    const bool isTimed = stage != ScriptStage::Lifecycle && stage != ScriptStage::Reader;
    return isTimed ? m_limits.message.processorTime : std::chrono::milliseconds(0);
}

// Returns a failure unless `task` has run to its end.
std::optional<ScriptFailure> QuickJsPool::runOnScriptThread(std::function<void()> task,
                                                            const CompiledScript *script,
                                                            const ScriptContext &context,
                                                            ScriptStage stage)
{
    std::unique_ptr<ScriptThread> thread;
    if (const std::lock_guard lock(m_mutex); !m_idleThreads.empty()) {
        thread = std::move(m_idleThreads.back());
        m_idleThreads.pop_back();
    }

    if (!thread && !(thread = ScriptThread::start()))
        return ScriptFailure{
            ScriptFailure::Kind::OutOfMemory, u"The system allows no more threads"_s, {}, {}};

    const RealmUnlocker unlocker; // The caller may be a script too.
    const QString name = script ? script->name : QString();
    const std::optional<ScriptThread::Overrun> overrun = thread->run(
        std::move(task), {*m_stop, processorTimeOf(stage)}, {context.channelId, name});
    if (!overrun) {
        const std::lock_guard lock(m_mutex);
        m_idleThreads.push_back(std::move(thread));
        return std::nullopt;
    }

    const SourceLocation location = script ? locationInStack(thread->takeStack(), script->program)
                                           : SourceLocation();
    const ScriptFailure failure{
        ScriptFailure::Kind::Abandoned, abandonmentText(*overrun), location, {}, false, name};
    if (context.abandonment)
        *context.abandonment = failure.message;
    if (m_options.onAbandoned)
        m_options.onAbandoned(context, failure);
    return failure;
}

template<typename T, typename Body>
ScriptOutcome<T> QuickJsPool::run(ScriptId id, ScriptContext &context, ScriptStage stage,
                                  const char *loggerName, Body body)
{
    if (*m_stop)
        return {std::nullopt, stoppedFailure()};
    ScriptOutcome<T> outcome;
    const auto task = [&] {
        ScriptOutcome<T> ended = runOnThisThread<T>(id, context, stage, loggerName, body);
        if (!Tether::isCurrentCut())
            outcome = std::move(ended);
    };
    if (std::optional<ScriptFailure> failure = runOnScriptThread(task, find(id), context, stage))
        return {std::nullopt, std::move(failure)};
    return outcome;
}

// Once the run has been abandoned, neither the arguments nor the pool may be used.
template<typename T, typename Body>
ScriptOutcome<T> QuickJsPool::runOnThisThread(ScriptId id, ScriptContext &context,
                                              ScriptStage stage, const char *loggerName,
                                              const Body &body)
{
    const Lease realm(*this);
    if (!realm) // A halt also interrupts the creation of a realm.
        return {std::nullopt, *m_stop ? stoppedFailure() : noRealmFailure()};

    const CompiledScript *script = find(id);
    // Native functions and maps use memory outside the script's heap.
    const ConnectorMessage *current = context.connectorMessage;
    Budget budget({qint64(m_limits.memoryBytes), processorTimeOf(stage),
                   "Script memory limit (scriptMegabytes)"},
                  current && current->raw ? current->raw->data.size() : 0, RunControl::shouldStop);
    if (current && current->response)
        Budget::addInput(current->response->message.size());
    HostRun run;
    run.context = &context;
    run.stage = stage;
    run.loggerName = context.loggerName ? context.loggerName : loggerName;
    run.program = script ? &script->program : &noProgram;
    realm->host().begin(run);
    if (script)
        e4x::addFunctionSources(realm->context(), script->functions);
    if (script && script->usesLegacyRegExp)
        JS_FreeValue(realm->context(),
                     JS_Call(realm->context(), realm->host().helper(HostHelper::LegacyRegExp),
                             JS_UNDEFINED, 0, nullptr));

    ScriptOutcome<T> outcome;
    const JSValueConst functions = script ? realm->functions(id.number, script->bytecode)
                                          : JS_UNDEFINED;
    try {
        const Budget::Scope scope;
        if (!JS_IsException(functions))
            outcome.value = body(*realm, script, functions);
    } catch (const std::bad_alloc &) {
        js::throwExhausted(realm->context());
    }
    if (Tether::isCurrentCut()) {
        realm->invalidate();
        realm->endRun();
        realm->host().end();
        return {};
    }
    if (!outcome.value)
        outcome.failure = realm->takeFailure(script ? script->program : noProgram);
    if (const auto &call = RunControl::current()->unsupportedCall();
        call && !(outcome.failure && RunControl::current()->interruption())) {
        outcome.value.reset();
        outcome.failure = call;
    }
    if (outcome.failure) {
        if (script)
            outcome.failure->scriptName = script->name;
        outcome.failure->inFilter = qstrcmp(run.loggerName, "filter") == 0;
    }
    traceEnd(realm->host(), outcome.failure ? &*outcome.failure : nullptr);
    realm->endRun();
    if (context.fileDurability == Durability::Durable) {
        const Result<void> synced = realm->host().resources().changedFiles().sync();
        if (!synced && outcome.value) {
            outcome.value.reset();
            outcome.failure = ScriptFailure{
                ScriptFailure::Kind::Threw, synced.error().message, {}, {}};
        }
    }
    const bool isClean = realm->host().end();
    // A function that refers to a connection forms a cycle, which would keep it and its locks.
    if (std::ranges::any_of(run.connections, [](const auto &each) { return !each.expired(); }))
        JS_RunGC(JS_GetRuntime(realm->context()));
    e4x::releaseUnusedXml(realm->context());
    // The interruption may have arrived while the maps were being written.
    if (outcome.value && (RunControl::current()->interruption() || budget.error())) {
        outcome.value.reset();
        JS_ThrowInternalError(realm->context(), "interrupted");
        outcome.failure = realm->takeFailure(noProgram);
    }
    if (!isClean)
        realm->invalidate();
    return outcome;
}

std::optional<FilterTransformerOutput> QuickJsPool::filterAndTransform(
    ScriptRealm &realm, const CompiledScript *script, JSValueConst functions,
    const FilterTransformerInput &input)
{
    JSContext *context = realm.context();
    Host &host = realm.host();
    const JSValue message = messageToScript(context, input.message, input.messageView, input.form);
    if (JS_IsException(message))
        return std::nullopt;
    host.setGlobal("msg", message);
    host.setGlobal("template",
                   input.outboundTemplate
                       ? js::newUtf8(context, withoutOriginalValues(*input.outboundTemplate))
                       : JS_NULL);
    if (input.outboundTemplate) {
        startNamespace(realm); // As in OIE, it also applies to the template's elements.
        const JSValue outbound = messageToScript(context, *input.outboundTemplate,
                                                 input.templateView, input.outboundForm);
        if (JS_IsException(outbound))
            return std::nullopt;
        host.setGlobal("tmp", outbound);
    }

    FilterTransformerOutput output;
    if (script && !script->ruleOperators.empty()) {
        host.setPhase("filter");
        const std::optional<bool> accepted = runRules(realm, functions, script->ruleOperators,
                                                      output);
        if (!accepted)
            return std::nullopt;
        output.accepted = *accepted;
    }
    if (!input.response)
        host.setPhase("transformer");
    if (output.accepted && !input.skipsSteps && script && script->stepCount > 0
        && !runSteps(realm, functions, *script, output))
        return std::nullopt;
    const js::Owned outgoing(context, host.global(input.outboundTemplate ? "tmp" : "msg"));
    if (outgoing.isException())
        return std::nullopt;
    checkAgainstOie(realm, "message", outgoing);
    if (input.outboundTemplate ? input.templateView : input.messageView)
        output.lazyMessage = e4x::xmlToLazyXml(outgoing);
    std::optional<QByteArray> text = output.lazyMessage ? QByteArray()
                                                        : outgoingResult(realm, outgoing);
    if (!text || !e4x::checkXmlLimits(context))
        return std::nullopt;
    output.message = std::move(*text);
    return output;
}

namespace {

void setResponseVariables(ScriptRealm &realm, const Response &response)
{
    JSContext *context = realm.context();
    Host &host = realm.host();
    const auto textOrNull = [context](const QString &text) {
        return text.isNull() ? JS_NULL : js::newString(context, text);
    };
    const JSValue object = newResponseObject(context, response);
    if (!JS_IsException(object))
        checkAgainstOie(realm, "response", object);
    host.setGlobal("response", object);
    host.setGlobal("responseStatus", JS_DupValue(context, host.status(response.status)));
    host.setGlobal("responseStatusMessage", textOrNull(response.statusMessage));
    host.setGlobal("responseErrorMessage", textOrNull(response.error));
}

std::optional<QString> responseText(ScriptRealm &realm, const char *name)
{
    const js::Owned value(realm.context(), realm.host().global(name));
    if (isAbsent(value))
        return QString();
    QString text;
    return js::toQString(realm.context(), value, text) ? std::optional(text) : std::nullopt;
}

// Reads back the response variables. An invalid status is copied to `statusText`.
bool readResponseVariables(ScriptRealm &realm, Response &response, QString *statusText)
{
    const std::optional<QString> statusMessage = responseText(realm, "responseStatusMessage");
    const std::optional<QString> error = responseText(realm, "responseErrorMessage");
    const js::Owned status(realm.context(), realm.host().global("responseStatus"));
    if (!statusMessage || !error || status.isException())
        return false;
    response.statusMessage = *statusMessage;
    response.error = *error;
    checkAgainstOie(realm, "responseStatus", status);
    QString name = u"null"_s;
    if (const auto known = statusOf(status))
        name = statusName(*known);
    else if (!isAbsent(status) && !js::toQString(realm.context(), status, name))
        return false;
    if (const auto known = statusFromName(name))
        response.status = *known;
    else if (statusText)
        *statusText = name.isEmpty() ? u"empty text"_s : name;
    return true;
}

} // namespace

ScriptOutcome<FilterTransformerOutput> QuickJsPool::runFilterTransformer(
    ScriptId id, ScriptContext &context, const FilterTransformerInput &input)
{
    const ScriptStage stage = input.response ? ScriptStage::ResponseTransformer
                                             : ScriptStage::FilterTransformer;
    return run<FilterTransformerOutput>(
        id, context, stage, input.response ? "response" : "transformer",
        [&](ScriptRealm &realm, const CompiledScript *script, JSValueConst functions) {
            if (input.response)
                setResponseVariables(realm, *input.response);
            std::optional<FilterTransformerOutput> output = filterAndTransform(realm, script,
                                                                               functions, input);
            if (output && input.response
                && !readResponseVariables(realm, *input.response, input.responseStatusText))
                output.reset();
            return output;
        });
}

ScriptOutcome<std::optional<QByteArray>> QuickJsPool::runPreprocessor(ScriptId id,
                                                                      ScriptContext &context,
                                                                      const QByteArray &message)
{
    using Output = std::optional<QByteArray>;
    return run<Output>(id, context, ScriptStage::Preprocessor, "preprocessor",
                       [&](ScriptRealm &realm, const CompiledScript *,
                           JSValueConst functions) -> std::optional<Output> {
                           realm.host().setGlobal("message", js::newUtf8(realm.context(), message));
                           return optionalText(realm, functions);
                       });
}

ScriptOutcome<std::optional<Response>> QuickJsPool::runPostprocessor(ScriptId id,
                                                                     ScriptContext &context)
{
    using Output = std::optional<Response>;
    return run<Output>(
        id, context, ScriptStage::Postprocessor, "postprocessor",
        [](ScriptRealm &realm, const CompiledScript *,
           JSValueConst functions) -> std::optional<Output> {
            checkAgainstOie(realm, "postprocessorChannelName",
                            js::Owned(realm.context(), realm.host().global("channelName")));
            const js::Owned result(realm.context(), callFunction(realm, functions, 0));
            if (result.isException())
                return std::nullopt;
            if (isAbsent(result))
                return Output();
            if (const Response *response = currentResponseOf(realm.context(), result))
                return Output(*response);
            const std::optional<QByteArray> text = postprocessorText(realm, result);
            if (!text)
                return std::nullopt;
            return Output(Response{MessageStatus::Sent, *text, u""_s, u""_s});
        });
}

ScriptOutcome<QByteArray> QuickJsPool::runAttachmentHandler(ScriptId id, ScriptContext &context,
                                                            const QByteArray &message,
                                                            ContentForm form)
{
    // OIE adds the destination set after this script.
    ValueMap sourceMap = context.maps.source ? *context.maps.source : ValueMap();
    sourceMap.remove(MapKey::destinationSet);
    ScriptContext scope = context;
    if (scope.maps.source)
        scope.maps.source = &sourceMap;

    return run<QByteArray>(
        id, scope, ScriptStage::AttachmentHandler, "attachment",
        [&](ScriptRealm &realm, const CompiledScript *,
            JSValueConst functions) -> std::optional<QByteArray> {
            realm.host().setGlobal("message", js::newUtf8(realm.context(), message));
            realm.host().setGlobal("binary",
                                   JS_NewBool(realm.context(), form == ContentForm::Binary));
            const js::Owned list(realm.context(), valueToScript(realm.host(), ValueList()));
            if (list.isException())
                return std::nullopt;
            realm.host().setGlobal("mirth_attachments", JS_DupValue(realm.context(), list));
            const auto result = optionalText(realm, functions);
            if (!result
                || (context.extracted
                    && !readAttachmentList(realm.context(), list, *context.extracted)))
                return std::nullopt;
            return result->value_or(message);
        });
}

ScriptOutcome<JavaScriptWriterResult> QuickJsPool::runWriter(ScriptId id, ScriptContext &context)
{
    return run<JavaScriptWriterResult>(
        id, context, ScriptStage::Writer, "js-connector",
        [](ScriptRealm &realm, const CompiledScript *,
           JSValueConst functions) -> std::optional<JavaScriptWriterResult> {
            const js::Owned result(realm.context(), callFunction(realm, functions, 0));
            if (result.isException())
                return std::nullopt;
            JavaScriptWriterResult output;
            if (const Response *response = currentResponseOf(realm.context(), result)) {
                output.response = *response;
                output.isScriptsOwn = true;
                return output;
            }
            output.response.statusMessage = u"JavaScript evaluation successful."_s;
            if (const auto status = statusOf(result)) {
                output.response.status = *status;
            } else if (!isAbsent(result)) {
                const std::optional<QByteArray> text = resultText(realm.context(), result);
                if (!text)
                    return std::nullopt;
                output.response.message = *text;
            }
            return output;
        });
}

ScriptOutcome<std::vector<RawMessage>> QuickJsPool::runReader(ScriptId id, ScriptContext &context)
{
    using Output = std::vector<RawMessage>;
    return run<Output>(
        id, context, ScriptStage::Reader, "js-connector",
        [](ScriptRealm &realm, const CompiledScript *,
           JSValueConst functions) -> std::optional<Output> {
            const js::Owned result(realm.context(), callFunction(realm, functions, 0));
            return result.isException() ? std::nullopt
                                        : rawMessagesFromResult(realm.host(), result);
        });
}

ScriptOutcome<std::optional<QByteArray>> QuickJsPool::runBatchScript(ScriptId id,
                                                                     ScriptContext &context,
                                                                     TextReader &reader)
{
    using Output = std::optional<QByteArray>;
    return run<Output>(
        id, context, ScriptStage::Batch, "batch",
        [&reader, &context](ScriptRealm &realm, const CompiledScript *,
                            JSValueConst functions) -> std::optional<Output> {
            realm.host().setGlobal("reader", newReaderObject(realm.context(), reader));
            for (auto it = context.variables.begin(); it != context.variables.end(); ++it)
                realm.host().setGlobal(it.key().toLatin1().constData(),
                                       plainValue(realm.host(), it.value()));
            return optionalText(realm, functions);
        });
}

ScriptOutcome<ScriptRows> QuickJsPool::runRowQuery(ScriptId id, ScriptContext &context)
{
    return run<ScriptRows>(
        id, context, ScriptStage::Reader, "db-connector",
        [](ScriptRealm &realm, const CompiledScript *,
           JSValueConst functions) -> std::optional<ScriptRows> {
            const js::Owned result(realm.context(), callFunction(realm, functions, 0));
            return result.isException() ? std::nullopt : scriptRowsFromResult(realm.host(), result);
        });
}

ScriptOutcome<bool> QuickJsPool::runRowUpdate(ScriptId id, ScriptContext &context)
{
    return run<bool>(id, context, ScriptStage::Reader, "db-connector",
                     [&context](ScriptRealm &realm, const CompiledScript *,
                                JSValueConst functions) -> std::optional<bool> {
                         if (!defineRowVariables(realm.host(), context.processedRows))
                             return std::nullopt;
                         const js::Owned result(realm.context(), callFunction(realm, functions, 0));
                         return result.isException() ? std::nullopt : std::optional(true);
                     });
}

ScriptOutcome<ScriptVerdict> QuickJsPool::runAuthenticator(ScriptId id, ScriptContext &context)
{
    return run<ScriptVerdict>(
        id, context, ScriptStage::Authenticator, "js-connector",
        [](ScriptRealm &realm, const CompiledScript *,
           JSValueConst functions) -> std::optional<ScriptVerdict> {
            Host &host = realm.host();
            const js::Owned statuses(realm.context(), host.global("AuthStatus"));
            if (statuses.isException())
                return std::nullopt;
            for (const char *status : {"CHALLENGED", "SUCCESS", "FAILURE"})
                host.setGlobal(status, JS_GetPropertyStr(realm.context(), statuses, status));
            const js::Owned result(realm.context(), callFunction(realm, functions, 0));
            if (result.isException())
                return std::nullopt;
            JSValueConst arguments[] = {result};
            const js::Owned pair(realm.context(),
                                 JS_Call(realm.context(), host.helper(HostHelper::Verdict),
                                         JS_UNDEFINED, 1, arguments));
            if (pair.isException())
                return std::nullopt;
            const js::Owned accepts(realm.context(),
                                    JS_GetPropertyUint32(realm.context(), pair, 0));
            const js::Owned map(realm.context(), JS_GetPropertyUint32(realm.context(), pair, 1));
            const std::optional<Value> headers = valueFromScript(host, map);
            if (!headers)
                return std::nullopt;
            return ScriptVerdict{JS_ToBool(realm.context(), accepts) == 1, *headers};
        });
}

ScriptOutcome<bool> QuickJsPool::runLifecycle(ScriptId id, ScriptContext &context)
{
    return run<bool>(id, context, ScriptStage::Lifecycle, "deploy",
                     [](ScriptRealm &realm, const CompiledScript *,
                        JSValueConst functions) -> std::optional<bool> {
                         const js::Owned result(realm.context(), callFunction(realm, functions, 0));
                         return result.isException() ? std::nullopt : std::optional(true);
                     });
}

} // namespace millrace
