// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/next_run.h"

#include "engine/base/actor.h"
#include "engine/channel/reprocessing/map_contribution.h"
#include "engine/channel/reprocessing/stored_content.h"
#include "engine/model/message/earlier_runs.h"
#include "engine/runtime/jobs/possible_replacements.h"

namespace millrace {

namespace {

using RunAction = ReprocessDecision::Action;

RunRecord sourceRunOf(const Message &message)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    return source ? runOf(*source) : RunRecord();
}

bool runsConnector(const ReprocessDecision &decision, MetaDataId id)
{
    if (id == sourceMetaDataId)
        return decision.action != RunAction::SendStored;
    return std::ranges::count(decision.destinations, id) > 0;
}

void recordFailures(const Message &member, const ReprocessDecision &decision,
                    const ChannelConfig &channel, RunRecord &next)
{
    if (hasFailureToTakeOver(member, sourceMetaDataId))
        next.takenOver.insert(sourceMetaDataId);

    for (const ConnectorConfig &destination : channel.destinations) {
        const MetaDataId id = destination.metaDataId;
        if (runsConnector(decision, id) && hasFailureToTakeOver(member, id))
            next.takenOver.insert(id);
        // The row that says so may be replaced or deleted before the next repair.
        if (resultOfFailures(member, id) >= SendResult::MayHaveArrived)
            next.mayHaveArrivedAt.insert(id);
    }
}

// Returns the attachments of the stages that run again.
QStringList replacedAttachmentsOf(const Message &message, const ReprocessDecision &decision)
{
    QStringList replaced = runOf(message.connectorMessages.front()).replacedAttachments;
    for (const ConnectorMessage &row : message.connectorMessages) {
        const RunRecord &run = runOf(row);
        for (const QString &id : run.addedAttachments) {
            const bool isFromSend = run.beforeSend
                && !run.beforeSend->addedAttachments.contains(id);
            const bool isAddedAgain = runsConnector(decision, row.metaDataId)
                && (isFromSend || decision.action != RunAction::SendStored);
            replaced.removeAll(id); // A script can choose the same ID in each run.
            if (isAddedAgain)
                replaced += id;
        }
    }

    replaced.removeIf([&message](const QString &id) {
        return std::ranges::count(message.attachments, id, &AttachmentInfo::id) == 0;
    });
    return replaced;
}

// Keeps what the replaced rows have said about the past.
void recordRunInPlace(const Message &message, const RunRecord &last,
                      const ReprocessDecision &decision, const ChannelConfig &channel,
                      RunRecord &next)
{
    next.isEdited = last.isEdited;
    next.imitatesChannelWriter = last.imitatesChannelWriter;
    next.wasAnsweredWithError = wasAnsweredWithError(message, channel);
    next.earlierStarts = last.earlierStarts;

    for (const ConnectorMessage &row : message.connectorMessages) {
        if (runsConnector(decision, row.metaDataId))
            next.earlierStarts.push_back({row.metaDataId, row.receivedDate});
    }
}

// Returns whether the maps of a skipped destination lack something that no other connector
// restores.
bool hasLostMaps(const Message &message, const SkippedDestination &skipped)
{
    const bool hasAddedObjects = std::ranges::any_of(
        runOf(*connectorAt(message, skipped.metaDataId)).inexactKeys,
        [&skipped](const QString &key) {
            return skipped.channelMap.contains(key) || skipped.responseMap.contains(key);
        });
    return hasAddedObjects || !skipped.responseMap.contains(responseMapKey(skipped.metaDataId));
}

} // namespace

const Message *deliveryTo(const MessageFamily &family, MetaDataId destination)
{
    for (auto member = family.rbegin(); member != family.rend(); ++member) {
        const ConnectorMessage *row = connectorAt(*member, destination);
        if (row && row->status != MessageStatus::Error && row->status != MessageStatus::Filtered)
            return &*member;
    }
    return nullptr;
}

RunRecord recordOfNextRun(const Message &message, const MessageFamily &family,
                          const ReprocessDecision &decision, const ChannelConfig &channel)
{
    RunRecord next;
    for (const Message &member : family) {
        next.replaces.insert(member.messageId);
        next.replaces.merge(sourceRunOf(member).replaces);
        recordFailures(member, decision, channel, next);
    }
    for (const MetaDataId id : decision.leftUnreached) {
        const bool keepsItsRow = decision.action != RunAction::Copy && connectorAt(message, id);
        if (!keepsItsRow)
            next.takenOver.insert(id);
    }
    next.replacedAttachments = replacedAttachmentsOf(message, decision);
    if (decision.action == RunAction::Copy)
        return next;

    const RunRecord last = sourceRunOf(message);
    recordRunInPlace(message, last, decision, channel, next);
    if (decision.action == RunAction::Overwrite)
        return next;

    next.storedSends = decision.destinations;
    next.sourceResponses = last.sourceResponses;
    next.addedAttachments = last.addedAttachments;
    return next;
}

SkippedMaps skippedMapsOf(const Message &message, const MessageFamily &family,
                          const std::vector<MetaDataId> &chosen, const ChannelConfig &channel)
{
    const std::vector<SkippedDestination> &skippedBefore =
        runOf(message.connectorMessages.front()).skipped;
    SkippedMaps maps;
    for (const auto &chain : destinationChains(channel)) {
        bool isChainIncomplete = false;
        for (const auto &[id, chainId, orderId] : chain) {
            if (std::ranges::count(chosen, id) > 0) {
                maps.isIncomplete = maps.isIncomplete || isChainIncomplete;
                continue;
            }

            const Message *delivery = deliveryTo(family, id);
            const Message &holder = delivery ? *delivery : message;
            const auto inherited = std::ranges::find(skippedBefore, id,
                                                     &SkippedDestination::metaDataId);
            if (const ConnectorMessage *row = connectorAt(holder, id))
                maps.skipped.push_back(contributionOf(holder, *row));
            else if (inherited != skippedBefore.end())
                maps.skipped.push_back(*inherited);
            else
                continue;

            maps.skipped.back().chainId = chainId;
            maps.skipped.back().orderId = orderId;
            if (delivery && hasLostMaps(*delivery, maps.skipped.back()))
                isChainIncomplete = true;
        }
    }
    return maps;
}

std::vector<EarlierAttempt> attemptsAfterReplacing(const Message &message,
                                                   const ReprocessDecision &decision)
{
    const bool sendsStored = decision.action == RunAction::SendStored;
    const ConnectorMessage &source = message.connectorMessages.front();
    const bool restoresSource = sendsStored
        && withLatestContent(message, decision.destinations.front()).connectorMessages[0].status
            != source.status;

    std::vector<EarlierAttempt> attempts = source.earlierAttempts;
    for (const ConnectorMessage &row : message.connectorMessages) {
        const bool isReplaced = runsConnector(decision, row.metaDataId)
            || (row.isSource() && restoresSource);
        if (row.status != MessageStatus::Error || !isReplaced)
            continue;

        EarlierAttempt &attempt = attempts.emplace_back(attemptOf(row));
        attempt.way = sendsStored ? ReprocessWay::StoredContent : ReprocessWay::ProcessAgain;
        attempt.user = Actor::current().user;
        for (const StoredContentConcern concern : concernsKeptWithRepair) {
            if (sendsStored && decision.concerns.contains(concern))
                attempt.concerns.insert(concern);
        }
    }
    return attempts;
}

} // namespace millrace
