// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/main_window.h"

#include "engine/base/literals.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/channel_commands/waiting_notice.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/core/isolation.h"
#include "ui/common/tabbed_page/admin_page.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_editing.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/notice_area.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/problems/problems_panel.h"
#include "ui/editor/test_peer/test_peer_page.h"
#include "ui/messages/messages_page.h"
#include "ui/messaging/as4/as4_example.h"
#include "ui/monitor/alerts/alerts_page.h"
#include "ui/monitor/alerts/desktop_notifier.h"
#include "ui/monitor/panels/tail_panel.h"
#include "ui/shell/bottom_panel.h"
#include "ui/shell/channel_switcher.h"
#include "ui/shell/commands/edit_commands.h"
#include "ui/shell/commands/look_commands.h"
#include "ui/shell/commands/mask_command.h"
#include "ui/shell/commands/test_commands.h"
#include "ui/shell/commands/undo_commands.h"
#include "ui/shell/commands/workspace_commands.h"
#include "ui/shell/dialogs/channel_dialogs.h"
#include "ui/shell/dialogs/import_dialogs.h"
#include "ui/shell/dialogs/remedy_dialogs.h"
#include "ui/shell/dialogs/remove_examples_dialog.h"
#include "ui/shell/edits/deploy_check.h"
#include "ui/shell/edits/follow_up_notice.h"
#include "ui/shell/edits/page_recovery.h"
#include "ui/shell/edits/recovery_notices.h"
#include "ui/shell/edits/unsaved_edits.h"
#include "ui/shell/environment_label.h"
#include "ui/shell/example_strip.h"
#include "ui/shell/file_drops.h"
#include "ui/shell/help/context_help.h"
#include "ui/shell/help/help_page.h"
#include "ui/shell/hold_banner.h"
#include "ui/shell/locator/locator.h"
#include "ui/shell/moved_workspace.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_outline.h"
#include "ui/shell/page_panes.h"
#include "ui/shell/page_rail.h"
#include "ui/shell/stall_watchdog.h"
#include "ui/shell/start/start_page.h"
#include "ui/shell/status_line.h"
#include "ui/shell/window_menus.h"
#include "ui/shell/workspace_pane.h"
#include "ui/workspace/endpoints/consent_dialog.h"
#include "ui/workspace/endpoints/isolated_badge.h"
#include "ui/workspace/servers/servers_page.h"

#include <QApplication>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLocale>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QMetaMethod>
#include <QScopedValueRollback>
#include <QScreen>
#include <QSettings>
#include <QSplitter>
#include <QStatusBar>
#include <QSystemTrayIcon>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>
#include <functional>

