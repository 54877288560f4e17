// SPDX-License-Identifier: GPL-3.0-or-later
// Fixes the script of a failed message with the live preview, and follows a value into a code
// template with the debugger.
#include "tests/stories/preview_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "ui/common/core/command_registry.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/page_area.h"

#include <QListWidget>

namespace tst_fix_in_preview {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_FixInPreview : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_workspace = std::make_unique<Workspace>(); }
    void cleanup()
    {
        m_person.reset();
        m_workspace.reset();
    }
    void fixesFailedMessage();
    void savesTemplateAndReplyAsTest();
    void stopsAtBreakpointInCodeTemplate();

private:
    Engine &engine() { return m_workspace->engine(); }
    void letMessageFail();
    void seeErrorInPreview();
    void fixByTyping();
    void saveTestDialog();
    void saveAsTest();
    void deployAndReprocess();

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<PreviewUser> m_person;
    ChannelId m_channel;
};

void tst_FixInPreview::letMessageFail()
{
    m_channel = savePreviewChannel(
        engine(),
        previewChannel({scriptStep("Name",
                                   "var name = msg['PID']['PID.5']['PID.5.1'].toString();\n"
                                   "msg['PID']['PID.5']['PID.5.1'] = name.toUpperCase();"),
                        scriptStep("Age",
                                   "var born = msg['PID']['PID.7']['PID.7.1'].toString();\n"
                                   "var year = born.match(/^(\\d{4})/)[1];\n"
                                   "channelMap.put('age', 2026 - Number(year));\n")}));
    QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());
    RawMessage message;
    message.content = admission("Undated", "");
    QCOMPARE(await(engine().messages().send(m_channel, message))->status, MessageStatus::Error);
}

void tst_FixInPreview::seeErrorInPreview()
{
    m_person->window()->navigateTo(targetForMessage(m_channel, 1));
    QVERIFY(waitForIdle());
    QVERIFY(m_person->clickInErrors(u"Open step 2 'Age', line 2"_s));
    QVERIFY(m_person->editor());
    QCOMPARE(m_person->editor()->line(), 2);
    QCOMPARE(m_person->see<QAbstractButton>("previewSample")->text(), u"Message 1"_s);
    VERIFY_CONTAINS(m_person->note(1), u"born = "_s);
    VERIFY_CONTAINS(m_person->noteDetails(2), u"TypeError"_s);
    VERIFY_CONTAINS(m_person->status(), u"step 2 'Age', line 2: TypeError"_s);
    m_person->keepScreen("preview-1-error");
}

void tst_FixInPreview::fixByTyping()
{
    const QPoint caretLine = m_person->area()->pointAt(m_person->area()->caret());
    m_person->replaceLine(u"var year = born ? born.substring(0, 4) : 2000;"_s);
    QCOMPARE(m_person->note(2), u"year = 2000"_s);
    VERIFY_CONTAINS(m_person->note(3), u"26"_s);
    QCOMPARE(m_person->area()->pointAt(m_person->area()->caret()).y(), caretLine.y());
    QVERIFY(m_person->editor()->problems().empty());
    QCOMPARE(m_person->changedFields(), QStringList{u"UNDATED"_s});
    VERIFY_CONTAINS(m_person->status(), u"Source: would be transformed · D1: would be sent"_s);
    m_person->keepScreen("preview-2-fixed");
    // Nothing has been saved or stored.
    QVERIFY(m_person->page()->isModified());
    QCOMPARE(engine().channels().snapshots().front().statistics.lifetime.received, 1);
}

void tst_FixInPreview::saveTestDialog()
{
    QVERIFY(m_person->click("testSave"));
    QVERIFY(SimulatedUser::expect(u"the test to be saved"_s,
                                  [this] { return !m_person->find("testDialog"); }));
    m_person->window()->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_person->window(), pollTimeoutMs));
}

