// SPDX-License-Identifier: GPL-3.0-or-later
// What a Kafka Listener makes of records. The mock cluster takes three seconds to form a group.
#include "engine/base/log.h"
#include "tests/engine/connectors/kafka_fixture.h"
#include "tests/support/test_main.h"

namespace tst_kafka_listener {

using namespace millrace;
using namespace millrace::test;

class TestKafkaListener : public QObject
{
    Q_OBJECT

    std::unique_ptr<MockKafka> m_kafka;

private Q_SLOTS:
    void init()
    {
        m_kafka = std::make_unique<MockKafka>();
        m_kafka->createTopic("adt");
    }

    void cleanup() { m_kafka.reset(); }

    void skipsNoRecord()
    {
        m_kafka->put("adt", {"é", QByteArray(), "", "a\xff", "last"});
        KafkaWorker worker(*m_kafka);
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 5, pollTimeoutMs);
        QCOMPARE(worker.delivered(), "é   last"); // The destination cannot take the kept byte.

        QCOMPARE(worker.source(2).sourceMap.value(u"tombstone"_s).toText(), u"true"_s);
        QCOMPARE(worker.source(3).sourceMap.value(u"tombstone"_s).toText(), u"false"_s);
        QCOMPARE(worker.source(4).raw->data, "a\xff");
        QStringList values;
        for (const char *key : {"topic", "partition", "offset", "recordKey", "headers"})
            values << worker.source(5).sourceMap.value(QLatin1String(key)).toText();
        QCOMPARE(values.join(u' '), u"adt 0 4 k {h=[v]}"_s);
    }

    // Without its source map, nothing else tells where to find the record.
    void theErrorNamesTheRecord()
    {
        m_kafka->put("adt", {"a"});
        m_kafka->putWithUnreadableHeaders("adt", "b");
        KafkaWorker worker(*m_kafka);
        worker.pipeline.config.storageMode = StorageMode::Metadata;
        worker.pipeline.config.destinations[0].properties.set(
            "destinationConnectorProperties/queueEnabled", "false");
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 2, pollTimeoutMs);
        QVERIFY(worker.source(2).processingError.contains(
            u"offset 1 in partition 0 of the topic adt"_s));
        QVERIFY(worker.source(2).processingError.contains(u"headers cannot be read"_s));
        QCOMPARE(worker.delivered(), "a");
    }

    void withoutStorageTheLogNamesTheRecord()
    {
        m_kafka->put("adt", {"a", "b"});
        m_kafka->putWithUnreadableHeaders("adt", "c");
        KafkaWorker worker(*m_kafka);
        worker.pipeline.config.storageMode = StorageMode::Disabled;
        worker.pipeline.config.destinations[0].properties.set(
            "destinationConnectorProperties/queueEnabled", "false");
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 3, pollTimeoutMs);
        QVERIFY(std::ranges::any_of(Log::after(0), [](const LogEntry &entry) {
            return entry.field(u"record") == u"offset 2 in partition 0 of the topic adt";
        }));
    }

    void aFilterSeesATombstoneButNoStepDoes()
    {
        m_kafka->put("adt", {QByteArray(), QByteArray(), "{}"});
        KafkaWorker worker(*m_kafka);
        ConnectorConfig &source = worker.pipeline.config.source;
        source.transformer.inbound.name = source.transformer.outbound.name = u"JSON"_s;
        TransformerConfig &out = worker.pipeline.config.destinations[0].transformer;
        out.inbound.name = out.outbound.name = u"JSON"_s;
        source.filter.rules = {
            PipelineHarness::script("return $('tombstone') == false || $('offset') == 1;")};
        source.filter.rules[0].className =
            "com.mirth.connect.plugins.javascriptrule.JavaScriptRule";
        source.transformer.steps = {PipelineHarness::script("msg.id = msg.id || 'none';")};
        const Result<void> deployed = worker.pipeline.deploy();
        QVERIFY2(deployed, deployed ? "" : qPrintable(deployed.error().message));
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 3, pollTimeoutMs);
        QVERIFY(worker.source(1).status == MessageStatus::Filtered);
        QVERIFY(worker.source(1).warnings.isEmpty());
        QVERIFY(worker.source(2).processingError.contains(u"has no value"_s));
        QCOMPARE(worker.delivered(), R"({"id":"none"})");
    }

    void storesABatchThatCannotBeSplit()
    {
        m_kafka->put("adt", {"bad", "none", "a"});
        KafkaWorker worker(*m_kafka, "sourceConnectorProperties/processBatch=true");
        PropertyTree &type = worker.pipeline.config.source.transformer.inbound.properties;
        type.set("batchProperties/splitType", "JavaScript");
        type.set("batchProperties/batchScript",
                 "var line = reader.readLine(); if (line == 'bad') throw 'no split';"
                 "return line == 'none' ? null : line;");
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 3, pollTimeoutMs);
        QCOMPARE(worker.delivered(), "a");
        QVERIFY(worker.source(1).processingError.contains(u"no split"_s));
        QCOMPARE(worker.source(1).raw->data, "bad");
        QCOMPARE(worker.source(2).raw->data, "none");
    }

    void aFaultOfTheStoreHoldsUpTheRest()
    {
        m_kafka->put("adt", {"1", "2"});
        RecordingHost host;
        QByteArrayList offered;
        host.dispatch = [&](const RawMessage &message) -> Result<DispatchResult> {
            offered << message.content;
            return Error{ErrorCode::Io, u"disk full"_s};
        };
        const ConnectorType type = kafkaListenerDescriptor();
        const auto listener =
            type.createSource(host.context({}, kafkaConfig(type, m_kafka->servers(), {}))).value();
        QVERIFY(listener->start());
        QVERIFY(host.waitFor(ConnectionState::Failure, u"disk full"_s));
        QVERIFY(listener->isFailing());
        listener->stop();
        QVERIFY(!offered.contains("2"));
        QCOMPARE(m_kafka->committed("g", "adt"), 0);
    }

    void aNewGroupCommitsWhereItStarts()
    {
        m_kafka->put("adt", {"old", "old"});
        KafkaWorker worker(*m_kafka, "startAt=NEWEST;binary=true;waitForDelivery=false");
        worker.isAway = true;
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 2, pollTimeoutMs);

        m_kafka->put("adt", {"\xff", "\xfe"});
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 4, pollTimeoutMs);
        worker.isAway = false;
        QVERIFY(worker.deliveries.waitFor(2));
        QCOMPARE(worker.delivered(), "/w==\r\n /g==\r\n");
    }

    void namesWhatTheOrderLacks()
    {
        KafkaWorker worker(*m_kafka);
        ChannelConfig &channel = worker.pipeline.config;
        const auto problems = kafkaListenerDescriptor().channelProblems;
        QVERIFY(problems(channel).empty());

        channel.storageMode = StorageMode::Raw;
        channel.source.properties.set("sourceConnectorProperties/respondAfterProcessing", "false");
        channel.destinations[0].properties.set("destinationConnectorProperties/queueEnabled",
                                               "false");
        QCOMPARE(problems(channel).size(), 1);
        for (const char *part : {"storage mode", "source queue", "queue of \"Out\""})
            QVERIFY(problems(channel)[0].diagnostic.text().contains(QLatin1String(part)));

        channel.source.properties.set("waitForDelivery", "false");
        QVERIFY(problems(channel).empty());
    }
};

MILLRACE_TEST(TestKafkaListener)

} // namespace tst_kafka_listener

#include "tst_kafka_listener.moc"
