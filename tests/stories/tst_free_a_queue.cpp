// SPDX-License-Identifier: GPL-3.0-or-later
// A receiver refuses one date of birth, and the other messages wait behind that one.
#include "engine/base/literals.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/http_peer.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/support/paths.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/core/command_registry.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/dashboard/attention_list.h"

#include <QAbstractButton>
#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QTreeWidget>

namespace tst_free_a_queue {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

const QByteArray wrongDate = "19701301";

QByteArray admission(int number, const QByteArray &born = "19700113")
{
    const QByteArray id = QByteArray::number(number);
    return "MSH|^~\\&|ADT|H|EHR|H|20260102||ADT^A01|N" + id + "|P|2.5\rPID|1||P" + id
        + "||Sampleson^Robin||" + born + "|F\r";
}

QByteArrayList admissions(int first, int last)
{
    QByteArrayList all;
    for (int number = first; number <= last; ++number)
        all += admission(number);
    return all;
}

ChannelConfig queuedChannel(const QByteArray &url)
{
    QFile file(sourcePath("tests/cases/http_sender_requests/channel.xml"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s", qPrintable(file.errorString()));
    PropertyTree sender = *need(authoring::readElement(file.readAll()))
                               .find("destinationConnectors/connector/properties");
    sender.set("host", url);
    sender.set("content", "${message.rawData}");
    sender.set("destinationConnectorProperties/queueEnabled", "true");
    sender.set("destinationConnectorProperties/retryIntervalMillis", "3600000");

    PropertyTree document = RelayChannel{"Admissions"}.config().document;
    PropertyTree &destination = *document.find("destinationConnectors/connector");
    destination.set("name", "EHR");
    destination.set("transportName", "HTTP Sender");
    *destination.find("properties") = sender;
    return need(authoring::readChannel(document));
}

} // namespace

class tst_FreeAQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void correctsTheFirstMessageInSixActions_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("short queue") << 20;
        QTest::newRow("longer than a page of the list") << 230;
    }

    void correctsTheFirstMessageInSixActions()
    {
        QFETCH(int, count);
        block(count);
        QTRY_VERIFY_WITH_TIMEOUT(
            !m_person->cell("dashboardAttention", u"Admissions › EHR"_s, u"First message"_s)
                 .isEmpty(),
            pollTimeoutMs);
        auto *list = m_person->see<QTreeWidget>("dashboardAttention");
        m_person->keepScreen("queue-1-dashboard");
        QVERIFY(
            m_person->clickItem(list, list->model()->index(0, AttentionList::FirstMessage))); // 1
        QVERIFY(waitForIdle());
        QCOMPARE(browser()->shownMessage(), MessageId(1));
        QVERIFY(m_person->click("reprocess")); // 2
        QVERIFY(waitForIdle() && isChecked("group-waiting"));
        m_person->keepScreen("queue-2-form");
        QVERIFY(m_person->click("editFirst")); // 3

        auto *editor = m_person->see<QPlainTextEdit>("copyText");
        QVERIFY(editor);
        QTextCursor date = editor->document()->find(QString::fromLatin1(wrongDate));
        date.setPosition(date.selectionStart() + 2);
        QTest::mouseDClick(editor->viewport(), Qt::LeftButton, {},
                           editor->cursorRect(date).center()); // 4
        m_person->type(u"19700113"_s); // 5
        m_person->keepScreen("queue-3-edited");
        QVERIFY2(text("jobMeaning").contains(u"takes the original's place"),
                 qPrintable(text("jobMeaning")));
        QCOMPARE(m_receiver->requests().size(), 1);
        QVERIFY(m_person->click("jobStart")); // 6

        QTRY_VERIFY_WITH_TIMEOUT(isQueueEmpty(), pollTimeoutMs);
        QCOMPARE(accepted(), admissions(1, count));
        QVERIFY(waitForIdle() && !m_person->find("reprocessForm"));
        m_person->keepScreen("queue-4-done");
    }

