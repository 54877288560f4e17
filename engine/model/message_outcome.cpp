// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message_outcome.h"

#include "engine/base/literals.h"

namespace millrace {

QString outcomeName(MessageOutcome outcome)
{
    switch (outcome) {
    case MessageOutcome::Filtered: return u"filtered"_s;
    case MessageOutcome::Delivered: return u"delivered"_s;
    case MessageOutcome::Resolved: return u"resolved"_s;
    case MessageOutcome::Waiting: return u"waiting"_s;
    case MessageOutcome::Failed: return u"failed"_s;
    }
    Q_UNREACHABLE();
}

std::optional<MessageOutcome> outcomeFromName(QStringView name)
{
    for (const MessageOutcome outcome : allMessageOutcomes) {
        if (name.compare(outcomeName(outcome), Qt::CaseInsensitive) == 0)
            return outcome;
    }
    return std::nullopt;
}

} // namespace millrace
