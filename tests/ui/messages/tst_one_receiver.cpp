// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the Messages page keeps to the destination that a search names.
#include "tests/support/need.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_list_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/reprocess/reprocess_form.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

namespace tst_one_receiver {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;
using Column = MessageListModel::Column;

class tst_OneReceiver : public QObject
{
    Q_OBJECT

    // A destination fails unless its target is "none" or deployed. `rule` filters the first one.
    void deploy(const RelayChannel &channel, const QByteArray &rule = "return true;")
    {
        const QByteArray element = "com.mirth.connect.plugins.javascriptrule.JavaScriptRule";
        PropertyTree document = channel.config().document;
        *document.find("destinationConnectors/connector/filter/elements") = need(
            authoring::readElement("<elements><" + element
                                   + "><sequenceNumber>0</sequenceNumber>"
                                     "<enabled>true</enabled><script>"
                                   + rule + "</script></" + element + "></elements>"));
        need(await(engine().channels().saveChannel(need(authoring::readChannel(document)),
                                                   Unconditional())));
        need(await(
            engine().deployment().apply(ChannelAction::Deploy, QString::fromUtf8(channel.name))));
    }

    void send(const ChannelId &channel, int times = 1)
    {
        for (RawMessage message; times-- > 0;) {
            message.content = "text " + QByteArray::number(times);
            need(engine().messages().send(channel, message).result());
        }
    }

    bool open(const ChannelId &channel, const QString &filter)
    {
        (*m_window)->navigateTo({PageId::Messages, channel, MessagesPlace{filter}});
        return waitForIdle();
    }

    template<typename T>
    T *find(const char *name) const
    {
        return m_window->page()->findChild<T *>(QLatin1String(name));
    }

    bool trigger(const char *name) const
    {
        if (auto *button = find<QAbstractButton>(name))
            button->click();
        else if (auto *action = find<QAction>(name))
            action->trigger();
        else
            return false;
        return waitForIdle();
    }

    bool chooseScope(const QStringList &path) const
    {
        QMenu *menu = find<QPushButton>("searchScope")->menu();
        Q_EMIT menu->aboutToShow();
        for (const QString &text : path) {
            const QList<QAction *> actions = menu->actions();
            const auto action = std::ranges::find(actions, text, &QAction::text);
            if (action == actions.end())
                return false;
            menu = (*action)->menu();
            if (!menu)
                (*action)->trigger();
        }
        return waitForIdle();
    }

    Engine &engine() const { return m_window->engine(); }
    MessageBrowser *browser() const { return m_window->page()->findChild<MessageBrowser *>(); }
    MessageListModel *model() const { return browser()->table()->messages(); }
    QString cell(Column column) const
    {
        return model()->index(0, model()->columnOf(column)).data().toString();
    }
    QString outcomeTitle() const
    {
        return model()->headerData(model()->columnOf(Column::Outcome), Qt::Horizontal).toString();
    }
    QString plan() const
    {
        return find<QFrame>("reprocessForm")->findChild<QLabel *>(u"jobMeaning"_s)->text();
    }
    bool start() const
    {
        auto *button = find<QFrame>("reprocessForm")->findChild<QPushButton *>(u"jobStart"_s);
        const bool isEnabled = button->isEnabled();
        button->click();
        return isEnabled && waitForIdle();
    }
    bool showsText(const QString &text) const
    {
        return std::ranges::any_of(browser()->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text() == text;
        });
    }
    // Returns a letter for each destination of a message, in lower case if it is resolved.
    QString statuses(const ChannelId &channel, MessageId id) const
    {
        QString letters;
        const Message message = need(await(engine().messages().loadMessage(channel, id)));
        for (const ConnectorMessage &row : message.connectorMessages) {
            const QChar letter = QLatin1Char(char(row.status));
            if (!row.isSource())
                letters += row.resolvedBy ? letter.toLower() : letter;
        }
        return letters;
    }

    std::unique_ptr<ExampleWindow> m_window;
    const ChannelId m_hub = u"Hub"_s;

private Q_SLOTS:
    void initTestCase() { useTheme(); }
    void init() { m_window = std::make_unique<ExampleWindow>(QSize(1280, 720)); }
    void cleanup() { m_window.reset(); }

