// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/variable_rename.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "engine/script/analysis/script_tokens.h"
#include "engine/script/e4x/parser.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::authoring {

namespace {

struct VariableRename
{
    Q_DECLARE_TR_FUNCTIONS(millrace::authoring::VariableRename)
};

// Matches the names in a script with their declarations. The script must outlive it.
class ScriptBindings
{
public:
    explicit ScriptBindings(const QByteArray &script) : tokens(script)
    {
        if (tokens.hasSyntaxError())
            return;
        e4x::ScriptParser parser(script, e4x::XmlValues::None);
        try {
            parser.parse();
            m_variables = parser.scopes().variableRanges();
        } catch (const e4x::ScriptSyntaxError &) {
            // Without declarations, nothing is renamed.
        }
    }

    // Returns the tokens that spell `name` and are not properties, methods or labels.
    std::vector<size_t> usesOf(QByteArrayView name) const
    {
        std::vector<size_t> uses;
        for (size_t i = 1; i < tokens.size(); ++i) {
            if (tokens[i].text == name && isVariable(i))
                uses.push_back(i);
        }
        return uses;
    }

    bool isVariable(size_t i) const
    {
        const ScriptToken &token = tokens[i];
        const bool isKeyOrLabel = tokens.is(i + 1, ":")
            && (tokens.startsProperty(i) || token.statementEnd != 0);
        const bool isJump = tokens[i - 1].isOneOf("break continue") && !token.newlineBefore;
        const bool isMethod = tokens[i + 1].opensParameters && functionKeywordOf(i) == 0;
        const bool isForEach = tokens.is(i - 1, "for");
        // In msg.ns::id, the namespace is a variable although it follows a dot.
        const bool isProperty = tokens.isMember(i) && !tokens.is(i + 1, "::");
        return token.isName() && !isProperty && !isKeyOrLabel && !isJump && !isMethod && !isForEach;
    }

    // Returns the innermost declaration that token `i` sees, or null.
    const e4x::VariableRange *declarationOf(size_t i) const
    {
        // The name of a function statement belongs to the scope around the function.
        const size_t keyword = functionKeywordOf(i);
        const bool namesStatement = keyword != 0 && !tokens[keyword].isPrimary;

        const ScriptToken &token = tokens[i];
        const e4x::VariableRange *found = nullptr;
        for (const e4x::VariableRange &variable : m_variables) {
            if (variable.name != token.text)
                continue;
            const bool isAround = variable.start <= token.start && token.start < variable.end
                && !(namesStatement && variable.start >= tokens[keyword].start);
            const bool isInner = !found || found->isTopLevel || variable.start > found->start;
            if (variable.isTopLevel ? !found : isAround && isInner)
                found = &variable;
        }
        return found;
    }

    // Returns whether the script declares `name` for its neighbors, or expects it from them.
    bool shares(QByteArrayView name) const
    {
        return !usesOf("eval").empty() || std::ranges::any_of(usesOf(name), [this](size_t i) {
            const e4x::VariableRange *declaration = declarationOf(i);
            return !declaration || declaration->isTopLevel || isConstantOfScript(i);
        });
    }

    // In Rhino, a constant is also visible outside its block.
    bool isConstantOfScript(size_t i) const
    {
        return isDeclaredBy(i, "const") && tokens[i].function == 0;
    }

    bool isDeclaredBy(size_t i, const char *keyword) const
    {
        while (tokens[i].keyword == 0 && tokens[i].pattern == ScriptToken::Pattern::Declared)
            i = tokens[i].parent;
        return tokens.is(tokens[i].keyword, keyword);
    }

    // In msg.OBX.(code == 'A'), `code` is a child of each OBX that has one, and otherwise a
    // variable.
    bool isInXmlFilter(size_t i) const
    {
        for (size_t open = tokens[i].parent; open != 0; open = tokens[open].parent) {
            if (tokens.is(open, "(") && tokens.is(open - 1, "."))
                return true;
        }
        return false;
    }

    const ScriptTokens tokens;

private:
    // Returns the first keyword of the function that token `i` names, or 0.
    size_t functionKeywordOf(size_t i) const
    {
        const size_t keyword = i - (tokens.is(i - 1, "*") ? 2 : 1);
        if (!tokens.is(keyword, "function"))
            return 0;
        return tokens.is(keyword - 1, "async") ? keyword - 1 : keyword;
    }

