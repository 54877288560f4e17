// SPDX-License-Identifier: GPL-3.0-or-later
// tests/e2e/security/bystander.py covers the listeners that use the budget.
#include "engine/net/in_flight_budget.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <future>

namespace tst_in_flight_budget {

using namespace millrace;
using namespace millrace::test;
using namespace std::chrono_literals;

constexpr qint64 MB = 1 << 20;

struct Peer
{
    // Without a `listener`, it has its own.
    explicit Peer(InFlightBudget &budget, const void *listener = nullptr,
                  MemoryReservation::Refusal refusal = MemoryReservation::Refusal::Possible)
        : reservation(&budget, listener ? listener : this, sockets.first, stop, {}, refusal)
    {}
    ~Peer() { stop.raise(); }

    void startAdmitting(qint64 bytes)
    {
        pending = std::async(std::launch::async,
                             [this, bytes] { return reservation.admit(bytes); });
    }

    std::pair<Socket, Socket> sockets = Socket::connectedPair().value();
    StopSignal stop;
    MemoryReservation reservation;
    std::future<Result<void>> pending;
};

class tst_InFlightBudget : public QObject
{
    Q_OBJECT

    static qint64 limit() { return 100 * MB; }

private Q_SLOTS:
    void waitsUntilThereIsRoom()
    {
        InFlightBudget budget(limit, 0ms, 1h);
        Peer first(budget), second(budget), third(budget);
        QVERIFY(first.reservation.admit(25 * MB));
        QVERIFY(second.reservation.admit(MemoryReservation::freeBytes));
        QCOMPARE(budget.usage().usedBytes, 100 * MB);
        second.startAdmitting(MB);
        third.startAdmitting(MB);
        QTRY_COMPARE_WITH_TIMEOUT(budget.usage().waiting, 2, pollTimeoutMs);
        third.stop.raise();
        QCOMPARE(third.pending.get().error().code, ErrorCode::Stopped);
        QVERIFY(first.reservation.check()); // An admitted message is never revoked.
        first.reservation.release();
        QVERIFY(second.pending.get());
        QCOMPARE(budget.usage().usedBytes, 4 * MB);
        QCOMPARE(budget.usage().refused, 0);
    }

    void refusesWhatCanNeverFit()
    {
        InFlightBudget budget(limit);
        QCOMPARE(Peer(budget).reservation.admit(25 * MB + 1).error().code, ErrorCode::Exhausted);
        QCOMPARE(budget.usage().usedBytes, 0);
        QCOMPARE(budget.usage().refused, 1);
    }

    void aNewLimitAppliesToThoseWhoWait()
    {
        std::atomic<qint64> bytes = 100 * MB;
        InFlightBudget budget([&] { return bytes.load(); }, 5s, 1h);
        Peer first(budget), second(budget);
        QVERIFY(first.reservation.admit(25 * MB));
        second.startAdmitting(MB);
        QTRY_COMPARE_WITH_TIMEOUT(budget.usage().waiting, 1, pollTimeoutMs);
        bytes = 104 * MB;
        QVERIFY(second.pending.get());
    }

    void theNewerOfTwoThatBlockEachOtherGivesUp()
    {
        InFlightBudget budget(limit, 1h, 1h);
        Peer older(budget), newer(budget);
        QVERIFY(older.reservation.awaitMore(24 * MB));
        QVERIFY(newer.reservation.awaitMore(24 * MB));
        newer.startAdmitting(24 * MB);
        QTRY_COMPARE_WITH_TIMEOUT(budget.usage().waiting, 1, pollTimeoutMs);
        older.startAdmitting(24 * MB);
        QCOMPARE(newer.pending.get().error().code, ErrorCode::Busy);
        newer.reservation.release();
        QVERIFY(older.pending.get());
    }

