// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/queue_buffer.h"

#include "engine/base/check.h"
#include "engine/model/message/run_record.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr int defaultCapacity = 1000;

int capacityOf(const QueueBuffer::Options &options)
{
    return options.capacity > 0 ? options.capacity : defaultCapacity;
}

// The buckets together may hold twice the capacity, so that an unevenly distributed page still
// fits.
qint64 shareOf(qint64 whole, int buckets)
{
    return std::max<qint64>(1, buckets > 1 ? 2 * whole / buckets : whole);
}

qint64 bytesOf(const ConnectorMessage &message)
{
    qint64 bytes = 0;
    for (const auto *content :
         {&message.raw, &message.transformed, &message.encoded, &message.sent}) {
        if (*content)
            bytes += (*content)->data.size();
    }
    // Deferred content keeps its input and its output.
    return message.deferredTransformed ? 2 * bytes : bytes;
}

} // namespace

QueueBuffer::QueueBuffer(Options options)
    : m_options(std::move(options)),
      m_share(size_t(shareOf(capacityOf(m_options), m_options.buckets))),
      m_shareBytes(shareOf(m_options.maxBytes, m_options.buckets)),
      m_buckets(size_t(m_options.buckets))
{}

Result<void> QueueBuffer::start(const QueueExtent &extent, const ReadPage &read)
{
    std::unique_lock lock(m_mutex);
    forgetAll();
    m_setAside.clear();
    m_unloadedCount = extent.count;
    m_highest = std::max({m_highest, extent.highest * queuePlacesPerId, extent.highestGivenPlace});
    return readRows(lock, m_buckets.front(), read);
}

std::optional<QueuePlace> QueueBuffer::reservePlaceAtEnd(MessageId messageId)
{
    const std::lock_guard lock(m_mutex);
    if (messageId * queuePlacesPerId >= m_highest)
        return std::nullopt;
    return ++m_highest;
}

void QueueBuffer::add(ConnectorMessage message)
{
    const int number = bucketOf(message);
    const MessageId id = message.messageId;
    const QueuePlace place = message.placeInQueue();
    {
        const std::lock_guard lock(m_mutex);
        Bucket &bucket = m_buckets[size_t(number)];
        m_highest = std::max(m_highest, place);
        endWithdrawal(id);
        if (m_held.contains(id) && runOf(message).replaces.empty())
            return;
        if (m_held.erase(id) > 0 && m_isReading)
            m_gone.insert(id);
        if (isInMemory(id, place))
            return; // A page read after the commit already contained it.
        if (bucket.covers(place)) {
            put(bucket, std::move(message));
        } else {
            ++m_unloadedCount;
            if (m_isReading)
                m_late.push_back({id, place, number});
        }
    }
    m_changed.notify_all();
}

Result<std::optional<QueueBuffer::Taken>> QueueBuffer::acquire(int number, const ReadPage &read,
                                                               std::stop_token stop,
                                                               std::chrono::milliseconds timeout)
{
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    std::unique_lock lock(m_mutex);
    Bucket &bucket = m_buckets[size_t(number)];
    while (!stop.stop_requested()) {
        if (m_isPaused) {
            if (!m_changed.wait_until(lock, stop, deadline, [this] { return !m_isPaused; }))
                break;
            continue;
        }
        if (const auto found = next(bucket); found != bucket.waiting.end()) {
            MILLRACE_CHECK(bucket.covers(found->first)
                           && !m_taken.contains(found->second.messageId));
            Taken taken{found->second, bucket.round};
            erase(bucket, found);
            m_taken.insert(taken.message.messageId);
            return std::optional(std::move(taken));
        }
        if (isRoundOver(bucket)) {
            startRound(bucket);
            continue;
        }
        const auto mayRead = [this, &bucket] { return hasUnreadRows(bucket) && !m_isReading; };
        if (mayRead()) {
            RETURN_IF_ERROR(readRows(lock, bucket, read));
            continue;
        }
        const bool continues = m_changed.wait_until(lock, stop, deadline, [&] {
            return next(bucket) != bucket.waiting.end() || isRoundOver(bucket) || mayRead();
        });
        if (!continues)
            break;
    }
    return std::optional<Taken>();
}

