// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/shell/navigation_history.h"
#include "ui/shell/pages.h"

#include <QPointer>

#include <functional>
#include <memory>

class QUndoGroup;

namespace millrace::ui {

class PagePane;
class PagePanes;

/// Opens, owns and closes the pages in the center of the main window, and keeps the navigation
/// history. It asks before closing a modified page; a page that fails to save stays open. UI thread
/// only.
class PageArea : public QWidget
{
    Q_OBJECT

public:
    PageArea(const std::vector<PageType> &types, const PageContext &context,
             QWidget *parent = nullptr);
    ~PageArea() override;

    /// Navigates to the target, creating its page if needed. Returns null if the page type or
    /// subject does not exist.
    Page *open(const NavigationTarget &location);
    /// Returns the open page for the target, or null.
    Page *find(const NavigationTarget &location) const;
    /// Creates a page without opening it, to query it. Returns null like open().
    std::unique_ptr<Page> makeUnopened(const NavigationTarget &location);
    /// Returns the current page, or null if none is open.
    Page *current() const;
    QList<Page *> pages() const;
    const PageContext &context() const { return m_context; }
    /// Returns the pages with unsaved edits, only one for each shared document.
    QList<Page *> modifiedPages() const;
    /// Returns a page with unsaved edits in the current tab, preferably the current one, or null.
    Page *modifiedInCurrentTab() const;
    PagePanes *panes() const { return m_panes; }
    NavigationHistory &history() { return m_history; }
    /// Returns the undo group, whose active stack is that of the current page.
    QUndoGroup *undoGroup() const { return m_undoGroup; }

    /// Closes the pages, asking about each one whose unsaved edits no other open page shares.
    void close(const QList<Page *> &pages);
    /// Closes the tabs of the pages, like close().
    void closeTabs(const QList<Page *> &pages);
    /// Activates the next (1) or previous (-1) tab, wrapping around.
    void stepTab(int step);
    /// Discards the page's unsaved edits, including their recovery copy.
    void discardEdits(Page *page);
    /// Returns whether askToDiscard() would find edits.
    bool hasEditsOf(const NavigationTarget &place) const;
    /// Discards unsaved edits after a question: those of a channel, of a page, or of all that a
    /// page Review shows.
    void askToDiscard(const NavigationTarget &place);
    /// Shows a page whose edits were not saved because of a conflict, and stops closing pages.
    void showRefusedSave(Page *page);
    void goBack();
    void goForward();

    /// Serializes the open pages and their layout for restoreSession().
    QByteArray session() const;
    /// Reopens the pages that still exist. Returns false if none could be opened.
    bool restoreSession(const QByteArray &session);

Q_SIGNALS:
    /// Emitted when another page, or none, becomes current.
    void currentChanged();
    /// Emitted when the current page or the position within it changes.
    void locationChanged();
    /// Emitted when the user focuses the current page or clicks its tab.
    void entered();
    /// Emitted when a title, status text or modified state changes.
    void currentTextChanged();
    /// Emitted when the current page's actions change.
    void actionsChanged();
    /// Emitted when the last page has closed.
    void emptied();
    /// Emitted when a page has been created, before it is shown.
    void pageAdded(millrace::ui::Page *page);
    /// Emitted by showRefusedSave().
    void saveRefused();
    /// Emitted by discardEdits().
    void editsDiscarded(millrace::ui::Page *page);
    /// Forwards Page::ongoingChanged().
    void ongoingChanged(const QObject *page, const QString &text);
    /// Forwards Page::navigationRequested().
    void navigationRequested(const millrace::ui::NavigationTarget &location);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Edits
    {
        std::vector<ChannelId> channels;
        QList<QPointer<Page>> pages;
        QStringList names;
    };

    Edits editsOf(const NavigationTarget &place) const;
    Page *make(const NavigationTarget &location, PagePane *pane);
    void watch(Page *page);
    void takeFocus(Page *page);
    void showMenu(Page *page, const QPoint &position);
    void currentPageChanged();
    Page *pageToAskAbout(const Page *next) const;
    void closeNext();
    void ask(Page *page);
    void closeNow(Page *page);
    bool hasOwnEdits(const Page *page, const QList<Page *> &among) const;

    const std::vector<PageType> m_types;
    const PageContext m_context;
    PagePanes *m_panes;
    QUndoGroup *m_undoGroup;
    NavigationHistory m_history;
    QPointer<Page> m_current;
    QPointer<Page> m_closesWhenSaved;
    QList<QPointer<Page>> m_closing; ///< Still to be closed; the first may await confirmation.
    bool m_isNavigating = false; ///< Suppresses history entries for intermediate positions.
};

} // namespace millrace::ui
