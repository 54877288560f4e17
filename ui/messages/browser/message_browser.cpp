// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/message_browser.h"

#include "engine/authoring/data_types.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/core/message_text.h"
#include "ui/messages/browser/message_actions.h"
#include "ui/messages/browser/message_table_model.h"
#include "ui/messages/browser/message_table_view.h"
#include "ui/messages/browser/status_legend.h"
#include "ui/messages/filter/filter_line.h"
#include "ui/messages/filter/search_bar.h"
#include "ui/messages/viewer/attachments_page.h"
#include "ui/messages/viewer/message_details.h"
#include "ui/messages/viewer/message_panes.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/mask_switch.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/text.h"

#include <QActionGroup>
#include <QApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QItemSelectionModel>
#include <QLabel>
#include <QMenu>
#include <QSettings>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>
#include <QTimer>
#include <QToolButton>

#include <utility>

namespace millrace::ui {

namespace {

constexpr int refreshPauseMillis = 250;
constexpr int slowSearchMillis = 300;

QString idTerm(MessageId id)
{
    return u"id:%1"_s.arg(id);
}

} // namespace

MessageBrowser::MessageBrowser(ChannelService &channelService, DeploymentService &deploymentService,
                               MessageService &messageService, const ChannelId &channel,
                               QWidget *parent)
    : QWidget(parent), m_channelService(channelService), m_messageService(messageService),
      m_channelId(channel), m_searchBar(new SearchBar(channel)), m_filterLine(m_searchBar->line()),
      m_actions(new MessageActions(
          deploymentService, messageService, channel, [this] { return jobScope(); }, this)),
      m_refreshPause(new QTimer(this))
{
    if (const Result<ChannelConfig> config = channelService.channelConfig(channel))
        m_channel = *config;
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_splitter = new QSplitter(Qt::Vertical, this);
    m_panes = new MessagePanes;
    m_panes->setConversions({authoring::serialize, authoring::deserialize, &m_conversions});
    m_panes->setChannelLookup(
        [&channelService](const ChannelId &id) { return channelService.channelConfig(id); });
    m_topBar = new QHBoxLayout;
    m_topBar->addWidget(m_searchBar, 1, Qt::AlignTop);
    m_topBar->addWidget(m_panes->tools(), 0, Qt::AlignTop);
    layout->addLayout(m_topBar);
    layout->addWidget(m_actions->panel());
    layout->addWidget(m_actions->bar());
    m_splitter->addWidget(buildTable());
    m_splitter->addWidget(m_panes);
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setChildrenCollapsible(false);
    layout->addWidget(m_splitter, 1);
    connect(m_splitter, &QSplitter::splitterMoved, this,
            [this](int position) { m_tableHeight = position; });
    addViewCommands();
    connectTable();
    connectSearchBar();
    connectActions();

    m_refreshPause->setSingleShot(true);
    m_refreshPause->setInterval(refreshPauseMillis);
    connect(m_refreshPause, &QTimer::timeout, this, [this] {
        if (m_refreshWaits)
            refresh();
    });
    connect(&m_messageService, &MessageService::messagesChanged, this,
            [this](const QStringList &channels) {
                if (channels.contains(m_channelId))
                    refresh();
            });
    connect(&m_channelService, &ChannelService::channelsChanged, this,
            [this](const std::vector<ChannelSnapshot> &changed) {
                for (const ChannelSnapshot &snapshot : changed) {
                    if (snapshot.id == m_channelId)
                        refresh();
                }
            });
    connect(&m_channelService, &ChannelService::channelListChanged, this,
            &MessageBrowser::loadChannel);
    loadChannel();
    restoreLayout();
    m_panes->clear({});
    runFilter();
}

MessageBrowser::~MessageBrowser()
{
    saveLayout();
}

void MessageBrowser::connectSearchBar()
{
    m_slowSearch = new QTimer(this);
    m_slowSearch->setSingleShot(true);
    m_slowSearch->setInterval(slowSearchMillis);
    connect(m_slowSearch, &QTimer::timeout, this, [this] {
        m_showsProgress = true;
        updateSearchState();
    });
    connect(m_searchBar, &SearchBar::cancelled, this, [this] { m_model->cancel(); });
    connect(m_searchBar, &SearchBar::liveChanged, this, [this](bool isLive) {
        m_model->setLive(isLive ? MessageTableModel::Live::On : MessageTableModel::Live::Off);
    });
    connect(m_filterLine, &FilterLine::run, this, &MessageBrowser::runFilter);
    m_filterLine->setColumnValues([this](const QString &column) {
        return isMaskOn() ? QStringList() : m_model->valuesOf(column);
    });
    auto *focusFilter = new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_L), this);
    focusFilter->setContext(Qt::WidgetWithChildrenShortcut);
    connect(focusFilter, &QShortcut::activated, this, [this] {
        m_filterLine->setFocus(Qt::ShortcutFocusReason);
        m_filterLine->selectAll();
    });
    auto *reload = new QShortcut(QKeySequence(Qt::Key_F5), this);
    reload->setContext(Qt::WidgetWithChildrenShortcut);
    connect(reload, &QShortcut::activated, this, &MessageBrowser::runFilter);
}

