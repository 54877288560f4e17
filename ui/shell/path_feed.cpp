// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/path_feed.h"

#include "engine/api/as4_service.h"
#include "engine/api/monitor_service.h"
#include "engine/api/publisher_service.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/messages_page.h"
#include "ui/messaging/as4/as4_text.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

using authoring::Handover;

struct PathFeedTr
{
    Q_DECLARE_TR_FUNCTIONS(PathFeed)
};

// Returns the status whose chip stands for an outcome. Resolved and Unconfirmed have none.
std::optional<MessageStatus> chipOf(MessageOutcome outcome)
{
    switch (outcome) {
    case MessageOutcome::Filtered: return MessageStatus::Filtered;
    case MessageOutcome::Simulated:
    case MessageOutcome::Delivered: return MessageStatus::Sent;
    case MessageOutcome::Waiting: return MessageStatus::Queued;
    case MessageOutcome::Failed: return MessageStatus::Error;
    case MessageOutcome::Unconfirmed:
    case MessageOutcome::Resolved: break;
    }
    return std::nullopt;
}

// Leaves a failure or a wait in a later channel to the step of that channel.
std::optional<MessageStatus> ownChipOf(const MessageTrace &trace, int index)
{
    const MessageSummary &message = trace.messages[size_t(index)].summary;
    const MessageOutcome outcome = message.outcome();
    const auto explainsOutcome = [&](const TracedMessage &later) {
        return later.sender == index && later.summary.outcome() == outcome;
    };
    if (outcome < MessageOutcome::Waiting || std::ranges::none_of(trace.messages, explainsOutcome))
        return chipOf(outcome);

    if (std::ranges::any_of(message.connectors, isOpenFailure<ConnectorSummary>))
        return MessageStatus::Error;
    const bool isQueued = std::ranges::count(message.connectors, MessageStatus::Queued,
                                             &ConnectorSummary::status)
        > 0;
    return isQueued ? MessageStatus::Queued : MessageStatus::Sent;
}

PathStep channelStep(const MessageTrace &trace, int index)
{
    const TracedMessage &message = trace.messages[size_t(index)];
    const MessageOutcome outcome = message.summary.outcome();
    const QString state = chipOf(outcome) ? QString() : u" · "_s + outcomeLabel(outcome);
    // The path has no steps for the connectors of other channels, so this names the one that
    // failed.
    const std::vector<ConnectorSummary> &connectors = message.summary.connectors;
    const auto failed = std::ranges::find_if(connectors, isOpenFailure<ConnectorSummary>);
    const bool leadsOn = std::ranges::count(trace.messages, index, &TracedMessage::sender) > 0;
    const QString form = leadsOn ? u" (%1: %2)"_s : u" › %1: %2"_s;
    const QString failure = failed == connectors.end() || failed->metaDataId == sourceMetaDataId
        ? QString()
        : form.arg(failed->connectorName, sendResultLabel(failed->sendResult));
    return {message.channelName + state + failure, ownChipOf(trace, index),
            PathFeedTr::tr("Message %1: %2")
                .arg(QString::number(message.summary.messageId), outcomeLabel(message.summary)),
            targetForMessage(message.channelId, message.summary.messageId)};
}

// Appends the message at `index` and all that it has led to.
void addRouted(const MessageTrace &trace, int index, bool isFirst, std::vector<PathStep> &steps)
{
    steps.push_back(channelStep(trace, index));
    steps.back().followsPrevious = isFirst;
    int found = 0;
    for (int at = index + 1; at < std::ssize(trace.messages); ++at) {
        if (trace.messages[size_t(at)].sender == index)
            addRouted(trace, at, found++ == 0, steps);
    }
}

MessageStatus transferStatus(as4::TransferState state)
{
    using enum as4::TransferState;
    switch (state) {
    case Acknowledged:
    case Sent:
    case Delivered: return MessageStatus::Sent;
    case Failed:
    case Expired: return MessageStatus::Error;
    case Duplicate: return MessageStatus::Filtered;
    default: return MessageStatus::Queued;
    }
}

