// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The outcome of a message, which sums up its whole path to the final receivers. See
/// docs/internals/outcomes.md. The functions are thread-safe.

#include "engine/base/ids.h"
#include "engine/model/message/message_status.h"
#include "engine/model/message/send_result.h"

#include <algorithm>
#include <vector>

namespace millrace {

/// What has become of a message. If several apply, the last of these does.
enum class MessageOutcome {
    Filtered, ///< No receiver was to get it.
    Delivered, ///< Every receiver that was to get it has it.
    Simulated, ///< Like Delivered, but an isolated workspace has simulated a receiver.
    Resolved, ///< It failed, and was then delivered, or closed or deleted by a user.
    Unconfirmed, ///< Nothing is left to do, but a receiver may not have it; see UnconfirmedReason.
    Waiting, ///< It is queued or still being processed.
    Failed, ///< It has a failure that is not resolved.
};

inline constexpr std::array allMessageOutcomes{
    MessageOutcome::Failed,   MessageOutcome::Waiting,   MessageOutcome::Unconfirmed,
    MessageOutcome::Resolved, MessageOutcome::Simulated, MessageOutcome::Delivered,
    MessageOutcome::Filtered};

/// Returns the name that searches and the command line use, such as "failed".
QString outcomeName(MessageOutcome outcome);
/// The inverse of outcomeName(), ignoring case. Returns nothing for an unknown name.
std::optional<MessageOutcome> outcomeFromName(QStringView name);

/// Returns the number that the database stores for `outcome`.
constexpr int storedOutcome(MessageOutcome outcome)
{
    constexpr std::array numbers{0, 1, 6, 2, 5, 3, 4};
    static_assert(numbers.size() == allMessageOutcomes.size());
    return numbers[size_t(outcome)];
}
/// The inverse of storedOutcome(). An unknown number gives Failed.
MessageOutcome outcomeFromStored(int number);

/// Why a message is Unconfirmed. If several apply, the last of these does. The values are stored.
/// Members of this type are named `doubt`, like the SQL column and the JSON key.
enum class UnconfirmedReason {
    None,
    UnstoredTarget, ///< It went to a channel that stores nothing, or that no longer has it.
    FailedRouting, ///< A script went on after a `router` call had failed.
    IgnoredNack, ///< The receiver answered with a NACK, and the response was not validated.
    SimulatedReceiver, ///< It makes the message Simulated instead. Any other reason replaces it.
};

/// Returns the name that exports and the command line use, such as "ignored-nack".
QString unconfirmedReasonName(UnconfirmedReason reason);
/// The inverse of unconfirmedReasonName(). An unknown name gives None.
UnconfirmedReason unconfirmedReasonFromName(QStringView name);

/// The message of the same channel that has taken over a failed delivery, or one of the constants
/// below. Unset if the failure is open. If that message fails too, the failure is counted and
/// repaired there.
using ResolvedBy = std::optional<MessageId>;
inline constexpr MessageId resolvedByUser = 0;
/// An earlier channel has routed the message again.
inline constexpr MessageId resolvedByRouting = -1;

/// Returns whether a message has taken over the failure.
inline bool isTakenOver(const ResolvedBy &by)
{
    return by && *by > 0;
}

/// A part of a message's path that lies beyond its own connectors.
struct Continuation
{
    /// The values are stored.
    enum class Kind {
        Routed, ///< A message that a Channel Writer or `router` has made of it.
        Repair, ///< A resent or edited copy that has taken over a failure.
        Transfer, ///< An AS4 transfer that the partner has not acknowledged.
        Document, ///< A published document that has not reached its broker.
        Removed, ///< A message or connector message that was deleted, pruned or never stored.
    };
    /// The part of the rest of the path that has decided `outcome`.
    struct Place
    {
        Kind kind = Kind::Routed; ///< Routed for any stored message.
        ChannelId channelId = {};
        QString channelName = {};
        MessageId messageId = 0;
        std::optional<MetaDataId> connector = {}; ///< Set if one has decided the outcome.
        QString connectorName = {};
        SendResult sendResult = SendResult::NotSent;
        QString error = {}; ///< As ConnectorSummary::error, so it may quote the message.
        UnconfirmedReason doubt = UnconfirmedReason::None; ///< Set if the outcome is Unconfirmed.

