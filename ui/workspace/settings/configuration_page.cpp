// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/configuration_page.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/secrets_question.h"
#include "ui/common/core/write_file.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/cell_editing.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/conflict_notice.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/encoding_question.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/workspace/settings/configuration_model.h"

#include <QAction>
#include <QApplication>
#include <QFile>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QJsonArray>
#include <QLabel>
#include <QTableView>
#include <QToolButton>
#include <QUndoCommand>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

// Stores the whole map before and after an edit, since it is small.
class MapChange : public QUndoCommand
{
public:
    MapChange(ConfigurationMap before, ConfigurationMap after,
              std::function<void(const ConfigurationMap &)> show, const QString &text)
        : QUndoCommand(text), m_before(std::move(before)), m_after(std::move(after)),
          m_show(std::move(show))
    {}
    void undo() override { m_show(m_before); }
    void redo() override { m_show(m_after); }

private:
    const ConfigurationMap m_before;
    const ConfigurationMap m_after;
    const std::function<void(const ConfigurationMap &)> m_show;
};

QJsonArray entriesToJson(const ConfigurationMap &map)
{
    QJsonArray entries;
    for (const ConfigurationEntry &entry : map)
        entries.append(QJsonArray{entry.key, entry.value, entry.comment});
    return entries;
}

ConfigurationMap entriesFromJson(const QJsonValue &entries)
{
    ConfigurationMap map;
    for (const QJsonValue &entry : entries.toArray()) {
        const QJsonArray cells = entry.toArray();
        map.push_back({cells.at(0).toString(), cells.at(1).toString(), cells.at(2).toString()});
    }
    return map;
}

} // namespace

ConfigurationPage::ConfigurationPage(ConfigurationService &configurationService, QWidget *parent)
    : Page(parent), m_configurationService(configurationService), m_undo(new QUndoStack(this)),
      m_model(new ConfigurationModel(this)), m_view(new QTableView(this)),
      m_empty(new EmptyState(u"braces"_s, tr("No values yet"),
                             tr("Use the configuration map for settings that vary by environment, "
                                "such as hosts and folders."),
                             this)),
      m_bar(new MessageBar(this))
{
    m_add = addPageAction(u"configuration.add"_s, tr("Add value"), u"plus"_s, u"Ctrl+Return"_s,
                          &ConfigurationPage::addEntry);
    m_remove = addPageAction(u"configuration.remove"_s, tr("Remove"), u"trash"_s, {},
                             &ConfigurationPage::removeEntries);
    m_import = addPageAction(u"configuration.import"_s, tr("Import…"), u"import"_s, {},
                             &ConfigurationPage::chooseImport);
    m_export = addPageAction(u"configuration.export"_s, tr("Export…"), u"export"_s, {},
                             &ConfigurationPage::chooseExport);
    makeTable();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    QWidget *header = makeHeader();
    m_empty->setButton(m_add);
    m_empty->setReplaced({m_view});
    m_empty->hideDisabledButtonsOf(header);
    layout->addWidget(header);
    layout->addWidget(m_empty, 1);
    layout->addWidget(m_view, 1);

    connect(m_model, &ConfigurationModel::edited, this,
            [this](const ConfigurationMap &map) { change(map, tr("Change configuration map")); });
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ConfigurationPage::refresh);
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            [this] { follow(OnConflict::Ask); });
    const auto overwrite = [this] {
        follow(OnConflict::Overwrite);
        save();
    };
    m_conflict = new ConflictNotice(tr("The configuration map was changed elsewhere."),
                                    {[this] { discard(); }, overwrite}, this);
    // Undo can take back the edit that was in conflict.
    connect(
        m_undo, &QUndoStack::indexChanged, this, [this] { follow(OnConflict::Ask); },
        Qt::QueuedConnection);
    discard();
}

ConfigurationPage::~ConfigurationPage()
{
    m_undo->disconnect(this); // ~QUndoStack emits signals.
}

QWidget *ConfigurationPage::makeHeader()
{
    auto *header = new CompactRow(this);
    header->setBackgroundRole(QPalette::Base);
    header->setAutoFillBackground(true);
    auto *layout = new QHBoxLayout(header);
    layout->setContentsMargins(scaled(12, this), scaled(6, this), scaled(8, this), scaled(6, this));
    layout->setSpacing(scaled(8, this));
    auto *text = new ElidedLabel(header);
    text->setText(tr("Scripts in any channel can read these values with $cfg('key')."));
    text->setForegroundRole(QPalette::PlaceholderText);
    layout->addWidget(text, 1);
    auto *discard = new LinkButton(tr("Discard…"), header);
    discard->setObjectName(u"pageDiscard"_s);
    connect(discard, &LinkButton::clicked, this, &Page::discardRequested);
    connect(this, &Page::titleChanged, discard, [this, discard] {
        discard->setVisible(isModified());
        m_save->setEnabled(isModified());
    });
    layout->addWidget(discard);
    for (QAction *action : {m_add, m_remove, m_import, m_export}) {
        auto *button = new QToolButton(header);
        button->setObjectName(u"tool."_s + action->objectName());
        button->setAccessibleName(action->text());
        button->setDefaultAction(action);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setFocusPolicy(Qt::TabFocus);
        layout->addWidget(button);
        header->addCompactable(button);
    }

    m_save = new QToolButton(header); // The Save command itself belongs to the main window.
    m_save->setObjectName(u"configurationSave"_s);
    m_save->setText(tr("Save"));
    m_save->setAccessibleName(tr("Save the configuration map"));
    m_save->setToolTip(
        withKey(tr("Save the configuration map"),
                QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText)));
    m_save->setFocusPolicy(Qt::TabFocus);
    m_save->setEnabled(false);
    connect(m_save, &QToolButton::clicked, this, &ConfigurationPage::save);
    layout->addWidget(m_save);
    return header;
}

