// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what the trees, the typed text and the data types contribute to a mapping table.
#include "engine/authoring/documents.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/samples/hl7_problems.h"
#include "engine/datatype/fhir/validator.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/widgets/code_table_editor.h"
#include "ui/common/widgets/error_line.h"
#include "ui/editor/preview/preview_input.h"
#include "ui/editor/steps/format_tree.h"
#include "ui/editor/steps/mapping_table/conversions.h"
#include "ui/editor/steps/mapping_table/drop_question.h"
#include "ui/editor/steps/mapping_table/row_text.h"
#include "ui/editor/steps/step_fields.h"
#include "ui/editor/steps/template_choices.h"
#include "ui/editor/steps/typed_values.h"

#include <QTableWidget>

namespace tst_field_mapping {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QByteArray header = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\r";
const QByteArray sample = header
    + "PID|1||7^^^H||Doe^Jane^M||19800229|F|||Street||555\rOBX|1|NM|K||5.6|||||F||||"
      "20260302083015\r";
const QString onlyTheFirst = u"Only the first"_s;
constexpr StepList transformer{0, StepPart::Transformer};

class TestFieldMapping : public QObject
{
    Q_OBJECT

    SampleTree tree(TemplateSide side) const
    {
        const TransformerConfig config = authoring::readChannel(m_document)->source.transformer;
        const bool isInbound = side == TemplateSide::Inbound;
        const QByteArray content = isInbound ? sample : config.outboundTemplate;
        SampleTree tree = sampleTree(
            *authoring::serialize(isInbound ? config.inbound : config.outbound, content));
        const mapping::Table formats = formatsOf(m_document, transformer);
        describeFormat(tree, content,
                       {isInbound ? formats.inbound : formats.outbound,
                        isInbound ? TreeOptions::Absent::Fields : TreeOptions::Absent::All});
        return tree;
    }
    // Returns the text of the first field whose accessor ends with `key`.
    FieldDrag field(TemplateSide side, const QString &key) const
    {
        SampleTreeModel model;
        model.setTree(tree(side), side);
        const QModelIndexList found = model.match(
            model.index(0, 0), SampleTreeModel::PathRole, key, 1,
            (side == TemplateSide::Inbound ? Qt::MatchEndsWith : Qt::MatchExactly)
                | Qt::MatchRecursive);
        return model.textAt(found.value(0)).value();
    }
    // Maps as a drag does, and takes the first answer that begins with this text.
    void map(const char *source, const char *target, const QString &answer = {})
    {
        const FieldDrag from = field(TemplateSide::Inbound, u"['%1']"_s.arg(QLatin1String(source)));
        const FieldDrag to = field(TemplateSide::Outbound, QLatin1String(target));
        std::vector<mapping::DropChoice> choices =
            planDrop(tableOf(m_document, transformer),
                     {to.field,
                      {{mapping::Source::Kind::Field, from.field}},
                      {},
                      proposeConversions(from, to)},
                     {answer == onlyTheFirst ? std::vector<size_t>{0} : std::vector<size_t>()})
                .value();
        std::ranges::for_each(choices, countSetIds);
        const auto chosen = std::ranges::find_if(choices, [&](const mapping::DropChoice &choice) {
            return choiceText(choice).startsWith(answer);
        });
        QVERIFY2(chosen != choices.end(), qPrintable(choiceText(choices.back())));
        QVERIFY(setTable(m_document, transformer, chosen->table));
    }
    // Applies `change` as ChannelDocument does.
    void edit(const std::function<void(PropertyTree &)> &change)
    {
        const PropertyTree before = m_document;
        change(m_document);
        followFormatChanges(before, m_document);
    }
    QByteArray output(const QByteArray &input)
    {
        RawMessage message;
        message.content = input;
        const PreviewResult result = *await(m_workspace->engine().preview().preview(
            {{.channel = *authoring::readChannel(m_document), .timeout = std::chrono::seconds(60)},
             {message}}));
        if (!result.errors.empty())
            return result.errors.front().text.toUtf8();
        return result.outputs.at(0).messages.at(0).connectorMessages.at(0).encoded->data;
    }
    QByteArray json(const QByteArray &input) { return output(input).replace('"', '\''); }

