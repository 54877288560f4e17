// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/content/content_codec.h"

#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

namespace millrace {

class SqlConnection;
class SqlMessageStore;

/// Shows standbys that the engine on a PostgreSQL database is alive, and notices when the engine
/// has lost the database to another one. See docs/reference/high_availability.md.
///
/// No commit depends on this class or on a clock; see database_claim.h. It is there so that a
/// replaced engine also stops listening, polling and sending.
class Heartbeat
{
public:
    /// How long after its last beat an engine gives up, if a standby was watching then.
    static constexpr std::chrono::seconds lease{4};

    /// Called at most once, on one of this object's threads.
    using FencedHandler = std::function<void(const Error &)>;

    /// Starts to beat for the run that has opened `store`, which need not outlive the result.
    /// Without a handler, a takeover is only logged. Fails with the store's errors.
    static Result<std::unique_ptr<Heartbeat>> start(SqlMessageStore &store, FencedHandler onFenced);

    /// Returns whether a standby was watching at the last beat. Thread-safe.
    bool hasStandby();

private:
    using Clock = std::chrono::steady_clock;

    Heartbeat(QString database, ContentCodec codec, QString runId, FencedHandler onFenced);
    void beatUntilFenced(const std::stop_token &stop);
    // Returns once the connection fails, or `stop` is requested.
    void beatOn(SqlConnection &connection, const std::stop_token &stop);
    void pause(const std::stop_token &stop);
    void watchLease(const std::stop_token &stop);
    void reportFenced(const Error &error);

    const QString m_database;
    const ContentCodec m_codec;
    const QString m_runId;
    const FencedHandler m_onFenced;
    std::once_flag m_reported;
    std::mutex m_mutex;
    std::condition_variable_any m_changed;
    std::optional<Clock::time_point> m_leaseEnd; // Empty without a standby. Guarded by m_mutex.
    std::jthread m_watchdog; // Separate, because a beat blocks while the network drops packets.
    std::jthread m_beater;
};

} // namespace millrace
