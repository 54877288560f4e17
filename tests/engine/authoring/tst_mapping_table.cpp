// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what tst_generated_mappings cannot judge: the readings of a drag, steps from elsewhere,
// errors, and messages of other shapes than its own.
#include "engine/authoring/document_changes.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/csv_rows.h"
#include "engine/authoring/mapping/drop_planner.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/inputs.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/authoring/mapping/table_problems.h"
#include "engine/datatype/delimited/delimited_batch.h"
#include "tests/engine/authoring/table_fixture.h"
#include "tests/support/test_main.h"

namespace tst_mapping_table {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::test::rows;
using namespace millrace::authoring::mapping;

class TestMappingTable : public QObject, TableFixture
{
    Q_OBJECT

private Q_SLOTS:
    void mapsCsvToResults()
    {
        start("DELIMITED", "HL7V2", header + u"PID|1\rOBX|1|NM|||||||||F\r"_s);
        table.inbound.hasHeader = true;
        QVERIFY(!drop(copy("row[0]/mrn", "PID/PID.2")));
        const auto choices = need(planDrop(table, copy("row[0]/units", "OBX[0]/OBX.6")));
        QVERIFY(choices.size() == 2 && choices[1].kind == DropChoice::Kind::OneItem);
        table = choices[1].table;
        QVERIFY(drop(copy("row[0]/value", "OBX[0]/OBX.5"))); // The loop takes that row in.
        QVERIFY(!drop(copy("row[1]/test", "OBX[0]/OBX.3"))); // Any row stands for the current one.
        QVERIFY(!drop({path("OBX[0]/OBX.1"), {{Source::Kind::Counter}}}));
        QCOMPARE(run(u"mrn,test,value,units\n7,GLU,5|4,\n7,WBC,6,10^9/L\n\n"_s),
                 header
                     + u"PID|1|7\rOBX|1|NM|GLU||5\\F\\4||||||F\r"
                       "OBX|2|NM|WBC||6|10\\S\\9/L|||||F\r"_s);
        QCOMPARE(run(u"mrn,test,value,units\n"_s), header + u"PID|1\r"_s);
        QVERIFY(run(u"mrn,code,value,units\n7,a,b,c\n"_s).contains(u"no column \"test\""));
        QCOMPARE(steps()[2]
                     .find("properties/children")
                     ->children[2]
                     .string("script")
                     .section(u"\n/*"_s, 0, 0)
                     .toUtf8(),
                 "MappingTable.row = 'OBX-5';\n"
                 "var mappedValue = MappingTable.inbound.read(inItem1, ['value']);\n"
                 "MappingTable.outbound.write(outItem1, ['OBX.5'], mappedValue);");
        QVERIFY(run(u"mrn,test,value,units\n7,a,b,c\n8,a,b,c\n"_s)
                    .startsWith(u"PID-2: The rows have different values. Choose"));
    }

    void mapsOrdersToABundle()
    {
        start("HL7V2", "JSON", uR"({"entry":[{"type":"Observation","note":""}]})"_s);
        table.rows = {{RemoveEmptyValues()}};
        Assignment value = copy("OBR[1]/OBX[0]/OBX.5", "entry[0]/value");
        value.conversions = {{Conversion::Kind::Number}};
        QVERIFY(drop(value));
        QVERIFY(!drop(copy("OBR[0]/ORC/ORC.2", "entry[0]/order")));
        QVERIFY(!drop(copy("OBR[0]/OBX[0]/NTE[0]/NTE.3[0]", "entry[0]/note")));
        QVERIFY(!drop(copy("PID/PID.3[0]", "entry[0]/id")));
        QCOMPARE(run(header
                     + u"PID|||p\\T\\q\rORC||a\rOBR|1\rNTE|||o\rOBX|||||1.50\r"
                       "ORC||b\rOBR|2\rOBX|||||2\rNTE|||m~n\rNTE|||o\r"_s),
                 uR"({"entry":[{"type":"Observation","value":1.50,"order":"a","id":"p&q"},)"
                 R"({"type":"Observation","note":"m\nn\no","value":2,"order":"b","id":"p&q"}]})"_s);
        QCOMPARE(run(header + u"OBR|1\rOBX|||||<2\r"_s), u"value: A value is not one number."_s);
        const QString error = run(header + u"PID|1\rPID|2\rOBR|\rOBX|\r"_s);
        QVERIFY2(error.contains(u"id: The steps expect one PID")
                     && error.contains(u"'For each OBR'") && !error.contains(u"Mapping"),
                 qPrintable(error));
    }

    void readsAllThatAPathNames_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QString>("input");
        QTest::addColumn<QByteArray>("source");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("field");
        const auto row = [](const char *type, const QString &input, const char *source,
                            const QString &text, const QString &field) {
            QTest::addRow("%s %s", type, source)
                << QByteArray(type) << input << QByteArray(source) << text << field;
        };
        const QString hl7 = header + u"OBX|||||a^b&c~d\\.br\\e\\S\\\rOBX|||||^f\r"_s;
        row("HL7V2", hl7, "OBX/OBX.5", uR"(a^b&c\nd\ne^\n^f)"_s, uR"(a^b&c~d\.br\e\S\~^f)"_s);
        row("HL7V2", hl7, "OBX/OBX.5/OBX.5.2", uR"(b&c\n\nf)"_s, u"b&c~~f"_s);
        row("HL7V2", hl7, "OBX[0]/OBX.5[0]", u"a^b&c"_s, u"a^b&c"_s);
        row("JSON", uR"({"a":[{"b":[1.50,"c"]},{"b":true}],"d":{}})"_s, "a/b", uR"(1.5\nc\ntrue)"_s,
            u"1.5~c~true"_s);
        row("XML", u"<r><a>1<br/>2 <b>3</b></a><a>4</a></r>"_s, "a", uR"(1 2 3\n4)"_s,
            u"1 2 3~4"_s);
        row("XML", u"<r xmlns:i='u'><a i:type='1' type='x'/><a i:type='2'/><b><c/></b></r>"_s,
            "a/@xsi:type", uR"(1\n2)"_s, u"1~2"_s);
        row("EDI/X12", u"HI*a:b~HI*c~"_s, "HI/HI.01", uR"(a:b\nc)"_s, u"a:b~c"_s);
        row("HL7V2", header + uR"(NTE|\H\a\N\~\E\)"_s, "NTE/NTE.1", uR"(a\n\\)"_s,
            uR"(\H\a\N\~\E\)"_s);
    }

    void readsAllThatAPathNames()
    {
        QFETCH(QByteArray, type);
        QFETCH(QString, input);
        QFETCH(QByteArray, source);
        QFETCH(QString, text);
        QFETCH(QString, field);
        start(type.constData(), "JSON", u"{}"_s);
        table.rows = {{picking(Source::Pick::All, copy(source.constData(), "v"))}};
        QCOMPARE(run(input), uR"({"v":"%1"})"_s.arg(text));
        start(type.constData(), "HL7V2", header);
        table.rows = {{picking(Source::Pick::All, copy(source.constData(), "NTE/NTE.1"))}};
        QCOMPARE(run(input), header + u"NTE|%1\r"_s.arg(field));
    }

