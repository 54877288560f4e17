// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the problem list follows edits and saves, and links to each problem's location.
#include "engine/authoring/documents.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/key_cap.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/editor/problems/problems_panel.h"
#include "ui/shell/bottom_panel.h"
#include "ui/shell/main_window.h"

#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QDir>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QTreeView>

namespace tst_problems {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_Problems : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void savedChannelsAreChecked();
    void aLargeSiteIsListedInSteps();
    void aSaveChecksOthersOnlyForConflicts();
    void aSaveUpdatesWarningsAboutItsVariables();
    void listsSharedProblemsOnce();
    void listsACauseOnceUntilItIsTurnedOff();
    void checksUnsavedEdits();
    void resultsOfAnOlderStateAreDropped();
    void anUnsavedEditIsForgottenWithItsDocument();
    void aNeighbourThatRunsIsNoticed();
    void eachPartHasLocation_data();
    void eachPartHasLocation();
    void clickOpensLocation();
    void filterAndSeverities();
    void keepsSelectionWhileTyping();
    void emptyStateOffersTheNextStep();
    void destinationsAreTriedOnRequest();
    void theWindowCounts();

private:
    using Edit = std::function<void(PropertyTree &)>;

    // Saves the example under another name and id, changed.
    ChannelId save(const QString &name, const Edit &edit = {},
                   const QString &id = QUuid::createUuid().toString(QUuid::WithoutBraces))
    {
        PropertyTree document =
            authoring::readChannelFile(exampleChannel(testing::freePort()))->document;
        document.set("id", id.toUtf8());
        document.set("name", name.toUtf8());
        if (edit)
            edit(document);
        const auto saved = await(m_workspace->engine().channels().saveChannel(
            *authoring::readChannel(document), Unconditional()));
        MILLRACE_CHECK(saved.ok());
        return id;
    }
    static Edit deployScript(const QByteArray &script)
    {
        return [script](PropertyTree &document) { document.set("deployScript", script); };
    }
    QStringList kinds(const ChannelId &id) const
    {
        QStringList all;
        for (const ChannelProblem &problem : m_list->problemsOf(id))
            all << (problem.isError() ? u"Error "_s : u"Warning "_s)
                    + QLatin1String(problem.diagnostic.code);
        return all;
    }
    static QString error(const char *code) { return u"Error %1"_s.arg(QLatin1String(code)); }
    static QString warning(const char *code) { return u"Warning %1"_s.arg(QLatin1String(code)); }

    void showPanel()
    {
        m_panel = std::make_unique<ProblemsPanel>(*m_list, *m_commands);
        m_panel->resize(1000, 260);
        m_panel->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_panel.get()));
    }
    template<typename T>
    T *find(const char *name) const
    {
        return m_panel->findChild<T *>(QLatin1String(name));
    }
    QTreeView *view() const { return m_panel->view(); }
    // Both columns of all rows that are to be seen.
    QStringList rows() const
    {
        QStringList all;
        for (QModelIndex index = view()->model()->index(0, 0);
             index.isValid() && !view()->isHidden(); index = view()->indexBelow(index))
            all << index.data().toString() + u" | "_s + index.siblingAtColumn(1).data().toString();
        return all;
    }
    void click(const QModelIndex &index)
    {
        QTest::mouseClick(view()->viewport(), Qt::LeftButton, {},
                          view()->visualRect(index).center());
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<ChannelDocuments> m_documents;
    std::unique_ptr<ProblemList> m_list;
    std::unique_ptr<ChannelList> m_channels;
    std::unique_ptr<ChannelCommands> m_commands;
    std::unique_ptr<ProblemsPanel> m_panel;
};

void tst_Problems::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_documents = std::make_unique<ChannelDocuments>(m_workspace->engine().channels(),
                                                     m_workspace->engine().dataDir(),
                                                     m_workspace->engine().recoveryKey());
    m_channels = std::make_unique<ChannelList>(m_workspace->engine().channels(),
                                               m_workspace->engine().configuration());
    m_commands = std::make_unique<ChannelCommands>(m_workspace->engine().channels(),
                                                   m_workspace->engine().deployment(),
                                                   m_workspace->engine().messages(), *m_channels);
    m_list = std::make_unique<ProblemList>(m_workspace->engine().channels(),
                                           m_workspace->engine().configuration(), *m_documents);
}

