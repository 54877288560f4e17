// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/text.h"
#include "ui/monitor/dashboard/attention_list.h"
#include "ui/monitor/dashboard/clear_statistics_dialog.h"
#include "ui/monitor/dashboard/connector_labels.h"
#include "ui/monitor/dashboard/dashboard_model.h"
#include "ui/monitor/dashboard/dashboard_page.h"
#include "ui/monitor/dashboard/volume_feed.h"
#include "ui/shell/main_window.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QEnterEvent>
#include <QFile>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QToolButton>
#include <QTreeView>
#include <QTreeWidget>

namespace tst_dashboard {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_Dashboard : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void numbersAndTimes();
    void aListenerWithoutClientsIsIdle();
    void rateMovesOn();
    void rowsFollowTheChannels();
    void indexOutlivesItsNeighbour();
    void countersAreLinks();
    void lifetimeOutlivesADeploy();
    void savedIsNotDeployed();
    void changedCodeIsNotDeployed();
    void filterHides();
    void reportsProblem();
    void showsStorageProblemWhileItLasts();
    void attentionLeadsWithTheReason();
    void showsFailingSourceOnTheChannelRow();
    void actionsFitTheState();
    void groupsHoldTheirChannels();
    void groupsSumAndKeepTheirColours();
    void tagsFilter();
    void oneConnectorIsStoppedAndStarted();
    void disabledIsNotDeployed();
    void countersAreCleared();
    void messagesAreRemoved();
    void severalAreDeployedAtOnce();
    void reportsQueuedMessages();
    void columnsAreChosenAndKept();
    void namesGetTheSpaceFirst();
    void sortIsFrozenUnderThePointer();
    void buttonsAndGroupsFollowTheState();
    void aCauseIsListedOnce();

private:
    ChannelId import(const QByteArray &xml);
    ChannelId import(const QString &name, int port);
    void waitFor(const ChannelId &id, ChannelState state);
    QModelIndex cell(const QString &channel, int column) const;
    /// Shows what the engine reports now, and returns the list.
    QTreeWidget *showAttention()
    {
        m_page->showAttention(*await(m_workspace->engine().monitor().attention()));
        return m_page->findChild<QTreeWidget *>(u"dashboardAttention"_s);
    }
    void choosePeriod(const QString &text)
    {
        for (QAction *action :
             m_page->findChild<QToolButton *>(u"dashboardPeriod"_s)->menu()->actions()) {
            if (action->text() == text)
                action->trigger();
        }
    }
    QPoint centreOf(const QModelIndex &index) const
    {
        return m_page->view()->visualRect(index).center();
    }

    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<ChannelList> m_channels;
    std::unique_ptr<Activity> m_activity;
    std::unique_ptr<ChannelCommands> m_commands;
    std::unique_ptr<DashboardPage> m_page;
};

void tst_Dashboard::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_theme = std::make_unique<Theme>(*qApp);
    m_channels = std::make_unique<ChannelList>(m_workspace->engine().channels(),
                                               m_workspace->engine().configuration());
    m_activity = std::make_unique<Activity>(*m_channels);
    m_commands = std::make_unique<ChannelCommands>(m_workspace->engine().channels(),
                                                   m_workspace->engine().deployment(),
                                                   m_workspace->engine().messages(), *m_channels);
    m_page = std::make_unique<DashboardPage>(*m_channels, m_workspace->engine().monitor(),
                                             *m_commands);
    m_page->resize(1200, 500);
    m_page->show();
}

void tst_Dashboard::cleanup()
{
    m_page.reset();
    m_commands.reset();
    m_activity.reset();
    m_channels.reset();
    m_workspace.reset();
}

ChannelId tst_Dashboard::import(const QByteArray &xml)
{
    const Result<ImportOutcome> outcome = await(m_workspace->engine().channels().importXml(xml));
    if (!outcome.ok())
        qWarning("%s", qPrintable(outcome.error().message));
    return outcome.ok() ? outcome->channels.front() : ChannelId();
}

// A channel that receives by MLLP and keeps nothing.
ChannelId tst_Dashboard::import(const QString &name, int port)
{
    return import(fillTemplate(channelTemplates()[1], {name, port, {}}));
}

void tst_Dashboard::waitFor(const ChannelId &id, ChannelState state)
{
    QVERIFY(waitForIdle());
    QVERIFY(m_channels->find(id) && m_channels->find(id)->state == state);
}

QModelIndex tst_Dashboard::cell(const QString &channel, int column) const
{
    const QAbstractItemModel *model = m_page->view()->model();
    const QModelIndexList found = model->match(model->index(0, 0), Qt::DisplayRole, channel, 1,
                                               Qt::MatchExactly | Qt::MatchRecursive);
    return found.isEmpty() ? QModelIndex() : found.first().siblingAtColumn(column);
}

