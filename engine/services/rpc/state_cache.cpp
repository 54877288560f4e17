// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/state_cache.h"

#include "engine/services/rpc/scalar_codecs.h"

namespace millrace::rpc {

Result<void> StateCache::apply(StateUpdate update)
{
    const std::lock_guard lock(m_mutex);
    const References none;
    Conversion conversion{none};
    if (!Codec<SharedState>::decode(update.shared, m_shared, conversion))
        return conversion.error();

    for (ChannelSnapshot &snapshot : update.snapshots)
        m_snapshots.insert_or_assign(ChannelId(snapshot.id), std::move(snapshot));
    for (ChannelConfig &channel : update.channels)
        m_channels.insert_or_assign(ChannelId(channel.id), std::move(channel));
    if (update.channelIds) {
        m_ids = *update.channelIds;
        const std::set<ChannelId> ids(m_ids.begin(), m_ids.end());
        const auto isRemoved = [&ids](const auto &entry) { return !ids.contains(entry.first); };
        std::erase_if(m_snapshots, isRemoved);
        std::erase_if(m_channels, isRemoved);
        if (update.number == 1)
            update.announcements = {true, true, true, ids, ids};
    }

    Announcements &all = m_announcements;
    all.workspace |= update.announcements.workspace;
    all.channelList |= update.announcements.channelList;
    all.folder |= update.announcements.folder;
    all.channels.merge(update.announcements.channels);
    all.messages.merge(update.announcements.messages);
    return {};
}

Announcements StateCache::takeAnnouncements()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_announcements, {});
}

std::vector<ChannelSnapshot> StateCache::snapshots() const
{
    const std::lock_guard lock(m_mutex);
    std::vector<ChannelSnapshot> sorted;
    for (const ChannelId &id : m_ids) {
        if (const auto found = m_snapshots.find(id); found != m_snapshots.end())
            sorted.push_back(found->second);
    }
    return sorted;
}

Result<ChannelConfig> StateCache::channelConfig(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_channels.find(id);
    if (found == m_channels.end())
        return Error{ErrorCode::NotFound, u"There is no channel with the id %1"_s.arg(id)};
    return found->second;
}

ChannelId StateCache::channelIdByName(const QString &name) const
{
    const std::lock_guard lock(m_mutex);
    for (const auto &[id, snapshot] : m_snapshots) {
        if (snapshot.name == name)
            return id;
    }
    return {};
}

} // namespace millrace::rpc
