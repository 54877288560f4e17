// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/db/sql_write.h"
#include "engine/model/config/storage_settings.h"
#include "engine/model/message/content_type.h"
#include "engine/model/message/message.h"
#include "engine/store/content/content_sharing.h"
#include "engine/store/stored_rows.h"

#include <functional>
#include <memory>
#include <variant>
#include <vector>

namespace millrace {

/// State shared by the batches of one message. They are committed in order, and once one fails all
/// later ones fail, so that a message with missing data is never marked processed.
struct BatchSeries : WriteSeries
{
    StoredRows rows;

    ContentSharing contents;

    /// Where the batches are written. The Journal's lock guards the following members.
    enum class Route { Undecided, Journal, Database, Failed };
    Route route = Route::Undecided;
    qint64 journalEpoch = 0;
    qint64 durableEnd = 0;
};

/// The processing step that a batch commits; see docs/reference/message_processing.md. Used in
/// error messages and by the crash tests.
enum class Transaction {
    Other,
    Receive, ///< Stores the raw message.
    Source, ///< Stores the result of the source filter and transformer.
    PreprocessorFailed,
    Pending, ///< Stores a response before the response transformer runs.
    Destination, ///< Stores a destination's result.
    Finish, ///< Stores the postprocessor's result.
    Delivery, ///< Records the response returned to the sender.
    QueuedPending, ///< Like Pending, for a queued message.
    Queued, ///< Like Destination, for a queued message.
};

/// A list of changes to one channel's messages that MessageStore::submit() applies atomically.
///
/// Changes that the channel's storage mode does not keep are discarded as they are added, so
/// callers need not check the mode. Building a batch does no I/O and cannot fail;
/// MessageStore::wait() reports the errors mentioned below. Not thread-safe.
class WriteBatch
{
public:
    WriteBatch(ChannelId channelId, const StorageSettings &settings,
               Transaction transaction = Transaction::Other);

    /// Inserts an unprocessed message. `originalId` is the message that it reprocesses, if any,
    /// and `origin` the one that routed it here.
    void insertMessage(MessageId messageId, Timestamp receivedDate,
                       std::optional<MessageId> originalId = {},
                       std::optional<MessageOrigin> origin = {});
    /// Prepares a message for reprocessing under the same ID. Deletes its attachments, except those
    /// of earlier runs, and the connector messages of the source and of `destinations` (all, if
    /// unset). Undoes their statistics unless the message was imported. The batch fails with
    /// NotFound if the message is missing or unprocessed.
    void reopenMessage(MessageId messageId,
                       const std::optional<std::vector<MetaDataId>> &destinations);
    /// Like reopenMessage(), but keeps the source and all attachments other than `attachmentIds`.
    /// Also fails with NotFound if a failure at one of `destinations` has been resolved.
    void reopenDestinations(MessageId messageId, const std::vector<MetaDataId> &destinations,
                            const QStringList &attachmentIds);
    /// Marks unresolved failures as resolved by the message `messageId`.
    struct ResolveFailures
    {
        MessageId messageId;
        std::vector<MessageId> earlier; ///< The messages that have failed. Not empty.
        std::vector<MetaDataId> connectors;
        bool includesTransfers;
    };
    void resolveFailures(ResolveFailures operation);
    /// If `owner` was reprocessed and has been delivered, resolves the earlier warnings that did
    /// not occur again. Call it after the status and the warnings have been stored.
    void resolveEarlierWarnings(const ConnectorMessage &owner);
    /// Stores ConnectorMessage::queuePlace, if that is set.
    void storeQueuePlace(const ConnectorMessage &owner);
    /// Inserts an exported message as processed, without counting it. Unfinished connector messages
    /// become ERROR. The storage mode applies to content only. `importId`, `importChannelId` and
    /// `importServerId` record its origin. The last two are empty for this channel and server.
    void importMessage(const Message &message, const std::vector<Attachment> &attachments,
                       MessageId importId, const ChannelId &importChannelId,
                       const QString &importServerId = {});
    /// Inserts a connector message with its current status and counts it as received.
    void insertConnectorMessage(const ConnectorMessage &message);
    /// Inserts or replaces one content row. A destination's Raw content is never stored.
    void storeContent(const ConnectorMessage &owner, ContentType type, const QByteArray &content,
                      const QString &dataType = {});
    /// Stores the RunRecord if a repair may need it. insertConnectorMessage() and updateStatus()
    /// include this.
    void storeRun(const ConnectorMessage &owner);
    /// Stores the earlier attempts of a source or the retried one of a destination, if any.
    void storeEarlierAttempts(const ConnectorMessage &owner);
    /// Stores the connector, channel and response maps. An empty map deletes its row.
    void storeMaps(const ConnectorMessage &owner);
    void storeSourceMap(const ConnectorMessage &source);
    /// Stores or clears the errors of the given kinds. Other kinds are untouched, because the
    /// receiving thread and the source queue may write a source's errors concurrently.
    void storeErrors(const ConnectorMessage &owner, ErrorKinds kinds = allErrorKinds);
    /// Stores the warnings, or deletes the stored ones if there are none.
    void storeWarnings(const ConnectorMessage &owner);
    /// Stores the custom metadata. A null value leaves the stored value unchanged. Encrypted
    /// metadata is replaced as a whole, so `owner` must then have all values.
    void storeMetaData(const ConnectorMessage &owner);
    /// Stores the status. In the statistics, the message moves from `previous` to the new status.
    /// The batch fails with NotFound if the connector message is missing. FILTERED is stored with
    /// the rules that caused it. For any send result but NotSent, this also calls updateSend(), so
    /// that an ERROR is always stored with its send result.
    void updateStatus(const ConnectorMessage &owner, MessageStatus previous);
    /// Stores the number of send attempts, their result, the send date and the response date.
    void updateSend(const ConnectorMessage &owner);
    /// Stores ConnectorMessage::doubt and ConnectorMessage::routes.
    void updateUnconfirmedReason(const ConnectorMessage &owner);
    void markProcessed(MessageId messageId);

