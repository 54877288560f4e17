// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/model/message.h"
#include "engine/store/message_store.h"

#include <QByteArray>
#include <QSet>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace millrace {

struct CompiledChannel;

/// A parsed placeholder for an attachment. A local token, `${ATTACH:id}`, refers to the message
/// that contains it; an absolute token also names a channel and a message.
struct AttachmentToken
{
    qsizetype start = 0; ///< Byte offset in the searched text.
    qsizetype size = 0;
    ChannelId channelId; ///< Empty in a local token.
    MessageId messageId = 0;
    QString id;

    bool isLocal() const { return channelId.isEmpty(); }
};

/// Returns a token that remains valid in other messages and channels.
QByteArray absoluteAttachmentToken(const ChannelId &channelId, MessageId messageId,
                                   const QString &id);
/// Returns the first well-formed token at or after byte offset `from`, if any.
std::optional<AttachmentToken> findAttachmentToken(const QByteArray &text, qsizetype from = 0);

/// Returns whether `text` contains an attachment token or `${DICOMMESSAGE}`.
bool hasAttachmentTokens(const QByteArray &text);

/// Replaces attachment tokens in the outgoing content of one message. Opens its own database
/// connection on first use, so it must stay on the thread that created it. The constructor's
/// arguments must outlive it.
class Reattacher
{
public:
    Reattacher(const CompiledChannel &parts, MessageId messageId)
        : m_parts(parts), m_messageId(messageId)
    {}
    /// Also replaces `${DICOMMESSAGE}` with the Base64 DICOM file assembled from `message` and its
    /// attachments.
    Reattacher(const CompiledChannel &parts, const ConnectorMessage &message)
        : m_parts(parts), m_messageId(message.messageId), m_message(&message)
    {}

    /// What becomes of the token of a streamed attachment.
    enum class Streamed { Base64, Token };

    /// Returns `text` with its tokens replaced. A token is removed if the channel stores no
    /// attachments, or if its ID is unknown and not a UUID. Fails with Io, with Corrupt if an
    /// attachment is damaged or lost, with Invalid for malformed DICOM data, or like
    /// loadIntoMemory().
    Result<QByteArray> replaceTokens(const QByteArray &text, Reattach what,
                                     Streamed streamed = Streamed::Base64);
    /// Splits `text` at the tokens that replaceTokens() has left; see
    /// OutgoingMessage::splitAtAttachments.
    std::vector<Attachment> split(const QByteArray &text) const;

private:
    Result<QByteArray> replaceAttachments(const QByteArray &text, Reattach what, Streamed streamed);
    Result<QByteArray> replacement(const AttachmentToken &token, Reattach what, Streamed streamed);
    Result<QByteArray> wholeDicom();
    MessageReader &reader();

    const CompiledChannel &m_parts;
    const MessageId m_messageId;
    const ConnectorMessage *m_message = nullptr;
    std::unique_ptr<MessageReader> m_reader;
    QSet<QByteArray> m_loaded; ///< The absolute tokens of the attachments that have been read.
    std::map<QByteArray, Attachment> m_streamed; ///< By the token that was left.
};

/// Prepares a stored message for reprocessing by expanding the local tokens in `raw`, so that the
/// attachment handler can extract them again. Returns the attachments that no token refers to and
/// the streamed ones, whose tokens stay. Fails with the store's error.
Result<std::vector<Attachment>> restoreAttachments(const CompiledChannel &parts,
                                                   MessageId messageId, QByteArray &raw);

} // namespace millrace
