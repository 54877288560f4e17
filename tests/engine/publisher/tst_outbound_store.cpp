// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/stop_source.h"
#include "engine/db/writer_pool.h"
#include "engine/publisher/publisher.h"
#include "engine/store/backup/database_check.h"
#include "tests/engine/publisher/fake_broker.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/power_loss_vfs.h"
#include "tests/support/test_main.h"

namespace tst_outbound_store {

using namespace millrace;
using namespace millrace::publisher;
using namespace millrace::test;
using Kind = FakeBroker::Kind;
using Route = Receipt::Route;
using PreviousRun = Publisher::PreviousRun;

const QString guaranteedType = u"order"_s;
const QString volatileType = u"tick"_s;

class tst_OutboundStore : public QObject
{
    Q_OBJECT

    TestDatabases m_databases;
    std::unique_ptr<PowerLossVfs> m_vfs;
    std::unique_ptr<FakeBroker> m_broker;
    PublisherOptions m_options;
    std::unique_ptr<SqlMessageStore> m_database;
    std::unique_ptr<Publisher> m_publisher;
    Waitable<bool> m_isHolding;
    Waitable<bool> m_isReleased;

    void restart(PreviousRun previousRun = PreviousRun::Orderly)
    {
        m_publisher.reset();
        m_publisher = std::make_unique<Publisher>(*m_database, m_options);
        QVERIFY_OK(m_publisher->load());
        QVERIFY_OK(m_publisher->start(previousRun));
    }

    ConnectionStatus status() { return m_publisher->status()->front(); }
    bool waitUntil(const std::function<bool()> &isDone)
    {
        return QTest::qWaitFor(isDone, pollTimeoutMs);
    }
    bool drain()
    {
        m_broker->isOnline = true;
        return waitUntil([this] { return status().state == DispatcherState::Direct; });
    }
    Result<Receipt> publish(const QByteArray &content, const QString &type = guaranteedType)
    {
        return m_publisher->publish({type, content});
    }
    std::future<Result<Receipt>> publishLater(const QByteArray &content, std::stop_token stop = {})
    {
        return std::async(std::launch::async, [=, this] {
            return m_publisher->publish({guaranteedType, content}, {stop});
        });
    }
    bool storeDuringOutage(const QByteArrayList &contents)
    {
        m_broker->isOnline = false;
        return std::ranges::all_of(contents, [this](const QByteArray &content) {
            const Result<Receipt> receipt = publish(content);
            return receipt && receipt->route == Route::OutboundStore;
        });
    }
    // Makes the broker wait for m_isReleased when it first sees `body`, and then answer `kind`.
    void hold(const QByteArray &body, Kind kind = Kind::Accepted)
    {
        m_broker->judgeWith([=, this](const QByteArray &seen, const std::stop_token &stop) {
            if (seen != body || m_isHolding)
                return Kind::Accepted;
            m_isHolding = true;
            return m_isReleased.waitFor(true, stop) ? kind : Kind::Unknown;
        });
    }
    void refuse(const QByteArray &body, Kind kind)
    {
        m_broker->judgeWith([=](const QByteArray &seen, const std::stop_token &) {
            return seen == body ? kind : Kind::Accepted;
        });
    }
    std::vector<AuditEntry> audited(AuditStatus wanted)
    {
        return *m_publisher->auditLog({.status = wanted});
    }
    int transmissionsOf(const QByteArray &body)
    {
        return int(std::ranges::count(m_broker->record().transmitted, body, &AmqpMessage::body));
    }
    qint64 storedRows() { return m_databases.number(u"SELECT count(*) FROM outbound_document"_s); }

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }

    void init()
    {
        NEW_DATABASE(m_databases);
        m_vfs = std::make_unique<PowerLossVfs>();
        m_broker = std::make_unique<FakeBroker>();
        m_options = m_broker->options();
        m_isHolding = false;
        m_isReleased = false;
        auto opened = SqlMessageStore::open(m_databases.options());
        QVERIFY_OK(opened);
        m_database = std::move(*opened);
        restart();
        QVERIFY_OK(m_publisher->saveDocumentType({guaranteedType, Format::Text}));
        QVERIFY_OK(
            m_publisher->saveDocumentType({volatileType, Format::Text, {}, StorageType::Volatile}));
    }

