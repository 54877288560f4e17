// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/script_access.h"

#include <QFile>

#include <algorithm>
#include <filesystem>

namespace millrace {

namespace {

// Returns the absolute path without links and with a trailing slash, or an empty one on failure.
QByteArray resolvedPrefix(const QByteArray &path)
{
    namespace fs = std::filesystem;
    std::error_code error;
    const fs::path absolute = fs::absolute(path.isEmpty() ? "." : path.constData(), error);
    // One name at a time, because SQLite continues to follow links after "missing/..".
    fs::path resolved;
    for (auto name = absolute.begin(); name != absolute.end() && !error; ++name)
        resolved = fs::weakly_canonical(resolved / *name, error);
    return error ? QByteArray() : QByteArray::fromStdString((resolved / "").string());
}

} // namespace

void ScriptAccess::protect(const QString &path)
{
    if (path.isEmpty())
        return;
    if (const QByteArray prefix = resolvedPrefix(QFile::encodeName(path)); !prefix.isEmpty())
        m_protected += prefix;
}

bool ScriptAccess::isProtected(const QByteArray &path) const
{
    if (!isSandboxed())
        return false;
    // /proc has the environment and the memory of the engine.
    const QByteArray resolved = resolvedPrefix(path);
    return resolved.isEmpty() || resolved.startsWith("/proc/")
        || std::ranges::any_of(m_protected, [&resolved](const QByteArray &prefix) {
               return resolved.startsWith(prefix);
           });
}

bool ScriptAccess::containsProtected(const QByteArray &path) const
{
    if (!isSandboxed())
        return false;
    const QByteArray resolved = resolvedPrefix(path);
    return std::ranges::any_of(
        m_protected, [&resolved](const QByteArray &prefix) { return prefix.startsWith(resolved); });
}

std::function<bool(const QByteArray &)> ScriptAccess::fileFilter() const
{
    if (!isSandboxed())
        return nullptr;
    return [access = *this](const QByteArray &path) {
        return access.allows(AccessKind::Files) && !access.isProtected(path);
    };
}

bool ScriptAccess::allowsVariable(const QByteArray &name) const
{
    static const QByteArrayList harmless{"HOME",   "HOSTNAME", "LANG", "PATH",
                                         "TMPDIR", "TZ",       "USER"};
    return !isSandboxed() || harmless.contains(name);
}

} // namespace millrace
