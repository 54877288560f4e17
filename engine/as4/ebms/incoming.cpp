// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/content.h"
#include "engine/as4/ebms/encryption.h"
#include "engine/as4/ebms/signature.h"

namespace millrace::as4::ebms {

namespace {

bool meansBody(const Envelope::PartInfo &info)
{
    return info.href.isEmpty() || info.href.startsWith(u'#');
}

Refusal checkStructure(const Envelope &envelope, const std::vector<Part> &attachments)
{
    QStringList declared;
    for (const Envelope::PartInfo &info : envelope.partInfos)
        declared << contentIdOf(info.href);
    if (envelope.fragment) {
        const QString id = contentIdOf(envelope.fragment.attribute("href"));
        const size_t encrypted = envelope.body.child(ns::xenc, "EncryptedData") ? 1 : 0;
        if (id.isEmpty() || declared != QStringList{id} || attachments.size() != 1
            || attachments.front().id != id || envelope.body.children().size() > encrypted) {
            return Fault(EbmsCode::BadFragmentStructure,
                         u"a fragment needs an empty body and the one part that it refers to"_s);
        }
    }
    for (const Part &part : attachments) {
        if (part.id.isEmpty() || declared.count(part.id) != 1) {
            return Fault(EbmsCode::MimeInconsistency,
                         u"each attachment needs exactly one PartInfo"_s);
        }
    }
    return {};
}

// The type in the MIME header is not signed. It must not select a canonicalization that hides
// changes, other than the one that the signed header implies.
void restrictContentForms(const Envelope &envelope, std::vector<Part> &attachments)
{
    for (size_t i = 0; envelope.message.user && i < envelope.partInfos.size(); ++i) {
        const Payload &payload = envelope.message.user->payloads[i];
        const auto part = std::ranges::find(attachments, payload.contentId, &Part::id);
        if (part == attachments.end())
            continue;
        const bool isRelabeled = !payload.mimeType.isEmpty()
            && contentFormOf(payload.mimeType) != contentFormOf(part->type);
        if (envelope.fragment || isRelabeled
            || envelope.partInfos[i].compression == PayloadCompression::Gzip)
            part->type = octetsType;
    }
}

// Returns the message with the content of its payloads, which may still be compressed.
Result<Message, Fault> withContent(const Envelope &envelope, const std::vector<Part> &attachments)
{
    Message message = envelope.message;
    if (!message.user)
        return message;

    const std::vector<Element> inBody = envelope.body.children();
    if (inBody.size() > 1
        || std::ranges::count_if(envelope.partInfos, meansBody) != std::ssize(inBody)) {
        return Fault(EbmsCode::ExternalPayloadError, u"PayloadInfo does not match the body"_s);
    }

    for (size_t i = 0; i < envelope.partInfos.size(); ++i) {
        Payload &payload = message.user->payloads[i];
        const auto found = std::ranges::find(attachments, payload.contentId, &Part::id);
        const bool isInBody = meansBody(envelope.partInfos[i]);
        if (!isInBody && found == attachments.end())
            return Fault(EbmsCode::ExternalPayloadError, u"a payload is not in the message"_s);
        const Part part = isInBody ? Part{{}, u"application/xml"_s, Blob(inBody.front().toXml())}
                                   : *found;
        payload.content = part.content;
        if (payload.mimeType.isEmpty())
            payload.mimeType = part.type;
    }
    return message;
}

class ParsedPackage final : public Incoming
{
public:
    ParsedPackage(Related related, Envelope envelope, Resources resources)
        : m_related(std::move(related)), m_header(std::move(envelope.message)),
          m_partInfos(std::move(envelope.partInfos)), m_resources(std::move(resources))
    {}

    const Message &header() const override { return m_header; }
    const QByteArray &envelope() const override { return m_related.envelope; }
    std::vector<std::pair<QString, Blob>> parts() const override
    {
        return contentsOf(m_related.attachments);
    }

    bool hasSender(const Protection &protection) const override
    {
        const auto envelope = Envelope::read(m_related.envelope, m_related.charset);
        return envelope && !checkSender(*envelope, protection);
    }

