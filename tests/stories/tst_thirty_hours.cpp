// SPDX-License-Identifier: GPL-3.0-or-later
// Plays 30 hours on twelve channels, across the end of daylight saving time, with restarts and six
// kinds of incident. A ledger of what was sent and broken says what the engine must report after
// each half hour. MILLRACE_NIGHT_SEEDS sets how many nights are played on each database. Without
// it, only one night on SQLite is played to its end, and the others and the attached one are
// shorter.
#include "engine/authoring/alerts.h"
#include "engine/base/literals.h"
#include "engine/model/monitoring/alert_event.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/need.h"
#include "tests/support/postgres_server.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/volume_chart.h"
#include "ui/messages/job_panel.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/message_table_view.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/alerts/desktop_notifier.h"
#include "ui/monitor/dashboard/attention_list.h"
#include "ui/monitor/dashboard/dashboard_model.h"

#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTreeWidget>

namespace tst_thirty_hours {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// The linker sends all calls of QDateTime::currentMSecsSinceEpoch() in this program here.
qint64 realTime() asm("__real__ZN9QDateTime22currentMSecsSinceEpochEv");
qint64 injectedTime() asm("__wrap__ZN9QDateTime22currentMSecsSinceEpochEv");
std::atomic<Timestamp> playedTime = 0;

qint64 injectedTime()
{
    return playedTime > 0 ? playedTime.load() : realTime();
}

constexpr qint64 stepMillis = 30 * 60'000;
constexpr int stepCount = 60;
const QString queued = u"ADT to Radiology"_s, ris = u"RIS"_s;
const QString direct = u"ADT to Pharmacy"_s, pharmacy = u"Pharmacy"_s;
const QString lab = u"Lab Results to EHR"_s, vitals = u"Vitals to EHR"_s;
const QString billing = u"Charges to Billing"_s, claims = u"Claims 837"_s;
const QString clinic = u"Clinic Orders"_s, filtered = u"ADT Inbound"_s;
const QString unstored = u"Images to Archive"_s, pruned = u"Documents"_s;

// The steps from `first` up to, but not including, `end`.
struct Span
{
    int first = -1;
    int end = -1;
    bool has(int step) const { return step >= first && step < end; }
};

class tst_ThirtyHours : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { qputenv("TZ", "Europe/Berlin"); }
    void cleanup()
    {
        m_engine.reset();
        playedTime = 0;
    }

    void night_data()
    {
        QTest::addColumn<bool>("isOnPostgres");
        QTest::addColumn<int>("seed"); // Zero is a night without an incident.
        QTest::addColumn<int>("steps");
        const bool playsAll = qEnvironmentVariableIsSet("MILLRACE_NIGHT_SEEDS");
        const bool isAttached = qEnvironmentVariableIsSet("MILLRACE_TEST_ATTACH");
        // These include two outages with their ends, a restart, and the start of the quiet hours.
        const int fewer = playsAll ? stepCount : 22;
        QTest::newRow("healthy") << false << 0 << fewer;
        for (int seed = 1;
             seed <= std::max(1, qEnvironmentVariableIntValue("MILLRACE_NIGHT_SEEDS")); ++seed) {
            QTest::addRow("SQLite %d", seed) << false << seed << (isAttached ? fewer : stepCount);
            QTest::addRow("PostgreSQL %d", seed) << true << seed + 1000 << fewer;
        }
    }

