// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/reprocess_planner.h"

#include "engine/message_jobs/routed_copies.h"
#include "engine/model/skipped_destination.h"
#include "engine/model/storage_settings.h"

#include <QRegularExpression>

#include <limits>
#include <set>

namespace millrace {

namespace {

// A message with its originals and copies, by ascending ID.
using Family = std::vector<Message>;

const ConnectorMessage *connectorAt(const Message &message, MetaDataId id)
{
    const auto found = std::ranges::find(message.connectorMessages, id,
                                         &ConnectorMessage::metaDataId);
    return found == message.connectorMessages.end() ? nullptr : &*found;
}

const Content *rawContentOf(const Message &message)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    return source && source->raw ? &*source->raw : nullptr;
}

// "Edit and resend" links its message to the original too, but may have made it another patient's.
bool haveSameContent(const Message &a, const Message &b)
{
    const Content *first = rawContentOf(a);
    const Content *second = rawContentOf(b);
    if (!first || !second || first->data == second->data)
        return true;
    // Each copy has its own attachment tokens.
    const Message &later = a.messageId > b.messageId ? a : b;
    return !later.attachments.empty()
        && later.connectorMessages.front().sourceMap.contains(MapKey::reprocessed);
}

bool hasUnresolvedFailure(const Message &message)
{
    return std::ranges::any_of(message.connectorMessages, isOpenFailure<ConnectorMessage>);
}

// Returns the newest member that a destination has sent or queued, or null.
const Message *deliveryTo(const Family &family, MetaDataId destination)
{
    for (auto member = family.rbegin(); member != family.rend(); ++member) {
        const ConnectorMessage *row = connectorAt(*member, destination);
        if (row && row->status != MessageStatus::Error && row->status != MessageStatus::Filtered)
            return &*member;
    }
    return nullptr;
}

bool isSkipped(const ConnectorMessage &source, MetaDataId destination)
{
    return std::ranges::count(skippedDestinations(source.sourceMap), destination,
                              &SkippedDestination::metaDataId)
        > 0;
}

// Returns whether an open failure has kept a message from a destination, which so has no row.
bool isKeptFrom(const Message &message, MetaDataId destination)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    const auto isDeletedRow = [destination](const Continuation &next) {
        return next.kind == Continuation::Kind::Removed && next.connector == destination;
    };
    if (!source || connectorAt(message, destination) || !hasUnresolvedFailure(message)
        || std::ranges::any_of(message.continuations, isDeletedRow))
        return false;
    const ValueMap &map = source->sourceMap;
    const bool hasSet = map.contains(MapKey::destinationSet); // Not in the storage mode Metadata.
    const bool isInSet = !hasSet || listsConnector(map, MapKey::destinationSet, destination);
    if (source->status != MessageStatus::Transformed) {
        return (isOpenFailure(*source) || source->status == MessageStatus::Filtered)
            && (listsConnector(map, MapKey::repairedConnectors, destination)
                || (isInSet && !isSkipped(*source, destination)));
    }
    // A row that has completed leaves no record when it is deleted, but its response does.
    if (!isInSet || source->responseMap.contains(u"d%1"_s.arg(destination)))
        return false;
    // The channel may have been edited since, but the set has the order in which the message ran.
    const ConnectorMessage *before = nullptr;
    for (const MetaDataId id : listedConnectors(map, MapKey::destinationSet)) {
        if (id == destination)
            break;
        if (const ConnectorMessage *row = connectorAt(message, id))
            before = row;
    }
    return before ? isOpenFailure(*before) : !hasSet;
}

// Returns whether a message has failed at its source, and none of the destinations that it was
// received for is left. It is then for those that have replaced them.
bool hasLostItsDestinations(const Message &message, const ChannelConfig &channel)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    return source && isOpenFailure(*source) && message.connectorMessages.size() == 1
        && !source->sourceMap.contains(MapKey::skippedDestinations)
        && std::ranges::none_of(listedConnectors(source->sourceMap, MapKey::destinationSet),
                                [&channel](MetaDataId id) {
                                    return channel.connector(id) && channel.connector(id)->enabled;
                                });
}

bool hasOpenFailureAt(const Family &family, MetaDataId connector)
{
    return std::ranges::any_of(family, [connector](const Message &member) {
        const ConnectorMessage *row = connectorAt(member, connector);
        return row && isOpenFailure(*row);
    });
}

// Returns whether a path has failed beyond the family's own rows, in a way that is `wanted`.
bool hasFailedLater(const Family &family, const std::function<bool(const Continuation &)> &wanted)
{
    return std::ranges::any_of(family, [&wanted](const Message &member) {
        return std::ranges::any_of(member.continuations, [&wanted](const Continuation &next) {
            return next.kind != Continuation::Kind::Repair && next.outcome == MessageOutcome::Failed
                && wanted(next);
        });
    });
}

