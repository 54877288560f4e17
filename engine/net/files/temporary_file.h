// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The names and errors of files that are written under a temporary name, locally or on a server.
/// The functions do no I/O, and are thread-safe.

#include "engine/base/literals.h"
#include "engine/base/result.h"

#include <QByteArray>

namespace millrace {

/// Ends each temporary name, as in OIE.
inline constexpr char temporarySuffix[] = ".tmp";
/// The number of characters in the tag of a temporary name.
inline constexpr qsizetype temporaryTagSize = 8;
/// How many bytes longer a temporary name can be than the final one.
inline constexpr qsizetype temporaryNameExcess = temporaryTagSize + sizeof temporarySuffix;

/// Returns where the file `path` is written first. A `tag` keeps the writers of one name apart. It
/// goes before the extension, as in "a.1f3c9e2b.hl7.tmp", so that a receiver's patterns still fit.
inline QByteArray temporaryPathOf(QByteArray path, const QByteArray &tag)
{
    const qsizetype dot = path.lastIndexOf('.');
    const bool hasExtension = dot > path.lastIndexOf('/') + 1;
    if (!tag.isEmpty())
        path.insert(hasExtension ? dot : path.size(), QByteArray('.' + tag));
    return path + temporarySuffix;
}

/// How a File Writer does without a temporary file.
inline constexpr char16_t withoutTemporaryFile[] = u"turn off Create temp file";

/// Returns the Corrupt error for a temporary file that is gone or may not be renamed. A retry could
/// deliver it again each time. `otherWay` says which setting does without the temporary file.
inline Error unrenamedFileError(const QString &reason, QStringView otherWay)
{
    return {ErrorCode::Corrupt,
            u"the temporary file could not be renamed (%1), and the receiver may have collected "
            "it. Let the receiver ignore *.tmp and allow renaming, or %2"_s.arg(reason, otherWay)};
}

} // namespace millrace
