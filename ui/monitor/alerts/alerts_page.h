// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/api/monitor_service.h"
#include "ui/common/core/page.h"

class QSplitter;
class QTreeWidget;

namespace millrace::ui {

class AlertEdits;
class AlertForm;
class ChannelList;
class EmptyState;
class MessageBar;

/// The page "alerts", which lists and edits the workspace's alerts.
///
/// Edits can be undone and take effect when saved. If saving fails, the error appears in the page's
/// message bar and the edits are kept. UI thread only.
class AlertsPage : public Page
{
    Q_OBJECT

public:
    /// The services and `channels` must outlive this object.
    AlertsPage(ConfigurationService &configuration, MonitorService &monitor,
               const ChannelList &channels, QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;
    bool isModified() const override;
    void save() override;
    void discard() override;
    QJsonObject recoveryState() const override;
    void recover(const QJsonObject &state) override;
    QUndoStack *undoStack() const override;

    /// Adds an unsaved alert that fires when one of `channels` has received nothing for an hour.
    void addSilenceAlert(const std::vector<ChannelId> &channels);

    /// The alerts that an export includes.
    enum class Scope { Selected, All };
    /// Writes alerts, with their unsaved edits, in OIE's format and reports the result.
    void exportFile(Scope scope, const QString &fileName);

Q_SIGNALS:
    /// The user wants to choose a file to import.
    void importRequested();

private:
    QWidget *makeToolBar();
    void makeList();
    void addAlert();
    QString unusedName(const QString &wanted) const;
    void chooseExport(Scope scope);
    void showAlerts(const QString &idToSelect);
    void showSelection();
    void readCounts();
    QString selectedId() const;

    MonitorService &m_monitor;
    const ChannelList &m_channels;
    AlertEdits *m_edits;
    QSplitter *m_splitter = nullptr;
    QTreeWidget *m_list = nullptr;
    AlertForm *m_form = nullptr;
    EmptyState *m_empty = nullptr;
    MessageBar *m_bar = nullptr;
    QAction *m_remove = nullptr;
    QAction *m_export = nullptr;
    QAction *m_exportAll = nullptr;
    std::map<QString, qint64> m_counts;
};

} // namespace millrace::ui
