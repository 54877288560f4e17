// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what changing a type keeps, which data types follow, and where a change is shown.

#include "engine/authoring/channel_parts.h"
#include "engine/authoring/connector_forms.h"
#include "engine/authoring/documents.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/model/settings/property_values.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/document/change_location.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/data_type_edits.h"

namespace tst_type_changes {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

const StepList source{sourceMetaDataId};
const StepList lab{1};

class TestTypeChanges : public QObject
{
    Q_OBJECT

    static const ConnectorTypeInfo *connectorType(const QString &name)
    {
        return &*std::ranges::find(authoring::connectorTypes(), name,
                                   &ConnectorTypeInfo::transportName);
    }
    void edit(const ChannelDocument::Change &change) { require(m_document->edit({}, change)); }
    const ConnectorConfig &connector(MetaDataId id) { return *m_document->channel().connector(id); }
    void set(MetaDataId id, const QByteArray &path, const QByteArray &value)
    {
        edit([&](PropertyTree &tree) { connectorElement(tree, id)->set(path, value); });
    }
    void changeConnector(MetaDataId id, const QString &name, std::optional<int> port = {})
    {
        edit([&](PropertyTree &tree) {
            setConnectorType(tree, id, *connectorType(name),
                             connectorType(connector(id).transportName), port);
        });
    }
    void changeDataType(const StepList &list, TemplateSide side, const QString &name)
    {
        const auto type = std::ranges::find(authoring::dataTypes(), name,
                                            &DataTypeDescription::name);
        edit([&](PropertyTree &tree) { setTransformerDataType(tree, list, side, *type); });
    }
    void changeInbound(const QString &name) { changeDataType(source, TemplateSide::Inbound, name); }
    // Returns the data types in the order in which a message meets them.
    QString dataTypes(MetaDataId destination = 1)
    {
        QStringList names;
        for (const TransformerConfig &each :
             {connector(0).transformer, connector(destination).transformer,
              *connector(destination).responseTransformer})
            names << each.inbound.name << each.outbound.name;
        return names.join(u' ');
    }
    void addStep(const StepList &list, StepKind kind, const QByteArray &key, const QByteArray &text)
    {
        PropertyTree added = newStep(kind, list.part);
        added.set(key, text);
        edit([&](PropertyTree &tree) { insertSteps(tree, list, {0}, {added}); });
    }
    PropertyTree step(int row) { return *stepElement(m_document->tree(), lab, {row}); }
    void changeStep(int row, StepKind kind, const QByteArray &generated = {})
    {
        edit([&](PropertyTree &tree) { setStepKind(tree, lab, {row}, kind, generated); });
    }
    void setInStep(int row, const QByteArray &key, const QByteArray &text)
    {
        edit([&](PropertyTree &tree) { stepElement(tree, lab, {row})->set(key, text); });
    }
    QStringList dataTypeWarnings()
    {
        QStringList sentences;
        for (const ChannelProblem &problem :
             m_workspace->engine().channels().checkChannel(m_document->channel()).result()) {
            if (problem.is("missing-conversion"_code))
                sentences << problem.sentence();
        }
        return sentences;
    }
    bool hasProblem(DiagnosticCode code)
    {
        return std::ranges::any_of(
            m_workspace->engine().channels().checkChannel(m_document->channel()).result(),
            [code](const ChannelProblem &problem) { return problem.is(code); });
    }
    QByteArray settings(MetaDataId id, QByteArrayList keys)
    {
        for (QByteArray &key : keys)
            key = connector(id).properties.value(key);
        return keys.join(' ');
    }
    QByteArray fileSettings()
    {
        return settings(1, {"template", "binary", "outputAppend", "errorOnExists"});
    }
    void acceptOffer()
    {
        edit([offered = m_followUps.offered](PropertyTree &tree) {
            for (const FollowUp &followUp : offered)
                applyFollowUp(tree, followUp);
        });
    }
    void open(const PropertyTree &tree)
    {
        m_document = std::make_unique<ChannelDocument>(m_workspace->engine().channels(),
                                                       require(authoring::readChannel(tree)));
        m_followUps = {};
        connect(m_document.get(), &ChannelDocument::followedUp, this,
                [this](const FollowUps &followUps) { m_followUps = followUps; });
    }
    // A document can be saved only if its channel exists.
    void openStored(const PropertyTree &tree)
    {
        ChannelService &channels = m_workspace->engine().channels();
        const ChannelConfig channel = require(authoring::readChannel(tree));
        require(channels.saveChannel(channel, Unconditional()).result());
        open(require(channels.channelConfig(channel.id)).document);
    }
    void reopen() { open(m_document->tree()); }
    ProblemLocation locationOfUndo()
    {
        const ChannelConfig before = m_document->channel();
        m_document->undoStack()->undo();
        return locateChange(before, m_document->channel()).location;
    }

