// SPDX-License-Identifier: GPL-3.0-or-later
// Tests reprocessing, deleting, exporting and importing messages in a real workspace.
#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/model/message/message_document.h"
#include "engine/services/engine.h"
#include "engine/store/config/configuration_store.h"
#include "engine/store/sql_message_store.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/need.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QTemporaryDir>
#include <QtTest>

namespace tst_message_jobs {

using namespace millrace;
using namespace millrace::test;

namespace {

// raw_raw with a second destination; its source fails on what holds "fail" until the map says
// otherwise.
QByteArray channelXml()
{
    QFile file(sourcePath("tests/cases/raw_raw/channel.xml"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no raw_raw");
    QByteArray xml = file.readAll();
    xml.replace(
        "channelMap.put('len', msg.length);",
        "if (msg.indexOf('fail') >= 0 &amp;&amp; globalMap.get('mended') == null) throw 'not yet';"
        " if (msg.indexOf('mend') >= 0) globalMap.put('mended', 'yes'); channelMap.put('keys', "
        "sourceMap.get('reprocessed') + '/' + sourceMap.get('replaced') + '/' + "
        "sourceMap.get('whence'));");
    const qsizetype start = xml.indexOf("<connector ");
    const qsizetype end = xml.indexOf("</connector>") + 12;
    QByteArray second = xml.mid(start, end - start);
    second.replace("<metaDataId>1</metaDataId>", "<metaDataId>2</metaDataId>")
        .replace("<name>none</name>", "<name>second</name>");
    xml.insert(end, second);
    xml.replace("<nextMetaDataId>2</nextMetaDataId>", "<nextMetaDataId>3</nextMetaDataId>");
    return xml;
}

} // namespace

class TestMessageJobs : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init();
    void cleanup() { m_engine.reset(); }

    void reprocessesAsNewMessages();
    void reprocessesInPlace();
    void resendsEachOriginalOnce();
    void resendsARoutedMessageOnce();
    void keepsALimitedNumberOfJobs();
    void cancelsAnUnfinishedJobOfOnlyChanged();
    void findsMessagesByRevision();
    void reprocessesChannelsInOrderOfReceipt();
    void reprocessingKeepsAttachments();
    void aScriptReplacesTheAttachmentThatItHadAdded();
    void reprocessesChosenDestinations();
    void reprocessesQueryResults();
    void reprocessReportsSkippedMessages();
    void reprocessEndsWithTheChannel();
    void jobReportsProgressAndCanBeCanceled();
    void reprocessesQueuedMessages();
    void deletesQueuedMessages();
    void deletesProcessedMessages();
    void deletesConnectorMessages();
    void deletesOfAnUndeployedChannel();
    void deletesAllOfAStoppedChannelOnly();
    void deletesAllAndRestarts();
    void exportRoundTrips();
    void importReportsErrors();
    void importedMetaDataMatchesColumns();
    void exportsOneContent();
    void exportsWhatThePaneShows();
    void clearsStatistics();

private:
    MessageId send(const QByteArray &content);
    Message load(MessageId id) { return *m_engine->messages().loadMessage(m_id, id).result(); }
    MessageSelection named(std::vector<MessageId> ids)
    {
        MessageSelection selection;
        selection.query.channelId = m_id;
        selection.ids = std::move(ids);
        return selection;
    }
    MessageSelection matching(std::vector<MessageStatus> statuses)
    {
        MessageSelection selection;
        selection.query.channelId = m_id;
        selection.query.statuses = std::move(statuses);
        return selection;
    }
    ChannelSnapshot snapshot()
    {
        for (const ChannelSnapshot &channel : m_engine->channels().snapshots()) {
            if (channel.id == m_id)
                return channel;
        }
        return {};
    }
    // From now on the first destination queues and waits for a channel that is not there, until it
    // comes.
    void useQueue();
    void bringTarget();
    std::vector<MessageId> ids()
    {
        return *m_engine->messages().messageIds(m_id, 0, 1000).result();
    }

    TestDatabases m_databases;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Engine> m_engine;
    ChannelId m_id;
};

void TestMessageJobs::init()
{
    NEW_DATABASE(m_databases);
    m_folder = std::make_unique<QTemporaryDir>();
    EngineOptions options;
    options.dataDir = m_folder->filePath(u"data"_s);
    options.database = m_databases.address();
    auto engine = Engine::open(options);
    QVERIFY(engine);
    m_engine = std::move(*engine);
    m_id = m_engine->channels().importXml(channelXml()).result()->channels.front();
    const auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, m_id).result();
    QVERIFY2(deployed, deployed ? "" : qPrintable(deployed.error().message));
}

MessageId TestMessageJobs::send(const QByteArray &content)
{
    RawMessage raw;
    raw.content = content;
    raw.sourceMap.insert(u"whence"_s, u"here"_s);
    const auto sent = m_engine->messages().send(m_id, raw).result();
    return sent ? sent->messageId : 0;
}

void TestMessageJobs::reprocessesAsNewMessages()
{
    const MessageId first = send("one");
    const MessageId second = send("two");
    const auto outcome = m_engine->messages().reprocess({named({second, first, second})}).result();
    QVERIFY(outcome);
    QCOMPARE(outcome->done, 2);
    QCOMPARE(outcome->failed, 0);
    QCOMPARE(ids(), (std::vector<MessageId>{1, 2, 3, 4}));
    const Message again = load(3); // ascending, whatever order they were named in
    QCOMPARE(again.originalId, std::optional<MessageId>(first));
    QCOMPARE(again.connectorMessages.size(), 3u);
    QCOMPARE(again.connectorMessages[0].raw->data, QByteArray("one"));
    QCOMPARE(again.connectorMessages[0].channelMap.value(u"keys"_s).toText(), u"true/false/here"_s);
    QVERIFY(again.processed);
    QCOMPARE(snapshot().statistics.current.received, 4);
    QCOMPARE(load(first).connectorMessages[0].channelMap.value(u"keys"_s).toText(),
             u"null/null/here"_s);
}

void TestMessageJobs::reprocessesChannelsInOrderOfReceipt()
{
    std::vector<ChannelId> channels;
    for (const QByteArray name : {"first", "second"}) {
        QByteArray xml = channelXml();
        xml.replace(m_id.toUtf8(), name).replace("<name>raw_raw<", "<name>" + name + '<');
        xml.replace("channelMap.put('keys', ",
                    "globalMap.put('order', (globalMap.get('order') || '') + msg);"
                    " channelMap.put('order', globalMap.get('order')); channelMap.put('keys', ");
        channels.push_back(m_engine->channels().importXml(xml).result()->channels.front());
        QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, channels.back()).result());
    }
    for (const auto &[channel, content] : {std::pair(1, "a"), {0, "b"}, {0, "c"}, {1, "d"}}) {
        m_id = channels[size_t(channel)];
        const Timestamp received = load(send(content)).receivedDate;
        QTRY_VERIFY(QDateTime::currentMSecsSinceEpoch() > received);
    }
    std::vector<ReprocessRequest> requests;
    for (const ChannelId &channel : channels) {
        m_id = channel;
        requests.push_back({named({1, 2})});
    }
    QCOMPARE(m_engine->messages().reprocessChannels(requests).result()->done, 4);
    QCOMPARE(load(4).connectorMessages[0].channelMap.value(u"order"_s).toText(), u"abcdabcd"_s);
}

