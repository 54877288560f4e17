// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the destination, the script API and the service in an engine, with the embedded broker.
#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "engine/net/amqp/client.h"
#include "engine/net/amqp/message_codec.h"
#include "tests/engine/publisher/fake_broker.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/engine/services/preview_fixture.h"
#include "tests/support/test_main.h"

namespace tst_publishing {

using namespace millrace;
using namespace millrace::test;

class tst_Publishing : public QObject
{
    Q_OBJECT

    std::unique_ptr<PreviewFixture> f;

    PublisherService &documents() { return f->engine->services().publisher; }
    BrokerService &brokers() { return f->engine->services().broker; }

    // Returns the bodies of the messages that wait at `name`, for each subscription.
    QByteArrayList waitingAt(const QString &name)
    {
        QByteArrayList bodies;
        for (const broker::SubscriptionStatus &each : require(brokers().status()).subscriptions) {
            if (each.destination.name != name)
                continue;
            for (const auto &listed : require(brokers().browse({each.id})).messages)
                bodies << require(brokers().message(each.id, listed.sequence)).message.body;
        }
        return bodies;
    }

    void subscribe(const QString &clientId)
    {
        require(brokers().setSettings({.port = 0, .allowsAnonymous = true}, Unconditional()));
        require(brokers().goOnline());
        const auto client = require(amqp::Client::connect(
            {.url = require(brokers().status()).url, .clientId = clientId}, {}));
        require(
            client->openReceiver({.destination = {broker::DestinationKind::Topic, u"doc.order"_s},
                                  .durableName = u"orders"_s},
                                 {}));
    }

    Message process()
    {
        const ChannelConfig channel = f->channel();
        require(f->engine->channels().saveChannel(channel, Unconditional()));
        require(f->engine->deployment().apply(ChannelAction::Deploy, channel.id));
        RawMessage raw;
        raw.content = PreviewFixture::sample;
        const MessageId id = require(f->engine->messages().send(channel.id, raw)).messageId;
        return require(f->engine->messages().loadMessage(channel.id, id));
    }

    ConnectorMessage sendWith(const QByteArray &type, const QByteArray &recipient,
                              const QByteArray &content)
    {
        f->setDestinationType("Document Publisher", "DocumentPublisherProperties.xml");
        f->destination().set("properties/documentType", type);
        f->destination().set("properties/recipient", recipient);
        f->destination().set("properties/template", content);
        return process().connectorMessages.back();
    }

    bool warnsAboutPortability(const QString &text)
    {
        const QByteArray exported = writeProperties(f->channel().document);
        return f->engine->configuration()
            .checkPortability({exported})
            .result()
            .join(u'\n')
            .contains(text);
    }

private Q_SLOTS:
    void init()
    {
        f = std::make_unique<PreviewFixture>();
        broker::Settings settings;
        settings.port = 0;
        require(brokers().setSettings(settings, Unconditional()));
        require(documents().saveDocumentType({u"order"_s}, Unconditional()));
        require(documents().saveDocumentType(
            {u"tick"_s, publisher::Format::Json, {}, publisher::StorageType::Volatile},
            Unconditional()));
    }

    void cleanup() { f.reset(); }

    void brokerRoutesDocuments()
    {
        const auto publish = [this](const QByteArray &content, const QString &recipient = {}) {
            return require(documents().publish({u"order"_s, content, recipient})).route;
        };
        QVERIFY(publish("<unheard/>") == publisher::Receipt::Route::Broker);
        subscribe(u"a"_s);
        subscribe(u"b"_s);
        publish("<all/>");
        publish("<one/>", u"lab"_s);
        QCOMPARE(waitingAt(u"doc.order"_s), (QByteArrayList{"<all/>", "<all/>"}));
        QCOMPARE(waitingAt(u"client.lab"_s), QByteArrayList{"<one/>"});
    }

