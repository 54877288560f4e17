// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the word lists on each database. A search that names the IDs does not use them, so any
// difference from its result is a defect.
#include "engine/db/writer_pool.h"
#include "engine/model/matching/search_pattern.h"
#include "engine/store/backup/backup.h"
#include "engine/store/backup/database_check.h"
#include "engine/store/schema/schema.h"
#include "engine/store/search/pattern_literals.h"
#include "engine/store/search/search_index.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/dicom_samples.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"
#include "tests/support/wait.h"

#include <random>
#include <set>

namespace tst_search_index {

using namespace millrace;
using namespace millrace::test;
using Ids = std::vector<MessageId>;
using Comparison = ColumnCondition::Comparison;

constexpr LocalChannelId localA = 1;
const std::vector<MetaDataColumn> columns{{u"MRN"_s, MetaDataColumnType::String, {}},
                                          {u"DOSE"_s, MetaDataColumnType::Number, {}}};

MessageQuery withText(const QString &text, const QString &field = {})
{
    MessageQuery query = everythingOf(channelA);
    query.contents.push_back({.text = text, .field = field});
    return query;
}

MessageQuery withPattern(const QString &pattern, const QString &field = {})
{
    MessageQuery query = withText(pattern, field);
    query.contents.front().kind = ContentCondition::Kind::Pattern;
    return query;
}

MessageQuery withColumn(const QString &name, const Value &value,
                        Comparison comparison = Comparison::Equal)
{
    MessageQuery query = everythingOf(channelA);
    query.columns.push_back({name, comparison, value});
    return query;
}

QByteArray patient(MessageId id)
{
    return "MSH|^~\\&|A|B|C|D|20260102||ADT^A01|1|P|2.5\rPID|1||"
        + QByteArray::number(70'000'000 + id * 1111) + "^^^H\r";
}

class TestSearchIndex : public QObject
{
    Q_OBJECT

    void open()
    {
        m_store.reset();
        m_store = need(SqlMessageStore::open(m_databases.options()));
        need(m_store->openChannel(channelA, columns));
    }
    void commit(const std::function<void(WriteBatch &)> &fill, const StorageSettings &settings = {})
    {
        WriteBatch batch(channelA, settings);
        fill(batch);
        need(m_store->commit(std::move(batch), Durability::Relaxed));
    }
    void add(MessageId id, const QByteArray &raw, const ValueMap &metaData = {},
             const StorageSettings &settings = {})
    {
        ConnectorMessage source = connectorMessage(id, 0);
        source.metaData = metaData;
        commit(
            [&](WriteBatch &batch) {
                batch.insertMessage(id, someTime);
                batch.insertConnectorMessage(source);
                batch.storeContent(source, ContentType::Raw, raw, u"RAW"_s);
                batch.storeMetaData(source);
                batch.markProcessed(id);
            },
            settings);
    }
    void addPatients(MessageId count)
    {
        for (MessageId id = 1; id <= count; ++id)
            add(id, patient(id), {{u"MRN"_s, u"m%1"_s.arg(id)}, {u"DOSE"_s, double(id) / 4}});
    }
    void index()
    {
        if (!std::exchange(m_hasLastMessage, true)) // The newest block gets no list.
            add(100'000, "");
        need(m_store->updateWordLists());
    }
    Ids found(const MessageQuery &query) { return need(m_store->openReader()->findIds(query)); }
    static MessageQuery withoutLists(MessageQuery query, const std::set<MessageId> &ids)
    {
        query.ids = {ids.begin(), ids.end()};
        return query;
    }
    // Returns how many messages of the first block a search has to look at.
    qint64 scanned(const MessageQuery &query)
    {
        const auto reader = openConnection();
        const LocalChannelId local = *need(Schema::localChannelId(*reader, channelA));
        const auto candidates = SearchIndex::candidates(
            {*reader, m_store->codec(), channelA, local, {}}, {query, columns},
            {0, wordListMessages - 1});
        qint64 count = 0;
        for (const IdRange &range : candidates.ranges)
            count += range.highest - range.lowest + 1;
        return count;
    }
    qint64 listBytes()
    {
        return m_databases.number(u"SELECT coalesce(sum(length(content)), 0) FROM d_mw1"_s);
    }
    std::unique_ptr<SqlConnection> openConnection() const
    {
        return need(SqlConnection::open(m_databases.current(), DatabaseAccess::ReadOnly));
    }

    TestDatabases m_databases;
    bool m_hasLastMessage = false;
    std::unique_ptr<SqlMessageStore> m_store;

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }
    void init()
    {
        NEW_DATABASE(m_databases);
        m_hasLastMessage = false;
        open();
    }
    void cleanup() { m_store.reset(); }

