// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/reprocess_planner.h"

#include "engine/message_jobs/routed_copies.h"
#include "engine/model/skipped_destination.h"
#include "engine/store/message_store.h"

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

bool listsDestination(const Value &ids, MetaDataId destination)
{
    return ids.list() && std::ranges::any_of(*ids.list(), [destination](const Value &id) {
               return int(id.toText().toDouble()) == destination;
           });
}

// Returns whether the source has left the destination out, or it was added to the channel later.
bool isOutsideDestinationSet(const ConnectorMessage &source, MetaDataId destination)
{
    const Value set = source.sourceMap.value(MapKey::destinationSet);
    return source.status == MessageStatus::Transformed && set.list()
        && !listsDestination(set, destination);
}

// Returns whether a destination got the message, although it has no row: the user has deleted that.
bool wasDeletedAt(const Message &message, MetaDataId destination)
{
    if (std::ranges::any_of(message.continuations, [destination](const Continuation &next) {
            return next.kind == Continuation::Kind::Removed && next.connector == destination;
        }))
        return true;
    // Only a failed or waiting row leaves that record, and none did in earlier versions.
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    if (!source || source->status != MessageStatus::Transformed || !message.processed
        || isOutsideDestinationSet(*source, destination))
        return false;
    if (source->responseMap.contains(u"d%1"_s.arg(destination)))
        return true;
    const Value set = source->sourceMap.value(MapKey::destinationSet);
    if (!set.list())
        return false;
    // Otherwise, only a failure just before it can have kept the message from it. The channel may
    // have been edited since, but the set has the order in which the message ran.
    const ConnectorMessage *before = nullptr;
    for (const Value &each : *set.list()) {
        const auto id = MetaDataId(each.toText().toDouble());
        if (id == destination)
            break;
        if (const ConnectorMessage *row = connectorAt(message, id))
            before = row;
    }
    return !before || before->status != MessageStatus::Error;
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

// Returns whether sending a message again has failed after a destination had it.
bool hasFailedSince(const Family &family, const Message &delivery, MetaDataId destination)
{
    return std::ranges::any_of(family, [&](const Message &member) {
        const ConnectorMessage *row = connectorAt(member, destination);
        return member.messageId > delivery.messageId && row && isOpenFailure(*row);
    });
}

// Returns whether a destination that no member was delivered to is still to get the message.
bool isAwaitedAt(const Family &family, MetaDataId destination)
{
    bool isReached = false;
    bool isSettled = false;
    for (const Message &member : family) {
        const ConnectorMessage *row = connectorAt(member, destination);
        if (!row) {
            isSettled = isSettled || wasDeletedAt(member, destination);
            continue;
        }
        if (isOpenFailure(*row))
            return true;
        isReached = true;
        // By a user, or by a message that was edited or has been pruned since.
        isSettled = isSettled
            || (row->resolvedBy
                && std::ranges::count(family, *row->resolvedBy, &Message::messageId) == 0);
    }
    const ConnectorMessage *source = connectorAt(family.front(), sourceMetaDataId);
    if (isReached || isSettled || !source)
        return !isSettled;
    if (std::ranges::count(skippedDestinations(source->sourceMap), destination,
                           &SkippedDestination::metaDataId)
        > 0)
        return false;
    return std::ranges::none_of(family, hasUnresolvedFailure)
        || !isOutsideDestinationSet(*source, destination);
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
        if (source
            && listsDestination(source->sourceMap.value(MapKey::mayHaveArrivedAt), destination))
            result = std::max(result, SendResult::MayHaveArrived);
    }
    return result;
}

// The rows that say so may be overwritten or deleted before the next repair.
void recordPossibleArrivals(const MessageFacts &facts, ValueMap &sourceMap)
{
    ValueList ids;
    for (const DestinationFacts &destination : facts.destinations) {
        if (destination.result >= SendResult::MayHaveArrived)
            ids.emplace_back(qint32(destination.id));
    }
    if (!ids.empty())
        sourceMap.insert(MapKey::mayHaveArrivedAt, ids);
}

