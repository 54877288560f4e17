// SPDX-License-Identifier: GPL-3.0-or-later
// Tests channel validation, and that only errors prevent deployment.
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "engine/model/monitoring/alert.h"
#include "engine/services/engine.h"
#include "tests/support/free_port.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDirIterator>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QtTest>

namespace tst_channel_check {

using namespace millrace;
using testing::freePort;

namespace {

using Edit = std::function<void(PropertyTree &channel)>;

QByteArray fileText(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no %s", qPrintable(path));
    return file.readAll();
}

// Returns a channel file with its ID and folder placeholders replaced.
ChannelConfig caseChannel(const QString &name, const QString &out)
{
    QByteArray xml = fileText(name);
    xml.replace("@OUT@", out.toUtf8()).replace("@IN@", out.toUtf8());
    const auto channel = authoring::readChannelFile(xml);
    if (!channel)
        qFatal("%s: %s", qPrintable(name), qPrintable(channel.error().message));
    return *channel;
}

PropertyTree &destination(PropertyTree &channel, size_t row)
{
    return channel.child("destinationConnectors")->children[row];
}

PropertyTree step(const char *className, const char *name,
                  std::initializer_list<std::pair<const char *, QByteArray>> values)
{
    PropertyTree element;
    element.name = className;
    element.set("name", name);
    element.set("sequenceNumber", "0");
    element.set("enabled", "true");
    for (const auto &[key, value] : values)
        element.set(key, value);
    return element;
}

PropertyTree javaScript(const QByteArray &script)
{
    return step("com.mirth.connect.plugins.javascriptstep.JavaScriptStep", "mine",
                {{"script", script}});
}

// Behind those there are.
void add(PropertyTree &list, PropertyTree element)
{
    element.set("sequenceNumber", QByteArray::number(list.children.size()));
    list.children.push_back(std::move(element));
}

Edit sourceStep(PropertyTree element)
{
    return [element](PropertyTree &channel) {
        add(*channel.find("sourceConnector/transformer/elements"), element);
    };
}

// A rule that compares a field with values, and a Mapper with this mapping.
Edit rule(const QByteArrayList &values, const char *condition = "EQUALS")
{
    PropertyTree element = step(
        "com.mirth.connect.plugins.rulebuilder.RuleBuilderRule", "type",
        {{"field", "msg['MSH']['MSH.9']['MSH.9.1'].toString()"}, {"condition", condition}});
    element.set("values", {});
    for (const QByteArray &value : values)
        element.child("values")->children.push_back({"string", {}, value, {}});
    return [element](PropertyTree &channel) {
        add(*channel.find("sourceConnector/filter/elements"), element);
    };
}

PropertyTree mapper(const QByteArray &mapping, const QByteArray &defaultValue = {})
{
    return step("com.mirth.connect.plugins.mapper.MapperStep", "map",
                {{"variable", "v"},
                 {"mapping", mapping},
                 {"defaultValue", defaultValue},
                 {"scope", "CHANNEL"}});
}

Edit setting(const char *path, const QByteArray &value)
{
    return [path, value](PropertyTree &channel) { channel.set(path, value); };
}

Edit destinationSetting(size_t row, const char *path, const QByteArray &value)
{
    return [=](PropertyTree &channel) { destination(channel, row).set(path, value); };
}

// "Error syntax-error 0 Transformer 1:2": severity, code, connector, part, item and line.
QByteArray written(const ChannelProblem &problem)
{
    static const QByteArrayList parts{
        "Summary",      "Storage",       "DataTypes",   "Attachments",         "Dependencies",
        "Properties",   "Filter",        "Transformer", "ResponseTransformer", "Scripts",
        "CodeTemplate", "GlobalScripts", "LinkedFolder"};
    const QByteArray connector = problem.location.connector
        ? QByteArray::number(*problem.location.connector)
        : QByteArray("-");
    return QByteArrayList{
        problem.isError() ? "Error" : "Warning",
        problem.isAboutPortability() ? QByteArray("Portability") : problem.diagnostic.code,
        connector, parts.at(int(problem.location.part)),
        problem.location.item.toUtf8() + ':' + QByteArray::number(problem.location.line)}
        .join(' ');
}

} // namespace

class TestChannelCheck : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void finds_data();
    void finds();
    void aDestinationIsNeverLeftOut();
    void findsAllAtOnce();
    void aRunningChannelKeepsItsPort();
    void channelsMayTakeTurnsOnAPort();
    void seesTheLatestVersionsOfOthers();
    void findsNamesAndCircles();
    void triesDestinationsWhenAsked();
    void goldenChannelsRaiseNoFalseAlarm();
    void warnsAboutWhatOieLacks_data();
    void warnsAboutWhatOieLacks();
    void checksSharedCodeAndExports();
    void checksCodeThatNoChannelRuns();
    void checksNamesInABatchScript();
    void anAlertOnWarningsIsNotPortable();
    void templatesThatClashAreStillFound();

private:
    ChannelConfig channel(const Edit &edit) const
    {
        PropertyTree document = caseChannel(
                                    test::sourcePath("tests/cases/adt_mllp_basic/channel.xml"),
                                    m_folder->path())
                                    .document;
        document.set("sourceConnector/properties/listenerConnectorProperties/port",
                     QByteArray::number(m_port));
        document.set("exportData/metadata/userId", "1"); // As in a file from OIE.
        edit(document);
        const auto read = authoring::readChannel(document);
        if (!read)
            qFatal("%s", qPrintable(read.error().message));
        return *read;
    }
    std::vector<ChannelProblem> check(const ChannelConfig &config) const
    {
        auto problems = m_engine->channels().checkChannel(config);
        problems.waitForFinished();
        return problems.result();
    }
    QByteArrayList found(const ChannelConfig &config) const
    {
        QByteArrayList all;
        for (const ChannelProblem &problem : check(config))
            all << written(problem);
        return all;
    }
    QByteArrayList foundInWorkspace() const
    {
        QByteArrayList all;
        for (const ChannelProblem &problem : m_engine->channels().checkWorkspace().result())
            all << written(problem);
        return all;
    }
    Result<void> save(const ChannelConfig &config)
    {
        auto saved = m_engine->channels().saveChannel(config, Unconditional());
        saved.waitForFinished();
        return saved.result();
    }
    Result<void> deploy(const ChannelId &id)
    {
        auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, id);
        deployed.waitForFinished();
        return deployed.result();
    }
    // Another channel on the same port.
    ChannelConfig twin() const
    {
        return channel([](PropertyTree &document) {
            document.set("id", "22222222-53ee-46a0-8f0b-3f6c2e7a3f5d");
            document.set("name", "Twin");
        });
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
    int m_port = 0;
};

