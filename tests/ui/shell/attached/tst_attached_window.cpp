// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/remote_engine.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/engine/services/rpc/served_engine.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"

#include <QInputDialog>
#include <QSignalSpy>
#include <QTimer>

namespace tst_attached_window {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

// A window on the channel "a" of an engine that it reaches through a socket.
struct Fixture
{
    Fixture()
    {
        millrace::ui::test::Workspace::useSettings(workspace.path(u"settings"_s));
        workspace.save(sampleChannel("a", "A"));
        remote.emplace([path = socket] { return rpc::Transport::toSocket(path); });
        require(remote->attached());
        remote->flushNotifications();
        openWindow();
    }

    void openWindow()
    {
        window.emplace(remote->services(), AttachedEngine{u"lab"_s}, workspace.path(u"local"_s));
        window->show();
    }

    std::shared_ptr<ChannelDocument> edit(const QByteArray &description)
    {
        window->navigateTo({PageId::Channel, u"a"_s});
        auto document = window->documents().open(u"a"_s);
        require(document->edit(u"Edit"_s,
                               [&](PropertyTree &tree) { tree.set("description", description); }));
        return document;
    }

    bool click(const QString &text)
    {
        for (LinkButton *link : window->findChildren<LinkButton *>()) {
            if (link->text() == text && !link->parentWidget()->isHidden()) {
                link->click();
                return true;
            }
        }
        return false;
    }

    bool shows(const QString &text) const
    {
        return std::ranges::any_of(
            window->findChildren<MessageBar *>(),
            [&](const MessageBar *bar) { return bar->isVisible() && bar->text().contains(text); });
    }

    TestWorkspace workspace;
    QString socket = workspace.path(u"socket"_s);
    ServedEngine server{workspace->services(), socket};
    std::optional<rpc::RemoteEngine> remote;
    std::optional<MainWindow> window;
};

class TestAttachedWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void namesTheEngineAndLeavesItRunning()
    {
        Fixture f;
        require(f.remote->services().deployment.apply(ChannelAction::Deploy, u"a"_s));
        QVERIFY(f.window->windowTitle().contains(u"Attached to lab"));
        QVERIFY(f.window->close());
        f.window.reset();
        f.remote.reset();
        QCOMPARE(f.workspace->channels().snapshots().at(0).state, ChannelState::Started);
    }

    void asksForAPathOnTheEnginesMachine()
    {
        Fixture f;
        QString title;
        QTimer::singleShot(0, &*f.window, [&] {
            auto *dialog = f.window->findChild<QInputDialog *>();
            title = dialog->windowTitle();
            dialog->setTextValue(dialog->textValue() + u"/new "_s);
            dialog->accept();
        });
        QCOMPARE(askForEngineFolder(&*f.window, {u"Back up"_s, u"/srv"_s}), u"/srv/new"_s);
        QCOMPARE(title, u"Back up"_s);
    }

    void keepsEditsOnThisMachineWhileDisconnected()
    {
        Fixture f;
        f.edit("Mine");
        f.window->setConnectionProblem(u"No route to host"_s);
        QVERIFY(f.shows(u"No route to host"_s));
        QCOMPARE(contentsBelow(f.workspace.path(u"local"_s)).size(), 1);
        QVERIFY(!QFileInfo::exists(f.workspace.path(u"data/recovery"_s)));

        QVERIFY(!f.window->close());
        QVERIFY(f.click(u"Keep the edits and quit"_s));
        QTRY_VERIFY_WITH_TIMEOUT(!f.window->isVisible(), pollTimeoutMs);
        f.openWindow();
        QVERIFY(f.shows(u"Unsaved edits were recovered"_s));
        QTRY_COMPARE_WITH_TIMEOUT(f.window->documents().open(u"a"_s)->channel().description,
                                  u"Mine"_s, pollTimeoutMs);
    }

    void recoveredEditsShowAConflict_data()
    {
        QTest::addColumn<bool>("isSavedByOthers");
        QTest::newRow("unchanged") << false;
        QTest::newRow("saved by others") << true;
    }
    void recoveredEditsShowAConflict()
    {
        QFETCH(bool, isSavedByOthers);
        Fixture f;
        f.edit("Saved")->save();
        QVERIFY(waitForIdle());
        f.edit("Unsaved");
        f.window->writeRecoveryCopies();
        f.window.reset();
        if (isSavedByOthers)
            f.workspace.change(u"a"_s, "description", "Theirs");
        f.remote->flushNotifications();
        f.openWindow();
        QVERIFY(waitForIdle());
        QCOMPARE(f.window->documents().open(u"a"_s)->channel().description, u"Unsaved"_s);
        QCOMPARE(f.shows(u"changed elsewhere"_s), isSavedByOthers);
    }

    void aSaveThatRacesWithAnotherIsRefused()
    {
        Fixture f;
        const auto document = f.edit("Mine");
        const QSignalSpy failed(document.get(), &ChannelDocument::saveFailed);
        QSignalSpy changed(document.get(), &ChannelDocument::conflictChanged);
        f.workspace.change(u"a"_s, "description", "Theirs");
        document->save();
        QVERIFY(!changed.isEmpty() || changed.wait(pollTimeoutMs));
        QCOMPARE(failed.size(), 1);
        QCOMPARE(f.workspace.channel(u"a"_s).description, u"Theirs"_s);
        QCOMPARE(document->channel().description, u"Mine"_s);
    }
};

MILLRACE_GUI_TEST(TestAttachedWindow)

} // namespace tst_attached_window

#include "tst_attached_window.moc"
