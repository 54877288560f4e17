// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/shell/pages.h"

#include <map>

class QHBoxLayout;
class QSplitter;
class QStackedWidget;
class QTabBar;
class QToolButton;
class QVBoxLayout;

namespace millrace::ui {

class MessageBar;
class PageOutline;

/// A stack of pages with the frame around them: a tab for each channel, the current channel's
/// header, and the outline. The pages of one channel share its tab. Any other page is a place: it
/// has no tab, and stays open in the background. The pane only signals requests to open, close or
/// move a page.
///
/// Passing take() or setCurrent() a page that is not in this pane is a programming error. UI thread
/// only.
class PagePane : public QWidget
{
    Q_OBJECT

public:
    /// `context` must outlive the pane.
    explicit PagePane(const PageContext &context, QWidget *parent = nullptr);
    ~PagePane() override;

    /// Returns the width that a pane needs to show an outline, at the font of `widget`.
    static int widthWithOutline(const QWidget *widget);

    /// Takes ownership of `page`. A channel's first page adds a tab.
    void add(Page *page);
    /// Passes ownership of `page` to the caller, and removes its tab if that becomes empty. The
    /// page that was shown before takes its place.
    void take(Page *page);
    /// Returns the pages in tab order, followed by the places.
    QList<Page *> pages() const;
    /// Returns the page in front for each tab.
    QList<Page *> tabPages() const;
    /// Returns tabPages(), followed by the places.
    QList<Page *> frontPages() const;
    /// Returns the pages in the tab of `page`, starting with the one in front. A place is alone.
    QList<Page *> pagesInTabOf(const Page *page) const;
    /// Returns whether a page for `location` would join one of the tabs, or is listed in the
    /// outline.
    bool isHomeOf(const NavigationTarget &location) const;
    /// Returns the current page, or null if the pane is empty.
    Page *current() const { return m_recent.value(0); }
    void setCurrent(Page *page);
    /// Puts a widget before (Qt::LeftEdge) or after the tabs, and takes ownership of it.
    void addCornerWidget(QWidget *widget, Qt::Edge edge);
    /// Sets whether the outline is shown where there is room. Otherwise a button offers it as a
    /// menu.
    void setOutlineWanted(bool isWanted);
    PageOutline *outline() const { return m_outline; }
    /// Returns the message bar below the tabs, used for confirmations about the current page.
    MessageBar *question() const { return m_question; }
    QTabBar *tabs() const { return m_tabs; }
    /// Removes the accent from the current tab while another pane is active.
    void setInactive(bool quiet);

Q_SIGNALS:
    void currentChanged();
    void closeRequested(millrace::ui::Page *page);
    /// Requests a tab's context menu at a global position.
    void menuRequested(millrace::ui::Page *page, const QPoint &position);
    /// Emitted when a tab is dragged out of the bar and released at a global position.
    void dropped(millrace::ui::Page *page, const QPoint &position);
    void pressed();
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    /// Asks to open a page beside the current one.
    void splitRequested(const millrace::ui::NavigationTarget &location);
    /// Asks for the list of channels at a global position.
    void channelListRequested(const QPoint &position);

protected:
    QSize minimumSizeHint() const override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void makeTabRow();
    void addTab(const ChannelId &channel);
    ChannelId channelAt(int tab) const;
    int tabOf(const ChannelId &channel) const;
    QList<Page *> pagesOf(const ChannelId &channel) const; ///< The most recently shown comes first.
    Page *pageAt(int tab) const;
    void refreshTab(int tab);
    void refreshTabs();
    void showCurrent();
    void layOutFrame();

    const PageContext &m_context;
    QList<Page *> m_recent; ///< All pages, starting with the current one.
    std::map<const Page *, ChannelId> m_channelOf; ///< Empty for a place.
    std::map<ChannelId, ChannelHeader *> m_headers; ///< Created when they are first shown.
    QHBoxLayout *m_tabRow;
    QTabBar *m_tabs; ///< Each tab's data is its channel's ID.
    QToolButton *m_outlineButton = nullptr;
    QVBoxLayout *m_headerRow;
    MessageBar *m_question;
    QSplitter *m_columns;
    PageOutline *m_outline;
    QStackedWidget *m_stack;
    bool m_isOutlineWanted = true;
};

} // namespace millrace::ui