void tst_Problems::cleanup()
{
    m_panel.reset();
    m_list.reset();
    m_commands.reset();
    m_channels.reset();
    m_documents.reset();
}

void tst_Problems::aSaveChecksOthersOnlyForConflicts()
{
    const auto port = [](int number) -> Edit {
        return [number](PropertyTree &document) {
            document.set("sourceConnector/properties/listenerConnectorProperties/port",
                         QByteArray::number(number));
        };
    };
    const ChannelId one = save(u"One"_s, port(7001));
    const ChannelId two = save(u"Two"_s, port(7002));
    QVERIFY(waitForIdle());
    QSignalSpy checked(m_list.get(), &ProblemList::changed);
    save(u"One"_s, port(7003), one);
    QVERIFY(waitForIdle());
    QVERIFY(checked.contains(QVariantList{one}) && !checked.contains(QVariantList{two}));

    save(u"One"_s, port(7002), one);
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(two), QStringList{warning("shared-port")});
    save(u"One"_s, port(7001), one);
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(two), QStringList());
}

void tst_Problems::aSaveUpdatesWarningsAboutItsVariables()
{
    const ChannelId reader = save(u"Reader"_s, deployScript("logger.info($('wardOfTheDay'));"));
    const ChannelId writer = save(u"Writer"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(reader), QStringList{warning("undefined-map-variable")});

    QSignalSpy checked(m_list.get(), &ProblemList::changed);
    save(u"Writer"_s, deployScript("var a = 1; $g('unread', a);"), writer);
    QVERIFY(waitForIdle());
    QVERIFY(checked.contains(QVariantList{writer}) && !checked.contains(QVariantList{reader}));

    save(u"Writer"_s, deployScript("$g('wardOfTheDay', 1);"), writer);
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(reader), QStringList());
    save(u"Writer"_s, {}, writer);
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(reader), QStringList{warning("undefined-map-variable")});
}

void tst_Problems::listsSharedProblemsOnce()
{
    for (const QString &name : {u"One"_s, u"Two"_s}) {
        save(name, [](PropertyTree &document) {
            document.set("exportData/metadata/pruningSettings/pruneMetaDataDays", "7");
            document.set("exportData/metadata/pruningSettings/archiveEnabled", "false");
        });
    }
    ChannelScripts scripts;
    scripts.undeploy = u"\nvar = 1;"_s;
    QVERIFY(await(m_workspace->engine().configuration().saveGlobalScripts(scripts, Unconditional()))
                .ok());
    QVERIFY(waitForIdle());
    QCOMPARE(m_list->channels(), std::vector<ChannelId>{ProblemList::workspaceId});
    QCOMPARE(m_list->count(), (ProblemList::Count{1, 0})); // There is nothing to prune yet.

    const ChannelId one = m_workspace->engine().channels().channelIdByName(u"One"_s);
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, one)).ok());
    RawMessage message;
    message.content = "MSH|^~\\&|";
    QVERIFY(await(m_workspace->engine().messages().send(one, message)).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(m_list->countOf(ProblemList::workspaceId), (ProblemList::Count{1, 1}));

    const NavigationTarget target = ProblemList::targetFor(
        ProblemList::workspaceId, m_list->groupsOf(ProblemList::workspaceId).front().problem);
    QVERIFY(target == (NavigationTarget{PageId::GlobalScripts, {}, ScriptPlace{u"Undeploy"_s, 2}}));
}

