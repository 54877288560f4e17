// SPDX-License-Identifier: GPL-3.0-or-later
// Checks what the transformer and the script pages show in a window, usually of 1280 by 720.
#include "tests/stories/preview_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "ui/common/core/command_registry.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/steps/sample_tree.h"
#include "ui/editor/steps/step_list_model.h"
#include "ui/shell/page_panes.h"

#include <QDialog>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>

namespace tst_room_for_scripts {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_RoomForScripts : public QObject
{
    Q_OBJECT

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<PreviewUser> m_person;
    ChannelId m_channel;

    // Returns a channel with a Mapper, a Message Builder and `script`.
    static PropertyTree threeSteps(const QByteArray &script)
    {
        PropertyTree mapper = newStep(StepKind::Mapper, StepPart::Transformer);
        mapper.set("name", "mrn");
        mapper.set("variable", "mrn");
        mapper.set("mapping", "XMLList(msg['PID']['PID.3'][0])['PID.3.1'].toString()");
        PropertyTree builder = newStep(StepKind::MessageBuilder, StepPart::Transformer);
        builder.set("name", "Address the lab");
        builder.set("messageSegment", "msg['MSH']['MSH.5']['MSH.5.1']");
        builder.set("mapping", "'CENTRAL'");
        return previewChannel({mapper, builder, scriptStep("Birth date", script)});
    }
    void start(const PropertyTree &document)
    {
        m_channel = savePreviewChannel(m_workspace->engine(), document);
        m_person = std::make_unique<PreviewUser>(m_workspace->engine());
        go(u"steps"_s, u"0/transformer/2/1"_s);
    }
    void go(const QString &page, const QString &path)
    {
        const bool isShared = page == u"codeTemplates" || page == u"globalScripts";
        m_person->window()->navigateTo(
            targetAt(page, isShared ? QString() : m_channel, path.split(u'/')));
        QVERIFY(waitForIdle());
    }
    // Returns the columns and lines that can be read in full, left of the values.
    QSize textArea() const
    {
        const CodeArea *area = m_person->area();
        const int right = area->viewport()->width() - area->send(CodeArea::SCI_GETMARGINRIGHT);
        int columns = 0;
        while (columns < area->send(CodeArea::SCI_GETLINEENDPOSITION, 0)
               && area->pointAt(columns + 1).x() <= right)
            ++columns;
        return {columns, area->viewport()->height() / area->send(CodeArea::SCI_TEXTHEIGHT)};
    }
    QVariant stepData(int row, int role) const
    {
        return m_person->see<QTreeView>("stepTree")->model()->index(row, 0).data(role);
    }
    // Returns how often `text` is written on the page.
    qsizetype timesShown(const QString &text) const
    {
        QString shown = m_person->note(1) + m_person->note(2) + stepData(2, OutcomeRole).toString();
        for (const QLabel *label : m_person->page()->findChildren<QLabel *>())
            shown += label->isVisible() ? label->text() : QString();
        if (const QWidget *strip = m_person->find("problemStrip"))
            shown += strip->accessibleName();
        return shown.count(text);
    }
    QString sampleName() const { return m_person->see<QAbstractButton>("previewSample")->text(); }

private Q_SLOTS:
    void init() { m_workspace = std::make_unique<Workspace>(); }
    void cleanup()
    {
        m_person.reset();
        m_workspace.reset();
    }

