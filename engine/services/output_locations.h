// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/endpoint_service.h"

namespace millrace {

class ChannelRepository;
class ConfigurationStore;
class DeployedVersions;
class WorkspaceRepository;

/// Remembers where the workspace's folder `out` has been. Examples and templates write there by its
/// absolute path, which they keep when the workspace is moved or restored.
///
/// The methods block, are thread-safe and fail with the store's errors.
class OutputLocations
{
public:
    /// The references must outlive this object.
    OutputLocations(const QString &dataDir, ConfigurationStore &store,
                    const ChannelRepository &channels, const DeployedVersions &deployed,
                    const WorkspaceRepository &workspace);

    /// Adds the present location. Call it before any other thread uses this object.
    Result<void> record();
    /// Implements EndpointService::formerOutput().
    Result<FormerOutput> findFormer() const;

private:
    const QString m_present;
    ConfigurationStore &m_store;
    const ChannelRepository &m_channels;
    const DeployedVersions &m_deployed;
    const WorkspaceRepository &m_workspace;
    /// All locations, after record(). So `status` need not wait for a database that is down.
    QStringList m_recorded;
};

} // namespace millrace
