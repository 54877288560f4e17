// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/target_file.h"
#include "engine/script/script_access.h"

namespace millrace {

/// The workspace's database, key, lock, log and spool, which exports and connectors must not touch.
/// Thread-safe.
class ReservedFiles
{
public:
    /// `keyFile` may be empty.
    ReservedFiles(const QString &dataDir, const QString &keyFile);

    /// Fails with Invalid if `path` leads to one of the files, even through a symbolic or hard
    /// link, or into the spool.
    Result<void> check(const QByteArray &path) const;
    /// Fails like check() and checkTargetFile(), for a file that a user has named.
    Result<void> checkTarget(const QString &path, ExistingFile existing) const;

private:
    void add(const QString &path);
    bool contains(const QByteArray &path) const;

    QByteArrayList m_paths;
    QByteArrayList m_names; ///< Of the files and, for links, of their targets.
    QByteArray m_spool; ///< Resolved, with a trailing slash.
    QByteArray m_writes; ///< ConnectorLimits::recoveryFolder, resolved, with a trailing slash.
    ScriptAccess m_sandbox;
};

} // namespace millrace