void tst_Problems::listsACauseOnceUntilItIsTurnedOff()
{
    save(u"One"_s, deployScript("missing();"));
    save(u"Two"_s, deployScript("missing();\nlogger.info(messageObject);"));
    QVERIFY(waitForIdle());
    showPanel();
    QCOMPARE(m_list->count(), (ProblemList::Count{0, 2}));
    QVERIFY(rows().value(1).endsWith(u"(2 channels)"));
    QVERIFY(rows().value(3).startsWith(u"messageObject is not"));

    const QModelIndex shared = view()->indexBelow(view()->model()->index(0, 0));
    QCOMPARE(shared.siblingAtColumn(ProblemModel::CodeColumn).data().toString(),
             u"undefined-function"_s);
    Q_EMIT view()->customContextMenuRequested(view()->visualRect(shared).center());
    QVERIFY(find<QAction>("level.off"));
    find<QAction>("level.off")->trigger();
    QVERIFY(waitForIdle());
    QCOMPARE(rows().value(0), u"Two | 2 warnings"_s);
}

void tst_Problems::savedChannelsAreChecked()
{
    const ChannelId good = save(u"Good"_s);
    const ChannelId bad = save(u"Bad"_s, deployScript("("));
    QVERIFY(waitForIdle());
    QVERIFY(m_list->isCurrent(good) && m_list->isCurrent(bad));
    QCOMPARE(m_list->countOf(good).errors, 0);
    QCOMPARE(m_list->countOf(bad), (ProblemList::Count{1, 0}));
    QCOMPARE(m_list->channels(), std::vector<ChannelId>{bad});
    QCOMPARE(m_list->channelName(bad), u"Bad"_s);

    QSignalSpy counts(m_list.get(), &ProblemList::countChanged);
    save(u"Bad"_s, deployScript("return;"), bad);
    QVERIFY(waitForIdle());
    QVERIFY(m_list->channels().empty());
    QVERIFY(m_list->isCurrent(bad));
    QCOMPARE(m_list->count(), ProblemList::Count());
    QCOMPARE(counts.count(), 1);

    const ChannelId gone = save(u"Gone"_s, deployScript("("));
    QVERIFY(waitForIdle());
    QCOMPARE(m_list->count().errors, 1);
    QVERIFY(await(m_workspace->engine().channels().removeChannel(gone)).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(m_list->count().errors, 0);
    QVERIFY(m_list->problemsOf(gone).empty());
}

void tst_Problems::aLargeSiteIsListedInSteps()
{
    constexpr int count = 61;
    m_list.reset();
    for (int number = 0; number < count; ++number)
        save(u"Bad %1"_s.arg(number), deployScript("("));
    ProblemList list(m_workspace->engine().channels(), m_workspace->engine().configuration(),
                     *m_documents);
    QSignalSpy counts(&list, &ProblemList::countChanged);
    QVERIFY(waitForIdle());
    QCOMPARE(list.count().errors, count);
    QVERIFY(counts.count() > 1 && counts.count() < count / 2);
}

void tst_Problems::checksUnsavedEdits()
{
    const ChannelId id = save(u"Edited"_s);
    QVERIFY(waitForIdle());
    QVERIFY(m_list->isCurrent(id));
    const auto document = m_documents->open(id);
    QVERIFY(document->edit(u"Break it"_s, deployScript("var a = ;")).ok());
    QVERIFY(!m_list->isCurrent(id)); // what it says is of the state before
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(id), QStringList(error("syntax-error")));
    QVERIFY(m_list->isCurrent(id));
    QCOMPARE(m_workspace->engine().channels().channelConfig(id)->scripts.deploy.contains(
                 QLatin1String("var a")),
             false); // nothing was saved

    document->undoStack()->undo();
    QVERIFY(waitForIdle());
    QVERIFY(m_list->isCurrent(id));
    QCOMPARE(kinds(id), QStringList());
}

void tst_Problems::resultsOfAnOlderStateAreDropped()
{
    const ChannelId id = save(u"Edited"_s);
    QVERIFY(waitForIdle());
    QVERIFY(m_list->isCurrent(id));
    const auto document = m_documents->open(id);
    QStringList seen;
    connect(m_list.get(), &ProblemList::changed, this, [&] {
        if (m_list->isCurrent(id))
            seen << kinds(id);
    });
    for (const char *script : {"(", "return;", "}", "return 1;"})
        QVERIFY(document->edit(u"Type"_s, deployScript(script)).ok());
    // A check of the saved channel that comes back meanwhile must not count.
    save(u"Another"_s);
    QVERIFY(waitForIdle());
    QVERIFY(m_list->isCurrent(id));
    QCOMPARE(seen, QStringList());
    QCOMPARE(kinds(id), QStringList());
}