void TestMessageJobs::resendsARoutedMessageOnce()
{
    const ChannelId target = m_id;
    QByteArray xml = channelXml();
    xml.replace(m_id.toUtf8(), "sender").replace("<name>raw_raw<", "<name>sender<");
    xml.replace("channelMap.put('keys', ",
                "router.routeMessage('raw_raw', msg); channelMap.put('keys', ");
    m_id = m_engine->channels().importXml(xml).result()->channels.front();
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_id).result());
    send("one");
    send("two");
    std::vector<ReprocessRequest> requests{{named({1})}};
    m_id = target;
    requests.push_back({named({1, 2})});
    const ReprocessPlan plan = m_engine->messages().planReprocess(requests).result()->back();
    QCOMPARE(std::tuple(plan.messages, plan.copies, plan.sends.at(1)), std::tuple(1, 1, 1));
    QCOMPARE(m_engine->messages().reprocessChannels(requests).result()->done, 2);
    QCOMPARE(snapshot().statistics.current.received, 4);
}

void TestMessageJobs::resendsEachOriginalOnce()
{
    send("one");
    send("two");
    QCOMPARE(m_engine->messages().reprocess({named({1})}).result()->done, 1);
    const ReprocessPlan plan =
        m_engine->messages().planReprocess({{matching({})}}).result()->front();
    QCOMPARE(plan.messages, 2);
    QCOMPARE(plan.copies, 1);
    QCOMPARE(m_engine->messages().reprocess({matching({})}).result()->done, 2);
}

