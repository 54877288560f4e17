// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/http/http_transport.h"
#include "engine/as4/msh.h"
#include "engine/connectors/as4/as4_access.h"
#include "engine/net/amqp/client.h"
#include "engine/workspace/as4_configuration_store.h"

namespace millrace {

class CertificateStore;
class MessageRouter;
class SqlMessageStore;

/// The workspace's AS4 message service handler, connected to its configuration, the network, the
/// channels and the broker. Thread-safe.
class WorkspaceAs4
{
public:
    /// The references must outlive this object, except `router`, which is used only while the
    /// handler is started or a channel is deployed.
    WorkspaceAs4(SqlMessageStore &store, const CertificateStore &certificates,
                 MessageRouter &router, amqp::ConnectLocally connectLocally,
                 LateFailureSink onFailure, const EndpointGate &gate);

    /// Reads the configuration and the unfinished transfers. Fails with Corrupt or Io.
    Result<void> load();
    As4ConfigurationStore &configuration() { return m_configuration; }
    as4::Msh &msh() { return m_msh; }
    /// Returns what the connectors need. `workspaceId` must never change.
    As4Access access(const QString &workspaceId);

private:
    Result<void> notify(const QString &target, const QByteArray &json, const std::stop_token &stop);

    MessageRouter &m_router;
    const amqp::ConnectLocally m_connectLocally;
    As4ConfigurationStore m_configuration;
    as4::HttpTransport m_transport;
    as4::Msh m_msh; ///< Declared last because its threads use the other members.
};

} // namespace millrace
