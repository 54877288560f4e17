// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/response_xml.h"

#include "engine/text/xml/xml_escaping.h"

namespace millrace {

QByteArray responseXml(const Response &response)
{
    static constexpr XmlEscaper escaper("&<>\"'\r");
    const auto element = [](const QByteArray &name, const QByteArray &text) -> QByteArray {
        return "  <" + name + '>' + escaper.escaped(text) + "</" + name + ">\n";
    };
    QByteArray xml = "<response>\n" + element("status", statusName(response.status).toLatin1());
    xml += element("message", response.message);
    if (!response.error.isNull())
        xml += element("error", response.error.toUtf8());
    if (!response.statusMessage.isNull())
        xml += element("statusMessage", response.statusMessage.toUtf8());
    return xml + "</response>";
}

} // namespace millrace
