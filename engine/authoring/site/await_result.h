// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFuture>

#include <optional>
#include <stop_token>
#include <thread>

namespace millrace::site {

/// Blocks until `future` has finished. Returns nothing if it was canceled, or as soon as `stop` is
/// requested, because an attached engine may have ceased to answer. Thread-safe.
template<typename T>
std::optional<T> awaitResult(const QFuture<T> &future, const std::stop_token &stop)
{
    // Nothing but its producer can end QFuture::waitForFinished().
    while (!future.isFinished() && !stop.stop_requested())
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    if (stop.stop_requested() || future.resultCount() == 0)
        return std::nullopt;
    return future.result();
}

} // namespace millrace::site
