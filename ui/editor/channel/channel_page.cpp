// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/channel_page.h"

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/authoring/channel_parts.h"
#include "engine/authoring/export_file.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/export_notice.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/secrets_question.h"
#include "ui/common/core/write_file.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/connector_pane.h"
#include "ui/editor/channel/destination_table.h"
#include "ui/editor/channel/destinations_view.h"
#include "ui/editor/channel/editor_problems.h"
#include "ui/editor/channel/route_picture.h"
#include "ui/editor/channel/sent_preview.h"
#include "ui/editor/channel/storage_view.h"
#include "ui/editor/channel/summary_view.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/editor/shared_code/channel_scripts_view.h"

#include <QApplication>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

ChannelPage::ChannelPage(std::shared_ptr<ChannelDocument> document, MessageService &messageService,
                         ConfigurationService &configurationService, ChannelList &channels,
                         ProblemList &problems, const Place &place, QWidget *parent)
    : Page(parent), m_document(std::move(document)), m_messageService(messageService),
      m_configurationService(configurationService), m_channels(channels), m_problems(problems),
      m_types(authoring::connectorTypes()), m_bar(new MessageBar(this)),
      m_views(new QStackedWidget(this))
{
    setObjectName(u"channelPage"_s);
    m_bar->setObjectName(u"editorBar"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_views, 1);
    addDestinationCommands();
    addFileCommands();
    QAction *dataTypes = addAction(tr("Set data types…"), this, [this] {
        showView(View::Summary);
        m_summary->goTo(u"dataTypes"_s);
    });

    dataTypes->setObjectName(u"page.dataTypes"_s);
    m_showHelp = new QAction(tr("Help and variables"), this);
    m_showHelp->setObjectName(u"page.fieldHelp"_s);
    m_showHelp->setCheckable(true);
    addAction(m_showHelp);
    connectParts();
    showView(viewOf(place).value_or(View::Destinations));
    syncWithDocument();
}

void ChannelPage::connectParts()
{
    const ChannelId id = m_document->id();
    connect(m_document.get(), &ChannelDocument::modifiedChanged, this, [this](bool isModified) {
        if (!isModified)
            m_bar->dismiss(); // A failed save no longer matters.
        Q_EMIT titleChanged();
    });

    connect(m_document.get(), &ChannelDocument::saved, m_bar, &MessageBar::dismiss);
    connect(m_document.get(), &ChannelDocument::saveFailed, this, [this](const Error &error) {
        if (!m_document->hasConflict()) // The header shows that.
            m_bar->show(MessageBar::Kind::Error, tr("The channel could not be saved."),
                        error.message);
    });

    connect(&m_channels, &ChannelList::listChanged, this, [this, id] {
        if (!m_channels.find(id))
            Q_EMIT subjectRemoved();
    });

    connect(&m_problems, &ProblemList::changed, this, [this](const QString &channel) {
        if (channel == m_document->id())
            showProblems();
    });
}

ChannelPage::~ChannelPage()
{
    if (QWidget *focused = focusWidget())
        focused->clearFocus(); // Commit an open cell editor while the document still exists.
    delete m_views; // Destroy the editors before their document.
}

std::optional<ChannelPage::View> ChannelPage::viewOf(const Place &place)
{
    if (const auto *settings = std::get_if<ConnectorPlace>(&place))
        return settings->connector == sourceMetaDataId ? View::Source : View::Destinations;
    if (std::holds_alternative<SummaryPlace>(place))
        return View::Summary;
    return std::holds_alternative<ScriptPlace>(place) ? std::optional(View::Scripts) : std::nullopt;
}

QWidget *ChannelPage::makeView(View name)
{
    if (name == View::Summary)
        return makeSummary();
    if (name == View::Source)
        return makeSource();
    return name == View::Destinations ? makeDestinations() : makeScripts();
}

QWidget *ChannelPage::makeSummary()
{
    m_summary = new SummaryView(*m_document, m_messageService, m_configurationService, m_channels);
    connect(
        m_summary->storage(), &StorageView::settingRequested, this,
        [this](const ConnectorPlace &place) { goTo({PageId::Channel, m_document->id(), place}); });
    connect(m_summary->route(), &RoutePicture::navigationRequested, this,
            &Page::navigationRequested);
    if (m_undelivered)
        m_summary->route()->follow(*m_channelService, *m_undelivered);
    return m_summary;
}

