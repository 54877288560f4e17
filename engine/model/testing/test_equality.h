// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/channel_test.h"
#include "engine/model/values/value.h"

namespace millrace {

/// Returns whether the tests differ only in their names. Thread-safe.
inline bool checksTheSame(const ChannelTest &a, const ChannelTest &b)
{
    return a.input == b.input && a.replies == b.replies && a.maps == b.maps
        && a.ignored == b.ignored && a.expected == b.expected && a.damage == b.damage
        && a.calls == b.calls && a.clock == b.clock && a.timeZone == b.timeZone
        && mapToStored(a.sourceMap) == mapToStored(b.sourceMap)
        && mapToStored(a.globalMap) == mapToStored(b.globalMap)
        && mapToStored(a.globalChannelMap) == mapToStored(b.globalChannelMap);
}

} // namespace millrace
