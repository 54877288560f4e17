// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/workspace/shared_code.h"

#include <atomic>

namespace millrace {

class ChannelCompiler;
class ChannelRepository;
class DeploymentRecord;
class MessageStore;
class PendingChanges;
class WorkspaceRepository;
struct DeploymentReview;

/// What DeploymentChecks needs of the linked folder. Implementations are thread-safe.
class FolderLink
{
public:
    virtual ~FolderLink() = default;

    virtual bool isLinked() const = 0;
    /// Reads the folder, unless it stays busy, and returns how the channel still differs from it.
    virtual QStringList readForScript(const ChannelId &id) = 0;
};

/// Decides whether the saved version of a channel may be deployed. ChannelDeployer asks for every
/// caller, but never for a version that it restores. Blocks and is thread-safe.
class DeploymentChecks
{
public:
    /// The arguments must outlive this object.
    DeploymentChecks(const ChannelRepository &channels, const WorkspaceRepository &workspace,
                     const DeploymentRecord &record, const PendingChanges &changes,
                     const ChannelCompiler &compiler, MessageStore &store)
        : m_channels(channels), m_workspace(workspace), m_record(record), m_changes(changes),
          m_compiler(compiler), m_store(store)
    {}

    /// `folder` may be null, and must stay valid until the next call.
    void setFolder(FolderLink *folder) { m_folder = folder; }

    /// Adds DeploymentReview::endangeredQueues and the lists that it includes to `review`. Empty
    /// `ids` stand for all enabled channels.
    void reviewQueues(const std::vector<ChannelId> &ids, DeploymentReview &review) const;
    /// Fails with Conflict if `channel` endangers a queue in a way that is not among `accepted`.
    Result<void> checkQueues(const ChannelConfig &channel, const QStringList &accepted) const;
    /// Logs DeploymentReview::lostRoutes for exactly these channels.
    void warnOfLostRoutes(const std::vector<ChannelId> &ids) const;
    /// Reads the linked folder for a script that deploys a channel, and logs what still differs.
    void readFolder(const ChannelConfig &channel) const;
    /// Returns the code of the global deploy and undeploy scripts without the imported templates
    /// that nobody has reviewed, and logs those. The user has decided to run the channels `chosen`,
    /// and so their templates.
    WorkspaceCode withoutUnreviewedCode(WorkspaceCode code,
                                        const std::vector<ChannelId> &chosen) const;

private:
    QStringList endangeredQueuesOf(const ChannelConfig &channel) const;
    QStringList stoppedDestinationsOf(const ChannelConfig &channel) const;
    QStringList exposedCredentialsOf(const ChannelConfig &channel) const;

    const ChannelRepository &m_channels;
    const WorkspaceRepository &m_workspace;
    const DeploymentRecord &m_record;
    const PendingChanges &m_changes;
    const ChannelCompiler &m_compiler;
    MessageStore &m_store;
    std::atomic<FolderLink *> m_folder = nullptr;
};

} // namespace millrace
