// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/messages/document_lines.h"
#include "engine/messages/message_jobs.h"
#include "engine/model/channel_config.h"
#include "engine/store/keys/archive_keys.h"

#include <deque>

class QIODevice;

namespace millrace {

/// One run of importing the messages that Millrace or OIE exported. Use it once, on one thread.
class MessageImport
{
public:
    /// `archiveKeys` decrypts the Data Pruner's archives. The arguments must outlive this object.
    MessageImport(const ChannelConfig &channel, MessageStore &store, Spool &spool,
                  const ArchiveKeys &archiveKeys, const JobControl &control)
        : m_channel(channel), m_store(store), m_archiveKeys(archiveKeys), m_control(control),
          m_lines(spool)
    {}

    /// Stores the messages in `paths` under new IDs. Folders are read with their subfolders, and
    /// encrypted archives with `password`. Malformed messages and unreadable archives are recorded
    /// as failures. Fails with Io.
    Result<JobOutcome> run(const QStringList &paths, const QString &password);

private:
    Result<void> readFile(const QString &path, const QString &password);
    Result<void> readMessages(QIODevice &input, const QString &name, const QIODevice &file);
    Result<void> store(const QByteArray &record, const QString &position);
    void submitLast(Durability durability);
    void waitUntilPending(size_t count);

    const ChannelConfig &m_channel;
    MessageStore &m_store;
    const ArchiveKeys &m_archiveKeys;
    const JobControl &m_control;
    DocumentLineReader m_lines;
    JobOutcome m_outcome;
    qint64 m_bytesRead = 0; ///< Of the files that are finished.
    qint64 m_bytesInAll = 0;
    // Each has its position in the input, for error messages.
    std::optional<std::pair<QString, WriteBatch>> m_last; ///< Not submitted yet.
    std::deque<std::pair<QString, CommitTicket>> m_pending;
};

} // namespace millrace
