// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/outgoing_message.h"
#include "engine/connectors/send_failure.h"

namespace millrace {

/// Builds the Response of a destination that could not write a file, like sendFailure().
///
/// The message fails for Invalid and Exhausted. For Corrupt it is not even retried, because the
/// receiver may have it. Otherwise it is queued. Conflict, which means that another file has its
/// name, counts as a refusal. Call this from send().
inline Response fileFailure(const OutgoingMessage &message, const Error &error, SendResult result,
                            const QString &transportName, const QString &what)
{
    if (error.code == ErrorCode::Conflict)
        message.advise({.refusesMessage = true});
    const bool isFinal = error.code == ErrorCode::Invalid || error.code == ErrorCode::Exhausted;
    const Response failure = sendFailure(isFinal ? MessageStatus::Error : MessageStatus::Queued,
                                         result, transportName, what, error.message);
    return error.code == ErrorCode::Corrupt ? withoutRetry(failure) : failure;
}

} // namespace millrace
