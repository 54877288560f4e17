// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/when_ready.h"
#include "ui/broker/broker_feed.h"
#include "ui/widgets/message_bar.h"

#include <QWidget>

class QAction;
class QSplitter;

namespace millrace::ui {

class CompactRow;

/// What the tabs of the Broker page share. All of it must outlive them.
struct BrokerContext
{
    BrokerService &broker;
    PublisherService &publisher;
    BrokerFeed &feed;
    MessageBar &bar; ///< For questions, results and errors.
    const QAction &mask; ///< Checked while patient data is hidden.
};

/// The base class of the tabs of the Broker page. Its QWidget::actions() are its commands. UI
/// thread only.
class BrokerTab : public QWidget
{
    Q_OBJECT

public:
    /// Returns the row of buttons, which the page places.
    CompactRow *tools() const { return m_tools; }
    /// Shows the state of the feed. Called after each read while the tab is current.
    virtual void refresh() = 0;

protected:
    BrokerTab(const BrokerContext &context, QWidget *parent);

    const BrokerContext &context() const { return m_context; }
    const broker::Status &status() const { return m_context.feed.status(); }
    /// Returns `text`, or while the broker is stopped, a text that says so.
    QString unlessStopped(const QString &text) const;
    /// Adds the command "broker.<id>" and a button for it.
    QAction *addCommand(const QString &id, const QString &text, const QString &symbol,
                        const std::function<void()> &run);
    /// Returns a splitter that divides its space among `parts` by their weights.
    QSplitter *split(Qt::Orientation orientation,
                     std::initializer_list<std::pair<QWidget *, int>> parts);
    /// Makes `body` fill the tab.
    void setBody(QWidget *body);

    /// Asks `question`, and calls `proceed` if the user chooses `answer`.
    void confirm(const QString &question, const QString &text, const QString &answer,
                 const std::function<void()> &proceed);
    /// Asks `question`, and lets the user choose what happens to the messages.
    void confirmDisposal(const QString &question, const QString &text,
                         const std::function<void(broker::Disposal)> &proceed);
    /// Waits for a change and refreshes the page. Shows `failure` and the reason if it fails.
    template<typename T>
    void await(const QFuture<Result<T>> &change, const QString &failure)
    {
        whenReady(this, change, [this, failure](const Result<T> &result) {
            if (!result)
                m_context.bar.show(MessageBar::Kind::Error, failure, result.error().message);
            m_context.feed.pollAfterChange();
        });
    }
    /// Like await(), and reports the number of messages that were removed.
    void awaitRemoval(const QFuture<Result<qint64>> &removal);

private:
    void ask(const QString &question, const QString &text, std::vector<MessageBar::Link> answers);

    const BrokerContext m_context;
    CompactRow *m_tools;
};

} // namespace millrace::ui