    // The script is long and wide, so that both scroll bars take their room.
    void aScriptHas80ColumnsAnd16Lines()
    {
        start(threeSteps(
            "// " + QByteArray(300, 'x') + '\n'
            + QByteArray("var born = msg['PID']['PID.7']['PID.7.1'].toString();\n").repeated(40)));
        QVERIFY(m_person->see("sampleTree") && m_person->see("previewText"));
        VERIFY_CONTAINS(m_person->note(2), u"19440211"_s);
        m_person->keepScreen("room-1-script");
        const QSize usual = textArea();
        qInfo("%d columns, %d lines", usual.width(), usual.height());
        QCOMPARE_GE(usual.width(), 80);
        QCOMPARE_GE(usual.height(), 16);

        QCOMPARE(stepData(0, Qt::DisplayRole).toString(), u"mrn ← PID-3[1].1"_s);
        QCOMPARE(stepData(0, OutcomeRole).toString(), u"4711"_s);
        QCOMPARE(stepData(1, Qt::DisplayRole).toString(), u"Address the lab"_s);
        QCOMPARE(stepData(1, SummaryRole).toString(), u"MSH-5.1 ← 'CENTRAL'"_s);
        const auto *list = m_person->see<QTreeView>("stepTree");
        QCOMPARE(list->verticalScrollBar()->maximum(), 0);
        QCOMPARE_LE(list->viewport()->height() / list->sizeHintForRow(0),
                    4); // With the gap for drops.
        const auto *tree = m_person->see<QTreeView>("sampleTree");
        QCOMPARE(tree->horizontalScrollBar()->maximum(), 0);
        QCOMPARE(SimulatedUser::row(tree, u"PID.5.1 "_s, Qt::MatchStartsWith)
                     .data(SampleTreeModel::CaptionRole)
                     .toString(),
                 u"1 Family Name"_s);
    }

    void aScriptKeepsItsLinesBesideManySteps_data()
    {
        QTest::addColumn<QSize>("window");
        QTest::addColumn<int>("lines");
        QTest::addColumn<bool>("hasTemplate");
        for (const bool hasTemplate : {false, true}) {
            QTest::addRow("720-%d", hasTemplate) << QSize(1280, 720) << 16 << hasTemplate;
            QTest::addRow("1080-%d", hasTemplate) << QSize(1920, 1080) << 30 << hasTemplate;
        }
    }
    // The scripts have a scroll bar and a warning below them. A template adds the table's titles.
    void aScriptKeepsItsLinesBesideManySteps()
    {
        QFETCH(QSize, window);
        QFETCH(int, lines);
        QFETCH(bool, hasTemplate);
        const QByteArray script = "$c('kin', msg['NK1'].length); // " + QByteArray(300, 'x') + '\n'
            + QByteArray("var born = msg['PID']['PID.7']['PID.7.1'].toString();\n").repeated(60);
        std::vector<PropertyTree> steps;
        for (int number = 1; number <= 19; ++number) {
            const QByteArray name = "Read the patient's next of kin" + QByteArray(number % 3, '!');
            steps.push_back(scriptStep(name, number % 3 == 1 ? script : QByteArray("$c('a', 1);")));
        }
        PropertyTree document = previewChannel(steps);
        if (hasTemplate)
            setMessageTemplate(document, {}, TemplateSide::Outbound, admission("Template"));
        start(document);
        m_person->window()->resize(window);
        go(u"steps"_s, u"0/transformer/15/1"_s);
        m_person->keepScreen(QByteArray("room-6-") + QTest::currentDataTag());
        QVERIFY(m_person->see("problemStrip") && m_person->see("previewText"));
        qInfo("%d lines", textArea().height());
        QCOMPARE_GE(textArea().height(), lines);

        const auto *list = m_person->see<QTreeView>("stepTree");
        QCOMPARE_GE(list->viewport()->height() / list->sizeHintForRow(0), 3);
        QVERIFY(list->viewport()->rect().contains(list->visualRect(list->currentIndex())));
        QVERIFY(m_person->click("stepsMaximize"));
        QCOMPARE(m_person->editor()->width(), m_person->page()->width());
    }

    void theOutputGetsWhatAShortScriptLeaves()
    {
        start(threeSteps("var id = msg['PID']['PID.3'][0]['PID.3.1'].toString();\n"
                         "channelMap.put('mrn', id);\n"
                         "$c(\"visit\", id + '-1');"));
        QCOMPARE(m_person->note(2), u"mrn = \"4711\""_s);
        QCOMPARE(m_person->note(3), u"visit = \"4711-1\""_s);
        m_person->keepScreen("room-7-short");
        const auto *output = m_person->see<ContentText>("previewText");
        QCOMPARE_GE(output->viewport()->height() / output->rowHeight(), 10);
        QCOMPARE_GE(textArea().height(), 8);

        m_person->editor()->insertLines(u"// more\n"_s.repeated(30));
        QVERIFY(waitForIdle());
        QCOMPARE_GE(textArea().height(), 16);
    }

