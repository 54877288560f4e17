// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/page.h"

#include <map>

class QBoxLayout;
class QStackedWidget;
class QTimer;
class QToolButton;

namespace millrace::ui {

class AdminTab;
class ErrorLine;
class Feed;
class MessageBar;

/// The base class of pages that administer a service, and poll it while they are visible. They show
/// one AdminTab at a time, which the window's outline chooses. UI thread only.
class AdminPage : public Page
{
    Q_OBJECT

public:
    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    bool isModified() const override;
    void save() override;
    void discard() override;

Q_SIGNALS:
    /// Asks for the command of the window that has this ID.
    void commandRequested(const QString &id);

protected:
    /// The name of `page` also begins the names of objects and commands.
    AdminPage(PageId page, QWidget *parent);

    /// Returns the bar for questions, results and errors.
    MessageBar &bar() const { return *m_bar; }
    /// Returns the row of the current tab's buttons.
    QBoxLayout *commandRow() const { return m_commandRow; }
    /// Adds the command "<page>.<id>" and a button for it at the end of `row`.
    QToolButton *addButton(QBoxLayout *row, const QString &id, const QString &text,
                           const QString &symbol);
    void addTab(AdminTabId id, AdminTab *tab);
    /// Shows the first tab and follows `feed`, which must be a child. Call it after adding the
    /// tabs.
    void follow(Feed *feed);

    /// Updates what is outside the tabs. Called after each read.
    virtual void showState() {}
    /// Returns what is wrong with the service itself, or an empty string.
    virtual QString problem() const { return {}; }

    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;

private:
    void showTab(AdminTabId id);
    void showTools();
    void refresh();

    const PageId m_page;
    Feed *m_feed = nullptr;
    QTimer *m_timer;
    MessageBar *m_bar;
    ErrorLine *m_problem;
    QBoxLayout *m_commandRow;
    QStackedWidget *m_toolRows;
    QStackedWidget *m_bodies;
    std::map<AdminTabId, AdminTab *> m_tabs;
    AdminTabId m_current = {};
};

} // namespace millrace::ui
