// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/realm/script_program.h"
#include "engine/script/realm/script_realm.h"
#include "engine/script/script_compiler.h"
#include "engine/script/script_pool.h"
#include "engine/script/script_thread.h"

#include <deque>
#include <mutex>

namespace millrace {

/// Implements ScriptPool with QuickJS; create it with ScriptPool::create().
///
/// Each run takes an idle ScriptThread and ScriptRealm or creates them, so the pool grows to the
/// peak number of concurrent runs. Compile errors are Invalid, and run errors are returned as a
/// ScriptFailure. Thread-safe; no lock is held while a script runs.
class QuickJsPool final : public ScriptPool
{
public:
    QuickJsPool(const QString &channelName, const ScriptLimits &limits,
                std::vector<CodeTemplate> templates, std::optional<ClassPath> jvm,
                ScriptPoolOptions options)
        : m_channelName(channelName), m_limits(limits), m_templates(std::move(templates)),
          m_jvm(std::move(jvm)), m_options(std::move(options))
    {}
    ~QuickJsPool() override;

    Result<ScriptId, CompileError> compileFilterTransformer(
        const FilterTransformerSource &source) override;
    Result<ScriptId, CompileError> compileScript(const QString &name, const QString &script,
                                                 CodeContext context) override;

    ScriptOutcome<FilterTransformerOutput> runFilterTransformer(
        ScriptId id, ScriptContext &context, const FilterTransformerInput &input) override;
    ScriptOutcome<std::optional<QByteArray>> runPreprocessor(ScriptId id, ScriptContext &context,
                                                             const QByteArray &message) override;
    ScriptOutcome<std::optional<Response>> runPostprocessor(ScriptId id,
                                                            ScriptContext &context) override;
    ScriptOutcome<QByteArray> runAttachmentHandler(ScriptId id, ScriptContext &context,
                                                   const QByteArray &message,
                                                   ContentForm form) override;
    ScriptOutcome<JavaScriptWriterResult> runWriter(ScriptId id, ScriptContext &context) override;
    ScriptOutcome<std::vector<RawMessage>> runReader(ScriptId id, ScriptContext &context) override;
    ScriptOutcome<std::optional<QByteArray>> runBatchScript(ScriptId id, ScriptContext &context,
                                                            TextReader &reader) override;
    ScriptOutcome<ScriptRows> runRowQuery(ScriptId id, ScriptContext &context) override;
    ScriptOutcome<bool> runRowUpdate(ScriptId id, ScriptContext &context) override;
    ScriptOutcome<ScriptVerdict> runAuthenticator(ScriptId id, ScriptContext &context) override;
    ScriptOutcome<bool> runLifecycle(ScriptId id, ScriptContext &context) override;

    void requestStop() override { *m_stop = true; }
    void reset() override { *m_stop = false; }
    void restoreBuiltIns() override;

    ScriptTrace *trace() const override { return m_options.trace.get(); }

private:
    /// A run and its realm, which returns to the pool on destruction.
    class Lease
    {
    public:
        /// `pool` must outlive this object, unless the realm is invalidated.
        explicit Lease(QuickJsPool &pool);
        ~Lease();
        Lease(const Lease &) = delete;
        Lease &operator=(const Lease &) = delete;

        explicit operator bool() const { return m_realm != nullptr; } ///< False if out of memory.
        ScriptRealm &operator*() const { return *m_realm; }
        ScriptRealm *operator->() const { return m_realm.get(); }

    private:
        QuickJsPool &m_pool;
        const std::shared_ptr<const std::atomic<bool>> m_stop;
        RunControl m_control;
        std::shared_ptr<ScriptRealm> m_realm;
    };

    template<typename T, typename Body>
    ScriptOutcome<T> run(ScriptId id, ScriptContext &context, ScriptStage stage,
                         const char *loggerName, Body body);
    template<typename T, typename Body>
    ScriptOutcome<T> runOnThisThread(ScriptId id, ScriptContext &context, ScriptStage stage,
                                     const char *loggerName, const Body &body);
    std::optional<ScriptFailure> runOnScriptThread(std::function<void()> task,
                                                   const CompiledScript *script,
                                                   const ScriptContext &context, ScriptStage stage);
    std::chrono::milliseconds processorTimeOf(ScriptStage stage) const;

    template<typename... Source>
    Result<ScriptId, CompileError> compile(const Source &...source);
    std::shared_ptr<ScriptRealm> acquireRealm();
    std::shared_ptr<ScriptRealm> takeIdleRealm();
    void addIdleRealm(std::shared_ptr<ScriptRealm> realm);
    const CompiledScript *find(ScriptId id) const;

    std::optional<FilterTransformerOutput> filterAndTransform(ScriptRealm &realm,
                                                              const CompiledScript *script,
                                                              JSValueConst functions,
                                                              const FilterTransformerInput &input);

    const QString m_channelName;
    const ScriptLimits m_limits;
    const std::vector<CodeTemplate> m_templates;
    const std::optional<ClassPath> m_jvm;
    const ScriptPoolOptions m_options;
    /// Shared with the runs, because an abandoned one outlives the pool.
    const std::shared_ptr<std::atomic<bool>> m_stop = std::make_shared<std::atomic<bool>>();
    mutable std::mutex m_mutex;
    std::vector<std::shared_ptr<ScriptRealm>> m_idle; // guarded by m_mutex
    std::vector<std::unique_ptr<ScriptThread>> m_idleThreads; // guarded by m_mutex
    /// Guarded by m_mutex. Entries are immutable.
    std::deque<CompiledScript> m_scripts;
};

} // namespace millrace
