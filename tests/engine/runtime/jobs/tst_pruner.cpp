// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Data Pruner's settings, channel selection, archiving and exclusive runs.
// tst_data_pruner covers which messages it removes.
#include "engine/base/literals.h"
#include "engine/model/message/message_document.h"
#include "engine/services/engine.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QtTest>

namespace tst_pruner {

using namespace millrace;
using namespace millrace::test;

class TestPruner : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init();
    void cleanup() { m_engine.reset(); }

    void settingsAreKept();
    void badSettingsAreNamed_data();
    void badSettingsAreNamed();
    void prunesAndReportsCounts();
    void channelsAreLeftAlone_data();
    void channelsAreLeftAlone();
    void archiveCanBeImported();
    void failedArchivePrunesNothing();
    void runsOnSchedule();
    void eventIncludesCounts();
    void prunesOldEvents();

private:
    void open();
    // A retention of 0 days prunes every message received so far.
    ChannelId import(const QByteArray &pruning, const QByteArray &mode = "DEVELOPMENT");
    void send(const ChannelId &id, const QByteArray &content);
    std::vector<MessageId> ids(const ChannelId &id)
    {
        return *m_engine->messages().messageIds(id, 0, 1000).result();
    }

    TestDatabases m_databases;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
};

void TestPruner::init()
{
    NEW_DATABASE(m_databases);
    m_folder = std::make_unique<QTemporaryDir>();
    open();
}

void TestPruner::open()
{
    m_engine.reset();
    EngineOptions options;
    options.dataDir = m_folder->filePath(u"data"_s);
    options.database = m_databases.address();
    auto engine = Engine::open(options);
    QVERIFY(engine);
    m_engine = std::move(*engine);
}

