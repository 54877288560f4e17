// SPDX-License-Identifier: GPL-3.0-or-later
// When a Kafka Listener commits. The mock cluster does not wait for members during a rebalance, so
// that is left to tests/interop/scale_out.py.
#include "engine/model/message/message_outcome.h"
#include "tests/engine/connectors/kafka_fixture.h"
#include "tests/support/test_main.h"

namespace tst_kafka_offsets {

using namespace millrace;
using namespace millrace::test;

// The mock cluster takes about as long as a session to form a group again.
const QByteArray shortSession = "+session.timeout.ms=3000;+heartbeat.interval.ms=200;";

class TestKafkaOffsets : public QObject
{
    Q_OBJECT

    std::unique_ptr<MockKafka> m_kafka;

private Q_SLOTS:
    void init()
    {
        m_kafka = std::make_unique<MockKafka>();
        m_kafka->createTopic("adt", 2);
    }

    void cleanup() { m_kafka.reset(); }

    void anotherWorkerTakesOverWhatWaits()
    {
        m_kafka->put("adt", {"1", "2", "3"});
        KafkaWorker first(*m_kafka, shortSession);
        first.isAway = true;
        QVERIFY(first.pipeline.deploy());
        QVERIFY(first.refusals.waitForAtLeast(10));
        first.pipeline.channel().halt();
        QCOMPARE(m_kafka->committed("g", "adt"), 0);

        KafkaWorker second(*m_kafka, shortSession);
        QVERIFY(second.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 3, pollTimeoutMs);
        QCOMPARE(second.delivered(), "1 2 3");

        second.pipeline.channel().stop();

        // Sent now, it would arrive after the newer ones.
        first.isAway = false;
        QVERIFY(first.pipeline.deploy());
        QTRY_VERIFY_WITH_TIMEOUT(first.pipeline.channel().awaitedInputs().held().empty(),
                                 pollTimeoutMs);
        QCOMPARE(first.delivered(), "");
        const Message withdrawn = first.pipeline.load(1);
        QVERIFY(withdrawn.connectorMessages.back().processingError.contains(u"taken over"_s));
        QVERIFY(!isOpenFailure(withdrawn.connectorMessages.back()));
        QCOMPARE(first.source(1).raw->data, "1");
    }

    void aRecordWhoseCommitFailedIsNotRepeated()
    {
        m_kafka->put("adt", {"1", "2"});
        KafkaWorker worker(*m_kafka, shortSession);
        worker.isAway = true;
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.refusals.waitForAtLeast(1));
        rd_kafka_mock_push_request_errors(m_kafka->cluster(), MockKafka::commitRequest, 1,
                                          RD_KAFKA_RESP_ERR_ILLEGAL_GENERATION);
        worker.isAway = false;
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 2, pollTimeoutMs);
        QCOMPARE(worker.delivered(), "1 2");
        QVERIFY(!worker.pipeline.events().filter(u"given the partitions to others"_s).isEmpty());
    }

    // The second partition is new to the group, so it is read from its start despite the setting.
    void aMissingOffsetIsStoredAsAnError()
    {
        m_kafka->put("adt", {"x"}, 0);
        m_kafka->put("adt", {"x"}, 1);
        m_kafka->commit("g", "adt", 0, 70);
        KafkaWorker worker(*m_kafka, shortSession + "startAt=NEWEST");
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.deliveries.waitFor(2));

        QStringList errors;
        for (const MessageId id : {1, 2, 3})
            errors << worker.source(id).processingError;
        QCOMPARE(errors.filter(u"no longer has offset 70 in partition 0"_s).size(), 1);
        QCOMPARE(errors.filter(u"may be repeated"_s).size(), 1);
    }

    void anOffsetThatExistsIsNotGivenUp()
    {
        m_kafka->put("adt", {"read", "unread"});
        m_kafka->commit("g", "adt", 0, 1);
        m_kafka->commit("g", "adt", 1, 0);
        rd_kafka_mock_push_request_errors(m_kafka->cluster(), MockKafka::fetchRequest, 2,
                                          RD_KAFKA_RESP_ERR_OFFSET_OUT_OF_RANGE,
                                          RD_KAFKA_RESP_ERR_OFFSET_OUT_OF_RANGE);
        KafkaWorker worker(*m_kafka, shortSession);
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(m_kafka->committed("g", "adt"), 2, pollTimeoutMs);
        QCOMPARE(worker.delivered(), "unread");
        QVERIFY(!worker.pipeline.events().filter(u"Kafka has refused offset"_s).isEmpty());
    }
};

MILLRACE_TEST(TestKafkaOffsets)

} // namespace tst_kafka_offsets

#include "tst_kafka_offsets.moc"
