// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the AS4 example on a real engine, through an outage of the receiver.
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messaging/as4/as4_example.h"

#include <QAbstractButton>
#include <QTimer>

namespace tst_as4_example {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_As4Example : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void deliversFilesAndRetriesDuringAnOutage()
    {
        Workspace workspace;
        const EngineServices &services = workspace.engine().services();
        MessageBar bar;
        bar.setRole(MessageBar::Role::Content);
        As4Example example(services, bar);
        const auto sent = [&services] {
            return *await(services.as4.transfers({.direction = as4::Direction::Outbound}));
        };
        const auto acknowledged = [&sent] {
            return std::ranges::count(sent(), as4::TransferState::Acknowledged,
                                      &as4::Transfer::state);
        };
        example.open();
        example.open();
        QVERIFY(waitForIdle());
        QVERIFY2(bar.kind() == MessageBar::Kind::Good, qPrintable(bar.text()));
        QTRY_COMPARE_WITH_TIMEOUT(acknowledged(), 1, pollTimeoutMs);
        const Result<as4::TransferDetail> detail = await(services.as4.transfer(sent().front().id));
        QVERIFY(detail->fragments.size() > 10 && detail->receiptEvent != 0);

        // Opening it again keeps the user's changes, and sends nothing.
        as4::Configuration changed = *await(services.as4.configuration());
        changed.policies.at(0).retry.count = 99;
        QVERIFY(await(services.as4.save(changed.policies, {}, Unconditional())));
        example.switchReceiver(ChannelAction::Stop);
        QVERIFY(waitForIdle());
        example.open();
        QVERIFY(waitForIdle());
        QCOMPARE(*await(services.as4.configuration()), changed);
        QCOMPARE(services.channels.snapshots().size(), 3u);

        example.sendFile();
        QVERIFY(waitForIdle());
        QTRY_VERIFY_WITH_TIMEOUT(!sent().front().error.isEmpty(), pollTimeoutMs);
        example.switchReceiver(ChannelAction::Start);
        QVERIFY(waitForIdle());
        QVERIFY(await(services.as4.retryNow()));
        QTRY_COMPARE_WITH_TIMEOUT(acknowledged(), 2, pollTimeoutMs);
        QCOMPARE(sent().size(), 2u);
        const auto complete = [&example] {
            return std::ranges::count_if(
                QDir(example.folder() + u"/inbox"_s).entryInfoList(QDir::Files),
                [](const QFileInfo &file) { return file.size() >= 4 << 20; });
        };
        QTRY_COMPARE_WITH_TIMEOUT(complete(), 2, pollTimeoutMs);
        QVERIFY(QDir(example.folder() + u"/outbox"_s).isEmpty(QDir::Files));
    }

    void canBeOpenedAgainWhileItsDeploymentFails()
    {
        Workspace workspace;
        const EngineServices &services = workspace.engine().services();
        ChannelScripts scripts;
        scripts.preprocessing = u"var = 1;"_s; // No channel can be deployed with this.
        QVERIFY(await(services.configuration.saveGlobalScripts(scripts, Unconditional())));
        MessageBar bar;
        bar.setRole(MessageBar::Role::Content);
        As4Example example(services, bar);

        // The example is opened in each turn of the event loop, so its steps are under way when
        // an earlier deployment fails.
        int failures = 0;
        QTimer impatientUser;
        connect(&impatientUser, &QTimer::timeout, &example, [&] {
            failures += bar.kind() == MessageBar::Kind::Error ? 1 : 0;
            example.open();
        });
        impatientUser.start(0);
        QTRY_VERIFY_WITH_TIMEOUT(failures >= 5, pollTimeoutMs);
        impatientUser.stop();
        QVERIFY(waitForIdle());
        QVERIFY2(bar.kind() == MessageBar::Kind::Error, qPrintable(bar.text()));
    }
};

MILLRACE_GUI_TEST(tst_As4Example)

} // namespace tst_as4_example

#include "tst_as4_example.moc"
