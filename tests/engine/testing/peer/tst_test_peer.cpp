// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the test sender and listener, against independent MLLP peers and against each other.
#include "engine/services/engine.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>
#include <QtTest>

namespace tst_test_peer {

using namespace millrace;
using namespace millrace::test;

const QByteArray adt = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|ID7|P|2.5\rPID|1||\xe4\r";

class tst_TestPeer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_peer = Engine::createTestPeer();
        m_port = freePort();
    }
    void cleanup() { m_peer.reset(); }

    void sendsTheExactBytesAndShowsTheReply()
    {
        const QByteArray nack = "MSH|^~\\&|\rMSA|AE|ID7\r";
        MllpResponder server(
            [&](const QByteArray &) { return MllpResponder::Answer{"junk" + mllpFrame(nack)}; });
        m_port = server.port();
        const TestExchange exchange = send(TestProtocol::Mllp).result().value();
        QCOMPARE(server.received(), std::vector{adt});
        QCOMPARE(exchange.problem, QString());
        QCOMPARE(exchange.message.summary, u"ADT^A01"_s);
        QCOMPARE(exchange.reply.summary, u"AE"_s);
        QCOMPARE(exchange.reply.content, nack);
        QCOMPARE(exchange.reply.bytes, QByteArray("junk" + mllpFrame(nack)));
        QVERIFY(exchange.isNegative);
    }

    void showsAReplyWithoutAFrame()
    {
        MllpResponder server([](const QByteArray &) {
            return MllpResponder::Answer{"OK", MllpResponder::Answer::Then::Close};
        });
        m_port = server.port();
        const TestExchange exchange = send(TestProtocol::Mllp).result().value();
        QCOMPARE(exchange.reply.bytes, "OK");
        QVERIFY(exchange.problem.startsWith(u"no complete MLLP frame"_s));
    }

    void refusesBadRequests()
    {
        const std::vector<TestRequest> requests{
            {TestProtocol::Mllp, u"127.0.0.1"_s, adt},
            {TestProtocol::Mllp, u"127.0.0.1:70000"_s, adt},
            {TestProtocol::Mllp, u"127.0.0.1:1"_s, "a\x1c\rb"},
            {TestProtocol::Http, u"file:///etc/passwd"_s, {}},
            {TestProtocol::Http, u"http://127.0.0.1:1/"_s, adt, "GET"},
            {TestProtocol::Http, u"http://127.0.0.1:1/"_s, adt, "POST", {"no colon"}}};
        for (const TestRequest &request : requests) {
            const Result<TestExchange> sent = m_peer->send(request).result();
            QVERIFY2(!sent && sent.error().code == ErrorCode::Invalid, qPrintable(request.address));
        }
        QVERIFY(!send(TestProtocol::Mllp).result()->problem.isEmpty()); // Nothing listens.
    }

    void listenerReplies_data()
    {
        using enum TestReply::Kind;
        QTest::addColumn<TestProtocol>("protocol");
        QTest::addColumn<TestReply::Kind>("kind");
        QTest::addColumn<QString>("summary");
        QTest::addColumn<QByteArray>("content");
        const auto row = [](const char *name, TestReply::Kind kind, const QString &mllp,
                            const QString &http, const QByteArray &content) {
            QTest::addRow("MLLP %s", name) << TestProtocol::Mllp << kind << mllp << content;
            QTest::addRow("HTTP %s", name) << TestProtocol::Http << kind << http << content;
        };
        row("ack", Ack, u"AA"_s, u"200"_s, "\rMSA|AA|ID7");
        row("nack", Nack, u"AE"_s, u"500"_s, "\rMSA|AE|ID7|");
        row("reject", Reject, u"AR"_s, u"400"_s, "\rMSA|AR|ID7|");
        row("text", Text, {}, u"200"_s, "custom");
        row("drop", Drop, {}, {}, {});
    }
    void listenerReplies()
    {
        QFETCH(TestProtocol, protocol);
        QFETCH(TestReply::Kind, kind);
        QFETCH(QByteArray, content);
        listen(protocol, {kind, "custom"});
        const TestExchange sent = send(protocol).result().value();
        QTEST(sent.reply.summary, "summary");
        QVERIFY2(sent.reply.content.contains(content), sent.reply.content.constData());
        QCOMPARE(sent.problem.isEmpty(), kind != TestReply::Kind::Drop);
        QCOMPARE(sent.isNegative, kind == TestReply::Kind::Nack || kind == TestReply::Kind::Reject);
        QTRY_COMPARE_WITH_TIMEOUT(news().finishedCount, 1, pollTimeoutMs);
        const TestExchange received = news().exchanges.at(0);
        QCOMPARE(received.message.content, adt);
        QCOMPARE(received.reply.bytes, sent.reply.bytes);
        QVERIFY(m_peer->listenerNews(news().revision).result()->exchanges.empty());
    }

    void listenerSplitsFramesAndKeepsStrayBytes()
    {
        listen(TestProtocol::Mllp, {TestReply::Kind::Text, "r"});
        MllpClient client(m_port);
        QVERIFY(client.sendRaw("xx" + mllpFrame("one") + mllpFrame("two") + "\x0bthr"));
        QVERIFY(client.receive() && client.receive());
        QTRY_COMPARE_WITH_TIMEOUT(news().exchanges.size(), size_t(3), pollTimeoutMs);
        QCOMPARE(news().exchanges[0].message.bytes, QByteArray("xx" + mllpFrame("one")));
        QCOMPARE(news().exchanges[1].message.bytes, mllpFrame("two"));
        QVERIFY(!news().exchanges[2].isFinished);
        QVERIFY(client.sendRaw("ee\x1c\rrest") && client.receive());
        client.close();
        QTRY_COMPARE_WITH_TIMEOUT(news().finishedCount, 4, pollTimeoutMs);
        QCOMPARE(news().exchanges[2].message.content, "three");
        QCOMPARE(news().exchanges[2].problem, QString());
        QCOMPARE(news().exchanges[3].message.bytes, "rest");
        QVERIFY(!news().exchanges[3].problem.isEmpty());
    }

    void stopEndsADelayAndFreesThePort()
    {
        for (const TestProtocol protocol : {TestProtocol::Mllp, TestProtocol::Http}) {
            listen(protocol, {TestReply::Kind::Ack, {}, std::chrono::hours(1)});
            const auto sent = send(protocol);
            QTRY_COMPARE_WITH_TIMEOUT(news().exchanges.size(), size_t(1), pollTimeoutMs);
            QVERIFY(!news().exchanges[0].isFinished && !sent.isFinished());
            QCOMPARE(
                Engine::createTestPeer()->startListener({.port = m_port}).result().error().code,
                ErrorCode::Busy);
            QVERIFY(m_peer->stopListener().result());
            QVERIFY(!sent.result()->problem.isEmpty());
            QCOMPARE(m_peer->listenerNews(0).result().error().code, ErrorCode::Stopped);
        }
    }

    void silenceMakesTheSenderTimeOut()
    {
        listen(TestProtocol::Mllp, {TestReply::Kind::Silence});
        const TestRequest request{.address = u"127.0.0.1:%1"_s.arg(m_port),
                                  .content = adt,
                                  .timeout = std::chrono::milliseconds(200)};
        QCOMPARE(m_peer->send(request).result()->problem, u"no reply within 200 ms"_s);
    }

    void eventsNameOnlyTheServer()
    {
        const QTemporaryDir folder;
        const auto engine = Engine::open({.dataDir = folder.filePath(u"data"_s)}).value();
        const QString server = u"127.0.0.1:%1"_s.arg(m_port);
        QVERIFY(engine->services()
                    .testPeer
                    .send({TestProtocol::Http,
                           u"http://ann:secret@%1/Patient/7?mrn=7"_s.arg(server), adt})
                    .result());
        engine->flushEvents();
        const auto events = engine->monitor().serverEvents({.text = u"Send test"_s}).result();
        QCOMPARE(events->at(0).attributes.value(u"address"_s), QString(u"http://"_s + server));
    }

private:
    void listen(TestProtocol protocol, const TestReply &reply)
    {
        m_peer->setReply(reply);
        QVERIFY(m_peer->startListener({.protocol = protocol, .port = m_port}).result());
    }
    QFuture<Result<TestExchange>> send(TestProtocol protocol)
    {
        const QString address = protocol == TestProtocol::Mllp ? u"127.0.0.1:%1"_s
                                                               : u"http://127.0.0.1:%1/in"_s;
        return m_peer->send({.protocol = protocol,
                             .address = address.arg(m_port),
                             .content = adt,
                             .timeout = waitTimeout});
    }
    TestListenerNews news() { return m_peer->listenerNews(0).result().value(); }

    std::shared_ptr<TestPeerService> m_peer;
    quint16 m_port = 0;
};

MILLRACE_TEST(tst_TestPeer)

} // namespace tst_test_peer

#include "tst_test_peer.moc"
