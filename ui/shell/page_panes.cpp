// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_panes.h"

#include "engine/base/literals.h"
#include "ui/common/core/isolation.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/notice_area.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/channel/outline_rows.h"
#include "ui/messages/messages_page.h"

#include <QApplication>
#include <QCloseEvent>
#include <QSplitter>
#include <QStatusBar>
#include <QTabBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace millrace::ui {

PagePanes::PagePanes(const PageContext &context, QWidget *parent)
    : QWidget(parent), m_context(context), m_splitter(new QSplitter(Qt::Horizontal, this))
{
    m_splitter->setObjectName(u"pageSides"_s);
    m_splitter->setChildrenCollapsible(false);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_splitter);
    m_active = m_lastSide = makeSide();
    connect(qApp, &QApplication::focusChanged, this,
            [this](QWidget *, QWidget *now) { focusMoved(now); });
}

PagePanes::~PagePanes()
{
    qApp->disconnect(this);
    // Destroy detached windows now, while the objects that their pages use still exist.
    for (PagePane *pane : std::as_const(m_windows)) {
        pane->disconnect(this);
        pane->window()->removeEventFilter(this);
        delete pane->window();
    }
    for (PagePane *pane : std::as_const(m_sides)) {
        pane->disconnect(this);
        delete pane;
    }
}

QList<PagePane *> PagePanes::panes() const
{
    return m_sides + m_windows;
}

QList<Page *> PagePanes::pages() const
{
    QList<Page *> all;
    for (const PagePane *pane : panes())
        all << pane->pages();
    return all;
}

PagePane *PagePanes::paneOf(const Page *page) const
{
    const QList<PagePane *> all = panes();
    const auto found = std::find_if(
        all.begin(), all.end(), [page](const PagePane *pane) { return pane->isAncestorOf(page); });
    return found == all.end() ? nullptr : *found;
}

PagePane *PagePanes::otherSide(const PagePane *pane) const
{
    return m_sides.size() < 2     ? nullptr
        : m_sides.first() == pane ? m_sides.last()
                                  : m_sides.first();
}

PagePane *PagePanes::makePane(QWidget *parent)
{
    auto *pane = new PagePane(m_context, parent);
    pane->setOutlineWanted(m_isOutlineWanted);
    connect(pane, &PagePane::navigationRequested, this, &PagePanes::navigationRequested);
    connect(pane, &PagePane::splitRequested, this, &PagePanes::splitRequested);
    connect(pane, &PagePane::channelListRequested, this, &PagePanes::channelListRequested);
    connect(pane, &PagePane::closeRequested, this, &PagePanes::closeRequested);
    connect(pane, &PagePane::menuRequested, this, &PagePanes::menuRequested);
    connect(pane, &PagePane::dropped, this, &PagePanes::drop);
    connect(pane, &PagePane::currentChanged, this, [this, pane] {
        if (m_windows.contains(pane) && pane->current()) {
            const QString title = isInIsolatedWindow(*pane) ? tr("%1 – Isolated – Millrace")
                                                            : tr("%1 – Millrace");
            pane->window()->setWindowTitle(title.arg(pane->current()->title()));
        }
        if (pane == m_active)
            Q_EMIT currentChanged();
    });
    connect(pane, &PagePane::pressed, this, [this, pane] {
        activate(pane);
        Q_EMIT entered();
    });
    return pane;
}

PagePane *PagePanes::makeSide()
{
    PagePane *pane = makePane(m_splitter);
    m_splitter->addWidget(pane);
    m_sides << pane;
    if (m_sides.size() == 2) {
        m_splitter->setSizes({width() / 2, width() / 2});
        placeCornerWidgets();
        Q_EMIT splitChanged();
    }
    return pane;
}