void tst_Dashboard::numbersAndTimes()
{
    QCOMPARE(byteCount(1), u"1 byte"_s);
    QCOMPARE(byteCount(2), u"2 bytes"_s);
    QCOMPARE(durationText(18), u"18\u202Fms"_s);
    QCOMPARE(durationText(591'871), u"9 min"_s);
    QCOMPARE(durationText(112 * 60'000), u"1 h 52 min"_s);
    QCOMPARE(durationText(70 * 3'600'000), u"2 d 22 h"_s);
    QCOMPARE(grouped(0), u"0"_s);
    QCOMPARE(grouped(999), u"999"_s);
    QCOMPARE(grouped(12040), u"12\u202F040"_s);
    QCOMPARE(grouped(-1234567), u"-1\u202F234\u202F567"_s);
    QCOMPARE(age(0, 1000), u"–"_s);
    QCOMPARE(age(1000, 3000), u"2 s"_s);
    QCOMPARE(age(3000, 1000), u"0 s"_s); // a clock that went back
    QCOMPARE(age(1, 4 * 60 * 1000), u"3 min"_s);
    QCOMPARE(age(1, 7 * 3600 * 1000 + 1), u"7 h"_s);
    QCOMPARE(age(1, 72LL * 3600 * 1000 + 1), u"3 d"_s);
    QCOMPARE(byteSize(1023), u"1023 B"_s);
    QCOMPARE(byteSize(4200), u"4.1 KB"_s);
}

void tst_Dashboard::rateMovesOn()
{
    const ChannelId id = import(u"Series"_s, freePort());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    waitFor(id, ChannelState::Started);
    // No event loop from here on, because the activity's timer would advance its clock.
    QVERIFY(m_workspace->engine().messages().send(id, someMessage()).result().ok());
    m_workspace->engine().flushNotifications();
    QCOMPARE(m_activity->messagesPerSecond(), 0.2);
    for (int second = 0; second < 5; ++second)
        m_activity->advance();
    QCOMPARE(m_activity->messagesPerSecond(), 0.0);
}

void tst_Dashboard::rowsFollowTheChannels()
{
    const VolumeFeed history(m_workspace->engine().monitor(), *m_channels);
    DashboardModel model(*m_channels, history);
    const QAbstractItemModelTester tester(&model,
                                          QAbstractItemModelTester::FailureReportingMode::QtTest);
    QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
    QCOMPARE(model.rowCount(), 0);
    const ChannelId example = import(exampleChannel(freePort()));
    QVERIFY(waitForIdle());
    QCOMPARE(model.rowCount(), 1);
    const QModelIndex row = model.index(0, 0);
    QCOMPARE(row.data().toString(), u"ADT example"_s);
    QCOMPARE(model.rowCount(row), 4);
    QCOMPARE(model.index(0, 0, row).data().toString(), u"Source"_s);
    QCOMPARE(model.index(1, 0, row).data().toString(), u"D1 Lab"_s);
    QCOMPARE(model.index(0, DashboardModel::State).data().toString(), u"Not deployed"_s);
    QCOMPARE(model.index(0, DashboardModel::Received).data().toString(), u"?"_s); // Not read yet.
    QVERIFY(await(m_workspace->engine().channels().removeChannel(example)).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(model.rowCount(), 0);
    QCOMPARE(reset.count(), 0);
}

void tst_Dashboard::indexOutlivesItsNeighbour()
{
    const VolumeFeed history(m_workspace->engine().monitor(), *m_channels);
    DashboardModel model(*m_channels, history);
    const ChannelId first = import(u"First"_s, freePort());
    const ChannelId second = import(u"Second"_s, freePort());
    QVERIFY(waitForIdle());
    QCOMPARE(model.rowCount(), 2);
    const QPersistentModelIndex connector(model.index(1, 0, model.indexOf(second)));
    QVERIFY(await(m_workspace->engine().channels().removeChannel(first)).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(model.rowCount(), 1);
    QVERIFY(connector.isValid());
    QCOMPARE(connector.parent().data(DashboardModel::ChannelIdRole).toString(), second);
    QCOMPARE(connector.data(DashboardModel::MetaDataIdRole).toInt(), 1);
}

void tst_Dashboard::countersAreLinks()
{
    const ChannelId id = import(u"Counted"_s, freePort());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    for (int message = 0; message < 3; ++message)
        QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Counted"_s, DashboardModel::Received).data().toString(), u"3"_s);
    QCOMPARE(cell(u"Counted"_s, DashboardModel::Sent).data().toString(), u"3"_s);

    QSignalSpy asked(m_page.get(), &Page::navigationRequested);
    const auto search = [&asked] {
        return asked.last().at(0).value<NavigationTarget>().at<MessagesPlace>()->filter.value();
    };
    QWidget *viewport = m_page->view()->viewport();
    QTest::mouseClick(viewport, Qt::LeftButton, {},
                      centreOf(cell(u"Counted"_s, DashboardModel::Sent)));
    QCOMPARE(asked.count(), 1);
    QCOMPARE(asked.last().at(0).value<NavigationTarget>().subject, id);
    QVERIFY(search().startsWith(u"status:S after:"_s) && !search().contains(u"connector"_s));

    // The same of one destination, by key.
    m_page->view()->expand(cell(u"Counted"_s, 0));
    const QModelIndex destination = m_page->view()->model()->index(1, DashboardModel::Sent,
                                                                   cell(u"Counted"_s, 0));
    m_page->view()->setCurrentIndex(destination);
    QTest::keyClick(m_page->view(), Qt::Key_Return);
    QCOMPARE(asked.count(), 2);
    QVERIFY(search().contains(u" connector:"_s));

    // The name opens the editor.
    QSignalSpy opened(m_page.get(), &Page::navigationRequested);
    const QPoint name = centreOf(cell(u"Counted"_s, DashboardModel::Name));
    QTest::mouseClick(viewport, Qt::LeftButton, {}, name);
    QTest::mouseDClick(viewport, Qt::LeftButton, {}, name);
    QCOMPARE(asked.count(), 3);
    QCOMPARE(opened.takeFirst().at(0).value<NavigationTarget>().page, PageId::Channel);
}

void tst_Dashboard::lifetimeOutlivesADeploy()
{
    const ChannelId id = import(u"Twice"_s, freePort());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Twice"_s, DashboardModel::Received).data().toString(), u"1"_s);
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Undeploy, id)).ok());
    waitFor(id, ChannelState::Undeployed);
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Twice"_s, DashboardModel::Received).data().toString(), u"1"_s);
    m_commands->clearStatistics({id}, {});
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Twice"_s, DashboardModel::Received).data().toString(), u"0"_s);
    choosePeriod(u"Lifetime"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Twice"_s, DashboardModel::Received).data().toString(), u"1"_s);
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    QVERIFY(m_workspace->engine().channels().snapshots().front().lastMessageDate > 0);
}

void tst_Dashboard::savedIsNotDeployed()
{
    const QByteArray xml = fillTemplate(channelTemplates()[1], {u"Changed"_s, freePort(), {}});
    const ChannelId id = import(xml);
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    waitFor(id, ChannelState::Started);
    QVERIFY(cell(u"Changed"_s, 0).data(TagRole).toString().isEmpty());
    import(QByteArray(xml).replace("<description>", "<description>Another text"));
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Changed"_s, 0).data(TagRole).toString(), u"edited"_s);
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    QVERIFY(waitForIdle());
    QVERIFY(cell(u"Changed"_s, 0).data(TagRole).toString().isEmpty());
}

// A code template that the channel uses was changed.
void tst_Dashboard::changedCodeIsNotDeployed()
{
    const ChannelId id = import(u"Shares"_s, freePort());
    CodeTemplateLibrary dates{
        u"l1"_s, u"Dates"_s, {}, 1, true, {}, {}, {{u"toIso"_s, "1", allCodeContexts(), u"t1"_s}}};
    QVERIFY(await(m_workspace->engine().configuration().saveCodeTemplateLibraries({dates},
                                                                                  Unconditional()))
                .ok());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    waitFor(id, ChannelState::Started);
    QVERIFY(cell(u"Shares"_s, 0).data(TagRole).toString().isEmpty());
    dates.templates[0].code = "2";
    QVERIFY(await(m_workspace->engine().configuration().saveCodeTemplateLibraries({dates},
                                                                                  Unconditional()))
                .ok());
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Shares"_s, 0).data(TagRole).toString(), u"code edited"_s);
    QCOMPARE(cell(u"Shares"_s, 0).data(Qt::ToolTipRole).toString(),
             u"Code changed since deployment: Dates / toIso. Deploy (Ctrl+Alt+P) to use it."_s);
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    QVERIFY(waitForIdle());
    QVERIFY(cell(u"Shares"_s, 0).data(TagRole).toString().isEmpty());
}

void tst_Dashboard::filterHides()
{
    import(u"Laboratory"_s, freePort());
    import(u"Admissions"_s, freePort());
    const QAbstractItemModel *model = m_page->view()->model();
    QVERIFY(waitForIdle());
    QCOMPARE(model->rowCount(), 2);
    auto *filter = m_page->findChild<FilterEdit *>(u"dashboardFilter"_s);
    QTest::keyClicks(filter, u"lab not"_s);
    QCOMPARE(model->rowCount(), 1);
    QCOMPARE(model->index(0, 0).data().toString(), u"Laboratory"_s);
    QTest::keyClicks(filter, u"hing"_s);
    QCOMPARE(model->rowCount(), 0);
    auto links = m_page->findChildren<LinkButton *>();
    QVERIFY(!links.isEmpty());
    QTest::mouseClick(links.first(), Qt::LeftButton); // "Clear"
    QCOMPARE(model->rowCount(), 2);
}

void tst_Dashboard::reportsProblem()
{
    const int port = freePort();
    const ChannelId first = import(u"First"_s, port);
    const ChannelId second = import(u"Second"_s, port);
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, first)).ok());
    QVERIFY(waitForIdle());
    QVERIFY(cell(u"Second"_s, 0).isValid());
    m_page->selectChannel(second);
    QVERIFY(!showAttention()->isVisible());
    const Result<void> refused = await(
        m_workspace->engine().deployment().apply(ChannelAction::Deploy, second));
    QVERIFY(!refused.ok());
    QVERIFY(waitForIdle());
    QVERIFY(m_channels->find(second) && !m_channels->find(second)->problem.isEmpty());
    QCOMPARE(cell(u"Second"_s, DashboardModel::State).data(TextColorTokenRole).toInt(),
             int(Token::Error));
    QTreeWidget *list = showAttention();
    QVERIFY(list->isVisible());
    const QString why = list->topLevelItem(0)->text(AttentionList::Why);
    QVERIFY2(why.contains(QString::number(port)), qPrintable(why));

    // Enter runs the action, which works once the port is free.
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Undeploy, first)).ok());
    QVERIFY(waitForIdle());
    m_page->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    list->setFocus();
    list->setCurrentItem(list->topLevelItem(0));
    QTest::keyClick(list, Qt::Key_Return);
    waitFor(second, ChannelState::Started);
    QVERIFY(!showAttention()->isVisible());
}

