// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the HTTP Sender's properties into requests. The functions can be called from any thread.

#include "engine/channel/spi/connector.h"
#include "engine/net/http_client.h"
#include "engine/net/http_content.h"

namespace millrace {

/// Builds the request for `message`. Fails with Invalid for an empty URL, an unknown charset or
/// invalid Base64.
Result<HttpRequest> buildHttpRequest(const ConnectorContext &context,
                                     const OutgoingMessage &message);
/// Like the above, with the headers and query parameters given, and with the default limit for the
/// size of the response.
Result<HttpRequest> buildHttpRequest(const OutgoingMessage &message, HttpHeaders headers,
                                     const HttpHeaders &parameters);

/// Returns whether the Content setting is certain to be sent. A method such as GET has no body, and
/// the body of a form consists of its parameters, if it has any.
bool sendsHttpContent(const PropertyTree &properties);

/// Returns whether the Content setting is sent as the body of a form, for lack of parameters.
bool sendsContentAsForm(const PropertyTree &properties);

/// Returns the configured charset, or nothing for NONE, which means ISO-8859-1 for requests and
/// UTF-8 for responses. Fails with Invalid for an unknown name.
Result<std::optional<TextEncoding>> httpCharset(const PropertyTree &properties);

} // namespace millrace
