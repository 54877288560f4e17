// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the user should see before a deployment, as plain values.

#include "engine/model/config/property_tree.h"
#include "engine/model/workspace/import_review.h"

namespace millrace {

/// A channel, library or the global scripts before and after a deployment. Includes secrets.
struct PendingChange
{
    QString name; ///< Empty for the global scripts.
    PropertyTree before; ///< Empty if no version has been deployed or trusted.
    PropertyTree after;

    bool operator==(const PendingChange &) const = default;
};

/// The reasons to ask before deploying some channels.
struct DeploymentReview
{
    QStringList fileDifferences; ///< See FolderService::differences().
    /// The channels that were imported and have not been deployed since.
    std::vector<ChannelReview> imports;
    /// The changes to those, and to channels that the linked folder has changed since deployment.
    std::vector<PendingChange> changes;
    /// One sentence for each script that routes to a name that a renamed channel is about to lose.
    QStringList lostRoutes = {};
    /// The names of the channels that have no enabled destination, unless they run that way
    /// already.
    QStringList withoutDestination = {};
    /// One sentence for each queue whose messages would go to a destination of another name or,
    /// if a folder is linked, stay unsent. It also has all of the next two lists.
    QStringList endangeredQueues = {};
    /// One sentence for each destination that a user has stopped, and that would lose its queue.
    QStringList stoppedDestinations = {};
    /// One sentence for each server that a variable has supplied for queued messages, and that
    /// would get changed credentials.
    QStringList exposedCredentials = {};

    bool isEmpty() const
    {
        return fileDifferences.isEmpty() && imports.empty() && changes.empty()
            && withoutDestination.isEmpty() && lostRoutes.isEmpty() && endangeredQueues.isEmpty();
    }
};

} // namespace millrace