    void searchesDicomByItsElements()
    {
        DicomBytes image;
        image.element(0x00080005, "CS", "ISO_IR 100")
            .element(0x00080050, "SH", "ACC47110")
            .element(0x00100010, "PN", "M\xfcller^Robin")
            .element(0x7fe00010, "OW", "in the pixels ");
        addPatients(20);
        add(21, dicomFile(DicomUid::explicitLittle, image.bytes).toBase64());
        // Without a preamble, only the data type says what this is.
        const ConnectorMessage source = connectorMessage(22, 0);
        commit([&source](WriteBatch &batch) {
            batch.insertMessage(22, someTime);
            batch.insertConnectorMessage(source);
            batch.storeContent(source, ContentType::Raw,
                               sampleDataSet(DicomForm::Implicit).toBase64(), u"DICOM"_s);
        });
        index();
        QCOMPARE(found(withText(u"müller"_s)), Ids{21});
        QCOMPARE(found(withText(u"acc47110"_s)), Ids{21});
        QCOMPARE(found(withText(u"doe^jane"_s)), Ids{22});
        QCOMPARE(found(withText(u"head scan"_s)), Ids{22});
        QCOMPARE(found(withText(u"pixels"_s)), Ids{});
        QCOMPARE(scanned(withText(u"müller"_s)), wordGroupMessages);
        QVERIFY(need(m_store->openReader()->searchGaps(withText(u"nobody"_s))).empty());

        add(23, dicomFile(DicomUid::explicitLittle, image.bytes).chopped(3).toBase64());
        const auto gaps = need(m_store->openReader()->searchGaps(withText(u"nobody"_s)));
        QCOMPARE(gaps.size(), 1u);
        QVERIFY(gaps.front().kind == SearchGap::Kind::Base64 && gaps.front().example == 23);
    }

    void narrowsASearchToTheBlocksThatCanMatch()
    {
        addPatients(60);
        QCOMPARE(scanned(withText(u"70022220"_s)), wordListMessages);
        index();
        for (const MessageQuery &query :
             {withText(u"70022220"_s), withText(u"022220"_s), withText(u"|70022220^^^h"_s),
              withText(u"70022220"_s, u"PID-3.1"_s), withText(u"*022220"_s, u"PID-3.1"_s),
              withColumn(u"mrn"_s, u"M20"_s)}) {
            QCOMPARE(found(query), Ids{20});
            QCOMPARE(scanned(query), wordGroupMessages);
        }
        QCOMPARE(scanned(withText(u"nobody"_s)), 0);

        add(61, "Li");
        QCOMPARE(found(withText(u"li"_s)), Ids{61});
        index();
        QCOMPARE(scanned(withText(u"li"_s)), wordGroupMessages);
    }

