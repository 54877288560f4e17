// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/regular_file.h"

#include "engine/base/literals.h"

#include <QFile>
#include <QScopeGuard>

#include <system_error>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace millrace {

namespace {

Error lastReadError()
{
    return {errno == ENOENT ? ErrorCode::NotFound : ErrorCode::Io,
            QString::fromStdString(std::generic_category().message(errno))};
}

} // namespace

Result<void> refuseSpecialFile(const QString &path)
{
    struct stat status = {};
    if (path == u"/dev/null" || ::stat(QFile::encodeName(path).constData(), &status) != 0
        || S_ISREG(status.st_mode))
        return {};
    return Error{ErrorCode::Io, u"%1 is not a regular file"_s.arg(path)};
}

Result<QByteArray> readRegularFile(const QString &path, qint64 maxBytes)
{
    if (!refuseSpecialFile(path))
        return Error{ErrorCode::Io, u"it is not a regular file"_s};

    // Some files in /proc look regular and empty, but block or have no end. So the size that the
    // system reports is not used.
    const int descriptor = ::open(QFile::encodeName(path).constData(),
                                  O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
    if (descriptor < 0)
        return lastReadError();

    const auto closing = qScopeGuard([descriptor] { ::close(descriptor); });
    QByteArray content;
    QByteArray piece(64 << 10, Qt::Uninitialized);
    for (;;) {
        const ssize_t count = ::read(descriptor, piece.data(), size_t(piece.size()));
        if (count == 0)
            return content;
        if (count < 0 && errno == EINTR)
            continue;
        if (count < 0)
            return lastReadError();
        if (content.size() + count > maxBytes)
            return Error{ErrorCode::Io, u"it exceeds the limit of %1 bytes"_s.arg(maxBytes)};
        content.append(piece.constData(), count);
    }
}

} // namespace millrace
