// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/workspace/endpoint.h"

#include <QFuture>

namespace millrace {

/// The channels that still use a place where the workspace's folder `out` was before the workspace
/// was moved or restored. A rule from each of `folders` to `present` corrects that.
struct FormerOutput
{
    QString present; ///< Where the folder is now.
    QStringList folders = {}; ///< As the channels name them. Empty if there is no such channel.
    std::vector<ChannelId> channels = {};
    QStringList channelNames = {}; ///< Sorted.
};

/// Lists and redirects the endpoints of a workspace. See docs/reference/endpoints.md.
///
/// Methods are thread-safe and do not block; see EngineServices. The list changes as messages run,
/// and no signal announces that, so a view asks again while it is visible.
class EndpointService
{
public:
    virtual ~EndpointService() = default;

    /// Returns what the connectors of the saved channels name, what has been used since the engine
    /// started, and what has a rule.
    virtual QFuture<Result<EndpointList>> endpoints() = 0;
    /// Looks at the saved and the deployed version of each channel. Fails with the store's error.
    virtual QFuture<Result<FormerOutput>> formerOutput() = 0;
    /// Replaces the rule of an endpoint, which need not be in use. A new behavior applies at once.
    /// For a new target, the running sources that use the endpoint are restarted.
    ///
    /// Fails with Invalid for a bad target, for a source's original address, and for anything but a
    /// folder in an ordinary workspace. Fails with Conflict if waiting messages would go to a new
    /// host or database and `waiting` is Undecided; take them out of their queues, or pass Send.
    virtual QFuture<Result<void>> saveRule(const EndpointRule &rule, WaitingMessages waiting) = 0;
    /// Sets the sample reply of a destination, or removes it if the content is empty. It applies at
    /// once. Fails with Invalid in an ordinary workspace, and with NotFound for an unknown
    /// destination.
    virtual QFuture<Result<void>> saveSampleReply(const DestinationReply &reply) = 0;
    /// Sets the value that scripts get from `System.getenv()`, or removes it if there is none. It
    /// applies at once. Fails with Invalid for a name that is empty or contains "=".
    virtual QFuture<Result<void>> saveVariable(const QString &name,
                                               const std::optional<QString> &value) = 0;
    /// Connects to the target of a Host or Database rule, which need not be saved.
    virtual QFuture<Result<void>> testRule(const EndpointRule &rule) = 0;
    /// Creates the local folder of a Folder if it is missing, and returns its path.
    virtual QFuture<Result<QString>> createFolder(const Endpoint &endpoint) = 0;
    /// Makes the idle Script source of a started channel poll once. Fails with Invalid for any
    /// other, or with the error of the poll.
    virtual QFuture<Result<void>> pollOnce(const ChannelId &channel) = 0;

    /// Returns the code that needs consent, starting with that which has `directUses`. It is empty
    /// in an ordinary workspace. Without consent, a channel that uses the JVM has the error
    /// `needs-consent`, and a script cannot start a program.
    virtual QFuture<Result<std::vector<UnisolatedCode>>> unisolatedCode() = 0;
    /// Gives or withdraws the consent for each of `code`, as its `hasConsent` says. A consent lasts
    /// until the code has a further direct use. It takes effect at the next deployment.
    virtual QFuture<Result<void>> saveConsent(const std::vector<UnisolatedCode> &code) = 0;
};

/// The methods of EndpointService that work over a socket; see EngineServices.
#define MILLRACE_ENDPOINT_SERVICE_METHODS(X)                                                       \
    X(endpoints, 0, Nothing)                                                                       \
    X(formerOutput, 0, Nothing)                                                                    \
    X(saveRule, 2, Everything)                                                                     \
    X(saveSampleReply, 1, Nothing)                                                                 \
    X(saveVariable, 2, Nothing)                                                                    \
    X(testRule, 1, Nothing)                                                                        \
    X(createFolder, 1, Nothing)                                                                    \
    X(pollOnce, 1, Nothing)                                                                        \
    X(unisolatedCode, 0, Nothing)                                                                  \
    X(saveConsent, 1, Nothing)

} // namespace millrace
