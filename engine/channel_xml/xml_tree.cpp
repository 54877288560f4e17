// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/xml_tree.h"

#include "engine/base/literals.h"
#include "engine/text/xml/xml_encoding.h"
#include "engine/text/xml/xml_reader.h"

namespace millrace {

namespace {

// Bounds recursion in the tree readers and writers. Channel files are about 20 levels deep.
constexpr size_t maxTreeDepth = 200;

class TreeReader
{
public:
    explicit TreeReader(QByteArrayView xml) : m_xml(xml) {}

    Result<PropertyTree> read();

private:
    void startElement();
    void endElement();
    Error problem(const QString &detail) const
    {
        return m_xml.errorHere(u"The XML is not supported"_s, detail);
    }

    XmlReader m_xml;
    PropertyTree m_root;
    std::vector<PropertyTree> m_open; // the elements open now, outermost first
};

Result<PropertyTree> TreeReader::read()
{
    for (;;) {
        switch (m_xml.next()) {
        case XmlReader::Token::Start:
            if (m_open.size() >= maxTreeDepth)
                return problem(u"elements are nested deeper than %1"_s.arg(maxTreeDepth));
            startElement();
            break;
        case XmlReader::Token::Text:
            m_open.back().text.append(m_xml.text().data(), m_xml.text().size());
            break;
        case XmlReader::Token::End: {
            PropertyTree &element = m_open.back();
            if (!element.children.empty()) {
                if (!element.text.trimmed().isEmpty())
                    return problem(
                        u"<%1> mixes text and elements"_s.arg(QString::fromUtf8(element.name)));
                element.text.clear(); // Discard indentation.
            }
            endElement();
            break;
        }
        case XmlReader::Token::EndOfDocument: return std::move(m_root);
        case XmlReader::Token::Bad: return m_xml.error();
        }
    }
}

void TreeReader::startElement()
{
    PropertyTree element;
    element.name = m_xml.name().toByteArray();
    for (const auto &[name, value] : m_xml.attributes())
        element.attributes.emplace_back(name.toByteArray(), value);
    m_open.push_back(std::move(element));
}

void TreeReader::endElement()
{
    PropertyTree element = std::move(m_open.back());
    m_open.pop_back();
    if (m_open.empty())
        m_root = std::move(element);
    else
        m_open.back().children.push_back(std::move(element));
}

} // namespace

Result<PropertyTree> readXml(const QByteArray &xml)
{
    ASSIGN_OR_RETURN(const QByteArray utf8, xmlToUtf8(xml, u"The file"_s));
    return TreeReader(utf8).read();
}

Result<PropertyTree> readSentContent(const QByteArray &xml)
{
    return TreeReader(xml).read();
}

} // namespace millrace
