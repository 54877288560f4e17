// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/reprocess.h"

#include "engine/channel_xml/elements.h"
#include "engine/oie_server/server_state.h"

#include <set>
#include <thread>

namespace millrace::oie {
namespace {

using Outcome = ServerReprocessing::Outcome;

// One run of a message on the server.
struct MessageRun
{
    MessageId originalId = 0;
    bool isProcessed = false;
    std::map<MetaDataId, QString> statuses = {};

    bool has(const QString &status) const
    {
        return std::ranges::any_of(statuses,
                                   [&status](const auto &entry) { return entry.second == status; });
    }
};
using Runs = std::map<MessageId, MessageRun>;

// A server ignores a filter that it does not know, so the caller checks what it gets.
Result<Runs> listRuns(Client &client, const ChannelId &id, const QByteArray &filter)
{
    ASSIGN_OR_RETURN(
        const PropertyTree list,
        client.get(channelPath(id) + "/messages?includeContent=false&offset=0&limit=100&" + filter,
                   "list"));
    Runs runs;
    for (const PropertyTree &message : list.children) {
        MessageRun &run = runs[message.number("messageId", 0)] = {message.number("originalId", 0),
                                                                  message.flag("processed", false)};
        for (const PropertyTree &entry : childrenOf(message, "connectorMessages"))
            run.statuses[MetaDataId(entry.number("int", 0))] = entry.trimmed(
                "connectorMessage/status");
    }
    return runs;
}

Result<Runs> copiesOf(Client &client, const ChannelId &id, MessageId original)
{
    const QByteArray number = QByteArray::number(original);
    ASSIGN_OR_RETURN(
        Runs runs,
        listRuns(client, id, "originalIdLower=" + number + "&originalIdUpper=" + number));
    std::erase_if(runs,
                  [original](const auto &entry) { return entry.second.originalId != original; });
    return runs;
}

// Reprocessing leaves the original failed, so only its copies show that it has been delivered.
Result<Runs> readFamily(Client &client, const ChannelId &id, MessageId first)
{
    Runs family;
    std::set<MessageId> seen;
    for (std::vector<MessageId> pending{first}; !pending.empty();) {
        const MessageId next = pending.back();
        pending.pop_back();
        if (next == 0 || !seen.insert(next).second)
            continue;
        if (!family.contains(next)) {
            const QByteArray number = QByteArray::number(next);
            ASSIGN_OR_RETURN(
                Runs found,
                listRuns(client, id, "minMessageId=" + number + "&maxMessageId=" + number));
            if (found.contains(next))
                pending.push_back((family[next] = found[next]).originalId);
        }
        ASSIGN_OR_RETURN(const Runs copies, copiesOf(client, id, next));
        for (const auto &[copy, run] : copies) {
            family[copy] = run;
            pending.push_back(copy);
        }
    }
    return family;
}

// An error in a destination's filter or transformer ends its chain, so those that wait for it have
// no status at all.
std::set<MetaDataId> destinationsAfterFailure(const PropertyTree &channel, const MessageRun &run)
{
    std::set<MetaDataId> all;
    std::set<MetaDataId> ofChain;
    bool followsFailure = false;
    for (const PropertyTree &connector : childrenOf(channel, "destinationConnectors")) {
        if (!connector.flag("waitForPrevious", true)) {
            all.merge(ofChain);
            ofChain.clear();
            followsFailure = false;
        }
        const auto destination = MetaDataId(connector.number("metaDataId", 0));
        if (const auto status = run.statuses.find(destination); status != run.statuses.end()) {
            ofChain.clear(); // The chain has come this far.
            followsFailure = status->second == u"ERROR";
        } else if (followsFailure && connector.flag("enabled", true)) {
            ofChain.insert(destination);
        }
    }
    all.merge(ofChain);
    return all;
}

// Returns the destination set in the source map of a `<message>`, or null if it is not stored.
const PropertyTree *findDestinationSet(const PropertyTree &tree)
{
    if (tree.name == "entry" && tree.children.size() == 2
        && tree.children[0].text == "destinationSet")
        return &tree.children[1];
    for (const PropertyTree &child : tree.children) {
        if (const PropertyTree *found = findDestinationSet(child))
            return found;
    }
    return nullptr;
}

// Returns the destinations that a run was meant for, but did not reach because its chain ended.
Result<std::set<MetaDataId>> readUnreached(Client &client, const ChannelId &id, const Runs &family)
{
    ASSIGN_OR_RETURN(const PropertyTree channel, client.get(channelPath(id), "channel"));
    std::set<MetaDataId> unreached;
    for (const auto &[messageId, run] : family) {
        const std::set<MetaDataId> following = destinationsAfterFailure(channel, run);
        if (following.empty())
            continue;
        ASSIGN_OR_RETURN(
            const PropertyTree message,
            client.get(channelPath(id) + "/messages/" + QByteArray::number(messageId), "message"));
        if (const PropertyTree *chosen = findDestinationSet(message)) {
            for (const PropertyTree &item : chosen->children) {
                if (following.contains(item.text.toInt()))
                    unreached.insert(item.text.toInt());
            }
        } else {
            unreached.insert(following.begin(), following.end());
        }
    }
    return unreached;
}

// Returns the filter that selects the destinations that lack the message, or nothing if none does.
std::optional<QByteArray> destinationsToRepair(const Runs &family,
                                               const std::set<MetaDataId> &unreached)
{
    std::map<MetaDataId, bool> isDone;
    for (const MetaDataId destination : unreached)
        isDone[destination] = false;
    for (const auto &[id, run] : family) {
        for (const auto &[connector, status] : run.statuses)
            isDone[connector] = isDone[connector] || status != u"ERROR";
    }
    if (isDone.size() == 1 && !isDone[sourceMetaDataId])
        return "filterDestinations=false";
    QByteArray filter;
    for (const auto &[connector, done] : isDone) {
        if (!done && connector != sourceMetaDataId)
            filter += "&metaDataId=" + QByteArray::number(connector);
    }
    return filter.isEmpty() ? std::nullopt
                            : std::optional<QByteArray>("filterDestinations=true" + filter);
}

ServerReprocessing outcomeOfRun(MessageId original, MessageId copy, const MessageRun &run)
{
    const QString subject = u"As message %1, it "_s.arg(copy);
    if (run.has(u"ERROR"_s))
        return {original, Outcome::Failed, subject + u"has failed again"_s};
    if (run.has(u"QUEUED"_s) || run.has(u"PENDING"_s))
        return {original, Outcome::Waiting, subject + u"is queued"_s};
    return run.has(u"SENT"_s)
        ? ServerReprocessing{original, Outcome::Delivered, subject + u"was sent"_s}
        : ServerReprocessing{original, Outcome::Skipped, subject + u"was filtered"_s};
}

QString recordKey(const ChannelId &id, MessageId message)
{
    return id + u'/' + QString::number(message);
}

// A server prunes delivered messages and keeps failed ones, which then look unrepaired again.
bool lacksEarlierResult(const ServerRecord &record, const ChannelId &id, const Runs &family)
{
    for (const auto &member : family) {
        const MessageId highest = record.reprocessed.value(recordKey(id, member.first));
        const auto isResult = [&](const Runs::value_type &copy) {
            return copy.first > highest && copy.second.originalId == member.first;
        };
        if (highest != 0 && std::ranges::none_of(family, isResult))
            return true;
    }
    return false;
}

Result<ServerReprocessing> reprocessOne(Client &client, ServerRecords &records, const ChannelId &id,
                                        MessageId message)
{
    ASSIGN_OR_RETURN(const Runs family, readFamily(client, id, message));
    if (!family.contains(message))
        return ServerReprocessing{message, Outcome::Failed, u"The server has no such message"_s};
    if (!std::ranges::all_of(family, [](const auto &entry) { return entry.second.isProcessed; }))
        return ServerReprocessing{message, Outcome::Waiting, u"It is being processed already"_s};
    ASSIGN_OR_RETURN(const std::set<MetaDataId> unreached, readUnreached(client, id, family));
    const std::optional<QByteArray> destinations = destinationsToRepair(family, unreached);
    if (!destinations)
        return ServerReprocessing{message, Outcome::Skipped,
                                  u"It has no failure, or has been reprocessed since"_s};

    ASSIGN_OR_RETURN(const ServerRecord record, records.read(client.name()));
    if (lacksEarlierResult(record, id, family))
        return ServerReprocessing{
            message, Outcome::Failed,
            u"It may have been delivered by an earlier reprocessing, whose result the server does not have. To send it anyway, use the Administrator"_s};
    const QString key = recordKey(id, message);
    const auto note = [&](MessageId highest) {
        return records.update(
            client.name(), [&](ServerRecord &stored) { stored.reprocessed.insert(key, highest); });
    };
    RETURN_IF_ERROR(note(family.rbegin()->first));

    // The server answers at once, and does the work in the background.
    const Result<QByteArray> asked = client.send(
        "POST",
        channelPath(id) + "/messages/" + QByteArray::number(message) + "/_reprocess?replace=false&"
            + *destinations);
    if (!asked && asked.error().code == ErrorCode::Invalid) // The server has refused.
        RETURN_IF_ERROR(note(record.reprocessed.value(key)));
    RETURN_IF_ERROR(asked);
    for (std::chrono::milliseconds pause(25); pause < std::chrono::seconds(15); pause *= 2) {
        ASSIGN_OR_RETURN(const Runs copies, copiesOf(client, id, message));
        for (const auto &[copy, run] : copies) {
            if (!family.contains(copy) && run.isProcessed)
                return outcomeOfRun(message, copy, run);
        }
        std::this_thread::sleep_for(pause);
    }
    return Error{ErrorCode::Timeout, u"The server has not finished it yet"_s};
}

} // namespace

Result<std::vector<ServerReprocessing>> reprocessOnServer(Client &client, ServerRecords &records,
                                                          const ChannelId &id,
                                                          const std::vector<MessageId> &ids)
{
    RETURN_IF_ERROR(client.checkWritable());
    ASSIGN_OR_RETURN(const ChannelStatus status, readChannelStatus(client, id));
    if (status.state != ChannelState::Started && status.state != ChannelState::Paused)
        return Error{ErrorCode::Invalid,
                     u"The channel is %1 on the server"_s.arg(channelStateName(status.state))};
    std::vector<ServerReprocessing> results;
    bool hasEnded = false; // After an unknown outcome, the next message could overtake this one.
    for (const MessageId message : ids) {
        const Result<ServerReprocessing> result = hasEnded
            ? ServerReprocessing{message, Outcome::Failed, u"It was not tried"_s}
            : reprocessOne(client, records, id, message);
        hasEnded = hasEnded || !result;
        results.push_back(result ? *result
                                 : ServerReprocessing{message, Outcome::Failed,
                                                      result.error().message
                                                          + u". It may have been reprocessed"_s});
    }
    return results;
}

} // namespace millrace::oie