QWidget *ChannelPage::makeSource()
{
    m_source = new ConnectorPane(*m_document, m_types, m_channels);
    connect(m_source, &ConnectorPane::samplesFetched, this, [this](const QByteArrayList &rows) {
        if (m_previews)
            m_previews->session(m_document->id()).samples().addTexts(rows, tr("Row"));
    });
    connectPane(m_source);
    m_source->setConnector(sourceMetaDataId);
    m_sourceRows = new QSplitter(Qt::Vertical);
    m_sourceRows->setChildrenCollapsible(false);
    m_sourceRows->addWidget(m_source);
    m_sourceRows->setStretchFactor(0, 1);
    m_sourceRows->setFocusProxy(m_source->focusProxy());
    if (m_previews)
        addReplyPreview();
    return m_sourceRows;
}

void ChannelPage::addReplyPreview()
{
    auto *reply = new SentPreview(*m_previews, m_document->id(), m_channels);
    reply->setObjectName(u"replyPreview"_s);
    m_sourceRows->addWidget(reply);
    reply->setDestination(sourceMetaDataId);

    // A source that polls has no sender.
    const auto showIfSent = [this, reply] {
        reply->setHidden(m_document->channel().source.properties.child("pollConnectorProperties"));
    };
    connect(m_document.get(), &ChannelDocument::changed, reply, showIfSent);
    showIfSent();
}

QWidget *ChannelPage::makeDestinations()
{
    m_destinations = new DestinationsView(*m_document, m_channels);
    connectPane(m_destinations->pane());
    m_destinations->table()->addActions({m_importConnector, m_exportConnector});
    if (m_previews)
        m_destinations->enablePreview(*m_previews);
    if (m_undelivered)
        m_destinations->follow(*m_undelivered);
    connect(m_destinations, &DestinationsView::navigationRequested, this,
            &Page::navigationRequested);
    connect(m_destinations, &DestinationsView::currentChanged, this, [this] {
        Q_EMIT moved();
        Q_EMIT statusTextChanged();
    });

    connect(m_destinations, &DestinationsView::stepsRequested, this, &ChannelPage::openSteps);
    connect(m_destinations, &DestinationsView::editFailed, this, [this](const QString &reason) {
        m_bar->show(MessageBar::Kind::Error, tr("The destinations were not changed."), reason);
    });

    connect(m_destinations, &DestinationsView::pastedWithNotes, this,
            [this](const QStringList &notes) {
                m_bar->show(MessageBar::Kind::Info, tr("Pasted."), notes.join(u'\n'));
            });
    for (QAction *command : m_destinations->commands())
        connect(command, &QAction::changed, this, &ChannelPage::enableDestinationCommands);
    return m_destinations;
}

QWidget *ChannelPage::makeScripts()
{
    m_scripts = new ChannelScriptsView(*m_document, m_configurationService);
    connect(m_scripts, &ChannelScriptsView::moved, this, &Page::moved);
    connect(m_scripts, &ChannelScriptsView::statusTextChanged, this, &Page::statusTextChanged);
    connect(m_scripts, &ChannelScriptsView::editFailed, this, [this](const QString &reason) {
        m_bar->show(MessageBar::Kind::Error, tr("The script cannot be saved."), reason);
    });
    if (m_previews)
        addActions(m_scripts->enablePreview(*m_previews));
    return m_scripts;
}

void ChannelPage::enablePreview(Previews &previews)
{
    m_previews = &previews;
    if (m_scripts)
        addActions(m_scripts->enablePreview(previews));
    if (m_source)
        addReplyPreview();
    if (m_destinations)
        m_destinations->enablePreview(previews);
}

void ChannelPage::follow(ChannelService &service, const UndeliveredFeed &undelivered)
{
    m_channelService = &service;
    m_undelivered = &undelivered;
    if (m_summary)
        m_summary->route()->follow(service, undelivered);
    if (m_destinations)
        m_destinations->follow(undelivered);

    connect(&m_configurationService, &ConfigurationService::workspaceChanged, this,
            &ChannelPage::loadWorkspaceNames);
    loadWorkspaceNames();
}

