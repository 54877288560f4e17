// SPDX-License-Identifier: GPL-3.0-or-later
// Tests keyboard focus, and how the current channel and workspace selection follow it.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/command_registry.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QSignalSpy>
#include <QTabBar>
#include <QToolButton>
#include <QTreeView>

namespace tst_frame_focus {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_FrameFocus : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void commandsActOnTheChannelLookedAt_data();
    void commandsActOnTheChannelLookedAt();
    void commandsFollowAPressBesideTheFields();
    void commandsFollowTheTabInFront();
    void commandsReachNoChannelOutOfSight();
    void workspaceMarksThePageInFront();
    void focusMovesFromTypeToFields();
    void aPageIsEnteredAtItsFirstField();
    void aChannelIsRenamedByItsKey_data();
    void aChannelIsRenamedByItsKey();

private:
    template<typename T>
    T *find(const char *name) const
    {
        return m_window->findChild<T *>(QLatin1String(name));
    }
    Page *page() const { return m_window->pages()->current(); }
    ChannelId addChannel(const QString &name);
    ChannelState state(const ChannelId &id) const;
    QString marked() const; // in the workspace
    void clickRow(const QString &text) const;
    QAction *command(const char *id) const { return m_window->registry()->find(QLatin1String(id)); }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MainWindow> m_window;
    ChannelId m_first;
    ChannelId m_second;
};

void tst_FrameFocus::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_first = addChannel(u"First"_s);
    m_second = addChannel(u"Second"_s);
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->resize(1440, 900);
    m_window->registry()->run(u"view.channelList"_s);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

void tst_FrameFocus::cleanup()
{
    m_window.reset();
    m_workspace.reset();
}

// Deployed and started.
ChannelId tst_FrameFocus::addChannel(const QString &name)
{
    const int port = freePort();
    const Result<ImportOutcome> outcome = await(m_workspace->engine().channels().importXml(
        fillTemplate(channelTemplates()[1], {name, port, {}})));
    const ChannelId id = outcome.ok() ? outcome->channels.front() : ChannelId();
    [&] {
        QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    }();
    return id;
}

ChannelState tst_FrameFocus::state(const ChannelId &id) const
{
    for (const ChannelSnapshot &snapshot : m_workspace->engine().channels().snapshots()) {
        if (snapshot.id == id)
            return snapshot.state;
    }
    return ChannelState::Undeployed;
}

QString tst_FrameFocus::marked() const
{
    const QModelIndexList rows = find<QTreeView>("workspaceTree")->selectionModel()->selectedRows();
    for (const auto *action : find<QWidget>("pageRail")->findChildren<QAbstractButton *>()) {
        if (action->isChecked() && rows.isEmpty())
            return action->text();
    }
    return rows.size() == 1 ? rows.front().data().toString() : u"%1 rows"_s.arg(rows.size());
}

void tst_FrameFocus::clickRow(const QString &text) const
{
    auto *tree = find<QTreeView>("workspaceTree");
    const QModelIndexList rows = tree->model()->match(tree->model()->index(0, 0), Qt::DisplayRole,
                                                      text, 1,
                                                      Qt::MatchExactly | Qt::MatchRecursive);
    QCOMPARE(rows.size(), 1);
    QTest::mouseClick(tree->viewport(), Qt::LeftButton, {},
                      tree->visualRect(rows.front()).center());
}

void tst_FrameFocus::commandsActOnTheChannelLookedAt_data()
{
    QTest::addColumn<QString>("kind");
    QTest::newRow("editor") << "channel";
    QTest::newRow("steps") << "steps";
    QTest::newRow("messages") << "messages";
}