void tst_Problems::anUnsavedEditIsForgottenWithItsDocument()
{
    const ChannelId id = save(u"Edited"_s);
    auto document = m_documents->open(id);
    QVERIFY(document->edit(u"Break it"_s, deployScript("(")).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(m_list->countOf(id).errors, 1);
    document.reset();
    QVERIFY(waitForIdle());
    QCOMPARE(m_list->countOf(id).errors, 0);
}

void tst_Problems::aNeighbourThatRunsIsNoticed()
{
    const auto port = [number = QByteArray::number(testing::freePort())](PropertyTree &document) {
        document.set("sourceConnector/properties/listenerConnectorProperties/port", number);
    };
    const ChannelId first = save(u"First"_s, port);
    const ChannelId second = save(u"Second"_s, port);
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(first), QStringList(warning("shared-port")));
    QCOMPARE(kinds(second), QStringList(warning("shared-port")));
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, first)).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(second), QStringList(error("port-in-use")));
    QCOMPARE(kinds(first), QStringList(warning("shared-port")));
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Undeploy, first)).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(second), QStringList(warning("shared-port")));
}

void tst_Problems::eachPartHasLocation_data()
{
    QTest::addColumn<ProblemLocation>("place");
    QTest::addColumn<QString>("expected");
    QTest::newRow("name") << ProblemLocation{{}, ProblemPart::Summary, u"name"_s}
                          << u"channel/id/summary/name"_s;
    QTest::newRow("storage") << ProblemLocation{2, ProblemPart::Storage}
                             << u"channel/id/summary/storage"_s;
    QTest::newRow("data types") << ProblemLocation{0, ProblemPart::DataTypes}
                                << u"channel/id/summary/dataTypes"_s;
    QTest::newRow("attachments") << ProblemLocation{{}, ProblemPart::Attachments}
                                 << u"channel/id/summary/attachments"_s;
    QTest::newRow("dependencies") << ProblemLocation{{}, ProblemPart::Dependencies}
                                  << u"channel/id/summary/dependencies"_s;
    QTest::newRow("source") << ProblemLocation{0, ProblemPart::Properties, u"remotePort"_s}
                            << u"channel/id/source/remotePort"_s;
    QTest::newRow("destination") << ProblemLocation{3, ProblemPart::Properties, u"host"_s}
                                 << u"channel/id/destinations/3/host"_s;
    QTest::newRow("script") << ProblemLocation{{}, ProblemPart::Scripts, u"Deploy"_s, 4}
                            << u"channel/id/scripts/Deploy/4"_s;
    QTest::newRow("filter") << ProblemLocation{0, ProblemPart::Filter, u"1"_s, 2}
                            << u"steps/id/0/filter/1/2"_s;
    QTest::newRow("transformer") << ProblemLocation{3, ProblemPart::Transformer, u"0-1"_s}
                                 << u"steps/id/3/transformer/0-1"_s;
    QTest::newRow("response") << ProblemLocation{3, ProblemPart::ResponseTransformer, u"0"_s, 1}
                              << u"steps/id/3/response/0/1"_s;
}

void tst_Problems::eachPartHasLocation()
{
    QFETCH(ProblemLocation, place);
    QFETCH(QString, expected);
    const NavigationTarget led = ProblemList::targetFor(
        u"id"_s, {diagnostic("invalid-setting"_code), place, {}});
    QCOMPARE(led.toString(), expected);
}

