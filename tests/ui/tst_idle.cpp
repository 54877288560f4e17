// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/when_ready.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"

#include <QPromise>
#include <QTest>

namespace tst_idle {

using namespace millrace;
using namespace millrace::test;

class TestIdle : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void waitsForACallStartedByADebounceTimer()
    {
        QObject context;
        QPromise<int> promise;
        promise.start();
        int result = 0;
        QTimer debounce(&context);
        debounce.setSingleShot(true);
        debounce.callOnTimeout([&] {
            whenReady(&context, promise.future(), [&](int value) { result = value; });
            QTimer::singleShot(50, &context, [&] {
                promise.addResult(7);
                promise.finish();
            });
        });
        debounce.start(1000);
        QVERIFY(waitForIdle());
        QCOMPARE(result, 7);
    }

    void ignoresCallsOfADeletedContext()
    {
        QPromise<int> promise;
        promise.start();
        auto *context = new QObject;
        whenReady(context, promise.future(), [](int) {});
        QTimer::singleShot(10, context, &QObject::deleteLater);
        QVERIFY(waitForIdle());
    }

    void leavesLongTimersRunning()
    {
        QTimer timer(this);
        timer.setSingleShot(true);
        timer.start(std::chrono::hours(1));
        QVERIFY(waitForIdle());
        QVERIFY(timer.isActive());
    }
};

MILLRACE_TEST(TestIdle)

} // namespace tst_idle

#include "tst_idle.moc"
