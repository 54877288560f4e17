// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/element_check.h"

#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"
#include "engine/model/scripts/source_location.h"
#include "engine/script/analysis/script_check.h"
#include "engine/script/analysis/script_tokens.h"
#include "engine/script/step_generator.h"

#include <algorithm>

namespace millrace {

namespace {

class ElementChecker
{
public:
    ElementChecker(ElementList list, const ScriptAccess &access) : m_list(list), m_access(access) {}

    void check(const ScriptElement &element, const QString &name)
    {
        const size_t before = m_problems.size();
        for (const ScriptElement &child : childElements(element)) {
            if (child.enabled)
                check(child, u"%1, '%2' in it"_s.arg(name, child.name));
        }

        if (m_problems.size() > before)
            return; // The Iterator would repeat its children's problems.
        const Result<QByteArray> script = m_list == ElementList::Steps
            ? stepScript(element, m_access)
            : ruleScript(element, m_access);
        if (!script) {
            add(element, codeOfFailure(element, script.error()), 0, name, script.error().message);
            return;
        }

        const std::optional<ScriptProblem> problem = checkScript(QString::fromUtf8(*script));
        if (!problem)
            return;

        if (hasOwnScript(element))
            add(element, "syntax-error"_code, problem->line,
                u"%1, line %2"_s.arg(name).arg(problem->line), problem->text);
        else
            add(element, "syntax-error"_code, 0, name, problem->text);
    }

    std::vector<ElementProblem> take() { return std::move(m_problems); }

private:
    DiagnosticCode codeOfFailure(const ScriptElement &element, const Error &error) const
    {
        if (error.code == ErrorCode::Unsupported)
            return "missing-plugin"_code;
        if (error.code != ErrorCode::NotFound && error.code != ErrorCode::Io)
            return "invalid-step"_code;
        const bool isLocal =
            m_access.pathMap().unconfined().toLocal(element.properties.trimmed("scriptPath")).ok();
        return isLocal ? "unreadable-script-file"_code : "windows-path/script-file"_code;
    }

    void add(const ScriptElement &element, DiagnosticCode code, int line, const QString &where,
             const QString &reason)
    {
        // The editor stores this mark before a condition that it has refused.
        const bool isRefused = reason.contains(u"'?\?'") && element.properties.child("field");
        const QString text = isRefused ? u"the condition is not valid; select the rule to see why"_s
                                       : reason;
        m_problems.push_back({diagnostic(code, {text}), element.sequenceNumber, line, where});
    }

