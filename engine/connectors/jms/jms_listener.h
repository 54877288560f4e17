// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/channel/spi/retrying_source.h"
#include "engine/connectors/jms/jms_provider.h"

#include <thread>

namespace millrace {

/// The JMS Listener source. Receives one message at a time over AMQP, and acknowledges it once the
/// channel has stored it. A message that the channel does not take is tried again.
class JmsListener : public RetryingSource
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor(const amqp::ConnectLocally &connectLocally);

    struct Settings
    {
        JmsProvider provider;
        amqp::ConnectLocally connectLocally;
        amqp::ReceiverOptions receiver;
        std::chrono::milliseconds reconnectInterval;
    };

    JmsListener(ConnectorContext &context, Settings settings);

    Result<void> start() override;
    void stop() override;
    QString endpoint() const override;

private:
    void run(const std::stop_token &stop);
    Result<void> subscribe(const std::stop_token &stop);
    /// Subscribes if necessary. Returns false after a failure, which it has reported.
    bool receiveOne(const std::stop_token &stop);
    /// Returns false if the message must go back to the broker. Reports each failure.
    bool storeWithRetries(const amqp::Received &received, const std::stop_token &stop);
    Result<void> store(const QByteArray &encoded);
    /// Returns why `received` is refused, or an empty string if it is not too large.
    QString oversizeError(const amqp::Received &received) const;
    /// The connection log gets only `summary`, because `error` may quote a message.
    void report(const Error &error, const QString &summary);

    const Settings m_settings;
    // While the thread runs, only it uses these.
    amqp::ClientOptions m_options;
    std::unique_ptr<amqp::Client> m_client;
    amqp::Client::LinkId m_receiver = 0;
    bool m_hasAcknowledged = false; ///< On this connection.
    QString m_lastError;
    std::jthread m_thread;
};

} // namespace millrace
