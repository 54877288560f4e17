// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/outcomes/message_paths.h"

#include "engine/base/literals.h"
#include "engine/model/message/run_record.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/load_queries.h"
#include "engine/store/message_rows.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/outcomes/problem_queries.h"
#include "engine/store/schema/schema.h"

#include <limits>

namespace millrace {

namespace {

using StepKind = Continuation::Kind;

// Gives each place the last error that the publisher's audit log has for its document.
Result<void> addDocumentErrors(const ChannelRows &channel,
                               const std::map<QString, std::vector<Continuation::Place *>> &places)
{
    // SQLite may allow only 32,766 parameters, and PostgreSQL allows 65,535.
    constexpr qsizetype idsPerQuery = 30'000;
    QVariantList all;
    for (const auto &entry : places)
        all += entry.first;

    // The log has no index of documents, so it is read as few times as possible.
    for (qsizetype first = 0; first < all.size(); first += idsPerQuery) {
        const QVariantList ids = all.mid(first, idsPerQuery);
        const QString sql = u"SELECT document_id, error FROM publish_audit"
                            " WHERE document_id IN (%1) ORDER BY id"_s;
        ASSIGN_OR_RETURN(
            QSqlQuery rows,
            channel.connection.query(sql.arg(QStringList(ids.size(), u"?"_s).join(u',')), ids));

        while (rows.next()) {
            const QString id = rows.value(0).toString();
            const Result<QByteArray> error = channel.codec.decode(
                rows.value(1).toByteArray(), RowIdentity::document(id + u"/error"_s));
            if (!error || error->isEmpty())
                continue;
            for (Continuation::Place *place : places.at(id))
                place->error = QString::fromUtf8(*error);
        }
    }
    return {};
}

// Calls `visit` with lists such as "4,5,7" that are short enough for one query.
Result<void> forEachIdList(std::span<const MessageId> ids,
                           const std::function<Result<void>(const QString &)> &visit)
{
    constexpr size_t idsPerList = 2000;
    for (size_t start = 0; start < ids.size(); start += idsPerList)
        RETURN_IF_ERROR(
            visit(sqlList(ids.subspan(start, std::min(idsPerList, ids.size() - start)))));
    return {};
}

// Returns the tables of another channel, or nothing if it has none.
Result<std::optional<ChannelRows>> otherChannel(const ChannelRows &known, const ChannelId &id)
{
    if (id == known.id)
        return std::optional(known);
    ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(known.connection, id));
    if (!local)
        return std::optional<ChannelRows>();
    return std::optional(ChannelRows{known.connection, known.codec, id, *local, known.serverId});
}

// Returns the channels that have ever stored a message from `sender`.
Result<std::vector<ChannelRows>> targetsOf(const ChannelRows &sender)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        sender.connection.query(u"SELECT c.channel_id, c.local_channel_id FROM channel_route r"
                                " JOIN d_channels c ON c.channel_id = r.target_id"
                                " WHERE r.sender_id = ? ORDER BY c.local_channel_id"_s,
                                {sender.id}));
    std::vector<ChannelRows> targets;
    while (rows.next()) {
        targets.push_back({sender.connection, sender.codec, rows.value(0).toString(),
                           rows.value(1).toLongLong(), sender.serverId});
    }
    return targets;
}

// Returns when the run began that a message's rows describe. Reprocessing in place renews the rows.
Timestamp startOfRun(const MessageSummary &message, MetaDataId connector)
{
    const auto row = std::ranges::find(message.connectors, connector,
                                       &ConnectorSummary::metaDataId);
    return row == message.connectors.end() ? message.receivedDate : row->receivedDate;
}

// Returns whether a message that an earlier run of `sender` has routed still affects the sender's
// outcome. A waiting or failed message always does. An Unconfirmed message does unless a Channel
// Writer has routed a replacement. Router calls do not count as replacements, because the script
// may have routed something else this time.
bool outlastsItsRun(const Continuation &routed, const MessageSummary &sender)
{
    if (routed.outcome != MessageOutcome::Unconfirmed)
        return routed.outcome >= MessageOutcome::Waiting;
    return std::ranges::none_of(sender.connectors, [&routed](const ConnectorSummary &row) {
        return row.metaDataId == routed.connector && row.sendResult == SendResult::Routed;
    });
}

bool hasCountedFailure(const MessageSummary &message)
{
    return std::ranges::any_of(message.connectors, isOpenFailure<ConnectorSummary>)
        || std::ranges::any_of(message.continuations, [](const Continuation &next) {
               return !next.isStoredMessage() && next.outcome == MessageOutcome::Failed;
           });
}

