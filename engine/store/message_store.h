// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/db/database_access.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/message/message.h"
#include "engine/model/monitoring/statistics.h"
#include "engine/model/queries/message_query.h"
#include "engine/model/queries/search_gap.h"
#include "engine/store/write_batch.h"

#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <vector>

namespace millrace {

/// Selects one page of a queue: the messages of one connector that have one status.
struct ConnectorMessageQuery
{
    ChannelId channelId;
    MetaDataId metaDataId = sourceMetaDataId;
    MessageStatus status = MessageStatus::Queued;
    MessageId after = 0; ///< Exclusive lower bound.
    MessageId upTo = std::numeric_limits<MessageId>::max(); ///< Inclusive upper bound.
    int limit = 1000;
    /// Limits the total content size. The message that exceeds it is the last of the page.
    qint64 maxBytes = 32 << 20;
    /// If set, the page follows this place in the order of the queue, instead of that of the IDs.
    /// `after` must then be `*afterPlace / queuePlacesPerId`.
    std::optional<QueuePlace> afterPlace = {};
};

/// The size and ID range of a queue.
struct QueueExtent
{
    qint64 count = 0;
    MessageId lowest = 0; ///< 0 if the queue is empty.
    MessageId highest = 0;
    QueuePlace highestGivenPlace = 0; ///< Of ConnectorMessage::queuePlace, or 0.
};

/// The message IDs in the queue of each destination, in the order of that queue.
using QueuedIds = std::map<MetaDataId, std::vector<MessageId>>;

/// A request to delete messages, or parts of them, from a channel.
struct MessageRemoval
{
    ChannelId channelId;
    std::vector<MessageId> ids;
    enum class Part {
        Messages, ///< Whole messages.
        ConnectorMessages, ///< Those of `connectors`, with content and custom metadata.
        Contents, ///< All content, maps, errors and attachments. Statuses are kept.
    };
    Part part = Part::Messages;
    std::vector<MetaDataId> connectors = {};
    /// The messages to leave untouched. Evaluated in the deleting transaction.
    enum class Spare {
        Nothing,
        Unprocessed,
        Waiting, ///< Unprocessed, QUEUED or PENDING.
        WaitingOrErrored, ///< As Waiting, or ERROR.
    };
    Spare spare = Spare::Nothing;
    /// If set, only messages whose source was received before this time are affected.
    std::optional<Timestamp> receivedBefore = {};
    /// A failure that the pruner removes stays unresolved for the message that has led to it.
    enum class Cause { User, Pruner };
    Cause cause = Cause::User;
};

/// Message IDs in ascending order, by channel.
using MessagesByChannel = std::map<ChannelId, std::vector<MessageId>>;

/// The result of a MessageRemoval.
struct RemovalCounts
{
    qint64 messages = 0; ///< Messages deleted in whole or in part.
    qint64 contents = 0; ///< Content, map and error rows deleted.
};

/// A request to mark the unresolved failures on the paths of some messages as resolved by the user,
/// or to take that back.
struct UserResolution
{
    ChannelId channelId;
    std::vector<MessageId> ids;
    std::vector<MetaDataId> connectors; ///< Empty means all, and what they have handed over.
    std::optional<QString> note; ///< Unset to take it back.
    bool followsPaths = true; ///< Whether it includes their copies, and what they have routed.
    bool includesFailures = true;
    bool includesWarnings = false; ///< Those of the messages themselves, and not of their paths.
    QStringList warningCauses = {}; ///< See MessageQuery::warningCauses. Empty means all.
};

/// Where a stored message was imported from.
struct ImportedMessage
{
    MessageId id = 0;
    MessageId importId = 0;
    Timestamp receivedDate = 0;
    ChannelId channelId = {}; ///< Empty if it is the channel that has it now.
    QString serverId = {}; ///< Empty if it is unknown.
};

/// An inclusive range of message IDs.
struct IdRange
{
    MessageId lowest = 0;
    MessageId highest = 0;
};

/// What MessageReader::loadBatch() returns besides the connector messages and their content.
enum class MessageDetails {
    None,
    MetaData, ///< The custom metadata.
    All, ///< Also the list of attachments and the continuations, as MessageReader::load() does.
};

/// Reads committed messages over its own database connection, without waiting for writers.
///
/// Every method blocks, and can fail with NotFound (the channel has no tables), Io, Busy or
/// Corrupt. Use a reader only on the thread that created it.
class MessageReader
{
public:
    virtual ~MessageReader() = default;

