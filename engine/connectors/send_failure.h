// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/response.h"

namespace millrace {

/// Builds the Response for a failed send, with the error text in OIE's layout. Pass QUEUED if a
/// retry may help, otherwise ERROR. `result` decides whether a repair sends the message again
/// without asking, so pass MayHaveArrived if in doubt. `what` is a one-line summary and `detail`
/// the cause.
inline Response sendFailure(MessageStatus status, SendResult result, const QString &transportName,
                            const QString &what, const QString &detail = {})
{
    Response response;
    response.status = status;
    response.failure = result;
    response.statusMessage = detail.isEmpty() ? what : what + QLatin1String(": ") + detail;
    response.error = transportName + QLatin1String(" error\nERROR MESSAGE: ")
        + response.statusMessage;
    return response;
}

/// Turns the failure `response` into an ERROR that is not retried, because the peer may have acted
/// on the request.
inline Response withoutRetry(Response response)
{
    response.status = MessageStatus::Error;
    response.retry = SendRetry::Never;
    return response;
}

/// Turns the failure `response` into one that is retried at growing intervals. Use it where a
/// gateway has probably answered in place of the peer, which may still have the message.
inline Response withBackoff(Response response)
{
    response.status = MessageStatus::Queued;
    response.retry = SendRetry::WithBackoff;
    return response;
}

} // namespace millrace
