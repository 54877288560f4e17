// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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

    /// Queues `job` and returns. Every job runs; it sees database errors in the reader's results.
    void read(std::function<void(MessageReader &)> job);

private:
    void work(MessageStore &store);

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<std::function<void(MessageReader &)>> m_jobs; ///< Guarded by m_mutex.
    bool m_closing = false; ///< Guarded by m_mutex.
    std::thread m_thread;
};

} // namespace millrace
