// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/peer/exchange_log.h"

namespace millrace {

void ExchangeLog::record(TestExchange &exchange)
{
    constexpr size_t maxEntries = 1000;
    constexpr qint64 maxBytes = 64 << 20;
    const std::lock_guard lock(m_mutex);
    if (exchange.number == 0)
        exchange.number = ++m_count;
    m_finishedCount += exchange.isFinished ? 1 : 0;
    std::erase_if(m_entries, [&exchange](const Entry &entry) {
        return entry.exchange.number == exchange.number;
    });
    m_entries.push_back({++m_revision, exchange});
    size_t kept = 0;
    qint64 bytes = 0;
    for (auto entry = m_entries.rbegin();
         entry != m_entries.rend() && kept < maxEntries && bytes < maxBytes; ++entry, ++kept)
        bytes += entry->exchange.message.bytes.size() + entry->exchange.message.content.size();
    m_entries.erase(m_entries.begin(), m_entries.end() - std::ptrdiff_t(kept));
}

TestListenerNews ExchangeLog::since(qint64 revision) const
{
    const std::lock_guard lock(m_mutex);
    TestListenerNews news{{}, m_revision, m_finishedCount};
    for (const Entry &entry : m_entries) {
        if (entry.revision > revision)
            news.exchanges.push_back(entry.exchange);
    }
    return news;
}

} // namespace millrace
