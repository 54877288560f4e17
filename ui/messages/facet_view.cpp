// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/facet_view.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/style_painting.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/text.h"

#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTextDocument>

namespace millrace::ui {

namespace {

void describeFacetItem(QTreeWidgetItem *item, const QString &text, const QString &detail)
{
    const QString whole = detail.isEmpty() ? text : u"%1, %2"_s.arg(text, detail);
    item->setText(0, text);
    item->setData(0, Qt::AccessibleTextRole, whole);
    item->setToolTip(0, Qt::convertFromPlainText(whole, Qt::WhiteSpaceNormal));
}

void resizeFacetItem(QTreeWidgetItem *parent, qsizetype count)
{
    while (parent->childCount() > count)
        delete parent->takeChild(parent->childCount() - 1);
    while (parent->childCount() < count)
        parent->addChild(new QTreeWidgetItem);
}

} // namespace

class FacetView::Delegate : public QStyledItemDelegate
{
public:
    explicit Delegate(FacetView *view) : QStyledItemDelegate(view), m_view(*view) {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const override
    {
        return {0, scaled(21, option.font)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const FacetGroup &group = m_view.groupAt(index);
        const Cell cell{painter, option, Tokens::of(option.palette), m_view.sideButton(index)};
        if (cell.isHovered())
            painter->fillRect(option.rect, cell.tokens[Token::Faint]);
        if (!index.parent().isValid())
            paintHeading(cell, group);
        else if (const FacetRow *row = m_view.rowAt(index))
            paintValue(cell, *row, group);
        else
            cell.draw(group.note, 14, option.rect.right(), counterFont(option.font), Token::Text2);
    }

private:
    struct Cell
    {
        QPainter *painter;
        const QStyleOptionViewItem &option;
        const Tokens &tokens;
        QRect button;

        bool isHovered() const { return option.state.testFlag(QStyle::State_MouseOver); }
        QRect square(int left, int side) const
        {
            const int pixels = scaled(side, option.font);
            return {left, option.rect.top() + (option.rect.height() - pixels) / 2, pixels, pixels};
        }
        void draw(const QString &text, int indent, int right, const QFont &font, Token ink,
                  Qt::Alignment side = Qt::AlignLeft) const
        {
            QRect rect = option.rect.adjusted(scaled(indent, option.font), 0, 0, 0);
            rect.setRight(right);
            painter->setFont(font);
            painter->setPen(tokens[ink]);
            painter->drawText(rect, int(side | Qt::AlignVCenter) | Qt::TextSingleLine,
                              QFontMetrics(font).elidedText(text, Qt::ElideRight, rect.width()));
        }
    };

    static void paintHeading(const Cell &cell, const FacetGroup &group)
    {
        const QFont &font = cell.option.font;
        paintIcon(cell.painter, cell.square(scaled(4, font), 14),
                  group.isOpen ? u"chevron-down"_s : u"chevron-right"_s, cell.tokens[Token::Text]);
        if (group.stage.isEmpty()) {
            cell.draw(group.title, 20, cell.option.rect.right(), semibold(font), Token::Text);
            return;
        }
        const QRect arrow = cell.square(cell.button.right() - scaled(16, font), 12);
        cell.draw(group.title, 20, cell.button.left(), semibold(font), Token::Text);
        cell.draw(group.stage, 20, arrow.left() - 2, secondaryFont(font), Token::Text2,
                  Qt::AlignRight);
        paintIcon(cell.painter, arrow, u"chevron-down"_s, cell.tokens[Token::Text2]);
    }

    static void paintValue(const Cell &cell, const FacetRow &row, const FacetGroup &group)
    {
        using enum FacetChoice::State;
        QFont font = cell.option.font;
        QStyleOption box;
        box.palette = cell.option.palette;
        box.fontMetrics = cell.option.fontMetrics;
        box.rect = cell.square(scaled(16, font), 15);
        box.state = QStyle::State_Enabled
            | (row.state == Included       ? QStyle::State_On
                   : row.state == Excluded ? QStyle::State_NoChange
                                           : QStyle::State_Off);
        paintCheckBox(cell.painter, &box);

        const QString count = row.countText();
        const int right = cell.option.rect.right() - scaled(8, font);
        cell.draw(count, 0, right, font, Token::Text2, Qt::AlignRight);
        int textEnd = right - cell.option.fontMetrics.horizontalAdvance(count) - scaled(6, font);
        if (cell.isHovered() && group.canExclude && row.state != Excluded) {
            cell.draw(FacetView::tr("not"), 0, cell.button.right() - scaled(6, font),
                      secondaryFont(font), Token::Accent, Qt::AlignRight);
            textEnd = cell.button.left();
        }
        const bool isQuiet = row.state == Excluded || (row.state == Open && row.messages == 0);
        font.setStrikeOut(row.state == Excluded);
        cell.draw(row.text, 38, textEnd, font, isQuiet ? Token::Text2 : Token::Text);
    }

    const FacetView &m_view;
};

QString FacetRow::countText() const
{
    if (!messages)
        return {};
    return isLowerBound ? QString(grouped(*messages) + u'+') : grouped(*messages);
}

FacetView::FacetView(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(u"facets"_s);
    setAccessibleName(tr("Facets"));
    setAccessibleDescription(tr("Space searches for a value, and Minus excludes it."));
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setItemsExpandable(false);
    setIndentation(0);
    setUniformRowHeights(true);
    setFrameShape(QFrame::NoFrame);
    setSelectionMode(NoSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setItemDelegate(new Delegate(this));
    viewport()->setAttribute(Qt::WA_Hover);
}

void FacetView::setGroups(std::vector<FacetGroup> groups)
{
    using enum FacetChoice::State;
    resizeFacetItem(invisibleRootItem(), std::ssize(groups));
    m_groups = std::move(groups);
    for (int at = 0; at < topLevelItemCount(); ++at) {
        const FacetGroup &group = m_groups[size_t(at)];
        QTreeWidgetItem *heading = topLevelItem(at);
        describeFacetItem(heading, group.title, group.stage);
        resizeFacetItem(heading, std::ssize(group.rows) + (group.note.isEmpty() ? 0 : 1));
        int next = 0;
        for (const FacetRow &row : group.rows) {
            QTreeWidgetItem *item = heading->child(next++);
            describeFacetItem(item, row.text, row.countText());
            item->setFlags(Qt::ItemIsEnabled);
            item->setCheckState(0,
                                row.state == Included       ? Qt::Checked
                                    : row.state == Excluded ? Qt::PartiallyChecked
                                                            : Qt::Unchecked);
        }
        if (!group.note.isEmpty()) {
            describeFacetItem(heading->child(next), group.note, {});
            heading->child(next)->setData(0, Qt::CheckStateRole, {});
        }
        heading->setExpanded(group.isOpen);
    }
    viewport()->update();
}

void FacetView::scrollToGroup(const QString &subject)
{
    const auto group = std::ranges::find(m_groups, subject, &FacetGroup::subject);
    scrollToItem(topLevelItem(int(group - m_groups.begin())), PositionAtTop);
}

const FacetGroup &FacetView::groupAt(const QModelIndex &index) const
{
    return m_groups[size_t((index.parent().isValid() ? index.parent() : index).row())];
}

const FacetRow *FacetView::rowAt(const QModelIndex &index) const
{
    const std::vector<FacetRow> &rows = groupAt(index).rows;
    return index.parent().isValid() && index.row() < std::ssize(rows) ? &rows[size_t(index.row())]
                                                                      : nullptr;
}

QRect FacetView::sideButton(const QModelIndex &index) const
{
    QRect rect = visualRect(index);
    const FacetRow *row = rowAt(index);
    if (row) {
        const int count = fontMetrics().horizontalAdvance(row->countText());
        rect.setRight(rect.right() - std::max(count, scaled(28, this)) - scaled(10, this));
    }
    const QString text = row ? tr("not") : groupAt(index).stage;
    rect.setLeft(rect.right() - QFontMetrics(secondaryFont(font())).horizontalAdvance(text)
                 - scaled(row ? 12 : 22, this));
    return rect;
}

// Gives a value `state`, or takes its present one away.
void FacetView::toggle(const QModelIndex &index, FacetChoice::State state)
{
    using enum FacetChoice::State;
    const FacetGroup group = groupAt(index); // The receivers call setGroups().
    const FacetRow *row = rowAt(index);
    if (!index.parent().isValid() && state == Included) {
        Q_EMIT foldToggled(group.subject);
    } else if (row && (state == Included || group.canExclude)) {
        const bool undoes = row->state == state || row->state == Excluded;
        Q_EMIT stateRequested(group.subject, QString(row->value), undoes ? Open : state);
    }
}

void FacetView::mousePressEvent(QMouseEvent *event)
{
    const QModelIndex index = indexAt(event->position().toPoint());
    if (!index.isValid() || event->button() != Qt::LeftButton)
        return;

    setCurrentIndex(index);
    const FacetGroup &group = groupAt(index);
    const QRect button = sideButton(index);
    const bool isOnButton = button.contains(event->position().toPoint());
    if (isOnButton && !index.parent().isValid() && !group.stage.isEmpty())
        Q_EMIT fieldMenuRequested(group.subject, viewport()->mapToGlobal(button.bottomLeft()));
    else if (isOnButton && index.parent().isValid() && group.canExclude)
        toggle(index, FacetChoice::State::Excluded);
    else
        toggle(index, FacetChoice::State::Included);
}

void FacetView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool checks = key == Qt::Key_Space || key == Qt::Key_Return || key == Qt::Key_Enter;
    if (currentIndex().isValid() && (checks || key == Qt::Key_Minus))
        toggle(currentIndex(),
               checks ? FacetChoice::State::Included : FacetChoice::State::Excluded);
    else
        QTreeWidget::keyPressEvent(event);
}

void FacetView::contextMenuEvent(QContextMenuEvent *event)
{
    using enum FacetChoice::State;
    const bool isByKey = event->reason() == QContextMenuEvent::Keyboard;
    const QModelIndex index = isByKey ? currentIndex() : indexAt(event->pos());
    if (!index.isValid())
        return;

    const FacetGroup &group = groupAt(index);
    const FacetRow *row = rowAt(index);
    if (!row) {
        if (!group.stage.isEmpty())
            Q_EMIT fieldMenuRequested(group.subject, event->globalPos());
        return;
    }

    QMenu *menu = newContextMenu(this);
    const auto add = [&](const QString &text, FacetChoice::State state) {
        QAction *action = menu->addAction(
            text, this, [this, subject = group.subject, row = *row, state] {
                Q_EMIT stateRequested(subject, row.value, row.state == state ? Open : state);
            });
        action->setCheckable(true);
        action->setChecked(row->state == state);
    };
    add(tr("Search for this"), Included);
    if (group.canExclude)
        add(tr("Exclude this"), Excluded);
    menu->popup(event->globalPos());
}

} // namespace millrace::ui

#include "moc_facet_view.cpp"