void tst_Problems::clickOpensLocation()
{
    const ChannelId id = save(u"ADT in"_s, [](PropertyTree &document) {
        document.set("deployScript", "// first\n(");
        document.set("sourceConnector/properties/maxConnections", "many");
    });
    showPanel();
    const QAbstractItemModelTester tester(view()->model(),
                                          QAbstractItemModelTester::FailureReportingMode::QtTest);
    QVERIFY(waitForIdle());
    QCOMPARE(rows().size(), 3);
    QVERIFY(rows()[0].startsWith(u"ADT in | 2 errors"_s));
    QVERIFY2(rows()[1].endsWith(u"Deploy script, line 2"_s), qPrintable(rows()[1]));
    QVERIFY2(rows()[2].startsWith(u"It is \"many\", but it must be"_s), qPrintable(rows()[2]));

    QSignalSpy places(m_panel.get(), &ProblemsPanel::navigationRequested);
    const QModelIndex channel = view()->model()->index(0, 0);
    click(view()->model()->index(0, 0, channel));
    QCOMPARE(places.count(), 1);
    QCOMPARE(places.takeFirst()[0].value<NavigationTarget>(),
             (NavigationTarget::fromString(u"channel/%1/scripts/Deploy/2"_s.arg(id))));
    view()->setFocus();
    QTest::keyClick(view(), Qt::Key_Down);
    QTest::keyClick(view(), Qt::Key_Return);
    QCOMPARE(places.count(), 1);
    QCOMPARE(places.takeFirst()[0].value<NavigationTarget>(),
             (NavigationTarget::fromString(u"channel/%1/source/maxConnections"_s.arg(id))));

    click(channel); // a channel's row is only selected …
    QCOMPARE(places.count(), 0);
    QTest::keyClick(view(), Qt::Key_Enter); // … and opened by key
    QCOMPARE(places.takeFirst()[0].value<NavigationTarget>(),
             (NavigationTarget::fromString(u"channel/%1"_s.arg(id))));

    click(view()->model()->index(0, 1, channel)); // the second column as well
    QCOMPARE(places.count(), 1);
    QTest::keySequence(view(), QKeySequence::Copy);
    QVERIFY(QGuiApplication::clipboard()->text().startsWith(u"Deploy script, line 2\t"_s));
}

void tst_Problems::filterAndSeverities()
{
    save(u"Alpha"_s, deployScript("("));
    save(u"Beta"_s, deployScript("toIso(1);"));
    showPanel();
    QVERIFY(waitForIdle());
    QCOMPARE(rows().size(), 4);
    const auto *severities = find<SegmentedSwitch>("problemsSeverities");
    QVERIFY(waitForIdle());
    QCOMPARE(severities->segment(0)->text(), u"Errors 1"_s);
    QCOMPARE(severities->segment(1)->text(), u"Warnings 1"_s);
    QTest::mouseClick(severities->segment(1), Qt::LeftButton);
    QCOMPARE(rows().size(), 2);
    QVERIFY(rows()[0].startsWith(u"Alpha"_s));
    QTest::mouseClick(severities->segment(1), Qt::LeftButton);

    auto *filter = find<FilterEdit>("problemsFilter");
    QTest::keyClicks(filter, u"beta toiso"_s);
    QCOMPARE(rows().size(), 2);
    QVERIFY(rows()[0].startsWith(u"Beta"_s));
    QTest::keyClicks(filter, u" nothing"_s);
    QVERIFY(view()->isVisible() && rows().isEmpty());
    auto *link = find<LinkButton>("problemsShowAll");
    QVERIFY(link->isVisible());
    QTest::mouseClick(link, Qt::LeftButton);
    QCOMPARE(rows().size(), 4);
    QCOMPARE(filter->text(), QString());
}

void tst_Problems::keepsSelectionWhileTyping()
{
    const ChannelId id = save(u"ADT in"_s, [](PropertyTree &document) {
        document.set("deployScript", "(");
        document.set("undeployScript", "(");
    });
    showPanel();
    QVERIFY(waitForIdle());
    QCOMPARE(rows().size(), 3);
    const QModelIndex undeploy = view()->model()->index(1, 0, view()->model()->index(0, 0));
    view()->setCurrentIndex(undeploy);
    const QPersistentModelIndex selected = undeploy;
    const auto document = m_documents->open(id);
    QVERIFY(document->edit(u"Mend"_s, deployScript("return;")).ok());
    QVERIFY(waitForIdle());
    QCOMPARE(rows().size(), 2);
    QVERIFY(selected.isValid());
    QCOMPARE(view()->currentIndex().siblingAtColumn(1).data().toString(),
             u"Undeploy script, line 1"_s);
    QVERIFY(
        document->edit(u"Mend"_s, [](PropertyTree &tree) { tree.set("undeployScript", "return;"); })
            .ok());
    QVERIFY(waitForIdle());
    QVERIFY(view()->isHidden());
}

