// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/endpoints/isolated_badge.h"

#include "engine/base/literals.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"

#include <QPainter>

namespace millrace::ui {

IsolatedBadge::IsolatedBadge(QWidget *parent) : QAbstractButton(parent)
{
    setObjectName(u"isolatedBadge"_s);
    setText(tr("Isolated"));
    setToolTip(tr("Show the endpoints of this isolated workspace"));
    setFont(semibold(font()));
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

QSize IsolatedBadge::sizeHint() const
{
    return {fontMetrics().horizontalAdvance(text()) + scaled(30, this), scaled(26, this)};
}

void IsolatedBadge::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = Tokens::of(palette());
    const QRectF outline = QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(showsFocus(this) ? QPen(tokens[Token::Accent], 2)
                                    : QPen(tokens[Token::Warning]));
    painter.setBrush(tokens[Token::WarningFill]);
    painter.drawRoundedRect(outline, outline.height() / 2, outline.height() / 2);

    painter.setPen(tokens[Token::Warning]);
    painter.drawText(rect(), Qt::AlignCenter, text());
}

} // namespace millrace::ui

#include "moc_isolated_badge.cpp"
