// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the services on a real workspace: import, lifecycle, MLLP messages, reopening and errors.
#include "engine/base/literals.h"
#include "engine/services/engine.h"
#include "tests/support/free_port.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QProcess>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QtTest>

#include <semaphore>

namespace tst_engine {

using namespace millrace;
using testing::freePort;

namespace {

QByteArray fileText(const char *name)
{
    QFile file(test::sourcePath("tests/cases/") + QLatin1String(name));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no %s", name);
    return file.readAll();
}

// The case channel adt_mllp_basic on a free port, writing below `out`.
QByteArray adtChannel(int port, const QString &out)
{
    QByteArray xml = fileText("adt_mllp_basic/channel.xml");
    xml.replace("<port>16661</port>", "<port>" + QByteArray::number(port) + "</port>");
    xml.replace("@OUT@", out.toUtf8());
    return xml;
}

const QByteArray adt =
    "MSH|^~\\&|A|B|C|D|20260102||ADT^A01|42|P|2.5\rPID|1||77||FAM^GIV\rPV1|1|I\r";

// With this deploy script, a channel would lose a race for its port.
const QByteArray slowScript = "java.lang.Thread.sleep(200);";

QByteArray mllp(int port, const QByteArray &message)
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress(QHostAddress::LocalHost), quint16(port));
    if (!socket.waitForConnected())
        return {};
    socket.write('\x0b' + message + "\x1c\r");
    QByteArray reply;
    while (!reply.endsWith("\x1c\r") && socket.waitForReadyRead(10000))
        reply += socket.readAll();
    return reply;
}

} // namespace

class TestEngine : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_port = freePort();
        open();
    }
    void cleanup() { m_engine.reset(); }

    void importsDeploysAndReadsMessages();
    void aChannelNeverDeployedHasNoMessages();
    void reportsEndpointsBeforeDeployment();
    void redeployedTogetherNoChannelTakesAnothersPlace();
    void aRunningChannelKeepsItsPort_data();
    void aRunningChannelKeepsItsPort();
    void neitherStartsIfNoneHasAClaimToThePort();
    void aFailedStartDoesNotGiveUpThePort();
    void aRunningChannelComesBeforeAPausedOne();
    void channelsWithOtherPortsStartInParallel();
    void channelsAndMessagesSurviveReopening();
    void importingAgainRaisesTheRevisionOnlyOnChange();
    void theLargestRevisionStays_data();
    void theLargestRevisionStays();
    void signalsChannelAndMessageChanges();
    void pauseResumeAndStop();
    void aPortInUseIsNamed();
    void badFilesAreNamed_data();
    void badFilesAreNamed();
    void anUnknownConnectorAndABadScriptAreNamedAtDeploy();
    void aFolderIsOpenedOnce();
    void removingAChannelDropsItsMessages();
    void removingAChannelErasesItsMessages();
    void closingWhileARemovalEnds();
    void readOnlyBesideARunningEngine();

private:
    void open(EngineOptions::Access access = EngineOptions::Access::Run)
    {
        EngineOptions options;
        options.dataDir = m_folder->filePath(u"data"_s);
        options.access = access;
        auto engine = Engine::open(options);
        if (!engine)
            qFatal("%s", qPrintable(engine.error().message));
        m_engine = std::move(*engine);
    }
    ChannelId import(const QByteArray &xml)
    {
        const auto outcome = m_engine->channels().importXml(xml).result();
        if (!outcome)
            qFatal("%s", qPrintable(outcome.error().message));
        return outcome->channels.front();
    }
    ChannelId importAdt() { return import(adtChannel(m_port, m_folder->path())); }
    // The channel's name is also its ID. `port` may be ${port}, which its deploy script sets.
    ChannelId importListener(const QByteArray &name, const QByteArray &port,
                             const QByteArray &deployScript = {})
    {
        const QByteArray number = QByteArray::number(m_port);
        QByteArray xml = adtChannel(m_port, m_folder->path());
        const qsizetype id = xml.indexOf("<id>") + 4;
        xml.replace(xml.mid(id, xml.indexOf("</id>") - id), name);
        xml.replace("<name>adt_mllp_basic</name>", "<name>" + name + "</name>");
        xml.replace("<port>" + number, "<port>" + port);
        xml.replace("<deployScript>",
                    "<deployScript>globalMap.put('port', '" + number + "');" + deployScript);
        return import(xml);
    }
    void restart()
    {
        m_engine.reset();
        open();
        m_engine->deployment().deployAtStartup({}).waitForFinished();
    }
    ChannelSnapshot snapshot(const ChannelId &id)
    {
        for (const ChannelSnapshot &channel : m_engine->channels().snapshots()) {
            if (channel.id == id)
                return channel;
        }
        return {};
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
    int m_port = 0;
};