    void takesItOutAndChoosesAWay()
    {
        block(4);
        QVERIFY(openFromQueues());
        QVERIFY(m_person->chooseFromMenu("moreActions", {u"Take out of queue…"_s}));
        QCOMPARE(
            text("jobOvertaking"),
            u"Takes 1 message out of the queue of “EHR”. Later messages that will then be sent first: 3."_s);
        m_person->keepScreen("queue-5-take-out");
        QCOMPARE(accepted(), QByteArrayList());
        QVERIFY(m_person->click("jobStart"));
        QTRY_VERIFY_WITH_TIMEOUT(isQueueEmpty(), pollTimeoutMs);
        QCOMPARE(accepted(), admissions(2, 4));

        browser()->setFilterText(u"id:1..4"_s);
        QVERIFY(m_person->click("reprocess") && waitForIdle());
        QVERIFY(!isChecked("group-taken-out") && !m_person->find("group-refused"));
        QVERIFY(!m_person->find("jobStart")->isEnabled());
        m_person->keepScreen("queue-6-taken-out");
        QVERIFY(m_person->click("group-taken-out") && waitForIdle());
        QVERIFY(isChecked("stored-content") && !isChecked("group-delivered"));
        QVERIFY(!browser()->findChild<QAction *>(u"messages.takeOut"_s)->isEnabled());

        // After an edit of the channel, that preselection must not pass for the user's choice.
        PropertyTree document = need(engine().channels().channelConfig(m_id)).document;
        document.set("preprocessingScript", "return message.replace('19701301', '19700113');");
        need(await(engine().channels().saveChannel(need(authoring::readChannel(document)),
                                                   Unconditional())));
        need(await(engine().deployment().apply(ChannelAction::Deploy, m_id)));
        QVERIFY(m_person->click("group-delivered") && waitForIdle());
        QVERIFY(!isChecked("stored-content") && !isChecked("process-again"));
        QVERIFY(!m_person->find("jobStart")->isEnabled());
        QCOMPARE(text("storedContentFacts"), u"The channel has been edited since."_s);
        m_person->keepScreen("queue-6-choice");

        // Neither Show nor reading a message changes the scope.
        QVERIFY(m_person->click("process-again") && m_person->click("show-delivered")
                && waitForIdle());
        QVERIFY(m_person->clickItem(browser()->table(), browser()->table()->model()->index(1, 1)));
        QVERIFY(waitForIdle());
        QCOMPARE(browser()->shownMessage(), MessageId(3));
        QVERIFY(m_person->click("jobStart"));
        QTRY_COMPARE_WITH_TIMEOUT(accepted(), admissions(2, 4) + admissions(1, 4), pollTimeoutMs);
    }

    void includesWhatWasTakenOutOnlyIfItIsNamed()
    {
        block(2);
        QVERIFY(openFromQueues());
        MessageSelection all;
        all.query.channelId = m_id;
        need(await(engine().messages().takeOutOfQueue({all})));

        const auto startsChecked = [this](const QString &filter, int clickedRow = -1) {
            browser()->setFilterText(filter);
            QAbstractItemView *table = browser()->table();
            waitForIdle();
            if (clickedRow >= 0)
                m_person->clickItem(table, table->model()->index(clickedRow, 1));
            m_person->click("reprocess");
            const bool wasChecked = waitForIdle()
                && m_person->see<QAbstractButton>("group-taken-out")->isChecked();
            m_person->click("jobCancel");
            return wasChecked;
        };
        QVERIFY(!startsChecked(u"outcome:failed"_s));
        QVERIFY(!startsChecked(u"outcome:failed N2"_s));
        QVERIFY(startsChecked(u"outcome:failed"_s, 1));
        QVERIFY(startsChecked(u"id:1,2"_s));
    }

    void resumesOrCancelsAPausedJobInNeedsAttention_data()
    {
        QTest::addColumn<int>("column");
        QTest::newRow("resume") << int(AttentionList::Action);
        QTest::newRow("cancel") << int(AttentionList::FirstMessage);
    }

