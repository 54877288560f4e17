// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the journal in front of SQLite. While a BusyWriter exists, nothing can reach the database,
// so whatever is committed then is only in the journal. The last tests are of the journal in front
// of PostgreSQL.
#include "engine/base/durable_file.h"
#include "engine/base/folder_lock.h"
#include "engine/db/sql_connection.h"
#include "engine/store/backup/database_check.h"
#include "engine/store/journal/journal_record.h"
#include "engine/store/journal/log_damage.h"
#include "engine/store/keys/key_rotation.h"
#include "engine/store/message_rows.h"
#include "engine/store/statistics/totals.h"
#include "tests/engine/store/store_samples.h"
#include "tests/support/need.h"
#include "tests/support/postgres_server.h"
#include "tests/support/power_loss_vfs.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QRandomGenerator>
#include <QSqlRecord>
#include <QTemporaryDir>

#include <future>
#include <thread>

namespace tst_journal {

using namespace millrace;
using namespace millrace::test;
using Lost = PowerLossVfs::Lost;

constexpr int never = std::numeric_limits<int>::max();
const std::vector<MetaDataColumn> columns{{u"WARD"_s, MetaDataColumnType::String, {}}};

QByteArray rawOf(MessageId id, qsizetype size = 100)
{
    QByteArray raw = "patient " + QByteArray::number(id) + ' ';
    const qsizetype missing = size - raw.size();
    if (missing <= 0)
        return raw;
    const auto seed = quint32(id);
    QRandomGenerator random(seed);
    std::vector<quint32> noise(size_t(missing / 4 + 1));
    random.fillRange(noise.data(), qsizetype(noise.size()));
    raw.append(reinterpret_cast<const char *>(noise.data()), missing);
    return raw;
}

// Returns the batches of a message with one destination, which fails for every third.
std::vector<WriteBatch> batchesOf(MessageId id, qsizetype size = 100,
                                  const StorageSettings &settings = {})
{
    std::vector<WriteBatch> batches(4, WriteBatch(channelA, settings));
    ConnectorMessage source = connectorMessage(id, 0);
    ConnectorMessage destination = connectorMessage(id, 1);
    source.sourceMap = {{u"port"_s, qint32(6661)}};
    source.revision = destination.revision = 7;
    batches[0].insertMessage(id, someTime, 77, MessageOrigin{channelB, 5, 2});
    batches[0].insertConnectorMessage(source);
    batches[0].storeSourceMap(source);
    batches[0].storeContent(source, ContentType::Raw, rawOf(id, size), u"RAW"_s);

    source.status = MessageStatus::Transformed;
    source.metaData = {{u"WARD"_s, u"Süd"_s}};
    source.channelMap = destination.channelMap = {{u"step"_s, u"source"_s}};
    batches[1].updateStatus(source, MessageStatus::Received);
    batches[1].storeMetaData(source);
    batches[1].storeMaps(source);
    batches[1].insertConnectorMessage(destination);
    batches[1].storeMaps(destination);

    destination.status = id % 3 == 0 ? MessageStatus::Error : MessageStatus::Sent;
    destination.processingError = id % 3 == 0 ? u"refused"_s : QString();
    destination.sendAttempts = 2;
    destination.sendDate = someTime + 5;
    destination.sendResult = id % 3 == 0 ? SendResult::Refused : SendResult::Accepted;
    destination.channelMap.clear();
    batches[2].updateSend(destination);
    batches[2].storeErrors(destination);
    batches[2].storeMaps(destination);
    batches[2].updateStatus(destination, MessageStatus::Received);

    source.channelMap = {{u"step"_s, u"postprocessor"_s}};
    batches[3].storeMaps(source);
    batches[3].markProcessed(id);
    batches[3].storeBatchPosition({1, int(id), false, u"input"_s, 10 * id});

    const auto series = std::make_shared<BatchSeries>();
    for (WriteBatch &batch : batches)
        batch.setSeries(series);
    return batches;
}

// Returns the batches that queue a message for its destination, and count that in `queued`.
std::vector<WriteBatch> queuingBatchesOf(MessageId id, int &queued)
{
    std::vector<WriteBatch> batches = batchesOf(id);
    ConnectorMessage destination = connectorMessage(id, 1);
    destination.status = MessageStatus::Queued;
    batches[2].operations().clear();
    batches[2].updateStatus(destination, MessageStatus::Received);
    batches[2].whenCommitted([&queued] { ++queued; });
    return batches;
}

// Returns the batch that a queue's thread submits after an attempt.
WriteBatch attemptOf(MessageId id, MessageStatus result)
{
    WriteBatch batch(channelA, {});
    ConnectorMessage destination = connectorMessage(id, 1);
    destination.status = result;
    destination.sendAttempts = 1;
    batch.updateSend(destination);
    batch.storeContent(destination, ContentType::Response, "response " + rawOf(id), u"RAW"_s);
    batch.updateStatus(destination, MessageStatus::Queued);
    batch.setSeries(std::make_shared<BatchSeries>());
    return batch;
}

std::vector<WriteBatch> deferred(std::vector<WriteBatch> batches)
{
    for (WriteBatch &batch : batches)
        batch.deferSync();
    return batches;
}

struct Workspace
{
    explicit Workspace(int journalAfterMessages = 0) { open(journalAfterMessages); }
    explicit Workspace(PostgresServer &server, int journalAfterMessages = 0)
        : database(need(server.makeDatabase()))
    {
        open(journalAfterMessages);
    }
    Workspace(const PowerLossVfs &disk, const Workspace &crashed, Lost lost, quint32 seed = 0)
    {
        if (!disk.saveAfterPowerLoss(crashed.folder.path(), folder.path(), lost, seed))
            qFatal("the disk was not saved");
    }

    void open(int journalAfterMessages = 0, DatabaseAccess access = DatabaseAccess::ReadWrite)
    {
        store.reset();
        store = need(
            SqlMessageStore::open({database, access, {folder.path()}, journalAfterMessages}));
        if (access == DatabaseAccess::ReadWrite)
            need(store->openChannel(channelA, columns));
    }
    Result<void> commit(std::vector<WriteBatch> batches,
                        Durability durability = Durability::Durable) const
    {
        CommitTicket last;
        for (WriteBatch &batch : batches)
            last = store->submit(std::move(batch), durability);
        return store->wait(last);
    }
    Result<void> execute(const QByteArray &sql) const
    {
        return need(SqlConnection::open(database, DatabaseAccess::ReadWrite))->execute(sql);
    }
    std::vector<MessageId> ids() const { return need(store->openReader()->ids(channelA, 0, 9999)); }
    Message load(MessageId id) const { return need(store->openReader()->load(channelA, id)); }
    Counters totals() const { return store->statistics(channelA).channel.lifetime; }

