// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/output_syntax.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/json_tokenizer.h"
#include "engine/text/json_tree.h"
#include "engine/text/xml/xml_reader.h"

#include <QRegularExpression>
#include <QXmlStreamReader>

#include <algorithm>
#include <cctype>

namespace millrace {

namespace {

bool isXmlDocument(QByteArrayView text)
{
    XmlReader reader(text);
    for (auto token = reader.next(); token != XmlReader::Token::Bad; token = reader.next()) {
        if (token == XmlReader::Token::EndOfDocument)
            return true;
    }
    return false;
}

bool endsJsonValue(JsonTokenizer::Token token)
{
    using Token = JsonTokenizer::Token;
    return token == Token::String || token == Token::Literal || token == Token::Close;
}

// For a token within an object or array.
bool isBrokenJsonToken(JsonTokenizer::Token previous, JsonTokenizer::Token token,
                       const JsonTokenizer &tokens)
{
    using Token = JsonTokenizer::Token;
    if (token == Token::Comma || token == Token::Colon)
        return !endsJsonValue(previous);
    if (token == Token::Close)
        return previous == Token::Colon;
    if (endsJsonValue(previous))
        return true;
    if (token == Token::Literal)
        return !isJsonLiteral(tokens.text()) && tokens.peek() != Token::Colon;
    if (token != Token::String)
        return false;

    const bool isClosed = tokens.text().size() == tokens.content().size() + 2;
    return !isClosed || !isJsonStringContent(tokens.content());
}

} // namespace

bool beginsLikeJson(const QByteArray &text)
{
    using Token = JsonTokenizer::Token;
    const QByteArrayView trimmed = QByteArrayView(text).trimmed();
    if (!trimmed.startsWith('{') && !trimmed.startsWith('['))
        return false;

    JsonTokenizer tokens(trimmed);
    tokens.next();
    Token token = tokens.next();
    if (trimmed.startsWith('[') && tokens.text() == "{")
        token = tokens.next();
    return token == Token::String;
}

bool isJsonStringContent(QByteArrayView content)
{
    const auto isHexDigit = [](char c) { return std::isxdigit(uchar(c)) != 0; };
    for (qsizetype at = 0; at < content.size(); ++at) {
        const char c = content[at];
        if (uchar(c) < ' ' || c == '"')
            return false;
        if (c != '\\')
            continue;

        const QByteArrayView rest = content.sliced(++at);
        const bool isCodeUnit = rest.size() > 4 && rest.front() == 'u'
            && std::ranges::all_of(rest.sliced(1, 4), isHexDigit);
        if (rest.isEmpty() || !(isCodeUnit || QByteArrayView("\"\\/bfnrt").contains(rest.front())))
            return false;
    }
    return true;
}

bool isMalformedJson(const QByteArray &text)
{
    using Token = JsonTokenizer::Token;
    if (!beginsLikeJson(text))
        return false;

    JsonTokenizer tokens(text);
    qsizetype depth = 0;
    Token previous = Token::Comma;
    for (Token token = tokens.next(); token != Token::EndOfInput; token = tokens.next()) {
        // Single quotes and comments are a dialect that this cannot read.
        const bool isDialect = token == Token::Literal
            && (tokens.text().startsWith('\'') || tokens.text().startsWith("//")
                || tokens.text().startsWith("/*"));
        if (isDialect)
            return false;

        // Between documents, a quote shows that a value has closed the first one.
        if (depth == 0 && token == Token::String)
            return true;
        if (depth > 0 && isBrokenJsonToken(previous, token, tokens))
            return true;

        // A separator such as [END] is no document.
        const bool opensDocument = token == Token::Open
            && (depth > 0 || tokens.peek() != Token::Literal);
        if (opensDocument)
            ++depth;
        else if (token == Token::Close && depth > 0)
            --depth;
        previous = token;
    }

    // What a later message is going to continue in the same file ends with a comma or a bracket.
    return depth > 0 && previous != Token::Comma && previous != Token::Open
        && !QByteArrayView(text).trimmed().startsWith('[');
}

bool looksLikeHtml(const QByteArray &text)
{
    static const QRegularExpression html(
        uR"(<html\b|<br>|&nbsp;|^\s*<(body|head|style|div|span|table|tr|p|pre|b|i|strong|font|ul|h\d)[\s>])"_s,
        QRegularExpression::CaseInsensitiveOption);
    return QString::fromLatin1(text).contains(html);
}

bool isMalformedXml(const QByteArray &text)
{
    const QByteArrayView trimmed = QByteArrayView(text).trimmed();
    if (!trimmed.startsWith('<') || !trimmed.endsWith('>'))
        return false;

    // A sender's entities must never be expanded, and a mere check must not exhaust the budget.
    const Budget::Suspension suspension;
    if (trimmed.contains("<!DOCTYPE") || isXmlDocument(trimmed))
        return false;

    static const QRegularExpression start(uR"(^<(\?xml|[\w:.-]+)[\s>])"_s);
    static const QRegularExpression end(uR"((</[^<>]+|/)>$)"_s);
    const QString xml = QString::fromUtf8(trimmed);
    if (!xml.contains(start) || !xml.right(200).contains(end))
        return false;

    // Our own reader refuses a list of elements or documents that is appended to a file.
    static const QRegularExpression declaration(uR"(<\?xml\s[^<>]*\?>)"_s);
    QXmlStreamReader reader(u"<list>%1</list>"_s.arg(QString(xml).remove(declaration)));
    reader.setNamespaceProcessing(false);
    while (!reader.atEnd())
        reader.readNext();
    return reader.hasError();
}

bool isMalformedMarkup(const QByteArray &text)
{
    if (text.contains("<!ENTITY")) // A sender's entities must never be expanded.
        return false;

    // The Document Writer supplies the elements that a fragment lacks.
    const Budget::Suspension suspension;
    const bool isWhole = text.contains("<html") || text.contains("<?xml");
    return !isXmlDocument(isWhole ? text.trimmed() : QByteArray("<body>" + text + "</body>"));
}

} // namespace millrace
