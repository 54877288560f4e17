// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Implements the methods of ServerService that read from a server. The functions block.

#include "engine/oie_server/oie_client.h"
#include "engine/oie_server/workbench.h"

namespace millrace::oie {

Result<ServerOverview> readOverview(Client &client, const ServerRecords &records,
                                    const Workbench &workbench);

/// If it fails, what it has stored by then stays.
Result<PullOutcome> pull(const PullRequest &request, Client &client, ServerRecords &records,
                         const Workbench &workbench, const JobControl &control);

Result<std::vector<ServerFailure>> pulledFailures(const ServerRecord &record, const ChannelId &id,
                                                  const Workbench &workbench);

Result<std::vector<ServerFailure>> readFailures(Client &client, const ServerRecord &record,
                                                const ChannelId &id, const Workbench &workbench);

} // namespace millrace::oie
