// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <map>
#include <mutex>
#include <set>
#include <vector>

namespace millrace {

/// Remembers the damaged messages that searches have skipped. Finding them again would take as long
/// as the search. No operation can fail. Thread-safe.
class SkippedMessages
{
public:
    void add(const ChannelId &channel, MessageId id)
    {
        const std::lock_guard lock(m_mutex);
        if (std::set<MessageId> &ids = m_ids[channel]; ids.size() < maxPerChannel)
            ids.insert(id);
    }

    /// Returns the IDs in ascending order. Some may have been deleted since.
    std::vector<MessageId> of(const ChannelId &channel)
    {
        const std::lock_guard lock(m_mutex);
        return {m_ids[channel].begin(), m_ids[channel].end()};
    }

private:
    static constexpr size_t maxPerChannel = 10'000;

    std::mutex m_mutex;
    std::map<ChannelId, std::set<MessageId>> m_ids;
};

} // namespace millrace