// Returns where `message` has got its `outcome`.
Continuation::Place decidingPlace(const ChannelId &channel, const MessageSummary &message,
                                  MessageOutcome outcome)
{
    Continuation::Place place{.channelId = channel, .messageId = message.messageId};
    if (outcome < MessageOutcome::Unconfirmed)
        return place;

    for (const ConnectorSummary &connector : message.connectors) {
        if (connectorOutcome(connector, message.continuations) == outcome) {
            place.connector = connector.metaDataId;
            place.connectorName = connector.connectorName;
            place.sendResult = connector.sendResult;
            if (outcome == MessageOutcome::Unconfirmed)
                place.doubt = connector.doubt;
            return place;
        }
    }

    const auto next = std::ranges::find(message.continuations, outcome, &Continuation::outcome);
    if (next == message.continuations.end())
        return place;
    if (next->isStoredMessage() || next->kind == StepKind::Removed)
        return next->place;
    place.kind = next->kind;
    return place;
}

// Returns the connector whose open failure has kept `message` from `destination`, if one has.
std::optional<MetaDataId> blockerOf(const Message &message, MetaDataId destination)
{
    if (!isBlockedByFailure(message, destination))
        return std::nullopt;

    const auto &rows = message.connectorMessages;
    const auto first = std::ranges::find_if(rows, isOpenFailure<ConnectorMessage>);
    if (first->isSource())
        return sourceMetaDataId;

    // Other chains may have failed too. The last failure before the destination has ended its own.
    MetaDataId blocker = first->metaDataId;
    for (const MetaDataId id : destinationSetOf(rows.front().sourceMap)) {
        if (id == destination)
            break;
        if (const ConnectorMessage *row = connectorAt(message, id); row && isOpenFailure(*row))
            blocker = id;
    }
    return blocker;
}

// Returns the queries for the messages of one channel that can give `outcome` to their paths.
QStringList seedQueries(LocalChannelId local, MessageOutcome outcome)
{
    const QString indexed =
        u"SELECT message_id FROM d_mm%1 WHERE status IN ('E', 'F', 'P', 'Q') AND "_s.arg(local);
    if (outcome == MessageOutcome::Failed) { // Imported messages are found too.
        return {u"SELECT message_id FROM d_mm%1 WHERE %2 AND resolved_by IS NULL"_s.arg(
            QString::number(local), isFailedConnector())};
    }
    if (outcome == MessageOutcome::Resolved)
        return {indexed + u"status = 'E'"_s};
    return {indexed + u"status IN ('P', 'Q')"_s,
            u"SELECT id FROM d_m%1 WHERE processed = FALSE"_s.arg(local)};
}

} // namespace

// Adds messages to the graph level by level, with a few queries for each channel of a level.
class MessagePaths::Loader
{
public:
    explicit Loader(MessagePaths &paths) : m_paths(paths) {}

    Result<void> run()
    {
        MessagesByChannel level{{m_paths.m_channel.id, m_paths.m_first}};
        while (!level.empty()) {
            MessagesByChannel next;
            for (const auto &[id, ids] : level) {
                ASSIGN_OR_RETURN(const auto channel, otherChannel(m_paths.m_channel, id));
                if (channel)
                    RETURN_IF_ERROR(addSteps(*channel, ids));
            }

            for (const auto &[id, ids] : std::exchange(m_wanted, {})) {
                ASSIGN_OR_RETURN(const auto channel, otherChannel(m_paths.m_channel, id));
                if (channel)
                    RETURN_IF_ERROR(addMessages(*channel, {ids.begin(), ids.end()}, next));
            }
            level = std::move(next);
        }
        return {};
    }

private:
    Result<void> addMessages(const ChannelRows &channel, const std::vector<MessageId> &ids,
                             MessagesByChannel &added)
    {
        return forEachIdList(ids, [&](const QString &list) -> Result<void> {
            ASSIGN_OR_RETURN(auto messages, LoadQueries::outlines(channel, list));
            for (MessageSummary &message : messages) {
                const Address address{channel.id, message.messageId};
                added[channel.id].push_back(message.messageId);
                m_paths.m_nodes.emplace(address, Node{std::move(message)});
            }
            return {};
        });
    }

    Result<void> addSteps(const ChannelRows &channel, const std::vector<MessageId> &ids)
    {
        for (const MessageId id : ids) {
            Node &node = m_paths.m_nodes.at({channel.id, id});
            for (const ConnectorSummary &connector : node.message.connectors)
                addRepair(channel, node, connector.metaDataId, connector.resolvedBy);
        }

        ASSIGN_OR_RETURN(const auto targets, targetsOf(channel));
        const auto addRoutesAndEntries = [&](const QString &list) -> Result<void> {
            for (const ChannelRows &target : targets)
                RETURN_IF_ERROR(addRouted(channel, list, target));
            return addEntries(channel, list);
        };
        RETURN_IF_ERROR(forEachIdList(ids, addRoutesAndEntries));

        for (const MessageId id : ids)
            addGaps(m_paths.m_nodes.at({channel.id, id}));
        return {};
    }

