// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/net/cancellation.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace millrace {

/// The address and login of a mail server. StartTls and Tls never fall back to plain text.
struct SmtpServer
{
    QString host;
    int port = 25;
    enum class Security { None, StartTls, Tls };
    Security security = Security::None;
    QString user; ///< Empty to send without logging in.
    QString password;
    int timeoutMillis = 60000;
};

/// A plain-text email. Addresses may have the form "Name <user@host>".
struct Mail
{
    QString from;
    QStringList to;
    QStringList cc;
    QString subject;
    QString body;
    QString charset = u"UTF-8"_s;
};

/// Formats `mail` as an RFC 5322 message. Fails with Invalid if it has no recipient, a line break
/// in a header, or an unknown charset.
Result<QByteArray> mailText(const Mail &mail, const QString &date);

/// Sends `mail` and waits for the server to accept it. Fails with Invalid (see mailText()), Io,
/// Timeout or Stopped. Can be called from any thread.
Result<void> sendMail(const SmtpServer &server, const Mail &mail, const Cancellation &cancellation);

} // namespace millrace