namespace millrace::ui {

namespace {

const QString geometryKey = u"window/geometry"_s;
const QString sidebarKey = u"window/channelList"_s;
const QString sidebarWidthKey = u"window/channelListWidth"_s;
const QString outlineKey = u"window/outline"_s;
const QString bottomHeightKey = u"window/bottomHeight"_s;
const QString paneKey = u"window/openPane"_s;

const NavigationTarget startPageTarget{PageId::Start};
const NavigationTarget dashboardTarget{PageId::Dashboard};

// Labels a button of the status bar, such as "Problems 3", with the symbol of the worst kind.
void showCount(QToolButton *button, const QString &title, qint64 errors, qint64 warnings)
{
    const qint64 total = errors + warnings;
    button->setText(total == 0 ? title : title + u' ' + grouped(total));
    button->setAccessibleName(button->text());
    button->setIcon(errors > 0         ? icon(u"error"_s, Token::Error)
                        : warnings > 0 ? icon(u"warning"_s, Token::Warning)
                                       : QIcon());
}

} // namespace

MainWindow::MainWindow(const EngineServices &services,
                       const std::optional<AttachedEngine> &attached, const QString &localFolder,
                       Start start)
    : m_services(services), m_attached(attached),
      m_localFolder(localFolder.isEmpty() ? services.dataDir : localFolder), m_language(*qApp),
      m_theme(*qApp), m_channels(services.channels, services.configuration), m_activity(m_channels),
      m_undelivered(services.monitor, m_channels),
      m_commands(services.channels, services.deployment, services.messages, m_channels),
      m_maker(services.channels, services.deployment, services.messages, services.configuration,
              services.publisher, m_channels),
      m_documents(services.channels, m_localFolder, services.recoveryKey),
      m_problems(services.channels, services.configuration, m_documents, nullptr,
                 start == Start::Safe ? ProblemList::Scope::OpenChannels
                                      : ProblemList::Scope::AllChannels),
      m_previews({services.channels, services.messages, services.configuration, services.preview,
                  services.tests},
                 m_documents, m_problems),
      m_registry(new CommandRegistry(this))
{
    setFont(QApplication::font()); // The theme changed the font after this widget was created.
    setIconSize({}); // Use the style's size for that font.
    setObjectName(u"mainWindow"_s);
    setAcceptDrops(true); // For FileDrops.
    closeCompletionsOnFocusChange(this);
    m_channels.setWorkspaceFolder(services.dataDir);
    if (attached)
        setEngineHost(*this, attached->host);
    if (services.isolation == Isolation::Isolated)
        markAsIsolated(*this);
    m_documents.setPostponer(postponeWhileCellIsEdited);
    m_commands.setDocuments(&m_documents);
    addMaskCommand(*m_registry, *statusBar());
    makeCentralWidget();
    makeCommands();
    makeViewCommands();
    makeChannelCommands();
    addTestCommands(m_pages->context(), m_pages, m_notice);
    makePageCommands();
    makePanels();
    makeMenus();
    addEnvironmentLabel();
    m_status = new StatusLine(statusBar(), m_channels, m_undelivered, m_activity, m_theme);
    connect(m_status, &StatusLine::navigationRequested, this, &MainWindow::navigateTo);
    connect(&m_commands, &ChannelCommands::deployed, m_status,
            [this](const QString &lead, const std::vector<ChannelId> &ids) {
                m_status->showDeployment(lead, effectOfDeployment(m_previews, ids));
            });
    connect(m_pages, &PageArea::ongoingChanged, m_status, &StatusLine::setOngoing);

    // An alert can repeat every few seconds, and must not bury other notices each time.
    auto *alert = new MessageBar(m_columns->widget(1));
    connect(
        new DesktopNotifier(services.configuration, services.monitor, this),
        &DesktopNotifier::notified, this, [this, alert, count = 0](const QString &text) mutable {
            if (QSystemTrayIcon::isSystemTrayAvailable())
                return;
            count = alert->hasMessage() ? count + 1 : 1;
            // The notice can outlast what it reports, so it has the time and the latest text.
            const QString time = QTime::currentTime().toString(u"HH:mm"_s);
            const QString line = QString(text).replace(u'\n', u"; "_s);
            if (count == 1)
                alert->announce(MessageBar::Kind::Warning, tr("Alert at %1: %2").arg(time, line),
                                {}, {{tr("Show the channels"), [this, alert] {
                                          alert->dismiss();
                                          navigateTo({PageId::Dashboard});
                                      }}});
            else
                alert->setLead(tr("%1 alerts have fired; see Events. The last, at %2: %3")
                                   .arg(QString::number(count), time, line));
        });

    m_dialogs = new ChannelDialogs(services, m_channels, m_commands, m_maker, m_documents,
                                   m_previews, m_notice, m_question, this);
    m_remedies = new RemedyDialogs(services, m_commands, m_documents, m_notice, m_question, this);
    m_imports = new ImportDialogs(services.channels, services.configuration, m_channels, m_commands,
                                  m_documents, *m_remedies, m_notice, m_importQuestion, this);
    connect(m_imports, &ImportDialogs::messageFileOpened, m_dialogs, &ChannelDialogs::offerToSend);
    auto *problems = m_bottom->findChild<ProblemsPanel *>();
    connect(problems, &ProblemsPanel::remedyRequested, m_remedies, &RemedyDialogs::applyRemedy);
    connect(m_imports, &ImportDialogs::problemsImported, problems,
            [this, problems](const ProblemModel::Checklist &checklist) {
                m_bottom->setOpenPane(m_bottom->indexOf(problems));
                problems->showChecklist(checklist);
            });
    connectParts();
    addIsolationQuestions();
    connectNavigation();
    restoreLayout();
    auto *recovery = new RecoveryNotices(*m_pages, *m_pageRecovery, m_columns->widget(1));
    if (start == Start::Safe
        || !m_pages->restoreSession(QSettings().value(workspaceKey(u"session"_s)).toByteArray()))
        showFirstPage();
    currentPageChanged();
    warnOfExpiringCertificates();
    if (start == Start::Safe)
        (new MessageBar(centralWidget()))
            ->showState(MessageBar::Kind::Warning,
                        tr("The channels have not been deployed or checked."),
                        tr("Restart Millrace to open the workspace normally."));
    if (start == Start::Safe)
        recovery->nameEditors();
    else
        recovery->openEditors();
    if (services.isolation == Isolation::Ordinary)
        new MovedWorkspace(services, m_commands, centralWidget());
#ifndef QT_NO_DEBUG
    m_watchdog = new StallWatchdog(this);
#endif
}

MainWindow::~MainWindow()
{
    m_pages->disconnect(this);
    saveLayout();
    m_unsaved->leave();
    // Destroy the pages before the members that they refer to.
    delete centralWidget();
}

void MainWindow::navigateTo(const NavigationTarget &location)
{
    const Page *current = m_pages->current();
    if (location.at<HelpPlace>() && current && current->location().page != PageId::Help)
        return showHelp(location);

    if (m_pages->open(location))
        return;
    m_channels.reload(); // The notification for a new channel may still be pending.
    if (!m_pages->open(location))
        m_dialogs->showFailure(tr("The page cannot be opened."),
                               tr("The item is no longer in this workspace."));
}

void MainWindow::showHelp(const NavigationTarget &topic)
{
    if (!m_help) {
        m_help = new HelpPage(HelpPage::Role::Panel, m_pagesAndHelp);
        m_help->hide();
        connect(m_help, &Page::navigationRequested, m_pages, &PageArea::open);
        connect(m_help, &HelpPage::closeRequested, this, [this] {
            if (Page *page = m_pages->current(); page && m_help->isAncestorOf(focusWidget()))
                (focusTarget(page) ? focusTarget(page) : page)->setFocus();
            m_help->hide();
        });
    }

    // It takes a third of the width, but leaves a page its outline if it can.
    if (m_help->isHidden()) {
        const int room = m_pagesAndHelp->width();
        const int wanted = std::max(std::min(room / 3, room - PagePane::widthWithOutline(this) - 1),
                                    scaled(280, this));
        m_help->show();
        m_pagesAndHelp->setSizes({room - wanted - 1, wanted});
    }
    m_help->goTo(topic);
    activateWindow();
    m_help->setFocus(Qt::OtherFocusReason);
}

void MainWindow::showWithinScreen()
{
    const QSize available = screen()->availableSize() - QSize(0, scaled(40, this)); // Title bar.
    if (QSettings().contains(geometryKey) || size().boundedTo(available) == size()) {
        show();
        return;
    }
    resize(size().boundedTo(available));
    showMaximized();
}

void MainWindow::openFiles(const QStringList &fileNames)
{
    m_imports->openFiles(fileNames);
}

void MainWindow::makeCentralWidget()
{
    m_newChannelMenu = new QMenu(tr("New channel from a &template"), this);
    for (size_t at = 0; at < offeredTemplates().size(); ++at) {
        m_newChannelMenu->addAction(offeredTemplates()[at].title, this, [this, at] {
            navigateTo({PageId::Start, {}, TemplatePlace{int(at)}});
        });
    }

    auto *central = new QWidget(this);
    m_rail = new PageRail(central);
    m_columns = new QSplitter(Qt::Horizontal, central);
    m_columns->setObjectName(u"columns"_s);
    m_columns->setChildrenCollapsible(false);
    m_workspace = new WorkspacePane(m_channels, m_commands, m_columns);
    m_workspace->setMinimumWidth(scaled(160, this));
    m_workspace->hide();
    auto *right = new QWidget(m_columns);
    m_connection = new MessageBar(right);
    m_connection->setObjectName(u"connection"_s);
    m_connection->setDismissable(false);
    m_importQuestion = new MessageBar(right);
    m_importQuestion->setObjectName(u"importQuestion"_s);
    m_question = new MessageBar(right);
    m_question->setObjectName(u"question"_s);
    m_pagesAndHelp = new QSplitter(Qt::Horizontal, right);
    m_pagesAndHelp->setChildrenCollapsible(false);
    m_rows = new QSplitter(Qt::Vertical, m_pagesAndHelp);
    m_pagesAndHelp->setStretchFactor(0, 1);
    m_rows->setChildrenCollapsible(false);
    const auto hasUnsavedEdits = [this](const ChannelId &id) { return m_unsaved->affect(id); };

    m_pages = new PageArea(pageTypes(),
                           {m_services, m_theme, m_channels, m_undelivered, m_commands, m_documents,
                            m_maker, *m_registry, m_problems, m_previews, hasUnsavedEdits,
                            std::bind_front(&WorkspacePane::fillGroupMenu, m_workspace),
                            m_newChannelMenu, std::bind_front(&MainWindow::offerIsolation, this)},
                           m_rows);
    connect(new FileDrops(m_pages), &FileDrops::dropped, this,
            [this](const QStringList &fileNames, Page *page) {
                if (auto *testPeer = qobject_cast<TestPeerPage *>(page))
                    testPeer->loadMessage(fileNames);
                else
                    openFiles(fileNames);
            });
    m_unsaved = new UnsavedEdits(m_pages, m_services.deployment, m_previews, m_question, this);
    m_pageRecovery = new PageRecovery(m_pages, m_localFolder, m_services.recoveryKey);
    m_bottom = new BottomPanel(m_rows);
    m_bottom->setObjectName(u"bottom"_s);
    auto *layout = new QVBoxLayout(right);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(new HoldBanner(m_services, m_undelivered, *m_question, right));
    layout->addWidget(m_pagesAndHelp, 1);
    layout->addWidget(NoticeArea::of(*this).createBanners());

    m_notice = new MessageBar(right);
    m_notice->setObjectName(u"notice"_s);
    new WaitingNotice(m_channels, m_commands, right);
    m_rows->setStretchFactor(0, 1);
    m_columns->setStretchFactor(1, 1);
    auto *row = new QHBoxLayout(central);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    row->addWidget(m_rail);
    row->addWidget(m_columns, 1);
    setCentralWidget(central);
}

void MainWindow::connectNavigation()
{
    connect(m_pages, &PageArea::currentChanged, &NoticeArea::of(*this), &NoticeArea::endResults);
    connect(m_rail, &PageRail::navigationRequested, this, &MainWindow::navigateTo);
    connect(m_pages->panes(), &PagePanes::channelListRequested, this, &MainWindow::showChannelList);
    connect(m_pages, &PageArea::locationChanged, this, [this] {
        const Page *page = m_pages->current();
        m_rail->setLocation(page ? page->location() : NavigationTarget());
    });
}

void MainWindow::showChannelList(const QPoint &position)
{
    const Page *page = m_pages->current();
    QList<QAction *> commands{m_registry->find(u"file.newChannel"_s)};
    if (QAction *pin = m_registry->find(u"view.channelList"_s); !pin->isChecked())
        commands << pin;
    auto *list = new ChannelSwitcher(m_channels, page ? page->location().subject : QString(),
                                     commands, this);
    connect(list, &ChannelSwitcher::chosen, this,
            [this](const QString &id) { navigateTo({PageId::Channel, id}); });
    list->popup(position);
}

void MainWindow::makeCommands()
{
    m_registry->add(
        u"file.newChannel"_s,
        {tr("&New channel…"), u"plus"_s, u"Ctrl+N"_s, tr("New channel from a template")},
        [this] { navigateTo({PageId::Start, {}, TemplatePlace()}); });
    m_registry->add(u"file.import"_s,
                    {tr("&Import channels…"), u"import"_s, u"Ctrl+I"_s,
                     tr("Import channel files from OIE or Mirth Connect")},
                    [this] { m_imports->chooseImport(); });
    m_registry->add(u"file.importFolder"_s,
                    {tr("Import a &folder…"),
                     {},
                     {},
                     tr("Import all exported files in a folder, or the files of mirthSync")},
                    [this] { m_imports->chooseFolderImport(); });
    // After an isolated workspace, the program starts with that one.
    m_registry->add(u"file.openDefault"_s, {tr("Open the &default workspace"), {}, {}, {}}, [this] {
        confirmShutdown(tr("open the workspace"), [this] { Q_EMIT openWorkspaceRequested({}); });
    });
    m_registry->add(u"file.openWorkspace"_s,
                    {tr("&Open workspace…"), u"folder"_s, u"Ctrl+O"_s,
                     tr("Open another workspace, or a clone that Millrace or mirthSync wrote")},
                    [this] { chooseWorkspace(); });
    m_registry->add(u"file.attach"_s,
                    {tr("Attach to &remote engine…"),
                     {},
                     {},
                     tr("Work with the engine on another machine, through SSH")},
                    [this] { chooseRemoteEngine(); });
    m_registry->add(
        u"file.quit"_s,
        {tr("&Quit"),
         {},
         u"Ctrl+Q"_s,
         m_attached ? tr("Quit and leave the engine running") : tr("Stop the engine and quit")},
        [this] { close(); });
    m_registry->add(u"help.context"_s,
                    {tr("&Help for this page"), u"info"_s, u"F1"_s,
                     tr("Open the documentation of the current page")},
                    [this] { navigateTo(contextHelp(m_pages->current())); });
    m_registry->add(u"help.contents"_s,
                    {tr("&Documentation"), {}, {}, tr("Browse and search the documentation")},
                    [this] { m_pages->open(contextHelp(nullptr)); });
    m_registry->add(u"help.recipes"_s,
                    {tr("How do &I…?"), {}, {}, tr("Show short answers to everyday questions")},
                    [this] { navigateTo({PageId::Help, {}, HelpPlace{u"recipes.md"_s, {}}}); });
    m_registry->add(u"help.tutorial"_s,
                    {tr("&Tutorial"), {}, {}, tr("Build your first channel in ten minutes")},
                    [this] { navigateTo(StartPage::tutorial()); });
    m_registry->add(u"help.start"_s, {tr("&Start page"), u"star"_s, {}, tr("Show the start page")},
                    [this] { navigateTo(startPageTarget); });
    makeExampleCommands();
    m_registry->add(u"help.scriptReference"_s,
                    {tr("Script &reference"),
                     u"book"_s,
                     {},
                     tr("List the variables and functions that scripts can use")},
                    [this] { navigateTo({PageId::ScriptReference}); });
    m_registry->add(u"help.about"_s, {tr("&About Millrace"), {}, {}, tr("Version and license")},
                    [this] { showAbout(); });
    m_registry->add(
        u"go.locator"_s,
        {tr("&Go to…"), u"search"_s, u"Ctrl+K"_s, tr("Go to a channel, step, message or command")},
        [this] { m_locator->open(); });
    m_registry->add(
        u"go.command"_s,
        {tr("Run a &command…"), {}, u"Ctrl+Shift+P"_s, tr("Find a command by its name")},
        [this] { m_locator->open(u"> "_s); });
    for (const PageType &type : pageTypes()) {
        if (type.title)
            m_registry->add(u"tools."_s + pageName(type.id),
                            {type.title(),
                             {},
                             QLatin1String(type.keys),
                             tr("Open the page “%1”").arg(type.title())},
                            [this, page = type.id] { navigateTo({page}); });
    }
}

void MainWindow::makeExampleCommands()
{
    const auto addExample = [this](const QString &id, Example example, const QString &title,
                                   const QString &folder) {
        m_registry->add(id, {title, {}, {}, tr("Install and start this example")},
                        [this, example, folder] { m_maker.makeExample(example, folder); });
    };

    const QString output = QDir(m_services.dataDir).filePath(u"out"_s);
    addExample(u"help.admissionsExample"_s, Example::Admissions, tr("ADT example"), output);
    addExample(u"help.fhirExample"_s, Example::Fhir, tr("HL7 to FHIR example"), output);
    addExample(u"help.databaseExample"_s, Example::Database, tr("HL7 to Database example"), output);
    addExample(u"help.brokerExample"_s, Example::Broker, tr("Broker example"), output);

    auto *as4Bar = new MessageBar(centralWidget());
    auto *as4Example = new As4Example(m_services, *as4Bar, this);
    connect(as4Example, &As4Example::navigationRequested, this, &MainWindow::navigateTo);
    m_registry->add(
        u"help.as4Example"_s,
        {tr("AS4 &example"), {}, {}, tr("Send a large file between two local AS4 partners")},
        [as4Example] { as4Example->open(); });

    QAction *removeExamples = m_registry->add(
        u"help.removeExamples"_s,
        {tr("Remove the e&xamples…"), {}, {}, tr("Delete the channels of the examples")},
        [this, as4Bar] {
            auto *dialog = new RemoveExamplesDialog(m_services, m_documents, this);
            connect(dialog, &QDialog::accepted, this, [this, as4Bar] {
                as4Bar->dismiss();
                m_status->showSuccess(tr("The checked examples were removed."));
            });
            dialog->open();
        });
    const auto followExamples = [this, removeExamples] {
        removeExamples->setEnabled(!installedExamples(m_channels.all(), {}).empty());
    };
    connect(&m_channels, &ChannelList::listChanged, removeExamples, followExamples);
    followExamples();

    auto *strip = new ExampleStrip(m_channels, m_maker, *as4Example, workspaceKey(u"example"_s),
                                   m_pagesAndHelp->parentWidget());
    static_cast<QBoxLayout *>(strip->parentWidget()->layout())->insertWidget(0, strip);
    connect(strip, &ExampleStrip::navigationRequested, this, &MainWindow::navigateTo);
    connect(strip, &ExampleStrip::removalRequested, removeExamples, &QAction::trigger);
}

void MainWindow::makeViewCommands()
{
    m_registry->add(u"view.dashboard"_s,
                    {tr("Channels (&Dashboard)"), u"columns"_s, u"Ctrl+Alt+D"_s,
                     tr("All channels with state and counters")},
                    [this] { navigateTo(dashboardTarget); });
    QAction *sidebar = m_registry->add(u"view.channelList"_s,
                                       {tr("Pin the c&hannel list"), u"panel-left"_s,
                                        u"Ctrl+Alt+W"_s,
                                        tr("Show or hide a sidebar with all channels")},
                                       [] {});
    sidebar->setCheckable(true);
    connect(sidebar, &QAction::toggled, this, &MainWindow::layOutColumns);
    connect(m_workspace, &WorkspacePane::unpinRequested, sidebar, &QAction::toggle);
    QAction *outline = m_registry->add(u"view.outline"_s,
                                       {tr("&Outline"), u"tree"_s, u"Ctrl+Alt+O"_s,
                                        tr("Show or hide the list of sections beside a page")},
                                       [] {});
    outline->setCheckable(true);
    outline->setChecked(true);
    connect(outline, &QAction::toggled, m_pages->panes(), &PagePanes::setOutlineWanted);
    m_registry->add(u"window.nextPane"_s,
                    {tr("N&ext pane"), {}, u"F6"_s, tr("Move to the next pane")},
                    [this] { focusNextPane(1); });
    m_registry->add(u"window.previousPane"_s,
                    {tr("P&revious pane"), {}, u"Shift+F6"_s, tr("Move to the previous pane")},
                    [this] { focusNextPane(-1); });
    for (const QString &id : {u"window.nextPane"_s, u"window.previousPane"_s})
        NoticeArea::ignoreCommand(*m_registry->find(id));
}

void MainWindow::makeChannelCommands()
{
    m_registry->add(m_workspace->newGroupAction());
    m_registry->add(m_workspace->editTagsAction());
    for (int command = 0; command < ChannelCommands::commandCount; ++command)
        m_registry->add(m_commands.action(ChannelCommands::Command(command)));

    // These are also in a channel's own pages and menus. Here the locator finds them from anywhere.
    const auto popUp = [this](void (WorkspacePane::*addSubmenu)(QMenu *)) {
        auto *holder = new QMenu(this);
        // With the operator ->*, the UBSan of GCC 12 reports a misaligned `this` by mistake.
        std::invoke(addSubmenu, m_workspace, holder);
        QMenu *menu = holder->actions().front()->menu();
        connect(menu, &QMenu::aboutToHide, holder, &QObject::deleteLater);
        menu->popup(m_locator->mapToGlobal(QPoint(0, m_locator->height())));
    };

    QAction *add = m_registry->add(
        u"channel.addDestination"_s,
        {tr("Add destination…"), {}, {}, tr("Add a destination to the channel")}, [this] {
            navigateTo({PageId::Channel, m_commands.selection().front(), ConnectorPlace()});
            m_registry->run(u"page.addDestination"_s);
        });
    QAction *group = m_registry->add(
        u"channel.moveToGroup"_s,
        {tr("Move to group…"), {}, {}, tr("Put the selected channels into a group")},
        [popUp] { popUp(&WorkspacePane::addGroupMenu); });
    QAction *tags = m_registry->add(u"channel.tags"_s,
                                    {tr("Tags…"), {}, {}, tr("Tag the selected channels")},
                                    [popUp] { popUp(&WorkspacePane::addTagMenu); });
    const auto enable = [=, this] {
        add->setEnabled(m_commands.selection().size() == 1);
        group->setEnabled(!m_commands.selection().empty());
        tags->setEnabled(group->isEnabled());
    };

    connect(&m_commands, &ChannelCommands::selectionChanged, this, enable);
    enable();
}

void MainWindow::makePageCommands()
{
    m_registry->add(u"file.save"_s, {tr("&Save"), {}, u"Ctrl+S"_s, tr("Save the current page")},
                    [this] { m_unsaved->save(); });
    new CellTyping(this, [this] { currentTextChanged(); });
    m_registry->add(u"file.saveAll"_s,
                    {tr("Save &all"), {}, u"Ctrl+Shift+S"_s, tr("Save all open pages")},
                    [this] { m_unsaved->saveAll(); });
    m_registry->add(
        u"file.discard"_s,
        {tr("Discard &edits…"), {}, {}, tr("Discard the unsaved edits of the current page")},
        [this] { m_pages->askToDiscard(m_pages->current()->location()); });
    m_registry->add(u"window.closeTab"_s, {tr("&Close tab"), {}, u"Ctrl+W"_s, tr("Close the tab")},
                    [this] {
                        if (Page *page = m_pages->current())
                            m_pages->closeTabs({page});
                    });
    m_registry->add(u"window.nextTab"_s,
                    {tr("&Next tab"), {}, u"Ctrl+Tab"_s, tr("The tab to the right")},
                    [this] { m_pages->stepTab(1); });
    m_registry->add(u"window.previousTab"_s,
                    {tr("Pre&vious tab"), {}, u"Ctrl+Shift+Tab"_s, tr("The tab to the left")},
                    [this] { m_pages->stepTab(-1); });
    m_registry->add(
        u"window.closeOthers"_s,
        {tr("Close &other tabs"), {}, {}, tr("Close all tabs except the current one")}, [this] {
            QList<Page *> others = m_pages->pages();
            others.removeIf([](const Page *page) { return !isChannelSection(page->location()); });
            for (Page *kept : m_pages->panes()->active()->pagesInTabOf(m_pages->current()))
                others.removeAll(kept);
            m_pages->close(others);
        });
    m_registry->add(
        u"window.split"_s,
        {tr("S&plit view"), u"columns"_s, u"Ctrl+\\"_s, tr("Turn split view on or off")},
        [panes = m_pages->panes()] {
            if (panes->isSplit())
                panes->join();
            else if (Page *page = panes->current())
                panes->moveToOtherSide(page);
        });
    m_registry->add(
        u"window.moveAside"_s,
        {tr("Move to the other &side"), {}, {}, tr("Move the current page to the other side")},
        [panes = m_pages->panes()] {
            if (Page *page = panes->current())
                panes->moveToOtherSide(page);
        });
    m_registry->add(
        u"window.moveOut"_s,
        {tr("Move to a new &window"), {}, {}, tr("Open the current page in a separate window")},
        [panes = m_pages->panes()] {
            if (Page *page = panes->current())
                panes->moveToWindow(page);
        });
    m_registry->add(u"window.moveBack"_s,
                    {tr("Move &back to the main window"),
                     {},
                     {},
                     tr("Return the current page to the main window")},
                    [panes = m_pages->panes()] {
                        if (Page *page = panes->current())
                            panes->moveBack(page);
                    });
    QAction *back = m_registry->add(
        u"go.back"_s,
        {tr("&Back"), u"arrow-left"_s, u"Alt+Left"_s, tr("Go to the previous location")},
        [this] { m_pages->goBack(); });
    QAction *forward = m_registry->add(
        u"go.forward"_s,
        {tr("&Forward"), u"arrow-right"_s, u"Alt+Right"_s, tr("Go to the next location")},
        [this] { m_pages->goForward(); });
    const auto refresh = [this, back, forward] {
        back->setEnabled(m_pages->history().canGoBack());
        forward->setEnabled(m_pages->history().canGoForward());
    };

    connect(&m_pages->history(), &NavigationHistory::changed, this, refresh);
    refresh();
    m_edit = new EditCommands(m_pages);
    connect(new UndoCommands(m_pages), &UndoCommands::performed, this,
            [this](const QString &description) { m_status->showSuccess(description); });
}

void MainWindow::makePanels()
{
    auto *problems = new ProblemsPanel(m_problems, m_commands);
    connect(problems, &ProblemsPanel::navigationRequested, this, &MainWindow::navigateTo);
    QToolButton *problemsButton = addPanel(problems, u"problems"_s, tr("Problems"),
                                           tr("Channel errors and warnings"));
    const auto showProblems = [this, problemsButton] {
        const ProblemList::Count all = m_problems.count();
        showCount(problemsButton, tr("Problems"), all.errors, all.warnings);
        problemsButton->setAccessibleDescription(ProblemList::countText(all));
    };
    connect(&m_problems, &ProblemList::countChanged, problemsButton, showProblems);
    showProblems();

    auto *log = new LogPanel(m_services.monitor, m_channels);
    connect(log, &TailPanel::messageRequested, this, [this](const QString &id, qlonglong message) {
        navigateTo(targetForMessage(id, message));
    });
    const auto followMask = [log] { log->model()->setMasked(isMaskOn()); };
    onMaskChanged(log, followMask);
    followMask();
    QToolButton *logButton = addPanel(log, u"log"_s, tr("Log"),
                                      tr("What the engine and the scripts have logged"));
    const auto showErrors = [logButton](qint64 errors) {
        showCount(logButton, tr("Log"), errors, 0);
    };
    connect(log, &LogPanel::countsChanged, logButton, showErrors);
    showErrors(log->model()->count(LogLevel::Error));
}

QToolButton *MainWindow::addPanel(QWidget *panel, const QString &id, const QString &title,
                                  const QString &toolTip)
{
    const int index = m_bottom->count();
    QAction *action = m_registry->add(u"view.panel."_s + id,
                                      {title, {}, u"Alt+%1"_s.arg(index + 1), toolTip},
                                      [this, index] { m_bottom->toggle(index); });
    NoticeArea::ignoreCommand(*action);
    QToolButton *button = m_bottom->addPane(panel, *statusBar());
    button->setObjectName(u"status."_s + id);
    button->setToolTip(action->toolTip());
    return button;
}

void MainWindow::makeMenus()
{
    auto *look = new LookCommands(*m_registry, m_theme, m_language);
    connect(look, &LookCommands::rebuildRequested, this, [this] {
        m_unsaved->whenAllIsSaved(tr("continue"), [this] { Q_EMIT rebuildRequested(); });
    });
    auto *across = new WorkspaceCommands(m_services, *m_registry, *m_pages, m_documents, m_commands,
                                         *m_notice);
    connect(across, &WorkspaceCommands::navigationRequested, this, &MainWindow::navigateTo);
    new WindowMenus(this, *m_registry, m_newChannelMenu);
    auto *index = new LocatorIndex(m_services.channels, m_channels, m_commands, *m_registry,
                                   *m_pages, this);
    across->extend(*index);
    m_locator = new Locator(index, this);
    connect(m_locator, &Locator::navigationRequested, this, &MainWindow::navigateTo);
    makeCorners();
}

// Back and Forward are before the tabs, and the locator is after them.
void MainWindow::makeCorners()
{
    const auto makeCorner = [this] {
        auto *layout = new QHBoxLayout(new QWidget(this));
        layout->setContentsMargins(scaled(4, this), 0, scaled(4, this), 0);
        layout->setSpacing(0);
        return layout;
    };
    QHBoxLayout *left = makeCorner();
    for (const QString &id : {u"go.back"_s, u"go.forward"_s}) {
        auto *button = new QToolButton;
        button->setObjectName(u"tool."_s + id);
        button->setDefaultAction(m_registry->find(id));
        button->setAccessibleName(button->defaultAction()->text().remove(u'&'));
        button->setFocusPolicy(Qt::TabFocus);
        left->addWidget(button);
    }

    QHBoxLayout *right = makeCorner();
    if (m_services.isolation == Isolation::Isolated) {
        auto *badge = new IsolatedBadge(right->parentWidget());
        connect(badge, &IsolatedBadge::clicked, this, [this] { navigateTo({PageId::Endpoints}); });
        right->addWidget(badge);
        right->addSpacing(scaled(12, this));
    }
    right->addWidget(m_locator);
    right->addSpacing(scaled(6, this));
    m_pages->panes()->setCornerWidgets(left->parentWidget(), right->parentWidget());
}

void MainWindow::addEnvironmentLabel()
{
    auto *label = new EnvironmentLabel(menuBar());
    menuBar()->setCornerWidget(label);
    const auto refresh = [this, label] {
        const WorkspaceSettings settings = m_services.configuration.workspaceSettings();
        QString name = QDir(m_services.dataDir).dirName();
        QString place;
        if (m_attached) {
            place = m_attached->host.isEmpty() ? tr("Attached to a local engine")
                                               : tr("Attached to %1").arg(m_attached->host);
            label->setToolTip(m_services.dataDir);
        }
        label->showSettings(settings, place);
        if (!label->text().isEmpty())
            name = u"%1 (%2)"_s.arg(label->text(), name);
        if (m_services.isolation == Isolation::Isolated)
            name = tr("%1 – Isolated").arg(name);
        setWindowTitle(tr("%1 – Millrace").arg(name));
    };
    connect(&m_services.configuration, &ConfigurationService::workspaceChanged, label, refresh);
    refresh();
}

// The sidebar and the rail give way for as long as two pages need their width.
void MainWindow::layOutColumns()
{
    const int sidebarWidth = scaled(QSettings().value(sidebarWidthKey, 330).toInt(), this);
    const int spare = m_pages->panes()->isSplit() ? width() - scaled(2 * 720, this) : width();
    const int railWidth = m_rail->sizeHint().width();
    m_rail->setVisible(spare >= railWidth || m_rail->marksEdits());
    m_workspace->setVisible(m_registry->find(u"view.channelList"_s)->isChecked()
                            && spare >= railWidth + sidebarWidth);
    m_columns->setSizes({sidebarWidth, width() - railWidth - sidebarWidth});
}

void MainWindow::connectParts()
{
    m_commands.setSaveQuestion(std::bind_front(&UnsavedEdits::askToSaveChannels, m_unsaved));
    connect(&m_commands, &ChannelCommands::discardRequested, this,
            [this](const QString &id) { m_pages->askToDiscard({PageId::Channel, id}); });
    m_commands.setDeployGuard(std::bind_front(&UnsavedEdits::whenUsedEditsAreSaved, m_unsaved));
    connect(m_pages->panes(), &PagePanes::splitChanged, this, &MainWindow::layOutColumns);
    connect(m_dialogs, &ChannelDialogs::navigationRequested, this, &MainWindow::navigateTo);
    connect(m_imports, &ImportDialogs::navigationRequested, this, &MainWindow::navigateTo);
    connect(m_remedies, &RemedyDialogs::navigationRequested, this, &MainWindow::navigateTo);
    connect(&m_previews, &Previews::navigationRequested, this, &MainWindow::navigateTo);
    connect(m_pages, &PageArea::navigationRequested, this, &MainWindow::navigateTo);
    connect(m_pages, &PageArea::currentChanged, this, &MainWindow::currentPageChanged);
    connect(m_pages, &PageArea::currentTextChanged, this, &MainWindow::currentTextChanged);
    connect(m_pages, &PageArea::entered, this, &MainWindow::pageEntered);
    connect(&m_channels, &ChannelList::listChanged, this, [this] {
        if (!m_commands.hasSelection())
            pageEntered(); // The page's channel may have just appeared.
    });

    connect(m_pages, &PageArea::actionsChanged, this, [this] {
        refreshPageCommands();
        currentTextChanged();
    });

    connect(m_pages, &PageArea::pageAdded, this, [this](Page *page) {
        for (EmptyState *empty : page->findChildren<EmptyState *>())
            empty->addLink(tr("Read more"), [this, page] { navigateTo(contextHelp(page)); });
    });
    connect(m_pages, &PageArea::emptied, this, &MainWindow::showFirstPage);
    connect(m_bottom, &BottomPanel::opened, this, &MainWindow::layOutRows);
    connect(m_rows, &QSplitter::splitterMoved, this,
            [this] { m_bottomHeight = m_bottom->height(); });
    connect(m_columns, &QSplitter::splitterMoved, this, [this](int width) {
        QSettings().setValue(sidebarWidthKey, width * 1000 / scaled(1000, this));
    });

    connect(m_workspace, &WorkspacePane::channelOpened, this,
            [this](const QString &id) { navigateTo({PageId::Channel, id}); });
    connect(m_workspace, &WorkspacePane::groupExportRequested, m_dialogs,
            &ChannelDialogs::chooseGroupExport);
    connect(m_workspace, &WorkspacePane::newChannelRequested, this,
            [this] { m_registry->run(u"file.newChannel"_s); });
    connect(&m_commands, &ChannelCommands::navigationRequested, this, &MainWindow::navigateTo);
    connect(&m_commands, &ChannelCommands::editRequested, this,
            [this](const QString &id) { navigateTo({PageId::Channel, id}); });
    connect(&m_commands, &ChannelCommands::silenceAlertRequested, this,
            [this](const std::vector<ChannelId> &ids) {
                navigateTo({PageId::Alerts});
                if (auto *page = qobject_cast<AlertsPage *>(pages()->current()))
                    page->addSilenceAlert(ids);
            });
    connect(&m_commands, &ChannelCommands::renameRequested, this, [this](const QString &id) {
        navigateTo({PageId::Channel, id, SummaryPlace{u"name"_s}});
    });

    connect(&m_commands, &ChannelCommands::cloneRequested, &m_maker, &ChannelMaker::clone);
    connect(&m_documents, &ChannelDocuments::opened, this, [this](ChannelDocument *document) {
        connect(document, &ChannelDocument::savingChanged, this, [this, document](bool isSaving) {
            m_status->setOngoing(document, isSaving ? tr("Saving…") : QString());
        });
        FollowUpNotice::watch(*document, *this);
    });

    // Only a channel's editors explain a failed save, and they may be behind its other pages.
    connect(&m_documents, &ChannelDocuments::opened, this, [this](ChannelDocument *document) {
        connect(document, &ChannelDocument::saveFailed, this, [this, document] {
            Page *page = m_pages->modifiedInCurrentTab();
            if (!page || page->location().subject != document->id()) {
                const QList<Page *> modified = m_pages->modifiedPages();
                const auto editor = std::ranges::find(modified, document->undoStack(),
                                                      &Page::undoStack);
                page = editor == modified.end() ? nullptr : *editor;
            }
            if (!page && document->hasConflict()) // A replacement needs no editor.
                page = m_pages->open({PageId::Channel, document->id()});
            if (page && document->hasConflict())
                m_pages->showRefusedSave(page);
            else if (page)
                m_pages->panes()->bringToFront(page);
        });
    });

    const auto copyFailed = [bar = new MessageBar(centralWidget())](const QString &reason) {
        bar->announce(MessageBar::Kind::Error,
                      tr("Unsaved edits cannot be backed up for crash recovery."), reason);
    };

    connect(&m_documents, &ChannelDocuments::recoveryFailed, this, copyFailed);
    connect(m_pageRecovery, &PageRecovery::failed, this, copyFailed);
}

void MainWindow::addIsolationQuestions()
{
    m_imports->setImportGuard(
        [this](const QStringList &files, const std::function<void()> &proceed) {
            offerIsolation({files}, proceed);
        });

    connect(m_remedies, &RemedyDialogs::librariesAdded, this, [this] { m_problems.checkAll(); });
    if (m_services.isolation == Isolation::Ordinary)
        return;

    m_previews.loadSampleReplies(m_services.endpoints);
    m_unsaved->setConsentQuestion(
        [this](const std::vector<ChannelId> &ids, const std::function<void()> &proceed) {
            whenConsentAsked(
                m_services.endpoints, ids, this, [this] { m_problems.checkAll(); }, proceed);
        });
}

void MainWindow::offerIsolation(const PendingImport &import,
                                const std::function<void()> &importHere)
{
    // Examples and templates also make channels, so the answer is remembered instead.
    const QString declinedKey = workspaceKey(u"isolationDeclined"_s);
    const bool isInUse = m_attached || QSettings().contains(declinedKey);
    const bool isFirst = m_channels.all().empty() || !isInUse;
    const bool canSwitch = isSignalConnected(
        QMetaMethod::fromSignal(&MainWindow::isolatedWorkspaceRequested));
    if (m_services.isolation == Isolation::Isolated || !isFirst || !canSwitch)
        return importHere();

    const bool isRemote = !engineHost(*this).isEmpty();
    auto *offer = new IsolationOffer(
        isRemote ? QDir::home().filePath(u"millrace"_s) : m_services.dataDir, this);
    connect(offer, &IsolationOffer::thisWorkspaceChosen, this, [declinedKey, importHere] {
        QSettings().setValue(declinedKey, true);
        importHere();
    });
    connect(offer, &IsolationOffer::isolationChosen, this, [this, import](const QString &folder) {
        confirmShutdown(tr("open the workspace"), [this, folder, import] {
            Q_EMIT isolatedWorkspaceRequested(folder, import);
        });
    });
    offer->open();
}

void MainWindow::setFolderReader(FolderReader reader)
{
    m_imports->setFolderReader(std::move(reader));
}

void MainWindow::continueImport(const PendingImport &import)
{
    if (!import.files.isEmpty())
        return m_imports->importAndDeploy(import.files);

    navigateTo({PageId::Servers});
    if (auto *page = qobject_cast<ServersPage *>(m_pages->current()))
        page->addAndPull(import.server, import.pull);
}

void MainWindow::showFirstPage()
{
    navigateTo(m_channels.all().empty() ? startPageTarget : dashboardTarget);
}

void MainWindow::warnOfExpiringCertificates()
{
    QStringList aliases;
    for (const CertificateInfo &each : m_services.configuration.certificates()) {
        if (each.validityAt(QDateTime::currentDateTimeUtc()) != CertificateInfo::Validity::Valid)
            aliases << each.alias;
    }
    if (aliases.isEmpty())
        return;
    auto *bar = new MessageBar(centralWidget());
    const auto openPage = [this, bar] {
        bar->dismiss();
        navigateTo({PageId::Certificates});
    };
    bar->announce(MessageBar::Kind::Warning, tr("These certificates are not valid or expire soon:"),
                  aliases.join(u", "_s), {{tr("Show certificates"), openPage}});
}

void MainWindow::currentPageChanged()
{
    pageEntered();
    // Commands must not act on a channel that is no longer visible. The dashboard has its own
    // selection.
    if (const Page *page = m_pages->current(); page && !m_channels.find(page->location().subject)) {
        if (!page->location().isSamePage(dashboardTarget))
            m_commands.setSelection({});
        m_workspace->selectChannel({});
    }
    refreshPageCommands();
    currentTextChanged();
}

// Makes the commands act on the current page's channel instead of the sidebar's selection.
void MainWindow::pageEntered()
{
    const Page *page = m_pages->current();
    if (!page || !m_channels.find(page->location().subject))
        return;
    m_commands.setSelection({page->location().subject});
    m_workspace->selectChannel(page->location().subject);
}

void MainWindow::refreshPageCommands()
{
    const Page *page = m_pages->current();
    m_registry->setPageCommands(page ? page->actions() : QList<QAction *>());
}

void MainWindow::currentTextChanged()
{
    const Page *page = m_pages->current();
    m_status->setPageText(page ? page->statusText() : QString());
    m_registry->find(u"file.save"_s)
        ->setEnabled(m_pages->modifiedInCurrentTab() || isCellBeingTyped(this));
    m_registry->find(u"file.discard"_s)->setEnabled(page && m_pages->hasEditsOf(page->location()));
    QList<NavigationTarget> modified;
    for (const Page *each : m_pages->modifiedPages())
        modified << each->location();
    m_registry->find(u"file.saveAll"_s)->setEnabled(!modified.isEmpty());
    m_rail->setModified(modified);
    if (m_rail->marksEdits())
        m_rail->show();
}

bool MainWindow::writeRecoveryCopies()
{
    bool hasFailed = false;
    const QObject scope;
    const auto noteFailure = [&hasFailed] { hasFailed = true; };
    connect(&m_documents, &ChannelDocuments::recoveryFailed, &scope, noteFailure);
    connect(m_pageRecovery, &PageRecovery::failed, &scope, noteFailure);
    m_documents.writeRecoveryCopies();
    m_pageRecovery->writeCopies();

    const auto keepsNoCopy = [](const Page *page) { return qobject_cast<const AdminPage *>(page); };
    return !hasFailed && std::ranges::none_of(m_pages->modifiedPages(), keepsNoCopy);
}

void MainWindow::chooseWorkspace()
{
    const QString folder = QFileDialog::getExistingDirectory(this, tr("Open a workspace"),
                                                             QFileInfo(m_services.dataDir).path());
    if (!folder.isEmpty())
        confirmShutdown(tr("open the workspace"),
                        [this, folder] { Q_EMIT openWorkspaceRequested(folder); });
}

void MainWindow::chooseRemoteEngine()
{
    auto *dialog = new AttachDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        confirmShutdown(tr("attach"),
                        [this, address = dialog->address()] { Q_EMIT attachRequested(address); });
    });
    dialog->open();
}

