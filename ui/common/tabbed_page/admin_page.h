// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/page.h"

class QBoxLayout;
class QStackedWidget;
class QTabBar;
class QTimer;
class QToolButton;

namespace millrace::ui {

class AdminTab;
class ErrorLine;
class Feed;
class MessageBar;

/// The base class of pages that administer a service in tabs, and poll it while they are visible.
/// UI thread only.
class AdminPage : public Page
{
    Q_OBJECT

public:
    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;

protected:
    /// The name of `page` also begins the names of objects and commands. `tabsName` is
    /// the accessible name of the tab bar.
    AdminPage(PageId page, const QString &tabsName, QWidget *parent);

    /// Returns the bar for questions, results and errors.
    MessageBar &bar() const { return *m_bar; }
    /// Returns the row of the tab bar, for buttons that apply to the whole page.
    QBoxLayout *tabRow() const { return m_tabRow; }
    /// Returns the row of the current tab's buttons.
    QBoxLayout *commandRow() const { return m_commandRow; }
    /// Adds the command "<page>.<id>" and a button for it at the end of `row`.
    QToolButton *addButton(QBoxLayout *row, const QString &id, const QString &text,
                           const QString &symbol);
    void addTab(AdminTabId id, const QString &title, AdminTab *tab);
    void setTabText(int index, const QString &text);
    /// Shows the first tab and follows `feed`, which must be a child. Call it after adding the
    /// tabs.
    void follow(Feed *feed);

    /// Updates what is outside the tabs. Called after each read.
    virtual void showState() {}
    /// Returns what is wrong with the service itself, or an empty string.
    virtual QString problem() const { return {}; }

    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void showTab();
    void refresh();

    const PageId m_page;
    Feed *m_feed = nullptr;
    QTimer *m_timer;
    MessageBar *m_bar;
    ErrorLine *m_problem;
    QTabBar *m_tabBar;
    QBoxLayout *m_tabRow;
    QBoxLayout *m_commandRow;
    QStackedWidget *m_toolRows;
    QStackedWidget *m_bodies;
    QList<AdminTab *> m_tabs;
};

} // namespace millrace::ui
