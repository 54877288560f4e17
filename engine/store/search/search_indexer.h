// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/search/search_index.h"

#include <atomic>
#include <mutex>
#include <thread>

namespace millrace {

class WriterPool;

/// Makes the missing word lists of a workspace on a thread of its own. A new block gets its list
/// within seconds of being full. One that has changed since then waits for about a minute, because
/// a queue that retries would otherwise have it read again and again. Failures are logged.
///
/// Thread-safe.
class SearchIndexer
{
public:
    /// `codec` and `writers` must outlive this object.
    SearchIndexer(QString database, const ContentCodec &codec, WriterPool &writers)
        : m_database(std::move(database)), m_codec(codec), m_writers(writers)
    {}

    /// Starts the thread. Call it at most once.
    void start();
    /// Says that messages have changed. Otherwise the thread leaves the database alone.
    void noteChange() { m_hasChanges.store(true, std::memory_order_relaxed); }
    /// Makes all missing lists on the calling thread. Fails with Io, Busy or Corrupt.
    Result<void> update();

private:
    /// For each channel, the first block that has not been looked at.
    using Progress = std::map<LocalChannelId, SearchIndex::Block>;

    void run(const std::stop_token &stop);
    Result<void> update(std::unique_ptr<SqlConnection> &reader, Progress &progress,
                        const std::stop_token &stop);
    Result<void> updateChannel(const ChannelRows &channel, SearchIndex::Block &next,
                               const std::stop_token &stop);
    Result<void> makeLists(const ChannelRows &channel, std::span<const SearchIndex::Block> blocks,
                           const std::stop_token &stop);
    Result<void> write(const ChannelRows &channel,
                       const std::function<Result<void>(SqlConnection &)> &task);

    const QString m_database;
    const ContentCodec &m_codec;
    WriterPool &m_writers;
    std::atomic<bool> m_hasChanges = true;
    std::mutex m_updateMutex; ///< Held for a whole update, as SearchIndex requires.
    std::jthread m_thread;
};

} // namespace millrace