void MainWindow::setConnectionProblem(const QString &problem, const std::function<void()> &retry)
{
    if (problem.isEmpty()) {
        m_connection->dismiss();
        return;
    }
    writeRecoveryCopies(); // Saving is not possible for now.
    const QString state = retry
        ? tr("What you see may be out of date; unsaved edits are kept.")
        : tr("Trying again. What you see may be out of date; unsaved edits are kept.");
    const QString text = state + u'\n' + problem;
    if (m_connection->hasMessage() && m_connection->accessibleDescription() == text)
        return;
    std::vector<MessageBar::Link> links;
    if (retry)
        links.push_back({tr("Retry"), retry});

    // It cannot be closed, but need not take much of the page.
    const QString lead = tr("The engine cannot be reached.");
    const auto shorten = [this, lead, links] {
        m_connection->showState(MessageBar::Kind::Error, lead, {}, links);
    };
    links.push_back({tr("Hide details"), shorten});
    m_connection->setAccessibleDescription(text);
    m_connection->showState(MessageBar::Kind::Error, lead, text, links);
}

// Describes what stops with the engine. Returns an empty string if no channel is running.
QString MainWindow::shutdownConsequence()
{
    constexpr qsizetype maxListed = 8;
    if (m_attached)
        return {};

    m_channels.reload();
    QStringList running;
    QStringList queues;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        if (channel.state != ChannelState::Undeployed && channel.state != ChannelState::Stopped)
            running << channel.name;
        if (const qint64 queued = channel.statistics.current.queued; queued > 0)
            queues << u"%1 (%2)"_s.arg(channel.name, QLocale().toString(queued));
    }

    if (running.isEmpty())
        return {};
    QStringList stores;
    for (const UndeliveredItem &item : m_undelivered.work().items) {
        if (item.channelId.isEmpty() && item.waiting > 0) {
            stores << u"%1 %2 (%3)"_s.arg(UndeliveredFeed::label(item.store), item.name,
                                          QLocale().toString(item.waiting));
        }
    }

    const auto listed = [](const QStringList &names) {
        return names.mid(0, maxListed).join(u", "_s)
            + (names.size() > maxListed ? u", …"_s : QString());
    };

    QString text = tr("These channels will stop receiving and sending: %1.").arg(listed(running));
    if (!queues.isEmpty())
        text += u'\n'
            + tr("Queued messages are kept until their channel runs again: %1.")
                  .arg(listed(queues));
    if (!stores.isEmpty())
        text += u'\n' + tr("These wait until the engine runs again: %1.").arg(listed(stores));
    return text;
}

