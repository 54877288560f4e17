// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// How commands and the UI find a running engine. See docs/reference/operations.md.

#include "engine/services/rpc/transport.h"

#include <QString>

#include <chrono>

namespace millrace {

/// How often an engine checks that its socket still exists.
inline constexpr std::chrono::milliseconds controlSocketCheckInterval{1000};

/// Returns a private runtime or temporary folder for sockets, or an empty string if there is none.
/// It depends on the environment, so an engine publishes its choice in the workspace's lock file.
QString controlSocketFolder();
/// Returns the path of a workspace's socket in `folder`. Socket paths must be short, so the name is
/// a hash of `dataDir`.
QString controlSocketPath(const QString &folder, const QString &dataDir);

/// Connects to the engine that this user runs on `dataDir`. Fails with Stopped if there is none,
/// which can take three seconds. Thread-safe.
Result<std::unique_ptr<rpc::Transport>> connectToEngine(const QString &dataDir);

/// Makes connectToEngine() say that a standby waits on `dataDir`, as long as the result exists.
std::shared_ptr<void> markStandby(const QString &dataDir);

} // namespace millrace
