// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/effect_count.h"

#include "engine/authoring/samples/hl7_problems.h"
#include "engine/channel/reprocessing/stored_content.h"
#include "engine/datatype/text_encoding.h"
#include "engine/model/message/run_record.h"
#include "engine/testing/message_results.h"

#include <QDate>
#include <QRegularExpression>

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

using Effects = std::vector<MessageEffect>;
using EffectKind = MessageEffect::Kind;

// A changed template can change hundreds of fields, and the names of JSON members can be data.
constexpr size_t maxEffectsOfMessage = 30;

void addEffect(Effects &effects, const MessageEffect &effect)
{
    if (effects.size() < maxEffectsOfMessage && std::ranges::count(effects, effect) == 0)
        effects.push_back(effect);
}

// Returns the part with what a destination passes on. A script is given the Encoded content.
QString outputPartOf(const ConnectorConfig &destination)
{
    return connectorPart(destination.metaDataId)
        + (isScriptDestination(destination) ? u"/encoded"_s : u"/sent"_s);
}

bool isEnabledIn(const ChannelConfig &channel, MetaDataId id)
{
    return channel.connector(id) && channel.connector(id)->enabled;
}

// Returns why `destination` gets a message that did not arrive there before.
EffectKind kindOfGain(const VersionResult &before, const Message &after, MetaDataId destination)
{
    using enum MessageStatus;
    if (!isEnabledIn(before.channel, destination))
        return EffectKind::DestinationAdded;
    if (connectorAt(before.message, destination)) {
        return hasStatusAt(before.message, destination, Filtered) ? EffectKind::NoLongerFiltered
                                                                  : EffectKind::Repaired;
    }

    // Without a row, it was either left out of the destination set or behind a failure.
    std::vector<MetaDataId> earlier = precedingInChain(before.channel, destination);
    earlier.push_back(sourceMetaDataId);
    const bool isUnblocked = std::ranges::any_of(earlier, [&](MetaDataId id) {
        return hasStatusAt(before.message, id, Error)
            && (id == sourceMetaDataId || !isHandedTo(before.message, id))
            && (!hasStatusAt(after, id, Error) || isHandedTo(after, id));
    });
    return isUnblocked ? EffectKind::Repaired : EffectKind::NoLongerFiltered;
}

