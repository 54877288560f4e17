// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/tokens.h"

#include "engine/as4/ebms/content.h"

#include <QCryptographicHash>
#include <QRandomGenerator>

namespace millrace::as4::ebms {

namespace {

constexpr Timestamp maxClockSkew = 5 * 60 * 1000;
constexpr char x509Profile[] =
    "http://docs.oasis-open.org/wss/2004/01/oasis-200401-wss-x509-token-profile-1.0#";
constexpr char usernameProfile[] =
    "http://docs.oasis-open.org/wss/2004/01/oasis-200401-wss-username-token-profile-1.0#";
constexpr auto base64Encoding = "http://docs.oasis-open.org/wss/2004/01/"
                                "oasis-200401-wss-soap-message-security-1.0#Base64Binary"_L1;

QByteArray derOf(const X509 *certificate)
{
    QByteArray der(i2d_X509(certificate, nullptr), '\0');
    uchar *out = bufferOf(der);
    i2d_X509(certificate, &out);
    return der;
}

// A PkiPath is a sequence of certificates that ends with the subject's.
QByteArray pkiPathOf(const openssl::Certificates &chain)
{
    QByteArray content;
    for (const auto &certificate : chain)
        content.prepend(derOf(certificate.get()));
    const int size = int(content.size());
    QByteArray header(ASN1_object_size(1, size, V_ASN1_SEQUENCE) - size, '\0');
    uchar *out = bufferOf(header);
    ASN1_put_object(&out, 1, size, V_ASN1_SEQUENCE, V_ASN1_UNIVERSAL);
    return header + content;
}

QString valueTypeOf(TokenForm form)
{
    return uri(x509Profile, form == TokenForm::PkiPath ? "X509PKIPathv1" : "X509v3");
}

QByteArray sha1Of(const QByteArray &bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha1);
}

QByteArray passwordDigest(const QByteArray &nonce, const QString &created, const QString &password)
{
    return sha1Of(nonce + created.toUtf8() + password.toUtf8());
}

bool isSameSecret(const QByteArray &a, const QByteArray &b)
{
    const QByteArray first = QCryptographicHash::hash(a, QCryptographicHash::Sha256);
    const QByteArray second = QCryptographicHash::hash(b, QCryptographicHash::Sha256);
    return CRYPTO_memcmp(first.constData(), second.constData(), size_t(first.size())) == 0;
}

bool isRecent(Element created, Timestamp now)
{
    const std::optional<Timestamp> time = parseTime(created.text());
    return time && std::abs(*time - now) <= maxClockSkew;
}

bool hasPassword(Element token, const QString &password, Timestamp now)
{
    const Element given = token.child(ns::wsse, "Password");
    const Element created = token.child(ns::wsu, "Created");
    const QString type = given.attribute("Type");
    if (type == uri(usernameProfile, "PasswordDigest")) {
        const QByteArray nonce = token.child(ns::wsse, "Nonce").binary();
        return isRecent(created, now)
            && isSameSecret(given.binary(), passwordDigest(nonce, created.text(), password));
    }
    return given && (type.isEmpty() || type == uri(usernameProfile, "PasswordText"))
        && (!created || isRecent(created, now))
        && isSameSecret(given.text().toUtf8(), password.toUtf8());
}

Element validUsernameToken(const Envelope &envelope, const Protection &protection, Timestamp now)
{
    for (const Element header : {envelope.authorization, envelope.security}) {
        const Element token = header.child(ns::wsse, "UsernameToken");
        if (hasPassword(token, protection.password, now)
            && token.child(ns::wsse, "Username").text() == protection.user) {
            return token;
        }
    }
    return {};
}

} // namespace

Result<X509Token> X509Token::load(const CertificateBundle &bundle)
{
    constexpr int minKeyBits = 2048;
    ASSIGN_OR_RETURN(openssl::Certificates chain, openssl::readCertificates(bundle.certificates));
    X509Token token;
    token.m_chain = std::move(chain);
    token.m_privateKey = bundle.privateKey;
    const EVP_PKEY *key = token.m_chain.empty() ? nullptr : token.publicKey();
    if (!key || !EVP_PKEY_is_a(key, "RSA") || EVP_PKEY_get_bits(key) < minKeyBits) {
        return Error{ErrorCode::Invalid,
                     u"AS4 needs a certificate with an RSA key of at least 2048 bits"_s};
    }
    return token;
}

Result<std::vector<X509Token>> X509Token::find(const std::vector<CertificateBundle> &bundles,
                                               Element keyInfo, const IdIndex &ids)
{
    std::vector<X509Token> found;
    Result<void> loaded;
    for (const CertificateBundle &bundle : bundles) {
        Result<X509Token> token = load(bundle);
        if (!token)
            loaded = token.error();
        else if (token->isNamedBy(keyInfo, ids))
            found.push_back(std::move(*token));
    }
    if (found.empty() && !loaded)
        return loaded.error();
    return found;
}

Result<openssl::Owned<EVP_PKEY>> X509Token::privateKey() const
{
    if (m_privateKey.isEmpty())
        return Error{ErrorCode::Invalid, u"the own certificate has no private key"_s};
    return openssl::readPrivateKey(m_privateKey);
}

Result<void> X509Token::checkValidity(Timestamp time) const
{
    const auto seconds = time_t(time / 1000);
    const int start = ASN1_TIME_cmp_time_t(X509_get0_notBefore(certificate()), seconds);
    if ((start == -1 || start == 0)
        && ASN1_TIME_cmp_time_t(X509_get0_notAfter(certificate()), seconds) >= 0) {
        return {};
    }
    return Error{ErrorCode::Invalid,
                 u"the certificate of %1 has expired or is not yet valid"_s.arg(
                     openssl::toText(X509_get_subject_name(certificate())))};
}

