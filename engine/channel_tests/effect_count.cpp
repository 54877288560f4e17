// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_tests/effect_count.h"

#include "engine/channel_tests/history_tally.h"
#include "engine/model/run_record.h"

namespace millrace {

namespace {

bool hasStatusAt(const Message &message, MetaDataId id, MessageStatus status)
{
    const ConnectorMessage *row = connectorAt(message, id);
    return row && row->status == status;
}

// A peer that was down, or that refused the message, was still meant to get it.
bool isHandedTo(const Message &message, MetaDataId id)
{
    const ConnectorMessage *row = connectorAt(message, id);
    return row
        && (row->sendAttempts > 0 || row->status == MessageStatus::Sent
            || row->status == MessageStatus::Queued);
}

// Returns whether the message has come as far as this connector, and its filter has not ended it.
bool isAcceptedBy(const Message &message, MetaDataId id)
{
    return connectorAt(message, id) && !hasStatusAt(message, id, MessageStatus::Filtered);
}

struct RouteChanges
{
    std::set<MetaDataId> lost = {};
    std::set<MetaDataId> gained = {};
    bool hasNewFailure = false;
};

RouteChanges routeChangesOf(const ChannelConfig &channel, const Message &before,
                            const Message &after, RunEvidence evidence)
{
    using enum MessageStatus;
    RouteChanges changes;
    // An error of the source has hidden those of the destinations.
    changes.hasNewFailure = !hasStatusAt(before, sourceMetaDataId, Error)
        && !std::ranges::includes(failingConnectorsOf(before), failingConnectorsOf(after));

    // A destination without a row may lie behind one that has failed in its chain.
    bool hasChainFailed = false;
    for (const ConnectorConfig &destination : channel.destinations) {
        const MetaDataId id = destination.metaDataId;
        hasChainFailed = hasChainFailed && destination.waitForPrevious;
        if (!destination.enabled)
            continue;

        const bool fails = hasStatusAt(after, id, Error)
            || hasStatusAt(after, sourceMetaDataId, Error)
            || (hasChainFailed && !connectorAt(after, id));
        const bool wasHanded = isHandedTo(before, id);
        const bool isHanded = isHandedTo(after, id);
        // Without its blocked call, the destination would presumably have sent the message.
        const bool wasMeant = wasHanded
            || (evidence <= RunEvidence::SameBlockedCalls && isAcceptedBy(before, id));
        if (wasMeant && !isHanded && !fails)
            changes.lost.insert(id);
        if (isHanded
            && (!wasHanded || (hasStatusAt(before, id, Error) && hasStatusAt(after, id, Sent))))
            changes.gained.insert(id);

        const bool staysQueued = hasStatusAt(before, id, Sent) && hasStatusAt(after, id, Queued);
        changes.hasNewFailure |= (wasHanded && !isHanded && fails) || staysQueued;
        hasChainFailed |= fails && !isHanded;
    }
    return changes;
}

// The fields of the message come first, since they matter more than maps and settings.
QStringList changedFieldsIn(const std::vector<TestDifference> &differences)
{
    QStringList fields;
    QStringList others;
    for (const TestDifference &difference : differences) {
        const bool isMessage = difference.part.endsWith(u"/encoded")
            || difference.part.endsWith(u"/sent");
        if (!difference.isIgnored)
            (isMessage ? fields : others) << groupName(difference);
    }
    return fields + others;
}

std::set<MetaDataId> blockedConnectorsOf(const ChannelRun &run)
{
    std::set<MetaDataId> ids;
    for (const BlockedCall &call : run.trace.blocked) {
        if (call.needsPermission() && call.reason != BlockedCall::Reason::Assumed)
            ids.insert(call.position.connector);
    }
    return ids;
}

} // namespace

std::set<MetaDataId> failingConnectorsOf(const Message &message)
{
    std::set<MetaDataId> ids;
    for (const ConnectorMessage &row : message.connectorMessages) {
        if (row.status == MessageStatus::Error || !row.postprocessorError.isEmpty())
            ids.insert(row.metaDataId);
    }
    return ids;
}

bool missesNewKey(const RunNotes &before, const RunNotes &after)
{
    return std::ranges::any_of(after.missingKeys, [&before](const MissingKey &key) {
        return key.function != u"$cfg" && std::ranges::count(before.missingKeys, key) == 0;
    });
}

RunEvidence evidenceOf(const ChannelRun &before, const ChannelRun &after)
{
    const std::set<MetaDataId> wasBlocked = blockedConnectorsOf(before);
    const std::set<MetaDataId> isBlocked = blockedConnectorsOf(after);
    if (!std::ranges::includes(wasBlocked, isBlocked))
        return RunEvidence::None;
    if (wasBlocked != isBlocked)
        return RunEvidence::OnlyFiltering;
    if (!isBlocked.empty())
        return RunEvidence::SameBlockedCalls;

    const auto countDoubts = [](const ChannelRun &run) {
        return std::ranges::count(run.trace.blocked, false, &BlockedCall::needsPermission);
    };
    return countDoubts(after) > countDoubts(before) ? RunEvidence::WithoutFailures
                                                    : RunEvidence::Complete;
}

void countEffect(EditEffect &effect, const ChannelConfig &channel, const Message &before,
                 const Message &after, const std::vector<TestDifference> &differences,
                 RunEvidence evidence)
{
    if (evidence == RunEvidence::None)
        return;
    const RouteChanges routes = routeChangesOf(channel, before, after, evidence);
    if (routes.hasNewFailure && evidence != RunEvidence::WithoutFailures) {
        ++effect.nowFailing;
        return;
    }
    if (!routes.lost.empty()) {
        ++effect.nowFiltered;
        effect.losing.insert(routes.lost.begin(), routes.lost.end());
        return;
    }
    if (evidence == RunEvidence::OnlyFiltering)
        return;

    QStringList fields = changedFieldsIn(differences);
    if (!routes.gained.empty()) {
        ++effect.nowSent;
        effect.gaining.insert(routes.gained.begin(), routes.gained.end());
        fields.removeIf([](const QString &name) {
            return name.endsWith(u"/status") || name.endsWith(u"/error");
        });
    } else if (routes.hasNewFailure) {
        return;
    } else if (!fields.isEmpty()) {
        ++effect.changed;
    } else if (evidence != RunEvidence::SameBlockedCalls) {
        ++effect.same;
    }

    constexpr qsizetype maxFields = 20;
    effect.fields += fields;
    effect.fields.removeDuplicates();
    effect.fields = effect.fields.mid(0, maxFields);
}

} // namespace millrace
