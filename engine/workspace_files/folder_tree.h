// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QStringList>

namespace millrace {

/// Reads and writes the files below a folder without following symbolic links.
///
/// Paths are relative to that folder. A method fails with Io, naming the path, if any part of it is
/// a link. Methods block and are thread-safe.
class FolderTree
{
public:
    explicit FolderTree(QString root) : m_root(std::move(root)) {}

    const QString &root() const { return m_root; }

    /// Returns the content of a regular file. Fails with NotFound if there is none.
    Result<QByteArray> read(const QString &path) const;
    /// Whether names that start with a dot are listed.
    enum class Hidden { Excluded, Included };
    /// Returns the sorted names in a folder. A missing folder has none.
    Result<QStringList> names(const QString &folder, Hidden hidden = Hidden::Excluded) const;
    /// Returns whether there is a file, folder or link at `path`.
    bool exists(const QString &path) const;
    /// Returns whether `path` is a folder, or a link to one.
    bool isFolder(const QString &path) const;
    /// Like names(), for the paths of all files below a folder, relative to it.
    Result<QStringList> filesBelow(const QString &folder) const;
    /// Returns a value that changes whenever a file or folder in or below `paths` does.
    QByteArray fingerprint(const QStringList &paths) const;

    /// Replaces a file atomically, creating its folders.
    Result<void> write(const QString &path, const QByteArray &content) const;
    /// Deletes a file, and the folders that this leaves empty.
    Result<void> remove(const QString &path) const;
    /// Renames a file or folder. Fails if `to` exists.
    Result<void> rename(const QString &from, const QString &to) const;

private:
    Result<QString> locate(const QString &path) const;

    QString m_root;
};

} // namespace millrace