    void changesMatchingItemsInPlace()
    {
        start("HL7V2", "HL7V2");
        const auto result = [this](Assignment row, const QString &input) {
            if (row.copy == Assignment::Copy::Text)
                row.conversions = {{Conversion::Kind::UpperCase}};
            table.rows = {{row}};
            return outcome(header + input).mid(header.size());
        };
        const char *id = "PID/PID.3/PID.3.1";
        const auto into = [id](const char *target) {
            return where("PID/PID.3/PID.3.2", u"MR"_s, copy(id, target));
        };
        const QString ids = u"PID|||a^SS~b^MR"_s;
        QCOMPARE(result(into(id), ids + u"~c^MR"_s), u"PID|||a^SS~B^MR~C^MR"_s);
        QCOMPARE(result(into(id), u"PID|||a^SS"_s),
                 u"PID|||a^SS ! PID-3.1: PID-3.1 has no value that meets the condition."_s);
        QCOMPARE(result(into("PID/PID.3"), ids), u"PID|||B"_s);
        QCOMPARE(result(into("PID/PID.3[0]/PID.3.1"), ids), u"PID|||B^SS~b^MR"_s);
        QVERIFY(checkTables(inChannel()).empty());
        QCOMPARE(result(where(id, u"b"_s, copy(id, id)), ids), u"PID|||a^SS~B^MR"_s);

        Assignment joined = into(id);
        joined.sources.push_back({Source::Kind::Field, path(id), {}, Source::Pick::First});
        QCOMPARE(result(joined, u"PID|||1^MR~2^MR"_s), u"PID|||11^MR~21^MR"_s);

        Assignment whole = where("OBR/OBX/OBX.1", u"2"_s, copy("OBR/OBX/OBX.3", "OBR/OBX/OBX.4"));
        whole.copy = Assignment::Copy::Whole;
        QCOMPARE(result(whole, u"OBR|1\rOBX|1||a\rOBR|2\rOBX|2||b^c"_s),
                 u"OBR|1\rOBX|1||a\rOBR|2\rOBX|2||b^c|b^c"_s);
        QCOMPARE(result(whole, u"OBX|2||a\rOBR|1"_s), u"OBX|2||a|a\rOBR|1"_s);
    }

    void readsOtherSourcesBesideTheMatchingItem()
    {
        const auto result = [this](const char *type, const char *field, const char *other,
                                   const QString &input) {
            start(type, type);
            Assignment row = where(field, u"x"_s, copy(field, field));
            row.sources.push_back({Source::Kind::Field, path(other)});
            table.rows = {{row}};
            return outcome(input).remove(header);
        };
        QCOMPARE(
            result("HL7V2", "NK1/NK1.2/NK1.2.1", "NK1/NK1.1", header + u"NK1|1|a\rNK1|2|b~x"_s),
            u"NK1|1|a\rNK1|2|b~x2"_s);
        QCOMPARE(
            result("HL7V2", "OBR/OBX/OBX.1", "OBR/OBR.1", header + u"OBR|1\rOBX|a\rOBR|2\rOBX|x"_s),
            u"OBR|1\rOBX|a\rOBR|2\rOBX|x2"_s);
        QCOMPARE(result("JSON", "a/b/c", "a/n", uR"({"a":[{"n":1},{"n":2,"b":[{"c":"x"}]}]})"_s),
                 uR"({"a":[{"n":1},{"n":2,"b":[{"c":"x2"}]}]})"_s);
        QVERIFY(result("XML", "a/b", "a/n", u"<p><a><n>1</n></a><a><n>2</n><b>x</b></a></p>"_s)
                    .contains(u"<b>x2</b>"));
    }

    void computesWithUnescapedText()
    {
        start("HL7V2", "HL7V2", header);
        Assignment row = copy("PID/PID.5/PID.5.1", "PID/PID.3");
        row.conversions = {
            {.kind = Conversion::Kind::Expression, .expression = u"value.slice(0, 3)"_s}};
        table.rows = {{row}};
        const QString input = header + uR"(PID|||||A\T\BC~DEFG)"_s;
        QCOMPARE(outcome(input), header + uR"(PID|||A\T\B~DEF)"_s);

        table.rows = {{Assignment{
            row.target, {{Source::Kind::Expression, {}, u"msg.PID['PID.5'][0]['PID.5.1']"_s}}}}};
        QVERIFY(run(input).startsWith(u"PID-3: The value has an escape sequence"));
        table.rows.push_back({.content = Script(), .step = script("throw 'x';")});
        QVERIFY(run(input).contains(u"step 2, line 1"));
    }

    void anExpressionCanReadEscapedText()
    {
        start("HL7V2", "HL7V2", header);
        const QString expression =
            u"MappingTable.unescape(msg['PID']['PID.5']['PID.5.1'].toString()).toLowerCase() + '&'"_s;
        table.rows = {{Assignment{copy("PID/PID.5", "PID/PID.3").target,
                                  {{Source::Kind::Expression, {}, expression}}}}};
        QCOMPARE(run(header + uR"(PID|||||Smith\T\Co \H\A\N\\.br\B\E\C)"_s),
                 header + uR"(PID|||smith\T\co \H\a\N\\.br\b\E\c\T\)"_s + u'\r');
    }

