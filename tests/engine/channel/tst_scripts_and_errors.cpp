// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the order of global and channel scripts, and the error event published by each step.
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/connectors/builtin_connectors.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QtTest>

#include <atomic>
#include <thread>

namespace tst_scripts_and_errors {

using namespace millrace;
using namespace millrace::test;

namespace {

// Records published events in order, as "FILTER 0".
class Published
{
public:
    explicit Published(EventBus &bus)
        : m_listener(bus.listen(u"test"_s, {EventKind::Error, EventKind::DeployedState},
                                [this](const EventBus::Events &events) -> Result<void> {
                                    for (const auto &event : events) {
                                        if (const auto *error = std::get_if<ErrorEvent>(&*event))
                                            errors.push_back(*error);
                                        else
                                            states << channelStateName(
                                                std::get<DeployedStateEvent>(*event).state);
                                    }
                                    return {};
                                }))
    {}
    void finish() { m_listener.reset(); }
    QStringList names() const
    {
        QStringList all;
        for (const ErrorEvent &error : errors)
            all << errorEventTypeName(error.type) + QLatin1Char(' ')
                    + (error.metaDataId ? QString::number(*error.metaDataId) : u"-"_s);
        return all;
    }
    std::vector<ErrorEvent> errors;
    QStringList states;

private:
    std::unique_ptr<EventListener> m_listener;
};

using Arrange = std::function<void(PipelineHarness &)>;

ScriptElement failingRule()
{
    ScriptElement rule = PipelineHarness::script("throw 'no';");
    rule.className = "com.mirth.connect.plugins.javascriptrule.JavaScriptRule";
    return rule;
}

Response refused()
{
    return PipelineHarness::failed(MessageStatus::Queued, u"Connection refused"_s);
}

} // namespace

class tst_ScriptsAndErrors : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void errorLocationIsStored_data();
    void errorLocationIsStored();
    void storedLocationSurvivesOddInput();
    void compileErrorKeepsItsParts();
    void preprocessors_data();
    void preprocessors();
    void postprocessors_data();
    void postprocessors();
    void aBadGlobalScriptIsNamedAtDeploy();
    void errorEvents_data();
    void errorEvents();
    void aFailureIsLoggedOnce_data();
    void aFailureIsLoggedOnce();
    void errorEventHasLocation();
    void anAttachmentHandlerThatFails();
    void lifecycleScriptsThatFail();
    void aHaltIsNoError();
    void reportsEachStateChange();
};

void tst_ScriptsAndErrors::errorLocationIsStored_data()
{
    using enum SourceLocation::Kind;
    QTest::addColumn<Arrange>("arrange");
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<SourceLocation>("location");
    const auto row = [](const char *name, ErrorKind kind, const SourceLocation &location,
                        const Arrange &arrange) {
        QTest::newRow(name) << arrange << kind << location;
    };
    const auto addLab = [](PipelineHarness &h) -> ConnectorConfig & {
        return h.addDestination(u"Lab"_s, [](auto &&...) { return PipelineHarness::sent("ok"); });
    };
    ScriptElement step = PipelineHarness::script("\n\nnope();");
    step.name = u"a: b, line 7"_s;

    row("step", ErrorKind::Processing,
        {CodeContext::DestinationFilterTransformer, Step, 1, step.name, 3},
        [=](PipelineHarness &h) {
            addLab(h).transformer.steps = {PipelineHarness::script("1;"), step};
        });
    row("rule", ErrorKind::Processing,
        {CodeContext::SourceFilterTransformer, Rule, 0, failingRule().name, 1},
        [](PipelineHarness &h) { h.config.source.filter.rules = {failingRule()}; });
    row("response", ErrorKind::Response, {CodeContext::ResponseTransformer, Step, 0, step.name, 3},
        [=](PipelineHarness &h) {
            ConnectorConfig &lab = addLab(h);
            lab.responseTransformer = lab.transformer;
            lab.responseTransformer->steps = {step};
        });
    row("preprocessor", ErrorKind::Processing, {CodeContext::Preprocessor, Script, 0, {}, 4},
        [](PipelineHarness &h) { h.config.scripts.preprocessing = u"\n\n\nnope();"_s; });
    row("global postprocessor", ErrorKind::Postprocessor,
        {CodeContext::GlobalPostprocessor, Script, 0, {}, 2}, [](PipelineHarness &h) {
            h.config.scripts.postprocessing = u"var a;"_s;
            h.globalScripts.postprocessing = u"\nnope();"_s;
        });
    row("JavaScript Writer", ErrorKind::Processing,
        {CodeContext::DestinationDispatcher, Script, 0, {}, 2}, [=](PipelineHarness &h) {
            ConnectorConfig &lab = addLab(h);
            lab.transportName = u"JavaScript Writer"_s;
            lab.properties.set("script", "\nnope();");
        });
    row("text that resembles a location", ErrorKind::Processing, {}, [](PipelineHarness &h) {
        h.addDestination(u"Lab"_s, [](auto &&...) {
            return PipelineHarness::failed(MessageStatus::Error,
                                           u"ERROR SOURCE:\tstep 1, line 2"_s);
        });
    });
}

