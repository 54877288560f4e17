// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/web_service/soap_client.h"

#include <QByteArrayList>
#include <QCache>

#include <mutex>

namespace millrace {

/// The Web Service Sender destination. Posts a SOAP envelope to a port of a WSDL. A fault, or a
/// request that cannot be built, is ERROR; any other failure is QUEUED.
///
/// send() is thread-safe. Ports and connections are kept until the connector stops.
class WebServiceSender : public DestinationConnector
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
    Response invoke(const OutgoingMessage &message, const std::stop_token &stop);
    Result<WsdlPort> findPort(const SoapClient &client, const PropertyTree &settings);

    SharedTls m_tls; ///< Set by start().
    HttpClientPool m_clients;
    std::mutex m_mutex;
    QCache<QByteArrayList, WsdlPort> m_ports{100}; ///< By rendered settings. Guarded by m_mutex.
};

} // namespace millrace
