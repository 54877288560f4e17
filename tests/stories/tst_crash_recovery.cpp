// SPDX-License-Identifier: GPL-3.0-or-later
// Kills the workbench while a running channel is being edited. The next start must restore the
// edits and have every acknowledged message. The test runs itself as the process to kill.
#include "engine/base/literals.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/widgets/message_bar.h"

#include <QDir>
#include <QFileInfo>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProcess>
#include <QTabBar>
#include <QTreeView>

#include <cstdio>
#include <set>
#include <thread>

namespace tst_crash_recovery {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;
using millrace::test::MllpClient;

namespace {

const QString channelName = u"At work"_s;
const QString sentence = u"Half a sentence, and then"_s;
const char *const descriptionField = "field.description";
const QLatin1String editOption("--edit");

QByteArray message(int number)
{
    return "MSH|^~\\&|WARD|HOSP|MILLRACE|LAB|20260102||ADT^A01|" + QByteArray::number(number)
        + "|P|2.5\rPID|1||" + QByteArray::number(number) + "\r";
}

bool openTheSummary(SimulatedUser &user)
{
    auto *dashboard = user.see<QTreeView>("dashboardTree");
    if (!user.clickItem(dashboard, SimulatedUser::row(dashboard, channelName)))
        return false;
    user.press(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
    return user.see("channelPage") && user.openSection({u"Summary"_s});
}

// The child process, which is killed in the middle of an edit.
int edit(QApplication &application, const QString &folder)
{
    Workspace::useSettings(QFileInfo(folder).path());
    const auto engine = Engine::open({.dataDir = folder});
    if (engine)
        trackEngine(**engine);
    if (!engine || !(*engine)->deployment().deployAll().result().empty())
        return 1;
    SimulatedUser user(**engine);
    if (!openTheSummary(user) || !user.write(descriptionField, sentence))
        return 1;
    std::puts("edited");
    std::fflush(stdout);
    return application.exec();
}

} // namespace

class tst_CrashRecovery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void editsAndMessagesOutliveTheCrash();

private:
    void editAndKill();
    void recoverTheEdit();
    void findAllMessages();
    QString recoveryFile() const
    {
        return QDir(m_folder).filePath(u"recovery/%1.xml"_s.arg(m_channel));
    }
    QString description() const
    {
        return m_person->see<QPlainTextEdit>(descriptionField)->toPlainText();
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_person;
    QString m_folder;
    ChannelId m_channel;
    quint16 m_port = 0;
    Waitable<int> m_acknowledged = 0;
};

void tst_CrashRecovery::editAndKill()
{
    QProcess workbench;
    workbench.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    workbench.start(QCoreApplication::applicationFilePath(),
                    {u"tst_crash_recovery"_s, editOption, m_folder});
    QVERIFY(workbench.waitForStarted());
    QByteArray said;
    while (!said.contains("edited") && workbench.waitForReadyRead(2 * pollTimeoutMs))
        said += workbench.readAllStandardOutput();
    QVERIFY(said.contains("edited"));
    QCOMPARE(workbench.state(), QProcess::Running);
    // Messages come until it is dead, each when the one before was acknowledged.
    std::thread sender([this] {
        MllpClient client(m_port);
        for (int number = 1;; ++number) {
            const auto reply = client.ask(message(number));
            if (!reply || !reply->contains("MSA|AA|"))
                return;
            m_acknowledged = number;
        }
    });
    const SecretKey recoveryKey =
        Engine::open({m_folder, EngineOptions::Access::ReadOnly}).value()->recoveryKey();
    const auto isCopied = [this, &recoveryKey] {
        QFile file(recoveryFile());
        const QByteArray stored = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        const Result<QByteArray> copy = recoveryKey.decryptText(stored);
        return copy && copy->contains(sentence.toUtf8()) && !stored.contains(sentence.toUtf8());
    };
    const bool isReady = QTest::qWaitFor(isCopied, pollTimeoutMs)
        && m_acknowledged.waitForAtLeast(20);
    workbench.kill(); // SIGKILL
    workbench.waitForFinished();
    sender.join();
    QVERIFY(isReady);
    QCOMPARE(workbench.exitStatus(), QProcess::CrashExit);
}

void tst_CrashRecovery::recoverTheEdit()
{
    auto *bar = m_person->see<MessageBar>("recovery");
    QVERIFY(bar);
    QVERIFY2(bar->text().startsWith(u"Unsaved edits were recovered: At work"_s),
             qPrintable(bar->text()));
    m_person->keepScreen("crash-1-notice");
    QVERIFY(m_person->see("channelPage"));
    QVERIFY(m_person->page()->isModified());
    QVERIFY(m_person->openSection({u"Summary"_s}));
    QCOMPARE(description(), sentence);
    m_person->keepScreen("crash-2-recovered");
    m_person->press(Qt::Key_Z, Qt::ControlModifier);
    QVERIFY(!m_person->page()->isModified());
    QVERIFY(description() != sentence);
    m_person->press(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(description(), sentence);
    QVERIFY(m_person->page()->isModified());
    m_person->press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    QVERIFY(!m_person->page()->isModified());
    QCOMPARE(
        m_workspace->engine().channels().channelConfig(m_channel)->document.string("description"),
        sentence);
    QVERIFY(!QFileInfo::exists(recoveryFile()));
    m_person->keepScreen("crash-3-saved");
}

void tst_CrashRecovery::findAllMessages()
{
    MessageQuery query;
    query.channelId = m_channel;
    query.limit = 100'000;
    const auto isComplete = [&] {
        const auto page = m_workspace->engine().messages().findMessages(query).result();
        return page
            && std::all_of(page->messages.begin(), page->messages.end(),
                           [](const MessageSummary &summary) { return summary.processed; });
    };
    QVERIFY(QTest::qWaitFor(isComplete, pollTimeoutMs));
    const auto page = m_workspace->engine().messages().findMessages(query).result();
    QVERIFY(page);
    std::set<int> stored;
    for (const MessageSummary &summary : page->messages) {
        const auto one =
            m_workspace->engine().messages().loadMessage(m_channel, summary.messageId).result();
        QVERIFY(one && one->connectorMessages.front().raw);
        stored.insert(one->connectorMessages.front().raw->data.split('|').value(9).toInt());
    }
    for (int number = 1; number <= m_acknowledged; ++number)
        QVERIFY2(stored.contains(number), qPrintable(QString::number(number)));
    QVERIFY(int(stored.size()) <= m_acknowledged + 1); // one may have been on its way
    m_person->press(Qt::Key_D, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(m_person->see("dashboardTree"));
    m_person->keepScreen("crash-4-dashboard");
}

void tst_CrashRecovery::editsAndMessagesOutliveTheCrash()
{
    m_workspace = std::make_unique<Workspace>();
    m_folder = m_workspace->engine().dataDir();
    m_port = freePort();
    const auto imported = await(m_workspace->engine().channels().importXml(
        fillTemplate(channelTemplates()[1], {channelName, m_port, {}})));
    QVERIFY2(imported.ok(), imported.ok() ? "" : qPrintable(imported.error().message));
    m_channel = imported->channels.front();
    m_workspace->close();
    editAndKill();
    if (QTest::currentTestFailed())
        return;

    m_workspace->reopen();
    const auto deployed = m_workspace->engine().deployment().deployAll();
    QVERIFY(waitForFinished(deployed));
    QVERIFY(deployed.result().empty());
    m_person = std::make_unique<SimulatedUser>(m_workspace->engine());
    recoverTheEdit();
    if (!QTest::currentTestFailed())
        findAllMessages();
    if (QTest::currentTestFailed())
        return;
    QVERIFY(m_person->leave());
    m_person = std::make_unique<SimulatedUser>(m_workspace->engine());
    QVERIFY(!m_person->find("recovery")); // nothing is left to recover
    m_person.reset();
}

int runTest(int argc, char *argv[])
{
    QApplication application(argc, argv);
    const QStringList arguments = application.arguments();
    if (arguments.value(1) == editOption)
        return edit(application, arguments.value(2));
    tst_CrashRecovery test;
    return QTest::qExec(&test, argc, argv);
}

MILLRACE_TEST_MAIN(runTest)

} // namespace tst_crash_recovery

#include "tst_crash_recovery.moc"
