// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/oie/server_records.h"
#include "engine/oie/workbench.h"

namespace millrace::oie {

/// See ServerService::prove(). Blocks. Fails with NotFound if nothing was pulled, with Stopped or
/// with Io.
Result<Proof> prove(const ProofRequest &request, const ServerRecord &record,
                    const Workbench &workbench, const JobControl &control);

} // namespace millrace::oie