    void oneKeyGivesEachScriptThePage()
    {
        QVERIFY(await(m_workspace->engine().configuration().saveCodeTemplateLibraries(
                          {datesLibrary()}, Unconditional()))
                    .ok());
        start(threeSteps("var one = 1;"));
        for (const auto &[page, path] :
             {std::pair("steps", "0/transformer/2/1"), std::pair("channel", "scripts/deploy/1"),
              std::pair("globalScripts", "deploy/1"), std::pair("codeTemplates", "t1/1"),
              std::pair("connectorText", "1/script")}) {
            go(QLatin1String(page), QLatin1String(path));
            const QSize before = m_person->editor()->size();
            m_person->keepScreen("room-2-" + QByteArray(page));
            m_person->press(Qt::Key_F4);
            const QSize whole = m_person->editor()->size();
            m_person->keepScreen("room-2-whole-" + QByteArray(page));
            QCOMPARE(whole.width(), m_person->page()->width());
            QCOMPARE_GE(whole.height(), m_person->page()->height() * 8 / 10);
            QVERIFY(m_person->area()->hasFocus());
            m_person->press(Qt::Key_F4);
            QCOMPARE(m_person->editor()->size(), before);
            QVERIFY(!m_person->page()->isModified());
        }
        go(u"steps"_s, u"0/transformer/2/1"_s);
        m_person->press(Qt::Key_F4);
        go(u"steps"_s, u"0/transformer/0"_s);
        QVERIFY(m_person->see("stepTree") && m_person->see("sampleTree"));
    }

    void anErrorIsShownOnce()
    {
        start(threeSteps("var none = null;\nnone.year;"));
        m_person->keepScreen("room-3-error");
        QCOMPARE(timesShown(u"TypeError"_s), 1);
        QCOMPARE(stepData(2, OutcomeRole).toString(), u"Would fail"_s);
        QCOMPARE(m_person->note(2), u"Would fail"_s);

        m_person->replaceLine(u"var = ;"_s);
        m_person->press(Qt::Key_Down);
        QVERIFY(m_person->see("problemStrip"));
        QCOMPARE(timesShown(m_person->editor()->problems().front().text), 1);
    }

    void aLongErrorIsShownWhole()
    {
        start(threeSteps("throw new Error('" + QByteArray("no such ward, ").repeated(12)
                         + "sorry');"));
        const auto *status = m_person->see<QLabel>("previewNotice");
        QVERIFY(!m_person->find("previewStatus"));
        QVERIFY(status->text().contains(u"sorry") && status->wordWrap());
        QCOMPARE_GE(status->height(), status->heightForWidth(status->width()));
    }

    void threeTabsAndHalfAWindowNeedNoScrolling()
    {
        m_person = std::make_unique<PreviewUser>(m_workspace->engine());
        for (const QByteArray &id : QByteArrayList{"a", "b", "c"}) {
            PropertyTree tree = threeSteps("var one = 1;");
            tree.set("id", id);
            tree.set("name", "Laboratory results building " + id);
            m_channel = savePreviewChannel(m_workspace->engine(), tree);
            QVERIFY(waitForIdle());
            go(u"steps"_s, u"0/transformer/2/1"_s);
        }
        const auto *tabs = m_person->see<QTabBar>("pageTabs");
        QCOMPARE(tabs->count(), 3);
        QCOMPARE_GE(tabs->width(), tabs->sizeHint().width());

        auto *panes = m_person->window()->findChild<PagePanes *>();
        panes->moveToOtherSide(m_person->page());
        QVERIFY(waitForIdle() && panes->isSplit());
        for (const QScrollArea *area : panes->findChildren<QScrollArea *>(u"pageScroll"_s)) {
            if (area->isVisible())
                QCOMPARE(area->widget()->size(), area->viewport()->size());
        }
    }

