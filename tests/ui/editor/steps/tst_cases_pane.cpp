// SPDX-License-Identifier: GPL-3.0-or-later
// Beside its form, a row, rule or script is seen on values that the sample lacks.
#include "engine/authoring/connector_types.h"
#include "engine/authoring/mapping/date_formats.h"
#include "engine/authoring/mapping/field_rule.h"
#include "tests/support/test_main.h"
#include "tests/ui/preview_channel.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/viewer/content_text.h"
#include "ui/editor/channel/data_types_dialog.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/steps/format_tree.h"
#include "ui/editor/steps/step_pane.h"

#include <QLabel>
#include <QTreeWidget>

#define VERIFY_SHOWN(text, part) QVERIFY2((text).contains(part), qUtf8Printable(text))

namespace tst_cases_pane {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;
using Conversion = mapping::Conversion;

mapping::Path hl7(const QString &segment, int field, int component = 0)
{
    mapping::Path path{{segment}, {u"%1.%2"_s.arg(segment).arg(field)}};
    if (component > 0)
        path.push_back({path.back().name + u".%1"_s.arg(component)});
    return path;
}

mapping::Row rowFor(mapping::Path target, mapping::Path source,
                    std::vector<Conversion> conversions = {})
{
    return {mapping::Assignment{.target = std::move(target),
                                .sources = {{mapping::Source::Kind::Field, std::move(source)}},
                                .conversions = std::move(conversions)}};
}

class tst_CasesPane : public QObject
{
    Q_OBJECT

    std::unique_ptr<ExampleWindow> m_window;
    ChannelId m_channel;

    Engine &engine() { return m_window->engine(); }
    PreviewSession &session() { return (*m_window)->previews().session(m_channel); }
    static PropertyTree channelWith(std::vector<PropertyTree> steps = {})
    {
        PropertyTree tree = previewChannel(std::move(steps));
        tree.set("id", "cases");
        tree.set("name", "Cases");
        tree.find("sourceConnector/filter/elements")->children.clear();
        tree.child("destinationConnectors")->children.resize(1);
        connectorElement(tree, 1)->set("properties/script", "return;");
        return tree;
    }
    static void setRows(PropertyTree &tree, std::vector<mapping::Row> rows,
                        const StepList &list = {})
    {
        mapping::Table table = tableOf(tree, list);
        table.rows = std::move(rows);
        table.zone = u"America/Chicago"_s;
        const Result<void> written = setTable(tree, list, table);
        QVERIFY2(written.ok(), written ? "" : qPrintable(written.error().message));
    }
    static void writeJson(PropertyTree &tree, const QByteArray &outbound)
    {
        setTransformerDataType(
            tree, {}, TemplateSide::Outbound,
            *std::ranges::find(authoring::dataTypes(), u"JSON"_s, &DataTypeDescription::name));
        setMessageTemplate(tree, {}, TemplateSide::Outbound, outbound);
    }
    static mapping::Row sexRow()
    {
        return rowFor(hl7(u"PID"_s, 2), hl7(u"PID"_s, 8),
                      {{.kind = Conversion::Kind::Codes, .codes = {{u"M"_s, u"male"_s}}}});
    }
    void save(const PropertyTree &tree) { m_channel = savePreviewChannel(engine(), tree); }
    void open(const QString &step, const StepList &list = {})
    {
        (*m_window)->navigateTo(
            {PageId::Steps, m_channel, StepPlace{list.connector, list.part, step}});
        QVERIFY(waitForIdle());
    }
    void receive(const QByteArrayList &contents)
    {
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());
        for (const QByteArray &content : contents) {
            RawMessage message;
            message.content = content;
            QVERIFY(await(engine().messages().send(m_channel, message)).ok());
        }
    }
    QString cases()
    {
        waitForIdle();
        QString text;
        const auto *table = m_window->find<QTreeWidget>("caseTable");
        for (int at = 0; table && at < table->topLevelItemCount(); ++at) {
            const QTreeWidgetItem &item = *table->topLevelItem(at);
            text += u"%1|%2|%3\n"_s.arg(item.text(0), item.text(1), item.text(2));
        }
        return text;
    }
    bool choose(const QString &name)
    {
        auto *table = m_window->find<QTreeWidget>("caseTable");
        QTreeWidgetItem *item = table ? table->findItems(name, Qt::MatchExactly).value(0) : nullptr;
        if (!item)
            return false;
        table->scrollToItem(item);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                          table->visualItemRect(item).center());
        return waitForIdle();
    }
    QString label(const char *name)
    {
        const auto *found = m_window->find<QLabel>(name);
        return found ? found->text() : QString();
    }
    QString verdict() { return label("previewStatus") + label("previewNotice"); }
    void keep(const QString &name) { keepScreen(**m_window, name); }

