// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what tst_generated_mappings cannot judge: the readings of a drag, steps from elsewhere,
// errors, and messages of other shapes than its own.
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/inputs.h"
#include "tests/engine/authoring/mapping_fixture.h"
#include "tests/support/test_main.h"

#include <QCryptographicHash>

namespace tst_mapping_table {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::authoring::mapping;

const QString header = u"MSH|^~\\&|A\r"_s;

// Reads a path such as "OBR[0]/OBX[*]/OBX.5".
Path path(const char *text)
{
    Path parts;
    for (const QString &part : QString::fromUtf8(text).split(u'/', Qt::SkipEmptyParts)) {
        const QString index = part.section(u'[', 1);
        parts.push_back({part.section(u'[', 0, 0),
                         index.isEmpty()      ? PathPart::single
                             : index == u"*]" ? PathPart::current
                                              : index.chopped(1).toInt()});
    }
    return parts;
}

Assignment copy(const char *from, const char *to)
{
    return {path(to), {{Source::Kind::Field, path(from)}}};
}

Assignment constant(const QString &text, const char *to)
{
    return {path(to), {{Source::Kind::Constant, {}, text}}};
}

PropertyTree oieStep(const QByteArray &type,
                     std::initializer_list<std::pair<const char *, const char *>> properties)
{
    PropertyTree step{"com.mirth.connect." + type, {{"version", "3.12.0"}}, {}, {}};
    for (const auto &[name, value] : properties)
        step.set(name, value);
    return step;
}

PropertyTree builder(const char *target, const char *mapping)
{
    return oieStep("plugins.messagebuilder.MessageBuilderStep",
                   {{"sequenceNumber", "7"}, {"messageSegment", target}, {"mapping", mapping}});
}

PropertyTree script(const char *text)
{
    return oieStep("plugins.javascriptstep.JavaScriptStep", {{"script", text}});
}

class TestMappingTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void mapsCsvToResults()
    {
        start("DELIMITED", "HL7V2", header + u"PID|1\rOBX|1|NM|||||||||F\r"_s);
        table.inbound.hasHeader = true;
        QVERIFY(!drop(copy("row[0]/mrn", "PID/PID.2")));
        QVERIFY(drop(copy("row[0]/units", "OBX[0]/OBX.6")));
        const auto choices = need(planDrop(table, copy("row[0]/value", "OBX[0]/OBX.5")));
        QCOMPARE(choices.size(), 2u);
        QVERIFY(mustAsk(choices) && choices[0].newLoops.empty());
        table = choices[1].table;
        QVERIFY(!drop(copy("row[1]/test", "OBX[0]/OBX.3"))); // Any row stands for the current one.
        QVERIFY(!drop({path("OBX[0]/OBX.1"), {{Source::Kind::Counter}}}));
        QCOMPARE(run(u"mrn,test,value,units\n7,GLU,5|4,\n7,WBC,6,10^9/L\n\n"_s),
                 header
                     + u"PID|1|7\rOBX|1|NM|GLU||5\\F\\4||||||F\r"
                       "OBX|2|NM|WBC||6|10\\S\\9/L|||||F\r"_s);
        QCOMPARE(run(u"mrn,test,value,units\n"_s), header + u"PID|1\r"_s);
        QVERIFY(run(u"mrn,code,value,units\n7,a,b,c\n"_s).contains(u"no column \"test\""));
        QCOMPARE(steps()[2].find("properties/children")->children[2].value("script"),
                 "var mappedValue = Mapping.inbound.get(inItem1, ['value']);\n"
                 "Mapping.outbound.set(outItem1, ['OBX.5'], mappedValue);");
    }