    /// The connectors whose content removeContent() deletes.
    enum class RemovalScope { All, FilteredOnly };
    /// With Always, removal is unconditional. With Complete, it happens only if, within this
    /// batch's transaction, the message is processed and every connector message is FILTERED,
    /// TRANSFORMED or SENT.
    enum class RemovalCondition { Always, Complete };
    /// Deletes the message's content, maps and errors. Warnings stay: they may be the only sign
    /// that something has gone wrong with a message that is complete.
    void removeContent(MessageId messageId, RemovalScope scope,
                       RemovalCondition when = RemovalCondition::Always);
    void removeAttachments(MessageId messageId, RemovalCondition when = RemovalCondition::Always);
    /// Inserts or replaces an attachment. The batch fails with NotFound if the message is missing.
    void storeAttachment(MessageId messageId, Attachment attachment);

    /// Records the last accepted message of the input `position.inputId`.
    void storeBatchPosition(const BatchPosition &position);
    void removeBatchPosition(const QString &inputId);

    /// Adds a callback that runs after a successful commit, in commit order, before
    /// MessageStore::wait() returns. It runs on the committing thread and must not block or throw.
    void whenCommitted(std::function<void()> callback);

    void setTransaction(Transaction transaction) { m_transaction = transaction; }
    /// Adds the batch to `series` and drops the writes that this makes redundant. Call it last, and
    /// in submission order.
    void setSeries(std::shared_ptr<BatchSeries> series);
    BatchSeries *series() const { return m_series.get(); }

    /// Marks a batch that is submitted again after a commit with an unknown outcome. If that commit
    /// succeeded, the batch is completed without being applied or counted twice.
    void setPossiblyStored() { m_isPossiblyStored = m_reads = true; }
    bool isPossiblyStored() const { return m_isPossiblyStored; }

    /// Lets a Durable batch complete before it is synced, as soon as it would survive a crash of
    /// the process. The caller must call MessageStore::sync() before any external side effect.
    void deferSync() { m_isSyncDeferred = true; }
    bool isSyncDeferred() const { return m_isSyncDeferred; }

    /// Appends the operations of a later batch, such that each new row is written only once, in its
    /// final state. Both batches must satisfy isProgress(). Callbacks are not taken over.
    void absorb(WriteBatch &&later);
    /// Returns true if the batch has only the ordinary writes of message processing: it does not
    /// read the database, change a final status or remove a batch position.
    bool isProgress() const;
    /// Returns true if the first operation inserts a message.
    bool beginsMessage() const;
    /// Returns the message of the last operation that has one, or 0.
    MessageId messageId() const;

    /// Returns true if applying the batch runs a query.
    bool reads() const { return m_reads; }
    bool isEmpty() const { return m_operations.empty() && m_callbacks.empty(); }

