// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/connectors/builtin_connectors.h"
#include "tests/engine/connectors/connector_fixture.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"

#include <latch>
#include <thread>

namespace tst_tcp_sender {

using namespace millrace;
using namespace millrace::test;

namespace {

using Answer = MllpResponder::Answer;

Answer nothing(const QByteArray &)
{
    return {};
}

} // namespace

class tst_TcpSender : public QObject
{
    Q_OBJECT

private:
    RecordingHost m_host;
    std::unique_ptr<DestinationConnector> m_sender;
    PropertyTree m_properties;
    QString m_warning;

    static Result<std::unique_ptr<DestinationConnector>> make(const PropertyTree &properties,
                                                              FakeChannel &host,
                                                              const ConnectorLimits &options = {})
    {
        const ConnectorRegistry registry = builtinConnectors(options);
        return registry.find(u"TCP Sender"_s, ConnectorMode::Destination)
            ->createDestination(host.context({}, destinationConfig(u"TCP Sender"_s, properties),
                                             registry.limits()));
    }

    static PropertyTree settings(quint16 port, const QByteArrayList &changes = {})
    {
        PropertyTree properties = defaultProperties(u"TcpDispatcherProperties"_s);
        properties.set("remotePort", QByteArray::number(port));
        properties.set("responseTimeout", "20000");
        for (const QByteArray &change : changes)
            properties.set(change.left(change.indexOf('=')), change.mid(change.indexOf('=') + 1));
        return properties;
    }

    void use(quint16 port, const QByteArrayList &changes = {}, const ConnectorLimits &options = {})
    {
        m_properties = settings(port, changes);
        m_sender = make(m_properties, m_host, options).value();
        QVERIFY(m_sender->start().ok());
    }

    Response send(const QByteArray &content, std::stop_token stop = {})
    {
        PropertyTree properties = m_properties;
        properties.set("template", content);
        ConnectorMessage message;
        OutgoingMessage outgoing;
        outgoing.properties = &properties;
        outgoing.message = &message;
        outgoing.warn = [this](const Diagnostic &warning) {
            m_warning = warning.text();
            return Result<void>();
        };
        return m_sender->send(outgoing, stop);
    }

private Q_SLOTS:
    void cleanup()
    {
        if (m_sender)
            m_sender->stop();
        m_sender.reset();
    }

    void sendsAndReturnsTheReply()
    {
        MllpResponder peer(MllpResponder::always("MSA|AA|1"));
        use(peer.port());
        QCOMPARE(m_sender->endpoint(), u"127.0.0.1:%1"_s.arg(peer.port()));
        const Response response = send("MSH|one");
        QVERIFY(response.status == MessageStatus::Sent);
        QCOMPARE(response.message, QByteArray("MSA|AA|1"));
        QCOMPARE(response.statusMessage, u"Message successfully sent."_s);
        QCOMPARE(response.error, QString());
        QVERIFY(response.check == ResponseCheck::Validate);
        QCOMPARE(peer.received(), std::vector<QByteArray>{"MSH|one"});
        QVERIFY(m_host.hasEvent(ConnectionState::Connected, QString::number(peer.port())));
        QVERIFY(m_host.hasEvent(ConnectionState::Disconnected, QString::number(peer.port())));
    }

    void validationIsLeftOutWhereItIsOff()
    {
        MllpResponder peer(MllpResponder::always("x"));
        use(peer.port(), {"destinationConnectorProperties/validateResponse=false"});
        QVERIFY(send("x").check == ResponseCheck::None);
    }

    void anEmptyReplyIsAReply()
    {
        MllpResponder peer(MllpResponder::always(""));
        use(peer.port());
        const Response response = send("x");
        QVERIFY(response.status == MessageStatus::Sent);
        QCOMPARE(response.message, QByteArray());
    }

