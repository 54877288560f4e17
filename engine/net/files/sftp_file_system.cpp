// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/base/supervised_thread.h"
#include "engine/net/files/remote_file_system.h"
#include "engine/net/files/sftp_pipeline.h"
#include "engine/net/files/ssh_session.h"
#include "engine/net/socket.h"

#include <QDeadlineTimer>

#include <libssh/sftp.h>

#include <optional>

#include <fcntl.h>
#include <sys/socket.h>

namespace millrace {

namespace {

class SftpFileSystem final : public RemoteFileSystem
{
public:
    SftpFileSystem(const FileServer &fileServer, SftpOptions options)
        : RemoteFileSystem(fileServer), m_options(std::move(options))
    {}
    ~SftpFileSystem() override { disconnect(); }

    QString rejectedHostKey() const override { return m_rejectedHostKey; }
    QByteArray folderIdentity(const QByteArray &folder) override;
    Result<FileEntry> entryAt(const QByteArray &path) override;
    Result<void> remove(const QByteArray &path) override;

private:
    class Connection;
    // With some servers, a session of libssh 0.10 fails after about 1 GiB, when new keys are due. A
    // larger batch file would then be interrupted at the same place in every poll.
    static constexpr qint64 maxSessionBytes = 512 << 20;

    Result<std::vector<FileEntry>> fetchEntries(const QByteArray &folder) override;
    Result<QByteArray> download(const QByteArray &path, FileRange range) override;
    Result<ValueMap> upload(const QByteArray &path, const FileUpload &file) override;
    Result<void> rename(const QByteArray &from, const QByteArray &to) override;
    Result<void> createFolder(const QByteArray &path) override;

    template<typename R, typename... Parameters, typename... Arguments>
    R run(R (Connection::*method)(Parameters...), const Arguments &...arguments);
    template<typename R, typename... Parameters, typename... Arguments>
    R supervise(R (Connection::*method)(Parameters...), const Arguments &...arguments);
    Result<void> connect();
    void disconnect();

    const SftpOptions m_options;
    std::shared_ptr<Connection> m_connection; // Null unless connected.
    std::optional<SupervisedThread> m_thread; // That of m_connection.
    QDeadlineTimer m_untilIdle;
    QString m_rejectedHostKey;
    qint64 m_downloadedBytes = 0;
};

// All that a call of libssh uses, because it may be abandoned. The methods block, and run on the
// SupervisedThread.
class SftpFileSystem::Connection
{
public:
    Connection(FileServer server, SftpOptions options, Socket socket)
        : m_server(std::move(server)), m_options(std::move(options)), m_socket(std::move(socket))
    {}

    // Thread-safe.
    bool hasPeerClosed() const { return m_socket.hasPeerClosed(); }
    QString rejectedHostKey() const { return m_ssh ? m_ssh->rejectedHostKey() : QString(); }

    Result<void> logIn()
    {
        m_ssh.emplace(m_server, m_options);
        RETURN_IF_ERROR(m_ssh->logIn(m_socket.descriptor()));
        beginRequest();
        m_sftp = sftp_new(m_ssh->handle());
        return m_sftp && sftp_init(m_sftp) == 0 ? Result<void>() : m_ssh->lastError();
    }

    void close()
    {
        ::shutdown(m_socket.descriptor(), SHUT_RDWR); // Keeps libssh from waiting for the server.
        sftp_free(std::exchange(m_sftp, nullptr));
        m_ssh.reset();
    }

    Result<QByteArray> resolve(const QByteArray &path)
    {
        beginRequest();
        const std::unique_ptr<char, void (*)(char *)> resolved(
            sftp_canonicalize_path(m_sftp, path.constData()), ssh_string_free_char);
        if (!resolved)
            return lastError();
        return QByteArray(resolved.get());
    }

    Result<FileEntry> examine(const QByteArray &path)
    {
        beginRequest();
        const Attributes found(sftp_stat(m_sftp, path.constData()), sftp_attributes_free);
        if (!found)
            return lastError();
        return entryFrom(*found);
    }

