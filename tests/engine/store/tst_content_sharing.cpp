// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that large content which recurs within a message is stored once, and read as it was.
#include "engine/base/durable_file.h"
#include "engine/store/keys/key_rotation.h"
#include "tests/engine/store/store_samples.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"

#include <random>

namespace tst_content_sharing {

using namespace millrace;
using test::need;

QByteArray noise(qsizetype size, unsigned seed)
{
    std::mt19937 random(seed);
    QByteArray bytes(size, '\0');
    std::ranges::generate(bytes, [&random] { return char('A' + random() % 26); });
    return bytes;
}

const QByteArray document = noise(100'000, 1);
const QByteArray raw = "MSH|raw|" + document + "\r";
const QByteArray encoded = "MSH|encoded|" + document + "\rZZZ";
const QByteArray sent = "<template>" + document + "&#xd;ZZZ</template>";

class TestContentSharing : public QObject
{
    Q_OBJECT

    // Stores message 1, which is queued at two destinations.
    void storeMessage(const StorageSettings &settings = {})
    {
        const auto series = std::make_shared<BatchSeries>();
        const auto commit = [&](WriteBatch batch) {
            batch.setSeries(series);
            need(m_store->commit(std::move(batch), Durability::Relaxed));
        };
        const ConnectorMessage source = connectorMessage(1, 0);
        WriteBatch first(channelA, settings);
        first.insertMessage(1, someTime);
        first.insertConnectorMessage(source);
        first.storeContent(source, ContentType::Raw, raw, u"RAW"_s);
        commit(first);
        WriteBatch second(channelA, settings);
        second.storeContent(source, ContentType::Encoded, encoded, u"RAW"_s);
        for (const MetaDataId id : {1, 2}) {
            ConnectorMessage destination = connectorMessage(1, id);
            second.insertConnectorMessage(destination);
            second.storeContent(destination, ContentType::Encoded, encoded, u"RAW"_s);
            second.storeContent(destination, ContentType::Sent, sent);
            destination.status = MessageStatus::Queued;
            second.updateStatus(destination, MessageStatus::Received);
        }
        second.markProcessed(1);
        commit(second);
    }
    ConnectorMessage queued(MetaDataId destination) const
    {
        return need(m_store->openReader()->connectorMessages({channelA, destination})).at(0);
    }
    void open()
    {
        m_store = need(SqlMessageStore::open(m_databases.options()));
        need(m_store->openChannel(channelA, {}));
    }

    TestDatabases m_databases;
    std::unique_ptr<SqlMessageStore> m_store;

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init()
    {
        NEW_DATABASE(m_databases);
        open();
    }
    void cleanup() { m_store.reset(); }

    void storesOneCopyAndReadsAll()
    {
        storeMessage();
        QVERIFY(m_databases.number(u"SELECT sum(length(content)) FROM d_mc1"_s) < document.size());
        const Message message = need(m_store->openReader()->load(channelA, 1));
        QCOMPARE(message.connectorMessages[0].raw->data, raw);
        QCOMPARE(message.connectorMessages[0].encoded->data, encoded);
        for (const ConnectorMessage &destination : {message.connectorMessages[1], queued(2)}) {
            QCOMPARE(destination.raw->data, encoded);
            QCOMPARE(destination.encoded->data, encoded);
            QCOMPARE(destination.sent->data, sent);
        }
    }

    void survivesAKeyRotation()
    {
        storeMessage({.encryption = {.content = true}});
        m_store.reset();
        if (m_databases.isPostgres()) {
            need(writeFileAtomically(m_databases.folder().filePath(u"database"_s),
                                     m_databases.current().toUtf8(), FileAccess::Default));
        }
        QVERIFY_OK(rotateKey(m_databases.current(), {m_databases.folder().path()}));
        open();
        QCOMPARE(queued(1).sent->data, sent);
    }

    void reprocessingInPlaceKeepsOtherDestinations()
    {
        storeMessage();
        WriteBatch batch(channelA, {});
        batch.reopenMessage(1, std::vector<MetaDataId>{1});
        batch.insertConnectorMessage(connectorMessage(1, 0));
        batch.storeContent(connectorMessage(1, 0), ContentType::Raw, noise(200'000, 2));
        QVERIFY_OK(m_store->commit(batch, Durability::Relaxed));
        QCOMPARE(queued(2).sent->data, sent);
    }

    void anotherBaseIsDamage()
    {
        storeMessage();
        WriteBatch batch(channelA, {});
        batch.storeContent(connectorMessage(1, 0), ContentType::Raw, noise(200'000, 2));
        QVERIFY_OK(m_store->commit(batch, Durability::Relaxed));
        QVERIFY(!queued(1).sent);
        QVERIFY(queued(1).damage.contains(u"based on"));
    }

    void anyEditIsReadBack()
    {
        std::mt19937 random(3);
        int deltas = 0;
        for (unsigned round = 0; round < 300; ++round) {
            const QByteArray base = round % 3 == 0 ? noise(7, round).repeated(5000)
                                                   : noise(16'000 + random() % 20'000, round);
            QByteArray edited = base;
            for (auto edits = random() % 4; edits > 0; --edits) {
                const auto at = qsizetype(random() % 2000);
                edited.replace(random() % 2 ? at : edited.size() - at, random() % 3000,
                               noise(random() % 3000, round + 1000));
            }
            ContentSharing sharing;
            QCOMPARE(sharing.prepare(0, ContentType::Raw, base).form, ValueForm::Whole);
            const CompressedValue value = sharing.prepare(1, ContentType::Sent, edited);
            const bool isDelta = value.form == ValueForm::Delta;
            deltas += isDelta;
            const auto readBase = [&base](ContentType) { return Result<QByteArray>(base); };
            QCOMPARE(isDelta ? need(ContentSharing::expand(value.original, readBase))
                             : value.original,
                     edited);
        }
        QVERIFY(deltas > 150);
    }
};

MILLRACE_TEST(TestContentSharing)

} // namespace tst_content_sharing

#include "tst_content_sharing.moc"
