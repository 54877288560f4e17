// SPDX-License-Identifier: GPL-3.0-or-later
// Tests operations on multiple channels, global scripts, alerts and the event log in a real
// workspace.
#include "engine/base/actor.h"
#include "engine/base/literals.h"
#include "engine/services/engine.h"
#include "tests/support/free_port.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QTcpSocket>
#include <QTemporaryDir>
#include <QtTest>

namespace tst_operations {

using namespace millrace;
using namespace millrace::test;

namespace {

// Describes a test channel. Its ID is also its name.
struct Make
{
    QString name;
    QStringList needs = {};
    QByteArray step = "1;";
    QByteArray deploy = "logger.info('up ' + channelName);";
    QByteArray undeploy = "logger.info('down ' + channelName);";
    QByteArray enabled = "true";
    QByteArray postprocessor = {};
};

QByteArray escaped(QByteArray text)
{
    return text.replace('&', "&amp;").replace('<', "&lt;");
}

QByteArray channelXml(const Make &make)
{
    QFile file(sourcePath("tests/cases/raw_raw/channel.xml"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no channel");
    QByteArray xml = file.readAll();
    QByteArray needs;
    for (const QString &need : make.needs)
        needs += "<string>" + need.toUtf8() + "</string>";
    const int before = int(xml.size());
    xml.replace("4a74058f-3e2d-5b31-9ff5-15ddc38540e1", make.name.toUtf8());
    xml.replace("<name>raw_raw</name>", "<name>" + make.name.toUtf8() + "</name>");
    xml.replace("channelMap.put('len', msg.length); msg = msg.toUpperCase();", escaped(make.step));
    xml.replace("<deployScript>return;", "<deployScript>" + escaped(make.deploy));
    xml.replace("<undeployScript>return;", "<undeployScript>" + escaped(make.undeploy));
    xml.replace("<postprocessingScript>", "<postprocessingScript>" + escaped(make.postprocessor));
    if (const qsizetype old = xml.indexOf("<exportData>"); old >= 0)
        xml.remove(old, xml.indexOf("</exportData>") + 13 - old);
    xml.replace("</channel>",
                "<exportData><metadata><enabled>" + make.enabled
                    + "</enabled></metadata><dependencyIds>" + needs
                    + "</dependencyIds></exportData></channel>");
    if (xml.size() == before)
        qFatal("the case channel is another");
    return xml;
}

QByteArray globalScriptsXml(const QByteArray &deploy, const QByteArray &undeploy,
                            const QByteArray &preprocessor = {})
{
    const auto entry = [](const char *key, const QByteArray &text) {
        return "<entry><string>" + QByteArray(key) + "</string><string>" + escaped(text)
            + "</string></entry>";
    };
    return "<map>" + entry("Deploy", deploy) + entry("Undeploy", undeploy)
        + entry("Preprocessor", preprocessor) + "</map>";
}

// Answers every error of every channel.
QByteArray alertXml(const QByteArray &name, const QByteArray &protocol, const QByteArray &recipient,
                    const QByteArray &text)
{
    return "<alertModel version=\"4.5.2\"><id>id-" + name + "</id><name>" + name
        + "</name><enabled>true</enabled>"
          "<trigger class=\"defaultTrigger\" version=\"4.5.2\"><alertChannels "
          "version=\"4.5.2\"><newChannelSource>true</newChannelSource>"
          "<newChannelDestination>true</newChannelDestination></"
          "alertChannels><errorEventTypes><errorEventType>ANY</errorEventType></errorEventTypes>"
          "<regex></regex></"
          "trigger><actionGroups><alertActionGroup><actions><alertAction><protocol>"
        + protocol + "</protocol><recipient>" + recipient
        + "</recipient></alertAction></actions><subject></subject><template>" + text
        + "</template></alertActionGroup></actionGroups><properties/></alertModel>";
}

} // namespace

class tst_Operations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        open();
    }
    void cleanup() { m_engine.reset(); }

