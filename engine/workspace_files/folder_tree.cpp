// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_tree.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"

#include <QCryptographicHash>
#include <QDir>

#include <sys/stat.h>

namespace millrace {

namespace {

Error treeError(const QString &path, const QString &reason)
{
    return {ErrorCode::Io, u"%1: %2"_s.arg(path, reason)};
}

QStringList namesIn(const QString &folder, FolderTree::Hidden hidden)
{
    QDir::Filters filters = QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot;
    filters.setFlag(QDir::Hidden, hidden == FolderTree::Hidden::Included);
    return QDir(folder).entryList(filters, QDir::Name);
}

void addFingerprint(const QString &path, QCryptographicHash &hash)
{
    const QByteArray name = QFile::encodeName(path);
    struct stat status = {};
    if (::lstat(name.constData(), &status) != 0)
        return;
    // Unlike the modification time, the time of the last status change cannot be set back.
    const qint64 values[] = {qint64(status.st_ino), status.st_size, status.st_ctim.tv_sec,
                             status.st_ctim.tv_nsec};
    hash.addData(name);
    hash.addData(QByteArrayView(reinterpret_cast<const char *>(values), sizeof values));
    if (S_ISDIR(status.st_mode)) {
        for (const QString &child : namesIn(path, FolderTree::Hidden::Excluded))
            addFingerprint(path + u'/' + child, hash);
    }
}

} // namespace

// Returns the absolute path.
Result<QString> FolderTree::locate(const QString &path) const
{
    QString located = m_root;
    for (const QString &part : path.split(u'/', Qt::SkipEmptyParts)) {
        located += u'/' + part;
        if (part == u".." || part.contains(QChar()))
            return treeError(path, u"this is not a path inside the folder"_s);
        if (QFileInfo(located).isSymbolicLink())
            return treeError(located.mid(m_root.size() + 1), u"symbolic links are not followed"_s);
    }
    return located;
}

Result<QByteArray> FolderTree::read(const QString &path) const
{
    constexpr qint64 maxMegabytes = 256;
    ASSIGN_OR_RETURN(const QString located, locate(path));
    const QFileInfo info(located);
    if (!info.exists())
        return Error{ErrorCode::NotFound, u"%1: the file is missing"_s.arg(path)};
    if (!info.isFile() || info.size() > maxMegabytes << 20)
        return treeError(path, u"this is not a regular file of up to %1 MB"_s.arg(maxMegabytes));
    QFile file(located);
    const QByteArray content = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFile::NoError)
        return treeError(path, file.errorString());
    return content;
}

Result<QStringList> FolderTree::names(const QString &folder, Hidden hidden) const
{
    ASSIGN_OR_RETURN(const QString located, locate(folder));
    // Otherwise its files would seem to be deleted.
    if (const QFileInfo info(located); info.isDir() && !(info.isReadable() && info.isExecutable()))
        return treeError(folder, u"the folder can't be read"_s);
    return namesIn(located, hidden);
}

bool FolderTree::exists(const QString &path) const
{
    const QFileInfo info(m_root + u'/' + path);
    return info.exists() || info.isSymbolicLink();
}

bool FolderTree::isFolder(const QString &path) const
{
    return QFileInfo(m_root + u'/' + path).isDir();
}

Result<QStringList> FolderTree::filesBelow(const QString &folder) const
{
    const Result<QStringList> children = names(folder);
    if (!children)
        return children;
    QStringList paths;
    for (const QString &child : *children) {
        if (!isFolder(folder + u'/' + child)) {
            paths << child;
            continue;
        }
        const Result<QStringList> below = filesBelow(folder + u'/' + child);
        if (!below)
            return below;
        for (const QString &path : *below)
            paths << child + u'/' + path;
    }
    return paths;
}

QByteArray FolderTree::fingerprint(const QStringList &paths) const
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &path : paths)
        addFingerprint(m_root + u'/' + path, hash);
    return hash.result();
}

Result<void> FolderTree::write(const QString &path, const QByteArray &content) const
{
    ASSIGN_OR_RETURN(const QString located, locate(path));
    RETURN_IF_ERROR(createFolders(QFileInfo(located).path(), FileAccess::Default));
    return writeFileAtomically(located, content, FileAccess::Default);
}

Result<void> FolderTree::remove(const QString &path) const
{
    ASSIGN_OR_RETURN(const QString located, locate(path));
    if (QFile file(located); !file.remove())
        return treeError(path, file.errorString());
    QString folder = path.section(u'/', 0, -2);
    while (!folder.isEmpty() && QDir(m_root).rmdir(folder))
        folder = folder.section(u'/', 0, -2);
    return {};
}

Result<void> FolderTree::rename(const QString &from, const QString &to) const
{
    const Result<QString> source = locate(from);
    const Result<QString> target = locate(to);
    if (!source || !target)
        return source ? target.error() : source.error();
    if (QFileInfo::exists(*target) || !QDir().rename(*source, *target))
        return treeError(from, u"it can't be renamed to %1"_s.arg(to));
    return syncFolderOf(*target);
}

} // namespace millrace