Effects routeEffectsOf(const VersionResult &former, const VersionResult &edited,
                       const RunEvidence &evidence)
{
    using enum MessageStatus;
    const Message &before = former.message;
    const Message &after = edited.message;
    const std::set<MetaDataId> failed = failingConnectorsOf(before);
    const std::set<MetaDataId> failing = failingConnectorsOf(after);
    const bool failedAtSource = hasStatusAt(before, sourceMetaDataId, Error);
    const bool failsAtSource = hasStatusAt(after, sourceMetaDataId, Error);
    // An error of the source has hidden those of the destinations.
    const auto failsOnlyNow = [&](MetaDataId id) {
        return failing.contains(id) && !failed.contains(id) && !failedAtSource;
    };

    Effects effects;
    const bool isUncertain = evidence.isPostprocessorDoubtful || !evidence.doubtful.empty();
    if (failsAtSource ? !failedAtSource : failsOnlyNow(sourceMetaDataId) && !isUncertain)
        effects.push_back({EffectKind::Failing, u"source/encoded"_s});
    if (failsAtSource)
        return effects;

    bool isDoubtful = false;
    for (const ConnectorConfig &destination : edited.channel.destinations) {
        const MetaDataId id = destination.metaDataId;
        isDoubtful = (isDoubtful && destination.waitForPrevious) || evidence.doubtful.contains(id);
        if (!destination.enabled)
            continue;

        const bool wasHanded = isHandedTo(before, id);
        const bool isHanded = isHandedTo(after, id);
        const bool fails = hasStatusAt(after, id, Error);
        const bool staysQueued = hasStatusAt(before, id, Sent) && hasStatusAt(after, id, Queued);
        const bool nowFails = failsOnlyNow(id) || (wasHanded && !isHanded && fails) || staysQueued;
        // Without its blocked call, the destination would presumably have sent the message.
        const bool wasMeant = wasHanded || (evidence.wasBlocked && isAcceptedBy(before, id));
        // A connector that has replaced the script writes by itself.
        const bool writesNothing = evidence.noLongerWriting.contains(id)
            && isScriptDestination(destination) && hasStatusAt(after, id, Sent);
        const bool isLost = wasMeant && (!isHanded || writesNothing) && !fails;
        const bool isGained = isHanded
            && (!wasHanded || (hasStatusAt(before, id, Error) && hasStatusAt(after, id, Sent)));

        if (nowFails && !isDoubtful)
            effects.push_back({EffectKind::Failing, outputPartOf(destination)});
        else if (isLost && !isDoubtful)
            effects.push_back({EffectKind::NoLongerSent, outputPartOf(destination)});
        else if (isGained && !evidence.hasOtherBlockedCalls)
            effects.push_back({kindOfGain(former, after, id), outputPartOf(destination)});
    }

    for (const ConnectorConfig &destination : former.channel.destinations) {
        const MetaDataId id = destination.metaDataId;
        if (isHandedTo(before, id) && !isEnabledIn(edited.channel, id))
            effects.push_back({EffectKind::DestinationGone, outputPartOf(destination)});
    }
    if (failed.contains(sourceMetaDataId) && !failedAtSource && failing.empty() && !isUncertain)
        effects.push_back({EffectKind::Repaired, u"source/encoded"_s}); // In the postprocessor.
    return effects;
}

// A source that polls has nobody to reply to, whatever its response is set to.
bool hasSender(const ChannelConfig &channel)
{
    return !channel.source.properties.child("pollConnectorProperties");
}

bool repliesToSender(const VersionResult &result)
{
    const ConnectorMessage *source = connectorAt(result.message, sourceMetaDataId);
    return source && source->response && !source->response->message.isEmpty();
}

// Returns whether the sender gets the reply of a receiver that the message has not reached before.
// Nobody knows that reply yet.
bool passesOnNewReply(const VersionResult &before, const VersionResult &after)
{
    const QString response = after.channel.source.properties.string(
        "sourceConnectorProperties/responseVariable");
    return std::ranges::any_of(after.channel.destinations, [&](const ConnectorConfig &each) {
        const MetaDataId id = each.metaDataId;
        return (response == connectorPart(id) || response == each.name)
            && isHandedTo(after.message, id) && !isHandedTo(before.message, id);
    });
}