void TestMessageJobs::keepsALimitedNumberOfJobs()
{
    send("one");
    send("two");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Stop, m_id).result());
    QVERIFY(!m_engine->messages().reprocess({named({1})}).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Start, m_id).result());
    for (int i = 0; i < 101; ++i)
        QVERIFY(m_engine->messages()
                    .reprocess({named({2}), {}, ReprocessRequest::Target::Overwrite})
                    .result());
    const auto jobs = *m_engine->messages().reprocessJobs({m_id}, 1000).result();
    QCOMPARE(jobs.size(), 100u);
    QCOMPARE(jobs.front().id, 102);
    QVERIFY(jobs.back().id == 1 && jobs.back().state == ReprocessJob::State::Paused);
    QCOMPARE(m_engine->messages().reprocessJobs({}, 2).result()->size(), 3u);
    QVERIFY(m_engine->messages().reprocessJobs({u"other"_s}, 2).result()->empty());
    QCOMPARE(m_engine->messages().resumeReprocessing(1, {}).result()->done, 1);
}

void TestMessageJobs::cancelsAnUnfinishedJobOfOnlyChanged()
{
    send("one");
    send("two");
    need(m_engine->messages()
             .reprocess(
                 {.messages = named({1, 2}), .extent = ReprocessRequest::Extent::FirstMessage})
             .result());
    m_engine.reset();

    EngineOptions options;
    options.dataDir = m_folder->filePath(u"data"_s);
    options.database = m_databases.address();
    {
        const QString database = options.database.isEmpty()
            ? m_folder->filePath(u"data/millrace.db"_s)
            : options.database;
        // Version 1.5 has stored the option with the job's request.
        const auto store = need(
            SqlMessageStore::open({.database = database, .key = {.folder = options.dataDir}}));
        ConfigurationStore &settings = store->configuration();
        QString job = *need(settings.setting(u"reprocess.jobs"_s, u"1"_s));
        job.replace(uR"("overwrites":)"_s, uR"("onlyChanged":true,"overwrites":)"_s);
        need(settings.saveSetting(u"reprocess.jobs"_s, u"1"_s, job));
        need(need(SqlConnection::open(database, DatabaseAccess::ReadWrite))
                 ->execute("UPDATE schema_version SET version = 17"));
    }

    for (int start = 0; start < 2; ++start) {
        m_engine.reset();
        m_engine = need(Engine::open(options));
        const ReprocessJob job = need(m_engine->messages().reprocessJobs({}, 0).result()).at(0);
        QCOMPARE(job.state, ReprocessJob::State::Canceled);
        QVERIFY(job.reason.contains(u"--only-changed"));
    }
    const auto resumed = m_engine->messages().resumeReprocessing(1, {}).result();
    QVERIFY(!resumed && resumed.error().message.contains(u"nothing left"));
    QCOMPARE(ids().size(), 3u);
}

void TestMessageJobs::findsMessagesByRevision()
{
    const auto processedBy = [this](int revision) {
        MessageQuery query = matching({}).query;
        query.revision = {revision, revision};
        const auto page = m_engine->messages().findMessages(query).result();
        std::vector<MessageId> found;
        for (const MessageSummary &message : page->messages)
            found.push_back(message.messageId);
        return found;
    };
    send("one");
    send("two");
    const int first = snapshot().deployedRevision;
    QVERIFY(m_engine->channels().importXml(channelXml().replace("not yet", "never")).result());
    send("saved, but not deployed");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_id).result());
    const int second = snapshot().deployedRevision;
    send("four");
    QVERIFY(m_engine->messages()
                .reprocess({named({2}), {}, ReprocessRequest::Target::Overwrite})
                .result());
    QCOMPARE(processedBy(first), (std::vector<MessageId>{3, 1}));
    QCOMPARE(processedBy(second), (std::vector<MessageId>{4, 2}));
}

