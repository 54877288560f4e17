// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/call_watch.h"
#include "engine/base/side_thread.h"

#include <stop_token>

namespace millrace {

/// Makes the blocking calls of one connection of a library, and never waits for the library to
/// notice a deadline. A call that is canceled, or silent for longer than watch() allows, is
/// interrupted in up to three steps: interruption() is requested, the sockets are shut down, and
/// the call is abandoned. So it must own all that it uses, and may have had its effect.
///
/// After an interruption, only close() is of any use. Use it from one thread at a time.
class SupervisedThread
{
public:
    /// How many abandoned calls of one library may still be running. Further calls are refused.
    static constexpr int abandonedLimit = 64;
    /// Polled on the calling thread.
    using IsCanceled = std::function<bool()>;

    /// `library` names the thread. After interruption(), a call that has a socket gets `grace` to
    /// end in an orderly way, for example by telling its server.
    explicit SupervisedThread(const QString &library, std::chrono::milliseconds grace = {});

    /// Returns the watch, which is also CallWatch::current() within a call.
    CallWatch &watch() const { return *m_watch; }
    /// Returns a token that is stopped when a call is interrupted.
    std::stop_token interruption() const { return m_interruption.get_token(); }
    /// Returns whether a call was interrupted.
    bool isInterrupted() const { return m_interruption.stop_requested(); }

    /// Runs `work` and returns its Result. Fails with Stopped or Timeout if it is interrupted, and
    /// with Io if it is not begun.
    template<typename Work, typename R = std::invoke_result_t<Work>>
    R call(Work work, const IsCanceled &isCanceled)
    {
        RETURN_IF_ERROR(checkUsable());
        const auto task = std::make_shared<std::packaged_task<R()>>(std::move(work));
        std::future<R> result = task->get_future();
        RETURN_IF_ERROR(supervise([task] { (*task)(); }, isCanceled));
        return result.get();
    }

    /// Runs `work`, which must not throw, to end the connection. If a call was abandoned, that
    /// happens when it returns, and nobody waits for it.
    void close(std::function<void()> work, const IsCanceled &isCanceled);
    /// Like the other overload, but interrupts `work` after `patience`.
    void close(std::function<void()> work, std::chrono::milliseconds patience);

private:
    Result<void> checkUsable() const;
    Result<void> supervise(std::function<void()> work, const IsCanceled &isCanceled);
    void interrupt(const std::future<void> &call);

    const QString m_library;
    const std::chrono::milliseconds m_grace;
    const std::shared_ptr<CallWatch> m_watch = std::make_shared<CallWatch>();
    std::stop_source m_interruption;
    SideThread m_thread;
};

} // namespace millrace