// tst_message_table has the errors of the other connectors.
void tst_Dashboard::attentionLeadsWithTheReason()
{
    const auto *list = m_page->findChild<QTreeWidget *>(u"dashboardAttention"_s);
    const QString words = u"Patient 400294 is not known on ward North 3, nor on any other"_s;
    AttentionItem item{.kind = AttentionItem::Kind::Failures};
    item.channelId = u"gone"_s;
    item.name = u"Results from the laboratory"_s;
    item.metaDataId = 1;
    item.connectorName = u"Patient portal"_s;
    item.failed = 1234;
    item.recovered = 1;
    item.reason = u"HTTP Sender error: Received error response from HTTP server: HTTP/1.1 422 "
                  "Unprocessable Entity: "_s
        + words;
    m_page->resize(1200, 640); // What the frame leaves of 1280 × 720.
    m_page->showAttention({{}, {item}});
    QCoreApplication::sendPostedEvents();
    const QString shown = list->fontMetrics().elidedText(
        list->topLevelItem(0)->text(AttentionList::Why), Qt::ElideRight,
        list->columnWidth(AttentionList::Why) - 16);
    QVERIFY2(shown.startsWith((u"422 "_s + words).left(40)), qPrintable(shown));

    item.reason = u"No ward"_s;
    item.recovered = 0;
    item.failed = item.examined = 26;
    item.withReason = 16;
    item.otherCauses = 1;
    m_page->showAttention({{}, {item}});
    QCOMPARE(list->topLevelItem(0)->text(AttentionList::Why),
             u"16 of 26: No ward, and 1 other cause"_s);
}

