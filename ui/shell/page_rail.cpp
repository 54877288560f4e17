// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_rail.h"

#include "engine/base/literals.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/style.h"
#include "ui/shell/rail_groups.h"

#include <QAbstractButton>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

class PageRail::Button : public QAbstractButton
{
public:
    Button(const RailGroup &shown, QWidget *parent)
        : QAbstractButton(parent), group(shown), page(shown.pages.front())
    {
        setObjectName(u"rail."_s + pageName(page));
        setText(group.title());
        setAccessibleName(text());
        setCheckable(true);
        setFocusPolicy(Qt::TabFocus);
        setAttribute(Qt::WA_Hover);
        setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Maximum);
    }

    QSize sizeHint() const override
    {
        const int label = QFontMetrics(counterFont(font())).horizontalAdvance(text());
        return {std::max(scaled(63, this), label + scaled(6, this)), scaled(52, this)};
    }

    // On a low screen, or at a large scale, only the icons remain.
    QSize minimumSizeHint() const override { return {sizeHint().width(), scaled(24, this)}; }

    const RailGroup &group;
    PageId page; ///< What a click opens.
    bool isModified = false;

protected:
    void nextCheckState() override {} // It follows the current page, not the click.

    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        const Tokens &tokens = Tokens::of(palette());
        if (isChecked() || underMouse())
            painter.fillRect(rect(),
                             tokens[isChecked() ? Token::Selection : Token::QuietSelection]);
        const int side = scaled(16, this);
        const int label = height() >= scaled(36, this) ? side : 0;
        const QRect symbol((width() - side) / 2, (height() - side - label) / 2, side, side);
        paintIcon(&painter, symbol, QLatin1String(group.iconName), tokens[Token::Text]);
        painter.setFont(counterFont(font()));
        painter.setPen(tokens[Token::Text]);
        if (label > 0)
            painter.drawText(rect().adjusted(0, symbol.bottom() + scaled(4, this), 0, 0),
                             Qt::AlignHCenter | Qt::AlignTop, text());
        if (showsFocus(this))
            paintFocusRing(&painter, rect(), tokens[Token::Accent], 3);
        if (isModified) {
            const double radius = scaled(7, this) / 2.0;
            painter.setRenderHint(QPainter::Antialiasing);
            painter.setPen(Qt::NoPen);
            painter.setBrush(tokens[Token::Accent]);
            painter.drawEllipse(QPointF(symbol.right() + 2 * radius, symbol.top()), radius, radius);
        }
    }
};

PageRail::PageRail(QWidget *parent) : QWidget(parent)
{
    setObjectName(u"pageRail"_s);
    setAccessibleName(tr("Workspace pages"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 1, 0);
    layout->setSpacing(0);
    for (const RailGroup &group : railGroups()) {
        auto *button = new Button(group, this);
        connect(button, &QAbstractButton::clicked, this,
                [this, button] { Q_EMIT navigationRequested({button->page}); });
        layout->addWidget(button, 1);
        m_buttons << button;
    }
    layout->addStretch(0);
}

void PageRail::setLocation(const NavigationTarget &location)
{
    for (Button *button : std::as_const(m_buttons)) {
        button->setChecked(&button->group == railGroupOf(location));
        if (button->isChecked() && std::ranges::count(button->group.pages, location.page) > 0)
            button->page = location.page;
    }
}

void PageRail::setModified(const QList<NavigationTarget> &pages)
{
    for (Button *button : std::as_const(m_buttons)) {
        button->isModified = std::ranges::any_of(pages, [button](const NavigationTarget &page) {
            return !isChannelSection(page) && railGroupOf(page) == &button->group;
        });
        button->setToolTip(button->isModified ? tr("%1 (not saved)").arg(button->text())
                                              : QString());
        button->setAccessibleDescription(button->toolTip());
        button->update();
    }
}

bool PageRail::marksEdits() const
{
    return std::ranges::any_of(m_buttons, &Button::isModified);
}

void PageRail::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(width() - 1, 0, 1, height(), Tokens::of(palette())[Token::Line]);
}

} // namespace millrace::ui

#include "moc_page_rail.cpp"