void TestChannelCheck::init()
{
    m_engine.reset();
    m_folder = std::make_unique<QTemporaryDir>();
    m_port = freePort();
    auto opened = Engine::open({.dataDir = m_folder->filePath(u"data"_s)});
    QVERIFY2(opened.ok(), opened ? "" : qPrintable(opened.error().message));
    m_engine = std::move(*opened);
}

void TestChannelCheck::finds_data()
{
    QTest::addColumn<Edit>("edit");
    QTest::addColumn<QByteArrayList>("expected"); // as written() has it
    QTest::addColumn<QString>("sentence"); // part of the first
    const auto row = [](const char *name, const Edit &edit, const QByteArrayList &expected,
                        const char *sentence) {
        QTest::newRow(name) << edit << expected << QString::fromUtf8(sentence);
    };
    const char *const responseVariable =
        "sourceConnector/properties/sourceConnectorProperties/responseVariable";
    const char *const folder = "properties/host";

    row("nothing", [](PropertyTree &) {}, {}, "");
    row("a name twice", destinationSetting(1, "name", "to file"),
        {"Error duplicate-name 2 Properties name:0"}, "Two destinations are named \"to file\"");
    row(
        "a source queue without storage",
        [](PropertyTree &c) {
            c.set("properties/messageStorageMode", "METADATA");
            c.set("sourceConnector/properties/sourceConnectorProperties/respondAfterProcessing",
                  "false");
            c.set("sourceConnector/properties/sourceConnectorProperties/responseVariable", "None");
        },
        {"Error insufficient-storage-mode 0 Storage :0"},
        "Source: the source queue is on, but the message storage mode METADATA");
    row(
        "a destination queue without storage",
        [](PropertyTree &c) {
            c.set("properties/messageStorageMode", "RAW");
            destination(c, 0).set("properties/destinationConnectorProperties/queueEnabled", "true");
        },
        {"Error insufficient-storage-mode 1 Storage :0"},
        "Destination 1 \"to file\": the destination queue is on");
    row("an unknown connector", destinationSetting(1, "transportName", "Fax Sender"),
        {"Error missing-plugin 2 Properties :0"}, "no connector named \"Fax Sender\"");
    row("an unknown data type", setting("sourceConnector/transformer/outboundDataType", "FHIR"),
        {"Error missing-plugin 0 DataTypes :0"}, "Source, outbound data type: ");
    row("a port that is none",
        setting("sourceConnector/properties/listenerConnectorProperties/port", "99999"),
        {"Error invalid-setting 0 Properties listenerConnectorProperties/port:0"},
        "Source (TCP Listener), Local port: it is \"99999\", but it must be");
    row("pruning without a schedule",
        setting("exportData/metadata/pruningSettings/pruneContentDays", "7"),
        {"Warning pruner-off - Summary exportData/metadata/pruningSettings/pruneContentDays:0"},
        "schedule is off");
    row("a negative pruning period",
        setting("exportData/metadata/pruningSettings/pruneMetaDataDays", "-1"),
        {"Warning negative-pruning-period - Summary "
         "exportData/metadata/pruningSettings/pruneMetaDataDays:0"},
        "turns pruning off");
    row(
        "appending through a temporary file",
        [](PropertyTree &c) {
            destination(c, 0).set("properties/outputAppend", "true");
            destination(c, 0).set("properties/temporary", "true");
        },
        {"Warning cannot-append 1 Properties outputAppend:0"}, "no effect");
    row("a port as the address",
        setting("sourceConnector/properties/listenerConnectorProperties/host", "18001"),
        {"Error invalid-setting 0 Properties listenerConnectorProperties/host:0"}, "not a number");
    row("a setting's own rule",
        setting("sourceConnector/properties/sourceConnectorProperties/processingThreads", "0"),
        {"Error invalid-setting 0 Properties sourceConnectorProperties/processingThreads:0"},
        "Source (TCP Listener), Max processing threads: this must be a whole number");
    row("a template that is none", destinationSetting(0, "properties/template", "#if($mrn)"),
        {"Warning invalid-template 1 Properties template:0"},
        "Destination 1 \"to file\" (File Writer), Template: the template is invalid");
    row("a template that cannot work", destinationSetting(0, "properties/template", "${mrn} #end"),
        {"Warning invalid-template 1 Properties template:0"}, "it fails for every message");
    for (const char *call : {"$date.format('y', $mrn, $mrn)", "#if($mrn.chars())#end",
                             "$date.calendar.time.toGMTString()", "#parse('other.vm')"})
        row(call, destinationSetting(0, "properties/template", call),
            {"Warning unsupported-in-template 1 Properties template:0"}, "Template: ");
    row("a pattern in a template",
        destinationSetting(0, "properties/template", "$mrn.replaceAll('(', '')"),
        {"Warning invalid-regex 1 Properties template:0"}, "Template: ");
    row("calls that work",
        destinationSetting(0, "properties/template",
                           "$mrn.substring($mrn, $mrn).split('(?<=a.?)') $date.format($mrn, $mrn) "
                           "$date.get('y').trim() $message.encodedData.length() $mrn.chars"),
        {}, "");
    row("calls that are too costly to try",
        destinationSetting(0, "properties/template",
                           QByteArray("$mrn.repeat(268000000) ").repeated(200)),
        {}, "");
    row("the strict parser on one side",
        setting(
            "sourceConnector/transformer/inboundProperties/serializationProperties/useStrictParser",
            "true"),
        {"Warning impossible-path 0 Transformer 0:3"}, "");
    const auto replacing = [](const QByteArray &pattern) {
        PropertyTree element = mapper("'abc'");
        element.set("replacements/pair/left", pattern);
        element.set("replacements/pair/right", "'('");
        return sourceStep(element);
    };
    row("a lookbehind of varying length", replacing("'(?<=a.{0,3})\\\\('"), {}, "");
    row("an invalid pattern", replacing("'a' + '\\('"), {"Warning invalid-regex 0 Transformer 1:0"},
        "the regular expression cannot be used: ')' is missing");
    row("a word with a dollar sign", destinationSetting(0, "properties/template", "$ref $ref"), {},
        "");
    row("words that are set or escaped",
        destinationSetting(0, "properties/template", "$mrn $UUID $remoteAddress #[[$ref]]#"), {},
        "");
    row("a setting that is not shown", destinationSetting(0, "properties/timeout", "0.5 s"), {},
        "");
    row("no folder to write to", destinationSetting(0, folder, " "),
        {"Error invalid-setting 1 Properties host:0"},
        "Destination 1 \"to file\" (File Writer), Directory: this setting is required, but it is "
        "empty.");
    row("no name of the file", destinationSetting(0, "properties/outputPattern", ""),
        {"Error invalid-setting 1 Properties outputPattern:0"},
        "File name: this setting is required, but it is empty.");
    row(
        "a setting that is not in the file",
        [](PropertyTree &c) {
            std::erase_if(
                destination(c, 0).child("properties")->children,
                [](const PropertyTree &setting) { return setting.name == "outputPattern"; });
        },
        {"Error invalid-setting 1 Properties outputPattern:0"},
        "File name: this setting is required, but it is empty.");
    row("empty files", destinationSetting(0, "properties/template", ""),
        {"Warning empty-template 1 Properties template:0"},
        "Destination 1 \"to file\" (File Writer), Template: this setting is empty, so the "
        "destination will send empty content");
    row("no channel to write to", destinationSetting(1, "properties/channelId", ""),
        {"Error invalid-setting 2 Properties channelId:0"},
        "Channel: this setting is required, but it is empty.");
    row("a handler of attachments", setting("properties/attachmentProperties/type", "Custom"),
        {"Error missing-plugin - Attachments :0"}, "Attachment handler \"Custom\": ");
    row(
        "a batch of what can't be split",
        [](PropertyTree &c) {
            c.set("sourceConnector/properties/sourceConnectorProperties/processBatch", "true");
            for (const char *path : {"inbound", "outbound"}) {
                c.set(QByteArray("sourceConnector/transformer/") + path + "DataType", "HL7V2");
                c.set(QByteArray("sourceConnector/transformer/") + path
                          + "Properties/batchProperties/splitType",
                      "JavaScript");
            }
        },
        {"Error invalid-batch 0 DataTypes :0"}, "Source, Process Batch: no batch script was set.");
    row("a step of an unknown kind", sourceStep(step("com.acme.FancyStep", "fancy", {})),
        {"Error missing-plugin 0 Transformer 1:0"},
        "Source, step 2 'fancy': a step of the kind FancyStep is not supported");
    row("a step's syntax", sourceStep(javaScript("var a = 1;\nvar b = ;")),
        {"Error syntax-error 0 Transformer 1:2"}, "Source, step 2 'mine', line 2: ");
    row(
        "a rule's syntax",
        [](PropertyTree &c) {
            PropertyTree rule = javaScript("return (1;");
            rule.name = "com.mirth.connect.plugins.javascriptrule.JavaScriptRule";
            add(*destination(c, 0).find("filter/elements"), rule);
        },
        {"Error syntax-error 1 Filter 0:1"}, "Destination 1 \"to file\", rule 1 'mine', line 1: ");
    row(
        "a response step's syntax",
        [](PropertyTree &c) {
            add(*destination(c, 0).find("responseTransformer/elements"), javaScript("}"));
        },
        {"Error syntax-error 1 ResponseTransformer 0:1"},
        "Response of Destination 1 \"to file\", step 1 'mine', line 1: ");
    row("a mapping's syntax",
        sourceStep(step("com.mirth.connect.plugins.mapper.MapperStep", "map",
                        {{"variable", "v"}, {"mapping", "msg["}, {"scope", "CHANNEL"}})),
        {"Error syntax-error 0 Transformer 1:0"}, "Source, step 2 'map': ");
    row("a script's syntax", setting("deployScript", "// first\nif ("),
        {"Error syntax-error - Scripts Deploy:2"}, "Deploy script, line 2: ");
    row("a script's file",
        sourceStep(step("com.mirth.connect.plugins.scriptfilestep.ExternalScriptStep", "file",
                        {{"scriptPath", "/nowhere/x.js"}})),
        {"Error unreadable-script-file 0 Transformer 1:0"},
        "Source, step 2 'file': the script file /nowhere/x.js cannot be read");
    row(
        "a syntax error in a disabled step",
        [](PropertyTree &c) {
            PropertyTree disabled = javaScript("}");
            disabled.set("enabled", "false");
            add(*c.find("sourceConnector/transformer/elements"), disabled);
        },
        {}, "");
    row(
        "an error in a disabled destination",
        [](PropertyTree &c) {
            destination(c, 1).set("transportName", "Fax Sender");
            destination(c, 1).set("enabled", "false");
        },
        {}, "");

    row("a folder that can't be made", destinationSetting(0, folder, "/dev/null/out"),
        {"Warning missing-folder 1 Properties host:0"},
        "Destination 1 \"to file\" (File Writer), Directory: the folder /dev/null/out does not "
        "exist and can't be created.");
    row(
        "a folder that can be made",
        [this](PropertyTree &c) {
            destination(c, 0).set("properties/host", m_folder->filePath(u"a/b"_s).toUtf8());
        },
        {}, "");
    row(
        "a channel that is needed",
        [](PropertyTree &c) {
            PropertyTree id;
            id.name = "string";
            id.text = "gone";
            c.set("exportData/dependencyIds", {});
            c.find("exportData/dependencyIds")->children.push_back(id);
        },
        {"Warning missing-dependency - Dependencies :0"},
        "The channel depends on one that is not in this workspace (gone).");
    row("a channel that is written to", destinationSetting(1, "properties/channelId", "gone"),
        {"Warning unknown-channel 2 Properties channelId:0"},
        "there is no channel with the id gone");
    row("a destination by name",
        sourceStep(
            javaScript("\ndestinationSet.remove('Nobody');\ndestinationSet.remove('to file');")),
        {"Warning unknown-destination 0 Transformer 1:2"}, "no destination is named \"Nobody\"");
    row(
        "a destination by number",
        [](PropertyTree &c) {
            PropertyTree filter = step(
                "com.mirth.connect.plugins.destinationsetfilter.DestinationSetFilterStep", "to",
                {{"field", "1"}, {"behavior", "REMOVE"}, {"condition", "EXISTS"}});
            filter.set("metaDataIds", {});
            for (const char *number : {"1", "7"}) {
                PropertyTree id;
                id.name = "int";
                id.text = number;
                filter.child("metaDataIds")->children.push_back(id);
            }
            add(*c.find("sourceConnector/transformer/elements"), filter);
        },
        {"Warning unknown-destination 0 Transformer 1:0"}, "there is no destination 7");
    const auto source = [](std::vector<std::pair<QByteArray, QByteArray>> values,
                           const char *mode = "DEVELOPMENT") -> Edit {
        return [=](PropertyTree &c) {
            c.set("properties/messageStorageMode", mode);
            for (const auto &[key, value] : values)
                c.set("sourceConnector/properties/sourceConnectorProperties/" + key, value);
        };
    };
    const char *const offer = "Warning source-queue-needed 0 Properties "
                              "sourceConnectorProperties/respondAfterProcessing:0";
    row("a batch that is answered first", source({{"processBatch", "true"}}), {}, "");
    row("a batch that is answered last",
        source({{"processBatch", "true"}, {"firstResponse", "false"}}), {offer},
        "Turn on the source queue. The acknowledgment is then sent before processing");
    row("a batch that a destination answers",
        source({{"processBatch", "true"}, {"responseVariable", "d1"}}), {offer},
        "no longer gets the response \"d1\"");
    row("a batch that is not stored", source({{"processBatch", "true"}}, "METADATA"), {offer},
        "with a storage mode that allows it");
    row("a batch with a source queue",
        source({{"processBatch", "true"},
                {"firstResponse", "false"},
                {"responseVariable", "None"},
                {"respondAfterProcessing", "false"}}),
        {}, "");
    row("a response that nobody gives", setting(responseVariable, "d9"),
        {"Warning unknown-response 0 Properties sourceConnectorProperties/responseVariable:0"},
        "the response is set to \"d9\"");
    row(
        "a response that a script puts",
        [=](PropertyTree &c) {
            c.set(responseVariable, "mine");
            c.set("postprocessingScript", "responseMap.put('mine', 'x');");
        },
        {}, "");
    row("a variable in a script", sourceStep(javaScript("\nlogger.info($('mrm'));")),
        {"Warning undefined-map-variable 0 Transformer 1:2"},
        "nothing in this channel sets the variable \"mrm\".");
    row("a variable in a template", destinationSetting(0, "properties/template", "A\n${mrm}"),
        {"Warning undefined-map-variable 1 Properties template:2"},
        "Destination 1 \"to file\" (File Writer), Template, line 2: nothing in this channel sets");
    row(
        "variables that are set",
        [](PropertyTree &c) {
            destination(c, 0).set("properties/template",
                                  "${mrn} ${remoteAddress} ${message.encodedData} "
                                  "${date.get('yyyy')} $!{maybe} ${UUID} ${late}");
            c.set("postprocessingScript", "$('segments'); $('d1');");
            add(*c.find("sourceConnector/transformer/elements"),
                javaScript("connectorMap.get('mirth_type');"));
            add(*destination(c, 1).find("transformer/elements"),
                step("com.mirth.connect.plugins.mapper.MapperStep", "map",
                     {{"variable", "late"}, {"mapping", "1"}, {"scope", "CHANNEL"}}));
        },
        {}, "");
    row("variables with computed names",
        sourceStep(javaScript("for (var k in msg) channelMap.put(k, 1);\n$('anything');")), {}, "");
    row("a function",
        sourceStep(javaScript(
            "toIso(1);\nparseInt('1');\nown();\nfunction own() { validate('', '', []); }")),
        {"Warning undefined-function 0 Transformer 1:1"}, "there is no function toIso()");
    row("an undeclared variable",
        sourceStep(javaScript("var iso = 1;\n$c('a', iso ? isoo : isoo);")),
        {"Warning undeclared-variable 0 Transformer 1:2"}, "isoo is not declared");
    row("variables that are declared",
        sourceStep(javaScript(
            "var a, b = 1, {c, d: [e]} = {c: 1, d: []}; f = 2;\n"
            "function g(h, i) { return h + i + arguments.length; }\n"
            "try { [1].map(j => j).map((k, l) => k + l).map(g); } catch (m) { logger.info(m); }\n"
            "outer: for each (n in msg..OBX.(child == 1)) { continue outer; }\n"
            "if (typeof o != 'undefined') logger.info(o + a + b + c + e + f + n.@id + n.*::name);\n"
            "default xml namespace = '';")),
        {}, "");
    row("a value without quotes", rule({"'A08'", "ADT^A01"}),
        {"Warning unquoted-text 0 Filter 0:2"},
        "Source, rule 1 'type', value 2: A01 is not defined. Literal text needs quotes.");
    row("two values in one row", rule({"'ADT' || 'ORU'"}),
        {"Warning operator-precedence 0 Filter 0:0"}, "Give each value a row");
    row("a stylesheet with a prolog",
        sourceStep(step("com.mirth.connect.plugins.xsltstep.XsltStep", "x",
                        {{"sourceXml", "msg"},
                         {"resultVariable", "x"},
                         {"template",
                          "<?xml version='1.0'?>\n<a:b xmlns:a='u' x:version='1.0' "
                          "xmlns:x='http://www.w3.org/1999/XSL/Transform'>c d</a:b>"}})),
        {}, "");
    row("a default without quotes", sourceStep(mapper("msg['PID']['PID.3']", "unknown")),
        {"Warning unquoted-text 0 Transformer 1:0"}, "default value: unknown is not defined.");
    row(
        "a replacement without quotes",
        [](PropertyTree &c) {
            PropertyTree step = mapper("msg['PID']['PID.8']");
            step.set("replacements", {});
            PropertyTree pair{"org.apache.commons.lang3.tuple.ImmutablePair", {}, {}, {}};
            pair.set("left", "'M'");
            pair.set("right", "Male");
            step.child("replacements")->children.push_back(pair);
            add(*c.find("sourceConnector/transformer/elements"), step);
        },
        {"Warning unquoted-text 0 Transformer 1:1"}, "replacement 1: Male is not defined.");
    row(
        "a value without quotes in an Iterator",
        [](PropertyTree &c) {
            PropertyTree iterator = step("com.mirth.connect.model.IteratorStep", "each", {});
            iterator.set("properties/target", "msg['OBX']");
            iterator.set("properties/indexVariable", "i");
            iterator.set("properties/children", {});
            PropertyTree inner = mapper("msg['OBX'][i]['OBX.5']", "none");
            inner.set("sequenceNumber", "0");
            iterator.find("properties/children")->children.push_back(inner);
            add(*c.find("sourceConnector/transformer/elements"), iterator);
        },
        {"Warning unquoted-text 0 Transformer 0:0"},
        "step 2 'each', 'map' in it, default value: none is not defined.");
    row("values that are not compared", rule({"ADT"}, "EXISTS"), {}, "");
    row(
        "values as people write them",
        [](PropertyTree &c) {
            for (const char *value : {"'ADT'",
                                      "\"A01\"",
                                      "1",
                                      "-2.5",
                                      "true",
                                      "null",
                                      "",
                                      "$('mrn')",
                                      "$c('mrn') + 'x'",
                                      "channelMap.get('mrn')",
                                      "msg['PID']['PID.3']['PID.3.1'].toString()",
                                      "msg.PID.(PID3 == 'x').toString()",
                                      "sourceMap.get('originalFilename')",
                                      "DateUtil.getCurrentDate('yyyy')",
                                      "new java.util.Date()",
                                      "Packages.java.lang.System.getenv('HOME')",
                                      "/[a-z]+/gi",
                                      "new RegExp('x', 'g')",
                                      "msg.PID.@kind",
                                      "<a>b</a>",
                                      "own + other",
                                      "mine(1).length",
                                      "{a: b}.a",
                                      "function (x) { return x; }",
                                      "typeof missing == 'undefined'",
                                      "[1, 'b'].indexOf('b')",
                                      "typeof tmp == 'xml' ? tmp['PID'] : 'b'",
                                      "Math.max(1, 2)"}) {
                PropertyTree &steps = *c.find("sourceConnector/transformer/elements");
                PropertyTree step = mapper(value, value);
                step.set("variable", "v" + QByteArray::number(steps.children.size()));
                add(steps, step);
            }
            c.set("preprocessingScript",
                  "var own = 1; function mine(x) { return ''; } return message;");
            add(*c.find("sourceConnector/transformer/elements"),
                javaScript("for each (var other in msg.OBX) { logger.info(other); }"));
        },
        {}, "");
    row(
        "words that come by an import",
        [](PropertyTree &c) {
            c.set("deployScript", "importPackage(java.util);");
            add(*c.find("sourceConnector/transformer/elements"), mapper("Locale"));
        },
        {}, "");
    row(
        "a code template's function",
        [](PropertyTree &c) {
            add(*c.find("sourceConnector/transformer/elements"), javaScript("toIso(1);"));
            c.set("exportData/codeTemplateLibraries/codeTemplateLibrary/id", "lib");
            c.set("exportData/codeTemplateLibraries/codeTemplateLibrary/name", "Dates");
            c.set("exportData/codeTemplateLibraries/codeTemplateLibrary/enabledChannelIds/string",
                  c.value("id"));
            PropertyTree code;
            code.name = "codeTemplate";
            code.set("id", "template");
            code.set("name", "toIso");
            code.set("contextSet/delegate/contextType", "SOURCE_FILTER_TRANSFORMER");
            code.set("properties/type", "FUNCTION");
            code.set("properties/code", "function toIso(date) { return date; }");
            c.set("exportData/codeTemplateLibraries/codeTemplateLibrary/codeTemplates", {});
            c.find("exportData/codeTemplateLibraries/codeTemplateLibrary/codeTemplates")
                ->children.push_back(code);
        },
        {}, "");
}

