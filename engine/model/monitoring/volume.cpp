// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/monitoring/volume.h"

#include <QDateTime>

#include <algorithm>

namespace millrace {

void VolumeInterval::add(const VolumeInterval &part)
{
    messages += part.messages;
    errors += part.errors;
    waiting = std::max(waiting, part.waiting);
    hasOutage = hasOutage || part.hasOutage;
    deployments += part.deployments;
    filtered += part.filtered;
    sent += part.sent;
    lacksResults = lacksResults || part.lacksResults;
}

std::vector<Timestamp> volumeBoundaries(VolumePeriod period, Timestamp now)
{
    struct Bars
    {
        qint64 minutes;
        size_t count;
    };

    // In the order of VolumePeriod.
    constexpr Bars choices[] = {{15, 24}, {30, 48}, {3 * 60, 56}, {24 * 60, 30}};
    const Bars bars = choices[int(period)];
    const auto barAt = [&bars](Timestamp time) {
        const qint64 offset = QDateTime::fromMSecsSinceEpoch(time).offsetFromUtc() * 1000LL;
        return (time + offset) / (bars.minutes * 60'000);
    };

    const auto isBoundary = [&barAt](Timestamp time) { return barAt(time) != barAt(time - 1); };
    Timestamp time = now - now % volumeBucketMillis + volumeBucketMillis;
    while (!isBoundary(time))
        time += volumeBucketMillis;
    std::vector<Timestamp> boundaries;
    for (; boundaries.size() <= bars.count; time -= volumeBucketMillis) {
        if (isBoundary(time))
            boundaries.push_back(time);
    }

    std::ranges::reverse(boundaries);
    return boundaries;
}

std::vector<VolumeInterval> volumeBetween(const std::vector<Timestamp> &boundaries,
                                          const std::vector<VolumeInterval> &parts)
{
    std::vector<VolumeInterval> volume;
    for (size_t at = 1; at < boundaries.size(); ++at)
        volume.push_back({boundaries[at - 1], boundaries[at]});
    for (const VolumeInterval &part : parts) {
        const auto bar = std::ranges::upper_bound(volume, part.start, {}, &VolumeInterval::end);
        if (bar != volume.end() && bar->start <= part.start)
            bar->add(part);
    }
    return volume;
}

} // namespace millrace