void tst_FrameFocus::commandsActOnTheChannelLookedAt()
{
    QFETCH(QString, kind);
    m_window->navigateTo(targetAt(kind, m_first));
    QVERIFY(page()->isAncestorOf(QApplication::focusWidget()));
    QPointer<QWidget> field = QApplication::focusWidget();
    clickRow(u"Second"_s);
    QCOMPARE(marked(), u"Second"_s);
    QCOMPARE(m_window->pages()->current()->location().subject, m_first); // one click opens nothing
    field->setFocus(Qt::MouseFocusReason);
    QCOMPARE(marked(), u"First"_s);
    QVERIFY(waitForIdle());
    QVERIFY(command("channel.stop")->isEnabled());
    QTest::keyClick(field, Qt::Key_F9, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(state(m_first), ChannelState::Stopped);
    QCOMPARE(state(m_second), ChannelState::Started);
    // In the workspace, its row is meant.
    clickRow(u"Second"_s);
    QTest::keyClick(find<QTreeView>("workspaceTree"), Qt::Key_F9,
                    Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(state(m_second), ChannelState::Stopped);
}

void tst_FrameFocus::commandsFollowAPressBesideTheFields()
{
    m_window->navigateTo(targetAt(u"channel"_s, m_first, {u"summary"_s}));
    clickRow(u"Second"_s);
    QVERIFY(!page()->isAncestorOf(QApplication::focusWidget()));
    for (QLabel *label : page()->findChildren<QLabel *>()) {
        if (label->isVisible() && label->focusPolicy() == Qt::NoFocus) {
            QTest::mouseClick(label, Qt::LeftButton);
            break;
        }
    }
    QVERIFY(page()->isAncestorOf(QApplication::focusWidget()));
    QCOMPARE(marked(), u"First"_s);
    QVERIFY(waitForIdle());
    QVERIFY(command("channel.stop")->isEnabled());
    command("channel.stop")->trigger();
    QVERIFY(waitForIdle());
    QCOMPARE(state(m_first), ChannelState::Stopped);
    QCOMPARE(state(m_second), ChannelState::Started);
}

void tst_FrameFocus::commandsFollowTheTabInFront()
{
    m_window->navigateTo({PageId::Messages, m_first});
    clickRow(u"Second"_s);
    auto *tabs = find<QTabBar>("pageTabs");
    QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tabs->currentIndex()).center());
    QCOMPARE(marked(), u"First"_s);
    QVERIFY(waitForIdle());
    QVERIFY(command("channel.stop")->isEnabled());
    command("channel.stop")->trigger();
    QVERIFY(waitForIdle());
    QCOMPARE(state(m_first), ChannelState::Stopped);
    QCOMPARE(state(m_second), ChannelState::Started);
}

void tst_FrameFocus::commandsReachNoChannelOutOfSight()
{
    m_window->navigateTo({PageId::Channel, m_first});
    QVERIFY(waitForIdle());
    QVERIFY(command("channel.stop")->isEnabled());
    m_window->navigateTo({PageId::Settings});
    QVERIFY(!command("channel.stop")->isEnabled());
    // A row of the workspace that is chosen while the page is in front is seen.
    clickRow(u"Second"_s);
    QVERIFY(command("channel.stop")->isEnabled());
    QTest::keyClick(m_window.get(), Qt::Key_Tab, Qt::ControlModifier);
    QTest::mouseClick(find<QWidget>("rail.settings"), Qt::LeftButton);
    QCOMPARE(marked(), u"Settings"_s);
    QVERIFY(!command("channel.stop")->isEnabled());
}

void tst_FrameFocus::workspaceMarksThePageInFront()
{
    QTest::mouseClick(find<QWidget>("rail.queues"), Qt::LeftButton);
    QCOMPARE(page()->location().page, PageId::Queues);
    QCOMPARE(marked(), u"Monitor"_s);
    for (const QString &kind : {u"steps"_s, u"messages"_s, u"channel"_s}) {
        m_window->navigateTo({PageId::CodeTemplates});
        QCOMPARE(marked(), u"Code"_s);
        m_window->navigateTo(targetAt(kind, m_first));
        QCOMPARE(marked(), u"First"_s);
        QVERIFY(page()->isAncestorOf(QApplication::focusWidget()));
    }
    m_window->navigateTo({PageId::Settings});
    QCOMPARE(marked(), u"Settings"_s);
    m_window->navigateTo({PageId::Dashboard});
    QVERIFY(marked() != u"Settings"_s);
    m_window->navigateTo({PageId::Help}); // It has no button.
    QCOMPARE(marked(), u"0 rows"_s);
}

