// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/monitoring/channel_state.h"

#include <QJsonObject>

namespace millrace {

class ChannelRepository;
class ConfigurationStore;
class DeploymentRecord;
class GlobalScripts;
class WorkspaceRepository;

/// Keeps the release of a restored workspace from starting the earlier version of a channel that
/// has been edited since the restore, for example to send to a test server.
///
/// The methods block, and fail with the store's errors. Call one at a time.
class RestoredChannels
{
public:
    /// The arguments must outlive this object.
    RestoredChannels(ConfigurationStore &store, const ChannelRepository &channels,
                     const WorkspaceRepository &workspace, const GlobalScripts &globalScripts,
                     DeploymentRecord &record)
        : m_store(store), m_channels(channels), m_workspace(workspace),
          m_globalScripts(globalScripts), m_record(record)
    {}

    /// Stores a digest of what is saved, unless an earlier call has. Call it when a held workspace
    /// is opened, before anything can be saved.
    Result<void> noteSavedVersions();
    /// Takes the channels that differ from those digests out of the DeploymentRecord. Returns these
    /// channels, each with a Conflict that names it.
    Result<std::vector<ChannelFailure>> undeployEdited();
    /// Deletes the digests, so that no later backup has them.
    Result<void> forget();

private:
    QJsonObject digests() const;

    ConfigurationStore &m_store;
    const ChannelRepository &m_channels;
    const WorkspaceRepository &m_workspace;
    const GlobalScripts &m_globalScripts;
    DeploymentRecord &m_record;
};

} // namespace millrace