    void theRowPanesAndReportAreAboutIt()
    {
        deploy({"Hub", {"Lab", "Missing", "none"}}, "return false;");
        send(m_hub);
        QVERIFY(open(m_hub, {}));
        QCOMPARE(outcomeTitle(), u"Outcome"_s);
        QCOMPARE(cell(Column::Outcome), u"Failed"_s);
        QCOMPARE(browser()->panes()->destination(), 2);

        QVERIFY(chooseScope({u"To none"_s}));
        QCOMPARE(find<QPushButton>("searchScope")->text(), u"Hub › To none"_s);
        QCOMPARE(outcomeTitle(), u"Outcome at To none"_s);
        QCOMPARE(cell(Column::Outcome), u"Delivered"_s);
        QVERIFY2(!cell(Column::Note).contains(u"Missing"), qPrintable(cell(Column::Note)));
        QCOMPARE(browser()->panes()->destination(), 3);
        QVERIFY(trigger("messages.copyReport"));
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::clipboard()->text().contains(u"Connector: To none"),
                                 pollTimeoutMs);
        keepScreen(*browser()->window(), u"receiver-list"_s);

        QVERIFY(chooseScope({u"To Lab"_s}));
        QCOMPARE(cell(Column::Outcome), u"Filtered"_s);
        QVERIFY2(cell(Column::Note).startsWith(u"D1 To Lab: filtered"),
                 qPrintable(cell(Column::Note)));
        QCOMPARE(browser()->panes()->destination(), 1);