void tst_ScriptsAndErrors::errorLocationIsStored()
{
    QFETCH(Arrange, arrange);
    QFETCH(ErrorKind, kind);
    QFETCH(SourceLocation, location);
    PipelineHarness h({*ConnectorRegistry(builtinConnectors())
                            .find(u"JavaScript Writer"_s, ConnectorMode::Destination)});
    arrange(h);
    QVERIFY(h.deploy());
    ConnectorMessage failed = h.process("x").connectorMessages.back();
    QCOMPARE(failed.errorCode(), int(kind));
    QCOMPARE(failed.errorLocations.value(kind), location);
    failed.setError(kind, u"connection refused"_s);
    QVERIFY(failed.errorLocations.isEmpty());
}

void tst_ScriptsAndErrors::storedLocationSurvivesOddInput()
{
    SourceLocation location{CodeContext::Batch, SourceLocation::Kind::CodeTemplate, 0, u"it's"_s,
                            9};
    QCOMPARE(SourceLocation::fromStored(location.toStored()), location);
    location.name = QString(1000, u':');
    QCOMPARE(location.toStored().size(), 255); // The width of the column.
    QCOMPARE(SourceLocation::fromStored(location.toStored()).line, 9);
    for (const QString &stored : {QString(), u"RAW"_s, u":9:0:1:"_s, u":2:-2:1:"_s, u":2:0:x:"_s})
        QCOMPARE(SourceLocation::fromStored(stored), SourceLocation());
}

void tst_ScriptsAndErrors::compileErrorKeepsItsParts()
{
    const auto pool = ScriptPool::create(u"c"_s, {},
                                         {{u"HL7: dates"_s, "\nvar = 1;", allCodeContexts()}});
    ProblemReport report;
    for (const CodeContext context : {CodeContext::Deploy, CodeContext::Undeploy}) {
        const auto id = pool->compileScript(u"Script"_s, u"f();"_s, context);
        QVERIFY(!id);
        report.compileError("syntax-error"_code, {}, id.error());
    }
    const std::vector<ChannelProblem> problems = report.take();
    QCOMPARE(problems.size(), size_t(1));
    QCOMPARE(problems[0].where, u"Script, code template 'HL7: dates', line 2"_s);
}

