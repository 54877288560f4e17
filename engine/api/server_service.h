// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/workspace/oie_server.h"

#include <QFuture>

namespace millrace {

/// Works with OIE servers through their REST API. See docs/reference/servers.md.
///
/// Methods are thread-safe and do not block; see EngineServices. An unknown server or channel fails
/// with NotFound. Those that connect also fail with Io or Timeout, or with Invalid if the server
/// refuses the login or a request, or its answer is malformed. Jobs are as in MessageService.
class ServerService
{
public:
    virtual ~ServerService() = default;

    /// Returns the profiles, sorted by name.
    virtual QFuture<Result<std::vector<ServerProfile>>> servers() = 0;
    /// Fails with Invalid if the name is taken, or something is missing or malformed.
    virtual QFuture<Result<void>> addServer(const ServerProfile &profile) = 0;
    /// Replaces the profile with this name. Another address, user or certificate needs a password,
    /// so that the stored one cannot be sent elsewhere.
    virtual QFuture<Result<void>> changeServer(const ServerProfile &profile) = 0;
    /// Forgets a server. What was pulled from it stays.
    virtual QFuture<Result<void>> removeServer(const QString &name) = 0;
    /// Reads the certificate at an HTTPS address, without sending a request.
    virtual QFuture<Result<ServerCertificate>> readCertificate(const QString &url) = 0;

    /// Lists the channels of a server and of the workspace. Can be canceled.
    virtual QFuture<Result<ServerOverview>> overview(const QString &name) = 0;
    /// A job that imports channels and messages. Repeating it adds only what is missing.
    virtual QFuture<Result<PullOutcome>> pull(const PullRequest &request) = 0;
    /// Returns the latest 1,000 pulled messages of a channel that had failed, newest first.
    virtual QFuture<Result<std::vector<ServerFailure>>> pulledFailures(const QString &name,
                                                                       const ChannelId &id) = 0;
    /// Like pulledFailures(), but asks the server, so it also has those that were not pulled.
    virtual QFuture<Result<std::vector<ServerFailure>>> failures(const QString &name,
                                                                 const ChannelId &id) = 0;
    /// A job that replays pulled messages through the saved channels.
    virtual QFuture<Result<Proof>> prove(const ProofRequest &request) = 0;

    // Except for the reviews, these change the server, cannot be canceled, and fail with Invalid if
    // the profile is read-only. A QString says what was then read back from the server.

    /// A job that says what push() would do, and runs the channel's tests and pulled messages.
    virtual QFuture<Result<PushReview>> reviewPush(const QString &name, const ChannelId &id) = 0;
    /// Saves a channel and its changed code templates on the server, and restores the old ones if
    /// that fails. Fails with Conflict unless both sides are as in the review that has this
    /// `token`.
    virtual QFuture<Result<QString>> push(const QString &name, const ChannelId &id,
                                          const QString &token) = 0;
    /// Returns the consequences of deploy() for queues, stored messages and other channels.
    virtual QFuture<Result<QStringList>> reviewDeployment(const QString &name,
                                                          const ChannelId &id) = 0;
    /// Deploys what was pushed, in the channel's present state, and rolls back if the server
    /// refuses. Fails with Invalid if reviewDeployment() has a warning that is not accepted.
    virtual QFuture<Result<QString>> deploy(const QString &name, const ChannelId &id,
                                            const QStringList &acceptedWarnings) = 0;
    /// Like reviewDeployment(), for finishPush().
    virtual QFuture<Result<QStringList>> reviewFinish(const QString &name, const ChannelId &id) = 0;
    /// Continues an unfinished push, deployment or rollback. Fails with Invalid if its review has
    /// warnings other than the accepted ones.
    virtual QFuture<Result<QString>> finishPush(const QString &name, const ChannelId &id,
                                                const QStringList &acceptedWarnings) = 0;
    /// Like reviewFinish(), for rollBack().
    virtual QFuture<Result<QStringList>> reviewRollback(const QString &name,
                                                        const ChannelId &id) = 0;
    /// Restores the version before the last push, and deploys it if the pushed one was deployed.
    /// Fails like finishPush().
    virtual QFuture<Result<QString>> rollBack(const QString &name, const ChannelId &id,
                                              const QStringList &acceptedWarnings) = 0;
    /// Has the server send its failed `messages` again, oldest first, to the destinations that lack
    /// them.
    virtual QFuture<Result<std::vector<ServerReprocessing>>> reprocess(
        const QString &name, const ChannelId &id, const std::vector<MessageId> &messages) = 0;
};

/// The methods of ServerService that work over a socket; see EngineServices.
#define MILLRACE_SERVER_SERVICE_METHODS(X)                                                         \
    X(servers, 0, Nothing)                                                                         \
    X(addServer, 1, Nothing)                                                                       \
    X(changeServer, 1, Nothing)                                                                    \
    X(removeServer, 1, Nothing)                                                                    \
    X(readCertificate, 1, Nothing)                                                                 \
    X(overview, 1, Nothing)                                                                        \
    X(pull, 1, Everything)                                                                         \
    X(pulledFailures, 2, Nothing)                                                                  \
    X(failures, 2, Nothing)                                                                        \
    X(prove, 1, Nothing)                                                                           \
    X(reviewPush, 2, Nothing)                                                                      \
    X(push, 3, Nothing)                                                                            \
    X(reviewDeployment, 2, Nothing)                                                                \
    X(deploy, 3, Nothing)                                                                          \
    X(reviewFinish, 2, Nothing)                                                                    \
    X(finishPush, 3, Nothing)                                                                      \
    X(reviewRollback, 2, Nothing)                                                                  \
    X(rollBack, 3, Nothing)                                                                        \
    X(reprocess, 3, Nothing)

} // namespace millrace
