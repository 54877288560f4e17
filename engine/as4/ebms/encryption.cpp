// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/encryption.h"

#include "engine/as4/ebms/content.h"
#include "engine/as4/ebms/gcm.h"
#include "engine/text/xml/xml_escaping.h"

#include <openssl/err.h>
#include <openssl/rsa.h>

#include <map>

namespace millrace::as4::ebms {

namespace {

struct Oaep
{
    const EVP_MD *digest = EVP_sha256();
    const EVP_MD *maskDigest = EVP_sha256();
};

// Runs EVP_PKEY_encrypt() or EVP_PKEY_decrypt(). Returns an empty array on failure.
QByteArray runOaep(decltype(&EVP_PKEY_encrypt_init) start, decltype(&EVP_PKEY_encrypt) run,
                   EVP_PKEY *key, const Oaep &oaep, const QByteArray &input)
{
    EVP_PKEY_CTX *context = EVP_PKEY_CTX_new(key, nullptr);
    QByteArray output(EVP_PKEY_get_size(key), '\0');
    auto size = size_t(output.size());
    const bool ok = context && start(context) == 1
        && EVP_PKEY_CTX_set_rsa_padding(context, RSA_PKCS1_OAEP_PADDING) == 1
        && EVP_PKEY_CTX_set_rsa_oaep_md(context, oaep.digest) == 1
        && EVP_PKEY_CTX_set_rsa_mgf1_md(context, oaep.maskDigest) == 1
        && run(context, bufferOf(output), &size, bytesOf(input), size_t(input.size())) == 1;
    EVP_PKEY_CTX_free(context);
    ERR_clear_error();
    return output.left(ok ? qsizetype(size) : 0);
}

// Returns the digest that ends an algorithm's URI, as in "#sha256" or "#mgf1sha256", or null.
const EVP_MD *oaepDigestOf(Element method)
{
    const QString name = method.algorithm();
    if (!method || name.endsWith("sha1"_L1))
        return EVP_sha1();
    if (name.endsWith("sha256"_L1))
        return EVP_sha256();
    if (name.endsWith("sha384"_L1))
        return EVP_sha384();
    return name.endsWith("sha512"_L1) ? EVP_sha512() : nullptr;
}

Element cipherValueOf(Element element)
{
    return element.child(ns::xenc, "CipherData").child(ns::xenc, "CipherValue");
}

Fault notDecrypted(const QString &reason)
{
    return {EbmsCode::FailedDecryption, reason};
}

// Decrypts the xenc:EncryptedData of one envelope, and unwraps each key once.
class Decryptor
{
public:
    Decryptor(const Envelope &envelope, const Protection &protection, const Resources &resources)
        : m_envelope(envelope), m_protection(protection), m_resources(resources)
    {}

    Result<Blob, Fault> decrypt(Element data, const Blob &encrypted)
    {
        const QString algorithm = data.child(ns::xenc, "EncryptionMethod").algorithm();
        const bool isLong = algorithm == uri(ns::xenc11, "aes256-gcm");
        if (!isLong && algorithm != uri(ns::xenc11, "aes128-gcm"))
            return Fault(EbmsCode::PolicyNoncompliance, u"the cipher is not AES-GCM"_s);
        const Element wrapped = encryptedKeyOf(data);
        if (!wrapped.is(ns::xenc, "EncryptedKey"))
            return notDecrypted(u"the encrypted key is missing"_s);
        QByteArray &key = m_keys[wrapped.node()];
        if (key.isEmpty()) {
            ASSIGN_OR_RETURN(const auto unwrapped, unwrap(wrapped));
            key = unwrapped;
        }
        // A bad key fails in the same way as bad data, so that the answer is no oracle.
        const qsizetype keyBytes = isLong ? 32 : 16;
        const Result<Blob> plain = decryptGcm(
            encrypted, key.size() == keyBytes ? key : randomBytes(keyBytes), m_resources);
        if (!plain)
            return faultOf(plain.error(), EbmsCode::FailedDecryption);
        return *plain;
    }

private:
    Element encryptedKeyOf(Element data) const
    {
        const Element keyInfo = data.child(ns::ds, "KeyInfo");
        const Element token = keyInfo.child(ns::wsse, "SecurityTokenReference");
        for (const Element link :
             {token.child(ns::wsse, "Reference"), keyInfo.child(ns::ds, "RetrievalMethod")}) {
            if (link)
                return m_envelope.ids.value(link.attribute("URI"));
        }
        const Element embedded = keyInfo.child(ns::xenc, "EncryptedKey");
        return embedded ? embedded : m_envelope.security.child(ns::xenc, "EncryptedKey");
    }

