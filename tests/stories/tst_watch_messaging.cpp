// SPDX-License-Identifier: GPL-3.0-or-later
// The user follows messages on the Broker and AS4 pages, as the user guide describes.
#include "engine/api/as4_service.h"
#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/adt_channel.h"
#include "tests/ui/screens.h"
#include "tests/ui/targets.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/viewer/message_path.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/dashboard/attention_list.h"
#include "ui/monitor/panels/queues_panel.h"

#include <QLabel>
#include <QTreeWidget>

namespace tst_watch_messaging {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// Returns false if no cell of the table has this text.
bool selectRowWith(const ExampleWindow &window, const char *tableName, const QString &text)
{
    RowTable *table = window.find<RowTable>(tableName);
    for (int column = 0; table && column < table->model()->columnCount(); ++column) {
        for (int row = 0; row < table->model()->rowCount(); ++row) {
            if (table->model()->index(row, column).data() == text) {
                table->selectRow(row);
                return waitForIdle();
            }
        }
    }
    return false;
}

bool showsContent(const ExampleWindow &window, const QString &text)
{
    return std::ranges::any_of(window->findChildren<ContentPane *>(), [&](const ContentPane *pane) {
        return pane->isVisible() && pane->text()->toPlainText().contains(text);
    });
}

QString pathOf(const ExampleWindow &window)
{
    QStringList steps;
    for (const PathStep &step : window.find<MessagePath>("messagePath")->steps())
        steps += step.label + u" · "_s + step.state;
    return steps.join(u'|');
}

bool clickStep(ExampleWindow &window, const QString &label)
{
    for (QWidget *step : window->findChildren<QWidget *>(u"pathStep"_s)) {
        if (step->isVisible() && step->accessibleName().startsWith(label))
            return window.click(step);
    }
    return false;
}

class TestWatchMessaging : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsAndPurgesAQueue()
    {
        ExampleWindow window({1280, 720});
        BrokerService &service = window.engine().services().broker;
        QVERIFY(await(service.goOnline()));
        for (int number = 1; number <= 3; ++number) {
            AmqpMessage message;
            message.header.isDurable = true;
            message.bodyKind = AmqpMessage::BodyKind::Text;
            message.body = adt(number);
            QVERIFY(
                await(service.send({broker::DestinationKind::Queue, u"admissions"_s}, message)));
        }
        QVERIFY(window.open(u"broker"_s));
        QVERIFY(selectRowWith(window, "brokerMessages", u"2"_s));
        QVERIFY(showsContent(window, u"MSH|"_s));
        keepScreen(*window, u"broker-queue"_s);
        if (keepsScreens()) {
            QVERIFY(window.open(u"broker"_s, {u"deliveries"_s}));
            auto *traces = window.find<QTableView>("brokerTraces");
            QTRY_VERIFY_WITH_TIMEOUT(traces->model()->rowCount() > 0, pollTimeoutMs);
            traces->selectRow(0);
            keepScreen(*window, u"broker-deliveries"_s);
            QVERIFY(window.open(u"broker"_s, {u"destinations"_s}));
        }

        QVERIFY(window.run(u"broker.purge"_s) && window.clickLink(u"Discard messages"_s));
        QVERIFY(!window.find("brokerMessages"));
        QCOMPARE(window.find<QLabel>("emptyStateTitle")->text(), u"No messages are waiting"_s);
    }

