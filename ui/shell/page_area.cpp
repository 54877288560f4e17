// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_area.h"

#include "engine/base/literals.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/popups.h"
#include "ui/shell/page_outline.h"
#include "ui/shell/page_pane.h"
#include "ui/shell/page_panes.h"

#include <QActionEvent>
#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QUndoGroup>
#include <QUndoStack>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace millrace::ui {

PageArea::PageArea(const std::vector<PageType> &types, const PageContext &context, QWidget *parent)
    : QWidget(parent), m_types(types), m_context(context), m_panes(new PagePanes(m_context, this)),
      m_undoGroup(new QUndoGroup(this))
{
    setObjectName(u"pages"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_panes);
    connect(m_panes, &PagePanes::currentChanged, this, &PageArea::currentPageChanged);
    connect(m_panes, &PagePanes::entered, this, &PageArea::entered);
    connect(m_panes, &PagePanes::closeRequested, this, [this](Page *page) { closeTabs({page}); });
    connect(m_panes, &PagePanes::navigationRequested, this, &PageArea::navigationRequested);
    connect(m_panes, &PagePanes::splitRequested, this, [this](const NavigationTarget &target) {
        const PagePane *from = m_panes->active();
        if (Page *page = open(target); page && m_panes->paneOf(page) == from)
            m_panes->moveToOtherSide(page);
    });
    connect(m_panes, &PagePanes::menuRequested, this, &PageArea::showMenu);
    connect(m_panes, &PagePanes::windowCreated, this,
            [this](QWidget *window) { m_context.registry.attachTo(window); });
}

PageArea::~PageArea()
{
    for (Page *page : pages()) {
        page->disconnect(this);
        page->removeEventFilter(this); // Its actions are removed after the panes are gone.
    }
    delete m_panes; // Pages use this object during destruction.
}

QList<Page *> PageArea::pages() const
{
    return m_panes->pages();
}

Page *PageArea::current() const
{
    return m_panes->current();
}

Page *PageArea::find(const NavigationTarget &location) const
{
    const QList<Page *> open = pages();
    const auto found = std::find_if(open.begin(), open.end(), [&location](const Page *page) {
        return page->location().isSamePage(location);
    });
    return found == open.end() ? nullptr : *found;
}

std::unique_ptr<Page> PageArea::makeUnopened(const NavigationTarget &location)
{
    const auto type = std::ranges::find(m_types, location.page, &PageType::id);
    return std::unique_ptr<Page>(type == m_types.end() ? nullptr
                                                       : type->make(location, m_context, this));
}

Page *PageArea::make(const NavigationTarget &location, PagePane *pane)
{
    Page *page = makeUnopened(location).release();
    if (page) {
        watch(page);
        m_panes->add(page, pane);
        Q_EMIT pageAdded(page);
    }
    return page;
}

Page *PageArea::open(const NavigationTarget &location)
{
    Page *page = find(location);
    if (!page)
        page = make(location, nullptr);
    if (!page)
        return nullptr;
    // Keep the page's previous position out of the history.
    const bool wasNavigating = std::exchange(m_isNavigating, true);
    m_panes->bringToFront(page);
    page->goTo(location);
    m_isNavigating = wasNavigating;
    m_panes->paneOf(page)->outline()->setLocation(page->location());
    takeFocus(page);
    if (!m_isNavigating)
        m_history.visit(page->location());
    Q_EMIT locationChanged();
    return page;
}

// Focuses the page unless it already contains the focus.
void PageArea::takeFocus(Page *page)
{
    if (const QWidget *focus = QApplication::focusWidget(); focus && page->isAncestorOf(focus))
        return;
    QWidget *main = page->focusProxy();
    if (QWidget *target = main && main->isVisibleTo(page) ? main : focusTarget(page))
        target->setFocus(Qt::OtherFocusReason);
}

