// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/dashboard/attention_list.h"
#include "ui/common/channel_commands/waiting_notice.h"

#include "engine/base/literals.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/settings/broker_settings.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/text.h"

#include <QHeaderView>
#include <QLabel>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QShortcut>
#include <QTimer>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

using ItemKind = AttentionItem::Kind;

// The time of day alone is unambiguous for the last 24 hours.
QString incidentTime(Timestamp time)
{
    const qint64 age = QDateTime::currentMSecsSinceEpoch() - time;
    return QLocale().toString(QDateTime::fromMSecsSinceEpoch(time),
                              age < 24 * 3'600'000 ? u"HH:mm"_s : u"d MMM HH:mm"_s);
}

QString whatText(const AttentionItem &item)
{
    if (item.kind == ItemKind::Storage)
        return AttentionList::tr("Storage");
    if (item.kind == ItemKind::Broker)
        return UndeliveredFeed::label(UndeliveredStore::Broker);
    if (item.kind == ItemKind::Damaged)
        return AttentionList::tr("Damaged and not used");
    if (item.kind == ItemKind::Certificate)
        return AttentionList::tr("Certificate") + u" › "_s + item.name;
    if (item.kind == ItemKind::Discarded)
        return AttentionList::tr("Documents") + u" › "_s + item.name;
    if (item.channelId.isEmpty())
        return UndeliveredFeed::label(*item.store) + u" › "_s + item.name;
    if (item.kind == ItemKind::Postprocessor)
        return item.name + u" › "_s + AttentionList::tr("Postprocessor");
    if (item.kind == ItemKind::PausedJob)
        return item.name + u" › "_s + AttentionList::tr("Job %1").arg(item.jobId);
    if (!item.metaDataId)
        return item.name;
    return item.name + u" › "_s
        + (item.metaDataId == sourceMetaDataId ? AttentionList::tr("Source") : item.connectorName);
}

// The share comes first, because a long reason is cut off.
QString withShareOfCause(const QString &reason, const AttentionItem &item)
{
    if (item.examined == 0)
        return reason;

    const bool areAllExamined = item.examined >= item.failed + item.affected;
    QString text = (areAllExamined ? AttentionList::tr("%1 of %2: %3")
                                   : AttentionList::tr("%1 of the newest %2: %3"))
                       .arg(grouped(item.withReason), grouped(item.examined), reason);
    if (item.otherCauses == 0)
        return text;
    if (text.endsWith(u'.'))
        text.chop(1);
    if (item.otherCauses == 1)
        return AttentionList::tr("%1, and 1 other cause").arg(text);
    return AttentionList::tr("%1, and %2 other causes").arg(text, grouped(item.otherCauses));
}

QString whenText(const AttentionItem &item)
{
    if (item.recovered > 0 && item.otherCauses == 0) // Otherwise, the outage may have begun later.
        return AttentionList::tr("%1 to %2")
            .arg(incidentTime(item.since), incidentTime(item.recovered));
    if ((item.kind == ItemKind::Failures || item.kind == ItemKind::Discarded) && item.until > 0)
        return AttentionList::tr("last at %1").arg(incidentTime(item.until));
    return AttentionList::tr("since %1").arg(incidentTime(item.since));
}

QString howManyText(const AttentionItem &item)
{
    if (item.kind == ItemKind::PausedJob)
        return AttentionList::tr("%1 to go").arg(grouped(item.remaining));
    if (item.waiting > 0)
        return AttentionList::tr("%1 waiting").arg(grouped(item.waiting));
    if (item.failed > 0)
        return AttentionList::tr("%1 failed").arg(grouped(item.failed));
    return item.affected > 0 ? AttentionList::tr("%1 affected").arg(grouped(item.affected))
                             : QString();
}

// Unlike durationText(), this never rounds.
QString limitText(int minutes)
{
    return minutes % 60 == 0 ? AttentionList::tr("%1 h").arg(minutes / 60)
                             : AttentionList::tr("%1 min").arg(minutes);
}

