// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/connectors/builtin_connectors.h"
#include "tests/engine/connectors/connector_fixture.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <latch>
#include <list>

namespace tst_tcp_listener {

using namespace millrace;
using namespace millrace::test;

namespace {

QString decimal(qint64 number)
{
    return QString::number(number);
}

// A started listener and what it dispatched.
class Listener
{
public:
    explicit Listener(QByteArrayList changes = {}, const ConnectorLimits &options = {})
    {
        properties = defaultProperties(u"TcpReceiverProperties"_s);
        properties.set("listenerConnectorProperties/host", "127.0.0.1");
        properties.set("listenerConnectorProperties/port", QByteArray::number(port));
        for (const QByteArray &change : changes)
            properties.set(change.left(change.indexOf('=')), change.mid(change.indexOf('=') + 1));
        const ConnectorRegistry registry = builtinConnectors(options);
        const ChannelConfig channel = channelWithSource(u"TCP Listener"_s, properties);
        Result<std::unique_ptr<SourceConnector>> created =
            registry.find(channel.source.transportName, ConnectorMode::Source)
                ->createSource(host.sourceContext(channel, registry.limits()));
        if (!created) {
            error = created.error();
            return;
        }
        connector = std::move(created).value();
        host.dispatch = [this](RawMessage message) -> Result<DispatchResult> {
            {
                const std::lock_guard lock(mutex);
                messages.push_back(message);
                threads.push_back(ThreadName::current());
            }
            return answer(message);
        };
        if (const Result<void> started = connector->start(); !started)
            error = started.error();
    }

    static Result<DispatchResult> answerWith(const QByteArray &content)
    {
        DispatchResult result;
        result.messageId = 1;
        result.response.emplace();
        result.response->message = content;
        return result;
    }
    static Result<DispatchResult> echo(const RawMessage &message)
    {
        return answerWith(message.content);
    }

    std::vector<RawMessage> received()
    {
        const std::lock_guard lock(mutex);
        return messages;
    }

    const quint16 port = freePort();
    PropertyTree properties;
    RecordingHost host;
    std::mutex mutex;
    std::vector<RawMessage> messages; // guarded by mutex
    std::vector<QString> threads; // guarded by mutex
    std::function<Result<DispatchResult>(const RawMessage &)> answer = echo;
    std::optional<Error> error;
    std::unique_ptr<SourceConnector> connector; // Declared last so that its threads stop first.
};

} // namespace

class tst_TcpListener : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void answersOnTheSameConnection()
    {
        Listener listener;
        QVERIFY2(!listener.error, qPrintable(listener.error ? listener.error->message : QString()));
        QCOMPARE(listener.connector->endpoint(), u"127.0.0.1:%1"_s.arg(listener.port));
        MllpClient client(listener.port);
        QCOMPARE(client.ask("MSH|one"), QByteArray("MSH|one"));
        QCOMPARE(client.ask("MSH|two\r"), QByteArray("MSH|two\r"));
        QCOMPARE(client.ask(""), QByteArray(""));
        QCOMPARE(listener.connector->connectionCount(), 1);
        QVERIFY(listener.host.waitFor(ConnectionState::Connected, decimal(client.localPort())));

        const std::vector<RawMessage> received = listener.received();
        QCOMPARE(received.size(), 3u);
        const ValueMap map = received[0].sourceMap;
        QCOMPARE(
            map.keys(),
            QStringList({u"localAddress"_s, u"localPort"_s, u"remoteAddress"_s, u"remotePort"_s}));
        QCOMPARE(map.value(u"localAddress"_s).toText(), u"127.0.0.1"_s);
        QCOMPARE(*map.value(u"localPort"_s).get<qint32>(), qint32(listener.port));
        QCOMPARE(map.value(u"remoteAddress"_s).toText(), u"127.0.0.1"_s);
        QCOMPARE(*map.value(u"remotePort"_s).get<qint32>(), qint32(client.localPort()));
        QCOMPARE(listener.threads[0], u"TCP Receiver Thread on test (c1)"_s);
        QCOMPARE(received[2].content, QByteArray());
        QVERIFY(received[2].form == ContentForm::Text);

        client.close();
        QVERIFY(listener.host.waitFor(ConnectionState::Disconnected, u"127.0.0.1"_s));
        QVERIFY(!listener.host.hasEvent(ConnectionState::Failure, {}));
    }

