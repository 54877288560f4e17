// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/budget.h"

#include "engine/base/literals.h"

#include <ctime>
#include <utility>

namespace millrace {

namespace {

std::chrono::nanoseconds threadProcessorTime()
{
    timespec time = {};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

} // namespace

Budget::Budget(const BudgetLimits &limits, qint64 inputBytes, std::function<bool()> shouldStop)
    : m_limits(limits), m_shouldStop(std::move(shouldStop)), m_outer(s_current),
      m_capacity(limits.memoryBytes + inputFactor * inputBytes)
{
    s_current = this;
}

Budget::~Budget()
{
    s_current = m_outer;
}

void Budget::refund(qint64 bytes)
{
    if (s_current)
        s_current->m_used -= bytes;
}

void Budget::addInput(qint64 bytes)
{
    if (s_current)
        s_current->m_capacity += inputFactor * bytes;
}

void Budget::check()
{
    if (s_current && !s_current->mayContinue())
        throw std::bad_alloc();
}

void Budget::checkDepth(size_t depth)
{
    if (depth > maxDepth && s_current) {
        s_current->fail(u"The message is nested deeper than %1 levels"_s.arg(maxDepth));
        throw std::bad_alloc();
    }
}

bool Budget::tryCharge(qint64 bytes)
{
    if (bytes > m_capacity - m_used) {
        fail(u"Processing needed more memory than the %1 of %2 MB allows"_s
                 .arg(QLatin1String(m_limits.memorySetting))
                 .arg(m_limits.memoryBytes >> 20));
        return false;
    }
    m_used += bytes;
    return true;
}

bool Budget::tryRetain(qint64 bytes)
{
    if (!tryCharge(bytes))
        return false;
    m_used -= bytes;
    m_capacity -= bytes;
    return true;
}

bool Budget::mayContinue()
{
    m_stepsUntilCheck = stepsPerCheck;
    if (m_shouldStop && m_shouldStop() && !m_error)
        m_error = Error{ErrorCode::Stopped, u"Processing was stopped"_s};
    return !hasRunOut();
}

// Reading the processor time is a system call, so it is put off until most messages have finished.
bool Budget::hasRunOut()
{
    constexpr std::chrono::milliseconds readingInterval(10);
    if (m_error || m_limits.processorTime.count() == 0)
        return m_error.has_value();
    const Clock::time_point now = Clock::now();
    if (now - m_lastReading < readingInterval)
        return false;
    m_lastReading = now;
    const std::chrono::nanoseconds used = threadProcessorTime();
    if (!m_deadline)
        m_deadline = used + m_limits.processorTime;
    if (used < *m_deadline)
        return false;
    m_error = Error{
        ErrorCode::Timeout,
        u"Processing took longer than the Message time limit (messageSeconds) of %1 s"_s.arg(
            std::chrono::duration<double>(m_limits.processorTime).count())};
    return true;
}

void Budget::fail(const QString &reason)
{
    if (!m_error)
        m_error = Error{ErrorCode::Exhausted, reason};
}

void Budget::failAllocation()
{
    // A literal needs no allocation.
    fail(u"The system ran out of memory before the Message memory limit (messageMegabytes) or the "
         "Script memory limit (scriptMegabytes) was reached"_s);
}

Budget::Suspension::Suspension() : m_budget(std::exchange(s_current, nullptr)) {}

Budget::Suspension::~Suspension()
{
    s_current = m_budget;
    for (Budget *budget = m_budget; budget; budget = budget->m_outer) {
        if (budget->m_deadline)
            *budget->m_deadline += Clock::now() - m_start;
    }
}

} // namespace millrace
