// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/progress_clock.h"
#include "engine/channel/spi/poll_clock.h"
#include "engine/channel/spi/poll_schedule.h"
#include "engine/channel/spi/retrying_source.h"

#include <memory>
#include <thread>

namespace millrace {

/// Base class of source connectors that poll. A dedicated thread calls poll() on schedule. Polls
/// never overlap; those missed during a long poll are merged into one that follows it.
///
/// A subclass must call stop() in its destructor, so that poll() is not running while it is
/// destroyed.
class PollingSource : public RetryingSource
{
public:
    /// Uses the system clock if `clock` is null.
    PollingSource(ConnectorContext &context, PollSchedule schedule,
                  std::unique_ptr<PollClock> clock = {});
    ~PollingSource() override;

    /// Starts the polling thread. Never returns an error; see poll() for how polls fail.
    Result<void> start() override;
    /// Waits for the running poll. During a halt, the channel interrupts the poll's scripts and
    /// messages.
    void stop() final;
    void halt() final { stop(); }
    /// The source must not be started, and calls must not overlap.
    Result<void> pollOnRequest(const std::stop_token &stop) final;
    bool isFailing() const override { return RetryingSource::isFailing() || isStalled(); }
    /// Returns whether the running poll makes no progress; see ProgressClock. Thread-safe.
    bool isStalled() const { return m_progress.isStalled(ProgressClock::Clock::now()); }

protected:
    /// Performs one poll. An error is logged and reported once until it changes, and polling
    /// continues. When `stop` is requested, return as soon as that loses no message.
    virtual Result<void> poll(const std::stop_token &stop) = 0;
    /// Called on the polling thread after the last poll, to close kept connections.
    virtual void pollingEnded() {}
    /// Returns whether the poll that has just succeeded left input behind because of a failure.
    virtual bool hasStuckInput() const { return false; }

    /// Reports the Receiving connection state. Call from poll() when it has found something.
    void receiving();
    /// Sleeps within poll() for `duration` or until `stop`. Returns at once if the next poll would
    /// be due before that ends.
    void pauseUnlessPollIsDue(std::chrono::milliseconds duration, const std::stop_token &stop);

private:
    void run(const std::stop_token &stop);
    void pollOnce(const std::stop_token &stop);
    void report(ConnectionState state, const QString &text);

    const QString m_threadName;
    const QString m_transportName;
    const PollSchedule m_schedule;
    const std::unique_ptr<PollClock> m_clock;
    ConnectionState m_state = ConnectionState::Disconnected; ///< Last reported.
    QString m_text;
    QString m_failure; ///< The last poll's error without its durations, if it failed.
    bool m_failedAtInput = false; ///< The last poll reached its input, but failed nevertheless.
    ProgressClock m_progress;
    std::jthread m_thread;
};

} // namespace millrace
