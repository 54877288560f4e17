// SPDX-License-Identifier: GPL-3.0-or-later
// An operator uses the commands of the Channels page on every kind of row.
#include "engine/base/literals.h"
#include "engine/model/errors/warning_levels.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/core/diagnostic_menu.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/monitor/dashboard/dashboard_page.h"
#include "ui/shell/page_area.h"

#include <QAbstractButton>
#include <QMenu>
#include <QMessageBox>
#include <QTimer>
#include <QTreeWidget>

namespace tst_commands_follow_the_selection {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// What the engine reports, by the path of each row, such as "Lab" and "Lab/To none".
using RowStates = QMap<QString, QString>;

class tst_CommandsFollowTheSelection : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        for (const char *name : {"Hub", "Lab", "Ward"})
            add(RelayChannel{.name = name, .targets = {"none", "Ward"}, .queues = true}
                    .config()
                    .document);
        ChannelGroup site;
        site.id = site.name = u"Site"_s;
        site.channels = {u"Lab"_s};
        ChannelGroup empty;
        empty.id = empty.name = u"Empty"_s;
        QVERIFY(await(engine().configuration().saveChannelGroups({site, empty}, Unconditional())));
        arrange();
        m_user = std::make_unique<SimulatedUser>(engine());
    }

    void cleanup()
    {
        m_user.reset();
        m_workspace.reset();
    }

    void nothingElseChanges_data()
    {
        QTest::addColumn<QStringList>("rows"); // Clicked after Hub, all but the first with Ctrl.
        QTest::addColumn<QStringList>("selected");
        const auto row = [](const char *name, const QString &rows, const QString &selected) {
            QTest::newRow(name) << rows.split(u',') << selected.split(u',');
        };
        row("destination", u"Lab/To none"_s, u"Lab/To none"_s);
        row("stopped destination", u"Lab/To Ward"_s, u"Lab/To Ward"_s);
        row("destination of a paused channel", u"Ward/To none"_s, u"Ward/To none"_s);
        row("source", u"Lab/Source"_s, u"Lab/Source"_s);
        row("stopped source", u"Ward/Source"_s, u"Ward/Source"_s);
        row("channel", u"Ward"_s, u"Ward"_s);
        row("group", u"Site"_s, u"Lab"_s);
        row("empty group", u"Empty"_s, u"-"_s);
        row("nothing", u"Hub,Hub"_s, u"-"_s);
        row("mixed", u"Ward,Lab/To none"_s, u"Ward,Lab/To none"_s);
        row("needs attention", u"!"_s, u"Lab/To Ward"_s);
    }

    void nothingElseChanges()
    {
        QFETCH(QStringList, rows);
        QFETCH(QStringList, selected);
        QTimer canceler; // Some dialogs run an event loop of their own.
        canceler.callOnTimeout(closeDialogs);
        canceler.start(20);

        QStringList harm;
        int invoked = 0;
        bool hasActed = true; // Otherwise the rows are still selected.
        for (QAction *command : commands()) {
            for (const bool byShortcut : {false, true}) {
                if (byShortcut && command->shortcut().isEmpty())
                    continue;
                QVERIFY(!hasActed || select(rows));
                hasActed = command->isEnabled();
                const RowStates before = states();
                if (byShortcut)
                    QTest::keySequence(m_user->window(), command->shortcut());
                else
                    command->trigger(); // As the menus and the locator do.
                QVERIFY(waitForIdle());
                ++invoked;

                const RowStates after = states();
                for (const QString &path : before.keys()) {
                    const bool isSelected = selected.contains(path)
                        || selected.contains(path.section(u'/', 0, 0));
                    if (!isSelected && before[path] != after[path]) {
                        harm << u"%1 changed %2"_s.arg(command->objectName(), path);
                        break;
                    }
                }
                if (after != before) {
                    arrange();
                    hasActed = true;
                }
            }
        }
        qInfo("%d invocations, %d harmful", invoked, int(harm.size()));
        QVERIFY(invoked > 30);
        QVERIFY2(harm.isEmpty(), qPrintable(harm.join(u"; "_s)));
    }

    void aDestinationIsStoppedStartedAndSearched()
    {
        QVERIFY(select({u"Lab/To none"_s}));
        QStringList available;
        for (const QAction *command : commands()) {
            if (command->isEnabled() && !command->objectName().endsWith(u"All"))
                available << command->objectName().section(u'.', 1);
        }
        available.sort();
        QCOMPARE(available.join(u' '), u"edit messages stop"_s);

        m_user->press(Qt::Key_F9, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(waitForIdle());
        QCOMPARE(states()[u"Lab/To none"_s], u"STOPPED"_s);
        m_user->keepScreen("selection-stopped");
        m_user->press(Qt::Key_F9, Qt::ControlModifier);
        QVERIFY(waitForIdle());
        QCOMPARE(states()[u"Lab/To none"_s], u"STARTED"_s);

        m_user->press(Qt::Key_M, Qt::ControlModifier);
        QVERIFY(waitForIdle());
        const NavigationTarget shown = m_user->page()->location();
        QCOMPARE(shown.subject, u"Lab"_s);
        QCOMPARE(std::get<MessagesPlace>(shown.place).filter.value_or(QString()).trimmed(),
                 u"connector:\"To none\""_s);
        QVERIFY(!m_user->find("saveAndDeploy"));
    }

    void dependenciesAreOffered()
    {
        PropertyTree hub = need(engine().channels().channelConfig(u"Hub"_s)).document;
        hub.set("exportData/dependencyIds/string", "Lab");
        QVERIFY(await(
            engine().channels().saveChannel(need(authoring::readChannel(hub)), Unconditional())));
        const auto answer = [this](const QString &row, const char *command, const char *button) {
            if (!select({row}))
                return u"not selected"_s;
            m_user->window()->registry()->run(u"channel."_s + QLatin1String(command));
            auto *choice = m_user->see<QAbstractButton>(button);
            if (!choice)
                return u"no question"_s;
            keepScreen(*choice->window(), u"dependencies-"_s + QLatin1String(command));
            choice->click();
            if (!waitForIdle())
                return u"busy"_s;
            return u"%1 %2"_s.arg(states()[u"Hub/Source"_s], states()[u"Lab/Source"_s]);
        };
        QCOMPARE(answer(u"Lab"_s, "stop", "cancelRelated"), u"STARTED STARTED"_s);
        QCOMPARE(answer(u"Lab/Source"_s, "stop", "includeRelated"), u"PAUSED PAUSED"_s);
        QCOMPARE(answer(u"Lab"_s, "stop", "includeRelated"), u"STOPPED STOPPED"_s);
        QCOMPARE(answer(u"Hub"_s, "start", "includeRelated"), u"STARTED STARTED"_s);
        QCOMPARE(answer(u"Lab"_s, "pause", "skipRelated"), u"STARTED PAUSED"_s);
        QCOMPARE(answer(u"Hub"_s, "deploy", "includeRelated"), u"STARTED STARTED"_s);
        QCOMPARE(answer(u"Lab"_s, "undeploy", "includeRelated"), u"UNDEPLOYED UNDEPLOYED"_s);
        QCOMPARE(answer(u"Hub"_s, "deploy", "includeRelated"), u"STARTED STARTED"_s);
    }

    void theLevelFailIsAnEdit()
    {
        const auto choose = [this](const ChannelId &channel, const QString &level) {
            QMenu menu(m_user->window());
            addDiagnosticActions(&menu, diagnosticNamed("invalid-template-text"), channel,
                                 engine().configuration(), m_user->window()->documents(),
                                 std::bind_front(&MainWindow::navigateTo, m_user->window()));
            menu.findChild<QAction *>(u"level."_s + level)->trigger();
            return waitForIdle();
        };
        const auto setting = [this] {
            return engine().configuration().workspaceSettings().warningLevels;
        };
        const auto saved = [this] {
            return savedLevels(need(engine().channels().channelConfig(u"Hub"_s)).document);
        };
        QVERIFY(choose(u"Hub"_s, u"fail"_s));
        QVERIFY(m_user->see("warningLevels"));
        m_user->keepScreen("level-fail");
        QCOMPARE(setting() + saved(), QString());
        QVERIFY(m_user->click("editorSave") && waitForIdle());
        QCOMPARE(saved(), u"invalid-template-text=fail"_s);

        QVERIFY(choose({}, u"fail"_s));
        QCOMPARE(setting(), QString());
        QVERIFY(m_user->click("confirmFailLevel") && waitForIdle());
        QCOMPARE(setting(), u"invalid-template-text=fail"_s);
    }

    void aRestoredWorkspaceIsReleased()
    {
        QVERIFY(waitForIdle() && !m_user->find("holdBanner"));
        const QTemporaryDir folder;
        QVERIFY(
            await(engine().storage().backUp(folder.filePath(u"backup"_s), BackupKey::Included)));
        const QString dataDir = engine().dataDir();
        m_user.reset();
        m_workspace->close();
        QVERIFY(QDir(dataDir).removeRecursively());
        QVERIFY(Engine::restore(folder.filePath(u"backup"_s), {.dataDir = dataDir}));
        m_workspace->reopen();
        m_user = std::make_unique<SimulatedUser>(engine());
        QVERIFY(engine().deployment().deployAtStartup({}).result().empty());

        QTRY_VERIFY_WITH_TIMEOUT(m_user->find("holdBanner"), pollTimeoutMs);
        QVERIFY(m_user->clickLink(u"Release…"_s) && waitForIdle());
        m_user->keepScreen("restored");
        QCOMPARE(states()[u"Hub/Source"_s], u"UNDEPLOYED"_s);
        QVERIFY(m_user->clickLink(u"Release and start"_s) && waitForIdle());
        QCOMPARE(states()[u"Hub/Source"_s], u"STARTED"_s);
        QCOMPARE(states()[u"Lab/To Ward"_s], u"STOPPED"_s);
        QVERIFY(!m_user->find("holdBanner"));
    }

private:
    Engine &engine() const { return m_workspace->engine(); }
    void add(const PropertyTree &channel)
    {
        need(await(engine().channels().importXml(writeProperties(channel))));
    }

    // All channels run, except for one destination of Lab and the source of Ward.
    void arrange()
    {
        DeploymentService &deployment = engine().deployment();
        for (const ChannelSnapshot &channel : engine().channels().snapshots()) {
            if (channel.id != channel.name) { // A clone.
                need(await(engine().channels().removeChannel(channel.id)));
                continue;
            }
            if (!channel.enabled)
                need(await(engine().channels().setChannelEnabled(channel.id, true)));
            need(await(deployment.apply(ChannelAction::Start, channel.id)));
            need(await(deployment.startConnector(channel.id, 1)));
        }
        need(await(deployment.stopConnector(u"Lab"_s, 2)));
        need(await(deployment.apply(ChannelAction::Pause, u"Ward"_s)));
    }

    RowStates states() const
    {
        RowStates all;
        for (const ChannelSnapshot &channel : engine().channels().snapshots()) {
            // Paused only says that the source is stopped.
            const ChannelState state = channel.state == ChannelState::Paused ? ChannelState::Started
                                                                             : channel.state;
            all[channel.name] = u"%1 %2 %3 %4 %5"_s.arg(channelStateName(state))
                                    .arg(channel.enabled)
                                    .arg(channel.revision)
                                    .arg(channel.deployedDate)
                                    .arg(std::ranges::count_if(engine().channels().snapshots(),
                                                               [&](const ChannelSnapshot &each) {
                                                                   return each.name.startsWith(
                                                                       channel.name);
                                                               }));
            for (const ConnectorSnapshot &connector : channel.connectors)
                all[channel.name + u'/' + connector.name] = channelStateName(connector.state);
        }
        return all;
    }

    QList<QAction *> commands() const
    {
        QList<QAction *> all = m_user->window()->registry()->all();
        all.removeIf(
            [](const QAction *each) { return !each->objectName().startsWith(u"channel."); });
        return all;
    }

    static void closeDialogs()
    {
        for (QWidget *window : QApplication::topLevelWidgets()) {
            if (window->isVisible() && !qobject_cast<MainWindow *>(window))
                window->close();
        }
    }

    // Goes back to the Channels page, and clicks Hub and then `rows`. "!" is in Needs attention.
    bool select(const QStringList &rows)
    {
        MainWindow *window = m_user->window();
        closeDialogs();
        for (MessageBar *bar : window->findChildren<MessageBar *>())
            bar->cancel();
        window->navigateTo({PageId::Dashboard});
        window->activateWindow();
        auto *page = qobject_cast<DashboardPage *>(m_user->page());
        if (!QTest::qWaitForWindowActive(window) || !waitForIdle() || !page)
            return false;

        QTreeView *view = page->view();
        view->expandAll();
        const auto click = [&](const QString &path, Qt::KeyboardModifiers modifiers) {
            QModelIndex index = SimulatedUser::row(view, path.section(u'/', 0, 0));
            const QModelIndex parent = index;
            for (int row = 0; path.contains(u'/') && row < view->model()->rowCount(parent); ++row) {
                index = view->model()->index(row, 0, parent);
                if (index.data().toString().endsWith(path.section(u'/', 1)))
                    break;
            }
            view->scrollTo(index);
            QTest::mouseClick(view->viewport(), Qt::LeftButton, modifiers,
                              view->visualRect(index).center());
            return index.data().toString().endsWith(path.section(u'/', -1));
        };
        if (!click(u"Hub"_s, {}))
            return false;
        if (rows.first() == u"!") {
            const auto isListed = [this] { return m_user->find("dashboardAttention") != nullptr; };
            auto *list = QTest::qWaitFor(isListed, pollTimeoutMs)
                ? m_user->find<QTreeWidget>("dashboardAttention")
                : nullptr;
            return list && m_user->clickItem(list, SimulatedUser::row(list, u"Lab › To Ward"_s));
        }
        return click(rows.first(), {}) && std::ranges::all_of(rows.mid(1), [&](const QString &row) {
                   return click(row, Qt::ControlModifier);
               });
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<SimulatedUser> m_user;
};

MILLRACE_GUI_TEST(tst_CommandsFollowTheSelection)

} // namespace tst_commands_follow_the_selection

#include "tst_commands_follow_the_selection.moc"
