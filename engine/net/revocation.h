// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/openssl_objects.h"
#include "engine/net/tls.h"

#include <map>
#include <mutex>

namespace millrace {

/// Finds out whether certificates are revoked, from the CRLs (RFC 5280) and the OCSP responders
/// (RFC 6960) that they name. It keeps the answers for a few minutes. Private to engine/net, and
/// thread-safe.
class RevocationChecker
{
public:
    /// What a CRL or responder has said about one certificate.
    struct Status
    {
        bool isRevoked = false;
        std::chrono::seconds validFor{0}; ///< Until its next update. 0 if it names none.
    };

    /// Checks each certificate of a verified `chain` but the last, which is the trusted one.
    /// Returns X509_V_OK or the reason to refuse the peer. Blocks while it downloads, and logs why
    /// a status is unknown.
    int check(const STACK_OF(X509) * chain, const TlsConfig &config);

private:
    using Clock = std::chrono::system_clock;
    enum class Source { Ocsp, Crl };
    struct Entry
    {
        Result<Status> status;
        Clock::time_point refreshAt;
        Clock::time_point validUntil;
    };

    Result<Status> statusOf(X509 *certificate, X509 *issuer, Source source);

    std::mutex m_mutex; ///< Guards m_entries. It is not held during a download.
    std::map<std::pair<QByteArray, Source>, Entry> m_entries; ///< By the certificate as PEM.
};

} // namespace millrace
