// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/config/configuration_store.h"
#include "engine/workspace/shared_code.h"

#include <mutex>

namespace millrace {

/// Everything that went into the deployment of a channel.
struct DeployedVersion
{
    ChannelConfig channel;
    WorkspaceCode code;
};

/// Stores the versions that are deployed, so that a restart does not deploy what was only saved.
/// Code that several channels share is stored once.
///
/// Methods block, are thread-safe and fail like ConfigurationStore.
class DeployedVersions
{
public:
    /// `store` must outlive this object.
    explicit DeployedVersions(ConfigurationStore &store) : m_store(store) {}

    /// Returns nothing if the channel is not deployed, or was deployed by Millrace 1.0.
    Result<std::optional<DeployedVersion>> find(const ChannelId &id) const;
    Result<void> save(const DeployedVersion &version);
    Result<void> remove(const ChannelId &id);
    /// Returns the revision that a channel had when it was undeployed, if that is known.
    Result<std::optional<qint64>> undeployedRevision(const ChannelId &id) const;

    /// Returns the global deploy script that ran last, if that is known.
    Result<std::optional<WorkspaceCode>> globalDeployCode() const;
    Result<void> saveGlobalDeployCode(const WorkspaceCode &code);

private:
    Result<std::optional<WorkspaceCode>> codeOf(const QString &user) const;
    Result<void> commit(const QString &user, const WorkspaceCode *code, StoredSettings changes);

    ConfigurationStore &m_store;
    mutable std::mutex m_mutex; ///< Held while using the store.
    /// The digest of each user's code, as stored. Read by the first change. Guarded by m_mutex.
    std::optional<std::map<QString, QString>> m_digests;
};

} // namespace millrace
