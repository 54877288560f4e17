// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/machine_memory.h"

#include "engine/base/literals.h"

#include <QFile>
#include <QStringList>

#include <algorithm>

#include <unistd.h>

namespace millrace {

qint64 machineMemoryBytes(const QString &root)
{
    const auto textOf = [&root](const QString &path) {
        QFile file(root + path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    };

    qint64 bytes = qint64(::sysconf(_SC_PHYS_PAGES)) * ::sysconf(_SC_PAGESIZE);
    // See cgroups(7). A line is "ID:CONTROLLERS:PATH", and version 2 names no controllers.
    for (const QString &line : textOf(u"/proc/self/cgroup"_s).split(u'\n', Qt::SkipEmptyParts)) {
        const QString controllers = line.section(u':', 1, 1);
        if (!controllers.isEmpty() && !controllers.split(u',').contains(u"memory"))
            continue;
        const QStringList patterns = controllers.isEmpty()
            ? QStringList{u"/sys/fs/cgroup%1/memory.max"_s, u"/sys/fs/cgroup%1/memory.high"_s}
            : QStringList{u"/sys/fs/cgroup/memory%1/memory.limit_in_bytes"_s};
        for (QString group = line.section(u':', 2);; group = group.section(u'/', 0, -2)) {
            for (const QString &pattern : patterns) {
                if (const qint64 limit = textOf(pattern.arg(group)).toLongLong(); limit > 0)
                    bytes = std::min(bytes, limit);
            }
            if (!group.contains(u'/'))
                break;
        }
    }
    return bytes;
}

} // namespace millrace
