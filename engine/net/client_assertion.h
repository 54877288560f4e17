// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/oauth_tokens.h"

namespace millrace {

/// Returns the signed JWT with which `client` asks for one token, as in RFC 7523 and SMART Backend
/// Services. `now` is in seconds since 1970. An RSA key signs with RS384, and a key on P-384 or
/// P-256 with ES384 or ES256. Fails with Invalid for any other key. Thread-safe.
Result<QByteArray> clientAssertion(const OAuthClient &client, qint64 now);

} // namespace millrace