    void dependenciesStartFirstAndStopLast();
    void redeployClearsGlobalMapIfConfigured_data();
    void redeployClearsGlobalMapIfConfigured();
    void failureBlocksDependents();
    void failedStopKeepsDependenciesRunning();
    void affectsOnlyRequestedChannels();
    void haltOfASetOvertakesABlockedOperation();
    void channelsThatStopTogetherStillReachEachOther_data();
    void channelsThatStopTogetherStillReachEachOther();
    void oneChannelAloneRunsTheGlobalScriptsToo();
    void aGlobalScriptThatFailsStopsNothing();
    void channelsThatWouldDependOnEachOtherAreRefused();
    void undeployingAllCutsADeploymentShort();
    void aVersionThatCannotRunLeavesTheOneThatDoes();
    void theGlobalPreprocessorRunsInEachChannel();
    void anAlertIsSentToAChannel();
    void anAlertDoesNotAnswerItself();
    void aBrokenConnectionIsAnErrorOfTheSource();
    void reportsAlertProblems();
    void alertsAndSettingsSurviveReopening();
    void logsEvents();
    void auditsReadsOnce();
    void flushEmitsPendingSignalsOnce();
    void announcesAlertAndGlobalScriptChanges();
    void sharedMapsHoldNoLiveScriptObjects();
    void removedChannelLeavesNoState();
    void userApiIsComplete();
    void userApi_data();
    void userApi();
    void scriptsControlOtherChannels();
    void anOperationThatFailsLaterWarns();
    void globalScriptsHaveTheUserApi();
    void scriptsHaveTheGlobalsOfTheirContext();
    void aSavedNameAppliesOnceItIsDeployed();
    void lifecycleScriptsRoute();
    void lifecycleScriptsDoNotWaitForAStart();
    void scriptsRecognizeTheInitialDeploy();

private:
    void open(EngineOptions::Access access = EngineOptions::Access::Run)
    {
        m_engine.reset();
        EngineOptions options;
        options.dataDir = m_folder->filePath(u"data"_s);
        options.access = access;
        auto engine = Engine::open(options);
        if (!engine)
            qFatal("%s", qPrintable(engine.error().message));
        m_engine = std::move(*engine);
        m_logStart = lastLogged();
    }
    ImportOutcome import(const QByteArray &xml)
    {
        const auto outcome = m_engine->channels().importXml(xml).result();
        if (!outcome)
            qFatal("%s", qPrintable(outcome.error().message));
        return *outcome;
    }
    void make(const Make &channel) { import(channelXml(channel)); }
    static qint64 lastLogged()
    {
        const auto entries = Log::after(0);
        return entries.empty() ? 0 : entries.back().number;
    }
    // What scripts have logged since the last call, in order.
    QString said()
    {
        QStringList lines;
        for (const LogEntry &entry : Log::after(m_logStart)) {
            if (entry.logger == QLatin1String("script"))
                lines << entry.text;
            m_logStart = entry.number;
        }
        return lines.join(u", "_s);
    }
    ChannelSnapshot snapshot(const ChannelId &id)
    {
        for (const ChannelSnapshot &channel : m_engine->channels().snapshots()) {
            if (channel.id == id)
                return channel;
        }
        return {};
    }
    Result<SendOutcome> send(const ChannelId &id, const QByteArray &content = "m")
    {
        RawMessage raw;
        raw.content = content;
        return m_engine->messages().send(id, std::move(raw)).result();
    }
    std::vector<ServerEvent> events(const QString &name)
    {
        const auto all = m_engine->monitor().serverEvents({}).result();
        std::vector<ServerEvent> found;
        if (all)
            std::copy_if(all->begin(), all->end(), std::back_inserter(found),
                         [&name](const ServerEvent &event) { return event.name == name; });
        return found;
    }
    static QStringList idsOf(const std::vector<ChannelFailure> &failures)
    {
        QStringList ids;
        for (const ChannelFailure &failure : failures)
            ids << failure.id;
        ids.sort();
        return ids;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
    qint64 m_logStart = 0;
};

void tst_Operations::dependenciesStartFirstAndStopLast()
{
    make({.name = u"a"_s, .needs = {u"b"_s}});
    make({.name = u"b"_s, .needs = {u"c"_s}});
    make({.name = u"c"_s, .needs = {}});
    make({.name = u"off"_s, .needs = {}, .enabled = "false"});
    import(globalScriptsXml("logger.info('global up');", "logger.info('global down');"));
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QCOMPARE(said(), u"global up, up c, up b, up a"_s);
    QCOMPARE(snapshot(u"off"_s).state, ChannelState::Undeployed);
    QVERIFY(m_engine->deployment().redeployAll().result().empty());
    QCOMPARE(said(), u"down a, down b, down c, global down, global up, up c, up b, up a"_s);
    QVERIFY(m_engine->deployment().undeployAll().result());
    QCOMPARE(said(), u"down a, down b, down c, global down"_s);
    QVERIFY(m_engine->deployment().undeployAll().result());
    QCOMPARE(said(), QString()); // nothing was undeployed
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    said();
    m_engine.reset(); // the engine's end is an orderly one too
    QCOMPARE(said(), u"down a, down b, down c, global down"_s);
}

void tst_Operations::redeployClearsGlobalMapIfConfigured_data()
{
    QTest::addColumn<bool>("clears");
    QTest::newRow("yes") << true;
    QTest::newRow("no") << false;
}

void tst_Operations::redeployClearsGlobalMapIfConfigured()
{
    QFETCH(bool, clears);
    QVERIFY(m_engine->configuration()
                .workspaceSettings()
                .clearGlobalMapAtRedeploy); // unless said otherwise
    QVERIFY(m_engine->configuration()
                .saveWorkspaceSettings({.clearGlobalMapAtRedeploy = clears}, Unconditional())
                .result());
    make({.name = u"a"_s,
          .needs = {},
          .deploy = "logger.info('had ' + globalMap.get('k')); globalMap.put('k', 1);"});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    said();
    QVERIFY(m_engine->deployment().redeployAll().result().empty());
    QCOMPARE(said(), clears ? u"down a, had null"_s : u"down a, had 1"_s);
}

void tst_Operations::failureBlocksDependents()
{
    make({.name = u"top"_s, .needs = {u"middle"_s}});
    make({.name = u"middle"_s, .needs = {u"bottom"_s}});
    make({.name = u"bottom"_s, .needs = {}, .deploy = "throw 'no';"});
    make({.name = u"beside"_s, .needs = {u"other"_s}});
    make({.name = u"other"_s, .needs = {}});
    const auto failures = m_engine->deployment().deployAll().result();
    QCOMPARE(idsOf(failures), QStringList({u"bottom"_s, u"middle"_s, u"top"_s}));
    QCOMPARE(said(), u"up other, up beside"_s);
    QCOMPARE(snapshot(u"top"_s).state, ChannelState::Undeployed);
    const QString problem = snapshot(u"top"_s).problem;
    QVERIFY2(problem.contains(u"\"bottom\""_s), qPrintable(problem));

    make({.name = u"bottom"_s, .needs = {}});
    QVERIFY(m_engine->deployment()
                .applyToSet(ChannelAction::Deploy, {u"top"_s, u"middle"_s, u"bottom"_s})
                .result()
                .empty());
    QCOMPARE(said(), u"up bottom, up middle, up top"_s);
    QVERIFY(snapshot(u"top"_s).problem.isEmpty());
}

void tst_Operations::failedStopKeepsDependenciesRunning()
{
    make({.name = u"above"_s, .needs = {u"below"_s}});
    make({.name = u"below"_s, .needs = {}});
    make({.name = u"other"_s, .needs = {}});
    QVERIFY(m_engine->deployment()
                .applyToSet(ChannelAction::Deploy, {u"below"_s, u"other"_s})
                .result()
                .empty());
    // "above" is not deployed: it can't be stopped.
    const auto failures = m_engine->deployment()
                              .applyToSet(ChannelAction::Stop, {u"above"_s, u"below"_s, u"other"_s})
                              .result();
    QCOMPARE(idsOf(failures), QStringList({u"above"_s, u"below"_s}));
    QCOMPARE(snapshot(u"below"_s).state, ChannelState::Started);
    QCOMPARE(snapshot(u"other"_s).state, ChannelState::Stopped);
    QVERIFY(m_engine->deployment().applyToSet(ChannelAction::Pause, {u"below"_s}).result().empty());
    QVERIFY(m_engine->deployment()
                .applyToSet(ChannelAction::Start, {u"below"_s, u"other"_s})
                .result()
                .empty());
    QCOMPARE(snapshot(u"below"_s).state, ChannelState::Started);
    QCOMPARE(snapshot(u"other"_s).state, ChannelState::Started);
}

void tst_Operations::affectsOnlyRequestedChannels()
{
    make({.name = u"a"_s, .needs = {u"b"_s}});
    make({.name = u"b"_s, .needs = {u"c"_s}});
    make({.name = u"c"_s, .needs = {}});
    QVERIFY(m_engine->deployment()
                .applyToSet(ChannelAction::Deploy, {u"a"_s, u"c"_s})
                .result()
                .empty());
    QCOMPARE(said(), u"up c, up a"_s);
    QVERIFY(m_engine->deployment().applyToSet(ChannelAction::Undeploy, {u"c"_s}).result().empty());
    QCOMPARE(snapshot(u"a"_s).state, ChannelState::Started);
}

void tst_Operations::haltOfASetOvertakesABlockedOperation()
{
    const QByteArray hang = "logger.info('in ' + channelName); java.lang.Thread.sleep(600000);";
    make({.name = u"a"_s, .step = "router.routeMessage('b', 'x');"});
    make({.name = u"b"_s, .step = hang});
    make({.name = u"other"_s, .step = hang});
    DeploymentService &deployment = m_engine->deployment();
    QVERIFY(deployment.deployAll().result().empty());
    const auto release = qScopeGuard([&deployment] { deployment.interruptAll(); });
    RawMessage raw;
    raw.content = "m";
    m_engine->messages().send(u"a"_s, raw);
    m_engine->messages().send(u"other"_s, raw);
    QString heard;
    QTRY_VERIFY_WITH_TIMEOUT((heard += said()).contains(u"in b"_s) && heard.contains(u"in other"_s),
                             pollTimeoutMs);
    const auto stopping = deployment.applyToSet(ChannelAction::Stop, {u"other"_s});

    const auto halting = deployment.applyToSet(ChannelAction::Halt, {u"b"_s, u"a"_s});
    QVERIFY(waitForFinished(halting));
    QVERIFY(halting.result().empty());
    QVERIFY(!stopping.isFinished());
    for (const QString &id : {u"a"_s, u"b"_s}) {
        QCOMPARE(snapshot(id).state, ChannelState::Stopped);
        QCOMPARE(snapshot(id).statistics.current.error, 0);
    }
    QVERIFY(waitForFinished(deployment.applyToSet(ChannelAction::Halt, {u"other"_s})));
    QVERIFY(waitForFinished(stopping));
}

void tst_Operations::channelsThatStopTogetherStillReachEachOther_data()
{
    QTest::addColumn<int>("action");
    QTest::newRow("stop") << int(ChannelAction::Stop);
    QTest::newRow("undeploy") << int(ChannelAction::Undeploy);
    QTest::newRow("redeploy") << int(ChannelAction::Deploy);
}

void tst_Operations::channelsThatStopTogetherStillReachEachOther()
{
    QFETCH(int, action);
    make({.name = u"a"_s,
          .step = "logger.info('inside'); while (globalMap.get('open') != 'yes') "
                  "java.lang.Thread.sleep(5); router.routeMessage('between', 'x');"});
    make({.name = u"between"_s, .step = "router.routeMessage('b', 'x');"});
    make({.name = u"b"_s, .step = "logger.info('arrived');"});
    make({.name = u"gate"_s, .step = "globalMap.put('open', 'yes');"});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    RawMessage raw;
    raw.content = "m";
    m_engine->messages().send(u"a"_s, raw);
    QString heard;
    QTRY_VERIFY_WITH_TIMEOUT((heard += said()).contains(u"inside"_s), pollTimeoutMs);
    const auto operation = m_engine->deployment().applyToSet(ChannelAction(action),
                                                             {u"a"_s, u"b"_s});
    QTRY_VERIFY_WITH_TIMEOUT(snapshot(u"b"_s).state != ChannelState::Started, pollTimeoutMs);
    QVERIFY(send(u"gate"_s));
    QVERIFY(operation.result().empty());
    QVERIFY(said().contains(u"arrived"_s));
}

void tst_Operations::oneChannelAloneRunsTheGlobalScriptsToo()
{
    make({.name = u"a"_s, .needs = {}});
    import(globalScriptsXml("logger.info('global up');", "logger.info('global down');"));
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
    QCOMPARE(said(), u"global up, up a"_s);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
    QCOMPARE(said(), u"down a, global down, global up, up a"_s);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Stop, u"a"_s).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Start, u"a"_s).result());
    QCOMPARE(said(), QString());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, u"a"_s).result());
    QCOMPARE(said(), u"down a, global down"_s);
    // Shipped texts are no scripts.
    import(globalScriptsXml("// nothing\nreturn;", "/* nothing */ return;"));
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
    QCOMPARE(said(), u"up a"_s);
}

