// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/script_realm.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/script/realm/long_arrays.h"
#include "engine/script/realm/script_failure.h"

namespace millrace {

namespace {

// The heap size above which the cycle collector runs.
constexpr size_t garbageThreshold = 4u << 20;

} // namespace

QString ScriptRealm::interruptionText(ScriptFailure::Kind kind)
{
    switch (kind) {
    case ScriptFailure::Kind::TimedOut:
        return u"The script took longer than its time limit, the Script timeout (scriptSeconds)"_s;
    case ScriptFailure::Kind::OutOfMemory:
        return u"The script needed more memory than its limit, the "
               "Script memory limit (scriptMegabytes)"_s;
    default: return u"The script was stopped"_s;
    }
}

std::shared_ptr<ScriptRealm> ScriptRealm::create(const ScriptLimits &limits,
                                                 const std::optional<ClassPath> &jvm,
                                                 std::shared_ptr<RuntimeCode> code)
{
    std::shared_ptr<ScriptRealm> realm(new ScriptRealm(limits, jvm, std::move(code)));
    realm->m_runtime = realm->m_heap.newRuntime();
    if (!realm->m_runtime)
        return nullptr;
    JS_SetGCThreshold(realm->m_runtime, garbageThreshold);
    JS_SetInterruptHandler(realm->m_runtime, interruptHandler, realm.get());
    realm->m_context = JS_NewContext(realm->m_runtime);
    if (!realm->m_context || !guardLongArrays(realm->m_context))
        return nullptr;
    realm->m_xmlLimits.maxBytes = limits.memoryBytes;
    realm->m_xmlLimits.shouldStop = RunControl::shouldStop;
    e4x::installE4x(realm->m_context, realm->m_xmlLimits);
    realm->m_host = Host::install(realm->m_context, *realm->m_code);
    return realm;
}

void ScriptRealm::finishSetup()
{
    m_errorClass = m_host->global("Error");
    m_initialBytes = qint64(m_heap.used());
    tryEnter();
}

ScriptRealm::~ScriptRealm()
{
    for (const JSValue functions : m_functions)
        JS_FreeValue(m_context, functions);
    m_exchange.forgetRecent();
    m_exchange.freeReleased();
    JS_FreeValue(m_context, m_functionsOfRun);
    JS_FreeValue(m_context, m_errorClass);
    m_host.reset();
    if (m_context)
        JS_FreeContext(m_context);
    if (m_runtime)
        JS_FreeRuntime(m_runtime);
}

JSValueConst ScriptRealm::functions(int number, const QByteArray &bytecode)
{
    const size_t index = size_t(number);
    if (m_functions.size() <= index)
        m_functions.resize(index + 1, JS_UNDEFINED);
    if (!JS_IsUndefined(m_functions[index]))
        return m_functions[index];
    const JSValue compiled = JS_ReadObject(m_context,
                                           reinterpret_cast<const uint8_t *>(bytecode.constData()),
                                           size_t(bytecode.size()), JS_READ_OBJ_BYTECODE);
    if (JS_IsException(compiled))
        return JS_EXCEPTION;
    const JSValue evaluated = JS_EvalFunction(m_context, compiled);
    if (JS_IsException(evaluated))
        return JS_EXCEPTION;
    m_functions[index] = evaluated;
    return evaluated;
}

ScriptFailure ScriptRealm::takeFailure(const ScriptProgram &program)
{
    ScriptFailure failure = millrace::takeFailure(m_context, program);
    // An interruption may have occurred while the error was being formatted.
    const Budget *budget = Budget::current();
    const bool isOverBudget = budget && budget->error()
        && budget->error()->code != ErrorCode::Stopped;
    if (isOverBudget)
        RunControl::shouldStop();
    const std::optional<ScriptFailure::Kind> interruption = RunControl::current()->interruption();
    if (interruption || failure.kind == ScriptFailure::Kind::OutOfMemory) {
        failure.kind = interruption.value_or(failure.kind);
        failure.message = isOverBudget ? budget->error()->message : interruptionText(failure.kind);
        invalidate();
    }
    return failure;
}

JSValueConst ScriptRealm::functionsOfRun(JSValueConst functions)
{
    if (!JS_IsFunction(m_context, functions))
        return functions;
    if (JS_IsUndefined(m_functionsOfRun))
        m_functionsOfRun = JS_Call(m_context, functions, JS_UNDEFINED, 0, nullptr);
    return m_functionsOfRun;
}

void ScriptRealm::endRun()
{
    JS_FreeValue(m_context, std::exchange(m_functionsOfRun, JS_UNDEFINED));
}

bool ScriptRealm::tryEnter()
{
    if (!m_lock.enterIfEmpty(RunControl::current()))
        return false;
    RunControl::current()->setRealm(this);
    m_exchange.freeReleased();
    return true;
}

void ScriptRealm::leave()
{
    m_exchange.forgetRecent();
    m_exchange.collectProxies();
    RunControl::current()->setRealm(nullptr);
    m_lock.leave();
    tidyIfRetired();
}

void ScriptRealm::retire()
{
    m_isRetired = true;
    if (RunControl::current()->realm() != this)
        return;
    m_exchange.freeReleased();
    // Garbage with proxies could make two retired realms keep each other alive.
    if (m_exchange.hasExports() && m_exchange.hasProxies())
        JS_RunGC(m_runtime);
}

void ScriptRealm::tidyIfRetired()
{
    // Freeing runs no script, so the calling thread can keep any other realm that it holds.
    while (m_isRetired && m_exchange.hasReleased() && m_lock.enterIfEmpty(nullptr)) {
        m_exchange.freeReleased();
        m_lock.leave();
    }
}

bool ScriptRealm::isCrowded() const
{
    return m_exchange.hasExports() && memoryLeft() < m_heap.limit() / 4 * 3;
}

qint64 ScriptRealm::takeRetainedBytes()
{
    return m_isInvalidated && !std::exchange(m_isRetentionCounted, true) ? m_initialBytes : 0;
}

bool ScriptRealm::finishJobs()
{
    JSContext *context = nullptr;
    while (JS_IsJobPending(m_runtime)) {
        // A job that was interrupted is a rejected promise, and the next job goes on.
        if (RunControl::shouldStop()) {
            JS_ThrowInternalError(m_context, "interrupted");
            return false;
        }
        if (JS_ExecutePendingJob(m_runtime, &context) < 0)
            JS_FreeValue(context, JS_GetException(context));
    }
    return true;
}

size_t ScriptRealm::memoryLeft() const
{
    const size_t used = m_heap.used() + m_xmlLimits.bytes;
    return used < m_heap.limit() ? m_heap.limit() - used : 0;
}

// Returns false while a built-in method is in progress, whose object may be half updated.
bool ScriptRealm::isInUserCode()
{
    if (JS_HasException(m_context))
        return false;
    const js::Owned error(m_context, JS_CallConstructor(m_context, m_errorClass, 0, nullptr));
    const js::Owned stack(m_context, JS_GetPropertyStr(m_context, error, "stack"));
    QByteArray frames;
    if (!JS_IsString(stack) || !js::toUtf8(m_context, stack, frames))
        JS_FreeValue(m_context, JS_GetException(m_context));
    return !frames.isEmpty() && frames.count("(script") == frames.count('\n');
}

int ScriptRealm::interruptHandler(JSRuntime *, void *opaque)
{
    auto *realm = static_cast<ScriptRealm *>(opaque);
    if (realm->m_lock.isWanted() && realm->isInUserCode()) {
        const RealmUnlocker unlocker;
        realm->m_lock.admitWaiting();
    }
    return RunControl::shouldStop();
}

} // namespace millrace
