// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/disk_reserve.h"

#include "engine/base/literals.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

#include <fcntl.h>
#include <sys/statvfs.h>
#include <unistd.h>

namespace millrace {

DiskReserve::DiskReserve(const QString &folder)
    : m_folder(folder), m_path(QDir(folder).filePath(u"millrace.reserve"_s))
{}

std::optional<DiskSpace> DiskReserve::measure() const
{
    struct statvfs disk = {};
    if (::statvfs(QFile::encodeName(m_folder).constData(), &disk) != 0 || disk.f_blocks == 0)
        return std::nullopt;
    const qint64 eighth = qint64(disk.f_blocks / 8) * qint64(disk.f_frsize);
    DiskSpace space;
    space.free = qint64(disk.f_bavail) * qint64(disk.f_frsize);
    space.margin = std::min<qint64>(eighth, 64 << 20);
    space.reserve = std::min<qint64>(eighth, 16 << 20);
    space.hasReserve = QFileInfo(m_path).size() >= space.reserve;
    return space;
}

void DiskReserve::restore() const
{
    const std::optional<DiskSpace> space = measure();
    if (!space || space->hasReserve || space->usable() < 2 * space->margin)
        return;
    const int file = ::open(QFile::encodeName(m_path).constData(), O_RDWR | O_CREAT | O_CLOEXEC,
                            0600);
    if (file < 0)
        return;
    if (::posix_fallocate(file, 0, space->reserve) != 0)
        QFile::remove(m_path);
    ::close(file);
}

bool DiskReserve::isWritable() const
{
    const int file = ::open(QFile::encodeName(m_path).constData(), O_WRONLY | O_CLOEXEC);
    if (file < 0)
        return false;
    const bool isAccepted = ::pwrite64(file, "", 0, 0) == 0;
    ::close(file);
    return isAccepted;
}

bool DiskReserve::releaseIfLow() const
{
    const std::optional<DiskSpace> space = measure();
    if (!space || space->free >= space->margin)
        return false;
    QFile::remove(m_path);
    return true;
}

} // namespace millrace