    void deliversRepliesBeforeReleasingPermit()
    {
        FairSemaphore permits(1);
        std::mutex mutex;
        QStringList delivered;
        Listener listener;
        listener.answer = [&](const RawMessage &message) -> Result<DispatchResult> {
            Result<DispatchResult> result = Listener::echo(message);
            result->permit = std::move(*permits.acquire());
            result->delivered = [&](const QString &error) {
                const std::lock_guard lock(mutex);
                delivered += error.isEmpty() && !permits.tryAcquire() ? u"held"_s : u"wrong"_s;
            };
            return result;
        };
        MllpClient client(listener.port);
        for (int i = 0; i < 20; ++i)
            QCOMPARE(client.ask("x"), QByteArray("x"));
        listener.connector->stop();
        QCOMPARE(delivered, QStringList(20, u"held"_s));
        QVERIFY(permits.tryAcquire());
    }

    void noResponseWritesNothing()
    {
        Listener listener;
        listener.answer = [](const RawMessage &message) -> Result<DispatchResult> {
            if (message.content == "quiet")
                return DispatchResult();
            return Listener::echo(message);
        };
        MllpClient client(listener.port);
        QVERIFY(client.send("quiet"));
        QCOMPARE(client.ask("loud"), QByteArray("loud"));
        QCOMPARE(listener.received().size(), 2u);
    }

    void aMessageThatWasNotStoredIsNotAnswered()
    {
        Listener listener;
        listener.answer = [](const RawMessage &) -> Result<DispatchResult> {
            return Error{ErrorCode::Io, u"disk full"_s};
        };
        MllpClient client(listener.port);
        QCOMPARE(client.ask("x"), std::nullopt);
        QVERIFY(listener.host.waitFor(ConnectionState::Failure, u"disk full"_s));
    }

    void reportsFailedReplyOnce()
    {
        Gate gone;
        Gate told;
        QString why;
        Listener listener;
        listener.answer = [&](const RawMessage &message) -> Result<DispatchResult> {
            gone.wait();
            Result<DispatchResult> result = Listener::echo(message);
            result->response->message = QByteArray(64 << 20,
                                                   'x'); // more than the system takes on its own
            result->delivered = [&](const QString &error) {
                why = error;
                told.open();
            };
            return result;
        };
        MllpClient client(listener.port);
        QVERIFY(client.send("x"));
        client.close();
        gone.open();
        QVERIFY(told.wait());
        QVERIFY2(why.contains(u"could not be sent"_s), qPrintable(why));
        QVERIFY(listener.host.waitFor(ConnectionState::Failure, u"could not be sent"_s));
    }

    void connectionsRunAtTheSameTime()
    {
        constexpr int connections = 8;
        std::latch all(connections);
        Listener listener({"maxConnections=8"});
        listener.answer = [&](const RawMessage &message) {
            all.arrive_and_wait(); // none gets on before all are in
            return Listener::echo(message);
        };
        std::vector<std::unique_ptr<MllpClient>> clients;
        for (int i = 0; i < connections; ++i) {
            clients.push_back(std::make_unique<MllpClient>(listener.port));
            QVERIFY(clients.back()->send(QByteArray::number(i)));
        }
        for (int i = 0; i < connections; ++i)
            QCOMPARE(clients[size_t(i)]->receive(), QByteArray::number(i));
    }

    void furtherConnectionsAreClosed()
    {
        Listener listener({"maxConnections=2"});
        MllpClient one(listener.port);
        MllpClient two(listener.port);
        QCOMPARE(one.ask("1"), QByteArray("1"));
        QCOMPARE(two.ask("2"), QByteArray("2"));
        MllpClient three(listener.port);
        QVERIFY(three.waitForClose());
        QVERIFY(listener.host.waitFor(ConnectionState::Failure, u"limit of 2 connections"_s));
        QCOMPARE(one.ask("1"), QByteArray("1"));
        one.close();
        QTRY_COMPARE_WITH_TIMEOUT(listener.connector->connectionCount(), 1, pollTimeoutMs);
        MllpClient four(listener.port);
        QCOMPARE(four.ask("4"), QByteArray("4"));
    }

