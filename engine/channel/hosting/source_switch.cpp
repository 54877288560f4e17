// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/hosting/source_switch.h"

#include "engine/base/literals.h"

#include <utility>

namespace millrace {

SourceSwitch::SourceSwitch(SourceConnector &source, const QString &threadSuffix)
    : m_source(source), m_threadName(u"Source Hold Thread on "_s + threadSuffix)
{}

Result<void> SourceSwitch::start()
{
    const std::lock_guard switching(m_switching);
    if (!isHeld()) {
        RETURN_IF_ERROR(m_source.start());
        m_isRunning = true;
    }
    m_isWanted = true;
    return {};
}

void SourceSwitch::stop()
{
    const std::lock_guard switching(m_switching);
    m_isWanted = m_isRunning = false;
    m_source.stop();
}

void SourceSwitch::halt()
{
    const std::lock_guard switching(m_switching);
    m_isWanted = m_isRunning = false;
    m_source.halt();
}

void SourceSwitch::setHold(const QString &reason)
{
    {
        const std::lock_guard lock(m_mutex);
        if (std::exchange(m_hold, reason) == reason && m_restartError.isEmpty())
            return;
    }
    // Stopping waits for messages that may in turn wait for space. On the channel's task thread,
    // that would block the deletion that frees it.
    m_tasks.post(m_threadName, [this] { applyHold(); });
}

QString SourceSwitch::problem() const
{
    const std::lock_guard lock(m_mutex);
    return m_hold.isEmpty() ? m_restartError : m_hold;
}

bool SourceSwitch::isHeld() const
{
    const std::lock_guard lock(m_mutex);
    return !m_hold.isEmpty();
}

void SourceSwitch::applyHold()
{
    const std::lock_guard switching(m_switching);
    const bool shouldRun = m_isWanted && !isHeld();
    Result<void> started;
    if (shouldRun && !m_isRunning)
        started = m_source.start();
    else if (!shouldRun && m_isRunning)
        m_source.stop();
    m_isRunning = shouldRun && started.ok();
    const std::lock_guard lock(m_mutex);
    m_restartError.clear();
    if (!started)
        m_restartError = u"The source cannot resume: "_s + started.error().message;
}

} // namespace millrace