    std::unique_ptr<Workspace> m_workspace;
    PropertyTree m_document;

private Q_SLOTS:
    void initTestCase() { m_workspace = std::make_unique<Workspace>(); }
    void cleanupTestCase() { m_workspace.reset(); }
    void init()
    {
        m_document = *authoring::readElement(
            fillTemplate(channelTemplates().at(1), {u"Map"_s, freePort(), {}}));
    }

    void mapsAPatient()
    {
        setFhirResource(m_document, transformer, u"Patient"_s);
        map("PID.3.1", "['identifier'][0]['value']", u"One $.identifier for each PID-3"_s);
        map("PID.8.1", "['gender']");
        map("PID.5.3", "['name'][0]['given'][1]", u"One $.name for each PID-5"_s);
        map("PID.5.1", "['name'][0]['family']");
        map("PID.7.1", "['birthDate']");
        map("PID.13.1", "['contact'][0]['name']['text']");
        const QByteArray two = header + "PID|1||7~8||Doe^^M~Roe||198002291200|M\r";
        QCOMPARE(json(two),
                 "{'resourceType':'Patient','identifier':[{'value':'7'},{'value':'8'}],"
                 "'gender':'male','name':[{'given':['M'],'family':'Doe'},{'family':'Roe'}],"
                 "'birthDate':'1980-02-29'}");
        QVERIFY(fhir::validate(output(two)).empty());
        QCOMPARE(json(header + "PID|1\r"), "{'resourceType':'Patient'}");
        QCOMPARE(json(header + "PID|1||||||198002\r"),
                 "{'resourceType':'Patient','birthDate':'1980-02'}");
    }

    void mapsTheFirstResultWithItsTypes()
    {
        setFhirResource(m_document, transformer, u"Observation"_s);
        map("OBX.3.1", "['code']['coding'][0]['code']", onlyTheFirst);
        map("OBX.5.1", "['valueQuantity']['value']");
        map("OBX.14.1", "['effectiveDateTime']");
        const QByteArray start = "{'resourceType':'Observation','code':{'coding':[{'code':'K'}]},'"
                                 "valueQuantity':{'value':";
        QCOMPARE(json(sample + "OBX|2|NM|NA||140\r"),
                 start + "5.6},'effectiveDateTime':'2026-03-02T08:30:15+00:00'}");
        QCOMPARE(json(header + "OBX|1|NM|K||7|||||||||202603020830-0530\r"),
                 start + "7},'effectiveDateTime':'2026-03-02T08:30:00-05:30'}");
        QCOMPARE(json(header), "{'resourceType':'Observation'}");
    }

    void repeatsASegmentOfTheTemplateInAnyOrder_data()
    {
        QTest::addColumn<QString>("repeated");
        QTest::newRow("first drag") << "OBX.5.1";
        QTest::newRow("second drag") << "OBX.1.1";
    }
    void repeatsASegmentOfTheTemplateInAnyOrder()
    {
        QFETCH(QString, repeated);
        setMessageTemplate(m_document, transformer, TemplateSide::Outbound,
                           header + "OBX||ST|||\rZZZ|1\r");
        for (const auto &[source, target] :
             {std::pair("OBX.5.1", "['OBX'][0]['OBX.5'][0]['OBX.5.1']"),
              std::pair("OBX.1.1", "['OBX'][0]['OBX.1']['OBX.1.1']")}) {
            map(source, target,
                repeated == QLatin1String(source) ? u"One OBX for each OBX"_s
                    : repeated == u"OBX.1.1"      ? onlyTheFirst
                                                  : QString());
        }
        QCOMPARE(output(sample + "OBX|2||||140\rOBX|3\r"),
                 header + "OBX|1|ST|||5.6\rOBX|2|ST|||140\rOBX|3|ST|||\rZZZ|1\r");
    }

    void doesNotMixPatients()
    {
        setFhirResource(m_document, transformer, u"Patient"_s);
        map("PID.5.1", "['name'][0]['family']");
        QVERIFY(output(header + "PID|1||7\rPID|2||8\r").contains("expect one PID"));
        QCOMPARE(json(header + "PID|1||||van Berg&van&Berg\r"),
                 "{'resourceType':'Patient','name':[{'family':'van Berg&van&Berg'}]}");
    }

