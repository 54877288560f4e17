// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_code.h"
#include "engine/oie_server/server_records.h"
#include "engine/oie_server/workbench.h"

namespace millrace::oie {

/// See ServerService::prove(). Blocks. Fails with NotFound if nothing was pulled, with Stopped or
/// with Io. A channel in `versions` is proved in that version, instead of the workspace's.
Result<Proof> prove(const ProofRequest &request, const ServerRecord &record,
                    const Workbench &workbench, const JobControl &control,
                    const std::map<ChannelId, ChannelCode> &versions = {});

} // namespace millrace::oie
