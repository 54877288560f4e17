// SPDX-License-Identifier: GPL-3.0-or-later
// Tests group commit on its own, with a table of numbers in place of the message store.
#include "engine/db/sql_connection.h"
#include "engine/db/writer_pool.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/test_main.h"

namespace tst_writer_pool {

using namespace millrace;

namespace {

struct NumberWrite final : SqlWrite
{
    QString description() const override { return u"numbers"_s; }

    QList<int> numbers;
    std::function<void()> onCompleted;
};

struct HandlerProbe
{
    std::atomic<int> commits = 0;
    std::atomic<int> flushes = 0;
    std::atomic<bool> rejectsCommit = false;
};

// Inserts numbers. A write that needs no database requests a flush, which always fails.
class NumberHandler final : public WriteHandler
{
public:
    explicit NumberHandler(HandlerProbe &probe) : m_probe(probe) {}

    Result<void> apply(SqlConnection &connection, SqlWrite &write) override
    {
        for (const int number : static_cast<NumberWrite &>(write).numbers) {
            const QByteArray sql = "INSERT INTO numbers VALUES (" + QByteArray::number(number)
                + ")";
            if (const auto inserted = connection.execute(sql); !inserted)
                return inserted;
        }
        return {};
    }
    Result<void> beforeCommit(SqlConnection &, std::span<SqlWrite *const>) override
    {
        return m_probe.rejectsCommit ? Error{ErrorCode::Io, u"rejected"_s} : Result<void>();
    }
    void afterCommit() override { ++m_probe.commits; }
    void completed(SqlWrite &write) override
    {
        m_needsFlush |= write.needs == SqlWrite::Needs::Nothing;
        if (const auto &callback = static_cast<NumberWrite &>(write).onCompleted)
            callback();
    }
    bool needsFlush() const override { return m_needsFlush; }
    Result<void> flush(SqlConnection &) override
    {
        ++m_probe.flushes;
        return Error{ErrorCode::Io, u"disk full"_s};
    }

private:
    HandlerProbe &m_probe;
    bool m_needsFlush = false;
};

} // namespace

class tst_WriterPool : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabases::addRows(); }

    void init()
    {
        NEW_DATABASE(m_databases);
        m_probe = std::make_unique<HandlerProbe>();
        m_completed.clear();
        start(options());
        QVERIFY(m_pool->write([](SqlConnection &connection) {
            return connection.execute("CREATE TABLE numbers (n INT PRIMARY KEY)");
        }));
    }

    void cleanup() { m_pool.reset(); }

    void queuedWritesShareOneCommitInOrder()
    {
        QCOMPARE(commitAsGroup({{3}, {1}, {2}}), (QList{true, true, true}));
        QCOMPARE(m_probe->commits.load(), 1);
        QCOMPARE(m_completed, (QList{3, 1, 2}));
    }

    void failedWriteIsRolledBackAlone()
    {
        QCOMPARE(commitAsGroup({{1}, {2, 1}, {3}}), (QList{true, false, true}));
        QCOMPARE(stored(), (QList{1, 3}));
        QCOMPARE(m_completed, (QList{1, 3}));
    }

    void seriesStopsAtItsFirstFailure()
    {
        WriteSeries series;
        QCOMPARE(commitAsGroup({{1}, {1}, {2}}, &series), (QList{true, false, false}));
        QVERIFY(!m_pool->wait(submit({3}, &series)));
        QCOMPARE(stored(), QList{1});
    }

    void seriesKeepsItsOrderAcrossThreads()
    {
        WriteSeries series;
        QList<int> expected;
        std::vector<std::jthread> threads; // Joined at the end, so that each has its own ID.
        for (int number = 0; number < 20; ++number) {
            std::packaged_task<void()> task([&] { submit({number}, &series); });
            const std::future<void> submitted = task.get_future();
            threads.emplace_back(std::move(task));
            submitted.wait();
            expected << number;
        }
        QCOMPARE(stored(), expected); // A task runs after all earlier writes.
        QCOMPARE(m_completed, expected);
    }

    void failureBeforeCommitFailsTheGroup()
    {
        m_probe->rejectsCommit = true;
        QCOMPARE(commitAsGroup({{1}, {2}}), (QList{false, false}));
        QVERIFY(stored().isEmpty());
        QVERIFY(m_completed.isEmpty());
        QCOMPARE(m_probe->commits.load(), 0);
    }

    void shutdownCommitsQueuedWrites()
    {
        submit({1});
        start(options());
        QCOMPARE(stored(), QList{1});
    }

    void shutdownFinishesWhenFlushKeepsFailing()
    {
        auto write = std::make_unique<NumberWrite>();
        write->needs = SqlWrite::Needs::Nothing;
        m_pool->submit(std::move(write));
        m_pool.reset();
        QVERIFY(m_probe->flushes > 0);
        QCOMPARE(m_probe->commits.load(), 0);
    }

    void idleWorkRunsUntilItIsDone()
    {
        std::latch done(3);
        int calls = 0;
        WriterOptions withIdleWork = options();
        withIdleWork.idleWork = [&](SqlConnection &) -> Result<bool> {
            done.count_down();
            return ++calls < 3;
        };
        start(withIdleWork);
        done.wait();
        m_pool.reset();
        QCOMPARE(calls, 3);
    }

    void readOnlyPoolRejectsWrites()
    {
        WriterOptions readOnly = options();
        readOnly.access = DatabaseAccess::ReadOnly;
        start(readOnly);
        QVERIFY(!m_pool->wait(submit({1})));
        QVERIFY(!m_pool->write([](SqlConnection &) { return Result<void>(); }));
        QVERIFY(stored().isEmpty());
    }

