// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/analysis/script_tokens.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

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

ScriptTokens::ScriptTokens(const QByteArray &script) : m_lexer(script)
{
    // An unclosed literal is scanned to the end, so unlimited retries would take quadratic
    // time.
    constexpr int maxErrors = 20;
    for (qsizetype at = 0; at >= 0 && m_errorCount < maxErrors;) {
        try {
            readFrom(at);
            return;
        } catch (const e4x::ScriptSyntaxError &error) {
            ++m_errorCount;
            at = script.indexOf('\n', std::max(at + 1, error.position));
        }
    }
}

std::optional<QString> ScriptTokens::text(size_t i) const
{
    const e4x::Token &token = (*this)[i];
    const bool isQuoted = token.kind == e4x::TokenKind::String
        && (token.text.front() == '\'' || token.text.front() == '"');
    if (!isQuoted || token.text.contains('\\'))
        return std::nullopt;
    return QString::fromUtf8(token.text.sliced(1, token.text.size() - 2));
}

std::optional<QString> ScriptTokens::joinedText(size_t &i) const
{
    const auto startsWithOneOf = [this](size_t token, QByteArrayView characters) {
        return (*this)[token].kind == e4x::TokenKind::String
            && characters.contains((*this)[token].text.front());
    };
    if (startsWithOneOf(i, "<"))
        return QString::fromUtf8((*this)[i++].text);
    if (!startsWithOneOf(i, "'\""))
        return std::nullopt;
    QString value = stringLiteralValue((*this)[i++].text);
    for (; is(i, "+") && startsWithOneOf(i + 1, "'\""); i += 2)
        value += stringLiteralValue((*this)[i + 1].text);
    return value;
}

size_t ScriptTokens::closing(size_t open) const
{
    int depth = 0;
    for (size_t i = open; i < size(); ++i) {
        if (is(i, "(") || is(i, "[") || is(i, "{"))
            ++depth;
        else if ((is(i, ")") || is(i, "]") || is(i, "}")) && --depth == 0)
            return i;
    }
    return size();
}

void ScriptTokens::readFrom(qsizetype &at)
{
    for (e4x::Token token = m_lexer.next(at); token.kind != e4x::TokenKind::End;
         token = m_lexer.next(at)) {
        if (const std::optional<qsizetype> end = literalEnd(token)) {
            token.kind = e4x::TokenKind::String;
            token.end = *end;
            token.text = m_lexer.source().sliced(token.start, token.end - token.start);
        }
        at = token.end;
        m_tokens.push_back(token);
    }
}

bool ScriptTokens::isOperandPosition() const
{
    if (m_tokens.empty())
        return true;
    const e4x::Token &last = m_tokens.back();
    if (last.kind == e4x::TokenKind::Name)
        return isKeyword(last.text);
    if (last.kind != e4x::TokenKind::Punctuator)
        return false;
    return !(last.is(")") || last.is("]") || last.is("}") || last.is("++") || last.is("--"));
}

std::optional<qsizetype> ScriptTokens::literalEnd(const e4x::Token &token) const
{
    const QByteArrayView source = m_lexer.source();
    if (token.kind != e4x::TokenKind::Punctuator)
        return std::nullopt;
    if (token.text.front() == '`')
        return templateEnd(token.start);
    if (!isOperandPosition())
        return std::nullopt;
    if (token.text.front() == '/')
        return m_lexer.regularExpressionEnd(token.start);
    const char next = token.start + 1 < source.size() ? source[token.start + 1] : '\0';
    if (token.is("<")
        && (e4x::isNameStart(next) || next == '>' || next == '!' || next == '?' || next == '{'))
        return xmlEnd(token.start);
    return std::nullopt;
}

qsizetype ScriptTokens::templateEnd(qsizetype start) const
{
    const QByteArrayView source = m_lexer.source();
    int depth = 0;
    for (qsizetype i = start + 1; i < source.size(); ++i) {
        if (source[i] == '\\')
            ++i;
        else if (source[i] == '$' && i + 1 < source.size() && source[i + 1] == '{')
            ++depth;
        else if (source[i] == '}' && depth > 0)
            --depth;
        else if (source[i] == '`' && depth == 0)
            return i + 1;
    }
    throw e4x::ScriptSyntaxError{start, {}};
}

qsizetype ScriptTokens::after(const char *text, qsizetype from) const
{
    const qsizetype found = m_lexer.source().indexOf(QByteArrayView(text), from);
    if (found < 0)
        throw e4x::ScriptSyntaxError{from, {}};
    return found + qsizetype(qstrlen(text));
}

qsizetype ScriptTokens::bracesEnd(qsizetype start) const
{
    const QByteArrayView source = m_lexer.source();
    int depth = 0;
    for (qsizetype i = start; i < source.size(); ++i) {
        if (source[i] == '{')
            ++depth;
        else if (source[i] == '}' && --depth == 0)
            return i + 1;
    }
    throw e4x::ScriptSyntaxError{start, {}};
}

qsizetype ScriptTokens::xmlEnd(qsizetype start) const
{
    const QByteArrayView source = m_lexer.source();
    const auto startsWith = [&](qsizetype at, const char *text) {
        return source.sliced(at).startsWith(QByteArrayView(text));
    };
    int depth = 0;
    for (qsizetype i = start; i < source.size();) {
        if (startsWith(i, "<!--")) {
            i = after("-->", i);
        } else if (startsWith(i, "<![CDATA[")) {
            i = after("]]>", i);
        } else if (startsWith(i, "<?")) {
            i = after("?>", i);
        } else if (source[i] == '<') {
            const bool closes = startsWith(i, "</");
            const qsizetype end = tagEnd(i);
            if (closes)
                --depth;
            else if (source[end - 2] != '/')
                ++depth;
            i = end;
        } else if (source[i] == '{') {
            i = bracesEnd(i);
            continue;
        } else {
            ++i;
            continue;
        }
        const bool isProlog = source.first(i).endsWith("?>") || source.first(i).endsWith("-->");
        if (depth == 0 && !(isProlog && source.sliced(i).trimmed().startsWith('<')))
            return i;
    }
    throw e4x::ScriptSyntaxError{start, {}};
}

qsizetype ScriptTokens::tagEnd(qsizetype start) const
{
    const QByteArrayView source = m_lexer.source();
    char quote = '\0';
    for (qsizetype i = start; i < source.size(); ++i) {
        const char c = source[i];
        if (quote != '\0')
            quote = c == quote ? '\0' : quote;
        else if (c == '"' || c == '\'')
            quote = c;
        else if (c == '{')
            i = bracesEnd(i) - 1;
        else if (c == '>')
            return i + 1;
    }
    throw e4x::ScriptSyntaxError{start, {}};
}

} // namespace millrace
