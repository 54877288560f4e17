// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>

#include <functional>
#include <map>

struct sftp_file_struct;
struct sftp_session_struct;

namespace millrace {

/// Reads or writes an open SFTP file with many requests in flight, so that the speed does not
/// depend on the latency. libssh 0.10 cannot do that for writing, and its asynchronous reading
/// mishandles short reads. So this class writes the packets itself (draft-ietf-secsh-filexfer-02).
///
/// The methods block, and have received all replies when they return an Outcome. They fail with Io
/// if the connection breaks or the server violates the protocol; the session is then unusable.
class SftpPipeline
{
public:
    /// How far a transfer has come.
    struct Outcome
    {
        qint64 bytes = 0; ///< Transferred without a gap.
        int status = 0; ///< The SFTP status with which the server refused the next byte, or 0.
    };

    /// `onProgress` is called for each request and each reply.
    SftpPipeline(sftp_file_struct *file, std::function<void()> onProgress)
        : m_file(file), m_onProgress(std::move(onProgress))
    {}

    /// Creates a file exclusively and opens it for appending. Returns null if the server refuses.
    /// sftp_open() would then examine the file, and fail in a folder that only takes uploads.
    static Result<sftp_file_struct *> createForAppending(sftp_session_struct *session,
                                                         const QByteArray &path);
    /// Renames a file unless `to` exists, and returns the SFTP status. From libssh 0.11 on,
    /// sftp_rename() uses an extension of OpenSSH that replaces `to`.
    static Result<int> rename(sftp_session_struct *session, const QByteArray &from,
                              const QByteArray &to);

    /// Fills `buffer` from `offset` on, or as much of it as the file has.
    Result<Outcome> read(qint64 offset, QByteArray &buffer);
    /// Whether parts behind a refused one may be written. Avoiding that takes a round trip for
    /// each.
    enum class Gaps { Possible, Avoided };
    /// Writes `content` at `offset`.
    Result<Outcome> write(qint64 offset, QByteArrayView content, Gaps gaps);

private:
    /// A range of the buffer or content.
    struct Part
    {
        qint64 start = 0;
        qint64 size = 0;
    };
    struct Reply
    {
        Part part;
        int status = 0;
        QByteArray data = {};
    };

    Result<void> request(char type, qint64 offset, Part part, QByteArrayView data = {});
    Result<Reply> nextReply();

    sftp_file_struct *const m_file;
    const std::function<void()> m_onProgress;
    std::map<quint32, Part> m_pending; ///< By request ID.
    quint32 m_lastId = 0;
};

} // namespace millrace