    Result<void> remove(const QByteArray &path)
    {
        beginRequest();
        return outcome(sftp_unlink(m_sftp, path.constData()));
    }

    Result<void> rename(const QByteArray &from, const QByteArray &to)
    {
        beginRequest();
        ASSIGN_OR_RETURN(m_sftp->errnum, SftpPipeline::rename(m_sftp, from, to));
        return outcome(m_sftp->errnum);
    }

    Result<void> createFolder(const QByteArray &path)
    {
        beginRequest();
        return outcome(sftp_mkdir(m_sftp, path.constData(), 0777));
    }

    Result<std::vector<FileEntry>> list(const QByteArray &folder)
    {
        beginRequest();
        const std::unique_ptr<sftp_dir_struct, int (*)(sftp_dir)> directory(
            sftp_opendir(m_sftp, folder.constData()), sftp_closedir);
        if (!directory)
            return lastError();
        std::vector<FileEntry> entries;
        while (entries.size() <= maxEntries) {
            beginRequest();
            const Attributes found(sftp_readdir(m_sftp, directory.get()), sftp_attributes_free);
            if (!found && !sftp_dir_eof(directory.get()))
                return lastError();
            if (!found)
                break;
            FileEntry entry = entryFrom(*found);
            if (found->type == SSH_FILEXFER_TYPE_SYMLINK) { // As in OIE, only to folders.
                const Result<FileEntry> target = examine(joinPath(folder, entry.name));
                entry.isFolder = target && target->isFolder;
                if (!entry.isFolder)
                    continue;
            }
            if (found->type != SSH_FILEXFER_TYPE_SPECIAL)
                entries.push_back(std::move(entry));
        }
        return entries;
    }

    Result<QByteArray> download(const QByteArray &path, FileRange range)
    {
        beginRequest();
        const Handle file(sftp_open(m_sftp, path.constData(), O_RDONLY, 0), sftp_close);
        if (!file)
            return lastError();
        QByteArray bytes(range.length + (range.reachesEnd ? 1 : 0), Qt::Uninitialized);
        ASSIGN_OR_RETURN(const qint64 count, bytesOf(pipelineFor(file).read(range.offset, bytes)));
        bytes.truncate(count);
        return bytes;
    }

    Result<ValueMap> upload(const QByteArray &path, const FileUpload &file)
    {
        ASSIGN_OR_RETURN(sftp_file_struct *const opened, openForUpload(path, file));
        Handle handle(opened, sftp_close);
        *file.wasKeptOut = false;
        const auto start = qint64(sftp_tell64(handle.get())); // The end, when appending.
        // An existing file cannot be cut off, because what follows may be another writer's.
        using enum SftpPipeline::Gaps;
        const bool appends = openFlags(file.mode) & O_APPEND;
        const auto written = pipelineFor(handle).write(start, file.content,
                                                       appends ? Avoided : Possible);
        if (const Result<qint64> count = bytesOf(written); !count) {
            // Later parts may have been accepted, and the file must not look complete.
            if (written && !appends)
                cutOff(path, written->bytes);
            return count.error();
        }
        beginRequest();
        const bool syncs = file.durability == Durability::Durable
            && sftp_extension_supported(m_sftp, "fsync@openssh.com", "1");
        if (syncs && sftp_fsync(handle.get()) != 0
            && sftp_get_error(m_sftp) != SSH_FX_OP_UNSUPPORTED)
            return lastError();
        beginRequest();
        if (sftp_close(handle.release()) != 0)
            return lastError();
        return ValueMap();
    }

private:
    using Attributes = std::unique_ptr<sftp_attributes_struct, void (*)(sftp_attributes)>;
    using Handle = std::unique_ptr<sftp_file_struct, int (*)(sftp_file)>;

