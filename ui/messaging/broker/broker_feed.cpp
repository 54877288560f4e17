// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/broker_feed.h"

#include "engine/base/when_ready.h"

namespace millrace::ui {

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
    finishRead();
}

} // namespace millrace::ui

#include "moc_broker_feed.cpp"
