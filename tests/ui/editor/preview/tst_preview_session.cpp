// SPDX-License-Identifier: GPL-3.0-or-later
// Tests when a preview runs and which results count, with a service that answers on request, and
// how marks follow edits.
#include "engine/base/shared_promise.h"
#include "engine/model/errors/stack_frames.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"
#include "tests/ui/preview_channel.h"
#include "ui/common/code_editor/line_shift.h"
#include "ui/common/document/channel_documents.h"
#include "ui/editor/preview/content_changes.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/script_marks.h"
#include "ui/editor/problems/problem_list.h"

#include <QSignalSpy>

namespace tst_preview_session {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

PreviewResult resultSaying(const QString &text)
{
    PreviewResult result;
    result.outputs.emplace_back();
    result.log.push_back({LogLevel::Info, text, {}});
    return result;
}

// Answers previews at once unless `isHolding` is set. The test answers the debugger.
class FakePreviewService final : public PreviewService
{
public:
    QFuture<Result<PreviewResult>> preview(const PreviewRequest &request) override
    {
        requests.push_back(request);
        runs.emplace_back();
        if (!isHolding)
            runs.back()(resultSaying(u"at once"_s));
        return runs.back().future();
    }
    QFuture<Result<DebugState>> startDebugging(const PreviewRequest &,
                                               const std::vector<Breakpoint> &, DebugStep) override
    {
        return start.future();
    }
    QFuture<Result<DebugState>> resumeDebugging(DebugSessionId, const std::vector<Breakpoint> &,
                                                DebugStep) override
    {
        return {};
    }
    QFuture<Result<DebugValue>> debugEvaluate(DebugSessionId, int, const QString &) override
    {
        return {};
    }
    QFuture<Result<std::vector<DebugValue>>> debugChildren(DebugSessionId, int) override
    {
        return {};
    }
    void endDebugging(DebugSessionId session) override { ended.push_back(session); }

    bool isHolding = false;
    std::vector<PreviewRequest> requests;
    std::vector<SharedPromise<Result<PreviewResult>>> runs;
    SharedPromise<Result<DebugState>> start;
    std::vector<DebugSessionId> ended;
};

ScriptPosition stepLine(int index, int line)
{
    return {sourceMetaDataId,
            {CodeContext::SourceFilterTransformer, SourceLocation::Kind::Step, index, {}, line}};
}

} // namespace

class tst_PreviewSession : public QObject
{
    Q_OBJECT

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<FakePreviewService> m_service;
    std::unique_ptr<ChannelDocuments> m_documents;
    std::unique_ptr<ProblemList> m_problems;
    std::unique_ptr<Previews> m_previews;
    std::shared_ptr<ChannelDocument> m_document;
    ChannelId m_id;

