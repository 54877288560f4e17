// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/channel/attachment/token_text.h"
#include "engine/channel/spi/streamed_attachments.h"
#include "engine/model/message/message.h"
#include "engine/store/message_store.h"

#include <QByteArray>
#include <QSet>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace millrace {

struct CompiledChannel;

/// Replaces the tokens in the outgoing content of one message. Opens its own database
/// connection on first use, so it must stay on the thread that created it. The constructor's
/// arguments must outlive it.
class Reattacher
{
public:
    /// `storage` has the settings that apply to `message`.
    Reattacher(const CompiledChannel &compiled, const StorageSettings &storage,
               const ConnectorMessage &message)
        : m_compiled(compiled), m_storage(storage), m_message(message)
    {}

    /// What becomes of the token of a streamed attachment.
    enum class Streamed { Base64, Token };
    /// Whether `${DICOMMESSAGE}` becomes the Base64 DICOM file that is assembled from the message
    /// and its attachments.
    enum class Dicom { Replace, Keep };

    /// Returns `text` with its tokens replaced by the rules in docs/security.md. Fails with Io,
    /// with Corrupt if an attachment is damaged or lost, with Invalid for malformed DICOM data, or
    /// like loadIntoMemory().
    Result<QByteArray> replaceTokens(const QByteArray &text, Reattach what,
                                     Streamed streamed = Streamed::Base64,
                                     Dicom dicom = Dicom::Keep);
    /// Like replaceTokens(), for the text of a rendered `setting`. The record of
    /// markTemplateTokens(), if it has one, overrides `dicom`.
    Result<QByteArray> replaceInSetting(const PropertyTree &setting, Reattach what,
                                        Streamed streamed, Dicom dicom);
    /// Splits `text` at the tokens that replaceTokens() has left; see
    /// OutgoingMessage::splitAtAttachments.
    std::vector<Attachment> split(const QByteArray &text) const;
    /// Returns a warning if a token has been left as text.
    const std::optional<Diagnostic> &warning() const { return m_warning; }

private:
    using MessageKey = std::pair<ChannelId, MessageId>;

    MessageKey ownKey() const;
    Result<std::vector<MessageKey>> route();
    Result<bool> isStored(const MessageKey &message, const QString &id);
    Result<std::optional<MessageKey>> findOwner(const AttachmentToken &token);
    /// Returns nothing if the token stays text.
    Result<std::optional<QByteArray>> replacement(const AttachmentToken &token, Reattach what,
                                                  Streamed streamed);
    Result<QByteArray> contentOf(const MessageKey &owner, const QString &id, Streamed streamed);
    Result<QByteArray> wholeDicom(Streamed streamed);
    Result<QByteArray> withStreamedPixelData(const QByteArray &header, const QString &id,
                                             Streamed streamed);
    MessageReader &reader();

    const CompiledChannel &m_compiled;
    const StorageSettings &m_storage;
    const ConnectorMessage &m_message;
    std::optional<Diagnostic> m_warning;
    std::optional<std::vector<MessageKey>> m_route; ///< Collected on first use.
    std::map<MessageKey, QSet<QString>> m_storedIds; ///< Each is listed on first use.
    std::unique_ptr<MessageReader> m_reader;
    QSet<QByteArray> m_loaded; ///< The absolute tokens of the attachments that have been read.
    std::map<QByteArray, Attachment> m_streamed; ///< By the token that was left.
};

/// Prepares a stored message for reprocessing by expanding the local tokens in `raw`, so that the
/// attachment handler can extract them again. Returns the attachments that no token refers to and
/// the streamed ones, whose tokens stay. Fails with the store's error.
Result<std::vector<Attachment>> restoreAttachments(const CompiledChannel &compiled,
                                                   MessageId messageId, const ValueMap &sourceMap,
                                                   QByteArray &raw);

/// Returns whether a destination of `message` outside `replaced` refers to an attachment.
bool isAttachmentNeeded(const Message &message, const std::vector<MetaDataId> &replaced,
                        const QString &attachmentId);

/// Keeps the tokens of a message valid while it is reprocessed in place, which replaces all of its
/// attachments. Such tokens may wait in the queue of a destination that does not run again.
///
/// `attachments` and `raw` are the result of the attachment handler. Each attachment that equals a
/// stored one gets that one's ID, in both. Other stored attachments are added if a destination
/// outside `replaced` (unset means all) refers to them. Fails with the store's error.
Result<void> keepAttachmentIds(const CompiledChannel &compiled, MessageId messageId,
                               const std::optional<std::vector<MetaDataId>> &replaced,
                               std::vector<Attachment> &attachments, QByteArray &raw);

} // namespace millrace
