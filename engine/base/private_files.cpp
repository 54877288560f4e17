// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/private_files.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace millrace {

void preparePrivateFile(const QString &path)
{
    // An existing file must not be opened: closing it would release this process's locks on it.
    const QByteArray name = QFile::encodeName(path);
    const int descriptor = ::open(name.constData(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (descriptor >= 0)
        ::close(descriptor);
    else if (QFileInfo(path).isFile())
        ::chmod(name.constData(), 0600);
}

Result<void> preparePrivateFolder(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    struct stat info{};
    if (::stat(name.constData(), &info) != 0 || !S_ISDIR(info.st_mode))
        return createFolders(path, FileAccess::OwnerOnly);
    if (QDir(path).isEmpty(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot))
        ::chmod(name.constData(), info.st_mode & S_IRWXU); // Fails if another user owns it.
    return {};
}

void warnIfWorkspaceIsShared(const QString &folder)
{
    QStringList paths{folder};
    for (const QFileInfo &file : QDir(folder).entryInfoList({u"millrace.*"_s}, QDir::Files))
        paths += file.filePath();
    for (const QString &path : std::as_const(paths)) {
        struct stat info{};
        if (::stat(QFile::encodeName(path).constData(), &info) != 0 || (info.st_mode & 077) == 0)
            continue;
        Log::warning(
            "app",
            u"The workspace's permissions admit other users; restrict it with chmod -R go="_s,
            {{"path", path}, {"mode", u"0"_s + QString::number(info.st_mode & 0777, 8)}});
        return;
    }
}

} // namespace millrace
