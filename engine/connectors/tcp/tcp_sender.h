// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/tcp/frame_codec.h"
#include "engine/connectors/tcp/late_replies.h"
#include "engine/connectors/tcp/tcp_clients.h"
#include "engine/net/connection_pool.h"
#include "engine/text/charset.h"

#include <memory>

namespace millrace {

/// The parsed properties of a TCP Sender. A timeout of 0 means none.
struct TcpSenderSettings
{
    FrameFormat frame;
    qint64 bufferSize = 65536;
    Socket::Timeout sendTimeout{5000}; ///< How long an idle connection stays open.
    Socket::Timeout responseTimeout{5000}; ///< For connecting, sending and receiving.
    bool serverMode = false;
    int maxConnections = 10; ///< Server mode only.
    bool keepConnectionOpen = false;
    bool ignoreResponse = false;
    bool queueOnResponseTimeout = true;
    bool dataTypeBinary = false;
    bool severalQueueThreads = false;
    qint64 maxFrameBytes = 0;

    /// Parses `properties`. Fails with Invalid, naming the property. A response longer than
    /// `maxFrameBytes` is a read error.
    static Result<TcpSenderSettings> from(const PropertyTree &properties, qint64 maxFrameBytes);
};

/// The TCP Sender destination. Sends each message as a frame and waits for the response frame.
/// Network failures and oversized responses are QUEUED. Invalid Base64 is ERROR, and so is a
/// response timeout if Queue on Response Timeout is off.
///
/// In server mode, each message goes to all connected clients and is SENT if one of them took it.
///
/// send() is thread-safe. Concurrent sends use separate connections, or take turns in server mode.
class TcpSender : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    TcpSender(ConnectorContext &context, TcpSenderSettings settings, TextEncoding encoding);

    Result<void> start() override;
    void stop() override;
    /// Leaves the clients of server mode to stop(), because sends may still be using them.
    void halt() override { m_connections.stop(); }
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override;

private:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<DestinationConnector>> create(ConnectorContext &context);

    struct Request
    {
        QByteArray frame;
        QByteArray controlId; ///< Empty unless connections are reused.
        ConnectorMessage *message = nullptr; ///< Receives warnings about the response.
    };

    Result<void> listen();
    Response sendToServer(const ConnectionKey &key, const Request &request, const StopSignal &stop);
    Response sendToClients(ConnectorMessage &message, const Request &request,
                           const StopSignal &stop, std::stop_token token);
    Result<Socket> connect(const ConnectionKey &key, const StopSignal &stop);
    Response exchange(PooledConnection &connection, const Request &request, const StopSignal &stop,
                      bool &isReusable);
    Response receiveReply(PooledConnection &connection, ConnectorMessage &message,
                          const StopSignal &stop, bool &isReusable);
    void checkUnread(const QByteArray &unread, const QByteArray &lastVerdict);
    void checkLateReply(const QByteArray &reply, const QByteArray &lastVerdict);
    Response failure(MessageStatus status, SendResult result, const QString &peer,
                     const QString &what, const QString &detail = {});

    const TcpSenderSettings m_settings;
    const TextEncoding m_encoding;
    SharedTls m_tls; ///< Constant while started.
    LateReplies m_lateReplies{context()};
    ConnectionPool m_connections;
    std::unique_ptr<TcpClients> m_clients; ///< Set while started in server mode.
};

} // namespace millrace
