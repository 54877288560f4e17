// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds Authorization headers for HTTP Basic (RFC 7617) and Digest (RFC 7616, MD5 and SHA-256).
/// libcurl's Digest is not used because it probes with an empty body, which a server that needs no
/// authentication would accept as a message. The functions can be called from any thread.

#include "engine/net/http_client.h"

#include <QByteArray>
#include <QHash>

#include <optional>

namespace millrace {

/// The unquoted parameters of a challenge or of credentials. Names are in lower case.
using AuthenticationParameters = QHash<QByteArray, QByteArray>;

/// Returns the parameters of `scheme` in a WWW-Authenticate or Authorization `header`, if it is
/// there.
std::optional<AuthenticationParameters> authenticationParameters(const QByteArray &header,
                                                                 QByteArrayView scheme);
/// Computes the `response` that belongs to the other `parameters` of Digest credentials. Returns
/// nothing for an unknown algorithm. `body` counts only for the quality of protection "auth-int".
std::optional<QByteArray> digestResponse(const AuthenticationParameters &parameters,
                                         const QByteArray &password, const QByteArray &method,
                                         const QByteArray &body);

/// Compares two secrets in a time that does not reveal where they differ.
bool secretsMatch(const QByteArray &a, const QByteArray &b);

/// Returns the Authorization header value for Basic.
QByteArray basicAuthorization(const HttpCredentials &credentials);
/// Returns whether the headers of a 401 response contain a challenge for `scheme`.
bool hasChallenge(const HttpHeaders &headers, const char *scheme);
/// Returns the Authorization header value for the Digest challenge in `headers`, or nothing if
/// there is no supported challenge. `uri` is the path and query; `clientNonce` must be random.
std::optional<QByteArray> digestAuthorization(const HttpHeaders &headers,
                                              const HttpCredentials &credentials,
                                              const QByteArray &method, const QByteArray &uri,
                                              const QByteArray &clientNonce,
                                              const QByteArray &body = {});

} // namespace millrace
