// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/connector_portability.h"
#include "engine/connectors/kafka/kafka_client.h"
#include "engine/model/testing/outside_call.h"
#include "tests/engine/connectors/kafka_fixture.h"
#include "tests/support/test_main.h"

namespace tst_kafka_sender {

using namespace millrace;
using namespace millrace::test;

// Lets connections through to one address only, as an isolated workspace with one redirection does.
class OneRedirection final : public EndpointDirectory
{
public:
    OneRedirection(QString from, QString to) : m_from(std::move(from)), m_to(std::move(to)) {}

    Isolation isolation() const override { return Isolation::Isolated; }
    EndpointRoute route(const Endpoint &endpoint) override
    {
        EndpointRoute found;
        found.handling = endpoint.address == m_from ? EndpointHandling::Redirected
                                                    : EndpointHandling::Simulated;
        found.rule.target = m_to;
        return found;
    }
    void noteUse(const Endpoint &, const EndpointUser &, Use) override {}
    QMap<QString, QString> variables() const override { return {}; }
    void noteVariable(const QString &, const EndpointUser &) override {}
    int targetsVersion() const override { return 0; }
    Result<HostAndPort> localAddress(const Endpoint &) override { return Error(); }
    std::shared_ptr<void> holdPort(quint16) override { return {}; }
    bool holdsPort(quint16) const override { return false; }
    std::shared_ptr<const EndpointTable> table() const override { return {}; }
    PathMap pathMap() const override { return {}; }
    bool hasConsent(const ChannelId &, const QStringList &) const override { return false; }
    std::vector<DestinationReply> sampleReplies() const override { return {}; }
    std::optional<CallAnswer> replay(const ChannelId &, const OutsideCall &) override { return {}; }

private:
    const QString m_from;
    const QString m_to;
};

class TestKafkaSender : public QObject
{
    Q_OBJECT

    const ConnectorType m_type = kafkaSenderDescriptor();
    std::unique_ptr<MockKafka> m_kafka;

    std::unique_ptr<PipelineHarness> sending(const QByteArray &settings)
    {
        auto pipeline = std::make_unique<PipelineHarness>(std::vector{m_type});
        ConnectorConfig &destination = pipeline->addDestination(u"Out"_s, {});
        destination.transportName = m_type.transportName;
        destination.properties = kafkaConfig(m_type, m_kafka->servers(), settings).properties;
        return pipeline;
    }

    Response sendOnce(const QByteArray &settings, const ConnectorLimits &limits = {})
    {
        RecordingHost host;
        const ConnectorConfig config = kafkaConfig(m_type, m_kafka->servers(), settings);
        const auto sender = m_type.createDestination(host.context({}, config, limits)).value();
        if (const Result<void> started = sender->start(); !started)
            return PipelineHarness::failed(MessageStatus::Error, started.error().message);
        ConnectorMessage message;
        return sender->send(
            {.properties = &config.properties, .message = &message, .scriptScope = {}}, {});
    }

    QString testConnection(const QByteArray &settings)
    {
        RecordingHost host;
        const ConnectorConfig config = kafkaConfig(m_type, m_kafka->servers(), settings);
        const auto outcome = m_type.actionHandlers.begin()->second(
            {host.context({}, config), config.properties});
        return outcome ? outcome->message : u"Failed: "_s + outcome.error().message;
    }

private Q_SLOTS:
    void init()
    {
        m_kafka = std::make_unique<MockKafka>();
        m_kafka->createTopic("adt");
    }

    void cleanup() { m_kafka.reset(); }

    void writesKeyHeadersAndValue()
    {
        const auto pipeline = sending("recordKey=p${message.messageId};headers/entry/string=id;"
                                      "headers/entry/list/string=${message.rawData};"
                                      "charsetEncoding=ISO-8859-1");
        QVERIFY(pipeline->deploy());
        pipeline->process("a\r\nb");
        const ConnectorMessage second = pipeline->process("é").connectorMessages.back();
        QVERIFY(second.status == MessageStatus::Sent);
        QCOMPARE(second.response->message, R"({"topic":"adt","partition":0,"offset":1})");
        QCOMPARE(m_kafka->records("adt"), (QByteArrayList{"p1|id=a\r\nb|a\r\nb", "p2|id=é|\xe9"}));
    }

    void writesBytesWithoutAKey()
    {
        QVERIFY(sendOnce("binary=true;template=AP8=").status == MessageStatus::Sent);
        QVERIFY(sendOnce("binary=true;template=%").status == MessageStatus::Error);
        QCOMPARE(m_kafka->records("adt"), QByteArrayList{QByteArray("null||\0\xff", 8)});
    }

