// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/mail.h"

#include "engine/base/literals.h"
#include "engine/net/http_client.h"

#include <QRegularExpression>
#include <QUrl>
#include <QUuid>

#include <algorithm>

namespace millrace {

namespace {

// Readers would decode text that looks like an encoded word.
bool needsEncodedWords(const QByteArray &text)
{
    constexpr qsizetype longestPlainText = 900;
    return text.size() > longestPlainText || text.contains("=?")
        || std::ranges::any_of(text, [](uchar c) { return c < ' ' || c > '~'; });
}

// RFC 2047: words of at most 75 characters, none of which ends within a UTF-8 sequence.
QByteArray mailHeaderText(const QByteArray &text)
{
    if (!needsEncodedWords(text))
        return text;
    QByteArrayList words(1);
    for (const char c : text) {
        if (words.last().size() > 40 && (uchar(c) & 0xc0) != 0x80)
            words.append(QByteArray());
        words.last() += c;
    }
    for (QByteArray &word : words)
        word = "=?UTF-8?B?" + word.toBase64() + "?=";
    return words.join(' ');
}

QByteArray mailDisplayName(QString name)
{
    static const QRegularExpression escaped(uR"(\\(.))"_s);
    static const QRegularExpression special(u"[^A-Za-z0-9 _-]"_s);
    if (name.size() > 1 && name.startsWith(u'"') && name.endsWith(u'"'))
        name = name.sliced(1, name.size() - 2).replace(escaped, u"\\1"_s);
    const QByteArray text = name.toUtf8();
    return name.contains(special) && !needsEncodedWords(text) ? mimeQuoted(text)
                                                              : mailHeaderText(text);
}

QStringList splitMailAddresses(const QString &list)
{
    QStringList entries{QString()};
    bool isQuoted = false;
    bool isEscaped = false;
    bool isInComment = false;
    for (const QChar c : list) {
        isQuoted ^= c == u'"' && !isEscaped;
        isEscaped = c == u'\\' && !isEscaped;
        isInComment = !isQuoted && (isInComment ? c != u')' : c == u'(');
        if (c == u',' && !isQuoted && !isInComment)
            entries.append(QString());
        else
            entries.last() += c;
    }
    entries.removeIf([](const QString &entry) { return entry.trimmed().isEmpty(); });
    return entries;
}

struct MailAddresses
{
    QByteArrayList paths; // For the envelope.
    QByteArrayList mailboxes; // For the header.
};

Result<MailAddresses> parseMailAddresses(const QByteArray &field, const QString &list)
{
    static const QRegularExpression named(
        uR"re(^((?:"(?:[^"\\\r\n]|\\.)*+"|[^"<>;\r\n])*+)<([^<>]*)>\z)re"_s);
    static const QRegularExpression bare(
        uR"(^([\w.!#$%&'*+/=?^`{|}~-]+)@([\pL\pM\pN._-]+|\[[\w.:]+\])\z)"_s);
    static const QRegularExpression commented(uR"(^([^()]*[^()\s])\s*\(([^()]*)\)\z)"_s);
    MailAddresses addresses;
    for (QString entry : splitMailAddresses(list)) {
        // RFC 5322, section 3.4: a comment after the address is the older way to give a name.
        if (const auto old = commented.match(entry.trimmed()); old.hasMatch()) {
            entry = old.captured(1).endsWith(u'>')
                ? old.captured(1)
                : u"%1 <%2>"_s.arg(old.captured(2), old.captured(1));
        }
        const QRegularExpressionMatch parts = named.match(entry.trimmed());
        const QRegularExpressionMatch match = bare.match(
            (parts.hasMatch() ? parts.captured(2) : entry).trimmed());
        const QString host = match.captured(2);
        const QByteArray domain = host.startsWith(u'[') ? host.toLatin1() : QUrl::toAce(host);
        if (domain.isEmpty()) {
            return Error{ErrorCode::Invalid,
                         u"address %1 of %2 is not valid; write user@host or Name <user@host>, and "
                         "separate addresses with commas"_s.arg(addresses.paths.size() + 1)
                             .arg(QString::fromLatin1(field))};
        }
        const QByteArray address = match.captured(1).toLatin1() + '@' + domain;
        const QByteArray path = '<' + address + '>';
        const QByteArray name = mailDisplayName(parts.captured(1).trimmed());
        addresses.paths.append(path);
        addresses.mailboxes.append(name.isEmpty() ? address : QByteArray(name + ' ' + path));
    }
    return addresses;
}

// Sets the envelope, and returns the address headers. Takes those out of `custom`.
Result<MimeHeaders> addressMail(const Mail &mail, MimeHeaders &custom, ComposedMail &composed)
{
    ASSIGN_OR_RETURN(const MailAddresses from, parseMailAddresses("From", mail.from));
    if (from.paths.size() != 1)
        return Error{ErrorCode::Invalid, u"From must have exactly one address"_s};

    composed.sender = from.paths.first();
    MimeHeaders headers;
    headers.emplace_back("From", from.mailboxes.first());
    std::pair<QByteArray, QString> fields[] = {
        {"Reply-To", mail.replyTo}, {"To", mail.to}, {"Cc", mail.cc}, {"Bcc", mail.bcc}};
    for (auto &[field, list] : fields) {
        for (const auto &[name, value] : custom) {
            if (name.compare(field, Qt::CaseInsensitive) == 0)
                list += u","_s + QString::fromUtf8(value);
        }
        removeHeader(custom, field);
        ASSIGN_OR_RETURN(const MailAddresses addresses, parseMailAddresses(field, list));
        if (field != "Reply-To")
            composed.recipients += addresses.paths;
        if (field != "Bcc" && !addresses.paths.isEmpty())
            headers.emplace_back(field, addresses.mailboxes.join(QByteArray(", ")));
    }

    if (composed.recipients.isEmpty())
        return Error{ErrorCode::Invalid, u"the mail has no recipient"_s};
    return headers;
}

MimePart encodedMailPart(const MailPart &part)
{
    MimePart encoded{{}, part.content};
    encoded.headers.emplace_back("Content-Type", part.contentType);
    encoded.headers.emplace_back("Content-Transfer-Encoding", "base64");
    return encoded;
}

Result<MimePart> mailContent(const Mail &mail)
{
    std::vector<MimePart> parts{encodedMailPart(mail.body)};
    if (mail.attachments.empty())
        return parts.front();
    for (const MailPart &attachment : mail.attachments) {
        const QByteArray name = attachment.fileName.toUtf8();
        QByteArray disposition = "attachment; filename";
        if (needsEncodedWords(name))
            disposition += "*=UTF-8''" + name.toPercentEncoding(); // RFC 2231
        else
            disposition += '=' + mimeQuoted(name);
        parts.push_back(encodedMailPart(attachment));
        parts.back().headers.emplace_back("Content-Disposition", disposition);
    }
    const QByteArray boundary = newMimeBoundary();
    ASSIGN_OR_RETURN(const QByteArray body, writeMultipart(parts, boundary));
    MimePart content{{}, body};
    content.headers.emplace_back("Content-Type", "multipart/mixed; boundary=" + boundary);
    return content;
}

} // namespace

Result<ComposedMail> composeMail(const Mail &mail, const QDateTime &date)
{
    ComposedMail composed;
    MimeHeaders custom = mail.headers;
    if (hasHeader(custom, "Content-Type") || hasHeader(custom, "Content-Transfer-Encoding")) {
        return Error{ErrorCode::Invalid,
                     u"the headers Content-Type and Content-Transfer-Encoding cannot be set"_s};
    }
    ASSIGN_OR_RETURN(MimeHeaders headers, addressMail(mail, custom, composed));
    headers.emplace_back("Date", date.toString(Qt::RFC2822Date).toLatin1());
    headers.emplace_back("Message-ID",
                         '<' + QUuid::createUuid().toByteArray(QUuid::WithoutBraces)
                             + composed.sender.sliced(composed.sender.indexOf('@')));
    headers.emplace_back("MIME-Version", "1.0");
    // A subject often quotes an error text of several lines.
    static const QRegularExpression lineBreaks(uR"([\x00-\x08\x0a-\x1f]+)"_s);
    if (!hasHeader(custom, "Subject"))
        custom.emplace_back("Subject", QString(mail.subject).replace(lineBreaks, u" "_s).toUtf8());
    std::erase_if(headers, [&custom](const auto &each) { return hasHeader(custom, each.first); });
    for (const auto &[name, value] : custom) {
        const QByteArray line = value.trimmed();
        if (line.contains('\r') || line.contains('\n'))
            return Error{ErrorCode::Invalid, u"a header contains a line break"_s};
        headers.emplace_back(name, mailHeaderText(line));
    }
    composed.messageId = headerValue(headers, "Message-ID");

    ASSIGN_OR_RETURN(MimePart content, mailContent(mail));
    content.headers.insert(content.headers.begin(), headers.begin(), headers.end());
    ASSIGN_OR_RETURN(const QByteArray text, writeMimePart(content));
    composed.text = text;
    return composed;
}

QByteArray withMailLineBreaks(QByteArray utf8)
{
    return utf8.replace("\r\n", "\n").replace('\r', '\n').replace('\n', "\r\n");
}

} // namespace millrace