// Without a response transformer, what the reply goes through was not looked at, and the channel
// ran without the destination.
void TestChannelCheck::aDestinationIsNeverLeftOut()
{
    CodeTemplateLibrary library;
    library.id = library.name = u"Replies"_s;
    library.includeNewChannels = true;
    library.templates = {
        {u"f"_s, "function f( {", {CodeContext::ResponseTransformer}, u"template"_s}};
    QVERIFY(
        m_engine->configuration().saveCodeTemplateLibraries({library}, Unconditional()).result());
    const ChannelConfig config = channel([](PropertyTree &c) {
        PropertyTree &second = destination(c, 1);
        std::erase_if(second.children, [](const PropertyTree &child) {
            return child.name == "responseTransformer";
        });
        second.set("transformer/outboundDataType",
                   "DELIMITED"); // by rules of its own, so that the reply goes through a script
        second.set("transformer/outboundProperties/serializationProperties/columnDelimiter", "|");
    });
    QVERIFY(save(config).ok());
    const std::vector<ChannelProblem> problems = check(config);
    const ChannelProblem *error = firstError(problems);
    QVERIFY(error);
    QCOMPARE(written(*error), QByteArray("Error syntax-error - CodeTemplate template:1"));
    QVERIFY(!deploy(config.id).ok());
}

