// SPDX-License-Identifier: GPL-3.0-or-later
// Saves a message of the example as a test, breaks a step, and catches that with the test and with
// the check against history, all before the channel is saved.
#include "tests/stories/simulated_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/example_lab.h"
#include "tests/ui/preview_channel.h"
#include "tests/ui/targets.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/messages_page.h"

#include <QAbstractButton>
#include <QDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTreeWidget>

namespace tst_test_a_channel {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_TestAChannel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void savesAMessageAsATestAndRunsIt();
    void deidentifyingLeavesMaskOn();
    void catchesARegressionInHistory();
    void usesEditedCodeTemplates();
    void dropsOutdatedResults();

private:
    void breakTheStep();
    void openDialog(int key, Qt::KeyboardModifiers modifiers);
    void saveDialog();
    QString summary() const
    {
        const auto *label = m_user->see<QLabel>("testSummary");
        return label ? label->text() : QString();
    }
    QString reviewSubject() const
    {
        return waitForIdle() ? m_user->see<QLabel>("reviewSubject")->text() : QString();
    }
    QString textOf(const char *edit) const
    {
        const auto *widget = m_user->see<QPlainTextEdit>(edit);
        return widget ? widget->toPlainText() : QString();
    }
    QString barText(const char *bar) const
    {
        const auto *widget = m_user->see<MessageBar>(bar);
        return widget ? widget->text().trimmed() : QString();
    }
    std::vector<ChannelTest> savedTests()
    {
        return *await(m_workspace->engine().services().tests.tests(m_channel));
    }

    const ChannelId m_channel = exampleChannelId();
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_user;
};

void tst_TestAChannel::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_user = std::make_unique<SimulatedUser>(m_workspace->engine());
    m_user->window()->resize(askedSize({1280, 720}));
    QVERIFY(m_user->click("example0"));
    QVERIFY(waitForIdle());
    QVERIFY(ui::test::waitForExampleLab(m_workspace->engine().messages(), 5));
}

void tst_TestAChannel::cleanup()
{
    m_user.reset();
    m_workspace.reset();
}

void tst_TestAChannel::breakTheStep()
{
    m_user->window()->navigateTo(
        targetAt(u"steps"_s, m_channel, {u"0"_s, u"transformer"_s, u"1"_s, u"2"_s}));
    auto *editor = m_user->see<ScriptEditor>("stepScript");
    QVERIFY(editor);
    m_user->press(Qt::Key_End, Qt::ControlModifier);
    m_user->press(Qt::Key_Backspace);
    m_user->type(u".substring(0, 8);"_s);
    m_user->press(Qt::Key_Escape);
    QVERIFY2(editor->text().endsWith(u"toUpperCase().substring(0, 8);"),
             qPrintable(editor->text()));
}

void tst_TestAChannel::openDialog(int key, Qt::KeyboardModifiers modifiers)
{
    m_user->press(key, modifiers);
    auto *dialog = m_user->see<QDialog>("testDialog");
    QVERIFY(dialog);
    dialog->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(dialog, pollTimeoutMs));
}

void tst_TestAChannel::saveDialog()
{
    QVERIFY(m_user->click("testSave"));
    QVERIFY(SimulatedUser::expect(u"the dialog to close"_s,
                                  [this] { return !m_user->find("testDialog"); }));
    m_user->window()->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_user->window(), pollTimeoutMs));
}

void tst_TestAChannel::deidentifyingLeavesMaskOn()
{
    setMasking(Masking::On);
    const auto unmask = qScopeGuard([] { setMasking(Masking::Off); });
    m_user->window()->navigateTo(targetForMessage(m_channel, 3));
    QVERIFY(waitForIdle());
    openDialog(Qt::Key_T, Qt::ControlModifier);
    QVERIFY(m_user->see<QAbstractButton>("testDeidentify")->isChecked());
    QVERIFY(textOf("testInput").contains(u'•'));
    saveDialog();

    // A new test starts with the sample, which is masked too.
    QVERIFY(m_user->clickLink(u"Show tests"_s) && m_user->click("tool.tests.new"));
    QVERIFY(textOf("testInput").contains(u'•'));
}

