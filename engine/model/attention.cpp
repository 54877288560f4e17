// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/attention.h"

#include <algorithm>
#include <array>

namespace millrace {

QString attentionKindName(AttentionItem::Kind kind)
{
    static constexpr std::array names{"storage", "not_running",     "failing",
                                      "backlog", "failures",        "postprocessor",
                                      "silence", "channel_problem", "certificate"};
    return QString::fromLatin1(names[size_t(kind)]);
}

qint64 Attention::waitingIn(const ChannelId &id, std::optional<MetaDataId> connector) const
{
    qint64 sum = 0;
    for (const UndeliveredItem &item : work.items) {
        if (item.channelId == id && connector.value_or(item.metaDataId) == item.metaDataId)
            sum += item.waiting;
    }
    return sum;
}

qint64 Attention::failedIn(const ChannelId &id, std::optional<MetaDataId> connector) const
{
    if (!connector) { // A message that has failed at two destinations counts once.
        const auto found = std::ranges::find(work.channels, id, &ChannelAttention::channelId);
        return found == work.channels.end() ? 0 : found->failed;
    }
    qint64 sum = 0;
    for (const AttentionItem &item : items) {
        if (item.channelId == id && item.metaDataId == connector)
            sum += item.failed;
    }
    return sum;
}

} // namespace millrace
