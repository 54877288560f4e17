// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// SOAP 1.1 and 1.2 messages and their HTTP bindings, including MTOM and XOP. The functions can be
/// called from any thread.

#include "engine/net/mime.h"
#include "engine/text/xml/xml_element.h"

#include <optional>

namespace millrace {

/// The versions differ in their namespaces, media types and faults.
enum class SoapVersion { Soap11, Soap12 };

/// Returns the namespace of the envelope.
QByteArray soapNamespace(SoapVersion version);
/// Returns the media type of a plain envelope, without parameters.
QByteArray soapMediaType(SoapVersion version);

/// Converts an XML body to UTF-8. Fails with Invalid for an unknown charset or malformed bytes.
Result<QByteArray> xmlBodyText(const MimePart &entity);

/// A parsed envelope, which always has a header and a body. A plain value.
class SoapEnvelope
{
public:
    /// Parses UTF-8. Fails with Invalid or Exhausted. `limits` are for XmlElement::parse().
    static Result<SoapEnvelope> parse(const QByteArray &xml,
                                      const std::optional<BudgetLimits> &limits = {});
    /// Parses an HTTP body, which may be multipart. Parts that the envelope includes through XOP
    /// become Base64 text. Fails with Invalid or Exhausted.
    static Result<SoapEnvelope> read(const MimePart &entity,
                                     const std::optional<BudgetLimits> &limits = {});

    SoapVersion version() const;
    const XmlElement &root() const { return m_root; }
    const XmlElement &header() const { return m_root.children[0]; }
    const XmlElement &body() const { return m_root.children[1]; }
    /// Returns the Fault element, or null.
    const XmlElement *fault() const;
    /// Returns whether read() left out parts because the envelope does not include them.
    bool hasOtherParts() const { return m_hasOtherParts; }

private:
    explicit SoapEnvelope(XmlElement element) : m_root(std::move(element)) {}

    XmlElement m_root;
    bool m_hasOtherParts = false;
};

/// Returns the headers and body that carry `envelope`, which is UTF-8 regardless of its XML
/// declaration. Uses MTOM if `attachments` is set. Fails like writeMultipart().
Result<MimePart> soapRequest(SoapVersion version, QByteArray envelope, const QByteArray &action,
                             const std::optional<std::vector<MimePart>> &attachments);

/// Why a request is rejected (SOAP 1.2 part 1, section 5.4).
struct SoapFault : Error
{
    enum class Kind { VersionMismatch, MustUnderstand, Sender, Receiver };

    SoapFault(Kind faultKind, const QString &reason)
        : Error{ErrorCode::Invalid, reason}, kind(faultKind)
    {}

    Kind kind;
};

/// Returns an envelope whose body is the XML `content`.
QByteArray envelopeWith(SoapVersion version, const QByteArray &content);
/// Returns an envelope that reports `fault`.
QByteArray faultEnvelope(SoapVersion version, const SoapFault &fault);
/// Returns the explanation in a Fault element, if it has one.
QString faultReason(const XmlElement &fault);

} // namespace millrace
