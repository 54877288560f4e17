// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The number of messages over time, as plain values. See docs/reference/dashboard.md. The
/// functions are thread-safe and cannot fail.

#include "engine/base/ids.h"

#include <set>
#include <vector>

namespace millrace {

/// The resolution of the stored history, in milliseconds. The offset of every time zone is a
/// multiple of it, so local hours and days consist of whole buckets.
inline constexpr qint64 volumeBucketMillis = 15 * 60'000;
/// Stands for a channel as a whole where the ID of a connector is expected.
inline constexpr MetaDataId wholeChannel = -1;

/// What happened in [`start`, `end`).
struct VolumeInterval
{
    Timestamp start = 0;
    Timestamp end = 0;
    qint64 messages = 0; ///< Those that the channel received in this time.
    qint64 errors = 0; ///< How many of them got the status ERROR.
    qint64 waiting = 0; ///< The largest backlog.
    bool hasOutage = false; ///< A connector was failing, or the channel did not run.
    qint64 deployments = 0;
    /// These two are counted when they happen, also for a message that was received earlier. As in
    /// Counters, those of a whole channel are the sums over its connectors.
    qint64 filtered = 0;
    qint64 sent = 0;
    bool lacksResults = false; ///< It has messages from before those two were recorded.

    /// Includes `part`, which lies within this interval.
    void add(const VolumeInterval &part);
    bool isEmpty() const
    {
        return messages + errors + waiting + deployments + filtered + sent == 0 && !hasOutage;
    }
    bool operator==(const VolumeInterval &) const = default;
};

/// The time that a chart covers, up to the present.
enum class VolumePeriod { SixHours, Day, Week, Month };

/// Returns the times at which the bars of a chart begin, followed by the end of the last bar, which
/// contains `now`. They are round local times, so a bar is longer or shorter than the others if
/// daylight saving time begins or ends in it.
std::vector<Timestamp> volumeBoundaries(VolumePeriod period, Timestamp now);
/// Returns an interval between each two `boundaries`, with the `parts` that start in it.
std::vector<VolumeInterval> volumeBetween(const std::vector<Timestamp> &boundaries,
                                          const std::vector<VolumeInterval> &parts);

/// Asks for the stored history.
struct VolumeRequest
{
    std::vector<Timestamp> boundaries; ///< Ascending multiples of volumeBucketMillis.
    std::set<ChannelId> channels;
    std::set<ChannelId> withConnectors = {}; ///< These also get a series for each connector.
};

/// The history of one channel or connector.
struct VolumeSeries
{
    ChannelId channelId;
    MetaDataId metaDataId = wholeChannel;
    std::vector<VolumeInterval> intervals = {}; ///< Oldest first, without the empty ones.
    Timestamp lastMessage = 0; ///< Of a whole channel: when its newest stored message arrived.
};

} // namespace millrace
