// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/script_thread.h"

#include "engine/base/actor.h"
#include "engine/base/literals.h"
#include "engine/base/log_redirect.h"
#include "engine/base/thread_name.h"
#include "engine/base/wall_clock.h"
#include "engine/script/tether.h"

#include <condition_variable>
#include <system_error>

#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr std::chrono::milliseconds watchInterval{50};
// Counted in intervals, so that a pause of the whole process does not use them up.
constexpr int intervalsOfGrace = 20;
// Not the lowest priority, because the JVM and the allocator sometimes wait for each thread.
constexpr int abandonedNiceness = 10;

} // namespace

struct ScriptThread::State
{
    void work()
    {
        // Taking a first name costs system calls, which each task would otherwise repeat.
        const ThreadName name(u"Script Thread"_s);
        tether.makeCurrent();
        std::unique_lock lock(mutex);
        threadId = ::gettid();
        for (;;) {
            posted.wait(lock, [this] { return task || isClosing; });
            if (!task)
                return;
            lock.unlock();
            try {
                task();
            } catch (...) {
                exception = std::current_exception();
            }
            lock.lock();
            task = nullptr;
            lock.unlock(); // Otherwise the caller would wake up only to wait for the lock.
            finished.notify_one();
            lock.lock();
        }
    }

    Tether tether;
    std::mutex mutex; // Guards the members below, except that a running task owns the last two.
    std::condition_variable posted;
    std::condition_variable finished;
    bool isClosing = false;
    pid_t threadId = 0;
    std::unique_ptr<AbandonedThread> listing;
    std::function<void()> task;
    std::exception_ptr exception;
};

ScriptThread::ScriptThread()
    : m_state(std::make_shared<State>()), m_thread([state = m_state] { state->work(); })
{}

std::unique_ptr<ScriptThread> ScriptThread::start()
{
    try {
        return std::unique_ptr<ScriptThread>(new ScriptThread);
    } catch (const std::system_error &) {
        return nullptr;
    }
}

ScriptThread::~ScriptThread()
{
    {
        const std::lock_guard lock(m_state->mutex);
        m_state->isClosing = true;
    }
    m_state->posted.notify_one();
    m_state->tether.isCut() ? m_thread.detach() : m_thread.join();
}

std::optional<ScriptThread::Overrun> ScriptThread::run(
    std::function<void()> task, const Limits &limits,
    const AbandonedThread::Description &description)
{
    State &state = *m_state;
    const LogRedirect::Receiver *receiver = LogRedirect::receiver();
    std::function<void()> asCaller = [task = std::move(task), caller = ThreadName::current(),
                                      actor = Actor::current(), receiver,
                                      clock = ClockScope::clock()] {
        const ThreadName name(u"Script Thread < "_s + caller);
        const ActorScope requester(actor);
        const LogRedirect redirect(receiver ? *receiver : nullptr);
        const ClockScope time(clock);
        task();
    };
    state.tether.setDeadline(Tether::Clock::time_point::max());
    state.tether.exchangeStack({});
    std::unique_lock lock(state.mutex);
    state.task = std::move(asCaller);
    lock.unlock();
    state.posted.notify_one();
    lock.lock();

    std::optional<std::chrono::nanoseconds> processorDeadline;
    int overdueIntervals = 0;
    while (!state.finished.wait_for(lock, watchInterval, [&state] { return !state.task; })) {
        if (!processorDeadline && limits.processorTime.count() > 0)
            processorDeadline = processorTime() + limits.processorTime;
        std::optional<Overrun> overrun;
        if (Tether::Clock::now() >= state.tether.deadline())
            overrun = Overrun::Timeout;
        else if (processorDeadline && processorTime() >= *processorDeadline)
            overrun = Overrun::ProcessorTime;
        else if (limits.stop)
            overrun = Overrun::Halt;
        overdueIntervals = overrun ? overdueIntervals + 1 : 0;
        if (overdueIntervals > intervalsOfGrace && abandon(description))
            return overrun;
    }
    if (state.exception)
        std::rethrow_exception(std::exchange(state.exception, nullptr));
    return std::nullopt;
}

QString ScriptThread::takeStack()
{
    return m_state->tether.exchangeStack({});
}

std::chrono::nanoseconds ScriptThread::processorTime()
{
    timespec time = {};
    if (clockid_t clock = {}; pthread_getcpuclockid(m_thread.native_handle(), &clock) == 0)
        clock_gettime(clock, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

// Requires the mutex. Must not throw, because the task is still using the caller's stack.
bool ScriptThread::abandon(const AbandonedThread::Description &description)
try {
    std::unique_ptr<AbandonedThread> listing = AbandonedThread::add(description);
    if (!listing || !m_state->tether.cut())
        return false;
    m_state->listing = std::move(listing);
    ::setpriority(PRIO_PROCESS, id_t(m_state->threadId), abandonedNiceness);
    return true;
} catch (const std::bad_alloc &) {
    return m_state->tether.isCut();
}

} // namespace millrace
