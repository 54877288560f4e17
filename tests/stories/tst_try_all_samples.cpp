// SPDX-License-Identifier: GPL-3.0-or-later
// A channel is tried on a set of samples while it is edited, and before it is deployed.
#include "engine/authoring/connector_types.h"
#include "engine/authoring/samples/sample_format.h"
#include "engine/authoring/samples/shape_census.h"
#include "tests/stories/preview_user.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"
#include "tests/ui/targets.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_setup.h"
#include "ui/editor/send/send_dialog.h"

#include <QClipboard>
#include <QDirIterator>
#include <QRandomGenerator>
#include <QUndoStack>

namespace tst_try_all_samples {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QByteArray needsVisit = "var name = msg['PID']['PID.5'][0]['PID.5.1'].toString();\n"
                              "if (msg['PV1'].length() == 0) throw 'No visit for ' + name;";

class tst_TryAllSamples : public QObject
{
    Q_OBJECT

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<PreviewUser> m_user;
    ChannelId m_channel;

    Engine &engine() { return m_workspace->engine(); }
    PreviewSession &session() { return m_user->window()->previews().session(m_channel); }
    ChannelDocument &document() { return *m_user->window()->previews().document(m_channel); }
    static QByteArray withoutVisit() { return admission("Novisit").replace("PV1|1|I\r", ""); }
    static PropertyTree channelWith(std::vector<PropertyTree> steps)
    {
        PropertyTree tree = previewChannel(std::move(steps));
        tree.find("sourceConnector/filter/elements")->children.clear();
        tree.child("destinationConnectors")->children.resize(1);
        connectorElement(tree, 1)->set("properties/script", "return;");
        return tree;
    }
    void openEditor()
    {
        m_user.reset();
        m_user = std::make_unique<PreviewUser>(engine());
        m_user->window()->navigateTo({PageId::Steps, m_channel, StepPlace()});
        QVERIFY(waitForIdle());
    }
    void start(const PropertyTree &tree)
    {
        m_channel = savePreviewChannel(engine(), tree);
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());
        openEditor();
    }
    void setScript(const QByteArray &script)
    {
        QVERIFY(document()
                    .edit(u"Edit"_s,
                          [&](PropertyTree &tree) {
                              stepElement(tree, {}, {0})->set("script", script);
                          })
                    .ok());
        QVERIFY(waitForIdle());
    }
    bool paste(const QByteArray &content)
    {
        QGuiApplication::clipboard()->setText(QString::fromUtf8(content));
        return m_user->click("previewSample") && m_user->click("samplePaste") && waitForIdle();
    }
    QString summary() { return m_user->see<QAbstractButton>("sampleStatus")->text(); }
    bool chooseRow(const QString &name)
    {
        auto *table = m_user->see<QTreeWidget>("sampleTable");
        return m_user->clickItem(table, SimulatedUser::row(table, name)) && waitForIdle();
    }
    QString count() { return m_user->see<QAbstractButton>("reviewCount")->text(); }
    QString review() { return waitForIdle() ? m_user->rows("reviewList") : QString(); }
    QString pane(const char *name)
    {
        waitForIdle();
        const auto *pane = m_user->see<ContentPane>(name);
        return pane->notice() + pane->text()->content().text;
    }
    // Returns the question that deploying raises, if any.
    QString deploy()
    {
        const bool asksToSave = m_user->page()->location().page == PageId::Review
            && m_user->window()->documents().open(m_channel)->isModified();
        m_user->window()->registry()->run(u"channel.deploy"_s);
        if (asksToSave && !m_user->clickLink(u"Save and deploy"_s))
            return u"No question about the edits"_s;
        return m_user->label("reviewQuestion");
    }
    bool deployAnyway() { return m_user->click("reviewDeployAnyway") && isDeployed(); }
    bool isDeployed()
    {
        return waitForIdle() && !engine().channels().snapshots().front().isChangedSinceDeployed();
    }
    void receive(const QByteArray &content)
    {
        RawMessage message;
        message.content = content;
        QVERIFY(await(engine().messages().send(m_channel, message)).ok());
    }
    static QByteArray ifNamed(const QByteArray &name, const QByteArray &statement)
    {
        return "if (msg['PID']['PID.5']['PID.5.1'] == '" + name + "') " + statement + ";\n";
    }
    // Saves the one test of the channel with the result of the edited version.
    void acceptResult()
    {
        TestService &tests = engine().services().tests;
        const std::vector<ChannelTest> saved = *await(tests.tests(m_channel));
        ChannelTest test = saved.empty()
            ? ChannelTest{.name = u"Saved"_s, .input = admission("Tested")}
            : saved.front();
        fixClockAndZone(test);
        test.expected = await(tests.recordTest({document().channel()}, test))->results;
        QVERIFY(await(tests.saveTest(m_channel, test, Unconditional())).ok());
    }
    // Reads the list without opening it, which would load it again.
    QString resultsIn(const SampleSet &list)
    {
        waitForIdle();
        QStringList rows;
        for (const SampleEntry &entry : list.entries())
            rows << (entry.isCurrent ? entry.resultText(document().channel()) : u"Outdated"_s);
        rows << list.storedMessages().resultText(list.storedCount());
        return rows.join(u'\n');
    }

private Q_SLOTS:
    void init() { m_workspace = std::make_unique<Workspace>(); }
    void cleanup()
    {
        m_user.reset();
        m_workspace.reset();
    }

