// SPDX-License-Identifier: GPL-3.0-or-later
// What becomes of a record that waits in a queue, and of the other partitions meanwhile.
#include "tests/engine/connectors/kafka_fixture.h"
#include "tests/support/test_main.h"

namespace tst_kafka_lanes {

using namespace millrace;
using namespace millrace::test;

// The mock cluster takes about as long as a session to form a group again.
const QByteArray shortSession = "+session.timeout.ms=3000;+heartbeat.interval.ms=200;";

class TestKafkaLanes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // With this many partitions, the records behind the stuck one exceed a lane's share of memory.
    void onlyThePartitionOfAStuckRecordWaits()
    {
        MockKafka kafka;
        kafka.createTopic("adt", 128);
        QByteArrayList behind;
        for (int number = 0; number < 120; ++number)
            behind << QByteArray::number(number).leftJustified(10'000, '.');
        kafka.put("adt", {"stuck"}, 0);
        for (qsizetype at = 0; at < behind.size(); at += 20)
            kafka.put("adt", behind.mid(at, 20), 0);
        KafkaWorker worker(kafka);
        worker.useLanes();
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.refusals.waitForAtLeast(3));

        kafka.put("adt", {"a", "b"}, 1);
        QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt", 1), 2, pollTimeoutMs);
        QCOMPARE(kafka.committed("g", "adt", 0), 0);
        worker.refusesStuck = false;
        QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt", 0), 121, pollTimeoutMs);
        QVERIFY(worker.delivered() == "a b stuck " + behind.join(' '));
    }

    void aRestartRepeatsNothingAtTheOtherDestinations()
    {
        MockKafka kafka;
        kafka.createTopic("adt");
        kafka.put("adt", {"stuck", "next"});
        Waitable<int> archived;
        KafkaWorker worker(kafka, shortSession);
        worker.pipeline.addDestination(u"Archive"_s, [&](const OutgoingMessage &, std::stop_token) {
            ++archived;
            return PipelineHarness::sent();
        });
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.refusals.waitForAtLeast(1) && archived.waitFor(1));
        worker.pipeline.channel().halt();

        worker.refusesStuck = false;
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt"), 2, pollTimeoutMs);
        QCOMPARE(worker.delivered(), "stuck next");
        QVERIFY(archived.waitFor(2));
    }

    void aRecordThatIsDeletedWhileStoppedIsNotReadAgain()
    {
        MockKafka kafka;
        kafka.createTopic("adt");
        kafka.put("adt", {"stuck", "next"});
        KafkaWorker worker(kafka, shortSession);
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.refusals.waitForAtLeast(1));
        worker.pipeline.channel().stop();

        QVERIFY(worker.pipeline.store().removeMessages({worker.pipeline.config.id, {1}}));
        worker.pipeline.channel().invalidateQueues();
        worker.refusesStuck = false;
        QVERIFY(worker.pipeline.channel().start());
        QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt"), 2, pollTimeoutMs);
        QCOMPARE(worker.delivered(), "next");
    }

    // This listener has committed them itself, so no other has them.
    void aBacklogFromBeforeWaitForDeliveryIsNotWithdrawn()
    {
        MockKafka kafka;
        kafka.createTopic("adt");
        kafka.put("adt", {"1", "2"});
        KafkaWorker worker(kafka, shortSession + "waitForDelivery=false");
        worker.isAway = true;
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt"), 2, pollTimeoutMs);
        worker.pipeline.channel().stop();

        worker.isAway = false;
        worker.pipeline.config.source.properties.set("waitForDelivery", "true");
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.deliveries.waitFor(2));
        QCOMPARE(worker.delivered(), "1 2");
    }

    // Meanwhile this listener commits the record itself, without that destination.
    void aMessageForADisabledDestinationIsNotWithdrawn()
    {
        MockKafka kafka;
        kafka.createTopic("adt");
        kafka.put("adt", {"stuck"});
        KafkaWorker worker(kafka, shortSession);
        worker.pipeline.addDestination(u"Archive"_s, [](const OutgoingMessage &, std::stop_token) {
            return PipelineHarness::sent();
        });
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.refusals.waitForAtLeast(1));
        worker.pipeline.channel().halt();
        worker.pipeline.config.destinations[0].enabled = false;
        QVERIFY(worker.pipeline.deploy());
        QTRY_COMPARE_WITH_TIMEOUT(kafka.committed("g", "adt"), 1, pollTimeoutMs);
        worker.pipeline.channel().stop();

        worker.refusesStuck = false;
        worker.pipeline.config.destinations[0].enabled = true;
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.deliveries.waitFor(1));
    }

    void aRecordOfAnotherGroupIsNotWithdrawn()
    {
        MockKafka kafka;
        kafka.createTopic("adt");
        kafka.put("adt", {"stuck"});
        kafka.commit("other", "adt", 0, 1);
        KafkaWorker worker(kafka);
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.refusals.waitForAtLeast(1));
        worker.pipeline.channel().halt();

        worker.refusesStuck = false;
        worker.pipeline.config.source.properties.set("groupId", "other");
        QVERIFY(worker.pipeline.deploy());
        QVERIFY(worker.deliveries.waitFor(1));
    }
};

MILLRACE_TEST(TestKafkaLanes)

} // namespace tst_kafka_lanes

#include "tst_kafka_lanes.moc"
