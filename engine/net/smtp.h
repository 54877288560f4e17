// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/send_result.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/net/cancellation.h"
#include "engine/net/mail.h"
#include "engine/net/oauth_tokens.h"
#include "engine/net/socket.h"
#include "engine/net/tls.h"

#include <chrono>
#include <optional>

namespace millrace {

/// The address and login of a mail server. StartTls and Tls never fall back to plain text.
struct SmtpServer
{
    enum class Security { None, StartTls, Tls };

    /// The settings as users write them. An empty port or timeout means the default.
    struct Settings
    {
        QString host;
        QString port;
        QString timeout; ///< In milliseconds.
        QString security; ///< In any case: none, TLS or STARTTLS for StartTls, or SSL for Tls.
        bool authenticates = false;
        QString user;
        QString password;
        std::optional<OAuthClient> oAuth = {}; ///< If set, `user` logs in with a token.
    };
    /// Fails with Invalid, naming the setting.
    static Result<SmtpServer> from(const Settings &settings);

    SocketAddress address;
    SocketAddress localAddress; ///< The system chooses the parts that are empty or 0.
    Security security = Security::None;
    SharedTls tls; ///< If null, the system's certificate authorities are trusted.
    QString user; ///< Empty to send without logging in.
    QString password;
    std::optional<OAuthClient> oAuth; ///< If set, a token (XOAUTH2) replaces the password.
    OAuthTokens *tokens = nullptr; ///< If null, each mail gets a token of its own.
    /// For connecting and logging in, and then for each reply. Zero means none.
    std::chrono::milliseconds timeout{60000};
    EndpointGate gate = {}; ///< Must be set for an endpoint of a workspace.
};

/// How far a mail has come that was not sent.
struct MailFailure
{
    SendResult result = SendResult::NotSent;
    /// The server has refused a recipient or the content permanently. A refusal of the connection,
    /// the login or the sender does not count.
    bool isRefusedForGood = false;
};

/// Sends `mail`, waits for the server to accept it, and returns its Message-ID. If the server
/// refuses one recipient, nobody gets the mail. A refused password is tried with the server's other
/// mechanisms, and a refused token is renewed once. Fails with Invalid (see composeMail()), Io,
/// Timeout or Stopped, and then says in `failure` whether the server may have the mail. Can be
/// called from any thread.
Result<QByteArray> sendMail(const SmtpServer &server, const Mail &mail,
                            const Cancellation &cancellation, MailFailure *failure = nullptr);

/// Connects and logs in like sendMail(), but sends no mail.
Result<void> checkSmtpServer(const SmtpServer &server, const Cancellation &cancellation);

/// Returns the mail with which users try their settings.
Mail testMail(const QString &from, const QString &to);

} // namespace millrace
