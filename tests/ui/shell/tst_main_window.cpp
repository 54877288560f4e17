// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/example_lab.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/channel_commands/importer.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/diff/diff_view.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/send/send_dialog.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/panels/tail_panel.h"
#include "ui/shell/bottom_panel.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"
#include "ui/shell/start/start_page.h"
#include "ui/workspace/settings/configuration_page.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAccessible>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTableView>
#include <QToolButton>
#include <QTreeView>
#include <QTreeWidget>
#include <QUndoStack>

namespace tst_main_window {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_MainWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void exampleWithOneClick();
    void exampleQueuesWhileTheLabIsStopped();
    void startPageLeadsToServers();
    void channelsWithoutChannelsIsTheStartPage();
    void aFailureToStartIsDismissedOnceTheChannelRuns();
    void showsThatASaveIsWaiting();
    void theFhirExampleOpensItsFirstMessage();
    void allExamplesRunTogether();
    void templateByKeyboard();
    void reportsDuplicateNameAtField();
    void sendingToAnotherChannelResetsState();
    void fileErrorsIncludeLocation();
    void reportsDroppedFiles();
    void importOffersDeploy();
    void firstDeployShowsAccesses();
    void reviewCoversFoldersAndLibraries();
    void conflictingTemplateIsShownAsDiff();
    void exportsAllSelectedChannels();
    void quitNamesRunningChannelsAndQueues();
    void confirmsImportOverExisting();
    void aChannelMadeThisMomentCanBeOpened();
    void copiesLeaveSharedPartsUnchanged();
    void deployingSavesFirst();
    void offersNewAddressForQueuedMessages();
    void failedSavePreventsDeploy();
    void lifecycleFromTheHeader();
    void removeWarnsAboutDataLoss();
    void sendsTheFilesBytes();
    void sendsTextWithCarriageReturns();
    void editedContentKeepsItsLineEnds_data();
    void editedContentKeepsItsLineEnds();
    void resendsWithTheSourceMap();
    void failuresStayInTheWindow();
    void errorsLeadToTheirMessages();
    void logIsShown();
    void logFollowsFromItsOpening();
    void panesByKey();
    void tabFollowsTheReadingOrder();
    void layoutIsRemembered();
    void everythingHasAName();
    void lastTabLeavesAPage();
    void quitPromptsForUnsavedChanges();
    void failedSaveDoesNotQuitLater();
    void discardedEditsOutliveAFailedOpening();
    void hiddenStepsPageClosesWithWindow();
    void unsavedEditsComeBack();
    void everyEditorSurvivesACrash();

private:
    template<typename T>
    T *find(const char *name) const
    {
        return m_window->findChild<T *>(QLatin1String(name));
    }
    MessageBar *notice() const { return find<MessageBar>("notice"); }
    MessageBar *question() const { return find<MessageBar>("question"); }
    MessageBar *importQuestion() const { return find<MessageBar>("importQuestion"); }
    void clickInDialog(const char *button) const;
    void clickLink(QWidget *bar, const QString &text) const;
    void click(QWidget *widget) const { QTest::mouseClick(widget, Qt::LeftButton); }
    QAction *action(const QString &text) const;
    const ChannelSnapshot *channel(const QString &name);
    ChannelId deployed(const QString &name);
    void type(const NavigationTarget &location, const char *field, const QString &text);

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MainWindow> m_window;
    std::vector<ChannelSnapshot> m_snapshots;
};

void tst_MainWindow::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->resize(1440, 900);
    m_window->registry()->run(u"view.channelList"_s);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

void tst_MainWindow::cleanup()
{
    m_window.reset();
    m_workspace.reset();
}

void tst_MainWindow::clickLink(QWidget *bar, const QString &text) const
{
    for (LinkButton *link : bar->findChildren<LinkButton *>()) {
        if (link->text() == text) {
            click(link);
            return;
        }
    }
    QFAIL(qPrintable(u"no link "_s + text));
}

void tst_MainWindow::clickInDialog(const char *button) const
{
    QVERIFY(waitForIdle());
    const QWidget *dialog = QApplication::activeModalWidget();
    QVERIFY(dialog);
    auto *found = dialog->findChild<QAbstractButton *>(QLatin1String(button));
    QVERIFY(found);
    found->click();
    QVERIFY(waitForIdle());
}

QAction *tst_MainWindow::action(const QString &text) const
{
    for (QAction *action : m_window->actions()) {
        if (action->text().remove(QLatin1Char('&')) == text)
            return action;
    }
    return nullptr;
}

const ChannelSnapshot *tst_MainWindow::channel(const QString &name)
{
    m_snapshots = m_workspace->engine().channels().snapshots();
    for (const ChannelSnapshot &snapshot : m_snapshots) {
        if (snapshot.name == name)
            return &snapshot;
    }
    return nullptr;
}

// A started channel that keeps nothing, selected in the window.
ChannelId tst_MainWindow::deployed(const QString &name)
{
    const int port = freePort();
    const Result<ImportOutcome> outcome = await(m_workspace->engine().channels().importXml(
        fillTemplate(channelTemplates()[1], {name, port, {}})));
    const ChannelId id = outcome.ok() ? outcome->channels.front() : ChannelId();
    [&] {
        QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
        QVERIFY(waitForIdle());
        QVERIFY(find<QTreeView>("workspaceTree")
                    ->model()
                    ->match(find<QTreeView>("workspaceTree")->model()->index(0, 0), Qt::DisplayRole,
                            name, 1, Qt::MatchExactly)
                    .size()
                == 1);
    }();
    auto *tree = find<QTreeView>("workspaceTree");
    for (const QModelIndex &index :
         tree->model()->match(tree->model()->index(0, 0), Qt::DisplayRole, name, 1,
                              Qt::MatchExactly | Qt::MatchRecursive))
        QTest::mouseClick(tree->viewport(), Qt::LeftButton, {}, tree->visualRect(index).center());
    // The window hears of it a moment later.
    [&] {
        QVERIFY(waitForIdle());
        QVERIFY(m_window->registry()->find(u"channel.sendMessage"_s)->isEnabled());
    }();
    return id;
}

// Into a field of a channel's editor, which is left modified.
void tst_MainWindow::type(const NavigationTarget &location, const char *field, const QString &text)
{
    m_window->navigateTo(location);
    auto *line = m_window->pages()->current()->findChild<QLineEdit *>(QLatin1String(field));
    QVERIFY(line);
    line->setFocus();
    line->selectAll();
    QTest::keyClicks(line, text);
    QVERIFY(m_window->pages()->current()->isModified());
}

void tst_MainWindow::startPageLeadsToServers()
{
    click(find<QAbstractButton>("startServer"));
    QVERIFY(waitForIdle());
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Servers);
}

void tst_MainWindow::channelsWithoutChannelsIsTheStartPage()
{
    m_window->navigateTo({PageId::Dashboard});
    const Page *channels = m_window->pages()->current();
    const auto *list = channels->findChild<QWidget *>(u"dashboardTree"_s);
    QVERIFY(channels->findChild<StartPage *>()->isVisible() && !list->isVisible());

    const ChannelId id = deployed(u"First"_s);
    m_window->navigateTo({PageId::Dashboard});
    QVERIFY(waitForIdle() && list->isVisible());
    QTRY_VERIFY(!channels->findChild<StartPage *>());

    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Undeploy, id)));
    QVERIFY(await(m_workspace->engine().channels().removeChannel(id)));
    QVERIFY(waitForIdle() && !list->isVisible());
    click(channels->findChild<QAbstractButton *>(u"startExample"_s));
    QVERIFY(waitForIdle() && list->isVisible() && channel(u"ADT example"_s));
}

