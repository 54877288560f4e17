// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/hosting/connector_actions.h"
#include "engine/connectors/connector_portability.h"
#include "engine/connectors/jms/jms_listener.h"
#include "engine/connectors/jms/jms_sender.h"
#include "engine/connectors/tls_plugins.h"
#include "engine/model/settings/property_values.h"
#include "tests/engine/connectors/connector_fixture.h"
#include "tests/engine/net/amqp/running_broker.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

namespace tst_jms_connectors {

using namespace millrace;
using namespace millrace::test;

const QByteArray qpid = "connectionFactoryClass=org.apache.qpid.jms.JmsConnectionFactory;";
const QByteArray jndi = "useJndi=true;jndiConnectionFactoryName=ConnectionFactory;"
                        "destinationName=dynamicTopics/news;jndiInitialContextFactory="
                        "org.apache.qpid.jms.jndi.JmsInitialContextFactory;";

// `settings` are key=value pairs with semicolons. "+" marks a connection property; "tls" turns TLS
// on.
ConnectorConfig configOf(const ConnectorType &type, const QByteArray &settings)
{
    ConnectorConfig config;
    config.mode = type.mode;
    config.transportName = type.transportName;
    config.properties = defaultProperties(
        QString::fromLatin1(type.propertiesClass.split('.').last()));
    config.properties.attributes = {{"class", type.propertiesClass}};
    for (const QByteArray &setting : settings.split(';')) {
        const QByteArray key = setting.left(setting.indexOf('='));
        const QByteArray value = setting.mid(key.size() + 1);
        if (key == "tls") {
            const TlsPlugin &plugin = tlsPlugins().front();
            config.properties.set(QByteArray(plugin.path + '/' + plugin.switchKey), "true");
        } else if (key.startsWith('+')) {
            config.properties.find("connectionProperties")
                ->children.push_back(
                    {"entry", {}, {}, {{"string", {}, key.mid(1), {}}, {"string", {}, value, {}}}});
        } else if (!key.isEmpty()) {
            config.properties.set(key, value);
        }
    }
    return config;
}

class TestJmsConnectors : public QObject
{
    Q_OBJECT

    std::unique_ptr<RunningBroker> m_broker;
    ConnectorType m_listener;
    ConnectorType m_sender;

    std::unique_ptr<PipelineHarness> listening(const QByteArray &settings, Send send = {})
    {
        auto pipeline = std::make_unique<PipelineHarness>(std::vector{m_listener});
        const ConnectorConfig config = configOf(m_listener,
                                                "reconnectIntervalMillis=50;" + settings);
        pipeline->config.source.transportName = config.transportName;
        pipeline->config.source.properties = config.properties;
        if (!send)
            send = [](const OutgoingMessage &, std::stop_token) { return PipelineHarness::sent(); };
        pipeline->addDestination(u"Out"_s, send);
        return pipeline;
    }

    static QByteArray rawOf(PipelineHarness &pipeline, MessageId id)
    {
        return pipeline.load(id).connectorMessages.front().raw->data;
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_broker = std::make_unique<RunningBroker>();
        m_listener = JmsListener::descriptor(m_broker->connectLocally());
        m_sender = JmsSender::descriptor(m_broker->connectLocally());
    }

    void cleanupTestCase() { m_broker.reset(); }

