// SPDX-License-Identifier: GPL-3.0-or-later
// Follows one failed message out of 50,000 from the dashboard to the script line, then fixes the
// script, redeploys and reprocesses the message.
#include "engine/base/actor.h"
#include "engine/base/literals.h"
#include "engine/store/sql_message_store.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/store_filler.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/dashboard/dashboard_model.h"
#include "ui/shell/page_area.h"

#include <QDateTime>
#include <QDir>
#include <QTextBrowser>
#include <QTreeView>

namespace tst_find_a_failure {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;
using millrace::test::MllpClient;

namespace {

constexpr qint64 allMessages = 50'000;
const QString channelName = u"Ages"_s;

QByteArray script(const char *sequence, const char *name, const QByteArray &text)
{
    return QByteArray(
               "<com.mirth.connect.plugins.javascriptstep.JavaScriptStep version=\"4.5.2\"><name>")
        + name + "</name><sequenceNumber>" + sequence
        + "</sequenceNumber><enabled>true</enabled><script>"
        + QString::fromUtf8(text).toHtmlEscaped().toUtf8()
        + "</script></com.mirth.connect.plugins.javascriptstep.JavaScriptStep>";
}

// MLLP in, two steps, and a destination that takes all: the second step trusts that there is a date
// of birth.
QByteArray channelFile(int port)
{
    const QByteArray steps =
        script("0", "Name", "channelMap.put('name', msg['PID']['PID.5']['PID.5.1'].toString());\n")
        + script("1", "Age",
                 "var born = msg['PID']['PID.7']['PID.7.1'].toString();\n"
                 "var year = born.match(/^(\\d{4})/)[1];\n"
                 "channelMap.put('age', 2026 - Number(year));\n");
    QByteArray xml = fillTemplate(channelTemplates()[1], {channelName, port, {}});
    const QByteArray empty = "<elements></elements>";
    return xml.replace(xml.indexOf(empty), empty.size(), "<elements>" + steps + "</elements>");
}

QByteArray message(int number, const QByteArray &born)
{
    return "MSH|^~\\&|WARD|HOSP|MILLRACE|LAB|20260102||ADT^A01|N" + QByteArray::number(number)
        + "|P|2.5\rPID|1||" + QByteArray::number(number) + "^^^HOSP^MR||Sampleson^Robin||" + born
        + "|M\r";
}

} // namespace

class tst_FindAFailure : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void findsFixesAndResendsFailedMessage();

private:
    void fill(qint64 count);
    void send(const std::vector<QByteArray> &messages);
    void findIt();
    void fixScript();
    void reprocess();

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_person;
    ChannelId m_channel;
    quint16 m_port = 0;
    MessageId m_failed = 0;
};

// With the engine closed.
void tst_FindAFailure::fill(qint64 count)
{
    const QString folder = m_workspace->engine().dataDir();
    m_workspace->close();
    const auto store = SqlMessageStore::open(
        {QDir(folder).filePath(u"millrace.db"_s), DatabaseAccess::ReadWrite});
    QVERIFY2(store, store ? "" : qPrintable(store.error().message));
    QVERIFY((*store)->openChannel(m_channel, {}));
    FillPlan plan;
    plan.channelId = m_channel;
    plan.count = count;
    plan.destinations = 1;
    plan.rawBytes = 300;
    plan.to = QDateTime::currentMSecsSinceEpoch();
    plan.from = plan.to - qint64(7) * 86'400'000;
    plan.errorEvery = 0;
    plan.filteredEvery = 0;
    const Result<void> filled = fillStore(**store, plan);
    QVERIFY2(filled, filled ? "" : qPrintable(filled.error().message));
}

// Through the running channel.
void tst_FindAFailure::send(const std::vector<QByteArray> &messages)
{
    m_workspace->reopen();
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());
    MllpClient sender(m_port);
    QVERIFY(sender.isConnected());
    for (const QByteArray &content : messages)
        QVERIFY(sender.ask(content));
}

