// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <chrono>
#include <stop_token>

namespace millrace {

/// The time source of a PollingSource, replaceable in tests. Used by the polling thread only. Its
/// methods cannot fail.
class PollClock
{
public:
    virtual ~PollClock() = default;
    /// Returns the wall-clock time in milliseconds since the epoch.
    virtual Timestamp now() const = 0;
    /// Sleeps for at most `longest`. May wake early, and does so when `stop` is requested.
    virtual void wait(const std::stop_token &stop, std::chrono::milliseconds longest) = 0;
};

} // namespace millrace
