// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/byte_builder.h"
#include "engine/base/literals.h"
#include "engine/datatype/edi/edi.h"
#include "engine/text/xml/part_name.h"
#include "engine/text/xml/xml_reader.h"

#include <algorithm>

namespace millrace {

namespace {

// The depth of an XML element makes it a segment, an element or a subelement. Skipped numbers are
// filled with delimiters, and nothing is reordered.
class EdiWriter
{
public:
    explicit EdiWriter(QByteArrayView xml) : m_xml(xml), m_out(xml.size() / 2)
    {
        m_xml.dropWhiteSpaceAroundElements();
    }

    Result<QByteArray> write();

private:
    enum Depth { Root = 1, Segment, Element, Subelement };

    void adoptDelimiters();
    bool startElement(QByteArrayView name);

    XmlReader m_xml;
    ByteBuilder m_out;
    EdiDelimiters m_delimiters;
    int m_element = 0; // The last position written, or 0.
    int m_subelement = 0;
    bool m_elementHasSubelement = false;
};

Result<QByteArray> EdiWriter::write()
{
    using Token = XmlReader::Token;
    for (;;) {
        switch (m_xml.next()) {
        case Token::Start:
            if (!startElement(m_xml.name())) {
                return m_xml.errorHere(
                    u"The message exceeds the limit of %1 elements or subelements"_s.arg(
                        PartName::maxNumber),
                    u"it has <%1>"_s.arg(QString::fromUtf8(m_xml.name())));
            }
            break;
        case Token::End:
            if (m_xml.depth() == Root)
                m_out.append(m_delimiters.segment);
            break;
        case Token::Text: m_out.append(m_xml.text()); break;
        case Token::EndOfDocument: return m_out.take();
        case Token::Bad: return m_xml.error();
        }
    }
}

void EdiWriter::adoptDelimiters()
{
    for (const auto &[name, value] : m_xml.attributes()) {
        if (name == "segmentDelimiter")
            m_delimiters.segment = value;
        else if (name == "elementDelimiter")
            m_delimiters.element = value;
        else if (name == "subelementDelimiter")
            m_delimiters.subelement = value;
    }
}

// Returns false if the number in the name is too large.
bool EdiWriter::startElement(QByteArrayView name)
{
    switch (m_xml.depth()) {
    case Root: adoptDelimiters(); return true;
    case Segment:
        m_out.append(name);
        m_element = 0;
        return true;
    case Element: {
        const PartName part(name);
        // A name without a number takes the next position.
        const int number = part.dots == 1 && part.number > 0 ? part.number : m_element + 1;
        m_out.repeat(m_delimiters.element, std::max(1, number - m_element));
        m_element = number;
        m_subelement = 0;
        m_elementHasSubelement = false;
        return !part.isTooLarge;
    }
    case Subelement: {
        const PartName part(name);
        const int number = part.dots == 2 && part.number > 0 ? part.number : m_subelement + 1;
        m_out.repeat(m_delimiters.subelement,
                     std::max(0, number - m_subelement - 1) + (m_elementHasSubelement ? 1 : 0));
        m_subelement = number;
        m_elementHasSubelement = true;
        return !part.isTooLarge;
    }
    default: return true;
    }
}

} // namespace

Result<QByteArray> xmlToEdi(const QByteArray &xml)
{
    return EdiWriter(xml).write();
}

} // namespace millrace