    void treesAppearWhenNeededAndCollapse()
    {
        start(threeSteps("tmp.birthDate = '1944-02-11'; // " + QByteArray(100, 'x')));
        QVERIFY(!m_person->find("outboundTree"));
        const int wide = m_person->editor()->width();
        QVERIFY(m_person->chooseFromMenu("outboundType", {u"JSON"_s}));
        QVERIFY(m_person->chooseFromMenu("outboundTake",
                                         {u"A synthetic message"_s, u"FHIR Patient"_s}));
        m_person->see<QDialog>("templateValuesDialog")->accept();
        QVERIFY(m_person->see("outboundTree") && m_person->see("sampleTree"));
        m_person->keepScreen("room-4-trees");
        QCOMPARE(m_person->editor()->width(), wide); // One tree is above the other.
        QCOMPARE_GE(textArea().width(), 80);
        QVERIFY(m_person->click("sampleCollapse"));
        QVERIFY(m_person->see("outboundTree") && !m_person->find("sampleTree"));
        QCOMPARE(m_person->editor()->width(), wide);
        m_person->keepScreen("room-4-collapsed");
        QVERIFY(m_person->click("outboundCollapse"));
        QCOMPARE(m_person->see("stepWithCases")->width(), m_person->page()->width());
        QVERIFY(m_person->click("stepsShowTrees") && m_person->click("sampleCollapse"));
        QVERIFY(m_person->see("outboundTree") && m_person->see("sampleTree"));

        // A filter has no other tree, and no editor until it has a rule.
        QVERIFY(m_person->click("sampleCollapse"));
        go(u"steps"_s, u"0/filter"_s);
        QVERIFY(m_person->see("sampleTree") && m_person->see("stepsEmpty") && !m_person->editor());
        m_person->keepScreen("room-4-empty");
    }

    void theHeaderChoosesTheSample()
    {
        start(threeSteps("var event = msg['MSH']['MSH.9']['MSH.9.2'].toString();"));
        go(u"channel"_s, u"destinations/1"_s);
        QVERIFY(m_person->chooseBuiltInSample(u"A08, update"_s));
        QCOMPARE(sampleName(), u"A08, update"_s);
        go(u"steps"_s, u"0/transformer/2"_s);
        VERIFY_CONTAINS(m_person->note(1), u"A08"_s);
        QVERIFY(!m_person->page()->isModified());

        m_person->window()->registry()->run(u"view.mask"_s);
        QCOMPARE(sampleName(), u"A08, update"_s);
        m_person->window()->previews().session(m_channel).setSample(
            {.kind = PreviewSample::Kind::Content,
             .name = u"Doe.hl7"_s,
             .content = admission("Doe"),
             .file = u"/Doe.hl7"_s});
        QVERIFY(!sampleName().contains(u"Doe"));
        m_person->window()->registry()->run(u"view.mask"_s);
        QCOMPARE(sampleName(), u"Doe.hl7"_s);
    }

    void choosingASampleRunsNoImportedScript()
    {
        m_channel = await(m_workspace->engine().channels().importUntrusted(
                              writeProperties(threeSteps("var one = 1;")), {}))
                        ->channels.front();
        m_person = std::make_unique<PreviewUser>(m_workspace->engine());
        go(u"steps"_s, u"0/transformer/2"_s);
        QVERIFY(m_person->chooseBuiltInSample(u"A01, admission"_s));
        QCOMPARE(sampleName(), u"A01, admission"_s);
        m_person->keepScreen("room-5-imported");
        QVERIFY(!m_person->window()->previews().session(m_channel).lastRun());
        QVERIFY(m_person->click("previewSample"));
        VERIFY_CONTAINS(m_person->rows("sampleTable"), u"|Not run|"_s);
    }
};

MILLRACE_GUI_TEST(tst_RoomForScripts)

} // namespace tst_room_for_scripts

#include "tst_room_for_scripts.moc"
