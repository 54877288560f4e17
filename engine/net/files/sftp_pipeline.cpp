// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/files/sftp_pipeline.h"

#include "engine/base/literals.h"
#include "engine/net/files/ssh_encoding.h"

#include <libssh/sftp.h>

#include <algorithm>
#include <cstdlib>

namespace millrace {

namespace {

constexpr qint64 sftpPacketBytes = 32 << 10; // The most that every server must accept.
constexpr qsizetype sftpHeadBytes = 9;
constexpr size_t maxSftpRequests = 64; // As in OpenSSH.

Error brokenSftpConnection()
{
    return {ErrorCode::Io, u"the server closed the connection"_s};
}

Error malformedSftpReply()
{
    return {ErrorCode::Io, u"the server sent a malformed SFTP reply"_s};
}

Result<QByteArray> receiveSftpBytes(ssh_channel channel, qsizetype size)
{
    QByteArray bytes(size, Qt::Uninitialized);
    for (qsizetype done = 0; done < size;) {
        const int count = ssh_channel_read(channel, bytes.data() + done, uint32_t(size - done), 0);
        if (count <= 0)
            return brokenSftpConnection();
        done += count;
    }
    return bytes;
}

// The result has at least a type, an ID and a number.
Result<QByteArray> receiveSftpPacket(ssh_channel channel)
{
    ASSIGN_OR_RETURN(const QByteArray length, receiveSftpBytes(channel, 4));
    const qsizetype size = qFromBigEndian<quint32>(length.constData());
    if (size < sftpHeadBytes || size > 2 * sftpPacketBytes)
        return malformedSftpReply();
    return receiveSftpBytes(channel, size);
}

Result<void> sendSftpPacket(ssh_channel channel, const QByteArray &body)
{
    const QByteArray packet = sshString(body);
    if (ssh_channel_write(channel, packet.constData(), uint32_t(packet.size())) != packet.size())
        return brokenSftpConnection();
    return {};
}

} // namespace

Result<sftp_file> SftpPipeline::createForAppending(sftp_session session, const QByteArray &path)
{
    constexpr quint32 flags = SSH_FXF_WRITE | SSH_FXF_APPEND | SSH_FXF_CREAT | SSH_FXF_EXCL;
    RETURN_IF_ERROR(sendSftpPacket(
        session->channel,
        char(SSH_FXP_OPEN) + sshNumber(quint32(0)) + sshString(path) + sshNumber(flags)
            + sshNumber(quint32(SSH_FILEXFER_ATTR_PERMISSIONS)) + sshNumber(quint32(0666))));
    ASSIGN_OR_RETURN(const QByteArray packet, receiveSftpPacket(session->channel));
    if (packet[0] == SSH_FXP_STATUS)
        return sftp_file(nullptr);
    const auto size = qFromBigEndian<quint32>(packet.constData() + 5);
    if (packet[0] != SSH_FXP_HANDLE || size > packet.size() - sftpHeadBytes)
        return malformedSftpReply();

    // sftp_close() frees both.
    const auto file = static_cast<sftp_file>(std::calloc(1, sizeof(sftp_file_struct)));
    if (!file || !(file->handle = ssh_string_new(size))) {
        std::free(file);
        qBadAlloc();
    }
    file->sftp = session;
    ssh_string_fill(file->handle, packet.constData() + sftpHeadBytes, size);
    return file;
}

Result<int> SftpPipeline::rename(sftp_session session, const QByteArray &from, const QByteArray &to)
{
    const QByteArray body = char(SSH_FXP_RENAME) + sshNumber(quint32(0)) + sshString(from)
        + sshString(to);
    RETURN_IF_ERROR(sendSftpPacket(session->channel, body));
    ASSIGN_OR_RETURN(const QByteArray packet, receiveSftpPacket(session->channel));
    if (packet[0] != SSH_FXP_STATUS)
        return malformedSftpReply();
    return int(qFromBigEndian<quint32>(packet.constData() + 5));
}

Result<SftpPipeline::Outcome> SftpPipeline::read(qint64 offset, QByteArray &buffer)
{
    // The first end of file or refusal decides. What lies behind it is dropped, because a file that
    // is growing can have data there, and some servers refuse to read far past the end.
    Outcome outcome{buffer.size()};
    for (qint64 next = 0; next < outcome.bytes || !m_pending.empty();) {
        if (next < outcome.bytes && m_pending.size() < maxSftpRequests) {
            const Part part{next, std::min(sftpPacketBytes, outcome.bytes - next)};
            RETURN_IF_ERROR(request(SSH_FXP_READ, offset, part));
            next += part.size;
            continue;
        }
        ASSIGN_OR_RETURN(const Reply reply, nextReply());
        const auto [start, size] = reply.part;
        const qint64 count = reply.data.size();
        if (count > size)
            return malformedSftpReply();
        if (start >= outcome.bytes)
            continue;
        if (count == 0) {
            outcome = {start, reply.status == SSH_FX_EOF ? SSH_FX_OK : reply.status};
            continue;
        }
        std::ranges::copy(reply.data, buffer.data() + start);
        if (count < size) // A server may send less than it was asked for.
            RETURN_IF_ERROR(request(SSH_FXP_READ, offset, {start + count, size - count}));
    }
    return outcome;
}

Result<SftpPipeline::Outcome> SftpPipeline::write(qint64 offset, QByteArrayView content, Gaps gaps)
{
    const size_t maxRequests = gaps == Gaps::Possible ? maxSftpRequests : 1;
    Outcome outcome{content.size()};
    for (qint64 next = 0; next < outcome.bytes || !m_pending.empty();) {
        if (next < outcome.bytes && m_pending.size() < maxRequests) {
            const Part part{next, std::min(sftpPacketBytes, outcome.bytes - next)};
            RETURN_IF_ERROR(request(SSH_FXP_WRITE, offset, part, content.sliced(next, part.size)));
            next += part.size;
            continue;
        }
        ASSIGN_OR_RETURN(const Reply reply, nextReply());
        if (!reply.data.isEmpty())
            return malformedSftpReply();
        if (reply.status != SSH_FX_OK && reply.part.start < outcome.bytes)
            outcome = {reply.part.start, reply.status};
    }
    return outcome;
}

// The IDs cannot be confused with libssh's, because it has no request in flight meanwhile.
Result<void> SftpPipeline::request(char type, qint64 offset, Part part, QByteArrayView data)
{
    const QByteArrayView handle(static_cast<const char *>(ssh_string_data(m_file->handle)),
                                qsizetype(ssh_string_len(m_file->handle)));
    QByteArray body = type + sshNumber(++m_lastId) + sshString(handle)
        + sshNumber(quint64(offset + part.start)) + sshNumber(quint32(part.size));
    RETURN_IF_ERROR(sendSftpPacket(m_file->sftp->channel, body.append(data)));
    m_onProgress(); // On a slow link, the requests alone can take longer than the timeout.
    m_pending.emplace(m_lastId, part);
    return {};
}

// Both kinds of reply have a type, an ID and a number: the status, or the size of the data.
Result<SftpPipeline::Reply> SftpPipeline::nextReply()
{
    ASSIGN_OR_RETURN(const QByteArray packet, receiveSftpPacket(m_file->sftp->channel));
    m_onProgress();
    const auto pending = m_pending.extract(qFromBigEndian<quint32>(packet.constData() + 1));
    const auto number = qFromBigEndian<quint32>(packet.constData() + 5);
    if (pending && packet[0] == SSH_FXP_STATUS)
        return Reply{pending.mapped(), int(number)};
    if (pending && packet[0] == SSH_FXP_DATA && number <= packet.size() - sftpHeadBytes)
        return Reply{pending.mapped(), SSH_FX_OK, packet.sliced(sftpHeadBytes, number)};
    return malformedSftpReply();
}

} // namespace millrace
