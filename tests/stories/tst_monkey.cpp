// SPDX-License-Identifier: GPL-3.0-or-later
// Sends random commands, clicks and keys to the UI, then reopens the workspace.
// MILLRACE_MONKEY_STEPS sets the step count (default 100), MILLRACE_MONKEY_SEED the seed and
// MILLRACE_MONKEY_LOG the log file. MILLRACE_NIGHTLY=1 takes 300 steps, and adds four seeds.
#include "engine/api/broker_service.h"
#include "engine/authoring/documents.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "tests/stories/monkey.h"
#include "tests/support/nightly.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"
#include "ui/common/channel_commands/channel_template.h"

#include <QDesktopServices>
#include <QProcess>

namespace tst_monkey {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_Monkey : public QObject
{
    Q_OBJECT

public Q_SLOTS:
    void leaveTheDesktopAlone(const QUrl &) {}

private Q_SLOTS:
    void initTestCase();
    void walks_data();
    void walks();
    void repeatsItsWalk();

private:
    void fill(Workspace &workspace);

    QTemporaryDir m_logs; ///< Has a file for each default walk, named after its seed.
};

// Links to the desktop's programs lead nowhere.
void tst_Monkey::initTestCase()
{
    for (const char *scheme : {"file", "http", "https", "mailto"})
        QDesktopServices::setUrlHandler(QLatin1String(scheme), this, "leaveTheDesktopAlone");
}

QByteArray channelOfCase(const char *name)
{
    QFile file(sourcePath("tests/cases/%1/channel.xml").arg(QLatin1String(name)));
    const bool isOpen = file.open(QIODevice::ReadOnly);
    MILLRACE_CHECK(isOpen);
    return isOpen ? file.readAll() : QByteArray();
}

// Returns a channel from a template, with an ID that is the same in every run.
QByteArray channelOfTemplate(size_t index, const TemplateValues &values)
{
    QByteArray xml = fillTemplate(channelTemplates()[index], values);
    const QByteArray id =
        QUuid::createUuidV5(QUuid(), values.name).toByteArray(QUuid::WithoutBraces);
    return xml.replace(xml.indexOf("<id>") + 4, id.size(), id);
}

// Typical channels, some that can't be deployed, and some messages.
void tst_Monkey::fill(Workspace &workspace)
{
    // The monkey can put the broker online.
    QVERIFY(waitForFinished(
        workspace.engine().services().broker.setSettings({.port = 0}, Unconditional())));
    const int port = freePort();
    const QString folder = QDir::currentPath();
    std::vector<QByteArray> files{
        exampleChannel(port),
        channelOfTemplate(0, {u"MLLP to File"_s, port, folder}), // the port clashes
        channelOfTemplate(2, {u"Reader to File"_s, 0, folder}),
        channelOfTemplate(3, {u"Blank"_s, 0, folder}),
        channelOfCase("step_iterator"),
        channelOfCase("chains"),
        channelOfCase("script_errors_props")};
    QByteArray broken = channelOfTemplate(2, {u"Broken <&> \"Ümläut\""_s, 0, folder});
    broken.replace("File Writer", "Telepathy Writer");
    files.push_back(broken);
    for (const QByteArray &file : files) {
        const Result<ImportOutcome> outcome = await(workspace.engine().channels().importXml(file));
        QVERIFY2(outcome.ok(), outcome ? "" : qPrintable(outcome.error().message));
    }
    // One at a time, so that the same channel gets the port in every run.
    for (const ChannelSnapshot &channel : workspace.engine().channels().snapshots())
        QVERIFY(waitForFinished(
            workspace.engine().deployment().apply(ChannelAction::Deploy, channel.id)));
    for (const ChannelSnapshot &channel : workspace.engine().channels().snapshots()) {
        for (int message = 0; message < 30 && channel.state == ChannelState::Started; ++message) {
            const auto sent = await(workspace.engine().messages().send(channel.id, someMessage()));
            QVERIFY2(sent.ok(), sent ? "" : qPrintable(sent.error().message));
        }
    }
}

void tst_Monkey::walks_data()
{
    QTest::addColumn<quint32>("seed");
    bool isGiven = false;
    const int given = qEnvironmentVariableIntValue("MILLRACE_MONKEY_SEED", &isGiven);
    const quint32 first = isGiven ? quint32(given) : 2026;
    const quint32 count = isNightly() && !isGiven ? 5 : 1;
    for (quint32 seed = first; seed != first + count; ++seed)
        QTest::addRow("%u", seed) << seed;
}

void tst_Monkey::walks()
{
    QFETCH(quint32, seed);
    bool isNumber = false;
    const int given = qEnvironmentVariableIntValue("MILLRACE_MONKEY_STEPS", &isNumber);
    const int steps = isNumber ? given : isNightly() ? 300 : 100;
    qInfo("MILLRACE_MONKEY_SEED=%u MILLRACE_MONKEY_STEPS=%d", seed, steps);

    const QString log = qEnvironmentVariable(
        "MILLRACE_MONKEY_LOG", isNumber ? QString() : m_logs.filePath(QString::number(seed)));

    Workspace workspace;
    QTemporaryDir folder; // for what is written to relative paths
    const QString before = QDir::currentPath();
    QVERIFY(QDir::setCurrent(folder.path()));
    const auto goBack = qScopeGuard([&before] { QDir::setCurrent(before); });
    fill(workspace);
    {
        Monkey monkey(workspace, seed, log);
        for (int step = 0; step < steps; ++step)
            monkey.step();
        monkey.leave();
        qInfo("the slowest step took %lld ms: %s", monkey.slowestMillis(),
              qPrintable(monkey.slowestStep()));
        QVERIFY2(monkey.findings().isEmpty(),
                 qPrintable(monkey.findings().join(QLatin1Char('\n'))));
    }

    auto stopped = workspace.engine().deployment().undeployAll();
    QVERIFY(waitForFinished(stopped));
    workspace.reopen();
    for (const ChannelSnapshot &channel : workspace.engine().channels().snapshots()) {
        const Result<QByteArray> file =
            workspace.engine().channels().exportChannel(channel.id).result();
        QVERIFY2(file.ok(), qPrintable(channel.name));
        const Result<ChannelConfig> read = authoring::readChannelFile(*file);
        QVERIFY2(read.ok(), qPrintable(channel.name));
        QCOMPARE(read->id, channel.id);
    }
}

// Each walk has a process of its own, and thus other addresses, ports and folders. If walks() has
// left its log, that is the first.
void tst_Monkey::repeatsItsWalk()
{
    const int steps = isNightly() ? 300 : 30;
    QList<QList<QByteArray>> logs;
    for (const QString &name : {u"2026"_s, u"again"_s}) {
        QFile log(m_logs.filePath(name));
        if (!log.exists()) {
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert(u"MILLRACE_MONKEY_SEED"_s, u"2026"_s);
            environment.insert(u"MILLRACE_MONKEY_STEPS"_s, QString::number(steps));
            environment.insert(u"MILLRACE_MONKEY_LOG"_s, log.fileName());
            QProcess walk;
            walk.setProcessEnvironment(environment);
            walk.setProcessChannelMode(QProcess::MergedChannels);
            walk.start(QCoreApplication::applicationFilePath(), {u"tst_monkey"_s, u"walks"_s});
            QVERIFY(walk.waitForFinished(-1)); // CTest watches.
            QVERIFY2(walk.exitStatus() == QProcess::NormalExit && walk.exitCode() == 0,
                     walk.readAll().right(2000).constData());
        }
        QVERIFY(log.open(QIODevice::ReadOnly));
        QList<QByteArray> lines;
        for (const QByteArray &line : log.readAll().split('\n')) {
            if (line.left(line.indexOf(' ')).toInt() > steps)
                break;
            if (!line.isEmpty())
                lines.append(line);
        }
        QVERIFY(lines.size() >= 20);
        logs.append(lines);
    }
    for (qsizetype line = 0; line < std::max(logs[0].size(), logs[1].size()); ++line)
        QCOMPARE(QString::fromUtf8(logs[1].value(line)), QString::fromUtf8(logs[0].value(line)));
}

int runTest(int argc, char **argv)
{
    qputenv("QTEST_FUNCTION_TIMEOUT", "36000000"); // a long walk takes its time; CTest watches
    QHashSeed::setDeterministicGlobalSeed();
    QApplication application(argc, argv);
    // Otherwise the time between two letters decides what they select in a list.
    QApplication::setKeyboardInputInterval(std::numeric_limits<int>::max());
    tst_Monkey test;
    return QTest::qExec(&test, argc, argv);
}

MILLRACE_TEST_MAIN(runTest)

} // namespace tst_monkey

#include "tst_monkey.moc"