void tst_MainWindow::exampleWithOneClick()
{
    PageArea *pages = m_window->pages();
    QCOMPARE(pages->current(), find<StartPage>("startPage"));
    click(find<QAbstractButton>("startExample"));
    QVERIFY(waitForIdle());
    QVERIFY(notice()->isVisible() && notice()->text().contains(u"is running"_s));
    QVERIFY(waitForExampleLab(m_workspace->engine().messages(), 5));
    const ChannelSnapshot *example = channel(u"ADT example"_s);
    QVERIFY(example);
    QCOMPARE(example->state, ChannelState::Started);
    QCOMPARE(example->statistics.current.received, 5);
    QCOMPARE(example->statistics.current.error, 0);

    clickLink(notice(), u"View messages"_s);
    auto *page = qobject_cast<MessagesPage *>(pages->current());
    QVERIFY(page);
    MessageBrowser *browser = page->browser();
    QVERIFY(waitForIdle());
    QCOMPARE(browser->table()->model()->rowCount(), 5);

    // The first message has something at every stage that the example is there to show.
    const Result<Message> message = await(
        m_workspace->engine().messages().loadMessage(example->id, 1));
    QVERIFY(message.ok());
    const ConnectorMessage &source = message->connectorMessages[0];
    QVERIFY(source.raw && source.raw->data.startsWith("MSH|"));
    QVERIFY(source.transformed && source.transformed->data.contains("<HL7Message>"));
    QVERIFY(source.encoded && source.encoded->data.contains("SAMPLESON")); // "Sampleson" came in
    QCOMPARE(source.metaData.count(u"MRN"_s), size_t(1));
    const ConnectorMessage &lab = message->connectorMessages[1];
    QCOMPARE(lab.status, MessageStatus::Sent);
    QVERIFY(lab.raw && lab.transformed && lab.encoded && lab.sent);
    QVERIFY(lab.sent->data.contains("|LABSYS|LAB|20260302100507||ADT^A01|"));
    QVERIFY(lab.response && lab.response->message.contains("MSA|AA|MSG00001"));

    // Opening it again reuses the existing one.
    QCOMPARE(example->id, exampleChannelId());
    action(u"Start page"_s)->trigger();
    click(find<QAbstractButton>("startExample"));
    QVERIFY(waitForIdle());
    QVERIFY(pages->current()->findChild<QTreeView *>(u"dashboardTree"_s));
    QCOMPARE(channel(u"ADT example"_s)->statistics.current.received, 5);
}

void tst_MainWindow::exampleQueuesWhileTheLabIsStopped()
{
    MessageService &messages = m_workspace->engine().messages();
    click(find<QAbstractButton>("startExample"));
    QVERIFY(waitForIdle() && waitForExampleLab(messages, 5));
    auto *lab = find<QAbstractButton>("exampleLab");
    QVERIFY(lab->isVisible());
    click(lab);
    QTRY_COMPARE_WITH_TIMEOUT(lab->text(), u"Start the lab"_s, pollTimeoutMs);

    click(find<QAbstractButton>("exampleSend"));
    find<QAbstractButton>("exampleSend")->click(); // Ignored during the first series.
    QTRY_COMPARE_WITH_TIMEOUT(channel(u"ADT example"_s)->statistics.current.queued, 20,
                              pollTimeoutMs);
    QVERIFY(waitForIdle());
    QCOMPARE(QDir(m_workspace->engine().dataDir() + u"/out/archive"_s, u"*-25.hl7"_s).count(), 1u);
    QCOMPARE(channel(u"ADT example"_s)->statistics.current.received, 25);

    click(find<QAbstractButton>("exampleThreads"));
    const QAbstractItemModel *threads =
        m_window->pages()->current()->findChild<QTableView *>()->model();
    const auto cell = [threads](int column) { return threads->index(0, column).data().toString(); };
    QTRY_COMPARE_WITH_TIMEOUT(cell(4), u"Waiting to retry"_s, pollTimeoutMs);
    QCOMPARE((QStringList{cell(0), cell(1), cell(2)}.join(u'|')), u"ADT example|D1 Lab|6"_s);

    m_window->navigateTo({PageId::Dashboard});
    click(find<QAbstractButton>("exampleLab"));
    QVERIFY(waitForExampleLab(messages, 6));
}

void tst_MainWindow::aFailureToStartIsDismissedOnceTheChannelRuns()
{
    Engine &engine = m_workspace->engine();
    const int port = freePort();
    std::vector<ChannelId> ids;
    for (const QString &name : {u"First"_s, u"Second"_s}) {
        const Result<ImportOutcome> outcome = await(
            engine.channels().importXml(fillTemplate(channelTemplates()[1], {name, port, {}})));
        QVERIFY(outcome.ok());
        ids.push_back(outcome->channels.front());
    }
    QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, ids[0])).ok());
    QVERIFY(waitForIdle());
    m_window->pages()->context().commands.run(ChannelCommands::Command::Deploy, ids[1]);
    QVERIFY(waitForIdle());
    QVERIFY(notice()->hasMessage() && notice()->text().contains(u"could not be deployed"_s));

    QVERIFY(await(engine.deployment().apply(ChannelAction::Undeploy, ids[0])).ok());
    QVERIFY(waitForIdle() && notice()->hasMessage());
    QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, ids[1])).ok());
    QVERIFY(waitForIdle());
    QVERIFY(!notice()->hasMessage());
}

void tst_MainWindow::showsThatASaveIsWaiting()
{
    const auto document = m_window->pages()->context().documents.open(deployed(u"Lab"_s));
    QVERIFY(document->edit({}, [](PropertyTree &tree) { tree.set("description", "New"); }).ok());
    const auto *ongoing = m_window->findChild<QLabel *>(u"statusOngoing"_s);
    QString shown;
    connect(document.get(), &ChannelDocument::savingChanged, document.get(), [&](bool isSaving) {
        if (isSaving)
            shown = ongoing->text();
    });
    document->save();
    QVERIFY(waitForIdle());
    QCOMPARE(shown, u"Saving…"_s);
    QVERIFY(ongoing->isHidden());
}

void tst_MainWindow::theFhirExampleOpensItsFirstMessage()
{
    m_window->registry()->run(u"help.fhirExample"_s);
    QVERIFY(waitForIdle());
    auto *page = qobject_cast<MessagesPage *>(m_window->pages()->current());
    QVERIFY(page);
    QCOMPARE(page->browser()->shownMessage(), MessageId(1));
}

void tst_MainWindow::allExamplesRunTogether()
{
    for (const char *button : {"example0", "example1", "example2"}) {
        action(u"Start page"_s)->trigger();
        click(find<QAbstractButton>(button));
        QVERIFY(waitForIdle());
    }
    const std::pair<Example, QString> names[] = {{Example::Admissions, u"ADT example"_s},
                                                 {Example::Fhir, u"HL7 to FHIR"_s},
                                                 {Example::Database, u"HL7 to Database"_s}};
    for (const auto &[example, name] : names) {
        const ChannelSnapshot *running = channel(name);
        QVERIFY2(running, qPrintable(name));
        QCOMPARE(running->id, exampleChannelId(example));
        QCOMPARE(running->state, ChannelState::Started);
        QCOMPARE(running->statistics.current.received, 5);
        QCOMPARE(running->statistics.current.error, 0);
        QVERIFY(running->statistics.current.sent >= 5);
    }
    QVERIFY(QFile::exists(m_workspace->engine().dataDir() + u"/out/millrace-example.db"_s));
    QCOMPARE(QDir(m_workspace->engine().dataDir() + u"/out/fhir"_s, u"*-5.json"_s).count(), 1u);
}

void tst_MainWindow::templateByKeyboard()
{
    QTest::keyClick(m_window.get(), Qt::Key_N, Qt::ControlModifier);
    QCOMPARE(QApplication::focusWidget(), find<QWidget>("template0"));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Right);
    QCOMPARE(QApplication::focusWidget(), find<QWidget>("template1"));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    QCOMPARE(QApplication::focusWidget(), find<QWidget>("templateName"));
    QTest::keyClicks(QApplication::focusWidget(), u"Ward <3> & more"_s);
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    QVERIFY(waitForIdle());
    QVERIFY(channel(u"Ward <3> & more"_s)
            && channel(u"Ward <3> & more"_s)->state == ChannelState::Started);
    QVERIFY(notice()->text().contains(u"It listens on 127.0.0.1:"_s));

    // The notice stayed after a command or a script had stopped the channel.
    const ChannelId id = channel(u"Ward <3> & more"_s)->id;
    QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Undeploy, id)).ok());
    QTRY_VERIFY_WITH_TIMEOUT(!notice()->isVisible(), pollTimeoutMs);
}

