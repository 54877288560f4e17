// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/destination_check.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"
#include "engine/base/worker_pool.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/net/socket.h"

namespace millrace {

namespace {

constexpr Socket::Timeout timeLimit{3000};

std::optional<Diagnostic> connectionFailure(const ExternalResource &use, const StopSignal &stop)
{
    const Result<Socket> socket = Socket::connectTo(use.host, use.port, {}, 0, timeLimit, stop);
    if (socket || socket.error().code == ErrorCode::Stopped)
        return std::nullopt;
    return diagnostic("unreachable-destination"_code,
                      {SocketAddress{use.host, use.port}.text(), socket.error().message});
}

} // namespace

std::vector<ChannelProblem> checkDestinations(const ChannelConfig &config,
                                              const ConnectorRegistry &connectors,
                                              std::stop_token stop)
{
    if (connectors.limits().gate.isIsolated())
        return {};

    StopSignal stopped;
    const std::stop_callback whenStopped(stop, [&stopped] { stopped.raise(); });
    struct Attempt
    {
        ConnectorResource use;
        std::optional<Diagnostic> failure;
    };

    std::vector<Attempt> attempts;
    for (ConnectorResource &use : connectorResources(config, connectors)) {
        const bool isPeer = use.use.kind == ExternalResource::Kind::Connects
            && !use.connector->isSource();
        if (isPeer && !use.use.host.isEmpty() && use.use.port != 0)
            attempts.push_back({std::move(use), {}});
    }

    {
        WorkerPool pool; // joins at the end of the block
        for (Attempt &attempt : attempts) {
            (void)pool.run([&attempt, &stopped] {
                const ThreadName name(u"Destination Check Thread"_s);
                attempt.failure = connectionFailure(attempt.use.use, stopped);
            });
        }
    }

    std::vector<ChannelProblem> problems;
    for (const Attempt &attempt : attempts) {
        if (attempt.failure)
            problems.push_back({*attempt.failure, attempt.use.location(), attempt.use.where()});
    }
    return problems;
}

} // namespace millrace
