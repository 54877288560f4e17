// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/scopes.h"

#include <algorithm>
#include <map>

namespace millrace::e4x {

void Scopes::open(Kind kind, qsizetype start)
{
    const Scope &outer = m_scopes[m_current];
    const bool isFunction = kind == Kind::Function || kind == Kind::FunctionDeclaration;
    const size_t function = isFunction ? m_scopes.size() : outer.function;
    m_scopes.push_back({kind, m_current, function, start, start, outer.isStrict, {}});
    m_current = m_scopes.size() - 1;
}

void Scopes::close(qsizetype end)
{
    m_scopes[m_current].end = end;
    m_current = m_scopes[m_current].parent;
}

void Scopes::use(const Token &name, Spelling spelling)
{
    m_targets.push_back(m_uses.size());
    m_uses.push_back({name.text, name.start, m_current, spelling});
}

void Scopes::assign(size_t mark)
{
    for (size_t i = mark; i < m_targets.size(); ++i)
        m_uses[m_targets[i]].role = Role::Assigned;
}

void Scopes::declare(size_t mark, Binding binding, qsizetype keyword, qsizetype end)
{
    const size_t function = m_scopes[m_current].function;
    const bool isUnbraced = m_scopes[m_current].kind == Kind::Unbraced;
    size_t home = binding == Binding::Var ? function : m_current;
    const auto lacksBraces = [](Kind kind) {
        return kind == Kind::Unbraced || kind == Kind::With || kind == Kind::Loop;
    };
    while (isUnbraced && binding == Binding::Let && lacksBraces(m_scopes[home].kind))
        home = m_scopes[home].parent;
    for (size_t i = mark; i < m_targets.size(); ++i) {
        Use &use = m_uses[m_targets[i]];
        use.role = Role::Declared;
        ++m_scopes[function].declarations[use.name];
        m_variables.push_back({use.name, binding, home, keyword, end, isUnbraced});
    }
    forget(mark);
}

std::vector<VariableRange> Scopes::variableRanges() const
{
    std::vector<VariableRange> ranges;
    for (const Variable &variable : m_variables) {
        const Scope &scope = m_scopes[variable.scope];
        ranges.push_back(
            {variable.name.toByteArray(), scope.start, scope.end, variable.scope == 0});
    }
    return ranges;
}

// Matches each use with its variable.
class Scopes::Resolver
{
public:
    Resolver(const Scopes &scopes, const TopLevelNames &shared)
        : m_script(scopes), m_shared(shared), m_visible(scopes.m_scopes.size())
    {
        for (const Variable &variable : scopes.m_variables)
            bind(variable);
        for (const Use &use : scopes.m_uses) {
            if (use.role != Role::Declared)
                resolve(use);
        }
    }

    const QSet<QByteArray> &freeNames() const { return m_free; }

    ScopeChanges changes() const
    {
        ScopeChanges changes{m_ignoredAssignments, m_shared.free.contains("Iterator")};
        std::map<size_t, QByteArrayList> declaredFirst;
        for (const auto &[keyword, statement] : m_statements) {
            if (statement.mustStay || !(statement.isUsedOutside || statement.isUsedEarly))
                continue;
            const bool inBlock = statement.scope != scope(statement.scope).function;
            if (!inBlock || (statement.isUsedOutside && statement.canLeaveBlock)) {
                changes.tokens[keyword] = "var";
            } else if (statement.isUsedEarly) {
                changes.tokens[keyword] = "0,"; // What remains is a list of assignments.
                declaredFirst[statement.scope] += statement.names;
            }
        }

        for (const auto &[index, names] : declaredFirst) {
            const Scope &block = scope(index);
            QByteArray &start = changes.tokens[block.start];
            start = "{let " + names.join(',') + ';';
            if (block.kind == Kind::Switch) {
                start += "switch";
                changes.tokens[block.end - 1] = "}}";
            }
        }
        return changes;
    }

private:
    // One `let` or `const` with all its variables.
    struct Statement
    {
        size_t scope = 0;
        QByteArrayList names;
        bool isUsedEarly = false;
        bool isUsedOutside = false;
        bool canLeaveBlock = true;
        bool mustStay = false; // Changing it would hide an error or another variable.
    };

