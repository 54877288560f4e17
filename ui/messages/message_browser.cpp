// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/message_browser.h"

#include "engine/authoring/data_types.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/list_columns.h"
#include "engine/model/matching/patient_search.h"
#include "engine/model/message/run_record.h"
#include "ui/common/core/message_text.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/message_filter/search_bar.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/changes/changes_page.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/text_tab_bar.h"
#include "ui/messages/chip_removals.h"
#include "ui/messages/error_groups_view.h"
#include "ui/messages/facet_panel.h"
#include "ui/messages/field_columns.h"
#include "ui/messages/fields_view.h"
#include "ui/messages/list_area.h"
#include "ui/messages/list_export.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_loader.h"
#include "ui/messages/message_reports.h"
#include "ui/messages/message_table_model.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/people_row.h"
#include "ui/messages/reprocess/earlier_run_window.h"
#include "ui/messages/reprocess/preview_comparison.h"
#include "ui/messages/search_results_model.h"
#include "ui/messages/search_status.h"
#include "ui/messages/status_legend.h"
#include "ui/messages/ticket_report.h"

#include <QActionGroup>
#include <QApplication>
#include <QClipboard>
#include <QDateTime>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QInputDialog>
#include <QItemSelectionModel>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSettings>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>
#include <QTimer>
#include <QToolButton>
#include <QtConcurrentRun>

#include <utility>

namespace millrace::ui {

namespace {

constexpr int refreshPauseMillis = 250;

// A search for what waits or has failed finds nothing once all is well, which is no fault of the
// filter. Returns an empty string for any other search.
QString textForNothingOpen(const SearchChips &chips)
{
    const bool namesConnector = std::ranges::any_of(chips.terms(), choosesConnector);
    const QString condition = chips.replaced(choosesConnector, {}).toLower();
    if (condition == waitingTerm || condition == "status:q"_L1) {
        return namesConnector ? MessageBrowser::tr("No messages are waiting at this connector.")
            : condition == waitingTerm ? MessageBrowser::tr("No messages are waiting here.")
                                       : MessageBrowser::tr("No messages are queued.");
    }
    if (condition == failedTerm) {
        return namesConnector ? MessageBrowser::tr("This connector has no unresolved failures.")
                              : MessageBrowser::tr("There are no unresolved failures here.");
    }
    return {};
}

JobChannel jobChannelOf(ChannelService &service, const ChannelId &id)
{
    JobChannel channel;
    channel.config.id = id;
    if (const Result<ChannelConfig> config = service.channelConfig(id))
        channel.config = *config;

    for (const ChannelSnapshot &snapshot : service.snapshots()) {
        if (snapshot.id != id)
            continue;
        channel.isRunning = snapshot.state == ChannelState::Started
            || snapshot.state == ChannelState::Paused;
        channel.isStopped = snapshot.state == ChannelState::Stopped;
        channel.isOutdated = snapshot.isChangedSinceDeployed();
        for (const ConnectorSnapshot &connector : snapshot.connectors) {
            if (connector.enabled && connector.metaDataId != sourceMetaDataId)
                channel.destinations[connector.metaDataId] = {connector.name, connector.endpoint};
        }
    }
    return channel;
}

// A condition on what was sent to one destination must not be shown beside another's content.
std::vector<MetaDataId> destinationsToShow(const MessageQuery &query)
{
    std::vector<MetaDataId> destinations = query.destinations();
    for (const ContentCondition &condition : query.allContents()) {
        const MetaDataId named = condition.connector.value_or(sourceMetaDataId);
        if (query.connectors.empty() && named != sourceMetaDataId)
            destinations.push_back(named);
    }
    return destinations;
}

} // namespace

MessageBrowser::MessageBrowser(ChannelService &channelService, DeploymentService &deploymentService,
                               MessageService &messageService, const ChannelId &channel,
                               QWidget *parent)
    : QWidget(parent), m_channelService(channelService), m_messageService(messageService),
      m_hasSeveralChannels(channel.isEmpty()), m_channelId(channel),
      m_searchBar(new SearchBar(channel)), m_filterLine(m_searchBar->line()),
      m_actions(new MessageActions(
          deploymentService, messageService, channel, [this] { return jobScope(); }, this)),
      m_refreshPause(new QTimer(this))
{
    if (const Result<ChannelConfig> config = channelService.channelConfig(channel))
        m_channel = *config;
    if (!m_hasSeveralChannels)
        m_searchedIds = {channel};
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_splitter = new QSplitter(Qt::Vertical, this);
    m_panes = new MessagePanes;
    m_panes->setConversions({authoring::serialize, authoring::deserialize, &m_conversions});
    m_panes->setChannelLookup(
        [&channelService](const ChannelId &id) { return channelService.channelConfig(id); });
    m_loader = new MessageLoader(messageService, *m_panes, this);
    m_failedBar = new MessageBar(this);
    m_unmatchedBar = new MessageBar(this);
    m_unmatchedBar->setObjectName(u"unmatchedBar"_s);
    m_sharingBar = new MessageBar(this);
    m_sharingBar->setObjectName(u"sharingBar"_s);
    if (m_hasSeveralChannels) {
        m_model = new SearchResultsModel(messageService, this);
    } else {
        m_model = new MessageTableModel(
            [this](const MessageQuery &query) { return m_messageService.findMessages(query); },
            m_channel.metaDataColumns, this);
    }

    m_list = new ListArea(*m_model);
    m_table = m_list->table();
    m_errorGroups = m_list->errorGroups();
    addSearchAids();
    m_status = new SearchStatus(messageService, *m_model, *m_searchBar, this);
    m_splitter->addWidget(m_list);
    m_viewer = new QStackedWidget;
    m_viewer->addWidget(m_panes);
    m_splitter->addWidget(m_viewer);
    layout->addWidget(m_searchBar);
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setChildrenCollapsible(false);
    m_body = new QStackedWidget;
    auto *listAndPanes = new QWidget;
    m_empty = new EmptyState(u"search"_s, {}, {}, listAndPanes);
    m_empty->setReplaced({m_splitter});
    auto *rows = new QVBoxLayout(listAndPanes);
    rows->setContentsMargins({});
    rows->addWidget(m_splitter);
    rows->addWidget(m_empty);
    m_body->addWidget(listAndPanes);
    layout->addWidget(buildFormArea(), 1);
    buildReports();
    connect(m_splitter, &QSplitter::splitterMoved, this,
            [this](int position) { m_tableHeight = position; });
    addViewCommands();
    connectTable();
    connectFieldColumns();
    connectSearchBar();
    connectActions();
    connectState();
    followChanges();
    loadChannel();
    restoreLayout();
    m_panes->clear({});
    runFilter();
}

// Refreshes the list when its messages or channels change.
void MessageBrowser::followChanges()
{
    m_refreshPause->setSingleShot(true);
    m_refreshPause->setInterval(m_hasSeveralChannels ? 4 * refreshPauseMillis : refreshPauseMillis);
    connect(m_refreshPause, &QTimer::timeout, this, [this] {
        if (m_refreshWaits)
            refresh();
    });

    connect(&m_messageService, &MessageService::messagesChanged, this,
            [this](const QStringList &channels) {
                for (const ChannelId &id : channels)
                    noteChanged(id);
            });

    // A refresh leaves out the rows that are not in view.
    const QScrollBar *bar = m_table->verticalScrollBar();
    connect(
        bar, &QScrollBar::valueChanged, this,
        [this] {
            if (m_mayHaveOutdatedRows)
                refresh();
        },
        Qt::QueuedConnection);
    connect(
        bar, &QScrollBar::rangeChanged, this,
        [this] {
            if (m_mayHaveOutdatedRows && rowsInView() > m_model->rowsInView())
                refresh();
        },
        Qt::QueuedConnection);

    // No signal says when a path goes on in another channel, in AS4 or in the publisher.
    auto *followPaths = new QTimer(this);
    connect(followPaths, &QTimer::timeout, this, [this] {
        const int end = isVisible() ? std::min(m_table->lastWantedRow() + 1, m_model->rowCount())
                                    : 0;
        for (int row = std::max(0, m_table->firstVisibleRow()); row < end; ++row) {
            const MessageSummary *message = m_model->summary(m_model->index(row, 0));
            if (message
                && std::ranges::any_of(message->continuations, [](const Continuation &next) {
                       return next.outcome >= MessageOutcome::Waiting
                           && next.kind != Continuation::Kind::Repair;
                   }))
                m_changed.insert(m_model->channelAt(row));
        }
        if (!m_changed.isEmpty())
            refresh();
    });

    followPaths->start(std::chrono::seconds(2));
    connect(&m_channelService, &ChannelService::channelsChanged, this,
            [this](const std::vector<ChannelSnapshot> &changed) {
                for (const ChannelSnapshot &snapshot : changed)
                    noteChanged(snapshot.id);
                if (ReprocessForm *form = m_actions->form())
                    form->followDeployments(changed);
            });
    connect(&m_channelService, &ChannelService::channelListChanged, this, [this] {
        m_channelsWait = true;
        if (isVisible())
            catchUp();
    });
}

MessageBrowser::~MessageBrowser()
{
    // These emit signals while they are destroyed, when this is only a QWidget.
    for (const QObject *part : std::initializer_list<QObject *>{m_body, m_viewer, m_list, m_panes})
        part->disconnect(this);
    m_table->selectionModel()->disconnect(this);
    m_table->disconnect(this);
    m_model->setFieldColumns({}); // They are no part of the saved layout.
    restoreFiveStages();
    saveLayout();
}

void MessageBrowser::followChannels(const std::vector<ChannelId> &ids)
{
    m_waitingIds = ids;
    if (isVisible())
        catchUp();
}

// Reading all channels at each change would keep the window busy during a large import.
void MessageBrowser::catchUp()
{
    if (m_waitingIds)
        setChannels(std::vector(*m_waitingIds));
    else if (m_channelsWait)
        loadChannel();
}

void MessageBrowser::setChannels(const std::vector<ChannelId> &ids)
{
    m_waitingIds.reset();
    if (std::exchange(m_searchedIds, ids) != ids) {
        m_actions->panel()->dismiss();
        closeForm();
    }
    loadChannel();
    runFilter();
}

void MessageBrowser::addScopeWidget(QWidget *widget)
{
    m_searchBar->prependWidget(widget);
}

void MessageBrowser::setPreviewService(PreviewService &service, HistoryService &history)
{
    m_panes->details()->changes()->setHistory(history);
    m_panes->details()->changes()->setReplay(
        [this,
         &service](const Message &message,
                   const ChannelConfig &channel) -> std::optional<QFuture<Result<PreviewResult>>> {
            for (const ChannelSnapshot &snapshot : m_channelService.snapshots()) {
                if (snapshot.id != channel.id)
                    continue;
                if (const auto request = replayRequest(message, channel, snapshot))
                    return service.preview(*request);
            }
            return std::nullopt;
        });
}

void MessageBrowser::setSearchKey(const SecretKey &key)
{
    m_searchBar->setSearchKey(key);
}

QWidget *MessageBrowser::withPeopleRow(QWidget *body)
{
    m_people = new PeopleRow(m_messageService);
    connect(m_people, &PeopleRow::personChosen, this,
            [this](const QString &term) { setFilterText(withOnlyPatient(m_ranLine, term)); });
    connect(m_people, &PeopleRow::textSearchRequested, this,
            [this] { setFilterText(withPatientAsText(m_ranLine)); });

    // While a page is loading, rows arrive that have been counted already.
    const auto noteChange = [this] {
        if (!m_model->isLoading())
            m_people->refresh();
    };
    connect(m_model, &QAbstractItemModel::rowsInserted, this, noteChange);
    connect(m_model, &QAbstractItemModel::rowsRemoved, this, noteChange);

    auto *column = new QWidget;
    auto *layout = new QVBoxLayout(column);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_people);
    layout->addWidget(body, 1);
    return column;
}

