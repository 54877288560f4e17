// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that content which recurs within a message is stored once, and read as it was.
#include "engine/base/durable_file.h"
#include "engine/store/content/content_dictionary.h"
#include "engine/store/keys/key_rotation.h"
#include "tests/engine/store/store_samples.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"

#include <QCryptographicHash>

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

class TestContentSharing : public QObject
{
    Q_OBJECT

    static void addSizes()
    {
        QTest::addColumn<int>("size");
        QTest::newRow("small") << 2'000;
        QTest::newRow("large") << 100'000;
    }
    void fetchContents()
    {
        QFETCH(int, size);
        m_document = noise(size, 1);
        m_raw = "MSH|raw|" + m_document + "\r";
        m_encoded = "MSH|encoded|" + m_document + "\rZZZ";
        m_sent = "<template>" + m_document + "&#xd;ZZZ</template>";
    }
    void commit(WriteBatch batch)
    {
        batch.setSeries(m_series);
        need(m_store->commit(std::move(batch), Durability::Relaxed));
    }
    qint64 storedBytes() const
    {
        return m_databases.number(u"SELECT sum(length(content)) FROM d_mc1"_s);
    }
    void execute(const QByteArray &sql) const
    {
        need(need(SqlConnection::open(m_databases.current(), DatabaseAccess::ReadWrite))
                 ->execute(sql));
    }