void MessageBrowser::connectActions()
{
    using Command = MessageActions::Command;
    m_compare = createCommand("messages.compare", tr("Compare…"), u"difference"_s,
                              Qt::CTRL | Qt::SHIFT | Qt::Key_D,
                              tr("Compare two messages stage by stage"), this);
    connect(m_compare, &QAction::triggered, this, &MessageBrowser::compare);
    addAction(m_compare);
    m_table->setActions(QList{m_compare} + m_actions->actions());
    auto *more = new QToolButton;
    more->setObjectName(u"moreActions"_s);
    more->setIcon(icon(u"more"_s));
    more->setToolTip(tr("More message actions"));
    more->setAccessibleName(more->toolTip());
    more->setPopupMode(QToolButton::InstantPopup);
    more->setFocusPolicy(Qt::TabFocus);
    auto *menu = new QMenu(more);
    menu->addAction(m_compare);
    for (const Command command : {Command::Resend, Command::Preview, Command::SaveAsTest,
                                  Command::Trace, Command::Export, Command::Import})
        menu->addAction(m_actions->action(command));
    menu->addSeparator();
    menu->addAction(m_actions->action(Command::Delete));
    more->setMenu(menu);
    QToolButton *reprocess = createIconButton(m_actions->action(Command::Reprocess));
    reprocess->setObjectName(u"reprocess"_s);
    reprocess->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_panes->tools()->addTool(reprocess);
    m_panes->tools()->addTool(more);

    connect(m_actions, &MessageActions::resendRequested, this, [this] {
        const ConnectorMessage *source = m_panes->message()
            ? findConnector(*m_panes->message(), sourceMetaDataId)
            : nullptr;
        if (!source || !source->raw)
            return;
        ValueMap sourceMap = source->sourceMap;
        sourceMap.remove(MapKey::destinationSet); // The new message chooses its own destinations.
        Q_EMIT resendRequested(m_channelId, source->raw->data, sourceMap, m_shown);
    });
    const auto openScript = [this](MetaDataId connector, const SourceLocation &location) {
        Q_EMIT scriptRequested(m_channelId, connector, location);
    };
    connect(m_panes, &MessagePanes::scriptRequested, this,
            [this](MetaDataId connector, const SourceLocation &location) {
                Q_EMIT scriptRequested(m_panes->channel().id, connector, location);
            });
    connect(m_table, &MessageTableView::ruleRequested, this, openScript);
    connect(m_actions, &MessageActions::messageCreated, this, [this](MessageId id) {
        m_toFollow = id;
        rowsArrived(); // Its row may be there already.
    });
    connect(m_panes, &MessagePanes::maskBuilt, m_model, [this] {
        m_model->setPatientMask(m_panes->message()->messageId, *m_panes->patientMask());
    });
    hideWhileMasked(m_filterLine, [this] {
        const MessageFilter filter = m_filterLine->filter();
        return !filter.isValid() || !filter.conditions.contents.empty()
            || !filter.conditions.columns.empty();
    });
    const auto maskTexts = [this] {
        m_model->setTexts(isMaskOn() ? MessageTableModel::Texts::Masked
                                     : MessageTableModel::Texts::Shown);
    };
    maskTexts();
    onMaskChanged(this, [this, maskTexts] {
        maskTexts();
        updateEmptyState();
        if (isMaskOn())
            m_actions->panel()->dismiss(); // It quotes the filter.
    });
    connect(m_panes, &MessagePanes::storageRequested, this,
            [this] { Q_EMIT storageRequested(m_panes->channel().id); });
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
                m_filterLine->setText(terms);
                runFilter();
            });
    connect(m_actions, &MessageActions::done, this, [this] {
        refresh();
        loadAgain();
    });
    connect(m_actions->panel(), &JobPanel::dismissed, m_table,
            [this] { m_table->setFocus(Qt::OtherFocusReason); });
    const auto update = [this] { updateActions(); };
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, update);
    connect(m_model, &MessageTableModel::pageLoaded, this, update);
    connect(m_panes, &MessagePanes::messageChanged, this, update);
    connect(m_model, &QAbstractItemModel::modelReset, this, update);
    updateActions();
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
            if (losesFocus && hidden == m_panes)
                m_table->setFocus();
            else if (losesFocus)
                m_panes->focusPane(m_panes->activePane());
        });
        return action;
    };
    m_panes->tools()->addTool(createIconButton(
        add(createCommand("messages.maximizeViewer", tr("Maximize viewer"), u"maximize"_s,
                          Qt::Key_F7, tr("Give the table's room to the message"), this),
            m_splitter->widget(0))));
    add(createCommand("messages.maximizeTable", tr("Maximize table"), {}, Qt::SHIFT | Qt::Key_F7,
                      tr("Give the message's room to the table"), this),
        m_panes);

    QMenu *columns = m_panes->tools()->viewMenu()->addMenu(tr("Table columns"));
    columns->setObjectName(u"columnMenu"_s);
    connect(columns, &QMenu::aboutToShow, this, [this, columns] { fillColumnMenu(columns); });
    QHeaderView *header = m_table->header();
    header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header, &QWidget::customContextMenuRequested, columns,
            [header, columns](const QPoint &at) { columns->popup(header->mapToGlobal(at)); });
}