// Returns whether a destination that no member was delivered to is to get a changed output.
bool isStillWantedAt(const Family &family, MetaDataId destination)
{
    bool isReached = false;
    bool isClosed = false; // By a user, or by a message that was edited or routed in its place.
    for (const Message &member : family) {
        if (isKeptFrom(member, destination))
            return true;
        for (const MetaDataId id : {sourceMetaDataId, destination}) {
            const ConnectorMessage *row = connectorAt(member, id);
            isClosed = isClosed
                || (row && row->resolvedBy
                    && std::ranges::count(family, *row->resolvedBy, &Message::messageId) == 0);
        }
        isReached = isReached || connectorAt(member, destination);
    }
    const ConnectorMessage *source = connectorAt(family.front(), sourceMetaDataId);
    if (hasOpenFailureAt(family, destination))
        return true;
    if (isClosed || isReached || !source)
        return !isClosed;
    // If it was in the set, its row has been deleted or the failure before it has been closed.
    return !isSkipped(*source, destination)
        && (source->status != MessageStatus::Transformed
            || !listsConnector(source->sourceMap, MapKey::destinationSet, destination));
}

// Returns as much of a message as standsIn() needs.
Message statusesOf(const MessageSummary &summary)
{
    Message message;
    message.processed = summary.processed;
    for (const ConnectorSummary &connector : summary.connectors) {
        ConnectorMessage &row = message.connectorMessages.emplace_back();
        row.metaDataId = connector.metaDataId;
        row.status = connector.status;
    }
    return message;
}

// Returns whether a message that was sent in place of another has reached a destination, or still
// owes it that.
bool standsIn(const Message &later, MetaDataId destination)
{
    if (const ConnectorMessage *row = connectorAt(later, destination))
        return row->status != MessageStatus::Filtered;
    return !later.processed
        || std::ranges::count(later.connectorMessages, MessageStatus::Error,
                              &ConnectorMessage::status)
        > 0;
}

// Returns whether `run` has come to the destination of `failed` after it. It has then not taken the
// failure over only because that was still waiting in the queue.
bool hasFollowed(const MessageSummary &run, const ConnectorMessage &failed)
{
    return std::ranges::any_of(run.connectors, [&failed](const ConnectorSummary &row) {
        return row.metaDataId == failed.metaDataId && row.receivedDate > failed.receivedDate
            && row.status != MessageStatus::Filtered;
    });
}

bool mentions(const PropertyTree &tree, const QRegularExpression &pattern)
{
    return QString::fromUtf8(tree.text).contains(pattern)
        || std::ranges::any_of(tree.children, [&pattern](const PropertyTree &child) {
               return mentions(child, pattern);
           });
}

bool hasResponseSteps(const ConnectorConfig &destination)
{
    return destination.responseTransformer && !destination.responseTransformer->steps.empty();
}

// Returns whether what `later` sends may depend on the send of `earlier`, in the same chain. A
// wrong yes only makes the scripts run again.
bool mayUseResultOf(const ConnectorConfig &later, const ConnectorConfig &earlier)
{
    if (earlier.transportName == "JavaScript Writer"_L1
        || earlier.properties.flag("useScript", false) || hasResponseSteps(earlier))
        return true;
    const QRegularExpression response(uR"(responseMap|\$r\(|\bd%1\b)"_s.arg(earlier.metaDataId));
    const auto readsResponse = [&response](const ScriptElement &element) {
        return mentions(element.properties, response);
    };
    return mentions(later.properties, response)
        || std::ranges::any_of(later.filter.rules, readsResponse)
        || std::ranges::any_of(later.transformer.steps, readsResponse);
}

// Returns whether only the send has failed, and the Sent content is what `basis` would make.
bool canRepeat(const Message &message, const ConnectorMessage &row,
               const ConnectorConfig &destination, const QString &basis)
{
    const DestinationSettings settings = DestinationSettings::from(destination.properties);
    const bool transformsInQueue = settings.queueEnabled && settings.regenerateTemplate
        && settings.includeFilterTransformer;
    return isOpenFailure(row) && row.sendAttempts > 0 && row.sent && row.basis == basis
        && !basis.isEmpty() && !transformsInQueue && row.damage.isEmpty()
        && message.connectorMessages.front().damage.isEmpty();
}

