// SPDX-License-Identifier: GPL-3.0-or-later
// Puts a `throw` into each place where a channel can have a script. The preview, a test and the
// check against history must each fail, or name that script as not run.
#include "engine/authoring/connector_types.h"
#include "engine/authoring/data_types.h"
#include "engine/authoring/samples/sample_verdict.h"
#include "engine/model/settings/property_values.h"
#include "tests/engine/testing/lab_workspace.h"
#include "tests/support/test_main.h"

namespace tst_script_places {

using namespace millrace;
using namespace millrace::test;

const QByteArray source = "sourceConnector/";
const QByteArray destination = "destinationConnectors/connector/";

struct Draft
{
    PropertyTree channel;
    ChannelScripts global = {};
};

struct Place
{
    QString name;
    CodeContext context;
    QByteArray harmless; // A script that lets the message pass.
    std::function<void(Draft &, const QByteArray &)> put;
};

PropertyTree &useConnector(PropertyTree &channel, const ConnectorTypeInfo &type)
{
    const QByteArray &path = type.mode == ConnectorMode::Source ? source : destination;
    channel.set(path + "transportName", type.transportName.toUtf8());
    PropertyTree &properties = *channel.find(path + "properties");
    properties.children.clear();
    properties.attributes = {{"class", type.propertiesClass}, {"version", "4.5.2"}};
    for (const PropertySpec &spec : type.properties) {
        if (!isOptionalSetting(type, spec))
            setPropertyValue(spec, properties, spec.defaultValue);
    }
    return properties;
}

void addElement(PropertyTree &channel, const QByteArray &list, const QByteArray &script)
{
    PropertyTree element;
    element.name = list.endsWith("filter")
        ? "com.mirth.connect.plugins.javascriptrule.JavaScriptRule"
        : "com.mirth.connect.plugins.javascriptstep.JavaScriptStep";
    element.set("sequenceNumber", "0");
    element.set("enabled", "true");
    element.set("script", script);
    channel.set(list + "/elements", "");
    channel.find(list + "/elements")->children = {element};
}

void addConnectorPlaces(const ConnectorTypeInfo &type, std::vector<Place> &places)
{
    const bool isSource = type.mode == ConnectorMode::Source;
    for (const PropertySpec &spec : type.properties) {
        if (spec.kind != PropertyKind::Script && spec.scriptWhenKey.isEmpty())
            continue;
        const auto put = [&type, &spec](Draft &draft, const QByteArray &script) {
            PropertyTree &properties = useConnector(draft.channel, type);
            if (!spec.scriptWhenKey.isEmpty())
                properties.set(spec.scriptWhenKey, "true");
            if (!spec.shownWhenKey.isEmpty()) {
                setPropertyValue(
                    *std::ranges::find(type.properties, spec.shownWhenKey, &PropertySpec::key),
                    properties, spec.shownWhenValues.front());
            }
            properties.set(spec.key, script);
        };
        places.push_back(
            {type.transportName + u' ' + QString::fromUtf8(spec.key),
             isSource ? CodeContext::SourceReceiver : CodeContext::DestinationDispatcher, "1;",
             put});
    }
}

void addBatchPlaces(const DataTypeDescription &type, std::vector<Place> &places)
{
    for (const PropertySpec &spec : type.properties) {
        if (spec.kind != PropertyKind::Script)
            continue;
        const auto put = [&type, &spec](Draft &draft, const QByteArray &script) {
            draft.channel.set(source + "properties/sourceConnectorProperties/processBatch", "true");
            PropertyTree &transformer = *draft.channel.find(source + "transformer");
            transformer.set("inboundDataType", type.name.toUtf8());
            PropertyTree &properties = *transformer.find("inboundProperties");
            properties.children.clear();
            properties.attributes = {{"class", type.propertiesClass}, {"version", "4.5.2"}};
            properties.set("batchProperties/splitType", "JavaScript");
            properties.set(spec.key, script);
        };
        places.push_back({type.name + u" batch"_s, CodeContext::Batch, "return null;", put});
    }
}

void addFixedPlaces(std::vector<Place> &places)
{
    const auto addPair = [&places](const char *element, CodeContext own, CodeContext global,
                                   QString ChannelScripts::*member) {
        const QByteArray harmless = own == CodeContext::Preprocessor ? "return message;"
                                                                     : "return;";
        const QString name = QString::fromLatin1(element);
        places.push_back({name, own, harmless, [element](Draft &draft, const QByteArray &script) {
                              draft.channel.set(element, script);
                          }});
        places.push_back({u"global "_s + name, global, harmless,
                          [member](Draft &draft, const QByteArray &script) {
                              draft.global.*member = QString::fromUtf8(script);
                          }});
    };
    using C = CodeContext;
    addPair("deployScript", C::Deploy, C::GlobalDeploy, &ChannelScripts::deploy);
    addPair("undeployScript", C::Undeploy, C::GlobalUndeploy, &ChannelScripts::undeploy);
    addPair("preprocessingScript", C::Preprocessor, C::GlobalPreprocessor,
            &ChannelScripts::preprocessing);
    addPair("postprocessingScript", C::Postprocessor, C::GlobalPostprocessor,
            &ChannelScripts::postprocessing);

    const auto addList = [&places](const QByteArray &list, CodeContext context) {
        places.push_back({QString::fromUtf8(list), context,
                          list.endsWith("filter") ? "return true;" : "1;",
                          [list](Draft &draft, const QByteArray &script) {
                              addElement(draft.channel, list, script);
                          }});
    };
    for (const char *list : {"filter", "transformer"}) {
        addList(source + list, C::SourceFilterTransformer);
        addList(destination + list, C::DestinationFilterTransformer);
    }
    addList(destination + "responseTransformer", C::ResponseTransformer);

    const auto putHandler = [](Draft &draft, const QByteArray &script) {
        PropertyTree &handler = *draft.channel.find("properties/attachmentProperties");
        handler.set("type", "JavaScript");
        handler.set("properties/entry/string", "javascript.script");
        std::vector<PropertyTree> &entry = handler.find("properties/entry")->children;
        entry.push_back(entry.front());
        entry.back().text = script;
    };
    places.push_back({u"attachments"_s, C::Attachment, "return message;", putHandler});
}

class ScriptPlacesTest : public QObject
{
    Q_OBJECT