void TestMessageJobs::reprocessesInPlace()
{
    const MessageId id = send("fail");
    QCOMPARE(load(id).connectorMessages[0].status, MessageStatus::Error);
    QCOMPARE(snapshot().statistics.current, (Counters{1, 0, 0, 1, 0}));
    const Timestamp receivedDate = load(id).receivedDate;
    send("mend");
    ReprocessRequest request{named({id})};
    request.target = ReprocessRequest::Target::Overwrite;
    QCOMPARE(m_engine->messages().reprocess(request).result()->done, 1);
    QCOMPARE(ids(), (std::vector<MessageId>{1, 2}));
    const Message again = load(id);
    QCOMPARE(again.connectorMessages[0].status, MessageStatus::Transformed);
    QCOMPARE(again.connectorMessages[0].channelMap.value(u"keys"_s).toText(), u"true/true/here"_s);
    QVERIFY(again.connectorMessages[0].processingError.isEmpty());
    QCOMPARE(again.connectorMessages.size(), 3u);
    QVERIFY(again.processed);
    QVERIFY(!again.originalId);
    QCOMPARE(again.receivedDate, receivedDate);
    QCOMPARE(snapshot().statistics.current, (Counters{2, 0, 4, 0, 0}));
    QCOMPARE(snapshot().statistics.lifetime, (Counters{2, 0, 4, 0, 0}));
}

// Reprocessing reinserts attachments and extracts them again, so they survive replacing the
// message.
void TestMessageJobs::reprocessingKeepsAttachments()
{
    QByteArray xml = channelXml();
    xml.replace("<type>None</type>", "<type>Entire Message</type>");
    QVERIFY(m_engine->channels().importXml(xml).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_id).result());
    const MessageId id = send("the whole of it");
    for (const auto target :
         {ReprocessRequest::Target::Overwrite, ReprocessRequest::Target::NewMessages}) {
        ReprocessRequest request{named({id})};
        request.target = target;
        const auto outcome = m_engine->messages().reprocess(request).result();
        QVERIFY(outcome);
        QVERIFY2(outcome->done == 1,
                 outcome->failures.empty() ? "" : qPrintable(outcome->failures.front().reason));
        const Message again = load(ids().back());
        QCOMPARE(again.attachments.size(), 1u);
        QCOMPARE(again.connectorMessages[0].raw->data,
                 "${ATTACH:" + again.attachments[0].id.toUtf8() + '}');
        const auto attachment = m_engine->messages()
                                    .attachment(m_id, again.messageId, again.attachments[0].id)
                                    .result();
        QVERIFY(attachment);
        QCOMPARE(attachment->content, QByteArray("the whole of it"));
    }
    QCOMPARE(ids().size(), 2u);
}

void TestMessageJobs::aScriptReplacesTheAttachmentThatItHadAdded()
{
    QByteArray xml = channelXml();
    xml.replace("channelMap.put('keys'",
                "addAttachment('beside it', 'text/plain'); channelMap.put('keys'");
    QVERIFY(m_engine->channels().importXml(xml).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_id).result());
    const MessageId id = send("text");
    QCOMPARE(load(id).attachments.size(), 1u);
    ReprocessRequest request{named({id})};
    request.target = ReprocessRequest::Target::Overwrite;
    const auto outcome = m_engine->messages().reprocess(request).result();
    QVERIFY(outcome);
    QCOMPARE(outcome->done, 1);
    const Message again = load(id);
    QCOMPARE(again.attachments.size(), 1u);
    for (const AttachmentInfo &info : again.attachments)
        QCOMPARE(m_engine->messages().attachment(m_id, id, info.id).result()->content,
                 QByteArray("beside it"));
}

void TestMessageJobs::reprocessesChosenDestinations()
{
    const MessageId id = send("one");
    ReprocessRequest request{named({id})};
    request.destinations = std::vector<MetaDataId>{2};
    QCOMPARE(m_engine->messages().reprocess(request).result()->done, 1);
    const Message fresh = load(2);
    QCOMPARE(fresh.connectorMessages.size(), 2u);
    QCOMPARE(fresh.connectorMessages[1].metaDataId, 2);

    const Timestamp first = load(id).connectorMessages[1].receivedDate;
    QTRY_VERIFY_WITH_TIMEOUT(QDateTime::currentMSecsSinceEpoch() > first, pollTimeoutMs);
    request.target = ReprocessRequest::Target::Overwrite;
    QCOMPARE(m_engine->messages().reprocess(request).result()->done, 1);
    const Message again = load(id);
    QCOMPARE(again.connectorMessages.size(), 3u);
    QCOMPARE(again.connectorMessages[1].receivedDate, first); // not chosen: as it was
    QVERIFY(again.connectorMessages[2].receivedDate > first);
    QCOMPARE(snapshot().statistics.current, (Counters{2, 0, 3, 0, 0}));
}

