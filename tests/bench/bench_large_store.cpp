// SPDX-License-Identifier: GPL-3.0-or-later
// Measures paging, filtering, pruning and removal in a store with millions of messages, and the
// longest delay that removal causes for another channel's commits.
//
// bench_large_store [--dir FOLDER] [--metadata 5000000] [--development 500000] [--keep]
//
// Results are comparable only within one run.

#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/store/data_pruner.h"
#include "engine/store/sql_message_store.h"
#include "tests/support/store_filler.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QVariant>

#include <sys/resource.h>

#include <atomic>
#include <cstdio>
#include <thread>

using namespace millrace;

namespace {

const ChannelId large = u"5b7f0a52-0000-4000-8000-000000000001"_s;
const ChannelId other = u"5b7f0a52-0000-4000-8000-000000000002"_s;
constexpr Timestamp day = 86'400'000;
constexpr int days = 30;
constexpr Timestamp newest = 1'780'000'000'000;
constexpr Timestamp oldest = newest - days * day;

[[noreturn]] void fail(const Error &error)
{
    std::fprintf(stderr, "%s\n", qPrintable(error.message));
    std::exit(1);
}

template<typename T>
T need(Result<T> result)
{
    if (!result)
        fail(result.error());
    return std::move(result).value();
}

void need(const Result<void> &result)
{
    if (!result)
        fail(result.error());
}

void line(const char *what, qint64 nanoseconds, const QString &remark = {})
{
    std::printf("  %-44s %10.1f ms  %s\n", what, double(nanoseconds) / 1e6, qPrintable(remark));
    std::fflush(stdout);
}

template<typename Call>
auto timed(const char *what, Call call)
{
    QElapsedTimer timer;
    timer.start();
    auto result = need(call());
    line(what, timer.nsecsElapsed());
    return result;
}

// Another channel at work: a small durable commit after the other, the longest remembered.
class OtherChannel
{
public:
    explicit OtherChannel(SqlMessageStore &store)
        : m_thread([this, &store](const std::stop_token &stop) { work(store, stop); })
    {}
    QString figures() const
    {
        return u"another channel: %1 commits, the slowest %2 ms"_s.arg(m_commits).arg(
            double(m_slowest) / 1e6, 0, 'f', 1);
    }

private:
    void work(SqlMessageStore &store, const std::stop_token &stop)
    {
        FillPlan one;
        one.channelId = other;
        one.count = 1;
        while (!stop.stop_requested()) {
            QElapsedTimer timer;
            timer.start();
            need(fillStore(store, one));
            m_slowest = std::max<qint64>(m_slowest, timer.nsecsElapsed());
            ++m_commits;
        }
    }

