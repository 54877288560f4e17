// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/folder_lock.h"

#include "engine/base/literals.h"
#include "engine/base/private_files.h"

#include <QFile>

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace millrace {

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
    const QByteArray path = QFile::encodeName(folder + QLatin1String("/millrace.lock"));
    const int descriptor = ::open(path.constData(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (descriptor < 0)
        return refused(errno);
    if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0) {
        char holder[32] = {};
        const ssize_t length = ::read(descriptor, holder, sizeof holder - 1);
        ::close(descriptor);
        return Error{
            ErrorCode::Busy,
            u"The data folder %1 is in use by another Millrace (process %2)"_s.arg(
                folder, length > 0 ? QString::fromLatin1(holder).trimmed() : u"unknown"_s)};
    }
    // The process ID is only for diagnostics; the lock does not depend on it.
    const QByteArray pid = QByteArray::number(qint64(::getpid())) + '\n';
    if (::ftruncate(descriptor, 0) != 0
        || ::pwrite(descriptor, pid.constData(), size_t(pid.size()), 0) != pid.size()) {
        const int error = errno;
        ::close(descriptor);
        return refused(error);
    }
    return std::unique_ptr<FolderLock>(new FolderLock(descriptor));
}

FolderLock::~FolderLock()
{
    ::close(m_descriptor);
}

} // namespace millrace
