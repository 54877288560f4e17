// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the channel editor's tabs, forms, destinations, saving and deployment.

#include "engine/api/publisher_service.h"
#include "engine/authoring/connector_types.h"
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/forms/property_form.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/channel/channel_header.h"
#include "ui/editor/channel/channel_page.h"
#include "ui/editor/channel/connector_pane.h"
#include "ui/editor/channel/destination_table.h"
#include "ui/editor/channel/destination_table_model.h"
#include "ui/editor/channel/destinations_view.h"
#include "ui/editor/channel/summary_view.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/editor/shared_code/channel_scripts_view.h"
#include "ui/shell/page_outline.h"

#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QToolButton>
#include <QVBoxLayout>

namespace tst_channel_editor {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

class TestChannelEditor : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ui::test::Workspace> m_workspace;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<ChannelDocuments> m_documents;
    std::unique_ptr<ProblemList> m_problems;
    std::unique_ptr<ChannelList> m_channels;
    std::unique_ptr<ChannelCommands> m_commands;
    std::unique_ptr<ChannelPage> m_page;
    std::unique_ptr<PageOutline> m_outline;
    ChannelId m_id;

    std::shared_ptr<ChannelDocument> document() { return m_documents->open(m_id); }
    const ChannelConfig &channel() { return document()->channel(); }

