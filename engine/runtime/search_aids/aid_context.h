// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/search_aids.h"

#include <QDeadlineTimer>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <stop_token>

namespace millrace {
class MessageReader;
}

namespace millrace::search_aids {

/// How much work one request may do. What it has not read by then is left out of its counts.
struct Limits
{
    std::chrono::milliseconds completionTime{350};
    std::chrono::milliseconds facetTime{600};
    /// How long a completion goes on looking while it has found nothing at all.
    std::chrono::milliseconds patience{2000};
    qint64 messages = 5000; ///< How many are kept in memory.
    qint64 bytes = 32 << 20; ///< The same for their content.

    /// Returns the limits for `effort`. The members start with those of a quick answer.
    static Limits of(CountingEffort effort)
    {
        constexpr int thoroughFactor = 10;
        Limits limits;
        if (effort == CountingEffort::Thorough) {
            limits.completionTime *= thoroughFactor;
            limits.facetTime *= thoroughFactor;
        }
        return limits;
    }
};

/// Returns whether a part of a request has had its time.
using IsOver = std::function<bool()>;

/// Returns an IsOver that is true after `time`.
inline IsOver overAfter(std::chrono::milliseconds time)
{
    return [deadline = QDeadlineTimer(time)] { return deadline.hasExpired(); };
}

/// Gives each of several tasks an equal part of the time that the earlier ones have left.
class SharedTime
{
public:
    SharedTime(std::chrono::milliseconds time, qsizetype tasks) : m_deadline(time), m_tasks(tasks)
    {}

    /// Starts a task. Call it at most once for each.
    IsOver next()
    {
        return overAfter(std::chrono::milliseconds(m_deadline.remainingTime()) / m_tasks--);
    }

private:
    QDeadlineTimer m_deadline;
    qsizetype m_tasks;
};

/// What one request works with. Use it on the thread of `reader`.
struct Context
{
    MessageReader &reader;
    /// Returns null for an unknown channel, whose messages are then left out.
    std::function<std::shared_ptr<const ChannelConfig>(const ChannelId &)> channel;
    std::stop_token stop = {}; ///< On request, the work fails with Stopped.
    Limits limits = {};
};

} // namespace millrace::search_aids
