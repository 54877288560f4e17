// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Owning pointers and conversions for OpenSSL, for the sources of engine/net. Thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

#include <openssl/ocsp.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <memory>
#include <vector>

namespace millrace::openssl {

/// Releases an OpenSSL object with the function for its type.
struct Deleter
{
    void operator()(AUTHORITY_INFO_ACCESS *list) const { AUTHORITY_INFO_ACCESS_free(list); }
    void operator()(BIO *object) const { BIO_free(object); }
    void operator()(CRL_DIST_POINTS *list) const { CRL_DIST_POINTS_free(list); }
    void operator()(EVP_PKEY *object) const { EVP_PKEY_free(object); }
    void operator()(GENERAL_NAMES *object) const { GENERAL_NAMES_free(object); }
    void operator()(OCSP_BASICRESP *object) const { OCSP_BASICRESP_free(object); }
    void operator()(OCSP_REQUEST *object) const { OCSP_REQUEST_free(object); }
    void operator()(OCSP_RESPONSE *object) const { OCSP_RESPONSE_free(object); }
    void operator()(OSSL_LIB_CTX *object) const { OSSL_LIB_CTX_free(object); }
    void operator()(OSSL_PROVIDER *object) const { OSSL_PROVIDER_unload(object); }
    void operator()(PKCS12 *object) const { PKCS12_free(object); }
    void operator()(PKCS8_PRIV_KEY_INFO *object) const { PKCS8_PRIV_KEY_INFO_free(object); }
    void operator()(SSL_CTX *object) const { SSL_CTX_free(object); }
    void operator()(STACK_OF(PKCS7) * list) const { sk_PKCS7_pop_free(list, PKCS7_free); }
    void operator()(STACK_OF(PKCS12_SAFEBAG) * list) const
    {
        sk_PKCS12_SAFEBAG_pop_free(list, PKCS12_SAFEBAG_free);
    }
    void operator()(X509 *object) const { X509_free(object); }
    void operator()(X509_CRL *object) const { X509_CRL_free(object); }
    void operator()(X509_EXTENSION *object) const { X509_EXTENSION_free(object); }
    void operator()(X509_SIG *object) const { X509_SIG_free(object); }
    void operator()(X509_STORE *object) const { X509_STORE_free(object); }
    void operator()(X509_STORE_CTX *object) const { X509_STORE_CTX_free(object); }
};

template<typename T>
using Owned = std::unique_ptr<T, Deleter>;
using Certificates = std::vector<Owned<X509>>;

/// Returns the first reason in this thread's error queue, and clears the queue.
QString takeReason();
/// Returns an Invalid error that consists of `what` and takeReason().
Error takeError(const QString &what);
/// Parses all certificates in `pem`, skipping other blocks. Fails with Invalid if one is damaged.
Result<Certificates> readCertificates(const QByteArray &pem);
/// Parses the first private key in `pem`. Fails with Invalid.
Result<Owned<EVP_PKEY>> readPrivateKey(const QByteArray &pem, const QByteArray &password = {});
/// These return unencrypted PEM, or an empty array for null.
QByteArray toPem(const X509 *certificate);
QByteArray toPem(const EVP_PKEY *key);
/// Returns the public half of `key` as PEM.
QByteArray publicKeyToPem(const EVP_PKEY *key);
/// Formats a distinguished name as in RFC 4514.
QString toText(const X509_NAME *name);
/// Returns whether `host` is an IPv4 or IPv6 address.
bool isIpAddress(const QByteArray &host);

/// Parses `der` with one of OpenSSL's d2i functions. Returns null on failure.
template<typename T>
Owned<T> fromDer(T *(*parse)(T **, const unsigned char **, long), const QByteArray &der)
{
    const auto *bytes = reinterpret_cast<const unsigned char *>(der.constData());
    return Owned<T>(parse(nullptr, &bytes, long(der.size())));
}

/// Returns a copy of the content of `string`.
inline QByteArray toBytes(const ASN1_STRING *string)
{
    return {reinterpret_cast<const char *>(ASN1_STRING_get0_data(string)),
            ASN1_STRING_length(string)};
}

} // namespace millrace::openssl
