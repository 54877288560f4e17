// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QString>

#include <vector>

namespace millrace {

/// Translates the paths in channels to those of this machine. Windows paths, which this system
/// would take for relative names, must be translated. Translating a result again does not change
/// it. A plain value.
class PathMap
{
public:
    /// Reads mappings such as `C:\hl7=/srv/hl7; \\nas\lab=/mnt/lab`. Fails with Invalid.
    static Result<PathMap> parse(const QString &text);
    /// Returns whether `path` starts with a drive letter, a backslash, `.\` or `..\`, or has the
    /// form `//server/share` while there is no local folder `/server`.
    static bool isForeign(const QString &path);

    /// Maps `prefix` to the absolute local `folder`.
    void add(const QString &prefix, const QString &folder);
    /// Maps all other paths to below the absolute `folder`, as "C:\\x" to "folder/C/x".
    void confineTo(const QString &folder);
    bool isConfined() const { return !m_root.isEmpty(); }
    /// Returns the map for code and keys, which are not confined.
    PathMap unconfined() const;
    /// Returns whether the local `path` stays within the folders of a confined map, following
    /// symbolic links. It is always true for another map.
    bool contains(const QString &path) const;

    /// Replaces the longest mapped prefix. For a foreign path, case and the kind of slash do not
    /// count. Fails with Invalid if such a path has no mapping or has `..`, or if a link leads out
    /// of a confined map.
    Result<QString> toLocal(const QString &path) const;
    /// Like the other overload, for a path in the file system's encoding.
    Result<QByteArray> toLocal(const QByteArray &path) const;

private:
    struct Mapping
    {
        QString prefix; ///< With forward slashes, and one at the end.
        QString folder;
    };

    Result<QString> translate(const QString &path) const;

    std::vector<Mapping> m_mappings; ///< The longest prefix first.
    QString m_root; ///< Ends with a slash. Empty unless the map is confined.
};

} // namespace millrace
