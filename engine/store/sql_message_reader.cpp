// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/sql_message_reader.h"

#include "engine/base/literals.h"
#include "engine/store/config/sql_configuration_store.h"
#include "engine/store/journal/journal.h"
#include "engine/store/load_queries.h"
#include "engine/store/outcomes/message_paths.h"
#include "engine/store/queue_queries.h"
#include "engine/store/schema/schema.h"
#include "engine/store/search/search_queries.h"

namespace millrace {

// Removing all messages replaces the channel's tables. A read that has lost its tables that way is
// repeated on the new ones, so that it does not end a job that covers other channels too.
template<typename Read>
auto SqlMessageReader::readRows(const ChannelId &channelId, Recent recent, const Read &read)
{
    using Outcome = std::invoke_result_t<Read, ChannelRows>;
    const Result<Rows> channel = rowsOf(channelId, recent);
    if (!channel)
        return Outcome(channel.error());
    Outcome outcome = read(*channel);
    if (outcome || outcome.error().code == ErrorCode::NotFound)
        return outcome;

    const Result<ChannelRows> current = rowsOn(channel->connection, channelId);
    return current && current->local != channel->local ? read(*current) : outcome;
}

Result<MessagePage> SqlMessageReader::find(const MessageQuery &query)
{
    return readRows(query.channelId, Recent::Optional, [&](const ChannelRows &channel) {
        return SearchQueries::find(channel, query);
    });
}

Result<std::vector<MessageId>> SqlMessageReader::findIds(const MessageQuery &query)
{
    return readRows(query.channelId, Recent::Optional, [&](const ChannelRows &channel) {
        return SearchQueries::findIds(channel, query);
    });
}

Result<std::vector<SearchGap>> SqlMessageReader::searchGaps(const MessageQuery &query)
{
    return readRows(query.channelId, Recent::Optional, [&](const ChannelRows &channel) {
        return SearchQueries::gaps(channel, query);
    });
}

Result<std::vector<ImportedMessage>> SqlMessageReader::importedMessages(const ChannelId &channelId)
{
    return readRows(
        channelId, Recent::Optional,
        [&](const ChannelRows &channel) -> Result<std::vector<ImportedMessage>> {
            ASSIGN_OR_RETURN(
                QSqlQuery rows,
                channel.connection.query(
                    u"SELECT id, import_id, received_date, import_channel_id, server_id FROM d_m%1"
                    " WHERE import_id IS NOT NULL"_s.arg(channel.local)));
            std::vector<ImportedMessage> messages;
            while (rows.next()) {
                const QString server = rows.value(4).toString();
                messages.push_back({rows.value(0).toLongLong(), rows.value(1).toLongLong(),
                                    rows.value(2).toLongLong(), rows.value(3).toString(),
                                    server == channel.serverId ? QString() : server});
            }
            std::ranges::sort(messages, {}, [](const ImportedMessage &message) {
                return std::tuple(message.receivedDate, message.importId, message.id);
            });
            return messages;
        });
}

Result<std::optional<IdRange>> SqlMessageReader::idsReceived(const ChannelId &channelId,
                                                             std::optional<Timestamp> from,
                                                             std::optional<Timestamp> before)
{
    return readRows(channelId, Recent::Optional, [&](const ChannelRows &channel) {
        return SearchQueries::idsReceived(channel, from, before);
    });
}

Result<std::vector<MessageId>> SqlMessageReader::removableIds(const MessageRemoval &removal,
                                                              MessageId after, MessageId upTo)
{
    return readRows(removal.channelId, Recent::Optional, [&](const ChannelRows &channel) {
        return SearchQueries::removableIds(channel, removal, after, upTo);
    });
}

Result<Message> SqlMessageReader::load(const ChannelId &channelId, MessageId messageId)
{
    return readRows(channelId, Recent::Required, [&](const ChannelRows &channel) {
        return LoadQueries::load(channel, messageId);
    });
}

Result<std::vector<Result<Message>>> SqlMessageReader::loadBatch(
    const ChannelId &channelId, std::span<const MessageId> messageIds,
    std::span<const ContentType> omitted, qint64 maxBytes, MessageDetails details)
{
    return readRows(channelId, Recent::Required, [&](const ChannelRows &channel) {
        return LoadQueries::loadBatch(channel, messageIds, omitted, maxBytes, details);
    });
}

Result<std::set<MessageId>> SqlMessageReader::idsWithRelatives(
    const ChannelId &channelId, std::span<const MessageId> messageIds)
{
    return readRows(channelId, Recent::Required, [&](const ChannelRows &channel) {
        return LoadQueries::idsWithRelatives(channel, messageIds);
    });
}

Result<MessagesByChannel> SqlMessageReader::routedFailures(
    const ChannelId &channelId, std::span<const MessageId> messageIds,
    const std::vector<MetaDataId> &connectors)
{
    return readRows(
        channelId, Recent::Required, [&](const ChannelRows &channel) -> Result<MessagesByChannel> {
            SqlTransaction snapshot(channel.connection);
            RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
            ASSIGN_OR_RETURN(const MessagePaths paths, MessagePaths::load(channel, messageIds));
            return paths.routedFailures(connectors);
        });
}

Result<std::vector<ChannelId>> SqlMessageReader::routingTargets(const ChannelId &sender)
{
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(sender));
    ASSIGN_OR_RETURN(QSqlQuery rows,
                     channel.connection.query(
                         u"SELECT target_id FROM channel_route WHERE sender_id = ?"_s, {sender}));
    std::vector<ChannelId> targets;
    while (rows.next())
        targets.push_back(rows.value(0).toString());
    return targets;
}

