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
    /// Makes all items due, and returns their number.
    qint64 retryNow();
    /// Queues the receipts again that were given up, for `profile`, or for all if it is empty.
    /// Fails like TransferTable::commit().
    Result<void> queueFailedReceipts(const QString &profile);
    /// If `transfer` has ended but its receipt waits for a retry, sets the time of that as `due`.
    void setDueOfReceipt(Transfer &transfer) const;

private:
    struct Attempts
    {
        Timestamp due = 0;
        qint64 failures = 0;
        bool isBusy = false;
    };

    bool isWaitingReceipt(const Transfer &transfer) const;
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
