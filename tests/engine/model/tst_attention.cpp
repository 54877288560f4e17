// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the rules of attention, the conditions of alerts and the bars of the history.
#include "engine/base/literals.h"
#include "engine/model/monitoring/volume.h"
#include "engine/model/rules/condition_alerts.h"
#include "tests/support/test_main.h"

namespace tst_attention {

using namespace millrace;

constexpr qint64 minute = 60'000;

Timestamp at(const char *localTime)
{
    return QDateTime::fromString(QLatin1String(localTime), Qt::ISODate).toMSecsSinceEpoch();
}

class tst_Attention : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { qputenv("TZ", "Europe/Berlin"); }
    void init()
    {
        m_starts.clear();
        m_active.clear();
        m_seen = {at("2026-10-23T12:00")}; // A Friday. The clocks go back on Sunday.
        ChannelSnapshot lab;
        lab.id = u"id"_s;
        lab.name = u"Lab"_s;
        lab.state = ChannelState::Started;
        lab.connectors.resize(2);
        lab.connectors[1].metaDataId = 1;
        m_seen.channels = {{lab, ChannelState::Started}};
        Alert &alert = m_seen.alerts.emplace_back();
        alert.enabled = alert.trigger.channels.newChannelSource =
            alert.trigger.channels.newChannelDestination = true;
    }

    void aFailingSourceOutlastsARestartAndARename()
    {
        limits().maxFailingMinutes = 5;
        const Timestamp start = m_seen.now;
        lab().connectors[0].isRetrying = true;
        QCOMPARE(after(0), u"failing"_s);
        QCOMPARE(after(6), u"failing FAILING"_s);
        lab().connectors[0].isRetrying = false;
        lab().state = ChannelState::Undeployed;
        QCOMPARE(after(1), u"failing"_s);
        lab().state = ChannelState::Started;
        lab().name = u"Laboratory"_s;
        m_seen.channels[0].isSourceUntried = true;
        QCOMPARE(after(60), u"failing"_s);
        QCOMPARE(m_items[0].since, start);
        m_seen.channels[0].isSourceUntried = false;
        QCOMPARE(after(1), u"FAILING_ENDED"_s);
        lab().connectors[0].isRetrying = true;
        QCOMPARE(after(1), u"failing"_s);
        QCOMPARE(m_items[0].since, m_seen.now);
        QCOMPARE(after(6), u"failing FAILING"_s);
        m_seen.channels.clear();
        QCOMPARE(after(1), QString());
        QVERIFY(m_active.empty() && m_starts.empty());
    }

    void aConnectorWithoutProgressIsFailing()
    {
        limits().maxFailingMinutes = 5;
        m_seen.channels[0].stalled = {1};
        QCOMPARE(after(0), u"failing"_s);
        QCOMPARE(m_items[0].metaDataId, 1);
        QVERIFY(m_items[0].reason.startsWith(u"No progress"));
        QCOMPARE(after(6), u"failing FAILING"_s);
        m_seen.channels[0].stalled.clear();
        QCOMPARE(after(1), u"FAILING_ENDED"_s);

        lab().connectors[0].isRetrying = true;
        m_seen.channels[0].stalled = {0};
        QCOMPARE(after(1), u"failing"_s);
        QVERIFY(m_items[0].reason.startsWith(u"No progress"));
    }

    void aSourceThatDoesNotRunHasNotRecovered()
    {
        limits().maxFailingMinutes = 5;
        lab().connectors[0].isRetrying = true;
        after(0);
        QCOMPARE(after(6), u"failing FAILING"_s);
        lab().connectors[0].isRetrying = false;
        lab().state = ChannelState::Stopped;
        lab().problem = u"No such folder"_s;
        QCOMPARE(after(1), u"not_running"_s);
        lab().problem.clear();
        lab().state = m_seen.channels[0].wanted = ChannelState::Paused;
        QCOMPARE(after(1), QString());
        lab().state = m_seen.channels[0].wanted = ChannelState::Started;
        m_seen.channels[0].isSourceUntried = true;
        QCOMPARE(after(1), QString());
        m_seen.channels[0].isSourceUntried = false;
        QCOMPARE(after(1), u"FAILING_ENDED"_s);
    }

