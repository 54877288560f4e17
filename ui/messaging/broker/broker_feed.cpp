// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/broker_feed.h"

#include "engine/base/when_ready.h"

#include <QDateTime>

#include <utility>

namespace millrace::ui {

namespace {

// Appends a sample of each item to its history, and forgets the items that are gone.
template<typename Key, typename Item, typename ToSample>
void recordSamples(std::map<Key, TrafficHistory> &histories, const std::vector<Item> &items,
                   Key Item::*key, ToSample toSample)
{
    std::map<Key, TrafficHistory> kept;
    for (const Item &item : items) {
        TrafficHistory &history = kept[item.*key] = std::move(histories[item.*key]);
        history.push_back(toSample(item));
        while (history.back().time - history.front().time > BrokerFeed::historyMillis)
            history.pop_front();
    }
    histories = std::move(kept);
}

template<typename Key>
TrafficHistory historyIn(const std::map<Key, TrafficHistory> &histories, const Key &key)
{
    const auto found = histories.find(key);
    return found == histories.end() ? TrafficHistory() : found->second;
}

} // namespace

BrokerFeed::BrokerFeed(BrokerService &broker, PublisherService &publisher, QObject *parent)
    : Feed(parent), m_broker(broker), m_publisher(publisher)
{}

void BrokerFeed::read()
{
    const auto onCanceled = [this] { abandonRead(); };
    const auto onStatus = [this, onCanceled](const Result<broker::Status> &status) {
        whenReady(
            this, m_publisher.status(),
            [this, status](const auto &stores) { finish(status, stores); }, onCanceled);
    };
    whenReady(this, m_broker.status(), onStatus, onCanceled);
}

void BrokerFeed::finish(const Result<broker::Status> &status,
                        const Result<std::vector<publisher::ConnectionStatus>> &stores)
{
    if (!status || !stores)
        return finishRead((status ? stores.error() : status.error()).message);
    m_status = *status;
    m_stores = *stores;
    record();
    finishRead();
}

void BrokerFeed::record()
{
    const Timestamp time = m_status.time > 0 ? m_status.time : QDateTime::currentMSecsSinceEpoch();
    recordSamples(m_destinationHistories, m_status.destinations, &broker::DestinationStatus::name,
                  [time](const broker::DestinationStatus &each) {
                      return TrafficSample{time, each.messages, each.messagesIn, each.messagesOut};
                  });
    recordSamples(m_subscriptionHistories, m_status.subscriptions, &broker::SubscriptionStatus::id,
                  [time](const broker::SubscriptionStatus &each) {
                      return TrafficSample{time, each.messages, 0, 0};
                  });
    recordSamples(m_storeHistories, m_stores, &publisher::ConnectionStatus::name,
                  [time](const publisher::ConnectionStatus &each) {
                      return TrafficSample{time, each.storedDocuments, 0, each.sent};
                  });
}

TrafficHistory BrokerFeed::history(const broker::DestinationName &name) const
{
    return historyIn(m_destinationHistories, name);
}

TrafficHistory BrokerFeed::history(broker::SubscriptionId id) const
{
    return historyIn(m_subscriptionHistories, id);
}

TrafficHistory BrokerFeed::storeHistory(const QString &connection) const
{
    return historyIn(m_storeHistories, connection);
}

} // namespace millrace::ui

#include "moc_broker_feed.cpp"
