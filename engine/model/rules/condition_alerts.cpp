// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/rules/condition_alerts.h"

#include "engine/base/literals.h"

#include <algorithm>
#include <array>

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
    case AlertCondition::Attention: return limits.maxAttentionMinutes > 0;
    case AlertCondition::Silence: break;
    }
    return limits.maxSilentMinutes > 0;
}

bool showsCondition(const AttentionItem &item, AlertCondition condition)
{
    switch (condition) {
    case AlertCondition::Backlog: return item.waiting > 0;
    case AlertCondition::Failing: return item.kind == AttentionItem::Kind::Failing;
    case AlertCondition::Attention: return true;
    case AlertCondition::Silence: break;
    }
    return item.kind == AttentionItem::Kind::Silence;
}

// Returns whether `alert` applies a limit for `condition` to the place and kind of `item`.
bool isCovered(const AttentionItem &item, const Alert &alert, AlertCondition condition)
{
    if (!hasLimitFor(alert.conditions, condition))
        return false;
    if (condition != AlertCondition::Attention)
        return isWatchedBy(item, alert);
    // One incident must not fire the alert twice.
    using Kind = AttentionItem::Kind;
    if ((item.kind == Kind::Backlog && alert.conditions.maxWaitingMinutes > 0
         && isCovered(item, alert, AlertCondition::Backlog))
        || (item.kind == Kind::Failing && isCovered(item, alert, AlertCondition::Failing))
        || (item.kind == Kind::Silence && isCovered(item, alert, AlertCondition::Silence)))
        return false;
    return alert.enabled
        && (item.channelId.isEmpty()
            || alert.trigger.channels.select(item.channelId, item.metaDataId));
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
    case AlertCondition::Attention: // Neither failures nor a backlog end by turning into Failing.
        return item.kind == active.item.kind
            || (active.item.kind == AttentionItem::Kind::Failures && item.failed > 0)
            || (active.item.kind == AttentionItem::Kind::Backlog && item.waiting > 0);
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

AttentionItem::Kind kindFor(AlertCondition condition, const AttentionItem &item)
{
    switch (condition) {
    case AlertCondition::Backlog: return AttentionItem::Kind::Backlog;
    case AlertCondition::Failing: return AttentionItem::Kind::Failing;
    case AlertCondition::Silence: return AttentionItem::Kind::Silence;
    case AlertCondition::Attention: break;
    }
    return item.kind;
}

QString noticeTime(Timestamp time)
{
    return QDateTime::fromMSecsSinceEpoch(time).toString(u"yyyy-MM-dd HH:mm");
}

// Errors are left out, because they can quote a message or a secret.
QString startSentence(AttentionItem::Kind kind, const AttentionItem &item)
{
    using Kind = AttentionItem::Kind;
    const QString place = placeName(item);
    const QString since = noticeTime(item.since);
    switch (kind) {
    case Kind::Storage: return u"The workspace has had a storage problem since %1"_s.arg(since);
    case Kind::NotRunning: return u"%1 should be running, but has not since %2"_s.arg(place, since);
    case Kind::Failing: return u"%1 has been failing since %2"_s.arg(place, since);
    case Kind::Backlog:
        return u"%1 has %2 waiting, the oldest since %3"_s.arg(place, QString::number(item.waiting),
                                                               since);
    case Kind::Failures:
        return u"%1 has %2 failed, the first at %3"_s.arg(place, QString::number(item.failed),
                                                          since);
    case Kind::Postprocessor:
        return u"The postprocessor of %1 has been failing since %2"_s.arg(place, since);
    case Kind::Silence: return u"%1 has received no message since %2"_s.arg(place, since);
    case Kind::ChannelProblem: return u"%1 has had a problem since %2"_s.arg(place, since);
    case Kind::Broker: return u"The broker has been unable to listen since %1"_s.arg(since);
    case Kind::Stopped: return u"%1 has been stopped since %2"_s.arg(place, since);
    case Kind::PausedJob:
        return u"A job that reprocesses messages of %1 has been paused since %2"_s.arg(place,
                                                                                       since);
    case Kind::Discarded:
        return u"Documents of the type %1 have found no subscriber since %2"_s.arg(place, since);
    case Kind::Damaged: return u"These items are damaged, and are not used: %1"_s.arg(item.reason);
    case Kind::Certificate: break;
    }
    return u"The certificate %1 is valid only until %2"_s.arg(place, noticeTime(item.until));
}

QString endSentence(AttentionItem::Kind kind, const QString &place)
{
    using Kind = AttentionItem::Kind;
    switch (kind) {
    case Kind::Storage: return u"The storage problem is over"_s;
    case Kind::NotRunning: return u"%1 is running, or is no longer meant to"_s.arg(place);
    case Kind::Failing: return u"%1 is no longer failing"_s.arg(place);
    case Kind::Backlog: return u"The backlog of %1 has cleared"_s.arg(place);
    case Kind::Failures: return u"%1 has no unresolved failures"_s.arg(place);
    case Kind::Postprocessor: return u"The postprocessor of %1 is no longer failing"_s.arg(place);
    case Kind::Silence: return u"%1 receives messages again"_s.arg(place);
    case Kind::ChannelProblem: return u"The problem of %1 is over"_s.arg(place);
    case Kind::Broker: return u"The broker is listening, or is no longer meant to"_s;
    case Kind::Stopped: return u"%1 has been started, or is no longer in use"_s.arg(place);
    case Kind::PausedJob: return u"No job of %1 is paused any more"_s.arg(place);
    case Kind::Discarded: return u"No document of the type %1 was discarded for a day"_s.arg(place);
    case Kind::Damaged: return u"No item is damaged any more"_s;
    case Kind::Certificate: break;
    }
    return u"The certificate %1 has been replaced or removed"_s.arg(place);
}

ConditionNotice noticeOfStart(const QString &alertId, AlertCondition condition,
                              const AttentionItem &item)
{
    const AttentionItem::Kind kind = kindFor(condition, item);
    return {alertId, item, attentionKindName(kind).toUpper(), startSentence(kind, item)};
}

ConditionNotice noticeOfEnd(const ActiveCondition &ended)
{
    const AttentionItem::Kind kind = kindFor(ended.condition, ended.item);
    return {ended.alertId, ended.item, QString(attentionKindName(kind).toUpper() + u"_ENDED"_s),
            endSentence(kind, placeName(ended.item))};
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
    if (!isCovered(item, alert, condition) || !showsCondition(item, condition))
        return false;
    switch (condition) {
    case AlertCondition::Backlog: return exceedsBacklog(item, limits, now, 1);
    case AlertCondition::Failing:
        return now - item.since > limits.maxFailingMinutes * millisPerMinute;
    case AlertCondition::Attention:
        return now - item.since > limits.maxAttentionMinutes * millisPerMinute;
    case AlertCondition::Silence: break;
    }
    return exceedsOutsideQuietHours(limits.quietHours, item.since, now,
                                    limits.maxSilentMinutes * millisPerMinute);
}

std::vector<ConditionNotice> updateConditions(const std::vector<AttentionItem> &incidents,
                                              const Observation &seen,
                                              std::vector<ActiveCondition> &active)
{
    constexpr std::array conditions{AlertCondition::Backlog, AlertCondition::Failing,
                                    AlertCondition::Silence, AlertCondition::Attention};
    const auto applies = [&seen](AlertCondition condition, const AttentionItem &incident) {
        return condition != AlertCondition::Attention
            || !needingAttention({incident}, seen).empty();
    };

    std::vector<ConditionNotice> notices;
    for (ActiveCondition &each : std::exchange(active, {})) {
        const auto alert = std::ranges::find(seen.alerts, each.alertId, &Alert::id);
        if (alert == seen.alerts.end() || !isCovered(each.item, *alert, each.condition))
            continue;
        const AttentionItem::Kind kind = kindFor(each.condition, each.item);
        bool canEnd = seen.work.problem.isEmpty(); // Otherwise the figures may be outdated.
        if (!each.item.channelId.isEmpty()) {
            const auto channel = std::ranges::find(
                seen.channels, each.item.channelId,
                [](const ObservedChannel &one) { return one.snapshot.id; });
            // These rows disappear with the deployment, although nothing has been fixed.
            const bool needsDeployment = kind == AttentionItem::Kind::Silence
                || kind == AttentionItem::Kind::Postprocessor;
            if (channel == seen.channels.end()
                || (needsDeployment && channel->wanted == ChannelState::Undeployed))
                continue;
            each.item.name = channel->snapshot.name;
            // A source that does not run cannot show that it works again.
            if (kind == AttentionItem::Kind::Failing && each.item.metaDataId == sourceMetaDataId
                && (channel->snapshot.state != ChannelState::Started || channel->isSourceUntried))
                canEnd = false;
        }
        const auto holds = [&](const AttentionItem &item) {
            return stillHolds(each, itemFor(each.condition, item, seen), alert->conditions,
                              seen.now)
                && applies(each.condition, item);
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
            for (const AlertCondition condition : conditions) {
                const AttentionItem item = itemFor(condition, incident, seen);
                const auto isSame = [&](const ActiveCondition &other) {
                    return other.alertId == alert.id && other.condition == condition
                        && kindFor(condition, other.item) == kindFor(condition, item)
                        && isSamePlace(other.item, item);
                };
                if (!exceedsLimit(item, alert, condition, seen.now) || !applies(condition, item)
                    || std::ranges::any_of(active, isSame))
                    continue;
                notices.push_back(noticeOfStart(alert.id, condition, item));
                active.push_back({alert.id,
                                  condition,
                                  {.kind = kindFor(condition, item),
                                   .channelId = item.channelId,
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