    const ElementList m_list;
    const ScriptAccess &m_access;
    std::vector<ElementProblem> m_problems;
};

// Returns the first operator outside brackets that would take a part of the condition around
// `source` for its operand. `alsoLoose` is a further such operator, or null.
std::optional<QString> looseOperator(const QByteArray &source, const char *alsoLoose)
{
    const ScriptTokens tokens(source);
    std::optional<QString> found;
    for (size_t i = 0; i < tokens.size(); ++i) {
        const auto isOneOf = [&](std::initializer_list<const char *> texts) {
            return std::ranges::any_of(
                texts, [&](const char *text) { return text && tokens.is(i, text); });
        };
        if (isOneOf({"(", "[", "{"}))
            i = tokens.closing(i);
        else if (tokens.is(i, "?"))
            return u"?"_s;
        else if (isOneOf({"==", "!=", "===", "!==", "<", ">", "<=", ">="}))
            return std::nullopt; // With a comparison of its own, it is meant to extend the test.
        else if (!found && isOneOf({"||", ",", alsoLoose}))
            found = QString::fromUtf8(tokens[i].text);
    }
    return found;
}

// Returns the operator with which `source` lists alternatives that JavaScript reduces to one value,
// as in `('A', 'B')`, `['A', 'B']` or `'A' || 'B'`. In `$('a') || 'B'`, the second is a default.
std::optional<QString> listOperator(const QByteArray &source)
{
    const ScriptTokens tokens(source);
    size_t first = 1;
    size_t end = tokens.size();
    while ((tokens.is(first, "(") || tokens.is(first, "[")) && tokens.skip(first) == end) {
        ++first;
        --end;
    }

    const bool startsWithConstant = tokens[first].kind == e4x::TokenKind::Number
        || (tokens[first].isQuoted() && !tokens[first].content().isEmpty());
    std::optional<QString> found;
    for (size_t i = first; i < end; i = tokens.skip(i)) {
        if (first == 1 && tokens[i].isOneOf("== != === !== < > <= >="))
            return std::nullopt; // It extends the test.
        const bool followsConstant = startsWithConstant && i == first + 1;
        if (tokens.is(i, ",") || (followsConstant && tokens[i].isOneOf("|| && | &")))
            found = QString::fromUtf8(tokens[i].text);
    }
    return found;
}

// An array is a proper field, in which Contains finds an item.
bool listsFields(const QByteArray &source)
{
    const bool isArray = QByteArray(source).replace('(', ' ').trimmed().startsWith('[');
    return !isArray && listOperator(source) == u","_s;
}

// Contains passes its value to indexOf(), so `'A', 3` starts the search at the fourth character.
bool isTextWithPosition(const QByteArray &source)
{
    const ScriptTokens tokens(source);
    return tokens.size() == 4 && tokens[1].isQuoted() && tokens.is(2, ",")
        && tokens[3].kind == e4x::TokenKind::Number;
}

std::optional<Diagnostic> warningAboutValue(const QByteArray &value, const QByteArray &condition)
{
    const bool compares = condition.contains("EQUAL");
    if (const auto loose = compares ? looseOperator(value, "&&") : std::nullopt) {
        if (*loose == u"?")
            return diagnostic("operator-precedence/choice"_code);
        return diagnostic(*loose == u"&&" ? "operator-precedence/and"_code
                                          : "operator-precedence/value"_code,
                          {*loose});
    }
    if (const auto separator = listOperator(value); separator && !isTextWithPosition(value))
        return diagnostic("operator-precedence/list"_code, {*separator});

    const ScriptTokens tokens(value);
    if (tokens.size() == 2 && tokens[1].text.startsWith('/'))
        return diagnostic("operator-precedence/pattern"_code);
    return std::nullopt;
}

} // namespace

std::vector<DoubtfulField> doubtfulFields(const ScriptElement &element)
{
    const QByteArray kind = elementKind(element);
    const QByteArray condition = element.properties.value("condition", "EXISTS").trimmed();
    const bool compares = condition == "EQUALS" || condition == "NOT_EQUAL";
    const bool isArgument = kind == "DestinationSetFilterStep" && condition.contains("EXIST");
    if ((kind != "RuleBuilderRule" && kind != "DestinationSetFilterStep") || isArgument)
        return {};

    std::vector<DoubtfulField> fields;
    // Other conditions append a member, which binds tighter than a concatenation. In a field,
    // "&&" guards the test, as it is meant to.
    if (listsFields(element.properties.value("field")))
        fields.push_back({"field", diagnostic("operator-precedence/fields"_code)});
    else if (const auto loose = looseOperator(element.properties.value("field"),
                                              compares ? nullptr : "+"))
        fields.push_back({"field", diagnostic("operator-precedence/field"_code, {*loose})});
    const PropertyTree *values = element.properties.child("values");
    if (condition.contains("EXIST") || !values)
        return fields;

    for (const PropertyTree &value : values->children) {
        if (const std::optional<Diagnostic> warning = warningAboutValue(value.text, condition)) {
            fields.push_back({"values", *warning});
            break;
        }
    }
    return fields;
}

std::vector<ElementProblem> checkElements(const std::vector<ScriptElement> &elements,
                                          ElementList list, const ScriptAccess &access)
{
    ElementChecker checker(list, access);
    for (size_t i = 0; i < elements.size(); ++i) {
        if (elements[i].enabled)
            checker.check(elements[i], elementName(list, i, elements));
    }
    return checker.take();
}

bool hasOwnScript(const ScriptElement &element)
{
    const QByteArray kind = elementKind(element);
    return kind == "JavaScriptStep" || kind == "JavaScriptRule" || kind == "ExternalScriptStep"
        || kind == "ExternalScriptRule";
}

QString elementName(ElementList list, size_t index, const std::vector<ScriptElement> &elements)
{
    using enum SourceLocation::Kind;
    return SourceLocation{{},
                          list == ElementList::Steps ? Step : Rule,
                          listedIndex(elements, index),
                          elements[index].name}
        .label();
}

} // namespace millrace
