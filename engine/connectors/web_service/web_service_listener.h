// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/http_source.h"
#include "engine/connectors/web_service/soap_envelope.h"

namespace millrace {

/// The Web Service Listener source. Serves the operation acceptMessage and its WSDL. A call is
/// answered with status 200 only if the channel has accepted its message.
class WebServiceListener final : public HttpSource
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    explicit WebServiceListener(ConnectorContext &context);
    ~WebServiceListener() override;

private:
    static Result<std::unique_ptr<SourceConnector>> create(ConnectorContext &context);

    void handle(HttpExchange &exchange) override;
    HttpReply description(const HttpRequestHead &request) const;
    void acceptMessage(HttpExchange &exchange);

    const SoapVersion m_version;
    const QByteArray m_path; ///< Not percent-encoded.
};

} // namespace millrace
