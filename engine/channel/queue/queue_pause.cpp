// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/queue_pause.h"

#include "engine/base/literals.h"

namespace millrace {

namespace {

Error interruptedPause()
{
    return {ErrorCode::Stopped, u"The wait for a message in progress was canceled or halted"_s};
}

} // namespace

QueuePause::~QueuePause()
{
    if (!m_hasBegun)
        return;

    for (const MessageId id : m_withdrawn)
        m_buffer.readmit(id);
    if (!m_withdrawn.empty())
        m_buffer.invalidate();
    m_buffer.resume();
}

Result<void> QueuePause::begin(std::span<const MessageId> ids, const std::stop_token &stop)
{
    m_hasBegun = m_buffer.pause(stop);
    if (!m_hasBegun)
        return interruptedPause();

    for (const MessageId id : ids) {
        m_withdrawn.push_back(id);
        if (!m_buffer.withdraw(id, stop))
            return interruptedPause();
    }
    return {};
}

Result<void> QueuePause::beginWhenIdle(const std::stop_token &stop)
{
    RETURN_IF_ERROR(begin({}, stop));
    if (!m_buffer.waitUntilIdle(stop))
        return interruptedPause();
    return {};
}

} // namespace millrace
