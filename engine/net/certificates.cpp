// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/certificates.h"

#include "engine/base/literals.h"
#include "engine/net/openssl_objects.h"
#include "engine/net/socket.h"

#include <QRandomGenerator>
#include <QRegularExpression>

#include <algorithm>
#include <ctime>

#include <arpa/inet.h>

namespace millrace {

namespace {

QDateTime fromAsn1Time(const ASN1_TIME *time)
{
    std::tm fields = {};
    ASN1_TIME_to_tm(time, &fields);
    return QDateTime::fromSecsSinceEpoch(timegm(&fields), Qt::UTC);
}

QStringList alternativeNames(const X509 *certificate)
{
    const openssl::Owned<GENERAL_NAMES> names(static_cast<GENERAL_NAMES *>(
        X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
    QStringList hosts;
    for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(names.get(), i);
        if (name->type == GEN_DNS) {
            hosts << QString::fromLatin1(openssl::toBytes(name->d.dNSName));
        } else if (name->type == GEN_IPADD) {
            const QByteArray address = openssl::toBytes(name->d.iPAddress);
            char text[INET6_ADDRSTRLEN] = {};
            if (address.size() == 4 || address.size() == 16) {
                hosts << QString::fromLatin1(inet_ntop(address.size() == 4 ? AF_INET : AF_INET6,
                                                       address.constData(), text, sizeof text));
            }
        }
    }
    return hosts;
}

bool addX509Extension(X509 *certificate, int id, const QByteArray &value)
{
    X509V3_CTX context = {};
    X509V3_set_ctx(&context, certificate, certificate, nullptr, nullptr, 0);
    const openssl::Owned<X509_EXTENSION> extension(
        X509V3_EXT_nconf_nid(nullptr, &context, id, value.constData()));
    return extension && X509_add_ext(certificate, extension.get(), -1);
}

bool addX509NamePart(X509_NAME *name, const char *field, const QByteArray &value)
{
    return X509_NAME_add_entry_by_txt(name, field, MBSTRING_UTF8,
                                      reinterpret_cast<const unsigned char *>(value.constData()),
                                      -1, -1, 0);
}

} // namespace

Result<CertificateBundle> createSelfSignedCertificate(const QStringList &hosts,
                                                      const QDateTime &now)
{
    static const QRegularExpression dnsName(uR"(\A(\*\.)?[\w-]+(\.[\w-]+)*\z)"_s);
    QByteArrayList names;
    for (const QString &host : hosts) {
        if (openssl::isIpAddress(host.toUtf8()))
            names << "IP:" + host.toUtf8();
        else if (dnsName.match(host).hasMatch())
            names << "DNS:" + host.toUtf8();
        else
            return Error{ErrorCode::Invalid,
                         u"\"%1\" is not a host name or IP address"_s.arg(host)};
    }
    if (names.isEmpty())
        return Error{ErrorCode::Invalid, u"a certificate needs at least one host name"_s};

    const openssl::Owned<EVP_PKEY> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", size_t(2048)));
    const openssl::Owned<X509> owner(X509_new());
    X509 *certificate = owner.get();
    X509_NAME *subject = certificate ? X509_get_subject_name(certificate) : nullptr;
    const quint64 serial = QRandomGenerator::system()->generate64();
    // Trust stores look certificates up by subject, so it is made unique. The period starts a day
    // early because the clocks of peers may be slow.
    const bool ok = key && subject && X509_set_version(certificate, X509_VERSION_3)
        && ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial)
        && addX509NamePart(subject, "O", "Development " + QByteArray::number(quint32(serial), 16))
        && addX509NamePart(subject, "CN", hosts.first().toUtf8().left(ub_common_name))
        && X509_set_issuer_name(certificate, subject)
        && ASN1_TIME_set(X509_getm_notBefore(certificate), now.addDays(-1).toSecsSinceEpoch())
        && ASN1_TIME_set(X509_getm_notAfter(certificate), now.addYears(1).toSecsSinceEpoch())
        && X509_set_pubkey(certificate, key.get())
        && addX509Extension(certificate, NID_basic_constraints, "critical,CA:FALSE")
        && addX509Extension(certificate, NID_ext_key_usage, "serverAuth,clientAuth")
        && addX509Extension(certificate, NID_subject_key_identifier, "hash")
        && addX509Extension(certificate, NID_subject_alt_name, names.join(','))
        && X509_sign(certificate, key.get(), EVP_sha256()) > 0;
    if (!ok)
        return openssl::takeError(u"the certificate could not be created"_s);
    const QByteArray pem = openssl::toPem(certificate);
    return CertificateBundle{pem, openssl::toPem(key.get()), pem};
}

Result<CertificateInfo> describeCertificates(const QString &alias, const CertificateBundle &bundle)
{
    ASSIGN_OR_RETURN(const auto certificates, openssl::readCertificates(bundle.certificates));
    if (certificates.empty() && !bundle.privateKey.isEmpty()) {
        ASSIGN_OR_RETURN(const auto key, openssl::readPrivateKey(bundle.privateKey));
        // That end stands for no expiration (RFC 5280, section 4.1.2.5).
        return CertificateInfo{
            .alias = alias,
            .validFrom = QDateTime::fromString(u"1970-01-01T00:00:00Z"_s, Qt::ISODate),
            .validUntil = QDateTime::fromString(u"9999-12-31T23:59:59Z"_s, Qt::ISODate),
            .hasPrivateKey = true,
            .pem = openssl::publicKeyToPem(key.get())};
    }
    if (certificates.empty())
        return Error{ErrorCode::Invalid, u"there is no certificate"_s};

    const X509 *first = certificates.front().get();
    unsigned char digest[EVP_MAX_MD_SIZE] = {};
    unsigned size = 0;
    X509_digest(first, EVP_sha256(), digest, &size);
    CertificateInfo info{
        .alias = alias,
        .subject = openssl::toText(X509_get_subject_name(first)),
        .issuer = openssl::toText(X509_get_issuer_name(first)),
        .hosts = alternativeNames(first),
        .fingerprint =
            QByteArray(reinterpret_cast<const char *>(digest), size).toHex(':').toUpper(),
        .validFrom = fromAsn1Time(X509_get0_notBefore(first)),
        .validUntil = fromAsn1Time(X509_get0_notAfter(first)),
        .hasPrivateKey = !bundle.privateKey.isEmpty(),
        .pem = bundle.certificates};
    for (const auto &each : certificates) {
        info.validFrom = std::max(info.validFrom, fromAsn1Time(X509_get0_notBefore(each.get())));
        info.validUntil = std::min(info.validUntil, fromAsn1Time(X509_get0_notAfter(each.get())));
    }
    return info;
}

Result<QByteArray> fetchServerCertificate(const QString &host, quint16 port)
{
    const StopSignal never;
    ASSIGN_OR_RETURN(Socket socket,
                     Socket::connectTo(host, port, {}, 0, tlsHandshakeTimeout, never));
    const openssl::Owned<SSL_CTX> context(SSL_CTX_new(TLS_client_method()));
    const std::unique_ptr<SSL, void (*)(SSL *)> session(context ? SSL_new(context.get()) : nullptr,
                                                        SSL_free);
    if (!session)
        return Error{ErrorCode::Io, openssl::takeReason()};
    BIO *input = BIO_new(BIO_s_mem());
    BIO *output = BIO_new(BIO_s_mem());
    SSL_set_bio(session.get(), input, output);
    if (QByteArray name = host.toUtf8(); !openssl::isIpAddress(name))
        SSL_ctrl(session.get(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name,
                 name.data());

    QByteArray buffer(16 << 10, Qt::Uninitialized);
    for (;;) {
        const int step = SSL_connect(session.get());
        for (int size = 0; (size = BIO_read(output, buffer.data(), int(buffer.size()))) > 0;)
            socket.send(buffer.first(size), tlsHandshakeTimeout, never);
        if (const X509 *certificate = SSL_get0_peer_certificate(session.get());
            step == 1 && certificate)
            return openssl::toPem(certificate);
        if (SSL_get_error(session.get(), step) != SSL_ERROR_WANT_READ)
            return Error{ErrorCode::Io, u"The TLS handshake failed: "_s + openssl::takeReason()};
        QByteArrayView received;
        if (socket.receive(buffer, received, tlsHandshakeTimeout, never) != SocketOutcome::Done)
            return Error{ErrorCode::Io, u"The server did not finish the TLS handshake"_s};
        BIO_write(input, received.data(), int(received.size()));
    }
}

} // namespace millrace
