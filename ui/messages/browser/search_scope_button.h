// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "ui/widgets/menu_button.h"

namespace millrace::ui {

class ChannelList;

/// Chooses the channels that the Message Browser searches. UI thread only.
///
/// A scope is empty for all channels, "group:ID", "tag:ID" or "channels:ID,ID". A group or tag that
/// no longer exists has no channels.
class SearchScopeButton : public MenuButton
{
    Q_OBJECT

public:
    /// `channels` must outlive this object.
    explicit SearchScopeButton(const ChannelList &channels, QWidget *parent = nullptr);

    /// Returns the scope of exactly these channels.
    static QString scopeOf(const std::vector<ChannelId> &ids);
    const QString &scope() const { return m_scope; }
    void setScope(const QString &scope);
    const std::vector<ChannelId> &channelIds() const { return m_ids; }

Q_SIGNALS:
    /// channelIds() has changed.
    void channelsChanged();

private:
    void resolveScope();
    void fillMenu();

    const ChannelList &m_channels;
    QString m_scope;
    std::vector<ChannelId> m_ids;
};

} // namespace millrace::ui
