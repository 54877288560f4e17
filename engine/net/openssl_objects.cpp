// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/openssl_objects.h"

#include "engine/base/literals.h"

#include <openssl/err.h>
#include <openssl/pem.h>

#include <arpa/inet.h>

namespace millrace::openssl {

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

bool isIpAddress(const QByteArray &host)
{
    in6_addr address = {};
    return inet_pton(AF_INET, host.constData(), &address) == 1
        || inet_pton(AF_INET6, host.constData(), &address) == 1;
}

} // namespace millrace::openssl
