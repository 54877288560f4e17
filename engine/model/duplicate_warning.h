// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Delivery is at least once. These warnings mark the messages for which it may have been twice.

#include "engine/base/literals.h"

#include <QString>

namespace millrace {

/// Why a message may reach its receiver more than once.
enum class DuplicateCause { SentAgain, Recovered, Redelivered, SenderGaveUp };

/// Begins each such warning. They never make a message fail, since it may be the only copy.
inline constexpr QLatin1String duplicateWarningLeadIn("Possible duplicate: ");

/// Returns the warning to store with the message.
inline QString duplicateWarning(DuplicateCause cause)
{
    const QString leadIn = duplicateWarningLeadIn;
    switch (cause) {
    case DuplicateCause::SentAgain:
        return leadIn + u"the send was retried after an attempt that may have arrived."_s;
    case DuplicateCause::Recovered:
        return leadIn + u"the message was interrupted before the source had confirmed it."_s;
    case DuplicateCause::Redelivered:
        return leadIn + u"the broker says that it may have delivered the message before."_s;
    case DuplicateCause::SenderGaveUp:
        return leadIn + u"the sender stopped waiting for the reply, and may send again."_s;
    }
    Q_UNREACHABLE();
}

} // namespace millrace