// Outside HL7, only an ISO date tells its type.
bool isMalformedValue(const QString &field, const QString &value)
{
    static const QRegularExpression isoDate(uR"(^"?(\d{4}-\d\d-\d\d)(T|"?$))"_s);
    const QRegularExpressionMatch date = isoDate.match(value);
    return authoring::isMalformedHl7Value(field, value)
        || (date.hasMatch() && !QDate::fromString(date.captured(1), Qt::ISODate).isValid());
}

// A replay starts from the stored text, so it cannot show what other bytes would become.
bool isDecodedDifferently(const VersionResult &before, const VersionResult &after)
{
    const ConnectorMessage *source = connectorAt(before.message, sourceMetaDataId);
    const PropertyTree &settings = before.channel.source.properties;
    if (!source || !source->raw || settings == after.channel.source.properties
        || std::ranges::none_of(source->raw->data, [](char byte) { return uchar(byte) > 127; }))
        return false;

    const auto charsetOf = [source](const ChannelConfig &channel) {
        const std::optional<TextEncoding> encoding = TextEncoding::ofSource(
            channel.source.properties);
        const std::optional<Charset> charset = encoding ? encoding->charsetToRead(source->raw->data)
                                                        : std::nullopt;
        return charset ? charset->name() : QByteArray();
    };
    const QByteArray was = charsetOf(before.channel);
    const QByteArray is = charsetOf(after.channel);
    return !was.isEmpty() && !is.isEmpty() && was != is;
}

// What stays inside the channel, such as a variable, matters only if nothing else changes.
void addValueEffects(const ChannelConfig &channel, const std::vector<TestDifference> &differences,
                     Effects &effects)
{
    const bool losesReply = std::ranges::count(effects, EffectKind::NoReply, &MessageEffect::kind)
        > 0;
    Effects inside;
    for (const TestDifference &difference : differences) {
        // A filter and the destination set are two ways to send nothing. So are an empty reply and
        // none.
        const QString &part = difference.part;
        const QString filtered = statusName(MessageStatus::Filtered);
        const bool staysUnsent = part.endsWith(u"/status")
            && difference.expected.value_or(filtered) == difference.actual.value_or(filtered);
        const bool staysUnanswered = part == u"source/response"
            && difference.expected.value_or(QString()).isEmpty()
            && difference.actual.value_or(QString()).isEmpty();
        if (difference.isIgnored || staysUnsent || staysUnanswered)
            continue;

        const ConnectorConfig *owner = channel.connector(connectorOfPart(part));
        const bool isContent = owner && !owner->isSource() && part == outputPartOf(*owner);
        const bool isReply = part == u"source/response" && hasSender(channel);
        const bool leavesChannel = part.contains(u"/settings/") || part.startsWith(writePartPrefix)
            || part.startsWith(u"attachment") || part.startsWith(u"deploy/");
        const bool isMessage = part.endsWith(u"/encoded") || part.endsWith(u"/content");
        const MessageEffect other{EffectKind::OtherChange, part,
                                  isMessage ? effectField(difference) : QString()};
        if (isContent)
            addEffect(effects, {kindOfContentChange(difference), part, effectField(difference)});
        else if (isReply && !losesReply)
            addEffect(effects, {EffectKind::ReplyChanges, part, effectField(difference)});
        else
            addEffect(leavesChannel ? effects : inside, other);
    }

    if (effects.empty())
        effects = inside;
}

void addNewWarnings(const Message &before, const Message &after, Effects &effects)
{
    for (const ConnectorMessage &row : after.connectorMessages) {
        const ConnectorMessage *was = connectorAt(before, row.metaDataId);
        const auto isNew = [was](const Diagnostic &warning) {
            return std::ranges::count(was->warnings, warning.code, &Diagnostic::code) == 0;
        };
        if (was && std::ranges::any_of(row.warnings, isNew))
            addEffect(effects,
                      {EffectKind::OtherChange, connectorPart(row.metaDataId) + u"/warnings"_s});
    }
}

bool isCallOfPostprocessor(const BlockedCall &call)
{
    const CodeContext context = call.position.location.context;
    return context == CodeContext::Postprocessor || context == CodeContext::GlobalPostprocessor;
}

// Returns the calls of `run` at places where `other` has none of their kind.
std::vector<BlockedCall> blockedOnlyIn(const ChannelRun &run, const ChannelRun &other)
{
    const auto placeOf = [](const BlockedCall &call) {
        return std::tuple(call.position.connector, isCallOfPostprocessor(call), call.reason);
    };
    std::vector<BlockedCall> calls = run.trace.blocked;
    std::erase_if(calls, [&](const BlockedCall &call) {
        return call.reason == BlockedCall::Reason::Assumed
            || call.reason == BlockedCall::Reason::UncopiedObject
            || std::ranges::count(other.trace.blocked, placeOf(call), placeOf) > 0;
    });
    return calls;
}

std::set<MetaDataId> destinationsNoLongerWriting(const RunNotes &before, const RunNotes &after)
{
    std::set<MetaDataId> ids;
    for (const ListedCall &call : before.calls) {
        if (call.isWrite && call.position.location.context == CodeContext::DestinationDispatcher)
            ids.insert(call.position.connector);
    }
    for (const ListedCall &call : after.calls) {
        if (call.isWrite)
            ids.erase(call.position.connector);
    }
    return ids;
}

} // namespace

