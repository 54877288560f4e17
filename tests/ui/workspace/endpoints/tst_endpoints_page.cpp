// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Endpoints page, and the questions that belong to an isolated workspace.
#include "engine/api/endpoint_service.h"
#include "engine/api/server_service.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messages/messages_page.h"
#include "ui/workspace/endpoints/endpoint_tree.h"

#include <QComboBox>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPlainTextEdit>
#include <QSettings>
#include <QSignalSpy>
#include <QTextBrowser>

namespace tst_endpoints_page {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QString ehr = u"ehr.invalid:6661"_s;

// A channel that writes to /data/archive, and has a queue for `ehr`.
QByteArray siteChannel(const QByteArray &preprocessor = {})
{
    PropertyTree channel = *authoring::readElement(
        fillTemplate(channelTemplates().at(2), {u"Labs"_s, 0, u"/data/archive"_s}));
    channel.set("preprocessingScript", preprocessor + "return message;");
    const auto type = std::ranges::find(authoring::connectorTypes(), u"TCP Sender"_s,
                                        &ConnectorTypeInfo::transportName);
    PropertyTree *sender = connectorElement(channel, addDestination(channel, u"EHR"_s, *type));
    sender->set("properties/remoteAddress", "ehr.invalid");
    sender->set("properties/remotePort", "6661");
    sender->set("properties/destinationConnectorProperties/queueEnabled", "true");
    return writeProperties(channel);
}

class SiteWindow : public ExampleWindow
{
public:
    explicit SiteWindow(const QByteArray &preprocessor = {},
                        Isolation isolation = Isolation::Isolated)
        : ExampleWindow({1280, 720}, u"en"_s, isolation), labs(import(siteChannel(preprocessor)))
    {
        waitForIdle();
    }

    EndpointTree *tree() const { return find<EndpointTree>("endpointTable"); }
    QModelIndex cell(const QString &address, int column) const
    {
        return tree()->indexFromItem(tree()->findItems(address, Qt::MatchExactly).value(0), column);
    }
    QString row(const QString &address) const
    {
        QStringList texts;
        for (int column = EndpointTree::UsersColumn; column <= EndpointTree::LinkColumn; ++column)
            texts += cell(address, column).data().toString();
        return texts.join(u'|');
    }

    bool choose(const QString &address, EndpointTree::Column column, const QString &text)
    {
        QTest::mouseClick(tree()->viewport(), Qt::LeftButton, {},
                          tree()->visualRect(cell(address, column)).center());
        auto *menu = find<QMenu>("endpointMenu");
        const QList<QAction *> actions = menu ? menu->actions() : QList<QAction *>();
        const auto action = std::ranges::find(actions, text, &QAction::text);
        if (action == actions.end())
            return false;
        menu->close();
        (*action)->trigger();
        return waitForIdle();
    }
    // Returns whether the form has accepted `target`.
    bool submitTarget(const QString &target)
    {
        find<QLineEdit>("endpointTarget")->setText(target);
        return click(find("formSubmit")) && !find("endpointDialog");
    }
    bool deployAndSend()
    {
        return await(engine().deployment().apply(ChannelAction::Deploy, labs)).ok()
            && await(engine().messages().send(labs, someMessage())).ok();
    }

    const ChannelId labs;
};

class TestEndpointsPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void listsWhatStandsForEachEndpoint()
    {
        SiteWindow window;
        QVERIFY(window->windowTitle().contains(u"Isolated"_s));
        QVERIFY(window.click(window.find("isolatedBadge")));
        QCOMPARE(window.row(ehr), u"Labs|Simulated|Accepts|"_s);
        QCOMPARE(window.row(u"/data/archive"_s),
                 u"Labs|Local|data-files/data/archive|Open folder"_s);

        QVERIFY(window.choose(ehr, EndpointTree::DetailColumn, u"Sample reply for Labs › EHR…"_s));
        window.find<QPlainTextEdit>("endpointReply")->setPlainText(u"OK"_s);
        QVERIFY(window.click(window.find("formSubmit")));
        QCOMPARE(window.row(ehr), u"Labs|Simulated|Accepts|Edit reply"_s);

        setMasking(Masking::On);
        waitForIdle();
        const bool showsFolder = window.cell(u"/data/archive"_s, 0).isValid();
        setMasking(Masking::Off);
        QVERIFY(!showsFolder);
    }

    void listsTheMailServerBeforeItsFirstUse()
    {
        SiteWindow window;
        ConfigurationService &configuration = window.engine().configuration();
        WorkspaceSettings settings = configuration.workspaceSettings();
        settings.smtpHost = u"mail.invalid"_s;
        QVERIFY(await(configuration.saveWorkspaceSettings(settings, Unconditional())).ok());
        QVERIFY(window.open(u"endpoints"_s));
        QCOMPARE(window.row(u"mail.invalid:25"_s), u"Alerts|Blocked||"_s);
    }

