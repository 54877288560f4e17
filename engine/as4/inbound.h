// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/transfer_table.h"

namespace millrace::as4 {

/// How long the record of a refused message or a failed pull request is kept, in milliseconds.
inline constexpr qint64 refusalRetention = qint64(7) * 24 * 3'600'000;

/// Verifies and stores the user messages and fragments that are pushed to us or that we pull.
///
/// accept() takes the table's lock. The other methods need it.
class Inbound
{
public:
    /// The arguments must outlive this object.
    Inbound(const MshOptions &options, TransferTable &table) : m_options(options), m_table(table) {}

    struct Accepted
    {
        TransferId transfer = 0;
        bool isNew = false; ///< Otherwise it had been received before.
        Package response = {}; ///< For a pushed message. It may be empty.
    };
    /// Returns once the message is on disk. A fault in an authentic pulled message is also pushed
    /// to the partner.
    Result<Accepted, Fault> accept(Incoming &incoming, const Agreement &agreement,
                                   const Consumer &consumer);
    /// Returns the fault for a message that Consumer::canStore() has declined.
    static Fault unstorableFault();

    /// Whether an error is for the outbox, or goes back in the HTTP response.
    enum class Reporting { Push, Response };
    /// Records a message as a rejected transfer, with only its envelope, unless there are too many.
    /// An `explanation` replaces the text of `fault` in the record, and is never sent.
    void recordRefusal(const Incoming &incoming, const Agreement &agreement, const Fault &fault,
                       Reporting reporting, const QString &explanation = {});
    /// Ends a transfer with `fault`. Its fragments are then deleted.
    void reject(Change &change, const Agreement &agreement, const Fault &fault,
                Reporting reporting) const;
    /// Rejects a group whose join timeout has passed.
    Result<void> expire(const Record &record, const Agreement &agreement);
    /// Puts the transfer's receipt into the outbox, unless it is there.
    void queueReceipt(Change &change) const;
    /// Notes that the message of a transfer has arrived again.
    static void noteDuplicate(Change &change);

private:
    Result<Accepted, Fault> acceptWhole(const UserMessage &message, const QByteArray &envelope,
                                        const std::vector<Reference> &references,
                                        const Agreement &agreement);
    Result<Accepted, Fault> acceptFragment(const Message &message, const QString &identity,
                                           const QByteArray &envelope,
                                           const std::vector<Reference> &references,
                                           const Agreement &agreement);
    Result<bool, Fault> addFragment(Change &change, const Message &message, const QString &identity,
                                    const Agreement &agreement);

    const MshOptions &m_options;
    TransferTable &m_table;
    /// For each profile, those of the last hour that were recorded.
    std::map<QString, std::deque<Timestamp>> m_refusals;
};

} // namespace millrace::as4
