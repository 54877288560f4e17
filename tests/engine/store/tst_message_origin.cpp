// SPDX-License-Identifier: GPL-3.0-or-later
// Tests storing where routed messages came from, and upgrading workspaces that could not.
#include "engine/store/backup/backup.h"
#include "engine/store/schema/schema.h"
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

    void restoresABackupOfVersion2()
    {
        if (m_databases.isPostgres())
            QSKIP("Every backup is a SQLite file.");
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

    void assumesSendResultsOfVersion8()
    {
        using enum SendResult;
        const std::tuple<MessageStatus, int, SendResult> rows[] = {
            {MessageStatus::Error, 0, NotSent},
            {MessageStatus::Error, 1, MayHaveArrived},
            {MessageStatus::Queued, 3, MayHaveArrived},
            {MessageStatus::Sent, 1, Accepted}};
        WriteBatch batch(channelA, {});
        MetaDataId id = 0;
        for (const auto &[status, attempts, assumed] : rows) {
            ConnectorMessage destination = connectorMessage(1, ++id);
            batch.insertConnectorMessage(destination);
            destination.status = status;
            destination.sendAttempts = attempts;
            destination.sendResult = Refused;
            batch.updateStatus(destination, MessageStatus::Received);
        }
        QVERIFY_OK(m_store->commit(std::move(batch), Durability::Durable));
        QCOMPARE(m_store->openReader()->load(channelA, 1)->connectorMessages[2].sendResult,
                 Refused);

        downgradeToVersion8();
        open(m_databases.options());
        const auto message = m_store->openReader()->load(channelA, 1);
        QVERIFY_OK(message);
        QCOMPARE(message->outcome(), MessageOutcome::Failed);
        for (size_t at = 0; at < std::size(rows); ++at)
            QCOMPARE(message->connectorMessages[at + 1].sendResult, std::get<SendResult>(rows[at]));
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

    void downgradeToVersion8()
    {
        m_store.reset();
        const auto connection = SqlConnection::open(m_databases.current(),
                                                    DatabaseAccess::ReadWrite);
        QVERIFY_OK(connection);
        QVERIFY_OK((*connection)
                       ->execute("DROP INDEX d_mm1_repaired;"
                                 "DROP INDEX d_mm1_failed;"
                                 "DROP INDEX d_mm1_placed;"
                                 "ALTER TABLE d_mm1 DROP COLUMN queue_place;"
                                 "DROP TABLE channel_route;"
                                 "ALTER TABLE d_mm1 DROP COLUMN send_result;"
                                 "ALTER TABLE d_mm1 DROP COLUMN revision;"
                                 "ALTER TABLE d_mm1 DROP COLUMN doubt;"
                                 "ALTER TABLE d_mm1 DROP COLUMN routes;"
                                 "UPDATE schema_version SET version = 8;"));
    }

    void downgrade()
    {
        downgradeToVersion8();
        const auto connection = SqlConnection::open(m_databases.current(),
                                                    DatabaseAccess::ReadWrite);
        QVERIFY_OK(connection);
        QVERIFY_OK((*connection)
                       ->execute("DROP TABLE broker_interest;"
                                 "DROP INDEX d_m1_origin;"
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