void TestMessageJobs::reprocessesQueryResults()
{
    send("one");
    const MessageId failed = send("fail");
    send("mend");
    ReprocessRequest request{matching({MessageStatus::Error})};
    request.target = ReprocessRequest::Target::Overwrite;
    QCOMPARE(m_engine->messages().reprocess(request).result()->done, 1);
    QCOMPARE(load(failed).connectorMessages[0].status, MessageStatus::Transformed);
    QCOMPARE(ids().size(), 3u);
    QCOMPARE(m_engine->messages().reprocess({matching({})}).result()->done, 3); // all
    QCOMPARE(ids().size(), 6u);
}

void TestMessageJobs::reprocessReportsSkippedMessages()
{
    const MessageId id = send("one");
    const auto outcome = m_engine->messages().reprocess({named({77, id})}).result();
    QVERIFY(outcome);
    QCOMPARE(outcome->done, 1);
    QCOMPARE(outcome->failed, 1);
    QCOMPARE(outcome->failures.size(), 1u);
    QCOMPARE(outcome->failures[0].messageId, 77);
    QVERIFY(!outcome->failures[0].reason.isEmpty());
}

void TestMessageJobs::reprocessEndsWithTheChannel()
{
    const MessageId id = send("one");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Pause, m_id).result());
    QCOMPARE(m_engine->messages().reprocess({named({id})}).result()->done, 1); // forced
    QVERIFY(m_engine->deployment().apply(ChannelAction::Stop, m_id).result());
    const auto stopped = m_engine->messages().reprocess({named({id})}).result();
    QVERIFY(!stopped);
    QCOMPARE(stopped.error().code, ErrorCode::Stopped);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, m_id).result());
    QCOMPARE(m_engine->messages().reprocess({named({id})}).result().error().code,
             ErrorCode::Stopped);
}

void TestMessageJobs::jobReportsProgressAndCanBeCanceled()
{
    constexpr int count = 30;
    QByteArray xml = channelXml();
    xml.replace("<preprocessingScript>", "<preprocessingScript>java.lang.Thread.sleep(20);");
    QVERIFY(m_engine->channels().importXml(xml).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_id).result());
    for (int i = 0; i < count; ++i)
        QVERIFY(send("one") > 0);
    auto job = m_engine->messages().reprocess({matching({})});
    QTRY_VERIFY_WITH_TIMEOUT(job.progressValue() > 0, pollTimeoutMs);
    QCOMPARE(job.progressMaximum(), 1000);
    job.cancel();
    QVERIFY(waitForFinished(job));
    const size_t done = ids().size();
    QVERIFY2(done > count && done < 2 * count, qPrintable(QString::number(done)));
    QCOMPARE(m_engine->messages().reprocess({named({1})}).result()->done, 0); // It has been resent.
    QCOMPARE(m_engine->messages().reprocess({named({count})}).result()->done, 1);
    QCOMPARE(ids().size(), done + 1); // the cancelled one does not go on

    ExportRequest request;
    request.messages = {matching({})};
    request.path = m_folder->filePath(u"all.messages"_s);
    auto whole = m_engine->messages().exportMessages(request);
    QVERIFY(whole.result());
    QCOMPARE(whole.progressMaximum(), 1000);
}

void TestMessageJobs::useQueue()
{
    QByteArray xml = channelXml();
    const qsizetype first = xml.indexOf("<connector ");
    QByteArray connector = xml.mid(first, xml.indexOf("</connector>") - first);
    const qsizetype length = connector.size();
    connector.replace("<queueEnabled>false", "<queueEnabled>true")
        .replace("<retryIntervalMillis>10000", "<retryIntervalMillis>20");
    connector.replace("<channelId>none", "<channelId>target");
    xml.replace(first, length, connector);
    QVERIFY(m_engine->channels().importXml(xml).result());
    const auto deployed = m_engine->deployment().apply(ChannelAction::Deploy, m_id).result();
    QVERIFY2(deployed, deployed ? "" : qPrintable(deployed.error().message));
}

