// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message.h"
#include "engine/model/message_query.h"

#include <map>
#include <set>
#include <stop_token>

namespace millrace {

class MessageReader;

/// Finds the newest message that each destination has sent or queued for a key. The key is the
/// value of a custom metadata column, or the patient's identifier in Raw if the column is
/// `patientField`. A reprocessed copy is as old as its original.
///
/// Use it on the thread of its reader, with whose errors the methods fail.
class NewerDeliveries
{
public:
    /// The newest messages with one key at one destination, or zero.
    struct Newest
    {
        MessageId sent = 0;
        MessageId queued = 0;
    };
    using ByDestination = std::map<MetaDataId, Newest>;

    /// Covers the messages of a channel from the ID `since` on. Results are incomplete once `stop`
    /// is requested. `reader` must outlive this object.
    NewerDeliveries(MessageReader &reader, ChannelId channelId, QString column, MessageId since,
                    std::stop_token stop);

    /// Looks for the keys of these messages in one pass, so that newest() need not for each.
    /// Returns whether any of them has a key.
    Result<bool> prepareFor(const std::vector<MessageId> &ids);
    /// Returns the newest message with the key of `source` for each destination that has one, or
    /// nothing if `source` has no key.
    Result<std::optional<ByDestination>> newest(const ConnectorMessage &source);

private:
    Result<void> read(const std::vector<Value> &values);
    Result<std::set<MessageId>> candidatesFor(const std::vector<Value> &values) const;
    Result<void> addIdentifiers(std::vector<MessageSummary> &messages) const;
    Result<std::vector<MessageSummary>> takeNewest(std::set<MessageId> &ids) const;
    QString keyOf(const ValueMap &metaData) const;

    MessageReader &m_reader;
    const ChannelId m_channelId;
    const QString m_column;
    const MessageId m_since;
    const std::stop_token m_stop;
    std::set<QString> m_readKeys;
    std::map<QString, ByDestination> m_newest;
};

} // namespace millrace
