// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/reprocessing/takeover.h"

#include "engine/base/log.h"
#include "engine/channel/destination_chain.h"
#include "engine/channel/reprocessing/predecessors.h"
#include "engine/model/messaging/as4_summary.h"

namespace millrace {

namespace {

// Records the destinations that this run leaves out, so that a later repair leaves them out too.
void recordSkippedDestinations(const CompiledChannel &compiled,
                               const std::vector<MetaDataId> &chosen, RunRecord &run)
{
    for (const auto &destination : compiled.destinations) {
        const auto [id, chainId, orderId] = destination->position();
        if (std::ranges::count(chosen, id) == 0 && !run.skips(id))
            run.skipped.push_back({id, chainId, orderId});
    }
}

} // namespace

void recordReprocessing(const CompiledChannel &compiled, const Reprocessing &reprocessing,
                        ConnectorMessage &source)
{
    source.earlierAttempts = reprocessing.earlierAttempts;
    RunRecord &run = editRun(source);
    run.replaces.insert(reprocessing.messageId);
    recordSkippedDestinations(compiled, destinationSetOf(source.sourceMap), run);
}

void recordPredecessors(const CompiledChannel &compiled, EarlierRoutes &routes,
                        const MessageOrigin &origin, const std::vector<Attachment> &attachments,
                        ConnectorMessage &source)
{
    const auto predecessors = claimPredecessors(*compiled.store->openReader(), routes, origin,
                                                source, attachments);
    if (!predecessors) {
        Log::warning("channel",
                     u"The failures of an earlier run could not be read, and stay open"_s,
                     {{"channel", compiled.config.name}, Log::reason(predecessors.error())});
        return;
    }

    for (const Message &predecessor : *predecessors) {
        RunRecord &run = editRun(source);
        recordSuccession(run, predecessor, destinationSetOf(source.sourceMap),
                         enabledDestinationIds(compiled));
        recordSkippedDestinations(compiled, destinationSetOf(source.sourceMap), run);
    }
}

void removeReplacedAttachments(const RunRecord &run, std::vector<Attachment> &attachments)
{
    std::erase_if(attachments, [&run](const Attachment &attachment) {
        const auto passesItOn = [&attachment](const SkippedDestination &skipped) {
            return mapToStored(skipped.channelMap).contains(attachment.id.toUtf8());
        };
        return run.replacedAttachments.contains(attachment.id)
            && std::ranges::none_of(run.skipped, passesItOn);
    });
}

void takeOverFailures(const CompiledChannel &compiled, const ConnectorMessage &source,
                      const std::optional<Reprocessing> &reprocessing, WriteBatch &batch)
{
    const RunRecord &run = runOf(source);
    const std::vector<MetaDataId> takenOver(run.takenOver.begin(), run.takenOver.end());
    if (!reprocessing) {
        if (!takenOver.empty()) {
            batch.resolveFailures(
                {source.messageId, {run.replaces.begin(), run.replaces.end()}, takenOver, false});
        }
        return;
    }

    WriteBatch::ResolveFailures failures{source.messageId, reprocessing->copies,
                                         destinationSetOf(source.sourceMap), false};
    failures.earlier.push_back(reprocessing->messageId);
    failures.includesTransfers = as4::coversUnknownTransfers(compiled.config, failures.connectors);
    if (failures.connectors.size() == compiled.destinations.size())
        failures.connectors.push_back(sourceMetaDataId);
    std::ranges::copy(takenOver, std::back_inserter(failures.connectors));
    batch.resolveFailures(std::move(failures));
}

void keepFailureIfFiltered(ConnectorMessage &row)
{
    // A script that passes the message on with `router` often rejects it afterwards.
    const bool hasSentNothing = row.status == MessageStatus::Filtered && row.routes == 0;
    if (hasSentNothing && runOf(row).takenOver.contains(row.metaDataId)) {
        row.status = MessageStatus::Error;
        row.setError(ErrorKind::Processing, filteredRepairError);
    }
}

std::vector<ConnectorMessage> keepFailuresOpen(const CompiledChannel &compiled,
                                               const ConnectorMessage &source,
                                               const std::vector<MetaDataId> &running,
                                               WriteBatch &batch)
{
    const QString leftOutError = u"An earlier failure has kept the message from this destination, "
                                 "and it was left out when the message was sent again."_s;
    const RunRecord &run = runOf(source);
    std::vector<ConnectorMessage> failures;
    for (const MetaDataId id : run.takenOver) {
        const Destination *destination = enabledDestination(compiled, id);
        if (!destination || std::ranges::count(running, id) > 0)
            continue;

        const bool wasLeftOut = !run.storedSends.empty() || run.skips(id);
        const QString &reason = wasLeftOut ? leftOutError : filteredRepairError;
        failures.push_back(failUnreached(source, *destination, reason, batch));
    }
    return failures;
}

std::vector<ConnectorMessage> failBehindEndedChains(
    const CompiledChannel &compiled, const ConnectorMessage &source,
    const std::vector<const ConnectorMessage *> &reached, const std::vector<MetaDataId> &deleted,
    WriteBatch &batch)
{
    if (source.status != MessageStatus::Transformed)
        return {};

    const QString reason =
        u"The message was sent again, but an earlier destination has ended its chain."_s;
    std::vector<ConnectorMessage> failures;
    for (const MetaDataId id : runOf(source).takenOver) {
        const Destination *destination = enabledDestination(compiled, id);
        const bool hasBegun = std::ranges::count(reached, id, &ConnectorMessage::metaDataId) > 0
            || std::ranges::count(deleted, id) > 0;
        if (destination && !hasBegun)
            failures.push_back(failUnreached(source, *destination, reason, batch));
    }
    return failures;
}

} // namespace millrace
