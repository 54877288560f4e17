// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the settings that name a directory on a server. Thread-safe.

#include "engine/channel/spi/connector_type.h"
#include "engine/net/files/file_server.h"

namespace millrace {

/// Returns whether the method is any other than FILE.
bool isRemote(const PropertyTree &properties);
/// Turns the folders on a server into paths such as "//server/in", which a PathMap translates.
void useLocalFolders(PropertyTree &properties);
/// Returns the start of the directory's URL, such as "sftp://", or nothing for a local one.
QString urlPrefix(const PropertyTree &properties);
/// Fails with Invalid for settings that cannot work, whatever their variables turn out to be.
Result<void> checkRemoteSettings(const PropertyTree &properties);
/// Returns the remote settings that are unsafe or have no effect.
std::vector<SettingProblem> remoteSettingWarnings(const PropertyTree &properties);
/// Returns the server as an external resource.
ExternalResource remoteResource(const PropertyTree &properties);

/// A directory on a server. A plain value.
struct RemoteLocation
{
    FileServer server;
    QByteArray folder = {};

    /// Takes the values of templates from `rendered`, and all others from the connector's current
    /// configuration, which so applies to queued messages too. Fails with Invalid.
    static Result<RemoteLocation> from(const ConnectorContext &context,
                                       const PropertyTree &rendered, SharedTls tls);

    /// Returns the folder `path` in the form that OIE gives `fileDirectory`.
    QByteArray shown(const QByteArray &path) const;
    /// Returns the path of the move-to directory `target` for a file in the folder `current`. Fails
    /// with Invalid if it is on another server.
    Result<QByteArray> resolve(const QByteArray &current, const QByteArray &target) const;
};

} // namespace millrace
