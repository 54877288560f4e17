// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The results of backing up and checking a workspace, as plain values. See
/// docs/reference/backup.md.

#include <QStringList>

namespace millrace {

/// Whether a backup holds the workspace key, without which it cannot be restored.
enum class BackupKey { Unchosen, Included, LeftOut };

/// Describes a backup that was written or restored.
struct BackupReport
{
    qint64 messages = 0;
    bool includesKey = false; ///< If false, the workspace key must be kept separately.
};

/// The result of verifying all stored data.
struct CheckReport
{
    static constexpr qsizetype maxProblems = 1000;

    qint64 messages = 0; ///< The number of messages checked.
    qint64 problemCount = 0;
    QStringList problems = {}; ///< At most the first `maxProblems`.

    void addProblem(const QString &problem)
    {
        if (++problemCount <= maxProblems)
            problems << problem;
    }
};

} // namespace millrace
