// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_feed.h"
#include "ui/messaging/broker/content_list.h"

class QLineEdit;

namespace millrace::ui {

/// Browses the messages of one subscription, with a selector, without consuming them. UI thread
/// only.
class QueueBrowser : public ContentList
{
    Q_OBJECT

public:
    /// Selects the columns. Dead messages show their reason and original destination.
    enum class Kind { Waiting, Dead };

    /// `service` must outlive this object.
    QueueBrowser(Kind kind, BrokerService &service, QWidget *parent);

    /// Shows the subscription `id`, or `notice` if `feed` has none. Browsing is audited, so it
    /// reads the messages again only if the counters have changed, and then at most every five
    /// seconds unless the user made a change.
    void follow(const BrokerFeed &feed, broker::SubscriptionId id, const Notice &notice);
    broker::SubscriptionId subscription() const { return m_subscription; }

private:
    void load();
    Notice noMessages() const;
    StateRow rowOf(const broker::QueuedMessage &queued) const;
    static PreviewContent contentOf(const broker::QueuedMessage &queued);

    const Kind m_kind;
    BrokerService &m_service;
    QLineEdit *m_selectorField;
    QString m_selector; ///< As of the last Enter.
    broker::SubscriptionId m_subscription = 0;
    // The state of the feed when the messages were last read.
    QList<qint64> m_counters;
    Timestamp m_readTime = 0;
    int m_changeCount = 0;
};

} // namespace millrace::ui
