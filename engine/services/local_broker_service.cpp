// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_broker_service.h"

#include "engine/broker/administration.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/runtime/messaging/embedded_broker.h"
#include "engine/services/request_runner.h"

namespace millrace {

namespace {

const QString brokerChangeKey = u"broker"_s;

std::pair<QString, QString> disposalAttribute(broker::Disposal disposal)
{
    return {u"messages"_s,
            disposal == broker::Disposal::Discard ? u"discarded"_s
                                                  : u"moved to the dead message queue"_s};
}

std::pair<QString, QString> sequencesAttribute(const std::vector<broker::Sequence> &sequences)
{
    return {u"messageIds"_s, messageIdRanges(sequences)};
}

std::optional<broker::DestinationSettings> destinationSettingsIn(
    broker::Administration &target, const broker::DestinationName &name)
{
    const auto stored = findItemBy(target.status().destinations, &broker::DestinationStatus::name,
                                   name);
    return stored ? std::optional(stored->settings) : std::nullopt;
}

} // namespace

template<typename T, typename Task>
auto LocalBrokerService::onBroker(Task task)
{
    return [this, task]() -> Result<T> {
        ASSIGN_OR_RETURN(broker::Server *const server, m_embedded.server());
        const auto promise = std::make_shared<std::promise<Result<T>>>();
        std::future<Result<T>> future = promise->get_future();
        server->post([task, promise](broker::Broker &running) {
            task(running.administration(),
                 [promise](const Result<T> &result) { promise->set_value(result); });
        });
        // The broker repeats some commits for as long as its disk is full.
        if (future.wait_for(std::chrono::seconds(30)) != std::future_status::ready)
            return Error{ErrorCode::Timeout,
                         u"The broker has not finished yet. Is its disk full?"_s};
        return future.get();
    };
}

QFuture<Result<broker::Status>> LocalBrokerService::status()
{
    return m_runner.run(
        [this, read = onBroker<broker::Status>([](broker::Administration &target, auto done) {
                   done(target.status());
               })] {
            Result<broker::Status> current = read();
            if (current)
                m_embedded.describe(*current);
            return current;
        });
}

QFuture<Result<void>> LocalBrokerService::goOnline(std::optional<int> port)
{
    return m_runner.change(brokerChangeKey, {u"Take the broker online"_s},
                           [=, this] { return m_embedded.goOnline(port); });
}

QFuture<Result<void>> LocalBrokerService::goOffline()
{
    return m_runner.change(brokerChangeKey, {u"Take the broker offline"_s},
                           [=, this] { return m_embedded.goOffline(); });
}

QFuture<Result<broker::Settings>> LocalBrokerService::settings()
{
    return m_runner.run([this] { return m_embedded.settings(); });
}

QFuture<Result<void>> LocalBrokerService::setSettings(const broker::Settings &settings,
                                                      const Original<broker::Settings> &original)
{
    const auto work = [=, this]() -> Result<void> {
        ASSIGN_OR_RETURN(broker::Settings stored, m_embedded.settings());
        if (original.item())
            stored.users = original.item()->users; // They are saved separately.
        RETURN_IF_ERROR(original.check(stored));
        return m_embedded.setSettings(settings);
    };
    return m_runner.change(brokerChangeKey, {u"Save broker settings"_s, broker::toValues(settings)},
                           work);
}

QFuture<Result<void>> LocalBrokerService::setUser(const QString &name,
                                                  const std::optional<QString> &password)
{
    return m_runner.change(
        brokerChangeKey,
        {password ? u"Save broker user"_s : u"Remove broker user"_s, {{u"name"_s, name}}},
        [=, this] { return m_embedded.setUser(name, password); });
}

QFuture<Result<void>> LocalBrokerService::saveDestination(
    const broker::DestinationName &name, const broker::DestinationSettings &settings,
    const Original<broker::DestinationSettings> &original)
{
    broker::SettingValues attributes = broker::toValues(settings);
    attributes.insert(u"destination"_s, name.address());
    const auto work = [=](broker::Administration &target, auto done) {
        const Result<void> checked = original.check(destinationSettingsIn(target, name));
        if (checked)
            target.saveDestination(name, settings, done);
        else
            done(checked);
    };
    return m_runner.change(brokerChangeKey, {u"Save broker destination"_s, attributes},
                           onBroker<void>(work));
}

QFuture<Result<void>> LocalBrokerService::pause(const broker::DestinationName &name,
                                                broker::Pause pause)
{
    return m_runner.change(brokerChangeKey,
                           {pause == broker::Pause::None ? u"Resume broker destination"_s
                                                         : u"Pause broker destination"_s,
                            {{u"destination"_s, name.address()}}},
                           onBroker<void>([=](broker::Administration &target, auto done) {
                               target.pause(name, pause, done);
                           }));
}

QFuture<Result<qint64>> LocalBrokerService::purge(const broker::DestinationName &name,
                                                  broker::Disposal disposal)
{
    return m_runner.change(brokerChangeKey,
                           {u"Purge broker destination"_s,
                            {{u"destination"_s, name.address()}, disposalAttribute(disposal)}},
                           onBroker<qint64>([=](broker::Administration &target, auto done) {
                               target.purge(name, disposal, done);
                           }));
}

QFuture<Result<void>> LocalBrokerService::removeDestination(
    const broker::DestinationName &name, broker::Disposal disposal,
    const Original<broker::DestinationSettings> &original)
{
    return m_runner.change(brokerChangeKey,
                           {u"Remove broker destination"_s,
                            {{u"destination"_s, name.address()}, disposalAttribute(disposal)}},
                           onBroker<void>([=](broker::Administration &target, auto done) {
                               const Result<void> checked = original.check(
                                   destinationSettingsIn(target, name));
                               if (checked)
                                   target.removeDestination(name, disposal, done);
                               else
                                   done(checked);
                           }));
}

QFuture<Result<qint64>> LocalBrokerService::purgeSubscription(broker::SubscriptionId id,
                                                              broker::Disposal disposal)
{
    return m_runner.change(
        brokerChangeKey,
        {u"Purge broker subscription"_s,
         {{u"subscription"_s, QString::number(id)}, disposalAttribute(disposal)}},
        onBroker<qint64>([=](broker::Administration &target, auto done) {
            target.purgeSubscription(id, disposal, done);
        }));
}

QFuture<Result<void>> LocalBrokerService::removeSubscription(broker::SubscriptionId id,
                                                             broker::Disposal disposal)
{
    return m_runner.change(
        brokerChangeKey,
        {u"Remove broker subscription"_s,
         {{u"subscription"_s, QString::number(id)}, disposalAttribute(disposal)}},
        onBroker<void>([=](broker::Administration &target, auto done) {
            target.removeSubscription(id, disposal, done);
        }));
}

QFuture<Result<void>> LocalBrokerService::closeConnection(broker::ConnectionId id)
{
    return m_runner.change(brokerChangeKey,
                           {u"Close broker connection"_s, {{u"connection"_s, QString::number(id)}}},
                           [=, this] {
                               const Result<broker::Server *> server = m_embedded.server();
                               return server ? (*server)->closeConnection(id) : server.error();
                           });
}

QFuture<Result<void>> LocalBrokerService::rollBack(broker::TransactionId id)
{
    return m_runner.change(
        brokerChangeKey,
        {u"Roll back broker transaction"_s, {{u"transaction"_s, QString::number(id)}}},
        onBroker<void>(
            [=](broker::Administration &target, auto done) { done(target.rollBack(id)); }));
}

QFuture<Result<broker::BrowsePage>> LocalBrokerService::browse(const broker::BrowseRequest &request)
{
    return m_runner.runAudited(
        {u"Browse broker messages"_s, {{u"subscription"_s, QString::number(request.subscription)}}},
        onBroker<broker::BrowsePage>(
            [=](broker::Administration &target, auto done) { done(target.browse(request)); }));
}

QFuture<Result<broker::QueuedMessage>> LocalBrokerService::message(
    broker::SubscriptionId subscription, broker::Sequence sequence)
{
    return m_runner.runAudited(
        {u"View broker message"_s,
         {{u"subscription"_s, QString::number(subscription)}, sequencesAttribute({sequence})}},
        onBroker<broker::QueuedMessage>([=](broker::Administration &target, auto done) {
            done(target.message(subscription, sequence));
        }));
}

QFuture<Result<void>> LocalBrokerService::send(const broker::DestinationName &name,
                                               const AmqpMessage &message)
{
    return m_runner.change(brokerChangeKey,
                           {u"Send broker message"_s, {{u"destination"_s, name.address()}}},
                           onBroker<void>([=](broker::Administration &target, auto done) {
                               target.send(name, message, done);
                           }));
}

QFuture<Result<qint64>> LocalBrokerService::removeMessages(
    broker::SubscriptionId subscription, const std::vector<broker::Sequence> &sequences,
    broker::Disposal disposal)
{
    return m_runner.change(brokerChangeKey,
                           {u"Remove broker messages"_s,
                            {{u"subscription"_s, QString::number(subscription)},
                             sequencesAttribute(sequences),
                             disposalAttribute(disposal)}},
                           onBroker<qint64>([=](broker::Administration &target, auto done) {
                               target.removeMessages(subscription, sequences, disposal, done);
                           }));
}

QFuture<Result<void>> LocalBrokerService::resend(const std::vector<broker::Sequence> &sequences)
{
    return m_runner.change(brokerChangeKey,
                           {u"Resend dead messages"_s, {sequencesAttribute(sequences)}},
                           onBroker<void>([=](broker::Administration &target, auto done) {
                               target.resend(sequences, done);
                           }));
}

QFuture<Result<std::vector<broker::MessageTrace>>> LocalBrokerService::traces()
{
    return m_runner.run(onBroker<std::vector<broker::MessageTrace>>(
        [](broker::Administration &target, auto done) { done(target.traces()); }));
}

} // namespace millrace