void tst_ScriptsAndErrors::preprocessors_data()
{
    QTest::addColumn<QString>("global");
    QTest::addColumn<QString>("channel");
    QTest::addColumn<QString>("processedRaw"); // null: no row
    QTest::addColumn<QString>("encoded");
    const QString none;
    QTest::newRow("none") << none << none << none << u"m"_s;
    QTest::newRow("global") << u"return message + 'g';"_s << none << u"mg"_s << u"mg"_s;
    QTest::newRow("channel sees the global result")
        << u"return message + 'g';"_s << u"return message + 'c';"_s << u"mgc"_s << u"mgc"_s;
    QTest::newRow("the channel's nothing leaves it")
        << u"return message + 'g';"_s << u"channelMap.put('x', 1);"_s << u"mg"_s << u"mg"_s;
    QTest::newRow("a global null leaves the message")
        << u"return null;"_s << u"return message + 'c';"_s << u"mc"_s << u"mc"_s;
    QTest::newRow("both return nothing") << u"var a = 1;"_s << u"var b = 2;"_s << none << u"m"_s;
    QTest::newRow("shipped texts are absent") << u"// Modify the message below\nreturn message;"_s
                                              << u"/* ours */ return message;"_s << none << u"m"_s;
}

void tst_ScriptsAndErrors::preprocessors()
{
    QFETCH(QString, global);
    QFETCH(QString, channel);
    QFETCH(QString, processedRaw);
    PipelineHarness h;
    h.globalScripts.preprocessing = global;
    h.config.scripts.preprocessing = channel;
    QVERIFY(h.deploy());
    const Message message = h.process("m");
    const ConnectorMessage &source = *h.connectorMessage(message, 0);
    QCOMPARE(source.processedRaw.has_value(), !processedRaw.isNull());
    if (source.processedRaw)
        QCOMPARE(QString::fromUtf8(source.processedRaw->data), processedRaw);
    QTEST(QString::fromUtf8(source.encoded->data), "encoded");
}

void tst_ScriptsAndErrors::postprocessors_data()
{
    QTest::addColumn<QString>("channel");
    QTest::addColumn<QString>("global");
    QTest::addColumn<QString>("answer");
    QTest::addColumn<bool>("failed");
    const QString none;
    const QString says = u"return 'channel';"_s;
    QTest::newRow("channel") << says << none << u"SENT channel"_s << false;
    QTest::newRow("global") << none << u"return 'global';"_s << u"SENT global"_s << false;
    QTest::newRow("global wins") << says << u"return 'global';"_s << u"SENT global"_s << false;
    QTest::newRow("a global null leaves it")
        << says << u"return null;"_s << u"SENT channel"_s << false;
    QTest::newRow("global sees response")
        << u"return new Response(ERROR, 'bad');"_s
        << u"return response.getStatus() + ':' + response.getMessage();"_s << u"SENT ERROR:bad"_s
        << false;
    QTest::newRow("no response is null")
        << none << u"return String(response === null);"_s << u"SENT true"_s << false;
    QTest::newRow("the channel has no response")
        << u"return String(typeof response == 'undefined');"_s << none << u"SENT true"_s << false;
    QTest::newRow("the channel's fails: global does not run")
        << u"throw 'x';"_s << u"return 'global';"_s << none << true;
}

void tst_ScriptsAndErrors::postprocessors()
{
    QFETCH(QString, channel);
    QFETCH(QString, global);
    QFETCH(QString, answer);
    QFETCH(bool, failed);
    PipelineHarness h;
    h.config.source.properties.set("sourceConnectorProperties/responseVariable", "Postprocessor");
    h.config.scripts.postprocessing = channel;
    h.globalScripts.postprocessing = global;
    QVERIFY(h.deploy());
    auto result = h.dispatch("m");
    QVERIFY(result);
    QCOMPARE(result->response.has_value(), !answer.isNull());
    if (result->response)
        QCOMPARE(statusName(result->response->status) + QLatin1Char(' ')
                     + QString::fromUtf8(result->response->message),
                 answer);
    QCOMPARE(h.load(result->messageId).connectorMessages[0].postprocessorError.isEmpty(), !failed);
}

