// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"

#include <atomic>
#include <mutex>

namespace millrace {

/// Keeps a queue from giving up more than three messages in a row. A receiver that refuses them all
/// has a fault of its own, and must not turn the whole backlog into failures.
///
/// A message is recorded in the store before it is given up, so the limit holds through restarts
/// and crashes. Thread-safe.
class GiveUpLimit
{
public:
    static constexpr size_t messagesInARow = 3;

    GiveUpLimit(ChannelId channelId, MetaDataId destination)
        : m_channelId(std::move(channelId)), m_destination(destination)
    {}

    /// Reads the recorded messages, or fails with the store's error.
    Result<void> load(MessageReader &reader);
    /// Records that a message is about to be given up. Returns false if it must stay queued,
    /// because the limit is reached or the store has failed. A message that is recorded already,
    /// before a crash, does not count twice.
    bool admit(MessageId id, MessageStore &store);
    /// Starts over, as after an accepted message. Fails with the store's error.
    Result<void> reset(MessageStore &store);
    /// Does not wait for the store.
    bool isReached() const { return m_isReached; }

private:
    QString keyOf(size_t index) const;

    const ChannelId m_channelId;
    const MetaDataId m_destination;
    std::mutex m_mutex; ///< Guards m_messages. It is held during commits, to keep them in order.
    std::vector<MessageId> m_messages;
    std::atomic<bool> m_isReached = false;
};

} // namespace millrace
