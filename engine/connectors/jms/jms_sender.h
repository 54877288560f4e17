// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/jms/jms_provider.h"

#include <map>
#include <mutex>

namespace millrace {

/// The JMS Sender destination. Sends each message over AMQP as a persistent text message, and waits
/// until the broker has accepted it. Each concurrent send has a connection, which is kept.
///
/// send() is thread-safe.
class JmsSender : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor(const amqp::ConnectLocally &connectLocally);

    JmsSender(ConnectorContext &context, JmsProvider provider, amqp::ConnectLocally connectLocally);

    Result<void> start() override;
    void stop() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override;

private:
    struct Connection
    {
        std::unique_ptr<amqp::Client> client; ///< Null until it is needed.
        std::map<broker::DestinationName, amqp::Client::LinkId> senders;
    };

    Connection takeConnection();
    void keepConnection(Connection connection);
    amqp::SendOutcome sendOn(Connection &connection, const broker::DestinationName &destination,
                             const QByteArray &encoded, const std::stop_token &stop);
    Response failure(MessageStatus status, SendResult result, const QString &error);

    const JmsProvider m_provider;
    const amqp::ConnectLocally m_connectLocally;
    amqp::ClientOptions m_options; ///< Constant while started.
    std::mutex m_mutex;
    std::vector<Connection> m_idle; ///< Guarded by m_mutex.
};

} // namespace millrace
