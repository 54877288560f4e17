// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/broker_service.h"

namespace millrace {

class EmbeddedBroker;
class RequestRunner;

/// Implements BrokerService for the engine in this process.
class LocalBrokerService final : public BrokerService
{
public:
    /// The arguments must outlive this object.
    LocalBrokerService(RequestRunner &runner, EmbeddedBroker &embedded)
        : m_runner(runner), m_embedded(embedded)
    {}

    QFuture<Result<broker::Status>> status() override;
    QFuture<Result<void>> goOnline(std::optional<int> port) override;
    QFuture<Result<void>> goOffline() override;
    QFuture<Result<broker::Settings>> settings() override;
    QFuture<Result<void>> setSettings(const broker::Settings &settings,
                                      const Original<broker::Settings> &original) override;
    QFuture<Result<void>> setUser(const QString &name,
                                  const std::optional<QString> &password) override;
    QFuture<Result<void>> saveDestination(
        const broker::DestinationName &name, const broker::DestinationSettings &settings,
        const Original<broker::DestinationSettings> &original) override;
    QFuture<Result<void>> pause(const broker::DestinationName &name, broker::Pause pause) override;
    QFuture<Result<qint64>> purge(const broker::DestinationName &name,
                                  broker::Disposal disposal) override;
    QFuture<Result<void>> removeDestination(
        const broker::DestinationName &name, broker::Disposal disposal,
        const Original<broker::DestinationSettings> &original) override;
    QFuture<Result<qint64>> purgeSubscription(broker::SubscriptionId id,
                                              broker::Disposal disposal) override;
    QFuture<Result<void>> removeSubscription(broker::SubscriptionId id,
                                             broker::Disposal disposal) override;
    QFuture<Result<void>> closeConnection(broker::ConnectionId id) override;
    QFuture<Result<void>> rollBack(broker::TransactionId id) override;
    QFuture<Result<broker::BrowsePage>> browse(const broker::BrowseRequest &request) override;
    QFuture<Result<broker::QueuedMessage>> message(broker::SubscriptionId subscription,
                                                   broker::Sequence sequence) override;
    QFuture<Result<void>> send(const broker::DestinationName &name,
                               const AmqpMessage &message) override;
    QFuture<Result<qint64>> removeMessages(broker::SubscriptionId subscription,
                                           const std::vector<broker::Sequence> &sequences,
                                           broker::Disposal disposal) override;
    QFuture<Result<void>> resend(const std::vector<broker::Sequence> &sequences) override;
    QFuture<Result<std::vector<broker::MessageTrace>>> traces() override;

private:
    /// Returns work for the runner that calls `task` with the Administration and a callback.
    template<typename T, typename Task>
    auto onBroker(Task task);

    RequestRunner &m_runner;
    EmbeddedBroker &m_embedded;
};

} // namespace millrace