void tst_Dashboard::showsStorageProblemWhileItLasts()
{
    const auto *list = m_page->findChild<QTreeWidget *>(u"dashboardAttention"_s);
    const AttentionItem item{.kind = AttentionItem::Kind::Storage,
                             .reason = u"The disk is almost full."_s};
    m_page->showAttention({{}, {item}});
    QVERIFY(list->isVisible());
    QCOMPARE(list->topLevelItem(0)->text(AttentionList::Why), item.reason);
    m_page->showAttention({});
    QVERIFY(!list->isVisible());
}

void tst_Dashboard::showsFailingSourceOnTheChannelRow()
{
    const ChannelId id = import(u"Reader"_s, freePort());
    QVERIFY(waitForIdle());
    std::vector<ChannelSnapshot> changed{*m_channels->find(id)};
    const auto state = [&] {
        Q_EMIT m_workspace->engine().channels().channelsChanged(changed);
        return cell(u"Reader"_s, DashboardModel::State).data().toString();
    };
    ConnectorSnapshot &source = changed.front().connectors.front();
    changed.front().state = source.state = ChannelState::Started;
    source.isRetrying = true;
    QCOMPARE(state(), u"Source failing"_s);
    source.isRetrying = false;
    source.connection = ConnectionState::Failure; // As after one client's bad frame.
    QCOMPARE(state(), u"Started"_s);
}

void tst_Dashboard::actionsFitTheState()
{
    using enum ChannelCommands::Command;
    QVERIFY(!m_commands->action(Deploy)->isEnabled());
    const ChannelId id = import(u"States"_s, freePort());
    QVERIFY(waitForIdle());
    QVERIFY(m_channels->find(id));
    m_commands->setSelection({id});
    QVERIFY(m_commands->action(Deploy)->isEnabled());
    QVERIFY(!m_commands->action(Start)->isEnabled());
    QVERIFY(!m_commands->action(Stop)->isEnabled());
    QVERIFY(m_commands->action(Remove)->isEnabled());
    m_commands->action(Deploy)->trigger();
    waitFor(id, ChannelState::Started);
    QVERIFY(m_commands->action(Pause)->isEnabled());
    m_commands->action(Pause)->trigger();
    waitFor(id, ChannelState::Paused);
    QVERIFY(!m_commands->action(Pause)->isEnabled());
    m_commands->action(Start)->trigger();
    waitFor(id, ChannelState::Started);
    m_commands->action(Stop)->trigger();
    waitFor(id, ChannelState::Stopped);
    QVERIFY(m_commands->action(Start)->isEnabled());
    m_commands->action(Undeploy)->trigger();
    waitFor(id, ChannelState::Undeployed);
}

