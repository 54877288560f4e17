// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/workspace_rotation.h"

#include "engine/store/workspace_database.h"

namespace millrace {

Result<RotatedKey> rotateWorkspaceKey(const EngineOptions &options)
{
    const Result<QString> database = workspaceDatabase(options.dataDir, options.database);
    if (!database)
        return database.error();
    return rotateKey(*database, {options.dataDir, options.keyFile, options.keyring.get()});
}

} // namespace millrace
