// SPDX-License-Identifier: GPL-3.0-or-later
// Operates channels with the Alerts, Events, trace and test pages, the Queues pane and Halt.
#include "engine/authoring/alerts.h"
#include "engine/model/config/retry_settings.h"
#include "engine/model/errors/error_text.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/http_peer.h"
#include "tests/support/mllp_peer.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/monitor/alerts/alerts_page.h"
#include "ui/monitor/panels/event_model.h"
#include "ui/monitor/panels/events_page.h"
#include "ui/shell/page_area.h"

#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QScopeGuard>
#include <QSettings>
#include <QSpinBox>
#include <QTableView>
#include <QTextBrowser>
#include <QTreeWidget>

namespace tst_operate {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_Operate : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_workspace = std::make_unique<Workspace>(); }
    void cleanup()
    {
        m_user.reset();
        engine().deployment().interruptAll();
        m_workspace.reset();
    }

    void createsAnAlertThatFires()
    {
        deploy({.name = "Alarms"});
        deploy({.name = "Lab", .step = "throw 'no ward';"});
        deploy({.name = "Other", .step = "throw 'no ward';"});
        open(u"tools.alerts"_s);
        look("alerts-empty");
        QVERIFY(m_user->click("tool.alerts.new"));
        m_user->type(u"Lab errors"_s);
        QVERIFY(m_user->click("alertEnabled"));
        QVERIFY(m_user->clickLink(u"Also fire on each error…"_s));
        QVERIFY(toggle("alertErrorTypes", u"Transformer"_s));
        QVERIFY(toggle("alertChannels", u"[New channels]"_s));
        QVERIFY(toggle("alertChannels", u"Other"_s));
        QVERIFY(m_user->write("alertRegex", u"no (ward"_s));
        QVERIFY(m_user->see<ErrorLine>("alertWarnings")->text().contains(u"regular expression"_s));
        QVERIFY(m_user->clickLink(u"Add action"_s));
        QVERIFY(m_user->choose("alertProtocol1", u"Channel"_s));
        QVERIFY(m_user->choose("alertRecipientChannel1", u"Alarms"_s));
        QVERIFY(m_user->choose("alertProtocol1", u"Email"_s));
        QVERIFY(m_user->choose("alertProtocol1", u"Channel"_s));
        QCOMPARE(m_user->see<QComboBox>("alertRecipientChannel1")->currentText(), u"Alarms"_s);
        QVERIFY(m_user->write("alertSubject", u"${errorType}: ${errorMessage}"_s));
        QVERIFY(m_user->write("alertTemplate", u"In "_s));
        QVERIFY(m_user->chooseFromMenu("alertVariables", {u"channelName"_s}));
        m_user->press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(m_user->see<MessageBar>("alertsBar")->text().contains(u"regular expression"_s));
        QVERIFY(m_user->page()->isModified() && alerts().empty());
        QVERIFY(m_user->write("alertRegex", u"no ward"_s));
        QVERIFY(m_user->click("pageSave"));
        QVERIFY(waitForIdle());
        QVERIFY(!m_user->page()->isModified());
        const AlertTrigger trigger = alerts().at(0).trigger;
        QCOMPARE(trigger.types, std::set{ErrorEventType::Transformer});
        QVERIFY(!trigger.channels.select(u"Later"_s, 0));

        send(u"Other"_s);
        send(u"Lab"_s);
        engine().flushEvents();
        QCOMPARE(
            await(engine().messages().loadMessage(u"Alarms"_s, 1))->connectorMessages[0].raw->data,
            "In Lab");
        QTRY_COMPARE_WITH_TIMEOUT(m_user->cell("alertList", u"Lab errors"_s, u"Fired"_s), u"1"_s,
                                  pollTimeoutMs);
        look("alerts");

        QVERIFY(m_user->click("tool.alerts.remove"));
        QCOMPARE(alerts().size(), size_t(1));
        m_user->window()->registry()->run(u"edit.undo"_s);
        QVERIFY(!m_user->page()->isModified());
        QVERIFY(m_user->click("tool.alerts.remove") && m_user->click("pageSave") && waitForIdle());
        QVERIFY(alerts().empty());

        engine().flushEvents();
        open(u"tools.events"_s);
        QCOMPARE(eventDetails(u"Alert Dispatched"_s),
                 u"Lab · Lab errors · Transformer: ${errorMessage}"_s);
    }

    void watchesOneChannelForSilence()
    {
        deploy({.name = "Lab"});
        deploy({.name = "Other"});
        open(u"tools.events"_s);
        m_user->window()->navigateTo({PageId::Channel, u"Lab"_s});
        QVERIFY(waitForIdle());
        m_user->window()->registry()->run(u"channel.alertWhenQuiet"_s);
        m_user->type(u"30"_s);
        auto *backlog = m_user->see<QSpinBox>("alertMaxWaiting");
        backlog->setFocus(Qt::MouseFocusReason);
        QTest::keyClicks(backlog, u"25"_s);
        look("alerts-quiet");
        QVERIFY(m_user->click("pageSave") && waitForIdle());

        const Alert alert = alerts().at(0);
        QCOMPARE(alert.conditions.maxSilentMinutes, 30);
        QCOMPARE(alert.conditions.maxWaiting, 25);
        QVERIFY(alert.enabled && alert.trigger.types.empty());
        QVERIFY(alert.trigger.channels.select(u"Lab"_s, 0));
        QVERIFY(!alert.trigger.channels.select(u"Other"_s, 0));
    }

    void backLeavesTheMessagesAtOnce()
    {
        deploy({.name = "Lab"});
        send(u"Lab"_s);
        open(u"tools.events"_s);
        for (const PageId page : {PageId::Channel, PageId::Messages}) {
            QVERIFY(waitForIdle());
            m_user->window()->navigateTo({page, u"Lab"_s});
        }
        QTRY_VERIFY(m_user->page()->location().place != Place());
        QVERIFY(m_user->window()->findChild<QWidget *>(u"editorSend"_s)->isHidden());
        m_user->window()->pages()->goBack();
        QCOMPARE(m_user->page()->location().page, PageId::Channel);
    }

    void eventsNameWhatWasSavedOrImported()
    {
        const Result<ImportOutcome> imported = await(
            engine().channels().importXml(exampleChannel(freePort())));
        QVERIFY(imported.ok());
        const Result<ChannelConfig> channel = engine().channels().channelConfig(
            imported->channels.front());
        QVERIFY(await(engine().channels().saveChannel(*channel, Unconditional())).ok());
        QVERIFY(await(
            engine().monitor().recordEvent(u"Import certificate"_s, {{u"alias"_s, u"lab"_s}})));
        engine().flushEvents();
        open(u"tools.events"_s);
        QCOMPARE(eventDetails(u"Import"_s), u"ADT example"_s);
        QCOMPARE(eventDetails(u"Save channel"_s), u"ADT example"_s);
        QCOMPARE(eventDetails(u"Import certificate"_s), u"Alias: lab"_s);
    }

    void alertEditsAreRecoveredAndKeepOtherChanges()
    {
        Alert edited = authoring::newAlert(u"Edited"_s);
        edited.document.set("properties/plugin", "kept");
        const Alert other = authoring::newAlert(u"Other"_s);
        for (const Alert &alert : {edited, other})
            QVERIFY(await(engine().configuration().saveAlert(alert, Unconditional())));
        open(u"tools.alerts"_s);
        QVERIFY(waitForIdle() && !m_user->page()->isModified());
        QVERIFY(m_user->write("alertSubject", u"Changed"_s));
        m_user->window()->writeRecoveryCopies();
        m_user.reset();
        open(u"tools.alerts"_s);
        QCOMPARE(m_user->see<QLineEdit>("alertSubject")->text(), u"Changed"_s);
        QVERIFY(await(engine().configuration().setAlertEnabled(other.id, true)));
        QVERIFY(m_user->click("pageSave") && waitForIdle());
        QCOMPARE(alerts().at(0).actionGroups[0].subject, u"Changed"_s);
        QVERIFY(alerts().at(1).enabled);

        QFile file(m_workspace->file(u"alert.xml"_s, {}));
        qobject_cast<AlertsPage *>(m_user->page())
            ->exportFile(AlertsPage::Scope::Selected, file.fileName());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(authoring::readAlert(file.readAll())->document.value("properties/plugin"), "kept");
    }

    void sessionKeepsNoMessageFilter()
    {
        deploy({.name = "Lab"});
        send(u"Lab"_s);
        open(u"view.dashboard"_s);
        m_user->window()->navigateTo(targetAt(
            u"messages"_s, u"Lab"_s, {u"filter"_s, u"-Sampleson"_s, u"message"_s, u"1"_s}));
        QVERIFY(waitForIdle());
        QVERIFY(m_user->page()->location().toString().contains(u"Sampleson"));
        m_user.reset();
        const QSettings settings;
        for (const QString &key : settings.allKeys())
            QVERIFY2(!settings.value(key).toByteArray().contains("Sampleson"), qPrintable(key));
        m_user = std::make_unique<SimulatedUser>(engine());
        QVERIFY(waitForIdle());
        QCOMPARE(m_user->page()->location().toString(), u"messages/Lab/message/1"_s);
    }

    void searchesAndExportsEvents()
    {
        deploy({.name = "Lab"});
        engine().flushEvents();
        MonitorService &monitor = engine().monitor();
        for (int number = 0; number < EventModel::pageSize + 10; ++number)
            QVERIFY(await(monitor.recordEvent(u"View messages"_s, {{u"channelId"_s, u"Lab"_s}})));
        QVERIFY(await(monitor.recordEvent(u"Back up"_s, {{u"error"_s, u"<disk> is full"_s}})));
        open(u"tools.events"_s);
        auto *table = m_user->see<QTableView>("eventTable");
        const QAbstractItemModel *model = table->model();
        QVERIFY(waitForIdle() && model->rowCount() < 10
                && eventDetails(u"View messages"_s).isEmpty());
        QVERIFY(m_user->click("tool.events.ownViews") && waitForIdle());
        QCOMPARE(model->rowCount(), EventModel::pageSize);
        auto *attributes = m_user->see<QTextBrowser>("eventAttributes");
        table->setCurrentIndex(model->index(1, 0));
        QVERIFY(attributes->toHtml().contains(u"href=\"channel/Lab\""_s)
                && !attributes->toPlainText().contains(u"channelId"_s));
        table->setCurrentIndex(model->index(0, 0));
        QVERIFY(
            m_user->see<QTextBrowser>("eventAttributes")->toPlainText().contains(u"<disk> is"_s));
        look("events");
        table->setFocus();
        m_user->press(Qt::Key_End, Qt::ControlModifier);
        QVERIFY(m_user->expect(u"the first event"_s, [&] {
            return model->index(model->rowCount() - 1, EventModel::Name).data()
                == u"Server startup"_s;
        }));
        const auto lists = [&](int rows) {
            return m_user->expect(u"%1 events"_s.arg(rows),
                                  [&] { return model->rowCount() == rows; });
        };
        const QAbstractItemModelTester tester(table->model());
        QVERIFY(m_user->choose("eventOutcome", u"Failure"_s) && lists(1));
        QVERIFY(m_user->choose("eventOutcome", u"Any outcome"_s));
        QVERIFY(m_user->write("eventText", u"deploy"_s) && lists(1));
        QVERIFY(m_user->choose("eventLevel", u"Errors"_s) && lists(0)
                && m_user->see("eventsEmpty"));
        QVERIFY(m_user->choose("eventLevel", u"All levels"_s) && lists(1));
        QVERIFY(m_user->write("eventTo", u"2020"_s) && lists(0));
        QVERIFY(m_user->write("eventTo", u"soon"_s));
        QVERIFY(m_user->see<MessageBar>("eventsBar")->text().contains(u"“soon” is not a time"_s));
        QVERIFY(m_user->write("eventTo", u"today"_s) && lists(1));
        QFile file(m_workspace->file(u"events.csv"_s, {}));
        qobject_cast<EventsPage *>(m_user->page())->exportFile(file.fileName());
        QVERIFY(m_user->see<MessageBar>("eventsBar")->text().endsWith(u"Events: 1"_s));
        QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll().contains("Deploy channel"));
    }

    void followsAMessageThroughChannels()
    {
        const QByteArray pause = "java.lang.Thread.sleep(20);"; // Gives the bars some length.
        deploy({.name = "Archive", .step = pause});
        deploy({.name = "Audit", .storageMode = "DISABLED"});
        deploy({.name = "Billing", .step = pause + "throw 'no account';"});
        deploy({.name = "Lab", .targets = {"Archive", "Missing"}, .step = pause});
        deploy({.name = "ADT in",
                .targets = {"Lab", "Audit", "Archive"},
                .step = pause + "router.routeMessage('Billing', msg);"});
        send(u"ADT in"_s);
        open(u"view.dashboard"_s);
        m_user->window()->navigateTo({PageId::Messages, u"Lab"_s});
        QVERIFY(waitForIdle());
        m_user->window()->registry()->run(u"messages.trace"_s);
        auto *view = m_user->see<QTreeWidget>("traceView");
        QVERIFY(view && view->currentItem());
        QCOMPARE(view->currentItem()->text(0), u"Lab · Message 1"_s);
        QCOMPARE(view->currentItem()->parent()->text(0), u"D1 To Lab"_s);
        QCOMPARE(m_user->cell("traceView", u"D2 To Missing"_s, u"Status"_s), u"Error"_s);
        QVERIFY(m_user->row(view, u"Sent to Audit, whose storage mode is Disabled."_s).isValid());
        look("trace");
        m_user->press(Qt::Key_Up);
        m_user->press(Qt::Key_Return);
        QVERIFY(showsFirstMessageOf(u"ADT in"_s));
        m_user->window()->registry()->run(u"go.back"_s);
        QVERIFY(waitForIdle());
        QVERIFY(m_user->clickItem(view, m_user->row(view, u"Billing · Message 1"_s)));
        QVERIFY(showsFirstMessageOf(u"Billing"_s));
        m_user->window()->navigateTo(targetAt(u"trace"_s, u"Lab"_s, {u"9"_s}));
        QVERIFY(m_user->see<QLabel>("traceNotice")->text().contains(u"no message 9"_s));
    }

    void aMaskedQueueIsNoViewOfAMessage()
    {
        QVERIFY(await(
            engine().channels().saveChannel(RelayChannel{"Archive"}.config(), Unconditional())));
        deploy({.name = "Lab", .targets = {"Archive"}, .queues = true});
        send(u"Lab"_s);
        open(u"view.dashboard"_s);
        setMasking(Masking::On);
        const auto unmask = qScopeGuard([] { setMasking(Masking::Off); });
        m_user->window()->registry()->run(u"tools.queues"_s);
        QVERIFY(waitForIdle());
        const auto cell = [this](const QString &heading) {
            return m_user->cell("queuesTable", u"Lab"_s, heading);
        };
        const auto views = [this] {
            engine().flushEvents();
            EventQuery query;
            query.text = u"View messages"_s;
            return await(engine().monitor().serverEvents(query))->size();
        };
        QTRY_COMPARE_WITH_TIMEOUT(cell(u"Attempts"_s), u"1"_s, pollTimeoutMs);
        QCOMPARE(cell(u"Last error"_s), u"Hidden by Mask"_s);
        QCOMPARE(views(), size_t(0));
        setMasking(Masking::Off);
        QTRY_VERIFY_WITH_TIMEOUT(cell(u"Last error"_s).contains(u"Archive"_s), pollTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(views(), size_t(1), pollTimeoutMs);
    }

    void continuesAHeldQueue()
    {
        const HttpPeer peer(HttpPeer::always(
            HttpPeer::reply("422 Unprocessable", {}, R"({"message": "No such ward"})")));
        PropertyTree document = RelayChannel{.name = "Lab", .queues = true}.config().document;
        PropertyTree &connector = *document.find("destinationConnectors/connector");
        connector.set("transportName", "HTTP Sender");
        PropertyTree &settings = *connector.child("properties");
        settings.attributes = {
            {"class", "com.mirth.connect.connectors.http.HttpDispatcherProperties"}};
        settings.children = {*settings.child("destinationConnectorProperties")};
        settings.set("host", peer.url());
        settings.set(RetrySettings::giveUpKey, "2");
        settings.set(RetrySettings::longestIntervalKey, "14400000");
        QVERIFY(await(engine().channels().saveChannel(authoring::readChannel(document).value(),
                                                      Unconditional())));
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, u"Lab"_s)));
        for (int number = 0; number < 5; ++number)
            send(u"Lab"_s);

        open(u"tools.queues"_s);
        const auto says = [this](const QString &text) {
            return QTest::qWaitFor(
                [&] {
                    const auto *outlook = qobject_cast<MessageBar *>(m_user->find("queueOutlook"));
                    return outlook && outlook->text().contains(text);
                },
                pollTimeoutMs);
        };
        for (int id = 1; id <= 3; ++id) {
            QVERIFY(says(u"Message %1 fails at its next refusal"_s.arg(id)));
            QVERIFY(!m_user->find("tool.queue.continue"));
            if (id == 1)
                look("queue-outlook");
            QVERIFY(m_user->click("tool.queue.retry"));
        }
        QVERIFY(says(u"Held"_s) && peer.waitForRequests(7));
        look("queue-held");
        QVERIFY(m_user->click("tool.queue.continue"));
        QVERIFY(says(u"Message 5 fails"_s));

        const auto failed = await(engine().messages().loadMessage(u"Lab"_s, 4));
        QCOMPARE(errorReason(failed->connectorMessages[1].processingError), u"422 No such ward"_s);
    }

    void drainsAFailingQueue()
    {
        for (const char *name : {"Archive", "Billing"})
            QVERIFY(await(
                engine().channels().saveChannel(RelayChannel{name}.config(), Unconditional())));
        deploy({.name = "Lab", .targets = {"Archive", "Billing"}, .queues = true});
        for (int number = 0; number < 3; ++number)
            send(u"Lab"_s);
        open(u"tools.queues"_s);
        const auto onDashboard = [this](const QString &channel, const QString &heading) {
            open(u"view.dashboard"_s);
            const QString text = m_user->cell("dashboardTree", channel, heading);
            open(u"tools.queues"_s);
            return text;
        };
        const auto state = [&] { return onDashboard(u"Lab"_s, u"State"_s); };
        const auto cell = [this](const QString &heading) {
            return m_user->cell("queuesTable", u"Lab"_s, heading);
        };
        QTRY_COMPARE_WITH_TIMEOUT(state(), u"D1, D2 failing"_s, pollTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(cell(u"Next attempt"_s).startsWith(u"In "_s), pollTimeoutMs);
        QCOMPARE(cell(u"Attempts"_s), u"1"_s);
        QVERIFY(cell(u"Last error"_s).contains(u"Archive"_s));
        look("queues");
        QVERIFY(m_user->click("tool.queue.retry"));
        QTRY_COMPARE_WITH_TIMEOUT(cell(u"Attempts"_s), u"2"_s, pollTimeoutMs);

        QVERIFY(m_user->click("tool.queue.remove") && m_user->clickLink(u"Remove"_s));
        QTRY_COMPARE_WITH_TIMEOUT(cell(u"Connector"_s), u"D2 To Billing"_s, pollTimeoutMs);
        QCOMPARE(cell(u"Queued"_s), u"3"_s);
        QVERIFY(!m_user->find("tool.queue.startOrStop")->isEnabled()); // D1 was selected.
        QTRY_COMPARE_WITH_TIMEOUT(state(), u"To Billing failing"_s, pollTimeoutMs);
        auto *queues = m_user->see<QAbstractItemView>("queuesTable");
        QVERIFY(m_user->clickItem(queues, SimulatedUser::row(queues, u"Lab"_s)));
        QVERIFY(m_user->click("tool.queue.startOrStop"));
        QTRY_COMPARE_WITH_TIMEOUT(state(), u"To Billing stopped"_s, pollTimeoutMs);
        QVERIFY(!m_user->find("tool.queue.retry")->isEnabled());
        QVERIFY(m_user->click("tool.queue.show"));
        QVERIFY(pathOf(m_user->page()->location()).value(1).startsWith(u"status:Q"_s));
        open(u"tools.queues"_s);
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, u"Billing"_s)));
        QVERIFY(m_user->click("tool.queue.startOrStop"));
        QTRY_COMPARE_WITH_TIMEOUT(onDashboard(u"Billing"_s, u"Received"_s), u"3"_s, pollTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(state(), u"Started"_s, pollTimeoutMs);
    }

    void haltsAStopThatWaits()
    {
        deploy({.name = "Lab", .step = "while (true) java.lang.Thread.sleep(50);"});
        const auto sent = engine().messages().send(u"Lab"_s, someMessage());
        open(u"view.dashboard"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_user->cell("dashboardTree", u"Lab"_s, u"Received"_s), u"1"_s,
                                  pollTimeoutMs);
        const auto stopped = engine().deployment().apply(ChannelAction::Stop, u"Lab"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_user->find("waitingNotice"), pollTimeoutMs);
        QCOMPARE(m_user->find<MessageBar>("waitingNotice")->text(),
                 u"Lab: Stopping. Waiting for message 1 in the filter or transformer of Source."_s);
        look("waiting");
        QVERIFY(m_user->clickLink(u"Halt"_s));
        QVERIFY(await(stopped) && waitForIdle());
        QVERIFY(!m_user->find("waitingNotice"));
    }

    void sendsToItsOwnListener()
    {
        open(u"tools.testPeer"_s);
        const QString port = QString::number(freePort());
        QVERIFY(m_user->write("listenerPort", u"x"_s) && m_user->click("listenerStart"));
        QVERIFY(m_user->see("listenerError"));
        QVERIFY(m_user->write("listenerPort", port) && m_user->click("listenerStart"));
        const auto *ongoing = m_user->window()->findChild<QLabel *>(u"statusOngoing"_s);
        QVERIFY(waitForIdle() && ongoing->isVisible() && ongoing->text().endsWith(port));
        QVERIFY(m_user->write("senderAddress", u"127.0.0.1:"_s + port));
        const auto exchange = [this] {
            m_user->click("senderSend");
            return m_user->see<QLabel>("senderOutcome")->text();
        };
        const auto text = [this](const char *name) {
            return m_user->see<QPlainTextEdit>(name)->toPlainText();
        };
        QVERIFY(exchange().startsWith(u"AA"_s));
        QVERIFY(m_user->choose("listenerReply", u"Drop the connection"_s));
        QVERIFY(exchange().contains(u"closed"_s));
        QVERIFY(m_user->choose("listenerReply", u"NACK (AE, 500)"_s));
        QVERIFY(exchange().startsWith(u"AE"_s) && text("senderText").contains(u"MSA|AE|"_s));
        const auto *list = m_user->window()->findChild<QTreeWidget *>(u"listenerMessages"_s);
        QTRY_COMPARE_WITH_TIMEOUT(list->topLevelItemCount(), 3, pollTimeoutMs);
        QCOMPARE(text("listenerText").trimmed(), text("senderContent").trimmed());
        look("test-peer");
        const QString name = text("listenerText").section(u"PID|"_s, 1).section(u'|', 4, 4);
        QVERIFY(m_user->click("statusMask"));
        QVERIFY(!name.isEmpty() && !text("listenerText").contains(name));
        QVERIFY(!m_user->find("senderContent") && m_user->click("statusMask"));

        QVERIFY(m_user->click("listenerStart")
                && m_user->clickSegment("listenerProtocol", u"HTTP"_s));
        QVERIFY(m_user->click("listenerStart")
                && m_user->clickSegment("senderProtocol", u"HTTP"_s));
        QVERIFY(m_user->choose("listenerReply", u"Custom text"_s));
        QVERIFY(m_user->write("listenerReplyText", u"thanks"_s));
        QVERIFY(exchange().startsWith(u"200"_s) && text("senderText").endsWith(u"thanks"_s));
        QTRY_COMPARE_WITH_TIMEOUT(list->topLevelItemCount(), 1, pollTimeoutMs);
        QVERIFY(m_user->clickSegment("listenerForm", u"Hex"_s));
        look("test-peer-http");
        m_user->window()->registry()->run(u"window.closeTab"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!MllpClient(port.toUShort()).isConnected(), pollTimeoutMs);
        QVERIFY(waitForIdle() && !ongoing->isVisible());
    }