    void readsTheHeaderOfABatch()
    {
        start("DELIMITED", "JSON", u"{}"_s);
        table.inbound.hasHeader = true;
        drop(copy("row[0]/last name", "names[0]"));
        QCOMPARE(run(u"\ufeffMRN, \"Last Name\"\r\n1,Doe\r\n"_s), uR"({"names":["Doe"]})"_s);
        QCOMPARE(run(u"Results\n\nmrn,last name\n1,Doe\n"_s), uR"({"names":["Doe"]})"_s);
        QVERIFY(sent(u"mrn,last name,x\n1,Doe\n"_s).startsWith("refused"));
        QVERIFY(sent(u"1,Doe\n"_s).startsWith("refused: The first row was skipped"));

        PropertyTree channel = inChannel();
        need(splitIntoRows(channel, {u"mrn"_s, u"last name"_s, u"größe"_s}));
        PropertyTree &source = *channel.child("sourceConnector");
        const auto split = [&source](const QByteArray &file) {
            MemorySource payload(file);
            const auto splitter =
                need(delimitedBatchFormat(*source.find("transformer/inboundProperties")))
                    .createSplitter({payload});
            QByteArrayList messages;
            while (const std::optional<QByteArray> message = need(splitter->next())) {
                const HeaderVerdict &verdict =
                    static_cast<DelimitedSplitter &>(*splitter).verdict();
                const char *mark = verdict.warning ? "?" : "";
                messages << message->left(1) + (verdict.error.isEmpty() ? mark : "!");
            }
            return messages.join(' ');
        };
        QCOMPARE(split("\n\"MRN\", Last Name ,Größe,\"a\nb\"\r\n1,a,b,c\r\n\r\n2,a,b"), "1 2");
        QCOMPARE(split("mrn,größe,last name\n1,a,b\n2,a,b\n"), "1? 2?");
        QCOMPARE(split("mrn,last name\n1,a\n"), "1?");
        QCOMPARE(split("1,a,b\n2,a,b\n"), "1! 2?");
        QCOMPARE(split("1,MRN,b\n2,a,b\n"), "1! 2?");
        QCOMPARE(split("mrn;last name;größe\n1;a;b\n"), "m! 1!");
        QCOMPARE(split("mrn,last name,größe\r1,a,b\r"), "1");
        QCOMPARE(split("mrn,last name,größe\n"), "");
        QCOMPARE(split("sep=,\nmrn,last name,größe\n1\nlast name,mrn,größe\n2\n"), "1 2?");
        QCOMPARE(split("mrn,last name,größe\n1\n\xEF\xBB\xBFmrn,größe,last name,x\n2\n"), "1 2?");
        QCOMPARE(split("mrn,last name,größe,x\rA1,a,b,c\r"), "A");

        // An older table has only the Column names.
        source.set("transformer/inboundProperties/batchProperties/batchScript", "");
        QCOMPARE(split("1,a,b\n2,a,b\n"), "2");
        QVERIFY(checkTables(channel).at(0).text().contains(u"is not compared"));
        PropertyTree &older = *source.child("transformer");
        need(updateTable(older, source));
        QCOMPARE(split("id,surname,height\n1\n"), "1");
        for (const QString &wrong : {u"id"_s, u"1,a,b"_s, u"last name,mrn,größe"_s})
            QVERIFY(!recordTitles(older, wrong.split(u',')));
        need(recordTitles(older, {u"id"_s, u"surname"_s, u"height"_s}));
        QCOMPARE(split("id,surname,height\n1\n"), "1");
        QCOMPARE(split("id,height,surname\n1\n"), "1?");
        need(recordTitles(older, {u"mrn"_s, u"last name"_s, u"größe"_s}));
        QVERIFY(checkTables(channel).empty());
        QCOMPARE(split("mrn,last name,größe\n1\n"), "1");
        QCOMPARE(split("mrn,größe,last name\n1\n"), "1?");

        older.set("inboundProperties/batchProperties/batchSkipRecords", "3");
        QCOMPARE(split("Export\nmrn,last name,größe\n\n1\n2\n"), "1 2");
        QCOMPARE(split("Export\nmrn,größe,last name\n,cm,\n1\n2\n"), "1? 2?");
        QCOMPARE(split("1\n2\n3\n4\n"), "4?");
        older.set("inboundProperties/batchProperties/splitType", "JavaScript");
        QVERIFY(checkTables(channel).at(0).is("unchecked-header"_code));
    }

    void reportsRulesThatDoNotFollowTitles()
    {
        start("DELIMITED", "JSON", u"{}"_s);
        table.inbound.hasHeader = true;
        drop(copy("row[0]/mrn", "id"));
        need(writeTable(transformer, table));
        PropertyTree channel = inChannel();
        QVERIFY(checkTables(channel).empty());
        channel.set("sourceConnector/filter/elements/rule/field", "msg['row'][1]['column2']");
        QVERIFY(checkTables(channel).at(0).is("filter-by-position"_code));
    }

    void keepsTheCaseOfFormatting()
    {
        const auto convert = [this](Conversion::Kind kind) {
            start("HL7V2", "HL7V2", header + u"NTE|1\r"_s);
            Assignment assignment = copy("NTE/NTE.3", "NTE/NTE.3");
            assignment.conversions = {{kind}};
            table.rows = {{assignment}};
            return run(header + uR"(NTE|1||\H\Hi\N\\.sp2\n)"_s).section(u'|', -1).trimmed();
        };
        QCOMPARE(convert(Conversion::Kind::UpperCase), uR"(\H\HI\N\\.sp2\N)"_s);
        QCOMPARE(convert(Conversion::Kind::LowerCase), uR"(\H\hi\N\\.sp2\n)"_s);
    }

    void offersTheAnswerThatLosesNothingFirst()
    {
        const auto answers = [this](const Assignment &dropped, const DropContext &context = {}) {
            QStringList texts;
            for (const DropChoice &choice : need(planDrop(table, dropped, context))) {
                QStringList parts;
                for (const Loop &loop : choice.newLoops)
                    parts << rowText(loop, table).section(u'\n', 0, 0);
                parts << rowText(rowAt(choice.table, choice.row)->content, table);
                texts << parts.join(u", "_s);
            }
            return texts.join(u" | "_s);
        };
        start("HL7V2", "JSON", u"{}"_s);
        QCOMPARE(answers(copy("OBR[0]/OBX[0]/OBX.3/OBX.3.1", "entry[0]/code/coding[0]/code")),
                 u"For each OBR, One entry for each OBX, code.coding[0].code ← OBX-3.1 | "
                 "entry[0].code.coding[0].code ← OBR[1]/OBX[1]-3.1"_s);
        drop(copy("OBR[0]/OBX[0]/OBX.3/OBX.3.1", "entry[0]/code"));
        QCOMPARE(answers(copy("OBR[0]/OBX[0]/OBX.5[0]", "entry[0]/value"), {{1, 2}}),
                 u"value ← OBX-5"_s);
        QCOMPARE(answers(copy("OBR[0]/OBX[0]/NTE[0]/NTE.3[0]", "entry[0]/note[0]/text")),
                 u"One note for each OBX/NTE, text ← OBX/NTE-3 | note[0].text ← OBX/NTE[1]-3"_s);
        QCOMPARE(answers(copy("PID/PID.3[0]/PID.3.1", "id"), {{1}}), u"id ← PID-3.1"_s);
        drop(copy("PID/PID.5[0]/PID.5.2", "name[0]/given[0]"));
        QCOMPARE(answers(copy("PID/PID.5[0]/PID.5.3", "name[0]/given[0]")),
                 u"given[1] ← PID-5.3 | given[0] ← PID-5.3"_s);
        start("HL7V2", "HL7V2", header);
        QCOMPARE(answers(copy("PID/PID.3[0]/PID.3.1", "PID/PID.4[0]/PID.4.1")),
                 u"PID-4.1 ← PID-3.1"_s);
        start("HL7V2", "HL7V2");
        QCOMPARE(answers(copy("OBR[0]/OBR.7", "OBR[0]/OBX[0]/OBX.14")),
                 u"every OBX-14 ← OBR-7 | OBR[1]/OBX[1]-14 ← OBR[1]-7"_s);
        QCOMPARE(answers(copy("NK1[0]/NK1.2", "GT1[0]/GT1.3")),
                 u"GT1[1]-3 ← NK1-2 | every GT1-3 ← NK1-2"_s);
    }

