// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/message_bar.h"

#include "engine/base/literals.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/focus_target.h"
#include "ui/widgets/link_button.h"

#include <QAccessible>
#include <QApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QMainWindow>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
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
constexpr double barPadding = 6;
constexpr double barSpacing = 8;
constexpr double barRowHeight = 28;

bool isInScrollingForm(const QWidget *widget)
{
    for (; widget; widget = widget->parentWidget()) {
        const auto *area = qobject_cast<const QScrollArea *>(widget);
        if (area && area->verticalScrollBar()->maximum() > 0)
            return true;
    }
    return false;
}

// Returns the lower edge at which `notice` leaves the links at the bottom of `area` free. It does
// not rise above a form's push button, since it would then hide the warnings about pressing it.
int edgeAboveLinks(const QWidget &notice, const QRect &area)
{
    const QWidget &host = *notice.parentWidget();
    int edge = area.bottom();
    for (const QAbstractButton *button : host.findChildren<QAbstractButton *>()) {
        if (!button->isVisible() || notice.isAncestorOf(button) || isInScrollingForm(button))
            continue;
        const QRect place(button->mapTo(&host, QPoint()), button->size());
        if (!place.intersects(area) || place.top() < host.height() - scaled(72, &host))
            continue;
        if (qobject_cast<const QPushButton *>(button))
            return area.bottom();
        edge = std::min(edge, place.top() - scaled(barPadding, &host));
    }
    return edge;
}

} // namespace

struct MessageBar::Arrangement
{
    QRect text;
    QList<QRect> buttons;
    bool hasButtonsBelow = false;
    int height = 0;
};

MessageBar::MessageBar(QWidget *owner)
    : QFrame(owner), m_owner(owner), m_text(new QLabel(this)), m_close(new QToolButton(this)),
      m_more(new QToolButton(this))
{
    setAccessibleName(tr("Notice"));
    m_text->setObjectName(u"messageBarText"_s);
    m_text->setTextFormat(Qt::RichText);
    m_text->setWordWrap(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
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
        showOneNotice(window());
    });

    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    hide();
    if (!owner)
        return;

    connect(owner, &QObject::destroyed, this, [this] {
        if (!std::exchange(m_isFloating, false))
            return;
        m_hasMessage = false;
        hide();
        deleteLater();
        QMetaObject::invokeMethod(
            window(), [window = window()] { showOneNotice(window); }, Qt::QueuedConnection);
    });
}

MessageBar *MessageBar::noticeOf(const QWidget &window)
{
    for (MessageBar *bar : window.findChildren<MessageBar *>()) {
        if (bar->m_isFloating && bar->window() == &window)
            return bar;
    }
    return nullptr;
}

