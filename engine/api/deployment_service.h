// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/workspace/deployment_review.h"

#include <QFuture>

namespace millrace {

/// Deploys, starts and stops channels.
///
/// Methods are thread-safe and do not block; see EngineServices. Actions on one channel run in the
/// order of the calls. Operations on several channels run one at a time and return the channels
/// that failed. A deployed channel whose saved version is invalid fails to redeploy and keeps
/// running.
///
/// The engine checks each deployment, whoever asks for it. It fails with Conflict if the review
/// would have DeploymentReview::endangeredQueues other than the `acceptedQueues`. The version that
/// was deployed then keeps running or, at startup, is restored.
///
/// While a restored workspace is held, all actions on channels fail with Stopped; see release().
class DeploymentService
{
public:
    virtual ~DeploymentService() = default;

    /// Reads the linked folder, and returns what the user should know before deploying these
    /// channels. Show it first, because deploying uses the workspace's version and trusts it.
    virtual QFuture<Result<DeploymentReview>> review(const std::vector<ChannelId> &ids) = 0;
    /// Like review(), but does not read the linked folder.
    virtual QFuture<Result<DeploymentReview>> reviewSaved(const std::vector<ChannelId> &ids) = 0;

    /// Returns the other channels that the user may want to include in `action`, sorted by name;
    /// see ChannelDependencies::leftBehind(). The dependencies are those of the saved versions.
    virtual QFuture<Result<std::vector<ChannelSnapshot>>> relatedChannels(
        ChannelAction action, const std::vector<ChannelId> &ids) = 0;

    /// Applies `action` to one channel, ignoring dependencies. Start also deploys an undeployed
    /// channel, unless it needs review, and resumes a paused one. Halt interrupts processing
    /// without waiting for its turn. If a thread cannot be woken, Halt succeeds with the channel
    /// STOPPING and names the thread in the channel's problem. Fails with NotFound, Stopped (not
    /// deployed), Invalid (the channel has errors), or the error of its deploy script or a
    /// connector.
    virtual QFuture<Result<void>> apply(ChannelAction action, const ChannelId &id,
                                        const QStringList &acceptedQueues = {}) = 0;
    /// Applies `action` to exactly these channels: in dependency order, and otherwise in parallel.
    /// The global deploy and undeploy scripts run once.
    virtual QFuture<std::vector<ChannelFailure>> applyToSet(
        ChannelAction action, const std::vector<ChannelId> &ids,
        const QStringList &acceptedQueues = {}) = 0;

    /// Starts one connector. Starting the source resumes the channel. Fails like apply().
    virtual QFuture<Result<void>> startConnector(const ChannelId &id, MetaDataId connector) = 0;
    /// Stops one connector. Stopping the source pauses the channel. Fails like apply(), and for a
    /// destination without a queue. A destination stays stopped until it is started by itself, even
    /// through deployments and restarts.
    virtual QFuture<Result<void>> stopConnector(const ChannelId &id, MetaDataId connector) = 0;
    /// Makes a destination's queue try its failed messages without waiting for the retry interval.
    /// Finishes at once, before the attempts. Fails like stopConnector(), and with Invalid if the
    /// destination is stopped.
    virtual QFuture<Result<void>> retryQueue(const ChannelId &id, MetaDataId destination) = 0;

    /// Deploys each group as a set, one after another. Then, if the workspace settings ask for it,
    /// restores the other enabled channels that were deployed when the engine last ran, each with
    /// the version, code and state that it had. Messages routed to a later channel wait for it.
    virtual QFuture<std::vector<ChannelFailure>> deployAtStartup(
        const std::vector<std::vector<ChannelId>> &groups) = 0;
    /// Deploys all enabled channels.
    virtual QFuture<std::vector<ChannelFailure>> deployAll() = 0;
    /// Undeploys all channels, clears the global map if the settings ask for it, and deploys the
    /// enabled channels.
    virtual QFuture<std::vector<ChannelFailure>> redeployAll(
        const QStringList &acceptedQueues = {}) = 0;
    /// Cancels other operations on several channels and undeploys all, for shutdown:
    /// deployAtStartup() will restore them. Returns the first error.
    virtual QFuture<Result<void>> undeployAll() = 0;
    /// Interrupts message processing in all channels so that undeployAll() finishes promptly.
    virtual void interruptAll() = 0;

    /// Lets a queue give up messages again (see QueueState::isHeld), and then acts like
    /// retryQueue(). Can also fail with the store's error.
    virtual QFuture<Result<void>> continueQueue(const ChannelId &id, MetaDataId destination) = 0;

    /// Returns whether the workspace was restored from a backup and has not been released. No
    /// channel, script, pruner, alert, broker or AS4 transfer runs then. Does not query the
    /// database.
    virtual QFuture<Result<bool>> isHeld() = 0;
    /// Ends that state for good, and starts what it has kept back, including a deployAtStartup().
    /// A channel that was saved since the restore, or whose shared code was, is not restored, and
    /// fails with Conflict. Returns the channels that failed. Does nothing if the workspace is not
    /// held.
    virtual QFuture<Result<std::vector<ChannelFailure>>> release() = 0;
};

/// The methods of DeploymentService that work over a socket; see EngineServices.
#define MILLRACE_DEPLOYMENT_SERVICE_METHODS(X)                                                     \
    X(review, 1, Everything)                                                                       \
    X(reviewSaved, 1, Nothing)                                                                     \
    X(relatedChannels, 2, Nothing)                                                                 \
    X(apply, 3, Status)                                                                            \
    X(applyToSet, 3, Status)                                                                       \
    X(startConnector, 2, Status)                                                                   \
    X(stopConnector, 2, Status)                                                                    \
    X(retryQueue, 2, Status)                                                                       \
    X(continueQueue, 2, Status)                                                                    \
    X(deployAtStartup, 1, Status)                                                                  \
    X(deployAll, 0, Status)                                                                        \
    X(redeployAll, 1, Status)                                                                      \
    X(undeployAll, 0, Status)                                                                      \
    X(interruptAll, 0, Nothing)                                                                    \
    X(isHeld, 0, Nothing)                                                                          \
    X(release, 0, Status)

} // namespace millrace
