// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/script/portability/checks.h"

namespace millrace::portability {

namespace {

// Returns whether `text` has the escape sequence \u{…}.
bool hasCodePointEscape(QByteArrayView text)
{
    for (qsizetype i = text.indexOf('\\'); i >= 0 && i + 2 < text.size();
         i = text.indexOf('\\', i + 2)) {
        if (text.sliced(i + 1).startsWith("u{"))
            return true;
    }
    return false;
}

// Removes the backslash of each escape sequence, which is enough to find a pattern's groups.
QByteArray withoutEscapes(QByteArrayView text)
{
    QByteArray plain;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i] == '\\' && i + 1 < text.size())
            ++i;
        plain += text[i];
    }
    return plain;
}

class SyntaxCheck
{
public:
    SyntaxCheck(const ScriptTokens &script, Report &report) : m_script(script), m_report(report) {}

    void check(size_t i)
    {
        const ScriptToken &token = m_script[i];
        if (m_script.startsProperty(i))
            property(i);
        if (token.kind == e4x::TokenKind::Punctuator)
            punctuator(i);
        else if (token.kind == e4x::TokenKind::String && !token.isQuoted())
            literal(i);
        else if (token.kind == e4x::TokenKind::Number)
            number(i);
        else if (hasCodePointEscape(token.text))
            lacks(i, "the escape sequence \\u{…}", "Write \\uXXXX, or the character itself");
        else if (token.isName() && !m_script.isMember(i))
            word(i);
    }

private:
    void lacks(size_t i, const QByteArray &what, const char *advice)
    {
        const QString text = QString::fromUtf8("OIE does not support " + what + ". " + advice
                                               + '.');
        // What is in a string, also in the arguments of RegExp(), does not concern the compiler.
        if (m_script[i].isQuoted() || m_script[i].is("("))
            m_report.add(i, text);
        else
            m_report.reject(i, text);
    }

    void number(size_t i)
    {
        if (m_script[i].text.contains('_'))
            lacks(i, "separators in numbers", "Remove the underscores");
        if (m_script[i].text.endsWith('n'))
            lacks(i, "BigInt literals", "Use java.math.BigInteger");
    }

    void literal(size_t i)
    {
        const ScriptToken &token = m_script[i];
        if (token.initial == '`') {
            templateLiteral(i);
        } else if (token.initial == '/' && token.isPrimary) {
            const qsizetype end = token.text.lastIndexOf('/');
            pattern(i, token.text.first(end));
            flags(i, token.text.sliced(end + 1));
        } else if (token.initial == '<' && token.text.size() == 4 && token.text.endsWith("/>")) {
            m_report.add(i, u"OIE fails on an XML literal as short as <a/>. Write <a></a>."_s);
        }
    }

    void punctuator(size_t i)
    {
        const ScriptToken &token = m_script[i];
        const ScriptToken &parent = m_script[token.parent];
        if (token.is("...")) {
            lacks(i, "spread and rest syntax (...)",
                  "Use concat(), apply(), Object.assign() or arguments");
        } else if (token.is("?.")) {
            lacks(i, "optional chaining (?.)", "Write a && a.b");
        } else if (token.is("\?\?")) {
            lacks(i, "the operator \?\?", "Write a != null ? a : b");
        } else if (token.isOneOf("** **=")) {
            lacks(i, "the operator **", "Use Math.pow()");
        } else if (token.isOneOf("||= &&= \?\?=")) {
            lacks(i, "the operator " + token.text.toByteArray(), "Assign in an if statement");
        } else if (token.is("=") && token.pattern != ScriptToken::Pattern::None) {
            lacks(i, "default values in parameters and patterns",
                  "Write if (a === undefined) a = value");
        } else if (token.is(",") && m_script[i + 1].is(")")
                   && parent.pattern != ScriptToken::Pattern::None) {
            lacks(i, "a comma after the last parameter", "Remove it");
        }
    }

    // Rhino reads a template literal as an ordinary string.
    void templateLiteral(size_t i)
    {
        const ScriptToken &token = m_script[i];
        if (!token.isPrimary) {
            lacks(i, "tagged templates", "Call the function with ordinary arguments");
        } else if (m_script[i + 1].opensEmbedded) {
            m_report.add(i,
                         u"OIE leaves ${…} in a template literal as it is. "
                         "Join the parts with +."_s);
        } else if (token.text.contains('\n')) {
            lacks(i, "line breaks in template literals", "Write \\n");
        }
    }

