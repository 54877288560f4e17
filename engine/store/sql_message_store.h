// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/config/sql_configuration_store.h"
#include "engine/store/events/sql_event_store.h"
#include "engine/store/keys/key_location.h"
#include "engine/store/message_store.h"
#include "engine/store/search/skipped_messages.h"
#include "engine/store/spool/spool.h"

#include <QDeadlineTimer>

#include <map>
#include <shared_mutex>
#include <stop_token>

namespace millrace {

class ReaderPool;
class Journal;
class SearchIndexer;
class TotalsMerger;
class SpooledAttachments;
struct OpenChannel;

/// Specifies the database of a workspace.
struct SqlStoreOptions
{
    /// The path of a SQLite file, which ReadWrite creates if necessary, or the `postgresql://` URI
    /// of an existing database that is empty or belongs to Millrace.
    QString database;
    DatabaseAccess access = DatabaseAccess::ReadWrite;
    KeyLocation key = {}; ///< For SQLite, its folder defaults to that of the database.
    /// The Journal is used after this many messages in quick succession.
    int journalAfterMessages = 32;
    /// Whether a thread keeps the search index up to date. A search is complete either way.
    enum class Indexing { InBackground, OnRequest };
    Indexing indexing = Indexing::InBackground;
};

/// Implements MessageStore on SQLite or PostgreSQL, and owns the workspace's write connections.
/// In Disabled mode only statistics are stored: once a second, and on destruction.
///
/// Thread-safe, with the errors described for MessageStore. The destructor commits all submitted
/// batches; no call may overlap it.
class SqlMessageStore final : public MessageStore
{
public:
    /// Opens the database and, for ReadWrite, creates or upgrades its tables. Requires a
    /// QCoreApplication. Fails with NotFound (ReadOnly and no such file), Io, Busy (locked, or used
    /// by another engine), Corrupt (not a Millrace database), Invalid (wrong or missing key, or
    /// ReadOnly and in need of an upgrade) or Newer. Even ReadOnly applies the journal that a
    /// crash has left.
    static Result<std::unique_ptr<SqlMessageStore>> open(const SqlStoreOptions &options);
    ~SqlMessageStore() override;

    /// Returns whether an older version wrote `database`. Returns false if it cannot be read.
    static bool needsUpgrade(const QString &database);
    /// Returns the version of the SQLite library.
    static QString databaseVersion();

    /// Returns the path or URI of the database.
    const QString &database() const { return m_options.database; }
    /// Returns the workspace key.
    const SecretKey &key() const { return m_codec.key(); }
    const ContentCodec &codec() const { return m_codec; }
    /// Returns the write connections, for modules that submit a StatementWrite.
    WriterPool &writers() { return *m_writers; }
    /// Returns the spool in the workspace's folder.
    Spool &spool() { return m_spool; }
    /// Returns the channel definitions and settings in the same database.
    ConfigurationStore &configuration() { return m_configuration; }
    /// Returns the event log in the same database.
    EventStore &eventStore() { return m_events; }

    /// Brings the database up to date, for those who read it without a MessageReader. That may
    /// leave out a channel whose tables another session has locked.
    Result<void> applyJournal();
    /// Like applyJournal(), for one channel. Fails with Busy instead of leaving it out.
    Result<void> applyJournal(const ChannelId &channelId);
    /// Fails if the journal cannot be applied, or if the spool's folder exists and takes no files.
    Result<void> checkJournalAndSpool();
    /// Raises the send result of the first `count` messages in a destination's queue to
    /// MayHaveArrived. Call it before the queue starts.
    Result<void> markPossiblySent(const ChannelId &channelId, MetaDataId destination, qint64 count);
    /// Shrinks the write-ahead log and returns the bytes in the database file that deleted messages
    /// have left for new ones. For SQLite only.
    Result<qint64> reclaimSpace();

    /// Makes the missing word lists now, instead of in the background.
    Result<void> updateWordLists();

    Result<void> openChannel(const ChannelId &channelId,
                             const std::vector<MetaDataColumn> &columns) override;
    Result<void> removeChannel(const ChannelId &channelId) override;
    Result<void> removeAllMessages(const ChannelId &channelId) override;
    Result<RemovalCounts> removeMessages(const MessageRemoval &removal) override;
    Result<qint64> resolveFailures(const UserResolution &resolution) override;
    Result<MessageId> nextMessageId(const ChannelId &channelId) override;
    CommitTicket submit(WriteBatch batch, Durability durability) override;
    Result<void> wait(const CommitTicket &ticket) override;
    Result<void> sync() override;
    ChannelStatistics statistics(const ChannelId &channelId) override;
    Result<void> clearStatistics(const ClearStatisticsRequest &clearing) override;
    bool mayNeedRecovery(const ChannelId &channelId) override;
    std::unique_ptr<MessageReader> openReader() override;

private:
    SqlMessageStore(SqlStoreOptions options, std::unique_ptr<WriterPool> writers,
                    QByteArray serverId, ContentCodec codec);
    std::shared_ptr<OpenChannel> openedChannel(const ChannelId &channelId) const;
    // Runs a task that changes rows or tables of a channel, after applying the journal.
    Result<void> changeChannel(const ChannelId &channelId,
                               const std::function<Result<void>(SqlConnection &)> &task);
    // Changes the in-memory counters of a channel, open or not. Call it only from a task.
    void changeStatistics(const ChannelId &channelId,
                          const std::function<void(ChannelStatistics &)> &change);

    const SqlStoreOptions m_options;
    const QByteArray m_serverId;
    const ContentCodec m_codec;
    Spool m_spool;
    SkippedMessages m_skipped;
    const std::shared_ptr<SpooledAttachments> m_attachments; // Null if read-only.
    mutable std::shared_mutex m_mutex; // Guards the maps.
    std::map<ChannelId, std::shared_ptr<OpenChannel>> m_channels;
    std::map<ChannelId, ChannelStatistics> m_closedStatistics;
    std::map<ChannelId, QDeadlineTimer> m_unreadableStatistics; // When to try again.
    std::unique_ptr<ReaderPool> m_readers;
    std::unique_ptr<TotalsMerger> m_totalsMerger; // Null if read-only or on SQLite.
    const std::unique_ptr<WriterPool> m_writers;
    std::unique_ptr<SearchIndexer> m_indexer;
    std::unique_ptr<Journal> m_journal; // Null if read-only.
    SqlConfigurationStore m_configuration;
    SqlEventStore m_events;
};

} // namespace millrace
