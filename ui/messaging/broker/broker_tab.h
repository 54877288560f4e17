// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/tabbed_page/admin_tab.h"
#include "ui/messaging/broker/broker_feed.h"
#include "ui/messaging/broker/content_list.h"
#include "ui/messaging/prerequisites/prerequisites.h"

namespace millrace::ui {

/// What the tabs of the Broker page share. All of it must outlive them.
struct BrokerContext
{
    BrokerService &broker;
    PublisherService &publisher;
    BrokerFeed &feed;
    MessageBar &bar; ///< For questions, results and errors.
    MessagingWorkspace workspace;
};

/// The base class of the tabs of the Broker page. UI thread only.
class BrokerTab : public AdminTab
{
    Q_OBJECT

protected:
    BrokerTab(const BrokerContext &context, QWidget *parent);

    const BrokerContext &context() const { return m_context; }
    const broker::Status &status() const { return m_context.feed.status(); }
    bool isStopped() const { return status().state == broker::State::Stopped; }
    /// Returns what a list says while the broker is stopped.
    static ContentList::Notice stoppedNotice();
    /// Gives `state` these texts, or those of stoppedNotice() while the broker is stopped.
    void explain(EmptyState &state, const QString &title, const QString &text) const;
    /// Asks `question`, and lets the user choose what happens to the messages.
    void confirmDisposal(const QString &question, const QString &text,
                         const std::function<void(broker::Disposal)> &proceed);
    /// Like await(), and reports the number of messages that were removed.
    void awaitRemoval(const QFuture<Result<qint64>> &removal);

private:
    const BrokerContext m_context;
};

} // namespace millrace::ui