void MessageBrowser::fillColumnMenu(QMenu *menu)
{
    menu->clear();
    m_table->addColumnActions(menu);
    QAction *legend = menu->addAction(tr("Legend"), m_legend, &QWidget::setVisible);
    legend->setCheckable(true);
    legend->setChecked(!m_legend->isHidden());
}

void MessageBrowser::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    // In a narrow window, the tools move below the filter.
    const bool fits = width() >= m_panes->tools()->sizeHint().width() + scaled(400, this);
    m_topBar->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_topBar->setStretch(0, fits ? 1 : 0);
    updateSplit();
}

// Unless the user decides, the table gets whole rows: half of what the smallest panes leave.
void MessageBrowser::updateSplit()
{
    const int rowHeight = m_table->heightForRows(0);
    const int rows = std::max(3, (m_splitter->height() - scaled(150, this)) / 2 / rowHeight - 1);
    const int table = m_tableHeight > 0 ? m_tableHeight : m_table->heightForRows(rows);
    m_splitter->setSizes({table, m_splitter->height() - m_splitter->handleWidth() - table});
}

// A single message is compared with its original, or else with the row below it.
void MessageBrowser::compare()
{
    const std::vector<MessageId> selected = m_table->selectedMessages();
    if (selected.size() > 1) {
        Q_EMIT comparisonRequested(selected.front(), selected.back());
        return;
    }
    const Message &message = *m_panes->message();
    const int below = m_model->indexOf(m_shown).row() + 1;
    const MessageId neighbor = below < m_model->rowCount() ? m_model->idAt(below) : m_shown;
    Q_EMIT comparisonRequested(message.importId ? neighbor : message.originalId.value_or(neighbor),
                               m_shown);
}

void MessageBrowser::updateActions()
{
    m_compare->setEnabled(m_panes->message() != nullptr);
    m_actions->action(MessageActions::Command::Trace)->setEnabled(m_panes->message() != nullptr);
    const ConnectorMessage *source = m_panes->message()
        ? findConnector(*m_panes->message(), sourceMetaDataId)
        : nullptr;
    m_actions->update(source && source->raw ? MessageActions::Message::Shown
                                            : MessageActions::Message::None);
}

JobScope MessageBrowser::jobScope() const
{
    JobScope scope;
    scope.selected = m_table->selectedMessages();
    scope.matching = m_model->query();
    scope.filter = isMaskOn() ? masked(m_ranLine) : m_ranLine;
    scope.found = m_model->rowCount();
    scope.isCounted = !m_model->hasOlder() && !m_model->isLoading()
        && m_model->searchedPercent() == 100;
    for (const ChannelSnapshot &snapshot : m_channelService.snapshots()) {
        if (snapshot.id != m_channelId)
            continue;
        scope.isRunning = snapshot.state == ChannelState::Started
            || snapshot.state == ChannelState::Paused;
        scope.isOutdated = snapshot.isChangedSinceDeployed();
    }
    return scope;
}