bool X509Token::maySign() const
{
    return X509_get_key_usage(certificate()) & (KU_DIGITAL_SIGNATURE | KU_NON_REPUDIATION);
}

void X509Token::writeToken(Markup &xml, TokenForm form, const QString &id) const
{
    if (form != TokenForm::BinaryToken && form != TokenForm::PkiPath)
        return;
    xml.binaryLeaf(
        "wsse:BinarySecurityToken",
        form == TokenForm::PkiPath ? pkiPathOf(m_chain) : derOf(certificate()),
        {{"EncodingType", base64Encoding}, {"ValueType", valueTypeOf(form)}, {"wsu:Id", id}});
}

void X509Token::writeKeyInfo(Markup &xml, TokenForm form, const QString &id) const
{
    xml.open("ds:KeyInfo")
        .open("wsse:SecurityTokenReference",
              {{"wsse11:TokenType", form == TokenForm::PkiPath ? valueTypeOf(form) : QString()}});
    if (form == TokenForm::IssuerSerial) {
        xml.open("ds:X509Data").open("ds:X509IssuerSerial");
        xml.leaf("ds:X509IssuerName", openssl::toText(X509_get_issuer_name(certificate())));
        xml.leaf("ds:X509SerialNumber", serialNumber()).close(2);
    } else if (form == TokenForm::KeyIdentifier) {
        xml.binaryLeaf("wsse:KeyIdentifier", keyIdentifier(),
                       {{"EncodingType", base64Encoding},
                        {"ValueType", uri(x509Profile, "X509SubjectKeyIdentifier")}});
    } else {
        xml.leaf("wsse:Reference", {}, {{"URI", u'#' + id}, {"ValueType", valueTypeOf(form)}});
    }
    xml.close(2);
}

bool X509Token::isNamedBy(Element keyInfo, const IdIndex &ids) const
{
    const QByteArray der = derOf(certificate());
    const Element tokenReference = keyInfo.child(ns::wsse, "SecurityTokenReference");
    if (const Element reference = tokenReference.child(ns::wsse, "Reference"))
        return ids.value(reference.attribute("URI")).binary().contains(der);
    if (const Element identifier = tokenReference.child(ns::wsse, "KeyIdentifier"))
        return QByteArrayList{keyIdentifier(), sha1Of(der), der}.contains(identifier.binary());
    // Products spell the issuer's name in different ways, so it is not compared.
    const Element data = (tokenReference ? tokenReference : keyInfo).child(ns::ds, "X509Data");
    const Element serial = data.child(ns::ds, "X509IssuerSerial").child(ns::ds, "X509SerialNumber");
    return serial ? serial.text().trimmed() == serialNumber()
                  : data.child(ns::ds, "X509Certificate").binary() == der;
}

QString X509Token::serialNumber() const
{
    BIGNUM *number = ASN1_INTEGER_to_BN(X509_get0_serialNumber(certificate()), nullptr);
    char *digits = number ? BN_bn2dec(number) : nullptr;
    const QString text = QString::fromLatin1(digits);
    OPENSSL_free(digits);
    BN_free(number);
    return text;
}

QByteArray X509Token::keyIdentifier() const
{
    if (const ASN1_OCTET_STRING *identifier = X509_get0_subject_key_id(certificate()))
        return openssl::toBytes(identifier);
    return sha1Of(openssl::toBytes(X509_get0_pubkey_bitstr(certificate()))); // RFC 5280, 4.2.1.2
}

QByteArray randomBytes(qsizetype count)
{
    QByteArray bytes(count, '\0');
    std::ranges::generate(bytes, [] { return char(QRandomGenerator::system()->generate()); });
    return bytes;
}

void writeUsernameToken(Markup &xml, const Protection &protection, Timestamp now)
{
    const QByteArray nonce = randomBytes(16);
    const QString created = formatTime(now);
    xml.open("wsse:UsernameToken").leaf("wsse:Username", protection.user);
    xml.binaryLeaf("wsse:Password", passwordDigest(nonce, created, protection.password),
                   {{"Type", uri(usernameProfile, "PasswordDigest")}});
    xml.binaryLeaf("wsse:Nonce", nonce, {{"EncodingType", base64Encoding}});
    xml.leaf("wsu:Created", created).close();
}

Refusal checkUsernameToken(const Envelope &envelope, const Protection &protection, Timestamp now)
{
    if (validUsernameToken(envelope, protection, now))
        return {};
    return Fault(EbmsCode::FailedAuthentication,
                 u"the username token is missing, wrong or too old"_s);
}

std::optional<PasswordProof> passwordProofOf(const Envelope &envelope, const Protection &protection,
                                             Timestamp now)
{
    const Element token = validUsernameToken(envelope, protection, now);
    const Element password = token.child(ns::wsse, "Password");
    if (password.attribute("Type") != uri(usernameProfile, "PasswordDigest"))
        return std::nullopt;
    return PasswordProof{password.binary(),
                         parseTime(token.child(ns::wsu, "Created").text()).value_or(0)};
}

Refusal checkTimestamps(Element security, Timestamp now)
{
    for (const Element stamp : security.children(ns::wsu, "Timestamp")) {
        const Element expires = stamp.child(ns::wsu, "Expires");
        if (!isRecent(stamp.child(ns::wsu, "Created"), now)
            || (expires && parseTime(expires.text()).value_or(0) < now)) {
            return Fault(EbmsCode::FailedAuthentication,
                         u"the security timestamp has expired or is off by over five minutes"_s);
        }
    }
    return {};
}

} // namespace millrace::as4::ebms