    void anOrdinaryWorkspaceOnlyMapsFolders()
    {
        SiteWindow window({}, Isolation::Ordinary);
        QVERIFY(window.open(u"endpoints"_s) && !window.find("isolatedBadge"));
        QCOMPARE(window.row(ehr), u"Labs|Real||"_s);
        QVERIFY(!window.choose(ehr, EndpointTree::DetailColumn, u"Is down"_s));
        QVERIFY(window.choose(u"/data/archive"_s, EndpointTree::HandlingColumn, u"Map…"_s));
        QVERIFY(window.submitTarget(u"/srv/a"_s));
        QCOMPARE(window.row(u"/data/archive"_s), u"Labs|Mapped|/srv/a|Open folder"_s);

        const Result<QByteArray> exported = await(
            window.engine().configuration().exportWorkspace());
        QVERIFY(exported.ok() && !exported->contains("/srv/a"));
        QVERIFY(await(window.engine().channels().importXml(*exported)).ok());
        QVERIFY(
            window.engine().configuration().workspaceSettings().pathMappings.endsWith(u"/srv/a"));
    }

    void redirectingAsksAboutQueuedMessages()
    {
        SiteWindow window;
        const auto queued = [&] { return window.snapshot(window.labs).statistics.current.queued; };
        QVERIFY(window.open(u"endpoints"_s));
        QVERIFY(window.choose(ehr, EndpointTree::DetailColumn, u"Is down"_s));
        QVERIFY(window.deployAndSend());
        QTRY_COMPARE_WITH_TIMEOUT(window.row(ehr), u"Labs|Simulated|Is down|1 waiting"_s,
                                  pollTimeoutMs);

        const QString target = u"127.0.0.1:%1"_s.arg(freePort());
        QVERIFY(window.choose(ehr, EndpointTree::HandlingColumn, u"Redirect…"_s));
        QCOMPARE(window.find<QListWidget>("endpointUsers")->item(0)->text(), u"Labs"_s);
        QVERIFY(!window.submitTarget(target));
        window.find<QComboBox>("endpointQueued")
            ->setCurrentText(u"Take them out of their queues"_s);
        QVERIFY(!window.submitTarget(u"no port"_s));
        QCOMPARE(queued(), 1);
        QVERIFY(window.submitTarget(target));
        QCOMPARE(queued(), 0);
        QCOMPARE(window.row(ehr), u"Labs|Redirected|%1|Test"_s.arg(target));
    }

    void noTargetExposesAFolderOfTheSite()
    {
        Workspace workspace(Isolation::Isolated);
        const EngineServices &services = workspace.engine().services();
        const QString share = services.dataDir + u"-share"_s;
        const QString original = share + u"/out"_s;
        QVERIFY(QDir().mkpath(original) && QFile::link(original, share + u"-link"_s));
        QVERIFY(await(services.channels.importXml(
                          fillTemplate(channelTemplates().at(2), {u"Out"_s, 0, original})))
                    .ok());

        const auto redirect = [&](const QString &folder, const QString &target) {
            const EndpointRule rule{Endpoint::ofFolder(folder, Endpoint::Role::Destination),
                                    target};
            return await(services.endpoints.saveRule(rule, WaitingMessages::Undecided)).ok();
        };
        QVERIFY(!redirect(original, share + u"-link"_s));
        QVERIFY(!redirect(u"/other"_s, share));
        QVERIFY(redirect(original, share + u"-test"_s));
    }

    void aFailedMessageLeadsToItsRow()
    {
        SiteWindow window(
            "DatabaseConnectionFactory.createDatabaseConnection('org.postgresql.Driver', "
            "'jdbc:postgresql://db.invalid/mpi', 'u', 'p').executeCachedQuery('SELECT 1');");
        QVERIFY(window.deployAndSend());
        window->navigateTo(targetForMessage(window.labs, 1));
        QVERIFY(waitForIdle());
        auto *errors = window.page()->findChild<ui::MessageDetails *>()->findChild<QTextBrowser *>(
            u"errors"_s);
        const QTextCursor link = errors->document()->find(u"Show endpoint"_s);
        QVERIFY(!link.isNull());
        Q_EMIT errors->anchorClicked(QUrl(link.charFormat().anchorHref()));

        const QString database = u"postgresql://db.invalid/mpi"_s;
        QVERIFY(waitForIdle() && window.tree() && window.tree()->currentItem());
        QCOMPARE(window.tree()->currentItem()->text(0), database);
        QVERIFY(window.row(database).endsWith(u"|No recorded answer to its query|1 failed"_s));
    }