    // Adds a step for each connector that has routed more messages than can be accounted for.
    static void addGaps(Node &node)
    {
        for (const ConnectorSummary &connector : node.message.connectors) {
            if (connector.status == MessageStatus::Error)
                continue;

            const auto isRouteOfThisRun = [&connector](const Step &step) {
                const bool isNotedRemoval = step.kind == StepKind::Removed
                    && step.outcome >= MessageOutcome::Resolved;
                return step.connector == connector.metaDataId && !step.isOfEarlierRun
                    && (step.kind == StepKind::Routed || isNotedRemoval);
            };
            const int byChannelWriter = connector.sendResult == SendResult::Routed ? 1 : 0;
            if (std::ranges::count_if(node.steps, isRouteOfThisRun)
                < connector.routes + byChannelWriter) {
                node.steps.push_back(
                    {StepKind::Removed, connector.metaDataId, {}, MessageOutcome::Unconfirmed});
            }
        }
    }

    Result<void> addRouted(const ChannelRows &sender, const QString &ids, const ChannelRows &target)
    {
        ASSIGN_OR_RETURN(
            QSqlQuery rows,
            target.queryAbout(
                ids,
                u"SELECT id, received_date, origin_message_id, origin_metadata_id FROM d_m%1"
                " WHERE origin_message_id IN (?) AND origin_channel_id = ?"_s.arg(target.local),
                {sender.id}));
        while (rows.next()) {
            Node &node = m_paths.m_nodes.at({sender.id, rows.value(2).toLongLong()});
            const MetaDataId connector = rows.value(3).toInt();
            // A channel that is removed and imported again reuses its IDs.
            const Timestamp routed = rows.value(1).toLongLong();
            Step step{StepKind::Routed, connector, {target.id, rows.value(0).toLongLong()}};
            step.isOfEarlierRun = routed < startOfRun(node.message, connector);
            if (routed >= node.message.receivedDate)
                add(node, std::move(step));
        }
        return {};
    }

    Result<void> addEntries(const ChannelRows &channel, const QString &ids)
    {
        ASSIGN_OR_RETURN(
            QSqlQuery rows,
            channel.queryAbout(
                ids,
                u"SELECT message_id, kind, metadata_id, target_channel_id, target_message_id,"
                " outcome, resolved_by, reference FROM path_entry"
                " WHERE message_id IN (?) AND channel_id = ?"_s,
                {channel.id}));
        while (rows.next()) {
            Node &node = m_paths.m_nodes.at({channel.id, rows.value(0).toLongLong()});
            Step step{
                std::clamp(StepKind(rows.value(1).toInt()), StepKind::Routed, StepKind::Removed),
                rows.isNull(2) ? std::nullopt : std::optional(rows.value(2).toInt()),
                {rows.value(3).toString(), rows.value(4).toLongLong()},
                outcomeFromStored(rows.value(5).toInt()),
                optionalNumber(rows.value(6)),
                rows.value(7).toString()};
            if (step.resolvedBy && step.outcome == MessageOutcome::Failed)
                step.outcome = MessageOutcome::Resolved;
            addRepair(channel, node, step.connector, step.resolvedBy);
            add(node, std::move(step));
        }
        return {};
    }

    // After reprocessing in place, `by` is the message's own ID, which needs no step.
    void addRepair(const ChannelRows &channel, Node &node, std::optional<MetaDataId> connector,
                   const ResolvedBy &by)
    {
        if (isTakenOver(by) && *by != node.message.messageId)
            add(node, {StepKind::Repair, connector, {channel.id, *by}});
    }

    void add(Node &node, Step step)
    {
        if (step.isLink() && !m_paths.m_nodes.contains(step.target))
            m_wanted[step.target.first].insert(step.target.second);
        node.steps.push_back(std::move(step));
    }

    MessagePaths &m_paths;
    std::map<ChannelId, std::set<MessageId>> m_wanted;
};

// Writes the entries that take the place of removed messages on the paths of those that stay.
class MessagePaths::Replacement
{
public:
    using IsRemoved = std::function<bool(const Address &)>;

    Replacement(const ChannelRows &channel, MessageRemoval::Cause cause, IsRemoved isRemoved)
        : m_channel(channel), m_cause(cause), m_isRemoved(std::move(isRemoved))
    {}

    Result<void> replaceMessages(const QString &ids)
    {
        ASSIGN_OR_RETURN(const auto predecessors, predecessorsOf(ids));
        std::vector<MessageId> reached;
        for (const auto &[id, predecessor] : predecessors)
            reached.push_back(id);

        ASSIGN_OR_RETURN(const MessagePaths paths, load(m_channel, reached));
        for (const auto &[id, predecessor] : predecessors) {
            if (paths.outcome(id).value_or(MessageOutcome::Filtered) < MessageOutcome::Resolved)
                continue;
            // No entry is needed, because a routed message that is missing already reads as
            // Unconfirmed.
            if (predecessor.routed
                && paths.placeIn({m_channel.id, id}).doubt == UnconfirmedReason::UnstoredTarget)
                continue;
            std::set<Address> seen;
            RETURN_IF_ERROR(replace(paths, {m_channel.id, id}, predecessor, seen));
        }
        return {};
    }