void TestChannelCheck::finds()
{
    QFETCH(Edit, edit);
    QFETCH(QByteArrayList, expected);
    QFETCH(QString, sentence);
    const ChannelConfig config = channel(edit);
    QVERIFY(save(config).ok()); // its code templates are the workspace's from here on
    const std::vector<ChannelProblem> problems = check(config);
    QByteArrayList all;
    for (const ChannelProblem &problem : problems)
        all << written(problem);
    QCOMPARE(all, expected);
    if (!problems.empty())
        QVERIFY2(problems.front().sentence().contains(sentence),
                 qPrintable(problems.front().sentence()));

    const Result<void> deployed = deploy(config.id);
    const ChannelProblem *error = firstError(problems);
    QVERIFY2(deployed.ok() == !error, deployed ? "" : qPrintable(deployed.error().message));
    if (error)
        QCOMPARE(
            deployed.error().message,
            u"Channel \"%1\" was not deployed. %2"_s.arg(config.name, error->sentenceWithCode()));
}

void TestChannelCheck::findsAllAtOnce()
{
    const ChannelConfig config = channel([](PropertyTree &c) {
        c.set("deployScript", "(");
        c.set("sourceConnector/properties/maxConnections", "many");
        add(*c.find("sourceConnector/transformer/elements"), javaScript("a b"));
        add(*c.find("sourceConnector/transformer/elements"), javaScript("\n)"));
        destination(c, 0).set("transportName", "Fax Sender");
        add(*destination(c, 1).find("transformer/elements"), javaScript("$c('nobody');"));
    });
    QCOMPARE(found(config),
             QByteArrayList({"Error syntax-error - Scripts Deploy:1",
                             "Error syntax-error 0 Transformer 1:1",
                             "Error syntax-error 0 Transformer 2:2",
                             "Error invalid-setting 0 Properties maxConnections:0",
                             "Error missing-plugin 1 Properties :0",
                             "Warning undefined-map-variable 2 Transformer 1:1"}));
}