    std::unique_ptr<ui::test::Workspace> m_workspace;
    std::unique_ptr<ChannelDocument> m_document;
    FollowUps m_followUps;

private Q_SLOTS:
    void initTestCase() { m_workspace = std::make_unique<ui::test::Workspace>(); }
    void init()
    {
        PropertyTree tree = sampleChannel("one", "One");
        removeSteps(tree, source, {{0}});
        open(tree);
    }
    void cleanup() { m_document.reset(); }

    void aDicomListenerBringsItsDataType()
    {
        const QString original = dataTypes();
        const QString originalType = connector(0).transportName;
        changeConnector(0, u"DICOM Listener"_s);
        QCOMPARE(connector(0).transformer.inbound.name, u"DICOM"_s);
        QCOMPARE(connector(1).transformer.inbound.name, u"DICOM"_s);
        changeConnector(0, originalType);
        QCOMPARE(dataTypes(), original);
        QCOMPARE(m_document->channel().attachmentHandler.type, u"None"_s);
    }

    void dicomSetsUpNewFileConnectorsInOneStep()
    {
        openStored(sampleChannel("two", "Two")); // Another test saves the first channel.
        changeConnector(0, u"File Reader"_s);
        changeConnector(1, u"File Writer"_s);
        m_document->save(); // They stay new until the channel is closed.
        QVERIFY(waitForIdle() && !m_document->isModified());
        const PropertyTree before = m_document->tree();
        changeInbound(u"DICOM"_s);
        QCOMPARE(settings(0, {"binary"}), "true");
        QCOMPARE(fileSettings(), "${DICOMMESSAGE} true false true");
        QCOMPARE(m_document->channel().attachmentHandler.type, u"DICOM"_s);
        QCOMPARE(m_followUps.made.size(), size_t(5));
        QVERIFY(m_followUps.offered.empty());
        m_document->undoStack()->undo();
        QVERIFY(m_document->tree() == before);

        m_document->undoStack()->redo();
        changeInbound(u"HL7V2"_s);
        QCOMPARE(fileSettings(), "${message.encodedData} false false true");
        QCOMPARE(settings(0, {"binary"}), "false");
        QCOMPARE(m_document->channel().attachmentHandler.type, u"None"_s);
    }

    void anOpenedConnectorOnlyGetsAnOffer()
    {
        changeConnector(1, u"File Writer"_s);
        reopen();
        changeConnector(1, u"TCP Sender"_s);
        changeConnector(1, u"File Writer"_s); // Coming back does not make it new.
        changeConnector(0, u"DICOM Listener"_s);
        QCOMPARE(fileSettings(), "${message.encodedData} false false true");
        QCOMPARE(m_document->channel().attachmentHandler.type, u"None"_s);
        QVERIFY(hasProblem("binary-as-text/write"_code));

        acceptOffer();
        QCOMPARE(fileSettings(), "${DICOMMESSAGE} true false true");
        QCOMPARE(m_document->channel().attachmentHandler.type, u"DICOM"_s);
        QVERIFY(!hasProblem("binary-as-text"_code) && !hasProblem("omitted-pixel-data"_code));
        set(1, "properties/template", "${message.encodedData}");
        QCOMPARE(settings(1, {"template"}), "${message.encodedData}");
        QVERIFY(hasProblem("omitted-pixel-data"_code));
    }