// The form of a job opens beside the messages, so that the user can read them meanwhile.
QWidget *MessageBrowser::buildFormArea()
{
    auto *area = new QSplitter;
    area->setChildrenCollapsible(false);
    area->addWidget(withPeopleRow(m_body));
    area->setStretchFactor(0, 1);
    const auto makeRoomFor = [this, area](QWidget *form) {
        QList<int> sizes(area->count(), 0);
        const int formWidth = std::max(scaled(450, this), width() * 3 / 10);
        sizes.first() = width() - formWidth;
        sizes[area->indexOf(form)] = formWidth;
        area->setSizes(sizes);
    };
    const auto focusList = [this] {
        if (view() == View::Errors)
            m_errorGroups->setFocus(Qt::OtherFocusReason);
        else
            m_table->setFocus(Qt::OtherFocusReason);
    };

    JobPanel *panel = m_actions->panel();
    area->addWidget(panel);
    connect(panel, &JobPanel::opened, this, [this, panel, makeRoomFor] {
        closeForm();
        if (view() == View::Fields)
            setView(View::List);
        makeRoomFor(panel);
    });
    connect(panel, &JobPanel::dismissed, this, focusList);
    connect(m_actions, &MessageActions::formOpened, this, [=, this](ReprocessForm *form) {
        m_formLine = m_ranLine;
        form->followDeployments(m_channelService.snapshots());
        area->addWidget(form);
        form->show();
        makeRoomFor(form);
        form->setFocus(Qt::OtherFocusReason);
        connect(form, &ReprocessForm::dismissed, this, focusList);

        // In the rest of a small window, each of six panes would have only a few lines.
        if (m_panes->view() == PaneGrid::View::FiveStages && width() < scaled(1350, this)) {
            m_panes->setView(PaneGrid::View::RawAndSent);
            m_owesFiveStages = true;
        }
        connect(form, &ReprocessForm::dismissed, this, &MessageBrowser::restoreFiveStages);
        connect(form, &ReprocessForm::comparisonRequested, this, &MessageBrowser::showPreview);
        connect(form, &ReprocessForm::previewDiscarded, this, &MessageBrowser::closePreview);
    });
    return area;
}

void MessageBrowser::restoreFiveStages()
{
    if (std::exchange(m_owesFiveStages, false))
        m_panes->setView(PaneGrid::View::FiveStages);
}

void MessageBrowser::showPreview(const std::vector<ReprocessPlan> &plans)
{
    closePreview();
    if (view() == View::Fields)
        setView(View::List);

    auto *comparison = new PreviewComparison(m_messageService);
    connect(comparison, &PreviewComparison::closeRequested, this, &MessageBrowser::closePreview);
    comparison->setPlans(plans, jobScope());
    m_viewer->setCurrentIndex(m_viewer->addWidget(comparison));
}

void MessageBrowser::closePreview()
{
    if (QWidget *comparison = m_viewer->widget(1)) {
        m_viewer->removeWidget(comparison);
        comparison->deleteLater();
    }
}

// Only the user discards an edit.
void MessageBrowser::closeForm()
{
    if (ReprocessForm *form = m_actions->form(); form && !form->isEditing())
        form->dismiss();
}

// An open form would still apply to the messages of the earlier search.
void MessageBrowser::leaveSearch(const QString &next)
{
    m_actions->panel()->dismiss();
    if (next.trimmed() != m_formLine)
        closeForm();
}