void PageArea::watch(Page *page)
{
    page->installEventFilter(this);
    connect(page, &Page::navigationRequested, this, &PageArea::navigationRequested);
    connect(page, &Page::ongoingChanged, this,
            [this, page](const QString &text) { Q_EMIT ongoingChanged(page, text); });
    connect(page, &Page::moved, this, [this, page] {
        if (page != current() || m_isNavigating)
            return;
        m_history.visit(page->location());
        Q_EMIT locationChanged();
    });

    connect(page, &Page::saveRefused, this, [this, page] { showRefusedSave(page); });
    connect(page, &Page::discardRequested, this, [this, page] { askToDiscard(page->location()); });
    connect(page, &Page::subjectRemoved, this, [this, page] {
        m_history.forget(page->location());
        closeNow(page);
        m_context.documents.closeDeleted(); // The page holds its document until it is deleted.
    });

    connect(page, &Page::statusTextChanged, this, [this, page] {
        if (page == current())
            Q_EMIT currentTextChanged();
    });

    connect(page, &Page::titleChanged, this, [this, page] {
        if (page == m_closesWhenSaved && !page->isModified()) {
            closeNow(page);
            closeNext();
        } else {
            Q_EMIT currentTextChanged();
        }
    });

    if (QUndoStack *stack = page->undoStack()) {
        m_undoGroup->addStack(stack);
        // Editing after a failed save cancels the pending close.
        connect(stack, &QUndoStack::indexChanged, this, [this, page] {
            if (page == m_closesWhenSaved)
                m_closesWhenSaved.clear();
        });
    }
}

void PageArea::currentPageChanged()
{
    Page *page = current();
    if (page == m_current)
        return;
    m_current = page;
    if (page)
        m_panes->paneOf(page)->question()->dismiss();
    m_undoGroup->setActiveStack(page ? page->undoStack() : nullptr);
    if (page && !m_isNavigating)
        m_history.visit(page->location());
    Q_EMIT currentChanged();
    Q_EMIT locationChanged();
}

void PageArea::stepTab(int step)
{
    const QList<Page *> open = m_panes->active()->tabPages();
    if (open.isEmpty())
        return;
    qsizetype at = open.indexOf(current());
    if (at < 0 && step < 0)
        at = 0; // A place is before the first tab and after the last.
    Page *next = open[(at + step + open.size()) % open.size()];
    m_panes->bringToFront(next);
    takeFocus(next);
}

bool PageArea::hasOwnEdits(const Page *page, const QList<Page *> &among) const
{
    if (!page->isModified())
        return false;
    // Pages can share a document. No edits are lost while one of them remains open.
    return std::none_of(among.begin(), among.end(), [page](const Page *other) {
        return other != page && page->undoStack() && other->undoStack() == page->undoStack();
    });
}

QList<Page *> PageArea::modifiedPages() const
{
    QList<Page *> modified;
    for (Page *page : pages()) {
        if (hasOwnEdits(page, modified))
            modified << page;
    }
    return modified;
}

Page *PageArea::modifiedInCurrentTab() const
{
    const QList<Page *> shared = m_panes->active()->pagesInTabOf(current());
    const auto found = std::ranges::find_if(shared, &Page::isModified);
    return found == shared.end() ? nullptr : *found;
}

void PageArea::close(const QList<Page *> &pages)
{
    if (!commitEditedCell())
        return;
    m_closesWhenSaved.clear();
    m_closing.clear();
    for (Page *page : pages)
        m_closing << page;
    closeNext();
}

// The page in front closes last, so that the others are not shown on the way.
void PageArea::closeTabs(const QList<Page *> &pages)
{
    QList<Page *> all;
    for (const Page *page : pages) {
        const QList<Page *> shared = m_panes->paneOf(page)->pagesInTabOf(page);
        if (!all.contains(page))
            all << shared.mid(1) << shared.front();
    }
    close(all);
}

// Asks before any page of a tab is closed, so that Cancel leaves the tab as it was.
Page *PageArea::pageToAskAbout(const Page *next) const
{
    QList<Page *> closing = m_panes->paneOf(next)->pagesInTabOf(next);
    closing.removeIf([this](Page *page) { return !m_closing.contains(page); });
    QList<Page *> staying = pages();
    staying.removeIf([&closing](Page *page) { return closing.contains(page); });
    const auto found = std::ranges::find_if(
        closing, [&](const Page *page) { return hasOwnEdits(page, staying); });
    return found == closing.end() ? nullptr : *found;
}

void PageArea::closeNext()
{
    while (!m_closing.isEmpty()) {
        Page *page = m_closing.first();
        if (Page *modified = page ? pageToAskAbout(page) : nullptr) {
            ask(modified);
            return;
        }
        m_closing.removeFirst();
        if (page)
            closeNow(page);
    }
}

