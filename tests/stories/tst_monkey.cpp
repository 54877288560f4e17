// SPDX-License-Identifier: GPL-3.0-or-later
// Sends random commands, clicks and keys to the UI, then reopens the workspace.
// MILLRACE_MONKEY_STEPS sets the step count (default 300), MILLRACE_MONKEY_SEED the seed and
// MILLRACE_MONKEY_LOG the log file.
#include "engine/api/broker_service.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "tests/stories/monkey.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"
#include "ui/commands/channel_template.h"

#include <QDesktopServices>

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
    void walks();

private:
    void fill(Workspace &workspace);
};

// Links to the desktop's programs lead nowhere.
void tst_Monkey::initTestCase()
{
    for (const char *scheme : {"file", "http", "https", "mailto"})
        QDesktopServices::setUrlHandler(QLatin1String(scheme), this, "leaveTheDesktopAlone");
}

QByteArray channelOfCase(const char *name)
{
    QFile file(QStringLiteral(MILLRACE_TEST_DATA "/cases/%1/channel.xml").arg(QLatin1String(name)));
    const bool isOpen = file.open(QIODevice::ReadOnly);
    Q_ASSERT(isOpen);
    return isOpen ? file.readAll() : QByteArray();
}

// Typical channels, some that can't be deployed, and some messages.
void tst_Monkey::fill(Workspace &workspace)
{
    // The monkey can put the broker online.
    QVERIFY(waitForFinished(workspace.engine().services().broker.setSettings({.port = 0})));
    const int port = freePort();
    const QString folder = QDir::currentPath();
    std::vector<QByteArray> files{
        exampleChannel(port),
        fillTemplate(channelTemplates()[0], {u"MLLP to File"_s, port, folder}), // the port clashes
        fillTemplate(channelTemplates()[2], {u"Reader to File"_s, 0, folder}),
        fillTemplate(channelTemplates()[3], {u"Blank"_s, 0, folder}),
        channelOfCase("step_iterator"),
        channelOfCase("chains"),
        channelOfCase("script_errors_props")};
    QByteArray broken = fillTemplate(channelTemplates()[2],
                                     {u"Broken <&> \"Ümläut\""_s, 0, folder});
    broken.replace("File Writer", "Telepathy Writer");
    files.push_back(broken);
    for (const QByteArray &file : files) {
        const Result<ImportOutcome> outcome = await(workspace.engine().channels().importXml(file));
        QVERIFY2(outcome.ok(), outcome ? "" : qPrintable(outcome.error().message));
    }
    auto deployed = workspace.engine().deployment().deployAll();
    QVERIFY(waitForFinished(deployed));
    for (const ChannelSnapshot &channel : workspace.engine().channels().snapshots()) {
        for (int message = 0; message < 30 && channel.state == ChannelState::Started; ++message) {
            const auto sent = await(workspace.engine().messages().send(channel.id, someMessage()));
            QVERIFY2(sent.ok(), sent ? "" : qPrintable(sent.error().message));
        }
    }
}

void tst_Monkey::walks()
{
    bool isNumber = false;
    const int given = qEnvironmentVariableIntValue("MILLRACE_MONKEY_STEPS", &isNumber);
    const int steps = isNumber ? given : 300;
    const int seedGiven = qEnvironmentVariableIntValue("MILLRACE_MONKEY_SEED", &isNumber);
    const quint32 seed = isNumber ? quint32(seedGiven) : 2026;
    qInfo("MILLRACE_MONKEY_SEED=%u MILLRACE_MONKEY_STEPS=%d", seed, steps);

    Workspace workspace;
    QTemporaryDir folder; // for what is written to relative paths
    const QString before = QDir::currentPath();
    QVERIFY(QDir::setCurrent(folder.path()));
    fill(workspace);
    {
        Monkey monkey(workspace, seed, qEnvironmentVariable("MILLRACE_MONKEY_LOG"));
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
    QDir::setCurrent(before);
}

int runTest(int argc, char **argv)
{
    qputenv("QTEST_FUNCTION_TIMEOUT", "36000000"); // a long walk takes its time; CTest watches
    QApplication application(argc, argv);
    tst_Monkey test;
    return QTest::qExec(&test, argc, argv);
}

MILLRACE_TEST_MAIN(runTest)

} // namespace tst_monkey

#include "tst_monkey.moc"
