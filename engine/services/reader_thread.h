// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/shared_promise.h"
#include "engine/store/message_store.h"

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace millrace {

/// Runs message queries in order on one thread with its own database connection, because a
/// connection may be used only by the thread that opened it. Thread-safe.
class ReaderThread
{
public:
    /// `store` must outlive this object.
    explicit ReaderThread(MessageStore &store);
    /// Waits for all queued jobs.
    ~ReaderThread();

    /// Queues `query` and returns a future of its result. Every query runs; it sees database errors
    /// in the results of the MessageReader.
    template<typename Query, typename T = std::invoke_result_t<Query, MessageReader &>>
    QFuture<T> read(Query query)
    {
        const SharedPromise<T> promise;
        post([query, promise](MessageReader &reader) { promise(query(reader)); });
        return promise.future();
    }

private:
    void post(std::function<void(MessageReader &)> job);
    void work(MessageStore &store);

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<std::function<void(MessageReader &)>> m_jobs; ///< Guarded by m_mutex.
    bool m_closing = false; ///< Guarded by m_mutex.
    std::thread m_thread;
};

} // namespace millrace