    Result<void> replaceConnectorMessages(std::span<const MessageId> ids,
                                          const std::vector<MetaDataId> &connectors)
    {
        ASSIGN_OR_RETURN(const auto messages, LoadQueries::outlines(m_channel, sqlList(ids)));
        for (const MessageSummary &message : messages) {
            // Recovery and repairs must be able to tell a deleted row from one that was never made.
            const bool mayRunAgain = message.outcome() >= MessageOutcome::Resolved;
            for (const ConnectorSummary &row : message.connectors) {
                if (!mayRunAgain || std::ranges::count(connectors, row.metaDataId) == 0)
                    continue;

                const MessageOutcome outcome = row.status == MessageStatus::Received
                    ? MessageOutcome::Waiting
                    : connectorOutcome(row, {});
                const Predecessor predecessor{{m_channel.id, message.messageId}, row.metaDataId};
                RETURN_IF_ERROR(addEntry(predecessor, StepKind::Removed, afterRemoval(outcome),
                                         {m_channel.id, 0}));
                if (isTakenOver(row.resolvedBy))
                    RETURN_IF_ERROR(addLink(predecessor, {m_channel.id, *row.resolvedBy}));
            }
        }
        return {};
    }

private:
    // A message that is not being removed, and the connector that links it to a removed message.
    struct Predecessor
    {
        Address address;
        std::optional<MetaDataId> connector;
        std::optional<Timestamp> routed = {}; // When it routed the removed one, if it did.
    };

    Result<std::multimap<MessageId, Predecessor>> predecessorsOf(const QString &ids) const
    {
        // Each query returns the removed message, and the members of a Predecessor.
        const QString queries[] = {
            u"SELECT id, origin_channel_id, origin_message_id, origin_metadata_id, received_date "
            u"FROM d_m%1"
            " WHERE id IN (%2) AND +origin_message_id > 0"_s,
            u"SELECT resolved_by, c.channel_id, message_id, id, NULL FROM d_mm%1, d_channels c"
            " WHERE resolved_by IN (%2) AND resolved_by > 0 AND c.local_channel_id = %1"_s,
            u"SELECT target_message_id, e.channel_id, message_id, metadata_id, NULL"
            " FROM path_entry e JOIN d_channels c ON c.channel_id = target_channel_id"
            " WHERE target_message_id IN (%2) AND c.local_channel_id = %1"_s};

        std::multimap<MessageId, Predecessor> predecessors;
        MessagesByChannel named;
        for (const QString &sql : queries) {
            ASSIGN_OR_RETURN(
                QSqlQuery rows,
                m_channel.connection.query(sql.arg(QString::number(m_channel.local), ids)));
            while (rows.next()) {
                const Predecessor predecessor{
                    {rows.value(1).toString(), rows.value(2).toLongLong()},
                    rows.isNull(3) ? std::nullopt : std::optional(rows.value(3).toInt()),
                    optionalNumber(rows.value(4))};
                if (m_isRemoved(predecessor.address))
                    continue;
                predecessors.emplace(rows.value(0).toLongLong(), predecessor);
                named[predecessor.address.first].push_back(predecessor.address.second);
            }
        }

        std::map<Address, MessageSummary> stored;
        for (const auto &[id, messages] : named) {
            ASSIGN_OR_RETURN(const auto channel, otherChannel(m_channel, id));
            if (!channel)
                continue;
            ASSIGN_OR_RETURN(auto found, LoadQueries::outlines(*channel, sqlList(messages)));
            for (MessageSummary &message : found)
                stored[{id, message.messageId}] = std::move(message);
        }

        std::erase_if(predecessors, [&stored](const auto &entry) {
            const Predecessor &each = entry.second;
            const auto message = stored.find(each.address);
            if (message == stored.end())
                return true;
            const Timestamp lastRun = startOfRun(message->second,
                                                 each.connector.value_or(sourceMetaDataId));
            const bool isOfEarlierRun = each.routed && *each.routed < lastRun;
            return isOfEarlierRun;
        });
        return predecessors;
    }

    // A user who deletes a message closes its failure. The pruner does not.
    MessageOutcome afterRemoval(MessageOutcome outcome) const
    {
        if (outcome < MessageOutcome::Waiting)
            return outcome;
        return m_cause == MessageRemoval::Cause::User ? MessageOutcome::Resolved
                                                      : MessageOutcome::Failed;
    }

