// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Connects the publisher to the certificates, brokers and scripts of a workspace.

#include "engine/publisher/publisher.h"
#include "engine/script/script_services.h"

namespace millrace {

class CertificateStore;
class WorkspaceRepository;

/// Returns options with which a Publisher reaches real brokers. `certificates` must outlive it.
publisher::PublisherOptions workspacePublisherOptions(const CertificateStore &certificates,
                                                      amqp::ConnectLocally connectLocally,
                                                      LateFailureSink onFailure,
                                                      const EndpointGate &gate);

/// Implements ScriptPublisher. If the workspace denies scripts the network, a type with an external
/// connection fails with Script. Thread-safe.
class WorkspaceScriptPublisher final : public ScriptPublisher
{
public:
    /// Both arguments must outlive this object.
    WorkspaceScriptPublisher(publisher::Publisher &publisher, const WorkspaceRepository &workspace)
        : m_publisher(publisher), m_workspace(workspace)
    {}

    Result<publisher::Receipt> publish(const publisher::PublishRequest &request,
                                       const Cancellation &cancellation) override;
    Result<void> validate(const publisher::PublishRequest &request) const override;

private:
    Result<void> checkPermission(const QString &documentType) const;

    publisher::Publisher &m_publisher;
    const WorkspaceRepository &m_workspace;
};

} // namespace millrace
