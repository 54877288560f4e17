// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/late_failure_reporter.h"

#include "engine/base/literals.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/hosting/connector_host.h"
#include "engine/model/event_bus/event_bus.h"
#include "engine/workspace/channel_repository.h"

#include <QDateTime>

namespace millrace {

namespace {

QString lateFailureEventName(LateFailure::Kind kind)
{
    switch (kind) {
    case LateFailure::Kind::FailedTransfer: return u"AS4 transfer failed"_s;
    case LateFailure::Kind::ParkedDocument: return u"Document parked"_s;
    case LateFailure::Kind::DeadMessage: return u"Message moved to the dead message queue"_s;
    case LateFailure::Kind::DiscardedMessage: return u"Message discarded by the broker"_s;
    }
    Q_UNREACHABLE();
}

// Lets the alerts that watch only the sender's channel see the error.
void attributeToSender(ErrorEvent &error, const QString &sender, const ChannelRepository &channels,
                       const ConnectorHost &router)
{
    const QString name = sender.section(u" / "_s, 0, 0);
    if (const auto channel = channels.find(sender)) {
        error.channelId = channel->id;
        error.channelName = channel->name;
    } else if (const ChannelId id = router.channelIdByName(name); !id.isEmpty()) {
        error.channelId = id;
        error.channelName = name;
    }
}

} // namespace

LateFailureSink LateFailureReporter::sink()
{
    return [this](const LateFailure &failure) {
        const std::lock_guard lock(m_mutex);
        Batch &batch = m_batches[{failure.kind, failure.name, failure.sender}];
        if (++batch.count == 1)
            batch.first = failure;
    };
}

void LateFailureReporter::start(const ChannelRepository &channels, const ConnectorHost &router)
{
    m_thread = std::jthread([this, &channels, &router](const std::stop_token &token) {
        const ThreadName name(u"Failure Reporter Thread"_s);
        for (bool isRunning = true; isRunning;) {
            isRunning = sleepUnlessStopped(std::chrono::milliseconds(500), token);
            for (const Batch &batch : take(isRunning ? Selection::Due : Selection::All))
                report(batch, channels, router);
        }
    });
}

std::vector<LateFailureReporter::Batch> LateFailureReporter::take(Selection selection)
{
    const std::lock_guard lock(m_mutex);
    std::vector<Batch> taken;
    for (auto &[key, batch] : m_batches) {
        if (batch.count > 0 && (selection == Selection::All || batch.due.hasExpired()))
            taken.push_back(std::exchange(batch, {.due = QDeadlineTimer(std::chrono::minutes(1))}));
    }
    return taken;
}

void LateFailureReporter::report(const Batch &batch, const ChannelRepository &channels,
                                 const ConnectorHost &router)
{
    const LateFailure &first = batch.first;
    const QString name = lateFailureEventName(first.kind);
    const QString count = QString::number(batch.count);
    ErrorEvent error;
    error.time = QDateTime::currentMSecsSinceEpoch();
    error.type = ErrorEventType::DestinationConnector;
    error.error = u"%1 (%2, count %3): %4"_s.arg(name, first.name, count, first.reason);
    if (first.messageId != 0)
        error.messageId = first.messageId;
    attributeToSender(error, first.sender, channels, router);

    // The reason is left out: it may quote the message, and events outlive messages.
    ServerEvent event;
    event.time = error.time;
    event.name = name;
    event.level = EventLevel::Warning;
    event.outcome = EventOutcome::Failure;
    event.attributes = {
        {u"name"_s, first.name}, {u"count"_s, count}, {u"firstId"_s, QString::number(first.id)}};
    if (!error.channelId.isEmpty()) {
        event.attributes.insert(u"channel"_s, error.channelName);
        event.attributes.insert(u"channelId"_s, error.channelId);
    }
    m_events.publish(std::move(event));
    m_events.publish(std::move(error));
}

} // namespace millrace