    void resumesOrCancelsAPausedJobInNeedsAttention()
    {
        QFETCH(int, column);
        block(4);
        MessageSelection first{{}, std::vector<MessageId>{1}};
        first.query.channelId = m_id;
        need(await(engine().messages().takeOutOfQueue({first})));
        need(await(engine().messages().resolve({.messages = first, .note = u"Phoned"_s})));
        QTRY_VERIFY_WITH_TIMEOUT(isQueueEmpty(), pollTimeoutMs);
        need(await(engine().messages().reprocess(
            {.messages = {first.query, std::vector<MessageId>{2, 3, 4}},
             .extent = ReprocessRequest::Extent::FirstMessage})));

        const QString row = u"Admissions › Job 1"_s;
        QTRY_COMPARE_WITH_TIMEOUT(m_person->cell("dashboardAttention", row, u"Messages"_s),
                                  u"2 to go"_s, pollTimeoutMs);
        auto *list = m_person->see<QTreeWidget>("dashboardAttention");
        QTRY_COMPARE_WITH_TIMEOUT(list->topLevelItemCount(), 1, pollTimeoutMs);
        m_person->keepScreen("queue-10-paused-job");
        QVERIFY(m_person->clickItem(list, list->model()->index(0, column)) && waitForIdle());

        m_person->window()->navigateTo({PageId::Dashboard});
        QTRY_VERIFY_WITH_TIMEOUT(!m_person->find("dashboardAttention") && isQueueEmpty(),
                                 pollTimeoutMs);
        QCOMPARE(accepted(),
                 admissions(2, 4) + admissions(2, column == AttentionList::Action ? 4 : 2));
    }

    void takesItOutInQueues()
    {
        block(3);
        m_person->window()->navigateTo({PageId::Queues});
        QVERIFY(m_person->click("tool.queue.takeOut") && waitForIdle());
        m_person->keepScreen("queue-9-toolbar");
        QCOMPARE(accepted(), QByteArrayList());

        const auto buttons = m_person->window()->findChildren<QAbstractButton *>();
        const auto confirm = std::ranges::find(buttons, u"Take out"_s, &QAbstractButton::text);
        QVERIFY(confirm != buttons.end());
        (*confirm)->click();
        QTRY_VERIFY_WITH_TIMEOUT(isQueueEmpty(), pollTimeoutMs);
        QCOMPARE(accepted(), admissions(2, 3));
        QCOMPARE(need(await(engine().messages().loadMessage(m_id, 1))).outcome(),
                 MessageOutcome::Failed);
    }

    void resolvesItOnlyOnceItIsTakenOut()
    {
        block(3);
        QVERIFY(openFromQueues());
        QVERIFY(m_person->chooseFromMenu("moreActions", {u"Take out of queue…"_s}));
        QVERIFY(text("jobOvertaking").endsWith(u"sent first: 2."));
        QVERIFY(m_person->click("jobStart"));
        QTRY_VERIFY_WITH_TIMEOUT(isQueueEmpty(), pollTimeoutMs);
        QCOMPARE(accepted(), admissions(2, 3));

        browser()->setFilterText(u"id:1"_s);
        QVERIFY(waitForIdle());
        QVERIFY(m_person->chooseFromMenu("moreActions", {u"Mark as resolved…"_s}));
        m_person->keepScreen("queue-7-resolve");
        QVERIFY(m_person->write("jobNote", u"Phoned"_s) && m_person->click("jobStart"));
        QVERIFY(waitForIdle());
        QCOMPARE(need(await(engine().messages().loadMessage(m_id, 1))).outcome(),
                 MessageOutcome::Resolved);
    }

    void learnsWhichServerWouldGetANewToken()
    {
        block(1, "${url}?token=old");
        need(await(
            engine().channels().saveChannel(queuedChannel("${url}?token=new"), Unconditional())));
        m_person->window()->navigateTo({PageId::Channel, m_id});
        QVERIFY(waitForIdle());
        m_person->window()->registry()->run(u"channel.deploy"_s);
        const auto *servers = m_person->see<QListWidget>("reviewCredentials");
        QVERIFY(servers && servers->count() == 1);
        const QString server = QUrl(QString::fromUtf8(m_receiver->url())).authority();
        QVERIFY2(servers->item(0)->text().contains(server), qPrintable(servers->item(0)->text()));
        keepScreen(*servers->window(), u"queue-8-credentials"_s);
        QCOMPARE(m_receiver->requests().size(), 1);

        QVERIFY(m_person->click("reviewDeploy"));
        QTRY_COMPARE_WITH_TIMEOUT(m_receiver->requests().size(), 2, pollTimeoutMs);
    }

