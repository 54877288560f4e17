// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/transfer_table.h"

#include <variant>

namespace millrace::as4 {

/// The life of outbound transfers from submission to receipt. Splitter, Pusher and PullResponder do
/// the work in between.
///
/// Methods that take a Change, and plan(), need the table's lock. The others take it.
class Outbound
{
public:
    /// The arguments must outlive this object.
    Outbound(const MshOptions &options, TransferTable &table) : m_options(options), m_table(table)
    {}

    /// See the methods of Msh.
    Result<TransferId> submit(const Submission &submission);
    Result<void> resubmit(TransferId id, Resubmission how);
    Result<qint64> resubmitFailed(const QString &profile);
    Result<void> cancel(TransferId id);
    Result<void> remove(TransferId id);

    /// Adds the jobs for receipts that are overdue.
    void plan(Jobs &jobs);
    /// Handles a receipt or error that was pushed to `consumer`. A fault is for the sender.
    Result<std::monostate, Fault> acceptSignal(Incoming &incoming, const Consumer &consumer);

    /// Packs a fragment or the unsplit message. What a receipt for the latter must acknowledge is
    /// stored first, since the receipt can overtake the response.
    Result<Packed> packForSending(const Record &record, qint64 number, const Agreement &agreement,
                                  const std::stop_token &stop);
    /// Returns the message ID of a fragment or of the unsplit message.
    static QString messageIdOf(const Record &record, qint64 number);
    /// Returns the transfer unless it has ended or restarted since it was `record`. Needs the
    /// lock.
    TransferTable::Active *unchanged(const Record &record);

    /// Makes `count` fragments ready to be pushed or pulled.
    static void beginTransmission(Change &change, const Agreement &agreement, qint64 count);
    /// Marks a fragment as sent, and the transfer if that was the last one.
    void markSent(Change &change, const Agreement &agreement, qint64 number) const;
    /// Splits the message again if the partner's join has timed out or lacked space, and
    /// otherwise fails the transfer. `error` is null if the partner has refused without an ebMS
    /// error.
    void applyRefusal(Change &change, const Agreement &agreement, const QString &problem,
                      const ErrorReport *error) const;
    /// Acknowledges the transfer, or fails it if the authenticated receipt is invalid.
    void applyReceipt(Change &change, const Agreement &agreement, const Incoming &receipt) const;
    void fail(Change &change, const Agreement &agreement, const QString &problem) const;

private:
    Result<void> handleMissingReceipt(TransferId id);
    void repeatOrFail(Change &change, const Agreement &agreement, const QString &problem) const;
    static void begin(Change &change, const Agreement &agreement);
    Result<std::optional<Record>> findByReference(const QString &messageId);
    Result<void> restart(TransferId id, Resubmission how);
    Result<Record> getFailed(TransferId id);

    const MshOptions &m_options;
    TransferTable &m_table;
};

} // namespace millrace::as4