void tst_Problems::emptyStateOffersTheNextStep()
{
    const ChannelId id = save(u"Good"_s);
    QVERIFY(waitForIdle());
    QVERIFY(m_channels->find(id));
    showPanel();
    QVERIFY(waitForIdle());
    QVERIFY(m_list->isCurrent(id));
    QVERIFY(view()->isHidden());
    QVERIFY(find<QWidget>("emptyState")->isVisible());
    auto *check = find<QPushButton>("checkDestinations");
    QVERIFY(!check->isVisible()); // It needs a channel.
    m_commands->setSelection({id});
    QVERIFY(check->isVisible() && check->isEnabled());
    QVERIFY(check->toolTip().endsWith(u" of Good"_s));
}

void tst_Problems::destinationsAreTriedOnRequest()
{
    const ChannelId id = save(u"Sends"_s, [](PropertyTree &document) {
        PropertyTree &connector = document.child("destinationConnectors")->children[0];
        connector.set("transportName", "TCP Sender");
        connector.child("properties")->attributes = {
            {"class", "com.mirth.connect.connectors.tcp.TcpDispatcherProperties"}};
        connector.child("properties")->children.clear();
        connector.set("properties/remoteAddress", "127.0.0.1");
        connector.set("properties/remotePort", "1"); // nobody listens there
        connector.set("properties/template", "${message.encodedData}");
    });
    QVERIFY(waitForIdle());
    QVERIFY(m_list->isCurrent(id) && m_channels->find(id));
    QCOMPARE(kinds(id), QStringList());
    m_commands->setSelection({id});
    showPanel();
    QTest::mouseClick(find<QPushButton>("checkDestinations"), Qt::LeftButton);
    QVERIFY(m_list->isCheckingDestinations());
    QVERIFY(!find<QPushButton>("checkDestinations")->isEnabled());
    QVERIFY(waitForIdle());
    QCOMPARE(kinds(id), QStringList(warning("unreachable-destination")));
    QVERIFY(find<QPushButton>("checkDestinations")->isEnabled());
    QVERIFY2(rows().value(1).contains(u"127.0.0.1:1"_s),
             qPrintable(rows().join(QLatin1Char('\n'))));
    // It is of the channel as it was.
    const auto document = m_documents->open(id);
    QVERIFY(
        document->edit(u"Rename"_s, [](PropertyTree &tree) { tree.set("description", "x"); }).ok());
    QCOMPARE(kinds(id), QStringList());
}

void tst_Problems::theWindowCounts()
{
    save(u"Alpha"_s, deployScript("("));
    save(u"Beta"_s, deployScript("toIso(1);"));
    MainWindow window(m_workspace->engine().services());
    window.show();
    auto *count = window.findChild<QToolButton *>(u"status.problems"_s);
    QVERIFY(waitForIdle());
    QCOMPARE(count->text(), u"Problems 2"_s);
    QCOMPARE(count->accessibleDescription(), u"1 error, 1 warning"_s);
    auto *bottom = window.findChild<BottomPanel *>(u"bottom"_s);
    QVERIFY(bottom->isHidden());
    QTest::mouseClick(count, Qt::LeftButton);
    QVERIFY(!bottom->isHidden());
    auto *tree = window.findChild<QTreeView *>(u"problemsTree"_s);
    QVERIFY(tree->isVisible());
    QTest::keyClick(&window, Qt::Key_1, Qt::AltModifier);
    QVERIFY(bottom->isHidden());
}

MILLRACE_GUI_TEST(tst_Problems)

} // namespace tst_problems

#include "tst_problems.moc"