ChannelId TestPruner::import(const QByteArray &pruning, const QByteArray &mode)
{
    QFile file(sourcePath("tests/cases/raw_raw/channel.xml"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no raw_raw");
    QByteArray xml = file.readAll();
    xml.replace("<messageStorageMode>DEVELOPMENT", "<messageStorageMode>" + mode);
    const qsizetype old = xml.indexOf("<exportData>");
    if (old >= 0)
        xml.remove(old, xml.indexOf("</exportData>") + 13 - old);
    xml.replace("</channel>",
                "<exportData><metadata><enabled>true</enabled><pruningSettings>" + pruning
                    + "</pruningSettings></metadata></exportData></channel>");
    const auto imported = m_engine->channels().importXml(xml).result();
    if (!imported)
        qFatal("%s", qPrintable(imported.error().message));
    const ChannelId id = imported->channels.front();
    if (const auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, id).result();
        !deployed)
        qFatal("%s", qPrintable(deployed.error().message));
    return id;
}

void TestPruner::send(const ChannelId &id, const QByteArray &content)
{
    RawMessage raw;
    raw.content = content;
    QVERIFY(m_engine->messages().send(id, raw).result());
    const qint64 sent = QDateTime::currentMSecsSinceEpoch();
    QTRY_VERIFY_WITH_TIMEOUT(QDateTime::currentMSecsSinceEpoch() > sent,
                             pollTimeoutMs); // so that it is in the past
}

void TestPruner::settingsAreKept()
{
    QCOMPARE(*m_engine->messages().prunerSettings().result(), PrunerSettings());
    PrunerSettings settings;
    settings.enabled = true;
    settings.schedule = u"0 30 2 * * ?"_s;
    settings.blockSize = 50;
    settings.archives = true;
    settings.archiveFolder = u"/archive"_s;
    settings.eventDays = 90;
    QVERIFY(m_engine->messages().setPrunerSettings(settings, Unconditional()).result());
    open();
    QCOMPARE(*m_engine->messages().prunerSettings().result(), settings);
}

void TestPruner::badSettingsAreNamed_data()
{
    QTest::addColumn<QString>("schedule");
    QTest::addColumn<int>("blockSize");
    QTest::addColumn<bool>("archives");
    QTest::addColumn<QString>("named");
    QTest::newRow("schedule") << "every hour" << 1000 << false << "schedule";
    QTest::newRow("small block") << "0 0 * * * ?" << 49 << false << "49";
    QTest::newRow("large block") << "0 0 * * * ?" << 10001 << false << "10001";
    QTest::newRow("no folder") << "0 0 * * * ?" << 1000 << true << "folder";
}

void TestPruner::badSettingsAreNamed()
{
    QFETCH(QString, schedule);
    QFETCH(int, blockSize);
    QFETCH(bool, archives);
    QFETCH(QString, named);
    PrunerSettings settings;
    settings.schedule = schedule;
    settings.blockSize = blockSize;
    settings.archives = archives;
    const auto saved = m_engine->messages().setPrunerSettings(settings, Unconditional()).result();
    QVERIFY(!saved);
    QCOMPARE(saved.error().code, ErrorCode::Invalid);
    QVERIFY2(saved.error().message.contains(named), qPrintable(saved.error().message));
    QCOMPARE(*m_engine->messages().prunerSettings().result(), PrunerSettings());
}

void TestPruner::prunesAndReportsCounts()
{
    const ChannelId id = import(
        "<pruneMetaDataDays>7</pruneMetaDataDays><pruneContentDays>0</pruneContentDays>");
    send(id, "one");
    send(id, "two");
    auto reports = m_engine->messages().prune().result();
    QVERIFY(reports);
    QCOMPARE(reports->size(), 1u);
    const PruneReport &report = reports->front();
    QVERIFY2(report.problem.isEmpty(), qPrintable(report.problem));
    QCOMPARE(report.channelId, id);
    QCOMPARE(report.channelName, u"raw_raw"_s);
    QCOMPARE(report.messages, 0);
    QCOMPARE(report.contents, 2);
    QCOMPARE(*report.contentsBefore - *report.messagesBefore, 7 * 86'400'000LL);
    QVERIFY(report.archives.isEmpty());
    QVERIFY(!m_engine->messages().loadMessage(id, 1).result()->connectorMessages[0].raw);

    import("<pruneMetaDataDays>0</pruneMetaDataDays>");
    QVERIFY(m_engine->deployment()
                .apply(ChannelAction::Undeploy, id)
                .result()); // undeployed channels too
    reports = m_engine->messages().prune().result();
    QCOMPARE(reports->front().messages, 2);
    QVERIFY(ids(id).empty());
    QCOMPARE(m_engine->channels().snapshots().front().statistics.current.received, 2);
}

void TestPruner::channelsAreLeftAlone_data()
{
    QTest::addColumn<QByteArray>("pruning");
    QTest::addColumn<QByteArray>("mode");
    QTest::addColumn<int>("reports");
    QTest::newRow("nothing said") << QByteArray("<archiveEnabled>true</archiveEnabled>")
                                  << QByteArray("DEVELOPMENT") << 0;
    QTest::newRow("keeps nothing")
        << QByteArray("<pruneMetaDataDays>0</pruneMetaDataDays>") << QByteArray("DISABLED") << 0;
    QTest::newRow("no contents in Metadata")
        << QByteArray("<pruneContentDays>0</pruneContentDays>") << QByteArray("METADATA") << 1;
}

void TestPruner::channelsAreLeftAlone()
{
    QFETCH(QByteArray, pruning);
    QFETCH(QByteArray, mode);
    QFETCH(int, reports);
    const ChannelId id = import(pruning, mode);
    send(id, "one");
    const auto told = m_engine->messages().prune().result();
    QVERIFY(told);
    QCOMPARE(int(told->size()), reports);
    if (reports > 0) {
        QCOMPARE(told->front().messages + told->front().contents, 0);
        QCOMPARE(ids(id).size(), 1u);
    }
}

void TestPruner::archiveCanBeImported()
{
    const ChannelId id = import("<pruneMetaDataDays>0</pruneMetaDataDays>");
    PrunerSettings settings;
    settings.archives = true;
    settings.archiveFolder = m_folder->filePath(u"archive"_s);
    QVERIFY(m_engine->messages().setPrunerSettings(settings, Unconditional()).result());
    send(id, "one");
    send(id, "two");
    // The response is stored after it has been returned.
    const auto second = [&] { return *m_engine->messages().loadMessage(id, 2).result(); };
    QTRY_VERIFY_WITH_TIMEOUT(second().connectorMessages.front().response, pollTimeoutMs);
    const QByteArray before = messageToDocument({second(), {}});
    const auto reports = m_engine->messages().prune().result();
    QCOMPARE(reports->front().messages, 2);
    QCOMPARE(reports->front().archives.size(), 1);
    const QString path = reports->front().archives.front();
    QVERIFY2(path.startsWith(settings.archiveFolder) && path.contains(id), qPrintable(path));
    QVERIFY(ids(id).empty());
    QCOMPARE(m_engine->messages().importMessages(id, {path}).result()->done, 2);
    QCOMPARE(ids(id), (std::vector<MessageId>{3, 4}));
    MessageDocument back{*m_engine->messages().loadMessage(id, 4).result(), {}};
    back.message.messageId = 2;
    back.message.importId.reset();
    QCOMPARE(messageToDocument(back), before);

    const ChannelId unwilling = import(
        "<pruneMetaDataDays>0</pruneMetaDataDays><archiveEnabled>false</archiveEnabled>");
    send(unwilling, "three");
    const auto again = m_engine->messages().prune().result();
    QCOMPARE(again->front().messages, 3);
    QVERIFY(again->front().archives.isEmpty());
}

void TestPruner::failedArchivePrunesNothing()
{
    const ChannelId id = import("<pruneMetaDataDays>0</pruneMetaDataDays>");
    QFile file(m_folder->filePath(u"archive"_s)); // where the folder would be
    QVERIFY(file.open(QIODevice::WriteOnly));
    PrunerSettings settings;
    settings.archives = true;
    settings.archiveFolder = file.fileName();
    QVERIFY(m_engine->messages().setPrunerSettings(settings, Unconditional()).result());
    send(id, "one");
    const auto reports = m_engine->messages().prune().result();
    QVERIFY(reports->front().problem.contains(u"archive"_s));
    QCOMPARE(reports->front().messages, 0);
    QCOMPARE(ids(id).size(), 1u);
}

void TestPruner::runsOnSchedule()
{
    const ChannelId id = import("<pruneMetaDataDays>0</pruneMetaDataDays>");
    send(id, "one");
    PrunerSettings settings;
    settings.schedule = u"* * * * * ?"_s; // each second
    settings.enabled = true;
    QVERIFY(m_engine->messages().setPrunerSettings(settings, Unconditional()).result());
    QTRY_VERIFY_WITH_TIMEOUT(ids(id).empty(), pollTimeoutMs);
    settings.enabled = false;
    QVERIFY(m_engine->messages().setPrunerSettings(settings, Unconditional()).result());
}

void TestPruner::eventIncludesCounts()
{
    const ChannelId id = import("<pruneMetaDataDays>0</pruneMetaDataDays>");
    send(id, "one");
    send(id, "two");
    QVERIFY(m_engine->messages().prune().result());
    const auto told = [this] {
        std::vector<ServerEvent> found;
        const auto events = m_engine->monitor().serverEvents({}).result();
        for (const ServerEvent &event : *events) {
            if (event.name == u"Data Pruner"_s)
                found.push_back(event);
        }
        return found;
    };
    m_engine->flushEvents();
    QCOMPARE(told().size(), 1u);
    const ServerEvent event = told().front();
    QCOMPARE(event.outcome, EventOutcome::Success);
    QCOMPARE(event.attributes.value(u"channelId"_s), id);
    QCOMPARE(event.attributes.value(u"messages"_s), u"2"_s);
    QCOMPARE(event.attributes.value(u"contents"_s), u"0"_s);
    QVERIFY(!event.attributes.value(u"messagesBefore"_s).isEmpty());
}

void TestPruner::prunesOldEvents()
{
    const auto count = [this] { return m_engine->monitor().serverEvents({}).result()->size(); };
    m_engine->flushEvents();
    QVERIFY(count() > 0);
    import("<pruneMetaDataDays>1</pruneMetaDataDays>");
    m_engine->flushEvents();
    QVERIFY(count() > 1);
    QVERIFY(m_engine->messages().prune().result());
    m_engine->flushEvents();
    QVERIFY(count() > 3); // nothing says that events go
    // Only events from an earlier millisecond are pruned.
    const qint64 logged = QDateTime::currentMSecsSinceEpoch();
    QTRY_VERIFY_WITH_TIMEOUT(QDateTime::currentMSecsSinceEpoch() > logged, pollTimeoutMs);
    PrunerSettings settings;
    settings.eventDays = 0;
    QVERIFY(m_engine->messages().setPrunerSettings(settings, Unconditional()).result());
    QVERIFY(m_engine->messages().prune().result());
    const auto first = [this] { return m_engine->monitor().serverEvents({}).result()->front().id; };
    m_engine->flushEvents();
    QVERIFY(first() > 3);
    settings.eventDays = -1;
    QCOMPARE(
        m_engine->messages().setPrunerSettings(settings, Unconditional()).result().error().code,
        ErrorCode::Invalid);
}

MILLRACE_TEST(TestPruner)

} // namespace tst_pruner

#include "tst_pruner.moc"