    void storedShapesShowWhatAnEditBreaks()
    {
        PropertyTree tree = channelWith({scriptStep("Visit", "")});
        connectorElement(tree, 1)->set("properties/script", "connectorMessage.getEncodedData();");
        start(tree);
        for (const QByteArray &content :
             {admission("One"), withoutVisit(), admission("Two").replace("^MR", "^MR~99^^^SSA^SS"),
              admission("Three"), admission("Four")}) {
            RawMessage message;
            message.content = content;
            QVERIFY(await(engine().messages().send(m_channel, message)).ok());
        }
        QVERIFY(m_user->click("previewSample") && m_user->click("sampleStored"));
        QCOMPARE(
            m_user->rows("sampleTable"),
            u"A01, like 2 others|Message 5|Would not change|\n"
            "A01, no PV1|Message 2|Would not change|\n"
            "A01, PID-3 repeats|Message 3|Would not change|\nThe 5 newest messages|Stored|This version is deployed|\n"_s);
        QVERIFY(chooseRow(u"A01, like 2 others"_s));

        setScript(needsVisit
                  + "\nmsg['PID']['PID.2']['PID.2.1'] = "
                    "msg['PID']['PID.3']['PID.3.1'].toString().replace(/\\n/g, '');");
        QCOMPARE(summary(), u"2 of 3 would fail"_s); // The second has XML in PID-2.
        QVERIFY(m_user->click("sampleStatus"));
        VERIFY_CONTAINS(m_user->rows("sampleTable"), u"line 2: No visit for Novisit"_s);
        m_user->window()->registry()->run(u"view.mask"_s);
        QVERIFY(!m_user->rows("sampleTable").contains(u"Novisit"));
        m_user->window()->registry()->run(u"view.mask"_s);
        QVERIFY(chooseRow(u"A01, no PV1"_s));
        QCOMPARE(m_user->editor()->line(), 2);
        VERIFY_CONTAINS(m_user->status(), u"No visit"_s);

        QVERIFY(await(engine().messages().deleteAllMessages(
                          {m_channel, DeleteAllRequest::WhenRunning::StopAndRestart}))
                    .ok());
        QVERIFY(await(engine().services().tests.samples(m_channel))->empty());
    }

    void aPastedTextIsKeptApartFromTheChannel()
    {
        start(channelWith({}));
        QVERIFY(paste(withoutVisit()));
        QVERIFY(!document().isModified());
        openEditor();
        QCOMPARE(session().sample().content, withoutVisit());
        QVERIFY(m_user->click("editorSend"));
        QCOMPARE(m_user->see<SendDialog>("sendDialog")->content(), withoutVisit());
        QVERIFY(m_user->click("sendClose"));

        QVERIFY(m_user->click("previewSample"));
        QTest::keyClick(m_user->see("sampleTable"), Qt::Key_Delete);
        QVERIFY(!m_user->rows("sampleTable").contains(u"Pasted"));
        session().samples().addText(withoutVisit());
        QVERIFY(waitForIdle());
        QVERIFY(await(engine().channels().removeChannel(m_channel)).ok());
        QVERIFY(await(engine().services().tests.samples(m_channel))->empty());
    }