// Returns the page that lists the messages which `item` counts.
NavigationTarget messagesOf(const AttentionItem &item)
{
    if (item.kind == ItemKind::Discarded)
        return {PageId::Broker, {}, TabPlace{AdminTabId::AuditLog}};
    if (item.channelId.isEmpty())
        return UndeliveredFeed::target({*item.store, item.name, item.waiting, item.failed});
    QString filter = item.affected > 0 ? u"has:error "_s + timeTerm(u"after"_s, item.since)
        : item.failed > 0              ? failedTerm
        : item.metaDataId              ? waitingTerm
                                       : QString();
    if (item.metaDataId) { // The name of a deleted destination is not known to the search.
        filter += u' '
            + connectorTerm(*item.metaDataId,
                            item.connectorName.startsWith(u'#') ? QString() : item.connectorName);
    }
    return {PageId::Messages, item.channelId,
            MessagesPlace{.filter = filter, .message = item.firstWaiting}};
}

bool isConnectorStopped(const ChannelSnapshot &channel, std::optional<MetaDataId> id)
{
    return id != sourceMetaDataId
        && std::ranges::any_of(channel.connectors, [id](const ConnectorSnapshot &connector) {
               return connector.metaDataId == id && connector.state == ChannelState::Stopped;
           });
}

bool isAtRest(const ChannelSnapshot *channel)
{
    return channel
        && (channel->state == ChannelState::Undeployed || channel->state == ChannelState::Stopped);
}

// Nothing in the channel can end this.
bool needsBroker(const AttentionItem &item)
{
    return item.kind == ItemKind::Failing && !item.channelId.isEmpty() && item.failed == 0
        && item.reason.contains(broker::offlineError);
}

QString foldKey(const AttentionCause &cause)
{
    return cause.item.name.isEmpty() ? cause.item.reason : cause.item.name;
}

QString placeText(const AttentionCause &cause)
{
    if (!cause.isShared)
        return whatText(cause.item);
    return cause.item.name.isEmpty() ? AttentionList::tr("Several channels") : cause.item.name;
}

} // namespace

AttentionList::AttentionList(const ChannelList &channels, ChannelCommands &commands,
                             QWidget *parent)
    : QWidget(parent), m_channels(channels), m_commands(commands), m_table(new QTreeWidget(this))
{
    auto *header = new PaneHeader(tr("Needs attention"), this);
    m_count = header->addText();
    m_table->setObjectName(u"dashboardAttention"_s);
    m_table->setAccessibleName(header->title()->text());
    m_table->setHeaderLabels(
        {tr("Place"), tr("Reason"), tr("Time"), tr("Messages"), tr("First message"), tr("Action")});
    m_table->setHeaderHidden(true);
    m_table->header()->setMinimumSectionSize(0);
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setAllColumnsShowFocus(true);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setItemDelegate(new TextDelegate(m_table));
    m_table->setMouseTracking(true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(header);
    layout->addWidget(m_table);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    hide();

    connect(m_table, &QTreeView::clicked, this,
            [this](const QModelIndex &index) { activate(index.row(), index.column()); });
    connect(m_table, &QTreeWidget::itemSelectionChanged, this, [this] {
        const QModelIndexList rows = m_table->selectionModel()->selectedRows();
        if (!m_isUpdating && !rows.isEmpty())
            Q_EMIT itemSelected(AttentionItem(m_rows[size_t(rows.first().row())].item));
    });
    connect(m_table, &QTreeView::entered, this, [this](const QModelIndex &index) {
        const bool isLink = index.column() >= HowMany && !index.data().toString().isEmpty();
        m_table->viewport()->setCursor(isLink ? Qt::PointingHandCursor : Qt::ArrowCursor);
    });
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter}) {
        new QShortcut(
            key, m_table, this, [this] { activate(m_table->currentIndex().row(), Action); },
            Qt::WidgetShortcut);
    }
    // The texts depend on the time, and the actions on the states of the channels.
    auto *timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, [this] {
        if (isVisible())
            refresh();
    });
    timer->start(std::chrono::seconds(2));
    onMaskChanged(this, [this] { refresh(); });
}

void AttentionList::setItems(const std::vector<AttentionItem> &items)
{
    m_causes = findCauses(items, m_channels.all());
    listCauses();
    setHidden(items.empty());
}

// A long list would push the other causes out of view.
bool AttentionList::isUnfolded(const AttentionCause &cause) const
{
    constexpr size_t maxUnfolded = 3;
    return (cause.heldUp.size() <= maxUnfolded) != m_toggled.contains(foldKey(cause));
}

