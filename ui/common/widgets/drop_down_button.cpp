// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/drop_down_button.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/tokens.h"

#include <QStyleOptionToolButton>
#include <QStylePainter>

namespace millrace::ui {

DropDownButton::DropDownButton(const QString &purpose, QMenu *menu, QWidget *parent)
    : QToolButton(parent), m_purpose(purpose)
{
    setMenu(menu);
    setPopupMode(QToolButton::InstantPopup);
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setAccessibleName(purpose);
}

void DropDownButton::setChoice(const QString &choice)
{
    setText(choice);
    setShortcut({}); // An ampersand is no mnemonic here.
    setAccessibleName(m_purpose + u": "_s + choice);
    setToolTip(u"<p>%1</p>"_s.arg(accessibleName().toHtmlEscaped()));
}

QSize DropDownButton::sizeHint() const
{
    return {std::min(fontMetrics().horizontalAdvance(text()), scaled(240, this)) + scaled(28, this),
            scaled(24, this)};
}

QSize DropDownButton::minimumSizeHint() const
{
    return sizeHint().boundedTo({scaled(70, this), scaled(24, this)});
}

void DropDownButton::paintEvent(QPaintEvent *)
{
    QStylePainter painter(this);
    QStyleOptionToolButton panel;
    initStyleOption(&panel);
    panel.text.clear();
    painter.drawComplexControl(QStyle::CC_ToolButton, panel);
    const Tokens &tokens = Tokens::of(palette());
    const int side = scaled(16, this);
    const QRect arrow(width() - side - scaled(2, this), (height() - side) / 2, side, side);
    paintIcon(&painter, arrow, u"chevron-down"_s, tokens[Token::Text2]);
    const QRect label(QPoint(scaled(6, this), 0), QPoint(arrow.left() - 1, height() - 1));
    painter.setPen(tokens[isEnabled() ? Token::Text : Token::Disabled]);
    painter.drawText(label, Qt::AlignCenter,
                     fontMetrics().elidedText(text(), Qt::ElideMiddle, label.width()));
}

} // namespace millrace::ui
