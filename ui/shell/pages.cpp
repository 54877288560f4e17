// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/pages.h"

#include "engine/api/broker_service.h"
#include "engine/api/configuration_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/channel/channel_header.h"
#include "ui/editor/channel/channel_page.h"
#include "ui/editor/channel/connector_text_page.h"
#include "ui/editor/channel/data_types_dialog.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_chooser.h"
#include "ui/editor/preview/sample_status.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/editor/replace/search_page.h"
#include "ui/editor/review/review_page.h"
#include "ui/editor/revisions/files_page.h"
#include "ui/editor/revisions/history_page.h"
#include "ui/editor/shared_code/code_templates_page.h"
#include "ui/editor/shared_code/global_scripts_page.h"
#include "ui/editor/shared_code/reference_page.h"
#include "ui/editor/steps/steps_page.h"
#include "ui/editor/test_peer/test_peer_page.h"
#include "ui/editor/tests/tests_page.h"
#include "ui/messages/compare_page.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/messages_page.h"
#include "ui/messaging/as4/as4_page.h"
#include "ui/messaging/broker/broker_page.h"
#include "ui/monitor/alerts/alerts_page.h"
#include "ui/monitor/dashboard/dashboard_page.h"
#include "ui/monitor/panels/engine_panels.h"
#include "ui/monitor/panels/events_page.h"
#include "ui/monitor/panels/panel_page.h"
#include "ui/monitor/panels/queues_panel.h"
#include "ui/monitor/panels/tail_panel.h"
#include "ui/monitor/panels/timings_panel.h"
#include "ui/monitor/panels/trace/trace_page.h"
#include "ui/shell/commands/test_commands.h"
#include "ui/shell/edits/page_editors.h"
#include "ui/shell/help/help_page.h"
#include "ui/shell/keys_page.h"
#include "ui/shell/page_area.h"
#include "ui/shell/path_feed.h"
#include "ui/shell/start/start_page.h"
#include "ui/workspace/endpoints/endpoints_page.h"
#include "ui/workspace/endpoints/isolation_offer.h"
#include "ui/workspace/lookup/lookup_tables_page.h"
#include "ui/workspace/servers/servers_page.h"
#include "ui/workspace/settings/certificates_page.h"
#include "ui/workspace/settings/configuration_page.h"
#include "ui/workspace/settings/resources_page.h"
#include "ui/workspace/settings/settings_page.h"

#include <algorithm>

