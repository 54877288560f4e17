// SPDX-License-Identifier: GPL-3.0-or-later
// Tests traces, queue details, waiting channels, alerts and the export of events in a workspace.
#include "engine/authoring/alerts.h"
#include "engine/db/sql_connection.h"
#include "engine/services/engine.h"
#include "tests/support/relay_channel.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QTemporaryDir>
#include <QtTest>

namespace tst_monitoring {

using namespace millrace;
using namespace millrace::test;

class tst_Monitoring : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_engine = Engine::open({.dataDir = m_folder->filePath(u"data"_s)}).value();
    }
    void cleanup()
    {
        m_engine->deployment().interruptAll();
        m_engine.reset();
    }

    void tracesChannelWritersAndTheRouter()
    {
        deploy({.name = "end", .storageMode = "METADATA"});
        deploy({.name = "side"});
        deploy({.name = "middle", .targets = {"none", "end"}});
        deploy({.name = "in", .targets = {"middle"}, .step = "router.routeMessage('side', msg);"});
        send(u"side"_s); // Makes the IDs differ.
        send(u"in"_s);
        send(u"in"_s);
        const QStringList expected{u"end 2 < middle 2/2"_s, u"in 2"_s, u"middle 2 < in 2/1"_s,
                                   u"side 3 < in 2/0"_s};
        for (const auto &[channel, id] :
             {std::pair(u"in"_s, 2), std::pair(u"end"_s, 2), std::pair(u"side"_s, 3)}) {
            const MessageTrace traced = trace(channel, id);
            QCOMPARE(links(traced), expected);
            QCOMPARE(traced.messages[size_t(traced.requested)].channelId, channel);
            QCOMPARE(traced.gaps.size(), size_t(1));
            QCOMPARE(traced.gaps[0].kind, TraceGap::Kind::ScriptTargets);
        }
        QCOMPARE(links(trace(u"side"_s, 1)), QStringList{u"side 1"_s});
        QCOMPARE(m_engine->monitor().trace(u"in"_s, 3).result().error().code, ErrorCode::NotFound);
    }

    void traceNamesWhatItCannotFollow()
    {
        using enum TraceGap::Kind;
        deploy({.name = "end"});
        deploy({.name = "unstored", .targets = {"end"}, .storageMode = "DISABLED"});
        deploy({.name = "in", .targets = {"end", "unstored"}});
        send(u"in"_s);
        send(u"in"_s);
        const auto hasGap = [](const MessageTrace &traced, TraceGap::Kind kind, const char *other) {
            return std::ranges::any_of(traced.gaps, [&](const TraceGap &gap) {
                return gap.kind == kind && gap.otherChannel == QLatin1String(other);
            });
        };
        QVERIFY(hasGap(trace(u"in"_s, 1), TargetNotStored, "unstored"));
        QVERIFY(!hasGap(trace(u"in"_s, 1), TargetMissing, "end"));
        QVERIFY(hasGap(trace(u"end"_s, 2), SenderNotStored, "unstored"));
        remove(u"end"_s, 1);
        QVERIFY(hasGap(trace(u"in"_s, 1), TargetMissing, "end"));
        remove(u"in"_s, 2);
        QVERIFY(hasGap(trace(u"end"_s, 3), SenderRemoved, "in"));
    }

    void traceOfASplitMessageIsCutButHasTheRequestedOne()
    {
        deploy({.name = "parts"});
        deploy({.name = "in",
                .step = "for (var i = 0; i < 30; i++) router.routeMessage('parts', 'x');"});
        send(u"in"_s);
        const MessageTrace traced = trace(u"parts"_s, 1);
        QCOMPARE(traced.messages.size(), size_t(22));
        QVERIFY(links(traced).contains(u"parts 1 < in 1/0"_s));
        QCOMPARE(traced.gaps.at(0).kind, TraceGap::Kind::TooMany);
    }

    void traceOfAResentCopyHasTheSenderOfItsOriginal()
    {
        deploy({.name = "end"});
        deploy({.name = "in", .targets = {"end"}});
        send(u"in"_s);
        RawMessage copy;
        copy.content = "again";
        copy.reprocessing = Reprocessing{1};
        QVERIFY(m_engine->messages().send(u"end"_s, copy).result());
        QCOMPARE(links(trace(u"end"_s, 2)),
                 (QStringList{u"end 1 < in 1/1"_s, u"end 2 < in 1/1"_s, u"in 1"_s}));
    }

    void traceQuotesNoMessage()
    {
        deploy({.name = "in", .step = "throw new TypeError(msg);"});
        send(u"in"_s);
        QCOMPARE(trace(u"in"_s, 1).messages[0].summary.note, u"Transformer error: TypeError"_s);
    }

    void anUnconfirmedMessageSaysWhy()
    {
        deploy({.name = "end"});
        deploy({.name = "unstored", .storageMode = "DISABLED"});
        deploy({.name = "writer", .targets = {"end", "unstored"}});
        deploy({.name = "script",
                .step = "router.routeMessage('end', msg); router.routeMessage('unstored', msg);"});
        deploy({.name = "lost", .step = "router.routeMessage('missing', msg).getStatus();"});
        deploy({.name = "first", .targets = {"lost"}});
        deploy({.name = "whole", .targets = {"end"}, .step = "router.routeMessage('end', msg);"});
        for (const auto &[channel, reason] :
             {std::pair(u"writer"_s, UnconfirmedReason::UnstoredTarget),
              {u"script"_s, UnconfirmedReason::UnstoredTarget},
              {u"lost"_s, UnconfirmedReason::FailedRouting},
              {u"first"_s, UnconfirmedReason::FailedRouting},
              {u"whole"_s, UnconfirmedReason::None}}) {
            send(channel);
            const Message message = m_engine->messages().loadMessage(channel, 1).result().value();
            QCOMPARE(message.outcome(),
                     reason == UnconfirmedReason::None ? MessageOutcome::Delivered
                                                       : MessageOutcome::Unconfirmed);
            QCOMPARE(unconfirmedReasonOf(message.connectorMessages, message.continuations), reason);
        }
    }

    void aBacklogIsLinkedAfterStorageIsDisabled()
    {
        deploy({.name = "end"});
        haltWithUnfinishedMessage();
        deploy({.name = "in", .targets = {"end"}, .storageMode = "DISABLED"});
        QTRY_COMPARE_WITH_TIMEOUT(snapshot(u"end"_s).statistics.current.sent, 1, pollTimeoutMs);
        MessageQuery query;
        query.channelId = u"end"_s;
        QCOMPARE(
            m_engine->messages().findMessages(query).result()->messages.at(0).origin->messageId, 1);
    }

    void queueTellsWhyAndWhenAndCanBeRetried()
    {
        QVERIFY(m_engine->channels()
                    .saveChannel(RelayChannel{"end"}.config(), Unconditional())
                    .result());
        deploy({.name = "in", .targets = {"end"}, .queues = true});
        send(u"in"_s);
        send(u"in"_s);
        const auto queue = [this] { return m_engine->monitor().queues().result()->at(0); };
        QTRY_VERIFY_WITH_TIMEOUT(queue().nextAttempt > QDateTime::currentMSecsSinceEpoch(),
                                 pollTimeoutMs);
        QCOMPARE(queue().count, 2);
        QCOMPARE(queue().oldest, 1);
        QCOMPARE(queue().attempts, 1);
        QVERIFY2(queue().lastError.contains(u"end"_s), qPrintable(queue().lastError));
        QVERIFY(snapshot(u"in"_s).connectors[1].isRetrying);

        QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"end"_s).result());
        QVERIFY(m_engine->deployment().retryQueue(u"in"_s, 1).result());
        QTRY_VERIFY_WITH_TIMEOUT(m_engine->monitor().queues().result()->empty(), pollTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(!snapshot(u"in"_s).connectors[1].isRetrying, pollTimeoutMs);
        QCOMPARE(snapshot(u"end"_s).statistics.current.received, 2);
        QCOMPARE(links(trace(u"end"_s, 2)), (QStringList{u"end 2 < in 2/1"_s, u"in 2"_s}));
        QCOMPARE(m_engine->deployment().retryQueue(u"other"_s, 1).result().error().code,
                 ErrorCode::NotFound);
    }

    void anOutageEndsWithASuccessAndNothingElse()
    {
        QVERIFY(m_engine->channels()
                    .saveChannel(RelayChannel{"end"}.config(), Unconditional())
                    .result());
        deploy({.name = "in", .targets = {"end"}});
        send(u"in"_s);
        QCOMPARE(attention(), u"failing 1"_s);
        // As if the destination had filtered many messages since.
        editMessages("INSERT INTO d_m@ (id, server_id, received_date, processed)"
                     " VALUES (50000, '', 1, TRUE)");
        QCOMPARE(attention(), u"failing 1"_s);
        editMessages("DELETE FROM d_m@ WHERE id = 50000");
        QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"end"_s).result());
        send(u"in"_s);
        QCOMPARE(attention(), u"failures 1"_s);
        remove(u"in"_s, 2);
        QCOMPARE(attention(), u"failures 1"_s);

        // As if message 3 had failed in a later channel, and been pruned there.
        send(u"in"_s);
        editMessages("INSERT INTO path_entry (kind, channel_id, message_id, metadata_id, outcome)"
                     " VALUES (4, 'in', 3, 1, 4)");
        QCOMPARE(attention(), u"failures 1, failures 1"_s);
    }

    void aWaitingMessageIsFoundWhereItIsCounted()
    {
        deploy({.name = "end", .targets = {"missing"}, .queues = true});
        deploy({.name = "in", .targets = {"end"}});
        send(u"in"_s);
        for (const ChannelId &id : {u"in"_s, u"end"_s}) {
            const qint64 counted = m_engine->monitor().attention().result()->waitingIn(id);
            QCOMPARE(counted, id == u"end" ? 1 : 0);
            MessageQuery query;
            query.channelId = id;
            query.hasWaiting = true;
            QCOMPARE(std::ssize(m_engine->messages().findMessages(query).result()->messages),
                     counted);
        }
    }

    void aHaltedMessageIsUnfinishedAndInNoQueue()
    {
        haltWithUnfinishedMessage();
        const std::vector<UndeliveredItem> expected{
            {UndeliveredStore::Unfinished, u"in"_s, 1, 0, u"in"_s}};
        QCOMPARE(m_engine->monitor().undelivered().result()->items, expected);
        QVERIFY(m_engine->monitor().queues().result()->empty());
    }

    void anEmptiedQueueIsNotFailing()
    {
        deploy({.name = "in", .targets = {"missing"}, .queues = true});
        send(u"in"_s);
        QTRY_VERIFY_WITH_TIMEOUT(snapshot(u"in"_s).connectors[1].isRetrying, pollTimeoutMs);
        remove(u"in"_s, 1);
        QVERIFY(!snapshot(u"in"_s).connectors[1].isRetrying);
        QVERIFY(snapshot(u"in"_s).connectors[1].connection != ConnectionState::Failure);
        QCOMPARE(attention(), QString());
    }

    void aDestinationFailsVisiblyWithoutStorage()
    {
        deploy({.name = "in", .targets = {"end"}, .storageMode = "DISABLED"});
        send(u"in"_s);
        QCOMPARE(attention(), u"failing 0"_s);
        deploy({.name = "end"});
        send(u"in"_s);
        QCOMPARE(attention(), QString());
    }

    void aFailureIsChartedAndFoundWhereItIsCounted()
    {
        deploy({.name = "end", .step = "throw new Error('no');"});
        deploy({.name = "in", .targets = {"end", "missing"}});
        send(u"in"_s);
        editMessages("UPDATE d_mm@ SET status = 'E', send_result = 4 WHERE id = 1"); // A NACK.
        const VolumeRequest request{
            volumeBoundaries(VolumePeriod::Day, QDateTime::currentMSecsSinceEpoch()),
            {u"in"_s},
            {u"in"_s}};
        const auto all = m_engine->monitor().volume(request).result().value();
        for (const MetaDataId connector : {1, 2}) {
            const qint64 failed = connector - 1;
            const auto series = std::ranges::find(all, connector, &VolumeSeries::metaDataId);
            QCOMPARE(series->intervals.at(0).errors, failed);
            QCOMPARE(m_engine->monitor().attention().result()->failedIn(u"in"_s, connector),
                     failed);
            MessageQuery query;
            query.channelId = u"in"_s;
            query.connectors = {connector};
            query.hasFailure = true;
            QCOMPARE(m_engine->messages().findMessages(query).result()->messages.size(),
                     size_t(failed));
        }
    }

    void historyCountsWhatQueuesAndRepairsSend()
    {
        deploy({.name = "queued", .targets = {"late"}, .queues = true});
        deploy({.name = "in", .targets = {"late"}});
        PropertyTree filtering = RelayChannel{"none"}.config().document;
        filtering.set("sourceConnector/filter/elements/"
                      "com.mirth.connect.plugins.javascriptrule.JavaScriptRule/script",
                      "return false;");
        QVERIFY(m_engine->channels().importXml(writeProperties(filtering)).result());
        QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"none"_s).result());
        for (const QString &id : {u"queued"_s, u"in"_s, u"none"_s})
            send(id);
        QCOMPARE(history(u"queued"_s).sent + history(u"in"_s).sent, 0);
        QCOMPARE(history(u"none"_s).filtered, 1);

        deploy({.name = "late"});
        const auto isDrained = [this] {
            return history(u"queued"_s).sent == 1
                || !m_engine->deployment().retryQueue(u"queued"_s, 1).result();
        };
        QTRY_VERIFY_WITH_TIMEOUT(isDrained(), pollTimeoutMs);
        ReprocessRequest repair;
        repair.messages.query.channelId = u"in"_s;
        repair.messages.ids = {1};
        repair.way = ReprocessWay::ProcessAgain;
        repair.recipients = ReprocessRequest::Recipients::Undelivered;
        QCOMPARE(m_engine->messages().reprocess(repair).result()->delivered, 1);

        for (int start = 0; start < 3; ++start) {
            QCOMPARE(history(u"queued"_s).sent, 1);
            QCOMPARE(history(u"in"_s).sent, 1);
            QCOMPARE(history(u"in"_s).messages, 1);
            QCOMPARE(history(u"none"_s).filtered, 1);
            QVERIFY(!history(u"in"_s).lacksResults);
            reopen();
            if (start == 1) // As if the engine had crashed before it counted them.
                editMessages("DELETE FROM volume_result; DELETE FROM volume_total");
        }
    }

    void historyDoesNotInventResultsOfAnEarlierVersion()
    {
        deploy({.name = "in"});
        send(u"in"_s);
        reopen();
        editMessages("DROP TABLE volume_result; DROP TABLE volume_total;"
                     "UPDATE schema_version SET version = 16");
        reopen();
        QVERIFY(history(u"in"_s).lacksResults);
        QCOMPARE(history(u"in"_s).sent, 0);

        deploy({.name = "new"});
        send(u"new"_s);
        QVERIFY(!history(u"new"_s).lacksResults);
    }

    void redeployNamesTheMessageThatItWaitsFor()
    {
        deploy({.name = "in",
                .step = "globalMap.put('in', 1); while (true) java.lang.Thread.sleep(50);"});
        RawMessage message;
        message.content = "m";
        const auto sent = m_engine->messages().send(u"in"_s, message);
        QTRY_VERIFY_WITH_TIMEOUT(!m_engine->monitor().sharedMaps().result()->at(0).values.isEmpty(),
                                 pollTimeoutMs);
        QVERIFY(m_engine->channels()
                    .saveChannel(RelayChannel{"in"}.config(), Unconditional())
                    .result());
        const auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, u"in"_s);
        const std::vector<ChannelWork> expected{{ChannelWork::Kind::Transformer, 1, 0}};
        QTRY_VERIFY_WITH_TIMEOUT(snapshot(u"in"_s).waitingFor == expected, pollTimeoutMs);
        QVERIFY(!deployed.isFinished());
        QVERIFY(m_engine->deployment().apply(ChannelAction::Halt, u"in"_s).result());
        QVERIFY(snapshot(u"in"_s).waitingFor.empty());
    }

    void deployNamesItsScript()
    {
        const RelayChannel channel{.name = "in",
                                   .deployScript = "while (true) java.lang.Thread.sleep(50);"};
        QVERIFY(m_engine->channels().saveChannel(channel.config(), Unconditional()).result());
        const auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, u"in"_s);
        const std::vector<ChannelWork> expected{{ChannelWork::Kind::DeployScript}};
        QTRY_VERIFY_WITH_TIMEOUT(snapshot(u"in"_s).waitingFor == expected, pollTimeoutMs);
    }

    void savedAlertFiresWithAllItsVariablesAndIsCounted()
    {
        deploy({.name = "alarms"});
        deploy({.name = "in", .step = "throw 'bad';"});
        Alert alert = authoring::newAlert(u"Errors"_s);
        alert.trigger.types = {ErrorEventType::Any};
        alert.enabled = true;
        alert.actionGroups[0].actions.push_back({u"Channel"_s, u"alarms"_s});
        alert.actionGroups[0].bodyTemplate = u"${%1}"_s.arg(
            authoring::alertVariables().join(u"} ${"_s));
        QVERIFY(save(alert));
        send(u"in"_s);
        send(u"in"_s);
        m_engine->flushEvents();
        QCOMPARE(m_engine->monitor().alertCounts().result()->at(alert.id), 2);
        const QByteArray text = m_engine->messages()
                                    .loadMessage(u"alarms"_s, 1)
                                    .result()
                                    ->connectorMessages[0]
                                    .raw->data;
        QVERIFY2(text.contains(" Errors in in Source ") && !text.contains("${"), text.constData());
    }

    void badAlertsAreNotSaved()
    {
        QVERIFY(save(authoring::newAlert(u"A"_s)));
        QVERIFY(save(authoring::newAlert(u"A"_s)).error().message.contains(u"already"_s));
        QCOMPARE(save(authoring::newAlert(u" "_s)).error().message, u"An alert needs a name"_s);
        Alert alert = authoring::newAlert(u"B"_s);
        alert.trigger.regex = u"("_s;
        QVERIFY(save(alert).error().message.contains(u"regular expression"_s));
        alert.trigger.regex.clear();
        alert.actionGroups[0].actions.push_back({u"Email"_s, {}});
        QVERIFY(save(alert).error().message.contains(u"no recipient"_s));
        QCOMPARE(m_engine->configuration().alerts().size(), size_t(1));
    }

    void severalExportedAlertsCanBeImported()
    {
        const QByteArray xml = authoring::writeAlerts(
            {authoring::newAlert(u"A"_s), authoring::newAlert(u"B"_s)});
        QCOMPARE(m_engine->channels().importXml(xml).result()->alerts,
                 (QStringList{u"A"_s, u"B"_s}));
        QCOMPARE(authoring::writeAlerts(m_engine->configuration().alerts()), xml);
    }

    void exportsMatchingEvents()
    {
        MonitorService &monitor = m_engine->monitor();
        for (const QString &name : {u"Found 1"_s, u"Other"_s, u"Found 2"_s})
            QVERIFY(monitor.recordEvent(name, {{u"a"_s, u"say \"x\", y"_s}}).result());
        QFile file(m_folder->filePath(u"events.csv"_s));
        const EventQuery query{
            .limit = 1, .text = u"found"_s, .order = EventQuery::Order::NewestFirst};
        QCOMPARE(monitor.exportEvents(query, file.fileName()).result().value(), 2);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QStringList rows = QString::fromUtf8(file.readAll()).split(u"\r\n"_s);
        QCOMPARE(rows.size(), 4);
        QVERIFY(rows[1].contains(uR"("INFORMATION","Found 1","SUCCESS")"_s));
        QVERIFY(rows[2].contains(u"\"a=say \"\"x\"\", y\nprocess="_s));
        QVERIFY(!file.permissions().testFlag(QFile::ReadOther));
        QCOMPARE(monitor.exportEvents({}, m_folder->filePath(u"data/millrace.db"_s))
                     .result()
                     .error()
                     .code,
                 ErrorCode::Invalid);
    }

