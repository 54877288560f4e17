// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/portability/parsed_script.h"

#include "engine/script/e4x/parser.h"

#include <algorithm>
#include <string_view>

namespace millrace::portability {

bool ScriptToken::isOneOf(QByteArrayView words) const
{
    if (initial == 0)
        return false;
    const std::string_view list(words.data(), size_t(words.size()));
    const std::string_view word(text.data(), size_t(text.size()));
    for (size_t at = list.find(word); at != std::string_view::npos; at = list.find(word, at + 1)) {
        const size_t after = at + word.size();
        if ((at == 0 || list[at - 1] == ' ') && (after == list.size() || list[after] == ' '))
            return true;
    }
    return false;
}

std::optional<ParsedScript> ParsedScript::parse(QByteArrayView source)
{
    using Construct = e4x::ScriptParser::Construct;
    ParsedScript script(source);
    e4x::ScriptParser parser(source, e4x::XmlValues::None);
    parser.setTokenObserver(
        [&script](qsizetype from, const e4x::Token &token) { script.append(from, token); });
    parser.setConstructObserver([&script](Construct construct, qsizetype start, qsizetype here) {
        ScriptToken &current = script.m_tokens.back();
        switch (construct) {
        case Construct::KeywordStatement:
            script.m_tokens[script.indexAt(start)].statementEnd = script.indexAt(here);
            break;
        case Construct::Variable: current.keyword = script.indexAt(start); break;
        case Construct::Parameters: current.opensParameters = true; break;
        case Construct::Primary: current.isPrimary = true; break;
        }
    });
    try {
        parser.parse();
    } catch (const e4x::ScriptSyntaxError &) {
        return std::nullopt;
    }
    script.link();
    return script;
}

// `from` is where the parser resumed, which is past the last token if that began a literal.
void ParsedScript::append(qsizetype from, const e4x::Token &token)
{
    while (m_tokens.size() > 1 && m_tokens.back().start >= token.start)
        m_tokens.pop_back(); // The parser reads these again.
    if (ScriptToken &last = m_tokens.back(); m_tokens.size() > 1 && from > last.end) {
        if (m_source[from - 1] == '{') {
            ScriptToken brace{{e4x::TokenKind::Punctuator, from - 1, from, false,
                               m_source.sliced(from - 1, 1), '{'}};
            brace.opensEmbedded = true;
            m_tokens.push_back(brace);
        } else if (last.isOneOf("/ /= ` <")) {
            last.end = from;
            last.text = m_source.sliced(last.start, from - last.start);
        }
    }
    m_tokens.push_back({token});
}

size_t ParsedScript::indexAt(qsizetype position) const
{
    const auto found = std::lower_bound(
        m_tokens.begin() + 1, m_tokens.end(), position,
        [](const ScriptToken &token, qsizetype start) { return token.start < start; });
    return size_t(found - m_tokens.begin());
}

void ParsedScript::link()
{
    size_t open = 0;
    for (size_t i = 1; i < end(); ++i) {
        ScriptToken &token = m_tokens[i];
        if (open != 0 && token.isOneOf(") ] }")) {
            token.partner = open;
            m_tokens[open].partner = i;
            open = m_tokens[open].parent;
        }
        token.parent = open;
        if (token.isOneOf("( [ {"))
            open = i;
    }
    for (size_t i = 1; i < end(); ++i) {
        ScriptToken &token = m_tokens[i];
        const ScriptToken &parent = m_tokens[token.parent];
        const ScriptToken &beforeParent = (*this)[token.parent - 1];
        const bool isInBody = parent.is("{")
            && (beforeParent.is("=>") || (*this)[beforeParent.partner].opensParameters);
        token.function = isInBody ? token.parent : parent.function;
        if (!isInBody)
            token.pattern = parent.pattern;
        if (token.pattern == ScriptToken::Pattern::None && token.partner > i)
            token.pattern = patternOpenedBy(i);
    }
}

ScriptToken::Pattern ParsedScript::patternOpenedBy(size_t i) const
{
    using enum ScriptToken::Pattern;
    const ScriptToken &token = m_tokens[i];
    if (token.keyword != 0 || token.opensParameters)
        return Declared;
    const ScriptToken &after = (*this)[skip(i)];
    if (token.is("("))
        return after.is("=>") ? Assigned : None;
    const bool isAssigned = after.is("=") || (after.isOneOf("in of") && opensForHead(i - 1));
    return token.isPrimary && isAssigned ? Assigned : None;
}

size_t ParsedScript::expressionEnd(size_t i) const
{
    for (const size_t first = i; i < end(); i = skip(i)) {
        const ScriptToken &token = m_tokens[i];
        const ScriptToken &last = m_tokens[i - 1];
        if (token.isOneOf(", ; ) ] }"))
            return i;
        const bool followsOperand = last.kind == e4x::TokenKind::Punctuator
            ? last.isPrimary || last.isOneOf(") ] } ++ --")
            : !last.isOneOf("new typeof in instanceof");
        if (i > first && token.isName() && token.newlineBefore && followsOperand
            && !token.isOneOf("in instanceof"))
            return i;
    }
    return end();
}

std::vector<size_t> ParsedScript::items(size_t open) const
{
    std::vector<size_t> starts;
    for (size_t i = open + 1; i < (*this)[open].partner; i = skip(i)) {
        if (i == open + 1 || m_tokens[i - 1].is(","))
            starts.push_back(i);
    }
    return starts;
}

bool ParsedScript::startsProperty(size_t i) const
{
    const ScriptToken &token = (*this)[i];
    const ScriptToken &parent = (*this)[token.parent];
    return parent.is("{") && (parent.isPrimary || parent.pattern != ScriptToken::Pattern::None)
        && (i == token.parent + 1 || (*this)[i - 1].is(","));
}

bool ParsedScript::opensForHead(size_t open) const
{
    const ScriptToken &keyword = (*this)[open - ((*this)[open - 1].is("each") ? 2 : 1)];
    return (*this)[open].is("(") && keyword.is("for") && keyword.statementEnd != 0;
}

} // namespace millrace::portability
