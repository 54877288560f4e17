// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/rules/attention_rules.h"

#include "engine/base/literals.h"
#include "engine/base/progress_clock.h"
#include "engine/model/errors/error_cause.h"
#include "engine/model/monitoring/volume.h"
#include "engine/model/rules/condition_alerts.h"

#include <algorithm>

namespace millrace {

namespace {

using IncidentKind = AttentionItem::Kind;

constexpr qint64 backlogPatience = 10 * 60'000;
constexpr qint64 transferPatience = 60 * 60'000; // A large AS4 transfer takes long by nature.
// A channel waits for its turn when the engine starts, and a count can be slow once.
constexpr qint64 transitionPatience = 60'000;
// Fewer may be the fault of the messages rather than of the connector.
constexpr qint64 errorsThatMeanFailing = 3;

bool isOfOutage(const SampledFailure &failure)
{
    return failure.isUnreachable || ParsedError::of(failure.error).isOutage();
}

// Gives `item` the reason of the most frequent cause among the newest `candidates` of `sample`.
void describeCauses(AttentionItem &item, const FailureSample &sample, qint64 candidates)
{
    if (sample.empty())
        return;

    std::map<QString, qint64> counts;
    for (const SampledFailure &each : sample)
        ++counts[each.cause];
    const auto end = sample.begin() + std::clamp<qint64>(candidates, 1, std::ssize(sample));
    const SampledFailure &shown = *std::ranges::max_element(
        sample.begin(), end, {},
        [&counts](const SampledFailure &each) { return counts.at(each.cause); });

    // What one error says about its patient is not the reason of the others.
    QStringList ofSameCause;
    for (const SampledFailure &each : sample) {
        if (each.cause == shown.cause)
            ofSameCause += each.error;
    }
    item.reason = commonSummary(shown.error, ofSameCause);
    item.isUnreachable &= shown.isUnreachable;
    if (!isOfOutage(shown)) // That the receiver is back does not help these messages.
        item.recovered = 0;
    if (counts.size() > 1 || std::ssize(sample) < item.failed + item.affected) {
        item.examined = std::ssize(sample);
        item.withReason = counts.at(shown.cause);
        item.otherCauses = int(counts.size()) - 1;
    }
}

class IncidentFinder
{
public:
    IncidentFinder(const Observation &seen, IncidentStarts &starts)
        : m_seen(seen), m_earlier(std::exchange(starts, {})), m_starts(starts)
    {
        for (const ObservedChannel &channel : seen.channels)
            m_channels[channel.snapshot.id] = &channel.snapshot;
    }

    std::vector<AttentionItem> run()
    {
        addStorage();
        for (const ObservedChannel &channel : m_seen.channels) {
            addChannelState(channel);
            addSource(channel);
            addSilence(channel);
        }

        addQueues();
        addStalledConnectors();
        addStoppedDestinations();
        addConnectorFailures();
        addUnstoredFailures();
        addStoreFailures();
        addPostprocessors();
        addCertificates();
        addPausedJobs();
        addDiscardedDocuments();
        if (!m_seen.stored.brokerProblem.isEmpty())
            addRemembered({.kind = IncidentKind::Broker,
                           .name = u"Broker"_s,
                           .reason = m_seen.stored.brokerProblem});
        if (!m_seen.damaged.isEmpty())
            addRemembered({.kind = IncidentKind::Damaged, .reason = m_seen.damaged.join(u", "_s)});

        // If the query failed, keep the open incidents.
        if (!m_seen.work.problem.isEmpty()) {
            for (const auto &[key, since] : m_earlier) {
                if (key.startsWith(attentionKindName(IncidentKind::Failures))
                    || key.startsWith(u"head/"))
                    m_starts.emplace(key, since);
            }
        }

        std::ranges::stable_sort(m_items, {}, &AttentionItem::kind);
        return m_items;
    }

private:
    // Uses the channel's ID, since it can be renamed during an incident.
    static QString keyOf(const AttentionItem &item)
    {
        return u"%1/%2/%3"_s.arg(attentionKindName(item.kind),
                                 item.store ? undeliveredStoreName(*item.store) : QString(),
                                 item.channelId.isEmpty() ? item.name : item.channelId);
    }

    bool isKnown(const AttentionItem &item) const { return m_earlier.contains(keyOf(item)); }