MessageEffect::Kind kindOfContentChange(const TestDifference &difference)
{
    const QString was = difference.expected.value_or(QString());
    const QString is = difference.actual.value_or(QString());
    if (effectField(difference).isEmpty() || difference.field.endsWith(u')'))
        return EffectKind::ContentChanges;
    if (is.isEmpty())
        return was.isEmpty() ? EffectKind::ContentChanges : EffectKind::BecomesEmpty;
    const bool wasValid = was.isEmpty() || !isMalformedValue(difference.field, was);
    return wasValid && isMalformedValue(difference.field, is) ? EffectKind::BecomesInvalid
                                                              : EffectKind::ContentChanges;
}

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
        return key.function != u"$cfg" && key.function != getenvFunction
            && std::ranges::count(before.missingKeys, key) == 0;
    });
}

RunEvidence evidenceOf(const ChannelRun &before, const ChannelRun &after)
{
    RunEvidence evidence;
    evidence.noLongerWriting = destinationsNoLongerWriting(before.notes, after.notes);
    evidence.uncopiedBefore = before.notes.uncopiedObjects;
    evidence.uncopiedAfter = after.notes.uncopiedObjects;
    std::vector<BlockedCall> added = blockedOnlyIn(after, before);

    // The call may be the same, and its exception no longer be caught.
    const auto failsAt = [](const ChannelRun &run, const BlockedCall &call) {
        return std::ranges::any_of(run.trace.errors, [&call](const PreviewScriptError &error) {
            return error.position.connector == call.position.connector
                && error.position.location.context == call.position.location.context;
        });
    };
    for (const BlockedCall &call : after.trace.blocked) {
        if (call.hasThrown() && failsAt(after, call) && !failsAt(before, call))
            added.push_back(call);
    }

    for (const BlockedCall &call : added) {
        if (isCallOfPostprocessor(call))
            evidence.isPostprocessorDoubtful = true;
        else
            evidence.doubtful.insert(call.position.connector);
    }

    evidence.wasBlocked = std::ranges::any_of(before.trace.blocked, &BlockedCall::hasThrown);
    evidence.hasOtherBlockedCalls = std::ranges::any_of(added, &BlockedCall::hasThrown)
        || std::ranges::any_of(blockedOnlyIn(before, after), &BlockedCall::hasThrown);
    evidence.isPartial = evidence.wasBlocked;
    return evidence;
}

RunEvidence evidenceOfReplay(const Message &stored, const ReplayedMessage &before,
                             const ReplayedMessage &after)
{
    RunEvidence evidence;
    evidence.noLongerWriting = destinationsNoLongerWriting(before.notes, after.notes);
    evidence.uncopiedBefore = before.notes.uncopiedObjects;
    evidence.uncopiedAfter = after.notes.uncopiedObjects;
    const bool missesReply = after.notes.lacksReply && !before.notes.lacksReply;
    for (const ConnectorMessage &row : after.message.connectorMessages) {
        const ConnectorMessage *real = connectorAt(stored, row.metaDataId);
        if (missesReply && !row.isSource() && row.sendAttempts > 0 && !(real && real->response))
            evidence.doubtful.insert(row.metaDataId);
    }

    // For example, a filter of duplicates finds each stored message in the copy of the global map.
    const bool endsAtSource = !hasStatusAt(before.message, sourceMetaDataId,
                                           MessageStatus::Transformed);
    evidence.isPartial = std::ranges::any_of(
        stored.connectorMessages, [&](const ConnectorMessage &row) {
            const MetaDataId id = row.metaDataId;
            const bool endsEarly = endsAtSource
                || (connectorAt(before.message, id) && !isHandedTo(before.message, id));
            const bool failsOnlyHere = row.status == MessageStatus::Sent
                && hasStatusAt(before.message, id, MessageStatus::Error);
            return !row.isSource() && isHandedTo(stored, id) && (endsEarly || failsOnlyHere);
        });
    return evidence;
}