    void outdatedFiguresEndNoCondition()
    {
        limits().maxSilentMinutes = 60;
        lab().lastMessageDate = m_seen.now;
        m_seen.work.problem = u"The broker does not answer."_s;
        QCOMPARE(after(61), u"silence SILENCE"_s);
        lab().lastMessageDate = m_seen.now;
        QCOMPARE(after(1), u"storage"_s);
        m_seen.work.problem.clear();
        QCOMPARE(after(1), u"SILENCE_ENDED"_s);
    }

    void anOldBacklogHasNotBeenFailingAllTheTime()
    {
        limits().maxFailingMinutes = 30;
        limits().maxWaitingMinutes = 60;
        m_seen.stored.queues = {{{UndeliveredStore::DestinationQueue, {}, 9, 0, lab().id, 1},
                                 {m_seen.now - 600 * minute, true, {}, 1}}};
        QueueHead &head = m_seen.stored.queues[0].second;
        QCOMPARE(after(0), u"failing BACKLOG"_s);
        ++head.id;
        QCOMPARE(after(31), u"failing"_s);
        QCOMPARE(m_items[0].since, m_seen.now);
        head.hasFailed = false; // It is being tried again.
        QCOMPARE(after(1), u"backlog"_s);
        head.hasFailed = true;
        QCOMPARE(after(30), u"failing FAILING"_s);
    }

    void pruningDoesNotReviveAnOutage()
    {
        limits().maxFailingMinutes = 30;
        const Timestamp start = m_seen.now;
        m_seen.stored.failures = {{lab().id, 1, 3, start, start, 3, {}, true, 0, 0, start + 1}};
        ConnectorFailures &failures = m_seen.stored.failures[0];
        QCOMPARE(after(1), u"failures"_s);
        failures = {lab().id, 1, 3, start, start, 3, {}, true, 3, start};
        QCOMPARE(after(600), u"failures"_s);
        QCOMPARE(m_items[0].recovered, start + 1);
        const Timestamp again = m_seen.now;
        failures = {lab().id, 1, 4, start, again, 9, {}, false, 4, start};
        QCOMPARE(after(1), u"failures"_s);
        failures = {lab().id, 1, 6, start, m_seen.now, 11, {}, false, 6, start};
        QCOMPARE(after(1), u"failing"_s);
        QCOMPARE(m_items[0].since, again);
    }

    void aReasonHasOnlyWhatItsFailuresShare()
    {
        const Timestamp start = m_seen.now;
        m_seen.stored.failures = {{lab().id, 1, 2, start, start, 2, {}, false, 0, 0, start + 1}};
        const auto describe = [&](const QString &newest, const QString &other) {
            const QString lead =
                u"HTTP Sender error: Received error response from HTTP server: HTTP/1.1 "_s;
            m_seen.stored.failures[0].sample = {{2, start, lead + newest, u"a"_s},
                                                {1, start, lead + other, u"a"_s}};
            after(1);
            return m_items.at(0).reason.sliced(lead.size());
        };
        QCOMPARE(describe(u"400: No Ann Lee here"_s, u"400 Bad Request: No Bob Kim here"_s),
                 u"400: No … here"_s);
        QCOMPARE(m_items[0].recovered, 0); // The receiver would still refuse them.
        QCOMPARE(describe(u"503"_s, u"503"_s), u"503"_s);
        QCOMPARE(m_items[0].recovered, start + 1);
    }

    void onlyAChannelThatShouldRunIsMissed()
    {
        lab().state = m_seen.channels[0].wanted = ChannelState::Stopped;
        QCOMPARE(after(5), QString());
        m_seen.channels[0].wanted = ChannelState::Started;
        QCOMPARE(after(0), QString());
        QCOMPARE(after(2), u"not_running"_s);
        // The engine may be shutting down, so the time is stored only if the channel has failed.
        QVERIFY(m_starts.size() == 1 && m_starts.begin()->first.startsWith(u"transient/"));
        lab().problem = u"The port is in use"_s;
        QCOMPARE(after(1), u"not_running"_s);
        QVERIFY(m_starts.size() == 1 && !m_starts.begin()->first.startsWith(u"transient/"));
    }

