// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/lookup/lookup_tables_page.h"

#include "engine/authoring/mapping/lookup_files.h"
#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/save_bar.h"
#include "ui/common/core/write_file.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_editing.h"
#include "ui/common/widgets/code_table_editor.h"
#include "ui/common/widgets/conflict_notice.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/encoding_question.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/common/widgets/selection_highlight.h"

#include <QAction>
#include <QApplication>
#include <QBoxLayout>
#include <QFileDialog>
#include <QJsonArray>
#include <QLabel>
#include <QListWidget>
#include <QSplitter>
#include <QStackedWidget>
#include <QTableWidget>
#include <QUndoStack>

namespace millrace::ui {

// Stores all drafts before and after an edit. They share the rows of the tables that it leaves
// alone.
class LookupTablesPage::Change : public QUndoCommand
{
public:
    Change(LookupTablesPage &page, Drafts after, int row, const QString &text)
        : QUndoCommand(text), m_page(page), m_before(page.m_drafts), m_after(std::move(after)),
          m_row(row)
    {}
    void undo() override { m_page.showDrafts(m_before, m_row); }
    void redo() override { m_page.showDrafts(m_after, m_row); }

private:
    LookupTablesPage &m_page;
    const Drafts m_before;
    const Drafts m_after;
    const int m_row;
};

LookupTablesPage::LookupTablesPage(ConfigurationService &service, QWidget *parent)
    : Page(parent), m_service(service), m_undo(new QUndoStack(this)), m_bar(new MessageBar(this))
{
    setObjectName(u"lookupTablesPage"_s);
    m_undo->setUndoLimit(100); // A step takes 48 bytes for each row of its table.
    addCommand("new", tr("New table"), "plus", &LookupTablesPage::newTable);
    m_tableActions << addCommand("rename", tr("Rename"), nullptr, &LookupTablesPage::renameTable)
                   << addCommand("remove", tr("Delete"), "trash", &LookupTablesPage::removeTable);
    addCommand("import", tr("Import…"), "import", &LookupTablesPage::chooseImport);
    m_tableActions << addCommand("export", tr("Export…"), "export",
                                 &LookupTablesPage::chooseExport);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(new SaveBar(tr("Scripts read these with LookupHelper.get(table, key). Saved "
                                     "changes apply at once."),
                                  this));
    auto *splitter = new QSplitter(this);
    splitter->addWidget(buildSide());
    m_pages = new QStackedWidget(splitter);
    m_pages->addWidget(new QWidget);
    m_pages->addWidget(buildForm());
    splitter->setStretchFactor(1, 1);
    splitter->setChildrenCollapsible(false);
    splitter->setSizes({scaled(240, this), scaled(900, this)});
    layout->addWidget(splitter, 1);
    m_empty = new EmptyState(u"columns"_s, tr("No lookup tables yet"),
                             tr("A lookup table translates codes. Several channels can use it, and "
                                "it can change without a deployment."),
                             this);
    m_empty->setButton(actions().first());
    m_empty->addLink(tr("Import…"), [this] { chooseImport(); });
    m_empty->setReplaced({splitter});
    layout->addWidget(m_empty, 1);
    setFocusProxy(m_list);

    const auto overwrite = [this] {
        follow(OnConflict::Overwrite);
        save();
    };
    m_conflict = new ConflictNotice(tr("The lookup tables were changed elsewhere."),
                                    {[this] { discard(); }, overwrite}, this);
    // Undo can take back the edit that was in conflict.
    const auto checkConflict = [this] {
        if (m_conflict->hasMessage() && !isModified())
            follow(OnConflict::Ask);
    };
    connect(m_undo, &QUndoStack::indexChanged, this, checkConflict, Qt::QueuedConnection);
    connect(&service, &ConfigurationService::workspaceChanged, this, [this] {
        // Otherwise an attached engine would send the tables for nothing.
        if (isVisible() || isModified())
            reload();
    });
    showCurrent();
    reload();
}

LookupTablesPage::~LookupTablesPage()
{
    // These emit signals while they are destroyed.
    for (QObject *child : std::initializer_list<QObject *>{m_undo, m_list, m_editor})
        child->disconnect(this);
}

QAction *LookupTablesPage::addCommand(const char *name, const QString &text, const char *iconName,
                                      void (LookupTablesPage::*run)())
{
    auto *action = new QAction(iconName ? icon(QLatin1String(iconName)) : QIcon(), text, this);
    action->setObjectName(u"lookupTables."_s + QLatin1String(name));
    connect(action, &QAction::triggered, this, &LookupTablesPage::commitEditors);
    connect(action, &QAction::triggered, this, run);
    addAction(action);
    return action;
}

QWidget *LookupTablesPage::buildSide()
{
    auto *side = new QWidget(this);
    auto *header = new PaneHeader(tr("Tables"), side);
    for (QAction *action : actions()) {
        if (!action->icon().isNull())
            header->addIconButton(action);
    }

    m_list = new QListWidget(side);
    m_list->setObjectName(u"lookupTableList"_s);
    m_list->setAccessibleName(tr("Lookup tables"));
    m_list->setFrameShape(QFrame::NoFrame);
    showActionsInContextMenu(m_list);
    followMenuClicks(m_list);
    m_list->addActions(actions());
    keepSelectionHighlighted(m_list);
    connect(m_list, &QListWidget::currentRowChanged, this, &LookupTablesPage::showCurrent);

    // The item need not be the current one, because a click on another one ends its editing.
    connect(m_list, &QListWidget::itemChanged, this, [this](const QListWidgetItem *item) {
        const int row = m_list->row(item);
        Drafts drafts = m_drafts;
        drafts[size_t(row)].name = item->text().trimmed();
        change(drafts, row, tr("Rename table"));
    });

    auto *layout = new QVBoxLayout(side);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(header);
    layout->addWidget(m_list, 1);
    return side;
}

QWidget *LookupTablesPage::buildForm()
{
    auto *form = new QWidget(m_pages);
    m_description = new QLineEdit(form);
    m_description->setObjectName(u"lookupDescription"_s);
    m_description->setPlaceholderText(tr("Description"));
    m_description->setAccessibleName(tr("Description"));
    auto *find = new FilterEdit(u"search"_s, tr("Find a key or value"), form);
    find->setObjectName(u"lookupFind"_s);
    find->setAccessibleName(find->placeholderText());
    m_editor = new CodeTableEditor(CodeTableEditor::Purpose::LookupTable, form);

    connect(m_description, &QLineEdit::textEdited, this, [this](const QString &text) {
        editCurrent([&text](Draft &draft) { draft.description = text; }, tr("Change description"));
    });
    connect(find, &QLineEdit::textEdited, this, [this](const QString &text) {
        m_editor->findRow(text, CodeTableEditor::Search::FromTop);
    });
    connect(find, &QLineEdit::returnPressed, this,
            [this, find] { m_editor->findRow(find->text(), CodeTableEditor::Search::Next); });
    connect(m_editor, &CodeTableEditor::edited, this, [this] {
        Rows rows = m_editor->rows();
        if (!m_shownRows || rows == *m_shownRows)
            return;
        m_shownRows = std::make_shared<Rows>(std::move(rows));
        editCurrent([this](Draft &draft) { draft.rows = m_shownRows; }, tr("Change rows"));
    });

    auto *fields = new QHBoxLayout;
    fields->addWidget(m_description, 2);
    fields->addWidget(find, 1);
    auto *layout = new QVBoxLayout(form);
    layout->addLayout(fields);
    layout->addWidget(m_editor, 1);
    return form;
}

LookupTablesPage::Draft LookupTablesPage::draftOf(const LookupTable &table)
{
    return {table.name, table.description,
            std::make_shared<Rows>(table.values.keyValueBegin(), table.values.keyValueEnd()),
            table.groupSettings};
}

// The order of the rows does not matter.
bool LookupTablesPage::Draft::hasSameContent(const Draft &other) const
{
    const auto sorted = [](Rows copy) {
        std::sort(copy.begin(), copy.end());
        return copy;
    };
    return name == other.name && description == other.description
        && groupSettings == other.groupSettings
        && (rows == other.rows || sorted(*rows) == sorted(*other.rows));
}

LookupTablesPage::Draft LookupTablesPage::mergeParts(EditMerge &merge, const Draft &base,
                                                     const Draft &ours, const Draft &theirs)
{
    using Row = Rows::value_type;
    const auto tableName = [&ours](const Row &) { return ours.name; }; // A key may name a patient.
    const Draft merged{
        ours.name, merge.value(ours.name, base.description, ours.description, theirs.description),
        std::make_shared<Rows>(merge.list<Row>({&Row::first, tableName, std::equal_to()},
                                               base.rows ? *base.rows : Rows(), *ours.rows,
                                               *theirs.rows)),
        merge.value(ours.name, base.groupSettings, ours.groupSettings, theirs.groupSettings)};
    return merged.hasSameContent(theirs) ? theirs : merged;
}

Result<LookupTable> LookupTablesPage::tableOf(const Draft &draft)
{
    LookupTable table{draft.name, draft.description, {}, draft.groupSettings};
    for (const auto &[key, value] : *draft.rows) {
        if (table.values.contains(key)) {
            return Error{ErrorCode::Invalid,
                         tr("The table \"%1\" has the key \"%2\" twice.").arg(draft.name, key)};
        }
        table.values.insert(key, value);
    }
    return table;
}

const LookupTablesPage::Draft *LookupTablesPage::current() const
{
    const auto row = size_t(m_list->currentRow());
    return row < m_drafts.size() ? &m_drafts[row] : nullptr;
}

QString LookupTablesPage::iconName() const
{
    return u"columns"_s;
}

QString LookupTablesPage::statusText() const
{
    return current() ? tr("Rows: %L1").arg(qint64(current()->rows->size())) : QString();
}

bool LookupTablesPage::isModified() const
{
    return m_drafts != m_base || !m_recovered.isEmpty();
}

// Has only the tables that differ. Each is an array of its name, its description, and its keys and
// values in turn.
QJsonObject LookupTablesPage::recoveryState() const
{
    if (!m_stored)
        return m_recovered;

    const auto write = [](const Drafts &drafts, const Drafts &omitted) {
        QJsonArray tables;
        for (const Draft &draft : drafts) {
            if (std::ranges::count(omitted, draft) > 0)
                continue;
            QJsonArray texts{draft.name, draft.description};
            for (const auto &[key, value] : *draft.rows)
                texts << key << value;
            tables.append(texts);
        }
        return tables;
    };
    return {{u"tables"_s, write(m_drafts, m_base)}, {u"base"_s, write(m_base, m_drafts)}};
}

void LookupTablesPage::recover(const QJsonObject &state)
{
    if (!m_stored) {
        m_recovered = state;
        Q_EMIT titleChanged();
        return;
    }

    const Drafts stored = storedDrafts();
    const auto read = [&](QStringView key) {
        Drafts drafts;
        for (const QJsonValue &table : state.value(key).toArray()) {
            const QJsonArray texts = table.toArray();
            const auto rows = std::make_shared<Rows>();
            for (qsizetype i = 2; i + 1 < texts.size(); i += 2)
                rows->emplace_back(texts[i].toString(), texts[i + 1].toString());
            drafts.push_back({texts.at(0).toString(), texts.at(1).toString(), rows});
            if (const auto own = findItemBy(stored, &Draft::name, drafts.back().name))
                drafts.back().groupSettings = own->groupSettings;
        }
        return drafts;
    };
    Drafts base = read(u"base");
    Drafts edited = read(u"tables");
    for (const Draft &table : stored) {
        if (!findItemBy(base, &Draft::name, table.name)
            && !findItemBy(edited, &Draft::name, table.name)) {
            base.push_back(table);
            edited.push_back(table);
        }
    }

    for (Drafts *drafts : {&base, &edited})
        std::ranges::stable_sort(*drafts, {}, &Draft::name);
    rebase(base, edited);
    follow(OnConflict::Ask);
}

// Moving the focus to a view commits its open editor.
void LookupTablesPage::commitEditors()
{
    for (QAbstractItemView *view : findChildren<QAbstractItemView *>()) {
        if (view->viewport()->isAncestorOf(QApplication::focusWidget()))
            view->setFocus(Qt::OtherFocusReason);
    }
}

void LookupTablesPage::save()
{
    commitEditors();
    if (!m_stored)
        return reload([this] { save(); });
    if (m_conflict->hasMessage())
        follow(OnConflict::Ask); // Later edits may have resolved it.
    if (m_conflict->hasMessage()) {
        m_conflict->showRefusal();
        Q_EMIT saveRefused();
        return;
    }

    const auto fail = [this](const Error &error) {
        m_bar->show(MessageBar::Kind::Error, tr("The lookup tables were not saved."),
                    error.message);
    };
    LookupTables tables;
    for (const Draft &draft : m_drafts) {
        const Result<LookupTable> table = tableOf(draft);
        if (!table)
            return fail(table.error());
        tables.push_back(*table);
    }
    if (!m_saving.tryStart())
        return;

    std::ranges::sort(tables, {}, &LookupTable::name);
    m_reading.discard();
    whenReady(this, m_service.saveLookupTables(tables, *m_stored),
              [this, fail, tables, sent = m_drafts](const Result<void> &outcome) {
                  const bool savesAgain = m_saving.finish();
                  if (!outcome && outcome.error().code == ErrorCode::Conflict) {
                      return reload([this, fail, outcome, outdated = m_stored] {
                          if (m_stored == outdated)
                              fail(outcome.error());
                          else
                              save();
                      });
                  }

                  if (outcome) {
                      m_bar->dismiss();
                      m_stored = tables;
                      m_base = sent;
                      Q_EMIT titleChanged();
                  } else {
                      fail(outcome.error());
                  }
                  if (savesAgain && outcome)
                      save();
                  else
                      reload();
              });
}

void LookupTablesPage::discard()
{
    commitEditors();
    m_recovered = QJsonObject();
    m_conflict->setConflicts({});
    const Drafts stored = storedDrafts();
    rebase(stored, stored);
}

void LookupTablesPage::newTable()
{
    QString name = tr("New table");
    for (int number = 2; std::ranges::count(m_drafts, name, &Draft::name) > 0; ++number)
        name = tr("New table") + u' ' + QString::number(number);
    Drafts drafts = m_drafts;
    drafts.push_back(draftOf({name}));
    change(drafts, int(m_drafts.size()), tr("New table"));
    renameTable();
}

void LookupTablesPage::renameTable()
{
    m_list->setFocus(Qt::OtherFocusReason);
    m_list->editItem(m_list->currentItem());
}

void LookupTablesPage::removeTable()
{
    const int row = m_list->currentRow();
    Drafts drafts = m_drafts;
    drafts.erase(drafts.begin() + row);
    change(drafts, row, tr("Delete table"));
}

void LookupTablesPage::chooseImport()
{
    const QString fileName = QFileDialog::getOpenFileName(
        this, tr("Import lookup table"), {},
        tr("Lookup tables (*.csv *.tsv *.json);;All files (*)"));
    if (!fileName.isEmpty())
        importFile(fileName);
}

void LookupTablesPage::chooseExport()
{
    auto *dialog = new QFileDialog(this, tr("Export lookup table"), {},
                                   tr("BridgeLink's format (*.json);;CSV files (*.csv)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(u"json"_s);
    dialog->selectFile(QString(current()->name).replace(u'/', u'-'));
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        dialog->setDefaultSuffix(filter.contains(u"*.csv") ? u"csv"_s : u"json"_s);
    });
    connect(dialog, &QFileDialog::fileSelected, this, &LookupTablesPage::exportFile);
    dialog->open();
}

void LookupTablesPage::importFile(const QString &fileName)
{
    namespace mapping = authoring::mapping;
    const Result<QByteArray> content = readRegularFile(fileName, mapping::maxLookupFileBytes);
    if (!content)
        return importTable(fileName, content.error());
    decodeImportedFile(this, fileName, *content, [this, fileName](const QByteArray &text) {
        importTable(fileName, mapping::readLookupFile(fileName, text));
    });
}

void LookupTablesPage::importTable(const QString &fileName, const Result<LookupTable> &table)
{
    if (!table) {
        return m_bar->show(MessageBar::Kind::Error, tr("Nothing was imported."),
                           u"%1: %2"_s.arg(fileName, table.error().message));
    }
    Drafts drafts = m_drafts;
    const auto row = size_t(std::ranges::find(drafts, table->name, &Draft::name) - drafts.begin());
    drafts.resize(std::max(drafts.size(), row + 1));
    const Draft former = drafts[row];
    drafts[row] = draftOf(*table);
    if (table->description.isEmpty())
        drafts[row].description = former.description;
    if (table->groupSettings.isEmpty())
        drafts[row].groupSettings = former.groupSettings;
    change(drafts, int(row), tr("Import lookup table"));
}

void LookupTablesPage::exportFile(const QString &fileName)
{
    if (!current())
        return;
    const Result<LookupTable> table = tableOf(*current());
    const bool isCsv = fileName.endsWith(u".csv", Qt::CaseInsensitive);
    const Result<QByteArray> content = !table ? Result<QByteArray>(table.error())
        : isCsv                               ? authoring::mapping::writeLookupCsv(*table)
                                              : Result<QByteArray>(writeLookupJson(*table));
    const QString problem = content ? writeFile(fileName, *content) : content.error().message;
    if (!problem.isEmpty())
        m_bar->show(MessageBar::Kind::Error, tr("The table was not exported."), problem);
}

void LookupTablesPage::editCurrent(const std::function<void(Draft &)> &edit, const QString &what)
{
    Drafts drafts = m_drafts;
    edit(drafts[size_t(m_list->currentRow())]);
    change(drafts, m_list->currentRow(), what);
}

void LookupTablesPage::change(const Drafts &drafts, int row, const QString &what)
{
    m_undo->push(new Change(*this, drafts, row, what));
}

// Keeps the items of the list, because one of them may be emitting a signal.
void LookupTablesPage::showDrafts(const Drafts &drafts, int row)
{
    const Drafts before = std::exchange(m_drafts, drafts);
    const std::shared_ptr<const Rows> shown = m_shownRows;
    const auto count = int(drafts.size());
    QSignalBlocker quiet(m_list);
    while (m_list->count() > count)
        delete m_list->item(count);
    for (int i = 0; i < count; ++i) {
        QListWidgetItem *item = i < m_list->count() ? m_list->item(i) : new QListWidgetItem(m_list);
        item->setFlags(item->flags() | Qt::ItemIsEditable);
        item->setSizeHint({0, scaled(26, this)});
        item->setText(drafts[size_t(i)].name);
    }

    m_list->setCurrentRow(std::min(row, count - 1));
    quiet.unblock();
    showCurrent();
    Q_EMIT titleChanged();

    // An edit that is undone or redone is shown where it happens.
    if (shown != m_shownRows && before.size() == drafts.size() && row < count) {
        const Rows &old = *before[size_t(row)].rows;
        m_editor->goToRow(int(std::ranges::mismatch(old, *m_shownRows).in1 - old.begin()));
    }
}

void LookupTablesPage::showCurrent()
{
    const Draft *draft = current();
    // An edit before the tables have arrived would start from an empty list.
    const bool isLoaded = m_stored.has_value();
    for (QAction *action : actions())
        action->setEnabled(m_tableActions.contains(action) ? draft != nullptr : isLoaded);
    m_pages->setCurrentIndex(draft ? 1 : 0);
    m_empty->setEmpty(isLoaded && m_drafts.empty());
    if (draft && m_description->text() != draft->description)
        m_description->setText(draft->description);
    if (draft && draft->rows != m_shownRows) {
        m_shownRows = draft->rows;
        m_editor->setCodes(*m_shownRows);
    }
    Q_EMIT statusTextChanged();
}

void LookupTablesPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    if (m_stored)
        reload();
}