void QueueBuffer::finish(MessageId messageId)
{
    {
        const std::lock_guard lock(m_mutex);
        m_taken.erase(messageId);
        if (m_isReading)
            m_gone.insert(messageId);
    }
    m_changed.notify_all();
}

void QueueBuffer::setAside(MessageId messageId)
{
    {
        const std::lock_guard lock(m_mutex);
        m_setAside.insert(messageId);
    }
    finish(messageId);
}

void QueueBuffer::requeue(ConnectorMessage message)
{
    const int number = bucketOf(message);
    const MessageId id = message.messageId;
    const QueuePlace place = message.placeInQueue();
    {
        const std::lock_guard lock(m_mutex);
        m_taken.erase(id);
        Bucket &bucket = m_buckets[size_t(number)];
        if (m_options.order == Order::Rotating) {
            bucket.position = std::max(bucket.position, place);
            if (bucket.roundEnd == 0)
                bucket.roundEnd = m_highest;
        }
        if (isKeptOut(id)) {
            if (m_isReading)
                m_gone.insert(id);
        } else if (bucket.covers(place)) {
            put(bucket, std::move(message));
        } else {
            ++m_unloadedCount;
            if (m_isReading) { // The page being read may contain a stale copy of the row.
                m_gone.insert(id);
                if (place >= bucket.missingFrom)
                    m_late.push_back({id, place, number});
            }
        }
    }
    m_changed.notify_all();
}

bool QueueBuffer::waitHolding(MessageId messageId, std::stop_token stop,
                              std::chrono::milliseconds duration)
{
    std::unique_lock lock(m_mutex);
    const bool isWithdrawn = m_changed.wait_for(lock, stop, duration,
                                                [this, messageId] { return isKeptOut(messageId); });
    return !isWithdrawn && !stop.stop_requested();
}

Result<std::optional<ConnectorMessage>> QueueBuffer::readRow(MessageId messageId,
                                                             const ReadPage &read) const
{
    ASSIGN_OR_RETURN(auto rows,
                     read({.channelId = m_options.channelId,
                           .metaDataId = m_options.metaDataId,
                           .status = m_options.status,
                           .after = messageId - 1,
                           .upTo = messageId}));
    return rows.empty() ? std::nullopt : std::optional(std::move(rows.front()));
}

void QueueBuffer::invalidate()
{
    {
        const std::lock_guard lock(m_mutex);
        forgetAll();
    }
    m_changed.notify_all();
}

bool QueueBuffer::withdraw(MessageId messageId, std::stop_token stop)
{
    std::unique_lock lock(m_mutex);
    m_withdrawn.insert(messageId);
    unbuffer(messageId);
    m_changed.notify_all();
    return m_changed.wait(lock, stop, [this, messageId] { return !m_taken.contains(messageId); });
}

bool QueueBuffer::isWithdrawn(MessageId messageId) const
{
    const std::lock_guard lock(m_mutex);
    return isKeptOut(messageId);
}

void QueueBuffer::readmit(MessageId messageId)
{
    const std::lock_guard lock(m_mutex);
    endWithdrawal(messageId);
}

bool QueueBuffer::hold(std::span<const MessageId> messageIds, std::stop_token stop)
{
    std::unique_lock lock(m_mutex);
    for (const MessageId id : messageIds) {
        m_held.insert(id);
        unbuffer(id);
    }
    m_changed.notify_all();
    return m_changed.wait(lock, stop, [&] {
        return std::ranges::none_of(messageIds,
                                    [this](MessageId id) { return m_taken.contains(id); });
    });
}

void QueueBuffer::release(std::span<const MessageId> messageIds)
{
    {
        const std::lock_guard lock(m_mutex);
        size_t released = 0;
        for (const MessageId id : messageIds)
            released += m_held.erase(id);
        if (released == 0)
            return;
        forgetAll();
    }
    m_changed.notify_all();
}

bool QueueBuffer::pause(std::stop_token stop)
{
    std::unique_lock lock(m_mutex);
    if (!m_changed.wait(lock, stop, [this] { return !m_isPaused; }))
        return false;
    m_isPaused = true;
    return true;
}

void QueueBuffer::resume()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isPaused = false;
    }
    m_changed.notify_all();
}