    void mapsOrdersToABundle()
    {
        start("HL7V2", "JSON", uR"({"entry":[{"type":"Observation","note":""}]})"_s);
        table.rows = {{RemoveEmptyValues()}};
        Assignment value = copy("OBR[1]/OBX[0]/OBX.5", "entry[0]/value");
        value.conversions = {{Conversion::Kind::Number}};
        table = need(planDrop(table, value)).back().table;
        QVERIFY(!drop(copy("OBR[0]/ORC/ORC.2", "entry[0]/order")));
        QVERIFY(drop(copy("OBR[0]/OBX[0]/NTE[0]/NTE.3", "entry[0]/note")));
        const auto choices = need(planDrop(table, copy("PID/PID.3", "entry[0]/id")));
        QCOMPARE(choices.size(), 2u); // For each entry, or an entry of its own.
        table = choices[1].table;
        QCOMPARE(run(header
                     + u"PID|||p\\T\\q\rORC||a\rOBR|1\rNTE|||o\rOBX|||||1.5\r"
                       "ORC||b\rOBR|2\rOBX|||||<2\rNTE|||n\r"_s),
                 uR"({"entry":[{"id":"p&q"},{"type":"Observation","value":1.5,"order":"a"},)"
                 R"({"type":"Observation","note":"n","value":"<2","order":"b"}]})"_s);
        QVERIFY(run(header + u"PID|1\rPID|2\r"_s).contains(u"expect one PID"));
    }