    // Returns the time that `key` was first given, which is `start` if it is new.
    Timestamp remember(const QString &key, Timestamp start)
    {
        const auto earlier = m_earlier.find(key);
        // The earlier time is in the future if the clock was set back.
        return m_starts[key] = earlier == m_earlier.end() ? start
                                                          : std::min(earlier->second, m_seen.now);
    }

    // Adds an item that began when it was first seen.
    void addRemembered(AttentionItem item, const QString &keyPrefix = {})
    {
        item.since = remember(keyPrefix + keyOf(item), m_seen.now);
        m_items.push_back(std::move(item));
    }

    // Returns nothing for a channel that was removed after the count.
    std::optional<AttentionItem> itemAt(IncidentKind kind, const ChannelId &id,
                                        std::optional<MetaDataId> connector = {}) const
    {
        const auto channel = m_channels.find(id);
        if (channel == m_channels.end())
            return std::nullopt;
        AttentionItem item{kind, id, connector, {}, channel->second->name};
        if (connector) { // A destination that was deleted can leave messages behind.
            const ConnectorSnapshot *found = connectorOf(id, *connector);
            item.connectorName = found ? found->name : u"#%1"_s.arg(*connector);
        }
        return item;
    }

    const ConnectorSnapshot *connectorOf(const ChannelId &id, MetaDataId connector) const
    {
        const std::vector<ConnectorSnapshot> &all = m_channels.at(id)->connectors;
        const auto found = std::ranges::find(all, connector, &ConnectorSnapshot::metaDataId);
        return found == all.end() ? nullptr : &*found;
    }

    void addStorage()
    {
        const QString &reason = m_seen.storageProblem.isEmpty() ? m_seen.work.problem
                                                                : m_seen.storageProblem;
        if (!reason.isEmpty())
            addRemembered({.kind = IncidentKind::Storage, .reason = reason});
    }

    void addChannelState(const ObservedChannel &channel)
    {
        using enum ChannelState;
        const ChannelSnapshot &now = channel.snapshot;
        AttentionItem item = *itemAt(IncidentKind::NotRunning, now.id);
        item.reason = now.problem;

        // Channels also look like this while the engine shuts down. So unless one has failed, its
        // time gets a key that AttentionMonitor does not store.
        const QString prefix = now.problem.isEmpty() && !isKnown(item) ? u"transient/"_s
                                                                       : QString();
        const bool shouldRun = channel.wanted == Started || channel.wanted == Paused;
        if (now.state == Undeployed || now.state == Stopped) {
            if (now.enabled && !m_seen.isHeld && (shouldRun || !now.problem.isEmpty()))
                addRemembered(item, prefix);
        } else if (now.state == Deploying || now.state == Starting) {
            // It is too early to tell whether this attempt succeeds, but it may also never end.
            if (now.state == Deploying || m_earlier.contains(prefix + keyOf(item))
                || !now.problem.isEmpty() || !now.waitingFor.empty())
                addRemembered(item, prefix);
        } else if (!now.problem.isEmpty()) {
            item.kind = IncidentKind::ChannelProblem;
            addRemembered(item);
        }
    }

    void addSource(const ObservedChannel &channel)
    {
        const ChannelSnapshot &now = channel.snapshot;
        AttentionItem item = *itemAt(IncidentKind::Failing, now.id, sourceMetaDataId);
        item.reason = channel.sourceError;
        // A restart does not end an outage. Only an attempt that succeeds does.
        const bool isUndecided = channel.wanted == ChannelState::Started
            && (now.state == ChannelState::Started ? channel.isSourceUntried
                                                   : now.problem.isEmpty());
        if (now.connectors.front().isRetrying || (isUndecided && isKnown(item)))
            addRemembered(item);
    }

    void addSilence(const ObservedChannel &channel)
    {
        const ChannelSnapshot &now = channel.snapshot;
        AttentionItem item = *itemAt(IncidentKind::Silence, now.id);
        const auto hasLimit = [&item](const Alert &alert) {
            return alert.conditions.maxSilentMinutes > 0 && isWatchedBy(item, alert);
        };
        if (channel.wanted == ChannelState::Undeployed
            || std::ranges::none_of(m_seen.alerts, hasLimit))
            return;

        item.since = now.lastMessageDate;
        if (const auto stored = m_seen.stored.lastMessages.find(now.id); item.since == 0
            && stored != m_seen.stored.lastMessages.end()
            && now.storageMode != StorageMode::Disabled)
            item.since = stored->second;
        if (item.since == 0)
            return addRemembered(item);

        m_items.push_back(item);
        // After a restart, the last message may not be stored any more.
        if (std::ranges::any_of(m_seen.alerts, [&](const Alert &alert) {
                return exceedsLimit(item, alert, AlertCondition::Silence, m_seen.now);
            }))
            m_starts[keyOf(item)] = item.since;
    }

