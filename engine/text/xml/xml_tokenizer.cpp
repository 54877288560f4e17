// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_tokenizer.h"

#include "engine/base/budget.h"
#include "engine/text/byte_search.h"

#include <algorithm>
#include <array>

namespace millrace {

namespace {

enum XmlByteClass : quint8 { NameStart = 1, NamePart = 2, XmlSpace = 4 };

constexpr std::array<quint8, 256> xmlByteClasses = [] {
    std::array<quint8, 256> classes{};
    for (size_t c = 0; c < classes.size(); ++c) {
        if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == ':' || c >= 0x80)
            classes[c] = NameStart | NamePart;
        else if ((c >= '0' && c <= '9') || c == '-' || c == '.')
            classes[c] = NamePart;
    }
    for (const char c : {' ', '\t', '\n', '\r'})
        classes[uchar(c)] |= XmlSpace;
    return classes;
}();

bool hasClass(char c, XmlByteClass wanted)
{
    return xmlByteClasses[uchar(c)] & wanted;
}

} // namespace

inline bool XmlTokenizer::skip(char c)
{
    if (m_at == m_limit || *m_at != c)
        return false;
    ++m_at;
    return true;
}

inline void XmlTokenizer::skipWhiteSpace()
{
    while (m_at != m_limit && hasClass(*m_at, XmlSpace))
        ++m_at;
}

inline QByteArrayView XmlTokenizer::readName()
{
    const char *const start = m_at;
    const char *at = start;
    if (at != m_limit && hasClass(*at, NameStart)) {
        do
            ++at;
        while (at != m_limit && hasClass(*at, NamePart));
    }
    m_at = at;
    return {start, at};
}

inline XmlTokenizer::Token XmlTokenizer::readText()
{
    const char *at = m_at + findAnyByte<'<', '&', '\r'>({m_at, m_limit});
    m_needsDecoding = at != m_limit && *at != '<';
    if (m_needsDecoding)
        at += findAnyByte<'<'>({at, m_limit});
    m_at = at;
    m_content = {m_begin, at};
    return Token::Text;
}

XmlTokenizer::Token XmlTokenizer::next()
{
    Budget::spend(1);
    m_begin = m_at;
    if (m_at == m_limit)
        return Token::EndOfInput;
    if (!skip('<'))
        return readText();
    m_attributes.clear();
    m_name = readName();
    if (!m_name.isEmpty())
        return skip('>') ? Token::StartTag : finishStartTag();
    if (skip('/'))
        return finishEndTag();
    if (skip('!'))
        return readDeclaration();
    if (skip('?'))
        return readInstruction();
    return fail(m_at, "a name is expected");
}

XmlTokenizer::Token XmlTokenizer::finishStartTag()
{
    for (;;) {
        const char *const separator = m_at;
        skipWhiteSpace();
        if (m_at == m_limit)
            return fail(m_at, "the tag is not closed");
        if (skip('>'))
            return Token::StartTag;
        if (skip('/'))
            return skip('>') ? Token::EmptyTag : fail(m_at, "> is expected");
        if (m_at == separator)
            return fail(m_at, "white space is expected between attributes");
        if (!readAttribute(separator))
            return Token::Error;
    }
}

bool XmlTokenizer::readAttribute(const char *separator)
{
    const auto reject = [this](const char *position, std::string_view message) {
        fail(position, message);
        return false;
    };

    const QByteArrayView name = readName();
    const auto label = [name] { return "the attribute " + std::string(name.begin(), name.end()); };
    if (name.isEmpty())
        return reject(m_at, "a name is expected");

    skipWhiteSpace();
    if (!skip('='))
        return reject(m_at, "= is expected after " + label());
    if (m_attributes.size() == maxAttributes)
        return reject(separator, "more than " + std::to_string(maxAttributes) + " attributes");

    Budget::spend(1);
    if (isDuplicate(name))
        return reject(separator, label() + " appears twice");

    skipWhiteSpace();
    if (!skip('"') && !skip('\''))
        return reject(m_at, "a quoted value is expected");

    const char quote = m_at[-1];
    const char *const value = m_at;
    m_at = std::find_if(value, m_limit, [quote](char c) { return c == quote || c == '<'; });
    if (m_at == m_limit)
        return reject(value, "attribute value is not closed");
    if (!skip(quote))
        return reject(m_at, "< is not allowed in an attribute value");

    m_attributes.push_back({name, QByteArrayView(value, m_at - 1)});
    return true;
}