void TestMessageJobs::bringTarget()
{
    QByteArray xml = channelXml();
    xml.replace(m_id.toUtf8(), "target").replace("<name>raw_raw</name>", "<name>the target</name>");
    QVERIFY(m_engine->channels().importXml(xml).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, u"target"_s).result());
}

void TestMessageJobs::reprocessesQueuedMessages()
{
    useQueue();
    const MessageId id = send("one");
    const MessageId other = send("two");
    QCOMPARE(load(id).connectorMessages[1].status, MessageStatus::Queued);
    QCOMPARE(snapshot().statistics.current, (Counters{2, 0, 2, 0, 2}));
    QTRY_VERIFY_WITH_TIMEOUT(load(id).connectorMessages[1].sendAttempts > 0,
                             pollTimeoutMs); // a queue thread has it in hand
    ReprocessRequest request{named({id})};
    request.target = ReprocessRequest::Target::Overwrite;
    QCOMPARE(m_engine->messages().reprocess(request).result()->done, 1);
    QCOMPARE(snapshot().statistics.current, (Counters{2, 0, 2, 0, 2}));
    bringTarget();
    QTRY_COMPARE_WITH_TIMEOUT(load(id).connectorMessages[1].status, MessageStatus::Sent,
                              pollTimeoutMs);
    QTRY_COMPARE_WITH_TIMEOUT(load(other).connectorMessages[1].status, MessageStatus::Sent,
                              pollTimeoutMs);
    QCOMPARE(snapshot().statistics.current, (Counters{2, 0, 4, 0, 0}));
    QCOMPARE(m_engine->messages().messageIds(u"target"_s, 0, 100).result()->size(),
             2u); // each once
}

void TestMessageJobs::deletesQueuedMessages()
{
    useQueue();
    for (const char *content : {"one", "two", "three"})
        send(content);
    QTRY_VERIFY_WITH_TIMEOUT(load(1).connectorMessages[1].sendAttempts > 0, pollTimeoutMs);
    QCOMPARE(*m_engine->messages().deleteMessages({named({1, 3})}).result(), 2);
    QCOMPARE(snapshot().statistics.current.queued, 1);
    QCOMPARE(snapshot().statistics.current.received, 3);
    // An attempt that began before the deletion cannot be recalled, so let it fail first.
    QTRY_VERIFY_WITH_TIMEOUT(load(2).connectorMessages[1].sendAttempts > 0, pollTimeoutMs);
    bringTarget();
    QTRY_COMPARE_WITH_TIMEOUT(load(2).connectorMessages[1].status, MessageStatus::Sent,
                              pollTimeoutMs);
    QCOMPARE(send("four"), 4);
    QTRY_COMPARE_WITH_TIMEOUT(load(4).connectorMessages[1].status, MessageStatus::Sent,
                              pollTimeoutMs);
    QCOMPARE(m_engine->messages().messageIds(u"target"_s, 0, 100).result()->size(), 2u);
    QCOMPARE(snapshot().statistics.current.queued, 0);
}

void TestMessageJobs::deletesProcessedMessages()
{
    for (int i = 0; i < 4; ++i)
        send("one");
    QCOMPARE(*m_engine->messages().deleteMessages({named({2, 4, 9})}).result(), 2);
    QCOMPARE(ids(), (std::vector<MessageId>{1, 3}));
    QCOMPARE(snapshot().statistics.current.received, 4);
    QCOMPARE(send("five"), 5); // no id twice
    DeleteRequest rest{matching({MessageStatus::Sent}), std::vector{sourceMetaDataId}};
    rest.messages.query.since = 2;
    QCOMPARE(*m_engine->messages().deleteMessages(rest).result(), 2);
    QCOMPARE(ids(), (std::vector<MessageId>{1}));
}

void TestMessageJobs::deletesConnectorMessages()
{
    const MessageId id = send("one");
    DeleteRequest request{named({id})};
    request.connectors = std::vector<MetaDataId>{1};
    QCOMPARE(*m_engine->messages().deleteMessages(request).result(), 1);
    QCOMPARE(load(id).connectorMessages.size(), 2u);
    QCOMPARE(load(id).connectorMessages[1].metaDataId, 2);
    request.connectors = std::vector<MetaDataId>{0, 1};
    QCOMPARE(*m_engine->messages().deleteMessages(request).result(), 1);
    QVERIFY(ids().empty());
}

