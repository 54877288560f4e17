// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/notice_area.h"

#include "engine/base/literals.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/message_bar.h"

#include <QAbstractButton>
#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr char keepsNoticesProperty[] = "keepsNotices";

// Returns a box with `html`, whose lower left corner is at that of `room`.
QWidget *createNoticeDetails(const QString &html, const QRect &room, QWidget &window)
{
    auto *box = new QScrollArea(&window);
    box->setObjectName(u"noticeDetails"_s);
    box->setFrameShape(QFrame::Box);
    box->setFocusPolicy(Qt::NoFocus);
    box->setBackgroundRole(QPalette::Base);
    box->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    box->setWidgetResizable(true);

    auto *text = new QLabel(box);
    text->setTextFormat(Qt::RichText);
    text->setText(html);
    text->setMargin(scaled(10, box));
    text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    text->setFocusPolicy(Qt::NoFocus);
    box->ensurePolished(); // The style decides the font and the frame.
    const int frame = 2 * box->frameWidth();
    // The area first lays the text out beside its scroll bar, and keeps the bar if the text wraps.
    const int scrollBar = box->verticalScrollBar()->sizeHint().width();
    const int width = std::min(text->sizeHint().width() + frame + scrollBar, room.width());
    text->setWordWrap(true);
    box->setWidget(text);

    const int height = std::min(text->heightForWidth(width - frame - scrollBar) + frame,
                                room.height());
    box->setGeometry(room.left(), room.bottom() + 1 - height, width, height);
    box->show();
    return box;
}

bool choosesMenuEntry(const QMenu &menu, const QEvent &event)
{
    const int key = event.type() == QEvent::KeyPress ? static_cast<const QKeyEvent &>(event).key()
                                                     : 0;
    return (event.type() == QEvent::MouseButtonRelease || key == Qt::Key_Return
            || key == Qt::Key_Enter)
        && menu.activeAction() && !menu.activeAction()->menu();
}

} // namespace

NoticeArea::NoticeArea(QWidget &window) : QObject(&window), m_window(window)
{
    qApp->installEventFilter(this);
}

NoticeArea &NoticeArea::of(QWidget &widget)
{
    QWidget &window = *widget.window();
    auto *area = window.findChild<NoticeArea *>(QString(), Qt::FindDirectChildrenOnly);
    return area ? *area : *new NoticeArea(window);
}

void NoticeArea::ignoreCommand(QAction &action)
{
    action.setProperty(keepsNoticesProperty, true);
}

QWidget *NoticeArea::createBanners()
{
    m_banners = new QWidget;
    auto *layout = new QVBoxLayout(m_banners);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    return m_banners;
}

QWidget *NoticeArea::createLine(QWidget *idleText)
{
    m_idleText = idleText;
    m_line = new QWidget;
    // No text may move its neighbors or widen the window.
    m_line->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *layout = new QHBoxLayout(m_line);
    layout->setContentsMargins({});
    layout->addWidget(idleText);
    return m_line;
}

// Returns those that have a message and a visible owner, oldest first.
QList<MessageBar *> NoticeArea::bars() const
{
    QList<MessageBar *> all = m_window.findChildren<MessageBar *>();
    all.removeIf([this](const MessageBar *bar) {
        return !bar->m_hasMessage || bar->m_role == MessageBar::Role::Content || !bar->m_owner
            || !bar->m_owner->isVisible() || bar->m_owner->window() != &m_window;
    });
    std::ranges::sort(all, {}, &MessageBar::m_appeared);
    return all;
}

MessageBar *NoticeArea::front() const
{
    QList<MessageBar *> shown = bars();
    shown.removeIf([](const MessageBar *bar) { return !bar->m_area; });
    std::ranges::stable_sort(shown, {}, [](const MessageBar *bar) {
        return std::pair(bar->m_purpose == MessageBar::Purpose::Question, bar->m_isLine);
    });
    return shown.isEmpty() ? nullptr : shown.last();
}

void NoticeArea::add(MessageBar &bar)
{
    if (bar.m_owner->isVisible() && bar.m_purpose == MessageBar::Purpose::Result) {
        for (MessageBar *other : bars()) {
            if (other != &bar && other->m_purpose == bar.m_purpose && other->m_isSeen)
                other->dismiss();
        }
    }
    if (m_detailsOf == &bar)
        closeDetails();
    arrange();
}

void NoticeArea::endResults()
{
    for (MessageBar *bar : bars()) {
        if (bar->m_isSeen)
            bar->endResult();
    }
}

void NoticeArea::postpone(MessageBar &bar)
{
    bar.m_appeared = bars().first()->m_appeared - std::chrono::nanoseconds(1);
    arrange();
}

void NoticeArea::arrange()
{
    const QList<MessageBar *> all = bars();
    m_hasBars = !all.isEmpty();
    QList<MessageBar *> notices;
    for (MessageBar *bar : all) {
        if (m_line && !bar->isBanner())
            notices << bar;
        else
            place(*bar, m_banners ? *m_banners : m_window);
    }

    // What follows a failure without a further action of the user must not hide it.
    std::ranges::stable_sort(
        notices, {}, [](const MessageBar *bar) { return bar->isFailure() && !bar->m_isSeen; });
    MessageBar *shown = notices.isEmpty() ? nullptr : notices.takeLast();
    for (MessageBar *bar : std::as_const(notices))
        release(*bar);
    if (m_idleText)
        m_idleText->setHidden(shown);
    if (shown) {
        shown->setOthers(int(notices.size()));
        place(*shown, *m_line);
        m_line->layout()->activate();
        // A warning opens only if the line cannot show all of it.
        if (std::exchange(shown->m_opensDetails, false) && m_detailsOf != shown
            && (shown->isFailure() || shown->isCut()))
            toggleDetails(*shown);
    }
}

