// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"

#include <QHash>
#include <QObject>

#include <vector>

namespace millrace::ui {

/// The UI's cache of channel snapshots, groups and tags. Engine notifications keep it current, and
/// views read it and follow its signals.
///
/// Returned pointers and references are valid until the next update. Only saving can fail; see
/// failed(). UI thread only.
class ChannelList : public QObject
{
    Q_OBJECT

public:
    /// `channelService` and `configurationService` must outlive this object.
    ChannelList(ChannelService &channelService, ConfigurationService &configurationService,
                QObject *parent = nullptr);

    /// Returns all channels, sorted by name.
    const std::vector<ChannelSnapshot> &all() const { return m_channels; }
    /// Returns the channel, or null if it is unknown.
    const ChannelSnapshot *find(const ChannelId &id) const;
    /// Returns the channel's name, or an empty string if it is unknown.
    QString name(const ChannelId &id) const;
    /// Returns the ID of the channel called `name`, or an empty ID.
    ChannelId idOf(const QString &name) const;
    /// Returns the groups, sorted by name.
    const std::vector<ChannelGroup> &groups() const { return m_groups; }
    /// Returns the tags, sorted by name.
    const std::vector<ChannelTag> &tags() const { return m_tags; }
    /// Replaces the cached groups immediately and saves them asynchronously. If saving fails, emits
    /// failed() and reverts to the stored groups.
    void saveGroups(const std::vector<ChannelGroup> &groups);
    /// Like saveGroups(), for tags.
    void saveTags(const std::vector<ChannelTag> &tags);
    /// Suggests a listener port; see ChannelService::findFreePort().
    QFuture<int> findFreePort(int first) const;
    /// Rereads the channels without waiting for the next notification.
    void reload();

    /// Sets the folder to which shownAddress() makes paths relative.
    void setWorkspaceFolder(const QString &folder) { m_workspaceFolder = folder; }
    /// Returns a connector's address for display; see shownPath().
    QString shownAddress(const QString &address) const;
    /// Returns the values that variables in addresses can stand for.
    ConfigurationMap configurationMap() const { return m_configurationService.configurationMap(); }

Q_SIGNALS:
    /// Emitted after the whole list has been reread.
    void listChanged();
    /// Emitted with the channels whose state or statistics changed.
    void channelsChanged(const std::vector<millrace::ChannelSnapshot> &changed);
    void groupsOrTagsChanged();
    /// Reports a failed save with a headline and the engine's error message.
    void failed(const QString &lead, const QString &reason);

private:
    void take(const std::vector<ChannelSnapshot> &changed);
    void takeParts();
    void indexChannels();
    void await(const QFuture<Result<void>> &saved);

    ChannelService &m_channelService;
    ConfigurationService &m_configurationService;
    std::vector<ChannelSnapshot> m_channels;
    QHash<ChannelId, size_t> m_positions; ///< In m_channels.
    int m_saving = 0; ///< The number of saves in progress.
    std::vector<ChannelGroup> m_groups;
    std::vector<ChannelTag> m_tags;
    QString m_workspaceFolder;
};

} // namespace millrace::ui
