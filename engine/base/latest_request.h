// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <utility>

namespace millrace {

/// Tells the result of the latest asynchronous request from those that it has overtaken:
///
///     whenReady(this, search(text), m_search.start().guard([this](const Hits &hits) { ... }));
///
/// It must outlive the use of its tickets, as a member of the context of whenReady() does. Use it
/// on one thread.
class LatestRequest
{
public:
    /// Stands for one request.
    class Ticket
    {
    public:
        /// Returns whether start() or discard() has been called since.
        bool isStale() const { return m_number != m_owner->m_number; }
        /// Returns a function that calls `callback` unless the ticket is stale by then.
        template<typename Callback>
        auto guard(Callback callback) const
        {
            return [ticket = *this, callback = std::move(callback)](auto &&...result) {
                if (!ticket.isStale())
                    callback(std::forward<decltype(result)>(result)...);
            };
        }

    private:
        friend LatestRequest;
        explicit Ticket(const LatestRequest *owner) : m_owner(owner), m_number(owner->m_number) {}

        const LatestRequest *m_owner;
        std::uint64_t m_number;
    };

    LatestRequest() = default;
    LatestRequest(const LatestRequest &) = delete;
    LatestRequest &operator=(const LatestRequest &) = delete;

    /// Makes all tickets stale, and returns a new one.
    Ticket start()
    {
        discard();
        return current();
    }
    /// Returns a ticket for a further part of the latest request.
    Ticket current() const { return Ticket(this); }
    /// Makes all tickets stale.
    void discard() { ++m_number; }

private:
    std::uint64_t m_number = 0;
};

} // namespace millrace
