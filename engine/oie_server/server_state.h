// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the configuration and the status of a server, and of the workspace. The functions block,
/// and fail like Client.

#include "engine/oie_server/oie_client.h"
#include "engine/oie_server/workbench.h"

namespace millrace::oie {

/// How a channel runs on a server.
struct ChannelStatus
{
    ChannelState state = ChannelState::Undeployed;
    Counters statistics = {};
    Timestamp deployed = 0; ///< Zero if it is not deployed.
    bool hasOtherRevision = false; ///< Than the saved one.
    bool hasOtherTemplates = false;
    QStringList stoppedDestinations = {}; ///< Those of a running channel.
    QMap<MetaDataId, qint64> queued = {}; ///< The lengths of the connectors' queues.

    /// `saved` is the fingerprint of the saved version.
    bool runsOtherVersion(const KnownDeployment &known, const QString &saved) const
    {
        const bool isKnownCurrent = deployed == known.deployed && saved == known.fingerprint;
        return deployed != 0 && (hasOtherTemplates || (hasOtherRevision && !isKnownCurrent));
    }
};

/// The saved channels and shared code of a server. A user who may not make a backup can read them.
struct ServerState
{
    /// Returns a channel, which may be a stub, or null.
    const PropertyTree *channel(const ChannelId &id) const;

    QString version = {};
    ServerProduct product = {};
    std::vector<PropertyTree> channels = {};
    PropertyTree libraryList = {}; ///< The XML of `libraries`.
    std::vector<CodeTemplateLibrary> libraries = {};
    PropertyTree globalScriptMap = {}; ///< The XML of `globalScripts`.
    ChannelScripts globalScripts = {};
    QMap<ChannelId, ChannelStatus> statuses = {};
};

Result<ServerState> readServerState(Client &client);
/// Reads the libraries with their code templates.
Result<std::vector<CodeTemplateLibrary>> readServerLibraries(Client &client);
/// Reads the status of one channel. One that the server lacks is undeployed.
Result<ChannelStatus> readChannelStatus(Client &client, const ChannelId &id);

/// Returns the workspace's side of a Comparison. Cannot fail.
Inventory workspaceInventory(const Workbench &workbench);
/// Compares a server with the workspace. Cannot fail.
Comparison compare(const ServerState &server, const ServerRecord &record,
                   const Workbench &workbench);

/// Returns the stored messages of a channel that were pulled from a server, in their original
/// order. Fails with Io.
Result<std::vector<ImportedMessage>> pulledMessages(MessageReader &reader,
                                                    const ServerRecord &record,
                                                    const ChannelId &id);

} // namespace millrace::oie