void ConfigurationPage::makeTable()
{
    m_view->setObjectName(u"configurationTable"_s);
    m_view->setAccessibleName(tr("Configuration map"));
    m_view->setModel(m_model);
    m_view->setItemDelegate(new TextDelegate(m_view));
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setShowGrid(false);
    m_view->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_view->setEditTriggers(QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed
                            | QAbstractItemView::AnyKeyPressed);
    m_view->verticalHeader()->hide();
    m_view->verticalHeader()->setDefaultSectionSize(scaled(28, this));
    QHeaderView *header = m_view->horizontalHeader();
    header->setHighlightSections(false);
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->resizeSection(ConfigurationModel::Key, scaled(220, this));
    header->resizeSection(ConfigurationModel::Value, scaled(360, this));
    header->setStretchLastSection(true);
}

QAction *ConfigurationPage::addPageAction(const QString &id, const QString &text,
                                          const QString &iconName, const QString &keys,
                                          void (ConfigurationPage::*run)())
{
    auto *action = new QAction(icon(iconName), text, this);
    action->setObjectName(id);
    action->setShortcut(QKeySequence(keys));
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    action->setToolTip(keys.isEmpty()
                           ? text
                           : withKey(text, action->shortcut().toString(QKeySequence::NativeText)));
    connect(action, &QAction::triggered, this, run);
    addAction(action);
    return action;
}

NavigationTarget ConfigurationPage::location() const
{
    return {PageId::ConfigurationMap};
}

QJsonObject ConfigurationPage::recoveryState() const
{
    return {{u"entries"_s, entriesToJson(m_model->map())}, {u"base"_s, entriesToJson(m_base)}};
}

void ConfigurationPage::recover(const QJsonObject &state)
{
    rebase(entriesFromJson(state.value(u"base"_s)), entriesFromJson(state.value(u"entries"_s)));
    follow(OnConflict::Ask);
}

// An ItemPlace names a key whose value the user wants to enter. A missing key is added as an edit.
void ConfigurationPage::goTo(const NavigationTarget &target)
{
    m_view->setFocus(Qt::OtherFocusReason);
    const QString key = target.item();
    if (key.isEmpty())
        return;
    ConfigurationMap map = m_model->map();
    const auto row = size_t(std::ranges::find(map, key, &ConfigurationEntry::key) - map.begin());
    if (row == map.size()) {
        map.push_back({key, {}, {}});
        change(map, tr("Add value"));
    }
    const QModelIndex value = m_model->index(int(row), ConfigurationModel::Value);
    m_view->setCurrentIndex(value);
    m_view->edit(value);
}

QString ConfigurationPage::title() const
{
    return tr("Configuration map");
}

QString ConfigurationPage::iconName() const
{
    return u"braces"_s;
}

bool ConfigurationPage::isModified() const
{
    return m_model->map() != m_base;
}

void ConfigurationPage::commitEditor()
{
    if (m_view->viewport()->isAncestorOf(QApplication::focusWidget()))
        m_view->setFocus(Qt::OtherFocusReason);
}

void ConfigurationPage::save()
{
    commitEditor();
    follow(OnConflict::Ask);
    if (m_conflict->hasMessage()) {
        m_conflict->showRefusal();
        Q_EMIT saveRefused();
        return;
    }
    if (!m_saving.tryStart())
        return;

    whenReady(this, m_configurationService.saveConfigurationMap(m_model->map(), m_base),
              [this, sent = m_model->map()](const Result<void> &outcome) {
                  const bool isOutdated = !outcome && outcome.error().code == ErrorCode::Conflict
                      && m_configurationService.configurationMap() != m_base;
                  if (outcome)
                      m_base = sent;
                  if (m_saving.finish() || isOutdated)
                      return save();

                  if (outcome)
                      m_bar->dismiss();
                  else
                      m_bar->show(MessageBar::Kind::Error,
                                  tr("The configuration map was not saved."),
                                  outcome.error().message);
                  follow(OnConflict::Ask);
                  Q_EMIT titleChanged();
              });
}

void ConfigurationPage::discard()
{
    commitEditor();
    m_conflict->setConflicts({});
    const ConfigurationMap stored = m_configurationService.configurationMap();
    rebase(stored, stored);
}

