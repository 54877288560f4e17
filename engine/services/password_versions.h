// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <map>
#include <mutex>

namespace millrace {

/// Counts how often the password of each item has been replaced in this run. Clients never get the
/// password, so this is what lets an Original tell that it has changed. Thread-safe.
class PasswordVersions
{
public:
    int of(const QString &name) const
    {
        const std::lock_guard lock(m_mutex);
        const auto found = m_versions.find(name);
        return found == m_versions.end() ? 0 : found->second;
    }

    void increment(const QString &name)
    {
        const std::lock_guard lock(m_mutex);
        ++m_versions[name];
    }

private:
    mutable std::mutex m_mutex;
    std::map<QString, int> m_versions; ///< Guarded by m_mutex.
};

} // namespace millrace
