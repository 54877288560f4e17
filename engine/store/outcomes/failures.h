// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Resolves, counts and selects the failures of stored messages. Internal to the store, except for
/// countAttention().
///
/// Call these functions on the connection's thread, and those that make changes in a transaction.
/// They can fail with Io, Busy or Corrupt.

#include "engine/model/monitoring/undelivered.h"
#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"

namespace millrace {

/// Lets a message take over the unresolved failures of earlier ones.
Result<void> resolveByMessage(SqlConnection &connection, LocalChannelId local,
                              const ChannelId &channelId,
                              const WriteBatch::ResolveFailures &operation);
/// Applies `resolution` to `ids`, a part of its messages that must not be empty, and to the
/// rest of their paths. Returns the number of messages that it has changed.
Result<qint64> resolveByUser(const ChannelRows &channel, std::span<const MessageId> ids,
                             const UserResolution &resolution);

/// Returns the condition that a connector message has failed, whether or not that is resolved. It
/// is part of that of an index.
QString isFailedConnector();
/// Returns the condition that the message of a connector message was not imported. An imported
/// message has failed or succeeded elsewhere, so it says nothing about this engine.
QString isOwnMessage(LocalChannelId local);
/// Returns a query for the IDs of the own messages that have a connector with isOpenFailure().
QString failedConnectorMessages(LocalChannelId local);
/// Returns a query for the IDs of the messages that have a path entry, aliased t, with `condition`.
QString pathEntryMessages(LocalChannelId local, const QString &condition);
/// Returns a query for the IDs of the messages at which a failure is counted.
QString failedMessages(LocalChannelId local);
/// Returns a query for the number of those that have failed at none of their connectors, but at a
/// path entry with `condition`.
QString failedOnlyLaterCount(LocalChannelId local, const QString &condition);

/// Counts a channel's messages that have an open warning, again and again, at a cost that does not
/// grow with them. The newest 10,000 are counted each time. The number of the older ones is reused
/// once for each 10,000 of them, unless the oldest has gone, as after pruning.
class WarningCounter
{
public:
    Result<qint64> count(SqlConnection &connection, LocalChannelId local);
    /// Returns whether a number has been reused since the last call, and so may be outdated.
    bool takeHasReused() { return std::exchange(m_hasReused, false); }

private:
    struct Older
    {
        MessageId first = 0;
        MessageId last = 0;
        qint64 count = 0;
        qint64 usesLeft = 0;
    };

    std::map<LocalChannelId, Older> m_older;
    bool m_hasReused = false;
};

/// Returns the channels that have failed messages or warnings. Reads only indexes.
Result<std::vector<ChannelAttention>> countAttention(SqlConnection &connection,
                                                     WarningCounter &warnings);

} // namespace millrace
