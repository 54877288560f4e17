// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/portability/parsed_script.h"
#include "engine/script/portability/script_portability.h"

#include <functional>

namespace millrace::portability {

/// Infers the types of a script's expressions from literals, well-known calls and earlier
/// assignments. A variable that is given different types is Unknown. The arguments must outlive
/// this object. Cannot fail. Not thread-safe.
class ValueTypes
{
public:
    /// Receives the type of an object and the token that names one of its members.
    using MemberVisitor = std::function<void(ValueType object, size_t name)>;

    /// `variables` has the initial variables, and is kept up to date.
    ValueTypes(const ParsedScript &script, Variables &variables)
        : m_script(script), m_variables(variables)
    {}

    /// Applies the assignments that end before token `i`. Call it for each token in order, and
    /// then for ParsedScript::end().
    void moveTo(size_t i);

    /// Returns what is known about the variable that token `i` names.
    Variable variableAt(size_t i) const;
    /// Returns the type of the expression that starts at `i`.
    ValueType typeOf(size_t i) const;
    /// Returns whether the expression is or contains a value that Rhino cannot turn into JSON.
    bool hasJsonGap(size_t i) const;
    /// Visits the members in the chain, such as `a.b().c`, that starts at `i`.
    void visitMembers(size_t i, const MemberVisitor &visitor) const { operand(i, visitor); }
    /// If `i` starts `a.b = value` or `a.push(value)`, returns the value's first token, else 0.
    size_t storedValue(size_t i) const;

private:
    struct Operand
    {
        ValueType type;
        size_t end;
    };
    struct Assignment
    {
        size_t end;
        size_t name;
        Variable value;
    };
    struct OuterScope
    {
        size_t end; ///< Of the function that hides it.
        Variables variables;
    };

    Operand operand(size_t i, const MemberVisitor &visitor = {}) const;
    Operand primary(size_t i) const;
    Operand construction(size_t i) const;
    void noteName(size_t i);
    void assign(const Assignment &assignment);

    const ParsedScript &m_script;
    Variables &m_variables;
    std::vector<Assignment> m_pending; ///< Those whose value is being read, innermost last.
    std::vector<OuterScope> m_outerScopes;
};

} // namespace millrace::portability