    // Checks that the messages are the first `count`, or more, and that they agree with the totals.
    bool isConsistent(qint64 count) const
    {
        Counters counted;
        for (const MessageId id : ids()) {
            const Message message = load(id);
            const QByteArray &raw = message.connectorMessages.front().raw->data;
            if (id != ++counted.received || raw != rawOf(id, raw.size())
                || (id <= count && !message.processed))
                return false;
            counted.sent += message.connectorMessages.back().status == MessageStatus::Sent;
            counted.error += message.connectorMessages.back().status == MessageStatus::Error;
        }
        return counted.received >= count && counted == totals()
            && need(store->nextMessageId(channelA)) > counted.received;
    }

    QTemporaryDir folder;
    const QString database = folder.filePath(u"millrace.db"_s);
    std::unique_ptr<SqlMessageStore> store;
};

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QStringList rowsOf(const Workspace &workspace)
{
    const auto connection = need(SqlConnection::open(workspace.database, DatabaseAccess::ReadOnly));
    QStringList rows{QString::number(need(Totals::nextId(*connection, 1)))};
    ChannelStatistics statistics = need(Totals::statistics(*connection, 1));
    statistics.connectors[-1] = statistics.channel;
    for (const auto &[connector, row] : statistics.connectors) {
        for (const Counters &each : {row.current, row.lifetime})
            rows << sqlList(std::array<qint64, 5>{connector, each.received, each.filtered,
                                                  each.sent, each.error});
    }

    for (const QString &table :
         {u"d_m1"_s, u"d_mm1"_s, u"d_mc1"_s, u"d_mcm1"_s, u"d_ma1"_s, u"batch_position"_s}) {
        QSqlQuery row = need(connection->query(u"SELECT * FROM "_s + table));
        while (row.next()) {
            QString text = table;
            for (int i = 0; i < row.record().count(); ++i) {
                if (row.record().fieldName(i) != u"server_id")
                    text += u' ' + QString::fromLatin1(row.value(i).toByteArray().toHex());
            }
            rows << text;
        }
    }
    rows.sort();
    return rows;
}

class TestJournal : public QObject
{
    Q_OBJECT

    PostgresServer &postgres() { return *m_postgres; }

    std::unique_ptr<PostgresServer> m_postgres;

private Q_SLOTS:
    // Starts PostgreSQL for the first test that names it in its function or its row.
    void init()
    {
        const QByteArray name = QByteArray(QTest::currentTestFunction()) + QTest::currentDataTag();
        if (m_postgres || !name.contains("Postgre"))
            return;

        auto server = PostgresServer::start();
        if (!server && server.error().code == ErrorCode::NotFound)
            QSKIP(qPrintable(server.error().message));
        m_postgres = need(std::move(server));
    }

    void cleanupTestCase() { m_postgres.reset(); }

    // The earlier version may have crashed just before the upgrade.
    void readsRecordsOfVersion8()
    {
        const char updateSend[] = {7, 5, 1, 2, 30, 40};
        const char markProcessed[] = {8, 5};
        const QByteArray record = QByteArray(16, '\0') + "\1A" + QByteArray(updateSend, 6)
            + QByteArray(markProcessed, 2);
        const WriteBatch batch = need(batchFromRecord(record));
        QCOMPARE(batch.operations().size(), size_t(2));
        const auto &send = std::get<WriteBatch::UpdateSend>(batch.operations()[0]);
        QCOMPARE(send.responseDate, 40);
        QVERIFY(!send.result);
        QCOMPARE(std::get<WriteBatch::MarkProcessed>(batch.operations()[1]).messageId, 5);
    }

    void givesTheSameRowsAsTheDatabase()
    {
        PowerLossVfs disk;
        Workspace direct(never);
        Workspace journaled;
        BusyWriter busy(*journaled.store);
        for (MessageId id = 1; id <= 6; ++id) {
            QVERIFY_OK(direct.commit(batchesOf(id)));
            QVERIFY_OK(journaled.commit(batchesOf(id)));
        }
        QVERIFY(!QFile::exists(journalPath(direct.database)));
        QCOMPARE(journaled.store->statistics(channelA), direct.store->statistics(channelA));
        Workspace recovered(disk, journaled, Lost::EverythingUnsynced);
        recovered.open();
        QCOMPARE(rowsOf(recovered), rowsOf(direct));

        busy.release();
        QVERIFY_OK(journaled.store->applyJournal());
        QCOMPARE(rowsOf(journaled), rowsOf(direct));
        QCOMPARE(journaled.store->statistics(channelA), direct.store->statistics(channelA));
        journaled.store.reset();
        QVERIFY(!QFile::exists(journalPath(journaled.database)));
    }

    // The database is blocked meanwhile, so a batch that needed it would hang.
    void takesQueuedMessagesAndTheirResults()
    {
        PowerLossVfs disk;
        Workspace direct(never);
        Workspace journaled;
        BusyWriter busy(*journaled.store);
        for (const Workspace *workspace : {&direct, &journaled}) {
            int queued = 0;
            for (MessageId id = 1; id <= 3; ++id) {
                QVERIFY_OK(workspace->commit(queuingBatchesOf(id, queued)));
                QCOMPARE(queued, id);
            }
            QVERIFY_OK(workspace->commit({attemptOf(1, MessageStatus::Queued)}));
            QVERIFY_OK(workspace->commit({attemptOf(1, MessageStatus::Sent)}));
            QVERIFY_OK(workspace->commit({attemptOf(2, MessageStatus::Error)}));
        }
        QCOMPARE(journaled.store->statistics(channelA), direct.store->statistics(channelA));
        Workspace recovered(disk, journaled, Lost::EverythingUnsynced);
        recovered.open();
        QCOMPARE(rowsOf(recovered), rowsOf(direct));
        busy.release();
        QVERIFY_OK(journaled.store->applyJournal());
        QCOMPARE(rowsOf(journaled), rowsOf(direct));

        // Now the database has the row.
        for (const Workspace *workspace : {&direct, &journaled})
            QVERIFY_OK(workspace->commit({attemptOf(3, MessageStatus::Sent)}));
        QVERIFY_OK(journaled.store->applyJournal());
        QCOMPARE(rowsOf(journaled), rowsOf(direct));
    }