void tst_FrameFocus::focusMovesFromTypeToFields()
{
    const auto press = [](Qt::Key key) { QTest::keyClick(QApplication::focusWidget(), key); };
    const auto focused = [] {
        return QApplication::focusWidget() ? QApplication::focusWidget()->objectName() : QString();
    };
    for (const QString &part : {u"source"_s, u"destinations"_s}) {
        m_window->navigateTo(targetAt(u"channel"_s, m_first, {part}));
        QComboBox *type = nullptr;
        for (QComboBox *box : page()->findChildren<QComboBox *>(u"connectorType"_s)) {
            if (box->isVisible())
                type = box;
        }
        QVERIFY(type);
        type->setFocus();
        QTest::keyClicks(type, u"File"_s);
        // The form is rebuilt after the edit.
        QVERIFY(waitForIdle());
        QVERIFY(page()->findChild<QWidget *>(u"field.properties/host"_s));
        QCOMPARE(QApplication::focusWidget(), type);
        press(Qt::Key_Tab);
        QVERIFY2(focused().startsWith(u"field."_s), qPrintable(focused()));
        const QString first = focused();
        // Backwards it is the same way, and the address comes before the sections.
        press(Qt::Key_Backtab);
        QCOMPARE(QApplication::focusWidget(), type);
        QStringList way;
        for (int steps = 0;
             steps < 40 && focused() != u"connectorTabs" && !focused().endsWith(u"fileFilter");
             ++steps) {
            press(Qt::Key_Tab);
            way << focused();
        }
        QCOMPARE(way.value(0), first);
        QVERIFY2(way.size() < 10, qPrintable(way.join(u' ')));
    }
}

void tst_FrameFocus::aPageIsEnteredAtItsFirstField()
{
    m_window->navigateTo({PageId::Channel, m_first});
    QVERIFY(QApplication::focusWidget()->inherits("millrace::ui::DestinationTable"));
    m_window->navigateTo(targetAt(u"channel"_s, m_first, {u"source"_s}));
    QCOMPARE(QApplication::focusWidget()->objectName(), u"connectorType"_s);
    m_window->navigateTo(targetAt(u"channel"_s, m_first, {u"summary"_s}));
    QVERIFY2(QApplication::focusWidget()->objectName().startsWith(u"field."_s),
             qPrintable(QApplication::focusWidget()->objectName()));
}

MILLRACE_GUI_TEST(tst_FrameFocus)
void tst_FrameFocus::aChannelIsRenamedByItsKey_data()
{
    QTest::addColumn<QString>("view");
    QTest::newRow("workspace") << "workspaceTree";
    QTest::newRow("dashboard") << "dashboardTree";
}

// F2 did nothing on a channel, though it renames groups, steps and destinations.
void tst_FrameFocus::aChannelIsRenamedByItsKey()
{
    QFETCH(QString, view);
    m_window->navigateTo({PageId::Dashboard});
    auto *rows = m_window->findChild<QTreeView *>(view);
    QVERIFY(rows);
    const auto second = [rows] {
        return rows->model()->match(rows->model()->index(0, 0), Qt::DisplayRole, u"Second"_s, 1,
                                    Qt::MatchExactly | Qt::MatchRecursive);
    };
    QVERIFY(waitForIdle());
    QCOMPARE(second().size(), 1);
    const auto click = [rows](const QModelIndex &index, Qt::KeyboardModifiers keys = {}) {
        QTest::mouseClick(rows->viewport(), Qt::LeftButton, keys, rows->visualRect(index).center());
    };
    click(second().front().siblingAtRow(second().front().row()
                                        - 1)); // "First": selected too, but not the current one
    click(second().front(), Qt::ControlModifier);
    QTest::keyClick(rows, Qt::Key_F2);
    auto *name = qobject_cast<QLineEdit *>(QApplication::focusWidget());
    QVERIFY(name);
    QCOMPARE(name->selectedText(), u"Second"_s);
    QTest::keyClicks(name, u"Laboratory"_s);
    QTest::keyClick(name, Qt::Key_S, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().channels().channelConfig(m_second)->name, u"Laboratory"_s);
    QCOMPARE(m_workspace->engine().channels().channelConfig(m_first)->name, u"First"_s);
}

} // namespace tst_frame_focus

#include "tst_frame_focus.moc"
