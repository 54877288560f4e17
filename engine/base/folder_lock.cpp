// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/folder_lock.h"

#include "engine/base/literals.h"
#include "engine/base/private_files.h"

#include <QFile>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace millrace {

namespace {

// The lines of the file. They only inform; the lock does not depend on them.
enum LockLine { ProcessLine, StateLine, AddressLine };

QString lockFilePath(const QString &folder)
{
    return folder + QLatin1String("/millrace.lock");
}

QByteArrayList lockFileLines(const QString &folder)
{
    QFile file(lockFilePath(folder));
    return file.open(QIODevice::ReadOnly) ? file.readAll().split('\n') : QByteArrayList();
}

// Truncates last, so that the file keeps its block on a full disk.
bool writeLockFile(int descriptor, const QByteArray &state, const QByteArray &address = {})
{
    const QByteArray text = QByteArray::number(qint64(::getpid())) + '\n' + state + '\n' + address;
    return ::pwrite(descriptor, text.constData(), size_t(text.size()), 0) == text.size()
        && ::ftruncate(descriptor, text.size()) == 0;
}

// A shared lock belongs to isServed(), which releases it at once.
bool lockExclusively(int descriptor)
{
    for (int attempt = 0; attempt < 1000; ++attempt) {
        if (::flock(descriptor, LOCK_EX | LOCK_NB) == 0)
            return true;
        if (::flock(descriptor, LOCK_SH | LOCK_NB) != 0)
            break;
        ::flock(descriptor, LOCK_UN);
        ::usleep(1000);
    }
    return false;
}

} // namespace

Result<std::unique_ptr<FolderLock>> FolderLock::take(const QString &folder)
{
    const auto refused = [&folder](int error) {
        return Error{ErrorCode::Io,
                     u"The data folder %1 can't be used: %2"_s.arg(
                         folder, QString::fromLocal8Bit(std::strerror(error)))};
    };
    if (const Result<void> created = preparePrivateFolder(folder); !created)
        return Error{
            ErrorCode::Io,
            u"The data folder %1 can't be used: %2"_s.arg(folder, created.error().message)};

    const QByteArray path = QFile::encodeName(lockFilePath(folder));
    const int descriptor = ::open(path.constData(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (descriptor < 0)
        return refused(errno);

    if (!lockExclusively(descriptor)) {
        const QByteArray holder = lockFileLines(folder).value(ProcessLine);
        ::close(descriptor);
        return Error{ErrorCode::Busy,
                     u"The data folder %1 is in use by another Millrace (process %2)"_s.arg(
                         folder, holder.isEmpty() ? u"unknown"_s : QString::fromLatin1(holder))};
    }

    const bool wasHeld = lockFileLines(folder).value(StateLine) == "held";
    if (!writeLockFile(descriptor, "held")) {
        const int error = errno;
        ::close(descriptor);
        return refused(error);
    }

    std::unique_ptr<FolderLock> lock(new FolderLock(descriptor));
    lock->m_wasAbandoned = wasHeld;
    return lock;
}

Result<void> FolderLock::publishAddress(const QString &folder, const QString &address)
{
    QFile file(lockFilePath(folder));
    if (!file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly)
        || !writeLockFile(file.handle(), "held", address.toUtf8()))
        return Error{ErrorCode::Io, u"%1 can't be written"_s.arg(file.fileName())};
    return {};
}

QString FolderLock::publishedAddress(const QString &folder)
{
    const QByteArrayList lines = lockFileLines(folder);
    const int process = lines.value(ProcessLine).toInt();
    return process > 0 && ::kill(process, 0) == 0 ? QString::fromUtf8(lines.value(AddressLine))
                                                  : QString();
}

bool FolderLock::isServed(const QString &folder)
{
    QFile file(lockFilePath(folder));
    return !lockFileLines(folder).value(AddressLine).isEmpty() && file.open(QIODevice::ReadOnly)
        && ::flock(file.handle(), LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

FolderLock::~FolderLock()
{
    writeLockFile(m_descriptor, m_isLeftAbandoned ? "held" : "released");
    ::close(m_descriptor);
}

} // namespace millrace
