// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/inbound.h"
#include "engine/as4/receipts.h"

namespace millrace::as4 {

/// Joins complete groups of fragments, and ends those whose join timeout has passed.
class Joiner
{
public:
    /// The arguments must outlive this object.
    Joiner(const MshOptions &options, TransferTable &table, Inbound &inbound)
        : m_options(options), m_table(table), m_inbound(inbound)
    {}

    /// Adds the jobs that are due. Needs the lock.
    void plan(Jobs &jobs);

private:
    struct Joined
    {
        UserMessage message;
        QByteArray envelope;
        SourceDigests digests;
    };

    Result<void> expire(TransferId id);
    Result<void> join(const Record &record, const std::stop_token &stop);
    Result<Blob, Fault> concatenate(const Record &record, const Policy &policy,
                                    const Resources &resources) const;
    Result<Joined, Fault> unpackSource(const Record &record, const Agreement &agreement,
                                       const std::stop_token &stop) const;
    Result<void> store(Change change, const Joined &joined, const Agreement &agreement);

    const MshOptions &m_options;
    TransferTable &m_table;
    Inbound &m_inbound;
};

} // namespace millrace::as4
