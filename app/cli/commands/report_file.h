// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/base/target_file.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace millrace::commands {

/// Returns whether `path` is a symbolic link other than one such as /dev/stdout, or is in a folder
/// below the current one that a link puts elsewhere. A clone can contain either.
inline bool isRedirectedByLink(const QString &path)
{
    const QFileInfo file(path);
    const QString absolute = file.absoluteFilePath();
    if (absolute.startsWith(u"/dev/") || absolute.startsWith(u"/proc/"))
        return false;
    const QString current = QDir::current().canonicalPath() + u'/';
    const QString folder = QFileInfo(file.path()).canonicalFilePath();
    return file.isSymLink()
        || (absolute.startsWith(current) && !folder.isEmpty()
            && !QString(folder + u'/').startsWith(current));
}

/// Fails with Invalid if isRedirectedByLink().
inline Result<void> checkNotRedirected(const QString &path)
{
    if (isRedirectedByLink(path))
        return Error{ErrorCode::Invalid,
                     u"%1 leads through a symbolic link; enter the real path"_s.arg(path)};
    return {};
}

/// Like checkTargetFile(), for a report that each run rewrites. It may replace only an earlier
/// report, which has `marker` near its start, and fails with Invalid if isRedirectedByLink().
inline Result<void> checkReportFile(const QString &path, QByteArrayView marker)
{
    RETURN_IF_ERROR(checkNotRedirected(path));
    constexpr qint64 headBytes = 200;
    QFile file(path);
    const bool isReport = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly)
        && file.read(headBytes).contains(marker);
    return checkTargetFile(path, isReport ? ExistingFile::Replace : ExistingFile::Keep);
}

} // namespace millrace::commands
