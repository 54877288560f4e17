// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/http_client.h"

namespace millrace {

/// Returns the pause that a response asks for with Retry-After (RFC 9110, section 10.2.3), or zero.
/// A date is measured from the response's own Date, or else from `now`, in milliseconds since 1970.
/// Thread-safe.
std::chrono::milliseconds retryAfterOf(const HttpHeaders &headers, qint64 now);

} // namespace millrace
