// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/host/host.h"
#include "engine/script/host/runtime_code.h"
#include "engine/script/script_heap.h"
#include "engine/script/script_pool.h"
#include "engine/script/script_program.h"

#include <atomic>
#include <chrono>
#include <memory>
#include <vector>

namespace millrace {

/// One QuickJS runtime and context, with the host objects and the scripts loaded so far. It
/// enforces the time and memory limits by interrupting the script.
///
/// Errors leave a pending JavaScript exception for takeFailure(). Use from one thread at a time.
class ScriptRealm
{
public:
    /// Creates a realm, or returns null if the memory limit is too small. Setting `stop` interrupts
    /// the running script. `stop` and `code` must outlive the realm.
    static std::unique_ptr<ScriptRealm> create(const ScriptLimits &limits,
                                               const std::atomic<bool> &stop, RuntimeCode &code);
    static QString noMemoryText() { return u"There is not enough memory to run a script"_s; }
    ~ScriptRealm();
    ScriptRealm(const ScriptRealm &) = delete;
    ScriptRealm &operator=(const ScriptRealm &) = delete;

    JSContext *context() const { return m_context; }
    Host &host() { return *m_host; }

    /// Returns the evaluated ScriptProgram of script `number`, loading `bytecode` on first use, or
    /// JS_EXCEPTION. The realm owns the value.
    JSValueConst functions(int number, const QByteArray &bytecode);

    /// Returns the array of functions for the current run, given the result of functions(). Runs
    /// the code templates once per run. The value is valid until endRun().
    JSValueConst functionsOfRun(JSValueConst functions);
    void endRun();

    /// Sets the stack limit for the calling thread and restarts the timeout. Call it before each
    /// run.
    void enter();
    /// Runs pending promise jobs. Returns false, with an exception pending, if interrupted.
    bool finishJobs();

    /// Clears and describes the pending exception. Invalidates the realm if the script was
    /// interrupted or ran out of memory.
    ScriptFailure takeFailure(const ScriptProgram &program);
    /// Returns true if a limit or a stop request interrupted a script since enter().
    bool wasInterrupted() const { return m_interruption.has_value(); }
    /// Checks for a stop request and the limits, including the thread's Budget.
    bool shouldStop();
    /// Marks the realm as unsafe to reuse.
    void invalidate() { m_isInvalidated = true; }
    bool isInvalidated() const { return m_isInvalidated; }

private:
    ScriptRealm(const ScriptLimits &limits, const std::atomic<bool> &stop)
        : m_limits(limits), m_stop(stop), m_heap(limits.memoryBytes)
    {}

    size_t memoryLeft() const;
    static int interruptHandler(JSRuntime *runtime, void *realm);

    const ScriptLimits m_limits;
    const std::atomic<bool> &m_stop;
    ScriptHeap m_heap;
    JSRuntime *m_runtime = nullptr;
    JSContext *m_context = nullptr;
    e4x::E4xLimits m_xmlLimits;
    std::unique_ptr<Host> m_host;
    std::vector<JSValue> m_functions; ///< Indexed by script number; undefined until loaded.
    JSValue m_functionsOfRun = JS_UNDEFINED;
    std::chrono::steady_clock::time_point m_deadline = std::chrono::steady_clock::time_point::max();
    std::optional<ScriptFailure::Kind> m_interruption;
    bool m_isInvalidated = false;
};

} // namespace millrace