    void followsGroups_data()
    {
        QTest::addColumn<QByteArray>("list");
        QTest::addColumn<QByteArray>("field");
        QTest::addColumn<QString>("segments");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *list, const char *field,
                            const char *segments, const char *expected) {
            QTest::newRow(name) << QByteArray(list) << QByteArray(field)
                                << QString::fromLatin1(segments) << QString::fromLatin1(expected);
        };
        row("the order of a result", "OBX", "OBR/OBR.1", "OBR|a OBX| OBX| OBR|b OBX|", "a a b");
        row("the patient of an order", "OBR", "PID/PID.1", "PID|a OBR| PID|b OBR| OBR|", "a b b");
        row("a Z segment", "OBX", "ZBX/ZBX.1", "OBR| OBX| OBX| ZBX|a OBR| ZBX|b", "- a");
        row("a late group", "IN1", "IN2/IN2.1", "PID| OBX| IN1| IN1| IN2|a", "- a");
        row("notes after a specimen", "OBX", "NTE/NTE.1", "OBR| NTE|a SPM| OBX| OBX| NTE|b", "- b");
        row("specimens before their orders", "OBR", "SPM/SPM.1",
            "PID| SPM|a OBR| OBX| OBR| SPM|b OBR|", "a a b");
        row("an ORC after its OBR", "OBX", "OBR/OBR.1", "SPM| OBR|a ORC| OBX| SPM| OBR|b ORC| OBX|",
            "a b");
        row("an ORC after a specimen", "OBR", "ORC/ORC.1", "SPM| ORC|a OBR| ORC|b OBR|", "a b");
        row("specimens after their orders", "OBR", "SPM/SPM.1", "OBR| SPM|a OBR| OBR| SPM|b",
            "a - b");
        row("a misplaced segment", "OBR", "PID/PID.1", "PID|a PV1| NK1| OBR|", "a");
    }

    void followsGroups()
    {
        QFETCH(QByteArray, list);
        QFETCH(QByteArray, field);
        QFETCH(QString, segments);
        QFETCH(QString, expected);
        start("HL7V2", "DELIMITED", u"-"_s);
        list += "[*]/";
        Assignment assignment = copy(QByteArray(list + field).constData(), "row[*]/column1");
        assignment.conversions = {{.kind = Conversion::Kind::Default, .fallback = u"-"_s}};
        table.rows = {{Loop{path(list.constData()), path("row[*]"), 0}, {{assignment}}}};
        QCOMPARE(run(header + segments.replace(u' ', u'\r')).simplified(), expected);
    }

    void editsInPlace()
    {
        start("HL7V2", "HL7V2");
        table.inbound.structure = hl7StructureOf(emptyHl7Message(u"2.5.1"_s, u"ADT^A04"_s));
        Assignment whole = copy("PID/PID.3", "PID/PID.4");
        whole.copy = Assignment::Copy::Whole;
        QVERIFY(!drop(whole));
        QVERIFY(!drop(constant({}, "PID/PID.3")));
        QVERIFY(!drop(constant({}, "PID/PID.19")));
        QVERIFY(!drop(constant(u"I"_s, "PV1/PV1.2")));
        table = need(planDrop(table, constant(u"F"_s, "OBX[1]/OBX.2"))).back().table;
        QCOMPARE(run(header + u"PID|||a^b&c~\\H\\d\rZPI|z\rOBX|1\rOBX|2\rAL1|1\r"_s),
                 header + u"PID||||a^b&c~\\H\\d\rZPI|z\rPV1||I\rOBX|1|F\rOBX|2|F\rAL1|1\r"_s);
    }

    void asksBeforeOverwritingOrMixing()
    {
        start("DELIMITED", "HL7V2", header);
        Assignment sex = copy("row[0]/column1", "PID/PID.8");
        sex.conversions = {{.kind = Conversion::Kind::Codes, .codes = {{u"N"_s, u"U"_s}}}};
        QVERIFY(!drop(sex));
        auto choices = need(planDrop(table, copy("row[0]/column2", "PID/PID.8")));
        QVERIFY(mustAsk(choices) && choices[0].overwrites && !choices[0].mixesRepetitions);
        sex.sources[0].field = path("row[0]/column2");
        QVERIFY(choices[0].table.rows == std::vector<Row>{{sex}}); // The codes are kept.
        Assignment trimmed = copy("row[0]/column2", "PID/PID.8");
        trimmed.conversions = {{Conversion::Kind::Trim}};
        for (const Assignment &other : {constant({}, "PID/PID.8"), trimmed}) {
            choices = need(planDrop(table, other));
            QVERIFY(choices[0].table.rows == std::vector<Row>{{other}});
            QVERIFY(choices[0].earlierConversions == sex.conversions);
        }
        QVERIFY(need(planDrop(table, constant({}, "PID/PID.8/PID.8.2")))[0].overwrites);

        drop(copy("row[0]/column1", "OBX[0]/OBX.3"));
        QVERIFY(need(planDrop(table, copy("row[1]/column2", "OBX[0]/OBX.5")))[0].mixesRepetitions);
        QVERIFY(!need(planDrop(table, copy("row[1]/column2", "OBX[1]/OBX.5")))[0].mixesRepetitions);

        start("HL7V2", "HL7V2", header);
        table.rows = {{Loop{path("OBX[*]"), path("OBX[*]")}}};
        QVERIFY(need(planDrop(table, copy("NK1[0]/NK1.2", "OBX[0]/OBX.5")))[0].mixesRepetitions);
    }

    void movesRowsIntoAndOutOfLoops()
    {
        start("DELIMITED", "HL7V2", header);
        table.rows = {{copy("row[1]/column1", "OBX[0]/OBX.3")},
                      {Loop{path("row[*]"), path("OBX[*]")},
                       {{copy("row[0]/column2", "OBX[*]/OBX.4")},
                        {Assignment{path("OBX[*]/OBX.1"), {{Source::Kind::Counter}}}}}}};
        QCOMPARE(need(moveRow(table, {0}, {1, 2})), RowPath({0, 2}));
        QVERIFY(*rowAt(table, {0, 2}) == Row{copy("row[*]/column1", "OBX[*]/OBX.3")});
        QCOMPARE(need(moveRow(table, {0, 0}, {0, 3})), RowPath({0, 2}));
        QVERIFY(*rowAt(table, {0, 2}) == Row{copy("row[0]/column2", "OBX[*]/OBX.4")});
        QCOMPARE(need(moveRow(table, {0, 1}, {1})), RowPath({1}));
        QVERIFY(*rowAt(table, {1}) == Row{copy("row[0]/column1", "OBX[0]/OBX.3")});
        const Table before = table;
        QCOMPARE(moveRow(table, {0, 0}, {0}).error().message,
                 u"Cannot set OBX[1]/OBX.1: a counter needs a loop"_s);
        QVERIFY(!moveRow(table, {0}, {0, 1}) && !moveRow(table, {0}, {1, 0}));
        QVERIFY(table == before);
    }

    void passesOnlyLoopsThatChangeNothing()
    {
        start("JSON", "JSON", uR"({"entry":[{},{}]})"_s);
        table.rows = {{Loop{path("a[*]"), path("entry[*]"), 1}, {{copy("a[*]/x", "entry[*]/x")}}},
                      {copy("b", "c")},
                      {copy("a[2]/x", "c")},
                      {copy("b", "entry[0]/x")}};
        QCOMPARE(maxTemplateItems(transformer, path("entry[*]")), 2);
        QVERIFY(passesUnchanged(table, {1}, {0}));
        QVERIFY(!passesUnchanged(table, {2}, {0}) && !passesUnchanged(table, {3}, {0}));
        Table moved = table;
        need(moveRow(moved, {0, 0}, {1}));
        QVERIFY(moved.rows[1] == Row{copy("a[0]/x", "entry[1]/x")});
        QVERIFY(passesUnchanged(moved, {1}, {0}));
        table.rows.push_back({copy("b", "entry[2]/x")});
        QVERIFY(moveRow(table, {0, 0}, {1}).error().message.contains(u"another entry"));
    }

    void keepsScriptsWithTheirLoops()
    {
        start("JSON", "JSON", u"{}"_s);
        const Row scriptRow{.content = Script(), .step = script("f(inItem1);")};
        const Row expression{
            Assignment{path("n"), {{Source::Kind::Expression, {}, u"itemIndex1"_s}}}};
        for (const Row &row : {scriptRow, expression}) {
            table.rows = {
                {Loop{path("a[*]")}, {row, {Loop{path("b[*]")}}}}, {Loop{path("c[*]")}}, row};
            QVERIFY(moveRow(table, {0, 0}, {0}).error().message.contains(u"same loop"));
            QVERIFY(!moveRow(table, {0, 0}, {1, 0}) && !moveRow(table, {0}, {1, 0}));
            QVERIFY(moveRow(table, {2}, {1, 0}).ok());
            QVERIFY(moveRow(table, {0, 0}, {0, 1, 0}).ok() && moveRow(table, {0}, {2}).ok());
        }
    }

    void keepsFixedIndexes_data()
    {
        QTest::addColumn<QByteArray>("code");
        QTest::addColumn<bool>("isShifted");
        const auto row = [](const char *code, bool isShifted) {
            QTest::newRow(code) << QByteArray(code) << isShifted;
        };
        row("tmp['OBX'][2]['OBX.5']", true);
        row("tmp.OBX[1]['OBX.5']", true);
        row("Mapping.outbound.set(tmp, ['OBX', 2, 'OBX.5'], '')", true);
        row("tmp['OBX'][0]['OBX.5']", false);
        row("tmp['NTE'][2]['NTE.3']", false);
        row("msg['OBX'][2]['OBX.5']", false);
    }

    void keepsFixedIndexes()
    {
        QFETCH(QByteArray, code);
        QFETCH(bool, isShifted);
        for (const PropertyTree &step :
             {script(code.constData()), builder(code.constData(), "'x'")}) {
            start("HL7V2", "HL7V2", header + u"OBX|1\rOBX|2\rOBX|3\r"_s);
            steps() = {step};
            const Table before = table = readTable(transformer);
            table.rows.push_back({Loop{path("OBX[*]"), path("OBX[*]"), 1}});
            need(writeTable(transformer, table));
            Table after = readTable(transformer);
            QCOMPARE(checkFixedIndexes(before, after).ok(), !isShifted);
            QCOMPARE(checkFixedIndexes(after, before).ok(), !isShifted);
            after.rows[0].isEnabled = false;
            QVERIFY(checkFixedIndexes(before, after).ok());
        }
    }

    void noticesValuesThatBecomeText()
    {
        const auto becomesText = [this](const char *type, const PropertyTree &step,
                                        Conversion::Kind added = Conversion::Kind::Trim) {
            start(type, type);
            steps() = {step};
            Table edited = table = readTable(transformer);
            std::get<Assignment>(edited.rows[0].content).conversions = {{added}};
            return turnsValueIntoText(table, edited);
        };
        const auto mapper = [](const char *mapping) {
            return oieStep("plugins.mapper.MapperStep", {{"variable", "v"}, {"mapping", mapping}});
        };
        QVERIFY(becomesText("HL7V2", mapper("JSON.parse('{}')")));
        QVERIFY(becomesText("JSON", builder("msg['a']", "5")));
        QVERIFY(becomesText("JSON", builder("msg['a']", "msg['b']")));
        QVERIFY(!turnsValueIntoText(table, table));
        QVERIFY(!becomesText("JSON", builder("msg['a']", "5"), Conversion::Kind::Number));
        QVERIFY(!becomesText("JSON", builder("msg['a']", "'5'")));
        QVERIFY(!becomesText("HL7V2", mapper("msg['PID']['PID.8']")));
        QVERIFY(!becomesText("HL7V2", builder("msg['PID']['PID.8']", "5")));
    }

    void keepsAHeaderUntilThereIsATemplate()
    {
        start("JSON", "DELIMITED");
        table.outbound.hasHeader = true;
        need(writeTable(transformer, table));
        transformer.set("outboundTemplate", "id,name");
        table = readTable(transformer);
        drop(copy("a", "row[0]/name"));
        QCOMPARE(run(uR"({"a":"x"})"_s).simplified(), u"id,name ,x"_s);
    }

    void passesTheNullOfHl7OnlyToHl7()
    {
        const QString input = header + u"PID||||||||\"\"\r"_s;
        start("HL7V2", "JSON", u"{}"_s);
        drop(copy("PID/PID.8", "sex"));
        QCOMPARE(run(input), u"{}"_s);
        start("HL7V2", "HL7V2", header + u"PID|\r"_s);
        drop(copy("PID/PID.8", "PID/PID.8"));
        QVERIFY(run(input).contains(u"|\"\""));
    }

    void keepsTheDigitsOfNumbers()
    {
        start("JSON", "JSON");
        Assignment number = copy("a", "a");
        number.conversions = {{Conversion::Kind::Number}};
        table.rows = {{number}};
        for (const QString &pair :
             {uR"(9007199254740993 "9007199254740993")"_s, u"9007199254740991 9007199254740991"_s,
              uR"(0.12345678901234567891 "0.12345678901234567891")"_s, u"-01.50 -1.5"_s,
              u"100 100"_s, u"0.0 0"_s, u"0.00000012 1.2e-7"_s}) {
            QCOMPARE(run(uR"({"a":"%1"})"_s.arg(pair.section(u' ', 0, 0))),
                     uR"({"a":%1})"_s.arg(pair.section(u' ', 1)));
        }
    }

    void refusesDelimitersThatCannotBeEscaped()
    {
        start("JSON", "EDI/X12", u"NM1*IL*1~"_s);
        drop(copy("a", "NM1/NM1.01/NM1.01.1"));
        QCOMPARE(run(uR"({"a":"x|y"})"_s), u"NM1*x|y*1~"_s);
        QCOMPARE(TransformerRunner::portabilityWarnings(transformer), QStringList());
        for (const QChar mark : u"*~:"_s)
            QVERIFY(run(uR"({"a":"x%1y"})"_s.arg(mark)).contains(u"NM1.01.1 contains a delimiter"));

        start("NCPDP", "NCPDP");
        transformer.set("outboundProperties/deserializationProperties/fieldDelimiter", "!");
        table = readTable(transformer);
        drop(constant(u"x!y"_s, "Patient/PatientLastName"));
        need(writeTable(transformer, table));
        QVERIFY(steps()[0].value("script").endsWith("(msg, ['\\u001e', '\\u001d', '!']);"));
    }

    void keepsStepsFromOie()
    {
        start("HL7V2", "HL7V2", header + u"AL1|\r"_s);
        PropertyTree iterator = oieStep("model.IteratorStep",
                                        {{"sequenceNumber", "9"},
                                         {"properties/target", "msg['AL1']"},
                                         {"properties/indexVariable", "i"},
                                         {"properties/prefixSubstitutions/string", "tmp['AL1']"},
                                         {"properties/children", ""}});
        iterator.find("properties/children")->children = {
            builder("tmp['AL1'][i]['AL1.2']", "msg['AL1'][i]['AL1.1']['AL1.1.1'].toString()"),
            builder("tmp['AL1'][i]['AL1.3']", "i * 2")};
        steps() = {iterator,
                   oieStep("plugins.mapper.MapperStep",
                           {{"sequenceNumber", "3"},
                            {"variable", "id"},
                            {"mapping", "XMLList(msg['PID']['PID.3'][0])['PID.3.1'].toString()"},
                            {"defaultValue", "\"none\""}}),
                   builder("tmp['MSH']['MSH.4']", "$('id')"),
                   builder("tmp['MSH']['MSH.5']", "'a'\n + ''")};
        const PropertyTree original = transformer;
        table = readTable(transformer);
        Assignment mapper = copy("PID/PID.3[0]/PID.3.1", "");
        mapper.variable = u"id"_s;
        mapper.map = u"channelMap"_s;
        mapper.conversions = {{.kind = Conversion::Kind::Default, .fallback = u"none"_s}};
        QVERIFY(table.rows[0] == Row{mapper});
        QVERIFY(std::get<Assignment>(table.rows[1].content).sources[0].kind
                == Source::Kind::Variable);
        QVERIFY(std::holds_alternative<Script>(table.rows[2].content));
        QVERIFY(table.rows[3].content == Row::Content(Loop{path("AL1[*]"), path("AL1[*]")}));
        QVERIFY(table.rows[3].rows[0] == Row{copy("AL1[*]/AL1.1/AL1.1.1", "AL1[*]/AL1.2")});
        need(writeTable(transformer, table));
        QVERIFY(transformer == original);

        std::get<Assignment>(rowAt(table, {3, 0})->content).conversions = {
            {Conversion::Kind::UpperCase}};
        QCOMPARE(run(header + u"AL1|a\rAL1|b\r"_s), u"MSH|^~\\&|A|none|a\rAL1||A|0\rAL1||B|2\r"_s);
        PropertyTree kept = steps()[3];
        kept.set("sequenceNumber", "7");
        QVERIFY(kept == original.child("elements")->children[3]);

        std::get<Loop>(table.rows[3].content).templateItem = 0;
        QVERIFY(checkTable(table).error().message.endsWith(u"index variable i"));
        need(removeRow(table, {3, 1}));
        QCOMPARE(run(header), u"MSH|^~\\&|A|none|a\r"_s);
    }

    void keepsEditedSteps()
    {
        start("JSON", "JSON");
        drop(copy("a", "b"));
        run(u"{}"_s);
        steps()[1].set("script", steps()[1].value("script") + " msg.c = 1;");
        table = readTable(transformer);
        QVERIFY(std::holds_alternative<Script>(table.rows[0].content));
        QCOMPARE(run(uR"({"a":2})"_s), uR"({"a":2,"b":"2","c":1})"_s);

        steps()[0].set("script", steps()[0].value("script") + "\n// A remark.");
        const PropertyTree edited = transformer;
        table = readTable(transformer);
        Assignment flag = copy("a", "d");
        flag.conversions = {{Conversion::Kind::Boolean}};
        table.rows.push_back({flag});
        QVERIFY(writeTable(transformer, table).error().message.contains(u"has been edited"));
        QVERIFY(transformer == edited);
        need(removeRow(table, {0}));
        QCOMPARE(run(uR"({"a":"Y"})"_s), uR"({"a":"Y","b":"Y","c":1,"d":true})"_s);
        table.rows.clear();
        need(writeTable(transformer, table));
        QVERIFY(steps().empty());
    }

    // Users' files have these texts. Do not change them here: keep reading them.
    void readsStepsOfEarlierVersions()
    {
        PropertyTree loop = oieStep(
            "model.IteratorStep",
            {{"properties/target",
              "inItems1 = itemIndex1 > 0 ? inItems1 : Mapping.inbound.all(msg, ['a'])"
              ".filter(function (inItem1) { return ['x', 'y'].indexOf("
              "Mapping.inbound.get(inItem1, ['k'])) < 0; })"},
             {"properties/indexVariable", "itemIndex1"},
             {"properties/children", ""}});
        loop.find("properties/children")->children = {
            script(
                "var inItems1, inItem1 = inItems1[itemIndex1];\n"
                "var outItem1 = Mapping.outbound.add(tmp, ['b'], Mapping.templateItem(['b', 0]));"),
            script("var mappedValue = Mapping.inbound.get(inItem1, ['c', 1]);\n"
                   "mappedValue = Mapping.join(mappedValue, '-', String(itemIndex1 + 1));\n"
                   "mappedValue = Mapping.join(mappedValue, '-', Mapping.text($('v')));\n"
                   "mappedValue = Mapping.join(mappedValue, '-', Mapping.text((1 + 2)));\n"
                   "mappedValue = mappedValue.trim();\n"
                   "mappedValue = mappedValue.toUpperCase();\n"
                   "mappedValue = mappedValue.toLowerCase();\n"
                   "mappedValue = Mapping.date(mappedValue, 'HL7', 'ISO date');\n"
                   "mappedValue = Mapping.code(mappedValue, [\n    ['a', 'b'],\n    ['c', 'd']\n], "
                   "'e');\n"
                   "mappedValue = mappedValue || 'f';\n"
                   "mappedValue = Mapping.number(mappedValue);\n"
                   "Mapping.outbound.set(outItem1, ['d'], mappedValue);"),
            script(
                "Mapping.outbound.paste(outItem1, ['e'], Mapping.inbound.copy(inItem1, ['e']));")};
        // The checksum makes the functions of any version those of the table.
        const QByteArray functions = "var Mapping = {};";
        start("JSON", "JSON", u"{}"_s);
        steps() = {
            script(QByteArray("// Functions for the steps of the mapping table. Checksum: "
                              + QCryptographicHash::hash(functions, QCryptographicHash::Sha256)
                                    .toHex()
                                    .left(8)
                              + '\n' + functions)
                       .constData()),
            loop,
            script("var mappedValue = 'Y';\nmappedValue = Mapping.flag(mappedValue);\n"
                   "channelMap.put('v', mappedValue);")};
        table = readTable(transformer);
        QCOMPARE(table.rows.size(), 2u);
        for (const RowPath &row : {RowPath{0}, {0, 0}, {0, 1}, {1}})
            QVERIFY(rowAt(table, row) && rowAt(table, row)->isGenerated);
    }

    void writesOnlyTheFunctionsInUse()
    {
        start("HL7V2", "JSON", u"{}"_s);
        drop(copy("PID/PID.8", "sex"));
        QCOMPARE(run(header + u"PID||||||||F\r"_s), uR"({"sex":"F"})"_s);
        const QByteArray functions = steps()[0].value("script");
        for (const char *unused :
             {"Mapping.date", "Mapping.xml", "encode(", "paste", "take", "format.all", "//if"})
            QVERIFY2(!functions.contains(unused), unused);
        qInfo("%d lines", int(functions.count('\n')));
    }

    void findsTheGroupsOfSegments()
    {
        const auto paths = [](const QString &structure, const QString &segments) {
            QStringList texts;
            for (const Path &one : hl7SegmentPaths(structure, segments.split(u' ')))
                texts << pathText(one);
            return texts.join(u' ');
        };
        for (const QString &structure :
             {QString(), hl7StructureOf(emptyHl7Message(u"2.5.1"_s, u"ORU^R01"_s))}) {
            QCOMPARE(
                paths(structure, u"MSH PID NTE ORC OBR NTE OBX OBX NTE ORC OBR OBX ZDS"_s),
                u"MSH PID PID/NTE[1] OBR[1]/ORC OBR[1] OBR[1]/NTE[1] OBR[1]/OBX[1] OBR[1]/OBX[2] "
                "OBR[1]/OBX[2]/NTE[1] OBR[2]/ORC OBR[2] OBR[2]/OBX[1] ZDS[1]"_s);
        }
        QCOMPARE(paths({}, u"PID OBX AL1 IN1 IN1 IN2"_s),
                 u"PID OBX[1] AL1[1] IN1[1] IN1[2] IN1[2]/IN2"_s);
        QCOMPARE(paths({}, u"PID ORC RXA ORC RXA OBX"_s),
                 u"PID ORC[1] ORC[1]/RXA ORC[2] ORC[2]/RXA ORC[2]/OBX[1]"_s);
        QCOMPARE(paths({}, u"SPM OBR OBX SPM OBR"_s),
                 u"SPM[1] SPM[1]/OBR[1] SPM[1]/OBR[1]/OBX[1] SPM[2] SPM[2]/OBR[1]"_s);
        QCOMPARE(paths({}, u"PID PV1 PID PV1"_s), u"PID[1] PID[1]/PV1 PID[2] PID[2]/PV1"_s);
        for (const QString &version : hl7Versions()) {
            QVERIFY(hl7MessageTypes(version).contains(u"ADT^A08"));
            for (const QString &type : hl7MessageTypes(version))
                QCOMPARE(hl7TypeOf(emptyHl7Message(version, type)), type + u' ' + version);
        }
    }

    void convertsDates()
    {
        start("JSON", "JSON");
        for (const QString &text :
             {u"HL7 ISO 202603021015-0330 2026-03-02T10:15:00-03:30"_s, u"HL7 ISO 202603 2026-03"_s,
              u"ISO HL7 2026-03-02T10:15:21.5Z 20260302101521.5+0000"_s,
              u"HL7 yyyy-MM-dd 202603021015 2026-03-02"_s, u"M/d/yyyy HL7 3/2/2026 20260302"_s,
              u"M/d/yyyy HL7 13/2/2026 13/2/2026"_s, u"HL7 ISO 20260230 20260230"_s,
              u"HL7 dd.MM.yyyy 2026 2026"_s}) {
            const QStringList parts = text.split(u' ');
            Assignment date = copy("a", "a");
            date.conversions = {{Conversion::Kind::Date, parts[0], parts[1]}};
            table.rows = {{date}};
            QCOMPARE(run(uR"({"a":"%1"})"_s.arg(parts[2])), uR"({"a":"%1"})"_s.arg(parts[3]));
        }
    }

    void refusesRowsThatCannotRun()
    {
        start("HL7V2", "HL7V2");
        const auto error = [this](const Assignment &assignment) {
            const auto choices = planDrop(table, assignment);
            return choices ? QString() : choices.error().message;
        };
        QCOMPARE(error(copy("PID/PV1.2", "PID/PID.2")),
                 u"Cannot set PID/PID.2: PID/PV1.2 is not a field of this data type"_s);
        QVERIFY(error(constant(u"#"_s, "MSH/MSH.1")).contains(u"delimiters"));
        Assignment assignment{path("PID/PID.7"), {{Source::Kind::Expression, {}, u"1 +"_s}}};
        QVERIFY(error(assignment).contains(u"syntax error"));
        assignment.sources[0].text = u"1"_s;
        assignment.conversions = {{Conversion::Kind::Date, u"dd MMM yyyy"_s, u"HL7"_s}};
        QVERIFY(error(assignment).contains(u"date format"));
        QVERIFY(hl7StructureOf("MSH|^~\\&|||||||ORU^X99||P|2.5\r").isEmpty());
    }

    void readsCodeTables()
    {
        const CodeTable expected{{u"a,b"_s, u"1"_s}, {u"c"_s, {}}};
        QVERIFY(need(readCodeTable("a,b\t1\r\n\r\nc\t\r\n")) == expected);
        QVERIFY(need(readCodeTable("\xEF\xBB\xBF\"a,b\", 1\nc,")) == expected);
        QCOMPARE(readCodeTable("a;1\nb").error().message, u"Row 2 does not have two columns"_s);
        QCOMPARE(readCodeTable("a;1\na;2").error().message, u"Row 2 repeats the code a"_s);
        for (const char *text : {"a,1\nb,\"2\nc,3\n", "a,1\nb,\"2\nc,\"3\"\n"}) {
            QCOMPARE(readCodeTable(text).error().message,
                     u"Line 2 has a quote that is not closed"_s);
        }
        QCOMPARE(need(readCodeTable("a,\"1\n\"\"2\"")).front().second, u"1\n\"2"_s);
        QVERIFY(readCodeTable("GLU,2345-7;LN").error().message.startsWith(u"Both commas"));
        for (const char *text : {"GLU,\"2345-7;LN\"", "GLU,2345-7;LN\nNA,2951-2"})
            QCOMPARE(need(readCodeTable(text)).front().second, u"2345-7;LN"_s);
    }

private:
    void start(const char *inbound, const char *outbound, const QString &outboundTemplate = {})
    {
        transformer = newTransformer(inbound, outbound, outboundTemplate);
        table = readTable(transformer);
    }

    std::vector<PropertyTree> &steps() { return transformer.child("elements")->children; }

    // Takes the first reading, and returns whether the user would have been asked.
    bool drop(const Assignment &assignment)
    {
        const auto choices = need(planDrop(table, assignment));
        table = choices.front().table;
        return mustAsk(choices);
    }

    QString run(const QString &input)
    {
        need(writeTable(transformer, table));
        if (readTable(transformer) != table)
            return u"The table is not read back"_s;
        return TransformerRunner().run(transformer, {input}).first();
    }

    PropertyTree transformer;
    Table table;
};

MILLRACE_TEST(TestMappingTable)

} // namespace tst_mapping_table

#include "tst_mapping_table.moc"
