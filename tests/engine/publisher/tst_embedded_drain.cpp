// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the publisher with the real client and the embedded server.
#include "engine/broker/administration.h"
#include "engine/broker/server/server.h"
#include "engine/publisher/publisher.h"
#include "engine/store/sql_message_store.h"
#include "tests/engine/publisher/fake_broker.h"
#include "tests/engine/services/folder_fixture.h"
#include "tests/support/test_main.h"

#include <future>

namespace tst_embedded_drain {

using namespace millrace;
using namespace millrace::publisher;
using namespace millrace::test;

const broker::DestinationName topic{broker::DestinationKind::Topic, u"doc.order"_s};

class tst_EmbeddedDrain : public QObject
{
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;
    std::unique_ptr<SqlMessageStore> m_database;
    std::unique_ptr<broker::Server> m_server;
    std::unique_ptr<Publisher> m_publisher;
    Waitable<bool> m_isOnline;
    std::atomic<Timestamp> m_timeAhead;

    Result<std::unique_ptr<amqp::Client>> connectClient(const QString &clientId = {})
    {
        return amqp::Client::connect(
            {.connectLocally = [this] { return m_server->connectLocally(); }, .clientId = clientId},
            {});
    }
    void setOnline(bool isOnline)
    {
        isOnline ? m_server->goOnline() : m_server->goOffline();
        m_isOnline = isOnline;
    }
    // Creates the topic and its durable subscription, and takes the broker offline.
    void prepare(const broker::DestinationSettings &settings)
    {
        std::promise<void> saved;
        m_server->post([&](broker::Broker &core) {
            core.administration().saveDestination(topic, settings,
                                                  [&](const auto &) { saved.set_value(); });
        });
        saved.get_future().wait();
        setOnline(true);
        receive(0);
        setOnline(false);
    }
    QByteArrayList receive(int count)
    {
        const auto client = require(connectClient(u"subscriber"_s));
        const auto link = require(client->openReceiver(
            {.destination = topic, .durableName = u"orders"_s, .prefetch = std::max(count, 1)},
            {}));
        QByteArrayList bodies;
        while (bodies.size() < count)
            bodies << require(amqp::decodeMessage(require(client->receive(link, {})).encoded)).body;
        return bodies;
    }
    ConnectionStatus status() { return require(m_publisher->status()).front(); }
    bool waitUntilDirect()
    {
        return QTest::qWaitFor([this] { return status().state == DispatcherState::Direct; },
                               int(std::chrono::milliseconds(waitTimeout).count()));
    }

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_timeAhead = 0;
        m_database = require(SqlMessageStore::open({m_folder->filePath(u"millrace.db"_s)}));
        m_server = require(broker::Server::start(
            {.database = m_database->database(),
             .writers = m_database->writers(),
             .codec = m_database->codec(),
             .clock = [this] { return QDateTime::currentMSecsSinceEpoch() + m_timeAhead; }}));
        m_publisher = std::make_unique<Publisher>(
            *m_database,
            PublisherOptions{
                .connect = [this](const auto &, const auto &) { return connectClient(); },
                .pause = [this](auto, std::stop_token stop) { m_isOnline.waitFor(true, stop); }});
        require(m_publisher->load());
        require(m_publisher->start(Publisher::PreviousRun::Orderly));
        require(m_publisher->saveDocumentType({u"order"_s, Format::Text}));
    }

    void cleanup()
    {
        m_publisher.reset();
        m_server.reset();
        m_database.reset();
    }

    // Set MILLRACE_PUBLISH_COUNT for a larger backlog.
    void backlogArrivesInOrder()
    {
        const int backlog = std::max(qEnvironmentVariableIntValue("MILLRACE_PUBLISH_COUNT"), 400);
        prepare({.consumerFlowLimit = 2 * backlog});
        std::mutex mutex;
        QMap<qint64, QByteArray> published;
        std::atomic<int> next = 0;
        const auto publishUpTo = [&](int total) {
            std::vector<std::jthread> threads;
            for (int i = 0; i < 16; ++i) {
                threads.emplace_back([&, total] {
                    for (int n = ++next; n <= total; n = ++next) {
                        const QByteArray content = QByteArray::number(n);
                        const Receipt receipt = require(
                            m_publisher->publish({u"order"_s, content}));
                        const std::lock_guard lock(mutex);
                        published.insert(receipt.number, content);
                    }
                });
            }
            return threads;
        };
        publishUpTo(backlog);
        QCOMPARE(status().storedDocuments, backlog);
        next = backlog;
        const int total = backlog + backlog / 4;
        setOnline(true);
        {
            const auto publishing = publishUpTo(total);
            while (status().sent == 0)
                std::this_thread::yield();
            setOnline(false); // Most likely in the middle of a batch.
            setOnline(true);
        }
        QVERIFY(waitUntilDirect());
        require(m_publisher->publish({u"order"_s, "last"}));
        QCOMPARE(published.size(), total);
        QVERIFY(receive(total + 1) == published.values() << "last");
    }

    void rejectedDocumentIsParkedWithoutReorderingOthers()
    {
        prepare({.maxBytesPerMsg = 1000});
        for (const QByteArray &content : QByteArrayList{"1", QByteArray(2000, 'x'), "2", "3"})
            require(m_publisher->publish({u"order"_s, content}));
        setOnline(true);
        QVERIFY(waitUntilDirect());
        QCOMPARE(receive(3), numbered(1, 3));
        const std::vector<AuditEntry> entries = require(m_publisher->auditLog({}));
        QCOMPARE(entries.size(), 5u);
        QVERIFY(entries[0].status == AuditStatus::TooManyTries && entries[0].attempt == 4);
        QCOMPARE(std::ranges::count(entries, 2, &AuditEntry::number), 5);
    }

    void timeToLiveStartsAtTheBroker()
    {
        prepare({});
        require(m_publisher->saveDocumentType(
            {.name = u"order"_s, .format = Format::Text, .timeToLive = 600}));
        require(m_publisher->publish({u"order"_s, "stored"}));
        m_timeAhead += 700'000;
        setOnline(true);
        QVERIFY(waitUntilDirect());
        require(m_publisher->publish({u"order"_s, "direct"}));
        QCOMPARE(receive(1), QByteArrayList{"stored"});
        m_timeAhead += 700'000;
        require(m_publisher->publish({u"order"_s, "fresh"}));
        QCOMPARE(receive(1), QByteArrayList{"fresh"});
    }
};

MILLRACE_TEST(tst_EmbeddedDrain)

} // namespace tst_embedded_drain

#include "tst_embedded_drain.moc"