MessageFacts::State stateOf(const Family &family, const Message &selected, const Message *failed)
{
    using enum MessageFacts::State;
    if (!std::ranges::all_of(family, &Message::processed))
        return InProgress;
    if (failed)
        return isOpenFailure(failed->connectorMessages.front()) ? FailedAtSource
                                                                : FailedAtDestination;
    const bool hadFailed = std::ranges::any_of(
        selected.connectorMessages, [](const ConnectorMessage &row) {
            return row.status == MessageStatus::Error && row.sendResult != SendResult::Routed;
        });
    return hadFailed ? Resolved : NeverFailed;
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
                skipped.push_back(contributionOf(*delivery, id));
                isIncomplete = isIncomplete
                    || !skipped.back().responseMap.contains(u"d%1"_s.arg(id));
            } else if (known != inherited.end()) {
                skipped.push_back(*known);
            }
        }
    }
    setSkippedDestinations(step.input.sourceMap, skipped);
}

Result<RawMessage> inputFrom(const Message &message, ReprocessRequest::Target target)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    // Damage at a destination does not matter, and reprocessing is the way to repair it.
    if (source && !source->damage.isEmpty())
        return Error{ErrorCode::Corrupt, source->damage};
    if (!source || !source->raw)
        return Error{ErrorCode::NotFound, u"its raw content is not stored"_s};
    // Overwriting an imported message would turn its remaining failures into this engine's own.
    const bool overwrites = target == ReprocessRequest::Target::Overwrite && !message.importId;
    RawMessage raw;
    raw.content = source->raw->data;
    raw.sourceMap = source->sourceMap;
    raw.sourceMap.remove(MapKey::destinationSet);
    raw.sourceMap.insert(MapKey::reprocessed, true);
    raw.sourceMap.insert(MapKey::replaced, overwrites);
    raw.reprocessing = Reprocessing{message.messageId,
                                    overwrites ? Reprocessing::Target::Overwrite
                                               : Reprocessing::Target::NewMessage};
    return raw;
}

} // namespace

Result<std::vector<Message>> ReprocessPlanner::loadFamily(MessageId id) const
{
    ASSIGN_OR_RETURN(const Message selected, m_reader.load(m_channel.id, id));
    Family family;
    std::set<MessageId> seen;
    std::vector<MessageId> pending{id};
    if (m_request.recipients == ReprocessRequest::Recipients::Undelivered) {
        ASSIGN_OR_RETURN(const auto twins, twinsOf(m_reader, m_channel.id, id));
        for (const MessageSummary &twin : twins) {
            // If the earlier of two had been delivered, the later was a repetition on purpose.
            const MessageOutcome earlier = twin.messageId < id ? twin.outcome()
                                                               : selected.outcome();
            if (earlier == MessageOutcome::Failed && twin.rawSize >= 0 && rawContentOf(selected))
                pending.push_back(twin.messageId);
        }
    }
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
        MessageQuery copies; // These can outlive their original.
        copies.channelId = m_channel.id;
        copies.originalId = {next, next};
        copies.limit = std::numeric_limits<int>::max() / 2;
        ASSIGN_OR_RETURN(const MessagePage page, m_reader.find(copies));
        for (const MessageSummary &copy : page.messages) {
            if (copy.originalId) // Unset for an imported message, whose original is elsewhere.
                pending.push_back(copy.messageId);
        }
        if (member && member->originalId && !member->importId)
            pending.push_back(*member->originalId);
        if (member)
            family.push_back(std::move(*member));
    }
    std::ranges::sort(family, {}, &Message::messageId);
    return family;
}