    // Regression: a channel that sent to another one's port waited for it forever.
    void anIdleListenerMayExceedTheLimitOnce()
    {
        InFlightBudget budget(limit, 1h, 0ms);
        Peer sending(budget), receiving(budget, this), next(budget, this), third(budget);
        QVERIFY(sending.reservation.admit(25 * MB));
        QVERIFY(receiving.reservation.awaitMore(10 * MB));
        QVERIFY(receiving.reservation.admit(20 * MB));
        next.startAdmitting(MB);
        third.startAdmitting(6 * MB);
        QTRY_COMPARE_WITH_TIMEOUT(budget.usage().waiting, 2, pollTimeoutMs);
        QCOMPARE(budget.usage().usedBytes, 180 * MB);
        receiving.reservation.release();
        QVERIFY(next.pending.get() && third.pending.get());
    }

    void peersThatCannotBeRefusedTakeTurns()
    {
        InFlightBudget budget(limit, 1h, 0ms);
        constexpr auto loses = MemoryReservation::Refusal::LosesMessage;
        Peer older(budget, this, loses), newer(budget, this, loses);
        QVERIFY(older.reservation.awaitMore(24 * MB));
        QVERIFY(newer.reservation.awaitMore(24 * MB));
        QVERIFY(older.reservation.admit(24 * MB));
        newer.startAdmitting(24 * MB);
        QTRY_COMPARE_WITH_TIMEOUT(budget.usage().waiting, 1, pollTimeoutMs);
        older.reservation.release();
        QVERIFY(newer.pending.get());
        QCOMPARE(budget.usage().refused, 0);
    }

    void oneListenerLeavesRoomForOthers()
    {
        InFlightBudget budget(limit);
        Peer first(budget, this), second(budget, this), third(budget, this), other(budget);
        QVERIFY(first.reservation.hold(30 * MB));
        QVERIFY(second.reservation.hold(30 * MB));
        third.startAdmitting(6 * MB);
        QTRY_COMPARE_WITH_TIMEOUT(budget.usage().waiting, 1, pollTimeoutMs);
        QVERIFY(other.reservation.admit(10 * MB));
    }

    void revokesOnlyTheStalledReservationsThatAreInTheWay()
    {
        InFlightBudget budget(limit, 0ms, 1h);
        Peer small(budget), large(budget), busy(budget), waiting(budget);
        QVERIFY(small.reservation.awaitMore(5 * MB));
        QVERIFY(large.reservation.awaitMore(40 * MB));
        QVERIFY(busy.reservation.hold(50 * MB));
        waiting.startAdmitting(20 * MB);
        QTRY_COMPARE_WITH_TIMEOUT(budget.usage().waiting, 1, pollTimeoutMs);
        QVERIFY(large.reservation.check()); // That would not be enough.

        busy.reservation.release();
        QByteArray buffer(1, '\0');
        QByteArrayView received;
        QVERIFY(large.sockets.first.receive(buffer, received, waitTimeout, large.stop)
                == SocketOutcome::Closed);
        QCOMPARE(large.reservation.admit(1).error().code, ErrorCode::Busy);
        QVERIFY(waiting.pending.get());
        QVERIFY(small.reservation.check());
    }

    void tricklingIsNoProgress()
    {
        InFlightBudget budget(limit, 100ms, 1h);
        Peer trickling(budget), waiting(budget);
        qint64 bytes = 90 * MB;
        QVERIFY(trickling.reservation.awaitMore(bytes));
        waiting.startAdmitting(10 * MB);
        QTRY_VERIFY_WITH_TIMEOUT(!trickling.reservation.awaitMore(bytes += 100), pollTimeoutMs);
        trickling.reservation.release();
        QVERIFY(waiting.pending.get());
    }

    void theAutomaticLimitFollowsTheMemory()
    {
        QCOMPARE(InFlightBudget::automaticLimit(1024 * MB), 512 * MB);
        QCOMPARE(InFlightBudget::automaticLimit(3072 * MB), 1024 * MB);
        QCOMPARE(InFlightBudget::automaticLimit(16384 * MB), 4096 * MB);
    }
};

MILLRACE_TEST(tst_InFlightBudget)

} // namespace tst_in_flight_budget

#include "tst_in_flight_budget.moc"
