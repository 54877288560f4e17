// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/base/side_thread.h"
#include "engine/net/files/remote_file_system.h"
#include "engine/net/files/sftp_pipeline.h"
#include "engine/net/files/ssh_session.h"
#include "engine/net/socket.h"

#include <libssh/sftp.h>

#include <atomic>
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

    QByteArray folderIdentity(const QByteArray &folder) override
    {
        const auto resolved = run<QByteArray>([&]() -> Result<QByteArray> {
            const std::unique_ptr<char, void (*)(char *)> path(
                sftp_canonicalize_path(m_sftp, folder.constData()), ssh_string_free_char);
            if (!path)
                return lastError();
            return QByteArray(path.get());
        });
        return resolved ? *resolved : folder;
    }

    Result<FileEntry> entryAt(const QByteArray &path) override
    {
        return run<FileEntry>([&] { return examine(path); });
    }

    Result<void> remove(const QByteArray &path) override
    {
        return run<void>([&] { return outcome(sftp_unlink(m_sftp, path.constData())); });
    }

private:
    using Clock = std::chrono::steady_clock;
    using Attributes = std::unique_ptr<sftp_attributes_struct, void (*)(sftp_attributes)>;
    using Handle = std::unique_ptr<sftp_file_struct, int (*)(sftp_file)>;
    // With some servers, a session of libssh 0.10 fails after about 1 GiB, when new keys are due. A
    // larger batch file would then be interrupted at the same place in every poll.
    static constexpr qint64 maxSessionBytes = 512 << 20;

    Result<std::vector<FileEntry>> fetchEntries(const QByteArray &folder) override
    {
        return run<std::vector<FileEntry>>([&]() -> Result<std::vector<FileEntry>> {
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
        });
    }

    Result<QByteArray> download(const QByteArray &path, FileRange range) override
    {
        if (m_downloadedBytes >= maxSessionBytes) {
            disconnect();
            m_downloadedBytes = 0;
        }
        m_downloadedBytes += range.length;
        return run<QByteArray>([&]() -> Result<QByteArray> {
            const Handle file(sftp_open(m_sftp, path.constData(), O_RDONLY, 0), sftp_close);
            if (!file)
                return lastError();
            QByteArray bytes(range.length + (range.reachesEnd ? 1 : 0), Qt::Uninitialized);
            ASSIGN_OR_RETURN(const qint64 count,
                             bytesOf(pipelineFor(file).read(range.offset, bytes)));
            bytes.truncate(count);
            return bytes;
        });
    }

    Result<ValueMap> upload(const QByteArray &path, const FileUpload &file) override
    {
        *file.wasKeptOut = true;
        return run<ValueMap>([&]() -> Result<ValueMap> {
            Handle handle(sftp_open(m_sftp, path.constData(), openFlags(file.mode), 0666),
                          sftp_close);
            if (!handle)
                return lastError();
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
        });
    }

    Result<void> rename(const QByteArray &from, const QByteArray &to) override
    {
        return run<void>(
            [&] { return outcome(sftp_rename(m_sftp, from.constData(), to.constData())); });
    }

    Result<void> createFolder(const QByteArray &path) override
    {
        return run<void>([&] { return outcome(sftp_mkdir(m_sftp, path.constData(), 0777)); });
    }

    static FileEntry entryFrom(const sftp_attributes_struct &attributes)
    {
        return {.name = QByteArray(attributes.name),
                .isFolder = attributes.type == SSH_FILEXFER_TYPE_DIRECTORY,
                .state = {qint64(attributes.size), modifiedAt(attributes.mtime * 1000LL)}};
    }

    Result<FileEntry> examine(const QByteArray &path)
    {
        const Attributes found(sftp_stat(m_sftp, path.constData()), sftp_attributes_free);
        if (!found)
            return lastError();
        return entryFrom(*found);
    }

    SftpPipeline pipelineFor(const Handle &file)
    {
        beginRequest();
        return {file.get(), [this] { beginRequest(); }};
    }

    Result<qint64> bytesOf(const Result<SftpPipeline::Outcome> &transfer)
    {
        if (!transfer) { // Closing the file must not wait behind the replies that are still due.
            ::shutdown(m_socket->descriptor(), SHUT_RDWR);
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
        m_lastRequest = Clock::now();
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

    template<typename T>
    Result<T> run(const std::function<Result<T>()> &work)
    {
        // Servers and firewalls drop idle connections, and a failed append could not be repeated.
        if (m_sftp && Clock::now() - m_lastRequest.load() > std::chrono::seconds(1))
            (void)supervise<FileEntry>([this] { return examine("."); });
        if (!m_sftp)
            RETURN_IF_ERROR(connect());
        return supervise<T>(work);
    }

    // libssh's SFTP calls can be neither interrupted nor reliably timed out. So they run on another
    // thread, and this one shuts the socket down to end them. It always waits for their return.
    template<typename T>
    Result<T> supervise(const std::function<Result<T>()> &work)
    {
        std::optional<Error> interruption;
        const auto watch = [&] {
            const std::chrono::milliseconds timeout = server().timeout;
            if (stopToken().stop_requested())
                interruption = Error{ErrorCode::Stopped, u"the transfer was interrupted"_s};
            else if (timeout.count() > 0 && Clock::now() - m_lastRequest.load() > timeout)
                interruption = Error{ErrorCode::Timeout,
                                     u"the peer sent no data for %1 ms"_s.arg(timeout.count())};
            if (interruption)
                ::shutdown(m_socket->descriptor(), SHUT_RDWR);
            return false;
        };

        beginRequest();
        watch();
        Result<T> result = m_thread.call(work, watch);
        if (interruption || (!result && isOutage(result.error())))
            disconnect();
        if (interruption && !result)
            return *interruption;
        return result;
    }

    Result<void> connect()
    {
        m_rejectedHostKey.clear();
        StopSignal stop;
        const std::stop_callback onStop(stopToken(), [&stop] { stop.raise(); });
        Result<Socket> socket = Socket::connectTo(QString::fromUtf8(server().host), server().port,
                                                  {}, 0, server().timeout, stop);
        if (!socket) {
            return Error{socket.error().code,
                         u"cannot connect to %1: %2"_s.arg(QString::fromUtf8(server().authority()),
                                                           socket.error().message)};
        }

        m_socket.emplace(std::move(socket).value());
        m_ssh.emplace(server(), m_options);
        const Result<void> started = supervise<void>([this]() -> Result<void> {
            if (const Result<void> loggedIn = m_ssh->logIn(m_socket->descriptor()); !loggedIn) {
                m_rejectedHostKey = m_ssh->rejectedHostKey();
                return loggedIn;
            }
            beginRequest();
            m_sftp = sftp_new(m_ssh->handle());
            return m_sftp && sftp_init(m_sftp) == 0 ? Result<void>() : m_ssh->lastError();
        });
        if (started && !m_sftp) // It was interrupted just as it succeeded.
            return Error{ErrorCode::Io, u"the connection was interrupted"_s};
        return started;
    }

    void disconnect()
    {
        if (m_socket) // Keeps libssh from waiting for the server.
            ::shutdown(m_socket->descriptor(), SHUT_RDWR);
        sftp_free(std::exchange(m_sftp, nullptr));
        m_ssh.reset();
        m_socket.reset();
    }

    const SftpOptions m_options;
    SideThread m_thread{u"SFTP Client"_s};
    std::optional<Socket> m_socket;
    std::optional<SshSession> m_ssh;
    sftp_session m_sftp = nullptr;
    std::atomic<Clock::time_point> m_lastRequest{Clock::time_point()};
    QString m_rejectedHostKey;
    qint64 m_downloadedBytes = 0;
};

} // namespace

std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server,
                                                const SftpOptions &options)
{
    return std::make_unique<SftpFileSystem>(server, options);
}

} // namespace millrace