// Returns the result of all attempts at a destination that have not ended as SENT.
SendResult resultOfFailures(const Family &family, MetaDataId destination)
{
    SendResult result = SendResult::NotSent;
    for (const Message &member : family) {
        const ConnectorMessage *row = connectorAt(member, destination);
        if (row && row->status != MessageStatus::Sent)
            result = std::max(result, row->sendResult);
        const ConnectorMessage *source = connectorAt(member, sourceMetaDataId);
        if (source && listsConnector(source->sourceMap, MapKey::mayHaveArrivedAt, destination))
            result = std::max(result, SendResult::MayHaveArrived);
    }
    return result;
}

// The rows that say so may be overwritten or deleted before the next repair.
void recordPossibleArrivals(const MessageFacts &facts, ValueMap &sourceMap)
{
    std::vector<MetaDataId> ids = listedConnectors(sourceMap, MapKey::mayHaveArrivedAt);
    for (const DestinationFacts &destination : facts.destinations) {
        if (destination.result >= SendResult::MayHaveArrived
            && std::ranges::count(ids, destination.id) == 0)
            ids.push_back(destination.id);
    }
    setListedConnectors(sourceMap, MapKey::mayHaveArrivedAt, ids);
}

MessageFacts::State stateOf(const Family &family, const Message &message)
{
    using enum MessageFacts::State;
    if (!std::ranges::all_of(family, &Message::processed))
        return InProgress;
    if (hasOpenFailureAt(family, sourceMetaDataId))
        return FailedAtSource;
    if (std::ranges::any_of(family, hasUnresolvedFailure))
        return FailedAtDestination;
    const bool hadFailed = std::ranges::any_of(
        message.connectorMessages, [](const ConnectorMessage &row) {
            return row.status == MessageStatus::Error && row.sendResult != SendResult::Routed;
        });
    return hadFailed ? Resolved : NoFailure;
}

// Returns the Reprocessing::repaired of a run that takes over the failures of `failed`.
std::vector<MetaDataId> repairedBy(const ReprocessDecision &decision, const Family &failed,
                                   const Message &message)
{
    std::vector<MetaDataId> repaired = decision.owed;
    // An overwrite keeps the rows of the other destinations.
    if (decision.way == ReprocessDecision::Way::Overwrite)
        std::erase_if(repaired, [&message](MetaDataId id) { return connectorAt(message, id); });
    if (hasOpenFailureAt(failed, sourceMetaDataId))
        repaired.push_back(sourceMetaDataId);
    for (const MetaDataId id : decision.destinations) {
        // Its own failure has been replaced by one that has kept the message from it.
        const auto hadFailed = [id](const Message &member) {
            return isKeptFrom(member, id)
                && listsConnector(member.connectorMessages.front().sourceMap,
                                  MapKey::repairedConnectors, id);
        };
        if (hasOpenFailureAt(failed, id) || std::ranges::any_of(failed, hadFailed))
            repaired.push_back(id);
    }
    return repaired;
}

// Returns the earlier attempts of a message after the source and `replaced` have been overwritten.
std::vector<EarlierAttempt> attemptsAfterOverwrite(
    const Message &message, const std::optional<std::vector<MetaDataId>> &replaced)
{
    std::vector<EarlierAttempt> attempts = message.connectorMessages.front().earlierAttempts;
    for (const ConnectorMessage &row : message.connectorMessages) {
        if (row.status == MessageStatus::Error
            && (row.isSource() || !replaced || std::ranges::count(*replaced, row.metaDataId) > 0))
            attempts.push_back(attemptOf(row));
    }
    return attempts;
}

// Adds the failures that were closed in favor of a message, and that `connectors` have yet to
// answer for by routing it.
void addInheritedFailures(const ConnectorMessage &source, std::vector<MetaDataId> connectors,
                          std::vector<EarlierFailure> &failures)
{
    if (isOpenFailure(source))
        connectors.push_back(sourceMetaDataId);
    for (const EarlierFailure &inherited : earlierFailures(source.sourceMap)) {
        for (const MetaDataId id : connectors) {
            const auto isSame = [&](const EarlierFailure &known) {
                return known.via == id && known.channelId == inherited.channelId
                    && known.messageId == inherited.messageId;
            };
            if ((inherited.via == id || inherited.via == EarlierFailure::anyConnector)
                && std::ranges::none_of(failures, isSame))
                failures.emplace_back(inherited).via = id;
        }
    }
}

ValueMap entriesChangedSince(const ValueMap &before, const ValueMap &after)
{
    const auto stored = [](const Value &value) { return mapToStored({{QString(), value}}); };
    ValueMap changed;
    for (auto entry = after.begin(); entry != after.end(); ++entry) {
        if (!before.contains(entry.key()) || stored(before[entry.key()]) != stored(entry.value()))
            changed.insert(entry.key(), entry.value());
    }
    return changed;
}