    // Returns an empty array if the padding is wrong.
    Result<QByteArray, Fault> unwrap(Element wrapped) const
    {
        const Element method = wrapped.child(ns::xenc, "EncryptionMethod");
        const bool namesMask = method.algorithm() == uri(ns::xenc11, "rsa-oaep");
        const Oaep oaep{oaepDigestOf(method.child(ns::ds, "DigestMethod")),
                        oaepDigestOf(namesMask ? method.child(ns::xenc11, "MGF") : Element())};
        if ((!namesMask && method.algorithm() != uri(ns::xenc, "rsa-oaep-mgf1p")) || !oaep.digest
            || !oaep.maskDigest) {
            return Fault(EbmsCode::PolicyNoncompliance, u"the key transport is not RSA-OAEP"_s);
        }

        const Result<std::vector<X509Token>> recipients = X509Token::find(
            m_protection.own, wrapped.child(ns::ds, "KeyInfo"), m_envelope.ids);
        if (!recipients)
            return notDecrypted(recipients.error().message);
        if (recipients->empty())
            return notDecrypted(u"the message is encrypted for another certificate"_s);

        QByteArray key;
        for (const X509Token &recipient : *recipients) {
            const Result<openssl::Owned<EVP_PKEY>> privateKey = recipient.privateKey();
            if (!privateKey)
                return notDecrypted(privateKey.error().message);
            if (key.isEmpty()) {
                key = runOaep(EVP_PKEY_decrypt_init, EVP_PKEY_decrypt, privateKey->get(), oaep,
                              cipherValueOf(wrapped).binary());
            }
        }
        return key;
    }