// The form closed, and what was typed was lost.
void tst_MainWindow::reportsDuplicateNameAtField()
{
    deployed(u"Ward"_s);
    m_window->navigateTo(targetAt(u"start"_s, {}, {u"template"_s, u"3"_s}));
    auto *create = find<QAbstractButton>("templateCreate");
    QCOMPARE(create->text(), u"Create"_s); // a blank one is not deployed
    auto *name = find<QLineEdit>("templateName");
    name->selectAll();
    QTest::keyClicks(name, u"Ward"_s);
    QTest::keyClick(name, Qt::Key_Return);
    QVERIFY(name->isVisible() && name->text() == u"Ward"_s);
    QVERIFY(find<QWidget>("templateNameProblem")->isVisible());
    QTest::keyClicks(name, u" 2"_s);
    QVERIFY(!find<QWidget>("templateNameProblem")->isVisible());
    click(create);
    QVERIFY(waitForIdle());
    QVERIFY(channel(u"Ward 2"_s));
    QVERIFY(m_window->pages()->current()->location().page == PageId::Channel);
}

void tst_MainWindow::fileErrorsIncludeLocation()
{
    const QString broken = m_workspace->file(
        u"broken.xml"_s, "<channel>\n  <id>1</id>\n  <name>x</nam>\n</channel>");
    m_window->openFiles({broken});
    QVERIFY(waitForIdle());
    QVERIFY(notice()->isVisible());
    const QString text = notice()->text();
    QCOMPARE(notice()->kind(), MessageBar::Kind::Error);
    QVERIFY2(text.contains(u"broken.xml"_s) && text.contains(u"line 3"_s), qPrintable(text));
    QVERIFY(text.contains(u"column"_s));
    QVERIFY(m_workspace->engine().channels().snapshots().empty());

    m_window->openFiles({u"/nowhere/at/all.xml"_s});
    QVERIFY(notice()->text().contains(u"all.xml"_s));
}

void tst_MainWindow::reportsDroppedFiles()
{
    QCOMPARE(fileKind("MSH|^~\\&|A"), FileKind::Message);
    QCOMPARE(fileKind("<ClinicalDocument/>"), FileKind::Message);
    QCOMPARE(
        fileKind(
            "\xEF\xBB\xBF<?xml version=\"1.0\"?>\n<!-- c --><channelGroup version=\"4.5.2\"/>"),
        FileKind::ChannelFile);
    QCOMPARE(fileKind({}), FileKind::Message);

    QMimeData data;
    data.setUrls(
        {QUrl::fromLocalFile(m_workspace->file(u"no-ending"_s, exampleChannel(freePort()))),
         QUrl::fromLocalFile(m_workspace->file(u"a.hl7"_s, "MSH|^~\\&|A\r"))});
    QDragEnterEvent enter(QPoint(100, 100), Qt::CopyAction, &data, Qt::LeftButton, {});
    QApplication::sendEvent(m_window.get(), &enter);
    QVERIFY(enter.isAccepted());
    QDropEvent drop(QPointF(100, 100), Qt::CopyAction, &data, Qt::LeftButton, {});
    QApplication::sendEvent(m_window.get(), &drop);
    QVERIFY(waitForIdle());
    QVERIFY(channel(u"ADT example"_s));
    const auto *dialog = find<SendDialog>("sendDialog");
    QVERIFY(dialog && dialog->isVisible());
    QCOMPARE(dialog->content(), QByteArray("MSH|^~\\&|A\r"));
}

void tst_MainWindow::importOffersDeploy()
{
    m_window->openFiles({m_workspace->file(u"adt.xml"_s, exampleChannel(freePort()))});
    QVERIFY(waitForIdle());
    QVERIFY(notice()->isVisible());
    QVERIFY(notice()->text().contains(u"Imported ADT example"_s));
    clickLink(notice(), u"Deploy now"_s);
    clickInDialog("reviewDeploy");
    QVERIFY(channel(u"ADT example"_s)->state == ChannelState::Started);
}

void tst_MainWindow::firstDeployShowsAccesses()
{
    const int port = freePort();
    PropertyTree document = authoring::readChannelFile(exampleChannel(port))->document;
    document.set("undeployScript", "if (false) java.lang.Runtime.getRuntime().exec('wipe');");
    m_window->openFiles({m_workspace->file(u"adt.xml"_s, writeProperties(document))});
    QVERIFY(waitForIdle());
    clickLink(notice(), u"Deploy now"_s);
    QVERIFY(waitForIdle());
    const auto *tree = find<QTreeWidget>("reviewAccesses");
    QVERIFY(tree);
    const auto targetOf = [tree](const QString &kind) {
        const auto rows = tree->findItems(kind, Qt::MatchExactly | Qt::MatchRecursive);
        return rows.isEmpty() ? QString() : rows.front()->text(1);
    };
    QVERIFY(targetOf(u"Runs programs"_s).contains(u"exec('wipe')"_s));
    QCOMPARE(targetOf(u"Listens on"_s), u"127.0.0.1:%1"_s.arg(port));
    clickInDialog("reviewCancel");
    QCOMPARE(channel(u"ADT example"_s)->state, ChannelState::Undeployed);

    // Cloning is no way around the review, and deploying ends it.
    m_window->navigateTo({PageId::Channel, exampleChannelId()});
    m_window->registry()->run(u"channel.clone"_s);
    QVERIFY(waitForIdle());
    m_window->registry()->run(u"channel.deploy"_s);
    clickInDialog("reviewDeploy");
    QCOMPARE(channel(u"ADT example copy"_s)->state, ChannelState::Started);
    QVERIFY(!channel(u"ADT example copy"_s)->needsReview);
}

void tst_MainWindow::reviewCoversFoldersAndLibraries()
{
    Engine &engine = m_workspace->engine();
    const ChannelId id = exampleChannelId();
    PropertyTree document = authoring::readChannelFile(exampleChannel(freePort()))->document;
    document.set("sourceConnector/transportName", "File Reader");
    document.set("sourceConnector/properties/host", "${inbox}");
    document.set("sourceConnector/properties/errorReadingAction", "DELETE");
    document.set("sourceConnector/properties/afterProcessingAction", "MOVE");
    document.set("sourceConnector/properties/moveToDirectory", "C:\\done");
    WorkspaceSettings settings = engine.configuration().workspaceSettings();
    settings.pathMappings = u"C:=/srv/c"_s;
    QVERIFY(await(engine.configuration().saveWorkspaceSettings(settings, Unconditional())).ok());
    QVERIFY(await(engine.channels().importUntrusted(writeProperties(document), {})).ok());
    const CodeTemplate code{u"urls"_s,
                            "a = 'jdbc:postgresql:lab';\nnew java.net.URL(b);",
                            {CodeContext::Deploy},
                            u"c1"_s};
    QVERIFY(await(engine.configuration().saveCodeTemplateLibraries(
                      {{u"l1"_s, u"Lab"_s, {}, 1, false, {id}, {}, {code}}}, Unconditional()))
                .ok());

    const auto reviews = await(engine.deployment().review({id}));
    QVERIFY(reviews.ok() && reviews->imports.size() == 1);
    std::map<ChannelAccess::Kind, QString> targets;
    for (const ChannelAccess &use : reviews->imports.front().accesses)
        targets[use.kind] += use.target;
    QVERIFY(targets[ChannelAccess::Kind::DeletesFiles].contains(u"${inbox}"_s));
    QCOMPARE(targets[ChannelAccess::Kind::MovesFiles], u"C:\\done → /srv/c/done"_s);
    QVERIFY(!targets.contains(ChannelAccess::Kind::UsesDatabase));
    QVERIFY(targets[ChannelAccess::Kind::Connects].contains(u"URL"_s));
    QVERIFY(!targets.contains(ChannelAccess::Kind::RunsPrograms));
}

