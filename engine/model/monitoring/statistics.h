// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Message statistics, as plain values.

#include "engine/base/ids.h"
#include "engine/model/message/message_status.h"

#include <map>
#include <optional>
#include <vector>

namespace millrace {

/// Message counts by status. `queued` is the current queue size rather than a running total.
struct Counters
{
    qint64 received = 0;
    qint64 filtered = 0;
    qint64 sent = 0;
    qint64 error = 0;
    qint64 queued = 0;

    bool operator==(const Counters &) const = default;
};

/// The counts since statistics were last cleared, and over the channel's lifetime.
struct ConnectorStatistics
{
    Counters current;
    Counters lifetime;

    bool operator==(const ConnectorStatistics &) const = default;
};

/// The totals of a channel and the statistics of each of its connectors.
struct ChannelStatistics
{
    ConnectorStatistics channel;
    std::map<MetaDataId, ConnectorStatistics> connectors;
    bool isKnown = true; ///< False if they could not be read. All are then zero.

    bool operator==(const ChannelStatistics &) const = default;
};

/// Selects the counters to reset. The queue size cannot be reset.
struct ClearStatisticsRequest
{
    ChannelId channelId;
    std::vector<MessageStatus> statuses{MessageStatus::Received, MessageStatus::Filtered,
                                        MessageStatus::Sent, MessageStatus::Error};
    std::optional<std::vector<MetaDataId>> connectors = {}; ///< Unset means all.
    bool channelTotals = true;
    bool includeLifetime = false;
};

} // namespace millrace
