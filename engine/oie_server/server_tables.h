// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Pulls and compares the lookup tables of a BridgeLink server. A table counts as used if code that
/// calls `LookupHelper` has its name in quotes. The functions block, and fail like Client.

#include "engine/oie_server/server_state.h"

namespace millrace::oie {

/// Copies the tables that these channels of the server use, if `request` includes the configuration
/// map and patient data. Otherwise it adds a warning that names those which the workspace lacks.
Result<void> pullLookupTables(const PullRequest &request, const std::vector<ChannelId> &channels,
                              const ServerState &server, Client &client, const Workbench &workbench,
                              PullOutcome &outcome);

/// Returns the names of the workspace's tables that the server has with other rows.
Result<QStringList> differingLookupTables(Client &client, const Workbench &workbench);

/// Returns a sentence for each table that `code` uses, and whose rows on the server are not those
/// of the workspace. The sentences have no keys or values.
Result<QStringList> compareLookupTables(const ChannelCode &code, Client &client,
                                        const Workbench &workbench);

} // namespace millrace::oie