void tst_MainWindow::conflictingTemplateIsShownAsDiff()
{
    ConfigurationService &configuration = m_workspace->engine().configuration();
    const ChannelId id = deployed(u"Lab"_s);
    const CodeTemplate mine{u"pad"_s, "var mine;", {CodeContext::Deploy}, u"c1"_s};
    QVERIFY(await(configuration.saveCodeTemplateLibraries(
                      {{u"l1"_s, u"Text"_s, {}, 1, false, {id}, {}, {mine}}}, Unconditional()))
                .ok());
    QByteArray xml = await(m_workspace->engine().channels().exportChannel(id)).value();
    xml.replace("var mine;", "var theirs;").replace("<revision>1<", "<revision>9<");
    const auto importCopy = [&] {
        m_window->openFiles({m_workspace->file(u"lab.xml"_s, xml)});
        QVERIFY(waitForIdle());
        clickLink(importQuestion(), u"Import as copy"_s);
        QVERIFY(waitForIdle());
    };
    const auto code = [&] {
        return configuration.codeTemplateLibraries().front().templates.front().code;
    };

    importCopy();
    const auto *diff = find<QPlainTextEdit>("diff");
    QVERIFY(diff && diff->toPlainText().contains(u"Text / pad\n- var mine;\n+ var theirs;"_s));
    clickInDialog("importKeep");
    QCOMPARE(code(), mine.code);
    QVERIFY(notice()->text().contains(u"Changes not applied: Code templates."_s));

    importCopy();
    clickInDialog("accept.code-templates");
    clickInDialog("importApply");
    QCOMPARE(code(), QByteArray("var theirs;"));
    QCOMPARE(m_workspace->engine().channels().snapshots().size(), size_t(3));
}

void tst_MainWindow::exportsAllSelectedChannels()
{
    deployed(u"One"_s);
    deployed(u"Two"_s);
    const QDir folder = QFileInfo(m_workspace->file(u"One.xml"_s, "older")).dir();
    m_window->navigateTo({PageId::Dashboard});
    QVERIFY(waitForIdle());
    find<QTreeView>("dashboardTree")->selectAll();
    m_window->registry()->run(u"channel.export"_s);
    auto *dialog = m_window->findChild<QFileDialog *>();
    QVERIFY(dialog);
    dialog->setDirectory(folder);
    static_cast<QDialog *>(dialog)->accept();
    QVERIFY(waitForIdle());
    QCOMPARE(folder.entryList({u"*.xml"_s}).join(u'|'), u"One (2).xml|One.xml|Two.xml"_s);
}

void tst_MainWindow::quitNamesRunningChannelsAndQueues()
{
    Engine &engine = m_workspace->engine();
    QByteArray xml = exampleChannel(freePort());
    xml.replace("<queueEnabled>false<", "<queueEnabled>true<");
    const ChannelId id = exampleChannelId();
    QVERIFY(await(engine.channels().importXml(xml)).ok());
    QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)).ok());
    QVERIFY(await(engine.deployment().stopConnector(id, 1)).ok());
    RawMessage message;
    message.content = sampleMessages().front().content;
    QVERIFY(await(engine.messages().send(id, message)).ok());
    QTRY_COMPARE_WITH_TIMEOUT(channel(u"ADT example"_s)->statistics.current.queued, 1,
                              pollTimeoutMs);

    // The question about unsaved edits ends when they are saved.
    type(targetAt(u"channel"_s, id, {u"summary"_s, u"name"_s}), "field.name", u"Lab"_s);
    m_window->close();
    QVERIFY(question()->text().contains(u"stop receiving and sending: ADT example."_s));
    m_window->registry()->run(u"file.save"_s);
    QVERIFY(waitForIdle());
    QVERIFY(m_window->isVisible() && !question()->isVisible());

    m_window->close();
    QVERIFY(m_window->isVisible());
    QVERIFY2(question()->text().contains(u"runs again: Lab (1)."_s),
             qPrintable(question()->text()));
    clickLink(question(), u"Stop channels and quit"_s);
    QVERIFY(!m_window->isVisible());
}

// An edited channel was lost to an older file of it, with only a green "Imported".
void tst_MainWindow::confirmsImportOverExisting()
{
    Engine &engine = m_workspace->engine();
    const QString file = m_workspace->file(u"adt.xml"_s, exampleChannel(freePort()));
    m_window->openFiles({file});
    QVERIFY(waitForIdle());
    QVERIFY(notice()->text().contains(u"Imported ADT example"_s));
    const ChannelId id = exampleChannelId();
    const auto description = [&] {
        return engine.channels().channelConfig(id)->document.value("description");
    };
    PropertyTree document = engine.channels().channelConfig(id)->document;
    document.set("description", "Mine");
    QVERIFY(await(engine.channels().saveChannel(*authoring::readChannel(document), Unconditional()))
                .ok());

    const auto isAsked = [this] {
        return importQuestion()->isVisible()
            && importQuestion()->text().contains(
                u"ADT example already exists in this workspace."_s);
    };
    m_window->openFiles({file});
    QVERIFY(waitForIdle());
    QVERIFY(isAsked());
    QVERIFY(!importQuestion()->text().contains(u"unsaved"_s));
    click(importQuestion()->findChild<QWidget *>(u"messageBarClose"_s));
    QVERIFY(!importQuestion()->isVisible());
    QCOMPARE(description(), QByteArray("Mine"));
    QCOMPARE(engine.channels().snapshots().size(), size_t(1));

    // Its cross means no as well: what comes later asks nothing about it.
    m_window->openFiles({file});
    QVERIFY(waitForIdle());
    QVERIFY(isAsked());
    click(importQuestion()->findChild<QWidget *>(u"messageBarClose"_s));
    m_window->openFiles({m_workspace->file(
        u"other.xml"_s, fillTemplate(channelTemplates()[1], {u"Other"_s, freePort(), {}}))});
    QVERIFY(waitForIdle());
    QVERIFY(channel(u"Other"_s));
    QVERIFY(!isAsked());
    QCOMPARE(description(), QByteArray("Mine"));

    // Other imports and their notices proceed while the question is open. Escape cancels it.
    m_window->openFiles({file});
    QVERIFY(waitForIdle());
    m_window->openFiles({m_workspace->file(
        u"third.xml"_s, fillTemplate(channelTemplates()[1], {u"Third"_s, freePort(), {}}))});
    QVERIFY(waitForIdle());
    QVERIFY(notice()->text().contains(u"Imported Third"_s));
    QVERIFY(isAsked());
    QTest::keyClick(m_window.get(), Qt::Key_Escape);
    QVERIFY(!isAsked());
    QCOMPARE(notice()->text().trimmed(), u"Not imported: adt.xml."_s);
    QCOMPARE(description(), QByteArray("Mine"));

    m_window->openFiles({file});
    QVERIFY(waitForIdle());
    QVERIFY(isAsked());
    clickLink(importQuestion(), u"Import as copy"_s);
    QVERIFY(waitForIdle());
    QVERIFY(channel(u"ADT example copy"_s));
    QVERIFY(channel(u"ADT example copy"_s)->id != id);
    QCOMPARE(description(), QByteArray("Mine"));

    type(targetAt(u"channel"_s, id, {u"summary"_s, u"name"_s}), "field.name", u"Half done"_s);
    const Page *page = m_window->pages()->current();
    m_window->openFiles({file});
    QVERIFY(waitForIdle());
    QVERIFY(isAsked());
    QVERIFY2(importQuestion()->text().contains(u"discards unsaved edits of Half done"_s),
             qPrintable(importQuestion()->text()));
    clickLink(importQuestion(), u"Replace"_s);
    QVERIFY(waitForIdle());
    QVERIFY(description() != "Mine");
    QVERIFY(!page->isModified());
    QCOMPARE(page->title(), u"ADT example"_s);
}

