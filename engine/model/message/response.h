// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/message_status.h"
#include "engine/model/message/send_result.h"
#include "engine/model/scripts/source_location.h"

#include <QByteArray>
#include <QString>

namespace millrace {

/// Whether the data type's response validator must check a response (Validate Response).
enum class ResponseCheck { None, Validate };

/// Whether and how a failed send is retried.
enum class SendRetry {
    Allowed,
    Never, ///< The peer may have acted on the request, or another attempt would fail too.
    WithBackoff, ///< The peer may have the message, so a queue doubles its interval each time.
};

/// What the target of a Channel Writer has made of a message by the time that it responds.
enum class Routing {
    None, ///< It has not stored the message.
    Stored,
    StoredFailure, ///< It has failed, and has stored all that a repair needs.
    UnstoredFailure, ///< It has failed, and its storage mode is Disabled.
};

/// The result of a send, or the reply to a sender. A plain value. A failed send is reported as a
/// Response with `error` set, not as an Error.
struct Response
{
    MessageStatus status = MessageStatus::Sent;
    QByteArray message; ///< The content of the reply; empty if there is none.
    QString statusMessage; ///< A one-line description for the user.
    QString error; ///< The details of a failure, or empty.
    ResponseCheck check = ResponseCheck::None; ///< Not stored.
    SourceLocation errorLocation = {}; ///< The script position that caused `error`. Not stored.
    SendRetry retry = SendRetry::Allowed; ///< Not stored.
    /// Says whether the receiver has the message, if `status` is not SENT. Not stored.
    SendResult failure = SendResult::MayHaveArrived;
    Routing routing = Routing::None; ///< Not stored.

    SendResult sendResult() const
    {
        return status == MessageStatus::Sent ? SendResult::Accepted : failure;
    }

    /// Returns the JSON object that the database stores. A message that is not valid UTF-8 is
    /// encoded as Base64.
    QByteArray toStored() const;
    /// Parses the output of toStored(). Fails with Corrupt.
    static Result<Response> fromStored(const QByteArray &stored);
};

} // namespace millrace
