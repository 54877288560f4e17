// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_delegate.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/editor/steps/step_list_model.h"

#include <QApplication>
#include <QLineEdit>
#include <QMouseEvent>
#include <QPainter>
#include <QTreeView>

namespace millrace::ui {

namespace {

QStyle *styleOf(const QStyleOptionViewItem &option)
{
    return option.widget ? option.widget->style() : QApplication::style();
}

QString joinText(RuleJoin join)
{
    return join == RuleJoin::Or ? StepDelegate::tr("or") : StepDelegate::tr("and");
}

QRect iconRect(const QStyleOptionViewItem &option)
{
    return StepDelegate::tickRect(option).translated(scaled(24, option.font), 0);
}

void paintJoin(QPainter *painter, const QStyleOptionViewItem &option, RuleJoin join,
               const Tokens &tokens)
{
    const QRect box = StepDelegate::joinRect(option);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(tokens[Token::Control]);
    painter->setBrush(tokens[Token::Base]);
    painter->drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
    painter->setFont(counterFont(option.font));
    painter->setPen(tokens[Token::Text]);
    painter->drawText(box, Qt::AlignCenter, joinText(join));
    painter->restore();
}

bool isEnabledRow(const QModelIndex &index)
{
    return index.siblingAtColumn(0).data(Qt::CheckStateRole).toInt() == Qt::Checked;
}

std::pair<QString, Token> resultOf(const QModelIndex &index)
{
    if (!isEnabledRow(index))
        return {StepDelegate::tr("Disabled"), Token::Text2};
    if (index.data(ProblemRole).isValid())
        return {StepDelegate::tr("Invalid"), Token::Error};
    const auto ink = Token(index.data(OutcomeColorRole).toInt());
    return {index.data(OutcomeRole).toString(), ink == Token::Good ? Token::Accent : ink};
}

// Paints the text of one column of an assignment or loop.
void paintCell(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index,
               const Tokens &tokens)
{
    const bool isLoop = index.data(LoopRole).toBool();
    QString text =
        index.data(index.column() == TargetColumn ? int(TargetRole) : int(Qt::DisplayRole))
            .toString();
    Token ink = isEnabledRow(index) ? Token::Text : Token::Text2;
    if (index.column() == ResultColumn)
        std::tie(text, ink) = resultOf(index);
    if (index.column() == ResultColumn && index.data(EmptyLoopRole).toBool())
        std::tie(text, ink) = std::pair(StepDelegate::tr("+ Add a row"), Token::Accent);
    if (index.column() == ConversionColumn && text.isEmpty()
        && (isLoop || option.state & QStyle::State_Selected))
        std::tie(text, ink) = std::pair(index.data(ConvertibleRole).toBool()
                                            ? StepDelegate::tr("Convert…")
                                            : StepDelegate::tr("Only if…"),
                                        Token::Text2);
    QFont font = option.font;
    font.setBold(isLoop && index.column() < ConversionColumn);
    QRect free = StepDelegate::textRect(option, index);
    const auto draw = [&](const QString &part, Token color, Qt::TextElideMode mode) {
        const QString shown = painter->fontMetrics().elidedText(part, mode, free.width());
        painter->setPen(tokens[color]);
        painter->drawText(free, Qt::AlignVCenter | Qt::TextSingleLine, shown);
        free.setLeft(free.left() + painter->fontMetrics().horizontalAdvance(shown)
                     + scaled(8, font));
    };

    painter->setFont(font);
    // The end of a path says more than its start.
    draw(text, ink, index.column() == TargetColumn ? Qt::ElideLeft : Qt::ElideRight);
    painter->setFont(option.font);
    if (index.column() == TargetColumn && free.width() > scaled(24, font))
        draw(index.data(TargetLabelRole).toString(), Token::Text2, Qt::ElideRight);
}

// Returns where the results of all rows begin.
int resultStart(const QTreeView &view, const QFont &font)
{
    const QAbstractItemModel &model = *view.model();
    if (model.columnCount() > 1)
        return view.columnViewportPosition(ResultColumn) + scaled(8, font);

    int widest = 0;
    for (int row = 0; row < model.rowCount(); ++row) {
        const QString result = resultOf(model.index(row, 0)).first;
        widest = std::max(widest, QFontMetrics(font).horizontalAdvance(result));
    }
    const int width = view.viewport()->width();
    return std::max(width / 2, width - widest - scaled(32, font));
}

// Paints the title, the summary and the result of a row that has no cells.
void paintTexts(QPainter *painter, const QStyleOptionViewItem &row, const QModelIndex &index,
                const Tokens &tokens)
{
    const auto &view = *static_cast<const QTreeView *>(row.widget);
    const QFontMetrics metrics(row.font);
    const int gap = scaled(12, row.font);
    const auto draw = [&](const QRect &box, const QString &text, Token ink) {
        painter->setPen(tokens[ink]);
        painter->drawText(box, Qt::AlignVCenter | Qt::TextSingleLine,
                          metrics.elidedText(text, Qt::ElideRight, box.width()));
    };

    painter->setFont(row.font);
    QRect free = StepDelegate::textRect(row, index);
    if (const auto [result, ink] = resultOf(index); !result.isEmpty()) {
        QRect box = free;
        box.setLeft(resultStart(view, row.font));
        draw(box, result, ink);
        free.setRight(box.left() - gap);
    }
    draw(free, row.text, isEnabledRow(index) ? Token::Text : Token::Text2);

    // The summary keeps to its column if it fits there. A stump of it would say nothing.
    const QString summary = index.data(SummaryRole).toString();
    const int width = metrics.horizontalAdvance(summary) + 2;
    const int column = view.model()->columnCount() > 1
        ? view.columnViewportPosition(SourceColumn) + scaled(8, row.font)
        : 0;
    free.setLeft(std::max(free.left() + metrics.horizontalAdvance(row.text) + gap,
                          std::min(column, free.right() - width)));
    if (summary != row.text && free.width() >= std::min(width, scaled(160, row.font)))
        draw(free, summary, Token::Text2);
}

} // namespace

QRect StepDelegate::tickRect(const QStyleOptionViewItem &option)
{
    const int side = scaled(16, option.font);
    return {option.rect.left() + scaled(28, option.font),
            option.rect.top() + (option.rect.height() - side) / 2, side, side};
}

QRect StepDelegate::textRect(const QStyleOptionViewItem &option, const QModelIndex &index)
{
    QRect rect = option.rect.adjusted(0, 0, -scaled(4, option.font), 0);
    if (index.column() > 0)
        return rect.adjusted(scaled(8, option.font), 0, 0, 0);
    const QRect before = index.data(JoinRole).isValid() ? joinRect(option)
        : index.data(TargetRole).isValid()              ? tickRect(option)
                                                        : iconRect(option);
    rect.setLeft(before.right() + scaled(8, option.font));
    return rect;
}

QRect StepDelegate::joinRect(const QStyleOptionViewItem &option)
{
    const QFontMetrics metrics(counterFont(option.font));
    const int width = std::max(metrics.horizontalAdvance(joinText(RuleJoin::And)),
                               metrics.horizontalAdvance(joinText(RuleJoin::Or)))
        + scaled(12, option.font);
    const int height = scaled(18, option.font);
    return {iconRect(option).right() + scaled(8, option.font),
            option.rect.top() + (option.rect.height() - height) / 2, width, height};
}

void StepDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                         const QModelIndex &index) const
{
    QStyleOptionViewItem row = option;
    initStyleOption(&row, index);
    QStyleOptionViewItem background = row;
    background.text.clear();
    background.features &= ~(QStyleOptionViewItem::HasCheckIndicator
                             | QStyleOptionViewItem::HasDisplay);
    const Tokens &tokens = Tokens::of(row.palette);
    const bool hasCells = index.data(TargetRole).isValid();
    if (hasCells)
        background.state.setFlag(QStyle::State_HasFocus, false);
    if (index.data(LoopRole).toBool() && !(row.state & QStyle::State_Selected))
        painter->fillRect(row.rect, tokens[Token::Header]);
    styleOf(row)->drawControl(QStyle::CE_ItemViewItem, &background, painter, row.widget);

    const bool isEnabled = row.checkState == Qt::Checked;
    painter->save();
    QStyleOptionViewItem tick = row;
    tick.rect = tickRect(row);
    tick.state.setFlag(QStyle::State_On, isEnabled);
    tick.state.setFlag(QStyle::State_HasFocus, false);
    if (index.column() == 0)
        styleOf(row)->drawPrimitive(QStyle::PE_IndicatorItemViewItemCheck, &tick, painter,
                                    row.widget);
    if (index.column() == 0) {
        QRect margin = row.rect;
        margin.setRight(tick.rect.left() - scaled(7, row.font));
        painter->setFont(secondaryFont(row.font));
        painter->setPen(tokens[Token::Text2]);
        painter->drawText(margin, int(Qt::AlignRight | Qt::AlignVCenter) | Qt::TextDontClip,
                          index.data(NumberRole).toString());
    }
    const bool endsRow = !hasCells || index.column() == ResultColumn;
    if (endsRow && !index.data(WarningRole).toString().isEmpty()) {
        QRect mark = tickRect(row);
        mark.moveRight(row.rect.right() - scaled(8, row.font));
        paintIcon(painter, mark, u"warning"_s, tokens[Token::Warning]);
        row.rect.setRight(mark.left());
    }
    if (hasCells) {
        paintCell(painter, row, index, tokens);
        painter->restore();
        return;
    }

    paintIcon(painter, iconRect(row), index.data(IconRole).toString(), tokens[Token::Text2]);
    if (const QVariant join = index.data(JoinRole); join.isValid())
        paintJoin(painter, row, RuleJoin(join.toInt()), tokens);

    paintTexts(painter, row, index, tokens);
    painter->restore();
}

