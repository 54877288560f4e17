// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/step_delegate.h"

#include "engine/base/literals.h"
#include "ui/steps/step_list_model.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/cell_delegates.h"

#include <QApplication>
#include <QLineEdit>
#include <QMouseEvent>
#include <QPainter>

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

QRect textRect(const QStyleOptionViewItem &option, const QModelIndex &index)
{
    QRect rect = option.rect.adjusted(0, 0, -scaled(10, option.font), 0);
    const QRect before = index.data(JoinRole).isValid() ? StepDelegate::joinRect(option)
                                                        : iconRect(option);
    rect.setLeft(before.right() + scaled(8, option.font));
    return rect;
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

} // namespace

QRect StepDelegate::tickRect(const QStyleOptionViewItem &option)
{
    const int side = scaled(16, option.font);
    return {option.rect.left() + scaled(10, option.font),
            option.rect.top() + (option.rect.height() - side) / 2, side, side};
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
    styleOf(row)->drawControl(QStyle::CE_ItemViewItem, &background, painter, row.widget);

    const Tokens &tokens = Tokens::of(row.palette);
    const bool isEnabled = row.checkState == Qt::Checked;
    painter->save();
    QStyleOptionViewItem tick = row;
    tick.rect = tickRect(row);
    tick.state.setFlag(QStyle::State_On, isEnabled);
    tick.state.setFlag(QStyle::State_HasFocus, false);
    styleOf(row)->drawPrimitive(QStyle::PE_IndicatorItemViewItemCheck, &tick, painter, row.widget);

    paintIcon(painter, iconRect(row), index.data(IconRole).toString(), tokens[Token::Text2]);
    if (const QVariant join = index.data(JoinRole); join.isValid())
        paintJoin(painter, row, RuleJoin(join.toInt()), tokens);

    QString result = index.data(OutcomeRole).toString();
    auto resultInk = Token(index.data(OutcomeColorRole).toInt());
    if (!isEnabled)
        std::tie(result, resultInk) = std::pair(tr("Disabled"), Token::Text2);
    else if (index.data(ProblemRole).isValid())
        std::tie(result, resultInk) = std::pair(tr("Invalid"), Token::Error);
    QRect free = textRect(row, index);
    const QFontMetrics metrics(row.font);
    const int gap = scaled(12, row.font);
    // Draws at one end of the free space, and takes that part from it.
    const auto draw = [&](const QString &text, Token ink, Qt::Alignment end, int maxWidth) {
        const QString shown = metrics.elidedText(text, Qt::ElideRight, maxWidth);
        painter->setPen(tokens[ink]);
        painter->drawText(free, int(end | Qt::AlignVCenter) | Qt::TextSingleLine, shown);
        const int taken = metrics.horizontalAdvance(shown) + gap;
        free.adjust(end == Qt::AlignLeft ? taken : 0, 0, end == Qt::AlignLeft ? 0 : -taken, 0);
    };
    painter->setFont(row.font);
    const QString summary = index.data(SummaryRole).toString();
    const QString logic = summary == row.text ? QString() : summary;
    const int wanted = metrics.horizontalAdvance(row.text + logic) + 3 * gap;
    draw(result, resultInk == Token::Good ? Token::Accent : resultInk, Qt::AlignRight,
         std::max(free.width() / 3, free.width() - wanted));
    draw(row.text, isEnabled ? Token::Text : Token::Text2, Qt::AlignLeft, free.width());
    if (free.width() > 4 * gap)
        draw(logic, Token::Text2, Qt::AlignLeft, free.width());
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
    if (mouse->button() != Qt::LeftButton)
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

QWidget *StepDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem &,
                                    const QModelIndex &) const
{
    auto *editor = new QLineEdit(parent);
    editor->setObjectName(u"stepNameEditor"_s);
    editor->setAccessibleName(tr("Name"));
    return editor;
}

void StepDelegate::updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                                        const QModelIndex &index) const
{
    editor->setGeometry(textRect(option, index).adjusted(-scaled(4, option.font), 0, 0, 0));
}

} // namespace millrace::ui

#include "moc_step_delegate.cpp"