    Result<void> replace(const MessagePaths &paths, const Address &address,
                         const Predecessor &predecessor, std::set<Address> &seen)
    {
        const auto node = paths.m_nodes.find(address);
        if (node == paths.m_nodes.end() || !seen.insert(address).second)
            return {};
        if (!m_isRemoved(address))
            return addLink(predecessor, address);

        const MessageSummary &message = node->second.message;
        RETURN_IF_ERROR(addEntry(predecessor, StepKind::Removed,
                                 afterRemoval(outcomeOf(message.connectors, message.processed, {})),
                                 {address.first, 0}));

        for (const Step &step : node->second.steps) {
            if (!step.reference.isEmpty()) {
                RETURN_IF_ERROR(moveHandover(step, predecessor));
            } else if (!step.isLink()) {
                RETURN_IF_ERROR(
                    addEntry(predecessor, step.kind, afterRemoval(step.outcome), step.target));
            } else if (const auto next = paths.m_nodes.find(step.target);
                       next != paths.m_nodes.end()
                       && next->second.outcome >= MessageOutcome::Resolved) {
                RETURN_IF_ERROR(replace(paths, step.target, predecessor, seen));
            }
        }
        return {};
    }

    // The transfer or document still exists, and will report its result to the predecessor.
    Result<void> moveHandover(const Step &step, const Predecessor &predecessor)
    {
        RETURN_IF_ERROR(m_channel.connection.query(
            u"UPDATE path_entry SET channel_id = ?, message_id = ?, metadata_id = %1, resolved_by "
            u"= %2"
            " WHERE kind = ? AND reference = ?"_s.arg(
                sqlValue(predecessor.connector),
                sqlValue(step.resolvedBy ? std::optional(resolvedByUser) : std::nullopt)),
            {predecessor.address.first, predecessor.address.second, int(step.kind),
             step.reference}));
        return {};
    }

    Result<void> addLink(const Predecessor &predecessor, const Address &target)
    {
        return addEntry(predecessor, StepKind::Routed, MessageOutcome::Filtered, target);
    }

    Result<void> addEntry(const Predecessor &predecessor, StepKind kind, MessageOutcome outcome,
                          const Address &target)
    {
        RETURN_IF_ERROR(m_channel.connection.query(
            u"INSERT INTO path_entry (kind, channel_id, message_id, metadata_id, outcome,"
            " target_channel_id, target_message_id) VALUES (?, ?, ?, %1, ?, ?, %2)"_s.arg(
                sqlValue(predecessor.connector),
                sqlValue(target.second > 0 ? std::optional(target.second) : std::nullopt)),
            {int(kind), predecessor.address.first, predecessor.address.second,
             storedOutcome(outcome), target.first}));
        return {};
    }

    static QString sqlValue(std::optional<qint64> number)
    {
        return number ? QString::number(*number) : u"NULL"_s;
    }

    const ChannelRows &m_channel;
    const MessageRemoval::Cause m_cause;
    const IsRemoved m_isRemoved;
};

Result<MessagePaths> MessagePaths::follow(const ChannelRows &channel,
                                          const std::vector<MessageSummary> &messages,
                                          const std::vector<MetaDataId> &destinations)
{
    MessagePaths paths(channel);
    for (const MessageSummary &message : messages) {
        paths.m_first.push_back(message.messageId);
        paths.m_nodes.emplace(Address{channel.id, message.messageId}, Node{message});
    }
    if (!messages.empty())
        RETURN_IF_ERROR(Loader(paths).run());
    paths.evaluate();
    if (!destinations.empty())
        RETURN_IF_ERROR(paths.narrowTo(destinations));
    return paths;
}

Result<MessagePaths> MessagePaths::load(const ChannelRows &channel, std::span<const MessageId> ids,
                                        const std::vector<MetaDataId> &destinations)
{
    std::vector<MessageSummary> messages;
    RETURN_IF_ERROR(forEachIdList(ids, [&](const QString &list) -> Result<void> {
        ASSIGN_OR_RETURN(auto found, LoadQueries::outlines(channel, list));
        std::ranges::move(found, std::back_inserter(messages));
        return {};
    }));
    return follow(channel, messages, destinations);
}

// Later messages go first. A path is then evaluated from its end, without deep recursion.
void MessagePaths::evaluate()
{
    std::vector<Node *> nodes;
    for (auto node = m_nodes.rbegin(); node != m_nodes.rend(); ++node)
        nodes.push_back(&node->second);
    std::ranges::stable_sort(nodes, std::greater(),
                             [](const Node *node) { return node->message.receivedDate; });

    // Reprocessing in place can make two messages repair each other. Each pass then carries the
    // outcomes of the one before around that cycle.
    constexpr int maxPasses = 4;
    bool hasCycle = true;
    for (int pass = 1; hasCycle && pass <= maxPasses; ++pass) {
        hasCycle = false;
        for (Node *node : nodes)
            hasCycle = !evaluate(*node, pass) || hasCycle;
    }
}