    void warnsOfValuesThatALoopLeavesOut()
    {
        start("HL7V2", "DELIMITED", u"-"_s);
        QVERIFY(!drop(copy("PID/PID.5[0]", "row[0]/column1")));
        QVERIFY(drop(copy("OBR[0]/OBX[0]/OBX.1", "row[0]/column2")));
        QCOMPARE(run(header + u"PID|||||Doe\rOBR|\rOBX|a\rOBR|\rOBR|\rOBX|b\r"_s),
                 u"Doe,a\nDoe,b\n"_s);
        const QString leftOut =
            u": A value is not in the output, because its loop had no item for it."_s;
        QCOMPARE(run(header + u"PID|||||Doe\rOBR|\r"_s), u"column1"_s + leftOut);
        QCOMPARE(sent(header + u"OBX|a\rOBR|\rOBX|b\r"_s),
                 "refused: column2: A value is not in the output, because its segment is in no OBR "
                 "group.");

        start("JSON", "HL7V2", header);
        QVERIFY(!drop(copy("last", "PID/PID.5[0]/PID.5.1")));
        QVERIFY(!drop(copy("given[0]", "PID/PID.5[0]/PID.5.2")));
        QCOMPARE(run(uR"({"last":"Doe","given":[]})"_s), header + u"PID|||||Doe\r"_s);
    }

    void warnsOfMergedRecords()
    {
        start("JSON", "JSON", u"{}"_s);
        drop(copy("patient/id", "id"));
        for (const QString &input : {uR"([{"patient":{"id":1}},{"patient":{"id":2}}])"_s,
                                     uR"({"n":2,"patient":[{"id":1},{"id":2}]})"_s})
            QVERIFY(run(input).endsWith(u"has 2 values, and they differ."));
        start("XML", "JSON", u"{}"_s);
        drop(copy("patient/@id", "id"));
        QVERIFY(run(u"<a><patient id='1'/><patient id='2'/></a>"_s).endsWith(u"they differ."));
        start("DELIMITED", "JSON", u"{}"_s);
        table.inbound.hasHeader = true;
        drop(copy("row[0]/b", "b"));
        QCOMPARE(run(u"a,b\n1,2,\n"_s), uR"({"b":"2"})"_s);
        QVERIFY(run(u"a,b\n1,high, repeat\n"_s).contains(u"more columns than the header"));
    }

    void makesAMessageOfEachRow()
    {
        start("DELIMITED", "HL7V2", header);
        table.inbound.hasHeader = true;
        const auto choices = need(
            planDrop(table, copy("row[0]/last name", "PID/PID.3[0]"), {{0}, true}));
        QVERIFY(choices.size() == 2 && choices[0].kind == DropChoice::Kind::MessageForEachRow);
        need(writeTable(transformer, choices[0].table));
        QCOMPARE(transformer.value("inboundProperties/batchProperties/batchSkipRecords"), "1");

        // Process Batch alone leaves the steps without their header.
        PropertyTree channel = inChannel();
        channel.set("sourceConnector/properties/sourceConnectorProperties/processBatch", "true");
        QVERIFY(checkTables(channel).at(0).is("unknown-table-column"_code));
        QVERIFY(checkTables(channel).at(0).text().contains(u"\"One message for each row\""));
        QVERIFY(
            TransformerRunner().run(transformer, {u"7,Doe\n"_s}).first().contains(u"no column"));

        need(splitIntoRows(channel, {u"mrn"_s, u"last name"_s, u"2nd"_s}));
        QVERIFY(checkTables(channel).empty());
        transformer = *channel.find("sourceConnector/transformer");
        const Table split = readTable(transformer, Arrival::Split);
        QCOMPARE(split.inbound.columnNames, u"mrn last_name _2nd"_s.split(u' '));
        QCOMPARE(TransformerRunner().run(transformer, {u"7,Doe\n"_s, u"7,\n"_s, u",\n"_s}),
                 (QStringList{header + u"PID|||Doe\r"_s, header,
                              u"PID-3: The message has only blank rows."_s}));
        QVERIFY(TransformerRunner()
                    .run(transformer, {u"7\n"_s})
                    .at(0)
                    .contains(u"one column instead of 3"_s));
        Table misspelled = split;
        misspelled.rows = {{copy("row/lastname", "PID/PID.3")}};
        need(writeTable(transformer, misspelled));
        QVERIFY(TransformerRunner()
                    .run(transformer, {u"7\n"_s})
                    .first()
                    .contains(u"lack \"lastname\""));
    }

    void writesConstantsAndCopiesInPlaceWithoutFunctions()
    {
        start("HL7V2", "HL7V2");
        Assignment whole = copy("PID/PID.3", "PID/PID.4");
        whole.copy = Assignment::Copy::Whole;
        table.rows = {{constant(u"EHR"_s, "MSH/MSH.5/MSH.5.1")},
                      {whole},
                      {constant({}, "PID/PID.1")},
                      {constant(u"I"_s, "PV1/PV1.2")},
                      {copy("PID/PID.3/PID.3.2", "PV1/PV1.7/PV1.7.2")}};
        QCOMPARE(
            run(header + u"PID|1||a^ b &c~d^e\rOBX|1\r"_s),
            u"MSH|^~\\&|A||EHR\rPID|||a^ b &c~d^e|a^ b &c~d^e\rPV1||I|||||^ b &c~^e\rOBX|1\r"_s);
        QCOMPARE(steps().size(), table.rows.size());
        QVERIFY(run(header + u"PID|1\rPID|2\r"_s).contains(u"expects one PID"));

        // OIE would write PV1-3 after the PV1-7 that the row before has created.
        table.rows.push_back({constant(u"W"_s, "PV1/PV1.3")});
        QVERIFY(run(header + u"PID|||a^b\r"_s).endsWith(u"PV1||I|W||||^b\r"));
        QVERIFY(isHelperStep(steps().front()));
        need(moveRow(table, {5}, {4}));
        QVERIFY(run(header + u"PID|||a^b\r"_s).endsWith(u"PV1||I|W||||^b\r"));
        QVERIFY(!isHelperStep(steps().front()));
        table.rows.push_back(
            {.content = Script(), .step = script("msg['PV1']['PV1.1']['PV1.1.1'] = 1;")});
        QVERIFY(run(header + u"PID|\r"_s).endsWith(u"PV1|1|I|W\r"));
        QVERIFY(isHelperStep(steps().front()));
    }

    void copiesWholeSegments()
    {
        start("HL7V2", "HL7V2", header + u"OBX|x|y|z|z\r"_s);
        Assignment whole = copy("OBX[0]", "OBX[0]");
        whole.copy = Assignment::Copy::Whole;
        QVERIFY(drop(whole));
        const QString results = header + u"OBX|1||a^b~c\rOBX|2\r"_s;
        QCOMPARE(run(results), results);
        whole.target = whole.sources[0].field = path("MSH");
        QVERIFY(planDrop(table, whole).error().message.contains(u"delimiters"));

        start("JSON", "JSON", u"{}"_s);
        table.rows = {{Assignment{
            path("x"), {{Source::Kind::Field, {{{}, 1}}}}, {}, {}, Assignment::Copy::Whole}}};
        QCOMPARE(run(uR"([{"a":1},{"a":2}])"_s), uR"({"x":{"a":2}})"_s);
    }

