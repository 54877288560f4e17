// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/rules/condition_alerts.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr qint64 millisPerMinute = 60'000;

bool isQuietAt(const QuietHours &quiet, Timestamp time)
{
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(time);
    if (quiet.includesWeekends && local.date().dayOfWeek() >= Qt::Saturday)
        return true;
    const int minute = local.time().hour() * 60 + local.time().minute();
    return quiet.from <= quiet.until ? minute >= quiet.from && minute < quiet.until
                                     : minute >= quiet.from || minute < quiet.until;
}

// Returns whether more than `limit` milliseconds of the time from `since` to `now` were not quiet.
bool exceedsOutsideQuietHours(const QuietHours &quiet, Timestamp since, Timestamp now, qint64 limit)
{
    if (now - since <= limit || (quiet.from == quiet.until && !quiet.includesWeekends))
        return now - since > limit;
    // Time zones differ by quarter hours. So whatever the zone, being quiet can change only at a
    // quarter hour, or as many minutes after one as the two ends are.
    const auto nextChange = [&quiet](Timestamp time) {
        qint64 minute = time / millisPerMinute + 1;
        while (minute % 15 != 0 && minute % 15 != quiet.from % 15
               && minute % 15 != quiet.until % 15)
            ++minute;
        return minute * millisPerMinute;
    };
    qint64 counted = 0;
    for (Timestamp time = since; time < now && counted <= limit; time = nextChange(time)) {
        if (!isQuietAt(quiet, time))
            counted += std::min(nextChange(time), now) - time;
    }
    return counted > limit;
}

bool hasLimitFor(const AlertConditions &limits, AlertCondition condition)
{
    switch (condition) {
    case AlertCondition::Backlog: return limits.maxWaiting > 0 || limits.maxWaitingMinutes > 0;
    case AlertCondition::Failing: return limits.maxFailingMinutes > 0;
    case AlertCondition::Silence: break;
    }
    return limits.maxSilentMinutes > 0;
}

bool showsCondition(const AttentionItem &item, AlertCondition condition)
{
    switch (condition) {
    case AlertCondition::Backlog: return item.waiting > 0;
    case AlertCondition::Failing: return item.kind == AttentionItem::Kind::Failing;
    case AlertCondition::Silence: break;
    }
    return item.kind == AttentionItem::Kind::Silence;
}

bool exceedsBacklog(const AttentionItem &item, const AlertConditions &limits, Timestamp now,
                    int divisor)
{
    return (limits.maxWaiting > 0 && item.waiting > limits.maxWaiting / divisor)
        || (limits.maxWaitingMinutes > 0
            && now - item.since > limits.maxWaitingMinutes * millisPerMinute / divisor);
}

bool isSamePlace(const AttentionItem &a, const AttentionItem &b)
{
    return a.channelId == b.channelId
        && (a.channelId.isEmpty() ? a.store == b.store && a.name == b.name
                                  : a.metaDataId == b.metaDataId);
}

// Only a change of the incident ends a condition, and a change of the clock does not.
bool stillHolds(const ActiveCondition &active, const AttentionItem &item,
                const AlertConditions &limits, Timestamp now)
{
    if (!isSamePlace(active.item, item) || !showsCondition(item, active.condition))
        return false;
    switch (active.condition) {
    case AlertCondition::Backlog:
        // Half the limit, so that a queue which hovers around it does not fire again and again.
        return item.since == active.item.since || exceedsBacklog(item, limits, now, 2);
    case AlertCondition::Failing: return true;
    case AlertCondition::Silence: break;
    }
    // After a restart, the time of the same message comes from the store and differs a little.
    return std::abs(item.since - active.item.since) < millisPerMinute
        || exceedsOutsideQuietHours(limits.quietHours, item.since, now,
                                    limits.maxSilentMinutes * millisPerMinute);
}

// A queue that is failing has the start of its failure, but a backlog is as old as its oldest
// message.
AttentionItem itemFor(AlertCondition condition, AttentionItem item, const Observation &seen)
{
    if (condition != AlertCondition::Backlog || item.kind != AttentionItem::Kind::Failing)
        return item;
    for (const auto &[queue, head] : seen.stored.queues) {
        if (isSamePlace(item,
                        {.channelId = queue.channelId,
                         .metaDataId = queue.metaDataId,
                         .store = queue.store,
                         .name = queue.name}))
            item.since = head.received;
    }
    return item;
}

QString placeName(const AttentionItem &item)
{
    return item.connectorName.isEmpty() ? item.name : item.name + u" / "_s + item.connectorName;
}