// Returns false if it has met a node that was still being evaluated.
bool MessagePaths::evaluate(Node &node, int pass)
{
    if (std::exchange(node.pass, pass) == pass)
        return node.isFinal;
    node.isFinal = false;

    bool isExact = true;
    std::vector<Continuation> continuations;
    for (const Step &step : node.steps) {
        Continuation next{
            step.kind,       step.outcome,
            step.connector,  step.isLink() ? step.target.second : step.reference.toLongLong(),
            step.resolvedBy, {.kind = step.kind, .channelId = step.target.first}};
        if (step.outcome == MessageOutcome::Unconfirmed)
            next.place.doubt = UnconfirmedReason::UnstoredTarget;

        if (step.isLink()) {
            const auto target = m_nodes.find(step.target);
            if (target == m_nodes.end())
                continue;
            isExact = evaluate(target->second, pass) && isExact;
            next.outcome = target->second.outcome;
            if (step.isOfEarlierRun && !outlastsItsRun(next, node.message))
                continue;
            next.place = placeIn(step.target);
        }

        // A connector can route any number of messages, of which only the worst matters.
        const auto sibling = std::ranges::find_if(
            continuations, [&next](const Continuation &other) {
                const bool areRemovedAlike = next.kind == StepKind::Removed
                    && next.place.channelId == other.place.channelId;
                return other.kind == next.kind && other.connector == next.connector
                    && (next.kind == StepKind::Routed || areRemovedAlike);
            });
        if (sibling == continuations.end())
            continuations.push_back(std::move(next));
        else if (next.outcome > sibling->outcome)
            *sibling = std::move(next);
    }

    node.message.continuations = std::move(continuations);
    node.outcome = node.message.outcome();
    node.isFinal = true;
    return isExact;
}

Continuation::Place MessagePaths::placeIn(const Address &address) const
{
    const Node &node = m_nodes.at(address);
    return decidingPlace(address.first, node.message, node.outcome);
}

Result<void> MessagePaths::narrowTo(const std::vector<MetaDataId> &destinations)
{
    for (const MessageId id : m_first) {
        std::set<MessageId> seen;
        m_narrowed[id] = narrowed(id, destinations, seen);
    }
    return addBlockers(destinations);
}

// A copy that has taken over a failure may have gone to other destinations too, which do not count.
MessageSummary MessagePaths::narrowed(MessageId id, const std::vector<MetaDataId> &destinations,
                                      std::set<MessageId> &seen) const
{
    MessageSummary message = m_nodes.at({m_channel.id, id}).message;
    message.searchedDestinations = destinations;
    seen.insert(id);
    for (Continuation &next : message.continuations) {
        if (next.kind != StepKind::Repair || std::ranges::count(destinations, next.connector) == 0
            || seen.contains(next.id))
            continue;

        const MessageSummary copy = narrowed(next.id, {*next.connector}, seen).searchedPart();
        if (copy.connectors.empty()) // It has not got that far, so all of it counts.
            continue;
        next.outcome = copy.outcome();
        next.place = decidingPlace(m_channel.id, copy, next.outcome);
    }
    seen.erase(id);
    return message;
}

Result<void> MessagePaths::addBlockers(const std::vector<MetaDataId> &destinations)
{
    std::vector<MessageId> ids;
    for (const auto &[id, message] : m_narrowed) {
        const auto lacksRow = [&rows = message.connectors](MetaDataId destination) {
            return std::ranges::count(rows, destination, &ConnectorSummary::metaDataId) == 0;
        };
        if (std::ranges::any_of(message.connectors, isOpenFailure<ConnectorSummary>)
            && std::ranges::any_of(destinations, lacksRow))
            ids.push_back(id);
    }

    return forEachIdList(ids, [&](const QString &list) -> Result<void> {
        ASSIGN_OR_RETURN(auto messages, LoadQueries::withoutStages(m_channel, list));
        for (auto &[id, message] : messages) {
            MessageSummary &summary = m_narrowed.at(id);
            message.continuations = summary.continuations;
            for (const MetaDataId destination : destinations) {
                if (const auto blocker = blockerOf(message, destination))
                    summary.blockers.push_back(*blocker);
            }
        }
        return {};
    });
}

const MessageSummary *MessagePaths::firstMessage(MessageId id) const
{
    if (const auto narrow = m_narrowed.find(id); narrow != m_narrowed.end())
        return &narrow->second;
    const auto node = m_nodes.find({m_channel.id, id});
    return node == m_nodes.end() ? nullptr : &node->second.message;
}

std::optional<MessageOutcome> MessagePaths::outcome(MessageId id) const
{
    const MessageSummary *message = firstMessage(id);
    return message ? std::optional(message->outcome()) : std::nullopt;
}

bool MessagePaths::isBlocked(MessageId id) const
{
    const MessageSummary *message = firstMessage(id);
    return message && !message->blockers.empty();
}

