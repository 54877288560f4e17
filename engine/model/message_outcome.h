// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The outcome of a message, which sums up the statuses of its connectors. See
/// docs/reference/message_browser.md. The functions are thread-safe.

#include "engine/base/ids.h"
#include "engine/model/message_status.h"

#include <algorithm>
#include <vector>

namespace millrace {

/// What has become of a message. If several apply, the last of these does.
enum class MessageOutcome {
    Filtered, ///< No destination was to get it.
    Delivered, ///< At least one destination has sent it.
    Resolved, ///< It failed, and a later message has been delivered or a user has closed it.
    Waiting, ///< It is queued or still being processed.
    Failed, ///< It has a failure that is not resolved.
};

inline constexpr std::array allMessageOutcomes{MessageOutcome::Failed, MessageOutcome::Waiting,
                                               MessageOutcome::Resolved, MessageOutcome::Delivered,
                                               MessageOutcome::Filtered};

/// Returns the name that searches and the command line use, such as "failed".
QString outcomeName(MessageOutcome outcome);
/// The inverse of outcomeName(), ignoring case. Returns nothing for an unknown name.
std::optional<MessageOutcome> outcomeFromName(QStringView name);

/// The message that has taken over a failed delivery, or `resolvedByUser`. Unset if the failure is
/// unresolved. If that message fails too, the failure is counted and repaired there.
using ResolvedBy = std::optional<MessageId>;
inline constexpr MessageId resolvedByUser = 0;

/// An AS4 transfer that failed after the destination had handed it over and was marked SENT.
struct FailedTransfer
{
    qint64 id = 0;
    ResolvedBy resolvedBy = {};
};

/// Returns the outcome of a message with these ConnectorMessage or ConnectorSummary values. The
/// store repeats this rule in SQL; see outcomeClause().
///
/// `unfinishedRepair` is Failed or Waiting if that is the outcome of a message that has taken over
/// a failure of this one. So a repair that fails again does not make its original Resolved.
template<typename Connector>
MessageOutcome outcomeOf(const std::vector<Connector> &connectors, bool isProcessed,
                         const std::vector<FailedTransfer> &transfers,
                         std::optional<MessageOutcome> unfinishedRepair = {})
{
    using enum MessageOutcome;
    MessageOutcome outcome = isProcessed ? Filtered : Waiting;
    for (const Connector &connector : connectors) {
        if (connector.status == MessageStatus::Error)
            outcome = std::max(outcome, connector.resolvedBy ? Resolved : Failed);
        if (connector.status == MessageStatus::Queued || connector.status == MessageStatus::Pending)
            outcome = std::max(outcome, Waiting);
        if (connector.status == MessageStatus::Sent)
            outcome = std::max(outcome, Delivered);
    }
    for (const FailedTransfer &transfer : transfers)
        outcome = std::max(outcome, transfer.resolvedBy ? Resolved : Failed);
    return std::max(outcome, unfinishedRepair.value_or(Filtered));
}

} // namespace millrace