// The rest of a destination's maps came from the connectors before it, which may now run again
// and set other values.
SkippedDestination contributionOf(const Message &message, MetaDataId destination)
{
    const ConnectorMessage &row = *connectorAt(message, destination);
    const ConnectorMessage *before = &message.connectorMessages.front();
    for (const ConnectorMessage &other : message.connectorMessages) {
        if (!other.isSource() && other.chainId == row.chainId && other.orderId < row.orderId
            && (before->isSource() || other.orderId > before->orderId))
            before = &other;
    }
    // The source's stored response map has the entries of all destinations.
    return {.metaDataId = destination,
            .channelMap = entriesChangedSince(before->channelMap, row.channelMap),
            .responseMap = entriesChangedSince(
                before->isSource() ? ValueMap() : before->responseMap, row.responseMap)};
}

// Adds to the source map what the destinations that have the message left for those that get it.
void addSkippedMaps(const Family &family, const ChannelConfig &channel, ReprocessStep &step)
{
    const std::vector<SkippedDestination> inherited = skippedDestinations(step.input.sourceMap);
    std::vector<SkippedDestination> skipped;
    for (const auto &chain : destinationChains(channel)) {
        bool isIncomplete = false;
        for (const ChainPosition &position : chain) {
            const MetaDataId id = position.metaDataId;
            const auto known = std::ranges::find(inherited, id, &SkippedDestination::metaDataId);
            const Message *delivery = deliveryTo(family, id);
            if (std::ranges::count(step.decision.destinations, id) > 0) {
                step.lacksMaps = step.lacksMaps || isIncomplete;
            } else if (delivery) {
                // After an overwrite, the maps of the source are no longer those that it began
                // with.
                const bool isKnown = known != inherited.end() && !known->responseMap.isEmpty()
                    && delivery->messageId == step.messageId;
                skipped.push_back(isKnown ? *known : contributionOf(*delivery, id));
                isIncomplete = isIncomplete
                    || !skipped.back().responseMap.contains(u"d%1"_s.arg(id));
            } else if (known != inherited.end()) {
                skipped.push_back(*known);
            }
        }
    }
    setSkippedDestinations(step.input.sourceMap, skipped);
}

Result<std::vector<MessageSummary>> copiesOf(MessageReader &reader, const ChannelId &channel,
                                             MessageId id)
{
    MessageQuery query;
    query.channelId = channel;
    query.originalId = {id, id};
    query.limit = std::numeric_limits<int>::max() / 2;
    ASSIGN_OR_RETURN(MessagePage page, reader.find(query));
    // The original of an imported message is elsewhere.
    std::erase_if(page.messages, [](const MessageSummary &copy) { return !copy.originalId; });
    return std::move(page.messages);
}

// Returns whether an earlier channel has made a copy of a message that has led to `id`.
Result<bool> wasResentUpstream(MessageReader &reader, const ChannelId &channel, MessageId id)
{
    ASSIGN_OR_RETURN(const auto route, routeOf(reader, channel, id));
    for (const MessageOrigin &place : route) {
        ASSIGN_OR_RETURN(const auto copies, copiesOf(reader, place.channelId, place.messageId));
        if (!copies.empty())
            return true;
    }
    return false;
}

} // namespace

// A message, and the others that bear on where it is sent again.
struct ReprocessPlanner::Subject
{
    Message message;
    Family family = {}; // Includes `message`. For a repair, there is no other.
    MessageId original = 0; // The oldest stored message that it is a copy of, or itself.
    Timestamp originalReceived = 0;
    Family retries = {}; // Equal messages from its sender whose failures it takes over.
    Family later = {}; // What its sender has sent in its place since: retries, or corrections.
    bool isDiverted = false; // Whether such a correction has gone to another channel.
    std::vector<MessageSummary> otherRuns = {}; // Its originals and copies, for a repair.
    std::set<MetaDataId> passedOn = {}; // The destinations for which a copy answers.
};

Result<std::vector<Message>> ReprocessPlanner::loadFamily(const Message &selected) const
{
    const MessageId id = selected.messageId;
    Family family;
    std::set<MessageId> seen;
    std::vector<MessageId> pending{id};
    while (!pending.empty()) {
        const MessageId next = pending.back();
        pending.pop_back();
        if (!seen.insert(next).second)
            continue;
        Result<Message> member = next == id ? selected : m_reader.load(m_channel.id, next);
        if (!member && member.error().code != ErrorCode::NotFound)
            return member.error();
        if (member && !haveSameContent(selected, *member))
            continue;
        ASSIGN_OR_RETURN(const auto copies, copiesOf(m_reader, m_channel.id, next));
        for (const MessageSummary &copy : copies) // These can outlive their original.
            pending.push_back(copy.messageId);
        if (member && member->originalId && !member->importId)
            pending.push_back(*member->originalId);
        if (member)
            family.push_back(std::move(*member));
    }
    std::ranges::sort(family, {}, &Message::messageId);
    return family;
}

