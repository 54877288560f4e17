// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/destination_connector.h"
#include "engine/channel/spi/external_resource.h"
#include "engine/model/property_spec.h"
#include "engine/net/http_authentication.h"
#include "engine/net/http_client.h"
#include "engine/net/http_content.h"

#include <memory>
#include <optional>

namespace millrace {

/// The HTTP Sender destination. Sends one request per message, following redirects and answering
/// authentication challenges. A status below 400 is SENT. Other statuses, connection failures and
/// oversized responses are QUEUED; a request that cannot be built is ERROR.
///
/// send() is thread-safe. Connections are reused between sends.
class HttpSender : public DestinationConnector
{
public:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<DestinationConnector>> create(const ChannelConfig &channel,
                                                                const ConnectorConfig &config,
                                                                ConnectorHost &host,
                                                                qint64 maxResponseBytes);

    HttpSender(const ChannelConfig &channel, const ConnectorConfig &config, ConnectorHost &host,
               qint64 maxResponseBytes);

    void stop() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override;

private:
    struct Authentication
    {
        HttpCredentials credentials;
        bool isDigest = false;
        bool isPreemptive = false; ///< Basic only; Digest needs the server's challenge.
    };

    Result<HttpResponse> exchange(HttpRequest request, std::optional<Authentication> authentication,
                                  std::stop_token stop);
    static Result<HttpResponse> authenticated(HttpClient &client, const HttpRequest &request,
                                              const std::optional<Authentication> &authentication,
                                              std::stop_token stop);
    static std::optional<Authentication> authenticationOf(const PropertyTree &properties);
    Response responseOf(const HttpResponse &answer, const OutgoingMessage &message) const;
    Response failure(MessageStatus status, const QString &detail);

    const qint64 m_maxResponseBytes;
    HttpClientPool m_clients;
};

} // namespace millrace
