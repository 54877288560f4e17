// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/script_tokens.h"

#include "engine/base/literals.h"
#include "engine/script/e4x/parser.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <string_view>

namespace millrace {

namespace {

// Returns the value of a string literal, which has its quotes.
QString stringLiteralValue(QByteArrayView literal)
{
    static const QRegularExpression escape(
        uR"(\\(?:u([0-9a-fA-F]{4})|x([0-9a-fA-F]{2})|([0-3][0-7]{0,2}|[4-7][0-7]?)|\r\n?|\n|(.)))"_s);
    const QString text = QString::fromUtf8(literal.sliced(1, literal.size() - 2));
    QString value;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : escape.globalMatch(text)) {
        value += QStringView(text).sliced(copied, match.capturedStart() - copied);
        copied = match.capturedEnd();
        const int group = match.lastCapturedIndex(); // It is 0 for a continued line.
        const QStringView found = match.capturedView(group);
        if (const qsizetype control = QStringView(u"bfnrtv").indexOf(found); group == 4)
            value += control < 0 ? found : QStringView(u"\b\f\n\r\t\v").sliced(control, 1);
        else if (group > 0)
            value += QChar(found.toUShort(nullptr, group == 3 ? 8 : 16));
    }
    return value + text.sliced(copied);
}

// Extends the first token of a regular expression, template or XML literal to `end`.
void makeLiteral(e4x::Token &token, QByteArrayView source, qsizetype end)
{
    token.kind = e4x::TokenKind::String;
    token.end = end;
    token.text = source.sliced(token.start, end - token.start);
}

} // namespace

bool ScriptTokens::isKeyword(QByteArrayView name)
{
    static constexpr std::array keywords{
        "if",       "for",   "while",  "switch", "catch",   "with",       "return", "typeof",
        "function", "new",   "delete", "in",     "of",      "instanceof", "void",   "throw",
        "yield",    "await", "else",   "do",     "case",    "super",      "import", "each",
        "var",      "let",   "const",  "try",    "finally", "default",    "async",
    };
    return std::any_of(keywords.begin(), keywords.end(),
                       [&](const char *word) { return name == QByteArrayView(word); });
}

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

ScriptTokens::ScriptTokens(QByteArrayView source) : m_source(source), m_tokens(1)
{
    try {
        parse();
    } catch (const e4x::ScriptSyntaxError &) {
        m_hasSyntaxError = true;
        readRest();
    }
    link();
}

void ScriptTokens::parse()
{
    using Construct = e4x::ScriptParser::Construct;
    e4x::ScriptParser parser(m_source, e4x::XmlValues::None);
    parser.setTokenObserver(
        [this](qsizetype from, const e4x::Token &token) { append(from, token); });
    parser.setConstructObserver([this](Construct construct, qsizetype start, qsizetype here) {
        ScriptToken &current = m_tokens.back();
        switch (construct) {
        case Construct::KeywordStatement:
            m_tokens[indexAt(start)].statementEnd = indexAt(here);
            break;
        case Construct::Variable: current.keyword = indexAt(start); break;
        case Construct::Parameters: current.opensParameters = true; break;
        case Construct::Primary: current.isPrimary = true; break;
        }
    });
    parser.parse();
}

// `from` is where the parser resumed, which is past the last token if that began a literal.
void ScriptTokens::append(qsizetype from, const e4x::Token &token)
{
    while (m_tokens.size() > 1 && m_tokens.back().start >= token.start)
        m_tokens.pop_back(); // The parser reads these again.
    if (ScriptToken &last = m_tokens.back(); m_tokens.size() > 1 && from > last.end) {
        const bool hasExpression = m_source[from - 1] == '{';
        if (last.isOneOf("/ /= ` <"))
            makeLiteral(last, m_source, hasExpression ? from - 1 : from);
        if (hasExpression) {
            ScriptToken brace{{e4x::TokenKind::Punctuator, from - 1, from, false,
                               m_source.sliced(from - 1, 1), '{'}};
            brace.opensEmbedded = true;
            m_tokens.push_back(brace);
        }
    }
    m_tokens.push_back({token});
}

