// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/content_codec.h"

#include <mutex>
#include <thread>

namespace millrace {

class SqlConnection;
class WriterPool;

/// Keeps the search indexes of a workspace up to date, on a thread of its own that looks for
/// pending messages once a second. Failures are logged, and searches scan what is not indexed.
///
/// Thread-safe.
class SearchIndexer
{
public:
    /// `codec` and `writers` must outlive this object.
    SearchIndexer(QString database, const ContentCodec &codec, WriterPool &writers)
        : m_database(std::move(database)), m_codec(codec), m_writers(writers)
    {}

    /// Starts the thread, unless it is running.
    void start();
    /// Indexes on the calling thread until nothing is pending. Fails with Io, Busy or Corrupt.
    Result<void> update(const std::stop_token &stop);
    /// Waits for the current step, and prevents others for as long as the lock is held. Needed to
    /// enable or disable an index.
    [[nodiscard]] std::unique_lock<std::mutex> takeTurn();

private:
    void run(const std::stop_token &stop);
    Result<void> update(std::unique_ptr<SqlConnection> &reader, const std::stop_token &stop);
    Result<bool> indexSome(SqlConnection &reader, const ChannelId &channelId);

    const QString m_database;
    const ContentCodec &m_codec;
    WriterPool &m_writers;
    std::mutex m_nextMutex;
    std::mutex m_stepMutex;
    std::once_flag m_started;
    std::jthread m_thread;
};

} // namespace millrace
