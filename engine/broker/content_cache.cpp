// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/content_cache.h"

namespace millrace::broker {

namespace {

// Enough for consumers that keep up. The others get their messages from the disk.
constexpr qint64 maxSpareBytes = 16 << 20;
constexpr size_t maxReadAheadMessages = 64;
constexpr qint64 maxReadAheadBytes = 1 << 20;
// Lets several subscriptions drain at once without evicting each other's messages.
constexpr size_t maxReadAheadBatches = 16;

// Includes the bookkeeping, which outweighs the content of a tiny message.
qint64 memoryFor(const QByteArray &encoded)
{
    return encoded.size() + 200;
}

} // namespace

void ContentCache::pin(Sequence sequence, const QByteArray &encoded)
{
    const auto [item, isNew] = m_items.try_emplace(sequence, Item{encoded});
    if (item->second.pins++ > 0)
        return;
    m_pinnedBytes += memoryFor(item->second.encoded);
    if (!isNew)
        m_spareBytes -= memoryFor(item->second.encoded);
}

void ContentCache::unpin(Sequence sequence)
{
    Item &item = m_items.at(sequence);
    if (--item.pins > 0)
        return;
    m_pinnedBytes -= memoryFor(item.encoded);
    m_spareBytes += memoryFor(item.encoded);
    if (m_spareBytes > maxSpareBytes)
        forget(sequence);
}

void ContentCache::forget(Sequence sequence)
{
    m_readAhead.erase(sequence);
    if (const auto item = m_items.find(sequence); item != m_items.end() && item->second.pins == 0) {
        m_spareBytes -= memoryFor(item->second.encoded);
        m_items.erase(item);
    }
}

Result<QByteArray> ContentCache::content(const Entries &entries, Entries::const_iterator entry)
{
    const Sequence wanted = sequenceOf(entry->first);
    if (const auto item = m_items.find(wanted); item != m_items.end())
        return item->second.encoded;
    if (const auto item = m_readAhead.find(wanted); item != m_readAhead.end())
        return item->second;

    std::vector<BrokerStore::ContentRequest> requests;
    qint64 bytes = 0;
    for (size_t seen = 0; entry != entries.end() && seen < maxReadAheadMessages; ++entry, ++seen) {
        bytes += entry->second.size;
        if (bytes > maxReadAheadBytes && !requests.empty())
            break;
        if (!m_items.contains(sequenceOf(entry->first)))
            requests.push_back({sequenceOf(entry->first), entry->second.size});
    }
    auto contents = m_store.loadContents(requests);
    if (!contents && contents.error().code == ErrorCode::Corrupt) {
        requests.resize(1); // The damaged page may belong to another message.
        contents = m_store.loadContents(requests);
    }
    if (!contents)
        return contents.error();
    if (requests.front().size <= maxReadAheadBytes) {
        qint64 held = 0;
        for (const auto &[sequence, item] : m_readAhead)
            held += item ? item->size() : 0;
        if (m_readAhead.size() >= maxReadAheadBatches * maxReadAheadMessages
            || held > maxSpareBytes)
            m_readAhead.clear();
        for (size_t i = 0; i < requests.size(); ++i)
            m_readAhead.insert_or_assign(requests[i].sequence, (*contents)[i]);
    }
    return contents->front();
}

} // namespace millrace::broker
