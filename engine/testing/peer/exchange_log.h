// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/test_peer.h"

#include <deque>
#include <mutex>

namespace millrace {

/// Keeps the latest exchanges of a TestListener in memory. Thread-safe; cannot fail.
class ExchangeLog
{
public:
    /// Adds an exchange and sets its number if that is zero, and otherwise replaces the earlier
    /// state of the exchange. Record each exchange as finished only once.
    void record(TestExchange &exchange);
    /// Returns what has changed since `revision`.
    TestListenerNews since(qint64 revision) const;

private:
    struct Entry
    {
        qint64 revision = 0;
        TestExchange exchange;
    };

    mutable std::mutex m_mutex; ///< Guards the members below.
    std::deque<Entry> m_entries; ///< By revision.
    qint64 m_revision = 0;
    qint64 m_count = 0;
    qint64 m_finishedCount = 0;
};

} // namespace millrace
