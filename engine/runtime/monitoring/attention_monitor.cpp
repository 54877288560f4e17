// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/attention_monitor.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"
#include "engine/runtime/monitoring/alert_manager.h"
#include "engine/runtime/monitoring/status_reporter.h"
#include "engine/runtime/monitoring/undelivered_monitor.h"
#include "engine/runtime/monitoring/volume_recorder.h"
#include "engine/store/backup/restore_hold.h"
#include "engine/workspace/certificate_store.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

constexpr std::chrono::seconds attentionInterval{10};
const QString attentionCategory = u"monitor"_s;
const QString attentionSetting = u"incidents"_s;

} // namespace

QString AttentionMonitor::State::toJson() const
{
    QJsonObject times;
    for (const auto &[key, since] : starts) {
        if (!key.startsWith(u"transient/")) // See addChannelState() in attention_rules.cpp.
            times.insert(key, since);
    }

    QJsonArray active;
    for (const auto &[alertId, condition, item] : conditions) {
        active.append(QJsonObject{
            {u"alert"_s, alertId},
            {u"condition"_s, int(condition)},
            {u"kind"_s, int(item.kind)},
            {u"channel"_s, item.channelId},
            {u"connector"_s, item.metaDataId ? QJsonValue(*item.metaDataId) : QJsonValue()},
            {u"store"_s, item.store ? QJsonValue(int(*item.store)) : QJsonValue()},
            {u"name"_s, item.name},
            {u"connectorName"_s, item.connectorName},
            {u"since"_s, item.since}});
    }

    const QJsonObject json{{u"starts"_s, times}, {u"conditions"_s, active}};
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

AttentionMonitor::State AttentionMonitor::State::fromJson(const QString &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json.toUtf8());
    State state;
    const QJsonObject times = document[u"starts"].toObject();
    for (auto time = times.begin(); time != times.end(); ++time)
        state.starts[time.key()] = time->toInteger();
    const QJsonArray active = document[u"conditions"].toArray();
    for (const QJsonValue each : active) {
        AttentionItem item{.kind = AttentionItem::Kind(each[u"kind"].toInt()),
                           .channelId = each[u"channel"].toString(),
                           .name = each[u"name"].toString(),
                           .connectorName = each[u"connectorName"].toString(),
                           .since = each[u"since"].toInteger()};
        if (each[u"connector"].isDouble())
            item.metaDataId = each[u"connector"].toInt();
        if (each[u"store"].isDouble())
            item.store = UndeliveredStore(each[u"store"].toInt());
        state.conditions.push_back(
            {each[u"alert"].toString(), AlertCondition(each[u"condition"].toInt()), item});
    }
    return state;
}

void AttentionMonitor::start(const QStringList &damaged)
{
    // Without it, lasting incidents merely begin again.
    const auto stored = m_store.setting(attentionCategory, attentionSetting);
    const std::lock_guard lock(m_mutex);
    m_state = State::fromJson(stored ? stored->value_or(QString()) : QString());
    for (const ActiveCondition &condition : m_state.conditions)
        m_alerts.countLastingCondition(condition.alertId);
    m_damaged = damaged;
    m_isStarted = true;
    m_thread = std::jthread(
        [this, saved = m_state](const std::stop_token &stop) { run(stop, saved); });
}

void AttentionMonitor::stop()
{
    m_thread = {};
}

Attention AttentionMonitor::check()
{
    const Result<UndeliveredWork> counted = m_sources.undelivered.read().result();
    Observation seen;
    seen.certificates = m_sources.certificates.list();
    seen.alerts = m_alerts.alerts();
    seen.pausedJobs = m_sources.pausedJobs();
    const std::lock_guard lock(m_mutex);
    std::tie(seen.work, seen.stored) = m_sources.undelivered.latest();
    seen.work.problem = counted ? counted->problem : counted.error().message;
    seen.channels = m_sources.status.observe(m_sources.record);
    seen.storageProblem = m_sources.status.storageProblem();
    seen.damaged = m_damaged;
    seen.isHeld = m_sources.hold.isHeld();
    seen.now = QDateTime::currentMSecsSinceEpoch();
    const std::vector<AttentionItem> incidents = findIncidents(seen, m_state.starts);

    // While channels are being deployed, the one that receives the alert may be missing.
    if (m_isStarted && !seen.isHeld && !isEngineInTransition(incidents, seen.now)) {
        for (const ConditionNotice &notice : updateConditions(incidents, seen, m_state.conditions))
            m_alerts.fire(notice);
    }

    if (m_isStarted)
        m_history.note(incidents, seen.now);
    m_changed.notify_all();
    return {seen.work, needingAttention(incidents, seen), seen.isHeld};
}

void AttentionMonitor::run(const std::stop_token &stop, State saved)
{
    const ThreadName name(u"Attention Monitor Thread"_s);
    State attempted = saved; // After a failure, the next attempt waits for the next observation.
    for (auto due = std::chrono::steady_clock::now() + attentionInterval;;) {
        std::unique_lock lock(m_mutex);
        m_changed.wait_until(lock, stop, due, [&] { return m_state != attempted; });
        const bool isLast = stop.stop_requested();
        attempted = m_state;
        const bool hasDamage = !m_damaged.isEmpty();
        lock.unlock();
        // StoreMonitor reports it if this fails.
        if (attempted != saved
            && m_store.saveSetting(attentionCategory, attentionSetting, attempted.toJson()))
            saved = attempted;
        if (isLast)
            return;
        if (std::chrono::steady_clock::now() >= due) {
            if (const auto damaged = hasDamage ? m_sources.findDamaged()
                                               : Result<QStringList>(QStringList())) {
                lock.lock();
                m_damaged = *damaged;
                lock.unlock();
            }
            check();
            due = std::chrono::steady_clock::now() + attentionInterval;
        }
    }
}

} // namespace millrace
