// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QString>

#include <vector>

namespace millrace {

/// Translates Windows paths, which this system would take for relative names, to local paths.
/// An immutable value.
class PathMap
{
public:
    /// Reads mappings such as `C:\hl7=/srv/hl7; \\nas\lab=/mnt/lab`. Fails with Invalid.
    static Result<PathMap> parse(const QString &text);
    /// Returns whether `path` starts with a drive letter, a backslash, `.\` or `..\`, or has the
    /// form `//server/share` while there is no local folder `/server`.
    static bool isForeign(const QString &path);

    /// Replaces the longest mapped prefix of a foreign path, ignoring case and the kind of slash.
    /// Returns other paths unchanged. Fails with Invalid if no prefix matches, or if `..` follows.
    Result<QString> toLocal(const QString &path) const;
    /// Like the other overload, for a path in the file system's encoding.
    Result<QByteArray> toLocal(const QByteArray &path) const;

private:
    struct Mapping
    {
        QString prefix; ///< With forward slashes, and one at the end.
        QString folder;
    };

    std::vector<Mapping> m_mappings; ///< The longest prefix first.
};

} // namespace millrace