Result<std::vector<AttachmentInfo>> SqlMessageReader::attachments(const ChannelId &channelId,
                                                                  MessageId messageId)
{
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId));
    return LoadQueries::listAttachments(channel, messageId);
}

Result<Attachment> SqlMessageReader::attachment(const ChannelId &channelId, MessageId messageId,
                                                const QString &id)
{
    return readRows(channelId, Recent::Required, [&](const ChannelRows &channel) {
        return LoadQueries::attachment(channel, messageId, id, m_spool);
    });
}

Result<std::vector<ConnectorMessage>> SqlMessageReader::connectorMessages(
    const ConnectorMessageQuery &query)
{
    if (m_isUnused(query.channelId))
        return std::vector<ConnectorMessage>();
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(query.channelId));
    return QueueQueries::connectorMessages(channel, query);
}

Result<QueueExtent> SqlMessageReader::queueExtent(const ChannelId &channelId, MetaDataId metaDataId,
                                                  MessageStatus status)
{
    if (m_isUnused(channelId))
        return QueueExtent();
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId));
    return QueueQueries::queueExtent(channel, metaDataId, status);
}

Result<QueuedIds> SqlMessageReader::queuedIds(const ChannelId &channelId)
{
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId));
    return QueueQueries::queuedIds(channel);
}

Result<QStringList> SqlMessageReader::namesInQueue(const ChannelId &channelId,
                                                   MetaDataId metaDataId)
{
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId));
    return QueueQueries::namesInQueue(channel, metaDataId);
}

Result<std::vector<MessageId>> SqlMessageReader::unfinishedIds(const ChannelId &channelId,
                                                               MessageId after, MessageId upTo,
                                                               int limit)
{
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId));
    return QueueQueries::unfinishedIds(channel, after, upTo, limit);
}

Result<std::vector<MessageId>> SqlMessageReader::pendingIds(const ChannelId &channelId,
                                                            MessageId after, MessageId upTo,
                                                            int limit)
{
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId));
    return QueueQueries::pendingIds(channel, after, upTo, limit);
}