    void reportsThatAQueuedMessageWasDeleted()
    {
        Workspace workspace;
        int queued = 0;
        QVERIFY_OK(workspace.commit(queuingBatchesOf(1, queued)));
        QVERIFY_OK(workspace.store->removeAllMessages(channelA));
        const Result<void> stored = workspace.commit({attemptOf(1, MessageStatus::Sent)});
        QVERIFY(!stored && stored.error().code == ErrorCode::NotFound);
    }

    void keepsTheStatusOfARejectedQueueResult()
    {
        Workspace workspace;
        int queued = 0;
        QVERIFY_OK(workspace.commit(queuingBatchesOf(1, queued)));
        QVERIFY_OK(workspace.store->applyJournal());
        QVERIFY_OK(workspace.execute("CREATE TRIGGER refuse BEFORE INSERT ON d_mc1"
                                     " BEGIN SELECT RAISE(ABORT, 'refused'); END"));
        QVERIFY_OK(workspace.commit({attemptOf(1, MessageStatus::Sent)}));
        workspace.open();
        QCOMPARE(workspace.load(1).connectorMessages.back().status, MessageStatus::Sent);
        QCOMPARE(workspace.totals().sent, 1);
    }

    void readersSeeEachCommit()
    {
        Workspace workspace;
        const auto reader = workspace.store->openReader();
        std::vector<WriteBatch> batches = batchesOf(need(workspace.store->nextMessageId(channelA)));
        QVERIFY_OK(workspace.commit({batches[0], batches[1]}, Durability::Relaxed));
        QVERIFY(workspace.store->mayNeedRecovery(channelA));
        QCOMPARE(need(reader->unfinishedIds(channelA, 0, 9, 9)), std::vector<MessageId>{1});
        QVERIFY_OK(workspace.commit({batches[2], batches[3]}, Durability::Relaxed));
        QCOMPARE(need(reader->batchPosition(channelA, u"input"_s))->bytes, 10);
        QVERIFY(!workspace.store->mayNeedRecovery(channelA));
        QVERIFY(workspace.isConsistent(1));
    }

