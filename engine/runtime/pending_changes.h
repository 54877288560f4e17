// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/workspace/deployment_review.h"
#include "engine/workspace/revision_log.h"

namespace millrace {

class ChannelCompiler;
class ChannelRepository;
class DeploymentRecord;

/// Finds what a deployment would change, for channels that were renamed or whose changes were not
/// all made in the workspace. Blocks and is thread-safe. What cannot be read counts as unknown.
class PendingChanges
{
public:
    /// The arguments must outlive this object.
    PendingChanges(const ChannelRepository &channels, const DeploymentRecord &record,
                   const ChannelCompiler &compiler, ConfigurationStore &store)
        : m_channels(channels), m_record(record), m_compiler(compiler), m_log(store)
    {}

    /// Returns DeploymentReview::changes.
    std::vector<PendingChange> find(const std::vector<ChannelId> &ids) const;
    /// Returns DeploymentReview::lostRoutes. Empty `ids` stand for all enabled channels. A script
    /// counts if it calls `routeMessage()` and contains the name in quotes.
    QStringList lostRoutes(std::vector<ChannelId> ids) const;
    /// Returns DeploymentReview::withoutDestination. Empty `ids` stand for all enabled channels.
    QStringList withoutDestination(std::vector<ChannelId> ids) const;
    /// Returns whether an import, a revert or the files, and not the editor, have given the number
    /// of the destination `name` to one with another name and other settings.
    bool wasReplacedFromOutside(const ChannelId &id, MetaDataId destination,
                                const QString &name) const;
    /// Returns the version of a channel that is deployed, or else the one that was deployed last.
    /// That has no connectors if its revision is no longer stored.
    std::optional<ChannelConfig> lastDeployed(const ChannelId &id) const;

private:
    std::vector<PendingChange> changesOf(const ChannelId &id) const;
    bool hasRevisionFromFiles(const HistorySubject &subject, std::optional<qint64> after) const;

    const ChannelRepository &m_channels;
    const DeploymentRecord &m_record;
    const ChannelCompiler &m_compiler;
    const RevisionLog m_log;
};

} // namespace millrace
