// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the steps that dragging writes, by running them in a preview.
#include "engine/authoring/documents.h"
#include "engine/fhir/validator.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/commands/channel_template.h"
#include "ui/document/data_type_edits.h"
#include "ui/steps/fhir_tree.h"
#include "ui/steps/field_mapping.h"

namespace tst_field_mapping {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QByteArray header = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\r";
const QByteArray sample = header
    + "PID|1||7^^^H||Doe^Jane^M||19800229|F|||Street||555\rOBX|1|NM|K||5.6|||||F||||"
      "20260302083015\r";
constexpr StepList transformer{0, StepPart::Transformer};

class TestFieldMapping : public QObject
{
    Q_OBJECT

    // Returns the field whose mappingKey() is `key`, as the tree of that side offers it now.
    FieldDrag field(TemplateSide side, const QString &key) const
    {
        const TransformerConfig config = authoring::readChannel(m_document)->source.transformer;
        const bool isInbound = side == TemplateSide::Inbound;
        SampleTree tree = sampleTree(
            isInbound ? *authoring::serialize(config.inbound, sample)
                      : *authoring::serialize(config.outbound, config.outboundTemplate));
        addFhirElements(tree, FhirElements::All);
        SampleTreeModel model;
        model.setTree(tree, side);
        for (const QModelIndex &index :
             model.match(model.index(0, 0), SampleTreeModel::PathRole, key, -1,
                         Qt::MatchEndsWith | Qt::MatchRecursive)) {
            if (model.field(index).isText
                && (isInbound || model.field(index).path == u"tmp"_s + key))
                return model.field(index);
        }
        qFatal("no field %s", qPrintable(key));
    }
    FieldMapping proposal(const char *source, const char *target) const
    {
        return proposeMapping(field(TemplateSide::Inbound, u"['%1']"_s.arg(QLatin1String(source))),
                              field(TemplateSide::Outbound, QLatin1String(target)));
    }
    void map(const char *source, const char *target)
    {
        addMapping(m_document, transformer, proposal(source, target));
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
        map("PID.3.1", "['identifier'][0]['value']");
        map("PID.8.1", "['gender']");
        map("PID.5.3", "['name'][0]['given'][1]");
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
        QVERIFY(mappedFields(m_document, transformer)
                    .contains(mappingKey(u"msg.PID['PID.5'][1]['PID.5.1']"_s)));
    }

    void mapsTheFirstResultWithItsTypes()
    {
        setFhirResource(m_document, transformer, u"Observation"_s);
        QCOMPARE(proposal("OBX.11.1", "['status']").codes.at(0).second, u"final"_s);
        map("OBX.3.1", "['code']['coding'][0]['code']");
        map("OBX.5.1", "['valueQuantity']['value']");
        map("OBX.14.1", "['effectiveDateTime']");
        const QByteArray start = "{'resourceType':'Observation','code':{'coding':[{'code':'K'}]},'"
                                 "valueQuantity':{'value':";
        QCOMPARE(json(sample + "OBX|2|NM|NA||140\r"),
                 start + "5.6},'effectiveDateTime':'2026-03-02T08:30:15+00:00'}");
        QCOMPARE(json(header + "OBX|1|ST|K||high|||||||||202603020830-0530\r"),
                 start + "'high'},'effectiveDateTime':'2026-03-02T08:30:00-05:30'}");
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
            FieldMapping mapping = proposal(source, target);
            QVERIFY(mapping.canMapEach() && mapping.repetitions == FieldMapping::Repetitions::One);
            if (repeated == QLatin1String(source))
                mapping.repetitions = FieldMapping::Repetitions::Each;
            addMapping(m_document, transformer, *fitToIterator(m_document, transformer, mapping));
        }
        QCOMPARE(output(sample + "OBX|2||||140\rOBX|3\r"),
                 header + "OBX|1|ST|||5.6\rOBX|2|ST|||140\rOBX|3|ST|||\rZZZ|1\r");
    }

    void doesNotMixPatientsOrSources()
    {
        setFhirResource(m_document, transformer, u"Patient"_s);
        map("PID.3.1", "['identifier'][0]['value']");
        map("PID.5.1", "['name'][0]['family']");
        QVERIFY(!fitToIterator(m_document, transformer,
                               proposal("PID.13.1", "['identifier'][0]['value']")));
        QVERIFY(output(header + "PID|1||7\rPID|2||8\r").contains("expect one PID"));
        QCOMPARE(json(header + "PID|1||||van Berg&van&Berg\r"),
                 "{'resourceType':'Patient','name':[{'family':'van Berg'}]}");
    }

    void aFieldDoesNotRepeatTheEntriesOfABundle()
    {
        setFhirResource(m_document, transformer, u"Bundle"_s);
        setMessageTemplate(
            m_document, transformer, TemplateSide::Outbound,
            R"({"resourceType": "Bundle", "entry": [{"resource": {"resourceType": "Patient", "identifier": [{"value": ""}]}}]})");
        QCOMPARE(
            proposal("PID.3.1", "['entry'][0]['resource']['identifier'][0]['value']").repetitions,
            FieldMapping::Repetitions::One);
    }

    void codesCanBeSwappedAndMappedAgain()
    {
        setMessageTemplate(m_document, transformer, TemplateSide::Outbound, header + "PID|1\r");
        FieldMapping mapping = proposal("PID.8.1", "['PID']['PID.1']['PID.1.1']");
        addMapping(m_document, transformer, mapping);
        mapping.codes = {{u"F"_s, u"M"_s}, {u"M"_s, u"F"_s}, {u"?"_s, u"$1'"_s}};
        QCOMPARE(addMapping(m_document, transformer, mapping),
                 StepPath{1}); // After the check for one PID.
        for (const auto &[from, to] : {std::pair("F", "M"), {"M", "F"}, {"?", "$1'"}, {"FM", "FM"}})
            QCOMPARE(output(header + "PID||||||||" + from), header + "PID|" + to + '\r');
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