bool XmlTokenizer::isDuplicate(QByteArrayView name)
{
    // A linear search is fastest for ordinary tags, but hostile input could make it quadratic.
    constexpr size_t maxLinearSearch = 32;
    if (m_attributes.size() < maxLinearSearch) {
        return std::any_of(m_attributes.begin(), m_attributes.end(),
                           [name](const auto &other) { return other.name == name; });
    }
    if (m_attributes.size() == maxLinearSearch) {
        m_attributeNames = std::unordered_set<std::string_view>();
        for (const Attribute &other : m_attributes)
            m_attributeNames.emplace(other.name.data(), size_t(other.name.size()));
    }
    return !m_attributeNames.emplace(name.data(), size_t(name.size())).second;
}

XmlTokenizer::Token XmlTokenizer::finishEndTag()
{
    m_name = readName();
    if (m_name.isEmpty())
        return fail(m_at, "a name is expected");
    skipWhiteSpace();
    return skip('>') ? Token::EndTag : fail(m_at, "> is expected");
}

XmlTokenizer::Token XmlTokenizer::readDeclaration()
{
    if (rest().starts_with("--"))
        return readSection(Token::Comment, "--", "-->", "comment is not closed");
    if (rest().starts_with("[CDATA["))
        return readSection(Token::CData, "[CDATA[", "]]>", "CDATA is not closed");
    if (rest().starts_with("DOCTYPE"))
        return readDoctype();
    return fail(m_begin, "a tag, a comment or CDATA is expected");
}

XmlTokenizer::Token XmlTokenizer::readDoctype()
{
    const auto skipPast = [this](std::string_view closing) {
        const size_t found = rest().find(closing);
        m_at = found == std::string_view::npos ? m_limit : m_at + found + closing.size();
    };
    for (qsizetype depth = 1; depth > 0 && m_at != m_limit;) {
        const char c = *m_at++;
        if (c == '"' || c == '\'')
            skipPast({&c, 1});
        else if (c == '<' && rest().starts_with("!--"))
            skipPast("-->");
        else if (c == '<' || c == '>')
            depth += c == '<' ? 1 : -1;
    }
    return Token::Doctype;
}

XmlTokenizer::Token XmlTokenizer::readInstruction()
{
    m_name = readName();
    skipWhiteSpace();
    return readSection(Token::Instruction, "", "?>", "processing instruction is not closed");
}

XmlTokenizer::Token XmlTokenizer::readSection(Token token, std::string_view opening,
                                              std::string_view closing, const char *unclosedMessage)
{
    m_at += opening.size();
    const size_t length = rest().find(closing);
    if (length == std::string_view::npos) {
        m_at = m_limit;
        return fail(m_begin, unclosedMessage);
    }
    m_content = QByteArrayView(m_at, qsizetype(length));
    m_at += length + closing.size();
    return token;
}

XmlTokenizer::Token XmlTokenizer::fail(const char *position, std::string_view message)
{
    m_error = {position - m_input, std::string(message)};
    m_at = std::find(m_at, m_limit, '<');
    return Token::Error;
}

bool isXmlName(QByteArrayView name)
{
    const auto isNamePart = [](char c) { return c != ':' && hasClass(c, NamePart); };
    return !name.isEmpty() && hasClass(name.front(), NameStart)
        && std::all_of(name.begin(), name.end(), isNamePart);
}

void XmlPosition::advance(QByteArrayView text)
{
    for (const char c : text) {
        if (c == '\n') {
            ++line;
            column = 1;
        } else if ((uchar(c) & 0xc0) != 0x80) {
            ++column;
        }
    }
}

std::string_view trimmedXml(std::string_view text)
{
    while (!text.empty() && hasClass(text.front(), XmlSpace))
        text.remove_prefix(1);
    while (!text.empty() && hasClass(text.back(), XmlSpace))
        text.remove_suffix(1);
    return text;
}

} // namespace millrace
