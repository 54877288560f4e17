// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The security tokens of WS-Security 1.1: X.509 certificates, user names and timestamps.

#include "engine/as4/ebms/envelope.h"
#include "engine/net/openssl_objects.h"

namespace millrace::as4::ebms {

/// An RSA certificate with its issuers, and its private key if we have it.
class X509Token
{
public:
    /// Fails with Invalid unless the first certificate has an RSA key of at least 2048 bits.
    static Result<X509Token> load(const CertificateBundle &bundle);
    /// Returns those of `bundles` that a ds:KeyInfo may mean. This only selects keys to try, and
    /// proves nothing. Fails like load(), if there is no other to return.
    static Result<std::vector<X509Token>> find(const std::vector<CertificateBundle> &bundles,
                                               Element keyInfo, const IdIndex &ids);

    EVP_PKEY *publicKey() const { return X509_get0_pubkey(certificate()); }
    /// Fails with Invalid if there is none.
    Result<openssl::Owned<EVP_PKEY>> privateKey() const;
    /// Fails with Invalid if the certificate is not valid at `time`.
    Result<void> checkValidity(Timestamp time) const;
    bool maySign() const;

    /// Writes the wsse:BinarySecurityToken `id`, if `form` needs one.
    void writeToken(Markup &xml, TokenForm form, const QString &id) const;
    void writeKeyInfo(Markup &xml, TokenForm form, const QString &id) const;

private:
    X509 *certificate() const { return m_chain.front().get(); }
    bool isNamedBy(Element keyInfo, const IdIndex &ids) const;
    QString serialNumber() const;
    QByteArray keyIdentifier() const;

    openssl::Certificates m_chain;
    QByteArray m_privateKey;
};

/// Returns bytes from the system's random number generator.
QByteArray randomBytes(qsizetype count);

/// Writes a wsse:UsernameToken with a password digest.
void writeUsernameToken(Markup &xml, const Protection &protection, Timestamp now);
/// Refuses with FailedAuthentication unless `envelope` has the user and password of `protection`.
Refusal checkUsernameToken(const Envelope &envelope, const Protection &protection, Timestamp now);
/// Returns the digest that checkUsernameToken() accepts, or nothing for a password in plain text.
std::optional<PasswordProof> passwordProofOf(const Envelope &envelope, const Protection &protection,
                                             Timestamp now);
/// Refuses with FailedAuthentication if a wsu:Timestamp is off by more than five minutes.
Refusal checkTimestamps(Element security, Timestamp now);

} // namespace millrace::as4::ebms
