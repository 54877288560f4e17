// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Broker page against fake services.
#include "tests/support/test_main.h"
#include "tests/ui/admin_page_driver.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/messaging/broker/fake_services.h"
#include "tests/ui/targets.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/theme/theme.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messaging/broker/broker_feed.h"
#include "ui/messaging/broker/broker_page.h"

#include <QLabel>
#include <QLineEdit>
#include <QTimer>
#include <QTranslator>

namespace tst_broker_page {

using namespace millrace;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QStringList tabs{u"destinations"_s, u"dead"_s,  u"clients"_s,  u"deliveries"_s, u"users"_s,
                       u"settings"_s,     u"types"_s, u"outbound"_s, u"audit"_s};
const broker::DestinationName orders{broker::DestinationKind::Queue, u"orders"_s};
const broker::DestinationName news{broker::DestinationKind::Topic, u"doc.Admission"_s};
const broker::DestinationName dead{broker::DestinationKind::Queue, broker::deadMessageQueue};
constexpr Timestamp noon = 1'800'014'400'000;

class tst_BrokerPage : public QObject, AdminPageDriver
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_workspace = std::make_unique<PageSurroundings>();
        ConfigurationService &configuration = m_workspace->engine().configuration();
        QVERIFY(await(configuration.createCertificate(u"server"_s, {u"localhost"_s})));
        QVERIFY(await(configuration.importCertificate(
            {u"authority"_s, {configuration.certificates().front().pem}})));
        m_theme = std::make_unique<Theme>(*qApp);
    }
    void init()
    {
        m_broker = {};
        m_publisher = {};
    }
    void cleanup() { m_page.reset(); }

    void leavesAStoppedBrokerAlone()
    {
        open();
        for (const QString &tab : tabs) {
            show(tab);
            QCOMPARE(pathOf(m_page->location()), QStringList{tab});
        }
        QCOMPARE(find<QLabel>("brokerState")->text(), u"Stopped"_s);
        QCOMPARE(m_broker.loads, 0);
        QCOMPARE(m_broker.calls, QStringList());

        m_broker.refusal = Error{ErrorCode::Busy, u"Port 5672 is in use."_s};
        run("switch");
        QVERIFY(bar()->text().contains(u"Port 5672 is in use."_s));
        fill();
        poll();
        QCOMPARE(find<QLabel>("brokerUrl")->text(), u"amqp://127.0.0.1:5672"_s);
        run("switch");
        QCOMPARE(m_broker.calls, (QStringList{u"online"_s, u"offline"_s}));
    }

    void pollsOnlyWhileVisible()
    {
        open();
        const auto *timer = m_page->findChild<QTimer *>({}, Qt::FindDirectChildrenOnly);
        QVERIFY(timer->isActive());
        m_page->hide();
        QVERIFY(!timer->isActive());
        const int polls = m_broker.polls;
        m_page->show();
        QCOMPARE(m_broker.polls, polls + 1);
    }

    void removesOnlyAfterAChoice()
    {
        fill();
        open();
        QCOMPARE(column("brokerDestinations", 0),
                 (QStringList{u"orders"_s, u"doc.Admission"_s, u" ↳ ward"_s, u"doc.# ↳ all"_s}));
        run("purge");
        QVERIFY(bar()->asks());
        QCOMPARE(m_broker.calls, QStringList());
        select("brokerDestinations", 1); // The answer applies to what the question names.
        choose("Move messages to the dead message queue");
        QCOMPARE(bar()->text().trimmed(), u"Messages removed: 7"_s);
        run("removeDestination");
        choose("Discard messages");
        select("brokerDestinations", 2);
        run("purge");
        choose("Discard messages");
        run("removeDestination");
        choose("Move messages to the dead message queue");
        show(u"dead"_s);
        run("purge"); // It belongs to another tab.
        QVERIFY(!bar()->asks());
        show(u"clients"_s);
        run("closeConnection");
        choose("Close connection");
        run("rollBack");
        choose("Roll back");
        QCOMPARE(m_broker.calls,
                 (QStringList{u"purge queue://orders keep"_s,
                              u"remove topic://doc.Admission discard"_s, u"purge 3 discard"_s,
                              u"remove 3 keep"_s, u"close 5"_s, u"roll back 8"_s}));
    }

    void editsDestinations()
    {
        fill();
        m_broker.state.destinations[1].settings.pause = broker::Pause::Consumers;
        open();
        run("newDestination");
        field<QLineEdit>("Name")->setText(u"orders"_s);
        submit();
        QCOMPARE(dialog()->findChild<ErrorLine *>()->text(), u"The name is already in use."_s);
        field<QComboBox>("Kind")->setCurrentIndex(1);
        submit();
        QVERIFY(!dialog());

        run("editDestination");
        field<QLineEdit>("Maximum total size")->setText(u"5000000000"_s);
        submit();
        QVERIFY(m_broker.savedDestination
                == (broker::DestinationSettings{.maxTotalMsgBytes = 5'000'000'000,
                                                .pause = broker::Pause::Consumers}));
        run("pause");
        auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        menu->actions().back()->trigger();
        menu->close();

        run("sendMessage");
        field<QPlainTextEdit>("Content")->setPlainText(u"hello"_s);
        field<QPlainTextEdit>("Properties")->setPlainText(u"ward=3=a\noops"_s);
        submit();
        QVERIFY(dialog()->findChild<ErrorLine *>()->text().startsWith(u"Line 2"_s));
        field<QPlainTextEdit>("Properties")->setPlainText(u"ward=3=a\n"_s);
        submit();
        QCOMPARE(m_broker.sent.body, "hello");
        QCOMPARE(m_broker.sent.properties, (QVariantMap{{u"ward"_s, u"3=a"_s}}));
        QCOMPARE(m_broker.calls,
                 (QStringList{u"save topic://orders"_s, u"save queue://orders"_s,
                              u"pause queue://orders 0"_s, u"send queue://orders"_s}));
    }

    void browsesAndMasks()
    {
        fill();
        open();
        QCOMPARE(column("brokerMessages", 0).size(), 100);
        const int loads = m_broker.loads;
        --m_broker.state.subscriptions[1].messages; // Each read is an event in the log.
        m_broker.state.time += 4000;
        poll();
        QCOMPARE(m_broker.loads, loads);
        for (int pass = 0; pass < 2; ++pass) {
            m_broker.state.time += 5000;
            poll();
            QCOMPARE(m_broker.loads, loads + 1);
        }
        field<QToolButton>("Next page")->click();
        settle();
        QCOMPARE(column("brokerMessages", 0).front(), u"101"_s);
        auto *selector = field<QLineEdit>("Selector");
        selector->setText(u"ward = 3"_s);
        QTest::keyClick(selector, Qt::Key_Return);
        settle();
        QCOMPARE(m_broker.browsed.selector, u"ward = 3"_s);
        QCOMPARE(m_broker.browsed.after, 0);

        select("brokerMessages", 0);
        QCOMPARE(shownText().count(u"Lovelace"_s), 2); // In the body and in a property.
        setMasking(Masking::On);
        const auto unmask = qScopeGuard([] { setMasking(Masking::Off); });
        settle();
        QVERIFY(shownText().contains(u"ADT^A01"_s) && !shownText().contains(u"Lovelace"_s));

        // When it is consumed, its neighbor is neither selected nor viewed in its place.
        m_broker.queues[2].erase(m_broker.queues[2].begin());
        m_page->findChild<BrokerFeed *>()->pollAfterChange();
        settle();
        QVERIFY(!shownText().contains(u"ADT^A01"_s));
        QCOMPARE(m_broker.calls, QStringList{u"view 1"_s});
    }

    void resendsDeadMessagesInOrder()
    {
        fill();
        open(u"dead"_s);
        QCOMPARE(column("brokerDeadMessages", 1).front(), u"Expired"_s);
        QCOMPARE(column("brokerDeadMessages", 2).front(), u"queue://orders"_s);
        auto *table = find<RowTable>("brokerDeadMessages");
        for (const int row : {2, 0})
            table->selectionModel()->select(table->model()->index(row, 0),
                                            QItemSelectionModel::Select
                                                | QItemSelectionModel::Rows);
        run("resend");
        run("deleteDead");
        choose("Delete");
        QCOMPARE(m_broker.calls.mid(1),
                 (QStringList{u"resend #201 #203"_s, u"remove from 1 #201 #203 discard"_s}));
    }

    void showsAllTenSteps()
    {
        fill();
        open(u"deliveries"_s);
        const QStringList steps = column("brokerSteps", 0);
        QCOMPARE(steps.size(), 10);
        for (int row = 0; row < steps.size(); ++row)
            QVERIFY(steps[row].startsWith(u"%1. "_s.arg(row + 1)));
        QCOMPARE(column("brokerSteps", 1).mid(5, 2), (QStringList{u"1.500 ms"_s, u"–"_s}));
        QCOMPARE(column("brokerTraces", 4), QStringList{u"Sent to the client library"_s});
    }

    void readsQuantities_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("unit");
        QTest::addColumn<QString>("shown"); // Empty if it is refused.
        const auto row = [](const char *text, Unit unit, const char *shown) {
            QTest::addRow("%s as %d", text, int(unit))
                << QString::fromLatin1(text) << int(unit) << QString::fromLatin1(shown);
        };
        row("268435456", Unit::Bytes, "256 MB");
        row("1000001", Unit::Bytes, "1000001 bytes");
        row(" 1.5gb ", Unit::Bytes, "1536 MB");
        row("0", Unit::Bytes, "0 bytes");
        row("60", Unit::Milliseconds, "60 ms");
        row("60", Unit::Seconds, "1 min");
        row("2 h", Unit::Minutes, "2 h");
        row("48 h", Unit::Days, "2 d");
        row("1500 ms", Unit::Seconds, "");
        row("1.000", Unit::Count, "");
        row("5 MB", Unit::Count, "");
        row("5 MB", Unit::Seconds, "");
        row("-1", Unit::Count, "");
        row("9999999999999999 TB", Unit::Bytes, "");
    }
    void readsQuantities()
    {
        QFETCH(QString, text);
        QFETCH(int, unit);
        const std::optional<qint64> number = parseQuantity(text, Unit(unit));
        QTEST(number ? quantityText(*number, Unit(unit)) : QString(), "shown");
    }

    void anEmptyLimitIsNoLimitAndZeroStaysZero()
    {
        fill();
        m_broker.state.destinations[1].settings = {.maxNumMsgs = 0, .maxBytesPerMsg = 10};
        open();
        run("editDestination");
        QCOMPARE(field<QLineEdit>("Maximum messages")->text(), u"0"_s);
        QCOMPARE(field<QLineEdit>("Maximum total size")->text(), QString());
        QCOMPARE(field<QLineEdit>("Maximum size of a message")->text(), u"10 bytes"_s);
        field<QLineEdit>("Maximum size of a message")->clear();
        field<QLineEdit>("Maximum total size")->setText(u"much"_s);
        field<QLineEdit>("Redelivery delay")->clear();
        submit();
        QCOMPARE(m_broker.calls, QStringList());
        for (const char *wrong : {"Maximum total size", "Redelivery delay"})
            QVERIFY(field<QLineEdit>(wrong)->accessibleDescription().startsWith(u"Enter a"_s));

        field<QLineEdit>("Maximum total size")->setText(u"2 GB"_s);
        field<QLineEdit>("Redelivery delay")->setText(u"3 s"_s);
        submit();
        QVERIFY(m_broker.savedDestination
                == (broker::DestinationSettings{
                    .maxNumMsgs = 0, .maxTotalMsgBytes = 2'147'483'648, .redeliveryDelay = 3000}));
    }

    void eachEmptyListSaysWhy()
    {
        m_broker.state.state = broker::State::Online;
        m_broker.state.subscriptions = {{.id = 1, .destination = dead}};
        m_publisher.stores = {{publisher::localConnection}};
        open();
        QStringList titles;
        for (const QString &tab : tabs) {
            show(tab);
            titles << emptyStates();
            QVERIFY(!find<QWidget>("tool.broker.purge")->isVisible());
        }
        QCOMPARE(
            titles.join(u'|'),
            u"No queues or topics yet|No dead messages|No clients are connected|"
            "No deliveries yet|No users yet|No document types yet|No documents are waiting|The audit log is empty"_s);

        show(u"destinations"_s);
        run("newDestination");
        field<QLineEdit>("Name")->setText(u"new"_s);
        submit();
        m_broker.state.destinations = {{.name = orders}, {.name = {.name = u"new"_s}}};
        poll();
        QCOMPARE(find<RowTable>("brokerDestinations")->selectedKey(), u"queue://new"_s);
        QVERIFY(find<QWidget>("tool.broker.purge")->isVisible());
    }

    void editsSettingsAndUsers()
    {
        open(u"settings"_s);
        field<QLineEdit>("Port")->setText(u"5673"_s);
        QCOMPARE(field<QComboBox>("Certificate")->count(), 2); // None, and the one with a key.
        field<QComboBox>("Certificate")->setCurrentIndex(1);
        QVERIFY(m_page->isModified());

        show(u"users"_s);
        run("addUser");
        field<QLineEdit>("Name")->setText(u"lab"_s);
        field<QLineEdit>("Password")->setText(u"pw"_s);
        submit();
        m_broker.savedSettings.users = QStringList{u"lab"_s};
        show(u"settings"_s);
        submit();
        QVERIFY(
            m_broker.savedSettings
            == (broker::Settings{.port = 5673, .certificate = u"server"_s, .users = {u"lab"_s}}));
        QVERIFY(!m_page->isModified());

        show(u"users"_s);
        run("removeUser");
        choose("Remove");
        QCOMPARE(m_broker.calls.filter(u"user"_s),
                 (QStringList{u"user lab pw"_s, u"user lab removed"_s}));
    }

    void definesAndPublishesDocuments()
    {
        open(u"types"_s);
        run("newType");
        field<QLineEdit>("Name")->setText(u"Order"_s);
        field<QPlainTextEdit>("Schema")->setPlainText(u"<s/>"_s);
        field<QPlainTextEdit>("Sample document")->setPlainText(u"<d/>"_s);
        m_publisher.refusal = Error{ErrorCode::Invalid, u"/d is not allowed"_s};
        find<QPushButton>("validateSample")->click();
        settle();
        QCOMPARE(find<QLabel>("sampleVerdict")->text(), u"/d is not allowed"_s);
        m_publisher.refusal.reset();
        submit();
        QCOMPARE(column("brokerTypes", 0), QStringList{u"Order"_s});
        run("publishType");
        field<QPlainTextEdit>("Content")->setPlainText(u"<o/>"_s);
        submit();
        QCOMPARE(bar()->text().trimmed(), u"Document 9 waits in the outbound store."_s);
        QCOMPARE(m_publisher.calls,
                 (QStringList{u"validate <s/> <d/>"_s, u"save Order"_s, u"publish Order <o/>"_s}));
    }

    void pagesTheStoreAndKeepsPasswords()
    {
        fill();
        open(u"outbound"_s);
        field<QToolButton>("Next page")->click();
        settle();
        QCOMPARE(column("brokerDocuments", 0), QStringList{u"101"_s});
        QVERIFY(!field<QToolButton>("Next page")->isEnabled());
        select("brokerDocuments", 0);
        QVERIFY(shownText().contains(u"<order id=\"101\""_s));
        select("brokerStores", 1);
        run("editConnection");
        submit();
        run("editConnection");
        field<QLineEdit>("Password")->setText(u"new"_s);
        submit();
        QCOMPARE(m_publisher.calls, (QStringList{u"save rabbit same"_s, u"save rabbit new"_s}));
    }

    void filtersAndResubmitsTheAuditLog()
    {
        fill();
        open(u"audit"_s);
        field<QComboBox>("Status")->setCurrentText(u"Too many tries"_s);
        settle();
        QVERIFY(m_publisher.queried.status == publisher::AuditStatus::TooManyTries);
        select("brokerAudit", 1);
        run("resubmit"); // That document is still in the store.
        QVERIFY(shownText().contains(u"Lovelace"_s));
        setMasking(Masking::On);
        const auto unmask = qScopeGuard([] { setMasking(Masking::Off); });
        settle();
        QVERIFY(!shownText().contains(u"Lovelace"_s));
        QVERIFY(!column("brokerAudit", 4).join(u' ').contains(u"Lovelace"_s));
        select("brokerAudit", 0);
        run("resubmit");
        run("deleteAudited");
        choose("Delete document");
        run("resubmitAll");
        choose("Resubmit documents");
        QCOMPARE(m_publisher.calls,
                 (QStringList{u"resubmit 2"_s, u"delete 2"_s, u"resubmit all of ''"_s}));
    }

    void fitsHalfAWindowAndNamesItsControls_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << u"en"_s;
        QTest::newRow("German") << u"de"_s;
    }
    void fitsHalfAWindowAndNamesItsControls()
    {
        QFETCH(QString, language);
        QTranslator translator;
        QVERIFY(translator.load(u":/translations/millrace_"_s + language));
        QCoreApplication::installTranslator(&translator);
        fill();
        open();
        m_page->resize(720, 480);
        for (const QString &tab : tabs) {
            show(tab);
            QCOMPARE(m_page->size(), QSize(720, 480));
            QCOMPARE(layoutFlaws(*m_page, LayoutCheck::Labels), QStringList());
            QCOMPARE(unnamedControls(), QByteArrayList());
        }
    }

private:
    void fill();
    void open(const QString &tab = {})
    {
        m_page = std::make_unique<BrokerPage>(m_broker, m_publisher, m_workspace->parts());
        m_page->resize(1040, 560);
        m_page->show();
        show(tab);
    }

    std::unique_ptr<PageSurroundings> m_workspace;
    std::unique_ptr<Theme> m_theme;
    FakeBroker m_broker;
    FakePublisher m_publisher;
};

void tst_BrokerPage::fill()
{
    using namespace broker;
    const DestinationName pattern{DestinationKind::Topic, u"doc.#"_s};
    m_broker.state = {
        .state = State::Online,
        .time = noon,
        .url = u"amqp://127.0.0.1:5672"_s,
        .destinations = {{.name = dead, .origin = Origin::System, .messages = 3},
                         {.name = orders, .messages = 120, .bytes = 48'000, .consumers = 1},
                         {.name = news}},
        .subscriptions = {{.id = 1, .destination = dead, .messages = 3},
                          {.id = 2, .destination = orders, .messages = 120},
                          {.id = 3, .destination = news, .name = u"ward"_s, .isDurable = true},
                          {.id = 4, .destination = pattern, .name = u"all"_s}},
        .consumers = {{.id = 6, .connection = 5, .subscription = 2, .destination = orders}},
        .connections = {{.id = 5, .clientId = u"lab"_s, .since = noon}},
        .transactions = {{.id = 8, .connection = 5, .since = noon}}};
    QueuedMessage queued{.destination = orders, .size = 400};
    queued.message.body =
        "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\rPID|1||4711||Lovelace^Ada\r";
    queued.message.properties = {{u"family"_s, u"Lovelace"_s}};
    for (queued.sequence = 1; queued.sequence <= 120; ++queued.sequence)
        m_broker.queues[2].push_back(queued);
    queued.message.properties = {{DeadProperty::reason, u"EXPIRED"_s},
                                 {DeadProperty::time, noon},
                                 {DeadProperty::destination, orders.address()}};
    for (queued.sequence = 201; queued.sequence <= 203; ++queued.sequence)
        m_broker.queues[1].push_back(queued);
    m_broker.recent = {{1, orders, u"his"_s, noon, true}};
    for (int step = 1; step <= 6; ++step)
        m_broker.recent[0].events.push_back({Step(step), step * 250, step >= 5 ? 6 : 0});

    m_publisher.types = {{.name = u"Order"_s, .schema = "<xs:schema/>", .version = 1}};
    m_publisher.savedConnections.push_back({u"rabbit"_s, u"amqp://mq.test"_s});
    m_publisher.stores = {{publisher::localConnection, publisher::DispatcherState::Offline, 101},
                          {u"rabbit"_s}};
    for (qint64 number = 1; number <= 101; ++number)
        m_publisher.documents.push_back({number, {}, u"Order"_s, {}, {}, noon, 20});
    const QString error = u"Lovelace was refused"_s;
    m_publisher.entries = {{2, noon, publisher::AuditStatus::TooManyTries, u"a"_s, 7, u"Order"_s,
                            u"rabbit"_s, u"Orders"_s, 4, error, true, true},
                           {1, noon, publisher::AuditStatus::Failed, u"b"_s, 8, u"Order"_s,
                            u"rabbit"_s, u"Orders"_s, 1, error}};
}

MILLRACE_GUI_TEST(tst_BrokerPage)

} // namespace tst_broker_page

#include "tst_broker_page.moc"