// Calls `then` once this or a later request has read the tables.
void LookupTablesPage::reload(const std::function<void()> &then)
{
    if (then)
        m_afterReading = then;
    if (m_saving.isRunning())
        return;

    const auto take = [this](const Result<LookupTables> &stored) {
        // Until then, m_stored stays outdated, so that a save meets the other change.
        if (stored && m_stored != *stored && postponeWhileCellIsEdited(this, [this] { reload(); }))
            return;

        const std::function<void()> next = std::exchange(m_afterReading, {});
        if (!stored) {
            return m_bar->show(MessageBar::Kind::Error, tr("The lookup tables cannot be read."),
                               stored.error().message);
        }
        if (std::exchange(m_stored, *stored) != *stored) {
            if (m_recovered.isEmpty())
                follow(OnConflict::Ask);
            else
                recover(std::exchange(m_recovered, {}));
        }
        if (next)
            next();
    };
    whenReady(this, m_service.lookupTables(), m_reading.start().guard(take));
}

// An unchanged table keeps its rows, so that the editor keeps its current cell.
LookupTablesPage::Drafts LookupTablesPage::storedDrafts() const
{
    Drafts drafts;
    for (const LookupTable &table : m_stored.value_or(LookupTables())) {
        const Draft stored = draftOf(table);
        const std::optional<Draft> known = findItemBy(m_base, &Draft::name, table.name);
        drafts.push_back(known && known->hasSameContent(stored) ? *known : stored);
    }
    return drafts;
}