    std::vector<e4x::VariableRange> m_variables;
};

struct RenamedVariable
{
    QByteArray name;
    std::vector<size_t> uses = {};
    bool isShared = false; ///< The neighbors can see it.
};

Error renameRefusal(const QString &pattern, const QByteArray &name)
{
    return {ErrorCode::Invalid, pattern.arg(QString::fromUtf8(name))};
}

Result<void> checkNameIsPrivate(const QByteArray &name, const ScriptNeighbors &neighbors)
{
    if (neighbors.isLibrary)
        return Error{
            ErrorCode::Conflict,
            VariableRename::tr("Other scripts may use %1. Replace it with Search in workspace.")
                .arg(QString::fromUtf8(name))};

    // The engine reads `msg` after a script, even if that has declared it again.
    const auto isSame = [&name](const ScriptName &known) {
        return known.name.section(u'.', 0, 0).toUtf8() == name;
    };
    if (std::ranges::any_of(scriptNames(), isSame))
        return renameRefusal(VariableRename::tr("%1 is a name that the engine provides."), name);

    for (const QByteArray &other : neighbors.scripts) {
        if (other.contains(name) && ScriptBindings(other).shares(name))
            return renameRefusal(
                VariableRename::tr("Another step or rule of this connector also uses %1."), name);
    }
    return {};
}

// Returns whether a declaration of the name reaches further than its block, and so might capture
// uses that seem to belong to another one. An example is `catch (e) { var e; }`.
bool hasLeakingDeclaration(const ScriptBindings &script, const std::vector<size_t> &uses)
{
    return std::ranges::any_of(uses, [&](size_t i) {
        const e4x::VariableRange *own = script.declarationOf(i);
        const size_t body = script.tokens[i].function;
        const bool isInBlock = own && !own->isTopLevel
            && (body == 0 || own->start > script.tokens[body].start);
        return isInBlock && (script.isDeclaredBy(i, "var") || script.isDeclaredBy(i, "const"));
    });
}

Result<RenamedVariable> variableToRename(const ScriptBindings &script, qsizetype position,
                                         const ScriptNeighbors &neighbors)
{
    const ScriptTokens &tokens = script.tokens;
    if (tokens.hasSyntaxError())
        return Error{ErrorCode::Invalid, VariableRename::tr("Correct the syntax error first.")};

    size_t at = 1;
    while (at < tokens.size() && !(tokens[at].isName() && tokens[at].end >= position))
        ++at;
    const bool isOnVariable = script.isVariable(at) && tokens[at].start <= position;
    const e4x::VariableRange *declaration = isOnVariable ? script.declarationOf(at) : nullptr;
    if (!declaration)
        return Error{ErrorCode::Invalid,
                     VariableRename::tr(
                         "Place the cursor on a variable or function that this script declares.")};

    for (const char *word : {"eval", "with", "class"}) {
        if (!script.usesOf(word).empty())
            return renameRefusal(
                VariableRename::tr(
                    "Variables cannot be renamed safely in a script that uses \"%1\"."),
                word);
    }

    // In Rhino's `let (a = a) ...`, the value is outside the scope that surrounds it.
    for (const size_t i : script.usesOf("let")) {
        if (tokens.is(i + 1, "("))
            return renameRefusal(
                VariableRename::tr(
                    "Variables cannot be renamed safely in a script that uses \"%1\"."),
                "let (");
    }

    RenamedVariable variable{declaration->name};
    const std::vector<size_t> all = script.usesOf(variable.name);
    for (const size_t i : all) {
        if (script.declarationOf(i) != declaration)
            continue;
        if (script.isInXmlFilter(i))
            return renameRefusal(
                VariableRename::tr("In an XML filter, %1 may also be the name of an element."),
                variable.name);
        variable.uses.push_back(i);
        variable.isShared |= declaration->isTopLevel || script.isConstantOfScript(i);
    }

    if (variable.uses != all && hasLeakingDeclaration(script, all))
        return renameRefusal(
            VariableRename::tr("%1 is declared in a block and also used outside it."),
            variable.name);
    if (variable.isShared)
        RETURN_IF_ERROR(checkNameIsPrivate(variable.name, neighbors));
    return variable;
}

bool isUsableVariableName(const QString &name)
{
    static const QRegularExpression identifier(uR"(\A[\p{L}_$][\p{L}\d_$]*\z)"_s);
    static const QRegularExpression special(u"^(undefined|NaN|Infinity|await)$"_s);
    // Strict mode has the longest list of reserved words.
    return name.contains(identifier) && !name.contains(special)
        && !checkScript(u"(function () { 'use strict'; var %1; });"_s.arg(name));
}

} // namespace

Result<QString> renamableName(const QByteArray &script, qsizetype position,
                              const ScriptNeighbors &neighbors)
{
    ASSIGN_OR_RETURN(const RenamedVariable variable,
                     variableToRename(ScriptBindings(script), position, neighbors));
    return QString::fromUtf8(variable.name);
}

Result<std::vector<ScriptReplacement>> renameVariable(const QByteArray &script, qsizetype position,
                                                      const QString &name,
                                                      const ScriptNeighbors &neighbors)
{
    const ScriptBindings bindings(script);
    ASSIGN_OR_RETURN(const RenamedVariable variable,
                     variableToRename(bindings, position, neighbors));
    const QByteArray spelled = name.toUtf8();
    std::vector<ScriptReplacement> replacements;
    if (spelled == variable.name)
        return replacements;

    if (!isUsableVariableName(name))
        return renameRefusal(VariableRename::tr("\"%1\" is not a valid name."), spelled);
    if (!bindings.usesOf(spelled).empty())
        return renameRefusal(VariableRename::tr("This script already uses %1."), spelled);
    if (variable.isShared)
        RETURN_IF_ERROR(checkNameIsPrivate(spelled, neighbors));

    for (const size_t i : variable.uses) {
        // The shorthand {id} also names a property, which must stay.
        const QByteArray text = bindings.tokens.startsProperty(i)
            ? QByteArray(variable.name + ": " + spelled)
            : spelled;
        replacements.push_back({bindings.tokens[i].start, bindings.tokens[i].end, text});
    }
    return replacements;
}

} // namespace millrace::authoring
