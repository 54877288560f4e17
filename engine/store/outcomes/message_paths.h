// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Follows stored messages to their final receivers. Internal to the store. See
/// docs/internals/outcomes.md.
///
/// Use everything here on the connection's thread. It can all fail with Io, Busy or Corrupt.

#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"

#include <set>

namespace millrace {

/// The paths that begin at some messages of one channel: a graph of the stored messages that they
/// have led to, by routing or by a repair. It is read once, and not updated.
///
/// For example, message 5 of A has routed 8 and 9 to B. 8 was delivered. 9 has failed, and its copy
/// 12 has taken that over and is queued:
///
///     A 5 -Routed-> B 8
///         -Routed-> B 9 -Repair-> B 12
///
/// Each message gets the worst outcome of its own connectors and of what follows it, so 12, 9 and 5
/// are Waiting. If 9 is removed, a row of path_entry links 5 to 12. If 8 is removed, 5 has counted
/// two routes of which only one is found, and that gap makes it Unconfirmed at best.
class MessagePaths
{
public:
    /// Reads the paths of `messages`, which need only their ID, date, state and connectors. Call it
    /// in a transaction. The connection and codec of `channel` must outlive the result. If
    /// `destinations` is not empty, outcome() and describe() are about the paths of these alone.
    static Result<MessagePaths> follow(const ChannelRows &channel,
                                       const std::vector<MessageSummary> &messages,
                                       const std::vector<MetaDataId> &destinations = {});
    /// Like follow(), but reads the messages too. Skips unknown IDs.
    static Result<MessagePaths> load(const ChannelRows &channel, std::span<const MessageId> ids,
                                     const std::vector<MetaDataId> &destinations = {});

    /// Returns the outcome of one of the first messages, or nothing if it is not stored.
    std::optional<MessageOutcome> outcome(MessageId id) const;
    /// Returns whether an open failure has kept one of the first messages from a destination that
    /// follow() was given.
    bool isBlocked(MessageId id) const;
    /// Sets the continuations, searched destinations and blockers of `messages`, which are among
    /// the first ones.
    Result<void> describe(std::vector<MessageSummary> &messages) const;

    /// Returns the messages that the first ones were routed to, and all that those have led to. If
    /// `connectors` is not empty, only their routes are followed.
    MessagesByChannel routedMessages(const std::vector<MetaDataId> &connectors) const;
    /// Returns those of routedMessages() in which a failure is counted.
    MessagesByChannel routedFailures(const std::vector<MetaDataId> &connectors) const;

    /// Call this in the transaction that applies `removal` to `ids`, before it deletes anything. If
    /// they have failed or are waiting, it hands that over to the messages that have led to them,
    /// which would otherwise only be Unconfirmed.
    static Result<void> prepareRemoval(const ChannelRows &channel, const MessageRemoval &removal,
                                       std::span<const MessageId> ids);
    /// Like prepareRemoval(), for a user who deletes all messages of the channel.
    static Result<void> prepareRemovalOfAll(const ChannelRows &channel);

private:
    using Address = std::pair<ChannelId, MessageId>;

    // A row of path_entry, a gap, or a step to another stored message, which is then the `target`.
    struct Step
    {
        Continuation::Kind kind = Continuation::Kind::Routed;
        std::optional<MetaDataId> connector = {};
        Address target = {};
        MessageOutcome outcome = MessageOutcome::Filtered; // Only for a row that is no link.
        ResolvedBy resolvedBy = {};
        QString reference = {};
        bool isOfEarlierRun = false; // Then it counts only while it is waiting or has failed.

        bool isLink() const { return target.second > 0; }
    };
    struct Node
    {
        MessageSummary message;
        std::vector<Step> steps = {};
        int pass = 0; // The last one in which evaluate() has begun this node.
        bool isFinal = false; // Whether it has ended it too.
        MessageOutcome outcome = MessageOutcome::Filtered;
    };
    class Loader;
    class Replacement;

    explicit MessagePaths(const ChannelRows &channel) : m_channel(channel) {}
    void evaluate();
    bool evaluate(Node &node, int pass);
    const Step *failedHandoverOf(MessageId id, const Continuation &next) const;
    Continuation::Place placeIn(const Address &address) const;
    Result<void> narrowTo(const std::vector<MetaDataId> &destinations);
    MessageSummary narrowed(MessageId id, const std::vector<MetaDataId> &destinations,
                            std::set<MessageId> &seen) const;
    Result<void> addBlockers(const std::vector<MetaDataId> &destinations);
    const MessageSummary *firstMessage(MessageId id) const;

    const ChannelRows m_channel;
    std::vector<MessageId> m_first;
    std::map<Address, Node> m_nodes;
    std::map<MessageId, MessageSummary> m_narrowed; // The first messages, after narrowTo().
};

/// Returns, in ascending order, IDs that include those of all messages with one of `outcomes`. It
/// starts from the indexes of failed and waiting messages. Returns nothing if these do not help:
/// for Unconfirmed, Delivered and Filtered, and if they have more than `limit` entries.
Result<std::optional<std::vector<MessageId>>> outcomeCandidates(
    const ChannelRows &channel, const std::vector<MessageOutcome> &outcomes, int limit);

} // namespace millrace