    Result<sftp_file> openForUpload(const QByteArray &path, const FileUpload &file)
    {
        if (file.mode == UploadMode::Append && !file.earlierSize) {
            const Result<sftp_file> created = SftpPipeline::createForAppending(m_sftp, path);
            if (created && *created)
                *file.opening = FileOpening::Created;
            if (!created || *created)
                return created;
        }
        beginRequest();
        const sftp_file opened = sftp_open(m_sftp, path.constData(), openFlags(file.mode), 0666);
        if (!opened)
            return lastError();
        *file.opening = file.mode == UploadMode::Create ? FileOpening::Created
                                                        : FileOpening::Opened;
        return opened;
    }

    static FileEntry entryFrom(const sftp_attributes_struct &attributes)
    {
        return {.name = QByteArray(attributes.name),
                .isFolder = attributes.type == SSH_FILEXFER_TYPE_DIRECTORY,
                .state = {qint64(attributes.size), modifiedAt(attributes.mtime * 1000LL)}};
    }

    SftpPipeline pipelineFor(const Handle &file)
    {
        beginRequest();
        return {file.get(), [this] { beginRequest(); }};
    }

    Result<qint64> bytesOf(const Result<SftpPipeline::Outcome> &transfer)
    {
        if (!transfer) { // Closing the file must not wait behind the replies that are still due.
            ::shutdown(m_socket.descriptor(), SHUT_RDWR);
            return transfer.error();
        }
        m_sftp->errnum = transfer->status;
        return transfer->status == SSH_FX_OK ? Result<qint64>(transfer->bytes) : lastError();
    }

    void cutOff(const QByteArray &path, qint64 size)
    {
        sftp_attributes_struct attributes = {};
        attributes.flags = SSH_FILEXFER_ATTR_SIZE;
        attributes.size = uint64_t(size);
        sftp_setstat(m_sftp, path.constData(), &attributes);
    }

    void beginRequest()
    {
        CallWatch::current()->noteProgress();
        if (m_sftp)
            m_sftp->errnum = SSH_FX_OK; // A transport error leaves the previous status in place.
    }

    Result<void> outcome(int status) const { return status == 0 ? Result<void>() : lastError(); }

    Error lastError() const
    {
        if (!ssh_is_connected(m_ssh->handle()) || ssh_channel_is_eof(m_sftp->channel))
            return {ErrorCode::Io, u"the server closed the connection"_s};
        const int status = sftp_get_error(m_sftp);
        switch (status) {
        case SSH_FX_OK:
        case SSH_FX_EOF:
        case SSH_FX_NO_CONNECTION:
        case SSH_FX_CONNECTION_LOST: return m_ssh->lastError();
        case SSH_FX_NO_SUCH_FILE:
        case SSH_FX_NO_SUCH_PATH: return {ErrorCode::NotFound, u"No such file or directory"_s};
        case SSH_FX_PERMISSION_DENIED:
        case SSH_FX_WRITE_PROTECT: return {ErrorCode::Invalid, u"Permission denied"_s};
        default: return {ErrorCode::Busy, u"the server failed with SFTP status %1"_s.arg(status)};
        }
    }