void tst_MainWindow::copiesLeaveSharedPartsUnchanged()
{
    Engine &engine = m_workspace->engine();
    QVERIFY(await(engine.channels().importXml(exampleChannel(freePort()))).ok());
    const ChannelId id = exampleChannelId();
    CodeTemplate shared;
    shared.id = u"c1"_s;
    shared.name = u"route"_s;
    shared.code = "function route(message) {\n    router.routeMessageByChannelId('" + id.toUtf8()
        + "', message);\n}\n";
    QVERIFY(await(engine.configuration().saveCodeTemplateLibraries(
                      {{u"l1"_s, u"Routes"_s, {}, 1, false, {id}, {}, {shared}}}, Unconditional()))
                .ok());
    QVERIFY(
        await(engine.configuration().saveConfigurationMap({{u"target"_s, id, {}}}, Unconditional()))
            .ok());
    const auto backup = await(engine.configuration().exportWorkspace());
    QVERIFY(backup.ok());
    m_window->openFiles({m_workspace->file(u"backup.xml"_s, *backup)});
    QVERIFY(waitForIdle());
    QVERIFY(importQuestion()->isVisible()
            && importQuestion()->text().contains(u"already exists in this workspace"_s));
    clickLink(importQuestion(), u"Import as copy"_s);
    QVERIFY(waitForIdle());
    QVERIFY(channel(u"ADT example copy"_s));
    const std::vector<CodeTemplateLibrary> libraries =
        engine.configuration().codeTemplateLibraries();
    QCOMPARE(libraries.size(), size_t(1));
    QCOMPARE(libraries.front().templates.front().code, shared.code);
    QVERIFY(libraries.front().isEnabledFor(channel(u"ADT example copy"_s)->id));
    QCOMPARE(engine.configuration().configurationMap().front().value, id);
}

