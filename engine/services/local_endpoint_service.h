// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/endpoint_service.h"

namespace millrace {

class ChannelCompiler;
class ChannelRepository;
class ConnectorRegistry;
class DeploymentRegistry;
class DeploymentService;
class EndpointRepository;
class OutputLocations;
class RequestRunner;
class StatusReporter;
class WorkspaceRepository;

/// Implements EndpointService for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalEndpointService final : public EndpointService
{
public:
    /// These must outlive the service.
    struct Parts
    {
        EndpointRepository &endpoints;
        WorkspaceRepository &workspace;
        const ChannelRepository &channels;
        const ConnectorRegistry &connectors;
        const ChannelCompiler &compiler;
        const DeploymentRegistry &deployments;
        const StatusReporter &status;
        DeploymentService &deployment;
        const OutputLocations &outputLocations;
    };

    LocalEndpointService(RequestRunner &runner, const Parts &parts)
        : m_runner(runner), m_parts(parts)
    {}

    QFuture<Result<EndpointList>> endpoints() override;
    QFuture<Result<FormerOutput>> formerOutput() override;
    QFuture<Result<void>> saveRule(const EndpointRule &rule, WaitingMessages waiting) override;
    QFuture<Result<void>> saveSampleReply(const DestinationReply &reply) override;
    QFuture<Result<void>> saveVariable(const QString &name,
                                       const std::optional<QString> &value) override;
    QFuture<Result<void>> testRule(const EndpointRule &rule) override;
    QFuture<Result<QString>> createFolder(const Endpoint &endpoint) override;
    QFuture<Result<void>> pollOnce(const ChannelId &channel) override;
    QFuture<Result<std::vector<UnisolatedCode>>> unisolatedCode() override;
    QFuture<Result<void>> saveConsent(const std::vector<UnisolatedCode> &code) override;

private:
    EndpointList list() const;
    Result<void> mapFolder(const EndpointRule &rule);
    Result<void> changeRule(const EndpointRule &rule, WaitingMessages waiting);
    Result<void> restartSources(const EndpointRow &row);
    std::vector<UnisolatedCode> findUnisolatedCode() const;

    RequestRunner &m_runner;
    const Parts m_parts;
};

} // namespace millrace
