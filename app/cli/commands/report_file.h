// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/target_file.h"

#include <QFile>
#include <QFileInfo>

namespace millrace::commands {

/// Like checkTargetFile(), for a report that each run writes anew. It may replace only an earlier
/// report, which has `marker` near its start.
inline Result<void> checkReportFile(const QString &path, QByteArrayView marker)
{
    constexpr qint64 headBytes = 200;
    QFile file(path);
    const bool isReport = QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly)
        && file.read(headBytes).contains(marker);
    return checkTargetFile(path, isReport ? ExistingFile::Replace : ExistingFile::Keep);
}

} // namespace millrace::commands