void tst_Dashboard::groupsHoldTheirChannels()
{
    const VolumeFeed history(m_workspace->engine().monitor(), *m_channels);
    DashboardModel model(*m_channels, history);
    const QAbstractItemModelTester tester(&model,
                                          QAbstractItemModelTester::FailureReportingMode::QtTest);
    QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
    const ChannelId first = import(u"First"_s, freePort());
    const ChannelId second = import(u"Second"_s, freePort());
    QVERIFY(waitForIdle());
    QCOMPARE(model.rowCount(), 2);
    std::vector<ChannelGroup> groups{{u"g1"_s, u"Lab"_s, {}, 1, {second}}};
    m_channels->saveGroups(groups);
    QCOMPARE(model.rowCount(), 2); // First, and the group
    const QModelIndex group = model.indexOf(second).parent();
    QCOMPARE(group.data().toString(), u"Lab"_s);
    QVERIFY(!model.indexOf(first).parent().isValid());
    moveToGroup(groups, {first}, u"g1"_s);
    m_channels->saveGroups(groups);
    QCOMPARE(model.rowCount(), 1);
    QCOMPARE(model.indexOf(first).parent().data().toString(), u"Lab"_s);
    QCOMPARE(model.rowCount(model.indexOf(first)), 2);
    QVERIFY(waitForIdle());
    QCOMPARE(m_workspace->engine().configuration().channelGroups().size(), size_t(1));
    m_channels->saveGroups({});
    QCOMPARE(model.rowCount(), 2);
    QVERIFY(await(m_workspace->engine().channels().removeChannel(first)).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(model.rowCount(), 1);
    QCOMPARE(reset.count(), 0);
}

void tst_Dashboard::groupsSumAndKeepTheirColours()
{
    const int port = freePort();
    const ChannelId first = import(u"First"_s, port);
    const ChannelId second = import(u"Second"_s, freePort());
    QVERIFY(waitForIdle());
    QCOMPARE(m_channels->all().size(), size_t(2));
    m_channels->saveGroups({{u"g1"_s, u"Lab"_s, {}, 1, {first, second}}});
    for (const ChannelId &id : {first, second}) {
        QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
        QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    }
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Lab"_s, DashboardModel::Received).data().toString(), u"2"_s);
    QVERIFY(!cell(u"Lab"_s, DashboardModel::Received).data(LinkRole).toBool());
    QCOMPARE(cell(u"Lab"_s, DashboardModel::Errors).data(TextColorTokenRole).toInt(),
             int(Token::Text2));
    QVERIFY(m_page->view()->isExpanded(cell(u"Lab"_s, 0)));

    // A row collapsed by the user stays collapsed. Enter expands it.
    m_page->view()->collapse(cell(u"Lab"_s, 0));
    import(u"Third"_s, freePort());
    QVERIFY(waitForIdle());
    QVERIFY(cell(u"Third"_s, 0).isValid());
    QVERIFY(!m_page->view()->isExpanded(cell(u"Lab"_s, 0)));
    m_page->view()->setCurrentIndex(cell(u"Lab"_s, 0));
    QTest::keyClick(m_page->view(), Qt::Key_Return);
    QVERIFY(m_page->view()->isExpanded(cell(u"Lab"_s, 0)));
    // Commands on a group apply to its channels.
    QCOMPARE(m_commands->selection().size(), size_t(2));
}

void tst_Dashboard::tagsFilter()
{
    const ChannelId lab = import(u"Laboratory"_s, freePort());
    import(u"Admissions"_s, freePort());
    QVERIFY(waitForIdle());
    QCOMPARE(m_page->view()->model()->rowCount(), 2);
    m_channels->saveTags({{u"t"_s, u"Urgent"_s, {200, 40, 40, 255}, {lab}}});
    const QModelIndex name = cell(u"Laboratory"_s, DashboardModel::Name);
    QCOMPARE(name.data(DashboardModel::TagsRole).value<std::vector<ChannelTag>>().size(),
             size_t(1));
    auto *filter = m_page->findChild<FilterEdit *>(u"dashboardFilter"_s);
    QTest::keyClicks(filter, u"urg"_s);
    QCOMPARE(m_page->view()->model()->rowCount(), 1);
    filter->clear();
    // A click on the chip behind the name.
    const QRect row = m_page->view()->visualRect(cell(u"Laboratory"_s, DashboardModel::Name));
    for (int x = row.left(); x < row.right() && filter->text().isEmpty(); x += 8)
        QTest::mouseClick(m_page->view()->viewport(), Qt::LeftButton, {}, {x, row.center().y()});
    QCOMPARE(filter->text(), u"Urgent"_s);
    QCOMPARE(m_page->view()->model()->rowCount(), 1);
}

void tst_Dashboard::oneConnectorIsStoppedAndStarted()
{
    const ChannelId id = import(u"Connectors"_s, freePort());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    waitFor(id, ChannelState::Started);
    using enum ChannelCommands::Command;
    m_page->view()->expand(cell(u"Connectors"_s, 0));
    m_page->view()->setCurrentIndex(cell(u"Source"_s, 0));
    QVERIFY(m_commands->action(Stop)->isEnabled());
    QVERIFY(!m_commands->action(Start)->isEnabled());
    m_commands->action(Stop)->trigger();
    waitFor(id, ChannelState::Paused); // without its source it is
    QVERIFY(!m_commands->action(Stop)->isEnabled());
    m_commands->action(Start)->trigger();
    waitFor(id, ChannelState::Started);

    // A destination without a queue cannot be stopped.
    m_page->view()->setCurrentIndex(cell(u"Source"_s, 0).siblingAtRow(1));
    QVERIFY(!m_commands->action(Stop)->isEnabled());
    m_page->view()->collapse(cell(u"Connectors"_s, 0));
    QVERIFY(!m_commands->hasSelection());
}

void tst_Dashboard::disabledIsNotDeployed()
{
    using enum ChannelCommands::Command;
    const ChannelId id = import(u"Off"_s, freePort());
    QVERIFY(waitForIdle());
    QVERIFY(m_channels->find(id));
    m_commands->setSelection({id});
    QVERIFY(!m_commands->action(Enable)->isEnabled());
    m_commands->action(Disable)->trigger();
    QVERIFY(waitForIdle());
    QVERIFY(!m_channels->find(id)->enabled);
    QVERIFY(!m_commands->action(Deploy)->isEnabled());
    QVERIFY(cell(u"Off"_s, DashboardModel::State)
                .data()
                .toString()
                .contains(u"disabled"_s, Qt::CaseInsensitive));
    m_commands->action(Enable)->trigger();
    QVERIFY(waitForIdle());
    QVERIFY(m_channels->find(id)->enabled);
    QVERIFY(m_commands->action(Deploy)->isEnabled());
}

void tst_Dashboard::countersAreCleared()
{
    const ChannelId id = import(u"Cleared"_s, freePort());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Cleared"_s, DashboardModel::Sent).data().toString(), u"1"_s);
    m_commands->setSelection({id});
    QSignalSpy asked(m_commands.get(), &ChannelCommands::clearStatisticsRequested);
    m_commands->action(ChannelCommands::Command::ClearStatistics)->trigger();
    QCOMPARE(asked.count(), 1);
    ClearStatisticsDialog dialog(u"Cleared"_s);
    dialog.show();
    QTest::mouseClick(dialog.findChild<QCheckBox *>(u"clearSent"_s), Qt::LeftButton, {}, {8, 8});
    QVERIFY(!dialog.findChild<QCheckBox *>(u"clearSent"_s)->isChecked());
    QTest::mouseClick(dialog.findChild<QPushButton *>(u"clearNow"_s), Qt::LeftButton);
    QCOMPARE(dialog.result(), int(QDialog::Accepted));
    m_commands->clearStatistics({id}, dialog.clearing());
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Cleared"_s, DashboardModel::Received).data().toString(), u"0"_s);
    QCOMPARE(cell(u"Cleared"_s, DashboardModel::Sent).data().toString(), u"1"_s);
}

void tst_Dashboard::messagesAreRemoved()
{
    const ChannelId id = import(u"Emptied"_s, freePort());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
    QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    choosePeriod(u"Since cleared"_s);
    m_commands->removeMessages({id}, true);
    const auto left = [&] { return await(m_workspace->engine().messages().messageIds(id, 0, 10)); };
    QVERIFY(waitForIdle());
    QVERIFY(left().ok() && left()->empty());
    waitFor(id, ChannelState::Started); // again
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Emptied"_s, DashboardModel::Received).data().toString(), u"0"_s);
}

void tst_Dashboard::severalAreDeployedAtOnce()
{
    using enum ChannelCommands::Command;
    const int port = freePort();
    const ChannelId first = import(u"First"_s, port);
    const ChannelId second = import(u"Second"_s, freePort());
    const ChannelId clash = import(u"Third"_s, port);
    QVERIFY(waitForIdle());
    QCOMPARE(m_page->view()->model()->rowCount(), 3);
    m_page->view()->selectAll();
    QCOMPARE(m_commands->selection().size(), size_t(3));
    QSignalSpy failed(m_commands.get(), &ChannelCommands::failed);
    m_commands->action(Deploy)->trigger();
    waitFor(second, ChannelState::Started);
    QVERIFY(waitForIdle());
    QCOMPARE(failed.count(), 1); // First and Third want the same port
    QVERIFY2(failed.first().at(1).toString().contains(QString::number(port)),
             qPrintable(failed.first().at(1).toString()));
    Q_UNUSED(first)
    Q_UNUSED(clash)
}

void tst_Dashboard::reportsQueuedMessages()
{
    QFile file(sourcePath("tests/engine/channel_xml/data/queue_retry.xml"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QString xml = QString::fromUtf8(file.readAll());
    xml.replace(QRegularExpression(u"<retryIntervalMillis>\\d+</"_s),
                u"<retryIntervalMillis>600000</"_s); // once tried, it waits
    xml.replace(QRegularExpression(u"<retryCount>\\d+</"_s),
                u"<retryCount>0</"_s); // but where there is no queue
    const ChannelId id = import(xml.toUtf8());
    QVERIFY(waitForIdle());
    QVERIFY(m_channels->find(id));
    QSignalSpy noticeRaised(m_commands.get(), &ChannelCommands::noticeRaised);
    m_commands->run(ChannelCommands::Command::Deploy, id);
    waitFor(id, ChannelState::Started);
    QCOMPARE(noticeRaised.count(), 0);
    QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    QVERIFY(waitForIdle());
    QVERIFY(m_channels->find(id)->statistics.current.queued > 0);
    m_commands->run(ChannelCommands::Command::Deploy, id);
    QVERIFY(waitForIdle());
    QCOMPARE(noticeRaised.count(), 1);
    QVERIFY2(noticeRaised.first().at(0).toString().contains(u"queue_retry"_s),
             qPrintable(noticeRaised.first().at(0).toString()));
    showAttention();
    QVERIFY(cell(u"queue_retry"_s, DashboardModel::Waiting).data().toInt() > 0);
    QCOMPARE(cell(u"queue_retry"_s, DashboardModel::Waiting).data(TextColorTokenRole).toInt(),
             int(Token::Warning));
    waitFor(id, ChannelState::Started);
}

void tst_Dashboard::columnsAreChosenAndKept()
{
    auto *button = m_page->findChild<QToolButton *>(u"dashboardColumns"_s);
    QVERIFY(m_page->view()->isColumnHidden(DashboardModel::Revision));
    Q_EMIT button->menu()->aboutToShow();
    for (QAction *action : button->menu()->actions()) {
        if (action->text() == u"Revision"_s || action->text() == u"Last message"_s)
            action->toggle();
    }
    QVERIFY(!m_page->view()->isColumnHidden(DashboardModel::Revision));
    QVERIFY(m_page->view()->isColumnHidden(DashboardModel::LastMessage));
    m_page = std::make_unique<DashboardPage>(*m_channels, m_workspace->engine().monitor(),
                                             *m_commands);
    // The first one has saved them on its way out; the second read them before.
    m_page = std::make_unique<DashboardPage>(*m_channels, m_workspace->engine().monitor(),
                                             *m_commands);
    QVERIFY(!m_page->view()->isColumnHidden(DashboardModel::Revision));
    QVERIFY(m_page->view()->isColumnHidden(DashboardModel::LastMessage));
}

void tst_Dashboard::namesGetTheSpaceFirst()
{
    import(u"Admissions to Laboratory"_s, freePort());
    QTreeView *view = m_page->view();
    const auto resize = [this](int width) {
        m_page->resize(width, 500);
        QVERIFY(waitForIdle());
    };
    resize(1600);
    const int endpoint = view->columnWidth(DashboardModel::Endpoint);
    const int needed = static_cast<QAbstractItemView *>(view)->sizeHintForColumn(
        DashboardModel::Name);
    QCOMPARE(view->header()->length(), view->viewport()->width());

    const int name = view->columnWidth(DashboardModel::Name);
    const int history = view->columnWidth(DashboardModel::History);
    resize(1900);
    QCOMPARE(view->columnWidth(DashboardModel::Name), name);
    QCOMPARE(view->columnWidth(DashboardModel::History), history);
    QCOMPARE(view->columnWidth(DashboardModel::Endpoint), endpoint + 300);

    for (int width = 1600; width > 400 && view->columnWidth(DashboardModel::Endpoint) >= 180;
         width -= 20)
        resize(width);
    QVERIFY(!view->isColumnHidden(DashboardModel::Endpoint));
    QVERIFY(view->columnWidth(DashboardModel::Name) >= needed);
    QVERIFY(view->columnWidth(DashboardModel::Endpoint) < endpoint);
    QCOMPARE(view->header()->length(), view->viewport()->width());

    // The narrowed widths are not saved.
    m_page.reset();
    m_page = std::make_unique<DashboardPage>(*m_channels, m_workspace->engine().monitor(),
                                             *m_commands);
    m_page->show();
    resize(1600);
    QCOMPARE(m_page->view()->columnWidth(DashboardModel::Endpoint), endpoint);
}

void tst_Dashboard::sortIsFrozenUnderThePointer()
{
    const int port = freePort();
    const ChannelId first = import(u"Alpha"_s, port);
    const ChannelId second = import(u"Beta"_s, freePort());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, first)).ok());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, second)).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(m_page->view()->model()->rowCount(), 2);
    m_page->view()->sortByColumn(DashboardModel::Received, Qt::DescendingOrder);
    QVERIFY(await(m_workspace->engine().messages().send(first, someMessage())).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(m_page->view()->model()->index(0, 0).data().toString(), u"Alpha"_s);
    const QPointF inside(20, 40);
    QEnterEvent enter(inside, inside, inside);
    QCoreApplication::sendEvent(m_page->view()->viewport(), &enter);
    for (int message = 0; message < 2; ++message)
        QVERIFY(await(m_workspace->engine().messages().send(second, someMessage())).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(cell(u"Beta"_s, DashboardModel::Received).data().toString(), u"2"_s);
    QCOMPARE(m_page->view()->model()->index(0, 0).data().toString(), u"Alpha"_s);
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(m_page->view()->viewport(), &leave);
    QVERIFY(waitForIdle());
    QCOMPARE(m_page->view()->model()->index(0, 0).data().toString(), u"Beta"_s);
}

void tst_Dashboard::buttonsAndGroupsFollowTheState()
{
    const ChannelId first = import(u"First"_s, freePort());
    const ChannelId second = import(u"Second"_s, freePort());
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, second)).ok());
    QVERIFY(waitForIdle());
    m_channels->saveGroups({{u"g1"_s, u"Lab"_s, {}, 1, {first, second}}});
    QVERIFY(waitForIdle());
    m_commands->setSelection({first});
    for (const auto &[group, command] :
         {std::pair(u"Not deployed (1/2)"_s, u"deploy"_s), std::pair(u"2 channels"_s, u"stop"_s),
          std::pair(u"Stopped (1/2)"_s, u"start"_s), std::pair(u"2 channels"_s, u"edit"_s)}) {
        QTRY_COMPARE(cell(u"Lab"_s, DashboardModel::State).data().toString(), group);
        auto *button = m_page->findChild<QToolButton *>(u"dashboard.channel."_s + command);
        QTRY_VERIFY(button->isVisible() && button->isEnabled());
        QTest::mouseClick(button, Qt::LeftButton);
        QVERIFY(waitForIdle());
    }
}

