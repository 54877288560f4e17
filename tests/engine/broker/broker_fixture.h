// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/administration.h"
#include "engine/broker/broker.h"
#include "engine/net/amqp/message_codec.h"
#include "engine/store/sql_message_store.h"
#include "tests/engine/store/test_database.h"

#include <list>

namespace millrace::broker {

/// Returns a persistent text message.
inline AmqpMessage textMessage(const QByteArray &text, int priority = 4,
                               const QVariantMap &properties = {})
{
    return {.header = {true, priority},
            .properties = properties,
            .bodyKind = AmqpMessage::BodyKind::Text,
            .body = text};
}

/// Runs a Broker on the test's thread, with a clock that the test sets and clients that record
/// what they get. Setup that fails ends the process.
class BrokerFixture
{
public:
    struct Producer : ProducerLink
    {
        void resumed() override { ++resumptions; }
        void closed(const Error &) override { isClosed = true; }

        ProducerId id = 0;
        int resumptions = 0;
        bool isClosed = false;
    };
    struct Consumer : ConsumerLink
    {
        void deliver(qint64 tag, const QByteArray &encoded) override
        {
            tags.push_back(tag);
            messages.push_back(*amqp::decodeMessage(encoded));
        }
        void drained() override { ++drains; }
        void closed(const Error &) override { isClosed = true; }
        /// Returns the bodies, each followed by a star if it is flagged as redelivered.
        QByteArray texts() const
        {
            QByteArrayList all;
            for (const AmqpMessage &message : messages)
                all << message.body + (message.header.deliveryCount > 0 ? "*" : "");
            return all.join(' ');
        }

        ConsumerId id = 0;
        ConnectionId connection = 0;
        std::vector<qint64> tags;
        std::vector<AmqpMessage> messages;
        int drains = 0;
        bool isClosed = false;
    };

    explicit BrokerFixture(const SqlStoreOptions &options)
        : m_store(required(SqlMessageStore::open(options)))
    {
        restart();
    }

    void restart()
    {
        m_broker.reset();
        m_broker = required(Broker::open({m_store->database(),
                                          m_store->writers(),
                                          m_store->codec(),
                                          [this](std::function<void()> task) {
                                              const std::lock_guard lock(m_mutex);
                                              m_posted.push_back(std::move(task));
                                              m_changed.notify_one();
                                          },
                                          {},
                                          [this] { return now; },
                                          [this](Step step) {
                                              if (afterStep)
                                                  afterStep(step);
                                          }}));
    }

    Broker *operator->() { return m_broker.get(); }
    const SecretKey &key() const { return m_store->key(); }
    Administration &admin() { return m_broker->administration(); }

    /// Runs the broker until it has nothing left to do.
    void settle()
    {
        for (m_broker->flush(); m_broker->isCommitting(); m_broker->flush()) {
            std::unique_lock lock(m_mutex);
            m_changed.wait(lock, [this] { return !m_posted.empty(); });
            const auto tasks = std::exchange(m_posted, {});
            lock.unlock();
            for (const auto &task : tasks)
                task();
        }
    }
    void advance(Timestamp milliseconds)
    {
        now += milliseconds;
        m_broker->tick();
        settle();
    }
    /// Calls `request` with a callback, settles, and returns what the callback got, or Timeout.
    template<typename T = void, typename Request>
    Result<T> await(const Request &request)
    {
        const auto outcome = std::make_shared<Result<T>>(Error{ErrorCode::Timeout, u"no answer"_s});
        request([outcome](const Result<T> &result) { *outcome = result; });
        settle();
        return *outcome;
    }

    ConnectionId connect(const QString &clientId = u"client"_s)
    {
        return m_broker->connect({.clientId = clientId});
    }
    Producer &producer(const QString &address, ProducerOptions options = {})
    {
        options.connection = options.connection == 0 ? connect(u"producer"_s) : options.connection;
        options.target = Address{address};
        Producer &added = m_producers.emplace_back();
        added.id = required(m_broker->openProducer(options, added));
        return added;
    }
    Result<Consumer *> tryConsumer(const QString &address, ConsumerOptions options = {},
                                   qint64 credit = 100)
    {
        Consumer &added = m_consumers.emplace_back();
        added.connection = options.connection = options.connection == 0 ? connect()
                                                                        : options.connection;
        options.source = {address};
        const Result<ConsumerId> id = m_broker->openConsumer(options, added,
                                                             [](const Result<void> &) {});
        if (!id)
            return id.error();
        m_broker->setCredit(added.id = *id, credit);
        settle();
        return &added;
    }
    Consumer &consumer(const QString &address, const ConsumerOptions &options = {},
                       qint64 credit = 100)
    {
        return *required(tryConsumer(address, options, credit));
    }
    void leave(const Consumer &consumer, Broker::Departure departure = Broker::Departure::Closed)
    {
        m_broker->disconnect(consumer.connection, departure);
        settle();
    }

    Result<void> send(const Producer &producer, const AmqpMessage &message,
                      std::optional<TransactionId> transaction = {})
    {
        return await([&](auto done) {
            m_broker->send(producer.id, *amqp::encodeMessage(message), transaction, done);
        });
    }
    /// Sends each word of `texts` without waiting in between, and returns those that were
    /// confirmed.
    QByteArray sendAll(const Producer &producer, const QByteArray &texts)
    {
        QByteArrayList confirmed;
        for (const QByteArray &text : texts.split(' ')) {
            m_broker->send(producer.id, *amqp::encodeMessage(textMessage(text)), {},
                           [&confirmed, text](const Result<void> &result) {
                               if (result)
                                   confirmed << text;
                           });
        }
        settle();
        return confirmed.join(' ');
    }
    Result<void> answer(const Consumer &consumer, size_t index, const Outcome &outcome = {},
                        std::optional<TransactionId> transaction = {})
    {
        return await([&](auto done) {
            m_broker->settle(consumer.id, consumer.tags.at(index), outcome, transaction, done);
        });
    }
    Result<void> configure(const DestinationName &name, const DestinationSettings &settings)
    {
        return await([&](auto done) { admin().saveDestination(name, settings, done); });
    }

    DestinationStatus status(const DestinationName &name)
    {
        const std::vector<DestinationStatus> all = admin().status().destinations;
        const auto found = std::ranges::find(all, name, &DestinationStatus::name);
        return found == all.end() ? DestinationStatus{.name = {}, .messages = -1} : *found;
    }
    std::vector<QueuedMessage> deadMessages()
    {
        return required(admin().browse({deadSubscription})).messages;
    }
    /// Returns "body:REASON" for each dead message.
    QByteArray deadTexts()
    {
        QByteArrayList all;
        for (const QueuedMessage &dead : deadMessages()) {
            const AmqpMessage message =
                required(admin().message(deadSubscription, dead.sequence)).message;
            all << message.body + ':'
                    + message.properties.value(DeadProperty::reason).toByteArray();
        }
        return all.join(' ');
    }

    static constexpr SubscriptionId deadSubscription = 1;
    Timestamp now = 1'800'000'000'000;
    std::function<void(Step)> afterStep;

private:
    template<typename T>
    static T required(Result<T> result)
    {
        if (!result)
            qFatal("%s", qPrintable(result.error().message));
        return std::move(*result);
    }

    const std::unique_ptr<SqlMessageStore> m_store;
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::vector<std::function<void()>> m_posted;
    std::list<Producer> m_producers;
    std::list<Consumer> m_consumers;
    std::unique_ptr<Broker> m_broker;
};

} // namespace millrace::broker