// Asks one question about unsaved edits and running channels, if there are any.
void MainWindow::confirmShutdown(const QString &actionText, const std::function<void()> &then)
{
    if (m_connection->hasMessage() && !m_pages->modifiedPages().isEmpty()) {
        const auto keep = [this, then] {
            m_question->dismiss();
            writeRecoveryCopies();
            then();
        };
        const QString outlook = writeRecoveryCopies()
            ? tr("They come back when you attach to this engine again.")
            : tr("Some of them will be lost. The others come back when you attach to this engine "
                 "again.");
        m_question->ask(tr("The edits cannot be saved now."), outlook,
                        {{tr("Keep the edits and %1").arg(actionText), keep}});
        m_question->focusCloseButton();
        return;
    }

    const QString consequence = shutdownConsequence();
    if (consequence.isEmpty() || !m_pages->modifiedPages().isEmpty()) {
        m_unsaved->whenAllIsSaved(actionText, then, consequence);
        return;
    }

    const auto proceed = [this, actionText, then] {
        m_question->dismiss();
        m_unsaved->whenAllIsSaved(actionText, then); // There may be edits by now.
    };

    m_question->ask(tr("Channels are running."), consequence,
                    {{tr("Stop channels and %1").arg(actionText), proceed}});
    m_question->focusCloseButton();
}

