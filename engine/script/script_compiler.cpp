// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/script_compiler.h"

#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"
#include "engine/script/analysis/element_check.h"
#include "engine/script/realm/script_failure.h"
#include "engine/script/step_generator.h"
#include "engine/script/trace/script_trace.h"

#include <algorithm>

namespace millrace {

namespace {

CompileError compileError(const QString &name, const SourceLocation &location,
                          const QString &reason)
{
    const QString position = location.toString();
    return {{ErrorCode::Invalid, reason},
            position.isEmpty() ? name : u"%1, %2"_s.arg(name, position),
            location};
}

bool isOnlyForms(const ScriptElement &element)
{
    return !hasOwnScript(element) && std::ranges::all_of(childElements(element), isOnlyForms);
}

// Lets host/table_checks.js watch the functions of a mapping table from an earlier version, before
// they look at the message. No line moves.
QByteArray withTableWatch(QByteArray code)
{
    if (!definesTableFunctions(code) || !code.contains("\nvar Mapping = "))
        return code;
    const QByteArray call = "__steps.watchTable(Mapping, msg, sourceMap); ";
    const qsizetype firstUse = code.lastIndexOf("\nMapping.inbound.expectTitles(");
    return firstUse < 0 ? code + "\n;" + call : code.insert(firstUse + 1, call);
}

// Generates the code of the enabled rules or steps.
Result<std::vector<ScriptFragment>, CompileError> elementFragments(
    const FilterTransformerSource &source, SourceLocation::Kind kind, const ScriptAccess &access)
{
    const bool isRule = kind == SourceLocation::Kind::Rule;
    const std::vector<ScriptElement> &elements = isRule ? source.rules : source.steps;
    std::vector<ScriptFragment> fragments;
    for (size_t i = 0; i < elements.size(); ++i) {
        if (!elements[i].enabled)
            continue;
        const SourceLocation origin{source.context, kind,
                                    isRule ? int(i) : listedIndex(elements, i), elements[i].name};
        const Result<QByteArray> code = isRule ? ruleScript(elements[i], access)
                                               : stepScript(elements[i], access);
        if (!code)
            return compileError(source.name, origin, code.error().message);
        fragments.push_back({origin, withTableWatch(*code), {}, isOnlyForms(elements[i])});
    }
    return fragments;
}

// A step also sees the variables of the other steps, which are among `shared`.
void addSites(ScriptTrace &trace, const SourceLocation &origin, const e4x::RewrittenScript &script,
              const e4x::TopLevelNames &shared)
{
    e4x::ScriptProbes probes = script.probes;
    QByteArrayList names = trace.options().debugger ? shared.declarations.keys() : QByteArrayList();
    std::ranges::sort(names);
    for (const QByteArray &name : names)
        probes.variables.push_back({.name = name, .isTopLevel = true});
    trace.sites().add(origin, script.map.source, std::move(probes));
}

} // namespace

Result<CompiledScript, CompileError> ScriptCompiler::compile(const FilterTransformerSource &source)
{
    ASSIGN_OR_RETURN(const auto rules,
                     elementFragments(source, SourceLocation::Kind::Rule, m_access));
    ASSIGN_OR_RETURN(const auto steps,
                     elementFragments(source, SourceLocation::Kind::Step, m_access));

    CompiledScript script;
    script.name = source.name;
    script.stepCount = steps.size();
    std::vector<Fragments> parts{templatesFor(source.context)};
    for (const ScriptFragment &rule : rules) {
        parts.push_back({rule});
        script.ruleOperators.push_back(source.rules[size_t(rule.origin.index)].ruleOperator);
    }
    if (!steps.empty())
        parts.push_back(steps);
    return link(std::move(script), std::move(parts));
}

Result<CompiledScript, CompileError> ScriptCompiler::compile(const QString &name,
                                                             const QString &source,
                                                             CodeContext context)
{
    CompiledScript script;
    script.name = name;
    const ScriptFragment body{{context}, source.toUtf8()};
    return link(std::move(script), {templatesFor(context), {body}});
}

ScriptCompiler::Fragments ScriptCompiler::templatesFor(CodeContext context) const
{
    Fragments fragments;
    for (const CodeTemplate &codeTemplate : m_templates) {
        if (!codeTemplate.contexts.contains(context))
            continue;
        const SourceLocation origin{context, SourceLocation::Kind::CodeTemplate, 0,
                                    codeTemplate.name};
        fragments.push_back({origin, codeTemplate.code});
    }
    return fragments;
}

Result<CompiledScript, CompileError> ScriptCompiler::link(CompiledScript script,
                                                          std::vector<Fragments> parts)
{
    // The fragments run together, so an XML value from one can reach any other.
    e4x::XmlValues values = e4x::XmlValues::None;
    std::vector<e4x::TopLevelNames> names(parts.size());
    std::vector<std::pair<ScriptFragment *, const e4x::TopLevelNames *>> fragments;
    for (size_t i = 0; i < parts.size(); ++i) {
        for (ScriptFragment &fragment : parts[i]) {
            values = std::max(values, e4x::xmlValuesIn(fragment.source));
            names[i].add(e4x::topLevelNamesIn(fragment.source));
            fragments.emplace_back(&fragment, &names[i]);
        }
        if (i > 0)
            names[i].inherit(names.front());
    }
    // A step can pass a built-in to the function of a code template.
    const bool aliasesBuiltIn = std::ranges::any_of(names, &e4x::TopLevelNames::aliasesBuiltIn);
    for (e4x::TopLevelNames &each : names)
        each.aliasesBuiltIn = aliasesBuiltIn;

    for (const auto &[fragment, shared] : fragments) {
        e4x::RewrittenScript rewritten = e4x::rewriteScript(
            fragment->source, values, shared,
            m_trace ? m_trace->probesFor(fragment->origin) : e4x::ProbeOptions());
        if (m_trace)
            addSites(*m_trace, fragment->origin, rewritten, *shared);
        fragment->source = rewritten.source;
        if (!rewritten.problem)
            fragment->map = std::make_shared<const e4x::SourceMap>(std::move(rewritten.map));
        // Compile each fragment alone: an extra closing brace would end the enclosing function.
        ScriptProgram alone;
        alone.addFunction({*fragment});
        const auto compiled = toBytecode(script.name, alone);
        // QuickJS decides whether plain JavaScript is valid, but the rewriter explains it better.
        if (rewritten.problem && (rewritten.usesE4x || !compiled)) {
            SourceLocation location = fragment->origin;
            location.line = rewritten.problem->line;
            return compileError(script.name, location, rewritten.problem->message);
        }
        if (!compiled)
            return compiled.error();
        script.usesLegacyRegExp |= rewritten.usesLegacyRegExp;
        script.functions.insert(rewritten.functions);
    }

    script.program.addShared(parts.front());
    for (size_t i = 1; i < parts.size(); ++i)
        script.program.addFunction(parts[i]);
    ASSIGN_OR_RETURN(const auto bytecode, toBytecode(script.name, script.program));
    script.bytecode = bytecode;
    return script;
}

Result<QByteArray, CompileError> ScriptCompiler::toBytecode(const QString &name,
                                                            const ScriptProgram &program)
{
    if (QByteArray bytecode = m_compiler.compile(program.source(), programFileName);
        !bytecode.isEmpty())
        return bytecode;
    ScriptOutcome<QByteArray> outcome = m_fallback(program);
    if (outcome.value)
        return *outcome.value;
    ScriptFailure &failure = *outcome.failure;
    if (const QString prefix = u"SyntaxError: "_s; failure.message.startsWith(prefix))
        failure.message.remove(0, prefix.size());
    return compileError(name, failure.location, failure.message);
}

} // namespace millrace