    /// Returns one page of matching messages, newest first. Fails with Invalid if a regular
    /// expression is malformed or too expensive. A message is logged and left out if a part that
    /// the query must read is damaged.
    virtual Result<MessagePage> find(const MessageQuery &query) = 0;
    /// Like find(), but returns only the IDs.
    virtual Result<std::vector<MessageId>> findIds(const MessageQuery &query) = 0;
    /// Returns the channels that have ever stored a message that `sender` has routed.
    virtual Result<std::vector<ChannelId>> routingTargets(const ChannelId & /*sender*/)
    {
        return std::vector<ChannelId>();
    }
    /// See MessageService::searchGaps(). Does not know the channel's storage mode.
    virtual Result<std::vector<SearchGap>> searchGaps(const MessageQuery &)
    {
        return std::vector<SearchGap>();
    }
    /// Returns a message with all stored content. Destinations get the source's Encoded content as
    /// their Raw content, and the source's source map. Fails with NotFound for an unknown message.
    /// Damaged content is not a failure: it sets ConnectorMessage::damage, which is also added to
    /// the processing error.
    virtual Result<Message> load(const ChannelId &channelId, MessageId messageId) = 0;
    /// Like load() for each of the first few `messageIds`, but much faster, and without the
    /// `omitted` content. Returns at least one message, and more as long as their content fits
    /// into `maxBytes`. MessageCursor calls it for a whole list.
    virtual Result<std::vector<Result<Message>>> loadBatch(
        const ChannelId &channelId, std::span<const MessageId> messageIds,
        std::span<const ContentType> omitted, qint64 maxBytes,
        MessageDetails details = MessageDetails::None) = 0;
    /// Returns at least those of `messageIds` that have an original or a copy, or were routed here.
    virtual Result<std::set<MessageId>> idsWithRelatives(const ChannelId & /*channelId*/,
                                                         std::span<const MessageId> messageIds)
    {
        return std::set(messageIds.begin(), messageIds.end());
    }
    /// Returns the failed messages that `messageIds` were routed to, directly or not. If
    /// `connectors` is not empty, only their routes are followed.
    virtual Result<MessagesByChannel> routedFailures(const ChannelId & /*channelId*/,
                                                     std::span<const MessageId> /*messageIds*/,
                                                     const std::vector<MetaDataId> & /*connectors*/)
    {
        return MessagesByChannel();
    }
    /// Returns up to `limit` IDs in ascending order, starting at `since`.
    virtual Result<std::vector<MessageId>> ids(const ChannelId &channelId, MessageId since,
                                               int limit) = 0;
    /// Returns the imported messages in the order in which they were first received.
    virtual Result<std::vector<ImportedMessage>> importedMessages(const ChannelId &)
    {
        return std::vector<ImportedMessage>();
    }
    /// Counts the stored messages. Takes time proportional to their number.
    virtual Result<qint64> count(const ChannelId &channelId) = 0;
    /// Returns the highest stored message ID, or 0 if there is none.
    virtual Result<MessageId> highestId(const ChannelId &channelId) = 0;

    /// Returns the IDs in (`after`, `upTo`] that `removal` would affect, ascending. Ignores
    /// `removal.ids`. For Part::Contents, skips messages without content or attachments.
    virtual Result<std::vector<MessageId>> removableIds(const MessageRemoval &removal,
                                                        MessageId after, MessageId upTo) = 0;
    /// Returns the ID range of the messages received in [`from`, `before`), if there are any.
    virtual Result<std::optional<IdRange>> idsReceived(const ChannelId &channelId,
                                                       std::optional<Timestamp> from,
                                                       std::optional<Timestamp> before) = 0;

