// SPDX-License-Identifier: GPL-3.0-or-later
// Tests what the store does with values and records that it cannot read.
#include "engine/base/durable_file.h"
#include "engine/store/content/content_dictionary.h"
#include "engine/store/keys/key_rotation.h"
#include "tests/engine/store/store_samples.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"

namespace tst_store_faults {

using namespace millrace;
using test::need;

class TestStoreFaults : public QObject
{
    Q_OBJECT

    const QByteArray m_text = QByteArray("OBX|1|NM|Glucose||5.4\r").repeated(20);
    TestDatabases m_databases;

    std::unique_ptr<SqlMessageStore> open()
    {
        auto store = need(SqlMessageStore::open(m_databases.options()));
        need(store->openChannel(channelA, {}));
        return store;
    }
    void storeEncrypted(MessageId count)
    {
        const auto store = open();
        for (MessageId id = 1; id <= count; ++id) {
            WriteBatch batch(channelA, {.encryption = {.content = true}});
            batch.operations() = received(id, m_text).operations();
            need(store->commit(batch, Durability::Relaxed));
        }
    }
    void execute(const QByteArray &sql) const
    {
        const auto connection = SqlConnection::open(m_databases.current(),
                                                    DatabaseAccess::ReadWrite);
        need((*connection)->execute(sql));
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }

    void malformedDeltaIsDamage()
    {
        ContentSharing sharing;
        sharing.prepare(1, 0, ContentType::Raw, m_text);
        const QByteArray delta = sharing.prepare(1, 1, ContentType::Sent, m_text + '!').original;
        const auto expand = [this](const QByteArray &value) {
            return ContentSharing::expand(
                value, [this](ContentType) { return Result<QByteArray>(m_text); });
        };
        QCOMPARE(need(expand(delta)), m_text + '!');

        for (qsizetype size = 0; size < delta.size(); ++size) {
            const Result<QByteArray> cut = expand(delta.first(size));
            QVERIFY(!cut && cut.error().code == ErrorCode::Corrupt);
        }
        QByteArray later = delta;
        later[1] = char(contentDictionaryVersion + 1);
        QVERIFY(expand(later).error().message.contains(u"unknown dictionary"));
    }

    void damagedRowStopsAKeyRotationWithoutChanges()
    {
        NEW_DATABASE(m_databases);
        storeEncrypted(3);
        execute("UPDATE d_mc1 SET data_type = 'X' WHERE message_id = 2");
        if (m_databases.isPostgres()) {
            need(writeFileAtomically(m_databases.folder().filePath(u"database"_s),
                                     m_databases.current().toUtf8(), FileAccess::Default));
        }

        const auto rotated = rotateKey(m_databases.current(), {m_databases.folder().path()});
        QVERIFY(!rotated);
        QVERIFY2(rotated.error().message.contains(QRegularExpression(u"message(_id)? 2\\b"_s)),
                 qPrintable(rotated.error().message));
        const auto store = open();
        for (const MessageId id : {1, 3})
            QCOMPARE(need(store->openReader()->load(channelA, id)).connectorMessages[0].raw->data,
                     m_text);
    }

    void unreadableRejectedRecordIsKeptAndBlocksNothing()
    {
        NEW_DATABASE(m_databases);
        storeEncrypted(1);
        execute("INSERT INTO journal_rejected (id, local_channel_id, content) VALUES (1, 1, 'no')");

        QVERIFY_OK(open()->commit(received(2), Durability::Durable));
        QCOMPARE(m_databases.number(u"SELECT count(*) FROM journal_rejected"_s), 1);
    }

    // Guessing it could apply records twice.
    void lostJournalPositionPreventsOpening()
    {
        NEW_DATABASE(m_databases);
        storeEncrypted(1);
        execute("DELETE FROM journal_position");

        const auto store = SqlMessageStore::open(m_databases.options());
        QVERIFY(!store);
        QVERIFY2(store.error().message.contains(u"position of its journal"),
                 qPrintable(store.error().message));
    }
};

MILLRACE_TEST(TestStoreFaults)

} // namespace tst_store_faults

#include "tst_store_faults.moc"
