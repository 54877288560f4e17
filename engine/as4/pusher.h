// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/outbound.h"
#include "engine/as4/receipts.h"

namespace millrace::as4 {

/// Posts the fragments and unsplit messages of each push profile, one transfer after the other.
class Pusher
{
public:
    /// The arguments must outlive this object.
    Pusher(const MshOptions &options, TransferTable &table, Outbound &outbound)
        : m_options(options), m_table(table), m_outbound(outbound)
    {}

    /// Adds a job for each request that can start. Needs the lock.
    void plan(Jobs &jobs);

private:
    Result<void> push(const Record &record, qint64 number, const Agreement &agreement,
                      const std::stop_token &stop);
    Result<void> applyAnswer(Change &change, qint64 number, const Agreement &agreement,
                             const Packed &sent, const Answer &answer) const;
    void retryLater(Change &change, qint64 number, const Agreement &agreement,
                    const QString &problem, Timestamp notBefore = 0) const;

    const MshOptions &m_options;
    TransferTable &m_table;
    Outbound &m_outbound;
};

} // namespace millrace::as4
