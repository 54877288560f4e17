// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"

#include <map>
#include <mutex>

namespace millrace {

/// Keeps the messages of one channel in memory, for a preview. It applies each batch on the thread
/// that submits it, and returns messages exactly as the SQL store does.
///
/// It has what processing a new message needs. It counts nothing and removes no content, and
/// searches, maintenance and recovery fail with Invalid. Thread-safe.
class MemoryMessageStore final : public MessageStore
{
public:
    /// nextMessageId() fails with Exhausted while the store has this many messages.
    static constexpr size_t maxMessages = 1000;

    /// A message with the content of its attachments.
    struct Entry
    {
        Message message;
        std::vector<Attachment> attachments;
    };

    MemoryMessageStore(ChannelId channelId, QString channelName)
        : m_channelId(std::move(channelId)), m_channelName(std::move(channelName))
    {}

    /// Removes all messages and returns them in ascending order, without the `omitted` content.
    /// Their IDs are not used again.
    std::vector<Entry> takeAll(std::span<const ContentType> omitted);
    /// Makes nextMessageId() continue at `id`. The store must be empty.
    void setNextMessageId(MessageId id)
    {
        const std::lock_guard lock(m_mutex);
        m_lastId = id - 1;
    }

    Result<void> openChannel(const ChannelId &channelId,
                             const std::vector<MetaDataColumn> &columns) override;
    Result<void> removeChannel(const ChannelId &channelId) override;
    Result<void> removeAllMessages(const ChannelId &channelId) override;
    Result<RemovalCounts> removeMessages(const MessageRemoval &removal) override;
    Result<qint64> resolveFailures(const UserResolution &resolution) override;
    Result<MessageId> nextMessageId(const ChannelId &channelId) override;
    CommitTicket submit(WriteBatch batch, Durability durability) override;
    Result<void> wait(const CommitTicket &ticket) override;
    ChannelStatistics statistics(const ChannelId &) override { return {}; }
    Result<void> clearStatistics(const ClearStatisticsRequest &clearing) override;
    std::unique_ptr<MessageReader> openReader() override;

private:
    struct Connector
    {
        ConnectorMessage message; ///< Without what is in `contents`.
        std::map<ContentType, Content> contents = {}; ///< Decoded only when they are read.
    };
    struct Stored
    {
        Message message; ///< Without its connector messages and attachments.
        std::map<MetaDataId, Connector> connectors = {};
        std::map<QString, Attachment> attachments = {};
    };
    class Applier;
    class Reader;

    static Message decode(const Stored &stored);
    /// Requires m_mutex. Fails with NotFound.
    Result<Stored *> find(const ChannelId &channelId, MessageId messageId);

    const ChannelId m_channelId;
    const QString m_channelName;
    std::mutex m_mutex; ///< Guards the members below.
    std::map<MessageId, Stored> m_messages;
    MessageId m_lastId = 0;
};

} // namespace millrace