    void repeatsAttributesWithPrefixes()
    {
        start("JSON", "XML", u"<r xmlns:xsi=\"u\"><v xsi:type=\"\"/></r>"_s);
        QVERIFY(drop(copy("a[0]/t", "v[0]/@xsi:type")));
        QVERIFY(!drop(copy("a[0]/t", "v[0]/@xsi:nil")));
        QCOMPARE(
            run(uR"({"a":[{"t":"PQ"},{"t":"ST"}]})"_s),
            uR"(<r xmlns:xsi="u"><v xsi:nil="PQ" xsi:type="PQ"/><v xsi:nil="ST" xsi:type="ST"/></r>)"_s);
    }

    void scriptsInALoopNameItsItems_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("list");
        QTest::addColumn<QByteArray>("field");
        QTest::addColumn<QString>("message");
        const auto row = [](const char *type, const char *list, const char *field,
                            const QString &message) {
            QTest::newRow(type) << QByteArray(type) << QByteArray(list) << QByteArray(field)
                                << message;
        };
        row("HL7V2", "OBX", "OBX.1", header + u"OBX|%1\rOBX|%2\r"_s);
        row("XML", "a", "b", u"<r><a><b>%1</b></a><a><b>%2</b></a></r>"_s);
        row("JSON", "a", "b", uR"({"a":[{"b":"%1"},{"b":"%2"}]})"_s);
        row("DELIMITED", "row", "column1", u"%1\n%2\n"_s);
    }

    void scriptsInALoopNameItsItems()
    {
        QFETCH(QByteArray, type);
        QFETCH(QByteArray, list);
        QFETCH(QByteArray, field);
        QFETCH(QString, message);
        start(type.constData(), type.constData());
        table.rows = {{Loop{path(QByteArray(list + "[*]").constData())}}};
        const Path dragged = path(QByteArray(list + "[0]/" + field).constData());
        const QString code = u"%1 = String(%2) + '!';"_s.arg(
            need(fieldExpression(table, {0}, dragged, FieldUse::OutboundElement)),
            need(fieldExpression(table, {0}, dragged, FieldUse::InboundText)));
        table.rows[0].rows = {{.content = Script(), .step = script(code.toUtf8().constData())}};
        QCOMPARE(run(message.arg(u"x"_s, u"y"_s)), message.arg(u"x!"_s, u"y!"_s));
    }

    void rowsFollowTheItemsOfTheTemplate()
    {
        const auto follow = [this](const char *segments) {
            start("HL7V2", "HL7V2", header + u"OBX|a\rOBX|b\rOBX|c\r"_s);
            table.rows = {{constant(u"x"_s, "OBX[0]/OBX.2")},
                          {constant(u"y"_s, "OBX[1]/OBX.2")},
                          {Loop{path("OBX[*]"), path("OBX[*]"), 2}}};
            for (Row &row : table.rows)
                row.isGenerated = true;
            const TemplateItems before(transformer);
            transformer.set("outboundTemplate",
                            QByteArray(header.toLatin1() + segments).replace(' ', '\r'));
            followTemplateItems(table.rows, before, TemplateItems(transformer));
            table = withNumbering(table, Numbering::Steps);
            return run(header + u"OBX|\rOBX|\r"_s).mid(header.size()).simplified();
        };
        QCOMPARE(follow("OBX|c OBX|b OBX|a"), u"OBX|b|y OBX|a|x OBX|c OBX|c"_s);
        QCOMPARE(follow("OBX|b OBX|c"), u"OBX|b|y OBX||x OBX|c OBX|c"_s);
        QCOMPARE(follow("OBX|new OBX|a1 OBX|b OBX|c"), u"OBX|new OBX|a1|x OBX|b|y OBX|c OBX|c"_s);
    }

    void revisionsShowRows()
    {
        start("HL7V2", "JSON", u"{}"_s);
        drop(copy("PID/PID.8", "name[0]/sex"));
        need(writeTable(transformer, table));
        const PropertyTree before = inChannel();
        table = readTable(transformer);
        table.rows[0].content = copy("PID/PID.9", "name[0]/sex");
        need(writeTable(transformer, table));
        const auto changes = authoring::compareDocuments(before, inChannel());
        QCOMPARE(changes.size(), 1u);
        QVERIFY(changes[0].title.contains(u"Set name[0].sex"));
        QCOMPARE(changes[0].lines,
                 (QStringList{u"- name[0].sex ← PID-8"_s, u"+ name[0].sex ← PID-9"_s}));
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
                 header + u"PID||||a^b&c~\\H\\d\rPV1||I\rZPI|z\rOBX|1|F\rOBX|2|F\rAL1|1\r"_s);
    }

    void readsTheGroupOfEverySegment_data()
    {
        QTest::addColumn<QByteArray>("source");
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("output");
        const auto row = [](const char *name, const char *source, const char *target,
                            const char *input, const char *output) {
            QTest::newRow(name) << QByteArray(source) << QByteArray(target)
                                << QString::fromUtf8(input) << QString::fromUtf8(output);
        };
        row("a note's own result", "OBX/OBX.1", "NTE/NTE.1", "SPM|s OBR|o OBX|a NTE| OBX|b NTE|",
            "SPM|s OBR|o OBX|a NTE|a OBX|b NTE|b");
        row("a result's own notes", "NTE/NTE.1", "OBX/OBX.1", "OBR|o NTE|x OBX|a NTE|y OBX|b",
            "OBR|o NTE|x OBX|y NTE|y OBX|b ! every OBX-1: A segment has no NTE in its group, and "
            "was not changed.");
        row("a specimen before its orders", "SPM/SPM.1", "OBX/OBX.1",
            "SPM|s OBR|o OBX|a SPM|t OBR|p OBX|b", "SPM|s OBR|o OBX|s SPM|t OBR|p OBX|t");
        row("the patient's Z segment", "ZPI/ZPI.1", "OBX/OBX.1",
            "PID|1 ZPI|y OBX|a PID|2 ZPI|z OBX|b", "PID|1 ZPI|y OBX|y PID|2 ZPI|z OBX|z");
        row("another result's Z segment", "ZOB/ZOB.1", "OBX/OBX.1", "OBX|a ZOB|z OBX|b",
            "OBX|z ZOB|z OBX|b ! every OBX-1: A segment has no ZOB in its group, and was not "
            "changed.");
        row("a resource of several patients", "PID/PID.1", "AIS/AIS.1", "PID|1 PID|2 RGS|1 AIS|a",
            "PID|1 PID|2 RGS|1 AIS|a ! every AIS-1: A segment has no PID in its group, and was not "
            "changed.");
        row("a pharmacy order", "RXE/RXE.1", "RXR/RXR.1",
            "ORC|1 RXE|e RXR|a RXR|b ORC|2 RXE|f RXR|c",
            "ORC|1 RXE|e RXR|e RXR|e ORC|2 RXE|f RXR|f");
    }

    void readsTheGroupOfEverySegment()
    {
        QFETCH(QByteArray, source);
        QFETCH(QByteArray, target);
        QFETCH(QString, input);
        QFETCH(QString, output);
        start("HL7V2", "HL7V2");
        for (const Assignment::Copy kind : {Assignment::Copy::Text, Assignment::Copy::Whole}) {
            Assignment row = copy(source.constData(), target.constData());
            row.copy = kind;
            table.rows = {{forEverySegment(row, table)}};
            QCOMPARE(outcome(header + input.replace(u' ', u'\r'))
                         .mid(header.size())
                         .replace(u'\r', u' '),
                     output);
        }
    }

    void movesARowForEverySegment()
    {
        start("HL7V2", "HL7V2");
        const Row every{forEverySegment(copy("OBR/OBR.1", "OBX/OBX.1"), table)};
        table.rows = {every, {Loop{path("OBX[*]")}}, {Loop{path("NK1[*]")}}};
        QVERIFY(!moveRow(table, {0}, {2, 0}));
        const RowPath inside = need(moveRow(table, {0}, {1, 0}));
        QCOMPARE(outcome(header + u"OBR|o\rOBX|a\rOBR|p\rOBX|b"_s),
                 header + u"OBR|o\rOBX|o\rOBR|p\rOBX|p"_s);
        need(moveRow(table, inside, {0}));
        QVERIFY(table.rows.front() == every);
    }

    void keepsTheItemsOfX12Apart()
    {
        start("EDI/X12", "JSON", u"{}"_s);
        const auto read = [this](const char *item, const char *source, const char *input) {
            table = readFormats(transformer, Arrival::Whole);
            table = need(planLoop(table, path(item), path("a[0]"))).front().table;
            drop(copy(source, "a[0]/v"));
            return outcome(QString::fromUtf8(input)).section(u" ! "_s, 0, 0).remove(u'"');
        };
        QCOMPARE(read("N1", "N3/N3.01/N3.01.1", "ST*835~N1*PR~N3*a~N1*PE~CLP*1~N3*b~SE*1~"),
                 u"{a:[{v:a},null]}"_s);
        QCOMPARE(read("N4", "NM1/NM1.01/NM1.01.1", "ST*837~HL*1~NM1*IL~N4*a~NM1*PR~N4*b~SE*1~"),
                 u"{a:[{v:IL},{v:PR}]}"_s);
        QCOMPARE(read("CLM", "NM1/NM1.01/NM1.01.1", "ST*837~NM1*41~HL*1~NM1*IL~CLM*1~SE*1~"),
                 u"{a:[{v:IL}]}"_s);
        QCOMPARE(read("HD", "NM1/NM1.01/NM1.01.1", "ST*834~INS*Y~NM1*a~HD*1~INS*N~HD*2~SE*1~"),
                 u"{a:[{v:a},null]}"_s);

        read("CLP", "CLP/CLP.01/CLP.01.1", "ST*835~");
        QVERIFY(drop(copy("SVC[2]/SVC.01/SVC.01.1", "a[0]/lines[0]")));
        QCOMPARE(run(u"ST*835~CLP*1~SVC*a~SVC*b~CLP*2~CLP*3~SVC*c~SE*1~"_s).remove(u'"'),
                 u"{a:[{v:1,lines:[a,b]},{v:2},{v:3,lines:[c]}]}"_s);
    }

    void joinsNoConstantToAnEmptyField()
    {
        start("HL7V2", "HL7V2");
        Assignment row = constant(u"GH"_s, "MRG[0]/MRG.1/MRG.1.1");
        row.sources.push_back({Source::Kind::Field, row.target});
        table.rows = {{row}};
        QCOMPARE(outcome(header + u"PID|1"_s), header + u"PID|1"_s);
        QCOMPARE(outcome(header + u"MRG|1^a~^b~\"\"~2"_s), header + u"MRG|GH1^a~^b~\"\"~GH2"_s);

        row = copy("PID/PID.1", "PID/PID.4");
        row.sources.push_back({Source::Kind::Field, path("PID/PID.2")});
        row.separator = u"-"_s;
        table.rows = {{row}};
        QCOMPARE(outcome(header + u"PID|\"\"|b"_s), header + u"PID|\"\"|b||b"_s);
        QCOMPARE(outcome(header + u"PID|\"\"|\"\""_s), header + u"PID|\"\"|\"\"||\"\""_s);
    }

    void asksBeforeOverwritingOrMixing()
    {
        start("DELIMITED", "HL7V2", header);
        Assignment sex = copy("row[0]/column1", "PID/PID.8");
        sex.conversions = {{.kind = Conversion::Kind::Codes, .codes = {{u"N"_s, u"U"_s}}}};
        QVERIFY(!drop(sex));
        auto choices = need(planDrop(table, copy("row[0]/column2", "PID/PID.8")));
        QVERIFY(mustAsk(choices) && choices[0].overwrites && !choices[0].mixesRepetitions);
        sex.sources[0].field = path("row/column2");
        QVERIFY(choices[0].table.rows == std::vector<Row>{{sex}}); // The codes are kept.
        Assignment trimmed = copy("row[0]/column2", "PID/PID.8");
        trimmed.conversions = {{Conversion::Kind::Trim}};
        trimmed.sources = sex.sources;
        for (const Assignment &other : {constant({}, "PID/PID.8"), trimmed}) {
            choices = need(planDrop(table, other));
            QVERIFY(choices[0].table.rows == std::vector<Row>{{other}});
            QVERIFY(choices[0].earlierConversions == sex.conversions);
        }
        QVERIFY(need(planDrop(table, constant({}, "PID/PID.8/PID.8.2")))[0].overwrites);

        table.rows = {{copy("row[0]/column1", "OBX[0]/OBX.3")}};
        QVERIFY(need(planDrop(table, copy("row[1]/column2", "OBX[0]/OBX.5")))[1].mixesRepetitions);
        QVERIFY(!need(planDrop(table, copy("row[1]/column2", "OBX[1]/OBX.5")))[1].mixesRepetitions);

        start("HL7V2", "HL7V2", header);
        table.rows = {{Loop{path("OBX[*]"), path("OBX[*]")}}};
        QVERIFY(need(planDrop(table, copy("NK1[1]/NK1.2", "OBX[0]/OBX.5")))[0].mixesRepetitions);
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
        QVERIFY(*rowAt(table, {1}) == Row{copy("row/column1", "OBX[0]/OBX.3")});
        const Table before = table;
        QCOMPARE(moveRow(table, {0, 0}, {0}).error().message,
                 u"Cannot set OBX-1: a counter needs a loop"_s);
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
        QCOMPARE(TemplateItems(transformer).of(path("entry[*]")).size(), 2);
        QVERIFY(passesUnchanged(table, {1}, {0}));
        QVERIFY(!passesUnchanged(table, {2}, {0}) && !passesUnchanged(table, {3}, {0}));
        Table moved = table;
        need(moveRow(moved, {0, 0}, {1}));
        QVERIFY(moved.rows[1] == Row{copy("a/x", "entry[1]/x")});
        QVERIFY(passesUnchanged(moved, {1}, {0}));
        QVERIFY(checkItems(table, moved, TemplateItems(transformer)).ok());
        // With a later item in the template or in a row, the index would lead to that one.
        Table filled = moved;
        filled.rows.push_back({copy("b", "entry[2]/x")});
        QVERIFY(!checkItems(table, filled, TemplateItems(transformer)));
        transformer.set("outboundTemplate", "{\"entry\":[{},{},{}]}");
        QCOMPARE(checkItems(table, moved, TemplateItems(transformer)).error().message,
                 u"Outside the loop, entry[1].x would fill another item of the template"_s);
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
        row("MappingTable.outbound.set(tmp, ['OBX', 2, 'OBX.5'], '')", true);
        row("tmp['OBX'][0]['OBX.5']", false);
        row("tmp['OBX'][last]['OBX.5']", true);
        row("tmp['NTE'][1]['NTE.3']", true); // The first leaves with the loop's item.
        row("tmp['AL1'][2]['AL1.3']", false);
        row("msg['OBX'][2]['OBX.5']", false);
    }

    void keepsFixedIndexes()
    {
        QFETCH(QByteArray, code);
        QFETCH(bool, isShifted);
        for (const PropertyTree &step :
             {script(code.constData()), builder(code.constData(), "'x'")}) {
            start("HL7V2", "HL7V2", header + u"OBX|1\rOBX|2\rNTE|a\rOBX|3\rNTE|b\r"_s);
            steps() = {step};
            const Table before = table = readTable(transformer);
            table.rows.push_back({Loop{path("OBX[*]"), path("OBX[*]"), 1}});
            need(writeTable(transformer, table));
            Table after = readTable(transformer);
            const TemplateItems items(transformer);
            QCOMPARE(checkItems(before, after, items).ok(), !isShifted);
            QCOMPARE(checkItems(after, before, items).ok(), !isShifted);
            after.rows[0].isEnabled = false;
            QVERIFY(checkItems(before, after, items).ok());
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
             {u"9007199254740993 9007199254740993"_s, u"9007199254740991 9007199254740991"_s,
              u"0.12345678901234567891 0.12345678901234567891"_s, u"-01.50 -1.50"_s, u"100 100"_s,
              u"0.0 0.0"_s, u"+.00000012 0.00000012"_s, u"5. 5"_s}) {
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

        start("EDI/X12", "EDI/X12", u"NM1*IL~"_s);
        transformer.set("inboundProperties/serializationProperties/elementDelimiter", "|");
        Assignment whole = copy("NM1/NM1.01", "NM1/NM1.01");
        whole.copy = Assignment::Copy::Whole;
        drop(whole);
        QVERIFY(run(u"NM1|a*b~"_s).contains(u"contains a delimiter"));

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

    void readsRowsThatOtherEditorsHaveSaved()
    {
        start("HL7V2", "JSON", u"{}"_s);
        Assignment name = constant(u"a b */"_s, "entry[*]/name");
        name.conversions = {{.kind = Conversion::Kind::Expression,
                             .expression = u"// It's upper case.\nreturn value.toUpperCase();"_s}};
        table.rows = {{Loop{path("OBX[*]"), path("entry[*]")}, {{name}}}};
        QCOMPARE(run(header + u"OBX|"_s), uR"({"entry":[{"name":"A B */"}]})"_s);

        const auto rowAfter = [this](const QByteArray &before, const QByteArray &after) {
            PropertyTree changed = transformer;
            PropertyTree &step =
                changed.child("elements")->children[1].find("properties/children")->children[1];
            step.set("script", step.value("script").replace(before, after));
            step.set("name", "Mine");
            return readTable(changed).rows.at(0).rows.at(0).content;
        };
        QVERIFY(rowAfter("\n", " \r\n\t") == Row::Content(name));
        QVERIFY(rowAfter("(mappedValue", "( /* mine */ mappedValue") == Row::Content(name));
        for (const char *edit : {"'ab */'", "'a b */' + 1"})
            QVERIFY(rowAfter("'a b */'", edit) == Row::Content(Script()));
        QVERIFY(rowAfter("\"a b ", "\"c ") == Row::Content(Script()));
        QVERIFY(rowAfter("\"set\":{", "\"set\":{\"later\":1,") == Row::Content(Script()));

        // A replacement in the file changes the code and the data alike.
        name.sources.front().text = u"c */"_s;
        QVERIFY(rowAfter("a b ", "c ") == Row::Content(name));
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

    void warnsOfAHeaderThatIsAppended()
    {
        start("HL7V2", "DELIMITED", u"mrn\n"_s);
        const auto warns = [this](const QByteArray &fileName) {
            need(writeTable(transformer, table));
            PropertyTree channel = inChannel();
            const QByteArray writer = "destinationConnectors/connector/";
            channel.set(QByteArray(writer + "transportName"), "File Writer");
            channel.set(QByteArray(writer + "properties/template"), "${message.encodedData}");
            channel.set(QByteArray(writer + "properties/outputPattern"), fileName);
            const std::vector<ChannelProblem> problems = checkTables(channel);
            return !problems.empty() && problems.front().is("repeated-header"_code);
        };

        QVERIFY(!warns("all.csv"));
        table.outbound.hasHeader = true;
        drop(copy("PID/PID.2", "row[0]/mrn"));
        QVERIFY(warns("all.csv") && warns("${date.get('yyyyMMdd')}.csv"));
        QVERIFY(warns("${channelName}-${DATE}.csv"));
        QVERIFY(!warns("${message.messageId}.csv"));
    }

    void warnsOfXmlThatIsAppended()
    {
        const auto warns = [](const char *type, const char *fileName, const char *appends) {
            PropertyTree channel;
            const QByteArray writer = "destinationConnectors/connector/";
            channel.set(QByteArray(writer + "transportName"), "File Writer");
            channel.set(QByteArray(writer + "transformer/outboundDataType"), type);
            channel.set(QByteArray(writer + "properties/template"), "${message.encodedData}");
            channel.set(QByteArray(writer + "properties/outputPattern"), fileName);
            channel.set(QByteArray(writer + "properties/outputAppend"), appends);
            const std::vector<ChannelProblem> problems = checkTables(channel);
            return !problems.empty() && problems.front().is("repeated-header"_code);
        };

        QVERIFY(warns("XML", "${accession}.xml", "true") && warns("HL7V3", "all.xml", "true"));
        QVERIFY(!warns("XML", "${accession}.xml", "false") && !warns("HL7V2", "all", "true"));
        QVERIFY(!warns("XML", "${message.messageId}.xml", "true"));
    }

    void writesOnlyTheFunctionsInUse()
    {
        start("HL7V2", "JSON", u"{}"_s);
        drop(copy("PID/PID.8", "sex"));
        QCOMPARE(run(header + u"PID||||||||F\r"_s), uR"({"sex":"F"})"_s);
        const QByteArray functions = steps()[0].value("script");
        for (const char *unused : {"MappingTable.date", "MappingTable.xml", "encode(", "paste",
                                   "takeItem", "format.take", "format.all", "//if"})
            QVERIFY2(!functions.contains(unused), unused);
        qInfo("%d lines", int(functions.count('\n')));
    }

    void aLoopThatCollectsAFieldNeedsFewFunctions()
    {
        start("HL7V2", "HL7V2");
        table.rows = {{Loop{path("OBX[*]")}}};
        Row mapper{Script()};
        mapper.step = oieStep("plugins.mapper.MapperStep", {{"variable", "all"}});
        mapper.step.set(
            "mapping",
            need(fieldExpression(table, {0}, path("OBX[0]/OBX.5[0]"), FieldUse::InboundText))
                .toUtf8());
        table.rows[0].rows = {mapper};
        Row last{Script()};
        last.step = script("msg['MSH']['MSH.3']['MSH.3.1'] = $('all')[0] + '+' + $('all')[1];");
        table.rows.push_back(last);
        need(writeTable(transformer, table));
        table = readTable(transformer);
        QCOMPARE(run(header + u"OBX|||||a\\T\\b\rOBX|||||c~d\r"_s).section(u'\r', 0, 0),
                 u"MSH|^~\\&|a&b+c"_s);
        const qsizetype lines = steps()[0].value("script").count('\n');
        QVERIFY2(lines < 190, QByteArray::number(lines));
        qInfo("%d lines", int(lines));
        const auto &read = std::get<Assignment>(table.rows[0].rows[0].content);
        QVERIFY(read.sources[0].field == path("OBX[*]/OBX.5[0]"));
    }

    void removesSegmentsWithWhatBelongsToThem()
    {
        using enum Source::Kind;
        const auto without = [this](const char *target, Source::Kind kind, const char *key,
                                    const char *segments) {
            start("HL7V2", "HL7V2");
            const Condition condition{
                {Field, path(key)}, Condition::Test::OneOf, {u"x"_s}, Quantifier::Any};
            table.rows = {{need(withCondition({path(target), {{kind}}}, condition, table))}};
            return run(header + QString::fromLatin1(segments).replace(u' ', u'\r'))
                .mid(header.size())
                .replace(u'\r', u' ')
                .trimmed()
                .toLatin1();
        };
        const char *results = "OBR|1 NTE|o OBX|x NTE|a OBX|y NTE|b OBX|x ZZZ|z";
        QCOMPARE(without("OBX", RemovalWithNotes, "OBX/OBX.1", results),
                 "OBR|1 NTE|o OBX|y NTE|b ZZZ|z");
        QCOMPARE(without("OBX", Removal, "OBR/OBX/OBX.1", results),
                 "OBR|1 NTE|o NTE|a OBX|y NTE|b ZZZ|z");
        const char *orders = "PID|1 ORC|1 OBR|x OBX|a NTE|n ORC|2 OBR|y OBX|x";
        QCOMPARE(without("OBR", Removal, "OBR/OBR.1", orders), "PID|1 ORC|2 OBR|y OBX|x");
        QCOMPARE(without("ORC", Removal, "OBR/OBR.1", orders), "PID|1 ORC|2 OBR|y OBX|x");
        QCOMPARE(without("OBR", Removal, "OBR/OBX/OBX.1", orders), "PID|1 ORC|1 OBR|x OBX|a NTE|n");
        QCOMPARE(without("OBX", RemovalWithNotes, "OBR/OBR.1", orders),
                 "PID|1 ORC|1 OBR|x ORC|2 OBR|y OBX|x");
        QCOMPARE(without("OBR", Removal, "OBR/OBR.1", "FT1|1 ORC|1 OBR|x ZDS|d FT1|2 DG1|1"),
                 "FT1|1 FT1|2 DG1|1");
        QCOMPARE(without("OBX", RemovalWithNotes, "OBX/OBX.1", "OBX|y OBX|x ZDS|d NTE|n"),
                 "OBX|y ZDS|d");
        const char *timed = "ORC|x TQ1|1 OBR|1 OBX|1 ORC|y TQ1|2 OBR|x SPM|2";
        QCOMPARE(without("ORC", Removal, "ORC/ORC.1", timed), "ORC|y TQ1|2 OBR|x SPM|2");
        QCOMPARE(without("OBR", Removal, "OBR/OBR.1", timed), "ORC|x TQ1|1 OBR|1 OBX|1");
        for (const char *last :
             {"OBR|2 DG1|2", "RXO|2 RXR|2 RXE|2 RXR|3 RXC|2", "RXA|2 RXR|2 RXA|3"}) {
            const QByteArray both = "ORC|y OBR|1 DG1|1 ORC|x " + QByteArray(last);
            QCOMPARE(without("ORC", Removal, "ORC/ORC.1", both.constData()), "ORC|y OBR|1 DG1|1");
        }
        QCOMPARE(without("PID/PID.3", Removal, "PID/PID.3/PID.3.2", "PID|||a^x~b~c^x|d PV1|1"),
                 "PID|||b|d PV1|1");
        QCOMPARE(without("PID/PID.3", Removal, "PID/PID.3/PID.3.2", "PID|||a^x|d"), "PID||||d");

        start("EDI/X12", "EDI/X12");
        table.rows = {{Assignment{path("NM1/NM1.02"), {{Removal}}}},
                      {Assignment{path("REF"), {{Removal}}}}};
        QCOMPARE(run(u"NM1*a*b*c~REF*d~SE*e~"_s), u"NM1*a**c~SE*e~"_s);
    }

    void keepsUnlistedCodesWithoutAWarning()
    {
        start("HL7V2", "HL7V2");
        Assignment row = copy("PID/PID.3", "PID/PID.3");
        row.conversions = {
            {.kind = Conversion::Kind::Codes, .codes = {{u"A"_s, u"B"_s}}, .keepsOthers = true}};
        table.rows = {{row}};
        QCOMPARE(run(header + u"PID|||A~C^D\r"_s), header + u"PID|||B~C^D\r"_s);
        QVERIFY(readTable(transformer).rows == table.rows);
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

    void refusesRowsThatCannotRun()
    {
        start("HL7V2", "HL7V2");
        const auto error = [this](const Assignment &assignment) {
            const auto choices = planDrop(table, assignment);
            return choices ? QString() : choices.error().message;
        };
        QCOMPARE(error(copy("PV1", "PID/PID.2")),
                 u"Cannot set PID-2: PV1 is not a field of this data type"_s);
        QVERIFY(error(constant(u"#"_s, "MSH/MSH.1")).contains(u"delimiters"));
        Assignment assignment{path("PID/PID.7"), {{Source::Kind::Expression, {}, u"1 +"_s}}};
        QVERIFY(error(assignment).contains(u"syntax error"));
        assignment.sources[0].text = u"1"_s;
        assignment.conversions = {{Conversion::Kind::Date, u"mm/dd/yyyy"_s, u"HL7"_s}};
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
};

MILLRACE_TEST(TestMappingTable)

} // namespace tst_mapping_table

#include "tst_mapping_table.moc"