void TestEngine::aChannelNeverDeployedHasNoMessages()
{
    MessageQuery query;
    query.channelId = importAdt();
    const auto page = m_engine->messages().findMessages(query).result();
    QVERIFY2(page, page ? "" : qPrintable(page.error().message));
    QVERIFY(page->messages.empty());
    query.channelId = u"nobody"_s;
    QCOMPARE(m_engine->messages().findMessages(query).result().error().code, ErrorCode::NotFound);
}

// Which port a channel would take was to be seen in its editor only.
void TestEngine::reportsEndpointsBeforeDeployment()
{
    const ChannelId id = importAdt();
    const QString port = u"127.0.0.1:%1"_s.arg(m_port);
    ChannelSnapshot saved = snapshot(id);
    QCOMPARE(saved.state, ChannelState::Undeployed);
    QCOMPARE(saved.connectors[0].endpoint, port);
    QCOMPARE(saved.connectors[1].endpoint, m_folder->path());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    for (const size_t row : {0, 1})
        QCOMPARE(snapshot(id).connectors[row].endpoint, saved.connectors[row].endpoint);
    // What depends on a map is not guessed.
    import(adtChannel(m_port, m_folder->path()).replace(QByteArray::number(m_port), "${port}"));
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, id).result());
    QCOMPARE(snapshot(id).connectors[0].endpoint, QString());
}

// A channel that cannot be redeployed keeps running and keeps its port.
void TestEngine::redeployedTogetherNoChannelTakesAnothersPlace()
{
    const QString first = u"first"_s, second = u"second"_s;
    const auto make = [this](const QString &name, int port, const QByteArray &script = {}) {
        QByteArray xml = adtChannel(port, m_folder->path());
        const qsizetype id = xml.indexOf("<id>") + 4;
        xml.replace(xml.mid(id, xml.indexOf("</id>") - id), name.toUtf8());
        xml.replace("<name>adt_mllp_basic</name>", "<name>" + name.toUtf8() + "</name>");
        xml.replace("<preprocessingScript>", "<preprocessingScript>" + script);
        import(xml);
    };
    const auto bothRun = [&] {
        return snapshot(first).state == ChannelState::Started
            && snapshot(second).state == ChannelState::Started;
    };
    const int firstPort = freePort();
    make(first, firstPort);
    make(second, m_port);
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QVERIFY(bothRun());

    // The first is broken and stays, so the second can't have its port.
    make(first, firstPort, "var a = ;");
    make(second, firstPort);
    QCOMPARE(
        m_engine->deployment().applyToSet(ChannelAction::Deploy, {second, first}).result().size(),
        size_t(2));
    QVERIFY(bothRun());

    // Both want the same one.
    const int wanted = freePort();
    make(first, wanted);
    make(second, wanted);
    QCOMPARE(m_engine->deployment().redeployAll().result().size(), size_t(1));
    QVERIFY(bothRun());

    // They swap.
    make(first, m_port);
    make(second, wanted);
    QVERIFY(m_engine->deployment().redeployAll().result().empty());
    QVERIFY(bothRun());
}

