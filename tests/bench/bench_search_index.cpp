// SPDX-License-Identifier: GPL-3.0-or-later
// Measures what the search index gains and costs; see docs/reference/performance.md.
//
// bench_search_index FOLDER COUNT MODE [POSTGRESQL_URI]
//
// A second run on the same database reuses its messages and its index.
#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/store/sql_message_store.h"
#include "tests/support/need.h"
#include "tests/support/store_filler.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QVariant>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <random>

using namespace millrace;
using namespace millrace::test;

namespace {

const ChannelId channel = u"bench"_s;

double storedBytes(SqlMessageStore &store)
{
    const auto connection = need(SqlConnection::open(store.database(), DatabaseAccess::ReadOnly));
    QSqlQuery row = need(
        connection->query(connection->isSqlite()
                              ? u"SELECT (page_count - freelist_count) * page_size"
                                " FROM pragma_page_count, pragma_freelist_count, pragma_page_size"_s
                              : u"SELECT pg_database_size(current_database())"_s));
    row.next();
    return row.value(0).toDouble();
}

// Searches all messages for random patient IDs of fillStore().
void search(SqlMessageStore &store, const char *title, int count, const QString &field = {})
{
    std::mt19937 random(1);
    const std::unique_ptr<MessageReader> reader = store.openReader();
    std::vector<double> milliseconds;
    size_t matches = 0;
    for (int i = 0; i < count; ++i) {
        MessageQuery query;
        query.channelId = channel;
        query.contents.push_back(
            {.text = QString::number(100'000 + random() % 50'000), .field = field});
        QElapsedTimer timer;
        timer.start();
        matches += need(reader->find(query)).messages.size();
        milliseconds.push_back(double(timer.nsecsElapsed()) / 1e6);
    }
    std::ranges::sort(milliseconds);
    std::printf("%s: %d searches, %zu matches each, median %.0f ms, slowest %.0f ms\n", title,
                count, matches / size_t(count), milliseconds[size_t(count / 2)],
                milliseconds.back());
    std::fflush(stdout);
}

void buildIndex(SqlMessageStore &store, qint64 count)
{
    const double before = storedBytes(store);

    QElapsedTimer timer;
    timer.start();
    const std::clock_t start = std::clock();
    need(store.enableSearchIndex(channel));
    need(store.updateSearchIndexes());
    std::printf("index: %.0f s, %.0f us of CPU and %.0f bytes for each message of %.0f bytes\n",
                double(timer.elapsed()) / 1e3,
                double(std::clock() - start) / CLOCKS_PER_SEC * 1e6 / double(count),
                (storedBytes(store) - before) / double(count), before / double(count));
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const qint64 count = arguments.value(2).toLongLong();
    const std::optional<StorageMode> mode = storageModeFromName(arguments.value(3).toUpper());
    if (count <= 0 || !mode) {
        std::fputs("usage: bench_search_index FOLDER COUNT MODE [POSTGRESQL_URI]\n", stderr);
        return 2;
    }
    const auto store = need(
        SqlMessageStore::open({arguments.value(4, arguments[1] + u"/millrace.db"_s),
                               DatabaseAccess::ReadWrite,
                               {arguments[1]}}));
    need(store->openChannel(channel, {}));
    if (need(store->openReader()->highestId(channel)) == 0) {
        need(fillStore(*store, {.channelId = channel, .mode = *mode, .count = count}));
        search(*store, "without an index", 1);
    }
    if (need(store->searchIndexes()).empty())
        buildIndex(*store, count);
    search(*store, "text", 200);
    search(*store, "PID-3.1", 200, u"PID-3.1"_s);
}