private Q_SLOTS:
    void init() { m_window = std::make_unique<ExampleWindow>(QSize(1280, 720)); }
    void cleanup() { m_window.reset(); }

    void aRowIsSeenOnOtherValues()
    {
        PropertyTree tree = channelWith();
        setRows(tree, {sexRow(), rowFor(hl7(u"PID"_s, 4), hl7(u"PID"_s, 3, 1))});
        save(tree);
        open(u"1"_s);
        VERIFY_SHOWN(cases(), u"This sample|M|male\nEmpty||(empty)\n"_s);
        VERIFY_SHOWN(cases(), u"Unlisted code|XX|Would fail\n"_s);

        QVERIFY(choose(u"Unlisted code"_s));
        VERIFY_SHOWN(label("caseReason"), u"PID-2"_s);
        VERIFY_SHOWN(m_window->find<ContentText>("previewText")->content().text, u"|XX\n"_s);
        VERIFY_SHOWN(cases(), u"This sample|M|male\n"_s);
        keep(u"cases-row"_s);
        QVERIFY(choose(u"This sample"_s));
        VERIFY_SHOWN(m_window->find<ContentText>("previewText")->content().text, u"|male|"_s);

        // Another step starts from the sample again.
        QVERIFY(choose(u"Empty"_s));
        open(u"2"_s);
        QVERIFY(!session().sample().original);
        VERIFY_SHOWN(cases(), u"Two that differ|4711, 4712|"_s);
        QVERIFY(m_window->run(u"view.mask"_s));
        QVERIFY(cases().contains(u"Two that differ") && !cases().contains(u"471"));
        QVERIFY(m_window->run(u"view.mask"_s));
        QVERIFY(!m_window->page()->isModified());
    }

    void aLoopAndItsRowsHaveCases()
    {
        PropertyTree tree = channelWith();
        writeJson(tree, R"({"kin": [{"name": ""}]})");
        constexpr int current = mapping::PathPart::current;
        mapping::Path name = hl7(u"NK1"_s, 2, 1);
        name.front().index = current;
        setRows(tree,
                {{mapping::Loop{{{u"NK1"_s, current}}, {{u"kin"_s, current}}, 0},
                  {rowFor({{u"kin"_s, current}, {u"name"_s}}, name)}}});
        save(tree);
        open(u"1"_s);
        VERIFY_SHOWN(cases(), u"No NK1||0 items\nSecond NK1|NK1, NK1, NK1, NK1|4 items\n"_s);
        open(u"1-1"_s);
        VERIFY_SHOWN(cases(), u"This sample|Kin, Kith|Kin · Kith\n"_s);
    }

    void aRuleIsSeenOnBothSides()
    {
        PropertyTree tree = channelWith();
        PropertyTree rule = newStep(StepKind::RuleBuilder, StepPart::Filter);
        mapping::setFieldRule(
            rule,
            {{mapping::Format::Kind::Hl7},
             {hl7(u"PID"_s, 5, 1), ConditionTest::StartsWithNone, {u"'ZZTEST'"_s}}});
        const StepList filter{sourceMetaDataId, StepPart::Filter};
        insertSteps(tree, filter, {0}, {rule});
        save(tree);
        open(u"0"_s, filter);
        VERIFY_SHOWN(cases(),
                     u"This sample|Sampleson|Would accept\n"
                     "Matching value|ZZTESTB|Would reject\n"
                     "Other value|XX|Would accept\n"_s);
        keep(u"cases-rule"_s);
    }

    void theCasesOfAScriptHaveNoEffect()
    {
        const QTemporaryDir folder;
        const QByteArray script = "$g('seen', ($g('seen') || 0) + 1); $c('seen', $g('seen'));\n"
                                  "FileUtil.write('"
            + folder.path().toUtf8()
            + "/log', true, 'x');\n$c('ward', msg['PV1'][0]['PV1.2'].toString().length > 0);";
        save(channelWith({scriptStep("Ward", script)}));
        open(u"0"_s);
        session().setAllowed(SideEffect::Files);
        session().run();
        QVERIFY(waitForIdle());

        // The script keeps its width until the user asks.
        QCOMPARE(m_window->find<QAbstractButton>("stepsShowCases")->text(), u"1 case would fail"_s);
        QVERIFY(!m_window->find("caseTable") && m_window->click(m_window->find("stepsShowCases")));
        VERIFY_SHOWN(cases(), u"No PV1||Would fail\n"_s);
        QCOMPARE(cases().count(u"seen = 1"), cases().count(u"seen = "));
        QCOMPARE(QFileInfo(folder.filePath(u"log"_s)).size(), 1);
        keep(u"cases-script"_s);
    }

    void aDestinationVariesWhatTheSourceHasConverted()
    {
        PropertyTree tree = channelWith();
        writeJson(tree, R"({"family": "Doe"})");
        const StepList destination{1, StepPart::Transformer};
        insertSteps(tree, destination, {0}, {scriptStep("Name", "$c('n', msg.family.trim());")});
        save(tree);
        open(u"0"_s, destination);
        QVERIFY(m_window->click(m_window->find("stepsShowCases")));
        VERIFY_SHOWN(cases(), u"This sample|Doe|n = Doe\n"_s);
        QVERIFY(choose(u"Absent"_s));
        VERIFY_SHOWN(verdict(), u"TypeError"_s);
        VERIFY_SHOWN(cases(), u"Absent||Would fail\n"_s);
    }

    void storedMessagesThatWouldFailAreCounted()
    {
        save(channelWith());
        const QByteArray other = admission("Other").replace("|M\r", "|O\r");
        receive({other, other, admission("Fine")});
        open({});
        QVERIFY((*m_window)
                    ->previews()
                    .document(m_channel)
                    ->edit(u"Edit"_s,
                           [](PropertyTree &tree) {
                               setRows(tree,
                                       {rowFor(hl7(u"PID"_s, 4), hl7(u"PID"_s, 7)), sexRow()});
                           })
                    .ok());
        open(u"1"_s);
        QVERIFY(cases().contains(u"This sample") && !cases().contains(u"Stored"));
        open(u"2"_s);
        VERIFY_SHOWN(cases(), u"Stored, 2 of 3|O|Would fail\n"_s);
        keep(u"cases-stored"_s);
        QVERIFY(choose(u"Stored, 2 of 3"_s));
        QCOMPARE(session().sample().message.messageId, 2);
    }

    void failuresOfTheDeployedVersionAreCountedToo()
    {
        PropertyTree tree = channelWith();
        setRows(tree, {sexRow()});
        save(tree);
        receive({admission("Other").replace("|M\r", "|O\r"), admission("Fine")});
        open(u"1"_s);
        VERIFY_SHOWN(cases(), u"Stored, 1 of 2|O|Would fail\n"_s);
    }

    void resultShowsDigitsAndTheZone()
    {
        PropertyTree tree = channelWith();
        writeJson(tree, R"({"weight": 0, "time": ""})");
        setMessageTemplate(tree, {}, TemplateSide::Inbound,
                           admission("Doe") + "OBX|1|NM|W||65.80|||||||||202606301200\r");
        setRows(
            tree,
            {rowFor({{u"weight"_s}}, hl7(u"OBX"_s, 5), {{Conversion::Kind::Number}}),
             rowFor({{u"time"_s}}, hl7(u"OBX"_s, 14),
                    {{Conversion::Kind::Date, mapping::hl7DateFormat, mapping::isoOffsetFormat}})});
        save(tree);
        open(u"1"_s);
        VERIFY_SHOWN(cases(), u"This sample|65.80|65.80\n"_s);
        open(u"2"_s);
        VERIFY_SHOWN(cases(), u"|2026-06-30T12:00:00-05:00 (zone America/Chicago)\n"_s);
        VERIFY_SHOWN(cases(), u"No time|20260630|2026-06-30\n"_s);
    }

    void thirtyRowsLeaveRoomForFormCasesAndOutput_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<int>("rows");
        QTest::addColumn<int>("output");
        QTest::newRow("small") << QSize(1280, 720) << 30 << 130;
        QTest::newRow("large") << QSize(1920, 1080) << 30 << 210;
        QTest::newRow("large-short") << QSize(1920, 1080) << 3 << 430;
    }
    void thirtyRowsLeaveRoomForFormCasesAndOutput()
    {
        QFETCH(QSize, size);
        QFETCH(int, rows);
        QFETCH(int, output);
        PropertyTree tree = channelWith();
        setMessageTemplate(tree, {}, TemplateSide::Outbound, admission("") + "ZPI|\r");
        std::vector<mapping::Row> all;
        for (int field = 1; field <= rows; ++field)
            all.push_back(rowFor(hl7(u"ZPI"_s, field), hl7(u"PID"_s, 3, 1)));
        setRows(tree, all);
        save(tree);
        (*m_window)->resize(size);
        open(u"3"_s);
        keep(u"cases-"_s + QLatin1String(QTest::currentDataTag()));

        const auto *form = m_window->page()->findChild<StepPane *>();
        QCOMPARE_GE(form->width(), 440);
        QCOMPARE_GE(form->height(), 220);
        QCOMPARE_GE(m_window->find("casesPane")->width(), 290);
        QCOMPARE_GE(m_window->find("previewPane")->height(), output);
        QCOMPARE_LE(m_window->find("messageTrees")->width(), m_window->page()->width() * 35 / 100);
    }

    void pastedMessagesAreSplit()
    {
        save(channelWith());
        open({});
        session().samples().addText(admission("One") + '\r' + admission("Two"));
        QVERIFY(waitForIdle());
        QCOMPARE(session().sample().content, admission("One"));
        QByteArrayList kept;
        for (const SampleEntry &entry : session().samples().entries())
            kept << entry.sample.content;
        std::ranges::sort(kept);
        QCOMPARE(kept, (QByteArrayList{admission("One"), admission("Two")}));
        QCOMPARE(messagesIn("FHS|^~\\&\r" + admission("One") + admission("Two")).size(), 1);
    }

    void aFilteredMessageIsNotTheAutomaticSample()
    {
        PropertyTree tree = channelWith();
        insertSteps(tree, {sourceMetaDataId, StepPart::Filter}, {0},
                    {scriptStep("Test", "return !/Test/.test(msg);", StepPart::Filter)});
        save(tree);
        receive({admission("Older"), admission("Real"), admission("Test")});
        open({}, {1, StepPart::Transformer});
        QCOMPARE(session().sample().message.messageId, 2);
    }

    void theSummaryNamesWhatIsSent()
    {
        ChannelConfig channel = *authoring::readChannel(channelWith());
        channel.destinations.front().transformer.outbound.name = u"JSON"_s;
        QCOMPARE(dataTypesText(channel, authoring::dataTypes()), u"HL7 v2.x → JSON"_s);
    }

    void theTreeOfX12HasNamesAndValues()
    {
        const QByteArray x12 = "ST*837*1~NM1*85*2*CLINIC~NM1*IL*1*DOE*JO~";
        SampleTree tree = sampleTree(*authoring::serialize({u"EDI/X12"_s, {}}, x12));
        describeFormat(tree, x12,
                       {{.kind = mapping::Format::Kind::Xml, .records = RecordLayout::Segments}});
        QStringList lines;
        for (const ContentNode &node : tree.nodes)
            lines << node.name + u'|' + node.label + u'|' + node.value;
        QVERIFY2(lines.contains(u"NM1|[2] Name|IL 1 DOE JO"), qPrintable(lines.join(u'\n')));
        QVERIFY(lines.contains(u"NM1.04|First name|JO"));
    }
};

MILLRACE_GUI_TEST(tst_CasesPane)

} // namespace tst_cases_pane

#include "tst_cases_pane.moc"