QWidget *MessageBrowser::buildTable()
{
    auto *box = new QWidget;
    auto *layout = new QVBoxLayout(box);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_newBar = new MessageBar;
    m_newBar->setDismissable(false);
    m_failedBar = new MessageBar;
    m_model = new MessageTableModel(
        [this](const MessageQuery &query) { return m_messageService.findMessages(query); },
        m_channel.metaDataColumns, this);
    m_table = new MessageTableView;
    m_table->setModel(m_model);
    m_emptyPage = new QWidget;
    m_emptyPage->setBackgroundRole(QPalette::Base);
    m_emptyPage->setAutoFillBackground(true);
    auto *empty = new QVBoxLayout(m_emptyPage);
    empty->setContentsMargins(scaled(16, this), scaled(16, this), scaled(16, this),
                              scaled(16, this));
    m_emptyText = new QLabel;
    m_emptyText->setObjectName(u"emptyText"_s);
    m_emptyText->setWordWrap(true);
    m_emptyText->setTextFormat(Qt::PlainText);
    m_emptyText->setContentsMargins(scaled(4, this), 0, 0, 0); // Aligns with the link.
    m_emptyAction = new LinkButton({});
    m_emptyAction->setObjectName(u"emptyAction"_s);
    empty->addWidget(m_emptyText);
    empty->addWidget(m_emptyAction, 0, Qt::AlignLeft);
    empty->addStretch();
    m_tableStack = new QStackedWidget;
    m_tableStack->addWidget(m_table);
    m_tableStack->addWidget(m_emptyPage);
    m_legend = new StatusLegend;
    layout->addWidget(m_newBar);
    layout->addWidget(m_failedBar);
    layout->addWidget(m_tableStack, 1);
    layout->addWidget(m_legend);
    connect(m_emptyAction, &QAbstractButton::clicked, this, [this] { m_filterLine->clear(); });
    m_legend->hide();
    connect(m_legend, &StatusLegend::hideRequested, m_legend, &QWidget::hide);
    return box;
}

void MessageBrowser::connectTable()
{
    connect(m_model, &MessageTableModel::pageLoaded, this, &MessageBrowser::rowsArrived);
    connect(m_model, &MessageTableModel::loadingChanged, this, &MessageBrowser::updateSearchState);
    connect(m_model, &MessageTableModel::searchProgressed, this,
            &MessageBrowser::updateSearchState);
    connect(m_model, &MessageTableModel::loadFailed, this, [this](const QString &message) {
        m_failedBar->show(MessageBar::Kind::Error, tr("Messages could not be read."), message,
                          {{tr("Try again"), [this] { runFilter(); }}});
        updateEmptyState();
    });
    connect(m_model, &MessageTableModel::waitingCountChanged, this, [this] {
        const int count = m_model->waitingCount();
        if (count == 0)
            m_newBar->dismiss();
        else
            m_newBar->show(MessageBar::Kind::Info,
                           count == 1 ? tr("1 new message")
                                      : tr("%1 new messages").arg(grouped(count)),
                           {}, {{tr("Show"), [this] { m_model->showWaiting(); }}});
    });
    // The displayed message may have changed, for example from queued to sent.
    connect(m_model, &QAbstractItemModel::dataChanged, this,
            [this](const QModelIndex &first, const QModelIndex &last) {
                const QModelIndex shown = m_model->indexOf(m_shown);
                const bool isWithin = shown.isValid() && !first.parent().isValid()
                    && first.row() <= shown.row() && shown.row() <= last.row();
                if (isWithin && !m_shownIsFinal)
                    loadAgain();
            });
    connect(m_table, &MessageTableView::currentMessageChanged, this, [this](MessageId id) {
        m_toFollow = 0;
        loadMessage(id);
    });
    connect(m_table, &MessageTableView::connectorChosen, this,
            [this](MessageId, MetaDataId connector) { m_panes->setDestination(connector); });
    connect(m_table, &MessageTableView::filterRequested, m_filterLine, &FilterLine::addTerms);
    connect(m_panes, &MessagePanes::filterRequested, m_filterLine, &FilterLine::addTerms);
}