    // The recorded operations, for use by the store.
    struct InsertMessage
    {
        MessageId messageId;
        Timestamp receivedDate;
        bool processed;
        std::optional<MessageId> originalId;
        std::optional<MessageId> importId;
        ChannelId importChannelId;
        std::optional<MessageOrigin> origin = {};
        QString importServerId = {}; ///< The journal omits this, because imports bypass it.
    };
    struct ReplacedRow
    {
        MetaDataId metaDataId;
        MessageStatus status;
    };
    struct ReopenMessage
    {
        MessageId messageId;
        std::optional<std::vector<MetaDataId>> destinations;
        std::vector<ReplacedRow> counted; /* filled in by the store */
        bool keepsSource = false;
        QStringList attachmentIds = {}; ///< Those to delete, if the source is kept.
    };
    struct ResolveWarnings
    {
        MessageId messageId;
        std::vector<MessageId> earlier; ///< See RunRecord::replaces. Not empty.
    };
    struct StoreQueuePlace
    {
        MessageId messageId;
        MetaDataId metaDataId;
        QueuePlace place;
    };
    struct InsertConnectorMessage
    {
        MessageId messageId;
        MetaDataId metaDataId;
        Timestamp receivedDate;
        MessageStatus status;
        QString connectorName;
        int chainId;
        int orderId;
        bool isCounted;
        int revision = 0;
        // These are set by absorb().
        int attempts = 0;
        Timestamp sendDate = 0;
        Timestamp responseDate = 0;
        int errorCode = 0;
        std::optional<SendResult> sendResult = {};
    };
    struct StoreContent
    {
        MessageId messageId;
        MetaDataId metaDataId;
        ContentType type;
        QByteArray content;
        QString dataType;
        bool isEncoded; ///< The store has replaced `content` with its stored form.
    };
    struct DeleteContent
    {
        MessageId messageId;
        MetaDataId metaDataId;
        ContentType type;
    };
    struct StoreMetaData
    {
        MessageId messageId;
        MetaDataId metaDataId;
        ValueMap columns;
    };
    /// What the store makes of StoreMetaData in a channel that encrypts its custom metadata.
    struct StoreEncryptedMetaData
    {
        MessageId messageId;
        MetaDataId metaDataId;
        QByteArray stored;
    };
    struct UpdateErrorCode
    {
        MessageId messageId;
        MetaDataId metaDataId;
        int errorCode;
        int preservedBits; ///< A mask of the stored error code bits to keep.
    };
    struct UpdateSend
    {
        MessageId messageId;
        MetaDataId metaDataId;
        int attempts;
        Timestamp sendDate;
        Timestamp responseDate;
        std::optional<SendResult> result = {}; ///< Unset for the source.
    };
    struct UpdateStatus
    {
        MessageId messageId;
        MetaDataId metaDataId;
        MessageStatus previous;
        MessageStatus now;
        std::optional<UpdateSend> send;
    };
    struct UpdateUnconfirmedReason
    {
        MessageId messageId;
        MetaDataId metaDataId;
        UnconfirmedReason doubt;
        int routes;
    };
    struct MarkProcessed
    {
        MessageId messageId;
    };
    struct RemoveContent
    {
        MessageId messageId;
        RemovalScope scope;
        RemovalCondition when;
    };
    struct RemoveAttachments
    {
        MessageId messageId;
        RemovalCondition when;
    };
    struct StoreAttachment
    {
        MessageId messageId;
        Attachment attachment;
    };
    struct StoreBatchPosition
    {
        ChannelId channelId;
        BatchPosition position;
    };
    struct RemoveBatchPosition
    {
        ChannelId channelId;
        QString inputId;
    };
    using Operation = std::variant<InsertMessage, ReopenMessage, InsertConnectorMessage,
                                   StoreContent, DeleteContent, StoreMetaData, UpdateStatus,
                                   UpdateErrorCode, UpdateSend, MarkProcessed, RemoveContent,
                                   RemoveAttachments, StoreAttachment, StoreBatchPosition,
                                   RemoveBatchPosition, ResolveFailures, UpdateUnconfirmedReason,
                                   StoreQueuePlace, ResolveWarnings, StoreEncryptedMetaData>;

    const ChannelId &channelId() const { return m_channelId; }
    Transaction transaction() const { return m_transaction; }
    const StorageSettings &settings() const { return m_settings; }
    const std::vector<Operation> &operations() const { return m_operations; }
    std::vector<Operation> &operations() { return m_operations; }
    const std::vector<std::function<void()>> &callbacks() const { return m_callbacks; }

private:
    class Absorber;

    void storeMap(const ConnectorMessage &owner, ContentType type, const ValueMap &map);
    void putContent(StoreContent content);
    void dropContent(const ConnectorMessage &owner, ContentType type);
    bool isNew(const ConnectorMessage &owner) const; ///< This batch inserts its row.
    template<typename Kind>
    std::vector<Operation>::iterator find(const ConnectorMessage &owner);

    ChannelId m_channelId;
    StorageSettings m_settings;
    Transaction m_transaction;
    std::vector<Operation> m_operations; ///< In insertion order.
    std::vector<std::function<void()>> m_callbacks;
    std::shared_ptr<BatchSeries> m_series; ///< May be null.
    bool m_reads = false;
    bool m_isPossiblyStored = false;
    bool m_isSyncDeferred = false;
};

} // namespace millrace
