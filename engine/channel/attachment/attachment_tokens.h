// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/channel/attachment/token_trust.h"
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

/// Replaces the genuine tokens in the outgoing content of one message. Opens its own database
/// connection on first use, so it must stay on the thread that created it. The constructor's
/// arguments must outlive it.
class Reattacher
{
public:
    /// Whether `${DICOMMESSAGE}` becomes the Base64 DICOM file that is assembled from the message
    /// and its attachments.
    enum class Dicom { Replace, Keep };

    Reattacher(const CompiledChannel &parts, const ConnectorMessage &message,
               Dicom dicom = Dicom::Replace)
        : m_parts(parts), m_message(message), m_dicom(dicom), m_trust(parts, message)
    {}

    /// What becomes of the token of a streamed attachment.
    enum class Streamed { Base64, Token };

    /// Returns `text` with its genuine tokens replaced. One is removed if the channel stores no
    /// attachments, or if its ID is unknown and not a UUID. Fails with Io, with Corrupt if an
    /// attachment is damaged or lost, with Invalid for malformed DICOM data, or like
    /// loadIntoMemory().
    Result<QByteArray> replaceTokens(const QByteArray &text, Reattach what,
                                     Streamed streamed = Streamed::Base64);
    /// Like replaceTokens(), for the text of a rendered `setting`. `byTemplate` is what its
    /// template spells.
    Result<QByteArray> replaceInSetting(const PropertyTree &setting, SpelledTokens byTemplate,
                                        Reattach what, Streamed streamed);
    /// Implements OutgoingMessage::vouchForTokens.
    void vouchFor(RawMessage &routed) { m_trust.vouchFor(routed, m_madeAbsolute); }
    /// Splits `text` at the tokens that replaceTokens() has left; see
    /// OutgoingMessage::splitAtAttachments.
    std::vector<Attachment> split(const QByteArray &text) const;
    /// Returns whether a token was left as text although no peer is known to have sent it.
    bool hasLeftUnknownToken() const;

private:
    Result<bool> namesOwnAttachment(const AttachmentToken &token);
    Result<QByteArray> replacement(const AttachmentToken &token, Reattach what, Streamed streamed);
    Result<QByteArray> wholeDicom();
    MessageReader &reader();

    const CompiledChannel &m_parts;
    const ConnectorMessage &m_message;
    const Dicom m_dicom;
    TokenTrust m_trust;
    std::optional<std::vector<AttachmentInfo>> m_own; ///< Listed on first use.
    QSet<QString> m_madeAbsolute; ///< The tokens that were written in place of content.
    QSet<QString> m_distrusted; ///< The tokens that were left as text.
    std::unique_ptr<MessageReader> m_reader;
    QSet<QByteArray> m_loaded; ///< The absolute tokens of the attachments that have been read.
    std::map<QByteArray, Attachment> m_streamed; ///< By the token that was left.
};

/// Prepares a stored message for reprocessing by expanding the local tokens in `raw`, so that the
/// attachment handler can extract them again. Returns the attachments that no token refers to and
/// the streamed ones, whose tokens stay. Fails with the store's error.
Result<std::vector<Attachment>> restoreAttachments(const CompiledChannel &parts,
                                                   MessageId messageId, const ValueMap &sourceMap,
                                                   QByteArray &raw);

} // namespace millrace
