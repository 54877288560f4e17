// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/metrics/metrics_collector.h"

#include "engine/base/literals.h"
#include "engine/model/message/late_failure.h"
#include "engine/services/metrics/metrics_text.h"

#include <QDateTime>
#include <QDeadlineTimer>

#include <algorithm>
#include <optional>
#include <thread>

namespace millrace {

namespace {

using MetricLabels = MetricsText::Labels;

MetricLabels withLabel(MetricLabels labels, const char *name, const QString &value)
{
    labels.emplace_back(name, value);
    return labels;
}

// Names are for people. The IDs keep the series apart, and survive a change of name.
MetricLabels channelLabels(const ChannelSnapshot &channel)
{
    return {{"channel", channel.name}, {"channel_id", channel.id}};
}

MetricLabels connectorLabels(const ChannelSnapshot &channel, const ConnectorSnapshot &connector)
{
    return withLabel(withLabel(channelLabels(channel), "connector", connector.name), "connector_id",
                     QString::number(connector.metaDataId));
}

void addMessageCounts(MetricsText &text, const char *name, const char *help,
                      const MetricLabels &labels, const Counters &counters)
{
    text.add(name, help, withLabel(labels, "status", u"received"_s), counters.received);
    text.add(name, help, withLabel(labels, "status", u"filtered"_s), counters.filtered);
    text.add(name, help, withLabel(labels, "status", u"sent"_s), counters.sent);
    text.add(name, help, withLabel(labels, "status", u"error"_s), counters.error);
}

void addChannelMetrics(MetricsText &text, const ChannelSnapshot &channel)
{
    const MetricLabels labels = channelLabels(channel);
    // Every state has a series, so that an alert can ask for state="started" being 0.
    for (int state = 0; state <= int(ChannelState::Stopped); ++state) {
        text.add("millrace_channel_state", "1 for the state that the channel is in, otherwise 0.",
                 withLabel(labels, "state", channelStateName(ChannelState(state)).toLower()),
                 qint64(channel.state == ChannelState(state)));
    }

    text.add("millrace_channel_enabled", "Whether the channel is enabled.", labels,
             qint64(channel.enabled));
    text.add("millrace_channel_storage_problem",
             "Whether the channel waits for disk space or the database.", labels,
             qint64(!channel.storageProblem.isEmpty()));
    text.add("millrace_channel_source_failing",
             "Whether the source's last attempt to get input failed.", labels,
             qint64(!channel.connectors.empty() && channel.connectors.front().isRetrying));
    if (channel.areStatisticsKnown) {
        addMessageCounts(text, "millrace_channel_messages_total",
                         "Lifetime statistics of the channel.", labels,
                         channel.statistics.lifetime);
    }

    // Also if it is 0, so that an alert on its age notices a silent sender after a restart.
    text.add("millrace_channel_last_message_timestamp_seconds",
             "When the channel last received a message.", labels,
             double(channel.lastMessageDate) / 1000);
}

void addConnectorMetrics(MetricsText &text, const ChannelSnapshot &channel,
                         const ConnectorSnapshot &connector)
{
    const MetricLabels labels = connectorLabels(channel, connector);
    text.add("millrace_connector_started", "Whether the connector is started.", labels,
             qint64(connector.state == ChannelState::Started));
    text.add("millrace_connector_connections", "Open connections of the connector.", labels,
             qint64(connector.connectionCount));
    if (channel.areStatisticsKnown) {
        addMessageCounts(text, "millrace_connector_messages_total",
                         "Lifetime statistics of the connector.", labels,
                         connector.statistics.lifetime);
    }
    text.add("millrace_queue_retrying",
             "Whether the last attempt of a queued message failed, or a send makes no progress.",
             labels, qint64(connector.isRetrying && connector.metaDataId != sourceMetaDataId));
}

void addQueueSizes(MetricsText &text, const std::vector<ChannelSnapshot> &channels,
                   const UndeliveredWork &work)
{
    std::map<std::pair<ChannelId, MetaDataId>, qint64> sizes;
    for (const UndeliveredItem &item : work.items) {
        if (item.isConnectorQueue())
            sizes[{item.channelId, item.metaDataId}] = item.waiting;
    }
    for (const ChannelSnapshot &channel : channels) {
        for (const ConnectorSnapshot &connector : channel.connectors) {
            const qint64 size = sizes[{channel.id, connector.metaDataId}];
            if (work.isUnknown(size))
                continue;
            text.add("millrace_queue_messages", "Messages in the queue of the connector.",
                     connectorLabels(channel, connector), size);
        }
    }
}

void addQueueAges(MetricsText &text, const std::vector<ChannelSnapshot> &channels,
                  const std::vector<QueueState> &queues)
{
    const Timestamp now = QDateTime::currentMSecsSinceEpoch();
    std::map<std::pair<ChannelId, MetaDataId>, qint64> ages;
    for (const QueueState &queue : queues) {
        if (queue.received > 0)
            ages[{queue.channelId, queue.metaDataId}] = std::max<qint64>(0, now - queue.received);
    }
    for (const ChannelSnapshot &channel : channels) {
        for (const ConnectorSnapshot &connector : channel.connectors) {
            text.add("millrace_queue_oldest_message_age_seconds",
                     "How long the oldest queued message has waited; 0 if there is none.",
                     connectorLabels(channel, connector),
                     double(ages[{channel.id, connector.metaDataId}]) / 1000);
        }
    }
}

void addTimings(MetricsText &text, const std::vector<ChannelSnapshot> &channels,
                const std::vector<ChannelTiming> &timings)
{
    for (const ChannelTiming &timing : timings) {
        const auto channel = std::ranges::find(channels, timing.channelId, &ChannelSnapshot::id);
        if (channel == channels.end())
            continue;
        const auto connector = std::ranges::find(channel->connectors, timing.metaDataId,
                                                 &ConnectorSnapshot::metaDataId);
        if (connector == channel->connectors.end())
            continue;
        MetricLabels labels = withLabel(connectorLabels(*channel, *connector), "stage",
                                        timing.stageName());
        const double seconds = double(timing.totalNanoseconds) / 1e9;
        if (timing.element.kind == SourceLocation::Kind::Script) {
            text.add("millrace_stage_seconds_total", "Time spent in the stage.", labels, seconds);
            text.add("millrace_stage_runs_total", "Runs of the stage.", labels, timing.count);
            continue;
        }
        labels.emplace_back("step", timing.element.label());
        text.add("millrace_step_seconds_total", "Time spent in the rule or step.", labels, seconds);
        text.add("millrace_step_runs_total", "Runs of the rule or step.", labels, timing.count);
    }
}

void addBrokerMetrics(MetricsText &text, const broker::Status &status)
{
    text.add("millrace_broker_online", "Whether the embedded broker accepts clients.", {},
             qint64(status.state == broker::State::Online));
    text.add("millrace_broker_problem", "Whether the broker cannot listen or store messages.", {},
             qint64(!status.problem.isEmpty()));
    text.add("millrace_broker_connections", "Open connections of the broker.", {},
             qint64(status.connections.size()));
    std::map<QString, broker::DestinationStatus> totals;
    for (const broker::DestinationStatus &each : status.destinations) {
        broker::DestinationStatus &total = totals[reportedName(each.name, each.origin)];
        total.messages += each.messages;
        total.bytes += each.bytes;
        total.consumers += each.consumers;
    }

    for (const auto &[address, total] : totals) {
        const MetricLabels labels{{"destination", address}};
        text.add("millrace_broker_messages", "Messages that wait or are unacknowledged.", labels,
                 total.messages);
        text.add("millrace_broker_message_bytes", "The size of the broker's messages.", labels,
                 total.bytes);
        text.add("millrace_broker_consumers", "Consumers of the destination.", labels,
                 qint64(total.consumers));
    }
}

void addPublisherMetrics(MetricsText &text, const publisher::ConnectionStatus &status)
{
    const MetricLabels labels{{"connection", status.name}};
    text.add("millrace_publisher_stored_documents", "Documents in the outbound store.", labels,
             status.storedDocuments);
    text.add("millrace_publisher_stored_bytes", "The size of the outbound store.", labels,
             status.storedBytes);
    text.add("millrace_publisher_sent_documents_total", "Documents that the broker accepted.",
             labels, status.sent);
}

void addUndeliveredMetrics(MetricsText &text, const UndeliveredWork &work)
{
    // Two connectors can have the same name, but two series cannot.
    std::map<std::tuple<UndeliveredStore, QString, QString>, qint64> series;
    for (const UndeliveredItem &item : work.items) {
        series[{item.store, item.name, u"waiting"_s}] += item.waiting;
        series[{item.store, item.name, u"failed"_s}] += item.failed;
    }

    for (const auto &[labels, count] : series) {
        const auto &[store, name, state] = labels;
        text.add("millrace_undelivered_messages", "Messages that were accepted and not passed on.",
                 {{"store", undeliveredStoreName(store)}, {"name", name}, {"state", state}}, count);
    }

    if (!work.isUnknown(work.waiting())) {
        text.add("millrace_waiting_messages",
                 "All messages that are waiting, as in the status bar.", {}, work.waiting());
    }

    if (!work.isUnknown(work.unresolved())) {
        text.add("millrace_failed_messages",
                 "All unresolved failures, each counted where it happened.", {}, work.unresolved());
    }

    text.add("millrace_undelivered_outdated",
             "Whether some undelivered messages could not be counted.", {},
             qint64(!work.problem.isEmpty()));
}

void addInFlightMetrics(MetricsText &text, const InFlightState &state)
{
    text.add("millrace_in_flight_limit_bytes", "The memory limit for incoming messages.", {},
             state.limitBytes);
    text.add("millrace_in_flight_bytes", "How much of that limit is in use.", {}, state.usedBytes);
    text.add("millrace_in_flight_waiting", "Connections that wait for that memory.", {},
             state.waiting);
    text.add("millrace_in_flight_refused_total", "Messages that were refused for lack of it.", {},
             state.refused);
}

// Returns the result if it arrives in time, and records in `text` whether it did.
template<typename T>
std::optional<T> collected(MetricsText &text, const QString &collector,
                           const QFuture<Result<T>> &future, const QDeadlineTimer &deadline)
{
    while (!future.isFinished() && !deadline.hasExpired()) // QFuture cannot wait with a timeout.
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    std::optional<T> value;
    if (future.isFinished() && future.resultCount() > 0) {
        if (Result<T> result = future.result())
            value = std::move(*result);
    }
    text.add("millrace_collector_success", "Whether this group of metrics could be read in time.",
             {{"collector", collector}}, qint64(value.has_value()));
    return value;
}

} // namespace

void MetricsCollector::collect(MetricsText &text)
{
    std::unique_lock lock(m_mutex);
    if (m_queues.isFinished())
        m_queues = m_services.monitor.queuesWithoutErrors();
    if (m_broker.isFinished())
        m_broker = m_services.broker.status();
    if (m_publisher.isFinished())
        m_publisher = m_services.publisher.status();
    if (m_undelivered.isFinished())
        m_undelivered = m_services.monitor.undelivered();
    const auto undelivered = m_undelivered;
    const auto [queues, brokerStatus, publisherStatus] = std::tuple(m_queues, m_broker,
                                                                    m_publisher);
    lock.unlock();

    const std::vector<ChannelSnapshot> channels = m_services.channels.snapshots();
    for (const ChannelSnapshot &channel : channels) {
        addChannelMetrics(text, channel);
        for (const ConnectorSnapshot &connector : channel.connectors)
            addConnectorMetrics(text, channel, connector);
    }
    const QDeadlineTimer deadline(std::chrono::seconds(2));
    if (const auto memory = collected(text, u"in_flight"_s, m_services.monitor.inFlight(),
                                      deadline))
        addInFlightMetrics(text, *memory);
    if (const auto timings = collected(text, u"timings"_s, m_services.monitor.timings(), deadline))
        addTimings(text, channels, *timings);
    if (const auto states = collected(text, u"queue_age"_s, queues, deadline))
        addQueueAges(text, channels, *states);
    if (const auto work = collected(text, u"undelivered"_s, undelivered, deadline)) {
        addQueueSizes(text, channels, *work);
        addUndeliveredMetrics(text, *work);
    }
    if (const auto status = collected(text, u"broker"_s, brokerStatus, deadline))
        addBrokerMetrics(text, *status);
    if (const auto connections = collected(text, u"publisher"_s, publisherStatus, deadline)) {
        for (const publisher::ConnectionStatus &connection : *connections)
            addPublisherMetrics(text, connection);
    }
}

} // namespace millrace