// The broker does not announce its queues and topics.
void ChannelPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    loadWorkspaceNames();
}

void ChannelPage::setBroker(BrokerService &service)
{
    m_broker = &service;
    // Starting a channel can create or replace its subscription.
    connect(&m_channels, &ChannelList::channelsChanged, this,
            [this, last = std::pair<ChannelState, Timestamp>()]() mutable {
                const ChannelSnapshot *now = m_channels.find(m_document->channel().id);
                const auto current = now ? std::pair(now->state, now->deployedDate) : last;
                if (std::exchange(last, current) != current && isVisible())
                    loadWorkspaceNames();
            });
    loadWorkspaceNames();
}

void ChannelPage::loadWorkspaceNames()
{
    if (m_broker) {
        whenReady(this, m_broker->status(), [this](const Result<broker::Status> &status) {
            for (ConnectorPane *pane : findChildren<ConnectorPane *>())
                pane->setBrokerStatus(status ? *status : broker::Status());
        });
    }
    if (!m_channelService)
        return;
    whenReady(this, m_channelService->workspaceNames(), [this](const WorkspaceNames &names) {
        for (ConnectorPane *pane : findChildren<ConnectorPane *>())
            pane->setWorkspaceNames(names);
    });
}

void ChannelPage::connectPane(ConnectorPane *pane)
{
    loadWorkspaceNames();
    pane->setConfiguration(m_configurationService);
    pane->addActions({m_showHelp, m_importConnector, m_exportConnector});
    pane->setHelpShown(m_showHelp->isChecked());
    connect(m_showHelp, &QAction::toggled, pane, &ConnectorPane::setHelpShown);
    connect(pane, &ConnectorPane::statusTextChanged, this, &Page::statusTextChanged);
    connect(pane, &ConnectorPane::newItemRequested, this, [this, pane](WorkspaceItem item) {
        const ChannelId listener = pane->connector() == sourceMetaDataId ? m_document->id()
                                                                         : ChannelId();
        const bool isProfile = item == WorkspaceItem::As4Profile;
        const AdminTabId tab = isProfile ? AdminTabId::Profiles : AdminTabId::DocumentTypes;
        Q_EMIT navigationRequested({isProfile ? PageId::As4 : PageId::Broker,
                                    {},
                                    TabPlace{.tab = tab, .addsItem = true, .listener = listener}});
    });
    connect(pane, &ConnectorPane::textPageRequested, this, [this, pane](const QByteArray &key) {
        Q_EMIT navigationRequested(
            {PageId::ConnectorText, m_document->id(), ConnectorPlace{pane->connector(), key}});
    });
}

void ChannelPage::openSteps(MetaDataId connector, StepPart part)
{
    Q_EMIT navigationRequested({PageId::Steps, m_document->id(), StepPlace{connector, part}});
}

// The table is created on first use and has the shortcuts, so the menus get commands of their own.
void ChannelPage::addDestinationCommands()
{
    auto *add = new QAction(icon(u"plus"_s), tr("Add destination…"), this);
    add->setObjectName(u"page.addDestination"_s);
    connect(add, &QAction::triggered, this, [this] {
        showView(View::Destinations);
        m_destinations->chooseNewDestination();
    });
    addAction(add);
    for (const DestinationCommand &command : destinationCommands()) {
        auto *action = new QAction(command.menuText, this);
        if (!command.iconName.isEmpty())
            action->setIcon(icon(command.iconName));
        action->setObjectName(u"page."_s + command.name);
        connect(action, &QAction::triggered, this, [this, at = m_destinationCommands.size()] {
            showView(View::Destinations);
            m_destinations->commands()[at]->trigger();
        });
        m_destinationCommands += action;
        addAction(action);
    }
}

