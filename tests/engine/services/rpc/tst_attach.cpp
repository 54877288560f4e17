// SPDX-License-Identifier: GPL-3.0-or-later

// What only an attached engine can get wrong. The service tests and stories cover the rest, when
// they run with MILLRACE_TEST_ATTACH.

#include "engine/model/values/decimal_value.h"
#include "engine/services/rpc/remote_engine.h"
#include "engine/services/rpc/scalar_codecs.h"
#include "engine/services/rpc/service_methods.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/engine/services/rpc/served_engine.h"
#include "tests/support/free_port.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QJsonDocument>
#include <QSignalSpy>
#include <QUuid>

#include <cmath>

namespace tst_attach {

using namespace millrace;
using namespace millrace::rpc;
using namespace millrace::test;
using namespace std::chrono_literals;

// Passes a value through the text of a message.
template<typename T>
T transmitted(const T &value)
{
    const References none;
    Conversion conversion{none};
    const QByteArray line = resultLine(1, Codec<T>::encode(value, conversion));
    T received{};
    if (line.count('\n') != 1
        || !Codec<T>::decode(need(outcomeOf(QJsonDocument::fromJson(line).object())), received,
                             conversion))
        qFatal("%s", qPrintable(conversion.error().message));
    return received;
}

struct Fixture
{
    std::unique_ptr<RemoteEngine> attach() const
    {
        auto remote = std::make_unique<RemoteEngine>(
            [path = path] { return Transport::toSocket(path); }, 1ms);
        require(remote->attached());
        return remote;
    }
    void serve() { server.emplace(workspace->services(), path); }

    TestWorkspace workspace;
    QString path = workspace.path(u"socket"_s);
    std::optional<ServedEngine> server{std::in_place, workspace->services(), path};
};

// A client without a socket, which gets only the messages that the test lets through.
struct BareClient
{
    BareClient(const EngineServices &services, Methods offered)
        : methods(std::move(offered)),
          session(services, methods,
                  {[this](const QByteArray &line) {
                       received << QJsonDocument::fromJson(line).object();
                   },
                   [this] { return isCongested; }})
    {
        need(call(u"session.open"_s, {protocolVersion}));
        need(call(u"session.subscribe"_s, {}));
    }

    Result<QJsonValue> call(const QString &method, const QJsonArray &params)
    {
        received.clear();
        session.receive(requestLine(1, method, params));
        if (!QTest::qWaitFor(
                [this] { return !received.isEmpty() && received.last().contains(u"id"); },
                pollTimeoutMs))
            qFatal("no response");
        return outcomeOf(received.last());
    }

    const Methods methods;
    QList<QJsonObject> received;
    bool isCongested = false;
    Session session;
};

class TestAttach : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void bytesAreUnchanged()
    {
        QByteArrayList samples{"",
                               "\xEF\xBB\xBFMSH|",
                               "a\r\n\x0b\x1c",
                               "\xED\xA0\x80",
                               "\xC0\xAF",
                               "\xEF\xBF\xBF",
                               "\xE2\x80\xA8\xF0\x9F\x98\x80",
                               "\n\xEF\xBB\xBF",
                               "\xC3"};
        for (int byte = 0; byte < 256; ++byte)
            samples << QByteArray(1, char(byte)) + 'x';
        for (const QByteArray &bytes : samples)
            QCOMPARE(transmitted(bytes), bytes);
    }

    void textIsUnchanged()
    {
        for (const char16_t unit : {0, 0x0a, 0xe4, 0xd800, 0xdfff, 0xfeff, 0xfffe, 0xffff}) {
            for (const QString &text : {QString(QChar(unit)) + u'x', u'x' + QString(QChar(unit))})
                QCOMPARE(transmitted(text), text);
        }
    }

    void valuesKeepTypeAndOrder()
    {
        const qint64 large = std::numeric_limits<qint64>::max() - 1;
        const Value object = ValueObject{
            {u"z"_s, qint32(5)}, {u"a"_s, 5.0}, {u"m"_s, ValueList{large, Value()}}};
        const ValueMap map{{u"object"_s, object},
                           {u"nan"_s, std::nan("")},
                           {u"infinite"_s, -HUGE_VAL},
                           {u"sum"_s, 0.1 + 0.2},
                           {u"decimal"_s, DecimalValue::of(u"1.10"_s)},
                           {u"date"_s, DateValue{-1}},
                           {u"bytes"_s, QByteArray("\xff")}};
        QCOMPARE(mapToStored(transmitted(map)), mapToStored(map));

        const QVariantMap properties{{u"id"_s, QUuid::createUuid()},
                                     {u"unsigned"_s, ~quint64(0)},
                                     {u"list"_s, QVariantList{large, QVariant(), true}}};
        QCOMPARE(transmitted(properties), properties);
    }

    void treesAreUnchanged()
    {
        const PropertyTree leaf{"b", {}, "0\xff\n", {}};
        const PropertyTree tree{"a", {{"x", "1"}, {"", "\xC3\xA4"}}, " ", {leaf, {}, leaf}};
        QVERIFY(transmitted(tree) == tree);
        QVERIFY(transmitted(PropertyTree{"c", {}, {}, {tree, leaf}}).children[0] == tree);
    }

