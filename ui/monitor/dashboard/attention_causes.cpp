// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/dashboard/attention_causes.h"

#include "engine/base/literals.h"

#include <QHash>
#include <QSet>

#include <algorithm>

namespace millrace::ui {

namespace {

using ChannelsById = QHash<ChannelId, const ChannelSnapshot *>;

// Leaves out the path of a URL, since the server is down for all of them.
QString failingAddress(const AttentionItem &item, const ChannelsById &channels)
{
    const ChannelSnapshot *channel = channels.value(item.channelId);
    if (!channel)
        return {};
    const auto connector = std::ranges::find(channel->connectors, item.metaDataId,
                                             &ConnectorSnapshot::metaDataId);
    if (connector == channel->connectors.end())
        return {};
    const QString &address = connector->endpoint;
    return address.contains(u"://") ? address.section(u'/', 0, 2).section(u' ', -1) : address;
}

// Returns the channel that is down and keeps `item` waiting, or an empty ID.
ChannelId blockingChannel(const AttentionItem &item, const QString &address,
                          const QSet<ChannelId> &down)
{
    using enum AttentionItem::Kind;
    if (item.kind != Failing && item.kind != Backlog)
        return {};
    if (item.waiting > 0 && down.contains(item.channelId))
        return item.channelId;
    return down.contains(address) ? address : ChannelId();
}

// Items with the same key have the same cause. An empty key matches none.
QString sharedCauseKey(const AttentionItem &item, const QString &address)
{
    if (item.reason.isEmpty())
        return {};
    if (item.kind == AttentionItem::Kind::NotRunning)
        return QString(item.reason).remove(u'"' + item.name + u'"');
    const bool isOutage = item.kind == AttentionItem::Kind::Failing && !address.isEmpty();
    return isOutage ? address + u'\n' + item.reason : QString();
}

void holdUp(AttentionCause &cause, const AttentionItem &item)
{
    cause.heldUp.push_back(item);
    cause.item.waiting += item.waiting;
    cause.item.failed += item.failed;
}

void joinCause(AttentionCause &cause, const AttentionItem &item, const QString &address)
{
    if (!std::exchange(cause.isShared, true)) {
        cause.heldUp.insert(cause.heldUp.begin(), cause.item);
        cause.item = {
            .kind = item.kind,
            .name = address,
            .reason = QString(cause.item.reason).replace(u'"' + cause.item.name + u'"', u"\"…\""_s),
            .since = cause.item.since,
            .waiting = cause.item.waiting,
            .failed = cause.item.failed};
    }
    holdUp(cause, item);
    cause.item.since = std::min(cause.item.since, item.since);
}

} // namespace

std::vector<AttentionCause> findCauses(const std::vector<AttentionItem> &items,
                                       const std::vector<ChannelSnapshot> &channels)
{
    ChannelsById byId;
    for (const ChannelSnapshot &channel : channels)
        byId.insert(channel.id, &channel);

    std::vector<AttentionCause> causes;
    QHash<QString, size_t> causeOfKey;
    QHash<ChannelId, size_t> causeOfChannel;
    QSet<ChannelId> down; // Those items are more urgent than what they hold up, so they come first.
    for (const AttentionItem &item : items) {
        const QString address = failingAddress(item, byId);
        if (const ChannelId blocker = blockingChannel(item, address, down); !blocker.isEmpty()) {
            holdUp(causes[causeOfChannel.value(blocker)], item);
            continue;
        }

        const QString key = sharedCauseKey(item, address);
        const size_t at = causeOfKey.value(key, causes.size());
        if (at == causes.size())
            causes.push_back({item});
        else
            joinCause(causes[at], item, byId.contains(address) ? byId[address]->name : address);
        if (!key.isEmpty())
            causeOfKey.insert(key, at);
        if (item.kind == AttentionItem::Kind::NotRunning) {
            down.insert(item.channelId);
            causeOfChannel.insert(item.channelId, at);
        }
    }
    return causes;
}

} // namespace millrace::ui