namespace millrace::ui {

namespace {

template<typename EditorPage>
Page *withPreview(EditorPage *page, const PageContext &context)
{
    page->enablePreview(context.previews);
    return page;
}

Page *makeStart(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new StartPage(context.channels, context.services.storage, context.services.dataDir,
                               parent);
    page->showAttention(context.undelivered.attention());
    QObject::connect(
        &context.undelivered, &UndeliveredFeed::changed, page,
        [page, &feed = context.undelivered] { page->showAttention(feed.attention()); });
    QObject::connect(page, &StartPage::shown, page, [page, &broker = context.services.broker] {
        whenReady(page, broker.status(), [page](const Result<broker::Status> &status) {
            page->setBrokerUrl(status ? status->url : QString());
        });
    });
    QObject::connect(page, &StartPage::exampleRequested, &context.maker,
                     &ChannelMaker::makeExample);
    QObject::connect(page, &StartPage::channelRequested, &context.maker,
                     &ChannelMaker::makeFromTemplate);
    QObject::connect(&context.maker, &ChannelMaker::made, page, &StartPage::closeForm);
    QObject::connect(&context.maker, &ChannelMaker::unfinished, page, &StartPage::closeForm);
    QObject::connect(&context.maker, &ChannelMaker::editable, page, &StartPage::closeForm);
    CommandRegistry *registry = &context.registry;
    QObject::connect(page, &StartPage::as4ExampleRequested, registry,
                     [registry] { registry->run(u"help.as4Example"_s); });
    QObject::connect(page, &StartPage::importRequested, registry,
                     [registry] { registry->run(u"file.import"_s); });
    QObject::connect(page, &StartPage::workspaceRequested, registry,
                     [registry] { registry->run(u"file.openWorkspace"_s); });
    return page;
}

Page *makeDashboard(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new DashboardPage(context.channels, context.services.monitor, context.commands,
                                   parent);
    page->setNewChannelMenu(context.newChannelMenu);
    page->addMap(context.services);
    page->setStartPage([context](QWidget *list) { return makeStart({}, context, list); });

    QObject::connect(page, &DashboardPage::groupMenuFilled, page, context.fillGroupMenu);
    page->showAttention(context.undelivered.attention());
    QObject::connect(
        &context.undelivered, &UndeliveredFeed::changed, page,
        [page, &feed = context.undelivered] { page->showAttention(feed.attention()); });
    CommandRegistry *registry = &context.registry;
    QObject::connect(page, &DashboardPage::importRequested, registry,
                     [registry] { registry->run(u"file.import"_s); });
    return page;
}

Page *makeMessages(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    if (!location.subject.isEmpty() && !context.channels.find(location.subject))
        return nullptr;

    auto *page = new MessagesPage(context.services.channels, context.services.deployment,
                                  context.services.messages, context.services.configuration,
                                  context.documents, context.channels, location.subject, parent);
    page->browser()->setSearchKey(context.services.recoveryKey);
    const auto *area = qobject_cast<PageArea *>(parent);
    page->browser()->messageActions()->setUnsavedEditsCheck([area](const ChannelId &id) {
        QStringList titles;
        for (const Page *editor : area->modifiedPages()) {
            if (editor->location().subject == id || editor->hasEditsUsedBy(id))
                titles << editor->title();
        }
        return titles;
    });
    connectSaveAsTest(context, page);
    page->browser()->setPreviewService(context.services.preview, context.services.history);
    MessagePanes *panes = page->browser()->panes();
    new PathFeed(context.services, *panes);
    QObject::connect(panes->path(), &MessagePath::navigationRequested, page,
                     &Page::navigationRequested);
    QObject::connect(page, &MessagesPage::sampleChosen, page,
                     [&previews = context.previews](const QString &channel, MessageId message) {
                         previews.setCurrentChannel(channel);
                         previews.session(channel).loadSample(message);
                     });
    return page;
}

Page *makeCompare(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new ComparePage(context.services.channels, context.services.messages, context.channels,
                           parent);
}

Page *makeChannel(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    std::shared_ptr<ChannelDocument> document = context.documents.open(location.subject);
    if (!document)
        return nullptr;

    auto *page = new ChannelPage(std::move(document), context.services.messages,
                                 context.services.configuration, context.channels, context.problems,
                                 location.place, parent);
    page->follow(context.services.channels, context.undelivered);
    page->setBroker(context.services.broker);
    return withPreview(page, context);
}

Page *makeHelp(const NavigationTarget &, const PageContext &, QWidget *parent)
{
    return new HelpPage(HelpPage::Role::Page, parent);
}

Page *makeTests(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    if (!location.subject.isEmpty() && !context.channels.find(location.subject))
        return nullptr;
    auto *page = new TestsPage(context.services.tests, testSetupLookup(context.previews),
                               context.channels, context.documents, location.subject, parent);
    page->setFolder(context.services.folder);
    page->setShownSample(std::bind_front(shownSampleAsTest, std::ref(context.previews)));
    QObject::connect(&context.previews, &Previews::sharedCodeChanged, page,
                     &TestsPage::scheduleRefresh);
    const auto followMask = [page] {
        page->setPatientText(isMaskOn() ? PatientText::Masked : PatientText::Shown);
    };
    onMaskChanged(page, followMask);
    followMask();
    return page;
}

Page *makeReview(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    if (!location.subject.isEmpty() && !context.channels.find(location.subject))
        return nullptr;
    auto *page = new ReviewPage(context.previews, context.channels, location.subject, parent);
    const auto *area = qobject_cast<PageArea *>(parent);
    const auto followEdits = [page, area] {
        page->discardAction()->setEnabled(area->hasEditsOf(page->location()));
    };
    QObject::connect(area, &PageArea::currentTextChanged, page, followEdits);
    followEdits();
    return page;
}

Page *makeKeys(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new KeysPage(context.registry, parent);
}

Page *makeGlobalScripts(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return withPreview(new GlobalScriptsPage(context.services.configuration, parent), context);
}

Page *makeLookupTables(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new LookupTablesPage(context.services.configuration, parent);
}

Page *makeCodeTemplates(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new CodeTemplatesPage(context.services.channels, context.services.configuration,
                                       context.channels, parent);
    page->setFolder(context.services.folder);
    return withPreview(page, context);
}

Page *makeScriptReference(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new ReferencePage(context.services.configuration, parent);
}

Page *makeConnectorText(const NavigationTarget &location, const PageContext &context,
                        QWidget *parent)
{
    auto document = context.documents.open(location.subject);
    return document
        ? new ConnectorTextPage(std::move(document), context.channels, context.previews, parent)
        : nullptr;
}

Page *makeConfiguration(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new ConfigurationPage(context.services.configuration, parent);
}

Page *makeCertificates(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new CertificatesPage(context.services.configuration, parent);
}

Page *makeResources(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new ResourcesPage(context.services.configuration, parent);
}

Page *makeEndpoints(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new EndpointsPage(context.services.endpoints, context.services.messages,
                                   context.channels, context.services.isolation, parent);
    QObject::connect(page, &EndpointsPage::sendRequested, &context.commands,
                     &ChannelCommands::sendRequested);
    QObject::connect(page, &EndpointsPage::recordedCallsRequested, &context.previews,
                     &Previews::recordedCallsRequested);
    QObject::connect(page, &EndpointsPage::surroundingsChanged, &context.previews,
                     [&previews = context.previews, &service = context.services.endpoints] {
                         previews.loadSampleReplies(service);
                     });
    // The target of a redirection may need a driver.
    QObject::connect(page, &EndpointsPage::surroundingsChanged, &context.problems,
                     &ProblemList::checkAll);
    QObject::connect(page, &EndpointsPage::searchRequested, page,
                     [page](const QString &filter, const std::vector<ChannelId> &ids) {
                         Q_EMIT page->navigationRequested(targetForSearch(filter, ids));
                     });
    return page;
}

Page *makeAlerts(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new AlertsPage(context.services.configuration, context.services.monitor,
                                context.channels, parent);
    CommandRegistry *registry = &context.registry;
    QObject::connect(page, &AlertsPage::importRequested, registry,
                     [registry] { registry->run(u"file.import"_s); });
    return page;
}

Page *makeEvents(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new EventsPage(context.services.monitor, context.channels, parent);
}

// Wraps a monitoring panel in a page. Calls `followMask` now, and whenever the masking of patient
// data is turned on or off.
Page *makePanelPage(
    PageId id, QWidget *panel, QWidget *parent, const std::function<void()> &followMask = [] {})
{
    auto *page = new PanelPage(id, std::ranges::find(pageTypes(), id, &PageType::id)->title(),
                               panel, parent);
    if (const auto *table = qobject_cast<StatePanel *>(panel))
        QObject::connect(table, &StatePanel::navigationRequested, page, &Page::navigationRequested);
    onMaskChanged(panel, followMask);
    followMask();
    return page;
}

Page *makeQueues(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    auto *panel = new QueuesPanel(context.services, context.channels, context.undelivered,
                                  context.commands);
    return makePanelPage(location.page, panel, parent, [panel] { panel->setMasked(isMaskOn()); });
}

Page *makeConnections(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    auto *panel = new ConnectionsPanel(context.services.monitor);
    return makePanelPage(location.page, panel, parent,
                         [panel] { panel->model()->setMasked(isMaskOn()); });
}

Page *makeGlobalMaps(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    auto *panel = new MapsPanel(context.services.configuration, context.services.monitor,
                                context.channels);
    return makePanelPage(location.page, panel, parent, [panel] { panel->setMasked(isMaskOn()); });
}

Page *makeThreads(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    return makePanelPage(location.page,
                         new ThreadsPanel(context.services.monitor, context.channels), parent);
}

Page *makeTimings(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    return makePanelPage(location.page,
                         new TimingsPanel(context.services.monitor, context.channels), parent);
}

Page *makeTrace(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    return context.channels.find(location.subject)
        ? new TracePage(context.services.monitor, context.channels, location.subject, parent)
        : nullptr;
}

Page *makeTestPeer(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new TestPeerPage(context.services.testPeer, context.channels, parent);
}

MessagingWorkspace messagingWorkspace(const PageContext &context)
{
    return {context.services.configuration, context.services.channels, context.channels,
            context.maker, context.services.dataDir};
}

Page *makeBroker(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new BrokerPage(context.services.broker, context.services.publisher,
                                messagingWorkspace(context), parent);
    QObject::connect(page, &AdminPage::commandRequested, &context.registry, &CommandRegistry::run);
    QObject::connect(page, &BrokerPage::sendRequested, &context.commands,
                     &ChannelCommands::sendRequested);
    return page;
}

Page *makeAs4(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new As4Page(context.services.as4, messagingWorkspace(context), parent);
    QObject::connect(page, &AdminPage::commandRequested, &context.registry, &CommandRegistry::run);
    return page;
}

Page *makeServers(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new ServersPage(context.services.servers, context.services.configuration,
                                 context.channels, context.hasUnsavedEdits, parent);
    page->setChannelLookup(std::bind_front(&Previews::editedChannel, &context.previews));
    if (const auto offer = context.offerIsolation) {
        page->setPullGuard([offer](const ServerProfile &server, const PullRequest &request,
                                   const std::function<void()> &proceed) {
            offer({.server = server, .pull = request}, proceed);
        });
    }
    QObject::connect(page, &ServersPage::debuggingRequested, page,
                     [&previews = context.previews](const QString &channel, MessageId message) {
                         previews.setCurrentChannel(channel);
                         previews.session(channel).debugFailure(message);
                     });
    return page;
}

Page *makeHistory(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    if (!location.subject.isEmpty() && !context.channels.find(location.subject))
        return nullptr;
    const EngineServices &services = context.services;
    return new HistoryPage(
        services.history, services.channels, services.configuration, context.documents,
        std::make_shared<PageEditors>(*qobject_cast<PageArea *>(parent), services.configuration),
        location.subject, parent);
}

Page *makeFiles(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    return new FilesPage(context.services.folder, parent);
}

Page *makeSearch(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *area = qobject_cast<PageArea *>(parent);
    auto *page = new SearchPage(
        context.services.channels, context.services.configuration, context.documents,
        std::make_shared<PageEditors>(*area, context.services.configuration), parent);
    QObject::connect(area, &PageArea::editsDiscarded, page,
                     [page](const Page *other) { page->edits().release(other->undoStack()); });
    return page;
}

Page *makeSettings(const NavigationTarget &, const PageContext &context, QWidget *parent)
{
    auto *page = new SettingsPage(context.services.messages, context.services.configuration,
                                  context.services.storage, parent);
    page->setFolder(context.services.folder);
    page->setChannels(context.channels);
    return page;
}

Page *makeSteps(const NavigationTarget &location, const PageContext &context, QWidget *parent)
{
    const std::shared_ptr<ChannelDocument> document = context.documents.open(location.subject);
    if (!document)
        return nullptr;
    auto *page = new StepsPage(document, context.services.configuration, context.channels,
                               context.problems, context.previews, parent);
    QObject::connect(page, &StepsPage::dataTypesRequested, page,
                     [page, edited = document.get(), &channels = context.channels,
                      &problems = context.problems](const StepList &list, TemplateSide side) {
                         auto *dialog = new DataTypesDialog(*edited, channels, page);
                         dialog->follow(problems);
                         dialog->select(list, side);
                         dialog->open();
                     });
    return page;
}

} // namespace

const std::vector<PageType> &pageTypes()
{
    static const std::vector<PageType> types{
        {PageId::Start, makeStart},
        {PageId::Help, makeHelp},
        {PageId::Dashboard, makeDashboard},
        {PageId::Messages, makeMessages,
         [] { return MessagesPage::tr("Messages of all channels"); }},
        {PageId::Compare, makeCompare},
        {PageId::Keys, makeKeys, [] { return KeysPage::tr("Shortcuts"); }},
        {PageId::Channel, makeChannel},
        {PageId::Tests, makeTests, [] { return TestsPage::tr("Tests"); }},
        {PageId::Review, makeReview, [] { return ReviewPage::tr("Review of all edits"); }},
        {PageId::ConnectorText, makeConnectorText},
        {PageId::ScriptReference, makeScriptReference},
        {PageId::GlobalScripts, makeGlobalScripts,
         [] { return GlobalScriptsPage::tr("Global scripts"); }},
        {PageId::CodeTemplates, makeCodeTemplates,
         [] { return CodeTemplatesPage::tr("Code templates"); }},
        {PageId::LookupTables, makeLookupTables,
         [] { return LookupTablesPage::tr("Lookup tables"); }},
        {PageId::ConfigurationMap, makeConfiguration,
         [] { return ConfigurationPage::tr("Configuration map"); }},
        {PageId::Certificates, makeCertificates,
         [] { return CertificatesPage::tr("Certificates"); }},
        {PageId::Endpoints, makeEndpoints, [] { return EndpointsPage::tr("Endpoints"); }},
        {PageId::Resources, makeResources, [] { return ResourcesPage::tr("Resources"); }},
        {PageId::Connections, makeConnections, [] { return PageArea::tr("Connections"); }, "Alt+3"},
        {PageId::Queues, makeQueues, [] { return PageArea::tr("Queues"); }, "Alt+4"},
        {PageId::GlobalMaps, makeGlobalMaps, [] { return PageArea::tr("Global maps"); }, "Alt+5"},
        {PageId::Threads, makeThreads, [] { return PageArea::tr("Threads"); }, "Alt+6"},
        {PageId::Timings, makeTimings, [] { return PageArea::tr("Timings"); }, "Alt+7"},
        {PageId::Alerts, makeAlerts, [] { return AlertsPage::tr("Alerts"); }},
        {PageId::Events, makeEvents, [] { return EventsPage::tr("Events"); }},
        {PageId::Broker, makeBroker, [] { return BrokerPage::tr("Broker"); }},
        {PageId::As4, makeAs4, [] { return As4Page::tr("AS4"); }},
        {PageId::Servers, makeServers, [] { return ServersPage::tr("Servers"); }},
        {PageId::TestPeer, makeTestPeer,
         [] { return TestPeerPage::tr("Test sender and listener"); }},
        {PageId::Trace, makeTrace},
        {PageId::History, makeHistory, [] { return HistoryPage::tr("Revisions"); }},
        {PageId::Files, makeFiles, [] { return FilesPage::tr("Files for git"); }},
        {PageId::Search, makeSearch, [] { return SearchPage::tr("Search"); }},
        {PageId::Settings, makeSettings, [] { return SettingsPage::tr("Settings"); }},
        {PageId::Steps, makeSteps},
    };
    return types;
}

ChannelHeader *makeChannelHeader(const ChannelId &channel, const PageContext &context,
                                 QWidget *parent,
                                 const std::function<void(const NavigationTarget &)> &navigate)
{
    auto *header = new ChannelHeader(
        {context.services.channels, context.documents, context.channels, context.problems},
        context.commands, channel, parent);
    auto *sample = new SampleChooser(context.previews);
    sample->setSession(&context.previews.session(channel));
    QObject::connect(&header->channel(), &EditedChannel::changed, sample, &SampleChooser::refresh);
    header->setSampleChooser(sample);
    header->setSampleStatus(new SampleStatus(context.previews.session(channel)));
    const auto showOrigin = [header, channel](const Result<std::vector<ServerProfile>> &profiles) {
        const auto hasPulled = [&channel](const ServerProfile &profile) {
            return profile.pulledChannels.contains(channel);
        };
        header->setOrigin(profiles && std::ranges::any_of(*profiles, hasPulled)
                              ? ChannelHeader::Origin::Server
                              : ChannelHeader::Origin::Workspace);
    };

    QObject::connect(header, &ChannelHeader::appeared, header,
                     [header, &servers = context.services.servers, showOrigin] {
                         whenReady(header, servers.servers(), showOrigin);
                     });
    QObject::connect(header, &ChannelHeader::pushRequested, header,
                     [navigate, channel] { navigate({PageId::Servers, {}, PushPlace{channel}}); });
    return header;
}

} // namespace millrace::ui