QSize StepDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const
{
    return {scaled(160, option.font), scaled(24, option.font)};
}

bool StepDelegate::editorEvent(QEvent *event, QAbstractItemModel *model,
                               const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const bool isPress = event->type() == QEvent::MouseButtonPress
        || event->type() == QEvent::MouseButtonDblClick;
    if (!isPress && event->type() != QEvent::MouseButtonRelease)
        return false;

    const auto *mouse = static_cast<QMouseEvent *>(event);
    if (mouse->button() != Qt::LeftButton || index.column() > 0)
        return false;

    const QVariant join = index.data(JoinRole);
    const bool onTick = tickRect(option)
                            .adjusted(-scaled(6, option.font), -scaled(6, option.font),
                                      scaled(4, option.font), scaled(6, option.font))
                            .contains(mouse->pos());
    const bool onJoin = join.isValid() && joinRect(option).contains(mouse->pos());
    if (!onTick && !onJoin)
        return false;
    if (isPress)
        return true;
    if (onTick)
        return model->setData(index,
                              index.data(Qt::CheckStateRole).toInt() == Qt::Checked ? Qt::Unchecked
                                                                                    : Qt::Checked,
                              Qt::CheckStateRole);

    return model->setData(
        index, int(RuleJoin(join.toInt()) == RuleJoin::Or ? RuleJoin::And : RuleJoin::Or),
        JoinRole);
}

