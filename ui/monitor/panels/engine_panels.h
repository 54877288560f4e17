// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Read-only tool panes for the engine's maps and threads. They refresh once a second while
/// visible. UI thread only.

#include "engine/api/configuration_service.h"
#include "engine/api/monitor_service.h"
#include "ui/common/core/channel_list.h"
#include "ui/monitor/panels/state_panel.h"

#include <map>

class QPlainTextEdit;

namespace millrace::ui {

/// Lists the global map, configuration map and global channel maps, and shows the selected value
/// beside the table. Very long values are truncated.
class MapsPanel : public StatePanel
{
    Q_OBJECT

public:
    /// `configurationService`, `monitorService` and `channels` must outlive this object.
    MapsPanel(ConfigurationService &configurationService, MonitorService &monitorService,
              const ChannelList &channels, QWidget *parent = nullptr);

    /// Hides the values of the global maps, which may be about any patient.
    void setMasked(bool isMasked);

protected:
    void read() override;

private:
    struct Known
    {
        Value value;
        StateRow row;
    };
    StateRow row(const QString &id, const QString &map, const QString &key,
                 const Value &value) const;
    void showMaps(const std::vector<SharedMapState> &maps);
    void showValue();

    std::map<QString, Known> m_known; ///< By row key, to avoid formatting values on every refresh.
    ConfigurationService &m_configurationService;
    MonitorService &m_monitorService;
    const ChannelList &m_channels;
    QPlainTextEdit *m_value;
    std::vector<SharedMapState> m_maps;
    bool m_isMasked = false;
};

/// Shows for each deployed channel which message each thread has, for how long, and who is waiting.
class ThreadsPanel : public StatePanel
{
    Q_OBJECT

public:
    /// `monitorService` and `channels` must outlive this object.
    ThreadsPanel(MonitorService &monitorService, const ChannelList &channels,
                 QWidget *parent = nullptr);

protected:
    void read() override;

private:
    static QString activityText(const ThreadActivity &activity);
    static StateRow rowOf(const ChannelSnapshot &channel, const ThreadActivity &activity);
    void showThreads(const std::vector<ThreadActivity> &activities);

    MonitorService &m_monitorService;
    const ChannelList &m_channels;
};

} // namespace millrace::ui
