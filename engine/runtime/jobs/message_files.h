// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/message/message_document.h"
#include "engine/runtime/jobs/message_jobs.h"
#include "engine/store/keys/archive_keys.h"

#include <mutex>
#include <set>

namespace millrace {

class ChannelRepository;
class DeploymentRegistry;
class MessageCursor;
class MessageImport;
class ReservedFiles;
class Spool;

/// Returns `name` as a single path component that cannot lead out of its folder.
QString confinedFileName(QString name);

/// Exports stored messages to files and imports them again.
///
/// Methods block until they finish or `control` stops them. They fail with NotFound for an unknown
/// channel, or with Io. Thread-safe.
class MessageFiles
{
public:
    /// The arguments must outlive this object.
    MessageFiles(const ChannelRepository &channels, const DeploymentRegistry &deployments,
                 MessageStore &store, Spool &spool, const ArchiveKeys &archiveKeys,
                 const ReservedFiles &reserved)
        : m_channels(channels), m_deployments(deployments), m_store(store), m_spool(spool),
          m_archiveKeys(archiveKeys), m_reserved(reserved)
    {}

    /// Writes the selected messages to files. Fails with Stopped if the job is canceled.
    /// If some messages are damaged, writes the others and then fails with Corrupt. Fails
    /// with Invalid if there is a password but no ZIP archive, or if the pattern for file names
    /// has an unknown variable or would make one file replace another.
    Result<ExportOutcome> exportMessages(const ExportRequest &request, const JobControl &control);
    /// Stores the messages of export files, recording each line that is malformed. Fails like
    /// importWith().
    Result<JobOutcome> importMessages(const ChannelId &channelId, const QStringList &files,
                                      const QString &password, const JobControl &control);
    /// Stores the messages that `feed` adds, even if it then fails. Fails with its error, with
    /// Invalid if the channel's storage is disabled, or with Busy during another import into it.
    Result<JobOutcome> importWith(const ChannelId &channelId, const JobControl &control,
                                  const std::function<Result<void>(MessageImport &)> &feed);

private:
    const ChannelRepository &m_channels;
    const DeploymentRegistry &m_deployments;
    MessageStore &m_store;
    Spool &m_spool;
    const ArchiveKeys &m_archiveKeys; ///< Decrypts the Data Pruner's archives.
    const ReservedFiles &m_reserved;
    std::mutex m_mutex;
    std::set<ChannelId> m_importing; ///< Guarded by m_mutex.
};

/// Loads the next message of `messages`, and through `reader` the content of its attachments. Fails
/// with NotFound, Io or Corrupt. A damaged attachment is left out and marks the message as damaged.
/// Streamed attachments are verified, and stay in the spool.
Result<MessageDocument> nextDocument(MessageCursor &messages, MessageReader &reader);

} // namespace millrace
