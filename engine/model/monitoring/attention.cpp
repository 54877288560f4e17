// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/monitoring/attention.h"

#include <algorithm>
#include <array>

namespace millrace {

QString attentionKindName(AttentionItem::Kind kind)
{
    static constexpr std::array names{"storage",    "not_running",   "failing", "backlog",
                                      "failures",   "postprocessor", "silence", "channel_problem",
                                      "damaged",    "certificate",   "broker",  "stopped",
                                      "paused_job", "discarded"};
    return QString::fromLatin1(names[size_t(kind)]);
}

qint64 Attention::waitingIn(const ChannelId &id, std::optional<MetaDataId> connector) const
{
    qint64 sum = 0;
    for (const UndeliveredItem &item : work.items) {
        if (item.channelId == id && connector.value_or(item.metaDataId) == item.metaDataId)
            sum += item.waiting;
    }
    const auto channel = std::ranges::find(work.channels, id, &ChannelAttention::channelId);
    if (channel == work.channels.end())
        return sum;
    for (const auto &[sender, count] : channel->waitingLater)
        sum += connector.value_or(sender) == sender ? count : 0;
    return sum;
}

qint64 Attention::failedIn(const ChannelId &id, std::optional<MetaDataId> connector) const
{
    const auto channel = std::ranges::find(work.channels, id, &ChannelAttention::channelId);
    const bool isCounted = channel != work.channels.end();
    if (!connector) // A message that has failed at two destinations counts once.
        return isCounted ? channel->failed : 0;
    qint64 sum = isCounted && channel->failedLater.contains(*connector)
        ? channel->failedLater.at(*connector)
        : 0;
    for (const AttentionItem &item : items) {
        if (item.channelId == id && item.metaDataId == connector)
            sum += item.failed;
    }
    return sum;
}

} // namespace millrace
