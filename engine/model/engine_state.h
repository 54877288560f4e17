// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Snapshots of the engine's queues and shared maps, as plain values.

#include "engine/base/ids.h"
#include "engine/model/value.h"

namespace millrace {

/// A non-empty source or destination queue.
struct QueueState
{
    ChannelId channelId;
    MetaDataId metaDataId = 0;
    qint64 count = 0;
    MessageId oldest = 0; ///< Zero if the queue emptied after it was counted.
    Timestamp received = 0; ///< When the connector received `oldest`, or zero.
    int attempts = 0; ///< How often the destination has tried to send `oldest`.
    QString lastError = {}; ///< Why the last of those attempts failed. May quote the message.
    Timestamp nextAttempt = 0; ///< Zero unless the queue is waiting for its retry interval.
};

/// The contents of the global map or of a global channel map.
struct SharedMapState
{
    ChannelId channelId; ///< Empty for the global map.
    ValueMap values;
};

} // namespace millrace
