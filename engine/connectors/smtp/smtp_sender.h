// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_type.h"
#include "engine/net/smtp.h"

namespace millrace {

/// The SMTP Sender destination. Sends each message as an email on a new connection, and responds
/// with its Message-ID. A mail that cannot be composed is ERROR; all other failures are QUEUED.
///
/// send() is thread-safe.
class SmtpSender : public DestinationConnector
{
public:
    /// Returns the descriptor to register this connector with.
    static ConnectorType descriptor();

    using DestinationConnector::DestinationConnector;

    Result<void> start() override;
    Response send(const OutgoingMessage &message, std::stop_token stop) override;
    void discardToken() override { m_tokens.clear(); }
    QString endpoint() const override;

private:
    Result<Mail> mailOf(const OutgoingMessage &message) const;
    Result<std::vector<MailPart>> attachmentsOf(const OutgoingMessage &message,
                                                const TextEncoding &encoding) const;
    Response failure(MessageStatus status, SendResult result, const Error &error);

    SharedTls m_tls; ///< Constant while started.
    OAuthTokens m_tokens;
};

} // namespace millrace