    void deployingAsksForConsentOnce()
    {
        SiteWindow window("new java.lang.ProcessBuilder('true').start();");
        window->navigateTo({PageId::Channel, window.labs});
        QVERIFY(waitForIdle() && window.run(u"channel.deploy"_s));
        auto *list = window.find<QTreeWidget>("consentList");
        QVERIFY(list);
        QCOMPARE(window.snapshot(window.labs).state, ChannelState::Undeployed);
        QCOMPARE(list->topLevelItem(0)->checkState(0), Qt::Unchecked);

        list->topLevelItem(0)->setCheckState(0, Qt::Checked);
        QVERIFY(window.click(window.find("formSubmit")));
        QCOMPARE(window.snapshot(window.labs).state, ChannelState::Started);
        QVERIFY(window.run(u"channel.deploy"_s) && !window.find("consentDialog"));
    }

    void recordingAsksFirst()
    {
        SiteWindow window;
        QVERIFY(window.open(u"steps"_s, {u"0"_s, u"transformer"_s}));
        QVERIFY(window.run(u"preview.record"_s));
        QVERIFY(window.click(window.find("confirmRecording")));
    }

    void theFirstImportOffersIsolation()
    {
        ExampleWindow window;
        const QSignalSpy requests(&*window, &MainWindow::isolatedWorkspaceRequested);
        const QStringList files{window.workspace().file(u"labs.xml"_s, siteChannel())};
        const auto channelCount = [&] {
            return int(window.engine().channels().snapshots().size());
        };
        window->openFiles(files);
        auto *folder = window.find<QLineEdit>("isolatedFolder");
        QVERIFY(folder);
        const QString suggested = folder->text();
        folder->setText(window.engine().dataDir());
        QVERIFY(window.click(window.find("createIsolated")) && requests.isEmpty());

        folder->setText(suggested);
        QVERIFY(window.click(window.find("createIsolated")) && requests.size() == 1);
        QCOMPARE(requests[0][0].toString(), suggested);
        QCOMPARE(requests[0][1].value<PendingImport>().files, files);
        QCOMPARE(channelCount(), 1);

        window->openFiles(files);
        QVERIFY(window.click(window.find("useThisWorkspace")));
        QCOMPARE(channelCount(), 2);
        window->openFiles(files);
        QVERIFY(waitForIdle() && !window.find("isolationOffer"));
    }

    void aVariableIsSavedButNotShown()
    {
        SiteWindow window;
        QVERIFY(window.open(u"endpoints"_s));
        QVERIFY(window.click(window.find("setVariable")));
        window.find<QLineEdit>("variableName")->setText(u"MILLRACE_TEST_WARD"_s);
        window.find<QLineEdit>("variableValue")->setText(u"cardiology"_s);
        QVERIFY(window.click(window.find("formSubmit")));
        QCOMPARE(window.row(u"MILLRACE_TEST_WARD"_s),
                 u"|Set|Saved in this workspace|Change value"_s);
    }

    void aFolderIsImported()
    {
        ExampleWindow window({1280, 720}, u"en"_s, Isolation::Isolated);
        window->setFolderReader([](const QString &folder) -> Result<authoring::FolderImport> {
            return authoring::FolderImport{{{folder + u"/labs.xml"_s, siteChannel()}}};
        });
        window->openFiles({QDir::tempPath()});
        QTRY_COMPARE(window.engine().channels().snapshots().size(), size_t(2));
    }

    void theNewWorkspaceContinuesTheImportOrPull()
    {
        ExampleWindow window({1280, 720}, u"en"_s, Isolation::Isolated);
        const QSignalSpy requests(&*window, &MainWindow::isolatedWorkspaceRequested);
        window->continueImport({{window.workspace().file(u"labs.xml"_s, siteChannel())}});
        QVERIFY(waitForIdle());
        QCOMPARE(window.engine().channels().snapshots().size(), size_t(2));
        QVERIFY(window.click(window.find("reviewCancel")));

        const ServerProfile server{u"site"_s, u"https://127.0.0.1:%1"_s.arg(freePort()), u"ann"_s};
        window->continueImport({.server = server, .pull = {server.name}});
        window.find<QLineEdit>("serverPassword")->setText(u"secret"_s);
        QVERIFY(window.click(window.find("formSubmit")));
        QCOMPARE(await(window.engine().services().servers.servers())->size(), size_t(1));
        QVERIFY(MessageBar::noticeOf(*window)->text().contains(u"did not finish"_s));
    }
};

MILLRACE_GUI_TEST(TestEndpointsPage)

} // namespace tst_endpoints_page

#include "tst_endpoints_page.moc"
