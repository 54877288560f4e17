// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/send_result.h"

#include "engine/base/literals.h"

namespace millrace {

QString sendResultName(SendResult result)
{
    switch (result) {
    case SendResult::NotSent: return u"not-sent"_s;
    case SendResult::Refused: return u"refused"_s;
    case SendResult::MayHaveArrived: return u"may-have-arrived"_s;
    case SendResult::Accepted: return u"accepted"_s;
    case SendResult::Routed: return u"routed"_s;
    }
    Q_UNREACHABLE();
}

std::optional<SendResult> sendResultFromName(QStringView name)
{
    for (const SendResult result : allSendResults) {
        if (name == sendResultName(result))
            return result;
    }
    return std::nullopt;
}

SendResult assumedSendResult(MessageStatus status, int sendAttempts)
{
    if (status == MessageStatus::Sent)
        return SendResult::Accepted;
    return sendAttempts > 0 ? SendResult::MayHaveArrived : SendResult::NotSent;
}

} // namespace millrace
