// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/web_service/soap_envelope.h"

#include "engine/base/literals.h"
#include "engine/net/http_content.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/xml/xml_encoding.h"
#include "engine/text/xml/xml_escaping.h"

#include <QHash>
#include <QSet>

namespace millrace {

namespace {

QByteArray bareContentId(const QByteArray &header)
{
    const QByteArray id = header.trimmed();
    return id.startsWith('<') && id.endsWith('>') ? id.mid(1, id.size() - 2) : id;
}

// Reconstructs a document as in XOP, section 3.2.
struct XopParts
{
    QHash<QByteArray, QByteArray> contents;
    QSet<QByteArray> included;
    qint64 bytesLeft = 0; // A part can be included any number of times.

    Result<void> includeIn(XmlElement &element)
    {
        const XmlElement *link = element.children.size() == 1 ? element.child("Include") : nullptr;
        if (link && link->name.uri == "http://www.w3.org/2004/08/xop/include") {
            const QByteArray url = link->attribute("href");
            const QByteArray id = QByteArray::fromPercentEncoding(url.mid(4));
            if (!url.startsWith("cid:") || !contents.contains(id))
                return Error{ErrorCode::Invalid,
                             u"the part \"%1\" is missing"_s.arg(QString::fromUtf8(url))};
            if (!(element.text + link->tail).trimmed().isEmpty())
                return Error{ErrorCode::Invalid, u"there is text next to an included part"_s};
            if ((bytesLeft -= contents[id].size()) < 0)
                return Error{ErrorCode::Exhausted, u"parts are included too many times"_s};
            included.insert(id);
            element.text = contents[id].toBase64();
            element.children.clear();
        }
        for (XmlElement &child : element.children)
            RETURN_IF_ERROR(includeIn(child));
        return {};
    }
};

Result<SoapEnvelope> parseSoapPart(const MimePart &part, const std::optional<BudgetLimits> &limits)
{
    ASSIGN_OR_RETURN(const QByteArray xml, xmlBodyText(part));
    return SoapEnvelope::parse(xml, limits);
}

} // namespace

QByteArray soapNamespace(SoapVersion version)
{
    return version == SoapVersion::Soap11 ? "http://schemas.xmlsoap.org/soap/envelope/"
                                          : "http://www.w3.org/2003/05/soap-envelope";
}

QByteArray soapMediaType(SoapVersion version)
{
    return version == SoapVersion::Soap11 ? "text/xml" : "application/soap+xml";
}

Result<QByteArray> xmlBodyText(const MimePart &entity)
{
    const auto type = HttpContentType::of(entity.headers);
    return xmlToUtf8(entity.body, u"the document"_s, type.parameters.value("charset"));
}

Result<SoapEnvelope> SoapEnvelope::parse(const QByteArray &xml,
                                         const std::optional<BudgetLimits> &limits)
{
    ASSIGN_OR_RETURN(XmlElement element, XmlElement::parse(xml, limits));
    const QByteArray uri = element.name.uri;
    if (element.name.local != "Envelope"
        || (uri != soapNamespace(SoapVersion::Soap11) && uri != soapNamespace(SoapVersion::Soap12)))
        return Error{ErrorCode::Invalid, u"the document is not a SOAP envelope"_s};
    std::vector<XmlElement> &children = element.children;
    const ExpandedName headerName{uri, "Header"};
    if (children.empty() || children[0].name != headerName)
        children.insert(children.begin(), XmlElement{headerName, element.prefix});
    if (children.size() < 2 || children[1].name != ExpandedName{uri, "Body"})
        return Error{ErrorCode::Invalid, u"the envelope has no Body"_s};
    return SoapEnvelope(std::move(element));
}

Result<SoapEnvelope> SoapEnvelope::read(const MimePart &entity,
                                        const std::optional<BudgetLimits> &limits)
{
    const auto type = HttpContentType::of(entity.headers);
    if (type.mimeType != "multipart/related")
        return parseSoapPart(entity, limits);
    ASSIGN_OR_RETURN(const MimeMultipart multipart,
                     readMultipart(entity.body, type.parameters.value("boundary")));

    const QByteArray start = bareContentId(type.parameters.value("start"));
    const MimePart *rootPart = nullptr;
    XopParts xop;
    xop.bytesLeft = 4 * entity.body.size();
    for (const MimePart &part : multipart.parts) {
        const QByteArray id = bareContentId(headerValue(part.headers, "Content-ID"));
        if (!rootPart && (start.isEmpty() || id == start))
            rootPart = &part;
        else
            xop.contents.insert(id, part.body);
    }
    if (!rootPart)
        return Error{ErrorCode::Invalid, u"the part with the envelope is missing"_s};
    Result<SoapEnvelope> envelope = parseSoapPart(*rootPart, limits);
    if (!envelope)
        return envelope;
    RETURN_IF_ERROR(xop.includeIn(envelope->m_root));
    envelope->m_hasOtherParts = size_t(xop.included.size()) + 1 < multipart.parts.size();
    return envelope;
}

SoapVersion SoapEnvelope::version() const
{
    return m_root.name.uri == soapNamespace(SoapVersion::Soap11) ? SoapVersion::Soap11
                                                                 : SoapVersion::Soap12;
}

const XmlElement *SoapEnvelope::fault() const
{
    const XmlElement *element = body().child("Fault");
    return element && element->name.uri == m_root.name.uri ? element : nullptr;
}

Result<MimePart> soapRequest(SoapVersion version, QByteArray envelope, const QByteArray &action,
                             const std::optional<std::vector<MimePart>> &attachments)
{
    // The rest is sent as written, since it may be signed.
    envelope = withoutByteOrderMark(envelope).trimmed();
    if (envelope.startsWith("<?xml"))
        envelope.remove(0, envelope.indexOf("?>") + 2);
    MimePart request{.body = R"(<?xml version="1.0" encoding="UTF-8"?>)" + envelope};

    const bool isQuoted = action.size() > 1 && action.startsWith('"') && action.endsWith('"');
    const QByteArray quoted = mimeQuoted(isQuoted ? action.mid(1, action.size() - 2) : action);
    QByteArray actionParameter;
    if (version == SoapVersion::Soap11)
        request.headers.emplace_back("SOAPAction", quoted);
    else if (!action.isEmpty())
        actionParameter = "; action=" + quoted;
    if (!attachments) {
        request.headers.emplace_back("Content-Type",
                                     soapMediaType(version) + "; charset=utf-8" + actionParameter);
        return request;
    }

    const QByteArray boundary = newMimeBoundary();
    const QByteArray rootId = "<envelope@millrace.invalid>";
    const QByteArray rootType = mimeQuoted(soapMediaType(version) + actionParameter);
    std::vector<MimePart> parts = *attachments;
    parts.insert(parts.begin(),
                 MimePart{{{"Content-Id", rootId},
                           {"Content-Type", "application/xop+xml; charset=utf-8; type=" + rootType},
                           {"Content-Transfer-Encoding", "binary"}},
                          request.body});
    ASSIGN_OR_RETURN(const QByteArray multipart, writeMultipart(parts, boundary));
    request.body = multipart;
    request.headers.emplace_back("Content-Type",
                                 "multipart/related; type=\"application/xop+xml\"; boundary="
                                     + mimeQuoted(boundary) + "; start=" + mimeQuoted(rootId)
                                     + "; start-info=" + rootType + actionParameter);
    return request;
}

QByteArray envelopeWith(SoapVersion version, const QByteArray &content)
{
    return "<?xml version=\"1.0\" ?><S:Envelope xmlns:S=\"" + soapNamespace(version)
        + "\"><S:Header/><S:Body>" + content + "</S:Body></S:Envelope>";
}

QByteArray faultEnvelope(SoapVersion version, const SoapFault &fault)
{
    QByteArray code;
    switch (fault.kind) {
    case SoapFault::Kind::VersionMismatch: code = "S:VersionMismatch"; break;
    case SoapFault::Kind::MustUnderstand: code = "S:MustUnderstand"; break;
    case SoapFault::Kind::Sender:
        code = version == SoapVersion::Soap11 ? "S:Client" : "S:Sender";
        break;
    case SoapFault::Kind::Receiver:
        code = version == SoapVersion::Soap11 ? "S:Server" : "S:Receiver";
        break;
    }
    const QByteArray reason = xmlTextEscaper.escaped(fault.message.left(1000).toUtf8());
    const QByteArray content = version == SoapVersion::Soap11
        ? "<faultcode>" + code + "</faultcode><faultstring>" + reason + "</faultstring>"
        : "<S:Code><S:Value>" + code + "</S:Value></S:Code><S:Reason><S:Text xml:lang=\"en\">"
            + reason + "</S:Text></S:Reason>";
    return envelopeWith(version, "<S:Fault>" + content + "</S:Fault>");
}

QString faultReason(const XmlElement &fault)
{
    const XmlElement *reason = fault.child("Reason");
    const XmlElement *text = reason ? reason->child("Text") : fault.child("faultstring");
    return text ? QString::fromUtf8(text->text).simplified() : QString();
}

} // namespace millrace