bool QueueBuffer::waitUntilIdle(std::stop_token stop)
{
    std::unique_lock lock(m_mutex);
    return m_changed.wait(lock, stop, [this] { return m_taken.empty(); });
}

qint64 QueueBuffer::size() const
{
    const std::lock_guard lock(m_mutex);
    return waitingCount() + qint64(m_taken.size()) + m_unloadedCount;
}

bool QueueBuffer::isEmpty() const
{
    const std::lock_guard lock(m_mutex);
    return isDrained();
}

bool QueueBuffer::waitUntilEmpty(std::chrono::steady_clock::time_point deadline,
                                 std::stop_token stop)
{
    std::unique_lock lock(m_mutex);
    return m_changed.wait_until(lock, stop, deadline, [this] { return isDrained(); });
}

bool QueueBuffer::waitUntilAbsent(MessageId messageId,
                                  std::chrono::steady_clock::time_point deadline,
                                  std::stop_token stop)
{
    std::unique_lock lock(m_mutex);
    return m_changed.wait_until(lock, stop, deadline, [this, messageId] {
        return !isInMemory(messageId, messageId * queuePlacesPerId) && !isKeptOut(messageId)
            && !m_setAside.contains(messageId) && !m_isPaused && hasAllRows();
    });
}

bool QueueBuffer::isDrained() const
{
    return !m_isPaused && m_held.empty() && m_taken.empty() && waitingCount() == 0 && hasAllRows();
}

int QueueBuffer::bucketOf(const ConnectorMessage &message) const
{
    return m_options.buckets > 1 ? m_options.bucketOf(message) : 0;
}

// Searches all buckets, because the message's assignment value may have changed.
bool QueueBuffer::isInMemory(MessageId id, QueuePlace place) const
{
    return m_taken.contains(id)
        || std::any_of(m_buckets.begin(), m_buckets.end(),
                       [place](const Bucket &bucket) { return bucket.waiting.contains(place); });
}

void QueueBuffer::unbuffer(MessageId id)
{
    for (Bucket &bucket : m_buckets) {
        const auto found = std::ranges::find(bucket.waiting, id,
                                             [](const auto &row) { return row.second.messageId; });
        if (found != bucket.waiting.end())
            erase(bucket, found);
    }
}

void QueueBuffer::endWithdrawal(MessageId id)
{
    if (m_withdrawn.erase(id) > 0 && m_isReading)
        m_gone.insert(id); // The page being read may contain the old row.
}

QueueBuffer::Waiting::iterator QueueBuffer::next(Bucket &bucket) const
{
    const auto found = bucket.waiting.upper_bound(bucket.position);
    const bool isInRound = bucket.roundEnd == 0 || found == bucket.waiting.end()
        || found->first <= bucket.roundEnd;
    return isInRound ? found : bucket.waiting.end();
}

// Returns whether the database has more rows for this bucket (during rotation, in the current
// pass).
bool QueueBuffer::hasUnreadRows(const Bucket &bucket) const
{
    return bucket.missingFrom != nowhere
        && (bucket.roundEnd == 0 || bucket.missingFrom <= bucket.roundEnd);
}

bool QueueBuffer::isRoundOver(Bucket &bucket) const
{
    return bucket.position > 0 && next(bucket) == bucket.waiting.end() && !hasUnreadRows(bucket);
}

void QueueBuffer::startRound(Bucket &bucket)
{
    if (bucket.missingUpTo > 0) {
        forgetFrom(bucket, 1);
        bucket.missingUpTo = 0;
    }
    bucket.position = 0;
    bucket.roundEnd = 0;
    ++bucket.round;
}

// Evicts the highest places when full, so that the buffered range has no gaps.
void QueueBuffer::put(Bucket &bucket, ConnectorMessage message)
{
    const QueuePlace place = message.placeInQueue();
    MILLRACE_CHECK(bucket.covers(place) && !isInMemory(message.messageId, place));
    bucket.bytes += bytesOf(message);
    bucket.waiting.emplace(place, std::move(message));
    while (bucket.waiting.size() > 1
           && (bucket.waiting.size() > m_share || bucket.bytes > m_shareBytes))
        forgetFrom(bucket, bucket.waiting.rbegin()->first);
}

