// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message_query.h"

#include <map>
#include <set>
#include <stop_token>

namespace millrace {

class MessageReader;

/// Finds the newest message that each destination has sent for a value of a custom metadata column,
/// such as a patient's number. A reprocessed copy is as old as its original. It reads only the
/// messages that have a value which was asked for.
///
/// Use it on the thread of its reader, with whose errors the methods fail.
class NewerDeliveries
{
public:
    /// Covers the messages of a channel from the ID `since` on. Results are incomplete once `stop`
    /// is requested. `reader` must outlive this object.
    NewerDeliveries(MessageReader &reader, ChannelId channelId, QString column, MessageId since,
                    std::stop_token stop);

    /// Looks for the values of these messages in one pass, so that exist() need not for each.
    Result<void> prepareFor(const std::vector<MessageId> &ids);
    /// Returns whether `destination` has sent a message that is newer than `original`, and whose
    /// source has the same value in the column as `metaData`. An empty value equals no other.
    Result<bool> exist(const ValueMap &metaData, MetaDataId destination, MessageId original);

private:
    Result<void> read(const std::vector<Value> &values);
    Result<std::vector<MessageSummary>> takeNewest(std::set<MessageId> &ids) const;
    QString keyOf(const ValueMap &metaData) const;

    MessageReader &m_reader;
    const ChannelId m_channelId;
    const QString m_column;
    const MessageId m_since;
    const std::stop_token m_stop;
    std::set<QString> m_readKeys;
    std::map<std::pair<QString, MetaDataId>, MessageId> m_newest;
};

} // namespace millrace
