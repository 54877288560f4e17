// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/target_file.h"

#include "engine/base/literals.h"
#include "engine/base/path_map.h"
#include "engine/base/secret_key.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <filesystem>

namespace millrace {

namespace {

bool isReservedInWorkspace(const QString &name)
{
    return workspaceFileNames().contains(name) || name.startsWith(u"millrace.key")
        || name == u"millrace.db-damaged" || name == u"millrace.writes" || name == u"spool";
}

// A client need not know where its workspace is, and another one's files are as valuable.
bool belongsToWorkspace(const QString &path)
{
    std::error_code error;
    const auto absolute = std::filesystem::absolute(QFile::encodeName(path).toStdString(), error);
    const auto resolved = std::filesystem::weakly_canonical(absolute, error);
    for (auto entry = resolved; entry.has_relative_path(); entry = entry.parent_path()) {
        const QDir folder(QFile::decodeName(entry.parent_path().c_str()));
        const QString name = QFile::decodeName(entry.filename().c_str());
        // A backup has no lock, and may be given back its key.
        if (isReservedInWorkspace(name)
            && (folder.exists(u"millrace.lock"_s)
                || (folder.exists(u"millrace.db"_s) && folder.exists(name))))
            return true;
    }
    return false;
}

// A key may be kept anywhere.
bool holdsSecretKey(const QString &path)
{
    constexpr qint64 maxKeyBytes = 100;
    QFile file(path);
    return QFileInfo(path).isFile() && file.size() <= maxKeyBytes && file.open(QIODevice::ReadOnly)
        && SecretKey::fromText(file.readAll()).ok();
}

} // namespace

const QStringList &workspaceFileNames()
{
    static const QStringList names{u"millrace.db"_s,       u"millrace.db-wal"_s,
                                   u"millrace.db-shm"_s,   u"millrace.db-journal"_s,
                                   u"millrace.db-redo"_s,  u"millrace.db-busy"_s,
                                   u"millrace.lock"_s,     u"millrace.log"_s,
                                   u"millrace.attempts"_s, u"database"_s,
                                   u"known_hosts"_s};
    return names;
}

Result<void> checkLocalPath(const QString &path)
{
    if (!PathMap::isForeign(path))
        return {};
    return Error{ErrorCode::Invalid, u"%1 is a Windows path; enter the local one"_s.arg(path)};
}

Result<void> checkTargetFile(const QString &path, ExistingFile existing)
{
    RETURN_IF_ERROR(checkLocalPath(path));
    if (belongsToWorkspace(path))
        return Error{ErrorCode::Invalid, u"%1 is one of the workspace's own files"_s.arg(path)};
    if (holdsSecretKey(path))
        return Error{ErrorCode::Invalid,
                     u"%1 exists and holds a key; choose a new file name"_s.arg(path)};
    if (const QFileInfo file(path);
        existing == ExistingFile::Keep && file.isFile() && file.size() > 0)
        return Error{ErrorCode::Invalid, u"%1 exists; choose a new file name"_s.arg(path)};
    return {};
}

} // namespace millrace
