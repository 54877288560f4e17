// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/net/tls.h"

namespace millrace {

/// The DICOM Sender destination. Sends each message with C-STORE on a new association, and responds
/// with the server's command set as XML. Content that is not DICOM and invalid titles are ERROR;
/// all other failures are QUEUED.
///
/// send() is thread-safe.
class DicomSender : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    using DestinationConnector::DestinationConnector;

    Result<void> start() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    QString endpoint() const override;

private:
    /// Raises `progress` as the object gets closer to the server.
    Result<Response> transfer(const OutgoingMessage &message, const std::stop_token &halted,
                              SendResult &progress) const;

    SharedTls m_tls; ///< Constant while started.
};

} // namespace millrace