// Merges the edits, key by key, with what someone else has saved.
void LookupTablesPage::follow(OnConflict choice)
{
    commitEditors();
    const CurrentCellKeeper cursor(*m_editor->findChild<QTableWidget *>());
    const Drafts stored = storedDrafts();
    EditMerge merge;
    const Drafts merged = merge.list<Draft>({&Draft::name, &Draft::name, &Draft::hasSameContent,
                                             std::bind_front(mergeParts, std::ref(merge))},
                                            m_base, m_drafts, stored);
    m_conflict->setConflicts(merge.succeeds(choice) ? QStringList() : merge.conflicts());
    if (merge.succeeds(choice))
        rebase(stored, merged);
}

// The edits become one undo step, because earlier steps would bring back outdated tables.
void LookupTablesPage::rebase(const Drafts &stored, const Drafts &edited)
{
    const auto shown = std::ranges::find(edited, current() ? current()->name : QString(),
                                         &Draft::name);
    const int row = shown == edited.end() ? 0 : int(shown - edited.begin());
    m_undo->clear();
    m_base = stored;
    if (edited == stored)
        return showDrafts(stored, row);
    m_drafts = stored;
    change(edited, row, tr("Change lookup tables"));
}

} // namespace millrace::ui

#include "moc_lookup_tables_page.cpp"