void PageArea::ask(Page *page)
{
    m_panes->bringToFront(page);
    MessageBar *bar = m_panes->paneOf(page)->question();
    bar->ask(tr("%1 has unsaved edits.").arg(page->title()), {},
             {{tr("Save"),
               [this, bar, page = QPointer(page)] {
                   bar->dismiss();
                   m_closesWhenSaved = page;
                   if (page)
                       page->save();
               }},
              {tr("Discard"), [this, bar, page = QPointer(page)] {
                   bar->dismiss();
                   if (page) {
                       discardEdits(page);
                       for (Page *other : m_panes->paneOf(page)->pagesInTabOf(page)) {
                           if (m_closing.contains(other))
                               closeNow(other);
                       }
                   }
                   closeNext();
               }}});
    bar->focusCloseButton();
    disconnect(bar, &MessageBar::dismissed, this, nullptr);
    connect(bar, &MessageBar::dismissed, this, [this] { m_closing.clear(); });
}

void PageArea::discardEdits(Page *page)
{
    page->discard();
    Q_EMIT editsDiscarded(page);
    for (const auto &document : m_context.documents.all()) {
        if (document->undoStack() == page->undoStack())
            m_context.documents.discard(document->id());
    }
}

PageArea::Edits PageArea::editsOf(const NavigationTarget &place) const
{
    const bool isReview = place.page == PageId::Review;
    const bool isOfAllChannels = isReview && place.subject.isEmpty();
    Edits edits;
    for (const auto &document : m_context.documents.all()) {
        if (document->isModified() && (isOfAllChannels || document->id() == place.subject)) {
            edits.channels.push_back(document->id());
            edits.names << document->channel().name;
        }
    }

    for (Page *page : modifiedPages()) {
        const NavigationTarget own = page->location();
        const bool isSharedCode = own.page == PageId::CodeTemplates
            || own.page == PageId::GlobalScripts;
        const bool isReviewed = isReview && isSharedCode
            && (isOfAllChannels || page->hasEditsUsedBy(place.subject));
        if (isReviewed || (own.subject.isEmpty() && own.isSamePage(place))) {
            edits.pages << page;
            edits.names << page->title();
        }
    }
    return edits;
}

bool PageArea::hasEditsOf(const NavigationTarget &place) const
{
    return !editsOf(place).names.isEmpty();
}

void PageArea::askToDiscard(const NavigationTarget &place)
{
    if (!commitEditedCell())
        return;
    const Edits edits = editsOf(place);
    if (edits.names.isEmpty())
        return;

    m_closesWhenSaved.clear();
    m_closing.clear();
    MessageBar *bar = m_panes->active()->question();
    const auto discard = [this, bar, edits] {
        bar->dismiss();
        for (Page *page : pages()) {
            const bool editsChannel = page->isModified()
                && std::ranges::count(edits.channels, page->location().subject) > 0;
            if (editsChannel || edits.pages.contains(page))
                discardEdits(page);
        }
        for (const ChannelId &id : edits.channels) // A replacement needs no page.
            m_context.documents.discard(id);
    };
    bar->ask(tr("Discard the unsaved edits of %1?").arg(edits.names.join(tr(", "))),
             tr("This cannot be undone."), {{tr("Discard"), discard}});
    bar->focusCloseButton();
}

void PageArea::showRefusedSave(Page *page)
{
    m_closesWhenSaved.clear();
    m_closing.clear();
    Q_EMIT saveRefused();
    m_panes->bringToFront(page);
}

void PageArea::closeNow(Page *page)
{
    page->disconnect(this);
    page->removeEventFilter(this);
    m_closing.removeAll(page);
    m_panes->remove(page);
    page->setParent(m_panes); // It must not outlive the shared objects if the window closes first.
    deleteAfterItsPopups(page);
    if (pages().isEmpty())
        Q_EMIT emptied();
}

void PageArea::goBack()
{
    if (!commitEditedCell())
        return;
    m_isNavigating = true;
    while (m_history.canGoBack() && !open(m_history.back())) {
    }
    m_isNavigating = false;
}