void tst_ScriptsAndErrors::aBadGlobalScriptIsNamedAtDeploy()
{
    PipelineHarness h;
    h.globalScripts.preprocessing = u"var a = 1;\nreturn (;"_s;
    const auto deployed = h.deploy();
    QVERIFY(!deployed);
    QVERIFY2(deployed.error().message.startsWith(u"Global preprocessor, line 2"_s),
             qPrintable(deployed.error().message));
}

void tst_ScriptsAndErrors::errorEvents_data()
{
    QTest::addColumn<Arrange>("arrange");
    QTest::addColumn<QStringList>("expected");
    const auto row = [](const char *name, Arrange arrange, const QStringList &expected) {
        QTest::newRow(name) << arrange << expected;
    };
    const auto fails = u"throw 'no';"_s;

    row("nothing fails",
        [](PipelineHarness &h) {
            h.addDestination(u"d"_s, [](auto &&...) { return PipelineHarness::sent(); });
        },
        {});
    row("global preprocessor", [=](PipelineHarness &h) { h.globalScripts.preprocessing = fails; },
        {u"PREPROCESSOR_SCRIPT 0"_s});
    row("preprocessor", [=](PipelineHarness &h) { h.config.scripts.preprocessing = fails; },
        {u"PREPROCESSOR_SCRIPT 0"_s});
    row("postprocessor", [=](PipelineHarness &h) { h.config.scripts.postprocessing = fails; },
        {u"POSTPROCESSOR_SCRIPT -"_s});
    row("global postprocessor", [=](PipelineHarness &h) { h.globalScripts.postprocessing = fails; },
        {u"POSTPROCESSOR_SCRIPT -"_s});
    row("serializer",
        [](PipelineHarness &h) {
            h.config.source.transformer.outbound.name =
                u"HL7V2"_s; // is made of XML, which the message is not
        },
        {u"SERIALIZER 0"_s});
    row("source filter", [](PipelineHarness &h) { h.config.source.filter.rules = {failingRule()}; },
        {u"FILTER 0"_s});
    row("source transformer",
        [](PipelineHarness &h) {
            h.config.source.transformer.steps = {PipelineHarness::script("throw 'no';")};
        },
        {u"TRANSFORMER 0"_s});
    row("a script's own",
        [](PipelineHarness &h) {
            h.config.source.transformer.steps = {
                PipelineHarness::script("alerts.sendAlert('look at ' + msg);")};
        },
        {u"USER_DEFINED_TRANSFORMER 0"_s});
    row("destination filter",
        [](PipelineHarness &h) {
            h.addDestination(u"d"_s, [](auto &&...) {
                 return PipelineHarness::sent();
             }).filter.rules = {failingRule()};
        },
        {u"FILTER 1"_s});
    row("send",
        [](PipelineHarness &h) { h.addDestination(u"d"_s, [](auto &&...) { return refused(); }); },
        {u"DESTINATION_CONNECTOR 1"_s});
    row("each attempt",
        [](PipelineHarness &h) {
            ConnectorConfig &d = h.addDestination(u"d"_s, [](auto &&...) { return refused(); });
            d.properties.set("destinationConnectorProperties/retryCount", "2");
            d.properties.set("destinationConnectorProperties/retryIntervalMillis", "0");
        },
        {u"DESTINATION_CONNECTOR 1"_s, u"DESTINATION_CONNECTOR 1"_s, u"DESTINATION_CONNECTOR 1"_s});
    row("response validation",
        [](PipelineHarness &h) {
            ConnectorConfig &d = h.addDestination(u"d"_s, [](auto &&...) {
                Response nack = PipelineHarness::sent(
                    "MSH|^~\\&|A|B|C|D|1||ACK|1|P|2.5\rMSA|AE|1|bad\r");
                nack.check = ResponseCheck::Validate;
                return nack;
            });
            d.responseTransformer->inbound.name = d.responseTransformer->outbound.name = u"HL7V2"_s;
        },
        {u"RESPONSE_VALIDATION 1"_s});
    row("response transformer",
        [](PipelineHarness &h) {
            h.addDestination(u"d"_s, [](auto &&...) {
                 return PipelineHarness::sent("ok");
             }).responseTransformer->steps = {PipelineHarness::script("throw 'no';")};
        },
        {u"RESPONSE_TRANSFORMER 1"_s});
}