// The text is set only here, so that a new result does not replace what is being typed.
QWidget *StepDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem &,
                                    const QModelIndex &index) const
{
    const bool isName = m_editedRole == Qt::EditRole;
    if (!index.data(m_editedRole).isValid() || (isName && index.column() > 0))
        return nullptr;
    auto *editor = new QLineEdit(index.data(m_editedRole).toString(), parent);
    editor->setObjectName(isName ? u"stepNameEditor"_s : u"stepCellEditor"_s);
    editor->setAccessibleName(
        isName ? tr("Name") : index.model()->headerData(index.column(), Qt::Horizontal).toString());
    if (index.column() == ConversionColumn)
        editor->setPlaceholderText(tr("field = value, value"));
    else if (index.column() == SourceColumn && !index.data(LoopRole).toBool())
        editor->setToolTip(sourceHelp());
    return editor;
}

void StepDelegate::setModelData(QWidget *editor, QAbstractItemModel *model,
                                const QModelIndex &index) const
{
    model->setData(index, static_cast<QLineEdit *>(editor)->text(),
                   editor->objectName() == u"stepNameEditor" ? int(Qt::EditRole)
                                                             : int(CellTextRole));
}

void StepDelegate::updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                                        const QModelIndex &index) const
{
    QRect rect = textRect(option, index).adjusted(-scaled(4, option.font), 0, 0, 0);
    rect.setRight(std::min(std::max(rect.right(), rect.left() + scaled(260, option.font)),
                           editor->parentWidget()->width() - 1));
    editor->setGeometry(rect);
}

} // namespace millrace::ui

#include "moc_step_delegate.cpp"
