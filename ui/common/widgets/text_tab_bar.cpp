// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/text_tab_bar.h"

#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/style.h"
#include "ui/common/theme/tokens.h"

#include <QPainter>

namespace millrace::ui {

TextTabBar::TextTabBar(QWidget *parent) : QTabBar(parent)
{
    setExpanding(false);
    setDrawBase(false);
}

QSize TextTabBar::minimumSizeHint() const
{
    return {0, tabSizeHint(0).height()};
}

QSize TextTabBar::tabSizeHint(int index) const
{
    return {QFontMetrics(semibold(font())).horizontalAdvance(tabText(index)) + scaled(12, this),
            scaled(25, this)};
}

QSize TextTabBar::minimumTabSizeHint(int) const
{
    return {scaled(28, this), scaled(25, this)};
}

void TextTabBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    for (int tab = 0; tab < count(); ++tab) {
        if (!isTabVisible(tab))
            continue;
        const QRect place = tabRect(tab);
        const bool isCurrent = tab == currentIndex();
        const bool isAlarming = tabData(tab).toBool();
        painter.setFont(isCurrent ? semibold(font()) : font());
        painter.setPen(
            tokens[isAlarming ? Token::Error : (isCurrent ? Token::Text : Token::Text2)]);
        painter.drawText(place, Qt::AlignCenter,
                         painter.fontMetrics().elidedText(tabText(tab), Qt::ElideRight,
                                                          place.width() - scaled(4, this)));
        if (!isCurrent)
            continue;
        painter.fillRect(place.adjusted(0, place.height() - 2, 0, 0), tokens[Token::Accent]);
        if (showsFocus(this))
            paintFocusRing(&painter, place, tokens[Token::Accent], 4);
    }
}

} // namespace millrace::ui
