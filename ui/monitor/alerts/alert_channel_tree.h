// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/alert.h"

#include <QTreeWidget>

namespace millrace::ui {

class ChannelList;

/// Lets the user check the channels and connectors that an alert watches, including those that are
/// added later. Entries for channels that are not in the workspace are kept. No operation can fail.
/// UI thread only.
class AlertChannelTree : public QTreeWidget
{
    Q_OBJECT

public:
    /// `channels` must outlive this object.
    AlertChannelTree(const ChannelList &channels, QWidget *parent);

    void setChannels(const AlertChannels &watched);

Q_SIGNALS:
    /// Emitted when the user checks or unchecks a row.
    void edited(const millrace::AlertChannels &watched);

private:
    void fill();
    void showChecks();
    void takeCheck(const QTreeWidgetItem *item);

    const ChannelList &m_channels;
    AlertChannels m_watched;
    bool m_isUpdating = false;
};

} // namespace millrace::ui
