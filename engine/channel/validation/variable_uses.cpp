// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/variable_uses.h"

#include "engine/script/analysis/script_tokens.h"

#include <algorithm>

namespace millrace {

namespace {

class VariableFinder
{
public:
    explicit VariableFinder(const QByteArray &script) : m_script(script), m_tokens(script) {}

    VariableUses find()
    {
        for (size_t i = 0; i < m_tokens.size(); ++i) {
            const e4x::Token &token = m_tokens[i];
            m_line += int(m_script.sliced(m_lineAt, token.start - m_lineAt).count('\n'));
            m_lineAt = token.start;
            if (isOneOf(i, {"(", "[", "{"}))
                open(i);
            else if (isOneOf(i, {")", "]", "}"}) && m_brackets.size() > 1)
                m_brackets.pop_back();
            else if (isOneOf(i, {"var", "let", "const", ";"}))
                m_brackets.back().isInDeclaration = !m_tokens.is(i, ";");
            else if (token.kind == e4x::TokenKind::Name)
                name(i);
        }
        if (m_tokens.hasGaps())
            m_uses.reads.clear();
        return std::move(m_uses);
    }

private:
    struct Bracket
    {
        bool bindsNames = false; // Parameters, a destructuring pattern, or a class body.
        bool isXmlFilter = false; // Names in it may be those of children.
        bool isInDeclaration = false; // After var, let or const.
    };

    // An index below 0 wraps around, and so is out of range too.
    bool isOneOf(size_t i, std::initializer_list<const char *> texts) const
    {
        return std::ranges::any_of(texts, [&](const char *text) { return m_tokens.is(i, text); });
    }

    bool startsDeclarator(size_t i) const
    {
        return isOneOf(i - 1, {"var", "let", "const"})
            || (m_tokens.is(i - 1, ",") && m_brackets.back().isInDeclaration);
    }

    void open(size_t i)
    {
        const size_t next = m_tokens.closing(i) + 1;
        Bracket bracket{m_brackets.back().bindsNames, m_brackets.back().isXmlFilter};
        if (m_tokens.is(i, "(")) {
            bracket.isXmlFilter |= m_tokens.is(i - 1, ".");
            bracket.bindsNames |= m_tokens.is(next, "=>") || m_tokens.is(i - 1, "function")
                || m_tokens.is(i - 2, "function") || m_tokens.is(i - 1, "typeof")
                || (m_tokens.is(next, "{")
                    && !isOneOf(i - 1, {"if", "while", "switch", "for", "each"}));
        } else {
            const bool isIndex = m_tokens.is(i, "[") && !m_tokens[i].newlineBefore
                && (m_tokens[i - 1].kind == e4x::TokenKind::Name || isOneOf(i - 1, {"]", ")"}));
            bracket.bindsNames |= startsDeclarator(i)
                || (!isIndex && isOneOf(next, {"=", "in", "of"})) || m_tokens.is(i - 2, "class")
                || m_tokens.is(i - 1, "class") || m_tokens.is(i - 2, "extends");
        }
        m_brackets.push_back(bracket);
    }

    // Two plain names in a row are a syntax error, which is reported elsewhere.
    bool adjoinsName(size_t i) const
    {
        const auto isPlain = [this](size_t at) {
            return m_tokens[at].kind == e4x::TokenKind::Name
                && !ScriptTokens::isKeyword(m_tokens[at].text)
                && !isOneOf(at, {"class", "extends"});
        };
        return isPlain(i - 1) && isPlain(i) && !m_tokens[i].newlineBefore;
    }

    bool isNoVariable(size_t i) const
    {
        return ScriptTokens::isKeyword(m_tokens[i].text)
            || isOneOf(i, {"break", "continue", "debugger", "class", "extends", "static", "export"})
            || isOneOf(i - 1, {".", "?.", "..", "::", "@", "break", "continue"})
            || (m_tokens.is(i - 1, "default") && m_tokens.is(i, "xml"))
            // A key or a label.
            || (m_tokens.is(i + 1, ":") && !isOneOf(i - 1, {"?", "case"}))
            || (isOneOf(i, {"get", "set"}) && m_tokens[i + 1].kind != e4x::TokenKind::Punctuator)
            || adjoinsName(i) || adjoinsName(i + 1);
    }

    void name(size_t i)
    {
        const QString text = QString::fromUtf8(m_tokens[i].text);
        // Libraries export themselves as members of the global object.
        if (m_tokens.is(i - 1, ".") && m_tokens.is(i + 1, "=")
            && isOneOf(i - 2, {"this", "globalThis", "global", "root", "self", "window"}))
            m_uses.declared.insert(text);
        if (isNoVariable(i))
            return;
        if (m_brackets.back().bindsNames || startsDeclarator(i)
            || isOneOf(i - 1, {"function", "class", "typeof"})
            || (m_tokens.is(i - 1, "*") && m_tokens.is(i - 2, "function"))
            || isOneOf(i + 1, {"=", "=>", "in", "of"}))
            m_uses.declared.insert(text);
        else if (!m_brackets.back().isXmlFilter
                 && (!m_tokens.is(i + 1, "(") || m_tokens.is(i - 1, "new")))
            m_uses.reads.push_back({text, m_line});
    }

    const QByteArrayView m_script;
    const ScriptTokens m_tokens;
    std::vector<Bracket> m_brackets = std::vector<Bracket>(1);
    VariableUses m_uses;
    int m_line = 1;
    qsizetype m_lineAt = 0;
};

} // namespace

VariableUses variablesIn(const QByteArray &script)
{
    return VariableFinder(script).find();
}

} // namespace millrace
