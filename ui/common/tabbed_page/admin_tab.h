// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/when_ready.h"
#include "ui/common/tabbed_page/feed.h"
#include "ui/common/widgets/message_bar.h"

#include <QWidget>

class QAction;
class QSplitter;

namespace millrace::ui {

class CompactRow;

/// The base class of the tabs of an AdminPage. Its QWidget::actions() are its commands. UI thread
/// only.
class AdminTab : public QWidget
{
    Q_OBJECT

public:
    /// Returns the row of buttons, which the page places.
    CompactRow *tools() const { return m_tools; }
    /// Shows the state of the feed. Called after each read while the tab is current.
    virtual void refresh() = 0;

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

private:
    const QString m_page;
    Feed &m_feed;
    MessageBar &m_bar;
    CompactRow *m_tools;
};

} // namespace millrace::ui