Result<std::vector<Message>> ReprocessPlanner::loadSuccessors(const Message &message) const
{
    Family found{message};
    for (size_t at = 0; at < found.size(); ++at) {
        for (const ConnectorMessage &row : std::vector(found[at].connectorMessages)) {
            if (!isTakenOver(row.resolvedBy)
                || std::ranges::count(found, *row.resolvedBy, &Message::messageId) > 0)
                continue;
            Result<Message> next = m_reader.load(m_channel.id, *row.resolvedBy);
            if (next)
                found.push_back(std::move(*next));
            else if (next.error().code != ErrorCode::NotFound)
                return next.error();
        }
    }
    found.erase(found.begin());
    return found;
}

Result<ReprocessPlanner::Subject> ReprocessPlanner::loadSubject(MessageId id) const
{
    const bool isEdited = m_request.recipients == ReprocessRequest::Recipients::Edited;
    Subject subject;
    Message &message = subject.message;
    ASSIGN_OR_RETURN(message, m_reader.load(m_channel.id, id));
    Family successors;
    if (m_request.isRepair() || isEdited) {
        ASSIGN_OR_RETURN(successors, loadSuccessors(message));
    }
    if (m_request.isRepair()) {
        // A failure is repaired where it is counted.
        const auto holder = std::ranges::find_if(successors, hasUnresolvedFailure);
        if (!hasUnresolvedFailure(message) && holder != successors.end())
            message = *holder;
    }
    subject.family = {message};
    if (!m_request.isRepair() || message.originalId) {
        ASSIGN_OR_RETURN(subject.family, loadFamily(message));
    }
    subject.original = subject.family.front().messageId;
    subject.originalReceived = subject.family.front().receivedDate;
    if (m_request.isRepair()) {
        subject.family = {message};
    } else {
        for (Message &successor : successors) {
            if (std::ranges::count(subject.family, successor.messageId, &Message::messageId) == 0)
                subject.family.push_back(std::move(successor));
        }
    }
    if (m_request.isRepair() && hasOpenFailureAt(subject.family, sourceMetaDataId)) {
        // Version 1.1 left this failure open until its copies had reached all destinations.
        ASSIGN_OR_RETURN(const auto copies, copiesOf(m_reader, m_channel.id, message.messageId));
        for (const MessageSummary &copy : copies) {
            for (const ConnectorSummary &row : copy.connectors) {
                if (copy.receivedDate >= message.connectorMessages.front().receivedDate)
                    subject.passedOn.insert(row.metaDataId);
            }
        }
    }
    if (!(m_request.isRepair() || isEdited) || !hasUnresolvedFailure(message))
        return subject;
    // A resend upstream has not closed a failure that came later, nor any in version 1.1.
    if (!isEdited) {
        ASSIGN_OR_RETURN(subject.otherRuns, otherRunsOf(m_reader, m_channel.id, message.messageId));
        ASSIGN_OR_RETURN(const auto rerouted,
                         routedInPlaceOf(m_reader, m_channel.id, message.messageId, m_allChannels));
        std::ranges::transform(rerouted.messages, std::back_inserter(subject.later), statusesOf);
        subject.isDiverted = rerouted.isDiverted;
    }
    ASSIGN_OR_RETURN(const bool wasResent,
                     wasResentUpstream(m_reader, m_channel.id, message.messageId));
    const bool wasAnswered = wasAnsweredWithError(message, m_channel);
    if (!wasResent && !wasAnswered)
        return subject;
    ASSIGN_OR_RETURN(Family equal, m_retransmissions.find(message));
    for (Message &other : equal) {
        bool isRerouted = false;
        if (wasResent) {
            ASSIGN_OR_RETURN(isRerouted,
                             areRoutedFromOneOriginal(m_reader, m_channel.id, message.messageId,
                                                      other.messageId));
        }
        if (!isEdited && other.messageId > message.messageId
            && (isRerouted || (wasAnswered && !other.originalId)))
            subject.later.push_back(std::move(other));
        else if (hasUnresolvedFailure(other)
                 && (isRerouted || (wasAnswered && wasAnsweredWithError(other, m_channel))))
            subject.retries.push_back(std::move(other));
    }
    return subject;
}

