// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/key_cap.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/text.h"

#include <QPainter>

namespace millrace::ui {

KeyCap::KeyCap(const QString &keys, QWidget *parent) : QLabel(keys, parent)
{
    setFont(counterFont(font()));
    setContentsMargins(scaled(5, this), scaled(2, this), scaled(5, this), scaled(2, this));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void KeyCap::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Tokens &tokens = Tokens::of(palette());
    painter.setPen(tokens[Token::Line]);
    painter.setBrush(tokens[Token::Base]);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
    painter.setPen(tokens[Token::Text2]);
    painter.drawText(rect(), Qt::AlignCenter, text());
}

} // namespace millrace::ui

#include "moc_key_cap.cpp"