    Engine &engine() { return m_workspace->engine(); }
    PreviewSession &session() { return m_previews->session(m_id); }
    void edit(const ChannelDocument::Change &change) { QVERIFY(m_document->edit({}, change).ok()); }
    void setScript(int step, const QByteArray &script)
    {
        edit([&](PropertyTree &tree) { stepElement(tree, {}, {step})->set("script", script); });
    }
    void importUntrusted(const QByteArray &script)
    {
        const PropertyTree document = previewChannel({scriptStep("Foreign", script)});
        QVERIFY(await(engine().channels().importUntrusted(writeProperties(document), {})).ok());
        QVERIFY(waitForIdle());
    }

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        m_service = std::make_unique<FakePreviewService>();
        m_id = savePreviewChannel(
            engine(),
            previewChannel({scriptStep("A", "a();\nb();\nc();"), scriptStep("B", "d();")}));
        QVERIFY(waitForIdle());
        m_documents = std::make_unique<ChannelDocuments>(engine().channels(), engine().dataDir(),
                                                         engine().recoveryKey());
        m_problems = std::make_unique<ProblemList>(engine().channels(), engine().configuration(),
                                                   *m_documents);
        m_previews = std::make_unique<Previews>(
            Previews::Services{engine().channels(), engine().messages(), engine().configuration(),
                               *m_service, engine().services().tests},
            *m_documents, *m_problems);
        m_document = m_documents->open(m_id);
        QVERIFY(m_document);
    }
    void cleanup()
    {
        m_document.reset();
        m_previews.reset();
        m_problems.reset();
        m_documents.reset();
        m_workspace.reset();
    }

    void runsOncePerPauseAndOnlyWhileShown()
    {
        session().addView();
        QVERIFY(waitForIdle());
        QCOMPARE(m_service->requests.size(), 1u);
        for (const char *script : {"x", "x(", "x()"})
            setScript(0, script);
        QVERIFY(!session().isFresh());
        QVERIFY(waitForIdle());
        QCOMPARE(m_service->requests.size(), 2u);
        QCOMPARE(stepElement(m_service->requests.back().setup.channel.document, {}, {0})
                     ->value("script"),
                 "x()");
        QVERIFY(session().isFresh());

        session().removeView();
        setScript(0, "y()");
        QVERIFY(waitForIdle());
        QCOMPARE(m_service->requests.size(), 2u);
    }

    void staleRunsAreCanceledAndLateResultsDropped()
    {
        m_service->isHolding = true;
        session().run();
        setScript(0, "x()");
        QVERIFY(m_service->runs[0].future().isCanceled());
        m_service->runs[0](resultSaying(u"canceled"_s));

        // This result is complete, but the next change comes before it is delivered.
        session().run();
        m_service->runs[1](resultSaying(u"late"_s));
        setScript(0, "y()");
        QVERIFY(waitForIdle());
        QVERIFY(!session().lastRun());
    }

    void sideEffectsAndTheToggleStopAutomaticRuns()
    {
        session().addView();
        session().setAllowed(SideEffect::Files);
        setScript(0, "x()");
        QVERIFY(waitForIdle());
        QVERIFY(m_service->requests.empty());
        session().run();
        QCOMPARE(m_service->requests.back().setup.allowed, SideEffects(SideEffect::Files));

        m_previews->setOn(Previews::Option::AutoRun, false);
        session().setAllowed({});
        QVERIFY(waitForIdle());
        QCOMPARE(m_service->requests.size(), 1u);
        m_previews->setOn(Previews::Option::AutoRun, true);
        QVERIFY(waitForIdle());
        QCOMPARE(m_service->requests.size(), 2u);
        QVERIFY(!m_service->requests.back().setup.allowed);
    }

    void storedSampleHasItsAttachments()
    {
        RawMessage raw;
        raw.content = admission("Sampleson");
        const auto previewStored = [&](const char *storesAttachments) {
            PropertyTree document = previewChannel({});
            document.set("id", m_id.toUtf8());
            document.set("properties/attachmentProperties/type", "Entire Message");
            document.set("properties/storeAttachments", storesAttachments);
            QCOMPARE(savePreviewChannel(engine(), document), m_id);
            QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, m_id)).ok());
            const auto sent = await(engine().messages().send(m_id, raw));
            QVERIFY(sent.ok());
            session().loadSample(sent->messageId);
            QTRY_COMPARE(session().sample().message.messageId, sent->messageId);
            session().run();
        };
        previewStored("true");
        QVERIFY(!m_service->requests.empty());
        QCOMPARE(m_service->requests.back().inputs.at(0).content, raw.content);
        previewStored("false");
        QCOMPARE(previewInput({}, session().sample(), sourceMetaDataId)->name,
                 u"Message 2 without attachments"_s);
    }

    void storedMessageKeepsItsId_data()
    {
        QTest::addColumn<bool>("isImported");
        QTest::newRow("received") << false;
        QTest::newRow("imported") << true;
    }
    void storedMessageKeepsItsId()
    {
        QFETCH(bool, isImported);
        savePreviewChannel(engine(),
                           previewChannel({scriptStep(
                               "A", "$c('id', 'ID ' + connectorMessage.getMessageId());")}));
        PreviewSample sample;
        sample.kind = PreviewSample::Kind::Stored;
        sample.message.messageId = isImported ? 8 : 4711;
        if (isImported)
            sample.message.importId = 4711;
        ConnectorMessage &source = sample.message.connectorMessages.emplace_back();
        source.metaDataId = sourceMetaDataId;
        source.raw.emplace().data = "MSH|^~\\&|A|B|C|D|20260102||ADT^A01|1|P|2.5\r";
        PreviewRequest request;
        request.setup.channel = need(engine().channels().channelConfig(m_id));
        request.inputs = {previewInput({}, sample, sourceMetaDataId)->message};
        const auto result = await(engine().preview().preview(request));
        QVERIFY(result.ok());
        const Message &message = result->outputs.at(0).messages.at(0);
        QCOMPARE(message.connectorMessages.at(0).channelMap.value(u"id"_s).toText(), u"ID 4711"_s);
    }

    void aTestBringsItsSurroundings()
    {
        ChannelTest test{.input = "x", .clock = u"2026-01-02T03:04:05Z"_s};
        test.sourceMap.insert(u"from"_s, Value(u"lab"_s));
        test.globalMap.insert(u"site"_s, Value(u"north"_s));
        session().setSample(
            {.kind = PreviewSample::Kind::Content, .content = test.input, .test = test});
        session().run();
        QVERIFY(waitForIdle());
        const PreviewRequest &request = m_service->requests.back();
        QCOMPARE(request.setup.clock.value_or(0), Timestamp(1767323045000));
        QCOMPARE(request.setup.globalMap.value(u"site"_s).toText(), u"north"_s);
        QCOMPARE(request.inputs.at(0).sourceMap.value(u"from"_s).toText(), u"lab"_s);
    }

    void aFileIsReadInTheEncodingOfTheSource()
    {
        const PreviewSample sample = need(readSampleFile(m_workspace->file(u"a.txt"_s, "J\xf6rg")));
        ChannelConfig reader;
        reader.source.properties.set("charsetEncoding", "ISO-8859-1");
        QCOMPARE(previewInput(reader, sample, sourceMetaDataId)->message.content, "J\xc3\xb6rg");
    }

    void aFileKeepsItsNameAndOutlastsARestart()
    {
        const PreviewSample sample = need(readSampleFile(m_workspace->file(u"labs.csv"_s, "a,b")));
        ChannelConfig reader;
        reader.source.transportName = u"File Reader"_s;
        QCOMPARE(previewInput(reader, sample, sourceMetaDataId)
                     ->message.sourceMap.value(u"originalFilename"_s)
                     .toText(),
                 u"labs.csv"_s);
        session().setSample(sample);
        PreviewSession restarted(*m_previews, m_id);
        restarted.addView();
        QCOMPARE(restarted.sample().content, "a,b");
        restarted.setSample({});
        PreviewSession again(*m_previews, m_id);
        again.addView();
        QVERIFY(waitForIdle() && again.sample().content.isEmpty());
    }

    void importedChannelRunsOnlyWithConsent()
    {
        session().setAllowed(SideEffect::Network); // Given for the user's own version.
        importUntrusted("first();");
        session().addView();
        session().run();
        session().debug(DebugStep::Continue, {});
        QVERIFY(waitForIdle());
        QCOMPARE(session().obstacle(), PreviewSession::Obstacle::Untrusted);
        QVERIFY(m_service->requests.empty());

        session().trust();
        QCOMPARE(m_service->requests.size(), 1u);
        QVERIFY(!m_service->requests.back().setup.allowed);
        setScript(0, "own();");
        m_document->save();
        QVERIFY(waitForIdle());
        QVERIFY(session().isFresh());

        const size_t runs = m_service->requests.size();
        importUntrusted("second();");
        QCOMPARE(session().obstacle(), PreviewSession::Obstacle::Untrusted);
        QCOMPARE(m_service->requests.size(), runs);
    }

    void sessionThatPausesJustBeforeStopIsEnded()
    {
        session().debug(DebugStep::Continue, {});
        QSignalSpy opened(m_previews.get(), &Previews::navigationRequested);
        m_service->start(DebugState{7, {{{}, stepLine(0, 1), 1}}});
        session().debugger().stop();
        QVERIFY(waitForIdle());
        QCOMPARE(m_service->ended, std::vector<DebugSessionId>{7});
        QVERIFY(opened.isEmpty());
    }

    void breakpointsFollowLinesAndSteps()
    {
        session();
        Breakpoints &breakpoints = m_previews->breakpoints();
        const auto isAt = [&](const ScriptPosition &position) {
            return breakpoints.of(m_id) == std::vector{Breakpoint{position}};
        };
        breakpoints.toggle(stepLine(0, 2), m_previews->editedSetup(m_id));
        QVERIFY(breakpoints.of(u"other"_s).empty());
        setScript(0, "first();\na();\nb();\nc();");
        QVERIFY(isAt(stepLine(0, 3)));
        edit([](PropertyTree &tree) { moveSteps(tree, {}, {{0}}, {2}); });
        QVERIFY(isAt(stepLine(1, 3)));
        edit([](PropertyTree &tree) { duplicateSteps(tree, {}, {{1}}); });
        setScript(1, "a();\nb();\nc();"); // The copy now has the former text.
        QVERIFY(isAt(stepLine(1, 2)));
        edit([](PropertyTree &tree) { removeSteps(tree, {}, {{1}}); });
        QVERIFY(breakpoints.isEmpty());
    }

    void linesShift_data()
    {
        QTest::addColumn<QString>("after");
        QTest::addColumn<int>("line");
        QTest::newRow("inserted above") << "a\nx\nb\nc" << 3;
        QTest::newRow("inserted below") << "a\nb\nx\nc" << 2;
        QTest::newRow("edited") << "a\nbx\nc" << 2;
        QTest::newRow("deleted above") << "b\nc" << 1;
        QTest::newRow("deleted") << "a\nc" << 0;
        QTest::newRow("moved") << "a\nc\nb" << 3;
        QTest::newRow("wrapped in a block") << "a\n{\n    b\n}\nc" << 3;
    }
    void linesShift()
    {
        QFETCH(QString, after);
        QTEST(LineShift(u"a\nb\nc"_s, after)(2), "line");
    }

    void storedRefusalDoesNotOutlastAFix()
    {
        ConnectorConfig destination;
        destination.metaDataId = 1;
        PreviewSample sample;
        ConnectorMessage &stored = sample.message.connectorMessages.emplace_back();
        stored.metaDataId = 1;
        stored.status = MessageStatus::Error;
        stored.response = Response{MessageStatus::Error, "MSA|AE", {}, {}};
        using Kind = ReplyChoice::Kind;
        QVERIFY(resolvedReply({}, destination, sample).kind == Kind::Ack);
        QVERIFY(resolvedReply({Kind::Stored}, destination, sample).kind == Kind::Stored);
        stored.status = MessageStatus::Sent;
        QVERIFY(resolvedReply({}, destination, sample).kind == Kind::Stored);
    }

    void changesAreFoundOutsideHl7()
    {
        const PreparedText after = preparedContent({"{\"a\":1,\"b\":{\"c\":3}}", u"JSON"_s});
        const std::vector<ContentChange> changes = contentChanges(
            preparedContent({"{\"a\":1,\"b\":{\"c\":2},\"d\":4}", u"JSON"_s}), after);
        QCOMPARE(changes.size(), 2u);
        QCOMPARE(changes[0].name + changes[0].before + changes[0].after, u"$.b.c23"_s);
        QVERIFY(after.text.text.first(changes[0].range->end).trimmed().endsWith(u'3'));
        QCOMPARE(changes[1].name, u"$.d"_s);
        QVERIFY(!changes[1].range);
        QVERIFY(contentChanges(preparedContent({admission("A"), u"HL7V2"_s}), after).empty());
    }

    void stackFramesAreRead()
    {
        using enum SourceLocation::Kind;
        constexpr CodeContext context = CodeContext::Preprocessor;
        const std::vector<SourceLocation> locations{
            {context, CodeTemplate, 0, u"A / it's (b)"_s, 9},
            {context, Step, 1, u"edit"_s, 3},
            {context, Rule, 0, {}, 2},
            {context, Script, 0, {}, 4}};
        QString error = u"ERROR MESSAGE:\tbad (line 7)\n    at map (native)"_s;
        for (const SourceLocation &location : locations)
            error += u"\n    at <anonymous> (%1)"_s.arg(location.toString());
        const std::vector<StackFrame> frames = stackFrames(error, context);
        QCOMPARE(frames.size(), locations.size());
        for (size_t at = 0; at < frames.size(); ++at) {
            QCOMPARE(frames[at].location, locations[at]);
            QCOMPARE(error.mid(frames[at].start, frames[at].length), locations[at].toString());
        }
    }

    void aRemovedItemIsNotShownAsEmpty()
    {
        const auto resultOf = [](const QByteArray &after) {
            PreviewRun run;
            run.result.elements.emplace_back();
            run.changes.push_back(contentChanges(preparedContent({"{\"a\":[\"x\",\"y\"]}", {}}),
                                                 preparedContent({after, {}})));
            return outcomeText(run, 0, {false, nullptr}).text;
        };
        QVERIFY(resultOf("{\"a\":[\"x\"]}").endsWith(u"= (removed)"_s));
        QVERIFY(resultOf("{\"a\":[\"x\",\"\"]}").endsWith(u"= \"\""_s));
    }
};

MILLRACE_GUI_TEST(tst_PreviewSession)

} // namespace tst_preview_session

#include "tst_preview_session.moc"
