// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/signature.h"

#include "engine/as4/ebms/content.h"

#include <openssl/err.h>
#include <xmlsec/xmlsec.h> // The other headers of xmlsec need it first.

#include <xmlsec/errors.h>
#include <xmlsec/openssl/crypto.h>
#include <xmlsec/openssl/evp.h>
#include <xmlsec/transforms.h>

// xmlsec canonicalizes, signs and verifies, but the references are resolved here. So it needs no
// I/O callbacks, and a reference can only ever mean an element or an attachment of the message.

namespace millrace::as4::ebms {

namespace {

// Canonicalization needs a tree, which is many times as large as the text.
constexpr qint64 maxSentXmlBytes = 1 << 20;
constexpr qint64 maxReceivedXmlBytes = 16 << 20;
constexpr char moreAlgorithms[] = "http://www.w3.org/2001/04/xmldsig-more#";

QString contentTransform()
{
    return uri(ns::swa, "Attachment-Content-Signature-Transform");
}

// xmlSecInit() is avoided, because it replaces libxml2's entity loader for the whole process.
bool initializeXmlSec()
{
    static const bool ok = [] {
        libxml::initialize();
        const bool ready = xmlSecKeyDataIdsInit() == 0 && xmlSecTransformIdsInit() == 0
            && xmlSecOpenSSLInit() == 0;
        xmlSecErrorsSetCallback(nullptr);
        return ready;
    }();
    return ok;
}

// Runs exclusive canonicalization on a node and its descendants, and optionally signs the result.
class TransformChain
{
public:
    // `method` is an element that names the algorithm and its prefixes, or null.
    explicit TransformChain(Element method)
        : m_context(initializeXmlSec() ? xmlSecTransformCtxCreate() : nullptr)
    {
        m_ok = m_context
            && (method ? xmlSecTransformCtxNodeRead(m_context, method.node(),
                                                    xmlSecTransformUsageC14NMethod)
                       : xmlSecTransformCtxCreateAndAppend(m_context, xmlSecTransformExclC14NId));
    }
    ~TransformChain()
    {
        if (m_context)
            xmlSecTransformCtxDestroy(m_context);
        ERR_clear_error();
    }
    Q_DISABLE_COPY_MOVE(TransformChain)

    // Takes the whole document if `node` is null.
    Result<QByteArray> run(xmlDoc *document, xmlNode *node)
    {
        xmlSecNodeSet *nodes = m_ok ? xmlSecNodeSetGetChildren(document, node, 0, 0) : nullptr;
        m_ok = nodes && xmlSecTransformCtxXmlExecute(m_context, nodes) == 0;
        if (nodes)
            xmlSecNodeSetDestroy(nodes);
        if (!m_ok)
            return Error{ErrorCode::Invalid, u"the XML cannot be canonicalized or signed"_s};
        return QByteArray(reinterpret_cast<const char *>(xmlSecBufferGetData(m_context->result)),
                          qsizetype(xmlSecBufferGetSize(m_context->result)));
    }

    Result<QByteArray> sign(Element signedInfo, EVP_PKEY *key)
    {
        appendSignatureMethod(signedInfo, key, xmlSecTransformOperationSign);
        return run(signedInfo.node()->doc, signedInfo.node());
    }

    bool verify(Element signedInfo, EVP_PKEY *key, const QByteArray &value)
    {
        xmlSecTransform *method = appendSignatureMethod(signedInfo, key,
                                                        xmlSecTransformOperationVerify);
        return run(signedInfo.node()->doc, signedInfo.node())
            && xmlSecTransformVerify(method, bytesOf(value), uint(value.size()), m_context) == 0
            && method->status == xmlSecTransformStatusOk;
    }

private:
    xmlSecTransform *appendSignatureMethod(Element signedInfo, EVP_PKEY *key,
                                           xmlSecTransformOperation operation)
    {
        xmlSecTransform *method = m_ok
            ? xmlSecTransformCtxNodeRead(m_context,
                                         signedInfo.child(ns::ds, "SignatureMethod").node(),
                                         xmlSecTransformUsageSignatureMethod)
            : nullptr;
        const std::unique_ptr<xmlSecKey, decltype(&xmlSecKeyDestroy)> holder(xmlSecKeyCreate(),
                                                                             xmlSecKeyDestroy);
        m_ok = method && holder && EVP_PKEY_up_ref(key) == 1
            && xmlSecKeySetValue(holder.get(), xmlSecOpenSSLEvpKeyAdopt(key)) == 0;
        if (m_ok) {
            method->operation = operation;
            m_ok = xmlSecTransformSetKey(method, holder.get()) == 0;
        }
        return method;
    }

