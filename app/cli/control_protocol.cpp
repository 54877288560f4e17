// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/control_protocol.h"

#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"
#include "engine/rpc/protocol.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

#include <array>
#include <sys/socket.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

namespace millrace {

namespace {

// Returns true for a real directory that only the current user can access.
bool isPrivateFolder(const QByteArray &path)
{
    struct stat info = {};
    return ::lstat(path.constData(), &info) == 0 && S_ISDIR(info.st_mode)
        && info.st_uid == ::getuid() && (info.st_mode & 077) == 0;
}

} // namespace

QString controlSocketFolder()
{
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    if (!runtime.isEmpty() && isPrivateFolder(QFile::encodeName(runtime)))
        return runtime;
    const QString own = QDir::tempPath() + u"/millrace-%1"_s.arg(::getuid());
    ::mkdir(QFile::encodeName(own).constData(), 0700);
    return isPrivateFolder(QFile::encodeName(own)) ? own : QString();
}

QString controlSocketPath(const QString &folder, const QString &dataDir)
{
    QString canonical = QFileInfo(dataDir).canonicalFilePath();
    if (canonical.isEmpty())
        canonical = dataDir;
    const QByteArray hash = QCryptographicHash::hash(canonical.toUtf8(),
                                                     QCryptographicHash::Sha256);
    return u"%1/millrace-%2.sock"_s.arg(folder, QString::fromLatin1(hash.toHex().left(16)));
}

// The lock file names only the folder, so a copy of a workspace never reaches the original's
// engine.
Result<std::unique_ptr<rpc::Transport>> connectToEngine(const QString &dataDir)
{
    const QDeadlineTimer deadline(3 * controlSocketCheckInterval);
    for (;;) {
        const QString published = FolderLock::publishedAddress(dataDir);
        const QString folder = published.isEmpty() ? controlSocketFolder() : published;
        if (isPrivateFolder(QFile::encodeName(folder))) {
            if (auto transport = rpc::Transport::toSocket(controlSocketPath(folder, dataDir)))
                return transport;
        }
        if (published.isEmpty() || deadline.hasExpired())
            break;
        std::this_thread::sleep_for(std::chrono::milliseconds(50)); // The socket may come back.
    }
    QString problem = u"no engine is running on %1"_s.arg(dataDir);
    if (const QFileInfo folder(dataDir); folder.exists() && folder.ownerId() != ::getuid())
        problem += u" for this user; the folder belongs to %1"_s.arg(folder.owner());
    return Error{ErrorCode::Stopped, problem};
}

Result<Result<QJsonValue>> sendControlRequest(const QString &dataDir, const QJsonObject &request,
                                              const std::function<void(int, int)> &onProgress)
{
    ASSIGN_OR_RETURN(const auto transport, connectToEngine(dataDir));
    const int socket = transport->descriptor();
    constexpr int commandId = 2;
    QByteArray output = rpc::requestLine(1, u"session.open"_s, QJsonArray{rpc::protocolVersion})
        + rpc::requestLine(commandId, u"command"_s, request);
    for (ssize_t size = 0; size >= 0 && !output.remove(0, size).isEmpty();)
        size = TEMP_FAILURE_RETRY(
            ::send(socket, output.constData(), size_t(output.size()), MSG_NOSIGNAL));

    rpc::LineBuffer input;
    std::array<char, 64 << 10> buffer;
    for (;;) {
        const ssize_t size = TEMP_FAILURE_RETRY(::read(socket, buffer.data(), buffer.size()));
        if (size <= 0 || !input.append({buffer.data(), size}))
            return Result<QJsonValue>(
                Error{ErrorCode::Io, u"the engine ended before it answered"_s});
        while (const std::optional<QByteArray> line = input.take()) {
            const QJsonObject message = QJsonDocument::fromJson(*line).object();
            if (message["method"_L1] == "call.progress"_L1) {
                if (onProgress)
                    onProgress(message["params"_L1][1].toInt(), message["params"_L1][2].toInt());
            } else if (auto outcome = rpc::outcomeOf(message);
                       !outcome || message["id"_L1] == commandId) {
                return outcome;
            }
        }
    }
}

} // namespace millrace
