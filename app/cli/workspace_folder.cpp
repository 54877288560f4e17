// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/workspace_folder.h"

#include "engine/base/literals.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <unistd.h>

namespace millrace {

namespace {

constexpr char dataDirVariable[] = "MILLRACE_DATA_DIR";

QString personalDataDir()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
}

} // namespace

QString defaultDataDir(ProgramKind program)
{
    if (!qEnvironmentVariableIsEmpty(dataDirVariable))
        return qEnvironmentVariable(dataDirVariable);

    const QString personal = personalDataDir();
    // The only workspace that there is may have queued messages.
    if (hasWorkspace(personal) && !hasWorkspace(serviceDataDir))
        return personal;

    const bool isServiceUser = QDir::homePath() == serviceDataDir;
    const bool isOnServer = program == ProgramKind::Server && QFileInfo::exists(serviceDataDir);
    return isServiceUser || isOnServer ? serviceDataDir : personal;
}

bool hasWorkspace(const QString &dataDir)
{
    const QFileInfo folder(dataDir);
    if (folder.exists() && !(folder.isDir() && folder.isReadable()))
        return true; // Opening it tells what is wrong.
    const QStringList signs{u"database"_s, u"millrace.db*"_s};
    return !QDir(dataDir).entryList(signs, QDir::Files | QDir::System).isEmpty();
}

Result<void> checkFolderOwner(const QString &dataDir)
{
    const QFileInfo folder(dataDir);
    if (!folder.exists() || folder.ownerId() == ::getuid())
        return {};

    const QString owner = folder.owner().isEmpty() ? u"'#%1'"_s.arg(folder.ownerId())
                                                   : folder.owner();
    return Error{
        ErrorCode::Stopped,
        u"%1 belongs to the user %2. Run the command with \"sudo -u %2\", or name another workspace with --data-dir DIR"_s
            .arg(dataDir, owner)};
}

Result<void> checkDefaultFolderOwner(const CommandLine &line)
{
    const bool isNamed = line.has(u"--data-dir"_s) || !qEnvironmentVariableIsEmpty(dataDirVariable);
    if (isNamed || line.dataDir != serviceDataDir)
        return {};

    const Result<void> owned = checkFolderOwner(line.dataDir);
    if (owned || !hasWorkspace(personalDataDir()))
        return owned;
    return Error{owned.error().code,
                 u"%1. Your own workspace is %2"_s.arg(owned.error().message, personalDataDir())};
}

} // namespace millrace