void MessageBrowser::loadChannel()
{
    const Result<ChannelConfig> config = m_channelService.channelConfig(m_channelId);
    if (!config) {
        m_failedBar->show(MessageBar::Kind::Error, tr("The channel no longer exists."),
                          config.error().message);
        return;
    }
    m_channel = *config;
    m_filterLine->setChannel(m_channel);
    m_table->setChannel(m_channel);
    m_actions->setChannel(m_channel);
    m_legend->setChannel(m_channel);
    m_panes->setChannel(m_channel);
    QHash<ChannelId, QString> names;
    for (const ChannelSnapshot &snapshot : m_channelService.snapshots())
        names.insert(snapshot.id, snapshot.name);
    m_panes->setChannelNames(names);
    const auto sameName = [](const MetaDataColumn &a, const MetaDataColumn &b) {
        return a.name == b.name;
    };
    const auto &columns = m_model->metaDataColumns();
    if (!std::equal(columns.begin(), columns.end(), m_channel.metaDataColumns.begin(),
                    m_channel.metaDataColumns.end(), sameName)) {
        m_model->setMetaDataColumns(m_channel.metaDataColumns);
        runFilter();
    }
    loadAgain();
}

void MessageBrowser::runFilter()
{
    const MessageFilter filter = m_filterLine->filter();
    if (!filter.isValid())
        return;
    m_failedBar->dismiss();
    m_selectFirst = true;
    m_wanted = 0; // A message that is still loading may not match the new filter.
    m_shownBefore = std::exchange(m_shown, 0);
    m_shownFailed = false;
    m_panes->clear({});
    m_ranLine = m_filterLine->text().trimmed();
    m_table->selectionModel()->clearCurrentIndex(); // So that the same row can be selected again.
    m_model->setQuery(filter.query(m_channelId));
    m_panes->setSearch({filter.conditions.contents, filter.conditions.connectors});
}

void MessageBrowser::refresh()
{
    if (m_refreshPause->isActive() || !isVisible()) {
        m_refreshWaits = true;
        return;
    }
    m_refreshWaits = false;
    m_refreshPause->start();
    m_model->refresh(m_table->firstVisibleRow(), m_table->lastWantedRow());
}

void MessageBrowser::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (m_refreshWaits)
        refresh();
}

void MessageBrowser::rowsArrived()
{
    updateEmptyState();
    if (m_model->indexOf(m_toFollow).isValid())
        m_toSelect = std::exchange(m_toFollow, 0);
    if (m_toSelect) {
        const QModelIndex row = m_model->indexOf(m_toSelect);
        if (row.isValid()) {
            m_toSelect = 0;
            m_selectFirst = false;
            m_table->setCurrentIndex(row);
            m_table->scrollTo(row);
        } else if (!m_model->isLoading()) {
            // The message is shown even without a row, so the next refresh must not select another.
            m_selectFirst = false;
            const MessageId id = std::exchange(m_toSelect, 0);
            if (m_ranLine.isEmpty()) { // Keep the user's filter.
                m_filterLine->setText(idTerm(id));
                runFilter();
            }
        }
    } else if (m_selectFirst && m_model->rowCount() > 0) {
        m_selectFirst = false;
        const QModelIndex shown = m_model->indexOf(m_shown ? m_shown : m_shownBefore);
        m_table->setCurrentIndex(shown.isValid() ? shown : m_model->index(0, 0));
    }
}

void MessageBrowser::updateSearchState()
{
    const QString found = grouped(m_model->rowCount());
    if (m_model->isLoading()) {
        if (!m_showsProgress) {
            if (!m_slowSearch->isActive())
                m_slowSearch->start();
            return;
        }
        const bool isSearch = m_model->query().isSearch();
        const int percent = m_model->searchedPercent();
        m_searchBar->showProgress(isSearch ? tr("%1 found, %2 % read").arg(found).arg(percent)
                                           : tr("Reading…"),
                                  isSearch ? percent : -1);
        return;
    }
    m_slowSearch->stop();
    m_showsProgress = false;
    if (m_filterLine->text().trimmed().isEmpty())
        m_searchBar->showResult({});
    else if (m_model->searchedPercent() < 100 && !m_model->hasOlder())
        m_searchBar->showResult(
            tr("%1 found, stopped at %2 %").arg(found).arg(m_model->searchedPercent()));
    else
        m_searchBar->showResult(m_model->hasOlder() ? tr("More than %1 found").arg(found)
                                                    : tr("%1 found").arg(found));
}

