// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the broker example on a real engine, through an outage of the broker.
#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/channel_commands/channel_template.h"

#include <QSignalSpy>

namespace tst_broker_example {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_BrokerExample : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void deliversRowsAndStoresThemDuringAnOutage()
    {
        Workspace workspace;
        const EngineServices &services = workspace.engine().services();
        QVERIFY(await(services.broker.setSettings({.port = 0}, Unconditional())));
        ChannelList channels(services.channels, services.configuration);
        ChannelMaker maker(services.channels, services.deployment, services.messages,
                           services.configuration, services.publisher, channels);
        const QSignalSpy finished(&maker, &ChannelMaker::finished);
        const QSignalSpy failed(&maker, &ChannelMaker::failed);
        maker.makeExample(Example::Broker, services.dataDir + u"/out"_s);
        QVERIFY(waitForIdle());
        QVERIFY2(failed.isEmpty(), qPrintable(failed.value(0).value(1).toString()));
        QCOMPARE(finished.size(), 1);

        const auto received = [&channels] {
            channels.reload();
            return channels.find(exampleSubscriberId())->statistics.current.received;
        };
        const auto stored = [&services] {
            return await(services.publisher.status())->front().storedDocuments;
        };
        QTRY_COMPARE_WITH_TIMEOUT(received(), 20, pollTimeoutMs);
        QVERIFY(await(services.broker.goOffline()));
        maker.publishDocuments(21);
        QTRY_VERIFY_WITH_TIMEOUT(stored() >= 20, pollTimeoutMs);
        QCOMPARE(channels.find(exampleChannelId(Example::Broker))->statistics.current.error, 0);
    }
};

MILLRACE_GUI_TEST(tst_BrokerExample)

} // namespace tst_broker_example

#include "tst_broker_example.moc"