    /// Returns this server's matching connector messages in ascending order, with content as in
    /// load(). RECEIVED matches only unprocessed messages. For RECEIVED, QUEUED and PENDING the
    /// cost does not depend on the size of the channel.
    virtual Result<std::vector<ConnectorMessage>> connectorMessages(
        const ConnectorMessageQuery &query) = 0;
    /// Counts the messages that connectorMessages() would return without a limit.
    virtual Result<QueueExtent> queueExtent(const ChannelId &channelId, MetaDataId metaDataId,
                                            MessageStatus status) = 0;
    /// Lists this server's QUEUED messages, and the PENDING ones, which may be queued again. Takes
    /// time proportional to their number.
    virtual Result<QueuedIds> queuedIds(const ChannelId &) { return QueuedIds(); }
    /// Returns the names that a destination had when its QUEUED messages were stored, sorted. Takes
    /// time proportional to their number.
    virtual Result<QStringList> namesInQueue(const ChannelId &, MetaDataId)
    {
        return QStringList();
    }
    /// Returns up to `limit` IDs in (`after`, `upTo`], ascending, of this server's unprocessed
    /// messages whose source is past RECEIVED.
    virtual Result<std::vector<MessageId>> unfinishedIds(const ChannelId &channelId,
                                                         MessageId after, MessageId upTo,
                                                         int limit) = 0;
    /// Like unfinishedIds(), for messages that have a PENDING destination.
    virtual Result<std::vector<MessageId>> pendingIds(const ChannelId &channelId, MessageId after,
                                                      MessageId upTo, int limit) = 0;
    /// Returns the IDs from `since` on whose source may have one of `values` in a custom metadata
    /// column. These include all whose metadata is encrypted.
    virtual Result<std::set<MessageId>> idsWithValues(const ChannelId &channelId,
                                                      const QString &column,
                                                      std::span<const Value> values,
                                                      MessageId since) = 0;
    /// Returns what WriteBatch::storeBatchPosition() last recorded for an input, if anything.
    virtual Result<std::optional<BatchPosition>> batchPosition(const ChannelId &channelId,
                                                               const QString &inputId) = 0;
    /// Lists a message's attachments, sorted by ID, without those of its earlier runs. The list is
    /// empty for an unknown message.
    virtual Result<std::vector<AttachmentInfo>> attachments(const ChannelId &channelId,
                                                            MessageId messageId) = 0;
    /// Returns an attachment with its content. Fails with NotFound if it does not exist.
    virtual Result<Attachment> attachment(const ChannelId &channelId, MessageId messageId,
                                          const QString &id) = 0;
};

/// Stores the messages and statistics of all channels. See docs/reference/storage.md.
///
/// Thread-safe. Methods that access the database block and can fail with Io, Busy or Corrupt.
/// Changes to a read-only workspace fail with Io.
class MessageStore
{
public:
    virtual ~MessageStore() = default;

    /// Creates the channel's tables if necessary. Must return before the channel's first batch is
    /// submitted. Custom metadata columns that are not in `columns` are hidden, and keep their
    /// values until they return. Fails with Invalid for a bad column name.
    virtual Result<void> openChannel(const ChannelId &channelId,
                                     const std::vector<MetaDataColumn> &columns) = 0;
    /// Deletes the channel's messages and statistics. Space is freed in the background.
    virtual Result<void> removeChannel(const ChannelId &channelId) = 0;
    /// Deletes all messages and frees their space in the background. The time depends only on the
    /// failed and waiting ones that were routed here. Keeps the statistics and the ID sequence. The
    /// channel must be idle. Fails with NotFound for an unknown channel.
    virtual Result<void> removeAllMessages(const ChannelId &channelId) = 0;
    /// Deletes messages in short transactions so that other channels keep running; a failure does
    /// not undo the earlier ones. Skips unknown IDs. Of the statistics, only Queued changes. Fails
    /// with NotFound for an unknown channel.
    virtual Result<RemovalCounts> removeMessages(const MessageRemoval &removal) = 0;
    /// Returns the number of messages changed. Uses short transactions and fails like
    /// removeMessages().
    virtual Result<qint64> resolveFailures(const UserResolution &resolution) = 0;

    /// Allocates a message ID in memory. Fails with NotFound if the channel is not open.
    virtual Result<MessageId> nextMessageId(const ChannelId &channelId) = 0;

    /// Queues the batch. Blocks only to store streamed attachments or to let the store catch up.
    /// The batches of a BatchSeries are applied in submission order, and so are the other batches
    /// of one thread and channel. Batches may share a transaction, but each is atomic and a faulty
    /// one does not fail the others.
    virtual CommitTicket submit(WriteBatch batch, Durability durability) = 0;
    /// Blocks until the batch is committed with the requested durability. Fails with NotFound (the
    /// channel or a row to update is missing), Invalid, Corrupt, Io or Stopped. Timeout means that
    /// the batch may have been stored.
    virtual Result<void> wait(const CommitTicket &ticket) = 0;
    /// Blocks until all completed batches whose sync was deferred are on disk, whoever has
    /// submitted them. Fails with Io, and can then be called again.
    ///
    /// Such batches also reach the disk within milliseconds by themselves, and always before a
    /// Durable one that is submitted after them.
    virtual Result<void> sync() { return {}; }
    /// Submits the batch and waits for it.
    Result<void> commit(WriteBatch batch, Durability durability)
    {
        return wait(submit(std::move(batch), durability));
    }

    /// Returns the counters as of the last commit. They are zero for an unknown channel, and after
    /// a read error, which is logged.
    virtual ChannelStatistics statistics(const ChannelId &channelId) = 0;
    /// Resets the selected counters. Fails with NotFound for an unknown channel.
    virtual Result<void> clearStatistics(const ClearStatisticsRequest &clearing) = 0;

    /// Returns false only if no message of the channel is unprocessed or PENDING. This is for
    /// avoiding a reader, whose connection takes time in proportion to the number of channels.
    virtual bool mayNeedRecovery(const ChannelId &) { return true; }
    /// Returns a new reader for the calling thread. It connects on first use.
    virtual std::unique_ptr<MessageReader> openReader() = 0;
};

} // namespace millrace
