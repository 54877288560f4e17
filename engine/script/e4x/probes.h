// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Probes are calls that the rewriter adds to a script so that a preview can follow it:
/// - `__probe.element(site)` starts a rule or step.
/// - `__probe.value(site, value)` reports and returns the value of an expression.
/// - `__probe.statement(site, evaluate)` precedes a statement. `evaluate` runs code in its scope.
/// - `__probe.reach(site)` precedes a statement, and only notes that it was reached.
/// - `__probe.loop()` precedes a loop and does nothing. QuickJS has no position for a loop's jumps,
///   and reports an interruption there at the last position before them, which this call provides.
/// - `__probe.each(value)` replaces `__e4x.values()`, `__probe.iterable(value)` returns the operand
///   of for…of, and `__probe.itemOfPredicate(scope)` the object of a method call in a predicate.
///   They note where OIE differs.
///
/// The types are plain values, and positions are byte offsets in the source.

#include <QByteArray>

#include <vector>

namespace millrace::e4x {

/// Which probes a script gets.
struct ProbeOptions
{
    bool element = false;
    bool values = false;
    bool statements = false;
    bool coverage = false; ///< Has no effect together with `statements`.
    bool basics = false; ///< Those for loops and predicates, which every preview has.
    int firstSite = 0; ///< The number of the first probe. The others follow without gaps.
};

/// The place of a probe.
struct ProbeSite
{
    enum class Kind { Element, Value, Statement, DebuggerStatement };
    Kind kind = Kind::Statement;
    qsizetype position = 0;
    QByteArray name = {}; ///< What a value is assigned or passed to, or its keyword.
    qsizetype end = 0; ///< Set only for the statements of ProbeOptions::coverage.
};

/// A declared variable and the part of the source in which it is visible.
struct VariableRange
{
    QByteArray name;
    qsizetype start = 0;
    qsizetype end = 0;
    bool isTopLevel = false; ///< If set, it is visible everywhere and the range is empty.
};

/// The probes of one script.
struct ScriptProbes
{
    std::vector<ProbeSite> sites; ///< In the order of their numbers.
    std::vector<VariableRange> variables; ///< Only if it has statement probes.
};

} // namespace millrace::e4x
