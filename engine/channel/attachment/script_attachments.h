// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/processing_context.h"
#include "engine/script/script_context.h"

namespace millrace {

struct CompiledChannel;

/// Gives a channel's scripts access to stored attachments. Each write is committed at once, so the
/// next call sees it. Methods fail with the store's error. Used only by the thread that runs the
/// script.
class ChannelAttachments final : public ScriptAttachments
{
public:
    /// `pending` holds the commits of `message`, which are awaited before reading. Both are null
    /// for scripts without a message. The arguments must outlive this object.
    ChannelAttachments(const CompiledChannel &parts, const ConnectorMessage *message,
                       PendingCommits *pending)
        : m_parts(parts), m_message(message), m_pending(pending)
    {}

    Result<std::vector<AttachmentInfo>> list(const ChannelId &channelId,
                                             MessageId messageId) override;
    Result<Attachment> read(const ChannelId &channelId, MessageId messageId,
                            const QString &id) override;
    Result<void> store(const ChannelId &channelId, MessageId messageId,
                       Attachment attachment) override;
    Result<QByteArray> reattached(MessageId messageId, const QByteArray &text,
                                  Reattach what) override;

private:
    bool keepsNothingOf(const ChannelId &channelId) const;
    Result<void> waitForAll();
    MessageReader &reader();

    const CompiledChannel &m_parts;
    const ConnectorMessage *const m_message;
    PendingCommits *const m_pending;
    std::unique_ptr<MessageReader> m_reader;
};

} // namespace millrace
