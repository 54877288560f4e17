// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/channel_state.h"
#include "ui/common/widgets/message_bar.h"

namespace millrace::ui {

class ChannelCommands;
class ChannelList;

/// Says what a deployment, start or stop is waiting for, and offers Halt. It shows one channel at a
/// time, and is hidden while none waits. UI thread only.
class WaitingNotice : public MessageBar
{
    Q_OBJECT

public:
    /// `channels` and `commands` must outlive this object.
    WaitingNotice(const ChannelList &channels, ChannelCommands &commands, QWidget *parent);

    /// Describes one of the things that `channel` waits for.
    static QString workText(const ChannelSnapshot &channel, const ChannelWork &work);

private:
    void refresh();

    const ChannelList &m_channels;
    ChannelCommands &m_commands;
    QString m_shown; ///< Keeps a notice that the user closed from reappearing.
};

} // namespace millrace::ui
