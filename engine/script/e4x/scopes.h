// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/lexer.h"
#include "engine/script/e4x/rewriter.h"

namespace millrace::e4x {

/// The changes that give a script's names the meaning they have in Rhino.
struct ScopeChanges
{
    QHash<qsizetype, QByteArray> tokens; ///< The new text of tokens, by their position.
    bool usesIterator = false; ///< Whether a for…in loop may meet the result of Iterator().
    bool aliasesBuiltIn = false; ///< See TopLevelNames::aliasesBuiltIn.
};

/// Records where a script declares and uses names, and finds where `let` and `const` differ in
/// Rhino: a constant is visible in its whole function, assigning to it does nothing, and a name can
/// be used before its declaration has run. All other declarations stay as they are.
///
/// The parser learns that `[a, b]` is a pattern only after parsing it. Each name therefore starts
/// as a use; assign() and declare() then apply to the names since a mark(), except those that
/// forget() has excluded. Cannot fail. Not thread-safe.
class Scopes
{
public:
    /// Unbraced is a declaration that is the body of an `if`, a `with` or a label.
    enum class Kind { Block, Loop, Unbraced, Switch, With, Function, FunctionDeclaration };
    /// Local is scoped like Let but never changed, as for the variable of a loop or catch clause.
    enum class Binding { Var, Let, Const, Local };
    enum class Spelling { Name, ShorthandProperty };

    /// Opens a scope at its brace or `switch` keyword. Other scopes may pass any position in front.
    void open(Kind kind, qsizetype start);
    /// Closes the current scope, whose last byte is in front of `end`.
    void close(qsizetype end);
    /// Ends the head of a switch statement, which does not see the variables of the cases.
    void startCases(qsizetype position) { m_scopes[m_current].casesStart = position; }
    void setStrict() { m_scopes[m_current].isStrict = true; }

    void use(const Token &name, Spelling spelling = Spelling::Name);
    size_t mark() const { return m_targets.size(); }
    void forget(size_t mark) { m_targets.resize(mark); }
    void assign(size_t mark);
    /// `keyword` is the position of `let` or `const`, and `end` that after the initializer.
    void declare(size_t mark, Binding binding, qsizetype keyword = 0, qsizetype end = 0);

    /// Returns all declared variables.
    std::vector<VariableRange> variableRanges() const;
    /// Returns what the script shares with the other scripts of its function.
    TopLevelNames topLevelNames() const;
    /// `shared` covers all scripts of the function, including this one.
    ScopeChanges changes(const TopLevelNames &shared) const;

private:
    enum class Role { Read, Assigned, Declared };
    struct Use
    {
        QByteArrayView name;
        qsizetype position;
        size_t scope;
        Spelling spelling;
        Role role = Role::Read;
    };
    struct Variable
    {
        QByteArrayView name;
        Binding binding;
        size_t scope;
        qsizetype keyword;
        qsizetype end;
        bool isUnbraced;
    };
    struct Scope
    {
        Kind kind = Kind::Function;
        size_t parent = 0;
        size_t function = 0; ///< The innermost scope that is a function, which may be this one.
        qsizetype start = 0;
        qsizetype end = 0;
        bool isStrict = false;
        QHash<QByteArrayView, int> declarations; ///< Of a function, including its blocks.
        qsizetype casesStart = 0;
    };
    class Resolver;

    std::vector<Scope> m_scopes{Scope()};
    size_t m_current = 0;
    std::vector<Use> m_uses;
    std::vector<size_t> m_targets; ///< Indexes into m_uses.
    std::vector<Variable> m_variables;
};

} // namespace millrace::e4x
