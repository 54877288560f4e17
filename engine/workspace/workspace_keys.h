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
    /// Like encryptionKey(), but returns an empty key instead of generating one.
    Result<QByteArray> existingKey() const;

private:
    ConfigurationStore &m_settings;
    std::mutex m_mutex;
    QByteArray m_key; ///< Guarded by m_mutex.
};

/// Provides the workspace's key, or a temporary one as long as the workspace has none, so that a
/// preview stores nothing. Thread-safe.
class PreviewKeys final : public ScriptKeys
{
public:
    /// `workspace` must outlive this object.
    explicit PreviewKeys(const WorkspaceKeys &workspace);

    Result<QByteArray> encryptionKey() override;

private:
    const WorkspaceKeys &m_workspace;
    const QByteArray m_temporary;
};

} // namespace millrace