    void mapsProviderSettings_data()
    {
        QTest::addColumn<QByteArray>("settings");
        QTest::addColumn<QString>("expected"); // The summary, or the start of the error.
        const auto row = [](const QByteArray &settings, const char *expected) {
            static int number = 0;
            QTest::addRow("%d %s", ++number, expected) << settings << QString::fromUtf8(expected);
        };
        row("jndiProviderUrl=tcp://unused:61616", "orders");
        row(qpid + "+remoteURI=amqp://mq.test", "orders on mq.test:5672");
        row(qpid + "+remoteURI=amqps://mq.test?amqp.vhost=a;tls=on", "orders on mq.test:5671");
        row(jndi + "jndiProviderUrl=amqp://mq.test:1", "dynamicTopics/news on mq.test:1");
        row(jndi + "+remoteURI=amqp://mq.test:2", "dynamicTopics/news on mq.test:2");
        row("connectionFactoryClass=com.ibm.mq.jms.MQConnectionFactory",
            "connectionFactoryClass is not");
        row("+brokerURL=tcp://mq.test:61616", "connectionFactoryClass is not");
        row("tls=on", "connectionFactoryClass is empty");
        row(qpid, "connectionProperties needs the property remoteURI");
        row(qpid + "+remoteURI=amqp://mq.test;tls=on", "connectionProperties needs an amqps");
        row(qpid + "+remoteURI=failover:(amqp://a,amqp://b)", "orders on a:5672, b:5672");
        row(qpid + "+remoteURI=amqp://a:1, amqp://b:2", "orders on a:1, b:2");
        row(qpid + "+remoteURI=failover:amqps://a,amqps://b;tls=on", "orders on a:5671, b:5671");
        row(qpid
                + "+remoteURI=failover://(amqp://a?amqp.vhost=v,amqp://b?amqp.vhost=v)"
                  "?failover.maxReconnectAttempts=3&failover.nested.amqp.idleTimeout=9",
            "orders on a:5672, b:5672");
        for (const char *list :
             {"failover:()", "failover:(amqp://a", "amqp://a,b", "amqp://a,", "amqps://a,amqp://b",
              "amqp://a,amqp://b?amqp.vhost=v", "failover:(tcp://a,tcp://b)"})
            row(qpid + "+remoteURI=" + list, "connectionProperties has no usable address");
        row(qpid + "+remoteURI=failover:(amqp://a)?failover.nested.transport.trustAll=true",
            "connectionProperties has the URL option");
        row("jndiProviderUrl=failover:(amqp://a,amqp://u:s3cret@b)", "jndiProviderUrl must not");
        row("jndiProviderUrl=failover:(amqp://a?b=c)?jms.password=s3cret",
            "jndiProviderUrl must not");
        row(qpid + "+remoteURI=amqp://a?transport.trustAll=true",
            "connectionProperties has the URL option");
        row(qpid + "+remoteURI=amqp://a?jms.prefetchPolicy.all=1&transport.tcpNoDelay=true",
            "orders on a:5672");
        row(qpid + "+remoteURI=amqp://a;+forceAsyncSend=true", "orders on a:5672");
        row(qpid + "+remoteURI=amqp://a;+localMessagePriority=true",
            "connectionProperties has the property");
        row(qpid + "+remoteURI=amqp://a;+password=s3cret", "connectionProperties must not");
        row(qpid + "+remoteURI=amqp://a?jms.password=s3cret", "connectionProperties must not");
        row("jndiProviderUrl=amqp://u:s3cret@unused", "jndiProviderUrl must not");
        row(jndi, "jndiProviderUrl is empty");
        row(jndi + "jndiProviderUrl=tcp://mq.test:61616", "jndiProviderUrl has no usable address");
        row(jndi + "jndiInitialContextFactory=weblogic.jndi.WLInitialContextFactory",
            "jndiInitialContextFactory is not");
        row(jndi + "jndiConnectionFactoryName=jms/Lab", "jndiConnectionFactoryName is not");
        row(jndi + "jndiProviderUrl=amqp://a;destinationName=orders", "destinationName is not");
        row("topic=true;durableTopic=true", "clientId is needed");
    }

    void mapsProviderSettings()
    {
        QFETCH(const QByteArray, settings);
        QFETCH(const QString, expected);
        RecordingHost host;
        const ConnectorConfig config = configOf(m_listener, "destinationName=orders;" + settings);
        const auto created = m_listener.createSource(host.context({}, config));
        const QString actual = created ? m_listener.summary(config.properties)
                                       : created.error().message;
        QCOMPARE(created ? actual : actual.left(expected.size()), expected);
        QVERIFY(!actual.contains(u"s3cret"_s));
    }