Result<std::vector<MessageId>> ReprocessPlanner::order(const std::vector<MessageId> &ids,
                                                       const std::stop_token &stop) const
{
    constexpr size_t idsPerQuery = 1000;
    std::map<MessageId, MessageId> originals;
    std::set<MessageId> unreadable; // Those with a copy that has outlasted their content.
    for (size_t start = 0; start < ids.size() && !stop.stop_requested(); start += idsPerQuery) {
        MessageQuery query;
        query.channelId = m_channel.id;
        query.ids.assign(ids.begin() + std::ptrdiff_t(start),
                         ids.begin() + std::ptrdiff_t(std::min(ids.size(), start + idsPerQuery)));
        query.originalId.from = 1;
        query.limit = idsPerQuery;
        const Result<std::vector<MessageId>> copies = m_reader.findIds(query);
        if (!copies && copies.error().code == ErrorCode::NotFound)
            break;
        RETURN_IF_ERROR(copies);
        for (const MessageId copy : *copies) {
            // plan() reports a message that cannot be read.
            const Result<Message> message = m_reader.load(m_channel.id, copy);
            const Result<Family> family = message ? loadFamily(*message) : message.error();
            if (!family)
                continue;
            originals[copy] = family->front().messageId;
            for (const Message &member : *family) {
                if (!rawContentOf(member))
                    unreadable.insert(member.messageId);
            }
        }
    }
    const auto originalOf = [&originals](MessageId id) {
        const auto found = originals.find(id);
        return found == originals.end() ? id : found->second;
    };
    std::vector<MessageId> ordered = ids;
    std::ranges::stable_sort(ordered, {}, [&](MessageId id) {
        return std::pair(originalOf(id), unreadable.contains(id));
    });
    if (!m_request.isRepair())
        ordered.erase(std::ranges::unique(ordered, {}, originalOf).begin(), ordered.end());
    return ordered;
}

std::vector<MetaDataId> ReprocessPlanner::requestedDestinations() const
{
    std::vector<MetaDataId> ids;
    for (const ConnectorConfig &destination : m_channel.destinations) {
        if (destination.enabled
            && (!m_request.destinations
                || std::ranges::count(*m_request.destinations, destination.metaDataId) > 0))
            ids.push_back(destination.metaDataId);
    }
    return ids;
}

Result<std::map<MetaDataId, MessageId>> ReprocessPlanner::lastOutputs(MessageId id) const
{
    ASSIGN_OR_RETURN(const Message message, m_reader.load(m_channel.id, id));
    ASSIGN_OR_RETURN(const Family family, loadFamily(message));
    std::map<MetaDataId, MessageId> outputs;
    for (const MetaDataId destination : requestedDestinations()) {
        // The latest that the receiver has or may have. An overwrite keeps its ID, but not its
        // date.
        const ConnectorMessage *latest = nullptr;
        for (const Message &member : family) {
            const ConnectorMessage *row = connectorAt(member, destination);
            if (row && row->status != MessageStatus::Filtered
                && (row->status != MessageStatus::Error
                    || row->sendResult >= SendResult::MayHaveArrived)
                && (!latest || row->receivedDate >= latest->receivedDate))
                latest = row;
        }
        if (latest) {
            outputs[destination] = latest->messageId;
        } else if (isStillWantedAt(family, destination)) {
            outputs[destination] = family.front().messageId;
            for (const Message &member : family) {
                if (connectorAt(member, destination))
                    outputs[destination] = member.messageId;
            }
        }
    }
    return outputs;
}

Result<QString> ReprocessPlanner::findOutdated(MessageId oldest, const std::stop_token &stop)
{
    const std::optional<QString> &wanted = m_request.keyColumn;
    if (!m_request.isRepair() || (wanted && wanted->isEmpty()))
        return QString();
    const auto column = std::ranges::find_if(
        m_channel.metaDataColumns, [&wanted](const MetaDataColumn &each) {
            return wanted ? each.name.compare(*wanted, Qt::CaseInsensitive) == 0
                          : each.name.contains("MRN"_L1) || each.name.contains("PATIENT"_L1);
        });
    if (column == m_channel.metaDataColumns.end()) {
        if (!wanted)
            return QString();
        return Error{
            ErrorCode::Invalid,
            u"Channel \"%1\" has no custom metadata column %2"_s.arg(m_channel.name, *wanted)};
    }
    const Result<Subject> first = loadSubject(oldest); // plan() reports a failure.
    ASSIGN_OR_RETURN(m_newer,
                     NewerDeliveries::read(m_reader, m_channel.id, column->name,
                                           first ? std::min(first->original, oldest) : oldest,
                                           stop));
    return column->name;
}

