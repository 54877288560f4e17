// SPDX-License-Identifier: GPL-3.0-or-later
// Tests how the filter and transformer editor describes steps and reads samples, without widgets.

#include "engine/base/literals.h"
#include "engine/services/engine.h"
#include "tests/support/test_main.h"
#include "ui/common/document/step_edits.h"
#include "ui/common/document/step_text.h"
#include "ui/editor/steps/field_drag.h"
#include "ui/editor/steps/rule_fields.h"
#include "ui/editor/steps/sample_tree.h"
#include "ui/editor/steps/step_fields.h"

#include <QAbstractItemModelTester>
#include <QMimeData>
#include <QTest>

namespace tst_steps_values {

using namespace millrace;
using namespace millrace::ui;

namespace {

PropertyTree step(StepKind kind, StepPart part,
                  std::initializer_list<std::pair<const char *, const char *>> settings)
{
    PropertyTree tree = newStep(kind, part);
    for (const auto &[path, value] : settings)
        tree.set(path, value);
    return tree;
}

// The node with that path; the root: none.
size_t find(const SampleTree &tree, const char *path)
{
    for (size_t at = 1; at < tree.paths.size(); ++at) {
        if (tree.paths[at] == QLatin1String(path))
            return at;
    }
    return 0;
}

} // namespace

class TestStepsValues : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void describesExpressionsReadably_data()
    {
        QTest::addColumn<QString>("expression");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *expression, const char *expected) {
            QTest::newRow(expression)
                << QString::fromLatin1(expression) << QString::fromLatin1(expected);
        };
        row("msg['PID']['PID.3']['PID.3.1'].toString()", "PID-3.1");
        row("msg[\"PID\"][\"PID.3\"]", "PID-3");
        row("tmp['MSH']['MSH.5']['MSH.5.1']", "MSH-5.1");
        row("msg['OBX'][i]['OBX.5']['OBX.5.1'].toString()", "OBX[i]-5.1");
        row("msg['PID']['PID.3'][1]['PID.3.1'].toString()", "PID-3[1].1");
        row("msg.PID['PID.5']", "PID-5");
        row("msg['order']['id'].toString()", "order.id");
        row("msg['items'][0]['name']", "items[0].name");
        row("'constant'", "'constant'");
        row("$('mrn') + '-' + $('visit')", "$('mrn') + '-' + $('visit')");
        row("msg['PID'].length()", "msg['PID'].length()");
        row("msg", "msg");
        row("", "");
        row("a +\n  b", "a +");
    }
    void describesExpressionsReadably()
    {
        QFETCH(QString, expression);
        QFETCH(QString, expected);
        QCOMPARE(expressionText(expression), expected);
    }

    void titlesAndSummaries()
    {
        ChannelConfig channel;
        ConnectorConfig lab;
        lab.metaDataId = 2;
        lab.name = u"Lab"_s;
        channel.destinations = {lab};
        const auto mapper = step(StepKind::Mapper, StepPart::Transformer,
                                 {{"variable", "mrn"},
                                  {"mapping", "msg['PID']['PID.3']['PID.3.1'].toString()"},
                                  {"scope", "GLOBAL"}});
        QCOMPARE(stepTitle(mapper, channel), u"mrn ← PID-3.1, global map"_s);
        QCOMPARE(stepSummary(mapper, channel), u"mrn ← PID-3.1, global map"_s);
        QCOMPARE(stepTitle(step(StepKind::Mapper, StepPart::Transformer, {{"name", "The MRN"}}),
                           channel),
                 u"The MRN"_s);
        const auto builder = step(
            StepKind::MessageBuilder, StepPart::Transformer,
            {{"messageSegment", "tmp['MSH']['MSH.5']['MSH.5.1']"}, {"mapping", "'LAB'"}});
        QCOMPARE(stepTitle(builder, channel), u"MSH-5.1 ← 'LAB'"_s);
        QCOMPARE(fieldLabel(u"XMLList(msg['PID']['PID.5'][0])['PID.5.1'].toString()"_s),
                 u"PID-5[1].1"_s);
        QCOMPARE(fieldLabel(u"msg['OBX'][9]['OBX.5'][i]"_s), u"OBX[10]-5[i]"_s);
        QCOMPARE(fieldLabel(u"tmp['name'][0]['family']"_s), u"name[0].family"_s);
        QCOMPARE(
            stepTitle(step(StepKind::JavaScript, StepPart::Transformer, {{"script", "\n a;\nb;"}}),
                      channel),
            u"a;"_s);
        QCOMPARE(stepSummary(builder, channel), u"MSH-5.1 ← 'LAB'"_s);
        QCOMPARE(
            stepSummary(step(StepKind::JavaScript, StepPart::Transformer, {{"script", "a;\nb;\n"}}),
                        channel),
            u"JavaScript, 2 lines"_s);
        PropertyTree rule = step(
            StepKind::RuleBuilder, StepPart::Filter,
            {{"field", "msg['PID']['PID.8']['PID.8.1'].toString()"}, {"condition", "EQUALS"}});
        rule.child("values")->children = {{"string", {}, "'F'", {}}, {"string", {}, "'M'", {}}};
        QCOMPARE(stepSummary(rule, channel), uR"(PID-8.1 is "F", "M")"_s);
        rule.set("name", "Accept message if \"msg['PID']['PID.8']\" equals F");
        rule.child("values")->children = {{"string", {}, "F", {}}, {"string", {}, "'a b'", {}}};
        QCOMPARE(stepTitle(rule, channel), uR"(PID-8.1 is =F, "a b")"_s);
        PropertyTree set = step(StepKind::DestinationSetFilter, StepPart::Transformer,
                                {{"field", "msg['ZZZ']"}});
        set.child("metaDataIds")->children = {{"int", {}, "2", {}}, {"int", {}, "9", {}}};
        QCOMPARE(stepSummary(set, channel), u"Remove Lab, 9 if ZZZ exists"_s);
        QCOMPARE(stepSummary(step(StepKind::Iterator, StepPart::Transformer,
                                  {{"properties/target", "msg['OBX']"}}),
                             channel),
                 u"For each OBX"_s);
        QCOMPARE(stepTitle(step(StepKind::ExternalScript, StepPart::Transformer,
                                {{"scriptPath", "/x/lab.js"}}),
                           channel),
                 u"Run lab.js"_s);
        PropertyTree foreign{"com.example.FooStep", {}, {}, {}};
        QCOMPARE(stepSummary(foreign, channel), u"FooStep"_s);
    }

    void problems_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("expected"); // a part of the sentence; empty: none
        const auto row = [](const char *name, StepKind kind, const char *path, const char *value,
                            const char *expected) {
            QTest::newRow(name) << int(kind) << QString::fromLatin1(path)
                                << QString::fromLatin1(value) << QString::fromLatin1(expected);
        };
        row("no variable", StepKind::Mapper, "variable", "", "variable is missing");
        row("a mapping that is none", StepKind::Mapper, "mapping", "msg['PID'",
            "Invalid JavaScript expression");
        row("a mapping that ends in a comment", StepKind::Mapper, "mapping", "msg // all", "");
        row("two values", StepKind::Mapper, "defaultValue", "'a'; 'b'",
            "Invalid JavaScript expression");
        row("an unknown scope", StepKind::Mapper, "scope", "NOWHERE", "NOWHERE");
        row("a script", StepKind::JavaScript, "script", "var a = 1;\nif (a {", "Line 2");
        row("a right script", StepKind::JavaScript, "script", "return;", "");
        row("E4X", StepKind::JavaScript, "script", "tmp.appendChild(<ZNT>{a}</ZNT>);", "");
        row("invalid variable name", StepKind::Iterator, "properties/indexVariable", "2i",
            "Invalid variable name");
        row("no target", StepKind::Iterator, "properties/target", " ", "iterate on");
        row("no file", StepKind::ExternalScript, "scriptPath", "/nowhere/x.js", "/nowhere/x.js");
    }
    void problems()
    {
        QFETCH(int, kind);
        QFETCH(QString, path);
        QFETCH(QString, value);
        QFETCH(QString, expected);
        PropertyTree tree = newStep(StepKind(kind), StepPart::Transformer);
        for (const auto &[whole, text] :
             {std::pair("variable", "v"), std::pair("properties/target", "msg['OBX']")}) {
            if (tree.find(whole))
                tree.set(whole, text);
        }
        tree.set(path.toLatin1(), value.toUtf8());
        const auto problem = stepProblem(tree, StepPart::Transformer);
        QCOMPARE(problem.has_value(), !expected.isEmpty());
        if (problem)
            QVERIFY2(problem->text.contains(expected), qPrintable(problem->text));
        if (expected == QLatin1String("Line 2"))
            QCOMPARE(problem->line, 2);
    }

    // Hidden fields are not required, and an Iterator's children report their own problems.
    void problemsOfOthersDoNotCount()
    {
        PropertyTree rule = step(StepKind::RuleBuilder, StepPart::Filter,
                                 {{"field", "msg"}, {"condition", "EXISTS"}});
        rule.child("values")->children = {{"string", {}, "'", {}}};
        QVERIFY(!stepProblem(rule, StepPart::Filter));
        rule.set("condition", "EQUALS");
        QVERIFY(stepProblem(rule, StepPart::Filter));
        PropertyTree iterator = step(StepKind::Iterator, StepPart::Transformer,
                                     {{"properties/target", "msg['OBX']"}});
        iterator.find("properties/children")->children = {
            step(StepKind::JavaScript, StepPart::Transformer, {{"script", "("}})};
        QVERIFY(!stepProblem(iterator, StepPart::Transformer));
    }

    void aScriptUsesOnlyTheItemThatItNames()
    {
        const auto uses = [](const char *script, const char *field) {
            return leadsThrough(parseScriptPath(QString::fromLatin1(script)),
                                parseScriptPath(QString::fromLatin1(field)));
        };
        QVERIFY(uses("msg.ids[1].value", "msg['ids'][1]['value']"));
        QVERIFY(uses("msg.ids[1].value", "msg['ids']"));
        QVERIFY(uses("msg.ids[i].value", "msg['ids'][0]['value']"));
        QVERIFY(uses("msg['OBX']['OBX.5']", "msg['OBX'][2]['OBX.5']"));
        QVERIFY(!uses("msg.ids[1].value", "msg['ids'][0]['value']"));
        QVERIFY(!uses("msg.ids[1]", "msg['ids'][1]['value']"));
        QVERIFY(!uses("tmp.ids", "msg['ids']"));
    }

    void hl7Samples()
    {
        const SampleTree tree = sampleTree(
            "<HL7Message><MSH><MSH.1>|</MSH.1><MSH.12><MSH.12.1>2.5</MSH.12.1></MSH.12></MSH>"
            "<PID><PID.3><PID.3.1>1</PID.3.1><PID.3.4><PID.3.4.1>A</PID.3.4.1><PID.3.4.2>B</"
            "PID.3.4.2></PID.3.4></PID.3>"
            "<PID.3><PID.3.1>2</PID.3.1></PID.3><PID.7><PID.7.1>1970</PID.7.1></PID.7></PID>"
            "<OBX><OBX.1/></OBX><OBX><OBX.1/></OBX></HL7Message>");
        QVERIFY(tree.isXml);
        const size_t first = find(tree, "['PID']['PID.3'][0]");
        QVERIFY(first);
        QCOMPARE(tree.nodes[first].value, u"1^A&B"_s);
        QVERIFY2(tree.nodes[first].label.contains(u"Patient Identifier List"_s),
                 qPrintable(tree.nodes[first].label));
        QVERIFY(find(tree, "['PID']['PID.3'][0]['PID.3.4']['PID.3.4.2']"));
        // Of one part: one row, which means that part.
        const size_t birth = find(tree, "['PID']['PID.7']['PID.7.1']");
        QVERIFY(birth);
        QCOMPARE(tree.nodes[birth].name, u"PID.7"_s);
        QVERIFY(tree.nodes[birth].children.empty());
        QVERIFY(find(tree, "['PID']['PID.3'][1]['PID.3.1']"));
        QVERIFY(find(tree, "['OBX'][1]"));
        QVERIFY(find(tree, "['OBX'][1]['OBX.1']['OBX.1.1']")); // It is empty in the sample.
        QVERIFY(!find(tree, "['PID']['PID.7'][0]"));
    }

    void xmlSamples()
    {
        const SampleTree tree = sampleTree(
            "<?xml version=\"1.0\"?><order id=\"7\" "
            "xmlns:x=\"urn:x\"><item>a</item><item>b</item><x:note x:lang=\"en\">n</x:note>"
            "<it-s>1</it-s></order>");
        QCOMPARE(tree.nodes[find(tree, "['@id']")].value, u"7"_s);
        QCOMPARE(tree.nodes[find(tree, "['item'][1]")].value, u"b"_s);
        QCOMPARE(tree.nodes[find(tree, ".*::note")].value, u"n"_s);
        QVERIFY(find(tree, ".*::note.@*::lang"));
        QVERIFY(find(tree, "['it-s']"));
        QVERIFY(sampleTree("MSH|^~\\&|").nodes.size() == 1);
        QVERIFY(sampleTree("<a><b>1</b").nodes.size() == 2); // as far as it can be read
    }

    void jsonSamples()
    {
        const SampleTree tree = sampleTree(
            "{\"z\": {\"a'b\": 1}, \"list\": [{\"k\": \"v\"}, 2], \"a\": null}");
        QVERIFY(!tree.isXml);
        QVERIFY(find(tree, "['z']['a\\'b']"));
        QCOMPARE(tree.nodes[find(tree, "['list'][0]['k']")].value, u"v"_s);
        QCOMPARE(tree.nodes[find(tree, "['list'][1]")].name, u"[1]"_s);
        QCOMPARE(tree.nodes[tree.nodes[0].children.front()].name,
                 u"z"_s); // in its own order
        QVERIFY(find(sampleTree("[{\"a\": 1}]"), "[0]['a']"));
    }

    void largeSamplesAreCut()
    {
        QByteArray xml = "<a>";
        for (size_t at = 0; at < maxSampleNodes + 10; ++at)
            xml += "<b/>";
        const SampleTree tree = sampleTree(xml + "</a>");
        QVERIFY(tree.isCut);
        QCOMPARE(tree.nodes.size(), maxSampleNodes);
    }

    void draggedFieldsAreJavaScript()
    {
        SampleTreeModel model;
        const QAbstractItemModelTester tester(
            &model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        const QByteArray xml = "<HL7Message><PID><PID.5><PID.5.1>A</PID.5.1><PID.5.2>B</PID.5.2></"
                               "PID.5></PID><MSH><MSH.9>ADT^A01</MSH.9></MSH></HL7Message>";
        model.setTree(sampleTree(xml), TemplateSide::Inbound);
        const QModelIndex pid = model.index(0, 0);
        const QModelIndex family = model.index(0, 0, model.index(0, 0, pid));
        QCOMPARE(model.data(family, SampleTreeModel::NameRole).toString(), u"PID.5.1"_s);
        std::unique_ptr<QMimeData> data(model.mimeData({family}));
        QCOMPARE(data->text(), u"msg['PID']['PID.5'][0]['PID.5.1'].toString()"_s);
        const QString guarded = draggedField(*data)->expression();
        QCOMPARE(guarded,
                 u"XMLList(XMLList(msg['PID']['PID.5'][0])['PID.5.1'].children()[0]).toString()"_s);
        QCOMPARE(expressionText(guarded), u"PID-5[0].1"_s);
        data.reset(model.mimeData({pid}));
        QCOMPARE(data->text(), u"msg['PID']"_s); // what has parts is no text
        model.setTree(sampleTree(xml), TemplateSide::Outbound);
        data.reset(model.mimeData({model.index(0, 0, model.index(0, 0, model.index(0, 0)))}));
        QCOMPARE(data->text(), u"tmp['PID']['PID.5'][0]['PID.5.1']"_s);
        const auto back = draggedField(*data);
        QVERIFY(back);
        QCOMPARE(back->side, TemplateSide::Outbound);
        QCOMPARE(back->path, data->text());
        model.setTree(sampleTree("{\"a\": 1}"), TemplateSide::Inbound);
        data.reset(model.mimeData({model.index(0, 0)}));
        QCOMPARE(data->text(), u"msg['a']"_s);
        QVERIFY(!draggedField(QMimeData()));
    }

    void draggedFieldsBecomeSteps()
    {
        const FieldDrag field{TemplateSide::Inbound, u"msg['OBX'][0]['OBX.5']['OBX.5.1']"_s, true,
                              true, u"Observation Value"_s};
        const PropertyTree mapper = stepForField(field, StepPart::Transformer, {});
        QCOMPARE(stepKind(mapper.name), StepKind::Mapper);
        QCOMPARE(mapper.string("variable"), u"observationValue"_s);
        QCOMPARE(mapper.string("mapping"),
                 u"XMLList(msg['OBX'][0])['OBX.5']['OBX.5.1'].toString()"_s);
        QCOMPARE(ruleForField(field, {}).string("field"),
                 u"XMLList(msg['OBX'][0])['OBX.5']['OBX.5.1'].toString()"_s);
        FieldDrag outbound = field;
        outbound.side = TemplateSide::Outbound;
        outbound.path.replace(u"msg"_s, u"tmp"_s);
        QCOMPARE(stepForField(outbound, StepPart::Transformer, {}).string("messageSegment"),
                 outbound.path);
        // Into an Iterator: its index, where its prefix is.
        PropertyTree iterator = newStep(StepKind::Iterator, StepPart::Transformer);
        iterator.find("properties/prefixSubstitutions")->children = {
            {"string", {}, "msg", {}}, {"string", {}, "msg['OBX']", {}}};
        QCOMPARE(stepForField(field, StepPart::Transformer, {&iterator}).string("mapping"),
                 u"msg['OBX'][i]['OBX.5']['OBX.5.1'].toString()"_s);
        QCOMPARE(variableName(
                     {TemplateSide::Inbound, u"msg['PID']['PID.5']['PID.5.1']"_s, true, true, {}}),
                 u"pid5_1"_s);
        QCOMPARE(variableName({TemplateSide::Inbound, u"msg['order']['id']"_s, true, true, {}}),
                 u"orderId"_s);
        QCOMPARE(variableName({TemplateSide::Inbound, u"msg['message']"_s, true, false, {}}),
                 u"message2"_s);
    }
};

MILLRACE_GUI_TEST(TestStepsValues)

} // namespace tst_steps_values

#include "tst_steps_values.moc"
