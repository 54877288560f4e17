// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/reprocess_planner.h"
#include "engine/channel/warnings/message_warnings.h"

#include "engine/model/config/retry_settings.h"
#include "engine/model/config/storage_settings.h"
#include "engine/model/message/earlier_runs.h"
#include "engine/store/message_cursor.h"
#include "engine/store/outcomes/message_relatives.h"

#include <set>

namespace millrace {

namespace {

const Content *rawContentOf(const Message &message)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    return source && source->raw ? &*source->raw : nullptr;
}

// A link to the original does not prove equal input: an edited copy has that link too, and the
// edit may even have changed the patient.
bool haveSameInput(const Message &a, const Message &b)
{
    const Content *first = rawContentOf(a);
    const Content *second = rawContentOf(b);
    if (!first || !second)
        return true;

    const Message &later = a.messageId > b.messageId ? a : b;
    const ConnectorMessage &laterSource = later.connectorMessages.front();
    if (runOf(laterSource).isEdited) {
        const auto variablesOf = [](const Message &each) {
            return passedVariables(each.connectorMessages.front().sourceMap);
        };
        return first->data == second->data && variablesOf(a) == variablesOf(b);
    }

    const bool hasOwnTokens = !later.attachments.empty()
        && laterSource.sourceMap.contains(MapKey::reprocessed);
    return first->data == second->data || hasOwnTokens;
}

bool hasUnresolvedFailure(const Message &message)
{
    return std::ranges::any_of(message.connectorMessages, isOpenFailure<ConnectorMessage>);
}

// Returns whether a message has failed at its source, and all of its destinations have since been
// removed or disabled. Such a message goes to the channel's current destinations instead.
bool hasLostItsDestinations(const Message &message, const ChannelConfig &channel)
{
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    const bool hasOnlyFailedSource = source && isOpenFailure(*source)
        && message.connectorMessages.size() == 1 && runOf(*source).skipped.empty();
    const auto isEnabled = [&channel](MetaDataId id) {
        return channel.connector(id) && channel.connector(id)->enabled;
    };
    return hasOnlyFailedSource
        && std::ranges::none_of(destinationSetOf(source->sourceMap), isEnabled);
}

bool hasOpenFailureAt(const MessageFamily &family, MetaDataId connector)
{
    return std::ranges::any_of(family, [connector](const Message &member) {
        const ConnectorMessage *row = connectorAt(member, connector);
        return row && isOpenFailure(*row);
    });
}

// Returns whether a message of the family has failed downstream, such as in a channel that it was
// routed to. Only the continuations that `wanted` accepts are considered.
bool hasFailedLater(const MessageFamily &family,
                    const std::function<bool(const Continuation &)> &wanted)
{
    return std::ranges::any_of(family, [&wanted](const Message &member) {
        return std::ranges::any_of(member.continuations, [&wanted](const Continuation &next) {
            return next.kind != Continuation::Kind::Repair && next.outcome == MessageOutcome::Failed
                && wanted(next);
        });
    });
}

bool isTakenOutAt(const Message &message, MetaDataId destination)
{
    const ConnectorMessage *row = connectorAt(message, destination);
    return row && isOpenFailure(*row) && row->processingError.endsWith(takenOutNote.trimmed());
}

Timestamp lastStoredTimeOf(const Message &message)
{
    Timestamp last = message.receivedDate;
    for (const ConnectorMessage &row : message.connectorMessages)
        last = std::max({last, row.receivedDate, row.sendDate});
    return last;
}

// Returns the messages of the family that are in a destination's queue, in the queue's order.
std::vector<KeptPlace> queuedAt(const MessageFamily &family, MetaDataId destination)
{
    std::vector<KeptPlace> places;
    for (const Message &member : family) {
        const ConnectorMessage *row = connectorAt(member, destination);
        const bool isQueued = row
            && (row->status == MessageStatus::Queued || row->status == MessageStatus::Pending);
        if (isQueued && !member.importId)
            places.push_back({destination, member.messageId, row->placeInQueue()});
    }
    std::ranges::sort(places, {}, &KeptPlace::place);
    return places;
}

// Like Relatives::otherRunsOf(), but takes only one query for the usual message, which has none.
Result<std::vector<MessageSummary>> loadOtherRuns(MessageReader &reader, const Message &message)
{
    if (!message.originalId) {
        const auto copies = Relatives::copiesOf(reader, message.channelId, message.messageId);
        if (!copies || copies->empty())
            return copies;
    }
    return Relatives::otherRunsOf(reader, message.channelId, message.messageId);
}

bool hasPassedFilterAt(const MessageSummary &message, MetaDataId destination)
{
    const auto row = std::ranges::find(message.connectors, destination,
                                       &ConnectorSummary::metaDataId);
    return row != message.connectors.end() && row->status != MessageStatus::Filtered;
}

DestinationFacts::State stateAt(const MessageFamily &family, MetaDataId id,
                                const ChannelConfig &channel)
{
    using enum DestinationFacts::State;
    const auto isHandedOver = [id](const Message &member) {
        const ConnectorMessage *row = connectorAt(member, id);
        return row && row->sendResult == SendResult::Routed;
    };
    if (!queuedAt(family, id).empty())
        return Waiting;
    if (deliveryTo(family, id) || std::ranges::any_of(family, isHandedOver)) {
        const auto follows = [id](const Continuation &next) { return next.connector == id; };
        return hasFailedLater(family, follows) ? Routed : Delivered;
    }
    if (hasOpenFailureAt(family, id))
        return Failed;

    const auto hasNotReachedIt = [&](const Message &member) {
        return isBlockedByFailure(member, id) || hasLostItsDestinations(member, channel);
    };
    return std::ranges::any_of(family, hasNotReachedIt) ? Unreached : Unwanted;
}

MessageFacts::State stateOf(const MessageFamily &family, const Message &message)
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

Result<void> checkRawContent(const Message &message)
{
    // Damage at a destination does not matter, and reprocessing is the way to repair it.
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    if (source && !source->damage.isEmpty())
        return Error{ErrorCode::Corrupt, source->damage};
    if (!source || !source->raw)
        return Error{ErrorCode::NotFound, u"its raw content is not stored"_s};
    return {};
}

// The response of a filter or of a File Writer has only a status, which says nothing of a patient.
bool hasLeftValues(const SkippedDestination &skipped)
{
    const auto hasText = [](const Value &value) {
        return !value.response() || !value.response()->message.isEmpty();
    };
    return !skipped.channelMap.isEmpty() || std::ranges::any_of(skipped.responseMap, hasText);
}

// Returns the newest of `deliveries` if it was received after the message `id`.
std::optional<Replacement> overtakerAmong(const std::vector<NewerDeliveries::Newest> &deliveries,
                                          MessageId id)
{
    Replacement newest{.reason = ReplacementReason::Overtaken};
    for (const auto &[sent, queued] : deliveries) {
        if (std::max(sent, queued) > newest.by) {
            newest.by = std::max(sent, queued);
            newest.wasSent = sent >= queued;
        }
    }
    return newest.by > id ? std::optional(newest) : std::nullopt;
}

} // namespace

