// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/core/page.h"

class QStackedWidget;
class QTabBar;

namespace millrace::ui {

class MessageBar;

/// A tab bar with a stack of pages. Each tab shows its page's icon and title, and a dot if the page
/// is modified. The pane only signals requests to close or move a page.
///
/// Passing take() or setCurrent() a page that is not in this pane is a programming error. UI thread
/// only.
class PagePane : public QWidget
{
    Q_OBJECT

public:
    explicit PagePane(QWidget *parent = nullptr);

    /// Appends a tab and takes ownership of `page`.
    void add(Page *page);
    /// Removes the tab and passes ownership of `page` to the caller.
    void take(Page *page);
    /// Returns the pages in tab order.
    QList<Page *> pages() const;
    /// Returns the current page, or null if the pane is empty.
    Page *current() const;
    void setCurrent(Page *page);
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

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    Page *pageAt(int tab) const;
    int tabOf(const Page *page) const;
    void refreshTab(Page *page);

    QTabBar *m_tabs; ///< Each tab's data is its page.
    MessageBar *m_question;
    QStackedWidget *m_stack;
};

} // namespace millrace::ui
