// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/supervised_thread.h"

#include "engine/base/progress_clock.h"
#include "engine/base/thread_name.h"

#include <QDeadlineTimer>

#include <map>

namespace millrace {

namespace {

// Changes the number of a library's abandoned calls, and returns it. They can outlive their engine.
int countAbandonedCalls(const QString &library, int change)
{
    struct Counts
    {
        std::mutex mutex;
        std::map<QString, int> byLibrary;
    };
    static auto *const counts = new Counts; // They may still be running at exit.
    const std::lock_guard lock(counts->mutex);
    return counts->byLibrary[library] += change;
}

bool endsWithin(const std::future<void> &call, std::chrono::milliseconds time)
{
    return call.wait_for(time) == std::future_status::ready;
}

} // namespace

SupervisedThread::SupervisedThread(const QString &library, std::chrono::milliseconds grace)
    : m_library(library), m_grace(grace),
      m_thread(u"%1 Thread < %2"_s.arg(library, ThreadName::current()))
{}

void SupervisedThread::close(std::function<void()> work, const IsCanceled &isCanceled)
{
    if (isInterrupted()) {
        (void)m_thread.post([watch = m_watch, task = std::move(work)] { // The thread is running.
            const CallWatch::Scope watched(*watch);
            task();
        });
    } else {
        (void)supervise(std::move(work), isCanceled); // The connection is gone either way.
    }
}

void SupervisedThread::close(std::function<void()> work, std::chrono::milliseconds patience)
{
    close(std::move(work), [deadline = QDeadlineTimer(patience)] { return deadline.hasExpired(); });
}

Result<void> SupervisedThread::checkUsable() const
{
    if (isInterrupted())
        return Error{ErrorCode::Io, u"the connection was closed after an interrupted call"_s};
    if (countAbandonedCalls(m_library, 0) >= abandonedLimit) {
        return Error{ErrorCode::Io,
                     u"%1 interrupted calls of the %2 have not returned; restart the engine"_s.arg(
                         QString::number(abandonedLimit), m_library)};
    }
    return {};
}

Result<void> SupervisedThread::supervise(std::function<void()> work, const IsCanceled &isCanceled)
{
    const auto task = std::make_shared<std::packaged_task<void()>>(
        [watch = m_watch, watched = std::move(work)] {
            const CallWatch::Scope scope(*watch);
            watched();
        });
    const std::future<void> call = task->get_future();
    m_watch->noteProgress();
    if (const Result<void> posted = m_thread.post([task] { (*task)(); }); !posted)
        return Error{ErrorCode::Io, posted.error().message};

    while (!endsWithin(call, std::chrono::milliseconds(20))) {
        const Result<void> mayGoOn = isCanceled()
            ? Error{ErrorCode::Stopped, u"the call was interrupted"_s}
            : m_watch->check();
        if (!mayGoOn) {
            interrupt(call);
            return mayGoOn;
        }
    }
    ProgressClock::note();
    return {};
}

void SupervisedThread::interrupt(const std::future<void> &call)
{
    m_interruption.request_stop();
    if (m_watch->hasSockets())
        (void)endsWithin(call, m_grace);
    m_watch->shutDown();
    if (endsWithin(call, std::chrono::milliseconds(100)))
        return;
    countAbandonedCalls(m_library, 1);
    (void)m_thread.post([library = m_library] { countAbandonedCalls(library, -1); });
}

} // namespace millrace
