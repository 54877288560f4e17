// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/alerts/alerts_page.h"

#include "engine/authoring/alerts.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/export_notice.h"
#include "ui/common/core/save_bar.h"
#include "ui/common/core/write_file.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/conflict_notice.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/monitor/alerts/alert_edits.h"
#include "ui/monitor/alerts/alert_form.h"

#include <QAction>
#include <QBoxLayout>
#include <QFileDialog>
#include <QHeaderView>
#include <QScrollArea>
#include <QSplitter>
#include <QTimer>
#include <QTreeWidget>

#include <algorithm>

namespace millrace::ui {

namespace {

enum AlertColumn { AlertName, AlertCount };
constexpr int alertIdRole = Qt::UserRole;

} // namespace

AlertsPage::AlertsPage(ConfigurationService &configuration, MonitorService &monitor,
                       const ChannelList &channels, QWidget *parent)
    : Page(parent), m_monitor(monitor), m_channels(channels),
      m_edits(new AlertEdits(configuration, this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    QWidget *toolBar = makeToolBar();
    m_splitter = new QSplitter(this);
    makeList();
    auto *scroller = new QScrollArea(m_splitter);
    m_form = new AlertForm(configuration, channels, scroller);
    scroller->setWidget(m_form);
    scroller->setWidgetResizable(true);
    scroller->setFrameShape(QFrame::NoFrame);
    scroller->setFocusPolicy(Qt::NoFocus);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setSizes({scaled(240, this), scaled(780, this)});
    m_empty = new EmptyState(u"bell"_s, tr("No alerts yet"),
                             tr("An alert sends an email, or a message to a channel, when an error "
                                "occurs or a limit is exceeded."),
                             this);
    m_empty->setButton(tr("New alert"), [this] { addAlert(); });
    m_empty->setReplaced({m_splitter});
    m_empty->hideDisabledButtonsOf(toolBar);
    m_bar = new MessageBar(this);
    m_bar->setObjectName(u"alertsBar"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(toolBar);
    layout->addWidget(m_splitter, 1);
    layout->addWidget(m_empty, 1);

    connect(m_form, &AlertForm::edited, this, [this](const Alert &alert, const QString &field) {
        m_edits->put(alert, tr("Change alert"), field);
    });
    connect(m_edits, &AlertEdits::changed, this, &AlertsPage::showAlerts);
    connect(m_edits, &AlertEdits::saved, m_bar, &MessageBar::dismiss);
    auto *conflict = new ConflictNotice(
        tr("The alerts were changed elsewhere."),
        {[this] { m_edits->revertConflicts(); }, [this] { m_edits->overwrite(); }}, this);
    connect(m_edits, &AlertEdits::changed, conflict,
            [this, conflict] { conflict->setConflicts(m_edits->conflicts()); });
    connect(m_edits, &AlertEdits::refused, conflict, &ConflictNotice::showRefusal);
    connect(m_edits, &AlertEdits::refused, this, &Page::saveRefused);
    connect(m_edits, &AlertEdits::failed, this, [this](const QString &id, const QString &reason) {
        showAlerts(id);
        m_bar->show(MessageBar::Kind::Error, tr("The alert was not saved."), reason);
    });
    auto *timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, [this] {
        if (isVisible())
            readCounts();
    });
    timer->start(std::chrono::seconds(1));
    showAlerts({});
}

QWidget *AlertsPage::makeToolBar()
{
    CompactRow *row = makeToolRow(this);
    QAction *add = addToolCommand(row, u"alerts.new"_s, tr("New alert"), u"plus"_s);
    m_remove = addToolCommand(row, u"alerts.remove"_s, tr("Remove"), u"trash"_s);
    QAction *import = addToolCommand(row, u"alerts.import"_s, tr("Import…"), u"import"_s);
    m_export = addToolCommand(row, u"alerts.export"_s, tr("Export…"), u"export"_s);
    m_exportAll = addToolCommand(row, u"alerts.exportAll"_s, tr("Export all…"), u"stack"_s);
    connect(add, &QAction::triggered, this, &AlertsPage::addAlert);
    connect(m_remove, &QAction::triggered, this, [this] { m_edits->remove(selectedId()); });
    connect(import, &QAction::triggered, this, &AlertsPage::importRequested);
    connect(m_export, &QAction::triggered, this, [this] { chooseExport(Scope::Selected); });
    connect(m_exportAll, &QAction::triggered, this, [this] { chooseExport(Scope::All); });
    auto *bar = new SaveBar({}, this);
    row->layout()->setContentsMargins(0, 0, 0, 0);
    static_cast<QBoxLayout *>(bar->layout())->insertWidget(0, row);
    return bar;
}

void AlertsPage::makeList()
{
    m_list = new QTreeWidget(m_splitter);
    m_list->setObjectName(u"alertList"_s);
    m_list->setAccessibleName(tr("Alerts"));
    m_list->setHeaderLabels({tr("Alert"), tr("Fired")});
    m_list->headerItem()->setToolTip(AlertCount,
                                     tr("How often the alert has fired since the engine started, "
                                        "including for conditions that began earlier"));
    m_list->headerItem()->setTextAlignment(AlertCount, Qt::AlignRight | Qt::AlignVCenter);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(AlertName, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(AlertCount, QHeaderView::ResizeToContents);
    m_list->setItemDelegate(new TextDelegate(m_list));
    m_list->setItemDelegateForColumn(AlertCount, new CountDelegate(m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setRootIsDecorated(false);
    showActionsInContextMenu(m_list);
    followMenuClicks(m_list);
    m_list->addActions({m_export, m_remove});
    connect(m_list, &QTreeWidget::currentItemChanged, this, &AlertsPage::showSelection);
}

NavigationTarget AlertsPage::location() const
{
    const QString id = selectedId();
    return {PageId::Alerts, {}, id.isEmpty() ? Place() : ItemPlace{id}};
}

void AlertsPage::goTo(const NavigationTarget &location)
{
    showAlerts(location.item());
    readCounts();
}

QString AlertsPage::title() const
{
    return tr("Alerts");
}

QString AlertsPage::iconName() const
{
    return u"bell"_s;
}

QString AlertsPage::helpKeyword() const
{
    return u"Alerts"_s;
}

bool AlertsPage::isModified() const
{
    return m_edits->isModified();
}

void AlertsPage::save()
{
    m_edits->save();
}

void AlertsPage::discard()
{
    m_edits->discard();
}

QJsonObject AlertsPage::recoveryState() const
{
    return m_edits->recoveryState();
}

void AlertsPage::recover(const QJsonObject &state)
{
    m_edits->recover(state);
}

QUndoStack *AlertsPage::undoStack() const
{
    return m_edits->undoStack();
}

QString AlertsPage::selectedId() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    return item ? item->data(AlertName, alertIdRole).toString() : QString();
}

QString AlertsPage::unusedName(const QString &wanted) const
{
    const std::vector<Alert> alerts = m_edits->alerts();
    QString name = wanted;
    for (int number = 2; std::ranges::count(alerts, name, &Alert::name) > 0; ++number)
        name = wanted + u' ' + QString::number(number);
    return name;
}

void AlertsPage::addAlert()
{
    m_edits->put(authoring::newAlert(unusedName(tr("New alert"))), tr("New alert"));
    m_form->editName();
}

void AlertsPage::addSilenceAlert(const std::vector<ChannelId> &channels)
{
    const QString name = channels.size() == 1
        ? tr("%1 is quiet").arg(m_channels.name(channels.front()))
        : tr("A channel is quiet");
    Alert alert = authoring::newAlert(unusedName(name));
    alert.enabled = alert.notifiesDesktop = true;
    alert.trigger.channels = {false, false, {channels.begin(), channels.end()}, {}, {}};
    alert.conditions = {};
    alert.conditions.maxSilentMinutes = 60;

    m_edits->put(authoring::withUpdatedDocument(alert), tr("New alert"));
    m_form->findChild<QWidget *>(u"alertMaxSilentMinutes"_s)->setFocus(Qt::TabFocusReason);
}

void AlertsPage::chooseExport(Scope scope)
{
    const QString name = scope == Scope::All ? u"alerts"_s : m_list->currentItem()->text(AlertName);
    const QString fileName = QFileDialog::getSaveFileName(
        this, tr("Export alerts"), name + u".xml"_s, tr("XML files (*.xml)"));
    if (!fileName.isEmpty())
        exportFile(scope, fileName);
}

void AlertsPage::exportFile(Scope scope, const QString &fileName)
{
    std::vector<Alert> alerts = m_edits->alerts();
    if (scope == Scope::Selected)
        std::erase_if(alerts, [id = selectedId()](const Alert &alert) { return alert.id != id; });
    QStringList warnings;
    for (const Alert &alert : alerts)
        warnings += alertPortabilityWarnings(alert);
    if (const QString problem = writeFile(fileName, authoring::writeAlerts(alerts));
        problem.isEmpty())
        showExported(m_bar, warnings, tr("Exported to %1.").arg(fileName), {});
    else
        m_bar->show(MessageBar::Kind::Error, tr("Nothing was exported."), problem);
}

// Keeps the selection if `idToSelect` is not in the list.
void AlertsPage::showAlerts(const QString &idToSelect)
{
    const std::vector<Alert> alerts = m_edits->alerts();
    const QString wanted = m_edits->find(idToSelect) ? idToSelect : selectedId();
    int current = std::clamp(m_list->currentIndex().row(), 0, std::max(0, int(alerts.size()) - 1));
    {
        const QSignalBlocker blocker(m_list);
        while (m_list->topLevelItemCount() > int(alerts.size()))
            delete m_list->topLevelItem(m_list->topLevelItemCount() - 1);
        for (int row = 0; row < int(alerts.size()); ++row) {
            const Alert &alert = alerts[size_t(row)];
            QTreeWidgetItem *item = row < m_list->topLevelItemCount() ? m_list->topLevelItem(row)
                                                                      : new QTreeWidgetItem(m_list);
            item->setText(AlertName, alert.name);
            item->setData(AlertName, alertIdRole, alert.id);
            item->setData(AlertName, TagRole, alert.enabled ? QString() : tr("Disabled"));
            item->setData(AlertName, Qt::AccessibleDescriptionRole, item->data(AlertName, TagRole));
            item->setText(AlertCount, grouped(m_counts[alert.id]));
            if (alert.id == wanted)
                current = row;
        }
        m_list->setCurrentItem(m_list->topLevelItem(current));
    }

    m_empty->setEmpty(alerts.empty());
    for (QAction *action : {m_remove, m_export, m_exportAll})
        action->setEnabled(!alerts.empty());
    showSelection();
    Q_EMIT titleChanged();
}

void AlertsPage::showSelection()
{
    if (const std::optional<Alert> alert = m_edits->find(selectedId()))
        m_form->setAlert(*alert);
}

void AlertsPage::readCounts()
{
    whenReady(this, m_monitor.alertCounts(), [this](const auto &counts) {
        if (!counts)
            return;
        m_counts = *counts;
        for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
            QTreeWidgetItem *item = m_list->topLevelItem(row);
            item->setText(AlertCount,
                          grouped(m_counts[item->data(AlertName, alertIdRole).toString()]));
        }
    });
}

} // namespace millrace::ui

#include "moc_alerts_page.cpp"
