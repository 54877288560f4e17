// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/xml_text_writer.h"

#include "engine/text/xml/xml_escaping.h"

namespace millrace {

void XmlTextWriter::text(QByteArrayView utf8)
{
    static constexpr XmlEscaper escaper("&<>\"'\n\r", XmlEscaper::Range::NonAscii);
    escaper.append(m_out, utf8);
}

void XmlTextWriter::plainText(QByteArrayView utf8)
{
    xmlTextEscaper.append(m_out, utf8);
}

} // namespace millrace