void TestEngine::aRunningChannelKeepsItsPort_data()
{
    QTest::addColumn<QByteArray>("operation");
    QTest::addColumn<bool>("hasVariablePort");
    for (const char *operation : {"deploy all", "redeploy all", "restart"}) {
        QTest::addRow("%s, fixed port", operation) << QByteArray(operation) << false;
        QTest::addRow("%s, variable port", operation) << QByteArray(operation) << true;
    }
}

// An enabled copy must not receive the messages of the original just because it starts faster.
void TestEngine::aRunningChannelKeepsItsPort()
{
    QFETCH(QByteArray, operation);
    QFETCH(bool, hasVariablePort);
    const QByteArray port = hasVariablePort ? "${port}" : QByteArray::number(m_port);
    const ChannelId original = importListener("original", port, slowScript);
    const ChannelId copy = importListener("copy", port);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, original).result());
    QVERIFY(!m_engine->deployment().apply(ChannelAction::Deploy, copy).result());

    for (int round = 1; round <= 2; ++round) {
        if (operation == "deploy all")
            m_engine->deployment().deployAll().waitForFinished();
        else if (operation == "redeploy all")
            m_engine->deployment().redeployAll().waitForFinished();
        else
            restart();

        QVERIFY(mllp(m_port, adt).contains("MSA|AA|42"));
        QCOMPARE(snapshot(original).statistics.lifetime.received, round);
        QCOMPARE(snapshot(copy).statistics.lifetime.received, 0);
    }

    // The copy gets the port once the original has given it up.
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, original).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, copy).result());
    QCOMPARE(m_engine->deployment().redeployAll().result().size(), size_t(1));
    QCOMPARE(snapshot(copy).state, ChannelState::Started);
}

void TestEngine::neitherStartsIfNoneHasAClaimToThePort()
{
    const ChannelId original = importListener("original", QByteArray::number(m_port), slowScript);
    const ChannelId copy = importListener("copy", QByteArray::number(m_port));
    const ChannelId other = importListener("other", QByteArray::number(freePort()));

    const auto failures =
        m_engine->deployment().applyToSet(ChannelAction::Deploy, {original, copy, other}).result();
    QCOMPARE(failures.size(), size_t(2));
    QCOMPARE(snapshot(original).state, ChannelState::Undeployed);
    QCOMPARE(snapshot(copy).state, ChannelState::Undeployed);
    QVERIFY2(snapshot(copy).problem.contains(u"\"original\""), qPrintable(snapshot(copy).problem));
    QCOMPARE(snapshot(other).state, ChannelState::Started);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, original).result());
}

void TestEngine::aFailedStartDoesNotGiveUpThePort()
{
    const ChannelId original = importListener("original", "${port}", slowScript);
    const ChannelId copy = importListener("copy", "${port}");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, original).result());
    QVERIFY(!m_engine->deployment().apply(ChannelAction::Deploy, copy).result());

    m_engine.reset();
    QTcpServer otherProgram;
    QVERIFY(otherProgram.listen(QHostAddress::LocalHost, quint16(m_port)));
    restart();
    QCOMPARE(snapshot(original).state, ChannelState::Stopped);

    otherProgram.close();
    restart();
    QCOMPARE(snapshot(original).state, ChannelState::Started);
    QCOMPARE(snapshot(copy).state, ChannelState::Stopped);
}

void TestEngine::aRunningChannelComesBeforeAPausedOne()
{
    const ChannelId paused = importListener("paused", "${port}");
    const ChannelId running = importListener("running", "${port}", slowScript);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, paused).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Pause, paused).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, running).result());

    QCOMPARE(m_engine->deployment().redeployAll().result().size(), size_t(1));
    QCOMPARE(snapshot(running).state, ChannelState::Started);
    restart();
    QCOMPARE(snapshot(running).state, ChannelState::Started);
}

