// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/broker_product.h"
#include "engine/net/amqp/transport.h"
#include "tests/engine/net/amqp/running_broker.h"
#include "tests/support/test_main.h"

namespace tst_amqp_client {

using namespace millrace;
using namespace millrace::amqp;
using namespace millrace::test;
using Kind = SendOutcome::Kind;

std::vector<Client::Outgoing> numbered(Client::LinkId sender, int count)
{
    std::vector<Client::Outgoing> messages;
    for (int i = 0; i < count; ++i)
        messages.push_back({sender, valueOf(encodeMessage(textMessage(QByteArray::number(i))))});
    return messages;
}

class TestAmqpClient : public QObject
{
    Q_OBJECT

    std::unique_ptr<RunningBroker> m_broker;

private Q_SLOTS:
    void initTestCase() { m_broker = std::make_unique<RunningBroker>(); }
    void cleanupTestCase() { m_broker.reset(); }

    void keepsTheOrderOfABatch()
    {
        const auto client = m_broker->connect();
        auto messages = numbered(valueOf(client->openSender({queue("batch")}, {})), 30);
        const AmqpMessage large = textMessage(QByteArray(3 << 20, 'x'));
        messages[10].encoded = valueOf(encodeMessage(large));
        for (const SendOutcome &outcome : client->send(messages, {}))
            QVERIFY2(outcome.kind == Kind::Accepted, qPrintable(outcome.error));
        const auto receiver = valueOf(client->openReceiver({queue("batch"), {}, {}, 8}, {}));
        for (int i = 0; i < 30; ++i) {
            QVERIFY(RunningBroker::take(*client, receiver).body
                    == (i == 10 ? large.body : QByteArray::number(i)));
        }
        QCOMPARE(m_broker->depth(queue("batch")), 0);
    }

    void nothingOvertakesARefusedMessage()
    {
        m_broker->configure(queue("small"), {.maxBytesPerMsg = 500});
        const auto client = m_broker->connect();
        auto messages = numbered(valueOf(client->openSender({queue("small"), {}, true}, {})), 4);
        messages[1].encoded = valueOf(encodeMessage(textMessage(QByteArray(1000, 'x'))));
        const std::vector<SendOutcome> outcomes = client->send(messages, {});
        QCOMPARE(outcomes[0].kind, Kind::Accepted);
        QCOMPARE(outcomes[1].kind, Kind::Rejected);
        QVERIFY(!outcomes[1].condition.isEmpty());
        QVERIFY(outcomes[3].kind == Kind::Released || outcomes[3].kind == Kind::NotSent);
        QCOMPARE(m_broker->depth(queue("small")), 1);
    }

    void asksForDeduplication()
    {
        AmqpMessage message = textMessage("a");
        message.messageId = u"1"_s;
        for (int i = 0; i < 2; ++i) {
            const auto client = m_broker->connect();
            const auto sender = valueOf(client->openSender({queue("once"), u"me"_s}, {}));
            QCOMPARE(client->send({{sender, valueOf(encodeMessage(message))}}, {}).front().kind,
                     Kind::Accepted);
        }
        QCOMPARE(m_broker->depth(queue("once")), 1);
    }

    void releasesAndRejects()
    {
        m_broker->put(queue("picky"), textMessage("a"));
        m_broker->put(queue("picky"), textMessage("b"));
        const auto client = m_broker->connect();
        const auto receiver = valueOf(client->openReceiver({queue("picky")}, {}));
        for (const Settlement settlement : {Settlement::Release, Settlement::Reject}) {
            const Received received = valueOf(client->receive(receiver, {}));
            QCOMPARE(valueOf(decodeMessage(received.encoded)).body, "a");
            QVERIFY(client->settle(received.delivery, settlement, u"no"_s, {}));
        }
        QCOMPARE(RunningBroker::take(*client, receiver).body, "b");
        QCOMPARE(m_broker->take(queue("mq.sys.dmq")).body, "a");
    }

    void durableSubscriptionOutlivesTheClient()
    {
        const ReceiverOptions options{topic("news"), u"ward = 'ICU'"_s, u"icu"_s};
        QVERIFY(m_broker->connect({.clientId = u"me"_s})->openReceiver(options, {}));
        m_broker->put(topic("news"), textMessage("no", {{u"ward"_s, u"ER"_s}}));
        m_broker->put(topic("news"), textMessage("yes", {{u"ward"_s, u"ICU"_s}}));
        const auto client = m_broker->connect({.clientId = u"me"_s});
        QCOMPARE(RunningBroker::take(*client, valueOf(client->openReceiver(options, {}))).body,
                 "yes");
    }

    void survivesARefusedLink()
    {
        const auto client = m_broker->connect();
        const auto refused = client->openReceiver({queue("a"), u"= ="_s}, {});
        QVERIFY(!refused);
        QCOMPARE(refused.error().code, ErrorCode::Invalid);
        QVERIFY(client->openReceiver({queue("a")}, {}));
    }

    void goesOnBehindAnOversizedMessage()
    {
        m_broker->put(queue("large"), textMessage(QByteArray(2000, 'x')));
        m_broker->put(queue("large"), textMessage("small"));
        auto client = m_broker->connect({.maxMessageBytes = 1000});
        const auto receiver = valueOf(client->openReceiver({queue("large")}, {}));
        const Received large = valueOf(client->receive(receiver, {}));
        QVERIFY(large.encoded.isEmpty() && large.size > 2000);
        QVERIFY(client->settle(large.delivery, Settlement::Keep, {}, {}));

        const Received small = valueOf(client->receive(receiver, {}));
        QVERIFY(small.encoded.contains("small"));
        QVERIFY(client->settle(small.delivery, Settlement::Accept, {}, {}));
        client.reset();
        QCOMPARE(m_broker->take(queue("large")).body.size(), 2000);
    }