void MessageBrowser::buildReports()
{
    m_views = new TextTabBar;
    m_views->setObjectName(u"messageViews"_s);
    m_views->setAccessibleName(tr("View of the messages"));
    m_views->setUsesScrollButtons(false);
    m_views->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_views->setTabToolTip(m_views->addTab(tr("List")), tr("List the messages that match"));
    m_views->setTabToolTip(m_views->addTab(tr("Errors")), tr("Group their errors by cause"));
    m_views->setTabVisible(m_views->addTab(tr("All fields")), false); // It opens from the facets.
    m_searchBar->appendWidget(m_views);
    connect(m_views, &QTabBar::currentChanged, this, &MessageBrowser::showView);
    const std::tuple<const char *, QString, View> commands[] = {
        {"messages.showList", tr("List of messages"), View::List},
        {"messages.showErrors", tr("Errors by cause"), View::Errors},
        {"messages.showFields", tr("All fields"), View::Fields}};
    for (const auto &[id, text, shown] : commands) {
        QAction *action = createCommand(id, text, {}, {}, text, this);
        connect(action, &QAction::triggered, this, [this, wanted = shown] { setView(wanted); });
        addAction(action);
    }

    connect(m_errorGroups, &ErrorGroupsView::currentGroupChanged, this,
            &MessageBrowser::showCurrentGroup);
    connect(m_errorGroups, &ErrorGroupsView::messagesRequested, this, [this] {
        // Unless the search asks for others, a group has only open warnings.
        const ErrorGroup *group = m_errorGroups->currentGroup();
        const bool isAllOpen = group && group->warning && group->count == group->unresolved;
        listGroup(isAllOpen ? warningTerm : QString());
    });
    connect(m_errorGroups, &ErrorGroupsView::failuresRequested, this, [this] {
        listGroup(m_errorGroups->currentGroup()->warning ? warningTerm : failedTerm);
    });
    connect(m_errorGroups, &ErrorGroupsView::lineRequested, this, [this] {
        const ErrorGroup group = *m_errorGroups->currentGroup();
        Q_EMIT scriptRequested(group.channelId, group.metaDataId, group.location);
    });

    m_errorGroups->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_errorGroups, &QWidget::customContextMenuRequested, this, [this](const QPoint &at) {
        if (const ErrorGroup *group = m_errorGroups->currentGroup(); group && group->warning)
            Q_EMIT warningMenuRequested(group->channelId, *group->warning,
                                        m_errorGroups->viewport()->mapToGlobal(at));
    });
    connect(m_panes->details(), &MessageDetails::warningMenuRequested, this,
            [this](const Diagnostic &warning, const QPoint &position) {
                Q_EMIT warningMenuRequested(m_panes->message()->channelId, warning, position);
            });

    m_fields = new FieldsView;
    m_body->addWidget(m_fields);
    m_reports = new MessageReports(m_messageService, *m_errorGroups, *m_fields, this);
    connect(m_reports, &MessageReports::canceled, this, [this] { setView(View::List); });
    connect(m_reports, &MessageReports::failed, this, [this](const QString &message) {
        m_failedBar->showState(MessageBar::Kind::Error, tr("Messages could not be read."), message);
    });
    connect(m_fields, &FieldsView::requestChanged, this, &MessageBrowser::loadReport);
    connect(m_fields, &FieldsView::filterRequested, this, [this](const QString &terms) {
        setView(View::List);
        m_filterLine->addTerms(terms);
    });
}

MessageBrowser::View MessageBrowser::view() const
{
    return View(m_views->currentIndex());
}

void MessageBrowser::setView(View view)
{
    m_views->setCurrentIndex(int(view));
}

void MessageBrowser::showView()
{
    static constexpr const char *helpHeadings[] = {"Message Browser", "Errors by cause",
                                                   "Field statistics"};
    setProperty("helpKeyword", QString::fromLatin1(helpHeadings[int(view())]));
    m_views->setTabVisible(int(View::Fields), view() == View::Fields);
    m_views->updateGeometry();

    m_body->setCurrentWidget(view() == View::Fields ? static_cast<QWidget *>(m_fields)
                                                    : m_splitter->parentWidget());
    m_errorGroups->setGroups({}, {});
    highlightMatches();
    if (const MessageId id = view() == View::List ? m_table->currentMessage() : 0) {
        enterChannel(m_table->currentChannel());
        loadMessage(id);
    } else {
        m_loader->clear({}); // The message was selected in another view.
    }
    loadReport();
    rowsArrived();
}

void MessageBrowser::loadReport()
{
    if (view() == View::Errors)
        m_reports->loadErrors(m_queries,
                              m_hasSeveralChannels ? m_channelNames : QHash<ChannelId, QString>());
    else if (view() == View::Fields)
        m_reports->loadFields(m_queries);
    else
        m_reports->abandon();
    updateState();
}

// The panes show the newest message of the selected group.
void MessageBrowser::showCurrentGroup()
{
    if (const ErrorGroup *group = m_errorGroups->currentGroup()) {
        enterChannel(group->channelId);
        highlightMatches();
        loadMessage(group->newestId);
        if (const std::optional<MessageQuery> query = sameCauseQuery()) {
            m_actions->panel()->setSameCause(*query);
            if (m_actions->form() && m_errorGroups->hasFocus()) // The user has chosen the group.
                m_actions->form()->setSameCause(*query);
        }
    } else if (view() == View::Errors) {
        m_loader->clear({});
    }
    updateActions();
}

void MessageBrowser::listGroup(const QString &moreTerms)
{
    const ErrorGroup *group = m_errorGroups->currentGroup();
    if (!group)
        return;
    QStringList terms{causeTerm(group->cause, Wanted::Present), moreTerms};
    if (m_hasSeveralChannels)
        terms += channelTerm(m_channelNames.value(group->channelId));
    setView(View::List);
    m_filterLine->addTerms(terms.join(u' '));
    m_table->setFocus(Qt::OtherFocusReason);
}

// For a group, these are its messages. For a row they ignore the filter, which may name one
// patient.
std::optional<MessageQuery> MessageBrowser::sameCauseQuery() const
{
    MessageQuery query;
    query.channelId = m_channelId;
    if (const ErrorGroup *group = m_errorGroups->currentGroup()) {
        const auto searched = std::ranges::find(m_queries, group->channelId,
                                                &MessageQuery::channelId);
        if (searched == m_queries.end())
            return std::nullopt;
        query = *searched;
        if (group->warning) {
            if (!query.asksForWarnings())
                query.hasWarning = true;
            query.warningCauses = {group->cause};
            return query;
        }
        query.causes = {group->cause};
    } else if (const ConnectorSummary *noted = m_model->notedConnector(m_table->currentIndex());
               noted && view() == View::List) {
        if (isOpenFailure(*noted) && !noted->cause.isEmpty())
            query.causes = {noted->cause};
    }
    query.outcomes = {MessageOutcome::Failed};
    return query.causes.isEmpty() ? std::nullopt : std::optional(query);
}

void MessageBrowser::enterChannel(const ChannelId &id)
{
    const auto config = std::ranges::find(m_searched, id, &ChannelConfig::id);
    if (config == m_searched.end())
        return;
    const bool isAnother = m_channelId != id;
    if (isAnother)
        m_pendingSelection.channelChanged();
    m_channelId = id;
    m_channel = *config;
    m_table->setChannel(m_channel);
    m_actions->setChannel(id);
    m_list->legend()->setChannel(m_channel);
    m_panes->setChannel(m_channel);
    if (isAnother)
        highlightMatches();
}

void MessageBrowser::noteChanged(const ChannelId &id)
{
    if (std::ranges::count(m_searchedIds, id) == 0)
        return;
    m_changed.insert(id);
    m_facets->noteChange();
    refresh();
}

QModelIndex MessageBrowser::rowOf(MessageId id) const
{
    return m_model->indexOf(id, m_channelId);
}

Result<std::vector<MessageQuery>> MessageBrowser::queriesOf(const QString &line) const
{
    if (m_hasSeveralChannels)
        return channelQueries(line, m_searched);
    const MessageFilter filter = parseMessageFilter(line, chips().channel());
    if (!filter.isValid())
        return Error{ErrorCode::Invalid, filter.problem()};
    return std::vector{filter.query(m_channelId)};
}