// Reads what follows a syntax error. Only the parser can find the end of a template or XML
// literal, so the rest of such a line is skipped.
void ScriptTokens::readRest()
{
    // An unclosed string or comment is scanned to the end, so unlimited retries would take
    // quadratic time.
    constexpr int maxGaps = 20;
    if (m_tokens.size() > 1 && m_tokens.back().kind == e4x::TokenKind::End)
        m_tokens.pop_back();
    for (qsizetype at = m_tokens.back().end; at >= 0 && m_gapCount < maxGaps;) {
        try {
            readFrom(at);
            break;
        } catch (const e4x::ScriptSyntaxError &error) {
            ++m_gapCount;
            at = m_source.indexOf('\n', std::max(at + 1, error.position));
        }
    }
    m_tokens.emplace_back();
}

void ScriptTokens::readFrom(qsizetype &at)
{
    e4x::Lexer lexer(m_source);
    for (e4x::Token token; (token = lexer.next(at)).kind != e4x::TokenKind::End; at = token.end) {
        if (token.initial == '`' || (token.initial == '<' && isOperandPosition()))
            throw e4x::ScriptSyntaxError{token.start, {}};
        if (token.initial == '/' && isOperandPosition())
            makeLiteral(token, m_source, lexer.regularExpressionEnd(token.start));
        m_tokens.push_back({token});
    }
}

// A slash or `<` begins a literal there.
bool ScriptTokens::isOperandPosition() const
{
    if (m_tokens.size() == 1)
        return true;
    const e4x::Token &last = m_tokens.back();
    if (last.kind == e4x::TokenKind::Name)
        return isKeyword(last.text);
    if (last.kind != e4x::TokenKind::Punctuator)
        return false;
    return !(last.is(")") || last.is("]") || last.is("}") || last.is("++") || last.is("--"));
}

std::optional<QString> ScriptTokens::text(size_t i) const
{
    const ScriptToken &token = (*this)[i];
    if (!token.isQuoted() || token.text.contains('\\'))
        return std::nullopt;
    return QString::fromUtf8(token.content());
}

std::optional<QString> ScriptTokens::joinedText(size_t &i) const
{
    const ScriptToken &first = (*this)[i];
    if (first.kind == e4x::TokenKind::String && first.initial == '<'
        && !(*this)[i + 1].opensEmbedded)
        return QString::fromUtf8((*this)[i++].text);
    if (!first.isQuoted())
        return std::nullopt;
    QString value = stringLiteralValue((*this)[i++].text);
    for (; is(i, "+") && (*this)[i + 1].isQuoted(); i += 2)
        value += stringLiteralValue((*this)[i + 1].text);
    return value;
}

size_t ScriptTokens::indexAt(qsizetype position) const
{
    const auto found = std::lower_bound(
        m_tokens.begin() + 1, m_tokens.end(), position,
        [](const ScriptToken &token, qsizetype start) { return token.start < start; });
    return size_t(found - m_tokens.begin());
}

void ScriptTokens::link()
{
    size_t open = 0;
    for (size_t i = 1; i < size(); ++i) {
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

    for (size_t i = 1; i < size(); ++i) {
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

ScriptToken::Pattern ScriptTokens::patternOpenedBy(size_t i) const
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

size_t ScriptTokens::expressionEnd(size_t i) const
{
    for (const size_t first = i; i < size(); i = skip(i)) {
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
    return size();
}

std::vector<size_t> ScriptTokens::items(size_t open) const
{
    std::vector<size_t> starts;
    for (size_t i = open + 1; i < (*this)[open].partner; i = skip(i)) {
        if (i == open + 1 || m_tokens[i - 1].is(","))
            starts.push_back(i);
    }
    return starts;
}

bool ScriptTokens::startsProperty(size_t i) const
{
    const ScriptToken &token = (*this)[i];
    const ScriptToken &parent = (*this)[token.parent];
    return parent.is("{") && (parent.isPrimary || parent.pattern != ScriptToken::Pattern::None)
        && (i == token.parent + 1 || (*this)[i - 1].is(","));
}

bool ScriptTokens::opensForHead(size_t open) const
{
    const ScriptToken &keyword = (*this)[open - ((*this)[open - 1].is("each") ? 2 : 1)];
    return (*this)[open].is("(") && keyword.is("for") && keyword.statementEnd != 0;
}

} // namespace millrace