private:
    void reopen()
    {
        m_engine.reset();
        m_engine = Engine::open({.dataDir = m_folder->filePath(u"data"_s)}).value();
    }
    VolumeInterval history(const ChannelId &id)
    {
        const VolumeRequest request{
            volumeBoundaries(VolumePeriod::Day, QDateTime::currentMSecsSinceEpoch()), {id}};
        const auto all = m_engine->monitor().volume(request).result().value();
        VolumeInterval total;
        for (const VolumeInterval &each : all.at(0).intervals)
            total.add(each);
        return total;
    }
    void deploy(const RelayChannel &channel)
    {
        Result<void> state =
            m_engine->channels().saveChannel(channel.config(), Unconditional()).result();
        if (state)
            state =
                m_engine->deployment().apply(ChannelAction::Deploy, channel.config().id).result();
        QVERIFY2(state, state ? "" : qPrintable(state.error().message));
    }
    void send(const ChannelId &id)
    {
        RawMessage message;
        message.content = "secret";
        QVERIFY(m_engine->messages().send(id, message).result());
    }
    // Halts the channel "in" during the source transformer of its first message.
    void haltWithUnfinishedMessage()
    {
        deploy({.name = "in",
                .step = "globalMap.put('in', 1); while (true) java.lang.Thread.sleep(50);"});
        RawMessage message;
        message.content = "m";
        const auto sent = m_engine->messages().send(u"in"_s, message);
        QTRY_VERIFY_WITH_TIMEOUT(!m_engine->monitor().sharedMaps().result()->at(0).values.isEmpty(),
                                 pollTimeoutMs);
        QVERIFY(m_engine->deployment().apply(ChannelAction::Halt, u"in"_s).result());
        (void)sent.result();
    }
    void remove(const ChannelId &id, MessageId message)
    {
        DeleteRequest request;
        request.messages.query.channelId = id;
        request.messages.ids = std::vector{message};
        QCOMPARE(m_engine->messages().deleteMessages(request).result().value(), 1);
    }
    // Runs `sql`, in which @ stands for the number of the tables of the channel "in".
    void editMessages(QByteArray sql)
    {
        attention(); // Writes out the journal.
        const auto database = SqlConnection::open(m_folder->filePath(u"data/millrace.db"_s),
                                                  DatabaseAccess::ReadWrite)
                                  .value();
        QSqlQuery local =
            database->query(u"SELECT local_channel_id FROM d_channels WHERE channel_id = 'in'"_s)
                .value();
        QVERIFY(local.next());
        sql.replace('@', local.value(0).toByteArray());
        local.finish();
        QVERIFY(database->execute(sql));
    }
    // Returns the kind and the number of failures of each item.
    QString attention()
    {
        QStringList lines;
        const Attention now = m_engine->monitor().attention().result().value();
        for (const AttentionItem &item : now.items)
            lines << u"%1 %2"_s.arg(attentionKindName(item.kind)).arg(item.failed);
        return lines.join(u", "_s);
    }
    Result<void> save(const Alert &alert)
    {
        return m_engine->configuration()
            .saveAlert(authoring::withUpdatedDocument(alert), Unconditional())
            .result();
    }
    MessageTrace trace(const ChannelId &id, MessageId message)
    {
        return m_engine->monitor().trace(id, message).result().value();
    }
    ChannelSnapshot snapshot(const ChannelId &id)
    {
        const std::vector<ChannelSnapshot> all = m_engine->channels().snapshots();
        return *std::ranges::find(all, id, &ChannelSnapshot::id);
    }
    // Returns "channel message < sending channel message/connector" for each message, sorted.
    static QStringList links(const MessageTrace &traced)
    {
        const auto name = [](const TracedMessage &message) {
            return u"%1 %2"_s.arg(message.channelName).arg(message.summary.messageId);
        };
        QStringList lines;
        for (const TracedMessage &message : traced.messages) {
            lines << name(message);
            if (message.sender >= 0)
                lines.last() += u" < %1/%2"_s.arg(name(traced.messages[size_t(message.sender)]))
                                    .arg(message.summary.origin->metaDataId);
        }
        lines.sort();
        return lines;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
};

MILLRACE_TEST(tst_Monitoring)

} // namespace tst_monitoring

#include "tst_monitoring.moc"
