// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/outbound.h"

#include <variant>

namespace millrace::as4 {

/// Answers pull requests (ebMS 3.0 Core, section 3; Part 2, section 5.1). Thread-safe.
class PullResponder
{
public:
    /// The arguments must outlive this object.
    PullResponder(const MshOptions &options, TransferTable &table, Outbound &outbound)
        : m_options(options), m_table(table), m_outbound(outbound)
    {}

    /// Responds with a message or fragment. Otherwise it returns the fault to respond with, which
    /// is EmptyMessagePartitionChannel if there is nothing to pull.
    Result<std::monostate, Fault> respond(Incoming &incoming, const Consumer &consumer,
                                          const Request &request);

private:
    struct Lease
    {
        Record record;
        qint64 number;
        Agreement agreement;
    };

    struct Authorization
    {
        std::vector<Agreement> agreements = {};
        std::set<QString> singleUseIds = {}; ///< The message ID and the password digests.
        Timestamp created = 0; ///< The earliest time in the request and its tokens.
        Timestamp latest = 0; ///< The latest of those times.
    };

    Result<Authorization, Fault> authorize(Incoming &incoming, const Consumer &consumer);
    bool isFresh(const Signal &signal, const std::set<QString> &ids);
    Result<bool> isNewSinceStart(const Authorization &authorized);
    Result<std::optional<Lease>> lease(const PullRequest &pull, const Agreement &agreement);
    Result<void> confirmEarlier(TransferId id, const PullRequest &pull, const Agreement &agreement);
    Result<void> conclude(const Lease &lease, const Result<Packed> &packed,
                          const Result<void> &written);

    const MshOptions &m_options;
    TransferTable &m_table;
    Outbound &m_outbound;
    // Guarded by the table's lock:
    Timestamp m_remembersSince = m_options.now();
    /// The latest time of a request that lay ahead of our clock.
    struct TimeAhead
    {
        Timestamp beforeStart = 0;
        Timestamp stored = 0;
    };
    std::map<QString, TimeAhead> m_timesAhead; ///< By profile. Loaded on first use.
    std::set<QString> m_recentIds;
    std::deque<std::pair<Timestamp, QString>> m_recentRequests;
};

} // namespace millrace::as4