void TestMessageJobs::deletesOfAnUndeployedChannel()
{
    send("one");
    send("two");
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, m_id).result());
    QCOMPARE(*m_engine->messages().deleteMessages({named({1})}).result(), 1);
    QCOMPARE(ids(), (std::vector<MessageId>{2}));
    QVERIFY(m_engine->messages()
                .deleteAllMessages({m_id, DeleteAllRequest::WhenRunning::Refuse, true})
                .result());
    QVERIFY(ids().empty());
    QCOMPARE(snapshot().statistics.current, Counters());
    QCOMPARE(snapshot().connectors[0].statistics.current, Counters());
    QCOMPARE(snapshot().statistics.lifetime.received, 2);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_id).result());
    QCOMPARE(send("three"), 3);
}

void TestMessageJobs::deletesAllOfAStoppedChannelOnly()
{
    send("one");
    const auto refused = m_engine->messages().deleteAllMessages({m_id}).result();
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::Invalid);
    QCOMPARE(ids().size(), 1u);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Stop, m_id).result());
    QVERIFY(m_engine->messages().deleteAllMessages({m_id}).result());
    QVERIFY(ids().empty());
    QCOMPARE(snapshot().state, ChannelState::Stopped);
    QCOMPARE(snapshot().statistics.current.received, 1);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Start, m_id).result());
    QCOMPARE(send("two"), 2);
    QCOMPARE(load(2).connectorMessages.size(), 3u);
}

void TestMessageJobs::deletesAllAndRestarts()
{
    for (const bool paused : {false, true}) {
        QVERIFY(send("one") > 0);
        if (paused)
            QVERIFY(m_engine->deployment().apply(ChannelAction::Pause, m_id).result());
        QVERIFY(m_engine->messages()
                    .deleteAllMessages({m_id, DeleteAllRequest::WhenRunning::StopAndRestart, true})
                    .result());
        QVERIFY(ids().empty());
        QCOMPARE(snapshot().statistics.current, Counters());
        QCOMPARE(snapshot().state, paused ? ChannelState::Paused : ChannelState::Started);
    }
}

void TestMessageJobs::exportRoundTrips()
{
    send("one");
    send("fail");
    send("three");
    const QString path = m_folder->filePath(u"out.jsonl"_s);
    QCOMPARE(m_engine->messages().exportMessages({{named({1, 2})}, path}).result()->written, 2);
    const Counters before = snapshot().statistics.lifetime;
    const auto outcome = m_engine->messages().importMessages(m_id, {path}).result();
    QVERIFY2(outcome, outcome ? "" : qPrintable(outcome.error().message));
    QCOMPARE(outcome->done, 2);
    QCOMPARE(ids(), (std::vector<MessageId>{1, 2, 3, 4, 5}));
    QCOMPARE(snapshot().statistics.lifetime, before);
    for (const MessageId id : {1, 2}) {
        MessageDocument original{load(id), {}}, imported{load(id + 3), {}};
        QCOMPARE(imported.message.importId, std::optional<MessageId>(id));
        QVERIFY(imported.message.processed);
        imported.message.messageId = id;
        imported.message.importId.reset();
        QCOMPARE(messageToDocument(imported), messageToDocument(original));
    }
    // Of an import, the id it had first is kept.
    QVERIFY(!m_engine->messages().exportMessages({{named({5})}, path}).result());
    QVERIFY(QFile::remove(path));
    QCOMPARE(m_engine->messages().exportMessages({{named({5})}, path}).result()->written, 1);
    QCOMPARE(m_engine->messages().importMessages(m_id, {path}).result()->skipped, 1);
    QCOMPARE(*m_engine->messages().deleteMessages({named({5})}).result(), 1);
    QVERIFY(m_engine->deployment().apply(ChannelAction::Undeploy, m_id).result());
    QCOMPARE(m_engine->messages().importMessages(m_id, {path}).result()->done, 1);
    QCOMPARE(load(6).importId, std::optional<MessageId>(2));
}

