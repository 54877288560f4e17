// SPDX-License-Identifier: GPL-3.0-or-later
// Writes scripts with the help of the reference, completion, corrections and the debugger.
#include "tests/stories/preview_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/targets.h"
#include "ui/common/code_editor/completion_popup.h"
#include "ui/common/core/command_registry.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/replace/search_results.h"
#include "ui/editor/steps/step_list_model.h"

#include <QHelpEvent>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QToolTip>

namespace tst_write_a_script {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_WriteAScript : public QObject
{
    Q_OBJECT

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<PreviewUser> m_person;
    ChannelId m_channel;

    Engine &engine() { return m_workspace->engine(); }
    void start(const PropertyTree &document)
    {
        m_channel = savePreviewChannel(engine(), document);
        m_person = std::make_unique<PreviewUser>(engine());
        go(u"steps"_s, u"0/transformer/0/1"_s);
    }
    void start(const QByteArray &script) { start(previewChannel({scriptStep("Script", script)})); }
    void go(const QString &page, const QString &path)
    {
        m_person->window()->navigateTo(
            targetAt(page, page == u"codeTemplates" ? QString() : m_channel, path.split(u'/')));
        QVERIFY(waitForIdle());
    }
    // Types `text` on the last line, and returns what completion offers then.
    QStringList offeredAfter(const QString &text)
    {
        m_person->editor()->goTo(1000, 1000);
        m_person->press(Qt::Key_Home, Qt::ShiftModifier);
        m_person->press(Qt::Key_Delete);
        m_person->type(text);
        const auto *popup = m_person->editor()->findChild<CompletionPopup *>();
        const QAbstractItemModel *model = popup->findChild<QListView *>()->model();
        QStringList offered;
        for (int row = 0; popup->isVisible() && row < model->rowCount(); ++row)
            offered << model->index(row, 0).data().toString().section(QRegularExpression(u"[ (]"_s),
                                                                      0, 0);
        m_person->press(Qt::Key_Escape);
        return offered;
    }
    int matches() const
    {
        waitForIdle();
        return m_person->label("searchCount").section(u": "_s, 1).toInt();
    }

private Q_SLOTS:
    void init() { m_workspace = std::make_unique<Workspace>(); }
    void cleanup()
    {
        m_person.reset();
        m_workspace.reset();
    }

