// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/search_indexer.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/db/writer_pool.h"
#include "engine/store/disk_reserve.h"
#include "engine/store/schema/schema.h"

#include <QFileInfo>

#include <condition_variable>

namespace millrace {

namespace {

// The progress of a channel at the start and in a sweep.
constexpr SearchIndex::Block notVisited = -1;

// A channel gets another number when all of its messages are removed.
bool hasLostItsTables(SqlConnection &connection, const ChannelRows &channel)
{
    const auto local = Schema::localChannelId(connection, channel.id);
    return local && *local != channel.local;
}

} // namespace

void SearchIndexer::start()
{
    m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
}

void SearchIndexer::run(const std::stop_token &stop)
{
    constexpr std::chrono::seconds pause{2};
    constexpr int roundsPerSweep = 30;
    const ThreadName name(u"Search Indexer"_s);
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never;

    std::unique_ptr<SqlConnection> reader;
    Progress progress;
    bool wasNoted = false;
    bool needsSweep = false;
    bool hasFailed = false;
    for (qint64 round = 1;; ++round) {
        if (never.wait_for(lock, stop, pause, [&stop] { return stop.stop_requested(); }))
            return;

        // A change counts for two rounds, because it may still be in the journal in the first.
        const bool isNoted = m_hasChanges.exchange(false);
        const bool hasChanges = std::exchange(wasNoted, isNoted) || isNoted;

        // A sweep looks at the older blocks too.
        const bool sweeps = round % roundsPerSweep == 0 && std::exchange(needsSweep, false);
        if (sweeps)
            progress.clear();
        else if (!hasChanges || hasFailed)
            continue;

        const Result<void> updated = unlessOutOfMemory(
            [&] { return update(reader, progress, stop); });
        needsSweep |= hasChanges || !updated;
        const bool fails = !updated && updated.error().code != ErrorCode::Busy
            && !stop.stop_requested();
        if (!std::exchange(hasFailed, fails) && fails)
            Log::warning("store", u"The word lists can't be updated, so searches may be slow"_s,
                         {Log::reason(updated.error())});
    }
}

Result<void> SearchIndexer::update()
{
    std::unique_ptr<SqlConnection> reader;
    Progress progress;
    return update(reader, progress, {});
}

Result<void> SearchIndexer::update(std::unique_ptr<SqlConnection> &reader, Progress &progress,
                                   const std::stop_token &stop)
{
    const std::lock_guard lock(m_updateMutex);
    if (!reader || reader->isLost()) {
        ASSIGN_OR_RETURN(reader, SqlConnection::open(m_database, DatabaseAccess::ReadOnly));
    }

    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(*reader));
    Result<void> outcome;
    for (const auto &[id, local] : channels) {
        if (stop.stop_requested())
            break;
        const ChannelRows channel{*reader, m_codec, id, local, {}};
        SearchIndex::Block &next = progress.try_emplace(local, notVisited).first->second;
        const Result<void> updated = updateChannel(channel, next, stop);
        if (!updated && !hasLostItsTables(*reader, channel))
            outcome = Error{updated.error().code,
                            u"channel %1: %2"_s.arg(id, updated.error().message)};
    }
    return outcome;
}

Result<void> SearchIndexer::updateChannel(const ChannelRows &channel, SearchIndex::Block &next,
                                          const std::stop_token &stop)
{
    constexpr MessageId messagesInProgress = 32; // The newest ones are probably about to change.
    ASSIGN_OR_RETURN(const MessageId newest,
                     channel.number(u"SELECT max(id) FROM d_m%1"_s.arg(channel.local)));
    SearchIndex::Block end = (newest - messagesInProgress) / wordListMessages;

    // A queue that lags behind would delete each list again. One that is stuck is left to the
    // sweep.
    if (next == notVisited) {
        ASSIGN_OR_RETURN(const bool isOutdated, SearchIndex::isOutdated(channel));
        if (isOutdated) {
            RETURN_IF_ERROR(write(channel, [&channel](SqlConnection &writer) {
                return SearchIndex::clear(writer, channel.local);
            }));
        }
        next = 0;
    } else if (end > next) {
        const QString sql =
            u"SELECT coalesce(min(message_id), %3) FROM d_mm%1 WHERE message_id >= %2 AND status IN ('R', 'Q', 'P')"_s;
        ASSIGN_OR_RETURN(
            const MessageId waiting,
            channel.number(sql.arg(channel.local).arg(next * wordListMessages).arg(newest)));
        end = std::min(end, waiting / wordListMessages);
    }
    if (end <= next)
        return {};

    constexpr size_t listsPerCommit = 16;
    ASSIGN_OR_RETURN(const auto blocks, SearchIndex::unlistedBlocks(channel, next, end));
    for (std::span rest(blocks); !rest.empty();) {
        const size_t count = std::min(listsPerCommit, rest.size());
        RETURN_IF_ERROR(makeLists(channel, rest.first(count), stop));
        rest = rest.subspan(count);
    }
    next = end;
    return {};
}

Result<void> SearchIndexer::makeLists(const ChannelRows &channel,
                                      std::span<const SearchIndex::Block> blocks,
                                      const std::stop_token &stop)
{
    // Channels are paused at the margin, and need the space more.
    const auto space = channel.connection.isSqlite()
        ? DiskReserve(QFileInfo(m_database).path()).measure()
        : std::nullopt;
    if (space && space->usable() < 3 * space->margin)
        return Error{ErrorCode::Io, u"the disk is nearly full"_s};

    RETURN_IF_ERROR(write(channel, [&](SqlConnection &writer) {
        return SearchIndex::reserve(writer, channel.local, blocks);
    }));

    std::map<SearchIndex::Block, QByteArray> lists;
    for (const SearchIndex::Block block : blocks) {
        ASSIGN_OR_RETURN(lists[block], SearchIndex::build(channel, block, stop));
    }

    return write(channel, [&](SqlConnection &writer) -> Result<void> {
        for (const auto &[block, list] : lists)
            RETURN_IF_ERROR(SearchIndex::store(writer, channel.local, block, list));
        return {};
    });
}

Result<void> SearchIndexer::write(const ChannelRows &channel, const SqlTask &task)
{
    return m_writers.write([&](SqlConnection &writer) -> Result<void> {
        if (hasLostItsTables(writer, channel))
            return Error{ErrorCode::NotFound, u"its messages have been removed"_s};

        // All channels wait meanwhile, whereas a list can be made later.
        const LockTimeout limited(writer, std::chrono::milliseconds(100));
        SqlTransaction transaction(writer);
        RETURN_IF_ERROR(transaction.begin());
        RETURN_IF_ERROR(task(writer));
        return transaction.commit();
    });
}

} // namespace millrace
