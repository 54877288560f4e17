// SPDX-License-Identifier: GPL-3.0-or-later
// A new user follows README's tour, the tutorial and some recipes in one workspace, restarts the
// program, moves the workspace, and removes the examples. The scripts are read from the documents.
#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "engine/authoring/adt_example.h"
#include "tests/stories/documented_code.h"
#include "tests/stories/preview_user.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/messages_page.h"

#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QTreeWidget>

namespace tst_first_day {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

QByteArray admission(const QByteArray &event, const QByteArray &mrn, const QByteArray &born)
{
    return "MSH|^~\\&|WARD|HOSP|LAB|HOSP|20260102||ADT^" + event + "|7|P|2.5\rPID|1||" + mrn
        + "||Sampleson^Robin||" + born + "|M\r";
}

class TestFirstDay : public QObject
{
    Q_OBJECT

private:
    Workspace m_workspace;
    std::optional<PreviewUser> m_user;
    quint16 m_port = freePort();
    QTemporaryDir m_output;

    PreviewUser &user() { return *m_user; }
    Engine &engine() { return m_workspace.engine(); }
    bool run(const QString &command)
    {
        user().window()->registry()->run(command);
        return waitForIdle();
    }
    bool openChannels() { return user().click("rail.dashboard") && waitForIdle(); }
    QString count(const QString &channel, const QString &column)
    {
        return user().cell("dashboardTree", channel, column);
    }
    bool select(const QString &channel)
    {
        auto *tree = openChannels() ? user().see<QTreeView>("dashboardTree") : nullptr;
        return user().clickItem(tree, SimulatedUser::row(tree, channel)) && waitForIdle();
    }
    bool paste(const QString &script)
    {
        if (!waitForIdle())
            return false;
        const auto editors = user().page()->findChildren<ScriptEditor *>();
        const auto editor = std::ranges::find_if(editors, &QWidget::isVisible);
        if (editor == editors.end() || script.isEmpty())
            return false;
        (*editor)->setFocus();
        QGuiApplication::clipboard()->setText(script);
        user().press(Qt::Key_A, Qt::ControlModifier);
        user().press(Qt::Key_V, Qt::ControlModifier);
        return waitForIdle();
    }
    bool addScript(const QString &list, const QString &script)
    {
        return user().openSection({u"Source"_s, list})
            && user().chooseFromMenu("stepsAdd", {u"JavaScript"_s}) && paste(script);
    }
    // Review asks about an edit that changes what happens to the stored messages.
    bool deploy()
    {
        if (!user().click("saveAndDeploy") || !waitForIdle())
            return false;
        if (user().page()->location().page == PageId::Review && !user().click("reviewDeployAnyway"))
            return false;
        return waitForIdle() && user().find("statusSuccess");
    }
    QByteArray answerTo(const QByteArray &message)
    {
        const QByteArray reply = MllpClient(m_port).ask(message).value_or("no reply");
        return reply.mid(reply.indexOf("MSA|"), 6);
    }
    QString testSenderReply()
    {
        if (!user().click("senderSend") || !waitForIdle())
            return {};
        return user().see<QPlainTextEdit>("senderText")->toPlainText();
    }
    QString runTests()
    {
        user().press(Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
        return user().label("testSummary");
    }
    // Returns the control IDs in a range of the lab's files, in the order of their arrival.
    // `patient` selects those with that text.
    QByteArray arrivalsAtLab(int first, int last, const QByteArray &patient = "PID")
    {
        QByteArrayList controlIds;
        for (int id = first; id <= last; ++id) {
            const QDir lab(engine().dataDir() + u"/out/lab"_s, u"*-%1.hl7"_s.arg(id));
            QFile file(lab.entryInfoList().value(0).filePath());
            const QByteArray message = file.open(QIODevice::ReadOnly) ? file.readAll() : "";
            if (message.toUpper().contains(patient))
                controlIds << message.split('|').value(9);
        }
        return controlIds.join(' ');
    }
    void restart(const QString &folder)
    {
        QVERIFY(user().leave());
        m_user.reset();
        if (folder.isEmpty())
            m_workspace.reopen();
        else
            m_workspace.moveTo(folder);
        (void)engine().deployment().deployAtStartup({}).result();
        m_user.emplace(engine());
        QVERIFY(waitForIdle());
    }
    qsizetype filesIn(const QString &folder)
    {
        return QDir(engine().dataDir() + u"/out/"_s + folder).entryList(QDir::Files).size();
    }

private Q_SLOTS:
    void init() { QVERIFY2(!m_hasFailed, "An earlier step has failed"); }
    void cleanup() { m_hasFailed = QTest::currentTestFailed(); }
    void cleanupTestCase() { m_user.reset(); }

    void theFirstExampleLeadsToItsStagesAndItsEditor()
    {
        QVERIFY(await(engine().services().broker.setSettings({.port = 0}, Unconditional())));
        m_user.emplace(engine());
        QVERIFY(user().click("example0"));
        QTRY_COMPARE_WITH_TIMEOUT(count(u"ADT example"_s, u"Sent"_s), u"12"_s, pollTimeoutMs);
        QCOMPARE(count(u"ADT example"_s, u"Received"_s), u"5"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"D3 Ward list"_s, u"Filtered"_s), u"3"_s, pollTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"D1 Lab"_s, u"State"_s) != u"Disconnected", true,
                                  pollTimeoutMs);
        user().keepScreen("day-1-channels");
        QVERIFY(user().clickLink(u"See the five stages"_s) && user().see("filterLine"));
        QVERIFY(!MessageBar::noticeOf(*user().window()));
        QVERIFY(openChannels() && user().clickLink(u"Open the editor"_s));
        QVERIFY(user().see("channelPage"));
    }

