// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/files/temporary_file.h"

#include <QFile>
#include <QFileInfo>

#include <climits>

namespace millrace {

/// Returns whether writing a local file failed because of its name, which a sender may have chosen.
/// Retrying it would block the queue forever. Can be called from any thread.
inline bool isUnusableName(const QString &folder, const QString &name)
{
    for (qsizetype slash = name.indexOf(u'/'); slash >= 0; slash = name.indexOf(u'/', slash + 1)) {
        if (QFileInfo(folder + u'/' + name.first(slash)).isFile())
            return true;
    }
    return QFileInfo(folder + u'/' + name).isDir()
        || QFile::encodeName(name.section(u'/', -1)).size() + temporaryNameExcess > NAME_MAX;
}

} // namespace millrace
