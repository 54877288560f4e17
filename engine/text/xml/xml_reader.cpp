// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_reader.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/byte_order_mark.h"

#include <algorithm>

namespace millrace {

namespace {

// OIE strips white space with the regular expression \s.
bool isJavaRegexSpace(char c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

} // namespace

XmlReader::XmlReader(QByteArrayView document)
    : m_document(document), m_tokenizer(document, byteOrderMarkSize(document))
{}

inline XmlReader::Token XmlReader::startElement()
{
    if (m_open.empty() && std::exchange(m_rootSeen, true))
        return fail(m_tokenizer.begin(), "a second root element");
    m_attributes.clear();
    if (!m_tokenizer.attributes().empty() && !readAttributes())
        return Token::Bad;
    m_name = m_tokenizer.name();
    m_afterElement = false;
    m_open.push_back(m_name);
    if (m_open.size() > Budget::maxDepth) [[unlikely]]
        Budget::checkDepth(m_open.size());
    return Token::Start;
}

inline XmlReader::Token XmlReader::endElement()
{
    m_name = m_open.back();
    m_open.pop_back();
    m_attributes.clear();
    m_afterElement = true;
    m_endPending = false;
    return Token::End;
}

inline bool XmlReader::atEndOfText() const
{
    const QByteArrayView rest = m_document.sliced(m_tokenizer.end());
    return rest.isEmpty()
        || (rest[0] == '<' && (rest.size() == 1 || (rest[1] != '!' && rest[1] != '?')));
}

inline void XmlReader::readText()
{
    QByteArrayView raw = m_tokenizer.content();
    if (m_dropWhiteSpace) {
        const qsizetype next = m_tokenizer.end() + 1;
        const bool beforeOpening = next < m_document.size() && m_document[next] != '/';
        while (m_afterElement && !raw.isEmpty() && isJavaRegexSpace(raw.front()))
            raw = raw.sliced(1);
        while (beforeOpening && !raw.isEmpty() && isJavaRegexSpace(raw.back()))
            raw.chop(1);
    }
    if (m_text.isEmpty() && !m_tokenizer.needsDecoding())
        m_text = raw;
    else
        appendText(raw, XmlContent::Text);
}

XmlReader::Token XmlReader::next()
{
    if (m_failure)
        return Token::Bad;
    m_text = {};
    if (m_endPending || (!m_open.empty() && m_tokenizer.readEndTag(m_open.back())))
        return endElement();
    const XmlTokenizer::Token token = m_tokenizer.next();
    return token == XmlTokenizer::Token::StartTag ? startElement() : readContent(token);
}

// Collects the text from `token` to the next tag. If there is none, reads that tag.
XmlReader::Token XmlReader::readContent(XmlTokenizer::Token token)
{
    for (;; token = m_tokenizer.next()) {
        if (token == XmlTokenizer::Token::Text)
            readText();
        else if (token == XmlTokenizer::Token::CData)
            appendText(m_tokenizer.content(), XmlContent::CData);
        else if (token != XmlTokenizer::Token::Comment && token != XmlTokenizer::Token::Instruction)
            return readMarkup(token);
        if (m_failure)
            return Token::Bad;
        m_afterElement = false;
        if (m_text.isEmpty() || !atEndOfText())
            continue;
        if (!m_open.empty())
            return Token::Text;
        if (!std::all_of(m_text.begin(), m_text.end(), isJavaRegexSpace))
            return fail(m_tokenizer.end(), "text outside of the root element");
    }
}

XmlReader::Token XmlReader::readMarkup(XmlTokenizer::Token token)
{
    switch (token) {
    case XmlTokenizer::Token::StartTag:
    case XmlTokenizer::Token::EmptyTag:
        m_endPending = token == XmlTokenizer::Token::EmptyTag;
        return startElement();
    case XmlTokenizer::Token::EndTag:
        if (m_open.empty() || m_open.back() != m_tokenizer.name())
            return fail(m_tokenizer.end() - 1, "an end tag has no matching start tag");
        return endElement();
    case XmlTokenizer::Token::Doctype: return fail(m_tokenizer.begin(), "a DOCTYPE is not allowed");
    case XmlTokenizer::Token::EndOfInput:
        if (m_open.empty() && m_rootSeen)
            return Token::EndOfDocument;
        return fail(m_tokenizer.end(), "the document ends too early");
    default: return fail(m_tokenizer.error().offset, m_tokenizer.error().message);
    }
}

bool XmlReader::readAttributes()
{
    for (const auto &[name, value] : m_tokenizer.attributes()) {
        m_text = {};
        appendText(value, XmlContent::Attribute);
        if (m_failure)
            return false;
        m_attributes.emplace_back(name, m_text.toByteArray());
    }
    return true;
}

void XmlReader::appendText(QByteArrayView raw, XmlContent content)
{
    if (m_text.data() != m_buffer.data())
        m_buffer.assign(m_text.begin(), m_text.end());
    if (const auto error = appendDecodedXml(m_buffer, raw, content))
        fail(m_tokenizer.offsetOf(raw) + error->offset, error->message);
    m_text = m_buffer;
}

XmlReader::Token XmlReader::fail(qsizetype offset, std::string_view message)
{
    m_failure = XmlSyntaxError{offset, std::string(message)};
    return Token::Bad;
}

Error XmlReader::error() const
{
    return errorHere(u"The XML is not well formed"_s,
                     m_failure ? QString::fromStdString(m_failure->message) : QString());
}

Error XmlReader::errorHere(const QString &problem, const QString &detail) const
{
    const qsizetype offset = m_failure ? m_failure->offset : m_tokenizer.end();
    const QByteArrayView before = m_document.first(offset);
    const qsizetype line = std::count(before.begin(), before.end(), '\n') + 1;
    const qsizetype column = offset - before.lastIndexOf('\n');
    return Error{ErrorCode::Invalid,
                 u"%1 at line %2, column %3: %4"_s.arg(problem).arg(line).arg(column).arg(detail)};
}

} // namespace millrace
