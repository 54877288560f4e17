// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/faults/crash_counts.h"

#include <functional>

namespace millrace {

/// Calls `process` for a stored message and returns its result, counting the attempt in the
/// channel's CrashCounts. `process` must put its argument, which may be null, in the message's
/// trail, and may move from `message`. A source's connector message stands for the whole message.
///
/// If the attempts are used up, the message is set to ERROR instead, which can fail with the
/// store's error. Thread-safe.
Result<void> runWithCrashLimit(
    const CompiledChannel &compiled, const ConnectorMessage &message, const std::stop_token &halted,
    const std::function<Result<void>(std::shared_ptr<CrashCount>)> &process);

} // namespace millrace
