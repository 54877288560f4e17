// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/search_indexer.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/db/writer_pool.h"
#include "engine/store/disk_reserve.h"
#include "engine/store/schema.h"
#include "engine/store/search/search_index.h"

#include <QFileInfo>

#include <condition_variable>

namespace millrace {

namespace {

// A channel gets another number when all of its messages are removed.
Result<std::optional<LocalChannelId>> indexedNumber(SqlConnection &connection, const ChannelId &id)
{
    const auto local = Schema::localChannelId(connection, id);
    if (!local || !*local)
        return local;
    ASSIGN_OR_RETURN(const bool isEnabled, SearchIndex::isEnabled(connection, **local));
    return isEnabled ? *local : std::nullopt;
}

} // namespace

void SearchIndexer::start()
{
    std::call_once(m_started, [this] {
        m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
    });
}

void SearchIndexer::run(const std::stop_token &stop)
{
    const ThreadName name(u"Search Indexer"_s);
    std::unique_ptr<SqlConnection> reader;
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never;
    for (bool hasFailed = false; !stop.stop_requested();) {
        const Result<void> updated = unlessOutOfMemory([&] { return update(reader, stop); });
        if (!std::exchange(hasFailed, !updated) && !updated) {
            Log::error("store", u"A search index can't be updated"_s,
                       {Log::reason(updated.error())});
        }
        never.wait_for(lock, stop, std::chrono::seconds(hasFailed ? 10 : 1), [] { return false; });
    }
}

Result<void> SearchIndexer::update(const std::stop_token &stop)
{
    std::unique_ptr<SqlConnection> reader;
    return update(reader, stop);
}

// The channels take turns. Only one that had more than a step's worth is looked at again, because
// indexing each message as it arrives would rewrite its block many times.
Result<void> SearchIndexer::update(std::unique_ptr<SqlConnection> &reader,
                                   const std::stop_token &stop)
{
    if (!reader || reader->isLost()) {
        ASSIGN_OR_RETURN(auto opened, SqlConnection::open(m_database, DatabaseAccess::ReadOnly));
        reader = std::move(opened);
    }
    ASSIGN_OR_RETURN(auto channels, SearchIndex::enabledChannels(*reader));
    Result<void> outcome;
    while (!channels.empty() && !stop.stop_requested()) {
        std::erase_if(channels, [&](const auto &channel) {
            const ChannelId &id = channel.first;
            const Result<bool> hasMore = stop.stop_requested() ? false : indexSome(*reader, id);
            if (!hasMore)
                outcome = Error{hasMore.error().code,
                                u"channel %1: %2"_s.arg(id, hasMore.error().message)};
            return !hasMore || !*hasMore;
        });
    }
    return outcome;
}

// Reads without blocking the writers. Returns whether more is pending.
Result<bool> SearchIndexer::indexSome(SqlConnection &reader, const ChannelId &channelId)
{
    const std::unique_lock step = takeTurn();
    std::optional<SqlTransaction> snapshot(reader);
    const Result<void> begun = snapshot->begin(SqlTransaction::Kind::Read);
    const auto local = begun ? indexedNumber(reader, channelId) : begun.error();
    if (!local || !*local)
        return local ? Result<bool>(false) : local.error();
    const auto update = SearchIndex::readPending({reader, m_codec, channelId, **local, {}});
    if (!update || update->marks.empty())
        return update ? Result<bool>(false) : update.error();
    snapshot.reset();
    // Channels are paused at the margin, and need the space more.
    const auto space = reader.isSqlite() ? DiskReserve(QFileInfo(m_database).path()).measure()
                                         : std::nullopt;
    if (space && space->usable() < 3 * space->margin)
        return Error{ErrorCode::Io, u"the disk is nearly full"_s};

    const Result<void> stored = m_writers.write([&](SqlConnection &writer) -> Result<void> {
        const auto current = indexedNumber(writer, channelId);
        if (!current || *current != *local)
            return current ? Result<void>() : current.error();
        SqlTransaction transaction(writer);
        Result<void> state = transaction.begin();
        if (state)
            state = SearchIndex::store(writer, **local, *update);
        return state ? transaction.commit() : state;
    });
    return stored ? Result<bool>(update->hasMore) : stored.error();
}

// A plain mutex would let the indexing thread take it again before a waiting one wakes up.
std::unique_lock<std::mutex> SearchIndexer::takeTurn()
{
    const std::lock_guard next(m_nextMutex);
    return std::unique_lock(m_stepMutex);
}

} // namespace millrace