void TestChannelCheck::aRunningChannelKeepsItsPort()
{
    const ChannelConfig other = twin();
    QVERIFY(save(other).ok());
    QVERIFY(deploy(other.id).ok());
    const ChannelConfig config = channel([](PropertyTree &) {});
    const std::vector<ChannelProblem> problems = check(config);
    QCOMPARE(problems.size(), size_t(1));
    QCOMPARE(written(problems[0]),
             QByteArray("Error port-in-use 0 Properties listenerConnectorProperties/port:0"));
    QCOMPARE(problems[0].sentence(),
             u"Source (TCP Listener), Local port: the channel \"Twin\" is running "
             "and listens on port %1. Choose another port, "
             "or stop that channel."_s.arg(m_port));
    QVERIFY(save(config).ok());
    QVERIFY(!deploy(config.id).ok());
    QVERIFY(!check(other).front().isError()); // it runs

    m_engine->deployment().apply(ChannelAction::Stop, other.id).waitForFinished();
    QVERIFY(deploy(config.id).ok());
}

void TestChannelCheck::channelsMayTakeTurnsOnAPort()
{
    ChannelConfig other = twin();
    QVERIFY(save(other).ok());
    QCOMPARE(found(channel([](PropertyTree &) {})),
             QByteArrayList{"Warning shared-port 0 Properties listenerConnectorProperties/port:0"});
    QCOMPARE(found(channel(setting("sourceConnector/properties/listenerConnectorProperties/host",
                                   "127.0.0.2"))),
             QByteArrayList());
    QCOMPARE(found(channel(setting("sourceConnector/properties/listenerConnectorProperties/host",
                                   "0.0.0.0")))
                 .size(),
             1);

    other.document.set("exportData/metadata/enabled", "false");
    QVERIFY(save(*authoring::readChannel(other.document)).ok());
    QCOMPARE(found(channel([](PropertyTree &) {})), QByteArrayList());
}

