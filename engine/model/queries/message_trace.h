// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The path of a message through several channels, as plain values. See
/// docs/reference/message_browser.md.

#include "engine/model/queries/message_query.h"

namespace millrace {

/// One stored message of a trace. It has no message content: the custom metadata is left out, and
/// the note is only the category of the error.
struct TracedMessage
{
    ChannelId channelId;
    QString channelName;
    MessageSummary summary;
    /// The index of the message that routed this one, or -1. `summary.origin` has the connector.
    int sender = -1;
};

/// A place where a trace cannot be followed.
struct TraceGap
{
    enum class Kind {
        /// A script without a message sent it, or a channel that does not store messages.
        SenderNotStored,
        SenderRemoved, ///< The sending message has been pruned or removed.
        TargetNotStored, ///< The storage mode of the Channel Writer's target is Disabled.
        TargetMissing, ///< A Channel Writer sent a message that is not stored now.
        ScriptTargets, ///< Scripts may have routed messages that are not stored now.
        TooMany, ///< More messages are connected to this one than a trace shows.
        Broker, ///< The message went to or came from the embedded broker, or was published.
        As4, ///< It went to or came from an AS4 transfer.
    };
    Kind kind = Kind::TooMany;
    int message = 0; ///< The index of the message at which the trace ends.
    MetaDataId metaDataId = sourceMetaDataId; ///< The connector at which it ends.
    QString otherChannel = {}; ///< The name of the sender or target, or empty if unknown.
};

/// A message, the messages that led to it, and all that those have led to.
struct MessageTrace
{
    static constexpr size_t maxMessages = 100;

    std::vector<TracedMessage> messages; ///< Each follows its sender.
    int requested = 0; ///< The index of the message that the trace was made for.
    std::vector<TraceGap> gaps;
};

} // namespace millrace