    void peersThatDoNotAnswerRight_data()
    {
        QTest::addColumn<QByteArrayList>("changes");
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<bool>("closes");
        QTest::addColumn<QString>("status");
        QTest::addColumn<QString>("told");
        const QString queued = u"QUEUED"_s;
        const QByteArray shortWait = "responseTimeout=50";
        const QByteArray longWait = "responseTimeout=2000"; // The answer must arrive within it.
        QTest::newRow("stalls, queue") << QByteArrayList{shortWait} << QByteArray() << false
                                       << queued << u"Timeout waiting for response"_s;
        QTest::newRow("stalls, error")
            << QByteArrayList{shortWait, "queueOnResponseTimeout=false"} << QByteArray() << false
            << u"ERROR"_s << u"Timeout waiting for response"_s;
        QTest::newRow("stalls in its answer")
            << QByteArrayList{longWait} << QByteArray("\x0bMSA|A") << false << queued
            << u"6 bytes were received without the end of message bytes 0x1C0D"_s;
        QTest::newRow("junk, then stalls")
            << QByteArrayList{longWait} << QByteArray("what?") << false << queued
            << u"5 bytes were received without the start of message bytes 0x0B; the first is 0x77"_s;
        QTest::newRow("junk, then drops") << QByteArrayList{} << QByteArray("what?") << true
                                          << queued << u"5 bytes were received"_s;
        QTest::newRow("drops") << QByteArrayList{} << QByteArray() << true << queued
                               << u"without a response"_s;
        QTest::newRow("drops in its answer") << QByteArrayList{} << QByteArray("\x0bMSA|A") << true
                                             << u"ERROR"_s << u"in the middle of its response"_s;
        QTest::newRow("endless answer")
            << QByteArrayList{} << QByteArray('\x0b' + QByteArray(5000, 'x')) << false << u"ERROR"_s
            << u"a frame of more than 1000 bytes"_s;
    }

    void peersThatDoNotAnswerRight()
    {
        QFETCH(const QByteArrayList, changes);
        QFETCH(const QByteArray, answer);
        QFETCH(const bool, closes);
        QFETCH(const QString, status);
        QFETCH(const QString, told);
        MllpResponder peer([&](const QByteArray &) {
            return Answer{answer, closes ? Answer::Then::Close : Answer::Then::GoOn};
        });
        use(peer.port(), changes + QByteArrayList{"keepConnectionOpen=true"},
            {.maxFrameBytes = 1000});
        const Response response = send("x");
        QCOMPARE(statusName(response.status), status);
        // These peers have begun to answer, and will not complete that.
        QCOMPARE(response.retry == SendRetry::Never,
                 answer.startsWith('\x0b') && changes.isEmpty());
        QVERIFY2(response.statusMessage.contains(told), qPrintable(response.statusMessage));
        QVERIFY2(response.error.startsWith(u"TCP Sender error\nERROR MESSAGE: "_s
                                           + response.statusMessage),
                 qPrintable(response.error));
        QCOMPARE(response.message, QByteArray());
        QVERIFY(response.check == ResponseCheck::None);
        QVERIFY(m_host.hasEvent(ConnectionState::Failure, told));
        // A late response must not be mistaken for the response to the next message.
        send("y");
        QCOMPARE(peer.connectionCount(), 2);
    }

    // Junk, one byte at a time, keeps the connection from falling silent but is no response.
    void aPeerThatOnlyBabblesIsGivenUp()
    {
        MllpResponder peer([](const QByteArray &) { return Answer{{}, Answer::Then::Babble}; });
        use(peer.port(), {"responseTimeout=100"});
        const Response response = send("x");
        QVERIFY(response.status == MessageStatus::Queued);
        QVERIFY(response.statusMessage.startsWith(u"Timeout waiting for response"_s));
    }

    void connectionRefused()
    {
        const quint16 port = freePort();
        use(port);
        const Response response = send("x");
        QVERIFY(response.status == MessageStatus::Queued);
        QCOMPARE(response.statusMessage,
                 u"Error connecting to 127.0.0.1:%1: Connection refused"_s.arg(port));
        QVERIFY(m_host.hasEvent(ConnectionState::Failure, u"Connection refused"_s));
    }