    void rowsFollowTheTemplateAndStepsFromOieDoNot()
    {
        PropertyTree builder = newStep(StepKind::MessageBuilder, StepPart::Transformer);
        builder.set("messageSegment", "msg['PID']['PID.1']");
        builder.set("mapping", "'9'");
        insertSteps(m_document, transformer, {0}, {builder});
        mapping::Table table = tableOf(m_document, transformer);
        table.rows.push_back(
            {mapping::Assignment{{{u"PID"_s}, {u"PID.2"_s}},
                                 {{mapping::Source::Kind::Field, {{u"PID"_s}, {u"PID.1"_s}}}}}});
        QVERIFY(setTable(m_document, transformer, table));
        const PropertyTree steps = *stepHolder(m_document, transformer)->child("elements");
        QCOMPARE(output(header + "PID|1\r"), header + "PID|9|9\r");
        const auto setTemplate = [this](const QByteArray &content) {
            edit([&](PropertyTree &tree) {
                setMessageTemplate(tree, transformer, TemplateSide::Outbound, content);
            });
        };
        setTemplate(header + "PV1|1\r");
        QCOMPARE(output(header + "PID|1\r"), header + "PID||9\rPV1|1\r");
        setTemplate({});
        // No row can run on Raw, so the steps wait for their type to come back.
        for (const QString &name : {u"RAW"_s, u"HL7V2"_s}) {
            edit([&](PropertyTree &tree) {
                setTransformerDataType(
                    tree, transformer, TemplateSide::Inbound,
                    *std::ranges::find(authoring::dataTypes(), name, &DataTypeDescription::name));
            });
        }
        QVERIFY(*stepHolder(m_document, transformer)->child("elements") == steps);
    }

    void rowsFollowATemplateWhileItIsTyped()
    {
        setMessageTemplate(m_document, transformer, TemplateSide::Outbound,
                           header + "NTE|a\rNTE|b\r");
        mapping::Table table = tableOf(m_document, transformer);
        table.rows = {{mapping::Assignment{{{u"NTE"_s, 0}, {u"NTE.2"_s}},
                                           {{mapping::Source::Kind::Constant, {}, u"x"_s}}}}};
        QVERIFY(setTable(m_document, transformer, table));
        const PropertyTree earlier = *stepHolder(m_document, transformer);
        for (const char *segments : {"NTE|b\r", "NTE|b\rNTE|a\r"}) { // Cut, and paste.
            edit([&](PropertyTree &tree) {
                setOutboundTemplate(tree, transformer, header + segments, earlier);
            });
        }
        QCOMPARE(output(header), header + "NTE|b\rNTE|a|x\r");
    }

