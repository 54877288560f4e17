// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <optional>

class QSystemTrayIcon;

namespace millrace {
class ConfigurationService;
class MonitorService;
} // namespace millrace

namespace millrace::ui {

/// Shows a notification on the desktop when an alert that asks for one fires, and marks the window
/// in the task bar. It finds them in the event log, so it also works with an attached engine. It
/// reads nothing while no alert asks for one. UI thread only.
class DesktopNotifier : public QObject
{
    Q_OBJECT

public:
    /// The services must outlive `window`, which takes ownership of this object.
    DesktopNotifier(const ConfigurationService &configuration, MonitorService &monitor,
                    QWidget *window);

    /// Looks for new notifications. An internal timer calls this.
    void poll();

Q_SIGNALS:
    /// Emitted with the text of each notification, since not every desktop can show one.
    void notified(const QString &text);

private:
    void show(const QStringList &lines);

    const ConfigurationService &m_configuration;
    MonitorService &m_monitor;
    QWidget *m_window;
    QSystemTrayIcon *m_icon = nullptr; ///< Created for the first notification.
    std::optional<qint64> m_lastEvent; ///< Unset until the end of the log has been found.
    bool m_isReading = false;
};

} // namespace millrace::ui