    void aConnectionWaitsForThoseWhosePeersHaveClosed()
    {
        constexpr size_t messages = 30;
        std::latch allAreSent(1);
        Listener listener({"maxConnections=2"});
        listener.answer = [&](const RawMessage &message) {
            allAreSent.wait();
            return Listener::echo(message);
        };
        std::list<MllpClient> clients;
        for (size_t i = 0; i < messages; ++i) {
            clients.emplace_back(listener.port).send(QByteArray::number(i));
            clients.back().finishSending();
        }
        // Longer than a connection waits for peers that have not closed. A slow machine makes this
        // check weaker, but cannot make it fail.
        QTest::qSleep(500);
        allAreSent.count_down();
        for (size_t i = 0; MllpClient &client : clients)
            QCOMPARE(client.receive(), QByteArray::number(i++));
    }

    void stoppingReadsWhatClosedPeersHaveSent()
    {
        std::latch isStopping(1);
        Listener listener({"maxConnections=1"});
        listener.answer = [&](const RawMessage &) {
            isStopping.wait();
            return Result<DispatchResult>(DispatchResult());
        };
        QByteArrayList sent;
        for (int i = 0; i < 5; ++i) {
            MllpClient client(listener.port);
            for (const char *frame : {"a", "b"})
                client.send(sent.emplace_back(QByteArray::number(i) + frame));
        }
        std::jthread stopper([&] { listener.connector->stop(); });
        QTest::qSleep(200); // A slow machine makes this check weaker, but cannot make it fail.
        isStopping.count_down();
        stopper.join();
        QByteArrayList received;
        for (const RawMessage &message : listener.received())
            received << message.content;
        QCOMPARE(received, sent);
    }

    void aClientCanReconnectAfterEachReply()
    {
        Listener listener({"maxConnections=1"});
        for (int i = 0; i < 200; ++i)
            QCOMPARE(MllpClient(listener.port).ask("x"), QByteArray("x"));
    }

    void manyShortConnectionsLeakNothing()
    {
        Listener listener({"maxConnections=1000"});
        const auto openFiles = [] { return QDir(u"/proc/self/fd"_s).count(); };
        const auto threads = [] {
            return QDir(u"/proc/self/task"_s).entryList(QDir::Dirs | QDir::NoDotAndDotDot).size();
        };
        MllpClient(listener.port).ask("x");
        QTRY_COMPARE_WITH_TIMEOUT(listener.connector->connectionCount(), 0, pollTimeoutMs);
        const auto filesBefore = openFiles();
        const auto threadsBefore = threads();
        for (int i = 0; i < 40; ++i) {
            MllpClient client(listener.port);
            QCOMPARE(client.ask("x"), QByteArray("x"));
            client.close();
            QTRY_COMPARE_WITH_TIMEOUT(listener.connector->connectionCount(), 0, pollTimeoutMs);
        }
        QVERIFY(threads() <= threadsBefore
                    + 1); // the next connection may come before its thread is seen to be idle
        for (int i = 0; i < 300; ++i)
            MllpClient(listener.port).close();
        MllpClient last(listener.port);
        QCOMPARE(last.ask("x"), QByteArray("x")); // so all before it have been accepted
        last.close();
        QTRY_COMPARE_WITH_TIMEOUT(listener.connector->connectionCount(), 0, pollTimeoutMs);
        QCOMPARE(openFiles(), filesBefore);
    }

    void bytesOutsideAFrameAreIgnored()
    {
        Listener listener;
        MllpClient client(listener.port);
        QVERIFY(client.sendRaw("hello\r\n" + mllpFrame("a") + "\n" + mllpFrame("b")));
        QCOMPARE(client.receive(), QByteArray("a"));
        QCOMPARE(client.receive(), QByteArray("b"));
        int warnings = 0;
        for (const LogEntry &entry : Log::after(0))
            warnings += entry.text.contains(u"outside a frame"_s)
                && entry.field(u"peer").endsWith(QLatin1Char(':') + decimal(client.localPort()));
        QCOMPARE(warnings, 1);
    }

    void aLargeFrameIsProcessed()
    {
        const QByteArray content(50 << 20, 'x');
        Listener listener;
        listener.answer = [](const RawMessage &message) {
            return Listener::answerWith(QByteArray::number(message.content.size()));
        };
        MllpClient client(listener.port);
        QCOMPARE(client.ask(content), QByteArray::number(content.size()));
    }

    void aFrameOverTheLimitClosesItsConnection_data()
    {
        QTest::addColumn<bool>("ended");
        QTest::newRow("too large") << true;
        QTest::newRow("never ends") << false;
    }