    std::atomic<qint64> m_commits = 0;
    std::atomic<qint64> m_slowest = 0;
    std::jthread m_thread;
};

bool isFreeing(const QString &path)
{
    const auto connection = need(SqlConnection::open(path, DatabaseAccess::ReadOnly));
    QSqlQuery rows = need(connection->query(u"SELECT count(*) FROM removed_channels"_s));
    return rows.next() && rows.value(0).toInt() > 0;
}

MessageQuery everything()
{
    MessageQuery query;
    query.channelId = large;
    return query;
}

void browse(SqlMessageStore &store)
{
    const auto reader = store.openReader();
    MessageQuery query = everything();
    MessagePage page = timed("first page (200 messages)", [&] { return reader->find(query); });
    QElapsedTimer timer;
    timer.start();
    constexpr int pages = 50;
    for (int i = 0; i < pages && page.more; ++i) {
        query.before = page.messages.back().messageId;
        page = need(reader->find(query));
    }
    line("each of the next 50 pages", timer.nsecsElapsed() / pages);
    query.before = need(reader->highestId(large)) / 2;
    timed("a page in the middle", [&] { return reader->find(query); });
    query = everything();
    query.statuses = {MessageStatus::Error};
    timed("status ERROR", [&] { return reader->find(query); });
    MessageQuery failed = everything();
    failed.outcomes = {MessageOutcome::Failed};
    timed("outcome:failed", [&] { return reader->find(failed); });
    query.statuses = {MessageStatus::Filtered};
    timed("status FILTERED", [&] { return reader->find(query); });
    query.statuses = {MessageStatus::Queued};
    timed("status QUEUED (there are none)", [&] { return reader->find(query); });
    query.statuses = {MessageStatus::Received};
    timed("status RECEIVED (there are none)", [&] { return reader->find(query); });
    query = everything();
    query.receivedFrom = oldest + 10 * day;
    query.receivedBefore = *query.receivedFrom + day;
    timed("a day, 20 days ago", [&] { return reader->find(query); });
    query.statuses = {MessageStatus::Error};
    timed("status ERROR on that day", [&] { return reader->find(query); });
    query.statuses = {MessageStatus::Sent};
    timed("status SENT on that day", [&] { return reader->find(query); });
    timed("the number of messages", [&] { return reader->count(large); });
}

void prune(SqlMessageStore &store)
{
    PruneRules rules;
    rules.channelId = large;
    rules.messagesBefore = oldest + day;
    rules.pruneErrored = true;
    PruneStatistics figures;
    QElapsedTimer timer;
    timer.start();
    const OtherChannel atWork(store);
    need(DataPruner(store).prune(rules, {}, {}, figures));
    line("prune the oldest day", timer.nsecsElapsed(),
         u"%1 messages; %2"_s.arg(figures.messages).arg(atWork.figures()));
    figures = {};
    timer.start();
    need(DataPruner(store).prune(rules, {}, {}, figures));
    line("prune again: nothing to do", timer.nsecsElapsed());
}

void removeAll(SqlMessageStore &store, const QString &path)
{
    const OtherChannel atWork(store);
    QElapsedTimer timer;
    timer.start();
    need(store.removeAllMessages(large));
    line("remove all: the channel is empty after", timer.nsecsElapsed());
    // Freed in the writer's idle moments, beside the other channel.
    while (isFreeing(path))
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    line("remove all: its space is free after", timer.nsecsElapsed(), atWork.figures());
    std::printf("  database %.1f MB\n", double(QFileInfo(path).size()) / 1e6);
}

// Adds a channel that has routed all messages to the large one, and has not failed itself.
void followPaths(SqlMessageStore &store, FillPlan plan)
{
    plan.channelId = std::exchange(plan.sender, {});
    plan.errorEvery = 0;
    plan.from -= day;
    plan.to -= day;
    need(store.openChannel(plan.channelId, {}));
    need(fillStore(store, plan));
    MessageQuery query;
    query.channelId = plan.channelId;
    const auto reader = store.openReader();
    timed("first page of the sender", [&] { return reader->find(query); });
    query.outcomes = {MessageOutcome::Failed};
    if (timed("outcome:failed in the sender", [&] { return reader->find(query); }).messages.empty())
        fail({ErrorCode::NotFound, u"No failure was found"_s});
}

void measure(const QString &parent, StorageMode mode, qint64 count, bool keep)
{
    QTemporaryDir folder(parent + u"/bench_large_store-XXXXXX"_s);
    folder.setAutoRemove(!keep);
    const QString path = folder.filePath(u"millrace.db"_s);
    const auto store = need(SqlMessageStore::open({path, DatabaseAccess::ReadWrite}));
    need(store->openChannel(large, {}));
    need(store->openChannel(other, {}));
    FillPlan plan;
    plan.channelId = large;
    plan.sender = u"5b7f0a52-0000-4000-8000-000000000003"_s;
    plan.mode = mode;
    plan.count = count;
    plan.from = oldest;
    plan.to = newest;
    std::printf("%s, %lld messages\n", qPrintable(storageModeName(mode)),
                static_cast<long long>(count));
    QElapsedTimer timer;
    timer.start();
    need(fillStore(*store, plan));
    line("written in", timer.nsecsElapsed(),
         u"%1 messages/s, database %2 MB"_s
             .arg(qint64(double(count) * 1e9 / double(timer.nsecsElapsed())))
             .arg(QFileInfo(path).size() / 1'000'000));
    browse(*store);
    followPaths(*store, plan);
    prune(*store);
    removeAll(*store, path);
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addOptions({{u"dir"_s, u"where the databases are made"_s, u"folder"_s, u"."_s},
                       {u"metadata"_s, u"messages in Metadata mode"_s, u"n"_s, u"5000000"_s},
                       {u"development"_s, u"messages in Development mode"_s, u"n"_s, u"500000"_s},
                       {u"keep"_s, u"leave the databases there"_s}});
    parser.process(app);
    const std::pair<StorageMode, qint64> runs[] = {
        {StorageMode::Metadata, parser.value(u"metadata"_s).toLongLong()},
        {StorageMode::Development, parser.value(u"development"_s).toLongLong()}};
    for (const auto &[mode, count] : runs) {
        if (count > 0)
            measure(parser.value(u"dir"_s), mode, count, parser.isSet(u"keep"_s));
    }
    return 0;
}