    // Stores a message that is queued at two destinations.
    void storeMessage(const StorageSettings &settings = {}, MessageId id = 1)
    {
        m_series = std::make_shared<BatchSeries>();
        const ConnectorMessage source = connectorMessage(id, 0);
        WriteBatch first(channelA, settings);
        first.insertMessage(id, someTime);
        first.insertConnectorMessage(source);
        first.storeContent(source, ContentType::Raw, m_raw, u"RAW"_s);
        commit(first);
        WriteBatch second(channelA, settings);
        second.storeContent(source, ContentType::Encoded, m_encoded, u"RAW"_s);
        for (const MetaDataId connector : {1, 2}) {
            ConnectorMessage destination = connectorMessage(id, connector);
            second.insertConnectorMessage(destination);
            second.storeContent(destination, ContentType::Encoded, m_encoded, u"RAW"_s);
            second.storeContent(destination, ContentType::Sent, m_sent);
            destination.status = MessageStatus::Queued;
            second.updateStatus(destination, MessageStatus::Received);
        }
        second.markProcessed(id);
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

    QByteArray m_document, m_raw, m_encoded, m_sent;
    std::shared_ptr<BatchSeries> m_series;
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

    void storesOneCopyAndReadsAll_data() { addSizes(); }
    void storesOneCopyAndReadsAll()
    {
        fetchContents();
        storeMessage();
        QVERIFY(storedBytes() < m_document.size());
        const Message message = need(m_store->openReader()->load(channelA, 1));
        QCOMPARE(message.connectorMessages[0].raw->data, m_raw);
        QCOMPARE(message.connectorMessages[0].encoded->data, m_encoded);
        for (const ConnectorMessage &destination : {message.connectorMessages[1], queued(2)}) {
            QCOMPARE(destination.raw->data, m_encoded);
            QCOMPARE(destination.encoded->data, m_encoded);
            QCOMPARE(destination.sent->data, m_sent);
        }
    }

    void survivesAKeyRotation_data() { addSizes(); }
    void survivesAKeyRotation()
    {
        fetchContents();
        storeMessage({.encryption = {.content = true}});
        const qint64 bytes = storedBytes();
        m_store.reset();
        if (m_databases.isPostgres()) {
            need(writeFileAtomically(m_databases.folder().filePath(u"database"_s),
                                     m_databases.current().toUtf8(), FileAccess::Default));
        }
        QVERIFY_OK(rotateKey(m_databases.current(), {m_databases.folder().path()}));
        open();
        QCOMPARE(queued(1).sent->data, m_sent);
        QCOMPARE(storedBytes(), bytes);
    }

    void reprocessingInPlaceKeepsOtherDestinations_data() { addSizes(); }
    void reprocessingInPlaceKeepsOtherDestinations()
    {
        fetchContents();
        storeMessage();
        WriteBatch batch(channelA, {});
        batch.reopenMessage(1, std::vector<MetaDataId>{1});
        batch.insertConnectorMessage(connectorMessage(1, 0));
        batch.storeContent(connectorMessage(1, 0), ContentType::Raw, noise(200'000, 2));
        QVERIFY_OK(m_store->commit(batch, Durability::Relaxed));
        QCOMPARE(queued(2).sent->data, m_sent);
    }

    void anotherBaseIsDamage_data() { addSizes(); }
    void anotherBaseIsDamage()
    {
        fetchContents();
        storeMessage();
        WriteBatch batch(channelA, {});
        batch.storeContent(connectorMessage(1, 0), ContentType::Raw, noise(200'000, 2));
        QVERIFY_OK(m_store->commit(batch, Durability::Relaxed));
        QVERIFY(!queued(1).sent);
        QVERIFY(queued(1).damage.contains(u"based on"));
    }

    void convertedContentIsTheBaseOfDestinations_data() { addSizes(); }
    void convertedContentIsTheBaseOfDestinations()
    {
        fetchContents();
        m_raw = noise(m_document.size() / 10, 5);
        storeMessage();
        QVERIFY(storedBytes() < m_document.size());
        QCOMPARE(queued(1).sent->data, m_sent);
    }

    void damagedRawAffectsOnlyItsMessage_data() { addSizes(); }
    void damagedRawAffectsOnlyItsMessage()
    {
        fetchContents();
        for (MessageId id = 1; id <= 4; ++id)
            storeMessage({}, id);
        execute("UPDATE d_mc1 SET data_type = 'X' WHERE message_id = 2 AND content_type = 1;"
                "DELETE FROM d_mc1 WHERE message_id = 3 AND content_type = 1");

        const auto rows = need(m_store->openReader()->connectorMessages({channelA, 1}));
        QCOMPARE(rows.size(), 4);
        QVERIFY(!rows[1].sent && rows[1].damage.contains(u"based on can't be read"));
        QVERIFY(!rows[2].sent && rows[2].damage.contains(u"based on is missing"));
        for (const ConnectorMessage &row : {rows[0], rows[3]})
            QVERIFY(row.damage.isEmpty() && row.sent->data == m_sent);
    }

    void searchOfOneStageReadsItsBase_data() { addSizes(); }
    void searchOfOneStageReadsItsBase()
    {
        fetchContents();
        storeMessage();
        for (QByteArray *each : {&m_raw, &m_encoded, &m_sent})
            each->replace(m_document.first(20),
                          QByteArray(" Sampleson, Robin " + m_document.first(20)));
        storeMessage({}, 2);

        MessageQuery query = everythingOf(channelA);
        query.contents = {{.text = u"Sampleson, Robin"_s, .types = {ContentType::Sent}}};
        QCOMPARE(need(m_store->openReader()->findIds(query)), std::vector<MessageId>{2});
    }

    // A new run that the source filters gives a destination back what it had been sent.
    void restoredDestinationOutlivesFilteredSource_data() { addSizes(); }
    void restoredDestinationOutlivesFilteredSource()
    {
        fetchContents();
        m_series = std::make_shared<BatchSeries>();
        commit(received(1, m_raw));
        ConnectorMessage source = connectorMessage(1, 0);
        source.status = MessageStatus::Filtered;
        WriteBatch batch(channelA, {});
        batch.updateStatus(source, MessageStatus::Received);
        batch.markProcessed(1);
        batch.reopenDestinations(1, {1}, {});
        batch.insertConnectorMessage(connectorMessage(1, 1));
        batch.storeContent(connectorMessage(1, 1), ContentType::Sent, m_sent);
        batch.removeContent(1, WriteBatch::RemovalScope::FilteredOnly);
        commit(batch);

        const Message message = need(m_store->openReader()->load(channelA, 1));
        QVERIFY(!message.connectorMessages[0].raw);
        QCOMPARE(message.damage(), QString());
        QCOMPARE(message.connectorMessages[1].sent->data, m_sent);
    }

    // A new run that fails at the source gets back the stages of the earlier one.
    void stagesOfTheSourceCanBeReplaced_data() { addSizes(); }
    void stagesOfTheSourceCanBeReplaced()
    {
        fetchContents();
        m_series = std::make_shared<BatchSeries>();
        commit(received(1));
        for (const QByteArray &content : {m_encoded, m_sent}) {
            WriteBatch batch(channelA, {});
            batch.storeContent(connectorMessage(1, 0), ContentType::Transformed, content);
            batch.storeContent(connectorMessage(1, 0), ContentType::Encoded, content);
            commit(batch);
        }
        const Message message = need(m_store->openReader()->load(channelA, 1));
        QCOMPARE(message.damage(), QString());
        QCOMPARE(message.connectorMessages[0].transformed->data, m_sent);
    }

    // The zstd program has made these rows, following docs/reference/storage.md.
    void readsRowsOfTheFirstDictionary()
    {
        QCOMPARE(QCryptographicHash::hash(contentDictionary(), QCryptographicHash::Sha256).toHex(),
                 "aaea6fa9c7f0d3da96c6877cfb217afed40dd596fa3d2e50b08d44b82c34c0d6");
        const QByteArray rawRow = QByteArray::fromHex(
            "114500000028b52ffd2045e500006837343731314c65655e416e6e0d04100af3657a2f"
            "837ec525380601d4cb13ed");
        const QByteArray sentRow = QByteArray::fromHex(
            "041e00000001017272ed1428b52ffd20687d000000044000f370b32c3c5fe6d115e613"
            "62aec37c");
        WriteBatch batch(channelA, {});
        batch.insertMessage(1, someTime);
        for (const MetaDataId connector : {0, 1})
            batch.insertConnectorMessage(connectorMessage(1, connector));
        batch.operations().push_back(
            WriteBatch::StoreContent{1, 0, ContentType::Raw, rawRow, {}, true});
        batch.operations().push_back(
            WriteBatch::StoreContent{1, 1, ContentType::Sent, sentRow, {}, true});
        QVERIFY_OK(m_store->commit(batch, Durability::Relaxed));

        const Message message = need(m_store->openReader()->load(channelA, 1));
        QCOMPARE(message.damage(), QString());
        QCOMPARE(message.connectorMessages[1].sent->data,
                 "<channelTemplate>MSH|^~\\&|||||20||ADT^A08^ADT_A01|7|P|2.5.1\r"
                 "PID|1||4711^^^MR||Lee^Ann\r</channelTemplate>");
    }

    void anyEditIsReadBack()
    {
        std::mt19937 random(3);
        int deltas = 0;
        for (unsigned round = 0; round < 600; ++round) {
            const qsizetype size = round % 2 == 0 ? 16'000 + random() % 20'000
                                                  : 2'000 + random() % 15'000;
            const QByteArray base = round % 3 == 0 ? noise(7, round).repeated(size / 7 + 1)
                                                   : noise(size, round);
            QByteArray edited = base;
            for (auto edits = random() % 4; edits > 0; --edits) {
                const auto at = qsizetype(random() % 2000);
                edited.replace(random() % 2 ? at : std::max<qsizetype>(0, edited.size() - at),
                               random() % 3000, noise(random() % 3000, round + 1000));
            }
            ContentSharing sharing;
            QCOMPARE(sharing.prepare(1, 0, ContentType::Raw, base).form, ValueForm::Whole);
            const CompressedValue value = sharing.prepare(1, 1, ContentType::Sent, edited);
            const bool isDelta = value.form == ValueForm::Delta;
            deltas += isDelta;
            const auto readBase = [&base](ContentType) { return Result<QByteArray>(base); };
            QCOMPARE(isDelta ? need(ContentSharing::expand(value.original, readBase))
                             : value.original,
                     edited);
        }
        QVERIFY(deltas > 300);
    }
};

MILLRACE_TEST(TestContentSharing)

} // namespace tst_content_sharing

#include "tst_content_sharing.moc"
