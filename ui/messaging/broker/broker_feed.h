// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "ui/common/tabbed_page/feed.h"

namespace millrace::ui {

/// Holds the latest state of the broker and the publisher. Reading it never starts the broker. UI
/// thread only.
class BrokerFeed : public Feed
{
    Q_OBJECT

public:
    /// The services must outlive this object.
    BrokerFeed(BrokerService &broker, PublisherService &publisher, QObject *parent);

    const broker::Status &status() const { return m_status; }
    const std::vector<publisher::ConnectionStatus> &stores() const { return m_stores; }

private:
    void read() override;
    void finish(const Result<broker::Status> &status,
                const Result<std::vector<publisher::ConnectionStatus>> &stores);

    BrokerService &m_broker;
    PublisherService &m_publisher;
    broker::Status m_status;
    std::vector<publisher::ConnectionStatus> m_stores;
};

} // namespace millrace::ui
