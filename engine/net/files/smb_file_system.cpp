// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/base/supervised_thread.h"
#include "engine/net/files/remote_file_system.h"

#include <QScopeGuard>

#include <libsmbclient.h>

#include <cerrno>
#include <mutex>
#include <system_error>

#include <dlfcn.h>

namespace millrace {

namespace {

// Loaded on first use, because its hundred dependencies would slow down every start.
void *smbLibrary()
{
    static void *const library = dlopen("libsmbclient.so.0", RTLD_NOW | RTLD_LOCAL);
    return library;
}

#define SMBC(name) reinterpret_cast<decltype(&smbc_##name)>(dlsym(smbLibrary(), "smbc_" #name))

// All contexts of libsmbclient share unprotected state, including the protocol versions.
std::unique_lock<std::mutex> lockSmbLibrary()
{
    static std::mutex mutex;
    return std::unique_lock(mutex);
}

Error lastSmbError()
{
    const int number = errno;
    const QString text = QString::fromStdString(std::generic_category().message(number));
    switch (number) {
    case ENOENT:
    case ENOTDIR: return {ErrorCode::NotFound, text};
    case EACCES:
    case EPERM:
    case EEXIST:
    case EISDIR:
    case EXDEV:
    case ENAMETOOLONG: return {ErrorCode::Invalid, text};
    case EBUSY: return {ErrorCode::Busy, text};
    case ETIMEDOUT: return {ErrorCode::Timeout, text};
    default: return {ErrorCode::Io, u"the SMB request failed: "_s + text};
    }
}

Result<void> smbOutcome(int status)
{
    return status == 0 ? Result<void>() : lastSmbError();
}

// A context of libsmbclient. Its methods need the library's lock.
class SmbContext
{
public:
    SmbContext(FileServer server, SmbOptions options)
        : m_server(std::move(server)), m_options(std::move(options))
    {}

    Result<SMBCCTX *> activate()
    {
        if (!smbLibrary())
            return Error{ErrorCode::Io, u"SMB requires the package libsmbclient"_s};

        if (!m_context) {
            m_context = SMBC(new_context)();
            if (!m_context)
                return lastSmbError();
            constexpr int oneDay = 86'400'000; // It limits whole requests, and not silence.
            SMBC(setTimeout)(m_context, oneDay);
            SMBC(setPort)(m_context, m_server.port);
            SMBC(setLogCallback)(m_context, nullptr, [](void *, int, const char *) {});
            SMBC(setOptionNoAutoAnonymousLogin)(m_context, true);
            SMBC(setOptionUseCCache)(m_context, false);
            SMBC(setOptionUserData)(m_context, this);
            SMBC(setFunctionAuthDataWithContext)(m_context, &onLogin);
            if (!SMBC(init_context)(m_context))
                return Error{ErrorCode::Io, u"libsmbclient could not be initialized"_s};
        }

        if (!SMBC(setOptionProtocols)(m_context, m_options.minProtocol.constData(),
                                      m_options.maxProtocol.constData()))
            return Error{ErrorCode::Io, u"libsmbclient does not support these SMB versions"_s};
        return m_context;
    }

    void close()
    {
        if (m_context)
            SMBC(free_context)(std::exchange(m_context, nullptr), 1);
    }

private:
    static void onLogin(SMBCCTX *context, const char *, const char *, char *domain, int domainSize,
                        char *user, int userSize, char *password, int passwordSize)
    {
        const FileServer &server =
            static_cast<SmbContext *>(SMBC(getOptionUserData)(context))->m_server;
        const char *name = server.userName.constData();
        if (const char *separator = std::strpbrk(name, "\\/|@:;")) { // As in OIE.
            qstrncpy(domain, name, std::min(size_t(domainSize), size_t(separator - name + 1)));
            name = separator + 1;
        }
        qstrncpy(user, name, size_t(userSize));
        qstrncpy(password, server.password.constData(), size_t(passwordSize));
    }

    const FileServer m_server;
    const SmbOptions m_options;
    SMBCCTX *m_context = nullptr;
};

// Its calls can be abandoned, and so must capture everything by value.
class SmbFileSystem final : public RemoteFileSystem
{
public:
    SmbFileSystem(const FileServer &fileServer, SmbOptions options)
        : RemoteFileSystem(fileServer), m_options(std::move(options))
    {}
    ~SmbFileSystem() override { disconnect(); }