// What a check has found out about another channel must not outlive that version.
void TestChannelCheck::seesTheLatestVersionsOfOthers()
{
    const ChannelConfig config = channel(setting("deployScript", "logger.info($('lab.host'));"));
    PropertyTree other = twin().document;
    const auto codesWith = [&](const char *path, const QByteArray &value) {
        other.set(path, value);
        QByteArrayList codes;
        if (!save(*authoring::readChannel(other)))
            return codes << "not saved";
        for (const ChannelProblem &problem : check(config))
            codes << problem.diagnostic.code.split('/').front();
        return codes;
    };
    QCOMPARE(codesWith("deployScript", "$('lab.host'); $g('lab', 1);"),
             QByteArrayList({"shared-port", "undefined-map-variable"}));
    QCOMPARE(codesWith("deployScript", "$g('lab.host', 1);"), QByteArrayList{"shared-port"});
    QCOMPARE(codesWith("sourceConnector/properties/listenerConnectorProperties/port",
                       QByteArray::number(freePort())),
             QByteArrayList());
}

void TestChannelCheck::findsNamesAndCircles()
{
    const auto needs = [](PropertyTree &document, const QByteArray &other) {
        PropertyTree id;
        id.name = "string";
        id.text = other;
        document.set("exportData/dependencyIds", {});
        document.find("exportData/dependencyIds")->children.push_back(id);
    };
    const ChannelConfig first = channel([](PropertyTree &) {});
    PropertyTree document = twin().document;
    document.set("sourceConnector/properties/listenerConnectorProperties/port",
                 QByteArray::number(freePort()));
    needs(document, first.id.toUtf8());
    QVERIFY(save(*authoring::readChannel(document)).ok());

    const ChannelConfig circular = channel(
        [&](PropertyTree &c) { needs(c, document.value("id")); });
    QVERIFY(check(circular).at(0).is("dependency-cycle"_code));
    QCOMPARE(found(circular), QByteArrayList{"Error dependency-cycle - Dependencies :0"});
    QCOMPARE(found(channel(setting("name", "Twin"))),
             QByteArrayList{"Error duplicate-name - Summary name:0"});
}

void TestChannelCheck::triesDestinationsWhenAsked()
{
    QTcpServer open;
    QVERIFY(open.listen(QHostAddress::LocalHost));
    const auto sender = [](PropertyTree &c, size_t row, int port) {
        PropertyTree &connector = destination(c, row);
        connector.set("transportName", "TCP Sender");
        connector.child("properties")->attributes = {
            {"class", "com.mirth.connect.connectors.tcp.TcpDispatcherProperties"}};
        connector.child("properties")->children.clear();
        connector.set("properties/remoteAddress", "127.0.0.1");
        connector.set("properties/remotePort", QByteArray::number(port));
        connector.set("properties/template", "${message.encodedData}");
    };
    const int closed = freePort();
    const ChannelConfig config = channel([&](PropertyTree &c) {
        sender(c, 0, open.serverPort());
        sender(c, 1, closed);
    });
    QVERIFY(check(config).empty()); // never by itself
    auto checked = m_engine->channels().checkDestinations(config);
    checked.waitForFinished();
    const std::vector<ChannelProblem> problems = checked.result();
    QCOMPARE(problems.size(), size_t(1));
    QCOMPARE(written(problems[0]),
             QByteArray("Warning unreachable-destination 2 Properties remoteAddress:0"));
    QVERIFY2(problems[0].text().contains(u"127.0.0.1:%1"_s.arg(closed)),
             qPrintable(problems[0].text()));
}

