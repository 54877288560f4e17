// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Snapshots of the engine's queues, memory and shared maps, as plain values.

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

/// The memory that large messages take from their arrival at a listener until they are answered.
struct InFlightState
{
    qint64 limitBytes = 0;
    qint64 usedBytes = 0;
    qint64 waiting = 0; ///< Connections that wait for memory.
    qint64 refused = 0; ///< Messages that were refused for lack of it since the engine started.
};

/// The contents of the global map or of a global channel map.
struct SharedMapState
{
    ChannelId channelId; ///< Empty for the global map.
    ValueMap values;
};

} // namespace millrace
