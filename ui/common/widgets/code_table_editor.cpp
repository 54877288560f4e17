// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/code_table_editor.h"

#include "engine/authoring/mapping/inputs.h"
#include "engine/authoring/mapping/lookup_files.h"
#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "ui/common/widgets/encoding_question.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/link_button.h"

#include <QAction>
#include <QApplication>
#include <QBoxLayout>
#include <QClipboard>
#include <QCompleter>
#include <QFileDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QMouseEvent>
#include <QStyledItemDelegate>
#include <QTableWidget>

namespace millrace::ui {

namespace {

enum CodeColumn { FromColumn, ToColumn, MeaningColumn };
constexpr int isSuggestedRole = Qt::UserRole; // Of the item in FromColumn.
constexpr qint64 maxCodeFileBytes = 4 << 20;

// A click outside a popup only closes it. This passes the click on to the button that it hit.
class ClickThrough : public QObject
{
public:
    ClickThrough(QWidget *popup, QWidget *editor) : QObject(popup), m_editor(editor)
    {
        popup->setAttribute(Qt::WA_NoMouseReplay); // Some platforms would click a second time.
        popup->installEventFilter(this);
    }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() != QEvent::MouseButtonPress)
            return false;
        const auto *mouse = static_cast<QMouseEvent *>(event);
        auto *popup = static_cast<QWidget *>(watched);
        const QPoint at = mouse->globalPosition().toPoint();
        const QWidget *window = m_editor->window();
        auto *button = qobject_cast<QAbstractButton *>(window->childAt(window->mapFromGlobal(at)));
        if (!button || mouse->button() != Qt::LeftButton || popup->geometry().contains(at))
            return false;
        popup->hide();
        QMetaObject::invokeMethod(
            button,
            [button] {
                if (commitEditedCell())
                    button->click();
            },
            Qt::QueuedConnection);
        return true;
    }

private:
    QWidget *m_editor; // Owns the completer, which owns the popup.
};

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
        editor->setMaxLength(std::numeric_limits<int>::max()); // It would cut off a long value.
        if (m_codes.isEmpty())
            return editor;
        editor->setCompleter(new QCompleter(m_codes, editor));
        editor->completer()->setCaseSensitivity(Qt::CaseInsensitive);
        new ClickThrough(editor->completer()->popup(), editor);
        return editor;
    }

private:
    const QStringList m_codes;
};

} // namespace

CodeTableEditor::CodeTableEditor(Purpose purpose, QWidget *parent)
    : QWidget(parent), m_purpose(purpose), m_table(new QTableWidget(0, 3, this)),
      m_error(new ErrorLine(this))
{
    m_table->setObjectName(u"codeTable"_s);
    m_table->setAccessibleName(tr("Table of codes"));
    m_table->setHorizontalHeaderLabels({tr("Inbound"), tr("Outbound"), tr("Meaning")});
    if (purpose == Purpose::LookupTable) {
        m_table->setHorizontalHeaderLabels({tr("Key"), tr("Value")});
        m_table->setItemDelegate(new CodeDelegate({}, this));
    }
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_table->verticalHeader()->hide();
    m_table->hideColumn(MeaningColumn);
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

    appendRows({});
    connect(m_table, &QTableWidget::cellChanged, this, [this](int row, int column) {
        m_error->hide();
        if (column == FromColumn)
            showMeaning(row);
        if (row == m_table->rowCount() - 1) {
            m_table->insertRow(row + 1);
            appendRows({});
        }
        Q_EMIT edited();
    });
}

// The last row is always free. `codes` start in it, and a new free row follows them.
void CodeTableEditor::appendRows(const authoring::mapping::CodeTable &codes)
{
    const int first = std::max(0, m_table->rowCount() - 1);
    m_table->setRowCount(first + int(codes.size()) + 1);
    const QSignalBlocker quiet(m_table->model()); // A signal for each cell would be slow.
    for (size_t i = 0; i <= codes.size(); ++i) {
        const int row = first + int(i);
        const auto &[from, to] = i < codes.size() ? codes[i] : std::pair<QString, QString>();
        m_table->setItem(row, FromColumn, new QTableWidgetItem(from));
        m_table->setItem(row, ToColumn, new QTableWidgetItem(to));
        m_table->setItem(row, MeaningColumn, new QTableWidgetItem);
        m_table->item(row, MeaningColumn)->setFlags(Qt::NoItemFlags); // Tab passes over it.
    }
    m_table->viewport()->update();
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
    const QSignalBlocker quiet(m_table); // Removing a row commits its open editor.
    m_table->setRowCount(0);
    appendRows(codes);
    m_error->hide();
    goToRow(0);
}

void CodeTableEditor::goToRow(int row)
{
    m_table->setCurrentCell(row, FromColumn);
}

