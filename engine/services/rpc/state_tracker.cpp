// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/state_tracker.h"

#include "engine/services/rpc/scalar_codecs.h"

namespace millrace::rpc {

StateTracker::StateTracker(const EngineServices &services, Subscription subscription,
                           const QStringList &channelNames)
    : m_services(services), m_subscription(subscription), m_channelNames(channelNames)
{}

std::optional<StateUpdate> StateTracker::update(Scope scope)
{
    StateUpdate update;
    update.number = m_number + 1;
    if (scope != Scope::Nothing)
        compareChannels(scope, update);
    if (scope == Scope::Everything && m_subscription == Subscription::Everything)
        compareShared(update);
    update.announcements = std::exchange(m_announcements, {});
    if (!update.channelIds && update.snapshots.empty() && update.channels.empty()
        && update.shared.isEmpty() && update.announcements == Announcements())
        return std::nullopt;
    ++m_number;
    return update;
}

void StateTracker::compareChannels(Scope scope, StateUpdate &update)
{
    QStringList tracked;
    for (const QString &name : m_channelNames)
        tracked += m_services.channels.channelIdByName(name);
    const bool tracksAll = tracked.isEmpty() || tracked.contains(ChannelId());

    std::vector<ChannelId> ids;
    std::map<ChannelId, ChannelSnapshot> snapshots;
    for (const ChannelSnapshot &snapshot : m_services.channels.snapshots()) {
        if (!tracksAll && !tracked.contains(snapshot.id))
            continue;

        const auto found = m_snapshots.find(snapshot.id);
        const ChannelSnapshot *known = found == m_snapshots.end() ? nullptr : &found->second;
        const bool isSaved = !known || known->revision != snapshot.revision
            || known->enabled != snapshot.enabled || known->lastModified != snapshot.lastModified;
        if ((isSaved || scope == Scope::Everything) && m_subscription == Subscription::Everything) {
            Result<ChannelConfig> channel = m_services.channels.channelConfig(snapshot.id);
            if (!channel)
                continue; // It has just been removed.
            if (PropertyTree &document = m_documents[snapshot.id];
                !known || document != channel->document) {
                document = channel->document;
                update.channels.push_back(std::move(*channel));
            }
        }
        if (!known || *known != snapshot)
            update.snapshots.push_back(snapshot);
        ids.push_back(snapshot.id);
        snapshots.emplace(snapshot.id, snapshot);
    }
    m_snapshots = std::move(snapshots);
    std::erase_if(m_documents,
                  [this](const auto &entry) { return !m_snapshots.contains(entry.first); });
    if (ids != m_ids || m_number == 0)
        update.channelIds = m_ids = std::move(ids);
}

void StateTracker::compareShared(StateUpdate &update)
{
    const ConfigurationService &from = m_services.configuration;
    const SharedState state{from.channelGroups(),
                            from.channelTags(),
                            from.codeTemplateLibraries(),
                            from.configurationMap(),
                            from.resources(),
                            from.certificates(),
                            from.alerts(),
                            from.globalScripts(),
                            from.workspaceSettings(),
                            m_services.folder.status()};
    const References none;
    Conversion conversion{none};
    const QJsonObject members = Codec<SharedState>::encode(state, conversion).toObject();
    for (auto member = members.begin(); member != members.end(); ++member) {
        if (m_shared.value(member.key()) != QJsonValue(member.value()))
            update.shared.insert(member.key(), member.value());
    }
    m_shared = members;
}

} // namespace millrace::rpc