Result<std::vector<MessageId>> SqlMessageReader::ids(const ChannelId &channelId, MessageId since,
                                                     int limit)
{
    return readRows(channelId, Recent::Required, [&](const ChannelRows &channel) {
        return channel.idList(
            u"SELECT id FROM d_m%1 WHERE id >= ? ORDER BY id LIMIT ?"_s.arg(channel.local),
            {since, std::max(0, limit)});
    });
}

Result<std::set<MessageId>> SqlMessageReader::idsWithValues(const ChannelId &channelId,
                                                            const QString &column,
                                                            std::span<const Value> values,
                                                            MessageId since)
{
    return readRows(channelId, Recent::Optional, [&](const ChannelRows &channel) {
        return SearchQueries::idsWithValues(channel, column, values, since);
    });
}

Result<std::optional<BatchPosition>> SqlMessageReader::batchPosition(const ChannelId &channelId,
                                                                     const QString &inputId)
{
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId));
    ASSIGN_OR_RETURN(
        QSqlQuery row,
        channel.connection.query(u"SELECT first_id, sequence_id, total_size FROM batch_position"
                                 " WHERE channel_id = ? AND input_id = ?"
                                 " ORDER BY sequence_id DESC LIMIT 1"_s,
                                 {channelId, inputId}));
    if (!row.next())
        return std::optional<BatchPosition>();
    return std::optional(BatchPosition{.firstId = row.value(0).toLongLong(),
                                       .sequenceId = row.value(1).toInt(),
                                       .inputId = inputId,
                                       .bytes = row.value(2).toLongLong()});
}

Result<qint64> SqlMessageReader::count(const ChannelId &channelId)
{
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId, Recent::Optional));
    return channel.number(u"SELECT count(*) FROM d_m%1"_s.arg(channel.local));
}

Result<MessageId> SqlMessageReader::highestId(const ChannelId &channelId)
{
    if (m_isUnused(channelId))
        return MessageId(0);
    ASSIGN_OR_RETURN(const Rows channel, rowsOf(channelId));
    return channel.number(u"SELECT max(id) FROM d_m%1"_s.arg(channel.local));
}

Result<SqlMessageReader::Rows> SqlMessageReader::rowsOf(const ChannelId &channelId, Recent recent)
{
    const Result<void> applied = m_journal ? m_journal->apply(channelId) : Result<void>();
    if (!applied && recent == Recent::Required)
        return applied.error();
    // The connection may have broken since its last use.
    for (bool isRetry = false;; isRetry = true) {
        std::optional<ReaderPool::Lease> lease;
        if (recent == Recent::Required) {
            ASSIGN_OR_RETURN(lease, m_pool.acquire(channelId));
        } else {
            RETURN_IF_ERROR(connect());
        }
        SqlConnection &connection = lease ? **lease : *m_connection;
        const Result<ChannelRows> rows = rowsOn(connection, channelId);
        if (rows)
            return Rows{*rows, std::move(lease)};
        if (isRetry || !connection.isLost())
            return rows.error();
    }
}

Result<ChannelRows> SqlMessageReader::rowsOn(SqlConnection &connection, const ChannelId &channelId)
{
    if (!m_serverId) {
        ASSIGN_OR_RETURN(const auto serverId,
                         selectSetting(connection, m_codec, u"core"_s, u"server.id"_s));
        m_serverId = serverId.value_or(QString());
    }
    ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(connection, channelId));
    if (!local)
        return Error{ErrorCode::NotFound, u"channel %1 has no messages here"_s.arg(channelId)};
    return ChannelRows{connection, m_codec, channelId, *local, *m_serverId, &m_skipped};
}

Result<void> SqlMessageReader::connect()
{
    if (m_connection && !m_connection->isLost())
        return {};
    m_connection.reset();
    ASSIGN_OR_RETURN(m_connection, SqlConnection::open(m_database, DatabaseAccess::ReadOnly));
    return {};
}

} // namespace millrace
