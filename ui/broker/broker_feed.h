// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"

#include <QObject>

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
/// never starts the broker. After an error, the previous state remains; see error(). UI thread
/// only.
class BrokerFeed : public QObject
{
    Q_OBJECT

public:
    static constexpr qint64 historyMillis = 120'000;

    /// The services must outlive this object.
    BrokerFeed(BrokerService &broker, PublisherService &publisher, QObject *parent);

    /// Reads the state and then emits updated(). If a read is running, another one follows it.
    void poll();
    /// Polls because the user has changed something.
    void pollAfterChange();
    /// Returns the number of the user's changes that status() reflects.
    int changeCount() const { return m_shownChanges; }

    const broker::Status &status() const { return m_status; }
    const std::vector<publisher::ConnectionStatus> &stores() const { return m_stores; }
    /// Returns why the last read failed, or an empty string.
    QString error() const { return m_error; }
    TrafficHistory history(const broker::DestinationName &name) const;
    TrafficHistory history(broker::SubscriptionId id) const;
    TrafficHistory storeHistory(const QString &connection) const;

Q_SIGNALS:
    void updated();

private:
    void finish(const Result<broker::Status> &status,
                const Result<std::vector<publisher::ConnectionStatus>> &stores);
    void record();

    BrokerService &m_broker;
    PublisherService &m_publisher;
    broker::Status m_status;
    std::vector<publisher::ConnectionStatus> m_stores;
    QString m_error;
    std::map<broker::DestinationName, TrafficHistory> m_destinationHistories;
    std::map<broker::SubscriptionId, TrafficHistory> m_subscriptionHistories;
    std::map<QString, TrafficHistory> m_storeHistories;
    int m_changes = 0;
    int m_shownChanges = 0;
    bool m_isReading = false;
    bool m_readsAgain = false;
};

} // namespace millrace::ui