    const Envelope &m_envelope;
    const Protection &m_protection;
    const Resources &m_resources;
    std::map<xmlNode *, QByteArray> m_keys;
};

// Puts `content` in the place of `data`, which is a child of the body.
Refusal replaceInBody(Envelope &envelope, Element data, const QByteArray &content)
{
    QByteArray context = "<context";
    const std::unique_ptr<xmlNs *, xmlFreeFunc> spaces(
        xmlGetNsList(envelope.document.get(), envelope.body.node()), xmlFree);
    for (xmlNs **space = spaces.get(); space && *space; ++space) {
        context += (*space)->prefix ? " xmlns:" : " xmlns";
        context.append(libxml::view((*space)->prefix)).append("=\"");
        context += xmlAttributeEscaper.escaped(libxml::view((*space)->href)) + '"';
    }

    const Result<libxml::Ptr<xmlDoc>> parsed = parseXml(context + '>' + content + "</context>");
    if (!parsed)
        return notDecrypted(u"the decrypted body is not XML"_s);

    for (xmlNode *node = Element::rootOf(*parsed).node()->children; node; node = node->next)
        xmlAddPrevSibling(data.node(), xmlDocCopyNode(node, envelope.document.get(), 1));
    xmlUnlinkNode(data.node());
    xmlFreeNode(data.node());
    Result<IdIndex, Fault> ids = indexIds(Element::rootOf(envelope.document));
    if (!ids)
        return notDecrypted(ids.error().message);

    envelope.ids = std::move(*ids);
    return {};
}

QString dataId(size_t index)
{
    return u"encrypted-%1"_s.arg(index + 1);
}

void writeEncryptedData(Markup &xml, const Part &part, size_t index, Cipher cipher)
{
    xml.open("xenc:EncryptedData",
             {{"Id", dataId(index)},
              {"MimeType", part.type},
              {"Type", uri(ns::swa, "Attachment-Content-Only")}});
    const char *algorithm = cipher == Cipher::Aes256Gcm ? "aes256-gcm" : "aes128-gcm";
    xml.leaf("xenc:EncryptionMethod", {}, {{"Algorithm", uri(ns::xenc11, algorithm)}});
    const QString tokenType =
        u"http://docs.oasis-open.org/wss/oasis-wss-soap-message-security-1.1#EncryptedKey"_s;
    xml.open("ds:KeyInfo").open("wsse:SecurityTokenReference", {{"wsse11:TokenType", tokenType}});
    xml.leaf("wsse:Reference", {}, {{"URI", u"#key"_s}}).close(2);
    xml.open("xenc:CipherData").open("xenc:CipherReference", {{"URI", cidUrl(part.id)}});
    xml.open("xenc:Transforms")
        .leaf("ds:Transform", {}, {{"Algorithm", uri(ns::swa, "Attachment-Ciphertext-Transform")}});
    xml.close(4);
}

} // namespace

Result<void> writeEncryption(Markup &xml, std::vector<Part> &attachments,
                             const Protection &protection, Timestamp now)
{
    if (protection.partner.empty())
        return Error{ErrorCode::Invalid, u"there is no partner certificate to encrypt for"_s};
    ASSIGN_OR_RETURN(const X509Token recipient, X509Token::load(protection.partner.front()));
    RETURN_IF_ERROR(recipient.checkValidity(now));
    const Security &security = protection.security;
    const QByteArray key = randomBytes(security.cipher == Cipher::Aes256Gcm ? 32 : 16);
    const QByteArray wrapped = runOaep(EVP_PKEY_encrypt_init, EVP_PKEY_encrypt,
                                       recipient.publicKey(), Oaep(), key);
    if (wrapped.isEmpty())
        return Error{ErrorCode::Invalid, u"the partner's certificate cannot encrypt a key"_s};

    // The recipient knows its own issuers.
    const TokenForm form = security.token == TokenForm::PkiPath ? TokenForm::BinaryToken
                                                                : security.token;
    const QString tokenId = u"recipient"_s;
    recipient.writeToken(xml, form, tokenId);
    xml.open("xenc:EncryptedKey", {{"Id", u"key"_s}});
    xml.open("xenc:EncryptionMethod", {{"Algorithm", uri(ns::xenc11, "rsa-oaep")}});
    xml.leaf("ds:DigestMethod", {}, {{"Algorithm", uri(ns::xenc, "sha256")}});
    xml.leaf("xenc11:MGF", {},
             {{"xmlns:xenc11", uri(ns::xenc11)}, {"Algorithm", uri(ns::xenc11, "mgf1sha256")}});
    recipient.writeKeyInfo(xml.close(), form, tokenId);
    xml.open("xenc:CipherData").binaryLeaf("xenc:CipherValue", wrapped).close();
    xml.open("xenc:ReferenceList");
    for (size_t i = 0; i < attachments.size(); ++i)
        xml.leaf("xenc:DataReference", {}, {{"URI", u'#' + dataId(i)}});
    xml.close(2);
    for (size_t i = 0; i < attachments.size(); ++i) {
        Part &part = attachments[i];
        writeEncryptedData(xml, part, i, security.cipher);
        ASSIGN_OR_RETURN(const Blob encrypted, encryptGcm(part.content, key));
        part.type = octetsType;
        part.content = encrypted;
    }
    return {};
}

Refusal decrypt(Envelope &envelope, std::vector<Part> &attachments, const Protection &protection,
                const Resources &resources)
{
    Decryptor decryptor(envelope, protection, resources);
    QStringList decrypted;
    for (const Element data : envelope.security.children(ns::xenc, "EncryptedData")) {
        const Element link = data.child(ns::xenc, "CipherData").child(ns::xenc, "CipherReference");
        const auto part = std::ranges::find(attachments, contentIdOf(link.attribute("URI")),
                                            &Part::id);
        if (data.attribute("Type") != uri(ns::swa, "Attachment-Content-Only")
            || part == attachments.end() || decrypted.contains(part->id)) {
            return notDecrypted(u"EncryptedData does not mean the content of an attachment"_s);
        }
        ASSIGN_OR_RETURN(const auto plain, decryptor.decrypt(data, part->content));
        part->type = data.attribute("MimeType");
        part->content = plain;
        decrypted << part->id;
    }

    const Element data = envelope.body.child(ns::xenc, "EncryptedData");
    const size_t plainPayloads = attachments.size() - size_t(decrypted.size())
        + envelope.body.children().size() - (data ? 1 : 0);
    if (protection.security.encrypts && envelope.message.user && plainPayloads > 0)
        return Fault(EbmsCode::PolicyNoncompliance, u"a payload is not encrypted"_s);
    if (!data)
        return {};
    ASSIGN_OR_RETURN(const auto plain, decryptor.decrypt(data, Blob(cipherValueOf(data).binary())));
    const Result<QByteArray> content = plain.read(maxEnvelopeBytes);
    return content ? replaceInBody(envelope, data, *content) : Fault(content.error());
}

} // namespace millrace::as4::ebms
