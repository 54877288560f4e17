// SPDX-License-Identifier: GPL-3.0-or-later
// A new user defines a document type, and connects a publisher and subscribers to it.
#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "tests/stories/counting_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/widgets/message_bar.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>

namespace tst_publish_and_subscribe {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QString orderSchema = uR"(<xs:schema xmlns:xs="http://www.w3.org/2001/XMLSchema">)"
                            uR"(<xs:element name="order" type="xs:int"/></xs:schema>)"_s;

class TestPublishAndSubscribe : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        QVERIFY(await(services().broker.setSettings({.port = 0}, Unconditional())));
        m_user = std::make_unique<CountingUser>(m_workspace->engine());

        QVERIFY(m_user->push("rail.broker") && m_user->go({u"Document types"_s}));
        QVERIFY(m_user->see("emptyStateButton"));
        m_user->keepScreen("publish-1-empty");
        QVERIFY(m_user->push("emptyStateButton") && m_user->fillLabeled(u"Name"_s, u"Order"_s));
        QVERIFY(m_user->fillLabeled(u"Schema"_s, orderSchema) && m_user->submit());
        VERIFY_CONTAINS(m_user->label("typeTopic"), u"doc.Order");
    }
    void cleanup()
    {
        m_user.reset();
        m_workspace.reset();
    }

    void connectsAPublisherAndASubscriber()
    {
        QVERIFY(m_user->follow(u"New subscriber…"_s) && m_user->submit());
        QVERIFY(addPublisher() && m_user->follow(u"Send a message"_s));
        QVERIFY(m_user->paste("sendText", u"<order>1</order>"_s) && m_user->push("sendButton"));
        QTRY_COMPARE_WITH_TIMEOUT(received(), "<order>1</order>", pollTimeoutMs);
        qInfo("Actions: %d", m_user->actions());
        QVERIFY(m_user->actions() <= 25);
        QVERIFY(m_user->click("sendClose"));
        QVERIFY(!responseTo(1).contains(u"no subscriber"));

        // The subscriber is stopped.
        QVERIFY(apply(ChannelAction::Stop) && publish(2));
        QTRY_COMPARE_WITH_TIMEOUT(m_user->table("typeSubscribers"), u"Receive Order|1|Stopped"_s,
                                  pollTimeoutMs);
        QCOMPARE(m_user->table("typePublishers"), u"Publish Order|Started"_s);
        m_user->keepScreen("publish-2-type");
        QVERIFY(apply(ChannelAction::Start));
        QTRY_COMPARE_WITH_TIMEOUT(received(), "<order>1</order><order>2</order>", pollTimeoutMs);

        // The broker is offline for a guaranteed document, and then for a volatile one.
        QVERIFY(await(services().broker.goOffline()) && publish(3));
        QVERIFY(m_user->openSection({u"Outbound store"_s}));
        QTRY_VERIFY_WITH_TIMEOUT(m_user->table("brokerDocuments").contains(u"Order"),
                                 pollTimeoutMs);
        m_user->keepScreen("publish-3-store");
        QVERIFY(await(services().broker.goOnline()));
        QVERIFY(apply(ChannelAction::Stop) && apply(ChannelAction::Start)); // It would wait 10 s.
        QTRY_VERIFY_WITH_TIMEOUT(received().endsWith("<order>3</order>"), pollTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(await(services().publisher.status())->front().state
                                     == publisher::DispatcherState::Direct,
                                 pollTimeoutMs);

        publisher::DocumentType type = await(services().publisher.documentTypes())->front();
        type.storage = publisher::StorageType::Volatile;
        QVERIFY(await(services().publisher.saveDocumentType(type, Unconditional())));
        QVERIFY(await(services().broker.goOffline()) && publish(4));
        QVERIFY(m_user->openSection({u"Audit log"_s}));
        QTRY_VERIFY_WITH_TIMEOUT(m_user->table("brokerAudit").contains(u"Discarded, volatile"),
                                 pollTimeoutMs);
        m_user->keepScreen("publish-7-audit");
    }

    void thePreviewRefusesAnInvalidDocument()
    {
        QVERIFY(addPublisher());
        const ChannelId id = services().channels.channelIdByName(u"Publish Order"_s);
        m_user->window()->navigateTo({PageId::Channel, id, ConnectorPlace{1}});
        QTRY_VERIFY_WITH_TIMEOUT(m_user->label("sentRemark").contains(u"not a valid Order"),
                                 pollTimeoutMs);
        m_user->keepScreen("publish-4-preview");
        QVERIFY(await(services().publisher.auditLog({}))->empty());
    }

    void aSubscriberWithTheWrongTopicIsCorrected()
    {
        QVERIFY(addPublisher() && publish(1) && m_user->openSection({u"Deliveries"_s}));
        QTRY_VERIFY_WITH_TIMEOUT(
            m_user->table("brokerTraces").endsWith(u"Discarded: no matching subscriber"),
            pollTimeoutMs);
        VERIFY_CONTAINS(responseTo(1), u"Order has no subscriber");

        m_user->window()->navigateTo({PageId::Start});
        QVERIFY(m_user->click("template6") && m_user->write("templateName", u"Ward\n"_s));
        const char *nameField = "field.properties/destinationName";
        QCOMPARE(m_user->see<QComboBox>(nameField)->currentText(), QString());
        QVERIFY(m_user->see<QComboBox>(nameField)->findText(u"doc.Order"_s) >= 0);
        QVERIFY(!m_user->find("field.properties/connectionFactoryClass")
                && !m_user->find("field.properties/useJndi"));
        QVERIFY(m_user->write(nameField, u"Order"_s));
        VERIFY_CONTAINS(m_user->label("brokerNameText"), u"go to the topic doc.Order");
        m_user->keepScreen("publish-5-listener");

        m_user->press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(m_user->click("rail.broker") && m_user->openSection({u"Document types"_s}));
        QTRY_VERIFY_WITH_TIMEOUT(m_user->table("typeSubscribers").contains(u"Gets nothing"),
                                 pollTimeoutMs);
        m_user->keepScreen("publish-6-wrong-name");
        auto *subscribers = m_user->see<QAbstractItemView>("typeSubscribers");
        Q_EMIT subscribers->activated(subscribers->model()->index(0, 0));

        QVERIFY(m_user->clickLink(u"Use the topic doc.Order"_s));
        QVERIFY(m_user->see<QCheckBox>("field.properties/durableTopic")->isChecked());
        QVERIFY(m_user->see<QLineEdit>("field.properties/clientId")->text().startsWith(u"ward-"));
        m_user->press(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(m_user->choose(nameField, u"doc.Order"_s));
        QVERIFY(m_user->see<QCheckBox>("field.properties/durableTopic")->isChecked());
        QVERIFY(m_user->clickLink(u"Use another broker"_s)
                && m_user->see("field.properties/useJndi"));
    }

    void aMistypedTopicIsPointedOut()
    {
        QVERIFY(m_user->follow(u"New subscriber…"_s) && m_user->submit() && addPublisher());
        QVERIFY(apply(ChannelAction::Stop) && publish(1));
        QTRY_COMPARE_WITH_TIMEOUT(m_user->see<QAbstractButton>("statusQueued")->text(),
                                  u"1 waiting in the broker"_s, pollTimeoutMs);
        const ChannelId id = services().channels.channelIdByName(u"Receive Order"_s);
        m_user->window()->navigateTo({PageId::Channel, id, ConnectorPlace{sourceMetaDataId}});
        QVERIFY(!m_user->label("brokerNameText").contains(u"Dead messages"));
        QVERIFY(m_user->write("field.properties/destinationName", u"doc.Orders"_s));
        VERIFY_CONTAINS(m_user->label("brokerNameText"), u"go to the topic doc.Order ");
        VERIFY_CONTAINS(m_user->label("brokerNameText"), u"(1) go to Broker › Dead messages");
        QCOMPARE(m_user->see<QAbstractButton>("brokerNameCorrect")->text(),
                 u"Use the topic doc.Order"_s);
        m_user->keepScreen("publish-8-typo");

        m_user->press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(waitForIdle() && apply(ChannelAction::Deploy));
        QTRY_VERIFY_WITH_TIMEOUT(!m_user->label("brokerNameText").contains(u"Dead messages"),
                                 pollTimeoutMs);
        QVERIFY(m_user->click("rail.broker") && m_user->openSection({u"Document types"_s}));
        QTRY_VERIFY_WITH_TIMEOUT(m_user->table("typeSubscribers").contains(u"Gets nothing"),
                                 pollTimeoutMs);
    }

    void aMisspelledQueueIsNotConfirmed()
    {
        QVERIFY(await(services().broker.saveDestination(
            {broker::DestinationKind::Queue, u"invoices"_s}, {}, Unconditional())));
        m_user->window()->navigateTo({PageId::Start});
        QVERIFY(m_user->click("template6") && m_user->write("templateName", u"Ward\n"_s));
        const char *nameField = "field.properties/destinationName";
        QVERIFY(m_user->see<QComboBox>(nameField)->isAncestorOf(m_user->window()->focusWidget()));
        QVERIFY(m_user->write(nameField, u"invoces"_s));
        VERIFY_CONTAINS(m_user->label("brokerNameText"), u"Did you mean invoices?");

        // The listener creates the queue that it names.
        m_user->press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(waitForIdle());
        const ChannelId id = services().channels.channelIdByName(u"Ward"_s);
        QVERIFY(await(services().deployment.apply(ChannelAction::Deploy, id)));
        QTRY_VERIFY_WITH_TIMEOUT(!await(services().broker.status())->consumers.empty(),
                                 pollTimeoutMs);
        m_user->window()->navigateTo({PageId::Dashboard});
        m_user->window()->navigateTo({PageId::Channel, id, ConnectorPlace{sourceMetaDataId}});
        QTRY_COMPARE_WITH_TIMEOUT(
            m_user->label("brokerNameText"),
            u"Nothing has been sent to invoces since the broker started. Did you mean invoices?"_s,
            pollTimeoutMs);
        QVERIFY(m_user->clickLink(u"Use the queue invoices"_s));
        QCOMPARE(m_user->see<QComboBox>(nameField)->currentText(), u"invoices"_s);
        VERIFY_CONTAINS(m_user->label("brokerNameText"), u"has the queue invoices.");
    }

    void anOfflineBrokerIsNamedAsTheCause()
    {
        QVERIFY(m_user->follow(u"New subscriber…"_s) && m_user->submit());
        QVERIFY(await(services().broker.goOffline()));
        QVERIFY(apply(ChannelAction::Stop) && apply(ChannelAction::Start));
        QTRY_VERIFY_WITH_TIMEOUT(
            m_user->table("typeSubscribers").endsWith(u"Source failing · the broker is offline"),
            pollTimeoutMs);
        QVERIFY(publishByHand({}));
        QTRY_VERIFY_WITH_TIMEOUT(hasNotice(u"once the broker is online"_s), pollTimeoutMs);
        m_user->keepScreen("publish-9-offline");

        m_user->window()->navigateTo({PageId::Dashboard});
        QTRY_VERIFY_WITH_TIMEOUT(m_user->table("dashboardAttention").contains(u"Receive Order"),
                                 pollTimeoutMs);
        const QStringList rows = m_user->table("dashboardAttention").split(u'\n');
        VERIFY_CONTAINS(rows.filter(u"Receive Order"_s).first(), u"Show the broker");
        m_user->keepScreen("publish-10-attention");
    }

    void aRecipientThatNobodyReadsIsPointedOut()
    {
        QVERIFY(publishByHand(u"Ward"_s));
        QTRY_VERIFY_WITH_TIMEOUT(hasNotice(u"queue client.Ward, which nobody reads"_s),
                                 pollTimeoutMs);
    }

    void aClientIdInUseIsRefused()
    {
        QVERIFY(m_user->follow(u"New subscriber…"_s)
                && m_user->fillLabeled(u"Client ID"_s, u"ward"_s) && m_user->submit());
        QTRY_COMPARE_WITH_TIMEOUT(m_user->table("typeSubscribers"), u"Receive Order|0|Started"_s,
                                  pollTimeoutMs);
        QVERIFY(m_user->follow(u"New subscriber…"_s)
                && m_user->fillLabeled(u"Client ID"_s, u"ward"_s));
        QVERIFY(isRefusedWith(u"Another subscriber has the client ID ward"_s));
        QCOMPARE(services().channels.snapshots().size(), 1u);
    }

    void eachSubscriberGetsAFolderOfItsOwn()
    {
        for (const QString &name : {u"Billing"_s, u"Ward"_s})
            QVERIFY(m_user->follow(u"New subscriber…"_s) && m_user->fillLabeled(u"Name"_s, name)
                    && m_user->submit());
        QCOMPARE(QDir(services().dataDir + u"/out"_s).entryList({u"receive*"_s}),
                 (QStringList{u"receive-order"_s, u"receive-order-2"_s}));
    }

    void aBareNumberShowsItsUnit()
    {
        QVERIFY(m_user->push("tool.broker.editType")
                && m_user->fillLabeled(u"Time to live"_s, u"2"_s));
        QVERIFY(dialogShows(u"this means 2 s."_s));
    }

    void savingAllDoesNotOverwriteAnotherChange()
    {
        QVERIFY(m_user->openSection({u"Settings"_s})
                && m_user->fillLabeled(u"Maximum messages"_s, u"7"_s));
        broker::Settings theirs = *await(services().broker.settings());
        theirs.limits.maxMessages = 9;
        QVERIFY(await(services().broker.setSettings(theirs, Unconditional())));
        for (int attempt = 0; attempt < 2; ++attempt) {
            m_user->page()->save();
            QVERIFY(waitForIdle());
        }
        QCOMPARE(await(services().broker.settings())->limits.maxMessages, 9);
        QVERIFY(m_user->push("formSubmit") && waitForIdle());
        QCOMPARE(await(services().broker.settings())->limits.maxMessages, 7);
    }

    void aSchemaOfAnotherFormatIsRefused()
    {
        QVERIFY(m_user->push("tool.broker.editType"));
        for (QComboBox *box : m_user->window()->findChildren<QComboBox *>()) {
            if (box->isVisible() && box->accessibleName() == u"Format")
                box->setCurrentText(u"JSON"_s);
        }
        QVERIFY(isRefusedWith(u"The format of Order is JSON, but its schema is for XML"_s));
    }

private:
    bool publishByHand(const QString &recipient)
    {
        return m_user->push("tool.broker.publishType")
            && m_user->fillLabeled(u"Recipient"_s, recipient)
            && m_user->fillLabeled(u"Content"_s, u"<order>1</order>"_s) && m_user->submit();
    }
    bool hasNotice(const QString &text) const
    {
        return std::ranges::any_of(
            m_user->window()->findChildren<MessageBar *>(), [&](const MessageBar *bar) {
                return bar->kind() == MessageBar::Kind::Warning && bar->text().contains(text);
            });
    }
    bool isRefusedWith(const QString &text)
    {
        return m_user->click(
                   QApplication::activeModalWidget()->findChild<QWidget *>(u"formSubmit"_s))
            && dialogShows(text);
    }
    // Also closes the dialog.
    bool dialogShows(const QString &text)
    {
        auto *dialog = qobject_cast<QDialog *>(QApplication::activeModalWidget());
        const bool isShown = m_user->expect(text, [&] {
            return std::ranges::any_of(dialog->findChildren<QWidget *>(), [&](const QWidget *each) {
                return each->isVisible() && each->property("text").toString().contains(text);
            });
        });
        dialog->done(QDialog::Rejected);
        return isShown;
    }
    const EngineServices &services() const { return m_workspace->engine().services(); }
    bool addPublisher() { return m_user->follow(u"New publishing channel…"_s) && m_user->submit(); }
    bool apply(ChannelAction action) const
    {
        return await(services().deployment.apply(
                         action, services().channels.channelIdByName(u"Receive Order"_s)))
            .ok();
    }
    bool publish(int number) const
    {
        RawMessage message;
        message.content = "<order>" + QByteArray::number(number) + "</order>";
        return await(services().messages.send(
                         services().channels.channelIdByName(u"Publish Order"_s), message))
            .ok();
    }
    QString responseTo(MessageId number) const
    {
        const ChannelId id = services().channels.channelIdByName(u"Publish Order"_s);
        return await(services().messages.loadMessage(id, number))
            ->connectorMessages.back()
            .response->statusMessage;
    }
    // Returns the contents of the subscriber's files.
    QByteArray received() const
    {
        QByteArray all;
        const QDir folder(services().dataDir + u"/out/receive-order"_s);
        for (const QFileInfo &entry : folder.entryInfoList({u"*.xml"_s}, QDir::Files, QDir::Name)) {
            if (QFile file(entry.filePath()); file.open(QIODevice::ReadOnly))
                all += file.readAll();
        }
        return all;
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<CountingUser> m_user;
};

MILLRACE_GUI_TEST(TestPublishAndSubscribe)

} // namespace tst_publish_and_subscribe

#include "tst_publish_and_subscribe.moc"
