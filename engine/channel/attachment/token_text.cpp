// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/token_text.h"

#include "engine/channel/spi/rendered_text.h"
#include "engine/channel/spi/streamed_attachments.h"

#include <QUuid>

#include <algorithm>

namespace millrace {

namespace {

constexpr char templateTokensAttribute[] = "tokens";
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

} // namespace

bool AttachmentToken::hasGeneratedId() const
{
    constexpr qsizetype uuidSize = 36; // The ID of a DICOM fragment has a prefix.
    return !QUuid::fromString(id.right(uuidSize)).isNull();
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

void markTemplateTokens(PropertyTree &setting, const RenderedText &rendered)
{
    if (!rendered.text.contains('$') || !rendered.text.contains(dicomToken))
        return;
    QByteArrayList own;
    auto span = rendered.data.begin();
    qsizetype index = 0;
    for (const AttachmentToken &token : tokensIn(rendered.text)) {
        while (span != rendered.data.end() && span->end <= token.start)
            ++span;
        if (token.isDicom()
            && (span == rendered.data.end() || span->begin >= token.start + token.size))
            own += QByteArray::number(index);
        ++index;
    }
    setting.attributes.emplace_back(templateTokensAttribute,
                                    own.isEmpty() ? QByteArray("none") : own.join(' '));
}

std::optional<QSet<qsizetype>> templateTokensOf(const PropertyTree &setting)
{
    const QByteArray record = setting.attribute(templateTokensAttribute);
    if (record.isEmpty())
        return std::nullopt;
    QSet<qsizetype> indexes;
    for (const QByteArray &index : record.split(' ')) {
        if (index != "none")
            indexes.insert(index.toLongLong());
    }
    return indexes;
}

} // namespace millrace
