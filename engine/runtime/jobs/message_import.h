// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/runtime/jobs/document_lines.h"
#include "engine/runtime/jobs/message_jobs.h"
#include "engine/store/keys/archive_keys.h"

#include <deque>
#include <map>

class QIODevice;

namespace millrace {

/// One run of importing the messages that Millrace or OIE exported. Each gets a new ID, and keeps
/// its first one as its import ID. One that was imported before is skipped, which is a failure if
/// the stored copy lacks its content. Use it on one thread.
class MessageImport
{
public:
    /// `archiveKeys` decrypts the Data Pruner's archives. The arguments must outlive this object.
    MessageImport(const ChannelConfig &channel, MessageStore &store, Spool &spool,
                  const ArchiveKeys &archiveKeys, const JobControl &control)
        : m_channel(channel), m_store(store), m_archiveKeys(archiveKeys), m_control(control),
          m_lines(spool)
    {}

    /// Reads which messages the channel has imported before. Call it first. Fails with Io.
    Result<void> begin();
    /// Adds the messages in `paths`. Folders are read with their subfolders, and encrypted archives
    /// with `password`. Malformed messages and unreadable archives are recorded as failures. Fails
    /// with Io.
    Result<void> addFiles(const QStringList &paths, const QString &password);
    /// Adds one message. `position` begins the text of its failure, if it has one. Fails with Io.
    Result<void> add(MessageDocument document, const QString &position);
    /// Returns whether add() would skip this message, which needs no content.
    bool contains(const MessageDocument &document) const;
    /// Deletes a message that an earlier run has imported, so that add() takes it again. Fails with
    /// Io.
    Result<void> remove(MessageId id);
    /// Waits until all messages are on disk. Call it last.
    JobOutcome finish();

private:
    Result<void> readFile(const QString &path, const QString &password);
    Result<void> readMessages(QIODevice &input, const QString &name, const QIODevice &file);
    Result<void> readList(QIODevice &input, const QString &name, const QIODevice &file);
    Result<void> store(const QByteArray &record, const QString &position);
    ImportedMessage originOf(const MessageDocument &document) const;
    const ImportedMessage *find(const MessageDocument &document) const;
    Result<bool> lacksContentOf(MessageId id, const Message &offered);
    void submitLast(Durability durability);
    void waitUntilPending(size_t count);

    const ChannelConfig &m_channel;
    MessageStore &m_store;
    const ArchiveKeys &m_archiveKeys;
    const JobControl &m_control;
    std::unique_ptr<MessageReader> m_reader;
    DocumentLineReader m_lines;
    JobOutcome m_outcome;
    std::multimap<MessageId, ImportedMessage> m_known; ///< By import ID.
    qint64 m_bytesRead = 0; ///< Of the files that are finished.
    qint64 m_bytesInAll = 0;
    struct Entry
    {
        QString position; ///< In the input, for error messages.
        bool isForeign = false;
        qint64 missingAttachments = 0;
    };
    std::optional<std::pair<Entry, WriteBatch>> m_last; ///< Not submitted yet.
    std::deque<std::pair<Entry, CommitTicket>> m_pending;
};

} // namespace millrace