void tst_Dashboard::aCauseIsListedOnce()
{
    using enum AttentionItem::Kind;
    std::vector<ChannelSnapshot> channels;
    std::vector<AttentionItem> items{
        {.kind = NotRunning, .channelId = u"Lab"_s, .name = u"Lab"_s, .reason = u"Port"_s}};
    const auto fail = [&](const QString &name, const QString &address, const QString &reason) {
        ChannelSnapshot &channel = channels.emplace_back();
        channel.id = channel.name = name;
        channel.connectors.resize(2);
        channel.connectors[1].metaDataId = 1;
        channel.connectors[1].endpoint = address;
        items.push_back({Failing, name, 1, {}, name, {}, reason});
        items.back().waiting = 2;
    };
    fail(u"A"_s, u"https://ehr/adt"_s, u"Refused"_s);
    fail(u"Hub"_s, u"Lab"_s, u"Not running"_s);
    fail(u"Other host"_s, u"https://ris/adt"_s, u"Refused"_s);
    fail(u"B"_s, u"https://ehr/orders"_s, u"Refused"_s);
    fail(u"Other reason"_s, u"https://ehr/adt"_s, u"422"_s);

    QStringList lines;
    for (const AttentionCause &cause : findCauses(items, channels)) {
        lines << u"%1 %2"_s.arg(cause.item.name).arg(cause.item.waiting);
        for (const AttentionItem &item : cause.heldUp)
            lines.last() += u' ' + item.name;
    }
    QCOMPARE(lines.join(u'|'), u"Lab 2 Hub|https://ehr 4 A B|Other host 2|Other reason 2"_s);

    std::vector<AttentionItem> down;
    for (const QString &name : {u"A"_s, u"B"_s, u"C"_s, u"D"_s})
        down.push_back(
            {NotRunning, name, {}, {}, name, {}, u"\"%1\": no global script"_s.arg(name)});
    m_page->showAttention({{}, down});
    auto *list = m_page->findChild<QTreeWidget *>(u"dashboardAttention"_s);
    QCOMPARE(list->topLevelItemCount(), 1);
    QCOMPARE(list->topLevelItem(0)->text(AttentionList::FirstMessage), u"Blocks 4 channels"_s);
    QCOMPARE(list->topLevelItem(0)->text(AttentionList::Why), u"\"…\": no global script"_s);
    Q_EMIT list->clicked(list->model()->index(0, AttentionList::FirstMessage));
    QCOMPARE(list->topLevelItemCount(), 5);
}

void tst_Dashboard::aListenerWithoutClientsIsIdle()
{
    ConnectorSnapshot source;
    source.state = ChannelState::Started;
    source.connection = ConnectionState::Disconnected;
    QCOMPARE(connectionStateText(source), u"Idle"_s);
    source.connectionCount = 2;
    QCOMPARE(connectionStateText(source), u"2 connected"_s);
}

MILLRACE_GUI_TEST(tst_Dashboard)

} // namespace tst_dashboard

#include "tst_dashboard.moc"