    void readsTypedSources_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("shown");
        const auto row = [](const char *typed, const char *shown) {
            QTest::newRow(typed) << QString::fromUtf8(typed) << QString::fromUtf8(shown);
        };
        row("pid.3.1", "PID-3.1");
        row("PID-3[1].1", "PID-3[1].1");
        row("PID-3[2].4.2", "PID-3[2].4.2");
        row("OBX-5", "OBX-5");
        row("OBX[2]-5", "OBX[2]-5");
        row("NK1-2.1", "NK1-2.1");
        row("ABC-1", "\"ABC-1\"");
        row("http://loinc.org", "\"http://loinc.org\"");
        row("A+", "\"A+\"");
        row("\"say \"\"a + b\"\"\"", "\"say \"\"a + b\"\"\"");
        row("'R-'+#+$('site')", "\"R-\" + Count from 1 + ${site}");
        row("= 1 + 2", "=1 + 2");
        row("=f(msg['PID']['PID.8'][0].toString()) + msg['PID']['PID.5']['PID.5.1'].toString()",
            "=f(MappingTable.unescape(msg['PID']['PID.8'][0].toString())) + "
            "MappingTable.unescape(msg['PID']['PID.5']['PID.5.1'].toString())");
        for (const char *unchanged : {"=f(msg['PID']['PID.5'])",
                                      "=msg['PID']['PID.8'].toString().replace('\\\\T\\\\', '&')"})
            row(unchanged, unchanged);
        row("PID5.1", "\"PID5.1\" is not an inbound field. Put text in quotation marks.");
        for (const char *call : {"shout(msg['PID'].toString())", "UUIDGenerator.getUUID()",
                                 "f('a')", "upper(name)", "msg['PID']"})
            row(call,
                "Type = before a JavaScript expression. Conversions are in the form, and a text "
                "needs quotation marks.");
        row("null",
            "Type Current time, New ID, \"\" to clear the target, or \"null\" in quotation marks "
            "for that text.");
        row("only of PID-3.1 where PID-3.5 starts with M",
            "only of PID-3.1 where PID-3.5 starts with \"M\"");
        row("Glucose (fasting)", "\"Glucose (fasting)\"");
        row("msg['PID']['PID.8']['PID.8.1'].toString()", "PID-8.1");
        row("XMLList(msg['PID']['PID.3'][1])['PID.3.1'].toString()", "PID-3[2].1");
        row("PID-3.1 where PID-3.5 is MR, PI", "PID-3.1 where PID-3.5 is \"MR\", \"PI\"");
        row(" ", "The source is missing. To clear the target, type Remove.");
        row("PID-8 + sex", "\"sex\" is not an inbound field. Put text in quotation marks.");
    }
    void readsTypedSources()
    {
        QFETCH(QString, typed);
        QFETCH(QString, shown);
        SampleTreeModel model;
        model.setTree(tree(TemplateSide::Inbound), TemplateSide::Inbound);
        const FieldLookup lookup{{mapping::Format::Kind::Hl7},
                                 model.fields(),
                                 {{{u"OBX"_s, mapping::PathPart::current}}}};
        mapping::Assignment assignment;
        const Result<void> read = readSources(typed, lookup, assignment);
        QCOMPARE(read ? sourcesText(assignment, lookup.format) : read.error().message, shown);
        mapping::Assignment again;
        QVERIFY(!read || (readSources(shown, lookup, again) && again == assignment));
    }

    void aWordAsTargetIsToldHowToBeAVariable()
    {
        const FieldLookup lookup{{mapping::Format::Kind::Hl7}};
        mapping::Assignment assignment;
        for (const QString &word : {u"mrn"_s, u"zip"_s, u"patientName"_s}) {
            const Result<void> read = readTarget(word, lookup, assignment);
            QVERIFY(!read && read.error().message.contains(u"${name}"));
        }
        for (const QString &segment : {u"nte"_s, u"ZPI"_s})
            QVERIFY(readTarget(segment, lookup, assignment));
    }

    void rulesAndRowsReadTheSameValues()
    {
        const QString field = u"msg.toString()"_s;
        for (const auto &[typed, stored] :
             {std::pair(u"A01, A04,"_s, u"'A01';'A04'"_s),
              {u"'A01', \"A04\", 007, true"_s, u"'A01';'A04';'007';'true'"_s},
              {u"'Doe, J', \"\", (none)"_s, u"'Doe, J';'';'(none)'"_s},
              {u"O'Brien, D'Arcy, a\\T\\b"_s, uR"('O\'Brien';'D\'Arcy';'a\\T\\b')"_s}}) {
            const QStringList expressions = ruleValues(typed, field);
            QCOMPARE(expressions.join(u';'), stored);
            const QStringList texts =
                readCondition(u"PID-8 = "_s + typed, {{mapping::Format::Kind::Hl7}})->values;
            QCOMPARE(texts.size(), expressions.size());
            for (qsizetype at = 0; at < texts.size(); ++at) {
                QCOMPARE(mapping::literal(texts[at]), expressions[at]);
                QCOMPARE(ruleValues(shownRuleValue(expressions[at]), field),
                         QStringList(expressions[at]));
            }
        }

        for (const QString &code :
             {u"$('a')"_s, u"$g('a')"_s, u"f(1, 2)"_s, u"msg['a']"_s, u"'A' + b"_s}) {
            QCOMPARE(ruleValues(code, field), QStringList(code));
            QCOMPARE(ruleValues(shownRuleValue(code), field), QStringList(code));
            QVERIFY(!parseComparedValues(code, {}));
        }
        QCOMPARE(ruleValues(u"Lp(a), =site, f('a', ')'), 'b' + ','"_s, field).join(u';'),
                 u"'Lp(a)';site;f('a', ')');'b' + ','"_s);
        QVERIFY(refusedRuleValue(ruleValues(u"('A', 'B')"_s, field).front()));
        QCOMPARE(shownRuleValue(u"site"_s), u"=site"_s);
        QCOMPARE(ruleValues(u"true"_s, u"msg['active']"_s), QStringList(u"true"_s));
    }