// A deploy script may wait for another channel without declaring a dependency.
void TestEngine::channelsWithOtherPortsStartInParallel()
{
    const ChannelId waiting = importListener("waiting", "${port}");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, waiting).result());

    importListener("waiting", "${port}",
                   "for (var i = 0; !globalMap.get('ready'); i++) {"
                   "  if (i == 1000) throw 'The other channel has not started';"
                   "  java.lang.Thread.sleep(10);"
                   "}");
    importListener("added", QByteArray::number(freePort()), "globalMap.put('ready', true);");
    QVERIFY(m_engine->deployment().deployAll().result().empty());
}

void TestEngine::importsDeploysAndReadsMessages()
{
    const ChannelId id = importAdt();
    QCOMPARE(snapshot(id).state, ChannelState::Undeployed);
    const auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, id).result();
    QVERIFY2(deployed, deployed ? "" : qPrintable(deployed.error().message));
    QCOMPARE(snapshot(id).state, ChannelState::Started);

    const QByteArray reply = mllp(m_port, adt);
    QVERIFY2(reply.contains("MSA|AA|42"), reply.constData());
    const auto page = m_engine->messages()
                          .findMessages([&] {
                              MessageQuery q;
                              q.channelId = id;
                              return q;
                          }())
                          .result();
    QVERIFY(page);
    QCOMPARE(page->messages.size(), size_t(1));
    const auto message = m_engine->messages().loadMessage(id, page->messages[0].messageId).result();
    QVERIFY(message);
    QVERIFY(message->connectorMessages[0].encoded->data.contains("FAM_X"));
    QCOMPARE(snapshot(id).statistics.lifetime.received, qint64(1));
    QCOMPARE(snapshot(id).connectors.size(), size_t(3));
    QCOMPARE(snapshot(id).connectors[2].chainId, 2);

    RawMessage raw;
    raw.content = adt;
    const auto sent = m_engine->messages().send(id, raw).result();
    QVERIFY(sent);
    QCOMPARE(sent->status, MessageStatus::Transformed);
    QVERIFY(sent->response->message.contains("MSA|AA"));
}