// The message to send again, and the related messages that affect the choice of destinations.
struct ReprocessPlanner::Subject
{
    Message message;
    MessageFamily family = {}; // What the new run replaces. For a repair, that is only `message`.
    MessageFamily withCopies = {}; // Also has the runs that a repair takes skipped responses from.
    MessageId original = 0; // The oldest stored message that it is a copy of, or itself.
    MessageId firstId = 0; // See ReprocessStep.
    Timestamp originalReceived = 0;
    std::vector<MessageSummary> otherRuns = {}; // Its originals and all copies, even edited ones.
    bool mayHaveRelatives = true; // See MessageCursor.
};

Result<MessageFamily> ReprocessPlanner::loadFamily(const Message &selected) const
{
    const MessageId id = selected.messageId;
    MessageFamily family;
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
        if (member && !haveSameInput(selected, *member))
            continue;

        ASSIGN_OR_RETURN(const auto copies, Relatives::copiesOf(m_reader, m_channel.id, next));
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

Result<MessageFamily> ReprocessPlanner::loadSuccessors(const Message &message) const
{
    MessageFamily found{message};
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
    MessageCursor single(m_reader, m_channel.id, {&id, 1});
    return nextSubject(single);
}

Result<ReprocessPlanner::Subject> ReprocessPlanner::nextSubject(MessageCursor &messages) const
{
    const bool isEdited = m_request.recipients == ReprocessRequest::Recipients::Edited;
    Subject subject;
    Message &message = subject.message;
    ASSIGN_OR_RETURN(message, messages.next());

    MessageFamily successors;
    if (m_request.isRepair() || isEdited) {
        ASSIGN_OR_RETURN(successors, loadSuccessors(message));
    }
    if (m_request.isRepair()) {
        // If a successor has taken over the message's failure, repair that successor instead.
        const auto holder = std::ranges::find_if(successors, hasUnresolvedFailure);
        if (!hasUnresolvedFailure(message) && holder != successors.end())
            message = *holder;
    }

    subject.withCopies = {message};
    subject.mayHaveRelatives = !successors.empty() || messages.mayHaveRelatives();
    if (subject.mayHaveRelatives) {
        ASSIGN_OR_RETURN(subject.otherRuns, loadOtherRuns(m_reader, message));
        if (!m_request.isRepair() || message.originalId || !successors.empty()) {
            ASSIGN_OR_RETURN(subject.withCopies, loadFamily(message));
        }
    }
    subject.original = subject.withCopies.front().messageId;
    subject.originalReceived = subject.withCopies.front().receivedDate;
    subject.firstId = subject.original;
    for (const MessageSummary &other : subject.otherRuns) {
        if (other.messageId < subject.firstId) {
            subject.firstId = other.messageId;
            subject.originalReceived = other.receivedDate;
        }
    }

    if (m_request.isRepair()) {
        // Older messages of the family are not needed: a copy's record has their map changes, and
        // an edited copy must not use them.
        std::erase_if(subject.withCopies, [&message](const Message &member) {
            return member.messageId < message.messageId;
        });
        subject.family = {message};
        return subject;
    }

    // If the message is edited and resent twice, the second copy must take over the failure of the
    // first. So the successors join the family.
    subject.family = subject.withCopies;
    for (Message &successor : successors) {
        if (std::ranges::count(subject.family, successor.messageId, &Message::messageId) == 0)
            subject.family.push_back(std::move(successor));
    }
    return subject;
}

Result<std::vector<MessageId>> ReprocessPlanner::order(const std::vector<MessageId> &ids,
                                                       const std::stop_token &stop) const
{
    constexpr size_t idsPerQuery = 1000;
    std::map<MessageId, MessageId> originals;
    std::map<MessageId, MessageId> firstIds;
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
            const Result<MessageFamily> family = message ? loadFamily(*message) : message.error();
            if (!family)
                continue;
            originals[copy] = family->front().messageId;
            ASSIGN_OR_RETURN(const auto first,
                             Relatives::oldestOriginalOf(m_reader, m_channel.id, originals[copy]));
            if (first)
                firstIds[copy] = first->messageId;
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
        const MessageId first = firstIds.contains(id) ? firstIds.at(id) : id;
        return std::tuple(first, originalOf(id), unreadable.contains(id));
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

QString ReprocessPlanner::version() const
{
    return u"%1/%2"_s.arg(m_channel.revision).arg(QLatin1String(m_check.inputs().digest().toHex()));
}

Result<QString> ReprocessPlanner::findOutdated(const std::vector<MessageId> &ids,
                                               const std::stop_token &stop)
{
    const std::optional<QString> &wanted = m_request.keyColumn;
    if (wanted && wanted->isEmpty())
        return QString();

    const auto column = std::ranges::find_if(
        m_channel.metaDataColumns, [name = wanted.value_or(u"MRN"_s)](const MetaDataColumn &each) {
            return each.name.compare(name, Qt::CaseInsensitive) == 0;
        });
    const bool hasColumn = column != m_channel.metaDataColumns.end();
    if (!hasColumn && wanted && *wanted != patientField) {
        return Error{
            ErrorCode::Invalid,
            u"Channel \"%1\" has no custom metadata column %2"_s.arg(m_channel.name, *wanted)};
    }

    // Without their Raw content, only a column says whom the delivered messages were about.
    const bool keepsRaw = StorageSettings::forMode(m_channel.storageMode).storeRaw
        && (!m_channel.removeContentOnCompletion || m_channel.removeOnlyFilteredOnCompletion);
    const NewerDeliveries::Key key{.readsRaw = keepsRaw && !(wanted && hasColumn),
                                   .column = hasColumn ? column->name : QString()};
    if (!hasColumn && !keepsRaw)
        return QString();
    if (m_request.recipients == ReprocessRequest::Recipients::All) {
        for (const MessageId id : ids)
            m_copied.try_emplace(id);
    }

    const MessageId oldest = ids.front();
    const Result<Subject> first = loadSubject(oldest); // plan() reports a failure.
    m_newer = std::make_unique<NewerDeliveries>(
        m_reader, m_channel.id, key, first ? std::min(first->firstId, oldest) : oldest, stop);
    ASSIGN_OR_RETURN(const bool hasIdentifiers, m_newer->prepareFor(ids));
    return hasIdentifiers ? patientField : key.column;
}

Result<bool> ReprocessPlanner::isKeptByTarget(const ConnectorMessage &row,
                                              const ConnectorConfig &writer) const
{
    // Look only in the Channel Writer's own target, because the destination's scripts may have
    // routed to other channels too. If the target is a template, it can be any of those channels.
    const ChannelId named = writer.properties.trimmed("channelId");
    std::vector<ChannelId> targets{named};
    if (named.contains(u'$')) {
        ASSIGN_OR_RETURN(targets, m_reader.routingTargets(m_channel.id));
    }

    const auto isKept = [](const MessageSummary &routed) {
        const MessageOutcome outcome = routed.outcome();
        const bool canBeRepaired = routed.rawSize >= 0;
        return outcome != MessageOutcome::Filtered
            && (outcome != MessageOutcome::Failed || canBeRepaired);
    };
    const MessageOrigin sender{m_channel.id, row.messageId, row.metaDataId};
    for (const ChannelId &target : targets) {
        ASSIGN_OR_RETURN(const auto routed,
                         Relatives::routedBy(m_reader, sender, target, row.receivedDate));
        if (std::ranges::any_of(routed, isKept))
            return true;
    }
    return false;
}

Result<DownstreamFacts> ReprocessPlanner::downstreamOf(const MessageFamily &family,
                                                       MetaDataId connector) const
{
    DownstreamFacts facts;
    for (const Message &member : family) {
        for (const Continuation &next : member.continuations) {
            if (next.kind == Continuation::Kind::Repair || next.connector != connector)
                continue;
            facts.isWaiting = facts.isWaiting || next.outcome == MessageOutcome::Waiting;

            const Continuation::Place &place = next.place;
            if (next.outcome == MessageOutcome::Waiting && place.kind == Continuation::Kind::Routed
                && place.messageId > 0)
                facts.waitingMessage = place;
            if (next.outcome != MessageOutcome::Failed || place.kind != Continuation::Kind::Routed
                || !place.connector)
                continue;
            // Without Raw content there, only a copy from here can make up for the failure.
            ASSIGN_OR_RETURN(const auto failed,
                             Relatives::summaryOf(m_reader, place.channelId, place.messageId));
            if (failed && failed->rawSize >= 0)
                facts.failure = std::max(facts.failure, std::optional(place.sendResult));
            if (failed && !m_request.isRepair()) { // A repair meets it in the other channel.
                const Result<Message> routed = m_reader.load(place.channelId, place.messageId);
                facts.isTakenOut |= routed && isTakenOutAt(*routed, *place.connector);
            }
        }
    }
    return facts;
}

Result<DestinationFacts> ReprocessPlanner::factsAt(const Subject &subject,
                                                   const ConnectorConfig &destination) const
{
    const Message &message = subject.message;
    const MetaDataId id = destination.metaDataId;
    DestinationFacts facts{.id = id, .preceding = precedingInChain(m_channel, id)};
    const ConnectorMessage *row = connectorAt(message, id);
    facts.hasRun = row || message.originalId;
    ASSIGN_OR_RETURN(facts.downstream, downstreamOf(subject.family, id));

    // The pruner has removed the message that failed, so nothing says who has received it.
    const auto isPruned = [id](const Continuation &next) {
        return next.connector == id && next.kind == Continuation::Kind::Removed;
    };
    if (hasFailedLater(subject.family, isPruned)) {
        facts.state = DestinationFacts::State::Failed;
        facts.result = SendResult::MayHaveArrived;
        return facts;
    }

    facts.state = stateAt(subject.family, id, m_channel);
    for (const Message &member : subject.family) {
        facts.result = std::max(facts.result, resultOfFailures(member, id));
        facts.isTakenOut |= facts.lacksMessage() && isTakenOutAt(member, id);
    }
    if (facts.state == DestinationFacts::State::Waiting)
        facts.content = {StoredContentObstacle::Waiting};

    const auto hasServedIt = [id](const MessageSummary &run) { return hasPassedFilterAt(run, id); };
    if (facts.state == DestinationFacts::State::Unwanted && row
        && row->status == MessageStatus::Filtered
        && std::ranges::none_of(subject.otherRuns, hasServedIt))
        facts.state = DestinationFacts::State::Filtered;
    if (!facts.lacksMessage())
        return facts;

    facts.content = m_check.judge(message, id);
    if (row && row->status == MessageStatus::Error
        && destination.transportName == "Channel Writer"_L1) {
        ASSIGN_OR_RETURN(const bool isKept, isKeptByTarget(*row, destination));
        if (isKept)
            facts.state = DestinationFacts::State::Routed;
    }
    return facts;
}

Result<MessageFacts> ReprocessPlanner::factsOf(const Subject &subject) const
{
    MessageFacts facts{stateOf(subject.family, subject.message)};
    facts.hasFailedLater = hasFailedLater(subject.family,
                                          [](const Continuation &) { return true; });
    facts.isImported = subject.message.importId.has_value();
    facts.hasPostprocessor = m_check.hasPostprocessor();
    ASSIGN_OR_RETURN(facts.downstream, downstreamOf(subject.family, sourceMetaDataId));

    for (const ConnectorConfig &destination : m_channel.destinations) {
        if (destination.enabled) {
            ASSIGN_OR_RETURN(facts.destinations.emplace_back(), factsAt(subject, destination));
        }
    }
    RETURN_IF_ERROR(addReplacements(subject, facts));
    return facts;
}

Result<void> ReprocessPlanner::addReplacements(const Subject &subject, MessageFacts &facts) const
{
    // A copy may have taken the failures over.
    const MessageFamily &family = subject.family;
    const auto holder = std::ranges::find_if(family.rbegin(), family.rend(), hasUnresolvedFailure);
    const Message &message = holder == family.rend() ? subject.message : *holder;

    std::vector<MetaDataId> lacking;
    for (const DestinationFacts &destination : facts.destinations) {
        // A resolved earlier try is still a duplicate, and a corrected message is still wrong.
        const ConnectorMessage *row = connectorAt(message, destination.id);
        if (!row)
            row = connectorAt(message, sourceMetaDataId);
        const bool wasResolved = destination.state == DestinationFacts::State::Unwanted && row
            && row->resolvedBy;
        if (destination.lacksMessage() || wasResolved)
            lacking.push_back(destination.id);
    }
    if (lacking.empty() && facts.state == MessageFacts::State::FailedAtSource)
        lacking.push_back(sourceMetaDataId);

    const bool isSubject = message.messageId == subject.message.messageId;
    ASSIGN_OR_RETURN(const auto otherRuns,
                     isSubject ? subject.otherRuns : loadOtherRuns(m_reader, message));
    using Origin = PossibleReplacements::Origin;
    const Origin origin = subject.mayHaveRelatives ? Origin::MayBeRouted : Origin::NotRouted;
    ASSIGN_OR_RETURN(const auto replaced,
                     m_replacements.find(message, origin, otherRuns, m_channel, lacking));
    for (const auto &[id, reason] : replaced) {
        if (id == sourceMetaDataId)
            facts.replacement = reason;
        else
            std::ranges::find(facts.destinations, id, &DestinationFacts::id)->replacement = reason;
    }
    return {};
}

Result<bool> ReprocessPlanner::addNewer(const Subject &subject, MessageFacts &facts) const
{
    const ConnectorMessage *source = connectorAt(subject.message, sourceMetaDataId);
    if (!source || !m_newer)
        return false;
    ASSIGN_OR_RETURN(auto newest, m_newer->newest(*source));
    if (!newest)
        return false;

    for (DestinationFacts &destination : facts.destinations) {
        // A message that keeps its place stays ahead of the queued ones.
        const bool isWaiting = destination.state == DestinationFacts::State::Waiting;
        const bool keepsPlace = isWaiting && replacesQueued();
        MessageId newer = 0;
        for (const auto &[sent, queued] : (*newest)[destination.id].related) {
            const MessageId other = keepsPlace ? sent : std::max(sent, queued);
            if (other > subject.firstId && !copiesTo(other, destination.id))
                newer = std::max(newer, other);
        }

        destination.hasNewer = newer > 0;
        const bool mayGoThere = !m_request.isRepair() || destination.lacksMessage() || isWaiting;
        if (destination.hasNewer && mayGoThere)
            facts.newerIds.insert(newer);
        if (m_request.isRepair() && destination.lacksMessage() && !destination.replacement) {
            destination.replacement = overtakerAmong((*newest)[destination.id].overtaking,
                                                     subject.firstId);
        }
    }
    return true;
}

bool ReprocessPlanner::copiesTo(MessageId id, MetaDataId destination) const
{
    const auto found = m_copied.find(id);
    if (found == m_copied.end())
        return false;

    std::optional<std::vector<MetaDataId>> &destinations = found->second;
    if (!destinations) {
        destinations.emplace(); // What cannot be read is not copied.
        const Result<Subject> subject = loadSubject(id);
        const Result<MessageFacts> facts = subject ? factsOf(*subject) : subject.error();
        if (facts && checkRawContent(subject->message))
            destinations = decideReprocessing(*facts, m_request).destinations;
    }
    return std::ranges::count(*destinations, destination) > 0;
}

bool ReprocessPlanner::replacesQueued() const
{
    return m_request.isRepair() || m_request.target == ReprocessRequest::Target::Overwrite
        || m_request.recipients == ReprocessRequest::Recipients::Edited;
}

Result<void> ReprocessPlanner::checkCanOverwrite(const Message &message) const
{
    if (!StorageSettings::forMode(m_channel.storageMode).storeRaw) {
        return Error{ErrorCode::Invalid,
                     u"its raw content would be lost, because the channel no longer stores any"_s};
    }
    if (!m_channel.storeAttachments && !message.attachments.empty()) {
        return Error{ErrorCode::Invalid,
                     u"its attachments would be lost, because the channel no longer stores any"_s};
    }
    if (!message.processed && !runOf(message.connectorMessages.front()).takenOver.empty())
        return Error{ErrorCode::Busy, u"overwriting it would cancel its unfinished repair"_s};
    return {};
}

Result<void> ReprocessPlanner::addInput(const Subject &subject, ReprocessStep &step) const
{
    const Message &message = subject.message;
    const ReprocessDecision &decision = step.decision;
    RETURN_IF_ERROR(checkRawContent(message));
    const bool overwrites = decision.action == ReprocessDecision::Action::Overwrite;
    if (overwrites)
        RETURN_IF_ERROR(checkCanOverwrite(message));

    const auto run = std::make_shared<RunRecord>(
        recordOfNextRun(message, subject.family, decision, m_channel));
    SkippedMaps maps = skippedMapsOf(message, subject.withCopies, decision.fromRaw, m_channel);
    step.lacksMaps = maps.isIncomplete;
    if (decision.action == ReprocessDecision::Action::SendStored) {
        // What each destination has added to the maps cannot be worked out after this send.
        run->skipped = skippedMapsOf(withLatestContent(message, decision.destinations.front()),
                                     subject.withCopies, {}, m_channel)
                           .skipped;
        step.stored = message;
        step.stored.connectorMessages.front().run = run;
        return {};
    }

    run->skipped = std::move(maps.skipped);
    for (const SkippedDestination &skipped : run->skipped) {
        const bool canBeRead = m_check.hasPostprocessor()
            || decision.skippedEarlier.contains(skipped.metaDataId);
        if (canBeRead && hasLeftValues(skipped))
            step.skippedWithValues.insert(skipped.metaDataId);

        for (const QString &server : decision.serversToConfirm) {
            const QByteArray host = server.section(u':', 0, 0).toUtf8();
            if (canBeRead && mapToStored(skipped.channelMap).contains(host))
                step.serversOfSkipped.insert(server);
        }
    }

    const MessageFamily replacedRuns = overwrites ? MessageFamily{message} : subject.family;
    for (const MetaDataId id : decision.destinations) {
        if (replacesQueued())
            std::ranges::copy(queuedAt(replacedRuns, id), std::back_inserter(run->keptPlaces));
    }

    RawMessage &input = step.input;
    input.content = rawContentOf(message)->data;
    input.sourceMap = message.connectorMessages.front().sourceMap;
    input.sourceMap.remove(MapKey::destinationSet);
    input.sourceMap.insert(MapKey::reprocessed, true);
    input.sourceMap.insert(MapKey::replaced, overwrites);
    input.destinationIds = decision.destinations;
    input.run = run;
    input.warnings = warningsOfInput(message.connectorMessages.front());

    Reprocessing &reprocessing = input.reprocessing.emplace(Reprocessing{message.messageId});
    for (const Message &member : subject.family) {
        if (member.messageId != message.messageId)
            reprocessing.copies.push_back(member.messageId);
    }
    if (overwrites)
        reprocessing.target = Reprocessing::Target::Overwrite;
    return {};
}

Result<ReprocessStep::Routes> ReprocessPlanner::routesOfScripts(const Message &message,
                                                                MetaDataId id) const
{
    const ConnectorMessage *row = connectorAt(message, id);
    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    // A preprocessor that has failed has not counted its routes.
    const bool mayHaveRouted = row
        && (row->routes > 0 || (row->isSource() && row->status == MessageStatus::Error));
    // What a Channel Writer has sent itself cannot be told from what its scripts had routed.
    const bool isWriter = id != sourceMetaDataId
        && m_channel.connector(id)->transportName == "Channel Writer"_L1;
    const bool hasEarlierRuns = source && !runOf(*source).earlierStarts.empty();
    ReprocessStep::Routes routes;
    if (!mayHaveRouted && (isWriter || !hasEarlierRuns))
        return routes;

    const auto isOfLastRun = [row](const MessageSummary &routed) {
        return row && routed.receivedDate >= row->receivedDate;
    };
    qint64 unstored = row ? row->routes : 0;
    const MessageOrigin sender{m_channel.id, message.messageId, id};
    ASSIGN_OR_RETURN(const auto targets, m_reader.routingTargets(m_channel.id));
    for (const ChannelId &target : targets) {
        ASSIGN_OR_RETURN(const auto routed,
                         Relatives::routedBy(m_reader, sender, target, message.receivedDate));
        const qint64 ofLastRun = std::ranges::count_if(routed, isOfLastRun);
        if (!routed.empty())
            routes[target] = ofLastRun > 0 ? ofLastRun : std::ssize(routed);
        unstored -= ofLastRun;
    }

    if (unstored > 0)
        routes[ChannelId()] = unstored;
    return routes;
}

Result<void> ReprocessPlanner::addRoutes(const Message &message, ReprocessStep &step) const
{
    std::vector<MetaDataId> connectors = step.decision.fromRaw;
    connectors.push_back(sourceMetaDataId);
    for (const MetaDataId id : connectors) {
        ASSIGN_OR_RETURN(const auto routes, routesOfScripts(message, id));
        for (const auto &[target, count] : routes)
            step.routedAgain[target] += count;
    }
    return {};
}

Result<ReprocessStep> ReprocessPlanner::plan(
    MessageId id, const std::optional<std::vector<MetaDataId>> &destinations) const
{
    ASSIGN_OR_RETURN(const Subject subject, loadSubject(id));
    ASSIGN_OR_RETURN(ReprocessStep step, stepFor(subject, destinations));
    const ReprocessDecision &decision = step.decision;
    if (decision.skip != ReprocessDecision::Skip::No
        || decision.action == ReprocessDecision::Action::Copy)
        return step;

    std::vector<EarlierAttempt> &attempts = decision.action == ReprocessDecision::Action::SendStored
        ? step.stored.connectorMessages.front().earlierAttempts
        : step.input.reprocessing->earlierAttempts;
    attempts = attemptsAfterReplacing(subject.message, decision);
    return step;
}

Result<ReprocessStep> ReprocessPlanner::planForList(MessageCursor &messages) const
{
    ASSIGN_OR_RETURN(const Subject subject, nextSubject(messages));
    return stepFor(subject, std::nullopt);
}

Result<ReprocessStep> ReprocessPlanner::stepFor(
    const Subject &subject, const std::optional<std::vector<MetaDataId>> &destinations) const
{
    ASSIGN_OR_RETURN(MessageFacts facts, factsOf(subject));
    ASSIGN_OR_RETURN(const bool isChecked, addNewer(subject, facts));
    const Message &message = subject.message;

    ReprocessRequest choices = m_request;
    if (!choices.followers)
        choices.followers = requestedDestinations();
    if (destinations)
        choices.destinations = destinations;
    ReprocessStep step{message.messageId, decideReprocessing(facts, choices)};
    step.isUnchecked = !isChecked;
    step.newerIds = facts.newerIds;
    step.original = subject.original;
    step.firstId = subject.firstId;
    step.originalReceived = subject.originalReceived;
    step.isFiltered = std::ranges::count(message.connectorMessages, MessageStatus::Filtered,
                                         &ConnectorMessage::status)
        > 0;

    const auto isOnChosenPath = [&chosen = m_request.destinations](const Continuation &next) {
        return next.place.connector && (!chosen || std::ranges::count(*chosen, next.connector) > 0);
    };
    step.isRepairedLater = m_request.isRepair() && hasFailedLater(subject.family, isOnChosenPath);
    if (step.decision.isChosen())
        RETURN_IF_ERROR(addRoutes(message, step));
    if (step.decision.skip != ReprocessDecision::Skip::No)
        return step;

    RETURN_IF_ERROR(addInput(subject, step));
    if (step.decision.action != ReprocessDecision::Action::Copy)
        step.lastStored = lastStoredTimeOf(message);
    if (m_request.isRepair())
        return step;

    step.isCorrected = std::ranges::any_of(
        subject.otherRuns, [&subject](const MessageSummary &other) {
            return other.isEdited && other.messageId > subject.original
                && std::ranges::count(subject.family, other.messageId, &Message::messageId) == 0;
        });
    return step;
}

} // namespace millrace