        bool operator==(const Place &) const = default;
    };

    Kind kind = Kind::Routed;
    MessageOutcome outcome = MessageOutcome::Filtered; ///< Of the rest of the path.
    std::optional<MetaDataId> connector = {}; ///< The one that it follows, if that is known.
    qint64 id = 0; ///< Of the stored message or the transfer, or zero.
    ResolvedBy resolvedBy = {}; ///< For a failure that is not in a stored message.
    Place place = {};

    bool isStoredMessage() const { return kind == Kind::Routed || kind == Kind::Repair; }
    /// Returns whether it is a document that the broker has discarded for lack of a subscriber.
    bool isDiscardedDocument() const
    {
        return kind == Kind::Document && outcome == MessageOutcome::Filtered;
    }
    bool operator==(const Continuation &) const = default;
};

/// Returns whether a ConnectorMessage or ConnectorSummary is where a failure is counted and
/// repaired. The store repeats this condition in an index; see failedConnectorMessages().
template<typename Connector>
bool isOpenFailure(const Connector &connector)
{
    return connector.status == MessageStatus::Error && !connector.resolvedBy
        && connector.sendResult != SendResult::Routed;
}

/// Returns what one connector adds to the outcome of its message, apart from what follows it.
template<typename Connector>
MessageOutcome connectorOutcome(const Connector &connector,
                                const std::vector<Continuation> &continuations)
{
    using enum MessageOutcome;
    const auto isFilteredRepair = [&connector](const Continuation &next) {
        return next.kind == Continuation::Kind::Repair && next.connector == connector.metaDataId
            && next.outcome == Filtered;
    };
    switch (connector.status) {
    case MessageStatus::Error:
        if (isOpenFailure(connector))
            return Failed;
        // A repair that went nowhere has delivered nothing.
        return std::ranges::any_of(continuations, isFilteredRepair) ? Filtered : Resolved;
    case MessageStatus::Queued:
    case MessageStatus::Pending: return Waiting;
    case MessageStatus::Sent:
    case MessageStatus::Received:
    case MessageStatus::Filtered:
    case MessageStatus::Transformed: break;
    }
    if (connector.doubt == UnconfirmedReason::SimulatedReceiver)
        return connector.status == MessageStatus::Sent ? Simulated : Filtered;
    if (connector.doubt != UnconfirmedReason::None)
        return Unconfirmed;
    const auto isOwnDiscarded = [&connector](const Continuation &next) {
        return next.isDiscardedDocument() && next.connector == connector.metaDataId;
    };
    if (std::ranges::any_of(continuations, isOwnDiscarded))
        return Filtered;
    // A channel is not a final receiver.
    return connector.status == MessageStatus::Sent && connector.sendResult != SendResult::Routed
        ? Delivered
        : Filtered;
}

/// Returns the outcome of a message with these ConnectorMessage or ConnectorSummary values: the
/// worst of its connectors and of all that follows them.
template<typename Connector>
MessageOutcome outcomeOf(const std::vector<Connector> &connectors, bool isProcessed,
                         const std::vector<Continuation> &continuations)
{
    MessageOutcome outcome = isProcessed ? MessageOutcome::Filtered : MessageOutcome::Waiting;
    for (const Connector &connector : connectors)
        outcome = std::max(outcome, connectorOutcome(connector, continuations));
    for (const Continuation &next : continuations)
        outcome = std::max(outcome, next.outcome);
    return outcome;
}

/// Returns why a message with the outcome Unconfirmed has it.
template<typename Connector>
UnconfirmedReason unconfirmedReasonOf(const std::vector<Connector> &connectors,
                                      const std::vector<Continuation> &continuations)
{
    UnconfirmedReason reason = UnconfirmedReason::None;
    for (const Connector &connector : connectors) {
        if (connectorOutcome(connector, continuations) == MessageOutcome::Unconfirmed)
            reason = std::max(reason, connector.doubt);
    }
    for (const Continuation &next : continuations)
        reason = std::max(reason, next.place.doubt);
    return reason;
}

} // namespace millrace
