// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/give_up_limit.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

// A BatchPosition is the store's way to remember a message ID under a name.
QString GiveUpLimit::keyOf(size_t index) const
{
    return u"given-up/%1/%2"_s.arg(m_destination).arg(index);
}

Result<void> GiveUpLimit::load(MessageReader &reader)
{
    const std::lock_guard lock(m_mutex);
    m_messages.clear();
    while (m_messages.size() < messagesInARow) {
        ASSIGN_OR_RETURN(const auto record,
                         reader.batchPosition(m_channelId, keyOf(m_messages.size())));
        if (!record)
            break;
        m_messages.push_back(record->firstId.value_or(0));
    }
    m_isReached = m_messages.size() == messagesInARow;
    return {};
}

bool GiveUpLimit::admit(MessageId id, MessageStore &store)
{
    const std::lock_guard lock(m_mutex);
    if (std::ranges::count(m_messages, id) > 0)
        return true;
    if (m_isReached)
        return false;

    WriteBatch batch(m_channelId, StorageSettings{});
    batch.storeBatchPosition({.firstId = id, .inputId = keyOf(m_messages.size())});
    if (!store.commit(std::move(batch), Durability::Durable))
        return false;
    m_messages.push_back(id);
    m_isReached = m_messages.size() == messagesInARow;
    return true;
}

Result<void> GiveUpLimit::reset(MessageStore &store)
{
    const std::lock_guard lock(m_mutex);
    if (m_messages.empty())
        return {};

    WriteBatch batch(m_channelId, StorageSettings{});
    for (size_t index = 0; index < messagesInARow; ++index)
        batch.removeBatchPosition(keyOf(index));
    RETURN_IF_ERROR(store.commit(std::move(batch), Durability::Durable));
    m_messages.clear();
    m_isReached = false;
    return {};
}

} // namespace millrace