    void theReferenceIsATabThatInsertsSnippets()
    {
        start("var before = 1;");
        const int width = m_person->editor()->width();
        m_person->editor()->goTo(1, 5);
        QVERIFY(m_person->clickTab("sideTabs", u"Reference"_s));
        QVERIFY(!m_person->find("sampleTree"));
        QCOMPARE(m_person->editor()->width(), width);
        m_person->keepScreen("script-1-groups");
        QVERIFY(m_person->write("referenceFilter", u"add a z segment"_s));
        QVERIFY(waitForIdle());
        m_person->keepScreen("script-1-reference");
        QCOMPARE(layoutFlaws(*m_person->window(), LayoutCheck::Labels), QStringList());
        m_person->press(Qt::Key_Return);
        QVERIFY(m_person->editor()->text().startsWith(u"var before = 1;\nvar segment = <ZPI/>;\n"));
        VERIFY_CONTAINS(m_person->content(), u"ZPI|1|MAIN"_s);

        const std::unique_ptr<QMenu> menu(m_person->area()->makeContextMenu());
        QCOMPARE(std::ranges::count(menu->actions(), u"preview.reference"_s, &QAction::objectName),
                 1);
        m_person->press(Qt::Key_J, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(m_person->see("sampleTree") && !m_person->find("referenceTree"));

        // A list without a script gets one.
        go(u"steps"_s, u"0/filter"_s);
        QVERIFY(m_person->clickTab("sideTabs", u"Reference"_s));
        QVERIFY(m_person->write("referenceFilter", u"filter by message type"_s));
        QVERIFY(m_person->click("referenceChoose"));
        VERIFY_CONTAINS(m_person->editor()->text(), u"return type == 'ADT'"_s);
        VERIFY_CONTAINS(m_person->content(), u"Sampleson"_s);
    }

    void completionFollowsVariables()
    {
        start(previewChannel(
            {scriptStep("Earlier",
                        "var order = JSON.parse('{\"id\": \"A\", \"tests\": [{\"code\": 1}]}');"),
             scriptStep(
                 "Script",
                 "function kinOf(message) { return message.NK1[0]; }\n"
                 "var kin = kinOf(msg);\n"
                 "for each (seg in msg.PID) { var name = seg['PID.5'][0]; }\n"
                 "for each (var test in order.tests) {}\n"
                 "var when = new java.text.SimpleDateFormat('yyyy');\n"
                 "if (false) { var db = DatabaseConnectionFactory.createDatabaseConnection(\n"
                 "    $cfg('a'), ')', 'c', 'd'); var rows = db.executeCachedQuery('x'); }\n"
                 "1;")}));
        go(u"steps"_s, u"0/transformer/1/1"_s);
        QCOMPARE(m_person->note(2), u"kin = NK1|1|Kin^Kim"_s);
        QCOMPARE(m_person->note(5), u"when = SimpleDateFormat \"yyyy\""_s);

        QCOMPARE(offeredAfter(u"seg['"_s).mid(0, 2), (QStringList{u"PID.1"_s, u"PID.2"_s}));
        QCOMPARE(offeredAfter(u"name['"_s), (QStringList{u"PID.5.1"_s, u"PID.5.2"_s}));
        QCOMPARE(offeredAfter(u"kin['"_s), (QStringList{u"NK1.1"_s, u"NK1.2"_s}));
        QCOMPARE(offeredAfter(u"order."_s), (QStringList{u"id"_s, u"tests"_s}));
        QCOMPARE(offeredAfter(u"test."_s), QStringList{u"code"_s});
        QCOMPARE(offeredAfter(u"order.id.charA"_s).value(0), u"charAt"_s);
        QCOMPARE(offeredAfter(u"order.tests.pus"_s).value(0), u"push"_s);
        QCOMPARE(offeredAfter(u"db.exec"_s).size(), 3);
        QCOMPARE(offeredAfter(u"rows.getStr"_s).value(0), u"getString"_s);
        QVERIFY(!offeredAfter(u"seg."_s).contains(u"charAt"_s));
    }

    void completionNeedsNoRun()
    {
        m_channel = await(engine().channels().importUntrusted(
                              writeProperties(previewChannel(
                                  {scriptStep("Script", "for each (var seg in msg.NK1) {}\n1;")})),
                              {}))
                        ->channels.front();
        m_person = std::make_unique<PreviewUser>(engine());
        go(u"steps"_s, u"0/transformer/0/1"_s);
        QCOMPARE(offeredAfter(u"seg['"_s), (QStringList{u"NK1.1"_s, u"NK1.2"_s}));
        QVERIFY(m_person->note(1).isEmpty());
    }

    void appliesCorrections()
    {
        const QString sex = u"msg['PID']['PID.8']['PID.8.1']"_s;
        const std::pair<QString, QString> lines[] = {
            {u"/* é */ if (%1 === 'F') $c('a', 1);"_s,
             u"/* é */ if (%1.toString() === 'F') $c('a', 1);"_s},
            {u"if (%1 = 'F') $c('a', 1);"_s, u"if (%1 == 'F') $c('a', 1);"_s},
            {u"if (%1 == 'F' || 'M') $c('a', 1);"_s, u"if (%1 == 'F' || %1 == 'M') $c('a', 1);"_s},
            {u"if (%1 != 'F' || %1 != 'M') $c('a', 1);"_s,
             u"if (%1 != 'F' && %1 != 'M') $c('a', 1);"_s},
            {u"$c(%1, msg['NK1'].length);"_s, u"$c(%1, msg['NK1'].length());"_s},
            {u"$c('a', %1.toString().length());"_s, u"$c('a', %1.toString().length);"_s},
            {u"channelMap.set('a', %1.toString());"_s, u"channelMap.put('a', %1.toString());"_s},
            {u"$c('a', %1 + 1);"_s, u"$c('a', Number(%1) + 1);"_s},
            {u"$c(%1, DateUtil.getCurrentDate('yyyymmdd'));"_s,
             u"$c(%1, DateUtil.getCurrentDate('yyyyMMdd'));"_s},
        };
        QString wrong;
        QString right;
        for (const auto &[before, after] : lines) {
            wrong += before.arg(sex) + u'\n';
            right += after.arg(sex) + u'\n';
        }
        start(wrong.toUtf8());
        const CodeArea *area = m_person->area();
        const auto isMarked = [area](int position) {
            return area->send(CodeArea::SCI_INDICATORVALUEAT, CodeArea::WarningMark, position) != 0;
        };
        QVERIFY(!isMarked(12) && isMarked(13) && !isMarked(13 + int(sex.size())));
        const auto *steps = m_person->see<QTreeView>("stepTree")->model();
        VERIFY_CONTAINS(steps->index(0, 0).data(WarningRole).toString(), u"strict comparison"_s);
        m_person->keepScreen("script-2-correction");

        QVERIFY(m_person->click("problemCorrect"));
        for (int line = 2; line <= int(std::size(lines)) + 1; ++line) {
            m_person->editor()->goTo(line);
            m_person->press(Qt::Key_Period, Qt::ControlModifier);
        }
        QCOMPARE(m_person->editor()->text(), right);
        QCOMPARE(steps->index(0, 0).data(WarningRole).toString(), QString());
    }

    void findsTheUsagesOfAKey()
    {
        start("channelMap.put('hl7JSON', msg['PID']['PID.7'].length());\n"
              "var hl7JSONs = $(\"hl7JSON\");");
        m_person->editor()->goTo(1, 20);
        m_person->press(Qt::Key_F12, Qt::ShiftModifier);
        QCOMPARE(matches(), 2);
        go(u"steps"_s, u"0/transformer/0/1"_s);
        m_person->editor()->goTo(2, 7);
        m_person->press(Qt::Key_F12, Qt::ShiftModifier);
        QCOMPARE(matches(), 1);
        m_person->type(u"HL7json"_s);
        QCOMPARE(matches(), 3);
    }

    void renamingATemplatesFunctionOpensReplace()
    {
        QVERIFY(await(engine().configuration().saveCodeTemplateLibraries({datesLibrary()},
                                                                         Unconditional()))
                    .ok());
        start("$c('month', toIso('19440211'));");
        go(u"codeTemplates"_s, u"t1/1"_s);
        m_person->editor()->goTo(1, 12);
        m_person->press(Qt::Key_F2);
        QCOMPARE(matches(), 2);
        m_person->type(u"toMonth"_s);
        QVERIFY(m_person->click("searchReplace"));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        QCOMPARE(m_person->editor()->text(), u"$c('month', toMonth('19440211'));"_s);
        VERIFY_CONTAINS(m_person->note(1), u"1944-02"_s);
    }

    void aSavedTemplateIsNoLongerAnEdit()
    {
        QVERIFY(await(engine().configuration().saveCodeTemplateLibraries({datesLibrary()},
                                                                         Unconditional()))
                    .ok());
        start("1;");
        go(u"codeTemplates"_s, u"t1/6"_s);
        m_person->type(u"// x"_s);
        QVERIFY(m_person->click("pageSave") && waitForIdle());
        QVERIFY(m_person->window()->previews().libraries()
                == engine().configuration().codeTemplateLibraries());
    }

    void theDebuggerShowsWhatIsPointedAt()
    {
        start("var visit = msg.PV1[0];\nvar header = msg.MSH;\n$c('a', 1);");
        CodeArea *area = m_person->area();
        const QPoint margin(6, area->pointAt(area->length()).y() + 6);
        QContextMenuEvent click(QContextMenuEvent::Mouse, margin, area->mapToGlobal(margin));
        QApplication::sendEvent(area->viewport(), &click);
        auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QVERIFY(menu);
        menu->actions().front()->trigger();
        menu->close();
        QVERIFY(waitForIdle());
        QCOMPARE(m_person->editor()->overlay()->breakpoints(), std::set<int>{3});

        QVERIFY(m_person->click("debug.continue.link"));
        VERIFY_CONTAINS(m_person->rows("debuggerValues"),
                        u"|MSH|^~\\&|WARD|HOSP|MILLRACE|LAB|20260102||ADT^A01|N1|P|2.5\n"_s);
        m_person->keepScreen("script-3-debugger");
        const QPoint name = area->pointAt(6) + QPoint(2, 6);
        QHelpEvent rest(QEvent::ToolTip, name, area->mapToGlobal(name));
        QApplication::sendEvent(area->viewport(), &rest);
        QVERIFY(waitForIdle());
        VERIFY_CONTAINS(QToolTip::text(), u"visit = PV1|1|I"_s);
    }

    void revertingToTheDeployedRevisionIsNoEdit()
    {
        PropertyTree tree = previewChannel({scriptStep("Script", "1;")});
        start(tree);
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());
        const auto saveScript = [&](const QByteArray &script) {
            stepElement(tree, {}, {0})->set("script", script);
            savePreviewChannel(engine(), tree);
            engine().flushNotifications();
            waitForIdle();
            return engine().channels().snapshots().front();
        };
        QVERIFY(saveScript("2;").isChangedSinceDeployed());
        const ChannelSnapshot reverted = saveScript("1;");
        QCOMPARE(reverted.revision, reverted.deployedRevision + 2);
        QVERIFY(!reverted.isChangedSinceDeployed());

        QVERIFY(m_person->openSection({u"Revisions"_s}));
        QCOMPARE(m_person->rows("revisionTable").count(u"|Source › Transformer\n"_s), 2);
        m_person->keepScreen("script-4-revisions");
    }