Result<std::vector<MessageId>> ReprocessPlanner::order(const std::vector<MessageId> &ids,
                                                       const std::stop_token &stop) const
{
    constexpr size_t idsPerQuery = 1000;
    std::map<MessageId, MessageId> originals;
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
            if (const Result<Family> family = loadFamily(copy))
                originals[copy] = family->front().messageId;
        }
    }
    const auto originalOf = [&originals](MessageId id) {
        const auto found = originals.find(id);
        return found == originals.end() ? id : found->second;
    };
    std::vector<MessageId> ordered = ids;
    std::ranges::stable_sort(ordered, {}, originalOf);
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
    ASSIGN_OR_RETURN(const Family family, loadFamily(id));
    const bool isClosedAtSource = std::ranges::any_of(family, [](const Message &member) {
        const ConnectorMessage *source = connectorAt(member, sourceMetaDataId);
        return source && source->resolvedBy == resolvedByUser;
    });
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
        } else if (!isClosedAtSource && isAwaitedAt(family, destination)) {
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
    if (m_request.recipients != ReprocessRequest::Recipients::Undelivered
        || (wanted && wanted->isEmpty()))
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
    const Result<Family> family = loadFamily(oldest); // plan() reports a failure.
    ASSIGN_OR_RETURN(m_newer,
                     NewerDeliveries::read(m_reader, m_channel.id, column->name,
                                           family ? family->front().messageId : oldest, stop));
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

Result<DestinationFacts> ReprocessPlanner::factsAt(const Family &family,
                                                   const ConnectorConfig &destination) const
{
    using enum DestinationFacts::State;
    const MetaDataId id = destination.metaDataId;
    DestinationFacts facts{id, Unreached, resultOfFailures(family, id)};
    // The pruner has removed the message that failed, so nothing says who has received it.
    if (hasFailedLater(family, [id](const Continuation &next) {
            return next.connector == id && next.kind == Continuation::Kind::Removed;
        }))
        return DestinationFacts{id, Undelivered, SendResult::MayHaveArrived};
    if (const Message *delivery = deliveryTo(family, id)) {
        // Were it Delivered, the repair of another destination would resolve its later failure.
        const bool hasPassedOn = hasFailedLater(
            family, [id](const Continuation &next) { return next.connector == id; });
        facts.state = hasFailedSince(family, *delivery, id) ? FailedSinceDelivery
            : hasPassedOn                                   ? Routed
                                                            : Delivered;
        return facts;
    }
    if (std::ranges::any_of(family, [id](const Message &member) {
            const ConnectorMessage *row = connectorAt(member, id);
            return row && row->sendResult == SendResult::Routed;
        })) {
        facts.state = Routed;
        return facts;
    }
    if (!isAwaitedAt(family, id)) {
        facts.state = Unwanted;
        return facts;
    }
    for (const Message &member : family) {
        if (const ConnectorMessage *source = connectorAt(member, sourceMetaDataId))
            facts.hasNewer = facts.hasNewer
                || m_newer.exist(source->metaData, id, family.front().messageId);
        const ConnectorMessage *row = connectorAt(member, id);
        if (!row || facts.state == Routed)
            continue;
        facts.state = Undelivered;
        if (row->status == MessageStatus::Error
            && destination.transportName == "Channel Writer"_L1) {
            ASSIGN_OR_RETURN(const bool isKept, isKeptByTarget(*row, destination));
            facts.state = isKept ? Routed : Undelivered;
        }
    }
    return facts;
}

Result<ReprocessStep> ReprocessPlanner::plan(
    MessageId id, const std::optional<std::vector<MetaDataId>> &destinations) const
{
    ASSIGN_OR_RETURN(const Family family, loadFamily(id));
    const bool repairs = m_request.recipients == ReprocessRequest::Recipients::Undelivered;
    const Message &selected = *std::ranges::find(family, id, &Message::messageId);
    const auto lastFailure = std::find_if(family.rbegin(), family.rend(), hasUnresolvedFailure);
    const Message *failed = lastFailure == family.rend() ? nullptr : &*lastFailure;
    const Message &message = repairs && failed ? *failed : selected;

    MessageFacts facts{stateOf(family, selected, failed)};
    facts.hasFailedLater = hasFailedLater(family, [](const Continuation &) { return true; });
    for (const ConnectorConfig &destination : m_channel.destinations) {
        if (destination.enabled) {
            ASSIGN_OR_RETURN(facts.destinations.emplace_back(), factsAt(family, destination));
        }
    }
    ReprocessRequest choices = m_request;
    if (destinations)
        choices.destinations = destinations;
    ReprocessStep step{message.messageId, decideReprocessing(facts, choices)};
    step.original = family.front().messageId;
    step.originalReceived = family.front().receivedDate;
    step.isRepairedLater = repairs && hasFailedLater(family, [this](const Continuation &next) {
                               const auto &chosen = m_request.destinations;
                               return next.place.connector
                                   && (!chosen || std::ranges::count(*chosen, next.connector) > 0);
                           });
    if (step.decision.skip != ReprocessDecision::Skip::No)
        return step;

    ASSIGN_OR_RETURN(step.input, inputFrom(message, m_request.target));
    const bool resendsAll = m_request.recipients == ReprocessRequest::Recipients::All
        && step.decision.destinations == requestedDestinations();
    step.input.destinationIds = resendsAll ? m_request.destinations : step.decision.destinations;
    step.input.reprocessing->settledConnectors = step.decision.settled;
    for (const Message &member : family) {
        if (&member != &message)
            step.input.reprocessing->copies.push_back(member.messageId);
    }
    recordPossibleArrivals(facts, step.input.sourceMap);
    if (!resendsAll)
        addSkippedMaps(family, m_channel, step);
    return step;
}

} // namespace millrace
