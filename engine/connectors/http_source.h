// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/net/http_exchange.h"

#include <memory>

namespace millrace {

class HttpAuthenticator;
class HttpServer;

/// The base of sources that serve HTTP. It owns the server and applies the settings that they
/// share: address, TLS, authentication and, if the connector has one, `timeout`.
///
/// The destructor of a subclass must call halt(), so that no thread is left in handle().
class HttpSource : public SourceConnector
{
public:
    ~HttpSource() override;

    Result<void> start() override;
    void stop() override;
    void halt() final;
    void interrupt() final;
    QString endpoint() const final;
    int connectionCount() const final;
    bool isFailing() const final;

protected:
    explicit HttpSource(ConnectorContext &context);

    /// Returns a descriptor with the shared settings, including `<sourceConnectorProperties>`,
    /// followed by `specs`. The caller adds the name, the properties class and the factory.
    static ConnectorType describe(const QByteArray &defaultPort,
                                  const std::vector<PropertySpec> &specs);
    /// Checks the shared settings, for a factory. Fails with Invalid, naming the property.
    static Result<void> checkSettings(ConnectorContext &context);

    /// Responds to an authenticated request. Called on one thread per connection.
    virtual void handle(HttpExchange &exchange) = 0;

    /// Returns the whole body, decompressed and within the engine's limits of size and memory.
    Result<QByteArray, HttpRefusal> readContent(HttpExchange &exchange) const;
    /// Returns the refusal for an error of ConnectorContext::dispatch().
    static HttpRefusal notAccepted(const Error &error);
    /// Reports a failure that belongs to no stored message to the log, the dashboard and alerts.
    void report(const SocketAddress &peer, const Error &error) const;

private:
    void authenticateAndHandle(HttpExchange &exchange);

    std::unique_ptr<HttpAuthenticator> m_authenticator; ///< Null if there is no authentication.
    const std::unique_ptr<HttpServer> m_server;
};

/// Returns `path` with a slash at its start and none at its end. The root is empty.
QByteArray normalizedContextPath(QByteArray path);

} // namespace millrace
