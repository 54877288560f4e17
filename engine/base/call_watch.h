// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <chrono>
#include <memory>
#include <mutex>
#include <vector>

namespace millrace {

/// Measures for how long the peer of a library has been silent, and ends the library's blocking
/// calls by shutting its sockets down. It needs no help from the library: the kernel counts the
/// traffic, and the program's own connect() sees the sockets. Thread-safe; create it with
/// std::make_shared.
class CallWatch : public std::enable_shared_from_this<CallWatch>
{
public:
    using Clock = std::chrono::steady_clock;
    /// Whether bytes that arrive or are acknowledged count like noteProgress().
    enum class Traffic { IsProgress, IsIgnored };

    /// While it exists, each TCP socket that the current thread connects is added to the watch.
    /// After shutDown(), connecting fails instead. Destroy it on the same thread.
    class Scope
    {
    public:
        explicit Scope(CallWatch &watch);
        ~Scope();
        Scope(const Scope &) = delete;
        Scope &operator=(const Scope &) = delete;

    private:
        CallWatch *const m_outer;
    };

    /// Returns the watch of the current thread's innermost Scope, or null.
    static CallWatch *current();

    /// Watches a TCP socket until its owner closes it, and ignores other descriptors. Returns false
    /// after shutDown().
    bool add(int descriptor);
    /// Returns whether any of the sockets is still open.
    bool hasSockets();

    /// Limits the silence, which starts anew. Zero, the default, means no limit.
    void setTimeout(std::chrono::milliseconds timeout, Traffic traffic = Traffic::IsProgress);
    /// Ends the silence.
    void noteProgress();
    /// Fails with Timeout if the silence is too long. Call it regularly. It also passes the
    /// progress on to the ProgressClock of the current thread.
    Result<void> check();

    /// Shuts all sockets down. What they have not delivered is discarded when they are closed.
    void shutDown();
    /// Returns whether shutDown() was called.
    bool isShutDown() const;
    /// Allows new connections after shutDown().
    void reopen();

private:
    struct WatchedSocket
    {
        int descriptor = -1;
        quint64 inode = 0; ///< Tells whether the descriptor has been reused.
        quint64 bytes = 0; ///< Received and acknowledged, at the last look.
    };

    void forgetClosedSockets();
    void measureTraffic(Clock::time_point now);

    mutable std::mutex m_mutex; ///< Guards all members.
    std::vector<WatchedSocket> m_sockets;
    std::chrono::milliseconds m_timeout{0};
    Traffic m_traffic = Traffic::IsProgress;
    Clock::time_point m_lastProgress;
    bool m_isShutDown = false;
};

} // namespace millrace
