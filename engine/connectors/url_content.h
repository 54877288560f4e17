// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/net/http_client.h"

#include <QUrl>

namespace millrace {

/// Reads a file:, http: or https: URL within `limits`. `options` supplies timeouts, credentials and
/// TLS. A file gives a response without headers. Fails like checkPath for a reserved file, and with
/// Io (also for a status other than 200), Timeout or Stopped. Can be called from any thread.
Result<HttpResponse> readUrl(const QUrl &url, HttpRequest options, const ConnectorLimits &limits,
                             const std::stop_token &stop);

} // namespace millrace