bool failsForUncopiedObject(const Message &before, const Message &after,
                            const RunEvidence &evidence)
{
    using std::ranges::includes;
    const std::set<MetaDataId> failed = failingConnectorsOf(before);
    const std::set<MetaDataId> fails = failingConnectorsOf(after);
    return (!includes(evidence.uncopiedBefore, evidence.uncopiedAfter) && !includes(failed, fails))
        || (!includes(evidence.uncopiedAfter, evidence.uncopiedBefore) && !includes(fails, failed));
}

std::vector<MessageEffect> effectsOfUncopied(const std::set<QString> &objects)
{
    Effects effects;
    for (const QString &object : objects)
        effects.push_back({EffectKind::PartlyChecked, {}, object});
    return effects;
}

std::vector<MessageEffect> effectsOfEdit(const VersionResult &before, const VersionResult &after,
                                         const std::vector<TestDifference> &differences,
                                         const RunEvidence &evidence)
{
    if (evidence.doubtful.contains(sourceMetaDataId))
        return {};
    std::set<QString> uncopied = evidence.uncopiedBefore;
    uncopied.insert(evidence.uncopiedAfter.begin(), evidence.uncopiedAfter.end());
    if (failsForUncopiedObject(before.message, after.message, evidence))
        return effectsOfUncopied(uncopied);

    Effects effects = routeEffectsOf(before, after, evidence);
    if (isDecodedDifferently(before, after))
        effects.push_back({EffectKind::OtherEncoding, u"source/encoded"_s});
    const bool hasBothRuns = !before.message.connectorMessages.empty()
        && !after.message.connectorMessages.empty();
    const bool isReplyCertain = hasBothRuns && !evidence.isPostprocessorDoubtful
        && evidence.doubtful.empty() && hasSender(before.channel) && hasSender(after.channel);
    if (isReplyCertain && passesOnNewReply(before, after))
        effects.push_back({EffectKind::ReplyChanges, u"source/response"_s});
    else if (isReplyCertain && repliesToSender(before) && !repliesToSender(after))
        effects.push_back({EffectKind::NoReply, u"source/response"_s});

    const bool hasDoubtfulFailure = !evidence.doubtful.empty()
        && failingConnectorsOf(before.message) != failingConnectorsOf(after.message);
    if (!evidence.hasOtherBlockedCalls && !hasDoubtfulFailure) {
        addValueEffects(after.channel, differences, effects);
        addNewWarnings(before.message, after.message, effects);
        if (effects.empty() && !evidence.isPartial && uncopied.empty())
            effects.push_back({EffectKind::Same});
        std::ranges::copy(effectsOfUncopied(uncopied), std::back_inserter(effects));
    }
    // A setting is the worst effect only if it is all that changes.
    std::ranges::stable_sort(effects, {}, [](const MessageEffect &effect) {
        return std::pair(effect.kind, effect.part.contains(u"/settings/"));
    });
    return effects;
}

std::vector<MessageEffect> effectsOfReplay(const std::vector<TestDifference> &differences)
{
    // A field differs again at each later stage, so only its first one counts.
    Effects effects;
    for (const TestDifference &difference : differences) {
        const QString field = effectField(difference);
        const bool isKnown = !field.isEmpty()
            && std::ranges::count(effects, field, &MessageEffect::field) > 0;
        if (!difference.isIgnored && !isKnown)
            addEffect(effects, {EffectKind::NotReproduced, difference.part, field});
    }
    return effects.empty() ? Effects{{EffectKind::Same}} : effects;
}

} // namespace millrace