    void whatTheUserHasEnteredStays()
    {
        changeConnector(1, u"File Writer"_s);
        set(1, "properties/errorOnExists", "false");
        for (const char *isBinary : {"true", "false"}) {
            set(1, "properties/binary", isBinary);
            QCOMPARE(settings(1, {"outputAppend", "errorOnExists"}), "false false");
        }
        set(1, "properties/outputAppend", "true");
        set(1, "properties/binary", "true");
        QCOMPARE(settings(1, {"outputAppend", "errorOnExists"}), "true false");
        set(1, "properties/outputPattern", "report.pdf");
        set(1, "properties/temporary", "false");
        QVERIFY(hasProblem("appended-binary-data"_code));

        MetaDataId id = 0;
        edit([&](PropertyTree &tree) {
            id = addDestination(tree, u"New"_s, *connectorType(u"HTTP Sender"_s));
        });
        changeInbound(u"JSON"_s);
        QCOMPARE(settings(id, {"contentType"}), "application/json");
        set(id, "properties/contentType", "application/vnd.lab+json");
        changeInbound(u"XML"_s);
        QCOMPARE(settings(id, {"contentType"}), "application/vnd.lab+json");
        acceptOffer();
        QCOMPARE(settings(id, {"contentType"}), "application/xml");
    }

    void onlyWhatARuleHasSetIsTakenBack()
    {
        changeConnector(0, u"File Reader"_s);
        set(0, "properties/binary", "true");
        changeInbound(u"DICOM"_s);
        changeInbound(u"RAW"_s);
        QCOMPARE(settings(0, {"binary"}), "true");

        changeConnector(1, u"File Writer"_s);
        QCOMPARE(settings(1, {"binary", "outputAppend"}), "true false");
        set(1, "properties/template", "${pdf}");
        QCOMPARE(settings(1, {"binary", "outputAppend"}), "true false");
        QVERIFY(!m_followUps.offered.empty());
    }

    void aStepMayTurnBinaryDataIntoText()
    {
        changeConnector(0, u"File Reader"_s);
        set(0, "properties/binary", "true");
        addStep(source, StepKind::JavaScript, "script", "msg = summaryOf(msg);");
        changeConnector(1, u"File Writer"_s);
        QCOMPARE(settings(1, {"binary"}), "false");
        QVERIFY(!hasProblem("binary-as-text"_code));
    }

    void aDraggedRowIsMissingOnceTheFileIsSplit()
    {
        changeInbound(u"DELIMITED"_s);
        addStep(source, StepKind::Mapper, "mapping",
                "XMLList(msg['row'][1])['column2'].toString()");
        QVERIFY(!hasProblem("missing-row"_code));
        set(0, "properties/sourceConnectorProperties/processBatch", "true");
        QVERIFY(hasProblem("missing-row"_code));
    }

    void delimitedTextHasNoEmptyListsOfColumns()
    {
        changeInbound(u"DELIMITED"_s);
        QVERIFY(!writeProperties(connector(0).transformer.inbound.properties).contains("<columnW"));

        PropertyTree old;
        old.name = "channel";
        old.set("serializationProperties/columnWidths", {});
        old.set("serializationProperties/columnDelimiter", ",");
        QVERIFY(!writeExport(old).contains("columnWidths") && writeExport(old).contains(">,<"));
    }

    void appendingTurnsTheTemporaryFileOff()
    {
        changeConnector(1, u"File Writer"_s);
        set(1, "properties/temporary", "true");
        QCOMPARE(settings(1, {"outputAppend", "errorOnExists"}), "false true");
        edit([](PropertyTree &tree) {
            PropertyTree &properties = *connectorElement(tree, 1)->child("properties");
            properties.set("outputAppend", "true");
            properties.set("errorOnExists", "false");
            authoring::updateDependentSettings(*connectorType(u"File Writer"_s), "outputAppend",
                                               properties);
        });
        QCOMPARE(settings(1, {"outputAppend", "errorOnExists", "temporary"}), "true false false");
    }

    void replacingTheChannelChangesNothingElse()
    {
        changeConnector(1, u"File Writer"_s);
        PropertyTree other = m_document->tree();
        connectorElement(other, 1)->set("transformer/outboundDataType", "DICOM");
        edit([&](PropertyTree &tree) { tree = other; });
        QVERIFY(m_document->tree() == other && m_followUps.offered.empty());
    }

