// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/changed_files.h"

#include "engine/base/durable_file.h"

#include <QFile>
#include <QFileInfo>

namespace millrace {

void ChangedFiles::opened(int handle, const QByteArray &path)
{
    m_open[handle] = path;
    add(path);
}

void ChangedFiles::written(int handle)
{
    if (const auto found = m_open.find(handle); found != m_open.end())
        add(found->second);
}

Result<void> ChangedFiles::sync()
{
    for (const QByteArray &name : m_unsynced) {
        const QString path = QFile::decodeName(name);
        if (const QFileInfo info(path); !info.isFile() && !info.isDir())
            continue;
        // Another program may take the file at any moment.
        if (Result<void> synced = syncFile(path); !synced && QFileInfo::exists(path))
            return synced;
    }
    m_unsynced.clear();
    return {};
}

} // namespace millrace