PagePane *PagePanes::makeWindow(const QByteArray &geometry)
{
    auto *window = new TabOrdered<QWidget>;
    window->setObjectName(u"pageWindow"_s);
    window->setFont(font());
    window->setAcceptDrops(true); // For FileDrops.
    // It has no parent from which to inherit these.
    setEngineHost(*window, engineHost(*this));
    if (isInIsolatedWindow(*this))
        markAsIsolated(*window);

    auto *layout = new QVBoxLayout(window);
    layout->setContentsMargins(0, 0, 0, 0);
    PagePane *pane = makePane(window);
    layout->setSpacing(0);
    layout->addWidget(pane, 1);
    NoticeArea &notices = NoticeArea::of(*window);
    layout->addWidget(notices.createBanners());
    auto *status = new QStatusBar(window);
    status->setSizeGripEnabled(false);
    status->setFixedHeight(scaled(26, window));
    status->addWidget(notices.createLine(new QWidget), 1);
    layout->addWidget(status);
    m_windows << pane;
    if (!window->restoreGeometry(geometry))
        window->resize(scaled(960, this), scaled(680, this));
    window->installEventFilter(this);
    Q_EMIT windowCreated(window);
    return pane;
}

PagePane *PagePanes::makePane(const State &state)
{
    if (state.where == State::Where::Window)
        return makeWindow(state.geometry);
    return m_sides.size() == 1 && m_sides.first()->pages().isEmpty() ? m_sides.first()
        : m_sides.size() < 2                                         ? makeSide()
                                                                     : m_sides.last();
}

void PagePanes::removeIfEmpty(PagePane *pane)
{
    const bool isWindow = m_windows.contains(pane);
    if (!pane->pages().isEmpty() || (!isWindow && m_sides.size() == 1))
        return;

    pane->disconnect(this);
    m_windows.removeAll(pane);
    m_sides.removeAll(pane);
    if (m_lastSide == pane)
        m_lastSide = m_sides.first();
    if (isWindow) {
        pane->window()->removeEventFilter(this);
        pane->window()->hide();
        pane->window()->deleteLater();
    } else {
        placeCornerWidgets();
        pane->hide();
        pane->deleteLater();
        Q_EMIT splitChanged();
    }

    if (m_active == pane)
        activate(m_lastSide);
}

void PagePanes::activate(PagePane *pane)
{
    if (pane == m_active)
        return;
    m_active = pane;
    if (m_sides.contains(pane))
        m_lastSide = pane;
    for (PagePane *side : std::as_const(m_sides))
        side->setInactive(isSplit() && side != m_lastSide);
    Q_EMIT currentChanged();
}

void PagePanes::focusMoved(QWidget *now)
{
    // The corners are in the panes, but belong to the window.
    if (!now
        || (m_leftCorner && (m_leftCorner->isAncestorOf(now) || m_rightCorner->isAncestorOf(now))))
        return;
    for (PagePane *pane : panes()) {
        if (pane->isAncestorOf(now)) {
            activate(pane);
            Q_EMIT entered();
            return;
        }
    }
    // With the focus in the main window, commands must not apply to a detached page.
    if (now->window() == window() && m_windows.contains(m_active))
        activate(m_lastSide);
}

void PagePanes::bringToFront(Page *page)
{
    PagePane *pane = paneOf(page);
    if (m_windows.contains(pane)) {
        pane->window()->show();
        pane->window()->raise();
        pane->window()->activateWindow();
    }
    activate(pane);
    pane->setCurrent(page);
}

void PagePanes::add(Page *page, PagePane *pane)
{
    for (PagePane *other : QList{m_active} + panes()) {
        if (!pane && other->isHomeOf(page->location()))
            pane = other;
    }
    (pane ? pane : m_lastSide)->add(page);
}

void PagePanes::remove(Page *page)
{
    PagePane *pane = paneOf(page);
    pane->take(page);
    removeIfEmpty(pane);
}

void PagePanes::move(Page *page, PagePane *to)
{
    PagePane *from = paneOf(page);
    if (from == to)
        return;
    from->take(page);
    to->add(page);
    bringToFront(page);
    removeIfEmpty(from);
    for (PagePane *side : std::as_const(m_sides))
        side->setInactive(isSplit() && side != m_lastSide);
    page->setFocus(Qt::OtherFocusReason);
}

// The page in front moves last, so that it is in front again.
void PagePanes::moveTab(Page *page, PagePane *to)
{
    const QList<Page *> pages = paneOf(page)->pagesInTabOf(page);
    for (auto each = pages.crbegin(); each != pages.crend(); ++each)
        move(*each, to);
}

void PagePanes::setOutlineWanted(bool isWanted)
{
    m_isOutlineWanted = isWanted;
    for (PagePane *pane : panes())
        pane->setOutlineWanted(isWanted);
}

