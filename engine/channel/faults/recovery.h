// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/worker_pool.h"
#include "engine/channel/compiled_channel.h"

#include <functional>
#include <stop_token>

namespace millrace {

/// Finishes the messages that a crash or halt left incomplete, lowest ID first. Channel::start()
/// calls this before admitting new messages, which preserves their order. Blocks until done.
/// `beforeEach` is called as each message is begun. A message whose rows lack what it needs is set
/// to ERROR as interrupted. A backlog of RECEIVED messages is left to the SourceQueue.
///
/// A message that cannot be recovered is logged and skipped. Waits out a database outage. Fails if
/// halted or if the store cannot be read; the remaining messages wait for the next start.
Result<void> recoverMessages(const CompiledChannel &compiled, WorkerPool &pool,
                             std::stop_token halted, const std::function<void()> &beforeEach);

} // namespace millrace
