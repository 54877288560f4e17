// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"
#include "ui/common/widgets/link_button.h"

namespace millrace::ui {

class ChannelList;
class ChannelMaker;

/// The line of experiments with the first example, on the page Channels. It is shown while both of
/// that example's channels are deployed. Errors go to ChannelMaker::failed(). UI thread only.
class ExampleLinks : public QWidget
{
    Q_OBJECT

public:
    /// `channels` and `maker` must outlive this object.
    ExampleLinks(const ChannelList &channels, ChannelMaker &maker, QWidget *parent);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    void removalRequested();

private:
    void send(ChannelMaker &maker);
    void refresh();

    const ChannelList &m_channels;
    LinkButton *m_switch = nullptr;
    bool m_isLabRunning = false;
    qint64 m_seriesEnd = 0; ///< What the example will have received after the current series.
};

/// The link that makes the broker example publish. It is shown while that example is started.
/// Errors go to ChannelMaker::failed(). UI thread only.
class PublishLink : public LinkButton
{
    Q_OBJECT

public:
    /// `channels` and `maker` must outlive this object.
    PublishLink(const ChannelList &channels, ChannelMaker &maker, QWidget *parent);

private:
    qint64 m_published = 0; ///< Includes the documents that are still on their way.
};

} // namespace millrace::ui
