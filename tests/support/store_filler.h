// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"

#include <functional>

namespace millrace {

/// Describes the synthetic messages that fillStore() writes.
struct FillPlan
{
    ChannelId channelId; ///< Must be open in the store.
    StorageMode mode = StorageMode::Development;
    qint64 count = 0;
    int destinations = 2;
    qsizetype rawBytes = 1000; ///< The approximate content size.
    Timestamp from = 0; ///< Received dates are spread evenly from here to `to`.
    Timestamp to = 0;
    /// Received messages await the source queue or recovery. Queued ones wait at every destination.
    enum class State { Processed, Received, Queued };
    State state = State::Processed;
    int errorEvery = 100; ///< Every nth processed message has an ERROR; 0 for none.
    int filteredEvery = 20; ///< Likewise for FILTERED at the source.
    ChannelId sender = {}; ///< If set, each message was routed from the one with its ID there.
};

/// Returns the patient's name in a message of fillStore(). It has four letters.
QByteArray filledFamilyName(MessageId id);

/// Writes messages as if a channel had processed them, and periodically passes the count to
/// `progress`. Returns the store's error on failure. Only one call per channel may run at a time.
Result<void> fillStore(MessageStore &store, const FillPlan &plan,
                       const std::function<void(qint64)> &progress = {});

} // namespace millrace
