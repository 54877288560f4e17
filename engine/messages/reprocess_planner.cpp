// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/messages/reprocess_planner.h"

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

bool isUnresolvedFailure(const ConnectorMessage &connector)
{
    return connector.status == MessageStatus::Error && !connector.resolvedBy;
}

bool hasUnresolvedFailure(const Message &message)
{
    return std::ranges::any_of(message.connectorMessages, isUnresolvedFailure);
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

// Returns whether the source has left the destination out, or it was added to the channel later.
bool isOutsideDestinationSet(const ConnectorMessage &source, MetaDataId destination)
{
    const Value set = source.sourceMap.value(MapKey::destinationSet);
    return source.status == MessageStatus::Transformed && set.list()
        && std::ranges::none_of(*set.list(), [destination](const Value &id) {
               return int(id.toText().toDouble()) == destination;
           });
}

// Returns whether a destination got the message, although it has no row: the user has deleted that.
bool wasDeletedAt(const Message &message, MetaDataId destination)
{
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

// Returns whether sending a message again has failed after a destination had it.
bool hasFailedSince(const Family &family, const Message &delivery, MetaDataId destination)
{
    return std::ranges::any_of(family, [&](const Message &member) {
        const ConnectorMessage *row = connectorAt(member, destination);
        return member.messageId > delivery.messageId && row && isUnresolvedFailure(*row);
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
        if (isUnresolvedFailure(*row))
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
            if (std::ranges::count(step.destinations, id) > 0) {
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
    const bool overwrites = target == ReprocessRequest::Target::Overwrite;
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
    for (std::vector<MessageId> pending{id}; !pending.empty();) {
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
    if (m_request.recipients == ReprocessRequest::Recipients::Undelivered)
        ordered.erase(std::ranges::unique(ordered, {}, originalOf).begin(), ordered.end());
    return ordered;
}

Timestamp ReprocessPlanner::firstReceived(MessageId id) const
{
    const Result<Family> family = loadFamily(id);
    return family ? family->front().receivedDate : 0;
}

Result<ReprocessStep> ReprocessPlanner::plan(MessageId id) const
{
    using Skip = ReprocessStep::Skip;
    ASSIGN_OR_RETURN(const Family family, loadFamily(id));
    const bool repairs = m_request.recipients == ReprocessRequest::Recipients::Undelivered;
    const Message *message = &*std::ranges::find(family, id, &Message::messageId);
    const auto failed = std::find_if(family.rbegin(), family.rend(), hasUnresolvedFailure);
    if (repairs && !std::ranges::all_of(family, &Message::processed))
        return ReprocessStep{Skip::InProgress};
    if (repairs && failed != family.rend())
        message = &*failed;
    else if (repairs
             && std::ranges::count(message->connectorMessages, MessageStatus::Error,
                                   &ConnectorMessage::status)
                 > 0)
        return ReprocessStep{Skip::Resolved};

    ReprocessStep step;
    std::vector<MetaDataId> settled;
    bool leavesAwaited = false;
    bool skipsUnreached = false;
    bool isDeliveredAnywhere = false;
    for (const ConnectorConfig &destination : m_channel.destinations) {
        const MetaDataId md = destination.metaDataId;
        if (!destination.enabled)
            continue;
        const Message *delivery = deliveryTo(family, md);
        const bool isDelivered = delivery;
        const bool isAwaited = !isDelivered && isAwaitedAt(family, md);
        const bool isChosen = !m_request.destinations
            || std::ranges::count(*m_request.destinations, md) > 0;
        if (isChosen && (isAwaited || !repairs)) {
            step.destinations.push_back(md);
            if (isDelivered)
                step.repeats.push_back(md);
        } else if (delivery && !hasFailedSince(family, *delivery, md)) {
            settled.push_back(md);
        }
        leavesAwaited = leavesAwaited || (isAwaited && !isChosen);
        const auto hasRow = [md](const Message &member) { return connectorAt(member, md); };
        skipsUnreached = skipsUnreached
            || (isAwaited && !isChosen && std::ranges::none_of(family, hasRow));
        isDeliveredAnywhere = isDeliveredAnywhere || isDelivered;
    }
    // A channel can do all of its work in the source.
    const bool repairsOnlySource = failed != family.rend() && !leavesAwaited && !isDeliveredAnywhere
        && isUnresolvedFailure(failed->connectorMessages.front());
    if (repairs && step.destinations.empty() && !repairsOnlySource)
        return ReprocessStep{Skip::Delivered};
    if (!leavesAwaited)
        settled.push_back(sourceMetaDataId);
    // A failure at the source then stays unresolved, unless it is overwritten.
    step.dropsDestination = skipsUnreached && failed != family.rend()
        && (m_request.target == ReprocessRequest::Target::Overwrite
            || !isUnresolvedFailure(failed->connectorMessages.front()));

    ASSIGN_OR_RETURN(step.input, inputFrom(*message, m_request.target));
    step.input.destinationIds = repairs ? step.destinations : m_request.destinations;
    step.input.reprocessing->settledConnectors = settled;
    for (const Message &member : family) {
        if (&member != message)
            step.input.reprocessing->copies.push_back(member.messageId);
    }
    if (repairs)
        addSkippedMaps(family, m_channel, step);
    return step;
}

} // namespace millrace