    void aBacklogThatHoversFiresOnce()
    {
        limits().maxWaiting = 100;
        const auto queue = [this](qint64 count) {
            m_seen.stored.queues = {
                {{UndeliveredStore::DestinationQueue, {}, count, 0, lab().id, 1}, {m_seen.now}}};
            return after(1);
        };
        QCOMPARE(queue(100), QString());
        QCOMPARE(queue(101), u"backlog BACKLOG"_s);
        QCOMPARE(queue(99), QString());
        QCOMPARE(queue(101), u"backlog"_s);
        QCOMPARE(queue(50), u"BACKLOG_ENDED"_s);
        QCOMPARE(after(10), u"backlog"_s); // Too old, even without a limit.
    }

    void quietHoursDoNotCountAsSilence()
    {
        limits().maxSilentMinutes = 60;
        limits().quietHours = {18 * 60 + 10, 7 * 60, true};
        lab().lastMessageDate = at("2026-10-23T17:50");
        for (const char *time : {"2026-10-23T23:00", "2026-10-25T12:00", "2026-10-26T07:40"}) {
            m_seen.now = at(time);
            QCOMPARE(after(0), QString());
        }
        QCOMPARE(after(1), u"silence SILENCE"_s);
        QCOMPARE(after(14 * 60), u"silence"_s); // The next night does not end it.
        QCOMPARE(after(-5 * 24 * 60), QString()); // Nor does a clock that is set back.
        lab().lastMessageDate = m_seen.now;
        QCOMPARE(after(0), u"SILENCE_ENDED"_s);
    }

    void silenceOutlastsItsLastMessage()
    {
        limits().maxSilentMinutes = 60;
        lab().lastMessageDate = m_seen.now;
        QCOMPARE(after(61), u"silence SILENCE"_s);
        lab().lastMessageDate = 0; // It was pruned, and the engine has restarted.
        QCOMPARE(after(1), u"silence"_s);
        m_seen.alerts[0].enabled = false;
        QCOMPARE(after(1), QString());
    }

    void storesAndCertificatesAreListed()
    {
        using enum UndeliveredStore;
        m_seen.work.items = {{DeadMessageQueue, u"dmq"_s, 0, 2}, {As4, u"partner"_s, 1, 1}};
        m_seen.stored.queues = {{m_seen.work.items[1], {m_seen.now}}};
        const QDateTime now = QDateTime::fromMSecsSinceEpoch(m_seen.now);
        for (const int days : {29, 31})
            m_seen.certificates.push_back(
                {.validFrom = now.addDays(-1), .validUntil = now.addDays(days)});
        QCOMPARE(after(30), u"failures failures certificate"_s);
        m_seen.storageProblem = u"Full"_s;
        QCOMPARE(after(30), u"storage backlog failures failures certificate"_s);
        QCOMPARE(m_items[2].since, m_seen.now - 30 * minute);
    }

    void aChannelThatCannotStartFiresOnce()
    {
        limits().maxAttentionMinutes = 5;
        lab().enabled = true;
        lab().state = ChannelState::Stopped;
        lab().problem = u"The port is in use"_s;
        QCOMPARE(after(0), u"not_running"_s);
        QCOMPARE(after(6), u"not_running NOT_RUNNING"_s);
        QCOMPARE(after(6), u"not_running"_s);
        lab().state = ChannelState::Started;
        lab().problem.clear();
        QCOMPARE(after(1), u"NOT_RUNNING_ENDED"_s);

        lab().state = ChannelState::Starting;
        lab().waitingFor = {{ChannelWork::Kind::Transformer, 1}};
        QCOMPARE(after(0), QString());
        QCOMPARE(after(6), u"not_running NOT_RUNNING"_s);
    }

