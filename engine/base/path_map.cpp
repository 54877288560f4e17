// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/path_map.h"

#include "engine/base/literals.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <optional>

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

QString withFinalSlash(const QString &path)
{
    return path.endsWith(u'/') ? path : QString(path + u'/');
}

// Resolves the links in the part of `path` that exists. Returns nothing for a link without a
// target, which a write would create.
std::optional<QString> withLinksResolved(QString path)
{
    QString rest;
    for (path = QDir::cleanPath(path); !QFileInfo::exists(path); path = QFileInfo(path).path()) {
        if (QFileInfo(path).isSymLink() || path.size() <= 1)
            return std::nullopt;
        rest.prepend(QFileInfo(path).fileName() + u'/');
    }
    return QString(withFinalSlash(QFileInfo(path).canonicalFilePath()) + rest);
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
        if (!(prefix.startsWith(u'/') || isForeign(prefix)) || !folder.startsWith(u'/')
            || startsWithDrive(folder)) {
            return Error{ErrorCode::Invalid,
                         u"The path mapping \"%1\" must be an absolute or Windows path, \"=\" and "
                         "an absolute local path, as in C:\\hl7=/srv/hl7."_s.arg(entry.trimmed())};
        }
        map.add(prefix, folder);
    }
    return map;
}

void PathMap::add(const QString &prefix, const QString &folder)
{
    m_mappings.push_back({comparablePath(prefix), withFinalSlash(QDir::cleanPath(folder))});
    std::ranges::stable_sort(m_mappings, std::greater(),
                             [](const Mapping &mapping) { return mapping.prefix.size(); });
}

void PathMap::confineTo(const QString &folder)
{
    m_root = withFinalSlash(QDir::cleanPath(folder));
}

PathMap PathMap::unconfined() const
{
    PathMap map = *this;
    map.m_root.clear();
    return map;
}

bool PathMap::contains(const QString &path) const
{
    if (!isConfined())
        return true;
    const std::optional<QString> resolved = withLinksResolved(path);
    const auto hasPath = [&resolved](const QString &folder) {
        const std::optional<QString> own = withLinksResolved(folder);
        return resolved && own && resolved->startsWith(*own);
    };
    return hasPath(m_root) || std::ranges::any_of(m_mappings, hasPath, &Mapping::folder);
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
    ASSIGN_OR_RETURN(const QString local, translate(path));
    if (contains(local))
        return local;
    return Error{ErrorCode::Invalid,
                 u"a link leads from %1 out of the isolated workspace"_s.arg(local)};
}

Result<QString> PathMap::translate(const QString &path) const
{
    const bool isOfWindows = isForeign(path);
    if (!isOfWindows && !isConfined() && (m_mappings.empty() || !path.startsWith(u'/')))
        return path;

    QString whole = isOfWindows ? comparablePath(path)
                                : withFinalSlash(QDir::cleanPath(u'/' + path));
    while (whole.startsWith(u"/../"))
        whole.remove(0, 3);

    // A path below a target is a result already, unless a longer prefix claims it.
    qsizetype localSize = whole.startsWith(m_root) ? m_root.size() : 0;
    for (const Mapping &mapping : m_mappings) {
        if (!isOfWindows && whole.startsWith(mapping.folder))
            localSize = std::max(localSize, mapping.folder.size());
    }

    const auto sensitivity = isOfWindows ? Qt::CaseInsensitive : Qt::CaseSensitive;
    for (const Mapping &mapping : m_mappings) {
        if (mapping.prefix.size() <= localSize || !whole.startsWith(mapping.prefix, sensitivity))
            continue;
        const QString rest = whole.mid(mapping.prefix.size());
        // Checks of message data may have taken its backslashes for ordinary characters.
        if (rest.startsWith(u"../") || rest.contains(u"/../"))
            return Error{ErrorCode::Invalid,
                         u"the Windows path %1 must not contain \"..\""_s.arg(path)};
        const QString local = mapping.folder + rest;
        return local.size() > 1 ? local.chopped(1) : local;
    }

    if (isConfined() && localSize > 0)
        return QDir::cleanPath(whole);
    if (isConfined()) {
        if (isOfWindows && startsWithDrive(whole))
            whole.replace(0, 2, whole.first(1).toUpper() + u'/');
        QStringList names = QDir::cleanPath(whole).split(u'/', Qt::SkipEmptyParts);
        names.removeAll(u".."_s);
        return QDir::cleanPath(m_root + names.join(u'/'));
    }
    if (!isOfWindows)
        return path;
    return Error{
        ErrorCode::Invalid,
        u"%1 is a Windows path; change it, or map it to a local folder in the list of endpoints"_s
            .arg(path)};
}

Result<QByteArray> PathMap::toLocal(const QByteArray &path) const
{
    const QString text = QFile::decodeName(path);
    ASSIGN_OR_RETURN(const QString local, toLocal(text));
    return local == text ? path : QFile::encodeName(local); // It need not be valid UTF-8.
}

} // namespace millrace