void PageArea::goForward()
{
    if (!commitEditedCell())
        return;
    m_isNavigating = true;
    while (m_history.canGoForward() && !open(m_history.forward())) {
    }
    m_isNavigating = false;
}

void PageArea::showMenu(Page *page, const QPoint &position)
{
    QMenu *menu = newContextMenu(this);
    menu->setObjectName(u"tabMenu"_s);
    const QList<Page *> beside = m_panes->paneOf(page)->tabPages();
    for (const Page *each : beside) // The commands refer to these.
        connect(each, &QObject::destroyed, menu, &QMenu::close);

    menu->addAction(tr("&Close"), this, [this, page] { closeTabs({page}); });
    QAction *others = menu->addAction(tr("Close &others"), this, [this, beside, page] {
        QList<Page *> pages = beside;
        pages.removeAll(page);
        closeTabs(pages);
    });

    others->setEnabled(beside.size() > 1);
    QAction *right = menu->addAction(tr("Close tabs to the &right"), this, [this, beside, page] {
        closeTabs(beside.mid(beside.indexOf(page) + 1));
    });

    right->setEnabled(beside.last() != page);
    menu->addSeparator();
    if (m_panes->isInWindow(page)) {
        menu->addAction(tr("Move &back to the main window"), this,
                        [this, page] { m_panes->moveBack(page); });
    } else {
        QAction *moveAction = menu->addAction(
            m_panes->isSplit() ? tr("Move to the other &side") : tr("&Split to the right"), this,
            [this, page] { m_panes->moveToOtherSide(page); });
        moveAction->setEnabled(m_panes->canMoveToOtherSide(page));
        menu->addAction(tr("Move to a new &window"), this,
                        [this, page] { m_panes->moveToWindow(page); });
    }
    menu->popup(position);
}

bool PageArea::eventFilter(QObject *watched, QEvent *event)
{
    if ((event->type() == QEvent::ActionAdded || event->type() == QEvent::ActionRemoved)
        && watched == current())
        Q_EMIT actionsChanged();
    // A click on the page's background also activates it.
    if (auto *page = event->type() == QEvent::MouseButtonPress ? qobject_cast<Page *>(watched)
                                                               : nullptr)
        takeFocus(page);
    return QWidget::eventFilter(watched, event);
}

QByteArray PageArea::session() const
{
    QJsonArray panes;
    for (const PagePanes::State &state : m_panes->state()) {
        QJsonObject pane{{u"places"_s, QJsonArray::fromStringList(state.locations)},
                         {u"current"_s, state.current}};
        if (state.where == PagePanes::State::Where::Window)
            pane.insert(u"window"_s, QString::fromLatin1(state.geometry.toBase64()));
        panes.append(pane);
    }
    return QJsonDocument(panes).toJson(QJsonDocument::Compact);
}

bool PageArea::restoreSession(const QByteArray &session)
{
    m_isNavigating = true;
    Page *front = nullptr; // The current page of the first pane.
    for (const QJsonValue &value : QJsonDocument::fromJson(session).array()) {
        PagePanes::State state;
        const QJsonValue window = value[u"window"_s];
        state.where = window.isUndefined() ? PagePanes::State::Where::Side
                                           : PagePanes::State::Where::Window;
        state.geometry = QByteArray::fromBase64(window.toString().toLatin1());
        PagePane *pane = nullptr;
        Page *current = nullptr;
        const QJsonArray locations = value[u"places"_s].toArray();
        for (qsizetype at = 0; at < locations.size(); ++at) {
            const NavigationTarget location = NavigationTarget::fromString(
                locations[at].toString());
            if (location.isNull() || find(location))
                continue;
            if (!pane)
                pane = m_panes->makePane(state);
            Page *page = make(location, pane);
            if (!page)
                continue; // Its subject has been deleted.
            page->goTo(location);
            if (!current || at == value[u"current"_s].toInt())
                current = page;
        }
        if (current)
            m_panes->bringToFront(current);
        if (pane)
            m_panes->removeIfEmpty(pane);
        if (!front)
            front = current;
    }

    if (front)
        m_panes->bringToFront(front);
    m_isNavigating = false;
    if (front)
        m_history.visit(front->location());
    return front;
}

} // namespace millrace::ui

#include "moc_page_area.cpp"