    // The hashes are those in the test of Utils.murmur2() in Kafka's Java client.
    void partitionsAsJavaDoes()
    {
        m_kafka->createTopic("wide", 97);
        const auto pipeline = sending("topic=wide;recordKey=${message.rawData}");
        QVERIFY(pipeline->deploy());
        for (const auto &[key, hash] :
             {std::pair("21", -973932308), std::pair("foobar", -790332482),
              std::pair("abc", 479470107)}) {
            const QByteArray receipt =
                pipeline->process(key).connectorMessages.back().response->message;
            const QByteArray partition = QByteArray::number((hash & 0x7fffffff) % 97);
            QVERIFY2(receipt.contains("\"partition\":" + partition + ','), receipt.constData());
        }
    }

    void aLargeRecordIsAnError()
    {
        rd_kafka_mock_push_request_errors(m_kafka->cluster(), MockKafka::produceRequest, 1,
                                          RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE);
        const Response response = sendOnce({});
        QVERIFY(response.status == MessageStatus::Error);
        QVERIFY(response.failure == SendResult::Refused);
    }

    void anOutageIsAFailedAttempt()
    {
        rd_kafka_mock_broker_set_down(m_kafka->cluster(), 1);
        const Response response = sendOnce("sendTimeout=100");
        QVERIFY(response.status == MessageStatus::Queued);
        QVERIFY(response.failure == SendResult::NotSent);
    }

    // The second answer alone would say that Kafka does not have the record.
    void aRecordWithoutAnAnswerMayHaveArrived()
    {
        rd_kafka_mock_push_request_errors(m_kafka->cluster(), MockKafka::produceRequest, 2,
                                          RD_KAFKA_RESP_ERR__TRANSPORT,
                                          RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED);
        const Response response = sendOnce({});
        QVERIFY(response.status == MessageStatus::Queued);
        QVERIFY(response.failure == SendResult::MayHaveArrived);
    }

    void anAdvertisedBrokerMustPassTheGate()
    {
        const QString advertised = QString::fromLatin1(m_kafka->servers());
        OneRedirection directory(u"kafka.invalid:9092"_s, advertised);
        ConnectorLimits limits;
        limits.gate = EndpointGate(directory);
        const auto refusesAdvertised = [&] {
            return sendOnce("servers=kafka.invalid:9092;sendTimeout=1500", limits)
                .error.contains(advertised + u" is not redirected"_s);
        };
        QTRY_VERIFY_WITH_TIMEOUT(refusesAdvertised(), pollTimeoutMs);
        QCOMPARE(m_kafka->records("adt"), QByteArrayList());
    }

    void refusesSettings_data()
    {
        QTest::addColumn<QByteArray>("settings");
        QTest::addColumn<QString>("expected");
        const auto row = [](const QByteArray &settings, const char *expected) {
            QTest::newRow(settings.constData()) << settings << QString::fromUtf8(expected);
        };
        row("+plugin.library.paths=/tmp/a.so", "\"plugin.library.paths\", which is not supported");
        row("+sasl.kerberos.kinit.cmd=id", "which is not supported");
        row("+acks=1", "which is not supported");
        row("+compression.type=rar", "invalid value");
        row("servers=ssl://a:1", "hosts with their ports");
        row("topic=a b", "letters, digits");
    }
    void refusesSettings()
    {
        QFETCH(QByteArray, settings);
        QFETCH(QString, expected);
        const Result<void> deployed = sending(settings)->deploy();
        QVERIFY(!deployed);
        QVERIFY2(deployed.error().message.contains(expected), qPrintable(deployed.error().message));
    }

    void refusesTlsSettingsThatItCannotEnforce()
    {
        QVERIFY(kafka::checkTlsSupport({}));
        for (const TlsConfig &config :
             {TlsConfig{.minimumVersion = TlsVersion::V1_3}, TlsConfig{.cipherSuites = {u"A"_s}},
              TlsConfig{.ocsp = RevocationMode::SoftFail},
              TlsConfig{.subjectMatch = SubjectMatch::Exact}})
            QVERIFY(!kafka::checkTlsSupport(config));
    }

    void testsTheConnection()
    {
        QCOMPARE(testConnection({}), u"Connected to Kafka. Brokers: 1. Partitions of adt: 1."_s);
        rd_kafka_mock_topic_set_error(m_kafka->cluster(), "adt",
                                      RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART);
        QCOMPARE(testConnection({}), u"Failed: Topic adt: Broker: Unknown topic or partition"_s);
        QVERIFY(testConnection("servers=127.0.0.1:1").contains(u"Connection refused"_s));
    }

    void isNotPortable()
    {
        const PropertyTree properties = kafkaConfig(m_type, "a:1", {}).properties;
        QVERIFY(isMillraceOnly(m_type, properties));
        QVERIFY(connectorPortabilityProblems(m_type, properties)
                    .at(0)
                    .diagnostic.is("oie-no-connector"_code));
    }
};

MILLRACE_TEST(TestKafkaSender)

} // namespace tst_kafka_sender

#include "tst_kafka_sender.moc"
