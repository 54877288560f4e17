// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/store/message_store.h"

#include <set>

namespace millrace {

/// Returns whether the sender of a message was told that it had failed, and so may have sent it
/// again. `channel` decides if the response is not stored.
bool wasAnsweredWithError(const Message &message, const ChannelConfig &channel);

/// Finds the messages of a channel that have the same Raw content. It remembers a digest of each
/// message that it has read, so that a job reads each once. Use on the reader's thread.
class Retransmissions
{
public:
    /// How many IDs before and after a message are examined, at least.
    static constexpr MessageId reach = 5000;

    /// `reader` must outlive this object.
    Retransmissions(MessageReader &reader, ChannelId channelId)
        : m_reader(reader), m_channelId(std::move(channelId))
    {}

    /// Returns the other messages that are equal to `message`, by ascending ID, without imported
    /// ones. Blocks, and fails with the errors of the reader.
    Result<std::vector<Message>> find(const Message &message);

private:
    Result<void> readAround(MessageId id);
    Result<void> addDigests(std::span<const MessageId> ids);
    Result<bool> haveSameAttachments(const Message &first, const Message &second) const;

    MessageReader &m_reader;
    const ChannelId m_channelId;
    std::map<MessageId, MessageId> m_unread; ///< The first unread ID of each block, by its start.
    std::map<QByteArray, std::set<MessageId>> m_byDigest;
};

} // namespace millrace
