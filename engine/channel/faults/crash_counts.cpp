// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/faults/crash_counts.h"

#include "engine/base/literals.h"

#include <QCryptographicHash>

#include <algorithm>
#include <unistd.h>

namespace millrace {

namespace {

// A record is a key followed by one byte with the count.
constexpr qsizetype attemptKeyBytes = 15;
constexpr std::chrono::seconds shortestHang{1};
// The attempt ahead may hang, or may be waiting for this one's channel.
constexpr std::chrono::seconds longestWaitForTurn{30};

// Includes the date, because IDs start over when all of a channel's messages are removed.
QByteArray attemptKey(const ConnectorMessage &message)
{
    const QString identity = u"%1 %2 %3 %4"_s.arg(message.messageId)
                                 .arg(message.metaDataId)
                                 .arg(message.receivedDate)
                                 .arg(message.channelId);
    return QCryptographicHash::hash(identity.toUtf8(), QCryptographicHash::Sha256)
        .left(attemptKeyBytes);
}

QByteArray sourceAttemptKey(const ChannelId &channelId)
{
    return QCryptographicHash::hash(channelId.toUtf8(), QCryptographicHash::Sha256)
        .left(attemptKeyBytes);
}

// The checksum is too short to confirm a guess of the content.
QByteArray inputAttemptKey(const ChannelId &channelId, const QByteArray &content)
{
    return sourceAttemptKey(u"%1 %2"_s.arg(channelId).arg(qChecksum(content)));
}

} // namespace

Result<void> CrashCounts::open(const QString &path)
{
    const std::lock_guard lock(m_mutex);
    m_file.setFileName(path);
    if (!m_file.open(QIODevice::ReadWrite, QFileDevice::ReadOwner | QFileDevice::WriteOwner))
        return Error{ErrorCode::Io, u"%1 can't be opened: %2"_s.arg(path, m_file.errorString())};
    const QByteArray bytes = m_file.readAll();
    for (qsizetype at = 0; at + attemptKeyBytes < bytes.size(); at += attemptKeyBytes + 1) {
        const int stored = quint8(bytes[at + attemptKeyBytes]);
        m_records.push_back({stored > 0 ? bytes.mid(at, attemptKeyBytes) : QByteArray(), stored});
    }
    return {};
}

bool CrashCounts::isExhausted(const ConnectorMessage &message)
{
    const std::lock_guard lock(m_mutex);
    return count(attemptKey(message)) >= limit;
}

bool CrashCounts::isSourceExhausted(const ChannelId &channelId)
{
    const std::lock_guard lock(m_mutex);
    return count(sourceAttemptKey(channelId)) >= limit;
}

void CrashCounts::exhaustSource(const ChannelId &channelId)
{
    const std::lock_guard lock(m_mutex);
    setCount(sourceAttemptKey(channelId), limit);
}

void CrashCounts::resetSource(const ChannelId &channelId)
{
    const std::lock_guard lock(m_mutex);
    setCount(sourceAttemptKey(channelId), 0);
}

int CrashCounts::count(const QByteArray &key) const
{
    const auto record = std::ranges::find(m_records, key, &Record::key);
    return record == m_records.end() ? 0 : record->count;
}

void CrashCounts::setCount(const QByteArray &key, int count)
{
    auto record = std::ranges::find(m_records, key, &Record::key);
    if (record == m_records.end()) {
        if (count == 0)
            return;
        record = std::ranges::find(m_records, 0, &Record::count);
        if (record == m_records.end())
            record = m_records.emplace(record);
    }
    *record = {count > 0 ? key : QByteArray(), count};
    const QByteArray bytes = key + char(count);
    [[maybe_unused]] const ssize_t written = ::pwrite(m_file.handle(), bytes.constData(),
                                                      size_t(bytes.size()),
                                                      (record - m_records.begin()) * bytes.size());
}

CrashCount::Scope::Scope(std::shared_ptr<CrashCount> count, Kind kind)
    : m_count(std::move(count)), m_kind(kind)
{
    if (m_count)
        m_count->addWorkers(m_kind);
}

CrashCount::Scope::~Scope()
{
    if (m_count)
        m_count->addWorkers(-m_kind);
}

CrashCount::CrashCount(CrashCounts &counts, const ConnectorMessage &message, std::stop_token halted)
    : CrashCount(attemptKey(message), counts, std::move(halted))
{}

CrashCount::CrashCount(CrashCounts &counts, const ChannelId &channelId, std::stop_token halted)
    : CrashCount(sourceAttemptKey(channelId), counts, std::move(halted))
{}

CrashCount::CrashCount(CrashCounts &counts, const ChannelId &channelId, const QByteArray &content,
                       std::stop_token halted)
    : CrashCount(inputAttemptKey(channelId, content), counts, std::move(halted))
{
    if (isLast() || isExhausted())
        m_sourceKey = sourceAttemptKey(channelId);
}

CrashCount::CrashCount(QByteArray key, CrashCounts &counts, std::stop_token halted)
    : m_counts(counts), m_key(std::move(key)), m_halted(std::move(halted))
{
    std::unique_lock lock(counts.m_mutex);
    m_earlier = counts.count(m_key);
    if (isLast()) {
        counts.m_lastAttemptEnded.wait_for(lock, m_halted, longestWaitForTurn,
                                           [&counts] { return counts.m_lastAttempts == 0; });
        ++counts.m_lastAttempts;
    }
}

void CrashCount::addWorkers(int change)
{
    const std::lock_guard lock(m_counts.m_mutex);
    if (m_ended) // A routed message can outlive the attempt of its halted sender.
        return;
    detectHang();
    if (m_workers == 0)
        m_workingSince = std::chrono::steady_clock::now();
    m_workers += change;
    m_counts.setCount(m_key, m_earlier + (m_workers > 0 ? 1 : 0));
    if (!m_sourceKey.isEmpty())
        m_counts.setCount(m_sourceKey, m_workers > 0 ? CrashCounts::limit : 0);
}

void CrashCount::detectHang()
{
    if (m_workers > 0 && m_halted.stop_requested()
        && std::chrono::steady_clock::now() - m_workingSince >= shortestHang)
        m_hung = true;
}

void CrashCount::end(const Result<void> &outcome)
{
    const std::lock_guard lock(m_counts.m_mutex);
    if (m_ended)
        return;
    detectHang();
    m_ended = true;
    m_counts.setCount(m_key, outcome ? 0 : m_earlier + (m_hung ? 1 : 0));
    if (!m_sourceKey.isEmpty())
        m_counts.setCount(m_sourceKey, 0);
    if (isLast()) {
        --m_counts.m_lastAttempts;
        m_counts.m_lastAttemptEnded.notify_all();
    }
}

} // namespace millrace
