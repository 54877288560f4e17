// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/queues_panel.h"

#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/messages_page.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QTableView>
#include <QToolButton>

#include <algorithm>

namespace millrace::ui {

namespace {

QString queueKey(const QueueState &queue)
{
    return u"%1/%2"_s.arg(queue.channelId).arg(queue.metaDataId);
}

QString nextAttemptText(const QueueState &queue, const ConnectorSnapshot &connector, Timestamp now)
{
    // The source queue of a paused channel keeps running.
    if (connector.state != ChannelState::Started && connector.state != ChannelState::Paused)
        return channelStateLabel(connector.state);
    const QString time = queue.nextAttempt <= now
        ? QueuesPanel::tr("Now")
        : QueuesPanel::tr("In %1").arg(age(now - 999, queue.nextAttempt)); // Rounds up.
    return queue.isHeld ? QueuesPanel::tr("%1 (held)").arg(time) : time;
}

// Returns nothing for a queue that just retries at its interval.
QString queueOutlook(const QueueState &queue)
{
    QStringList sentences;
    if (queue.isHeld) {
        sentences << QueuesPanel::tr(
            "The receiver may be at fault. The queue keeps retrying, and lets no more messages "
            "fail until one is accepted or you choose Continue.");
    } else if (queue.refusalsLeft > 0 && queue.oldest > 0) {
        const QString message = QString::number(queue.oldest);
        sentences
            << (queue.refusalsLeft == 1
                    ? QueuesPanel::tr(
                          "Message %1 fails at its next refusal, and can then be reprocessed.")
                          .arg(message)
                    : QueuesPanel::tr(
                          "Message %1 fails after %2 more refusals, and can then be reprocessed.")
                          .arg(message, grouped(queue.refusalsLeft)));
        sentences << QueuesPanel::tr("Attempts during an outage do not count.");
    }

    if (queue.longestIntervalMillis > 0) {
        sentences << QueuesPanel::tr("The retry interval doubles, up to %1.")
                         .arg(durationText(queue.longestIntervalMillis));
    }
    return sentences.join(u' ');
}

} // namespace

QueuesPanel::QueuesPanel(const EngineServices &services, const ChannelList &channels,
                         const UndeliveredFeed &undelivered, ChannelCommands &commands,
                         QWidget *parent)
    : StatePanel({u"queues"_s,
                  tr("Queues"),
                  {u"stack"_s, tr("No messages are queued"),
                   tr("Messages that wait for a receiver appear here, with their attempts and the "
                      "last error.")},
                  {tr("Channel"), tr("Connector"), tr("Queued"), tr("Waiting for"),
                   tr("First message"), tr("Attempts"), tr("Next attempt"), tr("Last error")},
                  {240, 130, 64, 64, 64, 64, 96},
                  {2, 3, 4, 5},
                  2},
                 parent),
      m_monitorService(services.monitor), m_deploymentService(services.deployment),
      m_messageService(services.messages), m_channels(channels), m_undelivered(undelivered),
      m_commands(commands), m_bar(new MessageBar(this)), m_outlook(new MessageBar(this)),
      m_continue(
          addCommand(u"queue.continue"_s, tr("Continue"), u"start"_s, &QueuesPanel::continueQueue)),
      m_retry(addCommand(u"queue.retry"_s, tr("Retry now"), u"refresh"_s, &QueuesPanel::retry)),
      m_startOrStop(addCommand(u"queue.startOrStop"_s, tr("Stop destination"), u"stop"_s,
                               &QueuesPanel::startOrStop)),
      m_show(addButton(u"queue.show"_s, tr("Show messages"), u"search"_s)),
      m_takeOut(addCommand(u"queue.takeOut"_s, tr("Take out of queue…"), u"minus"_s,
                           &QueuesPanel::confirmTakeOut)),
      m_remove(addCommand(u"queue.remove"_s, tr("Remove messages…"), u"trash"_s,
                          &QueuesPanel::confirmRemoval))
{
    m_continue->setToolTip(tr("Let refused messages fail again, so that the queue moves on"));
    m_takeOut->setToolTip(tr("Stop retrying the oldest message, so that those behind it are sent"));
    m_outlook->setObjectName(u"queueOutlook"_s);
    m_outlook->setRole(MessageBar::Role::Content);
    m_outlook->setDismissable(false);
    layout()->addWidget(m_outlook);

    m_bar->setObjectName(u"queuesBar"_s);
    view()->setSelectionMode(QAbstractItemView::SingleSelection);
    showActionsInContextMenu(view());
    followMenuClicks(view());
    view()->addActions(actions());
    connect(m_show, &QAction::triggered, this, [this] {
        if (const StateRow *row = current())
            Q_EMIT navigationRequested(row->location);
    });
    connect(&undelivered, &UndeliveredFeed::changed, this, [this] {
        if (isVisible())
            read();
    });
    connect(&channels, &ChannelList::channelsChanged, this, &QueuesPanel::updateActions);
    connect(&channels, &ChannelList::listChanged, this, &QueuesPanel::updateActions);
    connect(view()->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &QueuesPanel::updateActions);
    updateActions();
}

QAction *QueuesPanel::addCommand(const QString &id, const QString &text, const QString &iconName,
                                 void (QueuesPanel::*run)(const QueueState &))
{
    QAction *action = addButton(id, text, iconName);
    connect(action, &QAction::triggered, this, [this, run] {
        if (const QueueState *queue = selected())
            (this->*run)(QueueState(*queue));
    });
    return action;
}

QAction *QueuesPanel::addButton(const QString &id, const QString &text, const QString &iconName)
{
    auto *action = new QAction(icon(iconName), text, this);
    action->setObjectName(id);
    addAction(action);
    auto *button = new QToolButton(this);
    button->setObjectName(u"tool."_s + id);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    head()->addWidget(button);
    connect(action, &QAction::visibleChanged, button,
            [=] { button->setVisible(action->isVisible()); });
    return action;
}

void QueuesPanel::setMasked(bool isMasked)
{
    if (std::exchange(m_isMasked, isMasked) == isMasked)
        return;
    showQueues();
    if (isVisible())
        read();
}

void QueuesPanel::read()
{
    // The event log records the reading of an error as a view of its message.
    readOnce(
        [this] {
            return m_isMasked ? m_monitorService.queuesWithoutErrors() : m_monitorService.queues();
        },
        [this](const std::vector<QueueState> &queues) {
            m_queues = queues;
            showQueues();
        });
}

void QueuesPanel::hideEvent(QHideEvent *event)
{
    StatePanel::hideEvent(event);
    updateActions();
}

const ConnectorSnapshot *QueuesPanel::connectorOf(const QueueState &queue) const
{
    const ChannelSnapshot *channel = m_channels.find(queue.channelId);
    if (!channel)
        return nullptr;
    const auto found = std::ranges::find(channel->connectors, queue.metaDataId,
                                         &ConnectorSnapshot::metaDataId);
    return found == channel->connectors.end() ? nullptr : &*found;
}

// Commands must not act on a queue that the user cannot see.
const QueueState *QueuesPanel::selected() const
{
    const StateRow *row = isVisible() ? current() : nullptr;
    const auto found = row ? std::ranges::find(m_queues, row->key, queueKey) : m_queues.end();
    return found != m_queues.end() && connectorOf(*found) ? &*found : nullptr;
}

// `item` has either waiting or failed messages.
StateRow QueuesPanel::storeRow(const UndeliveredItem &item) const
{
    const bool hasFailed = item.failed > 0;
    QString error;
    for (const AttentionItem &each : m_undelivered.attention().items) {
        const bool isAboutItem = each.store == item.store && each.name == item.name
            && (each.failed > 0) == hasFailed;
        if (isAboutItem && !each.reason.isEmpty())
            error = m_isMasked ? tr("Hidden by Mask") : errorReason(each.reason);
    }

    return {u"%1/%2/%3"_s.arg(undeliveredStoreName(item.store),
                              hasFailed ? u"failed"_s : u"waiting"_s, item.name),
            {UndeliveredFeed::label(item.store),
             item.name,
             hasFailed ? QString() : grouped(item.waiting),
             item.oldest > 0 ? age(item.oldest, QDateTime::currentMSecsSinceEpoch()) : QString(),
             {},
             {},
             hasFailed ? tr("%1 failed").arg(grouped(item.failed)) : tr("Waiting"),
             error},
            UndeliveredFeed::target(item)};
}

void QueuesPanel::addStoreRows(UndeliveredItem item, std::vector<StateRow> &rows) const
{
    if (!m_isMasked) { // A client can name a queue after a patient.
        for (const auto &[name, waiting] : item.parts) {
            rows.push_back(storeRow({item.store, name, waiting}));
            item.waiting -= waiting;
        }
    }

    const qint64 failed = std::exchange(item.failed, 0);
    if (item.waiting > 0)
        rows.push_back(storeRow(item));
    if (failed > 0)
        rows.push_back(storeRow({item.store, item.name, 0, failed, item.channelId}));
}

void QueuesPanel::showQueues()
{
    const Timestamp now = QDateTime::currentMSecsSinceEpoch();
    std::vector<StateRow> rows;
    for (const QueueState &queue : m_queues) {
        const ConnectorSnapshot *connector = connectorOf(queue);
        if (!connector)
            continue;
        const bool isSource = queue.metaDataId == sourceMetaDataId;
        NavigationTarget messages = targetForMessages(
            queue.channelId, isSource ? MessageStatus::Received : MessageStatus::Queued,
            queue.metaDataId, connector->name);
        std::get<MessagesPlace>(messages.place).message = queue.oldest;
        rows.push_back(
            {queueKey(queue),
             {m_channels.name(queue.channelId), connectorLabel(queue.metaDataId, connector->name),
              grouped(queue.count), age(queue.received, now),
              queue.oldest > 0 ? QString::number(queue.oldest) : QString(),
              isSource ? QString() : grouped(queue.attempts),
              nextAttemptText(queue, *connector, now),
              m_isMasked && !isSource ? tr("Hidden by Mask") : errorReason(queue.lastError)},
             messages});
    }

    for (const UndeliveredItem &item : m_undelivered.work().items) {
        if (!item.isConnectorQueue() || !connectorOf({item.channelId, item.metaDataId}))
            addStoreRows(item, rows);
    }

    const bool wasEmpty = view()->model()->rowCount() == 0;
    const QString before = current() ? current()->key : QString();
    setRows(std::move(rows));
    if (wasEmpty)
        view()->setCurrentIndex(view()->model()->index(0, 0));
    else if (current() && current()->key != before) // A click was meant for the queue that is gone.
        view()->selectionModel()->clear();
    updateActions();
}

void QueuesPanel::updateActions()
{
    const QueueState *queue = selected();
    const bool isDestination = queue && queue->metaDataId != sourceMetaDataId;
    const ChannelState channelState = queue ? m_channels.find(queue->channelId)->state
                                            : ChannelState::Undeployed;
    const bool canSwitch = isDestination
        && (channelState == ChannelState::Started || channelState == ChannelState::Paused);
    const bool isStopped = isDestination && connectorOf(*queue)->state != ChannelState::Started;
    m_retry->setEnabled(canSwitch && !isStopped);
    m_continue->setVisible(m_retry->isEnabled() && queue->isHeld);
    showOutlook(m_retry->isEnabled() ? queue : nullptr);
    m_startOrStop->setEnabled(canSwitch);
    const QString switchText = isStopped ? tr("Start destination") : tr("Stop destination");
    if (m_startOrStop->text() != switchText) {
        m_startOrStop->setText(switchText);
        m_startOrStop->setToolTip(switchText);
        m_startOrStop->setIcon(icon(isStopped ? u"start"_s : u"stop"_s));
    }
    m_show->setEnabled(isVisible() && current());
    m_takeOut->setEnabled(isDestination && queue->oldest > 0);
    m_remove->setEnabled(isDestination);
}

void QueuesPanel::showOutlook(const QueueState *queue)
{
    const QString text = queue ? queueOutlook(*queue) : QString();
    if (text.isEmpty())
        return m_outlook->dismiss();

    const QString lead = queue->isHeld
        ? tr("Held: three messages in a row failed because the receiver kept refusing them.")
        : tr("Next:");
    // A screen reader would repeat the text at each refresh.
    if (!m_outlook->hasMessage() || m_outlook->text() != lead + u' ' + text)
        m_outlook->show(queue->isHeld ? MessageBar::Kind::Warning : MessageBar::Kind::Info, lead,
                        text);
}

void QueuesPanel::retry(const QueueState &queue)
{
    awaitRetry(m_deploymentService.retryQueue(queue.channelId, queue.metaDataId));
}

void QueuesPanel::continueQueue(const QueueState &queue)
{
    awaitRetry(m_deploymentService.continueQueue(queue.channelId, queue.metaDataId));
}

void QueuesPanel::awaitRetry(const QFuture<Result<void>> &retry)
{
    whenReady(this, retry, [this](const Result<void> &retried) {
        if (retried)
            read();
        else
            m_bar->show(MessageBar::Kind::Error, tr("The queue was not retried."),
                        retried.error().message);
    });
}

void QueuesPanel::startOrStop(const QueueState &queue)
{
    using enum ChannelCommands::ConnectorCommand;
    m_commands.run(connectorOf(queue)->state == ChannelState::Started ? Stop : Start,
                   queue.channelId, queue.metaDataId);
}

void QueuesPanel::confirmTakeOut(const QueueState &queue)
{
    TakeOutRequest request{{{}, std::vector{queue.oldest}}, std::vector{queue.metaDataId}};
    request.messages.query.channelId = queue.channelId;
    m_bar->ask(tr("Take message %1 out of the queue of %2 in %3?")
                   .arg(QString::number(queue.oldest),
                        connectorLabel(queue.metaDataId, connectorOf(queue)->name),
                        m_channels.name(queue.channelId)),
               tr("It becomes a failure, which you can reprocess or resolve later. The messages "
                  "behind it will be sent before it."),
               {{tr("Take out"), [this, request] { takeOut(request); }}});
    m_bar->focusCloseButton();
}

void QueuesPanel::takeOut(const TakeOutRequest &request)
{
    m_bar->announce(MessageBar::Kind::Info, tr("Taking out of the queue…"));
    whenReady(this, m_messageService.takeOutOfQueue(request),
              [this, id = QString::number(request.messages.ids->front())](
                  const Result<std::vector<TakenOut>> &queues) {
                  if (!queues) {
                      m_bar->show(MessageBar::Kind::Error, tr("The message was not taken out."),
                                  queues.error().message);
                  } else if (queues->empty()) {
                      m_bar->show(MessageBar::Kind::Warning,
                                  tr("Message %1 is not queued anymore.").arg(id));
                  } else {
                      m_bar->show(MessageBar::Kind::Good,
                                  tr("Message %1 was taken out of the queue.").arg(id));
                  }
                  read();
              });
}

void QueuesPanel::confirmRemoval(const QueueState &queue)
{
    // Messages that arrive while the question is open are kept.
    const Timestamp asked = QDateTime::currentMSecsSinceEpoch();
    m_bar->ask(tr("Remove the queued messages (%1) of %2 in %3?")
                   .arg(grouped(queue.count),
                        connectorLabel(queue.metaDataId, connectorOf(queue)->name),
                        m_channels.name(queue.channelId)),
               tr("This destination will never send them. Other connectors keep their copies."),
               {{tr("Remove"), [this, queue, asked] { remove(queue, asked); }}});
    m_bar->focusCloseButton();
}

void QueuesPanel::remove(const QueueState &queue, Timestamp receivedBefore)
{
    DeleteRequest request;
    request.messages.query.channelId = queue.channelId;
    request.messages.query.statuses = {MessageStatus::Queued};
    request.messages.query.connectors = {queue.metaDataId};
    request.messages.query.receivedBefore = receivedBefore;
    request.connectors = request.messages.query.connectors;
    m_bar->announce(MessageBar::Kind::Info, tr("Removing…"));
    whenReady(
        this, m_messageService.deleteMessages(request), [this, queue](const Result<qint64> &count) {
            if (!count)
                return m_bar->show(MessageBar::Kind::Error, tr("The messages were not removed."),
                                   count.error().message);
            m_bar->show(MessageBar::Kind::Good,
                        tr("Queued messages removed: %1").arg(grouped(*count)));
            // The queue would otherwise wait out the interval of a removed message.
            if (const ConnectorSnapshot *connector = connectorOf(queue);
                connector && connector->isRetrying)
                retry(queue);
            read();
        });
}

} // namespace millrace::ui

#include "moc_queues_panel.cpp"
