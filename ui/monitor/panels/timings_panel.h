// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/monitor_service.h"
#include "ui/common/core/channel_list.h"
#include "ui/monitor/panels/state_panel.h"

class QCheckBox;

namespace millrace::ui {

/// Shows where the deployed channels spend their time, like `millrace timings`. Activating a row
/// opens its step, script or destination. UI thread only.
class TimingsPanel : public StatePanel
{
    Q_OBJECT

public:
    /// `monitorService` and `channels` must outlive this object.
    TimingsPanel(MonitorService &monitorService, const ChannelList &channels,
                 QWidget *parent = nullptr);

protected:
    void read() override;

private:
    static QString labelOf(const ChannelTiming &timing);
    void showTimings(std::vector<ChannelTiming> timings);

    MonitorService &m_monitorService;
    const ChannelList &m_channels;
    QCheckBox *m_slowestFirst;
};

} // namespace millrace::ui