    void pattern(size_t i, QByteArrayView text)
    {
        bool isInClass = false;
        for (qsizetype at = 0; at < text.size(); ++at) {
            const QByteArrayView rest = text.sliced(at);
            if (text[at] == '\\')
                ++at;
            else if (text[at] == '[' || text[at] == ']')
                isInClass = text[at] == '[';
            else if (!isInClass && (rest.startsWith("(?<=") || rest.startsWith("(?<!")))
                lacks(i, "lookbehind in regular expressions",
                      "Capture the text in front, or use java.util.regex.Pattern");
            else if (!isInClass && rest.startsWith("(?<"))
                lacks(i, "named groups in regular expressions", "Use numbered groups");
        }
    }

    void flags(size_t i, QByteArrayView letters)
    {
        for (const char flag : letters) {
            if (flag == 's')
                lacks(i, "the regular expression flag s", "Write [\\s\\S] instead of the dot");
            else if (!QByteArrayView("gim").contains(flag))
                lacks(i, QByteArray("the regular expression flag ") + flag,
                      "Remove it, or use java.util.regex.Pattern");
        }
    }

    void regExpCall(size_t open)
    {
        const std::vector<size_t> arguments = m_script.items(open);
        if (!arguments.empty() && m_script[arguments[0]].isQuoted())
            pattern(open, withoutEscapes(m_script[arguments[0]].content()));
        if (arguments.size() > 1 && m_script[arguments[1]].isQuoted())
            flags(open, m_script[arguments[1]].content());
    }

    void word(size_t i)
    {
        const ScriptToken &token = m_script[i];
        const ScriptToken &next = m_script[i + 1];
        if (token.is("class") && (token.isPrimary || token.statementEnd != 0)) {
            lacks(i, "classes", "Write a constructor function with a prototype");
        } else if (token.is("super") && token.isPrimary) {
            lacks(i, "super", "Call the prototype's method with call(this)");
        } else if (token.is("new") && next.is(".")) {
            lacks(i, "new.target", "Use this instanceof");
        } else if (token.is("async") && startsAsyncFunction(i)) {
            lacks(i, "async functions", "Write an ordinary function");
        } else if (token.is("const") && m_script.opensForHead(i - 1)) {
            lacks(i, "const in the head of a for loop", "Use let");
        } else if (token.is("catch") && m_script[i - 1].is("}")
                   && (next.is("{") || m_script[i + 2].isOneOf("{ ["))) {
            lacks(i, "catch without a variable", "Write catch (e)");
        } else if (token.isOneOf("let yield") && token.keyword != 0) {
            lacks(i, "a variable named " + token.text.toByteArray(), "Rename it");
        } else if (token.is("RegExp") && token.isPrimary && next.is("(")) {
            regExpCall(i + 1);
        }
    }

    bool startsAsyncFunction(size_t i) const
    {
        const ScriptToken &next = m_script[i + 1];
        if (m_script.startsProperty(i))
            return !next.isOneOf(": ( , }");
        return !next.newlineBefore
            && (next.is("function")
                || ((next.isName() || next.is("(")) && m_script[m_script.skip(i + 1)].is("=>")));
    }

    void property(size_t i)
    {
        const ScriptToken &token = m_script[i];
        const ScriptToken &next = m_script[i + 1];
        if (token.is("[") || (token.isOneOf("get set") && next.is("[")))
            lacks(i, "computed property names", "Write object[name]");
        else if (token.is("*"))
            lacks(i, "generator methods", "Write name: function* ()");
        else if (token.isName() && next.isOneOf(", }")
                 && token.pattern != ScriptToken::Pattern::Declared)
            lacks(i, "shorthand properties", "Write {name: name}");
    }

    const ScriptTokens &m_script;
    Report &m_report;
};

} // namespace

void checkSyntax(const ScriptTokens &script, Report &report)
{
    SyntaxCheck syntax(script, report);
    for (size_t i = 1; i < script.size(); ++i)
        syntax.check(i);
}

} // namespace millrace::portability
