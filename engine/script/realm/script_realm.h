// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/jvm_bridge.h"
#include "engine/script/realm/object_exchange.h"
#include "engine/script/realm/realm_lock.h"
#include "engine/script/realm/run_control.h"
#include "engine/script/realm/runtime_code.h"
#include "engine/script/realm/script_program.h"
#include "engine/script/script_heap.h"
#include "engine/script/script_pool.h"

#include <atomic>
#include <memory>
#include <vector>

namespace millrace {

/// One QuickJS runtime and context, with the host objects and the scripts loaded so far. It
/// enforces the time and memory limits by interrupting the script.
///
/// Errors leave a pending JavaScript exception for takeFailure(). Unless noted, use it only on the
/// thread that its RealmLock has admitted. Its objects in maps keep it alive after it leaves its
/// pool.
class ScriptRealm : public std::enable_shared_from_this<ScriptRealm>
{
public:
    /// Creates a realm with E4X and a Host, for newRealm() to complete. Returns null if the memory
    /// limit is too small.
    static std::shared_ptr<ScriptRealm> create(const ScriptLimits &limits,
                                               const std::optional<ClassPath> &jvm,
                                               std::shared_ptr<RuntimeCode> code);
    /// Notes the state of the complete realm, and enters it for the calling thread's RunControl.
    void finishSetup();
    static QString noMemoryText() { return u"There is not enough memory to run a script"_s; }
    /// Explains a failure of the kind TimedOut, OutOfMemory or Stopped.
    static QString interruptionText(ScriptFailure::Kind kind);
    ~ScriptRealm();
    ScriptRealm(const ScriptRealm &) = delete;
    ScriptRealm &operator=(const ScriptRealm &) = delete;

    JSContext *context() const { return m_context; }
    Host &host() { return *m_host; }
    RealmLock &realmLock() { return m_lock; } ///< Thread-safe.
    ObjectExchange &exchange() { return m_exchange; }
    JvmBridge &jvm() { return m_jvm; }

    /// Returns the evaluated ScriptProgram of script `number`, loading `bytecode` on first use, or
    /// JS_EXCEPTION. The realm owns the value.
    JSValueConst functions(int number, const QByteArray &bytecode);

    /// Returns the array of functions for the current run, given the result of functions(). Runs
    /// the code templates once per run. The value is valid until endRun().
    JSValueConst functionsOfRun(JSValueConst functions);
    void endRun();

    /// Enters for the calling thread's RunControl, unless a run is inside. Thread-safe.
    bool tryEnter();
    void leave();
    /// Ends the realm's use for new runs. It continues to serve its objects in maps. Thread-safe.
    void retire();
    /// Frees the released objects of a retired realm, unless a run is inside. Thread-safe.
    void tidyIfRetired();
    /// Returns whether objects in maps leave too little of the memory limit for further runs.
    bool isCrowded() const;
    /// Returns the size of a realm that only its objects in maps will keep alive, once, and
    /// otherwise zero.
    qint64 takeRetainedBytes();
    size_t memoryLeft() const;

    /// Runs pending promise jobs. Returns false, with an exception pending, if interrupted.
    bool finishJobs();

    /// Clears and describes the pending exception. Invalidates the realm if the script was
    /// interrupted or ran out of memory.
    ScriptFailure takeFailure(const ScriptProgram &program);
    /// Marks the realm as unsafe to reuse.
    void invalidate() { m_isInvalidated = true; }
    /// Returns false if it was invalidated, or if the next run would execute the promise jobs of an
    /// earlier one.
    bool isReusable() const { return !m_isInvalidated && !JS_IsJobPending(m_runtime); }

private:
    ScriptRealm(const ScriptLimits &limits, const std::optional<ClassPath> &jvm,
                std::shared_ptr<RuntimeCode> code)
        : m_code(std::move(code)), m_jvm(*this, jvm), m_heap(limits.memoryBytes)
    {}

    bool isInUserCode();
    static int interruptHandler(JSRuntime *runtime, void *realm);

    const std::shared_ptr<RuntimeCode> m_code;
    RealmLock m_lock;
    ObjectExchange m_exchange{*this};
    JvmBridge m_jvm;
    ScriptHeap m_heap;
    JSRuntime *m_runtime = nullptr;
    JSContext *m_context = nullptr;
    e4x::E4xLimits m_xmlLimits;
    std::unique_ptr<Host> m_host;
    std::vector<JSValue> m_functions; ///< Indexed by script number; undefined until loaded.
    JSValue m_functionsOfRun = JS_UNDEFINED;
    JSValue m_errorClass = JS_UNDEFINED;
    std::atomic<bool> m_isRetired = false;
    qint64 m_initialBytes = 0;
    bool m_isRetentionCounted = false;
    bool m_isInvalidated = false;
};

} // namespace millrace
