// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/retry_after.h"

#include <curl/curl.h>

#include <algorithm>

namespace millrace {

std::chrono::milliseconds retryAfterOf(const HttpHeaders &headers, qint64 now)
{
    const QByteArray value = headerValue(headers, "Retry-After").trimmed();
    if (value.isEmpty())
        return {};

    const bool isNumber = std::ranges::all_of(value, [](char c) { return c >= '0' && c <= '9'; });
    const qint64 serverTime = curl_getdate(headerValue(headers, "Date").constData(), nullptr);
    const qint64 from = serverTime < 0 ? now / 1000 : serverTime;
    const double seconds = isNumber ? value.toDouble()
                                    : double(curl_getdate(value.constData(), nullptr) - from);

    constexpr double year = 365 * 24 * 3600;
    return std::chrono::seconds(qint64(std::clamp(seconds, 0.0, year)));
}

} // namespace millrace
