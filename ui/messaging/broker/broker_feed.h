// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "ui/common/tabbed_page/feed.h"

#include <deque>
#include <map>

namespace millrace::ui {

/// The counters of a destination or an outbound store at one moment.
struct TrafficSample
{
    Timestamp time = 0;
    qint64 depth = 0;
    qint64 in = 0; ///< A running total, like `out`.
    qint64 out = 0;
};
/// Samples of the last BrokerFeed::historyMillis, oldest first.
using TrafficHistory = std::deque<TrafficSample>;

/// Holds the latest state of the broker and the publisher, and their recent history. Reading them
/// never starts the broker. UI thread only.
class BrokerFeed : public Feed
{
    Q_OBJECT

public:
    static constexpr qint64 historyMillis = 120'000;

    /// The services must outlive this object.
    BrokerFeed(BrokerService &broker, PublisherService &publisher, QObject *parent);

    const broker::Status &status() const { return m_status; }
    const std::vector<publisher::ConnectionStatus> &stores() const { return m_stores; }
    TrafficHistory history(const broker::DestinationName &name) const;
    TrafficHistory history(broker::SubscriptionId id) const;
    TrafficHistory storeHistory(const QString &connection) const;

private:
    void read() override;
    void finish(const Result<broker::Status> &status,
                const Result<std::vector<publisher::ConnectionStatus>> &stores);
    void record();

    BrokerService &m_broker;
    PublisherService &m_publisher;
    broker::Status m_status;
    std::vector<publisher::ConnectionStatus> m_stores;
    std::map<broker::DestinationName, TrafficHistory> m_destinationHistories;
    std::map<broker::SubscriptionId, TrafficHistory> m_subscriptionHistories;
    std::map<QString, TrafficHistory> m_storeHistories;
};

} // namespace millrace::ui