    void malformedTreesAreRefused()
    {
        const auto problem = [](const QByteArray &json) {
            const References none;
            Conversion conversion{none};
            PropertyTree tree;
            const QJsonArray array = QJsonDocument::fromJson('[' + json + ']').array();
            return Codec<PropertyTree>::decode(array, tree, conversion)
                ? QString()
                : conversion.error().message;
        };
        QCOMPARE(problem(R"("a", "", 0, 0)"), QString());
        QCOMPARE(problem(R"("a", "", -1, 0)"), u"[2]: expected a number of items"_s);
        QCOMPARE(problem(R"("a", "", 0, 9000000000)"), u"[4]: expected a string or Base64 bytes"_s);
        QVERIFY(problem(R"("a", "", 0, 0, "b")").endsWith(u"expected the end of the tree"));
        QVERIFY(problem(QByteArray(R"("a", "", 0, 1, )").repeated(100'000) + '0')
                    .contains(u"nested deeper"));
    }

    void errorsSayWhere()
    {
        const TestWorkspace workspace;
        BareClient client(workspace->services(), serviceMethods(workspace->services()));
        const auto problem = [&client](const QByteArray &query) {
            const auto request = QJsonDocument::fromJson(R"([{"messages": {"query": )" + query
                                                         + "}}]");
            return client.call(u"messages.deleteMessages"_s, request.array()).error().message;
        };
        QCOMPARE(problem(R"({"status": ["Error"]})"),
                 u"[0].messages.query.status: unknown member"_s);
        QCOMPARE(problem(R"({"ids": [1, 2.5]})"),
                 u"[0].messages.query.ids[1]: expected a 64-bit integer"_s);
        QCOMPARE(problem(R"({"limit": 4294967297})"),
                 u"[0].messages.query.limit: expected a 32-bit integer"_s);
        QVERIFY(problem(R"({"statuses": ["EROR"]})").contains(u"expected one of Received"));
    }

    void gettersFollowOwnChangesAtOnce()
    {
        Fixture f;
        const auto remote = f.attach();
        ChannelService &channels = remote->services().channels;
        require(channels.saveChannel(require(authoring::readChannel(sampleChannel("a", "A"))),
                                     Unconditional()));
        QCOMPARE(channels.channelIdByName(u"A"_s), u"a"_s);
        QVERIFY(require(channels.channelConfig(u"a"_s)).document
                == f.workspace.channel(u"a"_s).document);
        require(channels.removeChannel(u"a"_s));
        QVERIFY(channels.snapshots().empty());
        QCOMPARE(channels.channelConfig(u"a"_s).error().code, ErrorCode::NotFound);
    }

    void statusSubscriberGetsNoConfiguration()
    {
        Fixture f;
        f.workspace.save(sampleChannel("a", "A"));
        const RemoteEngine remote([&f] { return Transport::toSocket(f.path); }, 1ms,
                                  Subscription::Status);
        require(remote.attached());
        ChannelService &channels = remote.services().channels;
        require(channels.saveChannel(require(authoring::readChannel(sampleChannel("b", "B"))),
                                     Unconditional()));
        QCOMPARE(channels.channelIdByName(u"A"_s), u"a"_s);
        QCOMPARE(channels.channelIdByName(u"B"_s), u"b"_s);
        QVERIFY(!channels.channelConfig(u"a"_s));
        QVERIFY(remote.services().configuration.resources().empty());
    }

    void waitsAfterARefusedLogin()
    {
        Fixture f;
        std::atomic<int> attempts = 0;
        const Dialer dialer = [&] {
            if (++attempts > 1)
                return Transport::toSocket(f.path);
            return Transport::toProgram(
                {u"sh"_s, u"-c"_s, u"echo 'me@lab: Permission denied (publickey).' >&2"_s});
        };
        RemoteEngine remote(dialer, 0ms);
        QSignalSpy refused(&remote, &RemoteEngine::loginRefused);
        QSignalSpy connected(&remote, &RemoteEngine::connected);
        QVERIFY(refused.wait(pollTimeoutMs));
        f.attach(); // This takes longer than another attempt would.
        QCOMPARE(attempts.load(), 1);
        remote.retry();
        QVERIFY(connected.wait(pollTimeoutMs));
    }

    void reconnectsAndAnnouncesWhatItMissed()
    {
        Fixture f;
        f.workspace.save(sampleChannel("a", "A"));
        f.workspace.save(sampleChannel("b", "B"));
        const auto remote = f.attach();
        const EngineServices &services = remote->services();
        QSignalSpy lost(remote.get(), &RemoteEngine::disconnected);
        f.server.reset();
        QVERIFY(lost.wait(pollTimeoutMs));

        QCOMPARE(services.channels.snapshots().size(), 2);
        QCOMPARE(services.channels.removeChannel(u"a"_s).result().error().code, ErrorCode::Io);
        QVERIFY(services.channels.checkWorkspace().result().at(0).is("check-failed"_code));
        QCOMPARE(services.deployment.deployAll().result().size(),
                 1); // It must not look like a success.

        f.workspace.change(u"a"_s, "name", "Renamed");
        require(f.workspace->channels().removeChannel(u"b"_s));
        QSignalSpy changed(&services.channels, &ChannelService::channelListChanged);
        f.serve();
        QVERIFY(changed.wait(pollTimeoutMs));
        QCOMPARE(services.channels.snapshots().size(), 1);
        QCOMPARE(require(services.channels.channelConfig(u"a"_s)).name, u"Renamed"_s);
        require(services.monitor.queues());
        QCOMPARE(f.workspace->channels().snapshots().size(), 1); // The removal was not sent later.
    }

    void refusesToOverwriteAnUnseenChange()
    {
        Fixture f;
        f.workspace.save(sampleChannel("a", "A"));
        const auto remote = f.attach();
        const EngineServices &services = remote->services();
        const ChannelConfig mine = require(services.channels.channelConfig(u"a"_s));

        // No event loop runs here, so the engine has announced nothing.
        f.workspace.change(u"a"_s, "description", "Theirs");
        const Result<void> refused = services.channels.saveChannel(mine, mine).result();
        QVERIFY(!refused);
        QCOMPARE(refused.error().code, ErrorCode::Conflict);
        QCOMPARE(f.workspace.channel(u"a"_s).description, u"Theirs"_s);
        QCOMPARE(require(services.channels.channelConfig(u"a"_s)).description, u"Theirs"_s);
        QVERIFY(!services.channels.saveChannel(mine, mine).result());
        QVERIFY(!services.channels.saveChannel(mine, Original<ChannelConfig>::absent()).result());
        require(
            services.channels.saveChannel(mine, require(services.channels.channelConfig(u"a"_s))));

        require(f.workspace->configuration().saveConfigurationMap({{u"k"_s, u"theirs"_s, {}}},
                                                                  Unconditional()));
        QVERIFY(!services.configuration.saveConfigurationMap({}, ConfigurationMap()).result());
        ConfigurationMap previous = services.configuration.configurationMap();
        // A client's own saves do not conflict, even if it does not wait for them.
        std::vector<QFuture<Result<void>>> saves;
        for (int i = 0; i < 20; ++i) {
            const ConfigurationMap next{{u"k"_s, QString::number(i), {}}};
            saves.push_back(
                services.configuration.saveConfigurationMap(next, std::exchange(previous, next)));
        }
        for (const auto &save : saves)
            require(save);
        QCOMPARE(f.workspace->configuration().configurationMap().at(0).value, u"19"_s);
    }

    void holdsBackUpdatesForAClientThatDoesNotRead()
    {
        TestWorkspace workspace;
        BareClient client(workspace->services(), {});
        client.received.clear();
        client.isCongested = true;
        for (const char *id : {"a", "b", "c"}) {
            workspace.save(sampleChannel(id, id));
            workspace->flushNotifications();
        }
        QVERIFY(client.received.isEmpty());
        client.isCongested = false;
        client.session.publish();
        QCOMPARE(client.received.size(), 1);
        QCOMPARE(client.received.at(0)[u"params"][0][u"channels"].toArray().size(), 3);
    }

    void readsStreamedContentInPieces()
    {
        const TestWorkspace workspace;
        BareClient client(workspace->services(), {});
        const QByteArray content = QByteArray(maxBlobReadSize, 'a') + "end";
        const QJsonValue handle = client.session.references().encodeBlob(Blob(content));
        QCOMPARE(need(client.call(u"blob.read"_s, {handle, 0})).toString().size(), maxBlobReadSize);
        QCOMPARE(need(client.call(u"blob.read"_s, {handle, maxBlobReadSize})).toString(), u"end"_s);
        QVERIFY(!client.call(u"blob.read"_s, {handle, -1}));
        need(client.call(u"blob.release"_s, {handle}));
        QCOMPARE(client.call(u"blob.read"_s, {handle, 0}).error().code, ErrorCode::NotFound);
    }

    void stopsTheTestListenerOfALostClient()
    {
        Fixture f;
        auto remote = f.attach();
        require(remote->services().testPeer.startListener(
            {TestProtocol::Mllp, u"127.0.0.1"_s, testing::freePort()}));
        TestPeerService &peer = f.workspace->services().testPeer;
        require(peer.listenerNews(0));
        remote.reset();
        QTRY_VERIFY_WITH_TIMEOUT(!peer.listenerNews(0).result(), pollTimeoutMs);
    }

    void explainsWhyAProgramFailed()
    {
        const RemoteEngine remote([] {
            return Transport::toProgram({u"sh"_s, u"-c"_s, u"echo Welcome; echo denied >&2"_s});
        });
        QVERIFY(remote.attached().result().error().message.endsWith(u": denied"));
    }
};

MILLRACE_TEST(TestAttach)

} // namespace tst_attach

#include "tst_attach.moc"
