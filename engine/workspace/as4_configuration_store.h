// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/messaging/as4.h"

#include <memory>
#include <mutex>

namespace millrace {

class ConfigurationStore;
class Spool;

/// Keeps the AS4 configuration in the workspace's encrypted settings, and applies its spool quota.
/// Thread-safe, but changes must be made one at a time. As4Service documents them.
class As4ConfigurationStore
{
public:
    /// Both arguments must outlive this object.
    As4ConfigurationStore(ConfigurationStore &settings, Spool &spool)
        : m_settings(settings), m_spool(spool)
    {}

    /// Fails with Corrupt or Io.
    Result<void> load();
    /// Returns a snapshot, with passwords.
    std::shared_ptr<const as4::Configuration> current() const;

    Result<void> save(const std::vector<as4::Policy> &policies,
                      const std::vector<as4::Profile> &profiles);
    Result<void> saveSettings(const as4::Settings &settings);
    Result<void> removePolicy(const QString &name);
    Result<void> removeProfile(const QString &name);

private:
    Result<void> store(as4::Configuration configuration);
    void apply(as4::Configuration configuration);

    ConfigurationStore &m_settings;
    Spool &m_spool;
    mutable std::mutex m_mutex; ///< Guards m_current.
    std::shared_ptr<const as4::Configuration> m_current = std::make_shared<as4::Configuration>();
};

} // namespace millrace
