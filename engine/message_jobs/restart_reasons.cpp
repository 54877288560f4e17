// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/restart_reasons.h"

namespace millrace {

namespace {

// The shared digest begins with one of the key alone, which changes when that is rotated.
bool haveSameKey(const QByteArray &recorded, const QByteArray &current)
{
    return recorded.startsWith(current.first(current.size() / 2));
}

std::optional<RestartReason> changeSince(const RunRecord &run, const InputDigests &now)
{
    // This includes a run without digests.
    if (!haveSameKey(run.sharedInputs, now.shared))
        return RestartReason::NotStored;
    if (run.sourceInputs != now.connectors.at(sourceMetaDataId))
        return RestartReason::SourceChanged;
    if (run.sharedInputs != now.shared)
        return RestartReason::SharedChanged;
    return std::nullopt;
}

std::optional<RestartReason> reasonAtSource(const Message &message, MetaDataId destination,
                                            const ChannelConfig &channel, const InputDigests &now)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    const ConnectorMessage *row = connectorAt(message, destination);
    if (!source || source->status != MessageStatus::Transformed)
        return RestartReason::SourceFailed;

    const bool isIntact = source->encoded && message.damage().isEmpty();
    if (!isIntact || !StorageSettings::forMode(channel.storageMode).storeMaps)
        return RestartReason::NotStored;
    if (const auto change = changeSince(sourceRunOf(message), now))
        return change;
    if (!row)
        return std::nullopt;

    // The source may have run again since, for other destinations. Its scripts have then not said
    // whether this one is to get the message, so what counts is the run that has made the row.
    const bool isInSet = std::ranges::count(destinationSetOf(source->sourceMap), destination) > 0;
    if (!row->run && !isInSet)
        return RestartReason::SourceFailed;
    return changeSince(runOf(*row), now);
}

// Returns whether `row` has seen a failure of an earlier destination that has ended since, in a
// copy or in that destination's queue.
bool hasSeenEndedFailure(const Message &message, const ConnectorMessage &row,
                         const ChannelConfig &channel)
{
    return std::ranges::any_of(precedingInChain(channel, row.metaDataId), [&](MetaDataId id) {
        const ConnectorMessage *earlier = connectorAt(message, id);
        const Value seen = row.responseMap.value(responseMapKey(id));
        if (!earlier || !seen.response() || seen.response()->status == MessageStatus::Sent)
            return false;

        // Of a destination that always queues, the chain never sees more than that.
        const bool sendsFirst =
            DestinationSettings::from(channel.connector(id)->properties).sendFirst;
        return isTakenOver(earlier->resolvedBy)
            || (sendsFirst && earlier->status == MessageStatus::Sent);
    });
}

// Returns whether the stored row is enough to repeat the send and the response transformer.
bool isSendStoredExactly(const ConnectorMessage &row, const ConnectorConfig &destination)
{
    const RunRecord &run = runOf(row);
    const DestinationSettings settings = DestinationSettings::from(destination.properties);
    const PropertyTree *passedOn = destination.properties.child("mapVariables");
    const bool readsMaps = run.sendsByScript || (passedOn && !passedOn->children.empty())
        || (destination.responseTransformer && destination.responseTransformer->hasEnabledStep())
        || (settings.queueEnabled && settings.regenerateTemplate);
    if (readsMaps && run.hasInexactMapsAtSend)
        return false;

    // If both the transformer and the send have routed, nothing says which messages are whose.
    const bool haveBothRouted = run.beforeSend && run.beforeSend->routes > 0
        && row.routes > run.beforeSend->routes;
    return !haveBothRouted;
}

} // namespace

RunRecord sourceRunOf(const Message &message)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    RunRecord run = source ? runOf(*source) : RunRecord();
    const bool hasOwnRecord = source && source->run;

    for (const ConnectorMessage &row : message.connectorMessages) {
        if (!row.run || run.skips(row.metaDataId))
            continue;
        run.inexactMaps.insert(row.run->inexactMaps.begin(), row.run->inexactMaps.end());
        if (!hasOwnRecord && run.sourceInputs.isEmpty()) {
            run.sharedInputs = row.run->sharedInputs;
            run.sourceInputs = row.run->sourceInputs;
            run.sourceResponses = row.run->sourceResponses;
        }
    }
    return run;
}

RestartReason restartReasonAt(const Message &message, const ConnectorConfig &destination,
                              const ChannelConfig &channel, const InputDigests &now)
{
    const MetaDataId id = destination.metaDataId;
    if (const auto reason = reasonAtSource(message, id, channel, now))
        return *reason;

    const ConnectorMessage *row = connectorAt(message, id);
    const bool hasFailedInSend = row && isOpenFailure(*row) && row->sent && row->sendAttempts > 0;
    if (!hasFailedInSend)
        return RestartReason::DestinationFailed;
    if (runOf(*row).destinationInputs != now.connectors.at(id))
        return RestartReason::DestinationChanged;
    if (runOf(message.connectorMessages.front()).stale.contains(id)
        || hasSeenEndedFailure(message, *row, channel))
        return RestartReason::EarlierRepaired;

    const DestinationSettings settings = DestinationSettings::from(destination.properties);
    if (settings.queueEnabled && settings.regenerateTemplate && settings.includeFilterTransformer)
        return RestartReason::TransformsInQueue;
    return isSendStoredExactly(*row, destination) ? RestartReason::SendFailed
                                                  : RestartReason::SendNotStored;
}

std::vector<MetaDataId> precedingInChain(const ChannelConfig &channel, MetaDataId destination)
{
    for (const auto &chain : destinationChains(channel)) {
        std::vector<MetaDataId> preceding;
        for (const ChainPosition &position : chain) {
            if (position.metaDataId == destination)
                return preceding;
            preceding.push_back(position.metaDataId);
        }
    }
    return {};
}

} // namespace millrace
