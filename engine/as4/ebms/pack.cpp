// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/encryption.h"
#include "engine/as4/ebms/signature.h"

namespace millrace::as4::ebms {

namespace {

Result<std::vector<Part>> makeAttachments(const Message &message, PayloadCompression compression,
                                          const Resources &resources)
{
    std::vector<Part> parts;
    if (!message.user)
        return parts;
    for (const Payload &payload : message.user->payloads) {
        if (compression == PayloadCompression::None) {
            const bool isOpaque = message.fragment || payload.mimeType.isEmpty();
            parts.push_back(
                {payload.contentId, isOpaque ? octetsType : payload.mimeType, payload.content});
            continue;
        }
        ASSIGN_OR_RETURN(const Blob compressed, gzip(payload.content, resources));
        parts.push_back({payload.contentId, gzipType, compressed});
    }
    return parts;
}

Result<QByteArray> makeSecurityHeaders(const Envelope &envelope, const Protection &protection,
                                       const Resources &resources, std::vector<Part> &attachments,
                                       std::vector<Reference> &references)
{
    Markup signature;
    if (protection.security.signs) {
        ASSIGN_OR_RETURN(const std::vector<Reference> written,
                         writeSignature(signature, envelope, attachments, protection, resources));
        references = written;
    }
    const Result<QByteArray> signatureXml = signature.finish();
    if (!signatureXml)
        return signatureXml;

    Markup xml;
    const bool encrypts = protection.security.encrypts && !attachments.empty();
    if (encrypts || protection.security.signs) {
        xml.open("wsse:Security",
                 {{"xmlns:wsse", uri(ns::wsse)},
                  {"xmlns:wsse11", uri(ns::wsse11)},
                  {"xmlns:ds", uri(ns::ds)},
                  {"xmlns:xenc", uri(ns::xenc)},
                  {"S:mustUnderstand", u"true"_s}});
        // The receiver works from the top, so the last step comes first.
        if (encrypts) {
            RETURN_IF_ERROR(writeEncryption(xml, attachments, protection, resources.now));
        }
        xml.raw(*signatureXml).close();
    }
    if (!protection.user.isEmpty()) {
        xml.open("wsse:Security", {{"xmlns:wsse", uri(ns::wsse)}, {"S:role", u"ebms"_s}});
        writeUsernameToken(xml, protection, resources.now);
    }
    return xml.finish();
}

} // namespace

} // namespace millrace::as4::ebms

namespace millrace::as4 {

Result<Packed> pack(const Message &message, const Protection &protection,
                    PayloadCompression compression, const Resources &resources)
{
    using namespace ebms;
    ASSIGN_OR_RETURN(const QByteArray bare, composeEnvelope(message, compression, {}));
    const Result<Envelope, Fault> envelope = Envelope::read(bare);
    if (!envelope)
        return Error(envelope.error());
    ASSIGN_OR_RETURN(std::vector<Part> attachments,
                     makeAttachments(message, compression, resources));
    std::vector<Reference> references;
    const Result<QByteArray> headers = makeSecurityHeaders(*envelope, protection, resources,
                                                           attachments, references);
    const Result<QByteArray> secured = headers ? composeEnvelope(message, compression, *headers)
                                               : headers;
    if (!secured)
        return secured.error();
    if (secured->size() > maxEnvelopeBytes)
        return Error{ErrorCode::Invalid, u"the envelope is larger than 1 MiB"_s};
    ASSIGN_OR_RETURN(const Package package, writeRelated({*secured, {}, attachments}));
    return Packed{package, *secured, references, contentsOf(attachments)};
}

} // namespace millrace::as4