void QueueBuffer::erase(Bucket &bucket, Waiting::iterator which)
{
    bucket.bytes -= bytesOf(which->second);
    MILLRACE_CHECK(bucket.bytes >= 0);
    bucket.waiting.erase(which);
}

void QueueBuffer::forgetFrom(Bucket &bucket, QueuePlace place)
{
    for (auto row = bucket.waiting.lower_bound(place); row != bucket.waiting.end();
         ++m_unloadedCount)
        erase(bucket, row++);
    bucket.missingFrom = std::min(bucket.missingFrom, place);
}

// Frees space for the rest of a round that is longer than the buffer.
void QueueBuffer::forgetTurned(Bucket &bucket)
{
    for (auto row = bucket.waiting.begin();
         row != bucket.waiting.end() && row->first <= bucket.position; ++m_unloadedCount)
        erase(bucket, row++);
    bucket.missingUpTo = std::max(bucket.missingUpTo, bucket.position);
}

void QueueBuffer::forgetAll()
{
    for (Bucket &bucket : m_buckets) {
        m_unloadedCount += qint64(bucket.waiting.size());
        const int round = bucket.round;
        bucket = Bucket();
        bucket.round = round;
    }
    ++m_generation;
}

Result<void> QueueBuffer::readRows(std::unique_lock<std::mutex> &lock, Bucket &bucket,
                                   const ReadPage &read)
{
    if (bucket.position > 0)
        forgetTurned(bucket);
    ConnectorMessageQuery query;
    query.channelId = m_options.channelId;
    query.metaDataId = m_options.metaDataId;
    query.status = m_options.status;
    query.afterPlace = bucket.missingFrom - 1;
    query.after = *query.afterPlace / queuePlacesPerId;
    query.limit = capacityOf(m_options);
    query.maxBytes = m_options.maxBytes;

    m_isReading = true;
    m_gone.clear();
    m_late.clear();
    const int generation = m_generation;
    lock.unlock();
    auto page = read(query);
    std::vector<Row> rows;
    if (page) {
        for (ConnectorMessage &message : *page) {
            const int number = bucketOf(message);
            rows.push_back({std::move(message), number});
        }
    }
    lock.lock();
    m_isReading = false;
    m_changed.notify_all();
    if (!page)
        return page.error();
    if (generation == m_generation)
        merge(std::move(rows), *query.afterPlace);
    return {};
}

// A page holds all rows above `after` up to its last row. Only an empty page marks the end, because
// pages are also limited by size in bytes.
void QueueBuffer::merge(std::vector<Row> rows, QueuePlace after)
{
    const QueuePlace end = rows.empty() ? nowhere : rows.back().message.placeInQueue() + 1;
    for (Bucket &bucket : m_buckets) {
        if (bucket.missingFrom > after) // Otherwise rows before this page are still missing.
            bucket.missingFrom = std::max(bucket.missingFrom, end);
    }

    for (Row &row : rows) {
        const MessageId id = row.message.messageId;
        const QueuePlace place = row.message.placeInQueue();
        Bucket &bucket = m_buckets[size_t(row.bucket)];
        m_highest = std::max(m_highest, place);
        if (!bucket.covers(place) || isInMemory(id, place) || m_gone.contains(id) || isKeptOut(id)
            || m_setAside.contains(id))
            continue;
        m_unloadedCount = std::max<qint64>(0, m_unloadedCount - 1);
        put(bucket, std::move(row.message));
    }

    // These rows were committed after the page was read and may fall within its range, so read
    // again from there.
    for (const auto &[id, place, number] : m_late) {
        Bucket &bucket = m_buckets[size_t(number)];
        if (bucket.covers(place) && !isInMemory(id, place) && !isKeptOut(id))
            forgetFrom(bucket, place);
    }

    if (hasAllRows())
        m_unloadedCount = 0;
}

qint64 QueueBuffer::waitingCount() const
{
    qint64 count = 0;
    for (const Bucket &bucket : m_buckets)
        count += qint64(bucket.waiting.size());
    return count;
}

bool QueueBuffer::hasAllRows() const
{
    return std::all_of(m_buckets.begin(), m_buckets.end(), [](const Bucket &bucket) {
        return bucket.missingFrom == nowhere && bucket.missingUpTo == 0;
    });
}

} // namespace millrace
