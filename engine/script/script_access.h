// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/endpoint_gate.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QStringList>

#include <functional>
#include <optional>

namespace millrace {

/// A kind of resource outside the engine.
enum class AccessKind { Files, Network, Processes };

/// The kinds of external resource that a workspace's scripts may use. Everything is allowed by
/// default, as in OIE. Denying any kind makes scripts sandboxed: they then also lose access to the
/// engine's secrets. See docs/security.md.
///
/// A plain value that cannot fail. The functions in host/access.h enforce it by throwing in the
/// script.
class ScriptAccess
{
public:
    bool allows(AccessKind kind) const { return ((m_denied | m_blocked) & bit(kind)) == 0; }
    void deny(AccessKind kind) { m_denied |= bit(kind); }
    bool isDenied(AccessKind kind) const { return (m_denied & bit(kind)) != 0; }
    /// Like deny(), for a preview. The user can lift it, so errors are worded differently.
    void block(AccessKind kind) { m_blocked |= bit(kind); }
    bool isSandboxed() const { return (m_denied | m_blocked) != 0; }

    /// Returns whether the workspace denies anything, as opposed to a preview.
    bool isRestricted() const { return m_denied != 0; }
    /// Marks the scripts as those of a channel that the user has not reviewed.
    void distrust() { m_isDistrusted = true; }
    /// Returns whether scripts may use the workspace's secrets. A preview's blocks do not matter.
    bool isTrusted() const { return !isRestricted() && !m_isDistrusted; }

    /// Sets the function that applies the workspace's present denials. Any thread may call it.
    void setUpdater(std::function<void(ScriptAccess &)> updater) { m_updater = std::move(updater); }
    /// Also denies what the workspace denies by now.
    void update()
    {
        if (m_updater)
            m_updater(*this);
    }

    /// Keeps sandboxed scripts from a file, or from a folder and its contents. Ignores an empty
    /// path.
    void protect(const QString &path);
    /// Returns whether scripts are sandboxed and `path` leads to something protected, following
    /// symbolic links, or cannot be resolved.
    bool isProtected(const QByteArray &path) const;
    /// Returns whether scripts are sandboxed and renaming `path` would move something protected.
    bool containsProtected(const QByteArray &path) const;
    /// Returns a test of whether a file may be opened, for libraries that open files themselves. It
    /// is null if all files may be.
    std::function<bool(const QByteArray &path)> fileFilter() const;
    /// Keeps the files of External Scripts from being read, except those with these paths as the
    /// channel writes them. This is for a channel that nobody has decided to trust.
    void limitScriptFiles(QStringList paths) { m_scriptFiles = std::move(paths); }
    bool allowsScriptFile(const QString &path) const
    {
        return !m_scriptFiles || m_scriptFiles->contains(path);
    }
    /// Returns whether scripts may read the variable `name` of the process's environment.
    bool allowsVariable(const QByteArray &name) const;

    /// Lets a preview run JDBC drivers despite its blocks, because the user has allowed the JVM.
    void allowDrivers() { m_allowsDrivers = true; }
    /// Returns whether any JDBC driver may run. Some run further Java code on request.
    bool allowsDrivers() const { return !isSandboxed() || (m_allowsDrivers && !isRestricted()); }
    /// Returns the workspace's folder for JDBC drivers. May be empty.
    const QString &driverFolder() const { return m_driverFolder; }
    void setDriverFolder(const QString &folder) { m_driverFolder = folder; }

    /// Returns the map that every path from a script must pass before it is checked or used.
    const PathMap &pathMap() const { return m_pathMap; }
    void setPathMap(PathMap map) { m_pathMap = std::move(map); }
    /// Returns the gate that every connection of a script must pass.
    const EndpointGate &gate() const { return m_gate; }
    void setGate(EndpointGate gate) { m_gate = std::move(gate); }

private:
    static unsigned bit(AccessKind kind) { return 1u << unsigned(kind); }

    unsigned m_denied = 0;
    unsigned m_blocked = 0;
    bool m_isDistrusted = false;
    bool m_allowsDrivers = false;
    QString m_driverFolder;
    std::function<void(ScriptAccess &)> m_updater;
    QByteArrayList m_protected; ///< Resolved, each with a trailing slash.
    std::optional<QStringList> m_scriptFiles;
    PathMap m_pathMap;
    EndpointGate m_gate;
};

} // namespace millrace