Result<bool> ReprocessPlanner::isKeptByTarget(const ConnectorMessage &row,
                                              const ConnectorConfig &writer) const
{
    // The destination's scripts may have routed to other channels, so those count only if the
    // target is a template.
    const ChannelId named = writer.properties.trimmed("channelId");
    MessageQuery query;
    query.routedFrom = MessageOrigin{m_channel.id, row.messageId};
    for (const ChannelId &target : named.contains(u'$') ? m_allChannels : std::vector{named}) {
        query.channelId = target;
        const Result<MessagePage> page = m_reader.find(query);
        if (!page && page.error().code == ErrorCode::NotFound)
            continue;
        RETURN_IF_ERROR(page);
        for (const MessageSummary &routed : page->messages) {
            // An older one belongs to an earlier run that has been overwritten.
            if (routed.origin->metaDataId != row.metaDataId
                || routed.receivedDate < row.receivedDate)
                continue;
            const MessageOutcome outcome = routed.outcome();
            const bool canBeRepaired = routed.rawSize >= 0;
            if (outcome != MessageOutcome::Filtered
                && (outcome != MessageOutcome::Failed || canBeRepaired))
                return true;
        }
    }
    return false;
}

Result<DestinationFacts> ReprocessPlanner::factsAt(const Subject &subject,
                                                   const ConnectorConfig &destination) const
{
    using enum DestinationFacts::State;
    const Family &family = subject.family;
    const MetaDataId id = destination.metaDataId;
    // The pruner has removed the message that failed, so nothing says who has received it.
    if (hasFailedLater(family, [id](const Continuation &next) {
            return next.connector == id && next.kind == Continuation::Kind::Removed;
        }))
        return DestinationFacts{id, Failed, SendResult::MayHaveArrived};
    DestinationFacts facts{id, Unwanted, resultOfFailures(family, id)};
    const bool isHandedOver = std::ranges::any_of(family, [id](const Message &member) {
        const ConnectorMessage *row = connectorAt(member, id);
        return row && row->sendResult == SendResult::Routed;
    });
    if (deliveryTo(family, id) || isHandedOver) {
        const auto follows = [id](const Continuation &next) { return next.connector == id; };
        facts.state = hasFailedLater(family, follows) ? Routed : Delivered;
        return facts;
    }
    if (hasOpenFailureAt(family, id)) {
        facts.state = Failed;
    } else if (std::ranges::any_of(family,
                                   [&](const Message &member) {
                                       return isKeptFrom(member, id)
                                           || hasLostItsDestinations(member, m_channel);
                                   })
               && !subject.passedOn.contains(id)) {
        facts.state = Unreached;
    } else {
        return facts;
    }
    const Message &message = subject.message;
    const ConnectorMessage *row = connectorAt(message, id);
    const auto supersedes = [row](const MessageSummary &run) {
        return row && hasFollowed(run, *row);
    };
    if (subject.isDiverted
        || std::ranges::any_of(subject.later, [id](const Message &m) { return standsIn(m, id); })
        || std::ranges::any_of(subject.otherRuns, supersedes)) {
        facts.state = Retransmitted;
        return facts;
    }
    facts.result = std::max(facts.result, resultOfFailures(subject.retries, id));
    if (const ConnectorMessage *source = connectorAt(message, sourceMetaDataId))
        facts.hasNewer = m_newer.exist(source->metaData, id, subject.original);
    if (!row)
        return facts;
    if (row->status == MessageStatus::Error && destination.transportName == "Channel Writer"_L1) {
        ASSIGN_OR_RETURN(const bool isKept, isKeptByTarget(*row, destination));
        facts.state = isKept ? Routed : facts.state;
    }
    facts.canRepeat = canRepeat(message, *row, destination, m_basis);
    for (const ConnectorMessage &other : message.connectorMessages) {
        const ConnectorConfig *earlier = m_channel.connector(other.metaDataId);
        if (facts.canRepeat && !other.isSource() && isOpenFailure(other) && earlier
            && other.chainId == row->chainId && other.orderId < row->orderId
            && mayUseResultOf(destination, *earlier))
            facts.inputs.push_back(other.metaDataId);
    }
    return facts;
}

