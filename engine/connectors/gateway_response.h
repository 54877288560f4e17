// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/http_content.h"

#include <QUrl>

namespace millrace {

/// Returns whether `response` to a request for `url` has a Location on another host. Thread-safe.
inline bool namesOtherHost(const QByteArray &url, const HttpResponse &response)
{
    const QUrl from = QUrl::fromEncoded(url);
    const QUrl to = from.resolved(QUrl::fromEncoded(headerValue(response.headers, "Location")));
    return to.host() != from.host();
}

/// Returns whether `response` to a request for `url` is a login page or a 302 to another host.
/// Gateways answer so during maintenance, or when a session has ended. Thread-safe.
inline bool isGatewayResponse(const QByteArray &url, const HttpResponse &response)
{
    return (response.statusCode == 302 && namesOtherHost(url, response))
        || hasPasswordField(response.body);
}

} // namespace millrace
