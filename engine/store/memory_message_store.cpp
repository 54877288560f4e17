// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/memory_message_store.h"

#include "engine/store/message_rows.h"

namespace millrace {

namespace {

Error notInPreview()
{
    return {ErrorCode::Invalid, u"A preview keeps only the messages that it is processing"_s};
}

} // namespace

// Applies the operations of one batch, with the store's mutex locked.
class MemoryMessageStore::Applier
{
public:
    Applier(MemoryMessageStore &store, const ChannelId &channelId)
        : m_store(store), m_channelId(channelId)
    {}

    Result<void> operator()(const WriteBatch::InsertMessage &insert)
    {
        Message &message = m_store.m_messages[insert.messageId].message;
        message.messageId = insert.messageId;
        message.channelId = m_channelId;
        message.receivedDate = insert.receivedDate;
        return {};
    }
    Result<void> operator()(const WriteBatch::StoreBatchPosition &) { return notInPreview(); }
    Result<void> operator()(const WriteBatch::RemoveBatchPosition &) { return notInPreview(); }
    Result<void> operator()(const WriteBatch::StoreQueuePlace &) { return notInPreview(); }
    template<typename Operation>
    Result<void> operator()(const Operation &operation)
    {
        ASSIGN_OR_RETURN(Stored *const stored, m_store.find(m_channelId, operation.messageId));
        if constexpr (requires { operation.metaDataId; })
            change(stored->connectors[operation.metaDataId], operation);
        else if constexpr (std::is_same_v<Operation, WriteBatch::MarkProcessed>)
            stored->message.processed = true;
        else if constexpr (std::is_same_v<Operation, WriteBatch::StoreAttachment>)
            stored->attachments[operation.attachment.id] = operation.attachment;
        else if constexpr (std::is_same_v<Operation, WriteBatch::ReopenMessage>)
            return notInPreview();
        return {};
    }

private:
    void change(Connector &connector, const WriteBatch::InsertConnectorMessage &insert) const
    {
        ConnectorMessage &message = connector.message;
        message.messageId = insert.messageId;
        message.metaDataId = insert.metaDataId;
        message.channelId = m_channelId;
        message.channelName = m_store.m_channelName;
        message.connectorName = insert.connectorName;
        message.status = insert.status;
        message.chainId = insert.chainId;
        message.orderId = insert.orderId;
        message.receivedDate = insert.receivedDate;
    }
    static void change(Connector &connector, const WriteBatch::StoreContent &store)
    {
        connector.contents[store.type] = {store.content, store.dataType};
    }
    static void change(Connector &connector, const WriteBatch::DeleteContent &removal)
    {
        connector.contents.erase(removal.type);
    }
    static void change(Connector &connector, const WriteBatch::StoreMetaData &store)
    {
        ValueMap &values = connector.message.metaData;
        for (auto column = store.columns.begin(); column != store.columns.end(); ++column) {
            if (!column->isNull() || !values.contains(column.key()))
                values.insert(column.key(), *column);
        }
    }
    static void change(Connector &connector, const WriteBatch::UpdateSend &update)
    {
        connector.message.sendAttempts = update.attempts;
        connector.message.sendDate = update.sendDate;
        connector.message.responseDate = update.responseDate;
        connector.message.sendResult = update.result.value_or(SendResult::NotSent);
    }
    static void change(Connector &connector, const WriteBatch::UpdateStatus &update)
    {
        connector.message.status = update.now;
        if (update.send)
            change(connector, *update.send);
    }
    static void change(Connector &connector, const WriteBatch::UpdateUnconfirmedReason &update)
    {
        connector.message.doubt = update.doubt;
        connector.message.routes = update.routes;
    }
    static void change(Connector &, const WriteBatch::UpdateErrorCode &) {} // The errors imply it.
    // Only the SQL store makes this operation.
    static void change(Connector &, const WriteBatch::StoreEncryptedMetaData &) {}

    MemoryMessageStore &m_store;
    const ChannelId &m_channelId;
};

class MemoryMessageStore::Reader final : public MessageReader
{
public:
    explicit Reader(MemoryMessageStore &store) : m_store(store) {}

    Result<Message> load(const ChannelId &channelId, MessageId messageId) override
    {
        const std::lock_guard lock(m_store.m_mutex);
        ASSIGN_OR_RETURN(Stored *const stored, m_store.find(channelId, messageId));
        return decode(*stored);
    }

    // A preview leaves no message in a queue, so only the newest one can be waiting.
    Result<std::vector<ConnectorMessage>> connectorMessages(
        const ConnectorMessageQuery &query) override
    {
        const std::lock_guard lock(m_store.m_mutex);
        const MessageId id = m_store.m_lastId;
        const Result<Stored *> stored = m_store.find(query.channelId, id);
        if (!stored || id <= query.after || id > query.upTo)
            return std::vector<ConnectorMessage>();
        std::vector<ConnectorMessage> found = decode(**stored).connectorMessages;
        std::erase_if(found, [&query](const ConnectorMessage &message) {
            return message.metaDataId != query.metaDataId || message.status != query.status;
        });
        return found;
    }
    Result<QueueExtent> queueExtent(const ChannelId &, MetaDataId, MessageStatus) override
    {
        return QueueExtent();
    }

    Result<std::vector<AttachmentInfo>> attachments(const ChannelId &channelId,
                                                    MessageId messageId) override
    {
        const Result<Message> message = load(channelId, messageId);
        return message ? message->attachments : std::vector<AttachmentInfo>();
    }
    Result<Attachment> attachment(const ChannelId &channelId, MessageId messageId,
                                  const QString &id) override
    {
        const std::lock_guard lock(m_store.m_mutex);
        ASSIGN_OR_RETURN(Stored *const stored, m_store.find(channelId, messageId));
        if (const auto found = stored->attachments.find(id); found != stored->attachments.end())
            return found->second;
        return Error{ErrorCode::NotFound,
                     u"message %1 has no attachment %2"_s.arg(QString::number(messageId), id)};
    }