void tst_FixInPreview::saveAsTest()
{
    m_person->press(Qt::Key_T, Qt::ControlModifier);
    QVERIFY(m_person->click("testDeidentify")); // Keeps the patient.
    saveTestDialog();
    const std::vector<ChannelTest> tests = *await(engine().services().tests.tests(m_channel));
    QCOMPARE(tests.size(), 1u);
    QCOMPARE(tests[0].input, admission("Undated", ""));
    QCOMPARE(tests[0].expected[u"source/status"_s], "TRANSFORMED");
    QVERIFY(tests[0].expected[u"source/encoded"_s].contains("|UNDATED^"));
    QVERIFY(m_person->page()->isModified()); // The results are those of the unsaved fix.
    m_person->keepScreen("preview-2-test-saved");
}

void tst_FixInPreview::deployAndReprocess()
{
    QVERIFY(m_person->click("saveAndDeploy"));
    QVERIFY(SimulatedUser::expect(u"the new revision to run"_s, [this] {
        const ChannelSnapshot channel = engine().channels().snapshots().front();
        return !m_person->page()->isModified() && !channel.isChangedSinceDeployed();
    }));
    m_person->press(Qt::Key_M, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    m_person->press(Qt::Key_R, Qt::ControlModifier);
    QVERIFY(m_person->click("jobStart"));
    QVERIFY(waitForIdle());
    const Result<Message> again = await(engine().messages().loadMessage(m_channel, 1));
    QVERIFY(again.ok());
    QCOMPARE(again->connectorMessages.front().status, MessageStatus::Transformed);
    QCOMPARE(again->connectorMessages.front().channelMap.value(u"age"_s).toText(), u"26.0"_s);
}

void tst_FixInPreview::fixesFailedMessage()
{
    letMessageFail();
    m_person = std::make_unique<PreviewUser>(engine());
    for (const auto part : {&tst_FixInPreview::seeErrorInPreview, &tst_FixInPreview::fixByTyping,
                            &tst_FixInPreview::saveAsTest, &tst_FixInPreview::deployAndReprocess}) {
        if (!QTest::currentTestFailed())
            (this->*part)();
    }
}

void tst_FixInPreview::savesTemplateAndReplyAsTest()
{
    PropertyTree document = previewChannel({});
    setMessageTemplate(document, {2, StepPart::Transformer}, TemplateSide::Inbound,
                       admission("Other"));
    m_channel = savePreviewChannel(engine(), document);
    m_person = std::make_unique<PreviewUser>(engine());
    PreviewSession &session = m_person->window()->pages()->context().previews.session(m_channel);
    m_person->window()->navigateTo(targetAt(u"steps"_s, m_channel, {u"2"_s, u"transformer"_s}));
    session.setSample({.connector = 2});
    QVERIFY(waitForIdle() && session.isFresh());
    QVERIFY(!m_person->window()->registry()->find(u"preview.saveAsTest"_s)->isEnabled());

    session.setSample({});
    session.setReply(2, {ReplyChoice::Kind::Timeout});
    QVERIFY(waitForIdle());
    m_person->press(Qt::Key_T, Qt::ControlModifier);
    saveTestDialog();
    const ChannelTest test = await(engine().services().tests.tests(m_channel))->at(0);
    QCOMPARE(test.input, admission("Sampleson"));
    QCOMPARE(test.replies.at(2).kind, SimulatedReply::Kind::Timeout);
    QCOMPARE(test.expected[u"d2/status"_s], "ERROR");
    QVERIFY(m_person->clickLink(u"Show tests"_s));
    QCOMPARE(m_person->label("testSummary"), u"1 passed, 0 failed"_s);
}

void tst_FixInPreview::stopsAtBreakpointInCodeTemplate()
{
    QVERIFY(
        await(engine().configuration().saveCodeTemplateLibraries({datesLibrary()}, Unconditional()))
            .ok());
    m_channel = savePreviewChannel(
        engine(),
        previewChannel({scriptStep("Birth",
                                   "var born = msg['PID']['PID.7']['PID.7.1'].toString();\n"
                                   "var iso = toIso(born);\n"
                                   "msg['PID']['PID.7']['PID.7.1'] = iso;")}));
    m_person = std::make_unique<PreviewUser>(engine());
    const auto pausedAt = [this] {
        const int line = m_person->editor()->overlay()->pausedLine();
        return u"%1 %2"_s.arg(pageName(m_person->page()->location().page)).arg(line);
    };
    m_person->window()->navigateTo(targetAt(u"codeTemplates"_s, {}, {u"t1"_s, u"1"_s}));
    VERIFY_CONTAINS(m_person->note(2), u"1944"_s);
    m_person->clickMargin(3);
    m_person->press(Qt::Key_End);
    m_person->type(u"\n// Unsaved."_s); // Moves the breakpoint down.
    QCOMPARE(m_person->editor()->overlay()->breakpoints(), std::set{4});

    m_person->window()->navigateTo(targetAt(u"steps"_s, m_channel, {u"0"_s, u"transformer"_s}));
    QVERIFY(waitForIdle());
    m_person->press(Qt::Key_F5);
    QCOMPARE(pausedAt(), u"codeTemplates 4"_s);
    VERIFY_CONTAINS(m_person->rows("debuggerValues"), QRegularExpression(u"year.string..?1944"_s));
    auto *stack = m_person->see<QListWidget>("debuggerStack");
    VERIFY_CONTAINS(stack->item(0)->text(), u"toIso()"_s);

    QVERIFY(m_person->write("debuggerWatch", u"msg['PID']['PID.5']\n"_s));
    auto *values = m_person->see<QTreeWidget>("debuggerValues");
    QVERIFY(m_person->clickItem(values, values->model()->index(0, 0)));
    m_person->press(Qt::Key_Right);
    VERIFY_CONTAINS(m_person->rows("debuggerValues"), QRegularExpression(u"\nPID.5.2.*Robin"_s));
    m_person->keepScreen("preview-3-debugger");
    const QWidget *verdict = m_person->see("previewStatus");
    QCOMPARE(verdict->visibleRegion().boundingRect(), verdict->rect());

    m_person->press(Qt::Key_F10);
    QCOMPARE(pausedAt(), u"codeTemplates 5"_s);
    VERIFY_CONTAINS(m_person->note(4), u"02"_s);
    VERIFY_CONTAINS(m_person->rows("debuggerValues"), u"\nPID.5.2"_s); // Still expanded.
    QVERIFY(m_person->clickItem(stack, stack->model()->index(1, 0)));
    QCOMPARE(pausedAt(), u"steps 2"_s);
    VERIFY_CONTAINS(m_person->rows("debuggerValues"), u"\nborn|"_s);
    m_person->press(Qt::Key_F11, Qt::ShiftModifier);
    QCOMPARE(pausedAt(), u"steps 3"_s);
    m_person->press(Qt::Key_F5);
    QCOMPARE(pausedAt(), u"steps 0"_s);
    QCOMPARE(m_person->changedFields(), QStringList{u"1944-02"_s});

    // Stepping starts in the current script, and Stop returns to the live preview.
    m_person->press(Qt::Key_F10);
    QCOMPARE(pausedAt(), u"steps 1"_s);
    m_person->press(Qt::Key_F10);
    QCOMPARE(pausedAt(), u"steps 2"_s);
    m_person->press(Qt::Key_F11);
    QCOMPARE(pausedAt(), u"codeTemplates 3"_s);
    m_person->press(Qt::Key_F5, Qt::ShiftModifier);
    QCOMPARE(pausedAt(), u"codeTemplates 0"_s);
    VERIFY_CONTAINS(m_person->note(5), u"1944-02"_s);
}

MILLRACE_GUI_TEST(tst_FixInPreview)

} // namespace tst_fix_in_preview

#include "tst_fix_in_preview.moc"
