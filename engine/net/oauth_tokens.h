// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/net/cancellation.h"
#include "engine/net/tls.h"

#include <chrono>
#include <future>
#include <mutex>
#include <vector>

namespace millrace {

/// An application that gets tokens with the client credentials grant (RFC 6749, section 4.4).
struct OAuthClient
{
    /// How the client proves its identity. An assertion is a signed JWT (RFC 7523).
    enum class Proof { SecretInBody, SecretInHeader, Assertion };

    QString tokenUrl;
    QString id;
    QString secret;
    QString scope; ///< Optional.
    Proof proof = Proof::SecretInBody;
    bool presentsCertificate = false; ///< Whether the endpoint gets the local TLS certificate.
    QByteArray privateKey = {}; ///< As PEM. It signs the assertion.
    QString keyId = {}; ///< The name of that key at the server. Optional.
    QByteArray proxy = {}; ///< See HttpRequest::proxy.
    QByteArray certificate = {}; ///< That of `privateKey`, as PEM. Issuers may follow it.
    /// Further names and values for the request's body. They replace standard ones of the same
    /// name.
    std::vector<std::pair<QByteArray, QByteArray>> parameters = {};
    EndpointGate gate = {}; ///< Must be set for an endpoint of a workspace.

    bool operator==(const OAuthClient &) const = default;
};

/// Obtains access tokens, and keeps the latest one in memory until shortly before it expires.
/// Threads that need a token at the same time share one request. Thread-safe.
class OAuthTokens
{
public:
    /// Returns a token for `client`. An HTTPS endpoint must have a certificate from the system's
    /// authorities or from those that `tls` trusts, which may be null. Redirects are not followed.
    /// Fails with Io, Timeout or Stopped; the error contains neither the secret nor a token.
    Result<QByteArray> get(const OAuthClient &client, const SharedTls &tls,
                           std::chrono::milliseconds timeout, const Cancellation &cancellation);
    /// Forgets `token`, which a server has refused, unless it has been replaced already.
    void discard(const QByteArray &token);
    /// Forgets any token, so that the next one has the permissions that the client has by then.
    void clear();

private:
    struct Token
    {
        QByteArray value;
        /// By the wall clock, which unlike the steady one goes on while the machine sleeps.
        std::chrono::system_clock::time_point renewAt;
    };
    using Request = std::shared_future<Result<Token>>;

    static Result<Token> fetch(const OAuthClient &client, const SharedTls &tls,
                               std::chrono::milliseconds timeout, const Cancellation &cancellation);
    bool canShareRequest(const OAuthClient &client) const;

    std::mutex m_mutex; ///< Guards the members below. It is not held during a request.
    OAuthClient m_client;
    Request m_latest; ///< For m_client. It may be running, and is invalid after discard().
};

} // namespace millrace
