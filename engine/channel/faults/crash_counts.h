// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/message.h"

#include <QFile>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <stop_token>
#include <vector>

namespace millrace {

/// Counts, across restarts, how often a stored message took the process down or hung.
///
/// The count is raised before a script or parser works on the message and lowered afterward, so it
/// stays raised only if the process dies in between. That is too frequent for database commits, and
/// needs to survive only the process, so the counts are in a small file that is never synced. A
/// failed write loses a count and nothing else. Thread-safe.
class CrashCounts
{
public:
    /// The number of unfinished attempts after which a message is set aside.
    static constexpr int limit = 3;

    /// Reads or creates the file. Call once, before any attempt. Fails with Io.
    Result<void> open(const QString &path);

    /// Extends counting to the messages received until `time`. Channels call this when they start,
    /// so that the first attempt at a new message costs nothing.
    void coverUpTo(Timestamp time) { m_coveredUpTo = time; }
    bool covers(const ConnectorMessage &message) const
    {
        return message.receivedDate <= m_coveredUpTo;
    }

    /// Records that this engine began at `time`, after another one that did not shut down.
    void setCrashTime(Timestamp time) { m_crashTime = time; }
    bool followsCrash() const { return m_crashTime != 0; }
    bool precedesCrash(const ConnectorMessage &message) const
    {
        return message.receivedDate < m_crashTime;
    }

    /// Returns whether `message` has used up its attempts.
    bool isExhausted(const ConnectorMessage &message);

    /// Input that was never confirmed comes back as a new message, so each channel's source has a
    /// count too. Returns whether it has reached the limit, in which case the source must not
    /// start.
    bool isSourceExhausted(const ChannelId &channelId);
    /// Raises the count of a source to the limit.
    void exhaustSource(const ChannelId &channelId);
    /// Clears the count of a source.
    void resetSource(const ChannelId &channelId);

private:
    friend class CrashCount;
    struct Record
    {
        QByteArray key; ///< Empty if the record is free.
        int count = 0;
    };
    // These require m_mutex.
    int count(const QByteArray &key) const;
    void setCount(const QByteArray &key, int count);

    std::atomic<Timestamp> m_coveredUpTo = 0;
    std::atomic<Timestamp> m_crashTime = 0;
    std::mutex m_mutex; ///< Guards the members below and the state of all attempts.
    std::condition_variable_any m_lastAttemptEnded;
    int m_lastAttempts = 0; ///< Running attempts that are their message's last.
    QFile m_file;
    std::vector<Record> m_records; ///< In file order.
};

/// Raises the count of a stored message, or of a source, during one attempt to process it.
/// Thread-safe.
class CrashCount
{
public:
    /// Marks, while it exists, that a thread is working on the message or has paused that work.
    class Scope
    {
    public:
        enum Kind { Work = 1, Pause = -1 };
        /// Does nothing if `count` is null.
        Scope(std::shared_ptr<CrashCount> count, Kind kind);
        ~Scope();
        Scope(const Scope &) = delete;
        Scope &operator=(const Scope &) = delete;

    private:
        const std::shared_ptr<CrashCount> m_count;
        const Kind m_kind;
    };

    /// Begins an attempt. A message's last attempt first waits for those of other messages, so that
    /// it is not blamed for their crashes. `counts` must outlive this object.
    CrashCount(CrashCounts &counts, const ConnectorMessage &message, std::stop_token halted);
    /// Begins an attempt that counts for a channel's source. Only one may run at a time.
    CrashCount(CrashCounts &counts, const ChannelId &channelId, std::stop_token halted);
    /// Begins an attempt that counts for a source's input with this `content`. A crash during the
    /// last attempt exhausts the source.
    CrashCount(CrashCounts &counts, const ChannelId &channelId, const QByteArray &content,
               std::stop_token halted);

    /// Returns whether the message has used up its attempts and must not be processed.
    bool isExhausted() const { return m_earlier >= CrashCounts::limit; }
    /// Only the first call counts. Success clears the count. Failure adds to it if a halt ended
    /// long-running work.
    void end(const Result<void> &outcome);

private:
    CrashCount(QByteArray key, CrashCounts &counts, std::stop_token halted);
    bool isLast() const { return m_earlier == CrashCounts::limit - 1; }
    void addWorkers(int change);
    void detectHang();

    CrashCounts &m_counts;
    const QByteArray m_key;
    QByteArray m_sourceKey; ///< Set if a crash exhausts that source.
    const std::stop_token m_halted;
    int m_earlier = 0;
    int m_workers = 0;
    std::chrono::steady_clock::time_point m_workingSince;
    bool m_hung = false;
    bool m_ended = false;
};

} // namespace millrace