    void whereToIsTakenFromTheMessage_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("told");
        QTest::newRow("address") << QByteArray("remoteAddress") << QByteArray()
                                 << u"remoteAddress is empty"_s;
        QTest::newRow("unknown address")
            << QByteArray("remoteAddress") << QByteArray("no.such.host.invalid")
            << u"no.such.host.invalid"_s;
        QTest::newRow("port") << QByteArray("remotePort") << QByteArray("${port}")
                              << u"remotePort is \"${port}\""_s;
        QTest::newRow("no port") << QByteArray("remotePort") << QByteArray()
                                 << u"remotePort is empty"_s;
    }

    void whereToIsTakenFromTheMessage()
    {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, value);
        QFETCH(const QString, told);
        use(1);
        m_properties.set(key, value);
        const Response response = send("x");
        QVERIFY(response.status == MessageStatus::Queued);
        QVERIFY2(response.statusMessage.contains(told), qPrintable(response.statusMessage));
    }

    void theResponseMayBeIgnored()
    {
        MllpResponder peer(nothing);
        use(peer.port(), {"ignoreResponse=true"});
        const Response response = send("x");
        QVERIFY(response.status == MessageStatus::Sent);
        QCOMPARE(response.statusMessage, u"Message successfully sent."_s);
        QCOMPARE(response.message, QByteArray());
        QVERIFY(response.check == ResponseCheck::None);
        QVERIFY(peer.waitForFrames(1));
        QCOMPARE(peer.received().size(), 1u);
    }

    void connectionsAreKeptWhereThatIsSet_data()
    {
        QTest::addColumn<QByteArrayList>("changes");
        QTest::addColumn<int>("connections");
        QTest::newRow("one per message") << QByteArrayList{} << 5;
        QTest::newRow("kept") << QByteArrayList{"keepConnectionOpen=true"} << 1;
        QTest::newRow("kept for ever")
            << QByteArrayList{"keepConnectionOpen=true", "sendTimeout=0"} << 1;
        QTest::newRow("kept, ignoring responses")
            << QByteArrayList{"keepConnectionOpen=true", "ignoreResponse=true"} << 1;
    }

    void connectionsAreKeptWhereThatIsSet()
    {
        QFETCH(const QByteArrayList, changes);
        QFETCH(const int, connections);
        MllpResponder peer(MllpResponder::always("ok"));
        use(peer.port(), changes);
        for (int i = 0; i < 5; ++i) // receiving threads come and go: each from a thread of its own
            std::thread([&] {
                QVERIFY(send(QByteArray::number(i)).status == MessageStatus::Sent);
            }).join();
        QVERIFY(peer.waitForFrames(5));
        QCOMPARE(peer.received().size(), 5u);
        QCOMPARE(peer.connectionCount(), connections);
    }

    void severalQueueThreadsDoNotShareConnections()
    {
        MllpResponder peer(MllpResponder::always("ok"));
        use(peer.port(),
            {"keepConnectionOpen=true", "destinationConnectorProperties/queueEnabled=true",
             "destinationConnectorProperties/threadCount=2"});
        std::latch both(2);
        {
            std::vector<std::jthread> running;
            for (int t = 0; t < 2; ++t) {
                running.emplace_back([&] {
                    send("a");
                    both.arrive_and_wait(); // now there are two idle connections, or one that both
                                            // would take
                    for (int i = 0; i < 20; ++i)
                        send("b");
                });
            }
        }
        QCOMPARE(peer.received().size(), 42u);
        QCOMPARE(peer.connectionCount(), 2);
    }

    void aConnectionThatThePeerClosedIsNotUsedAgain()
    {
        MllpResponder peer(
            [](const QByteArray &) { return Answer{mllpFrame("ok"), Answer::Then::Close}; });
        use(peer.port(), {"keepConnectionOpen=true"});
        for (int i = 0; i < 20; ++i) {
            QVERIFY(send("x").status == MessageStatus::Sent);
            QVERIFY(peer.waitUntilDisconnected());
        }
        QCOMPARE(peer.connectionCount(), 20);
    }

    void ignoresUnsolicitedResponse()
    {
        MllpResponder peer([](const QByteArray &content) {
            return Answer{mllpFrame("reply to " + content) + mllpFrame("late")};
        });
        use(peer.port(), {"keepConnectionOpen=true"});
        QCOMPARE(send("1").message, QByteArray("reply to 1"));
        QCOMPARE(send("2").message, QByteArray("reply to 2"));
        QCOMPARE(peer.connectionCount(), 1);
    }

    void skipsLateAcknowledgments()
    {
        QByteArray late;
        MllpResponder peer([&late](const QByteArray &message) {
            const QByteArray id = message.split('|').value(9);
            return Answer{std::exchange(late, mllpFrame("MSA|AA|" + id))
                          + mllpFrame("MSA|CA|" + id)};
        });
        use(peer.port(), {"keepConnectionOpen=true", "sendTimeout=0"});
        for (const QByteArray &id : QByteArrayList{"1", "2", "3", "1", "5"})
            QCOMPARE(send("MSH|^~\\&|A|B|C|D|2026||ADT|" + id + "|P").message, "MSA|CA|" + id);
        QCOMPARE(peer.connectionCount(), 1);
    }

    void idleConnectionsAreClosed()
    {
        MllpResponder peer(MllpResponder::always("ok"));
        use(peer.port(), {"keepConnectionOpen=true", "sendTimeout=20"});
        QVERIFY(send("x").status == MessageStatus::Sent);
        QVERIFY(m_host.waitFor(ConnectionState::Disconnected, QString::number(peer.port())));
        QVERIFY(peer.waitUntilDisconnected());
        QVERIFY(send("x").status == MessageStatus::Sent);
    }

    void stopClosesKeptConnections()
    {
        MllpResponder peer(MllpResponder::always("ok"));
        use(peer.port(), {"keepConnectionOpen=true", "sendTimeout=0"});
        QVERIFY(send("x").status == MessageStatus::Sent);
        QCOMPARE(peer.openConnectionCount(), 1);
        m_sender->stop();
        QVERIFY(peer.waitUntilDisconnected());
        QVERIFY(m_sender->start().ok());
        QVERIFY(send("x").status == MessageStatus::Sent);
    }

    void sendsRunAtTheSameTime()
    {
        constexpr int threads = 8;
        std::latch all(threads);
        MllpResponder peer([&](const QByteArray &content) {
            if (content.startsWith("first"))
                all.arrive_and_wait(); // none is answered before all are there
            return Answer{mllpFrame("re " + content)};
        });
        use(peer.port(), {"keepConnectionOpen=true"});
        std::atomic<int> right = 0;
        {
            std::vector<std::jthread> running;
            for (int t = 0; t < threads; ++t) {
                running.emplace_back([&, t] {
                    for (int i = 0; i < 50; ++i) {
                        const QByteArray content = (i == 0 ? "first " : "next ")
                            + QByteArray::number(t * 1000 + i);
                        right += send(content).message == "re " + content;
                    }
                });
            }
        }
        QCOMPARE(right.load(), threads * 50);
        QCOMPARE(peer.connectionCount(), threads);
    }

    void stopRequestsEndTheWait()
    {
        Gate asked;
        MllpResponder peer([&](const QByteArray &) {
            asked.open();
            return Answer{};
        });
        use(peer.port(), {"responseTimeout=0"});
        std::stop_source stop;
        Response response;
        std::thread sender([&] { response = send("x", stop.get_token()); });
        QVERIFY(asked.wait());
        stop.request_stop();
        sender.join();
        QVERIFY(response.status == MessageStatus::Queued);
        QVERIFY2(response.error.contains(u"halted"_s), qPrintable(response.error));
        QVERIFY(send("y", stop.get_token()).status == MessageStatus::Queued);
    }

    void aLargeMessageAndReply()
    {
        const QByteArray content(50 << 20, 'x');
        MllpResponder peer([](const QByteArray &asked) { return Answer{mllpFrame(asked)}; });
        use(peer.port());
        QVERIFY(send(content).message == content);
    }

    void characterSetsAndBytes()
    {
        MllpResponder peer([](const QByteArray &asked) { return Answer{mllpFrame(asked)}; });
        use(peer.port(), {"charsetEncoding=ISO-8859-1"});
        QCOMPARE(send("M\xc3\xbcller").message, QByteArray("M\xc3\xbcller"));
        QCOMPARE(peer.received().back(), QByteArray("M\xfcller"));
        m_sender->stop();
        use(peer.port(), {"dataTypeBinary=true"});
        send("AAEC/w==");
        QCOMPARE(peer.received().back(), QByteArray("\0\1\2\xff", 4));
        QVERIFY(send("?!").status == MessageStatus::Error);
    }

    void warnsOfReplacedCharacters()
    {
        MllpResponder peer(MllpResponder::always("x"));
        use(peer.port(), {"charsetEncoding=ISO-8859-1"});
        send("5 \u03bcg \u22653?");
        QCOMPARE(peer.received(), std::vector<QByteArray>{"5 ?g ?3?"});
        QVERIFY(m_warning.contains(u"ISO-8859-1 lacks"));
    }

    void customFraming()
    {
        MllpResponder peer([](const QByteArray &asked) {
            return Answer{"<<" + asked + ">>", Answer::Then::Close};
        });
        use(peer.port(),
            {"transmissionModeProperties/pluginPointName=Basic",
             "transmissionModeProperties/startOfMessageBytes=0B",
             "transmissionModeProperties/endOfMessageBytes=1C0D"});
        QVERIFY(send("x").status == MessageStatus::Queued); // the reply is in another frame
        m_sender->stop();
        MllpResponder plain(
            [](const QByteArray &asked) { return Answer{"plain " + asked, Answer::Then::Close}; });
        use(plain.port(),
            {"transmissionModeProperties/startOfMessageBytes=",
             "transmissionModeProperties/endOfMessageBytes="});
        const Response response = send(mllpFrame("x")); // so that the responder knows where it ends
        QCOMPARE(response.message, QByteArray("plain x"));
    }

    void theLocalAddressMayBeChosen()
    {
        MllpResponder peer(MllpResponder::always("ok"));
        use(peer.port(), {"overrideLocalBinding=true", "localAddress=127.0.0.1", "localPort=0"});
        QVERIFY(send("x").status == MessageStatus::Sent);
        m_properties.set("localAddress", "192.0.2.1");
        const Response response = send("x");
        QVERIFY(response.status == MessageStatus::Queued);
        QVERIFY2(response.statusMessage.contains(u"192.0.2.1"_s),
                 qPrintable(response.statusMessage));
    }

    void wrongSettingsAreNamed_data()
    {
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<QString>("named");
        QTest::newRow("server without a port") << QByteArray("serverMode=true") << u"localPort"_s;
        QTest::newRow("charset") << QByteArray("charsetEncoding=KLINGON") << u"KLINGON"_s;
        QTest::newRow("frame") << QByteArray("transmissionModeProperties/endOfMessageBytes=1")
                               << u"endOfMessageBytes"_s;
        QTest::newRow("response timeout")
            << QByteArray("responseTimeout=soon") << u"responseTimeout is \"soon\""_s;
        QTest::newRow("send timeout") << QByteArray("sendTimeout=-1") << u"sendTimeout"_s;
        QTest::newRow("buffer size") << QByteArray("bufferSize=0") << u"bufferSize"_s;
    }

    void wrongSettingsAreNamed()
    {
        QFETCH(const QByteArray, change);
        QFETCH(const QString, named);
        const auto sender = make(settings(1, {change}), m_host);
        QVERIFY(!sender.ok());
        QVERIFY(sender.error().code == ErrorCode::Invalid);
        QVERIFY2(sender.error().message.contains(named), qPrintable(sender.error().message));
    }
};

MILLRACE_TEST(tst_TcpSender)

} // namespace tst_tcp_sender

#include "tst_tcp_sender.moc"