    void readsAndShowsThePathsOfASearch()
    {
        using Kind = mapping::Format::Kind;
        const auto shown = [](const mapping::Format &format, const QString &typed) {
            const Result<mapping::Path> path = readField(typed, {format});
            return path ? shownField(*path, format, mapping::FirstItem::Named) : QString();
        };
        QVERIFY(*readField(u"/P/name[2]/@use"_s, {{Kind::Xml}})
                == (mapping::Path{{u"name"_s, 1}, {u"@use"_s}}));
        QCOMPARE(shown({Kind::Xml}, u"name[2]/family"_s), u"/*/name[2]/family"_s);
        QCOMPARE(shown({Kind::Xml}, u"name[0]/family"_s), QString());
        QCOMPARE(shown({Kind::Json}, u"name[1].family"_s), u"$.name[1].family"_s);
        QCOMPARE(shown({Kind::Json}, uR"($[0]["a.b"][1][2])"_s), uR"($[0]["a.b"][1][2])"_s);
        QCOMPARE(shown({Kind::Csv}, u"//row[2]/column3"_s), u"row 2: column3"_s);
        const mapping::Format edi{.kind = Kind::Xml, .records = RecordLayout::Segments};
        QCOMPARE(readField(u"NM1[2]-3.1"_s, {edi})->back().name, u"NM1.03.1"_s);
        QCOMPARE(shown(edi, u"NM1[2]-3"_s), u"NM1[2]-3.1"_s);
        QCOMPARE(shown({.kind = Kind::Csv, .hasHeader = true}, u"//row[3]/column3"_s),
                 u"row 2: column3"_s);
        QCOMPARE(shown({Kind::Json}, u"sent[Lab]:$.id"_s), u"$.id"_s);
        QCOMPARE(shown({Kind::Xml}, u"//Patient/name"_s), QString());
        QCOMPARE(shown({Kind::Json}, u"$.*.id"_s), QString());
        QCOMPARE(shown({Kind::Json}, u"$.name[*].family"_s), QString());
    }

    void namesWhatAnHl7OutputLacks()
    {
        TransformerConfig config;
        config.outbound.name = u"HL7V2"_s;
        ConnectorMessage message;
        message.raw = Content{header + "EVN||1\rPID|||7\rPV1||I\r", {}};
        message.encoded = Content{header + "EVN||1\rPID|||7\rAL1|1||a\rGT1|1||b\rAL1|2\r", {}};
        QStringList expected{u"AL1 is out of order for ADT^A01 2.5"_s,
                             u"PV1 is required and missing"_s,
                             u"AL1-3 Allergen Code/Mnemonic/Description is required and empty"_s};
        const QStringList inPlace = textsOf(authoring::hl7OutputProblems(config, message));
        for (const QString &problem : expected)
            QVERIFY2(inPlace.contains(problem), qPrintable(inPlace.join(u'\n')));
        const QString name = u"PID-5 Patient Name is required and empty"_s; // In the input too.
        QVERIFY(!inPlace.contains(name));
        config.outboundTemplate = header;
        QVERIFY(textsOf(authoring::hl7OutputProblems(config, message)).contains(name));
    }

    void aTableOfCodesKeepsWhatWasEntered()
    {
        CodeTableEditor editor;
        const mapping::CodeTable saved{{u"F"_s, u"female"_s}, {u"X"_s, {}}};
        editor.setCodes(saved);
        editor.suggest({{u"X"_s, u"Removed"_s}, {u"M"_s, u"Male"_s}, {u"U"_s, u"Unknown"_s}});
        QVERIFY(editor.codes().value() == saved);
        editor.addText("a\tb\tc\n");
        QVERIFY(editor.findChild<ErrorLine *>()->text().contains(u"Row 1")
                && editor.codes().value() == saved);
        editor.importFile(m_workspace->file(u"codes.csv"_s, "M;male\nF;f\nN;\n"));
        QVERIFY(editor.codes().value()
                == (mapping::CodeTable{
                    {u"F"_s, u"f"_s}, {u"X"_s, {}}, {u"M"_s, u"male"_s}, {u"N"_s, {}}}));
        editor.findChild<QTableWidget *>()->item(1, 0)->setText(u"F"_s);
        QVERIFY(!editor.codes());
    }

