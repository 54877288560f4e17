// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/control_protocol.h"

#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QDir>
#include <QFileInfo>
#include <QJsonDocument>
#include <QLocalSocket>

#include <array>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

namespace millrace {

namespace {

constexpr std::array<std::pair<ErrorCode, const char *>, 10> codeNames{{
    {ErrorCode::NotFound, "NotFound"},
    {ErrorCode::Invalid, "Invalid"},
    {ErrorCode::Io, "Io"},
    {ErrorCode::Timeout, "Timeout"},
    {ErrorCode::Exhausted, "Exhausted"},
    {ErrorCode::Busy, "Busy"},
    {ErrorCode::Stopped, "Stopped"},
    {ErrorCode::Corrupt, "Corrupt"},
    {ErrorCode::Script, "Script"},
    {ErrorCode::Newer, "Newer"},
}};

// Returns true for a real directory that only the current user can access.
bool isPrivateFolder(const QByteArray &path)
{
    struct stat info = {};
    return ::lstat(path.constData(), &info) == 0 && S_ISDIR(info.st_mode)
        && info.st_uid == ::getuid() && (info.st_mode & 077) == 0;
}

// The lock file names only the folder, so a copy of a workspace never reaches the original's
// engine.
bool connectToEngine(QLocalSocket &socket, const QString &dataDir)
{
    const QDeadlineTimer deadline(3 * controlSocketCheckInterval);
    for (;;) {
        const QString published = FolderLock::publishedAddress(dataDir);
        const QString folder = published.isEmpty() ? controlSocketFolder() : published;
        if (isPrivateFolder(QFile::encodeName(folder))) {
            socket.connectToServer(controlSocketPath(folder, dataDir));
            if (socket.waitForConnected(5000))
                return true;
            socket.abort();
        }
        if (published.isEmpty() || deadline.hasExpired())
            return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(50)); // The socket may come back.
    }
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

QString errorCodeName(ErrorCode code)
{
    for (const auto &[value, name] : codeNames) {
        if (value == code)
            return QString::fromLatin1(name);
    }
    return {};
}

ErrorCode errorCodeFromName(const QString &text)
{
    for (const auto &[value, name] : codeNames) {
        if (text == QLatin1String(name))
            return value;
    }
    return ErrorCode::Invalid;
}

QJsonObject successResponse(const QJsonValue &result)
{
    return {{u"ok"_s, true}, {u"result"_s, result}};
}

QJsonObject errorResponse(const Error &error)
{
    return {
        {u"ok"_s, false}, {u"code"_s, errorCodeName(error.code)}, {u"message"_s, error.message}};
}

Result<Result<QJsonValue>> sendControlRequest(const QString &dataDir, const QJsonObject &request)
{
    QLocalSocket socket;
    if (!connectToEngine(socket, dataDir))
        return Error{ErrorCode::Stopped, u"no engine is running on %1"_s.arg(dataDir)};
    socket.write(QJsonDocument(request).toJson(QJsonDocument::Compact) + '\n');
    QByteArray answer;
    while (!answer.endsWith('\n')) {
        if (socket.bytesAvailable() == 0 && !socket.waitForReadyRead(-1))
            return Result<QJsonValue>(
                Error{ErrorCode::Io, u"the engine ended before it answered"_s});
        answer += socket.readAll();
    }
    const QJsonObject object = QJsonDocument::fromJson(answer).object();
    if (object.value(QLatin1String("ok")).toBool())
        return Result<QJsonValue>(object.value(QLatin1String("result")));
    return Result<QJsonValue>(
        Error{errorCodeFromName(object.value(QLatin1String("code")).toString()),
              object.value(QLatin1String("message")).toString()});
}

} // namespace millrace
