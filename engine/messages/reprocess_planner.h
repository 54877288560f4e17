// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/message.h"
#include "engine/model/message_jobs.h"

#include <stop_token>

namespace millrace {

class MessageReader;

/// How one selected message is to be reprocessed.
struct ReprocessStep
{
    /// Why the message is left out, if it is. The other members are then empty.
    enum class Skip { No, Delivered, Resolved, InProgress };
    Skip skip = Skip::No;
    RawMessage input = {}; ///< For the channel.
    std::vector<MetaDataId> destinations = {}; ///< Those that `input` goes to.
    std::vector<MetaDataId> repeats = {}; ///< Those of `destinations` that have had it before.
    bool lacksMaps = false; ///< See ReprocessPlan::lackingMaps.
    bool dropsDestination = false; ///< See ReprocessPlan::droppingDestinations.
};

/// Decides in which order, and to which destinations, the messages of a ReprocessRequest go.
///
/// A message and the copies that reprocessing has made of it are judged together, since they have
/// the same content. Changes nothing. Use on the reader's thread. Methods fail with its errors.
class ReprocessPlanner
{
public:
    /// The arguments must outlive this object.
    ReprocessPlanner(MessageReader &reader, const ChannelConfig &channel,
                     const ReprocessRequest &request)
        : m_reader(reader), m_channel(channel), m_request(request)
    {}

    const ChannelConfig &channel() const { return m_channel; }
    /// Returns `ids`, which are ascending, in the order of their originals. For
    /// Recipients::Undelivered, only one message of each original remains. The result is incomplete
    /// if `stop` is requested.
    Result<std::vector<MessageId>> order(const std::vector<MessageId> &ids,
                                         const std::stop_token &stop) const;
    /// Returns when the original of a message was received, or 0 if that cannot be read.
    Timestamp firstReceived(MessageId id) const;
    /// Plans one message from what is stored now. Also fails with NotFound or Corrupt if its raw
    /// content is missing or damaged.
    Result<ReprocessStep> plan(MessageId id) const;

private:
    /// Returns the message `id` and its stored originals and copies, by ascending ID.
    Result<std::vector<Message>> loadFamily(MessageId id) const;

    MessageReader &m_reader;
    const ChannelConfig &m_channel;
    const ReprocessRequest &m_request;
};

} // namespace millrace
