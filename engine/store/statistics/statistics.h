// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Updates channel statistics when messages change status.
///
/// Current and lifetime counters change together and never drop below zero. The channel totals
/// count RECEIVED for the source, SENT and QUEUED for destinations, and FILTERED and ERROR for all
/// connectors. These functions use only their arguments and cannot fail.

#include "engine/model/monitoring/statistics.h"

#include <optional>

namespace millrace {

/// Whether to update the Queued counter. It counts database rows, so use None if storage is
/// disabled.
enum class QueueCounting { Rows, None };

/// Counts a new connector message.
void countReceived(ChannelStatistics &statistics, MetaDataId connector);
/// Decrements the counter of `previous` and increments that of `now`. Only FILTERED, SENT, ERROR
/// and QUEUED are counted here.
void countTransition(ChannelStatistics &statistics, MetaDataId connector,
                     std::optional<MessageStatus> previous, MessageStatus now, QueueCounting queue);
/// Undoes the counts of a connector message that reprocessing overwrites.
void countReplaced(ChannelStatistics &statistics, MetaDataId connector, MessageStatus status,
                   QueueCounting queue);
/// Resets the selected counters. Queued is never reset.
void clearCounters(ChannelStatistics &statistics, const ClearStatisticsRequest &clearing);

/// Returns `now` minus `before`, omitting unchanged connectors. Values can be negative.
ChannelStatistics difference(const ChannelStatistics &now, const ChannelStatistics &before);
/// Whether addDifference() clamps its results at zero.
enum class Floor { Zero, None };
void addDifference(ChannelStatistics &statistics, const ChannelStatistics &difference, Floor floor);
/// Returns true if `difference` changes a counter that the database keeps: any but Queued.
bool isStored(const ConnectorStatistics &difference);

} // namespace millrace
