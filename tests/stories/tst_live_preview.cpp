// SPDX-License-Identifier: GPL-3.0-or-later
// Uses the preview, completion and the reference in each kind of editor, with the real engine.
#include "engine/authoring/adt_example.h"
#include "engine/model/workspace/java_settings.h"
#include "tests/stories/preview_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/targets.h"
#include "ui/common/code_editor/completion_popup.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/steps/step_list_model.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/page_area.h"

#include <QClipboard>
#include <QInputDialog>
#include <QMessageBox>
#include <QPlainTextEdit>

namespace tst_live_preview {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

const QByteArray capitals = "var name = msg['PID']['PID.5']['PID.5.1'].toString();\n"
                            "msg['PID']['PID.5']['PID.5.1'] = name.toUpperCase();\n"
                            "logger.info('Admitted ' + name);\n"
                            "channelMap.put('short', name.substring(0, 5));\n";

} // namespace

class tst_LivePreview : public QObject
{
    Q_OBJECT

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<PreviewUser> m_person;
    ChannelId m_channel;

    Engine &engine() { return m_workspace->engine(); }
    void start(const PropertyTree &document)
    {
        m_channel = savePreviewChannel(engine(), document);
        m_person = std::make_unique<PreviewUser>(engine());
    }
    void go(const QString &page, const QString &path)
    {
        const bool isShared = page == u"codeTemplates" || page == u"globalScripts";
        m_person->window()->navigateTo(
            targetAt(page, isShared ? QString() : m_channel, path.split(u'/')));
        QVERIFY(waitForIdle());
    }
    void run(const char *command) { m_person->window()->registry()->run(QLatin1String(command)); }
    QString outcome(int row)
    {
        return m_person->see<QTreeView>("stepTree")
            ->model()
            ->index(row, 0)
            .data(OutcomeRole)
            .toString();
    }
    QString barText()
    {
        const auto *bar = m_person->see<MessageBar>("previewBar");
        return bar ? bar->text() : QString();
    }
    void sendFailing(const QByteArray &content)
    {
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());
        RawMessage message;
        message.content = content;
        QCOMPARE(await(engine().messages().send(m_channel, message))->status, MessageStatus::Error);
    }

