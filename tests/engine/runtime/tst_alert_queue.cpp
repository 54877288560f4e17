// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/runtime/monitoring/alert_queue.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <future>

namespace tst_alert_queue {

using namespace millrace;

class tst_AlertQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aFloodIsCountedAndHidesNoOtherChannel()
    {
        std::promise<void> release;
        const std::future<void> released = release.get_future();
        QStringList sent;
        const auto send = [&](const FiredAlert &each) {
            released.wait();
            sent += each.error.channelId + each.condition + QString::number(each.errorCount);
        };
        AlertQueue queue(send, 2);
        FiredAlert fired{std::make_shared<Alert>(), {}};
        for (const QChar channel : u"aaaabab"_s) {
            fired.error.channelId = channel;
            queue.add(fired);
        }
        for (const char *condition : {"FAILING", "FAILING_ENDED", ""}) {
            fired.condition = QLatin1String(condition);
            queue.add(fired);
        }
        release.set_value();
        queue.flush();
        QCOMPARE(sent.join(u' '), u"a1 a4 b3 bFAILING1 bFAILING_ENDED1"_s);
    }
};

MILLRACE_TEST(tst_AlertQueue)

} // namespace tst_alert_queue

#include "tst_alert_queue.moc"