    void theOutlineFoldsADestinationOnlyToMakeRoom()
    {
        start("1;");
        go(u"steps"_s, u"1/transformer"_s);
        go(u"steps"_s, u"2/transformer"_s);
        const auto *outline = m_person->see<QTreeView>("pageOutline");
        QVERIFY(outline->isExpanded(SimulatedUser::row(outline, u"D1 Lab"_s)));
        m_person->window()->navigateTo({PageId::Settings});
        QVERIFY(waitForIdle());
        go(u"steps"_s, u"2/transformer"_s);
        QVERIFY(outline->isExpanded(SimulatedUser::row(outline, u"D1 Lab"_s)));

        m_person->window()->resize(1280, 600);
        go(u"steps"_s, u"2/filter"_s);
        go(u"steps"_s, u"3/transformer"_s);
        QVERIFY(!outline->isExpanded(SimulatedUser::row(outline, u"D1 Lab"_s)));
        QVERIFY(m_person->openSection({u"Destinations"_s, u"D1 Lab"_s}));
        QVERIFY(outline->isExpanded(SimulatedUser::row(outline, u"D1 Lab"_s)));
    }

    void aFilterThatRejectsTheOnlySampleSaysSo()
    {
        PropertyTree tree = previewChannel({scriptStep("Script", "1;")});
        insertSteps(tree, {sourceMetaDataId, StepPart::Filter}, {0},
                    {scriptStep("None", "return 1 > 2;", StepPart::Filter)});
        start(tree);
        QVERIFY(m_person->chooseBuiltInSample(u"A08, update"_s));
        QCOMPARE(m_person->see<QAbstractButton>("sampleStatus")->text(),
                 u"1 of 1 would be filtered"_s);
    }
};

MILLRACE_GUI_TEST(tst_WriteAScript)

} // namespace tst_write_a_script

#include "tst_write_a_script.moc"
