// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The OAuth settings of the HTTP Sender. The functions can be called from any thread.

#include "engine/channel/spi/connector_type.h"
#include "engine/net/oauth_tokens.h"

namespace millrace {

/// Adds the settings, their checks and the action that tries them. Call after addTlsSettings().
void addOAuthSettings(ConnectorType &type);

/// Returns the client that the settings describe, or nothing if OAuth is off. Fails if the key is
/// not in the certificate store, or cannot sign an assertion.
Result<std::optional<OAuthClient>> loadOAuthClient(const ConnectorContext &context);
/// Returns `client` with the ID and the secret of this attempt, in which their variables are
/// resolved.
OAuthClient withCredentialsOf(OAuthClient client, const OutgoingMessage &message);

} // namespace millrace
