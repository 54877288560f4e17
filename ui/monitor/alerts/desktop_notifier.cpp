// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/alerts/desktop_notifier.h"

#include "engine/api/configuration_service.h"
#include "engine/api/monitor_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/monitoring/alert_event.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/mask_switch.h"

#include <QApplication>
#include <QSystemTrayIcon>
#include <QTimer>
#include <QWidget>

namespace millrace::ui {

DesktopNotifier::DesktopNotifier(const ConfigurationService &configuration, MonitorService &monitor,
                                 QWidget *window)
    : QObject(window), m_configuration(configuration), m_monitor(monitor), m_window(window)
{
    auto *timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &DesktopNotifier::poll);
    timer->start(std::chrono::seconds(3));
    connect(&configuration, &ConfigurationService::workspaceChanged, this, &DesktopNotifier::poll);
    poll();
}

void DesktopNotifier::poll()
{
    if (m_isReading)
        return;
    if (std::ranges::none_of(m_configuration.alerts(), &Alert::notifiesDesktop))
        return m_lastEvent.reset();

    EventQuery query;
    query.order = EventQuery::Order::NewestFirst;
    query.after = m_lastEvent.value_or(0);
    query.limit = m_lastEvent ? query.limit : 1;
    const auto take = [this](const Result<std::vector<ServerEvent>> &events) {
        m_isReading = false;
        if (!events)
            return;
        const qint64 newest = events->empty() ? m_lastEvent.value_or(0) : events->front().id;
        if (!std::exchange(m_lastEvent, newest))
            return;
        QStringList lines;
        for (const ServerEvent &event : *events) {
            // The user's subject could have a value from a map.
            if (event.attributes.value(AlertAttribute::protocol) == AlertAttribute::desktopProtocol)
                lines.prepend(event.attributes.value(isMaskOn() ? AlertAttribute::name
                                                                : AlertAttribute::subject));
        }
        lines.removeDuplicates();
        if (!lines.isEmpty())
            show(lines);
    };

    m_isReading = true;
    whenReady(this, m_monitor.serverEvents(query), take, [this] { m_isReading = false; });
}

void DesktopNotifier::show(const QStringList &lines)
{
    constexpr qsizetype maxLines = 4;
    QStringList shown = lines.mid(0, maxLines);
    if (lines.size() > maxLines)
        shown << tr("… and %1 more.").arg(lines.size() - maxLines);
    if (!m_icon && QSystemTrayIcon::isSystemTrayAvailable()) {
        m_icon = new QSystemTrayIcon(icon(u"bell"_s), this);
        m_icon->setToolTip(QApplication::applicationDisplayName());
        m_icon->show();
        connect(m_icon, &QSystemTrayIcon::messageClicked, m_window, &QWidget::activateWindow);
        connect(m_icon, &QSystemTrayIcon::activated, m_window, &QWidget::activateWindow);
    }
    if (m_icon)
        m_icon->showMessage(QApplication::applicationDisplayName(), shown.join(u'\n'));
    QApplication::alert(m_window);
    Q_EMIT notified(shown.join(u'\n'));
}

} // namespace millrace::ui

#include "moc_desktop_notifier.cpp"
