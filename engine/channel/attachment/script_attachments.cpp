// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/script_attachments.h"

#include "engine/base/literals.h"
#include "engine/channel/attachment/streamed_content.h"
#include "engine/channel/compiled_channel.h"

namespace millrace {

// In Disabled mode every message has ID 1, which may belong to an older, stored message.
bool ChannelAttachments::keepsNothingOf(const ChannelId &channelId) const
{
    return channelId == m_parts.config.id && !m_parts.storage.enabled;
}

Result<void> ChannelAttachments::waitForAll()
{
    return m_pending ? m_pending->waitForAll() : Result<void>();
}

MessageReader &ChannelAttachments::reader()
{
    if (!m_reader)
        m_reader = m_parts.store->openReader();
    return *m_reader;
}

Result<std::vector<AttachmentInfo>> ChannelAttachments::list(const ChannelId &channelId,
                                                             MessageId messageId)
{
    if (keepsNothingOf(channelId))
        return std::vector<AttachmentInfo>();
    if (const auto settled = waitForAll(); !settled)
        return settled.error();
    auto listed = reader().attachments(channelId, messageId);
    if (!listed && listed.error().code == ErrorCode::NotFound)
        return std::vector<AttachmentInfo>();
    return listed;
}

Result<Attachment> ChannelAttachments::read(const ChannelId &channelId, MessageId messageId,
                                            const QString &id)
{
    if (keepsNothingOf(channelId))
        return Error{ErrorCode::NotFound,
                     u"there are no attachments in the storage mode Disabled"_s};
    if (const auto settled = waitForAll(); !settled)
        return settled.error();
    return loadIntoMemory(reader().attachment(channelId, messageId, id), m_parts.budget);
}

Result<void> ChannelAttachments::store(const ChannelId &channelId, MessageId messageId,
                                       Attachment attachment)
{
    const bool isOwn = channelId == m_parts.config.id;
    // Another channel's settings are not known here, and it may require encryption.
    const StorageSettings settings = isOwn ? m_parts.storage
                                           : StorageSettings{.encryption = {.attachments = true}};
    WriteBatch batch(channelId, settings);
    batch.storeAttachment(messageId, std::move(attachment));
    const Durability durability = settings.durable ? Durability::Durable : Durability::Relaxed;
    return m_pending ? m_pending->commitSeparately(std::move(batch), durability)
                     : m_parts.store->commit(std::move(batch), durability);
}

Result<QByteArray> ChannelAttachments::reattached(MessageId messageId, const QByteArray &text,
                                                  Reattach what)
{
    if (const auto settled = waitForAll(); !settled)
        return settled.error();
    ConnectorMessage message = m_message ? *m_message : ConnectorMessage();
    message.messageId = messageId;
    const auto dicom = QByteArrayView(text) == dicomToken ? Reattacher::Dicom::Replace
                                                          : Reattacher::Dicom::Keep;
    return Reattacher(m_parts, message)
        .replaceTokens(text, what, Reattacher::Streamed::Base64, dicom);
}

} // namespace millrace
