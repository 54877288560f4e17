// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Snapshots of the engine's queues, memory, timings and shared maps, as plain values.

#include "engine/base/ids.h"
#include "engine/model/scripts/source_location.h"
#include "engine/model/values/value.h"

#include <array>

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
    /// How many more refusals make the queue give up `oldest`. Zero if it will not do that.
    int refusalsLeft = 0;
    bool isHeld = false; ///< It has given up three messages in a row, and so gives up no more.
    int longestIntervalMillis = 0; ///< See RetrySettings.
};

/// The memory that large messages take from their arrival at a listener until they are answered.
struct InFlightState
{
    qint64 limitBytes = 0;
    qint64 usedBytes = 0;
    qint64 waiting = 0; ///< Connections that wait for memory.
    qint64 refused = 0; ///< Messages that were refused for lack of it since the engine started.
};

/// The time that a channel has spent in one stage, rule or step since it was deployed. It is
/// elapsed time, added up over all threads.
struct ChannelTiming
{
    enum class Stage {
        AttachmentHandler,
        Preprocessor,
        Transformer, ///< Includes the filter, and parsing and writing the message.
        Sending, ///< Includes waiting for the response, and the retries of a direct send.
        ResponseTransformer,
        Postprocessor,
        Storage, ///< Waiting for commits and syncs. Counted for the source.
    };

    ChannelId channelId;
    MetaDataId metaDataId = 0;
    Stage stage = Stage::Transformer;
    /// A rule or step, whose time is also part of its stage's. Kind::Script for the stage itself.
    SourceLocation element = {};
    qint64 count = 0;
    qint64 totalNanoseconds = 0;
    qint64 longestNanoseconds = 0;

    /// Returns the name in commands and metrics, such as "response_transformer".
    QString stageName() const
    {
        static constexpr std::array names{
            "attachment_handler",   "preprocessor",  "transformer", "sending",
            "response_transformer", "postprocessor", "storage"};
        return QString::fromLatin1(names[size_t(stage)]);
    }
};

/// The contents of the global map or of a global channel map.
struct SharedMapState
{
    ChannelId channelId; ///< Empty for the global map.
    ValueMap values;
};

} // namespace millrace
