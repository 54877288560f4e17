// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/polling_source.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"

#include <QDateTime>
#include <QRegularExpression>

#include <condition_variable>
#include <mutex>
#include <utility>

namespace millrace {

namespace {

constexpr char logger[] = "connector.poll";
constexpr std::chrono::minutes longestWait{1}; // Wake up regularly to notice clock changes.

class SystemClock : public PollClock
{
public:
    Timestamp now() const override { return QDateTime::currentMSecsSinceEpoch(); }
    void wait(const std::stop_token &stop, std::chrono::milliseconds longest) override
    {
        std::unique_lock lock(m_mutex);
        m_never.wait_for(lock, stop, longest, [] { return false; });
    }

private:
    std::mutex m_mutex;
    std::condition_variable_any m_never;
};

} // namespace

PollingSource::PollingSource(ConnectorContext &context, PollSchedule schedule,
                             std::unique_ptr<PollClock> clock)
    : RetryingSource(context),
      m_threadName(u"%1 Polling Thread on %2 (%3)"_s.arg(
          context.config().transportName, context.channelName(), context.channelId())),
      m_transportName(context.config().transportName), m_schedule(std::move(schedule)),
      m_clock(clock ? std::move(clock) : std::make_unique<SystemClock>())
{}

PollingSource::~PollingSource()
{
    MILLRACE_CHECK(!m_thread.joinable());
}

Result<void> PollingSource::start()
{
    resetFailing();
    report(ConnectionState::Idle, endpoint());
    m_thread = std::jthread([this](const std::stop_token &stop) {
        const ThreadName name(m_threadName);
        run(stop);
        pollingEnded();
    });
    return {};
}

void PollingSource::stop()
{
    if (!m_thread.joinable())
        return;
    m_thread.request_stop();
    m_thread.join();
    report(ConnectionState::Disconnected, endpoint());
}

Result<void> PollingSource::pollOnRequest(const std::stop_token &stop)
{
    const Result<void> polled = poll(stop);
    pollingEnded();
    report(ConnectionState::Idle, endpoint());
    return polled;
}

void PollingSource::run(const std::stop_token &stop)
{
    Timestamp last = m_clock->now();
    if (m_schedule.pollsOnStart())
        pollOnce(stop);
    while (!stop.stop_requested()) {
        const Timestamp now = m_clock->now();
        last = std::min(last, now); // the clock was set back
        const std::optional<Timestamp> next = m_schedule.next(last);
        if (next && *next <= now) {
            last = now;
            pollOnce(stop);
            continue;
        }
        const std::chrono::milliseconds longest = longestWait;
        m_clock->wait(stop,
                      next ? std::min(longest, std::chrono::milliseconds(*next - now)) : longest);
    }
}

void PollingSource::pollOnce(const std::stop_token &stop)
{
    const ProgressClock::Scope watched(&m_progress);
    const Result<void> polled = unlessOutOfMemory([&] { return poll(stop); });
    // Stopped means that the channel is stopping, which is not an error.
    const bool hasError = !polled && polled.error().code != ErrorCode::Stopped;
    m_failedAtInput = hasError ? m_state == ConnectionState::Receiving : hasStuckInput();
    setFailing(hasError || m_failedAtInput);
    if (!hasError) {
        m_failure.clear();
        report(ConnectionState::Idle, endpoint());
        return;
    }

    const QString &why = polled.error().message;
    // Report a repeated failure only once, however long the attempt took.
    static const QRegularExpression duration(uR"(\b\d[\d.]* ?(ms|milliseconds?|s|seconds?)\b)"_s);
    if (const QString failure = QString(why).remove(duration);
        std::exchange(m_failure, failure) != failure) {
        Log::error(logger, u"The source could not poll"_s,
                   {{"channel", context().channelName()},
                    {"connector", m_transportName},
                    Log::reason(polled.error())});
        context().reportSourceError(why);
    }
    report(ConnectionState::Failure, why);
}

void PollingSource::receiving()
{
    if (!m_failedAtInput) // An outage is over now, although its backlog may take long.
        setFailing(false);
    report(ConnectionState::Receiving, endpoint());
}

void PollingSource::pauseUnlessPollIsDue(std::chrono::milliseconds duration,
                                         const std::stop_token &stop)
{
    const Timestamp now = m_clock->now();
    const std::optional<Timestamp> next = m_schedule.next(now);
    if (!next || *next > now + duration.count())
        sleepUnlessStopped(duration, stop);
}

void PollingSource::report(ConnectionState state, const QString &text)
{
    if (state == m_state && text == m_text)
        return;
    m_state = state;
    m_text = text;
    context().connectionChanged(state, text);
}

} // namespace millrace