void ChannelPage::addFileCommands()
{
    m_importConnector = new QAction(icon(u"import"_s), tr("Import connector…"), this);
    m_importConnector->setObjectName(u"page.importConnector"_s);
    connect(m_importConnector, &QAction::triggered, this, [this] {
        const QString fileName = QFileDialog::getOpenFileName(
            this, tr("Import connector"), {}, tr("XML files (*.xml);;All files (*)"));
        if (!fileName.isEmpty())
            importConnector(fileName);
    });

    m_exportConnector = new QAction(icon(u"export"_s), tr("Export connector…"), this);
    m_exportConnector->setObjectName(u"page.exportConnector"_s);
    connect(m_exportConnector, &QAction::triggered, this, [this] {
        QString name = shownConnector()->isSource() ? title() : shownConnector()->name;
        const QString fileName = QFileDialog::getSaveFileName(
            this, tr("Export connector"), name.replace(u'/', u'_') + u".xml"_s,
            tr("XML files (*.xml);;All files (*)"));
        if (!fileName.isEmpty())
            exportConnector(fileName);
    });
    addActions({m_importConnector, m_exportConnector});
    connect(this, &Page::statusTextChanged, m_exportConnector,
            [this] { m_exportConnector->setEnabled(shownConnector()); });
}

const ConnectorConfig *ChannelPage::shownConnector() const
{
    if (m_view == View::Source)
        return &m_document->channel().source;
    return m_view == View::Destinations && m_destinations
        ? m_document->channel().connector(m_destinations->current())
        : nullptr;
}

void ChannelPage::exportConnector(const QString &fileName)
{
    m_document->flush();
    const ConnectorConfig *connector = shownConnector();
    if (!connector)
        return;
    PropertyTree document = m_document->tree();
    PropertyTree &element = *connectorElement(document, connector->metaDataId);
    element.name = "connector";
    chooseSecrets(
        this, authoring::exportFileOf(element), [this, fileName](const Result<QByteArray> &xml) {
            const QString problem = xml ? writeFile(fileName, *xml) : xml.error().message;
            if (!problem.isEmpty())
                return m_bar->show(MessageBar::Kind::Error, tr("The connector was not exported."),
                                   problem);
            showExported(m_bar, m_configurationService, {*xml}, tr("Exported the connector"),
                         tr("to %1.").arg(QDir::toNativeSeparators(fileName)));
        });
}

void ChannelPage::importConnector(const QString &fileName)
{
    const auto fail = [this](const QString &reason) {
        m_bar->show(MessageBar::Kind::Error, tr("The file was not imported."), reason);
    };
    const Result<QByteArray> xml = authoring::readExportFile(fileName);
    if (!xml)
        return fail(xml.error().message);
    m_document->flush();
    const auto added = authoring::importChannelPart(m_document->channel(), *xml, {});
    if (!added)
        return fail(added.error().message);
    if (!added->isConnector)
        return fail(tr("To import a filter or transformer, open its editor."));
    const auto adopt = [&added](PropertyTree &document) { document = added->document; };
    if (const auto edited = m_document->edit(tr("Import connector"), adopt); !edited)
        return fail(edited.error().message);
    goTo(targetForConnector(m_document->id(), added->connector));
    m_bar->show(MessageBar::Kind::Info,
                added->replaces ? tr("The source connector was replaced.") : tr("Imported."),
                added->notes.join(u'\n'));
}

void ChannelPage::enableDestinationCommands()
{
    const std::vector<DestinationCommand> commands = destinationCommands();
    const ChannelConfig &channel = m_document->channel();
    std::vector<MetaDataId> first;
    if (!channel.destinations.empty())
        first.push_back(channel.destinations.front().metaDataId);
    for (qsizetype at = 0; at < m_destinationCommands.size(); ++at) {
        // A table that has not been shown yet starts on its first row.
        const bool isPossible = m_destinations ? m_destinations->commands()[at]->isEnabled()
                                               : commands[size_t(at)].isPossible(channel, first);
        m_destinationCommands[at]->setEnabled(isPossible);
    }
}

