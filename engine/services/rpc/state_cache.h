// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/protocol.h"

#include <map>
#include <mutex>

namespace millrace::rpc {

/// A client's copy of what the getters of an engine's services return. While the engine cannot be
/// reached, it keeps the last known state. Thread-safe.
class StateCache
{
public:
    /// Applies an update. Fails with Invalid if it is malformed.
    Result<void> apply(StateUpdate update);
    /// Returns and forgets the signals of the updates so far. The first update of a session
    /// announces everything, since anything may have changed.
    Announcements takeAnnouncements();

    /// See ChannelService.
    std::vector<ChannelSnapshot> snapshots() const;
    Result<ChannelConfig> channelConfig(const ChannelId &id) const;
    ChannelId channelIdByName(const QString &name) const;

    template<typename T>
    T shared(T SharedState::*member) const
    {
        const std::lock_guard lock(m_mutex);
        return m_shared.*member;
    }

private:
    mutable std::mutex m_mutex; ///< Guards all members below.
    std::vector<ChannelId> m_ids;
    std::map<ChannelId, ChannelSnapshot> m_snapshots;
    std::map<ChannelId, ChannelConfig> m_channels;
    SharedState m_shared;
    Announcements m_announcements;
};

} // namespace millrace::rpc
