// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/xml/xml_outline.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/outline_builder.h"
#include "engine/text/xml/xml_escaping.h"

namespace millrace {

namespace {

class XmlOutliner
{
public:
    XmlOutliner(QByteArrayView xml, size_t maxNodes)
        : m_xml(xml), m_tokens(xml), m_builder(xml, maxNodes)
    {}

    Outline read()
    {
        while (m_tokens.end() < m_xml.size() && !m_builder.isFull())
            readToken();
        if (!m_open.empty() && !m_builder.isFull())
            m_builder.reportError(m_xml.size(),
                                  u"<%1> is not closed"_s.arg(m_builder.current().name));
        return m_builder.take();
    }

private:
    struct OpenElement
    {
        QByteArrayView name;
        bool hasDefaultNamespace = false;
    };

    void readToken()
    {
        switch (m_tokens.next()) {
        case XmlTokenizer::Token::StartTag: startElement(); break;
        case XmlTokenizer::Token::EmptyTag:
            startElement();
            endElement();
            break;
        case XmlTokenizer::Token::EndTag: endElement(); break;
        case XmlTokenizer::Token::Text: addText(m_tokens.content()); break;
        case XmlTokenizer::Token::CData:
            m_builder.current().value += QString::fromUtf8(m_tokens.content());
            break;
        case XmlTokenizer::Token::Error: recover(); break;
        default: break;
        }
    }

    void startElement()
    {
        OpenElement element{m_tokens.name(), !m_open.empty() && m_open.back().hasDefaultNamespace};
        m_builder.open(element.name, m_tokens.begin());
        OutlineNode &node = m_builder.current();
        for (const auto &[name, value] : m_tokens.attributes()) {
            node.attributes.push_back(
                {QString::fromUtf8(name), decode(value, XmlContent::Attribute)});
            if (name == "xmlns")
                element.hasDefaultNamespace = !value.isEmpty();
        }
        node.hasNamespace = element.hasDefaultNamespace || element.name.contains(':');
        m_open.push_back(element);
    }

    // Closes elements up to the one with the tag's name. If there is none, the name is taken to be
    // misspelled and the innermost element is closed.
    void endElement()
    {
        const QByteArrayView name = m_tokens.name();
        if (m_open.empty() || m_open.back().name != name)
            m_builder.reportError(m_tokens.begin(),
                                  u"</%1> is not expected"_s.arg(QString::fromUtf8(name)));
        const auto match = std::find_if(m_open.rbegin(), m_open.rend(),
                                        [name](const auto &open) { return open.name == name; });
        auto count = match == m_open.rend() ? 1 : match - m_open.rbegin() + 1;
        for (; count > 0 && !m_open.empty(); --count) {
            m_builder.close(m_tokens.end());
            m_open.pop_back();
        }
    }

    // A malformed tag still counts if it has a name and a closing bracket.
    void recover()
    {
        m_builder.reportError(m_tokens.error().offset,
                              QString::fromStdString(m_tokens.error().message));
        const QByteArrayView markup = m_xml.first(m_tokens.end()).sliced(m_tokens.begin());
        const qsizetype tagSize = markup.indexOf('>') + 1;
        if (m_tokens.name().isEmpty() || markup.startsWith("<?")) {
            addText(markup);
        } else if (tagSize > 0) {
            const bool isEndTag = markup.startsWith("</");
            if (!isEndTag)
                startElement();
            if (isEndTag || markup.first(tagSize).endsWith("/>"))
                endElement();
            addText(markup.sliced(tagSize));
        }
    }

    void addText(QByteArrayView text)
    {
        if (!trimmedXml({text.data(), size_t(text.size())}).empty())
            m_builder.current().value += decode(text, XmlContent::Text);
    }

    QString decode(QByteArrayView raw, XmlContent content)
    {
        std::string text;
        const auto error = appendDecodedXml(text, raw, content);
        if (!error)
            return QString::fromStdString(text);
        m_builder.reportError(m_tokens.offsetOf(raw) + error->offset,
                              QString::fromStdString(error->message));
        return decodeXmlLeniently(raw);
    }

    const QByteArrayView m_xml;
    XmlTokenizer m_tokens;
    OutlineBuilder m_builder;
    std::vector<OpenElement> m_open;
};

} // namespace

Outline xmlOutline(QByteArrayView xml, size_t maxNodes)
{
    return XmlOutliner(xml, maxNodes).read();
}

QString decodeXmlLeniently(QByteArrayView text)
{
    std::string decoded;
    if (!appendDecodedXml(decoded, text, XmlContent::Text))
        return QString::fromStdString(decoded);
    // Decode one reference at a time, so that many bad ones do not take quadratic time.
    decoded.clear();
    while (!text.isEmpty()) {
        const QByteArrayView piece = text.first(1 + findAnyOf(text.sliced(1), "&"));
        if (appendDecodedXml(decoded, piece, XmlContent::Text))
            appendDecodedXml(decoded, piece, XmlContent::CData);
        text = text.sliced(piece.size());
    }
    return QString::fromStdString(decoded);
}

} // namespace millrace