    void asksAgainIfTheOriginalHasLeftTheQueue()
    {
        block(2);
        QVERIFY(openFromQueues() && m_person->click("reprocess") && m_person->click("editFirst"));
        QVERIFY(waitForIdle());
        TakeOutRequest request{{{}, std::vector<MessageId>{1}}};
        request.messages.query.channelId = m_id;
        need(await(engine().messages().takeOutOfQueue(request)));

        QVERIFY(m_person->click("jobStart"));
        QVERIFY(text("jobWarning").startsWith(u"Nothing was sent"));
        QVERIFY(!await(engine().messages().loadMessage(m_id, 3)));
    }

    void doesNotCopyWhatWasDeliveredMeanwhile()
    {
        block(3);
        MessageSelection last{{}, std::vector<MessageId>{3}};
        last.query.channelId = m_id;
        need(await(engine().messages().takeOutOfQueue({last})));
        need(await(engine().messages().resolve({.messages = last, .note = u"Phoned"_s})));
        QVERIFY(openFromQueues());
        browser()->setFilterText(u"id:2..3"_s);
        QVERIFY(m_person->click("reprocess") && m_person->click("group-delivered")
                && waitForIdle());

        need(await(engine().messages().takeOutOfQueue({{last.query, std::vector<MessageId>{1}}})));
        QTRY_VERIFY_WITH_TIMEOUT(isQueueEmpty(), pollTimeoutMs);
        QVERIFY(m_person->click("jobStart"));
        QVERIFY(text("jobWarning").startsWith(u"Nothing was sent"));
        QCOMPARE(accepted(), admissions(2, 2));
    }

    void cleanup()
    {
        m_person.reset();
        m_workspace.reset();
        m_receiver.reset();
    }

private:
    void block(int count, const QByteArray &urlTemplate = {})
    {
        m_receiver = std::make_unique<HttpPeer>([](const HttpPeer::Request &request) {
            return request.body.contains(wrongDate)
                ? HttpPeer::reply("422 Unprocessable Content", {}, "PID-7 is not a date")
                : HttpPeer::reply("200 OK", {}, {});
        });
        m_workspace = std::make_unique<Workspace>();
        const QByteArray url = urlTemplate.isEmpty() ? m_receiver->url() : urlTemplate;
        need(await(engine().channels().saveChannel(queuedChannel(url), Unconditional())));
        need(await(engine().deployment().apply(ChannelAction::Deploy, m_id)));
        for (int number = 1; number <= count; ++number) {
            RawMessage message;
            message.content = number == 1 ? admission(1, wrongDate) : admission(number);
            message.sourceMap.insert(u"url"_s, QString::fromUtf8(m_receiver->url()));
            need(engine().messages().send(m_id, message).result());
        }

        m_person = std::make_unique<SimulatedUser>(engine());
        m_person->window()->resize(askedSize({1280, 720}));
        m_person->window()->navigateTo({PageId::Dashboard});
        QTRY_COMPARE_WITH_TIMEOUT(need(engine().monitor().queues().result()).at(0).attempts, 1,
                                  pollTimeoutMs);
    }

    bool openFromQueues()
    {
        m_person->window()->navigateTo({PageId::Queues});
        return m_person->click("tool.queue.show") && waitForIdle()
            && browser()->shownMessage() == 1;
    }

    QByteArrayList accepted() const
    {
        QByteArrayList bodies;
        for (const HttpPeer::Request &request : m_receiver->requests()) {
            if (!request.body.contains(wrongDate))
                bodies += request.body;
        }
        return bodies;
    }

    QString text(const char *name) const
    {
        const auto *label = m_person->see<QLabel>(name);
        return label ? label->text() : QString();
    }

    bool isChecked(const char *name) const
    {
        const auto *button = m_person->find<QAbstractButton>(name);
        return button && button->isChecked();
    }

    bool isQueueEmpty() const { return need(engine().monitor().queues().result()).empty(); }
    Engine &engine() const { return m_workspace->engine(); }
    MessageBrowser *browser() const
    {
        return qobject_cast<MessagesPage *>(m_person->page())->browser();
    }

    const ChannelId m_id = u"Admissions"_s;
    std::unique_ptr<HttpPeer> m_receiver;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_person;
};

MILLRACE_GUI_TEST(tst_FreeAQueue)

} // namespace tst_free_a_queue

#include "tst_free_a_queue.moc"