PathStep brokerStep(const Handover &handover, std::optional<MessageStatus> status,
                    const QString &state, AdminTabId tab = AdminTabId::Destinations)
{
    return {PathFeedTr::tr("Broker: %1").arg(handover.name),
            status,
            state,
            {PageId::Broker, {}, TabPlace{tab}}};
}

PathStep acceptedStep(const Handover &handover)
{
    return brokerStep(handover, MessageStatus::Sent, PathFeedTr::tr("Accepted by the broker"));
}

} // namespace

PathFeed::PathFeed(const EngineServices &services, MessagePanes &panes)
    : QObject(&panes), m_services(services), m_panes(panes)
{
    connect(&panes, &MessagePanes::messageChanged, this, &PathFeed::read);
    m_poll.setInterval(std::chrono::seconds(2));
    connect(&m_poll, &QTimer::timeout, this, [this] {
        if (m_panes.isVisible() && !m_reading.isRunning())
            read();
    });
}

template<typename T, typename Then>
void PathFeed::whenRead(const QFuture<T> &future, Then then)
{
    whenReady(this, future, std::move(then), [this] { finish(); });
}

void PathFeed::read()
{
    m_poll.stop();
    const Message *message = m_panes.message();
    if (!m_reading.tryStart())
        return; // Fast scrolling skips some messages.
    if (!message) {
        m_reading.finish();
        return;
    }
    m_message = {message->channelId, message->messageId};
    m_handovers = authoring::handoversOf(*message, m_panes.channel());
    m_links = {};
    whenRead(m_services.monitor.trace(message->channelId, message->messageId),
             [this](const Result<MessageTrace> &trace) {
                 if (trace)
                     takeTrace(*trace);
                 readNextHandover();
             });
}

void PathFeed::takeTrace(const MessageTrace &trace)
{
    const std::vector<TracedMessage> &messages = trace.messages;
    for (int at = messages[size_t(trace.requested)].sender; at >= 0;
         at = messages[size_t(at)].sender)
        m_links.before.insert(m_links.before.begin(), channelStep(trace, at));
    for (int at = trace.requested + 1; at < std::ssize(messages); ++at) {
        if (messages[size_t(at)].sender != trace.requested)
            continue;
        std::vector<PathStep> &steps =
            m_links.after[messages[size_t(at)].summary.origin->metaDataId];
        addRouted(trace, at, steps.empty(), steps);
    }

    // The trace explains why a message is missing.
    const NavigationTarget explanation{PageId::Trace, m_message.first,
                                       MessagesPlace{.message = m_message.second}};
    for (const TraceGap &gap : trace.gaps) {
        using enum TraceGap::Kind;
        PathStep step{gap.otherChannel, {}, PathFeedTr::tr("Not stored"), explanation};
        for (const Continuation &next : messages[size_t(gap.message)].summary.continuations) {
            if (gap.kind == TargetMissing && next.connector == gap.metaDataId
                && next.outcome >= MessageOutcome::Resolved && !step.status) {
                step.status = chipOf(next.outcome);
                step.state = continuationText(next);
            }
        }
        if (gap.otherChannel.isEmpty())
            continue;
        if (gap.kind == SenderNotStored || gap.kind == SenderRemoved)
            m_links.before.insert(m_links.before.begin(), step);
        else if (gap.message == trace.requested)
            m_links.after[gap.metaDataId].push_back(step);
    }
}

void PathFeed::readNextHandover()
{
    if (m_handovers.empty() || m_reading.isRequested())
        return finish();

    const Handover handover = m_handovers.back();
    m_handovers.pop_back();
    if (handover.kind == Handover::Kind::As4Transfer)
        return readTransfer(handover);
    if (handover.connector == sourceMetaDataId)
        return add(handover,
                   brokerStep(handover, MessageStatus::Sent, PathFeedTr::tr("Delivered")));
    if (handover.number == 0)
        return add(handover, acceptedStep(handover));

    whenRead(m_services.publisher.status(),
             [this, handover](const Result<std::vector<publisher::ConnectionStatus>> &stores) {
                 if (!stores)
                     return add(handover, brokerStep(handover, {}, stores.error().message));
                 QStringList connections;
                 for (const publisher::ConnectionStatus &store : *stores)
                     connections += store.name;
                 findStored(handover, connections);
             });
}