    // The messages fill the ring several times.
    void survivesPowerLossAfterEveryWraparound()
    {
        PowerLossVfs disk;
        Workspace workspace;
        MessageId id = 0;
        for (quint32 round = 0; round < 12; ++round) {
            QVERIFY_OK(workspace.store->applyJournal());
            const BusyWriter busy(*workspace.store);
            for (int i = 0; i < 3; ++i)
                QVERIFY_OK(workspace.commit(batchesOf(++id, 300'000)));
            const MessageId durable = id;
            for (WriteBatch &batch : batchesOf(++id, 100'000))
                QVERIFY_OK(workspace.store->commit(std::move(batch), Durability::Relaxed));
            const Lost lost = round % 3 == 0 ? Lost::Nothing : Lost::RandomPart;
            Workspace recovered(disk, workspace, lost, round);
            recovered.open();
            QVERIFY(recovered.isConsistent(lost == Lost::Nothing ? id : durable));
        }
        QVERIFY(contentOf(journalPath(workspace.database)).size() <= journalBytes);
    }

    void aFullRingSendsBatchesToTheDatabase()
    {
        Workspace workspace;
        std::vector<CommitTicket> tickets;
        for (MessageId id = 1; id <= 30; ++id) {
            for (WriteBatch &batch : batchesOf(id, id == 20 ? 5'000'000 : 500'000))
                tickets.push_back(workspace.store->submit(std::move(batch), Durability::Relaxed));
        }
        for (const CommitTicket &ticket : tickets)
            QVERIFY_OK(workspace.store->wait(ticket));
        workspace.open();
        QVERIFY(workspace.isConsistent(30));
    }

    void aTornRecordEndsTheJournal()
    {
        PowerLossVfs disk;
        Workspace workspace;
        const BusyWriter busy(*workspace.store);
        for (MessageId id = 1; id <= 3; ++id)
            QVERIFY_OK(workspace.commit(batchesOf(id)));
        const QByteArray whole = contentOf(journalPath(workspace.database));
        const std::vector<QByteArray> records = need(readJournal(workspace.database, 0)).records;
        QCOMPARE(records.size(), 12u);

        Workspace torn(disk, workspace, Lost::Nothing);
        const auto replaceJournal = [&torn](const QByteArray &bytes) {
            QFile file(journalPath(torn.database));
            return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size();
        };
        qsizetype at = 0;
        QByteArray damaged;
        for (size_t intact = 0; intact < 5; ++intact) {
            for (const qsizetype end = at + records[intact].size(); at < end; ++at) {
                damaged = whole;
                damaged[at] = char(damaged[at] ^ 0x10);
                QVERIFY(replaceJournal(at % 2 == 0 ? damaged : whole.first(at)));
                const JournalTail tail = need(readJournal(torn.database, 0));
                QCOMPARE(tail.records.size(), intact);
                QCOMPARE(tail.isDamaged, at % 2 == 0);
            }
        }
        // The intact records behind the torn one must not join those of the next run.
        QVERIFY(replaceJournal(damaged));
        torn.open();
        QCOMPARE(torn.ids(), std::vector<MessageId>{1});
        const BusyWriter busyAgain(*torn.store);
        QVERIFY_OK(torn.commit({batchesOf(2).front()}));
        Workspace again(disk, torn, Lost::Nothing);
        again.open();
        QCOMPARE(again.ids(), (std::vector<MessageId>{1, 2}));
        QCOMPARE(again.load(2).connectorMessages.size(), 1u);
    }

    void aDamagedLogIsKeptAndReported_data()
    {
        QTest::addColumn<QString>("suffix");
        QTest::addColumn<int>("offset"); // From where the messages begin.
        QTest::addColumn<bool>("isReadOnly");
        for (const bool isReadOnly : {false, true}) {
            QTest::addRow("journal %d", isReadOnly) << u"-redo"_s << 40 << isReadOnly;
            QTest::addRow("salt %d", isReadOnly) << u"-wal"_s << 9 << isReadOnly;
            QTest::addRow("checksum %d", isReadOnly) << u"-wal"_s << 17 << isReadOnly;
            QTest::addRow("page %d", isReadOnly) << u"-wal"_s << 900 << isReadOnly;
        }
    }

    void aDamagedLogIsKeptAndReported()
    {
        QFETCH(QString, suffix);
        QFETCH(int, offset);
        QFETCH(bool, isReadOnly);
        const bool usesJournal = suffix == u"-redo";
        PowerLossVfs disk;
        Workspace workspace(usesJournal ? 0 : never);
        std::optional<BusyWriter> busy;
        if (usesJournal)
            busy.emplace(*workspace.store);
        const qsizetype at = contentOf(workspace.database + suffix).size() + offset;
        for (MessageId id = 1; id <= 3; ++id)
            QVERIFY_OK(workspace.commit({batchesOf(id).front()}));
        const auto problemsWith = [&](Workspace &crashed, const QByteArray &log) {
            need(writeFileAtomically(crashed.database + suffix, log, FileAccess::Default));
            crashed.open(0, isReadOnly ? DatabaseAccess::ReadOnly : DatabaseAccess::ReadWrite);
            return need(checkDatabase(crashed.database, crashed.store->key(),
                                      crashed.store->spool(), [] { return Result<void>(); }))
                .problems;
        };
        QByteArray log = contentOf(workspace.database + suffix);

        Workspace torn(disk, workspace, Lost::Nothing);
        QCOMPARE(problemsWith(torn, log.first(at)), QStringList());

        log[at] = char(log[at] ^ 1);
        Workspace damaged(disk, workspace, Lost::Nothing);
        QCOMPARE(problemsWith(damaged, log).filter(u"may be missing"_s).size(), 1);
        // Unsynced writes that reach the disk out of order look the same.
        QCOMPARE(describeDamagedLogs(damaged.database).filter(u"power failure"_s).size(), 1);
        const QDir copies(damagedLogsFolder(damaged.database));
        QCOMPARE(contentOf(copies.filePath(copies.entryList(QDir::Files).first())), log);
        const auto events = need(damaged.store->eventStore().events({EventLevel::Error}));
        QCOMPARE(events.size(), 1u);
        QCOMPARE(events.front().name, u"Database log incomplete"_s);
    }

    void aDeletedJournalIsReported()
    {
        PowerLossVfs disk;
        Workspace workspace;
        const auto lossesIn = [](Workspace &opened, DatabaseAccess access) {
            opened.open(0, access);
            return describeDamagedLogs(opened.database).size();
        };
        {
            const BusyWriter busy(*workspace.store);
            QVERIFY_OK(workspace.commit(batchesOf(1)));
            for (const auto access : {DatabaseAccess::ReadWrite, DatabaseAccess::ReadOnly}) {
                Workspace intact(disk, workspace, Lost::Nothing);
                QCOMPARE(lossesIn(intact, access), 0);
                Workspace crashed(disk, workspace, Lost::Nothing);
                QVERIFY(QFile::remove(journalPath(crashed.database)));
                QCOMPARE(lossesIn(crashed, access), 1);
                const auto events = need(crashed.store->eventStore().events({EventLevel::Error}));
                QCOMPARE(events.size(), 1u);
                QCOMPARE(events.front().name, u"Database log incomplete"_s);
                QVERIFY(QDir(damagedLogsFolder(crashed.database)).removeRecursively());
                QCOMPARE(lossesIn(crashed, access), 0);
            }
        }
        // The store itself deletes the journal here, and when it is idle.
        QCOMPARE(need(workspace.store->removeMessages({channelA, {1}})).messages, 1);
        Workspace idle(disk, workspace, Lost::Nothing);
        QVERIFY(!QFile::exists(journalPath(idle.database)));
        QCOMPARE(lossesIn(idle, DatabaseAccess::ReadWrite), 0);
    }

    void readOnlyAccessRecoversOrWaits()
    {
        PowerLossVfs disk;
        Workspace workspace;
        const auto lock = need(FolderLock::take(workspace.folder.path()));
        BusyWriter busy(*workspace.store);
        QVERIFY_OK(workspace.commit(batchesOf(1)));
        Workspace crashed(disk, workspace, Lost::EverythingUnsynced);
        QVERIFY(QFile::copy(workspace.folder.filePath(u"millrace.lock"_s),
                            crashed.folder.filePath(u"millrace.lock"_s)));
        crashed.open(0, DatabaseAccess::ReadOnly);
        QVERIFY(need(FolderLock::take(crashed.folder.path()))->wasAbandoned());
        QVERIFY(crashed.load(1).processed);

        auto count = std::async(std::launch::async, [&workspace] {
            const auto store = need(
                SqlMessageStore::open({workspace.database, DatabaseAccess::ReadOnly}));
            return need(store->openReader()->count(channelA));
        });
        // A slow machine makes this check weaker, but cannot make it fail.
        const bool hasWaited = count.wait_for(std::chrono::milliseconds(100))
            == std::future_status::timeout;
        busy.release();
        QVERIFY(hasWaited);
        QCOMPARE(count.get(), 1);
    }

    void aFailedWriteStoresNothingTwice_data()
    {
        QTest::addColumn<PowerLossVfs::Fault>("fault");
        QTest::newRow("full") << PowerLossVfs::Fault::DiskFull;
        QTest::newRow("sync") << PowerLossVfs::Fault::SyncFails;
    }
    void aFailedWriteStoresNothingTwice()
    {
        QFETCH(PowerLossVfs::Fault, fault);
        PowerLossVfs disk;
        Workspace workspace;
        std::vector<WriteBatch> failing = batchesOf(2);
        {
            const BusyWriter busy(*workspace.store);
            QVERIFY_OK(workspace.commit(batchesOf(1)));
            disk.setFault(fault);
            QCOMPARE(workspace.commit({failing[0]}).error().code, ErrorCode::Io);
        }
        QCOMPARE(workspace.commit(batchesOf(3)).error().code, ErrorCode::Io);
        QVERIFY(!workspace.store->openReader()->unfinishedIds(channelA, 0, 9, 9));
        QVERIFY(!workspace.store->openReader()->highestId(channelA));
        QVERIFY(workspace.store->openReader()->count(channelA));
        disk.setFault(PowerLossVfs::Fault::None);
        QCOMPARE(workspace.commit({failing[1]}).error().code, ErrorCode::Io);
        QCOMPARE(workspace.totals().received, 1);

        QVERIFY_OK(workspace.commit(batchesOf(2)));
        Workspace recovered(disk, workspace, Lost::Nothing);
        recovered.open();
        QCOMPARE(rowsOf(recovered), rowsOf(workspace));
        QVERIFY(recovered.isConsistent(2));
    }

    void aRelaxedCommitWaitsOnlyForItsOwnMessage_data()
    {
        QTest::addColumn<bool>("syncSucceeds");
        QTest::newRow("synced") << true;
        QTest::newRow("failed") << false;
    }
    void aRelaxedCommitWaitsOnlyForItsOwnMessage()
    {
        QFETCH(bool, syncSucceeds);
        PowerLossVfs disk;
        Workspace workspace;
        BusyWriter busy(*workspace.store);
        Waitable<int> stage;
        disk.beforeNextSync([&stage] {
            stage = 1;
            (void)stage.waitFor(2);
        });
        std::vector<WriteBatch> first = batchesOf(1);
        auto durable = std::async(std::launch::async, [&] { return workspace.commit({first[0]}); });
        QVERIFY(stage.waitFor(1));
        const CommitTicket dependent = workspace.store->submit(first[1], Durability::Relaxed);
        QVERIFY_OK(workspace.commit(batchesOf(2), Durability::Relaxed));
        QCOMPARE(workspace.totals().received, 1);
        Workspace killed(disk, workspace, Lost::Nothing);

        disk.setFault(syncSucceeds ? PowerLossVfs::Fault::None : PowerLossVfs::Fault::SyncFails);
        stage = 2;
        QCOMPARE(durable.get().ok(), syncSucceeds);
        QCOMPARE(workspace.store->wait(dependent).ok(), syncSucceeds);
        disk.setFault(PowerLossVfs::Fault::None);
        Workspace killedLater(disk, workspace, Lost::Nothing);
        busy.release();
        QCOMPARE(workspace.ids(),
                 (syncSucceeds ? std::vector<MessageId>{1, 2} : std::vector<MessageId>{2}));
        QVERIFY(workspace.load(2).processed);
        killed.open();
        QVERIFY(killed.load(2).processed);
        killedLater.open();
        QCOMPARE(killedLater.ids(), (std::vector<MessageId>{1, 2}));
    }

    void aDurableCommitNeedsASyncThatBeginsAfterIt()
    {
        PowerLossVfs disk;
        Workspace workspace;
        const BusyWriter busy(*workspace.store);
        CommitTicket later;
        Waitable<int> written;
        const std::uint64_t before = disk.syncs();
        disk.beforeNextSync([&] {
            later = workspace.store->submit(batchesOf(2).front(), Durability::Durable);
            need(workspace.commit(batchesOf(3), Durability::Relaxed)); // Writes both.
            written = 1;
        });
        QVERIFY_OK(workspace.commit({batchesOf(1).front()}));
        QVERIFY(written.waitFor(1));
        QVERIFY_OK(workspace.store->wait(later));
        QCOMPARE(disk.syncs() - before, 2u);
    }

    void aRefusedMessageDoesNotComeBack()
    {
        PowerLossVfs disk;
        Workspace workspace;
        const BusyWriter busy(*workspace.store);
        QVERIFY_OK(workspace.commit(batchesOf(1)));
        disk.setFault(PowerLossVfs::Fault::SyncFails);
        QVERIFY(!workspace.commit(batchesOf(2)));
        disk.setFault(PowerLossVfs::Fault::None);
        Workspace recovered(disk, workspace, Lost::Nothing);
        recovered.open();
        QCOMPARE(recovered.ids(), std::vector<MessageId>{1});
    }

    // If the disk takes no sync, nothing can withdraw a record for certain. It is then like that of
    // a message whose acknowledgment a crash has prevented.
    void aRefusedMessageIsWholeOrAbsentAfterPowerLoss()
    {
        for (const auto fault : {PowerLossVfs::Fault::DiskFull, PowerLossVfs::Fault::SyncFails}) {
            PowerLossVfs disk;
            Workspace workspace;
            const BusyWriter busy(*workspace.store);
            QVERIFY_OK(workspace.commit(batchesOf(1)));
            disk.setFault(fault);
            QVERIFY(!workspace.commit({batchesOf(2).front()}));
            disk.setFault(PowerLossVfs::Fault::None);
            for (quint32 seed = 1; seed <= 12; ++seed) {
                Workspace recovered(disk, workspace, Lost::RandomPart, seed);
                recovered.open();
                QVERIFY(recovered.load(1).processed);
                if (recovered.ids().size() > 1) {
                    QCOMPARE(fault, PowerLossVfs::Fault::SyncFails);
                    QCOMPARE(recovered.load(2).connectorMessages.front().raw->data, rawOf(2));
                }
            }
        }
    }

    void rejectedStatisticsOrProgressStopNothing()
    {
        Workspace workspace;
        std::vector<WriteBatch> batches = batchesOf(1);
        QVERIFY_OK(workspace.commit({batches[0], batches[1]}));
        QVERIFY_OK(workspace.store->applyJournal());
        for (const QByteArray table : {"d_ms1", "d_mm1"})
            QVERIFY_OK(workspace.execute("CREATE TRIGGER refuse_" + table + " BEFORE UPDATE ON "
                                         + table + " BEGIN SELECT RAISE(ABORT, 'no'); END"));
        {
            const BusyWriter busy(*workspace.store);
            QVERIFY_OK(workspace.commit({batches[2], batches[3]}));
            QVERIFY_OK(workspace.commit(batchesOf(2)));
        }
        QVERIFY(workspace.load(2).processed);
        QVERIFY_OK(workspace.execute("DROP TRIGGER refuse_d_ms1; DROP TRIGGER refuse_d_mm1"));
        workspace.open();
        QVERIFY(!workspace.load(1).processed); // It is left for recovery.
    }

    void deferredBatchesAreDurableAfterSync()
    {
        PowerLossVfs disk;
        Workspace workspace;
        const BusyWriter busy(*workspace.store);
        for (MessageId id = 1; id <= 20; ++id) {
            QVERIFY_OK(workspace.commit(deferred(batchesOf(id))));
            const bool syncs = id % 2 == 0;
            if (syncs)
                QVERIFY_OK(workspace.store->sync());
            Workspace recovered(disk, workspace, syncs ? Lost::EverythingUnsynced : Lost::Nothing);
            recovered.open();
            QVERIFY(recovered.isConsistent(id));
        }
    }

    void aDeferredBatchWaitsForNoSync()
    {
        PowerLossVfs disk;
        Workspace workspace;
        const BusyWriter busy(*workspace.store);
        Waitable<int> stage;
        disk.beforeNextSync([&stage] {
            stage = 1;
            (void)stage.waitFor(2);
        });
        QVERIFY_OK(workspace.commit(deferred(batchesOf(1))));
        QVERIFY(stage.waitFor(1)); // The journal syncs by itself.
        QVERIFY_OK(workspace.commit(deferred(batchesOf(2))));
        stage = 2;
        QVERIFY_OK(workspace.store->sync());
        Workspace recovered(disk, workspace, Lost::EverythingUnsynced);
        recovered.open();
        QVERIFY(recovered.isConsistent(2));
    }

    // The other channel stands for one that records that it has routed the message.
    void theDatabaseDoesNotOvertakeDeferredBatches()
    {
        PowerLossVfs disk;
        Workspace workspace;
        QVERIFY_OK(workspace.store->openChannel(channelB, {}));
        for (MessageId id = 1; id <= 10; ++id) {
            QVERIFY_OK(workspace.commit(deferred(batchesOf(id))));
            QVERIFY_OK(workspace.commit({received(id, "raw", channelB)}));
            Workspace recovered(disk, workspace, Lost::EverythingUnsynced);
            recovered.open();
            QVERIFY(recovered.isConsistent(id));
        }
    }

    void aFailedSyncKeepsDeferredBatches()
    {
        PowerLossVfs disk;
        Workspace workspace;
        {
            const BusyWriter busy(*workspace.store);
            QVERIFY_OK(workspace.commit(batchesOf(1)));
            disk.setFault(PowerLossVfs::Fault::SyncFails);
            QVERIFY_OK(workspace.commit(deferred({batchesOf(2).front()})));
        }
        for (int attempt = 0; attempt < 2; ++attempt)
            QCOMPARE(workspace.store->sync().error().code, ErrorCode::Io);
        disk.setFault(PowerLossVfs::Fault::None);
        QVERIFY_OK(workspace.store->sync());
        Workspace recovered(disk, workspace, Lost::EverythingUnsynced);
        recovered.open();
        QCOMPARE(recovered.ids(), (std::vector<MessageId>{1, 2}));
    }

    void takesRemovals()
    {
        using enum WriteBatch::RemovalCondition;
        PowerLossVfs disk;
        Workspace direct(never);
        Workspace journaled;
        BusyWriter busy(*journaled.store);
        for (MessageId id = 1; id <= 12; ++id) {
            for (const Workspace *workspace : {&direct, &journaled}) {
                std::vector<WriteBatch> batches = batchesOf(id);
                if (id > 3) {
                    batches.back().removeContent(id,
                                                 id > 9 ? WriteBatch::RemovalScope::FilteredOnly
                                                        : WriteBatch::RemovalScope::All,
                                                 id > 6 ? Complete : Always);
                    batches.back().removeAttachments(id, id > 6 ? Complete : Always);
                }
                for (const WriteBatch &batch : batches) // One by one, so that none are merged.
                    QVERIFY_OK(workspace->commit({batch}));
            }
        }
        Workspace recovered(disk, journaled, Lost::EverythingUnsynced);
        recovered.open();
        QCOMPARE(rowsOf(recovered), rowsOf(direct));
        busy.release();
        QVERIFY_OK(journaled.store->applyJournal());
        QCOMPARE(rowsOf(journaled), rowsOf(direct));
    }

    void mergingInATransactionGivesTheSameRows()
    {
        using enum WriteBatch::RemovalCondition;
        Workspace single(never);
        Workspace merged(never);
        BusyWriter busy(*merged.store);
        std::vector<CommitTicket> tickets;
        for (MessageId id = 1; id <= 12; ++id) {
            for (const Workspace *workspace : {&single, &merged}) {
                std::vector<WriteBatch> batches = batchesOf(id);
                batches[0].storeAttachment(id, {u"1"_s, u"text/plain"_s, rawOf(id)});
                batches[size_t(id % 4)].removeContent(id, WriteBatch::RemovalScope::All, Complete);
                batches[size_t(id % 4)].removeAttachments(id, Complete);
                for (const WriteBatch &batch : batches) {
                    tickets.push_back(workspace->store->submit(batch, Durability::Relaxed));
                    if (workspace == &single)
                        QVERIFY_OK(tickets.back().wait());
                }
            }
        }
        busy.release();
        for (const CommitTicket &ticket : tickets)
            QVERIFY_OK(ticket.wait());
        QCOMPARE(rowsOf(merged), rowsOf(single));
    }

    // With a source queue, the response and its removal are committed while the message is
    // processed.
    void aRemovalCanComeAtAnyStep()
    {
        using enum WriteBatch::RemovalCondition;
        Workspace direct(never);
        Workspace journaled;
        MessageId id = 0;
        for (size_t step = 0; step < 4; ++step) {
            for (size_t applied = 0; applied < 4; ++applied) {
                for (const MessageId last = id + 3; id < last;) { // One of them fails.
                    ++id;
                    for (const Workspace *workspace : {&direct, &journaled}) {
                        std::vector<WriteBatch> batches = batchesOf(id);
                        batches[step].removeContent(id, WriteBatch::RemovalScope::All, Complete);
                        batches[step].removeAttachments(id, Complete);
                        for (size_t i = 0; i < batches.size(); ++i) {
                            if (i == applied)
                                QVERIFY_OK(workspace->store->applyJournal());
                            QVERIFY_OK(workspace->commit({batches[i]}, Durability::Relaxed));
                        }
                    }
                }
            }
        }
        QVERIFY_OK(journaled.store->applyJournal());
        QCOMPARE(rowsOf(journaled), rowsOf(direct));
    }

    // Every other message is applied before its content is removed, and the ring wraps around.
    void removedContentLeavesTheFile()
    {
        Workspace workspace;
        for (MessageId id = 1; id <= 30; ++id) {
            std::vector<WriteBatch> batches = batchesOf(id, 300'000);
            batches.back().removeContent(id, WriteBatch::RemovalScope::All);
            QVERIFY_OK(workspace.commit({batches[0], batches[1]}));
            if (id % 2 == 1)
                QVERIFY_OK(workspace.store->applyJournal());
            QVERIFY_OK(workspace.commit({batches[2], batches[3]}));
            QVERIFY_OK(workspace.store->applyJournal());
            QVERIFY(!contentOf(journalPath(workspace.database)).contains("patient"));
        }
    }

    void encryptedAttachmentsStayOutOfTheFile()
    {
        Workspace workspace;
        QVERIFY_OK(workspace.commit(batchesOf(1)));
        std::vector<WriteBatch> batches = batchesOf(2, 100, {.encryption = {.attachments = true}});
        batches.front().storeAttachment(2, {u"1"_s, u"text/plain"_s, "a secret"});
        QVERIFY_OK(workspace.commit(batches));
        QVERIFY(!contentOf(journalPath(workspace.database)).contains("a secret"));
    }

    void keepsWhatTheDatabaseRejects()
    {
        Workspace workspace;
        QVERIFY_OK(
            workspace.execute("CREATE TRIGGER refuse BEFORE INSERT ON d_m1 WHEN new.id % 2 = 0"
                              " BEGIN SELECT RAISE(ABORT, 'no'); END"));
        {
            const BusyWriter busy(*workspace.store);
            for (MessageId id = 1; id <= 3; ++id)
                QVERIFY_OK(workspace.commit(batchesOf(id)));
        }
        QCOMPARE(workspace.ids(), (std::vector<MessageId>{1, 3}));
        QVERIFY(!workspace.commit(batchesOf(4)));
        workspace.open();
        const auto problems = [&workspace] {
            return need(checkDatabase(workspace.database, workspace.store->key(),
                                      workspace.store->spool(), [] { return Result<void>(); }))
                .problemCount;
        };
        QCOMPARE(problems(), 1);
        QVERIFY_OK(workspace.execute("DROP TRIGGER refuse"));
        workspace.open();
        QVERIFY(workspace.isConsistent(3));
        QCOMPARE(problems(), 0);
    }

    void rejectedMessagesSurviveAKeyRotation()
    {
        Workspace workspace;
        QVERIFY_OK(workspace.execute(
            "CREATE TRIGGER refuse BEFORE INSERT ON d_m1 BEGIN SELECT RAISE(ABORT, 'no'); END"));
        {
            const BusyWriter busy(*workspace.store);
            QVERIFY_OK(workspace.commit(batchesOf(1, 100, {.encryption = {.content = true}})));
        }
        QVERIFY(workspace.ids().empty());
        workspace.store.reset();
        QVERIFY_OK(rotateKey(workspace.database, {workspace.folder.path()}));
        QVERIFY_OK(workspace.execute("DROP TRIGGER refuse"));
        workspace.open();
        QVERIFY(workspace.isConsistent(1));
    }

    void aDeletedMessageStaysDeleted()
    {
        Workspace workspace;
        std::vector<WriteBatch> batches = batchesOf(1);
        QVERIFY_OK(workspace.commit({batches[0], batches[1]}));
        QVERIFY(contentOf(journalPath(workspace.database)).contains("patient 1"));
        QCOMPARE(need(workspace.store->removeMessages({channelA, {1}})).messages, 1);
        QVERIFY(!QFile::exists(journalPath(workspace.database)));
        QCOMPARE(workspace.commit({batches[2]}).error().code, ErrorCode::NotFound);
    }

    void exposesNothingThatIsEncrypted()
    {
        Workspace workspace;
        const QString path = journalPath(workspace.database);
        QVERIFY_OK(workspace.commit(
            batchesOf(1, 100, {.encryption = {.content = true, .customMetaData = true}})));
        const QByteArray journal = contentOf(path);
        QVERIFY(journal.contains("Source"));
        QVERIFY(!journal.contains("patient") && !journal.contains("Süd"));
        const std::vector<QByteArray> records = need(readJournal(workspace.database, 0)).records;
        QCOMPARE(records.size(), batchesOf(1).size()); // None has bypassed the journal.
        QVERIFY(std::ranges::any_of(
            need(batchFromRecord(records[1])).operations(), [](const auto &operation) {
                return std::holds_alternative<WriteBatch::StoreEncryptedMetaData>(operation);
            }));
        QCOMPARE(workspace.load(1).connectorMessages.front().metaData.value(u"WARD"_s).toText(),
                 u"Süd"_s);
        QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));
        QCOMPARE(workspace.load(1).connectorMessages.front().raw->data, rawOf(1));
    }

    void concurrentMessagesReadersAndDeletions_data()
    {
        QTest::addColumn<bool>("isOnPostgres");
        QTest::newRow("SQLite") << false;
        QTest::newRow("PostgreSQL") << true;
    }

    void concurrentMessagesReadersAndDeletions()
    {
        QFETCH(bool, isOnPostgres);
        Workspace workspace = isOnPostgres ? Workspace(postgres()) : Workspace();
        std::atomic<int> failures = 0;
        const auto work = [&] {
            const auto reader = workspace.store->openReader();
            for (int i = 0; i < 50; ++i) {
                const MessageId id = need(workspace.store->nextMessageId(channelA));
                for (WriteBatch &batch : batchesOf(id))
                    failures += !workspace.store->commit(std::move(batch), Durability::Relaxed);
                if (id % 11 == 0)
                    failures += !need(reader->load(channelA, id)).processed;
                if (id % 37 == 0)
                    failures += !workspace.store->removeMessages({channelA, {9999}});
            }
        };
        {
            const std::jthread threads[] = {std::jthread(work), std::jthread(work),
                                            std::jthread(work), std::jthread(work)};
        }
        QCOMPARE(failures, 0);
        QVERIFY(workspace.isConsistent(200));
        workspace.open();
        QVERIFY(workspace.isConsistent(200));
    }

    // While the table is locked, a batch that needed the database would hang.
    void onPostgresOnlyASyncWaitsForTheDatabase()
    {
        Workspace direct(postgres(), never);
        Workspace journaled(postgres());
        const auto other = need(SqlConnection::open(journaled.database, DatabaseAccess::ReadWrite));
        QVERIFY_OK(other->execute("BEGIN; LOCK TABLE d_m1"));
        for (MessageId id = 1; id <= 6; ++id) {
            QVERIFY_OK(direct.commit(batchesOf(id)));
            QVERIFY_OK(journaled.commit(deferred(batchesOf(id))));
        }
        QCOMPARE(journaled.totals(), direct.totals());
        QVERIFY_OK(other->execute("COMMIT"));
        QVERIFY_OK(journaled.store->sync());
        QCOMPARE(rowsOf(journaled), rowsOf(direct));

        QVERIFY_OK(direct.commit(batchesOf(7)));
        QVERIFY_OK(journaled.commit(batchesOf(7)));
        QCOMPARE(rowsOf(journaled), rowsOf(direct));
    }

    void onPostgresALockHoldsOnlyItsChannel()
    {
        for (const bool restarts : {false, true}) {
            Workspace direct(postgres(), never);
            Workspace journaled(postgres());
            QVERIFY_OK(journaled.store->openChannel(channelB, {}));
            const auto messageOfB = [](MessageId id) {
                WriteBatch batch(channelB, {});
                batch.insertMessage(id, someTime);
                batch.setSeries(std::make_shared<BatchSeries>());
                return std::vector{batch};
            };
            const auto other = need(
                SqlConnection::open(journaled.database, DatabaseAccess::ReadWrite));
            QVERIFY_OK(other->execute("BEGIN; LOCK TABLE d_mm1"));
            QVERIFY_OK(journaled.commit(deferred(batchesOf(1))));
            QVERIFY_OK(journaled.commit(deferred(messageOfB(1))));
            QVERIFY_OK(journaled.store->sync());
            QVERIFY_OK(journaled.commit(messageOfB(2)));
            QCOMPARE(need(journaled.store->openReader()->ids(channelB, 0, 9)).size(), size_t(2));
            QCOMPARE(journaled.commit({batchesOf(2).front()}).error().code, ErrorCode::Busy);
            QCOMPARE(journaled.store->openReader()->load(channelA, 1).error().code,
                     ErrorCode::Busy);
            // Neither needs the locked table, but both would miss the postponed batches.
            QCOMPARE(journaled.store->applyJournal(channelA).error().code, ErrorCode::Busy);
            QCOMPARE(journaled.store->clearStatistics({channelA}).error().code, ErrorCode::Busy);
            QVERIFY_OK(journaled.store->applyJournal(channelB));
            const CheckReport report = need(
                checkDatabase(journaled.database, journaled.store->key(), journaled.store->spool(),
                              [] { return Result<void>(); }));
            QCOMPARE(report.problems.filter(u"If a lock has postponed them"_s).size(), 1);

            if (restarts)
                journaled.store.reset();
            QVERIFY_OK(other->execute("COMMIT"));
            if (restarts)
                journaled.open();
            QVERIFY_OK(journaled.commit(batchesOf(2)));
            QVERIFY(journaled.load(1).processed);
            for (const MessageId id : {1, 2})
                QVERIFY_OK(direct.commit(batchesOf(id)));
            QCOMPARE(journaled.totals(), direct.totals());
            journaled.open();
            QVERIFY(journaled.isConsistent(2));
        }
    }

    // Such a mode never calls sync(), but its commits must survive the end of the process.
    void onPostgresRawModeIsNotJournaled()
    {
        Workspace workspace(postgres());
        QVERIFY_OK(workspace.commit(batchesOf(1, 100, StorageSettings::forMode(StorageMode::Raw)),
                                    Durability::Relaxed));
        QCOMPARE(need(postgres().run(workspace.database, u"SELECT count(*) FROM d_m1"_s)).toInt(),
                 1);
    }

    void onPostgresDeferredBatchesOutlastAnOutage()
    {
        Workspace workspace(postgres());
        postgres().stop();
        QVERIFY_OK(workspace.commit(deferred(batchesOf(1))));
        QVERIFY(!workspace.commit(batchesOf(2)));
        QCOMPARE(workspace.store->sync().error().code, ErrorCode::Io);
        QVERIFY(!workspace.commit(deferred(batchesOf(3))));
        QVERIFY_OK(postgres().launch());
        QVERIFY_OK(workspace.store->sync());
        QCOMPARE(workspace.ids(), std::vector<MessageId>{1});
        QVERIFY_OK(workspace.commit(batchesOf(2)));
        workspace.open();
        QVERIFY(workspace.isConsistent(2));
    }

    // The server commits, waits for a replica that does not exist, and is disconnected.
    void onPostgresACommitWithoutAResponseIsNotRepeated()
    {
        Workspace workspace(postgres());
        const auto run = [&](const QString &sql) {
            return need(postgres().run(workspace.database, sql)).toInt();
        };
        const auto setReplica = [&](const QString &name) {
            run(u"ALTER SYSTEM SET synchronous_standby_names = '%1'"_s.arg(name));
            run(u"SELECT pg_reload_conf()"_s);
        };
        const QString waiting = u" FROM pg_stat_activity WHERE wait_event = 'SyncRep'"_s;
        setReplica(u"missing"_s);
        // The setting takes effect a moment later, so the first messages may get a response.
        MessageId count = 0;
        std::future<Result<void>> synced;
        while (run(u"SELECT count(*)"_s + waiting) == 0) {
            if (synced.valid()
                && synced.wait_for(std::chrono::seconds(0)) != std::future_status::ready)
                continue;
            QVERIFY_OK(workspace.commit(deferred(batchesOf(++count))));
            synced = std::async(std::launch::async, [&] { return workspace.store->sync(); });
        }
        run(u"SELECT pg_terminate_backend(pid, 10000)"_s + waiting);
        setReplica({});
        QVERIFY_OK(synced.get());
        QCOMPARE(run(u"SELECT count(*) FROM journal_rejected"_s), 0);
        QCOMPARE(run(u"SELECT sum(received) FROM (SELECT metadata_id, received FROM d_ms1"
                     " UNION ALL SELECT metadata_id, received FROM totals_change) parts"
                     " WHERE metadata_id IS NULL"_s),
                 count);
        QVERIFY_OK(workspace.commit(batchesOf(++count)));
        QCOMPARE(workspace.totals().received, count);
        workspace.open();
        QVERIFY(workspace.isConsistent(count));
    }

    void onPostgresARejectedMessageStopsNoOther()
    {
        Workspace workspace(postgres());
        QVERIFY_OK(workspace.execute("ALTER TABLE d_m1 ADD CONSTRAINT refuse CHECK (id <> 2)"));
        QVERIFY_OK(workspace.commit(deferred(batchesOf(1))));
        QVERIFY_OK(workspace.commit(deferred(batchesOf(2))));
        QVERIFY_OK(workspace.store->sync());
        QVERIFY_OK(workspace.commit(batchesOf(3)));
        QCOMPARE(workspace.ids(), (std::vector<MessageId>{1, 3}));
        QVERIFY_OK(workspace.execute("ALTER TABLE d_m1 DROP CONSTRAINT refuse"));
        workspace.open();
        QVERIFY(workspace.isConsistent(3));
    }

    void onPostgresAReplacedEngineCannotSync()
    {
        Workspace workspace(postgres());
        QVERIFY_OK(workspace.commit(batchesOf(1)));
        QVERIFY_OK(postgres().disconnectAll());
        const auto second = need(SqlMessageStore::open(
            {workspace.database, DatabaseAccess::ReadWrite, {workspace.folder.path()}}));
        QVERIFY_OK(workspace.commit(deferred(batchesOf(2))));
        QVERIFY(workspace.store->sync().error().message.contains(u"another engine"_s));
        workspace.store.reset();
        QCOMPARE(need(second->openReader()->count(channelA)), 1);
    }
};

MILLRACE_TEST(TestJournal)

} // namespace tst_journal

#include "tst_journal.moc"