    void findsWhatAScanFinds()
    {
        const struct
        {
            QByteArray content;
            MessageQuery query;
        } rows[] = {
            {"Frau MÜLLER-LÜDENSCHEID", withText(u"müller-lüden"_s)},
            {"<a id='\u017Fmithers'/>", withText(u"smithers"_s, u"/a/@id"_s)},
            {"ПЕТРОВ", withText(u"петров"_s)},
            {"\u212Aelvin Größe", withText(u"kelvin grö"_s)},
            {"\xff\xc3"
             "broken\xe2",
             withText(u"BROKEN"_s)},
            {"<a id='&#49;234567'/>", withText(u"1234567"_s, u"/a/@id"_s)},
            {"<a id='first\nsecond'/>", withText(u"first second"_s, u"/a/@id"_s)},
            {"<a>mix<b/>ture<![CDATA[s]]></a>", withText(u"mixtures"_s, u"/a"_s)},
            {"<PID><PID.5><![CDATA[Sampleson]]></PID.5></PID>",
             withText(u"sampleson"_s, u"PID-5"_s)},
            {"<OBX><OBX.5>Hemo<![CDATA[globin>9<b>&]]>&amp;</OBX.5></OBX>",
             withText(u"hemoglobin>9<b>&&"_s, u"OBX-5"_s)},
            {R"({"name":"Z\u00fcrichsee"})", withText(u"zürichsee"_s, u"$.name"_s)},
            {R"({"name":"lone\ud800half"})", withText(u"lone*half"_s, u"$.name"_s)},
            {R"({"ref":"Patient\/4711"})", withText(u"Patient/4711"_s, u"$.ref"_s)},
            {QByteArray(5 << 20, ' ') + "enormous", withText(u"enormous"_s)},
        };
        MessageId id = 0;
        for (const auto &row : rows)
            add(id += wordGroupMessages, row.content);
        index();
        id = 0;
        for (const auto &row : rows) {
            id += wordGroupMessages;
            QCOMPARE(found(withoutLists(row.query, {id})), Ids{id});
            QCOMPARE(found(row.query), Ids{id});
        }
        MessageQuery negated = withText(u"enormous"_s);
        negated.contents.front().wanted = Wanted::Absent;
        QCOMPARE(found(negated).size(), std::size(rows));
    }

    void findsTheValuesOfARestoredColumn()
    {
        add(1, "raw", {{u"MRN"_s, u"4711"_s}});
        need(m_store->openChannel(channelA, {}));
        index();
        need(m_store->openChannel(channelA, columns));
        QCOMPARE(found(withColumn(u"MRN"_s, u"4711"_s)), Ids{1});
    }

    void followsRandomChanges()
    {
        std::mt19937 random(20270102);
        const auto word = [&random] { return "Word" + QByteArray::number(random() % 40) + "text"; };
        const auto reader = m_store->openReader(); // Connecting takes longer than a search.
        constexpr MessageId spacing = 13;
        std::set<MessageId> ids;
        for (MessageId step = 1; step <= 120; ++step) {
            const MessageId id = ids.size() < 2 ? 0
                                                : *std::next(ids.begin(), random() % ids.size());
            ConnectorMessage source = connectorMessage(id, 0);
            const QByteArray text = word();
            switch (id == 0 ? 0 : random() % 8) {
            case 1:
                commit([&](WriteBatch &batch) {
                    batch.storeContent(source, ContentType::Encoded, text);
                });
                break;
            case 2:
                source.metaData = {{u"MRN"_s, QString::fromLatin1(text)}};
                commit([&](WriteBatch &batch) { batch.storeMetaData(source); });
                break;
            case 3:
                need(m_store->removeMessages({channelA, {id}}));
                ids.erase(id);
                break;
            case 4:
            case 5: index(); break;
            default: add(step * spacing, text); ids.insert(step * spacing);
            }

            for (MessageQuery query :
                 {withText(QString::fromLatin1(text)),
                  withColumn(u"MRN"_s, QString::fromLatin1(text)),
                  withColumn(u"MRN"_s, QString::fromLatin1(text.chopped(1) + '*'),
                             Comparison::Wildcards)}) {
                if (random() % 3 == 0) {
                    query.since = random() % (step * spacing);
                    query.before = *query.since + random() % 600;
                    query.limit = 1 + int(random() % 3);
                }
                QCOMPARE(need(reader->findIds(query)),
                         need(reader->findIds(withoutLists(query, ids))));
            }
        }

        index();
        QVERIFY(listBytes() > 0);
        need(m_store->removeMessages({channelA, {ids.begin(), ids.end()}}));
        QCOMPARE(listBytes(), 0);
    }

