// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds out in advance whether a local folder can be changed. All functions are thread-safe.

#include <QFile>
#include <QFileInfo>

#include <cerrno>
#include <system_error>

#include <fcntl.h>
#include <unistd.h>

namespace millrace {

/// Returns the text of an errno value. Under systemd, that of EROFS names the remedy, because the
/// service sees most folders as read-only whatever their permissions are.
inline QString errnoText(int error)
{
    QString text = QString::fromStdString(std::generic_category().message(error));
    if (error == EROFS && qEnvironmentVariableIsSet("INVOCATION_ID"))
        text += QLatin1String(" (add the folder to ReadWritePaths of the systemd service)");
    return text;
}

/// Returns EROFS or EACCES if that keeps files from being created or deleted in `folder`, and
/// otherwise 0. A missing folder is judged by its nearest existing ancestor. Nothing is written.
inline int folderWriteError(const QString &folder)
{
    QString path = folder;
    // With "/.", a file in place of the folder gives ENOTDIR instead of its own permissions.
    while (::faccessat(AT_FDCWD, QFile::encodeName(path + QLatin1String("/.")).constData(),
                       W_OK | X_OK, AT_EACCESS)
           != 0) {
        const int error = errno;
        const QString parent = QFileInfo(path).path();
        if (error != ENOENT || parent == path)
            return error == EROFS || error == EACCES ? error : 0;
        path = parent;
    }
    return 0;
}

} // namespace millrace