    PreviewSetup setupWith(const Place &place, const QByteArray &script) const
    {
        Draft draft{m_lab->channel("1;").document};
        place.put(draft, script);
        return {.channel = need(authoring::readChannel(draft.channel)),
                .globalScripts = draft.global};
    }

    std::unique_ptr<LabWorkspace> m_lab;
    std::vector<Place> m_places;

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<LabWorkspace>();
        m_lab->deploy(m_lab->channel("1;"));
        m_lab->send(LabWorkspace::message(1));

        addFixedPlaces(m_places);
        for (const ConnectorTypeInfo &type : authoring::connectorTypes())
            addConnectorPlaces(type, m_places);
        for (const DataTypeDescription &type : authoring::dataTypes())
            addBatchPlaces(type, m_places);
        for (const CodeContext context : allCodeContexts())
            QVERIFY2(std::ranges::count(m_places, context, &Place::context) > 0,
                     codeContextName(context).constData());
    }
    void cleanupTestCase() { m_lab.reset(); }

    void aThrowFailsOrIsNamed_data()
    {
        QTest::addColumn<int>("index");
        for (size_t at = 0; at < m_places.size(); ++at)
            QTest::newRow(qPrintable(m_places[at].name)) << int(at);
    }
    void aThrowFailsOrIsNamed()
    {
        QFETCH(int, index);
        const Place &place = m_places[size_t(index)];
        const PreviewSetup sound = setupWith(place, place.harmless);
        const PreviewSetup broken = setupWith(place, "throw 'broken';");
        const auto isAmong = [&place](const std::vector<ScriptPosition> &scripts) {
            return std::ranges::any_of(scripts, [&place](const ScriptPosition &script) {
                return script.location.context == place.context;
            });
        };
        TestService &tests = m_lab->tests();

        RawMessage input;
        input.content = LabWorkspace::message(1);
        const PreviewResult preview = need(
            m_lab->engine().preview().preview({broken, {input}}).result());
        QVERIFY2(
            preview.problems.empty(),
            qPrintable(preview.problems.empty() ? QString() : preview.problems.front().sentence()));
        const SampleVerdict verdict = authoring::sampleVerdict(broken.channel, preview);
        const bool hasThrown = !verdict.empty() && verdict.front().isFailure()
            && verdict.front().text.contains(u"broken");
        QVERIFY(hasThrown != isAmong(preview.outputs.at(0).scriptsNotRun));

        ChannelTest test{.input = input.content, .clock = u"2020-01-02T03:04:05"_s};
        const TestRecording recording = need(tests.recordTest(sound, test).result());
        test.expected = recording.results;
        test.ignored = recording.proposedRules;
        QVERIFY(outcomeOfTest(tests, sound, test).passed());
        const TestOutcome outcome = outcomeOfTest(tests, broken, test);
        QVERIFY(hasThrown ? !outcome.passed() : isAmong(outcome.scriptsNotRun));

        const HistoryCheckReport report = need(tests.checkHistory({broken}).result());
        if (!isAmong(report.scriptsNotRun)) {
            QCOMPARE(report.newlyFailing, 1);
            QCOMPARE(need(tests.checkHistory({sound}).result()).newlyFailing, 0);
        }
    }
};

MILLRACE_TEST(ScriptPlacesTest)

} // namespace tst_script_places

#include "tst_script_places.moc"
