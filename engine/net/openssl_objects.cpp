// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/openssl_objects.h"

#include "engine/base/literals.h"

#include <openssl/err.h>
#include <openssl/pem.h>

#include <arpa/inet.h>

namespace millrace::openssl {

namespace {

template<typename Write>
QByteArray capturedOutput(const Write &write)
{
    const Owned<BIO> output(BIO_new(BIO_s_mem()));
    if (!output || !write(output.get()))
        return {};
    char *bytes = nullptr;
    const long size = BIO_get_mem_data(output.get(), &bytes);
    return {bytes, size};
}

} // namespace

QString takeReason()
{
    const char *reason = ERR_reason_error_string(ERR_peek_error());
    ERR_clear_error();
    return reason ? QString::fromUtf8(reason) : u"unknown error"_s;
}

Error takeError(const QString &what)
{
    return {ErrorCode::Invalid, u"%1 (%2)"_s.arg(what, takeReason())};
}

Result<Certificates> readCertificates(const QByteArray &pem)
{
    ERR_clear_error();
    const Owned<BIO> input(BIO_new_mem_buf(pem.constData(), int(pem.size())));
    char noPassword[] = ""; // With null, OpenSSL would prompt on the terminal.
    Certificates certificates;
    while (X509 *certificate = PEM_read_bio_X509(input.get(), nullptr, nullptr, noPassword))
        certificates.emplace_back(certificate);
    if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE)
        return takeError(u"certificate %1 is damaged"_s.arg(certificates.size() + 1));
    ERR_clear_error();
    return certificates;
}

Result<Owned<EVP_PKEY>> readPrivateKey(const QByteArray &pem, const QByteArray &password)
{
    const Owned<BIO> input(BIO_new_mem_buf(pem.constData(), int(pem.size())));
    Owned<EVP_PKEY> key(PEM_read_bio_PrivateKey(input.get(), nullptr, nullptr,
                                                const_cast<char *>(password.constData())));
    ERR_clear_error();
    if (!key)
        return Error{ErrorCode::Invalid, u"the password is wrong or the private key is damaged"_s};
    return key;
}

QByteArray toPem(const X509 *certificate)
{
    return capturedOutput(
        [&](BIO *output) { return certificate && PEM_write_bio_X509(output, certificate); });
}

QByteArray toPem(const EVP_PKEY *key)
{
    return capturedOutput([&](BIO *output) {
        return key && PEM_write_bio_PrivateKey(output, key, nullptr, nullptr, 0, nullptr, nullptr);
    });
}

QByteArray publicKeyToPem(const EVP_PKEY *key)
{
    return capturedOutput([&](BIO *output) { return key && PEM_write_bio_PUBKEY(output, key); });
}

QString toText(const X509_NAME *name)
{
    return QString::fromUtf8(capturedOutput([&](BIO *output) {
        return X509_NAME_print_ex(output, name, 0, XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB) >= 0;
    }));
}

bool isIpAddress(const QByteArray &host)
{
    in6_addr address = {};
    return inet_pton(AF_INET, host.constData(), &address) == 1
        || inet_pton(AF_INET6, host.constData(), &address) == 1;
}

} // namespace millrace::openssl