// It deployed what was saved, without a word about what was edited.
void tst_MainWindow::deployingSavesFirst()
{
    const ChannelId id = deployed(u"Edited"_s);
    const int port = freePort();
    const int revision = channel(u"Edited"_s)->revision;
    type(targetAt(u"channel"_s, id, {u"source"_s, u"listenerConnectorProperties/port"_s}),
         "field.properties/listenerConnectorProperties/port", QString::number(port));
    QSignalSpy reported(qobject_cast<ChannelCommands *>(action(u"Deploy"_s)->parent()),
                        &ChannelCommands::deployed);
    QTest::keyClick(m_window.get(), Qt::Key_P, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(channel(u"Edited"_s)->deployedRevision, revision + 1);
    QCOMPARE(reported.size(), 1);
    QCOMPARE(reported.front().front().toString(), u"Edited is deployed."_s);
    QVERIFY(!m_window->pages()->current()->isModified());
    QVERIFY(channel(u"Edited"_s)->connectors.front().endpoint.endsWith(QString::number(port)));

    const auto rename = [](PropertyTree &tree) { tree.set("name", "Renamed"); };
    QVERIFY(m_window->documents().open(id)->edit(u"Rename"_s, rename).ok());
    QTest::keyClick(m_window.get(), Qt::Key_P, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(waitForIdle());
    QCOMPARE(reported.back().front().toString(), u"Renamed is deployed."_s);
}

void tst_MainWindow::offersNewAddressForQueuedMessages()
{
    const ChannelId id = deployed(u"Feed"_s);
    Engine &engine = m_workspace->engine();
    const auto redeployWithTarget = [&](const QByteArray &target) {
        PropertyTree document = engine.channels().channelConfig(id)->document;
        document.set("properties/messageStorageMode", "DEVELOPMENT");
        PropertyTree *writer = document.find("destinationConnectors/connector/properties");
        writer->set("destinationConnectorProperties/queueEnabled", "true");
        writer->set("channelId", target);
        QVERIFY(
            await(engine.channels().saveChannel(readChannel(document)->channel, Unconditional()))
                .ok());
        QVERIFY(waitForIdle());
        m_window->registry()->run(u"channel.deploy"_s);
        QVERIFY(waitForIdle());
    };
    redeployWithTarget("retired");
    QVERIFY(await(engine.messages().send(id, someMessage())).ok());
    redeployWithTarget("none");
    QVERIFY2(question()->text().contains(u"queued for retired; the new address is none."_s),
             qPrintable(question()->text()));
    QCOMPARE(channel(u"Feed"_s)->statistics.current.queued, qint64(1));
    clickLink(question(), u"Send to the new address"_s);
    QTRY_COMPARE_WITH_TIMEOUT(channel(u"Feed"_s)->statistics.current.sent, qint64(1),
                              pollTimeoutMs);
}

void tst_MainWindow::failedSavePreventsDeploy()
{
    deployed(u"Taken"_s);
    const ChannelId id = deployed(u"Mine"_s);
    const int revision = channel(u"Mine"_s)->deployedRevision;
    type(targetAt(u"channel"_s, id, {u"summary"_s, u"name"_s}), "field.name", u"Taken"_s);
    QTest::keyClick(m_window.get(), Qt::Key_P, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(waitForIdle());
    QVERIFY(notice()->isVisible()
            && notice()->text().contains(u"was not deployed because it could not be saved."_s));
    QCOMPARE(channel(u"Mine"_s)->deployedRevision, revision);
    QVERIFY(m_window->pages()->current()->isModified());
}

void tst_MainWindow::lifecycleFromTheHeader()
{
    m_window->navigateTo({PageId::Channel, deployed(u"Header"_s)});
    auto *state = find<QToolButton>("channelState");
    const auto choose = [state](const QString &text) {
        Q_EMIT state->menu()->aboutToShow();
        for (QAction *entry : state->menu()->actions()) {
            if (entry->text().remove(u'&') == text)
                entry->trigger();
        }
        return waitForIdle();
    };
    QVERIFY(choose(u"Stop"_s));
    QVERIFY(channel(u"Header"_s)->state == ChannelState::Stopped);
    QCOMPARE(state->text(), u"Stopped"_s);
    QVERIFY(choose(u"Start"_s));
    QVERIFY(channel(u"Header"_s)->state == ChannelState::Started);
    m_window->registry()->run(u"channel.undeploy"_s);
    QVERIFY(waitForIdle());
    QVERIFY(channel(u"Header"_s)->state == ChannelState::Undeployed);
    QTest::keyClick(m_window.get(), Qt::Key_P, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(waitForIdle());
    QVERIFY(channel(u"Header"_s)->state == ChannelState::Started);
}

void tst_MainWindow::removeWarnsAboutDataLoss()
{
    const ChannelId id = deployed(u"Doomed"_s);
    QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
    QTest::keyClick(m_window.get(), Qt::Key_M,
                    Qt::ControlModifier); // its messages are open meanwhile
    QVERIFY(waitForIdle());
    QVERIFY(m_window->findChild<MessageBrowser *>());
    QCOMPARE(channel(u"Doomed"_s)->statistics.lifetime.received, 1);
    QVERIFY(waitForIdle());
    action(u"Delete channel…"_s)->trigger();
    QVERIFY(waitForIdle());
    QVERIFY(question()->text().contains(u"Delete Doomed?"_s));
    clickLink(question(), u"Keep channel"_s);
    QVERIFY(!question()->isVisible());
    QVERIFY(channel(u"Doomed"_s));
    action(u"Delete channel…"_s)->trigger();
    clickLink(question(), u"Delete channel and messages"_s);
    QVERIFY(waitForIdle());
    QVERIFY(!channel(u"Doomed"_s));
    QVERIFY(!m_window->findChild<MessageBrowser *>());
}

void tst_MainWindow::sendsTheFilesBytes()
{
    const ChannelId id = deployed(u"Bytes"_s);
    QTest::keyClick(m_window.get(), Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
    auto *dialog = find<SendDialog>("sendDialog");
    QVERIFY(dialog);
    const QByteArray bytes = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|77|P|2.5\nPID|1\r\n";
    dialog->setContent(bytes, u"odd.hl7"_s);
    QCOMPARE(dialog->content(), bytes); // no line end is touched
    click(find<QWidget>("sendButton"));
    auto *outcome = find<MessageBar>("sendOutcome");
    QVERIFY(waitForIdle());
    QVERIFY(outcome->isVisible());
    QVERIFY2(outcome->text().startsWith(u"Message 1:"_s), qPrintable(outcome->text()));
    const Result<Message> message = await(m_workspace->engine().messages().loadMessage(id, 1));
    QVERIFY(message.ok());
    QCOMPARE(message->connectorMessages.front().raw->data, bytes);
    clickLink(outcome, u"Show message"_s);
    auto *browser = m_window->findChild<MessageBrowser *>();
    QVERIFY(browser);
    QVERIFY(waitForIdle());
    QCOMPARE(browser->shownMessage(), 1);
    QVERIFY(!dialog->isVisible());
    dialog->show();
    // What is not text is sent all the same, and can't be edited by mistake.
    dialog->setContent(QByteArray("\xFF\x00\x01", 3), u"picture"_s);
    QCOMPARE(dialog->content(), QByteArray("\xFF\x00\x01", 3));
    QVERIFY(find<QPlainTextEdit>("sendText")->isReadOnly());
}

void tst_MainWindow::sendingToAnotherChannelResetsState()
{
    deployed(u"First"_s);
    QTest::keyClick(m_window.get(), Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
    auto *dialog = find<SendDialog>("sendDialog");
    dialog->setContent("MSH|^~\\&|A|B|C|D|20260101||ADT^A01|77|P|2.5\r", u"a.hl7"_s);
    click(find<QWidget>("sendButton"));
    QVERIFY(waitForIdle());
    QVERIFY(find<MessageBar>("sendOutcome")->isVisible());
    find<QWidget>("sendOpen")->setFocus();
    dialog->close();
    const ChannelId second = deployed(u"Second"_s);
    m_window->registry()->run(u"channel.sendMessage"_s);
    QVERIFY(dialog->isVisible());
    QCOMPARE(find<QComboBox>("sendChannel")->currentData().toString(), second);
    QVERIFY(!find<MessageBar>("sendOutcome")->isVisible());
    auto *editor = find<QPlainTextEdit>("sendText");
    QCOMPARE(dialog->focusWidget(), editor);
    QTest::keyClicks(editor, u"x"_s);
    QCOMPARE(dialog->content(), QByteArray("x"));
}

void tst_MainWindow::sendsTextWithCarriageReturns()
{
    deployed(u"Text"_s);
    QTest::keyClick(m_window.get(), Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
    auto *dialog = find<SendDialog>("sendDialog");
    QApplication::setActiveWindow(dialog); // offscreen there is no window manager to do it
    auto *editor = find<QPlainTextEdit>("sendText");
    editor->setFocus();
    QTest::keyClicks(editor, u"MSH|1"_s);
    QTest::keyClick(editor, Qt::Key_Return);
    QTest::keyClicks(editor, u"PID|2"_s);
    QCOMPARE(dialog->content(), QByteArray("MSH|1\rPID|2"));
    find<QCheckBox>("sendCarriageReturns")->setChecked(false);
    QCOMPARE(dialog->content(), QByteArray("MSH|1\nPID|2"));
    QTest::keyClick(editor, Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    QVERIFY(find<MessageBar>("sendOutcome")->isVisible());
}

void tst_MainWindow::editedContentKeepsItsLineEnds_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QByteArray>("edited"); // one letter in the second line
    QTest::addColumn<bool>("isCr");
    QTest::newRow("CR") << QByteArray("MSH|1\rPID|2\rPV1|3\r")
                        << QByteArray("MSH|1\rxPID|2\rPV1|3\r") << true;
    QTest::newRow("LF") << QByteArray("a\nb\nc\n") << QByteArray("a\nxb\nc\n") << false;
    QTest::newRow("CRLF") << QByteArray("a\r\nb\r\nc\r\n") << QByteArray("a\r\nxb\r\nc\r\n")
                          << false;
    QTest::newRow("mixed") << QByteArray("a\rb\r\n\nc\r") << QByteArray("a\rxb\r\n\nc\r") << false;
    QTest::newRow("other spaces") << QByteArray("\xEF\xBB\xBF"
                                                "a\nb\xC2\xA0"
                                                "c\xE2\x80\xA8"
                                                "d")
                                  << QByteArray("\xEF\xBB\xBF"
                                                "a\nxb\xC2\xA0"
                                                "c\xE2\x80\xA8"
                                                "d")
                                  << false;
}

void tst_MainWindow::editedContentKeepsItsLineEnds()
{
    QFETCH(QByteArray, content);
    QFETCH(QByteArray, edited);
    QFETCH(bool, isCr);
    ChannelList channels(m_workspace->engine().channels(), m_workspace->engine().configuration());
    SendDialog dialog(m_workspace->engine().channels(), m_workspace->engine().messages(), channels);
    dialog.setContent(content, u"stored"_s);
    QCOMPARE(dialog.content(), content);
    auto *editor = dialog.findChild<QPlainTextEdit *>(u"sendText"_s);
    editor->moveCursor(QTextCursor::Start);
    QTest::keyClick(editor, Qt::Key_Down);
    QTest::keyClick(editor, Qt::Key_Home);
    QTest::keyClicks(editor, u"x"_s);
    QCOMPARE(dialog.content(), edited);
    auto *carriageReturns = dialog.findChild<QCheckBox *>(u"sendCarriageReturns"_s);
    QCOMPARE(carriageReturns->isChecked(), isCr);
    // A line more or less leaves the others as they are.
    QTest::keyClick(editor, Qt::Key_Home);
    QTest::keyClick(editor, Qt::Key_Return);
    QTest::keyClick(editor, Qt::Key_Backspace);
    QCOMPARE(dialog.content(), edited);
    carriageReturns->setChecked(true);
    QVERIFY(!dialog.content().contains('\n'));
}

// Notifications are batched, so a channel may be opened before the UI has been notified of it.
void tst_MainWindow::aChannelMadeThisMomentCanBeOpened()
{
    QFuture<Result<ImportOutcome>> imported = m_workspace->engine().channels().importXml(
        fillTemplate(channelTemplates()[1], {u"Fresh"_s, freePort(), {}}));
    imported.waitForFinished(); // No event loop runs, so no notification can arrive.
    QVERIFY(imported.result().ok());
    m_window->navigateTo(targetForMessages(imported.result()->channels.front()));
    QVERIFY(m_window->findChild<MessageBrowser *>());
    QVERIFY(!notice()->isVisible());
}

// From the browser through the dialog into the engine.
void tst_MainWindow::resendsWithTheSourceMap()
{
    const ChannelId id = deployed(u"Again"_s);
    RawMessage original;
    original.content = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|77|P|2.5\nPID|1\n";
    original.sourceMap.insert(u"originalFilename"_s, u"adt77.hl7"_s);
    QVERIFY(await(m_workspace->engine().messages().send(id, original)).ok());
    m_window->navigateTo(targetForMessage(id, 1));
    auto *browser = m_window->findChild<MessageBrowser *>();
    QVERIFY(browser);
    QVERIFY(waitForIdle());
    QCOMPARE(browser->shownMessage(), MessageId(1));
    browser->messageActions()->action(MessageActions::Command::Reprocess)->trigger();
    find<QAbstractButton>("editFirst")->click();
    QVERIFY(waitForIdle());
    auto *editor = find<QPlainTextEdit>("copyText");
    editor->moveCursor(QTextCursor::End);
    QTest::keyClicks(editor, u"PV1|1"_s);
    click(find<QWidget>("jobStart"));
    QVERIFY(waitForIdle());
    const Result<Message> sent = await(m_workspace->engine().messages().loadMessage(id, 2));
    QVERIFY(sent.ok());
    const ConnectorMessage &source = sent->connectorMessages.front();
    QCOMPARE(source.raw->data, original.content + "PV1|1");
    QCOMPARE(source.sourceMap.value(u"originalFilename"_s).toText(), u"adt77.hl7"_s);
    QCOMPARE(sent->originalId, std::optional<MessageId>(1));

    // In Send message, a source map goes only with the content that it was loaded with.
    m_window->registry()->run(u"channel.sendMessage"_s);
    auto *dialog = find<SendDialog>("sendDialog");
    QVERIFY(dialog);
    dialog->setContent(original.content, u"stored"_s, original.sourceMap);
    editor = find<QPlainTextEdit>("sendText");
    editor->selectAll();
    QTest::keyClick(editor, Qt::Key_Delete);
    QTest::keyClicks(editor, u"MSH|2"_s);
    QVERIFY(!find<QLabel>("sendWhat")->text().contains(u"source map"_s));
    dialog->setContent("MSH|3\r", u"stored"_s, original.sourceMap);
    QVERIFY(find<QLabel>("sendWhat")->text().contains(u"source map"_s));
    QApplication::clipboard()->setText(u"MSH|4"_s);
    QTest::keyClick(editor, Qt::Key_A, Qt::ControlModifier);
    QTest::keyClick(editor, Qt::Key_V, Qt::ControlModifier);
    QCOMPARE(dialog->content(), QByteArray("MSH|4"));
    QVERIFY(!find<QLabel>("sendWhat")->text().contains(u"source map"_s));
}

void tst_MainWindow::failuresStayInTheWindow()
{
    const ChannelId id = deployed(u"First"_s);
    Q_UNUSED(id)
    const QString endpoint = channel(u"First"_s)->connectors.front().endpoint;
    const int port = endpoint.mid(endpoint.lastIndexOf(QLatin1Char(':')) + 1).toInt();
    m_window->openFiles({m_workspace->file(
        u"second.xml"_s, fillTemplate(channelTemplates()[1], {u"Second"_s, port, {}}))});
    QVERIFY(waitForIdle());
    QVERIFY(notice()->text().contains(u"Imported Second"_s));
    clickLink(notice(), u"Deploy now"_s);
    clickInDialog("reviewDeploy");
    QVERIFY(notice()->text().contains(u"Second could not be deployed"_s));
    QVERIFY2(notice()->text().contains(QString::number(port)), qPrintable(notice()->text()));
    QVERIFY(!QApplication::activeModalWidget());
}

void tst_MainWindow::errorsLeadToTheirMessages()
{
    auto *errors = find<QToolButton>("statusFailed");
    QVERIFY(!errors->isEnabled());
    const auto addFailing = [&](const QString &name) {
        QString xml = QString::fromUtf8(
            fillTemplate(channelTemplates()[1], {name, freePort(), {}}));
        xml.replace(QRegularExpression(u"<preprocessingScript>[^<]*<"_s),
                    u"<preprocessingScript>throw 'no';<"_s);
        const Result<ImportOutcome> outcome = await(
            m_workspace->engine().channels().importXml(xml.toUtf8()));
        const ChannelId id = outcome.ok() ? outcome->channels.front() : ChannelId();
        [&] {
            QVERIFY(
                await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
            QVERIFY(await(m_workspace->engine().messages().send(id, someMessage())).ok());
        }();
        return id;
    };
    const ChannelId id = addFailing(u"Fails"_s);
    QVERIFY(waitForIdle());
    QTRY_COMPARE_WITH_TIMEOUT(errors->text(), u"1 failed"_s, pollTimeoutMs);
    addFailing(u"Fails too"_s);
    QTRY_COMPARE_WITH_TIMEOUT(errors->text(), u"2 failed"_s, pollTimeoutMs);
    click(errors);
    auto *page = qobject_cast<MessagesPage *>(m_window->pages()->current());
    QVERIFY(page && page->browser()->hasSeveralChannels());
    QCOMPARE(page->browser()->filterText(), u"has:failure"_s);

    ResolveRequest request{.messages = {}, .note = u"Sent by fax"_s};
    request.messages.query.channelId = id;
    QVERIFY(await(m_workspace->engine().messages().resolve(request)).ok());
    QTRY_COMPARE_WITH_TIMEOUT(errors->text(), u"1 failed"_s, pollTimeoutMs);
}

void tst_MainWindow::logIsShown()
{
    auto *bottom = find<BottomPanel>("bottom");
    QVERIFY(bottom->isHidden());
    QTest::keyClick(m_window.get(), Qt::Key_2, Qt::AltModifier);
    QVERIFY(!bottom->isHidden());
    Log::warning("test", u"A warning for the panel."_s, {{"channel", u"c1"_s}});
    auto *table = find<QTableView>("logTable");
    auto contains = [&](const QString &text) {
        for (int row = 0; row < table->model()->rowCount(); ++row) {
            if (table->model()->index(row, 5).data().toString().contains(text))
                return true;
        }
        return false;
    };
    QTRY_VERIFY_WITH_TIMEOUT(contains(u"A warning for the panel."_s), pollTimeoutMs);
    QTest::keyClicks(find<QLineEdit>("logFilter"), u"nothing like it"_s);
    QCOMPARE(table->model()->rowCount(), 0);
    QTest::keyClick(find<QLineEdit>("logFilter"), Qt::Key_Escape);
    QVERIFY(contains(u"A warning for the panel."_s));
    QTest::keyClick(m_window.get(), Qt::Key_2, Qt::AltModifier);
    QVERIFY(bottom->isHidden());
}

void tst_MainWindow::logFollowsFromItsOpening()
{
    for (int i = 0; i < 200; ++i)
        Log::info("test", u"Line %1 before the panel was seen."_s.arg(i));
    auto *table = find<QTableView>("logTable");
    QTRY_VERIFY_WITH_TIMEOUT(table->model()->rowCount() >= 200, pollTimeoutMs);
    QTest::keyClick(m_window.get(), Qt::Key_2, Qt::AltModifier);
    const QScrollBar *bar = table->verticalScrollBar();
    QVERIFY(waitForIdle());
    QVERIFY(bar->maximum() > 100);
    QCOMPARE(bar->value(), bar->maximum());
}

void tst_MainWindow::tabFollowsTheReadingOrder()
{
    const QRect header(0, 0, 300, 20), list(0, 20, 100, 200);
    const QRect upper(100, 20, 200, 100), lower(100, 120, 200, 100);
    QCOMPARE(readingOrder({lower, list, upper, header}), (QList<qsizetype>{3, 1, 2, 0}));

    // The controls of a row differ in height.
    const QRect label(0, 5, 50, 10), field(50, 0, 100, 20), below(0, 20, 50, 10);
    QCOMPARE(readingOrder({below, field, label}), (QList<qsizetype>{2, 1, 0}));
}

void tst_MainWindow::panesByKey()
{
    deployed(u"Panes"_s);
    QTest::keyClick(m_window.get(), Qt::Key_2, Qt::AltModifier);
    QTest::keyClick(m_window.get(), Qt::Key_D, Qt::ControlModifier | Qt::AltModifier);
    QCOMPARE(QApplication::focusWidget(), find<QWidget>("dashboardTree"));
    QTest::keyClick(m_window.get(), Qt::Key_F6);
    QVERIFY(find<QWidget>("bottom")->isAncestorOf(QApplication::focusWidget()));
    QTest::keyClick(m_window.get(), Qt::Key_F6);
    QVERIFY(
        find<QWidget>("workspaceTree")->parentWidget()->isAncestorOf(QApplication::focusWidget()));
    QTest::keyClick(m_window.get(), Qt::Key_F6, Qt::ShiftModifier);
    QVERIFY(find<QWidget>("bottom")->isAncestorOf(QApplication::focusWidget()));
}

void tst_MainWindow::layoutIsRemembered()
{
    QTest::keyClick(m_window.get(), Qt::Key_2, Qt::AltModifier);
    action(u"Outline"_s)->trigger();
    m_window->close();
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->show();
    QVERIFY(find<QWidget>("workspaceTree")->isVisible() && !action(u"Outline"_s)->isChecked());
    QVERIFY(!find<BottomPanel>("bottom")->isHidden());
    QCOMPARE(find<BottomPanel>("bottom")->openPane(), 1);
}

void tst_MainWindow::everythingHasAName()
{
    deployed(u"Named"_s);
    QTest::keyClick(m_window.get(), Qt::Key_M, Qt::ControlModifier | Qt::ShiftModifier);
    QTest::keyClick(m_window.get(), Qt::Key_D, Qt::ControlModifier | Qt::AltModifier);
    QTest::keyClick(m_window.get(), Qt::Key_1, Qt::AltModifier);
    QStringList nameless;
    for (const QWidget *widget : m_window->findChildren<QWidget *>()) {
        const bool isInteractive = qobject_cast<const QAbstractButton *>(widget)
            || qobject_cast<const QLineEdit *>(widget)
            || qobject_cast<const QAbstractItemView *>(widget)
            || qobject_cast<const QComboBox *>(widget)
            || qobject_cast<const QPlainTextEdit *>(widget);
        if (!isInteractive || widget->focusPolicy() == Qt::NoFocus
            || widget->objectName().startsWith(u"qt_"_s) || widget->inherits("QComboBoxListView"))
            continue;
        const QAccessibleInterface *face = QAccessible::queryAccessibleInterface(
            const_cast<QWidget *>(widget));
        if (!face || face->text(QAccessible::Name).isEmpty())
            nameless << u"%1 %2 in %3"_s.arg(QLatin1String(widget->metaObject()->className()),
                                             widget->objectName(),
                                             widget->parentWidget()->objectName());
    }
    QVERIFY2(nameless.isEmpty(), qPrintable(nameless.join(u"; "_s)));
}

void tst_MainWindow::lastTabLeavesAPage()
{
    PageArea *pages = m_window->pages();
    QCOMPARE(pages->pages().size(), 1);
    QTest::keyClick(m_window.get(), Qt::Key_W, Qt::ControlModifier);
    QCOMPARE(pages->pages().size(), 1);
    QVERIFY(qobject_cast<StartPage *>(pages->current()));
}

void tst_MainWindow::quitPromptsForUnsavedChanges()
{
    const ChannelId id = deployed(u"Unsaved"_s);
    const int revision = channel(u"Unsaved"_s)->revision;
    type(targetAt(u"channel"_s, id, {u"summary"_s, u"name"_s}), "field.name", u"Unsaved too"_s);
    Page *page = m_window->pages()->current();
    m_window->close();
    QVERIFY(m_window->isVisible());
    QVERIFY2(question()->text().contains(u"Not saved: Unsaved too"_s),
             qPrintable(question()->text()));
    click(question()->findChild<QWidget *>(u"messageBarClose"_s));
    QVERIFY(m_window->isVisible() && page->isModified());
    m_window->close();
    clickLink(question(), u"Save all and quit"_s);
    QVERIFY(waitForIdle());
    QVERIFY(!m_window->isVisible());
    QVERIFY(channel(u"Unsaved too"_s)->revision > revision);
}

void tst_MainWindow::failedSaveDoesNotQuitLater()
{
    m_window->navigateTo({PageId::Settings});
    Page *page = m_window->pages()->current();
    auto *schedule = page->findChild<QLineEdit *>(u"prunerSchedule"_s);
    QVERIFY(waitForIdle());
    QVERIFY(!schedule->text().isEmpty());
    QTest::mouseClick(page->findChild<QCheckBox *>(u"prunerEnabled"_s), Qt::LeftButton, {}, {8, 8});
    schedule->selectAll();
    QTest::keyClicks(schedule, u"every day"_s);
    m_window->close();
    clickLink(question(), u"Save all and quit"_s);
    QVERIFY(waitForIdle());
    QVERIFY(page->findChild<QWidget *>(u"prunerProblem"_s)->isVisible());
    QVERIFY(m_window->isVisible() && page->isModified());
    schedule->selectAll();
    QTest::keyClicks(schedule, u"0 0 3 * * ?"_s);
    QTest::keyClick(m_window.get(), Qt::Key_S, Qt::ControlModifier);
    QVERIFY(waitForIdle());
    QVERIFY(!page->isModified());
    QVERIFY(m_window->isVisible());
}

// "Discard and open the workspace", where that can't be opened: the edits are still there, asked
// for and kept for a crash.
void tst_MainWindow::discardedEditsOutliveAFailedOpening()
{
    const ChannelId id = deployed(u"Stays"_s);
    {
        ChannelDocuments crashed(m_workspace->engine().channels(), m_workspace->engine().dataDir(),
                                 m_workspace->engine().recoveryKey());
        const auto document = crashed.open(id);
        QVERIFY(document
                    ->edit(u"Describe"_s,
                           [](PropertyTree &tree) { tree.set("description", "Half a sentence"); })
                    .ok());
        crashed.writeRecoveryCopies();
    }
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    const auto copies = [this] {
        return ChannelDocuments(m_workspace->engine().channels(), m_workspace->engine().dataDir(),
                                m_workspace->engine().recoveryKey())
            .recoveries()
            .size();
    };
    QCOMPARE(m_window->pages()->modifiedPages().size(), 1);
    QSignalSpy asked(
        m_window.get(),
        &MainWindow::rebuildRequested); // as another workspace does, without a dialog of files
    m_window->registry()->run(u"view.scale.150"_s);
    clickLink(question(), u"Discard and continue"_s);
    QCOMPARE(asked.size(), 1);
    QCoreApplication::processEvents();
    QCOMPARE(copies(), 1U);
    m_window->close();
    QVERIFY(m_window->isVisible());
    QVERIFY2(question()->text().contains(u"Not saved: Stays"_s), qPrintable(question()->text()));
    // Where the window goes, they go with it.
    connect(
        m_window.get(), &MainWindow::rebuildRequested, this, [this] { m_window.reset(); },
        Qt::QueuedConnection);
    m_window->registry()->run(u"view.scale.200"_s);
    clickLink(question(), u"Discard and continue"_s);
    QVERIFY(waitForIdle());
    QVERIFY(!m_window);
    QCOMPARE(copies(), 0U);
}

// Its commands go one by one, at a time when the tabs have gone.
void tst_MainWindow::hiddenStepsPageClosesWithWindow()
{
    m_window->navigateTo({PageId::Steps, deployed(u"Behind"_s)});
    const QPointer<Page> steps = m_window->pages()->current();
    QCOMPARE(steps->location().page, PageId::Steps);
    QTest::keyClick(m_window.get(), Qt::Key_D, Qt::ControlModifier | Qt::AltModifier);
    QVERIFY(m_window->pages()->current() != steps);
    m_window.reset();
    QVERIFY(!steps);
}

void tst_MainWindow::unsavedEditsComeBack()
{
    const ChannelId id = deployed(u"Kept"_s);
    {
        ChannelDocuments crashed(m_workspace->engine().channels(), m_workspace->engine().dataDir(),
                                 m_workspace->engine().recoveryKey());
        const auto document = crashed.open(id);
        QVERIFY(document
                    ->edit(u"Describe"_s,
                           [](PropertyTree &tree) { tree.set("description", "Half a sentence"); })
                    .ok());
        crashed.writeRecoveryCopies();
    }
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    auto *bar = find<MessageBar>("recovery");
    QVERIFY2(bar->text().startsWith(u"Unsaved edits were recovered: Kept"_s),
             qPrintable(bar->text()));
    QCOMPARE(m_window->pages()->current()->location().page, PageId::Channel);
    QCOMPARE(m_window->pages()->modifiedPages().size(), 1);
    // Closed without saving, they do not come back again.
    QTest::keyClick(m_window.get(), Qt::Key_W, Qt::ControlModifier);
    clickLink(m_window->findChild<MessageBar *>(u"pageQuestion"_s), u"Discard"_s);
    QVERIFY(ChannelDocuments(m_workspace->engine().channels(), m_workspace->engine().dataDir(),
                             m_workspace->engine().recoveryKey())
                .recoveries()
                .empty());
}

void tst_MainWindow::everyEditorSurvivesACrash()
{
    const auto openPage = [this](const QString &name) {
        return m_window->pages()->open(targetAt(name));
    };
    openPage(u"globalScripts"_s)->recover({{u"deploy"_s, u"var half;"_s}});
    openPage(u"codeTemplates"_s);
    find<QAction>("codeTemplates.newLibrary")->trigger();
    find<QAction>("codeTemplates.newTemplate")->trigger();
    auto *map = qobject_cast<ConfigurationPage *>(openPage(u"configurationMap"_s));
    QVERIFY(map->importText("host = lab.test").isEmpty());
    openPage(u"settings"_s);
    QVERIFY(waitForIdle());
    find<QCheckBox>("scriptPrograms")->setChecked(false);
    m_window->writeRecoveryCopies();
    m_window.reset();

    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->show();
    QVERIFY(waitForIdle());
    QCOMPARE(m_window->pages()->modifiedPages().size(), 4);
    m_window->registry()->run(u"file.saveAll"_s);
    QVERIFY(waitForIdle());
    const ConfigurationService &saved = m_workspace->engine().configuration();
    QCOMPARE(saved.globalScripts().deploy, u"var half;"_s);
    QCOMPARE(codeTemplatesOf(saved.codeTemplateLibraries()).size(), size_t(1));
    QCOMPARE(saved.configurationMap(), (ConfigurationMap{{u"host"_s, u"lab.test"_s, {}}}));
    QVERIFY(!saved.workspaceSettings().scriptsMayRunPrograms);
    QVERIFY(QDir(m_workspace->engine().dataDir() + u"/recovery"_s).isEmpty());
}

MILLRACE_GUI_TEST(tst_MainWindow)

} // namespace tst_main_window

#include "tst_main_window.moc"
