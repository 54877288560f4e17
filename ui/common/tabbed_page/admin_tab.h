// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/tabbed_page/feed.h"
#include "ui/common/widgets/message_bar.h"

#include <QPointer>
#include <QWidget>

class QAction;
class QSplitter;

namespace millrace::ui {

class CompactRow;
class EmptyState;
class FormDialog;

/// The base class of the parts of an AdminPage, which the outline lists. Its QWidget::actions() are
/// its commands. UI thread only.
class AdminTab : public QWidget
{
    Q_OBJECT

public:
    /// Returns the row of buttons, which the page places.
    CompactRow *tools() const { return m_tools; }
    /// Shows the state of the feed. Called after each read while the tab is current.
    virtual void refresh() = 0;
    /// Starts creating an item, as `place` asks. By default, it runs the first command.
    virtual void addItem(const TabPlace &place);
    /// Offers the commands only while the tab is current.
    void setCurrent(bool isCurrent);
    /// Returns the form that has taken the place of the tab's content, or null.
    FormDialog *form() const;
    /// Returns whether any of the tools() is shown.
    bool hasTools() const;

Q_SIGNALS:
    /// Emitted when form(), its edited state or hasTools() may have changed.
    void partsChanged();
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    /// Asks for the command of the window that has this ID.
    void commandRequested(const QString &id);

protected:
    /// `page` is the page type. `feed` and `bar` must outlive this object.
    AdminTab(const QString &page, Feed &feed, MessageBar &bar, QWidget *parent);

    /// Adds the command "<page>.<id>" and a button for it.
    QAction *addCommand(const QString &id, const QString &text, const QString &symbol,
                        const std::function<void()> &run);
    /// Returns a splitter that divides its space among `parts` by their weights.
    QSplitter *split(Qt::Orientation orientation,
                     std::initializer_list<std::pair<QWidget *, int>> parts);
    /// Makes `body` fill the tab.
    void setBody(QWidget *body);
    /// Returns the state that setEmpty() shows in place of the body. If there is a `create`, it is
    /// the main button instead of a tool.
    EmptyState *addEmptyState(const QString &iconName, const QString &title, const QString &text,
                              QAction *create = nullptr);
    /// Adds a link to the page's example to the empty state.
    void addExampleLink();
    /// Adds commands and tools to those that are hidden while the list is empty.
    void hideWhileEmpty(const QList<QAction *> &commands, const QList<QWidget *> &tools = {});
    /// Says whether the list is empty. It does not count as empty before the feed has been read.
    void setEmpty(bool isEmpty);
    /// Shows `form` in place of the content and the tools until it closes. It must not be a window.
    /// An earlier form is deleted.
    void showForm(FormDialog *form);

    /// Asks `question`, and calls the action of the answer that the user chooses.
    void ask(const QString &question, const QString &text, std::vector<MessageBar::Link> answers);
    /// Asks `question`, and calls `proceed` if the user chooses `answer`.
    void confirm(const QString &question, const QString &text, const QString &answer,
                 const std::function<void()> &proceed);
    /// Waits for a change and refreshes the page. Shows `failure` and the reason if it fails, and
    /// otherwise `success` unless that is empty.
    template<typename T>
    void await(const QFuture<Result<T>> &change, const QString &failure,
               const QString &success = {})
    {
        whenReady(this, change, [this, failure, success](const Result<T> &result) {
            if (!result)
                m_bar.show(MessageBar::Kind::Error, failure, result.error().message);
            else if (!success.isEmpty())
                m_bar.show(MessageBar::Kind::Good, success);
            m_feed.pollAfterChange();
        });
    }

    void focusInEvent(QFocusEvent *event) override;

private:
    void showParts();

    const QString m_page;
    Feed &m_feed;
    MessageBar &m_bar;
    CompactRow *m_tools;
    QWidget *m_body = nullptr;
    EmptyState *m_emptyState = nullptr;
    QPointer<FormDialog> m_form;
    QPointer<QWidget> m_main; ///< Gets the focus.
    QList<QWidget *> m_listTools;
    bool m_isEmpty = false;
    bool m_isCurrent = false;
};

} // namespace millrace::ui