// Completions, facets and the counts of an empty search each ask for a variant of the search.
void MessageBrowser::addSearchAids()
{
    const QueriesOfSearch validQueries = [this](const QString &line) {
        const Result<std::vector<MessageQuery>> queries = queriesOf(line);
        return queries ? *queries : std::vector<MessageQuery>();
    };
    m_filterLine->setSources(
        [this, validQueries](const QString &search, CompletionRequest request) {
            request.queries = validQueries(search);
            return m_messageService.completeSearch(request);
        },
        [this](const QString &column) { return m_model->valuesOf(column); }, maskedField);

    m_facets = new FacetPanel(m_messageService, *m_filterLine, validQueries, settingsKey("facets"));
    m_removals = new ChipRemovals(m_messageService, *m_filterLine, validQueries);
    m_list->addSearchAids(m_facets, m_removals);
    connect(m_facets, &FacetPanel::allFieldsRequested, this, [this] { setView(View::Fields); });
    connect(m_model, &MessageListModel::pageLoaded, m_facets, &FacetPanel::resultsArrived);
}

void MessageBrowser::connectSearchBar()
{
    connect(m_searchBar, &SearchBar::cancelled, this, [this] {
        m_model->cancel();
        m_reports->cancel();
    });

    connect(m_searchBar, &SearchBar::liveChanged, this, [this](bool isLive) {
        m_model->setLive(isLive ? MessageListModel::Live::On : MessageListModel::Live::Off);
        if (isLive && m_mayHaveOutdatedRows)
            refresh();
    });

    const auto searchAgain = [this] {
        const bool isTyping = m_filterLine->hasFocus();
        leaveSearch(m_filterLine->search());
        if (isTyping)
            m_filterLine->setFocus(Qt::OtherFocusReason);
        runFilter();
    };

    connect(m_filterLine, &FilterLine::run, this, searchAgain);

    auto *focusFilter = new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_L), this);
    focusFilter->setContext(Qt::WidgetWithChildrenShortcut);
    connect(focusFilter, &QShortcut::activated, this, [this] {
        m_filterLine->setFocus(Qt::ShortcutFocusReason);
        m_filterLine->selectSearch();
    });

    auto *reload = new QShortcut(QKeySequence(Qt::Key_F5), this);
    reload->setContext(Qt::WidgetWithChildrenShortcut);
    connect(reload, &QShortcut::activated, m_filterLine, &FilterLine::commit);
}

void MessageBrowser::connectActions()
{
    using Command = MessageActions::Command;
    m_compare = createCommand("messages.compare", tr("Compare…"), u"difference"_s,
                              Qt::CTRL | Qt::SHIFT | Qt::Key_D,
                              tr("Compare two messages stage by stage"), this);
    connect(m_compare, &QAction::triggered, this, &MessageBrowser::compare);
    addAction(m_compare);
    const QList<QAction *> sharing = createSharingCommands();
    m_table->setActions(m_reportActions + QList{m_compare} + m_actions->rowActions());
    QToolButton *more = createMoreButton(u"moreActions"_s, tr("More message actions"));
    QMenu *menu = more->menu();
    m_searchBar->addToMenu(menu);
    addAction(m_searchBar->liveAction());
    menu->addMenu(m_panes->tools()->viewMenu());
    menu->addSeparator();
    menu->addActions(sharing);
    menu->addSeparator();
    menu->addAction(m_compare);
    for (const Command command :
         {Command::TakeOut, Command::Resolve, Command::Jobs, Command::Preview, Command::SaveAsTest,
          Command::Trace, Command::Export, Command::Import})
        menu->addAction(m_actions->action(command));
    menu->addSeparator();
    menu->addAction(m_actions->action(Command::Delete));
    m_actions->action(Command::Delete)->setShortcutContext(Qt::WidgetShortcut);
    m_table->addAction(m_actions->action(Command::Delete));

    QAction *reprocess = m_actions->action(Command::Reprocess);
    auto *button = new QPushButton(reprocess->text().remove(u'&'));
    button->setObjectName(u"reprocess"_s);
    m_reprocessButton = button;
    button->setToolTip(reprocess->toolTip());
    button->setFocusPolicy(Qt::TabFocus);
    connect(button, &QPushButton::clicked, reprocess, &QAction::trigger);
    connect(reprocess, &QAction::enabledChanged, button, &QWidget::setEnabled);
    m_searchBar->appendWidget(button);
    connect(m_table, &QAbstractItemView::pressed, this, [this] { m_pendingSelection.rowChosen(); });
    m_searchBar->appendWidget(more);

    const auto openScript = [this](MetaDataId connector, const SourceLocation &location) {
        Q_EMIT scriptRequested(m_channelId, connector, location);
    };
    connect(m_panes, &MessagePanes::scriptRequested, this,
            [this](MetaDataId connector, const SourceLocation &location) {
                Q_EMIT scriptRequested(m_panes->channel().id, connector, location);
            });
    connect(m_table, &MessageTableView::ruleRequested, this, openScript);
    connect(m_actions, &MessageActions::messageCreated, this, [this](MessageId id) {
        m_pendingSelection.follow(id);
        rowsArrived(); // Its row may be there already.
    });
    const auto maskTexts = [this] {
        m_model->setTexts(isMaskOn() ? MessageListModel::Texts::Masked
                                     : MessageListModel::Texts::Shown);
    };
    maskTexts();
    onMaskChanged(this, [this, maskTexts] {
        maskTexts();
        showUnmatched();
        updateState();
        if (isMaskOn())
            m_actions->panel()->dismiss(); // It quotes the filter.
    });
    connect(m_panes, &MessagePanes::storageRequested, this,
            [this] { Q_EMIT storageRequested(m_panes->channel().id); });
    connect(m_panes->details(), &MessageDetails::earlierRunRequested, this,
            [this](const EarlierRun &run) {
                (new EarlierRunWindow(m_messageService, *m_panes, run, this))->show();
            });
    connect(m_panes, &MessagePanes::attachmentRequested, this,
            [this](MessageId message, const QString &id) {
                const ChannelId channel = m_panes->channel().id;
                whenReady(this, m_messageService.attachment(channel, message, id),
                          [this, channel, message, id](const Result<Attachment> &attachment) {
                              if (channel == m_panes->channel().id)
                                  m_panes->details()->attachments()->showContent(message, id,
                                                                                 attachment);
                          });
            });
    connect(m_actions, &MessageActions::filterRequested, m_filterLine,
            [this](const QString &terms) {
                setView(View::List);
                m_filterLine->setSearch(terms);
                runFilter();
            });
    connect(m_actions, &MessageActions::done, this, &MessageBrowser::jobEnded);
    // A panel applies to the rows that were selected when it opened. Without the focus, the change
    // is not the user's, and comes from a refresh or from one of its own links.
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (m_table->hasFocus())
            m_actions->panel()->dismiss();
        if (ReprocessForm *form = m_actions->form(); form && m_table->hasFocus()) {
            closePreview(); // The user wants to see that row.
            form->followSelection(jobScope());
        }
    });
}