// The golden channels ran in OIE, so they must pass validation.
void TestChannelCheck::goldenChannelsRaiseNoFalseAlarm()
{
    QDirIterator files(test::sourcePath("tests/cases"), {u"channel*.xml"_s}, QDir::Files,
                       QDirIterator::Subdirectories);
    const QByteArray expectedFailures = fileText(
        test::sourcePath("tests/cases/expected_failures.txt"));
    QStringList alarms, missingKeys, comparedPatterns, emptySettings;
    int count = 0;
    while (files.hasNext()) {
        QByteArray xml = fileText(files.next());
        const QByteArray caseName = files.fileInfo().dir().dirName().toUtf8();
        if (expectedFailures.contains("\n    " + caseName + '\n'))
            continue; // Known not to deploy.
        xml.replace("@OUT@", m_folder->path().toUtf8()).replace("@IN@", m_folder->path().toUtf8());
        const auto config = authoring::readChannelFile(xml);
        if (!config)
            continue; // a list of channels
        ++count;
        QVERIFY(save(*config)
                    .ok()); // with its code templates, and without neighbours that know its names
        const std::vector<ChannelProblem> problems = check(*config);
        m_engine->channels().removeChannel(config->id).waitForFinished();
        for (const ChannelProblem &problem : problems) {
            if (problem.is("missing-configuration-key"_code)) {
                missingKeys << problem.text().section(u'"', 1, 1);
                continue;
            }
            if (problem.is("empty-setting"_code)) {
                emptySettings << problem.where.section(u'"', 1, 1);
                continue;
            }
            if (problem.is("operator-precedence/pattern"_code)) {
                comparedPatterns << problem.where.section(u'"', 1, 1);
                continue;
            }
            static const QByteArrayList alarming{"former-table-rows",
                                                 "cannot-append",
                                                 "file-name-not-unique",
                                                 "file-read-again",
                                                 "inbound-type-mismatch",
                                                 "ineffective-setting",
                                                 "library-not-enabled",
                                                 "missing-template-context",
                                                 "negative-pruning-period",
                                                 "non-durable-topic",
                                                 "obsolete-tls",
                                                 "operator-precedence",
                                                 "overwritten-variable",
                                                 "select-changes-rows",
                                                 "undeclared-variable",
                                                 "undefined-function",
                                                 "undefined-map-variable",
                                                 "unencrypted-credentials",
                                                 "unknown-lookup-table",
                                                 "unknown-setting",
                                                 "unsupported-lookup-method",
                                                 "unused-keystore",
                                                 "unverified-peer",
                                                 "update-ignores-row"};
            const QByteArray &code = problem.diagnostic.code;
            const bool isAlarm = alarming.contains(code) || problem.isError();
            const bool isMatch = problem.text().contains(
                QLatin1String("\"nope\"")); // what a variable is that nobody sets
            if (isAlarm && !isMatch
                && code != "unreadable-script-file") // their scripts' files are the runner's
                alarms << files.fileInfo().dir().dirName() + QLatin1String(": ")
                        + problem.sentence();
        }
    }
    QVERIFY(count > 20);
    QCOMPARE(comparedPatterns, QStringList(u"rb_equals_regex_text"_s)); // It never matches.
    QVERIFY2(alarms.isEmpty(), qPrintable(alarms.join(QLatin1Char('\n'))));
    QCOMPARE(missingKeys, QStringList{u"nokey"_s}); // script_maps reads it on purpose.
    QCOMPARE(emptySettings, QStringList{u"no_recipient"_s}); // It fails on purpose.
}

void TestChannelCheck::warnsAboutWhatOieLacks_data()
{
    QTest::addColumn<Edit>("edit");
    QTest::addColumn<QByteArray>("expected"); // The location, or empty.
    QTest::addColumn<QString>("sentence");
    const auto row = [](const char *name, const Edit &edit, const char *expected = "",
                        const char *sentence = "") {
        QTest::newRow(name) << edit << QByteArray(expected) << QString::fromUtf8(sentence);
    };
    const auto steps = [](const QByteArrayList &scripts, const QByteArray &dataType = "HL7V2") {
        return [=](PropertyTree &document) {
            PropertyTree &transformer = *document.find("sourceConnector/transformer");
            transformer.child("elements")->children.clear();
            for (const QByteArray &script : scripts)
                add(*transformer.child("elements"), javaScript(script));
            transformer.set("inboundDataType", dataType);
            transformer.child("inboundProperties")->children.clear();
        };
    };

    row("syntax", steps({"", "\nvar a = `${1}`;"}), "0 Transformer 1:2",
        "Source, step 2 'mine', line 2: OIE leaves ${…} in a template literal as it is.");
    row("a constant in two steps", steps({"if (msg) { const a = 1 }", "if (msg) { const a = 2 }"}),
        "0 Transformer 1:1", "declare a twice");
    row("a polyfill in another step", steps({"Object.values = f", "Object.values({})"}));
    row(
        "a mapping",
        [=](PropertyTree &document) {
            steps({})(document);
            sourceStep(mapper("msg?.a"))(document);
        },
        "0 Transformer 0:0", "step 1 'map': OIE does not support optional chaining");
    row("an empty preprocessor", setting("preprocessingScript", ""), "- Scripts Preprocessor:0",
        "Preprocessor: OIE replaces the message");
    row(
        "a batch script",
        [](PropertyTree &document) {
            PropertyTree &source = *document.child("sourceConnector");
            source.set("properties/sourceConnectorProperties/processBatch", "true");
            source.set("transformer/inboundProperties/batchProperties/splitType", "JavaScript");
            source.set("transformer/inboundProperties/batchProperties/batchScript",
                       "return 2 ** 2");
        },
        "0 DataTypes :1", "Batch script, line 1");
    row("a variable that OIE resolves",
        setting("sourceConnector/properties/listenerConnectorProperties/port", "${port}"));
    row("a variable that OIE does not resolve",
        setting("sourceConnector/properties/bufferSize", "${size}"), "0 Properties bufferSize:0",
        "OIE does not resolve variables");
    const char *const usesTls = "sourceConnector/properties/pluginProperties/"
                                "com.mirth.connect.plugins.ssl.SSLSettingsProperties/sslEnabled";
    row("TLS turned off", setting(usesTls, "false"));
    row("TLS", setting(usesTls, "true"),
        "0 Properties pluginProperties/com.mirth.connect.plugins.ssl.SSLSettingsProperties/"
        "sslEnabled:0",
        "without an SSL plugin");
    row(
        "ODBC",
        [](PropertyTree &document) {
            destination(document, 0).set("transportName", "Database Writer");
            destination(document, 0).set("properties/url", "jdbc:odbc:lab");
        },
        "1 Properties url:0", "no ODBC driver");
}

void TestChannelCheck::warnsAboutWhatOieLacks()
{
    QFETCH(const Edit, edit);
    QFETCH(const QByteArray, expected);
    QFETCH(const QString, sentence);
    std::vector<ChannelProblem> problems = check(channel(edit));
    std::erase_if(problems, [](const auto &one) { return !one.isAboutPortability(); });
    QCOMPARE(problems.size(), expected.isEmpty() ? 0U : 1U);
    for (const ChannelProblem &problem : problems) {
        QCOMPARE(written(problem), QByteArray("Warning Portability " + expected));
        QVERIFY2(problem.sentence().contains(sentence), qPrintable(problem.sentence()));
    }
}

