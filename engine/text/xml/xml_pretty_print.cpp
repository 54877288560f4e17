// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/xml/xml_pretty_print.h"

#include "engine/base/budget.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/xml/xml_escaping.h"
#include "engine/text/xml/xml_reader.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <algorithm>

namespace millrace {

namespace {

// Requires a well-formed document. Works on tokens because XmlReader skips comments.
class XmlPrettyPrinter
{
public:
    explicit XmlPrettyPrinter(const QByteArray &xml)
        : m_xml(xml), m_tokens(xml, byteOrderMarkSize(xml))
    {}

    QByteArray print()
    {
        using Token = XmlTokenizer::Token;
        constexpr qsizetype maxOutputBytes = 512 << 20;
        while (m_out.size() <= maxOutputBytes) {
            switch (m_tokens.next()) {
            case Token::Text: appendDecodedXml(m_text, m_tokens.content(), XmlContent::Text); break;
            case Token::CData:
                appendDecodedXml(m_text, m_tokens.content(), XmlContent::CData);
                break;
            case Token::StartTag: startElement(); break;
            case Token::EmptyTag:
                startElement();
                endElement();
                break;
            case Token::EndTag: endElement(); break;
            case Token::Instruction:
                if (m_tokens.name() != "xml")
                    copyToken();
                break;
            case Token::Comment: copyToken(); break;
            case Token::EndOfInput: return m_out;
            case Token::Doctype:
            case Token::Error: return m_xml;
            }
        }
        return m_xml;
    }

private:
    void writeLine(const QByteArray &line)
    {
        Budget::charge(4 * m_depth + line.size());
        m_out.append(4 * m_depth, ' ').append(line) += '\n';
    }

    // Text that has siblings gets a line of its own.
    void flushMixedContent()
    {
        if (!m_startTag.isEmpty()) {
            writeLine(std::exchange(m_startTag, {}) + '>');
            ++m_depth;
        }
        if (const std::string_view text = trimmedXml(m_text); !text.empty())
            writeLine(xmlTextEscaper.escaped(text));
        m_text.clear();
    }

    void copyToken()
    {
        flushMixedContent();
        writeLine(m_xml.sliced(m_tokens.begin(), m_tokens.end() - m_tokens.begin()));
    }

    void startElement()
    {
        flushMixedContent();
        m_startTag.append('<').append(m_tokens.name());
        // Java writes namespace declarations first.
        std::vector<XmlTokenizer::Attribute> attributes = m_tokens.attributes();
        std::stable_partition(attributes.begin(), attributes.end(), [](const auto &attribute) {
            return attribute.name == "xmlns" || attribute.name.startsWith("xmlns:");
        });
        for (const auto &[name, rawValue] : attributes) {
            std::string value;
            appendDecodedXml(value, rawValue, XmlContent::Attribute);
            m_startTag += ' ' + name.toByteArray() + "=\"" + xmlAttributeEscaper.escaped(value)
                + '"';
        }
    }

    void endElement()
    {
        const QByteArray endTag = "</" + m_tokens.name().toByteArray() + '>';
        if (m_startTag.isEmpty()) {
            flushMixedContent();
            --m_depth;
            writeLine(endTag);
        } else if (m_text.empty()) {
            writeLine(m_startTag + "/>");
        } else {
            writeLine(m_startTag + '>' + xmlTextEscaper.escaped(m_text) + endTag);
        }
        m_startTag.clear();
        m_text.clear();
    }

    const QByteArray &m_xml;
    XmlTokenizer m_tokens;
    QByteArray m_out;
    QByteArray m_startTag; // Held back until it is known whether the element has children.
    std::string m_text;
    qsizetype m_depth = 0;
};

} // namespace

QByteArray prettyPrintXml(const QByteArray &xml)
{
    using Token = XmlReader::Token;
    XmlReader reader(xml);
    for (Token token = reader.next(); token != Token::EndOfDocument; token = reader.next()) {
        if (token == Token::Bad)
            return xml;
    }
    return XmlPrettyPrinter(xml).print();
}

} // namespace millrace
