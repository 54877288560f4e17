// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/message_outcome.h"

#include "engine/base/literals.h"

namespace millrace {

QString outcomeName(MessageOutcome outcome)
{
    switch (outcome) {
    case MessageOutcome::Filtered: return u"filtered"_s;
    case MessageOutcome::Delivered: return u"delivered"_s;
    case MessageOutcome::Simulated: return u"simulated"_s;
    case MessageOutcome::Resolved: return u"resolved"_s;
    case MessageOutcome::Unconfirmed: return u"unconfirmed"_s;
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

MessageOutcome outcomeFromStored(int number)
{
    const auto found = std::ranges::find(allMessageOutcomes, number, storedOutcome);
    return found == allMessageOutcomes.end() ? MessageOutcome::Failed : *found;
}

QString unconfirmedReasonName(UnconfirmedReason reason)
{
    switch (reason) {
    case UnconfirmedReason::None: return u"none"_s;
    case UnconfirmedReason::UnstoredTarget: return u"unstored-target"_s;
    case UnconfirmedReason::FailedRouting: return u"failed-routing"_s;
    case UnconfirmedReason::IgnoredNack: return u"ignored-nack"_s;
    case UnconfirmedReason::SimulatedReceiver: return u"simulated-receiver"_s;
    }
    Q_UNREACHABLE();
}

UnconfirmedReason unconfirmedReasonFromName(QStringView name)
{
    for (const UnconfirmedReason reason :
         {UnconfirmedReason::UnstoredTarget, UnconfirmedReason::FailedRouting,
          UnconfirmedReason::IgnoredNack, UnconfirmedReason::SimulatedReceiver}) {
        if (name == unconfirmedReasonName(reason))
            return reason;
    }
    return UnconfirmedReason::None;
}

} // namespace millrace
