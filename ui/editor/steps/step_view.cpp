// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_view.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/after_typing.h"
#include "ui/editor/steps/step_delegate.h"
#include "ui/editor/steps/step_list_model.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>

#include <numeric>

namespace millrace::ui {

StepView::StepView(QWidget *parent)
    : QTreeView(parent), m_delegate(new StepDelegate(this)),
      m_fitter(new AfterTyping([this] { fitColumns(); }, this))
{
    setItemDelegate(m_delegate);
    setRootIsDecorated(false);
    setItemsExpandable(false);
    setIndentation(scaled(16, this));
    setUniformRowHeights(true);
    setFrameShape(QFrame::NoFrame);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(NoEditTriggers);
    setDragDropMode(DragDrop);
    setDefaultDropAction(Qt::MoveAction);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setSectionsMovable(false);
    header()->setFixedHeight(scaled(24, this));
}

void StepView::arrangeRows(const QModelIndex &revealed)
{
    const int rowsBefore = std::exchange(m_rowCount, 0);
    expandAll();
    arrangeRowsIn({}, revealed);
    if (m_rowCount == rowsBefore)
        m_fitter->runAfterTyping();
    else
        fitColumns();
}

void StepView::arrangeRowsIn(const QModelIndex &parent, const QModelIndex &revealed)
{
    for (int row = 0; row < model()->rowCount(parent); ++row) {
        const QModelIndex index = model()->index(row, 0, parent);
        const bool isHidden = index.data(HelperRole).toBool() && index != revealed;
        if (isRowHidden(row, parent) != isHidden)
            setRowHidden(row, parent, isHidden);
        if (const bool spans = !index.data(TargetRole).isValid();
            isFirstColumnSpanned(row, parent) != spans)
            setFirstColumnSpanned(row, parent, spans);
        m_rowCount += isHidden ? 0 : 1;
        arrangeRowsIn(index, revealed);
    }
}

int StepView::stepHeight() const
{
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    return m_delegate->sizeHint(option, {}).height();
}

QLineEdit *StepView::editRole(const QModelIndex &index, int role)
{
    if (!index.data(role).isValid())
        return nullptr;
    m_delegate->setEditedRole(role);
    scrollTo(index);
    return edit(index, AllEditTriggers, nullptr) ? qobject_cast<QLineEdit *>(indexWidget(index))
                                                 : nullptr;
}

QModelIndex StepView::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers)
{
    const QModelIndex current = currentIndex();
    if (action != MoveLeft && action != MoveRight)
        return QTreeView::moveCursor(action, modifiers);
    const QModelIndex next = current.siblingAtColumn(current.column()
                                                     + (action == MoveLeft ? -1 : 1));
    return next.data(TargetRole).isValid() ? next : current;
}

void StepView::keyPressEvent(QKeyEvent *event)
{
    const QString text = event->text().trimmed();
    const bool isTyped = !text.isEmpty() && text.front().isPrint()
        && !(event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
    if (QLineEdit *editor = isTyped ? editRole(currentIndex(), CellTextRole) : nullptr) {
        editor->selectAll();
        editor->insert(text); // Unlike setText(), this counts as the user's edit.
    } else {
        QTreeView::keyPressEvent(event);
    }
}

void StepView::mousePressEvent(QMouseEvent *event)
{
    m_isHandlingPress = true;
    QTreeView::mousePressEvent(event);
    m_isHandlingPress = false;
    Q_EMIT pressHandled();
}

void StepView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitColumns();
}

void StepView::measureRows(const QModelIndex &parent, int indent, Widths &least,
                           Widths &wanted) const
{
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    option.rect = viewport()->rect();
    for (int row = 0; row < model()->rowCount(parent); ++row) {
        const QModelIndex first = model()->index(row, 0, parent);
        measureRows(first, indent + indentation(), least, wanted);
        const auto widthOf = [&](int column, const QString &text) {
            QFont cellFont = font();
            cellFont.setBold(first.data(LoopRole).toBool());
            const QRect room = StepDelegate::textRect(option, first.siblingAtColumn(column));
            return option.rect.width() - room.width()
                + QFontMetrics(cellFont).horizontalAdvance(text) + 2
                + (column == TargetColumn ? indent : 0);
        };
        const auto widen = [](int &width, int needed) { width = std::max(width, needed); };
        if (!first.data(TargetRole).isValid()) {
            if (!isRowHidden(row, parent))
                widen(wanted[TargetColumn], widthOf(TargetColumn, first.data().toString()));
            continue;
        }
        const QString target = first.data(TargetRole).toString();
        const QString label = first.data(TargetLabelRole).toString();
        const qsizetype lastName = std::max(target.lastIndexOf(u'.'), target.lastIndexOf(u'/'));
        widen(least[TargetColumn],
              widthOf(TargetColumn, lastName < 0 ? target : QString(u'…' + target.mid(lastName))));
        widen(wanted[TargetColumn],
              widthOf(TargetColumn, label.isEmpty() ? target : QString(target + u"   "_s + label)));
        for (const int column : {SourceColumn, ConversionColumn})
            widen(wanted[size_t(column)],
                  widthOf(column, first.siblingAtColumn(column).data().toString()));
    }
}

// The titles and the last name of each target come first, then the start of the result. The other
// texts share what is left.
void StepView::fitColumns()
{
    if (!model() || model()->columnCount() == 1)
        return;

    Widths widths;
    for (size_t column = 0; column < widths.size(); ++column) {
        const QString title = model()->headerData(int(column), Qt::Horizontal).toString();
        widths[column] = header()->fontMetrics().horizontalAdvance(title) + scaled(18, this);
    }

    Widths wanted = widths;
    measureRows({}, 0, widths, wanted);
    const int whole = viewport()->width();
    widths[TargetColumn] = std::min(widths[TargetColumn], whole * 2 / 5);
    constexpr int shownResultLength = 20;
    const int result = fontMetrics().horizontalAdvance(QString(shownResultLength, u'n'))
        + scaled(12, this);
    int spare = whole - result - std::accumulate(widths.begin(), widths.end(), 0);
    for (int before = -1; spare > 0 && spare != before;) {
        before = spare;
        for (size_t column = 0; column < widths.size() && spare > 0; ++column) {
            if (widths[column] < wanted[column]) {
                ++widths[column];
                --spare;
            }
        }
    }

    const int share = std::max(0, spare) / 5;
    for (size_t column = 0; column < widths.size(); ++column)
        setColumnWidth(int(column), widths[column] + (column == ConversionColumn ? 0 : share));
    setColumnWidth(ResultColumn, header()->minimumSectionSize()); // It takes the rest.
}

} // namespace millrace::ui

#include "moc_step_view.cpp"