void tst_ScriptsAndErrors::errorEvents()
{
    QFETCH(Arrange, arrange);
    PipelineHarness h;
    Published published(h.eventBus);
    arrange(h);
    const auto deployed = h.deploy();
    QVERIFY2(deployed, deployed ? "" : qPrintable(deployed.error().message));
    h.process("m <");
    published.finish();
    QTEST(published.names(), "expected");
}

void tst_ScriptsAndErrors::aFailureIsLoggedOnce_data()
{
    QTest::addColumn<Arrange>("arrange");
    QTest::addColumn<QString>("connector");
    QTest::addColumn<QString>("reason");
    const auto row = [](const char *name, Arrange arrange, const char *connector,
                        const char *reason) {
        QTest::newRow(name) << arrange << QString::fromLatin1(connector)
                            << QString::fromLatin1(reason);
    };
    row(
        "preprocessor",
        [](PipelineHarness &h) { h.config.scripts.preprocessing = u"throw 'no';"_s; }, "Source",
        "Preprocessor error: no");
    row(
        "postprocessor",
        [](PipelineHarness &h) { h.config.scripts.postprocessing = u"throw 'no';"_s; }, "Source",
        "Postprocessor error: no");
    row(
        "source filter", [](PipelineHarness &h) { h.config.source.filter.rules = {failingRule()}; },
        "Source", "Filter error: no");
    row(
        "destination transformer",
        [](PipelineHarness &h) {
            h.addDestination(u"d"_s, [](auto &&...) {
                 return PipelineHarness::sent();
             }).transformer.steps = {PipelineHarness::script("throw 'no';")};
        },
        "d", "Transformer error: no");
    row(
        "each attempt fails",
        [](PipelineHarness &h) {
            ConnectorConfig &d = h.addDestination(u"d"_s, [](auto &&...) { return refused(); });
            d.properties.set("destinationConnectorProperties/retryCount", "2");
            d.properties.set("destinationConnectorProperties/retryIntervalMillis", "0");
        },
        "d", "Connection refused");
    row(
        "response transformer",
        [](PipelineHarness &h) {
            h.addDestination(u"d"_s, [](auto &&...) {
                 return PipelineHarness::sent("ok");
             }).responseTransformer->steps = {PipelineHarness::script("throw 'no';")};
        },
        "d", "Response Transformer error: no");
}

void tst_ScriptsAndErrors::aFailureIsLoggedOnce()
{
    QFETCH(Arrange, arrange);
    PipelineHarness h;
    arrange(h);
    QVERIFY(h.deploy());
    const std::vector<LogEntry> before = Log::after(0);
    const Message message = h.process("m");
    std::vector<LogEntry> lines = Log::after(before.empty() ? 0 : before.back().number);
    std::erase_if(lines, [](const LogEntry &line) { return line.level < LogLevel::Warning; });
    QCOMPARE(lines.size(), size_t(1));
    QCOMPARE(lines[0].level, LogLevel::Error);
    QCOMPARE(lines[0].text, u"A message failed"_s);
    QCOMPARE(lines[0].field(u"channel"), h.config.name);
    QCOMPARE(lines[0].field(u"message").toLongLong(), message.messageId);
    QTEST(lines[0].field(u"connector"), "connector");
    QTEST(lines[0].field(u"reason"), "reason");
}

