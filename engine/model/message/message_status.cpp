// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/message_status.h"

#include "engine/base/literals.h"

namespace millrace {

QString statusName(MessageStatus status)
{
    switch (status) {
    case MessageStatus::Received: return u"RECEIVED"_s;
    case MessageStatus::Filtered: return u"FILTERED"_s;
    case MessageStatus::Transformed: return u"TRANSFORMED"_s;
    case MessageStatus::Sent: return u"SENT"_s;
    case MessageStatus::Queued: return u"QUEUED"_s;
    case MessageStatus::Error: return u"ERROR"_s;
    case MessageStatus::Pending: return u"PENDING"_s;
    }
    return {};
}

std::optional<MessageStatus> statusFromName(QStringView name)
{
    for (const MessageStatus status : allMessageStatuses) {
        if (statusName(status) == name)
            return status;
    }
    return std::nullopt;
}

std::optional<MessageStatus> statusFromLetter(QChar letter)
{
    for (const MessageStatus status : allMessageStatuses) {
        if (letter == QLatin1Char(char(status)))
            return status;
    }
    return std::nullopt;
}

} // namespace millrace