void TestMessageJobs::importReportsErrors()
{
    send("one");
    const QString path = m_folder->filePath(u"out.jsonl"_s);
    QCOMPARE(m_engine->messages().exportMessages({{matching({})}, path}).result()->written, 1);
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray good = file.readAll();
    file.close();
    QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
    file.write("nonsense\n" + good + "\n{\"millraceMessage\":99}\n" + good.trimmed());
    file.close();
    const auto outcome = m_engine->messages().importMessages(m_id, {path}).result();
    QVERIFY(outcome);
    QCOMPARE(outcome->done, 1);
    QCOMPARE(outcome->skipped, 1); // The last line repeats the second.
    QCOMPARE(outcome->failed, 2);
    QVERIFY(outcome->failures[0].reason.contains(u"line 1"_s));
    QVERIFY(outcome->failures[1].reason.contains(u"line 4"_s));
    QVERIFY(outcome->failures[1].reason.contains(u"newer"_s));
    QCOMPARE(m_engine->messages().importMessages(m_id, {u"/no/such/file"_s}).result().error().code,
             ErrorCode::Io);
}

// A value of another type would be a wrong one on SQLite, and none that PostgreSQL takes.
void TestMessageJobs::importedMetaDataMatchesColumns()
{
    QByteArray xml = channelXml();
    xml.replace(
        "<metaDataColumns></metaDataColumns>",
        "<metaDataColumns><metaDataColumn><name>N</name><type>NUMBER</type></metaDataColumn>"
        "<metaDataColumn><name>S</name><type>STRING</type></metaDataColumn></metaDataColumns>");
    QVERIFY(m_engine->channels().importXml(xml).result());
    QVERIFY(m_engine->deployment().apply(ChannelAction::Deploy, m_id).result());
    Message message = load(send("one"));
    message.connectorMessages[0].metaData = {{u"N"_s, u"12.5"_s}, {u"S"_s, QString(300, u'x')}};
    message.connectorMessages[1].metaData = {{u"N"_s, u"twelve"_s}, {u"S"_s, u"s"_s}};
    const QString path = m_folder->filePath(u"in.jsonl"_s);
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(messageToDocument({message, {}}));
    file.close();
    QCOMPARE(m_engine->messages().importMessages(m_id, {path}).result()->done, 1);
    const Message imported = load(2);
    const ValueMap first = imported.connectorMessages[0].metaData,
                   second = imported.connectorMessages[1].metaData;
    QVERIFY(first.value(u"N"_s).get<double>());
    QCOMPARE(*first.value(u"N"_s).get<double>(), 12.5);
    QCOMPARE(first.value(u"S"_s).toText(), QString(255, u'x'));
    QVERIFY(second.value(u"N"_s).isNull());
    QCOMPARE(second.value(u"S"_s).toText(), u"s"_s);
}

void TestMessageJobs::exportsOneContent()
{
    send("one");
    send("fail");
    const QString folder = m_folder->filePath(u"contents"_s);
    ExportRequest request{{matching({})}, folder};
    request.content = ExportRequest::SingleContent{
        ContentType::Encoded, 1, u"${channelName}/${messageId}-${connector}.txt"_s};
    QCOMPARE(m_engine->messages().exportMessages(request).result()->written,
             1); // the other one has no destination
    QCOMPARE(QDir(folder).entryList(QDir::Files), QStringList{u"raw_raw_1-1.txt"_s});
    QFile file(QDir(folder).filePath(u"raw_raw_1-1.txt"_s));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), QByteArray("ONE"));
}

void TestMessageJobs::exportsWhatThePaneShows()
{
    send("one");
    const auto exported = [this](ContentType type, MetaDataId connector) {
        ExportRequest request{{matching({})}, m_folder->filePath(QString::number(int(type)))};
        request.content = ExportRequest::SingleContent{type, connector};
        m_engine->messages().exportMessages(request).waitForFinished();
        QFile file(request.path + u"/1.txt"_s);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    QCOMPARE(exported(ContentType::Sent, 1), QByteArray("ONE"));
    const QJsonObject map = QJsonDocument::fromJson(exported(ContentType::ChannelMap, 0)).object();
    QCOMPARE(map.value(u"keys"_s).toString(), u"null/null/here"_s);
}

void TestMessageJobs::clearsStatistics()
{
    send("one");
    QVERIFY(m_engine->messages().clearStatistics({.channelId = m_id}).result());
    QCOMPARE(snapshot().statistics.current, Counters());
    QCOMPARE(snapshot().statistics.lifetime.received, 1);
    send("two");
    QCOMPARE(snapshot().statistics.current.received, 1);
}

MILLRACE_TEST(TestMessageJobs)

} // namespace tst_message_jobs

#include "tst_message_jobs.moc"
