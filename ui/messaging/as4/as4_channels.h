// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/channel_state.h"
#include "ui/messaging/prerequisites/prerequisites.h"

namespace millrace::ui {

/// Describes and creates the channels that exchange profiles work with. The dialogs show their own
/// errors. UI thread only.
class As4Channels
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::As4Channels)

public:
    using OnStored = std::function<void(const ChannelId &id)>;

    /// Returns whether the source of `channel` is an AS4 Listener.
    static bool listens(const ChannelSnapshot &channel);
    /// Returns sentences with the URL of the channel that has this ID or name, and with what keeps
    /// it from receiving. Empty if `idOrName` is.
    static QString describe(const MessagingWorkspace &workspace, const QString &idOrName);

    /// Opens a dialog for a channel that writes what it receives to files.
    static void newListener(const MessagingWorkspace &workspace, QWidget *parent,
                            const OnStored &onStored);
    /// Opens a dialog for a channel that sends the files of a folder with `profile`. `onStored`
    /// also gets that folder.
    static void newSender(
        const MessagingWorkspace &workspace, const QString &profile, QWidget *parent,
        const std::function<void(const ChannelId &id, const QString &folder)> &onStored);
};

} // namespace millrace::ui
