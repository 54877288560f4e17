// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/reader_pool.h"
#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"

namespace millrace {

class Journal;
class Spool;

/// Implements MessageReader on read-only connections. Searches and counts, which can take long, use
/// one that it opens on first use and replaces if it is lost. Any other call borrows one, so that a
/// queue's reader holds none. No transaction outlasts a call, so the write-ahead log can shrink.
///
/// Calls fail with NotFound if the channel has no tables, and with Io, Busy or Corrupt on database
/// errors. Use it from a single thread.
class SqlMessageReader final : public MessageReader
{
public:
    /// Returns true only if a channel is known never to have had a message.
    using IsUnused = std::function<bool(const ChannelId &)>;

    /// `database` is a path or URI, as for SqlConnection::open(). The references, and `journal`,
    /// which may be null, must outlive the reader.
    SqlMessageReader(QString database, ContentCodec codec, const Spool &spool,
                     SkippedMessages &skipped, Journal *journal, ReaderPool &pool,
                     IsUnused isUnused)
        : m_database(std::move(database)), m_codec(std::move(codec)), m_spool(spool),
          m_skipped(skipped), m_journal(journal), m_pool(pool), m_isUnused(std::move(isUnused))
    {}

    Result<std::vector<MessageId>> removableIds(const MessageRemoval &removal, MessageId after,
                                                MessageId upTo) override;
    Result<Message> load(const ChannelId &channelId, MessageId messageId) override;
    Result<std::vector<Result<Message>>> loadBatch(const ChannelId &channelId,
                                                   std::span<const MessageId> messageIds,
                                                   std::span<const ContentType> omitted,
                                                   qint64 maxBytes,
                                                   MessageDetails details) override;
    Result<std::set<MessageId>> idsWithRelatives(const ChannelId &channelId,
                                                 std::span<const MessageId> messageIds) override;
    Result<std::vector<MessageId>> ids(const ChannelId &channelId, MessageId since,
                                       int limit) override;
    Result<MessagesByChannel> routedFailures(const ChannelId &channelId,
                                             std::span<const MessageId> messageIds,
                                             const std::vector<MetaDataId> &connectors) override;
    Result<std::vector<ChannelId>> routingTargets(const ChannelId &sender) override;
    Result<qint64> count(const ChannelId &channelId) override;
    Result<MessageId> highestId(const ChannelId &channelId) override;
    Result<MessagePage> find(const MessageQuery &query) override;
    Result<std::vector<MessageId>> findIds(const MessageQuery &query) override;
    Result<std::vector<SearchGap>> searchGaps(const MessageQuery &query) override;
    Result<std::vector<ImportedMessage>> importedMessages(const ChannelId &channelId) override;
    Result<std::optional<IdRange>> idsReceived(const ChannelId &channelId,
                                               std::optional<Timestamp> from,
                                               std::optional<Timestamp> before) override;
    Result<std::vector<ConnectorMessage>> connectorMessages(
        const ConnectorMessageQuery &query) override;
    Result<QueueExtent> queueExtent(const ChannelId &channelId, MetaDataId metaDataId,
                                    MessageStatus status) override;
    Result<QueuedIds> queuedIds(const ChannelId &channelId) override;
    Result<QStringList> namesInQueue(const ChannelId &channelId, MetaDataId metaDataId) override;
    Result<std::vector<MessageId>> unfinishedIds(const ChannelId &channelId, MessageId after,
                                                 MessageId upTo, int limit) override;
    Result<std::vector<MessageId>> pendingIds(const ChannelId &channelId, MessageId after,
                                              MessageId upTo, int limit) override;
    Result<std::set<MessageId>> idsWithValues(const ChannelId &channelId, const QString &column,
                                              std::span<const Value> values,
                                              MessageId since) override;
    Result<std::optional<BatchPosition>> batchPosition(const ChannelId &channelId,
                                                       const QString &inputId) override;
    Result<std::vector<AttachmentInfo>> attachments(const ChannelId &channelId,
                                                    MessageId messageId) override;
    Result<Attachment> attachment(const ChannelId &channelId, MessageId messageId,
                                  const QString &id) override;

private:
    // If the journal cannot be applied, the user must still be able to find messages to delete.
    enum class Recent { Required, Optional };
    struct Rows : ChannelRows
    {
        std::optional<ReaderPool::Lease> lease;
    };
    Result<Rows> rowsOf(const ChannelId &channelId, Recent recent = Recent::Required);
    template<typename Read>
    auto readRows(const ChannelId &channelId, Recent recent, const Read &read);
    Result<ChannelRows> rowsOn(SqlConnection &connection, const ChannelId &channelId);
    Result<void> connect();

    const QString m_database;
    const ContentCodec m_codec;
    const Spool &m_spool;
    SkippedMessages &m_skipped;
    Journal *const m_journal;
    ReaderPool &m_pool;
    // Spares a new channel its first reads. After each new table, SQLite parses the whole schema
    // again.
    const IsUnused m_isUnused;
    std::unique_ptr<SqlConnection> m_connection;
    std::optional<QString> m_serverId;
};

} // namespace millrace
