// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/broker/administration.h"
#include "engine/broker/server/server.h"
#include "engine/net/amqp/client.h"
#include "engine/net/amqp/message_codec.h"
#include "engine/store/sql_message_store.h"

#include <QTemporaryDir>

#include <future>

namespace millrace::test {

/// Returns the value of `result`, or aborts.
template<typename T>
T valueOf(Result<T> result)
{
    if (!result)
        qFatal("%s", qPrintable(result.error().message));
    return std::move(result).value();
}

inline broker::DestinationName queue(const char *name)
{
    return {broker::DestinationKind::Queue, QString::fromUtf8(name)};
}

inline broker::DestinationName topic(const char *name)
{
    return {broker::DestinationKind::Topic, QString::fromUtf8(name)};
}

/// Returns a persistent text message.
inline AmqpMessage textMessage(const QByteArray &text, const QVariantMap &properties = {})
{
    return {.header = {.isDurable = true},
            .properties = properties,
            .bodyKind = AmqpMessage::BodyKind::Text,
            .body = text};
}

/// The embedded broker on a temporary database. Aborts on errors.
class RunningBroker
{
public:
    RunningBroker()
    {
        SqlStoreOptions options;
        options.database = m_folder.filePath(u"millrace.db"_s);
        m_store = valueOf(SqlMessageStore::open(options));
        server = valueOf(
            broker::Server::start({options.database, m_store->writers(), m_store->codec()}));
        server->goOnline();
    }

    amqp::ConnectLocally connectLocally()
    {
        return [this] { return server->connectLocally(); };
    }

    std::unique_ptr<amqp::Client> connect(amqp::ClientOptions options = {})
    {
        options.connectLocally = connectLocally();
        return valueOf(amqp::Client::connect(options, {}));
    }

    void put(const broker::DestinationName &name, const AmqpMessage &message)
    {
        const auto client = connect();
        const amqp::Client::Outgoing outgoing{valueOf(client->openSender({name}, {})),
                                              valueOf(amqp::encodeMessage(message))};
        const amqp::SendOutcome outcome = client->send({outgoing}, {}).front();
        if (outcome.kind != amqp::SendOutcome::Kind::Accepted)
            qFatal("%s", qPrintable(outcome.error));
    }

    /// Waits for a message and acknowledges it.
    static AmqpMessage take(amqp::Client &client, amqp::Client::LinkId receiver)
    {
        const amqp::Received received = valueOf(client.receive(receiver, {}));
        if (!client.settle(received.delivery, amqp::Settlement::Accept, {}, {}))
            qFatal("The acknowledgment was not confirmed.");
        return valueOf(amqp::decodeMessage(received.encoded));
    }

    AmqpMessage take(const broker::DestinationName &name)
    {
        const auto client = connect();
        return take(*client, valueOf(client->openReceiver({name}, {})));
    }

    void configure(const broker::DestinationName &name, const broker::DestinationSettings &settings)
    {
        std::promise<bool> saved;
        server->post([&](broker::Broker &core) {
            core.administration().saveDestination(
                name, settings, [&](const Result<void> &result) { saved.set_value(result.ok()); });
        });
        if (!saved.get_future().get())
            qFatal("Cannot save the destination.");
    }

    /// Returns the number of messages in a destination, including unacknowledged ones.
    qint64 depth(const broker::DestinationName &name)
    {
        std::promise<broker::Status> status;
        server->post(
            [&](broker::Broker &core) { status.set_value(core.administration().status()); });
        const auto all = status.get_future().get().destinations;
        const auto found = std::ranges::find(all, name, &broker::DestinationStatus::name);
        return found == all.end() ? 0 : found->messages;
    }

private:
    QTemporaryDir m_folder;
    std::unique_ptr<SqlMessageStore> m_store;

public:
    std::unique_ptr<broker::Server> server; ///< Last, because it uses the store.
};

} // namespace millrace::test
