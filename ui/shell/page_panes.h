// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/shell/page_pane.h"

#include <QPointer>

class QSplitter;

namespace millrace::ui {

/// Arranges the open pages in one or two side-by-side panes and any number of detached windows. It
/// tracks the active pane and moves pages on command or when a tab is dragged.
///
/// It owns the panes and their pages. Pages must be added before they are moved or removed; there
/// are no other failure cases. UI thread only.
class PagePanes : public QWidget
{
    Q_OBJECT

public:
    /// `context` must outlive this object.
    explicit PagePanes(const PageContext &context, QWidget *parent = nullptr);
    ~PagePanes() override;

    /// Returns the pane that the user is working in. Never null.
    PagePane *active() const { return m_active; }
    Page *current() const { return m_active->current(); }
    /// Returns the pages of the left pane, the right pane and the detached windows, in that order.
    QList<Page *> pages() const;
    PagePane *paneOf(const Page *page) const;

    /// Adds `page` to `pane`. The default is the pane that is its home, or else the main
    /// window's most recently active pane.
    void add(Page *page, PagePane *pane = nullptr);
    void bringToFront(Page *page);
    /// Passes ownership of `page` to the caller, and removes an extra pane that becomes empty.
    void remove(Page *page);
    void removeIfEmpty(PagePane *pane);

    bool isSplit() const { return m_sides.size() > 1; }
    /// Returns whether `page` is in a detached window.
    bool isInWindow(const Page *page) const;
    bool canMoveToOtherSide(const Page *page) const;
    /// Moves `page` to the other side of the main window, splitting it if needed. The other pages
    /// of its tab stay, so that two sections of a channel can be seen together.
    void moveToOtherSide(Page *page);
    /// Moves the tab of `page` to a new window.
    void moveToWindow(Page *page, const QRect &geometry = {});
    /// Moves the tab of `page` from a detached window to the main window.
    void moveBack(Page *page);
    /// Merges the two sides into one pane.
    void join();
    /// Calls PagePane::setOutlineWanted() for all panes, present and future.
    void setOutlineWanted(bool isWanted);
    /// Keeps `left` before the main window's first tabs and `right` after its last. Takes
    /// ownership.
    void setCornerWidgets(QWidget *left, QWidget *right);
    /// Hides the detached windows without closing their pages.
    void hideWindows();

    /// The saved layout of one pane: its tabs, and the current page if that is a place.
    struct State
    {
        enum class Where { Side, Window };
        Where where = Where::Side;
        QStringList locations;
        int current = 0;
        QByteArray geometry; ///< Only for a detached window.
    };
    std::vector<State> state() const;
    /// Returns an empty pane for restoring `state`. The first side is reused.
    PagePane *makePane(const State &state);

Q_SIGNALS:
    /// Emitted when the current page or the active pane changes.
    void currentChanged();
    /// Emitted when the user focuses the current page or clicks its tab.
    void entered();
    void closeRequested(millrace::ui::Page *page);
    void menuRequested(millrace::ui::Page *page, const QPoint &position);
    /// These forward the signals of PagePane.
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    void splitRequested(const millrace::ui::NavigationTarget &location);
    void channelListRequested(const QPoint &position);
    /// Emitted when isSplit() changes.
    void splitChanged();
    void windowCreated(QWidget *window);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    PagePane *makePane(QWidget *parent);
    PagePane *makeSide();
    PagePane *makeWindow(const QByteArray &geometry);
    void move(Page *page, PagePane *to);
    void moveTab(Page *page, PagePane *to);
    void drop(Page *page, const QPoint &globalPosition);
    void placeCornerWidgets();
    void activate(PagePane *pane);
    void focusMoved(QWidget *now);
    QList<PagePane *> panes() const;
    PagePane *otherSide(const PagePane *pane) const;

    const PageContext &m_context;
    bool m_isOutlineWanted = true;
    QWidget *m_leftCorner = nullptr;
    QWidget *m_rightCorner = nullptr;
    QSplitter *m_splitter;
    QList<PagePane *> m_sides; ///< One or two.
    QList<PagePane *> m_windows; ///< Each is the only child of its window.
    PagePane *m_active = nullptr;
    PagePane *m_lastSide = nullptr;
};

} // namespace millrace::ui
