// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/spool/spool.h"
#include "engine/store/write_batch.h"

#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <set>
#include <span>
#include <thread>

namespace millrace {

class ContentCodec;

/// The content of the one row of a streamed attachment.
struct SpoolReference
{
    /// The `segment_id` of such a row. The segments of other attachments count from 1.
    static constexpr int segment = 0;

    QString name;
    qint64 size = 0;

    QByteArray toStored() const;
    static SpoolReference fromStored(const QByteArray &stored);
};

/// Keeps the content of streamed attachments in the spool, and removes it once no row refers to it.
/// See docs/reference/storage.md. Internal to the store.
///
/// A background thread compares a message's names with its rows after each change to them, and all
/// names at the start and once an hour. Thread-safe. The destructor completes the pending checks.
class SpooledAttachments : public std::enable_shared_from_this<SpooledAttachments>
{
    using Clock = std::chrono::steady_clock;
    using Owner = std::pair<QString, MessageId>; ///< The text is a hash of the channel's ID.

public:
    /// Protects the names of one batch from removal until the outcome of its commit is known. Use
    /// it from one thread at a time.
    class Lease
    {
    public:
        Lease() = default;
        ~Lease();
        Q_DISABLE_COPY_MOVE(Lease)

        void setCommitting() { m_outcome = Outcome::Unknown; }
        void setCommitted() { m_outcome = Outcome::Committed; }

    private:
        friend class SpooledAttachments;
        enum class Outcome { NotStored, Unknown, Committed };

        std::weak_ptr<SpooledAttachments> m_parent;
        std::vector<std::pair<Owner, QString>> m_names;
        std::set<Owner> m_changed;
        Outcome m_outcome = Outcome::NotStored;
    };

    /// `spool` and `codec` must outlive this object. No other engine may be using `database`.
    SpooledAttachments(Spool &spool, QString database, const ContentCodec &codec);
    ~SpooledAttachments();

    /// Stores the streamed attachments of `batch` durably, and sets their `content` to a
    /// SpoolReference. Returns null if the batch affects nothing in the spool. Blocks. Fails with
    /// Corrupt if the content is damaged, and otherwise with Io.
    Result<std::unique_ptr<Lease>> keep(WriteBatch &batch);
    /// Reports that the rows of these messages may have been deleted.
    void review(const ChannelId &channelId, std::span<const MessageId> messageIds);
    /// Like review(), for all messages of the channel.
    void reviewChannel(const ChannelId &channelId);

private:
    struct Name
    {
        Clock::time_point protectedUntil = {};
        bool isUnused = false; ///< No row has ever referred to it.
    };

    void release(const Lease &lease);
    void wake(); ///< Needs m_mutex.
    void work(const std::stop_token &stop);
    void findNames();
    void removeUnreferenced(const std::set<Owner> &owners);
    void remove(const Owner &owner, const QString &name);

    Spool &m_spool;
    const QString m_database;
    const ContentCodec &m_codec;

    std::mutex m_mutex; ///< Guards the members below.
    std::condition_variable_any m_changed;
    std::map<Owner, std::map<QString, Name>> m_names;
    std::set<Owner> m_due;
    Clock::time_point m_nextSweep = {};
    bool m_isStarted = false; ///< The thread starts when there first is a name.
    std::jthread m_thread;
};

} // namespace millrace