    void aBlockThatChangesWhileItIsReadGetsNoList()
    {
        add(9, "earlier"); // The indexer leaves the newest block alone.
        need(m_store->writers().write([](SqlConnection &writer) {
            SqlTransaction transaction(writer);
            need(transaction.begin());
            need(SearchIndex::reserve(writer, localA, std::array{SearchIndex::Block(0)}));
            return transaction.commit();
        }));
        const auto reader = openConnection();
        const QByteArray list = need(
            SearchIndex::build({*reader, m_store->codec(), channelA, localA, {}}, 0));
        QCOMPARE(found(withText(u"earlier"_s)), Ids{9});

        add(10, "meanwhile");
        need(m_store->writers().write(
            [&](SqlConnection &writer) { return SearchIndex::store(writer, localA, 0, list); }));
        QCOMPARE(found(withText(u"meanwhile"_s)), Ids{10});
        QCOMPARE(listBytes(), 0);
    }

    void onlyFieldsAreSearchedInBase64()
    {
        std::mt19937 random(1);
        QByteArray document(1'000'000, Qt::Uninitialized);
        std::ranges::generate(document, [&random] { return char(random()); });
        addPatients(40);
        add(41, "OBX|" + document.toBase64() + "|beside");
        index();

        QVERIFY(listBytes() < 2000);
        const QString part = QString::fromLatin1(document.toBase64().mid(5000, 12));
        QCOMPARE(found(withText(part)), Ids{});
        QCOMPARE(found(withoutLists(withText(part), {41})), Ids{});
        QCOMPARE(found(withText(u"*%1*"_s.arg(part), u"OBX-1"_s)), Ids{41});
        QCOMPARE(
            found(withText(QString::fromLatin1(document.toBase64().first(99) + '*'), u"OBX-1"_s)),
            Ids{41});
        QCOMPARE(found(withText(u"beside"_s)), Ids{41});
        QCOMPARE(scanned(withText(u"nobody"_s)), 0);
        QCOMPARE(scanned(withText(u"nobody"_s, u"OBX-1"_s)), 0);
    }

    void base64MattersOnlyInTheSearchedField()
    {
        const QByteArray run = QByteArray("qUx7Zp0aB3").repeated(30);
        const QByteArray line = run.first(76) + '\r';
        const QByteArray header = "MSH|^~\\&|A\r";
        const QByteArray contents[] = {
            header + "PID|1||||Roe\rOBX|1|ED|||" + run,
            header + "PID|1||||Samples" + run,
            "<ADT><PID><PID.5><PID.5.1>Samples" + run + "</PID.5.1></PID.5></PID></ADT>",
            "MSH+^~\\&+A\rPID+1+" + run + "+++Samples7+" + run,
            header + "OBX|1|ED|||" + line.repeated(5) + "PID|1||||Sampleson",
            header + "PID|1||||Ensamples"};
        std::set<MessageId> ids;
        for (const QByteArray &content : contents)
            add(*ids.insert(wordGroupMessages * std::ssize(ids) + 1).first, content);
        index();

        for (const MessageQuery &query :
             {withPattern(u"^Samples"_s, u"PID-5.1"_s), withText(u"samples*"_s, u"PID-5.1"_s)}) {
            QCOMPARE(found(withoutLists(query, ids)), (Ids{65, 49, 33, 17}));
            QCOMPARE(found(query), (Ids{65, 49, 33, 17}));
        }
        QCOMPARE(found(withPattern(u"x7Zp"_s, u"OBX-5"_s)), (Ids{65, 1}));
        QCOMPARE(scanned(withPattern(u"^Nobody"_s, u"PID-5.1"_s)), 2 * wordGroupMessages);
        QCOMPARE(scanned(withPattern(u"^Nobody"_s, u"PID-7"_s)), 0);
    }