void TestEngine::channelsAndMessagesSurviveReopening()
{
    const ChannelId id = importAdt();
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    QVERIFY(mllp(m_port, adt).contains("|AA|"));
    m_engine.reset();
    open();
    QCOMPARE(m_engine->channels().snapshots().size(), size_t(1));
    QVERIFY(m_engine->messages().loadMessage(id, 1).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    QVERIFY(mllp(m_port, adt).contains("|AA|"));
    QVERIFY(m_engine->messages().loadMessage(id, 2).result()); // ids go on
    QCOMPARE(snapshot(id).statistics.lifetime.received, qint64(2));
}

void TestEngine::importingAgainRaisesTheRevisionOnlyOnChange()
{
    const ChannelId id = importAdt();
    const int revision = snapshot(id).revision;
    importAdt();
    QCOMPARE(snapshot(id).revision, revision);
    QByteArray changed = adtChannel(m_port, m_folder->path());
    changed.replace("toUpperCase()", "toLowerCase()");
    import(changed);
    QCOMPARE(snapshot(id).revision, revision + 1);
    QVERIFY(m_engine->channels().exportChannel(id).result()->contains("toLowerCase()"));
}

void TestEngine::theLargestRevisionStays_data()
{
    QTest::addColumn<QByteArray>("revision");
    QTest::newRow("an int's largest") << QByteArray("2147483647");
    QTest::newRow("more than an int holds") << QByteArray("4294967296");
}

void TestEngine::theLargestRevisionStays()
{
    QFETCH(QByteArray, revision);
    QByteArray xml = adtChannel(m_port, m_folder->path());
    const qsizetype at = xml.indexOf("<revision>") + 10;
    xml.replace(at, xml.indexOf('<', at) - at, revision);
    import(xml);
    const ChannelId id = m_engine->channels().snapshots().front().id;
    for (const char *change : {"toLowerCase()", "trim()"}) {
        QCOMPARE(snapshot(id).revision, std::numeric_limits<int>::max());
        import(QByteArray(xml).replace("toUpperCase()", change));
        QVERIFY(m_engine->channels().exportChannel(id).result()->contains(change));
    }
    QCOMPARE(snapshot(id).revision, std::numeric_limits<int>::max());
    std::vector<ChannelGroup> groups{{u"g"_s, u"Lab"_s, {}, std::numeric_limits<int>::max(), {}}};
    QVERIFY(m_engine->configuration().saveChannelGroups(groups, Unconditional()).result());
    groups[0].name = u"Ward"_s;
    QVERIFY(m_engine->configuration().saveChannelGroups(groups, Unconditional()).result());
    QCOMPARE(m_engine->configuration().channelGroups()[0].revision,
             std::numeric_limits<int>::max());
}

void TestEngine::signalsChannelAndMessageChanges()
{
    qRegisterMetaType<std::vector<ChannelSnapshot>>();
    QSignalSpy list(&m_engine->channels(), &ChannelService::channelListChanged);
    QSignalSpy messages(&m_engine->messages(), &MessageService::messagesChanged);
    const ChannelId id = importAdt();
    m_engine->flushNotifications();
    QVERIFY(!list.isEmpty());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    QVERIFY(mllp(m_port, adt).contains("|AA|"));
    m_engine->flushNotifications();
    QVERIFY(!messages.isEmpty());
    QCOMPARE(messages.first().first().toStringList(), QStringList{id});
}

void TestEngine::pauseResumeAndStop()
{
    const ChannelId id = importAdt();
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Pause, id).result());
    QCOMPARE(snapshot(id).state, ChannelState::Paused);
    QVERIFY(mllp(m_port, adt).isEmpty()); // nobody listens
    RawMessage message;
    message.content = adt;
    QVERIFY(m_engine->messages().send(id, message).result()); // The user may still do this.
    QVERIFY(m_engine->deployment().apply(ChannelAction::Start, id).result());
    QVERIFY(mllp(m_port, adt).contains("|AA|"));
    QVERIFY(m_engine->deployment().apply(ChannelAction::Stop, id).result());
    QCOMPARE(snapshot(id).state, ChannelState::Stopped);
    const auto refused = m_engine->messages().send(id, {}).result();
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::Stopped);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, id).result());
    QCOMPARE(snapshot(id).state, ChannelState::Undeployed);
}

void TestEngine::aPortInUseIsNamed()
{
    QTcpServer other;
    QVERIFY(other.listen(QHostAddress::LocalHost, quint16(m_port)));
    const ChannelId id = importAdt();
    const auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, id).result();
    QVERIFY(!deployed);
    QVERIFY2(deployed.error().message.contains(QString::number(m_port)),
             qPrintable(deployed.error().message));
    QCOMPARE(snapshot(id).state, ChannelState::Stopped); // deployed, only the start failed
    QCOMPARE(snapshot(id).problem, deployed.error().message);
    other.close();
    QVERIFY(m_engine->deployment().apply(ChannelAction::Start, id).result());
    QVERIFY(snapshot(id).problem.isEmpty());
}

void TestEngine::badFilesAreNamed_data()
{
    QTest::addColumn<QByteArray>("xml");
    QTest::addColumn<QString>("named");
    QTest::newRow("not XML") << QByteArray("hello") << u"line 1"_s;
    QTest::newRow("cut off") << fileText("raw_raw/channel.xml").left(3000) << u"line 69"_s;
    QTest::newRow("another root") << QByteArray("<html></html>") << u"html"_s;
}

void TestEngine::badFilesAreNamed()
{
    QFETCH(QByteArray, xml);
    QFETCH(QString, named);
    const auto outcome = m_engine->channels().importXml(xml).result();
    QVERIFY(!outcome);
    QVERIFY2(outcome.error().message.contains(named), qPrintable(outcome.error().message));
    QVERIFY(m_engine->channels().snapshots().empty());
}