    void addQueues()
    {
        for (const auto &[queue, head] : m_seen.stored.queues) {
            std::optional item = queue.channelId.isEmpty()
                ? AttentionItem{.name = queue.name}
                : itemAt({}, queue.channelId, queue.metaDataId);
            if (!item)
                continue;
            const ConnectorSnapshot *connector = queue.store == UndeliveredStore::DestinationQueue
                ? connectorOf(queue.channelId, queue.metaDataId)
                : nullptr;
            const bool isFailing = head.hasFailed || (connector && connector->isRetrying);
            item->kind = isFailing ? IncidentKind::Failing : IncidentKind::Backlog;
            item->store = queue.store;
            item->reason = head.error;
            // The message may have waited long before its first attempt. A new one at the head
            // means that the queue has moved, so its failure is a new one.
            const QString key = u"head/%1/%2/%3/%4/%5"_s.arg(
                undeliveredStoreName(queue.store),
                queue.channelId.isEmpty() ? queue.name : queue.channelId,
                QString::number(queue.metaDataId), QString::number(head.id),
                QString::number(head.received));
            const Timestamp firstFailure = isFailing || m_earlier.contains(key)
                ? remember(key, m_seen.now)
                : 0;
            item->since = isFailing ? firstFailure : head.received;
            item->waiting = queue.waiting;
            if (isFailing && queue.store == UndeliveredStore::DestinationQueue)
                item->firstWaiting = head.id;
            m_items.push_back(*item);
        }
    }

    // The row of a source or a queue may be there already, with the error of an earlier attempt.
    void addStalledConnectors()
    {
        for (const ObservedChannel &channel : m_seen.channels) {
            for (const MetaDataId connector : channel.stalled) {
                AttentionItem item = *itemAt(IncidentKind::Failing, channel.snapshot.id, connector);
                if (!isReportedAsFailing(item))
                    addRemembered(item, u"stalled/%1/"_s.arg(connector));
                for (AttentionItem &each : m_items) {
                    if (each.kind == item.kind && each.channelId == item.channelId
                        && each.metaDataId == connector)
                        each.reason =
                            u"No progress for %1 minutes or more. Halt ends the attempt"_s.arg(
                                ProgressClock::patience.count());
                }
            }
        }
    }

    void addStoppedDestinations()
    {
        for (const ObservedChannel &channel : m_seen.channels) {
            const ChannelId &id = channel.snapshot.id;
            for (const MetaDataId destination : channel.stoppedDestinations) {
                const ConnectorSnapshot *connector = connectorOf(id, destination);
                if (channel.wanted == ChannelState::Undeployed || !connector || !connector->enabled)
                    continue;

                AttentionItem item = *itemAt(IncidentKind::Stopped, id, destination);
                item.store = UndeliveredStore::DestinationQueue;
                for (const auto &[queue, head] : m_seen.stored.queues) {
                    if (queue.store == item.store && queue.channelId == id
                        && queue.metaDataId == destination) {
                        item.waiting = queue.waiting;
                        item.firstWaiting = head.id;
                    }
                }
                addRemembered(item, u"%1/"_s.arg(destination));
            }
        }
    }

    // The success that ended an outage may not be found again: the pruner removes it and keeps the
    // errors, and the search for it is limited. So this remembers the last recovery of a connector,
    // and corrects `failures` by it.
    ConnectorFailures withLastRecovery(ConnectorFailures failures)
    {
        const auto key = [&failures](const QString &figure) {
            return u"%1/%2/%3/%4"_s.arg(attentionKindName(IncidentKind::Failures), figure,
                                        failures.channelId, QString::number(failures.metaDataId));
        };

        const auto earlier = [&](const QString &figure) -> qint64 {
            const auto found = m_earlier.find(key(figure));
            return found == m_earlier.end() ? 0 : found->second;
        };

        // The time of the recovery, and the newest ID and the number of the failures before it.
        Timestamp time = earlier(u"recovered"_s);
        MessageId newestId = earlier(u"newest"_s);
        qint64 count = earlier(u"count"_s);
        if (failures.recovered > 0 && failures.newestId > newestId) {
            time = failures.recovered;
            newestId = failures.newestId;
        }

        if (time == 0)
            return failures;
        if (failures.newestId <= newestId) {
            count = failures.count;
            failures.errorsInARow = 0;
            failures.recovered = failures.recovered > 0 ? std::min(failures.recovered, time) : time;
        } else if (failures.firstInARow < time) { // Two outages look like one.
            failures.errorsInARow = std::max<qint64>(1, failures.count - count);
            failures.firstInARow = remember(key(u"after %1"_s.arg(newestId)), failures.last);
        }

        m_starts[key(u"recovered"_s)] = time;
        m_starts[key(u"newest"_s)] = newestId;
        m_starts[key(u"count"_s)] = count;
        return failures;
    }