void ConfigurationPage::addEntry()
{
    ConfigurationMap map = m_model->map();
    map.push_back({});
    change(map, tr("Add value"));
    const QModelIndex key = m_model->index(m_model->rowCount() - 1, ConfigurationModel::Key);
    m_view->setCurrentIndex(key);
    m_view->setFocus(Qt::OtherFocusReason);
    m_view->edit(key);
}

void ConfigurationPage::removeEntries()
{
    std::vector<int> rows;
    for (const QModelIndex &index : m_view->selectionModel()->selectedRows())
        rows.push_back(index.row());
    std::sort(rows.rbegin(), rows.rend());
    ConfigurationMap map = m_model->map();
    for (const int row : rows)
        map.erase(map.begin() + row);
    if (!rows.empty())
        change(map, tr("Remove values"));
}

void ConfigurationPage::chooseImport()
{
    const QString fileName = QFileDialog::getOpenFileName(
        this, tr("Import configuration map"), {}, tr("Properties (*.properties);;All files (*)"));
    if (fileName.isEmpty())
        return;
    const auto showProblem = [this](const QString &problem) {
        if (!problem.isEmpty())
            m_bar->show(MessageBar::Kind::Error, tr("Nothing was imported."), problem);
    };
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return showProblem(tr("%1 cannot be read: %2").arg(fileName, file.errorString()));
    decodeImportedFile(this, fileName, file.readAll(),
                       [=, this](const QByteArray &text) { showProblem(importText(text)); });
}

void ConfigurationPage::chooseExport()
{
    const QString fileName = QFileDialog::getSaveFileName(this, tr("Export configuration map"),
                                                          u"configuration.properties"_s,
                                                          tr("Properties (*.properties)"));
    if (!fileName.isEmpty())
        exportFile(fileName);
}

QString ConfigurationPage::importText(const QByteArray &utf8)
{
    const Result<ConfigurationMap> read = readConfigurationFile(utf8);
    if (!read)
        return read.error().message;
    ConfigurationMap map = m_model->map();
    mergeConfiguration(map, *read);
    change(map, tr("Import values"));
    return {};
}

void ConfigurationPage::exportFile(const QString &fileName)
{
    chooseSecretEntries(this, m_model->map(), [this, fileName](const ConfigurationMap &map) {
        if (const QString problem = writeFile(fileName, writeConfigurationFile(map));
            !problem.isEmpty())
            m_bar->show(MessageBar::Kind::Error, tr("The configuration map was not exported."),
                        problem);
    });
}

void ConfigurationPage::change(const ConfigurationMap &map, const QString &what)
{
    const auto show = [this](const ConfigurationMap &shown) {
        const auto first = int(std::ranges::mismatch(m_model->map(), shown).in2 - shown.begin());
        showMap(shown);
        const int row = std::min(first, m_model->rowCount() - 1);
        if (row != m_view->currentIndex().row())
            m_view->setCurrentIndex(m_model->index(row, ConfigurationModel::Key));
        m_view->scrollTo(m_view->currentIndex());
    };
    m_undo->push(new MapChange(m_model->map(), map, show, what));
}

void ConfigurationPage::showMap(const ConfigurationMap &map)
{
    m_model->setMap(map);
    refresh();
    Q_EMIT titleChanged();
}

// Merges the edits, key by key, with what someone else has saved.
void ConfigurationPage::follow(OnConflict choice)
{
    if (m_saving.isRunning())
        return;
    const ConfigurationMap stored = m_configurationService.configurationMap();
    if (stored == m_base)
        return m_conflict->setConflicts({});
    if (choice == OnConflict::Ask
        && postponeWhileCellIsEdited(this, [this] { follow(OnConflict::Ask); }))
        return;

    commitEditor(); // Its row may move.
    const CurrentCellKeeper cursor(*m_view);
    EditMerge merge;
    const ConfigurationMap merged = merge.list<ConfigurationEntry>(
        {&ConfigurationEntry::key, &ConfigurationEntry::key, std::equal_to()}, m_base,
        m_model->map(), stored);
    m_conflict->setConflicts(merge.succeeds(choice) ? QStringList() : merge.conflicts());
    if (merge.succeeds(choice))
        rebase(stored, merged);
}

// The edits become one undo step, because earlier steps would bring back outdated values.
void ConfigurationPage::rebase(const ConfigurationMap &stored, const ConfigurationMap &edited)
{
    m_base = stored;
    showMap(edited);
    m_undo->clear();
    if (edited != stored) {
        m_undo->push(new MapChange(stored, edited,
                                   std::bind_front(&ConfigurationPage::showMap, this),
                                   tr("Change configuration map")));
    }
}

void ConfigurationPage::refresh()
{
    m_empty->setEmpty(m_model->rowCount() == 0);
    m_remove->setEnabled(m_view->selectionModel()->hasSelection());
    m_export->setEnabled(m_model->rowCount() > 0);
}

} // namespace millrace::ui

#include "moc_configuration_page.cpp"