void AttentionList::listCauses()
{
    std::vector<Row> rows;
    for (const AttentionCause &cause : m_causes) {
        rows.push_back({cause});
        for (size_t at = 0; at < cause.heldUp.size() && isUnfolded(cause); ++at)
            rows.push_back({{cause.heldUp[at]}, true});
    }

    // Enter must not run the action of another row that has moved under the selection.
    const auto identity = [](const Row &row) {
        return std::tuple(row.item.kind, row.item.name, row.item.metaDataId, row.item.store,
                          row.item.jobId, row.isShared);
    };
    const int row = m_table->currentIndex().row();
    const auto current = row < 0 ? rows.end()
                                 : std::ranges::find(rows, identity(m_rows[size_t(row)]), identity);
    const int moved = current == rows.end() ? -1 : int(current - rows.begin());
    const bool wasSelected = m_table->selectionModel()->hasSelection();
    const QScopedValueRollback updating(m_isUpdating, true);
    m_rows = std::move(rows);
    refresh();
    if (moved != m_table->currentIndex().row())
        m_table->setCurrentItem(m_table->topLevelItem(moved));
    if (!wasSelected)
        clearSelection();
}

void AttentionList::clearSelection()
{
    m_table->clearSelection();
}

QString AttentionList::whyText(const AttentionItem &item) const
{
    const ChannelSnapshot *channel = m_channels.find(item.channelId);
    const bool mayQuote = item.kind == ItemKind::Failing || item.kind == ItemKind::Failures
        || item.kind == ItemKind::Postprocessor;
    const QString reason = (mayQuote ? shownReason(item.reason) : item.reason).simplified();
    const auto reasonOr = [&reason](const QString &text) {
        return reason.isEmpty() ? text : reason;
    };
    if (item.waiting > 0 && isAtRest(channel) && item.kind != ItemKind::Stopped
        && item.kind != ItemKind::NotRunning)
        return tr("The channel is not running");
    if (item.waiting > 0 && channel && isConnectorStopped(*channel, item.metaDataId)
        && item.kind != ItemKind::Stopped)
        return tr("The destination is stopped");

    const Timestamp now = QDateTime::currentMSecsSinceEpoch();
    switch (item.kind) {
    case ItemKind::NotRunning:
        return reasonOr(channel && !channel->waitingFor.empty()
                            ? WaitingNotice::workText(*channel, channel->waitingFor.front())
                            : tr("The channel should be running"));
    case ItemKind::Failing: return reasonOr(tr("The last attempt failed"));
    case ItemKind::Backlog: return tr("The oldest message has waited %1").arg(age(item.since, now));
    case ItemKind::Failures:
        if (item.recovered > 0)
            return tr("%1 (working again)").arg(reasonOr(tr("Earlier attempts failed")));
        return reasonOr(tr("Not delivered, and not tried again"));
    case ItemKind::Silence:
        return tr("No message for %1; the limit is %2")
            .arg(age(item.since, now), limitText(item.limitMinutes));
    case ItemKind::Certificate:
        return (item.until < now ? tr("Expired on %1") : tr("Expires on %1"))
            .arg(QDateTime::fromMSecsSinceEpoch(item.until).date().toString(Qt::ISODate));
    case ItemKind::Stopped: return tr("The destination is stopped until you start it");
    case ItemKind::PausedJob: return tr("Reprocessing is paused: %1").arg(reason);
    case ItemKind::Discarded: return tr("Discarded for lack of a subscriber");
    case ItemKind::Storage:
    case ItemKind::Damaged:
    case ItemKind::Broker:
    case ItemKind::Postprocessor:
    case ItemKind::ChannelProblem: break;
    }
    return reason;
}

QString AttentionList::linkText(const Row &row) const
{
    if (row.item.kind == ItemKind::PausedJob)
        return tr("Cancel");
    if (row.heldUp.empty())
        return row.item.firstWaiting > 0 ? tr("Show the first message") : QString();
    QSet<ChannelId> channels;
    for (const AttentionItem &item : row.heldUp)
        channels << item.channelId;
    channels.remove(row.item.channelId);
    if (channels.isEmpty())
        return tr("Blocks its queues");
    return channels.size() == 1 ? tr("Blocks 1 channel")
                                : tr("Blocks %1 channels").arg(grouped(channels.size()));
}