void PathFeed::readTransfer(const Handover &handover)
{
    whenRead(m_services.as4.transfer(handover.number),
             [this, handover](const Result<as4::TransferDetail> &detail) {
                 PathStep step{u"AS4"_s,
                               {},
                               PathFeedTr::tr("Not stored"),
                               {PageId::As4, {}, TabPlace{AdminTabId::Transfers, handover.number}}};
                 if (detail) {
                     step.label += u": "_s + detail->transfer.profile;
                     step.status = transferStatus(detail->transfer.state);
                     step.state = As4Text::transferStates().at(int(detail->transfer.state));
                 }
                 add(handover, step);
             });
}

// A document that is neither in a store nor in the audit log has reached the broker.
void PathFeed::findStored(const Handover &handover, QStringList connections)
{
    if (connections.isEmpty())
        return findAudited(handover, {.status = publisher::AuditStatus::Deleted});
    const QString connection = connections.takeLast();
    whenRead(m_services.publisher.storedDocuments(connection, handover.number - 1, 1),
             [=, this](const Result<std::vector<publisher::StoredDocument>> &stored) {
                 if (!stored)
                     add(handover, brokerStep(handover, {}, stored.error().message));
                 else if (stored->empty() || stored->front().id != handover.documentId)
                     findStored(handover, connections);
                 else
                     add(handover,
                         brokerStep(handover, MessageStatus::Queued,
                                    PathFeedTr::tr("In the outbound store"),
                                    AdminTabId::OutboundStore));
             });
}

void PathFeed::findAudited(const Handover &handover, const publisher::AuditQuery &query)
{
    using enum publisher::AuditStatus;
    whenRead(m_services.publisher.auditLog(query),
             [=, this](const Result<std::vector<publisher::AuditEntry>> &entries) {
                 if (!entries)
                     return add(handover, brokerStep(handover, {}, entries.error().message));
                 const auto entry = std::ranges::find(*entries, handover.documentId,
                                                      &publisher::AuditEntry::documentId);
                 if (entry != entries->end() && query.status == NoSubscriber) {
                     add(handover,
                         brokerStep(handover, MessageStatus::Filtered,
                                    PathFeedTr::tr("No subscriber"), AdminTabId::AuditLog));
                 } else if (entry != entries->end()) {
                     // A resubmitted document has a new number, by which it cannot be found.
                     const bool hasFailed = query.status == Deleted || entry->canResubmit;
                     const QString state = query.status == Deleted ? PathFeedTr::tr("Deleted")
                         : entry->canResubmit                      ? PathFeedTr::tr("Failed")
                                                                   : PathFeedTr::tr("Resubmitted");
                     add(handover,
                         brokerStep(handover,
                                    hasFailed ? std::optional(MessageStatus::Error) : std::nullopt,
                                    state, AdminTabId::AuditLog));
                 } else if (std::ssize(*entries) == query.limit && !m_reading.isRequested()) {
                     findAudited(handover, {.status = query.status, .before = entries->back().id});
                 } else if (query.status == Deleted) {
                     findAudited(handover, {.status = NoSubscriber});
                 } else if (query.status == NoSubscriber) {
                     findAudited(handover, {.status = TooManyTries});
                 } else {
                     add(handover, acceptedStep(handover));
                 }
             });
}

void PathFeed::add(const Handover &handover, const PathStep &step)
{
    (handover.connector == sourceMetaDataId ? m_links.before : m_links.after[handover.connector])
        .push_back(step);
    readNextHandover();
}

void PathFeed::finish()
{
    if (m_reading.finish())
        return read();
    m_panes.path()->setLinks(m_links);
    for (const PathStep &step : m_panes.path()->steps()) {
        using enum MessageStatus;
        if (!step.connector
            && (step.status == Queued || step.status == Pending || step.status == Received))
            m_poll.start();
    }
}

} // namespace millrace::ui
