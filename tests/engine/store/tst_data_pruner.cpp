// SPDX-License-Identifier: GPL-3.0-or-later
// Tests which messages and content the Data Pruner removes.

#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/store/data_pruner.h"
#include "tests/engine/store/store_samples.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/test_main.h"

#include <thread>

namespace tst_data_pruner {

using namespace millrace;

class TestDataPruner : public QObject
{
    Q_OBJECT
    using enum MessageStatus;

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init();
    void cleanup();

    void prunesAttachmentsWithContent();
    void keepsUnfinishedAndOptionallyErrors_data();
    void keepsUnfinishedAndOptionallyErrors();
    void haltedRunLeavesNoOrphans();
    void archivesAllPrunedMessages();
    void failedArchivePrunesNothing();
    void contentThresholdCountsOnlyWhenLater();
    void secondRunFindsNothing();
    void contentThatCameBackIsFoundAgain();
    void keepsConcurrentlyReprocessedMessage();
    void countersStay();
    void manyMessagesInBlocks();

private:
    // Received `days` ago, with contents and an attachment; processed.
    void storeMessage(MessageId id, int days, MessageStatus destination = Sent);
    PruneStatistics prune(PruneRules rules, const DataPruner::Archive &archive = {},
                          const std::stop_token &stop = {});
    PruneRules rules(std::optional<int> metadataDays, std::optional<int> contentDays);
    std::vector<MessageId> ids() { return *m_reader->ids(channelA, 0, 100'000); }
    bool hasContent(MessageId id)
    {
        return m_reader->load(channelA, id)->connectorMessages[0].raw.has_value();
    }
    bool hasAttachment(MessageId id) { return !m_reader->attachments(channelA, id)->empty(); }
    int orphans();
    void settle()
    {
        if (m_last.isValid())
            QVERIFY_OK(m_store->wait(m_last));
    }

    TestDatabases m_databases;
    std::unique_ptr<SqlMessageStore> m_store;
    std::unique_ptr<MessageReader> m_reader;
    CommitTicket m_last;
};

namespace {

constexpr Timestamp now = 1'700'000'000'000;
constexpr Timestamp day = 86'400'000;

StorageSettings development()
{
    return StorageSettings::forMode(StorageMode::Development);
}

} // namespace

void TestDataPruner::init()
{
    NEW_DATABASE(m_databases);
    auto opened = SqlMessageStore::open(m_databases.options());
    QVERIFY_OK(opened);
    m_store = std::move(opened).value();
    QVERIFY_OK(m_store->openChannel(channelA, {{u"MRN"_s, MetaDataColumnType::String, {}}}));
    m_reader = m_store->openReader();
    m_last = {};
}

void TestDataPruner::cleanup()
{
    m_reader.reset();
    m_store.reset();
}

void TestDataPruner::storeMessage(MessageId id, int days, MessageStatus status)
{
    WriteBatch batch(channelA, development());
    ConnectorMessage source = connectorMessage(id, 0), destination = connectorMessage(id, 1);
    source.receivedDate = now - days * day;
    source.metaData.insert(u"MRN"_s, u"100001"_s);
    destination.processingError = status == Error ? u"refused"_s : QString();
    batch.insertMessage(id, source.receivedDate);
    batch.insertConnectorMessage(source);
    batch.storeContent(source, ContentType::Raw, "raw", u"RAW"_s);
    batch.storeMetaData(source);
    batch.storeAttachment(id, {u"a%1"_s.arg(id), u"text/plain"_s, "attached"});
    source.status = Transformed;
    batch.updateStatus(source, Received);
    batch.insertConnectorMessage(destination);
    destination.status = status;
    batch.updateStatus(destination, Received);
    batch.storeErrors(destination);
    batch.markProcessed(id);
    m_last = m_store->submit(std::move(batch),
                             Durability::Relaxed); // in order: settle() waits for all
}

PruneRules TestDataPruner::rules(std::optional<int> metadataDays, std::optional<int> contentDays)
{
    PruneRules rules;
    rules.channelId = channelA;
    if (metadataDays)
        rules.messagesBefore = now - *metadataDays * day;
    if (contentDays)
        rules.contentsBefore = now - *contentDays * day;
    return rules;
}

PruneStatistics TestDataPruner::prune(PruneRules rules, const DataPruner::Archive &archive,
                                      const std::stop_token &stop)
{
    settle();
    PruneStatistics figures;
    const Result<void> pruned = DataPruner(*m_store).prune(rules, archive, stop, figures);
    if (!pruned)
        qWarning("%s", qPrintable(pruned.error().message));
    return figures;
}

// Rows of messages that are not there any more.
int TestDataPruner::orphans()
{
    auto connection = SqlConnection::open(m_databases.current(), DatabaseAccess::ReadOnly);
    int found = 0;
    for (const char *table : {"d_mm1", "d_mc1", "d_mcm1", "d_ma1"}) {
        auto rows =
            (*connection)
                ->query(
                    u"SELECT count(*) FROM %1 WHERE message_id NOT IN (SELECT id FROM d_m1)"_s.arg(
                        QLatin1String(table)));
        rows->next();
        found += rows->value(0).toInt();
    }
    return found;
}

void TestDataPruner::prunesAttachmentsWithContent()
{
    storeMessage(1, 4);
    storeMessage(2, 2);
    storeMessage(3, 0);
    const PruneStatistics figures = prune(rules(3, 1));
    QCOMPARE(figures.messages, 1);
    QCOMPARE(figures.contents, 1);
    QVERIFY(!figures.isHalted);
    QCOMPARE(ids(), (std::vector<MessageId>{2, 3}));
    QVERIFY(!hasContent(2));
    QVERIFY(!hasAttachment(2));
    const Message kept = *m_reader->load(channelA, 2);
    QVERIFY(kept.processed);
    QCOMPARE(kept.connectorMessages.size(), 2u);
    QCOMPARE(kept.connectorMessages[1].status, Sent);
    QCOMPARE(kept.connectorMessages[0].metaData.value(u"MRN"_s).toText(), u"100001"_s);
    QVERIFY(hasContent(3));
    QVERIFY(hasAttachment(3));
    QCOMPARE(orphans(), 0);
}

void TestDataPruner::keepsUnfinishedAndOptionallyErrors_data()
{
    QTest::addColumn<bool>("pruneErrored");
    QTest::addColumn<QList<qint64>>("left");
    QTest::newRow("errors stay") << false << QList<qint64>{2, 3, 4, 5};
    QTest::newRow("errors go") << true << QList<qint64>{2, 3, 5};
}

void TestDataPruner::keepsUnfinishedAndOptionallyErrors()
{
    QFETCH(bool, pruneErrored);
    QFETCH(QList<qint64>, left);
    storeMessage(1, 4);
    storeMessage(2, 4, Queued);
    storeMessage(3, 4, Pending);
    storeMessage(4, 4, Error);
    WriteBatch unprocessed(channelA, development());
    ConnectorMessage source = connectorMessage(5, 0);
    source.receivedDate = now - 4 * day;
    unprocessed.insertMessage(5, source.receivedDate);
    unprocessed.insertConnectorMessage(source);
    unprocessed.storeContent(source, ContentType::Raw, "raw");
    QVERIFY_OK(m_store->commit(std::move(unprocessed), Durability::Relaxed));

    PruneRules contents = rules({}, 1); // neither lose what they hold …
    contents.pruneErrored = pruneErrored;
    QCOMPARE(prune(contents).contents, 5 - left.size());
    for (const MessageId id : left)
        QVERIFY(hasContent(id));
    PruneRules whole = rules(3, 1); // … nor go
    whole.pruneErrored = pruneErrored;
    QCOMPARE(prune(whole).messages, 5 - left.size());
    const std::vector<MessageId> now = ids();
    QCOMPARE(QList<qint64>(now.begin(), now.end()), left);
    for (const MessageId id : left)
        QVERIFY(hasContent(id));
}

void TestDataPruner::haltedRunLeavesNoOrphans()
{
    constexpr qint64 old = 1500, newer = 50;
    for (MessageId id = 1; id <= old + newer; ++id)
        storeMessage(id, id <= old ? 4 : 2);
    settle();
    std::stop_source halt;
    PruneStatistics figures;
    {
        const std::jthread user(
            [this, &halt](const std::stop_token &given) { // halts when it sees that something went
                const auto reader = m_store->openReader();
                while (!given.stop_requested() && *reader->count(channelA) == old + newer)
                    std::this_thread::yield();
                halt.request_stop();
            });
        PruneRules some = rules(3, 1);
        some.blockSize = 50;
        figures = prune(some, {}, halt.get_token());
    }
    QVERIFY(figures.messages > 0);
    QCOMPARE(qint64(ids().size()), old + newer - figures.messages);
    QCOMPARE(orphans(), 0);
    if (figures.messages < old) {
        QVERIFY(figures.isHalted);
        QCOMPARE(figures.contents, 0); // whole messages go first
    }
    const PruneStatistics rest = prune(rules(3, 1));
    QCOMPARE(figures.messages + rest.messages, old);
    QCOMPARE(figures.contents + rest.contents, newer);
    QCOMPARE(qint64(ids().size()), newer);
    QCOMPARE(orphans(), 0);
}

void TestDataPruner::archivesAllPrunedMessages()
{
    storeMessage(1, 4);
    storeMessage(2, 2);
    storeMessage(3, 4);
    storeMessage(4, 0);
    storeMessage(5, 4, Queued);
    std::vector<MessageId> archived;
    const PruneStatistics figures = prune(
        rules(3, 1),
        [&](MessageReader &reader, const std::vector<MessageId> &going) -> Result<void> {
            archived = going;
            for (const MessageId id : going) { // all still there
                const Result<Message> message = reader.load(channelA, id);
                if (!message || !message->connectorMessages[0].raw || message->attachments.empty())
                    return millrace::Error{ErrorCode::Corrupt,
                                           u"message %1 is not whole"_s.arg(id)};
            }
            return {};
        });
    QCOMPARE(archived, (std::vector<MessageId>{1, 2, 3}));
    QCOMPARE(figures.messages, 2);
    QCOMPARE(figures.contents, 1);
    QCOMPARE(ids(), (std::vector<MessageId>{2, 4, 5}));
}

void TestDataPruner::failedArchivePrunesNothing()
{
    storeMessage(1, 4);
    storeMessage(2, 2);
    settle();
    PruneStatistics figures;
    const Result<void> pruned = DataPruner(*m_store).prune(
        rules(3, 1),
        [](MessageReader &, const std::vector<MessageId> &) -> Result<void> {
            return millrace::Error{ErrorCode::Io, u"disk full"_s};
        },
        {}, figures);
    QVERIFY(!pruned);
    QCOMPARE(pruned.error().code, ErrorCode::Io);
    QCOMPARE(figures.messages + figures.contents, 0);
    QVERIFY(hasContent(1) && hasContent(2));
}

void TestDataPruner::contentThresholdCountsOnlyWhenLater()
{
    storeMessage(1, 4);
    storeMessage(2, 2);
    QCOMPARE(prune(rules(3, 5)).contents, 0);
    QCOMPARE(ids(), (std::vector<MessageId>{2}));
    QVERIFY(hasContent(2));
    QCOMPARE(prune(rules({}, {})).messages, 0);
    QCOMPARE(prune(rules({}, 1)).contents, 1);
    QCOMPARE(ids(), (std::vector<MessageId>{2}));
}

void TestDataPruner::secondRunFindsNothing()
{
    storeMessage(1, 4);
    storeMessage(2, 2);
    QCOMPARE(prune(rules(3, 1)).contents, 1);
    const PruneStatistics again = prune(
        rules(3, 1), [](MessageReader &, const std::vector<MessageId> &) -> Result<void> {
            return millrace::Error{ErrorCode::Invalid, u"there is nothing to archive"_s};
        });
    QCOMPARE(again.messages + again.contents, 0);
    PruneStatistics figures;
    PruneRules unknown = rules(3, 1);
    unknown.channelId = u"unknown"_s;
    QCOMPARE(DataPruner(*m_store).prune(unknown, {}, {}, figures).error().code,
             ErrorCode::NotFound);
}

void TestDataPruner::contentThatCameBackIsFoundAgain() // only an attachment is left, say
{
    storeMessage(1, 2);
    QCOMPARE(prune(rules({}, 1)).contents, 1);
    WriteBatch batch(channelA, development());
    batch.storeAttachment(1, {u"late"_s, u"text/plain"_s, "x"});
    QVERIFY_OK(m_store->commit(std::move(batch), Durability::Relaxed));
    QCOMPARE(prune(rules({}, 1)).contents, 1);
    QVERIFY(!hasAttachment(1));
}

void TestDataPruner::keepsConcurrentlyReprocessedMessage()
{
    storeMessage(1, 4);
    storeMessage(2, 4);
    const PruneStatistics figures = prune(
        rules(3, {}), [this](MessageReader &, const std::vector<MessageId> &) {
            ConnectorMessage source = connectorMessage(1, 0);
            source.receivedDate = now;
            WriteBatch batch(channelA, development());
            batch.reopenMessage(1, std::nullopt);
            batch.insertConnectorMessage(source);
            batch.markProcessed(1);
            return m_store->commit(std::move(batch), Durability::Relaxed);
        });
    QCOMPARE(figures.messages, 1);
    QCOMPARE(ids(), (std::vector<MessageId>{1}));
    QCOMPARE(prune(rules(3, {})).messages, 0); // its source was received today
}

void TestDataPruner::countersStay()
{
    storeMessage(1, 4);
    storeMessage(2, 4, Error);
    settle();
    const ChannelStatistics before = m_store->statistics(channelA);
    PruneRules all = rules(3, 1);
    all.pruneErrored = true;
    QCOMPARE(prune(all).messages, 2);
    QCOMPARE(m_store->statistics(channelA), before);
}

void TestDataPruner::manyMessagesInBlocks()
{
    for (MessageId id = 1; id <= 2500; ++id) {
        WriteBatch batch = received(id);
        batch.markProcessed(id);
        (void)m_store->submit(std::move(batch), Durability::Relaxed);
    }
    m_last = m_store->submit(received(2501), Durability::Relaxed); // unprocessed
    PruneRules all;
    all.channelId = channelA;
    all.messagesBefore = someTime + 1;
    all.blockSize = 300;
    QCOMPARE(prune(all).messages, 2500);
    QCOMPARE(ids(), (std::vector<MessageId>{2501}));
    QCOMPARE(orphans(), 0);
}

MILLRACE_TEST(TestDataPruner)

} // namespace tst_data_pruner

#include "tst_data_pruner.moc"
