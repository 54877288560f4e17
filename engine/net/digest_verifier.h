// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/http_authentication.h"
#include "engine/net/http_exchange.h"

#include <QByteArrayList>

#include <deque>
#include <map>
#include <mutex>

namespace millrace {

/// The server's side of Digest authentication (RFC 7616). It remembers its nonces, so that a
/// recorded request cannot be replayed. Thread-safe.
class DigestVerifier
{
public:
    /// Stale means that the password is right, but the nonce is unknown, expired or used up.
    enum class Outcome { Accepted, Stale, Rejected };

    /// Takes the allowed values as the protocol spells them. `algorithms` must not be empty.
    DigestVerifier(QByteArrayList algorithms, QByteArrayList qopModes)
        : m_algorithms(std::move(algorithms)), m_qopModes(std::move(qopModes))
    {}

    /// Returns a WWW-Authenticate header with a new nonce.
    QByteArray newChallenge(const QByteArray &realm, const QByteArray &opaque, Outcome previous);
    /// Checks `credentials` against the `password` of their user. `body` is needed for auth-int.
    Outcome verify(const AuthenticationParameters &credentials, const QByteArray &password,
                   const HttpRequestHead &request, const QByteArray &body);

private:
    struct Nonce
    {
        QByteArray opaque;
        std::chrono::steady_clock::time_point expiry;
        quint32 count = 0;
    };

    const QByteArrayList m_algorithms;
    const QByteArrayList m_qopModes;
    std::mutex m_mutex;
    std::map<QByteArray, Nonce> m_nonces; ///< Guarded by m_mutex.
    std::deque<QByteArray> m_issued; ///< Their keys, oldest first. Guarded by m_mutex.
};

} // namespace millrace
