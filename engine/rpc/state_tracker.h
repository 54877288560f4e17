// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/rpc/protocol.h"

#include <map>

namespace millrace::rpc {

/// Remembers what one client knows of the services' getters, and finds what has changed. Not
/// thread-safe. The services must outlive it.
class StateTracker
{
public:
    /// What to compare. Status is cheap: it skips whatever only a save can change.
    enum class Scope { Nothing, Status, Everything };
    /// Who may have made the changes that an update finds.
    enum class Author { ThisClient, Others };

    explicit StateTracker(const EngineServices &services) : m_services(services) {}

    /// The signals to pass on with the next update.
    Announcements &announcements() { return m_announcements; }
    /// Returns the changes since the previous update, or nothing if there are none.
    std::optional<StateUpdate> update(Scope scope, Author author);

    /// Records that the client has received the updates up to `number`.
    void confirm(qint64 number) { m_confirmed = number; }
    /// Returns whether others have changed an item without the client knowing yet. An item is a
    /// member of SharedState or a channelItem().
    bool isOutdated(const QString &item) const;
    static QString channelItem(const ChannelId &id) { return u'/' + id; }

private:
    void compareChannels(Scope scope, StateUpdate &update);
    void compareShared(StateUpdate &update);

    const EngineServices m_services;
    Announcements m_announcements;
    qint64 m_number = 0;
    qint64 m_confirmed = 0;
    std::vector<ChannelId> m_ids;
    std::map<ChannelId, ChannelSnapshot> m_snapshots;
    std::map<ChannelId, PropertyTree> m_documents;
    QJsonObject m_shared;
    std::map<QString, qint64> m_changedByOthers; ///< The number of the update that said so.
};

} // namespace millrace::rpc
