// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>
#include <stop_token>

namespace millrace {

/// Lets the caller interrupt a blocking transfer, which then fails with Stopped. Set either member,
/// or neither for a transfer that cannot be interrupted.
struct Cancellation
{
    /// Interrupts the transfer when a stop is requested from any thread.
    std::stop_token token = {};
    /// Called on the transferring thread at short intervals. Returns true to interrupt.
    std::function<bool()> poll = {};

    bool isRequested() const { return token.stop_requested() || (poll && poll()); }
};

} // namespace millrace