    void aFrameOverTheLimitClosesItsConnection()
    {
        QFETCH(const bool, ended);
        Listener listener({}, {.maxFrameBytes = 100000});
        MllpClient other(listener.port);
        QCOMPARE(other.ask("before"), QByteArray("before"));
        MllpClient client(listener.port);
        const QByteArray content(200000, 'x');
        client.sendRaw(
            ended ? mllpFrame(content)
                  : mllpFrame(content).chopped(2)); // may fail: the other side does not read it all
        QVERIFY(client.waitForClose());
        QVERIFY(listener.host.waitFor(ConnectionState::Failure,
                                      u"a frame of more than 100000 bytes"_s));
        QCOMPARE(other.ask("after"), QByteArray("after"));
        QCOMPARE(listener.received().size(), 2u);
        MllpClient again(listener.port);
        QCOMPARE(again.ask(QByteArray(100000, 'y')), QByteArray(100000, 'y'));
    }

    void aPeerThatNeverStopsSendingIsCut()
    {
        Listener listener({}, {.maxFrameBytes = 100000});
        MllpClient client(listener.port);
        const QByteArray part(1 << 16, 'x');
        bool taken = client.sendRaw("\x0b");
        for (int sent = 0; taken && sent < (256 << 20); sent += int(part.size()))
            taken = client.sendRaw(part);
        QVERIFY(!taken);
        QVERIFY(listener.host.waitFor(ConnectionState::Failure,
                                      u"a frame of more than 100000 bytes"_s));
        QVERIFY(listener.received().empty());
    }