        QVERIFY(chooseScope({u"All destinations"_s}));
        QCOMPARE(browser()->filterText(), QString());
        QCOMPARE(outcomeTitle(), u"Outcome"_s);
    }

    void eachChannelHasItsOwnNumberForIt()
    {
        deploy({"Hub", {"Missing", "none"}});
        deploy({"Other", {"none", "Missing"}});
        send(m_hub);
        send(u"Other"_s);
        QVERIFY(open({}, u"connector:\"To none\""_s));
        for (const int row : {0, 1}) {
            browser()->table()->setCurrentIndex(model()->index(row, 0));
            QVERIFY(waitForIdle());
            QCOMPARE(browser()->panes()->destination(), model()->channelAt(row) == m_hub ? 2 : 1);
        }

        browser()->table()->selectAll();
        QVERIFY(trigger("reprocess") && trigger("group-delivered"));
        QCOMPARE(find<QPushButton>("reprocessTo")->text(), u"To none"_s);
        QVERIFY(start());
        for (const ChannelId &channel : {m_hub, u"Other"_s})
            QCOMPARE(statuses(channel, 2), u"S"_s);
        QCOMPARE(statuses(m_hub, 1), u"ES"_s);

        QVERIFY(chooseScope({u"Other"_s, u"To Missing"_s}));
        QCOMPARE(find<QPushButton>("searchScope")->text(), u"Other › To Missing"_s);
        QCOMPARE(model()->rowCount(), 1);
        QCOMPARE(cell(Column::Outcome), u"Failed"_s);
    }

    void allChannelsOffersTheDestinationsOfTheOnlyOneThatMatches()
    {
        deploy({"Hub", {"Missing", "none"}});
        deploy({"Other"});
        send(m_hub, 3);
        send(u"Other"_s, 2);
        QVERIFY(open({}, u"\"text\""_s) && trigger("reprocess"));
        QVERIFY(!find<QPushButton>("reprocessTo")->isEnabled());
        QVERIFY(find<QLabel>("whyNoDestinations")->isVisible());
        keepScreen(*browser()->window(), u"receiver-several-channels"_s);
        browser()->messageActions()->form()->dismiss();

        QVERIFY(open({}, u"outcome:failed"_s) && trigger("reprocess"));
        QVERIFY(!find<QLabel>("whyNoDestinations")->isVisible());
        QVERIFY(trigger("group-delivered") && trigger("destination1"));
        QCOMPARE(find<QPushButton>("reprocessTo")->text(), u"To none"_s);
        QCOMPARE(find<QLabel>("copyPreview")->text(), u"Preview of all 3: the same content"_s);
        QVERIFY(start());
        QCOMPARE(statuses(m_hub, 4), u"S"_s);
    }

    void theFormFollowsWhatIsResolvedElsewhere()
    {
        deploy({"Hub", {"Missing"}});
        send(m_hub, 3);
        QVERIFY(open(m_hub, u"outcome:failed"_s) && trigger("reprocess"));
        QCOMPARE(find<QLabel>("count-not-sent")->text(), u"3"_s);

        ResolveRequest request{.messages = {{}, std::vector<MessageId>{1}}, .note = u"Faxed"_s};
        request.messages.query.channelId = m_hub;
        need(await(engine().messages().resolve(request)));
        QVERIFY(waitForIdle());
        QCOMPARE(find<QLabel>("count-not-sent")->text(), u"2"_s);
    }

    void anUnreachedDestinationStaysOpenAndIsOffered()
    {
        deploy({"Archive"});
        deploy({"Hub", {"none", "Archive"}},
               "if (!sourceMap.get('reprocessed')) throw 'no code'; return true;");
        send(m_hub, 2);
        QVERIFY(open(m_hub, u"connector:2"_s));
        QCOMPARE(cell(Column::Outcome), u"Failed"_s);
        QVERIFY2(cell(Column::Note).startsWith(u"Not reached · To none: "),
                 qPrintable(cell(Column::Note)));

        QVERIFY(open(m_hub, u"connector:1 id:1"_s) && trigger("reprocess"));
        QVERIFY2(plan().contains(u"did not get the message either, and stays unresolved (1)."),
                 qPrintable(plan()));
        keepScreen(*browser()->window(), u"receiver-unreached"_s);
        QVERIFY(start());
        QCOMPARE(statuses(m_hub, 1), u"SE"_s);

        QVERIFY(open(m_hub, u"connector:1 id:2"_s) && trigger("reprocess")
                && trigger("destination2"));
        QVERIFY2(!plan().contains(u"stays open"), qPrintable(plan()));
        QVERIFY(start());
        QCOMPARE(statuses(m_hub, 2), u"SS"_s);
    }

    void resolvingARowLeavesTheFailuresThatItHides()
    {
        deploy({"Hub", {"Lab", "Billing"}});
        send(m_hub, 2);
        QVERIFY(open(m_hub, u"connector:2"_s));
        browser()->showMessage(1);
        QVERIFY(waitForIdle() && trigger("messages.resolve"));
        find<QLineEdit>("jobNote")->setText(u"Faxed"_s);
        QVERIFY(trigger("jobStart"));
        QCOMPARE(statuses(m_hub, 1), u"Ee"_s);
        QCOMPARE(statuses(m_hub, 2), u"EE"_s);
    }

    void aWaitingMessageOpensAtItsQueueUntilThatIsEmpty()
    {
        deploy({.name = "Hub", .targets = {"Lab", "Billing"}, .queues = true}, "return false;");
        send(m_hub);
        QVERIFY(open(m_hub, u"has:waiting"_s));
        QCOMPARE(browser()->panes()->destination(), 2);

        QVERIFY(trigger("reprocess"));
        QVERIFY(find<QAbstractButton>("takeOutInstead")->isVisible() && trigger("takeOutInstead"));
        keepScreen(*browser()->window(), u"receiver-take-out"_s);
        browser()->messageActions()->panel()->findChild<QPushButton *>(u"jobStart"_s)->click();
        QVERIFY(waitForIdle());
        QCOMPARE(statuses(m_hub, 1), u"FE"_s);
        QVERIFY(showsText(u"No messages are waiting here."_s));
        QVERIFY(open(m_hub, u"status:Q connector:2"_s));
        QVERIFY(showsText(u"No messages are waiting at this connector."_s));
    }

    void allChannelsCountsLikeTheChannel()
    {
        deploy({"Hub"});
        send(m_hub, 469);
        for (const ChannelId &channel : {m_hub, ChannelId()}) {
            QVERIFY(open(channel, u"channel:Hub outcome:delivered"_s));
            QTRY_COMPARE_WITH_TIMEOUT(find<QLabel>("searchResult")->text(), u"469 found"_s,
                                      pollTimeoutMs);
        }
    }
};

MILLRACE_GUI_TEST(tst_OneReceiver)

} // namespace tst_one_receiver

#include "tst_one_receiver.moc"
