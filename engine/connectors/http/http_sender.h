// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/net/http_client.h"
#include "engine/net/http_content.h"

#include <memory>
#include <optional>

namespace millrace {

/// The HTTP Sender destination. Sends one request per message, following redirects and answering
/// authentication challenges. A status below 400 is SENT, unless it says that the URL has moved.
/// Other statuses, connection failures and oversized responses are QUEUED; a request that cannot be
/// built is ERROR.
///
/// send() is thread-safe. Connections and cookies are kept between sends.
class HttpSender : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    using DestinationConnector::DestinationConnector;

    Result<void> start() override;
    void stop() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override;

private:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<DestinationConnector>> create(ConnectorContext &context);

    Response responseOf(const HttpResponse &answer, const OutgoingMessage &message) const;
    Response failure(MessageStatus status, SendResult result, const QString &detail);

    SharedTls m_tls; ///< Set by start().
    HttpClientPool m_clients;
};

} // namespace millrace
