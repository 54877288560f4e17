// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/client_assertion.h"

#include "engine/base/literals.h"
#include "engine/net/openssl_objects.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QUuid>

namespace millrace {

namespace {

struct JwsAlgorithm
{
    QString name;
    const EVP_MD *digest = nullptr;
    int curveBytes = 0; // Zero for RSA.
};

Result<JwsAlgorithm> jwsAlgorithmFor(const EVP_PKEY *key)
{
    if (EVP_PKEY_is_a(key, "RSA"))
        return JwsAlgorithm{u"RS384"_s, EVP_sha384()};

    char curve[64] = {};
    EVP_PKEY_get_group_name(key, curve, sizeof curve, nullptr);
    if (qstrcmp(curve, SN_secp384r1) == 0)
        return JwsAlgorithm{u"ES384"_s, EVP_sha384(), 48};
    if (qstrcmp(curve, SN_X9_62_prime256v1) == 0)
        return JwsAlgorithm{u"ES256"_s, EVP_sha256(), 32};
    return Error{ErrorCode::Invalid, u"an assertion needs an RSA key, or one on P-384 or P-256"_s};
}

Result<QByteArray> jwsSignature(const QByteArray &text, EVP_PKEY *key,
                                const JwsAlgorithm &algorithm)
{
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                          EVP_MD_CTX_free);
    QByteArray signature(EVP_PKEY_get_size(key), '\0');
    auto *bytes = reinterpret_cast<unsigned char *>(signature.data());
    auto size = size_t(signature.size());
    const bool isSigned = context
        && EVP_DigestSignInit(context.get(), nullptr, algorithm.digest, nullptr, key) == 1
        && EVP_DigestSignUpdate(context.get(), text.constData(), size_t(text.size())) == 1
        && EVP_DigestSignFinal(context.get(), bytes, &size) == 1;
    if (!isSigned)
        return openssl::takeError(u"the assertion cannot be signed"_s);
    if (algorithm.curveBytes == 0)
        return signature.first(qsizetype(size));

    // OpenSSL writes the two numbers in DER. JWS has them side by side (RFC 7518, section 3.4).
    const unsigned char *der = bytes;
    const std::unique_ptr<ECDSA_SIG, decltype(&ECDSA_SIG_free)> numbers(
        d2i_ECDSA_SIG(nullptr, &der, long(size)), ECDSA_SIG_free);
    if (!numbers)
        return openssl::takeError(u"the assertion cannot be signed"_s);
    const int width = algorithm.curveBytes;
    BN_bn2binpad(ECDSA_SIG_get0_r(numbers.get()), bytes, width);
    BN_bn2binpad(ECDSA_SIG_get0_s(numbers.get()), bytes + width, width);
    return signature.first(2 * width);
}

QByteArray jwsPart(const QByteArray &bytes)
{
    return bytes.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
}

// Some providers find the key by this instead of its ID (RFC 7515, section 4.1.7).
Result<QString> jwsThumbprint(const QByteArray &pem)
{
    ASSIGN_OR_RETURN(const auto chain, openssl::readCertificates(pem));
    unsigned char digest[EVP_MAX_MD_SIZE];
    unsigned int size = 0;
    if (chain.empty() || X509_digest(chain.front().get(), EVP_sha1(), digest, &size) != 1)
        return openssl::takeError(u"the certificate has no thumbprint"_s);
    return QString::fromLatin1(jwsPart(QByteArrayView(digest, size).toByteArray()));
}

} // namespace

Result<QByteArray> clientAssertion(const OAuthClient &client, qint64 now)
{
    ASSIGN_OR_RETURN(const auto key, openssl::readPrivateKey(client.privateKey));
    ASSIGN_OR_RETURN(const JwsAlgorithm algorithm, jwsAlgorithmFor(key.get()));
    QJsonObject header{{u"alg"_s, algorithm.name}, {u"typ"_s, u"JWT"_s}};
    if (!client.keyId.isEmpty())
        header[u"kid"_s] = client.keyId;
    if (!client.certificate.isEmpty()) {
        ASSIGN_OR_RETURN(header[u"x5t"_s], jwsThumbprint(client.certificate));
    }

    // SMART allows five minutes. One of them is left for a server whose clock is behind.
    constexpr qint64 lifetime = 4 * 60;
    const QJsonObject claims{{u"iss"_s, client.id},
                             {u"sub"_s, client.id},
                             {u"aud"_s, client.tokenUrl},
                             {u"exp"_s, now + lifetime},
                             {u"jti"_s, QUuid::createUuid().toString(QUuid::WithoutBraces)}};

    const QByteArray text = jwsPart(QJsonDocument(header).toJson(QJsonDocument::Compact)) + '.'
        + jwsPart(QJsonDocument(claims).toJson(QJsonDocument::Compact));
    ASSIGN_OR_RETURN(const QByteArray signature, jwsSignature(text, key.get(), algorithm));
    return QByteArray(text + '.' + jwsPart(signature));
}

} // namespace millrace