    void destinationPublishes()
    {
        QVERIFY(sendWith("order", "lab", "<a>${message.messageId}</a>").status
                == MessageStatus::Sent);
        QVERIFY(warnsAboutPortability(u"no Document Publisher"_s));
        const ConnectorMessage invalid = sendWith("order", "lab", "<a>");
        QVERIFY(invalid.status == MessageStatus::Error);
        QVERIFY(invalid.processingError.contains(u"not a valid order"));
        const ConnectorMessage unaddressed = sendWith("order", "$!{nobody}", "<a/>");
        QVERIFY(unaddressed.processingError.contains(u"recipient is empty"));
        const Message previewed = f->run().outputs.at(0).messages.at(0);
        QCOMPARE(previewed.connectorMessages.back().processingError, unaddressed.processingError);
        QCOMPARE(waitingAt(u"client.lab"_s), QByteArrayList{"<a>1</a>"});

        require(brokers().goOffline());
        QVERIFY(sendWith("order", "lab", "<b/>").status == MessageStatus::Sent);
        QTRY_VERIFY_WITH_TIMEOUT(require(documents().status()).at(0).state
                                     == publisher::DispatcherState::Offline,
                                 pollTimeoutMs);
        QVERIFY(sendWith("tick", "", "1").status == MessageStatus::Error);
        QCOMPARE(require(documents().status()).at(0).storedDocuments, 1);
    }

    void scriptsPublish()
    {
        f->addStep(
            "publisher.deliver('order', 'lab', <a><b/></a>.b);"
            "publisher.deliver('tick', 'lab', {n: 1});"
            "channelMap.put('id', publisher.publish('order', '<c/>'));"
            "try { publisher.publish('order', '<c>') } catch (e) { channelMap.put('e', '' + e) }"
            "try { publisher.deliver('order', null, '<c/>') } catch (e) { channelMap.put('r', '' + "
            "e) }");
        const PreviewResult preview = f->run();
        QCOMPARE(preview.calls.at(0).content, "<b/>");
        QVERIFY(
            connectorOf(preview).channelMap.value(u"e"_s).toText().contains(u"not a valid order"));
        QVERIFY(require(documents().status()).at(0).state == publisher::DispatcherState::Idle);
        QVERIFY(require(documents().auditLog({})).empty());

        const ValueMap map = process().connectorMessages.front().channelMap;
        QVERIFY(!QUuid(map.value(u"id"_s).toText()).isNull());
        QVERIFY(map.value(u"e"_s).toText().contains(u"IllegalArgumentException"));
        QVERIFY(map.value(u"r"_s).toText().contains(u"no recipient"));
        QCOMPARE(waitingAt(u"client.lab"_s), (QByteArrayList{"<b/>", R"({"n":1})"}));
        QVERIFY(warnsAboutPortability(u"no publisher"_s));
    }

    void scriptContinuesAfterAVolatileDocumentIsDiscarded()
    {
        require(brokers().goOffline());
        f->addStep(
            "try { publisher.publish('tick', '1') } catch (e) { channelMap.put('e', '' + e) }"
            "publisher.publish('order', '<a/>');");
        const ValueMap map = process().connectorMessages.front().channelMap;
        QVERIFY(map.value(u"e"_s).toText().contains(u"IOException: The broker is not available"));
        QCOMPARE(require(documents().status()).at(0).storedDocuments, 1);
    }

    void scriptsMayHaveTheirOwnPublisher()
    {
        const PropertyTree plain = f->document;
        for (const QByteArray start :
             {"var publisher = 'mine'", "let publisher = 'mine'", "publisher = 'mine'",
              "publisher = 'mi'; publisher += 'ne'"}) {
            f->document = plain;
            f->addStep(start + "; channelMap.put('p', publisher);");
            QCOMPARE(connectorOf(f->run()).channelMap.value(u"p"_s).toText(), u"mine");
            QVERIFY(!warnsAboutPortability(u"publisher"_s));
        }
    }

    void externalBrokersNeedTheNetworkPermission()
    {
        require(
            documents().saveConnection({u"remote"_s, u"amqp://127.0.0.1:1"_s}, Unconditional()));
        require(documents().saveDocumentType({.name = u"far"_s, .connection = u"remote"_s},
                                             Unconditional()));
        WorkspaceSettings settings = f->engine->configuration().workspaceSettings();
        settings.scriptsMayUseNetwork = false;
        require(f->engine->configuration().saveWorkspaceSettings(settings, Unconditional()));
        f->addStep("publisher.deliver('order', 'lab', '<a/>'); publisher.publish('far', '<a/>');");
        QVERIFY(process().connectorMessages.front().processingError.contains(u"SecurityException"));
        QCOMPARE(waitingAt(u"client.lab"_s), QByteArrayList{"<a/>"});
        QVERIFY(require(documents().status()).at(1).state == publisher::DispatcherState::Idle);
    }
};

MILLRACE_TEST(tst_Publishing)

} // namespace tst_publishing

#include "tst_publishing.moc"