    void givesUpWaitingForCredit()
    {
        m_broker->configure(queue("closed"), {.pause = broker::Pause::Producers});
        const auto client = m_broker->connect();
        const auto sender = valueOf(client->openSender(
            {.destination = queue("closed"), .creditTimeout = std::chrono::milliseconds(1)}, {}));
        const std::vector<amqp::SendOutcome> outcomes = client->send(numbered(sender, 2), {});
        QCOMPARE(outcomes.at(0).kind, Kind::Released);
        QCOMPARE(outcomes.at(1).kind, Kind::NotSent);
        QVERIFY(client->isConnected());
    }

    void stopsWaiting()
    {
        m_broker->configure(queue("paused"), {.pause = broker::Pause::All});
        const auto client = m_broker->connect();
        const auto receiver = valueOf(client->openReceiver({queue("paused")}, {}));
        const auto sender = valueOf(client->openSender({queue("paused")}, {}));
        std::stop_source stop;
        auto waiting = std::async([&] { return client->receive(receiver, stop.get_token()); });
        QCOMPARE(m_broker->depth(queue("paused")), 0);
        stop.request_stop();
        QCOMPARE(waiting.get().error().code, ErrorCode::Stopped);
        QCOMPARE(client->send(numbered(sender, 1), stop.get_token()).front().kind, Kind::NotSent);
        QVERIFY(client->isConnected());
    }

    void logsIn()
    {
        const auto check = [](const QString &user, const QString &password) {
            return user == u"ann" && password == u"right";
        };
        const SocketAddress address = valueOf(
            m_broker->server->listen({.host = u"127.0.0.1"_s, .authenticate = check}));
        ClientOptions options{.url = u"amqp://"_s + address.text(), .user = u"ann"_s};
        options.password = u"right"_s;
        QVERIFY(Client::connect(options, {}));
        options.password = u"wrong"_s;
        const auto refused = Client::connect(options, {});
        QVERIFY(!refused);
        QCOMPARE(refused.error().code, ErrorCode::Invalid);

        options.password = u"right"_s;
        options.tls = valueOf(TlsContext::create({.verifiesPeer = false}, TlsRole::Client));
        QVERIFY(!Client::connect(options, {}));
        options.url = u"amqps://"_s + address.text();
        QVERIFY(!Client::connect(options, {}));
    }

    void noticesThatTheBrokerIsGone()
    {
        const auto client = m_broker->connect();
        const auto sender = valueOf(client->openSender({queue("gone")}, {}));
        const auto receiver = valueOf(client->openReceiver({queue("gone")}, {}));
        m_broker->server->goOffline();
        m_broker->server->goOnline();
        QCOMPARE(client->receive(receiver, {}).error().code, ErrorCode::Io);
        QVERIFY(!client->isConnected());
        QCOMPARE(client->send(numbered(sender, 1), {}).front().kind, Kind::NotSent);
    }

    void administratorClosesOneConnection()
    {
        RunningBroker running;
        const auto closed = running.connect();
        const auto receiver = valueOf(closed->openReceiver({queue("q")}, {}));
        std::promise<broker::Status> status;
        running.server->post(
            [&](broker::Broker &core) { status.set_value(core.administration().status()); });
        const broker::ConnectionId id = status.get_future().get().connections.at(0).id;
        const auto other = running.connect();

        QVERIFY(running.server->closeConnection(id));
        QVERIFY(!closed->receive(receiver, {}));
        QVERIFY(other->openSender({queue("q")}, {}));
        QVERIFY(running.server->closeConnection(id + 100).error().code == ErrorCode::NotFound);
    }

    void transportReportsAFailureBeforeItsFirstEvent()
    {
        Transport transport(valueOf(Socket::connectedPair()).first, Transport::Role::Client);
        bool hasFailed = false;
        for (int round = 0; round < 3; ++round) {
            transport.write();
            while (pn_event_t *event = transport.nextEvent())
                hasFailed |= pn_event_type(event) == PN_TRANSPORT_ERROR;
        }
        QVERIFY(hasFailed);
    }

    void addressesFollowTheProduct()
    {
        using Use = BrokerProduct::Use;
        const BrokerProduct three = BrokerProduct::find({u"RabbitMQ"_s, u"3.10.8"_s, {}, {}});
        const BrokerProduct four = BrokerProduct::find({u"RabbitMQ"_s, u"4.1.0"_s, {}, {}});
        QCOMPARE(valueOf(three.addressOf(queue("a/b c"), Use::Sending)), "/amq/queue/a%2Fb c");
        QCOMPARE(valueOf(four.addressOf(queue("a/b c"), Use::Sending)), "/queues/a%2Fb%20c");
        QCOMPARE(valueOf(BrokerProduct().addressOf(queue("a/b c"), Use::Sending)), "a/b c");
        QVERIFY(!four.addressOf(topic("a"), Use::Receiving));
        QVERIFY(!BrokerProduct().addressOf(queue(""), Use::Sending));
    }
};

MILLRACE_TEST(TestAmqpClient)

} // namespace tst_amqp_client

#include "tst_amqp_client.moc"