    void queuedMessagesSurviveARestartAndCountAsSent()
    {
        QVERIFY(openChannels() && user().clickLink(u"Stop the lab"_s));
        QVERIFY(user().clickLink(u"Send 20 messages"_s));
        QTRY_COMPARE_WITH_TIMEOUT(count(u"ADT example"_s, u"Waiting"_s), u"20"_s, pollTimeoutMs);
        restart({});
        QVERIFY(openChannels());
        QTRY_COMPARE_WITH_TIMEOUT(count(u"ADT example"_s, u"Waiting"_s), u"20"_s, pollTimeoutMs);
        user().keepScreen("day-2-waiting");
        QCOMPARE(count(u"ADT example"_s, u"Sent"_s), u"32"_s);
        QVERIFY(user().clickLink(u"Start the lab"_s));
    }

    void theOtherExamplesRunBesideIt()
    {
        QVERIFY(run(u"help.fhirExample"_s) && run(u"help.databaseExample"_s));
        QVERIFY(run(u"help.brokerExample"_s));
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"admissions"_s), 20, pollTimeoutMs);
        QVERIFY(run(u"broker.switch"_s) && user().clickLink(u"Publish 20 documents"_s));
        QTRY_COMPARE_WITH_TIMEOUT(
            await(engine().services().publisher.status())->front().storedDocuments, 20,
            pollTimeoutMs);
        user().keepScreen("day-3-broker");
        QVERIFY(run(u"broker.switch"_s));
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"admissions"_s), 40, pollTimeoutMs);
        QVERIFY(run(u"help.as4Example"_s));
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"as4/inbox"_s), 1, pollTimeoutMs);
        user().keepScreen("day-4-as4");

        // Opening an example again brings back its links.
        QVERIFY(!user().find("exampleLab") && run(u"help.admissionsExample"_s));
        QVERIFY(user().see("exampleLab"));

        QVERIFY(run(u"view.dashboard"_s) && user().clickSegment("dashboardViews", u"Map"_s));
        QVERIFY(user().see("mapCanvas") && waitForIdle());
        user().keepScreen("day-4-map");
        QVERIFY(user().clickSegment("dashboardViews", u"List"_s));
    }

    void theTutorialFindsAndRepairsItsBug()
    {
        const QStringList steps = codeIn(u"guide/tutorial.md"_s, u"2."_s);
        QVERIFY(run(u"help.start"_s) && user().click("template3"));
        QVERIFY(user().write("templateName", u"Tutorial\n"_s));
        QVERIFY(user().openSection({u"Source"_s}));
        QVERIFY(user().choose("connectorType", u"TCP Listener"_s));
        QVERIFY(user().write("field.properties/listenerConnectorProperties/port",
                             QString::number(m_port)));
        user().keepScreen("day-5-source");
        QVERIFY(user().openSection({u"Destinations"_s}));
        QVERIFY(user().chooseFromMenu("addDestination", {u"File Writer"_s}));
        QVERIFY(user().write("field.properties/host", m_output.path()));
        QVERIFY(user().write("field.properties/outputPattern", u"${message.messageId}.hl7"_s));
        QVERIFY(addScript(u"Transformer"_s, steps.value(0)));
        QVERIFY(addScript(u"Transformer"_s, steps.value(1)) && deploy());
        QCOMPARE(user().find<MessageBar>("statusSuccess")->text().trimmed(),
                 u"Tutorial is deployed."_s);

        QVERIFY(user().click("rail.tests") && user().openSection({u"Test sender"_s}));
        QVERIFY(user().chooseFromMenu("senderChannel", {u"Tutorial"_s}));
        VERIFY_CONTAINS(testSenderReply(), u"MSA|AA"_s);
        QVERIFY(QFileInfo::exists(m_output.filePath(u"1.hl7"_s)));
        auto *content = user().see<QPlainTextEdit>("senderContent");
        QVERIFY(user().click(content));
        content->moveCursor(QTextCursor::Start);
        QVERIFY(content->find(u"19440211"_s));
        user().press(Qt::Key_Delete);
        VERIFY_CONTAINS(testSenderReply(), u"MSA|AE"_s);

        QVERIFY(select(u"Tutorial"_s) && user().click("dashboard.channel.messages"));
        QVERIFY(user().clickInErrors(u"Open step 2"_s));
        const QString fixed = steps[1].section(u'\n', 0, 0) + u'\n'
            + codeIn(u"guide/tutorial.md"_s, u"5."_s).value(0);
        QVERIFY(paste(fixed));
        user().press(Qt::Key_T, Qt::ControlModifier);
        QVERIFY(user().write("testName", u"No date of birth"_s) && user().click("testSave"));
        QVERIFY(SimulatedUser::expect(u"the test to be saved"_s,
                                      [this] { return !user().find("testDialog"); }));
        user().window()->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(user().window(), pollTimeoutMs));

        QVERIFY(deploy() && select(u"Tutorial"_s));
        QTRY_COMPARE_WITH_TIMEOUT(count(u"Tutorial"_s, u"Failed"_s), u"1"_s, pollTimeoutMs);
        QVERIFY(user().click("dashboard.channel.messages") && user().click("reprocess"));
        QVERIFY(user().click("jobStart") && waitForIdle());
        QVERIFY(QFileInfo::exists(m_output.filePath(u"2.hl7"_s)) && openChannels());
        QTRY_COMPARE_WITH_TIMEOUT(count(u"Tutorial"_s, u"Sent"_s), u"2"_s, pollTimeoutMs);
        QCOMPARE(count(u"Tutorial"_s, u"Received"_s), u"2"_s);
    }

    void theTutorialsTestNoticesAChange()
    {
        const QString name = codeIn(u"guide/tutorial.md"_s, u"2."_s).value(0);
        const auto setFirstStep = [this](const QString &script) {
            if (!select(u"Tutorial"_s) || !user().click("dashboard.channel.edit")
                || !user().openSection({u"Source"_s, u"Transformer"_s}))
                return false;
            auto *steps = user().see<QAbstractItemView>("stepTree");
            return steps && user().clickItem(steps, steps->model()->index(0, 0)) && paste(script);
        };

        QVERIFY(setFirstStep(QString(name).replace(u"toUpperCase"_s, u"toLowerCase"_s)));
        QCOMPARE(runTests(), u"0 passed, 1 failed"_s);
        // The test has replaced the name.
        const QString family = user().cell("comparedFields", u"PID-5.1 Family Name"_s,
                                           u"Expected"_s);
        QVERIFY(!family.isEmpty() && family != u"SAMPLESON"_s);
        QCOMPARE(user().cell("comparedFields", u"PID-5.1 Family Name"_s, u"Actual"_s),
                 family.toLower());
        QVERIFY(setFirstStep(name));
        QCOMPARE(runTests(), u"1 passed, 0 failed"_s);
    }

    void recipesCanBeCombinedAtOneSource()
    {
        const QStringList ack = codeIn(u"recipes.md"_s, u"Send a custom ACK"_s);
        QVERIFY(select(u"Tutorial"_s) && user().click("dashboard.channel.edit"));
        QVERIFY(addScript(u"Filter"_s, codeIn(u"recipes.md"_s, u"Filter messages"_s).value(0)));
        QVERIFY(addScript(u"Transformer"_s, codeIn(u"recipes.md"_s, u"Loop over"_s).value(0)));
        QVERIFY(addScript(u"Transformer"_s, ack.value(0)));
        QVERIFY(user().openSection({u"Scripts"_s}));
        auto *scripts = user().see<QAbstractItemView>("scriptList");
        QVERIFY(user().clickItem(scripts, SimulatedUser::row(scripts, u"Postprocessor"_s)));
        QVERIFY(paste(ack.value(1)));
        QVERIFY(user().openSection({u"Source"_s}));
        QVERIFY(user().choose("field.properties/sourceConnectorProperties/responseVariable",
                              u"Postprocessor"_s));
        QVERIFY(deploy());
        QCOMPARE(answerTo(admission("A01", "1", "19440211")), "MSA|AA");
        QCOMPARE(answerTo(admission("A03", "1", "19440211")), "MSA|AR");
        QCOMPARE(answerTo(admission("A01", "", "19440211")), "MSA|AE");

        // The examples take the first free ports from theirs on.
        const QString commands = codeIn(u"recipes.md"_s, u"Receive or send HL7"_s).value(0);
        const int port = commands.section(u"--port "_s, 1).section(u' ', 0, 0).toInt();
        QVERIFY(port > authoring::adt_example::firstLabPort + 20
                && port < defaultPortOf(Example::Fhir));
    }

    // Its revisions go on, so their number does not tell.
    void anExampleThatIsOpenedAgainIsNotEdited()
    {
        QVERIFY(await(engine().channels().removeChannel(exampleChannelId(Example::Fhir))));
        QVERIFY(QDir(engine().dataDir() + u"/out/fhir"_s).removeRecursively());
        QVERIFY(waitForIdle() && run(u"help.fhirExample"_s));
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"fhir"_s), 5, pollTimeoutMs);
        QVERIFY(run(u"help.removeExamples"_s));
        auto *list = user().see<QTreeWidget>("exampleList");
        QVERIFY(list);
        QCOMPARE(list->findItems(u"HL7 to FHIR"_s, Qt::MatchExactly).at(0)->checkState(0),
                 Qt::Checked);
        list->window()->close();
    }

    void theExamplesFollowAMovedWorkspace()
    {
        QVERIFY(openChannels());
        QTRY_COMPARE_WITH_TIMEOUT(count(u"ADT example"_s, u"Sent"_s), u"52"_s, pollTimeoutMs);
        QCOMPARE(arrivalsAtLab(6, 25),
                 "01 02 03 04 05 06 07 08 09 10 11 12 13 14 15 16 17 18 19 20");

        const QString former = engine().dataDir();
        restart(u"moved"_s);
        QVERIFY(user().see<MessageBar>("movedWorkspace"));
        user().keepScreen("day-6-moved");
        QVERIFY(user().clickLink(u"Use the new folder"_s) && openChannels());
        for (const ChannelSnapshot &channel : engine().channels().snapshots())
            QVERIFY2(channel.state == ChannelState::Started, qPrintable(channel.name));
        QVERIFY(await(engine().messages().send(
            exampleChannelId(), {admission("A01", "1", ""), ContentForm::Text, {}, {}})));
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"lab"_s), 26, pollTimeoutMs);
        QCOMPARE(filesIn(u"archive"_s), 26);
        QVERIFY(!QFileInfo::exists(former));

        // Nothing has published again at either start, and the question is not repeated.
        restart({});
        QVERIFY(!user().find("movedWorkspace") && openChannels());
        QTRY_COMPARE_WITH_TIMEOUT(count(u"Publish admissions"_s, u"Received"_s), u"40"_s,
                                  pollTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(!user().find("dashboardAttention"), pollTimeoutMs);
    }

    void removingTheExamplesKeepsWhatWasUsed()
    {
        // A copy has the name of an example, but is the user's own.
        QVERIFY(select(u"HL7 to FHIR"_s) && run(u"channel.clone"_s));
        QVERIFY(select(u"HL7 to Database"_s) && user().click("dashboard.channel.edit"));
        QVERIFY(user().openSection({u"Summary"_s}) && user().write("field.description", u"Mine"_s));
        QVERIFY(openChannels() && user().click("exampleRemove"));
        auto *list = user().see<QTreeWidget>("exampleList");
        QVERIFY(list);
        keepScreen(*list->window(), u"day-7-remove"_s);
        QCOMPARE(user().cell("exampleList", u"HL7 to Database"_s, u"Reason to keep it"_s),
                 u"Edited · Messages received: 5"_s);
        QCOMPARE(user().cell("exampleList", u"ADT example"_s, u"Reason to keep it"_s),
                 u"Messages received: 26"_s); // Its three tests came with it.

        // The user keeps one more, and another gets a message that fails.
        list->findItems(u"AS4 hospital: receipts"_s, Qt::MatchExactly)
            .at(0)
            ->setCheckState(0, Qt::Unchecked);
        list->findItems(u"HL7 to Database"_s, Qt::MatchExactly)
            .at(0)
            ->setCheckState(0, Qt::Checked);
        QVERIFY(await(engine().messages().send(exampleChannelId(Example::Database),
                                               {"No HL7", ContentForm::Text, {}, {}})));
        QVERIFY(user().click("removeExamplesNow") && waitForIdle());
        QCOMPARE(engine().channels().snapshots().size(), 11u);
        QCOMPARE(user().cell("exampleList", u"HL7 to Database"_s, u"Reason to keep it"_s),
                 u"Undelivered: 1 · Edited · Messages received: 6"_s);
        QVERIFY(user().click("removeExamplesNow") && waitForIdle());

        QStringList names;
        for (const ChannelSnapshot &channel : engine().channels().snapshots())
            names << channel.name;
        QCOMPARE(
            names.join(u", "_s),
            u"ADT example, AS4 hospital: receipts, Example lab, HL7 to Database, HL7 to FHIR copy, "
            "Tutorial"_s); // The broker example has only received what its links send.
        QCOMPARE(filesIn(u"fhir"_s), 5);
        QCOMPARE(answerTo(admission("A01", "1", "19440211")), "MSA|AA");
    }

    // These steps of the tour come last, because the removal is tried on unedited examples.
    void fourThreadsKeepTheOrderOfEachPatient()
    {
        QVERIFY(select(u"ADT example"_s) && user().click("dashboard.channel.edit"));
        QVERIFY(user().openSection({u"Destinations"_s, u"D1 Lab"_s}));
        QVERIFY(user().clickTab("connectorTabs", u"Queue"_s));
        QVERIFY(
            user().write("field.properties/destinationConnectorProperties/threadCount", u"4"_s));
        QVERIFY(deploy());
        const ChannelConfig saved = *engine().channels().channelConfig(exampleChannelId());
        QCOMPARE(saved.connector(1)->properties.value("destinationConnectorProperties/threadCount"),
                 "4");

        QVERIFY(openChannels() && user().clickLink(u"Send 20 messages"_s));
        QVERIFY(user().clickLink(u"Watch the threads"_s));
        QCOMPARE(user().page()->location().page, PageId::Threads);
        QTRY_COMPARE_WITH_TIMEOUT(filesIn(u"lab"_s), 46, pollTimeoutMs);
        QVERIFY(select(u"ADT example"_s));
        user().press(Qt::Key_Right); // The counts of a destination are read once it is shown.
        QTRY_COMPARE_WITH_TIMEOUT(count(u"D1 Lab"_s, u"Sent"_s), u"46"_s, pollTimeoutMs);

        QCOMPARE(arrivalsAtLab(27, 46, "ALPHA"), "01 02 03 04 05");
        QCOMPARE(arrivalsAtLab(27, 46, "BRAVO"), "06 07 08 09 10");
        QCOMPARE(arrivalsAtLab(27, 46, "CHARLIE"), "11 12 13 14 15");
        QCOMPARE(arrivalsAtLab(27, 46, "DELTA"), "16 17 18 19 20");
    }

    void theLabStoresNoContentInMetadataMode()
    {
        QVERIFY(select(u"Example lab"_s) && user().click("dashboard.channel.edit"));
        QVERIFY(user().openSection({u"Summary"_s}) && user().see("storageSlider"));
        user().see("storageSlider")->setFocus(Qt::TabFocusReason);
        user().press(Qt::Key_End);
        user().press(Qt::Key_Left);
        QVERIFY(deploy());
        QCOMPARE(engine().channels().channelConfig(exampleLabId())->storageMode,
                 StorageMode::Metadata);

        QVERIFY(await(engine().messages().send(
            exampleChannelId(), {admission("A01", "1", ""), ContentForm::Text, {}, {}})));
        QVERIFY(openChannels());
        QTRY_COMPARE_WITH_TIMEOUT(count(u"D1 Lab"_s, u"Sent"_s), u"47"_s, pollTimeoutMs);
        QCOMPARE(arrivalsAtLab(47, 47), "7");
        const auto hasRaw = [this](MessageId id) {
            const Result<Message> stored = await(
                engine().messages().loadMessage(exampleLabId(), id));
            return stored->connectorMessages.front().raw.has_value();
        };
        QVERIFY(hasRaw(46) && !hasRaw(47));
    }

private:
    bool m_hasFailed = false;
};

MILLRACE_GUI_TEST(TestFirstDay)

} // namespace tst_first_day

#include "tst_first_day.moc"
