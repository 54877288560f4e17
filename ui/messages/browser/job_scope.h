// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/message_query.h"

#include <functional>
#include <map>

namespace millrace::ui {

/// What a job needs to know about a channel.
struct JobChannel
{
    ChannelConfig config; ///< The saved version.
    bool isRunning = false; ///< Whether the channel is deployed and not stopped.
    bool isOutdated = false; ///< Whether it runs something other than its saved version.
    bool hasUnsavedEdits = false; ///< In the channel, or in code that it uses.
};

/// The messages that a job can apply to, captured when the panel opens.
struct JobScope
{
    std::map<ChannelId, std::vector<MessageId>> selected;
    bool isSelectionAutomatic = false; ///< Whether the browser has selected its first row itself.
    std::vector<MessageQuery> matching; ///< The table's queries, one for each channel.
    QString filter; ///< The filter text of `matching`; empty for all messages.
    int found = 0; ///< The number of matches found so far.
    bool isCounted = false; ///< Whether `found` is the final count.
    bool hasSeveralChannels = false; ///< Whether the browser is not that of one channel.
    /// The failures of one channel that have the same cause as the current one, if that has failed.
    std::optional<MessageQuery> sameCause;
    /// Those of the other channels that are searched; see sameFailuresIn().
    std::vector<MessageQuery> sameCauseElsewhere;
    std::function<JobChannel(const ChannelId &)> channel;
    std::function<void(const QString &filter)> searchAllChannels;

    bool covers(const ChannelId &id) const
    {
        return std::ranges::count(matching, id, &MessageQuery::channelId) > 0;
    }
};

/// Returns the queries for the failures in `channels`, other than `own`, that are like `failed`:
/// the same error at a destination of the same name and type. An error in a script has none,
/// because its line means something else there. Thread-safe; cannot fail.
std::vector<MessageQuery> sameFailuresIn(const std::vector<ChannelConfig> &channels,
                                         const ChannelConfig &own, const ConnectorSummary &failed);

} // namespace millrace::ui