private Q_SLOTS:
    void init() { m_workspace = std::make_unique<Workspace>(); }
    void cleanup()
    {
        m_person.reset();
        m_workspace.reset();
    }

    void showsValuesChangesMapsAndLog()
    {
        start(previewChannel({scriptStep("Capitals", capitals),
                              scriptStep("Contacts",
                                         "var count = 0;\nfor each (var kin in msg['NK1'])\n"
                                         "    count = count + 1;\n$gc('contacts', count);")}));
        go(u"steps"_s, u"0/transformer/0"_s);
        VERIFY_CONTAINS(m_person->note(1), QRegularExpression(u"^name = .Sampleson.$"_s));
        QCOMPARE(m_person->note(3), u"Log: Admitted Sampleson"_s);
        QCOMPARE(outcome(0), u"PID-5.1 = SAMPLESON, short = Sampl"_s);
        QCOMPARE(m_person->changedFields(), QStringList{u"SAMPLESON"_s});
        QCOMPARE(layoutFlaws(*m_person->window(), LayoutCheck::Labels), QStringList());
        m_person->keepScreen("preview-values");
        QVERIFY(m_person->clickTab("previewTabs", u"Changes"_s));
        VERIFY_CONTAINS(m_person->rows("previewChanges"),
                        u"PID-5.1 Family Name|SAMPLESON|Sampleson"_s);
        m_person->keepScreen("preview-changes");
        auto *changes = m_person->see<QTreeWidget>("previewChanges");
        QVERIFY(m_person->clickItem(changes, changes->model()->index(0, 0)));
        m_person->press(Qt::Key_Delete); // Must not delete the step.
        QVERIFY(!m_person->page()->isModified());
        QVERIFY(m_person->clickTab("previewTabs", u"Variables"_s));
        VERIFY_CONTAINS(m_person->rows("maps"),
                        QRegularExpression(u"Global channel map.*\ncontacts.*2"_s));
        QVERIFY(m_person->clickTab("previewTabs", u"Script log 1"_s));
        VERIFY_CONTAINS(m_person->rows("previewLog"),
                        u"Admitted Sampleson|Source, step 1 'Capitals', line 3"_s);

        go(u"steps"_s, u"0/transformer/1/1"_s);
        QCOMPARE(m_person->note(3), u"count = 1, 2"_s);
        // A syntax error keeps the last values, on their lines.
        m_person->type(u"var = ;\n"_s);
        VERIFY_CONTAINS(m_person->status(), u"Not run"_s);
        QCOMPARE(m_person->note(4), u"count = 1, 2"_s);
    }

    void maskHidesEverything()
    {
        start(previewChannel({scriptStep("Capitals", capitals)}));
        go(u"steps"_s, u"0/transformer/0"_s);
        run("view.mask");
        QString shown = m_person->content() + outcome(0);
        for (int line = 1; line <= 4; ++line)
            shown += m_person->note(line);
        QVERIFY(m_person->clickTab("previewTabs", u"Changes"_s));
        shown += m_person->rows("previewChanges");
        QVERIFY(m_person->clickTab("previewTabs", u"Script log 1"_s));
        shown += m_person->rows("previewLog");
        m_person->editor()->goTo(3);
        m_person->press(Qt::Key_F9);
        m_person->press(Qt::Key_F5);
        shown += m_person->rows("debuggerValues");
        VERIFY_CONTAINS(shown, u"\nname|string|•"_s);
        QVERIFY2(!shown.contains(u"sampl"_s, Qt::CaseInsensitive), qPrintable(shown));
    }

    void runsByHandWhenAsked()
    {
        start(previewChannel({scriptStep("Sum", "var sum = 1 + 1;")}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        run("preview.autoRun");
        m_person->replaceLine(u"var sum = 2 + 3;"_s);
        QCOMPARE(m_person->note(1), u"sum = 2"_s);
        m_person->press(Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(m_person->note(1), u"sum = 5"_s);
        QCOMPARE(m_person->editor()->text(), u"var sum = 2 + 3;"_s);
    }

    void blockedCallCanBeAllowed()
    {
        const QString file = m_workspace->file(u"out.txt"_s, {});
        start(
            previewChannel({scriptStep("Write",
                                       "java.lang.Runtime.getRuntime().exec(['truncate', '-s+1', '"
                                           + file.toUtf8() + "']).waitFor();")}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        VERIFY_CONTAINS(barText(), u"Blocked program"_s);
        VERIFY_CONTAINS(m_person->noteDetails(1), u"Blocked program"_s);
        m_person->keepScreen("preview-blocked");
        QCOMPARE(QFileInfo(file).size(), 0);
        QVERIFY(m_person->clickLink(u"Allow and run"_s));
        VERIFY_CONTAINS(barText(), u"Allowed: Programs."_s);
        QCOMPARE(QFileInfo(file).size(), 1);
        m_person->editor()->goTo(1);
        m_person->type(u"  "_s);
        QVERIFY(waitForIdle());
        QCOMPARE(QFileInfo(file).size(), 1);
    }

    void recordingARoutedCallNamesItsReceivers()
    {
        const ChannelId lab = savePreviewChannel(
            engine(),
            *authoring::readElement(
                authoring::adt_example::labFile(freePort(), engine().dataDir())));
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, lab)).ok());
        start(previewChannel(
            {scriptStep("Ask", "router.routeMessage('Example lab', 'x').getMessage();")}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        QVERIFY(m_person->clickLink(u"Record…"_s));
        auto *question = m_person->see<QMessageBox>("recordingQuestion");
        QVERIFY(question);
        VERIFY_CONTAINS(question->informativeText(), u"Example lab › "_s);
        ui::test::keepScreen(*question, u"preview-record-question"_s);
    }

    void anObjectThatCannotBeCopiedIsNamed()
    {
        PropertyTree loader = previewChannel({});
        loader.set("id", "loader");
        loader.set("name", "Loader");
        loader.set("deployScript", "$g('ward', function() { return 'ICU'; });");
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy,
                                                  savePreviewChannel(engine(), loader)))
                    .ok());
        start(previewChannel({scriptStep("Ward", "var ward = $g('ward')();")}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        VERIFY_CONTAINS(m_person->status(), u"Partly checked. $g('ward') holds an object"_s);
        QCOMPARE(outcome(0), u"Not checked"_s);
        m_person->keepScreen("preview-uncopied");
    }

    void aWarningThatFailsSendsNothing()
    {
        PropertyTree document = previewChannel({});
        connectorElement(document, 3)->find("filter/elements")->children.clear();
        connectorElement(document, 3)->set("properties/channelId", "other");
        connectorElement(document, 3)->set("properties/channelTemplate", "${unset}");
        setSavedLevels(document, u"unset-variable=fail"_s);
        start(document);
        m_person->window()->navigateTo({PageId::Channel, m_channel, ConnectorPlace{3}});
        QVERIFY(waitForIdle());
        m_person->keepScreen("preview-withheld");
        const auto *request = m_person->see<QPlainTextEdit>("sentRequest");
        QVERIFY(request);
        VERIFY_CONTAINS(request->toPlainText(), u"Nothing would be sent: "_s);

        go(u"steps"_s, u"3/transformer"_s);
        QVERIFY(m_person->chooseFromMenu("previewOptions", {u"Show what would be sent"_s}));
        QVERIFY(waitForIdle());
        const auto *notice = m_person->see<QLabel>("previewNotice");
        QVERIFY(notice);
        VERIFY_CONTAINS(notice->text(), u"Nothing would be sent: "_s);
    }

    void recordsALookupAndReplaysItWhileTyping()
    {
        const QString codes = m_workspace->file(u"codes.txt"_s, "2345-7");
        const QString audit = m_workspace->file(u"audit.log"_s, {});
        start(previewChannel(
            {scriptStep("Look up",
                        "var code = FileUtil.read('" + codes.toUtf8() + "');\nFileUtil.write('"
                            + audit.toUtf8() + "', true, code);\nvar part = code;")}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        VERIFY_CONTAINS(barText(), u"Not recorded: read"_s);
        m_person->keepScreen("preview-unrecorded");
        QVERIFY(m_person->clickLink(u"Record…"_s));
        QVERIFY(m_person->click("confirmRecording"));
        VERIFY_CONTAINS(barText(), u"The calls were recorded."_s);
        VERIFY_CONTAINS(m_person->note(2), u"Skipped: append"_s);
        m_person->keepScreen("preview-recorded");
        QCOMPARE(QFileInfo(audit).size(), 0);

        QVERIFY(QFile::remove(codes));
        QVERIFY(m_person->click(m_person->editor()));
        m_person->editor()->goTo(3);
        m_person->replaceLine(u"var part = code + '!';"_s);
        QTRY_COMPARE(m_person->note(3), u"part = \"2345-7!\""_s);
        const auto saved = [this] {
            return *await(engine().services().tests.recordedCalls(m_channel));
        };
        QCOMPARE(saved(), "");

        // Saving shows the calls first, and asks about patient data.
        QVERIFY(m_person->clickLink(u"Review and save…"_s));
        const auto *text = m_person->see<QPlainTextEdit>("recordedCalls");
        QVERIFY(text);
        VERIFY_CONTAINS(text->toPlainText(), u"\"content\": \"2345-7\""_s);
        keepScreen(*text->window(), "recorded-calls"_L1);
        QVERIFY(m_person->click("recordedCallsSave"));
        QVERIFY(waitForIdle());
        QVERIFY(saved().contains("2345-7"));
        QVERIFY(!m_person->find("previewBar"));
        QCOMPARE(m_person->note(3), u"part = \"2345-7!\""_s);

        run("preview.saveAsTest");
        QVERIFY(m_person->clickTab("testTabs", u"Maps and clock"_s));
        keepScreen(*m_person->see("testDialog"), "test-with-calls"_L1);
        QVERIFY(m_person->click("testSave"));
        QVERIFY(waitForIdle());
        const ChannelTest test = await(engine().services().tests.tests(m_channel))->at(0);
        QCOMPARE(test.calls, saved());
        QCOMPARE(test.expected[u"write1/content"_s], "2345-7");
    }

    void importedChannelAsksFirst()
    {
        const auto imported = await(engine().channels().importUntrusted(
            writeProperties(previewChannel({scriptStep("Capitals", capitals)})), {}));
        m_channel = imported->channels.front();
        m_person = std::make_unique<PreviewUser>(engine());
        go(u"steps"_s, u"0/transformer/0"_s);
        VERIFY_CONTAINS(barText(), u"This channel was imported."_s);
        QCOMPARE(m_person->note(1), QString());
        m_person->keepScreen("preview-imported");
        QVERIFY(m_person->clickLink(u"Run its scripts"_s));
        VERIFY_CONTAINS(m_person->note(1), u"Sampleson"_s);
    }

    void destinationShowsVerdictsSentAndItsOwnTemplate()
    {
        PropertyTree document = previewChannel({scriptStep("Capitals", capitals)});
        insertSteps(document, {2, StepPart::Filter}, {0},
                    {scriptStep("All", "return true;", StepPart::Filter),
                     scriptStep("Not Kay", "return msg['PID']['PID.5']['PID.5.1'] != 'KAY';",
                                StepPart::Filter)});
        setMessageTemplate(document, {2}, TemplateSide::Inbound, admission("Direct"));
        connectorElement(document, 2)->set("enabled", "false");
        const ChannelId lab = savePreviewChannel(
            engine(),
            *authoring::readElement(
                authoring::adt_example::labFile(freePort(), engine().dataDir())));
        connectorElement(document, 2)->set("properties/channelId", lab.toUtf8());
        start(document);
        go(u"steps"_s, u"2/filter"_s);
        QCOMPARE(outcome(1), u"Would accept"_s);
        QVERIFY(m_person->chooseFromMenu("previewOptions", {u"Show what would be sent"_s}));
        QVERIFY(waitForIdle());
        const auto *head = m_person->see<QPlainTextEdit>("previewRequestHead");
        QVERIFY(head);
        VERIFY_CONTAINS(head->toPlainText(), u"Example lab"_s);
        VERIFY_CONTAINS(m_person->content(), u"|SAMPLESON^"_s);
        QVERIFY(m_person->chooseBuiltInSample(
            u"The inbound template of the destination, skipping the source"_s));
        VERIFY_CONTAINS(m_person->content(), u"|Direct^"_s);

        QVERIFY(m_person->chooseBuiltInSample(u"Typed text…"_s));
        auto *dialog = m_person->see<QInputDialog>("previewTextDialog");
        dialog->setTextValue(dialog->textValue().replace(u"Sampleson"_s, u"Kay"_s));
        dialog->accept();
        QCOMPARE(outcome(0), u"Would accept"_s);
        QCOMPARE(outcome(1), u"Would reject"_s);
        VERIFY_CONTAINS(m_person->see<QLabel>("previewNotice")->text(), u"Would be filtered by"_s);
        m_person->keepScreen("preview-filter");
    }

    void replyCanBeChosen()
    {
        PropertyTree document = previewChannel({});
        const StepList response{1, StepPart::ResponseTransformer};
        connectorElement(document, 1)
            ->set("properties/destinationConnectorProperties/validateResponse", "true");
        insertSteps(document, response, {0},
                    {scriptStep("Code", "var code = msg['MSA']['MSA.1']['MSA.1.1'].toString();")});
        setMessageTemplate(document, response, TemplateSide::Inbound,
                           "MSH|^~\\&|A|B|C|D|20260102||ACK|1|P|2.5\rMSA|CA|N1\r");
        start(document);
        go(u"steps"_s, u"1/response/0"_s);
        VERIFY_CONTAINS(m_person->note(1), u"AA"_s); // From the destination's script.
        QVERIFY(m_person->chooseFromMenu("previewReply", {u"Reply: inbound template"_s}));
        VERIFY_CONTAINS(m_person->note(1), u"CA"_s);
        QVERIFY(m_person->chooseFromMenu("previewReply", {u"Reply: NACK"_s}));
        VERIFY_CONTAINS(m_person->note(1), QRegularExpression(u"A[ER]"_s));
        m_person->keepScreen("preview-response");
    }

    void missingReplyIsAskedFor()
    {
        PropertyTree document = previewChannel({});
        start(document);
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());

        // The deployed D1 is a script that replies. The edited one sends to another channel.
        PropertyTree &first = *connectorElement(document, 1);
        for (const char *element : {"transportName", "properties"})
            *first.find(element) = *connectorElement(document, 2)->find(element);
        first.set("properties/channelId", "lab");
        insertSteps(document, {1, StepPart::ResponseTransformer}, {0},
                    {scriptStep("Code", "var code = msg['MSA']['MSA.1']['MSA.1.1'].toString();")});
        savePreviewChannel(engine(), document);
        go(u"steps"_s, u"1/response/0"_s);
        VERIFY_CONTAINS(m_person->status(), u"Not checked. No sample reply"_s);
        m_person->keepScreen("preview-no-reply");

        QVERIFY(m_person->clickLink(u"Type a reply…"_s));
        auto *dialog = m_person->see<QInputDialog>("previewTextDialog");
        QVERIFY(dialog);
        dialog->setTextValue(u"MSH|^~\\&|A|B|C|D|20260102||ACK|1|P|2.5\nMSA|CA|N1"_s);
        dialog->accept();
        VERIFY_CONTAINS(m_person->note(1), u"CA"_s);
        QVERIFY(m_person->chooseFromMenu("previewReply", {u"Use the last stored reply"_s}));
        VERIFY_CONTAINS(m_person->status(), u"No reply of this destination is stored"_s);

        RawMessage message;
        message.content = admission("Sampleson");
        QVERIFY(await(engine().messages().send(m_channel, message)).ok());
        QTRY_VERIFY_WITH_TIMEOUT(
            m_person->chooseFromMenu("previewReply", {u"Use the last stored reply"_s})
                && m_person->note(1).contains(u"AA"_s),
            pollTimeoutMs);
    }

    void stepInsideIteratorHasItsOwnLines()
    {
        PropertyTree iterator = newStep(StepKind::Iterator, StepPart::Transformer);
        iterator.set("properties/target", "msg['NK1']");
        iterator.find("properties/children")->children = {
            scriptStep("First", "var one = 1;\nvar two = 2;"), scriptStep("Second", "var at = i;")};
        start(previewChannel({iterator}));
        go(u"steps"_s, u"0/transformer/0-1/1"_s);
        QCOMPARE(m_person->note(1), u"at = 0, 1"_s);
        m_person->press(Qt::Key_F9);
        go(u"steps"_s, u"0/transformer/0-0/1"_s);
        m_person->press(Qt::Key_F5);
        QCOMPARE(m_person->editor()->text(), u"var at = i;"_s);
        QCOMPARE(m_person->editor()->overlay()->pausedLine(), 1);
    }

    void marksMistakesInEachKindOfScript()
    {
        const QByteArray mistake = "// The date\nvar day = DateUtil.getCurrentDate('yyyymmdd');";
        CodeTemplateLibrary library = datesLibrary();
        library.templates[0].code = "function mrn(msg) {\n    return msg['PID']['PID.3.1'];\n}";
        ChannelScripts global;
        global.deploy = QString::fromUtf8(mistake);
        QVERIFY(
            await(engine().configuration().saveCodeTemplateLibraries({library}, Unconditional()))
                .ok());
        QVERIFY(await(engine().configuration().saveGlobalScripts(global, Unconditional())).ok());
        PropertyTree iterator = newStep(StepKind::Iterator, StepPart::Transformer);
        iterator.set("properties/target", "msg['NK1']");
        PropertyTree inner = scriptStep("Inner", mistake);
        inner.set("sequenceNumber", "0-0");
        iterator.set("sequenceNumber", "0");
        iterator.find("properties/children")->children = {inner};
        start(previewChannel({iterator, scriptStep("Date", mistake),
                              scriptStep("Twice", QByteArray(mistake + '\n' + mistake))}));

        for (const auto &[page, path] : {std::pair(u"steps"_s, u"0/transformer/1/1"_s),
                                         std::pair(u"steps"_s, u"0/transformer/0-0/1"_s),
                                         std::pair(u"globalScripts"_s, u"deploy/1"_s),
                                         std::pair(u"codeTemplates"_s, u"t1/1"_s)}) {
            go(page, path);
            const std::vector<CodeProblem> problems = m_person->editor()->problems();
            QVERIFY2(problems.size() == 1, qPrintable(path));
            QCOMPARE(problems.front().line, 2);
            VERIFY_CONTAINS(problems.front().text, u". Write "_s);
        }
        m_person->keepScreen("script-mistake");

        go(u"steps"_s, u"0/transformer/2/4"_s);
        QTRY_VERIFY(m_person->see("problemStrip")->toolTip().startsWith(u"Line 4"));
        m_person->editor()->goTo(2);
        QTRY_VERIFY(m_person->see("problemStrip")->toolTip().startsWith(u"Line 2"));
    }

    void unsavedSharedCodeCounts()
    {
        QVERIFY(await(engine().configuration().saveCodeTemplateLibraries({datesLibrary()},
                                                                         Unconditional()))
                    .ok());
        start(previewChannel(
            {scriptStep("Use", "var iso = toIso('19440211');\nvar mark = $('mark');")}));
        go(u"codeTemplates"_s, u"t1/4"_s);
        Page *templates = m_person->page();
        m_person->replaceLine(u"return month + '/' + year;"_s);
        VERIFY_CONTAINS(m_person->note(4), u"02/1944"_s);
        QCOMPARE(layoutFlaws(*m_person->window(), LayoutCheck::Labels), QStringList());
        m_person->keepScreen("preview-code-template");
        go(u"globalScripts"_s, u"deploy/1"_s);
        m_person->press(Qt::Key_A, Qt::ControlModifier);
        m_person->type(u"$g('mark', 'set');"_s);
        go(u"steps"_s, u"0/transformer/0"_s);
        VERIFY_CONTAINS(m_person->note(1), u"02/1944"_s);
        QCOMPARE(m_person->note(2), u"mark = \"set\""_s);

        m_person->window()->pages()->close({templates});
        QVERIFY(m_person->clickLink(u"Discard"_s));
        go(u"steps"_s, u"0/transformer/0"_s);
        VERIFY_CONTAINS(m_person->note(1), u"1944-02"_s);
    }

    void servesChannelScriptsAndConnectors()
    {
        start(previewChannel({}));
        go(u"channel"_s, u"scripts/preprocessor/1"_s);
        m_person->replaceLine(u"return message.replace('Robin', 'Robyn');"_s);
        QCOMPARE(m_person->changedFields(), QStringList{u"Robyn"_s});
        m_person->keepScreen("preview-scripts");

        go(u"channel"_s, u"destinations/1"_s);
        QVERIFY(m_person->click("open.script"));
        QVERIFY(m_person->editor()->width() > m_person->page()->width() * 0.9);
        m_person->press(Qt::Key_Home, Qt::ControlModifier);
        m_person->type(u"var size = 40 + 2;\n"_s);
        QCOMPARE(m_person->note(1), u"size = 42"_s);
        VERIFY_CONTAINS(m_person->content(), u"MSA|AA"_s);
        m_person->keepScreen("preview-writer");

        go(u"connectorText"_s, u"2/channelTemplate"_s);
        m_person->type(u"Before "_s);
        VERIFY_CONTAINS(
            m_person->content(),
            QRegularExpression(u"Before.*Robyn"_s, QRegularExpression::DotMatchesEverythingOption));
        m_person->keepScreen("preview-template");
    }

    void everyStackFrameIsALinkThatShowsTheError()
    {
        QVERIFY(await(engine().configuration().saveCodeTemplateLibraries({datesLibrary()},
                                                                         Unconditional()))
                    .ok());
        start(previewChannel({scriptStep("Use", "var none = null;\ntoIso(none);")}));
        sendFailing(admission("First"));
        m_person->window()->previews().setOn(Previews::Option::AutoRun, false);
        m_person->window()->navigateTo(targetForMessage(m_channel, 1));
        QVERIFY(waitForIdle());
        QVERIFY(m_person->clickInErrors(u"step 1 'Use', line 2"_s));
        QCOMPARE(m_person->page()->location().page, PageId::Steps);
        VERIFY_CONTAINS(m_person->noteDetails(2), u"Message 1 failed here: TypeError"_s);
        VERIFY_CONTAINS(m_person->see("problemStrip")->accessibleName(),
                        u"Message 1 failed here"_s);
        QCOMPARE(m_person->editor()->problems().size(), 1u);
    }

    void storedMessagesOpenInPreview()
    {
        start(previewChannel(
            {scriptStep("Fail", "throw msg['PID']['PID.5']['PID.5.1'].toString();")}));
        sendFailing(admission("First"));
        sendFailing(admission("Second"));
        m_person->window()->navigateTo(targetForMessage(m_channel, 1));
        QVERIFY(waitForIdle());
        run("messages.preview");
        VERIFY_CONTAINS(m_person->noteDetails(1), u"First"_s);
        m_person->press(Qt::Key_PageDown, Qt::AltModifier);
        VERIFY_CONTAINS(m_person->noteDetails(1), u"Second"_s);
        m_person->press(Qt::Key_PageUp, Qt::AltModifier);
        VERIFY_CONTAINS(m_person->noteDetails(1), u"First"_s);
    }

    void completesFieldsAndWarnsOfUndeclaredNames()
    {
        start(previewChannel({scriptStep("A", "var iso = 1;"), scriptStep("B", "")}));
        go(u"steps"_s, u"0/transformer/1/1"_s);
        m_person->type(u"msg['PID']['"_s);
        const auto *popup = m_person->editor()->findChild<CompletionPopup *>();
        QVERIFY(popup->isVisible());
        QCOMPARE(popup->current()->text, u"PID.1"_s);
        m_person->type(u"birth"_s); // By its HL7 name.
        QCOMPARE(popup->current()->detail, u"19440211"_s);
        m_person->type(u"\n['\n;\nfor each (var kin in msg['NK1']) kin['NK1.2']['\n;"_s);
        QCOMPARE(m_person->editor()->text(),
                 u"msg['PID']['PID.7']['PID.7.1'];\n"
                 "for each (var kin in msg['NK1']) kin['NK1.2']['NK1.2.1'];"_s);
        m_person->type(u"\nif (false) $c('a', iso + isoo);"_s);
        const std::vector<CodeProblem> problems = m_person->editor()->problems();
        QCOMPARE(problems.size(), 1u);
        QCOMPARE(problems.front().line, 3);
        VERIFY_CONTAINS(problems.front().text, u"isoo is not declared"_s);

        QVERIFY(m_person->openSection({u"Source"_s, u"Filter"_s}));
        QVERIFY(m_person->openSection({u"Source"_s, u"Transformer"_s}));
        QCOMPARE(pathOf(m_person->page()->location()).last(), u"1"_s);
    }

    void referenceInsertsAndSettingsApply()
    {
        QVERIFY(await(engine().configuration().saveCodeTemplateLibraries({datesLibrary()},
                                                                         Unconditional()))
                    .ok());
        start(previewChannel({scriptStep("Empty", "")}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        QVERIFY(m_person->chooseFromMenu("previewOptions", {u"Show the script reference"_s}));
        QVERIFY(m_person->write("referenceFilter", u"toiso"_s));
        auto *tree = m_person->see<QTreeWidget>("referenceTree");
        const QModelIndex entry = SimulatedUser::row(tree, u"toIso(date)"_s);
        QVERIFY(m_person->clickItem(tree, entry));
        QTest::mouseDClick(tree->viewport(), Qt::LeftButton, {}, tree->visualRect(entry).center());
        QCOMPARE(m_person->editor()->text(), u"toIso(date)"_s);
        QVERIFY(m_person->write("referenceFilter", u"date"_s));
        QVERIFY(m_person->drag(
            tree, SimulatedUser::row(tree, u"DateUtil.getCurrentDate"_s, Qt::MatchStartsWith),
            m_person->area()->viewport(), QPoint(250, 100)));
        VERIFY_CONTAINS(m_person->editor()->text(), u"DateUtil.getCurrentDate("_s);
        m_person->keepScreen("preview-reference");

        const CodeArea *area = m_person->area();
        run("help.scriptReference");
        VERIFY_CONTAINS(m_person->rows("referenceTree"), u"toIso(date)"_s);
        m_person->keepScreen("preview-reference-page");
        run("tools.settings");
        QVERIFY(m_person->click("editorWrap"));
        QVERIFY(m_person->click("editorWhitespace"));
        QVERIFY(m_person->write("editorTabWidth", u"2"_s));
        m_person->keepScreen("preview-settings");
        QCOMPARE(area->wrapMode(), CodeArea::WrapWord);
        QCOMPARE(area->whitespaceVisibility(), CodeArea::WsVisible);
        QCOMPARE(area->tabWidth(), 2);
    }

    void oneWarningHidesNoOther()
    {
        PropertyTree tree = previewChannel(
            {scriptStep("Date", "msg['PID']['PID.7']['PID.7.1'] = '1944-02-31';")});
        connectorElement(tree, 2)->set("properties/channelTemplate", "${unset}");
        start(tree);
        go(u"steps"_s, u"0/transformer/0/1"_s);
        VERIFY_CONTAINS(m_person->status(), u"unset"_s);
        VERIFY_CONTAINS(m_person->status(), u"PID-7"_s);
    }

    void aQueryWithoutARecordingIsNoError()
    {
        const QByteArray query = "var db = DatabaseConnectionFactory.createDatabaseConnection("
                                 "'org.sqlite.JDBC', 'jdbc:sqlite:/nowhere/lab.db', '', '');\n"
                                 "db.executeCachedQuery('SELECT 1');";
        start(previewChannel({scriptStep("Look up", query)}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        VERIFY_CONTAINS(m_person->status(), u"Not checked. This call needs a recording"_s);
        m_person->keepScreen("preview-query");
        QVERIFY(m_person->clickTab("previewTabs", u"Script log 1"_s));

        start(previewChannel(
            {scriptStep("Look up", "try {" + query + "} catch (e) {}\nthrow 'Own';")}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        VERIFY_CONTAINS(m_person->status(), u"Own"_s);
    }

    void aFilteredMessageShowsItsReply()
    {
        PropertyTree tree = previewChannel({});
        tree.find("sourceConnector/filter/elements")->children.clear();
        insertSteps(tree, {0, StepPart::Filter}, {0},
                    {scriptStep("No", "return false;", StepPart::Filter)});
        tree.set("sourceConnector/properties/sourceConnectorProperties/responseVariable",
                 "Auto-generate (After source transformer)");
        start(tree);
        go(u"steps"_s, u"0/filter/0/1"_s);
        QCOMPARE(m_person->label("previewStatus"),
                 u"Source: would be filtered · The sender would get AR"_s);
    }

    void aWholeNumberReadsTheSameInTheListAndTheScript()
    {
        start(
            previewChannel({scriptStep("Age", "$c('age', Math.floor(82.4)); $c('dose', '2.0');")}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        QCOMPARE(outcome(0), u"age = 82, dose = 2.0"_s);
    }

    void pastingOnTheInboundTreeAddsASample()
    {
        start(previewChannel({scriptStep("Capitals", capitals)}));
        go(u"steps"_s, u"0/transformer/0/1"_s);
        QGuiApplication::clipboard()->setText(
            QString::fromUtf8(admission("Pasted").replace('\r', '\n')));
        m_person->see("sampleTree")->setFocus();
        m_person->press(Qt::Key_V, Qt::ControlModifier);
        VERIFY_CONTAINS(m_person->content(), u"PASTED^Robin"_s);
        QVERIFY(!m_person->page()->isModified());
    }
};

MILLRACE_GUI_TEST(tst_LivePreview)

} // namespace tst_live_preview

#include "tst_live_preview.moc"