void PagePanes::setCornerWidgets(QWidget *left, QWidget *right)
{
    m_leftCorner = left;
    m_rightCorner = right;
    placeCornerWidgets();
}

void PagePanes::placeCornerWidgets()
{
    if (m_leftCorner && m_leftCorner->parentWidget() != m_sides.first())
        m_sides.first()->addCornerWidget(m_leftCorner, Qt::LeftEdge);
    if (m_rightCorner && m_rightCorner->parentWidget() != m_sides.last())
        m_sides.last()->addCornerWidget(m_rightCorner, Qt::RightEdge);
}

bool PagePanes::isInWindow(const Page *page) const
{
    return m_windows.contains(paneOf(page));
}

bool PagePanes::canMoveToOtherSide(const Page *page) const
{
    const PagePane *pane = paneOf(page);
    return m_sides.contains(pane) && (isSplit() || pane->pages().size() > 1);
}

void PagePanes::moveToOtherSide(Page *page)
{
    if (!canMoveToOtherSide(page))
        return;
    PagePane *other = otherSide(paneOf(page));
    move(page, other ? other : makeSide());
}

void PagePanes::moveToWindow(Page *page, const QRect &geometry)
{
    if (isInWindow(page) && paneOf(page)->frontPages().size() == 1)
        return;
    PagePane *pane = makeWindow({});
    if (!geometry.isNull())
        pane->window()->setGeometry(geometry);
    pane->window()->show();
    moveTab(page, pane);
    pane->window()->setWindowTitle(tr("%1 – Millrace").arg(page->title()));
}

void PagePanes::moveBack(Page *page)
{
    if (isInWindow(page)) {
        moveTab(page, m_lastSide);
        window()->activateWindow();
    }
}

void PagePanes::join()
{
    if (!isSplit())
        return;
    Page *front = m_lastSide->current();
    PagePane *right = m_sides.last();
    for (Page *page : right->frontPages())
        moveTab(page, m_sides.first());
    if (front)
        bringToFront(front);
}

void PagePanes::drop(Page *page, const QPoint &globalPosition)
{
    PagePane *from = paneOf(page);
    for (PagePane *pane : panes()) {
        if (!pane->isVisible() || !pane->rect().contains(pane->mapFromGlobal(globalPosition)))
            continue;
        // Dropping a tab on the right third of its own pane splits the pane.
        const bool isRight = pane->mapFromGlobal(globalPosition).x() > pane->width() * 2 / 3;
        if (pane != from)
            moveTab(page, pane);
        else if (!isSplit() && m_sides.contains(pane) && isRight && pane->frontPages().size() > 1)
            moveTab(page, makeSide());
        return;
    }
    if (!window()->geometry().contains(globalPosition))
        moveToWindow(page,
                     QRect(globalPosition - QPoint(scaled(80, this), scaled(16, this)),
                           QSize(scaled(960, this), scaled(680, this))));
}

bool PagePanes::eventFilter(QObject *watched, QEvent *event)
{
    // Closing a detached window returns its pages to the main window.
    if (event->type() == QEvent::Close && window()->isVisible()) {
        const QList<PagePane *> windows = m_windows;
        for (PagePane *pane : windows) {
            if (pane->window() != watched)
                continue;
            for (Page *page : pane->frontPages())
                moveTab(page, m_lastSide);
        }
    }
    return QWidget::eventFilter(watched, event);
}

void PagePanes::hideWindows()
{
    for (PagePane *pane : std::as_const(m_windows))
        pane->window()->hide();
}

std::vector<PagePanes::State> PagePanes::state() const
{
    std::vector<State> all;
    for (const PagePane *pane : panes()) {
        const bool isWindow = m_windows.contains(pane);
        State state{isWindow ? State::Where::Window : State::Where::Side,
                    {},
                    0,
                    isWindow ? pane->window()->saveGeometry() : QByteArray()};
        for (const Page *page : pane->pages()) {
            if (page == pane->current())
                state.current = int(state.locations.size());
            else if (!isChannelSection(page->location()))
                continue;
            state.locations << withoutMessageFilter(page->location()).toString();
        }
        all.push_back(std::move(state));
    }
    return all;
}

} // namespace millrace::ui

#include "moc_page_panes.cpp"
