// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the tokens that stand for attachments; see docs/security.md. Reentrant.

#include "engine/base/ids.h"
#include "engine/model/config/property_tree.h"

#include <QByteArray>
#include <QSet>

#include <optional>
#include <vector>

namespace millrace {

struct RenderedText;

/// How each attachment token begins.
inline constexpr QByteArrayView attachmentTokenStart("${ATTACH:");
/// Stands for the DICOM message with its pixel data.
inline constexpr QByteArrayView dicomToken("${DICOMMESSAGE}");

/// A parsed placeholder for an attachment. A local token, `${ATTACH:id}`, refers to the message
/// that contains it; an absolute token also names a channel and a message.
struct AttachmentToken
{
    qsizetype start = 0; ///< Byte offset in the searched text.
    qsizetype size = 0;
    ChannelId channelId; ///< Empty in a local token.
    MessageId messageId = 0;
    QString id; ///< Empty in dicomToken.

    bool isLocal() const { return channelId.isEmpty(); }
    bool isDicom() const { return id.isEmpty(); }
    /// Returns whether the ID has the form of those that the engine generates.
    bool hasGeneratedId() const;
};

/// Returns a token that remains valid in other messages and channels.
QByteArray absoluteAttachmentToken(const ChannelId &channelId, MessageId messageId,
                                   const QString &id);
/// Returns the first well-formed `${ATTACH:…}` at or after byte offset `from`, if any.
std::optional<AttachmentToken> findAttachmentToken(const QByteArray &text, qsizetype from = 0);
/// Returns whether `text` contains an attachment token or dicomToken.
bool hasAttachmentTokens(const QByteArray &text);
/// Returns the tokens of both kinds, in order.
std::vector<AttachmentToken> tokensIn(const QByteArray &text);

/// Records in an attribute of `setting` which occurrences of dicomToken in `rendered` the template
/// itself wrote.
void markTemplateTokens(PropertyTree &setting, const RenderedText &rendered);
/// Returns what markTemplateTokens() recorded, as indexes into tokensIn(). Returns nothing if there
/// is no record, as in the messages that version 1.0 queued.
std::optional<QSet<qsizetype>> templateTokensOf(const PropertyTree &setting);

} // namespace millrace