void MessageBar::show(Kind kind, const QString &lead, const QString &text, std::vector<Link> links)
{
    // The same link of another question, such as the next Discard, is a new one.
    if (lead != m_lead) {
        m_clearance = 0;
        m_placedLinks.clear();
    }
    m_kind = kind;
    m_lead = lead;
    m_rest = text;
    m_text->setAccessibleName(lead + QLatin1Char(' ') + text);
    returnFocus();
    setFocusProxy(nullptr);
    for (QAbstractButton *link : std::exchange(m_links, {})) {
        link->hide();
        link->deleteLater();
    }

    for (Link &link : links) {
        auto *button = new LinkButton(link.text, this);
        connect(button, &LinkButton::clicked, this, std::move(link.action));
        button->show();
        m_links << button;
    }
    if (!m_links.isEmpty()) {
        setTabOrder(m_links.last(), m_more);
        setTabOrder(m_more, m_close);
    }

    setFocusProxy(m_links.value(0, m_close));
    restyle();
    update(); // The frame's color depends on the kind.

    // A bar that describes a state is renewed whenever a count changes, which is no news.
    if (!std::exchange(m_hasMessage, true) || !m_close->isHidden()) {
        m_appeared = std::chrono::steady_clock::now();
        m_isPostponed = false;
    }

    if (m_role == Role::Content) {
        QFrame::show();
    } else if (m_owner) {
        m_owner->installEventFilter(this);
        showOneNotice(window());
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
    returnFocus();
    stopFloating();
    if (std::exchange(m_hasMessage, false) && m_role != Role::Content)
        showOneNotice(window());
}

void MessageBar::showOneNotice(QWidget *window)
{
    QList<MessageBar *> bars = window->findChildren<MessageBar *>();
    bars.removeIf([window](const MessageBar *bar) {
        return !bar->m_hasMessage || bar->m_role == Role::Content || bar->window() != window
            || !bar->m_owner || !bar->m_owner->isVisible();
    });
    if (bars.isEmpty())
        return;

    const bool isUrgent = std::ranges::any_of(bars, [](const MessageBar *bar) {
        return bar->m_role == Role::Urgent && !bar->m_isPostponed;
    });

    const MessageBar *shown = noticeOf(*window);
    const bool isBeingAnswered = shown && shown->isAncestorOf(window->focusWidget());

    // Postponed bars return in the order in which they were postponed.
    const auto rank = [isUrgent, isBeingAnswered](const MessageBar *bar) {
        const bool isQuestion = bar->m_kind == Kind::Warning && !bar->m_links.isEmpty();
        const bool canWait = (bar->m_kind != Kind::Error && (!isQuestion || isBeingAnswered))
            || bar->m_close->isHidden();
        const bool yields = isUrgent && bar->m_role != Role::Urgent && canWait;
        const auto time = bar->m_appeared.time_since_epoch();
        return std::tuple(!bar->m_isPostponed, !yields, bar->m_isPostponed ? -time : time);
    };

    MessageBar *front = *std::ranges::max_element(bars, {}, rank);
    for (MessageBar *bar : std::as_const(bars)) {
        if (bar != front) {
            bar->returnFocus();
            bar->stopFloating();
        }
    }
    front->m_more->setText(tr("%1 more").arg(bars.size() - 1));
    front->m_more->setVisible(bars.size() > 1);
    front->startFloating();
}

void MessageBar::startFloating()
{
    if (!m_isFloating) {
        const auto *main = qobject_cast<QMainWindow *>(window());
        setParent(main ? main->centralWidget() : window());
        m_isFloating = true;
        m_focusBefore = window()->focusWidget();
        qApp->installEventFilter(this);
    }
    placeInCorner();
    raise();
    QFrame::show();
}

// The bar returns to its owner, so that it follows a page into another window.
void MessageBar::stopFloating()
{
    hide();
    if (!std::exchange(m_isFloating, false))
        return;
    qApp->removeEventFilter(this);
    m_clearance = 0;
    m_placedLinks.clear();
    setParent(m_owner);
}

// Qt would give the focus to whichever widget was created next.
void MessageBar::returnFocus()
{
    if (!m_isFloating || !isAncestorOf(window()->focusWidget()))
        return;
    const bool canReturn = m_focusBefore && m_focusBefore->isVisible()
        && m_focusBefore->isEnabled();
    if (QWidget *target = canReturn ? m_focusBefore.get() : focusTarget(m_owner))
        target->setFocus(Qt::OtherFocusReason);
}

bool MessageBar::eventFilter(QObject *watched, QEvent *event)
{
    if (m_isFloating && watched->isWidgetType())
        followWindow(static_cast<QWidget *>(watched), *event);
    if (!m_hasMessage || watched != m_owner || event->spontaneous())
        return false;

    if (event->type() == QEvent::Show) {
        if (m_kind == Kind::Good && m_links.isEmpty()) // It may not have been seen yet.
            m_appeared = std::chrono::steady_clock::now();
        showOneNotice(window());
    } else if (event->type() == QEvent::Hide) {
        stopFloating();
        // Queued, because widgets are also hidden while they are destroyed.
        QMetaObject::invokeMethod(
            window(), [window = window()] { showOneNotice(window); }, Qt::QueuedConnection);
    }
    return false;
}

void MessageBar::followWindow(QWidget *widget, const QEvent &event)
{
    const auto isElsewhere = [&] {
        return widget->window() == window() && !isAncestorOf(widget) && !widget->isAncestorOf(this);
    };
    // The result of a long job may arrive while the user is clicking.
    constexpr std::chrono::seconds readingTime{3};
    const bool isReadSuccess = m_kind == Kind::Good && m_links.isEmpty()
        && std::chrono::steady_clock::now() - m_appeared > readingTime;

    // The page or button has its final place only after the next layout.
    const bool hasAppeared = event.type() == QEvent::ShowToParent && widget->isVisible()
        && isElsewhere();
    if (hasAppeared && widget->mapTo(window(), widget->rect().bottomLeft()).y() > y()) {
        const auto place = [this] {
            if (m_isFloating)
                placeInCorner();
        };
        QMetaObject::invokeMethod(this, place, Qt::QueuedConnection);
    }

    if (event.type() == QEvent::Resize && widget == parentWidget())
        placeInCorner();
    else if (event.type() == QEvent::FocusIn && isElsewhere())
        m_focusBefore = widget;
    else if (event.type() == QEvent::MouseButtonPress && isReadSuccess && isElsewhere())
        cancel();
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
    if (m_hasMessage)
        restyle();
}

void MessageBar::focusCloseButton()
{
    m_close->setFocus(Qt::OtherFocusReason);
}

QList<QAbstractButton *> MessageBar::buttons() const
{
    QList<QAbstractButton *> all = m_links;
    if (!m_more->isHidden())
        all << m_more;
    return all;
}

QSize MessageBar::sizeHint() const
{
    constexpr double maxWidth = 640;
    const int spacing = scaled(barSpacing, this);
    const int frame = scaled(iconColumn, this) + 2 * spacing
        + (m_close->isHidden() ? 0 : scaled(barRowHeight, this));
    int buttonsWidth = 0;
    for (const QAbstractButton *button : buttons())
        buttonsWidth += spacing + button->sizeHint().width();

    int width = std::min(frame + m_unwrappedWidth + buttonsWidth, scaled(maxWidth, this));
    if (arrangement(width).hasButtonsBelow)
        width = std::min(width, frame + std::max(m_unwrappedWidth, buttonsWidth));
    return {width, heightForWidth(width)};
}

QSize MessageBar::minimumSizeHint() const
{
    return {0, scaled(barRowHeight, this)};
}

int MessageBar::heightForWidth(int width) const
{
    return arrangement(width).height;
}

// The buttons are beside the text if that leaves it a readable width, and otherwise in rows below.
MessageBar::Arrangement MessageBar::arrangement(int width) const
{
    constexpr double readableWidth = 400;
    const int padding = scaled(barPadding, this);
    const int spacing = scaled(barSpacing, this);
    const int rowHeight = scaled(barRowHeight, this);
    const int left = scaled(iconColumn, this);
    const int right = width - spacing - (m_close->isHidden() ? 0 : rowHeight);

    int buttonsWidth = 0;
    for (const QAbstractButton *button : buttons())
        buttonsWidth += spacing + button->sizeHint().width();
    Arrangement parts;
    parts.hasButtonsBelow = right - left - buttonsWidth
        < std::min(m_unwrappedWidth, scaled(readableWidth, this));

    const int textWidth = std::max(1, right - left - (parts.hasButtonsBelow ? 0 : buttonsWidth));
    const int textTop = padding + (rowHeight - fontMetrics().height()) / 2;
    parts.text = QRect(left, textTop, textWidth, m_text->heightForWidth(textWidth));
    parts.height = parts.text.height() + 2 * textTop;

    const int rowStart = left - spacing / 2; // A link has a margin around its text.
    QPoint next = parts.hasButtonsBelow ? QPoint(rowStart, parts.text.bottom() + 1)
                                        : QPoint(right - buttonsWidth + spacing, padding);
    for (const QAbstractButton *button : buttons()) {
        const QSize size = button->sizeHint().boundedTo({width - rowStart, rowHeight});
        if (next.x() > rowStart && next.x() + size.width() > right)
            next = {rowStart, next.y() + rowHeight};
        parts.buttons << QRect(next + QPoint(0, (rowHeight - size.height()) / 2), size);
        parts.height = std::max(parts.height, next.y() + rowHeight + padding);
        next.rx() += size.width() + spacing;
    }
    return parts;
}

void MessageBar::placeParts()
{
    const Arrangement parts = arrangement(width());
    const int excess = m_isFloating ? std::max(0, parts.height + m_clearance - height()) : 0;
    if (excess > 0 && !m_scroller) {
        m_scroller = new QScrollArea(this);
        m_scroller->setFrameShape(QFrame::NoFrame);
        m_scroller->setAccessibleName(accessibleName());
        m_scroller->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        m_scroller->setWidgetResizable(true);
        m_scroller->setWidget(m_text);
        m_scroller->viewport()->setAutoFillBackground(false);
        m_text->setAutoFillBackground(false);
        m_scroller->show();
    }
    if (m_scroller) {
        m_scroller->setVerticalScrollBarPolicy(excess > 0 ? Qt::ScrollBarAlwaysOn
                                                          : Qt::ScrollBarAlwaysOff);
        m_scroller->setGeometry(parts.text.adjusted(0, 0, 0, -excess));
    } else {
        m_text->setGeometry(parts.text);
    }

    const QList<QAbstractButton *> all = buttons();
    for (qsizetype at = 0; at < all.size(); ++at)
        all[at]->setGeometry(parts.buttons[at].translated(0, parts.hasButtonsBelow ? -excess : 0));
    const int side = scaled(barRowHeight, this);
    const int padding = scaled(barPadding, this);
    m_close->setGeometry(width() - padding - side, padding, side, side);
}

// A click that was meant for what was there before, such as Skip, must not hit a new link, such as
// Deploy anyway. The notice therefore grows until the pointer is on an empty part of it.
void MessageBar::placeInCorner()
{
    const int margin = scaled(12, this);
    const QRect area = parentWidget()->rect().adjusted(margin, margin, -margin, -margin);
    const int width = std::min(sizeHint().width(), area.width());
    // A long report scrolls, but a question must be read before it is answered.
    constexpr int reportLines = 5;
    const Arrangement parts = arrangement(width);
    const bool isQuestion = m_kind == Kind::Warning && !m_links.isEmpty();
    const int scrolled = isQuestion
        ? 0
        : std::max(0, parts.text.height() - reportLines * (fontMetrics().lineSpacing() + 1));
    const int height = std::min(parts.height - scrolled, area.height() / 2);

    const QPoint pointer = parentWidget()->mapFromGlobal(QCursor::pos());
    const auto pointedLink = [&] {
        for (const auto &[text, place] : std::as_const(m_placedLinks)) {
            if (place.contains(pointer))
                return text;
        }
        return QString();
    };

    const int bottom = edgeAboveLinks(*this, area.adjusted(area.width() - width, 0, 0, 0));
    const QString pointedBefore = pointedLink();
    for (;; m_clearance += margin) {
        QRect place(0, 0, width, height + m_clearance);
        place.moveBottomRight({area.right(), bottom});
        setGeometry(place);
        placeParts();

        m_placedLinks.clear();
        for (const QAbstractButton *link : std::as_const(m_links))
            m_placedLinks.append({link->text(), link->geometry().translated(pos())});
        if (!m_close->isHidden())
            m_placedLinks.append({m_close->toolTip(), m_close->geometry().translated(pos())});
        if (const QString pointed = pointedLink(); pointed.isEmpty() || pointed == pointedBefore)
            return;
    }
}

void MessageBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    if (m_isFloating) {
        const bool isCalm = m_kind == Kind::Info || m_kind == Kind::Good;
        const int radius = scaled(4, this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(tokens[isCalm ? Token::Control : inkOf(m_kind)]);
        painter.setBrush(tokens[isCalm ? Token::Base : fillOf(m_kind)]);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    } else {
        painter.fillRect(rect(), tokens[fillOf(m_kind)]);
        painter.fillRect(QRect(0, height() - 1, width(), 1), tokens[Token::Line]);
    }

    const int side = scaled(16, this);
    const int top = scaled(barPadding, this) + (scaled(barRowHeight, this) - side) / 2;
    paintIcon(&painter, QRect(scaled(12, this), top, side, side), iconOf(m_kind),
              tokens[inkOf(m_kind)]);
}

void MessageBar::changeEvent(QEvent *event)
{
    QFrame::changeEvent(event);
    if (m_hasMessage
        && (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange))
        restyle();
}

void MessageBar::resizeEvent(QResizeEvent *)
{
    placeParts();
}

void MessageBar::keyPressEvent(QKeyEvent *event)
{
    if (!m_isFloating || !event->matches(QKeySequence::Cancel) || !cancel())
        QFrame::keyPressEvent(event);
}

// Applies the theme's colors to the headline and the text, and adapts the layout to them.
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

    m_text->setWordWrap(false);
    m_unwrappedWidth = m_text->sizeHint().width();
    m_text->setWordWrap(true);
    updateGeometry();
    if (m_isFloating)
        placeInCorner();
    else
        placeParts();
}

} // namespace millrace::ui

#include "moc_message_bar.cpp"
