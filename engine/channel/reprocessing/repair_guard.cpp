// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/reprocessing/repair_guard.h"

#include "engine/base/literals.h"
#include "engine/channel/destination.h"
#include "engine/channel/queue/destination_queue.h"

#include <algorithm>

namespace millrace {

RepairGuard::~RepairGuard()
{
    for (const auto &queue : m_queues) {
        queue->buffer().readmit(m_withdrawn);
        if (!m_isStored)
            queue->buffer().invalidate(); // Reload the withdrawn row.
    }
}

Result<void> RepairGuard::begin(RawMessage &raw, const OvertakeSourceQueue &overtakeSourceQueue)
{
    if (QueueCorrection::isNeededFor(raw)) {
        m_correction.emplace(m_compiled, m_halted);
        if (QueueBuffer *const sourceQueue = overtakeSourceQueue())
            RETURN_IF_ERROR(m_correction->passSourceQueue(*sourceQueue));
        RETURN_IF_ERROR(m_correction->begin(raw));
    }

    if (!raw.reprocessing || raw.reprocessing->target != Reprocessing::Target::Overwrite)
        return {};
    return withdraw(raw.reprocessing->messageId, raw.destinationIds);
}

// The queue thread that has stored the failure may not have released the message yet.
Result<void> RepairGuard::beginStoredSend(const Message &message)
{
    return withdraw(message.messageId, runOf(message.connectorMessages.front()).storedSends);
}

std::function<void(ConnectorMessage &, WriteBatch &)> RepairGuard::additionToFirstCommit()
{
    if (!m_correction)
        return {};
    return std::bind_front(&QueueCorrection::addToFirstCommit, &*m_correction);
}

// Without `destinations`, the message is withdrawn from all queues.
Result<void> RepairGuard::withdraw(MessageId id,
                                   const std::optional<std::vector<MetaDataId>> &destinations)
{
    if (id == 0)
        return {}; // The message is new, so no queue has it.

    m_withdrawn = id;
    bool isComplete = true;
    for (const auto &destination : m_compiled.destinations) {
        const bool isChosen = !destinations
            || std::ranges::count(*destinations, destination->position().metaDataId) > 0;
        if (!isChosen || !destination->queue())
            continue;

        m_queues.push_back(destination->queue());
        if (!destination->queue()->buffer().withdraw(id, m_halted))
            isComplete = false;
    }

    if (isComplete)
        return {};
    return Error{ErrorCode::Stopped, u"Channel \"%1\" was halted"_s.arg(m_compiled.config.name)};
}

} // namespace millrace