AttentionList::Remedy AttentionList::remedyFor(const Row &row)
{
    if (!row.isShared) {
        AttentionItem own = row.item;
        for (const AttentionItem &item : row.heldUp) {
            own.waiting -= item.waiting;
            own.failed -= item.failed;
        }
        return remedyFor(own);
    }

    const auto waits = [](const AttentionItem &item) {
        return item.kind == ItemKind::Failing && item.firstWaiting > 0;
    };
    if (std::ranges::all_of(row.heldUp, waits)) {
        return {tr("Retry now"), [this, queues = row.heldUp] {
                    for (const AttentionItem &item : queues)
                        m_commands.run(ChannelCommands::ConnectorCommand::Retry, item.channelId,
                                       *item.metaDataId);
                }};
    }
    return {isUnfolded(row) ? tr("Hide them") : tr("Show them"),
            [this, key = foldKey(row)] { toggle(key); }};
}

void AttentionList::toggle(const QString &key)
{
    if (!m_toggled.remove(key))
        m_toggled << key;
    listCauses();
}

AttentionList::Remedy AttentionList::remedyFor(const AttentionItem &item)
{
    using Command = ChannelCommands::Command;
    using ConnectorCommand = ChannelCommands::ConnectorCommand;
    const auto open = [this](const QString &text, const NavigationTarget &target) {
        return Remedy{text, [this, target] { Q_EMIT navigationRequested(target); }};
    };

    const auto onChannel = [&](const QString &text, Command command) {
        return Remedy{text, [this, command, id = item.channelId] { m_commands.run(command, id); }};
    };

    const auto onConnector = [&](const QString &text, ConnectorCommand command) {
        return Remedy{text, [this, command, item] {
                          m_commands.run(command, item.channelId, *item.metaDataId);
                      }};
    };
    if (item.kind == ItemKind::Storage || item.kind == ItemKind::Damaged)
        return open(tr("Show events"), {PageId::Events});
    if (item.kind == ItemKind::Certificate)
        return open(tr("Show certificates"), {PageId::Certificates});
    if (item.kind == ItemKind::Discarded)
        return open(tr("Show the audit log"), messagesOf(item));
    if (item.kind == ItemKind::Broker || needsBroker(item))
        return open(tr("Show the broker"), {PageId::Broker});
    if (item.kind == ItemKind::PausedJob) {
        return open(tr("Resume"),
                    {PageId::Messages, item.channelId, MessagesPlace{.resumedJob = item.jobId}});
    }

    const ChannelSnapshot *channel = m_channels.find(item.channelId);
    if (!channel)
        return open(item.store == UndeliveredStore::As4 ? tr("Show transfers")
                                                        : tr("Show messages"),
                    messagesOf(item));
    if (item.failed > 0 && item.isUnreachable && item.kind == ItemKind::Failures) {
        NavigationTarget target = messagesOf(item);
        std::get<MessagesPlace>(target.place).opensReprocess = true;
        return open(tr("Reprocess…"), target);
    }
    if (item.failed > 0 || item.affected > 0)
        return open(tr("Show messages"), messagesOf(item));
    if (isAtRest(channel) && channel->enabled) {
        return channel->state == ChannelState::Stopped
            ? onChannel(item.kind == ItemKind::Stopped ? tr("Start channel") : tr("Start"),
                        Command::Start)
            : onChannel(tr("Deploy"), Command::Deploy);
    }
    if (isAtRest(channel) || item.kind == ItemKind::ChannelProblem
        || item.kind == ItemKind::NotRunning
        || (item.waiting == 0 && item.metaDataId == sourceMetaDataId))
        return open(tr("Open channel"), {PageId::Channel, item.channelId});
    if (item.waiting == 0 && item.kind != ItemKind::Stopped)
        return open(tr("Show connections"), {PageId::Connections});
    if (isConnectorStopped(*channel, item.metaDataId))
        return onConnector(tr("Start destination"), ConnectorCommand::Start);

    return item.kind == ItemKind::Failing ? onConnector(tr("Retry now"), ConnectorCommand::Retry)
                                          : open(tr("Show queues"), {PageId::Queues});
}

