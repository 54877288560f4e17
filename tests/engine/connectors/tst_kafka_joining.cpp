// SPDX-License-Identifier: GPL-3.0-or-later
// When a Kafka Listener joins its group, and where a new group starts.
#include "tests/engine/connectors/kafka_fixture.h"
#include "tests/support/test_main.h"

namespace tst_kafka_joining {

using namespace millrace;
using namespace millrace::test;

class TestKafkaJoining : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // Whichever listener gets the added partition has no position in any of its own.
    void aGroupIsNewOnlyWithoutAnyPosition()
    {
        MockKafka kafka;
        kafka.createTopic("adt", 2);
        kafka.commit("g", "adt", 0, 0);
        kafka.put("adt", {"added"}, 1);
        KafkaWorker first(kafka, "startAt=NEWEST");
        KafkaWorker second(kafka, "startAt=NEWEST");
        QVERIFY(first.pipeline.deploy() && second.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt", 1), 1, pollTimeoutMs);
        QCOMPARE(first.delivered() + second.delivered(), "added");
    }

    void listenersThatStartAGroupTogetherReadNothingOld()
    {
        MockKafka kafka;
        kafka.createTopic("adt", 2);
        for (const int partition : {0, 1})
            kafka.put("adt", {"old"}, partition);
        KafkaWorker first(kafka, "startAt=NEWEST");
        KafkaWorker second(kafka, "startAt=NEWEST");
        QVERIFY(first.pipeline.deploy() && second.pipeline.deploy());
        for (const int partition : {0, 1}) {
            QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt", partition), 1, pollTimeoutMs);
            kafka.put("adt", {"new"}, partition);
            QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt", partition), 2, pollTimeoutMs);
        }
        QCOMPARE(first.delivered() + ' ' + second.delivered(), "new new");
    }

    void aStoppedDestinationHasNotDelivered()
    {
        MockKafka kafka;
        kafka.createTopic("adt");
        KafkaWorker worker(kafka);
        QVERIFY(worker.pipeline.deploy());
        Channel &channel = worker.pipeline.channel();
        QVERIFY(channel.stopConnector(1));

        kafka.put("adt", {"1", "2"});
        const auto queued = [&] {
            return worker.pipeline.store().statistics(channel.config().id).channel.lifetime.queued;
        };
        QTRY_COMPARE_WITH_TIMEOUT(queued(), 1, pollTimeoutMs);
        QCOMPARE(kafka.committed("g", "adt"), 0);
        QCOMPARE(queued(), 1);
        QVERIFY(channel.startConnector(1));
        QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt"), 2, pollTimeoutMs);
        QCOMPARE(worker.delivered(), "1 2");
    }
};

MILLRACE_TEST(TestKafkaJoining)

} // namespace tst_kafka_joining

#include "tst_kafka_joining.moc"
