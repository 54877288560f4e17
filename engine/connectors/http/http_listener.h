// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/http/http_reply_builder.h"
#include "engine/connectors/http/http_xml.h"
#include "engine/connectors/http/static_resources.h"
#include "engine/connectors/http_source.h"

namespace millrace {

/// The HTTP Listener source. Each request below the context path becomes a message, unless it is
/// for a static resource. A request whose content is not stored gets an error status. See
/// docs/reference/connectors/http.md.
class HttpListener final : public HttpSource
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    HttpListener(ConnectorContext &context, const TextEncoding &encoding,
                 RequestEncoding requestEncoding, BinaryMimeTypes binaryTypes);
    ~HttpListener() override;

    Result<void> start() override;

private:
    static Result<std::unique_ptr<SourceConnector>> create(ConnectorContext &context);

    void handle(HttpExchange &exchange) override;
    Result<RawMessage, HttpRefusal> toMessage(HttpExchange &exchange, const HttpHeaders &parameters,
                                              const QByteArray &body) const;
    void receive(HttpExchange &exchange, const HttpHeaders &parameters, ValueMap sourceMap);
    void deliver(HttpExchange &exchange, const DispatchResult &result);

    const TextEncoding m_encoding;
    const RequestEncoding m_requestEncoding;
    const QByteArray m_contextPath;
    const bool m_wrapsInXml;
    const HttpXmlOptions m_content;
    const HttpReplyBuilder m_replies;
    std::optional<StaticResources> m_resources; ///< Set by start().
};

} // namespace millrace
