// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Composes emails. The functions can be called from any thread.

#include "engine/net/mime.h"

#include <QByteArrayList>
#include <QDateTime>
#include <QString>

namespace millrace {

/// The body of a Mail, or an attachment.
struct MailPart
{
    QByteArray content = {};
    QByteArray contentType = "text/plain; charset=UTF-8";
    QString fileName = {}; ///< For an attachment.
};

/// An email. Addresses have the form "user@host" or "Name <user@host>", separated by commas.
struct Mail
{
    QString from = {};
    QString to = {};
    QString cc = {};
    QString bcc = {};
    QString replyTo = {};
    QString subject = {};
    /// Further headers, in UTF-8. To, Cc, Bcc and Reply-To add to the addresses above. Others
    /// replace a generated header of the same name.
    MimeHeaders headers = {};
    MailPart body = {};
    std::vector<MailPart> attachments = {};
};

/// A Mail as SMTP transfers it. The addresses and the ID are in angle brackets.
struct ComposedMail
{
    QByteArray sender;
    QByteArrayList recipients;
    QByteArray messageId;
    QByteArray text; ///< An RFC 5322 message.
};

/// Fails with Invalid if `mail` lacks a sender or a recipient, or has a malformed address or
/// header. The error names the field but does not quote it.
Result<ComposedMail> composeMail(const Mail &mail, const QDateTime &date);

/// Returns `utf8` with every line break changed to CRLF, as the text of a body requires.
QByteArray withMailLineBreaks(QByteArray utf8);

} // namespace millrace
