// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_services.h"

#include <mutex>

namespace millrace {

class ConfigurationStore;

/// Provides the key for EncryptionUtil and keeps it in the workspace's settings, so that data
/// encrypted by scripts stays readable after a restart. Thread-safe.
class WorkspaceKeys final : public ScriptKeys
{
public:
    /// `settings` must outlive this object.
    explicit WorkspaceKeys(ConfigurationStore &settings) : m_settings(settings) {}

    /// Returns the AES-256 key, generating it on first use. Fails with Corrupt if the stored key is
    /// damaged, or with Io.
    Result<QByteArray> encryptionKey() override;

private:
    ConfigurationStore &m_settings;
    std::mutex m_mutex;
    QByteArray m_key; ///< Guarded by m_mutex.
};

} // namespace millrace