void NoticeArea::place(MessageBar &bar, QWidget &parent)
{
    if (bar.m_area != this || bar.parentWidget() != &parent) {
        release(bar);
        if (!isPartOfNotice(m_window.focusWidget()))
            m_focusBefore = m_window.focusWidget();
        bar.setParent(&parent);
        bar.m_area = this;
        bar.setLine(&parent == m_line);
        if (auto *layout = qobject_cast<QBoxLayout *>(parent.layout()))
            layout->addWidget(&bar);
    }
    bar.setVisible(true);
}

void NoticeArea::release(MessageBar &bar)
{
    if (bar.m_area != this)
        return;
    returnFocus(bar);
    if (m_detailsOf == &bar)
        closeDetails();
    bar.m_area = nullptr;
    bar.hide();
    if (QLayout *layout = bar.parentWidget()->layout())
        layout->removeWidget(&bar);
    if (bar.m_owner)
        bar.setParent(bar.m_owner);
}

// Qt would give the focus to whichever widget was created next.
void NoticeArea::returnFocus(const MessageBar &bar)
{
    if (!bar.isAncestorOf(m_window.focusWidget()) || !bar.m_owner || !bar.m_owner->isVisible())
        return;
    const bool canReturn = m_focusBefore && m_focusBefore->isVisible()
        && m_focusBefore->isEnabled();
    if (QWidget *target = canReturn ? m_focusBefore.get() : focusTarget(bar.m_owner))
        target->setFocus(Qt::OtherFocusReason);
}

void NoticeArea::toggleDetails(MessageBar &bar)
{
    const bool wasOpen = m_detailsOf == &bar;
    closeDetails();
    if (wasOpen)
        return;
    const QPoint corner = m_line->mapTo(&m_window, QPoint());
    const int gap = scaled(4, m_line);
    const int height = m_window.height() / 2;
    const QRect room(corner.x(), corner.y() - gap - height,
                     std::min(scaled(640, m_line), m_window.width() - corner.x() - gap), height);
    m_details = createNoticeDetails(bar.html(), room, m_window);
    m_details->findChild<QLabel *>()->setAccessibleName(bar.text());
    m_detailsOf = &bar;
}

void NoticeArea::closeDetails()
{
    m_detailsOf = nullptr;
    if (QWidget *details = std::exchange(m_details, nullptr)) {
        details->hide();
        details->deleteLater();
    }
}

bool NoticeArea::isPartOfNotice(const QWidget *widget) const
{
    for (; widget; widget = widget->parentWidget()) {
        const auto *bar = qobject_cast<const MessageBar *>(widget);
        if (widget == m_details || (bar && bar->m_area))
            return true;
    }
    return false;
}

// The other buttons of the status bar, such as Problems, show what a notice is about.
bool NoticeArea::isCommand(QObject *receiver, const QEvent &event) const
{
    if (event.type() == QEvent::Shortcut)
        return !receiver->property(keepsNoticesProperty).toBool();
    if (const auto *menu = qobject_cast<QMenu *>(receiver))
        return choosesMenuEntry(*menu, event);
    if (event.type() != QEvent::MouseButtonRelease && event.type() != QEvent::KeyRelease)
        return false;

    const auto *button = qobject_cast<QAbstractButton *>(receiver);
    const bool isInStatusBar = button && m_line && m_line->parentWidget()->isAncestorOf(button);
    return button && button->isDown() && !button->isCheckable() && !isInStatusBar
        && button->window() == &m_window && !isPartOfNotice(button);
}

// Results end before the command runs, so that its own result stays.
bool NoticeArea::eventFilter(QObject *watched, QEvent *event)
{
    if (!m_hasBars)
        return false;

    QWidget *widget = watched->isWidgetType() ? static_cast<QWidget *>(watched) : nullptr;
    const QEvent::Type type = event->type();
    const bool isKey = type == QEvent::KeyPress
        && !isModifierKey(static_cast<QKeyEvent *>(event)->key());
    const bool isInput = type == QEvent::Shortcut
        || (widget && (isKey || type == QEvent::MouseButtonPress));
    if (isInput) {
        for (MessageBar *bar : bars())
            bar->m_isSeen = true;
        if (!isPartOfNotice(widget))
            closeDetails();
    }

    if (isCommand(watched, *event)) {
        for (MessageBar *bar : bars())
            bar->m_hasCommandFollowed = true;
        endResults();
    }

    if (type == QEvent::FocusIn && widget && widget->window() == &m_window
        && !isPartOfNotice(widget))
        m_focusBefore = widget;
    if (type == QEvent::Resize && widget == &m_window)
        closeDetails();
    return false;
}

} // namespace millrace::ui

#include "moc_notice_area.cpp"
