// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_pool.h"
#include "engine/script/script_program.h"
#include "engine/script/script_realm.h"

#include <deque>
#include <mutex>

namespace millrace {

/// Implements ScriptPool with QuickJS; create it with ScriptPool::create().
///
/// Each run leases an idle ScriptRealm or creates one, so the pool grows to the peak number of
/// concurrent runs. Compile errors are Invalid, and run errors are returned as a ScriptFailure.
/// Thread-safe; no lock is held while a script runs.
class QuickJsPool final : public ScriptPool
{
public:
    QuickJsPool(const QString &channelName, const ScriptLimits &limits,
                std::vector<CodeTemplate> templates)
        : m_channelName(channelName), m_limits(limits), m_templates(std::move(templates))
    {}

    Result<ScriptId> compileFilterTransformer(const FilterTransformerSource &source) override;
    Result<ScriptId> compileScript(const QString &place, const QString &script,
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
    ScriptOutcome<bool> runLifecycle(ScriptId id, ScriptContext &context) override;

    void requestStop() override { m_stop = true; }
    void reset() override { m_stop = false; }

private:
    struct Script
    {
        int number = 0;
        QString place; // "Destination 2 'Lab'"
        ScriptProgram program;
        QByteArray bytecode;
        std::vector<RuleOperator> ruleOperators; ///< One per enabled rule.
        bool hasSteps = false;
        /// If set, the realm is discarded after each run, so that changes cannot leak into the
        /// next.
        bool mayChangeBuiltIns = false;
        bool usesLegacyRegExp = false; ///< Needs RegExp.$1, which also changes built-ins.
        FunctionSources functions;
    };

    /// Exclusive use of a realm, which returns to the pool on destruction.
    class Lease
    {
    public:
        explicit Lease(QuickJsPool &pool);
        ~Lease();
        Lease(const Lease &) = delete;
        Lease &operator=(const Lease &) = delete;

        explicit operator bool() const { return m_realm != nullptr; } ///< False if out of memory.
        ScriptRealm &operator*() const { return *m_realm; }
        ScriptRealm *operator->() const { return m_realm.get(); }

    private:
        QuickJsPool &m_pool;
        std::unique_ptr<ScriptRealm> m_realm;
    };

    template<typename T, typename Body>
    ScriptOutcome<T> run(ScriptId id, ScriptContext &context, ScriptStage stage,
                         const char *loggerName, Body body);

    std::vector<ScriptFragment> templatesFor(CodeContext context) const;
    // `pieces` are compiled one by one first, so that an error names its own script.
    Result<ScriptId> compile(Script script, const std::vector<ScriptFragment> &pieces);
    std::unique_ptr<ScriptRealm> acquireRealm();
    void releaseRealm(std::unique_ptr<ScriptRealm> realm);
    const Script *find(ScriptId id) const;

    std::optional<FilterTransformerOutput> filterAndTransform(ScriptRealm &realm,
                                                              const Script *script,
                                                              JSValueConst functions,
                                                              const FilterTransformerInput &input);

    const QString m_channelName;
    const ScriptLimits m_limits;
    const std::vector<CodeTemplate> m_templates;
    std::atomic<bool> m_stop = false;
    mutable std::mutex m_mutex;
    std::vector<std::unique_ptr<ScriptRealm>> m_idle; // guarded by m_mutex
    std::deque<Script> m_scripts; // guarded by m_mutex; a script never changes once it is in
    RuntimeCode m_runtimeCode;
};

} // namespace millrace