    void theResponseFollowsTheSourceQueue()
    {
        changeConnector(0, u"Channel Reader"_s);
        set(0, "properties/sourceConnectorProperties/responseVariable", "None");
        reopen();
        changeConnector(0, u"TCP Listener"_s);
        const QByteArrayList response{"sourceConnectorProperties/responseVariable"};
        set(0, "properties/sourceConnectorProperties/respondAfterProcessing", "false");
        QCOMPARE(settings(0, response), "Auto-generate (Before processing)");
        QVERIFY(!hasProblem("response-with-source-queue"_code));
        set(0, "properties/sourceConnectorProperties/respondAfterProcessing", "true");
        QCOMPARE(settings(0, response), "Auto-generate (After source transformer)");
    }

    void anXmlBodyBringsItsDataType()
    {
        changeConnector(0, u"HTTP Listener"_s);
        set(0, "properties/xmlBody", "true");
        QCOMPARE(connector(0).transformer.inbound.name, u"XML"_s);
        changeInbound(u"JSON"_s);
        QVERIFY(hasProblem("data-type-mismatch/source"_code));
    }

    void aDatabaseReaderHasARowAsItsSample_data()
    {
        QTest::addColumn<QByteArray>("query");
        QTest::addColumn<QByteArray>("columns");
        const auto row = [](const char *query, const char *columns) {
            QTest::newRow(query) << QByteArray(query) << QByteArray(columns);
        };
        row("SELECT id, mrn FROM p", "id mrn");
        row("select distinct p.ID, coalesce(a, b) AS \"Last Name\", [x] y from p",
            "id last_name y");
        row("WITH q AS (SELECT a FROM t) SELECT b, -- c, d\n 'e, f' g FROM q", "b g");
        row("SELECT *, count(a), CASE WHEN a THEN b END, (SELECT 1 FROM u) n FROM t", "n");
    }
    void aDatabaseReaderHasARowAsItsSample()
    {
        QFETCH(QByteArray, query);
        QFETCH(QByteArray, columns);
        edit([](PropertyTree &tree) {
            setMessageTemplate(tree, source, TemplateSide::Inbound, {});
        });
        changeConnector(0, u"Database Reader"_s);
        set(0, "properties/select", query);
        set(0, "properties/updateMode", "1");
        QCOMPARE(connector(0).transformer.inbound.name, u"XML"_s);
        QByteArrayList names;
        const PropertyTree row = require(
            authoring::readElement(connector(0).transformer.inboundTemplate));
        for (const PropertyTree &column : row.children)
            names << column.name;
        QCOMPARE(names.join(' '), columns);
        QVERIFY(hasProblem("rows-read-again"_code));
    }

    void aMovedFileMayBeFoundAgain_data()
    {
        QTest::addColumn<QByteArray>("values");
        QTest::addColumn<bool>("isFound");
        const auto row = [](const char *values, bool isFound) {
            QTest::newRow(values) << QByteArray(values) << isFound;
        };
        row("moveToDirectory=", true);
        row("moveToDirectory=/in/", true);
        row("moveToDirectory=/in/done", false);
        row("moveToDirectory=/in/done directoryRecursion=true", true);
        row("moveToDirectory=/inbox directoryRecursion=true", false);
        row("moveToFileName=${originalFilename}.done", true);
        row("moveToFileName=${originalFilename}.done fileFilter=*.hl7", false);
        row("moveToFileName=old_${originalFilename} fileFilter=*.hl7", true);
        row("moveToFileName=.${originalFilename}", false);
        row("scheme=FTP host=lab/in moveToDirectory=/in", true);
        row("scheme=FTP host=lab/in moveToDirectory=in", false);
    }
    void aMovedFileMayBeFoundAgain()
    {
        QFETCH(QByteArray, values);
        QFETCH(bool, isFound);
        changeConnector(0, u"File Reader"_s);
        for (const QByteArray &pair :
             values.prepend("host=/in moveToDirectory= moveToFileName= ").split(' '))
            set(0, "properties/" + pair.split('=').front(), pair.split('=').back());
        QCOMPARE(hasProblem("file-read-again"_code), isFound);
    }

