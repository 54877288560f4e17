// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/base/result.h"

#include <chrono>
#include <functional>
#include <future>
#include <memory>
#include <type_traits>

namespace millrace {

/// A thread for blocking calls that cannot be interrupted, so that the caller can leave them
/// behind. Tasks run in order. They can outlive this object and must own everything they use.
///
/// Use from one thread at a time.
class SideThread
{
public:
    /// The thread starts with the first task, and is listed as `name` while it runs one.
    explicit SideThread(QString name);
    /// Does not wait. The thread ends after its last task.
    ~SideThread();
    SideThread(const SideThread &) = delete;
    SideThread &operator=(const SideThread &) = delete;

    /// Queues `task`, which must not throw. Fails with Busy if the thread cannot be started.
    Result<void> post(std::function<void()> task);

    /// Runs `work` and returns its Result. Fails like post(), or with Stopped as soon as
    /// `isCanceled`, which is polled on the calling thread, returns true.
    template<typename Work, typename R = std::invoke_result_t<Work>>
    R call(Work work, const std::function<bool()> &isCanceled)
    {
        const auto task = std::make_shared<std::packaged_task<R()>>(std::move(work));
        std::future<R> result = task->get_future();
        if (const Result<void> posted = post([task] { (*task)(); }); !posted)
            return posted.error();
        while (result.wait_for(std::chrono::milliseconds(20)) != std::future_status::ready) {
            if (isCanceled())
                return Error{ErrorCode::Stopped, u"the call was interrupted"_s};
        }
        return result.get();
    }

private:
    struct Queue;

    const QString m_name;
    std::shared_ptr<Queue> m_queue; ///< Shared with the thread; null until that starts.
};

} // namespace millrace
