// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the broker's core with power loss and a full disk.
#include "tests/engine/broker/broker_fixture.h"
#include "tests/support/power_loss_vfs.h"
#include "tests/support/test_main.h"

#include <QRandomGenerator>

namespace tst_broker_faults {

using namespace millrace;
using namespace millrace::broker;

const QString q = u"q"_s;
const DestinationName queue{DestinationKind::Queue, q};

SqlStoreOptions databaseIn(const QTemporaryDir &folder, const QTemporaryDir &keyFolder)
{
    return {folder.filePath(u"millrace.db"_s), DatabaseAccess::ReadWrite, {keyFolder.path()}};
}

class TestBrokerFaults : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void survivesPowerLossAfterEachStep_data()
    {
        QTest::addColumn<int>("step");
        QTest::addColumn<QByteArray>("delivered");
        for (int step = 1; step <= 10; ++step)
            QTest::addRow("step %d", step) << step
                                           << QByteArray(step <= 2 || step >= 9 ? ""
                                                             : step <= 4        ? "a"
                                                                                : "a*");
    }
    void survivesPowerLossAfterEachStep()
    {
        QFETCH(int, step);
        QFETCH(QByteArray, delivered);
        const QTemporaryDir folder;
        const QTemporaryDir after;
        const PowerLossVfs disk;
        BrokerFixture b(databaseIn(folder, folder));
        b.afterStep = [&](Step reached) {
            if (int(reached) == step)
                QVERIFY(disk.saveAfterPowerLoss(folder.path(), after.path(),
                                                PowerLossVfs::Lost::EverythingUnsynced));
        };
        auto &consumer = b.consumer(q);
        b.sendAll(b.producer(q), "a");
        QVERIFY_OK(b.answer(consumer, 0));
        QVERIFY(QFile::exists(after.filePath(u"millrace.db"_s)));
        QCOMPARE(BrokerFixture(databaseIn(after, folder)).consumer(q).texts(), delivered);
    }

    void refusesSendsAndRepeatsAcknowledgementsOnAFullDisk()
    {
        const QTemporaryDir folder;
        PowerLossVfs disk;
        BrokerFixture b(databaseIn(folder, folder));
        QVERIFY_OK(
            b.configure(queue, {.maxNumMsgs = 3, .limitBehavior = LimitBehavior::RemoveOldest}));
        auto &producer = b.producer(q);
        b.sendAll(producer, "a b c");

        disk.setFault(PowerLossVfs::Fault::DiskFull);
        QCOMPARE(b.send(producer, textMessage("refused")).error().code, ErrorCode::Io);
        QVERIFY(!b.admin().status().problem.isEmpty());
        auto &consumer = b.consumer(q);
        QCOMPARE(consumer.texts(), "a b c");
        bool isConfirmed = false;
        b->settle(consumer.id, consumer.tags.at(0), {}, {},
                  [&](const Result<void> &result) { isConfirmed = result.ok(); });
        b.advance(1000);
        QVERIFY(!isConfirmed);

        disk.setFault(PowerLossVfs::Fault::None);
        b.advance(1000);
        QVERIFY(isConfirmed);
        b.sendAll(producer, "d");
        b.restart();
        QCOMPARE(b.consumer(q).texts(), "b* c* d*");
        QCOMPARE(b.deadTexts(), "");
    }

    void keepsTheFlagAfterAFailedTransaction()
    {
        const QTemporaryDir folder;
        PowerLossVfs disk;
        BrokerFixture b(databaseIn(folder, folder));
        b.sendAll(b.producer(q), "a");
        auto &consumer = b.consumer(q, {}, 1);
        const TransactionId id = *b->begin(consumer.connection);
        QVERIFY_OK(b.answer(consumer, 0, {}, id));
        disk.setFault(PowerLossVfs::Fault::DiskFull);
        QVERIFY(!b.await([&](auto done) { b->commit(consumer.connection, id, done); }));
        disk.setFault(PowerLossVfs::Fault::None);
        b.advance(1000);
        b.leave(consumer);
        b.restart();
        QCOMPARE(b.consumer(q).texts(), "a*");
    }

    // Whatever was confirmed is either acknowledged or dead in the end, and nothing else is.
    void accountsForEveryMessage()
    {
        const QTemporaryDir folder;
        PowerLossVfs disk;
        BrokerFixture b(databaseIn(folder, folder));
        QVERIFY_OK(b.configure(
            queue, {.maxNumMsgs = 8, .limitBehavior = LimitBehavior::RemoveLowPriority}));
        QRandomGenerator random(qEnvironmentVariableIntValue("MILLRACE_SEED"));
        auto &producer = b.producer(q);
        auto *consumer = &b.consumer(q, {}, 0);
        size_t answered = 0;
        QByteArrayList confirmed;
        QByteArrayList finished;
        for (int turn = 0; turn < 1500; ++turn) {
            const int action = random.bounded(20);
            if (action < 7) {
                const QByteArray text = QByteArray::number(turn);
                b->send(producer.id, *amqp::encodeMessage(textMessage(text, random.bounded(3))), {},
                        [&confirmed, text](const Result<void> &result) {
                            if (result)
                                confirmed << text;
                        });
            } else if (action < 13 && answered < consumer->tags.size()) {
                const Outcome outcome{Outcome::Kind(random.bounded(4)), true};
                if (outcome.kind == Outcome::Kind::Accepted)
                    finished << consumer->messages[answered].body;
                b->settle(consumer->id, consumer->tags[answered++], outcome, {},
                          [](const Result<void> &) {});
            } else if (action < 16) {
                b->setCredit(consumer->id, random.bounded(4));
                b->flush();
            } else if (action == 16) {
                b->disconnect(consumer->connection, Broker::Departure::Lost);
                consumer = &b.consumer(q, {}, 2);
                answered = 0;
            } else {
                b.advance(400);
                disk.setFault(random.bounded(4) == 0 ? PowerLossVfs::Fault::DiskFull
                                                     : PowerLossVfs::Fault::None);
            }
        }
        b.settle();
        disk.setFault(PowerLossVfs::Fault::None);
        b.advance(1000);
        const qint64 waiting = b.status(queue).messages;
        b.restart();
        QCOMPARE(b.status(queue).messages, waiting);
        for (const QString &name : {q, QString(deadMessageQueue)}) {
            for (const AmqpMessage &message : b.consumer(name, {}, 1000).messages)
                finished << message.body;
        }
        std::ranges::sort(confirmed);
        std::ranges::sort(finished);
        QVERIFY(confirmed.size() > 100);
        QCOMPARE(finished, confirmed);
    }
};

MILLRACE_TEST(TestBrokerFaults)

} // namespace tst_broker_faults

#include "tst_broker_faults.moc"
