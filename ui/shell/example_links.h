// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/core/navigation_target.h"

#include <QWidget>

namespace millrace::ui {

class ChannelList;
class ChannelMaker;
class LinkButton;

/// The Dashboard's line of experiments with the first example. It is shown while both of that
/// example's channels are deployed. Errors go to ChannelMaker::failed(). UI thread only.
class ExampleLinks : public QWidget
{
    Q_OBJECT

public:
    /// `channels` and `maker` must outlive this object.
    ExampleLinks(const ChannelList &channels, ChannelMaker &maker, QWidget *parent);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);

private:
    void send(ChannelMaker &maker);
    void refresh();

    const ChannelList &m_channels;
    LinkButton *m_switch = nullptr;
    bool m_isLabRunning = false;
    qint64 m_seriesEnd = 0; ///< What the example will have received after the current series.
};

} // namespace millrace::ui