// Returns the transfer or document whose failure has decided `next`, or null. It can be that of the
// first message `id` itself, or of one further along the path.
const MessagePaths::Step *MessagePaths::failedHandoverOf(MessageId id,
                                                         const Continuation &next) const
{
    const Continuation::Place &place = next.place;
    const bool isHandover = place.kind == StepKind::Transfer || place.kind == StepKind::Document;
    if (next.outcome != MessageOutcome::Failed || !isHandover)
        return nullptr;

    const bool isOwn = next.kind == place.kind;
    const auto sender = m_nodes.find(isOwn ? Address(m_channel.id, id)
                                           : Address(place.channelId, place.messageId));
    if (sender == m_nodes.end())
        return nullptr;

    for (const Step &step : sender->second.steps) {
        const bool isOfConnector = !isOwn || step.connector == next.connector;
        if (step.kind == place.kind && step.outcome == MessageOutcome::Failed && isOfConnector)
            return &step;
    }
    return nullptr;
}

Result<void> MessagePaths::describe(std::vector<MessageSummary> &messages) const
{
    std::map<ChannelId, std::vector<Continuation::Place *>> places;
    std::map<ChannelId, std::map<MessageId, MessageSummary>> failed;
    std::map<QString, std::vector<Continuation::Place *>> documents;
    for (MessageSummary &message : messages) {
        const MessageSummary &followed = *firstMessage(message.messageId);
        message.continuations = followed.continuations;
        message.searchedDestinations = followed.searchedDestinations;
        message.blockers = followed.blockers;
        for (Continuation &next : message.continuations) {
            Continuation::Place &place = next.place;
            if (!place.channelId.isEmpty())
                places[place.channelId].push_back(&place);
            if (next.outcome == MessageOutcome::Failed && place.connector)
                failed[place.channelId][place.messageId] =
                    m_nodes.at({place.channelId, place.messageId}).message;

            const Step *handover = failedHandoverOf(message.messageId, next);
            if (!handover)
                continue;
            if (place.kind == StepKind::Document) {
                documents[handover->reference].push_back(&place);
                continue;
            }
            ASSIGN_OR_RETURN(place.error,
                             readTransferError(m_channel.connection, m_channel.codec,
                                               handover->reference.toLongLong()));
        }
    }
    RETURN_IF_ERROR(addDocumentErrors(m_channel, documents));

    // Names and errors are read once for each channel.
    for (const auto &[id, inChannel] : places) {
        ASSIGN_OR_RETURN(const auto channel, otherChannel(m_channel, id));
        if (!channel)
            continue;
        ASSIGN_OR_RETURN(const QString name, channel->channelName());
        std::map<MessageId, MessageSummary> &errors = failed[id];
        // A damaged page of another channel must not hide these messages.
        if (const Result<void> added = LoadQueries::addErrors(*channel, errors);
            !added && added.error().code != ErrorCode::Corrupt)
            return added;

        for (Continuation::Place *place : inChannel) {
            place->channelName = name;
            const auto message = errors.find(place->messageId);
            if (message == errors.end())
                continue;
            for (const ConnectorSummary &connector : message->second.connectors) {
                if (connector.metaDataId == place->connector)
                    place->error = connector.error;
            }
        }
    }
    return {};
}

MessagesByChannel MessagePaths::routedMessages(const std::vector<MetaDataId> &connectors) const
{
    // The flag says whether the path to a message includes a route. If not, the message is in
    // m_first or is a copy of such a message, so its connector IDs are those of this channel.
    std::set<std::pair<Address, bool>> seen;
    std::vector<std::pair<Address, bool>> pending;
    for (const MessageId id : m_first)
        pending.push_back({{m_channel.id, id}, false});

    while (!pending.empty()) {
        const auto [address, isRouted] = pending.back();
        pending.pop_back();
        const auto node = m_nodes.find(address);
        if (node == m_nodes.end() || !seen.emplace(address, isRouted).second)
            continue;

        for (const Step &step : node->second.steps) {
            const bool isChosen = isRouted || connectors.empty() || step.kind == StepKind::Repair
                || std::ranges::count(connectors, step.connector) > 0;
            if (step.isLink() && isChosen)
                pending.emplace_back(step.target, isRouted || step.kind == StepKind::Routed);
        }
    }

    MessagesByChannel routed;
    for (const auto &[address, isRouted] : seen) {
        if (isRouted)
            routed[address.first].push_back(address.second);
    }
    return routed;
}

MessagesByChannel MessagePaths::routedFailures(const std::vector<MetaDataId> &connectors) const
{
    MessagesByChannel failures;
    for (const auto &[channel, ids] : routedMessages(connectors)) {
        for (const MessageId id : ids) {
            if (hasCountedFailure(m_nodes.at({channel, id}).message))
                failures[channel].push_back(id);
        }
    }
    return failures;
}