void AttentionList::activate(int row, int column)
{
    if (row < 0)
        return;
    const Row chosen = m_rows[size_t(row)];
    const AttentionItem &item = chosen.item;
    if (column == Action)
        remedyFor(chosen).run();
    else if (item.kind == ItemKind::PausedJob && column == FirstMessage)
        m_commands.cancelJob(item.jobId);
    else if (chosen.isShared || (column >= HowMany && !chosen.heldUp.empty()))
        toggle(foldKey(chosen));
    else if (item.firstWaiting > 0 || (column == HowMany && !howManyText(item).isEmpty()))
        Q_EMIT navigationRequested(messagesOf(item));
}

void AttentionList::refresh()
{
    const int count = int(m_rows.size());
    m_count->setText(grouped(std::ssize(m_causes)));
    while (m_table->topLevelItemCount() > count)
        delete m_table->topLevelItem(m_table->topLevelItemCount() - 1);
    QList<QTreeWidgetItem *> added;
    for (int row = 0; row < count; ++row) {
        QTreeWidgetItem *line = m_table->topLevelItem(row);
        if (!line) {
            line = added.emplace_back(new QTreeWidgetItem);
            line->setData(When, TextColorTokenRole, int(Token::Text2));
            line->setData(FirstMessage, TextColorTokenRole, int(Token::Accent));
            line->setData(Action, TextColorTokenRole, int(Token::Accent));
            for (const int column : {HowMany, FirstMessage})
                line->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
        }
        const Row &shown = m_rows[size_t(row)];
        const AttentionItem &item = shown.item;
        line->setData(What, BoldRole, !shown.isHeldUp);
        line->setText(What, shown.isHeldUp ? u"    "_s + whatText(item) : placeText(shown));
        line->setText(Why, shown.isHeldUp ? QString() : withShareOfCause(whyText(item), item));
        line->setText(When, whenText(item));
        line->setText(HowMany, howManyText(item));
        line->setText(FirstMessage, linkText(shown));
        line->setText(Action, remedyFor(shown).text);
        line->setData(HowMany, TextColorTokenRole,
                      int(item.failed > 0 ? Token::Error : Token::Warning));
        for (const int column : {What, Why}) // As rich text, a long reason is wrapped.
            line->setToolTip(column, line->text(column));
        line->setToolTip(When, dateAndTime(item.since));
    }

    m_table->addTopLevelItems(added);
    m_table->setColumnHidden(FirstMessage, std::ranges::all_of(m_rows, [this](const Row &row) {
                                 return linkText(row).isEmpty();
                             }));
    fit();
}

// The list scrolls rather than take more than two fifths of the page from the table.
void AttentionList::fit()
{
    if (m_rows.empty())
        return;
    const QAbstractItemView *view = m_table;
    const int rowHeight = view->sizeHintForRow(0);
    const int fitting = std::max(2, parentWidget()->height() * 2 / 5 / rowHeight - 1);
    m_table->setFixedHeight(rowHeight * std::min(int(m_rows.size()), fitting) + scaled(2, this));
    m_table->header()->setResizeContentsPrecision(2 * fitting);
    const auto wanted = [this, view](int column) {
        return view->sizeHintForColumn(column) + scaled(12, this);
    };
    const bool scrolls = std::ssize(m_rows) > fitting;
    int room = width() - (scrolls ? m_table->verticalScrollBar()->sizeHint().width() : 0);
    for (const int column : {What, When, HowMany, FirstMessage, Action}) {
        const int columnWidth = std::min(wanted(column), width() / 3);
        m_table->setColumnWidth(column, columnWidth);
        room -= m_table->isColumnHidden(column) ? 0 : columnWidth;
    }

    // The links stay near their reasons. They move in steps, because a reason can contain a time.
    const int step = scaled(80, this);
    m_table->setColumnWidth(Why, std::clamp(room, 0, (wanted(Why) / step + 1) * step));
}

void AttentionList::resizeEvent(QResizeEvent *)
{
    fit();
}

void AttentionList::showEvent(QShowEvent *)
{
    refresh();
}

} // namespace millrace::ui

#include "moc_attention_list.cpp"
