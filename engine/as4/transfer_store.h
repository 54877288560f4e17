// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/record.h"
#include "engine/model/monitoring/undelivered.h"

#include <set>

namespace millrace {
class SqlConnection;
}

namespace millrace::as4 {

/// The AS4 tables. All that partners or messages have supplied is encrypted.
///
/// Thread-safe. Methods block, and fail with Io, Busy or Corrupt.
class TransferStore
{
public:
    /// The arguments must outlive this object.
    TransferStore(WriterPool &writers, const ContentCodec &codec)
        : m_writers(writers), m_codec(codec)
    {}

    struct Pending
    {
        std::vector<TransferId> transfers;
        std::vector<OutboxItem> outbox; ///< Oldest first. Damaged ones are left out.
        TransferId lastTransfer = 0;
        qint64 lastSerial = 0; ///< The highest ID of an event or outbox item.
    };
    Result<Pending> pending() const;
    /// Counts the unfinished and the failed transfers of each profile. Does not pause the writers.
    static Result<std::vector<UndeliveredItem>> undelivered(SqlConnection &connection);
    /// Returns the newest of the failed transfers that undelivered() counts for `profile`, newest
    /// first.
    static Result<std::vector<TransferId>> newestFailures(SqlConnection &connection,
                                                          const QString &profile, int limit);
    /// Returns the failed transfers whose message has been sent again, or resolved by a user.
    Result<std::set<TransferId>> resolved() const;

    /// Everything in `change` must have its ID. Also deletes the outbox item `sentItem`.
    Result<void> commit(const Change &change, qint64 sentItem = 0);
    Result<void> removeOutboxItem(qint64 id);
    Result<void> remove(TransferId id);
    /// Returns some of the transfers that have expired.
    Result<std::vector<TransferId>> expired(Timestamp now) const;

    enum class Key { Id, Message, Group };
    Result<std::optional<Record>> find(Key key, const QVariant &value) const;
    Result<Fragments> fragments(TransferId id) const;
    Result<std::vector<Transfer>> transfers(const TransferQuery &query) const;
    /// See TransferDetail::events.
    Result<std::vector<Event>> events(TransferId id) const;
    /// Also fails with NotFound.
    Result<QByteArray> envelope(TransferId id, qint64 eventId) const;

private:
    Result<std::vector<Transfer>> searchTransfers(TransferQuery query) const;
    Result<QByteArray> seal(const char *table, qint64 id, const QByteArray &value) const;
    Result<QByteArray> unseal(const char *table, qint64 id, const QVariant &stored) const;

    WriterPool &m_writers;
    const ContentCodec &m_codec;
};

} // namespace millrace::as4
