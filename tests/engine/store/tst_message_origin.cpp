// SPDX-License-Identifier: GPL-3.0-or-later
// Tests storing where routed messages came from, and upgrading workspaces that could not.
#include "engine/store/backup/backup.h"
#include "engine/store/schema.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/test_main.h"

namespace tst_message_origin {

using namespace millrace;

class tst_MessageOrigin : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init()
    {
        NEW_DATABASE(m_databases);
        open(m_databases.options());
        QVERIFY_OK(m_store->commit(received(1), Durability::Durable));
    }
    void cleanup() { m_store.reset(); }

    void findsRoutedMessages() { checkOrigins(); }

    void upgradesVersion2()
    {
        downgrade();
        QCOMPARE(SqlMessageStore::open(m_databases.options(DatabaseAccess::ReadOnly)).error().code,
                 ErrorCode::Invalid);
        open(m_databases.options());
        QCOMPARE(m_databases.number(u"SELECT version FROM schema_version"_s),
                 Schema::currentVersion);
        QCOMPARE(m_databases.number(u"SELECT count(*) FROM broker_interest"_s), 0);
        checkOrigins();
    }

    // Restoring an old backup copies its database in the same way.
    void copiesVersion2()
    {
        downgrade();
        const QTemporaryDir folder;
        const auto proceed = [] { return Result<void>(); };
        QVERIFY_OK(writeBackup(m_databases.folder().path(), m_databases.current(),
                               folder.filePath(u"backup"_s), proceed));
        QVERIFY_OK(
            restoreBackup(folder.filePath(u"backup"_s), folder.filePath(u"new"_s), {}, proceed));
        open({folder.filePath(u"new/millrace.db"_s), DatabaseAccess::ReadWrite});
        checkOrigins();
        m_store.reset();
    }

private:
    void open(const SqlStoreOptions &options)
    {
        auto opened = SqlMessageStore::open(options);
        if (!opened)
            qFatal("%s", qPrintable(opened.error().message));
        m_store = std::move(*opened);
        QVERIFY_OK(m_store->openChannel(channelA, {}));
    }

    void downgrade()
    {
        m_store.reset();
        const auto connection = SqlConnection::open(m_databases.current(),
                                                    DatabaseAccess::ReadWrite);
        QVERIFY_OK(connection);
        QVERIFY_OK((*connection)
                       ->execute("DROP TABLE broker_interest;"
                                 "DROP INDEX d_m1_origin;"
                                 "DROP INDEX d_mm1_failed;"
                                 "ALTER TABLE d_mm1 DROP COLUMN resolved_by;"
                                 "ALTER TABLE d_m1 DROP COLUMN origin_channel_id;"
                                 "ALTER TABLE d_m1 DROP COLUMN origin_message_id;"
                                 "ALTER TABLE d_m1 DROP COLUMN origin_metadata_id;"
                                 "UPDATE schema_version SET version = 2;"));
    }

    void checkOrigins()
    {
        const std::vector<MessageOrigin> origins{
            {channelB, 7, 2}, {channelB, 8, 2}, {u"other"_s, 7, 2}, {channelB, 7, 0}};
        MessageId id = 1;
        for (const MessageOrigin &origin : origins) {
            WriteBatch batch(channelA, StorageSettings::forMode(StorageMode::Metadata));
            batch.insertMessage(++id, someTime, {}, origin);
            QVERIFY_OK(m_store->commit(std::move(batch), Durability::Durable));
        }
        MessageQuery query = everythingOf(channelA);
        const auto all = m_store->openReader()->find(query);
        QVERIFY_OK(all);
        QCOMPARE(all->messages.size(), size_t(5));
        QVERIFY(!all->messages.back().origin);
        query.routedFrom = MessageOrigin{channelB, 7};
        const auto routed = m_store->openReader()->find(query);
        QVERIFY_OK(routed);
        QCOMPARE(routed->messages.size(), size_t(2));
        QVERIFY(routed->messages[0].origin == origins[3]);
        QVERIFY(routed->messages[1].origin == origins[0]);
    }

    TestDatabases m_databases;
    std::unique_ptr<SqlMessageStore> m_store;
};

MILLRACE_TEST(tst_MessageOrigin)

} // namespace tst_message_origin

#include "tst_message_origin.moc"