    const FileServer m_server;
    const SftpOptions m_options;
    const Socket m_socket;
    std::optional<SshSession> m_ssh;
    sftp_session m_sftp = nullptr;
};

template<typename R, typename... Parameters, typename... Arguments>
R SftpFileSystem::run(R (Connection::*method)(Parameters...), const Arguments &...arguments)
{
    // Servers and firewalls drop idle connections, and a failed append could not be repeated.
    if (m_connection && m_untilIdle.hasExpired())
        (void)supervise(&Connection::examine, QByteArray("."));
    if (!m_connection)
        RETURN_IF_ERROR(connect());
    return supervise(method, arguments...);
}

template<typename R, typename... Parameters, typename... Arguments>
R SftpFileSystem::supervise(R (Connection::*method)(Parameters...), const Arguments &...arguments)
{
    if (stopToken().stop_requested())
        return Error{ErrorCode::Stopped, u"the transfer was interrupted"_s};

    // libssh does not always notice that the connection is gone.
    QDeadlineTimer untilLost(QDeadlineTimer::Forever);
    const auto isCanceled = [&] {
        if (untilLost.isForever() && m_connection->hasPeerClosed())
            untilLost.setRemainingTime(std::chrono::seconds(1));
        return stopToken().stop_requested() || untilLost.hasExpired();
    };
    R result = m_thread->call(
        [connection = m_connection, method, arguments...] {
            return std::invoke(method, *connection, arguments...);
        },
        isCanceled);
    m_untilIdle.setRemainingTime(std::chrono::seconds(1));
    if (result || !isOutage(result.error()))
        return result;

    const bool isLost = result.error().code == ErrorCode::Stopped && !stopToken().stop_requested();
    if (!m_thread->isInterrupted())
        m_rejectedHostKey = m_connection->rejectedHostKey();
    disconnect();
    return isLost ? R(Error{ErrorCode::Io, u"the server closed the connection"_s}) : result;
}

Result<void> SftpFileSystem::connect()
{
    m_rejectedHostKey.clear();
    StopSignal stop;
    const std::stop_callback onStop(stopToken(), [&stop] { stop.raise(); });
    Result<Socket> socket = Socket::connectTo(QString::fromUtf8(server().host), server().port, {},
                                              0, server().timeout, stop);
    if (!socket) {
        return Error{socket.error().code,
                     u"cannot connect to %1: %2"_s.arg(QString::fromUtf8(server().authority()),
                                                       socket.error().message)};
    }

    // The keepalive messages of SSH go on while its SFTP server hangs.
    m_thread.emplace(u"SFTP Client"_s);
    m_thread->watch().setTimeout(server().timeout, CallWatch::Traffic::IsIgnored);
    m_thread->watch().add(socket->descriptor());
    m_connection = std::make_shared<Connection>(server(), m_options, std::move(socket).value());
    const Result<void> loggedIn = supervise(&Connection::logIn);
    if (!loggedIn)
        disconnect();
    return loggedIn;
}

void SftpFileSystem::disconnect()
{
    if (m_connection) {
        m_thread->close(
            [connection = std::exchange(m_connection, nullptr)] { connection->close(); },
            std::chrono::milliseconds(100));
    }
}

QByteArray SftpFileSystem::folderIdentity(const QByteArray &folder)
{
    const Result<QByteArray> resolved = run(&Connection::resolve, folder);
    return resolved ? *resolved : folder;
}

Result<FileEntry> SftpFileSystem::entryAt(const QByteArray &path)
{
    return run(&Connection::examine, path);
}

Result<void> SftpFileSystem::remove(const QByteArray &path)
{
    return run(&Connection::remove, path);
}

Result<std::vector<FileEntry>> SftpFileSystem::fetchEntries(const QByteArray &folder)
{
    return run(&Connection::list, folder);
}

Result<QByteArray> SftpFileSystem::download(const QByteArray &path, FileRange range)
{
    if (m_downloadedBytes >= maxSessionBytes) {
        disconnect();
        m_downloadedBytes = 0;
    }
    m_downloadedBytes += range.length;
    return run(&Connection::download, path, range);
}

Result<ValueMap> SftpFileSystem::upload(const QByteArray &path, const FileUpload &file)
{
    *file.wasKeptOut = true;
    return run(&Connection::upload, path, file);
}

Result<void> SftpFileSystem::rename(const QByteArray &from, const QByteArray &to)
{
    return run(&Connection::rename, from, to);
}

Result<void> SftpFileSystem::createFolder(const QByteArray &path)
{
    return run(&Connection::createFolder, path);
}

} // namespace

std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server,
                                                const SftpOptions &options)
{
    return std::make_unique<SftpFileSystem>(server, options);
}

} // namespace millrace
