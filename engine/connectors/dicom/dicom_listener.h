// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/connectors/dicom/dicom_association.h"
#include "engine/net/tcp_server.h"

#include <mutex>

namespace millrace {

/// The DICOM Listener source, an SCP for storage and verification. Each C-STORE becomes a binary
/// message with a DICOM file, and is confirmed only once the channel has accepted it. One thread
/// per association keeps its objects in order.
///
/// stop() finishes and confirms the objects that have arrived completely, and aborts the
/// associations. It may be called from any thread.
class DicomListener : public SourceConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    /// If `title` is empty, any may be called.
    DicomListener(ConnectorContext &context, SocketAddress address, QByteArray title);
    ~DicomListener() override;

    Result<void> start() override;
    void stop() override;
    QString endpoint() const override { return m_address.text(); }
    int connectionCount() const override { return m_server.connectionCount(); }
    bool isFailing() const override { return m_server.isFailing(); }

private:
    static Result<std::unique_ptr<SourceConnector>> create(ConnectorContext &context);

    void serve(TcpConnection &connection);
    Result<void> converse(TcpConnection &connection);
    Result<void> store(DicomAssociation &association, DimseMessage request,
                       const ValueMap &sourceMap, MemoryReservation &memory);
    void report(const QString &peer, const Error &error);
    QString threadName(const QString &role) const;

    const SocketAddress m_address;
    const QByteArray m_title;
    std::mutex m_lifecycle; ///< Held while starting and stopping.
    SharedTls m_tls; ///< Constant while started.
    StopSignal m_stop;
    TcpServer m_server{m_stop};
};

} // namespace millrace
