// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/file_readiness.h"
#include "tests/support/test_main.h"

namespace tst_file_readiness {

using namespace millrace;
using namespace std::chrono_literals;
using Duration = FileReadiness::Duration;

namespace {

constexpr Duration noon = 480'000h;

FileReadiness::Moment after(Duration time)
{
    return {time, (noon + time).count()};
}

// Returns the file "/a", whose time is `ahead` of noon.
FoundFile fileOf(qint64 size, Duration ahead = {}, const QByteArray &identity = {})
{
    return {"/", "a", {size, std::chrono::nanoseconds(noon + ahead).count(), identity}};
}

} // namespace

class tst_FileReadiness : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anUnchangedFileBecomesReady_data()
    {
        QTest::addColumn<qint64>("age");
        QTest::addColumn<qint64>("ahead");
        QTest::addColumn<qint64>("ready");
        const auto row = [](const char *name, Duration age, Duration ahead, Duration ready) {
            QTest::newRow(name) << qint64(age.count()) << qint64(ahead.count())
                                << qint64(ready.count());
        };
        row("unchecked", 0s, 5h, 0s);
        row("right clock", 1s, 0s, 1s);
        row("clock ahead", 1s, 5h, 1s);
        row("clock behind", 1s, -5h, 1s);
        row("long age", 10min, -3min, 7min);
        row("long age, clock ahead", 10min, 5h, 1min);
        row("long age, clock slightly ahead", 10min, 5s, 10min);
        row("long age, old file", 10min, -5h, 1min);
    }

    void anUnchangedFileBecomesReady()
    {
        QFETCH(const qint64, age);
        QFETCH(const qint64, ahead);
        QFETCH(const qint64, ready);
        FileReadiness readiness{Duration(age)};
        Duration time = 0s;
        for (; time < 1h; time += 500ms) {
            readiness.noteListing({fileOf(1, Duration(ahead))}, after(time));
            if (readiness.timeLeft("/a", after(time)) == 0s)
                break;
        }
        QCOMPARE(time.count(), ready);
    }

    void eachChangeStartsTheWaitAgain()
    {
        for (const FoundFile &changed :
             {fileOf(2, 1ms, "x"), fileOf(1, 2ms, "x"), fileOf(1, 1ms, "y")}) {
            FileReadiness listed(10s);
            listed.noteListing({fileOf(1, 1ms, "x")}, after(0s));
            FileReadiness examined = listed;
            listed.noteListing({changed}, after(9s));
            examined.noteState("/a", changed.state, after(9s));
            QCOMPARE(listed.timeLeft("/a", after(10s)).count(), 9000);
            QCOMPARE(examined.timeLeft("/a", after(10s)).count(), 9000);
        }
    }

    void aNameThatComesAgainIsANewFile()
    {
        FileReadiness readiness(10s);
        readiness.noteListing({fileOf(1)}, after(0s));
        readiness.forget("/a");
        readiness.noteListing({fileOf(1)}, after(20s));
        QCOMPARE(readiness.timeLeft("/a", after(20s)).count(), 10'000);
        readiness.noteListing({}, after(30s));
        readiness.noteListing({fileOf(1)}, after(40s));
        QCOMPARE(readiness.timeLeft("/a", after(40s)).count(), 10'000);
    }

    void aCoarseListingCostsNoTime()
    {
        FileReadiness readiness(10s);
        readiness.noteListing({fileOf(1)}, after(0s));
        readiness.noteState("/a", fileOf(1, 300ms, "etag").state, after(10s));
        QCOMPARE(readiness.timeLeft("/a", after(10s)).count(), 0);
    }

    void aListingInAnotherZoneCostsOneWait()
    {
        FileReadiness readiness(10s);
        for (const Duration time : {10s, 20s}) {
            readiness.noteListing({fileOf(1, -5h)}, after(time - 10s));
            readiness.noteState("/a", fileOf(1).state, after(time));
        }
        QCOMPARE(readiness.timeLeft("/a", after(20s)).count(), 0);
    }

    void aPollDoesNotWaitForALongAge()
    {
        FileReadiness readiness(24h);
        for (const auto &[ahead, pause] : {std::pair(-1h, 0min), std::pair(-25h, 1min)}) {
            const std::vector<FoundFile> files{fileOf(1, ahead)};
            readiness.noteListing(files, after(0s));
            QVERIFY(readiness.timeToNextLook(files, after(0s)) == pause);
        }
    }
};

MILLRACE_TEST(tst_FileReadiness)

} // namespace tst_file_readiness

#include "tst_file_readiness.moc"