void MainWindow::showAbout()
{
    auto *box = new QMessageBox(
        QMessageBox::NoIcon, tr("About Millrace"),
        u"<h2>Millrace %1</h2><p>%2</p><p>%3<br>%4</p>"_s.arg(
            QCoreApplication::applicationVersion(),
            tr("A workbench that builds, runs and debugs healthcare message channels."),
            tr("Free software under the GNU General Public License, version 3 or later."),
            tr("Built with Qt %1.").arg(QLatin1String(qVersion()))),
        QMessageBox::Close, this);
    box->setIconPixmap(programIcon().pixmap(QSize(1, 1) * scaled(64, this), devicePixelRatio()));
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

void MainWindow::focusNextPane(int step)
{
    QWidget *outline = m_pages->panes()->active()->outline();
    QWidget *notice = MessageBar::noticeOf(*this);
    const auto targetIn = [outline, notice](QWidget *pane) {
        return pane == outline || pane == notice ? pane : focusTarget(pane);
    };
    QWidgetList panes{m_workspace, outline};
    if (Page *page = m_pages->current())
        panes << panesOf(*page);
    panes << m_bottom << m_help << notice;
    panes.removeIf([&](QWidget *pane) { return !pane || !pane->isVisible() || !targetIn(pane); });

    QWidget *focused = QApplication::focusWidget();
    qsizetype at = step > 0 ? -1 : 0;
    for (qsizetype pane = 0; pane < panes.size(); ++pane) {
        if (focused && panes[pane]->isAncestorOf(focused))
            at = pane;
    }
    const qsizetype count = panes.size();
    if (count > 0)
        targetIn(panes[(at + step + count) % count])
            ->setFocus(step > 0 ? Qt::TabFocusReason : Qt::BacktabFocusReason);
}

void MainWindow::restoreLayout()
{
    QSettings settings;
    if (!restoreGeometry(settings.value(geometryKey).toByteArray())) {
        settings.remove(geometryKey); // It is from another screen; see showWithinScreen().
        resize(scaled(1440, this), scaled(900, this));
    }
    m_bottomHeight = settings.value(bottomHeightKey, scaled(220, this)).toInt();
    m_registry->find(u"view.channelList"_s)->setChecked(settings.value(sidebarKey).toBool());
    m_registry->find(u"view.outline"_s)->setChecked(settings.value(outlineKey, true).toBool());
    m_bottom->setOpenPane(settings.value(paneKey, -1).toInt());
}

// Returns the key of a preference that each workspace has for itself.
QString MainWindow::workspaceKey(const QString &group) const
{
    return group + u'/'
        + QString::fromLatin1(QUrl::toPercentEncoding(QDir(m_localFolder).absolutePath()));
}

void MainWindow::layOutRows()
{
    m_rows->setSizes({m_rows->height() - m_bottomHeight, m_bottomHeight});
}

void MainWindow::saveLayout()
{
    QSettings settings;
    settings.setValue(geometryKey, saveGeometry());
    settings.setValue(bottomHeightKey, m_bottomHeight);
    settings.setValue(sidebarKey, m_registry->find(u"view.channelList"_s)->isChecked());
    settings.setValue(outlineKey, m_registry->find(u"view.outline"_s)->isChecked());
    settings.setValue(paneKey, m_bottom->openPane());
    settings.setValue(workspaceKey(u"session"_s), m_pages->session());
}

void MainWindow::showEvent(QShowEvent *event)
{
    QMainWindow::showEvent(event);
    layOutRows(); // the splitter has its height only now
}

void MainWindow::resizeEvent(QResizeEvent *event)
{
    QMainWindow::resizeEvent(event);
    layOutColumns();
}

// Escape cancels an open question, unless the focused widget has a use for the key.
void MainWindow::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Cancel)) {
        MessageBar *notice = MessageBar::noticeOf(*this);
        if (notice && notice->asks() && notice->cancel())
            return;
    }
    if (!m_edit->takeKey(*event))
        QMainWindow::keyPressEvent(event);
}