    void aDestinationAlwaysFollowsTheSource()
    {
        set(1, "transformer/inboundDataType", "XML");
        changeDataType(source, TemplateSide::Outbound, u"JSON"_s);
        QCOMPARE(connector(1).transformer.inbound.name, u"JSON"_s);
        QVERIFY(!mayChooseDataType(m_document->tree(), lab, TemplateSide::Inbound, u"XML"_s));
        QVERIFY(mayChooseDataType(m_document->tree(), lab, TemplateSide::Outbound, u"XML"_s));
    }

    void aConnectorGetsItsSettingsBackUntilItIsSaved()
    {
        openStored(m_document->tree());
        const PropertyTree original = m_document->tree();
        changeConnector(1, u"File Writer"_s);
        set(1, "properties/outputPattern", "a.txt");
        changeConnector(1, u"TCP Sender"_s);
        changeConnector(1, u"HTTP Sender"_s);
        QVERIFY(m_document->tree() == original);
        changeConnector(1, u"File Writer"_s);
        QCOMPARE(connector(1).properties.value("outputPattern"), "a.txt");
        QVERIFY(!writeProperties(m_document->tree()).contains("hunter2"));

        m_document->save();
        QVERIFY(waitForIdle() && !m_document->isModified());
        changeConnector(1, u"HTTP Sender"_s);
        QCOMPARE(connector(1).properties.value("password"), "");
    }

    void sharedSettingsKeepTheirLatestValue()
    {
        const QByteArray port = "listenerConnectorProperties/port";
        changeConnector(0, u"TCP Listener"_s, 7000);
        changeConnector(0, u"File Reader"_s);
        changeConnector(0, u"HTTP Listener"_s, 8080);
        changeConnector(0, u"TCP Listener"_s, 8080);
        QCOMPARE(connector(0).properties.value(port), "7000");
        changeConnector(0, u"HTTP Listener"_s);
        set(0, "properties/" + port, "7001");
        changeConnector(0, u"TCP Listener"_s);
        QCOMPARE(connector(0).properties.value(port), "7001");
    }

    void aNewDestinationInheritsNothingFromAnUndoneOne()
    {
        const auto add = [](PropertyTree &tree) {
            addDestination(tree, u"New"_s, *connectorType(u"File Writer"_s));
        };
        edit(add);
        const MetaDataId id = m_document->channel().destinations.back().metaDataId;
        changeConnector(id, u"HTTP Sender"_s);
        set(id, "properties/password", "secret");
        changeConnector(id, u"File Writer"_s);
        m_document->undoStack()->setIndex(0);
        edit(add);
        changeConnector(id, u"HTTP Sender"_s);
        QCOMPARE(connector(id).properties.value("password"), "");
    }

    void aStepGetsItsSettingsBackWhereverItHasMoved()
    {
        addStep(lab, StepKind::Mapper, "variable", "second");
        addStep(lab, StepKind::Mapper, "variable", "first");
        const PropertyTree original = m_document->tree();
        changeStep(0, StepKind::JavaScript);
        changeStep(0, StepKind::Mapper);
        QVERIFY(m_document->tree() == original);

        changeStep(0, StepKind::Xslt);
        changeStep(1, StepKind::MessageBuilder);
        setInStep(1, "mapping", "'edited'");
        edit([](PropertyTree &tree) { removeSteps(tree, lab, {{0}}); });
        changeStep(0, StepKind::Mapper);
        QCOMPARE(step(0).value("variable"), "second");
        QCOMPARE(step(0).value("mapping"), "'edited'");
        QCOMPARE(step(0).value("sequenceNumber"), "0");
    }

    void onlyAnUneditedScriptIsGeneratedAgain()
    {
        addStep(lab, StepKind::Mapper, "variable", "a");
        changeStep(0, StepKind::JavaScript, "first");
        changeStep(0, StepKind::Mapper);
        changeStep(0, StepKind::JavaScript, "second");
        QCOMPARE(step(0).value("script"), "second");
        setInStep(0, "script", "typed");
        for (int round = 0; round < 2; ++round) {
            changeStep(0, StepKind::Mapper);
            changeStep(0, StepKind::JavaScript, "third");
            QCOMPARE(step(0).value("script"), "typed");
        }
    }

