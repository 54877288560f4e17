// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/status_reporter.h"

#include "engine/base/literals.h"
#include "engine/channel/channel.h"
#include "engine/channel/spi/polling_source.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/model/monitoring/engine_state.h"
#include "engine/model/rules/attention_rules.h"
#include "engine/runtime/connection_log.h"
#include "engine/runtime/deployment_record.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/monitoring/abandoned_scripts.h"
#include "engine/runtime/monitoring/store_monitor.h"
#include "engine/store/message_store.h"
#include "engine/workspace/channel_repository.h"

#include <algorithm>

namespace millrace {

namespace {

// Returns the work that delays a start or stop of the channel, or the stop of a destination.
std::vector<ChannelWork> awaitedWork(const ChannelSnapshot &snapshot, const Channel &channel,
                                     bool isRunning)
{
    // Briefer work is not worth reporting, and would change each snapshot of a busy channel.
    constexpr std::chrono::seconds noticeable{1};
    std::vector<ChannelWork> work = channel.compiled().work->runningFor(noticeable);
    if (isRunning) {
        std::erase_if(work, [&snapshot](const ChannelWork &each) {
            const auto connector = std::ranges::find(snapshot.connectors, each.metaDataId,
                                                     &ConnectorSnapshot::metaDataId);
            return each.kind != ChannelWork::Kind::Sending
                || connector->state != ChannelState::Stopped;
        });
    }

    if (work.size() > 1) { // The source is then only waiting for its messages.
        std::erase_if(work, [](const ChannelWork &each) {
            return each.kind == ChannelWork::Kind::SourceConnector;
        });
    }

    if (!channel.compiled().storage.enabled) {
        for (ChannelWork &each : work)
            each.messageId = 0;
    }
    return work;
}

std::vector<MetaDataId> stalledConnectors(const Channel &channel)
{
    std::vector<MetaDataId> stalled = channel.compiled().work->stalledDestinations(
        ProgressClock::Clock::now());
    const auto *source = dynamic_cast<const PollingSource *>(channel.compiled().source.get());
    if (source && source->isStalled())
        stalled.push_back(sourceMetaDataId);
    return stalled;
}

// Adds the details that only a deployed channel knows.
void addRuntimeState(ChannelSnapshot &snapshot, const Channel &channel)
{
    snapshot.deployedRevision = channel.config().revision;
    snapshot.lastMessageDate = std::max(snapshot.lastMessageDate, channel.lastMessageDate());

    ConnectorSnapshot &source = snapshot.connectors.front();
    source.endpoint = channel.compiled().source->endpoint();
    source.connectionCount = std::max(0, channel.compiled().source->connectionCount());
    // The store cannot count these: a message that its receiving thread processes is RECEIVED too.
    const qint64 queued = channel.sourceQueue().size();
    for (Counters *counters : {&source.statistics.current, &source.statistics.lifetime,
                               &snapshot.statistics.current, &snapshot.statistics.lifetime})
        counters->queued += queued;

    snapshot.storageProblem = channel.sourceHold();
    if (snapshot.storageProblem.isEmpty())
        snapshot.storageProblem = channel.compiled().storeOutage->problem();
    else if (snapshot.state == ChannelState::Started)
        snapshot.state = source.state = ChannelState::Paused;

    // The connection state cannot tell: a listener also reports the failures of single clients.
    source.isRetrying = source.state == ChannelState::Started
        && channel.compiled().source->isFailing();

    const bool isRunning = snapshot.state == ChannelState::Started
        || snapshot.state == ChannelState::Paused;
    for (const auto &destination : channel.compiled().destinations) {
        const auto connector = std::ranges::find(snapshot.connectors,
                                                 destination->position().metaDataId,
                                                 &ConnectorSnapshot::metaDataId);
        connector->endpoint = destination->connector().endpoint();
        if (isRunning)
            connector->state = destination->isStarted() ? ChannelState::Started
                                                        : ChannelState::Stopped;
        if (!destination->queue())
            continue;
        connector->hasQueue = true;
        // The last attempt says nothing once its message has been deleted.
        if (connector->statistics.current.queued > 0)
            connector->isRetrying = destination->queue()->retries().isRetrying;
        else if (connector->connection == ConnectionState::Failure)
            connector->connection = ConnectionState::Idle;
    }
    for (const MetaDataId stalled : stalledConnectors(channel))
        std::ranges::find(snapshot.connectors, stalled, &ConnectorSnapshot::metaDataId)
            ->isRetrying = true;
    snapshot.waitingFor = awaitedWork(snapshot, channel, isRunning);
}

} // namespace

// Snapshots are taken several times a second, which is too often to compare the documents.
bool StatusReporter::hasSameContent(const ChannelConfig &saved, const ChannelConfig &deployed) const
{
    const std::tuple versions(saved.revision, saved.lastModified, deployed.revision,
                              deployed.lastModified);
    const std::lock_guard lock(m_mutex);
    Comparison &last = m_comparisons[saved.id];
    if (last.versions != versions)
        last = {versions, withoutRevisions(saved.document) == withoutRevisions(deployed.document)};
    return last.isSame;
}

ChannelSnapshot StatusReporter::snapshot(const ChannelConfig &saved) const
{
    const DeploymentRegistry::Entry entry = m_deployments.entry(saved.id);
    const Channel *channel = entry.deployment.channel.get();
    ChannelSnapshot result;
    result.id = saved.id;
    result.name = saved.name;
    result.description = saved.description;
    result.revision = saved.revision;
    result.lastModified = saved.lastModified;
    result.enabled = saved.enabled;
    result.needsReview = m_repository.needsReview(saved.id);
    result.storageMode = saved.storageMode;
    result.problem = entry.problem.isEmpty() ? abandonedScriptsProblem(saved.id) : entry.problem;
    if (channel && result.problem.isEmpty())
        result.problem = channel->crashProblem();
    if (channel && result.problem.isEmpty())
        result.problem = channel->awaitedInputs().problem();
    result.state = entry.transition.value_or(channel ? channel->state() : ChannelState::Undeployed);
    result.lastMessageDate = entry.lastMessageDate;
    result.deployedDate = entry.deployment.date;
    result.changedCode = entry.deployment.changedCode;
    result.isRevertedToDeployed = channel && channel->config().revision != saved.revision
        && hasSameContent(saved, channel->config());
    ChannelStatistics statistics = m_store.statistics(saved.id);
    result.statistics = statistics.channel;
    result.areStatisticsKnown = statistics.isKnown;

    const ChannelConfig &active = channel ? channel->config() : saved;
    result.hasSourceQueue = !SourceSettings::from(active.source.properties).respondAfterProcessing;
    const ConnectionLog::States connections = m_connections.states(saved.id);
    std::map<MetaDataId, ChainPosition> positions;
    for (const auto &chain : destinationChains(active)) {
        for (const ChainPosition &position : chain)
            positions[position.metaDataId] = position;
    }
    const auto addConnector = [&](const ConnectorConfig &config) {
        ConnectorSnapshot &connector = result.connectors.emplace_back();
        connector.metaDataId = config.metaDataId;
        connector.name = config.isSource() ? u"Source"_s : config.name;
        connector.transportName = config.transportName;
        connector.enabled = config.enabled;
        connector.state = result.state;
        connector.chainId = positions[config.metaDataId].chainId;
        connector.orderId = positions[config.metaDataId].orderId;
        connector.statistics = statistics.connectors[config.metaDataId];
        if (!channel)
            connector.endpoint = m_connectors.fixedEndpoint(config);
        if (const auto found = connections.find(config.metaDataId); found != connections.end())
            connector.connection = found->second;
    };
    addConnector(active.source);
    for (const ConnectorConfig &destination : active.destinations)
        addConnector(destination);
    if (channel)
        addRuntimeState(result, *channel);
    if (channel && result.storageProblem.isEmpty())
        result.storageProblem = m_storeMonitor.problem();
    return result;
}

std::vector<ObservedChannel> StatusReporter::observe(const DeploymentRecord &record) const
{
    std::vector<ObservedChannel> channels;
    for (ChannelSnapshot &snapshot : snapshots()) {
        const ChannelId id = snapshot.id;
        ObservedChannel observed{std::move(snapshot)};
        if (const std::optional<InitialState> wanted = record.state(id)) {
            observed.wanted = wanted == InitialState::Started ? ChannelState::Started
                : wanted == InitialState::Paused              ? ChannelState::Paused
                                                              : ChannelState::Stopped;
        }
        if (const auto channel = m_deployments.channel(id)) {
            const auto *source = dynamic_cast<const RetryingSource *>(
                channel->compiled().source.get());
            // The attempt may have failed since the snapshot was taken.
            observed.isSourceUntried = source && (!source->hasTried() || source->isFailing());
            observed.stalled = stalledConnectors(*channel);
            for (const auto &[connector, series] : channel->compiled().unstoredFailures->all()) {
                observed.unstoredFailures.push_back({.channelId = id,
                                                     .metaDataId = connector,
                                                     .error = series.error,
                                                     .errorsInARow = series.count,
                                                     .firstInARow = series.first});
            }
        }
        std::ranges::copy(record.stoppedDestinations(id),
                          std::back_inserter(observed.stoppedDestinations));
        observed.sourceError = m_connections.sourceError(id);
        channels.push_back(std::move(observed));
    }
    return channels;
}

QString StatusReporter::storageProblem() const
{
    for (const ChannelId &id : m_repository.ids()) {
        const auto channel = m_deployments.channel(id);
        if (!channel)
            continue;
        for (const QString &problem :
             {channel->sourceHold(), channel->compiled().storeOutage->problem()}) {
            if (!problem.isEmpty())
                return problem;
        }
    }
    return m_storeMonitor.problem();
}

void StatusReporter::addNextSteps(QueueState &state, int refusals) const
{
    const auto channel = m_deployments.channel(state.channelId);
    if (!channel)
        return;
    for (const auto &each : channel->compiled().destinations) {
        if (each->position().metaDataId != state.metaDataId || !each->queue())
            continue;

        DestinationQueue &queue = *each->queue();
        const RetrySettings &settings = queue.retrySettings();
        state.nextAttempt = queue.retries().next;
        state.isHeld = queue.giveUpLimit().isReached();
        if (settings.giveUpAfter > 0 && !state.isHeld)
            state.refusalsLeft = std::max(1, settings.giveUpAfter - refusals);
        if (settings.longestIntervalMillis > each->settings().retryIntervalMillis)
            state.longestIntervalMillis = settings.longestIntervalMillis;
    }
}

std::vector<ChannelSnapshot> StatusReporter::snapshots() const
{
    std::vector<ChannelSnapshot> result;
    for (const auto &config : m_repository.all())
        result.push_back(snapshot(*config));
    std::sort(result.begin(), result.end(),
              [](const auto &a, const auto &b) { return a.name.localeAwareCompare(b.name) < 0; });
    return result;
}

} // namespace millrace