    using Ids = Result<std::vector<MessageId>>;
    Result<std::vector<Result<Message>>> loadBatch(const ChannelId &, std::span<const MessageId>,
                                                   std::span<const ContentType>, qint64,
                                                   MessageDetails) override
    {
        return notInPreview();
    }
    Result<MessagePage> find(const MessageQuery &) override { return notInPreview(); }
    Ids findIds(const MessageQuery &) override { return notInPreview(); }
    Ids ids(const ChannelId &, MessageId, int) override { return notInPreview(); }
    Result<qint64> count(const ChannelId &) override { return notInPreview(); }
    Result<MessageId> highestId(const ChannelId &) override { return notInPreview(); }
    Ids removableIds(const MessageRemoval &, MessageId, MessageId) override
    {
        return notInPreview();
    }
    Result<std::optional<IdRange>> idsReceived(const ChannelId &, std::optional<Timestamp>,
                                               std::optional<Timestamp>) override
    {
        return notInPreview();
    }
    Ids unfinishedIds(const ChannelId &, MessageId, MessageId, int) override
    {
        return notInPreview();
    }
    Ids pendingIds(const ChannelId &, MessageId, MessageId, int) override { return notInPreview(); }
    Result<std::set<MessageId>> idsWithValues(const ChannelId &channelId, const QString &,
                                              std::span<const Value>, MessageId since) override
    {
        ASSIGN_OR_RETURN(const auto all, ids(channelId, since, std::numeric_limits<int>::max()));
        return std::set(all.begin(), all.end());
    }
    Result<std::optional<BatchPosition>> batchPosition(const ChannelId &, const QString &) override
    {
        return notInPreview();
    }

private:
    MemoryMessageStore &m_store;
};

Message MemoryMessageStore::decode(const Stored &stored)
{
    Message message = stored.message;
    for (const auto &[id, connector] : stored.connectors) {
        ConnectorMessage &row = message.connectorMessages.emplace_back(connector.message);
        for (const auto &[type, content] : connector.contents) {
            if (const auto done = assignContent(row, type, content.data, content.dataType); !done)
                row.damage = damageText(done.error());
        }
    }
    shareSourceContent(message);
    for (const auto &[id, attachment] : stored.attachments) {
        const std::optional<Blob> &streamed = attachment.streamed;
        message.attachments.push_back({id, attachment.type,
                                       streamed ? streamed->size() : attachment.content.size(),
                                       streamed.has_value()});
    }
    return message;
}

Result<MemoryMessageStore::Stored *> MemoryMessageStore::find(const ChannelId &channelId,
                                                              MessageId messageId)
{
    const auto found = m_messages.find(messageId);
    if (channelId != m_channelId || found == m_messages.end())
        return Error{ErrorCode::NotFound, notInPreview().message};
    return &found->second;
}

std::vector<MemoryMessageStore::Entry> MemoryMessageStore::takeAll(
    std::span<const ContentType> omitted)
{
    const std::lock_guard lock(m_mutex);
    std::vector<Entry> entries;
    for (auto &[messageId, stored] : std::exchange(m_messages, {})) {
        for (auto &[id, connector] : stored.connectors) {
            for (const ContentType type : omitted)
                connector.contents.erase(type);
        }
        Entry &entry = entries.emplace_back(Entry{decode(stored), {}});
        for (auto &[id, attachment] : stored.attachments)
            entry.attachments.push_back(std::move(attachment));
    }
    return entries;
}

Result<void> MemoryMessageStore::openChannel(const ChannelId &channelId,
                                             const std::vector<MetaDataColumn> &)
{
    return channelId == m_channelId ? Result<void>() : notInPreview();
}

Result<void> MemoryMessageStore::removeChannel(const ChannelId &)
{
    return notInPreview();
}

Result<void> MemoryMessageStore::removeAllMessages(const ChannelId &)
{
    return notInPreview();
}

Result<RemovalCounts> MemoryMessageStore::removeMessages(const MessageRemoval &)
{
    return notInPreview();
}

Result<void> MemoryMessageStore::clearStatistics(const ClearStatisticsRequest &)
{
    return notInPreview();
}

Result<qint64> MemoryMessageStore::resolveFailures(const UserResolution &)
{
    return notInPreview();
}

Result<MessageId> MemoryMessageStore::nextMessageId(const ChannelId &)
{
    const std::lock_guard lock(m_mutex);
    if (m_messages.size() >= maxMessages) {
        return Error{ErrorCode::Exhausted,
                     u"A preview ends after %1 messages of a batch"_s.arg(maxMessages)};
    }
    return ++m_lastId;
}

CommitTicket MemoryMessageStore::submit(WriteBatch batch, Durability)
{
    {
        const std::lock_guard lock(m_mutex);
        Applier applier(*this, batch.channelId());
        for (const WriteBatch::Operation &operation : batch.operations()) {
            if (const Result<void> applied = std::visit(applier, operation); !applied)
                return CommitTicket(applied.error());
        }
    }
    for (const auto &callback : batch.callbacks())
        callback();
    return {};
}

// Only a failure has a valid ticket.
Result<void> MemoryMessageStore::wait(const CommitTicket &ticket)
{
    return ticket.isValid() ? ticket.wait() : Result<void>();
}

std::unique_ptr<MessageReader> MemoryMessageStore::openReader()
{
    return std::make_unique<Reader>(*this);
}

} // namespace millrace