    void anIteratorGetsItsStepsBack()
    {
        addStep(lab, StepKind::Iterator, "properties/target", "msg['OBX']");
        edit([](PropertyTree &tree) {
            insertSteps(tree, lab, {0, 0}, {newStep(StepKind::Mapper, lab.part)});
        });
        changeStep(0, StepKind::Mapper);
        addStep(lab, StepKind::Mapper, "variable", "before");
        changeStep(1, StepKind::Iterator);
        const PropertyTree *inner = stepElement(m_document->tree(), lab, {1, 0});
        QVERIFY(inner);
        QCOMPARE(inner->value("sequenceNumber"), "1-0");
    }

    void anAttachmentHandlerGetsItsPropertiesBack()
    {
        const auto choose = [this](const AttachmentHandlerConfig &handler) {
            edit([&](PropertyTree &tree) { setAttachmentHandler(tree, handler); });
        };
        choose({u"JavaScript"_s, {}, {{u"javascript.script"_s, u"return message;"_s}}});
        choose({u"None"_s, {}, {}});
        choose({u"JavaScript"_s, {}, {}});
        QCOMPARE(m_document->channel().attachmentHandler.properties.value(u"javascript.script"_s),
                 u"return message;");
    }

    void laterDataTypesFollow()
    {
        addStep(lab, StepKind::Mapper, "variable", "a"); // It leaves the message as it is.
        changeInbound(u"DELIMITED"_s);
        QCOMPARE(dataTypes(), u"DELIMITED DELIMITED DELIMITED DELIMITED DELIMITED DELIMITED");
        MetaDataId added = 0;
        edit([&](PropertyTree &tree) {
            added = addDestination(tree, u"New"_s, *connectorType(u"File Writer"_s));
        });
        QCOMPARE(dataTypes(added), dataTypes());

        const QByteArray delimiter = "serializationProperties/columnDelimiter";
        set(0, "transformer/inboundProperties/" + delimiter, ";");
        changeInbound(u"JSON"_s);
        QCOMPARE(dataTypes(added), u"JSON JSON JSON JSON JSON JSON");
        changeInbound(u"DELIMITED"_s);
        QCOMPARE(connector(0).transformer.inbound.properties.value(delimiter), ";");
    }

    void acknowledgmentsStayHl7WhenMessagesBecomeRaw()
    {
        changeInbound(u"HL7V2"_s);
        changeInbound(u"RAW"_s);
        QCOMPARE(dataTypes(), u"RAW RAW RAW RAW HL7V2 HL7V2");
    }

    void aTemplateAStepOrTheUserDecidesADataType()
    {
        set(1, "transformer/outboundTemplate", "text");
        changeInbound(u"XML"_s);
        QCOMPARE(dataTypes(), u"XML XML XML RAW RAW RAW");
        m_document->undoStack()->setIndex(0);

        addStep(source, StepKind::JavaScript, "script", "msg = 'text';");
        changeInbound(u"XML"_s);
        QCOMPARE(dataTypes(), u"XML RAW RAW RAW RAW RAW");
        m_document->undoStack()->setIndex(0);

        changeDataType(lab, TemplateSide::Outbound, u"XML"_s);
        changeInbound(u"XML"_s);
        changeInbound(u"HL7V2"_s);
        QCOMPARE(dataTypes(), u"HL7V2 HL7V2 HL7V2 XML XML XML");
        m_document->undoStack()->setIndex(0);
        changeInbound(u"JSON"_s); // The choice has been undone too.
        QCOMPARE(dataTypes(), u"JSON JSON JSON JSON JSON JSON");
    }

    void anImportedSourceLeavesWhatDestinationsSend()
    {
        changeInbound(u"HL7V2"_s);
        PropertyTree exported = *m_document->tree().find("sourceConnector");
        exported.name = "connector";
        exported.set("transformer/outboundDataType", "XML");
        const auto imported = require(
            authoring::importChannelPart(m_document->channel(), writeProperties(exported), {}));
        const PropertyTree *types = imported.document.find(
            "destinationConnectors/connector/transformer");
        QCOMPARE(types->trimmed("inboundDataType"), u"XML");
        QCOMPARE(types->trimmed("outboundDataType"), u"HL7V2");
    }