    template<typename T>
    T *child(const QString &name)
    {
        for (T *found : m_page->findChildren<T *>(name)) {
            if (found->isVisible())
                return found;
        }
        return nullptr;
    }
    QLineEdit *line(const char *key)
    {
        return child<QLineEdit>(u"field.properties/"_s + QLatin1String(key));
    }
    DestinationTable *table() { return m_page->findChild<DestinationTable *>(); }
    DestinationsView *destinations() { return m_page->findChild<DestinationsView *>(); }
    QTreeWidgetItem *section(const QString &text)
    {
        return m_outline->findItems(text, Qt::MatchExactly | Qt::MatchRecursive).value(0);
    }
    // Returns what a screen reader says for a section of the outline.
    QString described(const QString &text)
    {
        return section(text)->data(0, Qt::AccessibleTextRole).toString();
    }
    void openTab(const QString &text)
    {
        QVERIFY(section(text));
        QTest::mouseClick(m_outline->viewport(), Qt::LeftButton, {},
                          m_outline->visualItemRect(section(text)).center());
    }
    void openPage()
    {
        m_page = std::make_unique<ChannelPage>(document(), m_workspace->engine().messages(),
                                               m_workspace->engine().configuration(), *m_channels,
                                               *m_problems);
        const EditedChannel::Sources sources{m_workspace->engine().channels(), *m_documents,
                                             *m_channels, *m_problems};
        m_page->layout()->setMenuBar(new ChannelHeader(sources, *m_commands, m_id, m_page.get()));
        m_outline = std::make_unique<PageOutline>(sources);
        m_outline->resize(200, 760);
        m_outline->setLocation(m_page->location());
        connect(m_outline.get(), &PageOutline::navigationRequested, m_page.get(), &Page::goTo);
        connect(m_page.get(), &Page::moved, m_outline.get(),
                [this] { m_outline->setLocation(m_page->location()); });
        m_page->resize(1200, 760);
        m_page->show();
        m_page->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    }
    void clickCell(int row, int column)
    {
        const QRect cell = table()->visualRect(table()->model()->index(row, column));
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {}, cell.center());
    }
    void addByMenu(const QString &type)
    {
        auto *menu = m_page->findChild<QMenu *>(u"addDestinationMenu"_s);
        for (QAction *action : menu->actions()) {
            if (action->text() == type) {
                action->trigger();
                return;
            }
        }
        QFAIL("no such type");
    }
    QStringList names()
    {
        QStringList names;
        for (const ConnectorConfig &destination : channel().destinations)
            names += destination.name;
        return names;
    }
    static void replaceText(QLineEdit *line, const QString &text)
    {
        line->setFocus();
        line->selectAll();
        QTest::keyClicks(line, text);
    }
    // Gives the source or the first destination the type `name`, and shows its form.
    MetaDataId showConnector(const QString &name)
    {
        const ConnectorTypeInfo &type = *std::ranges::find(authoring::connectorTypes(), name,
                                                           &ConnectorTypeInfo::transportName);
        const bool isSource = type.mode == ConnectorMode::Source;
        const MetaDataId id = isSource ? sourceMetaDataId : channel().destinations[0].metaDataId;
        edit([&](PropertyTree &tree) { setConnectorType(tree, id, type, nullptr); });
        openTab(isSource ? u"Source"_s : u"Destinations"_s);
        return id;
    }
    // `settings` has the form "key=value key=value".
    void configure(MetaDataId id, const QString &settings)
    {
        edit([&](PropertyTree &tree) {
            for (const QString &setting : settings.split(u' ', Qt::SkipEmptyParts)) {
                connectorElement(tree, id)
                    ->child("properties")
                    ->set(setting.section(u'=', 0, 0).toUtf8(), setting.section(u'=', 1).toUtf8());
            }
        });
    }
    void edit(const std::function<void(PropertyTree &)> &change)
    {
        QVERIFY(document()->edit(u"Test"_s, change).ok());
        QVERIFY(waitForIdle());
    }
    void shoot(const QString &name)
    {
        const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS");
        if (folder.isEmpty())
            return;
        QVERIFY(waitForIdle());
        m_page->grab().save(u"%1/editor-%2.png"_s.arg(folder, name));
    }

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<ui::test::Workspace>();
        m_theme = std::make_unique<Theme>(*qApp);
        m_channels = std::make_unique<ChannelList>(m_workspace->engine().channels(),
                                                   m_workspace->engine().configuration());
        const auto imported = ui::test::await(
            m_workspace->engine().channels().importXml(exampleChannel(ui::test::freePort())));
        QVERIFY2(imported.ok(), imported.ok() ? "" : qPrintable(imported.error().message));
        m_id = imported->channels.front();
        m_channels->reload();
        m_commands = std::make_unique<ChannelCommands>(
            m_workspace->engine().channels(), m_workspace->engine().deployment(),
            m_workspace->engine().messages(), *m_channels);
        m_documents = std::make_unique<ChannelDocuments>(m_workspace->engine().channels(),
                                                         m_workspace->engine().dataDir(),
                                                         m_workspace->engine().recoveryKey());
        m_commands->setDocuments(m_documents.get());
        m_problems = std::make_unique<ProblemList>(
            m_workspace->engine().channels(), m_workspace->engine().configuration(), *m_documents);
        openPage();
    }
    void cleanup()
    {
        m_outline.reset();
        m_page.reset();
        m_problems.reset();
        m_documents.reset();
        m_commands.reset();
        m_channels.reset();
        m_workspace.reset();
    }

    void scriptsAreATabOfTheEditor()
    {
        openTab(u"Scripts"_s);
        QCOMPARE(ui::test::pathOf(m_page->location()).value(0), u"scripts"_s);
        m_page->goTo(ui::test::targetAt(u"channel"_s, m_id, {u"scripts"_s, u"Deploy"_s, u"1"_s}));
        QCOMPARE(ui::test::pathOf(m_page->location()),
                 (QStringList{u"scripts"_s, u"deploy"_s, u"1"_s, u"1"_s}));
        auto *area = qobject_cast<CodeArea *>(m_page->focusWidget());
        QVERIFY(area);
        QTest::keyClicks(area, u"a"_s);
        QVERIFY(m_page->isModified());
        QVERIFY(channel().scripts.deploy.startsWith(QLatin1Char('a')));
    }

    void outlineLeadsToThePartsOfTheChannel()
    {
        QCOMPARE(size_t(section(u"Destinations"_s)->childCount()), channel().destinations.size());
        openTab(u"Source"_s);
        QCOMPARE(ui::test::pathOf(m_page->location()), QStringList{u"source"_s});
        const MetaDataId second = channel().destinations[1].metaDataId;
        QTreeWidgetItem *row = section(u"Destinations"_s)->child(1);
        m_outline->setCurrentItem(row);
        QTest::keyClick(m_outline.get(), Qt::Key_Return);
        QCOMPARE(destinations()->current(), second);
        QCOMPARE(ui::test::pathOf(m_page->location()).value(1), QString::number(second));
        QVERIFY(row->isExpanded());

        clickCell(0, DestinationTableModel::Type);
        QCOMPARE(m_outline->currentItem(), section(u"Destinations"_s)->child(0));
        addByMenu(u"TCP Sender"_s);
        QCOMPARE(m_outline->currentItem()->text(0).section(u' ', 1), names().last());
        shoot(u"destinations"_s);
    }

    void warningsAreShownAtTheirField()
    {
        addByMenu(u"HTTP Sender"_s);
        QVERIFY(waitForIdle());
        QFocusEvent leaving(QEvent::FocusOut, Qt::TabFocusReason); // An untouched field is quiet.
        QCoreApplication::sendEvent(line("host"), &leaving);
        const QWidget *message = child<QWidget>(u"problem.properties/host"_s);
        QVERIFY(message && !message->accessibleName().isEmpty());
        QVERIFY(described(m_outline->currentItem()->text(0)).endsWith(u"1 warning"_s));
        replaceText(line("host"), u"http://127.0.0.1:8080/"_s);
        QVERIFY(waitForIdle());
        QVERIFY(!message->isVisible());
    }

    void theDestinationTableIsAsHighAsItsRows()
    {
        openTab(u"Destinations"_s);
        const auto spareRows = [this] {
            const QRect last = table()->visualRect(
                table()->model()->index(table()->model()->rowCount() - 1, 0));
            return qRound(double(table()->viewport()->height() - last.bottom()) / last.height());
        };
        QVERIFY(waitForIdle());
        QCOMPARE(spareRows(), 0);
        addByMenu(u"TCP Sender"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(spareRows(), 0);
        QCOMPARE(table()->verticalScrollBar()->maximum(), 0);
    }

    void fieldsWithoutEffectAreHidden_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("hiding");
        QTest::addColumn<QString>("showing"); // Applied on top of `hiding`.
        const QString plugin =
            u"pluginProperties/com.mirth.connect.plugins.ssl.model.SSLConnectorPluginProperties/"_s;
        const auto row = [&](const char *type, const char *key, const char *hiding,
                             const char *showing) {
            const auto expanded = [&](const char *text) {
                return QString::fromLatin1(text)
                    .replace(u"tls/"_s, plugin)
                    .replace(u"queue/"_s, u"destinationConnectorProperties/"_s);
            };
            QTest::addRow("%s: %s, %s", type, key, showing)
                << QString::fromLatin1(type) << expanded(key) << expanded(hiding)
                << expanded(showing);
        };
        row("File Reader", "tls/enabled", "", "scheme=FTP");
        row("File Writer", "tls/enabled", "scheme=SFTP", "tls/enabled=true");
        row("File Writer", "tls/enabled", "scheme=WEBDAV secure=false", "secure=true");
        row("File Writer", "tls/implicitFTPS", "scheme=S3 tls/enabled=true", "scheme=FTP");
        row("File Writer", "username", "scheme=S3", "anonymous=false");
        row("File Writer", "password", "scheme=SFTP schemeProperties/passwordAuth=false",
            "schemeProperties/passwordAuth=true");
        row("File Writer", "maxIdleTime", "scheme=FTP keepConnectionOpen=false",
            "keepConnectionOpen=true");
        row("File Writer", "charsetEncoding", "binary=true", "binary=false");
        row("File Reader", "errorMoveToDirectory", "errorReadingAction=NONE",
            "errorReadingAction=MOVE");
        row("File Reader", "errorMoveToFileName", "errorReadingAction=NONE",
            "errorResponseAction=MOVE");
        row("TCP Listener", "listenerConnectorProperties/port", "serverMode=false",
            "overrideLocalBinding=true");
        row("TCP Listener", "listenerConnectorProperties/port", "serverMode=false",
            "listenerConnectorProperties/port=99999"); // An error must be correctable.
        row("TCP Listener", "tls/hostnameVerificationEnabled", "tls/enabled=true",
            "serverMode=false");
        row("TCP Sender", "tls/clientAuthentication", "tls/enabled=true", "serverMode=true");
        row("TCP Sender", "localAddress", "", "serverMode=true");
        row("TCP Sender", "queue/validateResponse", "ignoreResponse=true", "ignoreResponse=false");
        row("HTTP Listener", "tls/trustedCertificates/trustCACerts", "tls/enabled=true",
            "tls/clientAuthentication=REQUIRED");
        row("HTTP Sender", "dataTypeBinary", "method=get", "method=put");
        row("Database Reader", "tls/enabled", "useScript=true", "useScript=false");
        row("Database Writer", "tls/enabled", "url=jdbc:sqlite:a", "url=jdbc:postgresql://a/b");
        row("DICOM Sender", "trustStore", "", "tls=aes");
        row("Document Writer", "encrypt", "documentType=rtf", "encrypt=true");
        row("SMTP Sender", "queue/retryCount", "queue/queueEnabled=true", "queue/sendFirst=true");
        row("SMTP Sender", "queue/threadAssignmentVariable", "queue/queueEnabled=true",
            "queue/threadCount=2");
    }

    void fieldsWithoutEffectAreHidden()
    {
        QFETCH(QString, type);
        QFETCH(QString, key);
        QFETCH(QString, hiding);
        QFETCH(QString, showing);
        const MetaDataId id = showConnector(type);
        configure(id, hiding);
        QVERIFY(!child<ConnectorPane>({})->goTo(key.toUtf8()));
        configure(id, showing);
        QVERIFY(child<ConnectorPane>({})->goTo(key.toUtf8()));
    }

    // Only a channel that uses the setting differs from what OIE writes.
    void aRetrySettingExistsOnlyWhileItIsUsed()
    {
        configure(showConnector(u"HTTP Sender"_s),
                  u"destinationConnectorProperties/queueEnabled=true"_s);
        constexpr char key[] = "pluginProperties/millrace.GiveUp/refusals";
        QVERIFY(child<ConnectorPane>({})->goTo(key));
        for (const QString &value : {u"3"_s, u"0"_s, u"5"_s}) {
            replaceText(line(key), value);
            const PropertyTree properties = channel().destinations.front().properties;
            QCOMPARE(properties.string(key, u"0"_s), value);
            QCOMPARE(bool(properties.find("pluginProperties/millrace.GiveUp")), value != u"0");
        }
    }

    void newFieldsAreQuiet()
    {
        configure(showConnector(u"HTTP Sender"_s), u"host=http://127.0.0.1:1/"_s);
        auto *pane = child<ConnectorPane>({});
        const QByteArray oAuth = "pluginProperties/millrace.OAuth/";
        QVERIFY(pane->goTo(oAuth + "enabled"));
        QTest::keyClick(m_page->focusWidget(), Qt::Key_End);
        QVERIFY(waitForIdle());

        const auto warningCount = [pane] {
            return int(
                std::ranges::count_if(pane->findChildren<ErrorLine *>(), &QWidget::isVisible));
        };
        QCOMPARE(warningCount(), 0);
        QVERIFY(pane->goTo(oAuth + "tokenUrl") && pane->goTo("host"));
        QCOMPARE(warningCount(), 1);
    }

    void databaseScriptsGetTheScriptEditor()
    {
        const auto expectScript = [this](const QString &key, const QString &label) {
            const QWidget *editor = child<QWidget>(u"field.properties/"_s + key);
            QVERIFY(editor && editor->findChild<CodeArea *>());
            QCOMPARE(editor->accessibleName(), label);
        };
        const MetaDataId writer = showConnector(u"Database Writer"_s);
        QCOMPARE(child<QWidget>(u"field.properties/query"_s)->accessibleName(), u"SQL"_s);
        configure(writer, u"useScript=true"_s);
        expectScript(u"query"_s, u"JavaScript"_s);
        configure(showConnector(u"Database Reader"_s), u"useScript=true updateMode=3"_s);
        expectScript(u"select"_s, u"JavaScript"_s);
        expectScript(u"update"_s, u"Post-process script"_s);
    }

    void aFieldIsEditedUndoneAndSaved()
    {
        openTab(u"Source"_s);
        QLineEdit *port = line("listenerConnectorProperties/port");
        QVERIFY(port);
        QCOMPARE(port->accessibleName(), u"Local port"_s);
        const QString before = port->text();
        replaceText(port, u"7001"_s);
        QCOMPARE(channel().source.properties.value("listenerConnectorProperties/port"),
                 QByteArray("7001"));
        QCOMPARE(document()->undoStack()->count(), 1);
        QVERIFY(m_page->isModified());
        m_page->undoStack()->undo();
        QCOMPARE(port->text(), before);
        QVERIFY(!m_page->isModified());
        m_page->undoStack()->redo();
        QSignalSpy saved(document().get(), &ChannelDocument::saved);
        auto *save = m_page->findChild<QPushButton *>(u"editorSave"_s);
        QVERIFY(save->isEnabled());
        QTest::mouseClick(save, Qt::LeftButton);
        QVERIFY(saved.wait(10000));
        QVERIFY(!m_page->isModified());
        QVERIFY(!save->isEnabled());
        QCOMPARE(m_workspace->engine().channels().channelConfig(m_id)->source.properties.value(
                     "listenerConnectorProperties/port"),
                 QByteArray("7001"));
        shoot(u"source"_s);
    }

    void reportsInvalidValueOnFocusOut()
    {
        openTab(u"Source"_s);
        QLineEdit *port = line("listenerConnectorProperties/port");
        replaceText(port, u"70100"_s);
        auto *sentence = m_page->findChild<QWidget *>(
            u"problem.properties/listenerConnectorProperties/port"_s);
        QVERIFY(waitForIdle() && sentence->isHidden());
        QTest::keyClick(port, Qt::Key_Tab);
        QVERIFY(sentence->isVisible());
        QVERIFY2(sentence->accessibleName().startsWith(u"Local port: It is \"70100\", but"_s),
                 qPrintable(sentence->accessibleName()));
        QVERIFY(port->property("invalid").toBool());
        auto *deploy = m_page->findChild<QPushButton *>(u"saveAndDeploy"_s);
        QVERIFY(!deploy->isEnabled());
        QVERIFY(deploy->accessibleDescription().contains(u"it is \"70100\", but"_s));
        QVERIFY(described(u"Source"_s).contains(u"1 error"_s));
        shoot(u"error"_s);
        port->setFocus();
        QTest::keyClick(port, Qt::Key_Backspace);
        QVERIFY(sentence->isHidden());
        QVERIFY(waitForIdle() && deploy->isEnabled());

        QTest::keyClick(port, Qt::Key_Tab);
        m_page->undoStack()->undo();
        QVERIFY(waitForIdle() && sentence->isVisible());
        m_page->undoStack()->redo();
        QVERIFY(waitForIdle() && sentence->isHidden());
    }

    void deployingWithoutADestinationAsks()
    {
        const auto turnOff = [this](PropertyTree &tree) {
            for (const ConnectorConfig &destination : channel().destinations)
                connectorElement(tree, destination.metaDataId)->set("enabled", "false");
        };
        const auto isDeployed = [this] {
            return m_channels->find(m_id)->state != ChannelState::Undeployed;
        };
        QVERIFY(document()->edit(u"Turn off"_s, turnOff).ok() && waitForIdle());
        QVERIFY(m_problems->problemsOf(m_id).at(0).is("no-destination"_code));
        auto *deploy = m_page->findChild<QPushButton *>(u"saveAndDeploy"_s);
        deploy->click();
        QVERIFY(waitForIdle() && !isDeployed());
        QWidget *question = QApplication::activeModalWidget();
        QVERIFY(question && question->findChild<QWidget *>(u"reviewWithoutDestination"_s));
        if (const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS"); !folder.isEmpty())
            question->grab().save(folder + u"/editor-no-destination.png"_s);
        question->findChild<QPushButton *>(u"reviewDeploy"_s)->click();
        QVERIFY(waitForIdle() && isDeployed());

        deploy->click();
        QVERIFY(waitForIdle() && !QApplication::activeModalWidget());
    }

    // All at once were felt; and what is made later would come last in the window for the keys.
    void tabsAreMadeWhenTheyAreShown()
    {
        const QStringList tabs{u"summary"_s, u"source"_s, u"destinations"_s, u"scripts"_s};
        const auto inWindow = [this](const QStringList &shown) {
            auto window = std::make_unique<QWidget>();
            auto *layout = new QVBoxLayout(window.get());
            auto *page = new ChannelPage(
                document(), m_workspace->engine().messages(), m_workspace->engine().configuration(),
                *m_channels, *m_problems,
                ui::test::targetAt(u"channel"_s, {}, {shown.front()}).place, window.get());
            layout->addWidget(page);
            auto *behind = new QLineEdit(window.get());
            behind->setObjectName(u"behind"_s);
            layout->addWidget(behind);
            window->resize(1200, 760);
            window->show();
            for (const QString &tab : shown)
                page->goTo(ui::test::targetAt(u"channel"_s, m_id, {tab}));
            return window;
        };
        const auto keysPath = [](QWidget *window) {
            QStringList path;
            for (const QWidget *stop : tabStops(*window))
                path += QLatin1String(stop->metaObject()->className()) + u'#' + stop->objectName();
            return path;
        };
        for (const QString &tab : tabs) {
            const auto alone = inWindow({tab});
            QCOMPARE(int(alone->findChildren<SummaryView *>().size()), tab == tabs[0] ? 1 : 0);
            QCOMPARE(int(alone->findChildren<DestinationsView *>().size()), tab == tabs[2] ? 1 : 0);
            QCOMPARE(int(alone->findChildren<ChannelScriptsView *>().size()),
                     tab == tabs[3] ? 1 : 0);
            const QStringList path = keysPath(alone.get());
            QVERIFY(path.size() > 2);
            QCOMPARE(path.last(), u"QLineEdit#behind"_s);
            QStringList others = tabs;
            others.removeAll(tab);
            const auto afterOthers = inWindow(others + QStringList{tab});
            QCOMPARE(keysPath(afterOthers.get()), path);
        }
    }

    // Its commands, in the menu and the locator, are there before the table is.
    void destinationsCanBeChangedBeforeTheyAreShown()
    {
        m_page = std::make_unique<ChannelPage>(document(), m_workspace->engine().messages(),
                                               m_workspace->engine().configuration(), *m_channels,
                                               *m_problems, SummaryPlace());
        QVERIFY(!destinations());
        const auto command = [this](const char *name) {
            return m_page->findChild<QAction *>(u"page."_s + QLatin1String(name));
        };
        QVERIFY(command("deleteDestination")->isEnabled());
        QVERIFY(!command("moveDestinationUp")->isEnabled());
        QVERIFY(command("moveDestinationDown")->isEnabled());
        const QStringList before = names();
        command("moveDestinationDown")->trigger();
        QCOMPARE(names().at(1), before.front());
        QVERIFY(destinations());
        QVERIFY(command("moveDestinationUp")->isEnabled());
        while (!channel().destinations.empty())
            command("deleteDestination")->trigger();
        QVERIFY(!command("deleteDestination")->isEnabled());
    }

    void showsEngineErrorsOnTheirTab()
    {
        auto *deploy = m_page->findChild<QPushButton *>(u"saveAndDeploy"_s);
        QVERIFY(deploy->isEnabled());
        const MetaDataId first = channel().destinations.front().metaDataId;
        const QString second = channel().destinations.at(1).name;
        QVERIFY(document()
                    ->edit(u"Rename"_s,
                           [&](PropertyTree &tree) {
                               tree.set("deployScript", "var a = ;");
                               connectorElement(tree, first)->set("name", second.toUtf8());
                           })
                    .ok());
        QVERIFY(waitForIdle());
        QVERIFY(!deploy->isEnabled());
        QCOMPARE(described(u"Scripts"_s), u"Scripts, 1, 1 error"_s);
        QCOMPARE(described(u"Messages"_s), u"Messages"_s); // No counter says how many are stored.
        QVERIFY(described(u"Destinations"_s).contains(u"error"_s));
        document()->undoStack()->undo();
        QVERIFY(waitForIdle());
        QVERIFY(deploy->isEnabled());
        QVERIFY(!described(u"Scripts"_s).contains(u"error"_s));
        QVERIFY(!described(u"Destinations"_s).contains(u"error"_s));
    }

    // Saving and deploying was blocked, and no field said why.
    void aPortClashIsMarkedAtItsField()
    {
        QByteArray other = exampleChannel(ui::test::freePort());
        other.replace(m_id.toUtf8(), "another-id").replace("ADT example", "Another");
        QVERIFY(ui::test::await(m_workspace->engine().channels().importXml(other)).ok());
        QVERIFY(ui::test::await(m_workspace->engine().deployment().apply(ChannelAction::Deploy,
                                                                         u"another-id"_s))
                    .ok());
        const QByteArray port = m_workspace->engine()
                                    .channels()
                                    .channelConfig(u"another-id"_s)
                                    ->source.properties.value("listenerConnectorProperties/port");
        openTab(u"Source"_s);
        replaceText(line("listenerConnectorProperties/port"), QString::fromUtf8(port));
        QTest::keyClick(line("listenerConnectorProperties/port"), Qt::Key_Tab);
        auto *sentence = m_page->findChild<QWidget *>(
            u"problem.properties/listenerConnectorProperties/port"_s);
        QVERIFY(waitForIdle());
        QVERIFY(sentence->isVisible());
        QVERIFY2(sentence->accessibleName().startsWith(
                     u"Local port: The channel \"Another\" is running and listens on port"_s),
                 qPrintable(sentence->accessibleName()));
        auto *deploy = m_page->findChild<QPushButton *>(u"saveAndDeploy"_s);
        QVERIFY(!deploy->isEnabled() && deploy->toolTip().contains(QString::fromUtf8(port)));
        m_page->undoStack()->undo();
        QVERIFY(waitForIdle());
        QVERIFY(!sentence->isVisible() && deploy->isEnabled());
    }

    void twoChainedDestinationsAreBuilt()
    {
        table()->setFocus();
        for (size_t left = channel().destinations.size(); left > 0; --left)
            QTest::keyClick(table(), Qt::Key_Delete);
        QVERIFY(channel().destinations.empty());
        shoot(u"empty"_s);
        const QAbstractItemModelTester tester(
            table()->model(), QAbstractItemModelTester::FailureReportingMode::QtTest);
        addByMenu(u"File Writer"_s);
        addByMenu(u"TCP Sender"_s);
        QCOMPARE(channel().destinations.size(), size_t(2));
        QVERIFY(channel().destinations[1].waitForPrevious);
        const MetaDataId sender = channel().destinations[1].metaDataId;
        QCOMPARE(destinations()->current(), sender);
        QLineEdit *host = line("remoteAddress");
        QVERIFY(host);
        replaceText(host, u"lab.test"_s);
        QCOMPARE(channel().connector(sender)->properties.value("remoteAddress"),
                 QByteArray("lab.test"));
        QCOMPARE(table()->model()->index(1, DestinationTableModel::Endpoint).data().toString(),
                 u"lab.test:6660"_s);
        // The queue, by its switch.
        QVERIFY(destinations()->pane()->goTo("destinationConnectorProperties/queueEnabled"));
        QTest::mouseClick(
            child<QAbstractButton>(
                u"field.properties/destinationConnectorProperties/queueEnabled.onFailure"_s),
            Qt::LeftButton);
        const DestinationSettings settings = DestinationSettings::from(
            channel().connector(sender)->properties);
        QVERIFY(settings.queueEnabled && settings.sendFirst);
        // The switch beside the bracket splits the chain.
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {}, table()->orderRect(1).center());
        QVERIFY(!channel().destinations[1].waitForPrevious);
        const QModelIndex chain = table()->model()->index(1, DestinationTableModel::Chain);
        QCOMPARE(chain.data(DestinationTableModel::OrderRole).toString(), u"parallel"_s);
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {}, table()->orderRect(1).center());
        QCOMPARE(chain.data(DestinationTableModel::OrderRole).toString(),
                 u"after D%1"_s.arg(channel().destinations[0].metaDataId));
        QVERIFY(channel().destinations[1].waitForPrevious);
    }

    void aRowIsDraggedAndMovedByKeys()
    {
        addByMenu(u"TCP Sender"_s);
        const QStringList before = names();
        QVERIFY(before.size() >= 3);
        QWidget *area = table()->viewport();
        const auto middle = [&](int row) {
            return table()
                ->visualRect(table()->model()->index(row, DestinationTableModel::Name))
                .center();
        };
        QTest::mousePress(area, Qt::LeftButton, {}, middle(0));
        QTest::mouseMove(area, middle(1));
        QTest::mouseMove(area, middle(1) + QPoint(0, 8));
        shoot(u"drag"_s);
        QTest::mouseRelease(area, Qt::LeftButton, {}, middle(1) + QPoint(0, 8));
        QStringList expected = before;
        expected.swapItemsAt(0, 1);
        QCOMPARE(names(), expected);
        QCOMPARE(channel().connector(destinations()->current())->name, before[0]);
        table()->setFocus();
        QTest::keyClick(table(), Qt::Key_Up, Qt::AltModifier);
        QCOMPARE(names(), before);
        QTest::keyClick(table(), Qt::Key_Down, Qt::AltModifier);
        QCOMPARE(names(), expected);
        m_page->undoStack()->undo();
        m_page->undoStack()->undo();
        m_page->undoStack()->undo();
        QCOMPARE(names(), before);
    }

    void destinationsAreRenamedClonedDisabledAndDeleted()
    {
        table()->setFocus();
        clickCell(0, DestinationTableModel::Name);
        QTest::keyClick(table(), Qt::Key_F2);
        auto *editor = table()->viewport()->findChild<QLineEdit *>();
        QVERIFY(editor);
        editor->selectAll();
        QTest::keyClicks(editor, u"Renamed"_s);
        QTest::keyClick(editor, Qt::Key_Return);
        QVERIFY(waitForIdle());
        QCOMPARE(names().front(), u"Renamed"_s);
        const qsizetype count = names().size();
        QTest::keyClick(table(), Qt::Key_D, Qt::ControlModifier);
        QCOMPARE(names().size(), count + 1);
        QCOMPARE(channel().connector(destinations()->current())->name, u"Renamed 2"_s);
        const int row = table()->currentIndex().row();
        QTest::keyClick(table(), Qt::Key_Delete);
        QCOMPARE(names().size(), count);
        QVERIFY(table()->currentIndex().row() <= row);
        const QModelIndex on = table()->model()->index(0, DestinationTableModel::On);
        table()->setCurrentIndex(on);
        QTest::keyClick(table(), Qt::Key_Space);
        QVERIFY(!channel().destinations.front().enabled);
        QCOMPARE(section(u"Destinations"_s)->child(0)->text(1), u"off"_s);
    }

    void importsAConnector()
    {
        const size_t before = channel().destinations.size();
        const MetaDataId id = channel().nextMetaDataId;
        m_page->importConnector(m_workspace->file(u"filter.xml"_s, "<filter><elements/></filter>"));
        QVERIFY(!m_page->isModified());
        m_page->importConnector(m_workspace->file(
            u"connector.xml"_s,
            writeProperties(*document()->tree().find("destinationConnectors/connector"))));
        QCOMPARE(channel().destinations.size(), before + 1);
        QCOMPARE(channel().destinations.back().name, channel().destinations.front().name + u" 2"_s);
        QCOMPARE(destinations()->current(), id);
        m_page->undoStack()->undo();
        QCOMPARE(channel().destinations.size(), before);
    }

    void keysOfTheTableDoNothingElsewhere()
    {
        for (const QAction *action : m_page->actions())
            QVERIFY(
                action->shortcut().isEmpty()); // the frame would let them work in all of the window
        const QStringList before = names();
        child<QComboBox>(u"connectorType"_s)->setFocus();
        QTest::keyClick(child<QComboBox>(u"connectorType"_s), Qt::Key_Delete);
        QCOMPARE(names(), before);
    }

    void offersTheItemsOfTheWorkspace()
    {
        Engine &engine = m_workspace->engine();
        auto *undelivered = new UndeliveredFeed(engine.services().monitor, *m_channels);
        undelivered->setParent(m_channels.get());
        m_page->follow(engine.channels(), *undelivered);
        configure(showConnector(u"Document Publisher"_s), u"documentType=ord"_s);
        QVERIFY(engine.services()
                    .publisher.saveDocumentType({u"order"_s}, Unconditional())
                    .result()
                    .ok());
        engine.flushNotifications();
        QVERIFY(waitForIdle());

        auto *box = child<QComboBox>(u"field.properties/documentType"_s);
        QCOMPARE(box->count(), 1);
        QCOMPARE(box->currentText(), u"ord"_s);
        shoot(u"named-item"_s);
        QTest::keyClick(box, Qt::Key_Down);
        QCOMPARE(channel().destinations[0].properties.value("documentType"), "order");
    }

    void anotherConnectorTypeDrawsAnotherForm()
    {
        openTab(u"Destinations"_s);
        auto *type = child<QComboBox>(u"connectorType"_s);
        type->setFocus();
        type->setCurrentIndex(type->findText(u"HTTP Sender"_s));
        Q_EMIT type->activated(type->currentIndex());
        QCOMPARE(channel().destinations.front().transportName, u"HTTP Sender"_s);
        QVERIFY(waitForIdle());
        QVERIFY(line("host"));
        shoot(u"http"_s);
        m_page->undoStack()->undo();
        QVERIFY(waitForIdle());
        QVERIFY(!line("host"));
    }

    void saveAndDeployPutsTheChannelIntoService()
    {
        openTab(u"Destinations"_s);
        clickCell(0, DestinationTableModel::Name);
        const int revision = m_workspace->engine().channels().channelConfig(m_id)->revision;
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {}, table()->orderRect(1).center());
        auto *deploy = m_page->findChild<QPushButton *>(u"saveAndDeploy"_s);
        QSignalSpy reported(m_commands.get(), &ChannelCommands::deployed);
        QTest::mouseClick(deploy, Qt::LeftButton);
        QVERIFY(waitForIdle());
        QVERIFY(m_channels->find(m_id)->state == ChannelState::Started && deploy->isEnabled());
        QCOMPARE(m_channels->find(m_id)->deployedRevision, revision + 1);
        QCOMPARE(reported.size(), 1);
        QVERIFY(m_page->findChild<QPushButton *>(u"editorSend"_s)->isEnabled());
        QVERIFY(waitForIdle());
        QCOMPARE(m_page->findChild<QAbstractButton *>(u"channelState"_s)->text(), u"Started"_s);
        // Saved again, another revision runs than the one that is saved.
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {}, table()->orderRect(1).center());
        QSignalSpy saved(document().get(), &ChannelDocument::saved);
        m_page->save();
        QVERIFY(saved.wait(10000));
        auto *tag = m_page->findChild<QLabel *>(u"editedSinceDeployment"_s);
        QVERIFY(waitForIdle());
        QCOMPARE(tag->text(), u"Edited since deployment"_s);
        QVERIFY(tag->toolTip().startsWith(
            u"Saved revision %1 is not the deployed revision %2."_s.arg(revision + 2)
                .arg(revision + 1)));
        shoot(u"deployed"_s);
    }

    void locationsOpenFields()
    {
        const MetaDataId second = channel().destinations[1].metaDataId;
        m_page->goTo(
            ui::test::targetAt(u"channel"_s, m_id,
                               {u"destinations"_s, QString::number(second),
                                u"destinationConnectorProperties/threadAssignmentVariable"_s}));
        QCOMPARE(destinations()->current(), second);
        // It is shown only with a queue: as near as can be.
        m_page->goTo(ui::test::targetAt(u"channel"_s, m_id, {u"source"_s, u"bufferSize"_s}));
        QLineEdit *bufferSize = line("bufferSize");
        QVERIFY(bufferSize); // Its tab is open now.
        QVERIFY(waitForIdle());
        QVERIFY(bufferSize->hasFocus());
        QCOMPARE(ui::test::pathOf(m_page->location()), (QStringList{u"source"_s, u"bufferSize"_s}));
    }
};

MILLRACE_GUI_TEST(TestChannelEditor)

} // namespace tst_channel_editor

#include "tst_channel_editor.moc"