void TestChannelCheck::checksSharedCodeAndExports()
{
    ConfigurationService &configuration = m_engine->configuration();
    const ChannelConfig config = channel(
        setting("deployScript", "Object.values({});\nObject.entries({});"));
    const CodeTemplate polyfill{
        u"values"_s, "Object.values = (...all) => [];", {CodeContext::Deploy}, u"t"_s};
    ChannelScripts global;
    global.undeploy = u"class A {}"_s;
    QVERIFY(save(config).ok());
    QVERIFY(
        configuration
            .saveCodeTemplateLibraries(
                {{u"l"_s, u"Shims"_s, {}, 1, false, {config.id}, {}, {polyfill}}}, Unconditional())
            .result()
            .ok());
    QVERIFY(configuration.saveGlobalScripts(global, Unconditional()).result().ok());

    const auto placesIn = [&](const QFuture<Result<QByteArray>> &exported) {
        QStringList places = configuration.checkPortability({*exported.result()}).result();
        for (QString &place : places)
            place = place.section(u": OIE"_s, 0, 0);
        return places;
    };
    const QString inChannel = u"Channel \"%1\": Deploy script, line 2"_s.arg(config.name);
    const QString inTemplate = u"Code template 'Shims / values', line 1"_s;
    QCOMPARE(found(config), QByteArrayList{"Warning Portability - Scripts Deploy:2"});
    QCOMPARE(foundInWorkspace(),
             (QByteArrayList{"Warning Portability - CodeTemplate t:1",
                             "Warning Portability - GlobalScripts Undeploy:1"}));
    QCOMPARE(placesIn(m_engine->channels().exportChannel(config.id)),
             (QStringList{inChannel, inTemplate}));
    QCOMPARE(placesIn(configuration.exportCodeTemplateLibrary(u"l"_s)), QStringList(inTemplate));
    QCOMPARE(placesIn(configuration.exportWorkspace()),
             (QStringList{inChannel, inTemplate, u"Global undeploy script, line 1"_s}));

    for (const char *path : {"sourceConnector", "destinationConnectors/connector"}) {
        PropertyTree connector = *config.document.find(path);
        connector.name = "connector";
        add(*connector.find("transformer/elements"), javaScript("class B {}"));
        const QStringList warnings =
            configuration.checkPortability({writeProperties(connector)}).result();
        QCOMPARE(warnings.size(), 1);
        QVERIFY2(warnings.first().contains(u"'mine', line 1: OIE"), qPrintable(warnings.first()));
    }

    QVERIFY(configuration.saveWorkspaceSettings({.portabilityWarnings = false}, Unconditional())
                .result()
                .ok());
    QCOMPARE(found(config), QByteArrayList());
    QCOMPARE(placesIn(configuration.exportWorkspace()), QStringList());
}

void TestChannelCheck::checksCodeThatNoChannelRuns()
{
    ConfigurationService &configuration = m_engine->configuration();
    const CodeTemplate broken{u"f"_s, "\nvar = 1;", {CodeContext::Deploy}, u"t"_s};
    QVERIFY(configuration
                .saveCodeTemplateLibraries({{u"l"_s, u"Unused"_s, {}, 1, false, {}, {}, {broken}}},
                                           Unconditional())
                .result()
                .ok());
    ChannelScripts global;
    global.undeploy = u"var = 2;"_s;
    QVERIFY(configuration.saveGlobalScripts(global, Unconditional()).result().ok());
    QCOMPARE(foundInWorkspace(),
             (QByteArrayList{"Error syntax-error - GlobalScripts Undeploy:1",
                             "Error syntax-error - CodeTemplate t:2"}));

    QVERIFY(configuration.saveCodeTemplateLibraries({}, Unconditional()).result().ok());
    global.undeploy = u"$('ofSomeChannel');\nmissing();"_s;
    QVERIFY(configuration.saveGlobalScripts(global, Unconditional()).result().ok());
    QCOMPARE(foundInWorkspace(),
             QByteArrayList{"Warning undefined-function - GlobalScripts Undeploy:2"});
}

void TestChannelCheck::checksNamesInABatchScript()
{
    const ChannelConfig config = channel([](PropertyTree &c) {
        PropertyTree &source = *c.child("sourceConnector");
        source.set("properties/sourceConnectorProperties/processBatch", "true");
        source.set("transformer/inboundProperties/batchProperties/splitType", "JavaScript");
        source.set("transformer/inboundProperties/batchProperties/batchScript",
                   "var line = reader.readLine();\nreturn missing(line);");
    });
    const QByteArrayList all = found(config);
    QVERIFY(all.contains("Warning undefined-function 0 DataTypes :2"));
    QVERIFY(!all.contains("Warning undeclared-variable 0 DataTypes :1"));
}

// Validation leaves out templates that are known to compile, and must still agree with deployment.
void TestChannelCheck::templatesThatClashAreStillFound()
{
    const ChannelConfig config = channel(setting("deployScript", "logger.info(1);"));
    QVERIFY(save(config).ok());
    for (const CodeContext second : {CodeContext::Undeploy, CodeContext::Deploy}) {
        const std::vector<CodeTemplate> templates{
            {u"a"_s, "let twice = 1;", {CodeContext::Deploy}, u"a"_s},
            {u"b"_s, "let twice = 2;", {second}, u"b"_s}};
        QVERIFY(m_engine->configuration()
                    .saveCodeTemplateLibraries({{u"l"_s, u"L"_s, {}, 1, true, {}, {}, templates}},
                                               Unconditional())
                    .result()
                    .ok());
        const bool hasError = firstError(check(config)) != nullptr;
        QCOMPARE(hasError, !deploy(config.id).ok());
    }
}

void TestChannelCheck::anAlertOnWarningsIsNotPortable()
{
    Alert alert;
    alert.notifiesDesktop = false;
    alert.trigger.types = {ErrorEventType::Any};
    QCOMPARE(alertPortabilityWarnings(alert), QStringList());
    alert.trigger.types.insert(ErrorEventType::Warning);
    QCOMPARE(alertPortabilityWarnings(alert),
             QStringList(diagnostic("oie-alert/warnings"_code, {alert.name}).text()));
}

MILLRACE_TEST(TestChannelCheck)

} // namespace tst_channel_check

#include "tst_channel_check.moc"