ConditionNotice noticeOfStart(const QString &alertId, AlertCondition condition,
                              const AttentionItem &item)
{
    const QString place = placeName(item);
    const QString since = QDateTime::fromMSecsSinceEpoch(item.since).toString(u"yyyy-MM-dd HH:mm");
    switch (condition) {
    case AlertCondition::Backlog:
        return {alertId, item, u"BACKLOG"_s,
                u"%1 has %2 waiting, the oldest since %3"_s.arg(
                    place, QString::number(item.waiting), since)};
    case AlertCondition::Failing:
        return {alertId, item, u"FAILING"_s, u"%1 has been failing since %2"_s.arg(place, since)};
    case AlertCondition::Silence: break;
    }
    return {alertId, item, u"SILENCE"_s,
            u"%1 has received no message since %2"_s.arg(place, since)};
}

ConditionNotice noticeOfEnd(const ActiveCondition &ended)
{
    const auto &[alertId, condition, item] = ended;
    const QString place = placeName(item);
    switch (condition) {
    case AlertCondition::Backlog:
        return {alertId, item, u"BACKLOG_ENDED"_s, u"The backlog of %1 has cleared"_s.arg(place)};
    case AlertCondition::Failing:
        return {alertId, item, u"FAILING_ENDED"_s, u"%1 is no longer failing"_s.arg(place)};
    case AlertCondition::Silence: break;
    }
    return {alertId, item, u"SILENCE_ENDED"_s, u"%1 receives messages again"_s.arg(place)};
}

} // namespace

bool isWatchedBy(const AttentionItem &item, const Alert &alert)
{
    const AlertChannels &channels = alert.trigger.channels;
    if (!alert.enabled)
        return false;
    return item.channelId.isEmpty()
        ? channels.newChannelDestination
        : channels.select(item.channelId, item.metaDataId.value_or(sourceMetaDataId));
}

bool exceedsLimit(const AttentionItem &item, const Alert &alert, AlertCondition condition,
                  Timestamp now)
{
    const AlertConditions &limits = alert.conditions;
    if (!hasLimitFor(limits, condition) || !showsCondition(item, condition)
        || !isWatchedBy(item, alert))
        return false;
    switch (condition) {
    case AlertCondition::Backlog: return exceedsBacklog(item, limits, now, 1);
    case AlertCondition::Failing:
        return now - item.since > limits.maxFailingMinutes * millisPerMinute;
    case AlertCondition::Silence: break;
    }
    return exceedsOutsideQuietHours(limits.quietHours, item.since, now,
                                    limits.maxSilentMinutes * millisPerMinute);
}

std::vector<ConditionNotice> updateConditions(const std::vector<AttentionItem> &incidents,
                                              const Observation &seen,
                                              std::vector<ActiveCondition> &active)
{
    using enum AlertCondition;
    std::vector<ConditionNotice> notices;
    for (ActiveCondition &each : std::exchange(active, {})) {
        const auto alert = std::ranges::find(seen.alerts, each.alertId, &Alert::id);
        if (alert == seen.alerts.end() || !hasLimitFor(alert->conditions, each.condition)
            || !isWatchedBy(each.item, *alert))
            continue;
        bool canEnd = seen.work.problem.isEmpty(); // Otherwise the figures may be outdated.
        if (!each.item.channelId.isEmpty()) {
            const auto channel = std::ranges::find(
                seen.channels, each.item.channelId,
                [](const ObservedChannel &one) { return one.snapshot.id; });
            if (channel == seen.channels.end()
                || (each.condition == Silence && channel->wanted == ChannelState::Undeployed))
                continue;
            each.item.name = channel->snapshot.name;
            // A source that does not run cannot show that it works again.
            if (each.condition == Failing && each.item.metaDataId == sourceMetaDataId
                && (channel->snapshot.state != ChannelState::Started || channel->isSourceUntried))
                canEnd = false;
        }
        const auto holds = [&](const AttentionItem &item) {
            return stillHolds(each, itemFor(each.condition, item, seen), alert->conditions,
                              seen.now);
        };
        if (!canEnd || std::ranges::any_of(incidents, holds))
            active.push_back(each);
        else
            notices.push_back(noticeOfEnd(each));
    }
    for (const Alert &alert : seen.alerts) {
        if (!alert.conditions.hasLimit() || isQuietAt(alert.conditions.quietHours, seen.now))
            continue;
        for (const AttentionItem &incident : incidents) {
            for (const AlertCondition condition : {Backlog, Failing, Silence}) {
                const AttentionItem item = itemFor(condition, incident, seen);
                const auto isSame = [&](const ActiveCondition &other) {
                    return other.alertId == alert.id && other.condition == condition
                        && isSamePlace(other.item, item);
                };
                if (!exceedsLimit(item, alert, condition, seen.now)
                    || std::ranges::any_of(active, isSame))
                    continue;
                notices.push_back(noticeOfStart(alert.id, condition, item));
                active.push_back({alert.id,
                                  condition,
                                  {.channelId = item.channelId,
                                   .metaDataId = item.metaDataId,
                                   .store = item.store,
                                   .name = item.name,
                                   .connectorName = item.connectorName,
                                   .since = item.since}});
            }
        }
    }
    return notices;
}

} // namespace millrace
