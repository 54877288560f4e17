// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/monitoring/timings.h"

#include "engine/base/budget.h"

#include <algorithm>

namespace millrace {

void Timings::add(MetaDataId connector, Stage stage, const SourceLocation &element,
                  Clock::duration time) noexcept
try {
    const Budget::Suspension suspension;
    const qint64 nanoseconds = std::chrono::nanoseconds(time).count();
    const std::lock_guard lock(m_mutex);
    ChannelTiming &total = m_totals[{connector, stage, element.kind, element.index}];
    if (total.count == 0)
        total = {{}, connector, stage, element};
    ++total.count;
    total.totalNanoseconds += nanoseconds;
    total.longestNanoseconds = std::max(total.longestNanoseconds, nanoseconds);
} catch (const std::bad_alloc &) {
}

std::vector<ChannelTiming> Timings::totals(const ChannelId &channelId) const
{
    std::vector<ChannelTiming> rows;
    const std::lock_guard lock(m_mutex);
    for (const auto &[key, total] : m_totals)
        rows.emplace_back(total).channelId = channelId;
    return rows;
}

} // namespace millrace
