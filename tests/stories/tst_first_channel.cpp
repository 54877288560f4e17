// SPDX-License-Identifier: GPL-3.0-or-later
// Drives the UI from an empty workspace to a running channel, and inspects every stage of a message
// that another process sends over MLLP.
#include "engine/base/literals.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/page_area.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QTimer>
#include <QTreeView>

namespace tst_first_channel {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

const QString channelName = u"ADT example"_s;

} // namespace

class tst_FirstChannel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void importStartSendAndRead();

private:
    void importWithTheDialog(const QString &fileName);
    void sendAHundred(int port);
    void readOne();

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_person;
};

// Types the path into the file dialog and presses Enter.
void tst_FirstChannel::importWithTheDialog(const QString &fileName)
{
    bool typed = false;
    QTimer poll;
    connect(&poll, &QTimer::timeout, this, [&] {
        auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
        auto *line = dialog ? dialog->findChild<QLineEdit *>(u"fileNameEdit"_s) : nullptr;
        if (!line)
            return;
        poll.stop();
        typed = true;
        line->clear();
        // Paste the name, because typing opens a completion popup that grabs the keyboard.
        QGuiApplication::clipboard()->setText(fileName);
        QTest::keyClick(line, Qt::Key_V, Qt::ControlModifier);
        QTest::mouseClick(dialog->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Open),
                          Qt::LeftButton);
    });
    poll.start(20);
    QVERIFY(m_person->click("startImport"));
    QVERIFY(typed);
}

// Another process, which waits for each acknowledgement.
void tst_FirstChannel::sendAHundred(int port)
{
    QProcess sender;
    sender.start(buildPath("tests/mllp_load"),
                 {u"127.0.0.1"_s, QString::number(port), u"100"_s, u"1"_s});
    QTRY_VERIFY_WITH_TIMEOUT(sender.state() == QProcess::NotRunning, pollTimeoutMs);
    const QJsonObject outcome = QJsonDocument::fromJson(sender.readAllStandardOutput()).object();
    QCOMPARE(outcome.value(QLatin1String("messages")).toInt(), 100);
    QCOMPARE(outcome.value(QLatin1String("not_aa")).toInt(), 0);
    QCOMPARE(outcome.value(QLatin1String("failed")).toInt(), 0);
}

// The selected message's contents are shown side by side.
void tst_FirstChannel::readOne()
{
    auto *page = qobject_cast<MessagesPage *>(m_person->page());
    QVERIFY(page);
    MessageBrowser *browser = page->browser();
    MessageTableView *table = browser->table();
    QVERIFY(waitForIdle());
    QCOMPARE(table->model()->rowCount(), 100);
    QVERIFY(m_person->clickItem(table, table->model()->index(3, 1)));
    QVERIFY(waitForIdle());
    QCOMPARE(browser->shownMessage(), qint64(97));
    MessagePanes *panes = browser->panes();
    const auto shown = [panes](StageKey key) -> QString {
        for (int number = 1; number <= panes->paneCount(); ++number) {
            ContentPane *pane = panes->pane(number);
            if (pane->stage() == key && pane->text()->isVisible() && pane->text()->width() > 100
                && pane->text()->height() > 40)
                return pane->text()->toPlainText();
        }
        return {};
    };
    const auto holds = [&shown](StageKey key, const char *text) {
        return shown(key).contains(QLatin1String(text));
    };
    QVERIFY(waitForIdle());
    QVERIFY(holds({0, ContentType::Raw}, "TESTFAMILY^GIVEN^MIDDLE"));
    // The later stages are those of the selected destination.
    QVERIFY(holds({1, ContentType::Transformed}, "<PID.5.1>TESTFAMILY</PID.5.1>"));
    QVERIFY(holds({1, ContentType::Encoded}, "PID|1||0000100001^^^HOSP^MR"));
    // The Sent content of a JavaScript Writer is its script.
    QVERIFY(holds({1, ContentType::Sent}, "MSA|AA|"));
    QVERIFY(holds({1, ContentType::Response}, "MSA|AA|"));
    m_person->keepScreen("first-3-messages");
}

void tst_FirstChannel::importStartSendAndRead()
{
    m_workspace = std::make_unique<Workspace>();
    m_person = std::make_unique<SimulatedUser>(m_workspace->engine());
    m_person->keepScreen("first-1-start");

    // Import the example channel's file, and deploy it with the link in the import notice.
    const int port = freePort();
    importWithTheDialog(m_workspace->file(u"adt.xml"_s, exampleChannel(port)));
    auto *notice = m_person->see<MessageBar>("notice");
    QVERIFY(notice);
    QVERIFY(waitForIdle());
    QVERIFY(notice->text().contains(u"Imported ADT example"_s));
    QVERIFY(m_person->clickLink(u"Deploy now"_s));
    QVERIFY(waitForIdle());
    QWidget *review = QApplication::activeModalWidget();
    QVERIFY(review);
    QTest::mouseClick(review->findChild<QWidget *>(u"reviewDeploy"_s), Qt::LeftButton);
    notice->activateWindow(); // Offscreen, there is no window manager to do it.
    QVERIFY(QTest::qWaitForWindowActive(notice->window()));
    m_person->press(Qt::Key_D, Qt::ControlModifier | Qt::AltModifier); // the dashboard
    const auto count = [this](const char *heading) {
        return m_person->cell("dashboardTree", channelName, QLatin1String(heading));
    };
    QVERIFY(waitForIdle());
    QCOMPARE(count("State"), u"Started"_s);
    sendAHundred(port);
    if (QTest::currentTestFailed())
        return;

    // Wait for the counters to update, then open the channel's messages with Ctrl+M.
    QTRY_COMPARE_WITH_TIMEOUT(count("Received"), u"100"_s, pollTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(count("Sent"), u"300"_s, pollTimeoutMs);
    QVERIFY(waitForIdle());
    QCOMPARE(count("Errors"), u"0"_s);
    m_person->keepScreen("first-2-dashboard");
    auto *dashboard = m_person->see<QTreeView>("dashboardTree");
    QVERIFY(m_person->clickItem(dashboard, SimulatedUser::row(dashboard, channelName)));
    m_person->press(Qt::Key_M, Qt::ControlModifier);
    readOne();
    if (!QTest::currentTestFailed())
        QVERIFY(m_person->leave());
    m_person.reset();
}

MILLRACE_GUI_TEST(tst_FirstChannel)

} // namespace tst_first_channel

#include "tst_first_channel.moc"