void tst_TestAChannel::savesAMessageAsATestAndRunsIt()
{
    QCOMPARE(savedTests().size(), 3u);
    m_user->window()->navigateTo(targetForMessage(m_channel, 3));
    QVERIFY(waitForIdle());
    openDialog(Qt::Key_T, Qt::ControlModifier);
    QVERIFY(textOf("testInput").contains(u"PID|") && !textOf("testInput").contains(u"Mustermann"));
    QVERIFY(m_user->click("testDeidentify"));
    QVERIFY(textOf("testInput").contains(u"Mustermann"));
    QVERIFY(textOf("testExpected").contains(u"MUSTERMANN"));
    QVERIFY(textOf("testIgnored").contains(u"source/response/MSH-7"));
    QVERIFY(m_user->write("testName", u"Discharge"_s));
    QVERIFY(m_user->click("testDeidentify"));
    QVERIFY2(barText("testNotice").contains(u"PID-5"), qPrintable(barText("testNotice")));
    QVERIFY(!textOf("testExpected").contains(u"MUSTERMANN"));
    keepScreen(*m_user->find("testDialog"), u"tests-1-dialog"_s);
    QVERIFY(m_user->clickTab("testTabs", u"Replies"_s));
    QVERIFY(m_user->choose("testReply3", u"Timeout"_s));
    QVERIFY(textOf("testExpected").contains(u"D3 Ward list · Status: QUEUED"));
    keepScreen(*m_user->find("testDialog"), u"tests-2-replies"_s);
    saveDialog();
    const ChannelTest saved = savedTests().at(1);
    QCOMPARE(saved.name, u"Discharge"_s);
    QVERIFY(saved.input.contains("\rPID|") && !saved.input.contains("Mustermann"));
    QVERIFY(!saved.expected[u"source/encoded"_s].contains("000169"));

    QVERIFY(m_user->clickLink(u"Show tests"_s));
    QCOMPARE(summary(), u"4 passed, 0 failed"_s);
    m_user->keepScreen("tests-3-passed");

    // Only "Probanda" is short enough.
    breakTheStep();
    QTRY_COMPARE_WITH_TIMEOUT(m_user->see<QAbstractButton>("reviewCount")->text(),
                              u"PID-5.1 would change in 2 of 5 · 3 tests would fail"_s,
                              pollTimeoutMs);
    m_user->press(Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(summary(), u"1 passed, 3 failed"_s);
    auto *list = m_user->see<QTreeWidget>("testList");
    QVERIFY(m_user->clickItem(list, list->model()->index(0, 0)));
    QCOMPARE(m_user->cell("comparedFields", u"PID-5.1 Family Name"_s, u"Expected"_s),
             u"SAMPLESON"_s);
    QCOMPARE(m_user->cell("comparedFields", u"PID-5.1 Family Name"_s, u"Actual"_s), u"SAMPLESO"_s);
    QCOMPARE(barText("testBar").trimmed(), u"The test expects a different result. 1 difference."_s);
    m_user->keepScreen("tests-4-failed");
    QVERIFY(m_user->clickLink(u"Accept the new result"_s));
    QCOMPARE(summary(), u"2 passed, 2 failed"_s);
    QVERIFY(savedTests().at(0).expected[u"source/encoded"_s].contains("|SAMPLESO^"));
    QVERIFY(m_user->clickItem(list, SimulatedUser::row(list, u"Discharge"_s)));
    QVERIFY(m_user->clickLink(u"Ignore this field"_s));
    QCOMPARE(summary(), u"3 passed, 1 failed"_s);
    QVERIFY(m_user->click("tool.tests.delete"));
    QVERIFY(m_user->clickLink(u"Delete"_s));
    QCOMPARE(summary(), u"2 passed, 1 failed"_s);

    m_user->window()->navigateTo({PageId::Tests});
    QVERIFY(m_user->click("tool.tests.runAll"));
    QCOMPARE(summary(), u"2 passed, 1 failed"_s);
    m_user->keepScreen("tests-5-workspace");
}

void tst_TestAChannel::catchesARegressionInHistory()
{
    m_user->window()->navigateTo({PageId::Channel, m_channel});
    m_user->press(Qt::Key_Y, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(reviewSubject(),
             u"the channel against its stored messages · 5 of 5 messages would not change"_s);

    breakTheStep();
    m_user->press(Qt::Key_Y, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY2(reviewSubject().contains(u"PID-5.1 would change in 2 of 5"),
             qPrintable(reviewSubject()));
    auto *list = m_user->see<QTreeWidget>("reviewList");
    const QModelIndex group = SimulatedUser::row(list, u"PID-5.1 Family Name would change"_s,
                                                 Qt::MatchEndsWith);
    QCOMPARE(group.siblingAtColumn(1).data().toString(), u"2"_s);
    list->expand(group);
    QVERIFY(m_user->clickItem(list, SimulatedUser::row(list, u"3 "_s, Qt::MatchStartsWith)));
    QCOMPARE(m_user->cell("comparedFields", u"PID-5.1 Family Name"_s, u"After"_s), u"MUSTERMA"_s);
    m_user->keepScreen("tests-6-history");
    m_user->press(Qt::Key_Return);
    QVERIFY(waitForIdle());
    auto *messages = qobject_cast<MessagesPage *>(m_user->page());
    QVERIFY(messages);
    QCOMPARE(messages->browser()->shownMessage(), 3);

    setMasking(Masking::On);
    m_user->press(Qt::Key_Left, Qt::AltModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(m_user->cell("comparedFields", u"PID-5.1 Family Name"_s, u"After"_s),
             QString(8, u'•'));
    m_user->page()->findChild<QAction *>(u"review.ignore"_s)->trigger();
    QVERIFY2(reviewSubject().contains(u"5 of 5 messages would not change"),
             qPrintable(reviewSubject()));
    QCOMPARE(m_workspace->engine().channels().snapshots().front().statistics.lifetime.received, 5);
}

void tst_TestAChannel::usesEditedCodeTemplates()
{
    QVERIFY(await(m_workspace->engine().configuration().saveCodeTemplateLibraries({datesLibrary()},
                                                                                  Unconditional()))
                .ok());
    m_user->window()->navigateTo({PageId::Review, m_channel, HistoryCheckPlace()});
    QVERIFY2(reviewSubject().contains(u"5 of 5 messages would not change"),
             qPrintable(reviewSubject()));

    m_user->window()->navigateTo(targetAt(u"codeTemplates"_s, {}, {u"t1"_s, u"1"_s}));
    QVERIFY(waitForIdle());
    m_user->type(u"if (typeof msg != 'undefined') throw 'edited'; "_s);
    QVERIFY(m_user->page()->isModified());
    m_user->window()->navigateTo({PageId::Review, m_channel});
    QVERIFY2(barText("reviewBar").contains(u"has changed"), qPrintable(barText("reviewBar")));
    QVERIFY(m_user->clickLink(u"Check again"_s));
    QVERIFY2(reviewSubject().contains(u"8 of 8 messages would now fail"),
             qPrintable(reviewSubject()));
    m_user->window()->navigateTo(targetAt(u"tests"_s, m_channel, {u"saved"_s}));
    QCOMPARE(summary(), u"0 passed, 3 failed"_s);
}

void tst_TestAChannel::dropsOutdatedResults()
{
    const NavigationTarget allTests{PageId::Tests};
    m_user->window()->navigateTo(allTests);
    QVERIFY(m_user->click("tool.tests.runAll"));
    QCOMPARE(summary(), u"3 passed, 0 failed"_s);

    ChannelTest test = savedTests().front();
    test.replies[3] = {SimulatedReply::Kind::Timeout};
    QVERIFY(await(m_workspace->engine().services().tests.saveTest(m_channel, test, Unconditional()))
                .ok());
    QCOMPARE(summary(), u"2 passed, 0 failed"_s);

    breakTheStep();
    m_user->window()->navigateTo(allTests);
    QCOMPARE(summary(), QString());
    QCOMPARE(m_user->cell("testList", savedTests().back().name, u"Result"_s), u"Not run"_s);
}

MILLRACE_GUI_TEST(tst_TestAChannel)

} // namespace tst_test_a_channel

#include "tst_test_a_channel.moc"
