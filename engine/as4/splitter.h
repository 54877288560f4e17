// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/outbound.h"

namespace millrace::as4 {

/// Packages large outbound messages and cuts them into fragments (ebMS 3.0 Part 2, section 4).
class Splitter
{
public:
    /// The arguments must outlive this object.
    Splitter(const MshOptions &options, TransferTable &table, Outbound &outbound)
        : m_options(options), m_table(table), m_outbound(outbound)
    {}

    /// Adds a job for the oldest message of each profile that is not split yet. Needs the lock.
    void plan(Jobs &jobs);

private:
    Result<void> split(TransferId id, const std::stop_token &stop);
    Result<void> writeFragments(Change &change, const Agreement &agreement,
                                const std::stop_token &stop) const;

    const MshOptions &m_options;
    TransferTable &m_table;
    Outbound &m_outbound;
};

} // namespace millrace::as4
