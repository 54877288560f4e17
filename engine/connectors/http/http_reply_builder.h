// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/net/http_exchange.h"

namespace millrace {

/// Turns the outcome of a message into the HTTP Listener's response. Immutable and thread-safe.
class HttpReplyBuilder
{
public:
    /// Reads the response settings of `context`, which must outlive this object.
    HttpReplyBuilder(const ConnectorContext &context, const TextEncoding &encoding);

    /// Fails with Invalid if the status is out of range or a binary response is not Base64.
    Result<HttpReply> build(const DispatchResult &result) const;

private:
    const ConnectorContext &m_context;
    const TextEncoding m_encoding;
    TemplateText m_statusCode;
    TemplateText m_contentType;
    std::vector<std::pair<TemplateText, TemplateText>> m_headers;
    std::optional<QString> m_headersVariable;
    bool m_isBinary = false;
    bool m_needsMessage = false;
};

} // namespace millrace
