// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/web_service/default_service.h"

#include "engine/base/literals.h"
#include "engine/connectors/web_service/wsdl.h"
#include "engine/text/xml/xml_escaping.h"

namespace millrace::default_service {

namespace {

constexpr char serviceNamespace[] = "http://ws.connectors.connect.mirth.com/";

constexpr char wsdlText[] = R"(<?xml version="1.0" encoding="UTF-8"?>
<definitions name="DefaultAcceptMessageService" targetNamespace="@NAMESPACE@"
    xmlns="http://schemas.xmlsoap.org/wsdl/" xmlns:xs="http://www.w3.org/2001/XMLSchema"
    xmlns:soap="@SOAP@" xmlns:tns="@NAMESPACE@">
  <types>
    <xs:schema><xs:import namespace="@NAMESPACE@" schemaLocation="@ADDRESS@?xsd=1"/></xs:schema>
  </types>
  <message name="acceptMessage"><part name="parameters" element="tns:acceptMessage"/></message>
  <message name="acceptMessageResponse">
    <part name="parameters" element="tns:acceptMessageResponse"/>
  </message>
  <portType name="DefaultAcceptMessage">
    <operation name="acceptMessage">
      <input message="tns:acceptMessage"/>
      <output message="tns:acceptMessageResponse"/>
    </operation>
  </portType>
  <binding name="DefaultAcceptMessagePortBinding" type="tns:DefaultAcceptMessage">
    <soap:binding transport="http://schemas.xmlsoap.org/soap/http" style="document"/>
    <operation name="acceptMessage">
      <soap:operation soapAction=""/>
      <input><soap:body use="literal"/></input>
      <output><soap:body use="literal"/></output>
    </operation>
  </binding>
  <service name="DefaultAcceptMessageService">
    <port name="DefaultAcceptMessagePort" binding="tns:DefaultAcceptMessagePortBinding">
      <soap:address location="@ADDRESS@"/>
    </port>
  </service>
</definitions>
)";

constexpr char schemaText[] = R"(<?xml version="1.0" encoding="UTF-8"?>
<xs:schema targetNamespace="@NAMESPACE@"
    xmlns:xs="http://www.w3.org/2001/XMLSchema" xmlns:tns="@NAMESPACE@">
  <xs:element name="acceptMessage" type="tns:acceptMessage"/>
  <xs:element name="acceptMessageResponse" type="tns:acceptMessageResponse"/>
  <xs:complexType name="acceptMessage">
    <xs:sequence><xs:element name="arg0" type="xs:string" minOccurs="0"/></xs:sequence>
  </xs:complexType>
  <xs:complexType name="acceptMessageResponse">
    <xs:sequence><xs:element name="return" type="xs:string" minOccurs="0"/></xs:sequence>
  </xs:complexType>
</xs:schema>
)";

// SOAP 1.1, section 4.2, and SOAP 1.2 part 1, section 2.
bool isMandatoryHeader(const XmlElement &header, SoapVersion version)
{
    const QByteArray uri = soapNamespace(version);
    const QByteArray flag = header.attribute("mustUnderstand", uri).trimmed();
    const QByteArray role = header.attribute(version == SoapVersion::Soap11 ? "actor" : "role",
                                             uri);
    return (flag == "1" || flag == "true")
        && (role.isEmpty() || role == "http://schemas.xmlsoap.org/soap/actor/next"
            || role == uri + "/role/next" || role == uri + "/role/ultimateReceiver");
}

const XmlElement *onlyContent(const XmlElement &parent, const ExpandedName &name)
{
    if (parent.children.size() != 1)
        return nullptr;
    const XmlElement &child = parent.children.front();
    return child.name == name && (parent.text + child.tail).trimmed().isEmpty() ? &child : nullptr;
}

} // namespace

QByteArray wsdl(SoapVersion version, const QByteArray &address)
{
    return QByteArray(wsdlText)
        .replace("@NAMESPACE@", serviceNamespace)
        .replace("@SOAP@", wsdlSoapNamespace(version))
        .replace("@ADDRESS@", xmlAttributeEscaper.escaped(address));
}

QByteArray schema()
{
    return QByteArray(schemaText).replace("@NAMESPACE@", serviceNamespace);
}

Result<QByteArray, SoapFault> readRequest(SoapVersion version, const MimePart &request,
                                          const BudgetLimits &limits)
{
    using Kind = SoapFault::Kind;
    const Result<SoapEnvelope> envelope = SoapEnvelope::read(request, limits);
    if (!envelope)
        return SoapFault(Kind::Sender, envelope.error().message);
    if (envelope->version() != version)
        return SoapFault(Kind::VersionMismatch,
                         u"the envelope must have the namespace "_s
                             + QString::fromUtf8(soapNamespace(version)));
    for (const XmlElement &header : envelope->header().children) {
        if (isMandatoryHeader(header, version))
            return SoapFault(
                Kind::MustUnderstand,
                u"the header %1 is not understood"_s.arg(QString::fromUtf8(header.name.toText())));
    }
    if (envelope->hasOtherParts() || envelope->root().children.size() > 2)
        return SoapFault(Kind::Sender, u"the request has content outside the Body"_s);

    const ExpandedName operation{serviceNamespace, "acceptMessage"};
    const XmlElement *call = onlyContent(envelope->body(), operation);
    if (!call)
        return SoapFault(Kind::Sender,
                         u"the Body must contain only the operation "_s
                             + QString::fromUtf8(operation.toText()));
    if (call->children.empty() && call->text.trimmed().isEmpty())
        return QByteArray("");
    const XmlElement *argument = onlyContent(*call, {{}, "arg0"});
    if (!argument)
        return SoapFault(Kind::Sender,
                         u"acceptMessage must contain only arg0, without a namespace"_s);
    if (!argument->children.empty())
        return SoapFault(Kind::Sender, u"arg0 must be text; escape XML or put it into CDATA"_s);
    if (!argument->attribute("href").isEmpty())
        return SoapFault(Kind::Sender, u"arg0 must be text, not a reference"_s);
    return argument->text.isNull() ? QByteArray("") : argument->text;
}

QByteArray reply(SoapVersion version, const std::optional<Response> &response)
{
    QByteArray content = "<ns2:acceptMessageResponse xmlns:ns2=\"" + QByteArray(serviceNamespace)
        + "\">";
    if (response)
        content += "<return>" + xmlTextEscaper.escaped(response->message) + "</return>";
    return envelopeWith(version, content + "</ns2:acceptMessageResponse>");
}

} // namespace millrace::default_service