void tst_FindAFailure::initTestCase()
{
    m_workspace = std::make_unique<Workspace>();
    m_port = freePort();
    const auto imported = await(m_workspace->engine().channels().importXml(channelFile(m_port)));
    QVERIFY2(imported.ok(), imported.ok() ? "" : qPrintable(imported.error().message));
    m_channel = imported->channels.front();
    // The one is neither among the first nor among the last.
    fill(30'000);
    send({message(1, "19440211"), message(2, ""), message(3, "19701231")});
    m_failed = 30'002;
    fill(allMessages - 30'003);
    m_workspace->reopen();
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());
    QCOMPARE(m_workspace->engine().channels().snapshots().front().statistics.lifetime.error, 1);
}

// The number on the dashboard leads to the one message, and its Errors to what was wrong.
void tst_FindAFailure::findIt()
{
    m_person->press(Qt::Key_D, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(m_person->chooseFromMenu("dashboardColumns", {u"Errors"_s}));
    QVERIFY(m_person->chooseFromMenu("dashboardPeriod", {u"Lifetime"_s}));
    QVERIFY(waitForIdle());
    QCOMPARE(m_person->cell("dashboardTree", channelName, u"Errors"_s), u"1"_s);
    m_person->keepScreen("failure-1-dashboard");
    auto *dashboard = m_person->see<QTreeView>("dashboardTree");
    const QModelIndex number =
        SimulatedUser::row(dashboard, channelName).siblingAtColumn(DashboardModel::Errors);
    const QRect cell = dashboard->visualRect(number);
    QTest::mouseMove(dashboard->viewport(), QPoint(cell.right() - 12, cell.center().y()));
    QTest::mouseClick(dashboard->viewport(), Qt::LeftButton, {},
                      QPoint(cell.right() - 12, cell.center().y()));
    auto *messages = qobject_cast<MessagesPage *>(m_person->page());
    QVERIFY(messages);
    MessageBrowser *browser = messages->browser();
    QCOMPARE(browser->filterText(), u"status:E"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(browser->shownMessage(), m_failed);
    QVERIFY(!browser->table()->messages()->isLoading());
    QCOMPARE(browser->table()->model()->rowCount(), 1);
    auto *tabs = m_person->see<QTabBar>("detailTabs");
    QVERIFY(m_person->clickTab("detailTabs", u"Errors"_s));
    QVERIFY(tabs->accessibleTabName(tabs->currentIndex()).contains(QLatin1Char('1')));
    m_person->keepScreen("failure-2-message");
    auto *errors = m_person->see<QTextBrowser>("errors");
    const QTextCursor link = errors->document()->find(u"Open step 2 'Age', line 2"_s);
    QVERIFY2(!link.isNull(), qPrintable(errors->toPlainText()));
    QTest::mouseClick(errors->viewport(), Qt::LeftButton, {},
                      errors->cursorRect(link).center() - QPoint(8, 0));
}

void tst_FindAFailure::fixScript()
{
    auto *editor = m_person->see<ScriptEditor>("stepScript");
    QVERIFY(editor);
    QCOMPARE(m_person->page()->location().page, PageId::Steps);
    QVERIFY(waitForIdle());
    QCOMPARE(editor->line(), 2);
    QVERIFY(editor->focusProxy()->hasFocus());
    m_person->keepScreen("failure-3-step");
    m_person->press(Qt::Key_Home);
    m_person->press(Qt::Key_End, Qt::ShiftModifier);
    m_person->type(u"var year = /^\\d{4}/.test(born) ? born.substring(0, 4) : 2026;"_s);
    m_person->press(Qt::Key_Escape); // what completes
    QVERIFY2(editor->text().contains(
                 u"\nvar year = /^\\d{4}/.test(born) ? born.substring(0, 4) : 2026;\n"_s),
             qPrintable(editor->text()));
    QVERIFY(m_person->page()->isModified());
    m_person->keepScreen("failure-4-mended");
    const int revision = m_workspace->engine().channels().snapshots().front().deployedRevision;
    QVERIFY(m_person->click("saveAndDeploy"));
    QVERIFY(SimulatedUser::expect(u"the new revision to run"_s, [&] {
        const ChannelSnapshot channel = m_workspace->engine().channels().snapshots().front();
        return channel.deployedRevision > revision && channel.state == ChannelState::Started;
    }));
    QVERIFY(!m_person->page()->isModified());
    m_person->keepScreen("failure-5-deployed");
}

void tst_FindAFailure::reprocess()
{
    m_person->press(Qt::Key_Left, Qt::AltModifier); // back to the message
    auto *messages = qobject_cast<MessagesPage *>(m_person->page());
    QVERIFY(messages);
    MessageBrowser *browser = messages->browser();
    QVERIFY(waitForIdle());
    QCOMPARE(browser->shownMessage(), m_failed);
    QVERIFY(m_person->clickItem(browser->table(), browser->table()->model()->index(0, 0)));
    QVERIFY(m_person->click("reprocess") && waitForIdle());
    m_person->keepScreen("failure-6-reprocess");
    QVERIFY(m_person->click("jobStart"));
    const MessageBar *bar = browser->messageActions()->bar();
    QVERIFY(waitForIdle());
    QCOMPARE(bar->text().trimmed(), u"1 message reprocessed and delivered."_s);
    m_person->keepScreen("failure-7-reprocessed");
    QVERIFY(m_person->write("filterLine", u"id:%1"_s.arg(m_failed)));
    m_person->press(Qt::Key_Return);
    const auto statuses = [browser] {
        std::vector<MessageStatus> found;
        const MessageSummary *summary = browser->table()->model()->rowCount() == 1
            ? browser->table()->messages()->summary(browser->table()->model()->index(0, 0))
            : nullptr;
        for (const ConnectorSummary &connector :
             summary ? summary->connectors : std::vector<ConnectorSummary>())
            found.push_back(connector.status);
        return found;
    };
    const std::vector<MessageStatus> sent{MessageStatus::Transformed, MessageStatus::Sent};
    QVERIFY(waitForIdle());
    QCOMPARE(statuses(), sent);
    QCOMPARE(browser->shownMessage(), m_failed);
    QVERIFY(m_person->clickTab("detailTabs", u"Errors"_s));
    const auto *errors = m_person->see<QTextBrowser>("errors");
    QVERIFY(errors && !errors->toPlainText().contains(u"No errors."_s));
    QVERIFY(errors->toPlainText().contains(u"Reprocessed by "_s + Actor::current().user));
    m_person->keepScreen("failure-8-sent");
}

void tst_FindAFailure::findsFixesAndResendsFailedMessage()
{
    m_person = std::make_unique<SimulatedUser>(m_workspace->engine());
    findIt();
    if (!QTest::currentTestFailed())
        fixScript();
    if (!QTest::currentTestFailed())
        reprocess();
    if (!QTest::currentTestFailed())
        QVERIFY(m_person->leave());
    m_person.reset();
    m_workspace.reset();
}

MILLRACE_GUI_TEST(tst_FindAFailure)

} // namespace tst_find_a_failure

#include "tst_find_a_failure.moc"
