// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/tokens.h"

#include <QPainter>
#include <QPushButton>

namespace millrace::ui {

/// A push button that paints the theme's drop-down arrow. The caller attaches the menu. It has no
/// failure modes. UI thread only.
class MenuButton : public QPushButton
{
public:
    using QPushButton::QPushButton;
    QSize sizeHint() const override { return QPushButton::sizeHint() + QSize(scaled(4, this), 0); }

protected:
    void paintEvent(QPaintEvent *event) override
    {
        QPushButton::paintEvent(event);
        QPainter painter(this);
        const int side = scaled(16, this);
        paintIcon(&painter,
                  QRect(width() - side - scaled(8, this), (height() - side) / 2, side, side),
                  u"chevron-down"_s, Tokens::of(palette())[Token::Text2]);
    }
};

} // namespace millrace::ui
