// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/code_table_editor.h"

#include "engine/authoring/mapping/inputs.h"
#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "ui/widgets/error_line.h"
#include "ui/widgets/link_button.h"

#include <QAction>
#include <QApplication>
#include <QBoxLayout>
#include <QClipboard>
#include <QCompleter>
#include <QFileDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QStyledItemDelegate>
#include <QTableWidget>

namespace millrace::ui {

namespace {

enum CodeColumn { FromColumn, ToColumn, MeaningColumn };
constexpr int isSuggestedRole = Qt::UserRole; // Of the item in FromColumn.
constexpr qint64 maxCodeFileBytes = 4 << 20;

// Completes the codes that the outbound field allows.
class CodeDelegate : public QStyledItemDelegate
{
public:
    CodeDelegate(QStringList codes, QObject *parent)
        : QStyledItemDelegate(parent), m_codes(std::move(codes))
    {}

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &,
                          const QModelIndex &) const override
    {
        auto *editor = new QLineEdit(parent);
        editor->setCompleter(new QCompleter(m_codes, editor));
        editor->completer()->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
        return editor;
    }

private:
    const QStringList m_codes;
};

} // namespace

CodeTableEditor::CodeTableEditor(QWidget *parent)
    : QWidget(parent), m_table(new QTableWidget(0, 3, this)), m_error(new ErrorLine(this))
{
    m_table->setObjectName(u"codeTable"_s);
    m_table->setAccessibleName(tr("Table of codes"));
    m_table->setHorizontalHeaderLabels({tr("Inbound"), tr("Outbound"), tr("Meaning")});
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_table->verticalHeader()->hide();
    m_table->hideColumn(MeaningColumn);
    m_table->setTabKeyNavigation(false);
    m_table->setEditTriggers(m_table->editTriggers() | QAbstractItemView::SelectedClicked);
    m_error->setObjectName(u"codeTableError"_s);
    m_error->hide();
    setFocusProxy(m_table);

    auto *links = new QHBoxLayout;
    const auto addCommand = [&](const QString &text, const QKeySequence &key, auto run) {
        auto *action = new QAction(text, this);
        action->setShortcut(key);
        action->setShortcutContext(Qt::WidgetShortcut);
        m_table->addAction(action);
        auto *link = new LinkButton(text, this);
        links->addWidget(link);
        connect(link, &LinkButton::clicked, action, &QAction::trigger);
        connect(action, &QAction::triggered, this, run);
    };
    addCommand(tr("Paste"), QKeySequence::Paste, &CodeTableEditor::paste);
    addCommand(tr("Import CSV…"), {}, &CodeTableEditor::chooseFile);
    addCommand(tr("Delete rows"), QKeySequence::Delete, &CodeTableEditor::removeSelectedRows);
    links->addStretch();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_table, 1);
    layout->addWidget(m_error);
    layout->addLayout(links);

    appendRow();
    connect(m_table, &QTableWidget::cellChanged, this, [this](int row) {
        m_error->hide();
        if (row == m_table->rowCount() - 1)
            appendRow();
    });
}

// The last row is always free.
void CodeTableEditor::appendRow()
{
    const QSignalBlocker quiet(m_table);
    const int row = m_table->rowCount();
    m_table->insertRow(row);
    for (const int column : {FromColumn, ToColumn, MeaningColumn})
        m_table->setItem(row, column, new QTableWidgetItem);
    m_table->item(row, MeaningColumn)->setFlags(Qt::NoItemFlags); // Tab passes over it.
}

// Returns the row of `code`, which takes the free one if it has none.
int CodeTableEditor::rowFor(const QString &code)
{
    int row = 0;
    while (row < m_table->rowCount() - 1 && m_table->item(row, FromColumn)->text() != code)
        ++row;
    m_table->item(row, FromColumn)->setText(code);
    return row;
}

void CodeTableEditor::setCodes(const authoring::mapping::CodeTable &codes)
{
    m_table->setRowCount(0);
    appendRow();
    for (const auto &[from, to] : codes) {
        const int row = m_table->rowCount() - 1;
        m_table->item(row, FromColumn)->setText(from);
        m_table->item(row, ToColumn)->setText(to);
    }
    m_table->setCurrentCell(0, FromColumn);
}

void CodeTableEditor::suggest(const std::vector<std::pair<QString, QString>> &meanings)
{
    for (const auto &[code, meaning] : meanings) {
        const int free = m_table->rowCount() - 1;
        const int row = rowFor(code);
        m_table->item(row, FromColumn)->setData(isSuggestedRole, row == free);
        m_table->item(row, MeaningColumn)->setText(meaning);
        if (!meaning.isEmpty())
            m_table->showColumn(MeaningColumn);
    }
}

void CodeTableEditor::offerOutboundCodes(const QStringList &codes)
{
    if (!codes.isEmpty())
        m_table->setItemDelegateForColumn(ToColumn, new CodeDelegate(codes, this));
}

Result<authoring::mapping::CodeTable> CodeTableEditor::codes()
{
    authoring::mapping::CodeTable codes;
    QSet<QString> known;
    for (int row = 0; row < m_table->rowCount(); ++row) {
        const QTableWidgetItem *item = m_table->item(row, FromColumn);
        const QString from = item->text();
        const QString to = m_table->item(row, ToColumn)->text();
        if (to.isEmpty() && (from.isEmpty() || item->data(isSuggestedRole).toBool()))
            continue;
        if (known.contains(from)) {
            m_table->setCurrentCell(row, FromColumn);
            showError(tr("The code \"%1\" is in the table twice.").arg(from));
            return Error{ErrorCode::Invalid, m_error->text()};
        }
        known << from;
        codes.emplace_back(from, to);
    }
    return codes;
}

void CodeTableEditor::addText(const QByteArray &text)
{
    const Result<authoring::mapping::CodeTable> codes = authoring::mapping::readCodeTable(text);
    if (!codes)
        return showError(codes.error().message);
    for (const auto &[from, to] : *codes) {
        const int row = rowFor(from);
        m_table->item(row, ToColumn)->setText(to);
        m_table->item(row, FromColumn)->setData(isSuggestedRole, false);
    }
}

void CodeTableEditor::importFile(const QString &fileName)
{
    const Result<QByteArray> text = readRegularFile(fileName, maxCodeFileBytes);
    if (!text)
        showError(tr("%1 can't be read: %2").arg(fileName, text.error().message));
    else if (!text->isValidUtf8())
        showError(tr("%1 is not in UTF-8.").arg(fileName));
    else
        addText(*text);
}

void CodeTableEditor::paste()
{
    addText(QApplication::clipboard()->text().toUtf8());
}

void CodeTableEditor::removeSelectedRows()
{
    std::vector<int> rows;
    for (int row = m_table->rowCount() - 1; row-- > 0;) {
        if (m_table->selectionModel()->rowIntersectsSelection(row))
            rows.push_back(row);
    }
    for (const int row : rows)
        m_table->removeRow(row);
    m_error->hide();
}

void CodeTableEditor::chooseFile()
{
    auto *dialog = new QFileDialog(this, tr("Import codes"), {},
                                   tr("CSV files (*.csv *.tsv *.txt);;All files (*)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &CodeTableEditor::importFile);
    dialog->open();
}

void CodeTableEditor::showError(const QString &text)
{
    m_error->setText(text);
    m_error->show();
}

} // namespace millrace::ui

#include "moc_code_table_editor.cpp"
