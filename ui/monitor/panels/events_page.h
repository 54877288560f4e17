// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/monitor_service.h"
#include "ui/common/core/page.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QSplitter;
class QTableView;
class QTextBrowser;

namespace millrace::ui {

class ChannelList;
class EventModel;
class MessageBar;

/// The page "events", which searches and exports the event log. Errors appear
/// in its message bar. UI thread only.
class EventsPage : public Page
{
    Q_OBJECT

public:
    /// `monitor` and `channels` must outlive this object.
    EventsPage(MonitorService &monitor, const ChannelList &channels, QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString statusText() const override;
    QString helpKeyword() const override;

    /// Starts writing all events that match the filter to a CSV file.
    void exportFile(const QString &fileName);

private:
    QWidget *makeFilterRow();
    void makeTable();
    void search();
    void showResult(const QString &error);
    void showAttributes();
    QString attributeHtml(const ServerEvent &event, const QString &name) const;

    MonitorService &m_monitor;
    const ChannelList &m_channels;
    EventModel *m_model;
    QAction *m_ownViews = nullptr;
    QLineEdit *m_text = nullptr;
    QComboBox *m_level = nullptr;
    QComboBox *m_outcome = nullptr;
    QLineEdit *m_from = nullptr;
    QLineEdit *m_to = nullptr;
    QAction *m_export = nullptr;
    QSplitter *m_splitter = nullptr;
    QTableView *m_table = nullptr;
    QTextBrowser *m_attributes = nullptr;
    QLabel *m_empty = nullptr;
    MessageBar *m_bar = nullptr;
};

} // namespace millrace::ui