// Qt also calls this when the focused control is hidden or disabled. The focus then stays in its
// page, even if it was the last control there.
bool MainWindow::focusNextPrevChild(bool next)
{
    QWidget *left = focusWidget();
    const bool hasGone = left && (!left->isVisible() || !left->isEnabled());
    QWidget *page = hasGone ? left : nullptr;
    while (page && !qobject_cast<Page *>(page))
        page = page->parentWidget();

    const bool hasMoved = moveFocus(*this, next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    if (!page || !page->isVisible() || page->isAncestorOf(focusWidget()))
        return hasMoved;

    for (QWidget *pane = left; page->isAncestorOf(pane); pane = pane->parentWidget()) {
        if (QWidget *target = pane->isEnabled() ? focusTarget(pane) : nullptr) {
            target->setFocus(Qt::OtherFocusReason);
            return true;
        }
    }
    page->setFocus(Qt::OtherFocusReason);
    return true;
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (!commitEditedCell()) {
        event->ignore();
        return;
    }
    if (!m_isCloseConfirmed
        && (!m_pages->modifiedPages().isEmpty() || !shutdownConsequence().isEmpty())) {
        event->ignore();
        confirmShutdown(tr("quit"), [this] {
            const QScopedValueRollback confirmed(m_isCloseConfirmed, true);
            close();
        });
        return;
    }
    saveLayout();
    m_unsaved->leave();
    m_pages->panes()->hideWindows();
    QMainWindow::closeEvent(event);
}

} // namespace millrace::ui

#include "moc_main_window.cpp"
