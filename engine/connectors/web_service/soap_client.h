// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/connectors/web_service/wsdl.h"
#include "engine/net/http_client.h"
#include "engine/net/tls.h"

namespace millrace {

/// Makes the requests of one send or action with a Web Service Sender's rendered settings. Methods
/// block, and fail like HttpClient::send(). Use it from one thread.
class SoapClient
{
public:
    /// `settings` and `limits` must outlive this object.
    SoapClient(const PropertyTree &settings, const ConnectorLimits &limits, const SharedTls &tls,
               std::stop_token stop);

    /// Loads the WSDL. Also fails like Wsdl::load().
    Result<Wsdl> loadWsdl(Wsdl::Schemas schemas) const;
    /// Returns the configured port of `wsdl`. Fails with NotFound.
    Result<WsdlPort> selectedPort(const Wsdl &wsdl) const;
    /// Returns the URL that post() sends to.
    QByteArray addressOf(const WsdlPort &port) const;
    /// Sends `entity`, and sends it again if the server redirects to itself.
    Result<HttpResponse> post(HttpClient &http, const WsdlPort &port, const MimePart &entity) const;

private:
    const PropertyTree &m_settings;
    const ConnectorLimits &m_limits;
    const std::stop_token m_stop;
    HttpRequest m_options;
};

} // namespace millrace