void TestEngine::anUnknownConnectorAndABadScriptAreNamedAtDeploy()
{
    QByteArray unknown = fileText("raw_raw/channel.xml");
    unknown.replace("<transportName>Channel Writer</transportName>",
                    "<transportName>Pigeon Sender</transportName>");
    const auto first =
        m_engine->deployment().apply(ChannelAction::Deploy, import(unknown)).result();
    QVERIFY(!first);
    QVERIFY2(first.error().message.contains(u"Pigeon Sender"_s), qPrintable(first.error().message));

    QByteArray broken = adtChannel(m_port, m_folder->path());
    broken.replace("connectorMap.put('stepRan', true);",
                   "connectorMap.put('stepRan' true);"); // line 4 of the step
    const auto second =
        m_engine->deployment().apply(ChannelAction::Deploy, import(broken)).result();
    QVERIFY(!second);
    QVERIFY2(second.error().message.contains(u"line 4"_s), qPrintable(second.error().message));
    QVERIFY2(second.error().message.contains(u"edit"_s), qPrintable(second.error().message));
}

void TestEngine::aFolderIsOpenedOnce()
{
    EngineOptions options;
    options.dataDir = m_engine->dataDir();
    const auto second = Engine::open(options);
    QVERIFY(!second);
    QCOMPARE(second.error().code, ErrorCode::Busy);
}

// The removal task has reported its result but is still running on the channel's thread.
void TestEngine::closingWhileARemovalEnds()
{
    std::binary_semaphore told(0);
    const auto heard = m_engine->channels()
                           .removeChannel(importAdt())
                           .then(QtFuture::Launch::Sync, [&told](const Result<void> &removed) {
                               told.release();
                               QThread::msleep(200); // The engine is destroyed during this sleep.
                               return removed;
                           });
    told.acquire();
    m_engine.reset();
    QVERIFY(heard.result());
    open();
    QVERIFY(m_engine->channels().snapshots().empty());
}

void TestEngine::removingAChannelErasesItsMessages()
{
    const auto isOnDisk = [this] {
        // Closing the database file in this process would release SQLite's locks on it.
        return QProcess::execute(u"grep"_s,
                                 {u"-rqF"_s, u"FAM^GIV"_s, m_folder->filePath(u"data"_s)})
            == 0;
    };
    const ChannelId id = importAdt();
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    QVERIFY(mllp(m_port, adt).contains("|AA|"));
    QVERIFY(isOnDisk());
    QVERIFY(m_engine->channels().removeChannel(id).result());
    QTRY_VERIFY_WITH_TIMEOUT(!isOnDisk(), millrace::test::pollTimeoutMs);
}

void TestEngine::removingAChannelDropsItsMessages()
{
    const ChannelId id = importAdt();
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    QVERIFY(mllp(m_port, adt).contains("|AA|"));
    QVERIFY(m_engine->channels().removeChannel(id).result());
    QVERIFY(m_engine->channels().snapshots().empty());
    QVERIFY(!m_engine->messages().loadMessage(id, 1).result());
    importAdt();
    QVERIFY(!m_engine->messages().loadMessage(id, 1).result()); // and they do not come back with it
}

void TestEngine::readOnlyBesideARunningEngine()
{
    const ChannelId id = importAdt();
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, id).result());
    QVERIFY(mllp(m_port, adt).contains("|AA|"));
    EngineOptions options;
    options.dataDir = m_engine->dataDir();
    options.access = EngineOptions::Access::ReadOnly;
    auto viewer = Engine::open(options);
    QVERIFY(viewer);
    QVERIFY((*viewer)->messages().loadMessage(id, 1).result());
    QVERIFY(mllp(m_port, adt).contains("|AA|"));
    QVERIFY((*viewer)->messages().loadMessage(id, 2).result());
}

MILLRACE_TEST(TestEngine)

} // namespace tst_engine

#include "tst_engine.moc"