Result<void> MessagePaths::prepareRemoval(const ChannelRows &channel, const MessageRemoval &removal,
                                          std::span<const MessageId> ids)
{
    if (removal.part == MessageRemoval::Part::Contents)
        return {};

    const std::set<MessageId> removed(ids.begin(), ids.end());
    Replacement replacement(channel, removal.cause, [&](const Address &address) {
        return address.first == channel.id && removed.contains(address.second);
    });
    if (removal.part == MessageRemoval::Part::ConnectorMessages)
        return replacement.replaceConnectorMessages(ids, removal.connectors);

    const QString list = sqlList(ids);
    RETURN_IF_ERROR(replacement.replaceMessages(list));
    // The entry of a transfer or document that still exists says whether it is resolved.
    RETURN_IF_ERROR(channel.connection.query(
        u"DELETE FROM path_entry WHERE (channel_id = ? AND message_id IN (%1) AND reference IS "
        u"NULL)"
        " OR (target_channel_id = ? AND target_message_id IN (%1))"_s.arg(list),
        {channel.id, channel.id}));
    return {};
}

Result<void> MessagePaths::prepareRemovalOfAll(const ChannelRows &channel)
{
    using enum MessageOutcome;
    ASSIGN_OR_RETURN(
        const auto senders,
        channel.idList(u"SELECT 1 FROM channel_route WHERE target_id = ? LIMIT 1"_s, {channel.id}));
    if (!senders.empty()) {
        ASSIGN_OR_RETURN(const auto ids,
                         outcomeCandidates(channel, {Failed, Waiting, Resolved},
                                           std::numeric_limits<int>::max()));
        Replacement replacement(
            channel, MessageRemoval::Cause::User,
            [&channel](const Address &address) { return address.first == channel.id; });
        RETURN_IF_ERROR(forEachIdList(*ids, [&replacement](const QString &list) {
            return replacement.replaceMessages(list);
        }));
    }

    RETURN_IF_ERROR(channel.connection.query(
        u"DELETE FROM path_entry WHERE (channel_id = ? AND reference IS NULL)"
        " OR (target_channel_id = ? AND target_message_id IS NOT NULL)"_s,
        {channel.id, channel.id}));
    return {};
}

Result<std::optional<std::vector<MessageId>>> outcomeCandidates(
    const ChannelRows &channel, const std::vector<MessageOutcome> &outcomes, int limit)
{
    using Candidates = std::optional<std::vector<MessageId>>;
    const bool areIndexed = std::ranges::min(outcomes) >= MessageOutcome::Resolved
        && std::ranges::count(outcomes, MessageOutcome::Unconfirmed) == 0;
    if (!areIndexed)
        return Candidates();

    // Find the channels that a path from here can reach.
    std::map<ChannelId, ChannelRows> reachable{{channel.id, channel}};
    std::set<ChannelId> targets;
    for (std::vector<ChannelId> senders{channel.id}; !senders.empty();) {
        ASSIGN_OR_RETURN(const auto next, targetsOf(reachable.at(senders.back())));
        senders.pop_back();
        for (const ChannelRows &target : next) {
            targets.insert(target.id);
            if (reachable.emplace(target.id, target).second)
                senders.push_back(target.id);
        }
    }

    // In each of them, find the messages that have one of the outcomes by themselves.
    std::map<ChannelId, std::set<MessageId>> found;
    MessagesByChannel pending;
    const auto add = [&](const ChannelId &id, MessageId message) {
        if (reachable.contains(id) && found[id].insert(message).second)
            pending[id].push_back(message);
    };
    qint64 room = limit;
    for (const auto &[id, rows] : reachable) {
        QStringList queries{pathEntryMessages(rows.local, u"TRUE"_s)};
        for (const MessageOutcome outcome : outcomes)
            queries += seedQueries(rows.local, outcome);
        for (const QString &sql : std::as_const(queries)) {
            ASSIGN_OR_RETURN(const auto seeds, rows.idList(sql + u" LIMIT ?"_s, {room + 1}));
            room -= std::ssize(seeds);
            if (room < 0)
                return Candidates();
            for (const MessageId seed : seeds)
                add(id, seed);
        }
    }

    // Walk back to the originals that these have repaired, and to the messages that routed them.
    while (!pending.empty()) {
        const auto level = pending.extract(pending.begin());
        const ChannelRows &rows = reachable.at(level.key());
        RETURN_IF_ERROR(forEachIdList(level.mapped(), [&](const QString &list) -> Result<void> {
            ASSIGN_OR_RETURN(
                const auto originals,
                rows.idList(u"SELECT message_id FROM d_mm%1 WHERE resolved_by IN (%2)"
                            " AND resolved_by > 0"_s.arg(QString::number(rows.local), list),
                            {}));
            for (const MessageId original : originals)
                add(rows.id, original);

            if (!targets.contains(rows.id))
                return {};
            ASSIGN_OR_RETURN(
                QSqlQuery origins,
                rows.connection.query(u"SELECT origin_channel_id, origin_message_id FROM d_m%1"
                                      " WHERE id IN (%2) AND +origin_message_id > 0"_s.arg(
                                          QString::number(rows.local), list)));
            while (origins.next())
                add(origins.value(0).toString(), origins.value(1).toLongLong());
            return {};
        }));
    }
    return Candidates(std::in_place, found[channel.id].begin(), found[channel.id].end());
}

} // namespace millrace
