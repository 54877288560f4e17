// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/faults/store_outage.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/channel/faults/error_events.h"
#include "engine/model/event_bus/event_bus.h"

#include <QDateTime>

#include <algorithm>

namespace millrace {

namespace {

constexpr std::chrono::milliseconds shortestCommitPause{10}, longestCommitPause{500};
constexpr std::chrono::seconds lastingOutage{3};

void reportDatabaseState(const CompiledChannel &compiled, const Result<void> &state)
{
    ServerEvent event;
    event.time = QDateTime::currentMSecsSinceEpoch();
    event.name = state ? u"Database available"_s : u"Database unavailable"_s;
    event.attributes = {{u"channel"_s, compiled.config.name}, {u"channelId"_s, compiled.config.id}};
    if (state) {
        Log::info("channel", u"The database is available again"_s,
                  {{"channel", compiled.config.name}});
    } else {
        event.level = EventLevel::Error;
        event.outcome = EventOutcome::Failure;
        event.attributes.insert(u"error"_s, state.error().message);
        Log::error("channel", u"Messages are waiting for the database"_s,
                   {{"channel", compiled.config.name}, Log::reason(state.error())});
    }
    if (compiled.events)
        compiled.events->publish(std::move(event));
}

} // namespace

StoreOutage::Waiter::~Waiter()
{
    if (m_since && m_outage.leave() && m_hasSucceeded)
        reportDatabaseState(m_outage.m_compiled, {});
}

bool StoreOutage::Waiter::pause(const Error &error, const std::stop_token &halted)
{
    if (halted.stop_requested())
        return false;
    const auto time = std::chrono::steady_clock::now();
    if (!m_since) {
        m_since = time;
        m_outage.enter(error);
    }
    const auto waited = std::chrono::duration_cast<std::chrono::milliseconds>(time - *m_since);
    if (waited >= lastingOutage)
        m_outage.m_whenLasting();
    return sleepUnlessStopped(std::clamp(waited, shortestCommitPause, longestCommitPause), halted);
}

QString StoreOutage::problem() const
{
    const std::lock_guard lock(m_mutex);
    return m_waiters > 0 ? m_problem : QString();
}

void StoreOutage::enter(const Error &error)
{
    const QString text = u"Messages are waiting for the database: "_s + error.message;
    {
        const std::lock_guard lock(m_mutex);
        if (++m_waiters > 1)
            return;
        m_problem = text;
    }
    reportDatabaseState(m_compiled, error);
    publishSourceError(m_compiled, text);
}

bool StoreOutage::leave()
{
    const std::lock_guard lock(m_mutex);
    return --m_waiters == 0;
}

} // namespace millrace
