// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/oie_server.h"

#include <QCoreApplication>
#include <QTreeWidget>

namespace millrace::ui {

/// Lists the channels of a server, and keeps its selection when they are updated. No operation can
/// fail. UI thread only.
class ServerChannelTable : public QTreeWidget
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ServerChannelTable)

public:
    explicit ServerChannelTable(QWidget *parent);

    void setChannels(const std::vector<ServerChannel> &channels,
                     const std::vector<ChannelProof> &proofs);
    /// Returns the channel if exactly one is selected.
    std::optional<ServerChannel> selectedChannel() const;
    std::vector<ChannelId> selectedIds() const;

    /// Returns a text such as "Changed here".
    static QString syncText(SyncState state);

private:
    std::vector<ServerChannel> m_channels;
};

} // namespace millrace::ui
