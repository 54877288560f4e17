// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The barrier between an action and its assertions in UI tests. UI thread only.

#include "tests/support/wait.h"

#include <functional>

namespace millrace {
class Engine;
}

namespace millrace::test {

/// The longest interval of what waitForIdle() takes for a debounce timer.
inline constexpr std::chrono::seconds longestDebounce{1};

/// Makes waitForIdle() flush the notifications of `engine` for as long as it exists.
void trackEngine(Engine &engine);

/// Runs the event loop until the UI has nothing left to do:
///
/// - every QFutureWatcher, and thus every whenReady() call, has delivered its result;
/// - the tracked engines have no undelivered notifications;
/// - no events, layouts or deferred deletions are pending;
/// - no debounce timer is running. That is a single-shot QTimer of up to one second that has a
///   parent. These are fired early, in order, once everything else is done.
///
/// It does not wait for repeating timers, or for work that a channel does on its own, such as
/// sending queued messages. After waitTimeout, logs what is pending and returns false.
bool waitForIdle();

/// Makes waitForIdle() call `observer` whenever the UI has become idle.
void observeIdle(std::function<void()> observer);

} // namespace millrace::test
