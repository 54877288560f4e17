// SPDX-License-Identifier: GPL-3.0-or-later
// What a Kafka Listener reports if brokers cannot be reached.
#include "tests/engine/connectors/kafka_fixture.h"
#include "tests/support/test_main.h"

namespace tst_kafka_outages {

using namespace millrace;
using namespace millrace::test;

class TestKafkaOutages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void failsWhileABrokerIsUnreachable_data()
    {
        QTest::addColumn<int>("brokers"); // The last one is down.
        QTest::addColumn<int>("coordinator");
        QTest::addColumn<int>("leader");
        QTest::newRow("the only one") << 1 << 1 << 1;
        QTest::newRow("the coordinator") << 2 << 2 << 1;
        QTest::newRow("the leader") << 2 << 1 << 2;
    }

    void failsWhileABrokerIsUnreachable()
    {
        QFETCH(int, brokers);
        QFETCH(int, coordinator);
        QFETCH(int, leader);
        MockKafka kafka(brokers);
        kafka.createTopic("adt");
        rd_kafka_mock_coordinator_set(kafka.cluster(), "group", "g", coordinator);
        rd_kafka_mock_partition_set_leader(kafka.cluster(), "adt", 0, leader);
        kafka.commit("g", "adt", 0, 0);
        rd_kafka_mock_broker_set_down(kafka.cluster(), brokers);

        KafkaWorker worker(kafka);
        QVERIFY(worker.pipeline.deploy());
        QTRY_VERIFY_WITH_TIMEOUT(worker.isFailing(), pollTimeoutMs);
        rd_kafka_mock_broker_set_up(kafka.cluster(), brokers);
        QTRY_VERIFY_WITH_TIMEOUT(!worker.isFailing(), pollTimeoutMs);
    }

    void reportsALeaderOnceWhileOtherPartitionsDeliver()
    {
        MockKafka kafka(2);
        kafka.createTopic("adt", 2);
        rd_kafka_mock_coordinator_set(kafka.cluster(), "group", "g", 1);
        for (const int partition : {0, 1}) {
            rd_kafka_mock_partition_set_leader(kafka.cluster(), "adt", partition, partition + 1);
            kafka.commit("g", "adt", partition, 0);
        }
        rd_kafka_mock_broker_set_down(kafka.cluster(), 2);

        KafkaWorker worker(kafka);
        QVERIFY(worker.pipeline.deploy());
        QTRY_VERIFY_WITH_TIMEOUT(worker.isFailing(), pollTimeoutMs);
        kafka.put("adt", {"1"}, 0);
        QVERIFY(worker.deliveries.waitFor(1));
        QTRY_VERIFY_WITH_TIMEOUT(worker.isFailing(), pollTimeoutMs);

        worker.pipeline.channel().stop();
        QCOMPARE(worker.pipeline.events().filter(u"FAILURE"_s).size(), 1);
    }
};

MILLRACE_TEST(TestKafkaOutages)

} // namespace tst_kafka_outages

#include "tst_kafka_outages.moc"
