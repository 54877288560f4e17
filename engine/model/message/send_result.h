// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a destination knows about its receiver, which the status ERROR does not say. See
/// docs/reference/repairing.md. The functions are thread-safe.

#include "engine/model/message/message_status.h"

namespace millrace {

/// Whether the receiver has a message. The result of several attempts is the greatest of theirs: a
/// refused connection does not undo an earlier attempt that may have arrived. The values are
/// stored.
enum class SendResult {
    NotSent, ///< The receiver never got it.
    Refused, ///< The receiver answered with an error.
    MayHaveArrived, ///< It was sent, but no answer says whether the receiver has it.
    Accepted,
    /// A Channel Writer's target has stored the message, and is responsible for it. With the
    /// status ERROR, the target has failed, and the failure is counted and repaired there.
    Routed,
};

/// The results that a final receiver can give, among which a repair chooses.
inline constexpr std::array allSendResults{SendResult::NotSent, SendResult::Refused,
                                           SendResult::MayHaveArrived, SendResult::Accepted};

/// Returns the name that exports and the command line use, such as "may-have-arrived".
QString sendResultName(SendResult result);
/// The inverse of sendResultName() for allSendResults. Returns nothing for another name.
std::optional<SendResult> sendResultFromName(QStringView name);

/// Returns what must be assumed of a destination's message that was stored without a result, by an
/// earlier version or by OIE.
SendResult assumedSendResult(MessageStatus status, int sendAttempts);

} // namespace millrace