void MessageBrowser::connectFieldColumns()
{
    m_fieldColumns = new FieldColumns(m_messageService, *m_model, settingsKey("fields"), this);

    // A row ceases to be selected when it gains or loses a cell. A command would then offer all
    // messages.
    const auto keepingSelection = [this](const std::function<void()> &change) {
        QItemSelection rows;
        for (const QModelIndex &row : m_table->selectionModel()->selectedRows())
            rows.select(row, row);
        change();
        m_table->selectionModel()->select(
            rows, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    };
    const auto addColumn = [this, keepingSelection](const QString &field) {
        keepingSelection([&] { m_fieldColumns->add(field); });
    };
    connect(m_panes, &MessagePanes::columnRequested, this, addColumn);
    connect(m_table, &MessageTableView::fieldColumnClosed, this,
            [this, keepingSelection](const QString &field) {
                keepingSelection([&] { m_fieldColumns->remove(field); });
            });
    connect(m_table, &MessageTableView::columnsReset, this,
            [this, keepingSelection] { keepingSelection([this] { m_fieldColumns->reset(); }); });

    connect(m_model, &MessageListModel::pageLoaded, this, [this] {
        const auto mayNamePatient = [](const ChannelConfig &channel) {
            const QString &type = channel.source.transformer.inbound.name;
            return type == u"XML" || type == u"JSON" || type == u"EDI/X12" || type == u"DICOM";
        };
        if (std::ranges::any_of(m_searched, mayNamePatient))
            m_fieldColumns->lookForPatient();
    });
    connect(m_fieldColumns, &FieldColumns::patientFound, this, [this, keepingSelection] {
        keepingSelection([this] { m_fieldColumns->showPatient(); });
    });

    QAction *add = createCommand("messages.addColumn", tr("Show a field as column…"), {}, {},
                                 tr("Show a field of each message in the list"), this);
    addAction(add);
    connect(m_table, &MessageTableView::fieldColumnRequested, add, &QAction::trigger);
    connect(add, &QAction::triggered, this, [this, addColumn] {
        const QString field = QInputDialog::getText(
                                  this, tr("Show a field as column"),
                                  tr("Field to show\n\nHL7 v2: ORC-2, or sent:PID-3 for what was "
                                     "sent\nJSON: $.subject.reference\nXML: //id/@extension"))
                                  .trimmed();
        if (field.isEmpty())
            return;

        addColumn(field);
        if (field != patientField && !FieldSelector::parse(StagedField::parse(field).path)) {
            m_sharingBar->show(
                MessageBar::Kind::Warning,
                tr("“%1” is not a path such as PID-5.1, CLM-1 or $.name.family.").arg(field),
                tr("If its column stays empty, choose Show as column in the value's menu."));
        }
    });
}

QList<QAction *> MessageBrowser::createSharingCommands()
{
    QAction *report = createCommand(
        "messages.copyReport", tr("Copy as report"), {}, {},
        tr("Copy what the selected destination sent and got back, for a ticket"), this);
    connect(report, &QAction::triggered, this, [this] { copyReport(m_panes->destination()); });
    QAction *forSender = createCommand(
        "messages.copySourceReport", tr("Copy as report for the sender"), {}, {},
        tr("Copy what the channel received and answered, for a ticket"), this);
    connect(forSender, &QAction::triggered, this, [this] { copyReport(sourceMetaDataId); });
    m_reportActions = {report, forSender};

    QAction *csv = createCommand("messages.exportList", tr("Export list as CSV…"), {}, {},
                                 tr("Save one row for each match, for a spreadsheet"), this);
    connect(csv, &QAction::triggered, this, [this] {
        const QString title = isMaskOn() ? tr("Export the list, masked")
                                         : tr("Export the list, with patient data");
        const QString path = QFileDialog::getSaveFileName(this, title, u"messages.csv"_s,
                                                          u"CSV (*.csv)"_s);
        if (!path.isEmpty())
            exportList(path);
    });

    const QList<QAction *> commands{report, forSender, csv};
    addActions(commands);
    return commands;
}

void MessageBrowser::exportList(const QString &path)
{
    // Each export has a bar of its own, so that nothing takes its Cancel away.
    auto *bar = new MessageBar(this);
    connect(bar, &MessageBar::dismissed, bar, &QObject::deleteLater);

    MessageCsv columns{{}, m_model->fieldColumns()};
    int column = m_model->columnOf(MessageListModel::Column::MetaData);
    for (const MetaDataColumn &metaData : m_model->metaDataColumns()) {
        if (m_table->isColumnWanted(column++))
            columns.metaData.push_back(metaData);
    }
    ListExport::start(m_messageService, {m_queries, columns, m_channelNames, path}, *bar);
}

void MessageBrowser::copyReport(MetaDataId connector)
{
    const Message &message = *m_panes->message();
    const bool isMasked = isMaskOn();
    const auto write = [message, connector, isMasked, name = m_panes->channel().name] {
        const PatientMask mask = isMasked ? PatientMask(message) : PatientMask();
        return ticketReport(message, connector, name, isMasked ? &mask : nullptr);
    };

    const ConnectorMessage *row = connectorAt(message, connector);
    const QString lead = tr("Copied a report of message %1 at %2.")
                             .arg(QString::number(message.messageId),
                                  row ? row->connectorName : connectorLabel(sourceMetaDataId, {}));
    whenReady(this, QtConcurrent::run(&m_conversions, write),
              [this, lead, isMasked](const QString &text) {
                  QApplication::clipboard()->setText(text);
                  m_sharingBar->show(MessageBar::Kind::Good, lead,
                                     isMasked ? tr("It is masked, but not de-identified.")
                                              : tr("Patient data is not masked."));
              });
}

void MessageBrowser::showUnmatched()
{
    const QStringList &values = m_status->unmatched();
    if (values.isEmpty())
        return m_unmatchedBar->dismiss();

    const auto shown = [](const QString &text) { return isMaskOn() ? masked(text) : text; };
    const auto copy = [values, shown] {
        QApplication::clipboard()->setText(shown(values.join(u'\n')));
    };
    constexpr qsizetype maxShown = 30;
    const QString list = values.mid(0, maxShown).join(u", "_s)
        + (values.size() > maxShown ? u", …"_s : QString());
    m_unmatchedBar->announce(MessageBar::Kind::Warning, tr("None found for:"), shown(list),
                             {{tr("Copy"), copy}});
}

void MessageBrowser::addViewCommands()
{
    addActions(m_panes->actions()); // Makes the shortcuts work in the table and filter too.
    auto *group = new QActionGroup(this);
    group->setExclusionPolicy(QActionGroup::ExclusionPolicy::ExclusiveOptional);
    const auto add = [this, group](QAction *action, QWidget *hidden) {
        action->setCheckable(true);
        group->addAction(action);
        addAction(action);
        m_panes->tools()->viewMenu()->addAction(action);
        connect(action, &QAction::toggled, this, [this, hidden](bool isOn) {
            const bool losesFocus = isOn && hidden->isAncestorOf(QApplication::focusWidget());
            hidden->setHidden(isOn);
            updateSplit();
            Q_EMIT statusTextChanged();
            if (losesFocus && hidden == m_viewer)
                m_table->setFocus();
            else if (losesFocus)
                m_panes->focusPane(m_panes->activePane());
        });
        return action;
    };
    add(createCommand("messages.maximizeViewer", tr("Maximize viewer"), {}, Qt::Key_F7,
                      tr("Hide the table, and show only the message"), this),
        m_splitter->widget(0));
    add(createCommand("messages.maximizeTable", tr("Maximize table"), {}, Qt::SHIFT | Qt::Key_F7,
                      tr("Hide the message, and show only the table"), this),
        m_viewer);

    QMenu *columns = m_panes->tools()->viewMenu()->addMenu(tr("Table columns"));
    columns->setObjectName(u"columnMenu"_s);
    connect(columns, &QMenu::aboutToShow, this,
            [this, columns] { m_list->fillColumnMenu(columns); });
    QHeaderView *header = m_table->header();
    header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header, &QWidget::customContextMenuRequested, columns,
            [header, columns](const QPoint &at) { columns->popup(header->mapToGlobal(at)); });
}

void MessageBrowser::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    updateSplit();
}

// The table takes only the rows that it has, up to the user's limit or a third of the page.
void MessageBrowser::updateSplit()
{
    // The splitter's own height is not final while the browser is being resized.
    const int room = height() - m_searchBar->sizeHint().height();
    const int limit = m_tableHeight > 0 ? m_tableHeight
                                        : std::min(room / 3, (room - scaled(150, this)) * 42 / 100);
    if (m_list->awaitsRows() && isVisible())
        return; // The panes would jump twice.
    const int table = m_list->heightWithin(limit, m_tableHeight > 0 ? 1 : 3);
    // The splitter gives the difference to its own height to the viewer, which stretches.
    m_splitter->setSizes({table, room - m_splitter->handleWidth() - table});
}

