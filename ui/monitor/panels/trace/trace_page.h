// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/monitor_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/core/page.h"

class QLabel;

namespace millrace::ui {

class ChannelList;
class TraceView;

/// The page "trace", which shows the path of a message through all channels. An error replaces the
/// diagram. UI thread only.
class TracePage : public Page
{
    Q_OBJECT

public:
    /// `monitor` and `channels` must outlive this object.
    TracePage(MonitorService &monitor, const ChannelList &channels, const ChannelId &channel,
              QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;

private:
    void read();
    void showNotice(const QString &text);

    MonitorService &m_monitor;
    const ChannelList &m_channels;
    const ChannelId m_channel;
    MessageId m_message = 0;
    LatestRequest m_latest; ///< Detects the result of an earlier request.
    TraceView *m_view = nullptr;
    QLabel *m_notice = nullptr;
};

} // namespace millrace::ui