    void aPeerThatFallsSilentIsCut_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<QString>("event");
        QTest::newRow("in a frame")
            << QByteArray("\013abc") << u"in the middle of a frame, after 3 bytes"_s;
        QTest::newRow("between frames") << QByteArray() << QString();
    }

    void aPeerThatFallsSilentIsCut()
    {
        QFETCH(const QByteArray, sent);
        QFETCH(const QString, event);
        Listener listener(
            {"receiveTimeout=50",
             sent.isEmpty() ? "keepConnectionOpen=false" : "keepConnectionOpen=true"});
        MllpClient client(listener.port);
        client.sendRaw(sent);
        QVERIFY(client.waitForClose());
        QVERIFY(listener.host.waitFor(ConnectionState::Disconnected, decimal(client.localPort())));
        QCOMPARE(listener.host.hasEvent(ConnectionState::Failure, event), !event.isEmpty());
        QVERIFY(listener.received().empty());
    }

    void doesNotJoinAnAbandonedFrameWithTheNext()
    {
        Listener listener;
        MllpClient client(listener.port);
        QVERIFY(client.sendRaw("\013MSH|one\rPID|"));
        QCOMPARE(client.ask("MSH|two"), QByteArray("MSH|two"));
        QVERIFY(listener.host.hasEvent(ConnectionState::Failure, u"frames dropped: 1"_s));
    }

    void reportsDisconnectWithinFrame()
    {
        Listener listener;
        MllpClient client(listener.port);
        QVERIFY(client.sendRaw("\013abcde"));
        client.finishSending();
        QVERIFY(client.waitForClose());
        QVERIFY(listener.host.waitFor(ConnectionState::Failure,
                                      u"in the middle of a frame, after 5 bytes"_s));
        QVERIFY(listener.received().empty());
    }

    void withoutEndBytesTheMessageEndsWithTheConnection()
    {
        Listener listener({"transmissionModeProperties/pluginPointName=Basic",
                           "transmissionModeProperties/startOfMessageBytes=",
                           "transmissionModeProperties/endOfMessageBytes="});
        MllpClient client(listener.port);
        QVERIFY(client.sendRaw("plain text"));
        client.finishSending();
        QVERIFY(client.waitForClose());
        QCOMPARE(listener.received().size(), 1u);
        QCOMPARE(listener.received()[0].content, QByteArray("plain text"));
    }

    void withoutEndBytesTheMessageEndsWithSilence()
    {
        Listener listener({"transmissionModeProperties/endOfMessageBytes=", "receiveTimeout=100"});
        listener.answer = [](const RawMessage &message) {
            return Listener::answerWith(message.content + "\x1c\r");
        };
        MllpClient client(listener.port);
        QVERIFY(client.sendRaw("\013one"));
        QCOMPARE(client.receive(), QByteArray("one"));
        QVERIFY(client.sendRaw("\013two"));
        QCOMPARE(client.receive(), QByteArray("two"));
    }

    void keepsAnIdleConnectionOpenBeyondTheTimeout()
    {
        Listener listener({"receiveTimeout=50"});
        MllpClient client(listener.port);
        QCOMPARE(client.ask("one"), QByteArray("one"));
        // Two timeouts pass on other connections.
        for (int i = 0; i < 2; ++i) {
            MllpClient stalled(listener.port);
            QVERIFY(stalled.sendRaw("\013x"));
            QVERIFY(stalled.waitForClose());
        }
        QCOMPARE(client.ask("two"), QByteArray("two"));
    }

    void aSilentConnectionMakesRoomForASender()
    {
        Listener listener({"maxConnections=1"});
        MllpClient silent(listener.port);
        QVERIFY(listener.host.waitFor(ConnectionState::Connected, decimal(silent.localPort())));
        QCOMPARE(MllpClient(listener.port).ask("x"), QByteArray("x"));
        QVERIFY(silent.waitForClose());
    }

    void aConnectionWithoutAMessageMakesRoom_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::newRow("line feed") << QByteArray("\n");
        QTest::newRow("unfinished frame") << QByteArray("\013abc");
    }

    void aConnectionWithoutAMessageMakesRoom()
    {
        QFETCH(const QByteArray, sent);
        Listener listener({"maxConnections=2"});
        MllpClient idle(listener.port);
        QCOMPARE(idle.ask("1"), QByteArray("1"));
        MllpClient stalled(listener.port);
        QVERIFY(stalled.sendRaw(sent));
        const QDeadlineTimer deadline(pollTimeoutMs);
        while (MllpClient(listener.port).ask("2") != QByteArray("2"))
            QVERIFY(!deadline.hasExpired());
        QVERIFY(stalled.waitForClose());
        QCOMPARE(idle.ask("3"), QByteArray("3"));
        QCOMPARE(listener.received().size(), 3u);
    }

    void aMessageThatEndsWithItsConnectionIsNotReplaced()
    {
        Listener listener({"maxConnections=1", "transmissionModeProperties/pluginPointName=Basic",
                           "transmissionModeProperties/startOfMessageBytes=",
                           "transmissionModeProperties/endOfMessageBytes="});
        MllpClient slow(listener.port);
        QVERIFY(slow.sendRaw("plain"));
        QVERIFY(MllpClient(listener.port).waitForClose());
        QVERIFY(slow.sendRaw(" text"));
        slow.finishSending();
        QVERIFY(slow.waitForClose());
        QCOMPARE(listener.received().at(0).content, QByteArray("plain text"));
    }

    void oneMessageAConnection()
    {
        Listener listener({"keepConnectionOpen=false"});
        MllpClient client(listener.port);
        QVERIFY(client.sendRaw(mllpFrame("a") + mllpFrame("b")));
        QCOMPARE(client.receive(), QByteArray("a"));
        QVERIFY(client.waitForClose());
        QCOMPARE(listener.received().size(), 1u);
        QVERIFY(listener.host.hasEvent(ConnectionState::Failure, u"further message"_s));
    }

    void otherCharacterSets()
    {
        Listener listener({"charsetEncoding=ISO-8859-1"});
        MllpClient client(listener.port);
        QCOMPARE(client.ask("M\xfcller"), QByteArray("M\xfcller"));
        QCOMPARE(listener.received()[0].content, QByteArray("M\xc3\xbcller"));
    }

    void bytesThatAreNotUtf8ArePassedOn()
    {
        Listener listener;
        MllpClient client(listener.port);
        QCOMPARE(client.ask("M\xfcller"), QByteArray("M\xfcller"));
    }

    void binaryData()
    {
        Listener listener({"dataTypeBinary=true"});
        listener.answer = [](const RawMessage &message) {
            return Listener::answerWith(message.content.toBase64());
        };
        MllpClient client(listener.port);
        const QByteArray bytes = QByteArray::fromHex("00ff0b1c80");
        QCOMPARE(client.ask(bytes), bytes);
        QVERIFY(listener.received()[0].form == ContentForm::Binary);
        QCOMPARE(listener.received()[0].content, bytes);
    }

    void repliesOnANewConnection()
    {
        MllpResponder responder([](const QByteArray &) { return MllpResponder::Answer(); });
        Listener listener({"respondOnNewConnection=1", "responseAddress=127.0.0.1",
                           "responsePort=" + QByteArray::number(responder.port())});
        MllpClient client(listener.port);
        // One after the other: two connections are read by two threads of the responder, in either
        // order.
        QVERIFY(client.send("a"));
        QVERIFY(responder.waitForFrames(1));
        QCOMPARE(responder.received(), std::vector<QByteArray>{"a"});
        QVERIFY(client.send("b"));
        QVERIFY(responder.waitForFrames(2));
        QCOMPARE(responder.received(), (std::vector<QByteArray>{"a", "b"}));
        QCOMPARE(responder.connectionCount(), 2);
    }

    void recoveredRepliesUseNewConnectionIfAllowed()
    {
        MllpResponder responder([](const QByteArray &) { return MllpResponder::Answer(); });
        const QByteArrayList address{"responseAddress=127.0.0.1",
                                     "responsePort=" + QByteArray::number(responder.port())};
        const Response late{MessageStatus::Sent, "late", {}, {}, ResponseCheck::None};
        Listener listener(QByteArrayList{"respondOnNewConnection=2"} + address);
        MllpClient client(listener.port);
        QCOMPARE(client.ask("now"), QByteArray("now")); // its connection is there
        QCOMPARE(responder.connectionCount(), 0);
        const Delivery sent = listener.connector->respondToRecovered(late, {}, {});
        QVERIFY(sent.attempted);
        QCOMPARE(sent.error, QString());
        QVERIFY(responder.waitForFrames(1));
        QCOMPARE(responder.received(), std::vector<QByteArray>{"late"});

        std::stop_source halt;
        halt.request_stop();
        const Delivery halted = listener.connector->respondToRecovered(late, {}, halt.get_token());
        QVERIFY(halted.attempted && !halted.error.isEmpty());

        Listener sameConnection;
        const Delivery refused = sameConnection.connector->respondToRecovered(late, {}, {});
        QVERIFY(!refused.attempted);
        QVERIFY(refused.error.contains(u"recovered"_s));
    }

    void clientModeConnectsAndConnectsAgain()
    {
        Listener nobody({"serverMode=false", "remoteAddress=127.0.0.1",
                         "remotePort=" + QByteArray::number(freePort()), "reconnectInterval=1"});
        QVERIFY(nobody.host.waitFor(ConnectionState::Failure, u"could not connect"_s));

        // The peer sends a message when the listener comes, and hangs up when it has its answer.
        MllpResponder peer(
            [](const QByteArray &) {
                return MllpResponder::Answer{{}, MllpResponder::Answer::Then::Close};
            },
            mllpFrame("hello"));
        Listener listener({"serverMode=false", "remoteAddress=127.0.0.1",
                           "remotePort=" + QByteArray::number(peer.port()), "reconnectInterval=1"});
        QVERIFY2(!listener.error, qPrintable(listener.error ? listener.error->message : QString()));
        QCOMPARE(listener.connector->endpoint(), u"127.0.0.1:%1"_s.arg(peer.port()));
        QVERIFY(peer.waitForFrames(3));
        QVERIFY(peer.received().size() >= 3);
        QCOMPARE(peer.received()[2], QByteArray("hello"));
        listener.connector->stop();
        QVERIFY(peer.connectionCount() >= 3);
    }

    void stopLetsTheMessageInProgressEnd()
    {
        Gate entered;
        Gate mayLeave;
        Listener listener;
        listener.answer = [&](const RawMessage &message) {
            entered.open();
            mayLeave.wait();
            return Listener::echo(message);
        };
        MllpClient idle(listener.port);
        MllpClient client(listener.port);
        QVERIFY(client.sendRaw(mllpFrame("a") + mllpFrame("b")));
        QVERIFY(entered.wait());
        std::atomic<bool> stopped = false;
        std::thread stopper([&] {
            listener.connector->stop();
            stopped = true;
        });
        QVERIFY(idle.waitForClose()); // stopping has begun
        QVERIFY(!stopped);
        mayLeave.open();
        stopper.join();
        QCOMPARE(client.receive(), QByteArray("a"));
        QVERIFY(client.waitForClose());
        QCOMPARE(listener.received().size(), 1u); // the second was not taken
        QVERIFY(!MllpClient(listener.port).isConnected());
        QCOMPARE(listener.connector->connectionCount(), 0);

        const Result<void> startedAgain = listener.connector->start();
        QVERIFY(startedAgain.ok());
        MllpClient again(listener.port);
        QCOMPARE(again.ask("c"), QByteArray("c"));
    }

    void haltInterruptsPendingStop()
    {
        Gate entered;
        Gate told;
        Listener listener;
        listener.answer = [&](const RawMessage &message) {
            entered.open();
            Result<DispatchResult> result = Listener::echo(message);
            result->response->message = QByteArray(64 << 20, 'x'); // the client does not read it
            result->delivered = [&](const QString &error) {
                if (error.contains(u"halted"_s))
                    told.open();
            };
            return result;
        };
        MllpClient client(listener.port);
        QVERIFY(client.send("x"));
        QVERIFY(entered.wait());
        std::thread stopper([&] { listener.connector->stop(); });
        listener.connector->halt();
        stopper.join();
        QVERIFY(told.wait());
    }

    void aPortInUseIsNamed()
    {
        Listener first;
        QVERIFY(!first.error);
        Listener second({"listenerConnectorProperties/port=" + QByteArray::number(first.port)});
        QVERIFY(second.error);
        QVERIFY(second.error->code == ErrorCode::Busy);
        QCOMPARE(second.error->message,
                 u"port %1 on 127.0.0.1 is already in use"_s.arg(first.port));
        MllpClient client(first.port);
        QCOMPARE(client.ask("x"), QByteArray("x"));
    }

    void wrongSettingsAreNamed_data()
    {
        QTest::addColumn<QByteArrayList>("changes");
        QTest::addColumn<QString>("named");
        QTest::newRow("port is text") << QByteArrayList{"listenerConnectorProperties/port=abc"}
                                      << u"listenerConnectorProperties/port is \"abc\""_s;
        QTest::newRow("port is empty") << QByteArrayList{"listenerConnectorProperties/port="}
                                       << u"listenerConnectorProperties/port is empty"_s;
        QTest::newRow("port too large")
            << QByteArrayList{"listenerConnectorProperties/port=70000"} << u"from 1 to 65535"_s;
        QTest::newRow("charset") << QByteArrayList{"charsetEncoding=KLINGON"}
                                 << u"charsetEncoding: unknown character set \"KLINGON\""_s;
        QTest::newRow("start bytes")
            << QByteArrayList{"transmissionModeProperties/startOfMessageBytes=0x0B"}
            << u"startOfMessageBytes is \"0x0B\""_s;
        QTest::newRow("end bytes")
            << QByteArrayList{"transmissionModeProperties/endOfMessageBytes=1C0"}
            << u"endOfMessageBytes is \"1C0\""_s;
        QTest::newRow("mode") << QByteArrayList{"transmissionModeProperties/pluginPointName=ASTM"}
                              << u"pluginPointName is \"ASTM\""_s;
        QTest::newRow("MLLP 2") << QByteArrayList{"transmissionModeProperties/useMLLPv2=true"}
                                << u"useMLLPv2"_s;
        QTest::newRow("connections")
            << QByteArrayList{"maxConnections=0"} << u"maxConnections is \"0\""_s;
        QTest::newRow("timeout") << QByteArrayList{"receiveTimeout=-1"}
                                 << u"receiveTimeout is \"-1\""_s;
        QTest::newRow("where to reply")
            << QByteArrayList{"respondOnNewConnection=3"} << u"respondOnNewConnection is 3"_s;
        QTest::newRow("address of recovered replies")
            << QByteArrayList{"respondOnNewConnection=2"} << u"responseAddress is empty"_s;
        QTest::newRow("reply address")
            << QByteArrayList{"respondOnNewConnection=1"} << u"responseAddress is empty"_s;
        QTest::newRow("client without a peer")
            << QByteArrayList{"serverMode=false"} << u"remoteAddress is empty"_s;
        QTest::newRow("address") << QByteArrayList{"listenerConnectorProperties/host=192.0.2.1"}
                                 << u"192.0.2.1"_s;
    }

    void wrongSettingsAreNamed()
    {
        QFETCH(const QByteArrayList, changes);
        QFETCH(const QString, named);
        const Listener listener(changes);
        QVERIFY(listener.error);
        QVERIFY(listener.error->code == ErrorCode::Invalid);
        QVERIFY2(listener.error->message.contains(named), qPrintable(listener.error->message));
    }
};

MILLRACE_TEST(tst_TcpListener)

} // namespace tst_tcp_listener

#include "tst_tcp_listener.moc"