// A single message is compared with its original, or else with the row below it.
void MessageBrowser::compare()
{
    QList<int> rows;
    for (const QModelIndex &index : m_table->selectionModel()->selectedRows())
        rows += (index.parent().isValid() ? index.parent() : index).row();
    std::ranges::sort(rows);
    if (view() == View::List && !rows.isEmpty() && rows.front() != rows.back()) {
        Q_EMIT comparisonRequested(m_model->channelAt(rows.back()), m_model->idAt(rows.back()),
                                   m_model->channelAt(rows.front()), m_model->idAt(rows.front()));
        return;
    }

    const Message &message = *m_panes->message();
    const int below = rowOf(shownMessage()).row() + 1;
    if (message.originalId && !message.importId)
        Q_EMIT comparisonRequested(m_channelId, *message.originalId, m_channelId, shownMessage());
    else if (below < m_model->rowCount())
        Q_EMIT comparisonRequested(m_model->channelAt(below), m_model->idAt(below), m_channelId,
                                   shownMessage());
    else if (below > 1)
        Q_EMIT comparisonRequested(m_channelId, shownMessage(), m_model->channelAt(below - 2),
                                   m_model->idAt(below - 2));
    else
        Q_EMIT comparisonRequested(m_channelId, shownMessage(), m_channelId, shownMessage());
}

// No event sets a label or an action. They only say that these have to be derived again.
void MessageBrowser::connectState()
{
    connect(m_model, &MessageListModel::loadFailed, this, &MessageBrowser::updateState);
    connect(m_reports, &MessageReports::ended, this, &MessageBrowser::updateState);
    connect(m_status, &SearchStatus::unmatchedChanged, this, &MessageBrowser::showUnmatched);
    connect(m_status, &SearchStatus::gapsFound, this, &MessageBrowser::updateState);
    connect(m_loader, &MessageLoader::loaded, this, [this] {
        updateState();
        Q_EMIT shownChanged();
    });
    // These also come in the middle of a change, when an empty list does not mean "no matches".
    const auto update = [this] { updateActions(); };
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, update);
    connect(m_panes, &MessagePanes::messageChanged, this, update);
    connect(m_filterLine, &FilterLine::searchChanged, this, update);
    connect(m_model, &QAbstractItemModel::modelReset, this, update);
    connect(m_model, &QAbstractItemModel::rowsInserted, this, update);
    connect(m_model, &QAbstractItemModel::rowsRemoved, this, update);
    connect(m_panes, &MessagePanes::statusTextChanged, this, &MessageBrowser::statusTextChanged);
    for (QStackedWidget *stack : {m_body, m_viewer})
        connect(stack, &QStackedWidget::currentChanged, this, &MessageBrowser::statusTextChanged);
    updateActions();
}

// Derives all that the browser says from the view, the filter, the matches and the selection.
void MessageBrowser::updateState()
{
    using Mode = SearchStatus::Mode;
    m_status->setMode(m_reports->isLoading()                   ? Mode::Reporting
                          : m_ranLine.isEmpty() || m_isRefused ? Mode::Silent
                          : view() == View::Fields             ? Mode::GapsOnly
                                                               : Mode::Count);
    const bool isEmpty = view() == View::Errors
        ? m_errorGroups->topLevelItemCount() == 0 && !m_reports->isLoading()
        : m_model->rowCount() == 0 && !m_model->isLoading();
    // A hidden list would pass the focus on to any control of the window.
    if (isEmpty && view() == View::Errors && m_errorGroups->hasFocus())
        m_views->setFocus(Qt::OtherFocusReason);
    // While the list is reloaded, the page stays as it is.
    const bool listsAll = m_ranLine.isEmpty() && view() != View::Errors && m_failedBar->isHidden();
    if (!m_model->isLoading() || !listsAll)
        m_empty->setEmpty(isEmpty && listsAll);
    m_reprocessButton->setVisible(m_empty->isHidden());
    if (isEmpty)
        showEmpty();
    else if (view() == View::Errors)
        m_list->showErrorGroups();
    else
        m_list->showTable();
    updateSplit();
    updateActions();
}

void MessageBrowser::showEmpty()
{
    using Links = ListArea::Links;
    if (m_isRefused) {
        m_list->showNotice(tr("Nothing was searched. Correct the search, or press Esc."),
                           Links::None);
    } else if (view() == View::Errors) {
        m_list->showNotice(tr("None of these messages has an error or an unresolved warning."),
                           Links::None);
    } else if (!m_ranLine.isEmpty()) {
        // The line may hold another filter by now, which has not been run.
        const SearchChips ran(m_ranLine, chips().channel());
        QString text = textForNothingOpen(ran);
        if (text.isEmpty()) {
            text = tr("No messages match.");
            m_removals->showChips(ran);
        }
        m_list->showNotice((QStringList{text} + m_status->gaps()).join(u'\n'),
                           m_hasSeveralChannels ? Links::ClearFilter : Links::WiderSearch);
    } else if (!m_hasSeveralChannels && m_channel.storageMode == StorageMode::Disabled) {
        m_empty->setText(tr("No messages are stored"),
                         tr("Message storage is Disabled for this channel. New messages are "
                            "counted, but not stored."));
    } else {
        m_empty->setText(tr("No messages"),
                         m_hasSeveralChannels
                             ? tr("The messages that channels receive appear here, from Raw "
                                  "to Response.")
                             : tr("The messages that this channel receives appear here, from Raw "
                                  "to Response."));
    }

    if (m_loader->isPendingOrFailed())
        return;
    m_loader->clear(m_ranLine.isEmpty() && view() != View::Errors ? tr("Nothing to show yet.")
                                                                  : tr("No message is selected."));
    if (m_hasSeveralChannels) // The titles would name the connectors of the last match.
        m_panes->setChannel({});
}

void MessageBrowser::updateActions()
{
    const Message *message = view() == View::Fields ? nullptr : m_panes->message();
    m_compare->setEnabled(message != nullptr);
    for (QAction *report : std::as_const(m_reportActions))
        report->setEnabled(message != nullptr);
    m_actions->action(MessageActions::Command::Trace)->setEnabled(message != nullptr);
    const ConnectorMessage *source = message ? findConnector(*message, sourceMetaDataId) : nullptr;
    m_actions->update(source && source->raw ? MessageActions::Message::Shown
                                            : MessageActions::Message::None);
}

JobScope MessageBrowser::jobScope()
{
    JobScope scope;
    if (view() == View::List)
        scope.selected = m_table->selectionByChannel();
    // The first message of a long queue is shown although its row has not been loaded.
    if (view() == View::List && scope.selected.empty() && shownMessage()
        && !rowOf(shownMessage()).isValid())
        scope.selected[m_channelId] = {shownMessage()};
    scope.capturedAt = QDateTime::currentMSecsSinceEpoch();
    if (const MessageSummary *newest = m_model->summary(m_model->index(0, 0)))
        scope.newestListed = newest->receivedDate;
    scope.isSelectionAutomatic = m_pendingSelection.isAutomatic(scope.selected);
    scope.matching = m_queries;
    scope.hasSeveralChannels = m_hasSeveralChannels;
    scope.sameCause = sameCauseQuery();

    // A row of Errors stands for the messages that it counts, which are those of one channel.
    if (const ConnectorSummary *noted = m_model->notedConnector(m_table->currentIndex());
        noted && scope.sameCause && view() == View::List) {
        scope.sameCauseElsewhere = sameFailuresIn(m_searched, m_channel, *noted);
        std::erase_if(scope.sameCauseElsewhere, [this](const MessageQuery &query) {
            return std::ranges::count(m_queries, query.channelId, &MessageQuery::channelId) == 0;
        });
    }

    scope.filter = isMaskOn() ? masked(m_ranLine) : m_ranLine;
    scope.isSearchOutdated = filterText() != m_ranLine;
    scope.found = m_model->rowCount();
    scope.isCounted = !m_model->hasOlder() && !m_model->isLoading()
        && m_model->searchedPercent() == 100;
    addOutcomesTo(scope);
    scope.searchAllChannels = [this](const QString &filter) {
        Q_EMIT widerSearchRequested(filter);
    };

    scope.channel = [&service = m_channelService](const ChannelId &id) {
        return jobChannelOf(service, id);
    };
    return scope;
}

