// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The messages that the engine has accepted and not yet passed on, as plain values. See
/// docs/reference/operations.md.

#include "engine/base/ids.h"

#include <map>
#include <vector>

namespace millrace {

/// What holds an undelivered message.
enum class UndeliveredStore {
    SourceQueue,
    DestinationQueue,
    Broker,
    DeadMessageQueue,
    OutboundStore,
    As4,
    Unfinished, ///< A halt or a crash has interrupted them, and their channel is not running.
};

/// Returns the name that `millrace status` and the metrics use, such as "outbound_store".
QString undeliveredStoreName(UndeliveredStore store);

/// The undelivered messages of one queue, topic, publisher connection or AS4 profile.
struct UndeliveredItem
{
    UndeliveredStore store = UndeliveredStore::SourceQueue;
    /// Such as "Lab / Destination 1" or "queue://orders". Never chosen by a peer.
    QString name = {};
    qint64 waiting = 0; ///< These will be delivered once their recipient takes them.
    qint64 failed = 0; ///< These stay until someone resubmits or deletes them.
    ChannelId channelId = {}; ///< Empty unless a channel holds the messages.
    MetaDataId metaDataId = 0;
    Timestamp oldest = 0; ///< When the first waiting document or AS4 transfer came, or 0.
    /// For the broker's "other", the waiting messages of its first destinations. Clients have
    /// chosen these names, so they must stay out of metrics, events and alerts.
    std::map<QString, qint64> parts = {};

    bool isConnectorQueue() const
    {
        return store == UndeliveredStore::SourceQueue
            || store == UndeliveredStore::DestinationQueue;
    }
    bool operator==(const UndeliveredItem &) const = default;
};

/// The recent documents of one type that the broker has discarded for lack of a subscriber.
struct DiscardedDocuments
{
    QString documentType;
    qint64 count = 0;
    Timestamp first = 0;
    Timestamp last = 0;
};

/// The stored messages of one channel that need attention.
struct ChannelAttention
{
    ChannelId channelId;
    qint64 failed = 0; ///< Those at which a failure is counted.
    /// Those of `failed` that only an AS4 transfer has failed, which an UndeliveredItem counts too.
    qint64 failedInTransfer = 0;
    qint64 warned = 0; ///< Those that have an open warning.
    /// The documents and AS4 transfers that are waiting, by the connector that has sent them, or -1
    /// if that is not known. An UndeliveredItem counts them too.
    std::map<MetaDataId, qint64> waitingLater = {};
    /// In the same way, the unresolved failures that are in no stored connector message.
    std::map<MetaDataId, qint64> failedLater = {};

    bool operator==(const ChannelAttention &) const = default;
};

/// Everything undelivered in a workspace.
struct UndeliveredWork
{
    std::vector<UndeliveredItem> items = {}; ///< None is empty.
    /// Why the database could not be read. Some items are then the last known ones.
    QString problem = {};
    std::vector<ChannelAttention> channels = {}; ///< None is empty.

    /// These return the sums over all items.
    qint64 waiting() const;
    qint64 failed() const;
    /// Returns the number of failures of the items and the channels together.
    qint64 unresolved() const;
    /// Returns the number of messages that have a warning.
    qint64 warned() const;
    /// Returns whether `count`, a figure of this account, must be shown as unknown: zero may only
    /// mean that the messages could not be counted.
    bool isUnknown(qint64 count) const { return count == 0 && !problem.isEmpty(); }
    bool operator==(const UndeliveredWork &) const = default;
};

} // namespace millrace
