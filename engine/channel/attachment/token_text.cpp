// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/token_text.h"

#include "engine/channel/spi/streamed_attachments.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr qsizetype longestToken = 600; // Each of the two IDs has at most 255 characters.

// Parses the text between "${ATTACH:" and "}".
bool readToken(const QByteArray &inside, AttachmentToken &token)
{
    const QList<QByteArray> parts = inside.split(':');
    if (parts.size() != 1 && parts.size() != 3)
        return false;
    for (const QByteArray &part : parts) {
        if (part.isEmpty() || part.contains('$') || part.contains('{') || part.contains(' '))
            return false;
    }
    token.id = QString::fromUtf8(parts.last());
    if (parts.size() == 1)
        return true;
    bool isNumber = false;
    token.channelId = QString::fromUtf8(parts[0]);
    token.messageId = parts[1].toLongLong(&isNumber);
    return isNumber;
}

// Moves one byte, or the meaning of one escape sequence, from the start of `rest` to `decoded`.
void decodeNext(QByteArrayView &rest, QByteArray &decoded)
{
    const auto takeCode = [&](qsizetype from, qsizetype to, qsizetype size, int base) {
        const uint code = from < to && size <= rest.size()
            ? rest.sliced(from, to - from).toUInt(nullptr, base)
            : 0;
        if (code == 0 || code > 0x7f)
            return false;
        decoded += char(code);
        rest = rest.sliced(size);
        return true;
    };
    const QByteArrayView window = rest.first(std::min(rest.size(), 2 * longestToken));
    if (rest.startsWith("&#")) {
        const qsizetype end = window.indexOf(';');
        const bool isHex = rest.startsWith("&#x");
        if (takeCode(isHex ? 3 : 2, end, end + 1, isHex ? 16 : 10))
            return;
    } else if (rest.startsWith("\\X")) {
        if (const qsizetype end = window.indexOf('\\', 2); end > 3) {
            decoded += QByteArray::fromHex(rest.sliced(2, end - 2).toByteArray());
            rest = rest.sliced(end + 1);
            return;
        }
    } else if ((rest.startsWith("\\u") && takeCode(2, 6, 6, 16))
               || (rest.startsWith('%') && takeCode(1, 3, 3, 16))) {
        return;
    }
    decoded += rest.front();
    rest = rest.sliced(1);
}

// Decodes the start of `rest` for as long as it may be one token.
void decodeCandidate(QByteArrayView rest, QByteArray &decoded)
{
    decoded.resize(0);
    decodeNext(rest, decoded);
    if (!decoded.contains('$'))
        return;
    while (!rest.isEmpty() && decoded.size() <= attachmentTokenStart.size() + longestToken) {
        const qsizetype known = decoded.size();
        decodeNext(rest, decoded);
        // The next '$' is a candidate of its own. Stopping there keeps the search linear.
        if (decoded.endsWith('}') || decoded.indexOf('$', known) >= 0)
            return;
    }
}

} // namespace

QString AttachmentToken::text() const
{
    if (isDicom())
        return QString::fromUtf8(dicomToken);
    return QString::fromUtf8(isLocal() ? localAttachmentToken(id)
                                       : absoluteAttachmentToken(channelId, messageId, id));
}

QByteArray localAttachmentToken(const QString &id)
{
    return attachmentTokenStart.toByteArray() + id.toUtf8() + '}';
}

QByteArray absoluteAttachmentToken(const ChannelId &channelId, MessageId messageId,
                                   const QString &id)
{
    return attachmentTokenStart.toByteArray() + channelId.toUtf8() + ':'
        + QByteArray::number(messageId) + ':' + id.toUtf8() + '}';
}

std::optional<AttachmentToken> findAttachmentToken(const QByteArray &text, qsizetype from)
{
    for (qsizetype start = text.indexOf(attachmentTokenStart, from); start >= 0;
         start = text.indexOf(attachmentTokenStart, start + 1)) {
        const qsizetype inside = start + attachmentTokenStart.size();
        const qsizetype size = QByteArrayView(text)
                                   .sliced(inside, std::min(longestToken, text.size() - inside))
                                   .indexOf('}');
        AttachmentToken token{start, attachmentTokenStart.size() + size + 1, {}, 0, {}};
        if (size > 0 && readToken(text.mid(inside, size), token))
            return token;
    }
    return std::nullopt;
}

bool hasAttachmentTokens(const QByteArray &text)
{
    return text.contains(dicomToken) || findAttachmentToken(text).has_value();
}

std::vector<AttachmentToken> tokensIn(const QByteArray &text)
{
    std::vector<AttachmentToken> tokens;
    if (!text.contains('$'))
        return tokens;
    for (auto token = findAttachmentToken(text); token;
         token = findAttachmentToken(text, token->start + token->size))
        tokens.push_back(*token);
    for (qsizetype at = text.indexOf(dicomToken); at >= 0; at = text.indexOf(dicomToken, at + 1))
        tokens.push_back({at, dicomToken.size(), {}, 0, {}});
    std::ranges::sort(tokens, {}, &AttachmentToken::start);
    return tokens;
}

QSet<QString> possibleTokensIn(const QByteArray &text)
{
    QSet<QString> found;
    const auto addTokensIn = [&found](const QByteArray &part) {
        for (const AttachmentToken &token : tokensIn(part))
            found.insert(token.text());
    };
    addTokensIn(text);
    QByteArray decoded;
    for (const char first : {'$', '&', '\\', '%'}) {
        for (qsizetype at = text.indexOf(first); at >= 0; at = text.indexOf(first, at + 1)) {
            decodeCandidate(QByteArrayView(text).sliced(at), decoded);
            addTokensIn(decoded);
        }
    }
    return found;
}

} // namespace millrace