    void switchesToTheEmbeddedBroker()
    {
        ChannelConfig channel;
        channel.source = configOf(m_listener,
                                  jndi + "jndiProviderUrl=tcp://a;+b=c;password=d;tls=on");
        PropertyTree &properties = channel.source.properties;
        const auto run = [&](const char *action) {
            return runConnectorAction(channel, {0, action}, ConnectorRegistry({m_listener}, {}), {},
                                      {}, {});
        };
        const auto warnsOfBroker = [&] {
            return std::ranges::any_of(connectorPortabilityProblems(m_listener, properties),
                                       [](const SettingProblem &problem) {
                                           return problem.diagnostic.is(
                                               "oie-jms-provider/embedded"_code);
                                       });
        };
        QVERIFY(!run("test-connection"));
        QVERIFY(!warnsOfBroker());
        applySettingChanges(m_listener, properties, valueOf(run("use-embedded-broker")).changes);
        QCOMPARE(valueOf(run("test-connection")).message, u"Connected to the embedded broker."_s);
        QCOMPARE(properties.value("destinationName"), "news");
        QVERIFY(properties.flag("topic", false) && properties.value("password").isEmpty());
        QVERIFY(warnsOfBroker());
    }

    void listenerTakesTextAndBytesAcrossAnOutage()
    {
        const auto pipeline = listening("destinationName=in");
        QVERIFY(pipeline->deploy());
        m_broker->put(queue("in"), textMessage("Zoë\r"));
        QVERIFY(pipeline->waitForSends(1));
        QTRY_COMPARE_WITH_TIMEOUT(m_broker->depth(queue("in")), 0, pollTimeoutMs);
        m_broker->server->goOffline();
        m_broker->server->goOnline();
        m_broker->put(queue("in"), {.bodyKind = AmqpMessage::BodyKind::Binary, .body = "abc"});
        QVERIFY(pipeline->waitForSends(2));
        QCOMPARE(rawOf(*pipeline, 1), "Zoë\r");
        QCOMPARE(rawOf(*pipeline, 2), "YWJj\r\n");
    }

    void listenerWarnsOfARedelivery()
    {
        for (const char *text : {"1", "2"})
            m_broker->put(queue("again"), textMessage(text));
        Waitable<int> started;
        Waitable<bool> mayFinish;
        const auto pipeline = listening("destinationName=again",
                                        [&](const OutgoingMessage &, std::stop_token) {
                                            ++started;
                                            mayFinish.waitFor(true);
                                            return PipelineHarness::sent();
                                        });
        QVERIFY(pipeline->deploy());
        QVERIFY(started.waitFor(1));
        m_broker->server->goOffline();
        m_broker->server->goOnline();
        mayFinish = true;

        QVERIFY(started.waitFor(3));
        QCOMPARE(rawOf(*pipeline, 2), "1");
        for (const MessageId id : {1, 2, 3})
            QCOMPARE(pipeline->load(id).connectorMessages.front().warnings.size(), id == 2 ? 1 : 0);
    }

    void listenerFinishesItsMessageWhenStopped()
    {
        for (const char *text : {"1", "2"})
            m_broker->put(queue("slow"), textMessage(text));
        Waitable<int> started;
        Waitable<bool> mayFinish;
        const auto pipeline = listening("destinationName=slow",
                                        [&](const OutgoingMessage &, std::stop_token) {
                                            ++started;
                                            mayFinish.waitFor(true);
                                            return PipelineHarness::sent();
                                        });
        QVERIFY(pipeline->deploy());
        QVERIFY(started.waitFor(1));
        QCOMPARE(m_broker->depth(queue("slow")), 2);
        {
            const std::jthread stopper([&] { pipeline->channel().stop(); });
            const auto finish = qScopeGuard([&] { mayFinish = true; });
            QVERIFY(pipeline->waitForState(ChannelState::Stopping));
        }
        QCOMPARE(m_broker->depth(queue("slow")), 2 - started.load());
        QVERIFY(pipeline->channel().start());
        QVERIFY(pipeline->waitForSends(2));
        QCOMPARE(rawOf(*pipeline, 2), "2");
    }