    bool isReportedAsFailing(const AttentionItem &item) const
    {
        return std::ranges::any_of(m_items, [&item](const AttentionItem &other) {
            return other.kind == IncidentKind::Failing && other.channelId == item.channelId
                && other.metaDataId == item.metaDataId;
        });
    }

    // What a destination has failed to send is not kept, so a single error is enough there.
    void addUnstoredFailures()
    {
        for (const ObservedChannel &channel : m_seen.channels) {
            for (const ConnectorFailures &failures : channel.unstoredFailures) {
                AttentionItem item = *itemAt(IncidentKind::Failing, failures.channelId,
                                             failures.metaDataId);
                item.reason = failures.error;
                item.since = failures.firstInARow;
                const bool isSource = failures.metaDataId == sourceMetaDataId;
                if (!isReportedAsFailing(item)
                    && failures.errorsInARow >= (isSource ? errorsThatMeanFailing : 1))
                    m_items.push_back(item);
            }
        }
    }

    void addConnectorFailures()
    {
        for (const ConnectorFailures &stored : m_seen.stored.failures) {
            if (stored.metaDataId == wholeChannel)
                continue;
            const ConnectorFailures failures = withLastRecovery(stored);
            std::optional item = itemAt(IncidentKind::Failures, failures.channelId,
                                        failures.metaDataId);
            if (!item)
                continue;
            item->reason = failures.error;
            item->failed = failures.count;
            item->isUnreachable = failures.isUnreachable;
            if (!isReportedAsFailing(*item) && connectorOf(failures.channelId, failures.metaDataId)
                && failures.errorsInARow >= (failures.isUnreachable ? 1 : errorsThatMeanFailing)) {
                item->kind = IncidentKind::Failing;
                item->since = failures.firstInARow;
                // Older failures do not say why it is failing now.
                describeCauses(*item, failures.sample,
                               failures.isUnreachable ? 1 : failures.errorsInARow);
            } else {
                item->since = failures.first;
                item->until = failures.last;
                const bool wasOutage = failures.isUnreachable
                    || (!failures.sample.empty() && isOfOutage(failures.sample.front()));
                item->recovered = wasOutage ? failures.recovered : 0;
                describeCauses(*item, failures.sample, failures.count);
            }
            m_items.push_back(*item);
        }
    }

    void addStoreFailures()
    {
        // These have failed further along their path, in a message that has been deleted.
        for (const ConnectorFailures &failures : m_seen.stored.failures) {
            std::optional item = itemAt(IncidentKind::Failures, failures.channelId);
            if (item && failures.metaDataId == wholeChannel) {
                item->failed = failures.count;
                addRemembered(*item);
            }
        }
        for (const UndeliveredItem &each : m_seen.work.items) {
            if (each.failed > 0 && each.channelId.isEmpty()) {
                AttentionItem item{.kind = IncidentKind::Failures,
                                   .store = each.store,
                                   .name = each.name,
                                   .failed = each.failed};
                if (each.store == UndeliveredStore::As4)
                    describeCauses(item, m_seen.stored.failedTransfers.value(each.name),
                                   each.failed);
                addRemembered(item);
            }
        }
    }

    void addPostprocessors()
    {
        for (const PostprocessorFailures &failures : m_seen.stored.postprocessors) {
            std::optional item = itemAt(IncidentKind::Postprocessor, failures.channelId);
            // Only a later message can end it, which a retired channel never gets.
            const auto channel = std::ranges::find(
                m_seen.channels, failures.channelId,
                [](const ObservedChannel &each) { return each.snapshot.id; });
            if (!item || channel->wanted == ChannelState::Undeployed)
                continue;
            item->since = failures.first;
            item->affected = failures.count;
            describeCauses(*item, failures.sample, failures.count);
            m_items.push_back(*item);
        }
    }