    void anImportedDestinationStillPassesTheMessageThrough()
    {
        const QByteArray exported = writeProperties(
            *m_document->tree().find("destinationConnectors/connector"));
        changeInbound(u"XML"_s);
        const auto imported = require(
            authoring::importChannelPart(m_document->channel(), exported, {}));
        edit([&](PropertyTree &tree) { tree = imported.document; });
        QCOMPARE(dataTypes(imported.connector), u"XML XML XML XML RAW RAW");
    }

    void acknowledgmentsStayValidated()
    {
        changeInbound(u"HL7V2"_s);
        set(1, "properties/destinationConnectorProperties/validateResponse", "true");
        changeInbound(u"XML"_s);
        QCOMPARE(dataTypes(), u"XML XML XML XML HL7V2 HL7V2");
    }

    void aPairThatGarblesIsReported_data()
    {
        QTest::addColumn<QString>("inbound");
        QTest::addColumn<QString>("outbound");
        QTest::addColumn<int>("warnings");
        QTest::newRow("delimited to HL7") << "DELIMITED" << "HL7V2" << 1;
        QTest::newRow("HL7 to JSON") << "HL7V2" << "JSON" << 1;
        QTest::newRow("JSON to XML") << "JSON" << "XML" << 1;
        QTest::newRow("HL7 to XML") << "HL7V2" << "XML" << 0;
        QTest::newRow("XML to HL7") << "XML" << "HL7V2" << 0;
        QTest::newRow("JSON to raw") << "JSON" << "RAW" << 0;
        QTest::newRow("the same") << "JSON" << "JSON" << 0;
    }
    void aPairThatGarblesIsReported()
    {
        QFETCH(QString, inbound);
        QFETCH(QString, outbound);
        QFETCH(int, warnings);
        changeInbound(inbound);
        changeDataType(lab, TemplateSide::Outbound, outbound);
        QCOMPARE(dataTypeWarnings(), QStringList()); // Nothing uses the encoded content yet.
        set(1, "properties/content", "${message.encodedData}");
        QCOMPARE(dataTypeWarnings().size(), warnings);
        addStep(lab, StepKind::Mapper, "variable", "a");
        QCOMPARE(dataTypeWarnings().size(), warnings);
        addStep(lab, StepKind::JavaScript, "script", "msg = convert(msg);");
        QCOMPARE(dataTypeWarnings(), QStringList());
    }

    void changesAreLocated()
    {
        using enum ProblemPart;
        const auto at = [](std::optional<MetaDataId> id, ProblemPart part, const char *item = "",
                           const char *field = "") {
            return ProblemLocation{id, part, QString::fromUtf8(item), 0, field};
        };
        set(1, "properties/username", "other");
        QVERIFY(locationOfUndo() == at(1, Properties, "username"));
        changeConnector(1, u"File Writer"_s);
        QVERIFY(locationOfUndo() == at(1, Properties));
        edit([](PropertyTree &tree) { removeDestination(tree, 1); });
        QVERIFY(locationOfUndo() == at(1, Properties));
        changeInbound(u"XML"_s);
        QVERIFY(locationOfUndo() == at(0, Transformer, "", "inboundDataType"));
        edit([](PropertyTree &tree) { tree.set("deployScript", "a();"); });
        QVERIFY(locationOfUndo() == at({}, Scripts, "Deploy"));
        edit([](PropertyTree &tree) { tree.set("properties/messageStorageMode", "DISABLED"); });
        QVERIFY(locationOfUndo() == at({}, Summary, "storage"));

        for (const char *name : {"c", "b", "a"})
            addStep(lab, StepKind::Mapper, "variable", name);
        setInStep(1, "defaultValue", "1");
        QVERIFY(locationOfUndo() == at(1, Transformer, "1", "defaultValue"));
        edit([](PropertyTree &tree) { removeSteps(tree, lab, {{1}}); });
        QVERIFY(locationOfUndo() == at(1, Transformer, "1"));
    }
};

MILLRACE_GUI_TEST(TestTypeChanges)

} // namespace tst_type_changes

#include "tst_type_changes.moc"