    void aPatternNeedsOneOfItsLiterals()
    {
        const std::pair<QString, QStringList> rows[] = {
            {u"^(Smith|Jones)s?$"_s, {u"Smith"_s, u"Jones"_s}},
            {u"^Ban[b-d]"_s, {u"Ban"_s}},
            {u"(?-i)colou?r"_s, {u"colo"_s}},
            {uR"(\d+-(?:north)?ward\.7)"_s, {u"ward"_s}},
            {u"ab+cde"_s, {u"cde"_s}},
            {u"a[|(]bc"_s, {u"bc"_s}},
            {u"Lee|"_s, {}},
            {u"(?x)L e e # name"_s, {}},
            {u"(?!Lee)"_s, {}},
            {uR"(\x4cee)"_s, {}},
            {uR"(\QLe\E?)"_s, {}},
            {u"Lee{a|b}"_s, {}},
            {u"a(*ACCEPT)Lee"_s, {}}};
        for (const auto &[pattern, literals] : rows)
            QCOMPARE(requiredLiteralsOf(pattern), literals);

        addPatients(60);
        index();
        const MessageQuery query = withPattern(u"^7(0022220|0055550)\\b"_s, u"PID-3.1"_s);
        QCOMPARE(found(query), (Ids{50, 20}));
        QCOMPARE(scanned(query), 2 * wordGroupMessages);
    }

    void randomPatternsMatchNothingWithoutTheirLiterals()
    {
        const QStringList items =
            uR"(a a b b c ab . | ( (?: (?i) (?-i: (?= ) ) ? * + +? {0} {2} {0,1} {1,} { } [ab] [^a])"
            uR"( []a] [ ] ^ $ \b \d \w \. \| \( \\ \1 \Q \E \x61 (?#a) (?x) ä)"_s.split(u' ');
        QStringList texts{QString()};
        for (qsizetype at = 0; texts[at].size() < 4; ++at) {
            for (const QChar next : u"aBc"_s)
                texts += texts[at] + next;
        }

        std::mt19937 random(7);
        int withLiterals = 0;
        for (int round = 0; round < 5000; ++round) {
            QString pattern;
            for (auto count = 1 + random() % 7; count > 0; --count)
                pattern += items[qsizetype(random() % size_t(items.size()))];
            const QRegularExpression compiled = compileSearchPattern(pattern);
            const QStringList literals = compiled.isValid() ? requiredLiteralsOf(pattern)
                                                            : QStringList();
            withLiterals += literals.isEmpty() ? 0 : 1;
            for (const QString &text :
                 literals.isEmpty() ? QStringList() : texts.filter(compiled)) {
                const auto isInText = [&text](const QString &literal) {
                    return text.contains(literal, Qt::CaseInsensitive);
                };
                QVERIFY2(std::ranges::any_of(literals, isInText), qPrintable(pattern));
            }
        }
        QVERIFY(withLiterals > 100);
    }

    void aWholeValueNeedsAWholeWord()
    {
        const auto withPatient = [](const QString &words) {
            MessageQuery query = everythingOf(channelA);
            query.contents.push_back({words, ContentCondition::Kind::Patient, {ContentType::Raw}});
            return query;
        };
        add(1, "PID|1||||Leeds\rNTE|sleep, bleeding and a melee");
        add(101, "PID|1||||Lée||19440211");
        add(151, "PID|1||||Lee||19550101");
        add(201, "<a><family>Roe</family><text>one<br/>two</text></a>");
        index();

        QCOMPARE(found(withText(u"lee"_s, u"PID-5.1"_s)), Ids{151});
        QCOMPARE(scanned(withText(u"lee"_s, u"PID-5.1"_s)), 2 * wordGroupMessages);
        QCOMPARE(found(withText(u"lee*"_s, u"PID-5.1"_s)), (Ids{151, 1}));
        QCOMPARE(found(withPatient(u"lee"_s)), (Ids{151, 101}));
        QCOMPARE(scanned(withPatient(u"lee 2/11/1944"_s)), wordGroupMessages);
        QCOMPARE(found(withText(u"onetwo"_s, u"//text"_s)), Ids{201});
        QCOMPARE(scanned(withText(u"nobody"_s, u"//family"_s)), 0);
    }