    void addCertificates()
    {
        using enum CertificateInfo::Validity;
        for (const CertificateInfo &certificate : m_seen.certificates) {
            const auto validity = certificate.validityAt(
                QDateTime::fromMSecsSinceEpoch(m_seen.now));
            if (!certificate.validUntil.isValid()
                || (validity != ExpiresSoon && validity != Expired))
                continue;
            const int days = validity == Expired ? 0 : CertificateInfo::warningDays;
            m_items.push_back({.kind = IncidentKind::Certificate,
                               .name = certificate.alias,
                               .since = certificate.validUntil.addDays(-days).toMSecsSinceEpoch(),
                               .until = certificate.validUntil.toMSecsSinceEpoch()});
        }
    }

    void addPausedJobs()
    {
        for (const PausedJob &job : m_seen.pausedJobs) {
            std::optional item = itemAt(IncidentKind::PausedJob, job.channelId);
            if (!item)
                continue;
            item->reason = job.reason;
            item->since = job.since;
            item->jobId = job.id;
            item->remaining = job.remaining;
            m_items.push_back(*item);
        }
    }

    void addDiscardedDocuments()
    {
        for (const DiscardedDocuments &documents : m_seen.stored.discarded) {
            const AttentionItem item{.kind = IncidentKind::Discarded,
                                     .name = documents.documentType,
                                     .reason = u"Discarded for lack of a subscriber"_s,
                                     .until = documents.last,
                                     .affected = documents.count};
            m_items.push_back(item);
            m_items.back().since = remember(keyOf(item), documents.first);
        }
    }

    const Observation &m_seen;
    const IncidentStarts m_earlier;
    IncidentStarts &m_starts;
    std::map<ChannelId, const ChannelSnapshot *> m_channels;
    std::vector<AttentionItem> m_items;
};

bool mayBeWaitingForItsTurn(const AttentionItem &item, Timestamp now)
{
    return item.kind == IncidentKind::NotRunning && item.reason.isEmpty()
        && now - item.since < transitionPatience;
}

// The row of a stopped destination also stands for its queue.
bool isQueueOfStoppedDestination(const AttentionItem &item, const std::vector<AttentionItem> &all)
{
    if (item.kind == IncidentKind::Stopped || item.store != UndeliveredStore::DestinationQueue)
        return false;
    return std::ranges::any_of(all, [&item](const AttentionItem &other) {
        return other.kind == IncidentKind::Stopped && other.channelId == item.channelId
            && other.metaDataId == item.metaDataId;
    });
}

} // namespace

std::vector<AttentionItem> findIncidents(const Observation &seen, IncidentStarts &starts)
{
    return IncidentFinder(seen, starts).run();
}

std::vector<AttentionItem> needingAttention(const std::vector<AttentionItem> &incidents,
                                            const Observation &seen)
{
    std::vector<AttentionItem> items;
    for (AttentionItem item : incidents) {
        const qint64 age = seen.now - item.since;
        bool isListed = !mayBeWaitingForItsTurn(item, seen.now);
        if (item.kind == IncidentKind::Storage) {
            isListed = !seen.storageProblem.isEmpty() || age >= transitionPatience;
        } else if (item.kind == IncidentKind::Backlog) {
            isListed = age
                    >= (item.store == UndeliveredStore::As4 ? transferPatience : backlogPatience)
                || std::ranges::any_of(seen.alerts, [&](const Alert &alert) {
                           return exceedsLimit(item, alert, AlertCondition::Backlog, seen.now);
                       });
        } else if (item.kind == IncidentKind::Silence) {
            for (const Alert &alert : seen.alerts) {
                const int limit = alert.conditions.maxSilentMinutes;
                if ((item.limitMinutes == 0 || limit < item.limitMinutes)
                    && exceedsLimit(item, alert, AlertCondition::Silence, seen.now))
                    item.limitMinutes = limit;
            }
            isListed = item.limitMinutes > 0;
        }
        if (isListed && !isQueueOfStoppedDestination(item, incidents))
            items.push_back(std::move(item));
    }
    return items;
}

bool isEngineInTransition(const std::vector<AttentionItem> &incidents, Timestamp now)
{
    return std::ranges::any_of(
        incidents, [now](const AttentionItem &item) { return mayBeWaitingForItsTurn(item, now); });
}

} // namespace millrace