    Result<Verified, Fault> verify(const Protection &protection) override
    {
        m_verified.reset();
        // Decryption changes the tree, so each attempt has its own.
        ASSIGN_OR_RETURN(auto envelope, Envelope::read(m_related.envelope, m_related.charset));
        if (const Refusal refusal = checkSender(envelope, protection))
            return *refusal;
        Verified verified{.password = passwordProofOf(envelope, protection, m_resources.now)};
        std::vector<Part> attachments = m_related.attachments;
        if (const Refusal refusal = decrypt(envelope, attachments, protection, m_resources))
            return *refusal;
        restrictContentForms(envelope, attachments);
        if (const Element signature = envelope.security.child(ns::ds, "Signature")) {
            ASSIGN_OR_RETURN(const auto references,
                             verifyReferences(signature, envelope, attachments, protection.security,
                                              m_resources.stop));
            verified.references = references;
        }
        ASSIGN_OR_RETURN(auto message, withContent(envelope, attachments));
        m_verified = std::make_unique<Message>(std::move(message));
        return verified;
    }

    Result<Message, Fault> unpack(qint64 maxBytes) override
    {
        if (!m_verified)
            return Fault(EbmsCode::FailedAuthentication, u"the message has not been verified"_s);
        Message message = *m_verified;
        qint64 bytesLeft = maxBytes;
        for (size_t i = 0; message.user && i < m_partInfos.size(); ++i) {
            Blob &content = message.user->payloads[i].content;
            if (m_partInfos[i].compression == PayloadCompression::Gzip) {
                const Result<Blob> plain = gunzip(content, bytesLeft, m_resources);
                if (!plain)
                    return faultOf(plain.error(), EbmsCode::DecompressionFailure);
                content = *plain;
            }
            if ((bytesLeft -= content.size()) < 0) {
                return Fault(EbmsCode::DecompressionFailure,
                             u"the payloads have more than %1 bytes"_s.arg(maxBytes));
            }
        }
        return message;
    }

private:
    Refusal checkSender(const Envelope &envelope, const Protection &protection) const
    {
        const Timestamp now = m_resources.now;
        const std::vector<Element> signatures = envelope.security.children(ns::ds, "Signature");
        if (signatures.size() > 1)
            return Fault(EbmsCode::PolicyNoncompliance, u"the message has several signatures"_s);
        if (signatures.empty() && protection.security.signs)
            return Fault(EbmsCode::PolicyNoncompliance, u"the message is not signed"_s);
        Refusal refusal = protection.checksTimestamps ? checkTimestamps(envelope.security, now)
                                                      : Refusal();
        if (!refusal && !signatures.empty())
            refusal = authenticate(signatures.front(), envelope.ids, protection, now);
        if (!refusal && !protection.user.isEmpty())
            refusal = checkUsernameToken(envelope, protection, now);
        return refusal;
    }

    const Related m_related;
    const Message m_header;
    const std::vector<Envelope::PartInfo> m_partInfos;
    const Resources m_resources;
    std::unique_ptr<Message> m_verified;
};

} // namespace

} // namespace millrace::as4::ebms

namespace millrace::as4 {

Result<std::unique_ptr<Incoming>, Fault> Incoming::parse(const Package &package,
                                                         const Resources &resources)
{
    using namespace ebms;
    ASSIGN_OR_RETURN(auto related, readRelated(package, resources));
    ASSIGN_OR_RETURN(auto envelope, Envelope::read(related.envelope, related.charset));
    if (const Refusal refusal = checkStructure(envelope, related.attachments))
        return *refusal;
    return std::unique_ptr<Incoming>(
        std::make_unique<ParsedPackage>(std::move(related), std::move(envelope), resources));
}

std::unique_ptr<Incoming> Incoming::parseStart(const QByteArray &contentType,
                                               const QByteArray &start, const Resources &resources)
{
    using namespace ebms;
    auto related = readFirstPart(contentType, start, resources);
    if (!related)
        return nullptr;
    auto envelope = Envelope::read(related->envelope, related->charset);
    if (!envelope)
        return nullptr;
    return std::make_unique<ParsedPackage>(std::move(*related), std::move(*envelope), resources);
}

} // namespace millrace::as4
