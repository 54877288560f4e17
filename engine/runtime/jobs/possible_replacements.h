// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_jobs.h"
#include "engine/store/message_store.h"

#include <set>

namespace millrace {

/// Returns whether the sender of a message was told that it had failed, and so may have sent it
/// again. `channel` decides if the response is not stored.
bool wasAnsweredWithError(const Message &message, const ChannelConfig &channel);

/// Finds the failures of one channel that a later message may have replaced. Whatever it finds is a
/// guess: it holds a failure back from a repair, and never closes it.
///
/// It remembers a digest of each message that it has compared, so that a job reads each once. Use
/// it on the reader's thread.
class PossibleReplacements
{
public:
    using Reasons = std::map<MetaDataId, Replacement>;

    /// How many IDs after a message are searched for its sender's next try.
    static constexpr MessageId reach = 5000;

    /// `reader` must outlive this object.
    PossibleReplacements(MessageReader &reader, ChannelId channelId)
        : m_reader(reader), m_channelId(std::move(channelId))
    {}

    /// What is known about how a message, or its original, has come to the channel.
    enum class Origin { MayBeRouted, NotRouted };
    /// Returns those of the connectors `lacking` at which `message` is possibly replaced. Blocks,
    /// and fails with the errors of the reader. `otherRuns` are its originals and copies.
    Result<Reasons> find(const Message &message, Origin origin,
                         const std::vector<MessageSummary> &otherRuns, const ChannelConfig &channel,
                         const std::vector<MetaDataId> &lacking);

private:
    Result<void> addEarlierTries(const Message &message, const std::vector<MetaDataId> &lacking,
                                 Reasons &reasons);
    Result<void> readAfter(MessageId id);
    Result<void> addDigests(std::span<const MessageId> ids);

    MessageReader &m_reader;
    const ChannelId m_channelId;
    std::map<MessageId, MessageId> m_unread; ///< The first unread ID of each block, by its start.
    std::map<QByteArray, std::set<MessageId>> m_byDigest;
};

} // namespace millrace