    void cleanup()
    {
        m_publisher.reset();
        m_database.reset();
        m_vfs.reset();
    }

    void invalidDocumentIsRefused()
    {
        QVERIFY_OK(m_publisher->saveDocumentType(
            {u"lab"_s, Format::Json, R"({"properties": {"value": {"type": "number"}}})"}));
        const Result<Receipt> refused = publish(R"({"value": "high"})", u"lab"_s);
        QVERIFY(!refused && refused.error().code == ErrorCode::Invalid);
        QVERIFY(refused.error().message.contains(u"/value"));
        QVERIFY(publish("1", u"unknown"_s).error().code == ErrorCode::NotFound);
        QVERIFY(!m_publisher->publish({guaranteedType, "1", u"a/b"_s}));
        QCOMPARE(storedRows(), 0);
        QVERIFY(status().state == DispatcherState::Idle);
        QCOMPARE(m_broker->record().connections, 0);

        const AuditEntry entry = audited(AuditStatus::ValidationError).at(1);
        QCOMPARE(entry.error, refused.error().message);
        QCOMPARE(*m_publisher->auditContent(entry.id), R"({"value": "high"})");
        QVERIFY(!entry.canResubmit && !m_publisher->resubmit(entry.id));
    }

    void sendsDirectlyWhileTheBrokerIsAvailable()
    {
        QVERIFY_OK(m_publisher->saveDocumentType(
            {guaranteedType, Format::Xml, {}, StorageType::Guaranteed, 60}));
        const Result<Receipt> receipt = publish("<a/>");
        QVERIFY(receipt && receipt->route == Route::Broker);
        QVERIFY_OK(m_publisher->publish({volatileType, "b", u"lab"_s}));
        const std::vector<AmqpMessage> messages = m_broker->record().messages;
        QCOMPARE(messages.at(0).to, u"topic://doc.order");
        QCOMPARE(messages[0].messageId.toString(), receipt->id);
        QVERIFY(messages[0].header.isDurable);
        QCOMPARE(messages[0].header.timeToLive, 60'000);
        QCOMPARE(messages[0].properties[u"x-doc-version"_s].toInt(), 2);
        QCOMPARE(messages.at(1).to, u"queue://client.lab");
        QVERIFY(!messages[1].header.isDurable);
        QCOMPARE(status().sent, 2);
    }

    void outageStoresGuaranteedAndDiscardsVolatile()
    {
        QVERIFY(storeDuringOutage({"patient one"}));
        const Result<Receipt> discarded = publish("b", volatileType);
        QVERIFY(!discarded && discarded.error().code == ErrorCode::Stopped);
        QCOMPARE(audited(AuditStatus::DiscardedVolatile).size(), 1u);
        QVERIFY(status().state == DispatcherState::Offline);
        QCOMPARE(status().storedBytes, 11);

        restart();
        QCOMPARE(status().storedDocuments, 1);
        const StoredDocument stored = m_publisher->storedDocuments(localConnection, 0, 9)->at(0);
        QCOMPARE(*m_publisher->storedContent(localConnection, stored.number), "patient one");
        QVERIFY(publish("c")->number > stored.number);
        QVERIFY(drain());
        QCOMPARE(m_broker->record().bodies, (QByteArrayList{"patient one", "c"}));
    }

    void drainsInBatchesOverOneConnection()
    {
        QVERIFY(storeDuringOutage(numbered(1, 60)));
        restart(); // It connects by itself, because the store is not empty.
        QVERIFY(drain());
        const FakeBroker::Record record = m_broker->record();
        QCOMPARE(record.bodies, numbered(1, 60));
        QCOMPARE(record.batchSizes, (QList<int>{25, 25, 10}));
        QCOMPARE(record.connections, 1);
        QCOMPARE(storedRows(), 0);
    }

    void newDocumentsQueueBehindTheStore()
    {
        QVERIFY(storeDuringOutage(numbered(1, 2)));
        hold("2");
        m_broker->isOnline = true;
        QVERIFY(m_isHolding.waitFor(true));
        QVERIFY(status().state == DispatcherState::Draining);
        QCOMPARE(storedRows(), 2); // Nothing is removed before the broker has confirmed it.
        QVERIFY(publish("3", volatileType)->route == Route::OutboundStore);
        QVERIFY(publish("4")->route == Route::OutboundStore);
        m_isReleased = true;
        QVERIFY(drain());
        QVERIFY(publish("5")->route == Route::Broker);
        QCOMPARE(m_broker->record().bodies, numbered(1, 5));
    }

    void unconfirmedDirectSendKeepsItsPlace()
    {
        hold("1", Kind::Unknown);
        auto first = publishLater("1");
        QVERIFY(m_isHolding.waitFor(true));
        auto second = publishLater("2");
        m_isReleased = true;
        const Result<Receipt> receipt = first.get();
        QVERIFY(receipt && receipt->route == Route::OutboundStore && receipt->number == 1);
        QVERIFY_OK(second.get());
        QVERIFY(drain());
        const FakeBroker::Record record = m_broker->record();
        QCOMPARE(record.bodies, numbered(1, 2));
        QCOMPARE(record.transmitted.at(0).messageId, record.transmitted.at(1).messageId);
        const std::vector<AuditEntry> failed = audited(AuditStatus::Failed);
        QCOMPARE(failed.size(), 1u);
        QCOMPARE(failed[0].documentId, receipt->id);
        QCOMPARE(failed[0].error, u"secret trouble");
    }

    void poisonDocumentIsParkedAfterFourAttempts()
    {
        QVERIFY(storeDuringOutage(numbered(1, 5)));
        refuse("3", Kind::Rejected);
        QVERIFY(drain());
        const FakeBroker::Record record = m_broker->record();
        QCOMPARE(record.bodies, (QByteArrayList{"1", "2", "4", "5"}));
        QCOMPARE(transmissionsOf("3"), 4);
        QCOMPARE(record.batchSizes, (QList<int>{5, 1, 1, 1, 1, 1}));
        QCOMPARE(record.pauses.mid(record.pauses.size() - 3), (QList<int>{1, 2, 4}));
        const std::vector<AuditEntry> failed = audited(AuditStatus::Failed);
        QCOMPARE(failed.size(), 4u);
        QCOMPARE(std::ranges::count(failed, 3, &AuditEntry::number), 4);
        const AuditEntry parked = audited(AuditStatus::TooManyTries).at(0);
        QVERIFY(parked.attempt == 4 && parked.canResubmit);
        QCOMPARE(*m_publisher->auditContent(parked.id), "3");
        QCOMPARE(storedRows(), 0);

        m_broker->judgeWith({});
        const Result<Receipt> again = m_publisher->resubmit(parked.id);
        QVERIFY(again && again->id == parked.documentId && again->number == 6);
        QVERIFY(m_publisher->resubmit(parked.id).error().code == ErrorCode::NotFound);
        QVERIFY(drain());
        QCOMPARE(m_broker->record().bodies.mid(4), QByteArrayList{"3"});
        QCOMPARE(audited(AuditStatus::Resubmitted).size(), 1u);
    }

    void resubmitsAllInTheOrderOfFirstPublication()
    {
        QVERIFY(storeDuringOutage(numbered(1, 3)));
        m_broker->judgeWith([](const auto &, const auto &) { return Kind::Rejected; });
        QVERIFY(drain());
        QVERIFY_OK(m_publisher->resubmit(audited(AuditStatus::TooManyTries).back().id));
        QVERIFY(drain());
        m_broker->judgeWith({});
        QCOMPARE(*m_publisher->resubmitAll(volatileType), 0);
        QCOMPARE(*m_publisher->resubmitAll({}), 3);
        QVERIFY(drain());
        QCOMPARE(m_broker->record().bodies, numbered(1, 3));
    }

    void documentThatBreaksTheConnectionIsParked()
    {
        QVERIFY(storeDuringOutage(numbered(1, 3)));
        refuse("2", Kind::Unknown);
        QVERIFY(drain());
        QCOMPARE(m_broker->record().bodies, (QByteArrayList{"1", "3"}));
        QCOMPARE(transmissionsOf("2"), 4);
        QCOMPARE(audited(AuditStatus::TooManyTries).size(), 1u);

        refuse("direct", Kind::Unknown);
        QVERIFY_OK(publish("direct"));
        QVERIFY(drain());
        QCOMPARE(transmissionsOf("direct"), 4);
    }

    void refusedAndDamagedDocumentsAreParked()
    {
        QVERIFY(storeDuringOutage(numbered(1, 2)));
        QVERIFY_OK(m_publisher->publish({guaranteedType, "3", u"forbidden"_s}));
        QVERIFY_OK(publish("4"));
        QVERIFY_OK(m_database->writers().write([](SqlConnection &connection) {
            return connection.execute(
                "UPDATE outbound_document SET document_id = 'x' WHERE number = 2");
        }));
        const Result<CheckReport> report = checkDatabase(m_database->database(), m_database->key(),
                                                         m_database->spool(),
                                                         [] { return Result<void>(); });
        QVERIFY(report && report->problems.size() == 1);
        QVERIFY(report->problems.front().startsWith(u"Publisher, document x: "));
        QVERIFY(drain());
        QCOMPARE(m_broker->record().bodies, (QByteArrayList{"1", "4"}));
        const std::vector<AuditEntry> parked = audited(AuditStatus::TooManyTries);
        QCOMPARE(parked.size(), 2u);
        QVERIFY(m_publisher->resubmit(parked[1].id).error().code == ErrorCode::Corrupt);
        QVERIFY_OK(m_publisher->deleteAudited(parked[1].id));
        QCOMPARE(audited(AuditStatus::Deleted).size(), 1u);
    }

    void outagesParkNothingAndAttemptsSurviveRestarts()
    {
        QVERIFY(storeDuringOutage({"1"}));
        for (const Kind kind : {Kind::Unknown, Kind::Released, Kind::Rejected}) {
            const size_t before = audited(AuditStatus::Failed).size();
            m_broker->judgeWith([this, kind](const QByteArray &, const std::stop_token &) {
                m_broker->isOnline = false;
                return kind;
            });
            for (size_t outages = 1; outages <= (kind == Kind::Rejected ? 3 : 5); ++outages) {
                m_broker->isOnline = true;
                QVERIFY(waitUntil(
                    [&] { return audited(AuditStatus::Failed).size() == before + outages; }));
            }
        }
        restart();
        QCOMPARE(m_publisher->storedDocuments(localConnection, 0, 9)->at(0).attempts, 3);
        refuse("1", Kind::Rejected);
        QVERIFY(drain());
        QCOMPARE(transmissionsOf("1"), 14);
    }

    void fullStoreBlocksPublishers()
    {
        QVERIFY_OK(m_publisher->saveConnection({.name = localConnection, .storeCapacity = 2}));
        m_options.blockTimeout = {};
        restart();
        QVERIFY(storeDuringOutage(numbered(1, 2)));
        QVERIFY(publish("refused").error().code == ErrorCode::Busy);

        m_options.blockTimeout = waitTimeout;
        restart();
        std::stop_source stop = newStopSource();
        auto canceled = publishLater("canceled", stop.get_token());
        auto blocked = publishLater("3");
        QVERIFY(waitUntil([this] { return status().blockedPublishers == 2; }));
        stop.request_stop();
        QVERIFY(canceled.get().error().code == ErrorCode::Stopped);
        m_broker->isOnline = true;
        QVERIFY_OK(blocked.get());
        QVERIFY(drain());
        QCOMPARE(m_broker->record().bodies, numbered(1, 3));
    }

    void canceledPublisherDoesNotHoldUpOthers()
    {
        hold("canceled", Kind::Unknown);
        std::stop_source stop = newStopSource();
        auto canceled = publishLater("canceled", stop.get_token());
        QVERIFY(m_isHolding.waitFor(true));
        stop.request_stop();
        QVERIFY(canceled.get().error().message.contains(u"may have"));
        m_isReleased = true;
        QVERIFY_OK(publish("1"));
        QVERIFY(drain());
        QCOMPARE(m_broker->record().bodies, QByteArrayList{"1"});
    }

    void concurrentPublishersKeepTheOrderOfTheirNumbers()
    {
        m_broker->judgeWith([count = std::make_shared<int>()](const auto &, const auto &) {
            return ++*count % 37 == 0 ? Kind::Unknown : Kind::Accepted;
        });
        std::mutex mutex;
        QMap<qint64, QByteArray> published;
        std::vector<std::jthread> threads;
        for (int thread = 0; thread < 8; ++thread) {
            threads.emplace_back([&, thread] {
                for (const QByteArray &content : numbered(thread * 100, thread * 100 + 39)) {
                    const Result<Receipt> receipt = publish(content);
                    const std::lock_guard lock(mutex);
                    published.insert(receipt ? receipt->number : 0, content);
                }
            });
        }
        threads.clear();
        QVERIFY(drain());
        QCOMPARE(published.size(), 320);
        QCOMPARE(m_broker->record().bodies, published.values());
    }

    void concurrentPublishersShareCommitsAndBatches()
    {
        if (m_databases.isPostgres())
            QSKIP("Only the syncs of SQLite can be counted");
        constexpr int count = 10;
        std::vector<std::future<Result<Receipt>>> receipts;
        QVERIFY(storeDuringOutage({"0"}));
        const auto syncs = m_vfs->syncs();
        QVERIFY_OK(m_database->writers().read([&](SqlConnection &) { // Pauses the writer.
            for (const QByteArray &content : numbered(1, count))
                receipts.push_back(publishLater(content));
            while (status().storedDocuments <= count)
                std::this_thread::yield();
            return Result<void>();
        }));
        for (auto &receipt : receipts)
            QVERIFY_OK(receipt.get());
        QVERIFY(m_vfs->syncs() - syncs < count);
        QVERIFY(drain());

        hold("first");
        receipts.clear();
        receipts.push_back(publishLater("first"));
        QVERIFY(m_isHolding.waitFor(true));
        Waitable<int> waiting;
        for (int i = 0; i < count; ++i) {
            const auto poll = [&waiting, isCounted = false]() mutable {
                waiting += !std::exchange(isCounted, true);
                return false;
            };
            receipts.push_back(std::async(std::launch::async, [this, poll] {
                return m_publisher->publish({guaranteedType, "next"}, {.poll = poll});
            }));
        }
        QVERIFY(waiting.waitFor(count));
        m_isReleased = true;
        receipts.clear();
        QCOMPARE(m_broker->record().batchSizes.last(), count);
    }

    void powerLossDuringADrainLosesNothing()
    {
        if (m_databases.isPostgres())
            QSKIP("Power loss is simulated for SQLite only");
        QVERIFY(storeDuringOutage(numbered(1, 60)));
        hold("30");
        m_broker->isOnline = true;
        QVERIFY(m_isHolding.waitFor(true));
        QVERIFY_OK(publish("volatile", volatileType));
        QVERIFY_OK(publish("61"));
        const QTemporaryDir copy;
        QVERIFY(m_vfs->saveAfterPowerLoss(m_databases.folder().path(), copy.path(),
                                          PowerLossVfs::Lost::EverythingUnsynced));
        m_publisher.reset();
        SqlStoreOptions options = m_databases.options();
        options.database = copy.filePath(u"millrace.db"_s);
        m_database = std::move(SqlMessageStore::open(options).value());
        restart(PreviousRun::Crashed);
        QVERIFY(drain());
        // Only the unconfirmed batch is repeated, with the IDs that let the broker drop it.
        const FakeBroker::Record record = m_broker->record();
        QCOMPARE(record.bodies, numbered(1, 29) + numbered(26, 61));
        QCOMPARE(record.messages[25].messageId, record.messages[29].messageId);
        QCOMPARE(audited(AuditStatus::DiscardedVolatile).size(), 1u);
        cleanup();
    }

    void fullDiskRepeatsTheCommitAndNotTheSend()
    {
        if (m_databases.isPostgres())
            QSKIP("A full disk is simulated for SQLite only");
        QVERIFY(storeDuringOutage(numbered(1, 2)));
        m_vfs->setFault(PowerLossVfs::Fault::DiskFull);
        QVERIFY(publish("lost").error().code == ErrorCode::Io);
        m_broker->isOnline = true;
        QVERIFY(waitUntil([this] { return m_broker->record().pauses.size() > 2; }));
        m_vfs->setFault(PowerLossVfs::Fault::None);
        QVERIFY(drain());
        QCOMPARE(m_broker->record().bodies, numbered(1, 2));
    }

    void retentionKeepsOnlyCopiesEncrypted()
    {
        refuse("secret poison", Kind::Rejected);
        QVERIFY_OK(publish("secret poison"));
        QVERIFY(drain());
        QVERIFY(storeDuringOutage({"secret stored"}));
        for (const QFileInfo &info : QDir(m_databases.folder().path()).entryInfoList(QDir::Files)) {
            QProcess reader; // Closing a file in this process would release the locks of SQLite.
            reader.start(u"grep"_s, {u"-q"_s, u"secret [pst]"_s, info.filePath()});
            QVERIFY(reader.waitForFinished() && reader.exitCode() == 1);
        }
        QCOMPARE(m_publisher->auditLog({})->size(), 6u);
        m_options.retention.count = 3;
        restart();
        QCOMPARE(m_publisher->auditLog({})->size(), 3u);
        m_options.now = [] { return QDateTime::currentDateTime().addDays(31).toMSecsSinceEpoch(); };
        restart();
        const std::vector<AuditEntry> left = *m_publisher->auditLog({});
        QCOMPARE(left.size(), 1u);
        QCOMPARE(*m_publisher->auditContent(left[0].id), "secret poison");
    }

    void connectionsHaveTheirOwnStoresAndHidePasswords()
    {
        Connection remote{u"remote"_s, u"amqp://ann:pw@host"_s, u"ann"_s, u"hunter2"_s};
        QVERIFY(!m_publisher->saveConnection(remote));
        remote.url = u"amqp://host"_s;
        QVERIFY_OK(m_publisher->saveConnection(remote));
        remote.password.reset();
        QVERIFY(m_publisher->connections().at(1) == remote);
        QVERIFY_OK(m_publisher->saveConnection(remote));
        QVERIFY_OK(m_publisher->saveDocumentType(
            {.name = guaranteedType, .format = Format::Text, .connection = remote.name}));
        QVERIFY(m_publisher->removeConnection(remote.name).error().code == ErrorCode::Busy);
        QVERIFY(storeDuringOutage({"1"}));
        QVERIFY_OK(m_publisher->removeDocumentType(guaranteedType));
        QVERIFY(m_publisher->removeConnection(remote.name).error().code == ErrorCode::Busy);

        m_publisher = std::make_unique<Publisher>(*m_database, m_options); // Not started.
        QVERIFY_OK(m_publisher->load());
        QCOMPARE(m_publisher->status()->at(1).storedDocuments, 1);
        QVERIFY(publish("2", volatileType).error().code == ErrorCode::Io);

        m_broker->isOnline = true;
        restart();
        QVERIFY(waitUntil([this] { return m_publisher->status()->at(1).sent == 1; }));
        QCOMPARE(m_broker->record().password, u"hunter2");
        QVERIFY(status().state == DispatcherState::Idle);
        QVERIFY_OK(m_publisher->removeConnection(remote.name));
        QVERIFY(!m_publisher->removeConnection(localConnection));
    }
};

MILLRACE_TEST(tst_OutboundStore)

} // namespace tst_outbound_store

#include "tst_outbound_store.moc"
