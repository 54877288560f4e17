// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The parts of `serve` that concern other engines on the same PostgreSQL database. See
/// docs/reference/high_availability.md.

#include "engine/services/engine.h"

namespace millrace {
class EngineProcess;
class ServiceNotifier;
} // namespace millrace

namespace millrace::commands {

/// Prints "standby", waits until no other engine is alive, and opens the workspace. A request to
/// stop in the meantime ends the process with ExitCode::Done. Fails like Engine::open().
Result<std::unique_ptr<Engine>> openAsStandby(EngineOptions options, const EngineProcess &process,
                                              const ServiceNotifier &notifier);

/// Logs `error` and ends the process with ExitCode::Failed. For EngineOptions::onFenced.
[[noreturn]] void exitAsFenced(const Error &error);

} // namespace millrace::commands
