// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/message_bar.h"

#include "engine/base/literals.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/link_button.h"

#include <QAccessible>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QToolButton>

#include <algorithm>

namespace millrace::ui {

namespace {

Token inkOf(MessageBar::Kind kind)
{
    switch (kind) {
    case MessageBar::Kind::Info: return Token::Text2;
    case MessageBar::Kind::Good: return Token::Good;
    case MessageBar::Kind::Warning: return Token::Warning;
    case MessageBar::Kind::Error: return Token::Error;
    }
    return Token::Text;
}

Token fillOf(MessageBar::Kind kind)
{
    switch (kind) {
    case MessageBar::Kind::Info: return Token::Faint;
    case MessageBar::Kind::Good: return Token::GoodFill;
    case MessageBar::Kind::Warning: return Token::WarningFill;
    case MessageBar::Kind::Error: return Token::ErrorFill;
    }
    return Token::Faint;
}

QString iconOf(MessageBar::Kind kind)
{
    switch (kind) {
    case MessageBar::Kind::Info: return u"info"_s;
    case MessageBar::Kind::Good: return u"check"_s;
    case MessageBar::Kind::Warning: return u"warning"_s;
    case MessageBar::Kind::Error: return u"error"_s;
    }
    return {};
}

constexpr double iconColumn = 36; // where the text starts

} // namespace

MessageBar::MessageBar(QWidget *parent)
    : QFrame(parent), m_text(new QLabel(this)), m_links(new QHBoxLayout),
      m_close(new QToolButton(this)), m_more(new QToolButton(this))
{
    setAccessibleName(tr("Notice"));
    m_text->setObjectName(u"messageBarText"_s);
    m_text->setTextFormat(Qt::RichText);
    m_text->setWordWrap(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_close->setObjectName(u"messageBarClose"_s);
    m_close->setIcon(icon(u"close"_s, Token::Text2));
    m_close->setToolTip(tr("Close"));
    m_close->setAccessibleName(tr("Close this notice"));
    m_close->setAutoRaise(true);
    connect(m_close, &QToolButton::clicked, this, &MessageBar::cancel);
    m_more->setObjectName(u"messageBarMore"_s);
    m_more->setToolTip(tr("Show the next notice"));
    m_more->setAccessibleName(m_more->toolTip());
    m_more->setAutoRaise(true);
    m_more->hide();
    connect(m_more, &QToolButton::clicked, this, [this] {
        m_isPostponed = true;
        m_appeared = std::chrono::steady_clock::now();
        showOneBanner(window());
    });

    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(iconColumn, this), scaled(6, this), scaled(8, this),
                               scaled(6, this));
    layout->setSpacing(scaled(8, this));
    layout->addWidget(m_text, 1);
    m_links->setSpacing(scaled(8, this));
    layout->addLayout(m_links);
    layout->addWidget(m_more);
    layout->addWidget(m_close, 0, Qt::AlignTop);
    hide();
}

void MessageBar::show(Kind kind, const QString &lead, const QString &text, std::vector<Link> links)
{
    m_kind = kind;
    m_lead = lead;
    m_rest = text;
    m_hasLinks = !links.empty();
    m_text->setAccessibleName(lead + QLatin1Char(' ') + text);
    while (QLayoutItem *item = m_links->takeAt(0)) {
        item->widget()->deleteLater();
        delete item;
    }

    for (Link &link : links) {
        auto *button = new LinkButton(link.text, this);
        connect(button, &LinkButton::clicked, this, std::move(link.action));
        m_links->addWidget(button);
    }

    setFocusProxy(m_hasLinks ? m_links->itemAt(0)->widget() : nullptr);
    restyle();
    update(); // The frame's color depends on the kind.

    // A bar that describes a state is renewed whenever a count changes, which is no news.
    if (!std::exchange(m_hasMessage, true) || !m_close->isHidden()) {
        m_appeared = std::chrono::steady_clock::now();
        m_isPostponed = false;
    }

    if (m_role == Role::Content || !parentWidget()) {
        QFrame::show();
    } else {
        parentWidget()->installEventFilter(this);
        if (!parentWidget()->isVisible())
            QFrame::show(); // It competes when its page is shown.
        showOneBanner(window());
    }

    QAccessibleEvent event(m_text, QAccessible::Alert);
    QAccessible::updateAccessibility(&event);
}

void MessageBar::setLead(const QString &lead)
{
    m_lead = lead;
    m_text->setAccessibleName(lead + QLatin1Char(' ') + m_rest);
    restyle();
}

void MessageBar::dismiss()
{
    hide();
    if (std::exchange(m_hasMessage, false))
        showOneBanner(window());
}

void MessageBar::showOneBanner(const QWidget *window)
{
    QList<MessageBar *> bars = window->findChildren<MessageBar *>();
    bars.removeIf([window](const MessageBar *bar) {
        return !bar->m_hasMessage || bar->m_role == Role::Content || bar->window() != window
            || !bar->parentWidget()->isVisible();
    });

    const bool isUrgent = std::ranges::any_of(bars, [](const MessageBar *bar) {
        return bar->m_role == Role::Urgent && !bar->m_isPostponed;
    });

    // Postponed bars return in the order in which they were postponed.
    const auto rank = [isUrgent](const MessageBar *bar) {
        const bool canWait = bar->m_kind == Kind::Info || bar->m_kind == Kind::Good
            || bar->m_close->isHidden();
        const bool yields = isUrgent && bar->m_role != Role::Urgent && canWait;
        const auto time = bar->m_appeared.time_since_epoch();
        return std::tuple(!bar->m_isPostponed, !yields, bar->m_isPostponed ? -time : time);
    };

    const auto front = std::ranges::max_element(bars, {}, rank);
    for (MessageBar *bar : std::as_const(bars)) {
        bar->m_more->setText(tr("%1 more").arg(bars.size() - 1));
        bar->m_more->setVisible(bars.size() > 1);
        bar->setVisible(bar == *front);
    }
}

bool MessageBar::eventFilter(QObject *watched, QEvent *event)
{
    if (!m_hasMessage || watched != parentWidget() || event->spontaneous())
        return false;
    if (event->type() == QEvent::Show) {
        showOneBanner(window());
    } else if (event->type() == QEvent::Hide) {
        // Queued, because widgets are also hidden while they are destroyed.
        QMetaObject::invokeMethod(
            window(), [window = window()] { showOneBanner(window); }, Qt::QueuedConnection);
    }
    return false;
}

bool MessageBar::cancel()
{
    if (m_close->isHidden())
        return false;
    dismiss();
    Q_EMIT dismissed();
    return true;
}

QString MessageBar::text() const
{
    return m_text->accessibleName();
}

void MessageBar::setDismissable(bool dismissable)
{
    m_close->setVisible(dismissable);
}

void MessageBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[fillOf(m_kind)]);
    painter.fillRect(QRect(0, height() - 1, width(), 1), tokens[Token::Line]);
    const int side = scaled(16, this);
    // The layout item caches the height. Asking the label would lay out its text again and
    // schedule another paint, endlessly.
    const int textHeight = layout()->itemAt(0)->heightForWidth(m_text->width());
    // In line with the first line of the text.
    const int lineCenter = m_text->y() + (m_text->height() - textHeight) / 2
        + fontMetrics().height() / 2;
    paintIcon(&painter, QRect(scaled(12, this), lineCenter - side / 2 + 1, side, side),
              iconOf(m_kind), tokens[inkOf(m_kind)]);
}

void MessageBar::changeEvent(QEvent *event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        restyle();
}

// Applies the theme's colors to the headline and the text.
void MessageBar::restyle()
{
    const Tokens &tokens = Tokens::of(palette());
    const QColor ink = tokens[m_kind == Kind::Info ? Token::Text : inkOf(m_kind)];
    QString html = u"<span style=\"font-weight:600; color:%1\">%2</span>"_s.arg(
        ink.name(), m_lead.toHtmlEscaped());
    if (!m_rest.isEmpty()) {
        html += u" <span style=\"color:%1\">%2</span>"_s.arg(
            tokens[Token::Text].name(),
            m_rest.toHtmlEscaped().replace(QLatin1Char('\n'), u"<br>"_s));
    }
    m_text->setText(html);
}

} // namespace millrace::ui

#include "moc_message_bar.cpp"