void ChannelPage::showView(View name)
{
    if (name == m_view)
        return;

    QWidget *&view = m_made[name];
    if (!view) {
        view = makeView(name);
        m_views->addWidget(view);
        showProblems();
        // Reconnect so that the page is notified after the views it queries.
        disconnect(m_document.get(), &ChannelDocument::changed, this,
                   &ChannelPage::syncWithDocument);
        connect(m_document.get(), &ChannelDocument::changed, this, &ChannelPage::syncWithDocument);
    }

    m_view = name;
    const bool wasEntered = view->focusWidget();
    m_views->setCurrentWidget(view);

    // The stack hands the focus to the widget that was made first, such as a link or the tabs.
    const bool hasOwnEntry = view == m_summary || name == View::Source;
    if (hasOwnEntry && !wasEntered && view->isAncestorOf(QApplication::focusWidget()))
        view->setFocus();
    Q_EMIT moved();
    Q_EMIT statusTextChanged();
}

void ChannelPage::syncWithDocument()
{
    if (m_bar->kind() == MessageBar::Kind::Good)
        m_bar->dismiss(); // The export is out of date.
    showProblems();
    enableDestinationCommands();
    if (m_title != m_document->channel().name) {
        m_title = m_document->channel().name;
        Q_EMIT titleChanged();
    }
    Q_EMIT statusTextChanged();
}

void ChannelPage::showProblems()
{
    const std::vector<ChannelProblem> &problems = m_problems.problemsOf(m_document->id());
    if (m_summary)
        m_summary->setProblems(m_problems.allProblemsOf(m_document->id()));
    if (m_source)
        m_source->setProblems(problems);
    if (m_destinations) {
        m_destinations->setProblems(
            editorProblems(m_document->id(), m_problems).errorsByConnector());
        m_destinations->pane()->setProblems(problems);
    }
}

NavigationTarget ChannelPage::location() const
{
    Place place = SummaryPlace();
    if (m_view == View::Destinations && m_destinations->current() >= 0)
        place = ConnectorPlace{m_destinations->current(), m_destinations->pane()->currentKey()};
    else if (m_view == View::Destinations)
        place = ConnectorPlace();
    else if (m_view == View::Source)
        place = ConnectorPlace{sourceMetaDataId, m_source->currentKey()};
    else if (m_view == View::Scripts)
        place = m_scripts->place();
    return {PageId::Channel, m_document->id(), place};
}

void ChannelPage::goTo(const NavigationTarget &location)
{
    if (const std::optional<View> view = viewOf(location.place)) {
        showView(*view);
        goToItem(location);
    }
    focusPart();
}

// Focuses the current view's last focused widget, or its first.
void ChannelPage::focusPart()
{
    QWidget *part = m_views->currentWidget();
    if (!isVisible() || part->isAncestorOf(QApplication::focusWidget()))
        return;
    const QWidget *last = part->focusWidget();
    QWidget *first = part->focusProxy();
    QWidget *target = !(last && last->isVisible()) && first && first->isVisible()
        ? first
        : focusTarget(part);
    if (target)
        target->setFocus(Qt::OtherFocusReason);
}

void ChannelPage::goToItem(const NavigationTarget &location)
{
    if (const auto *summary = location.at<SummaryPlace>(); summary && !summary->item.isEmpty())
        m_summary->goTo(summary->item);
    if (const auto *script = location.at<ScriptPlace>())
        m_scripts->goTo(*script);
    const auto *settings = location.at<ConnectorPlace>();
    if (!settings || !settings->connector)
        return;
    if (m_view == View::Destinations)
        m_destinations->select(*settings->connector);
    if (!settings->key.isEmpty())
        (m_view == View::Source ? m_source : m_destinations->pane())->goTo(settings->key);
}

QString ChannelPage::title() const
{
    return m_document->channel().name;
}

QString ChannelPage::iconName() const
{
    return u"channel"_s;
}

QString ChannelPage::statusText() const
{
    if (m_view == View::Scripts)
        return m_scripts->statusText();
    return m_view == View::Source      ? m_source->statusText()
        : m_view == View::Destinations ? m_destinations->pane()->statusText()
                                       : QString();
}

QString ChannelPage::helpKeyword() const
{
    return shownConnector() ? shownConnector()->transportName : QString();
}

bool ChannelPage::isModified() const
{
    return m_document->isModified();
}

QUndoStack *ChannelPage::undoStack() const
{
    return m_document->undoStack();
}

void ChannelPage::save()
{
    m_bar->dismiss();
    m_document->save();
}

} // namespace millrace::ui

#include "moc_channel_page.cpp"
