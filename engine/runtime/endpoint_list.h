// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Puts the list of a workspace's endpoints together. The functions are thread-safe and cannot
/// fail.

#include "engine/channel/spi/connector_registry.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/endpoint_repository.h"
#include "engine/workspace/workspace_repository.h"

#include <QSet>

namespace millrace {

/// Returns the endpoints that the enabled connectors of the saved channels name, with their users.
/// Entries of the configuration map are filled in.
std::multimap<Endpoint, EndpointUser> declaredEndpoints(const ChannelRepository &channels,
                                                        const WorkspaceRepository &workspace,
                                                        const ConnectorRegistry &connectors);

/// Returns the ports on which the enabled connectors of `channel` listen. Entries of the
/// configuration map are filled in, and other variables stay as they are: "6661", "${port}".
QSet<QByteArray> listeningPorts(const ChannelConfig &channel, const WorkspaceRepository &workspace,
                                const ConnectorRegistry &connectors);

/// Returns the list for EndpointService::endpoints(), without the waiting messages.
EndpointList listEndpoints(const ChannelRepository &channels, const WorkspaceRepository &workspace,
                           const ConnectorRegistry &connectors, EndpointRepository &endpoints);

/// Returns the targets in the setting pathMappings, which has the rules of an ordinary workspace.
std::map<QString, QString> mappedFolders(const QString &pathMappings);

} // namespace millrace