void tst_Operations::aGlobalScriptThatFailsStopsNothing()
{
    make({.name = u"a"_s, .needs = {}});
    QVERIFY(import(globalScriptsXml("throw 'global no';", {})).warnings.isEmpty());
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    m_engine->flushEvents();
    QCOMPARE(events(u"Error executing deploy script"_s).size(), size_t(1));
    QVERIFY(events(u"Error executing deploy script"_s)[0].attributes[u"error"_s].contains(
        u"global no"_s));

    // One that does not compile is kept and named, and only a preprocessor keeps channels from
    // being deployed.
    const QStringList warnings = import(globalScriptsXml("return (;", {}, "var x = ;")).warnings;
    QCOMPARE(warnings.size(), 2);
    QVERIFY2(warnings[0].contains(u"Global deploy script, line 1"_s), qPrintable(warnings[0]));
    const auto failures = m_engine->deployment().deployAll().result();
    QCOMPARE(failures.size(), size_t(1));
    QVERIFY2(failures[0].error.message.contains(u"Global preprocessor, line 1"_s),
             qPrintable(failures[0].error.message));
}

void tst_Operations::channelsThatWouldDependOnEachOtherAreRefused()
{
    make({.name = u"a"_s, .needs = {u"b"_s}});
    make({.name = u"b"_s, .needs = {u"c"_s}});
    const auto refused =
        m_engine->channels().importXml(channelXml({.name = u"c"_s, .needs = {u"a"_s}})).result();
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::Invalid);
    QVERIFY2(refused.error().message.contains(u"a \u2192 b \u2192 c \u2192 a"_s),
             qPrintable(refused.error().message));
    QCOMPARE(m_engine->channels().snapshots().size(), size_t(2));
    make({.name = u"c"_s, .needs = {}});
    QVERIFY(
        !m_engine->channels().importXml(channelXml({.name = u"c"_s, .needs = {u"c"_s}})).result());
}

