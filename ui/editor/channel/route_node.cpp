// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/route_node.h"

#include "engine/base/literals.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/style.h"

#include <QPainter>

namespace millrace::ui {

class RouteNode::Count : public LinkButton
{
public:
    Count(const QString &name, QWidget *parent) : LinkButton({}, parent) { setObjectName(name); }

    void setBadge(const UndeliveredBadge &badge, const QString &pattern)
    {
        m_color = badge.color;
        setText(pattern.arg(badge.count));
        setAccessibleName(text());
        setVisible(!badge.count.isEmpty());
    }

    QSize sizeHint() const override
    {
        return {QFontMetrics(semibold(counterFont(font()))).horizontalAdvance(text())
                    + scaled(10, this),
                scaled(18, this)};
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const Tokens &tokens = Tokens::of(palette());
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(tokens[m_color == Token::Error ? Token::ErrorFill : Token::WarningFill]);
        painter.drawRoundedRect(rect(), 3, 3);

        QFont textFont = semibold(counterFont(font()));
        textFont.setUnderline(underMouse());
        painter.setFont(textFont);
        painter.setPen(tokens[m_color]);
        painter.drawText(rect(), Qt::AlignCenter, text());
        if (showsFocus(this))
            paintFocusRing(&painter, rect(), tokens[Token::Accent], 3);
    }

private:
    Token m_color = Token::Text2;
};

RouteNode::RouteNode(QWidget *parent)
    : LinkButton({}, parent), m_waiting(new Count(u"routeWaiting"_s, this)),
      m_failed(new Count(u"routeFailed"_s, this))
{
    const auto linkTo = [this](LinkButton *link, const NavigationTarget *target) {
        // Navigating can replace the stop, so the signal carries a copy.
        connect(link, &LinkButton::clicked, this,
                [this, target] { Q_EMIT navigationRequested(NavigationTarget(*target)); });
    };
    linkTo(this, &m_stop.target);
    linkTo(m_waiting, &m_stop.waiting.messages);
    linkTo(m_failed, &m_stop.failed.messages);
}

void RouteNode::setStop(const RouteStop &stop)
{
    m_stop = stop;
    setAccessibleName(stop.title);
    setAccessibleDescription(stop.detail);
    setToolTip(u"<p style=\"white-space:pre\">%1\n%2</p>"_s.arg(stop.title.toHtmlEscaped(),
                                                                stop.detail.toHtmlEscaped()));
    m_waiting->setBadge(stop.waiting, tr("%1 waiting"));
    m_failed->setBadge(stop.failed, tr("%1 failed"));
}

QWidgetList RouteNode::links()
{
    return {this, m_waiting, m_failed};
}

QString RouteNode::shownTitle() const
{
    // Only the detail says which connector leads there.
    if (m_size == Size::Title && m_stop.kind == RouteStop::Kind::ChannelAfter)
        return u"%1 (%2)"_s.arg(m_stop.title, m_stop.detail);
    return m_size == Size::ShortTitle ? m_stop.shortTitle : m_stop.title;
}

void RouteNode::fit(Size size, int maxWidth)
{
    m_size = size;
    const int padding = scaled(6, this);
    const int left = size == Size::WithDetail ? scaled(28, this) : padding;
    const int room = std::max(maxWidth - left - padding, scaled(32, this));
    m_titleRect = {left, 0, std::min(fontMetrics().horizontalAdvance(shownTitle()) + 2, room),
                   scaled(24, this)};

    int right = m_titleRect.right() + 1;
    for (Count *count : {m_waiting, m_failed}) {
        if (count->isHidden())
            continue;
        count->setGeometry({QPoint(right + scaled(4, this), scaled(3, this)), count->sizeHint()});
        right = count->geometry().right() + 1;
    }

    if (size == Size::WithDetail) {
        const int detail = QFontMetrics(secondaryFont(font())).horizontalAdvance(m_stop.detail) + 2;
        right = std::max(right, left + std::min(detail, room));
    }
    resize(right + padding, scaled(size == Size::WithDetail ? 40 : 24, this));
    update();
}

bool RouteNode::isTitleCut() const
{
    return fontMetrics().horizontalAdvance(shownTitle()) > m_titleRect.width();
}

void RouteNode::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = Tokens::of(palette());
    const bool isChannel = m_stop.kind == RouteStop::Kind::ChannelBefore
        || m_stop.kind == RouteStop::Kind::ChannelAfter;
    Token border = isChannel ? Token::Line : Token::Control;
    if (!m_stop.failed.count.isEmpty())
        border = m_stop.failed.color;
    else if (!m_stop.waiting.count.isEmpty())
        border = m_stop.waiting.color;

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(tokens[border], 1, m_stop.isEnabled ? Qt::SolidLine : Qt::DashLine));
    painter.setBrush(tokens[Token::Base]);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);

    const auto write = [&](const QRect &box, const QString &text, const QFont &font, Token color) {
        // Paths differ at their ends.
        const auto mode = text.startsWith(u'/') ? Qt::ElideLeft : Qt::ElideRight;
        painter.setFont(font);
        painter.setPen(tokens[m_stop.isEnabled ? color : Token::Text2]);
        painter.drawText(box, Qt::AlignVCenter | Qt::TextSingleLine,
                         painter.fontMetrics().elidedText(text, mode, box.width()));
    };
    QFont titleFont = font();
    titleFont.setUnderline(underMouse());
    write(m_titleRect, shownTitle(), titleFont, isChannel ? Token::Accent : Token::Text);

    if (m_size == Size::WithDetail) {
        const int side = scaled(16, this);
        paintIcon(&painter, QRect(scaled(7, this), scaled(4, this), side, side), m_stop.iconName,
                  tokens[Token::Text2]);
        write(rect().adjusted(m_titleRect.left(), scaled(20, this), -scaled(6, this), -2),
              m_stop.detail, secondaryFont(font()), Token::Text2);
    }
    if (showsFocus(this))
        paintFocusRing(&painter, rect(), tokens[Token::Accent], 4);
}

} // namespace millrace::ui

#include "moc_route_node.cpp"
