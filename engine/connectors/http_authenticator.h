// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/net/http_exchange.h"

#include <memory>

namespace millrace {

/// Whether a request may proceed.
struct HttpVerdict
{
    bool isAccepted = false;
    HttpHeaders headers = {}; ///< For the response, such as a challenge.
};

/// Checks the credentials of requests to an HttpSource. Thread-safe.
class HttpAuthenticator
{
public:
    /// Returns the authenticator that the properties of `context` select, or null for none.
    /// `context` must outlive it. `cancellation` interrupts calls to other servers. Fails with
    /// Invalid.
    static Result<std::unique_ptr<HttpAuthenticator>> create(ConnectorContext &context,
                                                             const Cancellation &cancellation);
    virtual ~HttpAuthenticator() = default;

    /// `variables` are those of requestVariables(). Fails if no verdict could be reached.
    virtual Result<HttpVerdict, HttpRefusal> authenticate(HttpExchange &exchange,
                                                          const ValueMap &variables) = 0;
};

/// Returns the source map that authentication settings and scripts see.
ValueMap requestVariables(const HttpRequestHead &request, const HttpHeaders &parameters);

} // namespace millrace
