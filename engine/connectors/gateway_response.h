// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/send_result.h"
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

/// Returns whether `response` to a request for `url` is a login page, or a 302 or 303 to another
/// host. Gateways answer so during maintenance, or when a session has ended. Thread-safe.
inline bool isGatewayResponse(const QByteArray &url, const HttpResponse &response)
{
    return ((response.statusCode == 302 || response.statusCode == 303)
            && namesOtherHost(url, response))
        || hasPasswordField(response.body);
}

/// Returns whether the server has a request that it answered with `statusCode`, which is 0 if no
/// answer came. Thread-safe.
inline SendResult sendResultOfStatus(int statusCode)
{
    // Forms confirm a request with 302 or 303. With 502 and 504, a gateway has lost the answer.
    const bool isUnclear = statusCode < 300 || statusCode == 302 || statusCode == 303
        || statusCode == 502 || statusCode == 504;
    return isUnclear ? SendResult::MayHaveArrived : SendResult::Refused;
}

/// Returns whether the server has the latest request of `client`, which has not succeeded.
inline SendResult sendResultOfFailure(const HttpClient &client)
{
    return client.wasConnected() ? sendResultOfStatus(client.initialResponse().statusCode)
                                 : SendResult::NotSent;
}

} // namespace millrace