    // After a colon, the content would go to a hidden stream of another file.
    Result<void> checkPath(const QByteArray &path) const override
    {
        if (std::ranges::any_of(
                path, [](char c) { return uchar(c) < ' ' || std::strchr(":*?\"<>|", c); }))
            return Error{ErrorCode::Invalid,
                         u"SMB does not allow control characters or any of :*?\"<>| in a name"_s};
        return {};
    }

    Result<FileEntry> entryAt(const QByteArray &path) override
    {
        return run<FileEntry>(path, [](SMBCCTX *smb, const char *url) -> Result<FileEntry> {
            struct stat status = {};
            if (SMBC(getFunctionStat)(smb)(smb, url, &status) != 0)
                return lastSmbError();
            return entryFrom({}, status);
        });
    }

    // The server refuses to exclude other writers while there is one.
    bool isOpenForWriting(const QByteArray &path) override
    {
        const Result<void> opened = run<void>(path, [](SMBCCTX *smb, const char *url) {
            const smbc_share_mode usual = SMBC(getOptionOpenShareMode)(smb);
            const auto restore = qScopeGuard([&] { SMBC(setOptionOpenShareMode)(smb, usual); });
            SMBC(setOptionOpenShareMode)(smb, SMBC_SHAREMODE_DENY_WRITE);
            SMBCFILE *file = SMBC(getFunctionOpen)(smb)(smb, url, O_RDONLY, 0);
            return smbOutcome(file ? SMBC(getFunctionClose)(smb)(smb, file) : -1);
        });
        return !opened && opened.error().code == ErrorCode::Busy;
    }

    Result<void> remove(const QByteArray &path) override
    {
        return run<void>(path, [](SMBCCTX *smb, const char *url) {
            return smbOutcome(SMBC(getFunctionUnlink)(smb)(smb, url));
        });
    }

private:
    static constexpr qint64 pieceBytes = 1 << 20;

    Result<std::vector<FileEntry>> fetchEntries(const QByteArray &folder) override
    {
        if (folder == "/")
            return Error{ErrorCode::Invalid, u"it is not on an existing share"_s};
        using Entries = std::vector<FileEntry>;
        return run<Entries>(folder, [](SMBCCTX *smb, const char *url) -> Result<Entries> {
            SMBCFILE *directory = SMBC(getFunctionOpendir)(smb)(smb, url);
            if (!directory)
                return lastSmbError();
            const auto closer = qScopeGuard(
                [&] { SMBC(getFunctionClosedir)(smb)(smb, directory); });
            const auto next = SMBC(getFunctionReaddirPlus2)(smb);
            Entries entries;
            struct stat status = {};
            while (const libsmb_file_info *info = next(smb, directory, &status))
                entries.push_back(entryFrom(info->name, status));
            return entries;
        });
    }

    Result<QByteArray> download(const QByteArray &path, FileRange range) override
    {
        return run<QByteArray>(path, [range](SMBCCTX *smb, const char *url) -> Result<QByteArray> {
            SMBCFILE *file = SMBC(getFunctionOpen)(smb)(smb, url, O_RDONLY, 0);
            if (!file)
                return lastSmbError();
            const auto closer = qScopeGuard([&] { SMBC(getFunctionClose)(smb)(smb, file); });
            if (SMBC(getFunctionLseek)(smb)(smb, file, range.offset, SEEK_SET) < 0)
                return lastSmbError();
            QByteArray bytes(range.length + (range.reachesEnd ? 1 : 0), Qt::Uninitialized);
            for (qint64 done = 0; done < bytes.size();) {
                const auto size = size_t(std::min<qint64>(pieceBytes, bytes.size() - done));
                const ssize_t count = SMBC(getFunctionRead)(smb)(smb, file, bytes.data() + done,
                                                                 size);
                if (count < 0)
                    return lastSmbError();
                if (count == 0)
                    bytes.truncate(done);
                done += count;
            }
            return bytes;
        });
    }

