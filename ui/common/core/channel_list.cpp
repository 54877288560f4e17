// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/channel_list.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/workspace/shown_path.h"

#include <algorithm>

namespace millrace::ui {

namespace {

template<typename T>
std::vector<T> byName(std::vector<T> items)
{
    std::sort(items.begin(), items.end(),
              [](const T &a, const T &b) { return a.name.localeAwareCompare(b.name) < 0; });
    return items;
}

} // namespace

ChannelList::ChannelList(ChannelService &channelService, ConfigurationService &configurationService,
                         QObject *parent)
    : QObject(parent), m_channelService(channelService),
      m_configurationService(configurationService), m_channels(channelService.snapshots()),
      m_groups(byName(configurationService.channelGroups())),
      m_tags(byName(configurationService.channelTags()))
{
    indexChannels();
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            &ChannelList::takeParts);
    connect(&channelService, &ChannelService::channelListChanged, this, &ChannelList::reload);
    connect(&channelService, &ChannelService::channelsChanged, this, &ChannelList::take);
}

void ChannelList::indexChannels()
{
    m_positions.clear();
    for (size_t at = 0; at < m_channels.size(); ++at)
        m_positions.insert(m_channels[at].id, at);
}

const ChannelSnapshot *ChannelList::find(const ChannelId &id) const
{
    const auto found = m_positions.constFind(id);
    return found == m_positions.constEnd() ? nullptr : &m_channels[*found];
}

QString ChannelList::name(const ChannelId &id) const
{
    const ChannelSnapshot *channel = find(id);
    return channel ? channel->name : QString();
}

QString ChannelList::shownAddress(const QString &address) const
{
    return shownPath(address, m_workspaceFolder);
}

ChannelId ChannelList::idOf(const QString &name) const
{
    const auto found = std::find_if(
        m_channels.begin(), m_channels.end(),
        [&](const ChannelSnapshot &channel) { return channel.name == name; });
    return found == m_channels.end() ? ChannelId() : found->id;
}

QFuture<int> ChannelList::findFreePort(int first) const
{
    return m_channelService.findFreePort(first);
}

// Updates optimistically. The stored value is read back after the last pending save.
void ChannelList::saveGroups(const std::vector<ChannelGroup> &groups)
{
    const auto original = std::exchange(m_groups, byName(groups));
    Q_EMIT groupsOrTagsChanged();
    await(m_configurationService.saveChannelGroups(groups, original));
}

void ChannelList::saveTags(const std::vector<ChannelTag> &tags)
{
    const auto original = std::exchange(m_tags, byName(tags));
    Q_EMIT groupsOrTagsChanged();
    await(m_configurationService.saveChannelTags(tags, original));
}

void ChannelList::await(const QFuture<Result<void>> &saved)
{
    ++m_saving;
    whenReady(this, saved, [this](const Result<void> &outcome) {
        --m_saving;
        takeParts();
        if (!outcome)
            Q_EMIT failed(tr("The workspace was not changed."), outcome.error().message);
    });
}

void ChannelList::takeParts()
{
    if (m_saving > 0)
        return; // Do not revert changes that are still being saved.
    std::vector<ChannelGroup> groups = byName(m_configurationService.channelGroups());
    std::vector<ChannelTag> tags = byName(m_configurationService.channelTags());
    if (groups == m_groups && tags == m_tags)
        return;
    m_groups = std::move(groups);
    m_tags = std::move(tags);
    Q_EMIT groupsOrTagsChanged();
}

void ChannelList::reload()
{
    m_channels = m_channelService.snapshots();
    indexChannels();
    takeParts();
    Q_EMIT listChanged();
}

void ChannelList::take(const std::vector<ChannelSnapshot> &changed)
{
    bool unknown = false;
    for (const ChannelSnapshot &snapshot : changed) {
        const ChannelSnapshot *found = find(snapshot.id);
        if (!found || found->name != snapshot.name
            || found->connectors.size() != snapshot.connectors.size())
            unknown = true;
        else
            m_channels[m_positions.value(snapshot.id)] = snapshot;
    }
    if (unknown)
        reload();
    else
        Q_EMIT channelsChanged(changed);
}

} // namespace millrace::ui

#include "moc_channel_list.cpp"