void CodeTableEditor::findRow(const QString &text, Search search)
{
    m_error->hide();
    const int count = m_table->rowCount();
    const int start = search == Search::Next ? m_table->currentRow() + 1 : 0;
    for (int i = 0; i < count; ++i) {
        const int row = (start + i) % count;
        for (const int column : {FromColumn, ToColumn}) {
            if (m_table->item(row, column)->text().contains(text, Qt::CaseInsensitive))
                return m_table->setCurrentCell(row, column);
        }
    }
    showError(tr("No row contains \"%1\".").arg(text));
}

void CodeTableEditor::suggest(const std::vector<std::pair<QString, QString>> &meanings)
{
    for (const auto &[code, meaning] : meanings) {
        m_meanings.insert(code, meaning);
        const int free = m_table->rowCount() - 1;
        const int row = rowFor(code);
        m_table->item(row, FromColumn)->setData(isSuggestedRole, row == free);
        showMeaning(row);
        if (!meaning.isEmpty())
            m_table->showColumn(MeaningColumn);
    }
}

void CodeTableEditor::showMeaning(int row)
{
    const QSignalBlocker quiet(m_table); // This is no edit.
    m_table->item(row, MeaningColumn)
        ->setText(m_meanings.value(m_table->item(row, FromColumn)->text()));
}

void CodeTableEditor::offerOutboundCodes(const QStringList &codes)
{
    if (!codes.isEmpty())
        m_table->setItemDelegateForColumn(ToColumn, new CodeDelegate(codes, this));
}

bool CodeTableEditor::isInUse(int row) const
{
    const QTableWidgetItem *from = m_table->item(row, FromColumn);
    return !m_table->item(row, ToColumn)->text().isEmpty()
        || (!from->text().isEmpty() && !from->data(isSuggestedRole).toBool());
}

authoring::mapping::CodeTable CodeTableEditor::rows() const
{
    authoring::mapping::CodeTable codes;
    for (int row = 0; row < m_table->rowCount(); ++row) {
        if (isInUse(row)) {
            codes.emplace_back(m_table->item(row, FromColumn)->text(),
                               m_table->item(row, ToColumn)->text());
        }
    }
    return codes;
}

Result<authoring::mapping::CodeTable> CodeTableEditor::codes()
{
    QSet<QString> known;
    for (int row = 0; row < m_table->rowCount(); ++row) {
        if (!isInUse(row))
            continue;
        const QString from = m_table->item(row, FromColumn)->text();
        if (known.contains(from)) {
            goToRow(row);
            showError(tr("The code \"%1\" is in the table twice.").arg(from));
            return Error{ErrorCode::Invalid, m_error->text()};
        }
        known << from;
    }
    return rows();
}

void CodeTableEditor::addText(const QByteArray &text)
{
    const auto codes = m_purpose == Purpose::LookupTable ? authoring::mapping::readLookupRows(text)
                                                         : authoring::mapping::readCodeTable(text);
    if (!codes)
        return showError(codes.error().message);

    QHash<QString, int> rowsByCode;
    for (int row = m_table->rowCount() - 1; row-- > 0;)
        rowsByCode.insert(m_table->item(row, FromColumn)->text(), row);
    authoring::mapping::CodeTable added;
    QSignalBlocker quiet(m_table->model());
    for (const auto &[from, to] : *codes) {
        if (const int row = rowsByCode.value(from, -1); row >= 0) {
            m_table->item(row, ToColumn)->setText(to);
            m_table->item(row, FromColumn)->setData(isSuggestedRole, false);
        } else {
            added.emplace_back(from, to);
        }
    }

    quiet.unblock();
    appendRows(added);
    m_error->hide();
    Q_EMIT edited();
}

void CodeTableEditor::importFile(const QString &fileName)
{
    const Result<QByteArray> text = readRegularFile(fileName,
                                                    m_purpose == Purpose::LookupTable
                                                        ? authoring::mapping::maxLookupFileBytes
                                                        : maxCodeFileBytes);
    if (!text)
        return showError(tr("%1 cannot be read: %2").arg(fileName, text.error().message));
    decodeImportedFile(this, fileName, *text, [this](const QByteArray &utf8) { addText(utf8); });
}

void CodeTableEditor::paste()
{
    addText(QApplication::clipboard()->text().toUtf8());
}

void CodeTableEditor::removeSelectedRows()
{
    std::vector<bool> isSelected(size_t(m_table->rowCount()));
    for (const QTableWidgetSelectionRange &range : m_table->selectedRanges()) {
        std::fill(isSelected.begin() + range.topRow(), isSelected.begin() + range.bottomRow() + 1,
                  true);
    }
    // Adjacent rows go in one step, because each step moves all later rows. The free row stays.
    for (int end = m_table->rowCount() - 1; end > 0;) {
        int first = end;
        while (first > 0 && isSelected[size_t(first - 1)])
            --first;
        if (first < end)
            m_table->model()->removeRows(first, end - first);
        end = first - 1;
    }
    m_error->hide();
    Q_EMIT edited();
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