    Result<ValueMap> upload(const QByteArray &path, const FileUpload &file) override
    {
        return run<ValueMap>(path, [file](SMBCCTX *smb, const char *url) -> Result<ValueMap> {
            SMBCFILE *handle = openForUpload(smb, url, file);
            *file.wasKeptOut = !handle;
            if (!handle)
                return lastSmbError();
            Result<ValueMap> result = ValueMap();
            for (qint64 done = 0; result && done < file.content.size();) {
                const auto size = size_t(std::min<qint64>(pieceBytes, file.content.size() - done));
                const ssize_t count = SMBC(getFunctionWrite)(smb)(
                    smb, handle, file.content.constData() + done, size);
                if (count <= 0)
                    result = lastSmbError();
                done += count;
            }
            if (SMBC(getFunctionClose)(smb)(smb, handle) != 0 && result)
                return lastSmbError();
            return result;
        });
    }

    Result<void> rename(const QByteArray &from, const QByteArray &to) override
    {
        RETURN_IF_ERROR(checkPath(to));
        return run<void>(from, [target = urlOf(to)](SMBCCTX *smb, const char *url) {
            return smbOutcome(SMBC(getFunctionRename)(smb)(smb, url, smb, target.constData()));
        });
    }

    Result<void> createFolder(const QByteArray &path) override
    {
        return run<void>(path, [](SMBCCTX *smb, const char *url) {
            return smbOutcome(SMBC(getFunctionMkdir)(smb)(smb, url, 0777));
        });
    }

    // Finding the end of a file requires read access, which a drop folder does not grant.
    static SMBCFILE *openForUpload(SMBCCTX *smb, const char *url, const FileUpload &file)
    {
        const auto open = [&](int flags) {
            SMBCFILE *handle = SMBC(getFunctionOpen)(smb)(smb, url, flags, 0666);
            if (handle)
                *file.opening = flags & O_EXCL ? FileOpening::Created : FileOpening::Opened;
            return handle;
        };
        if (file.mode != UploadMode::Append)
            return open(openFlags(file.mode));
        SMBCFILE *created = file.earlierSize ? nullptr : open(openFlags(UploadMode::Create));
        return created ? created : open((openFlags(file.mode) & ~O_ACCMODE) | O_RDWR);
    }

    static FileEntry entryFrom(const QByteArray &name, const struct stat &status)
    {
        const Timestamp time = status.st_mtim.tv_sec * 1000LL + status.st_mtim.tv_nsec / 1'000'000;
        return {.name = name,
                .isFolder = S_ISDIR(status.st_mode),
                .state = {status.st_size, modifiedAt(time)}};
    }

    QByteArray urlOf(const QByteArray &path) const
    {
        return "smb://" + server().authority() + path.toPercentEncoding("/");
    }

    template<typename T>
    Result<T> run(const QByteArray &path,
                  const std::function<Result<T>(SMBCCTX *, const char *)> &work)
    {
        RETURN_IF_ERROR(checkPath(path));
        if (!m_context) {
            m_context = std::make_shared<SmbContext>(server(), m_options);
            m_thread.emplace(u"SMB Client"_s);
        }
        // A call that never ended would block every other SMB connector.
        const std::chrono::milliseconds timeout = server().timeout.count() > 0
            ? server().timeout
            : std::chrono::minutes(5);
        const auto task = [work, context = m_context, url = urlOf(path), timeout,
                           stop = stopToken()]() -> Result<T> {
            const auto lock = lockSmbLibrary();
            if (stop.stop_requested())
                return Error{ErrorCode::Stopped, u"the transfer was interrupted"_s};
            CallWatch::current()->setTimeout(timeout);
            const Result<SMBCCTX *> smb = context->activate();
            Result<T> result = smb ? work(*smb, url.constData()) : Result<T>(smb.error());
            if (!result
                && (result.error().code == ErrorCode::Io
                    || result.error().code == ErrorCode::Timeout))
                context->close();
            return result;
        };
        m_thread->watch().setTimeout({}); // Waiting for another connector is no silence.
        Result<T> result = m_thread->call(task, [this] { return stopToken().stop_requested(); });
        if (m_thread->isInterrupted())
            disconnect();
        return result;
    }

    void disconnect()
    {
        if (!m_context)
            return;
        const auto close = [context = std::exchange(m_context, nullptr)] {
            const auto lock = lockSmbLibrary();
            context->close();
        };
        m_thread->close(close, std::chrono::milliseconds(100));
    }

    const SmbOptions m_options;
    std::shared_ptr<SmbContext> m_context; // Null until the first call on m_thread.
    std::optional<SupervisedThread> m_thread;
};

#undef SMBC

} // namespace

std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server, const SmbOptions &options)
{
    return std::make_unique<SmbFileSystem>(server, options);
}

} // namespace millrace