    void aContentTypeThatContradictsTheOutputGetsANotice()
    {
        m_document = sampleChannel("one", "One");
        PropertyTree &sender = *connectorElement(m_document, 1);
        QCOMPARE(sender.string("transportName"), u"HTTP Sender"_s);
        sender.set("properties/content", "${message.encodedData}");
        setFhirResource(m_document, {1}, u"Patient"_s);
        for (const auto &[type, isWrong] : {std::pair("application/fhir+json", false),
                                            {"text/plain", false},
                                            {"application/xml; charset=UTF-8", true}}) {
            connectorElement(m_document, 1)->set("properties/contentType", type);
            const auto problems = m_workspace->engine()
                                      .channels()
                                      .checkChannel(*authoring::readChannel(m_document))
                                      .result();
            QCOMPARE(std::ranges::any_of(problems,
                                         [](const ChannelProblem &problem) {
                                             return !problem.isError()
                                                 && problem.is("content-type-mismatch"_code);
                                         }),
                     isWrong);
        }
    }

    void aMovedStepFollowsItsIterator()
    {
        PropertyTree iterator = newStep(StepKind::Iterator, StepPart::Transformer);
        iterator.set("properties/target", "msg['PID']['PID.3']");
        PropertyTree builder = newStep(StepKind::MessageBuilder, StepPart::Transformer);
        builder.set("messageSegment", "msg['PID']['PID.3']['PID.3.2']");
        builder.set("mapping", "XMLList(msg['PID']['PID.3'][0])['PID.3.1'].toString() + '!'");
        insertSteps(m_document, transformer, {0}, {iterator, builder});
        QCOMPARE(moveSteps(m_document, transformer, {{1}}, {0, 0}), (StepPath{0, 0}));
        QCOMPARE(output(header + "PID|||7~8"), header + "PID|||7^7!~8^8!\r");
        QCOMPARE(moveSteps(m_document, transformer, {{0, 0}}, {1}), StepPath{1});
        QCOMPARE(output(header + "PID|||7~8"), header + "PID|||7^7!~8\r");
    }

    void theBuiltInCsvHasAHeaderIfOneIsExpected()
    {
        const auto firstRow = [this] {
            const QByteArray content =
                previewInput(*authoring::readChannel(m_document), {}, 0)->message.content;
            return content.left(content.indexOf('\n'));
        };
        setTransformerDataType(
            m_document, transformer, TemplateSide::Inbound,
            *std::ranges::find(authoring::dataTypes(), u"DELIMITED"_s, &DataTypeDescription::name));
        setMessageTemplate(m_document, transformer, TemplateSide::Inbound, {});
        QCOMPARE(firstRow(), "000123,Sampleson,Robin,19440211,F");

        QVERIFY(setCsvHeader(m_document, transformer, TemplateSide::Inbound, true));
        QCOMPARE(firstRow(), "mrn,last,first,dob,sex");
    }

    void everyDataTypeHasASampleThatItCanRead()
    {
        for (const DataTypeDescription &type : authoring::dataTypes()) {
            setTransformerDataType(m_document, transformer, TemplateSide::Inbound, type);
            const ChannelConfig channel = *authoring::readChannel(m_document);
            QCOMPARE(channel.destinations.at(0).transformer.inbound.name, type.name);
            QVERIFY2(!syntheticSamples(type.name).empty(), qPrintable(type.name));
            for (const SampleMessage &message : syntheticSamples(type.name)) {
                const auto serialized = authoring::serialize(channel.source.transformer.inbound,
                                                             message.content);
                QVERIFY2(serialized
                             && (type.name == u"RAW" || sampleTree(*serialized).nodes.size() > 5),
                         qPrintable(message.name));
            }
        }
    }
};

MILLRACE_GUI_TEST(TestFieldMapping)

} // namespace tst_field_mapping

#include "tst_field_mapping.moc"