    void listsThatCannotBeReadAreRebuiltOnce()
    {
        addPatients(20);
        index();
        need(m_store->writers().write([](SqlConnection &writer) {
            return writer.execute("UPDATE d_mw1 SET content = substr(content, 1, 99)");
        }));
        QCOMPARE(scanned(withText(u"nobody"_s)), wordListMessages);
        index();
        QCOMPARE(scanned(withText(u"nobody"_s)), 0);

        // Encryption makes each new list differ.
        const auto storedList = [this] {
            const auto reader = openConnection();
            QSqlQuery row = need(reader->query(u"SELECT content FROM d_mw1"_s));
            return row.next() ? row.value(0).toByteArray() : QByteArray();
        };
        const QByteArray rebuilt = storedList();
        index();
        QCOMPARE(storedList(), rebuilt);
    }

    void journaledMessagesAreIndexed()
    {
        m_store.reset();
        SqlStoreOptions options = m_databases.options();
        options.journalAfterMessages = 0;
        m_store = need(SqlMessageStore::open(options));
        need(m_store->openChannel(channelA, columns));
        index();
        WriteBatch batch = received(20, patient(20));
        batch.setSeries(std::make_shared<BatchSeries>());
        need(m_store->commit(std::move(batch), Durability::Durable));
        need(m_store->updateWordLists());
        QCOMPARE(found(withText(u"70022220"_s)), Ids{20});
    }

    void encryptedMessagesHaveEncryptedLists()
    {
        StorageSettings content;
        content.encryption.content = true;
        StorageSettings metaData;
        metaData.encryption.customMetaData = true;
        add(8, "confidential", {}, content);
        add(24, "x", {{u"MRN"_s, u"classified"_s}}, metaData);
        index();
        QCOMPARE(found(withText(u"confidential"_s)), Ids{8});
        QCOMPARE(found(withColumn(u"MRN"_s, u"classified"_s)), Ids{24});
        QCOMPARE(scanned(withText(u"confidential"_s)), wordGroupMessages);

        const auto reader = openConnection();
        QSqlQuery list = need(reader->query(u"SELECT content FROM d_mw1"_s));
        QVERIFY(list.next() && ContentCodec::isEncrypted(list.value(0).toByteArray()));
    }

    void aDamagedListHidesNothing()
    {
        addPatients(40);
        index();
        for (const char *damage :
             {"UPDATE d_mw1 SET content = substr(content, 1, 99)", "DROP TABLE d_mw1"}) {
            need(m_store->writers().write(
                [damage](SqlConnection &writer) { return writer.execute(damage); }));
            QCOMPARE(found(withText(u"70022220"_s)), Ids{20});
        }
    }

    void survivesRemovingAllMessagesAndABackup()
    {
        addPatients(20);
        index();
        const QTemporaryDir folder;
        const auto proceed = [] { return Result<void>(); };
        need(writeBackup(m_databases.folder().path(), m_databases.current(),
                         folder.filePath(u"backup"_s), proceed));
        need(restoreBackup(folder.filePath(u"backup"_s), folder.filePath(u"copy"_s), {}, proceed));
        const auto copy = need(SqlMessageStore::open({folder.filePath(u"copy/millrace.db"_s)}));
        need(copy->updateWordLists());
        QCOMPARE(need(copy->openReader()->findIds(withText(u"70022220"_s))), Ids{20});
        QCOMPARE(
            need(checkDatabase(m_databases.current(), m_store->key(), m_store->spool(), proceed))
                .problemCount,
            0);

        need(m_store->removeAllMessages(channelA));
        m_hasLastMessage = false;
        add(40, "afterwards");
        index();
        QCOMPARE(found(withText(u"afterwards"_s)), Ids{40});
        QCOMPARE(scanned(withText(u"70022220"_s)), 0);
        need(m_store->removeChannel(channelA));
        const QString indexTables =
            SqlConnection::dialectOf(m_databases.current()).tableCountLike.arg(u"d\\_mw%"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_databases.number(indexTables), 0, pollTimeoutMs);
    }
};

MILLRACE_TEST(TestSearchIndex)

} // namespace tst_search_index

#include "tst_search_index.moc"