private:
    Engine &engine() { return m_workspace->engine(); }
    std::vector<Alert> alerts() { return engine().configuration().alerts(); }
    void deploy(const RelayChannel &channel)
    {
        QVERIFY(await(engine().channels().saveChannel(channel.config(), Unconditional())));
        QVERIFY(await(engine().deployment().apply(ChannelAction::Deploy, channel.config().id)));
    }
    void send(const ChannelId &id) { QVERIFY(await(engine().messages().send(id, someMessage()))); }
    void open(const QString &command)
    {
        m_user = std::make_unique<SimulatedUser>(engine());
        m_user->window()->resize(1280, 720);
        m_user->window()->registry()->run(command);
        QVERIFY(waitForIdle());
    }
    bool showsFirstMessageOf(const ChannelId &id) const
    {
        const NavigationTarget location = m_user->page()->location();
        return location.isSamePage({PageId::Messages, id})
            && location.toString().endsWith(u"/message/1"_s);
    }
    // Toggles the check box of a row with the keyboard.
    bool toggle(const char *viewName, const QString &text)
    {
        auto *view = m_user->see<QAbstractItemView>(viewName);
        if (!view || !m_user->clickItem(view, m_user->row(view, text)))
            return false;
        m_user->press(Qt::Key_Space);
        return true;
    }
    // Returns the Details of the latest event called `name`.
    QString eventDetails(const QString &name)
    {
        const QAbstractItemModel *model = m_user->see<QTableView>("eventTable")->model();
        const QModelIndexList found = model->match(model->index(0, EventModel::Name),
                                                   Qt::DisplayRole, name, 1, Qt::MatchExactly);
        return found.value(0).siblingAtColumn(EventModel::Details).data().toString();
    }
    // Checks that the page fits a small window.
    void look(const char *name)
    {
        QVERIFY(waitForIdle());
        QCOMPARE(m_user->window()->size(), QSize(1280, 720));
        QCOMPARE(layoutFlaws(*m_user->window(), LayoutCheck::Labels), QStringList());
        for (const QSize size : {QSize(1920, 1080), QSize(1440, 900), QSize(1280, 720)}) {
            if (!keepsScreens())
                return;
            m_user->window()->resize(size);
            m_user->keepScreen(
                QByteArray(name).append('-').append(QByteArray::number(size.width())).constData());
        }
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_user;
};

MILLRACE_GUI_TEST(tst_Operate)

} // namespace tst_operate

#include "tst_operate.moc"