void MessageBrowser::addOutcomesTo(JobScope &scope) const
{
    bool hasOpenFailure = false;
    const auto add = [&](const auto &connectors, MessageOutcome outcome) {
        hasOpenFailure |= outcome == MessageOutcome::Failed;
        scope.mayHaveFailures |= hasOpenFailure || outcome == MessageOutcome::Resolved;
        for (const auto &connector : connectors) {
            scope.mayHaveQueued |= connector.status == MessageStatus::Queued;
            scope.mayHaveFailures |= connector.status == MessageStatus::Error;
            scope.mayHaveWarnings |= !connector.warnings.isEmpty();
        }
    };
    const auto addRow = [&](const QModelIndex &row) {
        if (const MessageSummary *message = m_model->summary(row))
            add(message->searchedPart().connectors, message->outcome());
        else
            scope.mayHaveQueued = scope.mayHaveFailures = scope.mayHaveWarnings = true;
    };

    const QModelIndexList rows = m_table->selectionModel()->selectedRows();
    for (const QModelIndex &row : rows)
        addRow(row.parent().isValid() ? row.parent() : row);
    if (const Message *shown = m_panes->message(); shown && rows.isEmpty())
        add(shown->connectorMessages, shown->outcome());
    scope.isSelectionOnlyWaiting = scope.mayHaveQueued && !hasOpenFailure;
    scope.isSelectionOnlyWarned = scope.mayHaveWarnings && !hasOpenFailure;
    if (!scope.selected.empty() && !scope.isSelectionAutomatic)
        return;

    if (!scope.isCounted) {
        scope.mayHaveQueued = scope.mayHaveFailures = scope.mayHaveWarnings = true;
        return;
    }
    for (int row = 0; row < m_model->rowCount(); ++row)
        addRow(m_model->index(row, 0));
}

void MessageBrowser::connectTable()
{
    connect(m_model, &MessageListModel::pageLoaded, this, &MessageBrowser::rowsArrived);
    connect(m_model, &MessageListModel::loadFailed, this, [this](const QString &message) {
        m_failedBar->showState(MessageBar::Kind::Error, tr("Messages could not be read."), message,
                               {{tr("Try again"), [this] { runFilter(); }}});
        m_empty->setEmpty(false);
    });

    // This is no notice, because the list is out of date for as long as it shows.
    auto *showNew = new LinkButton(tr("1 new message"), m_searchBar);
    showNew->setObjectName(u"showNewMessages"_s);
    showNew->hide();
    m_searchBar->insertAfterLine(showNew);
    connect(showNew, &LinkButton::clicked, this, [this] { m_model->showWaiting(); });
    connect(m_model, &MessageListModel::waitingCountChanged, showNew, [this, showNew] {
        const int count = m_model->waitingCount();
        showNew->setText(count == 1 ? tr("1 new message")
                                    : tr("%1 new messages").arg(grouped(count)));
        showNew->setAccessibleName(showNew->text());
        showNew->setVisible(count > 0);
    });

    connect(m_list, &ListArea::heightChanged, this, &MessageBrowser::updateSplit);
    connect(m_list, &ListArea::clearFilterRequested, this, [this] { m_filterLine->runSearch({}); });
    connect(m_list, &ListArea::widerSearchRequested, this,
            [this] { Q_EMIT widerSearchRequested(m_ranLine); });
    connect(m_model, &QAbstractItemModel::rowsAboutToBeRemoved, this,
            [this](const QModelIndex &parent, int first, int last) {
                const MessageId id = m_loader->wanted();
                const int row = parent.isValid() || !id ? -1 : rowOf(id).row();
                if (view() == View::List && first <= row && row <= last)
                    dropShown();
            });

    // The displayed message may have changed, for example from queued to sent.
    connect(m_model, &QAbstractItemModel::dataChanged, this,
            [this](const QModelIndex &first, const QModelIndex &last) {
                const QModelIndex shown = rowOf(shownMessage());
                const bool isWithin = shown.isValid() && !first.parent().isValid()
                    && first.row() <= shown.row() && shown.row() <= last.row();
                if (isWithin && m_loader->canChange())
                    m_loader->reload();
            });
    connect(m_table, &MessageTableView::currentMessageChanged, this, [this](MessageId id) {
        m_pendingSelection.currentChanged();
        if (view() != View::List)
            return;
        if (m_table->currentChannel() != m_channelId)
            enterChannel(m_table->currentChannel());
        loadMessage(id);
    });

    connect(m_table, &MessageTableView::connectorChosen, this,
            [this](MessageId, MetaDataId connector) { m_panes->setDestination(connector); });
    connect(m_table, &MessageTableView::filterRequested, m_filterLine, &FilterLine::addTerms);
    connect(m_table, &MessageTableView::searchReplaced, this, &MessageBrowser::setFilterText);
    connect(m_panes, &MessagePanes::filterRequested, m_filterLine, &FilterLine::addTerms);
}

void MessageBrowser::loadChannel()
{
    m_channelsWait = false;
    std::vector<ChannelConfig> searched;
    for (const ChannelId &id : m_searchedIds) {
        const Result<ChannelConfig> config = m_channelService.channelConfig(id);
        if (config) {
            searched.push_back(*config);
        } else if (!m_hasSeveralChannels) {
            m_failedBar->showState(MessageBar::Kind::Error, tr("The channel no longer exists."),
                                   config.error().message);
            return;
        }
    }

    m_searched = std::move(searched);
    m_filterLine->setChannel(m_hasSeveralChannels ? combinedChannel(m_searched)
                                                  : m_searched.front());
    m_facets->setChannels(m_searched);
    enterChannel(m_channelId);
    m_channelNames.clear();
    for (const ChannelSnapshot &snapshot : m_channelService.snapshots())
        m_channelNames.insert(snapshot.id, snapshot.name);
    m_panes->setChannelNames(m_channelNames);
    m_model->setChannelNames(m_channelNames);
    if (m_model->setChannels(m_searched)) {
        restoreColumns();
        runFilter();
    }
    m_loader->reload();
}

void MessageBrowser::runFilter()
{
    // The rows of the last search would be taken for those of a refused one.
    const QString line = m_filterLine->enteredSearch();
    const MessageFilter filter = parseMessageFilter(line, chips().channel());
    m_isRefused = !filter.isValid();
    const auto queries = m_isRefused ? Result(std::vector<MessageQuery>()) : queriesOf(line);
    m_queries = queries ? *queries : std::vector<MessageQuery>();
    if (queries)
        m_failedBar->dismiss();
    else
        m_failedBar->showState(MessageBar::Kind::Error, queries.error().message);

    // These describe the previous list. A running or failed job still needs attention.
    if (line != m_ranLine) {
        m_sharingBar->dismiss();
        m_actions->bar()->endResult();
    }

    m_pendingSelection.searchStarted(shownMessage());
    m_loader->clear({}); // A message that is still loading may not match the new filter.
    m_ranLine = line;
    m_status->start(m_queries);
    m_removals->clear();
    m_facets->searchStarted();
    m_people->setQueries(m_queries);
    m_table->selectionModel()->clearCurrentIndex(); // So that the same row can be selected again.
    m_model->setSearchedDestinations(searchedDestinations());
    listMatches();
    // The name of a connector depends on the channel, which only a query has.
    const MessageQuery &searched = m_queries.empty() ? filter.conditions : m_queries.front();
    // A column such as MRN does not replace the patient's name.
    m_fieldColumns->setAutomatic(automaticFields(m_searched, {}, searched),
                                 searchedPatients(searched));
    if (view() != View::List)
        showView();
    updateState();
    highlightMatches();
    Q_EMIT searchStarted();
}