    void onlyTheShownSampleHasSideEffects()
    {
        const QTemporaryDir folder;
        start(channelWith({scriptStep("Write",
                                      "FileUtil.write('" + folder.path().toUtf8()
                                          + "/' + msg['PID']['PID.5']['PID.5.1'], true, 'x');")}));
        QVERIFY(paste(admission("Other")) && paste(admission("Shown")));
        session().setAllowed(SideEffect::Files);
        session().samples().invalidate();
        session().run();
        QVERIFY(m_user->click("previewSample"));
        QVERIFY(waitForIdle() && !m_user->find("sampleStatus"));
        QCOMPARE(std::ranges::count_if(session().samples().entries(),
                                       [](const SampleEntry &each) {
                                           return each.result && !each.result->isUnchecked();
                                       }),
                 2);
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files), QStringList{u"Shown"_s});
        QCOMPARE(QFileInfo(folder.filePath(u"Shown"_s)).size(), 1);
    }

    void aNewFailureIsNotDeployedAutomatically()
    {
        start(channelWith({scriptStep("Visit", "")}));
        setScript("if (");
        VERIFY_CONTAINS(deploy(), u"Not deployed yet"_s);
        QVERIFY(m_user->click("reviewBack"));

        QVERIFY(paste(withoutVisit()) && paste(admission("Fine")));
        setScript("FileUtil.read('/no/such/file');");
        QCOMPARE(deploy(), QString());
        QVERIFY(isDeployed());

        setScript(needsVisit);
        VERIFY_CONTAINS(deploy(), u"1 message would fail at Source."_s);
        VERIFY_CONTAINS(pane("comparedAfter"), u"No visit"_s);
        m_user->keepScreen("samples-question");
        QVERIFY(!isDeployed());
        QVERIFY(deployAnyway());

        // Neither a failure that is already deployed nor that of a case asks.
        setScript(needsVisit + "\nif (msg['NK1'].length() == 0) throw 'No kin';");
        m_user->window()->navigateTo(
            {PageId::Steps, m_channel, StepPlace{0, StepPart::Transformer, u"0"_s}});
        QVERIFY(m_user->find("caseTable") || m_user->click("stepsShowCases"));
        auto *cases = m_user->see<QTreeWidget>("caseTable");
        QVERIFY(m_user->clickItem(cases, SimulatedUser::row(cases, u"No NK1"_s)));
        VERIFY_CONTAINS(m_user->status(), u"No kin"_s);
        QCOMPARE(deploy(), QString());
        QVERIFY(isDeployed());
    }

    void theListSaysWhatAnEditChanges()
    {
        start(channelWith({scriptStep("Visit", ifNamed("Sent", "destinationSet.removeAll()"))}));
        for (const char *name : {"Same", "Changed", "Lost", "Sent", "Failing"}) {
            receive(admission(name));
            QVERIFY(paste(admission(name)));
        }
        const QByteArray harmless = ifNamed("Changed", "msg['PID']['PID.8']['PID.8.1'] = 'F'");
        const QByteArray losing = harmless + ifNamed("Lost", "destinationSet.removeAll()");
        setScript(losing + ifNamed("Failing", "throw 'Broken'"));
        const QStringList rows = resultsIn(session().samples()).split(u'\n');
        const QStringList starts{
            u"Would not change"_s,
            u"D1 Lab: PID-8"_s,
            u"Would no longer be sent to D1"_s,
            u"Would no longer be filtered for D1"_s,
            u"Would now fail"_s,
            u"1 of 5 messages would now fail, 1 would no longer be sent, 1 would no longer be filtered, 1 would change"_s};
        for (qsizetype at = 0; at < starts.size(); ++at)
            QCOMPARE(rows.value(at).left(starts[at].size()), starts[at]);

        QVERIFY(m_user->click("sampleStatus") && chooseRow(u"The 5 newest messages"_s));
        VERIFY_CONTAINS(review(), u"Would now fail at Source|2\n5   Failing, Robin"_s);
        m_user->window()->navigateTo({PageId::Steps, m_channel, StepPlace()});

        setScript(losing);
        VERIFY_CONTAINS(deploy(), u"would no longer get 2 of these messages"_s);
        m_user->keepScreen("samples-fewer");
        setScript(harmless);
        VERIFY_CONTAINS(deploy(), u"would get 2 messages that it does not get now"_s);
        setScript(harmless + ifNamed("Sent", "destinationSet.removeAll()"));
        QCOMPARE(deploy(), QString());
        QVERIFY(isDeployed());
    }

    void aMessageThatArrivesAfterSavingCounts()
    {
        start(channelWith({scriptStep("Visit", "")}));
        receive(admission("Fine"));
        QVERIFY(paste(admission("Fine")));
        setScript(needsVisit);
        document().save();
        VERIFY_CONTAINS(resultsIn(session().samples()), u"1 of 1 message would not change"_s);

        receive(withoutVisit());
        VERIFY_CONTAINS(deploy(), u"1 message would fail"_s);
        QVERIFY(m_user->click("review.openEditor.button") && !isDeployed());
        QCOMPARE(session().sample().message.messageId, 2);
    }

    void theEffectIsShownBeforeAndAfterDeploying()
    {
        start(channelWith({scriptStep("Visit", "")}));
        for (const char *name : {"One", "Two", "Three"})
            receive(admission(name));
        m_user->window()->navigateTo({PageId::Channel, m_channel, SummaryPlace()});
        QVERIFY(waitForIdle() && !m_user->find("reviewCount"));

        setScript("var unused;\n" + ifNamed("Two", "msg['PID']['PID.8']['PID.8.1'] = 'F'"));
        QCOMPARE(count(), u"PID-8 would change in 1 of 3 · PID-8: M → F"_s);
        QVERIFY(m_user->click("reviewCount"));
        VERIFY_CONTAINS(review(), u"Source › Transformer › Visit"_s);
        VERIFY_CONTAINS(review(), u"PID-8 Administrative Sex would change|1\n2   Two, Robin"_s);
        VERIFY_CONTAINS(review(), u"Would not change|2"_s);
        VERIFY_CONTAINS(pane("comparedBefore"), u"19440211|M"_s);
        VERIFY_CONTAINS(pane("comparedAfter"), u"19440211|F"_s);
        VERIFY_CONTAINS(m_user->rows("comparedFields"), u"|M|F|Source step 1, line 2"_s);
        m_user->keepScreen("review-changed");

        m_user->window()->registry()->run(u"view.mask"_s);
        QVERIFY(!QString(review() + pane("comparedAfter")).contains(u"Two"));
        m_user->window()->registry()->run(u"view.mask"_s);

        m_user->window()->navigateTo({PageId::Steps, m_channel, StepPlace()});
        QCOMPARE(deploy(), QString());
        VERIFY_CONTAINS(m_user->see<MessageBar>("statusSuccess")->text(),
                        u"is deployed. PID-8 would change in 1 of 3."_s);
        QVERIFY(!m_user->find("messageBarExpand"));
        QVERIFY(m_user->clickLink(u"Show"_s));
        VERIFY_CONTAINS(review(), u"PID-8 Administrative Sex would change|1"_s);
    }

    void theHeaderNamesTheEffect()
    {
        PropertyTree tree = channelWith(
            {scriptStep("Visit", "msg['PID']['PID.8']['PID.8.1'] = 'U';")});
        setConnectorType(tree, 1,
                         *findConnectorType(authoring::connectorTypes(), u"File Writer"_s,
                                            ConnectorMode::Destination),
                         nullptr, 0);
        PropertyTree &writer = *connectorElement(tree, 1)->child("properties");
        writer.set("host", m_workspace->engine().dataDir().toUtf8() + "/out");
        writer.set("outputPattern", "all.hl7");
        writer.set("errorOnExists", "false");
        writer.set("template", "${message.encodedData}");
        start(tree);
        receive(admission("Older"));
        setScript("");
        QCOMPARE(deploy(), QString());
        QVERIFY(isDeployed());
        receive(admission("Müller"));
        receive(admission("Miller"));

        const PropertyTree deployed = document().tree();
        const auto countAfter = [&](const QByteArray &key, const QByteArray &value) {
            std::ignore = document().edit(u"Edit"_s, [&](PropertyTree &edited) {
                edited = deployed;
                edited.set(key, value);
            });
            return waitForIdle() ? count() : QString();
        };
        const QByteArray settings = "destinationConnectors/connector/properties/";
        QCOMPARE(countAfter("description", "New"), u"3 of 3 messages would not change"_s);
        QCOMPARE(countAfter(settings + "outputPattern", "new.hl7"), u"File name would change"_s);
        QCOMPARE(countAfter(settings + "destinationConnectorProperties/retryCount", "3"),
                 u"Retry count would change"_s);
        QCOMPARE(countAfter(settings + "charsetEncoding", "ISO-8859-1"),
                 u"Encoding would change"_s);
        VERIFY_CONTAINS(countAfter(settings + "charsetEncoding", "US-ASCII"), u"would now fail"_s);

        m_user->window()->navigateTo({PageId::Steps, m_channel, StepPlace()});
        countAfter("description", "New");
        setScript(ifNamed("Miller", "msg['PID']['PID.8']['PID.8.1'] = 'F'")
                  + "msg['PID']['PID.7']['PID.7.1'] = '19440212';");
        QCOMPARE(count(), u"PID-7 and PID-8 would change in 3 of 3 · PID-7: 19440211 → 19440212"_s);

        const QByteArray swapsDayAndMonth = "msg['PID']['PID.7']['PID.7.1'] = '19441502';";
        setScript(swapsDayAndMonth + "msg['PID']['PID.8']['PID.8.1'] = 'F';");
        QCOMPARE(count(), u"PID-7 would become invalid in 3 of 3 · PID-7: 19440211 → 19441502"_s);
        setScript(swapsDayAndMonth + "msg['PID']['PID.3']['PID.3.1'] = '';");
        QCOMPARE(count(),
                 u"PID-3.1 would become empty in 3 of 3, PID-7 would become invalid · "
                 "PID-3.1: 4711 → empty"_s);
        m_user->window()->registry()->run(u"view.mask"_s);
        QVERIFY(!count().contains(u"4711"));
        m_user->window()->registry()->run(u"view.mask"_s);
        QCOMPARE(countAfter("sourceConnector/properties/charsetEncoding", "ISO-8859-1"),
                 u"1 of 3 messages would be decoded differently"_s);

        countAfter(settings + "outputPattern", "new.hl7");
        QCOMPARE(deploy(), QString());
        VERIFY_CONTAINS(m_user->see<MessageBar>("statusSuccess")->text(),
                        u"is deployed. File name changed."_s);
    }

    void aFixLeadsToReprocess()
    {
        start(channelWith({scriptStep("Visit", ifNamed("Two", "throw 'Broken'"))}));
        receive(admission("One"));
        receive(admission("Two"));
        setScript("");
        QCOMPARE(deploy(), QString());
        VERIFY_CONTAINS(m_user->see<MessageBar>("statusSuccess")->text(),
                        u"is deployed. 1 of 2 messages would now pass."_s);
        m_user->keepScreen("deployed-fix");
        QVERIFY(m_user->clickLink(u"Reprocess…"_s) && waitForIdle());
        QVERIFY(m_user->find("jobMeaning"));
    }

    void aCheckOfNoMessageIsNotGreen()
    {
        const QByteArray asking = "router.routeMessage('Other', 'x').getMessage();";
        start(channelWith({scriptStep("Visit", asking)}));
        receive(admission("One"));
        setScript(asking + "var unused;");
        QCOMPARE(deploy(), QString());
        const auto *notice = m_user->see<MessageBar>("statusSuccess");
        VERIFY_CONTAINS(notice->text(), u"is deployed. 1 message not checked."_s);
        QCOMPARE(notice->kind(), MessageBar::Kind::Warning);
    }

    void theSenderCountsToo()
    {
        const auto setResponse = [](PropertyTree &tree, const char *response) {
            tree.set("sourceConnector/properties/sourceConnectorProperties/responseVariable",
                     response);
        };
        PropertyTree tree = channelWith({scriptStep("Visit", "")});
        setResponse(tree, "Auto-generate (After source transformer)");
        start(tree);
        receive(admission("One"));
        m_user->window()->navigateTo(
            {PageId::Channel, m_channel, ConnectorPlace{sourceMetaDataId}});
        QVERIFY(waitForIdle());
        VERIFY_CONTAINS(m_user->see<QPlainTextEdit>("sentRequest")->toPlainText(), u"MSA|AA"_s);
        m_user->keepScreen("review-sender");

        QVERIFY(document()
                    .edit(u"Edit"_s, [&](PropertyTree &each) { setResponse(each, "None"); })
                    .ok());
        QVERIFY(waitForIdle());
        QCOMPARE(count(), u"1 of 1 message would get no reply"_s);
        QCOMPARE(m_user->see<QPlainTextEdit>("sentRequest")->toPlainText(),
                 u"The channel would not reply."_s);
        VERIFY_CONTAINS(deploy(), u"The sender would get no reply to 1 message."_s);
        QVERIFY(m_user->click("reviewBack") && !isDeployed());

        const auto movePort = [&](PropertyTree &each) {
            setResponse(each, "Auto-generate (After source transformer)");
            each.set("sourceConnector/properties/listenerConnectorProperties/port", "1");
        };
        QVERIFY(document().edit(u"Edit"_s, movePort).ok() && waitForIdle());
        QCOMPARE(count(), u"The source's address would change"_s);
    }

    void anHttpSenderGetsAStatusWithoutAReply()
    {
        PropertyTree tree = channelWith({scriptStep("Visit", "")});
        const ConnectorTypeInfo *http = findConnectorType(
            authoring::connectorTypes(), u"HTTP Listener"_s, ConnectorMode::Source);
        QVERIFY(http);
        setConnectorType(tree, sourceMetaDataId, *http, nullptr, freePort());
        tree.set("sourceConnector/properties/sourceConnectorProperties/responseVariable", "None");
        start(tree);

        m_user->window()->navigateTo(
            {PageId::Channel, m_channel, ConnectorPlace{sourceMetaDataId}});
        QVERIFY(waitForIdle());
        QCOMPARE(m_user->see<QPlainTextEdit>("sentRequest")->toPlainText(),
                 u"The channel would not reply. The sender still gets an HTTP status, which is a "
                 "success by default, even if the message fails."_s);
    }

    void aLargeMessageIsCheckedOnRequest()
    {
        start(channelWith({scriptStep("Visit", "")}));
        receive(admission("Large") + "NTE|1||" + QByteArray(2'000'000, 'x') + '\r');
        receive(admission("Small"));
        setScript("msg['PID']['PID.8']['PID.8.1'] = 'F';");
        QCOMPARE(count(), u"PID-8 would change in 1 of 2, 1 not checked · PID-8: M → F"_s);
        QVERIFY(m_user->click("reviewCount"));
        VERIFY_CONTAINS(review(), u"Not checked: too large|1"_s);
        QVERIFY(m_user->click("reviewCheckAll"));
        VERIFY_CONTAINS(review(), u"would change|2"_s);

        // What only the full check has found stops the deployment too.
        setScript(ifNamed("Large", "throw 'Broken'"));
        QVERIFY(m_user->clickLink(u"Check again"_s) && waitForIdle());
        QCOMPARE(count(), u"1 of 2 messages would now fail"_s);
        VERIFY_CONTAINS(deploy(), u"1 message would fail"_s);
    }

    void aBatchAndALargeSampleCountToo()
    {
        PropertyTree tree = channelWith({scriptStep("Visit", "")});
        tree.set("sourceConnector/properties/sourceConnectorProperties/processBatch", "true");
        start(tree);
        QVERIFY(paste(admission("First") + admission("Second")));
        setScript(ifNamed("First", "throw 'Broken'"));
        QCOMPARE(count(), u"1 of 2 messages would now fail"_s);

        const QByteArray large = admission("Large") + "NTE|1||" + QByteArray(2'000'000, 'x') + '\r';
        session().samples().addFiles({m_workspace->file(u"large.hl7"_s, large)});
        setScript("var unused;");
        QCOMPARE(count(), u"2 of 3 messages would not change, 1 not checked"_s);
        setScript(ifNamed("Large", "destinationSet.removeAll()"));
        VERIFY_CONTAINS(deploy(), u"would no longer get 1"_s);
    }

    void sharedCodeIsReviewedWithItsChannels()
    {
        const auto saveTemplate = [this](const QByteArray &sex) {
            CodeTemplateLibrary library = datesLibrary();
            library.templates.front().code = "function sex() { return '" + sex + "'; }";
            QVERIFY(await(engine().configuration().saveCodeTemplateLibraries({library},
                                                                             Unconditional()))
                        .ok());
        };
        saveTemplate("M");
        start(channelWith({scriptStep("Visit", "msg['PID']['PID.8']['PID.8.1'] = sex();")}));
        receive(admission("One"));
        saveTemplate("F");
        m_user->window()->navigateTo({PageId::CodeTemplates});
        QVERIFY(m_user->click("reviewSharedCode"));
        VERIFY_CONTAINS(review(), u"Code template › "_s);
        VERIFY_CONTAINS(review(), u"PID-8 Administrative Sex would change|1"_s);
    }

    void anAcceptedResultIsDeployed()
    {
        start(channelWith({scriptStep("Visit", "")}));
        acceptResult();
        setScript("msg['PID']['PID.8']['PID.8.1'] = 'F';");
        QCOMPARE(count(), u"1 test would fail"_s);
        VERIFY_CONTAINS(deploy(), u"1 saved test expects a different value of PID-8"_s);
        m_user->keepScreen("review-test");
        QVERIFY(m_user->click("review.accept.button") && !isDeployed());

        setScript("msg['PID']['PID.8']['PID.8.1'] = 'Damaged';");
        VERIFY_CONTAINS(deploy(), u"expects a different value"_s);
        setScript("msg['PID']['PID.8']['PID.8.1'] = 'F';");
        QCOMPARE(deploy(), QString());
        QVERIFY(isDeployed());
    }

    void aSlowCheckCanBeSkipped()
    {
        start(channelWith({scriptStep("Visit", "")}));
        QVERIFY(paste(admission("Fine")));
        receive(admission("Endless"));
        setScript(ifNamed("Endless", "for (;;) {}"));
        m_user->window()->registry()->run(u"channel.deploy"_s);

        const auto *bar = m_user->window()->findChild<MessageBar *>(u"question"_s);
        QTRY_VERIFY_WITH_TIMEOUT(bar->text().contains(u"0 of 1 stored messages"), pollTimeoutMs);
        const QList<QAbstractButton *> links = bar->findChildren<QAbstractButton *>();
        const auto skip = std::ranges::find(links, u"Skip"_s, &QAbstractButton::text);
        QVERIFY(skip != links.end());
        (*skip)->click();
        QTRY_VERIFY_WITH_TIMEOUT(!engine().channels().snapshots().front().isChangedSinceDeployed(),
                                 pollTimeoutMs);
    }

    void aChangeInTheLinkedFolderIsCheckedAfterItsReview()
    {
        start(channelWith({scriptStep("Visit", "'a'.toUpperCase();")}));
        receive(admission("Fine"));
        const QTemporaryDir folder;
        QVERIFY(await(engine().folder().link(folder.path())).ok());
        for (QDirIterator files(folder.path(), QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadWrite));
            QByteArray text = file.readAll();
            if (text.contains("'a'.toUpperCase"))
                QVERIFY(file.seek(0)
                        && file.write(text.replace("toUpperCase", "toUpperCasing")) > 0);
        }
        QTRY_VERIFY_WITH_TIMEOUT(await(engine().folder().synchronize()).ok() && !isDeployed(),
                                 pollTimeoutMs);

        QCOMPARE(deploy(), QString());
        QVERIFY(m_user->click("reviewDeploy") && !isDeployed());
        VERIFY_CONTAINS(m_user->label("reviewQuestion"), u"would fail"_s);
        QVERIFY(deployAnyway());
    }

    // The oracle is a new list, which has no earlier results. MILLRACE_SEED chooses the sequence.
    void theListAlwaysEqualsAFreshRun()
    {
        const QByteArrayList names{"Tested", "Pasted", "Stored"};
        const QByteArrayList statements{"throw 'Broken'", "destinationSet.removeAll()",
                                        "$c('n', 1)", "msg['PID']['PID.8']['PID.8.1'] = 'F'",
                                        "logger.info('')"};
        start(channelWith({scriptStep("Visit", "")}));
        receive(admission("Stored"));
        QVERIFY(paste(admission("Pasted")));
        acceptResult();

        QRandomGenerator random(quint32(qEnvironmentVariableIntValue("MILLRACE_SEED")));
        const auto oneOf = [&random](const auto &all) {
            return all[random.bounded(int(all.size()))];
        };
        const auto edit = [&] {
            const QByteArray name = oneOf(names);
            const QByteArray script = ifNamed(name, oneOf(statements));
            const auto change = [&](PropertyTree &tree) {
                stepElement(tree, {}, {0})->set("script", script);
            };
            QVERIFY(document().edit(u"Edit"_s, change).ok());
        };
        const QList<std::function<void()>> actions{
            edit,
            edit,
            [&] { document().undoStack()->undo(); },
            [&] { document().save(); },
            [&] { acceptResult(); },
            [&] { session().setSample(oneOf(session().samples().entries()).sample); },
            [&] {
                QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, m_channel)).ok());
            },
            [&] {
                if (!deploy().isEmpty())
                    QVERIFY(m_user->click(random.bounded(2) ? "reviewDeployAnyway" : "reviewBack"));
            }};

        for (int step = 0; step < (isNightly() ? 150 : 16); ++step) {
            oneOf(actions)();
            if (random.bounded(3) == 0)
                continue; // The next action comes before the list has caught up.
            const QString kept = resultsIn(session().samples());
            SampleSet fresh(session());
            fresh.addView();
            QCOMPARE(kept, resultsIn(fresh));
            QVERIFY2(!kept.contains(u"Outdated") && !kept.contains(u"Not run"), qPrintable(kept));
        }
    }

    void onlyTheCheckedVersionIsDeployed()
    {
        start(channelWith({scriptStep("Visit", "")}));
        setScript("throw 'Checked';");
        QVERIFY(!deploy().isEmpty());
        VERIFY_CONTAINS(pane("comparedAfter"), u"Checked"_s);
        setScript("throw 'Half written';");
        document().save();
        QVERIFY(!isDeployed() && !m_user->find("reviewQuestion"));

        // The click comes before the notification.
        QVERIFY(!deploy().isEmpty());
        VERIFY_CONTAINS(pane("comparedAfter"), u"Half written"_s);
        setScript("throw 'Unchecked';");
        QVERIFY(
            engine().channels().saveChannel(document().channel(), Unconditional()).result().ok());
        for (auto *link : m_user->window()->findChildren<QAbstractButton *>()) {
            if (link->isVisible() && link->text() == u"Deploy anyway") {
                link->click();
                break;
            }
        }
        QVERIFY(!isDeployed());
        VERIFY_CONTAINS(m_user->see<MessageBar>("question")->text(), u"changed meanwhile"_s);
    }

    void oldFailuresAndBlockedCallsHideNoNewFailure()
    {
        using Kind = SampleProblem::Kind;
        const SampleProblem blocked{Kind::Blocked, {1}};
        const SampleProblem atSource{Kind::Error, {0}};
        const SampleProblem atSecond{Kind::Error, {2}};
        QVERIFY(authoring::newFailure({atSecond}, {atSource}));
        QVERIFY(!authoring::newFailure({atSource}, {atSecond}));
        QVERIFY(authoring::newFailure({blocked}, {blocked, atSecond}));
        QVERIFY(!authoring::newFailure({}, {blocked, atSecond}));
        QVERIFY(authoring::newFailure({blocked, atSecond}, {atSecond}));

        const QByteArray caught = "try { FileUtil.read('/no/such/file'); } catch (error) {}";
        start(channelWith({scriptStep("Visit", caught)}));
        QVERIFY(paste(admission("Fine")));
        setScript(caught + " misspelled();");
        QVERIFY(!deploy().isEmpty());
        VERIFY_CONTAINS(m_user->rows("comparedFields"), u"misspelled"_s);
        QVERIFY(m_user->click("reviewBack"));
        setScript("FileUtil.read('/no/such/file');");
        QCOMPARE(deploy(), QString());
    }

    void aNewRawChannelIsOfferedCsv()
    {
        PropertyTree raw = channelWith({});
        connectorElement(raw, 1)->find("transformer/elements")->children.clear();
        QVERIFY(useSampleFormat(raw, {u"RAW"_s}, {}));
        start(raw);
        const QByteArray csv = "id;name\n1;Doe, Jo\n";
        session().samples().addFiles({m_workspace->file(u"results.csv"_s, csv)});
        QVERIFY(m_user->clickLink(u"Use this format"_s) && waitForIdle());
        QVERIFY(formatsOf(document().tree(), {}).inbound.hasHeader);
        QCOMPARE(session().lastRun()->messages().front().connectorMessages.back().encoded->data,
                 csv);

        PropertyTree split = document().tree();
        QVERIFY(splitCsvRows(split, {}, CsvHeader::Yes, csv));
        QVERIFY(recordCsvHeader(split, "MRN;Surname") && !recordCsvHeader(split, "name;id"));
    }

    void theFirstSampleSetsTheChannelUp()
    {
        start(channelWith({}));
        const QByteArray csv = "id;name;born;value\n1;Doe, Jo;11.02.1944;5,9\n";
        session().samples().addFiles({m_workspace->file(u"results.csv"_s, csv)});
        VERIFY_CONTAINS(m_user->see<MessageBar>("previewBar")->text(),
                        u"CSV with header, separated by “;”"_s);
        m_user->keepScreen("samples-offer");
        QVERIFY(m_user->clickLink(u"Use this format"_s) && waitForIdle());
        QVERIFY(!m_user->find("previewBar"));
        QVERIFY(formatsOf(document().tree(), {}).inbound.hasHeader);
        QVERIFY(formatsOf(document().tree(), {1}).inbound.hasHeader);
        QCOMPARE(session().lastRun()->messages().front().connectorMessages.back().encoded->data,
                 csv);

        const auto skipFirstRow = [](PropertyTree &tree) {
            PropertyTree &source = *connectorElement(tree, sourceMetaDataId);
            source.set("properties/sourceConnectorProperties/processBatch", "true");
            source.set("transformer/inboundProperties/batchProperties/batchSkipRecords", "1");
            setMessageTemplate(tree, {}, TemplateSide::Inbound, "1;Doe;;5\n");
        };
        QVERIFY(document().edit(u"Edit"_s, skipFirstRow).ok());
        session().setSample({});
        VERIFY_CONTAINS(m_user->content(), u"1;Doe;;5"_s);
    }

    void formatsAreRecognized()
    {
        const std::pair<QByteArray, QByteArray> cases[] = {
            {"\xEF\xBB\xBF\"id\",\"a;b\"\r\n1,\"x\ny\"\r\n", "DELIMITED, header"},
            {"MRN|Name\n1|Doe\n", "DELIMITED| header"},
            {"1\tDoe, Jo\n2\tRoe, Al\n", "DELIMITED\\t"},
            {"1;5,9\n2;6,1\n", "DELIMITED;"},
            {"FHS|^~\\&\r", "HL7V2"},
            {" [{\"a\":1,\"b\":2}]", "JSON"},
            {"<a/>", "XML"},
            {"ISA*00*", "EDI/X12"},
            {"Hello, world", ""},
            {"", ""}};
        for (const auto &[content, expected] : cases) {
            const auto format = authoring::guessSampleFormat(content).value_or(
                authoring::SampleFormat());
            QCOMPARE(QByteArray(format.dataType.toUtf8() + format.delimiter
                                + (format.hasHeader ? " header" : "")),
                     expected);
        }
    }

    void eachDestinationGetsASample()
    {
        authoring::ShapeCensus census({u"HL7V2"_s, {}});
        for (MetaDataId id = 1; id <= 26; ++id)
            census.add(id, 0, admission("Sent"), {id});
        for (MessageId id = 30; id < 90; ++id)
            census.add(id, 0, admission("Filtered").replace("A01", QByteArray::number(id)));

        const std::vector<KeptSample> chosen = std::move(census).choose(20);
        const auto isSent = [](const KeptSample &one) { return one.messageId <= 26; };
        QCOMPARE(std::ranges::count_if(chosen, isSent), 26);
        QCOMPARE(chosen.size(), size_t(30));
    }

    // Each oddity occurs once in 1,000 messages of four types, whose optional fields vary at
    // random.
    void rareShapesAreChosen()
    {
        const std::pair<QByteArray, QByteArray> oddities[] = {
            {"^MR", "^MR~9"},   {"PV1|1|I\r", ""}, {"19440211", ""}, {"19440211", "1944"},
            {"Doe", "A\\T\\B"}, {"^Robin", ""},    {"|M\r", "|U\r"}, {"|5.4", "|<5"}};
        for (quint32 seed = 1; seed <= 3; ++seed) {
            QRandomGenerator random(seed);
            authoring::ShapeCensus census({u"HL7V2"_s, {}});
            for (size_t id = 0; id < 1000; ++id) {
                QByteArray content =
                    admission("Doe").replace(
                        "A01", QByteArray("A0" + QByteArray::number(random.bounded(1, 5))))
                    + "OBX|1|NM|A||5.4\rZXX|1";
                for (int field = 0; field < 20; ++field)
                    content += random.bounded(3) == 0 ? "|x" : "|";
                if (id < std::size(oddities))
                    content.replace(oddities[id].first, oddities[id].second);
                census.add(MessageId(id), 0, content);
            }
            const std::vector<KeptSample> chosen = std::move(census).choose(20);
            QVERIFY(chosen.size() <= 20);
            QCOMPARE(std::ranges::count_if(chosen,
                                           [&](const KeptSample &one) {
                                               return one.messageId < std::ssize(oddities);
                                           }),
                     std::ssize(oddities));
        }
    }
};

MILLRACE_GUI_TEST(tst_TryAllSamples)

} // namespace tst_try_all_samples

#include "tst_try_all_samples.moc"