void tst_Operations::undeployingAllCutsADeploymentShort()
{
    make({.name = u"gate"_s, .needs = {}, .step = "globalMap.put('open', 'yes');"});
    make({.name = u"slow"_s,
          .needs = {},
          .deploy = "logger.info('slow begins'); while (globalMap.get('open') != 'yes') "
                    "java.lang.Thread.sleep(5);"});
    make({.name = u"late"_s, .needs = {u"slow"_s}});
    const auto deploying = m_engine->deployment().deployAll();
    QString heard;
    QTRY_VERIFY_WITH_TIMEOUT((heard += said()).contains(u"slow begins"_s), pollTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(snapshot(u"gate"_s).state, ChannelState::Started, pollTimeoutMs);
    const auto undeploying = m_engine->deployment().undeployAll();
    QVERIFY(send(u"gate"_s)); // opens it
    QVERIFY(undeploying.result());
    QVERIFY(deploying.result().empty());
    heard += said();
    QVERIFY2(!heard.contains(u"up late"_s), qPrintable(heard));
    for (const ChannelSnapshot &channel : m_engine->channels().snapshots())
        QCOMPARE(channel.state, ChannelState::Undeployed);
}

void tst_Operations::aVersionThatCannotRunLeavesTheOneThatDoes()
{
    const QString broken = u"broken"_s, other = u"other"_s;
    make({.name = broken, .needs = {}, .step = "globalMap.put('was', 'first');"});
    make({.name = other, .needs = {}});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    make({.name = broken, .needs = {}, .step = "globalMap.put('was',"});
    said();

    const auto continues = [&] {
        const ChannelSnapshot now = snapshot(broken);
        return now.state == ChannelState::Started && now.deployedRevision != now.revision
            && now.problem.contains(u"keeps running"_s) && send(broken).ok();
    };
    const Result<void> deployed =
        m_engine->deployment().apply(ChannelAction::Deploy, broken).result();
    QVERIFY(!deployed);
    QVERIFY2(deployed.error().message.contains(u"the previous version keeps running"_s),
             qPrintable(deployed.error().message));
    QVERIFY(continues());
    QCOMPARE(said(), QString());

    QCOMPARE(
        idsOf(m_engine->deployment().applyToSet(ChannelAction::Deploy, {broken, other}).result()),
        QStringList{broken});
    QVERIFY(continues());
    QCOMPARE(said(), u"down other, up other"_s);

    QCOMPARE(idsOf(m_engine->deployment().redeployAll().result()), QStringList{broken});
    QVERIFY(continues());
    QVERIFY(m_engine->monitor().sharedMaps().result().value().front().values.contains(
        u"was"_s)); // it is also that of what goes on
    QCOMPARE(said(), u"down other, up other"_s);
    m_engine->flushEvents();
    QCOMPARE(events(u"Deploy channel"_s).size(),
             size_t(7)); // two, and refused three times beside "other"

    make({.name = broken, .needs = {}});
    QVERIFY(m_engine->deployment().redeployAll().result().empty());
    QVERIFY(snapshot(broken).problem.isEmpty());
}

void tst_Operations::theGlobalPreprocessorRunsInEachChannel()
{
    make({.name = u"a"_s, .needs = {}, .step = "msg = msg + '!';"});
    import(globalScriptsXml({}, {}, "return channelName + ':' + message;"));
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    const auto sent = send(u"a"_s, "x");
    QVERIFY(sent);
    const auto message = m_engine->messages().loadMessage(u"a"_s, sent->messageId).result();
    QVERIFY(message);
    QCOMPARE(message->connectorMessages[0].processedRaw->data, QByteArray("a:x"));
    QCOMPARE(message->connectorMessages[0].encoded->data, QByteArray("a:x!"));
}

void tst_Operations::userApiIsComplete()
{
    QFile list(sourcePath("tests/engine/services/data/oie_user_api.txt"));
    QFile check(sourcePath("tests/engine/services/data/check_user_api.js"));
    QVERIFY(list.open(QIODevice::ReadOnly) && check.open(QIODevice::ReadOnly));
    make({.name = u"a"_s,
          .postprocessor = "var list = `" + list.readAll() + "`;" + check.readAll()});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    said();
    QVERIFY(send(u"a"_s));
    QCOMPARE(said().split(u", "_s),
             (QStringList{u"missing: "_s,
                          u"unsupported: ContextFactory.getClassLoader "
                          "ContextFactory.getIsolatedClassLoader and 90 of MirthCachedRowSet"_s,
                          u"529 methods"_s}));
}

void tst_Operations::userApi_data()
{
    QTest::addColumn<QByteArray>("step");
    QTest::addColumn<QByteArray>("postprocessor");
    QTest::addColumn<QString>("expected");
    const auto logged = [](const char *body) -> QByteArray {
        return "logger.info((function () { try { " + QByteArray(body)
            + " } catch (e) { return e; } })());";
    };
    const auto row = [&](const char *name, const char *body, const char *expected) {
        QTest::newRow(name) << logged(body) << QByteArray() << QString::fromUtf8(expected);
    };
    const auto afterward = [&](const char *name, const char *body, const char *expected) {
        QTest::newRow(name) << QByteArray("$c('k', 1);") << logged(body)
                            << QString::fromUtf8(expected);
    };
    row("dates are calendars",
        "var d = connectorMessage.getReceivedDate(); return [d.getTimeInMillis() > 0, "
        "DateUtil.formatDate('yyyy', d.getTime()).length(), connectorMessage.getSendDate()];",
        "true,4,");
    row("IDs",
        "var m = connectorMessage; return [m.getMetaDataId() === 0, m.messageId === 1, "
        "m.getServerId().length(), connector];",
        "true,true,36,Source");
    row("content",
        "var c = connectorMessage.getMessageContent(ContentType.RAW); return [c.content, "
        "c.getContentType(), c.getMessageId(), ContentType.PROCESSED_RAW];",
        "m,Raw,1,Processed Raw");
    row("qualified names",
        "importClass(com.mirth.connect.server.userutil.DateUtil); return '' + "
        "com.mirth.connect.userutil.Status + (new com.mirth.connect.userutil.Response('a') "
        "instanceof Response);",
        "[JavaClass com.mirth.connect.userutil.Status]true");
    row("extra argument", "return DateUtil.getCurrentDate('y', 'UTC');",
        "InternalError: Can't find method "
        "com.mirth.connect.server.userutil.DateUtil.getCurrentDate(string,string).");
    row("unsupported method", "return contextFactory.getIsolatedClassLoader();",
        "JavaException: java.lang.UnsupportedOperationException: "
        "com.mirth.connect.server.userutil.ContextFactory.getIsolatedClassLoader() is not "
        "supported");
    row("states",
        "var s = ChannelUtil.getConnectorState(channelId, 0); return [s, s.name(), s == "
        "DeployedState.STARTED, s == 'Started', ChannelUtil.getConnectorState(channelId, 9)];",
        "Started,STARTED,true,true,");
    row("controllers",
        "var f = com.mirth.connect.server.controllers.ControllerFactory.getFactory(); return "
        "f.createChannelController().getChannelById(channelId).getName() + "
        "f.createEngineController().getChannelStatus(channelId).getState();",
        "aStarted");
    row("controllers do not write",
        "com.mirth.connect.server.controllers.ChannelController.getInstance().removeChannel('a');",
        "JavaException: java.lang.UnsupportedOperationException: "
        "com.mirth.connect.server.controllers.ChannelController.removeChannel(string) is not "
        "supported");
    row("Log4j",
        "var l = org.apache.log4j.Logger.getLogger('mine'); l.info('x'); return l.getName();",
        "x, mine");
    row("JDBC connection",
        "var c = DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', "
        "'jdbc:sqlite::memory:', '', ''); var s = c.getConnection().prepareStatement('select 1'); "
        "s.execute(); var r = s.getResultSet(); r.next(); return r.getInt(1) + ' ' + "
        "s.getUpdateCount() + s.getMoreResults() + r.getBigDecimal(1).negate();",
        "1 -1false-1");
    row("attachment with a charset",
        "var a = new Attachment('i', '\\u00e9', 'ISO-8859-1', 'text/plain'); return a.getType() + "
        "a.getContent().length;",
        "text/plain1");
    row("mail timeout",
        "var c = new SMTPConnection('h', '25', 7, true, 'TLS', 'u', 'p', 'f'); "
        "return [c.getSocketTimeout(), c.getSecure(), c.getFrom()];",
        "7,TLS,f");
    row("raw message",
        "var r = new RawMessage('a'); r.getSourceMap().put('k', 'v'); "
        "r.clearMessage(); return r.getChannelMap() + ' ' + r.rawData;",
        "{k=v} null");
    row("encoding a range",
        "return XmlUtil.encode(new java.lang.String('a<b>').toCharArray(), 1, 2);", "&lt;b");
    row("replacer",
        "$c('c', 'C'); $gc('h', 'H'); $g('g', 'G'); var t = '$!c$!h$!g$!v'; return "
        "[replacer.replaceValues(t), replacer.replaceValues(t, connectorMessage), "
        "replacer.replaceValues(t, {v: 'V'}), replacer.replaceValues(t, channelId, {v: 'V'}), "
        "replacer.replaceValuesInMap({k: t}, connectorMessage)];",
        "G,CHG,GV,HGV,{k=CHG}");
    row("calendars in templates",
        "var d = connectorMessage.getReceivedDate(); return replacer.replaceValues("
        "'$message.receivedDate.timeInMillis $message.receivedDate.get(2) $date.format(\"yyyy\", "
        "$message.receivedDate)', connectorMessage) == [d.getTimeInMillis(), d.get(2), "
        "d.get(1)].join(' ');",
        "true");
    row("legacy serializer",
        "var m = 'MSH|^~\\\\&|\\rPID|a~b'; return [SerializerFactory.getHL7Serializer(), "
        "SerializerFactory.getHL7Serializer(false, false, true)].map(s => new "
        "XML(s.toXML(m)).PID['PID.1'].length());",
        "1,2");
    afterward(
        "merged message",
        "var m = message.getMergedConnectorMessage(); return [m.getRawData(), "
        "m.getResponseMap().containsKey('d1'), replacer.replaceValues('$k', message), message];",
        "m,true,1.0,message 1");
    afterward("response content",
              "var m = message.getConnectorMessages().get(1); return [new "
              "XML(m.getResponse().getContent()).status, m.getResponseData().getStatus(), "
              "message.getDestinationNameMap().get(m.getConnectorName())];",
              "SENT,SENT,d1");
}

void tst_Operations::userApi()
{
    QFETCH(QByteArray, step);
    QFETCH(QByteArray, postprocessor);
    QFETCH(QString, expected);
    make({.name = u"a"_s, .step = step, .postprocessor = postprocessor});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    said();
    QVERIFY(send(u"a"_s));
    QCOMPARE(said(), expected);
}

void tst_Operations::scriptsControlOtherChannels()
{
    make({.name = u"a"_s, .step = "logger.info(eval(String(msg)));"});
    make({.name = u"b"_s});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QVERIFY(send(u"b"_s));
    said();
    const auto evaluated = [this](const QByteArray &script) {
        return send(u"a"_s, "var U = ChannelUtil; " + script) ? said() : QString();
    };
    QCOMPARE(evaluated("U.stopConnector('b', 0).get(); U.getChannelState('b')"), u"Paused"_s);
    QCOMPARE(evaluated("U.startConnector('b', 0).get(); U.getConnectorState('b', 0)"),
             u"Started"_s);
    QCOMPARE(evaluated("U.resetStatistics('b', 1, [Status.SENT]).get(); [U.getSentCount('b', 1), "
                       "U.getReceivedCount('b', 1), U.getSentCount('b')]"),
             u"0,1,1"_s);
    QCOMPARE(evaluated("U.resetStatistics('b').get(); U.getReceivedCount('b')"), u"0"_s);
    QVERIFY(evaluated("try { U.stopConnector('b', 9).get(); } catch (e) { e }")
                .contains(u"ExecutionException"_s));
    QCOMPARE(evaluated("U.stopChannel('b').get(); U.getChannelState('b')"), u"Stopped"_s);
    // A channel cannot stop before its script ends.
    QVERIFY(evaluated("try { U.stopChannel('a').get(1); } catch (e) { e }")
                .contains(u"TimeoutException"_s));
}

void tst_Operations::anOperationThatFailsLaterWarns()
{
    // The second operation waits for the first, and that for the message.
    make({.name = u"a"_s,
          .step = "ChannelUtil.stopChannel('a'); ChannelUtil.stopConnector('a', 9);"});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QVERIFY(send(u"a"_s));
    const auto warnings = [this] {
        const auto message = m_engine->messages().loadMessage(u"a"_s, 1).result();
        return message ? textsOf(message->connectorMessages[0].warnings).join(u'\n') : QString();
    };
    QTRY_VERIFY_WITH_TIMEOUT(warnings().contains(u"ChannelUtil.stopConnector failed: "),
                             pollTimeoutMs);
}

void tst_Operations::globalScriptsHaveTheUserApi()
{
    make({.name = u"a"_s, .deploy = "logger.info(replacer.replaceValues('$g'));"});
    import(globalScriptsXml("$g('g', 'G'); logger.info(ChannelUtil.getChannelNames() + "
                            "replacer.replaceValues('$g') + "
                            "SerializerFactory.getSerializer('json').toJSON('1'));",
                            {}));
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QCOMPARE(said(), u"[a]G1, G"_s);
}

void tst_Operations::scriptsHaveTheGlobalsOfTheirContext()
{
    const QByteArray script =
        "logger.info(logger.getName() + ':' + ['channelId', 'connectorMessage', 'template']"
        ".filter(n => n in globalThis).join('+'));";
    make({.name = u"a"_s,
          .step = script,
          .deploy = script,
          .undeploy = script,
          .postprocessor = script});
    import(globalScriptsXml(script, script));
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QVERIFY(send(u"a"_s));
    QVERIFY(m_engine->deployment().undeployAll().result());
    QCOMPARE(said(),
             u"deploy:, deploy:channelId, transformer:channelId+connectorMessage+template, "
             "postprocessor:channelId, undeploy:channelId, undeploy:"_s);
}

void tst_Operations::aSavedNameAppliesOnceItIsDeployed()
{
    const Make lab{
        .name = u"lab"_s, .step = "logger.info('got ' + msg);", .deploy = {}, .undeploy = {}};
    make(lab);
    make({.name = u"feed"_s,
          .step =
              "router.routeMessage(msg, msg); logger.info(ChannelUtil.getDeployedChannelName('lab')"
              " + '/' + ChannelUtil.getChannelName('lab') + ' ' + "
              "ChannelUtil.getChannelState(msg));",
          .deploy = {},
          .undeploy = {}});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    import(channelXml(lab).replace("<name>lab</name>", "<name>results</name>"));
    said();

    for (int starts = 1; starts <= 2; ++starts) {
        QVERIFY(send(u"feed"_s, "lab"));
        QCOMPARE(said(), u"got lab, lab/results Started"_s);
        QVERIFY(send(u"feed"_s, "results"));
        QCOMPARE(said(), u"lab/results null"_s);
        open();
        QVERIFY(m_engine->deployment().deployAtStartup({}).result().empty());
    }
    QVERIFY(m_engine->deployment().applyToSet(ChannelAction::Deploy, {u"lab"_s}).result().empty());
    QVERIFY(send(u"feed"_s, "results"));
    QCOMPARE(said(), u"got results, results/results Started"_s);
    QVERIFY(send(u"feed"_s, "lab"));
    QCOMPARE(said(), u"results/results Started"_s); // ChannelUtil takes "lab" as the ID.
}

void tst_Operations::lifecycleScriptsRoute()
{
    const auto routing = [](const QByteArray &text) -> QByteArray {
        return "router.routeMessage('log', '" + text + "');";
    };
    make({.name = u"log"_s, .step = "logger.info(msg);", .deploy = {}, .undeploy = {}});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    make({.name = u"a"_s, .deploy = routing("up"), .undeploy = routing("down")});
    import(globalScriptsXml(routing("all up"), routing("all down")));
    for (const ChannelAction action : {ChannelAction::Deploy, ChannelAction::Undeploy})
        QVERIFY(m_engine->deployment().applyToSet(action, {u"a"_s}).result().empty());
    QCOMPARE(said(), u"all up, up, down, all down"_s);
}

// The start of "b" waits for the scripts, so neither their messages nor a relayed one may wait for
// it.
void tst_Operations::lifecycleScriptsDoNotWaitForAStart()
{
    const QByteArray toB = "logger.info(router.routeMessage('b', 'm').getStatus());";
    const QByteArray script = toB + "router.routeMessage('relay', 'm');";
    make({.name = u"relay"_s, .step = toB, .deploy = {}, .undeploy = {}});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    make({.name = u"a"_s, .deploy = script, .undeploy = script});
    make({.name = u"b"_s, .needs = {u"a"_s}, .deploy = "logger.info('b');", .undeploy = {}});
    import(globalScriptsXml(script, script));
    for (const int failures : {4, 8}) { // The second deployment undeploys first.
        QVERIFY(m_engine->deployment()
                    .applyToSet(ChannelAction::Deploy, {u"a"_s, u"b"_s})
                    .result()
                    .empty());
        QCOMPARE(said(), u"ERROR, "_s.repeated(failures) + u'b');
    }
}

void tst_Operations::scriptsRecognizeTheInitialDeploy()
{
    make({.name = u"a"_s,
          .deploy = "var C = com.mirth.connect.server.controllers.ConfigurationController; "
                    "logger.info(C.getInstance().getStatus() == C.STATUS_INITIAL_DEPLOY);",
          .undeploy = {}});
    QVERIFY(m_engine->deployment().deployAtStartup({{u"a"_s}}).result().empty());
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QCOMPARE(said(), u"true, false"_s);
}

void tst_Operations::anAlertIsSentToAChannel()
{
    make({.name = u"a"_s, .needs = {}, .step = "nothing.there = 1;"});
    make({.name = u"Alarms"_s, .needs = {}});
    const auto imported = import(alertXml(
        "down", "Channel", "Alarms",
        "${alertName}|${alertId}|${channelName}|${channelId}|${connectorName}|${connectorType}|${"
        "errorType}|${messageId}|${errorMessage}|${serverId}|${systemTime}|${date.get('yyyy')}|${"
        "error}"));
    QCOMPARE(imported.alerts, QStringList{u"down"_s});
    QVERIFY(imported.warnings.isEmpty());
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QCOMPARE(send(u"a"_s)->status, MessageStatus::Error);
    m_engine->flushEvents();
    QCOMPARE(events(u"Alert Dispatched"_s).size(), size_t(1));
    const auto message = m_engine->messages().loadMessage(u"Alarms"_s, 1).result();
    QVERIFY(message);
    const QStringList parts =
        QString::fromUtf8(message->connectorMessages[0].raw->data).split(QLatin1Char('|'));
    QCOMPARE(parts.mid(0, 8),
             QStringList({u"down"_s, u"id-down"_s, u"a"_s, u"a"_s, u"Source"_s, u"Channel Reader"_s,
                          u"Transformer"_s, u"1"_s}));
    QVERIFY2(parts[8].startsWith(u"ReferenceError"_s), qPrintable(parts[8]));
    const ServerEvent dispatched = events(u"Alert Dispatched"_s)[0];
    QCOMPARE(parts[9], dispatched.serverId);
    QVERIFY(parts[10].toLongLong() > 1600000000000);
    QVERIFY(parts[11].startsWith(u"20"_s));
    QCOMPARE(
        parts[12],
        m_engine->messages().loadMessage(u"a"_s, 1).result()->connectorMessages[0].processingError);
    QCOMPARE(dispatched.outcome, EventOutcome::Success);
    QCOMPARE(dispatched.attributes[u"subject"_s], u"Millrace Alert"_s);

    // Disabled, it is silent; a message that fails later comes after it in the list.
    QVERIFY(m_engine->configuration().setAlertEnabled(u"id-down"_s, false).result());
    QVERIFY(send(u"a"_s));
    m_engine.reset(); // what has come is answered first
    open(EngineOptions::Access::ReadOnly);
    QCOMPARE(events(u"Alert Dispatched"_s).size(), size_t(1));
}

void tst_Operations::anAlertDoesNotAnswerItself()
{
    make({.name = u"a"_s, .needs = {}, .step = "throw 'first';"});
    make({.name = u"Alarms"_s, .needs = {}, .step = "throw 'again';"});
    import(alertXml("loop", "Channel", "Alarms", "${errorMessage}"));
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QVERIFY(send(u"a"_s));
    m_engine->flushEvents();
    QCOMPARE(events(u"Alert Dispatched"_s).size(), size_t(1));
    QVERIFY(send(u"a"_s)); // had the first one been answered again, that would come before this
    m_engine->flushEvents();
    QCOMPARE(events(u"Alert Dispatched"_s).size(), size_t(2));
    QVERIFY(m_engine->messages().loadMessage(u"Alarms"_s, 2).result());
    QVERIFY(!m_engine->messages().loadMessage(u"Alarms"_s, 3).result());
}

void tst_Operations::aBrokenConnectionIsAnErrorOfTheSource()
{
    const quint16 port = testing::freePort();
    QFile file(sourcePath("tests/cases/adt_mllp_basic/channel.xml"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    import(file.readAll()
               .replace("<port>16661</port>", "<port>" + QByteArray::number(port) + "</port>")
               .replace("@OUT@", m_folder->path().toUtf8()));
    import(alertXml("cut", "Channel", "Alarms", "${errorMessage}"));
    make({.name = u"Alarms"_s, .needs = {}});
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QTcpSocket socket;
    socket.connectToHost(QHostAddress(QHostAddress::LocalHost), port);
    QVERIFY(socket.waitForConnected());
    socket.write("\x0bMSH|");
    QVERIFY(socket.waitForBytesWritten());
    socket.close();
    // flushEvents() would not wait for the listener to notice the closed connection.
    QTRY_COMPARE_WITH_TIMEOUT(events(u"Alert Dispatched"_s).size(), size_t(1), pollTimeoutMs);
    QCOMPARE(events(u"Alert Dispatched"_s)[0].attributes[u"errorType"_s], u"SOURCE_CONNECTOR"_s);
    QVERIFY(m_engine->messages()
                .loadMessage(u"Alarms"_s, 1)
                .result()
                ->connectorMessages[0]
                .raw->data.contains("in the middle of a frame"));
}

void tst_Operations::reportsAlertProblems()
{
    make({.name = u"a"_s, .needs = {}, .step = "alerts.sendAlert('look');"});
    QVERIFY(import(alertXml("no server", "Email", "x@y.test", "t")).warnings.isEmpty());
    const QStringList warnings = import(alertXml("user", "User", "1", "t")).warnings;
    QCOMPARE(warnings.size(), 1);
    QVERIFY2(warnings[0].contains(u"only Email and Channel"_s), qPrintable(warnings[0]));
    import(alertXml("nowhere", "Channel", "gone", "t"));
    QVERIFY(m_engine->deployment().deployAll().result().empty());
    QVERIFY(send(u"a"_s));
    m_engine->flushEvents();
    QCOMPARE(events(u"Alert Dispatched"_s).size(), size_t(3));
    for (const ServerEvent &event : events(u"Alert Dispatched"_s)) {
        QCOMPARE(event.outcome, EventOutcome::Failure);
        QCOMPARE(event.attributes[u"errorType"_s], u"USER_DEFINED_TRANSFORMER"_s);
        QVERIFY(!event.attributes[u"error"_s].isEmpty());
    }
}

void tst_Operations::alertsAndSettingsSurviveReopening()
{
    import(alertXml("b", "Channel", "x", "t"));
    import(alertXml("a", "Channel", "x", "t"));
    const auto taken =
        m_engine->channels()
            .importXml(
                QByteArray(alertXml("a", "Channel", "x", "t")).replace("<id>id-a", "<id>another"))
            .result();
    QVERIFY(!taken);
    QVERIFY2(taken.error().message.contains(u"already an alert named \"a\""_s),
             qPrintable(taken.error().message));
    QVERIFY(m_engine->configuration().setAlertEnabled(u"id-b"_s, false).result());
    QVERIFY(!m_engine->configuration().removeAlert(u"none"_s, Unconditional()).result());
    QVERIFY(m_engine->configuration()
                .saveWorkspaceSettings({.deployAtStart = false, .clearGlobalMapAtRedeploy = false},
                                       Unconditional())
                .result());
    import(globalScriptsXml("logger.info('x');", {}));
    const QByteArray file = *m_engine->configuration().exportAlert(u"id-b"_s).result();
    open();
    QCOMPARE(m_engine->configuration().alerts().size(), size_t(2));
    QCOMPARE(m_engine->configuration().alerts()[0].name, u"a"_s);
    QVERIFY(m_engine->configuration().alerts()[0].enabled);
    QVERIFY(!m_engine->configuration().alerts()[1].enabled);
    QCOMPARE(*m_engine->configuration().exportAlert(u"id-b"_s).result(), file);
    QVERIFY(!m_engine->configuration().workspaceSettings().deployAtStart);
    QVERIFY(!m_engine->configuration().workspaceSettings().clearGlobalMapAtRedeploy);
    QCOMPARE(m_engine->configuration().globalScripts().deploy, u"logger.info('x');"_s);
    QVERIFY(m_engine->configuration().removeAlert(u"id-b"_s, Unconditional()).result());
    open();
    QCOMPARE(m_engine->configuration().alerts().size(), size_t(1));
}

void tst_Operations::auditsReadsOnce()
{
    if (qEnvironmentVariableIsSet("MILLRACE_TEST_ATTACH"))
        QSKIP("An attached client cannot pose as another user");
    make({.name = u"a"_s, .needs = {}});
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
    QVERIFY(send(u"a"_s, "Doe"));
    const ActorScope scope(Actor{1234, u"ann"_s});
    MessageQuery query;
    query.channelId = u"a"_s;
    for (const QString &text : {u"Doe"_s, u"Doe"_s, u"Roe"_s}) {
        query.contents = {ContentCondition{text}};
        QVERIFY(m_engine->messages().findMessages(query).result());
        QVERIFY(m_engine->messages().loadMessage(u"a"_s, 1).result());
    }
    m_engine->flushEvents();
    QCOMPARE(events(u"View messages"_s).size(), size_t(1));
    const std::vector<ServerEvent> searches = events(u"Search messages"_s);
    QCOMPARE(searches.size(), size_t(2));
    QCOMPARE(searches[0].userId, 1234);
    QCOMPARE(searches[0].attributes[u"user"_s], u"ann"_s);
    QCOMPARE(searches[0].attributes[u"messageIds"_s], u"1"_s);
    QCOMPARE(searches[1].attributes[u"count"_s], u"0"_s);
    QVERIFY(!searches[0].attributes.values().join(u' ').contains(u"Doe"_s));
}

void tst_Operations::logsEvents()
{
    make({.name = u"a"_s, .needs = {}, .undeploy = "throw 'stays';"});
    make({.name = u"bad"_s, .needs = {}, .deploy = "throw 'no';"});
    QCOMPARE(m_engine->deployment().deployAll().result().size(), size_t(1));
    open(EngineOptions::Access::ReadOnly);
    QStringList all;
    const auto listed = m_engine->monitor().serverEvents({}).result();
    QVERIFY(listed);
    for (const ServerEvent &event : *listed)
        all << event.name + QLatin1Char(' ') + event.attributes[u"channel"_s] + QLatin1Char(' ')
                + eventOutcomeName(event.outcome);
    QCOMPARE(all.first(), u"Server startup  SUCCESS"_s);
    QCOMPARE(all.last(), u"Server shutdown  SUCCESS"_s);
    QVERIFY(all.contains(u"Import  SUCCESS"_s));
    QVERIFY(all.contains(u"Deploy channel a SUCCESS"_s));
    QVERIFY(all.contains(u"Deploy channel bad FAILURE"_s));
    QVERIFY(all.contains(u"Error executing deploy script bad FAILURE"_s));
    QVERIFY(all.contains(u"Error executing undeploy script a FAILURE"_s));
    QVERIFY(all.contains(u"Undeploy channel a SUCCESS"_s));
    EventQuery errors;
    errors.level = EventLevel::Error;
    QCOMPARE(m_engine->monitor().serverEvents(errors).result()->size(), size_t(3));
}

void tst_Operations::flushEmitsPendingSignalsOnce()
{
    QSignalSpy list(&m_engine->channels(), &ChannelService::channelListChanged);
    QSignalSpy changed(&m_engine->channels(), &ChannelService::channelsChanged);
    QSignalSpy messages(&m_engine->messages(), &MessageService::messagesChanged);
    import(channelXml({u"a"_s}));
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
    RawMessage message;
    message.content = "x";
    QVERIFY(m_engine->messages().send(u"a"_s, message).result());

    m_engine->flushNotifications();
    QCOMPARE(list.size(), 1);
    QVERIFY(!messages.isEmpty());
    QVERIFY(!changed.isEmpty());
    const auto last = changed.last().first().value<std::vector<ChannelSnapshot>>();
    QCOMPARE(last.front().state, ChannelState::Started);
    QCOMPARE(last.front().statistics.current.received, 1);

    QCoreApplication::sendPostedEvents();
    m_engine->flushNotifications();
    QCOMPARE(list.size(), 1);
}

void tst_Operations::announcesAlertAndGlobalScriptChanges()
{
    QSignalSpy changed(&m_engine->configuration(), &ConfigurationService::workspaceChanged);
    import(globalScriptsXml("1;", {}));
    m_engine->flushNotifications();
    QCOMPARE(changed.size(), 1);
    import(alertXml("a", "Channel", "x", "t"));
    m_engine->flushNotifications();
    QCOMPARE(changed.size(), 2);
    QVERIFY(m_engine->configuration().removeAlert(u"id-a"_s, Unconditional()).result());
    m_engine->flushNotifications();
    QCOMPARE(changed.size(), 3);
}

void tst_Operations::sharedMapsHoldNoLiveScriptObjects()
{
    import(channelXml({.name = u"a"_s, .deploy = "globalMap.put('x', [1, 2]);"}));
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
    const Value value = m_engine->monitor().sharedMaps().result().value().front().values.value(
        u"x"_s);
    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    QVERIFY(object && dynamic_cast<const ScriptObjectSnapshot *>(object->get()));
    QCOMPARE(value.toText(), u"[1,2]"_s);
}

void tst_Operations::removedChannelLeavesNoState()
{
    import(channelXml({.name = u"a"_s, .deploy = "globalChannelMap.put('x', 1);"}));
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
    QCOMPARE(m_engine->monitor().sharedMaps().result().value().size(), size_t(2));
    const auto removed = m_engine->channels().removeChannel(u"a"_s);
    const auto late = m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result();
    QVERIFY(removed.result());
    QVERIFY(!late);
    QCOMPARE(late.error().code, ErrorCode::NotFound);

    QByteArray xml = channelXml({u"a"_s});
    QVERIFY(xml.contains("<clearGlobalChannelMap>true"));
    import(xml.replace("<clearGlobalChannelMap>true", "<clearGlobalChannelMap>false"));
    QCOMPARE(m_engine->channels().snapshots().front().problem, QString());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"a"_s).result());
    QCOMPARE(m_engine->monitor().sharedMaps().result().value().size(), size_t(1));
}

MILLRACE_TEST(tst_Operations)

} // namespace tst_operations

#include "tst_operations.moc"