    void night()
    {
        QFETCH(bool, isOnPostgres);
        QFETCH(int, seed);
        QFETCH(int, steps);
        m_database.clear();
        if (isOnPostgres) {
            auto server = PostgresServer::start();
            if (!server && server.error().code == ErrorCode::NotFound)
                QSKIP(qPrintable(server.error().message));
            m_postgres = need(std::move(server));
            m_database = need(m_postgres->makeDatabase());
        }
        plan(seed);
        build();
        for (m_step = 0; m_step < steps && !QTest::currentTestFailed(); ++m_step) {
            playedTime = timeOf(m_step);
            breakAndMend();
            sendMessages();
            if (m_restarts.contains(m_step))
                restart();
            QTRY_COMPARE_WITH_TIMEOUT(reported().join(u'\n'), expected().join(u'\n'),
                                      pollTimeoutMs);
            if (m_step % 6 == 5 || m_restarts.contains(m_step))
                checkCharts();
            if (seed == 1 && m_step == 44)
                lookAtTheDashboard();
        }
        if (QTest::currentTestFailed())
            return;
        m_step = steps - 1;
        if (seed == 0 || steps == stepCount) {
            QVERIFY(reported().isEmpty());
            checkAlerts(seed);
        }

        // A channel that returns with the same ID has no past.
        need(m_engine->channels().removeChannel(pruned).result());
        deploy({.name = pruned.toUtf8()});
        m_ledger[pruned].clear();
        send(pruned, "ok");
        checkCharts();
    }

private:
    struct Sent
    {
        int step;
        bool hasFailed;
    };

    // The story begins on Saturday at 10:05, and the clocks go back on Sunday at 03:00.
    static Timestamp timeOf(int step)
    {
        return QDateTime(QDate(2026, 10, 24), QTime(8, 5), Qt::UTC).toMSecsSinceEpoch()
            + step * stepMillis;
    }

    void plan(int seed)
    {
        m_random.seed(quint32(seed));
        const auto span = [&](int earliest, int latestStart, int earliestEnd, int latestEnd) {
            return seed == 0 ? Span()
                             : Span{m_random.bounded(earliest, latestStart + 1),
                                    m_random.bounded(earliestEnd, latestEnd + 1)};
        };
        m_risDown = {span(2, 4, 8, 10), span(20, 24, 46, 50)};
        m_pharmacyDown = {span(5, 8, 11, 13), span(19, 22, 40, 43)};
        m_badResults = span(30, 36, 46, 50);
        m_silence = span(34, 38, 46, 54);
        m_badPostprocessor = span(8, 12, 24, 30);
        m_broken = span(14, 18, 28, 32);
        m_restarts = {m_broken.first, 26, m_random.bounded(39, 44), 55};
        m_ledger.clear();
        m_deployments.clear();
        m_repairedBefore = 0;
    }

    void open()
    {
        m_engine = need(
            Engine::open({.dataDir = m_folder->filePath(u"data"_s), .database = m_database}));
        trackEngine(*m_engine);
    }

    void restart()
    {
        m_engine.reset();
        open();
        const auto failures = m_engine->deployment().deployAtStartup({}).result();
        QCOMPARE(failures.size(), size_t(m_broken.has(m_step)));
    }

    void apply(ChannelAction action, const QString &channel)
    {
        need(m_engine->deployment().apply(action, channel).result());
        if (action == ChannelAction::Deploy)
            ++m_deployments[channel];
    }

    void deploy(const RelayChannel &channel, const std::function<void(PropertyTree &)> &edit = {})
    {
        PropertyTree document = channel.config().document;
        if (channel.targets.front() != "none")
            document.child("destinationConnectors")
                ->children.front()
                .set("name", channel.targets.front());
        if (edit)
            edit(document);
        need(m_engine->channels()
                 .saveChannel(need(authoring::readChannel(document)), Unconditional())
                 .result());
        m_deployments[QString::fromUtf8(channel.name)] = 0;
        apply(ChannelAction::Deploy, QString::fromUtf8(channel.name));
    }

    void addAlert(const QString &name, const std::set<ChannelId> &channels,
                  const AlertConditions &conditions)
    {
        Alert alert = authoring::newAlert(name);
        alert.enabled = alert.notifiesDesktop = true;
        if (!channels.empty())
            alert.trigger.channels = {false, false, channels, {}, {}};
        alert.conditions = conditions;
        need(m_engine->configuration()
                 .saveAlert(authoring::withUpdatedDocument(alert), Unconditional())
                 .result());
    }

