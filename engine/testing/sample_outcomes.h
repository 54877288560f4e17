// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/sample_run.h"
#include "engine/testing/channel_runner.h"

namespace millrace {

/// Implements TestService::runSamples(). The setups must have their libraries and global scripts.
/// Blocks, and fails only with Stopped. Thread-safe.
Result<std::vector<SampleOutcome>> judgeSamples(const SampleRequest &request,
                                                const OpenPreview &open,
                                                const std::stop_token &stop);

} // namespace millrace