    // More often than the broker would repeat a failed delivery.
    void listenerReturnsWhatIsNotStored()
    {
        for (const char *text : {"1", "2"})
            m_broker->put(queue("full"), textMessage(text));
        m_broker->configure(queue("full"), {.maxRedeliveries = 1});
        RecordingHost host;
        QByteArrayList offered;
        Waitable<int> count;
        host.dispatch = [&](const RawMessage &message) -> Result<DispatchResult> {
            offered << message.content;
            ++count;
            if (count <= 3)
                return Error{count == 1 ? ErrorCode::Stopped : ErrorCode::Io, u"disk full"_s};
            return DispatchResult();
        };
        const auto listener = valueOf(m_listener.createSource(host.context(
            {}, configOf(m_listener, "destinationName=full;reconnectIntervalMillis=0"))));
        QVERIFY(listener->start());
        QVERIFY(count.waitFor(5));
        listener->stop();
        QCOMPARE(offered.join(), "11112");
        QCOMPARE(m_broker->depth(queue("full")), 0);
    }

    void listenerNamesABatchForItsRepetition()
    {
        for (const char *text : {"a", "b"})
            m_broker->put(queue("batches"), textMessage(text));
        RecordingHost host;
        QStringList ids;
        Waitable<int> count;
        host.dispatchStream = [&](const RawMessage &, ByteSource &,
                                  const StreamOptions &options) -> Result<DispatchResult> {
            ids << options.inputId;
            ++count;
            if (count == 1)
                return Error{ErrorCode::Io, u"disk full"_s};
            return DispatchResult();
        };
        const auto listener = valueOf(m_listener.createSource(host.context(
            {}, configOf(m_listener, "destinationName=batches;reconnectIntervalMillis=0"))));
        QVERIFY(listener->start());
        QVERIFY(count.waitFor(3));
        listener->stop();
        QVERIFY(ids[0] == ids[1] && ids[1] != ids[2]);
    }

    void listenerSubscribesDurably()
    {
        const auto pipeline = listening(
            "destinationName=wards;topic=true;durableTopic=true;clientId=c;selector=n > 1");
        QVERIFY(pipeline->deploy());
        pipeline->channel().stop();
        for (const int n : {1, 2})
            m_broker->put(topic("wards"), textMessage(QByteArray::number(n), {{u"n"_s, n}}));
        QVERIFY(pipeline->channel().start());
        QVERIFY(pipeline->waitForSends(1));
        QCOMPARE(rawOf(*pipeline, 1), "2");
    }

    void listenerDoesNotStartWithABadSelector()
    {
        QVERIFY(!listening("destinationName=in;selector=n >")->deploy());
    }

    void senderReconnectsAndClassifiesFailures()
    {
        RecordingHost host;
        ConnectorConfig config = configOf(m_sender, "destinationName=out");
        const auto sender = valueOf(m_sender.createDestination(host.context({}, config)));
        QVERIFY(sender->start());
        const auto send = [&](const QByteArray &text) {
            config.properties.set("template", text);
            ConnectorMessage stored;
            OutgoingMessage message;
            message.message = &stored;
            message.properties = &config.properties;
            return sender->send(message, {}).status;
        };
        m_broker->configure(queue("out"), {.maxNumMsgs = 2});
        m_broker->server->post([](broker::Broker &core) {
            core.administration().setLimits({.maxMessageBytes = 500});
        });
        QCOMPARE(send("Zoë"), MessageStatus::Sent);
        QCOMPARE(send("\xff"), MessageStatus::Error);
        QCOMPARE(send(QByteArray(1000, 'x')), MessageStatus::Error);
        m_broker->server->goOffline();
        m_broker->server->goOnline();
        QCOMPARE(send("2"), MessageStatus::Sent);
        QCOMPARE(send("too many"), MessageStatus::Queued);
        const AmqpMessage first = m_broker->take(queue("out"));
        QVERIFY(first.header.isDurable && first.bodyKind == AmqpMessage::BodyKind::Text);
        QCOMPARE(first.body, "Zoë");
        m_broker->server->goOffline();
        QCOMPARE(send("offline"), MessageStatus::Queued);
        m_broker->server->goOnline();
        QCOMPARE(m_broker->depth(queue("out")), 1);
    }
};

MILLRACE_TEST(TestJmsConnectors)

} // namespace tst_jms_connectors

#include "tst_jms_connectors.moc"
