// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/channel/spi/encoded_text.h"
#include "engine/channel/spi/retrying_source.h"
#include "engine/connectors/tcp/frame_codec.h"
#include "engine/net/tcp_server.h"
#include "engine/text/charset.h"

#include <atomic>
#include <memory>
#include <mutex>
#include <thread>

namespace millrace {

/// The parsed properties of a TCP Listener.
struct TcpListenerSettings
{
    enum class Mode { Server, Client };
    /// Where replies are sent. NewConnectionIfRecovered opens a connection only for recovered
    /// messages.
    enum class ReplyOn { SameConnection, NewConnection, NewConnectionIfRecovered };

    Mode mode = Mode::Server;
    QString host; ///< The local address; empty means any.
    quint16 port = 0;
    QString remoteHost; ///< Client mode only.
    quint16 remotePort = 0;
    Socket::Timeout reconnectInterval{5000};
    Socket::Timeout receiveTimeout{0}; ///< 0 means no timeout.
    qint64 bufferSize = 65536;
    int maxConnections = 10;
    bool keepConnectionOpen = true;
    ContentForm contentForm = ContentForm::Text;
    ReplyOn replyOn = ReplyOn::SameConnection;
    QString replyHost;
    quint16 replyPort = 0;
    FrameFormat frame;
    qint64 maxFrameBytes = 0;

    /// Parses `properties`. Fails with Invalid, naming the property. A message longer than
    /// `maxFrameBytes` closes its connection.
    static Result<TcpListenerSettings> from(const PropertyTree &properties, qint64 maxFrameBytes);
};

/// The TCP Listener source. One thread per connection reads a frame, dispatches it and replies,
/// which keeps the connection's messages in order. In client mode it opens a single connection and
/// reconnects when that ends.
///
/// start() fails if the port or a certificate cannot be opened. An oversized frame or a message
/// that cannot be stored is reported and closes the connection without a reply. halt() may be
/// called from any thread, even while stop() is waiting.
class TcpListener : public RetryingSource
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    TcpListener(ConnectorContext &context, TcpListenerSettings settings, TextEncoding encoding);
    ~TcpListener() override;

    Result<void> start() override;
    void stop() override;
    void halt() override;
    void interrupt() override { m_abort.raise(); }
    Delivery respondToRecovered(const Response &response, const ConnectorMessage &source,
                                std::stop_token halted) override;
    QString endpoint() const override;
    int connectionCount() const override
    {
        return m_server.connectionCount() + (m_isClientConnected ? 1 : 0);
    }
    bool isFailing() const override { return RetryingSource::isFailing() || m_server.isFailing(); }

private:
    static std::vector<PropertySpec> propertySpecs();
    static std::vector<ExternalResource> externalResources(const PropertyTree &properties);
    static Result<std::unique_ptr<SourceConnector>> create(ConnectorContext &context);

    class Connection;
    enum class Next { Read, Close };

    Result<void> listen();
    void keepConnected();
    void serve(TcpConnection &link);
    SocketOutcome readFrames(Connection &connection);
    SocketOutcome readBatches(Connection &connection);
    SocketOutcome receive(Connection &connection);
    SocketOutcome receiveDespiteStop(Connection &connection);
    void warnOfIgnoredBytes(Connection &connection);
    Next handleFrame(Connection &connection, QByteArray content);
    Next handleBatch(Connection &connection);
    Next deliver(Connection &connection, const DispatchResult &result,
                 const TextEncoding &encoding);
    EncodedText encodeReply(const Response &response, const TextEncoding &encoding) const;
    RawMessage envelope(const Connection &connection) const;
    QString reply(Connection &connection, const EncodedText &message);
    QString replyOnNewConnection(const EncodedText &message, const SharedTls &tls,
                                 const StopSignal &abortSignal);
    QString send(Socket &socket, const EncodedText &message, const StopSignal &abortSignal);
    void closed(Connection &connection, SocketOutcome outcome);
    void failed(const QString &peer, const QString &why, ErrorCode code = ErrorCode::Io,
                const ByteExcerpt &badFrame = {});
    void failedInFrame(const Connection &connection, const QString &why,
                       ErrorCode code = ErrorCode::Io);
    bool reportIgnoredBytes(Connection &connection);
    QString threadName(const char *word) const;

    const TcpListenerSettings m_settings;
    const TextEncoding m_encoding;

    StopSignal m_stop; ///< Stops reading new messages.
    StopSignal m_abort; ///< Also aborts replies and batches in progress.
    std::atomic<bool> m_isClientConnected = false;

    /// Held while starting and stopping. Guards the members below, which the receiving threads
    /// also use while they run.
    std::mutex m_lifecycle;
    SharedTls m_tls;
    SharedTls m_replyTls; ///< For replies on a new connection.
    TcpServer m_server{m_stop};
    std::thread m_client; ///< The receiving thread in client mode.
};

} // namespace millrace
