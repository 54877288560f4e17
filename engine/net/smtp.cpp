// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/smtp.h"

#include "engine/base/literals.h"
#include "engine/net/curl_session.h"
#include "engine/text/charset.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>

namespace millrace {

namespace {

bool isPlain(const QString &text)
{
    return std::all_of(text.begin(), text.end(),
                       [](QChar c) { return c.unicode() >= 0x20 && c.unicode() < 0x7F; });
}

// RFC 2047: words of at most 75 characters.
QByteArray headerText(const QString &text)
{
    if (isPlain(text))
        return text.toLatin1();
    QByteArray result;
    QString word;
    const auto flush = [&] {
        if (!word.isEmpty())
            result += (result.isEmpty() ? "" : "\r\n ") + QByteArray("=?UTF-8?B?")
                + word.toUtf8().toBase64() + "?=";
        word.clear();
    };
    for (const QChar c : text) {
        if (word.toUtf8().size() > 40 && !c.isLowSurrogate())
            flush();
        word += c;
    }
    flush();
    return result;
}

// The address in "Name <a@b>".
QByteArray bareAddress(const QString &address)
{
    const qsizetype open = address.lastIndexOf(QLatin1Char('<'));
    const qsizetype close = address.indexOf(QLatin1Char('>'), open);
    return (open >= 0 && close > open ? address.mid(open + 1, close - open - 1) : address)
        .trimmed()
        .toUtf8();
}

size_t readMail(char *buffer, size_t size, size_t count, void *context)
{
    auto &unsent = *static_cast<QByteArrayView *>(context);
    const qsizetype length = std::min(qsizetype(size * count), unsent.size());
    std::copy_n(unsent.data(), length, buffer);
    unsent = unsent.sliced(length);
    return size_t(length);
}

size_t dropReply(char *, size_t size, size_t count, void *)
{
    return size * count;
}

} // namespace

Result<QByteArray> mailText(const Mail &mail, const QString &date)
{
    if (mail.to.isEmpty() && mail.cc.isEmpty())
        return Error{ErrorCode::Invalid, u"The mail has no recipient"_s};
    QStringList headers = mail.to + mail.cc;
    headers << mail.from << mail.subject;
    for (const QString &header : std::as_const(headers)) {
        if (header.contains(QLatin1Char('\r')) || header.contains(QLatin1Char('\n')))
            return Error{ErrorCode::Invalid, u"An address or the subject contains a line break"_s};
    }
    for (const QString &address : mail.to + mail.cc + QStringList{mail.from}) {
        // Whatever followed the bracket would become parameters of the SMTP command.
        if (bareAddress(address).contains('>'))
            return Error{ErrorCode::Invalid, u"An address contains an unmatched \">\""_s};
    }
    const std::optional<Charset> charset = Charset::find(mail.charset);
    if (!charset)
        return Error{ErrorCode::Invalid, u"The character set %1 is not known"_s.arg(mail.charset)};
    const QByteArray encoded = charset->fromUtf8(mail.body.toUtf8()).toBase64();
    QByteArray text = "Date: " + date.toLatin1() + "\r\nFrom: " + headerText(mail.from) + "\r\n";
    if (!mail.to.isEmpty())
        text += "To: " + headerText(mail.to.join(u", "_s)) + "\r\n";
    if (!mail.cc.isEmpty())
        text += "Cc: " + headerText(mail.cc.join(u", "_s)) + "\r\n";
    text += "Subject: " + headerText(mail.subject)
        + "\r\nMIME-Version: 1.0\r\nContent-Type: text/plain; charset=" + mail.charset.toLatin1()
        + "\r\nContent-Transfer-Encoding: base64\r\n\r\n";
    for (qsizetype i = 0; i < encoded.size(); i += 76)
        text += encoded.mid(i, 76) + "\r\n";
    return text;
}

Result<void> sendMail(const SmtpServer &server, const Mail &mail, const Cancellation &cancellation)
{
    const Result<QByteArray> text = mailText(
        mail, QDateTime::currentDateTime().toString(Qt::RFC2822Date));
    if (!text)
        return text.error();
    QByteArrayView unsent = *text;
    const QByteArray sender = '<' + bareAddress(mail.from) + '>';
    QByteArrayList recipients;
    for (const QString &address : mail.to + mail.cc)
        recipients.append('<' + bareAddress(address) + '>');
    const char *scheme = server.security == SmtpServer::Security::Tls ? "smtps" : "smtp";
    const QByteArray url = QByteArray(scheme) + "://" + server.host.toUtf8() + ':'
        + QByteArray::number(server.port);

    CurlSession session;
    CurlTransfer transfer(session, url, scheme);
    if (server.security == SmtpServer::Security::StartTls)
        transfer.set(CURLOPT_USE_SSL, long(CURLUSESSL_ALL));
    if (!server.user.isEmpty()) {
        transfer.setText(CURLOPT_USERNAME, server.user.toUtf8());
        transfer.setText(CURLOPT_PASSWORD, server.password.toUtf8());
    }
    transfer.setText(CURLOPT_MAIL_FROM, sender);
    transfer.setList(CURLOPT_MAIL_RCPT, recipients);
    transfer.set(CURLOPT_UPLOAD, 1L);
    transfer.set(CURLOPT_READFUNCTION, &readMail);
    transfer.set(CURLOPT_READDATA, &unsent);
    transfer.set(CURLOPT_WRITEFUNCTION, &dropReply);
    transfer.set(CURLOPT_TIMEOUT_MS, long(std::max(0, server.timeoutMillis)));
    if (const Result<void> sent = transfer.perform(cancellation); !sent)
        return Error{sent.error().code, u"The mail was not sent: %1"_s.arg(sent.error().message)};
    return {};
}

} // namespace millrace
