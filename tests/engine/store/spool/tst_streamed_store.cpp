// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/store/backup/backup.h"
#include "engine/store/backup/database_check.h"
#include "engine/store/spool/spool_copy.h"
#include "engine/store/sql_message_store.h"
#include "tests/engine/store/spool/sample_content.h"
#include "tests/support/postgres_server.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <QTemporaryDir>

namespace tst_streamed_store {

using namespace millrace;
using namespace millrace::test;

const ChannelId channel = u"../a channel"_s;
const QByteArray content = sampleBytes(300'000);

Result<void> proceed()
{
    return {};
}

struct Workspace
{
    explicit Workspace(const QString &address = {})
        : database(address.isEmpty() ? folder.filePath(u"millrace.db"_s) : address)
    {}

    bool open()
    {
        store.reset();
        auto opened = SqlMessageStore::open({database, DatabaseAccess::ReadWrite, {folder.path()}});
        if (opened)
            store = std::move(*opened);
        return store && store->openChannel(channel, {});
    }
    static WriteBatch newBatch()
    {
        return {channel, StorageSettings::forMode(StorageMode::Production)};
    }
    Result<void> commit(const WriteBatch &batch)
    {
        return store->commit(batch, Durability::Relaxed);
    }
    Result<void> add(MessageId id, const Blob &blob = Blob(content))
    {
        ConnectorMessage source;
        source.messageId = id;
        WriteBatch batch = newBatch();
        batch.insertMessage(id, 1);
        batch.insertConnectorMessage(source);
        batch.storeAttachment(id, {u"../id"_s, u"image/png"_s, {}, blob});
        batch.markProcessed(id);
        return commit(batch);
    }
    Result<Blob> read(MessageId id)
    {
        const auto attachment = store->openReader()->attachment(channel, id, u"../id"_s);
        return attachment ? Result<Blob>(attachment->streamed.value_or(Blob()))
                          : attachment.error();
    }
    qsizetype nameCount() const { return store->spool().list(u"attachments"_s).size(); }
    QStringList files() const { return filesIn(folder.filePath(u"spool"_s)); }
    QStringList problems() const
    {
        return checkDatabase(database, store->key(), store->spool(), proceed)->problems;
    }

    QTemporaryDir folder;
    QString database;
    std::unique_ptr<SqlMessageStore> store;
};

class TestStreamedStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void filesLiveAsLongAsTheirRows_data()
    {
        QTest::addColumn<bool>("usesPostgres");
        QTest::newRow("SQLite") << false;
        QTest::newRow("PostgreSQL") << true;
    }
    void filesLiveAsLongAsTheirRows()
    {
        QFETCH(bool, usesPostgres);
        std::unique_ptr<PostgresServer> server;
        if (usesPostgres) {
            auto started = PostgresServer::start();
            if (!started && started.error().code == ErrorCode::NotFound)
                QSKIP("PostgreSQL is not installed");
            QVERIFY(started);
            server = std::move(*started);
        }
        Workspace w(server ? server->makeDatabase().value() : QString());
        QVERIFY(w.open() && w.add(1));
        QVERIFY(bytesOf(w.read(1)) == content);

        QVERIFY(w.store->spool().keep(u"x"_s, Blob(QByteArray(16 << 20, 'x'))));
        Blob huge = *w.store->spool().open(u"x"_s);
        while (huge.size() < (qint64(1) << 31)) // More than an INT column holds.
            huge += huge;
        QVERIFY(w.add(2, huge));
        w.store->spool().remove(u"x"_s);
        const auto listed = w.store->openReader()->attachments(channel, 2);
        QVERIFY(listed && listed->size() == 1 && listed->front().isStreamed);
        QCOMPARE(listed->front().size, huge.size());
        QCOMPARE(listed->front().type, u"image/png"_s);

        for (const MessageId id : {3, 4, 5, 6, 7})
            QVERIFY(w.add(id));
        QVERIFY(!w.add(7));
        WriteBatch batch = w.newBatch();
        batch.removeAttachments(2);
        batch.reopenMessage(3, {});
        batch.storeAttachment(4, {u"../id"_s, {}, "small"});
        batch.removeAttachments(7, WriteBatch::RemovalCondition::Complete); // It is not.
        QVERIFY(w.commit(batch));
        QTRY_COMPARE_WITH_TIMEOUT(w.nameCount(), 4, pollTimeoutMs);
        QVERIFY(w.store->removeMessages({channel, {5}}));
        QVERIFY(w.store->removeMessages({channel, {6}, MessageRemoval::Part::Contents}));
        QTRY_COMPARE_WITH_TIMEOUT(w.nameCount(), 2, pollTimeoutMs);
        QVERIFY(bytesOf(w.read(1)) == content && bytesOf(w.read(7)) == content);

        QVERIFY(w.store->removeAllMessages(channel) && w.add(8));
        QTRY_COMPARE_WITH_TIMEOUT(w.nameCount(), 1, pollTimeoutMs);
        QVERIFY(bytesOf(w.read(8)) == content);
        QVERIFY(w.store->removeChannel(channel));
        QTRY_COMPARE_WITH_TIMEOUT(w.files(), QStringList(), pollTimeoutMs);
    }

    void orphansAreRemovedAtTheStart()
    {
        Workspace w;
        QVERIFY(w.open() && w.add(1));
        const QStringList used = w.files();
        QVERIFY(w.add(2));
        {
            const auto backup = lockSpool(QDir(w.folder.path()), proceed);
            QVERIFY(w.store->removeMessages({channel, {2}}));
            w.store.reset();
        }
        QVERIFY(overwrite(used.front() + u"0@0"_s, "an interrupted keep()"));
        QCOMPARE(w.files().size(), 5);
        QVERIFY(w.open());
        w.store.reset();
        QCOMPARE(w.files(), used);
    }

    void aPendingCommitKeepsItsFiles()
    {
        Workspace w;
        QVERIFY(w.open() && w.add(1));
        Waitable<bool> isRead;
        Waitable<bool> mayGoOn;
        struct Slow : BlobData
        {
            Slow(Waitable<bool> &read, Waitable<bool> &goOn) : isRead(read), mayGoOn(goOn) {}
            qint64 size() const override { return 1; }
            Result<std::unique_ptr<ByteSource>> open(qint64) const override
            {
                isRead = true;
                mayGoOn.waitFor(true);
                return Blob(QByteArray("!")).open();
            }
            Waitable<bool> &isRead;
            Waitable<bool> &mayGoOn;
        };
        WriteBatch batch = w.newBatch();
        batch.storeAttachment(1, {u"../id"_s, {}, {}, Blob(QByteArray("new"))});
        batch.storeAttachment(1,
                              {u"slow"_s, {}, {}, Blob(std::make_shared<Slow>(isRead, mayGoOn))});
        std::jthread committer([&] { (void)w.commit(batch); });
        QVERIFY(isRead.waitFor(true));
        QCOMPARE(w.nameCount(), 2);
        WriteBatch removal = w.newBatch();
        removal.removeAttachments(1);
        QVERIFY(w.commit(removal));
        QTRY_VERIFY_WITH_TIMEOUT(w.nameCount() < 2, pollTimeoutMs);
        mayGoOn = true;
        committer.join();
        QCOMPARE(bytesOf(w.read(1)), QByteArray("new"));
    }

    void aFullSpoolIsAnOutage()
    {
        Workspace w;
        QVERIFY(w.open());
        w.store->spool().setQuota(1000);
        QCOMPARE(w.add(1).error().code, ErrorCode::Io);
        QCOMPARE(w.store->openReader()->count(channel).value(), 0);
        QCOMPARE(w.files(), QStringList());
    }

    void checkFindsDamage()
    {
        Workspace w;
        QVERIFY(w.open() && w.add(1));
        QCOMPARE(w.problems(), QStringList());
        const QStringList files = w.files();
        QVERIFY(overwrite(files.back(), fileContent(files.back()).chopped(1)));
        QCOMPARE(w.problems().size(), 1);
        QVERIFY(QFile::remove(files.front()));
        QCOMPARE(w.read(1).error().code, ErrorCode::Corrupt);
        QCOMPARE(w.problems().size(), 1);
    }

    void backupCoversTheSpool()
    {
        Workspace w;
        QVERIFY(w.open() && w.add(1) && w.add(2, *w.read(1)));
        MemorySource source(content);
        const Result<Blob> temporary = w.store->spool().write(source, content.size(), {});
        const QTemporaryDir backup;
        bool hasRemoved = false;
        const auto removeMeanwhile = [&] {
            if (!std::exchange(hasRemoved, true)) {
                const QString name = w.store->spool().list(u"attachments"_s).front();
                w.store->spool().remove(u"attachments/"_s + name);
            }
            return Result<void>();
        };
        QVERIFY(writeBackup(w.folder.path(), w.database, backup.path(), removeMeanwhile));
        QCOMPARE(fileContent(backup.filePath(u"SHA256SUMS"_s)).count("  spool/attachments/"), 4);

        Workspace restored;
        QVERIFY(restoreBackup(backup.path(), restored.folder.path(), {}, proceed));
        const QStringList files = restored.files();
        QCOMPARE(files.size(), 4);
        QCOMPARE(fileIdentity(files[1]), fileIdentity(files[3]));
        QVERIFY(restored.open());
        QVERIFY(bytesOf(restored.read(1)) == content && bytesOf(restored.read(2)) == content);

        const QTemporaryDir other;
        const auto cancel = [&]() -> Result<void> {
            return filesIn(other.filePath(u"spool"_s)).size() < 2 ? Result<void>()
                                                                  : Error{ErrorCode::Stopped, {}};
        };
        QVERIFY(!restoreBackup(backup.path(), other.path(), {}, cancel));
        QVERIFY(QDir(other.path()).isEmpty());
        QVERIFY(QFile::remove(filesIn(backup.filePath(u"spool"_s)).back()));
        QCOMPARE(restoreBackup(backup.path(), other.path(), {}, proceed).error().code,
                 ErrorCode::Corrupt);
    }
};

MILLRACE_TEST(TestStreamedStore)

} // namespace tst_streamed_store

#include "tst_streamed_store.moc"
