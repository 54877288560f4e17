// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <map>

namespace millrace {

/// What the skipped writes of a preview would have made of the files, so that a script finds what
/// it has just written. Paths are compared as text. Use it on the thread that holds the runtime.
struct SkippedFiles
{
    struct File
    {
        enum class State { Written, Folder, Removed };
        State state = State::Written;
        /// The real file whose content comes first, after an append, move or copy. May be empty.
        QString origin = {};
        QByteArray content = {};
    };
    /// A file that is open for writing.
    struct Stream
    {
        QString path;
        int listedCall = -1; ///< See ScriptTrace::addCall().
    };

    std::map<QString, File> files;
    std::map<int, Stream> streams; ///< By the handle of RunResources.
    int temporaryFiles = 0;
    qint64 bytesWritten = 0;
};

} // namespace millrace
