// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_test.h"

namespace millrace {

/// Returns why messages were not checked, in English and without a capital. Thread-safe.
inline QString uncheckedText(UncheckedMessages::Reason reason)
{
    using enum UncheckedMessages::Reason;
    switch (reason) {
    case NoContent: return u"the raw content was not stored, or was removed or pruned"_s;
    case Attachments: return u"attachments cannot be put back into the input"_s;
    case Unfinished: return u"processing has not finished"_s;
    case Damaged: return u"the stored message is damaged"_s;
    case Blocked: return u"a script made a call that is not recorded or not allowed"_s;
    case TimedOut: return u"a script did not finish in time"_s;
    }
    return {};
}

/// Returns English text such as "Differs on OIE in 3, such as message 17: Source, …". Thread-safe.
inline QString oieDifferenceText(const RepeatedOieDifference &repeated,
                                 const ChannelConfig &channel)
{
    const QString count = repeated.messages.empty()
        ? QString()
        : u" in %1, such as message %2"_s.arg(repeated.messages.size())
              .arg(repeated.messages.front());
    return u"Differs on OIE%1: %2"_s.arg(count, repeated.difference.sentence(channel));
}

} // namespace millrace