Result<MessageFacts> ReprocessPlanner::factsOf(const Subject &subject) const
{
    MessageFacts facts{stateOf(subject.family, subject.message)};
    facts.hasFailedLater = hasFailedLater(subject.family,
                                          [](const Continuation &) { return true; });
    facts.isRetransmitted = subject.isDiverted
        || std::ranges::any_of(subject.later, [](const Message &later) {
                                return standsIn(later, sourceMetaDataId);
                            });
    facts.isImported = subject.message.importId.has_value();
    for (const ConnectorConfig &destination : m_channel.destinations) {
        if (destination.enabled) {
            ASSIGN_OR_RETURN(facts.destinations.emplace_back(), factsAt(subject, destination));
        }
    }
    return facts;
}

Result<void> ReprocessPlanner::addInput(const Subject &subject, const MessageFacts &facts,
                                        ReprocessStep &step) const
{
    using Way = ReprocessDecision::Way;
    const Message &message = subject.message;
    const ReprocessDecision &decision = step.decision;
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    // Damage at a destination does not matter, and reprocessing is the way to repair it.
    if (source && !source->damage.isEmpty())
        return Error{ErrorCode::Corrupt, source->damage};
    if (!source || !source->raw)
        return Error{ErrorCode::NotFound, u"its raw content is not stored"_s};
    const bool overwrites = decision.way == Way::Overwrite;
    if (overwrites && !StorageSettings::forMode(m_channel.storageMode).storeRaw) {
        return Error{ErrorCode::Invalid,
                     u"its raw content would be lost, because the channel no longer stores any"_s};
    }

    Family failed = subject.family;
    failed.insert(failed.end(), subject.retries.begin(), subject.retries.end());
    std::vector<MessageId> copies;
    for (const Message &member : failed) {
        if (member.messageId != message.messageId)
            copies.push_back(member.messageId);
    }
    std::vector<EarlierFailure> below;
    if (facts.hasFailedLater) {
        std::vector<MessageId> runs;
        for (const Message &member : subject.family)
            runs.push_back(member.messageId);
        ASSIGN_OR_RETURN(below, failuresBelow(m_reader, m_channel.id, runs));
    }
    if (m_request.isRepair())
        addInheritedFailures(*source, decision.destinations, below);
    // A Channel Writer has one route, even if a correction has changed its target.
    for (EarlierFailure &failure : below) {
        const ConnectorConfig *via = m_channel.connector(failure.via);
        if (via && via->transportName == "Channel Writer"_L1 && via->transformer.steps.empty()
            && via->filter.rules.empty() && !hasResponseSteps(*via))
            failure.nextChannel.clear();
    }
    if (decision.way == Way::StoredContent) {
        step.repeated = {message, decision.destinations, copies};
        setEarlierFailures(step.repeated.message.connectorMessages.front().sourceMap, below);
        return {};
    }

    RawMessage &input = step.input;
    input.content = source->raw->data;
    input.sourceMap = source->sourceMap;
    input.sourceMap.remove(MapKey::destinationSet);
    input.sourceMap.insert(MapKey::reprocessed, true);
    input.sourceMap.insert(MapKey::replaced, overwrites);
    setEarlierFailures(input.sourceMap, below);
    recordPossibleArrivals(facts, input.sourceMap);
    const bool resendsAll = m_request.recipients == ReprocessRequest::Recipients::All
        && decision.destinations == requestedDestinations();
    input.destinationIds = resendsAll ? m_request.destinations : decision.destinations;
    input.reprocessing = Reprocessing{
        message.messageId,
        overwrites ? Reprocessing::Target::Overwrite : Reprocessing::Target::NewMessage, copies,
        repairedBy(decision, failed, message),
        overwrites ? attemptsAfterOverwrite(message, input.destinationIds)
                   : std::vector<EarlierAttempt>()};
    if (!resendsAll)
        addSkippedMaps(subject.family, m_channel, step);
    return {};
}

Result<ReprocessStep> ReprocessPlanner::plan(
    MessageId id, const std::optional<std::vector<MetaDataId>> &destinations) const
{
    ASSIGN_OR_RETURN(const Subject subject, loadSubject(id));
    ASSIGN_OR_RETURN(const MessageFacts facts, factsOf(subject));
    ReprocessRequest choices = m_request;
    if (destinations)
        choices.destinations = destinations;
    ReprocessStep step{subject.message.messageId, decideReprocessing(facts, choices)};
    step.original = subject.original;
    step.originalReceived = subject.originalReceived;
    step.isRepairedLater = m_request.isRepair()
        && hasFailedLater(subject.family, [this](const Continuation &next) {
                               const auto &chosen = m_request.destinations;
                               return next.place.connector
                                   && (!chosen || std::ranges::count(*chosen, next.connector) > 0);
                           });
    if (step.decision.skip == ReprocessDecision::Skip::No)
        RETURN_IF_ERROR(addInput(subject, facts, step));
    return step;
}

} // namespace millrace