    const libxml::ErrorCapture m_errors;
    xmlSecTransformCtx *const m_context;
    bool m_ok = false;
};

const EVP_MD *digestAlgorithm(const QString &name)
{
    if (name == uri(ns::xenc, "sha256"))
        return EVP_sha256();
    if (name == uri(moreAlgorithms, "sha384"))
        return EVP_sha384();
    return name == uri(ns::xenc, "sha512") ? EVP_sha512() : nullptr;
}

Result<QByteArray> digestNodes(xmlDoc *document, xmlNode *node, Element method,
                               const EVP_MD *algorithm)
{
    const Result<QByteArray> canonical = TransformChain(method).run(document, node);
    return canonical ? digestOf(Blob(*canonical), algorithm, LineBreaks::Keep, {}) : canonical;
}

// The canonical form leaves comments out, so only encryption keeps others from inserting them.
Result<void> checkComments(const xmlNode *firstChild, const Security &security)
{
    if (!security.signs || security.encrypts)
        return {};
    for (const xmlNode *node = firstChild; node; node = node->next) {
        if (node->type == XML_COMMENT_NODE) {
            return Error{ErrorCode::Invalid,
                         u"the signature does not cover the comments in an XML payload; "
                         "compress or encrypt it, or leave them out"_s};
        }
        if (node->type != XML_ELEMENT_NODE)
            continue;
        RETURN_IF_ERROR(checkComments(node->children, security));
    }
    return {};
}

Result<QByteArray> digestPart(const Part &part, const EVP_MD *algorithm, qint64 maxXmlBytes,
                              const Security &security, const std::stop_token &stop)
{
    const ContentForm form = contentFormOf(part.type);
    if (form != ContentForm::Xml) {
        return digestOf(part.content, algorithm,
                        form == ContentForm::Text ? LineBreaks::AsCrLf : LineBreaks::Keep, stop);
    }
    if (part.content.size() > maxXmlBytes) {
        return Error{ErrorCode::Invalid,
                     u"signed XML of more than %1 MiB must be compressed"_s.arg(maxXmlBytes >> 20)};
    }
    const Result<QByteArray> text = part.content.read(maxXmlBytes);
    if (!text)
        return text;
    const Result<libxml::Ptr<xmlDoc>> document = parseXml(*text);
    const Result<void> checked = document ? checkComments((*document)->children, security)
                                          : document.error();
    return checked ? digestNodes(document->get(), nullptr, {}, algorithm) : checked.error();
}

Result<std::vector<Reference>> makeReferences(const Envelope &envelope,
                                              std::vector<Part> &attachments,
                                              const Security &security, const std::stop_token &stop)
{
    std::vector<Reference> references;
    for (const Element element : {envelope.messaging, envelope.fragment, envelope.body}) {
        if (!element)
            continue;
        ASSIGN_OR_RETURN(const QByteArray digest,
                         digestNodes(envelope.document.get(), element.node(), {}, EVP_sha256()));
        references.push_back({.uri = u'#' + element.attribute("Id", ns::wsu),
                              .digest = digest,
                              .transforms = {uri(ns::c14n)}});
    }

    for (Part &part : attachments) {
        Result<QByteArray> digest = digestPart(part, EVP_sha256(), maxSentXmlBytes, security, stop);
        if (!digest && digest.error().code == ErrorCode::Invalid) {
            part.type = octetsType;
            digest = sha256(part.content, stop);
        }
        if (!digest)
            return digest.error();
        references.push_back(
            {.uri = cidUrl(part.id), .digest = *digest, .transforms = {contentTransform()}});
    }
    return references;
}

Result<QByteArray> makeSignedInfo(const std::vector<Reference> &references)
{
    Markup xml;
    xml.open("ds:SignedInfo", {{"xmlns:ds", uri(ns::ds)}});
    xml.leaf("ds:CanonicalizationMethod", {}, {{"Algorithm", uri(ns::c14n)}});
    xml.leaf("ds:SignatureMethod", {}, {{"Algorithm", uri(moreAlgorithms, "rsa-sha256")}});
    for (const Reference &reference : references)
        writeReference(xml, reference);
    return xml.finish();
}

Fault notAuthentic(const QString &reason)
{
    return {EbmsCode::FailedAuthentication, reason};
}

Fault notAllowed(const QString &what)
{
    return {EbmsCode::PolicyNoncompliance, u"the signature's %1 is not allowed"_s.arg(what)};
}

// Exactly one of `target` and `part` is set.
Refusal checkDigest(Element element, Element target, const Part *part, const Security &security,
                    const std::stop_token &stop)
{
    const Reference reference = readReference(element);
    const EVP_MD *algorithm = digestAlgorithm(reference.algorithm);
    if (!algorithm)
        return notAllowed(u"digest algorithm"_s);
    if (reference.transforms != QStringList{part ? contentTransform() : uri(ns::c14n)})
        return notAllowed(u"transform"_s);
    const Result<QByteArray> digest = part
        ? digestPart(*part, algorithm, maxReceivedXmlBytes, security, stop)
        : digestNodes(target.node()->doc, target.node(),
                      element.child(ns::ds, "Transforms").children().front(), algorithm);
    if (!digest)
        return faultOf(digest.error(), EbmsCode::FailedAuthentication);
    if (*digest != reference.digest)
        return notAuthentic(u"the digest of %1 is wrong"_s.arg(reference.uri));
    return {};
}

} // namespace

ContentForm contentFormOf(const QString &mimeType)
{
    const QString type = mimeType.section(u';', 0, 0).trimmed().toLower();
    if (type == "text/xml"_L1 || type == "application/xml"_L1
        || (type.endsWith("+xml"_L1)
            && (type.startsWith("application/"_L1) || type.startsWith("image/"_L1)))) {
        return ContentForm::Xml;
    }
    return type.startsWith("text/"_L1) ? ContentForm::Text : ContentForm::Octets;
}

Result<std::vector<Reference>> writeSignature(Markup &xml, const Envelope &envelope,
                                              std::vector<Part> &attachments,
                                              const Protection &protection,
                                              const Resources &resources)
{
    if (protection.own.empty())
        return Error{ErrorCode::Invalid, u"there is no own certificate to sign with"_s};
    ASSIGN_OR_RETURN(const X509Token signer, X509Token::load(protection.own.front()));
    RETURN_IF_ERROR(signer.checkValidity(resources.now));
    ASSIGN_OR_RETURN(const openssl::Owned<EVP_PKEY> key, signer.privateKey());
    const Result<std::vector<Reference>> references = makeReferences(
        envelope, attachments, protection.security, resources.stop);
    if (!references)
        return references;
    const Result<QByteArray> signedInfo = makeSignedInfo(*references);
    const Result<libxml::Ptr<xmlDoc>> document = signedInfo ? parseXml(*signedInfo)
                                                            : signedInfo.error();
    const Result<QByteArray> value = document
        ? TransformChain(Element()).sign(Element::rootOf(*document), key.get())
        : document.error();
    if (!value)
        return value.error();

    const QString tokenId = u"signer"_s;
    signer.writeToken(xml, protection.security.token, tokenId);
    xml.open("ds:Signature").raw(*signedInfo).binaryLeaf("ds:SignatureValue", *value);
    signer.writeKeyInfo(xml, protection.security.token, tokenId);
    xml.close();
    return references;
}

Refusal authenticate(Element signature, const IdIndex &ids, const Protection &protection,
                     Timestamp now)
{
    const Element signedInfo = signature.child(ns::ds, "SignedInfo");
    const Element canonicalization = signedInfo.child(ns::ds, "CanonicalizationMethod");
    constexpr qsizetype maxPrefixes = 20; // Each is looked up for every element.
    const QString prefixes =
        canonicalization.child(ns::c14n, "InclusiveNamespaces").attribute("PrefixList");
    if (canonicalization.algorithm() != uri(ns::c14n) || canonicalization.children().size() > 1
        || prefixes.count(u' ') >= maxPrefixes) {
        return notAllowed(u"canonicalization"_s);
    }
    const QStringList methods{uri(moreAlgorithms, "rsa-sha256"), uri(moreAlgorithms, "rsa-sha384"),
                              uri(moreAlgorithms, "rsa-sha512")};
    if (!methods.contains(signedInfo.child(ns::ds, "SignatureMethod").algorithm()))
        return notAllowed(u"algorithm"_s);
    const Result<std::vector<X509Token>> signers = X509Token::find(
        protection.partner, signature.child(ns::ds, "KeyInfo"), ids);
    if (!signers)
        return notAuthentic(signers.error().message);

    const QByteArray value = signature.child(ns::ds, "SignatureValue").binary();
    QString reason = u"the signer's certificate is not the one that the recipient has for it"_s;
    for (const X509Token &signer : *signers) {
        if (!TransformChain(canonicalization).verify(signedInfo, signer.publicKey(), value))
            reason = u"the signature is wrong"_s;
        else if (const Result<void> valid = signer.checkValidity(now); !valid)
            reason = valid.error().message;
        else if (!signer.maySign())
            reason = u"the signer's certificate does not allow signatures"_s;
        else
            return {};
    }
    return notAuthentic(reason);
}

Result<std::vector<Reference>, Fault> verifyReferences(Element signature, const Envelope &envelope,
                                                       const std::vector<Part> &attachments,
                                                       const Security &security,
                                                       const std::stop_token &stop)
{
    constexpr size_t maxReferences = maxPayloads + 20;
    std::vector<Element> unsignedElements{envelope.messaging, envelope.body};
    if (envelope.fragment && security.requiresSignedFragmentHeader)
        unsignedElements.push_back(envelope.fragment);
    std::vector<const Part *> signedParts;
    std::vector<Reference> references;
    for (const Element element :
         signature.child(ns::ds, "SignedInfo").children(ns::ds, "Reference")) {
        const QString url = element.attribute("URI");
        const Element target = envelope.ids.value(url);
        const auto found = std::ranges::find(attachments, contentIdOf(url), &Part::id);
        const Part *part = target || found == attachments.end() ? nullptr : &*found;
        if (!target && !part)
            return notAuthentic(u"the signature refers to something outside the message"_s);
        if (references.size() == maxReferences || std::ranges::count(signedParts, part) > 0)
            return notAllowed(u"number of references"_s);
        // Otherwise the signed header could be moved aside, and another one put in its place.
        if (target.is(ns::mf, "MessageFragment") && target != envelope.fragment)
            return notAuthentic(u"the signed MessageFragment has been moved"_s);
        if (const Refusal refusal = checkDigest(element, target, part, security, stop))
            return *refusal;
        if (part)
            signedParts.push_back(part);
        else
            std::erase(unsignedElements, target);
        references.push_back(readReference(element));
    }

    if (!unsignedElements.empty()) {
        const Element element = unsignedElements.front();
        return notAuthentic(
            u"the signature does not cover %1"_s.arg(element ? element.name() : u"Messaging"_s));
    }
    if (signedParts.size() != attachments.size())
        return notAuthentic(u"the signature does not cover all attachments"_s);

    for (const Element payload : envelope.body.children()) {
        if (const auto checked = checkComments(payload.node()->children, security); !checked)
            return notAuthentic(checked.error().message);
    }
    return references;
}

} // namespace millrace::as4::ebms
