// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// SQL for deleting messages and clearing statistics. Internal to the store.

#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"

#include <map>
#include <span>

namespace millrace {

/// What one call of removeSlice() deleted.
struct RemovedSlice
{
    RemovalCounts counts;
    std::map<MetaDataId, qint64> queued; ///< Deleted QUEUED rows per destination.
};

/// Applies `removal` to `ids`, a subset of `removal.ids`, in a transaction of its own. Call it on
/// the connection's thread. On a database error (Io, Busy, Corrupt) nothing is deleted.
Result<RemovedSlice> removeSlice(const ChannelRows &channel, const MessageRemoval &removal,
                                 std::span<const MessageId> ids);

/// Returns the `AND` terms that restrict the message table, aliased `m`, to the rows that `removal`
/// may delete.
QString removableCondition(LocalChannelId local, const MessageRemoval &removal);

/// Returns the statement that resets the selected counters, or an empty array if none is selected.
QByteArray clearingSql(LocalChannelId local, const ClearStatisticsRequest &clearing);

} // namespace millrace