void MessageBrowser::updateEmptyState()
{
    const bool isEmpty = m_model->rowCount() == 0 && !m_model->isLoading();
    m_tableStack->setCurrentWidget(isEmpty ? m_emptyPage : static_cast<QWidget *>(m_table));
    if (!isEmpty)
        return;
    const bool isFiltered = !m_filterLine->text().trimmed().isEmpty();
    const bool keepsNothing = m_channel.storageMode == StorageMode::Disabled;
    if (isFiltered)
        m_emptyText->setText(tr("No messages match: all are hidden by %1.")
                                 .arg(m_filterLine->displayText().trimmed()));
    else if (keepsNothing)
        m_emptyText->setText(tr("No messages: message storage is DISABLED for this channel. New "
                                "messages are counted, but not stored."));
    else
        m_emptyText->setText(
            tr("No messages yet. They appear here as soon as the channel receives one."));
    m_emptyAction->setText(tr("Clear the filter"));
    m_emptyAction->setVisible(isFiltered);
    if (!m_shownFailed) {
        m_shown = 0;
        m_panes->clear(isFiltered ? tr("No message is selected.") : tr("Nothing to show yet."));
        updateActions();
    }
}

void MessageBrowser::showMessage(MessageId id)
{
    const QModelIndex row = m_model->indexOf(id);
    if (row.isValid()) {
        m_table->setCurrentIndex(row);
        m_table->scrollTo(row);
        return;
    }
    m_toSelect = id;
    if (!m_model->isLoading()) {
        m_filterLine->setText(idTerm(id));
        runFilter();
    }
    loadMessage(id);
}

void MessageBrowser::setFilter(const std::vector<MessageStatus> &statuses,
                               std::optional<MetaDataId> connector)
{
    setFilterText(messageFilterLine(statuses, connector, m_channel));
}

void MessageBrowser::setFilterText(const QString &line)
{
    m_filterLine->setText(line);
    if (!m_filterLine->text().isEmpty()) // Clearing the text has already run the filter.
        runFilter();
    if (const std::vector<MetaDataId> connectors = m_filterLine->filter().conditions.connectors;
        connectors.size() == 1)
        m_panes->setDestination(connectors.front());
}

QString MessageBrowser::filterText() const
{
    return m_filterLine->text();
}

void MessageBrowser::loadMessage(MessageId id)
{
    // Load one message at a time, so that moving quickly through the rows skips those in between.
    m_wanted = id;
    if (id != m_shown)
        m_panes->expectMessage();
    if (m_isLoadingMessage)
        return;
    m_isLoadingMessage = true;
    whenReady(
        this, m_messageService.loadMessage(m_channelId, id),
        [this, id](const Result<Message> &message) {
            m_isLoadingMessage = false;
            if (m_wanted != id) {
                if (m_wanted)
                    loadMessage(m_wanted);
            } else if (message) {
                messageArrived(id, *message);
            } else {
                messageFailed(id, message.error());
            }
        },
        [this] { m_isLoadingMessage = false; });
}

// Reloads the displayed message without superseding a pending load.
void MessageBrowser::loadAgain()
{
    if (m_shown && !m_isLoadingMessage)
        loadMessage(m_shown);
}

void MessageBrowser::messageArrived(MessageId id, const Message &message)
{
    const bool isAnother = std::exchange(m_shown, id) != id;
    m_shownFailed = false;
    m_shownIsFinal = message.processed;
    for (const ConnectorMessage &connector : message.connectorMessages)
        m_shownIsFinal = m_shownIsFinal
            && (isCompleted(connector.status) || connector.status == MessageStatus::Error);
    m_panes->setMessage(message);
    if (isAnother)
        m_panes->revealErrors();
    updateActions();
    Q_EMIT shownChanged();
}

void MessageBrowser::messageFailed(MessageId id, const Error &error)
{
    m_shown = id;
    m_shownFailed = true;
    m_shownIsFinal = true;
    m_panes->clear(tr("Message %1 could not be read: %2").arg(grouped(id), error.message));
    updateActions();
}

QString MessageBrowser::settingsKey(const char *name) const
{
    return u"messages/%1/%2"_s.arg(m_channelId, QLatin1String(name));
}

void MessageBrowser::restoreLayout()
{
    const QSettings settings;
    m_panes->restoreState(settings.value(settingsKey("panes")).toByteArray());
    m_tableHeight = settings.value(settingsKey("tableHeight")).toInt();
    m_table->restoreColumns(settingsKey("header"));
}

void MessageBrowser::saveLayout() const
{
    QSettings settings;
    settings.setValue(settingsKey("panes"), m_panes->saveState());
    settings.setValue(settingsKey("tableHeight"), m_tableHeight);
    m_table->saveColumns(settingsKey("header"));
}

} // namespace millrace::ui

#include "moc_message_browser.cpp"
