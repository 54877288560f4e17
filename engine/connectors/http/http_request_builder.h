// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the HTTP Sender's properties into requests. The functions can be called from any thread.

#include "engine/channel/spi/destination_connector.h"
#include "engine/net/http_client.h"
#include "engine/net/http_content.h"

namespace millrace {

/// Builds the request for `message`. Fails with Invalid for an empty URL, an unknown charset or
/// invalid Base64.
Result<HttpRequest> buildHttpRequest(const OutgoingMessage &message);

/// Returns the configured charset, or nothing for NONE, which means ISO-8859-1 for requests and
/// UTF-8 for responses. Fails with Invalid for an unknown name.
Result<std::optional<Charset>> httpCharset(const PropertyTree &properties);

/// Returns the path and query of `url`.
QByteArray requestTarget(const QByteArray &url);

/// Returns the location to follow for a redirected GET or any 303 response, otherwise an empty
/// value.
QByteArray redirectTarget(const HttpRequest &request, const HttpResponse &response);
/// Rewrites `request` to follow a redirect. Returns true if the origin changed, in which case
/// credentials must not be sent.
bool followRedirect(HttpRequest &request, const HttpResponse &response, const QByteArray &target);

} // namespace millrace