private:
    WriterOptions options()
    {
        WriterOptions result;
        result.database = m_databases.current();
        result.threadName = u"Test Writer"_s;
        result.createHandler = [this] { return std::make_unique<NumberHandler>(*m_probe); };
        return result;
    }

    void start(const WriterOptions &writerOptions)
    {
        m_pool.reset();
        auto pool = WriterPool::start(writerOptions);
        if (!pool)
            qFatal("%s", qPrintable(pool.error().message));
        m_pool = std::move(*pool);
    }

    CommitTicket submit(const QList<int> &numbers, WriteSeries *series = nullptr)
    {
        auto write = std::make_unique<NumberWrite>();
        write->numbers = numbers;
        write->series = series;
        write->onCompleted = [this, numbers] { m_completed += numbers; };
        return m_pool->submit(std::move(write));
    }

    // Submits from a task, while the writers are paused. Returns which writes succeeded.
    QList<bool> commitAsGroup(const QList<QList<int>> &writes, WriteSeries *series = nullptr)
    {
        std::vector<CommitTicket> tickets;
        (void)m_pool->read([&](SqlConnection &) {
            for (const QList<int> &numbers : writes)
                tickets.push_back(submit(numbers, series));
            return Result<void>();
        });
        QList<bool> results;
        for (const CommitTicket &ticket : tickets)
            results << m_pool->wait(ticket).ok();
        return results;
    }

    QList<int> stored()
    {
        QList<int> numbers;
        const auto read = m_pool->read([&](SqlConnection &connection) -> Result<void> {
            auto rows = connection.query(u"SELECT n FROM numbers ORDER BY n"_s);
            if (!rows)
                return rows.error();
            while (rows->next())
                numbers << rows->value(0).toInt();
            return {};
        });
        if (!read)
            qFatal("%s", qPrintable(read.error().message));
        return numbers;
    }

    TestDatabases m_databases;
    std::unique_ptr<HandlerProbe> m_probe;
    QList<int> m_completed;
    std::unique_ptr<WriterPool> m_pool;
};

MILLRACE_TEST(tst_WriterPool)

} // namespace tst_writer_pool

#include "tst_writer_pool.moc"
