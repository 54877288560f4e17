// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/rewriter.h"
#include "engine/script/js/bytecode_compiler.h"
#include "engine/script/realm/script_program.h"
#include "engine/script/script_access.h"
#include "engine/script/script_pool.h"

namespace millrace {

/// The bytecode of a script, with the information needed to run it in any realm.
struct CompiledScript
{
    QString name; ///< For error messages, such as "Destination 2 'Lab'".
    ScriptProgram program;
    QByteArray bytecode;
    std::vector<RuleOperator> ruleOperators; ///< One per enabled rule.
    size_t stepCount = 0; ///< Of the enabled ones.
    bool usesLegacyRegExp = false; ///< Needs RegExp.$1, which slows down every match.
    e4x::FunctionSources functions;
};

/// Compiles scripts and the code templates of their context to QuickJS bytecode, translating E4X on
/// the way. Nothing is executed.
///
/// Compilation stops at the first syntax error or unusable rule or step, and fails with Invalid and
/// its location. Not thread-safe.
class ScriptCompiler
{
public:
    /// Compiles a program in a realm, which can explain a failure. Called only after one.
    using Fallback = std::function<ScriptOutcome<QByteArray>(const ScriptProgram &)>;

    /// `templates`, `access` and `trace`, which may be null, must outlive the compiler.
    ScriptCompiler(const std::vector<CodeTemplate> &templates, const ScriptAccess &access,
                   ScriptTrace *trace, size_t memoryBytes, Fallback fallback)
        : m_templates(templates), m_access(access), m_trace(trace), m_fallback(std::move(fallback)),
          m_compiler(memoryBytes)
    {}

    /// Compiles one function per enabled rule, followed by one for all enabled steps.
    Result<CompiledScript, CompileError> compile(const FilterTransformerSource &source);
    /// Compiles `source` as the body of a single function.
    Result<CompiledScript, CompileError> compile(const QString &name, const QString &source,
                                                 CodeContext context);

private:
    using Fragments = std::vector<ScriptFragment>;

    Fragments templatesFor(CodeContext context) const;
    // The first of `parts` is the shared code. Each of the others becomes a function.
    Result<CompiledScript, CompileError> link(CompiledScript script, std::vector<Fragments> parts);
    Result<QByteArray, CompileError> toBytecode(const QString &name, const ScriptProgram &program);

    const std::vector<CodeTemplate> &m_templates;
    const ScriptAccess &m_access;
    ScriptTrace *const m_trace;
    const Fallback m_fallback;
    BytecodeCompiler m_compiler;
};

} // namespace millrace
