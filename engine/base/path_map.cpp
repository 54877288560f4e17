// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/path_map.h"

#include "engine/base/literals.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace millrace {

namespace {

// A file URL has a slash before the drive. "a:b" is an ordinary name, but "C:b" is taken for a file
// in the current folder of drive C.
bool startsWithDrive(QStringView path)
{
    if (path.startsWith(u'/'))
        path = path.mid(1);
    return path.size() >= 2 && path[0].unicode() < 128 && path[0].isLetter() && path[1] == u':'
        && (path[0].isUpper() || path.size() == 2 || path[2] == u'/' || path.contains(u'\\'));
}

// Returns a foreign path with a single forward slash after each name.
QString comparablePath(QString path)
{
    path.replace(u'\\', u'/');
    const qsizetype root = path.startsWith(u"//")         ? 2
        : path.startsWith(u'/') && !startsWithDrive(path) ? 1
                                                          : 0;
    return path.left(root) + path.split(u'/', Qt::SkipEmptyParts).join(u'/') + u'/';
}

} // namespace

Result<PathMap> PathMap::parse(const QString &text)
{
    PathMap map;
    for (const QString &entry : text.split(u';')) {
        if (entry.trimmed().isEmpty())
            continue;
        const QString prefix = entry.section(u'=', 0, 0).trimmed();
        const QString folder = entry.section(u'=', 1).trimmed();
        if (!(prefix.startsWith(u"//") || isForeign(prefix)) || !folder.startsWith(u'/')
            || startsWithDrive(folder)) {
            return Error{ErrorCode::Invalid,
                         u"The path mapping \"%1\" must be a Windows path, \"=\" and an absolute "
                         "local path, as in C:\\hl7=/srv/hl7."_s.arg(entry.trimmed())};
        }
        map.m_mappings.push_back(
            {comparablePath(prefix), folder.endsWith(u'/') ? folder : folder + u'/'});
    }
    std::ranges::stable_sort(map.m_mappings, std::greater(),
                             [](const Mapping &mapping) { return mapping.prefix.size(); });
    return map;
}

bool PathMap::isForeign(const QString &path)
{
    // Joining "/" and an absolute path also gives two slashes.
    if (path.startsWith(u"//"))
        return !QFileInfo::exists(path.section(u'/', 1, 2));
    return startsWithDrive(path) || path.startsWith(u'\\') || path.startsWith(u".\\")
        || path.startsWith(u"..\\");
}

Result<QString> PathMap::toLocal(const QString &path) const
{
    if (!isForeign(path))
        return path;
    const QString whole = comparablePath(path);
    for (const Mapping &mapping : m_mappings) {
        if (!whole.startsWith(mapping.prefix, Qt::CaseInsensitive))
            continue;
        const QString rest = whole.mid(mapping.prefix.size());
        // Checks of message data may have taken its backslashes for ordinary characters.
        if (rest.startsWith(u"../") || rest.contains(u"/../"))
            return Error{ErrorCode::Invalid,
                         u"the Windows path %1 must not contain \"..\""_s.arg(path)};
        const QString local = mapping.folder + rest;
        return local.size() > 1 ? local.chopped(1) : local;
    }
    return Error{ErrorCode::Invalid,
                 u"%1 is a Windows path; change it, or map it to a local folder with the "
                 "workspace setting pathMappings"_s.arg(path)};
}

Result<QByteArray> PathMap::toLocal(const QByteArray &path) const
{
    const QString text = QFile::decodeName(path);
    if (!isForeign(text))
        return path; // It need not be valid UTF-8.
    ASSIGN_OR_RETURN(const QString local, toLocal(text));
    return QFile::encodeName(local);
}

} // namespace millrace