    void everyKindOfRowFiresAndEnds()
    {
        using Kind = AttentionItem::Kind;
        // Only a limit makes silence a row.
        m_seen.alerts.push_back(m_seen.alerts[0]);
        m_seen.alerts[1].id = u"other"_s;
        m_seen.alerts[1].conditions.maxSilentMinutes = 1;
        limits().maxAttentionMinutes = 5;
        m_seen.alerts[0].trigger.channels = {};
        m_seen.alerts[0].trigger.channels.enabled = {u"id"_s};
        m_seen.storageProblem = u"Full"_s;
        const auto fired = [this](const std::vector<AttentionItem> &incidents) {
            QStringList types;
            for (const ConditionNotice &notice : updateConditions(incidents, m_seen, m_active)) {
                if (notice.alertId.isEmpty())
                    types << (notice.text.contains(u"Doe") ? notice.text : notice.type);
            }
            return types.join(u' ');
        };
        for (int number = 0; number <= int(Kind::Certificate); ++number) {
            AttentionItem item{.kind = Kind(number), .reason = u"Doe"_s};
            item.since = m_seen.now - 20 * minute;
            if (item.kind == Kind::Damaged) // Its reason is a list of names.
                item.reason.clear();
            else if (item.kind != Kind::Storage && item.kind != Kind::Certificate)
                item.channelId = u"id"_s;
            const QString type = attentionKindName(item.kind).toUpper();
            QCOMPARE(fired({item}), type);
            QCOMPARE(fired({item}), QString());
            QCOMPARE(fired({}), QString(type + u"_ENDED"_s));
        }
    }

    void aLimitOfItsOwnDecidesForItsKind()
    {
        limits().maxAttentionMinutes = 5;
        limits().maxFailingMinutes = 30;
        lab().connectors[0].isRetrying = true;
        QCOMPARE(after(0), u"failing"_s);
        QCOMPARE(after(6), u"failing"_s);
        QCOMPARE(after(30), u"failing FAILING"_s);
    }

    void failuresOfTheBrokerConcernEveryChannel()
    {
        AlertTrigger trigger;
        trigger.types = {ErrorEventType::Any};
        trigger.channels.enabled = {u"id"_s};
        ErrorEvent error;
        error.type = ErrorEventType::DestinationConnector;
        QVERIFY(trigger.matches(error));
        error.channelId = u"other"_s;
        QVERIFY(!trigger.matches(error));
    }

    void barsFollowTheLocalClock()
    {
        const auto days = volumeBetween(
            volumeBoundaries(VolumePeriod::Month, at("2026-10-26T08:00")), {});
        QCOMPARE(days.size(), size_t(30));
        QCOMPARE(days[28].start, at("2026-10-25T00:00"));
        QCOMPARE(days[28].end - days[28].start, 25 * 60 * minute);
        const auto day = volumeBoundaries(VolumePeriod::Day, at("2026-03-29T08:00"));
        QCOMPARE(day.back(), at("2026-03-29T08:30"));
        QCOMPARE(day.back() - day.front(), 24 * 60 * minute);
    }

private:
    ChannelSnapshot &lab() { return m_seen.channels[0].snapshot; }
    AlertConditions &limits() { return m_seen.alerts[0].conditions; }

    // Lets time pass, and returns the kinds of the items followed by the types of the notices.
    QString after(qint64 minutes)
    {
        m_seen.now += minutes * minute;
        const std::vector<AttentionItem> incidents = findIncidents(m_seen, m_starts);
        m_items = needingAttention(incidents, m_seen);
        QStringList words;
        for (const AttentionItem &item : m_items)
            words << attentionKindName(item.kind);
        for (const ConditionNotice &notice : updateConditions(incidents, m_seen, m_active))
            words << notice.type;
        return words.join(u' ');
    }

    Observation m_seen;
    IncidentStarts m_starts;
    std::vector<ActiveCondition> m_active;
    std::vector<AttentionItem> m_items;
};

MILLRACE_TEST(tst_Attention)

} // namespace tst_attention

#include "tst_attention.moc"