    void build()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        Workspace::useSettings(m_folder->path());
        playedTime = timeOf(0);
        open();
        for (const QString &name : {ris, pharmacy, vitals, clinic, pruned})
            deploy({.name = name.toUtf8()});
        deploy({.name = queued.toUtf8(), .targets = {ris.toUtf8()}, .queues = true});
        deploy({.name = direct.toUtf8(), .targets = {pharmacy.toUtf8()}});
        deploy({.name = lab.toUtf8(),
                .step = "if (msg == 'bad') throw new Error('Patient 4711 not found');"});
        deploy({.name = unstored.toUtf8(), .storageMode = "DISABLED"});
        deploy({.name = claims.toUtf8(),
                .deployScript = "if (configurationMap.get('broken')) throw new Error('No key');"});
        deploy({.name = billing.toUtf8()}, [](PropertyTree &channel) {
            channel.set("postprocessingScript",
                        "if (message.getConnectorMessages().get(0).getRawData() == 'bad') throw "
                        "new Error('No account');");
        });
        deploy({.name = filtered.toUtf8()}, [](PropertyTree &channel) {
            PropertyTree rule{
                "com.mirth.connect.plugins.javascriptrule.JavaScriptRule", {}, {}, {}};
            rule.set("sequenceNumber", "0");
            rule.set("enabled", "true");
            rule.set("script", "return msg != 'bad';");
            channel.find("sourceConnector/filter/elements")->children = {rule};
        });
        m_engine->configuration()
            .saveChannelGroups(
                {{u"a"_s, u"Admissions"_s, {}, 1, {filtered, queued, direct, ris, pharmacy}},
                 {u"f"_s, u"Finance"_s, {}, 1, {billing, claims}},
                 {u"r"_s, u"Results"_s, {}, 1, {lab, vitals, clinic, unstored, pruned}}},
                Unconditional())
            .waitForFinished();
        addAlert(u"Outages"_s, {}, {.maxWaitingMinutes = 45, .maxFailingMinutes = 20});
        addAlert(u"Feeds"_s, {vitals, unstored}, {.maxSilentMinutes = 60});
        addAlert(u"Daytime feeds"_s, {clinic},
                 {.maxSilentMinutes = 60, .quietHours = {19 * 60, 7 * 60}});
    }

    void resolve(const QString &channel)
    {
        ResolveRequest request;
        request.messages.query.channelId = channel;
        request.note = u"Phoned"_s;
        need(m_engine->messages().resolve(request).result());
    }

    void breakAndMend()
    {
        using enum ChannelAction;
        for (const auto &[receiver, spans] :
             {std::pair(ris, m_risDown), {pharmacy, m_pharmacyDown}}) {
            for (const Span &span : spans) {
                if (m_step == span.first || m_step == span.end)
                    apply(m_step == span.first ? Stop : Start, receiver);
                if (m_step == span.end && receiver == ris)
                    need(m_engine->deployment().retryQueue(queued, 1).result());
            }
        }
        if (m_step == m_broken.first)
            need(m_engine->configuration()
                     .saveConfigurationMap({{u"broken"_s, u"yes"_s, {}}}, Unconditional())
                     .result());
        if (m_step == m_broken.end) {
            need(m_engine->configuration().saveConfigurationMap({}, Unconditional()).result());
            apply(Deploy, claims);
        }
        if (m_step == 33)
            apply(Deploy, billing);
        if (m_step == 57) {
            resolve(direct);
            resolve(lab);
            m_repairedBefore = m_step;
        }
        if (m_step == 36) { // The history outlasts the messages, which the check has counted.
            checkCharts();
            DeleteRequest request;
            request.messages.query.channelId = pruned;
            QVERIFY(need(m_engine->messages().deleteMessages(request).result()) > 0);
        }
    }

    static bool isDown(const std::array<Span, 2> &spans, int step)
    {
        return spans[0].has(step) || spans[1].has(step);
    }

    void send(const QString &channel, const QByteArray &content, bool fails = false)
    {
        RawMessage message;
        message.content = content;
        need(m_engine->messages().send(channel, message).result());
        m_ledger[channel].push_back({m_step, fails});
    }

    void sendMessages()
    {
        for (int count = m_random.bounded(1, 4); count > 0; --count) {
            send(queued, "ok");
            send(direct, "ok", isDown(m_pharmacyDown, m_step));
        }
        if (m_badResults.has(m_step))
            send(lab, "bad", true);
        send(lab, "ok");
        send(billing, m_badPostprocessor.has(m_step) ? "bad" : "ok");
        send(filtered, m_step % 3 == 0 ? "ok" : "bad");
        send(unstored, "ok");
        send(pruned, "ok");
        if (!m_silence.has(m_step))
            send(vitals, "ok");
        if (!m_broken.has(m_step))
            send(claims, "ok");
        if (const int hour = QDateTime::fromMSecsSinceEpoch(timeOf(m_step)).time().hour();
            hour >= 7 && hour < 19)
            send(clinic, "ok");
        // Only then has the queue made its attempt, at the time of this step.
        const auto queues = [this] { return need(m_engine->monitor().queues().result()); };
        QTRY_VERIFY_WITH_TIMEOUT(isDown(m_risDown, m_step) ? queues().at(0).attempts > 0
                                                           : queues().empty(),
                                 pollTimeoutMs);
    }

    static QString line(const QString &channel, const char *kind, Timestamp since, qint64 count,
                        Timestamp recovered = 0)
    {
        const auto stepAt = [](Timestamp time) { return double(time - timeOf(0)) / stepMillis; };
        return u"%1: %2 since %3, %4 messages"_s.arg(channel, QLatin1String(kind))
                   .arg(stepAt(since))
                   .arg(count)
            + (recovered > 0 ? u", recovered %1"_s.arg(stepAt(recovered)) : QString());
    }

    QStringList reported()
    {
        const Attention attention = need(m_engine->monitor().attention().result());
        QStringList lines;
        for (const AttentionItem &item : attention.items) {
            lines << line(item.name, qPrintable(attentionKindName(item.kind)), item.since,
                          item.waiting + item.failed + item.affected, item.recovered);
        }
        lines.sort();
        return lines;
    }

    qint64 countSent(const QString &channel, const std::function<bool(const Sent &)> &matches)
    {
        return std::ranges::count_if(m_ledger[channel], matches);
    }

    QStringList expected()
    {
        QStringList lines;
        const auto since = [](const Span &span) {
            return [span](const Sent &sent) { return sent.step >= span.first; };
        };
        const auto unresolved = [this](const Sent &sent) {
            return sent.hasFailed && sent.step >= m_repairedBefore;
        };
        for (const Span &span : m_risDown) {
            if (span.has(m_step))
                lines << line(queued, "failing", timeOf(span.first),
                              countSent(queued, since(span)));
        }
        if (const qint64 failed = countSent(direct, unresolved); failed > 0) {
            const Span &last = m_pharmacyDown[m_step >= m_pharmacyDown[1].first];
            lines << (last.has(m_step) ? line(direct, "failing", timeOf(last.first), failed)
                                       : line(direct, "failures", timeOf(m_pharmacyDown[0].first),
                                              failed, timeOf(last.end)));
        }
        if (const qint64 failed = countSent(lab, unresolved); failed > 0)
            lines << line(lab, "failures", timeOf(m_badResults.first), failed);
        if (m_silence.has(m_step) && m_step - (m_silence.first - 1) > 2)
            lines << line(vitals, "silence", timeOf(m_silence.first - 1), 0);
        if (m_badPostprocessor.has(m_step))
            lines << line(billing, "postprocessor", timeOf(m_badPostprocessor.first),
                          countSent(billing, since(m_badPostprocessor)));
        if (m_broken.has(m_step))
            lines << line(claims, "not_running", timeOf(m_broken.first), 0);
        lines.sort();
        return lines;
    }

    // Compares each bar with the ledger.
    void checkCharts()
    {
        for (const VolumePeriod period : {VolumePeriod::Day, VolumePeriod::Month}) {
            VolumeRequest request{volumeBoundaries(period, playedTime), {}, {direct}};
            for (const auto &[channel, sent] : m_ledger)
                request.channels.insert(channel);
            const auto all = need(m_engine->monitor().volume(request).result());
            QCOMPARE(all.size(), request.channels.size() + 2);
            for (const VolumeSeries &series : all) {
                const QString &channel = series.channelId;
                const std::vector<VolumeInterval> bars = volumeBetween(request.boundaries,
                                                                       series.intervals);
                if (period == VolumePeriod::Month && series.metaDataId == wholeChannel) {
                    QCOMPARE(totalVolume(bars).messages, qint64(m_ledger[channel].size()));
                    QCOMPARE(totalVolume(bars).deployments, m_deployments[channel]);
                }
                if (channel
                    == unstored) // Its messages count when they are noticed, once a real minute.
                    continue;
                for (const VolumeInterval &bar : bars) {
                    const auto isInBar = [&bar](int step) {
                        return timeOf(step) >= bar.start && timeOf(step) < bar.end;
                    };
                    QCOMPARE(bar.messages, countSent(channel, [&](const Sent &sent) {
                                 return isInBar(sent.step);
                             }));
                    QCOMPARE(bar.errors, countSent(channel, [&](const Sent &sent) {
                                 return isInBar(sent.step) && sent.hasFailed
                                     && series.metaDataId != sourceMetaDataId;
                             }));
                    const auto countWhileDown = countSent(queued, [&](const Sent &sent) {
                        return isInBar(sent.step) && isDown(m_risDown, sent.step)
                            && sent.step != 36;
                    });
                    if (channel == queued && countWhileDown > 0)
                        QVERIFY(bar.hasOutage && bar.waiting > 0);
                    if (channel == lab || channel == filtered)
                        QVERIFY(!bar.hasOutage && bar.waiting == 0);
                }
            }
        }
    }

    void checkAlerts(int seed)
    {
        m_engine->flushEvents();
        std::map<QString, QStringList> fired;
        for (const ServerEvent &event :
             need(m_engine->monitor().serverEvents({.limit = 100'000}).result())) {
            if (event.attributes.value(AlertAttribute::protocol) == AlertAttribute::desktopProtocol
                && event.attributes.value(AlertAttribute::name) != u"Long queue")
                fired[event.attributes[u"channelId"_s]] << event.attributes[u"errorType"_s];
        }
        QCOMPARE(fired.size(), size_t(seed == 0 ? 0 : 3));
        if (seed == 0)
            return;
        const QStringList outage{u"FAILING"_s, u"BACKLOG"_s, u"FAILING_ENDED"_s,
                                 u"BACKLOG_ENDED"_s};
        QCOMPARE(fired[queued], outage + outage);
        const QStringList failing{u"FAILING"_s, u"FAILING_ENDED"_s};
        QCOMPARE(fired[direct], failing + failing);
        QCOMPARE(fired[vitals], (QStringList{u"SILENCE"_s, u"SILENCE_ENDED"_s}));
    }

    // It is Sunday, 07:05.
    void lookAtTheDashboard()
    {
        SimulatedUser user(*m_engine);
        user.window()->resize(askedSize({1280, 720}));
        const auto openDashboard = [&user] {
            user.window()->navigateTo({PageId::Dashboard});
            return user.see<QTreeView>("dashboardTree");
        };
        const auto browser = [&user] {
            return qobject_cast<MessagesPage *>(user.page())->browser();
        };
        QTreeView *table = openDashboard();
        auto *list = user.see<QTreeWidget>("dashboardAttention");
        QVERIFY(table && list);
        user.keepScreen("night-1-dashboard");
        QCOMPARE(list->topLevelItemCount(), 4);
        const auto failed = QString::number(countSent(direct, &Sent::hasFailed));
        QCOMPARE(user.cell("dashboardTree", direct, u"Failed"_s), failed);
        QCOMPARE(user.cell("dashboardTree", u"Admissions"_s, u"Failed"_s), failed);
        QCOMPARE(user.cell("dashboardTree", direct, u"Waiting"_s), QString());
        QCOMPARE(user.cell("dashboardTree", queued, u"State"_s), u"RIS failing"_s);
        QCOMPARE(user.cell("dashboardTree", ris, u"Address"_s), queued);
        QCOMPARE(user.cell("dashboardTree", pruned, u"Received"_s), u"45"_s);
        QCOMPARE(user.cell("dashboardAttention", queued + u" › RIS"_s, u"Action"_s),
                 u"Retry now"_s);
        const auto labReason = [&] {
            return user.cell("dashboardAttention", lab + u" › Source"_s, u"Reason"_s);
        };
        QVERIFY(labReason().contains(u"4711"));
        setMasking(Masking::On);
        const QString hidden = labReason();
        setMasking(Masking::Off);
        QVERIFY(!hidden.contains(u"4711"));

        const auto act = [&](const QString &place) {
            const QModelIndex row = SimulatedUser::row(list, place);
            return user.clickItem(list, row.siblingAtColumn(AttentionList::Action))
                && waitForIdle();
        };
        const auto attempts = [this] {
            return need(m_engine->monitor().queues().result()).at(0).attempts;
        };
        const int before = attempts();
        QVERIFY(act(queued + u" › RIS"_s));
        QTRY_VERIFY_WITH_TIMEOUT(attempts() > before, pollTimeoutMs);
        QVERIFY(act(direct + u" › Pharmacy"_s));
        user.keepScreen("night-2-repair");
        QVERIFY(browser()->messageActions()->form());
        QCOMPARE(QString::number(browser()->table()->model()->rowCount()), failed);

        // Dragging across the repeated hour lists the messages of its bars.
        table = openDashboard();
        QVERIFY(user.clickItem(
            table, SimulatedUser::row(table, queued).siblingAtColumn(DashboardModel::History)));
        auto *chart = user.see<VolumeChart>("volumeChart");
        QVERIFY(chart);
        user.keepScreen("night-3-chart");
        for (const auto &[first, last] : {std::pair(30, 35), {35, 37}, {38, 41}}) {
            openDashboard();
            const qint64 inChart =
                totalVolume(chart->volume(), size_t(first), size_t(last)).messages;
            QTest::mousePress(chart, Qt::LeftButton, {}, chart->slotOf(first).center().toPoint());
            QTest::mouseRelease(chart, Qt::LeftButton, {}, chart->slotOf(last).center().toPoint());
            QVERIFY(waitForIdle() && inChart > 0);
            QCOMPARE(browser()->table()->model()->rowCount(), inChart);
        }

        // The window announces only what fires while it is open.
        auto *notifier = user.window()->findChild<DesktopNotifier *>();
        QSignalSpy notified(notifier, &DesktopNotifier::notified);
        addAlert(u"Long queue"_s, {queued}, {.maxWaiting = 5});
        reported();
        m_engine->flushEvents();
        QTRY_VERIFY_WITH_TIMEOUT((notifier->poll(), notified.size() == 1), pollTimeoutMs);
        QVERIFY(notified[0][0].toString().startsWith(u"Long queue: ADT to Radiology / RIS has "));
        Q_EMIT notifier->notified(u"Long queue has ended"_s);
        const QString notice = MessageBar::noticeOf(*user.window())->text();
        QVERIFY2(notice.contains(u"has ended") && !notice.contains(u"RIS"), qPrintable(notice));
        user.window()->navigateTo({PageId::Alerts});
        QVERIFY(waitForIdle());
        user.keepScreen("night-4-alerts");
        const auto added = findItemBy(m_engine->configuration().alerts(), &Alert::name,
                                      u"Long queue"_s);
        const QByteArray exported = need(m_engine->configuration().exportAlert(added->id).result());
        QVERIFY(exported.simplified().contains(
            "<properties> <entry> <string>millrace.maxWaiting</string> <string>5</string>"));
        QCOMPARE(m_engine->configuration().checkPortability({exported}).result().size(), 2);
        need(m_engine->configuration().removeAlert(added->id, Unconditional()).result());
    }

    std::unique_ptr<PostgresServer> m_postgres;
    QString m_database;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
    QRandomGenerator m_random;
    int m_step = 0;

    std::array<Span, 2> m_risDown;
    std::array<Span, 2> m_pharmacyDown;
    Span m_badResults;
    Span m_silence;
    Span m_badPostprocessor;
    Span m_broken;
    std::set<int> m_restarts;

    std::map<QString, std::vector<Sent>> m_ledger;
    std::map<QString, qint64> m_deployments;
    int m_repairedBefore = 0;
};

MILLRACE_GUI_TEST(tst_ThirtyHours)

} // namespace tst_thirty_hours

#include "tst_thirty_hours.moc"