void tst_ScriptsAndErrors::errorEventHasLocation()
{
    PipelineHarness h;
    Published published(h.eventBus);
    h.addDestination(u"Lab"_s, [](auto &&...) {
         return PipelineHarness::sent();
     }).transformer.steps = {PipelineHarness::script("\nnothing.there = 1;")};
    QVERIFY(h.deploy());
    const Message message = h.process("m");
    published.finish();
    QCOMPARE(published.errors.size(), size_t(1));
    const ErrorEvent &error = published.errors.front();
    QCOMPARE(error.channelId, h.config.id);
    QCOMPARE(error.channelName, h.config.name);
    QCOMPARE(error.messageId, std::optional(message.messageId));
    QCOMPARE(error.connectorName, u"Lab"_s);
    QCOMPARE(error.connectorType, u"Test Destination"_s);
    QCOMPARE(error.error, h.connectorMessage(message, 1)->processingError); // what is stored, whole
    QVERIFY2(errorMessageLine(error.error).startsWith(u"ReferenceError"_s),
             qPrintable(error.error));
    QVERIFY(error.time > 0);
    QVERIFY(!error.isFromAlert);

    // A message that an alert made says so with its errors.
    Published later(h.eventBus);
    RawMessage raw;
    raw.content = "m";
    raw.sourceMap.insert(MapKey::alertId, u"a"_s);
    QVERIFY(h.channel().dispatch(std::move(raw), Channel::Admission::Normal));
    later.finish();
    QCOMPARE(later.errors.size(), size_t(1));
    QVERIFY(later.errors.front().isFromAlert);
}

void tst_ScriptsAndErrors::anAttachmentHandlerThatFails()
{
    PipelineHarness h;
    Published published(h.eventBus);
    h.config.attachmentHandler.type = u"JavaScript"_s;
    h.config.attachmentHandler.properties.insert(u"javascript.script"_s, u"throw 'no';"_s);
    QVERIFY(h.deploy());
    QVERIFY(!h.dispatch("m")); // nothing of it is stored
    published.finish();
    QCOMPARE(published.names(), QStringList{u"ATTACHMENT_HANDLER 0"_s});
}

void tst_ScriptsAndErrors::lifecycleScriptsThatFail()
{
    PipelineHarness h;
    Published published(h.eventBus);
    h.config.scripts.deploy = u"alerts.sendAlert('deploying'); throw 'no';"_s;
    h.config.scripts.undeploy = u"throw 'no';"_s;
    QVERIFY(!h.deploy());
    h.channel().runUndeployScript();
    published.finish();
    QCOMPARE(published.names(),
             QStringList(
                 {u"USER_DEFINED_TRANSFORMER -"_s, u"DEPLOY_SCRIPT -"_s, u"UNDEPLOY_SCRIPT -"_s}));
    QVERIFY(!published.errors.front().messageId);
}

void tst_ScriptsAndErrors::aHaltIsNoError()
{
    PipelineHarness h;
    Published published(h.eventBus);
    Waitable<bool> inside = false;
    h.route = [&inside](const ChannelId &, RawMessage) -> Result<std::optional<Response>> {
        inside = true;
        return std::optional<Response>();
    };
    h.config.source.transformer.steps = {
        PipelineHarness::script("router.routeMessage('x', 'y'); for (;;) ;")};
    QVERIFY(h.deploy());
    std::thread sender([&h] { (void)h.dispatch("m").ok(); });
    QVERIFY(inside.waitFor(true));
    h.channel().halt();
    sender.join();
    published.finish();
    QCOMPARE(published.names(), QStringList());
}

void tst_ScriptsAndErrors::reportsEachStateChange()
{
    PipelineHarness h;
    Published published(h.eventBus);
    QVERIFY(h.deploy());
    QVERIFY(h.channel().pause());
    QVERIFY(h.channel().resume());
    h.channel().stop();
    published.finish();
    QCOMPARE(published.states.join(QLatin1Char(' ')),
             u"STARTING STARTED PAUSING PAUSED STARTED STOPPING STOPPED"_s);
}

MILLRACE_TEST(tst_ScriptsAndErrors)

} // namespace tst_scripts_and_errors

#include "tst_scripts_and_errors.moc"
