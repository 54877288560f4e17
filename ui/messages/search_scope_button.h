// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "ui/common/widgets/menu_button.h"

namespace millrace {
struct ChannelSnapshot;
}

namespace millrace::ui {

class ChannelList;

/// Chooses the channels that the Message Browser searches, or one destination of a channel. That is
/// a term of the filter, so the button only requests and names it. UI thread only.
///
/// A scope is empty for all channels, "group:ID", "tag:ID" or "channels:ID,ID". A group or tag that
/// no longer exists has no channels.
class SearchScopeButton : public MenuButton
{
    Q_OBJECT

public:
    /// `channels` must outlive this object. With `fixedChannel`, the button offers only the
    /// destinations of that channel, and hides itself while there is nothing to choose.
    explicit SearchScopeButton(const ChannelList &channels, const ChannelId &fixedChannel = {},
                               QWidget *parent = nullptr);

    /// Returns the scope of exactly these channels.
    static QString scopeOf(const std::vector<ChannelId> &ids);
    const QString &scope() const { return m_scope; }
    void setScope(const QString &scope);
    const std::vector<ChannelId> &channelIds() const { return m_ids; }
    /// Sets the names of the destinations that the search is about.
    void setDestinations(const QStringList &names);

Q_SIGNALS:
    /// channelIds() has changed.
    void channelsChanged();
    /// The user wants `term` in place of the filter's connector terms. It may be empty.
    void connectorTermChosen(const QString &term);

private:
    void resolveScope();
    void updateText();
    void fillMenu();
    void addDestinations(QMenu *menu, const ChannelSnapshot &channel);
    QAction *addChoice(QMenu *menu, QString label, const QString &scope, const QString &term = {});

    const ChannelList &m_channels;
    const ChannelId m_fixedChannel;
    QString m_scopeName;
    QStringList m_destinations;
    QString m_scope;
    std::vector<ChannelId> m_ids;
};

} // namespace millrace::ui
