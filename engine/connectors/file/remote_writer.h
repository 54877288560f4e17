// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector.h"
#include "engine/connectors/output_names.h"
#include "engine/connectors/write_claims.h"
#include "engine/net/files/remote_file_system.h"

#include <array>
#include <list>
#include <mutex>
#include <thread>

namespace millrace {

/// Writes the files of a running File Writer to servers, and keeps its idle connections.
/// Thread-safe.
class RemoteWriter
{
public:
    /// `context`, `claims` and `names` must outlive this object.
    RemoteWriter(const ConnectorContext &context, SharedTls tls, WriteClaims &claims,
                 OutputNames &names);

    /// Writes `content` where the properties of `message` say, and returns the name that the file
    /// got. Fails with Invalid or Corrupt if retrying cannot help, with Conflict if another file
    /// has the name, and otherwise with Io. Sets `sendResult` if an upload fails.
    Result<QByteArray> write(const OutgoingMessage &message, const QByteArray &content,
                             const std::stop_token &stop, SendResult &sendResult);

private:
    using Clock = std::chrono::steady_clock;
    struct Idle
    {
        std::unique_ptr<RemoteFileSystem> files;
        Clock::time_point since;
    };

    Result<OutputNames::Choice> chooseName(RemoteFileSystem &files, const QByteArray &directory,
                                           const FileUpload &file, const OutgoingMessage &message);
    Result<ValueMap> upload(RemoteFileSystem &files, const QByteArray &path, const FileUpload &file,
                            const OutputNames::Choice &choice, const ConnectorMessage &message,
                            SendResult &sendResult);
    /// Claims the file from `offset` on for `message`, and uploads to it.
    Result<ValueMap> uploadClaimed(RemoteFileSystem &files, const QByteArray &path,
                                   const FileUpload &file, qint64 offset,
                                   const ConnectorMessage &message, SendResult &sendResult);
    /// These continue what an earlier attempt at `message` has written.
    Result<ValueMap> create(RemoteFileSystem &files, const QByteArray &path, FileUpload file,
                            const ConnectorMessage &message, SendResult &sendResult);
    Result<ValueMap> append(RemoteFileSystem &files, const QByteArray &path, FileUpload file,
                            const ConnectorMessage &message, SendResult &sendResult);
    std::unique_ptr<RemoteFileSystem> take(const FileServer &server);
    void put(std::unique_ptr<RemoteFileSystem> files);
    void closeIdleSince(Clock::time_point time);

    const ConnectorContext &m_context;
    const SharedTls m_tls;
    WriteClaims &m_claims;
    OutputNames &m_names;
    const bool m_keepsConnections;
    /// By the hash of the path. Servers do not keep simultaneous appends apart.
    std::array<std::mutex, 64> m_pathLocks;
    std::mutex m_mutex;
    std::list<Idle> m_idle; ///< Oldest first. Guarded by m_mutex.
    std::jthread m_closer;
};

} // namespace millrace