void MessageBrowser::listMatches()
{
    MessageQuery nothing; // The model of one channel always has a query.
    nothing.channelId = m_channelId;
    nothing.before = 1;
    m_model->setQueries(m_queries.empty() && !m_hasSeveralChannels ? std::vector{nothing}
                                                                   : m_queries);
}

QStringList MessageBrowser::searchedDestinations() const
{
    return searchedDestinationNames(m_searched, m_queries);
}

// Each channel has its own query, with its connectors and data types.
void MessageBrowser::highlightMatches()
{
    const auto query = std::ranges::find(m_queries, m_channelId, &MessageQuery::channelId);
    m_panes->setSearch(query == m_queries.end()
                           ? ContentSearch()
                           : ContentSearch(query->allContents(), query->connectors));

    // Another destination's reply would be taken for that of the one which has the error.
    const ErrorGroup *group = view() == View::Errors ? m_errorGroups->currentGroup() : nullptr;
    if (group && group->metaDataId != sourceMetaDataId)
        m_panes->setSearchedDestinations({group->metaDataId});
    else
        m_panes->setSearchedDestinations(query == m_queries.end() ? std::vector<MetaDataId>()
                                                                  : destinationsToShow(*query));
}

int MessageBrowser::rowsInView() const
{
    constexpr int partlyVisible = 2;
    const int rowHeight = std::max(1, m_table->heightForRows(2) - m_table->heightForRows(1));
    return m_table->viewport()->height() / rowHeight + partlyVisible;
}

void MessageBrowser::refresh()
{
    if (m_refreshPause->isActive() || !isVisible()) {
        m_refreshWaits = true;
        return;
    }
    m_refreshWaits = false;
    m_refreshPause->start();
    m_mayHaveOutdatedRows = true;
    m_model->setRowsInView(rowsInView());
    m_model->refreshChannels(std::exchange(m_changed, {}), m_table->firstVisibleRow(),
                             m_table->lastWantedRow());
}

void MessageBrowser::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    catchUp();
    if (ReprocessForm *form = m_actions->form()) // The channel may have been edited meanwhile.
        form->plan();
    if (m_refreshWaits)
        refresh();
}

void MessageBrowser::jobEnded()
{
    if (m_ranLine.isEmpty()) {
        m_changed = {m_searchedIds.begin(), m_searchedIds.end()};
        refresh();
    } else {
        // A refresh reads only new and visible rows, but a job can change which others match.
        const MessageId current = view() == View::List ? m_table->currentMessage() : 0;
        m_pendingSelection.keep(current, rowOf(current).row());
        listMatches();
        m_facets->noteChange();
        m_people->setQueries(m_queries);
    }
    m_loader->reload();
    if (view() == View::Errors)
        loadReport();
}

// No other message is selected instead, because the user might take it for the same patient's.
void MessageBrowser::dropShown()
{
    m_loader->clear(tr("Message %1 is no longer in the list.").arg(m_loader->wanted()));
    Q_EMIT shownChanged();
}

void MessageBrowser::rowsArrived()
{
    updateState();
    if (view() != View::List)
        return;

    selectPendingRow();

    // After an automatic selection, the form starts with all matches.
    if (!m_model->isLoading() && std::exchange(m_reprocessesMatches, false)
        && m_model->rowCount() > 0)
        m_actions->action(MessageActions::Command::Reprocess)->trigger();
}

void MessageBrowser::selectPendingRow()
{
    const PendingSelection::Step step = m_pendingSelection.takeStep(
        {.rowOf = [this](MessageId id) { return rowOf(id).row(); },
         .rowCount = m_model->rowCount(),
         .isLoading = m_model->isLoading(),
         .hasSeveralChannels = m_hasSeveralChannels,
         .isSlow = m_status->isSlow(),
         .shown = shownMessage()});

    using Action = PendingSelection::Step::Action;
    switch (step.action) {
    case Action::None: break;
    case Action::Reveal: revealRow(m_model->index(step.row, 0)); break;
    case Action::Select: m_table->setCurrentIndex(m_model->index(step.row, 0)); break;
    case Action::SelectAutomatically:
        m_table->setCurrentIndex(m_model->index(step.row, 0));
        m_pendingSelection.setAutomatic(m_table->selectionByChannel());
        break;
    case Action::SelectForNow:
        m_table->setCurrentIndex(m_model->index(step.row, 0));
        m_pendingSelection.awaitNewerMatch();
        break;
    case Action::SearchById:
        if (m_ranLine.isEmpty()) // Keep the user's filter.
            searchById(step.message);
        break;
    case Action::DropShown: dropShown(); break;
    }
}

void MessageBrowser::revealRow(const QModelIndex &row)
{
    m_table->setCurrentIndex(row);
    m_table->scrollTo(row);
}

void MessageBrowser::searchById(MessageId id)
{
    m_filterLine->setSearch(u"id:%1"_s.arg(id));
    runFilter();
}

void MessageBrowser::showMessage(MessageId id)
{
    m_actions->panel()->dismiss();
    setView(View::List);
    if (const QModelIndex row = rowOf(id); row.isValid()) {
        m_pendingSelection.rowChosen();
        revealRow(row);
        return;
    }
    m_pendingSelection.request(id);
    if (!m_model->isLoading())
        searchById(id);
    loadMessage(id);
}

void MessageBrowser::setFilter(const std::vector<MessageStatus> &statuses,
                               std::optional<MetaDataId> connector)
{
    setFilterText(messageFilterLine(statuses, connector, m_channel));
}

void MessageBrowser::setFilterText(const QString &line)
{
    leaveSearch(line);
    setView(View::List);
    m_filterLine->setSearch(line);
    runFilter();
}

void MessageBrowser::reprocessMatches()
{
    runFilter();
    m_table->clearSelection();
    m_reprocessesMatches = true;
}

QString MessageBrowser::filterText() const
{
    return m_filterLine->search();
}

const SearchChips &MessageBrowser::chips() const
{
    return m_filterLine->chips();
}

void MessageBrowser::loadMessage(MessageId id)
{
    m_loader->load(m_channelId, id);
}

MessageId MessageBrowser::shownMessage() const
{
    return m_loader->shown();
}

QString MessageBrowser::statusText() const
{
    return m_panes->isVisibleTo(this) ? m_panes->statusText() : QString();
}

QString MessageBrowser::settingsKey(const char *name) const
{
    return u"messages/%1/%2"_s.arg(m_hasSeveralChannels ? u"all"_s : m_channelId,
                                   QLatin1String(name));
}

void MessageBrowser::restoreLayout()
{
    const QSettings settings;
    m_panes->restoreState(settings.value(settingsKey("panes")).toByteArray());
    m_tableHeight = settings.value(settingsKey("tableHeight")).toInt();
    restoreColumns();
}

void MessageBrowser::restoreColumns()
{
    m_model->setFieldColumns({}); // The next search brings them back.
    m_table->resetColumns();
    m_table->restoreColumns(settingsKey("columns"));
}

void MessageBrowser::saveLayout() const
{
    QSettings settings;
    settings.setValue(settingsKey("panes"), m_panes->saveState());
    settings.setValue(settingsKey("tableHeight"), m_tableHeight);
    m_table->saveColumns(settingsKey("columns"));
}

} // namespace millrace::ui

#include "moc_message_browser.cpp"
