// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/attachment/script_attachments.h"

#include "engine/base/literals.h"
#include "engine/channel/attachment/streamed_content.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/faults/store_outage.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/model/message/run_record.h"
#include "engine/store/outcomes/message_relatives.h"

namespace millrace {

namespace {

// While a repair replaces attachments, others see the old ones until the source has made the new.
Result<QStringList> readHiddenIds(MessageReader &reader, const ChannelId &channelId, MessageId id)
{
    ASSIGN_OR_RETURN(const Message message, Relatives::loadRunRecords(reader, channelId, id));
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    if (!source || runOf(*source).replacedAttachments.isEmpty())
        return QStringList();

    QStringList added;
    for (const ConnectorMessage &row : message.connectorMessages)
        added += runOf(row).addedAttachments;
    const QStringList &replaced = runOf(*source).replacedAttachments;
    const bool areNewOnesReady = source->status == MessageStatus::Transformed
        || (source->status == MessageStatus::Received
            && !runOf(*source).addedAttachments.isEmpty());
    QStringList hidden = areNewOnesReady ? replaced : runOf(*source).addedAttachments;
    hidden.removeIf(
        [&](const QString &each) { return added.contains(each) && replaced.contains(each); });
    return hidden;
}

} // namespace

// In Disabled mode every message has ID 1, which may belong to an older, stored message.
bool ChannelAttachments::keepsNothingOf(const ChannelId &channelId) const
{
    return channelId == m_compiled.config.id && !m_storage.enabled;
}

bool ChannelAttachments::isOwnMessage(const ChannelId &channelId, MessageId messageId) const
{
    return m_message && channelId == m_compiled.config.id && messageId == m_message->messageId;
}

// A Mapper would catch the error of an outage, and the message would go on without its attachment.
template<typename Read>
auto ChannelAttachments::readStore(const Read &access) -> decltype(access())
{
    if (!m_pending)
        return access();
    const Result<void> settled = m_pending->waitForAll();
    auto result = settled ? m_compiled.storeOutage->outlast(m_halted, access)
                          : decltype(access())(settled.error());
    if (result || result.error().code == ErrorCode::NotFound)
        return result;
    if (m_halted.stop_requested()) { // The halt ends this wait before it reaches the script.
        m_compiled.scripts->requestStop();
        Budget::check();
    }
    warn(diagnostic("unreadable-attachment"_code));
    return result;
}

void ChannelAttachments::warn(const std::optional<Diagnostic> &warning)
{
    if (m_message && warning)
        m_message->addWarning(scriptWarning(*warning));
}

MessageReader &ChannelAttachments::reader()
{
    if (!m_reader)
        m_reader = m_compiled.store->openReader();
    return *m_reader;
}

Result<std::vector<AttachmentInfo>> ChannelAttachments::list(const ChannelId &channelId,
                                                             MessageId messageId)
{
    if (keepsNothingOf(channelId))
        return std::vector<AttachmentInfo>();
    auto listed = readStore([&] { return reader().attachments(channelId, messageId); });
    if (!listed && listed.error().code == ErrorCode::NotFound)
        return std::vector<AttachmentInfo>();
    if (!listed || listed->empty())
        return listed;

    // The record of a queued message may be older than the last repair.
    QStringList hidden;
    if (isOwnMessage(channelId, messageId) && m_message->status != MessageStatus::Queued) {
        hidden = runOf(*m_message).replacedAttachments;
    } else if (listed->size() > 1 && m_compiled.execution == Execution::Deployed) {
        ASSIGN_OR_RETURN(hidden,
                         readStore([&] { return readHiddenIds(reader(), channelId, messageId); }));
    }
    std::erase_if(*listed,
                  [&hidden](const AttachmentInfo &each) { return hidden.contains(each.id); });
    return listed;
}

Result<Attachment> ChannelAttachments::read(const ChannelId &channelId, MessageId messageId,
                                            const QString &id)
{
    if (keepsNothingOf(channelId))
        return Error{ErrorCode::NotFound,
                     u"there are no attachments in the storage mode Disabled"_s};
    return readStore([&] {
        return loadIntoMemory(reader().attachment(channelId, messageId, id), m_compiled.budget);
    });
}

Result<void> ChannelAttachments::store(const ChannelId &channelId, MessageId messageId,
                                       Attachment attachment)
{
    const bool isOwn = channelId == m_compiled.config.id;
    // Another channel's settings are not known here, and it may require encryption.
    const StorageSettings settings = isOwn ? m_storage
                                           : StorageSettings{.encryption = {.attachments = true}};
    WriteBatch batch(channelId, settings);
    if (isOwnMessage(channelId, messageId) && settings.storeAttachments) {
        // A repair removes what a script has added, but not what it has only updated.
        ASSIGN_OR_RETURN(const auto known, list(channelId, messageId));
        if (std::ranges::count(known, attachment.id, &AttachmentInfo::id) == 0) {
            RunRecord &run = editRun(*m_message);
            run.addedAttachments += attachment.id;
            run.replacedAttachments.removeAll(attachment.id);
            batch.storeRun(*m_message);
        }
    }
    batch.storeAttachment(messageId, std::move(attachment));
    const Durability durability = settings.durable ? Durability::Durable : Durability::Relaxed;
    return m_pending ? m_pending->commitSeparately(std::move(batch), durability)
                     : m_compiled.store->commit(std::move(batch), durability);
}

Result<QByteArray> ChannelAttachments::reattached(MessageId messageId, const QByteArray &text,
                                                  Reattach what)
{
    ConnectorMessage message = m_message ? *m_message : ConnectorMessage();
    message.messageId = messageId;
    const auto dicom = QByteArrayView(text) == dicomToken ? Reattacher::Dicom::Replace
                                                          : Reattacher::Dicom::Keep;
    Reattacher reattacher(m_compiled, m_storage, message);
    const Result<QByteArray> replaced = readStore(
        [&] { return reattacher.replaceTokens(text, what, Reattacher::Streamed::Base64, dicom); });
    warn(reattacher.warning());
    return replaced;
}

} // namespace millrace