    const Scope &scope(size_t index) const { return m_script.m_scopes[index]; }
    static bool isLexical(const Variable &variable)
    {
        return variable.binding == Binding::Let || variable.binding == Binding::Const;
    }

    void bind(const Variable &variable)
    {
        size_t home = variable.scope;
        if (isLexical(variable)) {
            const QByteArray name = variable.name.toByteArray();
            const size_t function = scope(home).function;
            const int own = scope(function).declarations.value(variable.name);
            const int all = function == 0 ? std::max(own, m_shared.declarations.value(name)) : own;
            Statement &statement = m_statements[variable.keyword];
            statement.scope = home;
            statement.names += name;
            statement.mustStay |= home == 0 && all > own;
            // Rhino refuses a constant whose name is declared again, so that is modern code.
            if (variable.binding == Binding::Const && all == 1)
                home = function;
            else
                statement.canLeaveBlock = false;
            // Such a `let` may be skipped, so its variable must exist beforehand.
            statement.isUsedEarly |= variable.isUnbraced && variable.binding == Binding::Let;
            statement.isUsedOutside |= scope(variable.scope).kind == Kind::Unbraced
                || (home == 0 && m_shared.free.contains(name));
        }

        const Variable *&known = m_visible[home][variable.name];
        if (known && isLexical(*known)) {
            m_statements[known->keyword].mustStay = true;
            if (isLexical(variable))
                m_statements[variable.keyword].mustStay = true;
        } else if (known && variable.binding == Binding::Let) { // var a; let a;
            m_statements[variable.keyword].isUsedEarly = true;
        }
        known = &variable;
    }

    void resolve(Use use)
    {
        bool mayRunFirst = false;
        for (size_t index = use.scope;; index = scope(index).parent) {
            if (const Variable *variable = m_visible[index].value(use.name)) {
                if (isLexical(*variable))
                    useLexical(use, *variable, mayRunFirst || use.position < variable->end);
                return;
            }
            if (index == 0)
                break;
            mayRunFirst |= scope(index).kind == Kind::FunctionDeclaration;
            if (scope(index).kind == Kind::With) // The name may be a property of its object.
                use.role = Role::Read;
        }
        const QByteArray name = use.name.toByteArray();
        m_free.insert(name);
        if (m_shared.constants.contains(name))
            ignoreAssignment(use);
    }

    void useLexical(const Use &use, const Variable &variable, bool isEarly)
    {
        const Scope &block = scope(variable.scope);
        Statement &statement = m_statements[variable.keyword];
        statement.mustStay |= use.position >= block.start && use.position < block.casesStart;
        statement.isUsedEarly |= isEarly || block.kind == Kind::Switch;
        statement.isUsedOutside |= variable.scope != block.function
            && (use.position < block.start || use.position >= block.end);
        if (variable.binding == Binding::Const) {
            statement.mustStay |= use.role == Role::Assigned && scope(use.scope).isStrict;
            ignoreAssignment(use);
        }
    }

    // Assigns to a copy, so that the expression still has its value.
    void ignoreAssignment(const Use &use)
    {
        if (use.role != Role::Assigned || scope(use.scope).isStrict)
            return;
        const QByteArray name = use.name.toByteArray();
        const QByteArray copy = '[' + name + "][0]";
        m_ignoredAssignments[use.position] = use.spelling == Spelling::Name ? copy
                                                                            : name + ':' + copy;
    }

    const Scopes &m_script;
    const TopLevelNames &m_shared;
    std::vector<QHash<QByteArrayView, const Variable *>> m_visible; // By scope.
    std::map<qsizetype, Statement> m_statements; // By the position of the keyword.
    QHash<qsizetype, QByteArray> m_ignoredAssignments;
    QSet<QByteArray> m_free;
};

TopLevelNames Scopes::topLevelNames() const
{
    TopLevelNames names;
    const TopLevelNames none;
    names.free = Resolver(*this, none).freeNames();
    for (const Variable &variable : m_variables) {
        if (m_scopes[variable.scope].function != 0)
            continue;
        ++names.declarations[variable.name.toByteArray()];
        if (variable.binding == Binding::Const && variable.scope == 0)
            names.constants.insert(variable.name.toByteArray());
    }
    return names;
}

ScopeChanges Scopes::changes(const TopLevelNames &shared) const
{
    return Resolver(*this, shared).changes();
}

} // namespace millrace::e4x
