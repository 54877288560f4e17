// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/puller.h"

namespace millrace::as4 {

/// Sends the stored receipts, errors and notifications, in order for each target. The methods need
/// the table's lock.
class Outbox
{
public:
    /// The arguments must outlive this object.
    Outbox(const MshOptions &options, TransferTable &table, Puller &puller)
        : m_options(options), m_table(table), m_puller(puller)
    {}

    void plan(Jobs &jobs);
    void retryNow();
    /// If `transfer` has ended but its receipt waits for a retry, sets the time of that as `due`.
    void setDueOfReceipt(Transfer &transfer) const;

private:
    struct Attempts
    {
        Timestamp due = 0;
        qint64 failures = 0;
        bool isBusy = false;
    };

    void run(const OutboxItem &item, qint64 failures, const std::stop_token &stop);
    /// These return the milliseconds until the next attempt, or nothing if the item is gone.
    std::optional<qint64> sendNotification(const OutboxItem &item, qint64 failures,
                                           const std::stop_token &stop);
    std::optional<qint64> sendSignal(const OutboxItem &item, qint64 failures,
                                     const std::stop_token &stop);
    Result<Packed> packItem(const OutboxItem &item, const Agreement &agreement);

    const MshOptions &m_options;
    TransferTable &m_table;
    Puller &m_puller;
    std::map<TransferTable::OutboxLane, Attempts> m_attempts;
};

} // namespace millrace::as4