    void summariesIncludeTheOutboundStore()
    {
        ExampleWindow window({1280, 720});
        const EngineServices &services = window.engine().services();
        QVERIFY(await(services.broker.goOffline()));
        QVERIFY(await(services.publisher.saveDocumentType({u"order"_s, publisher::Format::Text},
                                                          Unconditional())));
        QVERIFY(await(services.publisher.publish({u"order"_s, "1"})));
        QVERIFY(window.open(u"dashboard"_s));
        QTRY_COMPARE_WITH_TIMEOUT(window->findChild<QAbstractButton *>(u"statusQueued"_s)->text(),
                                  u"1 waiting"_s, pollTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(window.find("dashboardAttention"), pollTimeoutMs);
        auto *list = window.find<QTreeWidget>("dashboardAttention");
        QCOMPARE(list->topLevelItem(0)->text(0), u"Outbound store › local"_s);
        QCOMPARE(list->topLevelItem(0)->text(3), u"1 waiting"_s);

        QVERIFY(window.click(window.find("statusQueued")));
        const StateModel *queues = window->findChild<QueuesPanel *>()->model();
        QTRY_COMPARE_WITH_TIMEOUT(queues->rowCount(), 1, pollTimeoutMs);
        QCOMPARE(queues->row(queues->index(0, 0)).cells.first(3),
                 QStringList({u"Outbound store"_s, u"local"_s, u"1"_s}));
        for (const int ageOrError : {3, 7})
            QVERIFY(!queues->row(queues->index(0, 0)).cells.at(ageOrError).isEmpty());
        QVERIFY(window.open(u"dashboard"_s));
        QTest::mouseClick(
            list->viewport(), Qt::LeftButton, {},
            list->visualRect(list->model()->index(0, AttentionList::Action)).center());
        QVERIFY(waitForIdle());
        QCOMPARE(ui::test::pathOf(window->pages()->current()->location()),
                 QStringList{u"outbound"_s});
    }

    // The UI may be on another machine, or run as another user.
    void theEngineCreatesTheFilesOfExamples()
    {
        ExampleWindow window;
        const auto count = [&window](const QString &name) {
            return std::ranges::count(*await(window.engine().services().monitor.serverEvents({})),
                                      name, &ServerEvent::name);
        };
        QVERIFY(window.open(u"start"_s) && window.click(window.find("example2")));
        QTRY_COMPARE_WITH_TIMEOUT(count(u"Create folder"_s), 1, pollTimeoutMs);
        QVERIFY(window.run(u"help.as4Example"_s));
        QTRY_COMPARE_WITH_TIMEOUT(count(u"Create file"_s), 1, pollTimeoutMs);
        QCOMPARE(count(u"Create folder"_s), 3);

        const QString existing = window.workspace().file(u"existing"_s, "kept");
        QVERIFY(!await(window.engine().channels().createFile(existing, "replaced")));
        QCOMPARE(QFileInfo(existing).size(), 4);
    }

    void readsTheReceiptOfATransfer()
    {
        ExampleWindow window({1280, 720});
        QVERIFY(window.run(u"help.as4Example"_s));
        QTRY_VERIFY_WITH_TIMEOUT(selectRowWith(window, "as4Transfers", u"Acknowledged"_s),
                                 pollTimeoutMs);
        keepScreen(*window, u"as4-transfer"_s);
        QVERIFY(window.run(u"as4.showReceipt"_s));
        QVERIFY(showsContent(window, u"Receipt"_s));

        const auto transfers = *await(window.engine().services().as4.transfers({}));
        const as4::Transfer sent = *std::ranges::find(transfers, as4::Direction::Outbound,
                                                      &as4::Transfer::direction);
        window->navigateTo(targetForMessage(sent.channelId, sent.channelMessageId));
        QTRY_VERIFY_WITH_TIMEOUT(
            pathOf(window).contains(u"AS4: %1 · Acknowledged"_s.arg(sent.profile)), pollTimeoutMs);
        keepScreen(*window, u"path-as4"_s);
        QVERIFY(clickStep(window, u"AS4: "_s));
        QTRY_COMPARE_WITH_TIMEOUT(window.find<RowTable>("as4Transfers")->selectedKey(),
                                  QString::number(sent.id), pollTimeoutMs);
    }

    void followsADocumentToTheBroker()
    {
        ExampleWindow window;
        const EngineServices &services = window.engine().services();
        QVERIFY(await(services.broker.goOffline()));
        QVERIFY(await(services.publisher.saveDocumentType({u"order"_s, publisher::Format::Text},
                                                          Unconditional())));
        PropertyTree document = services.channels.channelConfig(window.id())->document;
        const MetaDataId added = addDestination(document, u"Publish"_s,
                                                *findConnectorType(authoring::connectorTypes(),
                                                                   u"Document Publisher"_s,
                                                                   ConnectorMode::Destination));
        connectorElement(document, added)->set("properties/documentType", "order");
        QVERIFY(await(
            services.channels.saveChannel(*authoring::readChannel(document), Unconditional())));
        QVERIFY(await(services.deployment.apply(ChannelAction::Deploy, window.id())));
        QVERIFY(await(services.messages.send(window.id(), {adt(1), ContentForm::Text, {}, {}})));
        QVERIFY(window.open(u"messages"_s));
        QVERIFY2(pathOf(window).endsWith(u"Publish · Sent|Broker: order · In the outbound store"_s),
                 qPrintable(pathOf(window)));
        QVERIFY(await(services.broker.goOnline()));
        QTRY_VERIFY_WITH_TIMEOUT(pathOf(window).endsWith(u"No subscriber"_s), pollTimeoutMs);
        QVERIFY(clickStep(window, u"Broker"_s));
        QCOMPARE(window.page()->location().page, PageId::Broker);
    }
};

MILLRACE_GUI_TEST(TestWatchMessaging)

} // namespace tst_watch_messaging

#include "tst_watch_messaging.moc"
