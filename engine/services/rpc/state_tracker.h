// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/protocol.h"

#include <map>

namespace millrace::rpc {

/// Remembers what one client knows of the services' getters, and finds what has changed. Not
/// thread-safe. The services must outlive it.
class StateTracker
{
public:
    /// What to compare. Status is cheap: it skips whatever only a save can change.
    enum class Scope { Nothing, Status, Everything };

    /// It tracks only the channels in `channelNames`. If that is empty or has an unknown name, for
    /// which the client will suggest another, it tracks all.
    StateTracker(const EngineServices &services, Subscription subscription,
                 const QStringList &channelNames);

    /// The signals to pass on with the next update.
    Announcements &announcements() { return m_announcements; }
    /// Returns the changes since the previous update, or nothing if there are none.
    std::optional<StateUpdate> update(Scope scope);

private:
    void compareChannels(Scope scope, StateUpdate &update);
    void compareShared(StateUpdate &update);

    const EngineServices m_services;
    const Subscription m_subscription;
    const QStringList m_channelNames;
    Announcements m_announcements;
    qint64 m_number = 0;
    std::vector<ChannelId> m_ids;
    std::map<ChannelId, ChannelSnapshot> m_snapshots;
    std::map<ChannelId, PropertyTree> m_documents;
    QJsonObject m_shared;
};

} // namespace millrace::rpc
